//! IDs of the objects in one cluster. They are never reused, so an object recreated with the same
//! name has a new ID.

use crate::id::ids;

ids! {
    /// The ID of a PersistentVolume.
    VolumeId;
    /// The ID of a PersistentVolumeClaim.
    ClaimId;
    /// The ID of a pod.
    PodId;
    /// The ID of a StorageClass.
    ClassId;
    /// The ID of a Deployment or a StatefulSet.
    WorkloadId;
}
