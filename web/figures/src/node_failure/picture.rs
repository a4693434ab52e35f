//! The timeline of the two nodes.

use super::bars::{self, Bar, BarKind, MINUTES_BEFORE, minutes};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::END;
use tsunagu_lessons::node_failure::simulation::Simulation;
use tsunagu_lessons::node_failure::text::{self as messages, Label};
use tsunagu_lessons::node_failure::trace::{OutageTrace, spans, state_at};
use tsunagu_model::cluster::examples::{Fix, Outage};
use tsunagu_model::time::Millis;
use yew::prelude::*;

/// The end of the timeline, in minutes after the failure. The style sheet positions the controls
/// on the same scale.
const MINUTES_AFTER: f64 = 22.0;

/// The height of the timeline, without the handle below it. The unit of all y coordinates is a
/// sixteenth of a rem.
const HEIGHT: f64 = 122.0;

/// The node of each lane.
const NODES: [&str; 2] = ["node-a", "node-b"];

/// The y coordinate of the bars in each lane. The node names are drawn above them.
const BAR_TOPS: [f64; 2] = [38.0, 90.0];
const BAR_HEIGHT: f64 = 28.0;

/// The class of the labels in each layout, and its smallest width of the timeline, in em.
const LAYOUTS: [(&str, f64); 2] = [("wide", 47.0), ("narrow", 30.0)];

/// Properties for [`Picture`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct PictureProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The outage to draw.
    pub(super) simulation: Rc<Simulation>,
    /// The time on the clock, or `None` to hide what happens after the failure.
    pub(super) now: Option<Millis>,
    /// Whether nothing changes after `now`, so that the bars extend to the end of the timeline.
    pub(super) is_over: bool,
    /// Whether to draw the handle that moves the time of the fix.
    pub(super) has_marker: bool,
}

/// A to-scale timeline of both nodes: where the pod runs, where its volume is attached, and what it
/// is waiting for.
#[component]
pub(super) fn Picture(props: &PictureProps) -> Html {
    let PictureProps {
        lang,
        ref simulation,
        now,
        is_over,
        has_marker,
    } = *props;
    let is_revealed = now.is_some();
    let until = now.filter(|_| !is_over).unwrap_or(END);
    let bars = if is_revealed {
        bars::outage_bars(simulation, until, lang)
    } else {
        bars::quiz_bars(simulation, lang)
    };
    html! {
        <svg class="lanes" role="img" aria-label={alt_text(&bars, lang)}>
            if is_revealed {
                { axis(lang) }
            }
            { for NODES.into_iter().zip(BAR_TOPS).map(|(name, top)| lane(name, top)) }
            if has_marker {
                { fix_marker(simulation.outage, lang) }
            }
            <g>{ for bars.iter().map(|it| bar(it, lang)) }</g>
            if let Some(now) = now {
                { two_writers(&simulation.trace, until, lang) }
                { playhead(&simulation.trace, now) }
            }
        </svg>
    }
}

/// Returns the text alternative of the timeline: the labels of each node's bars, in order.
fn alt_text(bars: &[Bar], lang: Lang) -> String {
    let mut text = Label::Picture.text(lang).to_owned();
    for (lane, node) in NODES.into_iter().enumerate() {
        let bars = bars.iter().filter(|bar| bar.lane == lane);
        let captions = Vec::from_iter(bars.filter_map(|bar| bar.caption.as_deref()));
        if !captions.is_empty() {
            text += &format!(". {node}: {}", captions.join(" → "));
        }
    }
    text
}

fn lane(name: &'static str, top: f64) -> Html {
    html! {
        <g class="lane" data-term="node">
            <text x="0" y={vertical(top - 6.0)}>{ name }</text>
            <rect width="100%" y={vertical(top)} height={vertical(BAR_HEIGHT)} rx="4" />
        </g>
    }
}

fn axis(lang: Lang) -> Html {
    let tick = |minute| {
        let time = Millis::minutes(minute);
        let x = x_position(minutes(time));
        html! {
            <>
                <text x={x.clone()} y={vertical(13.0)}>{ messages::format_minutes(time, lang) }</text>
                <line x1={x.clone()} x2={x} y1={vertical(17.0)} y2={vertical(21.0)} />
            </>
        }
    };
    html! { <g class="axis">{ for [0, 5, 10, 15, 20].map(tick) }</g> }
}

/// Renders a bar with a label for each layout, of which the style sheet shows one.
fn bar(bar: &Bar, lang: Lang) -> Html {
    let x = x_position(bar.from);
    let top = BAR_TOPS[bar.lane];
    let baseline = vertical(top + 18.5);
    let middle = vertical(top + BAR_HEIGHT / 2.0);
    html! {
        <g
            class={classes!("bar", bar.kind.class())}
            data-lane={bar.lane.to_string()}
            data-term={(bar.kind == BarKind::Running).then_some("pod")}
        >
            <rect
                x={x.clone()}
                width={percent(length(bar))}
                y={vertical(top)}
                height={vertical(BAR_HEIGHT)}
                rx="4"
            />
            if bar.kind == BarKind::Endless {
                <line x1={x.clone()} x2="100%" y1={middle.clone()} y2={middle} />
            }
            for (class, width) in LAYOUTS {
                <text {class} x={x.clone()} dx="0.3em" y={baseline.clone()}>{ label(bar, width, lang) }</text>
            }
        </g>
    }
}

