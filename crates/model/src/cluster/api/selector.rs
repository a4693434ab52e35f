//! What labels are asked for: by a claim of a volume, and by a volume of a node.
//!
//! Source: kubernetes v1.36 apimachinery `pkg/labels`, component-helpers
//! `scheduling/corev1/nodeaffinity`, `storage/volume/helpers.go` `CheckNodeAffinity`.

use super::spec::Label;
use crate::variants::variants;
use alloc::sync::Arc;
use alloc::vec::Vec;
use strum::{IntoStaticStr, VariantArray};

/// One condition on labels.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Requirement {
    /// Of which label.
    pub key: Arc<str>,
    /// What is asked of it.
    pub operator: Operator,
    /// With which values.
    pub values: Vec<Arc<str>>,
}

/// What is asked of a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, IntoStaticStr, VariantArray)]
pub enum Operator {
    /// It has one of the values.
    In,
    /// It has none of them, or is not there.
    NotIn,
    /// It is there.
    Exists,
    /// It is not there.
    DoesNotExist,
    /// It is a whole number above the value. Of nodes only.
    Gt,
    /// It is a whole number below the value. Of nodes only.
    Lt,
}

impl Operator {
    /// All of them.
    pub const ALL: [Operator; 6] = variants();

    /// As Kubernetes spells it.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

impl Requirement {
    /// That the label is there with this value.
    #[must_use]
    pub fn is(label: Label) -> Requirement {
        Requirement { key: label.key, operator: Operator::In, values: Vec::from([label.value]) }
    }

    /// Whether labels meet it.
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

/// One term of `nodeAffinity.required`: all of its conditions hold. A volume can be used where
/// one of its terms holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Term {
    /// `matchExpressions`
    pub expressions: Vec<Requirement>,
    /// Whether it has `matchFields` as well. Those of a volume are never looked at: the check
    /// knows a node's labels and not its name.
    pub fields: bool,
}

impl Term {
    /// Whether a node with these labels meets it. An empty term is met by none.
    #[must_use]
    pub fn holds(&self, node: &[Label]) -> bool {
        let empty = self.expressions.is_empty() && !self.fields;
        !empty && self.expressions.iter().all(|one| one.holds(node))
    }
}

/// Whether one of the terms is met by these labels. Where there are no terms, all are.
pub(crate) fn met(terms: Option<&[Term]>, labels: &[Label]) -> bool {
    terms.is_none_or(|terms| terms.iter().any(|term| term.holds(labels)))
}

/// Labels of one key as the terms that ask for one of them; none ask for nothing.
#[must_use]
pub fn one_of(labels: Vec<Label>) -> Option<Vec<Term>> {
    let mut labels = labels.into_iter();
    let mut all = Requirement::is(labels.next()?);
    all.values.extend(labels.map(|label| label.value));
    Some(Vec::from([Term { expressions: Vec::from([all]), fields: false }]))
}
