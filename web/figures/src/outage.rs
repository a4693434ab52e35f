//! The `outage` lesson: etcd is healthy, and the shop is down.
//!
//! This module implements the first figure, in which the reader guesses which of two shops works,
//! and then looks for the failed part in the cluster of the broken shop.

mod drawing;
mod path;
pub mod request_path;
pub mod runbook;

use crate::figure::motion::{Cue, Direction, Token, with_feedback_last};
use crate::figure::{Clock, Context, Figure, Hint, State, View, failure_props, figure};
use crate::parts::result;
use std::sync::LazyLock;
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::inquiry::{CAUSE, Click, Inquiry, SLUG, Shop};
use tsunagu_lessons::outage::shop::{Part, Status};
use tsunagu_lessons::outage::text::inquiry::{self as messages, Discovery, Label};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_ui::components::Button;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, Inquiry::default());

/// Returns the state of a shop's cluster. No click changes it, so it is simulated once.
fn status(shop: Shop) -> &'static Status {
    static STATUSES: LazyLock<[Status; 2]> = LazyLock::new(|| Shop::ALL.map(Shop::status));
    &STATUSES[shop as usize]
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

    /// Returns the outcome for the shop that the reader's last click applied to.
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
        let click = self.untried_order().unwrap_or(Click::Inspect(CAUSE));
        Some(Hint::click(click, discovery, lang))
    }

    fn motion(&self, _: Option<&Clock>) -> Vec<Cue> {
        match self.last() {
            Some(Click::Order(shop)) => with_feedback_last(order_cues(shop)),
            Some(Click::Inspect(CAUSE)) => path::queued_requests(),
            _ => Vec::new(),
        }
    }

    fn view(&self, context: &Context<Click>) -> View {
        View {
            class: "outage".into(),
            body: html! {
                <>
                    <div class="shops">{ for Shop::ALL.map(|shop| shop_view(shop, self, context)) }</div>
                    if self.untried_order().is_none() {
                        { path::view(self, context) }
                    }
                </>
            },
            verdicts: vec![failure_props(messages::verdict(self.last(), context.lang))],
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

/// Renders a shop: its dashboard, its button, and the answer to an order.
fn shop_view(shop: Shop, inquiry: &Inquiry, context: &Context<Click>) -> Html {
    let (status, lang) = (status(shop), context.lang);
    let (name, order) = (messages::name(shop).text(lang), Click::Order(shop));
    let is_tried = inquiry.has_tried(order);
    // Both choices are highlighted, so that the hint does not give away the answer.
    let suggested = !is_tried && matches!(context.next, Some(Click::Order(_)));
    let answer = if status.is_served() {
        Label::Ordered
    } else {
        Label::NoResponse
    };
    html! {
        <div class="shop" role="group" aria-label={name} data-shop={<&str>::from(shop)}>
            <strong>{ name }</strong>
            { dashboard(status, lang) }
            <Button action="order" {suggested} onclick={context.on_click.reform(move |()| order)}>
                { Label::Order.text(lang) }
            </Button>
            <p class="answer">
                if is_tried {
                    { result(status.is_served(), answer.text(lang)) }
                }
            </p>
        </div>
    }
}

/// Returns the term of the article that a part stands for.
const fn term(part: Part) -> Option<&'static str> {
    match part {
        Part::M1 | Part::M2 | Part::M3 => Some("member"),
        Part::NodeB1 | Part::NodeB2 => Some("node"),
        Part::Storage => Some("pv"),
        Part::LoadBalancer | Part::Vpn => None,
    }
}

/// Renders what monitoring shows of a cluster. Without the API, it cannot see the pod.
fn dashboard(status: &Status, lang: Lang) -> Html {
    let (api, pod) = match (status.has_api(), status.is_pod_ready) {
        (true, true) => (Label::Answers, "Ready"),
        (true, false) => (Label::Answers, "NotReady"),
        (false, _) => (Label::Error, Label::Unknown.text(lang)),
    };
    html! {
        <dl>
            <dt data-term="member">{ "etcd" }</dt>
            <dd>{ result(status.has_quorum(), format!("{} / 3", status.members_up())) }</dd>
            <dt>{ "kubectl" }</dt>
            <dd>{ result(status.has_api(), api.text(lang)) }</dd>
            <dt data-term="pod">{ "Pod" }</dt>
            <dd>{ result(status.has_api() && status.is_pod_ready, pod) }</dd>
        </dl>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::outage::inquiry::PATH;
    use tsunagu_lessons::truth::Check;

    impl Explorable for Inquiry {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Click> {
            let parts = PATH.into_iter().filter(|_| self.untried_order().is_none());
            (Shop::ALL.into_iter().map(Click::Order))
                .chain(parts.map(Click::Inspect))
                .collect()
        }

        fn situation(&self) -> impl Hash {
            Vec::from_iter(self.clicks(None).into_iter().map(|it| self.has_tried(it)))
        }

        fn check_verdict(&self, _: Option<&Clock>) -> Vec<Check> {
            truth::check(Shop::ALL.map(status), self.last())
        }

        fn check_hint(&self, hint: &Hint<Click>, after: &Self) -> Option<Check> {
            hint.check::<Discovery, _>(self, after)
        }

        fn is_solved(&self) -> bool {
            Inquiry::is_solved(self)
        }
    }
}
