//! The objects of the sandbox model: nodes, sandboxes, pods and their mounts, claims and volumes.
//!
//! The *agent* is the process that runs in a sandbox's pod, and the *orchestrator* starts and ends
//! user sessions. At the orchestrator's request, a storage *daemon* on the node mounts the
//! session's volume at `user_data` in the pod's emptyDir. The orchestrator then writes a `.ready`
//! file to signal the agent to start. A *claim* is a SandboxClaim, not a PVC.

use super::spec::{
    Cascade, ClaimId, ClaimSpec, FileOwner, MountMethod, MountMode, MountTarget, PodId, SandboxId,
    Template, VolumeId, VolumeSpec,
};
use crate::names::{Name, NodeId};
use alloc::vec::Vec;

/// The real state of a node. Other components cannot tell the two unreachable states apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NodeHealth {
    /// The node is reachable.
    Up,
    /// The node is shut down, so its containers and mounts are gone.
    PoweredOff,
    /// The node is unreachable but still running.
    Partitioned,
}

/// A node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    /// The node's name.
    pub name: Name,
    /// Whether the node is reachable, and if not, why.
    pub health: NodeHealth,
    /// Whether the node's mounts are shared, as systemd configures them. With a private mount tree,
    /// no mounts propagate to containers.
    pub shared_mounts: bool,
    /// Whether the node is cordoned.
    pub cordoned: bool,
}

impl Node {
    /// Creates a healthy node.
    #[must_use]
    pub const fn new(name: Name) -> Node {
        Node {
            name,
            health: NodeHealth::Up,
            shared_mounts: true,
            cordoned: false,
        }
    }
}

/// The file server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FileServer {
    /// Whether the server is responding.
    pub up: bool,
    /// `root_squash`: root on a node is mapped to `nobody`.
    pub root_squash: bool,
    /// How the daemon mounts a volume.
    pub mount_method: MountMethod,
}

/// A SandboxWarmPool.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pool {
    /// The pool's name, which is the prefix of its members' names.
    pub name: Name,
    /// The desired number of members.
    pub replicas: u32,
}

/// The owner of a sandbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SandboxOwner {
    /// The pool, so the sandbox is warm and unclaimed.
    Pool,
    /// A claim.
    Claim(ClaimId),
}

/// The lifecycle phase of a sandbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SandboxPhase {
    /// The sandbox should have a pod.
    Running,
    /// The sandbox has no pod, but is kept (`operatingMode: Suspended`).
    Suspended,
    /// The sandbox will not get another pod (`SandboxExpired`).
    Expired,
    /// The sandbox has been deleted.
    Deleted,
}

/// A Sandbox. The model keeps it after deletion, so that its ID stays valid.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sandbox {
    /// The sandbox's name, which its pods share.
    pub name: Name,
    /// The sandbox's owner.
    pub owner: SandboxOwner,
    /// Whether a claim adopted the sandbox from the warm pool, or `None` while it is in the pool.
    pub warm: Option<bool>,
    /// The lifecycle phase.
    pub phase: SandboxPhase,
    /// The template that the sandbox was created from.
    pub template: Template,
    /// The sandbox's most recent pod.
    pub pod: Option<PodId>,
}

/// The state of a pod's containers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ContainerState {
    /// The pod has not been scheduled.
    Unscheduled,
    /// The containers are starting.
    Starting,
    /// The containers are running, and the pod has an IP address.
    Running,
    /// The containers have stopped permanently.
    Stopped,
}

/// What is at `user_data` in the emptyDir, underneath any mounts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MountPoint {
    /// Nothing.
    Absent,
    /// A directory created by the daemon, to which the agent cannot write.
    RootOwned,
    /// A directory created by the agent.
    AgentOwned,
    /// A symbolic link created by the agent, pointing outside the emptyDir.
    Symlink,
}

/// A mount on the node for a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Mount {
    /// The mounted volume.
    pub volume: VolumeId,
    /// The mount mode.
    pub mode: MountMode,
    /// Where the mount really is. This is `HostPath` if a path or symbolic link led outside the
    /// emptyDir.
    pub location: MountTarget,
}

/// The location of the agent's working directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Cwd {
    /// In a volume. The working directory stays there even if the volume is unmounted.
    Volume {
        /// The volume.
        volume: VolumeId,
        /// Whether the mount was writable.
        writable: bool,
    },
    /// In the emptyDir's own directory, underneath any later mount.
    Directory,
}

/// The state of the agent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Agent {
    /// The agent is waiting for `.ready`.
    Waiting,
    /// The agent is working in this directory.
    Working(Cwd),
    /// The agent has exited.
    Exited,
}

