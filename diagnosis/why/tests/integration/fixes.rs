//! Tests that fixes never lose data without a warning, and that their commands are complete. The
//! dumps in `tests/fixtures/dumps` come from real control planes on which a previously suggested
//! fix failed or deleted volumes.
//!
//! To remove something from a dump, the tests rename it to something that the parser ignores:
//! `kind: Hidden` for an object, and `other: field` or `unrelated:` for a field.

use crate::support::{
    all_cases, assert_commands, assert_contains, assert_starts_with, case, diagnose,
    diagnose_object, fixture_files, instructions, recorded_dump, report, warnings,
};
use std::collections::BTreeSet;
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{LocalizedDiagnostic, LocalizedFix, ManualStep, Resolution, diagnose_all};

const RETAIN: &str = r#""persistentVolumeReclaimPolicy":"Retain""#;

fn command_lines(fix: &LocalizedFix) -> Vec<&str> {
    fix.commands.iter().map(String::as_str).collect()
}

/// Returns how many PVs a fix sets to `Retain`.
fn retain_count(fix: &LocalizedFix) -> usize {
    let lines = fix.commands.iter().filter(|line| line.contains(RETAIN));
    let names = lines.flat_map(|line| line.split(' ').skip(3).take_while(|word| *word != "-p"));
    names.count()
}

/// Returns whether a warning of a fix contains `fragment`.
fn warns(fix: &LocalizedFix, fragment: &str) -> bool {
    warnings(fix).iter().any(|risk| risk.contains(fragment))
}

#[track_caller]
fn assert_warns(fix: &LocalizedFix, fragment: &str) {
    assert!(warns(fix, fragment), "no {fragment} in {fix:#?}");
}

/// Returns whether a note of a fix contains `fragment`.
fn has_note(fix: &LocalizedFix, fragment: &str) -> bool {
    fix.notes.iter().any(|note| note.contains(fragment))
}

/// Returns the first fix whose commands contain `command`.
#[track_caller]
fn fix_with<'a>(diagnostic: &'a LocalizedDiagnostic, command: &str) -> &'a LocalizedFix {
    let found = diagnostic
        .fixes
        .iter()
        .find(|fix| fix.commands.concat().contains(command));
    assert!(found.is_some(), "no {command} in {diagnostic:#?}");
    found.unwrap()
}

#[test]
fn a_class_typo_is_corrected_in_the_volume_claim_template() {
    assert_commands(
        &diagnose(&recorded_dump("statefulset-storage-class-typo")).fixes[0],
        &[
            "wait pvc data-db-0 -n class-typo-sts --for=jsonpath='{.status.phase}'=Pending",
            r#"/spec/volumeClaimTemplates/0/spec/storageClassName","value":"disk"}]' > tsunagu.class-typo-sts.statefulset.db.yaml"#,
            "--dry-run=server",
            "delete statefulset db -n class-typo-sts --cascade=orphan",
            "create -f tsunagu.class-typo-sts.statefulset.db.yaml",
            "delete pvc data-db-0",
            "delete pod db-0",
        ],
    );
}

#[test]
fn fencing_a_node_has_no_recovery_time_if_topology_spread_blocks_it() {
    let fencing = |input: &str| fix_with(&diagnose(input), "out-of-service").clone();
    let strict = fencing(&recorded_dump("dead-node-and-topology-spread"));
    assert!(
        !strict.manual_work().is_empty() && strict.recovery_secs.is_none(),
        "{strict:#?}"
    );

    let relaxed =
        recorded_dump("dead-node-and-topology-spread").replace("DoNotSchedule", "ScheduleAnyway");
    assert!(
        fencing(&relaxed).recovery_secs.is_some(),
        "{:#?}",
        fencing(&relaxed)
    );

    let unmodeled =
        fencing(&relaxed.replace("schedulerName: default-scheduler", "schedulerName: volcano"));
    assert!(
        unmodeled.recovery_secs.is_none() && has_note(&unmodeled, "spec.schedulerName"),
        "{unmodeled:#?}"
    );
}

#[test]
fn without_the_statefulset_its_pvc_is_not_deleted() {
    let diagnostic = diagnose(
        &recorded_dump("statefulset-storage-class-typo")
            .replace("\n  kind: StatefulSet", "\n  kind: Hidden"),
    );
    assert!(
        diagnostic
            .fixes
            .iter()
            .all(|fix| !fix.manual_work().is_empty() && fix.commands.is_empty()),
        "{diagnostic:#?}"
    );
    assert!(
        diagnostic
            .fixes
            .iter()
            .any(|fix| instructions(fix).contains("volumeClaimTemplates")),
        "{diagnostic:#?}"
    );
}

#[test]
fn a_terminating_pvc_on_an_unreachable_node_is_retained_and_rebound() {
    let diagnostic = diagnose(&recorded_dump("dead-node-and-deleted-pvc"));
    assert_starts_with(&diagnostic.headline, "Data will be lost");
    assert_eq!(
        diagnostic.deletes,
        ["pv/pvc-89785c64-7e61-4beb-9836-3d3a26a96eb1"]
    );
    assert!(
        diagnostic
            .fixes
            .iter()
            .all(|fix| command_lines(fix)[0].contains(RETAIN) && fix.deletes.is_empty())
    );
    let taint = &diagnostic.fixes[0];
    let manual: Vec<_> = taint.steps.iter().filter_map(|step| step.manual).collect();
    assert_eq!(
        manual,
        [
            ManualStep::Review,
            ManualStep::TryRestart,
            ManualStep::PowerOff
        ]
    );
    assert_commands(
        taint,
        &[
            RETAIN,
            "get pvc,pv -A",
            "deletionTimestamp",
            r#""uid":null"#,
            "taint nodes node-a",
        ],
    );
    assert_warns(taint, "two pods can write");
}

