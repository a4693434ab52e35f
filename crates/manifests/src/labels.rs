//! Reads labels, label selectors and node selector terms.

use crate::tree::{Value, YamlNode};
use tsunagu_model::cluster::{Label, NodeSelectorTerm, Operator, Requirement};

/// Parses the `nodeSelectorTerms` of a PV.
pub fn terms(field: &YamlNode<'_>) -> Vec<NodeSelectorTerm> {
    let term = |item| NodeSelectorTerm {
        expressions: selector(item),
        has_match_fields: !item.list_at(&["matchFields"]).is_empty(),
    };
    field.list().iter().map(term).collect()
}

/// Parses the `matchLabels` and `matchExpressions` of a selector.
pub fn selector(field: &YamlNode<'_>) -> Vec<Requirement> {
    let expressions = field.read_list(&["matchExpressions"], |item| requirement(item, "key"));
    labels(field.at(&["matchLabels"]))
        .into_iter()
        .map(Requirement::from_label)
        .chain(expressions)
        .collect()
}

/// Parses a mapping of label keys to values.
pub fn labels(field: Option<&YamlNode<'_>>) -> Vec<Label> {
    let pairs = field.map(YamlNode::pairs).unwrap_or_default();
    pairs
        .iter()
        .map(|(key, value)| Label::new(key, value.text().unwrap_or_default()))
        .collect()
}

/// Reads one item of `matchExpressions`. `key_field` is the name of the field that holds the key:
/// `key` in a label selector, or `scopeName` in the scope selector of a ResourceQuota.
pub fn requirement(expression: &YamlNode<'_>, key_field: &str) -> Option<Requirement> {
    let operator = expression.text_at(&["operator"])?;
    Some(Requirement {
        key: expression.text_at(&[key_field])?.into(),
        operator: Operator::ALL
            .into_iter()
            .find(|known| known.as_str() == operator)?,
        values: expression.read_list(&["values"], |value| value.text().map(Into::into)),
    })
}

/// Reads a label selector, keeping the difference between `null` (matches nothing) and `{}`
/// (everything).
pub fn optional_selector(field: Option<&YamlNode<'_>>) -> Option<Vec<Requirement>> {
    field
        .filter(|field| field.value != Value::Null)
        .map(selector)
}
