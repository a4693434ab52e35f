//! A cluster: the [`Store`], the simulator and the [`Runtime`], on one clock.
//!
//! The store owns the objects, and the [`controllers`] create the pods of workloads in it. The
//! model decides what happens to pods, storage and nodes. One adapter connects the two:
//! [`requests`] turns writes and deletions into commands, and [`mirror`] writes the results back.

mod admission;
mod assumptions;
mod convert;
mod drivers;
mod fields;
mod import;
mod inspect;
mod machines;
mod mirror;
mod obstacles;
mod platforms;
mod provisioner;
mod recycler;
mod requests;
mod services;
mod snapshots;

pub use inspect::{PodDetails, PodFile, SandboxOwner, Snapshot};
pub(crate) use mirror::is_custom_condition;

use crate::controllers::{self, Api, Memory};
use crate::error::Result;
use crate::limits;
use crate::placement::{Placement, WORKSTATION};
use crate::runtime::{FailureDomains, Host, Place, ProcessId, Runtime};
use crate::store::{Change, Key, Kind, Object, Store, Verb, validate};
use platforms::PlatformClasses;
use serde_json::json;
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_i18n::{Lang, localized};
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    Command, CsiDriver, DisruptionBudget, Event, EventKind, InitialState, Operation, Rejection,
    VolumeId, World,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;
use tsunagu_shell::{Call, Environment, Files, Inode};

/// The manifests of the StorageClasses with which every cluster starts.
pub const STORAGE_CLASSES: &str = include_str!("cluster/classes.yaml");

/// The namespaces with which it starts.
const NAMESPACES: [&str; 4] = ["default", "kube-node-lease", "kube-public", "kube-system"];

/// How many changes a watch can look back.
const WATCHED_CHANGES: usize = 1_000;
/// After a change, the clock runs on for as long as the next step is this close. That covers
/// starting a pod, but not noticing a failed node.
const SHORT_WAIT: Millis = Millis::secs(20);
/// For that purpose, the steps of a container count for this long after its start.
const STARTUP: Millis = Millis::secs(30);
/// The longest that the clock runs on after a change.
const MAX_CATCH_UP: Millis = Millis::minutes(2);

/// A simulated cluster, with its objects, its files and its past events.
#[derive(Clone)]
pub struct Cluster {
    pub(crate) store: Store,
    pub(crate) runtime: Runtime,
    world: World,
    /// The model as the store last saw it.
    mirrored: Option<Rc<World>>,
    /// What has happened in the model since.
    unmirrored: Vec<Event>,
    /// The index of each object in the model, by its UID.
    ids: Rc<BTreeMap<String, u32>>,
    /// The operations that the adapter keeps the model from finishing.
    stalls: Vec<Operation>,
    memory: Memory,
    platform_classes: Rc<PlatformClasses>,
    /// The version of the store that the controllers last saw.
    synced: u64,
    /// In batches, which clones share.
    history: Vec<Rc<[Event]>>,
    /// What has changed since the start of the last command line that changed anything.
    pub(crate) recent_changes: Vec<Change>,
    /// Whether the current command line has not changed anything yet.
    pub(crate) is_new_line: bool,
    /// Whether a user has changed something since the controllers last ran.
    is_changed: bool,
    changes: usize,
    /// Those of the `changes` that are requests to the API server or to `sim`.
    requests: usize,
    /// The steps of the model.
    steps: u64,
    /// The [`Cluster::work`] at which the clock stops.
    pub(crate) work_limit: u64,
    pub(crate) is_driver_failing: bool,
    /// Whether the controllers have failed to settle, which stops the clock for good.
    is_looping: bool,
    /// The earlier states that a session has asked for. See [`crate::Session::take_trail`].
    pub(crate) trail: Option<Vec<Rc<Cluster>>>,
}

impl Cluster {
    /// The placement must be valid.
    pub(crate) fn new(placement: Placement, lang: Lang) -> Cluster {
        let initial = InitialState {
            drivers: vec![
                CsiDriver::disk(Name::new_unchecked("disk.csi.example")),
                CsiDriver::file(Name::new_unchecked("share.csi.example")),
            ],
            nodes: placement.nodes.iter().map(machines::node_spec).collect(),
            ..InitialState::default()
        };
        let world = World::new(initial).expect("the names are distinct");
        let mut cluster = Cluster::with_world(world, placement, lang);
        cluster.create_all(STORAGE_CLASSES);
        cluster.settle();
        if cluster.domains().etcd().is_some() {
            // The static pods start.
            cluster.advance_to(Millis::minutes(1));
        }
        cluster
    }

