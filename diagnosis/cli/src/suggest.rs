//! Suggests names that resemble a mistyped one.

use std::fmt::Display;
use tsunagu_parser::observed::{FormatObject, Kind, Meta};

const MAX_SUGGESTIONS: usize = 3;
/// How similar a suggestion must be to what was typed, from 0 to 1.
const MIN_SIMILARITY: f64 = 0.6;
/// The minimum length of an input that is also compared with the prefixes of names.
const MIN_PREFIX_LENGTH: usize = 4;

struct Suggestion {
    text: String,
    similarity: f64,
    is_same_name: bool,
}

/// Returns `did you mean A or B?` for the candidates whose name resembles or contains `typed`. Each
/// candidate is a pair: the name to compare with `typed`, and the text to show in the suggestion.
pub(crate) fn did_you_mean<'n>(
    typed: &str,
    candidates: impl IntoIterator<Item = (&'n str, impl Display)>,
) -> Option<String> {
    let typed = typed.to_ascii_lowercase();
    let mut matches = Vec::new();
    for (name, text) in candidates {
        let similarity = strsim::normalized_damerau_levenshtein(&typed, name);
        // Generated names are long, so people type only their start. The prefix is one character
        // longer than the input, so that it still matches if a character was left out.
        let start = name
            .get(..=typed.len())
            .filter(|_| typed.len() >= MIN_PREFIX_LENGTH);
        let has_similar_prefix =
            start.is_some_and(|start| strsim::damerau_levenshtein(&typed, start) <= 1);
        if similarity >= MIN_SIMILARITY || has_similar_prefix || name.contains(&typed) {
            matches.push(Suggestion {
                text: text.to_string(),
                similarity,
                is_same_name: name == typed,
            });
        }
    }
    // An exact match means that the namespace or kind was wrong, not the name.
    if matches.iter().any(|found| found.is_same_name) {
        matches.retain(|found| found.is_same_name);
    }
    matches.sort_by(|a, b| {
        b.similarity
            .total_cmp(&a.similarity)
            .then_with(|| a.text.cmp(&b.text))
    });
    let mut texts: Vec<String> = matches.into_iter().map(|found| found.text).collect();
    texts.dedup();
    texts.truncate(MAX_SUGGESTIONS);
    (!texts.is_empty()).then(|| format!("did you mean {}?", texts.join(" or ")))
}

/// Like [`did_you_mean`], for candidates that are suggested by their name alone.
pub(crate) fn similar_name<'n>(
    typed: &str,
    names: impl IntoIterator<Item = &'n str>,
) -> Option<String> {
    did_you_mean(typed, names.into_iter().map(|name| (name, name)))
}

/// Formats an object as command-line arguments, such as `pod/web-0`. Adds `-n` if the object is not
/// in `namespace`.
pub(crate) fn reference(kind: Kind, meta: &Meta, namespace: &str) -> String {
    let object = kind.format_object(&meta.name);
    if meta.may_be_in(namespace) {
        object
    } else {
        format!("{object} -n {}", meta.namespace)
    }
}

/// Appends a hint to an error message, if there is one.
pub(crate) fn with_hint(message: impl Display, hint: Option<String>) -> String {
    match hint {
        Some(hint) => format!("{message}; {hint}"),
        None => message.to_string(),
    }
}
