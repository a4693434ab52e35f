//! What is saved of a session, and under which key.

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::rc::Rc;
use tsunagu_protocol::{Drafts, INTRO, Permalink};

/// The name of the challenge in which a reader writes a challenge of their own, starting from the
/// template `docs/challenge.yaml`. The names of the other challenges that they write have this
/// prefix.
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
    /// The [`FORMAT_VERSION`](tsunagu_protocol::FORMAT_VERSION) with which `steps` was encoded.
    pub(crate) version: u32,
    /// The encoded inputs that the engine has completed. Empty if there are none.
    pub(crate) steps: Rc<str>,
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

/// What is needed to reopen a challenge that the reader has received in a link or a file.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Received {
    /// Its permalink.
    pub(crate) link: String,
    pub(crate) title: String,
}

/// The file of a challenge that the reader is writing.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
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
    /// Parses the JSON that is stored under `key`. Returns `None` if it is not a `Work`, or is not
    /// allowed under that key.
    pub(crate) fn parse(key: &str, json: &str) -> Option<Work> {
        let work: Work = serde_json::from_str(json).ok()?;
        // An imported file must not pass off its own challenge as a built-in one.
        let is_in_place = work.source.is_none() || key.starts_with(&own_key(PREVIEW));
        (is_in_place && [OWN, LINKED].iter().any(|prefix| key.starts_with(prefix))).then_some(work)
    }

    pub(crate) fn to_json(&self) -> String {
        serde_json::to_string(self).expect("the keys of its maps are strings")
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

/// Identifies the challenge to open, and where the reader's work on it is saved. It is derived from
/// the `challenge` and `state` properties of the playground.
#[derive(Clone, Default)]
pub(crate) struct Target {
    /// Identifies the challenge, in the form of a [`Permalink::start`]. For a built-in challenge,
    /// this is its name.
    pub(crate) name: Rc<str>,
    /// The storage key of the work. Each link that carries inputs or a challenge file has its own
    /// key.
    pub(crate) key: Rc<str>,
    pub(crate) is_embedded: bool,
    /// The encoded inputs in the link.
    pub(crate) steps: Rc<str>,
}

impl Target {
    /// Creates the target. Without a challenge or a link, it selects `last`, the challenge that was
    /// open last, or else the introduction.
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

    /// Returns whether the link contains the compressed challenge file, rather than only a name.
    pub(crate) fn is_shared(&self) -> bool {
        self.name.starts_with(Permalink::PACKED)
    }

    pub(crate) fn is_own(&self) -> bool {
        *self.key == own_key(&self.name)
    }
}

/// Returns the storage key of the reader's own work on the challenge `name`. Work that continues
/// from a link with inputs or a challenge file is stored under another key.
pub(crate) fn own_key(name: &str) -> String {
    format!("{OWN}{name}")
}

/// Returns a truncated SHA-256 in hexadecimal. With a mere checksum, a link could be crafted to
/// have the storage key of another link.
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
