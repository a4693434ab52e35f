//! The ReplicaSet controller, which keeps a number of pods from one template.
//!
//! Source: Kubernetes v1.34 `pkg/controller/replicaset`.
//!
//! Not modeled: creating pods in growing batches, `fullyLabeledReplicas`, and the use of restart
//! counts and rounded ages to choose which pod to delete.

use super::api::{Api, Rejection};
use super::ownership::adopt_and_release;
use crate::json::{JsonExt, non_zero};
use crate::objects::{PodExt, ResourceExt, WorkloadExt};
use crate::store::{Kind, Object, Store};
use serde_json::{Value, json};
use std::cmp::Reverse;

const DELETION_COST: &str = "/metadata/annotations/controller.kubernetes.io~1pod-deletion-cost";

pub(super) fn sync(api: &mut Api<'_>, set: &Object) {
    let wanted = set.replicas() as usize;
    let mut pods = adopt_and_release(api, set, Kind::POD);
    pods.retain(Object::is_active);

    if pods.len() > wanted {
        sort_for_deletion(api, set, &mut pods);
        for pod in pods.drain(..pods.len() - wanted) {
            api.delete_pod(set, &pod);
        }
    }

    let mut rejection = None;
    while pods.len() < wanted && rejection.is_none() {
        match api.create_pod(set, set.template().clone()) {
            Ok(pod) => pods.push(pod),
            Err(reason) => rejection = Some(reason),
        }
    }

    let status = status(api, set, &pods, rejection);
    api.set_status(&set.key, status);
}

/// Puts first the pods that are missed least (`ActivePodsWithRanks`).
fn sort_for_deletion(store: &Store, set: &Object, pods: &mut [Object]) {
    // The pods of the other ReplicaSets of a Deployment crowd a node too.
    let related: Vec<Object> = store
        .list(Kind::REPLICA_SET)
        .filter(|other| other.controller().is_some() && other.controller() == set.controller())
        .flat_map(|sibling| store.dependents(Kind::POD, sibling))
        .collect();

    pods.sort_by_cached_key(|pod| {
        let node = pod.node_name();
        let is_ready = pod.is("Ready");
        let neighbors = related
            .iter()
            .filter(|other| other.is_active() && other.node_name() == node);
        (
            node.is_some(),
            pod.phase() == "Running",
            is_ready,
            pod.text(DELETION_COST).parse::<i32>().unwrap_or(0),
            Reverse(neighbors.count()),
            Reverse(is_ready.then(|| pod.readiness_changed_at())),
            Reverse(pod.created_at()),
        )
    });
}

/// Returns the status for these active pods. `rejection` says why there are too few.
fn status(api: &mut Api<'_>, set: &Object, pods: &[Object], rejection: Option<Rejection>) -> Value {
    let available = pods.iter().filter(|pod| api.is_available(pod, set)).count();
    let ready = pods.iter().filter(|pod| pod.is("Ready")).count();
    let conditions = rejection.map(|rejection| {
        let failure = json!({
            "type": "ReplicaFailure",
            "status": "True",
            "reason": "FailedCreate",
            "message": rejection.to_string(),
        });
        [set.with_transition_time(failure, api.now)]
    });
    json!({
        "availableReplicas": non_zero(available),
        "conditions": conditions,
        "observedGeneration": set.generation(),
        "readyReplicas": non_zero(ready),
        "replicas": pods.len(),
    })
}
