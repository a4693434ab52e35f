//! The controller that computes the status of a PodDisruptionBudget.
//!
//! Source: Kubernetes v1.34 `pkg/controller/disruption`.
//!
//! Not modeled: `disruptedPods`, and the `SyncFailed` condition. A budget over a workload without
//! `replicas` expects no pods, and so allows no disruption.

use super::api::Api;
use crate::json::JsonExt;
use crate::objects::selector::selects;
use crate::objects::values::int_or_percent;
use crate::objects::{ResourceExt, WorkloadExt, workload};
use crate::store::{Kind, Object, Store};
use serde_json::{Value, json};
use std::collections::BTreeMap;

const MIN_AVAILABLE: &str = "/spec/minAvailable";
const MAX_UNAVAILABLE: &str = "/spec/maxUnavailable";

pub(super) fn sync(api: &mut Api<'_>, budget: &Object) {
    let selector = budget.selector();
    // Unlike an empty selector, a missing one selects nothing.
    let pods: Vec<&Object> = api
        .list_in(Kind::POD, &budget.key.namespace)
        .filter(|pod| selector.is_object() && selects(selector, pod))
        .collect();
    let status = status(api, budget, &pods);

    let is_new_spec = budget.at("/status/observedGeneration").as_u64() != budget.generation();
    if !is_absolute(budget) && pods.iter().any(|pod| pod.controller().is_none()) {
        let message = "Pods selected by this PodDisruptionBudget were found to be unmanaged. As a \
                       result, the status of the PDB cannot be calculated correctly";
        api.warn(&budget.key, "UnmanagedPods", message);
    } else if pods.is_empty() && is_new_spec {
        api.record(&budget.key, "NoPods", "No matching pods found");
    }
    api.set_status(&budget.key, status);
}

fn status(store: &Store, budget: &Object, pods: &[&Object]) -> Value {
    let expected = expected_pods(store, budget, pods);
    let desired = desired_healthy(budget, expected);
    let healthy = pods.iter().filter(|pod| pod.is_ready()).count() as u64;
    let allowed = if expected == 0 {
        0
    } else {
        healthy.saturating_sub(desired)
    };

    let (holds, reason) = if allowed == 0 {
        ("False", "InsufficientPods")
    } else {
        ("True", "SufficientPods")
    };
    let condition = json!({"type": "DisruptionAllowed", "status": holds, "reason": reason});
    json!({
        "conditions": [budget.with_transition_time(condition, store.now)],
        "currentHealthy": healthy,
        "desiredHealthy": desired,
        "disruptionsAllowed": allowed,
        "expectedPods": expected,
        "observedGeneration": budget.generation(),
    })
}

/// Returns whether a budget names the number of pods that must stay. Any other is relative to the
/// `replicas` of their workloads.
fn is_absolute(budget: &Object) -> bool {
    budget.at(MIN_AVAILABLE).is_number()
}

/// Returns how many pods there would be without any disruption, or 0 if that is unknown.
fn expected_pods(store: &Store, budget: &Object, pods: &[&Object]) -> u64 {
    if is_absolute(budget) {
        pods.len() as u64
    } else if budget.at(MIN_AVAILABLE).is_null() && budget.at(MAX_UNAVAILABLE).is_null() {
        0
    } else {
        total_replicas(store, pods).unwrap_or(0)
    }
}

/// Adds up the `replicas` of the workloads of some pods. Returns `None` if one has no such field.
fn total_replicas(store: &Store, pods: &[&Object]) -> Option<u64> {
    let replicas_by_workload: BTreeMap<_, _> = pods
        .iter()
        .filter_map(|pod| store.workload_of(pod))
        .map(|owner| (&owner.key, owner.at(workload::REPLICAS).as_u64()))
        .collect();
    replicas_by_workload.into_values().sum()
}

/// Returns how many pods must stay ready. A percentage is rounded up in either field.
fn desired_healthy(budget: &Object, expected: u64) -> u64 {
    let resolve = |limit| u64::from(int_or_percent(limit).round_up(expected as u32));
    match budget.at(MAX_UNAVAILABLE) {
        Value::Null => resolve(budget.at(MIN_AVAILABLE)),
        max_unavailable => expected.saturating_sub(resolve(max_unavailable)),
    }
}
