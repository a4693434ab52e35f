//! The scheduler: filtering, volume binding and preemption.
//!
//! Source: Kubernetes v1.36 `pkg/scheduler/framework/plugins`. Each node is excluded by the first
//! filter that rejects it, in the order of the default plugins.
//!
//! Not modeled: exact scores (see `World::rank`); the backoff queue, so a pod is retried as soon as
//! anything changes; CSIStorageCapacity; the 600 s timeout after which a pod whose volumes are not
//! provisioned is requeued; a pending pod that misses the event that would make it schedulable.

pub(crate) mod cache;
pub(crate) mod node_fit;
pub(crate) mod node_volume_limits;
pub(crate) mod topology;
pub(crate) mod volume_restrictions;
pub(crate) mod volume_zone;

use super::work_queue::WorkQueue;
use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::object::{Pod, Volume};
use crate::cluster::api::placement::Placement;
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::selector::{Requirement, matches_any_term};
use crate::cluster::api::spec::{Label, VolumeSpec};
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::{EventLog, World};
use crate::hash::fnv_1a;
use crate::names::NodeId;
use crate::time::Millis;
use alloc::vec::Vec;
use cache::{Rejections, SchedulerCache};
use core::cell::OnceCell;
use core::cmp::Reverse;
use node_fit::{NodeRank, scored_amounts};
use node_volume_limits::VolumeKey;
use topology::Topology;
use volume_restrictions::VolumeRestrictions;
use volume_zone::{VolumeLookup, VolumeZones};

/// A pod's requirements, computed once for all nodes.
struct PreFilterState<'w> {
    id: PodId,
    pod: &'w Pod,
    cache: &'w SchedulerCache,
    /// The volumes that count toward a node's limits.
    volumes: Vec<VolumeKey>,
    /// The PVs of the pod's bound PVCs.
    bound: Vec<VolumeId>,
    /// The unbound PVCs, smallest first.
    unbound: Vec<UnboundClaim<'w>>,
    restrictions: VolumeRestrictions<'w>,
    zones: VolumeZones<'w>,
    /// Computed only once a node has passed the cheaper filters.
    topology: OnceCell<Topology<'w>>,
}

/// An unbound PVC of the pod that is being scheduled. Ordered by size first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct UnboundClaim<'w> {
    size: &'w Quantity,
    id: ClaimId,
    /// The PVs that the PVC could bind to on some node.
    candidates: Vec<VolumeId>,
}

/// The result of a scheduling attempt.
enum Attempt {
    Fits(NodeId, VolumeBindings),
    Fails {
        /// The number of nodes that each reason excludes.
        reasons: Vec<(Rule, u32)>,
        preemption: Option<Preemption>,
    },
}

/// A node on which a pod would fit if the `victims` were gone.
struct Preemption {
    node: NodeId,
    victims: Vec<PodId>,
}

/// The progress of PreBind for a pod whose node has been selected.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PreBindStatus {
    /// Volumes are still being provisioned.
    Waiting,
    /// The pod can be bound to the node.
    Ready,
    /// The selected node is no longer valid.
    Failed,
}

/// For each unbound PVC, the available PV that it would bind to, or `None` if one would be
/// provisioned.
type VolumeBindings = Vec<(ClaimId, Option<VolumeId>)>;

impl World {
    /// Adds the pending pods in order of descending priority.
    pub(crate) fn enqueue_scheduler(&self, queue: &mut WorkQueue) {
        let mut pending = Vec::new();
        for &id in &queue.work_set.unscheduled_pods {
            if let Some(due_at) = self.schedule_at(id) {
                let priority = self.pods[id.index()].spec.priority;
                let order = (Reverse(priority), self.queue_order_hash(id));
                insert_sorted(&mut pending, (order, id, due_at));
            }
        }
        for (_, id, due_at) in pending {
            queue.add(Some(due_at), ControllerAction::Schedule(id));
        }
    }

