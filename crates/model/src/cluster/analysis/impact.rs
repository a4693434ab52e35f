//! Predicts what an action does to the pods and volumes of a cluster.

use super::chain::Blocker;
use super::forecast::{Eta, Forecast, HORIZON};
use crate::Model;
use crate::cluster::api::command::Command;
use crate::cluster::api::event::EventKind;
use crate::cluster::api::id::VolumeId;
use crate::cluster::api::id::{ClaimId, PodId, WorkloadId};
use crate::cluster::api::object::Pod;
use crate::cluster::api::placement::Placement;
use crate::cluster::api::rule::{Rejection, Rule};
use crate::cluster::api::spec::WorkloadKind;
use crate::cluster::simulation::drain::{DisruptionBudget, DrainBlocker};
use crate::cluster::state::world::{EventLog, World};
use crate::time::Millis;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// An action whose impact is predicted.
#[derive(Clone, Debug, Default)]
pub struct Disruption {
    /// The commands that are applied first, in order.
    pub commands: Vec<Command>,
    /// Pods that are then evicted as by `kubectl drain`.
    pub evictions: Vec<PodId>,
    /// The PodDisruptionBudgets that apply to those evictions.
    pub budgets: Vec<DisruptionBudget>,
}

/// The results of a [`Disruption`], merged over all simulation runs.
#[derive(Clone, Debug, Default)]
pub struct Impact {
    /// The pods that stop or are added, except those that their workload no longer needs.
    pub pods: Vec<PodImpact>,
    /// Evictions and pod deletions that do not complete in at least one run.
    pub blocked: BTreeMap<PodId, DrainBlocker>,
    /// Pods that existed before the action and are removed in at least one run.
    pub removed_pods: BTreeSet<PodId>,
    /// PVCs that existed before the action and are Terminating or gone after at least one run.
    pub deleted_claims: BTreeSet<ClaimId>,
    /// Deleted PVCs that a pod still protects at the end of at least one run.
    pub terminating_claims: BTreeSet<ClaimId>,
    /// If a scaled workload does not reach its replica count in some run, the final state of that
    /// run and the blockers.
    pub incomplete_scale: Option<(Arc<World>, Vec<Blocker>)>,
    /// The PVs that two pods write to at once in at least one run.
    pub corrupted: BTreeSet<VolumeId>,
    /// The highest priority among the new pods that were unschedulable at some point and eligible
    /// to preempt other pods.
    pub preemptor_priority: Option<i32>,
    /// Pods that existed before the action and are preempted in at least one run.
    pub preempted: BTreeSet<PodId>,
}

/// What happens to one pod that stops or is added.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodImpact {
    /// The final state of a run in which the successor is not Ready, or of the first run that
    /// affects this pod if there is no such run.
    pub end: Arc<World>,
    /// The ID of the pod in [`PodImpact::end`].
    pub pod: PodId,
    /// The pod's replacement, or the pod itself if it is new.
    pub successor: Option<PodId>,
    /// When the successor is Ready, counted from the action.
    pub ready: Eta,
    /// Why the successor is not Ready. Empty if it is, or if the pod has no controller.
    pub blockers: Vec<Blocker>,
}

/// Identifies a pod across runs, in which new pods get different IDs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum PodKey {
    Existing(PodId),
    /// A new pod, identified by its workload and its position among that workload's added pods.
    Added(WorkloadId, usize),
}

/// A pod that stopped or was added in one run.
struct AffectedPod {
    key: PodKey,
    pod: PodId,
    /// The pod's replacement, or the pod itself if it is new.
    successor: Option<PodId>,
}

impl Forecast {
    /// Simulates a disruption until the cluster is stable.
    ///
    /// # Errors
    /// Fails if a command is rejected, or if a pod to evict does not exist.
    pub fn impact(&self, disruption: &Disruption) -> Result<Impact, Rejection> {
        let runs = self.worlds.iter().map(|world| (world, world.placement));
        Impact::from_runs(runs, disruption)
    }

    /// Simulates a disruption `count` times, but at least twice. In each run, the scheduler picks
    /// pods and feasible nodes in a different arbitrary but reproducible order. This shows whether
    /// a result depends on scoring.
    ///
    /// # Errors
    /// Fails in the same cases as [`Forecast::impact`].
    pub fn impact_with_arbitrary_placement(
        &self,
        disruption: &Disruption,
        count: u32,
    ) -> Result<Impact, Rejection> {
        let placements = (0..count.max(2)).map(Placement::Arbitrary);
        Impact::from_runs(self.worlds.iter().cycle().zip(placements), disruption)
    }
}

