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
    pub(super) saved: LessonState,
    /// The earlier states, oldest first.
    past: Vec<LessonState>,
    /// The undone states, newest first.
    future: Vec<LessonState>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let Demo {
            saved,
            mut past,
            mut future,
        } = Rc::unwrap_or_clone(self);
        let next = match action {
            Action::Set(next) => next,
            Action::Reset => LessonState::default(),
            Action::Undo => {
                let Some(before) = past.pop() else {
                    return Rc::new(Demo {
                        saved,
                        past,
                        future,
                    });
                };
                future.push(saved);
                return Rc::new(Demo {
                    saved: before,
                    past,
                    future,
                });
            }
            Action::Redo => {
                let Some(after) = future.pop() else {
                    return Rc::new(Demo {
                        saved,
                        past,
                        future,
                    });
                };
                past.push(saved);
                return Rc::new(Demo {
                    saved: after,
                    past,
                    future,
                });
            }
        };
        // Consecutive slider movements count as a single undo step.
        let without_time = |state: &LessonState| LessonState {
            outage: Outage {
                fix_delay: Millis::ZERO,
                ..state.outage
            },
            ..*state
        };
        let slider_moved = next != saved
            && without_time(&next) == without_time(&saved)
            && past
                .last()
                .is_some_and(|last| without_time(last) == without_time(&saved));
        if next != saved && !slider_moved {
            past.push(saved);
        }
        if next != saved {
            future.clear();
        }
        Rc::new(Demo {
            saved: next,
            past,
            future,
        })
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn open(body: &str) -> Demo {
        Demo {
            saved: LessonState::parse_permalink(body).unwrap_or_default(),
            ..Demo::default()
        }
    }

    /// Returns the number of steps taken so far.
    #[must_use]
    pub(super) fn steps(&self) -> usize {
        self.past.len()
    }
}

/// The result of simulating an outage.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Simulation {
    /// The timelines to draw.
    pub(super) trace: OutageTrace,
    /// For each fix, its outcome and the outcome if the node were still running.
    pub(super) fixes: [[Outcome; 2]; Fix::ALL.len()],
    /// The name of the pod on node-a, and of what should run again. They differ for a Deployment,
    /// whose replacement pod gets a new name.
    pub(super) names: [String; 2],
    /// Whether the reader's guess is correct.
    pub(super) correct: bool,
}

