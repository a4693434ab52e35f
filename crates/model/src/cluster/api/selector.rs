//! Label selector requirements and node selector terms.
//!
//! Source: Kubernetes v1.36 apimachinery `pkg/labels`; component-helpers
//! `scheduling/corev1/nodeaffinity` and `storage/volume/helpers.go` (`CheckNodeAffinity`).

use super::spec::Label;
use crate::variants::variants;
use alloc::sync::Arc;
use alloc::vec::Vec;
use strum::{IntoStaticStr, VariantArray};

/// A label selector requirement.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Requirement {
    /// The label key.
    pub key: Arc<str>,
    /// The relationship between the label and the values.
    pub operator: Operator,
    /// The values to compare with.
    pub values: Vec<Arc<str>>,
}

/// The operator of a label selector requirement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr, VariantArray)]
pub enum Operator {
    /// The label has one of the values.
    In,
    /// The label is absent or has none of the values.
    NotIn,
    /// The label is present.
    Exists,
    /// The label is absent.
    DoesNotExist,
    /// The label is an integer greater than the value. Only valid for nodes.
    Gt,
    /// The label is an integer less than the value. Only valid for nodes.
    Lt,
}

impl Operator {
    /// All operators.
    pub const ALL: [Operator; 6] = variants();

    /// Returns the name used in the Kubernetes API.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl Requirement {
    /// Creates a requirement that matches exactly this label.
    #[must_use]
    pub fn from_label(label: Label) -> Requirement {
        Requirement {
            key: label.key,
            operator: Operator::In,
            values: Vec::from([label.value]),
        }
    }

    /// Returns `true` if the labels satisfy the requirement.
    #[must_use]
    pub fn matches(&self, labels: &[Label]) -> bool {
        let actual = Label::find(labels, &self.key);
        let is_listed =
            || actual.is_some_and(|actual| self.values.iter().any(|value| **value == *actual));
        let operands = || {
            let value = self.values.first()?.parse::<i64>().ok()?;
            Some((actual?.parse::<i64>().ok()?, value))
        };
        match self.operator {
            Operator::In => is_listed(),
            Operator::NotIn => !is_listed(),
            Operator::Exists => actual.is_some(),
            Operator::DoesNotExist => actual.is_none(),
            Operator::Gt => operands().is_some_and(|(actual, value)| actual > value),
            Operator::Lt => operands().is_some_and(|(actual, value)| actual < value),
        }
    }
}

/// One term of `nodeAffinity.required`. All of its requirements must match. A PV is accessible from
/// nodes that match any of its terms.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct NodeSelectorTerm {
    /// `matchExpressions`
    pub expressions: Vec<Requirement>,
    /// Whether the term also has `matchFields`. They are ignored for a PV, because the check sees
    /// only the node's labels and not its name.
    pub has_match_fields: bool,
}

impl NodeSelectorTerm {
    /// Returns `true` if a node with these labels matches the term. An empty term matches no node.
    #[must_use]
    pub fn matches(&self, labels: &[Label]) -> bool {
        let empty = self.expressions.is_empty() && !self.has_match_fields;
        !empty
            && self
                .expressions
                .iter()
                .all(|requirement| requirement.matches(labels))
    }
}

/// Returns `true` if the labels match any of the terms. `None` matches all labels.
pub(crate) fn matches_any_term(terms: Option<&[NodeSelectorTerm]>, labels: &[Label]) -> bool {
    terms.is_none_or(|terms| terms.iter().any(|term| term.matches(labels)))
}

/// Returns the terms that match any of the given labels, which must share one key. Returns `None`
/// for an empty list.
#[must_use]
pub fn terms_for_any_label(labels: Vec<Label>) -> Option<Vec<NodeSelectorTerm>> {
    let mut labels = labels.into_iter();
    let mut requirement = Requirement::from_label(labels.next()?);
    requirement.values.extend(labels.map(|label| label.value));
    Some(Vec::from([NodeSelectorTerm {
        expressions: Vec::from([requirement]),
        has_match_fields: false,
    }]))
}
