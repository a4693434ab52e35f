//! Adds the steps that prevent the losses of a plan.
//!
//! Keeping the data means that its pod gets it back, so a PV is both retained and reserved. The
//! PVCs and pods that no controller would recreate are saved first and recreated afterwards.

use super::Check;
use crate::diagnostic::action::{Action, Advice, ClaimEdit, Manifest, PodEdit};
use crate::diagnostic::plan::{Instruction, Intent, PlannedStep};
use crate::diagnostic::{ManualStep, RiskKind};
use crate::evidence::infer_owner;
use crate::fix::{reclaim, script};
use crate::text::localized;
use std::collections::BTreeSet;
use tsunagu_convert::coverage::Gap;
use tsunagu_convert::{ObjectRef, VolumeRef};
use tsunagu_effects::{
    Change, Destination, Effects, LossCause, LossKind, Reversal, Stop, Unobserved,
};
use tsunagu_model::cluster::Command;
use tsunagu_parser::observed::{Kind, Observation};
use tsunagu_parser::unnamed::is_unnamed;

impl Check<'_, '_> {
    pub(super) fn add_precautions(&mut self) {
        if self.plan.intent == Intent::FinishDeletion {
            return;
        }
        self.start_workloads_again();
        self.forestall_evictions();
        let unprotected = self.possible_effects();
        self.reclaim_volumes(&unprotected);
        self.keep_scaling_harmless(&unprotected);
        self.restore_pods();
        self.restore_claims();
        self.order_steps();
        self.await_driver(&unprotected);

        // A PV is retained even if a step above keeps its PVC, as that takes effect only later.
        let deleted = unprotected.persistent_losses();
        let deleted = Vec::from_iter(deleted.filter(|loss| loss.kind.is_deletion()));
        let notes = deleted.iter().flat_map(|loss| loss.assumptions());
        self.plan.notes.extend(notes);
        let retain = deleted
            .iter()
            .map(|it| Action::RetainVolume(it.volume.clone()));
        self.plan.prepend(retain);
        let is_retain = |step: &PlannedStep| matches!(step.action, Action::RetainVolume(_));
        self.plan.steps.sort_by_key(|step| !is_retain(step));

        let mut unobserved = self.effects().unobserved;
        if let Some(namespace) = unobserved.namespace.as_mut().filter(|it| it.is_empty()) {
            namespace.clone_from(&self.subject.namespace);
        }
        if unobserved != Unobserved::default() {
            let position = self.plan.steps.partition_point(is_retain);
            (self.plan.steps).insert(position, Action::Review(unobserved).into());
        }
    }

    fn start_workloads_again(&mut self) {
        for action in self.plan.actions() {
            if let Action::Scale(workload, 0) = action.inner() {
                let start = Action::ScaleBack(workload.object.clone());
                let has_command = *action.inner() == action;
                (self.plan).push(if has_command {
                    start
                } else {
                    start.without_command()
                });
            }
        }
    }

    /// Deletes the pods that hold a Terminating PVC on a failed node before that is restarted. They
    /// may be evicted at any time, and their PVs can be reserved only if they are sure to stop.
    fn forestall_evictions(&mut self) {
        for (position, action) in self.plan.actions().iter().enumerate().rev() {
            let Action::RestartNode(name) = action else {
                continue;
            };
            let node = self.input.nodes.get("", name);
            let claims = self.index.terminating_claims.iter();
            let users = claims.flat_map(|it| self.index.users_of(&ObjectRef::from_object(*it)));
            let users = users.filter(|pod| {
                pod.node_name() == Some(name)
                    && pod.meta.deletion_requested_at.is_none()
                    && node.is_some_and(|node| node.is_not_ready())
            });
            let pods = BTreeSet::from_iter(users.map(ObjectRef::from_object));
            let deletions = pods.into_iter().map(Action::DeletePod);
            let deletions = Vec::from_iter(deletions.filter(|it| !self.plan.has(it)));
            let steps = deletions.into_iter().map(PlannedStep::from);
            self.plan.steps.splice(position..position, steps);
        }
    }

