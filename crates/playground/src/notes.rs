//! What the reader is told about how the simulation differs from a real cluster.

use std::collections::BTreeSet;
use std::rc::Rc;
use tsunagu_i18n::{Lang, Text};

/// The notes of a session.
#[derive(Clone, Default)]
pub(crate) struct Notes {
    /// The subjects that have been mentioned. [`Notes::say`] uses a note's English text as its
    /// subject.
    said: Rc<BTreeSet<String>>,
    /// The notes that have not been added to an output yet.
    pending: Vec<Text>,
}

impl Notes {
    /// The subject of the note that says that no image is pulled. All images share this subject, so
    /// the note is shown only for the first.
    pub(crate) const IMAGES: &str = "images";

    /// Records that a note about `subject` is being shown, and returns whether it is the first such
    /// note. A subject is any key that identifies a note, so that the note is not repeated.
    pub(crate) fn is_news(&mut self, subject: &str) -> bool {
        // Looking first avoids a copy of the set, which earlier states share.
        !self.said.contains(subject) && Rc::make_mut(&mut self.said).insert(subject.into())
    }

    /// Forgets that a note about `subject` was shown, so that it can be shown again.
    pub(crate) fn forget(&mut self, subject: &str) {
        Rc::make_mut(&mut self.said).remove(subject);
    }

    /// Adds a note to the output of the current input.
    pub(crate) fn push(&mut self, note: Text) {
        self.pending.push(note);
    }

    /// Adds a note, unless the session has had it before.
    pub(crate) fn say(&mut self, note: Text) {
        if self.is_news(&note.en) {
            self.push(note);
        }
    }

    /// Returns the notes since the last call, each on a line in square brackets.
    pub(crate) fn take(&mut self, lang: Lang) -> String {
        self.pending
            .drain(..)
            .map(|note| format!("[{}]\n", note.get(lang)))
            .collect()
    }
}
