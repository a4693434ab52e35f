//! Resource kinds and the names that kubectl accepts for them.

use crate::unnamed::observed_name;
use strum::IntoStaticStr;

/// The kinds of objects that the parser recognizes.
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
    /// The kinds that are read as a [`Workload`](crate::observed::Workload).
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
        match name.to_ascii_lowercase().as_str() {
            "pod" | "pods" | "po" => Kind::Pod,
            "persistentvolumeclaim" | "persistentvolumeclaims" | "pvc" => Kind::Pvc,
            "persistentvolume" | "persistentvolumes" | "pv" => Kind::Pv,
            "node" | "nodes" | "no" => Kind::Node,
            "storageclass" | "storageclasses" | "sc" => Kind::StorageClass,
            "volumeattachment" | "volumeattachments" => Kind::VolumeAttachment,
            "csinode" | "csinodes" => Kind::CsiNode,
            "csidriver" | "csidrivers" => Kind::CsiDriver,
            "event" | "events" | "ev" => Kind::Event,
            "deployment" | "deployments" | "deploy" => Kind::Deployment,
            "replicaset" | "replicasets" | "rs" => Kind::ReplicaSet,
            "statefulset" | "statefulsets" | "sts" => Kind::StatefulSet,
            "daemonset" | "daemonsets" | "ds" => Kind::DaemonSet,
            "job" | "jobs" => Kind::Job,
            "poddisruptionbudget" | "poddisruptionbudgets" | "pdb" => Kind::DisruptionBudget,
            "resourcequota" | "resourcequotas" | "quota" => Kind::ResourceQuota,
            "limitrange" | "limitranges" | "limits" => Kind::LimitRange,
            "horizontalpodautoscaler" | "horizontalpodautoscalers" | "hpa" => Kind::Autoscaler,
            "namespace" | "namespaces" | "ns" => Kind::Namespace,
            _ => Kind::Other,
        }
    }

    /// Formats an object reference, such as `pod/web-0`, or `pod/?` if the name is unknown.
    pub fn format_object(self, name: &str) -> String {
        let name = Some(observed_name(name))
            .filter(|name| !name.is_empty())
            .unwrap_or("?");
        format!("{}/{name}", self.short_name())
    }

    /// Returns the name of the kind for use in kubectl commands.
    #[must_use]
    pub fn short_name(self) -> &'static str {
        self.into()
    }
}
