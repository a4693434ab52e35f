//! The state of the simulated cluster, and lookups of its objects.

use super::attach::AttachDetachController;
use super::disk::DiskContents;
use super::index::{Index, Table};
use super::quota::TrackedQuota;
use super::stall::Stall;
use super::zones::Zones;
use crate::cluster::api::access_modes::AccessModes;
use crate::cluster::api::call::AttachOperation;
use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{Event, EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, ClassId, PodId, VolumeId, WorkloadId};
use crate::cluster::api::object::{Claim, Node, Pod, Volume, VolumeAttachment, Workload};
use crate::cluster::api::placement::Placement;
use crate::cluster::api::rule::{Rejection, Rule};
use crate::cluster::api::spec::{ClaimSpec, CsiDriver, StorageClass};
use crate::cluster::api::timings::Timings;
use crate::names::{Name, NodeId};
use crate::time::{Millis, Timing, TimingCase};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The state of a simulated cluster at one instant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct World {
    pub(crate) now: Millis,
    /// Selects which value of each range in `timings` the simulation uses.
    pub(crate) timing_case: TimingCase,
    pub(crate) timings: Timings,
    pub(crate) drivers: Vec<CsiDriver>,
    pub(crate) classes: Vec<StorageClass>,
    pub(crate) nodes: Vec<Node>,
    pub(crate) pods: Vec<Pod>,
    /// The pods that still exist in the API, or that still have a process or mounts on a node.
    pub(crate) live_pods: Vec<PodId>,
    pub(crate) claims: Vec<Claim>,
    pub(crate) volumes: Vec<Volume>,
    /// Sorted by volume and then node.
    pub(crate) attachments: Vec<VolumeAttachment>,
    pub(crate) workloads: Vec<Workload>,
    /// Lookup tables for nodes, pods, PVCs, PVs and workloads. To keep the tables complete, add
    /// these objects only with [`World::put_node`], [`World::push_pod`] and the other methods in
    /// `index.rs`.
    pub(crate) index: Index,
    /// The contents of the backing volumes that have been written to.
    pub(crate) disks: Vec<DiskContents>,
    pub(crate) attach_detach: AttachDetachController,
    /// The attach and detach calls in flight.
    pub(crate) in_flight_calls: Vec<InFlightCall>,
    /// The operations that keep failing until their cause is fixed.
    pub(crate) stalls: Vec<Stall>,
    /// When the attach/detach controller next needs to reconcile.
    pub(crate) reconcile_requested_at: Option<Millis>,
    pub(crate) last_reconcile_at: Option<Millis>,
    pub(crate) zones: Zones,
    /// When the API server stopped accepting writes.
    pub(crate) api_outage_since: Option<Millis>,
    /// When the controllers will have a leader again.
    pub(crate) next_leader_at: Option<Millis>,
    /// When the current leader was elected. A change of leader resets all in-memory timers.
    pub(crate) leader_since: Millis,
    /// Whether the last node wins among equally ranked nodes, or among nodes that need the same
    /// volume. Real clusters leave this order unspecified.
    pub(crate) reverse_tie_break: bool,
    pub(crate) placement: Placement,
    pub(crate) quotas: Vec<TrackedQuota>,
    /// Incremented whenever something changes that can affect scheduling.
    pub(crate) generation: u64,
}

/// An attach or detach call in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct InFlightCall {
    /// The call.
    pub call: AttachOperation,
    /// When the call started.
    pub started_at: Millis,
    /// When the call returns.
    pub ends_at: Millis,
    /// The fault injected into the call, if any.
    pub fault: Option<CallFault>,
}

/// A fault injected into a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CallFault {
    /// The call takes effect, but its response is lost.
    ResponseLost,
    /// The call fails without any effect.
    Failed,
}

/// The events that a command has produced so far.
pub(crate) type EventLog = Vec<Event>;

impl World {
    /// Creates an empty cluster.
    pub(crate) fn empty(
        timing_case: TimingCase,
        timings: Timings,
        disable_force_detach: bool,
    ) -> World {
        World {
            now: Millis::ZERO,
            timing_case,
            timings,
            drivers: Vec::new(),
            classes: Vec::new(),
            nodes: Vec::new(),
            pods: Vec::new(),
            live_pods: Vec::new(),
            claims: Vec::new(),
            volumes: Vec::new(),
            attachments: Vec::new(),
            workloads: Vec::new(),
            index: Index::default(),
            disks: Vec::new(),
            attach_detach: AttachDetachController::new(disable_force_detach),
            in_flight_calls: Vec::new(),
            stalls: Vec::new(),
            reconcile_requested_at: None,
            last_reconcile_at: None,
            zones: Zones::default(),
            api_outage_since: None,
            next_leader_at: None,
            leader_since: Millis::ZERO,
            reverse_tie_break: false,
            placement: Placement::Scored,
            quotas: Vec::new(),
            generation: 1,
        }
    }

