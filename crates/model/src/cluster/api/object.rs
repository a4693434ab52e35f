//! The objects in the cluster: nodes, pods, PVCs, PVs, VolumeAttachments and workloads. Deleted
//! objects other than VolumeAttachments are kept, so that past events can still refer to them.

use super::id::{ClaimId, ClassId, PodId, VolumeId, WorkloadId};
use super::quantity::Quantity;
use super::rule::Rule;
use super::spec::{ClaimSpec, HOSTNAME, Label, NodeSpec, PodSpec, VolumeSpec, WorkloadSpec, ZONE};
use crate::names::{Name, NodeId};
use crate::time::Millis;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use strum::{IntoStaticStr, VariantNames};

/// A Node object and the machine behind it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    /// The spec with which the node registered.
    pub spec: NodeSpec,
    /// All labels, including those derived from the name and zone.
    pub labels: Vec<Label>,
    /// When the Node object was deleted, which starts the pod garbage collector's timer. That timer
    /// is kept in memory, so a controller restart sets this field to the time of the restart.
    pub removed_at: Option<Millis>,
    /// Whether the machine has power.
    pub powered: bool,
    /// Whether the machine can reach the API server.
    pub connected: bool,
    /// Whether the API server accepts writes, and can therefore record the node's heartbeats.
    pub(crate) api_writable: bool,
    /// Distinguishes machines that register under the same node name.
    pub machine_generation: u32,
    /// When the node's heartbeats stopped.
    pub unreachable_since: Option<Millis>,
    /// When the kubelet resumes its heartbeats after power or the network is restored.
    pub heartbeat_resumes_at: Option<Millis>,
    /// Since when the kubelet has been in sync with the API server.
    pub connected_since: Millis,
    /// Since when the Ready condition has not been True.
    pub not_ready_since: Option<Millis>,
    /// When the node was queued for the `unreachable:NoExecute` taint.
    pub taint_queued_at: Option<Millis>,
    /// When the `unreachable:NoExecute` taint was added, which starts the eviction timers. They are
    /// kept in memory, so a controller restart sets this field to the time of the restart.
    pub no_execute_since: Option<Millis>,
    /// `spec.unschedulable`: no new pods are scheduled to the node.
    pub cordoned: bool,
    /// The effect of the `out-of-service` taint, and when it was added.
    pub out_of_service: Option<(TaintEffect, Millis)>,
    /// `status.volumesInUse`, sorted.
    pub volumes_in_use: Vec<VolumeId>,
    /// `status.volumesAttached`, sorted.
    pub volumes_attached: Vec<VolumeId>,
    /// When the set of volumes in use changed, if the kubelet has not reported the change yet.
    pub status_dirty_since: Option<Millis>,
    /// Since when the attach/detach controller has assumed that a volume is in use although
    /// `status.volumesInUse` does not list it. The kubelet's next status report corrects this.
    pub in_use_mismatch_since: Option<Millis>,
    /// The pods that are bound to the node or for which the scheduler has selected it, and the
    /// removed pods that still run or have mounts on its machine.
    pub pods: Vec<PodId>,
}

/// The effect of a taint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TaintEffect {
    /// Pods that do not tolerate the taint are evicted.
    NoExecute,
    /// Pods that do not tolerate the taint are not scheduled to the node.
    NoSchedule,
}

impl Node {
    /// Returns `true` if the machine has power and a network, whatever the API server knows of it.
    #[must_use]
    pub fn is_up(&self) -> bool {
        self.powered && self.connected
    }

    /// Returns `true` if the kubelet is running and connected to the API server, whether or not the
    /// Node object exists.
    #[must_use]
    pub fn is_reachable(&self) -> bool {
        self.is_up() && self.api_writable && self.heartbeat_resumes_at.is_none()
    }

    /// Returns `true` if the Node object exists and is Ready.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.removed_at.is_none() && self.not_ready_since.is_none()
    }
}

