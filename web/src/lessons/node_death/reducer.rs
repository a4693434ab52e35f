//! The state of the lesson, its simulated outcome, and the suggested next click.

use std::rc::Rc;
use tsunagu_lessons::node_death::history::{self, OutageTrace, WaitReason};
use tsunagu_lessons::node_death::{GUESSES, LessonState};
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Outcome, Workload};
use tsunagu_model::time::{Millis, Pace};
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Sets the guess, the fix or a setting.
    Set(LessonState),
    /// Undoes the last change.
    Undo,
    /// Redoes the last undone change.
    Redo,
    /// Returns to the opening question.
    Reset,
}

/// The current state and its undo history.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Demo {
    /// The current state.
    pub(super) state: LessonState,
    /// The earlier states, oldest first.
    past: Vec<LessonState>,
    /// The undone states, newest first.
    future: Vec<LessonState>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        match action {
            Action::Set(state) => demo.set(state),
            Action::Reset => demo.set(LessonState::default()),
            Action::Undo => {
                if let Some(previous) = demo.past.pop() {
                    demo.future.push(demo.state);
                    demo.state = previous;
                }
            }
            Action::Redo => {
                if let Some(next) = demo.future.pop() {
                    demo.past.push(demo.state);
                    demo.state = next;
                }
            }
        }
        Rc::new(demo)
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn from_permalink(body: &str) -> Demo {
        Demo {
            state: LessonState::parse_permalink(body).unwrap_or_default(),
            ..Demo::default()
        }
    }

    /// Returns the number of steps taken so far.
    #[must_use]
    pub(super) fn steps(&self) -> usize {
        self.past.len()
    }

    /// Replaces the state and records the old one for undo.
    fn set(&mut self, next: LessonState) {
        if next == self.state {
            return;
        }

        // Consecutive slider movements count as a single undo step.
        let without_delay = |state: &LessonState| LessonState {
            outage: Outage {
                fix_delay: Millis::ZERO,
                ..state.outage
            },
            ..*state
        };
        let differs_only_in_delay =
            |other: &LessonState| without_delay(other) == without_delay(&self.state);
        let is_dragging =
            differs_only_in_delay(&next) && self.past.last().is_some_and(differs_only_in_delay);
        if !is_dragging {
            self.past.push(self.state);
        }
        self.future.clear();
        self.state = next;
    }
}

/// The outcome of one fix.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct FixOutcome {
    /// The outcome for the selected kind of failure.
    pub(super) outcome: Outcome,
    /// The outcome if the node is only partitioned, and so is still running.
    pub(super) if_partitioned: Outcome,
}

/// The result of simulating an outage.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Simulation {
    /// The timelines to draw.
    pub(super) trace: OutageTrace,
    /// The outcome of each fix, in the order of [`Fix::ALL`].
    pub(super) fixes: [FixOutcome; Fix::ALL.len()],
    /// The name of the pod on node-a.
    pub(super) pod: String,
    /// The name to show for the replacement pod. For a Deployment, whose pods get new names, this
    /// is the name of the Deployment.
    pub(super) replacement: String,
    /// Whether the reader's guess is correct.
    pub(super) guess_is_correct: bool,
}

impl Simulation {
    /// Simulates the outage with every fix.
    #[must_use]
    pub(super) fn new(state: &LessonState) -> Simulation {
        let outage = state.outage;
        let fixes = Fix::ALL.map(|fix| {
            let partitioned = Outage {
                fix,
                failure: Failure::Network,
                ..outage
            };
            FixOutcome {
                outcome: Outage { fix, ..outage }.outcome(),
                if_partitioned: partitioned.outcome(),
            }
        });

        let world = outage.world(Pace::Typical);
        let pod = world
            .pods()
            .next()
            .map(|(_, pod)| pod.name.to_string())
            .unwrap_or_default();
        let replacement = match outage.workload {
            Workload::Deployment => world
                .workloads()
                .next()
                .map(|(_, workload)| workload.name().to_string()),
            Workload::StatefulSet | Workload::Pod => None,
        };

        let recovery = fixes[Fix::Wait as usize].outcome.recovery;
        let guess_is_correct = state.guess.is_some_and(|guess| {
            match (GUESSES[guess].map(Millis::minutes), recovery) {
                (None, None) => true,
                (Some(guess), Some((from, to))) => {
                    from <= guess + Millis::minutes(1) && guess <= to + Millis::minutes(1)
                }
                _ => false,
            }
        });
        Simulation {
            trace: history::trace_outage(&outage),
            fixes,
            replacement: replacement.unwrap_or_else(|| pod.clone()),
            pod,
            guess_is_correct,
        }
    }

    /// Returns the outcome of the selected fix.
    #[must_use]
    pub(super) fn outcome(&self, state: &LessonState) -> &Outcome {
        &self.fixes[state.outage.fix as usize].outcome
    }

