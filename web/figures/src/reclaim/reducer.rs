//! The state of the figure: the reclaim policy, the reader's clicks, and the resulting cluster.

use super::tour::Goal;
use crate::figure::{ClickHistory, HistoryAction};
use std::rc::Rc;
use tsunagu_lessons::reclaim::{self, DataLocation, UserAction};
use tsunagu_model::cluster::World;
use tsunagu_model::volume::ReclaimPolicy;
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Deletes, recreates or edits an object.
    Click(UserAction),
    /// Replays the same clicks under another policy.
    Choose(ReclaimPolicy),
    /// Moves through the history. A reset also restores the `Delete` policy.
    History(HistoryAction),
}

/// The reclaim policy, the click history, and the resulting state.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// What happens to a PV after its PVC is deleted.
    pub(super) policy: ReclaimPolicy,
    clicks: ClickHistory<UserAction>,
    /// The current state of the cluster.
    pub(super) world: World,
    /// Whether the last action replayed earlier clicks under another policy.
    pub(super) was_replayed: bool,
    /// The goals of the tour that the reader has not reached yet.
    pub(super) remaining_goals: Vec<Goal>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        match action {
            Action::Click(click) => demo.clicks.push(click),
            Action::Choose(policy) => demo.policy = policy,
            Action::History(action) => demo.clicks.navigate(action),
        }
        if action == Action::History(HistoryAction::Reset) {
            demo.policy = ReclaimPolicy::Delete;
            if demo.remaining_goals.is_empty() {
                demo.remaining_goals = Goal::ALL.to_vec();
            }
        }
        demo.world = reclaim::replay(demo.policy, demo.clicks());
        demo.was_replayed = matches!(action, Action::Choose(_)) && !demo.clicks().is_empty();
        demo.update_goals();
        Rc::new(demo)
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn from_permalink(body: &str) -> Demo {
        let (policy, clicks) =
            reclaim::parse_permalink(body).unwrap_or((ReclaimPolicy::Delete, Vec::new()));
        let mut demo = Demo {
            policy,
            world: reclaim::replay(policy, &clicks),
            clicks: clicks.into(),
            was_replayed: false,
            remaining_goals: Goal::ALL.to_vec(),
        };
        demo.update_goals();
        demo
    }

    fn update_goals(&mut self) {
        self.remaining_goals
            .retain(|goal| !goal.is_reached(&self.world));
    }

    /// Returns the applied clicks.
    #[must_use]
    pub(super) fn clicks(&self) -> &[UserAction] {
        self.clicks.applied()
    }

    /// Returns the figure's `data-outcome` attribute, which identifies where the original data is.
    /// It is `ok` while the original PV is bound to the PVC.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        DataLocation::from_world(&self.world).slug()
    }
}
