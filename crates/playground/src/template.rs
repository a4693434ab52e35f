//! The part of kubectl's JSONPath and Go templates that selects fields and loops over lists.
//!
//! kubectl's JSONPath is a dialect of its own, which the libraries for RFC 9535 do not parse.

use crate::error::{Error, Result, check_size};
use crate::json::JsonExt;
use crate::limits;
use serde_json::Value;

/// The syntax of a template, and how it prints values.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Dialect {
    JsonPath,
    Go,
    /// JSONPath that prints values as tables and `describe` do, and `<none>` for a missing one.
    Human,
}

/// Fills a template with the fields of `object`. Loops cannot be nested.
pub(crate) fn render(mut template: &str, object: &Value, dialect: Dialect) -> Result<String> {
    let (open, close, end, all_items) = match dialect {
        Dialect::Go => ("{{", "}}", "{{end}}", "[*]"),
        _ => ("{", "}", "{end}", ""),
    };
    let unclosed = || Error::client("error parsing template: unclosed action");
    let mut output = String::new();
    while let Some((text, rest)) = template.split_once(open) {
        output += text;
        let (action, rest) = rest.split_once(close).ok_or_else(unclosed)?;
        template = rest;
        if let Some(path) = action.trim().strip_prefix("range ") {
            let (body, rest) = template.split_once(end).ok_or_else(unclosed)?;
            if body.contains("{range ") {
                return Err(Error::not_simulated("{range}{range}"));
            }
            template = rest;
            for item in select(object, &format!("{path}{all_items}"))? {
                output += &render(body, item, dialect)?;
                check_size("stdout", output.len(), limits::TEXT_BYTES)?;
            }
        } else {
            output += &evaluate(action.trim(), object, dialect)?;
        }
        check_size("stdout", output.len(), limits::TEXT_BYTES)?;
    }
    Ok(output + template)
}

fn evaluate(action: &str, object: &Value, dialect: Dialect) -> Result<String> {
    if let Ok(literal) = serde_json::from_str(action) {
        return Ok(literal);
    }
    // `or .path "default"`
    let operands = action
        .strip_prefix("or ")
        .and_then(|rest| rest.split_once(' '));
    let (path, default) = operands.unzip();
    let values = select(object, path.unwrap_or(action))?.into_iter();
    match (values.len(), default, dialect) {
        (0, Some(default), _) => serde_json::from_str(default).map_err(Error::client),
        (0, None, Dialect::Human) => Ok("<none>".into()),
        (_, _, Dialect::Human) => Ok(Vec::from_iter(values.map(human)).join(",")),
        _ => Ok(Vec::from_iter(values.map(plain)).join(" ")),
    }
}

/// Returns the values at a path such as `.items[*].metadata.labels.example\.com/tier`.
pub(crate) fn select<'v>(object: &'v Value, path: &str) -> Result<Vec<&'v Value>> {
    let unsupported = || Error::not_simulated(format!("{{{path}}}"));
    if !path.starts_with('.') || path.contains("..") || path.contains(".*") || path.contains(' ') {
        return Err(unsupported());
    }
    let mut values = vec![object];
    // A space stands for an escaped dot while the path is split.
    for step in path
        .replace("\\.", " ")
        .split(['.', '['])
        .filter(|step| !step.is_empty())
    {
        let parents = values.into_iter();
        values = match step.strip_suffix(']') {
            Some("*") => parents.flat_map(|list| list.items("")).collect(),
            Some(index) => {
                let index: usize = index.parse().map_err(|_| unsupported())?;
                parents.filter_map(|list| list.get(index)).collect()
            }
            None => parents
                .filter_map(|map| map.get(step.replace(' ', ".")))
                .collect(),
        };
    }
    Ok(values)
}

/// Formats a value as JSON, but a string without quotes.
pub(crate) fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), Into::into)
}

fn human(value: &Value) -> String {
    let pair = |(key, value)| format!("{key}={}", plain(value));
    match value {
        Value::Object(fields) => Vec::from_iter(fields.iter().map(pair)).join(","),
        _ => plain(value),
    }
}
