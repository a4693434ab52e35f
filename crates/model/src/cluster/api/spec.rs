//! What people write: drivers, classes, nodes, volumes, claims, pods and workloads.

use super::access_modes::Modes;
use super::quantity::Quantity;
use super::quota::QuotaUsage;
use super::resources::ResourceList;
use super::rule::Rule;
use super::scheduling::{Background, Scheduling, Taint};
use super::selector::{Requirement, Term};
use crate::place::{Name, Zone};
use crate::time::Millis;
use crate::volume::{AccessMode, Binding, Reclaim};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The key and the value of a label, as Kubernetes spells them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Label {
    /// Such as `kubernetes.io/hostname`.
    pub key: Arc<str>,
    /// Its value.
    pub value: Arc<str>,
}

/// The zone of a node or a volume.
pub const ZONE: &str = "topology.kubernetes.io/zone";

/// The host of a node. A node has it from its name, unless it was given another.
pub const HOSTNAME: &str = "kubernetes.io/hostname";

impl Label {
    /// A label.
    #[must_use]
    pub fn new(key: &str, value: &str) -> Label {
        Label { key: key.into(), value: value.into() }
    }

    /// The value of a key.
    #[must_use]
    pub fn find<'l>(labels: &'l [Label], key: &str) -> Option<&'l str> {
        labels.iter().find(|label| *label.key == *key).map(|label| &*label.value)
    }
}

/// A CSI driver: what a disk of its kind can do.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Driver {
    /// Its name.
    pub name: Name,
    /// CSIDriver `attachRequired`. Where nothing is attached, nobody counts nodes.
    pub attach: bool,
    /// The node label that says where its disks can be used; `None`: everywhere.
    pub topology: Option<Arc<str>>,
    /// Which volumes of many nodes it makes.
    pub many_nodes: ManyNodes,
    /// Whether somebody makes and deletes its disks. Without (`kubernetes.io/no-provisioner`)
    /// an administrator does.
    pub provisions: bool,
    /// What it answers to a detach from a machine that no longer exists: success, or an error.
    pub forgives_gone_machine: bool,
    /// When its volumes grow.
    pub expand: Expand,
    /// EXPAND_VOLUME of the controller: there is something to do before the node's part.
    pub controller_expand: bool,
    /// EXPAND_VOLUME of the node: the file system grows there, after the disk.
    pub node_expand: bool,
    /// The largest volume that it makes.
    pub largest: Option<Quantity>,
    /// CREATE_DELETE_SNAPSHOT: it takes snapshots, and makes volumes from them.
    pub snapshots: bool,
    /// A snapshot can be restored in another place than that of its volume.
    pub snapshots_travel: bool,
    /// A disk is not deleted while there are snapshots of it.
    pub snapshots_hold: bool,
    /// CLONE_VOLUME: it makes volumes from volumes.
    pub clones: bool,
    /// STAGE_UNSTAGE_VOLUME: a volume is prepared on a node before pods see it.
    pub stage: bool,
    /// SINGLE_NODE_MULTI_WRITER: it knows the modes that tell one pod from one node.
    pub multi_writer: bool,
    /// It keeps to the letter: SINGLE_NODE_WRITER is one pod of the node.
    pub one_target: bool,
    /// The external-attacher's `--controller-publish-readonly`: what is ReadOnlyMany only can be
    /// read and not written.
    pub publish_read_only: bool,
}

/// When a driver makes volumes larger (VolumeExpansion ONLINE or OFFLINE).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Expand {
    /// Never: it has no external-resizer.
    Never,
    /// While they are at no node.
    Offline,
    /// At any time.
    #[default]
    Online,
}

/// Which volumes of many nodes a driver makes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ManyNodes {
    /// None.
    #[default]
    Never,
    /// Only raw block devices.
    Block,
    /// Any: a shared file system.
    Always,
}

impl Driver {
    /// A disk of one node, made where its zone's label says.
    #[must_use]
    pub fn disk(name: Name) -> Driver {
        Driver {
            name,
            attach: true,
            topology: Some(ZONE.into()),
            many_nodes: ManyNodes::Never,
            provisions: true,
            forgives_gone_machine: true,
            expand: Expand::Online,
            controller_expand: true,
            node_expand: true,
            largest: None,
            snapshots: true,
            snapshots_travel: true,
            snapshots_hold: false,
            clones: true,
            stage: true,
            multi_writer: false,
            one_target: false,
            publish_read_only: false,
        }
    }