/// Returns what fits in a bar on a timeline of `width` em: its caption, or else the length of a wait.
fn label(bar: &Bar, width: f64, lang: Lang) -> Option<String> {
    let room = width * length(bar) / (MINUTES_BEFORE + MINUTES_AFTER) - 0.3;
    let fits = |text: &String| {
        let ems = text
            .chars()
            .map(|ch| if ch.is_ascii() { 0.55 } else { 1.0 });
        ems.sum::<f64>() <= room
    };
    let duration = (bar.kind == BarKind::Waiting)
        .then(|| messages::format_minutes(Millis((length(bar) * 60_000.0) as u64), lang));
    bar.caption.clone().into_iter().chain(duration).find(fits)
}

/// Returns the drawn length of a bar, in minutes.
fn length(bar: &Bar) -> f64 {
    bar.to.unwrap_or(MINUTES_AFTER) - bar.from
}

/// Highlights the period in which a pod runs on both nodes.
fn two_writers(trace: &OutageTrace, now: Millis, lang: Lang) -> Option<Html> {
    let [node_a, node_b] = &trace.running;
    let old = spans(node_a).next().filter(|span| span.state)?;
    let from = minutes(spans(node_b).find(|span| span.state)?.from);
    let to = Some(minutes(old.to.unwrap_or(now).min(now))).filter(|&to| to > from)?;
    let (anchor, offset) = label_beside(to, 0.7);
    Some(html! {
        <g class="two-writers">
            <rect
                x={x_position(from)}
                width={percent(to - from)}
                y={vertical(BAR_TOPS[0] - 4.0)}
                height={vertical(BAR_TOPS[1] - BAR_TOPS[0] + BAR_HEIGHT + 8.0)}
                rx="6"
            />
            <text x={x_position(to)} dx={offset} y={vertical(BAR_TOPS[1] - 8.0)} text-anchor={anchor}>
                { Label::BothRunning.text(lang) }
            </text>
        </g>
    })
}

/// Renders the marker for the time of the fix. Its line crosses the bars only if the user has
/// selected a fix other than waiting.
fn fix_marker(outage: Outage, lang: Lang) -> Html {
    let minute = minutes(outage.fix_delay);
    let x = x_position(minute);
    let top = match outage.fix {
        Fix::Wait => BAR_TOPS[1] + BAR_HEIGHT,
        _ => BAR_TOPS[0] - 4.0,
    };
    let (anchor, offset) = label_beside(minute, 1.7);
    html! {
        <g class="marker">
            <line x1={x.clone()} x2={x.clone()} y1={vertical(top)} y2={vertical(126.0)} />
            <circle cx={x.clone()} cy={vertical(139.0)} r="1em" />
            <text class="handle" x={x.clone()} y={vertical(143.5)}>{ "‹ ›" }</text>
            <text {x} dx={offset} y={vertical(143.5)} text-anchor={anchor}>
                { messages::action_time(outage.fix_delay, lang) }
            </text>
        </g>
    }
}

/// Renders the time on the clock, with the disk in the lane of the node that it is attached to.
fn playhead(trace: &OutageTrace, now: Millis) -> Html {
    let (minute, x) = (minutes(now), x_position(minutes(now)));
    let node = state_at(&trace.attached_to, now).flatten();
    html! {
        <g class="playhead">
            if minute < MINUTES_AFTER {
                <line x1={x.clone()} x2={x.clone()} y1={vertical(22.0)} y2={vertical(123.0)} />
            }
            if let Some(node) = node {
                <svg
                    {x} y={vertical(BAR_TOPS[node.index()])} width="1em" height="1em" viewBox="0 0 16 16"
                    data-term="pv" data-lane={node.index().to_string()}
                >
                    <path d="M-11 -8v11c0 2 5 3.5 11 3.5s11-1.5 11-3.5v-11z" />
                    <ellipse cy="-8" rx="11" ry="3.5" />
                </svg>
            }
        </g>
    }
}

/// Returns the `text-anchor` and the `dx` that put a label `gap` em beside a minute. On a narrow
/// screen, it would cover the name of a lane to the left of an early minute, and overflow to the
/// right of a late one.
fn label_beside(minute: f64, gap: f64) -> (&'static str, String) {
    if minute < MINUTES_AFTER / 2.0 {
        ("start", format!("{gap}em"))
    } else {
        ("end", format!("-{gap}em"))
    }
}

/// Returns the x coordinate of a minute.
fn x_position(minute: f64) -> String {
    percent(minute + MINUTES_BEFORE)
}

/// Formats a y coordinate or a height as a percentage of [`HEIGHT`], so that it follows the font size.
fn vertical(length: f64) -> String {
    format!("{:.2}%", length / HEIGHT * 100.0)
}

/// Formats a duration as a percentage of the width of the timeline.
fn percent(minutes: f64) -> String {
    format!("{:.2}%", minutes / (MINUTES_BEFORE + MINUTES_AFTER) * 100.0)
}
