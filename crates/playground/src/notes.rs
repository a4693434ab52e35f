//! What the reader is told about how the simulation differs from a real cluster.

use std::collections::BTreeSet;
use std::rc::Rc;
use tsunagu_i18n::{Lang, Text};

/// The notes of a session.
#[derive(Clone, Default)]
pub(crate) struct Notes {
    said: Rc<BTreeSet<String>>,
    pending: Vec<Text>,
}

impl Notes {
    /// Returns whether this is the first mention of a subject.
    pub(crate) fn is_news(&mut self, subject: &str) -> bool {
        !self.said.contains(subject) && Rc::make_mut(&mut self.said).insert(subject.into())
    }

    /// Adds a note to the output of the current input.
    pub(crate) fn push(&mut self, note: Text) {
        self.pending.push(note);
    }

    /// Likewise, unless it has been said before.
    pub(crate) fn say(&mut self, note: Text) {
        if self.is_news(&note.en) {
            self.push(note);
        }
    }

    /// Returns the notes since the last call, each on a line in square brackets.
    pub(crate) fn take(&mut self, lang: Lang) -> String {
        self.pending
            .drain(..)
            .map(|it| format!("[{}]\n", it.get(lang)))
            .collect()
    }
}
