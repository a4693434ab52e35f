//! The commands of the cluster model, and the actors that issue them.

use super::call::AttachOperation;
use super::id::{ClaimId, ClassId, PodId, VolumeId, WorkloadId};
use super::object::TaintEffect;
use super::operation::Operation;
use super::quantity::Quantity;
use super::scheduling::Taint;
use super::spec::{
    ClaimRef, ClaimSpec, Label, NodeSpec, PodSpec, StorageClass, VolumeSpec, WorkloadKind,
    WorkloadSpec,
};
use crate::names::{Name, NodeId};
use crate::time::Millis;
use crate::volume::ReclaimPolicy;
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// An input to the cluster model: an action by a user or the environment, the passing of time, or a
/// single controller action.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Creates a PVC.
    CreateClaim(ClaimSpec),
    /// Deletes a PVC.
    DeleteClaim(ClaimId),
    /// Deletes a PVC and removes its finalizers, even if a pod uses it.
    ForceDeleteClaim(ClaimId),
    /// Sets the `storageClassName` and the `volumeName` of an unbound PVC. A field that is already
    /// set keeps its value.
    CompleteClaim(ClaimId, Box<ClaimSpec>),
    /// Changes the requested size of a PVC.
    ResizeClaim(ClaimId, Quantity),
    /// Changes the requested size in the `volumeClaimTemplates` of a StatefulSet.
    ResizeClaimTemplate(WorkloadId, Quantity),
    /// Sets `allowVolumeExpansion` on a StorageClass.
    SetAllowVolumeExpansion(ClassId, bool),
    /// Changes `is_default` and `read_only` of a StorageClass. Its existing PVs stay as they are.
    UpdateStorageClass(ClassId, Box<StorageClass>),
    /// Creates a StorageClass.
    CreateStorageClass(StorageClass),
    /// Deletes a StorageClass. The StorageClasses after it get lower IDs.
    DeleteStorageClass(ClassId),
    /// Creates a statically provisioned PV.
    CreateVolume(VolumeSpec),
    /// Creates a PV whose `claimRef` has the UID of a PVC that does not exist.
    CreateReleasedVolume(VolumeSpec),
    /// Changes the capacity, access modes, StorageClass, labels and `read_only` of a PV.
    UpdateVolume(VolumeId, Box<VolumeSpec>),
    /// Deletes a PV and removes its finalizers. Its backing volume stays, and its PVC becomes Lost.
    ForceDeleteVolume(VolumeId),
    /// Deletes a PV. It is removed once it is no longer bound to a PVC.
    DeleteVolume(VolumeId),
    /// Removes the `claimRef` of a PV.
    ClearClaimRef {
        /// The PV.
        volume: VolumeId,
        /// Removes only the UID, which reserves the PV for the next PVC with the same name.
        uid_only: bool,
    },
    /// Reserves a PV for a PVC, by replacing its `claimRef` with one that has no UID.
    SetClaimRef(VolumeId, ClaimRef),
    /// Changes the `persistentVolumeReclaimPolicy` of a PV.
    SetReclaimPolicy(VolumeId, ReclaimPolicy),
    /// A pod's process exits on its own.
    FinishPod {
        /// The pod.
        pod: PodId,
        /// Whether the exit code is zero.
        succeeded: bool,
    },
    /// Sets [`Pod::containers_ready`](super::object::Pod::containers_ready).
    SetContainersReady(PodId, bool),
    /// Reports the PVs of a running pod that none of its containers can write to, for example
    /// because their `volumeMounts` set `readOnly`. Until this is reported, the pod counts as
    /// writing to all of its PVs.
    SetUnwrittenVolumes(PodId, Vec<VolumeId>),
    /// Replaces the labels of a pod. The pod keeps its owner, whatever the new labels are.
    SetPodLabels(PodId, Vec<Label>),
    /// Creates a pod.
    CreatePod(PodSpec),
    /// A pod writes a record to one of its PVCs.
    Write {
        /// The pod that writes.
        pod: PodId,
        /// The name of the PVC.
        claim: Name,
        /// The data to write.
        record: Name,
        /// Whether to wait until the data is on disk (`fsync`).
        sync: bool,
    },
    /// Deletes a pod gracefully.
    DeletePod(PodId),
    /// Deletes a Pod object without waiting for the kubelet (`--force --grace-period=0`).
    ForceDeletePod(PodId),
    /// Creates a Deployment or a StatefulSet.
    CreateWorkload(WorkloadSpec),
    /// Changes the pod template of a workload, for example to a new image.
    Rollout(WorkloadId),
    /// Reverts to the previous pod template (`kubectl rollout undo`).
    RolloutUndo(WorkloadId),
    /// Replaces the spec of a workload and keeps its pods. For immutable fields, this is
    /// equivalent to deleting the workload with `--cascade=orphan` and recreating it.
    ReplaceWorkload {
        /// The workload.
        workload: WorkloadId,
        /// The new spec.
        spec: Box<WorkloadSpec>,
        /// The revision of the pod template in `spec`.
        revision: u32,
    },
    /// Changes the update strategy of a Deployment.
    SetStrategy(WorkloadId, WorkloadKind),
    /// Changes the number of replicas.
    Scale(WorkloadId, u32),
    /// Deletes a workload.
    DeleteWorkload {
        /// The workload.
        workload: WorkloadId,
        /// Whether to keep its pods (`--cascade=orphan`).
        orphan: bool,
    },
    /// Replaces the labels of a node, including its zone.
    SetNodeLabels(NodeId, Vec<Label>),
    /// A machine loses power.
    PowerOff(NodeId),
    /// A machine is powered on again.
    PowerOn(NodeId),
    /// A machine loses its connection to the API server. Its pods keep running.
    Disconnect(NodeId),
    /// A machine reconnects to the API server.
    Connect(NodeId),
    /// Adds the `node.kubernetes.io/out-of-service` taint to a node.
    TaintOutOfService(NodeId, TaintEffect),
    /// Removes the out-of-service taint.
    RemoveOutOfServiceTaint(NodeId),
    /// Adds a taint to [`NodeSpec::taints`]. It affects only scheduling, whatever its effect.
    AddTaint(NodeId, Taint),
    /// Removes the taints with this key from [`NodeSpec::taints`].
    RemoveTaint(NodeId, Arc<str>),
    /// Deletes the ResourceQuota with the given namespace and name, if it exists.
    DeleteQuota(Name, Name),
    /// Marks a node unschedulable. Its pods keep running.
    Cordon(NodeId),
    /// Marks a node schedulable again.
    Uncordon(NodeId),
    /// Deletes a Node object.
    DeleteNode(NodeId),
    /// Registers a node. If it reuses the name of a deleted Node, it is still a different machine.
    RegisterNode(NodeSpec),
    /// The controllers restart or change leader, which resets their timers.
    RestartControllers,
    /// The API server stops accepting writes, as when etcd loses quorum.
    StartApiOutage,
    /// The API server accepts writes again.
    EndApiOutage,
    /// Detaches the backing volume manually, and removes its VolumeAttachment including the
    /// finalizers.
    RemoveAttachment(VolumeId, NodeId),
    /// The call in flight for this volume and node takes effect, but its response is lost.
    DropCallResponse(VolumeId, NodeId),
    /// The call in flight for this volume and node fails without any effect.
    FailCall(VolumeId, NodeId),
    /// An operation starts failing for a reason outside the model.
    Stall(Operation),
    /// The cause of a stalled operation is removed, so the next retry succeeds.
    Repair(Operation),
    /// Advances time and runs the controllers.
    Advance(Millis),
    /// Runs the controllers until the cluster is stable, for at most this long.
    Settle(Millis),
    /// Advances the clock to the next time at which an action is due, without running it.
    Tick,
    /// Runs a single controller action, which must be due.
    RunController(ControllerAction),
}

