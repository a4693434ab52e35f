//! The boundary between the store and the model. Pods, PVCs, PVs and nodes live in both.
//!
//! # When things are copied
//!
//! - [`requests`](super::requests) tells the model *before* a user's write is stored, if the model
//!   may reject it: a new PV or StorageClass, an update of a PVC, PV, StorageClass or node, and the
//!   deletion of a VolumeAttachment. Evictions and taints go to the model alone.
//! - [`forward`](super::forward) tells it *after* any other write, whoever has made it: a new pod or
//!   PVC, and any other deletion. That happens with each creation by a user, and in each round of the
//!   controllers.
//! - [`mirror`](super::mirror) writes back after each step of the model, for the objects that differ
//!   from the step before. It then has the kubelets sync the pods that have changed.
//!
//! # Who owns a field
//!
//! Any field that is not listed belongs to the store. [`convert`](super::convert) shows which
//! fields go into the model's specs.
//!
//! | Pod | Owner | Copied |
//! |---|---|---|
//! | The PVCs with their `readOnly`, and what the scheduler reads | Store | Once, at creation |
//! | Labels, controller | Store | At each change |
//! | `spec.nodeName` | Model, unless the author sets it | When it is scheduled |
//! | Deletion | Either can start it | At once. The mirror completes the deletion when the model removes the pod. If a user's mount has delayed that, the kubelet completes it |
//! | `status` | The runtime's kubelet | The model gets only whether it is ready or finished, and which PVs it can write to |
//!
//! | PVC | Owner | Copied |
//! |---|---|---|
//! | `spec` | Store | At creation. On update, only the size, class and `volumeName` |
//! | `spec.volumeName` | Model, starting from the value in the manifest | At each change |
//! | `spec.storageClassName` | Store | The model gives the default class to a PVC that has none |
//! | The annotation `selected-node` | Model | At each change |
//! | The other annotations in [`claim`](crate::objects::claim) | The mirror | Added once, and never removed |
//! | Deletion | Store | At once. `pvc-protection` is removed when the model removes the PVC |
//! | `status` | Model | At each change. Custom conditions stay, and the mirror adds the phase `Lost` |
//!
//! | PV | Owner | Copied |
//! |---|---|---|
//! | `spec` and labels | Store. A provisioned PV is first printed from the model | At creation. On update, only the size, modes, class, labels, mount option `ro` and reclaim policy. A new `nodeAffinity` is refused |
//! | Its source, such as `spec.csi` | Store | Once, to the runtime. The model gets driver and handle |
//! | `spec.claimRef`, `spec.capacity` | Model. A user's change is a command | At each change, but only a user or the recycler clears `claimRef` |
//! | Deletion | Either can start it | At once. [`protection`](super::protection) removes the finalizers |
//! | `status` | Model, but the [`recycler`](super::recycler) can set the phase to `Failed` | At each change |
//!
//! VolumeAttachments, CSINodes and the `spec` and `status` of nodes are printed from the model. The
//! labels of a node belong to the store, and are copied at each update.
//!
//! # What the model cannot know
//!
//! The model has no finalizers, snapshots or missing drivers. A PV that is deleted without its
//! provisioner's finalizer keeps its volume, so [`protection`](super::protection) gives it `Retain`
//! in the model. When something that the model lacks blocks an operation, the adapter
//! [stalls](LinkedWorld::set_stalled) that operation:
//!
//! | Operation | Stalled by | While |
//! |---|---|---|
//! | `Schedule`, `Attach`, `Start` | [`obstacles`](super::obstacles) | The pod does not own the PVC of its ephemeral volume, or a driver does not run |
//! | `CreateVolume` | [`provisioner`](super::provisioner) | The provisioner does not run, or refuses the PVC |
//! | `FinalizeVolume` | [`provisioner`](super::provisioner) | The node of a local volume is down |
//! | `FinalizeClaim` | [`protection`](super::protection) | A finalizer holds the PVC or its pod |
//! | `Detach` | [`forward`](super::forward) | The PV has been removed by force |

use crate::store::{Key, Kind, Object, Store};
use std::collections::BTreeMap;
use std::ops::Deref;
use std::rc::Rc;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    Actor, ClaimId, ClassId, Command, CsiDriver, Event, EventKind, Operation, PodId, Rejection,
    VolumeId, World,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;

