//! The machines: their disks, and the processes of containers, `kubectl exec` and `ssh`.
//!
//! The model decides when a pod's volumes are ready and when the pod runs. Everything that follows
//! from that on a node is here:
//!
//! | Module | What it stands for |
//! |---|---|
//! | [`storage`] | The disks and NFS servers behind PVs |
//! | [`volumes`] | The kubelet's volume plugins, which mount those on a node and in a container |
//! | [`mounts`] | The kernel's mount tables |
//! | [`kubelet`], [`container`], [`images`] | The kubelet and the container runtime |
//! | [`processes`], [`host`] | The kernel's processes, and what they see of their machine |
//! | [`programs`] | What they can run besides the shell's utilities |
//! | [`network`], [`dns`], [`http`], [`servers`] | How they reach each other |
//! | [`domains`] | Power, cables and etcd |

mod container;
mod dns;
mod domains;
pub(crate) mod editor;
mod host;
mod http;
mod images;
mod kubelet;
mod mounts;
mod network;
mod processes;
mod programs;
mod servers;
mod storage;
mod volumes;

pub(crate) use container::references::pod_field;
pub(crate) use container::{Container, KILLED};
pub(crate) use domains::ApiState;
pub use domains::{FailureDomains, Supply};
pub(crate) use host::Host;
pub(crate) use images::{is_database, is_valid_image, surely_exists};
pub(crate) use network::{node_address, selected_pods, target_port};
pub(crate) use processes::{Process, ProcessId};
pub(crate) use programs::{NODE_PROGRAMS, TERMINAL_PROGRAMS, etcdctl};
pub(crate) use storage::{FILESTORE_ADDRESS, Source, serving_node};
pub(crate) use volumes::{NOT_BOUND, check_nfs, claim_error, unprocessed};

use crate::notes::Notes;
use crate::placement::{Placement, WORKSTATION};
use crate::seeds::Seeds;
use crate::store::Object;
use editor::EditedFile;
use kubelet::{MountConditions, PodSandbox};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_model::cluster::{PodId, VolumeId, World};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;
use tsunagu_printer::yaml::START_UNIX_SECS;
use tsunagu_shell::{Data, Disk, Disks, Environment, Files, Inode, Mount};

/// The home directory of root, on every machine.
pub(crate) const HOME: &str = "/root";
/// The version of Kubernetes.
pub(crate) const VERSION: &str = "v1.34.3";
/// What each node can allocate, in cores, bytes and pods.
pub(crate) const NODE_RESOURCES: [(&str, u64); 4] = [
    ("cpu", 16),
    ("memory", 16 << 30),
    ("ephemeral-storage", 100 << 30),
    ("pods", 110),
];

/// The state of all machines: their disks, mounts, containers and processes. Clones share the parts
/// that have not changed.
#[derive(Clone)]
pub(crate) struct Runtime {
    /// The language of the messages that a real machine does not have.
    pub(crate) lang: Lang,
    pub(crate) notes: Notes,
    pub(crate) domains: FailureDomains,
    /// Every file system, keyed by a name that identifies its owner: a machine's name,
    /// `DRIVER^HANDLE` for a CSI volume, `SERVER:` for NFS, `container POD INDEX`,
    /// `snapshot HANDLE`, or the path on the node for a tmpfs.
    pub(crate) disks: Disks,

    /// Where the files of each PV are. An entry outlives its PV.
    sources: Rc<BTreeMap<VolumeId, Source>>,
    /// The PVs whose source is a whole disk, by the name of that disk.
    volumes_by_disk: Rc<BTreeMap<Rc<str>, BTreeSet<VolumeId>>>,
    /// What deleted volumes last contained.
    destroyed: BTreeMap<VolumeId, Option<Inode>>,

    /// The mount table of each node.
    node_mounts: BTreeMap<NodeId, Vec<Mount>>,
    /// The last [`Mount::id`]. The kubelet's mounts have none.
    last_mount: u32,

