//! Writes objects as one `List`, in the layout of `kubectl get -o json` or `-o yaml`.

use serde::Serialize;
use serde_json::ser::PrettyFormatter;
use serde_json::{Serializer, Value};
use std::io::{self, Write};

/// The column after which kubectl folds a YAML string at the next space.
const FOLD_COLUMN: usize = 80;

pub(crate) fn write_json(
    out: &mut impl Write,
    objects: impl Iterator<Item = Value>,
) -> io::Result<()> {
    write!(out, "{{\n    \"apiVersion\": \"v1\",\n    \"items\": [")?;
    for (index, object) in objects.enumerate() {
        let mut text = Vec::new();
        let formatter = PrettyFormatter::with_indent(b"    ");
        object.serialize(&mut Serializer::with_formatter(&mut text, formatter))?;
        if index > 0 {
            out.write_all(b",")?;
        }
        for line in text.split(|byte| *byte == b'\n') {
            out.write_all(b"\n        ")?;
            out.write_all(line)?;
        }
    }
    writeln!(
        out,
        "\n    ],\n    \"kind\": \"List\",\n    \"metadata\": {{"
    )?;
    writeln!(out, "        \"resourceVersion\": \"\"\n    }}\n}}")
}

pub(crate) fn write_yaml(
    out: &mut impl Write,
    objects: impl Iterator<Item = Value>,
) -> io::Result<()> {
    writeln!(out, "apiVersion: v1\nitems:")?;
    for object in objects {
        let mut text = String::from("- ");
        yaml(&mut text, &object, 2);
        out.write_all(text.as_bytes())?;
    }
    writeln!(out, "kind: List\nmetadata:\n  resourceVersion: \"\"")
}

/// Appends `value` as YAML, followed by a line break. The first line continues the current line of
/// `out`, and the other lines are indented by `indent` spaces.
fn yaml(out: &mut String, value: &Value, indent: usize) {
    let pad = |out: &mut String, width| out.extend(std::iter::repeat_n(' ', width));
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            for (index, (key, value)) in fields.iter().enumerate() {
                pad(out, if index == 0 { 0 } else { indent });
                *out += key;
                let block_indent = match value {
                    Value::Object(fields) if !fields.is_empty() => Some(indent + 2),
                    // kubectl does not indent a list relative to its key.
                    Value::Array(items) if !items.is_empty() => Some(indent),
                    _ => None,
                };
                if let Some(block_indent) = block_indent {
                    *out += ":\n";
                    pad(out, block_indent);
                    yaml(out, value, block_indent);
                } else {
                    *out += ": ";
                    yaml(out, value, indent + 2);
                }
            }
        }
        Value::Array(items) if !items.is_empty() => {
            for (index, item) in items.iter().enumerate() {
                pad(out, if index == 0 { 0 } else { indent });
                *out += "- ";
                yaml(out, item, indent + 2);
            }
        }
        Value::String(text) if text.ends_with('\n') => {
            *out += "|\n";
            pad(out, indent);
            *out += text;
        }
        Value::String(text) => {
            let is_keyword = matches!(text.as_str(), "" | "True" | "False" | "true" | "yes");
            let is_time = text.starts_with("20") && text.ends_with('Z');
            let quoted = if is_keyword || is_time || text.parse::<f64>().is_ok() {
                value.to_string()
            } else if text.contains(": ") {
                format!("'{}'", text.replace('\'', "''"))
            } else {
                text.clone()
            };
            for (index, word) in quoted.split(' ').enumerate() {
                if index > 0 && out.len() - out.rfind('\n').unwrap_or(0) > FOLD_COLUMN {
                    out.push('\n');
                    pad(out, indent);
                } else if index > 0 {
                    out.push(' ');
                }
                *out += word;
            }
            out.push('\n');
        }
        _ => *out += &format!("{value}\n"),
    }
}
