//! The state of the lesson: where the votes are, what was lost of it, and what placing them otherwise changed.

use super::hint::Next;
use std::rc::Rc;
use tsunagu_lessons::quorum::{Plan, Text};
use tsunagu_model::quorum::{Command, DomainId, Domains, Event, Needs, World};
use tsunagu_model::{Start, Step, Timeline};
use yew::Reducible;

/// The placements that can be chosen, from one chance to several, and one that has too many votes.
pub(super) const PLACEMENTS: [Text; 4] =
    [Text::OneHypervisor, Text::TwoSites, Text::ThreeSites, Text::FourVoters];

/// What the reader can do.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Action {
    /// Lose a domain; or bring back what keeps it down.
    Press(DomainId, Needs),
    /// Place the votes otherwise, with the same things lost.
    Choose(Text),
    /// One step back.
    Undo,
    /// One step forward again.
    Redo,
    /// Nothing is lost yet.
    Reset,
}

/// What a press on a domain asks for.
pub(crate) fn toggle(domain: DomainId, needs: &Needs, failed: Domains) -> Command {
    let missing = needs.missing(failed);
    if missing.is_empty() { Command::Fail(Domains::one(domain)) } else { Command::Repair(missing) }
}

/// A placement, and what happened to it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    /// What was done, and what came of it.
    pub(super) timeline: Timeline<World, Plan>,
    /// The placement before this one and what was left of it, until the next press.
    pub(super) before: Option<(Text, World)>,
    /// The placements of which the reader lost something already.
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
    /// From the body of a link; what is none opens the lesson anew.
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

    /// What is lost now, as another placement calls it.
    fn lost_in(&self, text: Text) -> Domains {
        let (old, new) = (self.world().placement(), text.placement());
        let lost = self.world().failed().iter().filter_map(|id| old.domain(id));
        lost.filter_map(|domain| new.domain_named(&domain.name)).collect()
    }

    /// The world at this moment.
    #[must_use]
    pub(super) fn world(&self) -> &World {
        self.timeline.now()
    }

    /// Which of the article's placements this is, if it is one.
    #[must_use]
    pub(super) fn picture(&self) -> Option<Text> {
        self.timeline.start().picture()
    }

    /// The permalink code of this moment.
    #[must_use]
    pub(super) fn link(&self) -> String {
        self.timeline.start().link(self.timeline.past().iter().map(|step| &step.command))
    }

    /// The slug of the last step: `ok`, or the rule that refused it.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        self.timeline.last().map_or("ok", Step::slug)
    }

    /// The press that shows the most now.
    #[must_use]
    pub(super) fn next(&self) -> Option<Next> {
        Next::of(self)
    }

    /// The world in which nothing is lost yet.
    #[must_use]
    pub(super) fn whole(&self) -> World {
        self.timeline.start().afresh()
    }

    /// What a step told that the picture does not show.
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
        let domain = demo.world().domain_named(name).expect("of the placement");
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
        let demo = demo.clone().reduce(Action::Press(host.expect("of the article"), first));
        assert!(demo.world().failed().is_empty());
    }

    #[test]
    fn what_is_lost_stays_lost_when_the_votes_are_placed_otherwise() {
        let demo = press(Rc::new(Demo::open("")), "site-a").reduce(Action::Choose(Text::ThreeSites));
        let site = demo.world().domain_named("site-a").expect("of the article");
        assert_eq!(demo.world().failed(), Domains::one(site));
        assert!(demo.world().leader().is_some());
        assert!(
            demo.before
                .as_ref()
                .is_some_and(|(text, world)| *text == Text::TwoSites && world.leader().is_none())
        );
        // What a placement does not have cannot be lost there.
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
