//! The rules that reject a command: hard constraints of the system, and guards that can be
//! bypassed.
//!
//! Here, a *claim* is a SandboxClaim, not a PVC, and a *pool* is a SandboxWarmPool. The *daemon*
//! runs on each node and mounts volumes into running pods. The *agent* is the process in a sandbox.

use super::spec::{ClaimId, PodId, SandboxId, VolumeId};
use crate::names::{Name, NodeId};
use crate::rules;

rules! {
    /// A rule that can reject a command. The variants are in order of precedence: if several apply,
    /// the first is reported.
    ///
    /// The first variants are hard constraints. From [`ClaimFinalizer`](Rule::ClaimFinalizer) on,
    /// they are *guards*: Kubernetes and Linux do not enforce them, so the orchestrator that mounts
    /// volumes into sandboxes has to.
    ///
    /// Each variant is followed by its slug, the upstream project or document that defines the
    /// rule, and the location in it. "Our experiments" refers to the results that are recorded in
    /// `tests/vectors/mounts.jsonl`.
    pub enum Rule;

    /// The claim does not exist.
    UnknownClaim "unknown-claim" "kubernetes" "API: 404 NotFound";
    /// The sandbox does not exist.
    UnknownSandbox "unknown-sandbox" "kubernetes" "API: 404 NotFound";
    /// The pod does not exist.
    UnknownPod "unknown-pod" "kubernetes" "API: 404 NotFound; a pod is identified by its UID, not its name";
    /// The volume does not exist.
    UnknownVolume "unknown-volume" "kubernetes" "API: 404 NotFound";
    /// The node does not exist.
    UnknownNode "unknown-node" "kubernetes" "API: 404 NotFound";
    /// A claim with this name already exists.
    ClaimExists "claim-exists" "kubernetes" "API: 409 AlreadyExists";
    /// A volume with this name already exists.
    VolumeExists "volume-exists" "kubernetes" "API: 409 AlreadyExists";
    /// The command is a controller's action, and the condition that triggers it is not met.
    NotDue "not-due" "agent-sandbox" "controllers act only on observed state";
    /// No finalizer can be added to an object that is being deleted.
    PodTerminating "pod-terminating" "kubernetes" "API validation: no new finalizers on an object that is being deleted";
    /// The PersistentVolumeClaim is Pending, so there is no volume to mount yet.
    PvcNotBound "pvc-not-bound" "kubernetes" "Storage Classes, volumeBindingMode";
    /// The node is unreachable.
    NodeUnreachable "node-unreachable" "kubernetes" "Nodes, node status: Ready is Unknown";
    /// Only an unreachable node can be fenced.
    NodeStillReachable "node-still-reachable" "kubernetes" "Node Shutdowns, non-graceful node shutdown";
    /// The pod has not been scheduled, so no daemon is responsible for it.
    PodNotScheduled "pod-not-scheduled" "agent-sandbox" "examples/latebind-storage-gke-sandbox: a daemon on every node";
    /// The file server is not responding.
    StorageUnreachable "storage-unreachable" "Linux" "nfs(5), hard mounts; confirmed by our experiments";
    /// The agent is not running, or is still waiting for the `.ready` file, which signals that the
    /// volume is mounted.
    AgentNotRunning "agent-not-running" "agent-sandbox" "examples/latebind-storage-gke-sandbox: the agent polls .ready";
    /// The volume was deleted on the server (`ESTALE`).
    StaleHandle "stale-handle" "Linux" "ESTALE; confirmed by our experiments";
    /// The volume is mounted read-only (`EROFS`).
    ReadOnly "read-only" "Linux" "mount(2), EROFS";
    /// The agent, which runs as UID 1000, does not have permission (`EACCES`, `EPERM`).
    PermissionDenied "permission-denied" "Linux" "path_resolution(7); confirmed by our experiments";
    /// The mount is in use (`EBUSY`).
    Busy "busy" "Linux" "umount2(2), EBUSY; confirmed by our experiments";
    /// The volume is not visible inside the sandbox.
    NotVisible "not-visible" "Linux" "mount_namespaces(7); confirmed by our experiments";
    /// A claim must be created with its finalizer, rather than have it added later.
    ClaimFinalizer "claim-finalizer" "GKE, agent-sandbox-latebind" "step 2; kubernetes, Finalizers: dependents are kept while their owner exists";
    /// Mount only after the claim owns the sandbox, and only the claim's own volume.
    MountBeforeOwnership "mount-before-ownership" "agent-sandbox" "sandboxclaim_controller.go: the sandbox's ownerReference";
    /// Do not mount into a pod that lacks the finalizer or is terminating.
    PodUnprotected "pod-unprotected" "GKE, agent-sandbox-latebind" "step 4: the Pod object records where the mount is";
    /// Mount on a subdirectory, not over the emptyDir itself.
    MountOnRoot "mount-on-root" "gvisor" "issue 14854; agent-sandbox issue 1607";
    /// The mount point must be a directory that the daemon created inside the emptyDir.
    MountPointOutside "mount-point-outside" "agent-sandbox" "the daemon's path check; confirmed by our experiments";
    /// Do not mount into a pod whose template does not support mounting a volume after startup.
    IncompatibleTemplate "incompatible-template" "GKE, agent-sandbox-latebind" "template; gvisor containerd/configuration.md; kubernetes, mount propagation";
    /// Mount only one volume at a time.
    AlreadyMounted "already-mounted" "Linux" "umount(2): removes only the topmost mount; confirmed by our experiments";
    /// Do not add a second writer.
    VolumeHasLiveWriter "volume-has-live-writer" "agent-sandbox" "examples/latebind-storage-gke-sandbox: private mode";
    /// Write `.ready` only after the volume is mounted.
    SignalBeforeMount "signal-before-mount" "GKE, agent-sandbox-latebind" "step 5: mkdir, mount, chown, and then .ready";
    /// Write `.ready` to the emptyDir, not to the volume.
    ReadyOnVolume "ready-on-volume" "agent-sandbox" "a comment on caching in the daemon's source; confirmed by our experiments";
    /// Stop all writers before unmounting the volume.
    StopWritersFirst "stop-writers-first" "Linux" "umount2(2), MNT_DETACH; confirmed by our experiments";
    /// Remove the finalizers only when nothing is mounted.
    FinalizerBeforeUnmount "finalizer-before-unmount" "GKE, agent-sandbox-latebind" "unbinding; agent-sandbox PR 1023: the order of steps";
    /// Unmount before anything that terminates the pod.
    UnmountFirst "unmount-first" "kubernetes" "pkg/volume/emptydir, TearDownAt: os.RemoveAll descends into mounts";
    /// Fence an unreachable node before taking over its volumes.
    NodeNotFenced "node-not-fenced" "kubernetes" "Node Shutdowns, node.kubernetes.io/out-of-service";
    /// Delete a volume only when no pod has it mounted.
    VolumeInUse "volume-in-use" "kubernetes" "Storage Object in Use Protection only considers pods that reference the PVC";
}

