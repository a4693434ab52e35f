//! The serde types from which each model builds its `expect` block.

use super::matcher::{FieldMatcher, Matcher};
use crate::error::{Location, Result, unknown};
use crate::format::{Duration, Gibibytes, Name, Names, Quantity, Set};
use crate::unit::Unit;
use crate::yaml::Spanned;
use serde::Deserialize;
use serde::de::value::{MapAccessDeserializer, SeqAccessDeserializer, StrDeserializer};
use serde::de::{
    self, DeserializeOwned, Deserializer, IntoDeserializer, MapAccess, SeqAccess, Visitor,
};
use std::collections::BTreeSet;
use std::fmt;
use std::marker::PhantomData;

/// An expected value, as written in a story.
pub(crate) trait Pattern: DeserializeOwned {
    /// Whether the value is written as a list. Lists are rejected for all other patterns, because
    /// serde would otherwise assign the items to a struct's fields by position.
    const IS_LIST: bool = false;

    /// Validates the names and ranges in the value, which is at `location`.
    fn compile(&self, location: Location, scope: &Scope<'_>) -> Result<Matcher>;
}

/// A whole `expect` block.
pub(crate) trait ExpectBlock: Pattern {
    /// Returns the expected outcome of the step: `ok`, or the slug of a rule.
    fn outcome(&self) -> Option<&Spanned<String>>;
}

/// What the names in an `expect` block are checked against.
pub(crate) struct Scope<'a> {
    pub(crate) names: &'a Names,
    /// The outcome that the enclosing step expects.
    pub(crate) outcome: Option<&'a str>,
}

/// Returns whether a step expects the outcome `unknown-KIND`, which allows it to name an object of
/// that kind that does not exist.
pub(crate) fn is_expected_unknown(outcome: Option<&str>, kind: &str) -> bool {
    outcome.and_then(|slug| slug.strip_prefix("unknown-")) == Some(kind)
}

/// Defines structs of expected facts. Every field is optional and may also be `absent`. The first
/// struct is the model's [`ExpectBlock`], and also has the field `outcome`.
///
/// The keys are the field names in camelCase, and must match those of the observed `Fact` record.
macro_rules! facts {
    (
        pub(crate) struct $block:ident { $($fields:tt)* }
        $(struct $name:ident $(<$param:ident>)? { $($nested:tt)* })*
    ) => {
        facts!(@record [outcome] pub(crate) struct $block { $($fields)* });
        $(facts!(@record [] struct $name $(<$param>)? { $($nested)* });)*

        impl $crate::expect::ExpectBlock for $block {
            fn outcome(&self) -> Option<&$crate::yaml::Spanned<String>> {
                self.outcome.as_ref()
            }
        }
    };
    (
        @record [$($outcome:ident)?] $visibility:vis struct $name:ident $(<$param:ident>)? {
            $($(#[$field_meta:meta])* $field:ident: $type:ty,)*
        }
    ) => {
        #[derive(serde::Deserialize)]
        #[serde(rename_all = "camelCase", deny_unknown_fields, bound = "")]
        $visibility struct $name $(<$param: $crate::expect::Pattern>)? {
            $(
                #[serde(default, deserialize_with = "crate::expect::non_null")]
                $outcome: Option<$crate::yaml::Spanned<String>>,
            )?
            $(
                $(#[$field_meta])*
                #[serde(default = "Option::default", deserialize_with = "crate::expect::non_null")]
                $field: Option<$crate::yaml::Spanned<$crate::expect::Expect<$type>>>,
            )*
        }

        impl $(<$param: $crate::expect::Pattern>)? $crate::expect::Pattern for $name $(<$param>)? {
            fn compile(
                &self,
                _: $crate::error::Location,
                scope: &$crate::expect::Scope<'_>,
            ) -> $crate::error::Result<$crate::expect::Matcher> {
                let mut fields: Vec<$crate::expect::FieldMatcher> = Vec::new();
                $(if let Some(value) = &self.$field {
                    let key = heck::ToLowerCamelCase::to_lower_camel_case(stringify!($field));
                    fields.push($crate::expect::compile_field(key, value, scope)?);
                })*
                fields.sort_by_key(|field| field.location);
                Ok($crate::expect::Matcher::Record(fields))
            }
        }
    };
}
pub(crate) use facts;

/// Deserializes an optional field that must not be null. Otherwise a key without a value, such as
/// `phase:`, would be accepted and check nothing.
pub(crate) fn non_null<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    deserializer: D,
) -> Result<Option<T>, D::Error> {
    T::deserialize(deserializer).map(Some)
}

pub(crate) fn compile_field(
    key: String,
    value: &Spanned<impl Pattern>,
    scope: &Scope<'_>,
) -> Result<FieldMatcher> {
    Ok(FieldMatcher {
        key,
        location: value.location,
        matcher: value.compile(value.location, scope)?,
    })
}

fn compile_items(items: &[Spanned<impl Pattern>], scope: &Scope<'_>) -> Result<Vec<Matcher>> {
    items
        .iter()
        .map(|item| item.compile(item.location, scope))
        .collect()
}

/// A pattern, or the word `absent`.
pub(crate) enum Expect<T> {
    Absent,
    Present(T),
}

impl<'de, T: Pattern> Deserialize<'de> for Expect<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = deserializer.deserialize_any(WordOr("absent", PhantomData))?;
        Ok(value.map_or(Expect::Absent, Expect::Present))
    }
}