    /// Returns a pseudo-random sort key for the pod's position in a queue, or `None` unless the
    /// placement is [`Placement::Arbitrary`].
    pub(crate) fn queue_order_hash(&self, pod: PodId) -> Option<u32> {
        // Node ranking uses node IDs as the salt, so use a value that is not a node ID.
        self.placement_hash(pod, u32::MAX)
    }

    /// Returns a reproducible pseudo-random number derived from the pod, `salt` and the seed of
    /// [`Placement::Arbitrary`]. Returns `None` for any other placement.
    pub(crate) fn placement_hash(&self, pod: PodId, salt: u32) -> Option<u32> {
        let Placement::Arbitrary(seed) = self.placement else {
            return None;
        };
        let input = [salt, pod.0, seed].map(u32::to_le_bytes);
        // FNV mixes nearby inputs poorly in one round.
        Some(fnv_1a(&fnv_1a(input.as_flattened()).to_be_bytes()))
    }

    /// Returns when the scheduler next tries to schedule or bind the pod.
    pub(crate) fn schedule_at(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        if pod.node.is_some() || !pod.is_active() || pod.spec.node_name.is_some() {
            return None;
        }
        let due = match pod.selected_node {
            // Retry only if the cluster has changed since the last attempt.
            None => pod.last_attempt_generation != self.generation,
            Some(_) => self.pre_bind_status(pod) != PreBindStatus::Waiting,
        };
        due.then_some(self.now)
    }

    /// Makes one scheduling attempt, or finishes binding a pod whose node is already selected.
    pub(crate) fn schedule(&mut self, id: PodId, cache: &mut SchedulerCache, log: &mut EventLog) {
        if let Some(node) = self.pods[id.index()].selected_node {
            match self.pre_bind_status(&self.pods[id.index()]) {
                PreBindStatus::Ready => self.bind_pod(id, node, log),
                PreBindStatus::Failed => {
                    self.pods[id.index()].selected_node = None;
                    self.nodes[node.index()].pods.retain(|&pod| pod != id);
                    let refs = ObjectRefs::pod(id).with_node(Some(node));
                    self.record_event(log, Actor::Scheduler, EventKind::SelectedNodeCleared, refs);
                    self.bump_generation();
                }
                PreBindStatus::Waiting => {}
            }
            return;
        }

        let attempt = self.attempt(id, cache);
        let pod = &mut self.pods[id.index()];
        pod.last_attempt_generation = self.generation;
        match attempt {
            Attempt::Fits(node, bindings) => self.reserve_node(id, node, bindings, log),
            Attempt::Fails {
                reasons,
                preemption,
            } => {
                self.report_unschedulable(id, reasons, log);
                if let Some(preemption) = preemption {
                    self.preempt(id, preemption, log);
                }
            }
        }
    }

    /// Records why a pod is unschedulable, and emits an event if the reasons have changed.
    fn report_unschedulable(&mut self, id: PodId, reasons: Vec<(Rule, u32)>, log: &mut EventLog) {
        let pod = &mut self.pods[id.index()];
        if pod.unschedulable == reasons {
            return;
        }
        // The list of reasons is empty only if the cluster has no nodes.
        let (rule, count) = reasons
            .first()
            .copied()
            .unwrap_or((Rule::InsufficientResources, 0));
        pod.unschedulable = reasons;
        let refs = ObjectRefs::pod(id)
            .with_rule(rule)
            .with_count(count as usize);
        self.record_event(log, Actor::Scheduler, EventKind::Unschedulable, refs);
    }

    /// Returns whether a pod with a selected node can now be bound to it.
    fn pre_bind_status(&self, pod: &Pod) -> PreBindStatus {
        let mut all_bound = true;
        for claim in self.claims_of(pod).flatten() {
            let claim = &self.claims[claim.index()];
            if !claim.bound {
                all_bound = false;
                if claim.selected_node != pod.selected_node {
                    return PreBindStatus::Failed;
                }
            }
        }
        let node_exists = pod
            .selected_node
            .is_some_and(|node| self.nodes[node.index()].removed_at.is_none());
        if !all_bound {
            PreBindStatus::Waiting
        } else if node_exists {
            PreBindStatus::Ready
        } else {
            PreBindStatus::Failed
        }
    }

