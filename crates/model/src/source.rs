//! References to the upstream sources of rules.

/// A reference to where a rule is specified or implemented.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Source {
    /// The specification or component.
    pub document: &'static str,
    /// The section, or the file and function.
    pub location: &'static str,
}