    fn with_world(world: World, placement: Placement, lang: Lang) -> Cluster {
        let has_gvisor = placement.nodes.iter().any(|it| it.gvisor);
        let mut cluster = Cluster {
            store: Store::default(),
            runtime: Runtime::new(&world, placement, lang),
            world,
            mirrored: None,
            unmirrored: Vec::new(),
            ids: Rc::default(),
            stalls: Vec::new(),
            memory: Memory::default(),
            platform_classes: Rc::default(),
            synced: 0,
            history: Vec::new(),
            recent_changes: Vec::new(),
            is_new_line: false,
            is_changed: true,
            changes: 0,
            requests: 0,
            steps: 0,
            work_limit: limits::SESSION_STEPS,
            is_driver_failing: false,
            is_looping: false,
            trail: None,
        };
        for name in NAMESPACES {
            cluster
                .create(&Kind::NAMESPACE.key("", name), json!({}))
                .expect("the name is valid");
        }
        let is_installed =
            |it: &Kind| it.info().is_custom && (has_gvisor || !it.info().needs_gvisor);
        for kind in Kind::all().filter(is_installed) {
            let spec = json!({"spec": {"names": {"kind": kind.name()}}});
            cluster
                .store
                .create(&Kind::CRD.key("", &kind.plural()), spec);
        }
        cluster.create_all(include_str!("cluster/objects.yaml"));
        if has_gvisor {
            cluster.create_all(include_str!("cluster/gvisor.yaml"));
        }
        cluster
    }

    fn create_all(&mut self, manifests: &str) {
        let objects = validate::parse_manifests("", manifests, None, "default");
        for (key, manifest) in objects.expect("the built-in manifests parse") {
            if key.kind.require(Verb::Create).is_ok() {
                self.create(&key, manifest).expect("they are valid");
            } else {
                self.store.create(&key, manifest);
            }
        }
    }

    /// Returns the state of the simulator.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns the machines, what they depend on, and what of that has failed.
    #[must_use]
    pub fn domains(&self) -> &FailureDomains {
        &self.runtime.domains
    }

