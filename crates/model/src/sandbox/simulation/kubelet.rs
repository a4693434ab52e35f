//! The kubelet's own actions: starting and stopping containers, and removing the emptyDir.
//!
//! The kubelet removes an emptyDir recursively. If a volume is still mounted inside it, the removal
//! descends into that mount and deletes ("wipes") the files on the volume.

use super::decide::Events;
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{
    ContainerState, EmptyDirRemoval, Mount, NodeHealth, Pod, VolumePhase,
};
use crate::sandbox::api::spec::PodId;
use crate::sandbox::state::world::World;

impl World {
    pub(super) fn should_start(&self, pod: &Pod) -> bool {
        let is_active = !(pod.terminating || pod.removed || pod.failed);
        pod.containers == ContainerState::Starting
            && self.node_health(pod) == NodeHealth::Up
            && is_active
    }

    /// Returns `true` if the pod's containers should be stopped. Finalizers do not delay this.
    pub(super) fn should_stop(&self, pod: &Pod) -> bool {
        let node_up = self.node_health(pod) == NodeHealth::Up;
        node_up && (pod.terminating || pod.removed) && pod.containers != ContainerState::Stopped
    }

    pub(super) fn should_begin_removal(&self, pod: &Pod) -> bool {
        let stopped = pod.containers == ContainerState::Stopped
            && (pod.terminating || pod.removed || pod.failed);
        let can_begin = match pod.removal {
            EmptyDirRemoval::NotStarted => true,
            // The kubelet retries indefinitely. The model skips the retries that change nothing, so
            // it retries only if the mount is gone or has files that would be deleted.
            EmptyDirRemoval::Stuck => pod
                .top_mount_in_empty_dir()
                .is_none_or(|mount| self.would_wipe(mount)),
            EmptyDirRemoval::InProgress(_) | EmptyDirRemoval::Done => false,
        };
        stopped && can_begin && self.node_health(pod) == NodeHealth::Up
    }

    /// Returns `true` if an emptyDir removal in progress can finish. One that has descended into an
    /// NFS mount blocks while the file server is down.
    pub(super) fn should_finish_removal(&self, pod: &Pod) -> bool {
        let EmptyDirRemoval::InProgress(mount) = pod.removal else {
            return false;
        };
        self.node_health(pod) == NodeHealth::Up && (mount.is_none() || self.storage.up)
    }

    pub(super) fn should_remove_pod(&self, pod: &Pod) -> bool {
        let never_ran = pod.node.is_none();
        let stopped = pod.containers == ContainerState::Stopped
            && (pod.removal == EmptyDirRemoval::Done || never_ran);
        pod.terminating && !pod.removed && !pod.finalizer && stopped
    }

    /// Returns `true` if a removal that descends into this mount deletes files. Nothing is deleted
    /// if the mount is read-only, the NFS export has `root_squash`, or the volume is empty or
    /// already deleted.
    ///
    /// With `root_squash`, the kubelet acts as `nobody`, which cannot delete files from another
    /// user's directory with mode 0755. The `NFS*-ROOT_SQUASH` experiments in
    /// `tests/vectors/mounts.jsonl` confirm this for a directory that a non-root user owns. In a
    /// root-owned directory, they only test creating a file, which requires the same permission.
    pub(super) fn would_wipe(&self, mount: Mount) -> bool {
        let volume = self.volume(mount.volume);
        let squashed = self.storage.root_squash;
        let has_files = volume.files() > 0;
        mount.mode.is_writable() && !squashed && has_files && volume.phase != VolumePhase::Deleted
    }

    /// Finishes removing the emptyDir.
    ///
    /// If a volume is still mounted inside it, the kubelet deletes every file that it can, and then
    /// fails to remove the mount point. If the volume was unmounted during the removal, the removal
    /// succeeds, but the subdirectory of the volume that the kubelet had already entered is still
    /// wiped. A `nested` volume keeps all its files in one subdirectory, so it loses all of them.
    pub(super) fn finish_empty_dir_removal(&self, id: PodId, pod: &Pod, events: &mut Events) {
        if let EmptyDirRemoval::InProgress(Some(mount)) = pod.removal {
            let volume = mount.volume;
            let still_mounted = pod.mounts.contains(&mount);
            if !self.would_wipe(mount) {
                events.emit(Event::VolumeNotWiped { pod: id, volume });
            } else if still_mounted || self.volume(volume).spec.nested {
                events.emit(Event::VolumeWiped { pod: id, volume });
            } else {
                events.emit(Event::VolumePartlyWiped { pod: id, volume });
            }
        }
        events.emit(match pod.top_mount_in_empty_dir() {
            Some(_) => Event::EmptyDirRemovalStuck { pod: id },
            None => Event::EmptyDirRemoved {
                pod: id,
                work_lost: pod.has_local_work || pod.work_lost,
            },
        });
    }
}
