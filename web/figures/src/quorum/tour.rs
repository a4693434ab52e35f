//! The guided tour of the `quorum` figure, which suggests the next click with a hint.

use super::diagram::ClickTarget;
use super::reducer::Action;
use crate::figure::HistoryAction;
use tsunagu_lessons::quorum::Preset;
use tsunagu_lessons::quorum::text::Hint;
use tsunagu_model::quorum::{Domains, World};

/// A stop on the tour: a placement of etcd members in which certain failure domains have failed.
#[derive(Debug, PartialEq)]
struct Goal {
    preset: Preset,
    /// The names of the failed domains.
    failed: &'static [&'static str],
    /// The hint for switching to the placement.
    choose_hint: Hint,
    /// The hint for failing a domain.
    fail_hint: Hint,
}

const GOALS: [Goal; 4] = [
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
    fn failed_domains(&self, world: &World) -> Domains {
        let names = self.failed.iter();
        names
            .filter_map(|name| world.placement().domain_named(name))
            .collect()
    }
}

/// The goals that have not been reached yet.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Tour(Vec<&'static Goal>);

impl Default for Tour {
    fn default() -> Tour {
        Tour(GOALS.iter().collect())
    }
}

impl Tour {
    /// Removes the goal that this state reaches, if any.
    pub(super) fn observe(&mut self, preset: Option<Preset>, world: &World) {
        self.0.retain(|goal| {
            preset != Some(goal.preset) || world.failed() != goal.failed_domains(world)
        });
    }

    /// Returns the next click toward the first remaining goal, with its hint.
    pub(super) fn suggest(&self, preset: Option<Preset>, world: &World) -> Option<(Action, Hint)> {
        let goal = self.0.first()?;
        if preset != Some(goal.preset) {
            return Some((Action::Choose(goal.preset), goal.choose_hint));
        }
        let wanted = goal.failed_domains(world);
        if !world.failed().is_subset(wanted) {
            return Some((Action::History(HistoryAction::Reset), Hint::Reset));
        }
        let domain = wanted.difference(world.failed()).lowest()?;
        Some((
            Action::Click(ClickTarget::standalone(domain)),
            goal.fail_hint,
        ))
    }
}

#[cfg(any(test, feature = "testing"))]
pub(super) mod testing {
    use super::super::reducer::Demo;
    use std::rc::Rc;
    use yew::Reducible;

    /// Follows the hints from the state in a permalink body. Returns the state after each click.
    pub(super) fn follow(body: &str) -> Vec<Rc<Demo>> {
        let mut demo = Rc::new(Demo::from_permalink(body));
        let mut states = Vec::new();
        while let Some((action, _)) = demo.tour.suggest(demo.preset(), demo.world()) {
            demo = demo.reduce(action);
            states.push(demo.clone());
            assert!(states.len() < 20, "the tour does not finish");
        }
        assert!(demo.tour.0.is_empty(), "{:?} remain", demo.tour);
        states
    }

    /// Follows the guided tour from the state in a permalink body.
    #[cfg(feature = "testing")]
    #[must_use]
    pub fn tour_steps(body: &str) -> Vec<crate::TourStep> {
        let steps = follow(body).into_iter();
        steps
            .map(|demo| crate::TourStep {
                code: demo.permalink(),
                outcome: demo.outcome(),
            })
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::testing::follow;
    use super::*;
    use tsunagu_lessons::permalink;
    use tsunagu_lessons::quorum::Plan;
    use tsunagu_model::quorum::Command;

    #[test]
    fn hints_alternate_between_losing_and_keeping_quorum() {
        let writable = follow("")
            .into_iter()
            .map(|demo| demo.world().leader().is_some());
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
