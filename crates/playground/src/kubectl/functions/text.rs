//! The template functions that lay out text, whichever kind it comes from.

use crate::json::{JsonExt, plain};
use jiff::civil::DateTime;
use serde_json::Value;
use std::io::Write;
use tabwriter::TabWriter;

/// What kubectl shows in place of an empty value.
pub(crate) const NONE: &str = "<none>";

/// Aligns the columns, which are separated by tabs. Each line ends with a newline and no spaces.
pub(crate) fn align(text: &str) -> String {
    let mut writer = TabWriter::new(Vec::new()).minwidth(0).padding(2);
    // Writing to a `Vec` does not fail.
    let bytes = match writer.write_all(text.as_bytes()) {
        Ok(()) => writer.into_inner().unwrap_or_default(),
        Err(_) => Vec::new(),
    };
    String::from_utf8_lossy(&bytes)
        .trim_end()
        .lines()
        .map(|line| format!("{}\n", line.trim_end()))
        .collect()
}

/// Returns the [`entries`] of a value below each other in one column, or `<none>`.
pub(super) fn lines(collection: &Value, separator: &str) -> String {
    or_none(in_column(&entries(collection, separator).join("\n")))
}

/// Returns the [`entries`] of a value, or a `field` of each of its elements, with commas between
/// them, or `<none>`.
pub(super) fn list(collection: &Value, field: Option<&str>) -> String {
    let words = match field {
        Some(field) => {
            let elements = collection.items("").iter();
            elements.map(|element| plain(&element[field])).collect()
        }
        None => entries(collection, "="),
    };
    or_none(words.join(","))
}

/// Returns the entries of a value as strings: each key of a mapping joined to its value by
/// `separator`, each element of a list, or a string by itself.
pub(super) fn entries(collection: &Value, separator: &str) -> Vec<String> {
    match collection {
        Value::Object(fields) => fields
            .iter()
            .map(|(key, field)| format!("{key}{separator}{}", plain(field)))
            .collect(),
        Value::Array(elements) => elements.iter().map(plain).collect(),
        Value::String(text) => vec![text.clone()],
        _ => Vec::new(),
    }
}

pub(super) fn or_none(text: String) -> String {
    if text.is_empty() { NONE.into() } else { text }
}

/// Returns the number of fields in two mappings together.
pub(super) fn count_fields(first: &Value, second: &Value) -> String {
    (first.fields("").count() + second.fields("").count()).to_string()
}

/// Returns the number of bytes that Base64 text stands for.
pub(super) fn decoded_size(encoded: &str) -> String {
    (encoded.trim_end_matches('=').len() * 3 / 4).to_string()
}

/// Returns the first line, with `...` in place of any others.
pub(super) fn first_line(text: &str) -> String {
    match text.split_once('\n') {
        Some((line, _)) => format!("{line}..."),
        None => text.into(),
    }
}

/// Inserts a tab after each newline, so that all lines of a text are aligned in one column.
pub(super) fn in_column(text: &str) -> String {
    text.replace('\n', "\n\t")
}

/// Puts this many spaces before each line, and a newline after it.
pub(super) fn indent(spaces: usize, text: &str) -> String {
    let margin = " ".repeat(spaces);
    text.lines()
        .map(|line| format!("{margin}{line}\n"))
        .collect()
}

/// Returns the first few addresses with commas between them, and how many more there are.
pub(super) fn abridge(addresses: &[String]) -> String {
    const SHOWN: usize = 3;
    match addresses.split_at_checked(SHOWN) {
        Some((shown, rest @ [_, ..])) => format!("{} + {} more...", shown.join(","), rest.len()),
        _ => addresses.join(","),
    }
}

/// Sorts a list by a field of its elements, or by the elements themselves. Equal ones keep their
/// order.
pub(super) fn sort_by(list: &Value, field: Option<&str>) -> Value {
    let mut elements = list.items("").to_vec();
    elements.sort_by_cached_key(|element| {
        field
            .map_or(element, |name| &element[name])
            .text("")
            .to_owned()
    });
    elements.into()
}

/// Formats a timestamp as in `Mon, 02 Jan 2006 15:04:05 +0000`. A missing one is Go's zero time.
pub(super) fn date(timestamp: &str) -> String {
    let time = timestamp
        .trim_end_matches('Z')
        .parse()
        .unwrap_or(DateTime::constant(1, 1, 1, 0, 0, 0, 0));
    time.strftime("%a, %d %b %Y %H:%M:%S +0000").to_string()
}

/// Capitalizes the first letter.
pub(super) fn title(text: &str) -> String {
    let mut characters = text.chars();
    match characters.next() {
        Some(first) => first.to_uppercase().chain(characters).collect(),
        None => String::new(),
    }
}
