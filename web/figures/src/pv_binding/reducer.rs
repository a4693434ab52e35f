//! The state of the lesson: the reader's clicks, and the PVC that they produce.

use super::tour::Goal;
use crate::figure::{FigureAction, Replay, ReplayDemo};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::pv_binding::static_provisioning::{
    MatchResult, Outcome, Request, VolumeMatch,
};
use tsunagu_lessons::pv_binding::{self, UserAction};

/// An action that the reader can take.
pub(super) type Action = FigureAction<UserAction>;

/// The click history, and the progress of the tour.
pub(super) type Demo = ReplayDemo<State>;

/// The state after the reader's clicks.
pub(super) struct State {
    /// The spec of the PVC and its pod.
    pub(super) request: Request,
    /// The binding result.
    pub(super) result: MatchResult,
    /// The last applied click, or `None` in the initial state.
    pub(super) last_click: Option<UserAction>,
}

impl Replay for State {
    type Click = UserAction;
    type Goal = Goal;

    const GOALS: &'static [Goal] = &Goal::ALL;

    fn parse_permalink(body: &str) -> Result<Vec<UserAction>, LinkError> {
        pv_binding::parse_permalink(body)
    }

    fn replay(clicks: &[UserAction]) -> State {
        let request = Request::from_actions(clicks);
        State {
            result: request.evaluate(),
            request,
            last_click: clicks.last().cloned(),
        }
    }

    fn is_reached(&self, goal: Goal) -> bool {
        goal.next_action(self).is_none()
    }
}

impl State {
    /// Returns the index of the PV that the reader has just clicked, if any.
    #[must_use]
    pub(super) fn inspected(&self) -> Option<usize> {
        match self.last_click {
            Some(UserAction::CheckVolume(index)) => Some(index),
            _ => None,
        }
    }

    /// Returns `ok`, or the slug of the rule that rejects the selected PV, the PVC or its pod.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        if self.last_click.is_none() {
            return "ok";
        }
        let MatchResult {
            outcome,
            matches,
            pod,
        } = self.result;
        let inspected = self.inspected().map(|index| matches[index]);
        match (outcome, inspected) {
            (Outcome::InvalidQuantity(_), _) => "invalid-quantity",
            (_, Some(VolumeMatch::Mismatch(rule))) => rule.as_str(),
            (_, Some(VolumeMatch::Chosen | VolumeMatch::Outranked(_))) => "ok",
            (Outcome::Invalid(rule), _) => rule.as_str(),
            _ => pod.map_or_else(|rule| rule.as_str(), |()| "ok"),
        }
    }
}
