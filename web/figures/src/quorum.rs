//! The `quorum` lesson: how the placement of etcd members determines which failures stop writes.
//!
//! This module implements the `quorum` figure, which offers every example placement. Its public
//! submodules implement the lesson's other figures.

mod diagram;
mod drawing;
mod failure_picture;
mod flow;
mod journey;
pub mod majority;
mod member;
pub mod partition;
pub mod placement;
mod route;
pub mod slow_vpn;
pub mod tables;
mod votes;

pub use diagram::ClickTarget;
pub use failure_picture::FailurePicture;

use crate::figure::motion::Cue;
use crate::figure::{Clock, Context, Figure, Hint, State, View, figure, verdict_props};
use drawing::EverySwitch;
use flow::{Flow, half_speed};
use tsunagu_i18n::Lang;
use tsunagu_lessons::Verdict;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::quorum::text::{self as messages, Discovery, HintText, Label, election};
use tsunagu_lessons::quorum::{
    FigureState, Phase, Plan, Preset, PreviousPlacement, SLUG, WriteAvailability,
};
use tsunagu_model::quorum::{Command, DomainKind, Domains, World};
use tsunagu_model::{Step, Timeline};
use tsunagu_printer::etcd::{WRITE_TIMEOUT, unreachable_api};
use tsunagu_ui::components::{Choice, ChoiceOption};
use yew::prelude::*;

/// The figure in which the reader fails sites, hosts and links.
pub const FIGURE: Figure = figure!(SLUG, Label::Title, Quorum::opening());

/// The source of the writes in the drawing.
const CLIENT: &str = "kubectl apply";

/// The selectable placements, in the order in which they are offered.
const PLACEMENTS: [Preset; 4] = [
    Preset::OneHypervisor,
    Preset::TwoSites,
    Preset::ThreeSites,
    Preset::SharedIsp,
];

/// Returns a `kubectl apply` command line and its error, or `None` if the write would succeed.
/// `has_route` is whether `kubectl` can reach the running API servers, which are on the same nodes
/// as the etcd members.
pub(crate) fn failed_write(world: &World, has_route: bool) -> Option<(String, String)> {
    let error = match world.leader() {
        _ if !has_route || world.voters_up().is_empty() => unreachable_api("10.0.0.10"),
        None => WRITE_TIMEOUT.into(),
        Some(_) => return None,
    };
    Some(("kubectl apply -f app.yaml".into(), error + "\n"))
}

/// A click on one of the figure's controls.
#[derive(Clone, Debug, PartialEq)]
enum Click {
    /// Fails a domain or, if it is down, repairs the failed domains that it depends on.
    Toggle(ClickTarget),
    /// Switches to another placement, keeping the failures of the domains that it also has.
    Choose(Preset),
}

/// A placement of etcd members, and which of its failure domains are down.
#[derive(Clone)]
struct Quorum {
    timeline: Timeline<World, Plan>,
    /// The placement that the reader has just switched from, if anything had failed there.
    previous: Option<PreviousPlacement>,
    /// The failed domains of the placements that the reader has just switched through, by name. They
    /// are kept even if a placement lacks them, until any other action. A permalink omits them.
    failures: Vec<String>,
    /// The placements in which the reader has already caused a failure.
    tried: Vec<Preset>,
    flow: Flow,
}

impl Quorum {
    fn opening() -> Quorum {
        Quorum::new(Plan::from_preset(Preset::TwoSites))
    }

    fn new(plan: Plan) -> Quorum {
        let timeline = plan.replay([]);
        Quorum {
            flow: Flow::new(phases(timeline.now())),
            timeline,
            previous: None,
            failures: Vec::new(),
            tried: Vec::new(),
        }
    }

    fn world(&self) -> &World {
        self.timeline.now()
    }

    /// Returns the selected preset, or `None` for a custom placement.
    fn preset(&self) -> Option<Preset> {
        self.timeline.start().preset()
    }

    fn run(&mut self, command: Command) {
        self.timeline.apply(command);
        self.mark_tried(self.preset());
    }

    fn mark_tried(&mut self, preset: Option<Preset>) {
        if let Some(preset) = preset.filter(|preset| !self.tried.contains(preset)) {
            self.tried.push(preset);
        }
    }