    /// Starts with a look at a driver whose call is failing elsewhere, if the plan needs that call.
    /// A plan for a driver error has its own.
    fn await_driver(&mut self, effects: &Effects<'_>) {
        let mut steps = self.plan.steps.iter();
        if self.plan.rule.is_some()
            || self.plan.iter().any(Action::is_repair)
            || !steps.any(|step| step.instruction.is_main() && step.action.advice().is_none())
        {
            return;
        }
        let stopped = effects.stops.iter().map(|stop| &stop.pod);
        let mut own = Vec::from_iter(stopped.chain([self.subject]).cloned());
        own.extend(Vec::from_iter(
            own.iter().flat_map(|pod| self.index.claims_of(pod)),
        ));
        let claims = own
            .iter()
            .filter(|it| it.kind == Kind::Pvc)
            .filter_map(|it| it.find(&self.input.claims));
        let volumes = claims.filter_map(|claim| self.index.volume_of(claim));
        own.extend(Vec::from_iter(volumes.map(ObjectRef::from_object)));
        let step = effects.failing_calls.iter().find_map(|gap| match gap {
            Gap::DriverFailing { driver, object, .. } if own.iter().all(|it| it.kind.format_object(&it.name) != *object) => {
                let instruction = localized!(
                    "この対処に必要な {driver} の操作が、{object} で失敗しています。ほかのボリュームにも影響するエラーであれば、先に解消します。",
                    "This fix needs an operation of {driver} that is failing for {object}. If that error can affect other volumes, fix it first."
                );
                Some(PlannedStep::supporting(instruction, Advice::new(ManualStep::RepairDriver)))
            }
            _ => None,
        });
        self.plan.steps.splice(..0, step);
    }

    /// Returns its earlier data to each PVC that would get an empty volume, such as that of a
    /// replica that does not exist yet.
    fn reclaim_volumes(&mut self, effects: &Effects<'_>) {
        let stranded = effects.losses.iter().filter(|loss| {
            (loss.cause, loss.kind.is_deletion()) == (LossCause::Released, false)
                && !self.plan.abandoned.contains(&loss.volume.name)
        });
        let claims = stranded.map(|loss| &loss.volume.claim);
        let steps = claims.filter_map(|claim| reclaim(self.index, &claim.namespace, &claim.name));
        self.plan.prepend(Vec::from_iter(steps));
    }

    /// Keeps a StatefulSet that is scaled down from deleting its PVCs, including those that the
    /// input does not show, and keeps an autoscaler from undoing the change.
    fn keep_scaling_harmless(&mut self, possible: &Effects<'_>) {
        let certain = self.effects();
        let is_warranted = |set: &&ObjectRef| {
            let observed = set.find(&self.input.stateful_sets);
            set.kind == Kind::StatefulSet
                && (certain.unretained_sets.contains(set)
                    || observed.is_some_and(|set| set.when_scaled.is_some()))
        };
        let sets = possible.unretained_sets.iter().filter(is_warranted);
        let autoscalers = certain.reversals.iter().filter_map(|it| match it {
            Reversal::Autoscaler {
                autoscaler,
                requested: requested @ 1..,
                ..
            } => Some(Action::PinAutoscaler(autoscaler.clone(), *requested)),
            _ => None,
        });
        let steps = Vec::from_iter(sets.cloned().map(Action::RetainClaims).chain(autoscalers));
        self.plan.prepend(steps);
    }

    /// Recreates the pods without a controller that use a PVC and disappear as a side effect.
    fn restore_pods(&mut self) {
        let own_claims = self.index.claims_of(self.subject);
        for Stop { pod, observed, .. } in self.effects().stops {
            let Some(observed) = observed.filter(|pod| !pod.is_finished()) else {
                continue;
            };
            let claims = self.index.claims_of(&pod);
            let node = (observed.node_name()).and_then(|name| self.input.nodes.get("", name));
            // A Terminating pod on an unreachable node was evicted, and any other was deleted on
            // purpose. An evicted pod is not recreated if it would compete with the diagnosed one.
            let is_evicted = node.is_some_and(|node| node.is_not_ready());
            let is_subject = pod.name == self.subject.name;
            let is_wanted = match is_evicted {
                true => is_subject || !claims.iter().any(|claim| own_claims.contains(claim)),
                false => observed.meta.deletion_requested_at.is_none(),
            };
            // If the owner is unknown, the step says that a controller may recreate the pod.
            let is_bare = match observed.owner.value() {
                Some(owner) => owner.is_none(),
                None => !is_evicted && !is_unnamed(&pod.name) && infer_owner(&pod.name).is_none(),
            };
            let is_saved = |action: &Action| matches!(action.inner(), Action::Save(it) | Action::Create(it) if *it.object() == pod);
            if is_bare
                && is_wanted
                && (is_subject || !claims.is_empty())
                && !self.plan.iter().any(is_saved)
            {
                self.plan.recreate(Manifest::Pod(pod, PodEdit::Reschedule));
            }
        }
    }

