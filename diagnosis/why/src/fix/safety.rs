//! The safety check that every fix passes.
//!
//! A [`Fix`] is the only thing that can be shown as one, and only [`Fix::check`] makes it. That
//! takes the effects of a [`Plan`] from `tsunagu_effects`, lets [`precautions`] add the steps that
//! prevent its losses, and lets [`cautions`] announce those that remain.

mod cautions;
mod precautions;

use super::script::Script;
use crate::diagnostic::action::{Action, Advice};
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{LocalizedFix, ManualStep, Plan, Risk, RiskKind, Step};
use std::cell::RefCell;
use std::rc::Rc;
use tsunagu_convert::shell::cluster_warning;
use tsunagu_convert::{Index, ObjectRef, VolumeRef};
use tsunagu_effects::{Change, Data, Effects, Loss, LossCause, MissingData};
use tsunagu_i18n::{Lang, Text};
use tsunagu_parser::ObservedState;
use tsunagu_parser::unnamed::is_unnamed;

/// A fix that has passed the safety check, in both languages.
#[derive(Clone, Debug)]
pub(crate) struct Fix {
    steps: Vec<Step<Text>>,
    notes: Vec<Text>,
    /// The actions from which the steps are derived.
    actions: Vec<Action>,
    is_simulated: bool,
    is_conditional: bool,
    recovery_secs: Option<[u64; 2]>,
    losses: Vec<Loss>,
    deletes: Vec<String>,
    strands: Vec<String>,
    missing_data: Vec<MissingData>,
    interrupts_pods: bool,
}

/// A plan that is being checked.
struct Check<'a, 's> {
    index: &'a Index<'s>,
    input: &'s ObservedState,
    /// The diagnosed object.
    subject: &'a ObjectRef,
    plan: Plan,
    /// The results of [`Check::effects_of`]. Most precautions leave the changes as they are, and a
    /// change to a node involves all of its pods.
    analyzed: RefCell<Vec<(Vec<Change>, Rc<Effects<'s>>)>>,
}

impl Fix {
    /// Turns a plan for the object `subject` into a fix.
    pub(crate) fn check(index: &Index<'_>, subject: &ObjectRef, plan: Plan) -> Fix {
        let mut check = Check {
            index,
            input: index.observed,
            subject,
            plan,
            analyzed: RefCell::default(),
        };
        check.add_precautions();
        let effects = check.possible_effects();
        check.add_cautions(&effects);

        let mut plan = check.plan;
        let actions = plan.actions();
        if plan.is_tentative {
            plan.omit_commands(|action| !action.is_review() && !action.is_manual());
        }
        let simulated = plan.simulated.as_ref();
        let follow_up = simulated.and_then(|it| it.follow_up.clone());
        plan.steps.extend(follow_up.map(diagnose_again));
        let mut steps = Script::new(index.observed, &subject.namespace).steps(&plan.steps);
        // Raising a quota is harmless if it only prepares the commands that follow.
        let has_commands = steps
            .iter()
            .any(|it| !it.is_precaution && it.command.is_some());
        let prepares =
            |step: &Step<Text>| has_commands && step.manual == Some(ManualStep::RaiseQuota);
        let first_change = steps
            .iter()
            .position(|it| !it.is_precaution && !prepares(it));
        let last = steps.len().saturating_sub(1);
        if let Some(step) = steps.get_mut(first_change.unwrap_or(last)) {
            step.risks.extend(plan.risks);
        }
        let mut notes = Vec::new();
        for note in plan.notes {
            if !notes.contains(&note) {
                notes.push(note);
            }
        }
        Fix {
            steps,
            notes,
            actions,
            is_simulated: simulated.is_some(),
            is_conditional: plan.is_conditional,
            recovery_secs: simulated.and_then(|it| it.recovery_secs),
            deletes: effects.deletes(),
            strands: effects.strands(),
            missing_data: effects.missing_data.clone(),
            interrupts_pods: effects.stops.iter().any(|stop| stop.is_running),
            losses: effects.losses.clone(),
        }
    }

    pub(crate) fn steps(&self) -> &[Step<Text>] {
        &self.steps
    }

    pub(super) fn actions(&self) -> &[Action] {
        &self.actions
    }

    pub(super) fn losses(&self) -> &[Loss] {
        &self.losses
    }

    pub(super) fn missing_data(&self) -> &[MissingData] {
        &self.missing_data
    }

    /// Returns whether a PV is deleted, or a pod loses the PV that it has.
    pub(super) fn loses_data(&self) -> bool {
        let is_gone = |it: &Loss| it.kind.is_deletion() || it.cause == LossCause::TerminatingVolume;
        self.losses.iter().any(|it| !it.is_ephemeral && is_gone(it))
            || (self.missing_data.iter()).any(|it| matches!(it.data, Data::Replaced(_)))
    }

