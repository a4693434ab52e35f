//! The `given` block and the actions of the `sandbox` model.
//!
//! Here, a *claim* is a SandboxClaim rather than a PVC, the *orchestrator* is the service that
//! starts and ends sessions, and a *guard* is a constraint on the order of its steps. See
//! [`tsunagu_model::sandbox`] for an overview.

use crate::format::{Keyword, Name, NameRef, Set, Vocabulary, vocabulary};
use crate::yaml::Spanned;
use serde::Deserialize;
use tsunagu_model::sandbox::{
    Cascade, FileOwner, MountMethod, MountMode, MountPropagation, MountTarget, ReadyLocation, Rule,
    Runtime, ShutdownPolicy, TamperAction,
};

vocabulary! {
    Cascade,
    FileOwner,
    MountMethod,
    MountMode,
    MountPropagation,
    MountTarget,
    ReadyLocation,
    Runtime,
    ShutdownPolicy,
    TamperAction,
}

/// A story can disable only the safety checks in [`Rule::GUARDS`], so other rules have no keyword.
impl Vocabulary for Rule {
    fn keywords() -> Vec<(&'static str, Rule)> {
        Rule::GUARDS
            .iter()
            .map(|guard| (guard.as_str(), *guard))
            .collect()
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Given {
    pub(super) nodes: Vec<Node>,
    /// The warm pool. Its sandboxes are running before the first step.
    pub(super) pool: Pool,
    /// The template of the sandboxes.
    pub(super) template: Option<Spanned<Template>>,
    /// The file server.
    #[serde(default)]
    pub(super) storage: Storage,
    /// The guards that are disabled from the start.
    #[serde(default)]
    pub(super) bypassed_guards: Set<Keyword<Rule>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Node {
    pub(super) name: NameRef,
    /// Whether the node's mounts have shared propagation. Defaults to `true`.
    pub(super) shared_mounts: Option<bool>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Pool {
    /// The sandboxes of the pool are named `NAME-1`, `NAME-2` and so on.
    pub(super) name: Name,
    /// Defaults to 1.
    pub(super) replicas: Option<Spanned<u32>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Template {
    /// The container runtime. Defaults to `gvisor`.
    pub(super) runtime: Option<Keyword<Runtime>>,
    /// The mount propagation of the workspace. Defaults to `HostToContainer`.
    pub(super) mount_propagation: Option<Keyword<MountPropagation>>,
    /// Whether the gVisor annotation that forces a shared mount is set. Defaults to `true`.
    pub(super) force_shared: Option<bool>,
    /// Whether the agent is allowed to unmount. Defaults to `false`.
    pub(super) privileged: Option<bool>,
    /// Whether the emptyDir has the sticky bit. Defaults to `false`.
    pub(super) sticky: Option<bool>,
}

#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Storage {
    /// Whether the server maps root to an unprivileged user.
    #[serde(default)]
    pub(super) root_squash: bool,
    /// How the daemon mounts volumes. Defaults to `nfs`.
    pub(super) mount: Option<Keyword<MountMethod>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct SandboxClaim {
    pub(super) name: NameRef,
    /// Whether the claim has the orchestrator's finalizer. Defaults to `true`.
    pub(super) finalizer: Option<bool>,
    /// What happens when the claim expires. Defaults to `Retain`.
    pub(super) shutdown_policy: Option<Keyword<ShutdownPolicy>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Volume {
    pub(super) name: Name,
    /// The number of existing files. Defaults to 0.
    pub(super) files: Option<Spanned<u32>>,
    /// The owner of the existing files. Defaults to `root`.
    pub(super) files_owner: Option<Keyword<FileOwner>>,
    /// Whether the existing files are in one subdirectory. Defaults to `true`.
    pub(super) nested: Option<bool>,
}

#[derive(Deserialize)]
#[serde(
    rename_all = "kebab-case",
    rename_all_fields = "camelCase",
    deny_unknown_fields
)]
pub(crate) enum Action {
    /// Disables a guard.
    BypassGuard { guard: Keyword<Rule> },
    /// Enables a guard again.
    EnforceGuard { guard: Keyword<Rule> },
    /// Runs the controllers until they have nothing left to do.
    Settle {},

    /// The orchestrator creates a SandboxClaim.
    CreateClaim(SandboxClaim),
    /// The orchestrator creates a PVC for a session.
    CreateVolume(Volume),
    /// The orchestrator assigns a volume to a claim.
    SelectVolume { claim: NameRef, volume: NameRef },
    /// The orchestrator adds its finalizer to a pod.
    AddFinalizer { pod: NameRef },
    /// The orchestrator asks the storage daemon to mount a volume into a running pod.
    BindMount {
        pod: NameRef,
        volume: NameRef,
        /// Defaults to `rw`.
        mode: Option<Keyword<MountMode>>,
        /// Defaults to `subdirectory`.
        target: Option<Keyword<MountTarget>>,
    },
    /// The orchestrator requests that the `.ready` file be written.
    SignalReady {
        pod: NameRef,
        /// Defaults to `directory`.
        location: Option<Keyword<ReadyLocation>>,
    },
    /// Deletes a SandboxClaim, to pause or end the session.
    DeleteClaim {
        claim: NameRef,
        /// Defaults to `background`.
        cascade: Option<Keyword<Cascade>>,
    },
    /// The orchestrator tells the agent to exit.
    StopAgent { pod: NameRef },
    /// The orchestrator requests that the topmost mount be unmounted.
    Unmount {
        pod: NameRef,
        /// Whether to use `umount -l`.
        #[serde(default)]
        lazy: bool,
    },
    /// The orchestrator removes its finalizers from a claim and its pod.
    RemoveFinalizers { claim: NameRef },
    /// The orchestrator removes its finalizer from a pod.
    RemovePodFinalizer { pod: NameRef },
    /// Deletes the PVC of a volume.
    DeleteVolume { volume: NameRef },

    /// The agent writes a file.
    Write { pod: NameRef },
    /// The agent deletes all files that it can see.
    RemoveFiles { pod: NameRef },
    /// The agent modifies the mount point.
    Tamper {
        pod: NameRef,
        action: Keyword<TamperAction>,
    },
    /// The agent unmounts the volume inside its container.
    UnmountInside { pod: NameRef },

    /// Sets `operatingMode: Suspended`.
    Suspend { sandbox: NameRef },
    /// A sandbox expires.
    ExpireSandbox { sandbox: NameRef },
    /// Deletes a sandbox.
    DeleteSandbox { sandbox: NameRef },
    /// A claim expires.
    ExpireClaim { claim: NameRef },
    /// Deletes a pod.
    DeletePod {
        pod: NameRef,
        /// Whether to delete it without waiting for the kubelet.
        #[serde(default)]
        force: bool,
    },
    /// Evicts the pods of a node through the Eviction API.
    Drain { node: NameRef },
    /// The kubelet evicts a pod, or the pod exits and is not restarted.
    Evict { pod: NameRef },
    /// A pod's container crashes and is restarted.
    Restart { pod: NameRef },
    /// A node loses power.
    PowerOff { node: NameRef },
    /// A node loses its network connection.
    Disconnect { node: NameRef },
    /// A node recovers.
    RestoreNode { node: NameRef },
    /// Fences an unreachable node by powering it off.
    Fence { node: NameRef },
    /// The file server becomes unreachable.
    StorageDown {},
    /// The file server recovers.
    StorageUp {},

    /// The provisioner provisions a volume and binds its PVC.
    BindClaim { volume: NameRef },
    /// The claim controller chooses a sandbox for a claim.
    PickSandbox { claim: NameRef },
    /// The claim controller adopts the sandbox that it chose.
    AdoptSandbox { claim: NameRef },
    /// The pool controller creates a sandbox.
    RefillPool {},
    /// The sandbox controller creates the pod of a sandbox.
    CreatePod { sandbox: NameRef },
    /// The scheduler assigns a pod to a node.
    SchedulePod { pod: NameRef, node: NameRef },
    /// The kubelet starts a pod's containers.
    StartContainers { pod: NameRef },
    /// The agent finds `.ready` and starts working.
    WakeAgent { pod: NameRef },
    /// The garbage collector deletes a sandbox whose owner is deleted.
    CollectSandbox { sandbox: NameRef },
    /// The garbage collector completes the foreground deletion of a claim.
    FinishClaimDeletion { claim: NameRef },
    /// The kubelet stops a pod's containers.
    StopContainers { pod: NameRef },
    /// The kubelet starts removing a pod's emptyDir.
    BeginEmptyDirRemoval { pod: NameRef },
    /// The kubelet finishes removing a pod's emptyDir.
    FinishEmptyDirRemoval { pod: NameRef },
    /// The Pod object is removed from the API server.
    RemovePod { pod: NameRef },
}
