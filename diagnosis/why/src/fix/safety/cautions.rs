//! Announces the effects that a plan has despite its precautions, and withholds the commands that
//! would not have the intended one.

use super::Check;
use crate::diagnostic::action::Action;
use crate::diagnostic::plan::Intent;
use crate::diagnostic::{Risk, RiskKind};
use crate::text::localized;
use tsunagu_convert::ObjectRef;
use tsunagu_convert::shell::namespace_option;
use tsunagu_convert::text::{describe_unnamed, format_list, format_object, format_pods};
use tsunagu_effects::{Change, Effects, Reversal, Stop, rebind_instructions};
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{FormatObject, Kind, Volume};

impl Check<'_, '_> {
    pub(super) fn add_cautions(&mut self, effects: &Effects<'_>) {
        self.omit_commands_if_paused();
        self.omit_commands_if_operator_managed(effects);
        self.omit_commands_if_finalizer_blocks();
        // A fix for a node involves every PV on it, but gives none of them a new user.
        if !self.plan.iter().any(Action::affects_whole_node) {
            let shared = effects.describe_shared_disks().into_iter();
            (self.plan.risks).extend(shared.map(|it| RiskKind::DataLoss.risk(it)));
        }
        // A plan without a main step only protects data, and leaves everything else as it is.
        if !self.plan.steps.iter().any(|it| it.instruction.is_main()) {
            return;
        }

        let of_kind = |kind: RiskKind| move |message| kind.risk(describe_unnamed(message));
        let data = self.data_cautions(effects).into_iter();
        let downtime = self.downtime_cautions(effects).into_iter();
        let risks: Vec<Risk<Text>> = (data.map(of_kind(RiskKind::DataLoss)))
            .chain(downtime.map(of_kind(RiskKind::Downtime)))
            .chain(self.autoscaler_caution().map(of_kind(RiskKind::SideEffect)))
            .collect();
        // The cautions of written-out steps belong to the first one that can cause them.
        let is_disruptive = |change: &Change| !matches!(change, Change::Retain(_));
        let step = self.plan.steps.iter_mut().find(|step| {
            let advice = step.action.advice();
            advice.is_some_and(|it| {
                it.changes
                    .iter()
                    .chain(&it.possible_changes)
                    .any(is_disruptive)
            })
        });
        step.map_or(&mut self.plan.risks, |step| &mut step.risks)
            .extend(risks);

        let mut steps = self.plan.steps.iter_mut();
        let clearing = steps.find(|step| step.action.clears_node());
        if let Some(step) = clearing.filter(|_| effects.unobserved.all_namespaces) {
            step.risks.push(RiskKind::SideEffect.risk(localized!(
                "ノードの Pod が所有する PVC(エフェメラルボリュームなど)は、Pod とともに削除されます。",
                "PVCs that the node's pods own, such as ephemeral volumes, are deleted with them."
            )));
        }
        if !effects.released.is_empty() {
            self.plan.notes.push(rebind_instructions());
        }
    }

    fn data_cautions(&self, effects: &Effects<'_>) -> Vec<Text> {
        let namespace = &self.subject.namespace;
        let losses = effects.persistent_losses();
        let mut cautions = Vec::from_iter(losses.map(|loss| loss.description(namespace)));
        let missing = effects
            .undescribed_data()
            .filter(|it| !self.plan.asked.contains(it));
        let missing = missing.filter(|it| !(self.plan.chooses_volume() && it.volumes().len() > 1));
        cautions.extend(missing.map(|it| it.description(namespace)));
        let looks_for_data = |it: &Action| matches!(it.inner(), Action::Review(it) if it.released);
        if effects.starts_empty() && !self.plan.iter().any(looks_for_data) {
            cautions.push(localized!(
                "新しいボリュームは空です。",
                "A new volume starts empty."
            ));
        }
        cautions.extend(effects.describe_scratch_data(namespace));
        cautions.extend(effects.detached.iter().map(|it| detached_caution(it)));
        if !effects.unretained_sets.is_empty() {
            cautions.push(localized!(
                "whenScaled: Delete の StatefulSet は、スケールダウンすると PVC が削除されるため、先に確認してください。",
                "A StatefulSet with whenScaled: Delete loses its PVCs. Check that first."
            ));
        }
        let is_next = |claim: &&ObjectRef| {
            self.plan.intent != Intent::FinishDeletion && claim.name != self.subject.name
        };
        for claim in effects.terminating.iter().filter(is_next) {
            let name = claim.name_from(namespace);
            let option = namespace_option(if name.contains('/') {
                &claim.namespace
            } else {
                ""
            });
            let target = format!("{}{option}", Kind::Pvc.format_object(&claim.name));
            cautions.push(localized!(
                "PVC {name} は Terminating のままで、次に Pod が停止すると削除されます。続けて {target} を診断してください。",
                "PVC {name} remains Terminating and will be deleted the next time its pod stops. Diagnose {target} next."
            ));
        }
        cautions
    }

