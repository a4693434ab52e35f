//! Label selectors, used by a PVC to select PVs and by a PV to select nodes.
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
    pub fn is(label: Label) -> Requirement {
        Requirement { key: label.key, operator: Operator::In, values: Vec::from([label.value]) }
    }

    /// Returns `true` if the labels satisfy the requirement.
    #[must_use]
    pub fn holds(&self, labels: &[Label]) -> bool {
        let found = Label::find(labels, &self.key);
        let listed = || found.is_some_and(|found| self.values.iter().any(|value| **value == *found));
        let numbers = || {
            let value = self.values.first()?.parse::<i64>().ok()?;
            Some((found?.parse::<i64>().ok()?, value))
        };
        match self.operator {
            Operator::In => listed(),
            Operator::NotIn => !listed(),
            Operator::Exists => found.is_some(),
            Operator::DoesNotExist => found.is_none(),
            Operator::Gt => numbers().is_some_and(|(found, value)| found > value),
            Operator::Lt => numbers().is_some_and(|(found, value)| found < value),
        }
    }
}

/// One term of `nodeAffinity.required`. All of its requirements must match. A PV is accessible from
/// nodes that match any of its terms.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Term {
    /// `matchExpressions`
    pub expressions: Vec<Requirement>,
    /// Whether the term also has `matchFields`. They are ignored for a PV, because the check sees
    /// only the node's labels and not its name.
    pub fields: bool,
}

impl Term {
    /// Returns `true` if a node with these labels matches the term. An empty term matches no node.
    #[must_use]
    pub fn holds(&self, node: &[Label]) -> bool {
        let empty = self.expressions.is_empty() && !self.fields;
        !empty && self.expressions.iter().all(|one| one.holds(node))
    }
}

/// Returns `true` if the labels match any of the terms. `None` matches all labels.
pub(crate) fn met(terms: Option<&[Term]>, labels: &[Label]) -> bool {
    terms.is_none_or(|terms| terms.iter().any(|term| term.holds(labels)))
}

/// Returns the terms that match any of the given labels, which must share one key. Returns `None`
/// for an empty list.
#[must_use]
pub fn one_of(labels: Vec<Label>) -> Option<Vec<Term>> {
    let mut labels = labels.into_iter();
    let mut all = Requirement::is(labels.next()?);
    all.values.extend(labels.map(|label| label.value));
    Some(Vec::from([Term { expressions: Vec::from([all]), fields: false }]))
}
