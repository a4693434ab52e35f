//! The ResourceQuota type, and how much of it a pod or PVC uses.

use super::resources::ResourceList;
use super::selector::Requirement;
use super::spec::{ClaimSpec, Label, PodSpec};
use crate::names::Name;
use alloc::vec::Vec;

/// A ResourceQuota. Compute resources use their long names: `requests.cpu`, not `cpu`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ResourceQuota {
    /// The quota's namespace.
    pub namespace: Name,
    /// The quota's name.
    pub name: Name,
    /// `scopes` and `scopeSelector`, matched against [`QuotaUsage::scopes`].
    pub scopes: Vec<Requirement>,
    /// `spec.hard`
    pub hard: ResourceList,
    /// The part of `status.used` that belongs to objects outside the simulation.
    pub background: ResourceList,
}

/// The resources of a pod that count against a ResourceQuota.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct QuotaUsage {
    /// Amounts by quota resource name, such as `pods` and `limits.memory`.
    pub amounts: ResourceList,
    /// The CPU and memory requests and limits that at least one container does not specify. The pod
    /// is rejected if a quota restricts any of them.
    pub unspecified: Vec<&'static str>,
    /// The quota scopes that the pod matches, such as `BestEffort`, as label keys. The value of the
    /// `PriorityClass` label is the name of the pod's PriorityClass.
    pub scopes: Vec<Label>,
}

impl ResourceQuota {
    /// Returns `true` if the pod is in the quota's namespace and matches all of its scopes.
    pub(crate) fn covers(&self, pod: &PodSpec) -> bool {
        pod.namespace == self.namespace
            && self
                .scopes
                .iter()
                .all(|scope| scope.matches(&pod.quota_usage.scopes))
    }

    /// Returns the total usage of the given pods and PVCs, counting only those that this quota
    /// applies to.
    pub fn usage<'a>(
        &self,
        pods: impl IntoIterator<Item = &'a PodSpec>,
        claims: impl IntoIterator<Item = &'a ClaimSpec>,
    ) -> ResourceList {
        let mut total = ResourceList::default();
        for pod in pods {
            if self.covers(pod) {
                total.add(&pod.quota_usage.amounts);
            }
        }
        for claim in claims {
            // Only pod scopes are modeled, so a quota with scopes never applies to a PVC.
            if claim.namespace == self.namespace && self.scopes.is_empty() {
                total.add(&claim_usage(claim));
            }
        }
        total
    }
}

/// Returns the quota usage of a PVC, including the resources that are specific to its StorageClass.
fn claim_usage(claim: &ClaimSpec) -> ResourceList {
    let mut usage = ResourceList::default();
    usage.set("count/persistentvolumeclaims", ResourceList::UNIT);
    for (name, amount) in [
        ("persistentvolumeclaims", ResourceList::UNIT),
        ("requests.storage", claim.size.milli_value()),
    ] {
        usage.set(name, amount);
        if let Some(class) = &claim.class {
            let per_class = [class.as_str(), ".storageclass.storage.k8s.io/", name].concat();
            usage.set(&per_class, amount);
        }
    }
    usage
}
