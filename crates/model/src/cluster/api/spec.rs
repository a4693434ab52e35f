//! The specs of API objects: CSI drivers, StorageClasses, nodes, PVs, PVCs, pods and workloads.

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

/// A Kubernetes label.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Label {
    /// The key, such as `kubernetes.io/hostname`.
    pub key: Arc<str>,
    /// The value.
    pub value: Arc<str>,
}

/// The label key for the zone of a node or volume.
pub const ZONE: &str = "topology.kubernetes.io/zone";

/// The label key for the hostname of a node. Its value defaults to the node's name.
pub const HOSTNAME: &str = "kubernetes.io/hostname";

impl Label {
    /// Creates a label.
    #[must_use]
    pub fn new(key: &str, value: &str) -> Label {
        Label { key: key.into(), value: value.into() }
    }

    /// Returns the value of the label with the given key.
    #[must_use]
    pub fn find<'l>(labels: &'l [Label], key: &str) -> Option<&'l str> {
        labels.iter().find(|label| *label.key == *key).map(|label| &*label.value)
    }
}

/// A CSI driver and its capabilities.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Driver {
    /// The driver's name.
    pub name: Name,
    /// The CSIDriver's `attachRequired`. Without attachments, nothing limits a volume to one node.
    pub attach: bool,
    /// The node label that determines where the driver's volumes are accessible. `None` means
    /// everywhere.
    pub topology: Option<Arc<str>>,
    /// Which multi-node volumes the driver can provision.
    pub many_nodes: ManyNodes,
    /// Whether a provisioner creates and deletes volumes. If not (`kubernetes.io/no-provisioner`),
    /// an administrator does.
    pub provisions: bool,
    /// Whether detaching from a machine that no longer exists succeeds instead of returning an
    /// error.
    pub forgives_gone_machine: bool,
    /// When volumes can be expanded.
    pub expand: Expand,
    /// The controller's EXPAND_VOLUME capability: the backing volume is expanded before the node's
    /// step.
    pub controller_expand: bool,
    /// The node's EXPAND_VOLUME capability: the filesystem is expanded on the node, after the
    /// backing volume.
    pub node_expand: bool,
    /// The maximum size of a volume.
    pub largest: Option<Quantity>,
    /// CREATE_DELETE_SNAPSHOT: the driver can take and restore snapshots.
    pub snapshots: bool,
    /// Whether a snapshot can be restored outside the topology of its source volume.
    pub snapshots_travel: bool,
    /// Whether a volume cannot be deleted while it has snapshots.
    pub snapshots_hold: bool,
    /// CLONE_VOLUME: the driver can clone volumes.
    pub clones: bool,
    /// STAGE_UNSTAGE_VOLUME: volumes are staged on a node before they are published to pods.
    pub stage: bool,
    /// SINGLE_NODE_MULTI_WRITER: the driver distinguishes single-pod from single-node access.
    pub multi_writer: bool,
    /// Whether the driver follows the specification strictly, and limits SINGLE_NODE_WRITER to one
    /// pod per node.
    pub one_target: bool,
    /// The external-attacher's `--controller-publish-readonly`: volumes that are only ReadOnlyMany
    /// are attached read-only.
    pub publish_read_only: bool,
}

/// When a driver can expand volumes (VolumeExpansion ONLINE or OFFLINE).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Expand {
    /// Never, because the driver has no external-resizer.
    Never,
    /// Only while the volume is neither attached nor mounted.
    Offline,
    /// At any time.
    #[default]
    Online,
}

/// Which multi-node volumes a driver can provision.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ManyNodes {
    /// None.
    #[default]
    Never,
    /// Only raw block volumes.
    Block,
    /// Any, as with a shared filesystem.
    Always,
}

impl Driver {
    /// Creates a driver for zonal, single-node disks.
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

    /// Returns why the driver can never provision a volume for this PVC, if there is a reason.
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

    /// Creates a driver for a shared filesystem, which needs no attach, has no zone and supports
    /// any number of nodes.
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

