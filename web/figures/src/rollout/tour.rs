//! The guided tour: its goals, and the suggested click toward the next goal.

use super::{Click, Rollout};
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

    /// Returns the next click toward this goal, or `None` if it has been reached.
    pub(super) fn next_click(self, state: &Rollout) -> Option<(Click, Hint)> {
        let choices = state.choices;
        if choices.scenario.setup != self.setup {
            let hint = match self.setup {
                Setup::Default => Hint::Default,
                Setup::Recreate => Hint::Recreate,
                Setup::NoSurge => Hint::NoSurge,
                Setup::ReadWriteMany => Hint::ReadWriteMany,
            };
            return Some((Click::Choose(self.setup), hint));
        }

        let node_hint = match self.target {
            Target::SameNode => Hint::SameNode,
            Target::OtherNode => Hint::OtherNode,
        };
        if choices.scenario.target != Some(self.target) {
            return Some((Click::Schedule(self.target), node_hint));
        }

        let mut frames = state.run.frames().iter();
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
        (choices.frame != index).then_some((Click::Seek(index), hint))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::{Action, Demo, Tool};
    use tsunagu_lessons::rollout::{ObjectNames, Scenario};
    use yew::Reducible;

    fn opening() -> std::rc::Rc<Demo<Rollout>> {
        Demo::after(Rollout::new(None, Scenario::default()), [])
    }

    #[test]
    fn tour_takes_one_click_for_each_goal() {
        assert_eq!(opening().follow().len(), Goal::ALL.len());
    }

    #[test]
    fn reset_repeats_a_tour_that_covers_only_the_fixes() {
        let first = Demo::after(Rollout::deadlocked(ObjectNames::default()), []).follow();
        let restarted = first[first.len() - 1]
            .clone()
            .reduce(Action::Tool(Tool::Reset));
        assert_eq!((first.len(), restarted.follow().len()), (4, 4));
    }

    #[test]
    fn a_drag_is_one_undo_step_even_if_it_starts_in_place() {
        let steps = |frames: &[usize]| {
            let start = Rollout::deadlocked(ObjectNames::default());
            let clicks = frames.iter().copied().map(Click::Seek);
            Demo::after(start, clicks).steps()
        };
        // A seek beyond the last frame stays at the last frame, where the figure opens.
        let in_place = usize::MAX;
        assert_eq!(steps(&[in_place]), 0);
        assert_eq!((steps(&[1, 0]), steps(&[in_place, 1, 0])), (1, 1));
    }

    #[test]
    fn tour_ends_after_any_two_actions() {
        let setups = Setup::ALL.map(Click::Choose);
        let targets = Target::ALL.map(Click::Schedule);
        let clicks = [&setups[..], &targets, &[0, 2].map(Click::Seek)].concat();
        opening().assert_tour_ends(&clicks, 2);
    }
}
