//! The state of the lesson: settings, a timeline of presses, and what changing a setting changed.

use super::hint::Next;
use std::rc::Rc;
use tsunagu_lessons::volumes::{self, NODE_A, Press, Settings};
use tsunagu_model::volume::{ClaimId, Given, Refusal, Volume, World};
use tsunagu_model::{Step, Timeline};
use yew::Reducible;

/// What was pressed before the reader came: a pod runs on node-a, with its disk.
const OPENING: [Press; 2] = [Press::Attach(NODE_A), Press::Mount(NODE_A)];

/// What the reader can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Ask the world for something.
    Press(Press),
    /// Play the same presses under other settings.
    Choose(Settings),
    /// One step back.
    Undo,
    /// One step forward again.
    Redo,
    /// To the world in which nothing was asked yet.
    Reset,
}

/// Settings, and everything that was pressed under them.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// The settings.
    pub(super) settings: Settings,
    /// The presses and what came of them.
    pub(super) timeline: Timeline<World, Given>,
    /// After a setting was changed, until the next press: what that did.
    pub(super) change: Option<Change>,
}

/// A changed setting, and the first step that went another way because of it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Change {
    /// The settings before.
    pub(super) before: Settings,
    /// The step, and its outcome before; `None`: every step went the same way.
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
    /// From the body of a link; what is none opens the lesson anew.
    #[must_use]
    pub(super) fn open(body: &str) -> Demo {
        let (settings, presses) =
            Settings::read(body).unwrap_or_else(|_| (Settings::default(), OPENING.to_vec()));
        Demo { settings, timeline: Press::replay(settings, presses), change: None }
    }

    /// The same presses under other settings.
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

    /// What led here.
    pub(super) fn presses(&self) -> impl Iterator<Item = Press> + '_ {
        self.timeline.past().iter().filter_map(|step| Press::of(&step.command))
    }

    /// The permalink code of this moment.
    #[must_use]
    pub(super) fn link(&self) -> String {
        self.settings.link(self.presses())
    }

    /// The world at this moment.
    #[must_use]
    pub(super) fn world(&self) -> &World {
        self.timeline.now()
    }

    /// The claim that the lesson is about.
    #[must_use]
    pub(super) fn claim(&self) -> ClaimId {
        volumes::newest(self.world())
    }

    /// Its volume, once there is one.
    #[must_use]
    pub(super) fn volume(&self) -> Option<&Volume> {
        self.world().volume_of(self.claim()).ok()
    }

    /// The slug of the last step: `ok`, or the rule that refused it.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        self.timeline.last().map_or("ok", Step::slug)
    }

    /// Why the last press was refused, if it was.
    #[must_use]
    pub(super) fn refusal(&self) -> Option<&Refusal> {
        self.timeline.last().and_then(Step::refusal)
    }

    /// The press that shows the most now.
    #[must_use]
    pub(super) fn next(&self) -> Option<Next> {
        Next::of(self)
    }
}
