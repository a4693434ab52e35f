//! The `request-path` figure: app requests and API writes depend on different components.

use crate::figure::{Context, Figure, Hint, Instruction, State, View, failure_view, figure};
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::Availability;
use tsunagu_lessons::outage::request_path::{self, Part, Status};
use tsunagu_lessons::outage::text::request_path::{self as messages, Label};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(
    request_path::SLUG,
    Label::Title,
    RequestPath { clicks: Vec::new() }
);

/// The reader's clicks.
#[derive(Clone)]
struct RequestPath {
    clicks: Vec<Part>,
}

impl State for RequestPath {
    type Click = Part;
    type Discovery = Part;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        request_path::permalink(&self.clicks)
    }

    fn restore(&self, body: &str) -> Result<RequestPath, LinkError> {
        request_path::parse_permalink(body).map(|clicks| RequestPath { clicks })
    }

    fn apply(&mut self, click: Part) {
        self.clicks.push(click);
    }

    fn outcome(&self) -> &'static str {
        Status::after(&self.clicks).outcome()
    }

    fn discoveries(&self) -> Vec<Part> {
        Part::ALL.into()
    }

    fn shows(&self, part: Part) -> bool {
        request_path::failed_part(&self.clicks) == Some(part)
    }

    fn question(&self, part: Part, lang: Lang) -> &'static str {
        messages::part(part, lang).hint
    }

    fn hint(&self, part: Part, lang: Lang) -> Hint<Part> {
        Instruction::Click.hint(part, messages::part(part, lang).name)
    }

    fn view(&self, context: &Context<Part>) -> View {
        let (status, lang) = (Status::after(&self.clicks), context.lang);
        let part = |part: Part| {
            let text = messages::part(part, lang);
            let is_down = status.failed == Some(part);
            html! {
                <li>
                    <button
                        type="button"
                        class={classes!((context.next == Some(part)).then_some("suggested"))}
                        data-part={part.as_str()}
                        aria-pressed={is_down.to_string()}
                        onclick={context.on_click.reform(move |_: MouseEvent| part)}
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
        View {
            class: "request-path".into(),
            body: html! {
                <div class="paths">
                    { path("request", Label::Request, &Part::PATH, is_served) }
                    { path("write", Label::Write, &[Part::Etcd], status.has_quorum) }
                </div>
            },
            verdict: failure_view(messages::verdict(status, lang)),
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::testing::explore;

    #[test]
    fn the_hints_work_in_every_state() {
        explore(RequestPath { clicks: Vec::new() }, &Part::ALL, |it| {
            request_path::failed_part(&it.clicks).map(Part::as_str)
        });
    }
}
