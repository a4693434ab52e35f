//! The guided tour that starts after the reader has guessed the downtime. Each goal is an outcome
//! for the reader to see, and the tour suggests which setting to change to reach the next one.

use super::Click;
use tsunagu_lessons::node_failure::MAX_FIX_DELAY_MINUTES;
use tsunagu_lessons::node_failure::simulation::{FixResult, Risk};
use tsunagu_lessons::node_failure::text::Hint;
use tsunagu_model::cluster::Damage;
use tsunagu_model::cluster::examples::{Failure, Fix, Outage, Workload};
use tsunagu_model::time::Millis;

/// The delay that a click on the middle of the slider selects.
const MIDDLE_DELAY: Millis = Millis::minutes(MAX_FIX_DELAY_MINUTES as u64 / 2);

/// A result that the tour leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// Force deleting the pod works, but only after the force detach timeout.
    ForceDelete,
    /// The out-of-service taint works at once.
    Taint,
    /// Replacing the pod while its node is still running results in two writers.
    TwoWriters,
    /// After the node recovers, its kubelet confirms that the old pod has stopped.
    Repair,
}

impl Goal {
    /// All goals, in the order of the tour.
    pub(super) const ALL: [Goal; 4] = [
        Goal::ForceDelete,
        Goal::Taint,
        Goal::TwoWriters,
        Goal::Repair,
    ];

    /// Returns whether selecting `result` reaches this goal.
    pub(super) fn is_reached(self, result: &FixResult) -> bool {
        let Outage { fix, shared, .. } = result.outage;
        let recovers = result.outcome.recovery.is_some();
        let moves_volume = recovers && !shared && result.risk == Risk::SafeOnlyIfOff;
        match self {
            Goal::ForceDelete => fix == Fix::ForceDelete && moves_volume,
            Goal::Taint => fix == Fix::Taint && moves_volume,
            Goal::TwoWriters => result.risk == Risk::Damage(Damage::ConcurrentWriters),
            Goal::Repair => fix == Fix::Repair && recovers,
        }
    }

    /// Returns the click that makes one change to `outage` toward this goal, and its hint.
    pub(super) fn next_click(self, mut outage: Outage) -> (Click, Hint) {
        let (failure, fix, fix_hint) = match self {
            Goal::ForceDelete => (Failure::Power, Fix::ForceDelete, Hint::ForceDelete),
            Goal::Taint => (Failure::Power, Fix::Taint, Hint::Taint),
            Goal::TwoWriters => (Failure::Network, Fix::Taint, Hint::Taint),
            Goal::Repair => (outage.failure, Fix::Repair, Hint::Repair),
        };
        let hint = if outage.workload == Workload::Pod {
            outage.workload = Workload::StatefulSet;
            Hint::StatefulSet
        } else if outage.shared {
            outage.shared = false;
            Hint::ReadWriteOnce
        } else if outage.failure != failure {
            outage.failure = failure;
            match failure {
                Failure::Power => Hint::Power,
                Failure::Network => Hint::Network,
            }
        } else if outage.fix != fix {
            outage.fix = fix;
            fix_hint
        } else {
            // All other settings match the goal, so the fix was applied too early.
            outage.fix_delay = MIDDLE_DELAY;
            Hint::Later
        };
        (Click::Select(outage), hint)
    }
}

#[cfg(test)]
mod tests {
    use super::super::NodeFailure;
    use super::*;
    use crate::figure::{Action, Demo, Tool};
    use std::rc::Rc;
    use tsunagu_lessons::node_failure::{Guess, LessonState, MIN_FIX_DELAY, QUIZ, outages};
    use yew::Reducible;

    fn after(clicks: impl IntoIterator<Item = Click>) -> Rc<Demo<NodeFailure>> {
        let clicks = [Click::Guess(Guess::Never)].into_iter().chain(clicks);
        Demo::after(NodeFailure::new(LessonState::default()), clicks)
    }

    #[test]
    fn tour_leads_through_two_writers_to_a_repair() {
        let opening = Demo::after(NodeFailure::new(LessonState::default()), []);
        let expected = [
            "termination-unconfirmed",
            "ok",
            "ok",
            "concurrent-writers",
            "ok",
        ];
        assert_eq!(opening.tour_outcomes(), expected);
    }

    /// With the shortest delay, the fix is applied while the failed node is still reported as
    /// Ready. The tour may then have to suggest a longer delay too, so this is the worst case.
    #[test]
    fn tour_ends_from_every_outage_with_an_immediate_fix() {
        for outage in outages() {
            if outage.fix_delay == MIN_FIX_DELAY {
                after([Click::Select(outage)]).follow();
            }
        }
    }

    #[test]
    fn dragging_a_slider_is_one_undo_step() {
        let fix_at = |minute| Outage {
            fix: Fix::ForceDelete,
            fix_delay: Millis::minutes(minute),
            ..QUIZ
        };
        let drag = [9, 8, 2].map(fix_at).map(Click::Delay);
        let demo = after(
            [
                &[Click::Select(fix_at(10))],
                &drag[..],
                &[3, 4].map(Click::Seek),
            ]
            .concat(),
        );
        assert_eq!((demo.steps(), demo.state.choices.tick), (4, 4));
        let undo = Action::Tool(Tool::Undo);
        let demo = demo.reduce(undo).reduce(undo);
        assert_eq!(demo.state.choices.outage, fix_at(10));
        let demo = demo.reduce(Action::Tool(Tool::Redo));
        assert_eq!(demo.state.choices.outage, fix_at(2));
    }
}
