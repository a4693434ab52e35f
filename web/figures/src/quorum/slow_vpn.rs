//! The `slow-vpn` figure: a slider for the VPN's round-trip time.

use super::diagram::ClickTarget;
use super::drawing::{Controls, Switch, domain_name, is_link};
use super::flow::{Flow, half_speed};
use super::{CLIENT, route};
use crate::figure::motion::{Cue, Direction, Token};
use crate::figure::{Clock, Context, Figure, Hint, State, View, figure, verdict_props};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::slow_vpn::{LEADER_HOST, ROUND_TRIPS, SLUG, SlowVpn, Stage};
use tsunagu_lessons::quorum::text::partition::round_trip;
use tsunagu_lessons::quorum::text::slow_vpn::{self as messages, Discovery, Label};
use tsunagu_model::quorum::{DomainId, LinkMargin, MemberId, Numbered, World};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, SlowLink::new(SlowVpn::default()));

/// The shortest playback time in which a request for a vote can be seen to travel, in milliseconds.
const MIN_HOP: u32 = 140;

/// The reader's choices, and the writes that flow meanwhile.
#[derive(Clone)]
struct SlowLink {
    vpn: SlowVpn,
    flow: Flow,
}

impl SlowLink {
    fn new(vpn: SlowVpn) -> SlowLink {
        let flow = Flow::new(vpn.phases());
        SlowLink { vpn, flow }
    }

    fn followed_by(&self, vpn: SlowVpn) -> SlowLink {
        let flow = self.flow.followed_by(vpn.phases());
        SlowLink { vpn, flow }
    }

    /// Returns the stage at the position of the clock.
    fn stage(&self, clock: Option<&Clock>) -> Stage {
        self.vpn.stages()[clock.map_or(0, Clock::event)].1
    }

    /// Returns the animations of m2's requests for the vote of m3, and of the replies. Unlike the
    /// writes, they are to scale, because they race against the election timeout.
    fn campaign(&self, clock: &Clock) -> Vec<Cue> {
        let [m2, m3] = [1, 2].map(MemberId::numbered);
        let route = route::between(self.flow.diagram(), m2, m3);
        let hop = MIN_HOP.max(half_speed(self.vpn.round_trip()) / 2);
        let exchange = |at| {
            let request = Cue::travel(
                half_speed(at),
                hop,
                Token::Request,
                &route,
                Direction::Forward,
            );
            let reply = Cue::travel(
                request.arrival(),
                hop,
                Token::Reply,
                &route,
                Direction::Backward,
            );
            [request, reply]
        };
        self.vpn
            .vote_requests(clock.end())
            .flat_map(exchange)
            .collect()
    }
}

/// An action on one of the figure's controls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Click {
    /// Moves the slider to this position.
    Slide(usize),
    /// Switches the leader's host off or on.
    ToggleLeader,
}

impl State for SlowLink {
    type Click = Click;
    type Discovery = Discovery;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        self.vpn.permalink()
    }

    fn restore(&self, body: &str) -> Result<SlowLink, LinkError> {
        SlowVpn::parse_permalink(body).map(|vpn| self.followed_by(vpn))
    }

    fn interrupt(&mut self, clock: &Clock) {
        self.flow.interrupt(clock);
    }

    fn apply(&mut self, click: Click) {
        let mut vpn = self.vpn;
        match click {
            Click::Slide(position) => vpn.position = position.min(ROUND_TRIPS.len() - 1),
            Click::ToggleLeader => vpn.is_leader_down = !vpn.is_leader_down,
        }
        *self = self.followed_by(vpn);
    }

    fn is_slide(click: &Click) -> bool {
        matches!(click, Click::Slide(_))
    }

    fn outcome(&self) -> &'static str {
        match self.vpn.margin() {
            LinkMargin::Exceeded => "no-leader",
            _ => "ok",
        }
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        discovery == Discovery::Local
    }

    fn shows(&self, discovery: Discovery) -> bool {
        let without_leader = SlowVpn {
            is_leader_down: true,
            ..self.vpn
        };
        without_leader.margin() == LinkMargin::Exceeded
            && self.vpn.is_leader_down == (discovery == Discovery::Election)
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        let (click, text) = match (discovery, self.vpn.is_leader_down) {
            (Discovery::Local, true) => return None,
            (Discovery::Election, false) => (Click::ToggleLeader, Discovery::Election),
            _ => (Click::Slide(ROUND_TRIPS.len() - 1), Discovery::Local),
        };
        Some(Hint::click(click, text, lang))
    }

    fn clock(&self) -> Option<Clock> {
        Some(self.flow.clock(half_speed, self.vpn == SlowVpn::default()))
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        let mut cues = self.flow.cues(playback);
        cues.extend(playback.into_iter().flat_map(|clock| self.campaign(clock)));
        cues
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (lang, clock) = (context.lang, context.clock.as_ref());
        let (stage, time) = (self.stage(clock), round_trip(self.vpn.round_trip(), lang));
        let parts = Parts {
            world: &self.flow.phase(clock).world,
            context,
            time: &time,
        };
        let oninput = context.on_click.reform(|event: InputEvent| {
            let slider: HtmlInputElement = event.target_unchecked_into();
            Click::Slide(slider.value_as_number() as usize)
        });
        View {
            class: "quorum".into(),
            body: html! {
                <>
                    { self.flow.render(CLIENT, &parts, clock, lang) }
                    <div class="controls">
                        <span aria-hidden="true">{ Label::RoundTrip.text(lang) }</span>
                        <input
                            type="range"
                            class={classes!(matches!(context.next, Some(Click::Slide(_))).then_some("suggested"))}
                            data-action="round-trip"
                            max={(ROUND_TRIPS.len() - 1).to_string()}
                            value={self.vpn.position.to_string()}
                            aria-label={Label::RoundTrip.text(lang)}
                            aria-valuetext={time.clone()}
                            {oninput}
                        />
                    </div>
                </>
            },
            verdicts: vec![verdict_props(
                messages::verdict(self.vpn, stage, lang),
                stage == Stage::Result && self.outcome() != "ok",
            )],
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

/// The switch of the leader's host, and the round-trip time on the VPN.
struct Parts<'a> {
    world: &'a World,
    context: &'a Context<Click>,
    time: &'a str,
}

impl Controls for Parts<'_> {
    fn switch(&self, target: &ClickTarget) -> Option<Switch> {
        (domain_name(self.world, target.domain) == LEADER_HOST).then(|| Switch {
            action: "toggle-leader",
            suggested: self.context.next == Some(Click::ToggleLeader),
            onclick: self.context.on_click.reform(|()| Click::ToggleLeader),
        })
    }

    fn note(&self, domain: DomainId) -> Html {
        html! { if is_link(self.world, domain) { <small>{ self.time }</small> } }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;

    impl Explorable for SlowLink {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Click> {
            let slides = (0..ROUND_TRIPS.len()).map(Click::Slide);
            slides.chain([Click::ToggleLeader]).collect()
        }

        fn situation(&self) -> impl Hash {
            (self.vpn.position, self.vpn.is_leader_down)
        }

        fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check> {
            truth::check(self.vpn, self.stage(clock))
        }

        fn check_hint(&self, hint: &Hint<Click>, after: &Self) -> Option<Check> {
            hint.check::<Discovery, _>(&self.vpn, &after.vpn)
        }

        fn is_solved(&self) -> bool {
            self.vpn.margin() == LinkMargin::Exceeded
        }
    }
}
