//! The state of the lesson's figures that have no clock: a list of actions, and the [`Scenario`]
//! that results from it.

use crate::figure::motion::Cue;
use crate::figure::{Clock, Context, Hint, State, View, failure_props};
use tsunagu_i18n::Lang;
use tsunagu_lessons::Verdict;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::permalink::{self, LinkError};
use yew::prelude::*;

/// A [`Scenario`] with the picture, verdict and hints that a figure needs to show it.
pub(super) trait Drawn: Scenario + Clone + 'static {
    /// Returns the verdict on this state.
    fn verdict(&self, lang: Lang) -> Verdict;

    /// Returns the next action toward a discovery. See [`State::hint`].
    fn hint(&self, discovery: Self::Discovery, lang: Lang) -> Option<Hint<Self::Action>>;

    /// Returns whether a discovery only prepares for later ones. See [`State::is_prelude`].
    fn is_prelude(_discovery: Self::Discovery) -> bool {
        false
    }

    /// Returns the hint that makes an unreachable discovery reachable again. See
    /// [`State::restart_hint`].
    fn restart_hint(_discovery: Self::Discovery, lang: Lang) -> Hint<Self::Action> {
        Hint::reset(lang)
    }

    /// Returns the animation of the last click.
    fn motion(&self) -> Vec<Cue> {
        Vec::new()
    }

    /// Returns terminal output that supports the verdict, if any. See [`View::evidence`].
    fn evidence(&self, _scene: &Scene<Self>) -> Option<String> {
        None
    }

    /// Renders the picture and its controls.
    fn picture(&self, scene: &Scene<Self>, context: &Context<Self::Action>) -> Html;
}

/// One figure's opening state, controls and discoveries. Several figures can share a [`Scenario`].
#[derive(Clone)]
pub(super) struct Scene<S: Scenario + 'static> {
    pub(super) slug: &'static str,
    /// The actions that have been taken when the figure opens.
    pub(super) opening: &'static [S::Action],
    /// The actions that have a control.
    pub(super) controls: &'static [S::Action],
    /// The ideas that the figure is meant to show, in the order in which the hints teach them.
    pub(super) discoveries: &'static [S::Discovery],
    /// Returns the sentence that sums up the figure.
    pub(super) takeaway: fn(Lang) -> &'static str,
}

impl<S: Drawn> Scene<S> {
    pub(super) fn open(self) -> Session<S> {
        Session {
            actions: self.opening.to_vec(),
            scenario: S::replay(self.opening),
            scene: self,
        }
    }
}

/// A scene after the reader's actions.
#[derive(Clone)]
pub(super) struct Session<S: Drawn> {
    pub(super) scene: Scene<S>,
    /// All actions, including the scene's `opening` actions.
    actions: Vec<S::Action>,
    pub(super) scenario: S,
}

impl<S: Drawn> State for Session<S> {
    type Click = S::Action;
    type Discovery = S::Discovery;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        permalink::create(self.scene.slug, &self.actions)
    }

    fn restore(&self, body: &str) -> Result<Session<S>, LinkError> {
        let (scene, actions) = (self.scene.clone(), S::parse_permalink(body)?);
        let own = actions.strip_prefix(scene.opening);
        if !own.is_some_and(|own| own.iter().all(|action| scene.controls.contains(action))) {
            return Err(LinkError::InvalidState);
        }
        let scenario = S::replay(&actions);
        Ok(Session {
            scene,
            actions,
            scenario,
        })
    }

    fn apply(&mut self, click: S::Action) {
        self.actions.push(click);
        self.scenario = S::replay(&self.actions);
    }

    fn outcome(&self) -> &'static str {
        self.scenario.outcome_slug()
    }

    fn discoveries(&self) -> Vec<S::Discovery> {
        self.scene.discoveries.to_vec()
    }

    fn is_prelude(&self, discovery: S::Discovery) -> bool {
        S::is_prelude(discovery)
    }

    fn shows(&self, discovery: S::Discovery) -> bool {
        self.scenario.shows(discovery)
    }

    fn restart_hint(&self, discovery: S::Discovery, lang: Lang) -> Hint<S::Action> {
        S::restart_hint(discovery, lang)
    }

    fn motion(&self, _: Option<&Clock>) -> Vec<Cue> {
        self.scenario.motion()
    }

    fn hint(&self, discovery: S::Discovery, lang: Lang) -> Option<Hint<S::Action>> {
        self.scenario.hint(discovery, lang)
    }

    fn view(&self, context: &Context<S::Action>) -> View {
        View {
            class: classes!("sandbox-figure", S::SLUG),
            body: self.scenario.picture(&self.scene, context),
            verdicts: vec![failure_props(self.scenario.verdict(context.lang))],
            evidence: self.scenario.evidence(&self.scene),
            takeaway: (self.scene.takeaway)(context.lang),
            ..View::default()
        }
    }
}
