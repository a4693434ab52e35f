//! The texts of a challenge file, in one language or in both.

use crate::limits::{CODE_SPANS, PROSE_CHARACTERS};
use serde::Deserialize;
use serde::de::{self, MapAccess, Visitor, value::MapAccessDeserializer};
use std::fmt;
use tsunagu_i18n::{Lang, Text, localized};

/// A text for the reader, in which backticks mark code. In a file, it is a string, or
/// `{en: …, ja: …}` with at least one of the two.
#[derive(Debug)]
pub struct Prose(Text);

impl Prose {
    /// Returns the text in `lang`, or else in the other language.
    #[must_use]
    pub fn get(&self, lang: Lang) -> &str {
        match self.0.get(lang) {
            "" => self.0.get(lang.other()),
            text => text,
        }
    }
}

// `#[serde(untagged)]` would report a misspelled key without its name or its line.
impl<'de> Deserialize<'de> for Prose {
    fn deserialize<D: de::Deserializer<'de>>(deserializer: D) -> Result<Prose, D::Error> {
        let prose = deserializer.deserialize_any(ProseVisitor)?;
        if is_within_limits(&prose.0.en) && is_within_limits(&prose.0.ja) {
            return Ok(prose);
        }
        Err(de::Error::custom(format!(
            "a text can have at most {PROSE_CHARACTERS} characters and {CODE_SPANS} spans of code"
        )))
    }
}

fn is_within_limits(text: &str) -> bool {
    text.chars().count() <= PROSE_CHARACTERS && text.matches('`').count() <= 2 * CODE_SPANS
}

struct ProseVisitor;

impl<'de> Visitor<'de> for ProseVisitor {
    type Value = Prose;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a string, or a mapping with `en` or `ja`")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Prose, E> {
        Ok(Prose(localized!("{text}", "{text}")))
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Prose, A::Error> {
        #[derive(Default, Deserialize)]
        #[serde(default, deny_unknown_fields)]
        struct Translations {
            en: String,
            ja: String,
        }

        let Translations { en, ja } = Deserialize::deserialize(MapAccessDeserializer::new(map))?;
        if en.is_empty() && ja.is_empty() {
            return Err(de::Error::invalid_length(0, &self));
        }
        Ok(Prose(Text { en, ja }))
    }
}
