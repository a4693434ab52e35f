//! The guided tour: its goals, and the suggested click toward each.

use crate::figure::{Action, Tool};
use tsunagu_lessons::reclaim::text::Hint;
use tsunagu_lessons::reclaim::{self, DataLocation, UserAction};
use tsunagu_model::cluster::World;

/// A result that the tour leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    /// With `Delete`, the data is deleted with the PVC.
    Deleted,
    /// `Retain` can still be set while the PVC is Terminating.
    Rescued,
    /// A new PVC with the same name does not bind to the retained PV.
    NotRebound,
    /// A new PVC binds to the retained PV once that is reserved for it.
    Recovered,
}

impl Goal {
    /// All goals, in the order of the tour.
    pub(super) const ALL: [Goal; 4] = [
        Goal::Deleted,
        Goal::Rescued,
        Goal::NotRebound,
        Goal::Recovered,
    ];

    /// Returns whether the cluster has reached this goal.
    pub(super) fn is_reached(self, world: &World) -> bool {
        let location = DataLocation::from_world(world);
        match self {
            Goal::Deleted => location == DataLocation::Deleted,
            Goal::Rescued => location == DataLocation::Terminating && reclaim::is_retained(world),
            Goal::NotRebound => {
                location == DataLocation::Released && reclaim::current_claim(world).is_some()
            }
            // `claims` includes deleted PVCs, so more than one means that the PVC was recreated.
            Goal::Recovered => location == DataLocation::Claimed && world.claims().count() > 1,
        }
    }

    /// Returns the next action toward this goal, and its hint.
    pub(super) fn next_action(self, world: &World) -> (Action<UserAction>, Hint) {
        use DataLocation::{Available, Claimed, Deleted, Released, Terminating};
        use UserAction::{Reserve, ToggleClaim, TogglePod, TogglePolicy};
        let has_claim = reclaim::current_claim(world).is_some();
        let has_pod = reclaim::current_pod(world).is_some();
        let is_retained = reclaim::is_retained(world);
        let reset = (Action::Tool(Tool::Reset), Hint::Reset);
        let (click, hint) = match (self, DataLocation::from_world(world)) {
            (Goal::Deleted, _) if is_retained => return reset,
            (_, Deleted) | (Goal::Rescued, Released | Available) => return reset,
            (_, Claimed) if has_pod => (ToggleClaim, Hint::DeleteUsedClaim),
            (_, Claimed) => (TogglePod, Hint::RecreatePod),
            (_, Terminating) if self == Goal::Deleted || is_retained => {
                (TogglePod, Hint::DeletePod)
            }
            (_, Terminating) => (TogglePolicy, Hint::SetRetain),
            (_, Released) if has_claim => (Reserve, Hint::Reserve),
            (_, Released) => (ToggleClaim, Hint::RecreateClaim),
            // The current PVC is bound to a new, empty PV. Its pod and then the PVC must be deleted
            // before a new PVC can bind to the original PV.
            (_, Available) if has_claim && has_pod => (TogglePod, Hint::FreeClaim),
            (_, Available) if has_claim => (ToggleClaim, Hint::DeleteEmptyClaim),
            (_, Available) => (ToggleClaim, Hint::BindAgain),
        };
        (Action::Click(click), hint)
    }
}

#[cfg(test)]
mod tests {
    use super::super::Reclaim;
    use super::UserAction::{Reserve, ToggleClaim, TogglePod, TogglePolicy};
    use crate::figure::Demo;

    #[test]
    fn tour_loses_the_data_and_then_rescues_it() {
        let outcomes = Demo::after(Reclaim::new(Vec::new()), []).tour_outcomes();
        let expected = "claim-in-use deleted ok claim-in-use claim-in-use released released \
                        available available ok";
        assert_eq!(outcomes.join(" "), expected);
    }

    #[test]
    fn tour_ends_after_any_four_actions() {
        let clicks = [ToggleClaim, TogglePod, TogglePolicy, Reserve];
        Demo::after(Reclaim::new(Vec::new()), []).assert_tour_ends(&clicks, 4);
    }
}
