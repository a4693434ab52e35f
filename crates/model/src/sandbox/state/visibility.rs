//! Which of the node's mounts a container can see, and which pods can write to a volume.

use super::world::World;
use crate::sandbox::api::object::{Agent, Containers, Cwd, Health, Mount, Pod, Removal};
use crate::sandbox::api::spec::{PodId, Propagation, Runtime, Target, VolumeId};

/// What the path `user_data` currently resolves to inside the container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Sight {
    /// A mounted volume.
    Volume(Mount),
    /// The emptyDir's own directory.
    Directory,
    /// A filesystem internal to gVisor, which neither mounts nor `.ready` reach.
    Internal,
}

impl World {
    /// Returns `true` if mounts that the node makes later propagate to the pod's containers.
    #[must_use]
    pub fn propagates(&self, pod: &Pod) -> bool {
        let template = &self.sandbox(pod.sandbox).template;
        let shared = pod.node.is_some_and(|node| self.nodes[node.index()].shared);
        shared && template.propagation != Propagation::None
    }

    /// Returns what a fresh path lookup inside the container finds.
    ///
    /// On plain Linux, a lookup sees a mount over the emptyDir itself. gVisor's file server keeps
    /// the old directory open and does not.
    #[must_use]
    pub fn sees(&self, pod: &Pod) -> Sight {
        let template = &self.sandbox(pod.sandbox).template;
        if !template.shares() {
            return Sight::Internal;
        }
        if let Some(copy) = pod.copy {
            return Sight::Volume(copy);
        }
        let reaches = |mount: &&Mount| match mount.place {
            Target::Subdirectory => true,
            Target::Root => template.runtime == Runtime::Runc,
            Target::HostPath => false,
        };
        let seen =
            if self.propagates(pod) && !pod.blind { pod.mounts.iter().rev().find(reaches) } else { None };
        seen.map_or(Sight::Directory, |&mount| Sight::Volume(mount))
    }

    /// Returns `true` if the agent finds a `.ready` file, either locally or on the volume that it
    /// sees.
    #[must_use]
    pub fn sees_ready(&self, pod: &Pod) -> bool {
        match self.sees(pod) {
            Sight::Internal => false,
            Sight::Directory => pod.ready,
            Sight::Volume(mount) if mount.place == Target::Root => self.vol(mount.volume).ready,
            Sight::Volume(mount) => pod.ready || self.vol(mount.volume).ready,
        }
    }

    /// Returns `true` if the pod's containers are really running, regardless of the status in the
    /// API.
    #[must_use]
    pub fn lives(&self, pod: &Pod) -> bool {
        pod.containers == Containers::Running && self.health(pod) != Health::Dead
    }

    /// Returns `true` if the pod can really write to the volume now, either by path or through a
    /// working directory that outlived an unmount.
    #[must_use]
    pub fn writes(&self, pod: &Pod, volume: VolumeId) -> bool {
        let by_path = || match self.sees(pod) {
            Sight::Volume(mount) => mount.volume == volume && mount.mode.writes(),
            Sight::Directory | Sight::Internal => false,
        };
        self.lives(pod) && (pod.agent == Agent::Working(Cwd::Volume(volume, true)) || by_path())
    }

    /// Returns the pods that can really write to the volume now.
    pub fn writers(&self, volume: VolumeId) -> impl Iterator<Item = PodId> {
        self.pod_ids().filter(move |&id| self.writes(self.pod(id), volume))
    }

    /// Returns `true` if a process keeps the node's topmost mount busy: an agent whose working
    /// directory is in it, or the kubelet's emptyDir removal.
    #[must_use]
    pub fn busy(&self, pod: &Pod) -> bool {
        let Some(top) = pod.mounts.last() else { return false };
        let agent = match pod.agent {
            Agent::Working(Cwd::Volume(volume, _)) => volume == top.volume && pod.copy.is_none(),
            Agent::Working(Cwd::Directory) | Agent::Waiting | Agent::Ended => false,
        };
        let removal = matches!(pod.removal, Removal::Inside(Some(inside)) if inside == *top);
        agent && self.lives(pod) || removal
    }
}
