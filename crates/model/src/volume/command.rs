//! The commands of the volume model.

use super::spec::{ClaimId, ClaimSpec};
use crate::names::{Name, NodeId};

/// One step of the volume lifecycle. In this model, the user performs every step.
///
/// A pod is *unconfirmed* if its volume was force-detached before the pod was known to have
/// stopped.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Creates a PVC. With an `Immediate` StorageClass, its volume is provisioned right away.
    CreateClaim(ClaimSpec),
    /// Attaches the PVC's volume to a node (`ControllerPublishVolume`). If the PVC is waiting for
    /// its first consumer, the volume is first provisioned in the node's zone.
    Attach {
        /// The PVC.
        claim: ClaimId,
        /// The node.
        node: NodeId,
    },
    /// Mounts the volume into a pod on a node (`NodePublishVolume`).
    Mount {
        /// The PVC.
        claim: ClaimId,
        /// The node.
        node: NodeId,
        /// The pod.
        pod: Name,
    },
    /// Unmounts the volume from one pod (`NodeUnpublishVolume`). For an unconfirmed pod, this
    /// confirms that it has stopped.
    Unmount {
        /// The PVC.
        claim: ClaimId,
        /// The node.
        node: NodeId,
        /// The pod.
        pod: Name,
    },
    /// Unmounts the volume from all pods, except unconfirmed ones, whose node is unreachable.
    UnmountAll {
        /// The PVC.
        claim: ClaimId,
    },
    /// Detaches the volume from one node or all nodes (`ControllerUnpublishVolume`, whose node is
    /// also optional).
    Detach {
        /// The PVC. It may already be deleted, as long as its volume is still attached.
        claim: ClaimId,
        /// The node, or `None` for all nodes.
        node: Option<NodeId>,
    },
    /// Detaches the volume without waiting for the node to confirm that the pods have stopped.
    ForceDetach {
        /// The PVC. It may already be deleted, as long as its volume is still attached.
        claim: ClaimId,
        /// The node, or `None` for all nodes.
        node: Option<NodeId>,
    },
    /// Deletes the PVC.
    DeleteClaim {
        /// The PVC.
        claim: ClaimId,
    },
}
