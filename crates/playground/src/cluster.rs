//! An API server in front of the simulator.
//!
//! The model knows only what affects storage and scheduling, so each object is also stored as it
//! was written. [`read`] combines the two, and [`mod@write`] turns a changed object into commands.

mod import;
mod read;
pub(crate) mod validate;
mod write;

pub(crate) use read::Object;

use crate::error::{Error, Result};
use crate::json::JsonExt;
use crate::kind::{Key, Kind};
use crate::limits;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::rc::Rc;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    Command, CsiDriver, Event, EventKind, InitialState, Label, NodeSpec, Owner, PodId, Rejection,
    ResourceList, VolumeId, WorkloadId, WorkloadKind, World,
};
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::time::Millis;
use tsunagu_printer::template_hash;

/// The manifests of the StorageClasses with which every cluster starts.
pub const STORAGE_CLASSES: &str = include_str!("cluster/classes.yaml");

/// A simulated cluster, with the manifests of its objects and its past events.
#[derive(Clone)]
pub struct Cluster {
    world: World,
    /// In batches, which clones share.
    history: Vec<Rc<[Event]>>,
    event_count: usize,
    changes: usize,
    /// The model decides whether one of its objects still exists, so this includes deleted ones.
    stored: BTreeMap<Key, Rc<Stored>>,
    pub(crate) is_driver_failing: bool,
}

/// What the model does not know about an object.
#[derive(Clone, Default)]
pub(crate) struct Stored {
    /// Null if nobody has written the object, as for a provisioned PV.
    pub(crate) manifest: Value,
    pub(crate) last_applied: Value,
    created_at: Millis,
    /// The pod templates of a workload. The index is the model's revision.
    pub(crate) revisions: Vec<Rc<Revision>>,
}

/// A pod template in the rollout history.
#[derive(Clone)]
pub(crate) struct Revision {
    pub(crate) template: Value,
    /// The number that kubectl shows. A template gets a new one whenever it is rolled out again.
    pub(crate) number: u64,
    created_at: Millis,
}

impl Cluster {
    /// The name and the zone of each node.
    pub const NODES: [(&str, &str); 3] = [
        ("node-a", "zone-1"),
        ("node-b", "zone-1"),
        ("node-c", "zone-2"),
    ];

    pub(crate) fn new() -> Cluster {
        let allocatable = [
            ("cpu", 16),
            ("memory", 16 << 30),
            ("ephemeral-storage", 100 << 30),
            ("pods", 110),
        ];
        let allocatable = allocatable.map(|(name, amount)| (name, amount * ResourceList::UNIT));
        let node = |(name, zone)| NodeSpec {
            zone: Some(Zone::new_unchecked(zone)),
            labels: vec![Label::new("kubernetes.io/os", "linux")],
            allocatable: Some(ResourceList::from_iter(allocatable)),
            ..NodeSpec::new(Name::new_unchecked(name))
        };
        let initial = InitialState {
            drivers: vec![
                CsiDriver::disk(Name::new_unchecked("disk.csi.example")),
                CsiDriver::file(Name::new_unchecked("share.csi.example")),
            ],
            nodes: Cluster::NODES.map(node).into(),
            ..InitialState::default()
        };
        let mut cluster = Cluster::with_world(World::new(initial).expect("the names are distinct"));
        for (key, class) in
            validate::parse_manifests("", STORAGE_CLASSES, None).expect("they parse")
        {
            cluster.create(&key, class).expect("the class is valid");
        }
        cluster
    }

    fn with_world(world: World) -> Cluster {
        let mut cluster = Cluster {
            world,
            history: Vec::new(),
            event_count: 0,
            changes: 0,
            stored: BTreeMap::new(),
            is_driver_failing: false,
        };
        cluster
            .stored_mut(&Kind::Namespace.key("", "default"))
            .manifest = json!({});
        cluster
    }

