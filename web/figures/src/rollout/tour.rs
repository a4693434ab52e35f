//! The guided tour: its goals, and the suggested click toward the next goal.

use super::reducer::{Action, Demo};
use tsunagu_lessons::rollout::text::Hint;
use tsunagu_lessons::rollout::{Health, Setup, Target};

/// A frame that the tour leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Goal {
    setup: Setup,
    target: Target,
    key_frame: KeyFrame,
}

/// Selects a frame of an update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum KeyFrame {
    /// The final frame.
    End,
    /// The first frame in which both pods can write.
    TwoWriters,
    /// The first frame with a Multi-Attach error.
    MultiAttach,
}

impl Goal {
    /// All goals, in the order of the tour.
    pub(super) const ALL: [Goal; 7] = [
        Goal::new(Setup::Default, Target::SameNode, KeyFrame::End),
        Goal::new(Setup::Default, Target::SameNode, KeyFrame::TwoWriters),
        Goal::new(Setup::Default, Target::OtherNode, KeyFrame::End),
        Goal::new(Setup::Recreate, Target::OtherNode, KeyFrame::End),
        Goal::new(Setup::NoSurge, Target::OtherNode, KeyFrame::End),
        Goal::new(Setup::NoSurge, Target::OtherNode, KeyFrame::MultiAttach),
        Goal::new(Setup::ReadWriteMany, Target::OtherNode, KeyFrame::End),
    ];

    const fn new(setup: Setup, target: Target, key_frame: KeyFrame) -> Goal {
        Goal {
            setup,
            target,
            key_frame,
        }
    }

    /// Returns whether this goal shows a fix for the deadlock.
    pub(super) fn is_fix(&self) -> bool {
        self.setup != Setup::Default
    }

    /// Returns the next action toward this goal, or `None` if it has been reached.
    pub(super) fn next_action(self, demo: &Demo) -> Option<(Action, Hint)> {
        let state = demo.state();
        if state.scenario.setup != self.setup {
            let hint = match self.setup {
                Setup::Default => Hint::Default,
                Setup::Recreate => Hint::Recreate,
                Setup::NoSurge => Hint::NoSurge,
                Setup::ReadWriteMany => Hint::ReadWriteMany,
            };
            return Some((Action::Choose(self.setup), hint));
        }

        let node_hint = match self.target {
            Target::SameNode => Hint::SameNode,
            Target::OtherNode => Hint::OtherNode,
        };
        if state.scenario.target != Some(self.target) {
            return Some((Action::Schedule(self.target), node_hint));
        }

        let mut frames = demo.run.frames().iter();
        let (index, hint) = match self.key_frame {
            KeyFrame::End => (frames.len() - 1, node_hint),
            KeyFrame::TwoWriters => (
                frames.position(|frame| frame.health == Health::TwoWriters)?,
                Hint::Overlap,
            ),
            KeyFrame::MultiAttach => (
                frames.position(|frame| frame.multi_attach.is_some())?,
                Hint::Transient,
            ),
        };
        (state.frame != index).then_some((Action::Seek(index), hint))
    }
}

/// Returns the suggested action and its hint, or `None` once the reader has reached every goal.
pub(super) fn suggest(demo: &Demo) -> Option<(Action, Hint)> {
    demo.remaining_goals.first()?.next_action(demo)
}

#[cfg(any(test, feature = "testing"))]
pub(super) mod testing {
    use super::*;
    use std::rc::Rc;
    use yew::Reducible;

    /// Follows the suggestions until the tour ends, and returns the state after each click.
    pub(super) fn follow(mut demo: Rc<Demo>) -> Vec<Rc<Demo>> {
        let mut states = Vec::new();
        while let Some((action, _)) = suggest(&demo) {
            demo = demo.reduce(action);
            states.push(demo.clone());
            assert!(states.len() < 20, "the tour loops at {:?}", demo.state());
        }
        states
    }

    /// Follows the guided tour from the initial state.
    #[cfg(feature = "testing")]
    #[must_use]
    pub fn tour_steps() -> Vec<crate::TourStep> {
        let steps = follow(Rc::new(Demo::from_permalink(""))).into_iter();
        steps
            .map(|demo| crate::TourStep {
                code: demo.state().permalink(),
                outcome: demo.frame().outcome(),
            })
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::testing::follow;
    use super::*;
    use crate::figure::HistoryAction;
    use std::rc::Rc;
    use tsunagu_lessons::rollout::ObjectNames;
    use yew::Reducible;

    #[test]
    fn tour_takes_one_click_for_each_goal() {
        let states = follow(Rc::new(Demo::from_permalink("")));
        assert_eq!(states.len(), Goal::ALL.len());
    }

    #[test]
    fn reset_repeats_a_tour_that_covers_only_the_fixes() {
        let start = Rc::new(Demo::from_deadlock(ObjectNames::default()));
        let finished = follow(start.clone())
            .pop()
            .expect("the tour should have steps");
        let restarted = finished.reduce(Action::History(HistoryAction::Reset));
        assert_eq!(restarted.remaining_goals, start.remaining_goals);
    }

    #[test]
    fn tour_ends_after_any_two_actions() {
        let actions: Vec<Action> = Setup::ALL
            .map(Action::Choose)
            .into_iter()
            .chain(Target::ALL.map(Action::Schedule))
            .chain([
                Action::Seek(0),
                Action::Seek(2),
                Action::History(HistoryAction::Undo),
                Action::History(HistoryAction::Reset),
            ])
            .collect();
        let start = Rc::new(Demo::from_permalink(""));
        for &first in &actions {
            for &second in &actions {
                follow(start.clone().reduce(first).reduce(second));
            }
        }
    }
}
