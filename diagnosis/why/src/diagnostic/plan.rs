//! A proposed fix. It cannot be shown before `fix::safety` has turned it into a `Fix`.

use super::action::{Action, Advice, Manifest};
use super::{ManualStep, Risk, RiskKind};
use tsunagu_catalog::Rule;
use tsunagu_convert::ObjectRef;
use tsunagu_effects::{Change, MissingData};
use tsunagu_i18n::Text;

/// An action, and how to present it.
#[derive(Clone, Debug)]
pub(crate) struct PlannedStep {
    pub(crate) action: Action,
    pub(crate) instruction: Instruction,
    pub(crate) risks: Vec<Risk<Text>>,
}

/// The sentence of a step.
#[derive(Clone, Debug)]
pub(crate) enum Instruction {
    /// The standard sentence of the action, if it has one.
    Standard,
    /// The standard sentence if the action has a command. Otherwise the main step covers it.
    Preparation,
    /// The sentence that says how the plan addresses a cause.
    Main(Text),
    /// The sentence of a step that only supports that.
    Supporting(Text),
}

impl Instruction {
    pub(crate) fn is_main(&self) -> bool {
        matches!(self, Instruction::Main(_))
    }
}

impl PlannedStep {
    /// Creates a main step.
    pub(crate) fn main(instruction: Text, action: impl Into<Action>) -> PlannedStep {
        PlannedStep {
            instruction: Instruction::Main(instruction),
            ..action.into().into()
        }
    }

    /// Creates a step that does not itself address a cause.
    pub(crate) fn supporting(instruction: Text, action: impl Into<Action>) -> PlannedStep {
        PlannedStep {
            instruction: Instruction::Supporting(instruction),
            ..action.into().into()
        }
    }

    /// Creates a step that is simulated, but that the instruction of a main step covers.
    pub(crate) fn implied(action: Action) -> PlannedStep {
        PlannedStep {
            instruction: Instruction::Preparation,
            ..action.without_command().into()
        }
    }
}

impl From<Action> for PlannedStep {
    fn from(action: Action) -> PlannedStep {
        PlannedStep {
            action,
            instruction: Instruction::Standard,
            risks: Vec::new(),
        }
    }
}

/// How a plan is intended to treat existing data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Intent {
    KeepData,
    /// Switches to another volume. The old PV is still retained.
    AbandonVolume,
    /// Completes a deletion that was already requested, without protective steps.
    FinishDeletion,
}

/// The steps of a fix, before or after the protective ones are added.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub(crate) steps: Vec<PlannedStep>,
    /// The risks of the plan as a whole. They are shown at its first step that is not a precaution.
    pub(crate) risks: Vec<Risk<Text>>,
    /// Remarks that are not needed to carry out the steps.
    pub(crate) notes: Vec<Text>,
    pub(crate) intent: Intent,
    /// Whether the problem comes back after the plan, at the next rollout.
    pub(crate) is_temporary: bool,
    /// See [`LocalizedFix::is_conditional`](super::LocalizedFix::is_conditional).
    pub(crate) is_conditional: bool,
    /// The catalog rule whose fix is the first main step.
    pub(crate) rule: Option<&'static Rule>,
    /// What the diagnosis has concluded about objects whose state the input does not show.
    pub(crate) premises: Vec<Change>,
    /// The missing data that a step asks about, and that therefore needs no caution.
    pub(crate) asked: Vec<MissingData>,
    /// Whether the cause is only likely, so that no command may change anything.
    pub(crate) is_tentative: bool,
    /// What the simulator has shown, if the plan was simulated.
    pub(crate) simulated: Option<Simulated>,
}

/// The results of simulating a plan.
#[derive(Clone, Debug, Default)]
pub(crate) struct Simulated {
    /// The changes that follow from the steps, such as the pods that a rollout stops.
    pub(crate) changes: Vec<Change>,
    /// The running pods whose replacements do not start.
    pub(crate) displaced: Vec<ObjectRef>,
    /// The earliest and latest time until recovery, in seconds.
    pub(crate) recovery_secs: Option<[u64; 2]>,
    /// The last instruction, if the workload may not recover.
    pub(crate) follow_up: Option<Text>,
}

