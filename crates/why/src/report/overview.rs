//! An overview of a whole cluster: which volumes are attached to each node, and which pods are
//! waiting for them.

use super::picture::{NodeState, PodPicture, PodState};
use std::collections::BTreeMap;
use tsunagu_convert::Index;
use tsunagu_parser::observed::{
    Kind, Observation, ObservedState, Pod, PodStatus, is_multi_node, text,
};

/// A node and the volumes that are attached to it or needed on it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeOverview {
    /// The name of the node.
    pub name: String,
    /// The zone of the node.
    pub zone: Option<String>,
    /// Whether the node is reachable.
    pub state: NodeState,
    /// The value of `spec.unschedulable`.
    pub cordoned: bool,
    /// The volumes, starting with those that a pod is waiting for.
    pub volumes: Vec<VolumeOverview>,
}

/// The state of a volume on one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VolumeOverview {
    /// The namespace of its PVC.
    pub namespace: String,
    /// The name of its PVC.
    pub claim: String,
    /// Whether it is attached to or mounted on this node.
    pub attached_here: bool,
    /// The other node that it is attached to, if that blocks this node.
    pub held_by: Option<String>,
    /// Whether a pod on another node is waiting for it.
    pub wanted_elsewhere: bool,
    /// The pods on this node that mount it.
    pub pods: Vec<PodPicture>,
}

impl VolumeOverview {
    /// Returns whether any pod is waiting for the volume.
    #[must_use]
    pub fn is_awaited(&self) -> bool {
        self.wanted_elsewhere || self.pods.iter().any(|pod| pod.state == PodState::Waiting)
    }
}

impl NodeOverview {
    /// Returns whether the node is unhealthy, is cordoned, or has a volume that a pod is waiting
    /// for.
    #[must_use]
    pub fn needs_attention(&self) -> bool {
        self.state != NodeState::Healthy
            || self.cordoned
            || self.volumes.iter().any(VolumeOverview::is_awaited)
    }
}

/// Returns an overview of every node, sorted by name.
#[must_use]
pub fn overview(observed: &ObservedState) -> Vec<NodeOverview> {
    let index = Index::new(observed);
    let node_state = |name: &str| match observed.nodes.get("", name) {
        Some(node) if !node.is_ready() => NodeState::Unreachable,
        None if observed.lists(Kind::Node) => NodeState::Deleted,
        _ => NodeState::Healthy,
    };
    let mut nodes: BTreeMap<&str, Vec<VolumeOverview>> = observed
        .nodes
        .iter()
        .map(|node| (&*node.meta.name, Vec::new()))
        .collect();
    for claim in observed.claims.iter() {
        let mut by_node: BTreeMap<&str, VolumeOverview> = BTreeMap::new();
        let attachments = index.attachments(text(&claim.volume).unwrap_or_default());
        let attached = attachments
            .iter()
            .filter(|attachment| attachment.is_attached());
        for node in attached.filter_map(|attachment| text(&attachment.node)) {
            by_node.entry(node).or_default().attached_here = true;
        }

        let consumers = index.consumers(&claim.meta.namespace, &claim.meta.name);
        for pod in consumers.filter(|pod| !pod.is_finished()) {
            let Some(node) = pod.node_name() else {
                continue;
            };
            let state = pod_state(pod, node_state(node));
            let volume = by_node.entry(node).or_default();
            // Without VolumeAttachments, assume that the volume is mounted on the node of every pod
            // that has started.
            if attachments.is_empty() && state != PodState::Waiting {
                volume.attached_here = true;
            }
            volume.pods.push(PodPicture {
                name: pod.meta.name.clone(),
                state,
            });
        }

        let shared = is_multi_node(&claim.modes);
        let holder = by_node
            .iter()
            .find(|(_, volume)| volume.attached_here && !shared)
            .map(|(node, _)| *node);
        let is_blocked = |volume: &VolumeOverview| !volume.attached_here && volume.is_awaited();
        let has_blocked_node = by_node.values().any(is_blocked);
        for (node, volume) in by_node {
            nodes.entry(node).or_default().push(VolumeOverview {
                namespace: claim.meta.namespace.clone(),
                claim: claim.meta.name.clone(),
                held_by: holder.filter(|_| is_blocked(&volume)).map(Into::into),
                wanted_elsewhere: has_blocked_node && holder == Some(node),
                ..volume
            });
        }
    }

    let to_overview = |(name, mut volumes): (&str, Vec<VolumeOverview>)| {
        volumes.sort_by_key(|volume| !volume.is_awaited());
        let node = observed.nodes.get("", name);
        let zone = node.and_then(|node| node.zone()).map(Into::into);
        NodeOverview {
            name: name.into(),
            zone,
            state: node_state(name),
            cordoned: node.is_some_and(|node| node.is_cordoned()),
            volumes,
        }
    };
    nodes.into_iter().map(to_overview).collect()
}

fn pod_state(pod: &Pod, node: NodeState) -> PodState {
    let starting = pod.status.value().is_some_and(PodStatus::is_starting);
    match node {
        _ if starting && pod.running != Some(true) => PodState::Waiting,
        NodeState::Healthy => PodState::Using,
        _ => PodState::Unconfirmed,
    }
}
