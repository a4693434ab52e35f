//! The state of the simulated cluster, and lookups of its objects.

use super::attach::AttachDetach;
use super::disk::Platter;
use super::stall::Stall;
use super::zones::Zones;
use crate::cluster::api::access_modes::Modes;
use crate::cluster::api::call::Call;
use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{About, Event, What};
use crate::cluster::api::id::{ClaimId, ClassId, PodId, SnapshotId, VolumeId, WorkloadId};
use crate::cluster::api::object::{Attachment, Claim, Node, Pod, Volume, VolumePhase, Workload};
use crate::cluster::api::quota::ResourceQuota;
use crate::cluster::api::rule::{Refusal, Rule};
use crate::cluster::api::snapshot::{Snapshot, SnapshotClass};
use crate::cluster::api::spec::{ClaimSpec, Class, Driver};
use crate::cluster::api::timings::Timings;
use crate::place::{Name, NodeId};
use crate::time::{Millis, Pace, Timing};
use alloc::vec::Vec;

/// The state of a simulated cluster at one instant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    pub(crate) now: Millis,
    pub(crate) pace: Pace,
    pub(crate) timings: Timings,
    pub(crate) drivers: Vec<Driver>,
    pub(crate) classes: Vec<Class>,
    pub(crate) nodes: Vec<Node>,
    pub(crate) pods: Vec<Pod>,
    /// The pods whose object or process still exists.
    pub(crate) live: Vec<PodId>,
    pub(crate) claims: Vec<Claim>,
    pub(crate) volumes: Vec<Volume>,
    /// Sorted by volume and then node.
    pub(crate) attachments: Vec<Attachment>,
    pub(crate) snapshot_classes: Vec<SnapshotClass>,
    pub(crate) snapshots: Vec<Snapshot>,
    pub(crate) workloads: Vec<Workload>,
    /// The contents of the backing volumes that have been written to.
    pub(crate) disks: Vec<Platter>,
    pub(crate) controller: AttachDetach,
    /// The attach and detach calls in flight.
    pub(crate) flights: Vec<Flight>,
    pub(crate) stalls: Vec<Stall>,
    /// When the attach/detach controller next needs to reconcile.
    pub(crate) pass: Option<Millis>,
    pub(crate) passed: Option<Millis>,
    pub(crate) zones: Zones,
    /// When the API server stopped accepting writes.
    pub(crate) unwritable: Option<Millis>,
    /// When the controllers will have a leader again.
    pub(crate) lead: Option<Millis>,
    /// When the current leader started, and with it the in-memory timers.
    pub(crate) counted: Millis,
    /// Whether the last node wins among equally ranked nodes, or among nodes that need the same
    /// volume. Real clusters leave this order unspecified.
    pub(crate) last_first: bool,
    /// If set, the scheduler ignores scores and derives its choices from this seed.
    pub(crate) placement_seed: Option<u32>,
    pub(crate) quotas: Vec<ResourceQuota>,
    /// Incremented whenever something changes that can affect scheduling.
    pub(crate) epoch: u64,
}

/// An attach or detach call in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Flight {
    /// The call.
    pub call: Call,
    /// When the call started.
    pub began: Millis,
    /// When the call returns.
    pub ends: Millis,
    /// The fault injected into the call, if any.
    pub fault: Option<Fault>,
}

/// A fault injected into a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fault {
    /// The call takes effect, but its response is lost.
    Lost,
    /// The call fails without any effect.
    Failed,
}

pub(crate) type Log = Vec<Event>;

impl World {
    /// Creates an empty cluster.
    pub(crate) fn empty(pace: Pace, timings: Timings, never_force: bool) -> World {
        World {
            now: Millis::ZERO,
            pace,
            timings,
            drivers: Vec::new(),
            classes: Vec::new(),
            nodes: Vec::new(),
            pods: Vec::new(),
            live: Vec::new(),
            claims: Vec::new(),
            volumes: Vec::new(),
            attachments: Vec::new(),
            snapshot_classes: Vec::new(),
            snapshots: Vec::new(),
            workloads: Vec::new(),
            disks: Vec::new(),
            controller: AttachDetach::new(never_force),
            flights: Vec::new(),
            stalls: Vec::new(),
            pass: None,
            passed: None,
            zones: Zones::default(),
            unwritable: None,
            lead: None,
            counted: Millis::ZERO,
            last_first: false,
            placement_seed: None,
            quotas: Vec::new(),
            epoch: 1,
        }
    }

