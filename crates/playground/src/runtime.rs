//! The machines: their disks, and the processes of containers, `kubectl exec` and `ssh`.
//!
//! The model decides when a pod's volumes are mounted and when the pod runs. [`kubelet`] then runs
//! its containers in the shell, on the files that [`volumes`] provides.

mod container;
mod dns;
mod domains;
pub(crate) mod editor;
mod host;
mod http;
mod images;
mod kubelet;
mod mount_errors;
mod mounts;
mod network;
mod programs;
mod servers;
mod volumes;

pub(crate) use container::{Container, KILLED};
pub(crate) use domains::ApiState;
pub use domains::{FailureDomains, Supply};
pub(crate) use host::Host;
pub(crate) use images::{is_database, is_valid_image, surely_exists};
pub(crate) use mount_errors::{check_nfs, unprocessed};
pub(crate) use network::{node_address, selected_pods, target_port};
pub(crate) use programs::{NODE_PROGRAMS, TERMINAL_PROGRAMS, etcdctl};
pub(crate) use volumes::{FILESTORE_ADDRESS, Source};

use crate::error::describe_abort;
use crate::json::JsonExt;
use crate::limits;
use crate::notes::Notes;
use crate::objects::{PodSpecExt, ResourceExt};
use crate::placement::{Placement, WORKSTATION};
use crate::seeds::Seeds;
use crate::store::{Object, Store};
use editor::EditedFile;
use kubelet::Sandbox;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::{PodId, VolumeId, World};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::START_UNIX_SECS;
use tsunagu_shell::{Abort, Data, Disk, Disks, Environment, Files, Inode, Mount, ProcessGroup};

/// The home directory on the workstation and on the nodes.
pub(crate) const HOME: &str = "/root";
/// The version of Kubernetes.
pub(crate) const VERSION: &str = "v1.34.3";
/// What each node can allocate.
pub(crate) const NODE_RESOURCES: [(&str, u64); 4] = [
    ("cpu", 16),
    ("memory", 16 << 30),
    ("ephemeral-storage", 100 << 30),
    ("pods", 110),
];

/// Converts a simulated time to the shell's Unix milliseconds.
pub(crate) fn to_unix(time: Millis) -> u64 {
    START_UNIX_SECS * 1000 + time.0
}

pub(crate) fn from_unix(time: u64) -> Millis {
    Millis(time.saturating_sub(START_UNIX_SECS * 1000))
}

/// Returns whether a disk is attached to a node, and has been ever since it was mounted there.
fn is_mount_alive(world: &World, volume: VolumeId, node: NodeId) -> bool {
    let mut writes = world.volume(volume).into_iter().flat_map(|it| &it.writes);
    world.is_disk_reachable(volume, node)
        && !writes.any(|it| it.node == node && it.interrupted && it.end.is_none())
}

/// Where a process runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    /// The reader's own machine.
    Workstation,
    Node(NodeId),
    /// The index counts the init containers first.
    Container(PodId, usize),
}

impl Place {
    /// Returns the name of the machine or the pod.
    pub(crate) fn host(self, world: &World) -> &str {
        let name = match self {
            Place::Workstation => None,
            Place::Node(id) => world.node(id).map(|it| &it.spec.name),
            Place::Container(id, _) => world.pod(id).map(|it| &it.name),
        };
        name.map_or(WORKSTATION, |it| it.as_str())
    }

    /// Returns its node, unless it is the workstation.
    pub(crate) fn node(self, world: &World) -> Option<NodeId> {
        match self {
            Place::Workstation => None,
            Place::Node(id) => Some(id),
            Place::Container(id, _) => world.pod(id)?.node_id(),
        }
    }

