//! The events of the sandbox model.

use super::object::{Cwd, Mount};
use super::rule::{About, Rule};
use super::spec::{
    Cascade, ClaimId, ClaimSpec, Mark, PodId, SandboxId, Strategy, Tamper, Template, VolumeId, VolumeSpec,
};
use crate::place::NodeId;

/// Something that happened in the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "the field names and types are self-explanatory")]
pub enum Event {
    /// A guard is bypassed from now on, or enforced again.
    Passing { guard: Rule, past: bool },
    /// This guard would have rejected the command, but was bypassed.
    WentPast { guard: Rule },
    /// The command had no effect, because the state was already as requested.
    NothingToDo,

    /// The template was changed. `makes_stale` is `true` if pool members created from the old one
    /// are now stale.
    TemplateEdited { template: Template, rolls: bool },
    /// The size or update strategy of the pool was changed.
    PoolEdited { replicas: u32, strategy: Strategy },
    /// The pool was deleted. Its unclaimed members will be deleted too.
    PoolDeleted,
    /// The pool created a member.
    MemberMade { sandbox: SandboxId },
    /// A dedicated disk was created for the sandbox from its template.
    DiskMade { volume: VolumeId, sandbox: SandboxId },
    /// A pool member was deleted.
    MemberDropped { sandbox: SandboxId },

    /// A claim was created.
    ClaimCreated { claim: ClaimId, spec: ClaimSpec },
    /// No pool member has an IP address yet, so the controller waits for up to two seconds.
    WaitsForMember { claim: ClaimId },
    /// The controller recorded which pool member it will adopt.
    Picked { claim: ClaimId, sandbox: SandboxId },
    /// The claim adopted the pool member.
    Adopted { claim: ClaimId, sandbox: SandboxId },
    /// Another claim adopted the member first, or the member is gone. The controller will pick
    /// again.
    AdoptionConflict { claim: ClaimId, sandbox: SandboxId },
    /// No pool member was suitable, so a sandbox was created with the claim's name.
    ColdStarted { claim: ClaimId, sandbox: SandboxId },
    /// The claim was marked for deletion. Emitted again for each repeated request.
    ClaimDeleting { claim: ClaimId, cascade: Cascade },
    /// The claim's finalizer was removed.
    ClaimReleased { claim: ClaimId },
    /// The claim was removed.
    ClaimGone { claim: ClaimId },
    /// The claim expired.
    ClaimExpired { claim: ClaimId },

    /// A PVC was created.
    VolumeRequested { volume: VolumeId, spec: VolumeSpec },
    /// The PVC uses `WaitForFirstConsumer` and will never be provisioned, because no pod refers to
    /// it.
    VolumeWaits { volume: VolumeId },
    /// The volume was provisioned and bound.
    VolumeBound { volume: VolumeId },
    /// The orchestrator selected the volume for a claim.
    Selected { claim: ClaimId, volume: VolumeId },
    /// The PVC was deleted, and the volume was retained.
    VolumeReleased { volume: VolumeId },
    /// The volume was deleted, along with its data.
    VolumeDeleted { volume: VolumeId, mounted: bool },

    /// A pod was created.
    PodMade { pod: PodId, sandbox: SandboxId },
    /// The pod was bound to a node.
    PodPlaced { pod: PodId, node: NodeId },
    /// The pod's containers are running.
    PodRuns { pod: PodId },
    /// The finalizer was added to the pod.
    Protected { pod: PodId },
    /// The pod's finalizer was removed.
    PodReleased { pod: PodId },
    /// The pod was marked for deletion.
    PodDeleting { pod: PodId },
    /// The pod was evicted or exited on its own. Its containers are stopped, and the Pod object
    /// remains.
    Failed { pod: PodId },
    /// The pod's container restarted. Without mount propagation, it now has a private copy of any
    /// volume that was already mounted.
    Restarted { pod: PodId, copy: Option<Mount> },
    /// The pod's containers stopped.
    Stopped { pod: PodId },
    /// The Pod object was removed.
    PodGone { pod: PodId },

