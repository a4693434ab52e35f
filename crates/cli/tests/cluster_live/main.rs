//! Tests `why`, `what-if` and `watch` on a real control plane. Run with `cargo xtask test cluster`.
//!
//! All tests share one cluster. Each has its own namespace, and a zone of the same name with two
//! nodes.
// Any error should fail the test, so helpers may unwrap.
#![allow(clippy::unwrap_used)]

#[allow(dead_code)]
#[path = "../support/mod.rs"]
mod support;
mod watch;
mod what_if;
mod why;

use serde_json::{Value, json};
use std::path::Path;
use std::process::Output;
use std::sync::LazyLock;
use std::time::{Duration, Instant};
use tsunagu_lab::{Lab, Programs};

static LAB: LazyLock<Lab> = LazyLock::new(|| Lab::start(&Programs::find().unwrap()).unwrap());

const ZONE: &str = "topology.kubernetes.io/zone";

/// The namespace of one test and its nodes `a` and `b`.
struct Site {
    name: String,
    a: String,
    b: String,
}

impl Site {
    fn new(name: &str) -> Site {
        let name = name.replace('_', "-");
        let site = Site { a: format!("{name}-a"), b: format!("{name}-b"), name };
        LAB.kubectl(&format!("create namespace {}", site.name)).unwrap();
        [&site.a, &site.b].into_iter().for_each(|node| LAB.add_node(node, &site.name).unwrap());
        site.wait_for("get serviceaccount", "default");
        site
    }

    fn kubectl(&self, line: &str) -> String {
        LAB.kubectl(&format!("{line} -n {}", self.name)).unwrap()
    }

    fn wait_for(&self, line: &str, text: &str) {
        LAB.wait_for(&format!("{line} -n {}", self.name), text).unwrap();
    }

    fn event(&self, text: &str) {
        self.wait_for("get events", text);
    }

    fn apply(&self, version: &str, kind: &str, name: &str, spec: Value) {
        let metadata = json!({"name": name, "namespace": self.name});
        LAB.apply(
            &json!({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}).to_string(),
        )
        .unwrap();
    }

    fn claim(&self, name: &str, more: Value) {
        self.apply("v1", "PersistentVolumeClaim", name, merged(claim_spec(), more));
    }

    /// Builds a pod spec that tolerates an unreachable node for only 5 seconds, so that no test
    /// waits five minutes.
    fn pod_spec(&self, claim: Option<&str>, more: Value) -> Value {
        let volumes = Vec::from_iter(
            claim.map(|claim| json!({"name": "data", "persistentVolumeClaim": {"claimName": claim}})),
        );
        let spec = json!({
            "nodeSelector": {ZONE: self.name},
            "tolerations": [{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 5}],
            "containers": [{"name": "app", "image": "app:1", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}],
            "volumes": volumes,
        });
        merged(spec, more)
    }

    fn pod(&self, name: &str, claim: &str, more: Value) {
        self.apply("v1", "Pod", name, self.pod_spec(Some(claim), more));
    }

    /// Creates a workload with at most one pod per node and a PVC named after it, and waits until
    /// its first pod is ready.
    fn workload(&self, kind: &str, name: &str, claim: Value, pod: Value) {
        let selector = json!({"matchLabels": {"app": name}});
        let apart = json!([{"topologyKey": "kubernetes.io/hostname", "labelSelector": selector}]);
        let pod = merged(
            json!({"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": apart}}}),
            pod,
        );
        let pod = self.pod_spec((kind == "Deployment").then_some(name), pod);
        let mut spec =
            json!({"selector": selector, "template": {"metadata": {"labels": {"app": name}}, "spec": pod}});
        match kind {
            "Deployment" => self.claim(name, claim),
            _ => {
                spec["volumeClaimTemplates"] =
                    json!([{"metadata": {"name": "data"}, "spec": merged(claim_spec(), claim)}])
            }
        }
        self.apply("apps/v1", kind, name, spec);
        self.wait_for(&format!("get {kind} {name}"), "1/1");
    }

    /// Runs `create` with `b` cordoned, so that new pods are scheduled on `a`.
    fn on_a(&self, make: impl FnOnce()) {
        self.kubectl(&format!("cordon {}", self.b));
        make();
        self.kubectl(&format!("uncordon {}", self.b));
    }

    fn tsunagu(&self, kubeconfig: &Path, line: &str) -> (Value, Output) {
        let words: Vec<&str> = line.split_whitespace().chain(["--json", "-n", &self.name]).collect();
        let output = support::program(&words).env("KUBECONFIG", kubeconfig).output().unwrap();
        (
            serde_json::from_slice(&output.stdout)
                .unwrap_or_else(|_| panic!("{line}: {}", support::err(&output))),
            output,
        )
    }
}

fn claim_spec() -> Value {
    json!({"storageClassName": "disk", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Gi"}}})
}

fn shared() -> Value {
    json!({"storageClassName": "share", "accessModes": ["ReadWriteMany"]})
}

fn on(node: &str) -> Value {
    json!({"nodeSelector": {"kubernetes.io/hostname": node}})
}

fn merged(mut base: Value, more: Value) -> Value {
    base.as_object_mut().unwrap().extend(more.as_object().cloned().unwrap_or_default());
    base
}

/// Retries `attempt` until it succeeds, for much longer than even a busy machine needs.
fn eventually<T>(mut attempt: impl FnMut() -> Result<T, String>) -> T {
    let began = Instant::now();
    loop {
        match attempt() {
            Ok(found) => return found,
            Err(seen) => assert!(began.elapsed() < Duration::from_secs(240), "{seen}"),
        }
        std::thread::sleep(Duration::from_secs(2));
    }
}
