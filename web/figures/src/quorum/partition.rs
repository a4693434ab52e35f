//! The `partition` figure: commit latency over a VPN, and the failover when it is cut.

mod motion;

use super::diagram::{ClickTarget, Group, MemberSlot};
use super::picture::{Badge, DomainSwitch, Picture, domain_name, member_name};
use crate::figure::motion::{Cue, with_feedback_last};
use crate::figure::{Clock, Context, Figure, Hint, State, View, figure, verdict_props};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::MemberStatus;
use tsunagu_lessons::quorum::partition::{self, Click, Outcome, Partition, Side, Stage};
use tsunagu_lessons::quorum::text::partition::{
    self as messages, Discovery, HintText, Label, Step,
};
use tsunagu_model::time::Millis;
use tsunagu_ui::components::Button;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(partition::SLUG, Label::Title, Vpn::new(Vec::new()));

/// The reader's clicks, and the resulting state.
#[derive(Clone)]
struct Vpn {
    clicks: Vec<Click>,
    state: Partition,
}

impl Vpn {
    fn new(clicks: Vec<Click>) -> Vpn {
        let state = Partition::replay(&clicks);
        Vpn { clicks, state }
    }

    /// Returns the discovery that the last click has made.
    fn finding(&self) -> Option<Discovery> {
        let leader = self.state.leader();
        match self.state.outcome {
            Outcome::Committed(_) if Side::of(leader) == Side::Minority => {
                Some(Discovery::RemoteCommit)
            }
            Outcome::Committed(commit) if commit.via == leader => Some(Discovery::LocalCommit),
            Outcome::Failover(Stage::SteppedDown) => Some(Discovery::Failover),
            Outcome::Rejected(Click::Write(_), _) => Some(Discovery::MinorityWrite),
            _ => None,
        }
    }
}

impl State for Vpn {
    type Click = Click;
    type Discovery = Discovery;

    fn permalink(&self) -> String {
        partition::permalink(&self.clicks)
    }

    fn restore(&self, body: &str) -> Result<Vpn, LinkError> {
        partition::parse_permalink(body).map(Vpn::new)
    }

    fn apply(&mut self, click: Click) {
        // Going back undoes the clicks since the cut. If there were none, any seek replaces the last.
        let is_untouched = matches!(self.clicks[..], [.., Click::ToggleVpn, _]);
        self.clicks.pop_if(|last| match (*last, click) {
            (Click::Seek(from), Click::Seek(to)) => is_untouched || to <= from,
            _ => false,
        });
        self.clicks.push(click);
        self.state = Partition::replay(&self.clicks);
        if click == Click::ToggleVpn && self.state.failover.is_some() {
            self.apply(Click::Seek(Stage::SteppedDown));
        }
    }

    fn clock(&self) -> Option<Clock> {
        let failover = self.state.failover?;
        let events = Stage::ALL.map(|stage| {
            failover
                .time_of(stage)
                .map_or(Millis::ZERO, |it| it.typical)
        });
        Some(Clock::compressed(&events).resting_on(failover.stage as usize))
    }

    fn plays_from(&self, click: &Click) -> Option<usize> {
        (*click == Click::ToggleVpn).then_some(0)
    }

    fn seek(&mut self, event: usize) {
        self.apply(Click::Seek(Stage::ALL[event]));
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        with_feedback_last(motion::cues(&self.state, playback))
    }

