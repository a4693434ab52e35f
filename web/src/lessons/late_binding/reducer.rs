//! The state of the lesson: the runs that the reader has seen.

use std::rc::Rc;
use tsunagu_lessons::late_binding::{Change, Run, Step};
use tsunagu_model::Timeline;
use yew::Reducible;

/// What the reader can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// See another run; the same again is the careful one.
    Change(Change),
    /// One run back.
    Undo,
    /// One run forward again.
    Redo,
    /// To the first.
    Reset,
}

/// The runs, one after the other.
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

/// The runs that show the most, in this order: what a persistent volume is thought to survive, the step that the guide
/// lacks, the one that it trusts, and then what breaks the belief that every step together is safe.
const TOUR: [Change; 4] = [
    Change::LeftOut(Step::Unmount),
    Change::LeftOut(Step::StopAgent),
    Change::LeftOut(Step::PodFinalizer),
    Change::Drained,
];

impl Demo {
    /// From the body of a link; what is none opens the lesson anew.
    #[must_use]
    pub(super) fn open(body: &str) -> Demo {
        let change = Change::read(body).unwrap_or_default();
        Demo(Timeline::replay(Run::default(), Some(change).filter(|&change| change != Change::None)))
    }

    /// The run that is shown.
    #[must_use]
    pub(super) fn run(&self) -> &Run {
        self.0.now()
    }

    /// Whether a run was seen on the way here.
    #[must_use]
    pub(super) fn saw(&self, change: Change) -> bool {
        self.0.past().iter().any(|step| step.command == change)
    }

    /// The run that shows the most now.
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
        assert_eq!(demo.run().change, Change::Drained, "last of all the careful run is broken");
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
