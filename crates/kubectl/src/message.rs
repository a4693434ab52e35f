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

pub use kind::{Fault, FilterReason, MessageKind};
pub use scheduler::{reason_phrases, reasons, rules_out_storage};

use crate::phrases::Phrases;
use crate::redact::redact;
use patterns::{EVENT_REASONS, FAULTS, MESSAGES};
use std::sync::LazyLock;

/// A driver error without any prefix.
const RPC_ERROR: &str = "rpc error: code = {_} desc = {error}";

/// Returns the longest literal in a pattern. A text that does not contain it cannot match.
fn longest_literal(pattern: &'static str) -> &'static str {
    let literal = pattern
        .split('{')
        .map(|part| part.split_once('}').map_or(part, |(_, literal)| literal));
    literal
        .max_by_key(|literal| literal.len())
        .unwrap_or_default()
}

static MESSAGE_INDEX: LazyLock<Phrases> = LazyLock::new(|| {
    Phrases::new(
        MESSAGES
            .iter()
            .map(|pattern| longest_literal(pattern.pattern)),
    )
});
static FAULT_INDEX: LazyLock<Phrases> = LazyLock::new(|| {
    Phrases::new(
        FAULTS
            .iter()
            .map(|pattern| longest_literal(pattern.pattern)),
    )
});

/// A parsed message: its meaning and the names that it mentions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    /// The meaning of the message.
    pub kind: MessageKind,
    /// The reason, if the message reports a failure.
    pub fault: Fault,
    /// The text, on one line.
    pub text: String,
    /// The values of the placeholders, by name.
    captures: Vec<(&'static str, String)>,
}

impl Message {
    /// Parses a message. All free text in a diagnostic or a share link passes through here, so
    /// credentials are redacted first.
    pub fn parse(text: &str) -> Message {
        // Logs escape quotation marks with a backslash.
        let plain = if text.contains('\\') {
            text.replace("\\\"", "\"").replace("\\n", " ")
        } else {
            text.into()
        };
        let text = redact(&plain.split_ascii_whitespace().collect::<Vec<_>>().join(" "));
        let (messages, errors) = (MESSAGE_INDEX.matches(&text), FAULT_INDEX.matches(&text));
        if messages.is_empty() && errors.is_empty() {
            return Message {
                text,
                ..Message::default()
            };
        }
        let lowercase = text.to_ascii_lowercase();
        let known = messages.into_iter().find_map(|index| {
            MESSAGES.get(index).and_then(|pattern| {
                Some((
                    pattern.kind,
                    match_pattern(pattern.pattern, &lowercase, &text)?,
                ))
            })
        });
        let (kind, mut captures) = known.unwrap_or_default();
        let fault = errors.into_iter().find_map(|index| {
            FAULTS.get(index).and_then(|pattern| {
                Some((
                    pattern.kind,
                    match_pattern(pattern.pattern, &lowercase, &text)?,
                ))
            })
        });
        let (fault, fault_captures) = fault.unwrap_or_default();
        captures.extend(fault_captures);
        Message {
            kind,
            fault,
            text,
            captures,
        }
    }

    /// Parses the message of an event. If it is only a driver error, as in external-provisioner 6.0
    /// and later, the event's reason shows what failed.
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

    /// Returns the value of a placeholder, unless it is empty.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.captures
            .iter()
            .find(|(known, value)| *known == name && !value.is_empty())
            .map(|(_, value)| value.as_str())
    }

    /// Returns the pods that a Multi-Attach error names, without the namespace prefix that logs
    /// add.
    pub fn pods(&self) -> Vec<&str> {
        let tokens = self
            .get("pods")
            .unwrap_or_default()
            .split([',', ' ', '|', '`']);
        tokens
            .take_while(|word| *word != "and")
            .filter_map(|name| name.rsplit('/').next())
            .filter(|name| !name.is_empty())
            .collect()
    }

    /// Returns the kind and name of the Secret or ConfigMap that a pod is missing.
    pub fn missing_object(&self) -> Option<(&'static str, &str)> {
        let missing = self.kind == MessageKind::ConfigMissing
            || self.kind == MessageKind::MountFailed
                && matches!(self.fault, Fault::Secret | Fault::ConfigMap);
        let name = ["secret", "configmap", "name"]
            .iter()
            .find_map(|key| self.get(key))
            .filter(|_| missing)?;
        Some((
            if self.text.to_ascii_lowercase().contains("configmap") {
                "ConfigMap"
            } else {
                "Secret"
            },
            name,
        ))
    }

    /// The text that replaces free text in a reformatted message.
    pub const OMITTED: &str = "(details omitted)";

    /// Rebuilds the message from its pattern. `fill` receives the name and value of each
    /// placeholder. Of an error, only the text that identifies its [`Fault`] is kept.
    pub fn reformat(&self, fill: &dyn Fn(&str, &str) -> String) -> Option<String> {
        let lowercase = self.text.to_ascii_lowercase();
        let render = |pattern: &'static str, error: &str| {
            let captures = match_pattern(pattern, &lowercase, &self.text)?;
            let original_case = |literal: &str| {
                lowercase
                    .find(literal)
                    .map_or("", |index| &self.text[index..index + literal.len()])
            };
            let mut parts = pattern.split('{');
            let mut text = original_case(parts.next()?).to_owned();
            for (part, (name, value)) in parts.zip(captures) {
                text += &match name {
                    "_" if value.trim().is_empty() => value,
                    "_" => " … ".into(),
                    "error" => format!(" : {error} {}", Message::OMITTED),
                    _ => fill(name, &value),
                };
                text += original_case(part.split_once('}')?.1);
            }
            Some(text.split_ascii_whitespace().collect::<Vec<_>>().join(" "))
        };
        let fault = FAULTS
            .iter()
            .filter(|pattern| pattern.kind == self.fault)
            .find_map(|pattern| render(pattern.pattern, ""));
        let fault = fault.unwrap_or_default();
        let patterns = MESSAGES
            .iter()
            .filter(|pattern| pattern.kind == self.kind)
            .map(|pattern| pattern.pattern);
        let rpc_pattern = EVENT_REASONS
            .iter()
            .any(|reason| reason.kind == self.kind)
            .then_some(RPC_ERROR);
        patterns
            .chain(rpc_pattern)
            .find_map(|pattern| render(pattern, &fault))
    }

    /// Returns whether the error is too short to be complete.
    pub fn is_truncated(&self) -> bool {
        let error = self.error();
        self.fault == Fault::Other && (error.len() < 12 || error.starts_with("rpc error"))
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

/// Returns the description in `rpc error: code = … desc = …`. Any other error is returned
/// unchanged.
pub(crate) fn rpc_description(error: &str) -> &str {
    error
        .rsplit_once("desc = ")
        .map_or(error, |(_, inner)| inner)
}

/// Matches a text against a pattern, and returns the values of the placeholders.
fn match_pattern(
    pattern: &'static str,
    lowercase: &str,
    text: &str,
) -> Option<Vec<(&'static str, String)>> {
    let mut captures = Vec::new();
    let mut rest = pattern;
    let mut offset = 0;
    // The next placeholder to capture, and its start offset.
    let mut pending: Option<(&'static str, usize)> = None;
    loop {
        let (literal, name, remainder) = match rest.split_once('{') {
            Some((literal, more)) => {
                let (name, remainder) = more.split_once('}')?;
                (literal, Some(name), remainder)
            }
            None => (rest, None, ""),
        };
        if !literal.is_empty() {
            let found = offset + lowercase.get(offset..)?.find(literal)?;
            if let Some((name, begin)) = pending.take() {
                // A quoted name ends at the first quotation mark.
                if literal.starts_with('"') && text[begin..found].contains('"') {
                    return None;
                }
                // A space in a quoted name comes from line wrapping.
                let value = &text[begin..found];
                captures.push((
                    name,
                    if literal.starts_with('"') && name != "_" {
                        value.replace(' ', "")
                    } else {
                        value.into()
                    },
                ));
            }
            offset = found + literal.len();
        }
        match name {
            Some(name) => pending = Some((name, offset)),
            None => break,
        }
        rest = remainder;
        if rest.is_empty() {
            break;
        }
    }
    if let Some((name, begin)) = pending {
        captures.push((name, text[begin..].to_owned()));
    }
    Some(captures)
}
