//! How far a session has come in its challenge, and the files that a guided one hands out on the
//! way.

use super::{Entry, Session};
use crate::Progress;
use crate::challenge::loss::storage_loss;
use std::collections::BTreeMap;

impl Session {
    /// Runs the checks of the challenge at the current moment.
    #[must_use]
    pub fn progress(&self) -> &Progress {
        self.progress.get_or_init(|| {
            if self.challenge.is_free_play() {
                self.free_play_progress()
            } else {
                self.run_checks()
            }
        })
    }

    /// Returns the files for the editor, by name: the [`Terminal::files`](crate::Terminal::files),
    /// and the files that the current step of a guided challenge hands out.
    #[must_use]
    pub fn files(&self) -> BTreeMap<String, String> {
        let mut files = self.terminal.files();
        files.extend(self.new_files());
        files
    }

    /// Returns whether a later step of a guided challenge hands out a file with this name.
    pub(crate) fn is_withheld(&self, name: &str) -> bool {
        let mut later_steps = self.challenge.checks.iter().skip(self.steps_done() + 1);
        later_steps.any(|step| step.files.contains_key(name))
    }

    /// Returns the files that the current step of a guided challenge hands out, and that are not in
    /// the home directory yet. They are written there before the next input runs.
    pub(super) fn new_files(&self) -> BTreeMap<String, String> {
        let Some(step) = self.challenge.checks.get(self.steps_done()) else {
            return BTreeMap::new();
        };
        let mut files = step.files.clone();
        files.retain(|name, _| !self.terminal.files().contains_key(name));
        files
    }

    /// Returns how many steps of a guided challenge have passed, or 0 in any other.
    pub(super) fn steps_done(&self) -> usize {
        if !self.challenge.guided {
            return 0;
        }
        // A loss hides the steps, but does not take them back.
        let done_earlier = self.entries().last().map_or(0, |entry| entry.steps_done);
        self.progress().completed_steps().max(done_earlier)
    }

    fn run_checks(&self) -> Progress {
        let (steps_done, transcript) = match self.entries().last() {
            Some(entry) => (entry.steps_done, entry.transcript()),
            None => (0, String::new()),
        };
        self.challenge
            .progress(&self.start, &self.terminal, steps_done, &transcript)
    }

    /// Returns only what the last change has destroyed, since there is no goal.
    fn free_play_progress(&self) -> Progress {
        let loss = storage_loss(&self.before_change().cluster, &self.terminal.cluster);
        Progress {
            loss: loss.map(|loss| loss.get(self.terminal.lang()).into()),
            ..Progress::default()
        }
    }
}

impl Entry {
    /// Returns its prompt, its line and its output, which [`Check::seen`](crate::Check::seen)
    /// searches.
    pub(super) fn transcript(&self) -> String {
        let line = self.input.line();
        format!("{} {line}\n{}", self.prompt, self.output.text)
    }
}
