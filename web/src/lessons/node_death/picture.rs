use tsunagu_lessons::node_death::history::{Course, Scenes, Wait};
use tsunagu_model::cluster::small::{Failure, Outage, Remedy};
use tsunagu_model::place::NodeId;
use tsunagu_model::time::Millis;
use tsunagu_words::Lang;
use tsunagu_words::node_death::{self as words, Label};
use yew::prelude::*;

/// The horizontal scale, in minutes: before the failure, after it, and for states that never end.
/// The style sheet uses the same values to position the controls.
const BEFORE: f64 = 3.0;
const SHOWN: f64 = 20.0;
const EVER: f64 = 2.0;

/// The y coordinates of the bars for node-a and node-b. The node names are drawn above them.
const BARS: [f64; 2] = [20.0, 76.0];
const THICK: f64 = 28.0;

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
    pub(super) scenes: Option<Scenes>,
    /// The name of the pod.
    pub(super) pod: AttrValue,
}

/// A to-scale timeline of both nodes: where the pod runs, where its volume is attached, and what it
/// is waiting for.
#[component]
pub(super) fn Picture(props: &PictureProps) -> Html {
    let PictureProps { lang, outage, scenes, pod } = props;
    let lang = *lang;
    let running = words::of_pod(Label::Runs, pod, lang);
    let name = |at: usize, name: &'static str| {
        html! { <text class="name" x="0" y={(BARS[at] - 7.0).to_string()}>{ name }</text> }
    };
    html! {
        <svg class="lanes" role="img" aria-label={told(scenes.as_ref(), lang)}>
            { name(0, "node-a") }
            { name(1, "node-b") }
            { bar("free", 0, 0.0, None, "") }
            { bar("free", 1, -BEFORE, None, "") }
            { bar("runs", 0, -BEFORE, Some(0.0), &running) }
            if let Some(scenes) = scenes {
                { mark(outage, lang) }
                { lane(0, outage, scenes, pod, lang) }
                { for spans(&scenes.waits).map(|span| waits(span, lang)) }
                { lane(1, outage, scenes, pod, lang) }
                if !outage.shared {
                    { rivals(scenes, lang) }
                }
            } else {
                { bar("free", 0, 0.0, None, words::left(outage.failure, false).text(lang)) }
                { bar("free", 1, 0.0, None, &words::of_pod(Label::Free, pod, lang)) }
            }
        </svg>
    }
}

/// Returns the text alternative of the diagram: each wait, in order.
fn told(scenes: Option<&Scenes>, lang: Lang) -> String {
    let waits = scenes.into_iter().flat_map(|scenes| spans(&scenes.waits));
    let waits = waits.map(|(from, to, wait)| words::wait(wait, to.map(|to| to - from), lang));
    let told =
        [Label::Picture.text(lang).to_owned()].into_iter().chain(waits).filter(|text| !text.is_empty());
    told.collect::<Vec<_>>().join(" → ")
}

/// What a node currently hosts.
#[derive(Clone, Copy, PartialEq)]
enum There {
    Pod,
    /// The volume, without a running pod.
    Disk,
    Nothing,
}

fn lane(node: u32, outage: &Outage, scenes: &Scenes, pod: &str, lang: Lang) -> Html {
    let runs = &scenes.runs[node as usize];
    let mut moments: Vec<Millis> =
        runs.iter().map(|one| one.0).chain(scenes.disk.iter().map(|one| one.0)).collect();
    moments.sort();
    moments.dedup();
    let there = |moment| match (at(runs, moment), at(&scenes.disk, moment)) {
        (Some(true), _) => There::Pod,
        (_, Some(Some(has))) if has == NodeId::nth(node) => There::Disk,
        _ => There::Nothing,
    };
    let mut states: Course<There> = moments.into_iter().map(|moment| (moment, there(moment))).collect();
    states.dedup_by_key(|state| state.1);
    let drawn = spans(&states).map(|(from, to, there)| {
        let (start, end) = (minutes(from), to.map(minutes));
        let unseen = node == 0 && from == Millis::ZERO;
        match there {
            There::Pod if unseen && outage.failure == Failure::Network => {
                bar("runs", 0, start, end, &words::of_pod(Label::RunsOn, pod, lang))
            }
            There::Pod => bar("runs", node as usize, start, end, &words::of_pod(Label::Runs, pod, lang)),
            There::Disk if node == 0 => {
                bar("holds", 0, start, end, words::left(outage.failure, true).text(lang))
            }
            There::Nothing if unseen => {
                bar("free", 0, start, end, words::left(outage.failure, false).text(lang))
            }
            There::Disk | There::Nothing => html! {},
        }
    });
    drawn.collect()
}