    /// The node mounted the volume for the pod.
    Mounted { pod: PodId, mount: Mount },
    /// The volume was already mounted. Mounting the same share on the same directory again has no
    /// effect.
    AlreadyMounted { pod: PodId, volume: VolumeId },
    /// The owner of this many files was changed to the agent.
    Chowned { volume: VolumeId, files: u32 },
    /// `root_squash` prevented root from changing the owner of the files. The mount remains.
    ChownRefused { pod: PodId, volume: VolumeId },
    /// `.ready` was written.
    Signalled { pod: PodId, mark: Mark, onto: Option<VolumeId> },
    /// The agent found `.ready` and started working. `delayed_by_cache` is `true` if it first had
    /// to wait about 30 s for the filesystem's cache to expire.
    Woke { pod: PodId, cwd: Cwd, late: bool },
    /// The volume is visible inside the sandbox.
    Verified { pod: PodId, volume: VolumeId },
    /// The agent exited.
    AgentEnded { pod: PodId },
    /// The topmost mount was removed. `lingers` is `true` if the agent is still working in it.
    Unmounted { pod: PodId, volume: VolumeId, left: u32, lingers: bool },
    /// Nothing was mounted.
    NothingMounted { pod: PodId },

    /// The agent wrote a line to the volume.
    Wrote { pod: PodId, volume: VolumeId },
    /// The agent wrote a line that exists only in the emptyDir.
    WroteLocally { pod: PodId },
    /// The write blocks until the file server responds.
    Hangs { pod: PodId },
    /// The agent removed the files of a volume.
    FilesRemoved { pod: PodId, volume: VolumeId },
    /// The agent replaced or removed the mount point.
    Tampered { pod: PodId, how: Tamper },
    /// The node's mount was silently dropped along with the directory.
    MountLost { pod: PodId, volume: VolumeId },
    /// The agent unmounted the volume in its own mount namespace.
    UnmountedInside { pod: PodId },

    /// The sandbox was suspended, so it should have no pod.
    Suspended { sandbox: SandboxId },
    /// The sandbox was resumed, so it should have a pod again.
    Resumed { sandbox: SandboxId },
    /// The sandbox expired.
    SandboxExpired { sandbox: SandboxId },
    /// The sandbox was removed.
    SandboxGone { sandbox: SandboxId },

    /// The kubelet started removing the emptyDir. `volume` is set if it will descend into a mount.
    RemovalBegan { pod: PodId, volume: Option<VolumeId> },
    /// The kubelet deleted the files of a volume.
    Wiped { pod: PodId, volume: VolumeId },
    /// The volume was unmounted during the removal, so some of its files survived.
    PartlyWiped { pod: PodId, volume: VolumeId },
    /// The kubelet did not delete the volume's files, because they are read-only, protected from
    /// root, or already gone.
    Spared { pod: PodId, volume: VolumeId },
    /// The removal failed on the mount point (`EBUSY`) and will be retried.
    RemovalStuck { pod: PodId },
    /// The emptyDir was removed. `work_lost` is `true` if it held the session's work.
    Removed { pod: PodId, lost: bool },

    /// The node lost power.
    NodeDied { node: NodeId },
    /// The node became unreachable.
    NodeCutOff { node: NodeId },
    /// The node recovered. After a power loss, its mounts are gone.
    NodeRevived { node: NodeId },
    /// The node is confirmed to be powered off.
    Fenced { node: NodeId },
    /// The node was cordoned.
    Cordoned { node: NodeId },
    /// The node's daemon stopped.
    DaemonStopped { node: NodeId },
    /// The node's daemon started.
    DaemonStarted { node: NodeId },
    /// The file server stopped responding.
    StorageFailed,
    /// The file server is responding again.
    StorageRecovered,
}