/// A Pod object and the process behind it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pod {
    /// The pod's spec.
    pub spec: Arc<PodSpec>,
    /// The pod's name.
    pub name: Name,
    /// The workload that owns the pod.
    pub owner: Option<Owner>,
    /// The deleted StatefulSet that orphaned the pod. A new StatefulSet with that name adopts it.
    pub(crate) orphaned_by: Option<Name>,
    /// `spec.nodeName`, and when it was set.
    pub node: Option<(NodeId, Millis)>,
    /// The node that the scheduler selected, while the pod's volumes are being provisioned.
    pub selected_node: Option<NodeId>,
    /// The phase as recorded in the API.
    pub phase: PodPhase,
    /// The Ready condition.
    pub ready: bool,
    /// Whether the containers are ready while the process runs. The model does not run them, so
    /// this is true unless a command says otherwise.
    pub containers_ready: bool,
    /// The PVs that none of its containers can write to, as last reported by a command.
    pub unwritten_volumes: Vec<VolumeId>,
    /// When deletion was requested: `deletionTimestamp` minus `deletionGracePeriodSeconds`.
    pub deletion_requested_at: Option<Millis>,
    /// Whether the Pod object has been removed from the API.
    pub removed: bool,
    /// The PVs of the pod's PVCs, once all are bound.
    pub volumes: Option<Vec<VolumeId>>,
    /// Whether the pod is in the attach/detach controller's desired state of the world.
    pub(crate) in_desired_state: bool,
    /// Whether the process is running, regardless of the status in the API.
    pub process_running: bool,
    /// When the pod's volumes were mounted, or `None` if they are not mounted. When the container
    /// exits, this is set to the time of the exit, from which the unmount delay is measured.
    pub mounted_at: Option<Millis>,
    /// When the pod started running.
    pub running_since: Option<Millis>,
    /// Why the pod is unschedulable: each reason, with the number of nodes that it excludes.
    pub unschedulable: Vec<(Rule, u32)>,
    /// The number of Multi-Attach events reported for the pod.
    pub multi_attach_events: u32,
    /// When the last Multi-Attach event was reported.
    pub last_multi_attach_at: Option<Millis>,
    /// The value of `World::generation` at the last scheduling attempt. That counter increases with
    /// every change that may make a pod schedulable, which triggers another attempt.
    pub(crate) last_attempt_generation: u64,
}

/// A pod's reference to the workload that owns it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Owner {
    /// The workload.
    pub workload: WorkloadId,
    /// The revision of the pod template.
    pub revision: u32,
    /// The pod's ordinal in a StatefulSet.
    pub ordinal: u32,
}

/// The phase of a pod. A Terminating pod on an unreachable node keeps its last phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PodPhase {
    /// No container has been reported as running yet.
    Pending,
    /// The containers were last reported as running.
    Running,
    /// The containers were reported as stopped, and the volumes are being unmounted.
    Stopped,
    /// The containers exited successfully on their own.
    Succeeded,
    /// The containers exited with an error on their own.
    Failed,
}

impl Pod {
    /// Returns `true` if the attach/detach controller keeps the pod's volumes attached: the pod is
    /// scheduled and not terminated. A pod is terminated if it has finished, or if it is deleted
    /// and no container was last reported as running.
    ///
    /// Source: Kubernetes `pkg/volume/util/util.go`, `IsPodTerminated`.
    #[must_use]
    pub fn needs_volumes(&self) -> bool {
        let terminated = self.is_finished_or_removed()
            || (self.deletion_requested_at.is_some() && self.phase != PodPhase::Running);
        !terminated && self.node.is_some()
    }

    /// Returns the Ready condition that a connected kubelet reports.
    pub(crate) const fn is_serving(&self) -> bool {
        self.process_running && self.containers_ready && self.is_active()
    }

    /// Returns `true` if the pod has Succeeded or Failed.
    #[must_use]
    pub const fn is_finished(&self) -> bool {
        matches!(self.phase, PodPhase::Succeeded | PodPhase::Failed)
    }

