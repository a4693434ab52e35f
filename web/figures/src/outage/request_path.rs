//! The `request-path` figure: orders and `kubectl apply` keep flowing while the reader switches
//! parts off and on.

use super::drawing::{self, Drawing};
use crate::figure::motion::Cue;
use crate::figure::{Clock, Context, Figure, Hint, State, View, failure_props, figure};
use std::rc::Rc;
use tsunagu_i18n::Lang;
use tsunagu_lessons::outage::request_path::{Click, Run, SLUG, TICK};
use tsunagu_lessons::outage::shop::{Part, Status};
use tsunagu_lessons::outage::text::request_path::{self as messages, Discovery, HintText, Label};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_ui::components::Tools;

/// The interactive figure.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, Rc::<Run>::default());

/// The state is copied for every frame, so it is behind an [`Rc`].
impl State for Rc<Run> {
    type Click = Click;
    type Discovery = Discovery;

    const IS_LIVE: bool = true;
    const TOOLS: Tools = Tools::ResetAndLink;

    fn permalink(&self) -> String {
        Run::permalink(self)
    }

    fn restore(&self, body: &str) -> Result<Rc<Run>, LinkError> {
        Run::parse_permalink(body).map(Rc::new)
    }

    fn apply(&mut self, click: Click) {
        Rc::make_mut(self).apply(click);
    }

    fn outcome(&self) -> &'static str {
        self.result().outcome()
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        matches!(discovery, Discovery::Majority | Discovery::NotReplaced)
    }

    fn shows(&self, discovery: Discovery) -> bool {
        let now = self.result();
        match discovery {
            Discovery::Majority => now.has_api() && now.members_up() < Part::MEMBERS.len(),
            Discovery::NoQuorum => !now.has_quorum() && now.is_served(),
            Discovery::NotReplaced => awaits_quorum(now),
            Discovery::Replaced => awaits_quorum(self.previous()) && now.is_served(),
            Discovery::PathCut => {
                now.has_quorum() && now.obstacle().is_some_and(|part| !now.is_on(part))
            }
        }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        let (part, step) = next_part(self.result(), discovery)?;
        let hint = Hint::click(self.click_at_end(part), step, lang);
        Some(hint.with(&[("part", messages::part(part, lang))]))
    }

    fn restart_hint(&self, _: Discovery, lang: Lang) -> Hint<Click> {
        let mut off = Part::ALL.into_iter().filter(|&it| !self.result().is_on(it));
        match (off.next(), off.next()) {
            (Some(part), None) => Hint::click(self.click_at_end(part), HintText::SwitchOn, lang)
                .with(&[("part", messages::part(part, lang))]),
            _ => Hint::reset(lang),
        }
    }

    /// Returns a clock with one event per tick. Before the first click, it is paused at its start.
    fn clock(&self) -> Option<Clock> {
        let times = Vec::from_iter(self.ticks().iter().map(|tick| tick.elapsed));
        let clock = Clock::new(&times, |_| TICK.0 as u32).settling_on(self.settled_tick());
        Some(if self.has_clicks() {
            clock
        } else {
            clock.resting_on(0)
        })
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        let cues = |clock: &Clock| {
            let tick = clock.event();
            drawing::cues(&self.ticks()[tick].status, clock.span(tick))
        };
        playback.map(cues).unwrap_or_default()
    }

    fn view(&self, context: &Context<Click>) -> View {
        let index = context.clock.as_ref().map_or(0, Clock::event);
        let (tick, lang) = (&self.ticks()[index], context.lang);
        let drawing = Drawing {
            tick,
            lang,
            suggested: context.next.map(|click| click.part),
            on_switch: context
                .on_click
                .reform(move |part| Click { part, tick: index }),
        };
        View {
            class: "request-path".into(),
            data: vec![("data-writer", Some(drawing::ORDERS.attribute().into()))],
            body: drawing.render(),
            verdicts: vec![failure_props(messages::verdict(&tick.status, lang))],
            takeaway: Label::Takeaway.text(lang),
            ..View::default()
        }
    }
}

