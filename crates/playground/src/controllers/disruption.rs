//! The controller that computes the status of a PodDisruptionBudget.
//!
//! Source: Kubernetes v1.34 `pkg/controller/disruption`.

use super::api::Api;
use crate::json::JsonExt;
use crate::objects::selector::selects;
use crate::objects::values::int_or_percent;
use crate::objects::{ResourceExt, WorkloadExt, meta, workload};
use crate::store::{Kind, Object, Store};
use serde_json::json;
use std::collections::BTreeMap;

pub(super) fn sync(api: &mut Api<'_>, budget: &Object) {
    let selector = budget.selector();
    let pods = Vec::from_iter(api.list(Kind::POD).filter(|it| {
        it.key.namespace == budget.key.namespace && selector.is_object() && selects(selector, it)
    }));
    let (min, max) = (
        budget.at("/spec/minAvailable"),
        budget.at("/spec/maxUnavailable"),
    );
    let expected = match min.is_number() {
        true => pods.len() as u64,
        false if min.is_null() && max.is_null() => 0,
        false => expected_replicas(api, &pods).unwrap_or(0),
    };
    let desired = match max.is_null() {
        true => u64::from(int_or_percent(min).round_up(expected as u32)),
        false => expected.saturating_sub(u64::from(int_or_percent(max).round_up(expected as u32))),
    };
    let healthy = pods.iter().filter(|it| it.is_ready()).count() as u64;
    let allowed = if expected == 0 {
        0
    } else {
        healthy.saturating_sub(desired)
    };
    let (holds, reason) = match allowed {
        0 => ("False", "InsufficientPods"),
        _ => ("True", "SufficientPods"),
    };
    let condition = json!({"type": "DisruptionAllowed", "status": holds, "reason": reason});
    if !min.is_number() && pods.iter().any(|it| it.controller().is_none()) {
        let message = "Pods selected by this PodDisruptionBudget were found to be unmanaged. As a \
                       result, the status of the PDB cannot be calculated correctly";
        api.warn(&budget.key, "UnmanagedPods", message);
    } else if pods.is_empty()
        && budget.at("/status/observedGeneration") != budget.at(meta::GENERATION)
    {
        api.record(&budget.key, "NoPods", "No matching pods found");
    }
    let status = json!({
        "conditions": [budget.with_transition_time(condition, api.now)],
        "currentHealthy": healthy,
        "desiredHealthy": desired,
        "disruptionsAllowed": allowed,
        "expectedPods": expected,
        "observedGeneration": budget.at(meta::GENERATION),
    });
    api.set_status(&budget.key, status);
}

/// Adds up the `replicas` of the workloads of some pods. Returns `None` if one has no such field.
fn expected_replicas(store: &Store, pods: &[&Object]) -> Option<u64> {
    let workloads = pods.iter().filter_map(|it| store.workload_of(it));
    let replicas =
        BTreeMap::from_iter(workloads.map(|it| (&it.key, it.at(workload::REPLICAS).as_u64())));
    replicas.into_values().sum()
}
