//! Detects Secrets in a session or a challenge that is about to be shared. It looks at the Secret
//! objects, and also at the text of the inputs, which can contain Secrets that were never created.

use super::{Entry, Session};
use crate::store::{Kind, Object};
use crate::{Input, Terminal};

impl Session {
    /// Returns whether the challenge has a Secret. `source` is its YAML file. The parsed commands
    /// are searched as well as `source`, because YAML may have folded or escaped a command.
    #[must_use]
    pub fn challenge_has_secret(&self, source: &str) -> bool {
        let inputs = self.challenge.inputs().chain([Input::Run(source.into())]);
        mention_secret(inputs) || secrets(&self.start).next().is_some()
    }

    /// Returns whether one of the inputs writes a Secret.
    pub(crate) fn writes_secret(&self) -> bool {
        let inputs = self.entries().iter().map(|entry| entry.input.clone());
        mention_secret(inputs) || self.entries().iter().any(|entry| entry.adds_secret_data())
    }
}

impl Entry {
    /// Returns whether a Secret has data after it that none had before.
    fn adds_secret_data(&self) -> bool {
        secrets(&self.after).any(|new| secrets(&self.before).all(|old| old["data"] != new["data"]))
    }
}

fn secrets(terminal: &Terminal) -> impl Iterator<Item = &Object> {
    terminal.cluster.store.list(Kind::SECRET)
}

/// Returns whether inputs have the manifest of a Secret, or a command that can write one.
fn mention_secret(inputs: impl Iterator<Item = Input>) -> bool {
    let texts: Vec<_> = inputs
        .map(|input| match input {
            Input::Save { text, .. } => text,
            input => input.line().into(),
        })
        .collect();
    // A backslash continues a command, even in the next input.
    let text = texts.join("\n").replace("\\\n", "");
    text.lines().any(line_mentions_secret)
}

fn line_mentions_secret(line: &str) -> bool {
    let is_separator = |character: char| !character.is_ascii_alphanumeric();
    let has_any = |wanted: &[&str]| line.split(is_separator).any(|word| wanted.contains(&word));
    has_any(&["Secret", "secretGenerator"])
        || (has_any(&["secret", "secrets"]) && has_any(&["create", "patch", "edit"]))
}
