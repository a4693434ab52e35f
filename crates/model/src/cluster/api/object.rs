//! The objects in the cluster: nodes, pods, PVCs, PVs, VolumeAttachments and workloads. Deleted
//! objects are kept, so that past events can still refer to them.

use super::id::{ClaimId, ClassId, PodId, VolumeId, WorkloadId};
use super::quantity::Quantity;
use super::rule::Rule;
use super::spec::{ClaimSpec, HOSTNAME, Label, NodeSpec, PodSpec, VolumeSpec, WorkloadSpec, ZONE};
use crate::place::{Name, NodeId};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;
use strum::IntoStaticStr;

/// A Node object and the machine behind it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    /// The spec with which the node registered.
    pub spec: NodeSpec,
    /// All labels, including those derived from the name and zone.
    pub labels: Vec<Label>,
    /// When the Node object was deleted.
    pub gone: Option<Millis>,
    /// Whether the machine has power.
    pub powered: bool,
    /// Whether the machine can reach the API server.
    pub connected: bool,
    /// Whether the API server accepts writes, and can therefore record the node's heartbeats.
    pub(crate) served: bool,
    /// Distinguishes machines that register under the same node name.
    pub machine: u32,
    /// When the node's heartbeats stopped.
    pub silent: Option<Millis>,
    /// When the kubelet resumes its heartbeats after power or the network is restored.
    pub answers: Option<Millis>,
    /// Since when the kubelet has been in sync with the API server.
    pub heard: Millis,
    /// Since when the Ready condition has not been True.
    pub not_ready: Option<Millis>,
    /// When the node was queued for the `unreachable:NoExecute` taint.
    pub queued: Option<Millis>,
    /// When the `unreachable:NoExecute` taint was added.
    pub no_execute: Option<Millis>,
    /// `spec.unschedulable`: no new pods are scheduled to the node.
    pub cordoned: bool,
    /// The effect of the `out-of-service` taint, and when it was added.
    pub out_of_service: Option<(Effect, Millis)>,
    /// `status.volumesInUse`, sorted.
    pub in_use: Vec<VolumeId>,
    /// `status.volumesAttached`, sorted.
    pub attached: Vec<VolumeId>,
    /// Since when the kubelet has had a changed list of volumes in use to report.
    pub unreported: Option<Millis>,
    /// Since when the attach/detach controller has assumed that a volume is in use although the
    /// node does not list it.
    pub doubted: Option<Millis>,
    /// The pods that are bound to the node, and those whose process still runs on its machine.
    pub pods: Vec<PodId>,
}

/// The effect of a taint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Effect {
    /// Pods that do not tolerate the taint are evicted.
    NoExecute,
    /// Pods that do not tolerate the taint are not scheduled to the node.
    NoSchedule,
}

impl Node {
    /// Returns `true` if the kubelet is running and connected to the API server, whether or not the
    /// Node object exists.
    #[must_use]
    pub fn answering(&self) -> bool {
        self.powered && self.connected && self.served && self.answers.is_none()
    }