    sandboxes: BTreeMap<PodId, Rc<PodSandbox>>,
    /// The pods that are queued for a sync by their kubelet.
    dirty: BTreeSet<PodId>,
    /// The pods whose stored status reflects the model's current state of the pod and its node.
    reported: BTreeSet<PodId>,
    /// The conditions under which failed mounts were last retried, while there are any.
    last_retry: Option<Rc<MountConditions>>,

    processes: BTreeMap<ProcessId, Rc<Process>>,
    last_process: u32,
    /// For `$RANDOM`, and for the choice among the pods of a Service.
    seeds: Seeds,
    /// The work of all processes so far, in the steps of [`crate::limits::INPUT_STEPS`].
    pub(crate) steps: u64,

    /// For each forwarded port of the workstation, the pod and the port that it leads to.
    pub(crate) forwarded_ports: BTreeMap<u64, (PodId, u64)>,
    /// The file for which `kubectl edit` or `vi` is waiting.
    pub(crate) edited: Option<EditedFile>,
}

/// Where a process runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    /// The reader's own machine.
    Workstation,
    Node(NodeId),
    /// A container, as its pod and its index in that pod. Init containers come first.
    Container(PodId, usize),
}

impl Place {
    /// Returns the name of the machine or the pod.
    pub(crate) fn host(self, world: &World) -> &str {
        let name = match self {
            Place::Workstation => None,
            Place::Node(id) => world.node(id).map(|node| &node.spec.name),
            Place::Container(id, _) => world.pod(id).map(|pod| &pod.name),
        };
        name.map_or(WORKSTATION, |name| name.as_str())
    }

    /// Returns its node, unless it is the workstation.
    pub(crate) fn node(self, world: &World) -> Option<NodeId> {
        match self {
            Place::Workstation => None,
            Place::Node(id) => Some(id),
            Place::Container(id, _) => node_of(world, id),
        }
    }

    /// Returns the place whose mounts a process here sees. After `nsenter`, that is its node.
    fn namespace(self, world: &World, environment: &Environment) -> Place {
        match self.node(world) {
            Some(node) if environment.is_in_host_namespace => Place::Node(node),
            _ => self,
        }
    }
}

impl Runtime {
    pub(crate) fn new(world: &World, placement: Placement, lang: Lang) -> Runtime {
        let names = world.nodes().map(|(_, node)| node.spec.name.as_str());
        let disks = names
            .chain([WORKSTATION])
            .map(|name| (name.into(), Disk::linux(name, to_unix(Millis::ZERO))));
        let node_mounts = world
            .nodes()
            .map(|(id, _)| (id, vec![Mount::root(node_disk(world, id))]));
        Runtime {
            lang,
            notes: Notes::default(),
            domains: FailureDomains::new(placement, world),
            disks: disks.collect(),
            sources: Rc::default(),
            volumes_by_disk: Rc::default(),
            destroyed: BTreeMap::new(),
            node_mounts: node_mounts.collect(),
            last_mount: 0,
            sandboxes: BTreeMap::new(),
            dirty: BTreeSet::new(),
            reported: BTreeSet::new(),
            last_retry: None,
            processes: BTreeMap::new(),
            last_process: 0,
            seeds: Seeds::default(),
            steps: 0,
            forwarded_ports: BTreeMap::new(),
            edited: None,
        }
    }

    /// Returns what a new process at a place starts with.
    pub(crate) fn environment(&self, place: Place) -> Environment {
        if let Some(container) = self.container(place) {
            return container.environment.clone();
        }
        let mut environment = Environment::default();
        environment.log_in("root", HOME, "/bin/bash");
        environment.enter(HOME);
        // On a member of etcd, `etcdctl` finds that one by default.
        let mut members = self.domains.members();
        let is_member = members.any(|(_, node, _)| place == Place::Node(node));
        if self.domains.etcd().is_some() && !is_member {
            environment.export("ETCDCTL_ENDPOINTS", &etcdctl::endpoints(&self.domains));
        }
        environment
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
        let now = to_unix(world.now());
        action(&mut Files::new(
            (&mut self.disks, &mounts),
            environment,
            now,
        ))
    }

