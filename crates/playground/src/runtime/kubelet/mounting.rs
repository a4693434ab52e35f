//! Mounts the volumes of a pod, reports each that fails, and retries them.
//!
//! A real kubelet retries a mount about every two minutes. This one retries whenever the store has
//! changed, or a path on a node has appeared or gone. A pod that is stuck for good therefore gives
//! the clock nothing to wait for, and writing to an existing file causes no retry.
//!
//! Source: Kubernetes v1.34 `mountOrAttachVolumes` in `pkg/kubelet/volumemanager/reconciler`.

use super::{PodSandbox, PodSync};
use crate::objects::{PodSpecExt, ResourceExt};
use crate::runtime::Runtime;
use crate::runtime::container::{CONFIG_ERROR, State};
use crate::store::{Notice, Store};
use std::rc::Rc;
use tsunagu_shell::View;

/// A snapshot of everything that decides whether a mount works.
pub(in crate::runtime) struct MountConditions {
    store_version: u64,
    /// The files of all nodes, and of the volumes that they have mounted.
    files: View,
}

impl PodSandbox {
    /// Returns whether a volume, or the `subPath` or environment of a container, is still missing.
    fn needs_retry(&self) -> bool {
        let is_misconfigured = |state: &State| matches!(state, State::Waiting { reason, .. } if *reason == CONFIG_ERROR);
        let mut states = self.containers.iter().map(|container| &container.state);
        self.awaits_volumes || (!self.is_stopping && states.any(is_misconfigured))
    }
}

impl Runtime {
    /// Queues a sync for each pod that waits for a mount, if the conditions have changed since the
    /// last time.
    pub(in crate::runtime) fn mark_retries(&mut self, store: &Store) {
        let sandboxes = self.sandboxes.iter();
        let waiting = sandboxes.filter(|(_, sandbox)| sandbox.needs_retry());
        let waiting = Vec::from_iter(waiting.map(|(id, _)| *id));
        if waiting.is_empty() {
            self.last_retry = None;
            return;
        }
        let mounts = || self.node_mounts.values().flatten();
        if let Some(last) = &self.last_retry
            && last.store_version == store.version
            && last.files.has_same_paths(&self.disks, mounts())
        {
            return;
        }
        self.last_retry = Some(Rc::new(MountConditions {
            store_version: store.version,
            files: View::new(&self.disks, mounts()),
        }));
        self.dirty.extend(waiting);
    }
}

impl PodSync<'_> {
    /// Returns whether the containers have their volumes. If a mounted one only cannot be
    /// refreshed, they keep its old files.
    pub(super) fn mount_volumes(&mut self) -> bool {
        let errors = self.runtime.mount_volumes(self.store, self.world, self.id);
        self.sandbox_mut().awaits_volumes = !errors.is_empty();
        self.report_failed_mounts(errors);
        self.sandbox().volumes.is_some()
    }

    /// Reports the volumes that fail while the model keeps the pod waiting for another one. The
    /// model waits only for PVCs.
    pub(super) fn try_other_volumes(&mut self) {
        let is_waiting = self.pod.is_active() && !self.pod.is_finished() && self.is_connected();
        if is_waiting
            && self.object.spec().volumes().len() > 1
            && self.object.claims().next().is_some()
        {
            let errors = self.runtime.try_volumes(self.store, self.world, self.id);
            self.sandbox_mut().awaits_volumes = true;
            self.report_failed_mounts(errors);
        }
    }

    /// A retry does not repeat an event that the store still has, and a deleted pod gets none.
    fn report_failed_mounts(&mut self, messages: Vec<String>) {
        if self.can_send() && self.pod.is_active() {
            for message in messages {
                let notice = Notice::warning("kubelet", "FailedMount", message);
                self.store.record_once(&self.object.key, notice);
            }
        }
    }
}