    /// Looks for a node, and then for pods to preempt, among the nodes that may have changed since
    /// the pod's last attempt.
    fn attempt(&self, id: PodId, cache: &mut SchedulerCache) -> Attempt {
        let mut retry = cache.take_retry(id);
        let mut preemption = None;
        // `changed` is `None` if every node must be examined, as in the pod's first attempt.
        let has_nodes_to_examine = retry.changed.as_ref().is_none_or(|nodes| !nodes.is_empty());
        if has_nodes_to_examine {
            let nodes = retry
                .changed
                .as_deref()
                .unwrap_or(cache.existing_nodes(self));
            let state = match self.pre_filter(id, cache) {
                Ok(state) => state,
                Err(rule) => {
                    let reasons = Vec::from([(rule, cache.existing_nodes(self).len() as u32)]);
                    return Attempt::Fails {
                        reasons,
                        preemption: None,
                    };
                }
            };
            if let Some((node, bindings)) = self.best_node(&state, nodes, &mut retry.rejections) {
                return Attempt::Fits(node, bindings);
            }
            preemption = self.best_preemption(&state, nodes, &retry.rejections);
        }
        let reasons = retry.rejections.counts.clone();
        // The cache uses a pod's selectors to determine which changes to other pods invalidate its
        // failure. `one_per_node` is an anti-affinity without a selector, so such a failure is not
        // cached.
        if preemption.is_none() && !self.pods[id.index()].spec.one_per_node {
            cache.record_failure(id, retry.rejections);
        }
        Attempt::Fails {
            reasons,
            preemption,
        }
    }

    /// Returns the best feasible node, or the number of nodes that each reason excludes.
    pub(crate) fn find_node(
        &self,
        id: PodId,
        cache: &SchedulerCache,
    ) -> Result<NodeId, Vec<(Rule, u32)>> {
        let nodes = cache.existing_nodes(self);
        let state = self
            .pre_filter(id, cache)
            .map_err(|rule| Vec::from([(rule, nodes.len() as u32)]))?;
        let mut rejections = Rejections::default();
        let best = self.best_node(&state, nodes, &mut rejections);
        best.map(|(node, _)| node).ok_or(rejections.counts)
    }

