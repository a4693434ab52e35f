//! The NodeVolumeLimits plugin, which limits the number of volumes per driver on a node.
//!
//! Source: Kubernetes v1.36 `pkg/scheduler/framework/plugins/nodevolumelimits/csi.go`.

use super::cache::SchedulerCache;
use super::volume_zone::VolumeLookup;
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::object::Pod;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::spec::VolumeLimit;
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::World;
use crate::names::{Name, NodeId};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A volume and its driver.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct VolumeKey {
    identity: VolumeIdentity,
    driver: Name,
}

/// Identifies a volume by its handle, or by its PVC if it has not been provisioned yet.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum VolumeIdentity {
    Handle(Arc<str>),
    Unprovisioned(ClaimId),
}

/// The volumes that count toward the limits of a node.
pub(crate) struct NodeVolumes {
    /// The volumes of the node's pods, sorted.
    used: Vec<VolumeKey>,
    /// The other volumes that are attached to the node.
    attached: Vec<VolumeKey>,
}

impl NodeVolumes {
    /// Checks whether there is room for the volumes of another pod.
    fn check(&self, volumes: &[VolumeKey], limits: &[VolumeLimit]) -> Result<(), Rule> {
        // Counting the volumes of all drivers together is cheap, and usually shows that they fit.
        let upper_bound = volumes.len() + self.used.len() + self.attached.len();
        for limit in limits {
            let exceeds = |count| limit.advertised.is_some_and(|max| count > max as usize);
            if !exceeds(upper_bound) {
                continue;
            }
            let has_driver = |key: &&VolumeKey| key.driver == limit.driver;
            let is_new = |key: &&VolumeKey| self.used.binary_search(key).is_err();
            let added = volumes.iter().filter(has_driver).filter(is_new).count();
            let existing = self.used.iter().chain(&self.attached).filter(has_driver);
            if added > 0 && exceeds(added + existing.count()) {
                return Err(Rule::MaxVolumeCount);
            }
        }
        Ok(())
    }
}

impl World {
    /// Checks whether a node has room for the pod's volumes, ignoring the preemption victims in
    /// `excluded`.
    ///
    /// A volume shared with another pod on the node counts once. If one of the pod's volumes is
    /// still attached to the node but no pod there uses it, it counts twice: as attached and as
    /// new. Kubernetes does the same, so a replacement pod cannot be scheduled to its predecessor's
    /// node while that node is at its limit.
    ///
    /// # Errors
    /// Fails if a PVC of the pod does not exist, or if the node's limit would be exceeded.
    pub fn check_volume_limits(
        &self,
        pod: &Pod,
        node: NodeId,
        excluded: &[PodId],
    ) -> Result<(), Rule> {
        let volumes = self.volume_keys(pod)?;
        self.filter_volume_limits(&volumes, node, excluded, &SchedulerCache::default())
    }

    /// Runs the filter of [`World::check_volume_limits`] for a pod's [`World::volume_keys`].
    pub(crate) fn filter_volume_limits(
        &self,
        volumes: &[VolumeKey],
        node: NodeId,
        excluded: &[PodId],
        cache: &SchedulerCache,
    ) -> Result<(), Rule> {
        let limits = &self.nodes[node.index()].spec.limits;
        if volumes.is_empty() || limits.is_empty() {
            return Ok(());
        }
        let existing = match excluded {
            [] => cache.node_volumes(self, node),
            _ => &self.node_volumes(node, excluded, cache),
        };
        existing.check(volumes, limits)
    }

    /// Returns the distinct volumes of a pod.
    pub(crate) fn volume_keys(&self, pod: &Pod) -> Result<Vec<VolumeKey>, Rule> {
        let mut keys = Vec::new();
        for claim in self.claims_of(pod) {
            if let Some(key) = self.claim_key(claim.ok_or(Rule::ClaimMissing)?) {
                insert_sorted(&mut keys, key);
            }
        }
        Ok(keys)
    }

    /// Returns the volumes on a node, ignoring the preemption victims in `excluded`.
    pub(crate) fn node_volumes(
        &self,
        node: NodeId,
        excluded: &[PodId],
        cache: &SchedulerCache,
    ) -> NodeVolumes {
        let mut used = Vec::new();
        for pod in self.pods_on(&self.nodes[node.index()], excluded) {
            for key in self.claims_of(pod).filter_map(|id| self.claim_key(id?)) {
                insert_sorted(&mut used, key);
            }
        }
        let mut attached = Vec::new();
        for &volume in cache.attached_volumes(self, node) {
            let key = self.volume_key(volume);
            if used.binary_search(&key).is_err() {
                insert_sorted(&mut attached, key);
            }
        }
        NodeVolumes { used, attached }
    }

    /// Returns the key of a PVC's volume. A PVC without a PV counts as a distinct volume of its
    /// StorageClass's driver. Returns `None` if it has no StorageClass either.
    fn claim_key(&self, id: ClaimId) -> Option<VolumeKey> {
        let claim = &self.claims[id.index()];
        match self.resolve_volume_name(claim) {
            VolumeLookup::Found(volume) => Some(self.volume_key(volume)),
            VolumeLookup::NotFound | VolumeLookup::Unset => Some(VolumeKey {
                identity: VolumeIdentity::Unprovisioned(id),
                driver: self.class_of(claim)?.driver.clone(),
            }),
        }
    }

    fn volume_key(&self, id: VolumeId) -> VolumeKey {
        let spec = &self.volumes[id.index()].spec;
        VolumeKey {
            identity: VolumeIdentity::Handle(spec.handle.clone()),
            driver: spec.driver.clone(),
        }
    }
}
