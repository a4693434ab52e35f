//! Checks of user-facing messages and of stylesheets.

use tsunagu_i18n::Lang;

/// Returns whether a character is kana or kanji.
fn is_japanese(c: char) -> bool {
    matches!(c, '\u{3040}'..='\u{30ff}' | '\u{4e00}'..='\u{9fff}')
}

/// Asserts that a message is complete and is written in `lang`.
#[track_caller]
pub fn assert_well_formed(text: &str, lang: Lang) {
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

/// Like [`assert_well_formed`], but also rejects any `?`, which stands for a missing name.
/// The word "kubelet" is not translated, so a message that contains it needs no Japanese text.
#[track_caller]
pub fn assert_statement(text: &str, lang: Lang) {
    assert!(!text.contains('?'), "a name is missing: {text}");
    let is_untranslated = text.contains("kubelet") && !text.chars().any(is_japanese);
    assert_well_formed(text, if is_untranslated { Lang::En } else { lang });
}

/// Asserts that a stylesheet defines each of our custom properties that it uses. An undefined one
/// yields no color: a box turns black and a badge loses its background.
#[track_caller]
pub fn assert_custom_properties_defined(sheet: &str) {
    for kind in ["default", "tsunagu"] {
        let uses: Vec<&str> = sheet.split(&format!("var(--{kind}-")).skip(1).collect();
        assert!(uses.len() > 10, "{kind}");
        for name in uses.iter().filter_map(|rest| rest.split([')', ',']).next()) {
            assert!(
                sheet.contains(&format!("--{kind}-{name}:")),
                "--{kind}-{name}"
            );
        }
    }
}
