//! Tests the questions about one namespace that need a read of all namespaces.

use crate::server::Server;
use crate::support::{code, err, out};
use crate::{application, node};
use serde_json::{Value, json};

const LONG_AGO: &str = "2020-01-02T00:00:00Z";

/// Returns the objects of an application in the namespace `other`.
fn application_elsewhere(name: &str) -> [Value; 4] {
    let [mut pod, mut claim, mut volume, attachment] = application(name);
    pod["metadata"]["namespace"] = "other".into();
    claim["metadata"]["namespace"] = "other".into();
    volume["spec"]["claimRef"]["namespace"] = "other".into();
    volume["spec"]["persistentVolumeReclaimPolicy"] = "Delete".into();
    [pod, claim, volume, attachment]
}

fn start_deleting(object: &mut Value) {
    object["metadata"]["deletionTimestamp"] = LONG_AGO.into();
}

#[test]
fn a_fix_for_a_failed_node_protects_the_data_of_other_namespaces() {
    let mut failed = node("node-a");
    failed["status"]["conditions"] =
        json!([{"type": "Ready", "status": "Unknown", "lastTransitionTime": LONG_AGO}]);
    let (mut web, mut db) = (application("web"), application_elsewhere("db"));
    start_deleting(&mut web[0]);
    start_deleting(&mut db[0]);
    start_deleting(&mut db[1]);
    db[1]["metadata"]["finalizers"] = json!(["kubernetes.io/pvc-protection"]);
    let server = Server::start([&web[..], &db, &[failed, node("node-b")]].concat());

    for args in [&["why", "-n", "shop"][..], &["why", "pod/web"]] {
        let output = server.cli(args).output().unwrap();
        let (before_taint, _) = out(&output).split_once("kubectl taint").unwrap_or_default();
        assert!(
            before_taint.contains("kubectl patch pv pv-of-db"),
            "{}",
            out(&output)
        );
    }
}

#[test]
fn nodes_and_volumes_are_found_whatever_the_namespace() {
    let server = Server::start(
        [
            &application("web")[..],
            &application_elsewhere("db"),
            &[node("node-a")],
        ]
        .concat(),
    );
    let why = |target| server.cli(&["why", target]).output().unwrap();
    assert_eq!(out(&why("node-a")), out(&why("node/node-a")));
    for args in [
        &["why", "pv-of-db"][..],
        &["why", "pv/pv-of-db", "-n", "shop"],
    ] {
        let output = server.cli(args).output().unwrap();
        assert_eq!(code(&output), 0, "{}", err(&output));
    }
}

#[test]
fn a_running_pod_is_not_healthy_if_its_volume_is_being_deleted() {
    let mut web = application("web");
    start_deleting(&mut web[2]);
    web[2]["metadata"]["finalizers"] = json!(["kubernetes.io/pv-protection"]);
    let server = Server::start([&web[..], &[node("node-a")]].concat());
    let output = server.cli(&["why", "pod/web"]).output().unwrap();
    assert!(out(&output).starts_with('✗'), "{}", out(&output));
}
