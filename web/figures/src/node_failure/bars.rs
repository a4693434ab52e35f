//! The bars of the timeline, derived from the trace of an outage.

use tsunagu_i18n::Lang;
use tsunagu_lessons::node_failure::END;
use tsunagu_lessons::node_failure::simulation::Simulation;
use tsunagu_lessons::node_failure::text::{self as messages, Label};
use tsunagu_lessons::node_failure::trace::{OutageTrace, TimeSeries, WaitReason, spans, state_at};
use tsunagu_model::cluster::examples::{Failure, Fix};
use tsunagu_model::names::NodeId;
use tsunagu_model::time::Millis;

/// The length of the timeline before the failure, in minutes.
pub(super) const MINUTES_BEFORE: f64 = 3.0;

/// The lane of the node that fails.
const NODE_A: usize = 0;
/// The lane of the other node. It also shows the reasons why the pod is waiting.
const NODE_B: usize = 1;

/// The state that a bar represents.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum BarKind {
    /// The node has neither the pod nor the volume.
    Empty,
    /// The pod runs.
    Running,
    /// The volume is attached, but no pod runs.
    Attached,
    /// The pod waits for a limited time.
    Waiting,
    /// The pod waits indefinitely.
    Endless,
}

impl BarKind {
    /// Returns the CSS class.
    pub(super) fn class(self) -> &'static str {
        match self {
            BarKind::Empty => "empty",
            BarKind::Running => "running",
            BarKind::Attached => "attached",
            BarKind::Waiting => "waiting",
            BarKind::Endless => "endless",
        }
    }
}

/// A bar of the timeline: a period in the row (*lane*) of one node.
pub(super) struct Bar {
    /// The state that the bar represents.
    pub(super) kind: BarKind,
    /// The index of the node.
    pub(super) lane: usize,
    /// The start, in minutes after the failure.
    pub(super) from: f64,
    /// The end, or `None` if the period never ends.
    pub(super) to: Option<f64>,
    /// The text on the bar, or `None` for a wait that lasts only seconds.
    pub(super) caption: Option<String>,
}

/// Returns the bars that are shown until the reader answers the quiz. They omit the outcome.
pub(super) fn quiz_bars(simulation: &Simulation, lang: Lang) -> Vec<Bar> {
    let empty = |lane, label: Label| Bar {
        kind: BarKind::Empty,
        lane,
        from: 0.0,
        to: None,
        caption: Some(label.text(lang).to_owned()),
    };
    vec![
        bar_before_failure(simulation),
        empty(NODE_A, Label::Off),
        empty(NODE_B, Label::Free),
    ]
}

/// Returns the bars of the outage until `now`.
pub(super) fn outage_bars(simulation: &Simulation, now: Millis, lang: Lang) -> Vec<Bar> {
    let mut bars = vec![bar_before_failure(simulation)];
    bars.extend(node_bars(simulation, NODE_A, lang));
    bars.extend(wait_bars(&simulation.trace, lang));
    bars.extend(node_bars(simulation, NODE_B, lang));
    if now < END {
        let now = minutes(now);
        bars.retain(|bar| bar.from <= now);
        for bar in &mut bars {
            bar.to = Some(bar.to.unwrap_or(now).min(now));
            // Nobody knows yet that a wait will never end.
            if bar.kind == BarKind::Endless {
                bar.kind = BarKind::Waiting;
            }
        }
    }
    bars
}

fn bar_before_failure(simulation: &Simulation) -> Bar {
    Bar {
        kind: BarKind::Running,
        lane: NODE_A,
        from: -MINUTES_BEFORE,
        to: Some(0.0),
        caption: Some(simulation.display_name.clone()),
    }
}

/// Returns the bars for the pod and the volume on one node.
fn node_bars(simulation: &Simulation, lane: usize, lang: Lang) -> Vec<Bar> {
    let outage = simulation.outage;
    let mut bars = Vec::new();
    for mut span in spans(&node_contents(&simulation.trace, lane)) {
        let starts_with_failure = lane == NODE_A && span.from == Millis::ZERO;
        let caption = match (span.state, outage.failure) {
            (BarKind::Running, Failure::Network) if starts_with_failure => {
                Label::StillRunning.text(lang).to_owned()
            }
            (BarKind::Running, _) if lane == NODE_B => {
                messages::new_pod(&simulation.display_name, lang)
            }
            (BarKind::Running, _) => simulation.display_name.clone(),
            (BarKind::Attached, Failure::Power) if lane == NODE_A => {
                Label::OffAttached.text(lang).to_owned()
            }
            (BarKind::Attached, Failure::Network) if lane == NODE_A => {
                Label::Unreachable.text(lang).to_owned()
            }
            (BarKind::Empty, Failure::Power) if starts_with_failure => {
                // The node stays empty after it is powered on again, so end the "off" bar there.
                if outage.fix == Fix::Repair {
                    span.to = Some(outage.fix_delay);
                }
                Label::Off.text(lang).to_owned()
            }
            _ => continue,
        };
        bars.push(Bar {
            kind: span.state,
            lane,
            from: minutes(span.from),
            to: span.to.map(minutes),
            caption: Some(caption),
        });
    }
    bars
}

/// Returns the state of one node over time, from its pod status and its volume attachment.
fn node_contents(trace: &OutageTrace, lane: usize) -> TimeSeries<BarKind> {
    let running = &trace.running[lane];
    let mut times: Vec<_> = spans(running).map(|span| span.from).collect();
    times.extend(spans(&trace.attached_to).map(|span| span.from));
    times.sort();

    let contents_at = |time| {
        let attached_node = state_at(&trace.attached_to, time).flatten();
        if state_at(running, time) == Some(true) {
            BarKind::Running
        } else if attached_node.map(NodeId::index) == Some(lane) {
            BarKind::Attached
        } else {
            BarKind::Empty
        }
    };
    let mut contents: TimeSeries<_> = times
        .into_iter()
        .map(|time| (time, contents_at(time)))
        .collect();
    contents.dedup_by_key(|&mut (_, kind)| kind);
    contents
}

/// Returns the bars for the periods in which no pod is Ready.
fn wait_bars(trace: &OutageTrace, lang: Lang) -> impl Iterator<Item = Bar> {
    spans(&trace.wait_reasons)
        .filter(|span| span.state != WaitReason::Ready)
        .map(move |span| Bar {
            kind: span.to.map_or(BarKind::Endless, |_| BarKind::Waiting),
            lane: NODE_B,
            from: minutes(span.from),
            to: span.to.map(minutes),
            caption: messages::wait_label(span.state, span.duration())
                .map(|label| label.text(lang).into()),
        })
}

/// Converts a time to minutes.
pub(super) fn minutes(time: Millis) -> f64 {
    time.0 as f64 / 60_000.0
}
