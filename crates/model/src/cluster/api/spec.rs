//! The specs of API objects: CSI drivers, StorageClasses, nodes, PVs, PVCs, pods and workloads.

use super::access_modes::AccessModes;
use super::quantity::Quantity;
use super::quota::QuotaUsage;
use super::resources::ResourceList;
use super::rule::Rule;
use super::scheduling::{Background, Scheduling, Taint};
use super::selector::{NodeSelectorTerm, Requirement};
use crate::names::{Name, Zone};
use crate::time::Millis;
use crate::volume::{AccessMode, ReclaimPolicy, VolumeBindingMode};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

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
        Label {
            key: key.into(),
            value: value.into(),
        }
    }

    /// Returns the value of the label with the given key.
    #[must_use]
    pub fn find<'l>(labels: &'l [Label], key: &str) -> Option<&'l str> {
        labels
            .iter()
            .find(|label| *label.key == *key)
            .map(|label| &*label.value)
    }
}

/// A CSI driver and its capabilities.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CsiDriver {
    /// The driver's name.
    pub name: Name,
    /// The CSIDriver's `attachRequired`. Without attachments, nothing limits a volume to one node.
    pub attach_required: bool,
    /// Whether its volumes are block devices. If not, they are directories of a file server or of a
    /// node. A driver with [`MultiNodeSupport::Always`] puts a file server in front of each
    /// filesystem volume that several nodes may use.
    pub block_devices: bool,
    /// The node label that determines where the driver's volumes are accessible. `None` means
    /// everywhere.
    pub topology_key: Option<Arc<str>>,
    /// Whether a volume is accessible from all of its StorageClass's `allowedTopologies`, as a
    /// regional disk is. This takes the place of a `topology_key`.
    pub spans_allowed_topologies: bool,
    /// Which multi-node volumes the driver can provision.
    pub multi_node: MultiNodeSupport,
    /// Whether a provisioner creates and deletes volumes. If not (`kubernetes.io/no-provisioner`),
    /// an administrator does.
    pub has_provisioner: bool,
    /// Whether detaching from a machine that no longer exists succeeds instead of returning an
    /// error.
    pub detaches_from_missing_node: bool,
    /// When volumes can be expanded.
    pub expansion: ExpansionSupport,
    /// The controller's EXPAND_VOLUME capability: the driver expands the backing volume with
    /// `ControllerExpandVolume`.
    pub controller_expand: bool,
    /// The node's EXPAND_VOLUME capability: the filesystem is expanded on the node, after the
    /// backing volume.
    pub node_expand: bool,
    /// The maximum size of a volume.
    pub max_size: Option<Quantity>,
    /// CLONE_VOLUME: the driver can clone volumes.
    pub supports_cloning: bool,
    /// Whether its provisioner never looks at a PVC's `dataSource`, and so creates an empty volume.
    /// Some that are not CSI drivers do that.
    pub ignores_data_source: bool,
    /// STAGE_UNSTAGE_VOLUME: volumes are staged on a node before they are published to pods.
    pub stage_unstage: bool,
    /// SINGLE_NODE_MULTI_WRITER: the driver distinguishes single-pod from single-node access.
    pub multi_writer: bool,
    /// Whether the driver follows the specification strictly, and limits SINGLE_NODE_WRITER to one
    /// pod per node.
    pub strict_single_writer: bool,
    /// The external-attacher's `--controller-publish-readonly`: volumes that are only ReadOnlyMany
    /// are attached read-only.
    pub publish_read_only: bool,
}

/// When a driver can expand volumes (VolumeExpansion ONLINE or OFFLINE).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ExpansionSupport {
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
pub enum MultiNodeSupport {
    /// No multi-node volumes.
    #[default]
    Never,
    /// Only raw block volumes.
    Block,
    /// Both raw block and filesystem volumes, as with a shared filesystem.
    Always,
}

