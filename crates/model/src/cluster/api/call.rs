//! Attach and detach calls from the attach/detach controller to a CSI driver.

use super::id::VolumeId;
use super::timings::Timings;
use crate::place::NodeId;
use crate::time::Timing;

/// What is done with a volume and a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// `ControllerPublishVolume`, by way of a VolumeAttachment.
    Attach,
    /// `ControllerUnpublishVolume`.
    Detach,
}

impl Kind {
    /// How long the call takes.
    pub(crate) const fn takes(self, timings: &Timings) -> Timing {
        match self {
            Kind::Attach => timings.attach,
            Kind::Detach => timings.detach,
        }
    }
}

/// A call that is under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Call {
    /// Attach or detach.
    pub kind: Kind,
    /// The volume.
    pub volume: VolumeId,
    /// The node.
    pub node: NodeId,
    /// Only of a detach: whether the Node is read once more first, and the call refused if its
    /// `status.volumesInUse` still has the volume. A Node that is gone refuses nothing.
    pub verify: bool,
    /// Only of a detach: why one that the node may still use is detached all the same.
    pub forced: Option<Forced>,
    pub(crate) many_nodes: bool,
}

/// Why a volume is taken from a node that did not say that it let go.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Forced {
    /// Six minutes are over and the node is not Ready.
    Timeout,
    /// The node is said to be out of service.
    OutOfService,
}
