//! Detects line breaks that a terminal inserted in the middle of a word.

use crate::observed::Kind;

/// A shorter word could be formed by chance from the end of one line and the start of the next.
const MIN_WORD_LEN: usize = 8;

/// The words that start the name of a kind, and that prose separates from the rest of it, as in
/// "storage class".
const KIND_PREFIXES: [&str; 9] = [
    "persistent",
    "storage",
    "volume",
    "csi",
    "replica",
    "stateful",
    "daemon",
    "resource",
    "limit",
];

/// Returns whether a character is no part of a word or a hyphenated name.
pub(crate) fn is_word_separator(c: char) -> bool {
    !c.is_ascii_alphanumeric() && c != '-'
}

/// Returns the word that ends at a line break and the one that starts there. Either may be empty.
pub(crate) fn fragments<'t>(before: &'t str, after: &'t str) -> (&'t str, &'t str) {
    (
        before.rsplit(is_word_separator).next().unwrap_or_default(),
        after.split(is_word_separator).next().unwrap_or_default(),
    )
}

/// Returns whether the line break between `before` and `after` is inside a UUID, the name of a
/// kind, or a hyphenated name that also occurs unbroken in either text.
pub(crate) fn splits_word(before: &str, after: &str) -> bool {
    let (start, end) = fragments(before, after);
    let word = format!("{start}{end}");
    if start.is_empty() || end.is_empty() || word.len() < MIN_WORD_LEN {
        return false;
    }
    let is_kind = Kind::from_name(&word) != Kind::Other
        && !KIND_PREFIXES
            .iter()
            .any(|prefix| prefix.eq_ignore_ascii_case(start));
    let is_repeated_name = word.contains('-')
        && !word.starts_with('-')
        && (before.contains(&word) || after.contains(&word));
    is_kind || is_repeated_name || splits_uuid(before, after)
}

/// Returns whether a UUID starts at the end of `before` and continues at the start of `after`.
fn splits_uuid(before: &str, after: &str) -> bool {
    const UUID_FORMAT: &[u8] = b"xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
    let fits = |(expected, byte): (&u8, &u8)| match expected {
        b'x' => byte.is_ascii_hexdigit(),
        _ => byte == expected,
    };
    let (before, after) = (before.as_bytes(), after.as_bytes());
    (1..UUID_FORMAT.len()).any(|split| {
        let (head, tail) = UUID_FORMAT.split_at(split);
        before.len() >= head.len()
            && after.len() >= tail.len()
            && head.iter().rev().zip(before.iter().rev()).all(fits)
            && tail.iter().zip(after).all(fits)
    })
}

#[cfg(test)]
mod tests {
    use super::splits_word;

    #[test]
    fn a_break_inside_a_name_is_detected() {
        assert!(splits_word("volume: persistentv", "olumeclaims \"data\""));
        assert!(splits_word("test/data-7gx9s: \"data-7", "gx9s\" not found"));
        assert!(splits_word("pvc-9261ceef-0b96-4e", "70-ac20-f1510f07a1e0"));
    }

    #[test]
    fn a_break_between_words_is_kept() {
        assert!(!splits_word("error getting persistent", "volume claim"));
        assert!(!splits_word("storageclass: no storage", "class is set"));
        assert!(!splits_word("pod web-0 on node-a", "failed"));
        assert!(!splits_word("the pod", "s"));
    }
}