    /// Returns `true` if the scheduler no longer counts the pod.
    pub(crate) const fn is_finished_or_removed(&self) -> bool {
        self.removed || self.is_finished()
    }

    /// Returns `true` if the pod is neither Terminating nor removed, so that it counts toward its
    /// workload's replicas.
    #[must_use]
    pub const fn is_active(&self) -> bool {
        !self.removed && self.deletion_requested_at.is_none()
    }

    /// Returns the node to which the pod is bound.
    #[must_use]
    pub fn node_id(&self) -> Option<NodeId> {
        self.node.map(|(node, _)| node)
    }

    /// Returns `true` if neither the Pod object nor its process or mounts remain.
    pub(crate) fn is_fully_removed(&self) -> bool {
        self.removed && !self.process_running && self.mounted_at.is_none()
    }
}

/// A PersistentVolumeClaim.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Claim {
    /// The PVC's spec.
    pub spec: ClaimSpec,
    /// The StorageClass, if one with the requested name exists.
    pub class: Option<ClassId>,
    /// The PV that `spec.volumeName` currently refers to.
    pub volume: Option<VolumeId>,
    /// Whether the PVC is bound.
    pub bound: bool,
    /// Whether the bound PV no longer refers back to this PVC.
    pub(crate) claim_ref_mismatch: bool,
    /// `status.capacity`, once the PVC is bound.
    pub capacity: Option<Quantity>,
    /// Since when the backing volume has been expanded but its filesystem has not (the
    /// FileSystemResizePending condition).
    pub fs_resize_pending_since: Option<Millis>,
    /// `volume.kubernetes.io/selected-node`
    pub selected_node: Option<NodeId>,
    /// The driver call that is in flight or waiting to be retried.
    pub driver_call: Option<DriverCall>,
    /// The last reported reason why the PVC is not bound or not expanded.
    pub last_error: Option<Rule>,
    /// When the PV controller next syncs the PVC after a change.
    pub(crate) next_sync_at: Option<Millis>,
    /// `deletionTimestamp`
    pub deletion_requested_at: Option<Millis>,
    /// The pod in its `ownerReferences`, with which it is garbage-collected.
    pub(crate) owning_pod: Option<PodId>,
    /// The workload in its `ownerReferences`, with which it is garbage-collected.
    pub(crate) owning_workload: Option<WorkloadId>,
    /// Whether the PVC has been removed from the API.
    pub removed: bool,
}

/// The state of a call to a CSI driver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DriverCall {
    /// The call is in flight and returns at this time.
    InFlight(Millis),
    /// The call failed and is retried at this time. The number counts the failures so far.
    Backoff(Millis, u32),
}

/// A PersistentVolume and its backing volume.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Volume {
    /// The PV's spec.
    pub spec: VolumeSpec,
    /// The PVC that `spec.claimRef.uid` refers to.
    pub claim: Option<ClaimId>,
    /// `deletionTimestamp`
    pub deletion_requested_at: Option<Millis>,
    /// The PV's phase.
    pub phase: VolumePhase,
    /// Why the PV has not been deleted although it should be.
    pub delete_blocker: Option<Rule>,
    /// The periods in which pods could write to the disk through any PV, sorted by start time.
    pub writes: Vec<WriteSession>,
    /// Since when the provisioner has been failing to delete the volume.
    pub delete_failing_since: Option<Millis>,
    /// When the provisioner retries the deletion, once the cause of its failures is gone.
    pub delete_retry_at: Option<Millis>,
    /// Whether the PV was force deleted by removing its finalizers. Its volume may then still be
    /// attached.
    pub force_deleted: bool,
}

/// The phase of a PV.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VolumePhase {
    /// The PV is not bound to a PVC.
    Available,
    /// The PV is bound to a PVC.
    Bound,
    /// The PVC has been deleted.
    Released,
    /// The PVC has been deleted, and reclaiming the PV failed.
    Failed,
    /// The PV has been deleted.
    Deleted,
}

