//! Salvages the well-formed parts of a document that the parser rejects.

use super::boundary::{Brackets, Style, is_blank, is_item, is_wrapped_remainder, key_value};
use crate::syntax::lines::Line;
use crate::syntax::tree::{Entry, Value, YamlNode};
use crate::syntax::yaml::{Loader, is_omission};

/// The maximum nesting depth to which a malformed entry is split into smaller entries.
const MAX_SPLIT_DEPTH: usize = 16;

/// Joins the lines of a document and undoes the edits that are common in pasted text: ellipses and
/// `//` comments in JSON are removed, and hard-wrapped lines are rejoined. The parser would
/// otherwise reject these lines, or treat them as part of a neighboring scalar.
///
/// An empty line is inserted for each removed or rejoined line, so that the other lines keep their
/// numbers. Returns the text and the numbers of the changed lines.
pub(super) fn undo_edits(lines: &[Line<'_>], style: Style) -> (String, Vec<u32>) {
    let mut text = String::new();
    let mut changed = Vec::new();
    let mut pending_breaks = 0;
    for (index, line) in lines.iter().enumerate() {
        let content = line.trimmed();
        if is_omission(content.trim_end_matches(','))
            || (style == Style::Flow && content.starts_with("//"))
        {
            changed.push(line.number);
        } else if style == Style::Block && is_wrapped_remainder(lines, index) {
            changed.push(line.number);
            text.push_str(&line.text);
        } else {
            text.extend(std::iter::repeat_n('\n', pending_breaks));
            pending_breaks = 0;
            text.push_str(&line.text);
        }
        pending_breaks += 1;
    }
    text.push('\n');
    (text, changed)
}

/// Cuts truncated JSON after its last complete token and closes its brackets. Returns `None` if
/// no bracket is open.
pub(super) fn close_brackets(text: &str) -> Option<String> {
    let brackets = Brackets::scan(text);
    if brackets.closers.is_empty() {
        return None;
    }
    let mut closed = text[..brackets.safe_end].to_owned();
    closed.extend(brackets.closers.iter().rev());
    Some(closed)
}

/// Splits a document into entries by indentation and parses each separately, subdividing those that
/// fail. This works for indented JSON too. Returns the tree and the numbers of the skipped lines.
pub(super) fn salvage<'t>(
    text: &'t str,
    first_line: u32,
    loader: &mut Loader,
) -> (YamlNode<'t>, Vec<u32>) {
    let mut rows = Vec::new();
    let mut offset = 0;
    for (number, line) in (first_line..).zip(text.split('\n')) {
        let content = line.trim_start();
        let indent = line.len() - content.len();
        if !is_blank(content) {
            rows.push(Row {
                number,
                indent,
                offset: offset + indent,
                text: content,
            });
        }
        offset += line.len() + 1;
    }
    let mut salvager = Salvager {
        text,
        loader,
        error_line: None,
        skipped_lines: Vec::new(),
    };
    let root = match rows.first() {
        Some(first) if first.text.starts_with(['{', '[']) => {
            salvager.salvage_flow_collection(&rows, 0)
        }
        _ => salvager.salvage_block_collection(&rows, 0),
    };
    (YamlNode::new(first_line, root), salvager.skipped_lines)
}

/// A line with content.
#[derive(Clone, Copy)]
struct Row<'t> {
    number: u32,
    indent: usize,
    /// The offset of `text` in the document.
    offset: usize,
    /// The line without its indentation.
    text: &'t str,
}

struct Salvager<'l, 't> {
    text: &'t str,
    loader: &'l mut Loader,
    /// The line of the latest syntax error.
    error_line: Option<u32>,
    skipped_lines: Vec<u32>,
}

