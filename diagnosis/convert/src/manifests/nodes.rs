//! Chooses the nodes on which a group of related manifests is simulated. They come from a real
//! cluster if the input includes one, and otherwise from a small default ("assumed") cluster.

use crate::snapshot::{self, affinity, is_accessible, is_zone_key};
use std::collections::HashMap;
use std::sync::Arc;
use tsunagu_model::cluster::observed::Node;
use tsunagu_model::cluster::{HOSTNAME, Label, NODE_NAME_FIELD, Operator, Requirement, ZONE};
use tsunagu_model::names::{Name, Zone};
use tsunagu_parser::observed::{self, ObservedState, Pod, StorageClass, Volume};

/// The name and zone of each node of the assumed cluster.
const ASSUMED_NODES: [(&str, &str); 3] = [
    ("node-a", "zone-1"),
    ("node-b", "zone-1"),
    ("node-c", "zone-2"),
];

/// The maximum size to which the assumed cluster is grown by adding node pools.
const MAX_ASSUMED_NODES: usize = 24;

/// The objects of a group that restrict which nodes can be used.
pub(super) struct NodeConstraints<'a> {
    pub(super) pods: Vec<&'a Pod>,
    pub(super) volumes: Vec<&'a Volume>,
    pub(super) classes: Vec<&'a StorageClass>,
}

/// Returns the schedulable nodes of a real cluster. Nodes are interchangeable if they are in the
/// same zone, can run the same pods and can access the same PVs. At most `limit` nodes of each
/// interchangeable set are kept.
pub(super) fn real(
    cluster: &ObservedState,
    constraints: &NodeConstraints<'_>,
    limit: usize,
) -> Vec<Node> {
    let to_model = |node: &observed::Node| {
        let mut converted = snapshot::node(node, observed::ObservedTime::default())?;
        converted.spec.taints = node.custom_taints().collect();
        Some(converted)
    };
    let mut counts: HashMap<_, usize> = HashMap::new();
    let mut nodes = Vec::new();
    for node in cluster.nodes.iter().filter(|node| node.is_schedulable()) {
        let name = Some(node.meta.name.as_str());
        let pods = constraints.pods.iter();
        let allowed = pods.flat_map(|pod| [pod.allows(node), pod.node_name() == name]);
        let accessible = constraints
            .volumes
            .iter()
            .map(|volume| is_accessible(volume, node));
        let signature = (
            node.zone().map(str::to_owned),
            Vec::from_iter(allowed.chain(accessible)),
        );
        let count = counts.entry(signature).or_default();
        *count += 1;
        if *count <= limit {
            nodes.extend(to_model(node));
        }
    }
    nodes
}

/// Returns the nodes to use if no real cluster is given. The manifests are presumably written for a
/// cluster that has the zones, hostnames and labels that they refer to, so those are added.
pub(super) fn assumed(constraints: &NodeConstraints<'_>) -> Vec<Node> {
    let requirements = requirements(constraints);
    let values_of = |is_match: fn(&str) -> bool| {
        let matching = requirements
            .iter()
            .filter(move |requirement| is_match(&requirement.key));
        matching.flat_map(|requirement| &requirement.values)
    };

    let mut nodes = Vec::from(ASSUMED_NODES.map(|(name, zone)| AssumedNode::new(name, zone)));
    for zone in values_of(is_zone_key) {
        if nodes.iter().all(|node| node.zone != *zone) {
            // Two nodes, so that a pod can move within the zone.
            let suffix = nodes.len();
            nodes.extend(
                [1, 2].map(|number| AssumedNode::new(&format!("node-{}", suffix + number), zone)),
            );
        }
    }
    let first_zone = values_of(is_zone_key)
        .next()
        .unwrap_or(&nodes[0].zone)
        .clone();
    for host in values_of(is_host_key) {
        if nodes.iter().all(|node| node.name != **host) {
            nodes.push(AssumedNode::new(host, &first_zone));
        }
    }
    for requirement in &requirements {
        if !is_zone_key(&requirement.key) && !is_host_key(&requirement.key) {
            add_label(&mut nodes, requirement);
        }
    }

    let mut zone_keys: Vec<&str> = requirements
        .iter()
        .map(|requirement| &*requirement.key)
        .collect();
    zone_keys.retain(|key| is_zone_key(key) && *key != ZONE);
    zone_keys.sort_unstable();
    zone_keys.dedup();
    nodes
        .iter()
        .filter_map(|node| node.to_model(&zone_keys))
        .collect()
}

