//! The guided tour that starts after the reader has guessed the downtime. Each goal is an outcome
//! for the reader to see, and the tour suggests which setting to change to reach the next one.

use super::reducer::Demo;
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
}

/// Returns the current outage with one suggested change, and the hint for that change. Returns
/// `None` once the reader has reached every goal.
pub(super) fn suggest(demo: &Demo) -> Option<(Outage, Hint)> {
    let mut outage = demo.state.outage;
    let (failure, fix, fix_hint) = match demo.remaining_goals.first()? {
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
    Some((outage, hint))
}

#[cfg(any(test, feature = "testing"))]
pub(super) mod testing {
    use super::*;
    use crate::node_failure::reducer::Action;
    use std::rc::Rc;
    use tsunagu_lessons::node_failure::Guess;
    use yew::Reducible;

    /// Applies the suggestions until every goal is reached. Returns every state on the way.
    pub(super) fn follow(outage: Outage) -> Vec<Rc<Demo>> {
        let mut demo = Rc::new(Demo::from_permalink(""))
            .reduce(Action::Guess(Guess::Never))
            .reduce(Action::Select(outage));
        let mut states = vec![demo.clone()];
        while let Some((next, _)) = suggest(&demo) {
            demo = demo.reduce(Action::Select(next));
            states.push(demo.clone());
            assert!(states.len() < 15, "the tour loops from {outage:?}");
        }
        states
    }

    /// Follows the guided tour from the outage of the quiz.
    #[cfg(feature = "testing")]
    #[must_use]
    pub fn tour_steps() -> Vec<crate::TourStep> {
        let steps = follow(tsunagu_lessons::node_failure::QUIZ).into_iter();
        steps
            .map(|demo| crate::TourStep {
                code: demo.state.permalink(),
                outcome: demo.outcome(),
            })
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::testing::follow;
    use tsunagu_lessons::node_failure::{MIN_FIX_DELAY, QUIZ, outages};

    #[test]
    fn tour_leads_through_two_writers_to_a_repair() {
        let states = follow(QUIZ);
        let outcomes: Vec<_> = states.iter().map(|demo| demo.outcome()).collect();
        let expected = [
            "termination-unconfirmed",
            "ok",
            "ok",
            "concurrent-writers",
            "ok",
        ];
        assert_eq!(outcomes, expected);
    }

    /// With the shortest delay, the fix is applied while the failed node is still reported as
    /// Ready. The tour may then have to suggest a longer delay too, so this is the worst case.
    #[test]
    fn tour_ends_from_every_outage_with_an_immediate_fix() {
        for outage in outages() {
            if outage.fix_delay == MIN_FIX_DELAY {
                follow(outage);
            }
        }
    }
}