/// Visits a reserved word, for which it returns `None`, or else a `T`.
struct WordOr<T>(&'static str, PhantomData<T>);

impl<'de, T: Pattern> Visitor<'de> for WordOr<T> {
    type Value = Option<T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a value or `{}`", self.0)
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Option<T>, E> {
        if text == self.0 {
            return Ok(None);
        }
        T::deserialize(text.into_deserializer()).map(Some)
    }

    fn visit_bool<E: de::Error>(self, value: bool) -> Result<Option<T>, E> {
        T::deserialize(value.into_deserializer()).map(Some)
    }

    /// Counts, sizes and quantities are all parsed from their text.
    fn visit_u64<E: de::Error>(self, value: u64) -> Result<Option<T>, E> {
        self.visit_str(&value.to_string())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, items: A) -> Result<Option<T>, A::Error> {
        if !T::IS_LIST {
            return Err(de::Error::custom("this fact is not a list"));
        }
        T::deserialize(SeqAccessDeserializer::new(items)).map(Some)
    }

    fn visit_map<A: MapAccess<'de>>(self, entries: A) -> Result<Option<T>, A::Error> {
        T::deserialize(MapAccessDeserializer::new(entries)).map(Some)
    }
}

impl<T: Pattern> Pattern for Expect<T> {
    fn compile(&self, location: Location, scope: &Scope<'_>) -> Result<Matcher> {
        match self {
            Expect::Absent => Ok(Matcher::Absent),
            Expect::Present(pattern) => pattern.compile(location, scope),
        }
    }
}

/// Matches exactly this string, which must be a valid `T`.
pub(crate) struct Literal<T>(String, PhantomData<T>);

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Literal<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        let validator: StrDeserializer<'_, D::Error> = StrDeserializer::new(&text);
        T::deserialize(validator)?;
        Ok(Literal(text, PhantomData))
    }
}

impl<T: DeserializeOwned> Pattern for Literal<T> {
    fn compile(&self, _: Location, _: &Scope<'_>) -> Result<Matcher> {
        Ok(Matcher::Text(self.0.clone()))
    }
}

/// Matches exactly this string, which must be the name of a variant of the simulator's enum `T`.
#[derive(Deserialize)]
#[serde(transparent)]
pub(crate) struct Variant<T>(String, PhantomData<T>);

impl<T: strum::VariantNames> Pattern for Variant<T> {
    fn compile(&self, location: Location, _: &Scope<'_>) -> Result<Matcher> {
        if !T::VARIANTS.contains(&self.0.as_str()) {
            return Err(location.error(unknown("value", &self.0, T::VARIANTS.iter().copied())));
        }
        Ok(Matcher::Text(self.0.clone()))
    }
}

/// Defines patterns for names that the story must declare.
macro_rules! declared_names {
    ($($name:ident => $kind:literal,)*) => {$(
        #[derive(Deserialize)]
        #[serde(transparent)]
        pub(crate) struct $name(Name);

        impl Pattern for $name {
            fn compile(&self, location: Location, scope: &Scope<'_>) -> Result<Matcher> {
                if !is_expected_unknown(scope.outcome, $kind) {
                    scope.names.check($kind, self.0.as_str(), location)?;
                }
                self.0.compile(location, scope)
            }
        }
    )*};
}

declared_names! {
    ClaimName => "claim",
    ClassName => "class",
    DomainName => "domain",
    MemberName => "member",
    NodeName => "node",
}

impl Pattern for Name {
    fn compile(&self, _: Location, _: &Scope<'_>) -> Result<Matcher> {
        Ok(Matcher::Text(self.as_str().to_owned()))
    }
}

