//! Guards against the loss of volumes that the input does not show.
//!
//! A fix that stops a pod deletes its PVC, and usually the data too, if the PVC is Terminating and
//! no other pod uses it. The simulation detects this only for PVCs that are in the input, so this
//! module makes the user look for the others first.

use super::Context;
use super::plan::Plan;
use crate::diagnostic::RiskKind;
use crate::diagnostic::action::{Action, VolumeRef};
use crate::text::localized;
use tsunagu_model::cluster::World;
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_parser::observed::{Claim, ClaimStatus, Kind, Observation, ObservedState, Pod, text};

/// Returns whether the input is known to have the PVCs of all namespaces. Pasted output never is,
/// because nothing shows whether a list was filtered by name, by label or with `grep`.
fn has_all_claims(observed: &ObservedState) -> bool {
    observed.is_from_api
        && observed.scope.is_none()
        && [Kind::Pod, Kind::Pvc, Kind::Pv]
            .into_iter()
            .all(|kind| observed.lists(kind))
}

impl Context<'_> {
    /// Starts a plan with a read-only check if it stops pods that may use a PVC or PV that is not
    /// in the input. `after` is the state in which the plan ends.
    pub(super) fn check_unobserved_storage(&self, plan: &mut Plan, after: &World) {
        let mut steps = plan.steps.iter_mut();
        if let Some(step) = steps.find(|step| step.action.stops_all_pods_on_node())
            && !has_all_claims(self.input)
        {
            let message = localized!(
                "ノードの Pod が所有する PVC(エフェメラルボリュームなど)は、Pod とともに削除されます。",
                "PVCs that the node's pods own, such as ephemeral volumes, are deleted with them."
            );
            step.risks.push(RiskKind::SideEffect.risk(message));
            return plan.review(Action::ReviewDeletions(None));
        }
        let pods = || self.terminated_pods(after);
        if let Some(pod) = pods().find(|pod| self.may_release_unobserved_storage(pod, plan, after))
        {
            plan.review(Action::ReviewDeletions(Some(pod.meta.namespace.clone())));
        } else if let Some(pod) = pods().find(|pod| self.may_hold_up_namespace(pod, plan)) {
            plan.review(Action::ReviewNamespace(pod.meta.namespace.clone()));
        }
    }

    /// Returns whether a pod may be all that keeps a deleted namespace from deleting its PVs. The
    /// namespace controller deletes every pod first, and the PVCs only when the pods are gone.
    fn may_hold_up_namespace(&self, pod: &Pod, plan: &Plan) -> bool {
        let (input, namespace) = (self.input, &pod.meta.namespace);
        let is_deleted = |pod: &Pod| pod.meta.deletion_requested_at.is_some();
        let is_at_risk = |claim: &Claim| {
            let volume = self.index.volume_of(claim);
            volume.is_some_and(|volume| !volume.reclaim.is(ReclaimPolicy::Retain))
                && !plan.retains_volume_of(pod, claim.name())
        };
        !namespace.is_empty()
            && input.namespaces.get("", namespace).is_none()
            && is_deleted(pod)
            // The failure of its node explains why the pod was deleted.
            && !plan.needs_fencing()
            && input.pods.in_namespace(namespace).all(is_deleted)
            && input.claims.in_namespace(namespace).any(is_at_risk)
    }

    /// Returns whether stopping a pod may release a PVC or PV whose status is not in the input.
    fn may_release_unobserved_storage(&self, pod: &Pod, plan: &Plan, after: &World) -> bool {
        let input = self.input;
        match input.pods.counterpart(pod) {
            Some(observed) if observed.claims.is_some() => observed.claim_names().any(|name| {
                !plan.retains_volume_of(pod, name)
                    && !self.is_storage_observed(observed, name)
                    && !self.stays_in_use(pod, name, after)
            }),
            _ => !input.lists(Kind::Pvc) || !input.lists(Kind::Pv),
        }
    }

    /// Returns whether the input has enough information about a pod's PVC and its PV for the
    /// simulation to detect a loss of data.
    fn is_storage_observed(&self, pod: &Pod, claim_name: &str) -> bool {
        let input = self.input;
        let Some(claim) = input.claims.get(&pod.meta.namespace, claim_name) else {
            return false;
        };
        // A PVC that is Bound but has no capacity is known only from its PV, which does not show
        // whether the PVC is Terminating.
        let is_claim_known = claim.capacity.is_some()
            || claim
                .status
                .value()
                .is_some_and(|status| *status != ClaimStatus::Bound);
        let volume_name = text(&claim.volume).unwrap_or_default();
        let volume = input.volumes.get("", volume_name);
        let is_volume_known =
            volume.is_some_and(|volume| volume.status.is_some()) || input.lists(Kind::Pv);
        let has_no_volume = self.is_unbound(claim) || claim.status.is(ClaimStatus::Lost);
        has_no_volume || (is_claim_known && is_volume_known)
    }

    /// Returns whether the input shows another pod that uses a PVC of `pod` and that the fix leaves
    /// running. That pod keeps the PVC from being deleted.
    fn stays_in_use(&self, pod: &Pod, claim_name: &str, after: &World) -> bool {
        self.initial_pods().any(|((id, _), other)| {
            let observed = self.input.pods.counterpart(other);
            other.meta.namespace == pod.meta.namespace
                && observed.is_some_and(|observed| observed.mounts(claim_name))
                && after
                    .pod(id)
                    .is_some_and(|simulated| simulated.ready && simulated.is_active())
        })
    }
}

impl Plan {
    /// Inserts the check after the steps that retain the PVs that are known to be at risk.
    fn review(&mut self, check: Action) {
        let is_retain = |action: &&Action| matches!(action, Action::RetainVolume(_));
        let position = self.iter().take_while(is_retain).count();
        self.steps.insert(position, check.into());
    }

    /// Returns whether the plan sets the PV behind one of a pod's PVCs to `Retain`.
    fn retains_volume_of(&self, pod: &Pod, claim_name: &str) -> bool {
        self.iter().any(|action| {
            matches!(action, Action::RetainVolume(VolumeRef { claim, .. })
                if claim.name == claim_name && claim.namespace == pod.meta.namespace)
        })
    }
}
