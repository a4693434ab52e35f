//! The state of the `quorum` figure: a placement of etcd members, and which of its failure domains
//! (such as hosts and sites) are down.

use super::diagram::ClickTarget;
use super::tour::Tour;
use crate::figure::HistoryAction;
use std::rc::Rc;
use tsunagu_lessons::quorum::{Plan, Preset};
use tsunagu_model::quorum::{Command, Domains, World};
use tsunagu_model::{Step, Timeline};
use yew::Reducible;

/// The selectable placements, in the order in which they are offered.
pub(super) const PLACEMENTS: [Preset; 4] = [
    Preset::OneHypervisor,
    Preset::TwoSites,
    Preset::ThreeSites,
    Preset::FourVoters,
];

/// An action that the reader can take.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Action {
    /// Fails a domain or, if it is down, repairs the failed domains that it depends on.
    Click(ClickTarget),
    /// Switches to another placement, keeping the same failures.
    Choose(Preset),
    /// Moves through the history.
    History(HistoryAction),
}

/// A placement and its history.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// The commands and their outcomes.
    pub(super) timeline: Timeline<World, Plan>,
    /// The previous placement and its state under the same failures, so that the verdict can
    /// compare the two. It is set when the reader switches placements, and the next action clears
    /// it.
    pub(super) before: Option<(Preset, World)>,
    /// The placements in which the reader has already caused a failure.
    pub(super) tried: Vec<Preset>,
    /// The progress of the guided tour.
    pub(super) tour: Tour,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        demo.before = None;
        match action {
            Action::Click(target) => demo.apply(target.toggle(demo.world().failed())),
            Action::Choose(preset) => demo.choose(preset),
            Action::History(HistoryAction::Undo) => {
                demo.timeline.undo();
            }
            Action::History(HistoryAction::Redo) => {
                demo.timeline.redo();
            }
            Action::History(HistoryAction::Reset) => demo.timeline.seek(0),
        }
        demo.tour.observe(demo.preset(), demo.timeline.now());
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
            tour: Tour::default(),
        };
        for command in commands {
            demo.apply(command);
        }
        demo.tour.observe(demo.preset(), demo.timeline.now());
        demo
    }

    /// Switches to another placement, and replays the failures of the domains that it also has.
    fn choose(&mut self, preset: Preset) {
        if self.preset() == Some(preset) {
            return;
        }
        let timeline = Timeline::from_start(Plan::from_preset(preset));
        let mut previous = std::mem::replace(&mut self.timeline, timeline);
        let failed = failed_in(previous.now(), self.world());
        if failed.is_empty() {
            return;
        }
        self.apply(Command::Fail(failed));

        // The verdict compares the two placements, so both must have the same failures.
        let carried_over = failed_in(self.world(), previous.now());
        previous.seek(0);
        previous.apply(Command::Fail(carried_over));
        let preset = previous.start().preset();
        self.before = preset.map(|preset| (preset, previous.now().clone()));
    }

    fn apply(&mut self, command: Command) {
        self.timeline.apply(command);
        if let Some(preset) = self.preset().filter(|preset| !self.tried.contains(preset)) {
            self.tried.push(preset);
        }
    }

    /// Returns the current state.
    #[must_use]
    pub(super) fn world(&self) -> &World {
        self.timeline.now()
    }

    /// Returns the selected preset, or `None` for a custom placement.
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
}

/// Returns the domains of `target` that have the same name as a failed domain of `source`.
fn failed_in(source: &World, target: &World) -> Domains {
    let failed = source.failed().iter();
    failed
        .filter_map(|id| source.placement().domain(id))
        .filter_map(|domain| target.placement().domain_named(&domain.name))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn click(demo: Rc<Demo>, name: &str) -> Rc<Demo> {
        let domain = demo
            .world()
            .domain_named(name)
            .expect("the domain should exist");
        demo.reduce(Action::Click(ClickTarget::standalone(domain)))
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
        let demo = demo.reduce(Action::Click(ClickTarget {
            domain: host,
            dependencies,
        }));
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
    fn comparison_ignores_failures_that_do_not_carry_over() {
        let demo = click(click(Rc::new(Demo::from_permalink("")), "ups-a"), "host-1");
        assert_eq!(demo.world().leader(), None);
        let demo = demo.reduce(Action::Choose(Preset::ThreeSites));
        let (_, before) = demo.before.as_ref().expect("host-1 should carry over");
        let host = before.domain_named("host-1").expect("host-1 should exist");
        assert_eq!(before.failed(), Domains::singleton(host));
        assert!(before.leader().is_some());
    }

    #[test]
    fn reset_can_be_redone() {
        let demo = click(Rc::new(Demo::from_permalink("")), "ups-a")
            .reduce(Action::History(HistoryAction::Reset));
        assert!(demo.world().failed().is_empty());
        assert_eq!(
            demo.reduce(Action::History(HistoryAction::Redo))
                .world()
                .leader(),
            None
        );
    }
}
