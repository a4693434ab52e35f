//! The scheduler: filters, VolumeBinding, and preemption.
//!
//! Source: kubernetes v1.36 `pkg/scheduler/framework/plugins`. Each node is excluded by the
//! first filter that says no, in the order of the default plugins.
//!
//! A pod that waits can miss the event that would let it be placed, by a race between its own try and
//! the event: seen on a real control plane. Here that is chance ([`Command::MissEvent`](crate::cluster::Command::MissEvent)).
//!
//! Left out: exact scores (see `rank`); the queue's back-off (a pod is tried again
//! as soon as something changed); CSIStorageCapacity; the 600 s after which a pod whose volumes
//! are not made goes back to the queue.

pub(crate) mod node_fit;
pub(crate) mod node_volume_limits;
pub(crate) mod topology;
pub(crate) mod volume_restrictions;
pub(crate) mod volume_zone;

use super::work_queue::Plans;
use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::object::{Pod, Volume};
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::selector::{Requirement, met};
use crate::cluster::api::spec::{Label, VolumeSpec};
use crate::cluster::sorted_set::add;
use crate::cluster::state::world::{Log, World};
use crate::hash::fnv_1a;
use crate::place::NodeId;
use crate::time::Millis;
use alloc::vec::Vec;
use core::cell::OnceCell;
use core::cmp::Reverse;
use topology::Topology;
use volume_restrictions::SinglePods;
use volume_zone::{Named, VolumeZones};

/// A pod's requirements, computed once for all nodes.
struct Asked<'w> {
    pod: &'w Pod,
    /// The PVs of the pod's bound PVCs.
    bound: Vec<VolumeId>,
    /// The unbound PVCs, smallest first, each with the PVs that it could bind to on some node.
    unbound: Vec<(&'w Quantity, ClaimId, Vec<VolumeId>)>,
    single: SinglePods<'w>,
    zones: VolumeZones<'w>,
    /// Visits every pod, so it is computed only once a node has passed the cheaper filters.
    topology: OnceCell<Topology<'w>>,
}

/// For each unbound PVC, the available PV that it would bind to, or `None` if one would be
/// provisioned.
type Choice = Vec<(ClaimId, Option<VolumeId>)>;

impl World {
    pub(crate) fn plan_scheduler(&self, plans: &mut Plans) {
        let order = |id: PodId| (Reverse(self.pods[id.index()].spec.priority), self.draw(id, u32::MAX), id);
        let mut queue = Vec::new();
        for &id in &self.live {
            if let Some(when) = self.when_schedule(id) {
                add(&mut queue, (order(id), when));
            }
        }
        queue.into_iter().for_each(|((.., id), when)| plans.add(Some(when), Move::Schedule(id)));
    }

    /// Returns a reproducible pseudo-random number for one decision about a pod, or `None` without
    /// a placement seed.
    pub(crate) fn draw(&self, pod: PodId, choice: u32) -> Option<u32> {
        let input = [choice, pod.0, self.placement_seed?].map(u32::to_le_bytes);
        // FNV mixes nearby inputs poorly in one round.
        Some(fnv_1a(&fnv_1a(input.as_flattened()).to_be_bytes()))
    }

    pub(crate) fn when_schedule(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let waits = pod.node.is_none() && pod.active() && pod.spec.node_name.is_none();
        if let Some(since) = pod.missed.filter(|_| waits) {
            return Some(since + self.takes(|timings| timings.flush));
        }
        let due = waits
            && match pod.chosen {
                None => pod.tried != self.epoch,
                Some(_) => self.after_choice(pod).is_some(),
            };
        due.then_some(self.now)
    }

    pub(crate) fn schedule(&mut self, id: PodId, log: &mut Log) {
        if let Some(node) = self.pods[id.index()].chosen {
            match self.after_choice(&self.pods[id.index()]) {
                Some(true) => self.assign(id, node, log),
                Some(false) => {
                    self.pods[id.index()].chosen = None;
                    self.nodes[node.index()].pods.retain(|&pod| pod != id);
                    self.tell(log, Actor::Scheduler, What::NodeUnchosen, About::pod(id).on(Some(node)));
                    self.changed();
                }
                None => {}
            }
            return;
        }
        let found = self.find_node(id);
        let pod = &mut self.pods[id.index()];
        (pod.tried, pod.missed) = (self.epoch, None);
        match found {
            Ok((node, choice)) => self.take_node(id, node, choice, log),
            Err(reasons) => {
                let pod = &mut self.pods[id.index()];
                if pod.unschedulable != reasons {
                    pod.unschedulable = reasons;
                    let (rule, count) = pod.unschedulable.first().copied().unwrap_or((Rule::NoRoom, 0));
                    let about = About::pod(id).by(rule).many(count as usize);
                    self.tell(log, Actor::Scheduler, What::Unschedulable, about);
                }
                self.preempt(id, log);
            }
        }
    }

