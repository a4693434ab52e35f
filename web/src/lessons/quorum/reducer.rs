//! The state of the lesson: the placement, its failed domains, and the effect of switching
//! placements.

use super::hint::Suggestion;
use std::rc::Rc;
use tsunagu_lessons::quorum::{Plan, Preset};
use tsunagu_model::quorum::{Command, Dependencies, DomainId, Domains, Event, World};
use tsunagu_model::{Start, Step, Timeline};
use yew::Reducible;

/// The selectable placements, from a single host to three sites, plus one with a member too many.
pub(super) const PLACEMENTS: [Preset; 4] = [
    Preset::OneHypervisor,
    Preset::TwoSites,
    Preset::ThreeSites,
    Preset::FourVoters,
];

/// An action that the reader can take.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Action {
    /// Fails a domain or, if it is down, repairs whatever it depends on.
    Click(DomainId, Dependencies),
    /// Switches to another placement, keeping the same failures.
    Choose(Preset),
    /// Undoes the last step.
    Undo,
    /// Redoes the last undone step.
    Redo,
    /// Returns to the state without failures.
    Reset,
}

/// Returns the command for a click on a domain.
pub(crate) fn toggle_command(
    domain: DomainId,
    dependencies: &Dependencies,
    failed: Domains,
) -> Command {
    let missing = dependencies.missing(failed);
    if missing.is_empty() {
        Command::Fail(Domains::singleton(domain))
    } else {
        Command::Repair(missing)
    }
}

/// A placement and its history.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// The commands and their outcomes.
    pub(super) timeline: Timeline<World, Plan>,
    /// The previous placement and its final state, kept until the next click.
    pub(super) before: Option<(Preset, World)>,
    /// The placements in which the reader has already caused a failure.
    pub(super) tried: Vec<Preset>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        match action {
            Action::Click(domain, dependencies) => {
                demo.apply(toggle_command(domain, &dependencies, demo.world().failed()))
            }
            Action::Choose(preset) if demo.preset() == Some(preset) => return Rc::new(demo),
            Action::Choose(preset) => {
                let before = demo.preset().map(|before| (before, demo.world().clone()));
                let failed = demo.failed_in(preset);
                demo.timeline = Timeline::from_start(Plan::from_preset(preset));
                if !failed.is_empty() {
                    demo.apply(Command::Fail(failed));
                    demo.before = before;
                    return Rc::new(demo);
                }
            }
            Action::Undo => {
                demo.timeline.undo();
            }
            Action::Redo => {
                demo.timeline.redo();
            }
            Action::Reset => demo.timeline.seek(0),
        }
        demo.before = None;
        Rc::new(demo)
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn from_permalink(body: &str) -> Demo {
        let (plan, commands) = Plan::parse_permalink(body)
            .unwrap_or_else(|_| (Plan::from_preset(Preset::TwoSites), Vec::new()));
        let mut demo = Demo {
            timeline: Timeline::from_start(plan),
            before: None,
            tried: Vec::new(),
        };
        for command in commands {
            demo.apply(command);
        }
        demo
    }

    fn apply(&mut self, command: Command) {
        self.timeline.apply(command);
        if let Some(preset) = self.preset().filter(|preset| !self.tried.contains(preset)) {
            self.tried.push(preset);
        }
    }

    /// Maps the currently failed domains to another placement by name.
    fn failed_in(&self, preset: Preset) -> Domains {
        let (old, new) = (self.world().placement(), preset.placement());
        let failed = self.world().failed().iter().filter_map(|id| old.domain(id));
        failed
            .filter_map(|domain| new.domain_named(&domain.name))
            .collect()
    }

    /// Returns the current state.
    #[must_use]
    pub(super) fn world(&self) -> &World {
        self.timeline.now()
    }

    /// Returns which of the source article's placements this is, if any.
    #[must_use]
    pub(super) fn preset(&self) -> Option<Preset> {
        self.timeline.start().preset()
    }

    /// Returns the permalink code for the current state.
    #[must_use]
    pub(super) fn permalink(&self) -> String {
        self.timeline
            .start()
            .permalink(self.timeline.past().iter().map(|step| &step.command))
    }

    /// Returns the outcome of the last step: `ok`, or the slug of the rule that rejected it.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        self.timeline.last().map_or("ok", Step::slug)
    }

    /// Returns the suggested next click.
    #[must_use]
    pub(super) fn suggestion(&self) -> Option<Suggestion> {
        Suggestion::for_demo(self)
    }

    /// Returns the state before any failure.
    #[must_use]
    pub(super) fn initial_world(&self) -> World {
        self.timeline.start().initial_state()
    }

    /// Returns the events that the diagram does not already show.
    pub(super) fn events_to_log(events: &[Event]) -> Vec<Event> {
        let is_logged = |event: &&Event| {
            !matches!(
                event,
                Event::MemberDown(_)
                    | Event::MemberUp(_)
                    | Event::LeaderDown(_)
                    | Event::NoQuorum { .. }
                    | Event::CaughtUp { dropped: 0, .. }
            )
        };
        events.iter().filter(is_logged).cloned().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn click(demo: Rc<Demo>, name: &str) -> Rc<Demo> {
        let domain = demo
            .world()
            .domain_named(name)
            .expect("the domain should exist");
        demo.reduce(Action::Click(domain, Dependencies::all([domain])))
    }

    #[test]
    fn clicking_a_domain_toggles_its_failure() {
        let demo = click(Rc::new(Demo::from_permalink("")), "site-a");
        assert_eq!(demo.world().leader(), None);
        let demo = click(demo, "site-a");
        assert!(demo.world().leader().is_some() && demo.world().failed().is_empty());
    }

    #[test]
    fn repairing_a_host_also_repairs_its_site() {
        let demo = click(Rc::new(Demo::from_permalink("")), "site-a");
        let placement = demo.world().placement();
        let host = placement
            .domain_named("host-1")
            .expect("host-1 should exist");
        let dependencies = placement.members()[0].dependencies.clone();
        let demo = demo.reduce(Action::Click(host, dependencies));
        assert!(demo.world().failed().is_empty());
    }

    #[test]
    fn failures_carry_over_to_another_placement() {
        let demo = click(Rc::new(Demo::from_permalink("")), "site-a")
            .reduce(Action::Choose(Preset::ThreeSites));
        let site = demo
            .world()
            .domain_named("site-a")
            .expect("site-a should exist");
        assert_eq!(demo.world().failed(), Domains::singleton(site));
        assert!(demo.world().leader().is_some());
        assert!(
            demo.before.as_ref().is_some_and(
                |(preset, world)| *preset == Preset::TwoSites && world.leader().is_none()
            )
        );
        // A failure is dropped if the new placement has no such domain.
        let demo = click(Rc::new(Demo::from_permalink("")), "vpn")
            .reduce(Action::Choose(Preset::ThreeSites));
        assert!(demo.world().failed().is_empty() && demo.before.is_none());
    }

    #[test]
    fn reset_can_be_redone() {
        let demo = click(Rc::new(Demo::from_permalink("")), "ups-a").reduce(Action::Reset);
        assert!(demo.world().failed().is_empty());
        assert_eq!(demo.reduce(Action::Redo).world().leader(), None);
    }
}