impl Plan {
    /// Creates a plan for one cause. `description` becomes the instruction of its main step: the
    /// first one that does more than prepare another, or else the last.
    pub(crate) fn new(description: Text, actions: impl IntoIterator<Item = Action>) -> Plan {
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
    pub(crate) fn from_actions(actions: impl IntoIterator<Item = Action>) -> Plan {
        Plan {
            premises: Vec::new(),
            asked: Vec::new(),
            steps: actions.into_iter().map(PlannedStep::from).collect(),
            risks: Vec::new(),
            notes: Vec::new(),
            intent: Intent::KeepData,
            is_temporary: false,
            is_conditional: false,
            rule: None,
            is_tentative: false,
            simulated: None,
        }
    }

    /// Creates a plan of these steps.
    pub(crate) fn from_steps(steps: impl IntoIterator<Item = PlannedStep>) -> Plan {
        Plan {
            steps: steps.into_iter().collect(),
            ..Plan::from_actions([])
        }
    }

    /// Creates a plan of one manual step that does nothing to pods or storage.
    pub(crate) fn manual(kind: ManualStep, instruction: Text) -> Plan {
        Plan::from_steps([PlannedStep::main(instruction, Advice::new(kind))])
    }

    /// Returns the actions of all steps, in order.
    pub(crate) fn actions(&self) -> Vec<Action> {
        self.iter().cloned().collect()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Action> + Clone {
        self.steps.iter().map(|step| &step.action)
    }

    /// Inserts steps at the start.
    pub(crate) fn prepend(&mut self, actions: impl IntoIterator<Item = Action>) {
        let steps = actions.into_iter().map(PlannedStep::from);
        self.steps.splice(..0, steps);
    }

    pub(crate) fn push(&mut self, action: Action) {
        self.steps.push(action.into());
    }

    /// Saves a manifest before the other steps, and creates it after them.
    pub(crate) fn recreate(&mut self, manifest: Manifest) {
        self.prepend([Action::Save(manifest.clone())]);
        self.push(Action::Create(manifest));
    }

    /// Rewrites the instruction of the first main step.
    pub(crate) fn reword(mut self, change: impl FnOnce(Text) -> Text) -> Plan {
        let mut instructions = self.steps.iter_mut().map(|step| &mut step.instruction);
        if let Some(Instruction::Main(text)) = instructions.find(|text| text.is_main()) {
            *text = change(std::mem::take(text));
        }
        self
    }

    /// Adds a precondition or side effect to the first main step.
    pub(crate) fn warn(&mut self, warning: Text) {
        self.warn_about(RiskKind::SideEffect, [warning]);
    }

    /// Adds risks to the first main step.
    pub(crate) fn warn_about(&mut self, kind: RiskKind, warnings: impl IntoIterator<Item = Text>) {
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
    pub(crate) fn then(mut self, next: Plan) -> Plan {
        self.steps.extend(next.steps);
        self.risks.extend(next.risks);
        self.notes.extend(next.notes);
        Plan {
            intent: self.intent.max(next.intent),
            ..self
        }
    }

    /// Returns this plan with the steps of `first` before its own.
    pub(crate) fn after(mut self, first: Plan) -> Plan {
        self.steps.splice(..0, first.steps);
        self.risks.extend(first.risks);
        self
    }

    /// Returns whether this plan does everything that `other` does.
    pub(crate) fn includes(&self, other: &Plan) -> bool {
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
    pub(crate) fn has(&self, action: &Action) -> bool {
        self.iter().any(|own| own.inner() == action)
    }

    /// Removes each step that repeats an earlier one, as when two causes have a part of their fix
    /// in common.
    pub(crate) fn drop_repeated_steps(&mut self) {
        for index in (0..self.steps.len()).rev() {
            let action = &self.steps[index].action;
            let is_same = |earlier: &PlannedStep| match (&earlier.action, action) {
                // Each object has one file.
                (Action::Save(a), Action::Save(b)) | (Action::Create(a), Action::Create(b)) => {
                    a.object() == b.object()
                }
                (earlier, _) => earlier == action && !action.is_manual(),
            };
            if self.steps[..index].iter().any(is_same) {
                self.steps.remove(index);
            }
        }
    }

    /// Leaves the steps that `is_selected` accepts to the user, without a command.
    pub(crate) fn omit_commands(&mut self, is_selected: impl Fn(&Action) -> bool) {
        for step in &mut self.steps {
            if is_selected(&step.action) {
                step.action = step.action.clone().without_command();
            }
        }
    }

    /// Returns whether the user chooses one of several PVs.
    pub(crate) fn chooses_volume(&self) -> bool {
        self.iter()
            .any(|it| matches!(it, Action::AssignVolume(choices) if choices.len() > 1))
    }

    pub(crate) fn diagnoses_again(&self) -> bool {
        let mut advice = self.iter().filter_map(Action::advice);
        advice.any(|it| it.manual == Some(ManualStep::DiagnoseAgain))
    }

    pub(crate) fn needs_fencing(&self) -> bool {
        self.iter().any(Action::needs_fencing)
    }
}
