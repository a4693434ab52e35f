//! Reads the state of a story's objects from a real API server.
//!
//! A story is a test scenario written in YAML (see `docs/story-format.md`). The state is returned
//! as facts: path-value pairs, such as `pods.web-0.status: Running`, that a story can assert on.

use super::names::{Names, WORKLOAD_LABEL};
use super::recording::Facts;
use crate::api::{JsonExt, Kind};
use crate::cache::{Cache, Object};
use crate::fake::SELECTED_NODE;
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::Arc;
use tsunagu_model::cluster::Rule;

pub(super) const OUT_OF_SERVICE: &str = "node.kubernetes.io/out-of-service";

/// Returns the observable fields of the resource type in the first segment of `path`, such as
/// `pods` in `pods.web-0.status`. Every existing object has a value for the first field.
pub(super) fn fields(path: &str) -> &'static [&'static str] {
    match path.split('.').next() {
        Some("nodes") => &[
            "ready",
            "unreachable",
            "outOfService",
            "volumesInUse",
            "volumesAttached",
        ],
        Some("pods") => &[
            "status",
            "node",
            "ready",
            "unschedulable",
            "visibleMultiAttachEvents",
        ],
        Some("claims") => &[
            "phase",
            "volume",
            "storageClassName",
            "storage",
            "capacity",
            "condition",
            "selectedNode",
        ],
        Some("volumes") => &[
            "phase",
            "capacity",
            "claim",
            "terminating",
            "attachments",
            "topology",
        ],
        Some("workloads") => &["pods", "ready"],
        _ => &[],
    }
}

/// Substrings of scheduler messages and the corresponding rules. The first match wins.
const REASONS: [(&str, Rule); 16] = [
    ("untolerated taint", Rule::NodeUnavailable),
    ("were unschedulable", Rule::NodeUnavailable),
    ("Pod's node affinity/selector", Rule::NodeAffinityMismatch),
    ("Insufficient cpu", Rule::InsufficientResources),
    ("anti-affinity", Rule::PodAntiAffinity),
    ("ReadWriteOncePod", Rule::ReadWriteOncePodConflict),
    ("max volume count", Rule::MaxVolumeCount),
    (
        "PersistentVolume's node affinity",
        Rule::VolumeNodeAffinityConflict,
    ),
    (
        "volume node affinity conflict",
        Rule::VolumeNodeAffinityConflict,
    ),
    ("persistent volumes to bind", Rule::NoVolumeToBind),
    ("no available volume zone", Rule::VolumeZoneConflict),
    ("unbound immediate", Rule::UnboundImmediateClaim),
    ("is being deleted", Rule::ClaimTerminating),
    ("non-existent", Rule::VolumeLost),
    ("persistentvolume \"", Rule::VolumeLost),
    ("not found", Rule::ClaimMissing),
];

/// Returns the current facts of the story's objects, and registers new objects in `names`.
pub(super) fn facts(cache: &Cache, names: &mut Names) -> Facts {
    use Kind::{Claim, Deployment, Event, Node, Pod, StatefulSet, Volume};
    let in_story = |object: &Arc<Object>| {
        let prefixed = match object.key.kind {
            Node => object.name(),
            Volume => object.spec["csi"]["driver"].text(),
            _ => &object.key.namespace,
        };
        names.strip_prefix(prefixed).is_some()
    };
    let kinds = [Node, Pod, Claim, Volume, Deployment, StatefulSet, Event];
    let mut objects: Vec<_> = kinds
        .into_iter()
        .flat_map(|kind| cache.all(kind))
        .filter(in_story)
        .collect();
    objects.sort_by_key(|object| object.first_seen);
    for object in &objects {
        names.register(object);
    }

    let view = View {
        cache,
        names,
        objects: &objects,
    };
    let mut facts = Facts::new();
    for object in &objects {
        let (kind, values) = match object.key.kind {
            Node => ("nodes", view.node(object)),
            Pod => ("pods", view.pod(object)),
            Claim => ("claims", view.claim(object)),
            Volume => ("volumes", view.volume(object)),
            Deployment | StatefulSet => ("workloads", view.workload(object)),
            _ => continue,
        };
        for (field, value) in fields(kind).iter().zip(values) {
            let path = format!("{kind}.{}.{field}", view.names.story_name(&object.key));
            // If two objects have the same name, the later one wins, even for fields that it lacks.
            if value.is_empty() {
                facts.remove(&path);
            } else {
                facts.insert(path, value);
            }
        }
    }
    facts
}

