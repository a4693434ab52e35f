//! Reads the policies that restrict eviction, admission and scaling: PodDisruptionBudgets,
//! ResourceQuotas, LimitRanges, HorizontalPodAutoscalers, and the retry limit of a Job.

use super::meta::{built_in_kind, read_meta};
use crate::observed::{
    Autoscaler, DisruptionBudget, JobPolicy, LimitRange, LimitRangeItem, Requirements,
    ResourceQuota,
};
use crate::syntax::tree::YamlNode;
use tsunagu_manifests::labels::{optional_selector, requirement};
use tsunagu_manifests::pod::resource_list;
use tsunagu_model::cluster::{Operator, Requirement, ResourceList};

/// The default of a Job's `spec.backoffLimit`.
const DEFAULT_BACKOFF_LIMIT: u32 = 6;

impl JobPolicy {
    pub(super) fn read(job: &YamlNode<'_>) -> JobPolicy {
        let count = |key| job.parsed_at(&["status", key]).unwrap_or(0_u32);
        // A Job without `completions` (a work queue) creates no more pods once one has succeeded.
        let is_finishing = job.at(&["spec", "completions"]).is_none() && count("succeeded") > 0;
        // A `podFailurePolicy` may ignore evictions, so no limit is assumed. The field is not
        // modeled, which makes the verdict inconclusive.
        let limit = if job.at(&["spec", "podFailurePolicy"]).is_some() {
            u32::MAX
        } else {
            job.parsed_at(&["spec", "backoffLimit"])
                .unwrap_or(DEFAULT_BACKOFF_LIMIT)
        };
        JobPolicy {
            retries_left: if is_finishing {
                0
            } else {
                limit.saturating_sub(count("failed"))
            },
            waits_for_termination: job.text_at(&["spec", "podReplacementPolicy"]) == Some("Failed"),
            deleted_when_finished: job.at(&["spec", "ttlSecondsAfterFinished"]).is_some()
                || !job.list_at(&["metadata", "ownerReferences"]).is_empty(),
        }
    }
}

impl DisruptionBudget {
    pub(super) fn read(&mut self, manifest: &YamlNode<'_>) {
        read_meta(manifest, &mut self.meta);
        let mut conditions = manifest.list_at(&["status", "conditions"]).iter();
        let sync_failed = conditions.any(|item| item.text_at(&["reason"]) == Some("SyncFailed"));
        let desired = manifest.parsed_at(&["status", "desiredHealthy"]);
        let is_current = desired.is_some()
            && manifest.text_at(&["status", "observedGeneration"])
                == manifest.text_at(&["metadata", "generation"]);
        self.selector = optional_selector(manifest.at(&["spec", "selector"]));
        self.min_available = manifest.parsed_at(&["spec", "minAvailable"]);
        self.always_evicts_unhealthy =
            manifest.text_at(&["spec", "unhealthyPodEvictionPolicy"]) == Some("AlwaysAllow");
        self.is_status_outdated = !is_current && !sync_failed;
        self.current_healthy = manifest.parsed_at(&["status", "currentHealthy"]);
        self.expected_pods = manifest.parsed_at(&["status", "expectedPods"]);
        // The disruption controller allows no disruption if it failed to sync or expects no pods.
        self.desired_healthy = desired.filter(|_| !sync_failed && self.expected_pods != Some(0));
    }
}

impl Autoscaler {
    pub(super) fn read(&mut self, manifest: &YamlNode<'_>) {
        read_meta(manifest, &mut self.meta);
        if let Some(target) = manifest.at(&["spec", "scaleTargetRef"]) {
            let name = target.text_at(&["name"]).unwrap_or_default();
            self.target = (built_in_kind(target), name.into());
        }
        self.min_replicas = manifest.parsed_at(&["spec", "minReplicas"]).unwrap_or(1);
        self.max_replicas = manifest.parsed_at(&["spec", "maxReplicas"]);
    }
}

impl ResourceQuota {
    pub(super) fn read(&mut self, manifest: &YamlNode<'_>) {
        let exists = |scope: &str| Requirement {
            key: scope.into(),
            operator: Operator::Exists,
            values: Vec::new(),
        };
        let scopes = manifest
            .list_at(&["spec", "scopes"])
            .iter()
            .filter_map(YamlNode::text)
            .map(exists);
        let expressions = manifest
            .list_at(&["spec", "scopeSelector", "matchExpressions"])
            .iter();
        self.scopes = scopes
            .chain(expressions.filter_map(|item| requirement(item, "scopeName")))
            .collect();
        self.hard = quota_amounts(manifest.at(&["spec", "hard"]));
        self.used = quota_amounts(manifest.at(&["status", "used"]));
    }
}

/// Expands short names such as `cpu` to `requests.cpu`. If both are present, the lower amount
/// applies.
fn quota_amounts(list: Option<&YamlNode<'_>>) -> ResourceList {
    let mut amounts = ResourceList::default();
    for (name, amount) in resource_list(list).iter() {
        let is_short = matches!(name, "cpu" | "memory" | "ephemeral-storage")
            || name.starts_with("hugepages-");
        let name = if is_short {
            format!("requests.{name}")
        } else {
            name.into()
        };
        let lowest = amounts.get(&name).map_or(amount, |other| other.min(amount));
        amounts.set(&name, lowest);
    }
    amounts
}

impl LimitRange {
    pub(super) fn read(&mut self, manifest: &YamlNode<'_>) {
        let read_item = |item: &YamlNode<'_>| {
            let [requests, limits, min, max] = ["defaultRequest", "default", "min", "max"]
                .map(|key| resource_list(item.at(&[key])));
            LimitRangeItem {
                kind: item.text_at(&["type"]).unwrap_or_default().into(),
                defaults: Requirements { requests, limits },
                min,
                max,
            }
        };
        self.limits = manifest
            .list_at(&["spec", "limits"])
            .iter()
            .map(read_item)
            .collect();
    }
}
