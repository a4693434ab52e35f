//! The top-level structure of a story file.

use super::values::{NameRef, Text};
use crate::yaml::Spanned;
use serde::Deserialize;
use serde::de::value::MapAccessDeserializer;
use serde::de::{DeserializeSeed, Deserializer, Error, IntoDeserializer, MapAccess, Visitor};
use std::fmt;
use std::marker::PhantomData;

/// The text of a title or of a `because` field.
pub(crate) type ShortText = Text<300>;

/// A story file. The types of `given`, `steps` and `expect` depend on the model.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Document<Given, Step, Facts> {
    #[expect(dead_code, reason = "the title is for the reader of the file")]
    title: ShortText,
    pub(crate) model: Spanned<String>,
    pub(crate) given: Spanned<Given>,
    pub(crate) steps: Spanned<Vec<Spanned<Step>>>,
    #[serde(
        default = "Option::default",
        deserialize_with = "crate::expect::non_null"
    )]
    #[serde(bound = "Facts: Deserialize<'de>")]
    pub(crate) expect: Option<Spanned<Facts>>,
    pub(crate) because: Option<Spanned<ShortText>>,
}

/// A mapping with one action, whose key selects the variant of `Action`, and the optional keys
/// `as`, `expect` and `because`.
pub(crate) struct Step<Action, Facts> {
    /// The key of the action.
    pub(crate) name: String,
    pub(crate) action: Action,
    pub(crate) alias: Option<NameRef>,
    pub(crate) expect: Option<Spanned<Facts>>,
    pub(crate) because: Option<Spanned<ShortText>>,
}

impl<'de, A: Deserialize<'de>, F: Deserialize<'de>> Deserialize<'de> for Step<A, F> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(StepVisitor(PhantomData))
    }
}

struct StepVisitor<A, F>(PhantomData<(A, F)>);

impl<'de, A: Deserialize<'de>, F: Deserialize<'de>> Visitor<'de> for StepVisitor<A, F> {
    type Value = Step<A, F>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a step")
    }

    fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<Self::Value, M::Error> {
        let (mut action, mut alias, mut expect, mut because) = (None, None, None, None);
        while let Some(key) = map.next_key::<String>()? {
            match key.as_str() {
                "as" => alias = Some(map.next_value()?),
                "expect" => expect = Some(map.next_value()?),
                "because" => because = Some(map.next_value()?),
                _ if action.is_some() => {
                    return Err(Error::unknown_field(&key, &["as", "expect", "because"]));
                }
                _ => {
                    let entry = Entry {
                        key: Some(&key),
                        map: &mut map,
                    };
                    let value = A::deserialize(MapAccessDeserializer::new(entry))?;
                    action = Some((key, value));
                }
            }
        }
        let (name, action) = action.ok_or_else(|| Error::custom("the step has no action"))?;
        Ok(Step {
            name,
            action,
            alias,
            expect,
            because,
        })
    }
}

/// The current entry of `map`, whose key has been read already, as a mapping of its own.
struct Entry<'a, M> {
    key: Option<&'a str>,
    map: &'a mut M,
}

impl<'de, M: MapAccess<'de>> MapAccess<'de> for Entry<'_, M> {
    type Error = M::Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, M::Error> {
        let key = self.key.take();
        key.map(|key| seed.deserialize(key.into_deserializer()))
            .transpose()
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, M::Error> {
        self.map.next_value_seed(seed)
    }
}
