//! What is saved of a session, and under which key.

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::rc::Rc;
use tsunagu_protocol::{Drafts, INTRO, Permalink};

/// The start at which an author edits `docs/challenge.yaml`, and the prefix of their other
/// challenges.
pub(crate) const PREVIEW: &str = "preview";
/// The prefixes of the keys of work: the reader's own, and that which continues a link.
const OWN: &str = "work.";
const LINKED: &str = "link.";
/// The number of lines that the prompt recalls.
const HISTORY: usize = 200;

/// Everything that the reader has done in one challenge.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Work {
    /// The format of `steps`.
    pub(crate) version: u32,
    /// The inputs that the engine has completed, or nothing.
    pub(crate) steps: Rc<str>,
    /// The stage at which opening it had to be stopped, and which is left out from then on.
    pub(crate) stop_at: Option<usize>,
    pub(crate) drafts: Drafts,
    /// The lines that were run or replaced at the prompt, oldest first.
    pub(crate) history: Vec<Rc<str>>,
    /// The text at the prompt.
    pub(crate) line: String,
    /// Whether the reader has opened a hint or the solution, or asked `kubectl why`.
    pub(crate) used_hints: bool,
    pub(crate) source: Option<Source>,
    pub(crate) received: Option<Received>,
}

/// How to find a challenge again that has come in a link or a file.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Received {
    /// Its permalink.
    pub(crate) link: String,
    pub(crate) title: String,
}

/// An author's challenge file.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Source {
    /// The text in the editor.
    pub(crate) edited: Rc<str>,
    /// The text to which the steps belong.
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
    /// Reads what is stored under a key. Returns `None` if that is no work, or does not belong there.
    pub(crate) fn parse(key: &str, json: &str) -> Option<Work> {
        let work: Work = serde_json::from_str(json).ok()?;
        // An imported file must not pass off its own challenge as a built-in one.
        let is_in_place = work.source.is_none() || key.starts_with(&own_key(PREVIEW));
        (is_in_place && [OWN, LINKED].iter().any(|prefix| key.starts_with(prefix))).then_some(work)
    }

    pub(crate) fn to_json(&self) -> String {
        serde_json::to_string(self).expect("the keys of its maps are strings")
    }

    /// Puts a command at the prompt. What it replaces can be recalled.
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

/// What the properties of the playground select.
#[derive(Clone, Default)]
pub(crate) struct Target {
    /// The [`Permalink::start`].
    pub(crate) name: Rc<str>,
    /// The key of the work. Each link that brings anything with it has its own.
    pub(crate) key: Rc<str>,
    pub(crate) is_embedded: bool,
    /// The steps in the link.
    pub(crate) steps: Rc<str>,
}

impl Target {
    /// Without a challenge or a link, selects the `last` start that was open, or else the introduction.
    pub(crate) fn new(challenge: &str, link: Permalink<'_>, last: Option<String>) -> Target {
        let is_embedded = challenge.contains([':', '\n']);
        let name = match (challenge, link.start) {
            ("", "") => last.unwrap_or(INTRO.into()),
            _ if is_embedded => hash(challenge),
            ("", name) | (name, _) => name.into(),
        };
        // A link with another start belongs to another playground on the same page. A preview
        // exists only in this browser.
        let has_steps = name == link.start && !name.starts_with(PREVIEW);
        let link = Permalink {
            start: &name,
            steps: if has_steps { link.steps } else { "" },
        };
        let key = match link.steps.is_empty() && !name.starts_with(Permalink::PACKED) {
            true => own_key(&name),
            false => format!("{LINKED}{}", hash(&link.to_string())),
        };
        Target {
            name: link.start.into(),
            key: key.into(),
            is_embedded,
            steps: link.steps.into(),
        }
    }

    /// Returns the permalink that selects it.
    pub(crate) fn link(&self) -> String {
        let (start, steps) = (&*self.name, &*self.steps);
        Permalink { start, steps }.to_string()
    }

    /// Returns whether the challenge itself has come in the link.
    pub(crate) fn is_shared(&self) -> bool {
        self.name.starts_with(Permalink::PACKED)
    }

    pub(crate) fn is_own(&self) -> bool {
        *self.key == own_key(&self.name)
    }
}

/// Returns the key of the reader's own work at a start.
pub(crate) fn own_key(name: &str) -> String {
    format!("{OWN}{name}")
}

/// With a mere checksum, a link could be made to have the key of another one.
pub(crate) fn hash(text: &str) -> String {
    Sha256::digest(text)[..12]
        .iter()
        .map(|it| format!("{it:02x}"))
        .collect()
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
