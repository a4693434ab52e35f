//! Tests that the fixes of the catalog, and those that return data, are simulated before they are
//! shown.

use crate::support::{assert_commands, assert_contains, recorded_dump, report};
use serde_json::{Value, json};
use tsunagu_why::{Cause, LocalizedFix, ManualStep};

/// Returns the fix for the known error that `error` adds to a dump.
fn fix_of(dump: &str, error: &str) -> LocalizedFix {
    let mut answers = report(&format!("{dump}\n{error}\n")).items.into_iter();
    let answer = answers.find(|it| it.rule.is_some());
    answer.unwrap().fixes.remove(0)
}

/// Returns a log whose usual fix is `kubectl rollout restart`.
fn disconnected(pod: &str) -> String {
    format!("$ kubectl logs {pod}\ndf: '/data': Transport endpoint is not connected")
}

#[test]
fn a_restart_is_withheld_if_the_pod_would_not_come_back() {
    // No node matches the current template.
    let dump = recorded_dump("rollout-and-deleted-pvc");
    let fix = fix_of(&dump, &disconnected("db-0 -n seed-10106"));
    assert_contains(&fix.description, "Pod db-0 does not come back");
    assert_commands(&fix, &["Retain"]);
    assert_eq!(
        fix.steps.last().unwrap().manual,
        Some(ManualStep::DiagnoseAgain)
    );
}

#[test]
fn a_pod_is_deleted_if_a_rollout_would_not_replace_it() {
    // The new pod would wait for the PVC, which the old one keeps.
    let dump = recorded_dump("deployment-pvc-terminating");
    let fix = fix_of(&dump, &disconnected("w-598c5f796c-2kf87 -n term-dep"));
    let script = fix.commands.concat();
    assert_contains(&script, "delete pod w-598c5f796c-2kf87");
    assert!(!script.contains("rollout"), "{script}");
}

#[test]
fn the_quota_is_that_of_the_pod_if_the_event_names_no_namespace() {
    let event =
        "5s   Warning   FailedMount   pod/db-0   ls: cannot access '/data': Stale file handle";
    let fix = fix_of(&recorded_dump("what-if-quota-refuses-replacement"), event);
    assert_eq!(fix.steps[0].manual, Some(ManualStep::RaiseQuota));
}

/// Returns a StatefulSet without volumes whose pods all run, and then `others`.
fn running_set(replicas: usize, others: &[Value]) -> Vec<Value> {
    let meta = |name: &str| json!({"name": name, "namespace": "shop", "uid": name});
    let containers = json!([{"name": "app", "image": "app"}]);
    let ready = json!([{"type": "Ready", "status": "True"}]);
    let node = json!({"kind": "Node", "metadata": {"name": "a"}, "status": {"conditions": ready, "allocatable": {"pods": "999"}}});
    let spec = json!({"replicas": replicas, "template": {"spec": {"containers": containers}}});
    let set = json!({"kind": "StatefulSet", "metadata": meta("db"), "spec": spec, "status": {"readyReplicas": replicas}});
    let pods = (0..replicas).map(|ordinal| {
        let mut meta = meta(&format!("db-{ordinal}"));
        meta["ownerReferences"] =
            json!([{"kind": "StatefulSet", "name": "db", "uid": "db", "controller": true}]);
        let spec = json!({"nodeName": "a", "containers": containers});
        let running = json!([{"name": "app", "ready": true, "state": {"running": {}}}]);
        let status = json!({"phase": "Running", "conditions": ready, "containerStatuses": running});
        json!({"kind": "Pod", "metadata": meta, "spec": spec, "status": status})
    });
    Vec::from_iter([node, set].into_iter().chain(pods).chain(others.to_vec()))
}

fn list(items: &[Value]) -> String {
    format!(
        "{:#}",
        json!({"apiVersion": "v1", "kind": "List", "items": items})
    )
}

fn make_unready(pod: &mut Value) {
    pod["status"]["conditions"][0]["status"] = "False".into();
    pod["status"]["containerStatuses"][0]["ready"] = false.into();
}

/// Returns a log whose usual fix is to delete the pod.
fn stale(pod: &str) -> String {
    format!("$ kubectl logs {pod} -n shop\nls: cannot access '/data': Stale file handle")
}

#[test]
fn an_unready_pod_is_deleted_only_if_a_node_takes_it_again() {
    let mut items = running_set(1, &[]);
    make_unready(&mut items[2]);
    let fix = |items: &[Value]| fix_of(&list(items), &disconnected("db-0 -n shop"));
    // A rollout would wait for it to become Ready.
    assert_commands(&fix(&items), &["delete pod db-0"]);
    items[0]["spec"] = json!({"unschedulable": true});
    assert_contains(&fix(&items).description, "Pod db-0 does not come back");
}

#[test]
fn a_replica_is_not_deleted_while_an_earlier_one_is_unready() {
    let mut items = running_set(2, &[]);
    make_unready(&mut items[2]);
    let fix = fix_of(&list(&items), &stale("db-1"));
    assert_contains(&fix.description, "Pod db-1 does not come back");
}

#[test]
fn replicas_that_the_input_lacks_hold_nothing_up() {
    let mut items = running_set(3, &[]);
    items.drain(1..4);
    let fix = fix_of(&list(&items), &stale("db-2"));
    assert_contains(&fix.commands.concat(), "delete pod db-2");
}

#[test]
fn a_large_workload_is_simulated_too() {
    let error = disconnected("db-0 -n shop");
    let hard = json!({"requests.cpu": "4"});
    let quota = json!({
        "kind": "ResourceQuota",
        "metadata": {"name": "team", "namespace": "shop"},
        "spec": {"hard": hard},
        "status": {"hard": hard, "used": {"requests.cpu": "0"}},
    });
    let fix = fix_of(&list(&running_set(100, &[quota])), &error);
    assert_eq!(fix.steps[0].manual, Some(ManualStep::RaiseQuota));
    // This rollout takes longer than any fix for a single pod.
    let fix = fix_of(&list(&running_set(900, &[])), &error);
    assert_contains(&fix.commands.concat(), "rollout restart statefulset/db");
}

#[test]
fn a_pvc_is_not_deleted_while_an_unreachable_node_holds_it() {
    let deletes_claim = |dump: &str| {
        let answers = report(dump).items.into_iter();
        let mut fixes = answers
            .filter(|it| it.cause == Cause::ReleasedPv)
            .flat_map(|it| it.fixes);
        fixes.any(|it| it.commands.concat().contains("delete pvc"))
    };
    let dump = recorded_dump("pod-healthy-while-data-on-released-pv");
    assert!(deletes_claim(&dump));
    let items = dump.split("\n- ").map(|item| {
        match item.contains("\n    name: node-a\n") || item.contains("nodeName: node-a") {
            true => item.replace("'True'\n      type: Ready", "Unknown\n      type: Ready"),
            false => item.into(),
        }
    });
    assert!(!deletes_claim(&Vec::from_iter(items).join("\n- ")));
}
