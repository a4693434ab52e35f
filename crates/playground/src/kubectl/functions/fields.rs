//! The parts of `kubectl describe` whose lines depend on which fields a value has.
//!
//! Source: kubectl v1.34 `pkg/describe`.

use super::text::{entries, in_column, or_none, title};
use crate::json::{JsonExt, plain};
use crate::objects::meta;
use crate::objects::selector::expressions;
use serde_json::Value;
use std::collections::BTreeSet;
use tsunagu_model::cluster::{Operator, Requirement};

/// Describes a manifest with a line for each field, except the name, namespace, labels and
/// annotations, with which every description starts.
pub(super) fn all(manifest: &Value) -> String {
    let mut rest = manifest.clone();
    for field in [meta::NAME, meta::NAMESPACE, meta::LABELS, meta::ANNOTATIONS] {
        rest.set(field, Value::Null);
    }
    field_lines(&rest).join("\n")
}

fn field_lines(mapping: &Value) -> Vec<String> {
    let mut lines = Vec::new();
    for (name, field) in mapping.fields("") {
        let elements = match field {
            Value::Null => continue,
            Value::Array(elements) => elements.as_slice(),
            Value::Object(_) => std::slice::from_ref(field),
            scalar => {
                lines.push(format!("{}:\t{}", label(name), plain(scalar)));
                continue;
            }
        };

        lines.push(format!("{}:", label(name)));
        for element in elements {
            if element.is_object() {
                lines.extend(field_lines(element).iter().map(|line| format!("  {line}")));
            } else {
                lines.push(format!("  {}", plain(element)));
            }
        }
    }
    lines
}

/// Turns `readyToUse` into `Ready To Use`. A key such as `example.com/tier` stays as it is.
fn label(name: &str) -> String {
    if name.contains(['.', '/']) {
        return name.into();
    }
    let mut words = String::new();
    for character in name.chars() {
        if character.is_uppercase() && words.ends_with(char::is_lowercase) {
            words.push(' ');
        }
        words.push(character);
    }
    title(&words).replace("Api ", "API ").replace("Uid", "UID")
}

/// Lists the annotations of a manifest in one column, except `last-applied-configuration`. A value
/// that is long or has several lines starts on the line below its key.
pub(super) fn annotations(manifest: &Value) -> String {
    const MAX_LENGTH: usize = 140;
    let mut lines = Vec::new();
    for (key, value) in manifest.fields(meta::ANNOTATIONS) {
        let value = value.text("").trim_end_matches('\n');
        if key.ends_with("/last-applied-configuration") {
            continue;
        } else if key.len() + value.len() + 2 > MAX_LENGTH || value.contains('\n') {
            lines.push(format!("{key}:"));
            lines.extend(value.lines().map(|line| format!("  {line}")));
        } else {
            lines.push(format!("{key}: {value}"));
        }
    }
    or_none(in_column(&lines.join("\n")))
}

/// Formats a `LabelSelector` as the argument of `-l`, or as `<none>`.
pub(super) fn selector(selector: &Value) -> String {
    let mut terms = entries(&selector["matchLabels"], "=");
    terms.extend(expressions(selector).map(selector_term));
    terms.sort_by_cached_key(|term| term.replace(['=', '!'], " ").trim_start().to_owned());
    or_none(terms.join(","))
}

fn selector_term(
    Requirement {
        key,
        operator,
        mut values,
    }: Requirement,
) -> String {
    values.sort();
    match operator {
        Operator::Exists => key.to_string(),
        Operator::DoesNotExist => format!("!{key}"),
        _ => format!(
            "{key} {} ({})",
            operator.as_str().to_lowercase(),
            values.join(",")
        ),
    }
}

/// Returns the resources for which an item of a LimitRange has any bound, as a sorted list.
pub(super) fn resource_names(limit: &Value) -> Value {
    let names: BTreeSet<&str> = limit
        .fields("")
        .flat_map(|(_, amounts)| amounts.fields(""))
        .map(|(name, _)| name.as_str())
        .collect();
    names.into_iter().collect()
}
