//! A cluster as somebody sees it: what `kubectl get -o yaml` would say of each thing, with names
//! instead of ids. [`World::resume`](crate::cluster::World::resume) begins a world in it, and
//! [`World::seen`](crate::cluster::World::seen) says a world in these words.
//!
//! ```
//! use tsunagu_model::cluster::seen::{Attachment, Claim, Node, Pod, Seen, Volume};
//! use tsunagu_model::cluster::{Driver, PodSpec, Rule, World};
//! use tsunagu_model::place::Name;
//! use tsunagu_model::time::Millis;
//!
//! let name = |text| Name::new(text).expect("a name");
//! let (now, dead) = (Millis::hours(1), Millis::minutes(40));
//! // `old` was deleted 14 minutes ago and its node is NotReady; `new` waits for the disk.
//! let mut old = Pod::running(PodSpec::new(name("old"), vec![name("data")]), name("node-a"), Millis::ZERO);
//! old.deleted = Some(Millis::minutes(46));
//! let seen = Seen {
//!     drivers: vec![Driver::disk(name("disk.example"))],
//!     nodes: vec![Node::lost(name("node-a"), dead), Node::ready(name("node-b"))],
//!     volumes: vec![Volume::bound(name("pv-1"), name("disk.example"), name("default"), name("data"))],
//!     claims: vec![Claim::bound(name("default"), name("data"), name("pv-1"))],
//!     pods: vec![old, Pod::placed(PodSpec::new(name("new"), vec![name("data")]), name("node-b"), now)],
//!     attachments: vec![Attachment::attached(name("pv-1"), name("node-a"))],
//!     ..Seen::at(now)
//! };
//! let world = World::resume(seen).expect("nothing contradicts");
//! let waits = world.pod_named(&name("default"), &name("new")).expect("it is there");
//! let why = world.why(waits);
//! assert_eq!(why.last().map(|link| link.rule), Some(Rule::UnconfirmedEnd));
//! assert!(why.last().is_some_and(|link| link.ends.never()));
//! ```
//!
//! All moments are on one clock, whichever the caller likes: seconds since 1970, or since the oldest
//! thing was made.
//!
//! **What is left out is taken for healthy or absent**, so whoever has seen only a part fills in
//! what the rest depends on. Above all: if every node that is given is NotReady, the cluster
//! evicts nobody ([`Rule::EvictionStopped`]); add a Ready node unless
//! all of them were seen.

use super::access_modes::Modes;
use super::object::{Effect, PodPhase, ReplicaSet, VolumePhase, Work};
use super::quantity::Quantity;
use super::quota::ResourceQuota;
use super::rule::Rule;
use super::snapshot::{Snapshot, SnapshotClass};
use super::spec::{ClaimName, ClaimSpec, Class, Driver, NodeSpec, PodSpec, VolumeSpec, WorkloadSpec};
use super::timings::Timings;
use crate::place::Name;
use crate::time::{Millis, Pace};
use crate::volume::{AccessMode, Reclaim};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A cluster at a moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Seen {
    /// The moment.
    pub now: Millis,
    /// Its drivers: each that a class or a volume names.
    pub drivers: Vec<Driver>,
    /// Its StorageClasses.
    pub classes: Vec<Class>,
    /// Its VolumeSnapshotClasses.
    pub snapshot_classes: Vec<SnapshotClass>,
    /// Its nodes: each that a pod or an attachment names.
    pub nodes: Vec<Node>,
    /// Its PersistentVolumes: each that a bound claim or an attachment names.
    pub volumes: Vec<Volume>,
    /// Its PersistentVolumeClaims: each that a bound volume names.
    pub claims: Vec<Claim>,
    /// Its Deployments and StatefulSets. A pod of a DaemonSet or a Job is given without one; that
    /// of a DaemonSet has [`Tolerates::Forever`](crate::cluster::Tolerates::Forever).
    pub workloads: Vec<Workload>,
    /// Its pods.
    pub pods: Vec<Pod>,
    /// Its ResourceQuotas.
    pub quotas: Vec<ResourceQuota>,
    /// Its VolumeAttachments.
    pub attachments: Vec<Attachment>,
    /// Its VolumeSnapshots. A [`Taken`](crate::cluster::Taken) names its volume by the place in `volumes`.
    pub snapshots: Vec<Snapshot>,
    /// Which values of its timings the world takes from now on.
    pub pace: Pace,
    /// Its timings.
    pub timings: Timings,
    /// `--disable-force-detach-on-timeout`
    pub never_force: bool,
    /// Since when the kube-controller-manager that leads does: timers that it keeps in memory
    /// are no older.
    pub leads_since: Millis,
    /// Since when the API server takes no writes.
    pub unwritable: Option<Millis>,
}

