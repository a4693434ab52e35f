//! The NodeVolumeLimits plugin, which limits the number of volumes per driver on a node.
//!
//! Source: Kubernetes v1.36 `pkg/scheduler/framework/plugins/nodevolumelimits/csi.go`.

use super::volume_zone::Named;
use crate::cluster::api::id::{ClaimId, PodId};
use crate::cluster::api::object::{Claim, Pod};
use crate::cluster::api::rule::Rule;
use crate::cluster::sorted_set::add;
use crate::cluster::state::world::World;
use crate::place::{Name, NodeId};
use alloc::vec::Vec;

/// Identifies a volume by its driver and handle, or by its PVC if it has not been provisioned yet.
type Disk<'w> = (&'w Name, Result<&'w str, ClaimId>);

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
    pub fn volume_limits(&self, pod: &Pod, node: NodeId, without: &[PodId]) -> Result<(), Rule> {
        let mut new: Vec<Disk> = Vec::new();
        for claim in self.claims_of(pod) {
            let id = claim.ok_or(Rule::ClaimMissing)?;
            if let Some(disk) = self.claim(id).and_then(|claim| self.disk(id, claim)) {
                add(&mut new, disk);
            }
        }
        let here = &self.nodes[node.index()];
        if new.is_empty() || here.spec.limits.iter().all(|limit| limit.told.is_none()) {
            return Ok(());
        }
        let mut used: Vec<Disk> = Vec::new();
        for other in here.pods.iter().filter(|pod| !without.contains(pod)) {
            let other = &self.pods[other.index()];
            if !other.ended() {
                let claims = self.claims_of(other).flatten();
                for disk in claims.filter_map(|id| self.disk(id, &self.claims[id.index()])) {
                    add(&mut used, disk);
                }
            }
        }
        new.retain(|disk| used.binary_search(disk).is_err());
        let mut attached: Vec<Disk> = Vec::new();
        for one in self.attachments.iter().filter(|one| one.node == node) {
            let spec = &self.volumes[one.volume.index()].spec;
            add(&mut attached, (&spec.driver, Ok(&*spec.handle)));
        }
        attached.retain(|disk| used.binary_search(disk).is_err());
        for limit in &here.spec.limits {
            let count = |disks: &[Disk]| disks.iter().filter(|disk| *disk.0 == limit.driver).count();
            let more = count(&new);
            let all = more + count(&used) + count(&attached);
            if more > 0 && limit.told.is_some_and(|most| all > most as usize) {
                return Err(Rule::TooManyVolumes);
            }
        }
        Ok(())
    }

    /// Returns the key of a PVC's volume. A PVC without a PV counts as a distinct volume of its
    /// StorageClass's driver.
    fn disk<'w>(&'w self, id: ClaimId, claim: &'w Claim) -> Option<Disk<'w>> {
        match self.named_volume(claim) {
            Named::Volume(volume) => {
                let spec = &self.volumes[volume.index()].spec;
                Some((&spec.driver, Ok(&*spec.handle)))
            }
            Named::Gone | Named::None => self.class_of(claim).map(|class| (&class.driver, Err(id))),
        }
    }
}
