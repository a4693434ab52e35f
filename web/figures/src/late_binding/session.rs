//! The state that the figures of the `late-binding` lesson share: a list of actions, and the
//! [`Scenario`] that results from it.

use crate::figure::{Clock, Context, Hint, State, View, failure_view};
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::text::Captions;
use tsunagu_lessons::permalink::{self, LinkError};
use yew::prelude::*;

/// A scenario that can be drawn.
pub(super) trait Drawn: Scenario + Clone + 'static {
    /// Returns the sentences for this state.
    fn captions(&self, context: &Context<Self::Action>) -> Captions;

    /// Returns the question that a discovery answers.
    fn question(discovery: Self::Discovery, lang: Lang) -> &'static str;

    /// See [`State::hint`].
    fn hint(&self, discovery: Self::Discovery, lang: Lang) -> Option<Hint<Self::Action>>;

    /// See [`State::clock`].
    fn clock(&self) -> Option<Clock> {
        None
    }

    /// See [`View::evidence`].
    fn evidence(&self, _scene: &Scene<Self>) -> Option<String> {
        None
    }

    /// Renders the picture and its controls.
    fn picture(&self, scene: &Scene<Self>, context: &Context<Self::Action>) -> Html;
}

/// The part of a scenario that one figure shows.
#[derive(Clone)]
pub(super) struct Scene<S: Scenario + 'static> {
    pub(super) slug: &'static str,
    /// The actions that have been taken when the figure opens.
    pub(super) opening: &'static [S::Action],
    /// The actions that have a control, or `None` if all do.
    pub(super) controls: Option<&'static [S::Action]>,
    pub(super) discoveries: &'static [S::Discovery],
    /// Returns the sentence that sums up the figure, if it is not that of the whole scenario.
    pub(super) takeaway: Option<fn(Lang) -> &'static str>,
}

impl<S: Drawn> Scene<S> {
    /// The whole scenario.
    pub(super) const WHOLE: Scene<S> = Scene {
        slug: S::SLUG,
        opening: &[],
        controls: None,
        discoveries: S::DISCOVERIES,
        takeaway: None,
    };

    pub(super) fn has_control(&self, action: S::Action) -> bool {
        self.controls
            .is_none_or(|controls| controls.contains(&action))
    }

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
    scene: Scene<S>,
    /// All actions, including those of the opening.
    actions: Vec<S::Action>,
    pub(super) scenario: S,
}

impl<S: Drawn> State for Session<S> {
    type Click = S::Action;
    type Discovery = S::Discovery;

    fn is_small(&self) -> bool {
        self.scene.controls.is_some()
    }

    fn permalink(&self) -> String {
        permalink::create(self.scene.slug, &self.actions)
    }

    fn restore(&self, body: &str) -> Result<Session<S>, LinkError> {
        let (scene, actions) = (self.scene.clone(), S::parse_permalink(body)?);
        let own = actions.strip_prefix(scene.opening);
        if !own.is_some_and(|own| own.iter().all(|&action| scene.has_control(action))) {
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

    fn shows(&self, discovery: S::Discovery) -> bool {
        self.scenario.shows(discovery)
    }

    fn question(&self, discovery: S::Discovery, lang: Lang) -> &'static str {
        S::question(discovery, lang)
    }

    fn hint(&self, discovery: S::Discovery, lang: Lang) -> Option<Hint<S::Action>> {
        self.scenario.hint(discovery, lang)
    }

    fn clock(&self) -> Option<Clock> {
        self.scenario.clock()
    }

    fn view(&self, context: &Context<S::Action>) -> View {
        let Captions { verdict, takeaway } = self.scenario.captions(context);
        View {
            class: classes!("sandbox-figure", S::SLUG),
            body: self.scenario.picture(&self.scene, context),
            verdict: failure_view(verdict),
            evidence: self.scenario.evidence(&self.scene),
            takeaway: self
                .scene
                .takeaway
                .map_or(takeaway, |text| text(context.lang)),
            ..View::default()
        }
    }
}
