//! The kubelet, which reports volumes in use, mounts and unmounts them, and starts and stops
//! containers.
//!
//! Source: Kubernetes v1.36 `pkg/kubelet/volumemanager` and `pkg/volume/util/operationexecutor`.
//!
//! Not modeled:
//! - The 123 s timeout after which a mount is reported as failed and retried.
//! - Keeping a volume staged for an upcoming pod.
//! - Partial mounts. A pod's volumes are mounted together, once all of them are ready.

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
use crate::names::NodeId;
use crate::time::Millis;
use crate::volume::AccessMode;
use alloc::vec::Vec;

impl World {
    /// Queues the pending actions of the kubelets. Each `*_at` method returns the time at which its
    /// action is due, or `None` if the action is not needed or is blocked.
    pub(crate) fn enqueue_kubelets(&self, queue: &mut WorkQueue) {
        for &id in &queue.work_set.nodes {
            let node = &self.nodes[id.index()];
            let action = ControllerAction::ResumeHeartbeat(id);
            queue.add(self.heartbeat_resumes_at(id), action);
            let action = ControllerAction::ReportVolumesInUse(id);
            queue.add(self.volume_report_at(id), action);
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
            .filter(|_| node.is_up() && node.api_writable)
    }

    /// Returns when the kubelet next reports `status.volumesInUse`.
    ///
    /// The periodic report is simulated only when it has an effect: when the attach/detach
    /// controller assumes that a volume is in use although the node does not list it.
    pub(crate) fn volume_report_at(&self, id: NodeId) -> Option<Millis> {
        let node = &self.nodes[id.index()];
        if !node.is_reachable() || node.removed_at.is_some() {
            return None;
        }

        let update_delay = self.duration_of(|timings| timings.node_status_update);
        let report_delay = self.duration_of(|timings| timings.node_status_report);
        let on_change = node
            .status_dirty_since
            .map(|since| since.max(node.connected_since) + update_delay);
        let periodic = node
            .in_use_mismatch_since
            .map(|since| since.max(node.connected_since) + report_delay);
        on_change.into_iter().chain(periodic).min()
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
        let can_mount =
            waiting && self.connected_kubelet(pod).is_some() && self.mount_blocker(pod).is_none();
        can_mount.then_some(self.now)
    }

    /// Returns when the kubelet learned that the pod is terminating. A kubelet that loses its API
    /// connection continues a termination that it already knows about, and reports it later. A
    /// deletion at the instant of the disconnection does not reach it.
    fn termination_observed_at(&self, pod: &Pod) -> Option<Millis> {
        let node = &self.nodes[pod.node_id()?.index()];
        let deleted_at = pod.deletion_requested_at?;
        let observed = node.is_reachable()
            || (node.powered
                && node
                    .unreachable_since
                    .is_some_and(|since| deleted_at < since));
        observed.then(|| deleted_at.max(node.connected_since))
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
        if !pod.process_running {
            return None;
        }
        let requested_at = self.termination_observed_at(pod)?;
        let mut timing = self.timings.container_stop;
        timing.latest = timing.latest.max(pod.spec.termination_grace);
        Some(requested_at + timing.at(self.timing_case))
    }

    /// Returns when [`Self::unmount`] is due for a finished or terminating pod.
    ///
    /// A terminating pod has no mounted volumes if it never started or its node was powered off.
    /// The action is then due immediately, because it also removes the Pod object.
    pub(crate) fn unmount_at(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let duration = self.duration_of(|timings| timings.unmount);
        if pod.is_finished() && pod.deletion_requested_at.is_none() {
            return pod.mounted_at.map(|since| since + duration);
        }
        if pod.process_running {
            return None;
        }

        let requested_at = self.termination_observed_at(pod)?;
        match pod.mounted_at {
            Some(since) => Some(since.max(requested_at) + duration),
            None if !pod.removed && self.connected_kubelet(pod).is_some() => Some(requested_at),
            None => None,
        }
    }

    /// Returns why the volumes of a scheduled pod cannot be mounted now, with the affected volume
    /// if the reason is specific to one.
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

    /// Returns why one volume of a pod cannot be mounted now.
    fn volume_mount_blocker(&self, pod: &Pod, node: &Node, volume: VolumeId) -> Option<Rule> {
        let spec = &self.volumes[volume.index()].spec;
        if !spec.is_accessible_from(&node.labels) {
            return Some(Rule::MountNodeAffinityMismatch);
        }
        if self.is_attachable(volume) {
            let volume = self.attached_as(volume, pod.node_id()?);
            if node.volumes_in_use.binary_search(&volume).is_err() {
                return Some(Rule::NotReportedInUse);
            }
            let Ok(index) = self.attachment_index(volume, pod.node_id()?) else {
                return Some(Rule::NotAttached);
            };
            let attachment = &self.attachments[index];
            if !attachment.attached
                || attachment.deleting
                || node.volumes_attached.binary_search(&volume).is_err()
            {
                return Some(Rule::NotAttached);
            }
            if attachment.machine_generation != node.machine_generation {
                return Some(Rule::AttachedToOldInstance);
            }
        }

        // The remaining checks apply only if another pod on the node has the volume mounted.
        let is_other_user = |id: &PodId| {
            let other = &self.pods[id.index()];
            other.mounted_at.is_some()
                && !core::ptr::eq(other, pod)
                && self.uses_disk(other, volume)
        };
        if !node.pods.iter().any(is_other_user) {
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
                let refs = ObjectRefs::volume(volume).with_node(Some(node));
                self.record_event(log, Actor::Kubelet, kind, refs);
            }
        }
    }

