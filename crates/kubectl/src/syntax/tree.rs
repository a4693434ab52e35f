//! What YAML and JSON have in common: maps, lists and texts, each with its line.
//!
//! The types of `k8s-openapi` are not used here: they want a whole object, and keep no lines. A
//! paste is cut off anywhere, and an answer says on which lines it rests.

use std::borrow::Cow;

/// A value, and where it begins.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Node<'t> {
    pub(crate) line: u32,
    pub(crate) value: Value<'t>,
}

/// What a value is. Numbers and truths are texts: who asks for them reads them.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Value<'t> {
    /// `null`, or cut off.
    #[default]
    Nothing,
    Text(Cow<'t, str>),
    List(Vec<Node<'t>>),
    Map(Vec<(Cow<'t, str>, Node<'t>)>),
}

/// The deepest nesting that is read; objects of Kubernetes have some 15 levels.
pub(crate) const DEEPEST: usize = 60;

impl<'t> Node<'t> {
    pub(crate) fn new(line: u32, value: Value<'t>) -> Node<'t> {
        Node { line, value }
    }

    /// The value below these keys, such as `["metadata", "name"]`.
    pub(crate) fn at(&self, keys: &[&str]) -> Option<&Node<'t>> {
        keys.iter().try_fold(self, |node, key| match &node.value {
            Value::Map(pairs) => pairs.iter().find(|(name, _)| name == key).map(|(_, node)| node),
            _ => None,
        })
    }

    /// Its text, if it is one and not empty.
    pub(crate) fn text(&self) -> Option<&str> {
        match &self.value {
            Value::Text(text) if !text.is_empty() => Some(text),
            _ => None,
        }
    }

    /// The text below these keys.
    pub(crate) fn text_at(&self, keys: &[&str]) -> Option<&str> {
        self.at(keys)?.text()
    }

    /// The number or truth below these keys.
    pub(crate) fn parsed_at<N: std::str::FromStr>(&self, keys: &[&str]) -> Option<N> {
        self.text_at(keys)?.parse().ok()
    }

    /// Its items, none if it is no list.
    pub(crate) fn list(&self) -> &[Node<'t>] {
        match &self.value {
            Value::List(items) => items,
            _ => &[],
        }
    }

    /// The items below these keys.
    pub(crate) fn list_at(&self, keys: &[&str]) -> &[Node<'t>] {
        self.at(keys).map_or(&[], Node::list)
    }

    /// Its keys with their values, none if it is no map.
    pub(crate) fn pairs(&self) -> &[(Cow<'t, str>, Node<'t>)] {
        match &self.value {
            Value::Map(pairs) => pairs,
            _ => &[],
        }
    }
}

/// Takes the objects of a document one by one, so that a list of thousands is never held whole.
pub(crate) type Take<'f, 't> = &'f mut dyn FnMut(Node<'t>);
