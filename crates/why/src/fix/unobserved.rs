//! Guards against the loss of volumes that the input does not show.
//!
//! A fix that stops a pod can delete a PVC, and usually its data too. This happens if the PVC is
//! Terminating and no other pod uses it, or if the pod owns the PVC, as it does after a StatefulSet
//! with `whenScaled: Delete` is scaled down. The simulation detects these deletions only for PVCs
//! that are in the input, so this module adds a warning or a check for the others.

use super::script::{LIST_OWNERS, Script};
use super::{Context, Plan, Topic};
use crate::diagnostic::action::{Action, VolumeRef};
use tsunagu_convert::shell::{cluster_options, is_plain, namespace_option};
use tsunagu_convert::text::{Text, localized};
use tsunagu_kubectl::observed::{ClaimStatus, Kind, Observation, ObservedState, Pod, text};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::World;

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
    /// Adds a warning if the plan stops pods that may use a PVC or PV that is not in the input. If
    /// its commands taint a node, this can also insert a check that aborts them. `after` is the
    /// state in which the plan ends.
    pub(super) fn check_unobserved_storage(&self, plan: &mut Plan, after: &World) {
        let warning = if plan.actions.iter().any(Action::stops_all_pods_on_node)
            && !has_all_claims(self.input)
        {
            Some(self.guard_node_wide_step(plan))
        } else {
            let pods: Vec<&Pod> = self
                .terminated_pods(after)
                .filter(|pod| self.may_release_unobserved_storage(pod, plan, after))
                .collect();
            self.pod_warning(&pods, plan)
        };
        plan.warn_about(Topic::UnobservedStorage, warning);
    }

    /// Returns the warning for a plan that stops all pods on a node.
    ///
    /// If the plan's commands add the out-of-service taint, this also inserts a check that aborts
    /// them if the taint could delete a PVC. If the user performs the step manually, this adds a
    /// note that describes how to check by hand, and the warning is shown before the step.
    fn guard_node_wide_step(&self, plan: &mut Plan) -> Text {
        if Script::new(self.input, &plan.actions).taints_node {
            let position = insert_check(plan);
            return localized!(
                "out-of-service taint は、Namespace を問わず、そのノード上の Pod を強制削除します。PVC か PV が Terminating の場合や、Pod が PVC を所有している場合は、データも削除されるおそれがあります。",
                "The out-of-service taint force deletes the pods on the node, in every namespace. A pod's data can be deleted with it if its PVC or PV is Terminating, or if the pod owns the PVC."
            )
            .and(&self.resume_instructions(&plan.actions, position));
        }
        let options = cluster_options(self.input);
        let lookup = localized!(
            "Terminating の PVC と PV は「kubectl get pvc,pv -A{options}」で確認できます。Pod が所有する PVC は、「kubectl {LIST_OWNERS}{options}」で OWNER が Pod のものです。",
            "To find the Terminating PVCs and PVs, run \"kubectl get pvc,pv -A{options}\". To find the PVCs that a pod owns, run \"kubectl {LIST_OWNERS}{options}\" and look for Pod in the OWNER column."
        );
        plan.notes.insert(0, lookup);
        let is_taint = |action: &Action| matches!(action.inner(), Action::TaintOutOfService(_));
        if plan.actions.iter().any(is_taint) {
            localized!(
                "out-of-service taint を付ける前に、Terminating の PV と、PVC が Terminating か Pod に所有されている PV の再クレームポリシーを Retain にしてください。この taint は Namespace を問わずノード上の Pod を強制削除するため、それらのボリュームも削除されるおそれがあります。",
                "Before you add the out-of-service taint, set the reclaim policy to Retain on any PV that is Terminating, or whose PVC is Terminating or owned by a pod. The taint force deletes the pods on the node, in every namespace, which can delete those volumes."
            )
        } else {
            localized!(
                "ノードや kubelet を再起動する前に、Terminating の PV と、PVC が Terminating か Pod に所有されている PV の再クレームポリシーを Retain にしてください。再起動すると、Namespace を問わず退避済みの Pod の削除が完了するため、それらのボリュームも削除されるおそれがあります。",
                "Before you restart the node or its kubelet, set the reclaim policy to Retain on any PV that is Terminating, or whose PVC is Terminating or owned by a pod. The restart finishes deleting the node's evicted pods, in every namespace, which can delete those volumes."
            )
        }
    }

    /// Explains how to continue if the check at index `check` of `actions` aborts the commands.
    fn resume_instructions(&self, actions: &[Action], check: usize) -> Text {
        let (done, remaining) = actions.split_at(check + 1);
        let Text { ja, en } = if let [Action::TaintOutOfService(_), ..] = remaining {
            localized!("「kubectl taint」", "\"kubectl taint\"")
        } else {
            let commands = Script::new(self.input, done).text.unwrap_or_default();
            let line = commands.lines().count() + 1;
            localized!("コマンドの {line} 行目", "line {line} of the commands")
        };
        localized!(
            "該当する PVC や PV があれば、コマンドはそれを表示して停止します。その場合は、各 PV の再クレームポリシーを Retain にしてから、{ja}以降を実行してください。",
            "The commands stop if they find such a PVC or PV. In that case, set the reclaim policy of each listed PV to Retain, and then continue from {en}."
        )
    }

    /// Returns whether stopping a pod may release a PVC or PV whose status is not in the input.
    fn may_release_unobserved_storage(&self, pod: &Pod, plan: &Plan, after: &World) -> bool {
        let input = self.input;
        match input.pods.get(&pod.meta.namespace, &pod.meta.name) {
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
        let before = self.outcome.forecast.world();
        let ids = before.pods().map(|(id, _)| id);
        ids.zip(self.cluster().pods.iter()).any(|(id, other)| {
            let observed = self.input.pods.get(&other.meta.namespace, &other.meta.name);
            other.meta.namespace == pod.meta.namespace
                && observed.is_some_and(|observed| observed.mounts(claim_name))
                && after
                    .pod(id)
                    .is_some_and(|simulated| simulated.ready && simulated.is_active())
        })
    }

    /// Returns the warning for a plan that removes `pods`, or `None` if there are none.
    fn pod_warning(&self, pods: &[&Pod], plan: &Plan) -> Option<Text> {
        let first = pods.first()?;
        let namespace = &first.meta.namespace;
        let namespace_flag = if is_plain(namespace) {
            namespace_option(namespace)
        } else {
            String::new()
        };
        let command = format!(
            "kubectl get pvc,pv{namespace_flag}{}",
            cluster_options(self.input)
        );
        let Text { ja, en } = match first.name() {
            name if pods.len() == 1 && !placeholder::is_placeholder(name) => {
                localized!("Pod {name}", "Pod {name}")
            }
            _ => localized!("Pod", "a pod"),
        };
        let retains_a_volume = first
            .claim_names()
            .any(|name| plan.retains_volume_of(first, name));
        let is_rollout = |action: &Action| action.inner().rollout_target().is_some();
        let Text {
            ja: when_ja,
            en: when_en,
        } = if !plan.actions.is_empty() && plan.actions.iter().all(is_rollout) {
            localized!(
                "ロールアウトで Pod が置き換えられた",
                "the rollout replaces the pod"
            )
        } else {
            localized!("この対処で Pod が削除された", "this fix removes the pod")
        };
        let risk = if retains_a_volume {
            localized!(
                "{ja} がほかにも Terminating の PVC や PV を使っていると、{when_ja}ときに、そのデータも削除されるおそれがあります。",
                "If {en} uses any other PVC or PV that is Terminating, the data on it can be deleted when {when_en}."
            )
        } else {
            localized!(
                "{ja} が Terminating の PVC や PV を使っていると、{when_ja}ときに、そのデータも削除されるおそれがあります。",
                "If {en} uses a PVC or PV that is Terminating, the data on it can be deleted when {when_en}."
            )
        };
        Some(risk.and(&localized!(
            "先に「{command}」で確認し、該当する PV の再クレームポリシーを Retain にしてください。",
            "Check with \"{command}\" first, and set the reclaim policy of any affected PV to Retain."
        )))
    }
}

impl Plan {
    /// Returns whether the plan sets the PV behind one of a pod's PVCs to `Retain`.
    fn retains_volume_of(&self, pod: &Pod, claim_name: &str) -> bool {
        self.actions.iter().any(|action| {
            matches!(action, Action::RetainVolume(VolumeRef { claim, .. })
                if claim.name == claim_name && claim.namespace == pod.meta.namespace)
        })
    }
}

/// Inserts the check for pending deletions into a plan, and returns its index.
///
/// The check follows the leading `RetainVolume` actions, so that the PVs that are known to be at
/// risk are set to `Retain` even if it aborts the commands.
fn insert_check(plan: &mut Plan) -> usize {
    let mut protected: Vec<String> = plan
        .actions
        .iter()
        .filter_map(|action| match action {
            Action::RetainVolume(volume) | Action::ReserveVolume(volume) => {
                Some(volume.name.clone())
            }
            _ => None,
        })
        .collect();
    protected.sort_unstable();
    protected.dedup();
    let position = plan
        .actions
        .iter()
        .take_while(|action| matches!(action, Action::RetainVolume(_)))
        .count();
    plan.actions
        .insert(position, Action::CheckNoPendingDeletion { protected });
    position
}
