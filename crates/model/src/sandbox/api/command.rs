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
#[strum(serialize_all = "kebab-case")]
pub enum Command {
    /// Disables or re-enables a guard, which is a rule that enforces the order of the
    /// orchestrator's steps.
    BypassGuard { guard: Rule, bypass: bool },
    /// Runs the controllers and other components until none of them has work left.
    Settle,

    /// Creates a SandboxClaim.
    CreateClaim { spec: ClaimSpec },
    /// Creates a PersistentVolumeClaim for a session.
    CreateVolume { spec: VolumeSpec },
    /// Selects the volume for a claim, either a new one or one from an earlier session.
    SelectVolume { claim: ClaimId, volume: VolumeId },
    /// Adds the finalizer to the pod.
    AddFinalizer { pod: PodId },
    /// The daemon creates the mount point, mounts the volume and makes the agent its owner.
    BindMount {
        pod: PodId,
        volume: VolumeId,
        mode: MountMode,
        target: MountTarget,
    },
    /// The daemon writes the `.ready` file, which signals the agent to start working.
    SignalReady { pod: PodId, location: ReadyLocation },
    /// Deletes the claim, which pauses or ends the session.
    DeleteClaim { claim: ClaimId, cascade: Cascade },
    /// Stops the agent process.
    StopAgent { pod: PodId },
    /// The daemon unmounts the topmost mount, immediately or lazily (`umount -l`).
    Unmount { pod: PodId, lazy: bool },
    /// Removes the finalizers of the claim and its pod.
    RemoveFinalizers { claim: ClaimId },
    /// Removes the finalizer of a pod.
    RemovePodFinalizer { pod: PodId },
    /// Deletes a volume's PersistentVolumeClaim.
    DeleteVolume { volume: VolumeId },

    /// The agent writes a line to its session's file.
    Write { pod: PodId },
    /// The agent removes all files that are visible to it in the `user_data` directory.
    RemoveFiles { pod: PodId },
    /// The agent replaces or removes the mount point.
    Tamper { pod: PodId, action: TamperAction },
    /// The agent unmounts the volume from inside the sandbox.
    UnmountInside { pod: PodId },

    /// Sets `operatingMode: Suspended`.
    Suspend { sandbox: SandboxId },
    /// The sandbox's `shutdownTime` passes.
    ExpireSandbox { sandbox: SandboxId },
    /// The claim expires.
    ExpireClaim { claim: ClaimId },
    /// Deletes a sandbox.
    DeleteSandbox { sandbox: SandboxId },
    /// Deletes a pod. With `force`, the Pod object is removed without waiting for its node.
    DeletePod { pod: PodId, force: bool },
    /// Cordons a node and evicts all its pods through the API.
    Drain { node: NodeId },
    /// The kubelet evicts a pod under node pressure, or its process exits and is not restarted.
    Evict { pod: PodId },
    /// The container crashes and restarts in the same pod.
    #[strum(serialize = "restart")]
    RestartContainer { pod: PodId },
    /// The node loses power.
    PowerOff { node: NodeId },
    /// The node loses its network connection.
    Disconnect { node: NodeId },
    /// The node recovers and is uncordoned.
    RestoreNode { node: NodeId },
    /// Powers off an unreachable node and adds the `node.kubernetes.io/out-of-service` taint.
    Fence { node: NodeId },
    /// The file server stops responding.
    StorageDown,
    /// The file server responds again.
    StorageUp,

    /// Provisions and binds a Pending volume.
    #[strum(serialize = "bind-claim")]
    BindVolume { volume: VolumeId },
    /// Picks a sandbox for the claim and records the choice.
    PickSandbox { claim: ClaimId },
    /// Gives a new sandbox to a claim that [waits for the pool](crate::sandbox::World::is_waiting_for_pool).
    /// The controller does so after a timeout, so this action is never due by itself.
    ColdStart { claim: ClaimId },
    /// Adopts the sandbox that was picked.
    AdoptSandbox { claim: ClaimId },
    /// Creates a pool member.
    RefillPool,
    /// Creates a pod for the sandbox.
    CreatePod { sandbox: SandboxId },
    /// Binds the pod to a node.
    SchedulePod { pod: PodId, node: NodeId },
    /// Starts the pod's containers.
    StartContainers { pod: PodId },
    /// The agent finds `.ready` and starts working.
    WakeAgent { pod: PodId },
    /// Garbage-collects a sandbox whose owner is gone or in foreground deletion.
    CollectSandbox { sandbox: SandboxId },
    /// Removes a claim at the end of its foreground deletion.
    FinishClaimDeletion { claim: ClaimId },
    /// Stops the containers of a Terminating pod.
    StopContainers { pod: PodId },
    /// Starts removing the pod's emptyDir.
    BeginEmptyDirRemoval { pod: PodId },
    /// Finishes removing the pod's emptyDir.
    FinishEmptyDirRemoval { pod: PodId },
    /// Removes the Pod object.
    RemovePod { pod: PodId },
}

impl Command {
    /// Returns the command's name in stories.
    #[must_use]
    pub fn as_str(&self) -> &'static str {
        self.into()
    }
}
