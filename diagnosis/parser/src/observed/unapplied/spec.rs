//! The typed content of a manifest.

use super::FieldPath;
use crate::observed::objects::{Claim, Driver, StorageClass, Volume, Workload};
use tsunagu_manifests::IntOrPercent;
use tsunagu_model::cluster::Requirement;

/// What a manifest defines.
#[derive(Clone, Debug)]
pub enum Spec {
    /// An object that runs pods. For a Job or CronJob, `replicas` is the number of parallel pods,
    /// or 0 if it is suspended.
    Workload(Controller, Box<Workload>),
    /// A PersistentVolumeClaim.
    Claim(Box<Claim>),
    /// A PersistentVolume.
    Volume(Box<Volume>),
    /// A StorageClass.
    Class(Box<StorageClass>),
    /// A CSIDriver.
    Driver(Box<Driver>),
    /// A PodDisruptionBudget.
    Budget(Budget),
    /// A HorizontalPodAutoscaler.
    Autoscaler(Autoscaler),
    /// A Namespace.
    Namespace,
    /// Another built-in kind, such as a Service.
    OtherBuiltIn,
    /// A custom resource, or a kind that is not known.
    Custom,
    /// An object with this invalid storage field, and the reason.
    Invalid(FieldPath, String),
    /// A document that is not a Kubernetes object, such as a Helm `values.yaml`.
    NotAnObject,
}

/// The built-in kinds that run pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString)]
pub enum Controller {
    /// A pod without a controller.
    Pod,
    /// A Deployment.
    Deployment,
    /// A ReplicaSet or ReplicationController.
    #[strum(serialize = "ReplicaSet", serialize = "ReplicationController")]
    ReplicaSet,
    /// A StatefulSet.
    StatefulSet,
    /// A DaemonSet.
    DaemonSet,
    /// A Job.
    Job,
    /// A CronJob.
    CronJob,
}

impl Controller {
    /// Returns the path of the pod template, which has a `metadata` and a `spec`.
    #[must_use]
    pub fn template_path(self) -> FieldPath {
        match self {
            Controller::Pod => FieldPath::default(),
            Controller::CronJob => "spec.jobTemplate.spec.template".into(),
            _ => "spec.template".into(),
        }
    }

    /// Returns whether the kind has a `spec.replicas`.
    #[must_use]
    pub fn is_scalable(self) -> bool {
        matches!(
            self,
            Controller::Deployment | Controller::ReplicaSet | Controller::StatefulSet
        )
    }
}

/// The spec of a PodDisruptionBudget.
#[derive(Clone, Debug)]
pub struct Budget {
    /// `selector`; `None` selects no pod.
    pub selector: Option<Vec<Requirement>>,
    /// `minAvailable`
    pub min_available: Option<IntOrPercent>,
    /// `maxUnavailable`
    pub max_unavailable: Option<IntOrPercent>,
    /// `unhealthyPodEvictionPolicy: AlwaysAllow`
    pub always_evicts_unhealthy: bool,
}

impl Budget {
    /// Returns `status.desiredHealthy`, or `None` if the budget allows no disruption at all.
    /// `expected` is the total `replicas` of the covered workloads, or `None` if one has no scale
    /// subresource.
    ///
    /// Source: Kubernetes v1.36, `getExpectedPodCount` in `pkg/controller/disruption`.
    #[must_use]
    pub fn desired_healthy(&self, expected: Option<u32>) -> Option<u32> {
        let expected = expected.filter(|count| *count > 0);
        match (self.max_unavailable, self.min_available) {
            (Some(max), _) => Some(expected?.saturating_sub(max.round_up(expected?))),
            (None, Some(IntOrPercent::Int(min))) => Some(min),
            (None, Some(min)) => Some(min.round_up(expected?)),
            (None, None) => None,
        }
    }
}

/// The spec of a HorizontalPodAutoscaler.
#[derive(Clone, Debug)]
pub struct Autoscaler {
    /// `scaleTargetRef.kind`
    pub target_kind: String,
    /// `scaleTargetRef.name`
    pub target_name: String,
    /// `minReplicas`
    pub min_replicas: u32,
    /// `maxReplicas`
    pub max_replicas: u32,
}
