//! Owner references.

use super::kind::Kind;
use std::fmt;

/// An entry of `metadata.ownerReferences`. Displayed as `replicaset/web-5d7`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owner {
    /// The owner's kind; [`Kind::Other`] for a custom resource.
    pub kind: Kind,
    /// The kind in lowercase if `kind` is [`Kind::Other`] and the input shows it, or else empty.
    pub other_kind: String,
    /// The owner's name, in the namespace of the owned object.
    pub name: String,
}

impl Owner {
    /// Creates a reference to the object with this kind and name.
    pub fn new(kind: Kind, name: &str) -> Self {
        Self {
            kind,
            other_kind: String::new(),
            name: name.into(),
        }
    }

    /// Records how the input spells a kind that is not recognized.
    pub(crate) fn with_kind_name(mut self, kind_name: &str) -> Self {
        if self.kind == Kind::Other {
            self.other_kind = kind_name.to_ascii_lowercase();
        }
        self
    }

    /// Parses `ReplicaSet/web-5d7` or `rs/web-5d7`. Returns `None` if there is no slash.
    pub fn parse(text: &str) -> Option<Self> {
        text.split_once('/')
            .map(|(kind, name)| Self::new(Kind::from_name(kind), name).with_kind_name(kind))
    }
}

impl fmt::Display for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.kind.short_name(), self.name)
    }
}
