//! Parsing a file into [`YamlNode`]s with `serde-saphyr`.

use super::node::{ScalarType, Value, YamlNode};
use crate::error::{Location, Result, SourceError, quote};
use crate::limits::{MAX_BYTES, MAX_DEPTH, MAX_NODES};
use serde::Deserialize;
use serde::de::{Deserializer, MapAccess, SeqAccess, Visitor};
use serde_saphyr::budget::BudgetBreach;
use serde_saphyr::{Error as YamlError, MergeKeyPolicy, Spanned};
use std::fmt;

/// Parses one YAML or JSON document.
///
/// Constructs on which YAML parsers disagree are rejected: duplicate keys, keys that are not
/// strings, merge keys and custom tags.
pub(crate) fn parse(bytes: &[u8]) -> Result<YamlNode> {
    let source = decode(bytes)?;
    let options = serde_saphyr::options! {
        budget: serde_saphyr::budget! {
            max_depth: MAX_DEPTH,
            max_nodes: MAX_NODES,
            enforce_alias_anchor_ratio: false,
        },
        merge_keys: MergeKeyPolicy::Error,
        reject_unsupported_tags: true,
        with_snippet: false,
    };
    let root = serde_saphyr::from_str_with_options(&source, options)
        .map_err(|error| convert_error(&error, &source))?;
    let root = convert(root, &source)?;
    match root.value {
        Value::Null => Err(Location::START.error("the file is empty")),
        _ => Ok(root),
    }
}

/// Validates the encoding, strips a byte order mark and normalizes line endings.
fn decode(bytes: &[u8]) -> Result<String> {
    if bytes.len() > MAX_BYTES {
        let message = format!("the file is larger than {} KiB", MAX_BYTES / 1024);
        return Err(Location::START.error(message));
    }
    if bytes.starts_with(b"\xff\xfe") || bytes.starts_with(b"\xfe\xff") {
        return Err(Location::START.error("the file is UTF-16; save it as UTF-8"));
    }
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    let text = str::from_utf8(bytes).map_err(|error| {
        end_of(&String::from_utf8_lossy(&bytes[..error.valid_up_to()])).error("invalid UTF-8")
    })?;
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let is_forbidden = |c: char| (c.is_control() && !matches!(c, '\t' | '\n')) || c == '\u{feff}';
    match text.char_indices().find(|(_, c)| is_forbidden(*c)) {
        Some((offset, c)) => {
            Err(end_of(&text[..offset]).error(format!("invalid character U+{:04X}", u32::from(c))))
        }
        None => Ok(text),
    }
}

/// Returns the location just after `text`.
fn end_of(text: &str) -> Location {
    let last_line = text.rsplit('\n').next().unwrap_or_default();
    Location {
        line: text.matches('\n').count() + 1,
        column: last_line.chars().count() + 1,
    }
}

fn convert_location(location: serde_saphyr::Location) -> Location {
    Location {
        line: location.line().max(1) as usize,
        column: location.column().max(1) as usize,
    }
}

/// Converts a parser error, improving the location or the wording where it would mislead.
fn convert_error(mut error: &YamlError, source: &str) -> SourceError {
    // The parser reports some errors on the line after the last one.
    let location = error.location().map_or(Location::START, convert_location);
    let location = location.min(end_of(source.trim_end_matches('\n')));
    while let YamlError::AliasError { error: cause, .. } = error {
        error = cause;
    }
    let lines: Vec<&str> = source.lines().take(location.line).collect();
    if let YamlError::MultipleDocuments { .. } = error {
        // The parser reports the first node of the second document. Point to its marker instead.
        let marker = lines
            .iter()
            .rposition(|line| line.starts_with("---") || line.starts_with("..."));
        let location = marker.map_or(location, |index| Location {
            line: index + 1,
            column: 1,
        });
        return location.error("a story must be a single YAML document");
    }
    // The parser has no error variant for tab indentation, so match on its message, and point to
    // the first tab.
    if let YamlError::ExternalMessage { msg, .. } = error
        && msg.contains("tabs")
        && let Some(offset) = lines.last().and_then(|line| line.find('\t'))
        && offset < location.column
    {
        let location = Location {
            column: offset + 1,
            ..location
        };
        return location.error("indent with spaces, not tabs");
    }
    location.error(describe_error(error))
}

/// Returns the message for a parser error, without its location.
fn describe_error(error: &YamlError) -> String {
    match error {
        YamlError::ExternalMessage { msg, .. } => format!("invalid YAML: {msg}"),
        YamlError::DuplicateMappingKey { key: Some(key), .. } => {
            format!("duplicate key {}", quote(key))
        }
        YamlError::MergeKeyNotAllowed { .. } => "the merge key `<<` is not supported".to_owned(),
        YamlError::RecursiveReferencesRequireWeakTypes { .. } => "recursive alias".to_owned(),
        YamlError::Budget {
            breach: BudgetBreach::Depth { .. },
            ..
        } => {
            format!("lists and mappings are nested more than {MAX_DEPTH} levels deep")
        }
        YamlError::Budget {
            breach: BudgetBreach::Nodes { .. },
            ..
        } => {
            format!("the file has more than {MAX_NODES} YAML nodes after expanding aliases")
        }
        other => {
            let message = other.to_string();
            message
                .rsplit_once(" at line ")
                .map_or(&*message, |(message, _)| message)
                .to_owned()
        }
    }
}