    /// Returns the best of `nodes` that is feasible. If there is none, `rejections` has the
    /// reason for each node.
    fn best_node<'w>(
        &'w self,
        state: &PreFilterState<'w>,
        nodes: &[NodeId],
        rejections: &mut Rejections,
    ) -> Option<(NodeId, VolumeBindings)> {
        let mut best: Option<(NodeRank, NodeId, VolumeBindings)> = None;
        let requests = scored_amounts(&state.pod.spec.scheduling.requests);
        let mut nodes = nodes.to_vec();
        if self.reverse_tie_break {
            nodes.reverse();
        }
        for node in nodes {
            let rank = || self.rank(state.id, requests, node, state.cache.node_info(self, node));
            // Ranking is cheaper than filtering, so first skip a node that could not win.
            if best.as_ref().is_some_and(|(best, ..)| rank() >= *best) {
                continue;
            }
            // An earlier rejection by a topology filter still holds (see `Retry::rejections`).
            let result = self
                .filter_node_and_volumes(state, node, &[])
                .and_then(|bindings| match rejections.get(node) {
                    Some(rule) if is_topology_rule(rule) => Err(rule),
                    _ => self.filter_topology(state, node, &[]).map(|()| bindings),
                });
            match result {
                Ok(bindings) => best = Some((rank(), node, bindings)),
                Err(rule) => rejections.set(node, rule),
            }
        }
        best.map(|(_, node, bindings)| (node, bindings))
    }

    /// Runs the checks that do not depend on a node (PreFilter).
    fn pre_filter<'w>(
        &'w self,
        id: PodId,
        cache: &'w SchedulerCache,
    ) -> Result<PreFilterState<'w>, Rule> {
        let pod = &self.pods[id.index()];
        let restrictions = self.volume_restrictions(pod)?;
        let mut bound = Vec::new();
        let mut unbound = Vec::new();
        for claim in self.claims_of(pod) {
            let id = claim.ok_or(Rule::ClaimMissing)?;
            let claim = &self.claims[id.index()];
            if claim.deletion_requested_at.is_some() {
                return Err(Rule::ClaimTerminating);
            }
            if self.is_claim_lost(id) {
                return Err(Rule::VolumeLost);
            }
            match self.resolve_volume_name(claim) {
                VolumeLookup::NotFound if claim.bound => return Err(Rule::VolumeLost),
                VolumeLookup::Found(volume) if claim.bound => bound.push(volume),
                VolumeLookup::Unset if self.waits_for_consumer(claim) => {
                    insert_sorted(
                        &mut unbound,
                        UnboundClaim {
                            size: &claim.spec.size,
                            id,
                            candidates: self.candidate_volumes(id),
                        },
                    );
                }
                _ => return Err(Rule::UnboundImmediateClaim),
            }
        }

        Ok(PreFilterState {
            id,
            pod,
            cache,
            volumes: self.volume_keys(pod)?,
            bound,
            unbound,
            restrictions,
            zones: self.volume_zones(pod)?,
            topology: OnceCell::new(),
        })
    }

    /// Checks whether the pod fits on a node (Filter), ignoring the pods in `excluded`.
    fn fits<'w>(&'w self, state: &PreFilterState<'w>, id: NodeId, excluded: &[PodId]) -> bool {
        self.filter_node_and_volumes(state, id, excluded).is_ok()
            && self.filter_topology(state, id, excluded).is_ok()
    }

    /// Runs the filters for the node itself, its capacity and the pod's volumes, ignoring the pods
    /// in `excluded`.
    fn filter_node_and_volumes(
        &self,
        state: &PreFilterState,
        id: NodeId,
        excluded: &[PodId],
    ) -> Result<VolumeBindings, Rule> {
        let node = &self.nodes[id.index()];
        let info = match excluded {
            [] => state.cache.node_info(self, id),
            _ => &self.node_info(id, excluded),
        };
        self.filter_node_local(&state.pod.spec, node, info, excluded)?;
        let mut restrictions = state.restrictions.clone();
        for victim in excluded {
            restrictions = restrictions.without_pod(&self.pods[victim.index()]);
        }
        restrictions.check()?;
        self.filter_volume_limits(&state.volumes, id, excluded, state.cache)?;

        let bindings = self.find_pod_volumes(state, id)?;
        state.zones.check(&node.labels)?;
        Ok(bindings)
    }

    /// Runs the filters that depend on where other pods run, ignoring the pods in `excluded`.
    fn filter_topology<'w>(
        &'w self,
        state: &PreFilterState<'w>,
        id: NodeId,
        excluded: &[PodId],
    ) -> Result<(), Rule> {
        let pod = state.pod;
        let node = &self.nodes[id.index()];
        let topology = if self.constrains(excluded, pod) {
            &self.topology(&pod.spec, excluded)
        } else {
            state.topology.get_or_init(|| self.topology(&pod.spec, &[]))
        };
        topology.filter(node)?;

        let mut others = self.pods_on(node, excluded);
        let owner = pod.owner.map(|owner| owner.workload);
        if pod.spec.one_per_node
            && others.any(|other| other.owner.map(|owner| owner.workload) == owner)
        {
            return Err(Rule::PodAntiAffinity);
        }
        Ok(())
    }

    /// Returns `true` if any of `others` may restrict where `pod` can run, through a shared PVC,
    /// pod affinity, anti-affinity or topology spread.
    fn constrains(&self, others: &[PodId], pod: &Pod) -> bool {
        others
            .iter()
            .any(|other| pod.is_constrained_by(&self.pods[other.index()]))
    }

    /// Returns the PVs that an unbound PVC could bind to on some node. Only PVs of the same
    /// StorageClass qualify. The list is empty once a node has been selected for the PVC.
    fn candidate_volumes(&self, id: ClaimId) -> Vec<VolumeId> {
        let matcher = self.claim_matcher(id);
        let claim = &self.claims[id.index()];
        if claim.selected_node.is_some() {
            return Vec::new();
        }
        let is_candidate = |volume: &Volume| {
            matcher.passes_common_checks(volume) && volume.spec.class == claim.spec.class
        };
        self.volumes()
            .filter(|(_, volume)| is_candidate(volume))
            .map(|(id, _)| id)
            .collect()
    }

    /// Runs the VolumeBinding filter for a node.
    fn find_pod_volumes(
        &self,
        state: &PreFilterState,
        node: NodeId,
    ) -> Result<VolumeBindings, Rule> {
        let labels = &self.nodes[node.index()].labels;
        let is_accessible =
            |id: &VolumeId| self.volumes[id.index()].spec.is_accessible_from(labels);
        if !state.bound.iter().all(is_accessible) {
            return Err(Rule::VolumeNodeAffinityConflict);
        }

        let mut bindings: VolumeBindings = Vec::new();
        for UnboundClaim { id, candidates, .. } in &state.unbound {
            let claim = &self.claims[id.index()];
            if claim.selected_node.is_some_and(|selected| selected != node) {
                return Err(Rule::NoVolumeToBind);
            }
            let is_taken =
                |volume: VolumeId| bindings.iter().any(|&(_, other)| other == Some(volume));
            let volumes = candidates
                .iter()
                .filter(|&&volume| !is_taken(volume))
                .map(|&volume| (volume, &self.volumes[volume.index()]));
            let matched = self.claim_matcher(*id).find_match_on_node(volumes, labels);
            let can_provision = self.class_of(claim).is_some_and(|class| {
                self.can_provision(class) && topology_allows(&class.allowed_topologies, labels)
            });
            if matched.is_none() && !can_provision {
                return Err(Rule::NoVolumeToBind);
            }
            bindings.push((*id, matched));
        }
        Ok(bindings)
    }

    /// Runs Reserve and PreBind. PVCs that need provisioning are annotated with the selected node.
    fn reserve_node(
        &mut self,
        id: PodId,
        node: NodeId,
        bindings: VolumeBindings,
        log: &mut EventLog,
    ) {
        self.pods[id.index()].unschedulable.clear();
        let mut to_provision = 0;
        for (claim, volume) in bindings {
            match volume {
                Some(volume) => self.bind_claim(claim, volume, Actor::Scheduler, log),
                None => {
                    self.claims[claim.index()].selected_node = Some(node);
                    to_provision += 1;
                }
            }
        }

        if to_provision == 0 {
            self.bind_pod(id, node, log);
            return;
        }
        self.pods[id.index()].selected_node = Some(node);
        self.nodes[node.index()].pods.push(id);

        let refs = ObjectRefs::pod(id)
            .with_node(Some(node))
            .with_count(to_provision);
        self.record_event(log, Actor::Scheduler, EventKind::NodeSelected, refs);
        self.bump_generation();
    }

    /// Binds a pod to a node.
    pub(crate) fn bind_pod(&mut self, id: PodId, node: NodeId, log: &mut EventLog) {
        let pod = &mut self.pods[id.index()];
        pod.node = Some((node, self.now));
        pod.selected_node = None;
        let pods = &mut self.nodes[node.index()].pods;
        if !pods.contains(&id) {
            pods.push(id);
        }
        let refs = ObjectRefs::pod(id).with_node(Some(node));
        self.record_event(log, Actor::Scheduler, EventKind::Scheduled, refs);
        self.resolve_pod_volumes(id);
        self.mark_node_status_dirty(node);
        self.bump_generation();
    }

    /// Terminates the pods that have to make room for a pod on a node.
    fn preempt(&mut self, id: PodId, preemption: Preemption, log: &mut EventLog) {
        let Preemption { node, victims } = preemption;
        for victim in victims {
            if self.pods[victim.index()].is_active() {
                let refs = ObjectRefs::pod(victim)
                    .with_node(Some(node))
                    .with_other_pod(Some(id));
                self.record_event(log, Actor::Scheduler, EventKind::Preempted, refs);
                self.terminate_pod(victim, Actor::Scheduler, log);
            }
        }
    }

    /// Returns the preemption with the fewest victims among `nodes` (PostFilter). The first node
    /// wins a tie.
    fn best_preemption<'w>(
        &'w self,
        state: &PreFilterState<'w>,
        nodes: &[NodeId],
        rejections: &Rejections,
    ) -> Option<Preemption> {
        if state.pod.spec.scheduling.never_preempts {
            return None;
        }
        let preemptions = nodes.iter().filter_map(|&node| {
            let victims = self.select_victims(state, node, rejections.get(node))?;
            Some(Preemption { node, victims })
        });
        preemptions.min_by_key(|preemption| preemption.victims.len())
    }

    /// Returns the lower-priority pods to preempt on a node, or `None` if preemption does not help.
    /// `rejection` is the reason why the pod does not fit there. As many pods as possible are
    /// spared, starting with the highest priority.
    fn select_victims<'w>(
        &'w self,
        state: &PreFilterState<'w>,
        node: NodeId,
        rejection: Option<Rule>,
    ) -> Option<Vec<PodId>> {
        let priority = state.pod.spec.priority;
        let lowest = state.cache.node_info(self, node).lowest_priority;
        if lowest >= priority || rejection.is_some_and(is_unresolvable) {
            return None;
        }

        // Collect the pods with a lower priority, in order of descending priority.
        let priority_of = |pod: PodId| self.pods[pod.index()].spec.priority;
        let mut victims: Vec<PodId> = Vec::new();
        for &pod in &self.nodes[node.index()].pods {
            if priority_of(pod) < priority && !self.pods[pod.index()].is_finished_or_removed() {
                let index =
                    victims.partition_point(|&other| priority_of(other) >= priority_of(pod));
                victims.insert(index, pod);
            }
        }
        let preemption_cannot_help =
            rejection.is_some_and(is_topology_rule) && !self.constrains(&victims, state.pod);
        if preemption_cannot_help || !self.fits(state, node, &victims) {
            return None;
        }

        // Spare each victim whose preemption is not needed for the pod to fit.
        for pod in victims.clone() {
            let mut reduced = victims.clone();
            reduced.retain(|&other| other != pod);
            if self.fits(state, node, &reduced) {
                victims = reduced;
            }
        }
        Some(victims)
    }
}