    /// Returns whether a pod with a selected node can now be bound to it. `None` means that
    /// provisioning is still in progress, and `Some(false)` that the selection is no longer valid.
    fn after_choice(&self, pod: &Pod) -> Option<bool> {
        let mut all = true;
        for claim in self.claims_of(pod).flatten() {
            let claim = &self.claims[claim.index()];
            if !claim.bound {
                all = false;
                if claim.selected != pod.chosen {
                    return Some(false);
                }
            }
        }
        let there = pod.chosen.is_some_and(|node| self.nodes[node.index()].gone.is_none());
        match (all, there) {
            (true, _) => Some(there),
            (false, _) => None,
        }
    }

    /// Returns the best feasible node, or the number of nodes that each reason excludes.
    pub(crate) fn find_node(&self, id: PodId) -> Result<(NodeId, Choice), Vec<(Rule, u32)>> {
        let here = || self.nodes().filter(|(_, node)| node.gone.is_none());
        let asked = self.asked(id).map_err(|rule| Vec::from([(rule, here().count() as u32)]))?;
        let mut best: Option<([u64; 4], NodeId, Choice)> = None;
        let mut reasons: Vec<(Rule, u32)> = Vec::new();
        for (node, _) in here() {
            match self.fit(&asked, node, &[]) {
                Ok(choice) => {
                    let rank = self.rank(id, node);
                    if best.as_ref().is_none_or(|best| rank < best.0 || self.last_first && rank == best.0) {
                        best = Some((rank, node, choice));
                    }
                }
                Err(rule) => match reasons.binary_search_by_key(&rule, |reason| reason.0) {
                    Ok(at) => reasons[at].1 += 1,
                    Err(at) => reasons.insert(at, (rule, 1)),
                },
            }
        }
        best.map(|(_, node, choice)| (node, choice)).ok_or(reasons)
    }

