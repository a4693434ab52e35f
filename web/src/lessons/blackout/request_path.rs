//! The `request-path` figure: requests and API writes depend on different parts.

use super::reducer::Action;
use crate::figure::{Figure, FigureEvent, FigureProps, use_change};
use crate::lessons::history::ClickHistory;
use std::rc::Rc;
use tsunagu_i18n::blackout::request_path::{self as messages, Label};
use tsunagu_i18n::{Tone, blackout};
use tsunagu_lessons::blackout::Availability;
use tsunagu_lessons::blackout::request_path::{self, Part, Status};
use tsunagu_ui::components::{Guide, Icon, Shape, Tools, Verdict};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = Figure {
    slug: request_path::SLUG,
    title: |lang| Label::Title.text(lang),
    view: |props| html! { <RequestPath ..props /> },
    validate: |body| request_path::parse_permalink(body).map(|_| ()),
};

/// The click history, its result, and the progress of the tour.
#[derive(Clone, Debug, PartialEq)]
struct Demo {
    clicks: ClickHistory<Part>,
    status: Status,
    /// The parts that have not been taken down yet. The first one is the suggested click.
    untried: Vec<Part>,
}

impl Demo {
    fn new(clicks: ClickHistory<Part>, mut untried: Vec<Part>) -> Demo {
        let status = Status::after(clicks.applied());
        untried.retain(|&part| Some(part) != status.failed);
        Demo {
            clicks,
            status,
            untried,
        }
    }
}

impl Reducible for Demo {
    type Action = Action<Part>;

    fn reduce(self: Rc<Demo>, action: Action<Part>) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        action.apply_to(&mut demo.clicks);
        Rc::new(Demo::new(demo.clicks, demo.untried))
    }
}

/// The root component of the figure.
#[component]
pub fn RequestPath(props: &FigureProps) -> Html {
    let FigureProps {
        lang,
        state,
        full,
        on_event,
    } = props.clone();
    let demo = use_reducer(|| {
        let clicks = request_path::parse_permalink(&state).unwrap_or_default();
        Demo::new(clicks.into(), Part::ALL.to_vec())
    });
    let status = demo.status;
    use_change(
        (demo.clicks.applied().len(), status.outcome()),
        move |&(step, outcome)| {
            on_event.emit(FigureEvent::Step {
                lesson: FIGURE.slug,
                step,
                outcome,
            })
        },
    );
    let dispatch = |action| {
        let demo = demo.dispatcher();
        Callback::from(move |()| demo.dispatch(action))
    };
    let next = demo.untried.first().copied();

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
                    onclick={dispatch(Action::Click(part)).reform(|_: MouseEvent| ())}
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
    let blackout::Verdict {
        tone,
        summary,
        reason,
    } = messages::verdict(status, lang);
    html! {
        <section
            class="lesson request-path"
            aria-label={Label::Title.text(lang)}
            data-lesson={FIGURE.slug}
            data-outcome={status.outcome()}
        >
            <header class="lesson-header">
                <h2>{ Label::Title.text(lang) }</h2>
                <Tools
                    {lang}
                    {full}
                    code={request_path::permalink(demo.clicks.applied())}
                    onundo={dispatch(Action::Undo)}
                    onredo={dispatch(Action::Redo)}
                    onreset={dispatch(Action::Reset)}
                />
            </header>
            <div class="paths">
                { path("request", Label::Request, &Part::PATH, is_served) }
                { path("write", Label::Write, &[Part::Etcd], status.has_quorum) }
            </div>
            <Verdict rejected={tone == Tone::Danger} {tone} {summary} {reason} />
            <Guide
                {lang}
                hint={next.map(|part| AttrValue::from(messages::part(part, lang).hint))}
                takeaway={Label::Takeaway.text(lang)}
            />
        </section>
    }
}
