//! The observable state of a cluster: what `kubectl get -o yaml` shows for each object, with names
//! instead of IDs.
//!
//! [`World::from_snapshot`](crate::cluster::World::from_snapshot) starts a simulation from a
//! [`ClusterSnapshot`], and [`World::to_snapshot`](crate::cluster::World::to_snapshot) exports one.
//!
//! ```
//! use tsunagu_model::cluster::observed::{Attachment, Claim, ClusterSnapshot, Node, Pod, Volume};
//! use tsunagu_model::cluster::{CsiDriver, PodSpec, Rule, World};
//! use tsunagu_model::names::Name;
//! use tsunagu_model::time::Millis;
//!
//! let name = |text: &str| Name::new(text).expect("the name is valid");
//! let spec = |pod: &str| PodSpec::new(name(pod), vec![name("data")]);
//! let (now, not_ready_since) = (Millis::hours(1), Millis::minutes(40));
//!
//! // `old` was deleted 14 minutes ago and its node is NotReady. `new` is waiting for the volume.
//! let mut old = Pod::running(spec("old"), name("node-a"), Millis::ZERO);
//! old.deletion_requested_at = Some(Millis::minutes(46));
//! let new = Pod::scheduled(spec("new"), name("node-b"), now);
//! let volume = Volume::bound(name("pv-1"), name("disk.example"), name("default"), name("data"));
//! let snapshot = ClusterSnapshot {
//!     drivers: vec![CsiDriver::disk(name("disk.example"))],
//!     nodes: vec![
//!         Node::unreachable(name("node-a"), not_ready_since),
//!         Node::ready(name("node-b")),
//!     ],
//!     volumes: vec![volume],
//!     claims: vec![Claim::bound(name("default"), name("data"), name("pv-1"))],
//!     pods: vec![old, new],
//!     attachments: vec![Attachment::attached(name("pv-1"), name("node-a"))],
//!     ..ClusterSnapshot::empty_at(now)
//! };
//!
//! let world = World::from_snapshot(snapshot).expect("the snapshot is consistent");
//! let pod = world.pod_named(&name("default"), &name("new")).expect("the pod exists");
//! let blockers = world.pod_blockers(pod);
//! let root_cause = blockers.last().expect("the pod is blocked");
//! assert_eq!(root_cause.rule, Rule::TerminationUnconfirmed);
//! assert!(root_cause.resolution.is_never());
//! ```
//!
//! All times must use the same epoch, which the caller chooses: for example, the Unix epoch or the
//! creation of the oldest object.
//!
//! **Anything that is omitted is assumed to be healthy or absent**, so a caller with a partial view
//! must fill in the objects that the rest depends on. In particular, if all nodes in the snapshot
//! are NotReady, no pods are evicted ([`Rule::EvictionStopped`]). Add a Ready node unless the
//! snapshot contains every node of the cluster.

use super::object::{DriverCall, PodPhase, ReplicaSet, TaintEffect, VolumePhase};
use super::quantity::Quantity;
use super::quota::ResourceQuota;
use super::rule::Rule;
use super::spec::{
    ClaimRef, ClaimSpec, CsiDriver, NodeSpec, PodSpec, StorageClass, VolumeSpec, WorkloadSpec,
};
use super::timings::Timings;
use crate::names::Name;
use crate::time::{Millis, TimingCase};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The observed state of a cluster at one instant.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterSnapshot {
    /// The time of the snapshot.
    pub now: Millis,
    /// The CSI drivers. Must include every driver that a StorageClass or PV refers to.
    pub drivers: Vec<CsiDriver>,
    /// The StorageClasses.
    pub classes: Vec<StorageClass>,
    /// The nodes. Must include every node that a pod or VolumeAttachment refers to.
    pub nodes: Vec<Node>,
    /// The PVs. Must include every PV that a Bound PVC or a VolumeAttachment refers to.
    pub volumes: Vec<Volume>,
    /// The PVCs. Must include every PVC that a Bound PV refers to.
    pub claims: Vec<Claim>,
    /// The Deployments and StatefulSets. Pods of a DaemonSet or Job are listed without an owner,
    /// and DaemonSet pods have
    /// [`NoExecuteToleration::Forever`](crate::cluster::NoExecuteToleration::Forever).
    pub workloads: Vec<Workload>,
    /// The pods.
    pub pods: Vec<Pod>,
    /// The ResourceQuotas.
    pub quotas: Vec<ResourceQuota>,
    /// The VolumeAttachments.
    pub attachments: Vec<Attachment>,
    /// Whether the simulation uses early, typical or late timing.
    pub timing_case: TimingCase,
    /// The durations of operations.
    pub timings: Timings,
    /// `--disable-force-detach-on-timeout`
    pub disable_force_detach: bool,
    /// When the current kube-controller-manager became the leader. A change of leader resets the
    /// controllers' in-memory timers, so none of them started before this time.
    pub leader_since: Millis,
    /// When the API server stopped accepting writes.
    pub api_outage_since: Option<Millis>,
}

