//! The timeline of the two nodes.

use tsunagu_i18n::Lang;
use tsunagu_i18n::node_death::{self as messages, Label};
use tsunagu_lessons::node_death::history::{OutageTrace, TimeSeries, WaitReason};
use tsunagu_model::cluster::examples::{Failure, Fix, Outage};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;
use yew::prelude::*;

/// The horizontal scale, in minutes: before the failure, after it, and for states that never end.
/// The style sheet uses the same values to position the controls.
const MINUTES_BEFORE: f64 = 3.0;
const MINUTES_AFTER: f64 = 20.0;
const MINUTES_FOREVER: f64 = 2.0;
const MINUTES_TOTAL: f64 = MINUTES_BEFORE + MINUTES_AFTER + MINUTES_FOREVER;

/// The y coordinates of the bars for node-a and node-b. The node names are drawn above them.
const BAR_TOPS: [f64; 2] = [20.0, 76.0];
const BAR_HEIGHT: f64 = 28.0;

/// The width of the diagram in a book and on a phone, in pixels. Labels that do not fit are
/// omitted.
const WIDTHS: [f64; 2] = [648.0, 312.0];

/// Properties for [`Picture`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct PictureProps {
    /// The display language.
    pub(super) lang: Lang,
    /// The outage to draw.
    pub(super) outage: Outage,
    /// The timelines to draw, or `None` until the reader has guessed.
    pub(super) trace: Option<OutageTrace>,
    /// The name of the pod.
    pub(super) pod: AttrValue,
}

/// A to-scale timeline of both nodes: where the pod runs, where its volume is attached, and what it
/// is waiting for.
#[component]
pub(super) fn Picture(props: &PictureProps) -> Html {
    let PictureProps {
        lang,
        outage,
        trace,
        pod,
    } = props;
    let lang = *lang;
    let running = messages::with_pod(Label::Running, pod, lang);
    let name = |index: usize, name: &'static str| {
        html! { <text class="name" x="0" y={(BAR_TOPS[index] - 7.0).to_string()}>{ name }</text> }
    };
    let failed = messages::failed_node_label(outage.failure, false).text(lang);
    html! {
        <svg class="lanes" role="img" aria-label={alt_text(trace.as_ref(), lang)}>
            { name(0, "node-a") }
            { name(1, "node-b") }
            { bar("free", 0, 0.0, None, "") }
            { bar("free", 1, -MINUTES_BEFORE, None, "") }
            { bar("active", 0, -MINUTES_BEFORE, Some(0.0), &running) }
            if let Some(trace) = trace {
                { fix_marker(outage, lang) }
                { lane(0, outage, trace, pod, lang) }
                { for spans(&trace.wait_reasons).map(|span| wait_bar(span, lang)) }
                { lane(1, outage, trace, pod, lang) }
                if !outage.shared {
                    { two_writers(trace, lang) }
                }
            } else {
                { bar("free", 0, 0.0, None, failed) }
                { bar("free", 1, 0.0, None, &messages::with_pod(Label::Free, pod, lang)) }
            }
        </svg>
    }
}

/// Returns the text alternative of the diagram: each wait, in order.
fn alt_text(trace: Option<&OutageTrace>, lang: Lang) -> String {
    let waits = trace
        .into_iter()
        .flat_map(|trace| spans(&trace.wait_reasons));
    let waits =
        waits.map(|(from, to, wait)| messages::wait_label(wait, to.map(|to| to - from), lang));
    let alt_text = [Label::Picture.text(lang).to_owned()]
        .into_iter()
        .chain(waits)
        .filter(|text| !text.is_empty());
    alt_text.collect::<Vec<_>>().join(" → ")
}

/// What a node currently hosts.
#[derive(Clone, Copy, PartialEq)]
enum NodeContents {
    Pod,
    /// The volume, without a running pod.
    Disk,
    Nothing,
}

/// Renders the bars of one node, from the failure onward.
fn lane(node: u32, outage: &Outage, trace: &OutageTrace, pod: &str, lang: Lang) -> Html {
    let runs = &trace.running[node as usize];
    let mut times: Vec<Millis> = runs
        .iter()
        .map(|entry| entry.0)
        .chain(trace.attached_to.iter().map(|entry| entry.0))
        .collect();
    times.sort();
    times.dedup();
    let contents = |time| match (state_at(runs, time), state_at(&trace.attached_to, time)) {
        (Some(true), _) => NodeContents::Pod,
        (_, Some(Some(holder))) if holder == NodeId::from_index(node) => NodeContents::Disk,
        _ => NodeContents::Nothing,
    };
    let mut states: TimeSeries<NodeContents> = times
        .into_iter()
        .map(|time| (time, contents(time)))
        .collect();
    states.dedup_by_key(|state| state.1);

    let failed_node_label = |has_volume| {
        messages::failed_node_label(outage.failure, has_volume)
            .text(lang)
            .to_owned()
    };
    let bars = spans(&states).map(|(from, to, contents)| {
        let (start, end) = (minutes(from), to.map(minutes));
        let since_failure = node == 0 && from == Millis::ZERO;
        let (class, label) = match contents {
            NodeContents::Pod if since_failure && outage.failure == Failure::Network => {
                ("active", messages::with_pod(Label::StillRunning, pod, lang))
            }
            NodeContents::Pod => ("active", messages::with_pod(Label::Running, pod, lang)),
            NodeContents::Disk if node == 0 => ("in-use", failed_node_label(true)),
            NodeContents::Nothing if since_failure => ("free", failed_node_label(false)),
            NodeContents::Disk | NodeContents::Nothing => return html! {},
        };
        bar(class, node as usize, start, end, &label)
    });
    bars.collect()
}