    /// Returns whether a step is about the PV with this name, and its pod then gets it.
    pub(crate) fn binds(&self, volume: &str) -> bool {
        let mut volumes = self.actions.iter().filter_map(Action::volume);
        volumes.any(|it| it.name == volume) && !self.strands.contains(&format!("pv/{volume}"))
    }

    pub(super) fn show_as_alternative(&mut self) {
        self.is_conditional = true;
    }

    pub(super) fn interrupts_pods(&self) -> bool {
        self.interrupts_pods
    }

    pub(super) fn has_manual_work(&self) -> bool {
        self.steps.iter().any(|step| step.work().is_some())
    }

    pub(crate) fn localized(mut self, observed: &ObservedState, lang: Lang) -> LocalizedFix {
        if let Some((first, message)) = self.steps.first_mut().zip(cluster_warning(observed)) {
            first.risks.push(RiskKind::WrongTarget.risk(message));
        }
        let main = self.steps.iter().position(|step| step.is_main);
        let main = main.unwrap_or(self.steps.len().saturating_sub(1));
        let mut fix = LocalizedFix {
            commands: Vec::from_iter(self.steps.iter().flat_map(|step| step.command.clone())),
            recovery_secs: self.recovery_secs,
            notes: Vec::from_iter(self.notes.iter().map(|note| note.get(lang).into())),
            deletes: self.deletes,
            strands: self.strands,
            actions: self.actions,
            is_simulated: self.is_simulated,
            is_conditional: self.is_conditional,
            ..LocalizedFix::default()
        };
        for (index, mut step) in self.steps.into_iter().enumerate() {
            let mut instruction = Some(step.instruction.get(lang).to_owned());
            if index == main {
                fix.description = instruction.take().unwrap_or_default();
            }
            step.risks.sort_by_key(|risk| risk.kind);
            let risks = step.risks.into_iter().map(|risk| Risk {
                kind: risk.kind,
                message: risk.message.get(lang).into(),
            });
            fix.steps.push(Step {
                instruction,
                is_main: step.is_main,
                is_precaution: step.is_precaution,
                risks: risks.collect(),
                command: step.command,
                yaml: step.yaml,
                manual: step.manual,
            });
        }
        fix
    }
}

pub(crate) fn diagnose_again(instruction: Text) -> PlannedStep {
    PlannedStep::supporting(instruction, Advice::new(ManualStep::DiagnoseAgain))
}

impl<'s> Check<'_, 's> {
    fn changes(&self) -> Vec<Change> {
        let simulated = self.plan.simulated.iter().flat_map(|it| it.changes.clone());
        let own = self.plan.iter().flat_map(Action::changes);
        let unblock = Change::Unblock(self.subject.clone());
        let premises = self.plan.premises.iter().cloned();
        let mut changes = Vec::from_iter(own.chain(simulated).chain([unblock]).chain(premises));
        changes.sort_by_key(|change| !matches!(change, Change::AssumePending(_)));
        changes
    }

    /// Returns the effects of the plan as it stands.
    fn effects(&self) -> Rc<Effects<'s>> {
        self.effects_of(self.changes())
    }

    fn effects_of(&self, changes: Vec<Change>) -> Rc<Effects<'s>> {
        let mut analyzed = self.analyzed.borrow_mut();
        if let Some((_, effects)) = analyzed.iter().find(|(known, _)| *known == changes) {
            return effects.clone();
        }
        let effects = Rc::new(Effects::of(self.index, &changes));
        analyzed.push((changes, effects.clone()));
        effects
    }

    /// Like [`Check::effects`], if the user also does all that the instructions suggest. Of the
    /// further losses, only those that the input proves count: a warning on every such sentence
    /// would not be read.
    fn possible_effects(&self) -> Rc<Effects<'s>> {
        let certain = self.effects();
        let advice = self.plan.iter().filter_map(Action::advice);
        let possible = Vec::from_iter(advice.flat_map(|it| it.possible_changes.clone()));
        if possible.is_empty() {
            return certain;
        }
        let mut effects = self.effects_of([self.changes(), possible].concat());
        let is_known = |loss: &Loss| certain.losses.iter().any(|it| it.volume == loss.volume);
        let is_proven = |loss: &Loss| loss.is_certain() && !is_unnamed(&loss.volume.name);
        let counts = |loss: &Loss| is_proven(loss) || is_known(loss);
        if !effects.losses.iter().all(counts) {
            let effects = Rc::make_mut(&mut effects);
            effects.losses.retain(counts);
            let is_lost = |it: &VolumeRef| effects.losses.iter().any(|loss| loss.volume == *it);
            (effects.missing_data)
                .retain(|it| !matches!(&it.data, Data::Replaced(it) if !is_lost(it)));
        }
        effects
    }
}
