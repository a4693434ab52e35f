//! Tracks which pods could write to a volume and when.
//!
//! Only a block device can be damaged, because each node caches its filesystem and assumes that no
//! other node changes it. Damage occurs if two nodes write to the device, or if it is detached
//! while a pod writes to it. A file server orders the writes of its clients, whatever the access
//! mode of the PV.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::api::object::{Volume, WriteSession};
use crate::cluster::api::spec::MultiNodeSupport;
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::{EventLog, World};
use crate::names::{Name, NodeId};
use crate::volume::AccessMode;
use alloc::vec::Vec;
use strum::IntoStaticStr;

/// Possible damage to the contents of a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
pub enum Damage {
    /// The volume was detached while mounted, so unflushed writes are lost.
    #[strum(serialize = "detached-while-mounted")]
    DetachedWhileMounted,
    /// Processes on two nodes wrote to the block device at the same time.
    #[strum(serialize = "concurrent-writers")]
    ConcurrentWriters,
}

impl Damage {
    /// Returns the stable slug.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl WriteSession {
    fn is_open_for(&self, pod: PodId) -> bool {
        self.pod == pod && self.end.is_none()
    }

    pub(crate) fn overlaps(&self, other: &WriteSession) -> bool {
        self.end.is_none_or(|end| other.start < end) && other.end.is_none_or(|end| self.start < end)
    }
}

impl Volume {
    /// Returns the worst damage that the contents may have suffered so far.
    #[must_use]
    pub fn damage(&self) -> Option<Damage> {
        let has_conflict = |index: usize| {
            let session = &self.writes[index];
            self.writes[..index]
                .iter()
                .any(|other| session.overlaps(other) && self.forbids_sharing(session, other))
        };
        let is_torn = |session: &WriteSession| session.interrupted && session.on_block_device;
        if (0..self.writes.len()).any(has_conflict) {
            Some(Damage::ConcurrentWriters)
        } else if self.writes.iter().any(is_torn) {
            Some(Damage::DetachedWhileMounted)
        } else {
            None
        }
    }

    /// Returns the maximum number of concurrent writers so far.
    #[must_use]
    pub fn max_concurrent_writers(&self) -> usize {
        let concurrent_with = |session: &WriteSession| {
            self.writes
                .iter()
                .filter(|other| session.start >= other.start && session.overlaps(other))
                .count()
        };
        self.writes.iter().map(concurrent_with).max().unwrap_or(0)
    }

    /// Returns `true` if these two writers would corrupt the volume, because they use a block device
    /// from different nodes. An application that asks for a raw ReadWriteMany device is assumed to
    /// coordinate its writers.
    fn forbids_sharing(&self, session: &WriteSession, other: &WriteSession) -> bool {
        let is_coordinated =
            self.spec.block && self.spec.access_modes.contains(AccessMode::ReadWriteMany);
        let on_block_device = session.on_block_device || other.on_block_device;
        on_block_device && session.node != other.node && !is_coordinated
    }
}

impl World {
    /// Applies `change` to the write sessions of a PV's disk. Every PV that refers to the disk has
    /// its own copy of the sessions, and all copies are changed.
    pub(crate) fn update_writes(
        &mut self,
        volume: VolumeId,
        mut change: impl FnMut(&mut Vec<WriteSession>),
    ) {
        for id in self.attach_detach.disk_volumes(volume) {
            change(&mut self.volumes[id.index()].writes);
        }
    }

    /// Records that a pod's process starts writing to its volumes, unless it already does.
    pub(crate) fn begin_writing(&mut self, id: PodId, log: &mut EventLog) {
        let Some(node) = self.pods[id.index()].node_id() else {
            return;
        };
        for volume_id in self.pods[id.index()].volumes.clone().unwrap_or_default() {
            let mut sessions = self.volumes[volume_id.index()].writes.iter();
            let is_writing = sessions.any(|session| session.is_open_for(id));
            if is_writing || !self.can_write(id, volume_id) {
                continue;
            }
            let session = self.new_write_session(id, node, volume_id);
            let volume = &self.volumes[volume_id.index()];
            let conflict = volume
                .writes
                .iter()
                .find(|other| other.end.is_none() && volume.forbids_sharing(&session, other))
                .copied();
            self.update_writes(volume_id, |writes| writes.push(session));
            if let Some(other) = conflict {
                let refs = ObjectRefs::pod(id)
                    .with_volume(Some(volume_id))
                    .with_node(Some(node))
                    .with_other_node(Some(other.node))
                    .with_other_pod(Some(other.pod));
                self.record_event(log, Actor::Environment, EventKind::ConcurrentWriters, refs);
            }
        }
    }

