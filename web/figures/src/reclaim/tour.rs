//! The guided tour: its goals, and the suggested click toward the next goal.

use super::reducer::{Action, Demo};
use crate::figure::HistoryAction;
use tsunagu_lessons::reclaim::text::Hint;
use tsunagu_lessons::reclaim::{self, DataLocation, UserAction};
use tsunagu_model::cluster::World;
use tsunagu_model::volume::ReclaimPolicy;

/// A result that the tour leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// A deleted PVC stays Terminating while a pod uses it.
    InUse,
    /// With `Delete`, the data is deleted with the PVC.
    Deleted,
    /// With `Retain`, the PV is kept, but a new PVC with the same name does not bind to it.
    NotRebound,
    /// A new PVC binds to the retained PV once its `claimRef` is cleared.
    Recovered,
}

impl Goal {
    /// All goals, in the order of the tour.
    pub(super) const ALL: [Goal; 4] = [
        Goal::InUse,
        Goal::Deleted,
        Goal::NotRebound,
        Goal::Recovered,
    ];

    /// Returns whether the cluster has reached this goal.
    pub(super) fn is_reached(self, world: &World) -> bool {
        let location = DataLocation::from_world(world);
        match self {
            Goal::InUse => location == DataLocation::Terminating,
            Goal::Deleted => location == DataLocation::Deleted,
            Goal::NotRebound => {
                location == DataLocation::Released && reclaim::current_claim(world).is_some()
            }
            // `claims` includes deleted PVCs, so more than one means that the PVC was recreated.
            Goal::Recovered => location == DataLocation::Claimed && world.claims().count() > 1,
        }
    }
}

/// Returns the suggested action and its hint, or `None` once the reader has reached every goal.
pub(super) fn suggest(demo: &Demo) -> Option<(Action, Hint)> {
    let goal = *demo.remaining_goals.first()?;
    let location = DataLocation::from_world(&demo.world);
    let has_claim = reclaim::current_claim(&demo.world).is_some();
    let has_pod = reclaim::current_pod(&demo.world).is_some();
    let toggle_claim = Action::Click(UserAction::ToggleClaim);
    let toggle_pod = Action::Click(UserAction::TogglePod);

    Some(match (goal, location) {
        (Goal::InUse, DataLocation::Claimed) if has_pod => (toggle_claim, Hint::DeleteUsedClaim),
        (Goal::InUse, DataLocation::Claimed) => (toggle_pod, Hint::RecreatePod),
        (Goal::InUse, _) => (Action::History(HistoryAction::Reset), Hint::Reset),
        (Goal::Deleted, _) if demo.policy == ReclaimPolicy::Retain => {
            (Action::Choose(ReclaimPolicy::Delete), Hint::ChooseDelete)
        }
        (_, DataLocation::Deleted) => (Action::Choose(ReclaimPolicy::Retain), Hint::ChooseRetain),
        (_, DataLocation::Claimed) => (toggle_claim, Hint::DeleteClaim),
        (_, DataLocation::Terminating) => (toggle_pod, Hint::DeletePod),
        (_, DataLocation::Released) if has_claim => (
            Action::Click(UserAction::ClearClaimRef),
            Hint::ClearClaimRef,
        ),
        (_, DataLocation::Released) => (toggle_claim, Hint::RecreateClaim),
        // The current PVC is bound to a new, empty PV. Its pod and then the PVC must be deleted
        // before a new PVC can bind to the original PV.
        (_, DataLocation::Available) if has_claim && has_pod => (toggle_pod, Hint::FreeClaim),
        (_, DataLocation::Available) if has_claim => (toggle_claim, Hint::DeleteEmptyClaim),
        (_, DataLocation::Available) => (toggle_claim, Hint::BindAgain),
    })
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
            assert!(states.len() < 20, "the tour loops at {:?}", demo.clicks());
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
                code: reclaim::permalink(demo.policy, demo.clicks()),
                outcome: demo.outcome(),
            })
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::testing::follow;
    use super::*;
    use std::rc::Rc;
    use yew::Reducible;

    #[test]
    fn tour_reaches_every_outcome() {
        let states = follow(Rc::new(Demo::from_permalink("")));
        let outcomes: Vec<_> = states.iter().map(|demo| demo.outcome()).collect();
        let expected = [
            "claim-in-use",
            "deleted",
            "released",
            "released",
            "available",
            "available",
            "ok",
        ];
        assert_eq!(outcomes, expected);
    }

    #[test]
    fn tour_ends_after_any_four_actions() {
        fn explore(demo: &Rc<Demo>, depth: usize) {
            follow(demo.clone());
            if depth == 0 {
                return;
            }
            let other_policy = match demo.policy {
                ReclaimPolicy::Delete => ReclaimPolicy::Retain,
                ReclaimPolicy::Retain => ReclaimPolicy::Delete,
            };
            for action in [
                Action::Click(UserAction::ToggleClaim),
                Action::Click(UserAction::TogglePod),
                Action::Choose(other_policy),
            ] {
                explore(&demo.clone().reduce(action), depth - 1);
            }
        }
        explore(&Rc::new(Demo::from_permalink("")), 4);
    }
}