/// An action that a controller or kubelet takes on its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ControllerAction {
    /// Creates or deletes the pods of a workload.
    SyncWorkload(WorkloadId),
    /// Binds a PVC, reports why it is still Pending, or removes it if it is Terminating and unused.
    SyncClaim(ClaimId),
    /// Calls the driver to provision a volume, or handles its response.
    Provision(ClaimId),
    /// Expands the backing volume of a PVC.
    ControllerExpand(ClaimId),
    /// Expands the filesystem of a PVC on the node.
    NodeExpand(ClaimId),
    /// Deletes a Released or Terminating PV, or reports why it cannot be deleted.
    Reclaim(VolumeId),
    /// Selects a node for a pod.
    Schedule(PodId),
    /// Runs one iteration of the attach/detach reconciler.
    ReconcileAttachments,
    /// Completes an attach or detach call.
    CompleteCall(AttachOperation),
    /// The kubelet resumes its heartbeats.
    ResumeHeartbeat(NodeId),
    /// The kubelet reports `status.volumesInUse`.
    ReportVolumesInUse(NodeId),
    /// A node flushes its page cache.
    WriteBack(NodeId),
    /// The kubelet mounts a pod's volumes.
    Mount(PodId),
    /// A pod's container starts running.
    StartContainer(PodId),
    /// A pod's container stops.
    StopContainer(PodId),
    /// The kubelet unmounts a pod's volumes and removes the Pod object.
    Unmount(PodId),
    /// Marks a node as unreachable.
    MarkNodeUnreachable(NodeId),
    /// Adds the NoExecute taint to an unreachable node.
    TaintNode(NodeId),
    /// Evicts a pod.
    Evict(PodId),
    /// The pod garbage collector deletes a pod.
    GarbageCollectPod(PodId),
    /// A controller acquires the leader lease that was lost.
    AcquireLeadership,
}