    fn outcome(&self) -> &'static str {
        self.state.outcome_slug()
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        discovery == Discovery::LocalCommit
    }

    fn shows(&self, discovery: Discovery) -> bool {
        self.finding() == Some(discovery)
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        use Discovery::{Failover, LocalCommit, MinorityWrite, RemoteCommit};
        let state = &self.state;
        let reveal = |click| Hint::click(click, discovery, lang);
        let is_failing_over = state
            .failover
            .is_some_and(|it| it.stage < Stage::SteppedDown);
        Some(match (discovery, Side::of(state.leader())) {
            (Failover | MinorityWrite, _) if is_failing_over => Hint::next_event(lang),
            (MinorityWrite, _) if state.is_cut() => reveal(Click::Write(Side::Minority)),
            _ if state.is_cut() => return None,
            (LocalCommit, Side::Minority) => return None,
            (LocalCommit, Side::Majority) | (RemoteCommit, Side::Minority) => {
                reveal(Click::Write(Side::Majority))
            }
            (RemoteCommit | Failover, Side::Majority) => {
                let member = Side::Minority.first_member();
                Hint::click(Click::MoveLeader(member), HintText::MoveLeader, lang)
            }
            (Failover, Side::Minority) => reveal(Click::ToggleVpn),
            (MinorityWrite, _) => Hint::click(Click::ToggleVpn, HintText::Cut, lang),
        })
    }

    fn restart_hint(&self, _: Discovery, lang: Lang) -> Hint<Click> {
        Hint::click(Click::ToggleVpn, HintText::Repair, lang)
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (state, lang) = (&self.state, context.lang);
        let parts = Parts { state, context };
        let picture = Picture {
            world: &state.world,
            site: &|group| parts.site(group),
            link: Some(&|target| parts.vpn(target)),
        };
        let leader = Some(state.leader()).filter(|&id| state.status(id) == MemberStatus::Leader);
        View {
            class: "quorum".into(),
            data: vec![(
                "data-leader",
                leader.map(|id| member_name(&state.world, id)),
            )],
            body: html! {
                <>
                    { picture.render() }
                    { parts.steps() }
                </>
            },
            verdicts: vec![verdict_props(
                messages::verdict(state, lang),
                self.outcome() != "ok",
            )],
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

/// Renders the parts of the figure.
struct Parts<'a> {
    state: &'a Partition,
    context: &'a Context<Click>,
}

impl Parts<'_> {
    fn site(&self, group: &Group) -> Html {
        let (Some(site), Some(first)) = (&group.site, group.slots.first()) else {
            return Html::default();
        };
        let write = Click::Write(Side::of(first.member));
        let members = group.slots.iter().map(|slot| self.member(slot));
        html! {
            <>
                <div class="site" data-term="site">
                    <header><b>{ domain_name(&self.state.world, site.domain) }</b></header>
                    <div class="voters">{ for members }</div>
                </div>
                <Button
                    action="write"
                    suggested={self.context.next == Some(write)}
                    onclick={self.context.on_click.reform(move |()| write)}
                >
                    { Label::Write.text(self.context.lang) }
                </Button>
            </>
        }
    }

    fn member(&self, slot: &MemberSlot) -> Html {
        let click = Click::MoveLeader(slot.member);
        let name = member_name(&self.state.world, slot.member);
        let badge = Badge::new(self.state.status(slot.member));
        html! {
            <button
                type="button"
                class={classes!("voter", (self.context.next == Some(click)).then_some("suggested"))}
                title={Label::MakeLeader.text(self.context.lang)}
                data-action="move-leader"
                data-term="member"
                data-member={&name}
                data-state={badge.state}
                onclick={self.context.on_click.reform(move |_: MouseEvent| click)}
            >
                { badge.labeled(&name, self.context.lang) }
            </button>
        }
    }

    fn vpn(&self, target: &ClickTarget) -> Html {
        let world = &self.state.world;
        let [a, b] = [Side::Majority, Side::Minority].map(Side::first_member);
        let round_trip = world.placement().round_trip(a, b);
        html! {
            <DomainSwitch
                name={domain_name(world, target.domain)}
                is_up={!self.state.is_cut()}
                suggested={self.context.next == Some(Click::ToggleVpn)}
                onclick={self.context.on_click.reform(|()| Click::ToggleVpn)}
            >
                <small>{ messages::round_trip(round_trip, self.context.lang) }</small>
            </DomainSwitch>
        }
    }

    /// Renders the steps of the last write or of the failover.
    fn steps(&self) -> Html {
        let (state, lang) = (self.state, self.context.lang);
        let steps = match (&state.outcome, state.failover) {
            (&Outcome::Committed(commit), _) => messages::commit_steps(state, commit, lang).into(),
            (_, Some(failover)) => {
                let stages = Stage::ALL
                    .into_iter()
                    .filter(|&stage| stage <= failover.stage);
                Vec::from_iter(
                    stages.map(|stage| messages::failover_step(state, failover, stage, lang)),
                )
            }
            _ => return Html::default(),
        };
        let items = steps.into_iter().map(step_item);
        html! { <ol class="steps" aria-label={Label::Steps.text(lang)}>{ for items }</ol> }
    }
}

fn step_item(step: Step) -> Html {
    html! {
        <li>
            <strong>{ step.time }</strong>
            if let Some(range) = step.range { <small>{ range }</small> }
            <span>{ step.description }</span>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;
    use tsunagu_model::quorum::{MemberId, Numbered};

    impl Explorable for Vpn {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Click> {
            let mut clicks = vec![
                Click::ToggleVpn,
                Click::Write(Side::Majority),
                Click::Write(Side::Minority),
            ];
            clicks.extend([0, 1, 2].map(MemberId::numbered).map(Click::MoveLeader));
            // The player's button goes to the next stage or, at the end, to the first.
            let stage = self.state.next_stage().unwrap_or(Stage::Cut);
            clicks.extend(self.state.failover.map(|_| Click::Seek(stage)));
            clicks
        }

        fn situation(&self) -> impl Hash {
            let stage = self.state.failover.map(|failover| failover.stage as u8);
            (self.state.leader(), self.state.is_cut(), stage)
        }

        fn check_verdict(&self, _: Option<&Clock>) -> Vec<Check> {
            truth::check(&self.state)
        }

        fn check_hint(&self, hint: &Hint<Click>, after: &Self) -> Option<Check> {
            let (before, after) = (&self.state, &after.state);
            (hint.check::<Discovery, _>(before, after))
                .or_else(|| hint.check::<HintText, _>(before, after))
        }
    }

    #[test]
    fn going_back_undoes_a_transfer_after_the_election() {
        let [m2, m3] = [1, 2].map(MemberId::numbered);
        let mut vpn = Vpn::new(vec![
            Click::MoveLeader(m3),
            Click::ToggleVpn,
            Click::Seek(Stage::Elected),
            Click::MoveLeader(m2),
        ]);
        let failover = vpn.state.failover.expect("m3 was cut off");
        let step = messages::failover_step(&vpn.state, failover, Stage::Elected, Lang::En);
        assert_eq!(step.description, "m1 is elected");
        vpn.apply(Click::Seek(Stage::Cut));
        vpn.apply(Click::Seek(Stage::Elected));
        assert_ne!(vpn.state.leader(), m2);
    }
}