/// The objects that a rejection refers to. Fields that do not apply are empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ObjectRefs {
    /// The claim.
    pub claim: Option<ClaimId>,
    /// The sandbox.
    pub sandbox: Option<SandboxId>,
    /// The pod.
    pub pod: Option<PodId>,
    /// Another pod that conflicts with the command.
    pub other_pod: Option<PodId>,
    /// The volume.
    pub volume: Option<VolumeId>,
    /// The node.
    pub node: Option<NodeId>,
    /// A name that does not refer to an existing object.
    pub name: Option<Name>,
}

impl ObjectRefs {
    pub(crate) fn for_claim(claim: ClaimId) -> ObjectRefs {
        ObjectRefs {
            claim: Some(claim),
            ..ObjectRefs::default()
        }
    }

    pub(crate) fn for_sandbox(sandbox: SandboxId) -> ObjectRefs {
        ObjectRefs {
            sandbox: Some(sandbox),
            ..ObjectRefs::default()
        }
    }

    pub(crate) fn for_pod(pod: PodId) -> ObjectRefs {
        ObjectRefs {
            pod: Some(pod),
            ..ObjectRefs::default()
        }
    }

    pub(crate) fn for_volume(volume: VolumeId) -> ObjectRefs {
        ObjectRefs {
            volume: Some(volume),
            ..ObjectRefs::default()
        }
    }

    pub(crate) fn for_node(node: NodeId) -> ObjectRefs {
        ObjectRefs {
            node: Some(node),
            ..ObjectRefs::default()
        }
    }

    pub(crate) fn with_node(self, node: Option<NodeId>) -> ObjectRefs {
        ObjectRefs { node, ..self }
    }

    pub(crate) fn with_volume(self, volume: VolumeId) -> ObjectRefs {
        ObjectRefs {
            volume: Some(volume),
            ..self
        }
    }
}

/// The reason why a command was rejected.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[error("{rule}")]
pub struct Rejection {
    /// The rule that rejected the command.
    pub rule: Rule,
    /// The objects involved.
    pub refs: ObjectRefs,
}

impl Rule {
    /// The rules that can be bypassed.
    pub const GUARDS: &'static [Rule] = Rule::ALL.split_at(Rule::ClaimFinalizer as usize).1;

    /// Returns `true` if the rule can be bypassed.
    #[must_use]
    pub const fn is_guard(self) -> bool {
        self as usize >= Rule::ClaimFinalizer as usize
    }
}
