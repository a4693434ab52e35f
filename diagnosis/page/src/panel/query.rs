//! Parses and diagnoses the input in a web worker, so that a long input does not block typing.

use super::quorum::quorum_permalink;
use serde::{Deserialize, Serialize};
use tsunagu_i18n::Lang;
use tsunagu_why::{Diagnostics, LocalizedDiagnostic, Pictures};

/// The maximum number of lines quoted per cause.
const MAX_QUOTED_LINES: usize = 3;
/// The maximum number of characters quoted per line.
const MAX_QUOTED_CHARS: usize = 400;

/// A request to the worker for the [`Analysis`] of a text.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct WorkerRequest {
    /// The tag of the display language.
    pub(super) lang: String,
    /// The zero-based index of the selected diagnosis.
    pub(super) selected: usize,
}

/// The result of analyzing the input.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Analysis {
    pub(super) diagnostics: Diagnostics,
    /// The index of the diagnosis that the remaining fields refer to.
    pub(super) selected: usize,
    /// The data for the diagrams that illustrate the diagnosis.
    pub(super) pictures: Option<Pictures>,
    /// The etcd members, as a permalink code for the `quorum` figure.
    pub(super) quorum: Option<String>,
    /// The input lines that support each cause.
    pub(super) quotes: Vec<Vec<String>>,
}

impl Analysis {
    /// Returns the selected diagnosis.
    pub(super) fn diagnostic(&self) -> Option<&LocalizedDiagnostic> {
        self.diagnostics.items.get(self.selected)
    }

    /// Returns the YAML of every suggested change to the manifests.
    pub(super) fn yaml_fixes(&self) -> Vec<String> {
        let findings = (self.diagnostics.items.iter()).filter(|item| item.finding.is_some());
        let steps = findings
            .flat_map(|item| &item.fixes)
            .flat_map(|fix| &fix.steps);
        steps.filter_map(|step| step.yaml.clone()).collect()
    }
}

/// Handles a JSON request about `text` and returns the JSON response.
#[must_use]
pub fn respond(request: &str, text: &str) -> Option<String> {
    let state = tsunagu_parser::read(text);
    let WorkerRequest { lang, selected } = serde_json::from_str(request).ok()?;
    let diagnostics = tsunagu_why::diagnose_all(&state, Lang::from_tag(&lang));
    let diagnostic = diagnostics.items.get(selected);
    let about_cluster = diagnostic.filter(|diagnostic| !diagnostic.is_about_manifests());
    let analysis = Analysis {
        selected,
        pictures: about_cluster.and_then(|diagnostic| tsunagu_why::pictures(&state, diagnostic)),
        quorum: about_cluster.and_then(|diagnostic| quorum_permalink(&state, diagnostic)),
        quotes: diagnostic
            .map(|diagnostic| quotes(text, diagnostic))
            .unwrap_or_default(),
        diagnostics,
    };
    serde_json::to_string(&analysis).ok()
}

/// Returns the input lines that support each cause, with credentials redacted.
fn quotes(text: &str, diagnostic: &LocalizedDiagnostic) -> Vec<Vec<String>> {
    let lines: Vec<&str> = text.lines().collect();
    let quote = |number: u32| {
        let line = lines.get((number as usize).checked_sub(1)?)?;
        let redacted = tsunagu_parser::redact(line.trim());
        let quote: String = redacted.chars().take(MAX_QUOTED_CHARS).collect();
        // A line of a manifest, such as `spec:`, is ambiguous without its number.
        Some(if diagnostic.is_about_manifests() {
            format!("{number} | {quote}")
        } else {
            quote
        })
    };
    let causes = diagnostic.evidence().map(|reason| {
        let mut numbers: Vec<u32> = reason
            .lines
            .iter()
            .flat_map(|&(first, last)| first..=last)
            .take(MAX_QUOTED_LINES)
            .collect();
        numbers.dedup();
        numbers.into_iter().filter_map(quote).collect()
    });
    causes.collect()
}