/// Highlights the period in which a pod runs on both nodes.
fn two_writers(trace: &OutageTrace, lang: Lang) -> Html {
    let [node_a, node_b] = &trace.running;
    let both = node_b
        .iter()
        .find(|(from, runs)| *runs && state_at(node_a, *from) == Some(true));
    let Some(from) = both.map(|both| minutes(both.0)) else {
        return html! {};
    };
    html! {
        <g class="dual-writers">
            <rect
                x={x_position(from)}
                width={percent(MINUTES_AFTER + MINUTES_FOREVER - from)}
                y={(BAR_TOPS[0] - 4.0).to_string()}
                height={(BAR_TOPS[1] - BAR_TOPS[0] + BAR_HEIGHT + 8.0).to_string()}
                rx="6"
            />
            <text x="100%" dx="-8" y={(BAR_TOPS[1] - 9.0).to_string()}>
                { Label::BothRunning.text(lang) }
            </text>
        </g>
    }
}

/// Renders the bar for a period in which the pod waits on node-b.
fn wait_bar((from, to, wait): (Millis, Option<Millis>, WaitReason), lang: Lang) -> Html {
    let label = messages::wait_label(wait, to.map(|to| to - from), lang);
    match (wait, to) {
        (WaitReason::Ready, _) => html! {},
        (_, None) => bar("stuck", 1, minutes(from), None, &label),
        _ => bar("waiting", 1, minutes(from), to.map(minutes), &label),
    }
}

/// Renders the marker for the time of the fix. Until a fix is selected, only its handle is shown.
fn fix_marker(outage: &Outage, lang: Lang) -> Html {
    let position = x_position(minutes(outage.fix_delay));
    let top = if outage.fix == Fix::Wait {
        BAR_TOPS[1] + BAR_HEIGHT
    } else {
        BAR_TOPS[0] - 6.0
    };
    html! {
        <g class="marker">
            <line x1={position.clone()} x2={position.clone()} y1={top.to_string()} y2="116" />
            <circle cx={position.clone()} cy="130" r="13" />
            <text class="handle" x={position.clone()} y="134.5">{ "‹ ›" }</text>
            <text x={position} dx="22" y="134.5">
                { messages::action_time(outage.fix_delay, lang) }
            </text>
        </g>
    }
}

/// Returns the state at the given time.
fn state_at<T: Copy>(series: &TimeSeries<T>, time: Millis) -> Option<T> {
    series
        .iter()
        .rfind(|entry| entry.0 <= time)
        .map(|entry| entry.1)
}

/// Iterates over the states with their start and end times. The last state has no end.
fn spans<T: Copy>(series: &TimeSeries<T>) -> impl Iterator<Item = (Millis, Option<Millis>, T)> {
    let ends = series.iter().skip(1).map(|next| Some(next.0)).chain([None]);
    series
        .iter()
        .zip(ends)
        .map(|(&(from, state), to)| (from, to, state))
}

fn minutes(time: Millis) -> f64 {
    time.0 as f64 / 60_000.0
}

/// Returns the x coordinate of a minute.
fn x_position(minute: f64) -> String {
    percent(minute + MINUTES_BEFORE)
}

/// Formats a duration as a percentage of the width of the diagram.
fn percent(minutes: f64) -> String {
    format!("{:.2}%", minutes / MINUTES_TOTAL * 100.0)
}

/// Renders a labeled bar in a node's lane, between two minutes or open-ended.
fn bar(class: &'static str, node: usize, from: f64, to: Option<f64>, label: &str) -> Html {
    let duration = to.unwrap_or(MINUTES_AFTER + MINUTES_FOREVER) - from;
    // Estimate the width of the text.
    let char_width = |ch: char| if ch.is_ascii() { 6.6 } else { 12.0 };
    let label_width = 14.0 + label.chars().map(char_width).sum::<f64>();
    let [fits_book, fits_phone] =
        WIDTHS.map(|width| label_width <= width * duration / MINUTES_TOTAL);
    let y = (BAR_TOPS[node] + 18.5).to_string();
    let middle = (BAR_TOPS[node] + BAR_HEIGHT / 2.0).to_string();
    html! {
        <g {class}>
            <rect
                x={x_position(from)}
                width={percent(duration)}
                y={BAR_TOPS[node].to_string()}
                height={BAR_HEIGHT.to_string()}
                rx="4"
            />
            if class == "stuck" {
                <line x1={x_position(from)} x2="100%" y1={middle.clone()} y2={middle} />
            }
            if fits_book && !label.is_empty() {
                <text
                    class={(!fits_phone).then_some("wide")}
                    x={x_position(from)}
                    dx="8"
                    y={y.clone()}
                >
                    { label }
                </text>
            }
            if !fits_phone && label.starts_with(['✓', '✕']) {
                <text class={fits_book.then_some("narrow")} x={x_position(from)} dx="8" {y}>
                    { label.chars().next() }
                </text>
            }
        </g>
    }
}
