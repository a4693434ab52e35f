//! The cluster: what there is, and how to find it.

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

/// A cluster at a moment.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    pub(crate) now: Millis,
    pub(crate) pace: Pace,
    pub(crate) timings: Timings,
    pub(crate) drivers: Vec<Driver>,
    pub(crate) classes: Vec<Class>,
    pub(crate) nodes: Vec<Node>,
    pub(crate) pods: Vec<Pod>,
    /// The pods whose object or process is there.
    pub(crate) live: Vec<PodId>,
    pub(crate) claims: Vec<Claim>,
    pub(crate) volumes: Vec<Volume>,
    /// In order of volume, then node.
    pub(crate) attachments: Vec<Attachment>,
    pub(crate) snapshot_classes: Vec<SnapshotClass>,
    pub(crate) snapshots: Vec<Snapshot>,
    pub(crate) workloads: Vec<Workload>,
    /// Disks on which something was written.
    pub(crate) disks: Vec<Platter>,
    pub(crate) controller: AttachDetach,
    /// Calls under way, with their end and whether chance has a hand in them.
    pub(crate) flights: Vec<Flight>,
    pub(crate) stalls: Vec<Stall>,
    /// When the attach/detach controller has a reason to look, and when it last did.
    pub(crate) pass: Option<Millis>,
    pub(crate) passed: Option<Millis>,
    pub(crate) zones: Zones,
    /// Since when the API server takes no writes.
    pub(crate) unwritable: Option<Millis>,
    /// When a controller leads again.
    pub(crate) lead: Option<Millis>,
    /// Since when the controllers that lead have counted.
    pub(crate) counted: Millis,
    /// Of nodes that are alike, and of nodes that want one volume, the last comes first. Real
    /// clusters leave the order open.
    pub(crate) last_first: bool,
    /// If set, the scheduler ignores scores and derives its choices from this seed.
    pub(crate) placement_seed: Option<u32>,
    pub(crate) quotas: Vec<ResourceQuota>,
    /// Changes of what the scheduler looks at.
    pub(crate) epoch: u64,
}

/// A call to a driver that is under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Flight {
    /// The call.
    pub call: Call,
    /// When it began.
    pub began: Millis,
    /// When it ends.
    pub ends: Millis,
    /// What chance did to it.
    pub fault: Option<Fault>,
}

/// What chance does to a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fault {
    /// It does its work, and nobody hears of it.
    Lost,
    /// It does nothing.
    Failed,
}

pub(crate) type Log = Vec<Event>;

impl World {
    /// A cluster without anything.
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

    /// The moment.
    #[must_use]
    pub fn now(&self) -> Millis {
        self.now
    }

    /// The attach/detach controller.
    #[must_use]
    pub fn attach_detach(&self) -> &AttachDetach {
        &self.controller
    }

    /// The zones with their outlook.
    #[must_use]
    pub fn zones(&self) -> &Zones {
        &self.zones
    }

    /// The value of one of its timings.
    pub(crate) fn takes(&self, timing: impl Fn(&Timings) -> Timing) -> Millis {
        timing(&self.timings).at(self.pace)
    }