/// A period during which a pod's process could write to a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct WriteSession {
    /// The writer.
    pub pod: PodId,
    /// The node on which the pod ran.
    pub node: NodeId,
    /// When the pod started writing.
    pub start: Millis,
    /// When the pod stopped writing, or `None` if it is still writing.
    pub end: Option<Millis>,
    /// Whether the node wrote to a block device itself, and not through a file server.
    pub on_block_device: bool,
    /// Whether the volume was detached while the pod was writing.
    pub interrupted: bool,
}

/// A VolumeAttachment: the intent to attach a volume to a node, and its status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct VolumeAttachment {
    /// The volume.
    pub volume: VolumeId,
    /// The node.
    pub node: NodeId,
    /// The generation of the machine to which the backing volume is attached.
    pub machine_generation: u32,
    /// `status.attached`
    pub attached: bool,
    /// Whether `deletionTimestamp` is set.
    pub deleting: bool,
    /// Whether the volume is really attached in the storage backend, regardless of the status.
    pub attached_in_backend: bool,
    /// Why the last attach or detach call failed.
    pub last_error: Option<Rule>,
}

/// A Deployment or a StatefulSet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Workload {
    /// The workload's spec.
    pub spec: WorkloadSpec,
    /// The current pod template.
    pub template: Arc<PodSpec>,
    /// The revision of the current pod template.
    pub revision: u32,
    /// `status.currentRevision` of a StatefulSet: the revision that it last rolled out completely.
    pub current_revision: u32,
    /// The ReplicaSets of a Deployment, sorted by revision.
    pub replica_sets: Vec<ReplicaSet>,
    /// The templates of other revisions, oldest first. A revision that is not listed uses the
    /// current template.
    pub old_templates: Vec<(u32, Arc<PodSpec>)>,
    /// The number of pods created so far, used to generate pod names.
    pub pods_created: u32,
    /// Set while a StatefulSet still waits for a PVC that is already gone.
    pub(crate) missed_deletion: Option<MissedDeletion>,
    /// The pods that have not been removed, sorted by ordinal.
    pub pods: Vec<PodId>,
    /// Whether the workload has been deleted.
    pub removed: bool,
}

/// A ReplicaSet, which manages the pods of one revision of a Deployment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ReplicaSet {
    /// The revision of the pod template.
    pub revision: u32,
    /// The desired number of pods. Deleted pods are replaced.
    pub replicas: u32,
}

impl Workload {
    /// Returns the template from which pods of a revision are created.
    #[must_use]
    pub fn template_of(&self, revision: u32) -> &Arc<PodSpec> {
        let old = self.old_templates.iter().find(|(old, _)| *old == revision);
        old.map_or(&self.template, |(_, template)| template)
    }

    /// Returns the revision at which a StatefulSet creates the pod with this ordinal.
    pub(crate) fn revision_for(&self, ordinal: u32) -> u32 {
        if ordinal < self.spec.stateful_set_policy.first_updated_ordinal() {
            self.current_revision
        } else {
            self.revision
        }
    }

    /// Makes `revision` the current one, and keeps the previous template for its remaining pods.
    pub(crate) fn switch_to(&mut self, revision: u32, template: Arc<PodSpec>) {
        self.old_templates.retain(|(old, _)| *old != revision);
        self.spec.template = (*template).clone();
        let previous = core::mem::replace(&mut self.template, template);
        self.old_templates.push((self.revision, previous));
        self.revision = revision;
    }

    /// Returns the prefix of the names of the workload's pods, such as `web-`.
    pub(crate) fn pod_name_prefix(&self) -> String {
        [self.name().as_str(), "-"].concat()
    }

    /// Returns the name of the StatefulSet pod with this ordinal, such as `web-0`.
    pub(crate) fn replica_name(&self, ordinal: u32) -> Name {
        Name::numbered(&self.pod_name_prefix(), ordinal as usize)
    }