impl CsiDriver {
    /// Creates a driver for zonal, single-node disks.
    #[must_use]
    pub fn disk(name: Name) -> CsiDriver {
        CsiDriver {
            name,
            attach_required: true,
            block_devices: true,
            topology_key: Some(ZONE.into()),
            spans_allowed_topologies: false,
            multi_node: MultiNodeSupport::Never,
            has_provisioner: true,
            detaches_from_missing_node: true,
            expansion: ExpansionSupport::Online,
            controller_expand: true,
            node_expand: true,
            max_size: None,
            supports_cloning: true,
            ignores_data_source: false,
            stage_unstage: true,
            multi_writer: false,
            strict_single_writer: false,
            publish_read_only: false,
        }
    }

    /// Returns why the driver can never provision a volume for this PVC, or `None` if it can.
    #[must_use]
    pub fn provisioning_error(&self, claim: &ClaimSpec) -> Option<Rule> {
        let multi_node = match self.multi_node {
            MultiNodeSupport::Always => true,
            MultiNodeSupport::Block => claim.block,
            MultiNodeSupport::Never => false,
        };
        if let Some(max_size) = &self.max_size
            && *max_size < claim.size
        {
            Some(Rule::SizeOutOfRange)
        } else if claim.access_modes.contains(AccessMode::ReadWriteMany) && !multi_node {
            Some(Rule::MultiNodeUnsupported)
        } else if claim.access_modes.contains(AccessMode::ReadOnlyMany)
            && !multi_node
            && claim.data_source.is_none()
        {
            Some(Rule::ReadOnlyWithoutSource)
        } else {
            None
        }
    }

    /// Creates a driver for a shared filesystem, which needs no attach, has no zone and supports
    /// any number of nodes.
    #[must_use]
    pub fn file(name: Name) -> CsiDriver {
        CsiDriver {
            attach_required: false,
            block_devices: false,
            topology_key: None,
            multi_node: MultiNodeSupport::Always,
            node_expand: false,
            stage_unstage: false,
            ..CsiDriver::disk(name)
        }
    }

    /// Creates a driver for node-local disks.
    #[must_use]
    pub fn local(name: Name) -> CsiDriver {
        CsiDriver {
            attach_required: false,
            topology_key: Some(HOSTNAME.into()),
            expansion: ExpansionSupport::Never,
            supports_cloning: false,
            stage_unstage: false,
            ..CsiDriver::disk(name)
        }
    }
}

/// A StorageClass.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StorageClass {
    /// The name of the StorageClass.
    pub name: Name,
    /// The provisioner.
    pub driver: Name,
    /// `volumeBindingMode`: when volumes are provisioned and bound.
    pub binding_mode: VolumeBindingMode,
    /// The `reclaimPolicy` of provisioned PVs.
    pub reclaim_policy: ReclaimPolicy,
    /// `allowVolumeExpansion`
    pub allow_volume_expansion: bool,
    /// `storageclass.kubernetes.io/is-default-class`
    pub is_default: bool,
    /// `allowedTopologies`, as the allowed values of one key. An empty list allows all.
    pub allowed_topologies: Vec<Label>,
    /// Whether `mountOptions` has `ro`, which makes provisioned PVs [read-only](VolumeSpec::read_only).
    pub read_only: bool,
}

impl StorageClass {
    /// Creates a StorageClass with the API's defaults, such as `Immediate` and `Delete`.
    #[must_use]
    pub fn new(name: Name, driver: Name) -> StorageClass {
        StorageClass {
            name,
            driver,
            binding_mode: VolumeBindingMode::Immediate,
            reclaim_policy: ReclaimPolicy::Delete,
            allow_volume_expansion: false,
            is_default: false,
            allowed_topologies: Vec::new(),
            read_only: false,
        }
    }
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
    /// A unitless stand-in for CPU and memory. Each pod uses [`PodSpec::capacity_request`] of it.
    pub capacity: u32,
    /// The volume limit of each driver (CSINode).
    pub limits: Vec<VolumeLimit>,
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
            capacity: u32::MAX,
            limits: Vec::new(),
            allocatable: None,
            taints: Vec::new(),
            background: Arc::default(),
        }
    }
}

