//! The commands of the sandbox model.
//!
//! In this module, a *claim* is a SandboxClaim, the *pool* is the SandboxWarmPool, and the *daemon*
//! is the process on each node that mounts volumes into running pods. The *agent* is the process in
//! a sandbox, and a *session* is one agent working on its volume. The *orchestrator* is the
//! application that starts and ends sessions.

use super::rule::Rule;
use super::spec::{
    Cascade, ClaimId, ClaimSpec, MountMode, MountTarget, PodId, ReadyLocation, SandboxId,
    TamperAction, VolumeId, VolumeSpec,
};
use crate::names::NodeId;
use strum::IntoStaticStr;

/// An action by a user, the orchestrator, an agent, a controller or the environment.
#[derive(Clone, Debug, PartialEq, Eq, Hash, IntoStaticStr)]
#[allow(
    missing_docs,
    reason = "the field names and types are self-explanatory"
)]
pub enum Command {
    /// Disables or re-enables a guard, which is a rule that enforces the order of the
    /// orchestrator's steps.
    #[strum(serialize = "bypass-guard")]
    BypassGuard { guard: Rule, bypass: bool },
    /// Runs the controllers and other components until none of them has work left.
    #[strum(serialize = "settle")]
    Settle,

    /// Creates a SandboxClaim.
    #[strum(serialize = "create-claim")]
    CreateClaim { spec: ClaimSpec },
    /// Creates a PersistentVolumeClaim for a session.
    #[strum(serialize = "create-volume")]
    CreateVolume { spec: VolumeSpec },
    /// Selects the volume for a claim, either a new one or one from an earlier session.
    #[strum(serialize = "select-volume")]
    SelectVolume { claim: ClaimId, volume: VolumeId },
    /// Adds the finalizer to the pod.
    #[strum(serialize = "add-finalizer")]
    AddFinalizer { pod: PodId },
    /// The daemon creates the mount point, mounts the volume and makes the agent its owner.
    #[strum(serialize = "bind-mount")]
    BindMount {
        pod: PodId,
        volume: VolumeId,
        mode: MountMode,
        target: MountTarget,
    },
    /// The daemon writes the `.ready` file, which signals the agent to start working.
    #[strum(serialize = "signal-ready")]
    SignalReady { pod: PodId, location: ReadyLocation },
    /// Deletes the claim, which pauses or ends the session.
    #[strum(serialize = "delete-claim")]
    DeleteClaim { claim: ClaimId, cascade: Cascade },
    /// Stops the agent process.
    #[strum(serialize = "stop-agent")]
    StopAgent { pod: PodId },
    /// The daemon unmounts the topmost mount, immediately or lazily (`umount -l`).
    #[strum(serialize = "unmount")]
    Unmount { pod: PodId, lazy: bool },
    /// Removes the finalizers of the claim and its pod.
    #[strum(serialize = "remove-finalizers")]
    RemoveFinalizers { claim: ClaimId },
    /// Removes the finalizer of a pod.
    #[strum(serialize = "remove-pod-finalizer")]
    RemovePodFinalizer { pod: PodId },
    /// Deletes a volume's PersistentVolumeClaim.
    #[strum(serialize = "delete-volume")]
    DeleteVolume { volume: VolumeId },

    /// The agent writes a line to its session's file.
    #[strum(serialize = "write")]
    Write { pod: PodId },
    /// The agent removes all files that are visible to it in the `user_data` directory.
    #[strum(serialize = "remove-files")]
    RemoveFiles { pod: PodId },
    /// The agent replaces or removes the mount point.
    #[strum(serialize = "tamper")]
    Tamper { pod: PodId, action: TamperAction },
    /// The agent unmounts the volume from inside the sandbox.
    #[strum(serialize = "unmount-inside")]
    UnmountInside { pod: PodId },

    /// Sets `operatingMode: Suspended`.
    #[strum(serialize = "suspend")]
    Suspend { sandbox: SandboxId },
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
    RestartContainer { pod: PodId },
    /// The node loses power.
    #[strum(serialize = "power-off")]
    PowerOff { node: NodeId },
    /// The node loses its network connection.
    #[strum(serialize = "disconnect")]
    Disconnect { node: NodeId },
    /// The node recovers and is uncordoned.
    #[strum(serialize = "restore-node")]
    RestoreNode { node: NodeId },
    /// Powers off an unreachable node and adds the `node.kubernetes.io/out-of-service` taint.
    #[strum(serialize = "fence")]
    Fence { node: NodeId },
    /// The file server stops responding.
    #[strum(serialize = "storage-down")]
    StorageDown,
    /// The file server responds again.
    #[strum(serialize = "storage-up")]
    StorageUp,

    /// Provisions and binds a Pending volume.
    #[strum(serialize = "bind-claim")]
    BindVolume { volume: VolumeId },
    /// Picks a sandbox for the claim and records the choice.
    #[strum(serialize = "pick-sandbox")]
    PickSandbox { claim: ClaimId },
    /// Adopts the sandbox that was picked.
    #[strum(serialize = "adopt-sandbox")]
    AdoptSandbox { claim: ClaimId },
    /// Creates a pool member.
    #[strum(serialize = "refill-pool")]
    RefillPool,
    /// Creates a pod for the sandbox.
    #[strum(serialize = "create-pod")]
    CreatePod { sandbox: SandboxId },
    /// Binds the pod to a node.
    #[strum(serialize = "schedule-pod")]
    SchedulePod { pod: PodId, node: NodeId },
    /// Starts the pod's containers.
    #[strum(serialize = "start-containers")]
    StartContainers { pod: PodId },
    /// The agent finds `.ready` and starts working.
    #[strum(serialize = "wake-agent")]
    WakeAgent { pod: PodId },
    /// Garbage-collects a sandbox whose owner is gone or in foreground deletion.
    #[strum(serialize = "collect-sandbox")]
    CollectSandbox { sandbox: SandboxId },
    /// Removes a claim at the end of its foreground deletion.
    #[strum(serialize = "finish-claim-deletion")]
    FinishClaimDeletion { claim: ClaimId },
    /// Stops the containers of a Terminating pod.
    #[strum(serialize = "stop-containers")]
    StopContainers { pod: PodId },
    /// Starts removing the pod's emptyDir.
    #[strum(serialize = "begin-empty-dir-removal")]
    BeginEmptyDirRemoval { pod: PodId },
    /// Finishes removing the pod's emptyDir.
    #[strum(serialize = "finish-empty-dir-removal")]
    FinishEmptyDirRemoval { pod: PodId },
    /// Removes the Pod object.
    #[strum(serialize = "remove-pod")]
    RemovePod { pod: PodId },
}

impl Command {
    /// Returns the command's name in stories.
    #[must_use]
    pub fn as_str(&self) -> &'static str {
        self.into()
    }
}
