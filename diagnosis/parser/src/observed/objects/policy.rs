//! The policies that restrict eviction, admission and scaling.

use super::meta::{Meta, Object, objects};
use super::workload::Pod;
use crate::observed::values::Kind;
use tsunagu_manifests::pod::{PodResources, Requirements};
use tsunagu_model::cluster::{Quantity, Requirement, ResourceList};

objects! {
    /// A PodDisruptionBudget.
    DisruptionBudget: DisruptionBudget {
        /// `spec.selector`; `None` selects no pod.
        selector: Option<Vec<Requirement>>,
        /// `spec.minAvailable`, unless it is a percentage.
        min_available: Option<u32>,
        /// `status.desiredHealthy`; `None` if the controller could not compute it.
        desired_healthy: Option<u32>,
        /// `status.currentHealthy`
        current_healthy: Option<u32>,
        /// `status.expectedPods`
        expected_pods: Option<u32>,
        /// Whether the status is missing or older than the spec.
        is_status_outdated: bool,
        /// `unhealthyPodEvictionPolicy: AlwaysAllow`
        always_evicts_unhealthy: bool,
    }
    /// A ResourceQuota.
    ResourceQuota: ResourceQuota {
        /// `spec.scopes` and `spec.scopeSelector`
        scopes: Vec<Requirement>,
        /// `spec.hard`
        hard: ResourceList,
        /// `status.used`
        used: ResourceList,
    }
    /// A LimitRange.
    LimitRange: LimitRange {
        /// `spec.limits`
        limits: Vec<LimitRangeItem>,
    }
    /// A HorizontalPodAutoscaler.
    Autoscaler: Autoscaler {
        /// The kind and name in `spec.scaleTargetRef`.
        target: (Kind, String),
        /// `spec.minReplicas`
        min_replicas: u32,
        /// `spec.maxReplicas`; `None` if the manifest is truncated.
        max_replicas: Option<u32>,
    }
}

/// How a Job reacts when a pod is deleted, which counts as a failure.
///
/// Source: Kubernetes v1.36, `pkg/controller/job/job_controller.go`.
#[derive(Clone, Copy, Debug)]
pub struct JobPolicy {
    /// How many more pods can fail and still be replaced.
    pub retries_left: u32,
    /// `podReplacementPolicy: Failed`: the replacement waits until the old pod has terminated.
    pub waits_for_termination: bool,
    /// Whether the Job is deleted once it has failed, by `ttlSecondsAfterFinished` or by its
    /// CronJob.
    pub deleted_when_finished: bool,
}

/// One entry of a LimitRange's `spec.limits`.
#[derive(Clone, Debug)]
pub struct LimitRangeItem {
    /// `Container`, `Pod` or `PersistentVolumeClaim`.
    pub(crate) kind: String,
    pub(crate) defaults: Requirements,
    pub(crate) min: ResourceList,
    pub(crate) max: ResourceList,
}

impl DisruptionBudget {
    /// Returns whether it selects a pod.
    pub fn covers(&self, pod: &Pod) -> bool {
        let labels = &pod.constraints.scheduling.labels;
        let matches = |all: &Vec<Requirement>| all.iter().all(|it| it.matches(labels));
        self.meta.namespace == pod.meta.namespace && self.selector.as_ref().is_some_and(matches)
    }
}

impl Autoscaler {
    /// Returns the count that it turns `replicas` into regardless of metrics, or `None` if that
    /// count disables it.
    ///
    /// Source: Kubernetes v1.36, `pkg/controller/podautoscaler/horizontal.go`,
    /// `reconcileAutoscaler`.
    pub fn enforced_replicas(&self, replicas: u32) -> Option<u32> {
        let max = self.max_replicas.unwrap_or(u32::MAX);
        (replicas > 0 || self.min_replicas == 0).then(|| replicas.max(self.min_replicas).min(max))
    }
}

impl ResourceQuota {
    /// Whether the quota controller has yet to compute the usage of some resource. Object counts
    /// are ignored, because they may name a resource that does not exist and so never has a usage.
    pub fn is_status_outdated(&self) -> bool {
        self.hard
            .iter()
            .any(|(name, _)| !name.starts_with("count/") && self.used.get(name).is_none())
    }
}

impl LimitRange {
    fn items(&self, kind: &str) -> impl Iterator<Item = &LimitRangeItem> {
        self.limits.iter().filter(move |item| item.kind == kind)
    }

    /// Fills in the requests and limits that a new pod's containers omit.
    pub fn apply_defaults(&self, pod: &mut PodResources) {
        for item in self.items("Container") {
            for container in &mut pod.containers {
                container.resources.default_to(&item.defaults);
            }
        }
    }

    /// Whether a pod, with its defaults applied, is within `min` and `max`.
    pub fn admits_pod(&self, pod: &PodResources) -> bool {
        let admits_containers = self.items("Container").all(|item| {
            pod.containers
                .iter()
                .all(|container| item.admits(&container.resources))
        });
        admits_containers && self.items("Pod").all(|item| item.admits(&pod.total()))
    }

    /// Whether a PVC of this size is below its minimum.
    pub fn refuses_claim(&self, size: &Quantity) -> bool {
        let mut items = self.items("PersistentVolumeClaim");
        items.any(|item| size.milli_value() < item.min.amount("storage"))
    }

    /// Whether it restricts the size of new PVCs.
    pub fn restricts_claims(&self) -> bool {
        self.items("PersistentVolumeClaim").next().is_some()
    }
}

impl LimitRangeItem {
    fn admits(&self, Requirements { requests, limits }: &Requirements) -> bool {
        let meets_min = self
            .min
            .iter()
            .all(|(name, min)| requests.amount(name) >= min);
        let meets_max = self
            .max
            .iter()
            .all(|(name, max)| limits.get(name).is_some_and(|limit| limit <= max));
        // A default limit below the request makes the pod invalid.
        let is_valid = self
            .defaults
            .limits
            .iter()
            .all(|(name, _)| requests.amount(name) <= limits.amount(name));
        meets_min && meets_max && is_valid
    }
}
