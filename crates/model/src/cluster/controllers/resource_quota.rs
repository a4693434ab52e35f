//! ResourceQuota admission for the pods and PVCs that workload controllers create.
//!
//! Source: Kubernetes v1.36, `pkg/quota/v1/evaluator/core` and the `resourcequota` admission plugin.
//!
//! Not modelled: the controller's backoff after a rejection, and that a pod stuck in Terminating stops
//! counting at the first resync after its grace period.

use super::resources::ResourceList;
use super::selector::Requirement;
use super::terms::{ClaimSpec, Label, PodSpec};
use super::world::World;
use crate::place::Name;
use alloc::vec::Vec;

/// A ResourceQuota. Compute resources use their long names: `requests.cpu`, not `cpu`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ResourceQuota {
    /// Its namespace.
    pub namespace: Name,
    /// Its name.
    pub name: Name,
    /// `scopes` and `scopeSelector`, matched against [`QuotaUsage::scopes`].
    pub scopes: Vec<Requirement>,
    /// `spec.hard`
    pub hard: ResourceList,
    /// The part of `status.used` that belongs to objects outside the simulation.
    pub background: ResourceList,
}

/// What quotas charge for a pod.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct QuotaUsage {
    /// Amounts by quota resource name, such as `pods` and `limits.memory`.
    pub amounts: ResourceList,
    /// CPU and memory requests and limits that some container omits. A quota on one of them rejects the pod.
    pub unspecified: Vec<&'static str>,
    /// The scopes that the pod is in, such as `BestEffort`. `PriorityClass` has the class as its value.
    pub scopes: Vec<Label>,
}

impl ResourceQuota {
    fn covers(&self, pod: &PodSpec) -> bool {
        pod.namespace == self.namespace
            && self.scopes.iter().all(|scope| scope.holds(&pod.quota_usage.scopes))
    }

    /// The total that this quota charges for those of the pods and PVCs that it covers.
    pub fn usage<'a>(
        &self,
        pods: impl IntoIterator<Item = &'a PodSpec>,
        claims: impl IntoIterator<Item = &'a ClaimSpec>,
    ) -> ResourceList {
        let mut total = ResourceList::default();
        pods.into_iter().filter(|pod| self.covers(pod)).for_each(|pod| total.add(&pod.quota_usage.amounts));
        let claims =
            claims.into_iter().filter(|claim| claim.namespace == self.namespace && self.scopes.is_empty());
        claims.for_each(|claim| total.add(&claim_usage(claim)));
        total
    }
}

fn claim_usage(claim: &ClaimSpec) -> ResourceList {
    let mut usage = ResourceList::default();
    usage.set("count/persistentvolumeclaims", ResourceList::UNIT);
    for (name, amount) in
        [("persistentvolumeclaims", ResourceList::UNIT), ("requests.storage", claim.size.milli_value())]
    {
        usage.set(name, amount);
        if let Some(class) = &claim.class {
            usage.set(&[class.as_str(), ".storageclass.storage.k8s.io/", name].concat(), amount);
        }
    }
    usage
}

impl World {
    /// The first quota that rejects a new pod or the PVCs that are created for it.
    #[must_use]
    pub fn rejecting_quota(&self, pod: &PodSpec, new_claims: &[ClaimSpec]) -> Option<&ResourceQuota> {
        // The DefaultStorageClass admission plugin runs first.
        let with_default_class = |claim: &ClaimSpec| {
            let default = self.late_default(claim).map(|class| self.classes[class.index()].name.clone());
            ClaimSpec { class: default.or_else(|| claim.class.clone()), ..claim.clone() }
        };
        let new_claims: Vec<ClaimSpec> = new_claims.iter().map(with_default_class).collect();
        self.quotas.iter().filter(|quota| quota.namespace == pod.namespace).find(|quota| {
            let pods = self.pods.iter().filter(|pod| !pod.ended()).map(|pod| &*pod.spec);
            let claims = self.claims.iter().filter(|claim| !claim.gone).map(|claim| &claim.spec);
            let mut used = quota.usage(pods, claims);
            used.add(&quota.background);
            let requested = quota.usage([pod], &new_claims);
            quota.hard.iter().any(|(name, hard)| {
                requested.amount(name) > hard.saturating_sub(used.amount(name))
                    || quota.covers(pod) && pod.quota_usage.unspecified.contains(&name)
            })
        })
    }
}
