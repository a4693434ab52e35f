//! Plans for a PVC that does not exist.

use crate::diagnostic::action::Action;
use crate::evidence::similar_claim;
use crate::fix::earlier_data::claim_reserved_volume;
use crate::fix::{Context, Plan};
use crate::text::localized;
use tsunagu_convert::ObjectRef;
use tsunagu_convert::text::format_object;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::Blocker;
use tsunagu_parser::observed::{self, Claim, Pod};

impl<'a> Context<'a> {
    /// Creates a pod's missing PVC.
    pub(super) fn create_missing_claim(&self, blocker: &Blocker) -> Option<Plan> {
        let world = &self.outcome.world;
        let pod = &world.pod(blocker.refs.pod?)?.spec;
        let missing = pod
            .claims
            .iter()
            .find(|name| world.claim_named(&pod.namespace, name).is_none())?;
        // If the input still has the PVC, it was deleted during the simulation. Only wait for that
        // deletion, because the `safety` module adds the steps that recreate the PVC.
        let old_claim = self
            .cluster()
            .claims
            .get(pod.namespace.as_str(), missing.as_str());
        if old_claim.is_some_and(|claim| !self.is_unbound(claim)) {
            return Some(Plan::from_actions([]));
        }
        let claim = ObjectRef::new(
            observed::Kind::Pvc,
            pod.namespace.as_str(),
            missing.as_str(),
        );
        if let Some(plan) = claim_reserved_volume(self.index, &claim) {
            return Some(plan);
        }
        let create = [Action::CreateMissingClaim(claim.clone())];
        let observed_pod = self.pod(blocker.refs.pod?);
        if observed_pod.is_some_and(|pod| pod.ephemeral.contains(&claim.name)) {
            let description = localized!(
                "エフェメラルボリュームの PVC を Kubernetes が作成できるよう、Pod の FailedBinding イベントにあるエラーを解消します。",
                "Fix the error in the pod's FailedBinding event, so that Kubernetes can create the PVC for the ephemeral volume."
            );
            return Some(Plan::new(description, create));
        }
        let similar = observed_pod
            .and_then(|pod| similar_claim(self.input, &pod.meta.namespace, &claim.name));
        let Text { ja, en } = self.correct_claim_name(observed_pod);
        let description = match similar.map(Claim::name) {
            Some(similar) => localized!(
                "Pod が使うべき PVC が {similar} であれば、{ja}。そうでなければ、Pod と同じ Namespace に PVC {missing} を作成します。",
                "If the pod is meant to use PVC {similar}, {en}. Otherwise, create PVC {missing} in the pod's namespace."
            ),
            None => localized!(
                "Pod と同じ Namespace に PVC {missing} を作成します。名前が誤っている場合は、{ja}。",
                "Create PVC {missing} in the pod's namespace. If that name is wrong, {en}."
            ),
        };
        Some(Plan::new(description, create))
    }

    /// Returns a clause that says how to change a pod's `claimName`, which is immutable.
    fn correct_claim_name(&self, pod: Option<&Pod>) -> Text {
        let owner = pod.and_then(|pod| self.input_owner(pod));
        if matches!(owner, Some(None)) {
            return localized!(
                "正しい claimName で Pod を再作成する",
                "recreate the pod with the correct claimName"
            );
        }
        let Some(workload) = owner.and(pod).and_then(|pod| self.workload(pod)) else {
            return localized!(
                "Pod のマニフェストまたはテンプレートの claimName を修正して、Pod を再作成する",
                "correct claimName in the pod's manifest or template, and recreate the pod"
            );
        };
        let object = format_object(workload.object.kind, &workload.object.name);
        // By default, a StatefulSet does not update a pod that has never become Ready.
        if workload.object.kind == observed::Kind::StatefulSet {
            localized!(
                "{object} の Pod テンプレートの claimName を修正してから、Pod を削除する",
                "correct claimName in the pod template of {object}, and then delete the pod"
            )
        } else {
            localized!(
                "{object} の Pod テンプレートの claimName を修正する",
                "correct claimName in the pod template of {object}"
            )
        }
    }
}
