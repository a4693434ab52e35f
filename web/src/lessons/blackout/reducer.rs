//! The state of the lesson: the reader's clicks, and the simulated outcome that they lead to.

use std::rc::Rc;
use tsunagu_lessons::blackout::state::{Asked, Press, Saved};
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
    Click(Press),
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
    saved: Saved,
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
        let mut saved = self.saved.clone();
        let applied = match action {
            Action::Click(click) => {
                saved.presses.truncate(self.applied);
                saved.presses.push(click);
                self.applied + 1
            }
            Action::Undo => self.applied.saturating_sub(1),
            Action::Redo => saved.presses.len().min(self.applied + 1),
            Action::Reset => 0,
        };
        Rc::new(Demo::new(saved, applied))
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn open(body: &str) -> Demo {
        let saved = Saved::read(body).unwrap_or(Saved {
            example: Example::TwoSites,
            presses: Vec::new(),
        });
        let applied = saved.presses.len();
        Demo::new(saved, applied)
    }

    fn new(saved: Saved, applied: usize) -> Demo {
        let world = world(saved.asked(applied));
        Demo {
            before: world.healthy_checkpoint(),
            saved,
            applied,
            world,
        }
    }

    /// Returns the selected scenario.
    #[must_use]
    pub(super) fn scenario(&self) -> Asked {
        self.saved.asked(self.applied)
    }

    /// Returns the applied clicks.
    #[must_use]
    pub(super) fn clicks(&self) -> &[Press] {
        &self.saved.presses[..self.applied]
    }

    /// Returns the permalink code for the current state.
    #[must_use]
    pub(super) fn link(&self) -> String {
        self.saved.link(self.applied)
    }

    /// Returns the layout of the cluster.
    #[must_use]
    pub(super) fn layout(&self) -> &Layout {
        self.world.layout()
    }

    /// Returns the simulated outcome, or `None` if nothing has failed.
    #[must_use]
    pub(super) fn answer(&self) -> Option<&OutageReport> {
        self.world.report()
    }

    /// Returns the state of the models just before the outage ends.
    #[must_use]
    pub(super) fn now(&self) -> &Checkpoint {
        self.answer()
            .map_or(&self.before, |answer| &answer.during_outage)
    }

    /// Returns the slug of the outcome.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        self.answer()
            .map_or("ok", |answer| answer.outcome().as_str())
    }
}

/// Builds the example cluster and simulates the scenario in it.
pub(crate) fn world(
    Asked {
        example,
        lost,
        lasts,
    }: Asked,
) -> World {
    let mut world = example.world();
    if let Some(lost) = lost.and_then(|index| u8::try_from(index).ok()) {
        let question = Outage {
            failed: Domains::singleton(DomainId::numbered(lost)),
            duration: lasts.time(),
        };
        // The domain belongs to this cluster, so the command is never rejected.
        let _ = world.apply(&Command::SimulateOutage(question));
    }
    world
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::blackout::state::Lasts;

    fn press(demo: Rc<Demo>, actions: &[Action]) -> Rc<Demo> {
        actions
            .iter()
            .fold(demo, |demo, action| demo.reduce(*action))
    }

    #[test]
    fn redo_is_available_until_the_next_click() {
        let lose = |name| Action::Click(Press::Lose(name));
        let demo = press(Rc::new(Demo::open("")), &[lose("hv-a"), lose("lb-a")]);
        assert_eq!((demo.outcome(), demo.clicks().len()), ("no-service", 2));
        let demo = press(demo, &[Action::Undo]);
        assert_eq!(demo.outcome(), "no-quorum");
        let redone = press(demo.clone(), &[Action::Redo, Action::Redo]);
        assert_eq!(redone.outcome(), "no-service");
        let other = press(demo, &[lose("site-a"), Action::Redo]);
        assert_eq!((other.outcome(), other.clicks().len()), ("neither", 2));
        assert_eq!(press(other, &[Action::Reset]).outcome(), "ok");
    }

    #[test]
    fn permalink_round_trips() {
        let presses = vec![
            Press::Lose("site-a"),
            Press::Example(Example::ThreeSites),
            Press::Lasts(Lasts::Good),
        ];
        let demo = Demo::new(
            Saved {
                example: Example::TwoSites,
                presses,
            },
            3,
        );
        let link = demo.link();
        let body = tsunagu_lessons::permalink::decode(&link).map(|(_, body)| body.to_owned());
        assert_eq!(body.map(|body| Demo::open(&body)), Ok(demo));
    }
}
