//! The position of a field within a manifest.

use crate::tree::YamlNode;
use std::fmt;

/// The keys and list indices that lead to a field. It is displayed as
/// `spec.volumeClaimTemplates[0].metadata.labels["helm.sh/chart"]`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct FieldPath(Vec<Segment>);

/// One step of a [`FieldPath`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Segment {
    /// A key of a mapping.
    Key(String),
    /// A 0-based index into a list.
    Index(usize),
}

impl FieldPath {
    /// Appends keys that are separated by dots.
    #[must_use]
    pub fn join(&self, dotted: &str) -> FieldPath {
        let keys = dotted.split('.').map(|key| Segment::Key(key.into()));
        FieldPath(self.0.iter().cloned().chain(keys).collect())
    }

    /// Appends one key, which may contain dots.
    #[must_use]
    pub fn key(mut self, key: &str) -> FieldPath {
        self.0.push(Segment::Key(key.into()));
        self
    }

    /// Appends a list index.
    #[must_use]
    pub fn index(mut self, index: usize) -> FieldPath {
        self.0.push(Segment::Index(index));
        self
    }

    /// Returns the last key and the path of the mapping that contains it, or `None` if the path is
    /// empty or ends in an index.
    #[must_use]
    pub fn split_last_key(&self) -> Option<(FieldPath, &str)> {
        match self.0.split_last()? {
            (Segment::Key(key), parent) => Some((FieldPath(parent.to_vec()), key)),
            (Segment::Index(_), _) => None,
        }
    }

    /// Returns the keys, without the list indices.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter_map(|segment| match segment {
            Segment::Key(key) => Some(key.as_str()),
            Segment::Index(_) => None,
        })
    }

    /// Returns the nodes along this path, starting with `root`, as far as they exist.
    pub fn walk<'n, 't>(&self, root: &'n YamlNode<'t>) -> impl Iterator<Item = &'n YamlNode<'t>> {
        let mut segments = self.0.iter();
        std::iter::successors(Some(root), move |node| match segments.next()? {
            Segment::Key(key) => node.at(&[key]),
            Segment::Index(index) => node.list().get(*index),
        })
    }

    /// Returns its steps, starting at the root.
    pub fn segments(&self) -> &[Segment] {
        &self.0
    }
}

/// Parses a dot-separated path such as `spec.replicas`.
impl From<&str> for FieldPath {
    fn from(dotted: &str) -> FieldPath {
        FieldPath::default().join(dotted)
    }
}

impl fmt::Display for FieldPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, segment) in self.0.iter().enumerate() {
            match segment {
                Segment::Index(index) => write!(f, "[{index}]")?,
                Segment::Key(key) if key.contains(['.', '/']) => write!(f, "[{key:?}]")?,
                Segment::Key(key) if position == 0 => f.write_str(key)?,
                Segment::Key(key) => write!(f, ".{key}")?,
            }
        }
        Ok(())
    }
}
