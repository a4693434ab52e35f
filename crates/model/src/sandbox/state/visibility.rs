//! Which of the node's mounts a container can see, and which pods can write to a volume.
//!
//! A volume is normally mounted at `user_data`, a directory in the pod's emptyDir. The agent (the
//! process in the container) waits for a file named `.ready` before it starts to work.

use super::world::World;
use crate::sandbox::api::object::{
    Agent, ContainerState, Cwd, EmptyDirRemoval, Mount, NodeHealth, Pod,
};
use crate::sandbox::api::spec::{MountPropagation, MountTarget, PodId, VolumeId};

/// What the path `user_data` currently resolves to inside the container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MountView {
    /// A mounted volume.
    Volume(Mount),
    /// The emptyDir's own directory.
    Directory,
    /// A filesystem internal to gVisor. It is not shared with the node, so neither the node's
    /// mounts nor the `.ready` file appear in it.
    Internal,
}

impl World {
    /// Returns `true` if new mounts on the node propagate to the pod's containers.
    #[must_use]
    pub fn propagates_mounts(&self, pod: &Pod) -> bool {
        let template = &self.sandbox(pod.sandbox).template;
        let shared = pod
            .node
            .is_some_and(|node| self.nodes[node.index()].shared_mounts);
        shared && template.propagation != MountPropagation::None
    }

    /// Returns what a fresh path lookup inside the container finds.
    #[must_use]
    pub fn mount_view(&self, pod: &Pod) -> MountView {
        let template = &self.sandbox(pod.sandbox).template;
        if !template.shares_empty_dir() {
            return MountView::Internal;
        }
        if let Some(private_mount) = pod.private_mount {
            return MountView::Volume(private_mount);
        }
        let is_visible = |mount: &&Mount| template.receives_mount(mount.location);
        let visible = if self.propagates_mounts(pod) && !pod.unmounted_inside {
            pod.mounts.iter().rev().find(is_visible)
        } else {
            None
        };
        visible.map_or(MountView::Directory, |&mount| MountView::Volume(mount))
    }

    /// Returns `true` if the agent finds a `.ready` file, either locally or on the volume that it
    /// sees.
    #[must_use]
    pub fn sees_ready_file(&self, pod: &Pod) -> bool {
        match self.mount_view(pod) {
            MountView::Internal => false,
            MountView::Directory => pod.has_ready_file,
            // A mount over the emptyDir itself hides a `.ready` file in the emptyDir.
            MountView::Volume(mount) if mount.location == MountTarget::Root => {
                self.volume(mount.volume).has_ready_file
            }
            MountView::Volume(mount) => {
                pod.has_ready_file || self.volume(mount.volume).has_ready_file
            }
        }
    }

    /// Returns `true` if the pod's containers are really running, regardless of the status in the
    /// API.
    #[must_use]
    pub fn is_running(&self, pod: &Pod) -> bool {
        pod.containers == ContainerState::Running && self.node_health(pod) != NodeHealth::PoweredOff
    }

    /// Returns `true` if the pod can really write to the volume now, either by path or through a
    /// working directory that outlived an unmount.
    #[must_use]
    pub fn can_write(&self, pod: &Pod, volume: VolumeId) -> bool {
        let by_path = || match self.mount_view(pod) {
            MountView::Volume(mount) => mount.volume == volume && mount.mode.is_writable(),
            MountView::Directory | MountView::Internal => false,
        };
        self.is_running(pod)
            && (pod.agent
                == Agent::Working(Cwd::Volume {
                    volume,
                    writable: true,
                })
                || by_path())
    }

    /// Returns the pods that can really write to the volume now.
    pub fn writers(&self, volume: VolumeId) -> impl Iterator<Item = PodId> {
        self.pod_ids()
            .filter(move |&id| self.can_write(self.pod(id), volume))
    }

    /// Returns `true` if a process keeps the node's topmost mount busy: an agent whose working
    /// directory is in it, or the kubelet's emptyDir removal.
    #[must_use]
    pub fn is_mount_busy(&self, pod: &Pod) -> bool {
        let Some(top) = pod.mounts.last() else {
            return false;
        };
        let used_by_agent =
            self.is_running(pod) && pod.works_in(top.volume) && pod.private_mount.is_none();
        let used_by_kubelet = pod.removal == EmptyDirRemoval::InProgress(Some(*top));
        used_by_agent || used_by_kubelet
    }
}
