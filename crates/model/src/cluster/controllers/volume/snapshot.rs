//! Volume snapshots: the snapshot-controller and the csi-snapshotter sidecar.
//!
//! Source: external-snapshotter `pkg/common-controller` and `pkg/sidecar-controller`.
//!
//! Not modeled: VolumeSnapshotContents as separate objects, so a retained content
//! (`deletionPolicy: Retain`) cannot be bound to another VolumeSnapshot manually; group snapshots.

use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{ClaimId, SnapshotId, VolumeId};
use crate::cluster::api::object::Work;
use crate::cluster::api::rule::{Refusal, Rule};
use crate::cluster::api::snapshot::{Snapshot, SnapshotClass, SnapshotSpec, Taken};
use crate::cluster::api::spec::{ClaimSpec, Source};
use crate::cluster::controllers::work_queue::Plans;
use crate::cluster::state::world::{Log, World, refuse};
use crate::place::Name;
use crate::time::Millis;
use crate::volume::Reclaim;

impl World {
    pub(crate) fn create_snapshot(&mut self, spec: &SnapshotSpec, log: &mut Log) -> Result<(), Refusal> {
        if let Some(old) = self.snapshot_named(&spec.namespace, &spec.name) {
            return refuse(Rule::NameTaken, About { name: Some(spec.name.clone()), ..About::snapshot(old) });
        }
        let id = SnapshotId(self.snapshots.len() as u32);
        self.snapshots.push(Snapshot {
            spec: spec.clone(),
            taken: None,
            ready: false,
            work: None,
            refused: None,
            deleted: None,
            gone: false,
            erased: false,
        });
        self.tell(log, Actor::Person, What::SnapshotCreated, About::snapshot(id));
        Ok(())
    }

    pub(crate) fn delete_snapshot(&mut self, id: SnapshotId, log: &mut Log) -> Result<(), Refusal> {
        let now = self.now;
        let Some(snapshot) = self.snapshots.get_mut(id.index()).filter(|snapshot| !snapshot.gone) else {
            return refuse(Rule::UnknownSnapshot, About::snapshot(id));
        };
        snapshot.deleted.get_or_insert(now);
        self.tell(log, Actor::Person, What::SnapshotTerminating, About::snapshot(id));
        Ok(())
    }

    pub(crate) fn plan_snapshots(&self, plans: &mut Plans) {
        for (id, snapshot) in self.snapshots().filter(|(_, snapshot)| !snapshot.gone) {
            let quiet = snapshot.ready && snapshot.deleted.is_none();
            if !quiet {
                plans.add(self.when_snap(id), Move::Snap(id));
            }
        }
    }

    /// Returns when a snapshot is next synced: to cut it, to mark it ready, or to remove it once no
    /// PVC is being restored from it.
    pub(crate) fn when_snap(&self, id: SnapshotId) -> Option<Millis> {
        let snapshot = self.snapshots.get(id.index()).filter(|snapshot| !snapshot.gone)?;
        match snapshot.work {
            Some(Work::Asked(at) | Work::Again(at, _)) => Some(at),
            None if snapshot.deleted.is_some() => self.restored_from(id).is_none().then_some(self.now),
            None if snapshot.taken.is_some() => None,
            None => {
                let waits = self.snapshot_waits(id);
                (waits.is_none() || waits != snapshot.refused).then_some(self.now)
            }
        }
    }

    pub(crate) fn snap(&mut self, id: SnapshotId, log: &mut Log) {
        let snapshot = &self.snapshots[id.index()];
        let (work, taken) = (snapshot.work, snapshot.taken.is_some());
        let about = About::snapshot(id).of(snapshot.taken.as_ref().map(|taken| taken.volume));
        match work {
            Some(_) if taken => {
                let snapshot = &mut self.snapshots[id.index()];
                (snapshot.work, snapshot.ready) = (None, true);
                self.tell(log, Actor::Snapshotter, What::SnapshotReady, about);
            }
            Some(_) => self.take_snapshot(id, log),
            None if snapshot.deleted.is_some() => self.end_snapshot(id, log),
            None => {
                let waits = self.snapshot_waits(id);
                let end = self.now + self.takes(|timings| timings.snapshot);
                let snapshot = &mut self.snapshots[id.index()];
                snapshot.refused = waits;
                match waits {
                    Some(rule) => {
                        self.tell(log, Actor::Snapshotter, What::SnapshotWaits, about.by(rule));
                    }
                    None => {
                        snapshot.work = Some(Work::Asked(end));
                        self.tell(log, Actor::Snapshotter, What::Snapping, about);
                    }
                }
            }
        }
    }

