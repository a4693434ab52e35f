//! The contents of the backing volumes, and the writes that have not been flushed to them.

use crate::cluster::api::id::VolumeId;
use crate::place::{Name, NodeId};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// What is on a disk. PersistentVolumes come and go; what the driver calls it is the disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Platter {
    pub(crate) driver: Name,
    pub(crate) handle: Arc<str>,
    pub(crate) words: Vec<Name>,
    pub(crate) cached: Vec<Cached>,
}

/// A word that has not reached its disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Cached {
    pub(crate) node: NodeId,
    pub(crate) volume: VolumeId,
    pub(crate) word: Name,
    pub(crate) since: Millis,
}