/// The user or component that performs an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Actor {
    /// A user with `kubectl`.
    User,
    /// Causes outside Kubernetes, such as hardware and network failures.
    Environment,
    /// The clock.
    Clock,
    /// The Deployment and StatefulSet controllers.
    WorkloadController,
    /// The PersistentVolume controller.
    PvController,
    /// The external-provisioner and its driver.
    Provisioner,
    /// The external-resizer and its driver.
    Resizer,
    /// The scheduler.
    Scheduler,
    /// The attach/detach controller.
    AttachDetachController,
    /// The external-attacher and its driver.
    Attacher,
    /// A node's kubelet.
    Kubelet,
    /// The node lifecycle controller.
    NodeLifecycle,
    /// The taint eviction controller.
    TaintEviction,
    /// The pod garbage collector.
    PodGc,
}

impl Command {
    /// Returns who performs this command in a real cluster.
    #[must_use]
    pub const fn actor(&self) -> Actor {
        match self {
            Command::PowerOff(_)
            | Command::PowerOn(_)
            | Command::Disconnect(_)
            | Command::Connect(_)
            | Command::DropCallResponse(..)
            | Command::FailCall(..)
            | Command::Stall(_)
            | Command::Repair(_)
            | Command::FinishPod { .. }
            | Command::SetContainersReady(..)
            | Command::SetUnwrittenVolumes(..)
            | Command::Write { .. }
            | Command::RestartControllers
            | Command::StartApiOutage
            | Command::EndApiOutage => Actor::Environment,
            Command::Advance(_) | Command::Settle(_) | Command::Tick => Actor::Clock,
            Command::RunController(action) => action.actor(),
            _ => Actor::User,
        }
    }
}

impl ControllerAction {
    /// Returns `true` if a leader-elected component performs this action through the API server.
    pub(crate) const fn is_control_plane(self) -> bool {
        !matches!(self.actor(), Actor::Kubelet | Actor::Environment)
    }

    /// Returns who performs this action.
    #[must_use]
    pub const fn actor(self) -> Actor {
        match self {
            ControllerAction::SyncWorkload(_) => Actor::WorkloadController,
            ControllerAction::SyncClaim(_) => Actor::PvController,
            ControllerAction::Provision(_) | ControllerAction::Reclaim(_) => Actor::Provisioner,
            ControllerAction::ControllerExpand(_) => Actor::Resizer,
            ControllerAction::Schedule(_) => Actor::Scheduler,
            ControllerAction::ReconcileAttachments => Actor::AttachDetachController,
            ControllerAction::CompleteCall(_) => Actor::Attacher,
            ControllerAction::NodeExpand(_)
            | ControllerAction::ResumeHeartbeat(_)
            | ControllerAction::ReportVolumesInUse(_)
            | ControllerAction::Mount(_)
            | ControllerAction::StartContainer(_)
            | ControllerAction::StopContainer(_)
            | ControllerAction::Unmount(_) => Actor::Kubelet,
            ControllerAction::WriteBack(_) => Actor::Environment,
            ControllerAction::MarkNodeUnreachable(_) | ControllerAction::TaintNode(_) => {
                Actor::NodeLifecycle
            }
            ControllerAction::Evict(_) => Actor::TaintEviction,
            ControllerAction::GarbageCollectPod(_) => Actor::PodGc,
            // This action runs while there is no leader, so it cannot belong to a controller.
            ControllerAction::AcquireLeadership => Actor::Environment,
        }
    }
}
