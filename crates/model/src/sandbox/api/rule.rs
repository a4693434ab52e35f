//! Why a move is refused: rules of the machine, and guards that one can go past.

use super::spec::{ClaimId, PodId, SandboxId, VolumeId};
pub use crate::Source;
use crate::place::{Name, NodeId};
use crate::rules;

rules! {
    /// A rule, by precedence: where several forbid a move, the first is told.
    ///
    /// The first are facts of the machine. From [`ClaimFinalizer`](Rule::ClaimFinalizer) on they are
    /// *guards*: nothing but the orchestrator's own care keeps one from going past them.
    pub enum Rule;

    /// There is no such claim, or no longer.
    UnknownClaim "unknown-claim" "kubernetes" "API: 404 NotFound";
    /// There is no such sandbox, or no longer.
    UnknownSandbox "unknown-sandbox" "kubernetes" "API: 404 NotFound";
    /// There is no such pod, or no longer.
    UnknownPod "unknown-pod" "kubernetes" "API: 404 NotFound; a pod is its UID, never its name";
    /// There is no such volume, or no longer.
    UnknownVolume "unknown-volume" "kubernetes" "API: 404 NotFound";
    /// There is no such node.
    UnknownNode "unknown-node" "kubernetes" "API: 404 NotFound";
    /// A claim of this name lives already.
    ClaimExists "claim-exists" "kubernetes" "API: 409 AlreadyExists";
    /// A volume of this name exists already.
    VolumeExists "volume-exists" "kubernetes" "API: 409 AlreadyExists";
    /// gVisor takes no Bidirectional mount.
    NoBidirectional "no-bidirectional" "gvisor" "issue 9324; openkruise/agents issue 698";
    /// The claim's pool does not exist.
    PoolMissing "pool-missing" "agent-sandbox" "sandboxclaim_controller.go, WarmPoolNotFound";
    /// The move is not due: whoever makes it has no reason to.
    NotDue "not-due" "agent-sandbox" "controllers act on what they see";
    /// The pool waits for a pod that cannot be scheduled, and does not replace it.
    PoolNotProgressing "pool-not-progressing" "agent-sandbox" "sandboxwarmpool_controller.go, WarmPoolNotProgressing";
    /// No finalizer can be added to an object that is being deleted.
    PodDeleting "pod-deleting" "kubernetes" "API validation: no new finalizers on an object that is being deleted";
    /// The PersistentVolumeClaim is Pending: there is no address to mount.
    PvcNotBound "pvc-not-bound" "kubernetes" "Storage Classes, volumeBindingMode";
    /// The node does not answer.
    NodeSilent "node-silent" "kubernetes" "Nodes, node status: Ready is Unknown";
    /// Only a node that does not answer is fenced.
    NodeAnswers "node-answers" "kubernetes" "Node Shutdowns, non-graceful node shutdown";
    /// No daemon runs on the pod's node.
    NoDaemonOnNode "no-daemon-on-node" "agent-sandbox" "examples/latebind-storage-gke-sandbox: a daemon on every node";
    /// The file server does not answer.
    StorageUnreachable "storage-unreachable" "Linux" "nfs(5), hard mounts; measured, NFS*-DOWN";
    /// The agent does not run, or still waits for `.ready`.
    AgentNotRunning "agent-not-running" "agent-sandbox" "examples/latebind-storage-gke-sandbox: the agent polls .ready";
    /// The volume was deleted on the server (`ESTALE`).
    StaleHandle "stale-handle" "Linux" "ESTALE; measured, NFS*-GONE";
    /// The volume is mounted read-only (`EROFS`).
    ReadOnly "read-only" "Linux" "mount(2), EROFS";
    /// uid 1000 may not (`EACCES`, `EPERM`).
    PermissionDenied "permission-denied" "Linux" "path_resolution(7); measured, PERM and PRIV-rmdir-sticky";
    /// Somebody uses the mount (`EBUSY`).
    Busy "busy" "Linux" "umount2(2), EBUSY; measured, BUSY-*";
    /// Inside the sandbox the volume is not to be seen.
    NotVisible "not-visible" "Linux" "mount_namespaces(7); measured, PROP-*";
    /// A claim is made with the finalizer, not given one later.
    ClaimFinalizer "claim-finalizer" "GKE, agent-sandbox-latebind" "step 2; kubernetes, Finalizers: the owner stays, so nothing is collected";
    /// No mount before the sandbox is the claim's, and only the claim's own volume.
    MountBeforeOwnership "mount-before-ownership" "agent-sandbox" "sandboxclaim_controller.go: the sandbox's ownerReference";
    /// No mount into a pod that does not have the finalizer, or is on its way out.
    PodUnprotected "pod-unprotected" "GKE, agent-sandbox-latebind" "step 4: the pod's object tells where the mount is";
    /// Mount on a subdirectory, not over the emptyDir.
    MountOnRoot "mount-on-root" "gvisor" "issue 14854; agent-sandbox issue 1607";
    /// The mount point is a directory that the daemon made, inside the emptyDir.
    MountPointOutside "mount-point-outside" "agent-sandbox" "the daemon's path check; measured, SYMLINK-target";
    /// No mount into a pod that cannot see it.
    UnfitTemplate "unfit-template" "GKE, agent-sandbox-latebind" "template; gvisor containerd/configuration.md; kubernetes, mount propagation";
    /// One mount at a time.
    AlreadyMounted "already-mounted" "Linux" "umount(2): only the topmost; measured, STACK-bind2";
    /// No second writer.
    VolumeHasLiveWriter "volume-has-live-writer" "agent-sandbox" "examples/latebind-storage-gke-sandbox: private mode";
    /// `.ready` comes last.
    SignalBeforeMount "signal-before-mount" "GKE, agent-sandbox-latebind" "step 5: mkdir, mount, chown, and then .ready";
    /// `.ready` is a local file.
    ReadyOnVolume "ready-on-volume" "agent-sandbox" "the daemon's comment on caches; measured, NFS-CACHE";
    /// Writers stop before the volume is unmounted.
    StopWritersFirst "stop-writers-first" "Linux" "umount2(2), MNT_DETACH; measured, LAZY-* and BUSY-privatecopy";
    /// Finalizers go when nothing is mounted.
    FinalizerBeforeUnmount "finalizer-before-unmount" "GKE, agent-sandbox-latebind" "unbinding; agent-sandbox PR 1023: the order of steps";
    /// Unmount before anything that ends the pod.
    UnmountFirst "unmount-first" "kubernetes" "pkg/volume/emptydir, TearDownAt: os.RemoveAll goes into mounts";
    /// A silent node is fenced before anybody takes over.
    NodeNotFenced "node-not-fenced" "kubernetes" "Node Shutdowns, node.kubernetes.io/out-of-service";
    /// A volume is deleted when nobody has it mounted.
    VolumeInUse "volume-in-use" "kubernetes" "Storage Object in Use Protection looks at pods that name the claim";
}

