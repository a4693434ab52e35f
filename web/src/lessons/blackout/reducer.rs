//! The state of the lesson: the reader's clicks, and the simulated outcome that they lead to.

use std::rc::Rc;
use tsunagu_lessons::blackout::state::{LessonState, Scenario, UserAction};
use tsunagu_lessons::blackout::{
    Checkpoint, Command, Example, Layout, Outage, OutageReport, World,
};
use tsunagu_model::Model;
use tsunagu_model::quorum::{DomainId, Domains, Numbered};
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// A click in the diagram, or on a setting.
    Click(UserAction),
    /// Undoes the last click.
    Undo,
    /// Redoes the last undone click.
    Redo,
    /// Returns to the healthy cluster.
    Reset,
}

/// The click history, and the state after the last applied click.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    state: LessonState,
    /// The number of clicks that are applied. The rest have been undone.
    applied: usize,
    /// The simulated cluster, including the outcome once a domain has failed.
    world: World,
    /// The state of the models before any failure.
    pub(super) before: Checkpoint,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut state = self.state.clone();
        let applied = match action {
            Action::Click(click) => {
                state.actions.truncate(self.applied);
                state.actions.push(click);
                self.applied + 1
            }
            Action::Undo => self.applied.saturating_sub(1),
            Action::Redo => state.actions.len().min(self.applied + 1),
            Action::Reset => 0,
        };
        Rc::new(Demo::new(state, applied))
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
        let applied = state.actions.len();
        Demo::new(state, applied)
    }

    fn new(state: LessonState, applied: usize) -> Demo {
        let world = simulate(state.scenario(applied));
        Demo {
            before: world.healthy_checkpoint(),
            state,
            applied,
            world,
        }
    }

    /// Returns the selected scenario.
    #[must_use]
    pub(super) fn scenario(&self) -> Scenario {
        self.state.scenario(self.applied)
    }

    /// Returns the applied clicks.
    #[must_use]
    pub(super) fn clicks(&self) -> &[UserAction] {
        &self.state.actions[..self.applied]
    }

    /// Returns the permalink code for the current state.
    #[must_use]
    pub(super) fn permalink(&self) -> String {
        self.state.permalink(self.applied)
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

    /// Returns the state of the models just before the outage ends.
    #[must_use]
    pub(super) fn now(&self) -> &Checkpoint {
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

/// Builds the example cluster and simulates the scenario in it.
pub(crate) fn simulate(scenario: Scenario) -> World {
    let Scenario {
        example,
        failed_domain,
        duration,
    } = scenario;
    let mut world = example.world();
    if let Some(failed_domain) = failed_domain.and_then(|index| u8::try_from(index).ok()) {
        let outage = Outage {
            failed: Domains::singleton(DomainId::numbered(failed_domain)),
            duration: duration.to_millis(),
        };
        // The domain belongs to this cluster, so the command is never rejected.
        let _ = world.apply(&Command::SimulateOutage(outage));
    }
    world
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::blackout::state::OutageDuration;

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
        let demo = apply_all(demo, &[Action::Undo]);
        assert_eq!(demo.outcome(), "no-quorum");
        let redone = apply_all(demo.clone(), &[Action::Redo, Action::Redo]);
        assert_eq!(redone.outcome(), "no-service");
        let other = apply_all(demo, &[fail("site-a"), Action::Redo]);
        assert_eq!(
            (other.outcome(), other.clicks().len()),
            ("no-quorum-no-service", 2)
        );
        assert_eq!(apply_all(other, &[Action::Reset]).outcome(), "ok");
    }

    #[test]
    fn permalink_round_trips() {
        let actions = vec![
            UserAction::ToggleFailure("site-a"),
            UserAction::SelectExample(Example::ThreeSites),
            UserAction::SetDuration(OutageDuration::Permanent),
        ];
        let demo = Demo::new(
            LessonState {
                example: Example::TwoSites,
                actions,
            },
            3,
        );
        let link = demo.permalink();
        let body = tsunagu_lessons::permalink::decode(&link).map(|(_, body)| body.to_owned());
        assert_eq!(body.map(|body| Demo::from_permalink(&body)), Ok(demo));
    }
}
