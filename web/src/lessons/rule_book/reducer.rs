//! The state of the lesson: the reader's clicks, and the PVC that they produce.

use super::tour::Goal;
use crate::lessons::history::ClickHistory;
use std::rc::Rc;
use tsunagu_lessons::rule_book::static_provisioning::{MatchResult, Outcome, Request, VolumeMatch};
use tsunagu_lessons::rule_book::{self, UserAction};
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Selects a PV to check against the PVC, or changes a field.
    Click(UserAction),
    /// Undoes the last click.
    Undo,
    /// Redoes the last undone click.
    Redo,
    /// Clears the click history.
    Reset,
}

/// The click history, and the progress of the tour.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    clicks: ClickHistory<UserAction>,
    /// The goals that the reader has not reached yet. Undo and reset do not affect this list.
    pub(super) remaining_goals: Vec<Goal>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        match action {
            Action::Click(click) => demo.clicks.push(click),
            Action::Undo => demo.clicks.undo(),
            Action::Redo => demo.clicks.redo(),
            Action::Reset => demo.clicks = Vec::new().into(),
        }
        let clicks = demo.clicks.applied();
        demo.remaining_goals.retain(|goal| !goal.is_reached(clicks));
        Rc::new(demo)
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn from_permalink(body: &str) -> Demo {
        let clicks = rule_book::parse_permalink(body).unwrap_or_default();
        let mut remaining_goals = Goal::ALL.to_vec();
        remaining_goals.retain(|goal| !goal.is_reached(&clicks));
        Demo {
            remaining_goals,
            clicks: clicks.into(),
        }
    }

    /// Returns the applied clicks.
    #[must_use]
    pub(super) fn clicks(&self) -> &[UserAction] {
        self.clicks.applied()
    }

    /// Returns the current spec of the PVC and its pod.
    #[must_use]
    pub(super) fn request(&self) -> Request {
        Request::from_actions(self.clicks())
    }

    /// Returns the binding result.
    #[must_use]
    pub(super) fn result(&self) -> MatchResult {
        self.request().evaluate()
    }

    /// Returns `ok`, or the slug of the rule that rejects the selected PV, the PVC or its pod.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        let MatchResult {
            outcome,
            matches,
            pod,
        } = self.result();
        match (self.clicks().last(), outcome) {
            (None, _) => "ok",
            (_, Outcome::InvalidQuantity(_)) => "invalid-quantity",
            (Some(&UserAction::CheckVolume(index)), _)
                if matches[index] != VolumeMatch::NotChecked =>
            {
                match matches[index] {
                    VolumeMatch::Mismatch(rule) => rule.as_str(),
                    _ => "ok",
                }
            }
            (_, Outcome::Invalid(rule)) => rule.as_str(),
            _ => pod.map_or_else(|rule| rule.as_str(), |()| "ok"),
        }
    }
}