    pub(crate) fn start_container(&mut self, id: PodId, log: &mut EventLog) {
        let now = self.now;
        let connected = self.connected_kubelet(&self.pods[id.index()]).is_some();
        let pod = &mut self.pods[id.index()];
        pod.process_running = true;
        if connected {
            pod.ready = pod.is_serving();
            pod.phase = PodPhase::Running;
            pod.running_since = Some(now);
        }
        let refs = ObjectRefs::pod(id).with_node(pod.node_id());
        self.record_event(log, Actor::Kubelet, EventKind::Running, refs);
        self.begin_writing(id, log);
        self.bump_generation();
    }

    pub(crate) fn set_containers_ready(&mut self, id: PodId, are_ready: bool, log: &mut EventLog) {
        let connected = self.connected_kubelet(&self.pods[id.index()]).is_some();
        let pod = &mut self.pods[id.index()];
        pod.containers_ready = are_ready;
        if connected {
            pod.ready = pod.is_serving();
        }
        let refs = ObjectRefs::pod(id).with_node(pod.node_id());
        self.record_event(log, Actor::Kubelet, EventKind::ReadinessChanged, refs);
    }

    pub(crate) fn stop_container(&mut self, id: PodId, log: &mut EventLog) {
        let now = self.now;
        let connected = self.connected_kubelet(&self.pods[id.index()]).is_some();
        let pod = &mut self.pods[id.index()];
        pod.process_running = false;
        // The volumes stay mounted, and the unmount is timed from now.
        pod.mounted_at = Some(now);
        if connected {
            pod.ready = false;
            pod.phase = PodPhase::Stopped;
            pod.running_since = None;
        }
        let refs = ObjectRefs::pod(id).with_node(pod.node_id());
        self.record_event(log, Actor::Kubelet, EventKind::Stopped, refs);
        self.sync_desired_state(id);
    }

    /// Moves a pod whose container exits on its own to the Succeeded or Failed phase.
    ///
    /// Does nothing if a workload owns the pod, because its container would be restarted. Also does
    /// nothing if the node is unreachable, because the kubelet could not report the new phase.
    pub(crate) fn finish_pod(&mut self, id: PodId, succeeded: bool, log: &mut EventLog) {
        let pod = &self.pods[id.index()];
        let refs = ObjectRefs::pod(id).with_node(pod.node_id());
        if pod.owner.is_some() || !pod.process_running || self.connected_kubelet(pod).is_none() {
            self.record_event(log, Actor::Environment, EventKind::NothingToDo, refs);
            return;
        }

        let now = self.now;
        self.release_quota(id);
        let pod = &mut self.pods[id.index()];
        pod.process_running = false;
        // The volumes stay mounted, and the unmount is timed from now.
        pod.mounted_at = Some(now);
        pod.ready = false;
        pod.running_since = None;
        pod.phase = if succeeded {
            PodPhase::Succeeded
        } else {
            PodPhase::Failed
        };
        self.record_event(log, Actor::Kubelet, EventKind::Finished, refs);
        self.sync_desired_state(id);
        self.bump_generation();
    }

