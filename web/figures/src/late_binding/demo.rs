//! Adapts the scenarios of the `late-binding` lesson to [`ReplayDemo`], which holds the state of a
//! figure, and renders the layout that the lesson's figures share.

use crate::figure::{Figure, FigureAction, FigureProps, Frame, Replay, ReplayDemo, verdict_view};
use tsunagu_i18n::Tone;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::text::Captions;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_ui::components::Guide;
use yew::prelude::*;

impl<S: Scenario> Replay for S {
    type Click = S::Action;
    type Goal = <S as Scenario>::Goal;

    const GOALS: &'static [Self::Goal] = <S as Scenario>::GOALS;

    fn parse_permalink(body: &str) -> Result<Vec<S::Action>, LinkError> {
        <S as Scenario>::parse_permalink(body)
    }

    fn replay(clicks: &[S::Action]) -> S {
        Scenario::replay(clicks)
    }

    fn is_reached(&self, goal: Self::Goal) -> bool {
        self.is_at_goal(goal)
    }
}

/// Returns the suggested action, or `None` once the reader has reached every goal.
pub(super) fn suggest<S: Scenario>(demo: &ReplayDemo<S>) -> Option<S::Action> {
    Some(demo.state.action_toward(demo.next_goal()?))
}

/// Returns a callback that performs an action.
pub(super) fn on_action<S: Scenario + 'static>(
    demo: &UseReducerHandle<ReplayDemo<S>>,
) -> Callback<S::Action> {
    let demo = demo.dispatcher();
    Callback::from(move |action| demo.dispatch(FigureAction::Click(action)))
}

/// Renders a figure: its frame, the picture, the verdict and the guide.
pub(super) fn layout<S: Scenario + 'static>(
    figure: Figure,
    props: &FigureProps,
    demo: &UseReducerHandle<ReplayDemo<S>>,
    captions: Captions,
    picture: Html,
) -> Html {
    let Captions {
        verdict,
        hint,
        takeaway,
    } = captions;
    let is_failure = verdict.tone == Tone::Danger;
    let dispatcher = demo.dispatcher();
    html! {
        <Frame
            {figure}
            class={classes!("sandbox-figure", figure.slug)}
            host={props.clone()}
            code={S::permalink(demo.clicks())}
            step={demo.clicks().len()}
            outcome={demo.state.outcome_slug()}
            onhistory={move |action| dispatcher.dispatch(FigureAction::History(action))}
        >
            { picture }
            { verdict_view(verdict, is_failure) }
            <Guide lang={props.lang} {hint} {takeaway} />
        </Frame>
    }
}
