//! The top-level structure of a story file, which describes a test scenario in YAML.
//!
//! The serde names `$flatten`, `$value` and `$mapping` have a special meaning to the deserializer
//! in [`crate::yaml`].

use super::values::{Name, Text, inline_schema};
use crate::yaml::Spanned;
use schemars::JsonSchema;
use serde::Deserialize;
use tsunagu_i18n::Lang;

/// The text of a title, or of a `because` field (see [`Rationale`]).
pub(crate) type ShortText = Text<300>;

/// A story file. The types of `given`, `steps` and `expect` depend on the model.
#[derive(Deserialize)]
pub(crate) struct Document<Given, Step, Facts> {
    pub(crate) title: TitleField,
    pub(crate) model: Spanned<String>,
    pub(crate) given: Spanned<Given>,
    pub(crate) steps: Spanned<Vec<Spanned<Step>>>,
    pub(crate) expect: Option<Spanned<Facts>>,
    pub(crate) because: Option<Spanned<ShortText>>,
}

/// The keys of a step other than its action.
pub(crate) const STEP_FIELDS: [&str; 3] = ["as", "expect", "because"];

#[derive(Deserialize)]
pub(crate) struct Step<Action, Facts> {
    #[serde(rename = "$flatten")]
    pub(crate) action: Action,
    #[serde(rename = "as")]
    pub(crate) alias: Option<Spanned<Name>>,
    pub(crate) expect: Option<StepExpect<Facts>>,
    pub(crate) because: Option<Spanned<ShortText>>,
}

#[derive(Deserialize)]
pub(crate) struct StepExpect<Facts> {
    pub(crate) outcome: Option<Spanned<String>>,
    pub(crate) actor: Option<Spanned<String>>,
    #[serde(rename = "$flatten")]
    pub(crate) facts: Spanned<Facts>,
}

#[derive(Deserialize)]
pub(crate) enum TitleField {
    #[serde(rename = "$value")]
    Single(ShortText),
    #[serde(rename = "$mapping")]
    Translated(Translations),
}

inline_schema!([] TitleField, |generator| {
    "anyOf": [generator.subschema_for::<ShortText>(), generator.subschema_for::<Translations>()],
});

/// A title in both languages.
#[derive(Deserialize, JsonSchema)]
pub(crate) struct Translations {
    ja: ShortText,
    en: ShortText,
}

/// The title of a story. If the file has only one title, it is used for both languages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Title {
    /// The Japanese title.
    pub ja: String,
    /// The English title.
    pub en: String,
}

impl Title {
    /// Returns the title in `lang`.
    #[must_use]
    pub fn text(&self, lang: Lang) -> &str {
        match lang {
            Lang::Ja => &self.ja,
            Lang::En => &self.en,
        }
    }
}

impl From<TitleField> for Title {
    fn from(field: TitleField) -> Title {
        match field {
            TitleField::Single(Text(text)) => Title {
                ja: text.clone(),
                en: text,
            },
            TitleField::Translated(Translations { ja, en }) => Title { ja: ja.0, en: en.0 },
        }
    }
}

/// The value of a `because` field: the rule or issue that a story or a step demonstrates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Rationale {
    /// The slug of one of the model's rules.
    Rule(String),
    /// Free text, such as a reference to a bug report.
    Text(String),
}