    /// Unmounts the pod's volumes, if any are mounted. Then removes the pod if it was force
    /// deleted, or if it is terminating and the kubelet can reach the API server.
    pub(crate) fn unmount(&mut self, id: PodId, log: &mut EventLog) {
        self.end_writing(id);
        let connected = self.connected_kubelet(&self.pods[id.index()]).is_some();
        let pod = &mut self.pods[id.index()];
        let mounted = pod.mounted_at.take().is_some();
        let node = pod.node_id();
        let removed = pod.removed;
        let terminating = pod.deletion_requested_at.is_some();
        if mounted {
            let refs = ObjectRefs::pod(id).with_node(node);
            self.record_event(log, Actor::Kubelet, EventKind::Unmounted, refs);
            self.flush_on_last_unmount(id, log);
            self.record_staging(id, EventKind::Unstaged, log);
        }

        if removed || (connected && terminating) {
            self.remove_pod(id, Actor::Kubelet, log);
        }
        if let Some(node) = node {
            self.mark_node_status_dirty(node);
        }
    }

    /// Flushes cached writes for the volumes that no other pod on the node has mounted. The writes
    /// are lost if the volume is no longer attached.
    fn flush_on_last_unmount(&mut self, id: PodId, log: &mut EventLog) {
        let pod = &self.pods[id.index()];
        let Some(node) = pod.node_id() else { return };
        for volume in pod.volumes.clone().unwrap_or_default() {
            if self.is_published(volume, node, Some(id)) {
                continue;
            }
            if self.is_disk_reachable(volume, node) {
                self.flush_volume(volume, node, log);
            } else {
                self.discard_cached_writes(volume, node, log);
            }
        }
    }

    /// Returns the attachable volumes that the node's pods need or have mounted.
    pub(crate) fn volumes_in_use(&self, node: NodeId) -> Vec<VolumeId> {
        let mut volumes = Vec::new();
        for id in &self.nodes[node.index()].pods {
            let pod = &self.pods[id.index()];
            let needs_volumes = pod.node.is_some() && pod.is_active() && !pod.is_finished();
            if needs_volumes || pod.process_running || pod.mounted_at.is_some() {
                for &volume in pod.volumes.iter().flatten() {
                    if self.is_attachable(volume) {
                        insert_sorted(&mut volumes, self.attached_as(volume, node));
                    }
                }
            }
        }
        volumes
    }

    /// Marks the node's status as dirty if `status.volumesInUse` no longer matches its pods, and
    /// clears the mark otherwise.
    pub(crate) fn mark_node_status_dirty(&mut self, id: NodeId) {
        let differs = self.volumes_in_use(id) != self.nodes[id.index()].volumes_in_use;
        let node = &mut self.nodes[id.index()];
        if differs {
            node.status_dirty_since.get_or_insert(self.now);
        } else {
            node.status_dirty_since = None;
        }
    }

    pub(crate) fn report_volumes_in_use(&mut self, id: NodeId, log: &mut EventLog) {
        let volumes = self.volumes_in_use(id);
        let refs = ObjectRefs::node(id).with_count(volumes.len());
        self.attach_detach.set_volumes_in_use(id, &volumes);
        let node = &mut self.nodes[id.index()];
        node.volumes_in_use = volumes;
        node.status_dirty_since = None;
        node.in_use_mismatch_since = None;
        self.record_event(log, Actor::Kubelet, EventKind::ReportedInUse, refs);
        self.request_reconcile();
    }
}
