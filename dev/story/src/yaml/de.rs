//! A strict serde deserializer for [`YamlNode`]s that attaches a location to every error.
//!
//! It does not coerce between scalar types, and it rejects nulls and unknown fields.
//!
//! serde's `flatten` and `untagged` buffer their input, which loses locations. As in `quick-xml`,
//! special names are used instead:
//!
//! - A struct field named `$flatten` receives the keys that match no other field. If it is an enum,
//!   there must be exactly one such key, which selects the variant.
//! - An enum variant named `$mapping` receives any mapping, and one named `$value` receives
//!   anything that matches no other variant.
//! - A newtype struct named `$Set` is a list that must not contain duplicates.
//! - A tuple struct named `$Spanned` receives the line, the column and the value (see [`Spanned`]).

use super::node::{ScalarType, Value, YamlNode};
use crate::error::{self, Location, SourceError, quote, suggestion, unknown};
use crate::unit::Unit;
use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::Deserialize;
use serde::de::{self, DeserializeOwned, DeserializeSeed, IntoDeserializer, Unexpected, Visitor};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::marker::PhantomData;
use std::{fmt, ops, slice, vec};

/// Deserializes a value from a node.
pub(crate) fn from_node<T: DeserializeOwned>(node: &YamlNode) -> error::Result<T> {
    Deserializer::new(node)
        .apply(PhantomData)
        .map_err(|error| SourceError {
            location: error.location.unwrap_or(node.location),
            message: error.message,
        })
}

/// A value and its location. Only [`from_node`] can deserialize it.
#[derive(Clone)]
pub(crate) struct Spanned<T> {
    pub(crate) location: Location,
    pub(crate) value: T,
}

impl<T> ops::Deref for Spanned<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Spanned<T> {
    fn deserialize<D: de::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(rename = "$Spanned")]
        struct Parts<T>(usize, usize, T);

        let Parts(line, column, value) = Parts::deserialize(deserializer)?;
        Ok(Spanned {
            location: Location { line, column },
            value,
        })
    }
}

impl<T: JsonSchema> JsonSchema for Spanned<T> {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        T::schema_name()
    }

    fn schema_id() -> Cow<'static, str> {
        std::any::type_name::<Self>().into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        generator.subschema_for::<T>()
    }
}

/// An error that gets the location of the innermost node that was being deserialized.
#[derive(Debug)]
struct Error {
    location: Option<Location>,
    message: String,
}

impl Error {
    fn at(node: &YamlNode, message: String) -> Error {
        Error {
            location: Some(node.location),
            message,
        }
    }

    fn or_at(self, node: &YamlNode) -> Error {
        Error {
            location: self.location.or(Some(node.location)),
            ..self
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Error {}

impl de::Error for Error {
    fn custom<T: fmt::Display>(message: T) -> Error {
        Error {
            location: None,
            message: message.to_string(),
        }
    }

    fn invalid_value(found: Unexpected<'_>, expected: &dyn de::Expected) -> Error {
        let found = if let Unexpected::Str(text) = found {
            quote(text)
        } else {
            found.to_string()
        };
        Error::custom(format!("expected {expected}, found {found}"))
    }

    fn unknown_variant(variant: &str, expected: &'static [&'static str]) -> Error {
        Error::custom(unknown("value", variant, expected.iter().copied()))
    }
}

#[derive(Clone, Copy)]
struct Deserializer<'a> {
    node: &'a YamlNode,
    /// For a `$flatten` field, all fields of the enclosing struct. Otherwise empty.
    siblings: &'static [&'static str],
}

impl<'a> Deserializer<'a> {
    fn new(node: &'a YamlNode) -> Self {
        Deserializer {
            node,
            siblings: &[],
        }
    }

