//! What the pods on a node request of it, for `kubectl describe node`.
//!
//! Source: kubectl v1.34 `describeNodeResource` in `pkg/describe`.

use crate::objects::PodExt;
use crate::objects::values::format_resource;
use crate::runtime::NODE_RESOURCES;
use crate::store::{Kind, Store};
use serde_json::{Value, json};
use tsunagu_manifests::pod::PodConstraints;
use tsunagu_model::cluster::ResourceList;

/// Returns JSON with the total `requests` and `limits` on a node, and a list of its `pods`, each
/// with its own `metadata`, `requests` and `limits`. Amounts are formatted as in `500m (3%)`.
pub(super) fn allocation(store: &Store, node_name: &str) -> Value {
    let mut rows = Vec::new();
    let mut requests = ResourceList::default();
    let mut limits = ResourceList::default();
    for pod in store.list(Kind::POD) {
        if pod.node_name() != Some(node_name) || pod.is_finished() {
            continue;
        }
        let own = PodConstraints::from_json(pod, "").resources.total();
        requests.add(&own.requests);
        limits.add(&own.limits);
        rows.push(json!({
            "metadata": pod["metadata"],
            "requests": cells(&own.requests),
            "limits": cells(&own.limits),
        }));
    }
    json!({"pods": rows, "requests": cells(&requests), "limits": cells(&limits)})
}

/// Maps each resource of a node to its amount and its share of the capacity.
fn cells(amounts: &ResourceList) -> Value {
    let cells = NODE_RESOURCES.into_iter().map(|(name, capacity)| {
        let amount = amounts.amount(name);
        let percent = amount / (capacity * ResourceList::UNIT / 100);
        (name, format!("{} ({percent}%)", format_resource(amount)))
    });
    cells.collect()
}
