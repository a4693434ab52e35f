//! What there is: nodes, pods, claims, volumes, attachments and workloads. What is gone stays,
//! so that history can still be told.

use super::id::{ClaimId, ClassId, PodId, VolumeId, WorkloadId};
use super::quantity::Quantity;
use super::rule::Rule;
use super::spec::{ClaimSpec, HOSTNAME, Label, NodeSpec, PodSpec, VolumeSpec, WorkloadSpec, ZONE};
use crate::place::{Name, NodeId};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;
use strum::IntoStaticStr;

/// A Node, and the machine behind it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    /// As it joined.
    pub spec: NodeSpec,
    /// All its labels, those from name and zone included.
    pub labels: Vec<Label>,
    /// Since when the Node object is gone.
    pub gone: Option<Millis>,
    /// Whether the machine has power.
    pub powered: bool,
    /// Whether it reaches the API server.
    pub connected: bool,
    /// Whether the API server takes writes, and so hears of it at all.
    pub(crate) served: bool,
    /// Which machine it is: another that joins under the name is another.
    pub machine: u32,
    /// Since when nothing is heard of it.
    pub silent: Option<Millis>,
    /// When the kubelet answers again, after power or network came back.
    pub answers: Option<Millis>,
    /// Since when the kubelet follows what the API server says.
    pub heard: Millis,
    /// Since when its condition Ready is not True.
    pub not_ready: Option<Millis>,
    /// Since when it waits for the taint `unreachable:NoExecute`.
    pub queued: Option<Millis>,
    /// Since when it has the taint.
    pub no_execute: Option<Millis>,
    /// `spec.unschedulable`: no pod is placed there.
    pub cordoned: bool,
    /// The taint `out-of-service` with its effect, and since when.
    pub out_of_service: Option<(Effect, Millis)>,
    /// `status.volumesInUse`, in order.
    pub in_use: Vec<VolumeId>,
    /// `status.volumesAttached`, in order.
    pub attached: Vec<VolumeId>,
    /// Since when the kubelet has another list of volumes in use to report.
    pub unreported: Option<Millis>,
    /// Since when the attach/detach controller takes a volume for used that is not in the list.
    pub doubted: Option<Millis>,
    /// The pods that are assigned to it, and those whose process still runs on its machine.
    pub pods: Vec<PodId>,
}

/// The effect of a taint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Effect {
    /// Pods that do not tolerate it are deleted.
    NoExecute,
    /// No pod is placed there.
    NoSchedule,
}

impl Node {
    /// Whether its kubelet runs and hears the API server, the Node being there or not.
    #[must_use]
    pub fn answering(&self) -> bool {
        self.powered && self.connected && self.served && self.answers.is_none()
    }

    /// Whether the Node says that it is well.
    #[must_use]
    pub fn ready(&self) -> bool {
        self.gone.is_none() && self.not_ready.is_none()
    }
}

/// A pod, and the process behind it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pod {
    /// What was asked for.
    pub spec: Arc<PodSpec>,
    /// Its name.
    pub name: Name,
    /// Whose it is.
    pub owner: Option<Owner>,
    /// The StatefulSet that was deleted and left it: one of that name takes it.
    pub(crate) left_by: Option<Name>,
    /// `spec.nodeName`, and since when.
    pub node: Option<(NodeId, Millis)>,
    /// The node that the scheduler chose, while the pod's volumes are made.
    pub chosen: Option<NodeId>,
    /// How far it came, as the API has it.
    pub phase: PodPhase,
    /// The condition Ready.
    pub ready: bool,
    /// `deletionTimestamp`
    pub deleted: Option<Millis>,
    /// Whether the object is gone.
    pub gone: bool,
    /// The volumes of its claims, once all are bound.
    pub volumes: Option<Vec<VolumeId>>,
    /// Whether the attach/detach controller was told that it wants them.
    pub(crate) wished: bool,
    /// Whether the process runs, whatever the API has.
    pub alive: bool,
    /// Since when its volumes are mounted and its container starts.
    pub mounted: Option<Millis>,
    /// Since when it runs.
    pub running_since: Option<Millis>,
    /// Why the scheduler placed it nowhere: how many nodes each reason excludes.
    pub unschedulable: Vec<(Rule, u32)>,
    /// How many Multi-Attach events it was told.
    pub multi_attach: u32,
    /// When it was told the last of them.
    pub multi_attach_at: Option<Millis>,
    /// When the scheduler missed what would have let it be placed.
    pub missed: Option<Millis>,
    /// What the scheduler had seen when it last tried.
    pub(crate) tried: u64,
}