/// A view of one story's objects. Its methods return the values of an object in the order of
/// [`fields`], with an empty string for an absent field.
struct View<'s> {
    cache: &'s Cache,
    names: &'s Names,
    objects: &'s [Arc<Object>],
}

impl View<'_> {
    fn all(&self, kind: Kind) -> impl Iterator<Item = &Arc<Object>> {
        self.objects
            .iter()
            .filter(move |object| object.key.kind == kind)
    }

    fn story_name(&self, kind: Kind, cluster_name: &str) -> String {
        self.names.story_name(&kind.named(cluster_name)).to_owned()
    }

    fn node(&self, node: &Object) -> Vec<String> {
        let taints = |key| {
            node.spec["taints"]
                .items()
                .filter(move |taint| taint["key"] == key)
        };
        let volume = |name: &Value| self.names.story_name_of_volume(name.text()).to_owned();
        let unreachable =
            taints("node.kubernetes.io/unreachable").any(|taint| taint["effect"] == "NoExecute");
        let attached = node.status["volumesAttached"].items();
        vec![
            node.has_condition("Ready").to_string(),
            unreachable.to_string(),
            taints(OUT_OF_SERVICE).next().is_some().to_string(),
            format_list(node.status["volumesInUse"].items().map(volume)),
            format_list(attached.map(|entry| volume(&entry["name"]))),
        ]
    }

    fn pod(&self, pod: &Object) -> Vec<String> {
        let node = pod.spec["nodeName"].text();
        let status = match pod.status["phase"].text() {
            _ if pod.is_terminating() => "Terminating",
            "Pending" if !node.is_empty() => "ContainerCreating",
            // This is what kubectl shows after a reboot, which does not change the phase.
            "Running" if pod.status["containerStatuses"][0]["state"]["waiting"].is_object() => {
                "ContainerCreating"
            }
            phase => phase,
        };
        // The wording of the Multi-Attach event depends on the Kubernetes version.
        let is_multi_attach = |event: &&Value| {
            let message = event["message"].text();
            event["involvedObject"]["uid"] == pod.uid
                && (message.starts_with("Multi-Attach")
                    || message.starts_with("Waiting for detach"))
        };
        let multi_attach_count: u64 = self
            .all(Kind::Event)
            .map(|event| &event.other_fields)
            .filter(is_multi_attach)
            .filter_map(|event| event["count"].as_u64())
            .sum();
        let scheduler_message = pod.condition("PodScheduled")["message"].text();
        vec![
            status.to_owned(),
            self.story_name(Kind::Node, node),
            pod.has_condition("Ready").to_string(),
            summarize_unschedulable(scheduler_message, self.all(Kind::Node).count()),
            multi_attach_count.to_string(),
        ]
    }

    fn claim(&self, claim: &Object) -> Vec<String> {
        let phase = claim.status["phase"].text();
        let conditions = [
            "FileSystemResizePending",
            "ControllerResizeError",
            "Resizing",
        ];
        let condition = conditions
            .into_iter()
            .find(|condition| claim.has_condition(condition));
        let status = if claim.is_terminating() {
            "Terminating"
        } else {
            phase
        };
        let volume = if phase == "Pending" {
            ""
        } else {
            claim.spec["volumeName"].text()
        };
        let requests = &claim.spec["resources"]["requests"];
        let selected_node = claim.annotation(SELECTED_NODE).unwrap_or_default();
        vec![
            status.to_owned(),
            self.story_name(Kind::Volume, volume),
            self.story_name(Kind::StorageClass, claim.spec["storageClassName"].text()),
            requests["storage"].text().to_owned(),
            claim.status["capacity"]["storage"].text().to_owned(),
            condition.unwrap_or_default().to_owned(),
            self.story_name(Kind::Node, selected_node),
        ]
    }

    fn volume(&self, volume: &Object) -> Vec<String> {
        let terms = volume.spec["nodeAffinity"]["required"]["nodeSelectorTerms"].items();
        let topology_values = terms
            .flat_map(|term| term["matchExpressions"].items())
            .flat_map(|item| item["values"].items());
        let attached_nodes = self
            .cache
            .attachments_of(volume.name())
            .map(|attachment| self.story_name(Kind::Node, attachment.spec["nodeName"].text()));
        vec![
            volume.status["phase"].text().to_owned(),
            volume.spec["capacity"]["storage"].text().to_owned(),
            volume.spec["claimRef"]["name"].text().to_owned(),
            volume.is_terminating().to_string(),
            format_list(attached_nodes),
            format_list(topology_values.map(|value| value.text().to_owned())),
        ]
    }

    fn workload(&self, workload: &Object) -> Vec<String> {
        let is_owned = |pod: &&Arc<Object>| {
            pod.key.namespace == workload.key.namespace
                && pod.label(WORKLOAD_LABEL) == Some(workload.name())
        };
        let pods = || {
            self.all(Kind::Pod)
                .filter(is_owned)
                .filter(|pod| !pod.is_terminating())
        };
        let ready = pods().filter(|pod| pod.has_condition("Ready")).count();
        vec![pods().count().to_string(), ready.to_string()]
    }
}