impl ClusterSnapshot {
    /// Creates an empty snapshot with the given time.
    #[must_use]
    pub fn empty_at(now: Millis) -> ClusterSnapshot {
        ClusterSnapshot {
            now,
            ..ClusterSnapshot::default()
        }
    }
}

/// An observed node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// The node's name, zone, labels, capacity and volume limits.
    pub spec: NodeSpec,
    /// `spec.unschedulable`
    pub cordoned: bool,
    /// Whether the Ready condition is True.
    pub ready: bool,
    /// The `lastTransitionTime` of the Ready condition.
    pub last_transition_time: Millis,
    /// The last heartbeat, if heartbeats have stopped: `lastHeartbeatTime` or the Lease's
    /// `renewTime`. This is independent of `ready`: a node stays Ready for about 50 s without
    /// heartbeats, and a NotReady node can still be sending them.
    pub unreachable_since: Option<Millis>,
    /// Whether the machine has power, or `None` if unknown. On an unreachable machine with power,
    /// pods keep running and may write.
    pub powered: Option<bool>,
    /// When the kubelet will resume its heartbeats, if the node is known to be coming back.
    pub heartbeat_resumes_at: Option<Millis>,
    /// The `timeAdded` of the `node.kubernetes.io/unreachable:NoExecute` (or `not-ready`) taint.
    pub no_execute_since: Option<Millis>,
    /// The effect of the `node.kubernetes.io/out-of-service` taint, and when it was added.
    pub out_of_service: Option<(TaintEffect, Millis)>,
    /// When the Node object was deleted, for a node that pods or VolumeAttachments still refer to.
    pub removed_at: Option<Millis>,
    /// `status.volumesInUse`, or `None` if it was not observed. It then defaults to the volumes of
    /// the node's pods, plus the attached volumes if the node is unreachable.
    pub volumes_in_use: Option<Vec<Name>>,
}

impl Node {
    /// Creates a Ready node without a zone.
    #[must_use]
    pub fn ready(name: Name) -> Node {
        Node {
            spec: NodeSpec::new(name),
            cordoned: false,
            ready: true,
            last_transition_time: Millis::ZERO,
            unreachable_since: None,
            powered: None,
            heartbeat_resumes_at: None,
            no_execute_since: None,
            out_of_service: None,
            removed_at: None,
            volumes_in_use: None,
        }
    }

    /// Creates a node whose Ready condition has been Unknown since the given time. Its machine may
    /// still be running.
    #[must_use]
    pub fn unreachable(name: Name, last_transition_time: Millis) -> Node {
        let unreachable_since =
            Some(last_transition_time - Timings::default().node_unreachable.typical);
        Node {
            ready: false,
            last_transition_time,
            unreachable_since,
            no_execute_since: Some(last_transition_time),
            ..Node::ready(name)
        }
    }

    /// Creates a node whose Node object was deleted at the given time.
    #[must_use]
    pub fn removed(name: Name, removed_at: Millis) -> Node {
        Node {
            removed_at: Some(removed_at),
            unreachable_since: Some(removed_at),
            ..Node::ready(name)
        }
    }
}

/// An observed PersistentVolume.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Volume {
    /// The PV's spec. `claim_ref` is the PVC that it is bound to, was bound to (Released), or is
    /// reserved for (Available).
    pub spec: VolumeSpec,
    /// `status.phase`
    pub phase: VolumePhase,
    /// `deletionTimestamp`
    pub deletion_requested_at: Option<Millis>,
}

impl Volume {
    /// Creates a 1Gi ReadWriteOnce PV without node affinity, bound to a PVC.
    #[must_use]
    pub fn bound(name: Name, driver: Name, namespace: Name, claim: Name) -> Volume {
        let spec = VolumeSpec {
            claim_ref: Some(ClaimRef {
                namespace,
                name: claim,
            }),
            ..VolumeSpec::new(name, driver, Quantity::from_gib(1))
        };

        Volume {
            spec,
            phase: VolumePhase::Bound,
            deletion_requested_at: None,
        }
    }
}

/// The `status.phase` of a PVC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClaimPhase {
    /// The PVC is not bound yet.
    Pending,
    /// The PVC is bound to a PV.
    Bound,
    /// The PVC's PV is gone or bound to another PVC.
    Lost,
}

