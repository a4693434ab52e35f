//! The `quorum` lesson: how the placement of etcd members determines which failures stop writes.
//!
//! This module implements the first figure, and [`partition`] and [`placement`] the other two.

mod diagram;
mod failures;
pub mod partition;
mod picture;
pub mod placement;
mod reducer;
pub mod tables;
mod tour;
mod votes;

pub use diagram::ClickTarget;
pub use failures::FailurePicture;
#[cfg(feature = "testing")]
pub use tour::testing::tour_steps;

use crate::figure::{Figure, FigureProps, Frame, HistoryAction, verdict_view};
use reducer::{Action, Demo, PLACEMENTS};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::Verdict;
use tsunagu_lessons::quorum::text::{self as messages, Label};
use tsunagu_lessons::quorum::{Plan, SLUG, WriteAvailability};
use tsunagu_model::Step;
use tsunagu_ui::components::{Choice, ChoiceOption, Guide};
use yew::prelude::*;

/// The figure in which the reader fails sites, hosts and links.
pub const FIGURE: Figure = Figure {
    slug: SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <Quorum ..props /> },
    validate: |body| Plan::parse_permalink(body).map(|_| ()),
};

#[component]
fn Quorum(props: &FigureProps) -> Html {
    let lang = props.lang;
    let demo = use_reducer(|| Demo::from_permalink(&props.state));
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));

    let world = Rc::new(demo.world().clone());
    let (next, hint) = demo.tour.suggest(demo.preset(), &world).unzip();
    let suggested_domain = match &next {
        Some(Action::Click(target)) => Some(target.domain),
        _ => None,
    };
    let options = PLACEMENTS.map(|preset| ChoiceOption {
        value: preset.as_str().into(),
        label: messages::placement_name(preset, lang).into(),
    });
    // Reveal the smallest set of failures that stops writes in a placement only after the reader
    // has caused a failure in that placement.
    let notes = PLACEMENTS.map(|preset| {
        if demo.tried.contains(&preset) {
            AttrValue::from(messages::smallest_cut_label(&preset.world(), lang))
        } else {
            Label::Unknown.text(lang).into()
        }
    });
    // A permalink can set a placement that has no button. An out-of-range index then selects none.
    let chosen = PLACEMENTS
        .iter()
        .position(|&preset| demo.preset() == Some(preset))
        .unwrap_or(PLACEMENTS.len());
    let suggested_placement = PLACEMENTS
        .iter()
        .position(|&preset| next == Some(Action::Choose(preset)));
    let is_failure = world.leader().is_none() || demo.outcome() != "ok";
    html! {
        <Frame
            figure={FIGURE}
            class="quorum"
            host={props.clone()}
            code={demo.permalink()}
            step={demo.timeline.past().len()}
            outcome={demo.outcome()}
            writes={WriteAvailability::of(&world).as_str()}
            leader={world.leader().map(|id| picture::member_name(&world, id))}
            suggest_reset={next == Some(Action::History(HistoryAction::Reset))}
            onhistory={dispatch.reform(Action::History)}
        >
            <Choice
                control="placement"
                legend={Label::Placement.text(lang)}
                options={options.to_vec()}
                notes={notes.to_vec()}
                {chosen}
                suggested={suggested_placement}
                onchoose={dispatch.reform(|index: usize| Action::Choose(PLACEMENTS[index]))}
            />
            <FailurePicture
                {lang}
                world={world.clone()}
                next={suggested_domain}
                onclick={dispatch.reform(Action::Click)}
            />
            { verdict_view(verdict(&demo, lang), is_failure) }
            <Guide
                {lang}
                hint={hint.map(|hint| hint.text(lang))}
                takeaway={Label::Takeaway.text(lang)}
            />
        </Frame>
    }
}

fn verdict(demo: &Demo, lang: Lang) -> Verdict {
    let world = demo.world();
    if let Some(rejection) = demo.timeline.last().and_then(Step::rejection) {
        messages::rejected(world, rejection, lang)
    } else if let Some((preset, before)) = &demo.before {
        messages::verdict_after_change((*preset, before), world, lang)
    } else {
        messages::verdict(world, lang)
    }
}
