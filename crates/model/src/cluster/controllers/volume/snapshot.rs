//! Volume snapshots: the snapshot-controller and the csi-snapshotter sidecar.
//!
//! Source: external-snapshotter `pkg/common-controller` and `pkg/sidecar-controller`.
//!
//! Not modeled:
//! - VolumeSnapshotContents as separate objects. Retained content (`deletionPolicy: Retain`)
//!   therefore cannot be bound to another VolumeSnapshot.
//! - Group snapshots.

use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, SnapshotId, VolumeId};
use crate::cluster::api::object::DriverCall;
use crate::cluster::api::rule::{Rejection, Rule};
use crate::cluster::api::snapshot::{Snapshot, SnapshotClass, SnapshotContent, SnapshotSpec};
use crate::cluster::api::spec::{ClaimSpec, DataSource};
use crate::cluster::controllers::work_queue::WorkQueue;
use crate::cluster::state::world::{EventLog, World, reject};
use crate::names::Name;
use crate::time::Millis;
use crate::volume::ReclaimPolicy;

impl World {
    pub(crate) fn create_snapshot(
        &mut self,
        spec: &SnapshotSpec,
        log: &mut EventLog,
    ) -> Result<(), Rejection> {
        if let Some(old) = self.snapshot_named(&spec.namespace, &spec.name) {
            let refs = ObjectRefs::snapshot(old).with_name(&spec.name);
            return reject(Rule::AlreadyExists, refs);
        }
        let id = SnapshotId(self.snapshots.len() as u32);
        self.snapshots.push(Snapshot {
            spec: spec.clone(),
            content: None,
            ready: false,
            driver_call: None,
            last_error: None,
            deletion_requested_at: None,
            removed: false,
            content_deleted: false,
        });
        let refs = ObjectRefs::snapshot(id);
        self.record_event(log, Actor::User, EventKind::SnapshotCreated, refs);
        Ok(())
    }

    pub(crate) fn delete_snapshot(
        &mut self,
        id: SnapshotId,
        log: &mut EventLog,
    ) -> Result<(), Rejection> {
        let now = self.now;
        let Some(snapshot) = self
            .snapshots
            .get_mut(id.index())
            .filter(|snapshot| !snapshot.removed)
        else {
            return reject(Rule::SnapshotNotFound, ObjectRefs::snapshot(id));
        };
        snapshot.deletion_requested_at.get_or_insert(now);
        let refs = ObjectRefs::snapshot(id);
        self.record_event(log, Actor::User, EventKind::SnapshotTerminating, refs);
        Ok(())
    }

    pub(crate) fn enqueue_snapshots(&self, queue: &mut WorkQueue) {
        for (id, snapshot) in self.snapshots().filter(|(_, snapshot)| !snapshot.removed) {
            let is_steady = snapshot.ready && snapshot.deletion_requested_at.is_none();
            if !is_steady {
                let action = ControllerAction::SyncSnapshot(id);
                queue.add(self.snapshot_sync_at(id), action);
            }
        }
    }

    /// Returns when a snapshot is next synced: to take it, to mark it ready, or to remove it once
    /// no PVC is being restored from it.
    pub(crate) fn snapshot_sync_at(&self, id: SnapshotId) -> Option<Millis> {
        let snapshot = self
            .snapshots
            .get(id.index())
            .filter(|snapshot| !snapshot.removed)?;
        match snapshot.driver_call {
            Some(DriverCall::InFlight(time) | DriverCall::Backoff(time, _)) => Some(time),
            None if snapshot.deletion_requested_at.is_some() => {
                self.claim_restoring_from(id).is_none().then_some(self.now)
            }
            None if snapshot.content.is_some() => None,
            None => {
                let blocker = self.snapshot_blocker(id);
                // Sync to start the snapshot, or to report a new reason why it cannot be taken.
                (blocker.is_none() || blocker != snapshot.last_error).then_some(self.now)
            }
        }
    }

    /// Advances a snapshot by one step. Successive syncs call `CreateSnapshot`, capture the
    /// volume's contents, and mark the snapshot ready once it is uploaded. A Terminating snapshot
    /// is removed when it has no call in flight.
    pub(crate) fn sync_snapshot(&mut self, id: SnapshotId, log: &mut EventLog) {
        let snapshot = &self.snapshots[id.index()];
        let volume = snapshot.content.as_ref().map(|content| content.volume);
        let refs = ObjectRefs::snapshot(id).with_volume(volume);
        match snapshot.driver_call {
            Some(_) if snapshot.content.is_some() => {
                let snapshot = &mut self.snapshots[id.index()];
                snapshot.driver_call = None;
                snapshot.ready = true;
                self.record_event(log, Actor::Snapshotter, EventKind::SnapshotReady, refs);
            }
            Some(_) => self.take_snapshot(id, log),
            None if snapshot.deletion_requested_at.is_some() => self.remove_snapshot(id, log),
            None => {
                let blocker = self.snapshot_blocker(id);
                let end = self.now + self.duration_of(|timings| timings.snapshot);
                let snapshot = &mut self.snapshots[id.index()];
                snapshot.last_error = blocker;
                let (kind, refs) = match blocker {
                    Some(rule) => (EventKind::SnapshotPending, refs.with_rule(rule)),
                    None => {
                        snapshot.driver_call = Some(DriverCall::InFlight(end));
                        (EventKind::CreatingSnapshot, refs)
                    }
                };
                self.record_event(log, Actor::Snapshotter, kind, refs);
            }
        }
    }

