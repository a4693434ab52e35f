//! The commands of the sandbox model, and the actors that issue them.

use super::rule::Rule;
use super::spec::{
    Cascade, ClaimId, ClaimSpec, Mark, Mode, PodId, SandboxId, Strategy, Tamper, Target, Template, VolumeId,
    VolumeSpec,
};
use crate::place::NodeId;
use strum::IntoStaticStr;

/// An action by a user, the orchestrator, an agent, a controller or the environment.
#[derive(Clone, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
#[allow(missing_docs, reason = "the field names and types are self-explanatory")]
pub enum Command {
    /// Bypasses a guard from now on, or enforces it again.
    #[strum(serialize = "pass")]
    Pass { guard: Rule, past: bool },
    /// Runs the actions that are due until there are none left.
    #[strum(serialize = "settle")]
    Settle,

    /// Changes the template. Existing sandboxes keep the template that they were created from.
    #[strum(serialize = "edit-template")]
    EditTemplate { template: Template },
    /// Changes the size and update strategy of the pool.
    #[strum(serialize = "edit-pool")]
    EditPool { replicas: u32, strategy: Strategy },
    /// Deletes the pool.
    #[strum(serialize = "delete-pool")]
    DeletePool,
    /// Creates a SandboxClaim.
    #[strum(serialize = "claim")]
    Claim { spec: ClaimSpec },
    /// Creates a PersistentVolumeClaim for a session.
    #[strum(serialize = "provision")]
    Provision { spec: VolumeSpec },
    /// Selects the volume for a claim: a new one, or that of an earlier session.
    #[strum(serialize = "select")]
    Select { claim: ClaimId, volume: VolumeId },
    /// Adds the finalizer to the pod.
    #[strum(serialize = "protect")]
    Protect { pod: PodId },
    /// Asks the daemon to create the directory, mount the volume and change its owner to the agent.
    #[strum(serialize = "bind")]
    Bind { pod: PodId, volume: VolumeId, mode: Mode, target: Target },
    /// Asks the daemon to write `.ready`.
    #[strum(serialize = "signal")]
    Signal { pod: PodId, mark: Mark },
    /// Checks from inside the sandbox that the volume itself is visible, not just `.ready`.
    #[strum(serialize = "verify")]
    Verify { pod: PodId },
    /// Deletes the claim, which pauses or ends the session.
    #[strum(serialize = "delete-claim")]
    DeleteClaim { claim: ClaimId, cascade: Cascade },
    /// Tells the agent to exit.
    #[strum(serialize = "stop-agent")]
    StopAgent { pod: PodId },
    /// Asks the daemon to unmount the topmost mount, immediately or lazily (`umount -l`).
    #[strum(serialize = "unbind")]
    Unbind { pod: PodId, lazy: bool },
    /// Removes the finalizers of the claim and its pod.
    #[strum(serialize = "release")]
    Release { claim: ClaimId },
    /// Removes the finalizer of a pod.
    #[strum(serialize = "release-pod")]
    ReleasePod { pod: PodId },
    /// Deletes a volume's PersistentVolumeClaim.
    #[strum(serialize = "delete-volume")]
    DeleteVolume { volume: VolumeId },

    /// The agent writes a line to its session's file.
    #[strum(serialize = "write")]
    Write { pod: PodId },
    /// The agent removes all files that it sees in `user_data`.
    #[strum(serialize = "remove-files")]
    RemoveFiles { pod: PodId },
    /// The agent replaces or removes the mount point.
    #[strum(serialize = "tamper")]
    Tamper { pod: PodId, how: Tamper },
    /// The agent unmounts the volume that it sees.
    #[strum(serialize = "unmount-inside")]
    UnmountInside { pod: PodId },