    /// Returns the current simulated time.
    #[must_use]
    pub fn now(&self) -> Millis {
        self.now
    }

    /// Sets how nodes and zones are chosen from now on.
    pub fn set_placement(&mut self, placement: Placement) {
        self.placement = placement;
    }

    /// Changes the `external_workload` of a pod, if it exists.
    pub fn set_external_workload(&mut self, id: PodId, workload: Option<u32>) {
        if let Some(pod) = self.pods.get_mut(id.index()) {
            let spec = Arc::make_mut(&mut pod.spec);
            Arc::make_mut(&mut spec.scheduling).external_workload = workload;
        }
    }

    /// Adds a CSI driver, or replaces the driver with the same name. A replacement must not change
    /// `attach_required` while a pod uses one of the driver's volumes.
    pub fn install_driver(&mut self, driver: CsiDriver) {
        match self.drivers.iter_mut().find(|old| old.name == driver.name) {
            Some(old) => *old = driver,
            None => self.drivers.push(driver),
        }
    }

    /// Returns the attach/detach controller.
    #[must_use]
    pub fn attach_detach(&self) -> &AttachDetachController {
        &self.attach_detach
    }

    /// Returns the state of each zone.
    #[must_use]
    pub fn zones(&self) -> &Zones {
        &self.zones
    }

    /// Returns the duration of an operation with this cluster's timing.
    pub(crate) fn duration_of(&self, timing: impl Fn(&Timings) -> Timing) -> Millis {
        timing(&self.timings).at(self.timing_case)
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

    /// Returns all workloads, including deleted ones.
    pub fn workloads(&self) -> impl Iterator<Item = (WorkloadId, &Workload)> {
        (0..).map(WorkloadId).zip(&self.workloads)
    }

    /// Returns all VolumeAttachments, sorted by volume and then node.
    #[must_use]
    pub fn attachments(&self) -> &[VolumeAttachment] {
        &self.attachments
    }

    /// Returns the attach and detach calls in flight.
    #[must_use]
    pub fn in_flight_calls(&self) -> &[InFlightCall] {
        &self.in_flight_calls
    }

    /// Returns the StorageClasses.
    #[must_use]
    pub fn classes(&self) -> &[StorageClass] {
        &self.classes
    }

    /// Returns the CSI drivers.
    #[must_use]
    pub fn drivers(&self) -> &[CsiDriver] {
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

    /// Returns the workload with this ID.
    #[must_use]
    pub fn workload(&self, id: WorkloadId) -> Option<&Workload> {
        self.workloads.get(id.index())
    }

    /// Returns the node with this name, even if it has been deleted.
    #[must_use]
    pub fn node_named(&self, name: &Name) -> Option<NodeId> {
        let mut candidates = self.index.named(Table::NodesByName, &[name]).map(NodeId);
        candidates.find(|id| self.nodes[id.index()].spec.name == *name)
    }

    /// Returns the existing pod with this name.
    #[must_use]
    pub fn pod_named(&self, namespace: &Name, name: &Name) -> Option<PodId> {
        let is_match =
            |pod: &Pod| !pod.removed && pod.name == *name && pod.spec.namespace == *namespace;
        let candidates = self.index.named(Table::PodsByName, &[namespace, name]);
        candidates
            .map(PodId)
            .find(|id| is_match(&self.pods[id.index()]))
    }

    /// Returns the existing PVC with this name.
    #[must_use]
    pub fn claim_named(&self, namespace: &Name, name: &Name) -> Option<ClaimId> {
        let is_match = |claim: &Claim| {
            !claim.removed && claim.spec.name == *name && claim.spec.namespace == *namespace
        };
        let candidates = self.index.named(Table::ClaimsByName, &[namespace, name]);
        candidates
            .map(ClaimId)
            .find(|id| is_match(&self.claims[id.index()]))
    }

    /// Returns the existing PV with this name.
    #[must_use]
    pub fn volume_named(&self, name: &Name) -> Option<VolumeId> {
        let is_match = |volume: &Volume| volume.spec.name == *name && volume.exists();
        let candidates = self.index.named(Table::VolumesByName, &[name]);
        candidates
            .map(VolumeId)
            .find(|id| is_match(&self.volumes[id.index()]))
    }

    /// Returns the existing workload with this name.
    #[must_use]
    pub fn workload_named(&self, namespace: &Name, name: &Name) -> Option<WorkloadId> {
        let is_match = |workload: &Workload| {
            !workload.removed
                && workload.name() == name
                && workload.spec.template.namespace == *namespace
        };
        let candidates = self.index.named(Table::WorkloadsByName, &[namespace, name]);
        candidates
            .map(WorkloadId)
            .find(|id| is_match(&self.workloads[id.index()]))
    }

    /// Returns the existing pods that refer to the PVC with this name.
    pub(crate) fn pods_with_claim<'w>(
        &'w self,
        namespace: &'w Name,
        name: &'w Name,
    ) -> impl Iterator<Item = PodId> + 'w {
        let candidates = self.index.named(Table::PodsByClaim, &[namespace, name]);
        candidates.map(PodId).filter(move |id| {
            let pod = &self.pods[id.index()];
            !pod.removed && pod.spec.namespace == *namespace && pod.spec.claims.contains(name)
        })
    }