/// The model, with the links between its objects and those of the store. It dereferences to the
/// [`World`], for reading only.
#[derive(Clone)]
pub(super) struct LinkedWorld {
    world: World,
    /// The index of each object in the model's list for its kind, by its UID. A name would not do,
    /// since a new object can take it while the old one is still in the model.
    indices: Rc<BTreeMap<String, u32>>,
    /// The operations that the adapter keeps the model from finishing.
    stalls: Vec<Operation>,
    /// Whether the CSI drivers have been set to fail every attach and detach call.
    pub(super) is_driver_failing: bool,
    /// The model as it was when it was last mirrored to the store.
    mirrored: Option<Rc<World>>,
    /// The events that have not been mirrored yet.
    unmirrored: Vec<Event>,
    /// The events that have been mirrored, in batches that clones share.
    history: Vec<Rc<[Event]>>,
    /// The model's work so far, in the steps of [`crate::limits::INPUT_STEPS`].
    steps: u64,
}

/// An object of the model.
#[derive(Clone, Copy)]
pub(super) enum ModelId {
    Pod(PodId),
    Claim(ClaimId),
    Volume(VolumeId),
    Node(NodeId),
    Class(ClassId),
}

/// The current state of the model, and the state that was last mirrored to the store.
pub(super) struct WorldDiff {
    pub(super) new: Rc<World>,
    /// The state that was last mirrored, or `None` if every object has to be written.
    pub(super) old: Option<Rc<World>>,
}

impl Deref for LinkedWorld {
    type Target = World;

    fn deref(&self) -> &World {
        &self.world
    }
}

/// Changing the model.
impl LinkedWorld {
    pub(super) fn new(world: World) -> LinkedWorld {
        LinkedWorld {
            world,
            indices: Rc::default(),
            stalls: Vec::new(),
            is_driver_failing: false,
            mirrored: None,
            unmirrored: Vec::new(),
            history: Vec::new(),
            steps: 0,
        }
    }

    /// Applies a command, and keeps its events for the mirror. A rejected one changes nothing.
    pub(super) fn apply(&mut self, command: &Command) -> Result<(), Rejection> {
        let is_news =
            |event: &Event| !matches!(event.kind, EventKind::TimePassed | EventKind::NothingToDo);
        let events = self.world.apply(command)?;
        self.unmirrored.extend(events.into_iter().filter(is_news));
        Ok(())
    }

    /// Applies a command, and attributes its events to `actor`, a controller that the model lacks.
    pub(super) fn notify_as(&mut self, actor: Actor, command: &Command) {
        let first = self.unmirrored.len();
        self.notify(command);
        for event in &mut self.unmirrored[first..] {
            event.actor = actor;
        }
    }

    /// Applies a command that the model has no reason to reject.
    pub(super) fn notify(&mut self, command: &Command) {
        let result = self.apply(command);
        debug_assert!(result.is_ok(), "{command:?}: {result:?}");
    }

    /// Runs the model's controllers for some time, which may be zero.
    pub(super) fn advance(&mut self, duration: Millis) {
        self.notify(&Command::Advance(duration));
        self.steps += 5 + self.world.pods().count() as u64 / 2;
        if self.is_driver_failing {
            for flight in self.world.in_flight_calls().to_vec() {
                if flight.fault.is_none() {
                    self.notify(&Command::FailCall(flight.call.volume, flight.call.node));
                }
            }
        }
    }

    pub(super) fn steps(&self) -> u64 {
        self.steps
    }

    pub(super) fn is_stalled(&self, operation: Operation) -> bool {
        self.stalls.contains(&operation)
    }

    /// Keeps the model from finishing an operation, or lets it go on.
    pub(super) fn set_stalled(&mut self, operation: Operation, is_stalled: bool) {
        if self.is_stalled(operation) == is_stalled {
            return;
        }
        if is_stalled {
            self.stalls.push(operation);
            self.notify(&Command::Stall(operation));
        } else {
            self.stalls.retain(|other| *other != operation);
            self.notify(&Command::Repair(operation));
        }
    }

    /// Adds a CSI driver to the model, or replaces one. See [`World::install_driver`].
    pub(super) fn install_driver(&mut self, driver: CsiDriver) {
        self.world.install_driver(driver);
    }

    /// Tells the model which workload a pod belongs to, so that the scheduler spreads the pods of
    /// that workload across nodes. See [`World::set_external_workload`].
    pub(super) fn set_external_workload(&mut self, pod: PodId, workload: Option<u32>) {
        self.world.set_external_workload(pod, workload);
    }
}

/// Finding the same object on the other side.
impl LinkedWorld {
    /// Links a new object of the store to the model's object with the same name, if there is one.
    pub(super) fn link(&mut self, object: &Object) {
        if let Some(index) = self.index_by_name(&object.key) {
            Rc::make_mut(&mut self.indices).insert(object.uid().into(), index);
        }
    }

    /// Returns an object's index in the model's list for its kind, even after the model has removed
    /// the object.
    pub(super) fn index(&self, object: &Object) -> Option<u32> {
        self.indices.get(object.uid()).copied()
    }

