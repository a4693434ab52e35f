//! Tests that every PVC gets its own data back, and that data at risk is never reported as healthy.

use crate::support::{
    assert_commands, assert_contains, assert_starts_with, diagnose, instructions, recorded_dump,
    report, warnings,
};
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{
    Cause, LocalizedDiagnostic, LocalizedFix, ManualStep, Severity, diagnose_all, diagnose_objects,
};

const RETAIN: &str = r#""persistentVolumeReclaimPolicy":"Retain""#;
const RESERVE: &str = r#""claimRef":{"uid":null"#;

/// Diagnoses an object, or everything if `object` is empty, and expects a single answer.
#[track_caller]
fn only_answer(input: &str, object: &str) -> LocalizedDiagnostic {
    let observed = read(input);
    let mut items = match object {
        "" => diagnose_all(&observed, Lang::En).items,
        _ => {
            diagnose_objects(&observed, &[object], Lang::En)
                .unwrap()
                .items
        }
    };
    assert_eq!(items.len(), 1, "{items:#?}");
    items.remove(0)
}

/// Removes the items of a dump that have this name, and the events about them.
fn without(dump: &str, name: &str) -> String {
    let items = dump.split("\n- ");
    let kept = items.filter(|item| {
        item.contains("kind: PersistentVolume\n")
            || !item.contains(&format!("\n    name: {name}\n"))
    });
    Vec::from_iter(kept).join("\n- ")
}

