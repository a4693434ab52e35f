//! The state of the lesson: the reader's clicks, and the simulated outcome that they lead to.

use std::rc::Rc;
use tsunagu_lessons::blackout::state::{Asked, Press, Saved};
use tsunagu_lessons::blackout::{Answer, Command, Example, Layout, Picture, Question, World};
use tsunagu_model::Model;
use tsunagu_model::quorum::{DomainId, Domains, Numbered};
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// A click in the diagram, or on a setting.
    Press(Press),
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
    done: usize,
    /// The simulated cluster, including the outcome once a domain has failed.
    world: World,
    /// The state of the models before any failure.
    pub(super) before: Picture,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut saved = self.saved.clone();
        let done = match action {
            Action::Press(press) => {
                saved.presses.truncate(self.done);
                saved.presses.push(press);
                self.done + 1
            }
            Action::Undo => self.done.saturating_sub(1),
            Action::Redo => saved.presses.len().min(self.done + 1),
            Action::Reset => 0,
        };
        Rc::new(Demo::at(saved, done))
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn open(body: &str) -> Demo {
        let saved = Saved::read(body).unwrap_or(Saved { example: Example::TwoSites, presses: Vec::new() });
        let done = saved.presses.len();
        Demo::at(saved, done)
    }

    fn at(saved: Saved, done: usize) -> Demo {
        let world = world(saved.asked(done));
        Demo { before: world.at_work(), saved, done, world }
    }

    /// Returns the selected scenario.
    #[must_use]
    pub(super) fn asked(&self) -> Asked {
        self.saved.asked(self.done)
    }

    /// Returns the applied clicks.
    #[must_use]
    pub(super) fn presses(&self) -> &[Press] {
        &self.saved.presses[..self.done]
    }

    /// Returns the permalink code for the current state.
    #[must_use]
    pub(super) fn link(&self) -> String {
        self.saved.link(self.done)
    }

    /// Returns the layout of the cluster.
    #[must_use]
    pub(super) fn layout(&self) -> &Layout {
        self.world.layout()
    }

    /// Returns the simulated outcome, or `None` if nothing has failed.
    #[must_use]
    pub(super) fn answer(&self) -> Option<&Answer> {
        self.world.answer()
    }

    /// Returns the state of the models just before the outage ends.
    #[must_use]
    pub(super) fn now(&self) -> &Picture {
        self.answer().map_or(&self.before, |answer| &answer.dark)
    }

    /// Returns the slug of the outcome.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        self.answer().map_or("ok", |answer| answer.outcome().as_str())
    }
}

/// Builds the example cluster and simulates the scenario in it.
pub(crate) fn world(Asked { example, lost, lasts }: Asked) -> World {
    let mut world = example.world();
    if let Some(lost) = lost.and_then(|at| u8::try_from(at).ok()) {
        let question = Question { lost: Domains::one(DomainId::numbered(lost)), lasts: lasts.time() };
        // The domain belongs to this cluster, so the command is never rejected.
        let _ = world.apply(&Command::Lose(question));
    }
    world
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::blackout::state::Lasts;

    fn press(demo: Rc<Demo>, presses: &[Action]) -> Rc<Demo> {
        presses.iter().fold(demo, |demo, action| demo.reduce(*action))
    }

    #[test]
    fn what_is_undone_comes_back_until_something_else_is_pressed() {
        let lose = |name| Action::Press(Press::Lose(name));
        let demo = press(Rc::new(Demo::open("")), &[lose("hv-a"), lose("lb-a")]);
        assert_eq!((demo.outcome(), demo.presses().len()), ("no-service", 2));
        let demo = press(demo, &[Action::Undo]);
        assert_eq!(demo.outcome(), "no-quorum");
        let again = press(demo.clone(), &[Action::Redo, Action::Redo]);
        assert_eq!(again.outcome(), "no-service");
        let other = press(demo, &[lose("site-a"), Action::Redo]);
        assert_eq!((other.outcome(), other.presses().len()), ("neither", 2));
        assert_eq!(press(other, &[Action::Reset]).outcome(), "ok");
    }

    #[test]
    fn a_link_leads_back() {
        let presses =
            vec![Press::Lose("site-a"), Press::Example(Example::ThreeSites), Press::Lasts(Lasts::Good)];
        let demo = Demo::at(Saved { example: Example::TwoSites, presses }, 3);
        let link = demo.link();
        let body = tsunagu_lessons::permalink::decode(&link).map(|(_, body)| body.to_owned());
        assert_eq!(body.map(|body| Demo::open(&body)), Ok(demo));
    }
}