    pub(super) fn pod_id(&self, pod: &Object) -> Option<PodId> {
        self.index(pod).map(PodId::from_index)
    }

    pub(super) fn claim_id(&self, claim: &Object) -> Option<ClaimId> {
        self.index(claim).map(ClaimId::from_index)
    }

    pub(super) fn volume_id(&self, volume: &Object) -> Option<VolumeId> {
        self.index(volume).map(VolumeId::from_index)
    }

    /// Returns the model's ID for an object of the store, or `None` if the model has removed the
    /// object. A finalizer can keep it in the store for longer.
    pub(super) fn live_id(&self, object: &Object) -> Option<ModelId> {
        let key = &object.key;
        if key.kind == Kind::CLASS {
            // A deleted class leaves the model's list, so it is found by its name each time.
            let mut classes = self.classes().iter();
            let index = classes.position(|class| *class.name.as_str() == *key.name)?;
            return Some(ModelId::Class(ClassId::from_index(index as u32)));
        }
        let index = self.index(object)?;
        if self.index_by_name(key) != Some(index) {
            return None;
        }
        match key.kind {
            Kind::POD => Some(ModelId::Pod(PodId::from_index(index))),
            Kind::CLAIM => Some(ModelId::Claim(ClaimId::from_index(index))),
            Kind::VOLUME => Some(ModelId::Volume(VolumeId::from_index(index))),
            Kind::NODE => Some(ModelId::Node(NodeId::from_index(index))),
            _ => None,
        }
    }

    pub(super) fn pod_object(&self, store: &Store, id: PodId) -> Option<Object> {
        let pod = self.pod(id)?;
        let key = Kind::POD.key(pod.spec.namespace.as_str(), pod.name.as_str());
        self.linked(store, &key, id.index())
    }

    pub(super) fn claim_object(&self, store: &Store, id: ClaimId) -> Option<Object> {
        let spec = &self.claim(id)?.spec;
        let key = Kind::CLAIM.key(spec.namespace.as_str(), spec.name.as_str());
        self.linked(store, &key, id.index())
    }

    pub(super) fn volume_object(&self, store: &Store, id: VolumeId) -> Option<Object> {
        let key = Kind::VOLUME.key("", self.volume(id)?.spec.name.as_str());
        self.linked(store, &key, id.index())
    }

    /// Returns the object with this key, unless it stands for another object of the model.
    fn linked(&self, store: &Store, key: &Key, index: usize) -> Option<Object> {
        let object = store.get(key)?;
        (self.index(object) == Some(index as u32)).then(|| object.clone())
    }

    fn index_by_name(&self, key: &Key) -> Option<u32> {
        let [namespace, name] = &[&key.namespace, &key.name].map(|name| Name::new_unchecked(name));
        let index = match key.kind {
            Kind::POD => self.pod_named(namespace, name)?.index(),
            Kind::CLAIM => self.claim_named(namespace, name)?.index(),
            Kind::VOLUME => self.volume_named(name)?.index(),
            Kind::NODE => self.node_named(name)?.index(),
            _ => return None,
        };
        Some(index as u32)
    }
}

/// What the store has yet to learn.
impl LinkedWorld {
    pub(super) fn has_unmirrored_events(&self) -> bool {
        !self.unmirrored.is_empty()
    }

    /// Returns the model's events since the last call, and appends them to the
    /// [history](Self::history).
    pub(super) fn take_events(&mut self) -> Rc<[Event]> {
        let events: Rc<[Event]> = std::mem::take(&mut self.unmirrored).into();
        if !events.is_empty() {
            self.history.push(events.clone());
        }
        events
    }

    /// Returns the current and the last mirrored state of the model, and records the current state
    /// as mirrored.
    pub(super) fn take_diff(&mut self) -> WorldDiff {
        let new = Rc::new(self.world.clone());
        let old = self.mirrored.replace(new.clone());
        WorldDiff { new, old }
    }

    /// Makes the next mirroring write every object, and not only those that the model has changed.
    pub(super) fn forget_mirrored(&mut self) {
        self.mirrored = None;
    }

    /// Replaces the unmirrored events with `events`, so that the next mirroring reports the history
    /// of an imported cluster.
    pub(super) fn replay(&mut self, events: Vec<Event>) {
        self.unmirrored = events;
    }

    /// Returns the mirrored events, oldest first.
    pub(super) fn history(&self) -> impl DoubleEndedIterator<Item = &Event> {
        self.history.iter().flat_map(|batch| batch.iter())
    }

    /// Returns whether the history is longer than that of an earlier state.
    pub(super) fn has_events_since(&self, earlier: &LinkedWorld) -> bool {
        self.history.len() != earlier.history.len()
    }
}
