//! The state of the figure: the reader's choices, and the simulated update that they lead to.

use super::tour::Goal;
use crate::figure::{ClickHistory, HistoryAction};
use std::rc::Rc;
use tsunagu_lessons::rollout::{Frame, LessonState, ObjectNames, Run, Scenario, Setup, Target};
use tsunagu_model::time::TimingCase;
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Runs the update with the new pod on this node.
    Schedule(Target),
    /// Changes the setup, and replays the update if there was one.
    Choose(Setup),
    /// Shows the frame with this index.
    Seek(usize),
    /// Moves through the history. A reset returns to the initial state.
    History(HistoryAction),
}

/// The states that the reader has visited, and the simulation of the current one.
#[derive(Clone, Debug)]
pub(super) struct Demo {
    /// The object names from the reader's own input, or `None` to use the lesson's example names.
    names: Option<ObjectNames>,
    /// The state before the first step.
    initial: LessonState,
    /// The state after each step.
    history: ClickHistory<LessonState>,
    /// The simulation of the current scenario.
    pub(super) run: Rc<Run>,
    /// Whether the last action replayed the update under another setup.
    pub(super) was_replayed: bool,
    /// The goals that the tour starts with.
    initial_goals: Vec<Goal>,
    /// The goals of the tour that the reader has not reached yet.
    pub(super) remaining_goals: Vec<Goal>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        let scenario = demo.state().scenario;
        match action {
            Action::Schedule(target) => demo.simulate(Scenario::new(scenario.setup, target)),
            Action::Choose(setup) => demo.simulate(Scenario { setup, ..scenario }),
            Action::Seek(frame) => demo.push_state(LessonState { scenario, frame }),
            Action::History(action) => demo.navigate(action),
        }
        demo.was_replayed = matches!(action, Action::Choose(_)) && scenario.target.is_some();
        demo.update_goals();
        Rc::new(demo)
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    pub(super) fn from_permalink(body: &str) -> Demo {
        let state = LessonState::parse_permalink(body).unwrap_or_default();
        let mut demo = Demo {
            names: None,
            initial: LessonState::default(),
            history: Vec::new().into(),
            run: Rc::new(state.scenario.simulate(TimingCase::Typical)),
            was_replayed: false,
            initial_goals: Goal::ALL.to_vec(),
            remaining_goals: Goal::ALL.to_vec(),
        };
        demo.push_state(state);
        demo.update_goals();
        demo
    }

    /// Starts in the deadlocked state, with the given object names. The tour covers only the fixes.
    pub(super) fn from_deadlock(names: ObjectNames) -> Demo {
        let scenario = Scenario::new(Setup::Default, Target::OtherNode);
        let run = scenario.simulate_with_names(names.clone(), TimingCase::Typical);
        let frame = run.frames().len() - 1;
        let fixes: Vec<Goal> = Goal::ALL.into_iter().filter(Goal::is_fix).collect();
        Demo {
            names: Some(names),
            initial: LessonState { scenario, frame },
            history: Vec::new().into(),
            run: Rc::new(run),
            was_replayed: false,
            initial_goals: fixes.clone(),
            remaining_goals: fixes,
        }
    }

    /// Returns the label of the volume: the reader's PVC if there is one, or else the PV.
    pub(super) fn volume_label(&self) -> &str {
        match &self.names {
            Some(names) => names.claim.as_str(),
            None => self.frame().volume_name(),
        }
    }

    /// Returns the current state.
    pub(super) fn state(&self) -> LessonState {
        self.history
            .applied()
            .last()
            .copied()
            .unwrap_or(self.initial)
    }

    /// Returns the frame that the picture shows.
    pub(super) fn frame(&self) -> &Frame {
        &self.run.frames()[self.state().frame]
    }

    /// Returns the number of steps that can be undone.
    pub(super) fn step_count(&self) -> usize {
        self.history.applied().len()
    }

    fn load_run(&mut self, scenario: Scenario) {
        let names = self.names.clone().unwrap_or_default();
        self.run = Rc::new(scenario.simulate_with_names(names, TimingCase::Typical));
    }

    /// Simulates a scenario and shows its final frame.
    fn simulate(&mut self, scenario: Scenario) {
        self.load_run(scenario);
        let frame = self.run.frames().len() - 1;
        self.push_state(LessonState { scenario, frame });
    }

    /// Records a step, unless it changes nothing or refers to a frame that is not in the run.
    fn push_state(&mut self, state: LessonState) {
        if state != self.state() && state.frame < self.run.frames().len() {
            self.history.push(state);
        }
    }

    /// Moves through the history, and simulates the resulting scenario. A reset restarts a finished
    /// tour.
    fn navigate(&mut self, action: HistoryAction) {
        self.history.navigate(action);
        if action == HistoryAction::Reset && self.remaining_goals.is_empty() {
            self.remaining_goals.clone_from(&self.initial_goals);
        }
        self.load_run(self.state().scenario);
    }

    /// Removes the goals that the current state has reached.
    fn update_goals(&mut self) {
        let mut goals = std::mem::take(&mut self.remaining_goals);
        goals.retain(|goal| goal.next_action(self).is_some());
        self.remaining_goals = goals;
    }
}
