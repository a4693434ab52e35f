//! The DaemonSet controller. It keeps no history, and updates one pod at a time.
//!
//! Source: Kubernetes v1.34 `pkg/controller/daemon`.

use super::{Cluster, convert};
use crate::json::{JsonExt, hash, suffix};
use crate::store::{DeleteOptions, Kind, OWNERS, Object, selects};
use serde_json::{Value, json};
use tsunagu_model::cluster::Taint;

const REVISION: &str = "/metadata/labels/controller-revision-hash";
const TERMS: &str =
    "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms";

/// Returns whether a pod tolerates the taints of a node that have one of these effects, and selects it.
fn fits(pod: &Value, node: &Object, effects: &[&str]) -> bool {
    let is_tolerated = |taint: &Value| {
        pod.items("/spec/tolerations").iter().any(|it| {
            ["/key", "/effect"]
                .iter()
                .all(|field| ["", taint.text(field)].contains(&it.text(field)))
                && (it["operator"] == "Exists" || it.text("/value") == taint.text("/value"))
        })
    };
    let fields = json!({"metadata": {"labels": {"metadata.name": &*node.key.name}}});
    let matches = |term: &Value| {
        selects(term, node) && selects(&json!({"matchExpressions": term["matchFields"]}), &fields)
    };
    let mut taints = node.items("/spec/taints").iter();
    taints.all(|it| !effects.contains(&it.text("/effect")) || is_tolerated(it))
        && ["", &node.key.name].contains(&pod.text("/spec/nodeName"))
        && selects(&json!({"matchLabels": pod.at("/spec/nodeSelector")}), node)
        && (pod.at(TERMS).is_null() || pod.items(TERMS).iter().any(matches))
}

/// Returns the node for which a pod was created.
fn node_of(pod: &Object) -> &str {
    let assigned = pod.at("/spec/nodeName").as_str();
    assigned.unwrap_or(pod.at(TERMS).text("/0/matchFields/0/values/0"))
}

impl Cluster {
    pub(super) fn sync_daemon_sets(&mut self) {
        for set in self.active(Kind::DAEMON_SET) {
            self.sync_daemon_set(&set);
        }
    }

    /// Returns the pod template with what the controller and the admission add to it.
    fn daemon_template(&self, set: &Object) -> Value {
        let mut pod = set.at("/spec/template").clone();
        pod.set(REVISION, suffix(hash(&pod.to_string()), 10));
        let added = [
            (Taint::NOT_READY, "NoExecute"),
            (Taint::UNREACHABLE, "NoExecute"),
            (Taint::UNSCHEDULABLE, "NoSchedule"),
        ];
        let added =
            added.map(|(key, effect)| json!({"key": key, "operator": "Exists", "effect": effect}));
        pod.set(
            "/spec/tolerations",
            [pod.items("/spec/tolerations"), &added].concat(),
        );
        convert::apply_runtime_class(&self.store, &mut pod["spec"]);
        pod
    }

    fn sync_daemon_set(&mut self, set: &Object) {
        for orphan in self.store.orphans(Kind::POD, set) {
            self.store.set(&orphan.key, [(OWNERS, set.as_owner())]);
        }
        let (template, pods) = (
            self.daemon_template(set),
            self.store.dependents(Kind::POD, set),
        );
        let is_current = |pod: &&Object| pod.at(REVISION) == template.at(REVISION);
        let is_available = |pod: &&Object| pod.is("Ready") && !pod.is_terminating();
        let (mut desired, mut scheduled) = (0, Vec::new());
        let mut unwanted = Vec::from_iter(&pods);
        for node in self.active(Kind::NODE) {
            let pod = pods.iter().find(|it| node_of(it) == &*node.key.name);
            if let Some(pod) = pod.filter(|_| fits(&template, &node, &["NoExecute"])) {
                unwanted.retain(|it| it.key != pod.key || it.is_finished());
            }
            if !fits(&template, &node, &["NoExecute", "NoSchedule"]) {
                continue;
            }
            desired += 1;
            scheduled.extend(pod);
            if pod.is_none() {
                let mut pod = template.clone();
                let field =
                    json!({"key": "metadata.name", "operator": "In", "values": [&*node.key.name]});
                pod.set(TERMS, json!([{"matchFields": [field]}]));
                // The status shows that the pod is missing.
                let _ = self.create_pod(set, "", pod);
            }
        }
        let count =
            |test: &dyn Fn(&&Object) -> bool| scheduled.iter().copied().filter(test).count();
        let available = count(&is_available);
        if set.text("/spec/updateStrategy/type") == "RollingUpdate" {
            let outdated = scheduled.iter().copied().filter(|it| !is_current(it));
            let (up, down): (Vec<_>, Vec<_>) = outdated.partition(is_available);
            unwanted.extend(down);
            unwanted.extend(up.first().filter(|_| available == desired));
        }
        for pod in unwanted {
            self.store.delete(&pod.key, DeleteOptions::default());
        }
        let status = json!({
            "currentNumberScheduled": scheduled.len(),
            "desiredNumberScheduled": desired,
            "numberAvailable": available,
            "numberMisscheduled": pods.len() - scheduled.len(),
            "numberReady": available,
            "observedGeneration": set.at("/metadata/generation"),
            "updatedNumberScheduled": count(&is_current),
        });
        self.store.set(&set.key, [("/status", status)]);
    }
}
