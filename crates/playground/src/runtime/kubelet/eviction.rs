//! Ends a pod that has used too much of its node's disk, or too much time.
//!
//! Source: Kubernetes v1.34 `localStorageEviction` in `pkg/kubelet/eviction`, and
//! `pkg/kubelet/active_deadline.go`.
//!
//! Not modeled: pressure on the node as a whole, the limit of a single container, and logs. The real
//! kubelet measures every few seconds, and this one at once.

use super::{PodSync, root_disk};
use crate::json::JsonExt;
use crate::objects::values::{bytes, duration, quantity};
use crate::objects::{PodSpecExt, ResourceExt};
use crate::runtime::Runtime;
use crate::runtime::volumes::Backing;
use tsunagu_model::cluster::{PodId, Quantity};

/// Why a kubelet has ended a pod, for its status and its event.
#[derive(Clone)]
pub(super) struct PodFailure {
    pub(super) reason: &'static str,
    pub(super) message: String,
}

impl PodSync<'_> {
    /// Kills all containers for good, if the pod has just exceeded a limit.
    pub(super) fn enforce_limits(&mut self) {
        if self.sandbox().failure.is_some() {
            return;
        }
        let eviction = self
            .runtime
            .eviction_message(self.id)
            .map(|message| PodFailure {
                reason: "Evicted",
                message,
            });
        let Some(failure) = eviction.or_else(|| self.check_deadline()) else {
            return;
        };

        self.warn(failure.reason, &failure.message);
        self.sandbox_mut().failure = Some(failure);
        self.sandbox_mut().is_stopping = true;
        for index in 0..self.containers().len() {
            self.shut_down_container(index);
        }
    }

    /// Returns the failure if `activeDeadlineSeconds` have passed, and otherwise sets the timer.
    fn check_deadline(&mut self) -> Option<PodFailure> {
        let (_, scheduled_at) = self.pod.node?;
        let limit = self.object.at("/spec/activeDeadlineSeconds").as_u64()?;
        let deadline = scheduled_at + duration(limit);
        if deadline > self.world.now() {
            self.wake_at(deadline);
            return None;
        }
        Some(PodFailure {
            reason: "DeadlineExceeded",
            message: "Pod was active on the node longer than the specified deadline".into(),
        })
    }
}

impl Runtime {
    /// Returns the eviction message if a pod exceeds a storage limit: the `sizeLimit` of an
    /// emptyDir, or the sum of its containers' `ephemeral-storage` limits. Both the emptyDirs and
    /// the containers' root file systems count toward that sum.
    pub(in crate::runtime) fn eviction_message(&self, id: PodId) -> Option<String> {
        let sandbox = self.sandboxes.get(&id)?;
        let used = |disk: &str, path: &str| self.disks.get(disk).map_or(0, |disk| disk.used(path));

        let mut total = 0;
        for (name, volume) in sandbox.volumes.iter().flatten() {
            let Backing::NodeDisk { size_limit } = &volume.backing else {
                continue;
            };
            let size = used(&volume.mount.disk, &volume.mount.source);
            if let Some(limit) = size_limit
                && size > bytes(limit)
            {
                return Some(format!(
                    "Usage of EmptyDir volume \"{name}\" exceeds the limit \"{limit}\". "
                ));
            }
            total += size;
        }

        let containers = sandbox.pod.spec().containers().iter();
        let limit = containers
            .filter_map(|container| quantity(container.at("/resources/limits/ephemeral-storage")))
            .map(|limit| bytes(&limit))
            .reduce(u64::saturating_add)?;
        for index in 0..sandbox.containers.len() {
            total += used(&root_disk(id, index), "/");
        }
        (total > limit).then(|| {
            let limit = Quantity::from_bytes(limit);
            format!(
                "Pod ephemeral local storage usage exceeds the total limit of containers {limit}. "
            )
        })
    }
}
