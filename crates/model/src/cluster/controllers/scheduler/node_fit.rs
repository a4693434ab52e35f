//! The filters that look at one node (taints, node affinity, ports, resources), and scoring.
//!
//! Source: Kubernetes v1.36, `pkg/scheduler/framework/plugins`.

use crate::cluster::api::id::PodId;
use crate::cluster::api::object::{Node, Pod, TaintEffect};
use crate::cluster::api::placement::Placement;
use crate::cluster::api::resources::ResourceList;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::scheduling::Taint;
use crate::cluster::api::selector::matches_any_term;
use crate::cluster::api::spec::{Label, PodSpec};
use crate::cluster::state::world::World;
use crate::names::NodeId;
use alloc::vec::Vec;

/// The resources whose utilization decides between nodes.
const SCORED_RESOURCES: [&str; 2] = ["cpu", "memory"];

/// The amount of each of the [`SCORED_RESOURCES`].
pub(crate) type ScoredAmounts = [u64; SCORED_RESOURCES.len()];

pub(crate) fn scored_amounts(resources: &ResourceList) -> ScoredAmounts {
    SCORED_RESOURCES.map(|name| resources.amount(name))
}

/// Returns a number that the replicas of one workload share.
fn workload(pod: &Pod) -> Option<u32> {
    let own = pod.owner.map(|owner| owner.workload.0);
    own.or(pod.spec.scheduling.external_workload)
}

/// A summary of the pods that hold resources on a node.
pub(crate) struct NodeInfo {
    /// The simulated pods, each with its [`workload`]. The workload is `None` for a Terminating
    /// pod, so that the pod does not count when replicas are spread across nodes.
    pods: Vec<(PodId, Option<u32>)>,
    /// The allocatable resources minus all requests, or `None` if requests are not checked.
    free: Option<ResourceList>,
    allocatable: ScoredAmounts,
    /// The sum of all requests, including those of the pods that are not simulated.
    requested: ScoredAmounts,
    /// The sum of the pods' [`PodSpec::capacity_request`], a unitless stand-in for CPU and memory.
    capacity_used: u32,
    /// The lowest priority of a simulated pod.
    pub(crate) lowest_priority: i32,
}

impl NodeInfo {
    /// Returns the resources of which a pod requests more than is free.
    fn lacking<'p>(&self, pod: &'p PodSpec) -> impl Iterator<Item = &'p str> {
        let requests = pod.scheduling.requests.iter();
        requests.filter_map(|(name, amount)| {
            (amount > self.free.as_ref()?.amount(name)).then_some(name)
        })
    }

    /// Adds a pod, or records that it has become Terminating.
    pub(crate) fn update_pod(&mut self, id: PodId, pod: &Pod) {
        let entry = (id, workload(pod).filter(|_| pod.is_active()));
        if let Some(known) = self.pods.iter_mut().find(|(other, _)| *other == id) {
            *known = entry;
            return;
        }
        self.pods.push(entry);
        self.reserve(&pod.spec.scheduling.requests);
        self.capacity_used += pod.spec.capacity_request;
        self.lowest_priority = self.lowest_priority.min(pod.spec.priority);
    }

    /// Counts a pod's requests as allocated.
    fn reserve(&mut self, requests: &ResourceList) {
        if let Some(free) = &mut self.free {
            free.subtract(requests);
        }
        for (total, amount) in self.requested.iter_mut().zip(scored_amounts(requests)) {
            *total = total.saturating_add(amount);
        }
    }
}

/// The rank of a feasible node. The fields are compared in order, and the lowest rank wins.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct NodeRank {
    /// The position of the node when a [`Placement`] other than [`Placement::Scored`] overrides
    /// scoring. If this is set, all other fields are zero.
    forced_order: Option<u32>,
    /// The total weight of the preferred node affinity terms that the node does not match.
    unmet_weight: u64,
    /// The number of pods of the same workload on the node.
    siblings: usize,
    /// The requested CPU plus the requested memory, each as a percentage of the allocatable amount.
    utilization: u64,
    /// The number of the pod's PVCs whose clone source is not accessible from the node. The real
    /// scheduler ignores clone sources, but breaks ties at random again after each failed
    /// provisioning.
    distant_sources: usize,
    /// The sum of [`PodSpec::capacity_request`] over the node's pods.
    capacity_used: u32,
}

impl PodSpec {
    /// Returns `true` if a node matches the `nodeSelector` and the required node affinity.
    #[must_use]
    pub fn selects(&self, node: &Node) -> bool {
        self.node_selector
            .iter()
            .all(|label| Label::find(&node.labels, &label.key) == Some(&*label.value))
            && self
                .scheduling
                .matches_node(node.spec.name.as_str(), &node.labels)
    }

    /// Returns `true` if the pod tolerates the taints in the node's spec, and those of a cordoned,
    /// NotReady or out-of-service node. Every NotReady node is modeled as having the `unreachable`
    /// taint.
    #[must_use]
    pub fn tolerates_taints(&self, node: &Node) -> bool {
        let state_taints = [
            node.cordoned
                .then_some((Taint::UNSCHEDULABLE, "", TaintEffect::NoSchedule)),
            node.not_ready_since
                .map(|_| (Taint::UNREACHABLE, "", TaintEffect::NoSchedule)),
            // `nodeshutdown` is the value that the Kubernetes documentation uses for this taint.
            node.out_of_service
                .map(|(effect, _)| (Taint::OUT_OF_SERVICE, "nodeshutdown", effect)),
        ];
        let is_tolerated =
            |(key, value, effect)| self.scheduling.toleration(key, value, effect).is_some();
        state_taints.into_iter().flatten().all(is_tolerated)
            && node
                .spec
                .taints
                .iter()
                .all(|taint| self.scheduling.tolerates(taint))
    }
}