impl<'t> Salvager<'_, 't> {
    fn salvage_block_collection(&mut self, rows: &[Row<'t>], depth: usize) -> Value<'t> {
        match rows.first() {
            Some(_) if depth > MAX_SPLIT_DEPTH => {
                self.skip(rows);
                Value::Null
            }
            Some(first) if is_item(first.text) => Value::List(
                split_entries(rows)
                    .filter_map(|item| self.salvage_block_item(item, depth))
                    .collect(),
            ),
            Some(_) => Value::Map(
                split_entries(rows)
                    .flat_map(|entry| self.salvage_entry(entry, depth))
                    .collect(),
            ),
            None => Value::Null,
        }
    }

    /// Salvages a collection whose opening bracket ends the first row.
    fn salvage_flow_collection(&mut self, rows: &[Row<'t>], depth: usize) -> Value<'t> {
        let (opener, mut inner) = (rows[0], &rows[1..]);
        if !opener.text.ends_with(['{', '[']) || depth > MAX_SPLIT_DEPTH {
            // The collection cannot be split any further. Report all of its rows as skipped, but
            // keep the part that the parser reads before it reaches the error.
            self.skip(rows);
            return self
                .loader
                .parse(self.source(rows), opener.number)
                .root
                .value;
        }
        if let [rest @ .., last] = inner
            && last.indent <= opener.indent
        {
            inner = rest;
        }
        if opener.text.ends_with('{') {
            return Value::Map(
                split_entries(inner)
                    .flat_map(|entry| self.salvage_entry(entry, depth))
                    .collect(),
            );
        }
        let item = |rows: &[Row<'t>]| {
            self.parse(rows).unwrap_or_else(|| {
                YamlNode::new(
                    rows[0].number,
                    self.salvage_flow_collection(rows, depth + 1),
                )
            })
        };
        Value::List(split_entries(inner).map(item).collect())
    }

    /// Salvages one `- item` and the rows below it.
    fn salvage_block_item(&mut self, rows: &[Row<'t>], depth: usize) -> Option<YamlNode<'t>> {
        let first = rows[0];
        if !is_item(first.text) {
            self.skip(rows);
            return None;
        }
        if let Some(YamlNode {
            value: Value::List(mut items),
            ..
        }) = self.parse(rows)
        {
            return items.pop();
        }
        let text = first.text[1..].trim_start();
        let dash_width = first.text.len() - text.len();
        let mut content = Vec::new();
        if !is_blank(text) {
            content.push(Row {
                indent: first.indent + dash_width,
                offset: first.offset + dash_width,
                text,
                ..first
            });
        }
        content.extend(&rows[1..]);
        Some(YamlNode::new(
            first.number,
            self.salvage_block_collection(&content, depth + 1),
        ))
    }

    /// Salvages one `key: value` and the rows below it.
    fn salvage_entry(&mut self, rows: &[Row<'t>], depth: usize) -> Vec<Entry<'t>> {
        if let Some(YamlNode {
            value: Value::Map(entries),
            ..
        }) = self.parse(rows)
        {
            return entries;
        }
        let first = rows[0];
        let value = match key_value(first.text) {
            Some((key, "{" | "[")) => Some((key, self.salvage_flow_collection(rows, depth + 1))),
            Some((key, value)) if is_blank(value) => {
                Some((key, self.salvage_block_collection(&rows[1..], depth + 1)))
            }
            Some(_) if rows.len() > 1 => {
                self.skip(&rows[1..]);
                return self.salvage_entry(&rows[..1], depth);
            }
            // Keep an unquoted message that contains a colon, although it is not valid YAML.
            Some((key, value)) if value.starts_with(char::is_alphanumeric) => {
                Some((key, Value::Text(value.into())))
            }
            _ => {
                self.skip(rows);
                None
            }
        };
        Vec::from_iter(value.map(|(key, value)| (key.into(), YamlNode::new(first.number, value))))
    }

    /// Returns the node in `rows` if they are well-formed.
    fn parse(&mut self, rows: &[Row<'t>]) -> Option<YamlNode<'t>> {
        let (first, last) = (rows[0], rows[rows.len() - 1]);
        // A collection around a known error is subdivided directly. Otherwise every level would
        // parse the same text again.
        let is_collection = first.text.ends_with([':', '{', '['])
            || (is_item(first.text) && key_value(first.text).is_some());
        let has_error = self
            .error_line
            .is_some_and(|line| (first.number + 1..=last.number).contains(&line));
        if is_collection && has_error {
            return None;
        }
        let parsed = self.loader.parse(self.source(rows), first.number);
        if let Some(line) = parsed.error_line {
            self.error_line = Some(line.min(last.number));
            return None;
        }
        self.skipped_lines.extend(parsed.skipped_lines);
        Some(parsed.root)
    }

    /// The text of some rows, without the comma that follows an entry in JSON.
    fn source(&self, rows: &[Row<'t>]) -> &'t str {
        let last = rows[rows.len() - 1];
        self.text[rows[0].offset..last.offset + last.text.len()].trim_end_matches(',')
    }

    fn skip(&mut self, rows: &[Row<'t>]) {
        self.skipped_lines.extend(rows.iter().map(|row| row.number));
    }
}

/// Splits the rows of a collection into its entries or items, none of which is empty.
fn split_entries<'r, 't>(mut rows: &'r [Row<'t>]) -> impl Iterator<Item = &'r [Row<'t>]> {
    std::iter::from_fn(move || {
        let (first, rest) = rows.split_first()?;
        let is_child = |row: &&Row<'_>| {
            let is_unindented_child = row.text.starts_with(['}', ']'])
                || (is_item(row.text) && first.text.ends_with(':'));
            row.indent > first.indent || (row.indent == first.indent && is_unindented_child)
        };
        let (entry, remaining) = rows.split_at(1 + rest.iter().take_while(is_child).count());
        rows = remaining;
        Some(entry)
    })
}
