//! The state of the lesson: the settings, a timeline of clicks, and the effect of changing a
//! setting.

use super::hint::Next;
use std::rc::Rc;
use tsunagu_lessons::volumes::{self, NODE_A, Press, Settings};
use tsunagu_model::volume::{ClaimId, Given, Refusal, Volume, World};
use tsunagu_model::{Step, Timeline};
use yew::Reducible;

/// The clicks that set up the initial state: a pod on node-a with the disk mounted.
const OPENING: [Press; 2] = [Press::Attach(NODE_A), Press::Mount(NODE_A)];

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Sends a command to the model.
    Press(Press),
    /// Replays the same clicks under other settings.
    Choose(Settings),
    /// Undoes the last step.
    Undo,
    /// Redoes the last undone step.
    Redo,
    /// Returns to the state before any command.
    Reset,
}

/// The settings, and the clicks made under them.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// The current settings.
    pub(super) settings: Settings,
    /// The clicks and their outcomes.
    pub(super) timeline: Timeline<World, Given>,
    /// The effect of the last settings change, kept until the next click.
    pub(super) change: Option<Change>,
}

/// A settings change, and the first step whose outcome it changed.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Change {
    /// The previous settings.
    pub(super) before: Settings,
    /// That step before and after the change, or `None` if no outcome changed.
    pub(super) step: Option<(Step<World>, Step<World>)>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        match action {
            Action::Press(press) => {
                demo.timeline.apply(press.command(demo.timeline.now()));
            }
            Action::Choose(settings) => return Rc::new(demo.under(settings)),
            Action::Undo => drop(demo.timeline.undo()),
            Action::Redo => drop(demo.timeline.redo()),
            Action::Reset => demo.timeline = Timeline::of(demo.settings.given()),
        }
        demo.change = None;
        Rc::new(demo)
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn open(body: &str) -> Demo {
        let (settings, presses) =
            Settings::read(body).unwrap_or_else(|_| (Settings::default(), OPENING.to_vec()));
        Demo { settings, timeline: Press::replay(settings, presses), change: None }
    }

    /// Replays the same clicks under other settings.
    fn under(&self, settings: Settings) -> Demo {
        if settings == self.settings {
            return self.clone();
        }
        let timeline = Press::replay(settings, self.presses());
        let steps = self.timeline.past().iter().zip(timeline.past());
        let step = steps
            .filter(|(before, after)| before.slug() != after.slug())
            .map(|(before, after)| (before.clone(), after.clone()))
            .next();
        Demo { settings, timeline, change: Some(Change { before: self.settings, step }) }
    }

    /// Returns the applied clicks.
    pub(super) fn presses(&self) -> impl Iterator<Item = Press> + '_ {
        self.timeline.past().iter().filter_map(|step| Press::of(&step.command))
    }

    /// Returns the permalink code for the current state.
    #[must_use]
    pub(super) fn link(&self) -> String {
        self.settings.link(self.presses())
    }

    /// Returns the current state.
    #[must_use]
    pub(super) fn world(&self) -> &World {
        self.timeline.now()
    }

    /// Returns the PVC that the lesson is about.
    #[must_use]
    pub(super) fn claim(&self) -> ClaimId {
        volumes::newest(self.world())
    }

    /// Returns the PV of that PVC, if it has one.
    #[must_use]
    pub(super) fn volume(&self) -> Option<&Volume> {
        self.world().volume_of(self.claim()).ok()
    }

    /// Returns the outcome of the last step: `ok`, or the slug of the rule that rejected it.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        self.timeline.last().map_or("ok", Step::slug)
    }

    /// Returns why the last click was rejected, if it was.
    #[must_use]
    pub(super) fn refusal(&self) -> Option<&Refusal> {
        self.timeline.last().and_then(Step::refusal)
    }

    /// Returns the suggested next click.
    #[must_use]
    pub(super) fn next(&self) -> Option<Next> {
        Next::of(self)
    }
}
