//! Validated scalar types, with their JSON schemas.

use crate::error::{quote, unknown};
use crate::unit::Unit;
use crate::yaml::Spanned;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::Deserialize;
use serde::de::{self, Deserializer, Unexpected, Visitor};
use std::borrow::Cow;
use std::{fmt, ops};
use tsunagu_model::names::{self, InvalidName};
use tsunagu_model::time::Millis;
use tsunagu_model::{cluster, quorum, volume};

/// Implements `JsonSchema` with a schema that is listed in `$defs` under `$name`.
macro_rules! named_schema {
    ($type:ty, $name:literal, $schema:tt) => {
        impl schemars::JsonSchema for $type {
            fn schema_name() -> std::borrow::Cow<'static, str> {
                $name.into()
            }

            fn json_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
                schemars::json_schema!($schema)
            }
        }
    };
}
pub(crate) use named_schema;

/// Implements `JsonSchema` with a schema that is inlined wherever the type is used.
macro_rules! inline_schema {
    ([$($generics:tt)*] $type:ty, |$generator:ident| $schema:tt) => {
        impl<$($generics)*> schemars::JsonSchema for $type {
            fn inline_schema() -> bool {
                true
            }

            fn schema_name() -> std::borrow::Cow<'static, str> {
                std::any::type_name::<Self>().into()
            }

            fn json_schema($generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
                schemars::json_schema!($schema)
            }
        }
    };
}
pub(crate) use inline_schema;

/// The name of a Kubernetes object.
#[derive(Clone, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct Name(names::Name);

/// A name with its location, for reporting duplicate and unknown names.
pub(crate) type NameRef = Spanned<Name>;

impl Name {
    pub(crate) fn get(&self) -> names::Name {
        self.0.clone()
    }

    pub(crate) fn as_str(&self) -> &str {
        self.0.as_str()
    }
}

impl TryFrom<String> for Name {
    type Error = String;

    fn try_from(text: String) -> Result<Name, String> {
        let allowed = "lowercase letters, digits, `-` and `.`";
        names::Name::new(&text)
            .map(Name)
            .map_err(|error| invalid_name("name", &text, error, allowed))
    }
}

named_schema!(Name, "Name", {
    "type": "string",
    "maxLength": names::Name::MAX,
    "pattern": r"^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$",
});

/// A name, or `""` for none, as in `storageClassName`.
#[derive(Clone, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct NameOrEmpty(pub(crate) Option<names::Name>);

impl TryFrom<String> for NameOrEmpty {
    type Error = String;

    fn try_from(text: String) -> Result<NameOrEmpty, String> {
        if text.is_empty() {
            return Ok(NameOrEmpty(None));
        }
        Ok(NameOrEmpty(Some(Name::try_from(text)?.0)))
    }
}

inline_schema!([] NameOrEmpty, |generator| {
    "anyOf": [generator.subschema_for::<Name>(), { "const": "" }],
});

/// A value of the `topology.kubernetes.io/zone` label.
#[derive(Clone, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct Zone(names::Zone);

impl Zone {
    pub(crate) fn get(&self) -> names::Zone {
        self.0.clone()
    }
}

impl TryFrom<String> for Zone {
    type Error = String;

    fn try_from(text: String) -> Result<Zone, String> {
        let allowed = "letters, digits, `-`, `_` and `.`";
        names::Zone::new(&text)
            .map(Zone)
            .map_err(|error| invalid_name("zone", &text, error, allowed))
    }
}

named_schema!(Zone, "Zone", {
    "type": "string",
    "maxLength": names::Zone::MAX,
    "pattern": "^[A-Za-z0-9]([-_.A-Za-z0-9]*[A-Za-z0-9])?$",
});

fn invalid_name(kind: &str, text: &str, error: InvalidName, allowed: &str) -> String {
    let reason = match error {
        InvalidName::Empty => "must not be empty".to_owned(),
        InvalidName::TooLong(max) => format!("must be at most {max} characters long"),
        InvalidName::Character(_) => {
            format!("must consist of {allowed}, and start and end with a letter or digit")
        }
        InvalidName::Dot(_) => "must have a letter or digit on both sides of each `.`".to_owned(),
    };
    format!("invalid {kind} {}: {reason}", quote(text))
}

/// One non-blank line of at most `MAX` characters, without control characters.
#[derive(Clone, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct Text<const MAX: usize>(pub(crate) String);

impl<const MAX: usize> TryFrom<String> for Text<MAX> {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        if text.trim().is_empty() {
            return Err("the text must not be empty".to_owned());
        }
        if text.chars().count() > MAX {
            return Err(format!("the text must be at most {MAX} characters long"));
        }
        // A block scalar ends with a newline.
        let line = text.strip_suffix('\n').unwrap_or(&text);
        let is_forbidden = |c: &char| c.is_control() || matches!(c, '\u{2028}' | '\u{2029}');
        match line.chars().find(is_forbidden) {
            Some(c) => Err(format!(
                "the text must be one printable line, but contains `{}`",
                c.escape_default()
            )),
            None => Ok(Text(line.to_owned())),
        }
    }
}

/// Matches one line without control characters that contains at least one non-whitespace character.
/// A trailing newline is allowed.
const TEXT_PATTERN: &str = concat!(
    r"^[^\u0000-\u001f\u007f-\u009f\u2028\u2029]*",
    r"[^\s\u0000-\u001f\u007f-\u009f]",
    r"[^\u0000-\u001f\u007f-\u009f\u2028\u2029]*\n?$"
);

inline_schema!([const MAX: usize] Text<MAX>, |_generator| {
    "type": "string",
    "maxLength": MAX,
    "pattern": TEXT_PATTERN,
});

