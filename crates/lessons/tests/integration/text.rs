//! Checks that every event, rejection and label has a complete message in both languages.

mod outage;
mod quorum;
mod sandbox;
mod volume;

use tsunagu_i18n::Lang;

/// Returns whether a character is kana or kanji.
fn is_japanese(c: char) -> bool {
    matches!(c, '\u{3040}'..='\u{30ff}' | '\u{4e00}'..='\u{9fff}')
}

/// Asserts that a message is complete and is written in `lang`.
#[track_caller]
fn assert_well_formed(text: &str, lang: Lang) {
    assert!(!text.trim().is_empty(), "empty message in {}", lang.tag());
    // A name that cannot be looked up is rendered as `?`, so allow that only in a question.
    assert!(
        !text.contains('?') || text.ends_with('?'),
        "a name is missing: {text}"
    );
    assert!(!text.contains(['{', '}']), "unfilled placeholder: {text}");
    assert!(
        !text.contains("  ") && text.trim() == text,
        "stray space: {text:?}"
    );
    match lang {
        Lang::Ja => assert!(text.chars().any(is_japanese), "no Japanese: {text}"),
        Lang::En => assert!(!text.chars().any(is_japanese), "not English: {text}"),
    }
}
