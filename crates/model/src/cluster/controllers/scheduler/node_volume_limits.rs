//! The NodeVolumeLimits plugin, which limits the number of volumes per driver on a node.
//!
//! Source: Kubernetes v1.36 `pkg/scheduler/framework/plugins/nodevolumelimits/csi.go`.

use super::volume_zone::VolumeLookup;
use crate::cluster::api::id::{ClaimId, PodId};
use crate::cluster::api::object::{Claim, Pod};
use crate::cluster::api::rule::Rule;
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::World;
use crate::names::{Name, NodeId};
use alloc::vec::Vec;

/// A driver and one of its volumes.
type VolumeKey<'w> = (&'w Name, VolumeIdentity<'w>);

/// Identifies a volume by its handle, or by its PVC if it has not been provisioned yet.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum VolumeIdentity<'w> {
    Handle(&'w str),
    Unprovisioned(ClaimId),
}

impl World {
    /// Checks whether a node has room for the pod's volumes, ignoring the preemption victims in
    /// `excluded`.
    ///
    /// A volume shared with another pod on the node counts once. A volume that is attached to the
    /// node but not used by any pod there counts twice, as attached and as new. This upstream flaw
    /// keeps a pod from returning to the full node that it came from.
    ///
    /// # Errors
    /// Fails if a PVC of the pod does not exist, or if the node's limit would be exceeded.
    pub fn check_volume_limits(
        &self,
        pod: &Pod,
        node: NodeId,
        excluded: &[PodId],
    ) -> Result<(), Rule> {
        let mut new: Vec<VolumeKey> = Vec::new();
        for claim in self.claims_of(pod) {
            let id = claim.ok_or(Rule::ClaimMissing)?;
            if let Some(key) = self.volume_key(id, &self.claims[id.index()]) {
                insert_sorted(&mut new, key);
            }
        }

        let node_object = &self.nodes[node.index()];
        let limits = &node_object.spec.limits;
        if new.is_empty() || limits.iter().all(|limit| limit.advertised.is_none()) {
            return Ok(());
        }

        let mut used: Vec<VolumeKey> = Vec::new();
        for other in self.pods_on(node_object, excluded) {
            for id in self.claims_of(other).flatten() {
                if let Some(key) = self.volume_key(id, &self.claims[id.index()]) {
                    insert_sorted(&mut used, key);
                }
            }
        }

        new.retain(|key| used.binary_search(key).is_err());
        let mut attached: Vec<VolumeKey> = Vec::new();
        for attachment in self.attachments.iter().filter(|a| a.node == node) {
            let spec = &self.volumes[attachment.volume.index()].spec;
            insert_sorted(
                &mut attached,
                (&spec.driver, VolumeIdentity::Handle(&spec.handle)),
            );
        }

        attached.retain(|key| used.binary_search(key).is_err());
        for limit in limits {
            let count = |volumes: &[VolumeKey]| {
                volumes
                    .iter()
                    .filter(|(driver, _)| **driver == limit.driver)
                    .count()
            };
            let added = count(&new);
            let total = added + count(&used) + count(&attached);
            if added > 0 && limit.advertised.is_some_and(|max| total > max as usize) {
                return Err(Rule::MaxVolumeCount);
            }
        }
        Ok(())
    }

    /// Returns the key of a PVC's volume. A PVC without a PV counts as a distinct volume of its
    /// StorageClass's driver.
    fn volume_key<'w>(&'w self, id: ClaimId, claim: &'w Claim) -> Option<VolumeKey<'w>> {
        match self.resolve_volume_name(claim) {
            VolumeLookup::Found(volume) => {
                let spec = &self.volumes[volume.index()].spec;
                Some((&spec.driver, VolumeIdentity::Handle(&spec.handle)))
            }
            VolumeLookup::NotFound | VolumeLookup::Unset => self
                .class_of(claim)
                .map(|class| (&class.driver, VolumeIdentity::Unprovisioned(id))),
        }
    }
}
