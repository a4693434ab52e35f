//! Labels, and the selectors that match them.
//!
//! Source: Kubernetes v1.34 `apimachinery/pkg/apis/meta/v1/helpers.go`.

use super::{ResourceExt, meta};
use crate::json::JsonExt;
use serde_json::Value;
use tsunagu_model::cluster::{Label, Operator, Requirement};

/// Converts a mapping such as `matchLabels` or `nodeSelector`. Null has no labels.
pub(crate) fn labels_in(mapping: &Value) -> Vec<Label> {
    mapping
        .fields("")
        .map(|(key, value)| Label::new(key, value.text("")))
        .collect()
}

/// Converts a `LabelSelector`, or a term of a node selector.
pub(crate) fn requirements(selector: &Value) -> Vec<Requirement> {
    labels_in(&selector["matchLabels"])
        .into_iter()
        .map(Requirement::from_label)
        .chain(expressions(selector))
        .collect()
}

/// Returns whether a `LabelSelector` selects a manifest. Null selects everything.
pub(crate) fn selects(selector: &Value, manifest: &Value) -> bool {
    has_labels(manifest, &selector["matchLabels"])
        && expressions(selector).all(|requirement| requirement.matches(&manifest.labels()))
}

/// Returns whether a manifest has each label of a mapping.
pub(crate) fn has_labels(manifest: &Value, mapping: &Value) -> bool {
    let own = manifest.at(meta::LABELS);
    mapping.fields("").all(|(key, value)| own[key] == *value)
}

/// Converts the `matchExpressions` of a selector. Validation has already rejected any expression
/// with an unknown operator.
pub(crate) fn expressions(selector: &Value) -> impl Iterator<Item = Requirement> {
    let expressions = selector.items("/matchExpressions").iter();
    expressions.filter_map(|expression| {
        let mut operators = Operator::ALL.into_iter();
        let values = expression.items("/values").iter();
        Some(Requirement {
            key: expression.text("/key").into(),
            operator: operators.find(|operator| expression["operator"] == operator.as_str())?,
            values: values.map(|value| value.text("").into()).collect(),
        })
    })
}