/// Parses the text of any scalar, so that a value can be written as a string or as a number.
struct ScalarVisitor<T> {
    expected: &'static str,
    parse: fn(&str) -> Option<T>,
}

impl<T> Visitor<'_> for ScalarVisitor<T> {
    type Value = T;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.expected)
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<T, E> {
        (self.parse)(text).ok_or_else(|| E::invalid_value(Unexpected::Str(text), &self))
    }
}

/// A duration such as `6m` or `1m30s`.
#[derive(Clone, Copy)]
pub(crate) struct Duration(pub(crate) Millis);

impl<'de> Deserialize<'de> for Duration {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(ScalarVisitor {
            expected: "a duration such as `6m` or `1m30s`",
            parse: |text| Unit::Milliseconds.parse(text).map(Millis).map(Duration),
        })
    }
}

named_schema!(Duration, "Duration", {
    "type": "string",
    "minLength": 1,
    "pattern": "^([0-9]+h)?([0-9]+m)?([0-9]+s)?([0-9]+ms)?$",
});

/// A size that is a whole number of GiB.
#[derive(Clone, Copy)]
pub(crate) struct Gibibytes(pub(crate) u64);

impl<'de> Deserialize<'de> for Gibibytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(ScalarVisitor {
            expected: "a size in whole GiB such as `20Gi` or `1Ti`",
            parse: |text| Unit::Gibibytes.parse(text).map(Gibibytes),
        })
    }
}

named_schema!(Gibibytes, "Gibibytes", {
    "anyOf": [{ "type": "string", "pattern": "^(0|[0-9]+[GTPE]i)$" }, { "const": 0 }],
});

/// Any Kubernetes quantity.
#[derive(Clone)]
pub(crate) struct Quantity(cluster::Quantity);

impl Quantity {
    pub(crate) fn get(&self) -> cluster::Quantity {
        self.0.clone()
    }
}

impl<'de> Deserialize<'de> for Quantity {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(ScalarVisitor {
            expected: "a quantity such as `10Gi`, `500M` or `1.5Ti`",
            // Like the API server, ignore surrounding whitespace and store the canonical form.
            parse: |text| {
                let canonical = cluster::Quantity::parse(text.trim()).ok()?.to_string();
                cluster::Quantity::parse(&canonical).ok().map(Quantity)
            },
        })
    }
}

const QUANTITY_PATTERN: &str =
    r"^\s*(?=\S)[-+]?[0-9]*(\.[0-9]*)?([numkMGTPE]|[KMGTPE]i|[eE][-+]?[0-9]+)?\s*$";

named_schema!(Quantity, "Quantity", {
    "anyOf": [
        { "type": "string", "minLength": 1, "pattern": QUANTITY_PATTERN },
        { "type": "number" },
    ],
});

/// A list without duplicates, in which the order is irrelevant.
///
/// The deserializer in `yaml/de.rs` recognizes the name `$Set` and rejects duplicate items.
#[derive(Clone, Deserialize)]
#[serde(rename = "$Set")]
pub(crate) struct Set<T>(Vec<Spanned<T>>);

impl<T> Default for Set<T> {
    fn default() -> Self {
        Set(Vec::new())
    }
}

impl<T> ops::Deref for Set<T> {
    type Target = [Spanned<T>];

    fn deref(&self) -> &[Spanned<T>] {
        &self.0
    }
}

inline_schema!([T: JsonSchema] Set<T>, |generator| {
    "type": "array",
    "items": generator.subschema_for::<T>(),
    "uniqueItems": true,
});

/// A simulator enum whose variants are written as keywords in a story.
pub(crate) trait Vocabulary: Sized {
    /// The name of the type in the JSON schema.
    const NAME: &'static str;

    fn keywords() -> Vec<(&'static str, Self)>;
}

/// Implements [`Vocabulary`] for enums that have `ALL` and `as_str`.
macro_rules! vocabulary {
    ($($name:literal => $type:ty,)*) => {$(
        impl $crate::format::Vocabulary for $type {
            const NAME: &'static str = $name;

            fn keywords() -> Vec<(&'static str, Self)> {
                <$type>::ALL.iter().map(|value| (value.as_str(), *value)).collect()
            }
        }
    )*};
}
pub(crate) use vocabulary;

// These enums are used by several models.
vocabulary! {
    "AccessMode" => volume::AccessMode,
    "VolumeBindingMode" => volume::VolumeBindingMode,
    "ReclaimPolicy" => volume::ReclaimPolicy,
    "DomainKind" => quorum::DomainKind,
}

/// A value of a [`Vocabulary`].
#[derive(Clone, Copy)]
pub(crate) struct Keyword<T>(pub(crate) T);

impl<T> Keyword<T> {
    /// Returns the value of an optional field, or its default.
    pub(crate) fn or(field: Option<Self>, default: T) -> T {
        field.map_or(default, |keyword| keyword.0)
    }
}

impl<'de, T: Vocabulary> Deserialize<'de> for Keyword<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        match T::keywords().into_iter().find(|(name, _)| *name == text) {
            Some((_, value)) => Ok(Keyword(value)),
            None => {
                let message = unknown("value", &text, keyword_names::<T>());
                Err(de::Error::custom(message))
            }
        }
    }
}

impl<T: Vocabulary> JsonSchema for Keyword<T> {
    fn schema_name() -> Cow<'static, str> {
        T::NAME.into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({ "type": "string", "enum": keyword_names::<T>() })
    }
}

fn keyword_names<T: Vocabulary>() -> Vec<&'static str> {
    T::keywords().into_iter().map(|(name, _)| name).collect()
}