    /// Returns the current simulated time.
    #[must_use]
    pub fn now(&self) -> Millis {
        self.now
    }

    /// Returns the attach/detach controller.
    #[must_use]
    pub fn attach_detach(&self) -> &AttachDetach {
        &self.controller
    }

    /// Returns the state of each zone.
    #[must_use]
    pub fn zones(&self) -> &Zones {
        &self.zones
    }

    /// Returns the duration of an operation with this cluster's timing.
    pub(crate) fn takes(&self, timing: impl Fn(&Timings) -> Timing) -> Millis {
        timing(&self.timings).at(self.pace)
    }

    /// Returns all nodes, including deleted ones.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &Node)> {
        (0..).map(NodeId).zip(&self.nodes)
    }

    /// Returns all pods, including deleted ones.
    pub fn pods(&self) -> impl Iterator<Item = (PodId, &Pod)> {
        (0..).map(PodId).zip(&self.pods)
    }

    /// Returns all PVCs, including deleted ones.
    pub fn claims(&self) -> impl Iterator<Item = (ClaimId, &Claim)> {
        (0..).map(ClaimId).zip(&self.claims)
    }

    /// Returns all PVs, including deleted ones.
    pub fn volumes(&self) -> impl Iterator<Item = (VolumeId, &Volume)> {
        (0..).map(VolumeId).zip(&self.volumes)
    }

    /// Returns all VolumeSnapshots, including deleted ones.
    pub fn snapshots(&self) -> impl Iterator<Item = (SnapshotId, &Snapshot)> {
        (0..).map(SnapshotId).zip(&self.snapshots)
    }

    /// Returns all workloads, including deleted ones.
    pub fn workloads(&self) -> impl Iterator<Item = (WorkloadId, &Workload)> {
        (0..).map(WorkloadId).zip(&self.workloads)
    }

    /// Returns all VolumeAttachments, sorted by volume and then node.
    #[must_use]
    pub fn attachments(&self) -> &[Attachment] {
        &self.attachments
    }

    /// Returns the attach and detach calls in flight.
    #[must_use]
    pub fn flights(&self) -> &[Flight] {
        &self.flights
    }

    /// Returns the StorageClasses.
    #[must_use]
    pub fn classes(&self) -> &[Class] {
        &self.classes
    }

    /// Returns the CSI drivers.
    #[must_use]
    pub fn drivers(&self) -> &[Driver] {
        &self.drivers
    }

    /// Returns the node with this ID, or `None` if the ID is not from this cluster.
    #[must_use]
    pub fn node(&self, id: NodeId) -> Option<&Node> {
        self.nodes.get(id.index())
    }

    /// Returns the pod with this ID.
    #[must_use]
    pub fn pod(&self, id: PodId) -> Option<&Pod> {
        self.pods.get(id.index())
    }

    /// Returns the PVC with this ID.
    #[must_use]
    pub fn claim(&self, id: ClaimId) -> Option<&Claim> {
        self.claims.get(id.index())
    }

    /// Returns the PV with this ID.
    #[must_use]
    pub fn volume(&self, id: VolumeId) -> Option<&Volume> {
        self.volumes.get(id.index())
    }

    /// Returns the VolumeSnapshot with this ID.
    #[must_use]
    pub fn snapshot(&self, id: SnapshotId) -> Option<&Snapshot> {
        self.snapshots.get(id.index())
    }

    /// Returns the workload with this ID.
    #[must_use]
    pub fn workload(&self, id: WorkloadId) -> Option<&Workload> {
        self.workloads.get(id.index())
    }

    /// Returns the node with this name, even if it has been deleted.
    #[must_use]
    pub fn node_named(&self, name: &Name) -> Option<NodeId> {
        self.nodes().find(|(_, node)| node.spec.name == *name).map(|(id, _)| id)
    }

    /// Returns the existing pod with this name.
    #[must_use]
    pub fn pod_named(&self, namespace: &Name, name: &Name) -> Option<PodId> {
        let is = |pod: &Pod| !pod.gone && pod.name == *name && pod.spec.namespace == *namespace;
        self.live.iter().copied().find(|id| is(&self.pods[id.index()]))
    }

    /// Returns the existing PVC with this name.
    #[must_use]
    pub fn claim_named(&self, namespace: &Name, name: &Name) -> Option<ClaimId> {
        let is =
            |claim: &Claim| !claim.gone && claim.spec.name == *name && claim.spec.namespace == *namespace;
        self.claims().find(|(_, claim)| is(claim)).map(|(id, _)| id)
    }

    /// Returns the existing VolumeSnapshot with this name.
    #[must_use]
    pub fn snapshot_named(&self, namespace: &Name, name: &Name) -> Option<SnapshotId> {
        let is = |one: &Snapshot| !one.gone && one.spec.name == *name && one.spec.namespace == *namespace;
        self.snapshots().find(|(_, one)| is(one)).map(|(id, _)| id)
    }

    /// Returns the existing PV with this name.
    #[must_use]
    pub fn volume_named(&self, name: &Name) -> Option<VolumeId> {
        let is = |volume: &Volume| volume.spec.name == *name && volume.phase != VolumePhase::Deleted;
        self.volumes().find(|(_, volume)| is(volume)).map(|(id, _)| id)
    }

    /// Returns the existing workload with this name.
    #[must_use]
    pub fn workload_named(&self, namespace: &Name, name: &Name) -> Option<WorkloadId> {
        let is =
            |one: &Workload| !one.gone && one.name() == name && one.spec.template.namespace == *namespace;
        self.workloads().find(|(_, one)| is(one)).map(|(id, _)| id)
    }

    pub(crate) fn driver_named(&self, name: &Name) -> Option<&Driver> {
        self.drivers.iter().find(|driver| driver.name == *name)
    }

    /// Returns the driver of a PV. Every PV that was added to the cluster has one.
    #[must_use]
    pub fn driver_of(&self, volume: VolumeId) -> Option<&Driver> {
        self.driver_named(&self.volume(volume)?.spec.driver)
    }

    /// Returns `true` if the volume's driver requires attaching.
    pub(crate) fn attachable(&self, volume: VolumeId) -> bool {
        self.driver_of(volume).is_some_and(|driver| driver.attach)
    }

    pub(crate) fn modes_of(&self, volume: VolumeId) -> Modes {
        self.volumes[volume.index()].spec.modes
    }

    pub(crate) fn class_of(&self, claim: &Claim) -> Option<&Class> {
        self.classes.get(claim.class?.index())
    }

    pub(crate) fn new_claim(&self, spec: ClaimSpec) -> Claim {
        let class = self.class_named(spec.class.as_ref());
        Claim {
            spec,
            class,
            volume: None,
            bound: false,
            astray: false,
            capacity: None,
            node_resize: None,
            selected: None,
            work: None,
            refused: None,
            looks: None,
            told: false,
            deleted: None,
            goes_with: None,
            owning_workload: None,
            gone: false,
        }
    }

    pub(crate) fn class_named(&self, name: Option<&Name>) -> Option<ClassId> {
        let found = self.classes.iter().position(|class| Some(&class.name) == name)?;
        Some(ClassId(found as u32))
    }

    /// Returns the PVCs of a pod in order, with `None` for those that do not exist.
    pub(crate) fn claims_of<'w>(&'w self, pod: &'w Pod) -> impl Iterator<Item = Option<ClaimId>> + 'w {
        pod.spec.claims.iter().map(|name| self.claim_named(&pod.spec.namespace, name))
    }

    pub(crate) fn attachment(&self, volume: VolumeId, node: NodeId) -> Result<usize, usize> {
        self.attachments.binary_search_by_key(&(volume, node), |one| (one.volume, one.node))
    }

    /// Returns the VolumeAttachments of a PV.
    pub fn attachments_of(&self, volume: VolumeId) -> impl Iterator<Item = &Attachment> {
        let from = self.attachments.partition_point(|one| one.volume < volume);
        self.attachments[from..].iter().take_while(move |one| one.volume == volume)
    }

    pub(crate) fn tell(&self, log: &mut Log, actor: Actor, what: What, about: About) {
        log.push(Event { at: self.now, actor, what, about });
    }

    /// Records a change that may make a pending pod schedulable.
    pub(crate) fn changed(&mut self) {
        self.epoch += 1;
    }
}

pub(crate) fn refuse<T>(rule: Rule, about: About) -> Result<T, Refusal> {
    Err(Refusal { rule, about })
}
