//! ResourceQuota admission for the pods and PVCs that workload controllers create.
//!
//! Source: Kubernetes v1.36, `pkg/quota/v1/evaluator/core` and the `resourcequota` admission
//! plugin.
//!
//! Not modeled:
//! - The workload controller's backoff after a rejection.
//! - Releasing the quota of a pod that is stuck Terminating, which Kubernetes does at the first
//!   resync after the grace period.

use crate::cluster::api::quota::ResourceQuota;
use crate::cluster::api::spec::{ClaimSpec, PodSpec};
use crate::cluster::state::quota::TrackedQuota;
use crate::cluster::state::world::World;
use alloc::vec::Vec;

impl World {
    /// Returns the first quota that rejects a new pod or the PVCs that are created for it.
    #[must_use]
    pub fn rejecting_quota(
        &self,
        pod: &PodSpec,
        new_claims: &[ClaimSpec],
    ) -> Option<&ResourceQuota> {
        // The DefaultStorageClass admission plugin runs first.
        let with_default_class = |claim: &ClaimSpec| {
            let default = self
                .default_class_for(claim)
                .map(|class| self.classes[class.index()].name.clone());
            ClaimSpec {
                class: default.or_else(|| claim.class.clone()),
                ..claim.clone()
            }
        };
        let new_claims: Vec<ClaimSpec> = new_claims.iter().map(with_default_class).collect();
        self.quotas
            .iter()
            .filter(|quota| quota.spec.namespace == pod.namespace)
            .find(|quota| self.is_rejected_by(quota, pod, &new_claims))
            .map(|quota| &quota.spec)
    }

    /// Returns `true` if the new objects would exceed the quota, or if the pod omits a request or
    /// limit that the quota constrains.
    fn is_rejected_by(&self, tracked: &TrackedQuota, pod: &PodSpec, claims: &[ClaimSpec]) -> bool {
        let quota = &tracked.spec;
        // Start from the usage of objects that are not simulated. The usage of simulated pods is
        // tracked separately, in `used_by_pods`.
        let mut used = quota.background.clone();
        // Pods and PVCs count against different quota resources, so the usage of existing PVCs is
        // needed only if new PVCs are created.
        if !claims.is_empty() {
            let existing = self.claims.iter().filter(|claim| !claim.removed);
            used.add(&quota.usage([], existing.map(|claim| &claim.spec)));
        }

        let requested = quota.usage([pod], claims);
        let mut hard_limits = quota.hard.iter().zip(&tracked.used_by_pods);
        hard_limits.any(|((name, hard), used_by_pods)| {
            let free =
                u128::from(hard.saturating_sub(used.amount(name))).saturating_sub(*used_by_pods);
            let exceeds_quota = u128::from(requested.amount(name)) > free;
            let is_unspecified = quota.covers(pod) && pod.quota_usage.unspecified.contains(&name);
            exceeds_quota || is_unspecified
        })
    }
}
