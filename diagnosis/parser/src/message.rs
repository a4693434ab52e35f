//! Parses the messages of Kubernetes components, in the wording of every version that is still in
//! use.
//!
//! A message is recognized by its pattern: literal text with `{name}` placeholders. Matching is
//! case-insensitive, because the capitalization of several messages has changed over time.

#[cfg(test)]
mod docs;
mod kind;
mod patterns;
mod scheduler;
#[cfg(test)]
mod tests;
pub(crate) mod vocabulary;

pub use kind::{Fault, FilterReason, MessageKind};
pub use scheduler::{ReportedReason, reasons, rules_out_storage};

use crate::phrases::Phrases;
use crate::redact::redact;
use patterns::{EVENT_REASONS, FAULTS, MESSAGES, Pattern};
use std::sync::LazyLock;

/// A driver error without any prefix.
const RPC_ERROR: &str = "rpc error: code = {_} desc = {error}";

/// An unclassified error with fewer bytes than this is assumed to be truncated.
const MIN_ERROR_LEN: usize = 12;

/// Returns the text between the placeholders of a pattern.
fn literals(pattern: &str) -> impl Iterator<Item = &str> {
    let parts = pattern.split('{');
    parts.map(|part| part.split_once('}').map_or(part, |(_, literal)| literal))
}

/// Returns the longest literal in a pattern. A text that does not contain it cannot match.
fn longest_literal(pattern: &str) -> &str {
    literals(pattern)
        .max_by_key(|literal| literal.len())
        .unwrap_or_default()
}

/// Builds an index that finds the patterns that a text may match.
fn build_index<T>(patterns: &[Pattern<T>]) -> Phrases {
    Phrases::new(patterns.iter().map(|row| longest_literal(row.pattern)))
}

static MESSAGE_INDEX: LazyLock<Phrases> = LazyLock::new(|| build_index(MESSAGES));
static FAULT_INDEX: LazyLock<Phrases> = LazyLock::new(|| build_index(FAULTS));

/// The values of a pattern's placeholders, by name.
type Captures = Vec<(&'static str, String)>;

/// A parsed message: its meaning and the names that it mentions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    /// The meaning of the message.
    pub kind: MessageKind,
    /// The reason, if the message reports a failure.
    pub fault: Fault,
    /// The text, on one line.
    pub text: String,
    captures: Captures,
}

impl Message {
    /// Parses a message. All free text in a diagnostic passes through here, so credentials are
    /// redacted first.
    pub fn parse(text: &str) -> Message {
        // Redact before unescaping too. Afterwards, a `\"` inside a quoted credential looks like
        // the closing quotation mark, and the rest of the credential would be left in the text.
        let text = if text.contains('\\') {
            redact(&normalize(&redact(text)))
        } else {
            redact(&normalize(text))
        };
        let (kind, mut captures) = classify(MESSAGES, &MESSAGE_INDEX, &text).unwrap_or_default();
        let (fault, fault_captures) = classify(FAULTS, &FAULT_INDEX, &text).unwrap_or_default();
        captures.extend(fault_captures);
        Message {
            kind,
            fault,
            text,
            captures,
        }
    }

    /// Returns whether `text` is a known kind of message. This is much cheaper than parsing it.
    pub(crate) fn is_known(text: &str) -> bool {
        classify(MESSAGES, &MESSAGE_INDEX, &normalize(text)).is_some()
    }

    /// Parses the message of an event. Since external-provisioner 6.0, a message can consist of the
    /// driver's error alone. The kind of such a message is derived from the event's `reason`.
    pub(crate) fn from_event(reason: &str, text: &str) -> Message {
        let mut message = Message::parse(text);
        if message.kind == MessageKind::Other
            && let Some(known) = EVENT_REASONS
                .iter()
                .find(|known| known.pattern.eq_ignore_ascii_case(reason))
            && let Some(captures) =
                match_pattern(RPC_ERROR, &message.text.to_ascii_lowercase(), &message.text)
        {
            message.kind = known.kind;
            message.captures.extend(captures);
        }
        message
    }

    /// Returns whether the scheduler gives this reason for ruling out a node.
    pub fn reports(&self, reason: FilterReason) -> bool {
        reasons(&self.text).iter().any(|given| given.kind == reason)
    }

