//! The agent's commands: what a process inside the sandbox can do to a volume and its mount point.
//!
//! The mount point is the `user_data` directory in the pod's emptyDir, where a daemon on the node
//! mounts the volume. The agent waits for a `.ready` file before it starts working.

use super::decide::{CheckResult, Events, reject};
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{
    Agent, Cwd, Mount, MountPoint, Pod, VolumePhase, VolumeWrite, WriteKind,
};
use crate::sandbox::api::rule::{ObjectRefs, Rejection, Rule};
use crate::sandbox::api::spec::{FileOwner, MountPropagation, MountTarget, PodId, TamperAction};
use crate::sandbox::state::visibility::MountView;
use crate::sandbox::state::world::World;

impl World {
    /// Returns the pod if its agent can run a command: the containers are running on a node that is
    /// powered on, and the agent has neither exited nor blocked on a write.
    fn require_running_agent(&self, id: PodId) -> Result<&Pod, Rejection> {
        let Some(pod) = self.pods.get(id.index()) else {
            return reject(Rule::UnknownPod, ObjectRefs::default());
        };
        if !self.is_running(pod) || pod.agent == Agent::Exited || pod.blocked_write.is_some() {
            return reject(Rule::AgentNotRunning, ObjectRefs::for_pod(id));
        }
        Ok(pod)
    }

    pub(super) fn write(&self, id: PodId, events: &mut Events) -> CheckResult {
        let pod = self.require_running_agent(id)?;
        let Agent::Working(cwd) = pod.agent else {
            return reject(Rule::AgentNotRunning, ObjectRefs::for_pod(id));
        };
        let Cwd::Volume { volume, writable } = cwd else {
            // The working directory is not on the volume. The write succeeds locally, unless the
            // daemon created the directory, in which case it is owned by root.
            if pod.mount_point == MountPoint::RootOwned {
                return reject(Rule::PermissionDenied, ObjectRefs::for_pod(id));
            }
            events.emit(Event::WroteLocally { pod: id });
            return Ok(());
        };
        let write = VolumeWrite {
            kind: WriteKind::Append,
            volume,
            writable,
        };
        self.begin_write(id, write, events)
    }

    /// Performs a write, or blocks it if the file server is down. A write to a deleted volume fails
    /// immediately.
    fn begin_write(&self, id: PodId, write: VolumeWrite, events: &mut Events) -> CheckResult {
        if self.storage.up || self.volume(write.volume).phase == VolumePhase::Deleted {
            return self.finish_write(id, write, events);
        }
        events.emit(Event::WriteBlocked { pod: id, write });
        Ok(())
    }

    /// Performs a write that has reached the file server.
    pub(super) fn finish_write(
        &self,
        id: PodId,
        write: VolumeWrite,
        events: &mut Events,
    ) -> CheckResult {
        let VolumeWrite {
            kind,
            volume,
            writable,
        } = write;
        let refs = ObjectRefs::for_pod(id).with_volume(volume);
        if self.volume(volume).phase == VolumePhase::Deleted {
            return reject(Rule::StaleHandle, refs);
        }
        if !writable {
            return reject(Rule::ReadOnly, refs);
        }
        if self.volume(volume).files_owner == FileOwner::Root {
            return reject(Rule::PermissionDenied, refs);
        }
        events.emit(match kind {
            WriteKind::Append => Event::WroteToVolume { pod: id, volume },
            WriteKind::RemoveFiles => Event::FilesRemoved { pod: id, volume },
        });
        Ok(())
    }

    /// Runs `rm -rf user_data/*`. The volume must be visible to the agent and owned by it.
    pub(super) fn remove_files(&self, id: PodId, events: &mut Events) -> CheckResult {
        let pod = self.require_running_agent(id)?;
        let MountView::Volume(Mount { volume, mode, .. }) = self.mount_view(pod) else {
            return reject(Rule::NotVisible, ObjectRefs::for_pod(id));
        };
        let write = VolumeWrite {
            kind: WriteKind::RemoveFiles,
            volume,
            writable: mode.is_writable(),
        };
        self.begin_write(id, write, events)
    }