impl World {
    /// Returns the simulated pods that hold resources on a node, except for the preemption victims
    /// in `excluded`.
    pub(crate) fn pods_on<'w>(
        &'w self,
        node: &'w Node,
        excluded: &[PodId],
    ) -> impl Iterator<Item = &'w Pod> {
        let ids = node.pods.iter().filter(|id| !excluded.contains(id));
        ids.map(|id| &self.pods[id.index()])
            .filter(|pod| !pod.is_finished_or_removed())
    }

    /// Summarizes the pods on a node, except for the preemption victims in `excluded`.
    pub(crate) fn node_info(&self, id: NodeId, excluded: &[PodId]) -> NodeInfo {
        let node = &self.nodes[id.index()];
        let allocatable = node.spec.allocatable.as_ref();
        let mut info = NodeInfo {
            pods: Vec::new(),
            free: allocatable.cloned(),
            allocatable: allocatable.map(scored_amounts).unwrap_or_default(),
            requested: ScoredAmounts::default(),
            capacity_used: 0,
            lowest_priority: i32::MAX,
        };
        info.reserve(&node.spec.background.requests);
        for &id in node.pods.iter().filter(|id| !excluded.contains(id)) {
            let pod = &self.pods[id.index()];
            if !pod.is_finished_or_removed() {
                info.update_pod(id, pod);
            }
        }
        info
    }

    /// Runs the filters that depend only on the node itself and the pods on it.
    pub(crate) fn filter_node_local(
        &self,
        pod: &PodSpec,
        node: &Node,
        info: &NodeInfo,
        excluded: &[PodId],
    ) -> Result<(), Rule> {
        let scheduling = &pod.scheduling;
        if !pod.tolerates_taints(node) {
            return Err(Rule::NodeUnavailable);
        }
        if !pod.selects(node) || scheduling.excluded_nodes.contains(&node.spec.name) {
            return Err(Rule::NodeAffinityMismatch);
        }
        let mut residents = self.residents(node, excluded);
        if !scheduling.host_ports.is_empty()
            && residents.any(|other| scheduling.has_port_conflict(other.scheduling))
        {
            return Err(Rule::HostPortConflict);
        }

        let insufficient = info.lacking(pod).next().is_some();
        if insufficient || info.capacity_used + pod.capacity_request > node.spec.capacity {
            return Err(Rule::InsufficientResources);
        }
        Ok(())
    }

    /// Returns the resources of which a node has too little for a pod, or `None` if a filter that
    /// runs before NodeResourcesFit rejects the node.
    #[must_use]
    pub fn lacking_resources<'p>(&self, pod: &'p PodSpec, id: NodeId) -> Option<Vec<&'p str>> {
        let (node, info) = (self.node(id)?, self.node_info(id, &[]));
        let result = self.filter_node_local(pod, node, &info, &[]);
        matches!(result, Ok(()) | Err(Rule::InsufficientResources))
            .then(|| info.lacking(pod).collect())
    }

    /// Ranks a node for the pod `id`, whose CPU and memory requests are `requests`. This
    /// approximates the scores of the default plugins.
    pub(crate) fn rank(
        &self,
        id: PodId,
        requests: ScoredAmounts,
        node_id: NodeId,
        info: &NodeInfo,
    ) -> NodeRank {
        let pod = &self.pods[id.index()];
        let node = &self.nodes[node_id.index()];
        let forced_order = match self.placement {
            Placement::Packed(preferred) if preferred == node_id => Some(0),
            // The more pods a node has, the lower and thus better its rank.
            Placement::Packed(_) => Some(u32::MAX - info.pods.len() as u32),
            Placement::Scored | Placement::Arbitrary(_) => self.placement_hash(id, node_id.0),
        };
        if forced_order.is_some() {
            return NodeRank {
                forced_order,
                ..NodeRank::default()
            };
        }
        let scheduling = &pod.spec.scheduling;
        let unmet = scheduling
            .preferred_nodes
            .iter()
            .filter(|(_, term)| !term.matches(&node.labels));

        // The default topology spread constraints select a workload's pods by label, so pods
        // without labels are not spread.
        let workload = workload(pod).filter(|_| !scheduling.labels.is_empty());
        let is_sibling = |(_, other): &&(PodId, _)| workload.is_some() && *other == workload;
        let percent_used = |index: usize| {
            let requested = info.requested[index].saturating_add(requests[index]);
            requested.checked_div(info.allocatable[index] / 100)
        };

        let unmet_weight = unmet.map(|(weight, _)| u64::from(*weight)).sum();
        let siblings = info.pods.iter().filter(is_sibling).count();
        let utilization = (0..SCORED_RESOURCES.len())
            .filter_map(percent_used)
            .fold(0, u64::saturating_add);
        let claims = pod
            .spec
            .claims
            .iter()
            .filter_map(|name| self.claim_named(&pod.spec.namespace, name));
        let distant_sources = claims
            .filter_map(|claim| self.resolve_data_source(&self.claims[claim.index()]).ok()?)
            .filter(|source| !matches_any_term(source.topology, &node.labels))
            .count();
        NodeRank {
            forced_order,
            unmet_weight,
            siblings,
            utilization,
            distant_sources,
            capacity_used: info.capacity_used,
        }
    }
}
