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

use super::work_queue::Plans;
use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{PodId, VolumeId};
use crate::cluster::api::object::{Node, Pod, PodPhase};
use crate::cluster::api::rule::Rule;
use crate::cluster::sorted_set::add;
use crate::cluster::state::world::{Log, World};
use crate::place::NodeId;
use crate::time::{Millis, Timing};
use crate::volume::AccessMode;
use alloc::vec::Vec;

impl World {
    pub(crate) fn plan_kubelets(&self, plans: &mut Plans) {
        for (id, node) in self.nodes() {
            plans.add(self.when_answer(id), Move::Answer(id));
            plans.add(self.when_report(id), Move::Report(id));
            if !node.powered {
                continue;
            }
            if !self.disks.is_empty() {
                plans.add(self.when_write_back(id), Move::WriteBack(id));
            }
            for &pod in &node.pods {
                let settled = self.pods[pod.index()].alive && self.pods[pod.index()].active();
                if !settled {
                    plans.add(self.when_mount(pod), Move::Mount(pod));
                    plans.add(self.when_start(pod), Move::Start(pod));
                    plans.add(self.when_stop(pod), Move::Stop(pod));
                    plans.add(self.when_unmount(pod), Move::Unmount(pod));
                }
            }
        }
    }

    pub(crate) fn when_answer(&self, id: NodeId) -> Option<Millis> {
        let node = &self.nodes[id.index()];
        node.answers.filter(|_| node.powered && node.connected && node.served)
    }

    pub(crate) fn when_report(&self, id: NodeId) -> Option<Millis> {
        let node = &self.nodes[id.index()];
        let after = |since: Option<Millis>, length| Some(since?.max(node.heard) + length);
        let change = after(node.unreported, self.takes(|timings| timings.report));
        let rest = after(node.doubted, self.takes(|timings| timings.status));
        change.into_iter().chain(rest).min().filter(|_| node.answering() && node.gone.is_none())
    }

    /// Returns the pod's node if its kubelet is running and connected to the API server.
    fn kubelet(&self, pod: &Pod) -> Option<&Node> {
        pod.on().map(|node| &self.nodes[node.index()]).filter(|node| node.answering())
    }

    pub(crate) fn when_mount(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let waits = pod.active() && !pod.finished() && !pod.alive && pod.mounted.is_none();
        self.kubelet(pod)?;
        (waits && self.mount_blocked(pod).is_none()).then_some(self.now)
    }

    /// Returns when the kubelet learned that the pod is terminating. A kubelet that loses its API
    /// connection continues a termination that it already knows about, and reports it later.
    fn told_to_end(&self, pod: &Pod) -> Option<Millis> {
        let (node, deleted) = (&self.nodes[pod.on()?.index()], pod.deleted?);
        let heard = node.answering() || node.powered && node.silent.is_some_and(|since| deleted <= since);
        heard.then(|| deleted.max(node.heard))
    }

    pub(crate) fn when_start(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let waits = !pod.alive && pod.phase == PodPhase::Pending && self.told_to_end(pod).is_none();
        let since = pod.mounted.filter(|_| waits)?;
        Some(since + self.takes(|timings| timings.start))
    }

    pub(crate) fn when_stop(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        let asked = self.told_to_end(pod).filter(|_| pod.alive)?;
        let latest = self.timings.stop.latest.max(pod.spec.termination_grace);
        Some(asked + self.takes(|timings| Timing { latest, ..timings.stop }))
    }

    /// Returns when the pod's volumes are unmounted. A pod that never ran, or whose node was
    /// powered off, has nothing to unmount.
    pub(crate) fn when_unmount(&self, id: PodId) -> Option<Millis> {
        let pod = &self.pods[id.index()];
        if pod.finished() && pod.deleted.is_none() {
            return pod.mounted.map(|since| since + self.takes(|timings| timings.unmount));
        }
        let asked = self.told_to_end(pod).filter(|_| !pod.alive)?;
        match pod.mounted {
            Some(since) => Some(since.max(asked) + self.takes(|timings| timings.unmount)),
            None => self.kubelet(pod).filter(|_| !pod.gone).map(|_| asked),
        }
    }

