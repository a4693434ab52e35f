//! The timeline of a rollout, as a table with one column for each point in time (a [`Frame`]) and
//! a row (a lane) each for the volume and the app.

use super::Rollout;
use tsunagu_cluster_text::format_duration;
use tsunagu_i18n::Lang;
use tsunagu_lessons::rollout::text::Label;
use tsunagu_lessons::rollout::{Frame, Health};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// The state of an object in one frame. Equal neighbors are drawn as a single bar.
#[derive(Clone, Copy, PartialEq)]
struct Bar {
    /// The stable name, rendered as `data-bar`.
    kind: &'static str,
    /// The icon, which replaces the label if the bar is too short for it.
    shape: Option<Shape>,
    label: &'static str,
}

/// Renders the timeline, whose columns fill in as the clock reaches them.
pub(super) fn view(state: &Rollout, lang: Lang) -> Html {
    let (frames, future) = state.run.frames().split_at(state.choices.frame + 1);
    let lanes = [
        lane("volume", state.volume_label(), frames, |frame| {
            volume_bar(frame, lang)
        }),
        lane("app", Label::App.text(lang), frames, |frame| {
            Some(health_bar(frame.health, lang))
        }),
    ];
    html! {
        <table class="lanes" aria-label={Label::Timeline.text(lang)}>
            <thead>
                <tr>
                    <th scope="row">{ Label::Time.text(lang) }</th>
                    for frame in frames {
                        <th scope="col">{ time(frame, lang) }</th>
                    }
                    { for future.iter().map(|_| html! { <td /> }) }
                </tr>
            </thead>
            <tbody>{ for lanes }</tbody>
        </table>
    }
}

/// Formats the time of a frame.
fn time(frame: &Frame, lang: Lang) -> String {
    match frame.elapsed {
        Some(elapsed) => format_duration(elapsed, lang),
        None => Label::Before.text(lang).to_owned(),
    }
}

fn lane(
    slug: &'static str,
    name: &str,
    frames: &[Frame],
    bar_at: impl Fn(&Frame) -> Option<Bar>,
) -> Html {
    let bars: Vec<Option<Bar>> = frames.iter().map(bar_at).collect();
    let cell = |equal_bars: &[Option<Bar>]| {
        html! {
            <td colspan={equal_bars.len().to_string()}>
                if let Some(bar) = equal_bars[0] {
                    <div data-bar={bar.kind}>
                        if let Some(shape) = bar.shape {
                            <Icon {shape} />
                        }
                        <span>{ bar.label }</span>
                    </div>
                }
            </td>
        }
    };
    html! {
        <tr data-lane={slug}>
            <th scope="row">{ name }</th>
            { for bars.chunk_by(PartialEq::eq).map(cell) }
        </tr>
    }
}

fn volume_bar(frame: &Frame, lang: Lang) -> Option<Bar> {
    let label = match frame.volume_nodes[..] {
        [] => return None,
        [node] => node.name(),
        _ => Label::BothNodes.text(lang),
    };
    Some(Bar {
        kind: "attached",
        shape: None,
        label,
    })
}

fn health_bar(health: Health, lang: Lang) -> Bar {
    let (shape, label) = match health {
        Health::Serving => (Shape::Check, Label::Serving),
        Health::Down => (Shape::Cross, Label::Down),
        Health::TwoWriters => (Shape::Pencil, Label::TwoWriters),
    };
    Bar {
        kind: health.as_str(),
        shape: Some(shape),
        label: label.text(lang),
    }
}
