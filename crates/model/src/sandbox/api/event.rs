//! The events of the sandbox model.
//!
//! A *claim* here is a SandboxClaim, not a PVC. The *agent* is the process that runs in a sandbox,
//! and it waits for a `.ready` file before it starts working. A *guard* is a rule that enforces the
//! order of the steps and can be bypassed. The *pool* is a SandboxWarmPool, whose *members* are
//! sandboxes started in advance. The *orchestrator* starts and ends user sessions, and a storage
//! *daemon* on each node mounts their volumes.

use super::object::{Cwd, Mount, VolumeWrite};
use super::rule::Rule;
use super::spec::{
    Cascade, ClaimId, ClaimSpec, PodId, ReadyLocation, SandboxId, TamperAction, VolumeId,
    VolumeSpec,
};
use crate::names::NodeId;

/// Something that happened in the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(
    missing_docs,
    reason = "the field names and types are self-explanatory"
)]
pub enum Event {
    /// A guard is bypassed from now on, or enforced again.
    GuardBypassChanged { guard: Rule, bypass: bool },
    /// This guard would have rejected the command, but was bypassed.
    GuardBypassed { guard: Rule },
    /// The command had no effect, because the state was already as requested.
    NothingToDo,

    /// The pool created a member.
    PoolMemberCreated { sandbox: SandboxId },

    /// A claim was created.
    ClaimCreated { claim: ClaimId, spec: ClaimSpec },
    /// The controller recorded which pool member it will adopt.
    SandboxPicked { claim: ClaimId, sandbox: SandboxId },
    /// The claim adopted the pool member.
    SandboxAdopted { claim: ClaimId, sandbox: SandboxId },
    /// Another claim adopted the member first, or the member is gone. The controller will pick
    /// again.
    AdoptionConflict { claim: ClaimId, sandbox: SandboxId },
    /// No pool member was suitable, so a sandbox was created with the claim's name.
    ColdStarted { claim: ClaimId, sandbox: SandboxId },
    /// The claim was marked for deletion. Emitted again for each repeated request.
    ClaimTerminating { claim: ClaimId, cascade: Cascade },
    /// The claim's finalizer was removed.
    ClaimFinalizerRemoved { claim: ClaimId },
    /// The claim was removed.
    ClaimDeleted { claim: ClaimId },
    /// The claim expired.
    ClaimExpired { claim: ClaimId },

    /// A PVC was created.
    VolumeRequested { volume: VolumeId, spec: VolumeSpec },
    /// The volume was provisioned and bound.
    VolumeBound { volume: VolumeId },
    /// The orchestrator selected the volume for a claim.
    VolumeSelected { claim: ClaimId, volume: VolumeId },
    /// The volume was deleted, along with its data. `mounted` is `true` if a pod still used it.
    VolumeDeleted { volume: VolumeId, mounted: bool },

    /// A pod was created.
    PodCreated { pod: PodId, sandbox: SandboxId },
    /// The pod was bound to a node.
    PodScheduled { pod: PodId, node: NodeId },
    /// The pod's containers are running.
    PodRunning { pod: PodId },
    /// The finalizer was added to the pod.
    PodFinalizerAdded { pod: PodId },
    /// The pod's finalizer was removed.
    PodFinalizerRemoved { pod: PodId },
    /// The pod was marked for deletion.
    PodTerminating { pod: PodId },
    /// The pod was evicted or exited on its own. Its containers are stopped, and the Pod object
    /// remains.
    PodFailed { pod: PodId },
    /// The pod's container restarted. Without mount propagation, it now has a private copy of any
    /// volume that was already mounted.
    ContainerRestarted {
        pod: PodId,
        private_mount: Option<Mount>,
    },
    /// The pod's containers stopped.
    ContainersStopped { pod: PodId },
    /// The Pod object was removed.
    PodDeleted { pod: PodId },