impl Impact {
    /// Simulates a disruption in each cluster with its placement, and merges the results.
    fn from_runs<'w>(
        runs: impl Iterator<Item = (&'w World, Placement)>,
        disruption: &Disruption,
    ) -> Result<Impact, Rejection> {
        let mut impact = Impact::default();
        let mut pods: BTreeMap<PodKey, (PodImpact, Vec<Option<Millis>>)> = BTreeMap::new();
        for (before, placement) in runs {
            let (end, log) = before.simulate_disruption(disruption, placement)?;
            let end = Arc::new(end);
            impact.record_run(before, &end, disruption);
            impact.record_preemption(before, &end, &log);
            for AffectedPod {
                key,
                pod,
                successor,
            } in end.affected_pods(before, disruption)
            {
                let running = successor
                    .map(|id| &end.pods[id.index()])
                    .filter(|pod| pod.ready);
                let ready_after = running
                    .and_then(|pod| pod.running_since)
                    .map(|since| since - before.now);
                let blockers = if ready_after.is_some() {
                    Vec::new()
                } else {
                    end.replacement_blockers(pod, successor)
                };
                let result = PodImpact {
                    end: Arc::clone(&end),
                    pod,
                    successor,
                    // Replaced below, once the times of all runs are known.
                    ready: Eta::Never,
                    blockers,
                };

                let (worst, times) = pods
                    .entry(key)
                    .or_insert_with(|| (result.clone(), Vec::new()));
                if ready_after.is_none() {
                    *worst = result;
                }
                times.push(ready_after);
            }
        }

        impact.pods = pods
            .into_values()
            .map(|(worst, times)| PodImpact {
                ready: Eta::from_runs(&times),
                ..worst
            })
            .collect();
        Ok(impact)
    }

    /// Merges the data loss and incomplete actions of one run.
    fn record_run(&mut self, before: &World, end: &Arc<World>, disruption: &Disruption) {
        self.corrupted.extend(end.corrupted_since(before));
        let pods = before.pods().map(|(id, _)| id);
        self.removed_pods
            .extend(pods.filter(|id| end.pods[id.index()].removed));
        let claims = before.claims().map(|(id, _)| id);
        self.deleted_claims
            .extend(claims.filter(|id| end.claims[id.index()].deletion_requested_at.is_some()));
        let blocked = |&id: &PodId| Some((id, end.drain_blocker(id, &disruption.budgets)?));
        self.blocked
            .extend(disruption.evictions.iter().filter_map(blocked));

        for command in &disruption.commands {
            if let Command::DeletePod(id) = *command
                && !end.pods[id.index()].removed
            {
                self.blocked.insert(id, DrainBlocker::StuckTerminating);
            }
            if let Command::DeleteClaim(id) = *command
                && !end.claims[id.index()].removed
            {
                self.terminating_claims.insert(id);
            }
            let Command::Scale(id, _) = *command else {
                continue;
            };
            let workload = &end.workloads[id.index()];
            let replicas = workload.spec.replicas;
            let active = workload
                .pods
                .iter()
                .filter(|pod| end.pods[pod.index()].is_active())
                .count() as u32;
            // A StatefulSet can also get stuck scaling down, because it removes pods in order.
            if active < replicas
                || (active > replicas && workload.spec.kind == WorkloadKind::StatefulSet)
            {
                self.incomplete_scale = Some((Arc::clone(end), end.workload_blockers(id)));
            }
        }
    }

    /// Merges the preemptions of one run.
    fn record_preemption(&mut self, before: &World, end: &World, log: &EventLog) {
        for event in log {
            let Some(id) = event.refs.pod else { continue };
            let spec = &end.pods[id.index()].spec;
            let is_new = before.pod(id).is_none();
            // Preemption does not help a pod that is rejected in PreFilter. Rules are ordered by
            // precedence, and `NodeUnavailable` is the first rule of the Filter stage.
            let reached_filter = event.refs.rule >= Some(Rule::NodeUnavailable);
            match event.kind {
                EventKind::Unschedulable
                    if is_new && reached_filter && !spec.scheduling.never_preempts =>
                {
                    self.preemptor_priority = self.preemptor_priority.max(Some(spec.priority));
                }
                EventKind::Preempted if !is_new => {
                    self.preempted.insert(id);
                }
                _ => {}
            }
        }
    }
}

impl World {
    /// Returns the stable state after a disruption, and the events that follow its commands.
    fn simulate_disruption(
        &self,
        disruption: &Disruption,
        placement: Placement,
    ) -> Result<(World, EventLog), Rejection> {
        for &id in &disruption.evictions {
            self.require_pod(id)?;
        }
        let mut world = World {
            placement,
            ..self.clone()
        };
        for command in &disruption.commands {
            world.apply(command)?;
        }

        let mut log = EventLog::new();
        let deadline = self.now + HORIZON;
        world.evict_all(
            &disruption.evictions,
            &disruption.budgets,
            deadline,
            &mut log,
        );
        world.run(deadline, &mut log);
        Ok((world, log))
    }

