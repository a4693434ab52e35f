//! Adds the steps that prevent the losses of a plan.
//!
//! Keeping the data means that its pod gets it back, so a PV is both retained and reserved. The
//! PVCs and pods that no controller would recreate are saved first and recreated afterwards.

use super::Check;
use crate::diagnostic::action::{Action, Advice, ClaimEdit, Manifest, PodEdit};
use crate::diagnostic::plan::{Instruction, Intent, PlannedStep};
use crate::diagnostic::{ManualStep, RiskKind};
use crate::evidence::infer_owner;
use crate::fix::script;
use crate::text::localized;
use std::collections::BTreeSet;
use tsunagu_convert::coverage::Gap;
use tsunagu_convert::{ObjectRef, VolumeRef, workload_key};
use tsunagu_effects::{
    Binding, Change, Destination, Effects, Loss, LossCause, LossKind, Reversal, Stop, Unobserved,
};
use tsunagu_model::cluster::Command;
use tsunagu_model::volume::AccessMode;
use tsunagu_parser::observed::{Claim, FormatObject, Kind, Observation, Pod, text};
use tsunagu_parser::unnamed::is_unnamed;

/// The gRPC codes with which, by the CSI specification, a driver rejects one particular volume.
const VOLUME_ERRORS: [&str; 3] = [
    "code = NotFound",
    "code = InvalidArgument",
    "code = FailedPrecondition",
];

impl Check<'_, '_> {
    pub(super) fn add_precautions(&mut self) {
        if self.plan.intent == Intent::FinishDeletion {
            return;
        }
        self.start_workloads_again();
        self.forestall_evictions();
        let unprotected = self.possible_effects();
        self.keep_scaling_harmless(&unprotected);
        self.restore_pods();
        self.restore_claims();
        self.save_terminating_volumes();
        self.order_steps();
        self.await_driver(&unprotected);

        // A PV is retained even if a step above keeps its PVC, as that takes effect only later.
        let deleted = unprotected.persistent_losses();
        let deleted = Vec::from_iter(deleted.filter(|loss| loss.deletes_own_volume()));
        let notes = deleted.iter().flat_map(|loss| loss.assumptions());
        self.plan.notes.extend(notes);
        let retain = deleted
            .iter()
            .map(|it| Action::RetainVolume(it.volume.clone()));
        self.plan.prepend(retain);
        // A PV without a PVC can disappear as soon as it is retained, so it stays saved before that.
        let is_retain = |step: &PlannedStep| {
            matches!(
                step.action,
                Action::RetainVolume(_) | Action::Save(Manifest::Volume(_))
            )
        };
        self.plan.steps.sort_by_key(|step| !is_retain(step));

        let mut unobserved = self.effects().unobserved.clone();
        // An alternative is shown below a fix that has this step.
        unobserved.released = self.possible_effects().unobserved.released
            && !self.plan.is_conditional
            && self.plan.steps.iter().any(|it| it.instruction.is_main());
        if let Some(namespace) = unobserved.namespace.as_mut().filter(|it| it.is_empty()) {
            namespace.clone_from(&self.subject.namespace);
        }
        if unobserved != Unobserved::default() {
            let position = self.plan.steps.partition_point(is_retain);
            (self.plan.steps).insert(position, Action::Review(unobserved).into());
        }
        self.plan
            .steps
            .sort_by_key(|step| !step.action.is_condition());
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
        let own = Vec::from_iter(own.iter().map(|it| it.kind.format_object(&it.name)));
        let step = effects.failing_calls.iter().find_map(|gap| {
            let (driver, object, error) = match gap.clone() {
                Gap::DriverFailing {
                    driver,
                    object,
                    error,
                } => (driver, object, error),
                Gap::ControllerStopped { driver, object } => (driver, object, String::new()),
                _ => return None,
            };
            let is_about_volume = VOLUME_ERRORS.iter().any(|code| error.contains(code));
            (!is_about_volume && !own.contains(&object))
                .then_some(Action::CheckDriver { driver, object })
        });
        self.plan.prepend(step);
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
        for Stop { pod, observed, .. } in &self.effects().stops {
            let Some(observed) = observed.filter(|pod| !pod.is_finished()) else {
                continue;
            };
            let claims = self.index.claims_of(pod);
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
            let is_saved = |action: &Action| match action.inner() {
                Action::Save(it) | Action::Create(it) => it.object() == pod,
                _ => false,
            };
            if is_bare
                && is_wanted
                && (is_subject || !claims.is_empty())
                && !self.plan.iter().any(is_saved)
            {
                self.plan
                    .recreate(Manifest::Pod(pod.clone(), PodEdit::Reschedule));
            }
        }
    }

