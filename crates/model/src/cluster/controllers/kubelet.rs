//! The kubelet, which reports volumes in use, mounts and unmounts them, and starts and stops
//! containers.
//!
//! Source: Kubernetes v1.36 `pkg/kubelet/volumemanager` and `pkg/volume/util/operationexecutor`.
//!
//! Not modeled: the 123 s timeout after which a mount attempt is reported and retried, which
//! affects no timing here; keeping a volume staged for an upcoming pod. A pod's volumes are mounted
//! together, once all of them can be.

pub(crate) mod page_cache;
pub(crate) mod writers;

use super::work_queue::WorkQueue;
use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::api::object::{Node, Pod, PodPhase};
use crate::cluster::api::rule::Rule;
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::{EventLog, World};
use crate::place::NodeId;
use crate::time::{Millis, Timing};
use crate::volume::AccessMode;
use alloc::vec::Vec;

impl World {
    pub(crate) fn enqueue_kubelets(&self, queue: &mut WorkQueue) {
        for (id, node) in self.nodes() {
            queue.add(
                self.heartbeat_resumes_at(id),
                ControllerAction::ResumeHeartbeat(id),
            );
            queue.add(
                self.volume_report_at(id),
                ControllerAction::ReportVolumesInUse(id),
            );
            if !node.powered {
                continue;
            }
            if !self.disks.is_empty() {
                queue.add(self.write_back_at(id), ControllerAction::WriteBack(id));
            }
            for &pod in &node.pods {
                let is_steady =
                    self.pods[pod.index()].process_running && self.pods[pod.index()].is_active();
                if !is_steady {
                    queue.add(self.mount_at(pod), ControllerAction::Mount(pod));
                    queue.add(self.start_at(pod), ControllerAction::StartContainer(pod));
                    queue.add(self.stop_at(pod), ControllerAction::StopContainer(pod));
                    queue.add(self.unmount_at(pod), ControllerAction::Unmount(pod));
                }
            }
        }
    }

    pub(crate) fn heartbeat_resumes_at(&self, id: NodeId) -> Option<Millis> {
        let node = &self.nodes[id.index()];
        node.heartbeat_resumes_at
            .filter(|_| node.powered && node.connected && node.api_writable)
    }

    pub(crate) fn volume_report_at(&self, id: NodeId) -> Option<Millis> {
        let node = &self.nodes[id.index()];
        let after = |since: Option<Millis>, delay| Some(since?.max(node.connected_since) + delay);
        let on_change = after(
            node.status_dirty_since,
            self.duration_of(|timings| timings.node_status_update),
        );
        let periodic = after(
            node.in_use_mismatch_since,
            self.duration_of(|timings| timings.node_status_report),
        );
        on_change
            .into_iter()
            .chain(periodic)
            .min()
            .filter(|_| node.is_reachable() && node.removed_at.is_none())
    }

    /// Returns the pod's node if its kubelet is running and connected to the API server.
    fn connected_kubelet(&self, pod: &Pod) -> Option<&Node> {
        pod.node_id()
            .map(|node| &self.nodes[node.index()])
            .filter(|node| node.is_reachable())
    }

    pub(crate) fn mount_at(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let waiting = pod.is_active()
            && !pod.is_finished()
            && !pod.process_running
            && pod.mounted_at.is_none();
        self.connected_kubelet(pod)?;
        (waiting && self.mount_blocker(pod).is_none()).then_some(self.now)
    }

    /// Returns when the kubelet learned that the pod is terminating. A kubelet that loses its API
    /// connection continues a termination that it already knows about, and reports it later.
    fn termination_observed_at(&self, pod: &Pod) -> Option<Millis> {
        let (node, deleted) = (&self.nodes[pod.node_id()?.index()], pod.deletion_timestamp?);
        let connected = node.is_reachable()
            || node.powered && node.unreachable_since.is_some_and(|since| deleted <= since);
        connected.then(|| deleted.max(node.connected_since))
    }

    pub(crate) fn start_at(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let waiting = !pod.process_running
            && pod.phase == PodPhase::Pending
            && self.termination_observed_at(pod).is_none();
        let since = pod.mounted_at.filter(|_| waiting)?;
        Some(since + self.duration_of(|timings| timings.container_start))
    }

    pub(crate) fn stop_at(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let requested_at = self
            .termination_observed_at(pod)
            .filter(|_| pod.process_running)?;
        let latest = self
            .timings
            .container_stop
            .latest
            .max(pod.spec.termination_grace);
        Some(
            requested_at
                + self.duration_of(|timings| Timing {
                    latest,
                    ..timings.container_stop
                }),
        )
    }

