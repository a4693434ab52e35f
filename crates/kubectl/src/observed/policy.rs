//! Reads the policies that restrict eviction and admission: PodDisruptionBudgets, ResourceQuotas,
//! LimitRanges, and the retry limit of a Job.

use crate::constraints::{PodResources, Requirements, optional_selector, requirement, resource_list};
use crate::situation::{DisruptionBudget, LimitRange, ResourceQuota};
use crate::tree::Node;
use tsunagu_model::cluster::{Operator, Requirement, ResourceList};

/// How a Job reacts when a pod is deleted, which counts as a failure.
///
/// Source: Kubernetes v1.36, `pkg/controller/job/job_controller.go`.
#[derive(Clone, Copy, Debug)]
pub struct JobPolicy {
    /// How many more pods can fail and still be replaced.
    pub(crate) retries_left: u32,
    /// `podReplacementPolicy: Failed`: the replacement waits until the old pod has terminated.
    pub(crate) waits_for_termination: bool,
    /// Whether the Job is deleted once it has failed, by `ttlSecondsAfterFinished` or by its CronJob.
    pub(crate) deleted_when_finished: bool,
}

/// One entry of a LimitRange's `spec.limits`.
#[derive(Clone, Debug)]
pub struct LimitRangeItem {
    /// `Container`, `Pod` or `PersistentVolumeClaim`.
    kind: String,
    defaults: Requirements,
    min: ResourceList,
    max: ResourceList,
}

impl JobPolicy {
    pub(crate) fn read(job: &Node<'_>) -> JobPolicy {
        let count = |key| job.parsed_at(&["status", key]).unwrap_or(0_u32);
        // A work queue Job creates no more pods once one has succeeded.
        let finishing = job.at(&["spec", "completions"]).is_none() && count("succeeded") > 0;
        let limit = job.parsed_at(&["spec", "backoffLimit"]).unwrap_or(6_u32);
        // A failure policy may ignore evictions. It is not modelled, so the verdict is "cannot tell".
        let limit = if job.at(&["spec", "podFailurePolicy"]).is_some() { u32::MAX } else { limit };
        JobPolicy {
            retries_left: if finishing { 0 } else { limit.saturating_sub(count("failed")) },
            waits_for_termination: job.text_at(&["spec", "podReplacementPolicy"]) == Some("Failed"),
            deleted_when_finished: job.at(&["spec", "ttlSecondsAfterFinished"]).is_some()
                || !job.list_at(&["metadata", "ownerReferences"]).is_empty(),
        }
    }
}

impl DisruptionBudget {
    pub(crate) fn read(&mut self, node: &Node<'_>) {
        let mut conditions = node.list_at(&["status", "conditions"]).iter();
        let sync_failed = conditions.any(|one| one.text_at(&["reason"]) == Some("SyncFailed"));
        let desired = node.parsed_at(&["status", "desiredHealthy"]);
        let current = desired.is_some()
            && node.text_at(&["status", "observedGeneration"]) == node.text_at(&["metadata", "generation"]);
        self.selector = optional_selector(node.at(&["spec", "selector"]));
        self.always_evicts_unhealthy =
            node.text_at(&["spec", "unhealthyPodEvictionPolicy"]) == Some("AlwaysAllow");
        self.status_outdated = !current && !sync_failed;
        self.desired_healthy =
            desired.filter(|_| !sync_failed && node.text_at(&["status", "expectedPods"]) != Some("0"));
    }
}

impl ResourceQuota {
    pub(crate) fn read(&mut self, node: &Node<'_>) {
        let exists =
            |scope: &str| Requirement { key: scope.into(), operator: Operator::Exists, values: Vec::new() };
        let scopes = node.list_at(&["spec", "scopes"]).iter().filter_map(Node::text).map(exists);
        let expressions = node.list_at(&["spec", "scopeSelector", "matchExpressions"]).iter();
        self.scopes = scopes.chain(expressions.filter_map(|one| requirement(one, "scopeName"))).collect();
        self.hard = quota_amounts(node.at(&["spec", "hard"]));
        self.used = quota_amounts(node.at(&["status", "used"]));
    }

    /// Whether the quota controller has yet to compute the usage of some resource.
    pub(crate) fn status_outdated(&self) -> bool {
        self.hard.iter().any(|(name, _)| !name.starts_with("count/") && self.used.get(name).is_none())
    }
}

/// Expands short names such as `cpu` to `requests.cpu`. If both are present, the lower amount applies.
fn quota_amounts(node: Option<&Node<'_>>) -> ResourceList {
    let mut amounts = ResourceList::default();
    for (name, amount) in resource_list(node).iter() {
        let short = matches!(name, "cpu" | "memory" | "ephemeral-storage") || name.starts_with("hugepages-");
        let name = if short { format!("requests.{name}") } else { name.into() };
        amounts.set(&name, amounts.get(&name).map_or(amount, |other| other.min(amount)));
    }
    amounts
}

impl LimitRange {
    pub(crate) fn read(&mut self, node: &Node<'_>) {
        let item = |item: &Node<'_>| {
            let [requests, limits, min, max] =
                ["defaultRequest", "default", "min", "max"].map(|key| resource_list(item.at(&[key])));
            LimitRangeItem {
                kind: item.text_at(&["type"]).unwrap_or_default().into(),
                defaults: Requirements { requests, limits },
                min,
                max,
            }
        };
        self.limits = node.list_at(&["spec", "limits"]).iter().map(item).collect();
    }

    fn items(&self, kind: &str) -> impl Iterator<Item = &LimitRangeItem> {
        self.limits.iter().filter(move |item| item.kind == kind)
    }

    /// Fills in the requests and limits that a new pod's containers omit.
    pub(crate) fn apply_defaults(&self, pod: &mut PodResources) {
        for item in self.items("Container") {
            pod.containers.iter_mut().for_each(|container| container.resources.default_to(&item.defaults));
        }
    }

    /// Whether a pod, with its defaults applied, is within `min` and `max`.
    pub(crate) fn admits_pod(&self, pod: &PodResources) -> bool {
        self.items("Container")
            .all(|item| pod.containers.iter().all(|container| item.admits(&container.resources)))
            && self.items("Pod").all(|item| item.admits(&pod.total()))
    }

    /// Whether it restricts the size of new PVCs.
    pub(crate) fn restricts_claims(&self) -> bool {
        self.items("PersistentVolumeClaim").next().is_some()
    }
}

impl LimitRangeItem {
    fn admits(&self, Requirements { requests, limits }: &Requirements) -> bool {
        self.min.iter().all(|(name, min)| requests.amount(name) >= min)
            && self.max.iter().all(|(name, max)| limits.get(name).is_some_and(|limit| limit <= max))
            // A default limit below the request makes the pod invalid.
            && self.defaults.limits.iter().all(|(name, _)| requests.amount(name) <= limits.amount(name))
    }
}
