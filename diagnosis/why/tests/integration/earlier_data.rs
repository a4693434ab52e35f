//! Tests that the first fix gives a pod its data, and that a first install is not taken to have any.

use crate::support::{assert_commands, assert_contains, instructions, recorded_dump, warnings};
use serde_json::json;
use tsunagu_i18n::Lang;
use tsunagu_parser::observed::Kind;
use tsunagu_parser::{ObservedState, Resource, read};
use tsunagu_why::{LocalizedDiagnostic, ManualStep, Resolution, diagnose_objects};

fn answer(input: &str, object: &str) -> LocalizedDiagnostic {
    let answers = diagnose_objects(&read(input), &[object], Lang::En);
    answers.unwrap().items.remove(0)
}

#[test]
fn a_pod_is_not_started_on_the_empty_volume_of_a_reinstall() {
    const EARLIER: &str = "pvc-29f7abc4-a50a-4e71-8916-b29fccdaab60";
    let fixes = answer(
        &recorded_dump("reinstall-on-bound-empty-pvc"),
        "deploy/wiki",
    )
    .fixes;
    assert_eq!(fixes[0].steps[0].manual, Some(ManualStep::Review));
    let [.., create, unblock] = &fixes[0].commands[..] else {
        panic!("{fixes:#?}");
    };
    assert_contains(
        &fixes[0].commands[0],
        &format!(r#""volumeName":"{EARLIER}""#),
    );
    assert_contains(create, "create -f tsunagu.wiki.pvc.wiki.yaml");
    assert_contains(unblock, "patch deployment wiki");
    assert_eq!(fixes.last().unwrap().strands, [format!("pv/{EARLIER}")]);
}

/// Replaces `from` with `to` in the Released PVs of a dump.
fn with_released(dump: &str, from: &str, to: &str) -> String {
    let items = dump
        .split("\n- ")
        .map(|item| match item.contains("phase: Released") {
            true => item.replace(from, to),
            false => item.into(),
        });
    let changed = Vec::from_iter(items).join("\n- ");
    assert_ne!(changed, dump);
    changed
}

#[test]
fn a_guess_comes_with_the_plain_fix_for_a_first_install() {
    let dump = recorded_dump("cordon-and-renamed-pvc");
    let fixes = answer(&dump, "deploy/blog").fixes;
    assert_eq!(fixes[0].steps[0].manual, Some(ManualStep::Review));
    let plain = fixes.iter().find(|it| it.is_conditional).unwrap();
    assert_commands(plain, &["uncordon node-a"]);

    let unrelated = with_released(&dump, "name: blog-data", "name: search-index");
    assert_commands(
        &answer(&unrelated, "deploy/blog").fixes[0],
        &["uncordon node-a"],
    );
}

#[test]
fn a_running_pod_is_doubted_only_for_a_recent_namesake() {
    let own = recorded_dump("reinstall-over-exceeded-quota");
    let resolution = |dump: &str| answer(dump, "deploy/docs").resolution;
    let moved = with_released(&own, "namespace: docs", "namespace: staging");
    assert_eq!(resolution(&moved), Resolution::Unknown);
    assert_eq!(
        resolution(&with_released(&moved, "2027-01", "2026-02")),
        Resolution::Healthy
    );
    // The PV of its own name is no guess.
    assert_eq!(
        resolution(&with_released(&own, "2027-01", "2026-02")),
        Resolution::Unknown
    );

    let cron_job = "---\napiVersion: batch/v1\nkind: CronJob\nmetadata: {name: a, namespace: other}\n\
        spec: {jobTemplate: {spec: {template: {spec: {volumes: \
        [{name: v, persistentVolumeClaim: {claimName: docs}}]}}}}}\nstatus: {}\n";
    assert_eq!(resolution(&(moved + cron_job)), Resolution::Unknown);
}

#[test]
fn a_quota_is_not_raised_for_a_pod_that_would_start_on_an_empty_volume() {
    let dump = recorded_dump("quota-refuses-pod-after-reinstall");
    let fixes = answer(&dump, "deploy/worker").fixes;
    assert_contains(&fixes[0].commands.concat(), r#""volumeName":"pvc-060f87f2"#);
    assert_contains(&fixes[1].description, "quota");
    assert_contains(&fixes[1].strands.concat(), "pvc-060f87f2");
}

#[test]
fn a_read_of_one_namespace_knows_that_a_namesake_is_still_installed() {
    let volume = |name: &str, phase: &str| {
        let spec = json!({"claimRef": {"namespace": "shop", "name": "docs"}});
        json!({"kind": "PersistentVolume", "metadata": {"name": name}, "spec": spec, "status": {"phase": phase}})
    };
    let claim = json!({
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "docs", "namespace": "blog"},
        "spec": {"storageClassName": "missing"},
        "status": {"phase": "Pending"},
    });
    let objects = [
        claim,
        volume("leftover", "Released"),
        volume("in-use", "Bound"),
    ];
    let is_offered = |count: usize| {
        let objects = objects[..count].iter();
        let resources = objects.map(|it| Resource::from_json(&it.to_string()).unwrap());
        let listed = [Kind::Pvc, Kind::Pv, Kind::StorageClass];
        let state = ObservedState::from_resources(resources, &listed, Some("blog"), 0);
        let answers = diagnose_objects(&state, &["pvc/docs"], Lang::En).unwrap();
        instructions(&answers.items[0].fixes[0]).contains("leftover")
    };
    assert!(is_offered(2));
    assert!(!is_offered(3));
}

#[test]
fn a_choice_between_pvs_for_a_bound_pvc_ends_with_the_next_diagnosis() {
    let dump = recorded_dump("reinstall-on-bound-empty-pvc");
    let released = dump
        .split("\n- ")
        .find(|it| it.contains("phase: Released"))
        .unwrap();
    let other = released
        .replace("29f7abc4", "11111111")
        .replace("uid: ", "uid: 1");
    let dump = dump.replace(released, &format!("{released}\n- {other}"));
    for object in ["deploy/wiki", "pvc/wiki"] {
        let fix = &answer(&dump, object).fixes[0];
        assert_commands(fix, &["patch pv PV_NAME"]);
        assert_eq!(
            fix.steps.last().unwrap().manual,
            Some(ManualStep::DiagnoseAgain)
        );
    }

    let uid = released
        .lines()
        .find(|it| it.starts_with("      uid: "))
        .unwrap();
    let chosen = released
        .replace(&format!("{uid}\n"), "")
        .replace("phase: Released", "phase: Available");
    let fix = &answer(&dump.replacen(released, &chosen, 1), "pvc/wiki").fixes[0];
    assert_contains(&fix.commands.concat(), r#""volumeName":"pvc-29f7abc4"#);
}

#[test]
fn a_limit_range_is_lowered_before_a_pvc_is_recreated_below_its_minimum() {
    let mentions_range = |min: &str| {
        let range = format!(
            "---\napiVersion: v1\nkind: LimitRange\nmetadata: {{name: sizes, namespace: mail}}\n\
             spec: {{limits: [{{type: PersistentVolumeClaim, min: {{storage: {min}}}}}]}}\n"
        );
        let dump = recorded_dump("reinstall-larger-than-pv") + &range;
        instructions(&answer(&dump, "deploy/mail").fixes[0]).contains("LimitRange sizes to 2Gi")
    };
    assert!(mentions_range("3Gi"));
    assert!(!mentions_range("2Gi"));
}

#[test]
fn a_rollout_that_changes_a_sub_path_is_reported_until_it_is_undone() {
    let set = |name: &str, minute: u32, revision: usize, sub_path: &str| {
        format!(
            "---\napiVersion: apps/v1\nkind: ReplicaSet\nmetadata: {{name: {name}, namespace: shop, \
             creationTimestamp: '2027-01-01T00:0{minute}:00Z', \
             annotations: {{deployment.kubernetes.io/revision: '{revision}'}}, \
             ownerReferences: [{{kind: Deployment, name: web, controller: true}}]}}\n\
             spec: {{template: {{spec: {}}}}}\nstatus: {{replicas: 0}}\n",
            pod_spec(sub_path)
        )
    };
    // Each revision has the minute at which its ReplicaSet was created, and its subPath.
    let resolution = |revisions: &[(u32, &str)]| {
        let sets = revisions.iter().enumerate();
        let sets =
            sets.map(|(at, (minute, path))| set(&format!("web-{minute}"), *minute, at + 1, path));
        let (minute, path) = revisions.last().unwrap();
        let pod = format!(
            "---\napiVersion: v1\nkind: Pod\nmetadata: {{name: web-a, namespace: shop, \
             creationTimestamp: '2027-01-01T00:09:00Z', \
             ownerReferences: [{{kind: ReplicaSet, name: web-{minute}, controller: true}}]}}\n\
             spec: {}\nstatus: {{phase: Running, containerStatuses: [{{ready: true, state: {{running: {{}}}}}}]}}\n",
            pod_spec(path)
        );
        answer(&(String::from_iter(sets) + &pod), "pod/web-a").resolution
    };
    assert_eq!(resolution(&[(1, "a"), (2, "a")]), Resolution::Healthy);
    assert_eq!(resolution(&[(1, "a"), (2, "b")]), Resolution::Unknown);
    assert_eq!(
        resolution(&[(1, "a"), (2, "b"), (3, "b")]),
        Resolution::Unknown
    );
    assert_eq!(resolution(&[(2, "b"), (1, "a")]), Resolution::Healthy);
}

fn pod_spec(sub_path: &str) -> String {
    format!(
        "{{nodeName: a, volumes: [{{name: v, nfs: {{server: nas, path: /}}}}], containers: \
         [{{name: app, volumeMounts: [{{name: v, mountPath: /data, subPath: {sub_path}}}]}}]}}"
    )
}

#[test]
fn only_the_systems_own_directories_are_not_data() {
    let dump = recorded_dump("host-path-node-lost-its-label");
    let looks_for = |path: &str| {
        let fixes = answer(&dump.replace("/srv/photos", path), "deploy/photos").fixes;
        fixes[0].commands[0].starts_with("ls ")
    };
    for path in [
        "/etc/pihole",
        "/tmp/photos",
        "/run/media/usb",
        "/usr/share/elasticsearch/data",
        "/var/lib/docker/volumes/db/_data",
    ] {
        assert!(looks_for(path), "{path}");
    }
    for path in ["/etc/localtime", "/tmp", "/var/log/pods", "/run/dbus"] {
        assert!(!looks_for(path), "{path}");
    }
}

#[test]
fn an_exceeded_quota_is_raised_before_a_pvc_is_deleted() {
    let fix = &answer(
        &recorded_dump("reinstall-over-exceeded-quota"),
        "deploy/docs",
    )
    .fixes[0];
    let first_steps = Vec::from_iter(fix.steps[..2].iter().map(|it| it.manual));
    assert_eq!(
        first_steps,
        [ManualStep::Review, ManualStep::RaiseQuota].map(Some)
    );
    assert_contains(&fix.commands.concat(), "delete pvc docs");
}

#[test]
fn the_pv_that_an_undone_reinstall_leaves_is_not_earlier_data() {
    let dump = recorded_dump("pv-left-by-undone-reinstall");
    for object in ["deploy/blog", "pv/pvc-addd7058-c230-4a63-ab18-0ea93b88ca69"] {
        let answer = answer(&dump, object);
        assert_eq!(answer.resolution, Resolution::Healthy, "{answer:#?}");
        assert!(answer.fixes.is_empty(), "{answer:#?}");
    }
}

#[test]
fn a_missing_pvc_gets_the_pv_that_is_reserved_for_it() {
    let dump = recorded_dump("missing-pvc-with-reserved-and-released-pv");
    let fix = &answer(&dump, "deploy/docs").fixes[0];
    assert_eq!(fix.steps[0].manual, Some(ManualStep::RaiseQuota));
    assert_commands(fix, &["get pv pvc-22dadcdf"]);
}

#[test]
fn a_pvc_that_has_outgrown_its_pv_is_recreated_with_the_size_of_that() {
    let fixes = answer(&recorded_dump("reinstall-larger-than-pv"), "deploy/mail").fixes;
    assert_contains(&fixes[0].commands[0], r#""storage":"2Gi""#);
    assert_contains(&instructions(&fixes[0]), "Expand the PVC afterwards");
    assert_contains(fixes[0].commands.last().unwrap(), "uncordon node-c");
    assert!(fixes[0].strands.is_empty() && fixes[0].recovery_secs.is_some());
}

#[test]
fn a_lost_label_goes_back_to_the_node_with_the_host_path() {
    let answer = answer(
        &recorded_dump("host-path-node-lost-its-label"),
        "deploy/photos",
    );
    assert!(!answer.headline.contains("not a storage issue"));
    assert_commands(
        &answer.fixes[0],
        &["ls -la /srv/photos", "label node NODE_NAME storage=hdd"],
    );
    assert!(answer.fixes.len() > 1);
    for fix in &answer.fixes[1..] {
        assert_contains(&warnings(fix).concat(), "hostPath /srv/photos");
    }
}

#[test]
fn a_spare_disk_is_not_the_data_of_a_first_install() {
    let fixes = answer(
        &recorded_dump("first-install-beside-spare-disk"),
        "deploy/catalog",
    )
    .fixes;
    assert_eq!(
        fixes[0].description,
        "Recreate PVC catalog with StorageClass disk."
    );
    assert!(fixes.iter().all(|it| it.strands.is_empty()));
    assert!(!format!("{fixes:?}").contains("ssd-node-b"));
}

#[test]
fn the_manifest_of_a_stateful_set_is_private_and_deleted_once_that_exists_again() {
    const FILE: &str = "tsunagu.auth.statefulset.users.yaml";
    let commands =
        &answer(&recorded_dump("statefulset-with-password"), "sts/users").fixes[0].commands;
    let uses = Vec::from_iter(commands.iter().filter(|it| it.contains(FILE)));
    assert_contains(uses[0], "umask 077");
    assert_eq!(
        *uses[uses.len() - 1],
        format!("kubectl create -f {FILE} -n auth && rm {FILE}")
    );
}

#[test]
fn a_login_token_in_an_unknown_error_is_hidden() {
    let answer = answer(&recorded_dump("login-token-in-mount-error"), "deploy/files");
    assert_contains(&answer.reasons[0].message, r#"&_sid=[REDACTED]": EOF"#);
}
