//! Tracks the data that pods write, both on disk and in a node's page cache.
//!
//! Each write is one record. A disk holds its records in the order in which they reached it.
//!
//! Source: Linux `Documentation/admin-guide/sysctl/vm.rst` (`dirty_expire_centisecs`), `fsync(2)`
//! and `umount(2)`; the CSI driver and snapshot contracts cited in `snapshot.rs` and `source.rs`.
//!
//! Not modeled: filesystem corruption by concurrent writers, which is reported separately as
//! damage; files and offsets within a disk; the caches of network filesystems, which are treated
//! like the page cache.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::rule::{Refusal, Rule};
use crate::cluster::api::spec::Source;
use crate::cluster::state::disk::{Cached, Platter};
use crate::cluster::state::world::{Log, World, refuse};
use crate::place::{Name, NodeId};
use crate::time::Millis;
use alloc::vec::Vec;

impl World {
    /// Returns the records on the backing volume of a PV.
    #[must_use]
    pub fn contents(&self, volume: VolumeId) -> &[Name] {
        self.platter(volume).map_or(&[], |disk| &disk.words)
    }

    /// Returns the records that a pod can read through one of its PVCs, or `None` if the volume is
    /// not mounted.
    #[must_use]
    pub fn sees(&self, pod: PodId, claim: &Name) -> Option<Vec<&Name>> {
        let (found, volume) = (self.pod(pod)?, self.mounted(pod, claim)?);
        let node = found.on().filter(|_| found.mounted.is_some())?;
        let here = self.disk_here(volume, node);
        let disk = self.platter(volume);
        let words = disk.filter(|_| here).into_iter().flat_map(|disk| &disk.words);
        let cached = disk.into_iter().flat_map(|disk| &disk.cached).filter(|one| one.node == node);
        Some(words.chain(cached.map(|one| &one.word)).collect())
    }

    fn platter(&self, volume: VolumeId) -> Option<&Platter> {
        let spec = &self.volume(volume)?.spec;
        self.disks.iter().find(|disk| disk.handle == spec.handle && disk.driver == spec.driver)
    }

    fn platter_mut(&mut self, volume: VolumeId) -> &mut Platter {
        let spec = &self.volumes[volume.index()].spec;
        let is = |disk: &Platter| disk.handle == spec.handle && disk.driver == spec.driver;
        let at = self.disks.iter().position(is).unwrap_or(self.disks.len());
        if at == self.disks.len() {
            let (driver, handle) = (spec.driver.clone(), spec.handle.clone());
            self.disks.push(Platter { driver, handle, words: Vec::new(), cached: Vec::new() });
        }
        &mut self.disks[at]
    }

    /// Returns the volume that a pod mounts for the PVC with this name.
    fn mounted(&self, pod: PodId, claim: &Name) -> Option<VolumeId> {
        let pod = &self.pods[pod.index()];
        let named = pod.spec.claims.contains(claim).then(|| self.claim_named(&pod.spec.namespace, claim));
        let volume = self.claims[named??.index()].volume?;
        pod.volumes.iter().flatten().any(|&one| one == volume).then_some(volume)
    }

    /// Returns `true` if the node's writes to the volume reach the disk.
    pub(crate) fn disk_here(&self, volume: VolumeId, node: NodeId) -> bool {
        let landed = self.attachment(volume, node).is_ok_and(|at| self.attachments[at].landed);
        landed || !self.attachable(volume)
    }

    /// Writes a record from a pod. With `sync`, the write goes straight to disk.
    pub(crate) fn write(
        &mut self,
        (pod, claim, word): (PodId, &Name, &Name),
        sync: bool,
        log: &mut Log,
    ) -> Result<(), Refusal> {
        let about = About { name: Some(claim.clone()), ..About::pod(pod) };
        let Some(found) = self.pod(pod) else { return refuse(Rule::UnknownPod, about) };
        let Some(node) = found.on().filter(|_| found.alive) else { return refuse(Rule::NotRunning, about) };
        let Some(volume) = self.mounted(pod, claim) else { return refuse(Rule::UnknownClaim, about) };
        let about = about.of(Some(volume)).on(Some(node));
        if self.reads_only(pod, volume) {
            return refuse(Rule::ReadOnlyHere, about);
        }
        if sync && !self.disk_here(volume, node) {
            return refuse(Rule::DiskTaken, about);
        }
        let since = self.now;
        let disk = self.platter_mut(volume);
        let word = word.clone();
        let about = About { name: Some(word.clone()), ..about };
        if sync {
            disk.words.push(word);
            self.tell(log, Actor::Nature, What::WrittenThrough, about);
        } else {
            disk.cached.push(Cached { node, volume, word, since });
            self.tell(log, Actor::Nature, What::Written, about);
        }
        Ok(())
    }

