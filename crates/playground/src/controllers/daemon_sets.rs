//! The DaemonSet controller. It keeps no history, and updates one pod at a time.
//!
//! Source: Kubernetes v1.34 `pkg/controller/daemon`.

use super::api::Api;
use crate::json::JsonExt;
use crate::objects::selector::selects;
use crate::objects::{NodeExt, PodExt, PodSpecExt, ResourceExt, WorkloadExt, meta, pod, workload};
use crate::store::{Kind, Object};
use serde_json::{Value, json};
use tsunagu_model::cluster::Taint;

const TERMS: &str =
    "/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms";

/// Returns whether a pod tolerates the taints of a node that have one of these effects, and selects
/// it.
fn fits(pod: &Value, node: &Object, effects: &[&str]) -> bool {
    let is_tolerated = |taint: &Value| {
        pod.spec().tolerations().iter().any(|it| {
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
    let mut taints = node.taints().iter();
    taints.all(|it| !effects.contains(&it.text("/effect")) || is_tolerated(it))
        && ["", &node.key.name].contains(&pod.node_name().unwrap_or_default())
        && selects(&json!({"matchLabels": pod.spec().node_selector()}), node)
        && (pod.at(TERMS).is_null() || pod.items(TERMS).iter().any(matches))
}

/// Returns the node for which a pod was created.
fn node_of(pod: &Object) -> &str {
    let assigned = pod.node_name();
    assigned.unwrap_or(pod.at(TERMS).text("/0/matchFields/0/values/0"))
}

/// Returns the pod template with what the controller and the admission add to it.
fn daemon_template(api: &mut Api<'_>, set: &Object) -> Value {
    let mut pod = set.template().clone();
    pod.set(workload::REVISION_HASH, api.template_hash(set));
    let added = [
        (Taint::NOT_READY, "NoExecute"),
        (Taint::UNREACHABLE, "NoExecute"),
        (Taint::UNSCHEDULABLE, "NoSchedule"),
    ];
    let added =
        added.map(|(key, effect)| json!({"key": key, "operator": "Exists", "effect": effect}));
    pod.set(
        pod::TOLERATIONS,
        [pod.spec().tolerations(), &added].concat(),
    );
    api.apply_runtime_class(&mut pod["spec"]);
    pod
}

pub(super) fn sync(api: &mut Api<'_>, set: &Object) {
    let template = daemon_template(api, set);
    let pods = api.adopt_and_release(set, Kind::POD, |_| true);
    let is_current =
        |pod: &&Object| pod.at(workload::REVISION_HASH) == template.at(workload::REVISION_HASH);
    let is_available = |pod: &&Object| pod.is_ready();
    let (mut desired, mut scheduled) = (0, Vec::new());
    let mut unwanted = Vec::from_iter(&pods);
    for node in api.active(Kind::NODE) {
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
            let _ = api.create_pod(set, pod);
        }
    }
    let count = |test: &dyn Fn(&&Object) -> bool| scheduled.iter().copied().filter(test).count();
    let available = count(&is_available);
    if set.update_strategy() == "RollingUpdate" {
        let outdated = scheduled.iter().copied().filter(|it| !is_current(it));
        let (up, down): (Vec<_>, Vec<_>) = outdated.partition(is_available);
        unwanted.extend(down);
        unwanted.extend(up.first().filter(|_| available == desired));
    }
    for pod in unwanted {
        api.delete_pod(set, pod);
    }
    let status = json!({
        "currentNumberScheduled": scheduled.len(),
        "desiredNumberScheduled": desired,
        "numberAvailable": available,
        "numberMisscheduled": pods.len() - scheduled.len(),
        "numberReady": available,
        "observedGeneration": set.at(meta::GENERATION),
        "updatedNumberScheduled": count(&is_current),
    });
    api.set_status(&set.key, status);
}
