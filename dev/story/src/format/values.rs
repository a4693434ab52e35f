//! Validated scalar types.

use crate::error::{quote, unknown};
use crate::unit::Unit;
use crate::yaml::Spanned;
use serde::Deserialize;
use serde::de::{self, Deserializer, Unexpected};
use std::ops;
use tsunagu_model::names::{self, InvalidName};
use tsunagu_model::time::Millis;
use tsunagu_model::{cluster, quorum, volume};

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

/// Parses the text of a scalar, which may be written as a string or as a number.
fn parse_scalar<'de, D: Deserializer<'de>, T>(
    deserializer: D,
    expected: &str,
    parse: fn(&str) -> Option<T>,
) -> Result<T, D::Error> {
    let text = String::deserialize(deserializer)?;
    parse(&text).ok_or_else(|| de::Error::invalid_value(Unexpected::Str(&text), &expected))
}

/// A duration such as `6m` or `1m30s`.
#[derive(Clone, Copy)]
pub(crate) struct Duration(pub(crate) Millis);

impl<'de> Deserialize<'de> for Duration {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        parse_scalar(deserializer, Unit::Milliseconds.description(), |text| {
            Unit::Milliseconds.parse(text).map(Millis).map(Duration)
        })
    }
}

/// A size that is a whole number of GiB.
#[derive(Clone, Copy)]
pub(crate) struct Gibibytes(pub(crate) u64);

impl<'de> Deserialize<'de> for Gibibytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        parse_scalar(deserializer, Unit::Gibibytes.description(), |text| {
            Unit::Gibibytes.parse(text).map(Gibibytes)
        })
    }
}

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
        // Like the API server, ignore surrounding whitespace and store the canonical form.
        parse_scalar(
            deserializer,
            "a quantity such as `10Gi`, `500M` or `1.5Ti`",
            |text| {
                let canonical = cluster::Quantity::parse(text.trim()).ok()?.to_string();
                cluster::Quantity::parse(&canonical).ok().map(Quantity)
            },
        )
    }
}

/// A list in which the order is irrelevant.
#[derive(Clone, Deserialize)]
#[serde(transparent)]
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

/// A simulator enum whose variants are written as keywords in a story.
pub(crate) trait Vocabulary: Sized {
    fn keywords() -> Vec<(&'static str, Self)>;
}

/// Implements [`Vocabulary`] for enums that have `ALL` and `as_str`.
macro_rules! vocabulary {
    ($($type:ty,)*) => {$(
        impl $crate::format::Vocabulary for $type {
            fn keywords() -> Vec<(&'static str, Self)> {
                <$type>::ALL.iter().map(|value| (value.as_str(), *value)).collect()
            }
        }
    )*};
}
pub(crate) use vocabulary;

// These enums are used by several models.
vocabulary! {
    volume::AccessMode,
    volume::VolumeBindingMode,
    volume::ReclaimPolicy,
    quorum::DomainKind,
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
                let names = T::keywords().into_iter().map(|(name, _)| name);
                Err(de::Error::custom(unknown("value", &text, names)))
            }
        }
    }
}