impl Seen {
    /// An empty cluster at a moment.
    #[must_use]
    pub fn at(now: Millis) -> Seen {
        Seen { now, ..Seen::default() }
    }
}

/// A node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// Its name, zone, labels, room and limits.
    pub spec: NodeSpec,
    /// `spec.unschedulable`
    pub cordoned: bool,
    /// Whether the condition Ready is True.
    pub ready: bool,
    /// `lastTransitionTime` of that condition.
    pub since: Millis,
    /// The kubelet's last word, if it has fallen silent: `lastHeartbeatTime`, or the Lease's
    /// `renewTime`. A node can be silent and still Ready, for about 50 s, and not Ready although
    /// its kubelet answers.
    pub silent: Option<Millis>,
    /// Whether the machine has power; `None`: nobody knows. On one that has and is silent the
    /// processes of its pods run on, and may write.
    pub powered: Option<bool>,
    /// When its kubelet will answer again, if it is known to be coming back.
    pub answers: Option<Millis>,
    /// `timeAdded` of the taint `node.kubernetes.io/unreachable:NoExecute` (or `not-ready`).
    pub no_execute: Option<Millis>,
    /// The taint `node.kubernetes.io/out-of-service`, and since when.
    pub out_of_service: Option<(Effect, Millis)>,
    /// Since when the Node object is gone, of a node that pods or attachments still name.
    pub gone: Option<Millis>,
    /// `status.volumesInUse`; `None`: not seen. Then it is what its pods use, and of a silent
    /// node also what is attached to it.
    pub in_use: Option<Vec<Name>>,
}

impl Node {
    /// A node that is well, without a zone.
    #[must_use]
    pub fn ready(name: Name) -> Node {
        let spec = NodeSpec::new(name);
        Node {
            spec,
            cordoned: false,
            ready: true,
            since: Millis::ZERO,
            silent: None,
            powered: None,
            answers: None,
            no_execute: None,
            out_of_service: None,
            gone: None,
            in_use: None,
        }
    }

    /// A node whose condition Ready has been Unknown since a moment. Its machine may still run.
    #[must_use]
    pub fn lost(name: Name, since: Millis) -> Node {
        let silent = Some(since - Timings::default().lost.usual);
        Node { ready: false, since, silent, no_execute: Some(since), ..Node::ready(name) }
    }

    /// A node of which the Node object has been gone since a moment.
    #[must_use]
    pub fn gone(name: Name, since: Millis) -> Node {
        Node { gone: Some(since), silent: Some(since), ..Node::ready(name) }
    }
}

/// A PersistentVolume.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Volume {
    /// What it is. `claim_ref` is the claim to which it is bound, was bound (Released) or is
    /// reserved (Available).
    pub spec: VolumeSpec,
    /// `status.phase`
    pub phase: VolumePhase,
    /// `deletionTimestamp`
    pub deleted: Option<Millis>,
}

impl Volume {
    /// A volume of 1Gi for one node that can be used everywhere, bound to a claim.
    #[must_use]
    pub fn bound(name: Name, driver: Name, namespace: Name, claim: Name) -> Volume {
        let spec = VolumeSpec {
            handle: name.as_str().into(),
            name,
            driver,
            class: None,
            size: Quantity::bytes(1 << 30),
            modes: AccessMode::ReadWriteOnce.into(),
            block: false,
            attributes: None,
            claim_ref: Some(ClaimName { namespace, name: claim }),
            affinity: None,
            labels: Vec::new(),
            reclaim: Reclaim::Delete,
            read_only: false,
        };
        Volume { spec, phase: VolumePhase::Bound, deleted: None }
    }
}

