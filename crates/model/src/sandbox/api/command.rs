//! What can be asked of the world, and who asks it.

use super::rule::Rule;
use super::spec::{
    Cascade, ClaimId, ClaimSpec, Mark, Mode, PodId, SandboxId, Strategy, Tamper, Target, Template, VolumeId,
    VolumeSpec,
};
use crate::place::NodeId;
use strum::IntoStaticStr;

/// One move.
#[derive(Clone, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
#[allow(missing_docs, reason = "a field is what its name and type say")]
pub enum Command {
    /// Go past a guard from now on, or heed it again.
    #[strum(serialize = "pass")]
    Pass { guard: Rule, past: bool },
    /// Every move that is due, until none is.
    #[strum(serialize = "settle")]
    Settle,

    /// Change the template. Members keep what they were made from.
    #[strum(serialize = "edit-template")]
    EditTemplate { template: Template },
    /// Change the pool.
    #[strum(serialize = "edit-pool")]
    EditPool { replicas: u32, strategy: Strategy },
    /// Delete the pool.
    #[strum(serialize = "delete-pool")]
    DeletePool,
    /// Write a SandboxClaim.
    #[strum(serialize = "claim")]
    Claim { spec: ClaimSpec },
    /// Write a PersistentVolumeClaim for a session.
    #[strum(serialize = "provision")]
    Provision { spec: VolumeSpec },
    /// Take this volume for the claim: a new one, or that of an earlier session.
    #[strum(serialize = "select")]
    Select { claim: ClaimId, volume: VolumeId },
    /// Add the finalizer to the pod.
    #[strum(serialize = "protect")]
    Protect { pod: PodId },
    /// Have the daemon make the directory, mount the volume and give it to the agent.
    #[strum(serialize = "bind")]
    Bind { pod: PodId, volume: VolumeId, mode: Mode, target: Target },
    /// Have the daemon write `.ready`.
    #[strum(serialize = "signal")]
    Signal { pod: PodId, mark: Mark },
    /// Look from inside for the volume, and not for `.ready`.
    #[strum(serialize = "verify")]
    Verify { pod: PodId },
    /// Delete the claim: how a session is paused or ended.
    #[strum(serialize = "delete-claim")]
    DeleteClaim { claim: ClaimId, cascade: Cascade },
    /// Tell the agent to end.
    #[strum(serialize = "stop-agent")]
    StopAgent { pod: PodId },
    /// Have the daemon unmount the topmost mount, at once or when it is free (`umount -l`).
    #[strum(serialize = "unbind")]
    Unbind { pod: PodId, lazy: bool },
    /// Clear the finalizers of the claim and of its pod.
    #[strum(serialize = "release")]
    Release { claim: ClaimId },
    /// Clear the finalizer of a pod.
    #[strum(serialize = "release-pod")]
    ReleasePod { pod: PodId },
    /// Delete a volume's PersistentVolumeClaim.
    #[strum(serialize = "delete-volume")]
    DeleteVolume { volume: VolumeId },

    /// The agent writes a line to its session's file.
    #[strum(serialize = "write")]
    Write { pod: PodId },
    /// The agent removes all files that it sees in `user_data`.
    #[strum(serialize = "remove-files")]
    RemoveFiles { pod: PodId },
    /// The agent changes the mount point.
    #[strum(serialize = "tamper")]
    Tamper { pod: PodId, how: Tamper },
    /// The agent unmounts what it sees.
    #[strum(serialize = "unmount-inside")]
    UnmountInside { pod: PodId },

    /// `operatingMode: Suspended`.
    #[strum(serialize = "suspend")]
    Suspend { sandbox: SandboxId },
    /// `operatingMode: Running`.
    #[strum(serialize = "resume")]
    Resume { sandbox: SandboxId },
    /// The sandbox's `shutdownTime` passes.
    #[strum(serialize = "expire-sandbox")]
    ExpireSandbox { sandbox: SandboxId },
    /// The claim's time passes.
    #[strum(serialize = "expire-claim")]
    ExpireClaim { claim: ClaimId },
    /// Delete a sandbox.
    #[strum(serialize = "delete-sandbox")]
    DeleteSandbox { sandbox: SandboxId },
    /// Delete a pod; by force its object does not wait for its node.
    #[strum(serialize = "delete-pod")]
    DeletePod { pod: PodId, force: bool },
    /// Evict all pods of a node through the API, and let no new ones in.
    #[strum(serialize = "drain")]
    Drain { node: NodeId },
    /// The kubelet evicts a pod under pressure, or its program ends and is not restarted.
    #[strum(serialize = "evict")]
    Evict { pod: PodId },
    /// The container crashes and is started again in the same pod.
    #[strum(serialize = "restart")]
    Restart { pod: PodId },
    /// The node loses its power.
    #[strum(serialize = "kill")]
    Kill { node: NodeId },
    /// The node loses its network.
    #[strum(serialize = "cut-off")]
    CutOff { node: NodeId },
    /// The node comes back.
    #[strum(serialize = "revive")]
    Revive { node: NodeId },
    /// Switch a silent node off and say so (`node.kubernetes.io/out-of-service`).
    #[strum(serialize = "fence")]
    Fence { node: NodeId },
    /// The daemon of the node goes away.
    #[strum(serialize = "stop-daemon")]
    StopDaemon { node: NodeId },
    /// The daemon of the node comes back.
    #[strum(serialize = "start-daemon")]
    StartDaemon { node: NodeId },
    /// The file server stops answering.
    #[strum(serialize = "storage-down")]
    StorageDown,
    /// The file server answers again.
    #[strum(serialize = "storage-up")]
    StorageUp,