    /// What it makes no volume for, whatever else is so.
    #[must_use]
    pub fn refuses(&self, wanted: &ClaimSpec) -> Option<Rule> {
        let any = match self.many_nodes {
            ManyNodes::Always => true,
            ManyNodes::Block => wanted.block,
            ManyNodes::Never => false,
        };
        if self.largest.as_ref().is_some_and(|largest| *largest < wanted.size) {
            Some(Rule::SizeOutOfRange)
        } else if wanted.modes.has(AccessMode::ReadWriteMany) && !any {
            Some(Rule::ManyNodesUnsupported)
        } else if wanted.modes.has(AccessMode::ReadOnlyMany) && !any && wanted.source.is_none() {
            Some(Rule::EmptyReadOnly)
        } else {
            None
        }
    }

    /// A shared file system: nothing to attach, no zone, any number of nodes.
    #[must_use]
    pub fn file(name: Name) -> Driver {
        Driver {
            attach: false,
            topology: None,
            many_nodes: ManyNodes::Always,
            node_expand: false,
            stage: false,
            ..Driver::disk(name)
        }
    }

    /// A disk inside one node.
    #[must_use]
    pub fn local(name: Name) -> Driver {
        Driver {
            attach: false,
            topology: Some(HOSTNAME.into()),
            expand: Expand::Never,
            snapshots: false,
            clones: false,
            stage: false,
            ..Driver::disk(name)
        }
    }
}

/// A StorageClass.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Class {
    /// Its name.
    pub name: Name,
    /// Its provisioner.
    pub driver: Name,
    /// When volumes are made.
    pub binding: Binding,
    /// What becomes of them.
    pub reclaim: Reclaim,
    /// `allowVolumeExpansion`
    pub expand: bool,
    /// `storageclass.kubernetes.io/is-default-class`
    pub default: bool,
    /// `allowedTopologies`: one key, and the values that are allowed. Empty: all.
    pub allowed: Vec<Label>,
}

/// A node as it joins.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NodeSpec {
    /// Its name.
    pub name: Name,
    /// Its zone, as a label too.
    pub zone: Option<Zone>,
    /// Other labels.
    pub labels: Vec<Label>,
    /// How much it can run, in the unit of [`PodSpec::room`].
    pub room: u32,
    /// What drivers say of it (CSINode).
    pub limits: Vec<Limit>,
    /// `status.allocatable`; `None` if requests are not checked.
    pub allocatable: Option<ResourceList>,
    /// Its taints, except those that follow from being cordoned, NotReady or out of service.
    pub taints: Vec<Taint>,
    /// Its pods that are not simulated.
    pub background: Arc<Background>,
}

impl NodeSpec {
    /// An empty node with no zone, taints or limits.
    #[must_use]
    pub fn new(name: Name) -> NodeSpec {
        NodeSpec {
            name,
            zone: None,
            labels: Vec::new(),
            room: u32::MAX,
            limits: Vec::new(),
            allocatable: None,
            taints: Vec::new(),
            background: Arc::default(),
        }
    }
}

/// How many volumes of a driver a node takes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Limit {
    /// The driver.
    pub driver: Name,
    /// `allocatable.count` of the CSINode; `None`: it names no limit.
    pub told: Option<u32>,
    /// What the machine really takes; `None`: as many as are asked.
    pub real: Option<u32>,
}

/// A PersistentVolume that an administrator made.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VolumeSpec {
    /// Its name.
    pub name: Name,
    /// Its driver.
    pub driver: Name,
    /// What the driver calls it. Two volumes of one handle are one disk.
    pub handle: Arc<str>,
    /// Its class, if it has one.
    pub class: Option<Name>,
    /// `capacity.storage`
    pub size: Quantity,
    /// Its modes.
    pub modes: Modes,
    /// `volumeMode: Block`
    pub block: bool,
    /// `volumeAttributesClassName`
    pub attributes: Option<Name>,
    /// `claimRef` without a uid: the volume is reserved for the claim of that name.
    pub claim_ref: Option<ClaimName>,
    /// `nodeAffinity.required`: one of these holds; `None`: every node will do.
    pub affinity: Option<Vec<Term>>,
    /// Its labels.
    pub labels: Vec<Label>,
    /// What becomes of it.
    pub reclaim: Reclaim,
    /// `spec.csi.readOnly`: no pod may write.
    pub read_only: bool,
}

/// A claim by name, without its uid.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClaimName {
    /// Its namespace.
    pub namespace: Name,
    /// Its name.
    pub name: Name,
}

/// A PersistentVolumeClaim.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClaimSpec {
    /// Its namespace.
    pub namespace: Name,
    /// Its name.
    pub name: Name,
    /// Its class; `None`: volumes without one, once no default class is there to be written.
    pub class: Option<Name>,
    /// `storageClassName: ""`: no class, and none by default.
    pub classless: bool,
    /// `resources.requests.storage`: so much at least.
    pub size: Quantity,
    /// What it wants.
    pub modes: Modes,
    /// `volumeMode: Block`
    pub block: bool,
    /// `dataSource`: what it is made from.
    pub source: Option<Source>,
    /// `volumeAttributesClassName`
    pub attributes: Option<Name>,
    /// `selector`: the labels that its volume must have.
    pub selector: Vec<Requirement>,
    /// `spec.volumeName`: the one volume that it wants.
    pub volume: Option<Name>,
}