    /// Replaces or removes the mount point from inside the sandbox.
    ///
    /// Any volume that is mounted there in the node's mount namespace is unmounted as a result.
    ///
    /// This fails with `EBUSY` if the volume is mounted in the agent's mount namespace. It also
    /// fails if the agent sees a filesystem internal to gVisor instead of the emptyDir, or if the
    /// sticky bit protects the directory.
    pub(super) fn tamper(
        &self,
        id: PodId,
        action: TamperAction,
        events: &mut Events,
    ) -> CheckResult {
        let pod = self.require_running_agent(id)?;
        let template = &self.sandbox(pod.sandbox).template;
        let refs = ObjectRefs::for_pod(id);
        match self.mount_view(pod) {
            MountView::Volume(mount) => return reject(Rule::Busy, refs.with_volume(mount.volume)),
            MountView::Internal => return reject(Rule::NotVisible, refs),
            MountView::Directory if template.sticky && pod.mount_point == MountPoint::RootOwned => {
                return reject(Rule::PermissionDenied, refs);
            }
            MountView::Directory => {}
        }

        for mount in pod.mounts.iter().rev() {
            if mount.location == MountTarget::Subdirectory {
                events.emit(Event::MountLost {
                    pod: id,
                    volume: mount.volume,
                });
            }
        }
        let unchanged = match action {
            TamperAction::Symlink => pod.mount_point == MountPoint::Symlink,
            TamperAction::OwnDirectory => pod.mount_point == MountPoint::AgentOwned,
            TamperAction::Remove => pod.mount_point == MountPoint::Absent,
        };
        events.emit(if unchanged {
            Event::NothingToDo
        } else {
            Event::Tampered { pod: id, action }
        });
        Ok(())
    }

    /// Unmounts the volume in the agent's mount namespace, which requires a privileged container.
    /// With Bidirectional propagation, this also unmounts it on the node, unless the container has
    /// a private copy of the mount.
    pub(super) fn unmount_inside(&self, id: PodId, events: &mut Events) -> CheckResult {
        let pod = self.require_running_agent(id)?;
        let template = &self.sandbox(pod.sandbox).template;
        if !template.privileged {
            return reject(Rule::PermissionDenied, ObjectRefs::for_pod(id));
        }
        let MountView::Volume(mount) = self.mount_view(pod) else {
            events.emit(Event::NothingMounted { pod: id });
            return Ok(());
        };
        if self.is_mount_busy(pod) || (pod.private_mount.is_some() && pod.works_in(mount.volume)) {
            let refs = ObjectRefs::for_pod(id).with_volume(mount.volume);
            return reject(Rule::Busy, refs);
        }
        if template.propagation == MountPropagation::Bidirectional && pod.private_mount.is_none() {
            let remaining = pod.mounts.len() as u32 - 1;
            events.emit(Event::Unmounted {
                pod: id,
                volume: mount.volume,
                remaining,
                still_in_use: false,
            });
        } else {
            events.emit(Event::UnmountedInside { pod: id });
        }
        Ok(())
    }

    /// Starts the agent. Its working directory is the volume if one is visible at `user_data`, and
    /// the underlying directory otherwise. Later mounts do not change it.
    pub(super) fn wake_agent(&self, id: PodId, events: &mut Events) {
        let pod = self.pod(id);
        let cwd = match self.mount_view(pod) {
            MountView::Volume(mount) => Cwd::Volume {
                volume: mount.volume,
                writable: mount.mode.is_writable(),
            },
            MountView::Directory | MountView::Internal => Cwd::Directory,
        };
        let delayed_by_cache =
            pod.signaled_remotely && !pod.has_ready_file && matches!(cwd, Cwd::Volume { .. });
        events.emit(Event::AgentStarted {
            pod: id,
            cwd,
            delayed_by_cache,
        });
    }

    /// Returns `true` if the agent is waiting and can see `.ready`.
    pub(super) fn should_wake(&self, pod: &Pod) -> bool {
        self.is_running(pod) && pod.agent == Agent::Waiting && self.sees_ready_file(pod)
    }
}
