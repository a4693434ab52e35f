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
use tsunagu_kubectl::redact;

/// Quotes the message in `text`, without credentials.
pub(crate) fn quote(text: &str) -> String {
    // Redact even a text that `Message::parse` has redacted. `normalize` removes more escapes than
    // the parser does, and some credentials are recognized only before that, others only after it.
    let text = redact(&normalize(&redact(text)));
    shorten(&isolate(&text, None), None)
}

/// Quotes the message that contains a match of `pattern`. `text` must already be normalized and
/// redacted.
pub(crate) fn quote_match(text: &str, pattern: &Pattern) -> String {
    // Redaction may have removed part of the match.
    if pattern.locate(text).is_none() {
        return pattern.to_string();
    }
    shorten(&isolate(text, Some(pattern)), Some(pattern))
}