/// An observed PersistentVolumeClaim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    /// The PVC's spec. `volume_name` is the current `spec.volumeName`.
    pub spec: ClaimSpec,
    /// `status.phase`
    pub phase: ClaimPhase,
    /// `status.capacity`. `None` means the requested size.
    pub capacity: Option<Quantity>,
    /// `deletionTimestamp`
    pub deletion_requested_at: Option<Millis>,
    /// The `volume.kubernetes.io/selected-node` annotation.
    pub selected_node: Option<Name>,
    /// The provisioning or expansion call that is in flight or waiting to be retried.
    pub driver_call: Option<DriverCall>,
    /// The driver's last error.
    pub last_error: Option<Rule>,
    /// Since when the FileSystemResizePending condition has been True.
    pub fs_resize_pending_since: Option<Millis>,
    /// `ownerReferences`. An owner that is not in the cluster is ignored.
    pub owner: Option<ClaimOwner>,
}

/// The object, in the same namespace, with which a PVC is garbage-collected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClaimOwner {
    /// A pod: for a generic ephemeral volume, or during a scale-down with `whenScaled: Delete`.
    Pod(Name),
    /// A workload, such as a StatefulSet with `whenDeleted: Delete`.
    Workload(Name),
}

impl Claim {
    /// Creates a Pending 1Gi ReadWriteOnce PVC without a StorageClass.
    #[must_use]
    pub fn pending(namespace: Name, name: Name) -> Claim {
        let spec = ClaimSpec {
            namespace,
            ..ClaimSpec::new(name, Quantity::from_gib(1))
        };
        Claim {
            spec,
            phase: ClaimPhase::Pending,
            capacity: None,
            deletion_requested_at: None,
            selected_node: None,
            driver_call: None,
            last_error: None,
            fs_resize_pending_since: None,
            owner: None,
        }
    }

    /// Creates a PVC like [`Claim::pending`], but bound to a PV.
    #[must_use]
    pub fn bound(namespace: Name, name: Name, volume: Name) -> Claim {
        let mut claim = Claim::pending(namespace, name);
        claim.spec.volume_name = Some(volume);
        claim.phase = ClaimPhase::Bound;
        claim
    }
}

/// An observed Deployment or StatefulSet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Workload {
    /// The workload's spec.
    pub spec: WorkloadSpec,
    /// The revision of the pod template, as in [`Owner::revision`].
    pub revision: u32,
    /// The revision that a StatefulSet last rolled out completely. If `None`, it is the oldest.
    pub current_revision: Option<u32>,
    /// The ReplicaSets of a Deployment that have or should have pods, sorted by revision. If
    /// `None`, they were not observed, and each one's desired count is its current pod count.
    pub replica_sets: Option<Vec<ReplicaSet>>,
    /// The templates of other revisions, oldest first. A revision that is not listed uses the
    /// current template.
    pub old_templates: Vec<(u32, Arc<PodSpec>)>,
    /// The number of pods created so far, which is used to number the names of new pods.
    pub pods_created: u32,
}

/// A reference to the workload that owns a pod, in the pod's namespace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owner {
    /// The name of the Deployment or StatefulSet.
    pub workload: Name,
    /// The revision of the pod template. Each ReplicaSet has its own.
    pub revision: u32,
    /// The pod's ordinal in a StatefulSet. In a Deployment, newer pods have higher numbers.
    pub ordinal: u32,
}

/// An observed pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pod {
    /// The pod's namespace, name, PVCs and scheduling constraints.
    pub spec: PodSpec,
    /// The workload that owns the pod.
    pub owner: Option<Owner>,
    /// The StatefulSet that was deleted with `--cascade=orphan` and left this pod behind.
    pub orphaned_by: Option<Name>,
    /// `spec.nodeName`, and when the pod was scheduled (the PodScheduled condition).
    pub node: Option<(Name, Millis)>,
    /// The pod's phase. A pod in `ContainerCreating` is Pending. [`PodPhase::Stopped`] is Running
    /// in the API, with a `deletionTimestamp` and no running container.
    pub phase: PodPhase,
    /// The Ready condition.
    pub ready: bool,
    /// When the container started.
    pub started_at: Option<Millis>,
    /// When deletion was requested: `deletionTimestamp` minus `deletionGracePeriodSeconds`.
    pub deletion_requested_at: Option<Millis>,
    /// The number of Multi-Attach events reported for the pod. Events expire after an hour, even if
    /// the pod is still waiting.
    pub multi_attach_events: u32,
    /// When the last Multi-Attach event was reported.
    pub last_multi_attach_at: Option<Millis>,
    /// When the pod's volumes were mounted, if known. Otherwise it is inferred from the phase.
    pub mounted_at: Option<Millis>,
    /// Whether the Pod object was force deleted. Its process may still be running.
    pub removed: bool,
    /// Whether the process is running, if known. Otherwise it is assumed to run if the phase is
    /// Running and the machine has power.
    pub process_running: Option<bool>,
}

