//! Plans for a PVC that is Lost or Terminating, and for a bound PV that is being deleted.

use super::static_volume::create_volume;
use crate::diagnostic::RiskKind;
use crate::diagnostic::action::Action;
use crate::diagnostic::plan::PlannedStep;
use crate::fix::volume::overwrite_warning;
use crate::fix::{Context, Intent, Plan};
use crate::text::localized;
use tsunagu_convert::text::{format_list, format_pods};
use tsunagu_convert::{ObjectRef, VolumeRef, name_ordinal};
use tsunagu_model::cluster::{Blocker, ClaimId, ClaimSpec, Command, Goal, Operation};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;
use tsunagu_parser::observed::{self, Claim, Observation, Pod, PodStatus, non_empty, text};

impl<'a> Context<'a> {
    /// Proposes to restore the PV of a Lost PVC, or to start over with an empty volume.
    pub(super) fn propose_for_lost_claim(
        &self,
        claim: &'a Claim,
        spec: &ClaimSpec,
        plans: &mut Vec<Plan>,
    ) {
        let volume = self.index.lasting_volume_of(claim);
        let description = localized!(
            "ストレージ側にボリュームが残っていれば、同じ名前で PV を再作成します。",
            "If the backing volume still exists, recreate its PV with the same name."
        );
        plans.extend(match volume {
            Some(volume) => self.restore_claim_ref(claim, volume),
            None => create_volume(spec).map(|plan| plan.reword(|_| description)),
        });

        let wanted = localized!(
            "アノテーション pv.kubernetes.io/bind-completed を削除し、空の spec.volumeName",
            "neither spec.volumeName nor the annotation pv.kubernetes.io/bind-completed, so that it can bind to a new volume"
        );
        let Some(mut plan) = self.reprovision(claim, None, wanted) else {
            return;
        };
        let holders = self
            .consumers(claim)
            .filter(|pod| pod.node_name().is_some());
        let holders = holders.map(ObjectRef::from_object);
        plan.prepend(holders.map(|pod| Action::DeletePod(pod).without_command()));
        let whereabouts = match volume.map(|it| &it.meta.name) {
            Some(name) => localized!(
                "データは PV {name} に残ります。",
                "The data stays on PV {name}."
            ),
            None => localized!(
                "データはバックアップから復元する必要があります。",
                "You have to restore the data from a backup."
            ),
        };
        // The safety check announces the loss of earlier data.
        let own = self.index.earlier_data(&ObjectRef::from_object(claim));
        if own.volumes.is_empty() {
            plan = plan.reword(|instruction| instruction.and(&whereabouts));
        }
        let running = self.input.pods.iter().filter(|pod| {
            pod.status.is(PodStatus::Running)
                && pod.meta.may_be_in(&claim.meta.namespace)
                && pod.mounts(claim.name())
        });
        let names: Vec<&str> = running.map(Pod::name).collect();
        if !names.is_empty() {
            let (names, pods) = (format_list(&names), format_pods(&names));
            let rescue = localized!(
                "ボリュームがまだマウントされている間に、{names} から必要なデータをコピーします。",
                "Copy any data that you need out of {pods} while the volume is still mounted."
            );
            plan = Plan::new(rescue, [Action::manual(Command::Advance(Millis(0)))]).then(plan);
        }
        plans.push(Plan {
            intent: Intent::AbandonVolume,
            ..plan
        });
    }

    /// Returns the PV of a Lost PVC to it, unless another PVC has that PV or waits for it.
    fn restore_claim_ref(&self, claim: &Claim, volume: &observed::Volume) -> Option<Plan> {
        let (name, claim_name) = (&volume.meta.name, claim.name());
        let is_own = volume.refers_to(claim);
        if !is_own && (!volume.is_released() || self.index.has_other_owner(volume, claim)) {
            return None;
        }
        let description = localized!(
            "PV {name} の claimRef に PVC {claim_name} の UID を設定して、データを PVC に戻します。",
            "Put the UID of PVC {claim_name} into the claimRef of PV {name}, which gives the PVC its data back."
        );
        let mut plan = Plan::new(
            description,
            [Action::RestoreClaimRef(VolumeRef::of(name, claim))],
        );
        plan.warn_about(
            RiskKind::DataLoss,
            (!is_own).then(|| overwrite_warning(&[volume])),
        );
        Some(plan)
    }

