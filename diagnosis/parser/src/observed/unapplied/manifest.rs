//! A Kubernetes object as it is written in a manifest file, before it is applied.

use super::{FieldPath, Spec};
use crate::syntax::tree::{Value, YamlNode};
use crate::syntax::yaml::Duplicates;
use std::collections::BTreeMap;
use std::sync::Arc;

/// One Kubernetes object, with the input line of each field.
#[derive(Clone, Debug)]
pub struct Manifest {
    /// The name of the file that contains the object.
    pub file: Arc<str>,
    /// The parsed, kind-specific content of the object.
    pub spec: Spec,
    /// The values that are discarded because their key occurs again. Only
    /// [`parse`](crate::unapplied::parse) records them.
    pub discarded: Vec<Discarded>,
    pub(crate) root: YamlNode<'static>,
}

/// A value that a later occurrence of its key replaces.
#[derive(Clone, Debug)]
pub struct Discarded {
    /// The path of the key.
    pub field: FieldPath,
    /// The content of the value, in the form of [`Manifest::leaves`].
    pub leaves: BTreeMap<FieldPath, String>,
}

impl Discarded {
    /// Returns the `duplicates` that occurred below `node`, which is at `path`.
    pub(crate) fn find(
        node: &YamlNode<'_>,
        path: &FieldPath,
        duplicates: &Duplicates,
    ) -> Vec<Self> {
        let mut found = Vec::new();
        if duplicates.is_empty() {
            return found;
        }
        for (index, item) in node.list().iter().enumerate() {
            found.extend(Self::find(item, &path.clone().index(index), duplicates));
        }
        for (key, kept) in node.pairs() {
            let field = path.clone().key(key);
            for value in duplicates
                .get(&(kept.line, key.to_string()))
                .into_iter()
                .flatten()
            {
                let mut leaves = BTreeMap::new();
                collect_leaves(value, field.clone(), &mut leaves);
                found.push(Discarded {
                    field: field.clone(),
                    leaves,
                });
            }
            found.extend(Self::find(kept, &field, duplicates));
        }
        found
    }
}

/// The type of a field's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// A string, number or boolean.
    Scalar,
    /// A sequence.
    List,
    /// A mapping.
    Map,
}

impl Manifest {
    /// Returns the `kind` field, such as `Deployment`. Empty if there is none.
    #[must_use]
    pub fn kind(&self) -> &str {
        self.root.text_at(&["kind"]).unwrap_or_default()
    }

    /// Returns `metadata.name`. Empty if there is none.
    #[must_use]
    pub fn name(&self) -> &str {
        self.root.text_at(&["metadata", "name"]).unwrap_or_default()
    }

    /// Returns `metadata.namespace`. Empty if it is not set, or the object is not namespaced.
    #[must_use]
    pub fn namespace(&self) -> &str {
        let namespace = self.root.text_at(&["metadata", "namespace"]);
        namespace
            .filter(|_| self.is_namespaced())
            .unwrap_or_default()
    }

    /// Returns `false` for a PV, StorageClass, CSIDriver or Namespace.
    #[must_use]
    pub fn is_namespaced(&self) -> bool {
        !matches!(
            self.spec,
            Spec::Volume(_) | Spec::Class(_) | Spec::Driver(_) | Spec::Namespace
        )
    }

    /// Returns the kind and name as `kubectl get -o name` prints them, without the API group.
    #[must_use]
    pub fn object(&self) -> String {
        format!("{}/{}", self.kind().to_ascii_lowercase(), self.name())
    }

