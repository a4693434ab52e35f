//! Suggests the most instructive next click.

use super::reducer::Demo;
use tsunagu_lessons::blackout::Example;
use tsunagu_lessons::blackout::state::{OutageDuration, UserAction};

/// The suggested sequence of clicks.
///
/// Losing the etcd majority leaves the apps up. Losing the load balancer takes them all down, even
/// with etcd healthy. Losing the site does both. Three sites protect etcd, but still not the disks.
/// Finally, a single node is enough to take an app down.
const TOUR: [UserAction; 6] = [
    UserAction::ToggleFailure("hv-a"),
    UserAction::ToggleFailure("lb-a"),
    UserAction::ToggleFailure("site-a"),
    UserAction::SelectExample(Example::ThreeSites),
    UserAction::SetDuration(OutageDuration::Permanent),
    UserAction::ToggleFailure("node-a1"),
];

/// Returns the next step of the tour, after the last of its failures that the reader has tried.
#[must_use]
pub(super) fn suggest(demo: &Demo) -> Option<UserAction> {
    let scenario = demo.scenario();
    let is_tried_failure = |click: &UserAction| {
        matches!(click, UserAction::ToggleFailure(_)) && demo.clicks().contains(click)
    };
    let start = TOUR
        .iter()
        .rposition(is_tried_failure)
        .map_or(0, |index| index + 1);
    let is_already_set = |click: &&UserAction| match **click {
        UserAction::SelectExample(example) => scenario.example == example,
        UserAction::SetDuration(duration) => scenario.duration == duration,
        UserAction::ToggleFailure(_) => false,
    };
    TOUR[start..]
        .iter()
        .find(|click| !is_already_set(click))
        .copied()
}

#[cfg(test)]
mod tests {
    use super::super::reducer::Action;
    use super::*;
    use std::rc::Rc;
    use tsunagu_i18n::Lang;
    use tsunagu_i18n::blackout as messages;
    use yew::Reducible;

    #[test]
    fn suggested_clicks_reach_every_outcome() {
        let mut demo = Rc::new(Demo::from_permalink(""));
        let mut observed = Vec::new();
        while let Some(click) = suggest(&demo) {
            demo = demo.reduce(Action::Click(click));
            let verdict = demo
                .report()
                .map(|report| messages::verdict(demo.layout(), report, Lang::En).summary);
            observed.push((demo.outcome(), verdict.unwrap_or_default()));
        }
        let both_down = "Changes still work, but users cannot use db and wiki.";
        let expected = [
            (
                "no-quorum",
                "Users notice nothing, but changes are blocked.",
            ),
            (
                "no-service",
                "The control plane is healthy, but no app is usable.",
            ),
            (
                "no-quorum-no-service",
                "Changes are blocked, and no app is usable.",
            ),
            ("partial-service", both_down),
            ("partial-service", both_down),
            (
                "partial-service",
                "Changes still work, but users cannot use wiki.",
            ),
        ];
        assert_eq!(
            observed,
            expected.map(|(outcome, verdict)| (outcome, verdict.to_owned()))
        );
    }
}