/// Where a claim stands (`status.phase`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClaimPhase {
    /// It has no volume.
    Pending,
    /// It has one.
    Bound,
    /// It had one, which is gone or another's.
    Lost,
}

/// A PersistentVolumeClaim.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Claim {
    /// What was asked for; `volume` is `spec.volumeName` as it is now.
    pub spec: ClaimSpec,
    /// `status.phase`
    pub phase: ClaimPhase,
    /// `status.capacity`; `None`: what was asked for.
    pub capacity: Option<Quantity>,
    /// `deletionTimestamp`
    pub deleted: Option<Millis>,
    /// The annotation `volume.kubernetes.io/selected-node`.
    pub selected: Option<Name>,
    /// What the driver does about it: makes its volume, or makes it larger.
    pub work: Option<Work>,
    /// The driver's last refusal.
    pub refused: Option<Rule>,
    /// Since when the condition FileSystemResizePending is True.
    pub node_resize: Option<Millis>,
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
    /// A claim to 1Gi for one node, without a class, that is still to be bound.
    #[must_use]
    pub fn pending(namespace: Name, name: Name) -> Claim {
        let spec = ClaimSpec {
            namespace,
            name,
            class: None,
            classless: false,
            size: Quantity::bytes(1 << 30),
            modes: Modes::from(AccessMode::ReadWriteOnce),
            block: false,
            source: None,
            attributes: None,
            selector: Vec::new(),
            volume: None,
        };
        let phase = ClaimPhase::Pending;
        Claim {
            spec,
            phase,
            capacity: None,
            deleted: None,
            selected: None,
            work: None,
            refused: None,
            node_resize: None,
            owner: None,
        }
    }

    /// The same with its volume.
    #[must_use]
    pub fn bound(namespace: Name, name: Name, volume: Name) -> Claim {
        let mut claim = Claim::pending(namespace, name);
        (claim.spec.volume, claim.phase) = (Some(volume), ClaimPhase::Bound);
        claim
    }
}

/// A Deployment or a StatefulSet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Workload {
    /// What was asked for.
    pub spec: WorkloadSpec,
    /// The version of its template, as [`Owner::revision`] counts.
    pub revision: u32,
    /// The ReplicaSets of a Deployment that have pods or should, in the order of their versions;
    /// `None`: not seen. Then each keeps as many pods as it has.
    pub sets: Option<Vec<ReplicaSet>>,
    /// The templates of other revisions, oldest first. A revision that is not listed uses the current template.
    pub old_templates: Vec<(u32, Arc<PodSpec>)>,
    /// How many pods it has made; their names go on from there.
    pub made: u32,
}

/// The workload of a pod, which is in the pod's namespace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owner {
    /// The Deployment or StatefulSet.
    pub workload: Name,
    /// Of which version of its template. Pods of another ReplicaSet have another.
    pub revision: u32,
    /// Its number in a StatefulSet; of a Deployment's pods a later one is higher.
    pub ordinal: u32,
}

/// A pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pod {
    /// Its namespace, name, claims and what it asks of nodes.
    pub spec: PodSpec,
    /// Whose it is.
    pub owner: Option<Owner>,
    /// The StatefulSet that was deleted without it (`--cascade=orphan`).
    pub left_by: Option<Name>,
    /// `spec.nodeName`, and when the pod was assigned (condition PodScheduled).
    pub node: Option<(Name, Millis)>,
    /// How far it came. A container that is `ContainerCreating` is Pending;
    /// [`PodPhase::Stopped`] is Running in the API, with `deletionTimestamp` and no container that
    /// runs.
    pub phase: PodPhase,
    /// The condition Ready.
    pub ready: bool,
    /// When its container started.
    pub started: Option<Millis>,
    /// When it was asked to end: `deletionTimestamp` less `deletionGracePeriodSeconds`.
    pub deleted: Option<Millis>,
    /// How many Multi-Attach events it was told. An hour later none is seen, and it may still wait.
    pub multi_attach: u32,
    /// When it was told the last of them.
    pub multi_attach_at: Option<Millis>,
    /// Since when it could be placed and is not: the scheduler missed the event
    /// ([`Rule::EventMissed`]).
    pub missed: Option<Millis>,
    /// Since when its volumes are mounted, if that is known; else it follows from the phase.
    pub mounted: Option<Millis>,
    /// The pod object is gone (`--force`) and its process may run on.
    pub gone: bool,
    /// Whether its process runs, if that is known; else it does on a machine with power while the
    /// phase is Running.
    pub alive: Option<bool>,
}

