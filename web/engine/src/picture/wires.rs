//! The lines of the picture: an attachment leads from a disk to a node, and a mount from there to a
//! pod.

use super::Painter;
use super::layout::{Slot, Storage, is_attached};
use crate::steps::Verb;
use crate::view::{LABEL_LENGTH, clip};
use tsunagu_model::cluster::{Blocker, Pod, PodId, PodPhase, VolumeId};
use tsunagu_model::names::NodeId;
use tsunagu_protocol::picture::{Mount, Wire};

/// How many mounts of one pod are drawn.
const MAX_MOUNTS: usize = 3;

impl Painter<'_> {
    /// Returns the state of the attachment line from `disk` to `slot`, which is one column of
    /// `node`. Returns `None` if no line is drawn between them.
    pub(super) fn wire(
        &self,
        disk: &Storage<'_>,
        node: Option<NodeId>,
        slot: &Slot<'_>,
    ) -> Option<Wire> {
        let volume = disk.volume_id();
        match slot {
            Slot::Pod { pod, blockers, .. } if disk.is_used_by(pod) => {
                Some(self.pod_wire(disk, pod, blockers))
            }
            Slot::Pod { id, .. } => self.late_bound_wire(volume?, *id),
            Slot::Attachments(volumes) if volumes.contains(&volume?) => {
                self.attachment(volume?, node?)
            }
            Slot::Attachments(_) => None,
        }
    }

    /// Returns the path and the state of a pod's mount of each disk that is drawn.
    pub(super) fn mounts(&self, id: PodId, pod: &Pod, blockers: &[Blocker]) -> Vec<Mount> {
        let disks = self.layout.storage.iter();
        disks
            .filter(|disk| disk.is_used_by(pod))
            .filter_map(|disk| {
                let path = clip(self.mount_path(disk, id)?, LABEL_LENGTH);
                let wire = self.mount(disk, id, pod, blockers);
                Some(Mount { path, wire })
            })
            .take(MAX_MOUNTS)
            .collect()
    }

    /// Returns the line from a disk to the node of a pod that uses it.
    fn pod_wire(&self, disk: &Storage<'_>, pod: &Pod, blockers: &[Blocker]) -> Wire {
        let volume = disk.volume_id();
        if let (Some(volume), Some(node)) = (volume, pod.node_id())
            && let Some(attachment) = self.attachment(volume, node)
        {
            return attachment;
        }
        if !self.is_mounted(pod) {
            return awaited_wire(disk, blockers);
        }

        // A network file system is mounted without being attached. A disk has been taken away.
        match volume.and_then(|volume| self.world.driver_of(volume)) {
            Some(driver) if driver.attach_required => Wire::Blocked,
            _ => Wire::Connected,
        }
    }

    /// Returns the line of a volume that has been mounted by hand in the directory of a pod.
    fn late_bound_wire(&self, volume: VolumeId, pod: PodId) -> Option<Wire> {
        let mut late_bound = self.cluster.late_bound_volumes(pod).into_iter();
        let (_, is_visible) = late_bound.find(|(other, _)| *other == volume)?;
        Some(if is_visible {
            Wire::Connected
        } else {
            Wire::Blocked
        })
    }

    /// Returns the state of an attachment that exists or is being made.
    fn attachment(&self, volume: VolumeId, node: NodeId) -> Option<Wire> {
        let mut steps = self.steps.iter();
        let step = steps.find(|step| step.volume == Some(volume) && step.node == Some(node));
        match step.map(|step| step.verb) {
            Some(Verb::Attach) => Some(Wire::Connecting),
            Some(Verb::Detach | Verb::ForceDetach) => Some(Wire::Disconnecting),
            _ if !is_attached(self.world, volume, node) => None,
            _ if self.cluster.is_destroyed(volume) => Some(Wire::Blocked),
            _ => Some(Wire::Connected),
        }
    }

    fn mount(&self, disk: &Storage<'_>, id: PodId, pod: &Pod, blockers: &[Blocker]) -> Wire {
        let mut steps = self.steps.iter();
        let step = steps.find(|step| step.pod == Some(id) && step.volume == disk.volume_id());
        match step.map(|step| step.verb) {
            Some(Verb::Mount) => Wire::Connecting,
            Some(Verb::Unmount) => Wire::Disconnecting,
            _ if self.is_mounted(pod) => Wire::Connected,
            _ => awaited_wire(disk, blockers),
        }
    }

    /// Returns `None` if no container of a pod mounts the PVC of a disk.
    fn mount_path(&self, disk: &Storage<'_>, pod: PodId) -> Option<&str> {
        let claim = self.world.claim(disk.claim_id()?)?.spec.name.as_str();
        let mut mounts = self.details.get(&pod)?.mounts.iter();
        let (_, path) = mounts.find(|(name, _)| name == claim)?;
        Some(path)
    }

    /// Returns whether a pod has its volumes mounted or, while the machines are hidden, whether the
    /// API server thinks so.
    fn is_mounted(&self, pod: &Pod) -> bool {
        if self.layout.hides_machines {
            pod.phase == PodPhase::Running
        } else {
            pod.mounted_at.is_some()
        }
    }
}

/// Returns the state of an attachment or a mount of a disk that a pod with these blockers lacks.
fn awaited_wire(disk: &Storage<'_>, blockers: &[Blocker]) -> Wire {
    let (volume, claim) = (disk.volume_id(), disk.claim_id());
    let is_involved = |Blocker { refs, .. }: &Blocker| {
        (volume.is_some() && refs.volume == volume) || (claim.is_some() && refs.claim == claim)
    };
    let is_final = blockers
        .last()
        .is_some_and(|cause| cause.resolution.is_never());
    if is_final && blockers.iter().any(is_involved) {
        Wire::Blocked
    } else {
        Wire::Waiting
    }
}