    /// Returns the comma-separated values of an annotation.
    pub fn annotation_values(&self, key: &str) -> impl Iterator<Item = &str> + use<'_> {
        let value = self.root.text_at(&["metadata", "annotations", key]);
        let values = value.unwrap_or_default().split(',').map(str::trim);
        values.filter(|value| !value.is_empty())
    }

    pub(crate) fn node(&self, path: &FieldPath) -> Option<&YamlNode<'static>> {
        path.walk(&self.root)
            .nth(path.segments().len())
            .filter(|node| node.value != Value::Null)
    }

    /// Returns whether a field is present and not null.
    #[must_use]
    pub fn has(&self, path: &FieldPath) -> bool {
        self.node(path).is_some()
    }

    /// Returns the value of a scalar field, unless it is empty.
    #[must_use]
    pub fn text(&self, path: &FieldPath) -> Option<&str> {
        self.node(path)?.text()
    }

    /// Returns the paths of the items of a list.
    pub fn items(&self, path: FieldPath) -> impl Iterator<Item = FieldPath> + use<> {
        let count = self.node(&path).map_or(0, |node| node.list().len());
        (0..count).map(move |index| path.clone().index(index))
    }

    /// Returns the keys of a mapping, including those whose value is null.
    pub fn keys(&self, path: &FieldPath) -> impl Iterator<Item = &str> + use<'_> {
        let entries = self.node(path).map_or(&[][..], YamlNode::pairs);
        entries.iter().map(|(key, _)| &**key)
    }

    /// Returns the type of a field, or `None` if it is missing or null.
    #[must_use]
    pub fn shape(&self, path: &FieldPath) -> Option<Shape> {
        match self.node(path)?.value {
            Value::Null => None,
            Value::Text(_) => Some(Shape::Scalar),
            Value::List(_) => Some(Shape::List),
            Value::Map(_) => Some(Shape::Map),
        }
    }

    /// Returns the 1-based line of a field or, if it is missing, of its closest ancestor. If that
    /// is the object itself, returns the line of `metadata.name`.
    #[must_use]
    pub fn line_of(&self, path: &FieldPath) -> u32 {
        let closest = path.walk(&self.root).skip(1).last();
        let name = || self.root.at(&["metadata", "name"]);
        closest.or_else(name).unwrap_or(&self.root).line
    }

    /// Returns the scalars and lists of scalars at or below a path, as YAML. Like the API server,
    /// it treats nulls and empty collections as absent.
    #[must_use]
    pub fn leaves(&self, path: &FieldPath) -> BTreeMap<FieldPath, String> {
        let mut leaves = BTreeMap::new();
        if let Some(node) = self.node(path) {
            collect_leaves(node, path.clone(), &mut leaves);
        }
        leaves
    }
}

fn collect_leaves(node: &YamlNode<'_>, path: FieldPath, leaves: &mut BTreeMap<FieldPath, String>) {
    let literal = |node: &YamlNode<'_>| match &node.value {
        Value::Text(text) => Some(string_literal(text)),
        _ => None,
    };
    let scalars: Option<Vec<String>> = node.list().iter().map(literal).collect();
    match (&node.value, scalars) {
        (Value::Null, _) => {}
        (Value::Text(text), _) => {
            leaves.insert(path, string_literal(text));
        }
        (Value::List(_), Some(scalars)) if !scalars.is_empty() => {
            leaves.insert(path, format!("[{}]", scalars.join(", ")));
        }
        (Value::List(items), _) => {
            for (index, item) in items.iter().enumerate() {
                collect_leaves(item, path.clone().index(index), leaves);
            }
        }
        (Value::Map(entries), _) => {
            for (key, value) in entries {
                collect_leaves(value, path.clone().key(key), leaves);
            }
        }
    }
}

/// Formats a string as a YAML scalar, with quotes if it could be read as anything else.
#[must_use]
pub fn string_literal(text: &str) -> String {
    let is_word = |c: char| c.is_ascii_alphanumeric() || "-_./".contains(c);
    let is_name = text.starts_with(|c: char| c.is_ascii_alphabetic())
        && !text.eq_ignore_ascii_case("null")
        && YamlNode::new(0, Value::Text(text.into())).bool().is_none();
    // A quantity with a binary suffix, such as `10Gi`.
    let is_size = text.starts_with(|c: char| c.is_ascii_digit()) && text.ends_with('i');
    if (is_name || is_size) && text.chars().all(is_word) {
        text.into()
    } else {
        format!("\"{}\"", text.replace('\\', r"\\").replace('"', "\\\""))
    }
}
