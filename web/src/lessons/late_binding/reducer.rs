//! The state of the lesson: the runs that the reader has viewed.

use std::rc::Rc;
use tsunagu_lessons::late_binding::{Change, Run, Step};
use tsunagu_model::Timeline;
use yew::Reducible;

/// An action that the reader can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Selects a run. Selecting the current one again returns to the run with every step.
    Change(Change),
    /// Returns to the previous run.
    Undo,
    /// Redoes the last undone selection.
    Redo,
    /// Returns to the first run.
    Reset,
}

/// The history of runs.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo(pub(super) Timeline<Run>);

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        match action {
            Action::Change(change) => {
                let again = change == demo.run().change;
                demo.0.apply(if again { Change::None } else { change });
            }
            Action::Undo => drop(demo.0.undo()),
            Action::Redo => drop(demo.0.redo()),
            Action::Reset => demo = Demo::open(""),
        }
        Rc::new(demo)
    }
}

/// The suggested runs, in order: the omission that a persistent volume is assumed to survive, the
/// step that the guide lacks, the step that it relies on, and finally the drain, which loses data
/// even with every step.
const TOUR: [Change; 4] = [
    Change::LeftOut(Step::Unmount),
    Change::LeftOut(Step::StopAgent),
    Change::LeftOut(Step::PodFinalizer),
    Change::Drained,
];

impl Demo {
    /// Restores the state from a permalink body. An invalid body gives the initial state.
    #[must_use]
    pub(super) fn open(body: &str) -> Demo {
        let change = Change::read(body).unwrap_or_default();
        Demo(Timeline::replay(Run::default(), Some(change).filter(|&change| change != Change::None)))
    }

    /// Returns the current run.
    #[must_use]
    pub(super) fn run(&self) -> &Run {
        self.0.now()
    }

    /// Returns whether a run is in the history.
    #[must_use]
    pub(super) fn saw(&self, change: Change) -> bool {
        self.0.past().iter().any(|step| step.command == change)
    }

    /// Returns the suggested next run.
    #[must_use]
    pub(super) fn next(&self) -> Option<Change> {
        TOUR.into_iter().find(|&change| !self.saw(change))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tsunagu_lessons::late_binding::Outcome;
    use tsunagu_lessons::permalink;

    fn after(actions: impl IntoIterator<Item = Action>) -> Demo {
        let demo = actions.into_iter().fold(Rc::new(Demo::open("")), |demo, action| demo.reduce(action));
        Rc::unwrap_or_clone(demo)
    }

    #[test]
    fn the_press_that_stands_out_leads_to_every_surprise() {
        let mut demo = Rc::new(Demo::open(""));
        let mut outcomes = vec![demo.run().outcome()];
        while let Some(change) = demo.next() {
            demo = demo.reduce(Action::Change(change));
            outcomes.push(demo.run().outcome());
        }
        let expected =
            [Outcome::Kept, Outcome::FilesWiped, Outcome::TwoWriters, Outcome::Kept, Outcome::FilesWiped];
        assert_eq!(outcomes, expected);
        assert_eq!(demo.run().change, Change::Drained, "the tour should end with the drain");
    }

    #[test]
    fn a_step_that_is_left_out_is_put_back_by_the_same_press() {
        let unmount = Action::Change(Change::LeftOut(Step::Unmount));
        assert_eq!(after([unmount]).run().change, Change::LeftOut(Step::Unmount));
        assert_eq!(after([unmount, unmount]).run().change, Change::None);
        assert_eq!(after([unmount, unmount, Action::Undo]).run().outcome(), Outcome::FilesWiped);
        assert_eq!(after([unmount, Action::Undo, Action::Redo]).run().outcome(), Outcome::FilesWiped);
        assert_eq!(after([unmount, Action::Reset]), Demo::open(""));
    }

    #[test]
    fn a_link_opens_at_its_run() {
        for change in Change::all() {
            let link = change.link();
            let (_, body) = permalink::decode(&link).expect("a valid link");
            assert_eq!(Demo::open(body).run().change, change);
        }
    }
}
