//! The input of the binary under test: the cluster as `kubectl get -A -o json` prints it.

use super::cluster::{Cluster, NAMESPACED};
use super::state::State;
use crate::api::{JsonExt, Kind};
use anyhow::Result;
use k8s_openapi::jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

/// How much older [`simulate_aging`] makes a dump.
const AGE: SignedDuration = SignedDuration::from_mins(15);
/// How many times a failed operation is retried within [`AGE`] at the maximum backoff of 5 minutes.
const RETRIES: u64 = 3;

/// Lists the objects in the test case's namespace and all relevant cluster-scoped objects.
pub(super) fn read(cluster: &Cluster<'_>) -> Result<Vec<Value>> {
    use Kind::{Attachment, CsiDriver, CsiNode, Event, Node, PriorityClass, StorageClass, Volume};
    let cluster_scoped = [
        Node,
        Volume,
        Attachment,
        StorageClass,
        CsiNode,
        CsiDriver,
        PriorityClass,
    ]
    .map(|kind| (kind, ""));
    let namespaced = NAMESPACED
        .into_iter()
        .chain([Event])
        .map(|kind| (kind, cluster.namespace.as_str()));
    let mut items = Vec::new();
    // The events of cluster-scoped objects are stored in the default namespace.
    for (kind, namespace) in namespaced.chain(cluster_scoped).chain([(Event, "default")]) {
        items.extend(cluster.list(kind, namespace)?);
    }
    // Remove the lab's fault injection annotations, which would reveal the fault.
    let all_annotations = items
        .iter_mut()
        .filter_map(|item| item.pointer_mut("/metadata/annotations")?.as_object_mut());
    for annotations in all_annotations {
        annotations.retain(|key, _| !key.starts_with("lab/"));
    }
    Ok(items)
}

/// Returns the input for `tsunagu`. A dump without pods starts with its command, because nothing
/// else shows that they were not left out, and `what-if` would make no prediction.
pub(super) fn to_input(items: &[Value]) -> String {
    const COMMAND: &str = "$ kubectl get po,pvc,pv,no,volumeattachments,sc,csinodes,csidrivers,\
                           deploy,rs,sts,ds,jobs,cj,pdb,quota,limits,hpa,events -A -o json\n";
    let has_pods = items.iter().any(|item| item["kind"] == "Pod");
    if has_pods { "" } else { COMMAND }.to_owned() + &to_json(items)
}

pub(super) fn to_json(items: &[Value]) -> String {
    format!(
        "{:#}\n",
        json!({"apiVersion": "v1", "kind": "List", "items": items})
    )
}

/// Makes the dump of a settled cluster look as if it were taken 15 minutes later. Every timestamp
/// is backdated, except for the heartbeats of reachable nodes and the warnings that keep recurring.
pub(super) fn simulate_aging(items: &mut [Value], state: &State) {
    let now = format!("{:.0}", Timestamp::now());
    for item in items {
        backdate(item);
        if is_recurring(item, state) {
            item["lastTimestamp"] = now.as_str().into();
            item["count"] = (item["count"].as_u64().unwrap_or(1) + RETRIES).into();
        } else if item["kind"] == "Node" {
            let conditions = item["status"]["conditions"]
                .as_array_mut()
                .into_iter()
                .flatten();
            for condition in conditions.filter(|condition| condition["status"] != "Unknown") {
                condition["lastHeartbeatTime"] = now.as_str().into();
            }
        }
    }
}

/// Whether this is a warning that has been repeated, about an object that is still stuck.
fn is_recurring(event: &Value, state: &State) -> bool {
    let involved = &event["involvedObject"];
    let is_repeated = event["count"].as_u64() > Some(1)
        || event["message"]
            .text()
            .starts_with("(combined from similar events)");
    if event["type"] != "Warning" || !is_repeated {
        return false;
    }

    let find = |kind| state.all(kind).find(|object| involved["uid"] == object.uid);
    match involved["kind"].text() {
        // A pod is scheduled only once it owns the PVCs of its ephemeral volumes.
        "Pod" if event["reason"] == "FailedBinding" => {
            find(Kind::Pod).is_some_and(|pod| state.node_of(pod).is_none())
        }
        "Pod" => {
            find(Kind::Pod).is_some_and(|pod| !pod.has_condition("Ready") && !pod.is_terminating())
        }
        "PersistentVolumeClaim" => {
            find(Kind::Claim).is_some_and(|claim| claim.status["phase"] == "Pending")
        }
        // Any other warning recurs if it is about a workload that is still missing pods.
        _ => state.apps().iter().any(|app| {
            involved["name"].text().starts_with(app)
                && state.pods(app).count() < state.desired_replicas(app)
        }),
    }
}

/// Moves every timestamp in `value` back by [`AGE`].
fn backdate(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(backdate),
        Value::Object(fields) => fields.values_mut().for_each(backdate),
        Value::String(text) => {
            if let Ok(time) = text
                .parse::<Timestamp>()
                .and_then(|time| time.checked_sub(AGE))
            {
                *text = time.to_string();
            }
        }
        _ => {}
    }
}