#[test]
fn the_reclaim_policy_determines_the_headline() {
    let with_policy = |policy| {
        diagnose(
            &recorded_dump("dead-node-and-deleted-pvc")
                .replace("persistentVolumeReclaimPolicy: Delete", policy),
        )
    };
    assert!(
        with_policy("other: field")
            .headline
            .starts_with("Data may be lost: if the reclaim policy of")
    );
    let retained = with_policy("persistentVolumeReclaimPolicy: Retain");
    assert!(retained.deletes.is_empty());
    // The data is safe, but the fix must still rebind the PV. Otherwise, the replacement pod would
    // get a new, empty volume.
    assert_commands(
        fix_with(&retained, "taint"),
        &[
            "get pvc,pv -A",
            "deletionTimestamp",
            r#""uid":null"#,
            "taint",
        ],
    );
}

#[test]
fn a_running_pod_with_a_terminating_pvc_is_not_healthy() {
    let input = recorded_dump("what-if-pvc-terminating");
    let diagnostic = diagnose_object(&input, "pod/db-0");
    assert_eq!(
        diagnostic.deletes,
        ["pv/pvc-9d7053cd-48f1-466c-9281-6de9bbae27fe"]
    );
    assert_commands(
        &diagnostic.fixes[0],
        &[
            RETAIN,
            "deletionTimestamp",
            r#""uid":null"#,
            "delete pod db-0",
        ],
    );
    let last = diagnostic.fixes.last().unwrap();
    assert_eq!(last.deletes, diagnostic.deletes);
    assert_warns(last, "empty volume");
}

#[test]
fn a_rollback_targets_the_working_revision() {
    let input = recorded_dump("two-stuck-rollouts");
    assert_commands(
        fix_with(&diagnose(&input), "rollout undo"),
        &["get replicaset web-6bdc88d568 ", "--to-revision=REVISION"],
    );
    let replica_set = "---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web-6bdc88d568
  namespace: rollout-twice-undo
  annotations:
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
  - kind: Deployment
    name: web
";
    assert_eq!(
        fix_with(&diagnose(&(input + replica_set)), "rollout undo").commands,
        ["kubectl rollout undo deployment/web -n rollout-twice-undo --to-revision=1"]
    );
}

#[test]
fn scaling_to_zero_protects_the_volumes_of_every_replica() {
    let input = recorded_dump("scale-to-zero-deletes-data");
    let scale = |policy| {
        fix_with(
            &diagnose(&input.replace("whenScaled: Delete", policy)),
            "--replicas=0",
        )
        .clone()
    };
    for policy in ["whenScaled: Delete", "other: field"] {
        let fix = scale(policy);
        assert_commands(
            &fix,
            &[
                RETAIN,
                r#""whenScaled":"Retain""#,
                "--replicas=0",
                "--replicas=3",
            ],
        );
        assert_eq!(retain_count(&fix), 3);
        assert_contains(&instructions(&fix), "whenScaled");
        assert!(fix.deletes.is_empty() && warns(&fix, "stops all pods of StatefulSet db until"));
    }
    assert_commands(
        &scale("whenScaled: Retain"),
        &["--replicas=0", "--replicas=3"],
    );

    let from_one = input
        .replace("db-2", "db-3")
        .replace("db-1", "db-2")
        .replace("db-0", "db-1")
        .replace(
            "podManagementPolicy:",
            "ordinals: {start: 1}\n    podManagementPolicy:",
        );
    let diagnostic = diagnose(&from_one);
    let fix = fix_with(&diagnostic, "--replicas=0");
    assert_commands(
        fix,
        &[
            RETAIN,
            r#""whenScaled":"Retain""#,
            "--replicas=0",
            "--replicas=3",
        ],
    );
    assert_warns(fix, "stops all pods of StatefulSet db until");
}

#[test]
fn a_bad_node_selector_is_reverted_without_deleting_the_pvc() {
    let diagnostic = diagnose(&recorded_dump("deployment-wrong-zone"));
    assert_commands(
        &diagnostic.fixes[0],
        &[
            "get replicaset",
            "rollout undo deployment/web -n wrong-zone-deploy --to-revision=",
        ],
    );
    assert!(
        diagnostic
            .fixes
            .iter()
            .flat_map(command_lines)
            .all(|line| !line.contains("delete")),
        "{diagnostic:#?}"
    );
}

#[test]
fn a_paused_deployment_gets_no_rollout_commands() {
    let diagnostic = diagnose(
        &recorded_dump("deployment-wrong-zone").replace("revisionHistoryLimit: 10", "paused: true"),
    );
    assert!(
        diagnostic.fixes.iter().all(|fix| fix.commands.is_empty()),
        "{diagnostic:#?}"
    );
    assert_warns(&diagnostic.fixes[0], "paused");
}