    /// Returns `true` if the Node object exists and is Ready.
    #[must_use]
    pub fn ready(&self) -> bool {
        self.gone.is_none() && self.not_ready.is_none()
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
    pub(crate) left_by: Option<Name>,
    /// `spec.nodeName`, and when it was set.
    pub node: Option<(NodeId, Millis)>,
    /// The node that the scheduler selected, while the pod's volumes are being provisioned.
    pub chosen: Option<NodeId>,
    /// The phase as recorded in the API.
    pub phase: PodPhase,
    /// The Ready condition.
    pub ready: bool,
    /// `deletionTimestamp`
    pub deleted: Option<Millis>,
    /// Whether the Pod object has been removed from the API.
    pub gone: bool,
    /// The PVs of the pod's PVCs, once all are bound.
    pub volumes: Option<Vec<VolumeId>>,
    /// Whether the pod is in the attach/detach controller's desired state of the world.
    pub(crate) wished: bool,
    /// Whether the process is running, regardless of the status in the API.
    pub alive: bool,
    /// Set while the pod's volumes are mounted: when they were mounted, or when the container
    /// exited.
    pub mounted: Option<Millis>,
    /// When the pod started running.
    pub running_since: Option<Millis>,
    /// Why the pod is unschedulable: each reason, with the number of nodes that it excludes.
    pub unschedulable: Vec<(Rule, u32)>,
    /// The number of Multi-Attach events reported for the pod.
    pub multi_attach: u32,
    /// When the last Multi-Attach event was reported.
    pub multi_attach_at: Option<Millis>,
    /// When the scheduler missed an event that would have made the pod schedulable.
    pub missed: Option<Millis>,
    /// The generation of the cluster state at the last scheduling attempt.
    pub(crate) tried: u64,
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

impl Volume {
    /// Returns `true` if the PV has not been deleted.
    #[must_use]
    pub fn exists(&self) -> bool {
        self.phase != VolumePhase::Deleted
    }
}

impl Pod {
    /// Returns `true` if the attach/detach controller keeps the pod's volumes attached: the pod is
    /// scheduled and not terminated. A pod is terminated if it has finished, or if it is deleted
    /// and no container was last reported as running.
    ///
    /// Source: Kubernetes `pkg/volume/util/util.go`, `IsPodTerminated`.
    #[must_use]
    pub fn wants_volumes(&self) -> bool {
        let ended = self.ended() || self.deleted.is_some() && self.phase != PodPhase::Running;
        !ended && self.node.is_some()
    }

    /// Returns `true` if the pod has Succeeded or Failed.
    #[must_use]
    pub const fn finished(&self) -> bool {
        matches!(self.phase, PodPhase::Succeeded | PodPhase::Failed)
    }

    /// Returns `true` if the scheduler no longer counts the pod.
    pub(crate) const fn ended(&self) -> bool {
        self.gone || self.finished()
    }

    /// Returns `true` if the pod is neither Terminating nor removed, so that it counts toward its
    /// workload's replicas.
    #[must_use]
    pub const fn active(&self) -> bool {
        !self.gone && self.deleted.is_none()
    }

    /// Returns the node to which the pod is bound.
    #[must_use]
    pub fn on(&self) -> Option<NodeId> {
        self.node.map(|(node, _)| node)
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
    pub(crate) astray: bool,
    /// `status.capacity`, once the PVC is bound.
    pub capacity: Option<Quantity>,
    /// Since when the backing volume has been expanded but its filesystem has not (the
    /// FileSystemResizePending condition).
    pub node_resize: Option<Millis>,
    /// `volume.kubernetes.io/selected-node`
    pub selected: Option<NodeId>,
    /// The driver call that is in flight or waiting to be retried.
    pub work: Option<Work>,
    /// The driver's last provisioning or expansion error.
    pub refused: Option<Rule>,
    /// When the PV controller next syncs the PVC after a change.
    pub(crate) looks: Option<Millis>,
    /// Whether the event that the PVC is waiting has been reported.
    pub(crate) told: bool,
    /// `deletionTimestamp`
    pub deleted: Option<Millis>,
    /// The pod in its `ownerReferences`, with which it is garbage-collected.
    pub(crate) goes_with: Option<PodId>,
    /// The workload in its `ownerReferences`, with which it is garbage-collected.
    pub(crate) owning_workload: Option<WorkloadId>,
    /// Whether the PVC has been removed from the API.
    pub gone: bool,
}

/// The state of a call to a CSI driver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Work {
    /// The call is in flight and returns at this time.
    Asked(Millis),
    /// The call failed and is retried at this time. The number counts the failures so far.
    Again(Millis, u32),
}

/// A PersistentVolume and its backing volume.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Volume {
    /// The PV's spec.
    pub spec: VolumeSpec,
    /// The uid in its `claimRef`.
    pub claim: Option<ClaimId>,
    /// `deletionTimestamp`
    pub deleted: Option<Millis>,
    /// The PV's phase.
    pub phase: VolumePhase,
    /// Why the PV has not been deleted although it should be.
    pub refused: Option<Rule>,
    /// The periods in which pods could write to the volume, sorted by start time.
    pub writes: Vec<Session>,
    /// Since when the provisioner has been failing to delete it.
    pub delete_failing_since: Option<Millis>,
    /// When the provisioner retries, once the cause of those failures is gone.
    pub delete_retry: Option<Millis>,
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
pub struct Session {
    /// The writer.
    pub pod: PodId,
    /// The node on which the pod ran.
    pub node: NodeId,
    /// When the pod started writing.
    pub from: Millis,
    /// When the pod stopped writing, or `None` if it is still writing.
    pub to: Option<Millis>,
    /// Whether the volume was detached while the pod was writing.
    pub cut: bool,
}

/// A VolumeAttachment: the intent to attach a volume to a node, and its status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Attachment {
    /// The volume.
    pub volume: VolumeId,
    /// The node.
    pub node: NodeId,
    /// The generation of the machine to which the backing volume is attached.
    pub machine: u32,
    /// `status.attached`
    pub attached: bool,
    /// Whether `deletionTimestamp` is set.
    pub deleting: bool,
    /// Whether the volume is really attached in the storage backend, regardless of the status.
    pub landed: bool,
    /// Why the last attach or detach call failed.
    pub refused: Option<Rule>,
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
    /// The ReplicaSets of a Deployment, sorted by revision.
    pub sets: Vec<ReplicaSet>,
    /// The templates of other revisions, oldest first. A revision that is not listed uses the current template.
    pub old_templates: Vec<(u32, Arc<PodSpec>)>,
    /// The number of pods created so far, used to generate pod names.
    pub made: u32,
    /// Set while a StatefulSet still waits for a PVC that is already gone.
    pub(crate) missed_deletion: Option<MissedDeletion>,
    /// The pods that have not been removed, sorted by ID.
    pub pods: Vec<PodId>,
    /// Whether the workload has been deleted.
    pub gone: bool,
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
        let old = self.old_templates.first().filter(|_| ordinal < self.spec.stateful.partition);
        old.map_or(self.revision, |(revision, _)| *revision)
    }

