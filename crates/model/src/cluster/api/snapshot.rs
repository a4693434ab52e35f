//! The `snapshot.storage.k8s.io/v1` types: VolumeSnapshot and VolumeSnapshotClass.

use super::id::VolumeId;
use super::object::Work;
use super::quantity::Quantity;
use super::rule::Rule;
use super::selector::Term;
use crate::place::Name;
use crate::time::Millis;
use crate::volume::Reclaim;
use alloc::vec::Vec;

/// A VolumeSnapshotClass.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SnapshotClass {
    /// Its name.
    pub name: Name,
    /// Its driver.
    pub driver: Name,
    /// `deletionPolicy`
    pub deletion: Reclaim,
    /// Whether snapshots that name none take it, if their volume is its driver's.
    pub default: bool,
}

/// A VolumeSnapshot as it is written.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SnapshotSpec {
    /// Its namespace, and that of its claim.
    pub namespace: Name,
    /// Its name.
    pub name: Name,
    /// The claim of which it is to be taken.
    pub claim: Name,
    /// Its class; `None`: the driver's default.
    pub class: Option<Name>,
}

/// A VolumeSnapshot with its content.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// What was asked for.
    pub spec: SnapshotSpec,
    /// What the driver keeps, once it has.
    pub taken: Option<Taken>,
    /// `status.readyToUse`
    pub ready: bool,
    /// When the driver will have answered, or the copy is complete.
    pub work: Option<Work>,
    /// Why it is not taken.
    pub refused: Option<Rule>,
    /// `deletionTimestamp`
    pub deleted: Option<Millis>,
    /// Whether the object is gone.
    pub gone: bool,
    /// Whether the driver has deleted what it kept.
    pub erased: bool,
}

/// A volume as it was at a moment.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Taken {
    /// The moment.
    pub at: Millis,
    /// The volume.
    pub volume: VolumeId,
    /// `restoreSize`: what a volume made from it has to hold.
    pub size: Quantity,
    /// Whose it is.
    pub driver: Name,
    /// `volumeMode: Block`
    pub block: bool,
    /// Where the volume was.
    pub places: Option<Vec<Term>>,
    /// What becomes of it with the VolumeSnapshot.
    pub deletion: Reclaim,
    /// What was on the disk. What a machine had only in memory is not in it.
    pub words: Vec<Name>,
}
