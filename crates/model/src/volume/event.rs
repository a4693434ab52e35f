//! The events of the volume model.
//!
//! A pod is *unconfirmed* if its volume was force-detached while it was mounted. The pod may still
//! be running and writing, because its node has not reported that it stopped.

use super::persistent::VolumeId;
use super::spec::{ClaimId, ClaimSpec, ClassId};
use crate::names::{Name, NodeId, Zone};

/// Something that happened in the cluster.
///
/// Events refer to objects by ID. An ID can be looked up in the [`World`](super::World) even after
/// its object has been deleted.
#[derive(Clone, Debug, PartialEq, Eq, Hash, strum::EnumCount)]
pub enum Event {
    /// A PVC was created.
    ClaimCreated {
        /// The PVC.
        claim: ClaimId,
        /// The PVC's spec.
        spec: ClaimSpec,
        /// The PVC's StorageClass.
        class: ClassId,
    },
    /// The PVC is waiting for its first consumer, so nothing is provisioned yet. Never emitted for
    /// an `Immediate` StorageClass.
    WaitForFirstConsumer {
        /// The PVC.
        claim: ClaimId,
    },
    /// A volume was provisioned for a PVC and bound to it.
    Provisioned {
        /// The volume.
        volume: VolumeId,
        /// The PVC.
        claim: ClaimId,
        /// The volume's zone, which never changes.
        zone: Option<Zone>,
    },
    /// The volume was attached to a node.
    Attached {
        /// The volume.
        volume: VolumeId,
        /// The node.
        node: NodeId,
    },
    /// The volume was already attached to the node, so nothing changed.
    AlreadyAttached {
        /// The volume.
        volume: VolumeId,
        /// The node.
        node: NodeId,
    },
    /// The volume was mounted into a pod.
    Mounted {
        /// The volume.
        volume: VolumeId,
        /// The node.
        node: NodeId,
        /// The pod.
        pod: Name,
        /// The number of other pods on this node that have it mounted.
        other_pods: u32,
    },
    /// The volume was already mounted into the pod, so nothing changed.
    AlreadyMounted {
        /// The volume.
        volume: VolumeId,
        /// The node.
        node: NodeId,
        /// The pod.
        pod: Name,
    },
    /// This pod and an unconfirmed pod may both be writing, although the access mode forbids it.
    /// This happens only after a force detach.
    ConcurrentWritersPossible {
        /// The volume.
        volume: VolumeId,
        /// The pod that just mounted the volume.
        pod: Name,
        /// The number of unconfirmed pods that may also be writing.
        conflicts: u32,
    },
    /// The node of an unconfirmed pod reported its state, so the pod is no longer unconfirmed.
    PodConfirmed {
        /// The volume.
        volume: VolumeId,
        /// The node.
        node: NodeId,
        /// The pod.
        pod: Name,
    },
    /// The volume was unmounted from a pod.
    Unmounted {
        /// The volume.
        volume: VolumeId,
        /// The node.
        node: NodeId,
        /// The pod.
        pod: Name,
    },
    /// An unmount had no effect, because the volume was not mounted into the specified pod (or into
    /// any pod, if none was specified).
    NothingMounted {
        /// The PVC.
        claim: ClaimId,
    },
    /// The volume was detached from a node.
    Detached {
        /// The volume.
        volume: VolumeId,
        /// The node.
        node: NodeId,
    },
    /// The volume was detached from a node that did not confirm the unmount.
    ForceDetached {
        /// The volume.
        volume: VolumeId,
        /// The node.
        node: NodeId,
    },
    /// A pod that had the volume mounted was not confirmed to have stopped.
    PodUnconfirmed {
        /// The volume.
        volume: VolumeId,
        /// The node.
        node: NodeId,
        /// The pod.
        pod: Name,
    },
    /// A detach had no effect, because the volume was not attached to the specified node (or to any
    /// node, if none was specified).
    NothingAttached {
        /// The volume.
        volume: VolumeId,
    },
    /// The PVC was marked for deletion, but pods still use it. Emitted again for each repeated
    /// request.
    ClaimTerminating {
        /// The PVC.
        claim: ClaimId,
        /// The number of pods that use it.
        pods: u32,
    },
    /// The PVC was removed.
    ClaimDeleted {
        /// The PVC.
        claim: ClaimId,
    },
    /// The PV became Released, because its PVC was removed. A `Retain` volume stays in this phase.
    Released {
        /// The volume.
        volume: VolumeId,
    },
    /// The volume was deleted, along with its data. Never emitted for a `Retain` volume.
    VolumeDeleted {
        /// The volume.
        volume: VolumeId,
    },
}
