//! The tree of a YAML or JSON document, with the input line of every node.
//!
//! The types of `k8s-openapi` do not fit here: they need a complete object and keep no positions,
//! whereas the input may be truncated anywhere and a diagnosis cites the lines that it is based on.

use std::borrow::Cow;
use std::str::FromStr;

/// A value and its position.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct YamlNode<'t> {
    /// The 1-based input line. For a value in a mapping, the line of its key.
    pub line: u32,
    /// Whether it is a scalar that is quoted, a block, or tagged as a string. Only a loader from
    /// `Loader::verbatim` sets this.
    pub(crate) is_string: bool,
    /// The node's scalar, sequence or mapping.
    pub value: Value<'t>,
}

/// A YAML or JSON value. Numbers and booleans are kept as text; see [`YamlNode::parsed_at`].
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Value<'t> {
    /// `null`, `~` or nothing.
    #[default]
    Null,
    /// Any other scalar.
    Text(Cow<'t, str>),
    /// A sequence.
    List(Vec<YamlNode<'t>>),
    /// A mapping, in the order of the input.
    Map(Vec<Entry<'t>>),
}

/// A key of a mapping and its value.
pub type Entry<'t> = (Cow<'t, str>, YamlNode<'t>);

impl<'t> YamlNode<'t> {
    /// Creates a node on a 1-based line.
    pub fn new(line: u32, value: Value<'t>) -> YamlNode<'t> {
        YamlNode {
            line,
            is_string: false,
            value,
        }
    }

    /// Returns a copy that does not borrow from the input.
    pub fn to_static(&self) -> YamlNode<'static> {
        let value = match &self.value {
            Value::Null => Value::Null,
            Value::Text(text) => Value::Text(text.to_string().into()),
            Value::List(items) => Value::List(items.iter().map(YamlNode::to_static).collect()),
            Value::Map(entries) => Value::Map(
                entries
                    .iter()
                    .map(|(key, value)| (key.to_string().into(), value.to_static()))
                    .collect(),
            ),
        };
        YamlNode::new(self.line, value)
    }

    /// The number of levels below this node, which is 0 for a scalar or an empty collection.
    pub fn depth(&self) -> usize {
        let values = self.pairs().iter().map(|(_, value)| value);
        let children = self.list().iter().chain(values);
        children.map(|child| child.depth() + 1).max().unwrap_or(0)
    }

    /// The node at a path, such as `["metadata", "name"]`.
    pub fn at(&self, path: &[&str]) -> Option<&YamlNode<'t>> {
        path.iter().try_fold(self, |node, wanted| {
            node.pairs()
                .iter()
                .find(|(key, _)| key == wanted)
                .map(|(_, value)| value)
        })
    }

    /// The value of a key of this mapping, for modification.
    pub fn get_mut(&mut self, key: &str) -> Option<&mut YamlNode<'t>> {
        let Value::Map(entries) = &mut self.value else {
            return None;
        };
        let (_, value) = entries.iter_mut().find(|(other, _)| other == key)?;
        Some(value)
    }

    /// Adds a scalar to this mapping, unless it already has the key.
    pub fn insert_if_missing(&mut self, key: &'static str, text: &str) {
        if self.at(&[key]).is_none()
            && let Value::Map(entries) = &mut self.value
        {
            let value = Value::Text(text.to_owned().into());
            entries.push((key.into(), YamlNode::new(self.line, value)));
        }
    }

    /// The text of a non-empty scalar.
    pub fn text(&self) -> Option<&str> {
        match &self.value {
            Value::Text(text) if !text.is_empty() => Some(text),
            _ => None,
        }
    }

    /// The text of the non-empty scalar at a path.
    pub fn text_at(&self, path: &[&str]) -> Option<&str> {
        self.at(path)?.text()
    }

    /// The scalar at a path, converted with [`parse_scalar`].
    pub fn parsed_at<T: FromStr>(&self, path: &[&str]) -> Option<T> {
        parse_scalar(self.text_at(path)?)
    }

    /// The scalar as a boolean, in any of the YAML 1.1 spellings that kubectl accepts.
    pub fn bool(&self) -> Option<bool> {
        match self.text()?.to_ascii_lowercase().as_str() {
            "true" | "yes" | "y" | "on" => Some(true),
            "false" | "no" | "n" | "off" => Some(false),
            _ => None,
        }
    }

    /// The boolean at a path.
    pub fn bool_at(&self, path: &[&str]) -> Option<bool> {
        self.at(path)?.bool()
    }

    /// The items of a sequence. Empty for any other value.
    pub fn list(&self) -> &[YamlNode<'t>] {
        match &self.value {
            Value::List(items) => items,
            _ => &[],
        }
    }

    /// The items of the sequence at a path.
    pub fn list_at(&self, path: &[&str]) -> &[YamlNode<'t>] {
        self.at(path).map_or(&[], YamlNode::list)
    }

    /// Reads each item of the sequence at a path, and skips those that cannot be read.
    pub fn read_list<T>(&self, path: &[&str], read: impl FnMut(&Self) -> Option<T>) -> Vec<T> {
        self.list_at(path).iter().filter_map(read).collect()
    }

    /// The entries of a mapping. Empty for any other value.
    pub fn pairs(&self) -> &[Entry<'t>] {
        match &self.value {
            Value::Map(entries) => entries,
            _ => &[],
        }
    }
}

/// Borrows the strings of a JSON value, which has no lines.
impl<'t> From<&'t serde_json::Value> for YamlNode<'t> {
    fn from(json: &'t serde_json::Value) -> YamlNode<'t> {
        use serde_json::Value as Json;
        let value = match json {
            Json::Null => Value::Null,
            Json::String(text) => Value::Text(text.into()),
            Json::Bool(_) | Json::Number(_) => Value::Text(json.to_string().into()),
            Json::Array(items) => Value::List(items.iter().map(Into::into).collect()),
            Json::Object(fields) => Value::Map(
                fields
                    .iter()
                    .map(|(key, value)| (key.into(), value.into()))
                    .collect(),
            ),
        };
        YamlNode::new(0, value)
    }
}

/// Parses a scalar as a `T`. Like kubectl, it accepts a number such as `1.0` as an integer.
pub fn parse_scalar<T: FromStr>(text: &str) -> Option<T> {
    text.parse().ok().or_else(|| {
        let (integer, fraction) = text.split_once('.')?;
        let is_whole = fraction.bytes().all(|digit| digit == b'0');
        integer.parse().ok().filter(|_| is_whole)
    })
}
