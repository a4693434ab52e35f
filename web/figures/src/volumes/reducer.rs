//! The state of the figure: the settings, a timeline of clicks, and the effect of changing a
//! setting.

use super::tour::Goal;
use std::rc::Rc;
use tsunagu_lessons::volumes::{self, NODE_A, Settings, UserAction};
use tsunagu_model::volume::{ClaimId, Command, InitialState, Rejection, Volume, World};
use tsunagu_model::{Step, Timeline};
use yew::Reducible;

/// The steps that are already applied when the figure opens: a pod on node-a mounts the volume.
const OPENING_STEPS: [UserAction; 2] = [UserAction::Attach(NODE_A), UserAction::Mount(NODE_A)];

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
    /// The goals of the tour that the reader has not reached yet.
    pub(super) remaining_goals: Vec<Goal>,
    /// Whether the timeline still starts with [`OPENING_STEPS`], which the reader did not choose.
    has_opening_steps: bool,
    /// The settings and the timeline from before the last [`Effect::Restarted`], for undo.
    before_restart: Option<(Settings, Timeline<World, InitialState>)>,
}

/// A settings change.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Change {
    /// The previous settings.
    pub(super) before: Settings,
    /// What the change did to the timeline.
    pub(super) effect: Effect,
}

/// What a settings change did to the timeline.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Effect {
    /// The timeline was empty.
    NothingToReplay,
    /// The timeline was reset to its initial state, in which the PVC has just been created.
    Restarted,
    /// Every step has the same outcome as before.
    Same,
    /// This step has a different outcome. If several do, the first attach is preferred.
    Differs(Step<World>),
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        demo.change = None;
        match action {
            Action::Click(click) => {
                demo.timeline.apply(click.command(demo.timeline.now()));
            }
            Action::Choose(settings) => demo.change_settings(settings),
            Action::Undo => demo.undo(),
            Action::Redo => {
                demo.timeline.redo();
            }
            Action::Reset => {
                demo.timeline = Timeline::from_start(demo.settings.initial_state());
                demo.before_restart = None;
                if demo.remaining_goals.is_empty() {
                    demo.remaining_goals = Goal::ALL.to_vec();
                }
            }
        }
        // Once the timeline has been emptied, all later steps are the reader's own.
        if demo.timeline.past().is_empty() {
            demo.has_opening_steps = false;
        }
        demo.update_goals();
        Rc::new(demo)
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the state after
    /// [`OPENING_STEPS`].
    #[must_use]
    pub(super) fn from_permalink(body: &str) -> Demo {
        let link = Settings::parse_permalink(body).ok();
        let has_opening_steps = link.is_none();
        let (settings, clicks) = link.unwrap_or((Settings::default(), OPENING_STEPS.to_vec()));
        let mut demo = Demo {
            settings,
            timeline: UserAction::replay(settings, clicks),
            change: None,
            remaining_goals: Goal::ALL.to_vec(),
            has_opening_steps,
            before_restart: None,
        };
        demo.update_goals();
        demo
    }

    /// Undoes the last step. If the timeline is empty because a settings change reset it, restores
    /// the settings and the timeline from before that change.
    fn undo(&mut self) {
        let undid_step = self.timeline.undo();
        if undid_step {
            return;
        }
        if let Some((settings, timeline)) = self.before_restart.take() {
            self.settings = settings;
            self.timeline = timeline;
            self.has_opening_steps = true;
        }
    }

    fn update_goals(&mut self) {
        let mut goals = std::mem::take(&mut self.remaining_goals);
        goals.retain(|goal| !goal.is_reached(self));
        self.remaining_goals = goals;
    }

    /// Replays the clicks under other settings.
    ///
    /// The opening steps make node-a the first consumer, which hides the difference between the
    /// binding modes. If the timeline still contains those steps, changing the zones or the binding
    /// mode therefore resets it instead.
    fn change_settings(&mut self, settings: Settings) {
        let before = self.settings;
        let affects_provisioning =
            before.zones != settings.zones || before.binding != settings.binding;
        let restarts = self.has_opening_steps && affects_provisioning;
        let timeline = if restarts {
            Timeline::from_start(settings.initial_state())
        } else {
            UserAction::replay(settings, self.clicks())
        };

        let steps = self.timeline.past().iter().zip(timeline.past());
        // `false` sorts first, so an attach is preferred over other steps.
        let changed_step = steps
            .filter(|(before, after)| before.slug() != after.slug())
            .min_by_key(|(_, step)| !matches!(step.command, Command::Attach { .. }));
        let effect = match changed_step {
            Some((_, step)) => Effect::Differs(step.clone()),
            None if restarts => Effect::Restarted,
            None if timeline.past().is_empty() => Effect::NothingToReplay,
            None => Effect::Same,
        };
        self.settings = settings;
        let previous = std::mem::replace(&mut self.timeline, timeline);
        if restarts {
            self.before_restart = Some((before, previous));
        }
        self.change = Some(Change { before, effect });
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

    /// Returns the PV of the lesson's PVC, if it has one.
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
}
