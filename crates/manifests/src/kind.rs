//! Resource kinds and the names that kubectl accepts for them.
//!
//! This table decides which objects the playground passes to the diagnosis in `kubectl why`. The
//! playground has more kinds, in its own `kinds.yaml`.

use strum::IntoStaticStr;

/// The kinds of objects that the diagnosis reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Kind {
    /// A pod.
    Pod,
    /// A PersistentVolumeClaim.
    Pvc,
    /// A PersistentVolume.
    Pv,
    /// A node.
    Node,
    /// A StorageClass.
    StorageClass,
    /// A VolumeAttachment.
    VolumeAttachment,
    /// A CSINode.
    CsiNode,
    /// A CSIDriver.
    CsiDriver,
    /// An event.
    Event,
    /// A Deployment.
    Deployment,
    /// A ReplicaSet.
    ReplicaSet,
    /// A StatefulSet.
    StatefulSet,
    /// A DaemonSet.
    DaemonSet,
    /// A Job.
    Job,
    /// A CronJob.
    CronJob,
    /// A PodDisruptionBudget.
    #[strum(serialize = "pdb")]
    DisruptionBudget,
    /// A ResourceQuota.
    ResourceQuota,
    /// A LimitRange.
    LimitRange,
    /// A HorizontalPodAutoscaler.
    #[strum(serialize = "hpa")]
    Autoscaler,
    /// A Namespace.
    Namespace,
    /// Any other kind, or an unknown one.
    #[default]
    #[strum(serialize = "object")]
    Other,
}

impl Kind {
    /// The kinds that own pods.
    pub const WORKLOADS: [Kind; 5] = [
        Kind::Deployment,
        Kind::StatefulSet,
        Kind::ReplicaSet,
        Kind::DaemonSet,
        Kind::Job,
    ];

    /// Parses any name that kubectl accepts for a kind.
    #[must_use]
    pub fn from_name(name: &str) -> Kind {
        let name = name.split('.').next().unwrap_or_default();
        ApiKind::from_name(name).map_or(Kind::Other, |api| api.kind)
    }

    /// Returns its names and scope, or `None` for [`Kind::Other`].
    pub fn api(self) -> Option<&'static ApiKind> {
        ApiKind::parsed().find(|it| it.kind == self)
    }

    /// Returns the name of the kind for use in kubectl commands.
    #[must_use]
    pub fn short_name(self) -> &'static str {
        self.into()
    }
}

/// A built-in kind, as `kubectl api-resources` lists it.
#[derive(Debug)]
pub struct ApiKind {
    /// The corresponding [`Kind`], which is [`Kind::Other`] if the diagnosis does not read objects
    /// of this kind.
    pub kind: Kind,
    /// The API group, such as `apps`. Empty for the core group.
    pub group: &'static str,
    /// The `kind` of a manifest, such as `StatefulSet`. In lowercase, it is the singular.
    pub name: &'static str,
    /// The plural and then any short name, such as `["statefulsets", "sts"]`.
    pub aliases: &'static [&'static str],
    /// Whether its objects are in a namespace.
    pub namespaced: bool,
}

impl ApiKind {
    /// Returns the kinds that the diagnosis reads. The CLI lists the objects of all these kinds, so
    /// its `rbac.yaml` must allow each kind.
    pub fn parsed() -> impl Iterator<Item = &'static ApiKind> {
        KINDS.iter().filter(|it| it.kind != Kind::Other)
    }

    /// Returns the name of the resource, such as `statefulsets`.
    pub fn plural(&self) -> &'static str {
        self.aliases[0]
    }

    /// Looks up a name or alias without a group, ignoring case. Returns `None` if it is unknown.
    pub fn from_name(name: &str) -> Option<&'static ApiKind> {
        let is_match = |other: &&str| other.eq_ignore_ascii_case(name);
        KINDS
            .iter()
            .find(|it| is_match(&it.name) || it.aliases.iter().any(is_match))
    }
}