/// The maximum number of a driver's volumes on a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct VolumeLimit {
    /// The driver.
    pub driver: Name,
    /// The CSINode's `allocatable.count`, or `None` if it advertises no limit.
    pub advertised: Option<u32>,
    /// The number of volumes that the machine can actually attach, or `None` if there is no limit.
    pub actual: Option<u32>,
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
    pub access_modes: AccessModes,
    /// `volumeMode: Block`
    pub block: bool,
    /// `volumeAttributesClassName`
    pub attributes_class: Option<Name>,
    /// The namespace and name in `claimRef`. On an unbound PV, this reserves the PV for that PVC.
    pub claim_ref: Option<ClaimRef>,
    /// `nodeAffinity.required`. A node must match one of the terms. `None` matches every node.
    pub node_affinity: Option<Vec<NodeSelectorTerm>>,
    /// The PV's labels.
    pub labels: Vec<Label>,
    /// `persistentVolumeReclaimPolicy`
    pub reclaim_policy: ReclaimPolicy,
    /// Whether no pod may write, as with `spec.csi.readOnly` or the mount option `ro`.
    pub read_only: bool,
}

impl VolumeSpec {
    /// Creates an unreserved ReadWriteOnce PV with the `Delete` policy. Its handle is its name.
    #[must_use]
    pub fn new(name: Name, driver: Name, size: Quantity) -> VolumeSpec {
        VolumeSpec {
            handle: name.as_str().into(),
            name,
            driver,
            class: None,
            size,
            access_modes: AccessMode::ReadWriteOnce.into(),
            block: false,
            attributes_class: None,
            claim_ref: None,
            node_affinity: None,
            labels: Vec::new(),
            reclaim_policy: ReclaimPolicy::Delete,
            read_only: false,
        }
    }
}

/// A reference to a PVC by name, without a UID.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClaimRef {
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
    pub explicitly_no_class: bool,
    /// `resources.requests.storage`: the minimum size.
    pub size: Quantity,
    /// `accessModes`
    pub access_modes: AccessModes,
    /// `volumeMode: Block`
    pub block: bool,
    /// `dataSource`: the PVC to clone, in the same namespace.
    pub data_source: Option<Name>,
    /// `volumeAttributesClassName`
    pub attributes_class: Option<Name>,
    /// `selector`: the labels that the PV must have.
    pub selector: Vec<Requirement>,
    /// `spec.volumeName`: the specific PV to bind to.
    pub volume_name: Option<Name>,
}

impl ClaimSpec {
    /// Creates a ReadWriteOnce PVC in the `default` namespace, for the default StorageClass.
    #[must_use]
    pub fn new(name: Name, size: Quantity) -> ClaimSpec {
        ClaimSpec {
            namespace: Name::new_unchecked("default"),
            name,
            class: None,
            explicitly_no_class: false,
            size,
            access_modes: AccessMode::ReadWriteOnce.into(),
            block: false,
            data_source: None,
            attributes_class: None,
            selector: Vec::new(),
            volume_name: None,
        }
    }

    /// Validates the PVC as the API server does.
    ///
    /// # Errors
    /// Returns the rule that the PVC violates.
    pub fn validate(&self) -> Result<(), Rule> {
        if !self.access_modes.is_valid() {
            return Err(Rule::InvalidAccessModes);
        }
        if self.size.sign() <= 0 {
            return Err(Rule::InvalidSize);
        }
        Ok(())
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
    /// The PVCs whose entry in `volumes` sets `readOnly`, so that the node mounts them read-only.
    pub read_only: Vec<Name>,
    /// A `spec.nodeName` set by the user, which bypasses the scheduler.
    pub node_name: Option<Name>,
    /// `nodeSelector`
    pub node_selector: Vec<Label>,
    /// Required anti-affinity to the other pods of the same workload, which allows one pod per
    /// node.
    pub one_per_node: bool,
    /// How much of [`NodeSpec::capacity`] the pod needs.
    pub capacity_request: u32,
    /// The pod's priority. It may preempt pods with a lower one.
    pub priority: i32,
    /// How long the pod tolerates the NoExecute taints of a NotReady or unreachable node.
    pub unreachable_toleration: NoExecuteToleration,
    /// `terminationGracePeriodSeconds`. If it exceeds the maximum of `Timings::container_stop`, it
    /// becomes the worst-case time to stop the pod.
    pub termination_grace: Millis,
    /// The pod's labels, requests and other scheduling constraints.
    pub scheduling: Arc<Scheduling>,
    /// The pod's resource usage that counts against ResourceQuotas.
    pub quota_usage: Arc<QuotaUsage>,
}

/// How long a pod stays on a node with a NoExecute taint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum NoExecuteToleration {
    /// For this long. The API server defaults `tolerationSeconds` to 300.
    For(Millis),
    /// Indefinitely, like DaemonSet pods. This also tolerates the `out-of-service` taint.
    Forever,
}

