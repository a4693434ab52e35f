//! The controller that computes the status of a PodDisruptionBudget.
//!
//! Source: Kubernetes v1.34 `pkg/controller/disruption`.

use super::api::Api;
use crate::json::JsonExt;
use crate::store::{Kind, Object, Store, int_or_percent, selects};
use serde_json::json;
use std::collections::BTreeMap;

pub(super) fn sync(api: &mut Api<'_>, budget: &Object) {
    let selector = budget.at("/spec/selector");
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
    let healthy = pods
        .iter()
        .filter(|it| it.is("Ready") && !it.is_terminating())
        .count() as u64;
    let status = json!({
        "currentHealthy": healthy,
        "desiredHealthy": desired,
        "disruptionsAllowed": if expected == 0 { 0 } else { healthy.saturating_sub(desired) },
        "expectedPods": expected,
        "observedGeneration": budget.at("/metadata/generation"),
    });
    api.set_status(&budget.key, status);
}

/// Adds up the `replicas` of the workloads of some pods. Returns `None` if one has no such field.
fn expected_replicas(store: &Store, pods: &[&Object]) -> Option<u64> {
    let workloads = pods.iter().filter_map(|it| store.workload_of(it));
    let replicas =
        BTreeMap::from_iter(workloads.map(|it| (&it.key, it.at("/spec/replicas").as_u64())));
    replicas.into_values().sum()
}