    /// The node mounted the volume for the pod.
    Mounted { pod: PodId, mount: Mount },
    /// The volume was already mounted. Mounting the same share on the same directory again has no
    /// effect.
    AlreadyMounted { pod: PodId, volume: VolumeId },
    /// The agent became the owner of the volume's files. `files` is the number of files changed.
    Chowned { volume: VolumeId, files: u32 },
    /// `root_squash` prevented root from changing the owner of the files. The mount remains.
    ChownDenied { pod: PodId, volume: VolumeId },
    /// `.ready` was written.
    ReadySignaled {
        pod: PodId,
        location: ReadyLocation,
        on_volume: Option<VolumeId>,
    },
    /// The agent found `.ready` and started working. `delayed_by_cache` is `true` if it first had
    /// to wait about 30 s for the filesystem's cache to expire.
    AgentStarted {
        pod: PodId,
        cwd: Cwd,
        delayed_by_cache: bool,
    },
    /// The agent exited.
    AgentExited { pod: PodId },
    /// The topmost mount was removed, leaving `remaining` mounts. `still_in_use` is `true` if the
    /// agent is still working in the volume, or the container has a private copy of the mount.
    Unmounted {
        pod: PodId,
        volume: VolumeId,
        remaining: u32,
        still_in_use: bool,
    },
    /// Nothing was mounted.
    NothingMounted { pod: PodId },

    /// The agent wrote a line to the volume.
    WroteToVolume { pod: PodId, volume: VolumeId },
    /// The agent wrote a line that exists only in the emptyDir.
    WroteLocally { pod: PodId },
    /// The write blocks until the file server responds.
    WriteBlocked { pod: PodId, write: VolumeWrite },
    /// A blocked write failed when the file server responded.
    WriteFailed { pod: PodId, volume: VolumeId },
    /// The agent removed the files of a volume.
    FilesRemoved { pod: PodId, volume: VolumeId },
    /// The agent replaced or removed the mount point.
    Tampered { pod: PodId, action: TamperAction },
    /// The mount point was removed or replaced, which silently dropped the node's mount on it.
    MountLost { pod: PodId, volume: VolumeId },
    /// The agent unmounted the volume in its own mount namespace.
    UnmountedInside { pod: PodId },

    /// The sandbox was suspended, so it should have no pod.
    Suspended { sandbox: SandboxId },
    /// The sandbox expired.
    SandboxExpired { sandbox: SandboxId },
    /// The sandbox was removed.
    SandboxDeleted { sandbox: SandboxId },

    /// The kubelet started removing the emptyDir. `volume` is set if it will descend into a mount.
    EmptyDirRemovalStarted {
        pod: PodId,
        volume: Option<VolumeId>,
    },
    /// The kubelet deleted the files of a volume.
    VolumeWiped { pod: PodId, volume: VolumeId },
    /// The volume was unmounted during the removal, so some of its files survived.
    VolumePartlyWiped { pod: PodId, volume: VolumeId },
    /// The kubelet did not delete the volume's files, because they are read-only, protected from
    /// root, or already gone.
    VolumeNotWiped { pod: PodId, volume: VolumeId },
    /// The removal failed on the mount point (`EBUSY`) and will be retried.
    EmptyDirRemovalStuck { pod: PodId },
    /// The emptyDir was removed. `work_lost` is `true` if it held the session's work.
    EmptyDirRemoved { pod: PodId, work_lost: bool },

    /// The node lost power.
    NodePoweredOff { node: NodeId },
    /// The node became unreachable.
    NodeDisconnected { node: NodeId },
    /// The node recovered. After a power loss, its mounts are gone.
    NodeRestored { node: NodeId },
    /// The node is confirmed to be powered off.
    NodeFenced { node: NodeId },
    /// The node was cordoned.
    NodeCordoned { node: NodeId },
    /// The file server stopped responding.
    StorageFailed,
    /// The file server is responding again.
    StorageRecovered,
}