    /// Returns the slug of the outcome: `ok`, the kind of damage, or the rule that blocks recovery.
    #[must_use]
    pub(super) fn outcome_slug(&self, state: &LessonState) -> &'static str {
        let outcome = self.outcome(state);
        match (
            outcome.damage,
            outcome.recovery,
            self.trace.wait_reasons.last(),
        ) {
            _ if state.guess.is_none() => "ok",
            (Some(damage), ..) => damage.as_str(),
            (None, None, Some((_, WaitReason::Blocked(rule)))) => rule.as_str(),
            (None, None, _) => "unmanaged",
            (None, Some(_), _) => "ok",
        }
    }

    /// Returns the suggested next click: first a force delete, then the out-of-service taint, then
    /// the same taint on a node that is still running.
    #[must_use]
    pub(super) fn suggestion(&self, state: &LessonState) -> Option<LessonState> {
        // Nothing is suggested until the reader has guessed.
        state.guess?;

        let outcome = self.outcome(state);
        let mut outage = state.outage;
        match (outage.fix, outage.failure) {
            _ if outage.workload == Workload::Pod => outage.workload = Workload::StatefulSet,
            (Fix::Wait, _) if outcome.recovery.is_some() => return None,
            (Fix::Wait, _) => outage.fix = Fix::ForceDelete,
            (Fix::Repair, _) => return None,
            _ if outcome.damage.is_some() || outcome.writers > 1 => outage.fix = Fix::Repair,
            (Fix::Taint, Failure::Power) => outage.failure = Failure::Network,
            _ => outage.fix = Fix::Taint,
        }
        Some(LessonState { outage, ..*state })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lessons::terminal;
    use tsunagu_diagnose::Cause;
    use tsunagu_model::cluster::examples::Failure::{Network, Power};
    use tsunagu_model::cluster::examples::Fix::{ForceDelete, Wait};
    use tsunagu_model::cluster::examples::Workload::{self, Deployment, Pod, StatefulSet};

    fn new_state(workload: Workload, failure: Failure, fix: Fix, guess: usize) -> LessonState {
        LessonState {
            outage: Outage::new(workload, failure, fix),
            guess: Some(guess),
        }
    }

    fn with_shared_volume(state: LessonState) -> LessonState {
        LessonState {
            outage: Outage {
                shared: true,
                ..state.outage
            },
            ..state
        }
    }

    /// Follows the suggested clicks and returns the outcome of each.
    fn follow(mut state: LessonState) -> Vec<&'static str> {
        let mut slugs = vec![Simulation::new(&state).outcome_slug(&state)];
        while let Some(next) = Simulation::new(&state).suggestion(&state) {
            state = next;
            slugs.push(Simulation::new(&state).outcome_slug(&state));
            assert_eq!(
                terminal::cause(&state.permalink()),
                Some(Cause::NodeUnreachable)
            );
            assert!(slugs.len() < 10, "the suggestions loop: {slugs:?}");
        }
        slugs
    }

    #[test]
    fn suggested_clicks_lead_through_two_writers_to_a_repair() {
        assert_eq!(
            follow(new_state(StatefulSet, Power, Wait, 2)),
            [
                "termination-unconfirmed",
                "ok",
                "ok",
                "concurrent-writers",
                "ok"
            ]
        );
        assert_eq!(
            follow(new_state(Deployment, Network, Wait, 2)),
            ["termination-unconfirmed", "concurrent-writers", "ok"]
        );
        assert_eq!(
            follow(new_state(Pod, Network, ForceDelete, 2))[0],
            "detached-while-mounted"
        );
    }

    #[test]
    fn only_six_minutes_and_never_can_be_correct() {
        let correct = |state: LessonState| Simulation::new(&state).guess_is_correct;
        assert!(correct(new_state(StatefulSet, Power, Wait, 3)));
        assert!(correct(new_state(Deployment, Power, Wait, 3)));
        assert!(correct(with_shared_volume(new_state(
            Deployment, Power, Wait, 1
        ))));
        assert!(!correct(new_state(StatefulSet, Power, Wait, 2)));
        assert!(!correct(with_shared_volume(new_state(
            Deployment, Power, Wait, 3
        ))));
        assert!(!correct(new_state(Pod, Power, Wait, 0)));
    }

    #[test]
    fn dragging_the_slider_is_one_undo_step() {
        let fix_at = |minute| {
            let state = new_state(StatefulSet, Power, ForceDelete, 3);
            LessonState {
                outage: Outage {
                    fix_delay: Millis::minutes(minute),
                    ..state.outage
                },
                ..state
            }
        };
        let mut demo = Rc::new(Demo::default());
        for state in [10, 9, 8, 2].map(fix_at) {
            demo = demo.reduce(Action::Set(state));
        }
        assert_eq!((demo.steps(), demo.state), (2, fix_at(2)));
        let demo = demo.reduce(Action::Undo);
        assert_eq!(demo.state, fix_at(10));
        assert_eq!(demo.reduce(Action::Redo).state, fix_at(2));
    }
}