    /// Provision and bind a Pending volume.
    #[strum(serialize = "bind-claim")]
    BindClaim { volume: VolumeId },
    /// Find a sandbox for the claim and write it down. With `waited` the two seconds are over in
    /// which a member without an address is waited for.
    #[strum(serialize = "pick")]
    Pick { claim: ClaimId, waited: bool },
    /// Take the sandbox that was written down.
    #[strum(serialize = "adopt")]
    Adopt { claim: ClaimId },
    /// Make a member for the pool.
    #[strum(serialize = "refill")]
    Refill,
    /// Delete a member: one too many, a stale one, or one of a pool that is gone.
    #[strum(serialize = "drop")]
    Drop { sandbox: SandboxId },
    /// Replace a member that was not ready for five minutes.
    #[strum(serialize = "give-up")]
    GiveUp { sandbox: SandboxId },
    /// Make a pod for the sandbox.
    #[strum(serialize = "make-pod")]
    MakePod { sandbox: SandboxId },
    /// Find a node for the pod.
    #[strum(serialize = "place")]
    Place { pod: PodId, node: NodeId },
    /// Start the containers.
    #[strum(serialize = "run")]
    Run { pod: PodId },
    /// The agent finds `.ready` and goes to work.
    #[strum(serialize = "wake")]
    Wake { pod: PodId },
    /// Collect a sandbox whose owner is gone, or goes last.
    #[strum(serialize = "collect")]
    Collect { sandbox: SandboxId },
    /// Remove a claim that goes last.
    #[strum(serialize = "finish")]
    Finish { claim: ClaimId },
    /// Stop the containers of a pod that is to go.
    #[strum(serialize = "stop")]
    Stop { pod: PodId },
    /// Begin to remove the pod's emptyDir.
    #[strum(serialize = "remove-dir")]
    RemoveDir { pod: PodId },
    /// Come to the end of it.
    #[strum(serialize = "end-removal")]
    EndRemoval { pod: PodId },
    /// Remove the pod's object.
    #[strum(serialize = "forget")]
    Forget { pod: PodId },
}

/// Who moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Actor {
    /// Whoever's turn it is.
    Everybody,
    /// Somebody with `kubectl`.
    Person,
    /// The player that the text leaves out: it binds, signals, unbinds and keeps the finalizers.
    Orchestrator,
    /// The program in the sandbox.
    Agent,
    /// What happens to machines.
    Fault,
    /// The provisioner.
    Provisioner,
    /// The controller of SandboxClaims.
    ClaimController,
    /// The controller of SandboxWarmPools.
    PoolController,
    /// The controller of Sandboxes.
    SandboxController,
    /// The scheduler.
    Scheduler,
    /// The node's kubelet.
    Kubelet,
    /// The garbage collector.
    Collector,
}

impl Command {
    /// Its name, as stories write it.
    #[must_use]
    pub fn as_str(&self) -> &'static str {
        self.into()
    }

    /// Who makes this move.
    #[must_use]
    pub const fn actor(&self) -> Actor {
        match self {
            Command::Settle => Actor::Everybody,
            Command::Pass { .. }
            | Command::EditTemplate { .. }
            | Command::EditPool { .. }
            | Command::DeletePool
            | Command::Suspend { .. }
            | Command::Resume { .. }
            | Command::DeleteSandbox { .. }
            | Command::DeletePod { .. }
            | Command::Drain { .. }
            | Command::Fence { .. } => Actor::Person,
            Command::Claim { .. }
            | Command::Provision { .. }
            | Command::Select { .. }
            | Command::Protect { .. }
            | Command::Bind { .. }
            | Command::Signal { .. }
            | Command::Verify { .. }
            | Command::DeleteClaim { .. }
            | Command::StopAgent { .. }
            | Command::Unbind { .. }
            | Command::Release { .. }
            | Command::ReleasePod { .. }
            | Command::DeleteVolume { .. } => Actor::Orchestrator,
            Command::Write { .. }
            | Command::RemoveFiles { .. }
            | Command::Tamper { .. }
            | Command::UnmountInside { .. }
            | Command::Wake { .. } => Actor::Agent,
            Command::Restart { .. }
            | Command::Kill { .. }
            | Command::CutOff { .. }
            | Command::Revive { .. }
            | Command::StopDaemon { .. }
            | Command::StartDaemon { .. }
            | Command::StorageDown
            | Command::StorageUp => Actor::Fault,
            Command::BindClaim { .. } => Actor::Provisioner,
            Command::ExpireClaim { .. } | Command::Pick { .. } | Command::Adopt { .. } => {
                Actor::ClaimController
            }
            Command::Refill | Command::Drop { .. } | Command::GiveUp { .. } => Actor::PoolController,
            Command::ExpireSandbox { .. } | Command::MakePod { .. } => Actor::SandboxController,
            Command::Place { .. } => Actor::Scheduler,
            Command::Run { .. }
            | Command::Evict { .. }
            | Command::Stop { .. }
            | Command::RemoveDir { .. }
            | Command::EndRemoval { .. }
            | Command::Forget { .. } => Actor::Kubelet,
            Command::Collect { .. } | Command::Finish { .. } => Actor::Collector,
        }
    }
}
