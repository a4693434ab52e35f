//! Tracks the data that pods write, both on disk and in a node's page cache.
//!
//! Each write is one record. A disk holds its records in the order in which they reached it.
//!
//! Source: Linux `Documentation/admin-guide/sysctl/vm.rst` (`dirty_expire_centisecs`), `fsync(2)`
//! and `umount(2)`; the CSI driver and snapshot contracts cited in `volume/snapshot.rs` and
//! `volume/data_source.rs`.
//!
//! Not modeled: filesystem corruption by concurrent writers, which is reported separately as
//! damage; files and offsets within a disk; the caches of network filesystems, which are treated
//! like the page cache.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::rule::{Rejection, Rule};
use crate::cluster::api::spec::DataSource;
use crate::cluster::state::disk::{CachedWrite, DiskContents};
use crate::cluster::state::world::{EventLog, World, reject};
use crate::place::{Name, NodeId};
use crate::time::Millis;
use alloc::vec::Vec;

impl World {
    /// Returns the records on the backing volume of a PV.
    #[must_use]
    pub fn contents(&self, volume: VolumeId) -> &[Name] {
        self.disk_contents(volume).map_or(&[], |disk| &disk.records)
    }

    /// Returns the records that a pod can read through one of its PVCs, or `None` if the volume is
    /// not mounted.
    #[must_use]
    pub fn visible_records(&self, pod: PodId, claim: &Name) -> Option<Vec<&Name>> {
        let (pod_object, volume) = (self.pod(pod)?, self.mounted_volume(pod, claim)?);
        let node = pod_object
            .node_id()
            .filter(|_| pod_object.mounted_at.is_some())?;
        let reachable = self.is_disk_reachable(volume, node);
        let disk = self.disk_contents(volume);
        let records = disk
            .filter(|_| reachable)
            .into_iter()
            .flat_map(|disk| &disk.records);
        let cached_writes = disk
            .into_iter()
            .flat_map(|disk| &disk.cached)
            .filter(|cached_write| cached_write.node == node);
        Some(
            records
                .chain(cached_writes.map(|cached_write| &cached_write.record))
                .collect(),
        )
    }

    fn disk_contents(&self, volume: VolumeId) -> Option<&DiskContents> {
        let spec = &self.volume(volume)?.spec;
        self.disks
            .iter()
            .find(|disk| disk.handle == spec.handle && disk.driver == spec.driver)
    }

    fn disk_contents_mut(&mut self, volume: VolumeId) -> &mut DiskContents {
        let spec = &self.volumes[volume.index()].spec;
        let is_match =
            |disk: &DiskContents| disk.handle == spec.handle && disk.driver == spec.driver;
        let index = self
            .disks
            .iter()
            .position(is_match)
            .unwrap_or(self.disks.len());
        if index == self.disks.len() {
            let (driver, handle) = (spec.driver.clone(), spec.handle.clone());
            self.disks.push(DiskContents {
                driver,
                handle,
                records: Vec::new(),
                cached: Vec::new(),
            });
        }
        &mut self.disks[index]
    }

    /// Returns the volume that a pod mounts for the PVC with this name.
    fn mounted_volume(&self, pod: PodId, claim: &Name) -> Option<VolumeId> {
        let pod = &self.pods[pod.index()];
        let claim_id = pod
            .spec
            .claims
            .contains(claim)
            .then(|| self.claim_named(&pod.spec.namespace, claim));
        let volume = self.claims[claim_id??.index()].volume?;
        pod.volumes
            .iter()
            .flatten()
            .any(|&candidate| candidate == volume)
            .then_some(volume)
    }

    /// Returns `true` if the node's writes to the volume reach the disk.
    pub(crate) fn is_disk_reachable(&self, volume: VolumeId, node: NodeId) -> bool {
        let attached = self
            .attachment_index(volume, node)
            .is_ok_and(|index| self.attachments[index].attached_in_backend);
        attached || !self.is_attachable(volume)
    }

    /// Writes a record from a pod. With `sync`, the write goes straight to disk.
    pub(crate) fn write(
        &mut self,
        (pod, claim, record): (PodId, &Name, &Name),
        sync: bool,
        log: &mut EventLog,
    ) -> Result<(), Rejection> {
        let refs = ObjectRefs {
            name: Some(claim.clone()),
            ..ObjectRefs::pod(pod)
        };
        let Some(pod_object) = self.pod(pod) else {
            return reject(Rule::PodNotFound, refs);
        };
        let Some(node) = pod_object.node_id().filter(|_| pod_object.process_running) else {
            return reject(Rule::PodNotRunning, refs);
        };
        let Some(volume) = self.mounted_volume(pod, claim) else {
            return reject(Rule::ClaimNotFound, refs);
        };
        let refs = refs.with_volume(Some(volume)).with_node(Some(node));
        if self.is_read_only(pod, volume) {
            return reject(Rule::ReadOnlyMount, refs);
        }
        if sync && !self.is_disk_reachable(volume, node) {
            return reject(Rule::DiskDetached, refs);
        }
        let written_at = self.now;
        let disk = self.disk_contents_mut(volume);
        let record = record.clone();
        let refs = ObjectRefs {
            name: Some(record.clone()),
            ..refs
        };
        if sync {
            disk.records.push(record);
            self.record_event(log, Actor::Environment, EventKind::WriteSynced, refs);
        } else {
            disk.cached.push(CachedWrite {
                node,
                volume,
                record,
                written_at,
            });
            self.record_event(log, Actor::Environment, EventKind::WriteCached, refs);
        }
        Ok(())
    }

