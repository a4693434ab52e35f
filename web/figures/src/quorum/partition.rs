//! The `partition` figure: commit latency over a VPN, and the failover when it is cut.

use super::diagram::ClickTarget;
use super::drawing::{Controls, Switch, is_link};
use super::flow::Flow;
use super::member::{ControlKind, MemberControl, member_name};
use crate::figure::clock::BEAT;
use crate::figure::motion::{Cue, with_feedback_last};
use crate::figure::{Clock, Context, Figure, Hint, State, View, figure, verdict_props};
use tsunagu_i18n::Lang;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::MemberStatus;
use tsunagu_lessons::quorum::partition::{self, Click, Outcome, Partition, Side, Stage};
use tsunagu_lessons::quorum::text::partition::{
    self as messages, Discovery, HintText, Label, Step,
};
use tsunagu_model::quorum::{DomainId, MemberId};
use tsunagu_ui::components::Button;
use yew::prelude::*;

/// The interactive figure.
pub const FIGURE: Figure = figure!(partition::SLUG, Label::Title, Vpn::new(Vec::new()));

/// The reader's clicks, and the resulting state.
#[derive(Clone)]
struct Vpn {
    clicks: Vec<Click>,
    state: Partition,
    flow: Flow,
}

impl Vpn {
    fn new(clicks: Vec<Click>) -> Vpn {
        let state = Partition::replay(&clicks);
        let flow = Flow::new(state.phases());
        Vpn {
            clicks,
            state,
            flow,
        }
    }

    /// Records a click, and replays all of them.
    fn push(&mut self, click: Click) {
        // Going back undoes the clicks since the cut. If there were none, any seek replaces the last.
        let is_untouched = matches!(self.clicks[..], [.., Click::ToggleVpn, _]);
        self.clicks.pop_if(|last| match (*last, click) {
            (Click::Seek(from), Click::Seek(to)) => is_untouched || to <= from,
            _ => false,
        });
        self.clicks.push(click);
        self.state = Partition::replay(&self.clicks);
    }

    /// Returns the flow of the next state. The client in the other site has counts of its own, so
    /// that no write seems to cross a VPN that is cut.
    fn flow_into(&self, next: &Partition) -> Flow {
        if next.client == self.state.client {
            self.flow.followed_by(next.phases())
        } else {
            Flow::new(next.phases())
        }
    }

    /// Returns the index of the phase that the state is in.
    fn phase(&self) -> usize {
        (self.state.failover).map_or(0, |failover| failover.stage as usize)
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
        let mut vpn = Vpn::new(partition::parse_permalink(body)?);
        vpn.flow = self.flow_into(&vpn.state);
        Ok(vpn)
    }

    fn interrupt(&mut self, clock: &Clock) {
        self.flow.interrupt(clock);
    }

    fn apply(&mut self, click: Click) {
        let before = self.clone();
        self.push(click);
        self.flow = before.flow_into(&self.state).counting_from(self.phase());
        if click == Click::ToggleVpn && self.state.failover.is_some() {
            self.push(Click::Seek(Stage::SteppedDown));
        }
    }

    fn clock(&self) -> Option<Clock> {
        // Each stage lasts long enough for a write, although the second takes a fraction of a second.
        let clock = self.flow.clock(|_| 5 * BEAT, self.clicks.is_empty());
        Some(clock.resting_on(self.phase()))
    }

    fn plays_from(&self, click: &Click) -> Option<usize> {
        match click {
            Click::ToggleVpn => Some(0),
            // In the middle of a failover, the clock waits for the reader.
            _ => self.state.next_stage().is_none().then(|| self.phase()),
        }
    }

    fn seek(&mut self, event: usize) {
        let before = self.clone();
        self.push(Click::Seek(Stage::ALL[event]));
        let first_phase = before.flow.first_phase().min(event);
        self.flow = before.flow_into(&self.state).counting_from(first_phase);
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        let mut cues = self.flow.cues(playback);
        if let (Some(clock), Outcome::Committed(_)) = (playback, &self.state.outcome) {
            cues.push(Cue::appear(self.flow.first_result(clock), ".steps strong"));
        }
        with_feedback_last(cues)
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
        let client = match state.client {
            Side::Majority => Label::ClientInA,
            Side::Minority => Label::ClientInB,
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
                    { self.flow.render(client.text(lang), &parts, context.clock.as_ref(), lang) }
                    <div class="clients">{ for [Side::Majority, Side::Minority].map(|side| parts.write(side)) }</div>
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

impl Controls for Parts<'_> {
    fn switch(&self, target: &ClickTarget) -> Option<Switch> {
        is_link(&self.state.world, target.domain).then(|| Switch {
            action: "toggle-failure",
            suggested: self.context.next == Some(Click::ToggleVpn),
            onclick: self.context.on_click.reform(|()| Click::ToggleVpn),
        })
    }

    fn member(&self, id: MemberId) -> Option<MemberControl> {
        let click = Click::MoveLeader(id);
        Some(MemberControl {
            action: "move-leader",
            title: Some(Label::MakeLeader.text(self.context.lang)),
            suggested: self.context.next == Some(click),
            kind: ControlKind::Button,
            onclick: self.context.on_click.reform(move |()| click),
        })
    }

    fn note(&self, domain: DomainId) -> Html {
        let [a, b] = [Side::Majority, Side::Minority].map(Side::first_member);
        let round_trip = self.state.world.placement().round_trip(a, b);
        html! {
            if is_link(&self.state.world, domain) {
                <small>{ messages::round_trip(round_trip, self.context.lang) }</small>
            }
        }
    }
}

impl Parts<'_> {
    /// Renders the button that moves the client to a site.
    fn write(&self, side: Side) -> Html {
        let click = Click::Write(side);
        let label = match side {
            Side::Majority => Label::WriteInA,
            Side::Minority => Label::WriteInB,
        };
        html! {
            <Button action="write" suggested={self.context.next == Some(click)} onclick={self.context.on_click.reform(move |()| click)}>
                { label.text(self.context.lang) }
            </Button>
        }
    }

    /// Renders the steps of the last write or of the failover.
    fn steps(&self) -> Html {
        let (state, lang) = (self.state, self.context.lang);
        let steps = match (&state.outcome, state.failover) {
            (&Outcome::Committed(commit), _) => messages::commit_steps(Some(commit), lang).into(),
            (_, Some(failover)) => {
                let stages = Stage::ALL
                    .into_iter()
                    .filter(|&stage| stage <= failover.stage);
                Vec::from_iter(
                    stages.map(|stage| messages::failover_step(state, failover, stage, lang)),
                )
            }
            _ => messages::commit_steps(None, lang).into(),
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
    use crate::figure::{Demo, testing};
    use crate::prerender::render;
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;
    use tsunagu_model::quorum::Numbered;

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
            let client = self.state.client as u8;
            (self.state.leader(), self.state.is_cut(), stage, client)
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
    fn the_writes_that_wait_in_site_b_do_not_commit_from_site_a() {
        let clicks = [
            Click::ToggleVpn,
            Click::Write(Side::Minority),
            Click::Write(Side::Majority),
        ];
        let demo = Demo::after(Vpn::new(Vec::new()), clicks);
        let html = render(testing::view(&demo.state, Lang::En).body);
        assert!(html.contains("committed 10") && html.contains("waiting 0"));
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
