//! The `request-path` figure: app requests and API writes depend on different components.

use crate::figure::{Figure, FigureAction, FigureProps, Frame, Replay, ReplayDemo, verdict_view};
use tsunagu_i18n::Tone;
use tsunagu_lessons::outage::Availability;
use tsunagu_lessons::outage::request_path::{self, Part, Status};
use tsunagu_lessons::outage::text::request_path::{self as messages, Label};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_ui::components::{Guide, Icon, Shape};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: request_path::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <RequestPath ..props /> },
    validate: |body| request_path::parse_permalink(body).map(|_| ()),
};

/// The status after the reader's clicks. The tour asks the reader to fail each component once.
struct State(Status);

impl Replay for State {
    type Click = Part;
    type Goal = Part;

    const GOALS: &'static [Part] = &Part::ALL;

    fn parse_permalink(body: &str) -> Result<Vec<Part>, LinkError> {
        request_path::parse_permalink(body)
    }

    fn replay(clicks: &[Part]) -> State {
        State(Status::after(clicks))
    }

    fn is_reached(&self, part: Part) -> bool {
        self.0.failed == Some(part)
    }
}

/// The root component of the figure.
#[component]
pub fn RequestPath(props: &FigureProps) -> Html {
    let lang = props.lang;
    let demo = use_reducer(|| ReplayDemo::<State>::from_permalink(&props.state));
    let dispatch = use_callback(demo.dispatcher(), |action, demo| demo.dispatch(action));
    let State(status) = demo.state;
    let next = demo.next_goal();

    let part = |part: Part| {
        let text = messages::part(part, lang);
        let is_down = status.failed == Some(part);
        html! {
            <li>
                <button
                    type="button"
                    class={classes!((next == Some(part)).then_some("suggested"))}
                    data-part={part.as_str()}
                    aria-pressed={is_down.to_string()}
                    onclick={dispatch.reform(move |_: MouseEvent| FigureAction::Click(part))}
                >
                    <strong>{ text.name }</strong>
                    <small>{ if is_down { Label::Down.text(lang) } else { text.role } }</small>
                </button>
            </li>
        }
    };
    let path = |name: &'static str, label: Label, parts: &[Part], succeeds: bool| {
        let (shape, result) = if succeeds {
            (Shape::Check, Label::Succeeds)
        } else {
            (Shape::Cross, Label::Fails)
        };
        html! {
            <div class="path" data-path={name} data-succeeds={succeeds.to_string()}>
                <header>
                    <span>{ label.text(lang) }</span>
                    <strong><Icon {shape} />{ result.text(lang) }</strong>
                </header>
                <ol>{ for parts.iter().copied().map(part) }</ol>
            </div>
        }
    };
    let is_served = status.availability == Availability::All;
    let verdict = messages::verdict(status, lang);
    let is_failure = verdict.tone == Tone::Danger;
    html! {
        <Frame
            figure={FIGURE}
            class="request-path"
            host={props.clone()}
            code={request_path::permalink(demo.clicks())}
            step={demo.clicks().len()}
            outcome={status.outcome()}
            onhistory={dispatch.reform(FigureAction::History)}
        >
            <div class="paths">
                { path("request", Label::Request, &Part::PATH, is_served) }
                { path("write", Label::Write, &[Part::Etcd], status.has_quorum) }
            </div>
            { verdict_view(verdict, is_failure) }
            <Guide
                {lang}
                hint={next.map(|part| messages::part(part, lang).hint)}
                takeaway={Label::Takeaway.text(lang)}
            />
        </Frame>
    }
}
