//! The VolumeRestrictions plugin, which limits a ReadWriteOncePod PVC to one pod in the cluster.
//!
//! Source: Kubernetes v1.36 `pkg/scheduler/framework/plugins/volumerestrictions`.

use crate::cluster::api::id::PodId;
use crate::cluster::api::object::Pod;
use crate::cluster::api::rule::Rule;
use crate::cluster::state::world::World;
use crate::names::Name;
use crate::volume::AccessMode;
use alloc::vec::Vec;

/// The plugin's PreFilter state for a pod. It is the same for every node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct VolumeRestrictions<'w> {
    /// The pod's ReadWriteOncePod PVCs.
    claims: Vec<&'w Name>,
    /// How many of them are in use. Preemption can make this negative.
    conflicts: i64,
}

impl World {
    /// Finds the pod's ReadWriteOncePod PVCs, and counts those that are already in use. Terminating
    /// pods count as users, but unscheduled pods do not.
    ///
    /// # Errors
    /// Fails if a PVC does not exist.
    pub fn volume_restrictions<'w>(&'w self, pod: &'w Pod) -> Result<VolumeRestrictions<'w>, Rule> {
        let mut state = VolumeRestrictions::default();
        for (name, claim) in pod.spec.claims.iter().zip(self.claims_of(pod)) {
            let claim = claim
                .and_then(|id| self.claim(id))
                .ok_or(Rule::ClaimMissing)?;
            let modes = claim.spec.access_modes;
            if modes.contains(AccessMode::ReadWriteOncePod) && !state.claims.contains(&name) {
                state.claims.push(name);
                state.conflicts += i64::from(self.is_claim_in_use(&pod.spec.namespace, name));
            }
        }
        Ok(state)
    }

    /// Returns `true` if a scheduled pod uses the PVC.
    pub(crate) fn is_claim_in_use(&self, namespace: &Name, name: &Name) -> bool {
        self.pods_using_claim(namespace, name).next().is_some()
    }

    /// Returns the scheduled pods that use a PVC and have not finished. A pod counts as scheduled
    /// as soon as a node is selected for it, even while its volumes are still being provisioned.
    pub(crate) fn pods_using_claim<'w>(
        &'w self,
        namespace: &'w Name,
        name: &'w Name,
    ) -> impl Iterator<Item = PodId> + 'w {
        self.pods_with_claim(namespace, name).filter(|id| {
            let pod = &self.pods[id.index()];
            (pod.node.is_some() || pod.selected_node.is_some()) && !pod.is_finished()
        })
    }
}

impl VolumeRestrictions<'_> {
    /// Returns the state after preempting a pod.
    ///
    /// Like the upstream code, this compares only PVC names, not namespaces, and counts every
    /// reference. Preempting a pod that uses a PVC with the same name in another namespace
    /// therefore also lowers the number of conflicts.
    #[must_use]
    pub fn without_pod(mut self, pod: &Pod) -> Self {
        let matching = pod
            .spec
            .claims
            .iter()
            .filter(|name| self.claims.contains(name));
        self.conflicts -= matching.count() as i64;
        self
    }

    /// Checks whether the pod can be scheduled to any node.
    ///
    /// # Errors
    /// Fails if another pod uses one of the PVCs.
    pub fn check(&self) -> Result<(), Rule> {
        if self.conflicts > 0 {
            Err(Rule::ReadWriteOncePodConflict)
        } else {
            Ok(())
        }
    }
}
