//! Drains a node, and finds the pods that cannot be evicted or cannot move.

use crate::problem::{BudgetCause, Problem, Pvc, Symptom};
use crate::run::{Run, SETTLE_TIME};
use tsunagu_convert::is_zone_key;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    Command, DisruptionBudget, DrainBlocker, Node, Pod, PodId, PodSpec, Rule,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_parser::unapplied::Manifest;

/// Each PodDisruptionBudget, with its manifest.
pub(crate) type Budgets<'m> = [(&'m Manifest, DisruptionBudget)];

impl<'m> Run<'m> {
    /// Returns the pods that a drain evicts. These are the pods of the workloads in the model,
    /// which excludes DaemonSet pods and pods without a controller.
    pub(crate) fn evictable_pods(&self, node: NodeId) -> Vec<PodId> {
        let is_evictable =
            |pod: &Pod| pod.is_active() && pod.owner.is_some() && pod.node_id() == Some(node);
        let pods = self
            .world
            .pods()
            .filter(|(id, pod)| is_evictable(pod) && !self.has_failed_owner(*id));
        pods.map(|(id, _)| id).collect()
    }

    /// Cordons and drains a node, and returns the problems that occur while it stays cordoned.
    pub(crate) fn drain(&mut self, node: NodeId, budgets: &Budgets<'m>) -> Vec<Symptom<'m>> {
        self.execute(&Command::Cordon(node));
        let specs: Vec<DisruptionBudget> =
            budgets.iter().map(|(_, budget)| budget.clone()).collect();
        let blocked = self
            .world
            .drain(&self.evictable_pods(node), &specs, SETTLE_TIME);
        let blocked = blocked
            .iter()
            .filter_map(|(pod, blocker)| self.blocked_eviction(*pod, blocker, budgets));
        let stranded = self
            .stuck_pods()
            .filter_map(|(pod, _)| self.stranded_pod(pod, node));
        blocked.chain(stranded).collect()
    }

    /// Explains why a PodDisruptionBudget blocks the eviction of a pod.
    ///
    /// Returns `None` if the budget is not at fault: either the pod is stuck Terminating, or a pod
    /// that the budget covers is not Ready for a reason other than pod affinity.
    fn blocked_eviction(
        &self,
        id: PodId,
        blocker: &DrainBlocker,
        budgets: &Budgets<'m>,
    ) -> Option<Symptom<'m>> {
        let pod = self.world.pod(id)?;
        let mut covering = budgets.iter().filter(|(_, budget)| budget.covers(pod));
        let (manifest, budget) = covering.next()?;
        let covered = || {
            self.world
                .pods()
                .filter(|(_, pod)| pod.is_active() && budget.covers(pod))
        };
        let cause = match blocker {
            DrainBlocker::MultipleBudgets => BudgetCause::Overlap(covering.next()?.0),
            DrainBlocker::Budget(_) if covered().all(|(_, pod)| pod.ready) => {
                BudgetCause::NoHeadroom {
                    healthy: covered().count(),
                    desired: budget.desired_healthy,
                }
            }
            DrainBlocker::Budget(_)
                if covered().any(|(_, pod)| is_excluded_by(pod, Rule::PodAffinity)) =>
            {
                BudgetCause::ReplacementHasAffinity
            }
            DrainBlocker::Budget(_) | DrainBlocker::StuckTerminating => return None,
        };
        let pod = self.pod_ref(id)?;
        Some(Symptom::Problem(
            pod.owner,
            Problem::BudgetBlocked {
                pod,
                budget: manifest,
                cause,
            },
        ))
    }

    /// Reports a Pending pod if its volume is what prevents it from being rescheduled.
    ///
    /// Returns `None` if the pod's node selection and tolerations allow no other node anyway. For a
    /// zonal volume, only the other nodes in the drained node's zone count, and the pod must also
    /// be schedulable without its PVCs.
    fn stranded_pod(&self, id: PodId, drained: NodeId) -> Option<Symptom<'m>> {
        let (pod, node) = (self.world.pod(id)?, self.world.node(drained)?);
        let others = || {
            self.world
                .nodes()
                .filter(|(id, _)| *id != drained)
                .map(|(_, node)| node)
        };
        let volumes = self.claims_of(pod).filter_map(|(_, claim)| {
            let volume = &self.world.volume(claim.volume?)?.spec;
            let reachable = others().filter(|other| volume.is_accessible_from(&other.labels));
            Some((claim, volume, reachable.count()))
        });
        // Report the PV that is accessible from the fewest other nodes.
        let (claim, volume, reachable_nodes) = volumes.min_by_key(|(.., count)| *count)?;
        let is_local = reachable_nodes == 0
            && !volume
                .requirements()
                .any(|requirement| is_zone_key(&requirement.key));
        let is_alternative = |other: &Node| {
            (is_local || other.spec.zone == node.spec.zone)
                && pod.spec.selects(other)
                && pod.spec.tolerates_taints(other)
        };
        let is_stranded = is_excluded_by(pod, Rule::VolumeNodeAffinityConflict)
            && others().any(is_alternative)
            && (is_local || self.fits_without_volumes(pod));
        let problem = Problem::Stranded {
            pod: self.pod_ref(id)?,
            claim: Pvc::new(&self.world, claim),
            node: node.spec.name.clone(),
            is_local,
        };
        is_stranded.then_some(Symptom::Problem(self.owner(id)?, problem))
    }

    /// Returns whether a pod would be scheduled if it mounted no PVC.
    pub(crate) fn fits_without_volumes(&self, pod: &Pod) -> bool {
        let copy = PodSpec {
            name: Name::new_unchecked("without-volumes"),
            claims: Vec::new(),
            ..PodSpec::clone(&pod.spec)
        };
        let mut world = self.world.clone();
        let is_simulated = [Command::CreatePod(copy), Command::Settle(SETTLE_TIME)]
            .iter()
            .all(|command| world.apply(command).is_ok());
        is_simulated && world.pods().last().is_some_and(|(_, copy)| copy.ready)
    }
}

/// Returns whether a scheduler filter rules out some node for a Pending pod.
fn is_excluded_by(pod: &Pod, filter: Rule) -> bool {
    pod.unschedulable.iter().any(|(rule, _)| *rule == filter)
}