    /// Returns the cautions about the running pods that the plan stops or restarts.
    fn downtime_cautions(&self, effects: &Effects<'_>) -> Vec<Text> {
        let outages = effects.outages.iter().map(|outage| outage.description());
        // The risk of a catalog rule already says that its fix stops pods.
        if self.plan.rule.is_some() {
            return outages.collect();
        }
        // The input may have only some of a workload's pods, so name the workload instead.
        let shutdowns = Vec::from_iter(self.plan.iter().filter_map(|it| match it.inner() {
            Action::Scale(workload, 0) => Some(&workload.object),
            _ => None,
        }));
        let mut cautions = Vec::from_iter(shutdowns.iter().map(|workload| {
            let name = format_object(workload.kind, &workload.name_from(&self.subject.namespace));
            localized!(
                "この対処により、再びスケールアップするまで {name} の Pod はすべて停止します。",
                "This fix stops all pods of {name} until you scale it up again."
            )
        }));
        let is_listed = |stop: &&Stop<'_>| {
            let is_shut_down = |it: &&ObjectRef| match &stop.workload {
                Some(workload) => workload == *it,
                None => stop.pod.name.starts_with(&format!("{}-", it.name)),
            };
            stop.is_running && !shutdowns.iter().any(is_shut_down)
        };
        let displaced = self.plan.simulated.iter().flat_map(|it| &it.displaced);
        let (stopped, restarted): (Vec<_>, Vec<_>) =
            effects.stops.iter().filter(is_listed).partition(|stop| {
                stop.is_replaced == Some(false)
                    || displaced.clone().any(|it| it.name == stop.pod.name)
            });
        let list = |stops: &[&Stop<'_>]| {
            let names = stops
                .iter()
                .map(|it| it.pod.name_from(&self.subject.namespace));
            let names = Vec::from_iter(names);
            let names = Vec::from_iter(names.iter().map(String::as_str));
            (!names.is_empty()).then(|| (format_list(&names), format_pods(&names)))
        };
        cautions.extend(list(&stopped).map(|(ja, en)| {
            localized!(
                "この対処により、{ja} は停止します。",
                "This fix stops {en}."
            )
        }));
        let failed = stopped.iter().filter(|stop| stop.fails_job);
        cautions.extend(
            failed
                .filter_map(|it| it.observed?.controller())
                .take(1)
                .map(|(_, job)| {
                    localized!(
                        "Job {job} は再試行が残っていない（backoffLimit）ため、失敗します。",
                        "Job {job} then fails because it has no retries left (backoffLimit)."
                    )
                }),
        );
        cautions.extend(list(&restarted).map(|(ja, en)| {
            localized!(
                "この対処により、{ja} は再起動します。",
                "This fix restarts {en}."
            )
        }));
        cautions.extend(outages);
        cautions
    }

    fn autoscaler_caution(&self) -> Option<Text> {
        let replicas = self.plan.iter().find_map(|action| match action.inner() {
            Action::Scale(_, replicas @ 1..) => Some(replicas),
            _ => None,
        });
        let replicas = replicas.filter(|_| !self.input.lists(Kind::Autoscaler))?;
        Some(localized!(
            "HorizontalPodAutoscaler があれば、先に maxReplicas を {replicas} にしてください。",
            "If the workload has a HorizontalPodAutoscaler, set its maxReplicas to {replicas} first."
        ))
    }

    /// Omits rollout commands for a paused Deployment. Resuming it would also roll out pending
    /// changes, which the user has to review first.
    fn omit_commands_if_paused(&mut self) {
        for step in &mut self.plan.steps {
            let changes = step.action.changes();
            let restarted = changes.iter().find_map(|change| match change {
                Change::Restart(_) => change.workload(),
                _ => None,
            });
            let target = step.action.rollout_target().or(restarted);
            let workload = target.and_then(|it| it.find(self.input.workloads(it.kind)));
            if let Some(workload) = workload.filter(|workload| workload.paused) {
                let name = &workload.meta.name;
                step.risks.push(RiskKind::SideEffect.risk(localized!(
                    "Deployment {name} は一時停止中です。保留中の変更を確認してから、再開(rollout resume)してください。",
                    "Deployment {name} is paused. Review its pending changes, then resume it with \"kubectl rollout resume\"."
                )));
                step.action = step.action.clone().without_command();
            }
        }
    }

    /// Omits the commands that change a workload whose operator would revert them. The change
    /// belongs in the custom resource.
    fn omit_commands_if_operator_managed(&mut self, effects: &Effects<'_>) {
        for reversal in &effects.reversals {
            let Reversal::Operator { workload, .. } = reversal else {
                continue;
            };
            let is_edit = |change: &Change| change.workload() == Some(workload);
            let edits = |action: &Action| action.changes().iter().any(is_edit);
            let suggests = |action: &Action| {
                (action.advice()).is_some_and(|it| it.possible_changes.iter().any(is_edit))
            };
            let mut steps = self.plan.steps.iter_mut();
            let is_first =
                |action: &Action| !action.is_precaution() && (edits(action) || suggests(action));
            if let Some(step) = steps.find(|step| is_first(&step.action)) {
                (step.risks).push(RiskKind::SideEffect.risk(reversal.description()));
                self.plan.omit_commands(edits);
            }
        }
    }

    /// Omits commands that depend on the deletion of a PVC with another controller's finalizer,
    /// because that deletion may never finish.
    fn omit_commands_if_finalizer_blocks(&mut self) {
        let blocked = self.plan.iter().find_map(|action| {
            let claim = action.awaited_claim()?;
            let finalizers = claim.find(&self.input.claims)?.meta.foreign_finalizers()?;
            Some((claim.name_from(&self.subject.namespace), finalizers))
        });
        let Some((claim, finalizers)) = blocked else {
            return;
        };
        self.plan.warn(localized!(
            "PVC {claim} にはファイナライザー {finalizers} があります。そのコントローラーが取り除くまで削除は完了しないため、先にコントローラーの状態を確認してください。",
            "PVC {claim} has the finalizer {finalizers}. The PVC is not deleted until the responsible controller removes the finalizer, so check that controller first."
        ));
        (self.plan).omit_commands(|action| !action.is_independent() && !action.is_manual());
    }
}

fn detached_caution(volume: &Volume) -> Text {
    let volume = volume.meta.name.clone();
    tsunagu_convert::coverage::Gap::DeletedVolume { volume }.description()
}
