//! The state of the figure: the reader's guess, the selected outage and its simulation.

use super::tour::Goal;
use crate::figure::HistoryAction;
use std::rc::Rc;
use tsunagu_lessons::node_failure::simulation::Simulation;
use tsunagu_lessons::node_failure::{Guess, LessonState};
use tsunagu_model::cluster::examples::Outage;
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Answers the opening question.
    Guess(Guess),
    /// Selects the outage to simulate, which includes the fix and when it is applied.
    Select(Outage),
    /// Moves through the history. A reset returns to the opening question.
    History(HistoryAction),
}

/// The current state and its undo history.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// The current state.
    pub(super) state: LessonState,
    /// The simulation of the current outage.
    pub(super) simulation: Rc<Simulation>,
    /// The goals of the tour that the reader has not reached yet.
    pub(super) remaining_goals: Vec<Goal>,
    /// The earlier states, oldest first.
    past: Vec<LessonState>,
    /// The undone states. The last one is redone first.
    future: Vec<LessonState>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        let state = demo.state;
        match action {
            Action::Guess(guess) => demo.set(LessonState {
                guess: Some(guess),
                ..state
            }),
            Action::Select(outage) => demo.set(LessonState { outage, ..state }),
            Action::History(HistoryAction::Reset) => {
                demo.set(LessonState::default());
                demo.remaining_goals = Goal::ALL.to_vec();
            }
            Action::History(HistoryAction::Undo) => {
                if let Some(previous) = demo.past.pop() {
                    demo.future.push(state);
                    demo.state = previous;
                }
            }
            Action::History(HistoryAction::Redo) => {
                if let Some(next) = demo.future.pop() {
                    demo.past.push(state);
                    demo.state = next;
                }
            }
        }
        if demo.state.outage != state.outage {
            demo.simulation = Rc::new(Simulation::new(demo.state.outage));
            demo.update_goals();
        }
        Rc::new(demo)
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn from_permalink(body: &str) -> Demo {
        let state = LessonState::parse_permalink(body).unwrap_or_default();
        let mut demo = Demo {
            state,
            simulation: Rc::new(Simulation::new(state.outage)),
            remaining_goals: Goal::ALL.to_vec(),
            past: Vec::new(),
            future: Vec::new(),
        };
        demo.update_goals();
        demo
    }

    /// Returns the number of steps taken so far.
    #[must_use]
    pub(super) fn steps(&self) -> usize {
        self.past.len()
    }

    /// Returns the slug of the outcome, which is `ok` until the reader has guessed.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        match self.state.guess {
            Some(_) => self.simulation.outcome_slug(),
            None => "ok",
        }
    }

    fn update_goals(&mut self) {
        self.remaining_goals
            .retain(|goal| !goal.is_reached(self.simulation.selected()));
    }

    /// Replaces the state and records the old one for undo.
    fn set(&mut self, next: LessonState) {
        if next == self.state {
            return;
        }

        // Consecutive movements of the slider for `fix_delay` count as a single undo step.
        let differs_only_in_delay = |mut other: LessonState| {
            other.outage.fix_delay = self.state.outage.fix_delay;
            other == self.state
        };
        let is_dragging = differs_only_in_delay(next)
            && self.past.last().copied().is_some_and(differs_only_in_delay);
        if !is_dragging {
            self.past.push(self.state);
        }
        self.future.clear();
        self.state = next;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::node_failure::QUIZ;
    use tsunagu_model::cluster::examples::Fix;
    use tsunagu_model::time::Millis;

    #[test]
    fn dragging_the_slider_is_one_undo_step() {
        let fix_at = |minute| Outage {
            fix: Fix::ForceDelete,
            fix_delay: Millis::minutes(minute),
            ..QUIZ
        };
        let mut demo = Rc::new(Demo::from_permalink("")).reduce(Action::Guess(Guess::Never));
        for outage in [10, 9, 8, 2].map(fix_at) {
            demo = demo.reduce(Action::Select(outage));
        }
        assert_eq!((demo.steps(), demo.state.outage), (3, fix_at(2)));
        let demo = demo.reduce(Action::History(HistoryAction::Undo));
        assert_eq!(demo.state.outage, fix_at(10));
        assert_eq!(
            demo.reduce(Action::History(HistoryAction::Redo))
                .state
                .outage,
            fix_at(2)
        );
    }
}