/// The workload of a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Owner {
    /// The workload.
    pub workload: WorkloadId,
    /// Of which version of its template.
    pub revision: u32,
    /// Its number in a StatefulSet.
    pub ordinal: u32,
}

/// How far a pod came. A pod that is deleted and whose node is silent stays as it was.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PodPhase {
    /// Not running yet: no container has been reported as running.
    Pending,
    /// Its containers were last reported as running.
    Running,
    /// Its containers were reported as ended; its volumes are being unmounted.
    Stopped,
    /// They ended by themselves, and well.
    Succeeded,
    /// They ended by themselves, and not well.
    Failed,
}

impl Volume {
    /// Whether it has not been deleted.
    #[must_use]
    pub fn exists(&self) -> bool {
        self.phase != VolumePhase::Deleted
    }
}

impl Pod {
    /// Whether the attach/detach controller counts it: it has a node and has not ended, where
    /// ended means finished, or deleted with no container that was last reported as running.
    ///
    /// Source: kubernetes `pkg/volume/util/util.go`, `IsPodTerminated`.
    #[must_use]
    pub fn wants_volumes(&self) -> bool {
        let ended = self.ended() || self.deleted.is_some() && self.phase != PodPhase::Running;
        !ended && self.node.is_some()
    }

    /// Whether it came to its end by itself.
    #[must_use]
    pub const fn finished(&self) -> bool {
        matches!(self.phase, PodPhase::Succeeded | PodPhase::Failed)
    }

    /// Whether the scheduler no longer counts it.
    pub(crate) const fn ended(&self) -> bool {
        self.gone || self.finished()
    }

    /// Whether its workload still counts on it.
    #[must_use]
    pub const fn active(&self) -> bool {
        !self.gone && self.deleted.is_none()
    }

    /// Its node.
    #[must_use]
    pub fn on(&self) -> Option<NodeId> {
        self.node.map(|(node, _)| node)
    }
}

/// A PersistentVolumeClaim.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Claim {
    /// What was asked for.
    pub spec: ClaimSpec,
    /// Its class, where there is one of that name.
    pub class: Option<ClassId>,
    /// `spec.volumeName` as it is now, and the volume of that name.
    pub volume: Option<VolumeId>,
    /// Whether it is bound.
    pub bound: bool,
    /// Whether the volume to which it is bound no longer names it.
    pub(crate) astray: bool,
    /// `status.capacity`, of a bound one.
    pub capacity: Option<Quantity>,
    /// Since when its disk has grown and the file system on it has not
    /// (condition FileSystemResizePending).
    pub node_resize: Option<Millis>,
    /// `volume.kubernetes.io/selected-node`
    pub selected: Option<NodeId>,
    /// When the driver will have answered, or is asked again.
    pub work: Option<Work>,
    /// The driver's last refusal, to make the volume or to let it grow.
    pub refused: Option<Rule>,
    /// When the volume binder comes round to what changed for it.
    pub(crate) looks: Option<Millis>,
    /// It was told that it waits.
    pub(crate) told: bool,
    /// `deletionTimestamp`
    pub deleted: Option<Millis>,
    /// The pod in its `ownerReferences`, with which it is garbage-collected.
    pub(crate) goes_with: Option<PodId>,
    /// The workload in its `ownerReferences`, likewise.
    pub(crate) owning_workload: Option<WorkloadId>,
    /// Whether the object is gone.
    pub gone: bool,
}

/// What a driver is doing about a claim or a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Work {
    /// It is asked, and answers then.
    Asked(Millis),
    /// It refused, and is asked again then; so often it has refused.
    Again(Millis, u32),
}