    /// Returns the value of a placeholder, unless it is empty.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.captures
            .iter()
            .find(|(known, value)| *known == name && !value.is_empty())
            .map(|(_, value)| value.as_str())
    }

    /// Returns the node that Karpenter's `Nominated` event names. Returns `None` if the event names
    /// only a NodeClaim or Machine, whose node is still being launched.
    pub fn nominated_node(&self) -> Option<&str> {
        let (_, targets) = self.text.split_once("should schedule on")?;
        let mut words = targets
            .split([' ', ',', ':'])
            .filter(|word| !matches!(*word, "" | "node"));
        let bare_name = words.clone().next().filter(|word| !word.contains('/'));
        bare_name.or_else(|| words.find_map(|word| word.strip_prefix("node/")))
    }

    /// Returns whether both messages report the same failure, whatever text precedes it.
    pub(crate) fn has_same_error(&self, other: &Message) -> bool {
        self.kind == other.kind && self.get("error").is_some() && self.captures == other.captures
    }

    /// Returns the names of the pods listed in a Multi-Attach error, without the `namespace/`
    /// prefix that they have in logs.
    pub fn pods(&self) -> Vec<&str> {
        // `|` and `` ` `` come from messages that were pasted in Markdown.
        let tokens = self
            .get("pods")
            .unwrap_or_default()
            .split([',', ' ', '|', '`']);
        // The list may end in "and N pod(s) in different namespaces".
        tokens
            .take_while(|word| *word != "and")
            .filter_map(|name| name.rsplit('/').next())
            .filter(|name| !name.is_empty())
            .collect()
    }

    /// Returns the kind and name of the Secret or ConfigMap that a pod is missing. If the message
    /// contains only a missing key, returns that key instead of the name.
    pub fn missing_object(&self) -> Option<(&'static str, &str)> {
        let is_missing = match self.kind {
            MessageKind::ConfigMissing => true,
            MessageKind::MountFailed => matches!(self.fault, Fault::Secret | Fault::ConfigMap),
            _ => false,
        };
        if !is_missing {
            return None;
        }
        let name = ["secret", "configmap", "name"]
            .iter()
            .find_map(|key| self.get(key))?;
        // A placeholder at the end of a pattern also captures any further columns of a pasted
        // table row, so keep only the first word.
        let name = name.split(' ').next()?;
        let is_config_map = self.text.to_ascii_lowercase().contains("configmap");
        let kind = if is_config_map { "ConfigMap" } else { "Secret" };
        Some((kind, name))
    }

    /// Returns the kind of a Secret or ConfigMap that exists, and the key that is missing from it.
    #[must_use]
    pub fn missing_key(&self) -> Option<(&'static str, &str)> {
        self.missing_object()
            .filter(|_| self.text.contains("references non-existent"))
    }

    /// Returns whether the error appears to be cut off: it is very short, or it is a gRPC error
    /// that ends before its description.
    pub fn is_truncated(&self) -> bool {
        let error = self.error();
        self.fault == Fault::Other
            && (error.len() < MIN_ERROR_LEN || error.starts_with("rpc error"))
    }

    /// Returns the gRPC status code of the error, such as `Internal`.
    pub fn grpc_code(&self) -> Option<&str> {
        let (_, rest) = self.text.split_once("rpc error: code = ")?;
        rest.split(' ').next()
    }

    /// Returns the underlying error, without the text that wraps it.
    pub fn error(&self) -> &str {
        let error = self
            .captures
            .iter()
            .find(|(name, _)| *name == "error")
            .map_or(self.text.as_str(), |(_, error)| error);
        let error = error.trim_start_matches([' ', ':', '"', ',']);
        rpc_description(error).trim()
    }
}

/// The words that precede the quoted name of an object in a message, in lowercase.
const NAME_LABELS: [&str; 4] = [
    "for volume ",
    "persistentvolumeclaim ",
    "storageclass.storage.k8s.io ",
    "with storageclass ",
];

/// Collapses whitespace, and restores the quotation marks that were escaped or replaced.
fn normalize(text: &str) -> String {
    let text = if text.contains('\\') {
        let text = text.replace("\\n\"", "\"").replace("\\\"", "\"");
        collapse_whitespace(&text.replace("\\n", " "))
    } else {
        collapse_whitespace(text)
    };
    restore_double_quotes(&text).unwrap_or(text)
}

/// Restores the double quotation marks in the first clause of a message, if it is recognized only
/// with them. Some tools convert them to single ones, and people mask a name together with them.
fn restore_double_quotes(text: &str) -> Option<String> {
    let (clause, rest) = text.split_at(text.find(": ").unwrap_or(text.len()));
    if clause.contains('"') {
        return None;
    }
    let restored = if clause.contains('\'') {
        clause.replace('\'', "\"") + rest
    } else {
        let lowercase = text.to_ascii_lowercase();
        let name_start = |label: &&str| Some(lowercase.find(label)? + label.len());
        let (before, after) = text.split_at(NAME_LABELS.iter().find_map(name_start)?);
        let (name, after) = after.split_once(' ')?;
        format!("{before}\"{name}\" {after}")
    };
    let is_known = |text: &str| classify(MESSAGES, &MESSAGE_INDEX, text).is_some();
    (is_known(&restored) && !is_known(text)).then_some(restored)
}

/// Returns the description in `rpc error: code = … desc = …`. Any other error is returned
/// unchanged.
pub(crate) fn rpc_description(error: &str) -> &str {
    error
        .rsplit_once("desc = ")
        .map_or(error, |(_, inner)| inner)
}

fn collapse_whitespace(text: &str) -> String {
    text.split_ascii_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the meaning and captures of the first of `patterns` that matches `text`.
fn classify<T: Copy>(
    patterns: &[Pattern<T>],
    index: &Phrases,
    text: &str,
) -> Option<(T, Captures)> {
    let candidates = index.matches(text);
    if candidates.is_empty() {
        return None;
    }
    let lowercase = text.to_ascii_lowercase();
    candidates.into_iter().find_map(|candidate| {
        let row = &patterns[candidate];
        Some((row.kind, match_pattern(row.pattern, &lowercase, text)?))
    })
}

/// Matches `text` against a pattern. `lowercase` must be `text` in ASCII lowercase.
fn match_pattern(pattern: &'static str, lowercase: &str, text: &str) -> Option<Captures> {
    let mut parts = pattern.split('{');
    let prefix = parts.next()?;
    let mut offset = lowercase.find(prefix)? + prefix.len();

    let mut captures = Vec::new();
    for part in parts {
        let (name, literal) = part.split_once('}')?;
        // A placeholder at the end of the pattern takes the rest of the text.
        let end = if literal.is_empty() {
            text.len()
        } else {
            offset + lowercase[offset..].find(literal)?
        };
        let value = &text[offset..end];
        let is_quoted = literal.starts_with('"');
        // A quoted name ends at the first quotation mark.
        if is_quoted && value.contains('"') {
            return None;
        }
        // A space in a quoted name comes from line wrapping.
        let value = if is_quoted && name != "_" {
            value.replace(' ', "")
        } else {
            value.into()
        };
        captures.push((name, value));
        offset = end + literal.len();
    }
    Some(captures)
}
