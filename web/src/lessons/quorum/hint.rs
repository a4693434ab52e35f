//! Suggests the most instructive next click.

use super::reducer::Demo;
use tsunagu_lessons::quorum::Preset;
use tsunagu_model::quorum::DomainId;

/// A suggested click or selection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Suggestion {
    /// Fail a domain in the diagram.
    Fail(DomainId),
    /// Switch to another placement.
    Choose(Preset),
}

impl Suggestion {
    /// Returns the next step of the tour: two sites, where losing one stops all writes; three
    /// sites, which survive that; a fourth member, with which they do not; and members that are
    /// running but partitioned.
    #[must_use]
    pub(super) fn for_demo(demo: &Demo) -> Option<Suggestion> {
        let world = demo.world();
        let writable = world.leader().is_some();
        let tried = |preset| demo.tried.contains(&preset);
        let fail = |name| {
            world
                .placement()
                .domain_named(name)
                .filter(|&id| !world.failed().contains(id))
                .map(Suggestion::Fail)
        };
        match demo.preset()? {
            Preset::OneHypervisor if writable => fail("host-1"),
            Preset::TwoSites if writable => fail("site-a"),
            Preset::OneHypervisor if !tried(Preset::TwoSites) => {
                Some(Suggestion::Choose(Preset::TwoSites))
            }
            Preset::OneHypervisor | Preset::TwoSites => {
                Some(Suggestion::Choose(Preset::ThreeSites))
            }
            Preset::ThreeSites if !writable => None,
            Preset::ThreeSites if world.failed().is_empty() => fail("site-a"),
            Preset::ThreeSites if tried(Preset::FourVoters) => {
                fail("line-bc").or_else(|| fail("site-b"))
            }
            Preset::ThreeSites => Some(Suggestion::Choose(Preset::FourVoters)),
            Preset::FourVoters if writable => fail("site-a"),
            Preset::FourVoters => Some(Suggestion::Choose(Preset::ThreeSites)),
            Preset::SharedHypervisor | Preset::HubAndSpoke => fail("site-a"),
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
    use tsunagu_model::quorum::Dependencies;
    use yew::Reducible;

    /// Follows the suggested clicks and returns each placement with whether it accepts writes.
    fn follow(body: &str) -> Vec<(Option<Preset>, bool)> {
        let mut demo = Rc::new(Demo::from_permalink(body));
        let mut observed = Vec::new();
        while let Some(next) = demo.suggestion() {
            demo = demo.reduce(match next {
                Suggestion::Fail(domain) => Action::Click(domain, Dependencies::all([domain])),
                Suggestion::Choose(preset) => Action::Choose(preset),
            });
            observed.push((demo.preset(), demo.world().leader().is_some()));
            let quorum_lost = terminal::cause(&demo.permalink()) == Some(Cause::QuorumLost);
            assert_eq!(quorum_lost, demo.world().leader().is_none());
            assert!(observed.len() < 20, "the suggestions loop: {observed:?}");
        }
        observed
    }

    #[test]
    fn suggested_clicks_reach_every_outcome() {
        let [two, three, four] =
            [Preset::TwoSites, Preset::ThreeSites, Preset::FourVoters].map(Some);
        // Losing a site stops writes, a third site fixes that, a fourth member breaks it again, and
        // so does a partition.
        assert_eq!(
            follow(""),
            [
                (two, false),
                (three, true),
                (four, false),
                (three, true),
                (three, false)
            ]
        );
    }

    #[test]
    fn suggestions_terminate_from_every_placement() {
        for preset in Preset::ALL {
            let code = tsunagu_lessons::quorum::Plan::from_preset(preset).permalink([]);
            let (_, body) =
                tsunagu_lessons::permalink::decode(&code).expect("the permalink should decode");
            assert!(!follow(body).is_empty(), "{preset:?}");
        }
    }
}
