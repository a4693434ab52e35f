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

pub use kind::{Fault, Reason, What};
pub use scheduler::{reason_phrases, reasons, rules_out_storage};

use crate::phrases::Phrases;
use crate::redact::redact;
use patterns::{EVENT_REASONS, FAULTS, MESSAGES};
use std::sync::LazyLock;

/// A driver error without any prefix.
const RPC_ERROR: &str = "rpc error: code = {_} desc = {error}";

/// Returns the longest literal in a pattern. A text that does not contain it cannot match.
fn longest(form: &'static str) -> &'static str {
    let words = form.split('{').map(|part| part.split_once('}').map_or(part, |(_, words)| words));
    words.max_by_key(|words| words.len()).unwrap_or_default()
}

static KNOWN: LazyLock<Phrases> =
    LazyLock::new(|| Phrases::new(MESSAGES.iter().map(|form| longest(form.form))));
static ERRORS: LazyLock<Phrases> =
    LazyLock::new(|| Phrases::new(FAULTS.iter().map(|form| longest(form.form))));

/// A parsed message: its meaning and the names that it mentions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    /// The meaning of the message.
    pub what: What,
    /// The reason, if the message reports a failure.
    pub fault: Fault,
    /// The text, on one line.
    pub text: String,
    /// The values of the placeholders, by name.
    filled: Vec<(&'static str, String)>,
}

impl Message {
    /// Parses a message. All free text in a diagnostic or a share link passes through here, so
    /// credentials are redacted first.
    pub fn read(text: &str) -> Message {
        // Logs escape quotation marks with a backslash.
        let plain =
            if text.contains('\\') { text.replace("\\\"", "\"").replace("\\n", " ") } else { text.into() };
        let text = redact(&plain.split_ascii_whitespace().collect::<Vec<_>>().join(" "));
        let (messages, errors) = (KNOWN.of(&text), ERRORS.of(&text));
        if messages.is_empty() && errors.is_empty() {
            return Message { text, ..Message::default() };
        }
        let small = text.to_ascii_lowercase();
        let known = messages.into_iter().find_map(|at| {
            MESSAGES.get(at).and_then(|form| Some((form.what, fit(form.form, &small, &text)?)))
        });
        let (what, mut filled) = known.unwrap_or_default();
        let fault = errors
            .into_iter()
            .find_map(|at| FAULTS.get(at).and_then(|form| Some((form.what, fit(form.form, &small, &text)?))));
        let (fault, more) = fault.unwrap_or_default();
        filled.extend(more);
        Message { what, fault, text, filled }
    }

    /// Parses the message of an event. If it is only a driver error, as in external-provisioner 6.0
    /// and later, the event's reason shows what failed.
    pub(crate) fn of_event(reason: &str, text: &str) -> Message {
        let mut message = Message::read(text);
        if message.what == What::Other
            && let Some(known) = EVENT_REASONS.iter().find(|known| known.form.eq_ignore_ascii_case(reason))
            && let Some(filled) = fit(RPC_ERROR, &message.text.to_ascii_lowercase(), &message.text)
        {
            message.what = known.what;
            message.filled.extend(filled);
        }
        message
    }

    /// Returns the value of a placeholder, unless it is empty.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.filled
            .iter()
            .find(|(known, value)| *known == name && !value.is_empty())
            .map(|(_, value)| value.as_str())
    }

    /// Returns the pods that a Multi-Attach error names, without the namespace prefix that logs
    /// add.
    pub fn pods(&self) -> Vec<&str> {
        let words = self.get("pods").unwrap_or_default().split([',', ' ', '|', '`']);
        words
            .take_while(|word| *word != "and")
            .filter_map(|name| name.rsplit('/').next())
            .filter(|name| !name.is_empty())
            .collect()
    }

    /// Returns the kind and name of the Secret or ConfigMap that a pod is missing.
    pub fn missing_object(&self) -> Option<(&'static str, &str)> {
        let missing = self.what == What::ConfigMissing
            || self.what == What::MountFailed && matches!(self.fault, Fault::Secret | Fault::ConfigMap);
        let name =
            ["secret", "configmap", "name"].iter().find_map(|place| self.get(place)).filter(|_| missing)?;
        Some((
            if self.text.to_ascii_lowercase().contains("configmap") { "ConfigMap" } else { "Secret" },
            name,
        ))
    }

    /// The text that replaces free text in a reformatted message.
    pub const LEFT_OUT: &str = "(details left out)";

    /// Rebuilds the message from its pattern. `fill` receives the name and value of each
    /// placeholder. Of an error, only the text that identifies its [`Fault`] is kept.
    pub fn restated(&self, fill: &dyn Fn(&str, &str) -> String) -> Option<String> {
        let small = self.text.to_ascii_lowercase();
        let restate = |form: &'static str, error: &str| {
            let filled = fit(form, &small, &self.text)?;
            let spelled = |words: &str| small.find(words).map_or("", |at| &self.text[at..at + words.len()]);
            let mut parts = form.split('{');
            let mut text = spelled(parts.next()?).to_owned();
            for (part, (name, value)) in parts.zip(filled) {
                text += &match name {
                    "_" if value.trim().is_empty() => value,
                    "_" => " … ".into(),
                    "error" => format!(" : {error} {}", Message::LEFT_OUT),
                    _ => fill(name, &value),
                };
                text += spelled(part.split_once('}')?.1);
            }
            Some(text.split_ascii_whitespace().collect::<Vec<_>>().join(" "))
        };
        let fault =
            FAULTS.iter().filter(|form| form.what == self.fault).find_map(|form| restate(form.form, ""));
        let fault = fault.unwrap_or_default();
        let own = MESSAGES.iter().filter(|form| form.what == self.what).map(|form| form.form);
        let bare = EVENT_REASONS.iter().any(|reason| reason.what == self.what).then_some(RPC_ERROR);
        own.chain(bare).find_map(|form| restate(form, &fault))
    }

    /// Returns whether the error is too short to be complete.
    pub fn cut_off(&self) -> bool {
        let error = self.error();
        self.fault == Fault::Other && (error.len() < 12 || error.starts_with("rpc error"))
    }

    /// Returns the underlying error, without the text that wraps it.
    pub fn error(&self) -> &str {
        let error = self
            .filled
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
    error.rsplit_once("desc = ").map_or(error, |(_, inner)| inner)
}

