//! The time slider and history, for viewing past states.

use crate::page::ViewProps;
use crate::route::Route;
use jiff::{Timestamp, ZonedDateTime, tz::TimeZone};
use std::collections::BTreeSet;
use tsunagu_live::{Connection, Step, Time, Transition};
use tsunagu_ui::components::{Icon, Shape};
use tsunagu_words::watch::Label;
use yew::prelude::*;

/// The maximum number of transitions listed.
const LISTED: usize = 10;

/// Formats a timestamp as the local time of day.
#[must_use]
pub fn clock(at: Time) -> String {
    ZonedDateTime::new(Timestamp::from_millisecond(at).unwrap_or_default(), TimeZone::system())
        .strftime("%T")
        .to_string()
}

/// A slider over the whole recording, with a marker wherever an object started waiting.
#[component]
pub(crate) fn Slider(ViewProps { view }: &ViewProps) -> Html {
    let (lang, (from, to), at) = (view.lang, view.span, view.snapshot.at);
    let seconds = |at: Time| (at - from + 999) / 1000;
    let began = view.transitions.iter().filter(|one| one.step == Step::Began);
    let marks: BTreeSet<Time> = began.map(|one| (one.at - from) * 200 / (to - from).max(1)).collect();
    let (state, back) = match view.status.connection {
        Connection::Live => (Label::Live, Label::ToLive),
        Connection::Lost(_) => (Label::Offline, Label::ToEnd),
        Connection::None => (Label::Recorded, Label::ToEnd),
    };
    html! {
        <div class="slider">
            <time>{ clock(from) }</time>
            <div>
                <svg aria-hidden="true">
                    { for marks.iter().map(|mark| html! { <circle cx={format!("{}%", *mark as f32 / 2.0)} cy="4" r="3" /> }) }
                </svg>
                <input
                    type="range"
                    min="0"
                    max={seconds(to).to_string()}
                    value={seconds(view.route.at.map_or(to, |_| at)).to_string()}
                    data-from={from.to_string()}
                    aria-label={Label::Moment.text(lang)}
                    aria-valuetext={clock(at)}
                />
            </div>
            <time class="shown-at">{ clock(at) }</time>
            <a class="pill" data-action="live" aria-current={view.route.follows().then_some("time")} href={view.route.with(|to| (to.at, to.what_if, to.way) = (None, None, None))}>
                { if view.route.follows() { state } else { back }.text(lang) }
            </a>
        </div>
    }
}

/// Lists when objects started and stopped waiting, newest first. When viewing the past, it shows
/// the transitions around that time.
#[component]
pub(crate) fn History(ViewProps { view }: &ViewProps) -> Html {
    let lang = view.lang;
    let past = view.transitions.partition_point(|one| one.at <= view.snapshot.at);
    let end = (past + LISTED / 2).max(LISTED).min(view.transitions.len());
    let row = |one: &Transition| {
        let to = |at| {
            Route::default()
                .with(|to| (to.at, to.wait) = (Some(at), Some(format!("{}/{}", one.namespace, one.object))))
        };
        let (shape, label, at) = match one.step {
            Step::Began => (Shape::Clock, Label::Began, one.told),
            Step::Changed => (Shape::Redo, Label::Changed, one.told),
            Step::Ceased => (Shape::Check, Label::Ceased, one.at),
        };
        html! {
            <li>
                <a href={to(at)} data-top=""><time>{ clock(one.at) }</time><Icon {shape} /><span><b>{ &one.object }</b>{ " " }{ label.text(lang) }</span></a>
                if one.step == Step::Began && one.at > view.span.0 {
                    <a class="pill" data-action="before" data-top="" href={to(one.at - 2000)}>{ Label::Before.text(lang) }</a>
                }
            </li>
        }
    };
    html! {
        if end > 0 {
            <section id="history">
                <h2>{ Label::History.text(lang) }</h2>
                <ol>{ for view.transitions[..end].iter().rev().take(LISTED).map(row) }</ol>
            </section>
        }
    }
}
