//! PersistentVolumes, their attachments and their mounts.
//!
//! A pod is *unconfirmed* if it may still be writing after a force detach (see
//! [`Volume::unconfirmed`]).

use super::spec::{AccessMode, ClaimId, ClassId, ReclaimPolicy};
use crate::id::ids;
use crate::names::{Name, NodeId, Zone};
use alloc::vec::Vec;

ids! {
    /// The ID of a PV. IDs are never reused.
    VolumeId;
}

/// A PersistentVolume. It stays in the state after it is deleted, so that past events can still
/// refer to it.
///
/// Its zone never changes, because a disk cannot move between zones.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Volume {
    /// The PV's name: `pv-1`, `pv-2` and so on, in provisioning order.
    pub name: Name,
    /// The StorageClass that provisioned it.
    pub class: ClassId,
    /// The size in GiB.
    pub size_gib: u32,
    /// The access mode.
    pub mode: AccessMode,
    /// The zone in which it was provisioned, or `None` if it is accessible from every zone.
    pub zone: Option<Zone>,
    /// What happens to the volume when its PVC is deleted.
    pub reclaim: ReclaimPolicy,
    /// The PV's phase.
    pub phase: VolumePhase,
    /// The nodes to which the volume is attached, sorted by node.
    pub attachments: Vec<Attachment>,
    /// The pods that were not confirmed to have stopped before a force detach, and may still be
    /// writing. Sorted by node and then name.
    pub unconfirmed: Vec<PodRef>,
}

/// The phase of a PV.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VolumePhase {
    /// The PV is bound to a PVC.
    Bound {
        /// The PVC.
        claim: ClaimId,
    },
    /// The PVC has been deleted. A `Retain` volume now waits for an administrator, and a `Delete`
    /// volume for its last detach.
    Released {
        /// The PVC to which it was bound. A new PVC with the same name is a different object.
        from: ClaimId,
    },
    /// The volume has been deleted, along with its data.
    Deleted,
}

/// The state of a volume on one node, combining the VolumeAttachment and the kubelet's mounts.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Attachment {
    /// The node.
    pub node: NodeId,
    /// The pods on the node that have the volume mounted, sorted by name (`web-2` before `web-10`).
    /// In this model, a pod is just a name on a node.
    pub pods: Vec<Name>,
}

/// A pod on a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PodRef {
    /// The node.
    pub node: NodeId,
    /// The pod's name.
    pub pod: Name,
}

impl Volume {
    /// Returns `true` if the volume has not been deleted.
    #[must_use]
    pub fn exists(&self) -> bool {
        self.phase != VolumePhase::Deleted
    }

    /// Returns the attachment to a node.
    #[must_use]
    pub fn attachment_on(&self, node: NodeId) -> Option<&Attachment> {
        self.attachments
            .iter()
            .find(|attachment| attachment.node == node)
    }

    /// Returns the number of pods that have the volume mounted, across all nodes. Unconfirmed pods
    /// are not counted.
    #[must_use]
    pub fn mount_count(&self) -> usize {
        self.attachments
            .iter()
            .map(|attachment| attachment.pods.len())
            .sum()
    }

    /// Returns the unconfirmed pods that the access mode forbids from writing at the same time as a
    /// pod on `node`.
    ///
    /// Multi-node modes allow multiple writers, so they have no conflicts. Pods on the same node
    /// conflict only under `ReadWriteOncePod`.
    pub fn conflicting_pods(&self, node: NodeId) -> impl Iterator<Item = &PodRef> {
        let mode = self.mode;
        let conflicts = move |other: &&PodRef| match mode {
            AccessMode::ReadWriteOnce => other.node != node,
            AccessMode::ReadWriteOncePod => true,
            AccessMode::ReadOnlyMany | AccessMode::ReadWriteMany => false,
        };
        self.unconfirmed.iter().filter(conflicts)
    }

    /// Returns `true` if two pods may be writing now, although the access mode forbids it.
    #[must_use]
    pub fn may_have_concurrent_writers(&self) -> bool {
        self.attachments
            .iter()
            .filter(|attachment| !attachment.pods.is_empty())
            .any(|attachment| self.conflicting_pods(attachment.node).next().is_some())
    }

    /// Returns the unconfirmed pods that may be writing to block storage at the same time as a pod
    /// on another node, which corrupts the data. Two writers do not corrupt it on the same node,
    /// where they share a kernel, or on a file server, which orders the writes of its clients.
    pub fn rival_writers(&self) -> impl Iterator<Item = &PodRef> {
        self.unconfirmed.iter().filter(|pod| {
            let mut others = self.attachments.iter().filter(|it| it.node != pod.node);
            !self.mode.is_multi_attach_allowed() && others.any(|it| !it.pods.is_empty())
        })
    }
}