/// Formats `members` as a sorted list, such as `[a, b]`.
fn format_list(members: impl Iterator<Item = String>) -> String {
    let mut members: Vec<String> = members.collect();
    members.sort();
    format!("[{}]", members.join(", "))
}

/// Summarizes how many of the story's nodes each rule excludes. Unknown reasons are kept verbatim.
fn summarize_unschedulable(message: &str, nodes: usize) -> String {
    let reasons = message
        .split_once("nodes are available: ")
        .and_then(|(_, rest)| rest.split(". ").next());
    // Skip the nodes of other stories, and insufficient memory, which duplicates insufficient CPU.
    let is_relevant = |reason: &&str| {
        !reason.contains("satisfy plugin(s)") && !reason.contains("Insufficient memory")
    };
    let mut excluded: BTreeMap<&str, usize> = BTreeMap::new();
    for reason in reasons
        .iter()
        .flat_map(|reasons| reasons.split(", "))
        .filter(is_relevant)
    {
        let rule = REASONS
            .iter()
            .find(|(part, _)| reason.contains(part))
            .map_or(reason, |(_, rule)| rule.as_str());
        // A reason without a count applies to every node.
        let count = reason.split(' ').next().and_then(|word| word.parse().ok());
        *excluded.entry(rule).or_default() += count.unwrap_or(nodes);
    }
    let entries = excluded
        .iter()
        .map(|(rule, count)| format!("{rule}: {count}"));
    format_list(entries)
}

#[cfg(test)]
mod tests {
    use super::summarize_unschedulable;

    #[test]
    fn counts_only_nodes_of_the_story() {
        let filtered = "0/9 nodes are available: 1 Insufficient cpu, 1 Insufficient memory, \
            1 node(s) were unknown, 7 node(s) didn't satisfy plugin(s) [NodeAffinity]. \
            preemption: 0/9 nodes are available: 9 No victims.";
        assert_eq!(
            summarize_unschedulable(filtered, 2),
            "[1 node(s) were unknown: 1, insufficient-resources: 1]"
        );
        let prefiltered =
            "0/9 nodes are available: persistentvolumeclaim \"data\" not found. not found";
        assert_eq!(
            summarize_unschedulable(prefiltered, 2),
            "[claim-missing: 2]"
        );
    }
}