    /// Returns the state of the simulator.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns everything that has happened, oldest first.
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
        self.disk_events(id, EventKind::VolumeDeleted)
            .next()
            .is_some()
    }

    /// Returns the records that were written to the storage behind a PV, even if it is destroyed.
    #[must_use]
    pub fn records(&self, id: VolumeId) -> Vec<&Name> {
        if !self.is_destroyed(id) {
            return self.world.contents(id).iter().collect();
        }
        self.disk_events(id, EventKind::WriteSynced)
            .filter_map(|event| event.refs.name.as_ref())
            .collect()
    }

    fn disk_events(&self, id: VolumeId, kind: EventKind) -> impl Iterator<Item = &Event> {
        let disk = |id| {
            self.world
                .volume(id)
                .map(|it| (&it.spec.driver, &it.spec.handle))
        };
        self.events()
            .filter(move |event| event.kind == kind && event.refs.volume.and_then(disk) == disk(id))
    }

    /// Returns the number of changes that users have made.
    pub(crate) fn changes(&self) -> usize {
        self.changes
    }

    /// Returns whether the clock has stopped at one of the [`limits`].
    pub(crate) fn is_exhausted(&self) -> bool {
        self.event_count >= limits::EVENTS || self.world.now() >= limits::TIME
    }

    /// Returns when a controller next acts by itself.
    pub(crate) fn next_wakeup(&self) -> Option<Millis> {
        self.world.next_wakeup().filter(|_| !self.is_exhausted())
    }

    /// Runs the controllers until the time `end`, or until the clock stops.
    pub(crate) fn advance_to(&mut self, end: Millis) {
        let end = end.min(limits::TIME);
        self.step(Millis::ZERO);
        while self.world.now() < end && !self.is_exhausted() {
            let next = self.next_wakeup().map_or(end, |next| next.min(end));
            self.step(next - self.world.now());
        }
    }

    fn step(&mut self, duration: Millis) {
        self.apply(&Command::Advance(duration))
            .expect("time can always advance");
        for flight in self.world.in_flight_calls().to_vec() {
            if self.is_driver_failing && flight.fault.is_none() {
                self.apply(&Command::FailCall(flight.call.volume, flight.call.node))
                    .expect("the call is in flight");
            }
        }
    }

    fn apply(&mut self, command: &Command) -> std::result::Result<(), Rejection> {
        self.world.apply(command).map(|events| self.record(events))
    }

    fn record(&mut self, mut events: Vec<Event>) {
        events
            .retain(|event| !matches!(event.kind, EventKind::TimePassed | EventKind::NothingToDo));
        for event in &events {
            if let Some((key, manifest)) = self.created_by(event) {
                let stored = Stored {
                    manifest,
                    created_at: event.at,
                    ..Stored::default()
                };
                self.stored.insert(key, Rc::new(stored));
            }
        }
        self.event_count += events.len();
        if !events.is_empty() {
            self.history.push(events.into());
        }
    }

    /// Returns the object whose creation an event reports, and its manifest if it has a template.
    fn created_by(&self, event: &Event) -> Option<(Key, Value)> {
        let volume = || Some(&self.world.volume(event.refs.volume?)?.spec.name);
        match event.kind {
            EventKind::PodCreated => {
                let pod = self.world.pod(event.refs.pod?)?;
                let key = Kind::Pod.key(&pod.spec.namespace, &pod.name);
                Some((key, self.pod_from_template(&pod.name, pod.owner?)?))
            }
            EventKind::ClaimCreated => {
                let spec = &self.world.claim(event.refs.claim?)?.spec;
                let key = Kind::PersistentVolumeClaim.key(&spec.namespace, &spec.name);
                let manifest = self.claim_from_template(&key)?;
                Some((key, manifest))
            }
            EventKind::Provisioned => {
                Some((Kind::PersistentVolume.key("", volume()?), Value::Null))
            }
            EventKind::Attaching => {
                let name = tsunagu_printer::attachment_name(
                    volume()?,
                    &self.world.node(event.refs.node?)?.spec.name,
                );
                Some((Kind::VolumeAttachment.key("", name), Value::Null))
            }
            _ => None,
        }
    }

    fn pod_from_template(&self, name: &Name, owner: Owner) -> Option<Value> {
        let key = self.workload_key(owner.workload)?;
        let workload = self.stored.get(&key)?;
        let mut pod = workload
            .revisions
            .get(owner.revision as usize)?
            .template
            .clone();
        let hash = template_hash(owner.revision);
        if key.kind == Kind::Deployment {
            pod.set("/metadata/labels/pod-template-hash", hash);
            return Some(pod);
        }
        pod.set(
            "/metadata/labels/controller-revision-hash",
            format!("{}-{hash}", key.name),
        );
        pod.set(
            "/metadata/labels/statefulset.kubernetes.io~1pod-name",
            name.as_str(),
        );
        pod.set(
            "/metadata/labels/apps.kubernetes.io~1pod-index",
            owner.ordinal.to_string(),
        );
        let mut volumes = pod.items("/spec/volumes").to_vec();
        for template in workload.manifest.items("/spec/volumeClaimTemplates") {
            let volume = template.text("/metadata/name");
            volumes.retain(|other| other["name"] != volume);
            let source = json!({"claimName": format!("{volume}-{name}")});
            volumes.push(json!({"name": volume, "persistentVolumeClaim": source}));
        }
        pod.set("/spec/volumes", volumes);
        Some(pod)
    }

    /// Returns a StatefulSet's PVC, which is named `<template>-<statefulset>-<ordinal>`.
    fn claim_from_template(&self, claim: &Key) -> Option<Value> {
        let (prefix, _ordinal) = claim.name.rsplit_once('-')?;
        self.stored_of(Kind::StatefulSet).find_map(|(key, set)| {
            let name = prefix.strip_suffix(&key.name)?.strip_suffix('-')?;
            let mut templates = set.manifest.items("/spec/volumeClaimTemplates").iter();
            let mut manifest = templates
                .find(|it| it.text("/metadata/name") == name)?
                .clone();
            let labels = set.manifest.at("/spec/selector/matchLabels");
            json_patch::merge(&mut manifest, &json!({"metadata": {"labels": labels}}));
            (key.namespace == claim.namespace).then_some(manifest)
        })
    }

    pub(crate) fn stored(&self, key: &Key) -> Rc<Stored> {
        self.stored.get(key).cloned().unwrap_or_default()
    }

    pub(crate) fn stored_mut(&mut self, key: &Key) -> &mut Stored {
        Rc::make_mut(self.stored.entry(key.clone()).or_default())
    }

    /// Returns what is stored for the existing objects of a kind.
    fn stored_of(&self, kind: Kind) -> impl Iterator<Item = (&Key, &Rc<Stored>)> {
        self.stored
            .iter()
            .filter(move |(key, _)| key.kind == kind && self.exists(key))
    }

    /// Returns the existing objects in a namespace.
    fn contents(&self, namespace: &str) -> impl Iterator<Item = &Key> {
        self.stored
            .keys()
            .filter(move |key| key.namespace == namespace && self.exists(key))
    }

    /// Returns a number that tells an object from an earlier one with its name, or `None` if it
    /// does not exist. The result is meaningless for a read-only kind, such as VolumeAttachment.
    pub(crate) fn instance(&self, key: &Key) -> Option<usize> {
        let [namespace, name] = &key.names();
        match key.kind {
            Kind::Pod => Some(self.world.pod_named(namespace, name)?.index()),
            Kind::PersistentVolumeClaim => Some(self.world.claim_named(namespace, name)?.index()),
            Kind::PersistentVolume => Some(self.world.volume_named(name)?.index()),
            Kind::StorageClass => self.world.classes().iter().position(|it| it.name == *name),
            Kind::Node => {
                let id = self.world.node_named(name)?;
                self.world
                    .node(id)?
                    .removed_at
                    .is_none()
                    .then_some(id.index())
            }
            Kind::Deployment | Kind::StatefulSet => {
                let id = self.world.workload_named(namespace, name)?;
                (self.workload_key(id)? == *key).then_some(id.index())
            }
            Kind::Namespace if is_terminating(&self.stored.get(key)?.manifest) => {
                self.contents(&key.name).next().map(|_| 0)
            }
            _ => self.stored.get(key).map(|_| 0),
        }
    }

    pub(crate) fn exists(&self, key: &Key) -> bool {
        self.instance(key).is_some()
    }

    /// Returns the ID of an object in the model. `from_index` must be that of the key's kind.
    pub(crate) fn id<T>(&self, key: &Key, from_index: fn(u32) -> T) -> Result<T> {
        Ok(from_index(
            self.instance(key).ok_or_else(|| key.not_found())? as u32,
        ))
    }

    pub(crate) fn workload_key(&self, id: WorkloadId) -> Option<Key> {
        let spec = &self.world.workload(id)?.spec;
        let kind = match spec.kind {
            WorkloadKind::StatefulSet => Kind::StatefulSet,
            _ => Kind::Deployment,
        };
        Some(kind.key(&spec.template.namespace, &spec.template.name))
    }

    /// Acts on a machine, whether or not its Node object still exists.
    pub(crate) fn control_machine(&mut self, name: &str, command: fn(NodeId) -> Command) -> Result {
        let key = Kind::Node.key("", name);
        let id = self.world.node_named(&Name::new_unchecked(name));
        self.execute(&key, &command(id.ok_or_else(|| key.not_found())?))
    }

    /// Makes a pod write a new record to each of its PVCs, and returns a line for each.
    pub(crate) fn write_records(&mut self, key: &Key) -> Result<String> {
        let pod = self.id(key, PodId::from_index)?;
        let claims = self.world.pod(pod).map(|pod| pod.spec.claims.clone());
        let mut lines = String::new();
        for claim in claims.unwrap_or_default() {
            let bound = self.get(&Kind::PersistentVolumeClaim.key(&key.namespace, &claim))?;
            let volume = Kind::PersistentVolume.key("", bound.manifest.text("/spec/volumeName"));
            let spec = &self.stored(&volume).manifest["spec"];
            // The model has one disk for a PV, whereas each node has its own directory.
            if !spec["hostPath"].is_null() && spec["nodeAffinity"].is_null() {
                return Err(volume.not_simulated("spec.hostPath"));
            }
            let writes = self.events().filter(|it| it.kind == EventKind::WriteSynced);
            let record = Name::numbered("record-", writes.count() + 1);
            lines += &format!("{key} wrote {record} to {}\n", bound.key);
            self.execute(
                key,
                &Command::Write {
                    pod,
                    claim,
                    record,
                    sync: true,
                },
            )?;
        }
        if lines.is_empty() {
            return Err(Error::client(format!("{key} mounts no PVC")));
        }
        Ok(lines)
    }
}

pub(crate) fn is_terminating(manifest: &Value) -> bool {
    !manifest.at("/metadata/deletionTimestamp").is_null()
}