    /// Returns the workload's name.
    #[must_use]
    pub fn name(&self) -> &Name {
        &self.spec.template.name
    }
}

/// A PVC deletion that the StatefulSet controller has not noticed. The controller does not watch
/// PVCs, so it creates the waiting pod only after another change triggers a sync.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MissedDeletion {
    pub(crate) claim: ClaimId,
    pub(crate) sync_triggers: SyncTriggers,
}

/// The state whose changes make the StatefulSet controller sync a StatefulSet again. Scaling also
/// triggers a sync, but is not recorded here.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct SyncTriggers {
    pub(crate) controller_start: Millis,
    pub(crate) revision: u32,
    pub(crate) pods: Vec<ReplicaStatus>,
}

/// The part of a pod's status that its StatefulSet reacts to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ReplicaStatus {
    pub(crate) pod: PodId,
    pub(crate) ready: bool,
    pub(crate) active: bool,
}

impl Claim {
    /// Returns `true` if the PVC is Pending, Lost or Terminating.
    pub(crate) fn needs_sync(&self) -> bool {
        !self.removed
            && (!self.bound || self.deletion_requested_at.is_some() || self.claim_ref_mismatch)
    }

    /// Returns `true` if `spec.resources` requests more than `status.capacity`.
    #[must_use]
    pub fn needs_expansion(&self) -> bool {
        self.bound
            && !self.removed
            && self
                .capacity
                .as_ref()
                .is_some_and(|capacity| *capacity < self.spec.size)
    }

    /// Returns the condition of an expansion in progress.
    #[must_use]
    pub fn resize_condition(&self) -> Option<ResizeCondition> {
        if !self.needs_expansion() {
            None
        } else if self.fs_resize_pending_since.is_some() {
            Some(ResizeCondition::FileSystemResizePending)
        } else if self.last_error.is_some() {
            Some(ResizeCondition::ControllerResizeError)
        } else {
            self.driver_call.map(|_| ResizeCondition::Resizing)
        }
    }
}

/// A condition of a PVC that is being expanded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr, VariantNames)]
pub enum ResizeCondition {
    /// The driver is expanding the volume.
    Resizing,
    /// The driver failed to expand the volume.
    ControllerResizeError,
    /// The filesystem still has to be expanded on the node.
    FileSystemResizePending,
}

impl ResizeCondition {
    /// Returns the condition's `type`.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl Node {
    pub(crate) fn new(spec: NodeSpec) -> Node {
        let mut labels = spec.labels.clone();
        let mut add = |key: &str, value: &str| {
            if Label::find(&labels, key).is_none() {
                labels.push(Label::new(key, value));
            }
        };
        add(HOSTNAME, spec.name.as_str());
        if let Some(zone) = &spec.zone {
            add(ZONE, zone.as_str());
        }
        Node {
            spec,
            labels,
            removed_at: None,
            powered: true,
            connected: true,
            api_writable: true,
            machine_generation: 0,
            unreachable_since: None,
            heartbeat_resumes_at: None,
            connected_since: Millis::ZERO,
            not_ready_since: None,
            taint_queued_at: None,
            no_execute_since: None,
            cordoned: false,
            out_of_service: None,
            volumes_in_use: Vec::new(),
            volumes_attached: Vec::new(),
            status_dirty_since: None,
            in_use_mismatch_since: None,
            pods: Vec::new(),
        }
    }
}

impl Volume {
    /// Creates a PV in the Available phase. It may be reserved for a PVC.
    #[must_use]
    pub fn new(spec: VolumeSpec) -> Volume {
        Volume {
            spec,
            claim: None,
            deletion_requested_at: None,
            phase: VolumePhase::Available,
            delete_blocker: None,
            writes: Vec::new(),
            delete_failing_since: None,
            delete_retry_at: None,
            force_deleted: false,
        }
    }

    /// Returns `true` if the PV has not been deleted.
    #[must_use]
    pub fn exists(&self) -> bool {
        self.phase != VolumePhase::Deleted
    }
}
