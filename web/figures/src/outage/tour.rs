//! The guided tour: a sequence of outages, and the suggested click toward the next one.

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

    /// Returns the next click from the scenario toward this outage.
    pub(super) fn next_click(self, scenario: Scenario) -> Option<(UserAction, Hint)> {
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

#[cfg(test)]
mod tests {
    use super::super::Outage;
    use super::*;
    use crate::figure::Demo;
    use tsunagu_i18n::Lang;
    use tsunagu_lessons::outage::text as messages;

    #[test]
    fn tour_shows_every_outage() {
        let mut summaries = Vec::new();
        for demo in Demo::after(Outage::opening(), []).follow() {
            let report = demo.state.report().expect("every step has an outage");
            summaries.push(messages::verdict(demo.state.layout(), report, Lang::En).summary);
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
    fn the_scrubber_shows_the_outage_before_the_pods_are_replaced() {
        let running = |seek: &[UserAction]| {
            let clicks = [&[UserAction::ToggleFailure("node-a1")], seek].concat();
            let demo = Demo::after(Outage::opening(), clicks);
            let report = demo.state.report().expect("a node has failed");
            report.working_pods(0)
        };
        assert_eq!((running(&[UserAction::Seek(0)]), running(&[])), (2, 3));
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
