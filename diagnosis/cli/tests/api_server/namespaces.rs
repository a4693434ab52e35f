//! Tests the diagnoses that depend on objects outside the selected namespace.

use crate::server::{Fault, Server};
use crate::support::{code, err, out};
use crate::{application, container, node, object, pod};
use serde_json::{Value, json};
use tsunagu_live::Cluster;
use tsunagu_parser::ObservedState;
use tsunagu_parser::observed::Kind;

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

/// Returns a server on which `node-a` has failed. Its pods `shop/web` and `other/db` are
/// Terminating, and so is the PVC of `db`, whose PV is deleted as soon as that pod is gone.
fn server_with_failed_node() -> Server {
    let mut failed = node("node-a");
    failed["status"]["conditions"] =
        json!([{"type": "Ready", "status": "Unknown", "lastTransitionTime": LONG_AGO}]);
    let (mut web, mut db) = (application("web"), application_elsewhere("db"));
    let ([web_pod, ..], [db_pod, db_claim, ..]) = (&mut web, &mut db);
    db_claim["metadata"]["finalizers"] = json!(["kubernetes.io/pvc-protection"]);
    for object in [web_pod, db_pod, db_claim] {
        start_deleting(object);
    }
    Server::start([&web[..], &db, &[failed, node("node-b")]].concat())
}

/// Asserts that the fix sets the reclaim policy of `db`'s PV to Retain before it taints the node,
/// instead of asking the user to look for PVCs in other namespaces.
#[track_caller]
fn assert_retains_before_taint(text: &str) {
    assert!(!text.contains("pvc,pv -A"), "needless check: {text}");
    let (before_taint, _) = text.split_once("kubectl taint").unwrap_or_default();
    assert!(before_taint.contains("kubectl patch pv pv-of-db"), "{text}");
}

#[test]
fn a_fix_for_a_failed_node_protects_the_data_of_other_namespaces() {
    let server = server_with_failed_node();
    for args in [&["why", "-n", "shop"][..], &["why", "pod/web"]] {
        assert_retains_before_taint(out(&server.cli(args).output().unwrap()));
    }
}

#[test]
fn a_disk_that_another_namespace_uses_through_its_own_pv_is_found() {
    let [mut pod, claim, mut volume, _] = application("web");
    let db = application_elsewhere("db");
    volume["spec"]["csi"] = db[2]["spec"]["csi"].clone();
    pod["spec"]["nodeName"] = "node-b".into();
    let waiting = container("app", json!({"waiting": {"reason": "ContainerCreating"}}));
    pod["status"] = json!({"phase": "Pending", "containerStatuses": [waiting]});
    let others = [pod, claim, volume, node("node-a"), node("node-b")];
    let server = Server::start([&db[..], &others].concat());
    for args in [&["why", "-n", "shop"][..], &["why", "pod/web"]] {
        let output = server.cli(args).output().unwrap();
        let text = out(&output);
        assert!(
            text.contains("other/db") && text.contains("one disk"),
            "{text}"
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
    let [_, _, volume, _] = &mut web;
    start_deleting(volume);
    volume["metadata"]["finalizers"] = json!(["kubernetes.io/pv-protection"]);
    let server = Server::start([&web[..], &[node("node-a")]].concat());
    let output = server.cli(&["why", "pod/web"]).output().unwrap();
    assert!(out(&output).starts_with('✗'), "{}", out(&output));
}

/// Returns the state of `shop` as read by `why -n` and `why pod/web`.
async fn read_in_both_ways(server: &Server) -> [ObservedState; 2] {
    let kubeconfig = server.kubeconfig();
    let cluster = Cluster::connect(Some(&kubeconfig), None).await.unwrap();
    [
        cluster.read(Some("shop")).await.unwrap().state,
        cluster.read_pod("shop", "web").await.unwrap().state,
    ]
}

#[tokio::test]
async fn every_read_has_its_own_namespace_unless_that_is_forbidden() {
    let server = Server::start(application("web").into());
    let fields = json!({"metadata": {"labels": {"team": "a"}}, "status": {"phase": "Terminating"}});
    server.create(object("Namespace", "shop", fields.clone()));
    server.create(object("Namespace", "other", fields));
    for state in read_in_both_ways(&server).await {
        let [shop] = state.namespaces.iter().as_slice() else {
            panic!("{:?}", state.namespaces)
        };
        assert!(shop.is_terminating() && shop.label("team") == Some("a"));
    }
    server.inject(|request| (request.resource == "namespaces").then_some(Fault::Status(403)));
    for state in read_in_both_ways(&server).await {
        assert!(state.namespaces.is_empty() && !state.pods.is_empty());
    }
}

#[tokio::test]
async fn a_requested_volume_is_found_although_it_is_bound_in_another_namespace() {
    let [_, mut claim, ..] = application("web");
    claim["spec"]["volumeName"] = "pv-of-db".into();
    claim["status"] = json!({"phase": "Pending"});
    let others = ["db", "unrelated"].map(application_elsewhere).concat();
    let server = Server::start([&others[..], &[pod("web"), claim, node("node-a")]].concat());
    for state in read_in_both_ways(&server).await {
        let names = Vec::from_iter(state.volumes.iter().map(|volume| &volume.meta.name));
        assert_eq!(names, ["pv-of-db"]);
        assert!(!state.has_all_events(Kind::Pv, "pv-of-db") && !state.lacks_claim("other", "db"));
    }
    for args in [&["why", "pod/web"][..], &["why", "-n", "shop"]] {
        let output = server.cli(args).output().unwrap();
        let text = out(&output);
        assert!(
            text.contains("other/db") && !text.contains("not exist"),
            "{text}"
        );
    }
}