    /// Creates a driver for node-local disks.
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
    /// The name of the StorageClass.
    pub name: Name,
    /// The provisioner.
    pub driver: Name,
    /// `volumeBindingMode`: when volumes are provisioned and bound.
    pub binding: Binding,
    /// The `reclaimPolicy` of provisioned PVs.
    pub reclaim: Reclaim,
    /// `allowVolumeExpansion`
    pub expand: bool,
    /// `storageclass.kubernetes.io/is-default-class`
    pub default: bool,
    /// `allowedTopologies`, as the allowed values of one key. An empty list allows all.
    pub allowed: Vec<Label>,
}

/// The properties with which a node registers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NodeSpec {
    /// The node's name.
    pub name: Name,
    /// The node's zone, which is also set as a label.
    pub zone: Option<Zone>,
    /// Additional labels.
    pub labels: Vec<Label>,
    /// The node's abstract capacity, in the unit of [`PodSpec::capacity_request`].
    pub room: u32,
    /// The volume limit of each driver (CSINode).
    pub limits: Vec<Limit>,
    /// `status.allocatable`; `None` if requests are not checked.
    pub allocatable: Option<ResourceList>,
    /// The node's taints, except those that follow from being cordoned, NotReady or out of service.
    pub taints: Vec<Taint>,
    /// The node's pods that are not simulated.
    pub background: Arc<Background>,
}

impl NodeSpec {
    /// Creates an empty node with no zone, taints or limits.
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

/// The maximum number of a driver's volumes on a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Limit {
    /// The driver.
    pub driver: Name,
    /// The CSINode's `allocatable.count`, or `None` if it advertises no limit.
    pub told: Option<u32>,
    /// The number that the machine can really attach, or `None` if it is unlimited.
    pub real: Option<u32>,
}

/// The spec of a PersistentVolume.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VolumeSpec {
    /// The PV's name.
    pub name: Name,
    /// The CSI driver.
    pub driver: Name,
    /// The volume handle. Two PVs with the same handle share one backing volume.
    pub handle: Arc<str>,
    /// The StorageClass, if any.
    pub class: Option<Name>,
    /// `capacity.storage`
    pub size: Quantity,
    /// `accessModes`
    pub modes: Modes,
    /// `volumeMode: Block`
    pub block: bool,
    /// `volumeAttributesClassName`
    pub attributes: Option<Name>,
    /// A `claimRef` without a UID, which reserves the PV for the PVC with that name.
    pub claim_ref: Option<ClaimName>,
    /// `nodeAffinity.required`. A node must match one of the terms. `None` matches every node.
    pub affinity: Option<Vec<Term>>,
    /// The PV's labels.
    pub labels: Vec<Label>,
    /// `persistentVolumeReclaimPolicy`
    pub reclaim: Reclaim,
    /// `spec.csi.readOnly`: no pod may write.
    pub read_only: bool,
}

/// A reference to a PVC by name, without a UID.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClaimName {
    /// The PVC's namespace.
    pub namespace: Name,
    /// The PVC's name.
    pub name: Name,
}

/// The spec of a PersistentVolumeClaim.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClaimSpec {
    /// The PVC's namespace.
    pub namespace: Name,
    /// The PVC's name.
    pub name: Name,
    /// The StorageClass. With `None`, the PVC matches PVs without a StorageClass, unless a default
    /// is assigned.
    pub class: Option<Name>,
    /// `storageClassName: ""`: the PVC has no StorageClass, and the default is not assigned.
    pub classless: bool,
    /// `resources.requests.storage`: the minimum size.
    pub size: Quantity,
    /// `accessModes`
    pub modes: Modes,
    /// `volumeMode: Block`
    pub block: bool,
    /// `dataSource`: the snapshot or PVC to copy.
    pub source: Option<Source>,
    /// `volumeAttributesClassName`
    pub attributes: Option<Name>,
    /// `selector`: the labels that the PV must have.
    pub selector: Vec<Requirement>,
    /// `spec.volumeName`: the specific PV to bind to.
    pub volume: Option<Name>,
}

