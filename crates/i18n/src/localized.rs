//! Texts that are formatted or loaded at run time.

use crate::Lang;
use alloc::{format, string::String};
use serde::{Deserialize, Serialize};

/// Builds a [`Text`] from two format strings, Japanese first. `format!` must be in scope.
#[macro_export]
macro_rules! localized {
    ($ja:literal, $en:literal $(,)?) => {
        $crate::Text {
            ja: format!($ja),
            en: format!($en),
        }
    };
}

/// A text in both languages. In a data file, it is `{en: …, ja: …}`, and a missing or unknown key
/// is an error.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Text {
    /// The English text.
    pub en: String,
    /// The Japanese text.
    pub ja: String,
}

impl Text {
    /// Appends another sentence.
    pub fn and(self, next: &Text) -> Text {
        Text {
            ja: self.ja + &next.ja,
            en: format!("{} {}", self.en, next.en).trim().into(),
        }
    }

    /// Capitalizes the first letter of the English text.
    pub fn capitalized(mut self) -> Text {
        if let Some(first) = self.en.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        self
    }

    /// Lowercases the first letter of the English text.
    pub fn uncapitalized(mut self) -> Text {
        if let Some(first) = self.en.get_mut(..1) {
            first.make_ascii_lowercase();
        }
        self
    }

    /// Returns the text in `lang`.
    #[must_use]
    pub fn get(&self, lang: Lang) -> &str {
        match lang {
            Lang::Ja => &self.ja,
            Lang::En => &self.en,
        }
    }
}
