//! A chain of parts that a request passes through, which both figures draw.

use crate::figure::clock::BEAT;
use crate::figure::motion::{Cue, Direction, Token};
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::request_path::Part;
use tsunagu_lessons::outage::text::request_path::{self as messages, Label};
use tsunagu_ui::components::{Icon, Shape};
use yew::prelude::*;

/// How many requests are sent along a path after a click.
const REQUESTS: u32 = 4;

/// A part of a path, as a button.
pub(super) struct Stop {
    pub(super) part: Part,
    /// Whether the part is known to be down. The requests then wait in front of it.
    pub(super) is_down: bool,
    /// What to say about a part that is not down, instead of its role.
    pub(super) note: Option<&'static str>,
    pub(super) suggested: bool,
    pub(super) onclick: Callback<MouseEvent>,
}

impl Stop {
    fn render(self, lang: Lang) -> Html {
        let text = messages::part(self.part, lang);
        let note = if self.is_down {
            Label::Down.text(lang)
        } else {
            self.note.unwrap_or(text.role)
        };
        html! {
            <li>
                <span class={classes!(self.is_down.then_some("queue"))}>
                    if self.is_down {
                        { for (0..REQUESTS).map(|_| html! { <i /> }) }
                    }
                </span>
                <button
                    type="button"
                    class={classes!(self.suggested.then_some("suggested"))}
                    data-part={self.part.as_str()}
                    data-term={term(self.part)}
                    aria-pressed={self.is_down.to_string()}
                    onclick={self.onclick}
                >
                    <strong>{ text.name }</strong>
                    <small>{ note }</small>
                </button>
            </li>
        }
    }
}

/// Returns the term of the article that a part stands for.
const fn term(part: Part) -> Option<&'static str> {
    match part {
        Part::Etcd => Some("member"),
        Part::Node => Some("node"),
        Part::Storage => Some("pv"),
        Part::LoadBalancer | Part::Vpn => None,
    }
}

/// Renders a path. `name` is its `data-path`.
pub(super) fn view(
    name: &'static str,
    header: Html,
    stops: impl Iterator<Item = Stop>,
    lang: Lang,
) -> Html {
    html! {
        <div class="path" data-path={name}>
            <header>{ header }</header>
            <i class="entrance" />
            <ol>{ for stops.map(|stop| stop.render(lang)) }</ol>
        </div>
    }
}

/// Renders whether something works, with an icon.
pub(super) fn result(works: bool, text: impl Into<AttrValue>) -> Html {
    let shape = if works { Shape::Check } else { Shape::Cross };
    html! { <strong class="result" data-works={works.to_string()}><Icon {shape} />{ text.into() }</strong> }
}

/// Returns the cues that send requests along a path: to its end, or into the queue of a broken part.
pub(super) fn requests(name: &str, is_broken: bool) -> Vec<Cue> {
    let select = |selector: &str| format!("[data-path={name}] {selector}");
    let end = if is_broken {
        ".queue"
    } else {
        "li:last-child button"
    };
    let route = [".entrance", end].map(select);
    let request = |index: u32| {
        let travel = Cue::travel(
            index * BEAT,
            BEAT,
            Token::Request,
            &route,
            Direction::Forward,
        );
        let queued = select(&format!(".queue i:nth-child({})", index + 1));
        [Cue::appear(travel.arrival(), queued), travel]
    };
    (0..REQUESTS).flat_map(request).collect()
}