    /// Handles a Terminating PVC. A deletion cannot be canceled, so the plans complete it. The
    /// `safety` module later adds the steps that retain the PV and rebind it to a new PVC.
    pub(super) fn propose_for_terminating_claim(
        &self,
        id: ClaimId,
        claim: &'a Claim,
        plans: &mut Vec<Plan>,
    ) {
        let name = claim.name();
        let finalize = Operation::FinalizeClaim(id);
        let holders: Vec<&Pod> = self
            .consumers(claim)
            .filter(|pod| pod.node_name().is_some())
            .collect();
        let mut actions: Vec<_> = holders
            .iter()
            .map(|pod| Action::DeletePod(ObjectRef::from_object(*pod)))
            .collect();
        if holders.is_empty() || self.outcome.hypothesis.failure(finalize).is_some() {
            let description = localized!(
                "PVC {name} を使う Pod をすべて停止して、削除を完了させます。",
                "Stop all pods that use PVC {name} so that its deletion can complete."
            );
            actions.insert(0, Action::manual(Command::Repair(finalize)));
            plans.push(Plan::new(description, actions));
            return;
        }

        let names: Vec<_> = holders.iter().map(|pod| pod.name()).collect();
        let (names, pods) = (format_list(&names), format_pods(&names));
        let description = localized!(
            "{names} を削除して、PVC {name} の削除を完了させます。",
            "Delete {pods} so that the deletion of PVC {name} can complete."
        );
        let delete = Plan::new(description, actions.clone());
        let world = &self.outcome.world;
        let holder_ids = || {
            holders
                .iter()
                .filter_map(|pod| ObjectRef::from_object(*pod).find_pod(world))
        };
        let is_unreachable = |id: &NodeId| {
            world
                .node(*id)
                .is_some_and(|node| !node.is_ready() && node.removed_at.is_none())
        };
        let unreachable_node = holder_ids()
            .filter_map(|id| world.pod(id)?.node_id())
            .find(is_unreachable);
        if let Some(node) = unreachable_node {
            let recoveries = self.recover_node(&self.outcome.node(node).meta.name);
            plans.extend(recoveries.map(|recovery| delete.clone().then(recovery)));
            return;
        }
        for pod in holder_ids() {
            let is_stuck_unmounting = self.propose_for_stuck_unmount(pod, plans);
            if is_stuck_unmounting {
                return;
            }
        }

        plans.push(self.replace_replicas(claim).unwrap_or(delete));
        if self.outcome.goal == Goal::Claim(id) {
            let description = localized!(
                "PVC もデータも不要であれば、{names} を削除します。",
                "If you no longer need the PVC or its data, delete {pods}."
            );
            // Omit the commands if they would delete a pod that has no controller to recreate it.
            if holders
                .iter()
                .any(|pod| !pod.is_finished() && pod.controller().is_none())
            {
                actions = actions.into_iter().map(Action::without_command).collect();
            }
            plans.push(Plan {
                intent: Intent::FinishDeletion,
                ..Plan::new(description, actions)
            });
        }
    }

    /// Replaces, one at a time, the replicas of a StatefulSet that have a Terminating PVC. Returns
    /// `None` unless there are several, all Ready and up to date, and `claim` belongs to one of them.
    fn replace_replicas(&self, claim: &'a Claim) -> Option<Plan> {
        let set = self.workload(self.template_consumer(claim)?)?.object;
        let mut replicas = Vec::new();
        for pod in self.index.pods_of(&set) {
            let claims = self.index.claims_of(&ObjectRef::from_object(pod));
            let claims = claims.iter().filter_map(|it| it.find(&self.input.claims));
            let claims = Vec::from_iter(claims.filter(|claim| claim.is_terminating()));
            if !claims.is_empty() {
                let is_own =
                    |it: &&Claim| self.index.users_of(&ObjectRef::from_object(*it)).len() == 1;
                let volumes = claims
                    .iter()
                    .map(|it| non_empty(&it.volume).map(String::from));
                let is_current = self
                    .input
                    .controller_of(pod)
                    .is_none_or(|it| it.is_source_of(pod));
                (pod.is_ready() && is_current && claims.iter().all(is_own)).then_some(())?;
                replicas.push((ObjectRef::from_object(pod), volumes.collect::<Option<_>>()?));
            }
        }
        replicas.sort_by_key(|(pod, _)| name_ordinal(&pod.name));
        let first = &replicas.first().filter(|_| replicas.len() > 1)?.0.name;
        let description = localized!(
            "PVC の削除を完了させるため、Pod を 1 つずつ置き換えます。まず {first} を削除します。",
            "Replace one pod at a time, so that the deletions can complete. Start with Pod {first}."
        );
        let mut plan = Plan::from_actions(replicas.into_iter().flat_map(|(pod, volumes)| {
            [
                Action::DeletePod(pod.clone()),
                Action::AwaitReady(pod, volumes),
            ]
        }));
        plan.steps.pop();
        plan.steps[0] = PlannedStep::main(description, plan.steps[0].action.clone());
        Some(plan)
    }

    /// Handles a PV that was deleted while it is still bound.
    pub(super) fn migrate_data(&self, blocker: &Blocker, id: ClaimId) -> Option<Plan> {
        let volume = self.outcome.objects(&blocker.refs).volume;
        let claim = text(&volume.claim)?.trim_start_matches('/');
        let mut plan = Plan::new(
            localized!(
                "PVC {claim} のデータを新しい PVC にコピーし、コピーが完了したら元の PVC を削除します。",
                "Copy the data from PVC {claim} to a new PVC, and delete the original PVC when the copy is complete."
            ),
            [Action::manual(Command::DeleteClaim(id))],
        );
        plan.warn(localized!(
            "Terminating の PV の削除は取り消せません。現在の Pod が停止すると、このボリュームは再アタッチできません。",
            "The deletion of a Terminating PV cannot be canceled. Once the pods that use it stop, the volume cannot be attached again."
        ));
        Some(plan)
    }
}
