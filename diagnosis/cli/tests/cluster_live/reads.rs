//! Tests what is read from a cluster, and with which permissions.

use crate::{LAB, TestEnv, eventually, on_node, support};
use serde_json::Value::Null;
use serde_json::{Value, json};
use std::fs;
use std::time::SystemTime;
use tsunagu_i18n::Lang;
use tsunagu_live::Cluster;
use tsunagu_parser::ObservedState;
use tsunagu_why::diagnose_objects;

impl TestEnv {
    /// Asserts that reading the dependencies of a pod gives the same diagnosis as a full read.
    /// Returns the number of objects in each.
    pub(crate) fn assert_same_as_full_read(&self, pod: &str) -> (usize, usize) {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .unwrap();
        let diagnose = |state| diagnose_objects(&state, &[&format!("pod/{pod}")], Lang::En).ok();
        let count = |state: &ObservedState| state.objects().count() + state.events.len();
        // The controllers can change the objects between the reads.
        eventually(|| {
            let (partial, full) = runtime.block_on(async {
                let cluster = Cluster::connect(Some(LAB.kubeconfig()), None)
                    .await
                    .unwrap()
                    .with_fixed_clock(SystemTime::now());
                let partial = cluster.read_pod(&self.name, pod).await.unwrap();
                let full = cluster.read(Some(&self.name)).await.unwrap();
                (partial.state, full.state)
            });
            let counts = (count(&partial), count(&full));
            match (diagnose(partial), diagnose(full)) {
                (partial @ Some(_), full) if partial == full => Ok(counts),
                different => Err(format!("{different:#?}")),
            }
        })
    }
}

#[test]
#[ignore = "needs a control plane"]
fn a_pod_is_diagnosed_without_reading_unrelated_workloads() {
    const UNRELATED: usize = 4;
    let env = TestEnv::new("narrow");
    for index in 0..UNRELATED {
        env.create_workload("Deployment", &format!("other{index}"), Null, Null);
    }
    env.apply_claim("data", Null);
    env.create_pod("holder", "data", on_node(&env.node_a));
    env.wait_for("get pod holder", "Running");
    env.create_pod("waiter", "data", on_node(&env.node_b));
    env.wait_for_event("Multi-Attach");

    let (running, all) = env.assert_same_as_full_read("holder");
    println!("running pod: {running} of {all} objects");
    // Each unrelated workload has at least a Deployment, ReplicaSet, PV, pod and PVC.
    assert!(running + 5 * UNRELATED <= all);
    let (waiting, all) = env.assert_same_as_full_read("waiter");
    println!("waiting pod: {waiting} of {all} objects");
    // The diagnosis of a waiting pod lists all pods and PVCs in the namespace, but still skips the
    // Deployment, ReplicaSet and PV of each unrelated workload.
    assert!(waiting + 3 * UNRELATED <= all);
}

#[test]
#[ignore = "needs a control plane"]
fn the_cluster_role_is_enough_for_every_command() {
    // "role" is the name of the test's namespace, as in `--serviceaccount role:reader` below.
    let env = TestEnv::new("role");
    env.create_workload("Deployment", "web", Null, Null);
    LAB.apply(include_str!("../../../deploy/rbac.yaml"))
        .unwrap();
    env.kubectl("create serviceaccount reader");
    env.kubectl(
        "create clusterrolebinding reader --clusterrole tsunagu --serviceaccount role:reader",
    );
    env.wait_for(
        "auth can-i list nodes --as system:serviceaccount:role:reader",
        "yes",
    );
    let mut config: Value =
        serde_json::from_str(&env.kubectl("config view --raw -o json")).unwrap();
    config["users"][0]["user"] = json!({"token": env.kubectl("create token reader").trim()});
    let kubeconfig = LAB.kubeconfig().with_file_name("reader");
    fs::write(&kubeconfig, config.to_string()).unwrap();

    let (_, output) = env.tsunagu(&kubeconfig, &format!("what-if cordon {}", env.node_a));
    assert_eq!(support::err(&output), "");

    env.kubectl("set image deployment/web app=app:2");
    env.wait_for_event("Multi-Attach");
    let (json, output) = env.tsunagu(&kubeconfig, "why");
    assert_eq!(json["diagnoses"][0]["cause"], "held-by-running-pod");
    assert_eq!(support::err(&output), "");
    let pod = json["diagnoses"][0]["object"].as_str().unwrap();
    let (json, output) = env.tsunagu(&kubeconfig, &format!("why {pod}"));
    assert_eq!(json["diagnoses"][0]["cause"], "held-by-running-pod");
    assert_eq!(support::err(&output), "");
}
