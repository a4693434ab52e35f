//! The part of the `outage` figure that draws the [`PATH`] of a customer's order to the broken
//! shop, from the load balancer to the storage.

use super::{status, term};
use crate::figure::Context;
use crate::figure::clock::BEAT;
use crate::figure::motion::{Cue, Direction, Token};
use tsunagu_lessons::outage::inquiry::{Click, Inquiry, PATH, Shop};
use tsunagu_lessons::outage::shop::Part;
use tsunagu_lessons::outage::text::inquiry::{self as messages, Label};
use yew::prelude::*;

/// How many requests are sent along the path once its broken part is found.
const REQUESTS: u32 = 4;

/// Renders the path, with the state of each part that the reader has inspected.
pub(super) fn view(inquiry: &Inquiry, context: &Context<Click>) -> Html {
    html! {
        <div class="path">
            <header>{ Label::Path.text(context.lang) }</header>
            <i class="entrance" />
            <ol>{ for PATH.map(|part| stop(part, inquiry, context)) }</ol>
        </div>
    }
}

/// Renders a part as a button. If it is known to be down, the requests wait in front of it.
fn stop(part: Part, inquiry: &Inquiry, context: &Context<Click>) -> Html {
    let (inspect, lang) = (Click::Inspect(part), context.lang);
    let is_inspected = inquiry.has_tried(inspect);
    let is_down = is_inspected && !status(Shop::First).is_on(part);
    // Every candidate is highlighted, so as not to give the answer away.
    let suggested = !is_inspected && matches!(context.next, Some(Click::Inspect(_)));
    let (name, role) = messages::part(part, lang);
    let note = match (is_inspected, is_down) {
        (false, _) => role,
        (true, false) => Label::Works.text(lang),
        (true, true) => Label::Down.text(lang),
    };
    html! {
        <li>
            <span class={classes!(is_down.then_some("queue"))}>
                if is_down {
                    { for (0..REQUESTS).map(|_| html! { <i /> }) }
                }
            </span>
            <button
                type="button"
                class={classes!(suggested.then_some("suggested"))}
                data-part={part.as_str()}
                data-term={term(part)}
                aria-pressed={is_down.to_string()}
                onclick={context.on_click.reform(move |_| inspect)}
            >
                <strong>{ name }</strong>
                <small>{ note }</small>
            </button>
        </li>
    }
}

/// Returns the animations in which requests travel along the path, and queue up in front of the
/// part that is down.
pub(super) fn queued_requests() -> Vec<Cue> {
    let route = [".entrance", ".queue"].map(String::from);
    let request = |index: u32| {
        let travel = Cue::travel(
            index * BEAT,
            BEAT,
            Token::Request,
            &route,
            Direction::Forward,
        );
        let queued = format!(".queue i:nth-child({})", index + 1);
        [Cue::appear(travel.arrival(), queued), travel]
    };
    (0..REQUESTS).flat_map(request).collect()
}
