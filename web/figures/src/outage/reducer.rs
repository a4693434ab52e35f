//! The state of the lesson: the reader's clicks, and the simulated outcome that they lead to.

use super::tour::{GOALS, Goal};
use crate::figure::{ClickHistory, FigureAction};
use std::rc::Rc;
use tsunagu_lessons::outage::state::{LessonState, Scenario, UserAction};
use tsunagu_lessons::outage::{Checkpoint, Example, Layout, OutageReport, World};
use yew::Reducible;

/// An action that the reader can take.
pub(super) type Action = FigureAction<UserAction>;

/// The click history, and the state after the last applied click.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    initial_example: Example,
    clicks: ClickHistory<UserAction>,
    /// The simulated cluster, including the outcome once a domain has failed.
    world: World,
    /// The state of the healthy cluster, before any failure.
    pub(super) before: Checkpoint,
    /// The tour goals that have not been reached yet. Undo and reset do not affect this list.
    pub(super) remaining_goals: Vec<Goal>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let Demo {
            initial_example,
            mut clicks,
            remaining_goals,
            ..
        } = Rc::unwrap_or_clone(self);
        clicks.apply(action);
        Rc::new(Demo::new(initial_example, clicks, remaining_goals))
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn from_permalink(body: &str) -> Demo {
        let state = LessonState::parse_permalink(body).unwrap_or(LessonState {
            example: Example::TwoSites,
            actions: Vec::new(),
        });
        Demo::new(state.example, state.actions.into(), GOALS.to_vec())
    }

    fn new(
        initial_example: Example,
        clicks: ClickHistory<UserAction>,
        mut remaining_goals: Vec<Goal>,
    ) -> Demo {
        let scenario = Scenario::after(initial_example, clicks.applied());
        remaining_goals.retain(|goal| !goal.is_reached(scenario));
        let world = scenario.simulate();
        Demo {
            initial_example,
            clicks,
            before: world.healthy_checkpoint(),
            world,
            remaining_goals,
        }
    }

    /// Returns the selected scenario.
    #[must_use]
    pub(super) fn scenario(&self) -> Scenario {
        Scenario::after(self.initial_example, self.clicks())
    }

    /// Returns the applied clicks.
    #[must_use]
    pub(super) fn clicks(&self) -> &[UserAction] {
        self.clicks.applied()
    }

    /// Returns whether the last click changed a setting while a failure domain was down, so that
    /// the same failure was simulated again with the new setting.
    #[must_use]
    pub(super) fn is_replay(&self) -> bool {
        self.report().is_some()
            && !matches!(self.clicks().last(), Some(UserAction::ToggleFailure(_)))
    }

    /// Returns the permalink code for the current state.
    #[must_use]
    pub(super) fn permalink(&self) -> String {
        let state = LessonState {
            example: self.initial_example,
            actions: self.clicks().to_vec(),
        };
        state.permalink(state.actions.len())
    }

    /// Returns the layout of the cluster.
    #[must_use]
    pub(super) fn layout(&self) -> &Layout {
        self.world.layout()
    }

    /// Returns the simulated outcome, or `None` if nothing has failed.
    #[must_use]
    pub(super) fn report(&self) -> Option<&OutageReport> {
        self.world.report()
    }

    /// Returns the state to display: the cluster just before the outage ends, or the healthy
    /// cluster if nothing has failed.
    #[must_use]
    pub(super) fn checkpoint(&self) -> &Checkpoint {
        self.report()
            .map_or(&self.before, |report| &report.during_outage)
    }

    /// Returns the slug of the outcome.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        self.report()
            .map_or("ok", |report| report.outcome().as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::HistoryAction;
    use tsunagu_lessons::outage::state::OutageDuration;

    fn apply_all(demo: Rc<Demo>, actions: &[Action]) -> Rc<Demo> {
        actions
            .iter()
            .fold(demo, |demo, action| demo.reduce(*action))
    }

    #[test]
    fn redo_is_available_until_the_next_click() {
        let fail = |name| Action::Click(UserAction::ToggleFailure(name));
        let demo = apply_all(
            Rc::new(Demo::from_permalink("")),
            &[fail("hv-a"), fail("lb-a")],
        );
        assert_eq!((demo.outcome(), demo.clicks().len()), ("no-service", 2));
        let demo = apply_all(demo, &[Action::History(HistoryAction::Undo)]);
        assert_eq!(demo.outcome(), "no-quorum");
        let redone = apply_all(
            demo.clone(),
            &[
                Action::History(HistoryAction::Redo),
                Action::History(HistoryAction::Redo),
            ],
        );
        assert_eq!(redone.outcome(), "no-service");
        let other = apply_all(
            demo,
            &[fail("site-a"), Action::History(HistoryAction::Redo)],
        );
        assert_eq!(
            (other.outcome(), other.clicks().len()),
            ("no-quorum-no-service", 2)
        );
        assert_eq!(
            apply_all(other, &[Action::History(HistoryAction::Reset)]).outcome(),
            "ok"
        );
    }

    #[test]
    fn permalink_round_trips() {
        let actions = vec![
            UserAction::ToggleFailure("site-a"),
            UserAction::SelectExample(Example::ThreeSites),
            UserAction::SetDuration(OutageDuration::Permanent),
        ];
        let demo = Demo::new(Example::TwoSites, actions.into(), GOALS.to_vec());
        let link = demo.permalink();
        let body = tsunagu_lessons::permalink::decode(&link).map(|(_, body)| body.to_owned());
        assert_eq!(body.map(|body| Demo::from_permalink(&body)), Ok(demo));
    }
}