impl Pod {
    /// A pod without a node.
    #[must_use]
    pub fn pending(spec: PodSpec) -> Pod {
        Pod {
            spec,
            owner: None,
            left_by: None,
            node: None,
            phase: PodPhase::Pending,
            ready: false,
            started: None,
            deleted: None,
            multi_attach: 0,
            multi_attach_at: None,
            missed: None,
            mounted: None,
            gone: false,
            alive: None,
        }
    }

    /// A pod that was assigned to a node at a moment and has not started.
    #[must_use]
    pub fn placed(spec: PodSpec, node: Name, since: Millis) -> Pod {
        Pod { node: Some((node, since)), ..Pod::pending(spec) }
    }

    /// A pod that runs since a moment and is Ready.
    #[must_use]
    pub fn running(spec: PodSpec, node: Name, since: Millis) -> Pod {
        Pod { phase: PodPhase::Running, ready: true, started: Some(since), ..Pod::placed(spec, node, since) }
    }
}

/// A VolumeAttachment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attachment {
    /// `spec.source.persistentVolumeName`
    pub volume: Name,
    /// `spec.nodeName`
    pub node: Name,
    /// `status.attached`
    pub attached: bool,
    /// `deletionTimestamp` is there.
    pub deleting: bool,
    /// Since when the driver is asked to attach or detach, and has not answered.
    pub asked: Option<Millis>,
    /// `status.attachError` or `detachError`.
    pub error: Option<CallError>,
    /// Since when no pod wants the volume there and the controller waits for the node to let go of
    /// it: the six minutes of the forced detach. `None` where it is unwanted: from now on.
    pub unwanted: Option<Millis>,
    /// It is to a machine that had the node's name before.
    pub other_machine: bool,
    /// Whether the disk is there, if that is known; else as `attached` says.
    pub landed: Option<bool>,
}

/// Why the driver did not attach or detach.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallError {
    /// The reason.
    pub rule: Rule,
    /// When it said so.
    pub at: Millis,
    /// How many times in a row, 1 or more. It decides when the driver is asked again.
    pub times: u32,
}

impl Attachment {
    /// A volume that is at a node.
    #[must_use]
    pub fn attached(volume: Name, node: Name) -> Attachment {
        Attachment {
            volume,
            node,
            attached: true,
            deleting: false,
            asked: None,
            error: None,
            unwanted: None,
            other_machine: false,
            landed: None,
        }
    }

    /// A volume that has been on its way to a node since a moment (`creationTimestamp`).
    #[must_use]
    pub fn attaching(volume: Name, node: Name, since: Millis) -> Attachment {
        Attachment { attached: false, asked: Some(since), ..Attachment::attached(volume, node) }
    }

    /// A volume that has been on its way from a node since a moment (`deletionTimestamp`).
    #[must_use]
    pub fn detaching(volume: Name, node: Name, since: Millis) -> Attachment {
        Attachment { deleting: true, asked: Some(since), ..Attachment::attached(volume, node) }
    }
}

/// Why what was seen cannot be so.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadSeen {
    /// The kind of the thing that is wrong, as `kubectl` has it: `pod`, `node`, `pvc` …
    pub kind: &'static str,
    /// Its name.
    pub name: Name,
    /// What is wrong with it.
    pub wrong: Wrong,
}

/// What is wrong with a thing that was seen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wrong {
    /// It stands there twice.
    Twice,
    /// It names something of this kind that was not given.
    Unknown(&'static str, Name),
    /// It is bound, or runs, and does not say to what or where.
    Nowhere,
    /// Its mode is for one node, and it is attached to this one as well.
    TwoNodes(Name),
}