    /// Returns when the node next writes back expired dirty pages.
    pub(crate) fn write_back_at(&self, id: NodeId) -> Option<Millis> {
        let cached_writes = self.disks.iter().flat_map(|disk| &disk.cached);
        let flushable = cached_writes.filter(|cached_write| {
            cached_write.node == id && self.is_disk_reachable(cached_write.volume, id)
        });
        Some(
            flushable
                .map(|cached_write| cached_write.written_at)
                .min()?
                + self.duration_of(|timings| timings.write_back),
        )
    }

    pub(crate) fn write_back(&mut self, id: NodeId, log: &mut EventLog) {
        let cutoff = self.now - self.duration_of(|timings| timings.write_back);
        let due = |cached_write: &CachedWrite| {
            cached_write.node == id && cached_write.written_at <= cutoff
        };
        let mut volumes: Vec<VolumeId> = Vec::new();
        for cached_write in self
            .disks
            .iter()
            .flat_map(|disk| &disk.cached)
            .filter(|cached_write| due(cached_write))
        {
            if !volumes.contains(&cached_write.volume)
                && self.is_disk_reachable(cached_write.volume, id)
            {
                volumes.push(cached_write.volume);
            }
        }
        volumes
            .into_iter()
            .for_each(|volume| self.flush_volume(volume, id, log));
    }

    /// Flushes a node's cached writes for a volume to disk. This happens on writeback, and when the
    /// last pod unmounts the volume.
    pub(crate) fn flush_volume(&mut self, volume: VolumeId, node: NodeId, log: &mut EventLog) {
        let Some(count) = self.cached_write_count(volume, node) else {
            return;
        };
        let disk = self.disk_contents_mut(volume);
        let (flushed, kept) = core::mem::take(&mut disk.cached)
            .into_iter()
            .partition(|cached_write| cached_write.node == node);
        let flushed: Vec<CachedWrite> = flushed;
        disk.cached = kept;
        disk.records
            .extend(flushed.into_iter().map(|cached_write| cached_write.record));
        let refs = ObjectRefs::volume(volume)
            .with_node(Some(node))
            .with_count(count);
        self.record_event(log, Actor::Environment, EventKind::WritesFlushed, refs);
    }

    /// Returns the number of writes to a volume that exist only in the node's page cache, or `None`
    /// if there are none.
    fn cached_write_count(&self, volume: VolumeId, node: NodeId) -> Option<usize> {
        let count = self
            .disk_contents(volume)?
            .cached
            .iter()
            .filter(|cached_write| cached_write.node == node)
            .count();
        (count > 0).then_some(count)
    }

    /// Discards a node's unflushed writes to a volume, because the volume was detached.
    pub(crate) fn discard_cached_writes(
        &mut self,
        volume: VolumeId,
        node: NodeId,
        log: &mut EventLog,
    ) {
        let Some(count) = self.cached_write_count(volume, node) else {
            return;
        };
        self.disk_contents_mut(volume)
            .cached
            .retain(|cached_write| cached_write.node != node);
        let refs = ObjectRefs::volume(volume)
            .with_node(Some(node))
            .with_count(count);
        self.record_event(log, Actor::Environment, EventKind::WritesLost, refs);
    }

    /// Discards all unflushed writes of a node.
    pub(crate) fn discard_page_cache(&mut self, node: NodeId, log: &mut EventLog) {
        let cached_writes = self
            .disks
            .iter()
            .flat_map(|disk| &disk.cached)
            .filter(|cached_write| cached_write.node == node);
        let volumes: Vec<VolumeId> = cached_writes
            .map(|cached_write| cached_write.volume)
            .collect();
        volumes
            .into_iter()
            .for_each(|volume| self.discard_cached_writes(volume, node, log));
    }

    /// Deletes the contents of the backing volume.
    pub(crate) fn erase_disk(&mut self, volume: VolumeId) {
        let spec = &self.volumes[volume.index()].spec;
        self.disks
            .retain(|disk| disk.handle != spec.handle || disk.driver != spec.driver);
    }

    /// Populates a new volume from its PVC's data source.
    pub(crate) fn copy_data_source(&mut self, id: ClaimId, target: VolumeId) {
        let spec = &self.claims[id.index()].spec;
        let records = match &spec.data_source {
            None => return,
            Some(DataSource::Snapshot(name)) => {
                let source = self
                    .snapshot_named(&spec.namespace, name)
                    .and_then(|id| self.snapshot(id));
                source
                    .and_then(|snapshot| snapshot.content.as_ref())
                    .map(|content| content.records.clone())
            }
            Some(DataSource::Claim(name)) => {
                let source = self.claim_named(&spec.namespace, name);
                source
                    .and_then(|id| self.claims[id.index()].volume)
                    .map(|source| self.contents(source).to_vec())
            }
        };
        if let Some(records) = records.filter(|records| !records.is_empty()) {
            self.disk_contents_mut(target).records = records;
        }
    }
}
