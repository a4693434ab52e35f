//! Numbers for the things of one world. They are never reused: what is made again under the same
//! name is another thing.

use crate::id::ids;

ids! {
    /// A PersistentVolume.
    VolumeId;
    /// A PersistentVolumeClaim.
    ClaimId;
    /// A pod.
    PodId;
    /// A StorageClass.
    ClassId;
    /// A VolumeSnapshot.
    SnapshotId;
    /// A Deployment or a StatefulSet.
    WorkloadId;
}
