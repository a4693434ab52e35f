//! Suggests the most instructive next click.

use super::reducer::Demo;
use tsunagu_lessons::blackout::Example;
use tsunagu_lessons::blackout::state::{Lasts, Press};

/// The suggested sequence of clicks.
///
/// Losing the etcd majority leaves the apps up. Losing the load balancer takes them all down, even
/// with etcd healthy. Losing the site does both. Three sites protect etcd, but still not the disks.
/// Finally, a single node is enough to take an app down.
const TOUR: [Press; 6] = [
    Press::Lose("hv-a"),
    Press::Lose("lb-a"),
    Press::Lose("site-a"),
    Press::Example(Example::ThreeSites),
    Press::Lasts(Lasts::Good),
    Press::Lose("node-a1"),
];

/// Returns the next step of the tour, after the last of its failures that the reader has tried.
#[must_use]
pub(super) fn next(demo: &Demo) -> Option<Press> {
    let scenario = demo.scenario();
    let lost = |click: &Press| matches!(click, Press::Lose(_)) && demo.clicks().contains(click);
    let from = TOUR.iter().rposition(lost).map_or(0, |index| index + 1);
    let already_set = |click: &&Press| match **click {
        Press::Example(example) => scenario.example == example,
        Press::Lasts(lasts) => scenario.lasts == lasts,
        Press::Lose(_) => false,
    };
    TOUR[from..]
        .iter()
        .find(|click| !already_set(click))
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
        let mut demo = Rc::new(Demo::open(""));
        let mut observed = Vec::new();
        while let Some(click) = next(&demo) {
            demo = demo.reduce(Action::Click(click));
            let verdict = demo
                .answer()
                .map(|answer| messages::verdict(demo.layout(), answer, Lang::En).sentence);
            observed.push((demo.outcome(), verdict.unwrap_or_default()));
        }
        let down = "Changes still work, but db and wiki cannot be used.";
        let expected = [
            ("no-quorum", "No user notices, but nothing can be changed."),
            (
                "no-service",
                "The control plane is well, and nobody is served.",
            ),
            ("neither", "Nothing can be changed, and nobody is served."),
            ("service-in-part", down),
            ("service-in-part", down),
            (
                "service-in-part",
                "Changes still work, but wiki cannot be used.",
            ),
        ];
        assert_eq!(
            observed,
            expected.map(|(outcome, verdict)| (outcome, verdict.to_owned()))
        );
    }
}