    /// Returns the names of the domains that fail in another placement, if the reader chooses one.
    fn carried_failures(&self) -> Vec<String> {
        let (placement, failed) = (self.world().placement(), self.world().failed().iter());
        let names = failed.filter_map(|id| Some(placement.domain(id)?.name.to_string()));
        let new = names.filter(|name| !self.failures.contains(name));
        self.failures.iter().cloned().chain(new).collect()
    }

    fn choose(&mut self, preset: Preset) {
        self.failures = self.carried_failures();
        let timeline = Plan::from_preset(preset).replay([]);
        let previous = std::mem::replace(&mut self.timeline, timeline);
        let placement = self.world().placement();
        let names = self.failures.iter();
        let failed: Domains = names
            .filter_map(|name| placement.domain_named(name))
            .collect();
        if !failed.is_empty() {
            self.run(Command::Fail(failed));
        }
        let failed = previous.now().failed();
        let preset = previous.start().preset().filter(|_| !failed.is_empty());
        self.previous = preset.map(|preset| PreviousPlacement { preset, failed });
    }

    fn verdict(&self, lang: Lang) -> Verdict {
        let world = self.world();
        if let Some(rejection) = self.timeline.last().and_then(Step::rejection) {
            messages::rejected(world, rejection, lang)
        } else if let Some(previous) = self.previous {
            messages::verdict_after_change((previous.preset, &previous.world()), world, lang)
        } else {
            messages::verdict(world, lang)
        }
    }
}

/// Returns the phases of the last command.
fn phases(world: &World) -> Vec<Phase> {
    Phase::leading_to(world, world.write_pause())
}

impl State for Quorum {
    type Click = Click;
    type Discovery = Discovery;

    fn permalink(&self) -> String {
        let steps = self.timeline.past().iter();
        let state = FigureState {
            plan: self.timeline.start().clone(),
            commands: steps.map(|step| step.command.clone()).collect(),
            previous: self.previous,
        };
        state.permalink()
    }

    fn restore(&self, body: &str) -> Result<Quorum, LinkError> {
        let FigureState {
            plan,
            commands,
            previous,
        } = FigureState::parse_permalink(body)?;
        let mut state = Quorum {
            previous,
            tried: self.tried.clone(),
            ..Quorum::new(plan)
        };
        state.mark_tried(previous.map(|previous| previous.preset));
        for command in commands {
            state.run(command);
        }
        state.flow = self.flow.followed_by(phases(state.world()));
        Ok(state)
    }

    fn interrupt(&mut self, clock: &Clock) {
        self.flow.interrupt(clock);
    }

    fn apply(&mut self, click: Click) {
        self.previous = None;
        match click {
            Click::Toggle(target) => {
                self.failures.clear();
                self.run(target.toggle(self.world().failed()));
                self.flow = self.flow.followed_by(phases(self.world()));
            }
            Click::Choose(preset) => {
                self.choose(preset);
                self.flow = Flow::new(phases(self.world()));
            }
        }
    }

    fn clock(&self) -> Option<Clock> {
        Some(self.flow.clock(half_speed, self.timeline.past().is_empty()))
    }

    fn motion(&self, playback: Option<&Clock>) -> Vec<Cue> {
        self.flow.cues(playback)
    }