impl Pattern for Quantity {
    fn compile(&self, _: Location, _: &Scope<'_>) -> Result<Matcher> {
        Ok(Matcher::Text(self.get().to_string()))
    }
}

impl Pattern for bool {
    fn compile(&self, _: Location, _: &Scope<'_>) -> Result<Matcher> {
        Ok(Matcher::Bool(*self))
    }
}

/// A value that can be compared with a range.
pub(crate) trait Numeric: Copy + DeserializeOwned {
    const UNIT: Unit;

    fn value(self) -> u64;
}

impl Numeric for u64 {
    const UNIT: Unit = Unit::Count;

    fn value(self) -> u64 {
        self
    }
}

impl Numeric for Gibibytes {
    const UNIT: Unit = Unit::Gibibytes;

    fn value(self) -> u64 {
        self.0
    }
}

impl Numeric for Duration {
    const UNIT: Unit = Unit::Milliseconds;

    fn value(self) -> u64 {
        self.0.0
    }
}

/// An exact number or an inclusive range.
pub(crate) enum Number<T> {
    /// The value in the unit of `T`.
    Exact(u64),
    Range(Range<T>),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, bound = "T: Numeric")]
pub(crate) struct Range<T> {
    #[serde(default = "Option::default", deserialize_with = "non_null")]
    from: Option<T>,
    #[serde(default = "Option::default", deserialize_with = "non_null")]
    to: Option<T>,
}

impl<'de, T: Numeric> Deserialize<'de> for Number<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(NumberVisitor(PhantomData))
    }
}

struct NumberVisitor<T>(PhantomData<T>);

impl<'de, T: Numeric> Visitor<'de> for NumberVisitor<T> {
    type Value = Number<T>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, or a range", T::UNIT.description())
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Number<T>, E> {
        let number = T::UNIT.parse(text).map(Number::Exact);
        number.ok_or_else(|| E::invalid_value(de::Unexpected::Str(text), &self))
    }

    fn visit_u64<E: de::Error>(self, value: u64) -> Result<Number<T>, E> {
        self.visit_str(&value.to_string())
    }

    fn visit_map<A: MapAccess<'de>>(self, entries: A) -> Result<Number<T>, A::Error> {
        Range::deserialize(MapAccessDeserializer::new(entries)).map(Number::Range)
    }
}

pub(crate) type Count = Number<u64>;

impl<T: Numeric> Pattern for Number<T> {
    fn compile(&self, location: Location, _: &Scope<'_>) -> Result<Matcher> {
        match *self {
            Number::Exact(number) => Ok(Matcher::Number(T::UNIT, number)),
            Number::Range(Range { from, to }) => match (from.map(T::value), to.map(T::value)) {
                (None, None) => Err(location.error("a range needs `from`, `to` or both")),
                (Some(from), Some(to)) if from > to => {
                    Err(location.error("`from` is greater than `to`"))
                }
                (from, to) => Ok(Matcher::Range(T::UNIT, from, to)),
            },
        }
    }
}

/// A duration, a range of durations, or the word `never`.
pub(crate) enum Time {
    Never,
    After(Number<Duration>),
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = deserializer.deserialize_any(WordOr("never", PhantomData))?;
        Ok(value.map_or(Time::Never, Time::After))
    }
}

impl Pattern for Time {
    fn compile(&self, location: Location, scope: &Scope<'_>) -> Result<Matcher> {
        match self {
            Time::Never => Ok(Matcher::Never),
            Time::After(duration) => duration.compile(location, scope),
        }
    }
}

/// A list that must match in order.
pub(crate) type List<T> = Vec<Spanned<T>>;

impl<T: Pattern> Pattern for List<T> {
    const IS_LIST: bool = true;

    fn compile(&self, _: Location, scope: &Scope<'_>) -> Result<Matcher> {
        compile_items(self, scope).map(Matcher::List)
    }
}

impl<T: Pattern> Pattern for Set<T> {
    const IS_LIST: bool = true;

    fn compile(&self, _: Location, scope: &Scope<'_>) -> Result<Matcher> {
        let matchers = compile_items(self, scope)?;
        let mut seen = BTreeSet::new();
        for (item, matcher) in self.iter().zip(&matchers) {
            if !seen.insert(matcher.to_string()) {
                return Err(item.location.error(format!("duplicate item `{matcher}`")));
            }
        }
        Ok(Matcher::Set(matchers))
    }
}

/// Expectations about objects, keyed by name. `{}` means that there are no such objects.
pub(crate) struct Map<K, V>(Vec<(Spanned<K>, Spanned<Expect<V>>)>);