impl ClaimSpec {
    /// Validates the PVC as the API server does.
    ///
    /// # Errors
    /// Returns the rule that the PVC violates.
    pub fn valid(&self) -> Result<(), Rule> {
        let single = self.modes.has(AccessMode::ReadWriteOncePod);
        if self.modes.is_empty() || (single && self.modes != AccessMode::ReadWriteOncePod.into()) {
            return Err(Rule::InvalidModes);
        }
        if self.size.sign() <= 0 { Err(Rule::InvalidSize) } else { Ok(()) }
    }
}

/// The spec of a pod, or a pod template.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PodSpec {
    /// The pod's namespace.
    pub namespace: Name,
    /// The pod's name. In a template, the prefix of the pod names.
    pub name: Name,
    /// The names of the PVCs that the pod mounts.
    pub claims: Vec<Name>,
    /// The PVCs that are mounted `readOnly`.
    pub read_only: Vec<Name>,
    /// A `spec.nodeName` set by the user, which bypasses the scheduler.
    pub node_name: Option<Name>,
    /// `nodeSelector`
    pub selector: Vec<Label>,
    /// Required anti-affinity to the other pods of the same workload, which allows one pod per
    /// node.
    pub apart: bool,
    /// How much of a node's abstract capacity the pod needs.
    pub room: u32,
    /// The pod's priority. It may preempt pods with a lower one.
    pub priority: i32,
    /// How long the pod tolerates the NoExecute taints of a NotReady or unreachable node.
    pub tolerates: Tolerates,
    /// `terminationGracePeriodSeconds`. Raises the worst-case time to stop if it exceeds the cluster's timing.
    pub termination_grace: Millis,
    /// The pod's labels, requests and other scheduling constraints.
    pub scheduling: Arc<Scheduling>,
    /// What ResourceQuotas charge for the pod.
    pub quota_usage: Arc<QuotaUsage>,
}

/// How long a pod stays on a node with a NoExecute taint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Tolerates {
    /// For this long. The API server defaults `tolerationSeconds` to 300.
    For(Millis),
    /// Indefinitely, like DaemonSet pods. This also tolerates the `out-of-service` taint.
    Forever,
}

impl Default for Tolerates {
    fn default() -> Tolerates {
        Tolerates::For(Millis::secs(300))
    }
}

impl PodSpec {
    /// Creates a pod in the `default` namespace that mounts these PVCs and has no scheduling
    /// constraints.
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

/// The spec of a Deployment or a StatefulSet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WorkloadSpec {
    /// The kind of workload and its update strategy.
    pub kind: WorkloadKind,
    /// The desired number of pods.
    pub replicas: u32,
    /// The pod template. It also provides the workload's name and namespace.
    pub template: PodSpec,
    /// The `volumeClaimTemplates` of a StatefulSet, from which each pod gets its own PVCs.
    pub claims: Vec<ClaimSpec>,
    /// What happens to a pod's PVCs when the StatefulSet is scaled down.
    pub when_scaled: Reclaim,
    /// What happens to the PVCs when the StatefulSet is deleted.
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

/// The kind of a workload, and how it replaces its pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WorkloadKind {
    /// A Deployment that replaces its pods gradually.
    RollingUpdate {
        /// `maxSurge`: how many pods may exist above the desired number.
        surge: u32,
        /// `maxUnavailable`: how many of the desired pods may be not Ready.
        unavailable: u32,
    },
    /// A Deployment that terminates all old pods before it creates new ones.
    Recreate,
    /// A StatefulSet, which has one pod per ordinal and by default handles them in order.
    StatefulSet,
}

/// The `dataSource` of a PVC, in the same namespace.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Source {
    /// A VolumeSnapshot.
    Snapshot(Name),
    /// The spec of a PersistentVolumeClaim.
    Claim(Name),
}
