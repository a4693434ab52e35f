//! Simulates a fix in every scenario, and judges the result.

use super::simulation::{SETTLE_TIME, Simulation};
use crate::diagnostic::action::Action;
use crate::simulation::Outcome;
use std::collections::BTreeSet;
use tsunagu_convert::{VolumeRef, name};
use tsunagu_model::cluster::{Claim, Eta, Goal, Pod, PodId, Rule, VolumeId, World};

/// The result of a fix in every scenario of a forecast, including one in which a NotReady node is
/// cut off from the network but still running.
pub(super) struct Trial {
    /// When the goal is reached.
    pub(super) ready: Eta,
    /// The PVs that two pods write to at once.
    pub(super) corrupted: BTreeSet<VolumeId>,
    /// The running pods that are terminated and not replaced.
    pub(super) stopped: BTreeSet<PodId>,
    /// A final state in which something is still blocked, and the goal that it has not reached.
    pub(super) stuck: Option<(World, Goal)>,
}

impl Trial {
    /// Simulates `actions` in every scenario. Returns `None` if an action is rejected, times out or
    /// misses its aim.
    pub(super) fn run(outcome: &Outcome, actions: &[Action]) -> Option<Trial> {
        let mut times = Vec::new();
        let mut stuck = None;
        let mut corrupted = BTreeSet::new();
        let mut stopped = BTreeSet::new();
        for before in outcome.forecast.worlds() {
            let mut run = Simulation::run(before, actions)?;
            let limit = SETTLE_TIME + outcome.hypothesis.timings.container_stop.latest;
            let reached = run.world.run_until(limit, |world| {
                world.is_goal_reached(outcome.goal, before)
                    || awaits_first_consumer(world, before, outcome.goal)
            });
            // If the affected workloads also recover, report that time instead, which may be later.
            let recovers = |world: &World| waiting_pod(world, before, outcome.goal).is_none();
            let mut time = run.world.now();
            if reached && run.world.run_until(limit, recovers) {
                time = run.world.now();
            }
            times.push(reached.then(|| time - before.now()));

            let end = run.settle();
            meets_aims(&end, actions).then_some(())?;
            corrupted.extend(end.corrupted_since(before));
            let terminated = before
                .pods()
                .filter(|(id, pod)| is_running(pod) && !end.pod(*id).is_some_and(is_running));
            for (id, pod) in terminated {
                let running_replicas = |world: &World| {
                    world
                        .pods()
                        .filter(|(_, other)| is_running(other) && are_related(pod, other))
                        .count()
                };
                if running_replicas(&end) < running_replicas(before) {
                    stopped.insert(id);
                }
            }

            // Prefer the original goal if it still has blockers to report. Otherwise use a pod of
            // an affected workload that has not recovered, such as a replacement pod.
            let waiting = waiting_pod(&end, before, outcome.goal).map(Goal::Pod);
            let unreached = (!reached).then_some(outcome.goal);
            let goal = unreached
                .filter(|goal| !end.goal_blockers(*goal).is_empty())
                .or(waiting)
                .or(unreached);
            stuck = stuck.or(goal.map(|goal| (end, goal)));
        }
        Some(Trial {
            ready: Eta::from_runs(&times),
            corrupted,
            stopped,
            stuck,
        })
    }
}

/// Returns whether each PV that an action gives to a PVC is bound to it in the end, or can still be.
pub(super) fn meets_aims(end: &World, actions: &[Action]) -> bool {
    let is_met = |pv: &VolumeRef| {
        let volume = end.volume_named(&name(&pv.name)?)?;
        let id = pv.claim.find_claim(end)?;
        let claim = end
            .claim(id)
            .filter(|it| it.deletion_requested_at.is_none())?;
        let mut misfits = end.mismatched_volumes(id);
        Some(match claim.bound {
            true => claim.volume == Some(volume),
            false => misfits.all(|(it, _)| it.spec.name.as_str() != pv.name),
        })
    };
    actions.iter().all(|action| match action.inner() {
        Action::ReserveVolume(pv)
        | Action::ReclaimVolume(pv)
        | Action::RestoreClaimRef(pv)
        | Action::RebindReleased(pv) => is_met(pv) != Some(false),
        Action::AssignVolume(pvs) if let [pv] = &pvs[..] => is_met(pv) != Some(false),
        _ => true,
    })
}

/// Returns whether the goal's PVC has been fixed and is only waiting for its first consumer. This
/// counts as success, because the PVC cannot bind until a pod uses it.
fn awaits_first_consumer(world: &World, before: &World, goal: Goal) -> bool {
    let Goal::Claim(id) = goal else { return false };
    let is_unused = |world: &World| {
        let current = before
            .claim(id)
            .and_then(|claim| world.claim_named(&claim.spec.namespace, &claim.spec.name));
        let blockers = current
            .map(|id| world.goal_blockers(Goal::Claim(id)))
            .unwrap_or_default();
        let [blocker] = &blockers[..] else {
            return false;
        };
        blocker.rule == Rule::WaitForFirstConsumer && blocker.refs.pod.is_none()
    };
    is_unused(world) && !is_unused(before)
}

pub(super) fn is_running(pod: &Pod) -> bool {
    pod.ready && pod.is_active()
}

/// Returns whether a pod uses a PVC.
pub(super) fn mounts(pod: &Pod, claim: &Claim) -> bool {
    pod.spec.namespace == claim.spec.namespace && pod.spec.claims.contains(&claim.spec.name)
}

/// Returns whether two pods belong to one workload, or one was recreated from the other.
pub(super) fn are_related(pod: &Pod, other: &Pod) -> bool {
    match pod.owner.zip(other.owner) {
        Some((pod, other)) => pod.workload == other.workload,
        None => pod.name == other.name && pod.spec.namespace == other.spec.namespace,
    }
}

/// Returns a pod whose workload has not recovered.
///
/// The affected pods are the goal's pod, or the consumers of the goal's PVC. The result is a pod of
/// their workloads that is not Ready, or else an affected pod whose workload is missing replicas.
fn waiting_pod(world: &World, before: &World, goal: Goal) -> Option<PodId> {
    let is_affected = |(id, pod): &(PodId, &Pod)| match goal {
        Goal::Pod(goal) => goal == *id,
        Goal::Claim(claim) => before.claim(claim).is_some_and(|claim| mounts(pod, claim)),
        Goal::Volume(_) => false,
    };
    let mut unready = world
        .pods()
        .filter(|(_, pod)| pod.is_active() && !pod.ready && !pod.is_finished());
    let lacks_replicas = |(_, pod): &(PodId, &Pod)| {
        let workload = pod.owner.and_then(|owner| world.workload(owner.workload));
        workload.is_some_and(|workload| workload.pods.len() < workload.spec.replicas as usize)
    };
    let waiting = unready.find(|(_, pod)| {
        before
            .pods()
            .filter(is_affected)
            .any(|(_, own)| are_related(own, pod))
    });
    waiting
        .or_else(|| before.pods().filter(is_affected).find(lacks_replicas))
        .map(|(id, _)| id)
}
