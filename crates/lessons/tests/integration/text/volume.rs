//! Checks the texts of the `volumes` lesson that depend on no state, and those about links. The
//! verdicts are tested with the figures, in `web/figures/src/volumes/tests.rs`.

use std::collections::BTreeSet;
use tsunagu_i18n::Lang;
use tsunagu_i18n::template::fill;
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::permalink::text::{invalid_link, unknown_figure};
use tsunagu_lessons::volumes::text::{self as volume, Discovery, StepHint};
use tsunagu_model::volume::Rule;
use tsunagu_tests::text::assert_well_formed;

#[test]
fn link_errors_render_with_their_numbers() {
    let errors = [
        (LinkError::NotALink, None),
        (LinkError::UnsupportedVersion { version: 7 }, Some("7")),
        (LinkError::TooLong, Some("8192")),
        (LinkError::ChecksumMismatch, None),
        (LinkError::InvalidState, None),
    ];
    let mut rendered = BTreeSet::new();
    for (error, number) in errors {
        for lang in Lang::ALL {
            let message = invalid_link(&error, lang);
            assert_well_formed(&message, lang);
            assert!(
                number.is_none_or(|number| message.contains(number)),
                "{message}"
            );
            rendered.insert(message);
        }
    }
    assert_eq!(rendered.len(), 10, "5 errors in 2 languages are distinct");
    for lang in Lang::ALL {
        assert_well_formed(&unknown_figure("nowhere", lang), lang);
        assert!(unknown_figure("nowhere", lang).contains("nowhere"));
    }
}

#[test]
fn fixed_texts_are_in_the_right_language() {
    for lang in Lang::ALL {
        for &rule in Rule::ALL {
            assert_well_formed(volume::rule(rule, lang), lang);
        }
        let discoveries = Discovery::ALL.iter().map(|hint| hint.text(lang));
        for hint in discoveries.chain(StepHint::ALL.iter().map(|hint| hint.text(lang))) {
            let names = [("control", "Attach"), ("node", "node-a")];
            // A question mark would be taken for a missing name.
            assert_well_formed(&fill(hint, &names).replace('?', "."), lang);
        }
    }
}

#[test]
fn language_is_selected_by_tag() {
    let tags = [
        ("ja", Lang::Ja),
        ("en", Lang::En),
        ("en-GB", Lang::En),
        ("EN", Lang::En),
        ("enm", Lang::Ja),
        ("fr", Lang::Ja),
        ("", Lang::Ja),
    ];
    for (tag, lang) in tags {
        assert_eq!(Lang::from_tag(tag), lang, "{tag:?}");
    }
}
