//! The `slow-vpn` figure: a slider for the VPN's round-trip time.

use super::diagram::{ClickTarget, Group, MemberSlot};
use super::picture::{Badge, Picture, domain_name, member_name, route};
use crate::figure::motion::{Cue, Direction, Token};
use crate::figure::{Clock, Context, Figure, Hint, State, View, figure, verdict_props};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::MemberStatus;
use tsunagu_lessons::quorum::slow_vpn::{ROUND_TRIPS, SLUG, SlowVpn, Stage};
use tsunagu_lessons::quorum::text::partition::round_trip;
use tsunagu_lessons::quorum::text::slow_vpn::{self as messages, Discovery, Label};
use tsunagu_model::quorum::LinkMargin;
use tsunagu_model::time::Millis;
use tsunagu_ui::components::Switch;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, SlowVpn::default());

/// The member that leads at first. It is drawn at the far end, so that no message passes over it
/// once it has stopped.
const LEADER: &str = "m1";
/// How long messages go on being shown after the last stage.
const TAIL: Millis = Millis(2500);
/// The shortest playback time in which a message can be seen to travel, in milliseconds.
const MIN_HOP: u32 = 140;

/// Returns the playback time of a duration, which is at half speed.
fn played(time: Millis) -> u32 {
    2 * time.0 as u32
}

/// Returns the stage at the position of the clock.
fn stage(vpn: SlowVpn, clock: Option<&Clock>) -> Stage {
    vpn.stages()[clock.map_or(0, Clock::event)].1
}

/// An action on one of the figure's controls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Click {
    /// Moves the slider to this position.
    Slide(usize),
    /// Stops or restarts the leader.
    ToggleLeader,
}

impl State for SlowVpn {
    type Click = Click;
    type Discovery = Discovery;

    fn is_small(&self) -> bool {
        true
    }

    fn permalink(&self) -> String {
        SlowVpn::permalink(*self)
    }

    fn restore(&self, body: &str) -> Result<SlowVpn, LinkError> {
        SlowVpn::parse_permalink(body)
    }

    fn apply(&mut self, click: Click) {
        match click {
            Click::Slide(position) => self.position = position.min(ROUND_TRIPS.len() - 1),
            Click::ToggleLeader => self.is_leader_down = !self.is_leader_down,
        }
    }

    fn is_slide(click: &Click) -> bool {
        matches!(click, Click::Slide(_))
    }

    fn outcome(&self) -> &'static str {
        match self.margin() {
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
            ..*self
        };
        without_leader.margin() == LinkMargin::Exceeded
            && self.is_leader_down == (discovery == Discovery::Election)
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        let (click, text) = match (discovery, self.is_leader_down) {
            (Discovery::Local, true) => return None,
            (Discovery::Election, false) => (Click::ToggleLeader, Discovery::Election),
            _ => (Click::Slide(ROUND_TRIPS.len() - 1), Discovery::Local),
        };
        Some(Hint::click(click, text, lang))
    }

    fn clock(&self) -> Option<Clock> {
        let events = Vec::from_iter(self.stages().into_iter().map(|(time, _)| time));
        (*self != SlowVpn::default())
            .then(|| Clock::new(&events, played).with_tail(TAIL, played(TAIL)))
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        let (world, mut cues) = (self.world(), Vec::new());
        for message in playback.iter().flat_map(|clock| self.messages(clock.end())) {
            let route = route(&world, message.from, message.to);
            let hop =
                MIN_HOP.max(played(world.placement().round_trip(message.from, message.to)) / 2);
            let token = if message.is_heartbeat {
                Token::Data
            } else {
                Token::Request
            };
            let sent = Cue::travel(played(message.at), hop, token, &route, Direction::Forward);
            cues.push(Cue::travel(
                sent.arrival(),
                hop,
                Token::Reply,
                &route,
                Direction::Backward,
            ));
            cues.push(sent);
        }
        cues
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (lang, world) = (context.lang, &self.world());
        let time = round_trip(self.round_trip(), lang);
        let stage = stage(*self, context.clock.as_ref());
        let candidate = world.leader().filter(|_| stage != Stage::Silence);
        let member = |slot: &MemberSlot| {
            let badge = match self.status(slot.member, stage) {
                MemberStatus::Leaderless if Some(slot.member) == candidate => Badge::CANDIDATE,
                status => Badge::new(status),
            };
            badge.voter(&member_name(world, slot.member), lang)
        };
        let site = |group: &Group| {
            html! {
                <div class="site" data-term="site">
                    <header><b>{ group.site.as_ref().map(|site| domain_name(world, site.domain)) }</b></header>
                    <div class="voters">{ for group.slots.iter().map(member) }</div>
                </div>
            }
        };
        let link = |target: &ClickTarget| {
            html! { <span class="link" data-domain="vpn"><b>{ domain_name(world, target.domain) }</b><small>{ &time }</small></span> }
        };
        let oninput = context.on_click.reform(|event: InputEvent| {
            let slider: HtmlInputElement = event.target_unchecked_into();
            Click::Slide(slider.value_as_number() as usize)
        });
        View {
            class: "quorum".into(),
            body: html! {
                <>
                    { Picture { world, site: &site, link: Some(&link) }.render() }
                    <div class="controls">
                        <span aria-hidden="true">{ Label::RoundTrip.text(lang) }</span>
                        <input
                            type="range"
                            class={classes!(matches!(context.next, Some(Click::Slide(_))).then_some("suggested"))}
                            data-action="round-trip"
                            max={(ROUND_TRIPS.len() - 1).to_string()}
                            value={self.position.to_string()}
                            aria-label={Label::RoundTrip.text(lang)}
                            aria-valuetext={time.clone()}
                            {oninput}
                        />
                        <Switch
                            action="toggle-leader"
                            on={!self.is_leader_down}
                            suggested={context.next == Some(Click::ToggleLeader)}
                            ontoggle={context.on_click.reform(|()| Click::ToggleLeader)}
                        >
                            <b>{ LEADER }</b>
                        </Switch>
                    </div>
                </>
            },
            verdicts: vec![verdict_props(
                messages::verdict(*self, stage, lang),
                stage == Stage::Result && self.outcome() != "ok",
            )],
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;

    impl Explorable for SlowVpn {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Click> {
            let slides = (0..ROUND_TRIPS.len()).map(Click::Slide);
            slides.chain([Click::ToggleLeader]).collect()
        }

        fn situation(&self) -> impl Hash {
            (self.position, self.is_leader_down)
        }

        fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check> {
            truth::check(*self, stage(*self, clock))
        }

        fn check_hint(&self, hint: &Hint<Click>, after: &Self) -> Option<Check> {
            hint.check::<Discovery, _>(self, after)
        }

        fn is_solved(&self) -> bool {
            self.margin() == LinkMargin::Exceeded
        }
    }
}