impl ClaimSpec {
    /// Whether the API server takes it.
    ///
    /// # Errors
    /// The rule by which it does not.
    pub fn valid(&self) -> Result<(), Rule> {
        let single = self.modes.has(AccessMode::ReadWriteOncePod);
        if self.modes.is_empty() || (single && self.modes != AccessMode::ReadWriteOncePod.into()) {
            return Err(Rule::InvalidModes);
        }
        if self.size.sign() <= 0 { Err(Rule::InvalidSize) } else { Ok(()) }
    }
}

/// A pod.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PodSpec {
    /// Its namespace.
    pub namespace: Name,
    /// Its name. Of a template: the beginning of its pods' names.
    pub name: Name,
    /// The claims that it mounts, by name.
    pub claims: Vec<Name>,
    /// Those of them that it mounts `readOnly`.
    pub read_only: Vec<Name>,
    /// `spec.nodeName`, written by a person: the scheduler is not asked.
    pub node_name: Option<Name>,
    /// `nodeSelector`
    pub selector: Vec<Label>,
    /// Required anti-affinity to the pods of the same workload: one a node.
    pub apart: bool,
    /// What it asks of a node.
    pub room: u32,
    /// Higher may push out lower.
    pub priority: i32,
    /// How long it tolerates a node that is not ready or not reachable (NoExecute).
    pub tolerates: Tolerates,
    /// `terminationGracePeriodSeconds`. Raises the worst-case time to stop if it exceeds the cluster's timing.
    pub termination_grace: Millis,
    /// Its labels, requests and other scheduling constraints.
    pub scheduling: Arc<Scheduling>,
    /// What ResourceQuotas charge for it.
    pub quota_usage: Arc<QuotaUsage>,
}

/// How long a pod stays on a node with a NoExecute taint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Tolerates {
    /// So long; 300 s is what the API server writes into a pod that says nothing.
    For(Millis),
    /// For ever, as the pods of a DaemonSet. This one tolerates `out-of-service` as well.
    Forever,
}

impl Default for Tolerates {
    fn default() -> Tolerates {
        Tolerates::For(Millis::secs(300))
    }
}

impl PodSpec {
    /// A pod of the namespace `default` that mounts these claims and can run anywhere.
    #[must_use]
    pub fn new(name: Name, claims: Vec<Name>) -> PodSpec {
        PodSpec {
            namespace: Name::made("default"),
            name,
            claims,
            read_only: Vec::new(),
            node_name: None,
            selector: Vec::new(),
            apart: false,
            room: 1,
            priority: 0,
            tolerates: Tolerates::default(),
            termination_grace: Millis::ZERO,
            scheduling: Arc::default(),
            quota_usage: Arc::default(),
        }
    }
}

/// A Deployment or a StatefulSet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WorkloadSpec {
    /// Which.
    pub kind: WorkloadKind,
    /// How many pods.
    pub replicas: u32,
    /// Its pods. Its own name and namespace are those of the template.
    pub template: PodSpec,
    /// `volumeClaimTemplates`, of a StatefulSet: each pod has claims of its own.
    pub claims: Vec<ClaimSpec>,
    /// What becomes of them when their pod is surplus.
    pub when_scaled: Reclaim,
    /// What becomes of them when the StatefulSet is deleted.
    pub when_deleted: Reclaim,
    /// How a StatefulSet orders and updates its pods.
    pub stateful: StatefulSetPolicy,
}

/// `podManagementPolicy` and `updateStrategy` of a StatefulSet. The default is `OrderedReady` with `RollingUpdate`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct StatefulSetPolicy {
    /// `Parallel`: pods are created and scaled down without waiting for each other.
    pub parallel: bool,
    /// `OnDelete`: outdated pods are replaced only when someone deletes them.
    pub on_delete: bool,
    /// `rollingUpdate.partition`: lower ordinals keep the previous template.
    pub partition: u32,
}

/// Who keeps the number of pods, and how it renews them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WorkloadKind {
    /// A Deployment that adds and takes away step by step.
    RollingUpdate {
        /// How many more than asked for there may be.
        surge: u32,
        /// How many fewer may be ready.
        unavailable: u32,
    },
    /// A Deployment that ends all old pods before it makes new ones.
    Recreate,
    /// A StatefulSet: one pod for each number, one after the other.
    StatefulSet,
}

/// `dataSource` of a claim, in its own namespace.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Source {
    /// A VolumeSnapshot.
    Snapshot(Name),
    /// A PersistentVolumeClaim.
    Claim(Name),
}
