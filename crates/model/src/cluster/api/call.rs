//! Attach and detach calls from the attach/detach controller to a CSI driver.

use super::id::VolumeId;
use super::timings::Timings;
use crate::names::NodeId;
use crate::time::Timing;

/// The kind of operation on a volume and a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum OperationKind {
    /// `ControllerPublishVolume`, requested through a VolumeAttachment.
    Attach,
    /// `ControllerUnpublishVolume`.
    Detach,
}

impl OperationKind {
    /// Returns how long the call takes.
    pub(crate) const fn duration(self, timings: &Timings) -> Timing {
        match self {
            OperationKind::Attach => timings.attach,
            OperationKind::Detach => timings.detach,
        }
    }
}

/// An attach or detach call in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AttachOperation {
    /// Whether this is an attach or a detach.
    pub kind: OperationKind,
    /// The volume.
    pub volume: VolumeId,
    /// The node.
    pub node: NodeId,
    /// For a detach, whether to read the Node again first and fail if `status.volumesInUse` still
    /// lists the volume. The check passes if the Node has been deleted.
    pub verify_safe_to_detach: bool,
    /// For a detach, why the volume is detached although the node may still use it.
    pub forced: Option<ForceDetachReason>,
    /// Whether the volume's access modes allow it to be attached to several nodes at once.
    pub(crate) multi_attach_allowed: bool,
}

/// The reason why a volume is detached from a node that has not confirmed the unmount.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ForceDetachReason {
    /// The node is NotReady and the six-minute timeout has expired.
    Timeout,
    /// The node has the out-of-service taint.
    OutOfService,
}