/// Matches a text against a pattern, and returns the values of the placeholders.
fn fit(form: &'static str, small: &str, text: &str) -> Option<Vec<(&'static str, String)>> {
    let mut filled = Vec::new();
    let mut rest = form;
    let mut at = 0;
    // The next placeholder to capture, and its start offset.
    let mut open: Option<(&'static str, usize)> = None;
    loop {
        let (words, name, behind) = match rest.split_once('{') {
            Some((words, more)) => {
                let (name, behind) = more.split_once('}')?;
                (words, Some(name), behind)
            }
            None => (rest, None, ""),
        };
        if !words.is_empty() {
            let found = at + small.get(at..)?.find(words)?;
            if let Some((name, begin)) = open.take() {
                // A quoted name ends at the first quotation mark.
                if words.starts_with('"') && text[begin..found].contains('"') {
                    return None;
                }
                // A space in a quoted name comes from line wrapping.
                let value = &text[begin..found];
                filled.push((
                    name,
                    if words.starts_with('"') && name != "_" { value.replace(' ', "") } else { value.into() },
                ));
            }
            at = found + words.len();
        }
        match name {
            Some(name) => open = Some((name, at)),
            None => break,
        }
        rest = behind;
        if rest.is_empty() {
            break;
        }
    }
    if let Some((name, begin)) = open {
        filled.push((name, text[begin..].to_owned()));
    }
    Some(filled)
}
