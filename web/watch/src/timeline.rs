//! The time slider and history, for viewing past states.

use crate::page::ViewProps;
use crate::route::Route;
use crate::text::Label;
use jiff::{Timestamp, ZonedDateTime, tz::TimeZone};
use std::collections::BTreeSet;
use tsunagu_live::{Connection, Time, Transition, TransitionKind};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// The maximum number of transitions listed.
const MAX_LISTED_TRANSITIONS: usize = 10;
/// The number of positions to which the slider's markers are rounded, which limits their number.
const MARKER_POSITIONS: Time = 200;
/// How far before a transition its "before" link goes, in milliseconds.
const BEFORE_OFFSET_MS: Time = 2000;

/// Formats a timestamp as the local time of day.
#[must_use]
pub fn format_time(at: Time) -> String {
    ZonedDateTime::new(
        Timestamp::from_millisecond(at).unwrap_or_default(),
        TimeZone::system(),
    )
    .strftime("%T")
    .to_string()
}

/// A slider over the whole recording, with a marker wherever an object started waiting.
#[component]
pub(crate) fn Slider(ViewProps { view }: &ViewProps) -> Html {
    let lang = view.lang;
    let (from, to) = view.span;
    let at = view.snapshot.at;
    // The slider's unit is seconds since the start, rounded up.
    let seconds = |at: Time| (at - from + 999) / 1000;
    let started = view
        .transitions
        .iter()
        .filter(|transition| transition.kind == TransitionKind::Stuck);
    let positions: BTreeSet<Time> = started
        .map(|transition| (transition.at - from) * MARKER_POSITIONS / (to - from).max(1))
        .collect();
    let (status_label, return_label) = match view.status.connection {
        Connection::Live => (Label::Live, Label::ToLive),
        Connection::Behind => (Label::Syncing, Label::ToLive),
        Connection::Lost(_) => (Label::Offline, Label::ToEnd),
        Connection::None => (Label::Recorded, Label::ToEnd),
    };
    let label = if view.route.follows_cluster() {
        status_label
    } else {
        return_label
    };
    let latest_url = view.route.url_with(|route| {
        route.at = None;
        route.what_if = None;
        route.fix = None;
    });
    let markers = positions.iter().map(|&position| {
        let x = format!("{}%", (100 * position) as f32 / MARKER_POSITIONS as f32);
        html! { <circle cx={x} cy="4" r="3" /> }
    });

    html! {
        <div class="slider">
            <time>{ format_time(from) }</time>
            <div>
                <svg aria-hidden="true">
                    { for markers }
                </svg>
                <input
                    type="range"
                    min="0"
                    max={seconds(to).to_string()}
                    value={seconds(view.route.at.map_or(to, |_| at)).to_string()}
                    data-from={from.to_string()}
                    aria-label={Label::Time.text(lang)}
                    aria-valuetext={format_time(at)}
                />
            </div>
            <time class="current-time">{ format_time(at) }</time>
            <a
                class="pill"
                data-action="live"
                aria-current={view.route.follows_cluster().then_some("time")}
                href={latest_url}
            >
                { label.text(lang) }
            </a>
        </div>
    }
}

/// Lists when objects started and stopped waiting, newest first. When viewing the past, it shows
/// the transitions around that time.
#[component]
pub(crate) fn History(ViewProps { view }: &ViewProps) -> Html {
    let lang = view.lang;
    let past_count = view
        .transitions
        .partition_point(|transition| transition.at <= view.snapshot.at);
    let end = (past_count + MAX_LISTED_TRANSITIONS / 2)
        .max(MAX_LISTED_TRANSITIONS)
        .min(view.transitions.len());
    let row = |transition: &Transition| {
        let url_at = |at| {
            Route::default().url_with(|route| {
                route.at = Some(at);
                route.object = Some(format!("{}/{}", transition.namespace, transition.object));
            })
        };
        // A diagnosis is reported only once it is stable, so link to the time of that report.
        let (shape, label, at) = match transition.kind {
            TransitionKind::Stuck => (Shape::Clock, Label::StartedWaiting, transition.reported_at),
            TransitionKind::Changed => (Shape::Redo, Label::Changed, transition.reported_at),
            TransitionKind::Resolved => (Shape::Check, Label::StoppedWaiting, transition.at),
        };
        html! {
            <li>
                <a href={url_at(at)} data-scroll-to-top="">
                    <time>{ format_time(transition.at) }</time>
                    <Icon {shape} />
                    <span><b>{ &transition.object }</b>{ " " }{ label.text(lang) }</span>
                </a>
                if transition.kind == TransitionKind::Stuck && transition.at > view.span.0 {
                    <a
                        class="pill"
                        data-action="before"
                        data-scroll-to-top=""
                        href={url_at(transition.at - BEFORE_OFFSET_MS)}
                    >
                        { Label::Before.text(lang) }
                    </a>
                }
            </li>
        }
    };
    let listed = view.transitions[..end]
        .iter()
        .rev()
        .take(MAX_LISTED_TRANSITIONS);
    html! {
        if end > 0 {
            <section id="history">
                <h2>{ Label::History.text(lang) }</h2>
                <ol>
                    { for listed.map(row) }
                </ol>
            </section>
        }
    }
}
