//! Namespaces.

use super::meta::{Meta, Object, objects};
use crate::observed::values::{Fact, Kind};

objects! {
    /// A Namespace.
    Namespace: Namespace {
        /// The keys and values of its labels, or `None` if the input does not show them.
        labels: Option<Vec<Fact<(String, String)>>>,
        /// Whether it is being deleted, together with everything in it.
        terminating: Option<Fact<bool>>,
    }
}

impl Namespace {
    /// Returns whether it is known to be Terminating.
    pub fn is_terminating(&self) -> bool {
        self.terminating.as_ref().is_some_and(|fact| fact.value)
    }

    /// Returns the value of a label, if the input shows that it is set.
    pub fn label(&self, key: &str) -> Option<&str> {
        let mut labels = self.labels.iter().flatten().map(|label| &label.value);
        labels.find_map(|(other, value)| (other == key).then_some(value.as_str()))
    }
}
