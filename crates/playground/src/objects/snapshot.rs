//! VolumeSnapshots, and the VolumeSnapshotContents that are to them what a PV is to a PVC.
//!
//! Source: external-snapshotter v8 `client/apis/volumesnapshot/v1/types.go`.

use super::ResourceExt;
use serde_json::Value;

/// The name of the VolumeSnapshotClass, in a VolumeSnapshot or a VolumeSnapshotContent.
pub(crate) const CLASS_NAME: &str = "/spec/volumeSnapshotClassName";
/// The UID of the VolumeSnapshot that a VolumeSnapshotContent is bound to.
pub(crate) const SNAPSHOT_UID: &str = "/spec/volumeSnapshotRef/uid";

/// Reads a VolumeSnapshot or a VolumeSnapshotContent.
pub(crate) trait SnapshotExt: ResourceExt {
    /// Returns the name of a snapshot's VolumeSnapshotContent, once it is bound.
    fn content_name(&self) -> Option<&str> {
        self.at("/status/boundVolumeSnapshotContentName").as_str()
    }

    /// Returns the driver's handle for a VolumeSnapshotContent, or `""` until the content is ready.
    fn snapshot_handle(&self) -> &str {
        self.text("/status/snapshotHandle")
    }

    /// Returns whether a VolumeSnapshotContent has the `deletionPolicy` `Delete`: it is deleted
    /// with its snapshot, and its data is deleted with it.
    fn is_deleted_with_snapshot(&self) -> bool {
        self.text("/spec/deletionPolicy") == "Delete"
    }
}

impl SnapshotExt for Value {}
