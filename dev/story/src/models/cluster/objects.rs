//! The Kubernetes objects that `cluster` stories can create, and their conversion to model types.

use crate::error::Result;
use crate::format::{
    Duration, Keyword, Name, NameOrEmpty, NameRef, Quantity, Set, Text, Zone, vocabulary,
};
use crate::yaml::Spanned;
use serde::{Deserialize, Deserializer, de};
use tsunagu_model::cluster::{self as model, NoExecuteToleration, Operator, WorkloadKind};
use tsunagu_model::names;
use tsunagu_model::volume::{AccessMode, ReclaimPolicy, VolumeBindingMode};

/// The maximum number of replicas of one workload.
const MAX_REPLICAS: u32 = 1000;
/// The highest priority that Kubernetes allows for a user-defined PriorityClass.
const MAX_PRIORITY: u32 = 1_000_000_000;

vocabulary! {
    Operator,
}

/// A label key or value.
pub(super) type LabelText = Text<100>;

#[derive(Clone, Default, Deserialize)]
#[serde(transparent)]
pub(crate) struct Namespace(Option<Name>);

impl Namespace {
    pub(super) fn get(&self) -> names::Name {
        match &self.0 {
            Some(name) => name.get(),
            None => names::Name::new("default").expect("`default` is a valid name"),
        }
    }
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct Label {
    key: LabelText,
    value: LabelText,
}

fn labels(labels: &[Label]) -> Vec<model::Label> {
    labels
        .iter()
        .map(|label| model::Label::new(&label.key.0, &label.value.0))
        .collect()
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct Requirement {
    /// The label key.
    key: LabelText,
    operator: Keyword<Operator>,
    #[serde(default)]
    values: Vec<LabelText>,
}

impl Requirement {
    fn to_model(&self) -> model::Requirement {
        model::Requirement {
            key: self.key.0.as_str().into(),
            operator: self.operator.0,
            values: self
                .values
                .iter()
                .map(|value| value.0.as_str().into())
                .collect(),
        }
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct CsiDriver {
    name: Name,
    /// A zonal block device, a shared file system, or node-local storage. Defaults to `disk`.
    kind: Option<DriverKind>,
    /// The node label that determines where the volumes are accessible.
    topology_key: Option<LabelText>,
    /// Which multi-node volumes the driver supports.
    multi_node: Option<MultiNodeSupport>,
    /// Whether volumes are provisioned dynamically. Defaults to `true`; `false` corresponds to
    /// `kubernetes.io/no-provisioner`.
    has_provisioner: Option<bool>,
    /// Whether detaching from a machine that no longer exists returns an error.
    #[serde(default)]
    fails_on_missing_node: bool,
    /// Support for volume expansion. Defaults to `Online`, or to `None` for `local` drivers.
    expansion: Option<Expansion>,
    /// Whether expansion calls `ControllerExpandVolume`. Defaults to `true`.
    expands_controller: Option<bool>,
    /// Whether expansion calls `NodeExpandVolume`. Defaults to `true`, except for `file` drivers.
    expands_node: Option<bool>,
    /// The maximum volume size. Unlimited by default.
    max_size: Option<Quantity>,
    /// Whether cloning is supported. Defaults to `true`, except for `local` drivers.
    clones: Option<bool>,
    /// Whether the driver uses `NodeStageVolume`. Defaults to `true` for `disk` drivers.
    stages: Option<bool>,
    /// Whether the driver has the `SINGLE_NODE_MULTI_WRITER` capability.
    #[serde(default)]
    single_node_multi_writer: bool,
    /// Whether `SINGLE_NODE_WRITER` allows only one pod, as the CSI specification says.
    #[serde(default)]
    strict_single_writer: bool,
    /// Whether the external-attacher attaches volumes read-only if their only access mode is
    /// ReadOnlyMany.
    #[serde(default)]
    controller_publish_read_only: bool,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum DriverKind {
    Disk,
    File,
    Local,
}

#[derive(Deserialize)]
enum MultiNodeSupport {
    Never,
    Block,
    Always,
}

#[derive(Deserialize)]
enum Expansion {
    None,
    Offline,
    Online,
}

impl CsiDriver {
    pub(super) fn to_model(&self) -> model::CsiDriver {
        let mut driver = match self.kind {
            Some(DriverKind::Disk) | None => model::CsiDriver::disk(self.name.get()),
            Some(DriverKind::File) => model::CsiDriver::file(self.name.get()),
            Some(DriverKind::Local) => model::CsiDriver::local(self.name.get()),
        };

        if let Some(key) = &self.topology_key {
            driver.topology_key = Some(key.0.as_str().into());
        }
        if let Some(size) = &self.max_size {
            driver.max_size = Some(size.get());
        }
        driver.multi_node = match self.multi_node {
            Some(MultiNodeSupport::Never) => model::MultiNodeSupport::Never,
            Some(MultiNodeSupport::Block) => model::MultiNodeSupport::Block,
            Some(MultiNodeSupport::Always) => model::MultiNodeSupport::Always,
            None => driver.multi_node,
        };
        driver.expansion = match self.expansion {
            Some(Expansion::None) => model::ExpansionSupport::Never,
            Some(Expansion::Offline) => model::ExpansionSupport::Offline,
            Some(Expansion::Online) => model::ExpansionSupport::Online,
            None => driver.expansion,
        };
        driver.controller_expand = self.expands_controller.unwrap_or(driver.controller_expand);
        driver.node_expand = self.expands_node.unwrap_or(driver.node_expand);
        driver.supports_cloning = self.clones.unwrap_or(driver.supports_cloning);
        driver.stage_unstage = self.stages.unwrap_or(driver.stage_unstage);
        driver.multi_writer = self.single_node_multi_writer;
        driver.strict_single_writer = self.strict_single_writer;
        driver.publish_read_only = self.controller_publish_read_only;
        driver.has_provisioner = self.has_provisioner.unwrap_or(true);
        driver.detaches_from_missing_node = !self.fails_on_missing_node;
        driver
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct StorageClass {
    pub(super) name: NameRef,
    /// The name of the driver.
    provisioner: Name,
    /// Defaults to `Immediate`.
    volume_binding_mode: Option<Keyword<VolumeBindingMode>>,
    /// Defaults to `Delete`.
    reclaim_policy: Option<Keyword<ReclaimPolicy>>,
    #[serde(default)]
    allow_volume_expansion: bool,
    /// Whether this is the default StorageClass. If there are several, the last one is used.
    #[serde(default)]
    default: bool,
    /// Where volumes can be provisioned. All labels must have the same key.
    #[serde(default)]
    allowed_topologies: Vec<Label>,
}

impl StorageClass {
    pub(super) fn to_model(&self) -> model::StorageClass {
        model::StorageClass {
            name: self.name.get(),
            driver: self.provisioner.get(),
            binding_mode: Keyword::or(self.volume_binding_mode, VolumeBindingMode::Immediate),
            reclaim_policy: Keyword::or(self.reclaim_policy, ReclaimPolicy::Delete),
            allow_volume_expansion: self.allow_volume_expansion,
            is_default: self.default,
            allowed_topologies: labels(&self.allowed_topologies),
            read_only: false,
        }
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Node {
    pub(super) name: NameRef,
    /// The value of the `topology.kubernetes.io/zone` label.
    zone: Option<Zone>,
    /// Additional labels.
    #[serde(default)]
    labels: Vec<Label>,
    /// The allocatable capacity, in abstract units. Defaults to 10.
    capacity: Option<u32>,
    /// The maximum number of attached volumes, per driver.
    #[serde(default)]
    volume_limits: Vec<VolumeLimit>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct VolumeLimit {
    driver: Name,
    /// The limit that the CSINode reports. Unlimited by default.
    count: Option<u32>,
    /// The limit that the machine actually enforces. Unlimited by default.
    actual: Option<u32>,
}

impl Node {
    pub(super) fn to_model(&self) -> model::NodeSpec {
        let limits = self.volume_limits.iter().map(|limit| model::VolumeLimit {
            driver: limit.driver.get(),
            advertised: limit.count,
            actual: limit.actual,
        });
        model::NodeSpec {
            zone: self.zone.as_ref().map(Zone::get),
            labels: labels(&self.labels),
            capacity: self.capacity.unwrap_or(10),
            limits: limits.collect(),
            ..model::NodeSpec::new(self.name.get())
        }
    }
}

#[derive(Clone, Deserialize)]
enum VolumeMode {
    Filesystem,
    Block,
}

fn access_modes(access_modes: &Set<Keyword<AccessMode>>) -> model::AccessModes {
    model::AccessModes::from_slice(&access_modes.iter().map(|mode| mode.0).collect::<Vec<_>>())
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Volume {
    name: Name,
    driver: Name,
    storage_class_name: Option<NameOrEmpty>,
    /// The capacity.
    storage: Quantity,
    access_modes: Set<Keyword<AccessMode>>,
    /// Defaults to `Filesystem`.
    volume_mode: Option<VolumeMode>,
    /// Defaults to `Delete`.
    reclaim_policy: Option<Keyword<ReclaimPolicy>>,
    volume_attributes_class_name: Option<Name>,
    /// The PVC that the PV is reserved for.
    claim_ref: Option<ClaimRef>,
    /// Where the volume is accessible. All labels must have the same key.
    #[serde(default)]
    node_affinity: Vec<Label>,
    /// The general form of `nodeAffinity`, which it overrides. One of the terms must match.
    node_selector_terms: Option<Vec<NodeSelectorTerm>>,
    #[serde(default)]
    labels: Vec<Label>,
    /// `spec.csi.readOnly`.
    #[serde(default)]
    read_only: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ClaimRef {
    #[serde(default)]
    namespace: Namespace,
    name: Name,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct NodeSelectorTerm {
    /// Requirements that must all match.
    #[serde(default)]
    match_expressions: Vec<Requirement>,
    /// Whether the term also has `matchFields`, which Kubernetes ignores for volumes.
    #[serde(default)]
    match_fields: bool,
}

impl Volume {
    pub(super) fn to_model(&self) -> model::VolumeSpec {
        let term = |term: &NodeSelectorTerm| model::NodeSelectorTerm {
            expressions: term
                .match_expressions
                .iter()
                .map(Requirement::to_model)
                .collect(),
            has_match_fields: term.match_fields,
        };
        let claim_ref = |claim: &ClaimRef| model::ClaimRef {
            namespace: claim.namespace.get(),
            name: claim.name.get(),
        };
        model::VolumeSpec {
            name: self.name.get(),
            driver: self.driver.get(),
            handle: self.name.as_str().into(),
            class: self.storage_class_name.clone().and_then(|name| name.0),
            size: self.storage.get(),
            access_modes: access_modes(&self.access_modes),
            block: matches!(self.volume_mode, Some(VolumeMode::Block)),
            attributes_class: self.volume_attributes_class_name.as_ref().map(Name::get),
            claim_ref: self.claim_ref.as_ref().map(claim_ref),
            node_affinity: match &self.node_selector_terms {
                Some(terms) => Some(terms.iter().map(term).collect()),
                None => model::terms_for_any_label(labels(&self.node_affinity)),
            },
            labels: labels(&self.labels),
            // The default is that of a dynamically provisioned PV. In Kubernetes, a manually
            // created PV defaults to `Retain`.
            reclaim_policy: Keyword::or(self.reclaim_policy, ReclaimPolicy::Delete),
            read_only: self.read_only,
        }
    }
}

#[derive(Clone, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct Claim {
    #[serde(default)]
    namespace: Namespace,
    name: Name,
    /// If omitted, the default StorageClass is used. `""` requests a PV without a class.
    storage_class_name: Option<NameOrEmpty>,
    /// The requested size.
    storage: Quantity,
    access_modes: Set<Keyword<AccessMode>>,
    /// Defaults to `Filesystem`.
    volume_mode: Option<VolumeMode>,
    data_source: Option<DataSource>,
    volume_attributes_class_name: Option<Name>,
    /// Requirements on the labels of the PV.
    #[serde(default)]
    selector: Vec<Requirement>,
    /// The PV to bind to.
    volume_name: Option<Name>,
}

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct DataSource {
    /// The PVC to clone.
    claim: Name,
}

impl Claim {
    pub(super) fn to_model(&self) -> model::ClaimSpec {
        model::ClaimSpec {
            namespace: self.namespace.get(),
            name: self.name.get(),
            class: self.storage_class_name.clone().and_then(|name| name.0),
            explicitly_no_class: matches!(self.storage_class_name, Some(NameOrEmpty(None))),
            size: self.storage.get(),
            access_modes: access_modes(&self.access_modes),
            block: matches!(self.volume_mode, Some(VolumeMode::Block)),
            data_source: self.data_source.as_ref().map(|source| source.claim.get()),
            attributes_class: self.volume_attributes_class_name.as_ref().map(Name::get),
            selector: self.selector.iter().map(Requirement::to_model).collect(),
            volume_name: self.volume_name.as_ref().map(Name::get),
        }
    }
}

fn deserialize_priority<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> std::result::Result<u32, D::Error> {
    let priority = u32::deserialize(deserializer)?;
    if priority > MAX_PRIORITY {
        let message = format!("`priority` must be at most {MAX_PRIORITY}");
        return Err(de::Error::custom(message));
    }
    Ok(priority)
}

/// Defines a struct with its own fields and those of a pod template.
macro_rules! with_pod_template {
    (struct $name:ident { $($fields:tt)* }) => {
        #[derive(Clone, Deserialize)]
        #[serde(rename_all = "camelCase", deny_unknown_fields)]
        pub(crate) struct $name {
            #[serde(default)]
            namespace: Namespace,
            name: Name,
            /// The PVCs to mount.
            #[serde(default)]
            claims: Vec<Name>,
            /// The PVCs among `claims` that are mounted read-only.
            #[serde(default)]
            read_only: Vec<Name>,
            #[serde(default)]
            node_selector: Vec<Label>,
            /// Whether pod anti-affinity keeps the pods of a workload on different nodes.
            #[serde(default)]
            one_per_node: bool,
            /// The resource request, in the units of a node's `capacity`. Defaults to 1.
            capacity_request: Option<u32>,
            /// The scheduling priority. Defaults to 0.
            #[serde(default, deserialize_with = "deserialize_priority")]
            priority: u32,
            /// How long a pod tolerates an unreachable node. Defaults to `5m`.
            unreachable_toleration: Option<Duration>,
            /// Whether a pod tolerates an unreachable node indefinitely.
            #[serde(default)]
            tolerates_forever: bool,
            $($fields)*
        }

        impl $name {
            fn template(&self) -> model::PodSpec {
                let claims: Vec<_> = self.claims.iter().map(Name::get).collect();
                let mut pod = model::PodSpec::new(self.name.get(), claims);
                pod.namespace = self.namespace.get();
                pod.read_only = self.read_only.iter().map(Name::get).collect();
                pod.node_selector = labels(&self.node_selector);
                pod.one_per_node = self.one_per_node;
                pod.capacity_request = self.capacity_request.unwrap_or(1);
                pod.priority = self.priority.cast_signed();
                if self.tolerates_forever {
                    pod.unreachable_toleration = NoExecuteToleration::Forever;
                } else if let Some(Duration(duration)) = self.unreachable_toleration {
                    pod.unreachable_toleration = NoExecuteToleration::For(duration);
                }
                pod
            }
        }
    };
}

/// Builds a workload that has no PVCs of its own.
fn workload(
    template: model::PodSpec,
    kind: WorkloadKind,
    replicas: Option<&Spanned<u32>>,
) -> Result<model::WorkloadSpec> {
    if let Some(replicas) = replicas
        && replicas.value > MAX_REPLICAS
    {
        let message = format!("`replicas` must be at most {MAX_REPLICAS}");
        return Err(replicas.location.error(message));
    }
    let replicas = replicas.map_or(1, |replicas| replicas.value);
    Ok(model::WorkloadSpec::new(kind, replicas, template))
}

with_pod_template! {
    struct Pod {
        /// Assigns the pod to a node, bypassing the scheduler.
        pub(super) node_name: Option<NameRef>,
    }
}

impl Pod {
    pub(super) fn to_model(&self) -> model::PodSpec {
        let mut pod = self.template();
        pod.node_name = self.node_name.as_ref().map(|name| name.get());
        pod
    }
}

with_pod_template! {
    struct Deployment {
        /// Defaults to 1.
        replicas: Option<Spanned<u32>>,
        /// Defaults to `RollingUpdate`.
        strategy: Option<Strategy>,
        /// Defaults to 1.
        max_surge: Option<u32>,
        /// Defaults to 0.
        max_unavailable: Option<u32>,
    }
}

#[derive(Clone, Copy, Deserialize)]
pub(crate) enum Strategy {
    RollingUpdate,
    Recreate,
}

/// Converts the update strategy of a Deployment. The defaults of `max_surge` and `max_unavailable`
/// equal the Kubernetes defaults of 25% for up to three replicas.
pub(super) fn workload_kind(
    strategy: Option<Strategy>,
    max_surge: Option<u32>,
    max_unavailable: Option<u32>,
) -> WorkloadKind {
    match strategy {
        Some(Strategy::Recreate) => WorkloadKind::Recreate,
        Some(Strategy::RollingUpdate) | None => WorkloadKind::RollingUpdate {
            max_surge: max_surge.unwrap_or(1),
            max_unavailable: max_unavailable.unwrap_or(0),
        },
    }
}

impl Deployment {
    pub(super) fn to_model(&self) -> Result<model::WorkloadSpec> {
        let kind = workload_kind(self.strategy, self.max_surge, self.max_unavailable);
        workload(self.template(), kind, self.replicas.as_ref())
    }
}

with_pod_template! {
    struct StatefulSet {
        /// Defaults to 1.
        replicas: Option<Spanned<u32>>,
        /// Each pod gets its own PVC from each template, with a name such as `data-web-0`.
        #[serde(default)]
        volume_claim_templates: Vec<Claim>,
        #[serde(default)]
        persistent_volume_claim_retention_policy: RetentionPolicy,
    }
}

#[derive(Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct RetentionPolicy {
    /// Defaults to `Retain`.
    when_scaled: Option<Keyword<ReclaimPolicy>>,
    /// Defaults to `Retain`.
    when_deleted: Option<Keyword<ReclaimPolicy>>,
}

impl StatefulSet {
    pub(super) fn to_model(&self) -> Result<model::WorkloadSpec> {
        let workload = workload(
            self.template(),
            WorkloadKind::StatefulSet,
            self.replicas.as_ref(),
        )?;
        let templates = &self.volume_claim_templates;
        let retention = &self.persistent_volume_claim_retention_policy;
        Ok(model::WorkloadSpec {
            claim_templates: templates.iter().map(Claim::to_model).collect(),
            when_scaled: Keyword::or(retention.when_scaled, ReclaimPolicy::Retain),
            when_deleted: Keyword::or(retention.when_deleted, ReclaimPolicy::Retain),
            ..workload
        })
    }
}
