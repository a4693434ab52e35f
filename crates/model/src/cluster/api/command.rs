//! The commands of the cluster model, and the actors that issue them.

use super::call::Call;
use super::id::{ClaimId, ClassId, PodId, SnapshotId, VolumeId, WorkloadId};
use super::object::Effect;
use super::operation::Operation;
use super::quantity::Quantity;
use super::snapshot::SnapshotSpec;
use super::spec::{ClaimSpec, Class, NodeSpec, PodSpec, VolumeSpec, WorkloadKind, WorkloadSpec};
use crate::place::{Name, NodeId};
use crate::time::Millis;
use crate::variants::variants;
use crate::volume::Reclaim;
use strum::VariantArray;

/// An input to the cluster model: an action by a user or the environment, the passing of time, or a
/// single controller action.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Creates a PVC.
    CreateClaim(ClaimSpec),
    /// Deletes a PVC.
    DeleteClaim(ClaimId),
    /// Changes the requested size of a PVC.
    ResizeClaim(ClaimId, Quantity),
    /// Changes the requested size in the `volumeClaimTemplates` of a StatefulSet.
    ResizeTemplate(WorkloadId, Quantity),
    /// Sets `allowVolumeExpansion` on a StorageClass.
    AllowExpansion(ClassId, bool),
    /// Creates a VolumeSnapshot.
    CreateSnapshot(SnapshotSpec),
    /// Deletes a VolumeSnapshot.
    DeleteSnapshot(SnapshotId),
    /// Creates a StorageClass.
    CreateClass(Class),
    /// Creates a statically provisioned PV.
    CreateVolume(VolumeSpec),
    /// Deletes a PV. It is removed once it is no longer bound to a PVC.
    DeleteVolume(VolumeId),
    /// Removes the `claimRef` of a PV. If the flag is `true`, removes only its UID, which reserves
    /// the PV for the next PVC with that name.
    ClearClaimRef(VolumeId, bool),
    /// Changes the `persistentVolumeReclaimPolicy` of a PV.
    SetReclaim(VolumeId, Reclaim),
    /// A pod's process exits on its own, successfully if the flag is `true`.
    FinishPod(PodId, bool),
    /// Creates a pod.
    CreatePod(PodSpec),
    /// A pod writes a record to one of its PVCs.
    Write {
        /// The pod that writes.
        pod: PodId,
        /// The name of the PVC.
        claim: Name,
        /// The data to write.
        word: Name,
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
    Undo(WorkloadId),
    /// Replaces the spec of a workload and keeps its pods. The number is the revision of the given
    /// pod template. For immutable fields, this stands for deleting the workload with
    /// `--cascade=orphan` and recreating it.
    ReplaceWorkload(WorkloadId, alloc::boxed::Box<WorkloadSpec>, u32),
    /// Changes the update strategy of a Deployment.
    SetStrategy(WorkloadId, WorkloadKind),
    /// Changes the number of replicas.
    Scale(WorkloadId, u32),
    /// Deletes a workload and its pods. If the flag is `true`, keeps the pods (`--cascade=orphan`).
    DeleteWorkload(WorkloadId, bool),
    /// A machine loses power.
    PowerOff(NodeId),
    /// A machine is powered on again.
    PowerOn(NodeId),
    /// A machine loses its connection to the API server. Its pods keep running.
    Disconnect(NodeId),
    /// A machine reconnects to the API server.
    Connect(NodeId),
    /// Adds the `node.kubernetes.io/out-of-service` taint to a node.
    TaintOutOfService(NodeId, Effect),
    /// Removes the out-of-service taint.
    Untaint(NodeId),
    /// Removes the taints with this key from [`NodeSpec::taints`].
    RemoveTaint(NodeId, alloc::sync::Arc<str>),
    /// Deletes the ResourceQuota with the given namespace and name, if it exists.
    DeleteQuota(Name, Name),
    /// Marks a node unschedulable. Its pods keep running.
    Cordon(NodeId),
    /// Marks a node schedulable again.
    Uncordon(NodeId),
    /// Deletes a Node object.
    DeleteNode(NodeId),
    /// Registers a node. If it reuses the name of a deleted Node, it is still a different machine.
    Join(NodeSpec),
    /// The controllers restart or change leader, which resets their timers.
    RestartControllers,
    /// The API server stops accepting writes, as when etcd loses quorum.
    LoseWrites,
    /// The API server accepts writes again.
    RegainWrites,
    /// Detaches the backing volume manually, and removes its VolumeAttachment including the
    /// finalizers.
    RemoveAttachment(VolumeId, NodeId),
    /// The scheduler misses the current or next event that would make this pod schedulable.
    MissEvent(PodId),
    /// The call in flight for this volume and node takes effect, but its response is lost.
    LoseAnswer(VolumeId, NodeId),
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
    Move(Move),
}