    /// Starts and ends the write sessions of a pod, so that it writes to all of its PVs except the
    /// given ones.
    pub(crate) fn set_unwritten_volumes(
        &mut self,
        id: PodId,
        volumes: &[VolumeId],
        log: &mut EventLog,
    ) {
        let now = self.now;
        self.pods[id.index()].unwritten_volumes = volumes.to_vec();
        for volume in self.pods[id.index()].volumes.clone().unwrap_or_default() {
            if self.can_write(id, volume) {
                continue;
            }
            self.update_writes(volume, |writes| {
                // A session that began at this instant was only assumed, and has written nothing.
                writes.retain(|session| !session.is_open_for(id) || session.start < now);
                for session in writes.iter_mut().filter(|session| session.is_open_for(id)) {
                    session.end = Some(now);
                }
            });
        }
        if self.pods[id.index()].process_running {
            self.begin_writing(id, log);
        }
    }

    /// Returns a write session that starts now.
    pub(crate) fn new_write_session(
        &self,
        pod: PodId,
        node: NodeId,
        volume: VolumeId,
    ) -> WriteSession {
        WriteSession {
            pod,
            node,
            start: self.now,
            end: None,
            on_block_device: self.is_block_device(volume),
            interrupted: false,
        }
    }

    /// Returns `true` if nodes use the volume as a block device, with or without a filesystem.
    fn is_block_device(&self, volume: VolumeId) -> bool {
        let spec = &self.volumes[volume.index()].spec;
        self.driver_of(volume).is_some_and(|driver| {
            let has_file_server = driver.multi_node == MultiNodeSupport::Always
                && spec.access_modes.is_multi_attach_allowed()
                && !spec.block;
            driver.block_devices && !has_file_server
        })
    }

    /// Returns `true` if a container of the pod can write to the volume.
    pub(crate) fn can_write(&self, pod: PodId, volume: VolumeId) -> bool {
        let is_unwritten = self.pods[pod.index()].unwritten_volumes.contains(&volume);
        !is_unwritten && !self.is_read_only(pod, volume)
    }

    /// Returns `true` if the volume is bound to a PVC that has one of these names.
    fn is_bound_to_any(&self, volume: VolumeId, namespace: &Name, claims: &[Name]) -> bool {
        claims
            .iter()
            .filter_map(|name| self.claim_named(namespace, name))
            .any(|claim| self.claims[claim.index()].volume == Some(volume))
    }

    /// Returns `true` if the volume is read-only for the pod, because the PV or the pod sets
    /// `readOnly`, or because the volume is attached read-only. An access mode does not prevent
    /// writes by itself: a ReadOnlyMany volume is attached read-only only if the external-attacher
    /// runs with `--controller-publish-readonly`.
    pub(crate) fn is_read_only(&self, pod: PodId, volume: VolumeId) -> bool {
        let spec = &self.pods[pod.index()].spec;
        let volume_spec = &self.volumes[volume.index()].spec;
        let is_published_read_only = || {
            let supported = self
                .driver_of(volume)
                .is_some_and(|driver| driver.publish_read_only);
            supported && volume_spec.access_modes == AccessMode::ReadOnlyMany.into()
        };
        volume_spec.read_only
            || self.is_bound_to_any(volume, &spec.namespace, &spec.read_only)
            || is_published_read_only()
    }

    /// Records that a pod stops writing, because it exited and its writes were flushed, or because
    /// its machine is off.
    pub(crate) fn end_writing(&mut self, id: PodId) {
        let now = self.now;
        for volume in self.pods[id.index()].volumes.clone().unwrap_or_default() {
            self.update_writes(volume, |writes| {
                for session in writes.iter_mut().filter(|session| session.pod == id) {
                    session.end.get_or_insert(now);
                }
            });
        }
    }

    /// Records that a volume was detached from a node. A pod that has it mounted there may or may
    /// not still be able to write, so its write session stays open until the process ends.
    pub(crate) fn interrupt_writers(
        &mut self,
        volume_id: VolumeId,
        node: NodeId,
        log: &mut EventLog,
    ) {
        self.discard_cached_writes(volume_id, node, log);
        let mut writers = Vec::new();
        self.update_writes(volume_id, |writes| {
            for session in writes {
                if session.node == node && session.end.is_none() && !session.interrupted {
                    session.interrupted = true;
                    insert_sorted(&mut writers, session.pod);
                }
            }
        });
        for pod in writers {
            let refs = ObjectRefs::pod(pod)
                .with_volume(Some(volume_id))
                .with_node(Some(node));
            self.record_event(
                log,
                Actor::Environment,
                EventKind::DetachedWhileWriting,
                refs,
            );
        }
    }
}
