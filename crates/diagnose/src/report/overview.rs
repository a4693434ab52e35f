//! An overview of a whole cluster: what is blocked on storage, and which volumes are attached to
//! which node.

use super::picture::{NodeState, PodPicture, PodState};
use crate::convert::Index;
use std::collections::BTreeMap;
use tsunagu_kubectl::observed::{Kind, Observation, Pod, PodStatus, Situation, many_nodes, text};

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
    pub disks: Vec<DiskOverview>,
}

/// The state of a volume on one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DiskOverview {
    /// The namespace of its PVC.
    pub namespace: String,
    /// The name of its PVC.
    pub claim: String,
    /// Whether it is attached to or mounted on this node.
    pub here: bool,
    /// The other node that it is attached to, if that blocks this node.
    pub held_by: Option<String>,
    /// Whether a pod on another node is waiting for it.
    pub wanted_elsewhere: bool,
    /// The pods on this node that mount it.
    pub pods: Vec<PodPicture>,
}

impl DiskOverview {
    /// Returns whether any pod is waiting for the volume.
    #[must_use]
    pub fn awaited(&self) -> bool {
        self.wanted_elsewhere || self.pods.iter().any(|pod| pod.state == PodState::Waits)
    }
}

impl NodeOverview {
    /// Returns whether the node is unhealthy, is cordoned, or has a volume that a pod is waiting
    /// for.
    #[must_use]
    pub fn troubled(&self) -> bool {
        self.state != NodeState::Well || self.cordoned || self.disks.iter().any(DiskOverview::awaited)
    }
}

/// Returns an overview of every node, sorted by name.
#[must_use]
pub fn overview(seen: &Situation) -> Vec<NodeOverview> {
    let index = Index::new(seen);
    let state = |name: &str| match seen.nodes.get("", name) {
        Some(node) if !node.ready() => NodeState::Silent,
        None if seen.lists(Kind::Node) => NodeState::Gone,
        _ => NodeState::Well,
    };
    let mut nodes: BTreeMap<&str, Vec<DiskOverview>> =
        seen.nodes.iter().map(|node| (&*node.meta.name, Vec::new())).collect();
    for claim in seen.claims.iter() {
        let mut at: BTreeMap<&str, DiskOverview> = BTreeMap::new();
        let attachments = index.attachments(text(&claim.volume).unwrap_or_default());
        let attached = attachments.iter().filter(|one| one.is_attached());
        attached.filter_map(|one| text(&one.node)).for_each(|node| at.entry(node).or_default().here = true);
        for pod in index.users(&claim.meta.namespace, &claim.meta.name).filter(|pod| !pod.finished()) {
            let Some(node) = pod.on() else { continue };
            let state = pod_state(pod, state(node));
            let disk = at.entry(node).or_default();
            disk.here |= attachments.is_empty() && state != PodState::Waits;
            disk.pods.push(PodPicture { name: pod.meta.name.clone(), state });
        }
        let shared = many_nodes(&claim.modes);
        let holder = at.iter().find(|(_, disk)| disk.here && !shared).map(|(node, _)| *node);
        let refused = |disk: &DiskOverview| !disk.here && disk.awaited();
        let wanted = at.values().any(refused);
        for (node, disk) in at {
            nodes.entry(node).or_default().push(DiskOverview {
                namespace: claim.meta.namespace.clone(),
                claim: claim.meta.name.clone(),
                held_by: holder.filter(|_| refused(&disk)).map(Into::into),
                wanted_elsewhere: wanted && holder == Some(node),
                ..disk
            });
        }
    }
    let node = |(name, mut disks): (&str, Vec<DiskOverview>)| {
        disks.sort_by_key(|disk| !disk.awaited());
        let node = seen.nodes.get("", name);
        let zone = node.and_then(|node| node.zone()).map(Into::into);
        NodeOverview {
            name: name.into(),
            zone,
            state: state(name),
            cordoned: node.is_some_and(|node| node.cordoned()),
            disks,
        }
    };
    nodes.into_iter().map(node).collect()
}

fn pod_state(pod: &Pod, node: NodeState) -> PodState {
    let starts = pod.status.value().is_some_and(PodStatus::is_starting);
    match node {
        _ if starts && pod.runs != Some(true) => PodState::Waits,
        NodeState::Well => PodState::Uses,
        _ => PodState::Unconfirmed,
    }
}