/// Returns whether the shop has lost its pod, and lacks nothing but quorum to get another.
fn awaits_quorum(status: &Status) -> bool {
    let has_path = [Part::LoadBalancer, Part::Vpn, Part::Storage]
        .iter()
        .all(|&part| status.is_on(part));
    !status.has_quorum() && !status.has_running_pod() && status.nodes_up() > 0 && has_path
}

/// Returns the next part to switch on the way to `goal`, and the discovery that this click makes.
fn next_part(status: &Status, goal: Discovery) -> Option<(Part, Discovery)> {
    // The hints stop m3 first and restart it last, so that the quorum outlasts a cut VPN.
    let mut members = Part::MEMBERS.into_iter();
    let has_spare_node = status.nodes_up() == Part::NODES.len();
    let site_a_has_quorum = status.is_on(Part::M1) && status.is_on(Part::M2);
    match goal {
        Discovery::Replaced if awaits_quorum(status) => {
            Some((members.find(|&member| !status.is_on(member))?, goal))
        }
        _ if !status.is_served() => None,
        Discovery::PathCut if site_a_has_quorum => Some((Part::Vpn, goal)),
        Discovery::PathCut => status.has_quorum().then_some((Part::Storage, goal)),
        Discovery::NotReplaced | Discovery::Replaced if !has_spare_node => None,
        _ if status.members_up() == Part::MEMBERS.len() => Some((Part::M3, Discovery::Majority)),
        Discovery::Majority => None,
        _ if status.has_quorum() => Some((
            members.rfind(|&member| status.is_on(member))?,
            Discovery::NoQuorum,
        )),
        _ => Some((status.pod()?.0, Discovery::NotReplaced)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::exploration::Explorable;
    use crate::figure::{Action, Demo, Playback};
    use messages::truth;
    use std::hash::Hash;
    use tsunagu_lessons::truth::Check;
    use yew::Reducible;

    impl Explorable for Rc<Run> {
        fn clicks(&self, clock: Option<&Clock>) -> Vec<Click> {
            let tick = clock.map_or(0, Clock::event);
            Part::ALL.map(|part| Click { part, tick }).into()
        }

        fn situation(&self) -> impl Hash {
            let status = self.result();
            let pod = status.pod().map(|(node, pod)| (node as usize, pod.state));
            (Part::ALL.map(|part| status.is_on(part)), pod)
        }

        fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check> {
            truth::check(&self.ticks()[clock.map_or(0, Clock::event)..])
        }

        fn check_hint(&self, hint: &Hint<Click>, after: &Self) -> Option<Check> {
            let (before, after) = (self.result(), after.result());
            (hint.check::<Discovery, _>(before, after))
                .or_else(|| hint.check::<HintText, _>(before, after))
        }
    }

    #[test]
    fn a_result_that_the_next_click_prevents_is_not_discovered() {
        let click = |part| Click { part, tick: 0 };
        let parts = [Part::M1, Part::M2, Part::NodeB1, Part::M1];
        let restored = Demo::after(Rc::<Run>::default(), parts.map(click));
        let waiting = restored.reduce(Action::Playback(Playback::Start));
        let interrupted = waiting.reduce(Action::Click(click(Part::M1)));
        let hint = interrupted.hint(Lang::En).expect("a hint").text;
        assert!(hint.contains("Quorum takes two members"), "{hint}");
    }

    #[test]
    fn the_next_hint_waits_for_the_result_but_not_for_the_end_of_the_flow() {
        let crash = Click {
            part: Part::NodeB1,
            tick: 0,
        };
        let result = Demo::after(Rc::<Run>::default(), [crash]);
        let wait = result.state.settled_tick() as u32 * TICK.0 as u32;
        let play = |demo: Rc<Demo<_>>, playback| demo.reduce(Action::Playback(playback));
        let waiting = play(
            play(result.clone(), Playback::Start),
            Playback::Advance(wait - 1),
        );
        assert_eq!(waiting.suggestion(), None);
        let flowing = play(waiting, Playback::Advance(1));
        assert!(flowing.suggestion().is_some());
        assert_eq!(flowing.suggestion(), result.suggestion());
    }
}
