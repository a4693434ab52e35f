//! What can be asked of the world, and who asks it.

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

/// One move: what people, machines and chance do, the passing of time, and each single move of a
/// controller.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// Write a claim.
    CreateClaim(ClaimSpec),
    /// Delete a claim.
    DeleteClaim(ClaimId),
    /// Ask for another size in a claim.
    ResizeClaim(ClaimId, Quantity),
    /// Ask for another size in the claim templates of a StatefulSet.
    ResizeTemplate(WorkloadId, Quantity),
    /// Set `allowVolumeExpansion` of a class.
    AllowExpansion(ClassId, bool),
    /// Write a VolumeSnapshot.
    CreateSnapshot(SnapshotSpec),
    /// Delete one.
    DeleteSnapshot(SnapshotId),
    /// Write a class.
    CreateClass(Class),
    /// Write a volume that an administrator made.
    CreateVolume(VolumeSpec),
    /// Delete a volume: it goes when no claim has it.
    DeleteVolume(VolumeId),
    /// Take the `claimRef` of a volume away; if true, only the uid in it: then the volume is
    /// reserved for the next claim of that name.
    ClearClaimRef(VolumeId, bool),
    /// Change what becomes of a volume (`persistentVolumeReclaimPolicy`).
    SetReclaim(VolumeId, Reclaim),
    /// A pod's process ends by itself: well, if true.
    FinishPod(PodId, bool),
    /// Write a pod.
    CreatePod(PodSpec),
    /// A pod writes a word to one of its claims; with `sync` it waits until the disk has it.
    Write {
        /// The pod.
        pod: PodId,
        /// The claim, by name.
        claim: Name,
        /// The word.
        word: Name,
        /// `fsync`
        sync: bool,
    },
    /// Delete a pod: it is asked to end.
    DeletePod(PodId),
    /// Delete a pod's object without asking anybody (`--force --grace-period=0`).
    ForceDeletePod(PodId),
    /// Write a Deployment or a StatefulSet.
    CreateWorkload(WorkloadSpec),
    /// Change the template of a workload, as a new image does.
    Rollout(WorkloadId),
    /// Go back to the template before the present one (`kubectl rollout undo`).
    Undo(WorkloadId),
    /// Replace the spec of a workload and keep its pods. The number is the revision of the given pod template.
    /// For immutable fields this stands for deleting it with `--cascade=orphan` and recreating it.
    ReplaceWorkload(WorkloadId, alloc::boxed::Box<WorkloadSpec>, u32),
    /// Change how a Deployment renews its pods.
    SetStrategy(WorkloadId, WorkloadKind),
    /// Want another number of pods.
    Scale(WorkloadId, u32),
    /// Delete a workload, and with it its pods; if true, without them (`--cascade=orphan`).
    DeleteWorkload(WorkloadId, bool),
    /// A machine loses power.
    PowerOff(NodeId),
    /// It has power again.
    PowerOn(NodeId),
    /// A machine no longer reaches the API server. What runs there runs on.
    Disconnect(NodeId),
    /// It does again.
    Connect(NodeId),
    /// Taint a node `node.kubernetes.io/out-of-service`.
    TaintOutOfService(NodeId, Effect),
    /// Take that taint away.
    Untaint(NodeId),
    /// Remove the taints with this key from [`NodeSpec::taints`].
    RemoveTaint(NodeId, alloc::sync::Arc<str>),
    /// Delete a ResourceQuota, given by namespace and name, if it exists.
    DeleteQuota(Name, Name),
    /// Place no more pods on a node. Those that are there stay.
    Cordon(NodeId),
    /// Place pods there again.
    Uncordon(NodeId),
    /// Delete a Node.
    DeleteNode(NodeId),
    /// A node joins; a machine that takes the name of one that is gone is another machine.
    Join(NodeSpec),
    /// The controllers restart or another takes the lead: their timers begin anew.
    RestartControllers,
    /// The API server takes no writes any more, as when etcd has lost its quorum.
    LoseWrites,
    /// It does again.
    RegainWrites,
    /// Free the disk by hand and remove its VolumeAttachment, finalizers and all.
    RemoveAttachment(VolumeId, NodeId),
    /// The scheduler misses what would let this pod be placed, now or next.
    MissEvent(PodId),
    /// The call about this volume and node that is under way does its work, and its answer is lost.
    LoseAnswer(VolumeId, NodeId),
    /// That call fails and does nothing.
    FailCall(VolumeId, NodeId),
    /// An operation fails from now on, for a reason outside the model.
    Stall(Operation),
    /// That reason is gone: the next try succeeds.
    Repair(Operation),
    /// Let time pass, while the controllers do what they do.
    Advance(Millis),
    /// Let the controllers do what is to do until nothing moves, for so long at most.
    Settle(Millis),
    /// Let the clock go on to the next moment at which something is due, and nobody move.
    Tick,
    /// A single move of a controller, which must be due.
    Move(Move),
}

/// What a controller does by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Move {
    /// Make or delete the pods of a workload.
    Sync(WorkloadId),
    /// Bind a claim, or say why it waits.
    SyncClaim(ClaimId),
    /// Ask the driver for a volume, and take its answer.
    Provision(ClaimId),
    /// Have a claim's disk made larger.
    Grow(ClaimId),
    /// Enlarge the file system on it.
    Expand(ClaimId),
    /// Take a snapshot, complete it, or let it go.
    Snap(SnapshotId),
    /// Delete a released volume, or say why it stays.
    Reclaim(VolumeId),
    /// Find a node for a pod.
    Schedule(PodId),
    /// One turn of the attach/detach controller.
    Pass,
    /// A call to the driver ends.
    EndCall(Call),
    /// The kubelet answers again.
    Answer(NodeId),
    /// The kubelet reports the volumes that it uses.
    Report(NodeId),
    /// A machine writes out what it has in memory.
    WriteBack(NodeId),
    /// The kubelet mounts a pod's volumes.
    Mount(PodId),
    /// A pod's container runs.
    Start(PodId),
    /// A pod's container ends.
    Stop(PodId),
    /// A pod's volumes are unmounted, and its object goes.
    Unmount(PodId),
    /// A node is declared lost.
    Lose(NodeId),
    /// A lost node gets the taint NoExecute.
    Taint(NodeId),
    /// A pod is evicted.
    Evict(PodId),
    /// A pod is collected.
    Collect(PodId),
    /// A controller takes the lead that was lost.
    Lead,
}

/// Who moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum Actor {
    /// Somebody with `kubectl`.
    Person,
    /// Nobody: machines, cables and chance.
    Nature,
    /// The clock.
    Clock,
    /// The Deployment and StatefulSet controllers.
    Workloads,
    /// The persistent volume controller.
    Volumes,
    /// The external-provisioner with its driver.
    Provisioner,
    /// The external-resizer with its driver.
    Resizer,
    /// The snapshot-controller and the csi-snapshotter with its driver.
    Snapshotter,
    /// The scheduler.
    Scheduler,
    /// The attach/detach controller.
    AttachDetach,
    /// The external-attacher with its driver.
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
    /// All of them.
    pub const ALL: [Actor; 15] = variants();
}

impl Command {
    /// Who makes this move in a real cluster.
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
    /// Whether it is made through the API server, by one that has to lead.
    pub(crate) const fn controls(self) -> bool {
        !matches!(self.actor(), Actor::Kubelet | Actor::Nature)
    }

    /// Whose move it is.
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
