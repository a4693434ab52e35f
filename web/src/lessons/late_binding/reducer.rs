//! The state of the lesson: the runs that the reader has viewed.

use std::rc::Rc;
use tsunagu_lessons::late_binding::{GuideRun, GuideStep, Variation};
use tsunagu_model::Timeline;
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Selects a run. Selecting the current one again returns to the run with every step.
    Toggle(Variation),
    /// Returns to the previous run.
    Undo,
    /// Redoes the last undone selection.
    Redo,
    /// Returns to the first run.
    Reset,
}

/// The history of runs.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo {
    pub(super) timeline: Timeline<GuideRun>,
}

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        match action {
            Action::Toggle(variation) => {
                let already_selected = variation == demo.run().variation;
                demo.timeline.apply(if already_selected {
                    Variation::None
                } else {
                    variation
                });
            }
            Action::Undo => {
                demo.timeline.undo();
            }
            Action::Redo => {
                demo.timeline.redo();
            }
            Action::Reset => demo = Demo::from_permalink(""),
        }
        Rc::new(demo)
    }
}

/// The suggested runs, in order:
///
/// 1. Skip the unmount, which looks harmless for a persistent volume but wipes it.
/// 2. Skip stopping the agent, a step that the guide omits.
/// 3. Skip the pod finalizer, which the guide relies on.
/// 4. Drain the node, which loses data even when no step is skipped.
const TOUR: [Variation; 4] = [
    Variation::Skipped(GuideStep::Unmount),
    Variation::Skipped(GuideStep::StopAgent),
    Variation::Skipped(GuideStep::PodFinalizer),
    Variation::Drained,
];

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn from_permalink(body: &str) -> Demo {
        let variation = Variation::parse_permalink(body).unwrap_or_default();
        let commands = (variation != Variation::None).then_some(variation);
        Demo {
            timeline: Timeline::replay(GuideRun::default(), commands),
        }
    }

    /// Returns the current run.
    #[must_use]
    pub(super) fn run(&self) -> &GuideRun {
        self.timeline.now()
    }

    /// Returns whether a run is in the history.
    #[must_use]
    pub(super) fn has_visited(&self, variation: Variation) -> bool {
        self.timeline
            .past()
            .iter()
            .any(|step| step.command == variation)
    }

    /// Returns the suggested next run.
    #[must_use]
    pub(super) fn suggestion(&self) -> Option<Variation> {
        TOUR.into_iter()
            .find(|&variation| !self.has_visited(variation))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::late_binding::Outcome;
    use tsunagu_lessons::permalink;

    fn demo_after(actions: impl IntoIterator<Item = Action>) -> Demo {
        let demo = actions
            .into_iter()
            .fold(Rc::new(Demo::from_permalink("")), |demo, action| {
                demo.reduce(action)
            });
        Rc::unwrap_or_clone(demo)
    }

    #[test]
    fn suggested_clicks_reach_every_outcome() {
        let mut demo = Rc::new(Demo::from_permalink(""));
        let mut outcomes = vec![demo.run().outcome()];
        while let Some(variation) = demo.suggestion() {
            demo = demo.reduce(Action::Toggle(variation));
            outcomes.push(demo.run().outcome());
        }
        let expected = [
            Outcome::FilesKept,
            Outcome::FilesWiped,
            Outcome::ConcurrentWriters,
            Outcome::FilesKept,
            Outcome::FilesWiped,
        ];
        assert_eq!(outcomes, expected);
        assert_eq!(
            demo.run().variation,
            Variation::Drained,
            "the tour should end with the drain"
        );
    }

    #[test]
    fn clicking_a_skipped_step_restores_it() {
        let unmount = Action::Toggle(Variation::Skipped(GuideStep::Unmount));
        assert_eq!(
            demo_after([unmount]).run().variation,
            Variation::Skipped(GuideStep::Unmount)
        );
        assert_eq!(
            demo_after([unmount, unmount]).run().variation,
            Variation::None
        );
        assert_eq!(
            demo_after([unmount, unmount, Action::Undo]).run().outcome(),
            Outcome::FilesWiped
        );
        assert_eq!(
            demo_after([unmount, Action::Undo, Action::Redo])
                .run()
                .outcome(),
            Outcome::FilesWiped
        );
        assert_eq!(
            demo_after([unmount, Action::Reset]),
            Demo::from_permalink("")
        );
    }

    #[test]
    fn permalink_opens_its_run() {
        for variation in Variation::all() {
            let link = variation.permalink();
            let (_, body) = permalink::decode(&link).expect("a valid link");
            assert_eq!(Demo::from_permalink(body).run().variation, variation);
        }
    }
}