impl Simulation {
    #[must_use]
    pub(super) fn new(saved: &LessonState) -> Simulation {
        let outage = saved.outage;
        let fixes = Fix::ALL.map(|fix| {
            let partitioned = Outage {
                fix,
                failure: Failure::Network,
                ..outage
            };
            [Outage { fix, ..outage }.outcome(), partitioned.outcome()]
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
        let recovery = fixes[Fix::Wait as usize][0].recovery;
        let correct = saved.guess.is_some_and(|guess| {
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
            names: [pod.clone(), replacement.unwrap_or(pod)],
            correct,
        }
    }

    /// Returns the outcome of the selected fix.
    #[must_use]
    pub(super) fn outcome(&self, saved: &LessonState) -> &Outcome {
        &self.fixes[saved.outage.fix as usize][0]
    }

    /// Returns the slug of the outcome: `ok`, the kind of damage, or the rule that blocks recovery.
    #[must_use]
    pub(super) fn slug(&self, saved: &LessonState) -> &'static str {
        let outcome = self.outcome(saved);
        match (
            outcome.damage,
            outcome.recovery,
            self.trace.wait_reasons.last(),
        ) {
            _ if saved.guess.is_none() => "ok",
            (Some(damage), ..) => damage.as_str(),
            (None, None, Some((_, WaitReason::Blocked(rule)))) => rule.as_str(),
            (None, None, _) => "unmanaged",
            (None, Some(_), _) => "ok",
        }
    }

    /// Returns the suggested next click: first the common reflex, then the better fix, then the
    /// same fix on a node that was still running.
    #[must_use]
    pub(super) fn next(&self, saved: &LessonState) -> Option<LessonState> {
        let outage = saved.outage;
        let next = |outage| Some(LessonState { outage, ..*saved });
        saved.guess?;
        match (outage.fix, outage.failure) {
            _ if outage.workload == Workload::Pod => next(Outage {
                workload: Workload::StatefulSet,
                ..outage
            }),
            (Fix::Wait, _) if self.outcome(saved).recovery.is_some() => None,
            (Fix::Wait, _) => next(Outage {
                fix: Fix::ForceDelete,
                ..outage
            }),
            (Fix::Repair, _) => None,
            _ if self.outcome(saved).damage.is_some() || self.outcome(saved).writers > 1 => {
                next(Outage {
                    fix: Fix::Repair,
                    ..outage
                })
            }
            (Fix::Taint, Failure::Power) => next(Outage {
                failure: Failure::Network,
                ..outage
            }),
            _ => next(Outage {
                fix: Fix::Taint,
                ..outage
            }),
        }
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

    fn state(workload: Workload, failure: Failure, fix: Fix, guess: usize) -> LessonState {
        LessonState {
            outage: Outage::new(workload, failure, fix),
            guess: Some(guess),
        }
    }

    fn shared(state: LessonState) -> LessonState {
        LessonState {
            outage: Outage {
                shared: true,
                ..state.outage
            },
            ..state
        }
    }

    /// Follows the suggested clicks and returns the outcome of each.
    fn follow(mut saved: LessonState) -> Vec<&'static str> {
        let mut slugs = vec![Simulation::new(&saved).slug(&saved)];
        while let Some(next) = Simulation::new(&saved).next(&saved) {
            saved = next;
            slugs.push(Simulation::new(&saved).slug(&saved));
            assert_eq!(
                terminal::cause(&saved.permalink()),
                Some(Cause::NodeUnreachable)
            );
            assert!(slugs.len() < 10, "the suggestions loop: {slugs:?}");
        }
        slugs
    }

    #[test]
    fn suggested_clicks_lead_through_two_writers_to_a_repair() {
        assert_eq!(
            follow(state(StatefulSet, Power, Wait, 2)),
            ["unconfirmed-end", "ok", "ok", "two-writers", "ok"]
        );
        assert_eq!(
            follow(state(Deployment, Network, Wait, 2)),
            ["unconfirmed-end", "two-writers", "ok"]
        );
        assert_eq!(follow(state(Pod, Network, ForceDelete, 2))[0], "cut");
    }

    #[test]
    fn only_six_minutes_and_never_can_be_correct() {
        let correct = |state: LessonState| Simulation::new(&state).correct;
        assert!(correct(state(StatefulSet, Power, Wait, 3)));
        assert!(correct(state(Deployment, Power, Wait, 3)));
        assert!(correct(shared(state(Deployment, Power, Wait, 1))));
        assert!(!correct(state(StatefulSet, Power, Wait, 2)));
        assert!(!correct(shared(state(Deployment, Power, Wait, 3))));
        assert!(!correct(state(Pod, Power, Wait, 0)));
    }

    #[test]
    fn dragging_the_slider_is_one_undo_step() {
        let at = |minute| {
            let saved = state(StatefulSet, Power, ForceDelete, 3);
            LessonState {
                outage: Outage {
                    fix_delay: Millis::minutes(minute),
                    ..saved.outage
                },
                ..saved
            }
        };
        let mut demo = Rc::new(Demo::default());
        for saved in [at(10), at(9), at(8), at(2)] {
            demo = demo.reduce(Action::Set(saved));
        }
        assert_eq!((demo.steps(), demo.saved), (2, at(2)));
        let demo = demo.reduce(Action::Undo);
        assert_eq!(demo.saved, at(10));
        assert_eq!(demo.reduce(Action::Redo).saved, at(2));
    }
}
