//! Operations that can be made to fail repeatedly, and their retry intervals.

use super::event::ObjectRefs;
use super::id::{ClaimId, PodId, VolumeId};
use crate::names::NodeId;
use crate::time::Timing;

/// An operation that can fail repeatedly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Operation {
    /// Scheduling a pod.
    Schedule(PodId),
    /// Provisioning or binding a volume for a PVC.
    Provision(ClaimId),
    /// Provisioning a volume for a PVC. Unlike with [`Operation::Provision`], the PVC can still
    /// bind to an existing PV while this fails.
    CreateVolume(ClaimId),
    /// Expanding the backing volume or filesystem of a PVC.
    Expand(ClaimId),
    /// Attaching a volume to this node.
    Attach(VolumeId, NodeId),
    /// Detaching a volume from any node.
    Detach(VolumeId),
    /// Mounting the volumes of a pod.
    Mount(PodId),
    /// Starting the containers of a pod.
    Start(PodId),
    /// Unmounting the volumes of a pod.
    Unmount(PodId),
    /// Removing a finalizer from a pod.
    FinalizePod(PodId),
    /// Removing a finalizer from a PVC.
    FinalizeClaim(ClaimId),
    /// Removing a finalizer from a PV.
    FinalizeVolume(VolumeId),
}

impl Operation {
    /// Returns the earliest, typical and latest time until the next retry, counted from when the
    /// cause of the failure is fixed. The latest time is the maximum backoff of the component that
    /// retries the operation.
    pub(crate) const fn backoff(self) -> Timing {
        match self {
            // `podMaxBackoffSeconds` of the scheduler
            Operation::Schedule(_) => Timing::secs(0, 5, 10),
            // `--retry-interval-start` of the external-provisioner
            Operation::CreateVolume(_) => Timing::secs(0, 1, 1),
            // `--retry-interval-max` of the CSI sidecars, and the kubelet's maximum backoff for
            // images and containers
            Operation::Provision(_)
            | Operation::Expand(_)
            | Operation::Attach(..)
            | Operation::Detach(_)
            | Operation::Start(_) => Timing::secs(0, 150, 300),
            // `pkg/util/goroutinemap/exponentialbackoff`
            Operation::Mount(_) | Operation::Unmount(_) => Timing::secs(0, 61, 122),
            // An estimate.
            Operation::FinalizePod(_)
            | Operation::FinalizeClaim(_)
            | Operation::FinalizeVolume(_) => Timing::secs(1, 5, 30),
        }
    }

    /// Returns references to this operation and the objects that it acts on.
    pub(crate) fn object_refs(self) -> ObjectRefs {
        let refs = match self {
            Operation::Schedule(pod)
            | Operation::Mount(pod)
            | Operation::Start(pod)
            | Operation::Unmount(pod)
            | Operation::FinalizePod(pod) => ObjectRefs::pod(pod),
            Operation::Provision(claim)
            | Operation::CreateVolume(claim)
            | Operation::Expand(claim)
            | Operation::FinalizeClaim(claim) => ObjectRefs::claim(claim),
            Operation::Attach(volume, node) => ObjectRefs::volume(volume).with_node(Some(node)),
            Operation::Detach(volume) | Operation::FinalizeVolume(volume) => {
                ObjectRefs::volume(volume)
            }
        };
        ObjectRefs {
            operation: Some(self),
            ..refs
        }
    }
}