/// Highlights the period in which a pod runs on both nodes.
fn rivals(scenes: &Scenes, lang: Lang) -> Html {
    let [one, other] = &scenes.runs;
    let both = other.iter().find(|(from, runs)| *runs && at(one, *from) == Some(true));
    let Some(from) = both.map(|both| minutes(both.0)) else { return html! {} };
    html! {
        <g class="rivals">
            <rect x={x(from)} width={percent(SHOWN + EVER - from)} y={(BARS[0] - 4.0).to_string()} height={(BARS[1] - BARS[0] + THICK + 8.0).to_string()} rx="6" />
            <text x="100%" dx="-8" y={(BARS[1] - 9.0).to_string()}>{ Label::Both.text(lang) }</text>
        </g>
    }
}

fn waits((from, to, wait): (Millis, Option<Millis>, Wait), lang: Lang) -> Html {
    let label = words::wait(wait, to.map(|to| to - from), lang);
    match (wait, to) {
        (Wait::Over, _) => html! {},
        (_, None) => bar("stuck", 1, minutes(from), None, &label),
        _ => bar("waits", 1, minutes(from), to.map(minutes), &label),
    }
}

/// Renders the marker for the time of the fix. Until a fix is selected, only its handle is shown.
fn mark(outage: &Outage, lang: Lang) -> Html {
    let at = x(minutes(outage.acts));
    let top = if outage.remedy == Remedy::Wait { BARS[1] + THICK } else { BARS[0] - 6.0 };
    html! {
        <g class="mark">
            <line x1={at.clone()} x2={at.clone()} y1={top.to_string()} y2="116" />
            <circle cx={at.clone()} cy="130" r="13" />
            <text class="handle" x={at.clone()} y="134.5">{ "‹ ›" }</text>
            <text x={at} dx="22" y="134.5">{ words::acts(outage.acts, lang) }</text>
        </g>
    }
}

/// Returns the state at the given time.
fn at<T: Copy>(course: &Course<T>, moment: Millis) -> Option<T> {
    course.iter().rfind(|one| one.0 <= moment).map(|one| one.1)
}

/// Iterates over the states with their start and end times. The last state has no end.
fn spans<T: Copy>(course: &Course<T>) -> impl Iterator<Item = (Millis, Option<Millis>, T)> {
    let ends = course.iter().skip(1).map(|next| Some(next.0)).chain([None]);
    course.iter().zip(ends).map(|(&(from, state), to)| (from, to, state))
}

fn minutes(time: Millis) -> f64 {
    time.0 as f64 / 60_000.0
}

/// Returns the x coordinate of a minute.
fn x(minute: f64) -> String {
    percent(minute + BEFORE)
}

fn percent(minutes: f64) -> String {
    format!("{:.2}%", minutes / (BEFORE + SHOWN + EVER) * 100.0)
}

/// Renders a labeled bar in a node's lane, between two minutes or open-ended.
fn bar(class: &'static str, node: usize, from: f64, to: Option<f64>, label: &str) -> Html {
    let wide = to.unwrap_or(SHOWN + EVER) - from;
    // Estimate the width of the text.
    let needed: f64 =
        14.0 + label.chars().map(|letter| if letter.is_ascii() { 6.6 } else { 12.0 }).sum::<f64>();
    let [book, phone] = WIDTHS.map(|width| needed <= width * wide / (BEFORE + SHOWN + EVER));
    let (y, middle) = ((BARS[node] + 18.5).to_string(), (BARS[node] + THICK / 2.0).to_string());
    html! {
        <g {class}>
            <rect x={x(from)} width={percent(wide)} y={BARS[node].to_string()} height={THICK.to_string()} rx="4" />
            if class == "stuck" {
                <line x1={x(from)} x2="100%" y1={middle.clone()} y2={middle} />
            }
            if book && !label.is_empty() {
                <text class={(!phone).then_some("wide")} x={x(from)} dx="8" y={y.clone()}>{ label }</text>
            }
            if !phone && label.starts_with(['✓', '✕']) {
                <text class={book.then_some("narrow")} x={x(from)} dx="8" {y}>{ label.chars().next() }</text>
            }
        </g>
    }
}