    /// Returns the place whose mounts a process here sees.
    fn namespace(self, world: &World, environment: &Environment) -> Place {
        let node = self
            .node(world)
            .filter(|_| environment.is_in_host_namespace);
        node.map_or(self, Place::Node)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ProcessId(u32);

#[derive(Clone)]
pub(crate) struct Process {
    pub(crate) place: Place,
    pub(crate) group: ProcessGroup,
    /// Whether a client takes its output. Otherwise that goes to the log of its container.
    pub(crate) is_attached: bool,
    /// Whether that client is the kubelet, and not the terminal.
    is_probe: bool,
    /// Whether it has looked at the clock, or beyond its own container.
    is_volatile: bool,
    started_at: Millis,
}

/// All machines. Clones share what has not changed.
#[derive(Clone)]
pub(crate) struct Runtime {
    /// The language of the messages that a real machine does not have.
    pub(crate) lang: Lang,
    pub(crate) disks: Disks,
    pub(crate) domains: FailureDomains,
    /// The mount table of each node.
    nodes: BTreeMap<NodeId, Vec<Mount>>,
    /// The last [`Mount::id`]. The kubelet's mounts have none.
    last_mount: u32,
    sandboxes: BTreeMap<PodId, Rc<Sandbox>>,
    processes: BTreeMap<ProcessId, Rc<Process>>,
    last_process: u32,
    seeds: Seeds,
    sources: Rc<BTreeMap<VolumeId, Source>>,
    /// What deleted volumes last contained.
    destroyed: BTreeMap<VolumeId, Option<Inode>>,
    /// The pods that their kubelet has to look at.
    dirty: BTreeSet<PodId>,
    /// The pod and the port behind each port of the workstation.
    pub(crate) forwarded_ports: BTreeMap<u64, (PodId, u64)>,
    /// The file for which `kubectl edit` or `vi` is waiting.
    pub(crate) edited: Option<EditedFile>,
    pub(crate) notes: Notes,
    /// The work of all processes so far.
    pub(crate) steps: u64,
}

impl Runtime {
    pub(crate) fn new(world: &World, placement: Placement, lang: Lang) -> Runtime {
        let names = world.nodes().map(|(_, node)| node.spec.name.as_str());
        Runtime {
            lang,
            disks: names
                .chain([WORKSTATION])
                .map(|name| (name.into(), Disk::linux(name, to_unix(Millis::ZERO))))
                .collect(),
            nodes: world
                .nodes()
                .map(|(id, node)| (id, vec![Mount::root(node.spec.name.as_str().into())]))
                .collect(),
            domains: FailureDomains::new(placement, world),
            last_mount: 0,
            sandboxes: BTreeMap::new(),
            processes: BTreeMap::new(),
            last_process: 0,
            seeds: Seeds::default(),
            sources: Rc::default(),
            destroyed: BTreeMap::new(),
            dirty: BTreeSet::new(),
            forwarded_ports: BTreeMap::new(),
            edited: None,
            notes: Notes::default(),
            steps: 0,
        }
    }

    /// Returns the mounts of a place. Those of a detached disk lead nowhere.
    pub(crate) fn mounts(&self, world: &World, place: Place) -> Vec<Mount> {
        let node = place.node(world);
        let on_node = node
            .and_then(|it| self.nodes.get(&it))
            .map_or(&[][..], |it| it);
        let mut mounts = match (place, self.container(place)) {
            (Place::Workstation, _) => return vec![Mount::root(WORKSTATION.into())],
            (Place::Node(_), _) => on_node.to_vec(),
            (_, Some(container)) => {
                let propagated = container
                    .bindings
                    .iter()
                    .flat_map(|it| it.propagated(on_node));
                let mut mounts = container.mounts.clone();
                mounts.extend(propagated.take(limits::MOUNTS));
                // This is the order in which they were made.
                mounts.sort_by_key(|it| it.id);
                mounts
            }
            (_, None) => Vec::new(),
        };
        // The root disk, which also has the `VOLUME` of an image, is no PV.
        let root = mounts.first().map(|it| it.disk.clone());
        for mount in mounts
            .iter_mut()
            .filter(|it| Some(&it.disk) != root.as_ref())
        {
            let source = Source::Disk(mount.disk.clone());
            let reachable = self
                .sources
                .iter()
                .filter(|it| *it.1 == source)
                .map(|(id, _)| node.is_some_and(|node| is_mount_alive(world, *id, node)));
            if reachable.max() == Some(false) {
                mount.disk = "".into();
            }
        }
        mounts
    }

    /// Returns what a new process at a place starts with.
    pub(crate) fn environment(&self, place: Place) -> Environment {
        self.container(place)
            .map(|it| it.environment.clone())
            .unwrap_or_else(|| {
                let mut environment = Environment::default();
                environment.enter(HOME);
                let is_member = self.domains.members().any(|it| place == Place::Node(it.1));
                if self.domains.etcd().is_some() && !is_member {
                    environment.export("ETCDCTL_ENDPOINTS", &etcdctl::endpoints(&self.domains));
                }
                environment
            })
    }

    /// Runs an action on the files as a process with this environment sees them.
    pub(crate) fn with_files<T>(
        &mut self,
        world: &World,
        place: Place,
        environment: &Environment,
        action: impl FnOnce(&mut Files<'_>) -> T,
    ) -> T {
        let mounts = self.mounts(world, place.namespace(world, environment));
        action(&mut Files::new(
            (&mut self.disks, &mounts),
            environment,
            to_unix(world.now()),
        ))
    }

    /// Returns the home directory of the workstation.
    pub(crate) fn home(&self) -> Option<&Inode> {
        self.disks.get(WORKSTATION)?.get(HOME)
    }

    /// Returns the pods that are on a node, as its kubelet knows them.
    pub(crate) fn pods(&self) -> impl Iterator<Item = (PodId, &Object)> {
        self.sandboxes.iter().map(|(id, it)| (*id, &it.pod))
    }

    /// Returns one of [`Runtime::pods`].
    pub(crate) fn pod(&self, id: PodId) -> Option<&Object> {
        self.sandboxes.get(&id).map(|sandbox| &sandbox.pod)
    }

    /// Returns the files that the containers of a pod have written outside any volume.
    pub(crate) fn container_files(&self, pod: PodId) -> Vec<(String, &Data)> {
        let mut files = Vec::new();
        for container in self
            .sandboxes
            .get(&pod)
            .iter()
            .flat_map(|it| &it.containers)
        {
            let disk = container
                .mounts
                .first()
                .and_then(|it| self.disks.get(&it.disk));
            if let Some((disk, initial)) = disk.zip(container.initial_disk.as_ref())
                && let Some(root) = disk.get("/")
            {
                let mut written = root.changed_files(initial.get("/"));
                written.retain(|(_, data)| !data.is_empty());
                files.extend(
                    written
                        .into_iter()
                        .map(|(path, data)| (format!("/{path}"), data)),
                );
            }
        }
        files
    }

    fn containers(&self) -> impl Iterator<Item = (Place, &Container)> {
        self.sandboxes.iter().flat_map(|(pod, sandbox)| {
            let containers = sandbox.containers.iter().enumerate();
            containers.map(|(index, it)| (Place::Container(*pod, index), it))
        })
    }

    /// Returns what the command of a container has met that is not simulated.
    fn idle_reason(&self, container: &Container) -> Option<&Abort> {
        self.process(container.process()?)?.group.abort()
    }

    pub(crate) fn container(&self, place: Place) -> Option<&Container> {
        let Place::Container(pod, index) = place else {
            return None;
        };
        self.sandboxes.get(&pod)?.containers.get(index)
    }

    pub(crate) fn container_mut(&mut self, place: Place) -> Option<&mut Container> {
        let Place::Container(pod, index) = place else {
            return None;
        };
        Rc::make_mut(self.sandboxes.get_mut(&pod)?)
            .containers
            .get_mut(index)
    }

    /// Adds a process, which runs when the cluster next settles.
    pub(crate) fn start(
        &mut self,
        place: Place,
        mut group: ProcessGroup,
        is_attached: bool,
        now: Millis,
    ) -> ProcessId {
        self.last_process += 1;
        let owner = match place {
            Place::Container(pod, _) => self.sandboxes.get(&pod).map_or("", |it| it.pod.uid()),
            Place::Node(node) => &self.domains.placement().nodes[node.index()].name,
            Place::Workstation => WORKSTATION,
        };
        group.seed(self.seeds.take(owner));
        self.processes.insert(
            ProcessId(self.last_process),
            Rc::new(Process {
                place,
                group,
                is_attached,
                is_probe: false,
                is_volatile: false,
                started_at: now,
            }),
        );
        ProcessId(self.last_process)
    }

    /// Returns a process, unless it has been killed.
    pub(crate) fn process(&self, id: ProcessId) -> Option<&Process> {
        self.processes.get(&id).map(|it| &**it)
    }

    pub(crate) fn process_mut(&mut self, id: ProcessId) -> Option<&mut Process> {
        self.processes.get_mut(&id).map(Rc::make_mut)
    }

    /// Takes a process out, so that it can run on a system that has the whole cluster.
    pub(crate) fn take_process(&mut self, id: ProcessId) -> Option<Process> {
        self.processes.remove(&id).map(Rc::unwrap_or_clone)
    }

    pub(crate) fn return_process(&mut self, id: ProcessId, process: Process) {
        self.processes.insert(id, Rc::new(process));
    }

    /// Ends the connection to a process. Only its background jobs, or a container's command, go on.
    pub(crate) fn detach(&mut self, id: ProcessId) {
        let is_main = self
            .process(id)
            .and_then(|it| self.container(it.place))
            .is_some_and(|it| it.process() == Some(id));
        match self.process_mut(id) {
            Some(process) if is_main || process.group.has_jobs() => process.is_attached = false,
            _ => drop(self.processes.remove(&id)),
        }
    }

    fn kill_all(&mut self, place: Place) {
        self.processes.retain(|_, process| process.place != place);
    }

    pub(crate) fn power_off(&mut self, node: NodeId) {
        self.kill_all(Place::Node(node));
        self.nodes
            .entry(node)
            .or_default()
            .retain(|it| !it.is_dynamic());
    }

    /// Returns when a kubelet, or a process or a probe that started at or after `since`, next acts
    /// by itself.
    pub(crate) fn next_wakeup(&self, since: Millis) -> Option<Millis> {
        let processes = self.processes.values().filter(|it| it.started_at >= since);
        let timers = self
            .sandboxes
            .values()
            .filter_map(|it| it.next_wakeup(since));
        processes
            .filter_map(|it| it.group.next_wakeup())
            .map(from_unix)
            .chain(timers)
            .min()
    }

    /// Runs the processes that can go on.
    pub(crate) fn run_due(&mut self, store: &Store, world: &World) {
        let now = world.now();
        let due = self
            .processes
            .iter()
            .filter(|(_, it)| it.group.next_wakeup().is_some_and(|it| it <= to_unix(now)));
        for id in Vec::from_iter(due.map(|(id, _)| *id)) {
            self.run(store, world, id);
        }
        // A loop that goes on has to sleep before it is suspended again, so this ends.
        while let Some(id) = self.notified_process(world) {
            self.run(store, world, id);
        }
        self.notice_changes(world);
        self.dirty.extend(
            self.sandboxes
                .iter()
                .filter(|(_, it)| it.next_wakeup(Millis::ZERO).is_some_and(|it| it <= now))
                .map(|(id, _)| *id),
        );
    }

    /// Returns a process that is polling files, which have changed.
    fn notified_process(&mut self, world: &World) -> Option<ProcessId> {
        for (id, process) in &self.processes {
            if let loops @ 1.. = process.group.polling_loops() {
                let mounts = self.mounts(world, process.place);
                self.steps += (loops * mounts.len()) as u64;
                if process.group.sees_change(&self.disks, &mounts) {
                    return Some(*id);
                }
            }
        }
        None
    }

    /// Runs a process until it blocks.
    pub(crate) fn run(&mut self, store: &Store, world: &World, id: ProcessId) {
        let Some(mut shared) = self.processes.remove(&id) else {
            return;
        };
        let (process, lang) = (Rc::make_mut(&mut shared), self.lang);
        let was_aborted = process.group.abort().is_some();
        // A client has to know when its command next wakes up.
        process.group.suspends_polling = !process.is_attached;
        let mut host = Host::new(self, store, world, process.place);
        host.has_client = process.is_attached && !process.is_probe;
        let steps = process.group.run(&mut host);
        process.is_volatile |= host.is_volatile;
        self.steps += steps;
        let abort = process
            .group
            .abort()
            .filter(|_| !was_aborted)
            .map(describe_abort);
        if !process.is_attached {
            let mut text = process.group.take_text();
            if let Some(subject) = abort.as_ref().map(|it| it.get(lang)) {
                let line = localized!(
                    "[シミュレート対象外: {subject}。以降は何もせず待機する。]\n",
                    "[Not simulated: {subject}. The process idles from here on.]\n"
                );
                text += line.get(lang);
            }
            if !text.is_empty()
                && let Some(container) = self.container_mut(process.place)
            {
                container.log.push(&text);
            }
            if let Some(subject) = &abort {
                self.note_idling(id, process.place, subject);
            }
        }
        if let Place::Container(pod, _) = process.place
            && (abort.is_some()
                || process.group.exit_code().is_some()
                || self.exceeded_limit(pod).is_some())
        {
            self.dirty.insert(pod);
        }
        self.processes.insert(id, shared);
    }

    /// Says that a process of a container idles. Its replicas and restarts do not repeat that.
    fn note_idling(&mut self, process: ProcessId, place: Place, Text { ja, en }: &Text) {
        let Place::Container(id, index) = place else {
            return;
        };
        let sandbox = self.sandboxes.get(&id);
        if let Some(spec) = sandbox.and_then(|it| it.pod.spec().all_containers().nth(index)) {
            let name = spec.text("/name");
            let is_main = self
                .container(place)
                .is_some_and(|it| it.process() == Some(process));
            self.notes.say(if is_main {
                localized!(
                    "コンテナ {name} は待機するだけで、ファイルを書くことも、失敗や終了をすることもない。シミュレート対象外: {ja}。",
                    "Container {name} only idles: it will not write files, fail or finish. Not simulated: {en}."
                )
            } else {
                localized!(
                    "コンテナ {name} のフックまたはジョブは途中で止まる。シミュレート対象外: {ja}。",
                    "A hook or a job in container {name} goes no further. Not simulated: {en}."
                )
            });
        }
    }

    pub(crate) fn mark_dirty(&mut self, pod: PodId) {
        self.dirty.insert(pod);
    }

    /// Marks the pods that a change by a user can affect.
    pub(crate) fn mark_affected(&mut self, store: &Store) {
        let affected = self.sandboxes.iter().filter(|(_, it)| !it.is_steady(store));
        self.dirty.extend(affected.map(|(id, _)| id));
    }

    pub(crate) fn has_dirty_pods(&self) -> bool {
        !self.dirty.is_empty()
    }

    pub(crate) fn take_dirty_pods(&mut self) -> BTreeSet<PodId> {
        std::mem::take(&mut self.dirty)
    }
}
