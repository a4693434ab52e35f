//! Tracks the data that pods write, both on disk and in a node's page cache.
//!
//! Each write is one record. A disk holds its records in the order in which they reached it.
//!
//! Source: Linux `Documentation/admin-guide/sysctl/vm.rst` (`dirty_expire_centisecs`), `fsync(2)`
//! and `umount(2)`.
//!
//! Not modeled: filesystem corruption by concurrent writers, which is reported separately as
//! damage; files and offsets within a disk; the caches of network filesystems, which are treated
//! like the page cache.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::rule::{Rejection, Rule};
use crate::cluster::state::disk::{CachedWrite, DiskContents};
use crate::cluster::state::world::{EventLog, World, reject};
use crate::names::{Name, NodeId};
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
        let pod_object = self.pod(pod)?;
        let volume = self.mounted_volume(pod, claim)?;
        let node = pod_object
            .node_id()
            .filter(|_| pod_object.mounted_at.is_some())?;

        let mut records = Vec::new();
        if let Some(disk) = self.disk_contents(volume) {
            if self.is_disk_reachable(volume, node) {
                records.extend(&disk.records);
            }
            let cached = disk.cached.iter().filter(|write| write.node == node);
            records.extend(cached.map(|write| &write.record));
        }
        Some(records)
    }

    fn disk_contents(&self, volume: VolumeId) -> Option<&DiskContents> {
        let spec = &self.volume(volume)?.spec;
        self.disks
            .iter()
            .find(|disk| disk.handle == spec.handle && disk.driver == spec.driver)
    }

    /// Returns the contents of a PV's backing volume, which start out empty.
    fn disk_contents_mut(&mut self, volume: VolumeId) -> &mut DiskContents {
        let spec = &self.volumes[volume.index()].spec;
        let is_match =
            |disk: &DiskContents| disk.handle == spec.handle && disk.driver == spec.driver;
        let index = self.disks.iter().position(is_match).unwrap_or_else(|| {
            self.disks.push(DiskContents {
                driver: spec.driver.clone(),
                handle: spec.handle.clone(),
                records: Vec::new(),
                cached: Vec::new(),
            });
            self.disks.len() - 1
        });
        &mut self.disks[index]
    }

    /// Returns the volume that a pod mounts for the PVC with this name.
    fn mounted_volume(&self, pod: PodId, claim: &Name) -> Option<VolumeId> {
        let pod = &self.pods[pod.index()];
        if !pod.spec.claims.contains(claim) {
            return None;
        }
        let claim_id = self.claim_named(&pod.spec.namespace, claim)?;
        let volume = self.claims[claim_id.index()].volume?;
        pod.volumes.as_ref()?.contains(&volume).then_some(volume)
    }

    /// Returns `true` if the node's writes to the volume reach the disk.
    #[must_use]
    pub fn is_disk_reachable(&self, volume: VolumeId, node: NodeId) -> bool {
        let attached = self
            .disk_attachments(volume)
            .any(|attachment| attachment.node == node && attachment.attached_in_backend);
        attached || !self.is_attachable(volume)
    }

    /// Writes a record from a pod. With `sync`, the write goes straight to disk.
    pub(crate) fn write(
        &mut self,
        pod: PodId,
        claim: &Name,
        record: &Name,
        sync: bool,
        log: &mut EventLog,
    ) -> Result<(), Rejection> {
        let refs = ObjectRefs::pod(pod).with_name(claim);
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
        if !self.can_write(pod, volume) {
            return reject(Rule::ReadOnlyMount, refs);
        }
        if sync && !self.is_disk_reachable(volume, node) {
            return reject(Rule::DiskDetached, refs);
        }

        let written_at = self.now;
        let disk = self.disk_contents_mut(volume);
        let record = record.clone();
        let refs = refs.with_name(&record);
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
        let oldest = self
            .cached_writes(id)
            .filter(|write| self.is_disk_reachable(write.volume, id))
            .map(|write| write.written_at)
            .min()?;
        Some(oldest + self.duration_of(|timings| timings.write_back))
    }

    /// Returns the writes in a node's page cache.
    fn cached_writes(&self, node: NodeId) -> impl Iterator<Item = &CachedWrite> {
        self.disks
            .iter()
            .flat_map(|disk| &disk.cached)
            .filter(move |write| write.node == node)
    }

    /// Flushes every volume for which the node has expired dirty pages.
    pub(crate) fn write_back(&mut self, id: NodeId, log: &mut EventLog) {
        let cutoff = self.now - self.duration_of(|timings| timings.write_back);
        let mut volumes = Vec::new();
        for write in self.cached_writes(id) {
            if write.written_at <= cutoff
                && !volumes.contains(&write.volume)
                && self.is_disk_reachable(write.volume, id)
            {
                volumes.push(write.volume);
            }
        }
        for volume in volumes {
            self.flush_volume(volume, id, log);
        }
    }

    /// Flushes a node's cached writes for a volume to disk. This happens on writeback, and when the
    /// last pod unmounts the volume.
    pub(crate) fn flush_volume(&mut self, volume: VolumeId, node: NodeId, log: &mut EventLog) {
        let Some(count) = self.cached_write_count(volume, node) else {
            return;
        };
        let disk = self.disk_contents_mut(volume);
        let (flushed, kept): (Vec<_>, _) = core::mem::take(&mut disk.cached)
            .into_iter()
            .partition(|write| write.node == node);

        disk.cached = kept;
        disk.records
            .extend(flushed.into_iter().map(|write| write.record));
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
            .filter(|write| write.node == node)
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
            .retain(|write| write.node != node);
        let refs = ObjectRefs::volume(volume)
            .with_node(Some(node))
            .with_count(count);
        self.record_event(log, Actor::Environment, EventKind::WritesLost, refs);
    }

    /// Discards all unflushed writes of a node.
    pub(crate) fn discard_page_cache(&mut self, node: NodeId, log: &mut EventLog) {
        let volumes: Vec<_> = self.cached_writes(node).map(|write| write.volume).collect();
        for volume in volumes {
            self.discard_cached_writes(volume, node, log);
        }
    }

    /// Deletes the contents of the backing volume.
    pub(crate) fn erase_disk(&mut self, volume: VolumeId) {
        let spec = &self.volumes[volume.index()].spec;
        self.disks
            .retain(|disk| disk.handle != spec.handle || disk.driver != spec.driver);
    }

    /// Populates a new volume from its PVC's data source.
    pub(crate) fn copy_data_source(&mut self, id: ClaimId, target: VolumeId) {
        let claim = &self.claims[id.index()];
        let records = self
            .data_source_of(claim)
            .and_then(|name| self.claim_named(&claim.spec.namespace, name))
            .and_then(|id| self.claims[id.index()].volume)
            .map(|source| self.contents(source).to_vec());
        if let Some(records) = records.filter(|records| !records.is_empty()) {
            self.disk_contents_mut(target).records = records;
        }
    }
}
