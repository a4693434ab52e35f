//! The DaemonSet controller, which keeps one pod on each node that its template fits.
//!
//! Source: Kubernetes v1.34 `pkg/controller/daemon`.
//!
//! Not modeled: the history, `minReadySeconds`, and updating more than one pod at a time.

use super::api::Api;
use super::history::template_hash;
use super::ownership::adopt_and_release;
use crate::json::JsonExt;
use crate::objects::selector::{has_labels, selects};
use crate::objects::{NodeExt, PodExt, PodSpecExt, ResourceExt, WorkloadExt, pod, workload};
use crate::store::{Kind, Object};
use serde_json::{Value, json};
use tsunagu_model::cluster::Taint;

/// The alternatives of the required node affinity of a pod.
const NODE_TERMS: &str =
    "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms";

/// How the pods of a DaemonSet covered the nodes before this sync.
struct Coverage<'p> {
    /// The number of nodes that should have a pod.
    desired: usize,
    /// The pods of those nodes.
    scheduled: Vec<&'p Object>,
    /// The pods that have finished, may not stay on their node, or are the second on it.
    unwanted: Vec<&'p Object>,
}

pub(super) fn sync(api: &mut Api<'_>, set: &Object) {
    let template = daemon_template(api, set);
    let pods = adopt_and_release(api, set, Kind::POD);
    let coverage = cover_nodes(api, set, &template, &pods);

    for pod in &coverage.unwanted {
        api.delete_pod(set, pod);
    }
    if set.update_strategy() == "RollingUpdate" {
        for pod in coverage.replaceable(&template) {
            api.delete_pod(set, pod);
        }
    }

    let scheduled = &coverage.scheduled;
    let ready = coverage.ready();
    let updated = scheduled.iter().filter(|pod| is_updated(pod, &template));
    let status = json!({
        "currentNumberScheduled": scheduled.len(),
        "desiredNumberScheduled": coverage.desired,
        "numberAvailable": ready,
        "numberMisscheduled": pods.len() - scheduled.len(),
        "numberReady": ready,
        "observedGeneration": set.generation(),
        "updatedNumberScheduled": updated.count(),
    });
    api.set_status(&set.key, status);
}

/// Returns the pod template with what the controller and the admission add to it.
fn daemon_template(api: &mut Api<'_>, set: &Object) -> Value {
    let mut pod = set.template().clone();
    pod.set(workload::REVISION_HASH, template_hash(api, set));

    let added = [
        (Taint::NOT_READY, "NoExecute"),
        (Taint::UNREACHABLE, "NoExecute"),
        ("node.kubernetes.io/disk-pressure", "NoSchedule"),
        ("node.kubernetes.io/memory-pressure", "NoSchedule"),
        ("node.kubernetes.io/pid-pressure", "NoSchedule"),
        (Taint::UNSCHEDULABLE, "NoSchedule"),
    ]
    .map(|(key, effect)| json!({"key": key, "operator": "Exists", "effect": effect}));
    let tolerations = [pod.spec().tolerations(), &added].concat();
    pod.set(pod::TOLERATIONS, tolerations);

    api.apply_runtime_class(&mut pod["spec"]);
    pod
}

/// Creates a pod for each node that lacks one, and sorts the existing `pods`.
fn cover_nodes<'p>(
    api: &mut Api<'_>,
    set: &Object,
    template: &Value,
    pods: &'p [Object],
) -> Coverage<'p> {
    let mut coverage = Coverage {
        desired: 0,
        scheduled: Vec::new(),
        unwanted: pods.iter().collect(),
    };
    for node in api.active(Kind::NODE) {
        if !selects_node(template, &node) || !tolerates(template, &node, "NoExecute") {
            continue;
        }
        let existing = pods.iter().find(|pod| node_of(pod) == &*node.key.name);
        if let Some(pod) = existing
            && !pod.is_finished()
        {
            coverage.unwanted.retain(|other| other.key != pod.key);
        }

        // Such a taint keeps a new pod away, but lets an old one stay.
        if !tolerates(template, &node, "NoSchedule") {
            continue;
        }
        coverage.desired += 1;
        match existing {
            Some(pod) => coverage.scheduled.push(pod),
            None => create_pod_for(api, set, template, &node),
        }
    }
    coverage
}

impl<'p> Coverage<'p> {
    fn ready(&self) -> usize {
        self.scheduled.iter().filter(|pod| pod.is_ready()).count()
    }

    /// Returns the outdated pods that a rolling update deletes now: all that are not ready, or else
    /// the first once every node has a ready pod.
    fn replaceable(&self, template: &Value) -> Vec<&'p Object> {
        let scheduled = self.scheduled.iter().copied();
        let outdated = scheduled.filter(|pod| !is_updated(pod, template));
        if self.ready() == self.desired {
            outdated.take(1).collect()
        } else {
            outdated.filter(|pod| !pod.is_ready()).collect()
        }
    }
}

/// Creates a pod that the scheduler can put only on this node.
fn create_pod_for(api: &mut Api<'_>, set: &Object, template: &Value, node: &Object) {
    let field = json!({"key": "metadata.name", "operator": "In", "values": [&*node.key.name]});
    let mut pod = template.clone();
    pod.set(NODE_TERMS, json!([{"matchFields": [field]}]));
    // An event reports a rejection, and the other nodes still get their pods.
    let _ = api.create_pod(set, pod);
}

/// Returns the node that a pod is on, or else the one for which it was [created](create_pod_for).
fn node_of(pod: &Object) -> &str {
    pod.node_name()
        .unwrap_or_else(|| pod.at(NODE_TERMS).text("/0/matchFields/0/values/0"))
}

fn is_updated(pod: &Object, template: &Value) -> bool {
    pod.at(workload::REVISION_HASH) == template.at(workload::REVISION_HASH)
}

/// Returns whether the `nodeName`, the `nodeSelector` and the node affinity of a pod allow a node.
fn selects_node(pod: &Value, node: &Object) -> bool {
    let matches = |term: &Value| {
        // The only field that a term can ask for is matched as if it were a label.
        let fields = json!({"metadata": {"labels": {"metadata.name": &*node.key.name}}});
        selects(term, node) && selects(&json!({"matchExpressions": term["matchFields"]}), &fields)
    };
    ["", &node.key.name].contains(&pod.node_name().unwrap_or_default())
        && has_labels(node, pod.spec().node_selector())
        && (pod.at(NODE_TERMS).is_null() || pod.items(NODE_TERMS).iter().any(matches))
}

/// Returns whether a pod tolerates all the taints of a node that have this effect.
fn tolerates(pod: &Value, node: &Object, effect: &str) -> bool {
    let tolerations = pod.spec().tolerations();
    node.taints()
        .iter()
        .filter(|taint| taint["effect"] == effect)
        .all(|taint| {
            tolerations
                .iter()
                .any(|toleration| covers(toleration, taint))
        })
}

/// Returns whether a toleration is for a taint. An empty key or effect stands for any.
fn covers(toleration: &Value, taint: &Value) -> bool {
    let allows = |field| ["", taint.text(field)].contains(&toleration.text(field));
    allows("/key")
        && allows("/effect")
        && (toleration["operator"] == "Exists" || toleration.text("/value") == taint.text("/value"))
}
