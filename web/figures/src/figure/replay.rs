//! A reducer for figures whose state is recomputed from the list of the reader's clicks after every
//! action. It also tracks the guided tour: a list of results that the figure prompts the reader to
//! reach.

use super::{ClickHistory, FigureAction};
use std::rc::Rc;
use tsunagu_lessons::permalink::LinkError;
use yew::Reducible;

/// The state of a figure that is determined by the reader's clicks alone.
pub(crate) trait Replay {
    /// A click in the picture, or on a setting.
    type Click: Clone;
    /// A result that the guided tour leads to.
    type Goal: Copy + 'static;

    /// The goals, in the order of the tour.
    const GOALS: &'static [Self::Goal];

    /// Decodes the clicks in a permalink body.
    fn parse_permalink(body: &str) -> Result<Vec<Self::Click>, LinkError>;

    /// Returns the state after these clicks.
    fn replay(clicks: &[Self::Click]) -> Self;

    /// Returns whether this state meets the goal.
    fn is_reached(&self, goal: Self::Goal) -> bool;
}

/// The click history, the resulting state, and the progress of the tour.
pub(crate) struct ReplayDemo<S: Replay> {
    /// The state after the applied clicks.
    pub(crate) state: S,
    /// The number of actions since the figure was mounted, including those in the toolbar.
    pub(crate) action_count: usize,
    history: ClickHistory<S::Click>,
    /// The goals that the reader has not reached yet. Undo and reset do not affect this list.
    remaining_goals: Vec<S::Goal>,
}

impl<S: Replay> ReplayDemo<S> {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    pub(crate) fn from_permalink(body: &str) -> Self {
        let clicks = S::parse_permalink(body).unwrap_or_default();
        Self::new(clicks.into(), S::GOALS, 0)
    }

    fn new(history: ClickHistory<S::Click>, goals: &[S::Goal], action_count: usize) -> Self {
        let state = S::replay(history.applied());
        let mut remaining_goals = goals.to_vec();
        remaining_goals.retain(|&goal| !state.is_reached(goal));
        ReplayDemo {
            state,
            action_count,
            history,
            remaining_goals,
        }
    }

    /// Returns the applied clicks.
    pub(crate) fn clicks(&self) -> &[S::Click] {
        self.history.applied()
    }

    /// Returns the first goal that the reader has not reached yet.
    pub(crate) fn next_goal(&self) -> Option<S::Goal> {
        self.remaining_goals.first().copied()
    }
}

impl<S: Replay> Reducible for ReplayDemo<S> {
    type Action = FigureAction<S::Click>;

    fn reduce(self: Rc<Self>, action: Self::Action) -> Rc<Self> {
        let mut history = self.history.clone();
        history.apply(action);
        Rc::new(Self::new(
            history,
            &self.remaining_goals,
            self.action_count + 1,
        ))
    }
}
