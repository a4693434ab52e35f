//! Guards against the loss of volumes that the input does not show.
//!
//! A fix that stops a pod can delete a PVC, and usually its data too. This happens if the PVC is
//! Terminating and no other pod uses it, or if the pod owns the PVC, as it does after a StatefulSet
//! with `whenScaled: Delete` is scaled down. The simulation detects these deletions only for PVCs
//! that are in the input, so this module adds a warning or a check for the others.

use super::script::{LIST_OWNERS, Script};
use super::{Context, Plan, Topic};
use crate::diagnostic::action::Action;
use crate::shell::{cluster_options, is_plain, namespace_option};
use crate::text::{Text, localized};
use tsunagu_kubectl::observed::{ClaimStatus, Kind, Observation, ObservedState, Pod, text};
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
            let mut pods = self.terminated_pods(after);
            pods.find(|pod| self.may_release_unobserved_storage(pod, plan, after))
                .map(|pod| self.pod_warning(pod))
        };
        plan.warn_about(Topic::UnobservedStorage, warning);
    }

    /// Returns the warning for a plan that stops all pods on a node.
    ///
    /// If the plan's commands add the out-of-service taint, this also inserts a check that aborts
    /// them if the taint could delete a PVC. If the user performs the step manually, the warning
    /// describes how to check by hand.
    fn guard_node_wide_step(&self, plan: &mut Plan) -> Text {
        if !Script::new(self.input, &plan.actions).taints_node {
            let options = cluster_options(self.input);
            let is_taint = |action: &Action| matches!(action.inner(), Action::TaintOutOfService(_));
            let Text { ja, en } = if plan.actions.iter().any(is_taint) {
                localized!(
                    "out-of-service taint の追加",
                    "Adding the out-of-service taint"
                )
            } else {
                localized!(
                    "ノードや kubelet の再起動",
                    "Restarting a node or its kubelet"
                )
            };
            return localized!(
                "{ja}により、どの Namespace の Pod も削除される可能性があります。その Pod が Terminating の PVC や PV を使っていると、ボリュームのデータが削除されるおそれがあります。先に「kubectl get pvc,pv -A{options}」を実行し、Terminating のものがあれば、その PV の再クレームポリシーを Retain にしてください。\n\
                Pod が所有する PVC は、その Pod とともに削除されます。「kubectl {LIST_OWNERS}{options}」を実行し、OWNER が Pod の PVC があれば、その PV の再クレームポリシーも Retain にしてください。",
                "{en} can remove pods from any namespace. If one of them uses a Terminating PVC or PV, the data on that volume can be deleted. First run \"kubectl get pvc,pv -A{options}\". If a PVC or PV is Terminating, set the PV's reclaim policy to Retain.\n\
                A PVC that is owned by a pod is deleted along with that pod. To find such PVCs, run \"kubectl {LIST_OWNERS}{options}\". If the OWNER column shows Pod, set the reclaim policy of the PV in that row to Retain."
            );
        }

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
        // Insert the check after the leading `RetainVolume` actions, so that the PVs that are known
        // to be at risk are set to Retain even if the check aborts the commands.
        let position = plan
            .actions
            .iter()
            .take_while(|action| matches!(action, Action::RetainVolume(_)))
            .count();
        plan.actions
            .insert(position, Action::CheckNoPendingDeletion { protected });
        localized!(
            "ノードの Pod を退避させると、PVC や PV が Terminating のボリュームや、PVC を Pod が所有しているボリュームのデータが削除されるおそれがあります。該当するボリュームがあれば、コマンドは一覧を表示して停止します。その場合は、各 PV の再クレームポリシーを Retain にしてから、「grep -Ew」を含む行より後のコマンドを実行してください。",
            "Evicting the pods can delete the data on a volume whose PVC or PV is Terminating, or whose PVC is owned by a pod. If the commands below find such volumes, they list them and stop. In that case, set the reclaim policy of each affected PV to Retain, and then run the commands after the line that contains \"grep -Ew\"."
        )
    }

    /// Returns whether stopping a pod may release a PVC or PV whose status is not in the input.
    fn may_release_unobserved_storage(&self, pod: &Pod, plan: &Plan, after: &World) -> bool {
        let input = self.input;
        match input.pods.get(&pod.meta.namespace, &pod.meta.name) {
            Some(observed) if observed.claims.is_some() => observed.claim_names().any(|name| {
                !self.is_storage_observed(observed, name, plan)
                    && !self.stays_in_use(pod, name, after)
            }),
            _ => !input.lists(Kind::Pvc) || !input.lists(Kind::Pv),
        }
    }

    /// Returns whether the input has enough information about a pod's PVC and its PV for the
    /// simulation to detect a loss of data. The PV is not needed if the plan sets it to Retain.
    fn is_storage_observed(&self, pod: &Pod, claim_name: &str, plan: &Plan) -> bool {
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
        let is_retained = plan.actions.iter().any(
            |action| matches!(action, Action::RetainVolume(volume) if volume.name == volume_name),
        );
        let has_no_volume = self.is_unbound(claim) || claim.status.is(ClaimStatus::Lost);
        has_no_volume || (is_claim_known && (is_volume_known || is_retained))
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

    fn pod_warning(&self, pod: &Pod) -> Text {
        let namespace = &pod.meta.namespace;
        let namespace_flag = if is_plain(namespace) {
            namespace_option(namespace)
        } else {
            String::new()
        };
        let command = format!(
            "kubectl get pvc,pv{namespace_flag}{}",
            cluster_options(self.input)
        );
        localized!(
            "この対処では Pod が削除されます。その Pod が Terminating の PVC や PV を使っていると、ボリュームのデータが削除されるおそれがあります。先に「{command}」を実行し、その Pod の PVC か PV が Terminating であれば、PV の再クレームポリシーを Retain にしてください。",
            "This fix removes a pod. If that pod uses a Terminating PVC or PV, the data on the volume can be deleted. First run \"{command}\". If the pod's PVC or PV is Terminating, set the PV's reclaim policy to Retain."
        )
    }
}