    /// Makes `revision` the current one, and keeps the previous template for its remaining pods.
    pub(crate) fn switch_to(&mut self, revision: u32, template: Arc<PodSpec>) {
        self.old_templates.retain(|(old, _)| *old != revision);
        self.spec.template = (*template).clone();
        let previous = core::mem::replace(&mut self.template, template);
        self.old_templates.push((self.revision, previous));
        self.revision = revision;
    }

    /// Returns the workload's name.
    #[must_use]
    pub fn name(&self) -> &Name {
        &self.spec.template.name
    }
}

impl Pod {
    /// Returns `true` if neither the Pod object nor its process or mounts remain.
    pub(crate) fn over(&self) -> bool {
        self.gone && !self.alive && self.mounted.is_none()
    }
}

/// The deletion of a stale PVC that a StatefulSet was waiting for. The controller does not watch PVCs, so
/// it creates the pod only after something else has triggered a sync.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MissedDeletion {
    pub(crate) claim: ClaimId,
    pub(crate) watched: Watched,
}

/// The state that triggers a sync when it changes. Scaling also triggers one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Watched {
    pub(crate) controller_start: Millis,
    pub(crate) revision: u32,
    /// Each pod, whether it is Ready, and whether it is active.
    pub(crate) pods: Vec<(PodId, bool, bool)>,
}

impl Claim {
    /// Returns `true` if `spec.resources` requests more than `status.capacity`.
    #[must_use]
    pub fn wants_more(&self) -> bool {
        self.bound && !self.gone && self.capacity.as_ref().is_some_and(|capacity| *capacity < self.spec.size)
    }

    /// Returns the condition of an expansion in progress.
    #[must_use]
    pub fn condition(&self) -> Option<Condition> {
        if !self.wants_more() {
            None
        } else if self.node_resize.is_some() {
            Some(Condition::FileSystemResizePending)
        } else if self.refused.is_some() {
            Some(Condition::ControllerResizeError)
        } else {
            self.work.map(|_| Condition::Resizing)
        }
    }
}

/// A condition of a PVC that is being expanded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
pub enum Condition {
    /// The driver is expanding the volume.
    #[strum(serialize = "Resizing")]
    Resizing,
    /// The driver failed to expand the volume.
    #[strum(serialize = "ControllerResizeError")]
    ControllerResizeError,
    /// The filesystem still has to be expanded on the node.
    #[strum(serialize = "FileSystemResizePending")]
    FileSystemResizePending,
}

impl Condition {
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
            gone: None,
            powered: true,
            connected: true,
            served: true,
            machine: 0,
            silent: None,
            answers: None,
            heard: Millis::ZERO,
            not_ready: None,
            queued: None,
            no_execute: None,
            cordoned: false,
            out_of_service: None,
            in_use: Vec::new(),
            attached: Vec::new(),
            unreported: None,
            doubted: None,
            pods: Vec::new(),
        }
    }
}

impl Volume {
    /// Creates a PV in the Available phase. It may be reserved for a PVC.
    #[must_use]
    pub fn new(spec: VolumeSpec) -> Volume {
        let phase = VolumePhase::Available;
        Volume {
            spec,
            claim: None,
            deleted: None,
            phase,
            refused: None,
            writes: Vec::new(),
            delete_failing_since: None,
            delete_retry: None,
        }
    }
}