    /// Returns the home directory of the workstation.
    pub(crate) fn home(&self) -> Option<&Inode> {
        self.disks.get(WORKSTATION)?.get(HOME)
    }

    /// Kills the processes and removes the mounts that users have created on a node. The node's
    /// pods are left to its kubelet.
    pub(crate) fn power_off(&mut self, node: NodeId) {
        self.kill_all(Place::Node(node));
        let mounts = self.node_mounts.entry(node).or_default();
        mounts.retain(|mount| !mount.is_dynamic());
    }

    /// Returns each pod as its kubelet last saw it. This includes pods that were force-deleted from
    /// the API, but that their kubelet has not cleaned up yet.
    pub(crate) fn pods(&self) -> impl Iterator<Item = (PodId, &Object)> {
        self.sandboxes
            .iter()
            .map(|(id, sandbox)| (*id, &sandbox.pod))
    }

    /// Returns a pod as its kubelet last saw it, even if it was force-deleted from the API.
    pub(crate) fn pod(&self, id: PodId) -> Option<&Object> {
        self.sandboxes.get(&id).map(|sandbox| &sandbox.pod)
    }

    /// Returns the container at a place, or `None` for a node or the workstation.
    pub(crate) fn container(&self, place: Place) -> Option<&Container> {
        let Place::Container(pod, index) = place else {
            return None;
        };
        self.sandboxes.get(&pod)?.containers.get(index)
    }

    fn container_mut(&mut self, place: Place) -> Option<&mut Container> {
        let Place::Container(pod, index) = place else {
            return None;
        };
        let sandbox = Rc::make_mut(self.sandboxes.get_mut(&pod)?);
        sandbox.containers.get_mut(index)
    }

    /// Returns the containers of all pods, whether or not they run.
    fn containers(&self) -> impl Iterator<Item = (Place, &Container)> {
        self.sandboxes
            .keys()
            .flat_map(|pod| self.containers_of(*pod))
    }

    fn containers_of(&self, pod: PodId) -> impl Iterator<Item = (Place, &Container)> {
        let sandbox = self.sandboxes.get(&pod).into_iter();
        let containers = sandbox.flat_map(|sandbox| &sandbox.containers).enumerate();
        containers.map(move |(index, container)| (Place::Container(pod, index), container))
    }

    /// Returns the files that the containers of a pod have written outside any volume, by their
    /// absolute paths. Empty ones, such as locks, are left out.
    pub(crate) fn container_files(&self, pod: PodId) -> Vec<(String, &Data)> {
        let mut files = Vec::new();
        for (_, container) in self.containers_of(pod) {
            if let Some(mount) = container.mounts.first()
                && let Some(root) = self.disks.get(&mount.disk).and_then(|disk| disk.get("/"))
                && let Some(initial) = &container.initial_disk
            {
                let written = root.changed_files(initial.get("/")).into_iter();
                let with_data = written.filter(|(_, data)| !data.is_empty());
                files.extend(with_data.map(|(path, data)| (format!("/{path}"), data)));
            }
        }
        files
    }
}

/// Converts a simulated time to the shell's Unix milliseconds.
pub(crate) fn to_unix(time: Millis) -> u64 {
    START_UNIX_SECS * 1000 + time.0
}

/// The inverse of [`to_unix`]. An earlier time than the start of the simulation is that start.
pub(crate) fn from_unix(time: u64) -> Millis {
    Millis(time.saturating_sub(START_UNIX_SECS * 1000))
}

fn node_of(world: &World, pod: PodId) -> Option<NodeId> {
    world.pod(pod)?.node_id()
}

/// Returns the name of a node's own disk.
fn node_disk(world: &World, id: NodeId) -> Rc<str> {
    let node = world.node(id);
    node.map_or("", |node| node.spec.name.as_str()).into()
}