    /// Pairs each pod that has stopped since `before` with its replacement, and lists the other new
    /// pods.
    fn affected_pods(&self, before: &World, disruption: &Disruption) -> Vec<AffectedPod> {
        let mut new_pods: Vec<(PodId, &Pod)> = self
            .pods()
            .skip(before.pods.len())
            .filter(|(_, pod)| pod.is_active())
            .collect();
        let is_reachable = |world: &World, pod: &Pod| {
            pod.node_id()
                .is_none_or(|node| world.nodes[node.index()].is_reachable())
        };
        let is_targeted = |id| {
            disruption.evictions.contains(&id)
                || disruption.commands.contains(&Command::DeletePod(id))
        };
        let mut affected = Vec::new();
        for (id, previous) in before.pods().filter(|(_, pod)| !pod.is_finished()) {
            let current = &self.pods[id.index()];
            let loses_node = is_reachable(before, previous) && !is_reachable(self, current);
            let is_unaffected = current.is_active() && is_reachable(self, current);
            let was_already_stopping = !previous.is_active() && !is_targeted(id) && !loses_node;
            if is_unaffected || was_already_stopping {
                continue;
            }
            let successor = new_pods
                .iter()
                .position(|(_, pod)| self.replaces(pod, previous))
                .map(|index| new_pods.remove(index).0);
            // Ignore a pod whose node was already down, unless the action targets that pod.
            let is_caused_by_action = is_reachable(before, previous) || is_targeted(id);
            let is_needed = successor.is_some() || !self.is_surplus(current, previous);
            if is_caused_by_action && is_needed {
                affected.push(AffectedPod {
                    key: PodKey::Existing(id),
                    pod: id,
                    successor,
                });
            }
        }

        let mut counts = BTreeMap::new();
        for (id, pod) in new_pods {
            let Some(owner) = pod.owner else { continue };
            let count = counts.entry(owner.workload).or_default();
            affected.push(AffectedPod {
                key: PodKey::Added(owner.workload, *count),
                pod: id,
                successor: Some(id),
            });
            *count += 1;
        }
        affected
    }

    /// Returns `true` if `new` takes the place of `old` in their workload.
    fn replaces(&self, new: &Pod, old: &Pod) -> bool {
        new.owner.zip(old.owner).is_some_and(|(new, old)| {
            let has_ordinals =
                self.workloads[old.workload.index()].spec.kind == WorkloadKind::StatefulSet;
            new.workload == old.workload && (!has_ordinals || new.ordinal == old.ordinal)
        })
    }

    /// Returns `true` if a pod needs no replacement. `previous` is the same pod before the
    /// disruption.
    ///
    /// A stopped pod is surplus if its ordinal is outside the range of its StatefulSet or, for
    /// other workloads, if enough active pods are left. If the pod was Ready, only Ready pods
    /// count. A pod that has no owner, or that is still active (on an unreachable node), is surplus
    /// only if it was inactive before the disruption.
    fn is_surplus(&self, pod: &Pod, previous: &Pod) -> bool {
        let Some(owner) = pod.owner.filter(|_| !pod.is_active()) else {
            return !previous.is_active();
        };
        let can_replace = |other: &Pod| other.is_active() && (other.ready || !previous.ready);
        let workload = &self.workloads[owner.workload.index()];
        if workload.spec.kind == WorkloadKind::StatefulSet {
            return !workload.spec.ordinals().contains(&owner.ordinal);
        }
        let remaining = workload
            .pods
            .iter()
            .filter(|id| can_replace(&self.pods[id.index()]))
            .count() as u32;
        remaining >= workload.spec.replicas
    }

    /// Returns why a pod that has stopped has no Ready replacement.
    fn replacement_blockers(&self, pod: PodId, successor: Option<PodId>) -> Vec<Blocker> {
        match (successor, self.pods[pod.index()].owner) {
            (Some(successor), _) => self.pod_blockers(successor),
            (None, Some(owner)) if self.pods[pod.index()].removed => {
                self.workload_blockers(owner.workload)
            }
            // The old pod still exists, so report what blocks it, unless a quota prevents its
            // replacement.
            (None, Some(owner)) => {
                let blockers = self.workload_blockers(owner.workload);
                let is_quota = |blocker: &Blocker| blocker.rule == Rule::QuotaExceeded;
                if blockers.iter().any(is_quota) {
                    blockers
                } else {
                    self.pod_blockers(pod)
                }
            }
            (None, None) => Vec::new(),
        }
    }
}
