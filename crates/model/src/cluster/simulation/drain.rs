//! The eviction loop of `kubectl drain`, and the PodDisruptionBudgets that can block it.
//!
//! Source: Kubernetes v1.36, `pkg/registry/core/pod/storage/eviction.go` and `kubectl/pkg/drain`.

use crate::cluster::api::command::Actor;
use crate::cluster::api::id::PodId;
use crate::cluster::api::object::{Pod, PodPhase};
use crate::cluster::api::scheduling::PodSelector;
use crate::cluster::controllers::work_set::WorkSet;
use crate::cluster::state::world::{EventLog, World};
use crate::names::Name;
use crate::time::Millis;
use alloc::vec::Vec;

/// How long kubectl waits before it retries a rejected eviction.
const RETRY_INTERVAL: Millis = Millis::secs(5);

/// A PodDisruptionBudget.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisruptionBudget {
    /// The name of the PodDisruptionBudget.
    pub name: Name,
    /// The pods that the budget covers.
    pub pods: PodSelector,
    /// `status.desiredHealthy`. `None` if the controller cannot compute it, which allows no
    /// disruption.
    pub desired_healthy: Option<u32>,
    /// The number of covered Ready pods that are outside the simulation.
    pub background_healthy: u32,
    /// `unhealthyPodEvictionPolicy: AlwaysAllow`
    pub always_evicts_unhealthy: bool,
}

/// The reason why a pod blocks a drain indefinitely.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DrainBlocker {
    /// Evicting the pod would violate this PodDisruptionBudget.
    #[error("evicting the pod would violate the PodDisruptionBudget `{0}`")]
    Budget(Name),
    /// Several PodDisruptionBudgets cover the pod, which the eviction API does not support.
    #[error("several PodDisruptionBudgets cover the pod")]
    MultipleBudgets,
    /// The pod was evicted or deleted, but stays Terminating.
    #[error("the pod stays Terminating")]
    StuckTerminating,
}

impl DisruptionBudget {
    /// Returns `true` if the budget selects the pod.
    #[must_use]
    pub fn covers(&self, pod: &Pod) -> bool {
        self.pods
            .matches(pod.spec.namespace.as_str(), &pod.spec.scheduling.labels)
    }
}

impl World {
    /// Evicts `pods` as `kubectl drain` does, and runs the controllers for at most `timeout`.
    /// Returns the pods that the drain is still waiting for. The caller cordons the node.
    pub fn drain(
        &mut self,
        pods: &[PodId],
        budgets: &[DisruptionBudget],
        timeout: Millis,
    ) -> Vec<(PodId, DrainBlocker)> {
        let mut pods = pods.to_vec();
        pods.retain(|&id| self.pod(id).is_some());
        let (deadline, mut log) = (self.now + timeout, EventLog::new());
        self.evict_all(&pods, budgets, deadline, &mut log);
        self.run(deadline, &mut log);
        pods.into_iter()
            .filter_map(|id| Some((id, self.drain_blocker(id, budgets)?)))
            .collect()
    }

    /// Evicts `pods` as the budgets allow. Stops when all are evicted, when the cluster is stable,
    /// or at `deadline`.
    pub(crate) fn evict_all(
        &mut self,
        pods: &[PodId],
        budgets: &[DisruptionBudget],
        deadline: Millis,
        log: &mut EventLog,
    ) {
        let mut remaining = pods.to_vec();
        // kubectl evicts the pods concurrently, so their order is not defined.
        remaining.sort_by_key(|id| self.queue_order_hash(*id));
        let mut work_set = WorkSet::new(self, log);
        loop {
            for &id in &remaining {
                if self.pods[id.index()].is_active() && self.check_eviction(id, budgets).is_ok() {
                    self.terminate_pod(id, Actor::User, log);
                }
            }
            remaining.retain(|id| self.pods[id.index()].is_active());
            self.run_with(self.now, &mut work_set, log);
            if remaining.is_empty() {
                return;
            }

            let Some(wakeup) = self
                .next_wakeup_in(&work_set)
                .filter(|&time| time <= deadline)
            else {
                return;
            };
            // A retry can succeed only after the cluster has changed, so skip the earlier retries.
            let retry_at = wakeup.max(self.now + RETRY_INTERVAL);
            self.run_with(retry_at, &mut work_set, log);
            self.now = retry_at;
        }
    }

    /// Returns what keeps a drain waiting for a pod, or `None` once the pod is gone.
    pub(crate) fn drain_blocker(
        &self,
        id: PodId,
        budgets: &[DisruptionBudget],
    ) -> Option<DrainBlocker> {
        if self.pods[id.index()].removed {
            return None;
        }
        match self.check_eviction(id, budgets) {
            Ok(()) => Some(DrainBlocker::StuckTerminating),
            Err(blocker) => Some(blocker),
        }
    }

    /// Checks whether the eviction API admits evicting the pod now.
    ///
    /// # Errors
    /// Returns the reason for which the API rejects the eviction.
    ///
    /// # Panics
    /// If the ID is not from this cluster.
    pub fn check_eviction(
        &self,
        id: PodId,
        budgets: &[DisruptionBudget],
    ) -> Result<(), DrainBlocker> {
        let pod = &self.pods[id.index()];
        // Budgets do not apply to pods that are not Running or are already Terminating.
        if pod.phase != PodPhase::Running || !pod.is_active() {
            return Ok(());
        }
        let mut matching = budgets.iter().filter(|budget| budget.covers(pod));
        let Some(budget) = matching.next() else {
            return Ok(());
        };
        if matching.next().is_some() {
            return Err(DrainBlocker::MultipleBudgets);
        }

        let simulated = self
            .pods
            .iter()
            .filter(|pod| pod.ready && pod.is_active() && budget.covers(pod));
        let healthy = budget
            .background_healthy
            .saturating_add(simulated.count() as u32);
        let allowed = if pod.ready {
            budget
                .desired_healthy
                .is_some_and(|desired| healthy > desired)
        } else {
            // By default (`IfHealthyBudget`), an unready pod is evicted only if the budget is met.
            // If `desiredHealthy` is 0, the API server checks `disruptionsAllowed` instead, which
            // is positive only if at least one pod is healthy.
            budget.always_evicts_unhealthy
                || budget
                    .desired_healthy
                    .is_some_and(|desired| healthy >= desired.max(1))
        };

        if allowed {
            Ok(())
        } else {
            Err(DrainBlocker::Budget(budget.name.clone()))
        }
    }
}
