//! The state of the lesson: what was pressed, and what is written after that.

use super::hint;
use crate::lessons::history::Presses;
use std::rc::Rc;
use tsunagu_lessons::rule_book::static_provisioning::{Answer, Fit, Outcome, Request};
use tsunagu_lessons::rule_book::{self as link, Press};
use yew::Reducible;

/// What the reader can do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// Ask about a volume, or write something anew.
    Press(Press),
    /// One press back.
    Undo,
    /// One press forward again.
    Redo,
    /// To the first question.
    Reset,
}

/// Everything that was pressed.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Demo(Presses<Press>);

impl Reducible for Demo {
    type Action = Action;

    fn reduce(self: Rc<Demo>, action: Action) -> Rc<Demo> {
        let mut demo = Rc::unwrap_or_clone(self);
        match action {
            Action::Press(press) => demo.0.press(press),
            Action::Undo => demo.0.undo(),
            Action::Redo => demo.0.redo(),
            Action::Reset => demo = Demo::open(""),
        }
        Rc::new(demo)
    }
}

impl Demo {
    /// From the body of a link; what is none opens the lesson anew.
    #[must_use]
    pub(super) fn open(body: &str) -> Demo {
        Demo(link::read(body).unwrap_or_default().into())
    }

    /// What led here.
    #[must_use]
    pub(super) fn presses(&self) -> &[Press] {
        self.0.done()
    }

    /// What is written now.
    #[must_use]
    pub(super) fn request(&self) -> Request {
        Request::after(self.presses())
    }

    /// What becomes of it.
    #[must_use]
    pub(super) fn answer(&self) -> Answer {
        self.request().answer()
    }

    /// The press that shows the most now.
    #[must_use]
    pub(super) fn next(&self) -> Option<Press> {
        hint::next(self.presses())
    }

    /// `ok`, or the rule by which the volume that was asked about, the claim or its pod is refused.
    #[must_use]
    pub(super) fn outcome(&self) -> &'static str {
        let Answer { outcome, fits, pod } = self.answer();
        match (self.presses().last(), outcome) {
            (None, _) => "ok",
            (_, Outcome::Unreadable(_)) => "invalid-quantity",
            (Some(&Press::Ask(at)), _) if fits[at] != Fit::Unseen => match fits[at] {
                Fit::Mismatch(rule) => rule.as_str(),
                _ => "ok",
            },
            (_, Outcome::Invalid(rule)) => rule.as_str(),
            _ => pod.map_or_else(|rule| rule.as_str(), |()| "ok"),
        }
    }
}
