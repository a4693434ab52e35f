//! What is saved of a session.

use serde::{Deserialize, Serialize};
use std::rc::Rc;
use tsunagu_protocol::{Draft, Drafts, Steps};

/// The version of the JSON of a [`Work`]. A change of its meaning needs a new one. A new field does
/// not, because a [guarded](Work::is_guarded) release leaves a record with an unknown field alone.
const VERSION: u32 = 5;
/// The number of lines that the prompt recalls.
const HISTORY: usize = 200;

/// Everything that the reader has done in one challenge.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Work {
    /// The [`VERSION`] with which it was stored.
    pub(crate) version: u32,
    /// Whether the release that stored it checks what it overwrites. The first releases did not, and
    /// they drop this field.
    pub(crate) is_guarded: bool,
    /// The encoded inputs that the engine has completed. Empty if there are none.
    pub(crate) steps: Rc<str>,
    /// The digest of the result that the reader last saw. Empty if it is unknown.
    pub(crate) digest: Rc<str>,
    /// The [stage](tsunagu_protocol::Reply::Stage) at which opening this work had to be stopped.
    /// Later replays stop before that stage.
    pub(crate) stop_at: Option<usize>,
    pub(crate) drafts: Drafts,
    /// The prompt's history, oldest first. Besides the lines that the reader has run, it has any
    /// unfinished line that was overwritten by [`Work::fill_line`], so that the reader can recall
    /// it.
    pub(crate) history: Vec<Rc<str>>,
    /// The text at the prompt.
    pub(crate) line: String,
    /// Whether the reader has opened a hint or the solution, or asked `kubectl why`.
    pub(crate) used_hints: bool,
    pub(crate) source: Option<Source>,
    pub(crate) received: Option<Received>,
}

/// What is needed to reopen work that started from a link or a challenge file.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Received {
    /// Its permalink.
    pub(crate) link: String,
    pub(crate) title: String,
}

/// The file of a challenge that the reader is writing.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Source {
    /// The text in the editor.
    pub(crate) edited: Rc<str>,
    /// The text from which the running challenge was started. The saved inputs belong to this text,
    /// which lacks any later edits in the editor.
    pub(crate) previewed: Rc<str>,
    pub(crate) title: String,
}

impl Source {
    pub(crate) fn new(text: &Rc<str>) -> Source {
        Source {
            edited: text.clone(),
            previewed: text.clone(),
            title: String::new(),
        }
    }
}

impl Work {
    /// Returns `None` if the JSON is not a `Work`, or its steps cannot be decoded.
    pub(crate) fn parse(json: &str) -> Option<Work> {
        let mut work: Work = serde_json::from_str(json).ok()?;
        if !work.steps.is_empty() && Steps::decode(&work.steps)?.inputs.is_empty() {
            work.steps = Rc::default();
        }
        Some(work)
    }

    /// Returns the work as this release stores it.
    pub(crate) fn in_current_version(&self) -> Work {
        Work {
            version: VERSION,
            is_guarded: true,
            ..self.clone()
        }
    }

    /// Returns whether a later release has stored it.
    pub(crate) fn is_newer(&self) -> bool {
        self.version > VERSION
    }

    /// Returns whether the reader has run, typed or written nothing.
    pub(crate) fn is_empty(&self) -> bool {
        self.steps.is_empty()
            && self.drafts.values().all(|draft| draft.text.is_empty())
            && self.history.is_empty()
            && self.line.trim().is_empty()
            && self.source.is_none()
    }

    /// Returns whether the engine shows the same for both.
    pub(crate) fn has_same_session(&self, other: &Work) -> bool {
        let texts = |work: &Work| {
            let source = work.source.as_ref();
            source.map(|it| (it.edited.clone(), it.previewed.clone()))
        };
        self.steps == other.steps && self.drafts == other.drafts && texts(self) == texts(other)
    }

    /// Returns whether the reader has run and typed the same in both.
    pub(crate) fn has_same_input(&self, other: &Work) -> bool {
        self.has_same_session(other) && self.history == other.history && self.line == other.line
    }

    /// Returns whether this work, which has replaced `earlier` in the storage, was based on it.
    pub(crate) fn continues(&self, earlier: &Work) -> bool {
        // Even a guarded release can miss a write that another tab makes at the same instant.
        let knows_command = (earlier.history.last()).is_none_or(|it| self.history.contains(it));
        knows_command && (self.is_guarded || !earlier.is_guarded || self.includes(earlier))
    }

    /// Returns whether it has all the inputs and texts of `other`.
    pub(crate) fn includes(&self, other: &Work) -> bool {
        let inputs = |work: &Work| Steps::decode(&work.steps).map_or(Vec::new(), |it| it.inputs);
        let has_draft = |(name, draft): (&String, &Draft)| {
            let own = self.drafts.get(name);
            own.is_some_and(|own| own.text == draft.text)
        };
        let mut lines = self.history.iter().map(|line| &**line).chain([&*self.line]);
        inputs(self).starts_with(&inputs(other))
            && other.drafts.iter().all(has_draft)
            && other.history.iter().all(|line| self.history.contains(line))
            && self.source.as_ref().map(|it| &it.edited)
                == other.source.as_ref().map(|it| &it.edited)
            && lines.any(|line| line.starts_with(&other.line))
    }

    /// Puts a command at the prompt. The text that it replaces goes into the history, unless the
    /// command starts with that text.
    pub(crate) fn fill_line(&mut self, line: String) {
        let old = std::mem::replace(&mut self.line, line);
        if !self.line.starts_with(&old) {
            self.remember(&old);
        }
    }

    pub(crate) fn remember(&mut self, line: &str) {
        if !line.trim().is_empty() && line.len() <= tsunagu_protocol::FILE_BYTES {
            let history = &mut self.history;
            history.retain(|it| **it != *line);
            history.push(line.into());
            history.drain(..history.len().saturating_sub(HISTORY));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_that_a_click_replaces_can_be_recalled() {
        let mut work = Work::default();
        for line in ["k get p", "k get pods ", "help"] {
            work.fill_line(line.into());
        }
        assert_eq!(work.history, ["k get pods ".into()]);
    }
}
