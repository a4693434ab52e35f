//! Caches the results of scheduling attempts, so that a retry examines only the nodes that have
//! changed. A [`WorkSet`](crate::cluster::controllers::work_set::WorkSet) keeps the cache current.

use super::node_fit::NodeInfo;
use super::node_volume_limits::NodeVolumes;
use crate::cluster::api::event::ObjectRefs;
use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::api::object::Pod;
use crate::cluster::api::rule::Rule;
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::World;
use crate::names::NodeId;
use alloc::vec;
use alloc::vec::Vec;
use core::cell::OnceCell;

/// A summary of each node, and the last failed attempt of each pending pod.
#[derive(Default)]
pub(crate) struct SchedulerCache {
    /// The nodes that have not been deleted.
    existing_nodes: OnceCell<Vec<NodeId>>,
    /// The pods and free resources of each node.
    infos: PerNode<NodeInfo>,
    /// The volumes that count toward each node's limits.
    volumes: PerNode<NodeVolumes>,
    /// The PVs that have a VolumeAttachment, indexed by node ID.
    attached: OnceCell<Vec<Vec<VolumeId>>>,
    /// The nodes whose pods or attachments have changed, oldest first.
    changes: Vec<NodeId>,
    /// The last failed attempt of each pod, indexed by pod ID.
    failures: Vec<Option<Failure>>,
}

/// A value for each node that is computed when it is first needed.
struct PerNode<T>(OnceCell<Vec<OnceCell<T>>>);

impl<T> Default for PerNode<T> {
    fn default() -> PerNode<T> {
        PerNode(OnceCell::new())
    }
}

impl<T> PerNode<T> {
    fn get_or_init(&self, world: &World, id: NodeId, init: impl FnOnce() -> T) -> &T {
        let cells = || world.nodes.iter().map(|_| OnceCell::new()).collect();
        self.0.get_or_init(cells)[id.index()].get_or_init(init)
    }

    /// Returns the value of a node if it has been computed.
    fn get_mut(&mut self, id: NodeId) -> Option<&mut T> {
        self.0.get_mut()?[id.index()].get_mut()
    }

    /// Discards the value of a node, so that it is computed again.
    fn invalidate(&mut self, id: NodeId) {
        if let Some(cells) = self.0.get_mut() {
            cells[id.index()].take();
        }
    }
}

/// An attempt that found neither a node nor anything to preempt.
struct Failure {
    rejections: Rejections,
    /// The length of [`SchedulerCache::changes`] at the time of the attempt.
    changes_seen: usize,
}

/// The state that a scheduling attempt reuses from the pod's last failed attempt.
#[derive(Default)]
pub(crate) struct Retry {
    /// The nodes to examine, sorted, or `None` for all of them.
    pub(crate) changed: Option<Vec<NodeId>>,
    /// The results of the last attempt, which still hold for the unchanged nodes. A rejection by
    /// pod affinity, anti-affinity or topology spread holds even for a changed node: if a pod that
    /// matters to those filters had changed, the whole attempt would have been discarded.
    pub(crate) rejections: Rejections,
}

/// The first rule that rejects a pod on each node.
#[derive(Default)]
pub(crate) struct Rejections {
    by_node: Vec<Option<Rule>>,
    /// The number of nodes that each rule rejects, sorted by rule.
    pub(crate) counts: Vec<(Rule, u32)>,
}

impl Rejections {
    pub(crate) fn get(&self, node: NodeId) -> Option<Rule> {
        *self.by_node.get(node.index())?
    }

    /// Records the rule that rejects a node, replacing an earlier one.
    pub(crate) fn set(&mut self, node: NodeId, rule: Rule) {
        if self.by_node.len() <= node.index() {
            self.by_node.resize(node.index() + 1, None);
        }
        let previous = self.by_node[node.index()].replace(rule);
        if previous == Some(rule) {
            return;
        }
        match self.counts.binary_search_by_key(&rule, |&(rule, _)| rule) {
            Ok(index) => self.counts[index].1 += 1,
            Err(index) => self.counts.insert(index, (rule, 1)),
        }
        if let Some(index) = self
            .counts
            .iter()
            .position(|&(rule, _)| Some(rule) == previous)
        {
            self.counts[index].1 -= 1;
            self.counts.retain(|&(_, count)| count > 0);
        }
    }
}