    /// Binds the PV of each PVC that is deleted as a side effect, and still needed, to a new PVC.
    fn restore_claims(&mut self) {
        let effects = self.effects();
        let claims = self.lost_claims(&effects);
        if claims.is_empty() {
            return;
        }
        let mut changes = self.changes();
        for (volume, binding) in &claims {
            changes.push(Change::Reserve((*volume).clone()));
            if binding.is_none_or(|it| it.after == Destination::Missing) {
                changes.extend(Action::Create(rebinding(volume)).changes());
            }
        }
        let reserved = self.effects_of(changes);
        let bindings = reserved.bindings.iter();
        let rebound = bindings.filter(|it| matches!(it.after, Destination::Volume(_)));
        let rebound = BTreeSet::from_iter(rebound.map(|it| &it.claim));
        let (claims, others): (Vec<_>, Vec<_>) = claims
            .into_iter()
            .partition(|(it, _)| rebound.contains(&it.claim));
        let others = others.iter().filter(|(_, binding)| binding.is_some());
        let mut misfits = others.filter_map(|(it, _)| self.input.volumes.get("", &it.name));
        if let Some(volume) = misfits.find(|volume| !volume.is_terminating()) {
            let name = &volume.meta.name;
            self.plan.risks.push(RiskKind::SideEffect.risk(localized!(
                "volumeClaimTemplates のサイズやモードが PV {name} に合いません。データを引き継ぐには、先に合わせて StatefulSet を再作成（--cascade=orphan）してください。",
                "PV {name} lacks the size or mode in volumeClaimTemplates. To keep using it, first recreate the StatefulSet (--cascade=orphan) with matching ones."
            )));
        }

        self.stop_users(&effects, claims.iter().map(|(volume, _)| &volume.claim));
        for (volume, binding) in claims {
            let claim = &volume.claim;
            let look = self
                .may_have_other_users(claim)
                .then(|| Action::FindUsers(claim.clone()));
            self.plan.prepend(
                look.into_iter()
                    .chain([Action::ReserveVolume(volume.clone())]),
            );
            if binding.is_none_or(|it| it.after == Destination::Missing) {
                self.plan.recreate(rebinding(volume));
                continue;
            }
            if binding.is_some_and(|it| it.is_template_assumed) {
                let (name, file) = (
                    claim.name_from(&self.subject.namespace),
                    script::file(claim),
                );
                self.plan.prepend([Action::Save(rebinding(volume))]);
                self.plan.risks.push(RiskKind::DataLoss.risk(localized!(
                    "StatefulSet の volumeClaimTemplates が PVC {name} より大きいサイズや別のモードを要求している場合、Pod は空のボリュームで起動します。先に比較してください。",
                    "The pod gets an empty volume if the StatefulSet's volumeClaimTemplates ask for a larger size or another mode than PVC {name}. Compare them first."
                )));
                self.plan.risks.push(RiskKind::SideEffect.risk(localized!(
                    "StatefulSet が PVC {name} を再作成しない場合は、{file} から作成してください。",
                    "If no StatefulSet recreates PVC {name}, create it from {file}."
                )));
            }
            self.plan.push(Action::AwaitClaim(claim.clone()));
        }
    }