fn is_host_key(key: &str) -> bool {
    key == HOSTNAME || key == NODE_NAME_FIELD
}

/// Returns the node labels that the group needs: its `In` and `Exists` requirements, and the keys
/// of its topology constraints.
fn requirements(constraints: &NodeConstraints<'_>) -> Vec<Requirement> {
    let equals = |key: &str, value: &str| Requirement::from_label(Label::new(key, value));
    let mut requirements = Vec::new();
    let mut terms = Vec::new();
    let mut topology_keys = Vec::new();
    for pod in &constraints.pods {
        let scheduling = &pod.constraints.scheduling;
        requirements.extend(
            pod.selector
                .iter()
                .map(|label| equals(&label.value.0, &label.value.1)),
        );
        requirements.extend(pod.node_name().map(|name| equals(HOSTNAME, name)));
        terms.extend(scheduling.node_affinity.iter().flatten().cloned());
        topology_keys.extend(
            scheduling
                .pod_affinity
                .iter()
                .map(|term| &term.topology_key),
        );
        topology_keys.extend(scheduling.spread.iter().map(|spread| &spread.topology_key));
    }
    terms.extend(
        constraints
            .volumes
            .iter()
            .filter_map(|volume| affinity(volume))
            .flatten(),
    );
    requirements.extend(terms.into_iter().flat_map(|term| term.expressions));
    for (key, values) in constraints
        .classes
        .iter()
        .flat_map(|class| &class.topology)
        .flat_map(|fact| &fact.value)
    {
        requirements.extend(values.iter().map(|value| equals(key, value)));
    }
    requirements.extend(topology_keys.into_iter().map(|key| Requirement {
        key: key.clone(),
        operator: Operator::Exists,
        values: Vec::new(),
    }));
    requirements
        .retain(|requirement| matches!(requirement.operator, Operator::In | Operator::Exists));
    requirements
}

/// Labels the nodes so that at least one satisfies a requirement. If they all have another value
/// for its key, the manifests use several node pools, so the nodes are duplicated with the required
/// value. The requirement stays unsatisfied if that would exceed [`MAX_ASSUMED_NODES`].
fn add_label(nodes: &mut Vec<AssumedNode>, requirement: &Requirement) {
    if nodes.iter().any(|node| requirement.matches(&node.labels)) {
        return;
    }
    let value = requirement.values.first().map_or("", |value| value);
    let label = Label::new(&requirement.key, value);
    if Label::find(&nodes[0].labels, &label.key).is_none() {
        for node in nodes {
            node.labels.push(label.clone());
        }
    } else if 2 * nodes.len() <= MAX_ASSUMED_NODES {
        for mut node in nodes.clone() {
            node.name = format!("node-{}", nodes.len() + 1);
            node.labels.retain(|other| other.key != label.key);
            node.labels.push(label.clone());
            nodes.push(node);
        }
    }
}

#[derive(Clone)]
struct AssumedNode {
    name: String,
    zone: Arc<str>,
    labels: Vec<Label>,
}

impl AssumedNode {
    fn new(name: &str, zone: &str) -> AssumedNode {
        AssumedNode {
            name: name.into(),
            zone: zone.into(),
            labels: Vec::new(),
        }
    }

    /// Converts the node, and sets its zone under the standard key and each of `zone_keys`.
    fn to_model(&self, zone_keys: &[&str]) -> Option<Node> {
        let name: Name = snapshot::name(&self.name)?;
        let mut node = Node::ready(name);
        let zone_labels = zone_keys
            .iter()
            .chain(&[ZONE])
            .map(|key| Label::new(key, &self.zone));
        node.spec.zone = Zone::new(&self.zone).ok();
        node.spec.labels = zone_labels
            .chain([Label::new(HOSTNAME, &self.name)])
            .chain(self.labels.iter().cloned())
            .collect();
        Some(node)
    }
}
