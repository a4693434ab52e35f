//! The words and phrases of the known messages, which show whether a line break is inside a word.

use super::patterns::{FAULTS, MESSAGES, REASONS};
use crate::phrases::Phrases;
use crate::syntax::wrap::is_word_separator;
use std::collections::HashSet;
use std::sync::LazyLock;

/// A shorter phrase could be formed by chance from the end of one line and the start of the next.
const MIN_PHRASE_LEN: usize = 12;

/// Returns the text between the placeholders of all patterns.
fn literals() -> impl Iterator<Item = &'static str> {
    let messages = MESSAGES.iter().map(|row| row.pattern);
    let faults = FAULTS.iter().map(|row| row.pattern);
    let reasons = REASONS.iter().map(|row| row.pattern);
    let patterns = messages.chain(faults).chain(reasons);
    patterns.flat_map(super::literals)
}

/// Returns whether a word occurs in one of the known messages.
pub(crate) fn is_known_word(word: &str) -> bool {
    static WORDS: LazyLock<HashSet<&str>> = LazyLock::new(|| {
        literals()
            .flat_map(|it| it.split(is_word_separator))
            .collect()
    });
    WORDS.contains(&*word.to_ascii_lowercase())
}

/// Counts the phrases of known messages in a text.
pub(crate) fn count_phrases(text: &str) -> usize {
    static PHRASES: LazyLock<Phrases> =
        LazyLock::new(|| Phrases::new(literals().filter(|it| it.len() >= MIN_PHRASE_LEN)));
    PHRASES.matches(text).len()
}