#[test]
fn a_pod_is_not_deleted_while_a_quota_would_reject_its_replacement() {
    let quota = "---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: team
  namespace: shop9
spec:
  hard:
    pods: '0'
status:
  used:
    pods: '1'
";
    let input = recorded_dump("what-if-pvc-terminating") + quota;
    let fix = &diagnose_object(&input, "pvc/data-db-0").fixes[0];
    let raise = fix
        .steps
        .iter()
        .position(|step| step.manual == Some(ManualStep::RaiseQuota));
    let (before, _) = fix.steps.split_at(raise.unwrap());
    assert!(
        before
            .iter()
            .flat_map(|step| &step.command)
            .all(|line| line.contains(RETAIN)),
        "{fix:#?}"
    );
    assert_contains(&instructions(fix), "ResourceQuota (team)");
}

#[test]
fn fencing_a_node_protects_the_terminating_pvcs_of_its_other_pods() {
    let other = "
$ kubectl get pods,pvc -n other -o wide
NAME        READY   STATUS    RESTARTS   AGE   IP       NODE
pod/cache   1/1     Running   0          9d    <none>   node-a

NAME                          STATUS        VOLUME     CAPACITY   ACCESS MODES   STORAGECLASS   AGE
persistentvolumeclaim/spool   Terminating   pv-spool   1Gi        RWO            disk           9d
";
    let input = recorded_dump("dead-node-and-deleted-pvc") + other;
    let diagnostic = &diagnose_object(&input, "pod/db-0");
    assert_commands(
        fix_with(diagnostic, "taint"),
        &[
            "patch pv pv-spool pvc-89785c64",
            "get pvc,pv -A",
            "deletionTimestamp",
            "uid",
            "taint",
        ],
    );
}

#[test]
fn a_terminating_pvc_of_a_deployment_is_saved_and_recreated() {
    assert_commands(
        &diagnose(&recorded_dump("deployment-pvc-terminating")).fixes[0],
        &[
            RETAIN,
            "> tsunagu.",
            "deletionTimestamp",
            "uid",
            "delete pod",
            "--for=delete",
            "create -f",
        ],
    );
}

#[test]
fn a_missing_pvc_is_rebound_to_its_retained_pv() {
    let diagnostic = diagnose(&recorded_dump("pvc-deleted-pv-retained"));
    assert_commands(
        &diagnostic.fixes[0],
        &["' | kubectl create -f - -n released", "/spec/claimRef/uid"],
    );
}