    /// Returns the PV of the snapshot's source PVC, once that is bound.
    fn snapshot_source_volume(&self, spec: &SnapshotSpec) -> Result<VolumeId, Rule> {
        let claim = self
            .claim_named(&spec.namespace, &spec.claim)
            .ok_or(Rule::SourceMissing)?;
        let claim = &self.claims[claim.index()];
        claim
            .volume
            .filter(|_| claim.bound)
            .ok_or(Rule::SourceNotReady)
    }

    /// Returns the VolumeSnapshotClass that the snapshot specifies. If it specifies none, returns
    /// the driver's default class, provided that there is exactly one.
    fn snapshot_class(&self, spec: &SnapshotSpec, driver: &Name) -> Option<&SnapshotClass> {
        let mut classes = self.snapshot_classes.iter();
        if let Some(name) = &spec.class {
            return classes.find(|class| class.name == *name);
        }
        let mut defaults = classes.filter(|class| class.is_default && class.driver == *driver);
        match (defaults.next(), defaults.next()) {
            (Some(class), None) => Some(class),
            _ => None,
        }
    }

    /// Returns why a snapshot cannot be taken.
    fn snapshot_blocker(&self, id: SnapshotId) -> Option<Rule> {
        let spec = &self.snapshots[id.index()].spec;
        let volume = match self.snapshot_source_volume(spec) {
            Ok(volume) => volume,
            Err(rule) => return Some(rule),
        };
        let driver = self.driver_of(volume)?;
        let Some(class) = self.snapshot_class(spec, &driver.name) else {
            return Some(Rule::NoSnapshotClass);
        };
        if class.driver != driver.name {
            return Some(Rule::SourceDriverMismatch);
        }
        (!driver.supports_snapshots).then_some(Rule::SnapshotUnsupported)
    }

    /// Takes a snapshot of the volume's current contents, and starts uploading it.
    fn take_snapshot(&mut self, id: SnapshotId, log: &mut EventLog) {
        let spec = &self.snapshots[id.index()].spec;
        let Ok(volume_id) = self.snapshot_source_volume(spec) else {
            return;
        };
        let volume_spec = &self.volumes[volume_id.index()].spec;
        let policy = self
            .snapshot_class(spec, &volume_spec.driver)
            .map(|class| class.deletion_policy);
        let content = SnapshotContent {
            creation_time: self.now,
            volume: volume_id,
            size: volume_spec.size.clone(),
            driver: volume_spec.driver.clone(),
            block: volume_spec.block,
            topology: volume_spec.node_affinity.clone(),
            deletion_policy: policy.unwrap_or(ReclaimPolicy::Delete),
            records: self.contents(volume_id).to_vec(),
        };

        let end = self.now + self.duration_of(|timings| timings.snapshot_ready);
        let snapshot = &mut self.snapshots[id.index()];
        snapshot.content = Some(content);
        snapshot.driver_call = Some(DriverCall::InFlight(end));
        let refs = ObjectRefs::snapshot(id).with_volume(Some(volume_id));
        self.record_event(log, Actor::Snapshotter, EventKind::SnapshotTaken, refs);
    }

    fn remove_snapshot(&mut self, id: SnapshotId, log: &mut EventLog) {
        let snapshot = &mut self.snapshots[id.index()];
        snapshot.removed = true;
        snapshot.ready = false;
        let policy = snapshot
            .content
            .as_ref()
            .map(|content| content.deletion_policy);
        snapshot.content_deleted = policy == Some(ReclaimPolicy::Delete);
        let kind = match policy {
            Some(ReclaimPolicy::Delete) => EventKind::SnapshotContentDeleted,
            Some(ReclaimPolicy::Retain) => EventKind::SnapshotContentRetained,
            None => EventKind::SnapshotDeleted,
        };
        self.record_event(log, Actor::Snapshotter, kind, ObjectRefs::snapshot(id));
    }

    /// Returns a PVC that is still waiting to be restored from the snapshot.
    pub(crate) fn claim_restoring_from(&self, id: SnapshotId) -> Option<ClaimId> {
        let spec = &self.snapshots[id.index()].spec;
        let source = Some(DataSource::Snapshot(spec.name.clone()));
        let uses_snapshot =
            |claim: &ClaimSpec| claim.data_source == source && claim.namespace == spec.namespace;
        self.claims()
            .find(|(_, claim)| !claim.removed && !claim.bound && uses_snapshot(&claim.spec))
            .map(|(id, _)| id)
    }

    /// Returns `true` if the driver still has a snapshot of the volume.
    pub(crate) fn has_snapshots(&self, volume: VolumeId) -> bool {
        let is_of_volume = |content: &SnapshotContent| content.volume == volume;
        self.snapshots.iter().any(|snapshot| {
            !snapshot.content_deleted && snapshot.content.as_ref().is_some_and(is_of_volume)
        })
    }
}
