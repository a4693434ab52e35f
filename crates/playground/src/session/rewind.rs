//! Undo and redo. A *rewind* is any move through the history: an undo, a redo or a seek.
//!
//! After an undo, the reader can run read-only commands and still redo. The session as it was after
//! the rewind is kept aside until an input changes something, and the next undo or redo starts from
//! that session.

use super::{Entry, Session};
use crate::{Input, Status, Terminal};
use std::rc::Rc;

impl Session {
    /// Goes to the moment after this number of entries, or after all if there are fewer.
    pub fn seek(&mut self, position: usize) {
        self.return_to_rewound();
        self.progress.take();
        self.position = position.min(self.entries.len());

        let last = self.entries().last();
        let next = self.entries.get(self.position);
        let mut terminal = Terminal::clone(last.map_or(&self.start, |entry| &entry.after));
        let time = next.map_or(self.end, |entry| entry.started_at);
        terminal.cluster.advance_to(time);
        // The entries have the notes of that time already.
        terminal.take_notes();
        self.terminal = Rc::new(terminal);
    }

    /// Undoes the last command, together with the files that were saved for it. If only read-only
    /// commands have run since the last undo, redo or seek, they are all undone at once.
    pub fn undo(&mut self) {
        if self.is_rewound() {
            self.return_to_rewound();
        } else {
            let earlier = self.command_starts().filter(|start| *start < self.position);
            self.seek(earlier.max().unwrap_or(0));
        }
    }

    /// Undoes commands until no data is lost, and waiting would lose none.
    pub fn undo_loss(&mut self) {
        while (self.position > 0 || self.is_rewound())
            && (self.progress().loss.is_some() || self.progress_after_waiting().loss.is_some())
        {
            self.undo();
        }
    }

    /// Goes forward to the result of the next command.
    pub fn redo(&mut self) {
        self.return_to_rewound();
        let next = self.command_starts().find(|start| *start > self.position);
        self.seek(next.unwrap_or(self.entries.len()));
    }

    /// Forgets everything after the current moment.
    pub(crate) fn truncate(&mut self) {
        self.entries.truncate(self.position);
        self.end = self.now();
        self.rewound = None;
    }

    /// Returns whether there have been inputs since a rewind and all were read-only, so that the
    /// undone entries can still be redone.
    pub(crate) fn is_rewound(&self) -> bool {
        self.rewound.is_some()
    }

    /// Returns the number of entries up to the current moment, not counting the read-only inputs
    /// since a rewind.
    pub(crate) fn depth(&self) -> usize {
        self.without_reads().entries().len()
    }

    /// Returns the session without the read-only inputs since a rewind.
    pub(super) fn without_reads(&self) -> &Session {
        self.rewound.as_deref().unwrap_or(self)
    }

    /// Returns the session to keep aside for redo, in case the next input turns out to be
    /// read-only. `files` are the files to be saved before that input. Returns `None` if there is
    /// nothing to redo.
    pub(super) fn rewind_to_keep(&self, files: &[(String, String)]) -> Option<Rc<Session>> {
        // The draft of a file that a program is waiting for ends with that program, so the entry
        // that saves it must not be dropped.
        let edited = self.terminal.edited_file();
        if files.iter().any(|(name, _)| Some(name.as_str()) == edited) {
            return None;
        }
        match &self.rewound {
            Some(rewound) => Some(rewound.clone()),
            None if self.position < self.entries.len() => Some(Rc::new(self.clone())),
            None => None,
        }
    }

    /// Drops the inputs that have only read since a rewind.
    fn return_to_rewound(&mut self) {
        if let Some(rewound) = self.rewound.take() {
            *self = Rc::unwrap_or_clone(rewound);
        }
    }

    /// Returns the index of the first entry of each command, which may be that of a saved file.
    fn command_starts(&self) -> impl Iterator<Item = usize> {
        let indexes = 0..self.entries.len();
        indexes.filter(|&index| index == 0 || !self.entries[index - 1].belongs_to_next())
    }
}

impl Entry {
    /// Returns whether it has saved a file for the command after it, and is undone with that.
    fn belongs_to_next(&self) -> bool {
        let Input::Save { name, .. } = &self.input else {
            return false;
        };
        // Undoing the end of `vi` returns to the editor, with the text that was saved.
        self.output.status == Status::Success && self.after.edited_file() != Some(name)
    }
}