    /// Runs the checks that do not depend on a node (PreFilter).
    fn asked(&self, id: PodId) -> Result<Asked<'_>, Rule> {
        let pod = &self.pods[id.index()];
        let single = self.single_pods(pod)?;
        let (mut bound, mut unbound) = (Vec::new(), Vec::new());
        for claim in self.claims_of(pod) {
            let id = claim.ok_or(Rule::ClaimMissing)?;
            let claim = &self.claims[id.index()];
            if claim.deleted.is_some() {
                return Err(Rule::ClaimTerminating);
            }
            if self.lost(id) {
                return Err(Rule::VolumeLost);
            }
            match self.named_volume(claim) {
                Named::Gone if claim.bound => return Err(Rule::VolumeLost),
                Named::Volume(volume) if claim.bound => bound.push(volume),
                Named::None if self.waits_for_consumer(claim) => {
                    add(&mut unbound, (&claim.spec.size, id, self.open_to(id)));
                }
                _ => return Err(Rule::UnboundImmediate),
            }
        }
        Ok(Asked { pod, bound, unbound, single, zones: self.volume_zones(pod)?, topology: OnceCell::new() })
    }

    /// Checks whether the pod fits on a node (Filter), ignoring the pods in `excluded`.
    fn fit<'w>(&'w self, asked: &Asked<'w>, id: NodeId, without: &[PodId]) -> Result<Choice, Rule> {
        let (pod, node) = (asked.pod, &self.nodes[id.index()]);
        self.fit_node(&pod.spec, node, without)?;
        let away = without.iter().map(|id| &self.pods[id.index()]);
        away.fold(asked.single.clone(), |single, victim| single.without(victim)).free()?;
        if !node.spec.limits.is_empty() {
            self.volume_limits(pod, id, without)?;
        }
        let choice = self.find_volumes(asked, id)?;
        asked.zones.fit(&node.labels)?;
        match without {
            [] => asked.topology.get_or_init(|| self.topology(&pod.spec, &[])).filter(node)?,
            _ => self.topology(&pod.spec, without).filter(node)?,
        }
        let mut others = self.pods_on(node, without);
        let owner = pod.owner.map(|owner| owner.workload);
        if pod.spec.apart && others.any(|other| other.owner.map(|owner| owner.workload) == owner) {
            return Err(Rule::PodsApart);
        }
        Ok(choice)
    }

    /// Returns the PVs that an unbound PVC could bind to on some node. They must have its
    /// StorageClass, and there are none once a node has been selected for it.
    fn open_to(&self, id: ClaimId) -> Vec<VolumeId> {
        let (seeker, claim) = (self.seeker(id), &self.claims[id.index()]);
        let open = |volume: &Volume| seeker.may_take(volume) && volume.spec.class == claim.spec.class;
        let chosen = claim.selected.is_some();
        let volumes = self.volumes().filter(|(_, volume)| !chosen && open(volume));
        volumes.map(|(id, _)| id).collect()
    }

    /// Runs the VolumeBinding filter for a node.
    fn find_volumes(&self, asked: &Asked, node: NodeId) -> Result<Choice, Rule> {
        let labels = &self.nodes[node.index()].labels;
        if !asked.bound.iter().all(|volume| self.volumes[volume.index()].spec.reaches(labels)) {
            return Err(Rule::VolumeAffinity);
        }
        let mut choice: Choice = Vec::new();
        for (_, id, open) in &asked.unbound {
            let claim = &self.claims[id.index()];
            if claim.selected.is_some_and(|selected| selected != node) {
                return Err(Rule::NoVolumeToBind);
            }
            let taken = |volume: &VolumeId| choice.iter().any(|chosen| chosen.1 == Some(*volume));
            let volumes = open.iter().filter(|volume| !taken(volume));
            let volumes = volumes.map(|&volume| (volume, &self.volumes[volume.index()]));
            let found = self.seeker(*id).on_node(volumes, labels);
            let allowed =
                self.class_of(claim).is_some_and(|class| self.makes(class) && allows(&class.allowed, labels));
            if found.is_none() && !allowed {
                return Err(Rule::NoVolumeToBind);
            }
            choice.push((*id, found));
        }
        Ok(choice)
    }

    /// Runs Reserve and PreBind. PVCs that need provisioning are annotated with the selected node.
    fn take_node(&mut self, id: PodId, node: NodeId, choice: Choice, log: &mut Log) {
        self.pods[id.index()].unschedulable.clear();
        let mut to_make = 0;
        for (claim, volume) in choice {
            match volume {
                Some(volume) => self.bind_claim(claim, volume, Actor::Scheduler, log),
                None => {
                    self.claims[claim.index()].selected = Some(node);
                    to_make += 1;
                }
            }
        }
        if to_make == 0 {
            self.assign(id, node, log);
            return;
        }
        self.pods[id.index()].chosen = Some(node);
        self.nodes[node.index()].pods.push(id);
        self.tell(log, Actor::Scheduler, What::NodeChosen, About::pod(id).on(Some(node)).many(to_make));
        self.changed();
    }

    /// Binds a pod to a node.
    pub(crate) fn assign(&mut self, id: PodId, node: NodeId, log: &mut Log) {
        let pod = &mut self.pods[id.index()];
        pod.node = Some((node, self.now));
        pod.chosen = None;
        let pods = &mut self.nodes[node.index()].pods;
        if !pods.contains(&id) {
            pods.push(id);
        }
        self.tell(log, Actor::Scheduler, What::Scheduled, About::pod(id).on(Some(node)));
        self.find_volumes_of(id);
        self.touch(node);
        self.changed();
    }

    /// Finds a node on which lower-priority pods are in the way, and terminates them. Among the
    /// pods that could be spared, those with the highest priority are.
    fn preempt(&mut self, id: PodId, log: &mut Log) {
        let Some((node, victims)) = self.victims(id) else { return };
        for victim in victims {
            if self.pods[victim.index()].active() {
                let about = About::pod(victim).on(Some(node)).held(None, Some(id));
                self.tell(log, Actor::Scheduler, What::Preempted, about);
                self.terminate(victim, Actor::Scheduler, log);
            }
        }
    }

    fn victims(&self, id: PodId) -> Option<(NodeId, Vec<PodId>)> {
        let asked = self.asked(id).ok().filter(|asked| !asked.pod.spec.scheduling.never_preempts)?;
        let mut best: Option<(NodeId, Vec<PodId>)> = None;
        for (node, found) in self.nodes().filter(|(_, node)| node.gone.is_none()) {
            let lower = |pod: &&PodId| {
                let other = &self.pods[pod.index()];
                !other.ended() && other.spec.priority < asked.pod.spec.priority
            };
            // Sort by descending priority.
            let mut victims: Vec<PodId> = Vec::new();
            for &pod in found.pods.iter().filter(lower) {
                let priority = |pod: PodId| self.pods[pod.index()].spec.priority;
                let at = victims.partition_point(|&other| priority(other) >= priority(pod));
                victims.insert(at, pod);
            }
            if victims.is_empty() || self.fit(&asked, node, &victims).is_err() {
                continue;
            }
            for pod in victims.clone() {
                let fewer: Vec<PodId> = victims.iter().copied().filter(|&other| other != pod).collect();
                if self.fit(&asked, node, &fewer).is_ok() {
                    victims = fewer;
                }
            }
            if best.as_ref().is_none_or(|best| victims.len() < best.1.len()) {
                best = Some((node, victims));
            }
        }
        best
    }
}

/// Returns `true` if the node has one of the allowed labels, which all share one key. An empty list
/// allows every node.
fn allows(allowed: &[Label], node: &[Label]) -> bool {
    let one = |label: &Label| Label::find(node, &label.key) == Some(&*label.value);
    allowed.is_empty() || allowed.iter().any(one)
}

impl VolumeSpec {
    /// Returns `true` if a node with these labels can use the volume. Only labels are checked,
    /// never the node's name.
    #[must_use]
    pub fn reaches(&self, node: &[Label]) -> bool {
        met(self.affinity.as_deref(), node)
    }

    /// Returns all requirements in the volume's node affinity.
    pub fn requirements(&self) -> impl Iterator<Item = &Requirement> {
        self.affinity.iter().flatten().flat_map(|term| &term.expressions)
    }
}