impl Event {
    /// Returns the objects that the event refers to.
    #[must_use]
    pub fn about(&self) -> About {
        let mut about = About::default();
        match self {
            Event::Passing { .. }
            | Event::WentPast { .. }
            | Event::NothingToDo
            | Event::TemplateEdited { .. }
            | Event::PoolDeleted
            | Event::StorageFailed
            | Event::StorageRecovered => {}
            Event::PoolEdited { replicas, .. } => about.count = *replicas,
            Event::MemberMade { sandbox }
            | Event::MemberDropped { sandbox }
            | Event::Suspended { sandbox }
            | Event::Resumed { sandbox }
            | Event::SandboxExpired { sandbox }
            | Event::SandboxGone { sandbox } => about.sandbox = Some(*sandbox),
            Event::DiskMade { volume, sandbox } => {
                (about.volume, about.sandbox) = (Some(*volume), Some(*sandbox));
            }
            Event::ClaimCreated { claim, .. }
            | Event::WaitsForMember { claim }
            | Event::ClaimDeleting { claim, .. }
            | Event::ClaimReleased { claim }
            | Event::ClaimGone { claim }
            | Event::ClaimExpired { claim } => about.claim = Some(*claim),
            Event::Picked { claim, sandbox }
            | Event::Adopted { claim, sandbox }
            | Event::AdoptionConflict { claim, sandbox }
            | Event::ColdStarted { claim, sandbox } => {
                (about.claim, about.sandbox) = (Some(*claim), Some(*sandbox));
            }
            Event::VolumeRequested { volume, .. }
            | Event::VolumeWaits { volume }
            | Event::VolumeBound { volume }
            | Event::VolumeReleased { volume }
            | Event::VolumeDeleted { volume, .. } => about.volume = Some(*volume),
            Event::Chowned { volume, files } => (about.volume, about.count) = (Some(*volume), *files),
            Event::Selected { claim, volume } => {
                (about.claim, about.volume) = (Some(*claim), Some(*volume));
            }
            Event::PodMade { pod, sandbox } => {
                (about.pod, about.sandbox) = (Some(*pod), Some(*sandbox));
            }
            Event::PodRuns { pod }
            | Event::Protected { pod }
            | Event::PodReleased { pod }
            | Event::PodDeleting { pod }
            | Event::Failed { pod }
            | Event::Restarted { pod, .. }
            | Event::Stopped { pod }
            | Event::PodGone { pod }
            | Event::AgentEnded { pod }
            | Event::NothingMounted { pod }
            | Event::WroteLocally { pod }
            | Event::Hangs { pod }
            | Event::Tampered { pod, .. }
            | Event::UnmountedInside { pod }
            | Event::RemovalStuck { pod }
            | Event::Removed { pod, .. } => about.pod = Some(*pod),
            Event::PodPlaced { pod, node } => (about.pod, about.node) = (Some(*pod), Some(*node)),
            Event::Mounted { pod, mount } => (about.pod, about.volume) = (Some(*pod), Some(mount.volume)),
            Event::Woke { pod, cwd, .. } => {
                about.pod = Some(*pod);
                if let Cwd::Volume(volume, _) = cwd {
                    about.volume = Some(*volume);
                }
            }
            Event::AlreadyMounted { pod, volume }
            | Event::ChownRefused { pod, volume }
            | Event::Verified { pod, volume }
            | Event::Wrote { pod, volume }
            | Event::FilesRemoved { pod, volume }
            | Event::MountLost { pod, volume }
            | Event::Wiped { pod, volume }
            | Event::PartlyWiped { pod, volume }
            | Event::Spared { pod, volume } => (about.pod, about.volume) = (Some(*pod), Some(*volume)),
            Event::Unmounted { pod, volume, left, .. } => {
                (about.pod, about.volume, about.count) = (Some(*pod), Some(*volume), *left);
            }
            Event::Signalled { pod, onto: volume, .. } | Event::RemovalBegan { pod, volume } => {
                (about.pod, about.volume) = (Some(*pod), *volume);
            }
            Event::NodeDied { node }
            | Event::NodeCutOff { node }
            | Event::NodeRevived { node }
            | Event::Fenced { node }
            | Event::Cordoned { node }
            | Event::DaemonStopped { node }
            | Event::DaemonStarted { node } => about.node = Some(*node),
        }
        about
    }
}
