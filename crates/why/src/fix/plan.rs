//! A fix that has not been simulated yet.

use super::script::{Instruction, PlannedStep};
use crate::diagnostic::action::{Action, Manifest};
use crate::diagnostic::{Risk, RiskKind};
use tsunagu_catalog::Rule;
use tsunagu_i18n::Text;

/// How a plan is intended to treat existing data.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Intent {
    KeepData,
    /// Switches to another volume. The old PV is still retained.
    AbandonVolume,
    /// Completes a deletion that was already requested, without protective steps.
    FinishDeletion,
}

/// The steps of a fix, before or after the protective ones are added.
#[derive(Clone)]
pub(super) struct Plan {
    pub(super) steps: Vec<PlannedStep>,
    /// The risks of the plan as a whole. They are shown at its first step that is not a precaution.
    pub(super) risks: Vec<Risk<Text>>,
    /// Remarks that are not needed to carry out the steps.
    pub(super) notes: Vec<Text>,
    pub(super) intent: Intent,
    /// Whether the problem comes back after the plan, at the next rollout.
    pub(super) is_temporary: bool,
    /// The catalog rule whose fix is the first main step.
    pub(super) rule: Option<&'static Rule>,
    /// The PVs to which a recreated PVC did not bind again in an earlier simulation of this plan.
    pub(super) cannot_rebind: Vec<String>,
}

impl Plan {
    /// Creates a plan for one cause. `description` becomes the instruction of its main step: the
    /// first one that does more than prepare another, or else the last.
    pub(super) fn new(description: Text, actions: impl IntoIterator<Item = Action>) -> Plan {
        let mut plan = Plan::from_actions(actions);
        let steps = &mut plan.steps;
        let is_preparation = |step: &&mut PlannedStep| {
            let action = step.action.inner();
            action.is_precaution()
                || matches!(
                    action,
                    Action::DeletePod(_) | Action::DeleteClaim(_) | Action::Cordon(_)
                )
        };
        let last = steps.len().saturating_sub(1);
        let main = steps
            .iter_mut()
            .take_while(is_preparation)
            .count()
            .min(last);
        if let Some(step) = steps.get_mut(main) {
            step.instruction = Instruction::Main(description);
        }
        for step in &mut steps[..main] {
            step.instruction = Instruction::Preparation;
        }
        plan
    }

    /// Creates a plan whose steps have their standard sentences.
    pub(super) fn from_actions(actions: impl IntoIterator<Item = Action>) -> Plan {
        Plan {
            steps: actions.into_iter().map(PlannedStep::from).collect(),
            risks: Vec::new(),
            notes: Vec::new(),
            intent: Intent::KeepData,
            is_temporary: false,
            rule: None,
            cannot_rebind: Vec::new(),
        }
    }

    /// Returns the actions of all steps, in order.
    pub(super) fn actions(&self) -> Vec<Action> {
        self.iter().cloned().collect()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &Action> + Clone {
        self.steps.iter().map(|step| &step.action)
    }

    /// Inserts steps at the start.
    pub(super) fn prepend(&mut self, actions: impl IntoIterator<Item = Action>) {
        let steps = actions.into_iter().map(PlannedStep::from);
        self.steps.splice(..0, steps);
    }

    pub(super) fn push(&mut self, action: Action) {
        self.steps.push(action.into());
    }

    /// Saves a manifest before the other steps, and creates it after them.
    pub(super) fn recreate(&mut self, manifest: Manifest) {
        self.prepend([Action::Save(manifest.clone())]);
        self.push(Action::Create(manifest));
    }

    /// Rewrites the instruction of the first main step.
    pub(super) fn reword(mut self, change: impl FnOnce(Text) -> Text) -> Plan {
        let mut instructions = self.steps.iter_mut().map(|step| &mut step.instruction);
        if let Some(Instruction::Main(text)) = instructions.find(|text| text.is_main()) {
            *text = change(std::mem::take(text));
        }
        self
    }

    /// Adds a precondition or side effect to the first main step.
    pub(super) fn warn(&mut self, warning: Text) {
        self.warn_about(RiskKind::SideEffect, [warning]);
    }

    /// Adds risks to the first main step.
    pub(super) fn warn_about(&mut self, kind: RiskKind, warnings: impl IntoIterator<Item = Text>) {
        if let Some(step) = self
            .steps
            .iter_mut()
            .find(|step| step.instruction.is_main())
        {
            let risks = warnings.into_iter().map(|message| Risk { kind, message });
            step.risks.extend(risks);
        }
    }

    /// Combines two plans into one that runs `next` afterwards.
    pub(super) fn then(mut self, mut next: Plan) -> Plan {
        let risk = next.rule.and_then(|rule| rule.risk.as_ref());
        next.warn_about(RiskKind::SideEffect, risk.cloned());
        self.steps.extend(next.steps);
        self.risks.extend(next.risks);
        self.notes.extend(next.notes);
        Plan {
            intent: self.intent.max(next.intent),
            ..self
        }
    }

    /// Returns whether this plan does everything that `other` does.
    pub(super) fn includes(&self, other: &Plan) -> bool {
        // Ignore the pod deletions that follow a template change. Which pods have to be deleted
        // depends on the earlier steps, so they can differ between equivalent plans.
        let is_before_rollout = |action: &&Action| action.rollout_target().is_none();
        let after = other
            .iter()
            .skip_while(is_before_rollout)
            .filter(|action| !matches!(action, Action::DeletePod(_)));
        let mut required = other.iter().take_while(is_before_rollout).chain(after);
        self.intent >= other.intent && required.all(|action| self.iter().any(|own| own == action))
    }

    /// Returns whether the plan has a step, with or without a command.
    pub(super) fn has(&self, action: &Action) -> bool {
        self.iter().any(|own| own.inner() == action)
    }

    /// Returns whether the plan reserves a PV for the next PVC of the same name.
    pub(super) fn reserves(&self, volume: &str) -> bool {
        self.iter()
            .any(|action| matches!(action, Action::ReserveVolume(pv) if pv.name == volume))
    }

    /// Leaves the steps that `is_selected` accepts to the user, without a command.
    pub(super) fn omit_commands(&mut self, is_selected: impl Fn(&Action) -> bool) {
        for step in &mut self.steps {
            if is_selected(&step.action) {
                step.action = step.action.clone().without_command();
            }
        }
    }

    pub(super) fn needs_fencing(&self) -> bool {
        self.iter().any(Action::needs_fencing)
    }
}
