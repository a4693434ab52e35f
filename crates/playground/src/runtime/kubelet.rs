//! The kubelet's pod workers, which keep the containers of each pod as its spec wants them.
//!
//! The model decides when a pod's volumes are ready, and when the pod starts and stops. The runtime
//! keeps the volumes mounted only while the pod's `process_running` is true in the model, which is
//! from after the model's own mount until before its unmount. Each [sync](Runtime::sync_pod) goes
//! through the real steps:
//!
//! | Step | Module |
//! |---|---|
//! | Mount the volumes, and retry those that fail | [`mounting`] |
//! | End a pod that is over its limits | [`eviction`] |
//! | Start, restart and stop each container | [`containers`], [`start`], [`stop`], [`hooks`] |
//! | Run the probes that are due | [`probes`] |
//! | Report the status | [`status`] |
//!
//! To keep a large cluster fast, a sync computes the status of a pod only if the status can have
//! changed. This must never change a result: `cluster/tests.rs` runs random commands on clusters
//! with and without this shortcut.
//!
//! Source: Kubernetes v1.34 `SyncPod` in `pkg/kubelet/kubelet.go`, and `pkg/kubelet/kuberuntime`.
//!
//! Not modeled:
//! - The periodic sync. A pod is synced when it is [marked](Runtime::mark_dirty), or by its timer.
//! - The full grace period of a deleted pod. The model stops it within seconds.
//! - Admission. The playground refuses a pod that its kubelet would reject.

mod containers;
mod eviction;
mod hooks;
mod mounting;
mod observation;
mod probes;
mod start;
mod status;
mod stop;

pub(super) use mounting::MountConditions;
pub(super) use observation::Observation;
pub(super) use probes::Probes;

use super::container::{Container, State};
use super::volumes::MountedVolume;
use super::{Place, Runtime};
use crate::objects::{PodSpecExt, ResourceExt};
use crate::seeds::{address, allocate};
use crate::store::{Notice, Object, Store};
use crate::timer::Timer;
use eviction::PodFailure;
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_model::cluster::{Command, Node, Pod, PodId, World};
use tsunagu_model::time::Millis;

/// The state that a kubelet and its container runtime keep for a pod. Here, a pod gets a sandbox
/// even before it is scheduled, so that the same code reports its status from the start.
#[derive(Clone)]
pub(super) struct PodSandbox {
    /// The last version of the Pod object that the kubelet has seen. It is kept even if the object
    /// is removed from the API.
    pub(super) pod: Object,
    /// Its address on the network of the pods.
    pub(super) address: String,
    /// The state of each container, in the order of [`PodSpecExt::all_containers`].
    pub(super) containers: Vec<Container>,
    /// The volumes by name, while all of them are mounted.
    pub(super) volumes: Option<BTreeMap<String, MountedVolume>>,
    /// The volumes that are mounted already while others still fail.
    pub(super) early_volumes: BTreeMap<String, MountedVolume>,
    /// When the kubelet has to look at the pod again. Each sync sets it anew.
    timer: Timer,
    /// Whether its last sync has left a volume to be mounted or refreshed.
    awaits_volumes: bool,
    /// Why the kubelet has ended the pod for good.
    failure: Option<PodFailure>,
    /// Whether its containers have been told to stop, after which none starts again.
    is_stopping: bool,
}

impl PodSandbox {
    fn new(pod: &Object, address: String) -> PodSandbox {
        let count = pod.spec().all_containers().count();
        PodSandbox {
            pod: pod.clone(),
            address,
            containers: vec![Container::default(); count],
            volumes: None,
            early_volumes: BTreeMap::new(),
            timer: Timer::default(),
            awaits_volumes: false,
            failure: None,
            is_stopping: false,
        }
    }

    /// Returns when the pod next needs a sync: when its timer ends, or earlier if a probe is due.
    /// Only the probes of containers that started at or after `start` count.
    pub(super) fn next_wakeup(&self, start: Millis) -> Option<Millis> {
        let is_recent = |container: &&Container| match container.state {
            State::Running { since, .. } => since >= start,
            _ => false,
        };
        self.containers
            .iter()
            .filter(is_recent)
            .filter_map(Container::next_probe)
            .chain(self.timer.end())
            .min()
    }

    /// Returns whether no change in the store can matter to it: it runs, has no volume that comes
    /// from another object, and has seen its own last version.
    fn is_steady(&self, store: &Store) -> bool {
        let has_process = |container: &Container| container.process().is_some();
        let is_claim = |volume: &Value| volume["persistentVolumeClaim"].is_object();
        !self.timer.is_set()
            && self.containers.iter().all(has_process)
            && self.pod.spec().volumes().iter().all(is_claim)
            && store.is_current(&self.pod)
    }
}

/// The queue of the pod workers.
impl Runtime {
    /// Queues a pod for a sync before the clock advances, so that the kubelet acts on its
    /// containers.
    pub(super) fn mark_dirty(&mut self, pod: PodId) {
        self.dirty.insert(pod);
    }

    /// Queues a pod for a sync after it has changed in the model, and makes that sync recompute its
    /// status. Each scheduling attempt changes the pod in the model, so its `Unschedulable` message
    /// stays current.
    pub(crate) fn mark_changed(&mut self, pod: PodId) {
        self.reported.remove(&pod);
        self.mark_dirty(pod);
    }

    /// Has the next sync of each pod compute its status, even if nothing has changed.
    #[cfg(test)]
    pub(crate) fn forget_reports(&mut self) {
        self.reported.clear();
    }

