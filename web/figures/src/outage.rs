//! The `outage` lesson: etcd is healthy, and the shop is down.
//!
//! This module implements the first figure, in which the reader bets on one of two shops and then
//! looks for the part that broke.

mod path;
pub mod request_path;
pub mod runbook;

use crate::figure::motion::{Cue, Direction, Token};
use crate::figure::{Clock, Context, Figure, Hint, State, View, failure_view, figure};
use path::Stop;
use std::sync::LazyLock;
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::inquiry::{Click, Inquiry, SLUG, Shop};
use tsunagu_lessons::outage::request_path::{Part, Status};
use tsunagu_lessons::outage::text::inquiry::{self as messages, Discovery, Label};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_ui::components::Button;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, Inquiry::default());

/// The `data-path` of the way to the first shop.
const PATH: &str = "request";

/// Returns the state of a shop's cluster. No click changes it, so it is simulated once.
fn status(shop: Shop) -> Status {
    static STATUSES: LazyLock<[Status; 2]> =
        LazyLock::new(|| Shop::ALL.map(|shop| Status::new(Some(shop.broken_part()))));
    STATUSES[shop as usize]
}

impl State for Inquiry {
    type Click = Click;
    type Discovery = Discovery;

    const KEEPS_DISCOVERIES: bool = false;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        Inquiry::permalink(self)
    }

    fn restore(&self, body: &str) -> Result<Inquiry, LinkError> {
        Inquiry::parse_permalink(body)
    }

    fn apply(&mut self, click: Click) {
        Inquiry::apply(self, click);
    }

    /// The outcome is that of the cluster that the reader has turned to last.
    fn outcome(&self) -> &'static str {
        match self.last() {
            None => "ok",
            Some(Click::Order(shop)) => status(shop).outcome(),
            Some(Click::Inspect(_)) => status(Shop::First).outcome(),
        }
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn shows(&self, discovery: Discovery) -> bool {
        match discovery {
            Discovery::First => self.last().is_some(),
            Discovery::Other => self.untried_order().is_none(),
            Discovery::Cause => self.is_solved(),
        }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        let click = self
            .untried_order()
            .unwrap_or(Click::Inspect(Shop::First.broken_part()));
        Some(Hint::click(click, discovery.text(lang)))
    }

    fn motion(&self, _: Option<&Clock>) -> Vec<Cue> {
        match self.last() {
            Some(Click::Order(shop)) => order_cues(shop),
            Some(Click::Inspect(part)) if part == Shop::First.broken_part() => {
                path::requests(PATH, true)
            }
            _ => Vec::new(),
        }
    }

    fn view(&self, context: &Context<Click>) -> View {
        let picture = Picture {
            inquiry: self,
            context,
        };
        View {
            class: "outage".into(),
            body: html! {
                <>
                    <div class="shops">{ for Shop::ALL.map(|shop| picture.shop(shop)) }</div>
                    if self.untried_order().is_none() {
                        { picture.path() }
                    }
                </>
            },
            verdict: failure_view(messages::verdict(self.last(), context.lang)),
            takeaway: Label::Takeaway.text(context.lang),
            ..View::default()
        }
    }
}

/// Returns the cues of an order, which travels to the shop's pod before its result appears.
fn order_cues(shop: Shop) -> Vec<Cue> {
    const TRIP: u32 = 600;
    let select = |selector| format!("[data-shop={}] {selector}", <&str>::from(shop));
    let route = [".button", "[data-term=pod]"].map(select);
    vec![
        Cue::travel(0, TRIP, Token::Request, &route, Direction::Forward),
        Cue::appear(TRIP, select(".answer")),
    ]
}

/// The inputs for rendering the picture. Where the reader is to guess, every candidate is
/// highlighted, so as not to give the answer away.
struct Picture<'a> {
    inquiry: &'a Inquiry,
    context: &'a Context<Click>,
}

impl Picture<'_> {
    /// Renders a shop: its dashboard, its button, and the answer to an order.
    fn shop(&self, shop: Shop) -> Html {
        let (status, lang) = (status(shop), self.context.lang);
        let (name, order) = (messages::name(shop).text(lang), Click::Order(shop));
        let is_tried = self.inquiry.has_tried(order);
        let suggested = !is_tried && matches!(self.context.next, Some(Click::Order(_)));
        let answer = if status.is_served() {
            Label::Ordered
        } else {
            Label::NoResponse
        };
        html! {
            <div class="shop" role="group" aria-label={name} data-shop={<&str>::from(shop)}>
                <strong>{ name }</strong>
                { dashboard(status, lang) }
                <Button action="order" {suggested} onclick={self.context.on_click.reform(move |()| order)}>
                    { Label::Order.text(lang) }
                </Button>
                <p class="answer">
                    if is_tried {
                        { path::result(status.is_served(), answer.text(lang)) }
                    }
                </p>
            </div>
        }
    }

    /// Renders the way to the first shop, with the state of each part that the reader has inspected.
    fn path(&self) -> Html {
        let lang = self.context.lang;
        let stop = |part: Part| {
            let inspect = Click::Inspect(part);
            let is_inspected = self.inquiry.has_tried(inspect);
            Stop {
                part,
                is_down: is_inspected && status(Shop::First).failed == Some(part),
                note: is_inspected.then(|| Label::Works.text(lang)),
                suggested: !is_inspected && matches!(self.context.next, Some(Click::Inspect(_))),
                onclick: self.context.on_click.reform(move |_| inspect),
            }
        };
        let header = Html::from(Label::Path.text(lang));
        path::view(PATH, header, Part::PATH.into_iter().map(stop), lang)
    }
}

/// Renders what monitoring shows of a cluster. Without the API, it cannot see the pod.
fn dashboard(status: Status, lang: Lang) -> Html {
    let (api, pod) = match (status.has_api, status.is_pod_ready) {
        (true, true) => (Label::Answers, "Ready"),
        (true, false) => (Label::Answers, "NotReady"),
        (false, _) => (Label::Error, Label::Unknown.text(lang)),
    };
    html! {
        <dl>
            <dt data-term="member">{ "etcd" }</dt>
            <dd>{ path::result(status.has_quorum, format!("{} / 3", status.members_up)) }</dd>
            <dt>{ "kubectl" }</dt>
            <dd>{ path::result(status.has_api, api.text(lang)) }</dd>
            <dt data-term="pod">{ "Pod" }</dt>
            <dd>{ path::result(status.has_api && status.is_pod_ready, pod) }</dd>
        </dl>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::testing::explore;

    #[test]
    fn the_hints_work_in_every_state() {
        let clicks = [
            &Shop::ALL.map(Click::Order)[..],
            &Part::PATH.map(Click::Inspect),
        ]
        .concat();
        explore(Inquiry::default(), &clicks, |inquiry| {
            Vec::from_iter(clicks.iter().map(|&click| inquiry.has_tried(click)))
        });
    }
}