    /// Sets `operatingMode: Suspended`.
    #[strum(serialize = "suspend")]
    Suspend { sandbox: SandboxId },
    /// Sets `operatingMode: Running`.
    #[strum(serialize = "resume")]
    Resume { sandbox: SandboxId },
    /// The sandbox's `shutdownTime` passes.
    #[strum(serialize = "expire-sandbox")]
    ExpireSandbox { sandbox: SandboxId },
    /// The claim expires.
    #[strum(serialize = "expire-claim")]
    ExpireClaim { claim: ClaimId },
    /// Deletes a sandbox.
    #[strum(serialize = "delete-sandbox")]
    DeleteSandbox { sandbox: SandboxId },
    /// Deletes a pod. With `force`, the Pod object is removed without waiting for its node.
    #[strum(serialize = "delete-pod")]
    DeletePod { pod: PodId, force: bool },
    /// Cordons a node and evicts all its pods through the API.
    #[strum(serialize = "drain")]
    Drain { node: NodeId },
    /// The kubelet evicts a pod under node pressure, or its process exits and is not restarted.
    #[strum(serialize = "evict")]
    Evict { pod: PodId },
    /// The container crashes and restarts in the same pod.
    #[strum(serialize = "restart")]
    Restart { pod: PodId },
    /// The node loses power.
    #[strum(serialize = "kill")]
    Kill { node: NodeId },
    /// The node loses its network connection.
    #[strum(serialize = "cut-off")]
    CutOff { node: NodeId },
    /// The node recovers.
    #[strum(serialize = "revive")]
    Revive { node: NodeId },
    /// Powers off an unreachable node and adds the `node.kubernetes.io/out-of-service` taint.
    #[strum(serialize = "fence")]
    Fence { node: NodeId },
    /// The node's daemon stops.
    #[strum(serialize = "stop-daemon")]
    StopDaemon { node: NodeId },
    /// The node's daemon starts again.
    #[strum(serialize = "start-daemon")]
    StartDaemon { node: NodeId },
    /// The file server stops responding.
    #[strum(serialize = "storage-down")]
    StorageDown,
    /// The file server responds again.
    #[strum(serialize = "storage-up")]
    StorageUp,

    /// Provisions and binds a Pending volume.
    #[strum(serialize = "bind-claim")]
    BindClaim { volume: VolumeId },
    /// Picks a sandbox for the claim and records the choice. `waited` means that the two-second
    /// wait for a pool member without an IP address has expired.
    #[strum(serialize = "pick")]
    Pick { claim: ClaimId, waited: bool },
    /// Adopts the sandbox that was picked.
    #[strum(serialize = "adopt")]
    Adopt { claim: ClaimId },
    /// Creates a pool member.
    #[strum(serialize = "refill")]
    Refill,
    /// Deletes a pool member that is surplus or stale, or whose pool is gone.
    #[strum(serialize = "drop")]
    Drop { sandbox: SandboxId },
    /// Replaces a pool member that has not become ready within five minutes.
    #[strum(serialize = "give-up")]
    GiveUp { sandbox: SandboxId },
    /// Creates a pod for the sandbox.
    #[strum(serialize = "make-pod")]
    MakePod { sandbox: SandboxId },
    /// Binds the pod to a node.
    #[strum(serialize = "place")]
    Place { pod: PodId, node: NodeId },
    /// Starts the pod's containers.
    #[strum(serialize = "run")]
    Run { pod: PodId },
    /// The agent finds `.ready` and starts working.
    #[strum(serialize = "wake")]
    Wake { pod: PodId },
    /// Garbage-collects a sandbox whose owner is gone or in foreground deletion.
    #[strum(serialize = "collect")]
    Collect { sandbox: SandboxId },
    /// Removes a claim at the end of its foreground deletion.
    #[strum(serialize = "finish")]
    Finish { claim: ClaimId },
    /// Stops the containers of a Terminating pod.
    #[strum(serialize = "stop")]
    Stop { pod: PodId },
    /// Starts removing the pod's emptyDir.
    #[strum(serialize = "remove-dir")]
    RemoveDir { pod: PodId },
    /// Finishes removing the pod's emptyDir.
    #[strum(serialize = "end-removal")]
    EndRemoval { pod: PodId },
    /// Removes the Pod object.
    #[strum(serialize = "forget")]
    Forget { pod: PodId },
}

/// The user or component that performs a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Actor {
    /// Whichever component has work to do.
    Everybody,
    /// A user with `kubectl`.
    Person,
    /// The component that the article leaves out. It mounts, signals, unmounts and manages the
    /// finalizers.
    Orchestrator,
    /// The process in the sandbox.
    Agent,
    /// Hardware and the network.
    Fault,
    /// The provisioner.
    Provisioner,
    /// The SandboxClaim controller.
    ClaimController,
    /// The SandboxWarmPool controller.
    PoolController,
    /// The Sandbox controller.
    SandboxController,
    /// The scheduler.
    Scheduler,
    /// The node's kubelet.
    Kubelet,
    /// The garbage collector.
    Collector,
}

impl Command {
    /// Returns the command's name in stories.
    #[must_use]
    pub fn as_str(&self) -> &'static str {
        self.into()
    }

    /// Returns who performs this command.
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