/// A PersistentVolume and the disk behind it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Volume {
    /// What it is.
    pub spec: VolumeSpec,
    /// The uid in its `claimRef`.
    pub claim: Option<ClaimId>,
    /// `deletionTimestamp`
    pub deleted: Option<Millis>,
    /// Where it stands.
    pub phase: VolumePhase,
    /// Why it is not deleted, although it should be.
    pub refused: Option<Rule>,
    /// Who wrote when. In order of the beginning.
    pub writes: Vec<Session>,
    /// Since when the provisioner has been failing to delete it.
    pub delete_failing_since: Option<Millis>,
    /// When the provisioner retries, once the cause of those failures is gone.
    pub delete_retry: Option<Millis>,
}

/// Where a volume stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VolumePhase {
    /// Free.
    Available,
    /// A claim's.
    Bound,
    /// Its claim is gone.
    Released,
    /// Its claim is gone, and deleting it failed.
    Failed,
    /// Gone, contents and all.
    Deleted,
}

/// A time in which a pod's process could write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    /// The writer.
    pub pod: PodId,
    /// Where it ran.
    pub node: NodeId,
    /// Its first write.
    pub from: Millis,
    /// Its end; `None`: it is still writing.
    pub to: Option<Millis>,
    /// The disk was taken from under it while it was writing.
    pub cut: bool,
}

/// A VolumeAttachment: that a volume is, or is to be, at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Attachment {
    /// The volume.
    pub volume: VolumeId,
    /// The node.
    pub node: NodeId,
    /// The machine at which the disk is.
    pub machine: u32,
    /// `status.attached`
    pub attached: bool,
    /// `deletionTimestamp`
    pub deleting: bool,
    /// Whether the disk is there, whatever anybody knows.
    pub landed: bool,
    /// Why the last call about it failed.
    pub refused: Option<Rule>,
}

/// A Deployment or a StatefulSet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Workload {
    /// What was asked for.
    pub spec: WorkloadSpec,
    /// The template of its pods.
    pub template: Arc<PodSpec>,
    /// The version of its template.
    pub revision: u32,
    /// The ReplicaSets of a Deployment, in the order of their versions.
    pub sets: Vec<ReplicaSet>,
    /// The templates of other revisions, oldest first. A revision that is not listed uses the current template.
    pub old_templates: Vec<(u32, Arc<PodSpec>)>,
    /// How many pods it has made, for their names.
    pub made: u32,
    /// Set while a StatefulSet still waits for a PVC that is already gone.
    pub(crate) missed_deletion: Option<MissedDeletion>,
    /// Its pods that are not gone, in the order of their numbers.
    pub pods: Vec<PodId>,
    /// Whether it was deleted.
    pub gone: bool,
}

/// A ReplicaSet: the pods of one version of a Deployment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ReplicaSet {
    /// Of which version of the template.
    pub revision: u32,
    /// How many pods it keeps. One that is deleted it makes again.
    pub replicas: u32,
}

impl Workload {
    /// The template from which pods of a revision are created.
    #[must_use]
    pub fn template_of(&self, revision: u32) -> &Arc<PodSpec> {
        let old = self.old_templates.iter().find(|(old, _)| *old == revision);
        old.map_or(&self.template, |(_, template)| template)
    }

    /// The revision at which a StatefulSet creates the pod with this ordinal.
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

    /// Its name.
    #[must_use]
    pub fn name(&self) -> &Name {
        &self.spec.template.name
    }
}

impl Pod {
    /// Whether neither object nor process is left.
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

/// What triggers a sync when it changes. Scaling does too.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Watched {
    pub(crate) controller_start: Millis,
    pub(crate) revision: u32,
    /// Each pod, whether it is Ready, and whether it is active.
    pub(crate) pods: Vec<(PodId, bool, bool)>,
}

impl Claim {
    /// Whether it asks for more than it has (`spec.resources` against `status.capacity`).
    #[must_use]
    pub fn wants_more(&self) -> bool {
        self.bound && !self.gone && self.capacity.as_ref().is_some_and(|capacity| *capacity < self.spec.size)
    }

    /// How far its growth has come, if it grows.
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

/// The condition of a claim that grows, as Kubernetes names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
pub enum Condition {
    /// The driver is asked.
    #[strum(serialize = "Resizing")]
    Resizing,
    /// It refused.
    #[strum(serialize = "ControllerResizeError")]
    ControllerResizeError,
    /// The node's part is left.
    #[strum(serialize = "FileSystemResizePending")]
    FileSystemResizePending,
}

impl Condition {
    /// The name of its type.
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
    /// A volume that was just made, and is free or reserved.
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
