//! What the API server adds to a pod, but not to a pod template.
//!
//! Source: Kubernetes v1.34 `SetDefaults_Pod` in `pkg/apis/core/v1`, `pkg/registry/core/pod`, and
//! `plugin/pkg/admission/defaulttolerationseconds`.

use super::items_mut;
use super::rules::compare;
use crate::json::{JsonExt, non_empty};
use crate::objects::pod::{self, CONTAINER_LISTS};
use crate::objects::{PodSpecExt, ResourceExt, container, meta};
use serde_json::{Value, json};
use std::cmp::Ordering;
use tsunagu_model::cluster::Taint;

pub(super) const QOS_CLASS: &str = "/status/qosClass";

/// Adds the defaults that a pod gets whenever it is written.
pub(super) fn set_defaults(pod: &mut Value) {
    let uses_host_network = pod.spec().uses_host_network();
    for list in CONTAINER_LISTS {
        for container in items_mut(pod, &format!("/spec/{list}")) {
            request_limits(container);
            if uses_host_network {
                for port in items_mut(container, container::PORTS) {
                    port.set_default("/hostPort", port["containerPort"].clone());
                }
            }
        }
    }
    add_default_tolerations(pod);
    pod.set_default(QOS_CLASS, qos_class(pod.spec()));
}

/// Returns `BestEffort` if no container has a request or a limit for CPU or memory, `Guaranteed` if
/// all have equal ones for both, and otherwise `Burstable`.
pub(super) fn qos_class(spec: &Value) -> &'static str {
    let mut has_any = false;
    let mut are_all_equal = true;
    for container in spec.all_containers() {
        for resource in ["cpu", "memory"] {
            let request = &container["resources"]["requests"][resource];
            let limit = &container["resources"]["limits"][resource];
            has_any |= !request.is_null() || !limit.is_null();
            are_all_equal = are_all_equal && compare(request, limit) == Some(Ordering::Equal);
        }
    }

    if !has_any {
        "BestEffort"
    } else if are_all_equal {
        "Guaranteed"
    } else {
        "Burstable"
    }
}

/// Adds the labels that `matchLabelKeys` and `mismatchLabelKeys` name to the selectors of a new
/// pod's affinity terms and spread constraints (`mutatePodAffinity` and
/// `mutateTopologySpreadConstraints`).
pub(super) fn merge_label_keys(pod: &mut Value) {
    let labels = pod.at(meta::LABELS).clone();
    for constraint in items_mut(pod, "/spec/topologySpreadConstraints") {
        extend_selector(constraint, &labels);
    }
    for affinity in ["podAffinity", "podAntiAffinity"] {
        let terms = |strength| {
            format!("/spec/affinity/{affinity}/{strength}DuringSchedulingIgnoredDuringExecution")
        };
        for term in items_mut(pod, &terms("required")) {
            extend_selector(term, &labels);
        }
        for weighted in items_mut(pod, &terms("preferred")) {
            if let Some(term) = weighted.get_mut("podAffinityTerm") {
                extend_selector(term, &labels);
            }
        }
    }
}

/// Makes a container request the limit of each resource for which it has no request.
fn request_limits(container: &mut Value) {
    let limits = container.at("/resources/limits").clone();
    for (name, limit) in limits.fields("") {
        let request = format!("/resources/requests/{}", name.replace('/', "~1"));
        container.set_default(&request, limit.clone());
    }
}

/// Adds an expression for each label key of a term that is among the `labels`. A term without a
/// selector stays without one.
fn extend_selector(term: &mut Value, labels: &Value) {
    const EXPRESSIONS: &str = "/labelSelector/matchExpressions";
    if !term["labelSelector"].is_object() {
        return;
    }
    let mut expressions = term.items(EXPRESSIONS).to_vec();
    for (list, operator) in [("/matchLabelKeys", "In"), ("/mismatchLabelKeys", "NotIn")] {
        for key in term.items(list) {
            if let Some(label) = labels.get(key.text("")) {
                expressions.push(json!({"key": key, "operator": operator, "values": [label]}));
            }
        }
    }
    term.set(EXPRESSIONS, non_empty(expressions));
}

/// Lets a pod stay on a failed node for 300 s, unless it has its own toleration for that.
fn add_default_tolerations(pod: &mut Value) {
    let mut tolerations = pod.spec().tolerations().to_vec();
    for key in [Taint::NOT_READY, Taint::UNREACHABLE] {
        let covers_taint = |toleration: &Value| {
            [key, ""].contains(&toleration.text("/key"))
                && ["NoExecute", ""].contains(&toleration.text("/effect"))
        };
        if !tolerations.iter().any(covers_taint) {
            tolerations.push(json!({
                "effect": "NoExecute",
                "key": key,
                "operator": "Exists",
                "tolerationSeconds": 300,
            }));
        }
    }
    pod.set(pod::TOLERATIONS, tolerations);
}