    /// Runs `seed` on this node, and attaches the node's location to an error that has none.
    fn apply<'de, S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(self)
            .map_err(|error| error.or_at(self.node))
    }

    fn mismatch(self, expected: &str) -> Error {
        Error::at(self.node, self.node.mismatch(expected))
    }

    fn list(self) -> Result<&'a [YamlNode], Error> {
        self.node.as_list().ok_or_else(|| self.mismatch("a list"))
    }

    fn mapping(self) -> Result<&'a [(YamlNode, YamlNode)], Error> {
        match &self.node.value {
            Value::Mapping(entries) => Ok(entries),
            _ => Err(self.mismatch("a mapping")),
        }
    }

    fn deny_unknown_keys(self, known: &[&str]) -> Result<(), Error> {
        let entries = self.mapping()?;
        let Some((key, _)) = entries.iter().find(|(key, _)| !is_one_of(key, known)) else {
            return Ok(());
        };
        let candidates = known
            .iter()
            .chain(self.siblings)
            .copied()
            .filter(|name| !name.starts_with('$'));
        let message = unknown("field", key.as_str().unwrap_or_default(), candidates);
        Err(Error::at(key, message))
    }

    /// Selects an enum variant and the node that holds its content.
    fn variant(self, variants: &[&str]) -> Result<Variant<'a>, Error> {
        // In a `$flatten` field, the only key of the mapping selects the variant.
        let is_flattened = !self.siblings.is_empty();
        if is_flattened {
            self.deny_unknown_keys(variants)?;
            let choices = || suggestion("", variants.iter().copied());
            return match self.mapping()? {
                [(key, content)] => Ok(Variant {
                    name: key.as_str().unwrap_or_default(),
                    content,
                }),
                [] => Err(Error::at(self.node, format!("missing action{}", choices()))),
                [(first, _), (second, _), ..] => Err(Error::at(
                    self.node,
                    format!("`{first}` and `{second}` cannot be used together"),
                )),
            };
        }
        let name = match self.node.as_str() {
            Some(name) if is_one_of(self.node, variants) => name,
            _ if variants.contains(&"$mapping") && matches!(self.node.value, Value::Mapping(_)) => {
                "$mapping"
            }
            _ if variants.contains(&"$value") => "$value",
            Some(unknown_name) => unknown_name,
            None => return Err(Error::at(self.node, self.node.string_mismatch())),
        };
        Ok(Variant {
            name,
            content: self.node,
        })
    }
}

/// Returns whether `node` is one of `names`. The special names cannot be written in a file.
fn is_one_of(node: &YamlNode, names: &[&str]) -> bool {
    node.as_str()
        .is_some_and(|name| !name.starts_with('$') && names.contains(&name))
}

impl<'de> de::Deserializer<'de> for Deserializer<'_> {
    type Error = Error;

    /// Presents any scalar as its text, for types that can be written as a string or a number.
    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match &self.node.value {
            Value::Scalar(_, text) => visitor.visit_str(text),
            _ => Err(self.mismatch(&(&visitor as &dyn de::Expected).to_string())),
        }
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match &self.node.value {
            Value::Scalar(ScalarType::Bool, text) if let Ok(value) = text.parse() => {
                visitor.visit_bool(value)
            }
            _ => Err(self.mismatch("`true` or `false`")),
        }
    }

    fn deserialize_u32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match <u64 as Deserialize>::deserialize(self)?.try_into() {
            Ok(value) => visitor.visit_u32(value),
            Err(_) => Err(Error::at(self.node, "the number is too large".to_owned())),
        }
    }

    fn deserialize_u64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match &self.node.value {
            Value::Scalar(ScalarType::Number, text)
                if let Some(value) = Unit::Count.parse(text) =>
            {
                visitor.visit_u64(value)
            }
            _ => Err(self.mismatch("a non-negative integer")),
        }
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.node.as_str() {
            Some(text) => visitor.visit_str(text),
            None => Err(Error::at(self.node, self.node.string_mismatch())),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_some(self)
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_unit()
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        name: &str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        if name == "$Set" {
            let mut seen = BTreeSet::new();
            for item in self.list()? {
                let text = item.to_string();
                if seen.contains(&text) {
                    return Err(Error::at(item, format!("duplicate item {}", quote(&text))));
                }
                seen.insert(text);
            }
        }
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_seq(Items(self.list()?.iter()))
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, len: usize, visitor: V) -> Result<V::Value, Error> {
        match self.list()?.len() {
            found if found == len => self.deserialize_seq(visitor),
            found => Err(Error::at(
                self.node,
                format!("expected a list of length {len}, found {found} items"),
            )),
        }
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        name: &str,
        len: usize,
        visitor: V,
    ) -> Result<V::Value, Error> {
        if name != "$Spanned" {
            return self.deserialize_tuple(len, visitor);
        }
        let Location { line, column } = self.node.location;
        visitor.visit_seq(SpannedParts {
            position: [line, column].into_iter(),
            value: self,
        })
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let entries = self
            .mapping()?
            .iter()
            .map(|(key, value)| (key, Deserializer::new(value)));
        visitor.visit_map(Entries::new(entries))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        if !fields.contains(&"$flatten") {
            self.deny_unknown_keys(fields)?;
            return self.deserialize_map(visitor);
        }

        // Present the keys that match no field as one mapping under the key `$flatten`.
        let (own, rest): (Vec<_>, Vec<_>) = self
            .mapping()?
            .iter()
            .partition(|(key, _)| is_one_of(key, fields));
        let location = self.node.location;
        let key = YamlNode {
            location,
            value: Value::Scalar(ScalarType::String, "$flatten".to_owned()),
        };
        let rest = YamlNode {
            location,
            value: Value::Mapping(rest.into_iter().cloned().collect()),
        };
        let own = own
            .into_iter()
            .map(|(key, value)| (key, Deserializer::new(value)));
        let flattened = Deserializer {
            node: &rest,
            siblings: fields,
        };
        visitor.visit_map(Entries::new([(&key, flattened)].into_iter().chain(own)))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &str,
        variants: &[&str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_enum(self.variant(variants)?)
    }

    serde::forward_to_deserialize_any! {
        i8 i16 i32 i64 u8 u16 f32 f64 char str bytes byte_buf unit unit_struct identifier
    }
}