impl SchedulerCache {
    /// Handles a pod that was assigned to a node, became Terminating or was removed.
    pub(crate) fn update_pod(&mut self, world: &World, refs: &ObjectRefs) {
        let (Some(id), Some(node)) = (refs.pod, refs.node) else {
            return;
        };
        let pod = &world.pods[id.index()];
        self.changes.push(node);
        if pod.is_finished_or_removed() {
            self.infos.invalidate(node);
        } else if let Some(info) = self.infos.get_mut(node) {
            info.update_pod(id, pod);
        }
        if !pod.spec.claims.is_empty() {
            self.volumes.invalidate(node);
        }
        self.forget_failures_constrained_by(world, pod);
    }

    /// Forgets the failed attempts that a change to `pod` can affect on any node, not only on the
    /// node of that pod.
    fn forget_failures_constrained_by(&mut self, world: &World, pod: &Pod) {
        if self.failures.is_empty() {
            return;
        }
        let claims = pod.spec.claims.iter();
        let sharing = claims.flat_map(|name| world.pods_with_claim(&pod.spec.namespace, name));
        for other in world.related_pods(&pod.spec).chain(sharing) {
            if let Some(failure) = self.failures.get_mut(other.index())
                && failure.is_some()
                && world.pods[other.index()].is_constrained_by(pod)
            {
                *failure = None;
            }
        }
    }

    /// Handles a VolumeAttachment that was created or removed.
    pub(crate) fn update_attachments(&mut self, node: Option<NodeId>) {
        self.attached.take();
        if let Some(node) = node {
            self.volumes.invalidate(node);
            self.changes.push(node);
        }
    }

    /// Handles a change to a PVC or a PV.
    pub(crate) fn update_storage(&mut self) {
        self.volumes = PerNode::default();
        self.failures.clear();
    }

    /// Returns the nodes that have not been deleted, sorted by ID.
    pub(crate) fn existing_nodes(&self, world: &World) -> &[NodeId] {
        self.existing_nodes.get_or_init(|| {
            let nodes = world.nodes().filter(|(_, node)| node.removed_at.is_none());
            nodes.map(|(id, _)| id).collect()
        })
    }

    pub(crate) fn node_info(&self, world: &World, id: NodeId) -> &NodeInfo {
        self.infos
            .get_or_init(world, id, || world.node_info(id, &[]))
    }

    pub(crate) fn node_volumes(&self, world: &World, id: NodeId) -> &NodeVolumes {
        self.volumes
            .get_or_init(world, id, || world.node_volumes(id, &[], self))
    }

    /// Returns the PVs that have a VolumeAttachment for a node.
    pub(crate) fn attached_volumes(&self, world: &World, id: NodeId) -> &[VolumeId] {
        let attached = self.attached.get_or_init(|| {
            let mut attached = vec![Vec::new(); world.nodes.len()];
            for attachment in &world.attachments {
                attached[attachment.node.index()].push(attachment.volume);
            }
            attached
        });
        &attached[id.index()]
    }

    /// Removes the last failed attempt of a pod, and returns what has changed since then.
    pub(crate) fn take_retry(&mut self, id: PodId) -> Retry {
        let Some(failure) = self.failures.get_mut(id.index()).and_then(Option::take) else {
            return Retry::default();
        };
        let mut nodes = Vec::new();
        for &node in &self.changes[failure.changes_seen..] {
            // Skip deleted nodes, which have no recorded rejection. Also skip nodes that were
            // rejected for their taints or labels, which do not depend on pods or attachments.
            if !matches!(
                failure.rejections.get(node),
                None | Some(Rule::NodeUnavailable | Rule::NodeAffinityMismatch)
            ) {
                insert_sorted(&mut nodes, node);
            }
        }
        Retry {
            changed: Some(nodes),
            rejections: failure.rejections,
        }
    }

    /// Remembers that every node rejects a pod, and that preemption does not help.
    pub(crate) fn record_failure(&mut self, id: PodId, rejections: Rejections) {
        if self.failures.len() <= id.index() {
            self.failures.resize_with(id.index() + 1, || None);
        }
        self.failures[id.index()] = Some(Failure {
            rejections,
            changes_seen: self.changes.len(),
        });
    }
}
