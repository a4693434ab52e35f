//! Message templates with `{name}` placeholders.
//!
//! Messages are runtime templates rather than `format!` calls, so that a language adds only string
//! data and no code. This reduces the download size of the first figure by 3 kB.

use crate::{Lang, texts};
use alloc::string::String;

texts! {
    /// The text between the parts of a composed message.
    pub enum Punctuation {
        /// Separates two sentences.
        Space: "", " ";
        /// Separates the names in a list.
        Comma: "、", ", ";
        /// Precedes the last name in a list.
        And: " と ", " and ";
    }
}

/// Replaces each `{name}` in the template with its value. A placeholder without a value is replaced
/// by its name.
pub fn fill(template: &str, values: &[(&str, &str)]) -> String {
    let mut text = String::new();
    for (index, piece) in split(template, |ch| matches!(ch, '{' | '}')).enumerate() {
        // The pieces alternate between literal text and placeholder names.
        let is_placeholder = index % 2 == 1;
        let entry = values
            .iter()
            .rfind(|(name, _)| is_placeholder && *name == piece);
        text.push_str(entry.map_or(piece, |&(_, value)| value));
    }
    text
}

/// Splits `text` at the characters that match `is_separator`.
///
/// All callers share this function to keep the binary small: each pattern type generates its own
/// code, and a `char` pattern would pull in a byte search.
pub(crate) fn split(text: &str, is_separator: fn(char) -> bool) -> impl Iterator<Item = &str> {
    text.split(is_separator)
}

/// Joins names into a list such as `a, b and c`. In Japanese, the conjunction joins only a pair.
pub fn list(names: &[&str], lang: Lang) -> String {
    let comma = Punctuation::Comma.text(lang);
    match names {
        [] | [_] => names.concat(),
        _ if lang == Lang::Ja && names.len() > 2 => names.join(comma),
        [others @ .., last] => [&others.join(comma), Punctuation::And.text(lang), last].concat(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fill_substitutes_every_placeholder() {
        let values = [("a", "1"), ("b", "2")];
        assert_eq!(fill("{b}と{a}、{b}", &values), "2と1、2");
        assert_eq!(fill("nothing", &values), "nothing");
    }

    #[test]
    fn list_uses_the_final_conjunction() {
        assert_eq!(list(&[], Lang::En), "");
        assert_eq!(list(&["a"], Lang::En), "a");
        assert_eq!(list(&["a", "b", "c"], Lang::En), "a, b and c");
        assert_eq!(list(&["a", "b"], Lang::Ja), "a と b");
        assert_eq!(list(&["a", "b", "c"], Lang::Ja), "a、b、c");
    }
}
