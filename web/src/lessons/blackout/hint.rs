//! Suggests the most instructive next click.

use super::reducer::Demo;
use tsunagu_lessons::blackout::Example;
use tsunagu_lessons::blackout::state::{Lasts, Press};

/// The suggested sequence of clicks.
///
/// Losing the etcd majority leaves the apps up. Losing the load balancer takes them all down, even
/// with etcd healthy. Losing the site does both. Three sites protect etcd, but still not the disks.
/// Finally, a single node is enough to take an app down.
const WAY: [Press; 6] = [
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
    let asked = demo.asked();
    let lost = |press: &Press| matches!(press, Press::Lose(_)) && demo.presses().contains(press);
    let from = WAY.iter().rposition(lost).map_or(0, |at| at + 1);
    let so_already = |press: &&Press| match **press {
        Press::Example(example) => asked.example == example,
        Press::Lasts(lasts) => asked.lasts == lasts,
        Press::Lose(_) => false,
    };
    WAY[from..].iter().find(|press| !so_already(press)).copied()
}

#[cfg(test)]
mod tests {
    use super::super::reducer::Action;
    use super::*;
    use std::rc::Rc;
    use tsunagu_words::Lang;
    use tsunagu_words::blackout as words;
    use yew::Reducible;

    #[test]
    fn the_press_that_stands_out_leads_to_every_surprise() {
        let mut demo = Rc::new(Demo::open(""));
        let mut seen = Vec::new();
        while let Some(press) = next(&demo) {
            demo = demo.reduce(Action::Press(press));
            let verdict =
                demo.answer().map(|answer| words::verdict(demo.layout(), answer, Lang::En).sentence);
            seen.push((demo.outcome(), verdict.unwrap_or_default()));
        }
        let down = "Changes still work, but db and wiki cannot be used.";
        let expected = [
            ("no-quorum", "No user notices, but nothing can be changed."),
            ("no-service", "The control plane is well, and nobody is served."),
            ("neither", "Nothing can be changed, and nobody is served."),
            ("service-in-part", down),
            ("service-in-part", down),
            ("service-in-part", "Changes still work, but wiki cannot be used."),
        ];
        assert_eq!(seen, expected.map(|(outcome, verdict)| (outcome, verdict.to_owned())));
    }
}
