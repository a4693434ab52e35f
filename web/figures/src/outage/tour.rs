//! The guided tour: a sequence of outages, and the suggested click toward the next one.

use super::reducer::Demo;
use tsunagu_lessons::outage::Example;
use tsunagu_lessons::outage::state::{DomainName, Scenario, UserAction};
use tsunagu_lessons::outage::text::Hint;

/// An outage that the tour leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Goal {
    example: Example,
    domain: DomainName,
    /// A question that prompts the reader to take the domain down.
    hint: Hint,
}

/// All goals, in the order of the tour.
///
/// With two sites, a rack failure costs etcd its quorum, and a site failure also stops every app.
/// With three sites, etcd keeps its quorum, but a site or node failure can still stop an app.
pub(super) const GOALS: [Goal; 4] = [
    Goal::new(Example::TwoSites, "rack-a1", Hint::Rack),
    Goal::new(Example::TwoSites, "site-a", Hint::Site),
    Goal::new(Example::ThreeSites, "site-a", Hint::Site),
    Goal::new(Example::ThreeSites, "node-a1", Hint::Node),
];

impl Goal {
    const fn new(example: Example, domain: DomainName, hint: Hint) -> Goal {
        Goal {
            example,
            domain,
            hint,
        }
    }

    /// Returns whether the scenario is this outage.
    pub(super) fn is_reached(self, scenario: Scenario) -> bool {
        self.next_click(scenario).is_none()
    }

    /// Returns the next click from the scenario toward this outage.
    fn next_click(self, scenario: Scenario) -> Option<(UserAction, Hint)> {
        if scenario.example != self.example {
            let hint = match self.example {
                Example::TwoSites => Hint::TwoSites,
                Example::ThreeSites => Hint::ThreeSites,
            };
            Some((UserAction::SelectExample(self.example), hint))
        } else if scenario.failed_domain != Some(self.domain) {
            Some((UserAction::ToggleFailure(self.domain), self.hint))
        } else {
            None
        }
    }
}

/// Returns the suggested click and its hint, or `None` once every goal has been reached.
pub(super) fn suggest(demo: &Demo) -> Option<(UserAction, Hint)> {
    demo.remaining_goals.first()?.next_click(demo.scenario())
}

#[cfg(test)]
mod tests {
    use super::super::reducer::Action;
    use super::*;
    use std::rc::Rc;
    use tsunagu_i18n::Lang;
    use tsunagu_lessons::outage::text as messages;
    use yew::Reducible;

    #[test]
    fn tour_shows_every_outage() {
        let mut demo = Rc::new(Demo::from_permalink(""));
        let mut summaries = Vec::new();
        while let Some((click, _)) = suggest(&demo) {
            demo = demo.reduce(Action::Click(click));
            let report = demo.report().expect("every step has an outage");
            summaries.push(messages::verdict(demo.layout(), report, Lang::En).summary);
        }
        assert_eq!(
            summaries,
            [
                "Changes are blocked, and users cannot use wiki.",
                "Changes are blocked, and no app is usable.",
                "Changes still work, but users cannot use db and wiki.",
                "Changes still work, but users cannot use wiki.",
            ]
        );
    }

    #[test]
    fn every_goal_is_at_most_three_clicks_away() {
        for goal in GOALS {
            for example in Example::ALL {
                for domain in Example::ThreeSites.domains() {
                    let mut clicks = vec![UserAction::ToggleFailure(domain)];
                    while let Some((click, _)) = goal.next_click(Scenario::after(example, &clicks))
                    {
                        clicks.push(click);
                        // The first click only sets up the starting point.
                        assert!(clicks[1..].len() <= 3, "{goal:?}: {clicks:?}");
                    }
                }
            }
        }
    }
}