    /// Returns the PVs whose PVCs go away as a side effect although they are needed, each with the
    /// binding of the next PVC, if something refers to that.
    fn lost_claims<'e>(
        &self,
        effects: &'e Effects<'_>,
    ) -> Vec<(&'e VolumeRef, Option<&'e Binding>)> {
        let bindings = effects.bindings.iter();
        let lost = bindings
            .clone()
            .filter(|it| !matches!(it.after, Destination::Volume(_)));
        let mut claims =
            Vec::from_iter(lost.filter_map(|it| Some((it.before.as_ref()?, Some(it)))));
        // A running pod that is not replaced keeps its PVC too, as the user may restore the pod.
        let running = effects.stops.iter().filter(|stop| stop.is_running);
        let mut used = BTreeSet::from_iter(running.flat_map(|it| self.index.claims_of(&it.pod)));
        for binding in bindings {
            used.remove(&binding.claim);
        }
        let deleted = effects
            .persistent_losses()
            .filter(|it| it.kind == LossKind::Deleted);
        let unbound = deleted.map(|it| &it.volume).chain(&effects.released);
        claims.extend(
            unbound
                .filter(|it| used.contains(&it.claim))
                .map(|it| (it, None)),
        );

        let changes = self.changes();
        let deleted = BTreeSet::from_iter(changes.iter().filter_map(|change| match change {
            Change::Delete(object) => Some(object),
            _ => None,
        }));
        claims.retain(|(volume, _)| !deleted.contains(&volume.claim));
        claims
    }

    /// Deletes the pods that use reserved PVCs, unless a step is sure to stop them. A rollout is
    /// not if the new template may equal theirs, or if the update strategy leaves them alone. Nor
    /// is a StatefulSet that may be scaled back before it gets to them. A PVC is Lost for as long as
    /// a pod keeps it after its PV is reserved.
    fn stop_users<'c>(
        &mut self,
        effects: &Effects<'_>,
        claims: impl Iterator<Item = &'c ObjectRef>,
    ) {
        let mut changes = Vec::from_iter(self.plan.iter().flat_map(Action::changes));
        let scales_back = changes.iter().any(|it| matches!(it, Change::ScaleBack(_)));
        let restarted = Vec::from_iter(changes.extract_if(.., |change| match change {
            Change::Scale(workload, _) => scales_back && workload.kind == Kind::StatefulSet,
            change => matches!(change, Change::Restart(_)),
        }));
        let is_rolled_out = |pod: &Pod| {
            let set = self.input.controller_of(pod);
            let mut workloads = restarted.iter().filter_map(Change::workload);
            pod.is_ready()
                && !scales_back
                && workloads.any(|it| {
                    Some(it.key()) == workload_key(pod)
                        && self
                            .input
                            .manifest(it.kind, &it.namespace, &it.name)
                            .is_some_and(|it| !it.paused)
                })
                && set.is_some_and(|it| !it.stateful.on_delete && it.stateful.partition == 0)
        };
        let pods = |effects: &Effects<'_>| {
            BTreeSet::from_iter(effects.stops.iter().map(|it| it.pod.clone()))
        };
        let mut uncertain = &pods(effects) - &pods(&self.effects_of(changes));
        let restart = self
            .plan
            .iter()
            .position(|it| it.changes().iter().any(|it| restarted.contains(it)));
        let mut position = restart.map_or(self.plan.steps.len(), |step| step + 1);
        for claim in claims {
            for user in self.index.users_of(claim) {
                let pod = ObjectRef::from_object(user);
                if uncertain.remove(&pod)
                    && !is_rolled_out(user)
                    && user.meta.deletion_requested_at.is_none()
                    && text(&user.node) != Some("")
                {
                    self.plan
                        .steps
                        .insert(position, Action::DeletePod(pod).into());
                    position += 1;
                }
            }
        }
    }

    /// Returns whether a PVC may have pods that the input does not show.
    fn may_have_other_users(&self, claim: &ObjectRef) -> bool {
        let mut pods = self.input.pods.in_namespace(&claim.namespace);
        let is_complete = self.input.lists(Kind::Pod) && pods.all(|pod| pod.claims.is_some());
        let claim = claim
            .find(&self.input.claims)
            .filter(|it| it.used_by.is_none());
        let is_shared =
            |it: &Claim| (it.modes.value()).is_none_or(|it| it.contains(AccessMode::ReadWriteMany));
        !is_complete && claim.is_some_and(is_shared)
    }

    /// Saves the PVs that disappear with their PVCs. Nothing else records where their storage is.
    fn save_terminating_volumes(&mut self) {
        let effects = self.possible_effects();
        let starts = |it: &Action| {
            it.changes()
                .iter()
                .any(|it| matches!(it, Change::ScaleBack(_)))
        };
        let is_gone =
            |it: &&Loss| (it.kind, it.cause) == (LossKind::Stranded, LossCause::TerminatingVolume);
        for loss in effects.persistent_losses().filter(is_gone) {
            let volume = ObjectRef::new(Kind::Pv, "", &loss.volume.name);
            let (claim, file) = (
                loss.volume.claim.name_from(&self.subject.namespace),
                script::file(&volume),
            );
            let instruction = localized!(
                "データが必要であれば、PV がなくなってから {file} で再作成し、それを spec.volumeName に指定した PVC {claim} を作成します。",
                "If you need the data, recreate the PV from {file} once it is gone, and then PVC {claim} with that PV as its spec.volumeName."
            );
            self.plan.prepend([Action::Save(Manifest::Volume(volume))]);
            let step = PlannedStep::supporting(instruction, Advice::new(ManualStep::Other));
            let position = self.plan.iter().take_while(|it| !starts(it)).count();
            self.plan.steps.insert(position, step);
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
        // A pod that is deleted before its template is corrected comes back with the wrong one.
        let is_deletion = |step: &PlannedStep| matches!(step.action, Action::DeletePod(_));
        if let Some(first) = plan.steps.iter().position(is_deletion) {
            plan.steps[first..].sort_by_key(|step| step.action.rollout_target().is_none());
        }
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

fn rebinding(volume: &VolumeRef) -> Manifest {
    Manifest::Claim(volume.claim.clone(), ClaimEdit::Rebind)
}