    fn outcome(&self) -> &'static str {
        self.timeline.last().map_or("ok", Step::slug)
    }

    fn discoveries(&self) -> Vec<Discovery> {
        Discovery::ALL.to_vec()
    }

    fn is_prelude(&self, discovery: Discovery) -> bool {
        discovery == Discovery::TwoSites
    }

    fn shows(&self, discovery: Discovery) -> bool {
        let world = self.world();
        let sites = world.placement().domains_of_kind(DomainKind::Site);
        let is_one_failure = world.failed().len() == 1;
        match (discovery, world.leader()) {
            (Discovery::TwoSites, None) => sites.len() == 2 && is_one_failure,
            (Discovery::ThreeSites, Some(_)) => {
                sites.len() == 3 && !world.failed().intersection(sites).is_empty()
            }
            (Discovery::Disconnected, None) => world.voters_up().len() == 3,
            _ => false,
        }
    }

    fn hint(&self, discovery: Discovery, lang: Lang) -> Option<Hint<Click>> {
        let (preset, name) = match discovery {
            Discovery::TwoSites => (Preset::TwoSites, "site-a"),
            Discovery::ThreeSites => (Preset::ThreeSites, "site-a"),
            Discovery::Disconnected => (Preset::SharedIsp, "isp"),
        };
        let world = self.world();
        if self.preset() == Some(preset) {
            let goal = world.placement().domain_named(name)?;
            let click = Click::Toggle(ClickTarget::standalone(goal));
            return (world.failed().is_empty()).then(|| Hint::click(click, discovery, lang));
        }
        if self.carried_failures().iter().any(|failed| failed != name) {
            return None;
        }
        let text = match discovery {
            // The figure opens with two sites.
            Discovery::TwoSites => return None,
            Discovery::ThreeSites if world.failed().is_empty() => HintText::ThreeSites,
            Discovery::ThreeSites => HintText::Replay,
            Discovery::Disconnected => HintText::SharedIsp,
        };
        Some(Hint::click(Click::Choose(preset), text, lang))
    }

    fn restart_hint(&self, discovery: Discovery, lang: Lang) -> Hint<Click> {
        let text = match discovery {
            Discovery::TwoSites | Discovery::ThreeSites => HintText::ResetToCompare,
            Discovery::Disconnected => HintText::ResetToDisconnect,
        };
        Hint::reset_to_try(text, lang)
    }

    fn view(&self, context: &Context<Click>) -> View {
        let (world, lang) = (self.world(), context.lang);
        let suggested_domain = match &context.next {
            Some(Click::Toggle(target)) => Some(target.domain),
            _ => None,
        };
        let options = PLACEMENTS.map(|preset| ChoiceOption {
            value: preset.as_str().into(),
            label: messages::placement_name(preset, lang).into(),
        });
        // Reveal the smallest set of failures that stops writes in a placement only after the reader
        // has caused a failure in that placement.
        let notes = PLACEMENTS.map(|preset| {
            if self.tried.contains(&preset) {
                AttrValue::from(messages::smallest_cut_label(&preset.world(), lang))
            } else {
                Label::Unknown.text(lang).into()
            }
        });
        // A permalink can set a placement that has no button. An out-of-range index then selects none.
        let chosen = PLACEMENTS
            .iter()
            .position(|&preset| self.preset() == Some(preset))
            .unwrap_or(PLACEMENTS.len());
        let suggested_placement = PLACEMENTS
            .iter()
            .position(|&preset| context.next == Some(Click::Choose(preset)));
        let clock = context.clock.as_ref();
        let switches = EverySwitch {
            suggested: suggested_domain,
            onclick: context.on_click.reform(Click::Toggle),
            marks_leader: true,
        };
        let verdict = election::verdict(self.flow.phase(clock), lang);
        let is_failure = world.leader().is_none() || self.outcome() != "ok";
        View {
            class: "quorum".into(),
            data: vec![
                (
                    "data-writes",
                    Some(WriteAvailability::of(world).as_str().into()),
                ),
                (
                    "data-leader",
                    world.leader().map(|id| member::member_name(world, id)),
                ),
            ],
            body: html! {
                <>
                    <Choice
                        control="placement"
                        legend={Label::Placement.text(lang)}
                        options={options.to_vec()}
                        notes={notes.to_vec()}
                        {chosen}
                        suggested={suggested_placement}
                        onchoose={context.on_click.reform(|index: usize| Click::Choose(PLACEMENTS[index]))}
                    />
                    { self.flow.render(CLIENT, &switches, clock, lang) }
                </>
            },
            verdicts: vec![verdict_props(
                verdict.unwrap_or_else(|| self.verdict(lang)),
                is_failure,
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
    use diagram::Diagram;
    use std::hash::Hash;
    use tsunagu_lessons::permalink;
    use tsunagu_lessons::quorum::text::truth;
    use tsunagu_lessons::truth::Check;

    impl Explorable for Quorum {
        fn clicks(&self, _: Option<&Clock>) -> Vec<Click> {
            let Diagram {
                groups,
                mut ungrouped,
            } = Diagram::new(self.world().placement());
            for group in groups {
                let hosts = group.slots.into_iter().filter_map(|slot| slot.machine);
                ungrouped.extend(
                    hosts
                        .chain(group.site)
                        .chain(group.shared)
                        .chain(group.link),
                );
            }
            let others = PLACEMENTS
                .into_iter()
                .filter(|&it| Some(it) != self.preset());
            (ungrouped.into_iter().map(Click::Toggle))
                .chain(others.map(Click::Choose))
                .collect()
        }

        fn situation(&self) -> impl Hash {
            // Only the walks tell apart states with more than two failures.
            let (world, preset) = (self.world(), self.preset().map(Preset::as_str));
            let is_simple = world.failed().len() <= 2 && self.failures.len() <= 1;
            (
                preset,
                is_simple.then(|| (world.failed(), world.leader(), &self.failures)),
            )
        }

        fn check_verdict(&self, clock: Option<&Clock>) -> Vec<Check> {
            let before = self.previous.map(PreviousPlacement::world);
            election::check(self.flow.phase(clock))
                .unwrap_or_else(|| truth::check(self.world(), before.as_ref()))
        }

        fn check_hint(&self, hint: &Hint<Click>, after: &Self) -> Option<Check> {
            let (before, after) = (self.world(), after.world());
            (hint.check::<Discovery, _>(before, after))
                .or_else(|| hint.check::<HintText, _>(before, after))
        }

        fn other_starts(&self) -> Vec<Quorum> {
            let unlisted = Preset::ALL
                .into_iter()
                .filter(|it| !PLACEMENTS.contains(it));
            unlisted.map(|preset| after(&[], Some(preset))).collect()
        }
    }

    /// Returns the state after clicks on these domains, and then on a placement.
    fn after(domains: &[&str], placement: Option<Preset>) -> Quorum {
        let mut state = Quorum::opening();
        for name in domains {
            let domain = state
                .world()
                .domain_named(name)
                .expect("the domain should exist");
            state.apply(Click::Toggle(ClickTarget::standalone(domain)));
        }
        if let Some(preset) = placement {
            state.apply(Click::Choose(preset));
        }
        state
    }

    #[test]
    fn clicking_a_domain_toggles_its_failure() {
        assert_eq!(after(&["site-a"], None).world().leader(), None);
        let state = after(&["site-a", "site-a"], None);
        assert!(state.world().leader().is_some() && state.world().failed().is_empty());
    }

    #[test]
    fn repairing_a_host_also_repairs_its_site() {
        let mut state = after(&["site-a"], None);
        let placement = state.world().placement();
        let target = ClickTarget {
            domain: placement
                .domain_named("host-1")
                .expect("host-1 should exist"),
            dependencies: placement.members()[0].dependencies.clone(),
        };
        state.apply(Click::Toggle(target));
        assert!(state.world().failed().is_empty());
    }

    #[test]
    fn failures_carry_over_to_another_placement() {
        let state = after(&["site-a"], Some(Preset::ThreeSites));
        assert!(state.world().leader().is_some());
        let expected = "Replayed the failure of site-a. With two sites, writes stopped.";
        assert_eq!(state.verdict(Lang::En).reason, expected);

        let code = state.permalink();
        let link = permalink::decode(&code).expect("a valid link");
        let linked = Quorum::opening().restore(&link.body).expect("a state");
        assert_eq!(linked.verdict(Lang::En).reason, expected);
    }

    #[test]
    fn placements_are_not_compared_if_a_failure_does_not_carry_over() {
        let reason = |domains, preset| after(domains, Some(preset)).verdict(Lang::En).reason;
        let dropped = "This placement lacks vpn, so the two placements cannot be compared.";
        assert_eq!(
            reason(&["vpn", "host-1"], Preset::OneHypervisor),
            format!("Replayed the failure of host-1. {dropped}")
        );
        assert_eq!(reason(&["vpn"], Preset::ThreeSites), dropped);
    }

    #[test]
    fn placements_are_not_compared_if_the_previous_one_lacked_a_failure() {
        let mut state = after(&["vpn", "host-1"], Some(Preset::ThreeSites));
        state.apply(Click::Choose(Preset::TwoSites));
        assert_eq!(
            state.verdict(Lang::En).reason,
            "Replayed the failure of vpn and host-1. Only connected members count toward quorum."
        );
    }

    #[test]
    fn a_failure_survives_a_placement_that_lacks_its_domain() {
        let original = after(&["vpn", "host-1"], None);
        let mut state = after(&["vpn", "host-1"], Some(Preset::OneHypervisor));
        state.apply(Click::Choose(Preset::TwoSites));
        assert_eq!(state.world().failed(), original.world().failed());
    }
}
