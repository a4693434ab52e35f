//! The `request-path` figure: app requests and API writes depend on different components.

use crate::figure::clock::{BEAT, Clock};
use crate::figure::motion::{Cue, Direction, Token};
use crate::figure::{Context, Figure, Hint, Instruction, State, View, failure_view, figure};
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::Availability;
use tsunagu_lessons::outage::request_path::{self, Part, Status};
use tsunagu_lessons::outage::text::request_path::{self as messages, Label};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_model::time::Millis;
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(
    request_path::SLUG,
    Label::Title,
    RequestPath::new(Vec::new())
);

/// The name and the parts of each path.
const PATHS: [(&str, &[Part]); 2] = [("request", &Part::PATH), ("write", &[Part::Etcd])];
/// How many requests are sent along each path after a click, one in each beat.
const REQUESTS: u32 = 8;

/// The reader's clicks, and their result.
#[derive(Clone)]
struct RequestPath {
    clicks: Vec<Part>,
    status: Status,
}

impl RequestPath {
    fn new(clicks: Vec<Part>) -> RequestPath {
        RequestPath {
            status: Status::after(&clicks),
            clicks,
        }
    }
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
        request_path::parse_permalink(body).map(RequestPath::new)
    }

    fn apply(&mut self, click: Part) {
        self.clicks.push(click);
        self.status = Status::after(&self.clicks);
    }

    fn outcome(&self) -> &'static str {
        self.status.outcome()
    }

    fn discoveries(&self) -> Vec<Part> {
        Part::ALL.into()
    }

    fn shows(&self, part: Part) -> bool {
        self.status.failed == Some(part)
    }

    fn question(&self, part: Part, lang: Lang) -> &'static str {
        messages::part(part, lang).hint
    }

    fn hint(&self, part: Part, lang: Lang) -> Option<Hint<Part>> {
        Some(Instruction::Click.hint(part, messages::part(part, lang).name))
    }

    fn clock(&self) -> Option<Clock> {
        let length = REQUESTS * BEAT;
        (!self.clicks.is_empty())
            .then(|| Clock::compressed(&[Millis::ZERO]).with_tail(Millis(length.into()), length))
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        let mut cues = Vec::new();
        for (name, parts) in PATHS {
            let is_broken = self.status.failed.is_some_and(|part| parts.contains(&part));
            let end = if is_broken {
                ".queue"
            } else {
                "li:last-child button"
            };
            let route = [".entrance", end].map(|stop| format!("[data-path={name}] {stop}"));
            let beats = playback.into_iter().flat_map(Clock::beats);
            cues.extend(
                beats.map(|beat| {
                    Cue::travel(beat, BEAT, Token::Request, &route, Direction::Forward)
                }),
            );
        }
        cues
    }

    fn view(&self, context: &Context<Part>) -> View {
        let (status, lang) = (self.status, context.lang);
        let part = |part: Part| {
            let text = messages::part(part, lang);
            let is_down = status.failed == Some(part);
            html! {
                <li>
                    <span class={classes!(is_down.then_some("queue"))}>
                        if let Some(clock) = context.clock.as_ref().filter(|_| is_down) {
                            { for clock.past_beats().map(|_| html! { <i /> }) }
                        }
                    </span>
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
        let path = |(name, parts): (&'static str, &[Part]), label: Label, succeeds: bool| {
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
                    <i class="entrance" />
                    <ol>{ for parts.iter().copied().map(part) }</ol>
                </div>
            }
        };
        let is_served = status.availability == Availability::All;
        View {
            class: "request-path".into(),
            body: html! {
                <div class="paths">
                    { path(PATHS[0], Label::Request, is_served) }
                    { path(PATHS[1], Label::Write, status.has_quorum) }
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
        explore(RequestPath::new(Vec::new()), &Part::ALL, |it| {
            request_path::failed_part(&it.clicks).map(Part::as_str)
        });
    }
}
