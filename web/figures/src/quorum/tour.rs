//! The guided tour of the `quorum` figure, which suggests the next click with a hint.

use super::diagram::ClickTarget;
use super::{Click, Quorum};
use crate::figure::{Action, Tool};
use tsunagu_lessons::quorum::Preset;
use tsunagu_lessons::quorum::text::Hint;
use tsunagu_model::quorum::Domains;

/// A stop on the tour: a placement of etcd members in which certain failure domains have failed.
#[derive(Debug, PartialEq)]
pub(super) struct Goal {
    preset: Preset,
    /// The names of the failed domains.
    failed: &'static [&'static str],
    /// The hint for switching to the placement.
    choose_hint: Hint,
    /// The hint for failing a domain.
    fail_hint: Hint,
}

pub(super) static GOALS: [Goal; 4] = [
    Goal {
        preset: Preset::TwoSites,
        failed: &["site-a"],
        choose_hint: Hint::TwoSites,
        fail_hint: Hint::TwoSites,
    },
    Goal {
        preset: Preset::ThreeSites,
        failed: &["site-a"],
        choose_hint: Hint::ThreeSites,
        fail_hint: Hint::ThreeSites,
    },
    Goal {
        preset: Preset::FourVoters,
        failed: &["site-a"],
        choose_hint: Hint::FourVoters,
        fail_hint: Hint::FourVoters,
    },
    Goal {
        preset: Preset::ThreeSites,
        failed: &["site-a", "line-bc"],
        choose_hint: Hint::BackToThreeSites,
        fail_hint: Hint::Disconnected,
    },
];

impl Goal {
    /// Returns the next action toward this goal and its hint, or `None` if it has been reached.
    pub(super) fn next_action(&self, state: &Quorum) -> Option<(Action<Click>, Hint)> {
        if state.preset() != Some(self.preset) {
            return Some((Action::Click(Click::Choose(self.preset)), self.choose_hint));
        }
        let world = state.world();
        let names = self.failed.iter();
        let wanted: Domains = names
            .filter_map(|name| world.placement().domain_named(name))
            .collect();
        if !world.failed().is_subset(wanted) {
            return Some((Action::Tool(Tool::Reset), Hint::Reset));
        }
        let target = ClickTarget::standalone(wanted.difference(world.failed()).lowest()?);
        Some((Action::Click(Click::Toggle(target)), self.fail_hint))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::Demo;
    use std::rc::Rc;
    use tsunagu_lessons::permalink;
    use tsunagu_lessons::quorum::Plan;
    use tsunagu_model::quorum::Command;

    fn follow(body: &str) -> Vec<Rc<Demo<Quorum>>> {
        Rc::new(Demo::new(Quorum::opening(), body)).follow()
    }

    #[test]
    fn hints_alternate_between_losing_and_keeping_quorum() {
        let writable = follow("")
            .into_iter()
            .map(|demo| demo.state.world().leader().is_some());
        assert_eq!(Vec::from_iter(writable), [false, true, false, true, false]);
    }

    #[test]
    fn the_tour_finishes_from_every_placement() {
        for preset in Preset::ALL {
            let fail_all = Command::Fail(preset.placement().domain_ids());
            for failure in [None, Some(&fail_all)] {
                let code = Plan::from_preset(preset).permalink(failure);
                let (_, body) = permalink::decode(&code).expect("a valid link");
                assert!(!follow(body).is_empty(), "{preset:?}");
            }
        }
    }
}
