//! The `reclaim` lesson: does deleting a PVC delete its data, and does a new PVC with the same name
//! get it back?

mod picture;
mod reducer;
mod tour;

#[cfg(feature = "testing")]
pub use tour::testing::tour_steps;

use crate::figure::{Figure, FigureProps, Frame, HistoryAction, verdict_view};
use picture::Picture;
use reducer::{Action, Demo};
use tsunagu_i18n::Tone;
use tsunagu_lessons::reclaim;
use tsunagu_lessons::reclaim::text::{self as messages, Hint, Label};
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_ui::components::{Choice, ChoiceOption, Guide};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: reclaim::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <Reclaim ..props /> },
    validate: |body| reclaim::parse_permalink(body).map(|_| ()),
};

/// The root component of the figure.
#[component]
pub fn Reclaim(props: &FigureProps) -> Html {
    let lang = props.lang;
    let demo = use_reducer(|| Demo::from_permalink(&props.state));
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));

    let picture_root = use_node_ref();

    let (next, hint) = tour::suggest(&demo).unzip();
    let picture = Picture {
        world: &demo.world,
        next: match next {
            Some(Action::Click(click)) => Some(click),
            _ => None,
        },
        on_click: dispatch.reform(Action::Click),
        root: picture_root,
        lang,
    };
    let suggested_policy = match next {
        Some(Action::Choose(policy)) => Some(policy as usize),
        _ => None,
    };
    let onchoose = dispatch.reform(|index: usize| Action::Choose(ReclaimPolicy::ALL[index]));
    let options = ReclaimPolicy::ALL.map(|policy| ChoiceOption {
        value: policy.as_str().into(),
        label: policy.as_str().into(),
    });
    let verdict = if demo.was_replayed {
        messages::replay_verdict(&demo.world, demo.policy, lang)
    } else {
        messages::verdict(&demo.world, lang)
    };
    let is_failure = verdict.tone == Tone::Danger;
    html! {
        <Frame
            figure={FIGURE}
            class="reclaim"
            host={props.clone()}
            code={reclaim::permalink(demo.policy, demo.clicks())}
            step={demo.clicks().len()}
            outcome={demo.outcome()}
            suggest_reset={next == Some(Action::History(HistoryAction::Reset))}
            onhistory={dispatch.reform(Action::History)}
        >
            <div class="policy">
                <span aria-hidden="true">{ Label::Policy.text(lang) }</span>
                <Choice
                    control="reclaim"
                    legend={Label::Policy.text(lang)}
                    options={options.to_vec()}
                    chosen={demo.policy as usize}
                    suggested={suggested_policy}
                    {onchoose}
                />
            </div>
            { picture.render() }
            { verdict_view(verdict, is_failure) }
            <Guide
                {lang}
                hint={hint.map(|hint| hint.text(lang))}
                takeaway={Hint::Takeaway.text(lang)}
            />
        </Frame>
    }
}