impl Pod {
    /// Creates an unscheduled pod.
    #[must_use]
    pub fn pending(spec: PodSpec) -> Pod {
        Pod {
            spec,
            owner: None,
            orphaned_by: None,
            node: None,
            phase: PodPhase::Pending,
            ready: false,
            started_at: None,
            deletion_requested_at: None,
            multi_attach_events: 0,
            last_multi_attach_at: None,
            mounted_at: None,
            removed: false,
            process_running: None,
        }
    }

    /// Creates a pod that was scheduled to a node at the given time and has not started.
    #[must_use]
    pub fn scheduled(spec: PodSpec, node: Name, since: Millis) -> Pod {
        Pod {
            node: Some((node, since)),
            ..Pod::pending(spec)
        }
    }

    /// Creates a Ready pod that has been running since the given time.
    #[must_use]
    pub fn running(spec: PodSpec, node: Name, since: Millis) -> Pod {
        Pod {
            phase: PodPhase::Running,
            ready: true,
            started_at: Some(since),
            ..Pod::scheduled(spec, node, since)
        }
    }
}

/// An observed VolumeAttachment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attachment {
    /// `spec.source.persistentVolumeName`
    pub volume: Name,
    /// `spec.nodeName`
    pub node: Name,
    /// `status.attached`
    pub attached: bool,
    /// Whether `deletionTimestamp` is set.
    pub deleting: bool,
    /// When the pending attach or detach call started.
    pub call_started_at: Option<Millis>,
    /// `status.attachError` or `detachError`.
    pub error: Option<CallError>,
    /// Since when no pod has needed the volume on the node and the controller has waited for the
    /// unmount. This starts the six-minute force detach timer. If it is `None` and no pod needs the
    /// volume, the timer starts now.
    pub detach_requested_at: Option<Millis>,
    /// Whether the volume is attached to an earlier machine with the same node name.
    pub on_old_machine: bool,
    /// Whether the volume is really attached in the storage backend, if known. Defaults to
    /// `attached`.
    pub attached_in_backend: Option<bool>,
}

/// An attach or detach error from the driver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallError {
    /// The reason.
    pub rule: Rule,
    /// When the error was reported.
    pub at: Millis,
    /// The number of consecutive failures, at least 1. It determines the backoff.
    pub count: u32,
}

impl Attachment {
    /// Creates an attachment that has completed.
    #[must_use]
    pub fn attached(volume: Name, node: Name) -> Attachment {
        Attachment {
            volume,
            node,
            attached: true,
            deleting: false,
            call_started_at: None,
            error: None,
            detach_requested_at: None,
            on_old_machine: false,
            attached_in_backend: None,
        }
    }

    /// Creates an attachment that has been attaching since the given time (`creationTimestamp`).
    #[must_use]
    pub fn attaching(volume: Name, node: Name, since: Millis) -> Attachment {
        Attachment {
            attached: false,
            call_started_at: Some(since),
            ..Attachment::attached(volume, node)
        }
    }

    /// Creates an attachment that has been detaching since the given time (`deletionTimestamp`).
    #[must_use]
    pub fn detaching(volume: Name, node: Name, since: Millis) -> Attachment {
        Attachment {
            deleting: true,
            call_started_at: Some(since),
            ..Attachment::attached(volume, node)
        }
    }
}

/// An inconsistency in a cluster snapshot.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid {kind} `{name}`: {problem}")]
pub struct InvalidSnapshot {
    /// The kind of the invalid object, as `kubectl` abbreviates it: `pod`, `node`, `pvc` and so on.
    pub kind: &'static str,
    /// The name of the invalid object.
    pub name: Name,
    /// What is wrong with the object.
    pub problem: SnapshotProblem,
}

/// The problem with an object in a cluster snapshot.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SnapshotProblem {
    /// The object appears twice.
    #[error("the object appears twice")]
    Duplicate,
    /// The object refers to a missing object with this kind and name.
    #[error("the object refers to the missing {0} `{1}`")]
    MissingReference(&'static str, Name),
    /// The object's phase requires a PV, a PVC or a node, but the object names none.
    #[error("the object's phase requires a PV, a PVC or a node, but it names none")]
    MissingBinding,
    /// The single-node volume is also attached to this node.
    #[error("the single-node volume is also attached to node `{0}`")]
    MultiAttached(Name),
}