    /// Returns everything that has happened in the simulator, oldest first.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        self.history.iter().flat_map(|batch| batch.iter())
    }

    /// Returns whether every attach and detach call fails.
    #[must_use]
    pub fn is_driver_failing(&self) -> bool {
        self.is_driver_failing
    }

    /// Returns whether the storage behind a PV has been deleted, through this PV or another one.
    #[must_use]
    pub fn is_destroyed(&self, id: VolumeId) -> bool {
        self.runtime.is_destroyed(id)
    }

    /// Returns the root directory of the storage behind a PV, even if it is destroyed. For a host
    /// path, it is the first one that a node has.
    #[must_use]
    pub fn contents(&self, id: VolumeId) -> Option<&Inode> {
        self.runtime.contents(&self.world, id)
    }

    pub(crate) fn now(&self) -> Millis {
        self.world.now()
    }

    pub(crate) fn get(&self, key: &Key) -> Result<Object> {
        self.store.get(key).cloned().ok_or_else(|| key.not_found())
    }

    /// Returns the index of an object in the model, which has one list for each kind.
    pub(crate) fn id(&self, object: &Object) -> Option<u32> {
        self.ids.get(object.uid()).copied()
    }

    pub(crate) fn budgets(&self) -> Vec<DisruptionBudget> {
        self.store.list(Kind::BUDGET).map(convert::budget).collect()
    }

    /// Runs an action on the files as a process with this environment sees them.
    pub(crate) fn with_files<T>(
        &mut self,
        place: Place,
        environment: &Environment,
        action: impl FnOnce(&mut Files<'_>) -> T,
    ) -> T {
        self.runtime
            .with_files(&self.world, place, environment, action)
    }

    /// Waits for the reader to change a file. See [`Runtime::edit`].
    pub(crate) fn edit(
        &mut self,
        place: Place,
        path: &str,
        call: &mut Call<'_>,
    ) -> tsunagu_shell::Result {
        self.runtime.edit(&self.world, place, path, call)
    }

    /// Returns a place as the shell sees it.
    pub(crate) fn host(&mut self, place: Place) -> Host<'_> {
        Host::new(&mut self.runtime, &self.store, &self.world, place)
    }

    /// Runs a process until it blocks.
    pub(crate) fn run_process(&mut self, id: ProcessId) {
        self.runtime.run(&self.store, &self.world, id);
    }

    /// Returns a machine, whether or not its Node object still exists.
    pub(crate) fn machine(&self, name: &str) -> Result<NodeId> {
        self.world
            .node_named(&Name::new_unchecked(name))
            .ok_or_else(|| Kind::NODE.key("", name).not_found())
    }

    /// Must precede every change by a user, after which all controllers look at everything again.
    pub(crate) fn begin_change(&mut self) {
        if std::mem::take(&mut self.is_new_line) {
            self.recent_changes.clear();
        }
        self.requests += 1;
        self.touch();
    }

    /// Like [`Cluster::begin_change`], for a change of files, which a watch does not show.
    pub(crate) fn touch(&mut self) {
        self.changes += 1;
        self.is_changed = true;
    }

    /// Returns the number of changes that users have made.
    pub(crate) fn changes(&self) -> usize {
        self.changes
    }

    /// Returns whether a user has changed an object, a machine or a file since an earlier state.
    pub(crate) fn is_changed_since(&self, before: &Cluster) -> bool {
        let has_connected = self.changes != before.changes;
        self.has_requests_since(before)
            || self.runtime.disks.get(WORKSTATION) != before.runtime.disks.get(WORKSTATION)
            || has_connected
                && (self.runtime.disks != before.runtime.disks
                    || self.runtime.servers().ne(before.runtime.servers()))
    }

    /// Returns whether a user has written to the API server or used `sim` since an earlier state.
    pub(crate) fn has_requests_since(&self, before: &Cluster) -> bool {
        self.requests != before.requests
    }

    /// Returns the work so far, in the steps of [`limits::INPUT_STEPS`].
    pub(crate) fn work(&self) -> u64 {
        const STEPS_PER_WRITE: u64 = 300;
        self.steps + self.runtime.steps + self.store.version * STEPS_PER_WRITE
    }

    /// Returns whether the clock has stopped at one of the [`limits`].
    pub(crate) fn is_exhausted(&self) -> bool {
        self.is_looping || self.work() >= self.work_limit || self.now() >= limits::TIME
    }

    /// Returns when a controller next acts by itself.
    pub(crate) fn next_control_step(&self) -> Option<Millis> {
        self.world
            .next_wakeup()
            .into_iter()
            .chain(self.memory.timer)
            .min()
            .filter(|_| !self.is_exhausted())
    }

    /// Returns when a controller, or a container that started at or after `since`, next acts by
    /// itself.
    pub(crate) fn next_step(&self, since: Millis) -> Option<Millis> {
        self.next_control_step()
            .into_iter()
            .chain(self.runtime.next_wakeup(since))
            .min()
            .filter(|_| !self.is_exhausted())
    }

    /// Returns the next step of anything, including the CronJobs that are due by `horizon`.
    pub(crate) fn next_step_with_cron_jobs(&self, horizon: Millis) -> Option<Millis> {
        let cron_job = self
            .memory
            .next_cron_job
            .filter(|it| *it <= horizon && !self.is_exhausted());
        self.next_step(Millis::ZERO)
            .into_iter()
            .chain(cron_job)
            .min()
    }

    /// Runs the cluster until the time `end`, or until the clock stops.
    pub(crate) fn advance_to(&mut self, end: Millis) {
        let end = end.min(limits::TIME);
        self.settle();
        while self.now() < end && !self.is_exhausted() {
            let next = self
                .next_step_with_cron_jobs(end)
                .map_or(end, |next| next.clamp(self.now() + Millis(1), end));
            self.step_model(next - self.now());
            self.mirror(false);
            self.settle();
        }
        self.store.expire_events();
    }

    /// Runs the cluster through the steps that follow each other closely.
    pub(crate) fn catch_up(&mut self) {
        let end = self.now() + MAX_CATCH_UP;
        while let Some(next) = self.next_step(self.now() - STARTUP)
            && next <= end.min(self.now() + SHORT_WAIT)
        {
            self.advance_to(next.max(self.now() + Millis(1)));
        }
    }

    /// Runs the cluster until a node, a pod or a volume changes in a way that `kubectl get` shows,
    /// but not beyond the time `end`.
    pub(crate) fn advance_to_next_change(&mut self, end: Millis) {
        let is_change = |event: &Event| {
            matches!(
                event.kind,
                EventKind::NodeUnreachable
                    | EventKind::NodeReady
                    | EventKind::PodTerminating
                    | EventKind::PodDeleted
                    | EventKind::Running
                    | EventKind::ReadinessChanged
                    | EventKind::Attached
                    | EventKind::Detached
                    | EventKind::Bound
                    | EventKind::VolumeDeleted
                    | EventKind::FileSystemResized
            )
        };
        let known = self.events().count();
        while !self.events().skip(known).any(is_change)
            && self.now() < end
            && let Some(next) = self.next_control_step()
        {
            self.advance_to(next.clamp(self.now() + Millis(1), end));
        }
    }

    /// Lets the controllers and the containers react to each other, without advancing the clock.
    pub(crate) fn settle(&mut self) {
        let (start, mut rounds) = (self.store.version, 0);
        while !self.is_looping && self.react() {
            rounds += 1;
            if rounds + self.store.version - start > limits::WRITES {
                self.is_looping = true;
                self.runtime.notes.push(localized!(
                    "コントローラーが互いの変更を打ち消し続けるため、シミュレーションを止めた。直前の操作を元に戻すと続けられる。",
                    "The controllers keep undoing each other's work, so the simulation has stopped. Undo the last step to go on."
                ));
            }
        }
        self.extend_trail();
    }

    /// Adds this state to the trail, if one is kept and something has happened since its last.
    fn extend_trail(&mut self) {
        let Some(mut trail) = self.trail.take() else {
            return;
        };
        let is_known = trail
            .last()
            .is_some_and(|last| last.history.len() == self.history.len());
        if !is_known && trail.len() < limits::TRAIL {
            trail.push(Rc::new(self.clone()));
        }
        self.trail = Some(trail);
    }

    /// Gives the containers, the controllers and the model one turn. Returns whether there was a
    /// reason.
    fn react(&mut self) -> bool {
        self.runtime.run_due(&self.store, &self.world);
        let is_changed = std::mem::take(&mut self.is_changed);
        let timers = [self.memory.timer, self.memory.next_cron_job];
        let is_due = timers.into_iter().flatten().any(|it| it <= self.now());
        if is_changed || is_due || self.synced != self.store.version {
            self.memory.timer = None;
            self.memory.next_cron_job = None;
            self.synced = self.store.version;
            if self.world.api_outage_since().is_none() {
                self.run_controllers();
            }
        } else if self.unmirrored.is_empty() && !self.runtime.has_dirty_pods() {
            return false;
        }
        self.step_model(Millis::ZERO);
        self.mirror(is_changed);
        true
    }

    fn run_controllers(&mut self) {
        self.store.collect_garbage();
        self.with_api(controllers::run);
        self.forward_changes();
        self.protect();
        self.sync_platform_classes();
        self.sync_recycling();
        self.sync_snapshots();
        self.sync_provisioning();
        self.sync_obstacles();
    }

    fn with_api<T>(&mut self, action: impl FnOnce(&mut Api<'_>, &FailureDomains) -> T) -> T {
        let admit = |object: &Object, store: &Store| admission::admit(object, store, &self.world);
        let mut api = Api::new(
            &mut self.store,
            &admit,
            &mut self.memory,
            &mut self.runtime.notes,
        );
        action(&mut api, &self.runtime.domains)
    }

    fn step_model(&mut self, duration: Millis) {
        self.notify(&Command::Advance(duration));
        self.store.now = self.now();
        self.steps += 5 + self.world.pods().count() as u64 / 2;
        for flight in self.world.in_flight_calls().to_vec() {
            if self.is_driver_failing && flight.fault.is_none() {
                self.notify(&Command::FailCall(flight.call.volume, flight.call.node));
            }
        }
    }

    fn apply(&mut self, command: &Command) -> std::result::Result<(), Rejection> {
        let events = self.world.apply(command)?.into_iter();
        self.unmirrored.extend(
            events.filter(|it| !matches!(it.kind, EventKind::TimePassed | EventKind::NothingToDo)),
        );
        Ok(())
    }

    /// Applies a command that the model has no reason to reject.
    fn notify(&mut self, command: &Command) {
        let result = self.apply(command);
        debug_assert!(result.is_ok(), "{command:?}: {result:?}");
    }
}
