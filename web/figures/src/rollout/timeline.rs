//! The timeline of a rollout: the health of the app, with a column for each [`Frame`].
//!
//! It is a grid, because Chromium keeps the old layout of a table whose `colspan` changes.

use super::Rollout;
use tsunagu_cluster_text::format_duration;
use tsunagu_i18n::Lang;
use tsunagu_lessons::rollout::text::Label;
use tsunagu_lessons::rollout::{Frame, Health};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// Renders the timeline, whose columns fill in as the clock reaches them.
pub(super) fn view(state: &Rollout, lang: Lang) -> Html {
    let (frames, future) = state.run.frames().split_at(state.choices.frame + 1);
    let periods = frames.chunk_by(|frame, next| frame.health == next.health);
    html! {
        <div class="timeline" role="group" aria-label={Label::Timeline.text(lang)}>
            <span>{ Label::App.text(lang) }</span>
            <ol>
                { for periods.map(|frames| period(frames, lang)) }
                { for future.iter().map(|_| html! { <li aria-hidden="true" /> }) }
            </ol>
        </div>
    }
}

/// Renders consecutive frames with the same health as one bar, below the time of each.
fn period(frames: &[Frame], lang: Lang) -> Html {
    let health = frames[0].health;
    let (shape, label) = match health {
        Health::Serving => (Shape::Check, Label::Serving),
        Health::Down => (Shape::Cross, Label::Down),
        Health::TwoWriters => (Shape::Pencil, Label::TwoWriters),
    };
    html! {
        <li data-columns={frames.len().to_string()}>
            for frame in frames {
                <small>{ time(frame, lang) }</small>
            }
            <div data-bar={health.as_str()}><Icon {shape} /><span>{ label.text(lang) }</span></div>
        </li>
    }
}

/// Formats the time of a frame.
fn time(frame: &Frame, lang: Lang) -> String {
    match frame.elapsed {
        Some(elapsed) => format_duration(elapsed, lang),
        None => Label::Before.text(lang).to_owned(),
    }
}