impl<'de, K: Deserialize<'de>, V: Pattern> Deserialize<'de> for Map<K, V> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Map(Vec::new()))
    }
}

impl<'de, K: Deserialize<'de>, V: Pattern> Visitor<'de> for Map<K, V> {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a mapping")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut entries: A) -> Result<Self, A::Error> {
        while let Some(entry) = entries.next_entry()? {
            self.0.push(entry);
        }
        Ok(self)
    }
}

impl<K: Pattern, V: Pattern> Pattern for Map<K, V> {
    fn compile(&self, _: Location, scope: &Scope<'_>) -> Result<Matcher> {
        if self.0.is_empty() {
            return Ok(Matcher::NoObjects);
        }
        let fields = self.0.iter().map(|(key, value)| {
            let key = key.compile(key.location, scope)?.to_string();
            compile_field(key, value, scope)
        });
        fields.collect::<Result<_>>().map(Matcher::Record)
    }
}

#[cfg(test)]
mod tests {
    use super::{Count, List, Pattern, Scope, Time};
    use crate::error::Location;
    use crate::expect::Fact;
    use crate::format::{Name, Names, Set};
    use crate::yaml;
    use tsunagu_model::time::Millis;

    facts! {
        pub(crate) struct Facts {
            detached: Time,
            freed: Time,
            retries: Count,
            ordered: List<Name>,
            unordered: Set<Name>,
            existing: Object,
            missing: Object,
        }

        struct Object {
            ready: bool,
        }
    }

    /// Checks a single expectation against fixed facts. Returns a description if it fails.
    fn check(text: &str) -> Result<(), String> {
        let facts = Fact::record([
            ("detached", Fact::time(Millis(390_000))),
            ("freed", Fact::Never),
            ("retries", Fact::count(3)),
            ("ordered", Fact::texts(["a", "b"])),
            ("unordered", Fact::texts(["a", "b"])),
            ("existing", Fact::record([("ready", Fact::Bool(true))])),
        ]);
        let pattern: Facts = yaml::parse(text.as_bytes()).expect("valid facts");
        let scope = Scope {
            names: &Names::default(),
            outcome: None,
        };
        let checks = pattern
            .compile(Location::START, &scope)
            .expect("a valid pattern")
            .check(&facts, None);
        let [check] = &checks[..] else {
            panic!("expected one check: {checks:?}")
        };
        if check.passed {
            Ok(())
        } else {
            Err(format!(
                "{}: {}, got {}",
                check.path, check.expected, check.actual
            ))
        }
    }

    #[test]
    fn times_match_exactly_or_by_range_or_never() {
        for value in [
            "6m30s",
            "{from: 6m, to: 7m}",
            "{from: 6m30s}",
            "{to: 6m30s}",
        ] {
            assert_eq!(check(&format!("detached: {value}")), Ok(()));
        }
        assert_eq!(check("freed: never"), Ok(()));
        assert_eq!(check("detached: 6m"), Err("detached: 6m, got 6m30s".into()));
        assert_eq!(
            check("detached: {from: 7m, to: 8m}"),
            Err("detached: 7m to 8m, got 6m30s".into())
        );
        assert_eq!(
            check("detached: {to: 6m}"),
            Err("detached: 6m or less, got 6m30s".into())
        );
        assert_eq!(
            check("detached: never"),
            Err("detached: never, got 6m30s".into())
        );
        assert_eq!(
            check("freed: {from: 1s}"),
            Err("freed: 1s or more, got never".into())
        );
    }

    #[test]
    fn counts_match_exactly_or_by_range() {
        assert!(check("retries: 3").is_ok());
        assert!(check("retries: {from: 1, to: 3}").is_ok());
        assert!(check("retries: {from: 4}").is_err());
    }

    #[test]
    fn order_matters_in_lists_but_not_in_sets() {
        assert!(check("ordered: [a, b]").is_ok());
        assert!(check("ordered: [b, a]").is_err());
        assert!(check("ordered: [a]").is_err());
        assert!(check("unordered: [b, a]").is_ok());
        assert!(check("unordered: [b]").is_err());
        assert!(check("unordered: [a, c]").is_err());
    }

    #[test]
    fn missing_object_matches_only_absent() {
        assert!(check("missing: absent").is_ok());
        assert!(check("existing: {}").is_ok());
        assert!(check("existing: absent").is_err());
        assert_eq!(
            check("missing: {}"),
            Err("missing: present, got absent".into())
        );
        assert_eq!(
            check("missing: {ready: absent}"),
            Err("missing.ready: absent, got nothing (missing does not exist)".into())
        );
    }
}
