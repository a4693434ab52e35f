//! The `snapshot.storage.k8s.io/v1` types: VolumeSnapshot and VolumeSnapshotClass.

use super::id::VolumeId;
use super::object::DriverCall;
use super::quantity::Quantity;
use super::rule::Rule;
use super::selector::NodeSelectorTerm;
use crate::names::Name;
use crate::time::Millis;
use crate::volume::ReclaimPolicy;
use alloc::vec::Vec;

/// A VolumeSnapshotClass.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SnapshotClass {
    /// The name of the class.
    pub name: Name,
    /// The CSI driver.
    pub driver: Name,
    /// `deletionPolicy`
    pub deletion_policy: ReclaimPolicy,
    /// Whether this is the default class for snapshots of the driver's volumes.
    pub is_default: bool,
}

/// The spec of a VolumeSnapshot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SnapshotSpec {
    /// The namespace of the snapshot and its source PVC.
    pub namespace: Name,
    /// The name of the snapshot.
    pub name: Name,
    /// The source PVC.
    pub claim: Name,
    /// The VolumeSnapshotClass, or `None` for the driver's default.
    pub class: Option<Name>,
}

/// A VolumeSnapshot and its content.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The snapshot's spec.
    pub spec: SnapshotSpec,
    /// The content in the storage backend, once the snapshot has been cut.
    pub content: Option<SnapshotContent>,
    /// `status.readyToUse`
    pub ready: bool,
    /// The driver call or upload in progress.
    pub driver_call: Option<DriverCall>,
    /// Why the snapshot cannot be taken.
    pub last_error: Option<Rule>,
    /// `deletionTimestamp`
    pub deletion_requested_at: Option<Millis>,
    /// Whether the VolumeSnapshot has been removed from the API.
    pub removed: bool,
    /// Whether the driver has deleted the content.
    pub content_deleted: bool,
}

/// A point-in-time copy of a volume.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SnapshotContent {
    /// When the snapshot was cut.
    pub creation_time: Millis,
    /// The source volume.
    pub volume: VolumeId,
    /// `restoreSize`: the minimum size of a volume restored from the snapshot.
    pub size: Quantity,
    /// The CSI driver that holds the snapshot.
    pub driver: Name,
    /// `volumeMode: Block`
    pub block: bool,
    /// The node affinity of the source volume.
    pub topology: Option<Vec<NodeSelectorTerm>>,
    /// What happens to the content when the VolumeSnapshot is deleted.
    pub deletion_policy: ReclaimPolicy,
    /// The data that was on disk, with one record per write. Unflushed writes are not included.
    pub records: Vec<Name>,
}
