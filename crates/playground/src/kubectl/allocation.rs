//! What the pods on a node request of it. Source: kubectl v1.34 `describeNodeResource`.

use crate::objects::PodExt;
use crate::objects::values::format_resource;
use crate::runtime::NODE_RESOURCES;
use crate::store::{Kind, Store};
use serde_json::{Value, json};
use tsunagu_manifests::pod::PodConstraints;
use tsunagu_model::cluster::ResourceList;

/// Returns the `pods` on a node with their `metadata`, and the `requests` and `limits` of each and
/// of all, in cells such as `500m (3%)`.
pub(super) fn allocation(store: &Store, node: &str) -> Value {
    let (mut rows, mut requests, mut limits) =
        <(Vec<Value>, ResourceList, ResourceList)>::default();
    let pods = store.list(Kind::POD);
    for pod in pods.filter(|it| it.node_name().unwrap_or_default() == node && !it.is_finished()) {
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

fn cells(amounts: &ResourceList) -> Value {
    Value::from_iter(NODE_RESOURCES.map(|(name, capacity)| {
        let amount = amounts.amount(name);
        let percent = amount / (capacity * ResourceList::UNIT / 100);
        (name, format!("{} ({percent}%)", format_resource(amount)))
    }))
}
