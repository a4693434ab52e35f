//! What `kubectl describe` looks up about an object in other objects.
//!
//! Source: kubectl v1.34 `pkg/describe`.

use super::text::{NONE, abridge};
use crate::json::JsonExt;
use crate::objects::service::NAME_LABEL;
use crate::objects::{ResourceExt, WorkloadExt};
use crate::store::{Kind, Object, Store};
use serde_json::{Value, json};

/// Returns the manifests of a kind in a namespace, as a list.
pub(super) fn objects(store: &Store, kind: Kind, namespace: &str) -> Value {
    let objects = store.list_in(kind, namespace);
    objects.map(|object| Value::clone(object)).collect()
}

/// Returns the names of the pods that mount a PVC, as a list.
pub(super) fn pods_using(store: &Store, claim: &Value) -> Value {
    let key = Kind::CLAIM.key(claim.namespace(), claim.name());
    store
        .list(Kind::POD)
        .filter(|pod| pod.claims().any(|(_, mounted)| mounted == key))
        .map(|pod| &*pod.key.name)
        .collect()
}

/// Returns how many pods of a workload are in a phase.
pub(super) fn count_pods(store: &Store, workload: &Value, phase: &str) -> usize {
    let pods = store.dependents(Kind::POD, workload);
    pods.iter().filter(|pod| pod.phase() == phase).count()
}

/// Returns the ReplicaSets of a Deployment in two lists, oldest first: the `new` one, which has its
/// pod template, and the `old` ones.
pub(super) fn replica_sets(store: &Store, deployment: &Value) -> Value {
    let template = deployment.template_without_hash();
    let mut sets = store.dependents(Kind::REPLICA_SET, deployment);
    sets.sort_by_key(|set| (set.created_at(), set.revision()));
    let (new, old): (Vec<_>, Vec<_>) = sets
        .iter()
        .map(|set| &**set)
        .partition(|set| set.template_without_hash() == template);
    json!({"new": new, "old": old})
}

/// Returns the ready addresses behind a named port of a Service, or `<none>` if the Service has no
/// EndpointSlice.
pub(super) fn ready_endpoints(store: &Store, service: &Value, port_name: &str) -> String {
    let mut slices = store.list_in(Kind::ENDPOINT_SLICE, service.namespace());
    let is_own = |slice: &&Object| slice.label(NAME_LABEL) == Some(service.name());
    let Some(slice) = slices.find(is_own) else {
        return NONE.into();
    };

    let mut addresses = Vec::new();
    for port in slice.items("/ports") {
        for endpoint in slice.items("/endpoints") {
            if port.text("/name") == port_name && endpoint.at("/conditions/ready") == true {
                addresses.push(format!(
                    "{}:{}",
                    endpoint.text("/addresses/0"),
                    port["port"]
                ));
            }
        }
    }
    abridge(&addresses)
}
