//! Attach and detach calls from the attach/detach controller to a CSI driver.

use super::id::VolumeId;
use super::timings::Timings;
use crate::place::NodeId;
use crate::time::Timing;

/// The kind of operation on a volume and a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// `ControllerPublishVolume`, requested through a VolumeAttachment.
    Attach,
    /// `ControllerUnpublishVolume`.
    Detach,
}

impl Kind {
    /// Returns how long the call takes.
    pub(crate) const fn takes(self, timings: &Timings) -> Timing {
        match self {
            Kind::Attach => timings.attach,
            Kind::Detach => timings.detach,
        }
    }
}

/// An attach or detach call in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Call {
    /// Whether this is an attach or a detach.
    pub kind: Kind,
    /// The volume.
    pub volume: VolumeId,
    /// The node.
    pub node: NodeId,
    /// For a detach, whether to read the Node again first and fail if `status.volumesInUse` still
    /// lists the volume. The check passes if the Node has been deleted.
    pub verify: bool,
    /// For a detach, why the volume is detached although the node may still use it.
    pub forced: Option<Forced>,
    pub(crate) many_nodes: bool,
}

/// The reason why a volume is detached from a node that has not confirmed the unmount.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Forced {
    /// The node is NotReady and the six-minute timeout has expired.
    Timeout,
    /// The node has the out-of-service taint.
    OutOfService,
}
