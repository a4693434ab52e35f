//! The backing volumes: which PVs refer to the same one, its contents, and the writes that have not
//! been flushed to it.
//!
//! Kubernetes identifies a disk by its driver and volume handle, not by its PV. Attachable PVs that
//! agree in both are called aliases here. Source: Kubernetes v1.36 `pkg/volume/csi/csi_plugin.go`,
//! `GetVolumeName`.

use super::world::World;
use crate::cluster::api::id::VolumeId;
use crate::cluster::api::object::{Pod, VolumeAttachment};
use crate::names::{Name, NodeId};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The data on a backing volume. It is identified by driver and volume handle, so it outlives
/// PersistentVolumes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct DiskContents {
    pub(crate) driver: Name,
    pub(crate) handle: Arc<str>,
    /// The writes that have reached the disk, oldest first. File contents are not modeled, so each
    /// write is represented only by a name.
    pub(crate) records: Vec<Name>,
    pub(crate) cached: Vec<CachedWrite>,
}

/// A write that is still in a node's page cache.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct CachedWrite {
    pub(crate) node: NodeId,
    pub(crate) volume: VolumeId,
    pub(crate) record: Name,
    pub(crate) written_at: Millis,
}

impl World {
    /// Returns a PV, followed by its aliases. Deleted ones are included, as they may be attached.
    fn disk_volumes(&self, volume: VolumeId) -> impl Iterator<Item = VolumeId> {
        self.attach_detach.disk_volumes(volume)
    }

    /// Returns the VolumeAttachments of a PV's disk, whichever of its PVs they name.
    pub(crate) fn disk_attachments(
        &self,
        volume: VolumeId,
    ) -> impl Iterator<Item = &VolumeAttachment> {
        self.disk_volumes(volume)
            .flat_map(|volume| self.attachments_of(volume))
    }

    /// Returns `true` if one of a pod's PVs is `volume` or an alias of it.
    pub(crate) fn uses_disk(&self, pod: &Pod, volume: VolumeId) -> bool {
        let mut volumes = pod.volumes.iter().flatten();
        volumes.any(|own| self.disk_volumes(volume).any(|other| other == *own))
    }

    /// Returns the PV through which the disk of `volume` is attached to a node. A node has one
    /// VolumeAttachment per disk, which names the PV of the first pod that needed the disk there.
    pub(crate) fn attached_as(&self, volume: VolumeId, node: NodeId) -> VolumeId {
        let is_on_node = |alias: &VolumeId| {
            let attachment = self.attachment_index(*alias, node);
            attachment.is_ok_and(|index| !self.attachments[index].deleting)
                || !self.attach_detach.scheduled_pods(node, *alias).is_empty()
        };
        let mut aliases = self.disk_volumes(volume).skip(1);
        aliases.find(is_on_node).unwrap_or(volume)
    }
}