/// An action that a controller or kubelet takes on its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Move {
    /// Creates or deletes the pods of a workload.
    Sync(WorkloadId),
    /// Binds a PVC, or reports why it is still Pending.
    SyncClaim(ClaimId),
    /// Calls the driver to provision a volume, or handles its response.
    Provision(ClaimId),
    /// Expands the backing volume of a PVC.
    Grow(ClaimId),
    /// Expands the filesystem of a PVC on the node.
    Expand(ClaimId),
    /// Takes, completes or deletes a snapshot.
    Snap(SnapshotId),
    /// Deletes a Released PV, or reports why it cannot be deleted.
    Reclaim(VolumeId),
    /// Selects a node for a pod.
    Schedule(PodId),
    /// Runs one iteration of the attach/detach reconciler.
    Pass,
    /// Completes an attach or detach call.
    EndCall(Call),
    /// The kubelet resumes its heartbeats.
    Answer(NodeId),
    /// The kubelet reports `status.volumesInUse`.
    Report(NodeId),
    /// A node flushes its page cache.
    WriteBack(NodeId),
    /// The kubelet mounts a pod's volumes.
    Mount(PodId),
    /// A pod's container starts running.
    Start(PodId),
    /// A pod's container stops.
    Stop(PodId),
    /// The kubelet unmounts a pod's volumes and removes the Pod object.
    Unmount(PodId),
    /// Marks a node as unreachable.
    Lose(NodeId),
    /// Adds the NoExecute taint to an unreachable node.
    Taint(NodeId),
    /// Evicts a pod.
    Evict(PodId),
    /// The pod garbage collector deletes a pod.
    Collect(PodId),
    /// A controller acquires the leader lease that was lost.
    Lead,
}

/// The user or component that performs an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum Actor {
    /// A user with `kubectl`.
    Person,
    /// Hardware, the network and chance.
    Nature,
    /// The clock.
    Clock,
    /// The Deployment and StatefulSet controllers.
    Workloads,
    /// The PersistentVolume controller.
    Volumes,
    /// The external-provisioner and its driver.
    Provisioner,
    /// The external-resizer and its driver.
    Resizer,
    /// The snapshot-controller, and the csi-snapshotter and its driver.
    Snapshotter,
    /// The scheduler.
    Scheduler,
    /// The attach/detach controller.
    AttachDetach,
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

impl Actor {
    /// All actors.
    pub const ALL: [Actor; 15] = variants();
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
            | Command::LoseAnswer(..)
            | Command::FailCall(..)
            | Command::Stall(_)
            | Command::Repair(_)
            | Command::MissEvent(_)
            | Command::FinishPod(..)
            | Command::Write { .. }
            | Command::RestartControllers
            | Command::LoseWrites
            | Command::RegainWrites => Actor::Nature,
            Command::Advance(_) | Command::Settle(_) | Command::Tick => Actor::Clock,
            Command::Move(made) => made.actor(),
            _ => Actor::Person,
        }
    }
}

impl Move {
    /// Returns `true` if a leader-elected component performs this action through the API server.
    pub(crate) const fn controls(self) -> bool {
        !matches!(self.actor(), Actor::Kubelet | Actor::Nature)
    }

    /// Returns who performs this action.
    #[must_use]
    pub const fn actor(self) -> Actor {
        match self {
            Move::Sync(_) => Actor::Workloads,
            Move::SyncClaim(_) => Actor::Volumes,
            Move::Provision(_) | Move::Reclaim(_) => Actor::Provisioner,
            Move::Grow(_) => Actor::Resizer,
            Move::Snap(_) => Actor::Snapshotter,
            Move::Schedule(_) => Actor::Scheduler,
            Move::Pass => Actor::AttachDetach,
            Move::EndCall(_) => Actor::Attacher,
            Move::Expand(_)
            | Move::Answer(_)
            | Move::Report(_)
            | Move::Mount(_)
            | Move::Start(_)
            | Move::Stop(_)
            | Move::Unmount(_) => Actor::Kubelet,
            Move::WriteBack(_) => Actor::Nature,
            Move::Lose(_) | Move::Taint(_) => Actor::NodeLifecycle,
            Move::Evict(_) => Actor::TaintEviction,
            Move::Collect(_) => Actor::PodGc,
            Move::Lead => Actor::Nature,
        }
    }
}