/// What a refusal or an event speaks of. What it does not speak of is absent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct About {
    /// The claim.
    pub claim: Option<ClaimId>,
    /// The sandbox.
    pub sandbox: Option<SandboxId>,
    /// The pod.
    pub pod: Option<PodId>,
    /// Another pod that stands in the way.
    pub other: Option<PodId>,
    /// The volume.
    pub volume: Option<VolumeId>,
    /// The node.
    pub node: Option<NodeId>,
    /// What was asked for by a name that leads nowhere.
    pub name: Option<Name>,
    /// How many.
    pub count: u32,
}

impl About {
    pub(crate) fn of_claim(claim: ClaimId) -> About {
        About { claim: Some(claim), ..About::default() }
    }

    pub(crate) fn of_sandbox(sandbox: SandboxId) -> About {
        About { sandbox: Some(sandbox), ..About::default() }
    }

    pub(crate) fn of_pod(pod: PodId) -> About {
        About { pod: Some(pod), ..About::default() }
    }

    pub(crate) fn of_volume(volume: VolumeId) -> About {
        About { volume: Some(volume), ..About::default() }
    }

    pub(crate) fn of_node(node: NodeId) -> About {
        About { node: Some(node), ..About::default() }
    }

    pub(crate) fn and_volume(self, volume: VolumeId) -> About {
        About { volume: Some(volume), ..self }
    }
}

/// A refusal: the rule, with the facts that made it speak.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Refusal {
    /// The rule.
    pub rule: Rule,
    /// Of whom it speaks.
    pub about: About,
}

impl Rule {
    /// Those that one can go past.
    pub const GUARDS: &'static [Rule] = Rule::ALL.split_at(Rule::ClaimFinalizer as usize).1;

    /// Whether one can go past it.
    #[must_use]
    pub const fn guards(self) -> bool {
        self as usize >= Rule::ClaimFinalizer as usize
    }
}
