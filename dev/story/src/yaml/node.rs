//! The syntax tree of a file.

use crate::error::{Location, quote};
use std::fmt;

/// A YAML node. An alias has the location of the node that it refers to.
#[derive(Clone, Debug)]
pub(crate) struct YamlNode {
    pub(crate) location: Location,
    pub(super) value: Value,
}

#[derive(Clone, Debug)]
pub(super) enum Value {
    Null,
    /// The text is kept as written, because `1e9` and `1000000000` are different quantity formats.
    Scalar(ScalarType, String),
    List(Vec<YamlNode>),
    /// The keys are unique strings.
    Mapping(Vec<(YamlNode, YamlNode)>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ScalarType {
    String,
    Number,
    /// Includes the YAML 1.1 spellings `yes`, `no`, `on` and `off`.
    Bool,
}

impl YamlNode {
    /// Returns the text of a string, or `None` for any other node.
    pub(super) fn as_str(&self) -> Option<&str> {
        match &self.value {
            Value::Scalar(ScalarType::String, text) => Some(text),
            _ => None,
        }
    }

    /// Returns the items of a list, or `None` for any other node.
    pub(crate) fn as_list(&self) -> Option<&[YamlNode]> {
        match &self.value {
            Value::List(items) => Some(items),
            _ => None,
        }
    }

    /// Returns the entries of a mapping in source order. Other nodes have no entries.
    pub(crate) fn entries(&self) -> impl Iterator<Item = (&str, &YamlNode)> {
        let entries = match &self.value {
            Value::Mapping(entries) => &entries[..],
            _ => &[],
        };
        entries
            .iter()
            .filter_map(|(key, value)| Some((key.as_str()?, value)))
    }

    pub(crate) fn get(&self, key: &str) -> Option<&YamlNode> {
        self.entries()
            .find(|(name, _)| *name == key)
            .map(|(_, value)| value)
    }

    /// Formats the message for a type mismatch.
    pub(super) fn mismatch(&self, expected: &str) -> String {
        let found = match &self.value {
            Value::Null => "an empty value".to_owned(),
            Value::Scalar(ScalarType::String, text) => format!("the string {}", quote(text)),
            Value::Scalar(ScalarType::Number, text) => format!("the number {}", quote(text)),
            Value::Scalar(ScalarType::Bool, text) => format!("the boolean {}", quote(text)),
            Value::List(_) => "a list".to_owned(),
            Value::Mapping(_) => "a mapping".to_owned(),
        };
        format!("expected {expected}, found {found}")
    }

    /// Formats the message for a node that should have been a string.
    pub(super) fn string_mismatch(&self) -> String {
        let advice = if matches!(self.value, Value::Scalar(..)) {
            "; put it in quotes"
        } else {
            ""
        };
        self.mismatch("a string") + advice
    }
}

/// Formats the node on one line in flow style, without quotes.
impl fmt::Display for YamlNode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.value {
            Value::Null => f.write_str("null"),
            Value::Scalar(_, text) => f.write_str(text.trim()),
            Value::List(items) => {
                let items: Vec<String> = items.iter().map(YamlNode::to_string).collect();
                write!(f, "[{}]", items.join(", "))
            }
            Value::Mapping(entries) => {
                let entries: Vec<String> = entries
                    .iter()
                    .map(|(key, value)| format!("{key}: {value}"))
                    .collect();
                write!(f, "{{{}}}", entries.join(", "))
            }
        }
    }
}