fn convert(raw: Spanned<RawValue>, source: &str) -> Result<YamlNode> {
    let value = match raw.value {
        RawValue::Null => Value::Null,
        RawValue::String(text) => Value::Scalar(ScalarType::String, text),
        RawValue::Typed(scalar_type) => {
            let span = raw.defined.span();
            let text = span
                .byte_offset()
                .zip(span.byte_len())
                .and_then(|(start, len)| source.get(start as usize..(start + len) as usize));
            match text.unwrap_or_default() {
                // Booleans according to YAML 1.1, but most parsers read them as strings.
                text @ ("y" | "Y" | "n" | "N") => {
                    Value::Scalar(ScalarType::String, text.to_owned())
                }
                text => Value::Scalar(scalar_type, text.to_owned()),
            }
        }
        RawValue::List(items) => Value::List(
            items
                .into_iter()
                .map(|item| convert(item, source))
                .collect::<Result<_>>()?,
        ),
        RawValue::Mapping(raw_entries) => {
            let mut entries = Vec::new();
            for (key, value) in raw_entries {
                let key = convert(key, source)?;
                if key.as_str().is_none() {
                    let message = format!("invalid key: {}", key.string_mismatch());
                    return Err(key.location.error(message));
                }
                entries.push((key, convert(value, source)?));
            }
            Value::Mapping(entries)
        }
    };
    Ok(YamlNode {
        location: convert_location(raw.defined),
        value,
    })
}

/// Any YAML value, as `serde-saphyr` presents it.
enum RawValue {
    Null,
    String(String),
    /// A number or boolean. Its text is recovered from the span.
    Typed(ScalarType),
    List(Vec<Spanned<RawValue>>),
    Mapping(Vec<(Spanned<RawValue>, Spanned<RawValue>)>),
}

impl<'de> Deserialize<'de> for RawValue {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(RawVisitor)
    }
}

struct RawVisitor;

impl<'de> Visitor<'de> for RawVisitor {
    type Value = RawValue;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a YAML value")
    }

    fn visit_unit<E>(self) -> Result<RawValue, E> {
        Ok(RawValue::Null)
    }

    fn visit_bool<E>(self, _: bool) -> Result<RawValue, E> {
        Ok(RawValue::Typed(ScalarType::Bool))
    }

    fn visit_i64<E>(self, _: i64) -> Result<RawValue, E> {
        Ok(RawValue::Typed(ScalarType::Number))
    }

    fn visit_u64<E>(self, _: u64) -> Result<RawValue, E> {
        Ok(RawValue::Typed(ScalarType::Number))
    }

    fn visit_f64<E>(self, _: f64) -> Result<RawValue, E> {
        Ok(RawValue::Typed(ScalarType::Number))
    }

    fn visit_str<E>(self, text: &str) -> Result<RawValue, E> {
        Ok(RawValue::String(text.to_owned()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut seq: A) -> Result<RawValue, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = seq.next_element()? {
            items.push(item);
        }
        Ok(RawValue::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<RawValue, A::Error> {
        let mut entries = Vec::new();
        while let Some(entry) = map.next_entry()? {
            entries.push(entry);
        }
        Ok(RawValue::Mapping(entries))
    }
}

#[cfg(test)]
mod tests {
    use super::{ScalarType, Value, parse};

    /// Returns the type and text of a scalar, or `None` for null.
    fn scalar(text: &str) -> Option<(ScalarType, String)> {
        // The multi-byte prefix checks that spans are byte offsets.
        let root = parse(format!("[日本語, {text}]").as_bytes()).expect("valid YAML");
        match &root.as_list().expect("a list")[1].value {
            Value::Scalar(scalar_type, text) => Some((*scalar_type, text.clone())),
            _ => None,
        }
    }

    #[test]
    fn numbers_and_booleans_keep_their_text() {
        for text in [
            "0", "-1", "+1", "1.0", ".5", "1.", "1e3", "1_000", "0x1f", "0o17", "0b11", "007",
        ] {
            assert_eq!(scalar(text), Some((ScalarType::Number, text.to_owned())));
        }
        for text in ["yes", "No", "ON", "off", "true", "False"] {
            assert_eq!(scalar(text), Some((ScalarType::Bool, text.to_owned())));
        }
        for text in ["~", "null", "NULL"] {
            assert_eq!(scalar(text), None, "{text}");
        }
    }

    #[test]
    fn other_scalars_are_strings() {
        let plain = [
            "y",
            "n",
            "a1",
            "1a",
            "web-1",
            "1.2.3",
            "0xg",
            "2026-11-30",
            "20Gi",
            "6m",
            "infinity",
            "nan",
        ];
        let explicit = ["'on'", "\"1.0\"", "!!str on", "'~'"];
        for text in plain.into_iter().chain(explicit) {
            assert!(
                matches!(scalar(text), Some((ScalarType::String, _))),
                "{text}"
            );
        }
    }

    #[test]
    fn errors_are_located_inside_the_file() {
        for text in [
            "{\"a\": {b# c",
            "[",
            "a: [",
            "'",
            "a: b: c",
            "- a\nb",
            "{a\n\n\n",
            "%",
            "&a",
            "a:\n\t- b",
        ] {
            let error = parse(text.as_bytes()).expect_err(text);
            let line = text
                .split('\n')
                .nth(error.location.line - 1)
                .expect("an existing line");
            assert!(
                error.location.column <= line.chars().count() + 1,
                "{text:?}: {error:?}"
            );
        }
    }
}
