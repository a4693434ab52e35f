//! The agent's commands: what a process inside the sandbox can do to a volume and its mount point.

use super::decide::{Answer, Events, no};
use crate::sandbox::api::event::Event;
use crate::sandbox::api::object::{Agent, Cwd, Mount, MountPoint, Pod, VolumePhase};
use crate::sandbox::api::rule::{About, Refusal, Rule};
use crate::sandbox::api::spec::{Owner, PodId, Propagation, Tamper, Target, VolumeId};
use crate::sandbox::state::visibility::Sight;
use crate::sandbox::state::world::World;

impl World {
    /// Returns the pod if its agent can act: its containers are really running, on a node that has
    /// power.
    fn acting(&self, id: PodId) -> Result<&Pod, Refusal> {
        let about = || About::of_pod(id);
        let Some(pod) = self.pods.get(id.index()) else {
            return Err(Refusal { rule: Rule::UnknownPod, about: About::default() });
        };
        if !self.lives(pod) || pod.agent == Agent::Ended || pod.hung {
            return Err(Refusal { rule: Rule::AgentNotRunning, about: about() });
        }
        Ok(pod)
    }

    pub(super) fn write(&self, id: PodId, events: &mut Events) -> Answer {
        let pod = self.acting(id)?;
        let Agent::Working(cwd) = pod.agent else {
            return no(Rule::AgentNotRunning, About::of_pod(id));
        };
        let Cwd::Volume(volume, writable) = cwd else {
            // A directory created by the daemon is owned by root. Anything else here is
            // world-writable.
            if pod.mount_point == MountPoint::Root {
                return no(Rule::PermissionDenied, About::of_pod(id));
            }
            events.tell(Event::WroteLocally { pod: id });
            return Ok(());
        };
        if self.hangs(id, volume, events)? {
            return Ok(());
        }
        self.may_write(id, volume, writable)?;
        events.tell(Event::Wrote { pod: id, volume });
        Ok(())
    }

    /// Returns `true` if the agent blocks on the file server. A deleted volume fails immediately.
    fn hangs(&self, id: PodId, volume: VolumeId, events: &mut Events) -> Result<bool, Refusal> {
        if self.vol(volume).phase == VolumePhase::Deleted {
            let about = About::of_pod(id).and_volume(volume);
            return Err(Refusal { rule: Rule::StaleHandle, about });
        }
        if !self.storage.up {
            events.tell(Event::Hangs { pod: id });
        }
        Ok(!self.storage.up)
    }

    fn may_write(&self, id: PodId, volume: VolumeId, writable: bool) -> Answer {
        let about = About::of_pod(id).and_volume(volume);
        if !writable {
            return no(Rule::ReadOnly, about);
        }
        if self.vol(volume).files_of == Owner::Root {
            return no(Rule::PermissionDenied, about);
        }
        Ok(())
    }

    /// Runs `rm -rf user_data/*`. The volume must be visible to the agent and owned by it.
    pub(super) fn remove_files(&self, id: PodId, events: &mut Events) -> Answer {
        let pod = self.acting(id)?;
        let Sight::Volume(Mount { volume, mode, .. }) = self.sees(pod) else {
            return no(Rule::NotVisible, About::of_pod(id));
        };
        if self.hangs(id, volume, events)? {
            return Ok(());
        }
        self.may_write(id, volume, mode.writes())?;
        events.tell(Event::FilesRemoved { pod: id, volume });
        Ok(())
    }

    /// Replaces or removes the mount point. The kernel prevents this if the agent sees the mount.
    /// Otherwise the directory can be removed, which also drops the node's mount.
    pub(super) fn tamper(&self, id: PodId, how: Tamper, events: &mut Events) -> Answer {
        let pod = self.acting(id)?;
        let template = &self.sandbox(pod.sandbox).template;
        match self.sees(pod) {
            Sight::Volume(mount) => return no(Rule::Busy, About::of_pod(id).and_volume(mount.volume)),
            Sight::Internal => return no(Rule::NotVisible, About::of_pod(id)),
            Sight::Directory if template.sticky && pod.mount_point == MountPoint::Root => {
                return no(Rule::PermissionDenied, About::of_pod(id));
            }
            Sight::Directory => {}
        }
        let hidden = pod.mounts.iter().rev().filter(|mount| mount.place == Target::Subdirectory);
        for Mount { volume, .. } in hidden {
            events.tell(Event::MountLost { pod: id, volume: *volume });
        }
        let same = match how {
            Tamper::Link => pod.mount_point == MountPoint::Link,
            Tamper::Own => pod.mount_point == MountPoint::Agent,
            Tamper::Remove => pod.mount_point == MountPoint::Absent,
        };
        events.tell(if same { Event::NothingToDo } else { Event::Tampered { pod: id, how } });
        Ok(())
    }

    /// Unmounts the volume in the agent's mount namespace, and also on the node with Bidirectional
    /// propagation.
    pub(super) fn unmount_inside(&self, id: PodId, events: &mut Events) -> Answer {
        let pod = self.acting(id)?;
        let template = &self.sandbox(pod.sandbox).template;
        if !template.privileged {
            return no(Rule::PermissionDenied, About::of_pod(id));
        }
        let Sight::Volume(mount) = self.sees(pod) else {
            events.tell(Event::NothingMounted { pod: id });
            return Ok(());
        };
        if self.busy(pod) || pod.copy.is_some() && pod.works_in(mount.volume) {
            return no(Rule::Busy, About::of_pod(id).and_volume(mount.volume));
        }
        if template.propagation == Propagation::Bidirectional && pod.copy.is_none() {
            let left = pod.mounts.len() as u32 - 1;
            events.tell(Event::Unmounted { pod: id, volume: mount.volume, left, lingers: false });
        } else {
            events.tell(Event::UnmountedInside { pod: id });
        }
        Ok(())
    }

    /// Makes the agent change into whatever its working path resolves to now. It then stays there.
    pub(super) fn wake(&self, id: PodId, events: &mut Events) {
        let pod = self.pod(id);
        let cwd = match self.sees(pod) {
            Sight::Volume(mount) => Cwd::Volume(mount.volume, mount.mode.writes()),
            Sight::Directory | Sight::Internal => Cwd::Directory,
        };
        let late = pod.late && !pod.ready && matches!(cwd, Cwd::Volume(..));
        events.tell(Event::Woke { pod: id, cwd, late });
    }

    /// Returns `true` if the agent is waiting and can see `.ready`.
    pub(super) fn wakes(&self, pod: &Pod) -> bool {
        self.lives(pod) && pod.agent == Agent::Waiting && self.sees_ready(pod)
    }
}