    /// Returns the PV of the snapshot's source PVC, once that is bound.
    fn snapped(&self, spec: &SnapshotSpec) -> Result<VolumeId, Rule> {
        let claim = self.claim_named(&spec.namespace, &spec.claim).ok_or(Rule::SourceMissing)?;
        let claim = &self.claims[claim.index()];
        claim.volume.filter(|_| claim.bound).ok_or(Rule::SourceNotReady)
    }

    /// Returns the class that the snapshot names, or else the driver's only default class.
    fn snapshot_class(&self, spec: &SnapshotSpec, driver: &Name) -> Option<&SnapshotClass> {
        let mut classes = self.snapshot_classes.iter();
        if let Some(name) = &spec.class {
            return classes.find(|class| class.name == *name);
        }
        let mut defaults = classes.filter(|class| class.default && class.driver == *driver);
        defaults.next().filter(|_| defaults.next().is_none())
    }

    /// Returns why a snapshot cannot be taken.
    fn snapshot_waits(&self, id: SnapshotId) -> Option<Rule> {
        let spec = &self.snapshots[id.index()].spec;
        let volume = match self.snapped(spec) {
            Ok(volume) => volume,
            Err(rule) => return Some(rule),
        };
        let driver = self.driver_of(volume)?;
        let Some(class) = self.snapshot_class(spec, &driver.name) else {
            return Some(Rule::NoSnapshotClass);
        };
        if class.driver != driver.name {
            return Some(Rule::OtherDriver);
        }
        (!driver.snapshots).then_some(Rule::SnapshotUnsupported)
    }

    fn take_snapshot(&mut self, id: SnapshotId, log: &mut Log) {
        let spec = &self.snapshots[id.index()].spec;
        let Ok(at) = self.snapped(spec) else { return };
        let found = &self.volumes[at.index()].spec;
        let deletion = self.snapshot_class(spec, &found.driver).map(|class| class.deletion);
        let taken = Taken {
            at: self.now,
            volume: at,
            size: found.size.clone(),
            driver: found.driver.clone(),
            block: found.block,
            places: found.affinity.clone(),
            deletion: deletion.unwrap_or(Reclaim::Delete),
            words: self.contents(at).to_vec(),
        };
        let end = self.now + self.takes(|timings| timings.snapshot_ready);
        let snapshot = &mut self.snapshots[id.index()];
        (snapshot.taken, snapshot.work) = (Some(taken), Some(Work::Asked(end)));
        self.tell(log, Actor::Snapshotter, What::SnapshotTaken, About::snapshot(id).of(Some(at)));
    }

    fn end_snapshot(&mut self, id: SnapshotId, log: &mut Log) {
        let snapshot = &mut self.snapshots[id.index()];
        (snapshot.gone, snapshot.ready) = (true, false);
        let deletion = snapshot.taken.as_ref().map(|taken| taken.deletion);
        snapshot.erased = deletion == Some(Reclaim::Delete);
        let what = match deletion {
            Some(Reclaim::Delete) => What::SnapshotErased,
            Some(Reclaim::Retain) => What::SnapshotKept,
            None => What::SnapshotGone,
        };
        self.tell(log, Actor::Snapshotter, what, About::snapshot(id));
    }

    /// Returns a PVC that is still waiting to be restored from the snapshot.
    pub(crate) fn restored_from(&self, id: SnapshotId) -> Option<ClaimId> {
        let spec = &self.snapshots[id.index()].spec;
        let takes = |claim: &ClaimSpec| {
            let from = matches!(&claim.source, Some(Source::Snapshot(name)) if *name == spec.name);
            from && claim.namespace == spec.namespace
        };
        let mut waiting = self.claims().filter(|(_, claim)| !claim.gone && !claim.bound);
        waiting.find(|(_, claim)| takes(&claim.spec)).map(|(id, _)| id)
    }

    /// Returns `true` if the driver still has a snapshot of the volume.
    pub(crate) fn has_snapshots(&self, volume: VolumeId) -> bool {
        let of = |taken: &Taken| taken.volume == volume;
        self.snapshots.iter().any(|snapshot| !snapshot.erased && snapshot.taken.as_ref().is_some_and(of))
    }
}
