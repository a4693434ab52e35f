//! The ReplicaSet controller.
//!
//! Source: Kubernetes v1.34 `pkg/controller/replicaset`.

use super::api::Api;
use crate::json::{JsonExt, non_zero};
use crate::objects::{ResourceExt, WorkloadExt, meta, pod};
use crate::store::{Kind, Object};
use serde_json::json;
use std::cmp::Reverse;

pub(super) fn sync(api: &mut Api<'_>, set: &Object) {
    let wanted = set.replicas() as usize;
    let mut pods = api.adopt_and_release(set, Kind::POD, |_| true);
    pods.retain(Object::is_active);
    if pods.len() > wanted {
        sort_for_deletion(api, set, &mut pods);
        for pod in pods.drain(..pods.len() - wanted) {
            api.delete_pod(set, &pod);
        }
    }
    let (mut count, mut error) = (pods.len(), None);
    while count < wanted && error.is_none() {
        error = api.create_pod(set, set.template().clone()).err();
        count += usize::from(error.is_none());
    }
    let failure = json!({
        "type": "ReplicaFailure",
        "status": "True",
        "reason": "FailedCreate",
        "message": error,
    });
    let status = json!({
        "availableReplicas": non_zero(pods.iter().filter(|it| api.is_available(it, set)).count()),
        "conditions": (count < wanted).then(|| [set.with_transition_time(failure, api.now)]),
        "observedGeneration": set.at(meta::GENERATION),
        "readyReplicas": non_zero(pods.iter().filter(|it| it.is("Ready")).count()),
        "replicas": count,
    });
    api.set_status(&set.key, status);
}

/// Puts first the pods that are missed least (`ActivePodsWithRanks`).
fn sort_for_deletion(api: &Api<'_>, set: &Object, pods: &mut [Object]) {
    const COST: &str = "/metadata/annotations/controller.kubernetes.io~1pod-deletion-cost";
    let is_related =
        |it: &&Object| it.controller().is_some() && it.controller() == set.controller();
    let sets = api.list(Kind::REPLICA_SET).filter(is_related);
    let related = Vec::from_iter(sets.flat_map(|it| api.dependents(Kind::POD, it)));
    pods.sort_by_cached_key(|pod| {
        let node = pod.at(pod::NODE_NAME);
        let neighbors = related
            .iter()
            .filter(|it| it.is_active() && it.at(pod::NODE_NAME) == node);
        let ready_since = pod.condition("Ready").time("/lastTransitionTime");
        (
            node.is_string(),
            pod.phase() == "Running",
            pod.is("Ready"),
            pod.text(COST).parse::<i32>().unwrap_or(0),
            Reverse(neighbors.count()),
            Reverse(pod.is("Ready").then_some(ready_since)),
            Reverse(pod.created_at()),
        )
    });
}