    /// Queues a sync for each pod that a user's change to the store could affect.
    pub(crate) fn mark_affected(&mut self, store: &Store) {
        for (id, sandbox) in &self.sandboxes {
            if !sandbox.is_steady(store) {
                self.dirty.insert(*id);
            }
        }
    }

    /// Queues a sync for each pod whose timer or next probe is due.
    pub(super) fn mark_due(&mut self, now: Millis) {
        for (id, sandbox) in &self.sandboxes {
            let wakeup = sandbox.next_wakeup(Millis::ZERO);
            if wakeup.is_some_and(|time| time <= now) {
                self.dirty.insert(*id);
            }
        }
    }

    pub(crate) fn has_dirty_pods(&self) -> bool {
        !self.dirty.is_empty()
    }

    /// Empties the queue of pods that need a sync, and returns them. The caller must pass each to
    /// [`Runtime::sync_pod`].
    pub(crate) fn take_dirty_pods(&mut self) -> impl Iterator<Item = PodId> + use<> {
        std::mem::take(&mut self.dirty).into_iter()
    }

    /// Brings the containers of a pod up to date with the model, and returns the commands that
    /// report the results to the model. `object` is `None` if the pod has been removed from the
    /// API.
    pub(crate) fn sync_pod(
        &mut self,
        store: &mut Store,
        world: &World,
        id: PodId,
        object: Option<Object>,
    ) -> Vec<Command> {
        let is_in_api = object.is_some();
        let object = object.or_else(|| self.pod(id).cloned());
        let (Some(pod), Some(object)) = (world.pod(id), object) else {
            return Vec::new();
        };
        self.ensure_sandbox(id, &object);
        PodSync {
            runtime: self,
            store,
            world,
            id,
            pod,
            object,
            is_in_api,
        }
        .run()
    }

    fn ensure_sandbox(&mut self, id: PodId, pod: &Object) {
        if self.sandboxes.contains_key(&id) {
            return;
        }
        let is_taken = |ip: &String| self.sandboxes.values().any(|other| other.address == *ip);
        let ip = allocate(pod.uid(), |seed| address("10.244", seed), is_taken);
        let sandbox = PodSandbox::new(pod, ip.unwrap_or_default());
        self.sandboxes.insert(id, Rc::new(sandbox));
    }
}

/// One sync of a pod by its kubelet. In the methods, `index` is a container's position in the
/// sandbox, and `spec` is that container's entry in the pod's spec.
struct PodSync<'a> {
    runtime: &'a mut Runtime,
    store: &'a mut Store,
    world: &'a World,
    id: PodId,
    /// The pod in the model.
    pod: &'a Pod,
    /// The pod in the store at the start of the sync, or its last version.
    object: Object,
    is_in_api: bool,
}

impl<'a> PodSync<'a> {
    fn run(mut self) -> Vec<Command> {
        let reported = self.reported_state();
        self.sandbox_mut().pod = self.object.clone();
        self.sandbox_mut().timer.clear();
        self.sandbox_mut().awaits_volumes = false;

        if !self.pod.process_running {
            self.stop_pod();
            self.try_other_volumes();
        } else if self.mount_volumes() {
            self.begin_termination();
            self.enforce_limits();
            self.sync_containers();
        } else {
            self.enforce_limits();
        }

        let commands = self.commands_for_model();
        // Most syncs are for a probe or a server, and change nothing that the status shows.
        if self.is_in_api && reported != Some(self.sandbox().summary()) {
            self.report_status();
        }
        if (self.pod.removed || self.pod.is_finished()) && !self.pod.process_running {
            self.tear_down();
        }
        commands
    }

    fn sandbox(&self) -> &PodSandbox {
        &self.runtime.sandboxes[&self.id]
    }

    fn sandbox_mut(&mut self) -> &mut PodSandbox {
        let sandbox = self.runtime.sandboxes.get_mut(&self.id);
        Rc::make_mut(sandbox.expect("only the end of a sync removes it"))
    }

    fn containers(&self) -> &[Container] {
        &self.sandbox().containers
    }

    /// Returns the init containers, and the others.
    fn init_and_main_containers(&self) -> (&[Container], &[Container]) {
        let count = self.object.spec().init_containers().len();
        self.containers().split_at(count)
    }

    fn container(&self, index: usize) -> &Container {
        &self.containers()[index]
    }

    fn container_mut(&mut self, index: usize) -> &mut Container {
        &mut self.sandbox_mut().containers[index]
    }

    fn is_init(&self, index: usize) -> bool {
        index < self.object.spec().init_containers().len()
    }

    fn place(&self, index: usize) -> Place {
        Place::Container(self.id, index)
    }

    fn node(&self) -> Option<&'a Node> {
        self.world.node(self.pod.node_id()?)
    }

    /// Returns whether the kubelet reaches the API server.
    fn is_connected(&self) -> bool {
        self.node().is_some_and(Node::is_reachable)
    }

    /// Asks for another sync no later than `time`.
    fn wake_at(&mut self, time: Millis) {
        self.sandbox_mut().timer.end_by(time);
    }

    fn record(&mut self, reason: &str, message: impl Into<String>) {
        self.send(Notice::normal("kubelet", reason, message));
    }

    fn warn(&mut self, reason: &str, message: impl Into<String>) {
        self.send(Notice::warning("kubelet", reason, message));
    }

    /// The events of a kubelet that is cut off are lost.
    fn can_send(&self) -> bool {
        self.is_connected() && !self.pod.removed
    }

    fn send(&mut self, notice: Notice<'_>) {
        if self.can_send() {
            self.store.record(&self.object.key, notice);
        }
    }
}

/// Returns the name of the disk with a container's own files.
fn root_disk(pod: PodId, index: usize) -> Rc<str> {
    format!("container {} {index}", pod.index()).into()
}