impl Default for NoExecuteToleration {
    fn default() -> NoExecuteToleration {
        NoExecuteToleration::For(Millis::secs(300))
    }
}

impl PodSpec {
    /// Creates a pod in the `default` namespace that mounts these PVCs and has no scheduling
    /// constraints.
    #[must_use]
    pub fn new(name: Name, claims: Vec<Name>) -> PodSpec {
        PodSpec {
            namespace: Name::new_unchecked("default"),
            name,
            claims,
            read_only: Vec::new(),
            node_name: None,
            node_selector: Vec::new(),
            one_per_node: false,
            capacity_request: 1,
            priority: 0,
            unreachable_toleration: NoExecuteToleration::default(),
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
    pub claim_templates: Vec<ClaimSpec>,
    /// `persistentVolumeClaimRetentionPolicy.whenScaled`: whether a pod's PVCs are retained or
    /// deleted when the StatefulSet is scaled down.
    pub when_scaled: ReclaimPolicy,
    /// `persistentVolumeClaimRetentionPolicy.whenDeleted`: whether the PVCs are retained or deleted
    /// when the StatefulSet is deleted.
    pub when_deleted: ReclaimPolicy,
    /// How a StatefulSet orders and updates its pods.
    pub stateful_set_policy: StatefulSetPolicy,
}

impl WorkloadSpec {
    /// Creates a workload without volume claim templates, and with the API's default policies.
    #[must_use]
    pub fn new(kind: WorkloadKind, replicas: u32, template: PodSpec) -> WorkloadSpec {
        WorkloadSpec {
            kind,
            replicas,
            template,
            claim_templates: Vec::new(),
            when_scaled: ReclaimPolicy::Retain,
            when_deleted: ReclaimPolicy::Retain,
            stateful_set_policy: StatefulSetPolicy::default(),
        }
    }

    /// Returns the ordinals of the pods that a StatefulSet should have (`podInOrdinalRange`).
    pub(crate) fn ordinals(&self) -> Range<u32> {
        let start = self.stateful_set_policy.start_ordinal;
        start..start.saturating_add(self.replicas)
    }
}

/// `ordinals`, `podManagementPolicy` and `updateStrategy` of a StatefulSet. The default is to start
/// at 0, and `OrderedReady` with `RollingUpdate`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct StatefulSetPolicy {
    /// `ordinals.start`: the ordinal of the first pod.
    pub start_ordinal: u32,
    /// `Parallel`: pods are created and scaled down without waiting for each other.
    pub parallel: bool,
    /// `OnDelete`: outdated pods are replaced only when someone deletes them.
    pub on_delete: bool,
    /// `rollingUpdate.partition`: how many pods, from the first one, keep the previous template.
    pub partition: u32,
}

impl StatefulSetPolicy {
    /// Returns the lowest ordinal that a rolling update replaces. The partition counts from the
    /// start ordinal (`newVersionedStatefulSetPod`).
    #[must_use]
    pub fn first_updated_ordinal(self) -> u32 {
        self.start_ordinal.saturating_add(self.partition)
    }
}

/// The kind of a workload, and how it replaces its pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WorkloadKind {
    /// A Deployment that replaces its pods gradually.
    RollingUpdate {
        /// `maxSurge`: how many pods may exist above the desired number.
        max_surge: u32,
        /// `maxUnavailable`: how many of the desired pods may be not Ready.
        max_unavailable: u32,
    },
    /// A Deployment that terminates all old pods before it creates new ones.
    Recreate,
    /// A StatefulSet, which has one pod per ordinal and by default handles them in order.
    StatefulSet,
}