    /// Returns when the node next writes back expired dirty pages.
    pub(crate) fn when_write_back(&self, id: NodeId) -> Option<Millis> {
        let cached = self.disks.iter().flat_map(|disk| &disk.cached);
        let here = cached.filter(|one| one.node == id && self.disk_here(one.volume, id));
        Some(here.map(|one| one.since).min()? + self.takes(|timings| timings.write_back))
    }

    pub(crate) fn write_back(&mut self, id: NodeId, log: &mut Log) {
        let until = self.now - self.takes(|timings| timings.write_back);
        let due = |one: &Cached| one.node == id && one.since <= until;
        let mut volumes: Vec<VolumeId> = Vec::new();
        for one in self.disks.iter().flat_map(|disk| &disk.cached).filter(|one| due(one)) {
            if !volumes.contains(&one.volume) && self.disk_here(one.volume, id) {
                volumes.push(one.volume);
            }
        }
        volumes.into_iter().for_each(|volume| self.write_out(volume, id, log));
    }

    /// Flushes a node's cached writes for a volume to disk. This happens on writeback, and when the
    /// last pod unmounts the volume.
    pub(crate) fn write_out(&mut self, volume: VolumeId, node: NodeId, log: &mut Log) {
        let Some(count) = self.cached(volume, node) else { return };
        let disk = self.platter_mut(volume);
        let (out, kept) = core::mem::take(&mut disk.cached).into_iter().partition(|one| one.node == node);
        let out: Vec<Cached> = out;
        disk.cached = kept;
        disk.words.extend(out.into_iter().map(|one| one.word));
        let about = About::volume(volume).on(Some(node)).many(count);
        self.tell(log, Actor::Nature, What::WrittenOut, about);
    }

    /// Returns the number of writes to a volume that exist only in the node's page cache, or `None`
    /// if there are none.
    fn cached(&self, volume: VolumeId, node: NodeId) -> Option<usize> {
        let count = self.platter(volume)?.cached.iter().filter(|one| one.node == node).count();
        (count > 0).then_some(count)
    }

    /// Discards a node's unflushed writes to a volume, because the volume was detached.
    pub(crate) fn lose_writes(&mut self, volume: VolumeId, node: NodeId, log: &mut Log) {
        let Some(count) = self.cached(volume, node) else { return };
        self.platter_mut(volume).cached.retain(|one| one.node != node);
        let about = About::volume(volume).on(Some(node)).many(count);
        self.tell(log, Actor::Nature, What::WritesLost, about);
    }

    /// Discards all unflushed writes of a node.
    pub(crate) fn lose_memory(&mut self, node: NodeId, log: &mut Log) {
        let cached = self.disks.iter().flat_map(|disk| &disk.cached).filter(|one| one.node == node);
        let volumes: Vec<VolumeId> = cached.map(|one| one.volume).collect();
        volumes.into_iter().for_each(|volume| self.lose_writes(volume, node, log));
    }

    /// Deletes the contents of the backing volume.
    pub(crate) fn erase(&mut self, volume: VolumeId) {
        let spec = &self.volumes[volume.index()].spec;
        self.disks.retain(|disk| disk.handle != spec.handle || disk.driver != spec.driver);
    }

    /// Populates a new volume from its PVC's data source.
    pub(crate) fn copy_source(&mut self, id: ClaimId, to: VolumeId) {
        let spec = &self.claims[id.index()].spec;
        let words = match &spec.source {
            None => return,
            Some(Source::Snapshot(name)) => {
                let from = self.snapshot_named(&spec.namespace, name).and_then(|id| self.snapshot(id));
                from.and_then(|snapshot| snapshot.taken.as_ref()).map(|taken| taken.words.clone())
            }
            Some(Source::Claim(name)) => {
                let from = self.claim_named(&spec.namespace, name);
                from.and_then(|id| self.claims[id.index()].volume).map(|from| self.contents(from).to_vec())
            }
        };
        if let Some(words) = words.filter(|words| !words.is_empty()) {
            self.platter_mut(to).words = words;
        }
    }
}