#[rustfmt::skip]
static KINDS: &[ApiKind] = &[
    ApiKind { kind: Kind::Pod, group: "", name: "Pod", aliases: &["pods", "po"], namespaced: true },
    ApiKind { kind: Kind::Pvc, group: "", name: "PersistentVolumeClaim", aliases: &["persistentvolumeclaims", "pvc"], namespaced: true },
    ApiKind { kind: Kind::Event, group: "", name: "Event", aliases: &["events", "ev"], namespaced: true },
    ApiKind { kind: Kind::Deployment, group: "apps", name: "Deployment", aliases: &["deployments", "deploy"], namespaced: true },
    ApiKind { kind: Kind::StatefulSet, group: "apps", name: "StatefulSet", aliases: &["statefulsets", "sts"], namespaced: true },
    ApiKind { kind: Kind::ReplicaSet, group: "apps", name: "ReplicaSet", aliases: &["replicasets", "rs"], namespaced: true },
    ApiKind { kind: Kind::DaemonSet, group: "apps", name: "DaemonSet", aliases: &["daemonsets", "ds"], namespaced: true },
    ApiKind { kind: Kind::Job, group: "batch", name: "Job", aliases: &["jobs"], namespaced: true },
    ApiKind { kind: Kind::CronJob, group: "batch", name: "CronJob", aliases: &["cronjobs", "cj"], namespaced: true },
    ApiKind { kind: Kind::DisruptionBudget, group: "policy", name: "PodDisruptionBudget", aliases: &["poddisruptionbudgets", "pdb"], namespaced: true },
    ApiKind { kind: Kind::ResourceQuota, group: "", name: "ResourceQuota", aliases: &["resourcequotas", "quota"], namespaced: true },
    ApiKind { kind: Kind::LimitRange, group: "", name: "LimitRange", aliases: &["limitranges", "limits"], namespaced: true },
    ApiKind { kind: Kind::Autoscaler, group: "autoscaling", name: "HorizontalPodAutoscaler", aliases: &["horizontalpodautoscalers", "hpa"], namespaced: true },
    ApiKind { kind: Kind::Namespace, group: "", name: "Namespace", aliases: &["namespaces", "ns"], namespaced: false },
    ApiKind { kind: Kind::Node, group: "", name: "Node", aliases: &["nodes", "no"], namespaced: false },
    ApiKind { kind: Kind::Pv, group: "", name: "PersistentVolume", aliases: &["persistentvolumes", "pv"], namespaced: false },
    ApiKind { kind: Kind::VolumeAttachment, group: "storage.k8s.io", name: "VolumeAttachment", aliases: &["volumeattachments"], namespaced: false },
    ApiKind { kind: Kind::StorageClass, group: "storage.k8s.io", name: "StorageClass", aliases: &["storageclasses", "sc"], namespaced: false },
    ApiKind { kind: Kind::CsiNode, group: "storage.k8s.io", name: "CSINode", aliases: &["csinodes"], namespaced: false },
    ApiKind { kind: Kind::CsiDriver, group: "storage.k8s.io", name: "CSIDriver", aliases: &["csidrivers"], namespaced: false },
    ApiKind { kind: Kind::Other, group: "apps", name: "ControllerRevision", aliases: &["controllerrevisions"], namespaced: true },
    ApiKind { kind: Kind::Other, group: "", name: "Service", aliases: &["services", "svc"], namespaced: true },
    ApiKind { kind: Kind::Other, group: "", name: "ConfigMap", aliases: &["configmaps", "cm"], namespaced: true },
    ApiKind { kind: Kind::Other, group: "", name: "Secret", aliases: &["secrets"], namespaced: true },
    ApiKind { kind: Kind::Other, group: "", name: "ReplicationController", aliases: &["replicationcontrollers", "rc"], namespaced: true },
];