    /// Returns why the volumes of a scheduled pod cannot be mounted now.
    pub(crate) fn mount_blocked(&self, pod: &Pod) -> Option<(Rule, Option<VolumeId>)> {
        let node = &self.nodes[pod.on()?.index()];
        if node.gone.is_some() {
            return Some((Rule::NodeGone, None));
        }
        let Some(volumes) = &pod.volumes else { return Some((Rule::ClaimUnbound, None)) };
        volumes.iter().find_map(|&volume| Some((self.volume_blocked(pod, node, volume)?, Some(volume))))
    }

    fn volume_blocked(&self, pod: &Pod, node: &Node, volume: VolumeId) -> Option<Rule> {
        let spec = &self.volumes[volume.index()].spec;
        if !spec.reaches(&node.labels) {
            return Some(Rule::AffinityHere);
        }
        if self.attachable(volume) {
            if node.in_use.binary_search(&volume).is_err() {
                return Some(Rule::NotReportedInUse);
            }
            let at = self.attachment(volume, pod.on()?).ok().map(|at| self.attachments[at]);
            let Some(at) = at.filter(|one| one.attached && !one.deleting) else {
                return Some(Rule::NotAttached);
            };
            if node.attached.binary_search(&volume).is_err() {
                return Some(Rule::NotAttached);
            }
            if at.machine != node.machine {
                return Some(Rule::OtherMachine);
            }
        }
        let has = |other: &Pod| other.volumes.as_ref().is_some_and(|volumes| volumes.contains(&volume));
        let other = |id: &PodId| {
            let other = &self.pods[id.index()];
            other.mounted.is_some() && !core::ptr::eq(other, pod) && has(other)
        };
        if !node.pods.iter().any(other) {
            return None;
        }
        if spec.modes == AccessMode::ReadWriteOncePod.into() {
            return Some(Rule::SinglePodHere);
        }
        let driver = self.driver_of(volume)?;
        let mode = spec.modes.csi(driver.multi_writer).ok()?;
        (driver.one_target && mode.one_target()).then_some(Rule::SecondTarget)
    }

    pub(crate) fn mount(&mut self, id: PodId, log: &mut Log) {
        self.tell_staging(id, What::Staged, log);
        self.expand_at_mount(id, log);
        self.pods[id.index()].mounted = Some(self.now);
        let about = About::pod(id).on(self.pods[id.index()].on());
        self.tell(log, Actor::Kubelet, What::Mounted, about);
    }

    /// Records a stage or unstage event for each of the pod's volumes that no other pod on the node
    /// has mounted.
    fn tell_staging(&self, id: PodId, what: What, log: &mut Log) {
        let pod = &self.pods[id.index()];
        let Some(node) = pod.on() else { return };
        for &volume in pod.volumes.iter().flatten() {
            if self.stages(volume) && !self.published(volume, node, Some(id)) {
                self.tell(log, Actor::Kubelet, what, About::volume(volume).on(Some(node)));
            }
        }
    }

    pub(crate) fn start(&mut self, id: PodId, log: &mut Log) {
        let (now, heard) = (self.now, self.kubelet(&self.pods[id.index()]).is_some());
        let pod = &mut self.pods[id.index()];
        pod.alive = true;
        if heard {
            (pod.ready, pod.phase, pod.running_since) = (pod.active(), PodPhase::Running, Some(now));
        }
        let about = About::pod(id).on(pod.on());
        self.tell(log, Actor::Kubelet, What::Running, about);
        self.begin_writing(id, log);
        self.changed();
    }