    /// Returns when the pod's volumes are unmounted. A pod that never ran, or whose node was
    /// powered off, has nothing to unmount.
    pub(crate) fn unmount_at(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        if pod.is_finished() && pod.deletion_timestamp.is_none() {
            return pod
                .mounted_at
                .map(|since| since + self.duration_of(|timings| timings.unmount));
        }
        let requested_at = self
            .termination_observed_at(pod)
            .filter(|_| !pod.process_running)?;
        match pod.mounted_at {
            Some(since) => {
                Some(since.max(requested_at) + self.duration_of(|timings| timings.unmount))
            }
            None => self
                .connected_kubelet(pod)
                .filter(|_| !pod.removed)
                .map(|_| requested_at),
        }
    }

    /// Returns why the volumes of a scheduled pod cannot be mounted now.
    pub(crate) fn mount_blocker(&self, pod: &Pod) -> Option<(Rule, Option<VolumeId>)> {
        let node = &self.nodes[pod.node_id()?.index()];
        if node.removed_at.is_some() {
            return Some((Rule::NodeDeleted, None));
        }
        let Some(volumes) = &pod.volumes else {
            return Some((Rule::ClaimUnbound, None));
        };
        volumes
            .iter()
            .find_map(|&volume| Some((self.volume_mount_blocker(pod, node, volume)?, Some(volume))))
    }

    fn volume_mount_blocker(&self, pod: &Pod, node: &Node, volume: VolumeId) -> Option<Rule> {
        let spec = &self.volumes[volume.index()].spec;
        if !spec.is_accessible_from(&node.labels) {
            return Some(Rule::MountNodeAffinityMismatch);
        }
        if self.is_attachable(volume) {
            if node.volumes_in_use.binary_search(&volume).is_err() {
                return Some(Rule::NotReportedInUse);
            }
            let attachment = self
                .attachment_index(volume, pod.node_id()?)
                .ok()
                .map(|attachment| self.attachments[attachment]);
            let Some(attachment) =
                attachment.filter(|candidate| candidate.attached && !candidate.deleting)
            else {
                return Some(Rule::NotAttached);
            };
            if node.volumes_attached.binary_search(&volume).is_err() {
                return Some(Rule::NotAttached);
            }
            if attachment.machine_generation != node.machine_generation {
                return Some(Rule::AttachedToOldInstance);
            }
        }
        let uses_volume = |other: &Pod| {
            other
                .volumes
                .as_ref()
                .is_some_and(|volumes| volumes.contains(&volume))
        };
        let other = |id: &PodId| {
            let other = &self.pods[id.index()];
            other.mounted_at.is_some() && !core::ptr::eq(other, pod) && uses_volume(other)
        };
        if !node.pods.iter().any(other) {
            return None;
        }
        if spec.access_modes == AccessMode::ReadWriteOncePod.into() {
            return Some(Rule::ReadWriteOncePodInUse);
        }
        let driver = self.driver_of(volume)?;
        let mode = spec.access_modes.to_csi(driver.multi_writer).ok()?;
        (driver.strict_single_writer && mode.is_single_target()).then_some(Rule::SecondTargetPath)
    }

    pub(crate) fn mount(&mut self, id: PodId, log: &mut EventLog) {
        self.record_staging(id, EventKind::Staged, log);
        self.expand_at_mount(id, log);
        self.pods[id.index()].mounted_at = Some(self.now);
        let refs = ObjectRefs::pod(id).with_node(self.pods[id.index()].node_id());
        self.record_event(log, Actor::Kubelet, EventKind::Mounted, refs);
    }

    /// Records a stage or unstage event for each of the pod's volumes that no other pod on the node
    /// has mounted.
    fn record_staging(&self, id: PodId, kind: EventKind, log: &mut EventLog) {
        let pod = &self.pods[id.index()];
        let Some(node) = pod.node_id() else { return };
        for &volume in pod.volumes.iter().flatten() {
            if self.needs_staging(volume) && !self.is_published(volume, node, Some(id)) {
                self.record_event(
                    log,
                    Actor::Kubelet,
                    kind,
                    ObjectRefs::volume(volume).with_node(Some(node)),
                );
            }
        }
    }

    pub(crate) fn start_container(&mut self, id: PodId, log: &mut EventLog) {
        let (now, connected) = (
            self.now,
            self.connected_kubelet(&self.pods[id.index()]).is_some(),
        );
        let pod = &mut self.pods[id.index()];
        pod.process_running = true;
        if connected {
            (pod.ready, pod.phase, pod.running_since) =
                (pod.is_active(), PodPhase::Running, Some(now));
        }
        let refs = ObjectRefs::pod(id).with_node(pod.node_id());
        self.record_event(log, Actor::Kubelet, EventKind::Running, refs);
        self.begin_writing(id, log);
        self.bump_generation();
    }

