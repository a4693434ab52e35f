//! The contents of the backing volumes, and the writes that have not been flushed to them.

use crate::cluster::api::id::VolumeId;
use crate::names::{Name, NodeId};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The data on a backing volume. It is identified by driver and volume handle, so it outlives
/// PersistentVolumes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct DiskContents {
    pub(crate) driver: Name,
    pub(crate) handle: Arc<str>,
    /// The writes that have reached the disk, oldest first. File contents are not modeled, so each
    /// write is represented only by a name.
    pub(crate) records: Vec<Name>,
    pub(crate) cached: Vec<CachedWrite>,
}

/// A write that is still in a node's page cache.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct CachedWrite {
    pub(crate) node: NodeId,
    pub(crate) volume: VolumeId,
    pub(crate) record: Name,
    pub(crate) written_at: Millis,
}