#[test]
fn a_statefulset_is_rolled_back_before_its_volume_is_abandoned() {
    let diagnostic = diagnose(&recorded_dump("statefulset-wrong-zone"));
    assert_commands(
        &diagnostic.fixes[0],
        &[
            "get controllerrevision",
            "rollout undo statefulset/w",
            "delete pod w-1",
        ],
    );
    assert_commands(
        &diagnostic.fixes[1],
        &[r#""kubernetes.io/hostname":null"#, "delete pod w-1"],
    );
    let last = diagnostic.fixes.last().unwrap();
    assert!(
        !last.commands.concat().contains("nodeSelector"),
        "changing the nodeSelector is a separate fix that keeps the data"
    );
    assert!(
        command_lines(last)[0].contains(RETAIN)
            && warns(last, "empty volume")
            && has_note(last, "rebind"),
        "{last:#?}"
    );
}

#[test]
fn another_storage_class_is_suggested_for_an_unsupported_access_mode() {
    let input = recorded_dump("statefulset-storage-class-typo")
        .replace(r#"storageclass.storage.k8s.io "dsik" not found"#, r#"'failed to provision volume with StorageClass "disk": rpc error: code = InvalidArgument desc = Volume capabilities not supported'"#)
        .replace("dsik", "disk-now")
        .replace("ReadWriteOnce", "ReadWriteMany");
    fix_with(&diagnose(&input), r#""value":"share""#);
}

#[test]
fn the_default_namespace_is_explicit_in_commands() {
    let diagnostic =
        diagnose(&recorded_dump("deployment-wrong-zone").replace("wrong-zone-deploy", "default"));
    assert_commands(
        &diagnostic.fixes[0],
        &["-n default ", "deployment/web -n default "],
    );
}

#[test]
fn no_commands_are_suggested_if_a_name_is_unsafe() {
    let cases = [
        ("dead-node-and-deleted-pvc", "pvc-89785c64"),
        ("statefulset-storage-class-typo", "class-typo-sts"),
    ];
    for (case, name) in cases {
        for unsafe_name in [
            "x$(evil)", "x;evil", "--evil", "x'evil", "x\"evil", "x evil", "x>evil",
        ] {
            let diagnostic = diagnose(&recorded_dump(case).replace(name, unsafe_name));
            assert!(
                diagnostic
                    .fixes
                    .iter()
                    .flat_map(command_lines)
                    .all(|line| line == "kubectl get pvc,pv -A"),
                "{diagnostic:#?}"
            );
        }
    }
}

/// Returns whether a command reads or deletes an object that an earlier command has deleted, and
/// that no command has recreated since.
fn uses_deleted_object(lines: &[&str]) -> bool {
    let mut deleted: Vec<(String, String)> = Vec::new();
    for line in lines {
        for command in line.split("kubectl ").skip(1) {
            let words: Vec<_> = command.split(' ').collect();
            let [verb, kind, name, ..] = words[..] else {
                continue;
            };
            let namespace = words.iter().skip_while(|word| **word != "-n").nth(1);
            let object = (
                namespace.unwrap_or(&"").to_string(),
                format!("{kind}.{name}"),
            );
            // A StatefulSet gives the new pod the name of the deleted one.
            if command.contains("--dry-run=server") || command.contains("--for=condition=Ready") {
                continue;
            }
            if verb == "create" && kind == "-f" {
                // Here `name` is a saved manifest, whose file name ends in `.KIND.NAME.yaml`.
                deleted.retain(|(_, object)| !name.ends_with(&format!(".{object}.yaml")));
            } else if deleted.contains(&object) && !command.contains("--for=delete") {
                return true;
            } else if verb == "delete" {
                deleted.push(object);
            }
        }
    }
    false
}

/// Returns the first rule that a fix violates.
fn violated_rule(fix: &LocalizedFix, is_known_error: bool) -> Option<&'static str> {
    const SAVE: &str = "(set -C; umask 077; ";
    let mut lines = command_lines(fix);
    // The catalog also has commands for nodes and clouds, which its build checks.
    lines.retain(|line| !is_known_error || line.contains("kubectl"));
    lines.retain(|line| !line.starts_with("ls -la "));
    let has = |fragment: &str| lines.iter().any(|line| line.contains(fragment));
    let is_blocking = |line: &str| line.contains("kubectl delete") || line.contains("kubectl wait");
    let is_namespaced = |line: &str| {
        [" pod ", " pvc ", " deployment", " statefulset ", " -f "]
            .iter()
            .any(|kind| line.contains(kind))
    };
    let is_destructive = |line: &str| {
        [
            "kubectl delete",
            "kubectl scale",
            ":NoExecute",
            r#""claimRef":{"uid":null"#,
        ]
        .iter()
        .any(|fragment| line.contains(fragment) && !line.contains("--dry-run=client"))
    };
    let rules = [
        (
            "no command uses an object that has been deleted",
            !uses_deleted_object(&lines),
        ),
        (
            "manifests are saved and validated before the first destructive command",
            lines
                .iter()
                .skip_while(|line| !is_destructive(line))
                .all(|line| !line.contains("--dry-run")),
        ),
        (
            "a manual fix has no recovery time",
            fix.manual_work().is_empty() || fix.recovery_secs.is_none(),
        ),
        (
            "every step is a command or manual work",
            !fix.steps.is_empty()
                && fix
                    .steps
                    .iter()
                    .all(|step| step.command.is_some() || step.manual.is_some()),
        ),
        (
            "a deletion has a warning",
            fix.deletes.is_empty() || warns(fix, "will be deleted"),
        ),
        (
            "a command consists of plain calls of kubectl, and deletes only a saved manifest",
            lines.iter().all(|line| {
                let line = line.strip_prefix(SAVE).unwrap_or(line);
                let mut calls = line.split(" | ").flat_map(|it| it.split(" && "));
                calls.all(|call| {
                    (call.starts_with("kubectl ") || call.starts_with("rm tsunagu."))
                        && !call.contains(['\n', '|', '$', '&', ';', '`'])
                })
            }),
        ),
        (
            "a saved file is private, and never overwritten",
            lines
                .iter()
                .all(|line| !line.contains(" > ") || line.starts_with(SAVE)),
        ),
        (
            "a saved file is deleted",
            (lines.iter().filter_map(|line| line.rsplit_once(" > "))).all(|(_, file)| {
                let mut removals = fix.commands.iter().filter_map(|it| it.split_once("rm "));
                removals.any(|(_, files)| files.contains(file.trim_end_matches(')')))
            }),
        ),
        (
            "a command is printed once",
            fix.commands.len() == BTreeSet::from_iter(&fix.commands).len(),
        ),
        (
            "a workload that is stopped is started again",
            (lines.iter().rfind(|line| line.contains("--replicas=")))
                .is_none_or(|line| !line.contains("--replicas=0")),
        ),
        (
            "a warning is printed once",
            warnings(fix).len() == BTreeSet::from_iter(warnings(fix)).len(),
        ),
        (
            "PVs are retained first",
            lines
                .iter()
                .skip_while(|line| !is_destructive(line))
                .all(|line| !line.contains(RETAIN)),
        ),
        (
            "every command has the context",
            lines.iter().all(|line| {
                line.matches("kubectl ").count() == line.matches(" --context prod").count()
            }),
        ),
        (
            "every namespaced command has the namespace",
            lines
                .iter()
                .filter(|line| is_namespaced(line))
                .all(|line| line.contains(" -n ") || line.contains(" -A"))
                || warns(fix, "namespace"),
        ),
        (
            "no command waits indefinitely",
            lines
                .iter()
                .filter(|line| is_blocking(line))
                .all(|line| line.contains("--timeout") || line.contains("--wait=false")),
        ),
        (
            "a deleted PVC is recreated",
            !has("delete pvc") || has("create -f") || has("delete pod"),
        ),
        (
            "a deleted StatefulSet is recreated",
            !has("delete statefulset") || (has("--cascade=orphan") && has("create -f")),
        ),
        (
            "a PVC is checked before it is deleted",
            !has("delete pvc")
                || has("=Pending")
                || (has("{.spec.volumeName}'=") && !fix.strands.is_empty()),
        ),
        (
            "a saved manifest has no last-applied annotation",
            !has("--type=merge") || has(r#"last-applied-configuration":null"#),
        ),
        (
            "a saved pod or StatefulSet gets a server-side dry run",
            !lines
                .iter()
                .any(|line| line.contains("create -f tsunagu") && !line.contains(".pvc."))
                || has("--dry-run=server"),
        ),
        (
            "a forced deletion or eviction follows powering off the node",
            fix.steps.iter().enumerate().all(|(index, step)| {
                let command = step.command.as_deref().unwrap_or_default();
                !(command.contains("--force") || command.contains(":NoExecute"))
                    || fix.steps[index - 1].manual == Some(ManualStep::PowerOff)
            }),
        ),
    ];
    rules
        .into_iter()
        .find(|(_, holds)| !holds)
        .map(|(rule, _)| rule)
}

#[test]
fn every_fix_of_every_case_is_safe_to_paste() {
    let cases = all_cases().into_iter();
    let inputs = cases
        .filter(|case| case.expected["object"] != "etcd")
        .flat_map(|case| case.inputs())
        .map(|input| input.text);
    let dumps = fixture_files("dumps")
        .into_iter()
        .map(|file| std::fs::read_to_string(file).unwrap());
    let mut scripts = Vec::new();
    for text in inputs.chain(dumps) {
        let mut input = read(&text);
        input.context = Some("prod".into());
        for diagnostic in diagnose_all(&input, Lang::En).items {
            // Fixes that delete data come last, and if data is at risk, the first fix keeps it.
            assert!(
                diagnostic
                    .fixes
                    .is_sorted_by_key(|fix| !fix.deletes.is_empty()),
                "{diagnostic:#?}"
            );
            assert!(
                diagnostic.deletes.is_empty() || diagnostic.fixes[0].deletes.is_empty(),
                "{diagnostic:#?}"
            );
            for fix in diagnostic.fixes {
                assert_eq!(
                    violated_rule(&fix, diagnostic.rule.is_some()),
                    None,
                    "{fix:#?}"
                );
                scripts.extend(fix.commands);
            }
        }
    }
    assert!(scripts.len() > 100, "only {} commands", scripts.len());
    scripts.sort();
    scripts.dedup();
    #[cfg(unix)]
    for script in scripts {
        let status = std::process::Command::new("sh")
            .args(["-n", "-c", &script])
            .status()
            .unwrap();
        assert!(status.success(), "{script}");
    }
}

#[test]
fn repairing_the_driver_is_suggested_if_another_pod_cannot_unmount_the_volume() {
    for case in [
        "rwop-holder-cannot-unmount",
        "terminating-pvc-cannot-unmount",
    ] {
        for diagnostic in report(&recorded_dump(case)).items {
            let fix = &diagnostic.fixes[0];
            assert!(
                fix.manual_work().contains(&ManualStep::RepairDriver),
                "{diagnostic:#?}"
            );
            assert!(
                fix.recovery_secs.is_none() && fix.deletes.is_empty(),
                "{diagnostic:#?}"
            );
        }
    }
}

#[test]
fn a_new_node_can_satisfy_a_negated_node_affinity() {
    let fix = &diagnose(&recorded_dump("affinity-not-in-zone")).fixes[0];
    assert!(
        fix.description.starts_with("Add a node")
            && !warns(fix, "not enough for the workload to recover"),
        "{fix:#?}"
    );
}

#[test]
fn making_room_on_a_node_is_not_reported_as_adding_one() {
    let case = case("recorded/too-many-volumes-on-node");
    let fix = &diagnose(case.section("yaml").unwrap()).fixes[0];
    assert_starts_with(&fix.description, "Make room on");
    assert_eq!(fix.manual_work(), [ManualStep::Other]);
}

#[test]
fn a_terminating_pvc_is_reported_even_if_its_pv_is_retained() {
    let input = recorded_dump("what-if-pvc-terminating").replace(
        "persistentVolumeReclaimPolicy: Delete",
        "persistentVolumeReclaimPolicy: Retain",
    );
    let diagnostic = diagnose_object(&input, "pod/db-0");
    assert_commands(
        &diagnostic.fixes[0],
        &["deletionTimestamp", r#""uid":null"#, "delete pod db-0"],
    );
}

#[test]
fn a_pvc_that_is_not_from_a_volume_claim_template_is_recreated() {
    let input = recorded_dump("what-if-pvc-terminating")
        .replace("volumeClaimTemplates:", "unrelated:")
        .replace(
            "\n      spec:\n        containers:",
            "\n      spec:\n        volumes:\n        - persistentVolumeClaim:\n            claimName: data-db-0\n        containers:",
        );
    fix_with(
        &diagnose(&input),
        "create -f tsunagu.shop9.pvc.data-db-0.yaml",
    );

    let guessed = diagnose(
        &recorded_dump("what-if-pvc-terminating")
            .replace("\n  kind: StatefulSet", "\n  kind: Hidden"),
    );
    assert!(warns(
        fix_with(&guessed, "> tsunagu.shop9.pvc.data-db-0.yaml"),
        "If no StatefulSet recreates PVC"
    ));
}

#[test]
fn a_workload_that_an_operator_owns_is_not_edited() {
    let owner = "\n  kind: Deployment\n  metadata:\n    ownerReferences:\n    - kind: Grafana\n      name: main";
    let diagnostic = diagnose(
        &recorded_dump("deployment-wrong-zone").replace("\n  kind: Deployment\n  metadata:", owner),
    );
    assert!(
        warns(&diagnostic.fixes[0], "managed by main")
            && diagnostic.fixes.iter().all(|fix| fix.commands.is_empty()),
        "{diagnostic:#?}"
    );
}

const HELD_BY_STATEFULSET: &str = r#"$ kubectl get pods -n shop -o wide
NAME     READY   STATUS              RESTARTS   AGE   IP       NODE
backup   0/1     ContainerCreating   0          20m   <none>   node-b
db-0     1/1     Running             0          9d    <none>   node-a
db-1     1/1     Running             0          9d    <none>   node-c

20m  Warning  FailedAttachVolume  pod/backup  Multi-Attach error for volume "pv-0" Volume is already used by pod(s) db-0

"#;

#[test]
fn stopping_a_pod_checks_for_pvcs_that_the_input_does_not_show() {
    let diagnostic = diagnose(HELD_BY_STATEFULSET);
    let check = &fix_with(&diagnostic, "delete pod db-0").steps[0];
    assert_eq!(check.command.as_deref(), Some("kubectl get pvc,pv -n shop"));
}

#[test]
fn scaling_down_retains_the_terminating_pvc_of_a_replica_that_is_not_simulated() {
    let claims = "$ kubectl get pvc -n shop
NAME        STATUS        VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE
data-db-0   Bound         pv-0     1Gi        RWO            disk           9d
data-db-1   Terminating   pv-1     1Gi        RWO            disk           9d
";
    let input = [HELD_BY_STATEFULSET, claims].concat();
    let diagnostic = diagnose_object(&input, "pod/backup");
    let scale = fix_with(&diagnostic, "--replicas=0");
    assert!(
        command_lines(scale)[0].contains("patch pv pv-0 pv-1"),
        "{scale:#?}"
    );
}

#[test]
fn a_job_without_retries_fails_and_its_pvcs_are_retained() {
    let first_fix = |input: &str| diagnose(input).fixes.remove(0);

    let input = recorded_dump("job-owns-pvc");
    let fix = first_fix(&input);
    assert!(
        retain_count(&fix) == 2 && warns(&fix, "Job migrate then fails"),
        "{fix:#?}"
    );
    assert_eq!(
        retain_count(&first_fix(
            &input.replace("ttlSecondsAfterFinished", "activeDeadlineSeconds")
        )),
        1
    );
    let retried = first_fix(&input.replace("backoffLimit: 0", "backoffLimit: 6"));
    assert!(
        retain_count(&retried) == 1 && warns(&retried, "This fix restarts"),
        "{retried:#?}"
    );
}

#[test]
fn waiting_is_the_first_fix_if_a_job_holds_the_volume() {
    let recorded = case("recorded/volume-held-by-job");
    let synthetic = case("synthetic/volume-held-by-running-job").text();
    for (input, start) in [
        (recorded.text().as_str(), "Wait for Job import to finish."),
        (
            recorded.section("yaml").unwrap(),
            "Wait for Job import to finish.",
        ),
        (
            synthetic.as_str(),
            "If Pod dump-29562619-x7c4p belongs to a Job",
        ),
    ] {
        let fixes = diagnose(input).fixes;
        assert!(fixes[0].description.starts_with(start), "{fixes:#?}");
        assert_eq!(fixes[0].risks().count(), 0);
        assert_contains(&instructions(&fixes[1]), "same node");
    }
    let daemon = diagnose(
        &recorded
            .text()
            .replace("job/import      ", "daemonset/import"),
    );
    assert!(
        !format!("{:?}", daemon.fixes).contains("Job"),
        "{daemon:#?}"
    );
}

#[test]
fn scaling_to_zero_warns_about_the_whole_workload() {
    for (name, workload) in [
        (
            "regressions/volume-held-by-high-ordinal-pod",
            "StatefulSet db",
        ),
        (
            "synthetic/rwop-held-by-statefulset-timestamped-lines",
            "StatefulSet keys",
        ),
        ("recorded/second-deployment", "Deployment db"),
    ] {
        let diagnostic = diagnose(&case(name).text());
        assert_eq!(
            warnings(fix_with(&diagnostic, "--replicas=0")),
            [format!(
                "This fix stops all pods of {workload} until you scale it up again."
            )]
        );
    }
}

#[test]
fn the_name_of_a_pod_is_not_read_as_part_of_the_instruction() {
    let fix = &diagnose(&case("recorded/readwriteoncepod-second-pod").text()).fixes[0];
    assert_eq!(
        fix.description,
        "Delete the pod that holds the volume (first)."
    );
}

#[test]
fn a_rollback_notes_that_only_a_deadlock_can_recur() {
    let recurs = |input: &str| has_note(fix_with(&diagnose(input), "rollout undo"), "next rollout");
    for name in [
        "recorded/rolling-update",
        "synthetic/rwop-rolling-update-deadlock",
    ] {
        assert!(recurs(&case(name).text()), "{name}");
    }
    assert!(!recurs(&recorded_dump("deployment-wrong-zone")));
}

#[test]
fn a_precaution_is_not_presented_as_the_fix() {
    let fix = &diagnose(&case("synthetic/pod-stuck-on-finalizer").text()).fixes[0];
    assert_eq!(
        fix.description,
        "Start or fix the controller that added the finalizer."
    );
    assert_commands(fix, &["{.spec.volumeName}", RETAIN, "get pvc,pv"]);
    assert!(
        has_note(fix, "is a precaution") && fix.steps[3].command.is_none(),
        "{fix:#?}"
    );

    let event = "Warning FailedScheduling 0/2 nodes are available: 2 node(s) had volume node affinity conflict.\n";
    let fixes = diagnose(event).fixes;
    let is_noted = |fix: &LocalizedFix| has_note(fix, "setting it to Retain is a precaution");
    assert!(fixes.iter().any(is_noted), "{fixes:#?}");
}

#[test]
fn a_rollout_also_checks_for_pvcs_that_the_input_does_not_show() {
    let input = case("synthetic/multi-attach-old-pod-hidden-by-selector").text();
    let fix = &diagnose(&input).fixes[0];
    assert_eq!(fix.steps[0].manual, Some(ManualStep::Review), "{fix:#?}");
}

#[test]
fn a_bare_pod_in_describe_output_may_own_its_pvcs() {
    let holder = "$ kubectl describe pod db-0 -n shop
Name:         db-0
Namespace:    shop
Node:         node-a/
Status:       Running
Volumes:
  data:
    Type:       PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)
    ClaimName:  data
  scratch:
    Type:       EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)
QoS Class:    BestEffort
";
    let diagnostic = diagnose(&[HELD_BY_STATEFULSET, holder].concat());
    let fix = fix_with(&diagnostic, "delete pod db-0");
    assert!(
        command_lines(fix)[1].contains(RETAIN)
            && warns(fix, "will be deleted with their pods: db-0-scratch"),
        "{fix:#?}"
    );
}

#[test]
fn no_pod_is_deleted_if_a_third_party_finalizer_also_blocks_the_pvc_deletion() {
    let finalizer = "- kubernetes.io/pvc-protection";
    let input = recorded_dump("deployment-pvc-terminating")
        .replace(finalizer, &format!("{finalizer}\n    - example.com/backup"));
    let fix = &diagnose(&input).fixes[0];
    assert_commands(fix, &[RETAIN]);
    assert!(
        fix.recovery_secs.is_none() && warns(fix, "example.com/backup"),
        "{fix:#?}"
    );
}

#[test]
fn an_interrupted_rebinding_is_resumed() {
    let diagnostic = diagnose(&recorded_dump("interrupted-rebinding"));
    assert_commands(
        &diagnostic.fixes[0],
        &["' | kubectl create -f - -n limitrange"],
    );
}

#[test]
fn a_released_pv_that_is_not_deleted_yet_can_still_be_retained() {
    let input = recorded_dump("pvc-deleted-pv-retained")
        .replace("ReclaimPolicy: Retain", "ReclaimPolicy: Delete");
    assert_commands(
        &diagnose(&input).fixes[0],
        &[RETAIN, "create -f -", "/spec/claimRef/uid"],
    );
}

#[test]
fn a_released_pv_is_assigned_to_another_pvc_only_if_its_own_is_gone() {
    let input = recorded_dump("two-pvcs-one-released-pv");
    let own = &diagnose_object(&input, "pvc/data").fixes[0];
    assert_commands(own, &["/spec/claimRef/uid"]);
    // In the simulation too, the other PVC must not take the PV.
    assert!(own.recovery_secs.is_some(), "{own:#?}");
    let other = diagnose_object(&input, "pvc/aaa");
    assert!(
        other
            .fixes
            .iter()
            .flat_map(|it| &it.commands)
            .all(|it| !it.contains(r#""name":"aaa""#)),
        "{other:#?}"
    );

    let orphaned = input.replace(
        "      name: data\n      namespace: static-released\n      resourceVersion",
        "      name: old\n      namespace: static-released\n      resourceVersion",
    );
    let diagnostic = diagnose_object(&orphaned, "pvc/aaa");
    let fix = fix_with(&diagnostic, r#""namespace":"static-released","name":"aaa""#);
    assert!(
        fix.recovery_secs.is_some() && warns(fix, "data of PVC static-released/old"),
        "{fix:#?}"
    );
}

#[test]
fn rebinding_is_not_suggested_if_the_template_no_longer_matches_the_pv() {
    let diagnostic = diagnose(&recorded_dump("template-larger-than-pv"));
    assert_commands(&diagnostic.fixes[0], &[RETAIN]);
    assert_commands(&diagnostic.fixes[1], &[RETAIN, "delete pod db-0"]);
    assert_warns(&diagnostic.fixes[1], "empty volume");
}

#[test]
fn a_terminating_pv_is_reported_next_to_the_pod_that_waits_for_it() {
    let name = "    name: pvc-1c075674-ce9c-4678-a75f-6a1c02289cf6\n";
    let input = recorded_dump("two-stuck-rollouts").replace(
        name,
        &format!("{name}    deletionTimestamp: '2026-12-25T11:38:30Z'\n"),
    );
    let diagnostics = report(&input).items;
    assert!(
        diagnostics
            .iter()
            .any(|diagnostic| diagnostic.object.starts_with("pv/pvc-1c075674")),
        "{diagnostics:#?}"
    );
}

#[test]
fn a_pvc_is_rebound_for_the_replacement_of_a_pod_that_has_already_exited() {
    let diagnostic = diagnose(&recorded_dump("exited-pod-terminating-pvc"));
    assert_commands(
        &diagnostic.fixes[0],
        &[RETAIN, "deletionTimestamp", r#""uid":null"#],
    );
}

#[test]
fn pvcs_of_a_failing_job_are_retained_even_if_it_has_another_pod() {
    let sibling = "- kind: Pod
  metadata:
    name: migrate-aaaaa
    namespace: job-term
    ownerReferences:
    - {kind: Job, name: migrate}
  spec: {nodeName: node-b}
  status: {phase: Running}
";
    let diagnostic = diagnose(&recorded_dump("job-owns-pvc").replacen(
        "items:\n",
        &format!("items:\n{sibling}"),
        1,
    ));
    assert_eq!(retain_count(&diagnostic.fixes[0]), 2, "{diagnostic:#?}");
}

#[test]
fn the_claim_ref_uid_is_removed_before_a_node_restart_even_if_later_steps_are_manual() {
    let fix = &diagnose_object(
        &recorded_dump("dead-node-then-manual-step"),
        "pvc/data-db-0",
    )
    .fixes[0];
    assert!(fix.manual_work().contains(&ManualStep::Other), "{fix:#?}");
    assert_commands(
        fix,
        &["get pvc,pv -A", "deletionTimestamp", r#""uid":null"#],
    );
}

#[test]
fn an_unschedulable_replica_that_could_not_share_the_volume_is_scaled_down() {
    let input = recorded_dump("second-replica-unschedulable");
    let diagnostic = diagnose_object(&input, "pod/db-6fff44cb5f-hwj25");
    assert_commands(&diagnostic.fixes[0], &["--replicas=1"]);
}

#[test]
fn a_recreated_pvc_gets_a_warning_about_its_released_pv() {
    let claim = "---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: released}
spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
status: {phase: Pending}
";
    let input = recorded_dump("pvc-deleted-pv-retained") + claim;
    let diagnostic = diagnose_object(&input, "pvc/data");
    assert!(
        diagnostic
            .reasons
            .iter()
            .any(|reason| reason.message.contains("data of an earlier PVC data")),
        "{diagnostic:#?}"
    );
}

#[test]
fn a_fix_that_leaves_a_pvc_terminating_warns_about_it() {
    let metadata = "  kind: PersistentVolumeClaim\n  metadata:\n";
    let input = recorded_dump("deployment-wrong-zone").replace(
        metadata,
        &format!("{metadata}    deletionTimestamp: '2026-12-25T11:38:30Z'\n"),
    );
    let diagnostic = diagnose_object(&input, "pod/web-56d598486-pwdfn");
    assert_warns(fix_with(&diagnostic, "rollout undo"), "remains Terminating");
}

#[test]
fn a_bare_pod_that_two_steps_delete_is_saved_first_and_deleted_once() {
    let diagnostic = diagnose_object(&recorded_dump("unrelated-namespaces"), "pod/old");
    assert_commands(
        &diagnostic.fixes[0],
        &[
            RETAIN,
            "> tsunagu.held2.pvc.other.yaml",
            "> tsunagu.held2.pod.old.yaml",
            "--dry-run=server",
            "deletionTimestamp",
            r#""uid":null"#,
            "delete pod old",
            "wait pvc other",
            "create -f tsunagu.held2.pvc.other.yaml",
            "wait pod old",
            "create -f tsunagu.held2.pod.old.yaml",
        ],
    );
}

#[test]
fn a_pv_at_risk_on_a_dead_node_appears_only_in_the_fixes_that_affect_it() {
    // The PV of the Terminating PVC deadsts/data-db-0, whose pod is on the dead node.
    const VOLUME: &str = "pvc-2f9914c7-f8fe-454e-b8f3-d6a3a5427ed6";
    let diagnostics = report(&recorded_dump("unrelated-namespaces")).items;
    let fixes_in = |namespace: &str| {
        let found = diagnostics
            .iter()
            .filter(|item| item.namespace == namespace);
        let fixes: Vec<_> = found.flat_map(|item| &item.fixes).collect();
        assert!(!fixes.is_empty(), "no fixes in {namespace}");
        fixes
    };

    for fix in ["class-typo-sts", "held2"].into_iter().flat_map(fixes_in) {
        assert!(!format!("{fix:?}").contains(VOLUME), "{fix:#?}");
    }
    let web = diagnose_object(
        &recorded_dump("unrelated-namespaces"),
        "pod/web-8974d84c7-tv4tz",
    );
    for (fixes, claim) in [
        (fixes_in("deadsts"), "data-db-0"),
        (web.fixes.iter().collect(), "deadsts/data-db-0"),
    ] {
        for fix in fixes {
            assert!(
                instructions(fix).contains(&format!("PVC {claim} to Retain")),
                "{fix:#?}"
            );
            assert!(command_lines(fix)[0].contains(VOLUME), "{fix:#?}");
        }
    }
}

#[test]
fn a_new_pv_needs_labels_only_if_the_pvc_has_a_selector() {
    let input = case("recorded/static-pv-too-small").text();
    let fixes = diagnose(&input).fixes;
    let creation = fixes
        .iter()
        .find(|it| it.description.starts_with("Create a PV"));
    assert_contains(
        &instructions(creation.unwrap()),
        "If the PVC has a selector",
    );
}

#[test]
fn the_logs_of_a_crashing_init_container_are_requested() {
    let fixture = case("synthetic/init-container-crash-loop-after-attach");
    let diagnostics = diagnose_all(&read(&fixture.text()), Lang::En);
    assert!(
        format!("{diagnostics:?}")
            .contains("kubectl logs crm-0 -n biz --all-containers --ignore-errors"),
        "{diagnostics:#?}"
    );
}

#[test]
fn the_restart_of_a_node_that_has_probably_failed_affects_the_whole_node() {
    let state = read(
        "\
Name:           db-0
Namespace:      shop
Node:           node-a/10.0.0.1
Status:         Terminating (lasts 20m)
Controlled By:  StatefulSet/db
Volumes:
  data:
    ClaimName:  data
Events:
  Warning  NodeNotReady  25m  node-controller  Node is not ready
",
    );
    let diagnosis = &diagnose_all(&state, Lang::En).items[0];
    assert_eq!(diagnosis.resolution, Resolution::Unknown);
    assert_contains(&diagnosis.fixes[0].description, "Restart node-a");
    assert!(diagnosis.fixes[0].affects_whole_node());
}
