//! Parses and diagnoses the input in a web worker, so that a long input does not block typing.

use super::quorum::quorum_permalink;
use serde::{Deserialize, Serialize};
use tsunagu_diagnose::{Diagnostics, LocalizedDiagnostic, Names, Pictures};
use tsunagu_i18n::Lang;

/// The maximum number of lines quoted per cause, and of characters per line.
const MAX_QUOTE_SIZE: (usize, usize) = (3, 400);

/// A request to the worker about a text. `shown` is the zero-based index of a diagnosis.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum WorkerRequest {
    /// Requests an [`Analysis`] in the language with this tag.
    Answer { lang: String, shown: usize },
    /// Requests the contents of a shareable link, if one can be made.
    Link { shown: usize, replace: bool },
}

/// The result of analyzing the input.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Analysis {
    pub(super) answers: Diagnostics,
    /// Whether any of the input was recognized.
    pub(super) understood: bool,
    /// The index of the diagnosis that the remaining fields refer to.
    pub(super) shown: usize,
    pub(super) pictures: Option<Pictures>,
    /// The etcd members, as a permalink code for the `quorum` lesson.
    pub(super) quorum: Option<String>,
    /// The input lines that support each cause.
    pub(super) quotes: Vec<Vec<String>>,
}

impl Analysis {
    pub(super) fn diagnostic(&self) -> Option<&LocalizedDiagnostic> {
        self.answers.items.get(self.shown)
    }
}

/// Handles a JSON request about `text` and returns the JSON response.
#[must_use]
pub fn respond(request: &str, text: &str) -> Option<String> {
    let state = tsunagu_kubectl::read(text);
    match serde_json::from_str(request).ok()? {
        WorkerRequest::Answer { lang, shown } => {
            let answers = tsunagu_diagnose::diagnose_all(&state, Lang::from_tag(&lang));
            let diagnostic = answers.items.get(shown);
            serde_json::to_string(&Analysis {
                understood: !state.is_empty(),
                shown,
                pictures: diagnostic
                    .and_then(|diagnostic| tsunagu_diagnose::pictures(&state, diagnostic)),
                quorum: diagnostic.and_then(|diagnostic| quorum_permalink(&state, diagnostic)),
                quotes: diagnostic
                    .map(|diagnostic| quotes(text, diagnostic))
                    .unwrap_or_default(),
                answers,
            })
        }
        WorkerRequest::Link { shown, replace } => {
            let answers = tsunagu_diagnose::diagnose_all(&state, Lang::En).items;
            let names = if replace {
                Names::Replaced
            } else {
                Names::Kept
            };
            serde_json::to_string(&tsunagu_diagnose::minimize(
                &state,
                answers.get(shown)?,
                names,
            )?)
        }
    }
    .ok()
}

fn quotes(text: &str, diagnostic: &LocalizedDiagnostic) -> Vec<Vec<String>> {
    let lines: Vec<&str> = text.lines().collect();
    let quote = |number: u32| {
        let line = lines.get((number as usize).checked_sub(1)?)?;
        Some(
            tsunagu_kubectl::redact(line.trim())
                .chars()
                .take(MAX_QUOTE_SIZE.1)
                .collect(),
        )
    };
    let causes = diagnostic.because.iter().map(|reason| {
        let mut numbers: Vec<u32> = reason
            .lines
            .iter()
            .flat_map(|&(first, last)| first..=last)
            .take(MAX_QUOTE_SIZE.0)
            .collect();
        numbers.dedup();
        numbers.into_iter().filter_map(quote).collect()
    });
    causes.collect()
}
