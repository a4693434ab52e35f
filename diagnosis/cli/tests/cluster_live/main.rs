//! Tests `why`, `check` and `what-if` on a real control plane. Run with
//! `cargo xtask test cluster`.
//!
//! The tests of `what-if` share one cluster, and all others another. Each has its own namespace,
//! and a zone of the same name with two nodes.
// Any error should fail the test, so helpers may unwrap.
#![allow(clippy::unwrap_used)]

mod catalog;
mod check;
mod reads;
#[allow(dead_code, reason = "this suite needs only some of the helpers")]
#[path = "../commands/support.rs"]
mod support;
mod what_if;
mod why;

use serde_json::{Value, json};
use std::path::Path;
use std::process::Output;
use std::sync::LazyLock;
use std::time::{Duration, Instant};
use tsunagu_lab::{Binaries, Lab};

static LAB: LazyLock<Lab> = LazyLock::new(|| Lab::start(&Binaries::find().unwrap()).unwrap());

const ZONE: &str = "topology.kubernetes.io/zone";

/// The namespace of one test and its two nodes.
struct TestEnv {
    lab: &'static Lab,
    name: String,
    node_a: String,
    node_b: String,
}

impl TestEnv {
    fn new(name: &str) -> TestEnv {
        TestEnv::on(&LAB, name)
    }

    fn on(lab: &'static Lab, name: &str) -> TestEnv {
        let name = name.replace('_', "-");
        let env = TestEnv {
            lab,
            node_a: format!("{name}-a"),
            node_b: format!("{name}-b"),
            name,
        };
        lab.kubectl(&format!("create namespace {}", env.name))
            .unwrap();
        for node in [&env.node_a, &env.node_b] {
            lab.add_node(node, &env.name).unwrap();
        }
        env.wait_for("get serviceaccount", "default");
        env
    }

    fn kubectl(&self, args: &str) -> String {
        self.lab
            .kubectl(&format!("{args} -n {}", self.name))
            .unwrap()
    }

    fn wait_for(&self, args: &str, text: &str) {
        self.lab
            .wait_for(&format!("{args} -n {}", self.name), text)
            .unwrap();
    }

    fn wait_for_event(&self, text: &str) {
        self.wait_for("get events", text);
    }

    fn apply(&self, version: &str, kind: &str, name: &str, spec: Value) {
        let metadata = json!({"name": name, "namespace": self.name});
        let manifest =
            json!({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec});
        self.lab.apply(&manifest.to_string()).unwrap();
    }

    fn apply_claim(&self, name: &str, overrides: Value) {
        self.apply(
            "v1",
            "PersistentVolumeClaim",
            name,
            merged(claim_spec(), overrides),
        );
    }

    /// Builds a pod spec that tolerates an unreachable node for only 5 seconds, so that no test
    /// waits five minutes.
    fn pod_spec(&self, claim: Option<&str>, overrides: Value) -> Value {
        let volumes: Vec<_> = claim
            .iter()
            .map(|claim| {
                json!({
                    "name": "data",
                    "persistentVolumeClaim": {"claimName": claim},
                })
            })
            .collect();
        let spec = json!({
            "nodeSelector": {ZONE: self.name},
            "tolerations": [
                {
                    "key": "node.kubernetes.io/unreachable",
                    "operator": "Exists",
                    "effect": "NoExecute",
                    "tolerationSeconds": 5,
                },
            ],
            "containers": [
                {
                    "name": "app",
                    "image": "app:1",
                    "volumeMounts": [{"name": "data", "mountPath": "/data"}],
                },
            ],
            "volumes": volumes,
        });
        merged(spec, overrides)
    }

    fn create_pod(&self, name: &str, claim: &str, overrides: Value) {
        self.apply("v1", "Pod", name, self.pod_spec(Some(claim), overrides));
    }

    /// Creates a Deployment or StatefulSet that uses a PVC and runs at most one pod per node, and
    /// waits until its first pod is ready. `claim` and `pod` override fields of the default specs.
    fn create_workload(&self, kind: &str, name: &str, claim: Value, pod: Value) {
        let selector = json!({"matchLabels": {"app": name}});
        let anti_affinity =
            json!([{"topologyKey": "kubernetes.io/hostname", "labelSelector": selector}]);
        let pod = merged(
            json!({
                "affinity": {
                    "podAntiAffinity": {
                        "requiredDuringSchedulingIgnoredDuringExecution": anti_affinity,
                    },
                },
            }),
            pod,
        );
        let pod = self.pod_spec((kind == "Deployment").then_some(name), pod);
        let mut spec = json!({
            "selector": selector,
            "template": {"metadata": {"labels": {"app": name}}, "spec": pod},
        });
        match kind {
            "Deployment" => self.apply_claim(name, claim),
            _ => {
                spec["volumeClaimTemplates"] = json!([
                    {"metadata": {"name": "data"}, "spec": merged(claim_spec(), claim)},
                ])
            }
        }
        self.apply("apps/v1", kind, name, spec);
        self.wait_for(&format!("get {kind} {name}"), "1/1");
    }

    /// Runs `create` with `node_b` cordoned, so that new pods are scheduled on `node_a`.
    fn on_node_a(&self, create: impl FnOnce()) {
        self.kubectl(&format!("cordon {}", self.node_b));
        create();
        self.kubectl(&format!("uncordon {}", self.node_b));
    }

    /// Runs the binary with `--json` in the namespace of the test, and parses its output.
    fn tsunagu(&self, kubeconfig: &Path, args: &str) -> (Value, Output) {
        let argv: Vec<&str> = args
            .split_whitespace()
            .chain(["--json", "-n", &self.name])
            .collect();
        let output = support::cli(&argv)
            .env("KUBECONFIG", kubeconfig)
            .output()
            .unwrap();
        let json = serde_json::from_slice(&output.stdout)
            .unwrap_or_else(|_| panic!("{args}: {}", support::err(&output)));
        (json, output)
    }
}

fn claim_spec() -> Value {
    json!({
        "storageClassName": "disk",
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "10Gi"}},
    })
}

/// Returns the overrides for a ReadWriteMany PVC.
fn shared_claim() -> Value {
    json!({"storageClassName": "share", "accessModes": ["ReadWriteMany"]})
}

fn on_node(node: &str) -> Value {
    json!({"nodeSelector": {"kubernetes.io/hostname": node}})
}

/// Returns `base` with its top-level fields replaced by those of `overrides`.
fn merged(mut base: Value, overrides: Value) -> Value {
    base.as_object_mut()
        .unwrap()
        .extend(overrides.as_object().cloned().unwrap_or_default());
    base
}

/// Retries `attempt` until it succeeds. The timeout is generous to allow for a busy machine.
fn eventually<T>(mut attempt: impl FnMut() -> Result<T, String>) -> T {
    let start = Instant::now();
    loop {
        match attempt() {
            Ok(value) => return value,
            Err(error) => assert!(start.elapsed() < Duration::from_secs(240), "{error}"),
        }
        std::thread::sleep(Duration::from_secs(2));
    }
}
