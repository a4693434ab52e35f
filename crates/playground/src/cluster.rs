//! A cluster: the [`Store`], the model and the [`Runtime`], on one [`clock`].
//!
//! The store has the objects, and the [controllers](crate::controllers) create the pods of
//! workloads in it. The model decides what happens to pods, storage and nodes, and the runtime runs
//! the containers. [`adapter`] says how they are kept in sync, and who owns each field.
//!
//! The other modules are the parts of a control plane that need both the store and the model.

mod activity;
mod adapter;
mod admission;
mod assumptions;
mod clock;
mod convert;
mod drivers;
mod evictions;
mod fields;
mod forward;
mod handover;
mod import;
mod inspect;
mod invariants;
mod machines;
mod mirror;
mod obstacles;
mod platforms;
mod protection;
mod provisioner;
mod recycler;
mod requests;
mod services;
mod snapshots;
mod stops;
#[cfg(test)]
mod tests;

pub(crate) use evictions::Eviction;
pub use inspect::{PodDetails, PodFile, SandboxOwner, Snapshot};
pub(crate) use mirror::is_custom_condition;

use crate::error::Result;
use crate::limits;
use crate::placement::Placement;
use crate::runtime::{FailureDomains, Host, Place, ProcessId, Runtime};
use crate::store::{Key, Kind, Object, Store, Verb, validate};
use activity::Activity;
use adapter::LinkedWorld;
use clock::ControllerManager;
use platforms::PlatformClasses;
use serde_json::json;
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_model::cluster::{
    CsiDriver, DisruptionBudget, Event, InitialState, PodId, VolumeId, World,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;
use tsunagu_shell::{Call, Environment, Files, Inode};

/// The manifests of the StorageClasses with which every cluster starts.
pub const STORAGE_CLASSES: &str = include_str!("cluster/classes.yaml");

/// The namespaces with which it starts.
const NAMESPACES: [&str; 4] = ["default", "kube-node-lease", "kube-public", "kube-system"];
/// The source of the events of the PV controller.
const PV_CONTROLLER: &str = "persistentvolume-controller";

/// A simulated cluster, with its objects, its files and its past events.
#[derive(Clone)]
pub struct Cluster {
    pub(crate) store: Store,
    pub(crate) runtime: Runtime,
    model: LinkedWorld,
    manager: ControllerManager,
    platform_classes: Rc<PlatformClasses>,
    pub(crate) activity: Activity,
    /// The amount of [work](Cluster::work) at which the simulated clock stops advancing.
    pub(crate) work_limit: u64,
    /// Copies of the cluster's earlier states, while a session is recording them. See
    /// [`crate::Session::take_trail`].
    pub(crate) trail: Option<Vec<Rc<Cluster>>>,
}

/// Setting one up.
impl Cluster {
    /// Returns a new cluster that has already [settled](Cluster::settle). The placement must be
    /// valid.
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

    /// Returns a cluster whose store has only what every cluster has, and nothing of `world` yet.
    fn with_world(world: World, placement: Placement, lang: Lang) -> Cluster {
        let has_gvisor = placement.nodes.iter().any(|machine| machine.gvisor);
        let mut cluster = Cluster {
            store: Store::default(),
            runtime: Runtime::new(&world, placement, lang),
            model: LinkedWorld::new(world),
            manager: ControllerManager::default(),
            platform_classes: Rc::default(),
            activity: Activity::default(),
            work_limit: limits::SESSION_STEPS,
            trail: None,
        };
        for name in NAMESPACES {
            let key = Kind::NAMESPACE.key("", name);
            cluster.create(&key, json!({})).expect("the name is valid");
        }
        cluster.define_custom_kinds(has_gvisor);
        cluster.create_all(include_str!("cluster/objects.yaml"));
        if has_gvisor {
            cluster.create_all(include_str!("cluster/gvisor.yaml"));
        }
        cluster
    }

    fn define_custom_kinds(&mut self, has_gvisor: bool) {
        for kind in Kind::all() {
            if kind.info().is_custom && (has_gvisor || !kind.info().needs_gvisor) {
                let definition = json!({"spec": {"names": {"kind": kind.name()}}});
                let key = Kind::CRD.key("", &kind.plural());
                self.store.create(&key, definition);
            }
        }
    }

    /// Creates built-in objects, even of the kinds that a user cannot create.
    fn create_all(&mut self, manifests: &str) {
        let objects = validate::parse_manifests("", manifests, "default");
        for (key, manifest) in objects.expect("the built-in manifests parse") {
            if key.kind.require(Verb::Create).is_ok() {
                self.create(&key, manifest).expect("they are valid");
            } else {
                self.store.create(&key, manifest);
            }
        }
    }
}

/// Looking at its parts.
impl Cluster {
    /// Returns the current state of the model.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.model
    }

    /// Returns the machines, their failure domains, and which of those domains have failed.
    #[must_use]
    pub fn domains(&self) -> &FailureDomains {
        &self.runtime.domains
    }

    /// Returns the events that the model has emitted, oldest first.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        self.model.history()
    }

    /// Returns whether the CSI drivers have been set to fail every attach and detach call.
    #[must_use]
    pub fn is_driver_failing(&self) -> bool {
        self.model.is_driver_failing
    }

    /// Returns whether the storage behind a PV has been deleted, through this PV or another one.
    #[must_use]
    pub fn is_destroyed(&self, id: VolumeId) -> bool {
        self.runtime.is_destroyed(id)
    }

    /// Returns the root directory of the storage behind a PV, even if it is destroyed. A host path
    /// has a directory on each node; this returns the first of them that has files.
    #[must_use]
    pub fn contents(&self, id: VolumeId) -> Option<&Inode> {
        self.runtime.contents(&self.model, id)
    }

    pub(crate) fn now(&self) -> Millis {
        self.model.now()
    }

    /// Returns an object, or the API server's `NotFound`.
    pub(crate) fn get(&self, key: &Key) -> Result<Object> {
        self.store.get(key).cloned().ok_or_else(|| key.not_found())
    }

    /// Returns the model's ID for a Pod object.
    pub(crate) fn pod_id(&self, pod: &Object) -> Option<PodId> {
        self.model.pod_id(pod)
    }

    /// Returns the object of a pod in the model, unless that has been removed from the API.
    fn pod_object(&self, id: PodId) -> Option<Object> {
        self.model.pod_object(&self.store, id)
    }

    /// Returns the model's ID for the node with this name, whether or not its Node object still
    /// exists.
    pub(crate) fn machine(&self, name: &str) -> Result<NodeId> {
        self.model
            .node_named(&Name::new_unchecked(name))
            .ok_or_else(|| Kind::NODE.key("", name).not_found())
    }

    /// Returns the PodDisruptionBudgets in the model's type. They are passed to the model with each
    /// eviction.
    pub(crate) fn budgets(&self) -> Vec<DisruptionBudget> {
        self.store.list(Kind::BUDGET).map(convert::budget).collect()
    }
}

/// The calls of the runtime that also need the store or the model.
impl Cluster {
    /// Calls `action` with the file system that a process at `place` sees with this environment.
    pub(crate) fn with_files<T>(
        &mut self,
        place: Place,
        environment: &Environment,
        action: impl FnOnce(&mut Files<'_>) -> T,
    ) -> T {
        self.runtime
            .with_files(&self.model, place, environment, action)
    }

    /// Opens a file in the editor, and waits for the reader to close it. See [`Runtime::edit`].
    pub(crate) fn edit(
        &mut self,
        place: Place,
        path: &str,
        call: &mut Call<'_>,
    ) -> tsunagu_shell::Result {
        self.runtime.edit(&self.model, place, path, call)
    }

    /// Returns the [`Host`] through which a shell uses the clock, files and programs of the
    /// workstation, a node or a container.
    pub(crate) fn host(&mut self, place: Place) -> Host<'_> {
        Host::new(&mut self.runtime, &self.store, &self.model, place)
    }

    /// Runs a process until it blocks.
    pub(crate) fn run_process(&mut self, id: ProcessId) {
        self.runtime.run(&self.store, &self.model, id);
    }
}
