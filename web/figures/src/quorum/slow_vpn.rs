//! The `slow-vpn` figure: a slider for the VPN's round-trip time.

use super::diagram::{ClickTarget, Group, MemberSlot};
use super::picture::{Badge, Picture, domain_name, member_name};
use crate::figure::{Context, Figure, Hint, Instruction, State, View, figure, verdict_view};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::slow_vpn::{Question, ROUND_TRIPS, SLUG, SlowVpn, Text};
use tsunagu_lessons::quorum::text::partition::round_trip;
use tsunagu_model::quorum::LinkMargin;
use tsunagu_ui::components::Switch;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Text::Title, SlowVpn::default());

/// The use of a control.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Click {
    /// Moves the slider to this position.
    Slide(usize),
    /// Stops or restarts the leader.
    ToggleLeader,
}

impl State for SlowVpn {
    type Click = Click;
    type Discovery = Question;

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

    fn discoveries(&self) -> Vec<Question> {
        Question::ALL.to_vec()
    }

    fn shows(&self, question: Question) -> bool {
        let without_leader = SlowVpn {
            is_leader_down: true,
            ..*self
        };
        without_leader.margin() == LinkMargin::Exceeded
            && self.is_leader_down == (question == Question::Election)
    }

    fn question(&self, question: Question, lang: Lang) -> &'static str {
        question.text(lang)
    }

    fn hint(&self, question: Question, lang: Lang) -> Hint<Click> {
        let stop = Text::FailLeader.text(lang);
        match (question, self.is_leader_down) {
            (Question::Local, true) => Instruction::BackOff.hint(Click::ToggleLeader, stop),
            (Question::Election, false) => Instruction::SwitchOn.hint(Click::ToggleLeader, stop),
            _ => Instruction::Slide.hint(
                Click::Slide(ROUND_TRIPS.len() - 1),
                Text::RoundTrip.text(lang),
            ),
        }
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (lang, world) = (context.lang, &self.world());
        let time = round_trip(self.round_trip(), lang);
        let member = |slot: &MemberSlot| {
            let (name, badge) = (
                member_name(world, slot.member),
                Badge::new(self.status(slot.member)),
            );
            html! {
                <div class="voter" data-term="member" data-member={&name} data-state={badge.state}>
                    { badge.labeled(&name, lang) }
                </div>
            }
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
            html! { <span class="link"><b>{ domain_name(world, target.domain) }</b><small>{ &time }</small></span> }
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
                        <span aria-hidden="true">{ Text::RoundTrip.text(lang) }</span>
                        <input
                            type="range"
                            class={classes!(matches!(context.next, Some(Click::Slide(_))).then_some("suggested"))}
                            data-action="round-trip"
                            max={(ROUND_TRIPS.len() - 1).to_string()}
                            value={self.position.to_string()}
                            aria-label={Text::RoundTrip.text(lang)}
                            aria-valuetext={time.clone()}
                            {oninput}
                        />
                        <Switch
                            action="stop-leader"
                            on={self.is_leader_down}
                            suggested={context.next == Some(Click::ToggleLeader)}
                            ontoggle={context.on_click.reform(|()| Click::ToggleLeader)}
                        >
                            { Text::FailLeader.text(lang) }
                        </Switch>
                    </div>
                </>
            },
            verdict: verdict_view(self.verdict(lang), self.outcome() != "ok"),
            takeaway: Text::Takeaway.text(lang),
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
        let clicks = (0..ROUND_TRIPS.len())
            .map(Click::Slide)
            .chain([Click::ToggleLeader]);
        explore(
            SlowVpn::default(),
            &Vec::from_iter(clicks),
            State::permalink,
        );
    }
}
