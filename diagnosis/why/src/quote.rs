//! Quotes error messages in diagnostics.
//!
//! A quote is made in two steps: `isolate` removes the log or table around the message, and
//! `shorten` omits the less relevant clauses of a long message. Both take linear time.

mod isolate;
mod shorten;
#[cfg(test)]
mod tests;

use isolate::isolate;
use shorten::shorten;
use tsunagu_catalog::{Pattern, normalize};
use tsunagu_parser::redact;

/// The length in bytes up to which a message is quoted whole.
const MAX_LEN: usize = 440;
/// The same for a short answer, whose headline already says what the message means.
const MAX_BRIEF_LEN: usize = 140;

/// Quotes the message in `text`, without credentials.
pub(crate) fn quote(text: &str) -> String {
    // Redact even a text that `Message::parse` has redacted. `normalize` removes more escapes than
    // the parser does, and some credentials are recognized only before that, others only after it.
    let text = redact(&normalize(&redact(text)));
    shorten(&isolate(&text, None), None, MAX_LEN)
}

/// Quotes the message that contains a match of `pattern`. `text` must already be normalized and
/// redacted.
pub(crate) fn quote_match(text: &str, pattern: &Pattern) -> String {
    // Redaction may have removed part of the match.
    if pattern.locate(text).is_none() {
        return pattern.to_string();
    }
    shorten(&isolate(text, Some(pattern)), Some(pattern), MAX_LEN)
}

/// Shortens the result of [`quote_match`] for a short answer.
pub(crate) fn brief_quote(quote: &str, pattern: &Pattern) -> String {
    shorten(quote, Some(pattern), MAX_BRIEF_LEN)
}

/// Returns whether `line` is a plain sentence, such as a hint, that belongs to the `error` above it.
pub(crate) fn is_hint(error: &str, line: &str) -> bool {
    error.contains(": ") && !line.contains(':') && line.starts_with(char::is_uppercase)
}

/// Adds a period to `quote` where only a line break separates an error in `entry` from its hint.
/// `entry` may contain credentials, because none of its text is added.
pub(crate) fn separate_hints(mut quote: String, entry: &str) -> String {
    let lines: Vec<String> = entry.lines().map(normalize).collect();
    for [error, hint] in lines.array_windows() {
        if is_hint(error, hint)
            && let Some(end) = error.chars().next_back().filter(|c| c.is_alphanumeric())
        {
            quote = quote.replacen(&format!("{end} {hint}"), &format!("{end}. {hint}"), 1);
        }
    }
    quote
}
