//! Which press shows the most now.

use super::reducer::Demo;
use tsunagu_lessons::quorum::Text;
use tsunagu_model::quorum::DomainId;

/// Something to press or to choose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    /// Something in the picture.
    Lose(DomainId),
    /// Another placement.
    Choose(Text),
}

impl Next {
    /// Leads from two sites, of which one takes all with it, to three, which survive that; to a fourth vote, with which
    /// they do not; and to votes that live and do not reach each other.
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

    /// Follows the press that stands out, and tells where that leads and whether there are writes.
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
            assert!(seen.len() < 20, "it leads round in a circle: {seen:?}");
        }
        seen
    }

    #[test]
    fn the_press_that_stands_out_leads_to_every_surprise() {
        let [two, three, four] = [Text::TwoSites, Text::ThreeSites, Text::FourVoters].map(Some);
        // One site takes all; a third saves it; a fourth vote undoes that; and votes must reach each other.
        assert_eq!(follow(""), [(two, false), (three, true), (four, false), (three, true), (three, false)]);
    }

    #[test]
    fn it_ends_from_every_placement() {
        for text in Text::ALL {
            let code = tsunagu_lessons::quorum::Plan::text(text).link([]);
            let (_, body) = tsunagu_lessons::permalink::decode(&code).expect("a link of ours");
            assert!(!follow(body).is_empty(), "{text:?}");
        }
    }
}