/// A change that an agent makes to a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct VolumeWrite {
    /// What the agent does.
    pub kind: WriteKind,
    /// The volume.
    pub volume: VolumeId,
    /// Whether the agent reaches the volume through a writable mount.
    pub writable: bool,
}

/// The kind of a [`VolumeWrite`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WriteKind {
    /// Appends a line to the session's file.
    Append,
    /// Removes all files.
    RemoveFiles,
}

/// The kubelet's progress in removing a pod's emptyDir.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum EmptyDirRemoval {
    /// The removal has not started.
    NotStarted,
    /// The removal is running, inside this mount if there is one.
    InProgress(Option<Mount>),
    /// The removal failed on a mount and is being retried.
    Stuck,
    /// The emptyDir has been removed.
    Done,
}

/// A pod, identified by its UID.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pod {
    /// The sandbox that owns the pod.
    pub sandbox: SandboxId,
    /// The node to which the pod is bound.
    pub node: Option<NodeId>,
    /// The state of the pod's containers.
    pub containers: ContainerState,
    /// Whether the pod was evicted under node pressure or exited on its own. It is not restarted.
    pub failed: bool,
    /// Whether the pod has a deletion timestamp.
    pub terminating: bool,
    /// Whether the pod has the orchestrator's finalizer.
    pub finalizer: bool,
    /// Whether the Pod object has been removed from the API.
    pub removed: bool,
    /// What is at `user_data` underneath any mounts.
    pub mount_point: MountPoint,
    /// The node's mounts for the pod, with the topmost last.
    pub mounts: Vec<Mount>,
    /// The container's private copy of a mount, made when it started. It outlives an unmount on the
    /// node.
    pub private_mount: Option<Mount>,
    /// Whether the agent has unmounted the volume in its own mount namespace.
    pub unmounted_inside: bool,
    /// Whether `.ready` is in the emptyDir.
    pub has_ready_file: bool,
    /// Whether the orchestrator has signaled that the volume is ready. This is reset when the
    /// agent exits or the volume is unmounted.
    pub signaled: bool,
    /// Whether `.ready` was written by another client of the file server. The agent then sees it
    /// late, because the node has cached the failed lookup.
    pub signaled_remotely: bool,
    /// The state of the pod's agent.
    pub agent: Agent,
    /// The write that the agent is blocked in until the file server responds.
    pub blocked_write: Option<VolumeWrite>,
    /// Whether the agent wrote to the emptyDir instead of the volume, after the orchestrator had
    /// signaled that the volume was ready.
    pub has_local_work: bool,
    /// The progress of removing the pod's emptyDir.
    pub removal: EmptyDirRemoval,
    /// Whether files that the agent wrote to the emptyDir were deleted along with it.
    pub work_lost: bool,
}

/// A SandboxClaim. The model keeps it after deletion, so that its ID stays valid.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Claim {
    /// The claim's spec.
    pub spec: ClaimSpec,
    /// Whether the claim still has its finalizer.
    pub finalizer: bool,
    /// The cascading policy, if the claim is being deleted.
    pub deletion: Option<Cascade>,
    /// Whether the claim has been removed from the API.
    pub removed: bool,
    /// Whether the claim has expired.
    pub expired: bool,
    /// The pool member that the controller has picked but not yet adopted.
    pub picked: Option<SandboxId>,
    /// The claim's sandbox.
    pub sandbox: Option<SandboxId>,
    /// The volume that the orchestrator selected for the claim.
    pub volume: Option<VolumeId>,
}

/// The phase of a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VolumePhase {
    /// The volume has not been provisioned.
    Pending,
    /// The volume is provisioned and bound.
    Bound,
    /// The volume has been deleted, along with its data.
    Deleted,
}

/// How many of a volume's files the kubelet has deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WipeExtent {
    /// None of them.
    None,
    /// Some of them.
    Partial,
    /// All of them.
    Full,
}

/// A volume and its files.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Volume {
    /// The volume's spec.
    pub spec: VolumeSpec,
    /// The volume's phase.
    pub phase: VolumePhase,
    /// The owner of the files.
    pub files_owner: FileOwner,
    /// The number of files that remain from before the first session.
    pub initial_files: u32,
    /// The pods that have written a file that is still on the volume, sorted by ID.
    pub written_by: Vec<PodId>,
    /// Whether `.ready` has been written to the volume.
    pub has_ready_file: bool,
    /// How many of the files the kubelet has deleted.
    pub wiped: WipeExtent,
    /// Whether the volume was deleted while a node had it mounted.
    pub deleted_while_mounted: bool,
}

impl Volume {
    /// Returns the current number of files.
    #[must_use]
    pub fn files(&self) -> u32 {
        self.initial_files + self.written_by.len() as u32
    }
}