    pub(crate) fn stop(&mut self, id: PodId, log: &mut Log) {
        let (now, heard) = (self.now, self.kubelet(&self.pods[id.index()]).is_some());
        let pod = &mut self.pods[id.index()];
        (pod.alive, pod.mounted) = (false, Some(now));
        if heard {
            (pod.ready, pod.phase, pod.running_since) = (false, PodPhase::Stopped, None);
        }
        let about = About::pod(id).on(pod.on());
        self.tell(log, Actor::Kubelet, What::Stopped, about);
        self.wish(id);
    }

    /// Handles a process that exits on its own. This has no effect on a workload's pod, which is
    /// restarted, or on an unreachable node, which cannot report it.
    pub(crate) fn finish_pod(&mut self, id: PodId, well: bool, log: &mut Log) {
        let pod = &self.pods[id.index()];
        let about = About::pod(id).on(pod.on());
        if pod.owner.is_some() || !pod.alive || self.kubelet(pod).is_none() {
            self.tell(log, Actor::Nature, What::NothingToDo, about);
            return;
        }
        let now = self.now;
        let pod = &mut self.pods[id.index()];
        (pod.alive, pod.mounted, pod.ready, pod.running_since) = (false, Some(now), false, None);
        pod.phase = if well { PodPhase::Succeeded } else { PodPhase::Failed };
        self.tell(log, Actor::Kubelet, What::Finished, about);
        self.wish(id);
        self.changed();
    }

    pub(crate) fn unmount(&mut self, id: PodId, log: &mut Log) {
        self.end_writing(id);
        let heard = self.kubelet(&self.pods[id.index()]).is_some();
        let pod = &mut self.pods[id.index()];
        let mounted = pod.mounted.take().is_some();
        let (node, gone, ending) = (pod.on(), pod.gone, pod.deleted.is_some());
        if mounted {
            self.tell(log, Actor::Kubelet, What::Unmounted, About::pod(id).on(node));
            self.write_out_last(id, log);
            self.tell_staging(id, What::Unstaged, log);
        }
        if gone || heard && ending {
            self.remove_pod(id, Actor::Kubelet, log);
        }
        node.into_iter().for_each(|node| self.touch(node));
    }

    /// Flushes cached writes for the volumes that no other pod on the node has mounted.
    fn write_out_last(&mut self, id: PodId, log: &mut Log) {
        let pod = &self.pods[id.index()];
        let Some(node) = pod.on() else { return };
        for volume in pod.volumes.clone().unwrap_or_default() {
            if !self.published(volume, node, Some(id)) {
                self.write_out(volume, node, log);
            }
        }
    }

    /// Returns the volumes that the node's pods need or have mounted.
    pub(crate) fn volumes_in_use(&self, node: NodeId) -> Vec<VolumeId> {
        let mut volumes = Vec::new();
        for id in &self.nodes[node.index()].pods {
            let pod = &self.pods[id.index()];
            let wants = pod.node.is_some() && pod.active() && !pod.finished();
            if wants || pod.alive || pod.mounted.is_some() {
                for &volume in pod.volumes.iter().flatten().filter(|&&volume| self.attachable(volume)) {
                    add(&mut volumes, volume);
                }
            }
        }
        volumes
    }

    /// Checks whether the node has to report a new `status.volumesInUse` after its pods changed.
    pub(crate) fn touch(&mut self, id: NodeId) {
        let differs = self.volumes_in_use(id) != self.nodes[id.index()].in_use;
        let now = self.now;
        let unreported = &mut self.nodes[id.index()].unreported;
        *unreported = if differs { unreported.or(Some(now)) } else { None };
    }

    pub(crate) fn report(&mut self, id: NodeId, log: &mut Log) {
        let volumes = self.volumes_in_use(id);
        let about = About::node(id).many(volumes.len());
        self.controller.saw_in_use(id, &volumes);
        let node = &mut self.nodes[id.index()];
        (node.in_use, node.unreported, node.doubted) = (volumes, None, None);
        self.tell(log, Actor::Kubelet, What::ReportedInUse, about);
        self.poke();
    }
}
