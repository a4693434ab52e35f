//! The state of the lesson: the settings, a timeline of clicks, and the effect of changing a
//! setting.

use super::hint::Suggestion;
use std::rc::Rc;
use tsunagu_lessons::volumes::{self, NODE_A, Settings, UserAction};
use tsunagu_model::volume::{ClaimId, InitialState, Rejection, Volume, World};
use tsunagu_model::{Step, Timeline};
use yew::Reducible;

/// The clicks that set up the initial state: a pod on node-a with the disk mounted.
const INITIAL_CLICKS: [UserAction; 2] = [UserAction::Attach(NODE_A), UserAction::Mount(NODE_A)];

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Sends a command to the model.
    Click(UserAction),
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
    pub(super) timeline: Timeline<World, InitialState>,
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
            Action::Click(click) => {
                demo.timeline.apply(click.command(demo.timeline.now()));
            }
            Action::Choose(settings) => return Rc::new(demo.with_settings(settings)),
            Action::Undo => {
                demo.timeline.undo();
            }
            Action::Redo => {
                demo.timeline.redo();
            }
            Action::Reset => demo.timeline = Timeline::from_start(demo.settings.initial_state()),
        }
        demo.change = None;
        Rc::new(demo)
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn from_permalink(body: &str) -> Demo {
        let (settings, clicks) = Settings::parse_permalink(body)
            .unwrap_or_else(|_| (Settings::default(), INITIAL_CLICKS.to_vec()));
        Demo {
            settings,
            timeline: UserAction::replay(settings, clicks),
            change: None,
        }
    }

    /// Replays the same clicks under other settings.
    fn with_settings(&self, settings: Settings) -> Demo {
        if settings == self.settings {
            return self.clone();
        }
        let timeline = UserAction::replay(settings, self.clicks());
        let mut steps = self.timeline.past().iter().zip(timeline.past());
        let step = steps
            .find(|(before, after)| before.slug() != after.slug())
            .map(|(before, after)| (before.clone(), after.clone()));
        Demo {
            settings,
            timeline,
            change: Some(Change {
                before: self.settings,
                step,
            }),
        }
    }

    /// Returns the applied clicks.
    pub(super) fn clicks(&self) -> impl Iterator<Item = UserAction> + '_ {
        self.timeline
            .past()
            .iter()
            .filter_map(|step| UserAction::from_command(&step.command))
    }

    /// Returns the permalink code for the current state.
    #[must_use]
    pub(super) fn permalink(&self) -> String {
        self.settings.permalink(self.clicks())
    }

    /// Returns the current state.
    #[must_use]
    pub(super) fn world(&self) -> &World {
        self.timeline.now()
    }

    /// Returns the PVC that the lesson is about.
    #[must_use]
    pub(super) fn claim(&self) -> ClaimId {
        volumes::latest_claim(self.world())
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
    pub(super) fn rejection(&self) -> Option<&Rejection> {
        self.timeline.last().and_then(Step::rejection)
    }

    /// Returns the suggested next click.
    #[must_use]
    pub(super) fn suggestion(&self) -> Option<Suggestion> {
        Suggestion::for_demo(self)
    }
}
