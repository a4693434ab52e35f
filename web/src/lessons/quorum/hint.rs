//! Suggests the most instructive next click.

use super::reducer::Demo;
use tsunagu_lessons::quorum::Text;
use tsunagu_model::quorum::DomainId;

/// A suggested click or selection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    /// Fail a domain in the diagram.
    Lose(DomainId),
    /// Switch to another placement.
    Choose(Text),
}

impl Next {
    /// Returns the next step of the tour: two sites, where losing one stops all writes; three
    /// sites, which survive that; a fourth member, with which they do not; and members that are
    /// running but partitioned.
    #[must_use]
    pub(super) fn of(demo: &Demo) -> Option<Next> {
        let world = demo.world();
        let writes = world.leader().is_some();
        let tried = |text| demo.tried.contains(&text);
        let lose =
            |name| world.placement().domain_named(name).filter(|&id| !world.failed().has(id)).map(Next::Lose);
        match demo.picture()? {
            Text::OneHypervisor if writes => lose("host-1"),
            Text::TwoSites if writes => lose("site-a"),
            Text::OneHypervisor if !tried(Text::TwoSites) => Some(Next::Choose(Text::TwoSites)),
            Text::OneHypervisor | Text::TwoSites => Some(Next::Choose(Text::ThreeSites)),
            Text::ThreeSites if !writes => None,
            Text::ThreeSites if world.failed().is_empty() => lose("site-a"),
            Text::ThreeSites if tried(Text::FourVoters) => lose("line-bc").or_else(|| lose("site-b")),
            Text::ThreeSites => Some(Next::Choose(Text::FourVoters)),
            Text::FourVoters if writes => lose("site-a"),
            Text::FourVoters => Some(Next::Choose(Text::ThreeSites)),
            Text::SharedHypervisor | Text::HubAndSpoke => lose("site-a"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::reducer::{Action, Demo};
    use super::*;
    use crate::lessons::terminal;
    use std::rc::Rc;
    use tsunagu_diagnose::Cause;
    use tsunagu_model::quorum::Needs;
    use yew::Reducible;

    /// Follows the suggested clicks and returns each placement with whether it accepts writes.
    fn follow(body: &str) -> Vec<(Option<Text>, bool)> {
        let mut demo = Rc::new(Demo::open(body));
        let mut seen = Vec::new();
        while let Some(next) = demo.next() {
            demo = demo.reduce(match next {
                Next::Lose(domain) => Action::Press(domain, Needs::all([domain])),
                Next::Choose(text) => Action::Choose(text),
            });
            seen.push((demo.picture(), demo.world().leader().is_some()));
            let lost = terminal::cause(&demo.link()) == Some(Cause::QuorumLost);
            assert_eq!(lost, demo.world().leader().is_none());
            assert!(seen.len() < 20, "the suggestions loop: {seen:?}");
        }
        seen
    }

    #[test]
    fn the_press_that_stands_out_leads_to_every_surprise() {
        let [two, three, four] = [Text::TwoSites, Text::ThreeSites, Text::FourVoters].map(Some);
        // Losing a site stops writes, a third site fixes that, a fourth member breaks it again, and
        // so does a partition.
        assert_eq!(follow(""), [(two, false), (three, true), (four, false), (three, true), (three, false)]);
    }

    #[test]
    fn it_ends_from_every_placement() {
        for text in Text::ALL {
            let code = tsunagu_lessons::quorum::Plan::text(text).link([]);
            let (_, body) = tsunagu_lessons::permalink::decode(&code).expect("the permalink should decode");
            assert!(!follow(body).is_empty(), "{text:?}");
        }
    }
}