struct Items<'a>(slice::Iter<'a, YamlNode>);

impl<'de> de::SeqAccess<'de> for Items<'_> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Error> {
        self.0
            .next()
            .map(|item| Deserializer::new(item).apply(seed))
            .transpose()
    }
}

/// Presents a node as the sequence `(line, column, value)`.
struct SpannedParts<'a> {
    position: std::array::IntoIter<usize, 2>,
    value: Deserializer<'a>,
}

impl<'de> de::SeqAccess<'de> for SpannedParts<'_> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Error> {
        match self.position.next() {
            Some(number) => seed.deserialize(number.into_deserializer()).map(Some),
            None => self.value.apply(seed).map(Some),
        }
    }
}

struct Entries<'a> {
    remaining: vec::IntoIter<(&'a YamlNode, Deserializer<'a>)>,
    next_value: Option<Deserializer<'a>>,
}

impl<'a> Entries<'a> {
    fn new(entries: impl Iterator<Item = (&'a YamlNode, Deserializer<'a>)>) -> Self {
        Entries {
            remaining: entries.collect::<Vec<_>>().into_iter(),
            next_value: None,
        }
    }
}

impl<'de> de::MapAccess<'de> for Entries<'_> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Error> {
        let Some((key, value)) = self.remaining.next() else {
            return Ok(None);
        };
        self.next_value = Some(value);
        Deserializer::new(key).apply(seed).map(Some)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        match self.next_value.take() {
            Some(value) => value.apply(seed),
            None => Err(de::Error::custom("a value was requested before its key")),
        }
    }
}

struct Variant<'a> {
    name: &'a str,
    content: &'a YamlNode,
}

impl<'de> de::EnumAccess<'de> for Variant<'_> {
    type Error = Error;
    type Variant = Self;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Self), Error> {
        let name = de::value::StrDeserializer::<Error>::new(self.name);
        Ok((seed.deserialize(name)?, self))
    }
}

impl<'de> de::VariantAccess<'de> for Variant<'_> {
    type Error = Error;

    fn unit_variant(self) -> Result<(), Error> {
        Ok(())
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        Deserializer::new(self.content).apply(seed)
    }

    fn tuple_variant<V: Visitor<'de>>(self, len: usize, visitor: V) -> Result<V::Value, Error> {
        de::Deserializer::deserialize_tuple(Deserializer::new(self.content), len, visitor)
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        de::Deserializer::deserialize_struct(Deserializer::new(self.content), "", fields, visitor)
            .map_err(|error| error.or_at(self.content))
    }
}
