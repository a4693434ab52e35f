//! The state of the lesson: the placement, its failed domains, and the effect of switching
//! placements.

use super::hint::Next;
use std::rc::Rc;
use tsunagu_lessons::quorum::{Plan, Text};
use tsunagu_model::quorum::{Command, DomainId, Domains, Event, Needs, World};
use tsunagu_model::{Start, Step, Timeline};
use yew::Reducible;

/// The selectable placements, from a single host to three sites, plus one with a member too many.
pub(super) const PLACEMENTS: [Text; 4] =
    [Text::OneHypervisor, Text::TwoSites, Text::ThreeSites, Text::FourVoters];

/// An action that the reader can take.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Action {
    /// Fails a domain or, if it is down, repairs whatever it depends on.
    Press(DomainId, Needs),
    /// Switches to another placement, keeping the same failures.
    Choose(Text),
    /// Undoes the last step.
    Undo,
    /// Redoes the last undone step.
    Redo,
    /// Returns to the state without failures.
    Reset,
}

/// Returns the command for a click on a domain.
pub(crate) fn toggle(domain: DomainId, needs: &Needs, failed: Domains) -> Command {
    let missing = needs.missing(failed);
    if missing.is_empty() { Command::Fail(Domains::one(domain)) } else { Command::Repair(missing) }
}

/// A placement and its history.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// The commands and their outcomes.
    pub(super) timeline: Timeline<World, Plan>,
    /// The previous placement and its final state, kept until the next click.
    pub(super) before: Option<(Text, World)>,
    /// The placements in which the reader has already caused a failure.
    pub(super) tried: Vec<Text>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        match action {
            Action::Press(domain, needs) => demo.apply(toggle(domain, &needs, demo.world().failed())),
            Action::Choose(text) if demo.picture() == Some(text) => return Rc::new(demo),
            Action::Choose(text) => {
                let before = demo.picture().map(|before| (before, demo.world().clone()));
                let lost = demo.lost_in(text);
                demo.timeline = Timeline::of(Plan::text(text));
                if !lost.is_empty() {
                    demo.apply(Command::Fail(lost));
                    demo.before = before;
                    return Rc::new(demo);
                }
            }
            Action::Undo => drop(demo.timeline.undo()),
            Action::Redo => drop(demo.timeline.redo()),
            Action::Reset => demo.timeline.seek(0),
        }
        demo.before = None;
        Rc::new(demo)
    }
}

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn open(body: &str) -> Demo {
        let (plan, done) = Plan::read(body).unwrap_or_else(|_| (Plan::text(Text::TwoSites), Vec::new()));
        let mut demo = Demo { timeline: Timeline::of(plan), before: None, tried: Vec::new() };
        for command in done {
            demo.apply(command);
        }
        demo
    }

    fn apply(&mut self, command: Command) {
        self.timeline.apply(command);
        if let Some(picture) = self.picture().filter(|picture| !self.tried.contains(picture)) {
            self.tried.push(picture);
        }
    }

    /// Maps the currently failed domains to another placement by name.
    fn lost_in(&self, text: Text) -> Domains {
        let (old, new) = (self.world().placement(), text.placement());
        let lost = self.world().failed().iter().filter_map(|id| old.domain(id));
        lost.filter_map(|domain| new.domain_named(&domain.name)).collect()
    }

    /// Returns the current state.
    #[must_use]
    pub(super) fn world(&self) -> &World {
        self.timeline.now()
    }

    /// Returns which of the article's placements this is, if any.
    #[must_use]
    pub(super) fn picture(&self) -> Option<Text> {
        self.timeline.start().picture()
    }

    /// Returns the permalink code for the current state.
    #[must_use]
    pub(super) fn link(&self) -> String {
        self.timeline.start().link(self.timeline.past().iter().map(|step| &step.command))
    }

    /// Returns the outcome of the last step: `ok`, or the slug of the rule that rejected it.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        self.timeline.last().map_or("ok", Step::slug)
    }

    /// Returns the suggested next click.
    #[must_use]
    pub(super) fn next(&self) -> Option<Next> {
        Next::of(self)
    }

    /// Returns the state before any failure.
    #[must_use]
    pub(super) fn whole(&self) -> World {
        self.timeline.start().afresh()
    }

    /// Returns the events that the diagram does not already show.
    pub(super) fn told(events: &[Event]) -> Vec<Event> {
        let shown = |event: &&Event| {
            !matches!(
                event,
                Event::Down(_)
                    | Event::Up(_)
                    | Event::LeaderDied(_)
                    | Event::NoQuorum { .. }
                    | Event::CaughtUp { dropped: 0, .. }
            )
        };
        events.iter().filter(shown).cloned().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn press(demo: Rc<Demo>, name: &str) -> Rc<Demo> {
        let domain = demo.world().domain_named(name).expect("the domain should exist");
        demo.reduce(Action::Press(domain, Needs::all([domain])))
    }

    #[test]
    fn what_is_pressed_is_lost_and_comes_back() {
        let demo = press(Rc::new(Demo::open("")), "site-a");
        assert_eq!(demo.world().leader(), None);
        let demo = press(demo, "site-a");
        assert!(demo.world().leader().is_some() && demo.world().failed().is_empty());
    }

    #[test]
    fn a_machine_in_a_dark_site_comes_back_with_the_site() {
        let demo = press(Rc::new(Demo::open("")), "site-a");
        let placement = demo.world().placement();
        let (host, first) = (placement.domain_named("host-1"), placement.members()[0].needs.clone());
        let demo = demo.clone().reduce(Action::Press(host.expect("host-1 should exist"), first));
        assert!(demo.world().failed().is_empty());
    }

    #[test]
    fn what_is_lost_stays_lost_when_the_votes_are_placed_otherwise() {
        let demo = press(Rc::new(Demo::open("")), "site-a").reduce(Action::Choose(Text::ThreeSites));
        let site = demo.world().domain_named("site-a").expect("site-a should exist");
        assert_eq!(demo.world().failed(), Domains::one(site));
        assert!(demo.world().leader().is_some());
        assert!(
            demo.before
                .as_ref()
                .is_some_and(|(text, world)| *text == Text::TwoSites && world.leader().is_none())
        );
        // A failure is dropped if the new placement has no such domain.
        let demo = press(Rc::new(Demo::open("")), "vpn").reduce(Action::Choose(Text::ThreeSites));
        assert!(demo.world().failed().is_empty() && demo.before.is_none());
    }

    #[test]
    fn reset_brings_all_back_and_redo_loses_it_again() {
        let demo = press(Rc::new(Demo::open("")), "ups-a").reduce(Action::Reset);
        assert!(demo.world().failed().is_empty());
        assert_eq!(demo.reduce(Action::Redo).world().leader(), None);
    }
}