    pub(crate) fn stop_container(&mut self, id: PodId, log: &mut EventLog) {
        let (now, connected) = (
            self.now,
            self.connected_kubelet(&self.pods[id.index()]).is_some(),
        );
        let pod = &mut self.pods[id.index()];
        (pod.process_running, pod.mounted_at) = (false, Some(now));
        if connected {
            (pod.ready, pod.phase, pod.running_since) = (false, PodPhase::Stopped, None);
        }
        let refs = ObjectRefs::pod(id).with_node(pod.node_id());
        self.record_event(log, Actor::Kubelet, EventKind::Stopped, refs);
        self.sync_desired_state(id);
    }

    /// Handles a process that exits on its own. This has no effect on a workload's pod, which is
    /// restarted, or on an unreachable node, which cannot report it.
    pub(crate) fn finish_pod(&mut self, id: PodId, succeeded: bool, log: &mut EventLog) {
        let pod = &self.pods[id.index()];
        let refs = ObjectRefs::pod(id).with_node(pod.node_id());
        if pod.owner.is_some() || !pod.process_running || self.connected_kubelet(pod).is_none() {
            self.record_event(log, Actor::Environment, EventKind::NothingToDo, refs);
            return;
        }
        let now = self.now;
        let pod = &mut self.pods[id.index()];
        (
            pod.process_running,
            pod.mounted_at,
            pod.ready,
            pod.running_since,
        ) = (false, Some(now), false, None);
        pod.phase = if succeeded {
            PodPhase::Succeeded
        } else {
            PodPhase::Failed
        };
        self.record_event(log, Actor::Kubelet, EventKind::Finished, refs);
        self.sync_desired_state(id);
        self.bump_generation();
    }

    pub(crate) fn unmount(&mut self, id: PodId, log: &mut EventLog) {
        self.end_writing(id);
        let connected = self.connected_kubelet(&self.pods[id.index()]).is_some();
        let pod = &mut self.pods[id.index()];
        let mounted = pod.mounted_at.take().is_some();
        let (node, removed, terminating) =
            (pod.node_id(), pod.removed, pod.deletion_timestamp.is_some());
        if mounted {
            self.record_event(
                log,
                Actor::Kubelet,
                EventKind::Unmounted,
                ObjectRefs::pod(id).with_node(node),
            );
            self.flush_on_last_unmount(id, log);
            self.record_staging(id, EventKind::Unstaged, log);
        }
        if removed || connected && terminating {
            self.remove_pod(id, Actor::Kubelet, log);
        }
        node.into_iter()
            .for_each(|node| self.mark_node_status_dirty(node));
    }

    /// Flushes cached writes for the volumes that no other pod on the node has mounted.
    fn flush_on_last_unmount(&mut self, id: PodId, log: &mut EventLog) {
        let pod = &self.pods[id.index()];
        let Some(node) = pod.node_id() else { return };
        for volume in pod.volumes.clone().unwrap_or_default() {
            if !self.is_published(volume, node, Some(id)) {
                self.flush_volume(volume, node, log);
            }
        }
    }

    /// Returns the volumes that the node's pods need or have mounted.
    pub(crate) fn volumes_in_use(&self, node: NodeId) -> Vec<VolumeId> {
        let mut volumes = Vec::new();
        for id in &self.nodes[node.index()].pods {
            let pod = &self.pods[id.index()];
            let needs_volumes = pod.node.is_some() && pod.is_active() && !pod.is_finished();
            if needs_volumes || pod.process_running || pod.mounted_at.is_some() {
                for &volume in pod
                    .volumes
                    .iter()
                    .flatten()
                    .filter(|&&volume| self.is_attachable(volume))
                {
                    insert_sorted(&mut volumes, volume);
                }
            }
        }
        volumes
    }

    /// Checks whether the node has to report a new `status.volumesInUse` after its pods changed.
    pub(crate) fn mark_node_status_dirty(&mut self, id: NodeId) {
        let differs = self.volumes_in_use(id) != self.nodes[id.index()].volumes_in_use;
        let now = self.now;
        let unreported = &mut self.nodes[id.index()].status_dirty_since;
        *unreported = if differs {
            unreported.or(Some(now))
        } else {
            None
        };
    }

    pub(crate) fn report_volumes_in_use(&mut self, id: NodeId, log: &mut EventLog) {
        let volumes = self.volumes_in_use(id);
        let refs = ObjectRefs::node(id).with_count(volumes.len());
        self.controller.set_volumes_in_use(id, &volumes);
        let node = &mut self.nodes[id.index()];
        (
            node.volumes_in_use,
            node.status_dirty_since,
            node.in_use_mismatch_since,
        ) = (volumes, None, None);
        self.record_event(log, Actor::Kubelet, EventKind::ReportedInUse, refs);
        self.request_reconcile();
    }
}
