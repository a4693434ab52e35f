//! What the components of Kubernetes say, in the words of all versions that people still run.
//!
//! A message is known by its form: the fixed words, with `{name}` where something is filled in.
//! Letters are compared without regard to case, for several changed it over time.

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

/// A driver's error with nothing around it.
const RPC_ERROR: &str = "rpc error: code = {_} desc = {error}";

/// The longest fixed words of each form: a text without them need not be compared.
fn longest(form: &'static str) -> &'static str {
    let words = form.split('{').map(|part| part.split_once('}').map_or(part, |(_, words)| words));
    words.max_by_key(|words| words.len()).unwrap_or_default()
}

static KNOWN: LazyLock<Phrases> =
    LazyLock::new(|| Phrases::new(MESSAGES.iter().map(|form| longest(form.form))));
static ERRORS: LazyLock<Phrases> =
    LazyLock::new(|| Phrases::new(FAULTS.iter().map(|form| longest(form.form))));

/// A message: what it says, and with which names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    /// What it says.
    pub what: What,
    /// Why, when it tells of a failure.
    pub fault: Fault,
    /// Its text, in one line.
    pub text: String,
    /// What was filled in, by name.
    filled: Vec<(&'static str, String)>,
}

impl Message {
    /// Parses a message. All free text in an answer or a share link comes through here, so credentials
    /// are redacted first.
    pub fn read(text: &str) -> Message {
        // Logs write quotation marks inside a text with a backslash.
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

    /// Reads that of an event. Where it is only a driver's error, as from external-provisioner 6.0 on,
    /// the event's reason tells what failed.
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

    /// What was filled in under this name.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.filled
            .iter()
            .find(|(known, value)| *known == name && !value.is_empty())
            .map(|(_, value)| value.as_str())
    }

    /// The pods that a Multi-Attach error names. Logs write the namespace in front.
    pub fn pods(&self) -> Vec<&str> {
        let words = self.get("pods").unwrap_or_default().split([',', ' ', '|', '`']);
        words
            .take_while(|word| *word != "and")
            .filter_map(|name| name.rsplit('/').next())
            .filter(|name| !name.is_empty())
            .collect()
    }

    /// Kind and name of the Secret or ConfigMap that a pod lacks.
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

    /// What stands in a restated message for free text.
    pub const LEFT_OUT: &str = "(details left out)";

    /// The same message in the words of its form. `fill` is given each place's name and what stood there;
    /// of an error only the words stay by which its [`Fault`] is known.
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

    /// Whether its error is too short to be all that was said.
    pub fn cut_off(&self) -> bool {
        let error = self.error();
        self.fault == Fault::Other && (error.len() < 12 || error.starts_with("rpc error"))
    }

    /// What the failing side said itself, without what stands around it.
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

/// The driver's own words in `rpc error: code = … desc = …`; any other error as it is.
pub(crate) fn rpc_description(error: &str) -> &str {
    error.rsplit_once("desc = ").map_or(error, |(_, inner)| inner)
}

/// Whether a text has a form, and what is filled in there.
fn fit(form: &'static str, small: &str, text: &str) -> Option<Vec<(&'static str, String)>> {
    let mut filled = Vec::new();
    let mut rest = form;
    let mut at = 0;
    // What to fill in next, and where it begins.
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
                // A name in quotation marks ends at the first of them.
                if words.starts_with('"') && text[begin..found].contains('"') {
                    return None;
                }
                // A blank in it is where the line was wrapped.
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
