//! Tests that reading only the dependencies of a pod gives the same diagnosis as a full read.

use crate::server::{Fault, Server};
use crate::support::{err, out};
use crate::{application, is_full_run, node};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};
use tsunagu_i18n::Lang;
use tsunagu_live::Cluster;
use tsunagu_why::{Cause, Diagnostics, diagnose_objects};

/// Without `TSUNAGU_FULL=1`, only one in this many fixtures is used.
const SAMPLE_STRIDE: usize = 5;

/// Returns the dumps and recorded cases of `tsunagu_why`, sorted.
fn fixtures() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../why/tests/fixtures");
    let mut paths: Vec<PathBuf> = ["dumps", "recorded"]
        .into_iter()
        .flat_map(|name| fs::read_dir(root.join(name)).unwrap())
        .map(|entry| entry.unwrap().path())
        .collect();
    paths.sort();
    paths
}

/// Returns the objects in a dump, or in the YAML section of a recorded case.
fn objects_in(path: &Path) -> Option<Vec<Value>> {
    let text = fs::read_to_string(path).ok()?;
    let yaml = text.split("%% yaml\n").last()?.split("\n%% ").next()?;
    let list: Value = serde_saphyr::from_str(yaml).ok()?;
    list["items"].as_array().cloned()
}

fn latest_timestamp(value: &Value) -> Option<jiff::Timestamp> {
    match value {
        Value::String(text) => text.parse().ok(),
        Value::Array(items) => items.iter().filter_map(latest_timestamp).max(),
        Value::Object(fields) => fields.values().filter_map(latest_timestamp).max(),
        _ => None,
    }
}

/// Returns the diagnoses of a pod from a full read and from a read of its dependencies.
async fn diagnose(cluster: &Cluster, pod: &Value) -> [Diagnostics; 2] {
    let [namespace, name] = ["namespace", "name"].map(|key| pod["metadata"][key].as_str().unwrap());
    let partial = cluster.read_pod(namespace, name).await.unwrap();
    let full = cluster.read(Some(namespace)).await.unwrap();
    let object = format!("pod/{name}");
    [full, partial].map(|reading| diagnose_objects(&reading.state, &[&object], Lang::En).unwrap())
}

#[tokio::test]
async fn recorded_pods_get_the_same_diagnosis_as_from_a_full_read() {
    let stride = if is_full_run() { 1 } else { SAMPLE_STRIDE };
    let server = Server::start(Vec::new());
    let (mut compared, mut with_risks) = (0, 0);
    let mut differences = Vec::new();
    for path in fixtures().into_iter().step_by(stride) {
        let objects = objects_in(&path).unwrap_or_default();
        let latest = objects.iter().filter_map(latest_timestamp).max();
        let seconds = latest.map_or(0, |time| time.as_second() as u64);
        let now = UNIX_EPOCH + Duration::from_secs(seconds);
        server.state().objects.clone_from(&objects);
        let kubeconfig = server.kubeconfig();
        let cluster = Cluster::connect(Some(&kubeconfig), None).await.unwrap();
        // A diagnosis contains ages, so no time may pass between the two reads.
        let cluster = cluster.with_fixed_clock(now);
        for pod in objects.iter().filter(|object| object["kind"] == "Pod") {
            let [full, partial] = diagnose(&cluster, pod).await;
            compared += 1;
            with_risks += usize::from(
                full.items[0]
                    .fixes
                    .iter()
                    .any(|fix| fix.risks().next().is_some()),
            );
            if full != partial {
                differences.push(format!("{}\n{full:?}\n{partial:?}", path.display()));
            }
        }
    }
    assert!(differences.is_empty(), "{}", differences.join("\n\n"));
    // Which fixtures a sample has changes whenever one is added.
    let min_with_risks = if stride == 1 { 20 } else { 2 };
    assert!(
        compared > 50 / stride && with_risks > min_with_risks,
        "too few fixtures: {compared} pods, {with_risks} with risks"
    );
}

#[tokio::test]
async fn a_full_read_has_the_status_of_a_budget_that_blocks_a_drain() {
    let dump = Path::new("../why/tests/fixtures/dumps/drain-blocked.yaml");
    let server = Server::start(objects_in(dump).unwrap());
    let cluster = Cluster::connect(Some(&server.kubeconfig()), None).await;
    let state = cluster.unwrap().read(None).await.unwrap().state;
    let diagnoses = diagnose_objects(&state, &["node/node-a"], Lang::En).unwrap();
    assert_eq!(diagnoses.items[0].cause, Cause::DrainBlocked);
}

fn server_with_applications() -> Server {
    let applications = (0..50).flat_map(|index| application(&format!("app-{index}")));
    Server::start(
        applications
            .chain([node("node-a"), node("node-b")])
            .collect(),
    )
}

/// Returns the resources that were listed without a selector, other than namespaces.
fn listed(server: &Server) -> Vec<String> {
    let lists = server.requests(|request| {
        let selectors = ["fieldSelector", "labelSelector"];
        request.verb == "list" && selectors.iter().all(|name| request.param(name).is_empty())
    });
    let mut resources: Vec<_> = lists.into_iter().map(|list| list.resource).collect();
    resources.retain(|resource| resource != "namespaces");
    resources.sort();
    resources
}

#[test]
fn a_running_pod_is_diagnosed_by_listing_only_the_pvs() {
    let server = server_with_applications();
    let output = server.cli(&["why", "pod/app-7"]).output().unwrap();
    assert!(out(&output).starts_with("✓"), "{}", err(&output));
    // A Released PV may have the pod's earlier data, and nothing refers to it.
    assert_eq!(listed(&server), ["persistentvolumes"]);
}

#[test]
fn a_volume_in_use_on_another_node_is_diagnosed_without_listing_events_or_workloads() {
    let server = server_with_applications();
    let mut second = crate::pod("app-7");
    second["metadata"]["name"] = "second".into();
    second["spec"]["nodeName"] = "node-b".into();
    server.create(second);
    let output = server.cli(&["why", "pod/second"]).output().unwrap();
    assert!(
        out(&output).contains("Pod app-7"),
        "{}{}",
        out(&output),
        err(&output)
    );
    assert_eq!(
        listed(&server).join(" "),
        "cronjobs csidrivers csinodes horizontalpodautoscalers limitranges nodes \
         persistentvolumeclaims persistentvolumes poddisruptionbudgets pods resourcequotas \
         storageclasses volumeattachments"
    );
}

#[test]
fn a_forbidden_kind_is_reported_and_not_treated_as_empty() {
    let server = server_with_applications();
    server.inject(|request| request.is("list", "nodes").then_some(Fault::Status(403)));
    let output = server.cli(&["why", "pod/app-7"]).output().unwrap();
    assert!(
        err(&output).contains("permission to list: nodes\n"),
        "{}",
        err(&output)
    );
    assert!(!out(&output).contains('✗'), "{}", out(&output));
}

#[test]
fn a_mistyped_pod_gets_a_suggestion_without_a_full_read() {
    let server = server_with_applications();
    let output = server.cli(&["why", "pod/pap-17"]).output().unwrap();
    assert!(err(&output).contains("pod/app-17"), "{}", err(&output));
    assert_eq!(
        listed(&server).join(" "),
        "daemonsets deployments pods statefulsets"
    );
}
