//! The state of the lesson: the reclaim policy, the reader's clicks, and the resulting cluster.

use crate::lessons::history::ClickHistory;
use std::rc::Rc;
use tsunagu_lessons::reclaim::{self, DataLocation, UserAction};
use tsunagu_model::cluster::World;
use tsunagu_model::volume::ReclaimPolicy;
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Deletes or recreates an object.
    Click(UserAction),
    /// Replays the same clicks under another policy.
    Choose(ReclaimPolicy),
    /// Undoes the last click.
    Undo,
    /// Redoes the last undone click.
    Redo,
    /// Returns to the initial state, in which the pod has its data.
    Reset,
}

/// A suggested click or selection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Suggestion {
    /// Click a button in the diagram.
    Click(UserAction),
    /// Select a policy.
    Choose(ReclaimPolicy),
}

/// The reclaim policy, the click history, and the resulting state.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// What happens to a PV after its PVC is deleted.
    pub(super) policy: ReclaimPolicy,
    clicks: ClickHistory<UserAction>,
    /// The current state of the cluster.
    pub(super) world: World,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let Demo {
            mut policy,
            mut clicks,
            ..
        } = Rc::unwrap_or_clone(self);
        match action {
            Action::Click(click) => clicks.push(click),
            Action::Choose(other) => policy = other,
            Action::Undo => clicks.undo(),
            Action::Redo => clicks.redo(),
            Action::Reset => return Rc::new(Demo::from_permalink("")),
        }
        Rc::new(Demo::replay(policy, clicks))
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn from_permalink(body: &str) -> Demo {
        let (policy, clicks) =
            reclaim::parse_permalink(body).unwrap_or((ReclaimPolicy::Delete, Vec::new()));
        Demo::replay(policy, clicks.into())
    }

    fn replay(policy: ReclaimPolicy, clicks: ClickHistory<UserAction>) -> Demo {
        let mut world = reclaim::world(policy);
        for click in clicks.applied() {
            click.apply(&mut world);
        }
        Demo {
            policy,
            clicks,
            world,
        }
    }

    /// Returns the applied clicks.
    #[must_use]
    pub(super) fn clicks(&self) -> &[UserAction] {
        self.clicks.applied()
    }

    /// Returns `ok` while the PVC has the data, and otherwise a slug for where the data is.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        match DataLocation::from_world(&self.world) {
            DataLocation::Claimed => "ok",
            DataLocation::Terminating => "claim-in-use",
            DataLocation::Deleted => "deleted",
            DataLocation::Released => "released",
            DataLocation::Available => "available",
        }
    }

    /// Returns the next step of the tour: delete the PVC, lose the data, retain it instead, get an
    /// empty disk, and finally recover the data.
    #[must_use]
    pub(super) fn suggestion(&self) -> Option<Suggestion> {
        let has_claim = reclaim::current_claim(&self.world).is_some();
        let has_pod = reclaim::current_pod(&self.world).is_some();
        Some(match DataLocation::from_world(&self.world) {
            DataLocation::Claimed if self.world.claims().count() > 1 => {
                return (!has_pod).then_some(Suggestion::Click(UserAction::TogglePod));
            }
            DataLocation::Claimed => Suggestion::Click(UserAction::ToggleClaim),
            DataLocation::Terminating => Suggestion::Click(UserAction::TogglePod),
            DataLocation::Deleted => Suggestion::Choose(ReclaimPolicy::Retain),
            DataLocation::Released if has_claim => Suggestion::Click(UserAction::ClearClaimRef),
            DataLocation::Released => Suggestion::Click(UserAction::ToggleClaim),
            // A PVC that is bound to another PV must be deleted first, and so must its pod.
            DataLocation::Available if has_claim && has_pod => {
                Suggestion::Click(UserAction::TogglePod)
            }
            DataLocation::Available => Suggestion::Click(UserAction::ToggleClaim),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lessons::terminal;
    use tsunagu_diagnose::Cause;

    #[test]
    fn suggested_clicks_reach_every_outcome() {
        let mut demo = Rc::new(Demo::from_permalink(""));
        let mut outcomes = Vec::new();
        while let Some(next) = demo.suggestion() {
            demo = demo.reduce(match next {
                Suggestion::Click(click) => Action::Click(click),
                Suggestion::Choose(policy) => Action::Choose(policy),
            });
            outcomes.push(demo.outcome());
            let exists = reclaim::current_claim(&demo.world).is_some()
                || reclaim::current_pod(&demo.world).is_some();
            let cause = if demo.outcome() == "claim-in-use" {
                Cause::InUseProtection
            } else {
                Cause::Healthy
            };
            let code = reclaim::permalink(demo.policy, demo.clicks());
            assert_eq!(terminal::cause(&code), exists.then_some(cause));
            assert!(outcomes.len() < 20, "the suggestions should terminate");
        }
        let expected = [
            "claim-in-use",
            "deleted",
            "released",
            "released",
            "available",
            "available",
            "ok",
            "ok",
        ];
        assert_eq!(outcomes, expected);
    }
}
