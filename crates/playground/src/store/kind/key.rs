//! The identity of an object, and the errors with which the API server names one.
//!
//! Source: Kubernetes v1.34 `apimachinery/pkg/api/errors`.

use super::Kind;
use crate::error::Error;
use std::fmt::{self, Display};
use std::rc::Rc;

/// The identity of an object. It is displayed as `deployment.apps/web`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Key {
    pub(crate) kind: Kind,
    /// Empty for a cluster-scoped object.
    pub(crate) namespace: Rc<str>,
    pub(crate) name: Rc<str>,
}

impl Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.kind.singular(), self.name)
    }
}

impl Key {
    /// Returns `KIND/NAMESPACE/NAME`, which is unique to this key.
    pub(crate) fn path(&self) -> String {
        format!("{}/{}/{}", self.kind.name(), self.namespace, self.name)
    }

    /// Returns the key of another object in the same namespace.
    pub(crate) fn sibling(&self, kind: Kind, name: &str) -> Key {
        kind.key(&self.namespace, name)
    }

    /// Creates an error such as `Error from server (REASON): pods "web" MESSAGE`.
    pub(crate) fn error(&self, reason: &str, message: impl Display) -> Error {
        let Key { kind, name, .. } = self;
        Error::server(reason, format!("{} \"{name}\" {message}", kind.plural()))
    }

    pub(crate) fn forbidden(&self, reason: impl Display) -> Error {
        self.error("Forbidden", format!("is forbidden: {reason}"))
    }

    pub(crate) fn not_found(&self) -> Error {
        self.error("NotFound", "not found")
    }

    /// Creates the error for a failed validation, which kubectl prints in a form of its own.
    pub(crate) fn invalid(&self, reason: impl Display) -> Error {
        Error::Failed(format!(
            "The {} \"{}\" is invalid: {reason}",
            self.kind.name(),
            self.name
        ))
    }

    /// Creates the error that says that a field of this object is not simulated. `field` is a JSON
    /// pointer or a dotted path.
    pub(crate) fn not_simulated(&self, field: &str) -> Error {
        Error::not_simulated_in(&dotted(field), self)
    }
}

/// Converts a JSON pointer to the form of kubectl's messages, such as `spec.replicas`.
pub(in crate::store) fn dotted(pointer: &str) -> String {
    pointer
        .trim_start_matches('/')
        .replace('/', ".")
        .replace("~1", "/")
}
