//! Operations that can be made to fail repeatedly, and their retry intervals.

use super::event::About;
use super::id::{ClaimId, PodId, VolumeId};
use crate::place::NodeId;
use crate::time::Timing;

/// Something that a component has to do, and that can fail again and again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    /// Finding a node for a pod.
    Schedule(PodId),
    /// Getting a claim a volume, be it made or found.
    Provision(ClaimId),
    /// Making its disk or its file system larger.
    Expand(ClaimId),
    /// Attaching a volume to this node.
    Attach(VolumeId, NodeId),
    /// Detaching it from any.
    Detach(VolumeId),
    /// Mounting the volumes of a pod.
    Mount(PodId),
    /// Starting its containers.
    Start(PodId),
    /// Unmounting its volumes.
    Unmount(PodId),
    /// Taking a finalizer from a pod.
    FinalizePod(PodId),
    /// From a claim.
    FinalizeClaim(ClaimId),
    /// From a volume.
    FinalizeVolume(VolumeId),
}

impl Operation {
    /// From a repair until the next try: anywhere in the longest back-off of whoever tries.
    pub(crate) const fn back_off(self) -> Timing {
        match self {
            // `podMaxBackoffSeconds` of the scheduler
            Operation::Schedule(_) => Timing::secs(0, 5, 10),
            // `--retry-interval-max` of the CSI sidecars; the kubelet's for images and containers
            Operation::Provision(_)
            | Operation::Expand(_)
            | Operation::Attach(..)
            | Operation::Detach(_)
            | Operation::Start(_) => Timing::secs(0, 150, 300),
            // `pkg/util/goroutinemap/exponentialbackoff`
            Operation::Mount(_) | Operation::Unmount(_) => Timing::secs(0, 61, 122),
            // Assumed.
            Operation::FinalizePod(_) | Operation::FinalizeClaim(_) | Operation::FinalizeVolume(_) => {
                Timing::secs(1, 5, 30)
            }
        }
    }

    pub(crate) fn about(self) -> About {
        let about = match self {
            Operation::Schedule(pod)
            | Operation::Mount(pod)
            | Operation::Start(pod)
            | Operation::Unmount(pod)
            | Operation::FinalizePod(pod) => About::pod(pod),
            Operation::Provision(claim) | Operation::Expand(claim) | Operation::FinalizeClaim(claim) => {
                About::claim(claim)
            }
            Operation::Attach(volume, node) => About::volume(volume).on(Some(node)),
            Operation::Detach(volume) | Operation::FinalizeVolume(volume) => About::volume(volume),
        };
        About { operation: Some(self), ..about }
    }
}