    pub(crate) fn driver_named(&self, name: &Name) -> Option<&CsiDriver> {
        self.drivers.iter().find(|driver| driver.name == *name)
    }

    /// Returns the driver of a PV. Every PV that was added to the cluster has one.
    #[must_use]
    pub fn driver_of(&self, volume: VolumeId) -> Option<&CsiDriver> {
        self.driver_named(&self.volume(volume)?.spec.driver)
    }

    /// Returns `true` if the volume's driver requires attaching.
    pub(crate) fn is_attachable(&self, volume: VolumeId) -> bool {
        self.driver_of(volume)
            .is_some_and(|driver| driver.attach_required)
    }

    pub(crate) fn access_modes_of(&self, volume: VolumeId) -> AccessModes {
        self.volumes[volume.index()].spec.access_modes
    }

    pub(crate) fn class_of(&self, claim: &Claim) -> Option<&StorageClass> {
        self.classes.get(claim.class?.index())
    }

    /// Creates an unbound PVC without adding it to the cluster.
    pub(crate) fn new_claim(&self, spec: ClaimSpec) -> Claim {
        let class = self.class_named(spec.class.as_ref());
        Claim {
            spec,
            class,
            volume: None,
            bound: false,
            claim_ref_mismatch: false,
            capacity: None,
            fs_resize_pending_since: None,
            selected_node: None,
            driver_call: None,
            last_error: None,
            next_sync_at: None,
            deletion_requested_at: None,
            owning_pod: None,
            owning_workload: None,
            removed: false,
        }
    }

    pub(crate) fn class_named(&self, name: Option<&Name>) -> Option<ClassId> {
        let index = self
            .classes
            .iter()
            .position(|class| Some(&class.name) == name)?;
        Some(ClassId(index as u32))
    }

    /// Returns the PVCs of a pod in order, with `None` for those that do not exist.
    pub(crate) fn claims_of<'w>(
        &'w self,
        pod: &'w Pod,
    ) -> impl Iterator<Item = Option<ClaimId>> + 'w {
        pod.spec
            .claims
            .iter()
            .map(|name| self.claim_named(&pod.spec.namespace, name))
    }

    /// Returns the index of a VolumeAttachment, or the index at which to insert it.
    pub(crate) fn attachment_index(&self, volume: VolumeId, node: NodeId) -> Result<usize, usize> {
        self.attachments
            .binary_search_by_key(&(volume, node), |attachment| {
                (attachment.volume, attachment.node)
            })
    }

    /// Returns the VolumeAttachments of a PV.
    pub fn attachments_of(&self, volume: VolumeId) -> impl Iterator<Item = &VolumeAttachment> {
        let start = self
            .attachments
            .partition_point(|attachment| attachment.volume < volume);
        self.attachments[start..]
            .iter()
            .take_while(move |attachment| attachment.volume == volume)
    }

    pub(crate) fn record_event(
        &self,
        log: &mut EventLog,
        actor: Actor,
        kind: EventKind,
        refs: ObjectRefs,
    ) {
        log.push(Event {
            at: self.now,
            actor,
            kind,
            refs,
        });
    }

    /// Records a change that may make a pending pod schedulable.
    pub(crate) fn bump_generation(&mut self) {
        self.generation += 1;
    }
}

/// Returns the error with which `rule` rejects a command.
pub(crate) fn reject<T>(rule: Rule, refs: ObjectRefs) -> Result<T, Rejection> {
    Err(Rejection { rule, refs })
}