    /// Every node, also one that is gone.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &Node)> {
        (0..).map(NodeId).zip(&self.nodes)
    }

    /// Every pod, also one that is gone.
    pub fn pods(&self) -> impl Iterator<Item = (PodId, &Pod)> {
        (0..).map(PodId).zip(&self.pods)
    }

    /// Every claim, also one that is gone.
    pub fn claims(&self) -> impl Iterator<Item = (ClaimId, &Claim)> {
        (0..).map(ClaimId).zip(&self.claims)
    }

    /// Every volume, also one that is gone.
    pub fn volumes(&self) -> impl Iterator<Item = (VolumeId, &Volume)> {
        (0..).map(VolumeId).zip(&self.volumes)
    }

    /// Every snapshot, also one that is gone.
    pub fn snapshots(&self) -> impl Iterator<Item = (SnapshotId, &Snapshot)> {
        (0..).map(SnapshotId).zip(&self.snapshots)
    }

    /// Every workload, also one that is gone.
    pub fn workloads(&self) -> impl Iterator<Item = (WorkloadId, &Workload)> {
        (0..).map(WorkloadId).zip(&self.workloads)
    }

    /// Every VolumeAttachment, in order of volume, then node.
    #[must_use]
    pub fn attachments(&self) -> &[Attachment] {
        &self.attachments
    }

    /// The calls that are under way.
    #[must_use]
    pub fn flights(&self) -> &[Flight] {
        &self.flights
    }

    /// The classes.
    #[must_use]
    pub fn classes(&self) -> &[Class] {
        &self.classes
    }

    /// The CSI drivers.
    #[must_use]
    pub fn drivers(&self) -> &[Driver] {
        &self.drivers
    }

    /// A node; `None` for an id of another world.
    #[must_use]
    pub fn node(&self, id: NodeId) -> Option<&Node> {
        self.nodes.get(id.index())
    }

    /// A pod.
    #[must_use]
    pub fn pod(&self, id: PodId) -> Option<&Pod> {
        self.pods.get(id.index())
    }

    /// A claim.
    #[must_use]
    pub fn claim(&self, id: ClaimId) -> Option<&Claim> {
        self.claims.get(id.index())
    }

    /// A volume.
    #[must_use]
    pub fn volume(&self, id: VolumeId) -> Option<&Volume> {
        self.volumes.get(id.index())
    }

    /// A snapshot.
    #[must_use]
    pub fn snapshot(&self, id: SnapshotId) -> Option<&Snapshot> {
        self.snapshots.get(id.index())
    }

    /// A workload.
    #[must_use]
    pub fn workload(&self, id: WorkloadId) -> Option<&Workload> {
        self.workloads.get(id.index())
    }

    /// The node of a name, also one that is gone.
    #[must_use]
    pub fn node_named(&self, name: &Name) -> Option<NodeId> {
        self.nodes().find(|(_, node)| node.spec.name == *name).map(|(id, _)| id)
    }

    /// The pod of a name that is not gone.
    #[must_use]
    pub fn pod_named(&self, namespace: &Name, name: &Name) -> Option<PodId> {
        let is = |pod: &Pod| !pod.gone && pod.name == *name && pod.spec.namespace == *namespace;
        self.live.iter().copied().find(|id| is(&self.pods[id.index()]))
    }

    /// The claim of a name that is not gone.
    #[must_use]
    pub fn claim_named(&self, namespace: &Name, name: &Name) -> Option<ClaimId> {
        let is =
            |claim: &Claim| !claim.gone && claim.spec.name == *name && claim.spec.namespace == *namespace;
        self.claims().find(|(_, claim)| is(claim)).map(|(id, _)| id)
    }

    /// The snapshot of a name that is not gone.
    #[must_use]
    pub fn snapshot_named(&self, namespace: &Name, name: &Name) -> Option<SnapshotId> {
        let is = |one: &Snapshot| !one.gone && one.spec.name == *name && one.spec.namespace == *namespace;
        self.snapshots().find(|(_, one)| is(one)).map(|(id, _)| id)
    }

    /// The volume of a name that is not gone.
    #[must_use]
    pub fn volume_named(&self, name: &Name) -> Option<VolumeId> {
        let is = |volume: &Volume| volume.spec.name == *name && volume.phase != VolumePhase::Deleted;
        self.volumes().find(|(_, volume)| is(volume)).map(|(id, _)| id)
    }

    /// The workload of a name that is not gone.
    #[must_use]
    pub fn workload_named(&self, namespace: &Name, name: &Name) -> Option<WorkloadId> {
        let is =
            |one: &Workload| !one.gone && one.name() == name && one.spec.template.namespace == *namespace;
        self.workloads().find(|(_, one)| is(one)).map(|(id, _)| id)
    }

    pub(crate) fn driver_named(&self, name: &Name) -> Option<&Driver> {
        self.drivers.iter().find(|driver| driver.name == *name)
    }

    /// The driver of a volume; every volume that came in has one.
    #[must_use]
    pub fn driver_of(&self, volume: VolumeId) -> Option<&Driver> {
        self.driver_named(&self.volume(volume)?.spec.driver)
    }

    /// Whether a volume is attached to nodes at all.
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

    /// The claims of a pod, in its order; a name may lead nowhere.
    pub(crate) fn claims_of<'w>(&'w self, pod: &'w Pod) -> impl Iterator<Item = Option<ClaimId>> + 'w {
        pod.spec.claims.iter().map(|name| self.claim_named(&pod.spec.namespace, name))
    }

    pub(crate) fn attachment(&self, volume: VolumeId, node: NodeId) -> Result<usize, usize> {
        self.attachments.binary_search_by_key(&(volume, node), |one| (one.volume, one.node))
    }

    /// The attachments of a volume.
    pub fn attachments_of(&self, volume: VolumeId) -> impl Iterator<Item = &Attachment> {
        let from = self.attachments.partition_point(|one| one.volume < volume);
        self.attachments[from..].iter().take_while(move |one| one.volume == volume)
    }

    pub(crate) fn tell(&self, log: &mut Log, actor: Actor, what: What, about: About) {
        log.push(Event { at: self.now, actor, what, about });
    }

    /// Something changed that may let a pod be placed.
    pub(crate) fn changed(&mut self) {
        self.epoch += 1;
    }
}

pub(crate) fn refuse<T>(rule: Rule, about: About) -> Result<T, Refusal> {
    Err(Refusal { rule, about })
}