/// Returns `true` for the rules of [`World::filter_topology`].
fn is_topology_rule(rule: Rule) -> bool {
    matches!(
        rule,
        Rule::TopologySpread | Rule::PodAffinity | Rule::PodAntiAffinity
    )
}

/// Returns `true` if preemption cannot help on a node that this rule rejects
/// (`UnschedulableAndUnresolvable`).
fn is_unresolvable(rule: Rule) -> bool {
    matches!(
        rule,
        Rule::NodeUnavailable
            | Rule::NodeAffinityMismatch
            | Rule::VolumeNodeAffinityConflict
            | Rule::NoVolumeToBind
            | Rule::VolumeZoneConflict
    )
}

/// Returns `true` if the node has one of the allowed labels, which all share one key. An empty list
/// allows every node.
fn topology_allows(allowed: &[Label], node_labels: &[Label]) -> bool {
    let matches_label = |label: &Label| Label::find(node_labels, &label.key) == Some(&*label.value);
    allowed.is_empty() || allowed.iter().any(matches_label)
}

impl VolumeSpec {
    /// Returns `true` if a node with these labels can use the volume. Only labels are checked,
    /// never the node's name.
    #[must_use]
    pub fn is_accessible_from(&self, node_labels: &[Label]) -> bool {
        matches_any_term(self.node_affinity.as_deref(), node_labels)
    }

    /// Returns all requirements in the volume's node affinity.
    pub fn requirements(&self) -> impl Iterator<Item = &Requirement> {
        self.node_affinity
            .iter()
            .flatten()
            .flat_map(|term| &term.expressions)
    }
}