#[test]
fn reinstalled_replicas_get_their_own_volumes_back() {
    let both = recorded_dump("released-pvs-swapped-between-replicas");
    let one_missing = without(&without(&both, "kafka-1"), "data-kafka-1");
    assert!(
        read(&one_missing)
            .claims
            .get("events", "data-kafka-1")
            .is_none()
    );
    for (input, object) in [
        (&both, ""),
        (&both, "pod/kafka-0"),
        (&both, "pod/kafka-1"),
        (&both, "statefulset/kafka"),
        (&one_missing, ""),
    ] {
        let diagnostic = only_answer(input, object);
        let [command] = &diagnostic.fixes[0].commands[..] else {
            panic!("{diagnostic:#?}");
        };
        assert!(command.starts_with("kubectl patch pv events-disk-0 events-disk-1 "));
        assert!(command.contains(r#"{"op":"remove","path":"/spec/claimRef/uid"}"#));
        assert_eq!(diagnostic.fixes[0].risks().count(), 0);
        for other in &diagnostic.fixes[1..] {
            assert!(
                !other.commands.concat().contains("data-kafka"),
                "{other:#?}"
            );
            assert!(!other.strands.is_empty(), "{other:#?}");
            assert_contains(&warnings(other).concat(), "does not get its earlier data");
        }
    }
}

#[test]
fn the_volume_of_one_replica_is_never_offered_to_another() {
    let input = recorded_dump("released-pvs-swapped-between-replicas");
    let items = input
        .split("\n- ")
        .filter(|item| !item.contains("\n    name: events-disk-0\n"));
    let diagnostic = only_answer(&Vec::from_iter(items).join("\n- "), "pod/kafka-0");
    assert_eq!(diagnostic.cause, Cause::NoMatchingVolume);
    for fix in &diagnostic.fixes {
        assert!(!fix.commands.concat().contains("data-kafka-0"), "{fix:#?}");
    }
}

#[test]
fn data_on_a_released_volume_is_not_healthy() {
    let claim = "$ kubectl get pvc -n shop
NAME      STATUS   VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
uploads   Bound    pv-2     1Gi        RWO            disk           9m
";
    let volumes = "$ kubectl get pv
NAME   CAPACITY   ACCESS MODES   RECLAIM POLICY   STATUS     CLAIM          STORAGECLASS   AGE
pv-1   1Gi        RWO            Retain           Released   shop/uploads   disk           9d
pv-2   1Gi        RWO            Retain           Bound      shop/uploads   disk           9m
$
";
    let recreated = [claim, volumes].concat();
    let orphaned = recreated.replace("Released   shop/uploads", "Released   shop/archive");
    for (input, object) in [
        (&recreated, ""),
        (&recreated, "pvc/uploads"),
        (&recreated, "pv/pv-1"),
        (&orphaned, ""),
    ] {
        let diagnostic = only_answer(input, object);
        assert_eq!(
            (diagnostic.severity(), diagnostic.cause),
            (Severity::Unknown, Cause::ReleasedPv)
        );
        assert_contains(&diagnostic.headline, "pv-1");
    }
}

#[test]
fn a_terminating_namespace_takes_its_volumes_with_it() {
    let dump = recorded_dump("terminating-namespace-finalizer-hides-data-loss");
    let namespace = "---\napiVersion: v1\nkind: Namespace\nmetadata: {name: staging}\nstatus: {phase: Terminating}\n";
    // Without the Namespace object, the input cannot tell.
    let uncertain = only_answer(&dump, "");
    assert!(uncertain.deletes.is_empty());
    assert_eq!(
        uncertain.fixes[0].commands,
        ["kubectl get namespace staging"]
    );
    let input = dump + namespace;
    let retained = input.replace("ReclaimPolicy: Delete", "ReclaimPolicy: Retain");
    let severity = only_answer(&retained, "pvc/workspace").severity();
    assert_eq!(severity, Severity::Unknown);
    for object in ["", "pod/etl-step", "pvc/workspace"] {
        let diagnostic = only_answer(&input, object);
        assert_starts_with(&diagnostic.headline, "Data will be lost: namespace staging");
        assert_eq!(diagnostic.deletes.len(), 1);
        assert!(
            diagnostic.fixes[0].commands[0].contains(RETAIN),
            "{diagnostic:#?}"
        );
    }
}

#[test]
fn a_released_volume_that_is_being_deleted_is_retained_first() {
    let input = recorded_dump("terminating-pv-stale-claimref-delete");
    for object in [
        "",
        "deployment/wiki",
        "pvc/data",
        "pv/pvc-75b9538d-49ae-48bb-83b2-9f7d3ad08a25",
    ] {
        let diagnostic = only_answer(&input, object);
        assert_starts_with(&diagnostic.headline, "Data will be lost");
        let fix = &diagnostic.fixes[0];
        assert!(fix.commands[1].contains(RETAIN) && fix.description.contains("volumeHandle"));
    }
}

#[test]
fn scaling_to_zero_for_a_known_error_depends_on_the_retention_policy() {
    let input = recorded_dump("offline-resize-when-scaled-delete");
    for (policy, is_patched) in [
        ("whenScaled: Delete", true),
        ("whenScaled: Retain", false),
        ("other: field", true),
    ] {
        let input = input.replace("whenScaled: Delete", policy);
        let fix = &only_answer(&input, "pvc/data-opensearch-0").fixes[0];
        let mut before = fix.commands.iter().take_while(|it| !it.contains("scale"));
        let patches = before.any(|it| it.contains(r#""whenScaled":"Retain""#));
        assert_eq!(patches, is_patched, "{policy}");
        assert!(fix.deletes.is_empty(), "{policy}");
    }
}

#[test]
fn a_statefulset_with_a_stuck_claim_template_is_not_healthy() {
    let observed = read(&recorded_dump("sts-rollout-wedged-reported-healthy"));
    let named = diagnose_objects(&observed, &["statefulset/postgresql"], Lang::En).unwrap();
    assert_eq!(named.items, diagnose_all(&observed, Lang::En).items);
    assert_eq!(named.items.len(), 2);
}

#[test]
fn fixes_name_everything_that_blocks_the_pod() {
    for (dump, steps) in [
        (
            "cordoned-and-tainted-node-vague-fix",
            ["ToBeDeletedByClusterAutoscaler", "Uncordon node-c"],
        ),
        (
            "ephemeral-name-conflict-sts-fix-incomplete",
            ["Rename the volume", "delete Pod runner-0"],
        ),
    ] {
        let text = instructions(&only_answer(&recorded_dump(dump), "").fixes[0]);
        assert!(steps.iter().all(|step| text.contains(step)), "{text}");
    }
}

#[test]
fn a_pod_whose_init_container_keeps_running_is_not_promised_to_recover() {
    for age in ["20s", "3h"] {
        let input = format!(
            "$ kubectl get pods -o wide
NAME   READY   STATUS     RESTARTS   AGE   IP         NODE
db-0   0/1     Init:0/1   0          {age:3}   10.0.0.7   node-a
$ kubectl get events
LAST SEEN   TYPE     REASON                   OBJECT     MESSAGE
{age:3}         Normal   Scheduled                pod/db-0   Successfully assigned default/db-0 to node-a
{age:3}         Normal   SuccessfulAttachVolume   pod/db-0   AttachVolume.Attach succeeded for volume \"pv-0\"
{age:3}         Normal   Started                  pod/db-0   Started container wait-for-primary
$
"
        );
        assert_eq!(
            only_answer(&input, "").severity(),
            Severity::Unknown,
            "{age}"
        );
    }
}

/// The edit restores the template of the running pods, so the real controller replaced none of
/// them.
#[test]
fn a_reserved_volume_does_not_depend_on_a_rollout() {
    let diagnostic = only_answer(&recorded_dump("rollout-and-deleted-pvc"), "pod/db-2");
    let has = |commands: &[String], words: [&str; 2]| {
        let mut commands = commands.iter();
        commands.any(|command| words.iter().all(|word| command.contains(word)))
    };
    let commands = diagnostic.fixes.iter().map(|fix| &fix.commands);
    let reserving = Vec::from_iter(commands.filter(|all| has(all, ["patch pv", "claimRef"])));
    assert!(!reserving.is_empty(), "{diagnostic:#?}");
    for commands in reserving {
        assert!(has(commands, ["delete pod", " db-0 "]), "{commands:#?}");
    }
}

/// A Pending pod with the Pending PVCs `a` and `b`, and two Released PVs. Each is given as the PVC
/// in its `claimRef`, the PV that this PVC asks for, and more fields of its metadata.
fn released_pair(policy: &str, volumes: [(&str, &str, &str); 2]) -> String {
    let mut dump = String::from(
        "kind: Pod\nmetadata: {name: db, namespace: shop}\nstatus: {phase: Pending}\n\
         spec: {volumes: [{persistentVolumeClaim: {claimName: a}}, {persistentVolumeClaim: {claimName: b}}]}\n",
    );
    for (number, (claim, requested, metadata)) in (1..).zip(volumes) {
        dump += &format!(
            "---\nkind: PersistentVolume\nmetadata: {{name: pv-{number}, {metadata}}}\n\
             spec: {{persistentVolumeReclaimPolicy: {policy}, claimRef: {{namespace: shop, name: {claim}, uid: old}}}}\n\
             status: {{phase: Released}}\n\
             ---\nkind: PersistentVolumeClaim\nmetadata: {{name: {claim}, namespace: shop}}\n\
             spec: {{volumeName: '{requested}'}}\nstatus: {{phase: Pending}}\n"
        );
    }
    dump.replace("kind: P", "apiVersion: v1\nkind: P")
}

#[test]
fn every_deleted_volume_of_a_pod_is_retained() {
    let deleted = "deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [example.com/driver]";
    let dump = released_pair("Delete", [("a", "pv-1", deleted), ("b", "pv-2", deleted)]);
    let diagnostic = only_answer(&dump, "pod/db");
    assert_eq!(diagnostic.deletes, ["pv/pv-1", "pv/pv-2"]);
    for name in ["pv pv-1", "pv pv-2"] {
        let mut commands = diagnostic.fixes[0].commands.iter();
        assert!(commands.any(|command| command.contains(name) && command.contains(RETAIN)));
    }
}

#[test]
fn the_user_chooses_between_released_volumes_of_one_name() {
    let dump = released_pair("Retain", [("a", "", ""), ("a", "", "")]);
    let fix = &only_answer(&dump, "pvc/a").fixes[0];
    assert!(
        fix.description.contains("pv-1 (shop/a), pv-2 (shop/a)")
            && fix.commands[0].starts_with("kubectl patch pv PV_NAME "),
        "{fix:#?}"
    );
}

#[test]
fn a_released_volume_that_is_due_for_deletion_is_retained_first() {
    let dump = released_pair("Delete", [("c", "pv-0", ""), ("d", "pv-0", "")]);
    let diagnostic = only_answer(&dump, "pv/pv-1");
    assert_contains(&diagnostic.outlook, "about to be deleted");
    assert!(diagnostic.fixes[0].commands[0].contains(RETAIN));
}

#[test]
fn a_reinstall_in_another_namespace_keeps_the_ordinals() {
    let mut dump = recorded_dump("released-pvs-swapped-between-replicas");
    for ordinal in 0..2 {
        let claim_ref = format!("      name: data-kafka-{ordinal}\n      namespace: ");
        dump = dump.replace(
            &format!("{claim_ref}events\n"),
            &format!("{claim_ref}old\n"),
        );
    }
    for object in ["pod/kafka-0", "pod/kafka-1"] {
        let fix = &only_answer(&dump, object).fixes[0];
        for ordinal in 0..2 {
            let assigns = |command: &String| {
                command.contains(&format!("pv events-disk-{ordinal} "))
                    && command.contains(&format!(r#""name":"data-kafka-{ordinal}""#))
            };
            assert!(fix.commands.iter().any(assigns), "{fix:#?}");
        }
        assert_eq!(fix.commands.len(), 2, "{fix:#?}");
    }
    let too_small = dump.replacen("storage: 8Gi", "storage: 1Gi", 2);
    let fix = &only_answer(&too_small, "pod/kafka-0").fixes[0];
    assert_contains(&fix.commands.concat(), r#""storage":"1Gi""#);
    assert_contains(&fix.commands.concat(), "patch pv events-disk-0");
    let other_template = dump.replace("      name: data-kafka-", "      name: logs-kafka-");
    for fix in only_answer(&other_template, "pod/kafka-0").fixes {
        assert!(fix.commands.is_empty(), "{fix:#?}");
    }
}

#[test]
fn a_reserved_volume_that_is_too_small_is_not_replaced_silently() {
    let dump = recorded_dump("released-pvs-swapped-between-replicas")
        .replace("      uid: cb55de6a-d137-44e3-a36c-d74a909f5975\n", "")
        .replacen("phase: Released", "phase: Available", 1)
        .replacen("storage: 8Gi", "storage: 1Gi", 1);
    let diagnostic = only_answer(&dump, "pod/kafka-0");
    assert_contains(&diagnostic.headline, "events-disk-0, is too small");
    let mut creations = diagnostic
        .fixes
        .iter()
        .filter(|fix| fix.description.starts_with("Create a PV"));
    assert_eq!(creations.next().unwrap().strands[0], "pv/events-disk-0");
    assert_contains(&diagnostic.fixes[0].commands.concat(), r#""storage":"1Gi""#);
    assert!(diagnostic.fixes[0].strands.is_empty());
}

#[test]
fn a_known_error_does_not_hide_that_the_volume_is_being_deleted() {
    let kind = "  kind: PersistentVolume\n  metadata:\n";
    let deleted = format!("{kind}    deletionTimestamp: '2026-01-01T00:00:00Z'\n");
    let dump = recorded_dump("offline-resize-when-scaled-delete").replace(kind, &deleted);
    let diagnostic = only_answer(&dump, "pvc/data-opensearch-0");
    assert!(diagnostic.rule.is_some() && diagnostic.headline.contains("cannot be attached again"));
}

#[test]
fn a_workload_that_is_being_deleted_is_not_healthy() {
    let kind = "  kind: StatefulSet\n  metadata:\n";
    let deleted = format!("{kind}    deletionTimestamp: '2026-01-01T00:00:00Z'\n");
    let dump = recorded_dump("what-if-safe-statefulset-daemonset");
    let severity = |dump: &str| only_answer(dump, "statefulset/db").severity();
    assert_ne!(severity(&dump), Severity::Unknown);
    assert_eq!(severity(&dump.replace(kind, &deleted)), Severity::Unknown);
}

const TABLES: &str = "\
$ kubectl get pods -n shop
NAME   READY   STATUS    RESTARTS   AGE
db-0   1/1     Running   0          5m
$ kubectl get pvc -n shop
NAME        STATUS   VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
data-db-0   Bound    pv-1     10Gi       RWO            gp3            5m
$ kubectl get pv
NAME   CAPACITY   ACCESS MODES   RECLAIM POLICY   STATUS        CLAIM            STORAGECLASS   AGE
pv-1   10Gi       RWO            Delete           Terminating   shop/data-db-0   gp3            5m
";

#[test]
fn a_table_shows_that_the_volume_of_a_running_pod_is_being_deleted() {
    assert_eq!(only_answer(TABLES, "pod/db-0").object, "pv/pv-1");
}

#[test]
fn a_workload_without_pods_is_checked_for_stranded_data() {
    let mut dump = recorded_dump("released-pvs-swapped-between-replicas");
    for name in ["kafka-0", "kafka-1", "data-kafka-0", "data-kafka-1"] {
        dump = without(&dump, name);
    }
    let dump = dump.replace("eplicas: 2", "eplicas: 0");
    let answers = diagnose_objects(&read(&dump), &["statefulset/kafka"], Lang::En);
    let answers = answers.unwrap().items;
    assert_eq!(answers.len(), 2);
    for (ordinal, answer) in answers.iter().enumerate() {
        assert_eq!(answer.cause, Cause::ReleasedPv);
        assert_commands(
            &answer.fixes[0],
            &[&format!("patch pv events-disk-{ordinal} ")],
        );
    }
}

/// Returns the first fix of the only answer for an object in a recorded dump.
#[track_caller]
fn first_fix(dump: &str, object: &str) -> LocalizedFix {
    only_answer(&recorded_dump(dump), object).fixes.remove(0)
}

#[test]
fn a_fix_from_the_catalog_returns_the_data_to_the_replacement_pod() {
    let fix = first_fix("catalog-pod-deletion-strands-data", "pod/jenkins-0");
    let delete = "delete pod jenkins-0";
    assert_commands(&fix, &[RETAIN, "wait pvc", RESERVE, delete, "umount"]);
    assert!(fix.deletes.is_empty() && fix.strands.is_empty());
}

#[test]
fn a_replica_that_does_not_exist_gets_its_data_back() {
    let fix = first_fix("missing-replica-restarts-on-empty-volume", "sts/redis");
    assert_commands(&fix, &[RETAIN, "wait pvc", RESERVE, "delete pod rdb-check"]);
}

#[test]
fn a_pod_that_may_be_evicted_before_its_node_is_restarted_keeps_its_data() {
    let fixes = report(&recorded_dump("unrelated-namespaces"))
        .items
        .remove(0)
        .fixes;
    assert_starts_with(&fixes[0].description, "Restart node-b");
    let delete = "delete pod db-0";
    assert_commands(
        &fixes[0],
        &[RETAIN, "get pvc,pv -A", "wait pvc", RESERVE, delete],
    );
}

#[test]
fn replicas_that_run_on_empty_volumes_are_led_back_to_their_released_pvs() {
    for object in ["sts/postgres", "pod/postgres-0"] {
        let input = recorded_dump("pod-healthy-while-data-on-released-pv");
        let answer = only_answer(&input, object);
        assert_eq!(answer.cause, Cause::ReleasedPv);
        let (check, reclaim) = ("{.spec.volumeName}", "/spec/claimRef/uid");
        let fix = &answer.fixes[0];
        assert_commands(fix, &[check, check, reclaim, "delete pvc", "delete pod"]);
        assert_eq!((fix.deletes.len(), fix.strands.len()), (0, 2));

        // The data that was written in the meantime is kept too.
        let fix = &only_answer(&with_bound_volumes_unretained(&input), object).fixes[0];
        assert_contains(&fix.commands[0], RETAIN);
        assert!(fix.deletes.is_empty());
    }
}

fn with_bound_volumes_unretained(dump: &str) -> String {
    let items = dump
        .split("\n- ")
        .map(|item| match item.contains("phase: Bound") {
            true => item.replace("ReclaimPolicy: Retain", "ReclaimPolicy: Delete"),
            false => item.into(),
        });
    Vec::from_iter(items).join("\n- ")
}

#[test]
fn repeating_a_step_leaves_the_saved_manifest_intact() {
    let fix = first_fix("repeated-save-empties-manifest", "");
    let stop = "deployment/gitea -n git --replicas=0";
    assert_commands(
        &fix,
        &[RETAIN, "-o yaml >", stop, "--replicas=1", "rm volume-"],
    );

    let directory = tempfile::tempdir().unwrap();
    let save = |output: &str| {
        let script = format!("kubectl() {{ printf '{output}'; }}; {}", fix.commands[1]);
        let mut shell = std::process::Command::new("sh");
        let shell = shell.args(["-c", &script]).current_dir(&directory);
        shell.output().unwrap().status.success()
    };
    assert!(save("kind: List") && !save(""));
    let file = directory
        .path()
        .read_dir()
        .unwrap()
        .next()
        .unwrap()
        .unwrap();
    assert_eq!(std::fs::read_to_string(file.path()).unwrap(), "kind: List");
    #[cfg(unix)]
    assert_eq!(
        std::os::unix::fs::MetadataExt::mode(&file.metadata().unwrap()) & 0o777,
        0o600
    );
}

#[test]
fn scaling_to_zero_announces_the_ephemeral_volumes() {
    let fix = first_fix("scale-to-zero-deletes-ephemeral-volumes", "");
    assert_eq!(fix.deletes.len(), 2);
    let warnings = warnings(&fix).concat();
    assert_contains(&warnings, "opensearch-0-scratch and opensearch-1-scratch");
    assert_contains(&warnings, "emptyDir");
    assert_contains(
        fix.commands.last().unwrap(),
        "statefulset/opensearch -n search --replicas=2",
    );
}

#[test]
fn the_finalizer_that_keeps_a_terminating_pv_is_named() {
    let fix = first_fix("terminating-pv-finalizer-not-named", "deploy/gallery");
    assert_contains(&instructions(&fix), "finalizer backup.example.com/protect");
    assert_commands(
        &fix,
        &["--dry-run=client", RETAIN, "/metadata/finalizers", "rm "],
    );
}

#[test]
fn replicas_with_terminating_pvcs_are_replaced_one_at_a_time() {
    for object in ["", "pvc/data-consul-0", "pvc/data-consul-2"] {
        let fix = first_fix("terminating-pvcs-one-answer-per-replica", object);
        #[rustfmt::skip]
        assert_commands(&fix, &[
            RETAIN, "wait pvc", RESERVE,
            "delete pod consul-0 -n", "wait pv ", "wait pod consul-0",
            "delete pod consul-1 -n", "wait pv ", "wait pod consul-1",
            "delete pod consul-2 -n",
        ]);
    }
}

#[test]
fn the_released_pv_of_another_application_is_not_called_earlier_data() {
    let answer = only_answer(
        &recorded_dump("unrelated-released-pv-called-earlier-data"),
        "",
    );
    let warnings = Vec::from_iter(answer.fixes.iter().flat_map(warnings));
    assert_eq!(answer.fixes.len(), 2);
    assert!(!warnings.concat().contains("earlier"), "{warnings:#?}");
}

#[test]
fn a_fix_that_needs_a_failing_driver_starts_with_that_driver() {
    let input = recorded_dump("fix-needs-failing-driver");
    let answers = report(&input).items;
    let fix = &answers[0].fixes[0];
    assert_eq!(fix.steps[0].manual, Some(ManualStep::RepairDriver));
    assert_contains(
        &instructions(fix),
        "local.csi.example that is failing for pod/witness",
    );
    assert_eq!(fix.recovery_secs, None);
}

#[test]
fn a_terminating_pv_is_saved_before_its_pvc_goes() {
    let input = recorded_dump("pvc-and-pv-terminating");
    let fixes = report(&input).items.remove(0).fixes;
    assert_commands(&fixes[0], &[RETAIN]);
    assert_commands(
        &fixes[1],
        &[RETAIN, "> tsunagu.pv.", "delete pod", "rm tsunagu.pv."],
    );
    assert_eq!(fixes[1].strands.len(), 1);
    assert_contains(&warnings(&fixes[1]).concat(), "disappears with the PVC");
}

#[test]
fn a_pv_is_reserved_only_along_with_the_deletion_of_its_pod() {
    // The catalog's fix for this error is `kubectl rollout restart`, which OnDelete ignores.
    let input = recorded_dump("rollout-and-deleted-pvc")
        .replace("type: RollingUpdate", "type: OnDelete")
        .replace("disktype: ssd", "kubernetes.io/os: linux")
        + "$ kubectl logs db-0 -n seed-10106\ndf: '/data': Transport endpoint is not connected\n";
    let mut answers = report(&input).items.into_iter();
    let script = answers.find(|it| it.rule.is_some()).unwrap().fixes[0]
        .commands
        .concat();
    assert_contains(&script, RESERVE);
    assert_contains(&script, "delete pod db-0");
}

#[test]
fn a_template_is_corrected_before_its_pod_is_deleted() {
    let fix = first_fix("terminating-pvc-outdated-template", "pvc/data-db-0");
    assert_contains(fix.commands.last().unwrap(), "delete pod db-0");
    assert_starts_with(&fix.description, "Roll back");
}

#[test]
fn a_reserved_pv_that_its_pvc_did_not_get_is_reported() {
    let answer = only_answer(&recorded_dump("reserved-pv-not-used"), "");
    assert_contains(
        &answer.headline,
        "is reserved for PVC data-db-0, which does not use it",
    );
    assert!(!warnings(&answer.fixes[0]).concat().contains("empty"));
}

#[test]
fn pods_are_not_moved_to_a_released_pv_that_is_newer_or_on_no_node() {
    let input = recorded_dump("pod-healthy-while-data-on-released-pv");
    for (from, to) in [
        ("zone-", "gone-"),
        ("creationTimestamp: '20", "creationTimestamp: '21"),
    ] {
        let items = input
            .split("\n- ")
            .map(|item| match item.contains("phase: Released") {
                true => item.replace(from, to),
                false => item.into(),
            });
        let answers = report(&Vec::from_iter(items).join("\n- ")).items;
        let mut fixes = answers.iter().flat_map(|it| &it.fixes);
        assert!(
            fixes.all(|it| it.commands.is_empty()),
            "{from}: {answers:#?}"
        );
    }
}

#[test]
fn a_replica_that_only_its_pvc_shows_gets_its_data_back_after_scaling_to_zero() {
    let input = "$ kubectl describe pod db-0 -n shop
Name:           db-0
Namespace:      shop
Node:           node-a/
Status:         Pending
Controlled By:  StatefulSet/db
Events:
  Type     Reason       Age   From     Message
  ----     ------       ----  ----     -------
  Warning  FailedMount  5s    kubelet  MountVolume.SetUp failed for volume \"pv-0\" : rpc error: code = Internal desc = mount failed: input/output error
$ kubectl get pvc -n shop
NAME        STATUS        VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
data-db-0   Bound         pv-0     1Gi        RWO            disk           9d
data-db-1   Terminating   pv-1     1Gi        RWO            disk           9d
";
    let commands = only_answer(input, "pod/db-0").fixes.remove(0).commands;
    let before = commands
        .iter()
        .take_while(|it| !it.contains("--replicas=0"));
    let reserved = Vec::from_iter(before.filter(|it| it.contains(RESERVE)));
    assert!(
        matches!(reserved[..], [one] if one.contains("pv pv-1 ")),
        "{commands:#?}"
    );
}

#[test]
fn a_static_pv_that_nearly_matches_comes_before_an_empty_volume() {
    let diagnostic = diagnose(&recorded_dump("static-pv-of-another-class"));
    let (first, others) = diagnostic.fixes.split_first().unwrap();
    assert_commands(first, &["patch pv photos-archive"]);
    assert!(!others.is_empty());
    for fix in others {
        assert_eq!(fix.strands, ["pv/photos-archive"]);
    }
}

#[test]
fn a_static_pv_is_not_assigned_if_it_is_meant_for_another_pvc() {
    let other = "---\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: b, namespace: hr}\n\
        spec: {volumeName: photos-archive}\nstatus: {phase: Pending}\n";
    let dump = recorded_dump("static-pv-of-another-class") + other;
    let fixes = only_answer(&dump, "pvc/archive").fixes;
    assert!(!fixes.is_empty());
    for fix in fixes {
        assert!(
            !fix.commands.concat().contains("photos-archive"),
            "{fix:#?}"
        );
    }
}

#[test]
fn a_lost_pvc_gets_its_existing_pv_back() {
    let diagnostic = diagnose(&recorded_dump("lost-pvc-with-old-uid"));
    assert_contains(&diagnostic.headline, "exists, but");
    let uid = "ec2601fa-ac73-4370-88e1-d47a95753931";
    assert_commands(&diagnostic.fixes[0], &[uid, &format!(r#""uid":"{uid}""#)]);
    assert!(!format!("{diagnostic:?}").contains("backup"));

    let of_volume = "pv/pvc-54620d25-9eaa-474e-98c4-ce7af26a02cd";
    let of_volume = only_answer(&recorded_dump("lost-pvc-with-old-uid"), of_volume);
    assert_eq!(of_volume.fixes[0].commands, diagnostic.fixes[0].commands);

    // The PV controller has not released the PV yet.
    let early = recorded_dump("lost-pvc-with-old-uid").replace("phase: Released", "phase: Bound");
    assert_eq!(
        diagnose(&early).fixes[0].commands,
        diagnostic.fixes[0].commands
    );
}

#[test]
fn the_user_chooses_between_released_volumes_of_other_namespaces() {
    let diagnostic = diagnose(&recorded_dump("two-released-candidates"));
    assert_contains(
        &diagnostic.fixes[0].description,
        "newest: ssd-b-1 (shop-staging/data-pg-0), ssd-a-1 (shop/data-pg-0)",
    );
    assert_commands(&diagnostic.fixes[0], &["patch pv PV_NAME"]);
}

#[test]
fn a_bound_pv_of_a_lost_pvc_is_retained_before_it_is_released() {
    let dump = recorded_dump("lost-pvc-with-old-uid")
        .replace("phase: Released", "phase: Bound")
        .replace("Policy: Retain", "Policy: Delete");
    for fix in diagnose(&dump).fixes {
        assert_contains(&fix.commands.concat(), RETAIN);
    }
}

#[test]
fn the_pod_of_a_reserved_pv_is_deleted_before_its_stateful_set_is_scaled_back() {
    let diagnostic = only_answer(
        &recorded_dump("scale-back-with-terminating-pvc"),
        "pod/db-1",
    );
    let commands = &diagnostic.fixes[0].commands;
    let [.., stop, delete, start] = &commands[..] else {
        panic!("{commands:#?}")
    };
    assert_contains(stop, "--replicas=0");
    assert_contains(delete, "delete pod db-0");
    assert_contains(start, "--replicas=3");
}

#[test]
fn a_failed_pv_is_given_back_like_a_released_one() {
    let answer = diagnose(&recorded_dump("failed-pv"));
    assert_contains(&answer.headline, "an earlier PVC with the same name");
    let test = r#""path":"/status/phase","value":"Failed""#;
    assert_commands(&answer.fixes[0], &["Retain", test]);
}