    /// Binds the PV of each PVC that is deleted as a side effect, and still needed, to a new PVC.
    fn restore_claims(&mut self) {
        let (changes, effects) = (self.changes(), self.effects());
        let rebound = effects
            .bindings
            .iter()
            .filter(|it| !matches!(it.after, Destination::Volume(_)));
        let mut volumes =
            Vec::from_iter(rebound.filter_map(|it| Some((it.before.as_ref()?, Some(it)))));
        // A PVC is restored also for a running pod that is not replaced, as the user may restore it.
        let deleted = effects
            .persistent_losses()
            .filter(|it| it.kind == LossKind::Deleted);
        for volume in deleted.map(|it| &it.volume).chain(&effects.released) {
            let is_user = |it: &Stop<'_>| {
                it.is_running && self.index.claims_of(&it.pod).contains(&volume.claim)
            };
            if effects.stops.iter().any(is_user)
                && effects.bindings.iter().all(|it| it.claim != volume.claim)
            {
                volumes.push((volume, None));
            }
        }
        volumes.retain(|(volume, _)| !changes.contains(&Change::Delete(volume.claim.clone())));
        for (volume, binding) in volumes {
            let claim = &volume.claim;
            let manifest = Manifest::Claim(claim.clone(), ClaimEdit::Rebind);
            let is_missing = binding.is_none_or(|it| it.after == Destination::Missing);
            if !self.can_rebind(volume, is_missing.then(|| Action::Create(manifest.clone()))) {
                continue;
            }
            self.plan.prepend([Action::ReserveVolume(volume.clone())]);
            self.stop_users(&effects, claim);
            if is_missing {
                self.plan.recreate(manifest);
                continue;
            }
            if binding.is_some_and(|it| it.is_template_assumed) {
                let (name, file) = (
                    claim.name_from(&self.subject.namespace),
                    script::file(claim),
                );
                self.plan.prepend([Action::Save(manifest)]);
                self.plan.risks.push(RiskKind::SideEffect.risk(localized!(
                    "StatefulSet が PVC {name} を再作成しない場合は、{file} から作成してください。",
                    "If no StatefulSet recreates PVC {name}, create it from {file}."
                )));
            }
            self.plan.push(Action::AwaitClaim(claim.clone()));
        }
    }

    /// Returns whether the next PVC would bind to its PV if that were reserved.
    fn can_rebind(&self, volume: &VolumeRef, create: Option<Action>) -> bool {
        let mut changes = self.changes();
        changes.push(Change::Reserve(volume.clone()));
        changes.extend(create.iter().flat_map(Action::changes));
        let mut bindings = Effects::of(self.index, &changes).bindings.into_iter();
        bindings.any(|it| it.claim == volume.claim && matches!(it.after, Destination::Volume(_)))
    }

    /// Deletes the pods that use a reserved PVC if only a rollout would replace them. No rollout
    /// happens if the new template equals theirs, which would leave the PVC in the Lost phase.
    fn stop_users(&mut self, effects: &Effects<'_>, claim: &ObjectRef) {
        for stop in effects.stops.iter().filter(|stop| stop.is_running) {
            let delete = Action::DeletePod(stop.pod.clone());
            let mut rollouts = self
                .plan
                .iter()
                .filter_map(|it| it.inner().rollout_target());
            if rollouts.any(|workload| Some(workload) == stop.workload.as_ref())
                && self.index.claims_of(&stop.pod).contains(claim)
                && !self.plan.has(&delete)
            {
                drop(rollouts);
                self.plan.push(delete);
            }
        }
    }

    /// Moves the steps that save a manifest ahead of the first step that deletes or stops anything,
    /// and tests each saved pod. A rejected copy then stops the fix while everything is intact.
    fn order_steps(&mut self) {
        let plan = &mut self.plan;
        let is_change = |action: &Action| {
            action.is_destructive() || action.affects_whole_node() || action.is_repair()
        };
        let first_change = plan.iter().take_while(|action| !is_change(action)).count();
        let reserves = plan.iter().any(|it| matches!(it, Action::ReserveVolume(_)));
        plan.steps[first_change..].sort_by_key(|step| match step.action.inner() {
            Action::Save(_) if step.action.inner() == &step.action => 0,
            // The scheduler rejects a pod whose PVC is still missing.
            Action::Create(Manifest::Pod(..)) if reserves => 2,
            Action::ScaleBack(_) => 3,
            _ => 1,
        });
        for index in (0..plan.steps.len()).rev() {
            if let Action::Save(Manifest::Pod(pod, _)) = &plan.steps[index].action
                && plan.iter().any(|action| action.recreates(pod))
            {
                let validate = PlannedStep {
                    instruction: Instruction::Preparation,
                    ..Action::Validate(pod.clone()).into()
                };
                plan.steps.insert(index + 1, validate);
            }
        }
        // Raise quotas first, so that they cannot block a later step. The simulation represents
        // raising a quota as deleting it.
        plan.steps.sort_by_key(|step| {
            !matches!(step.action.manual_effect(), Some(Command::DeleteQuota(..)))
        });
    }
}
