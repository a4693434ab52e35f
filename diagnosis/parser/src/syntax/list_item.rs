//! A fast path for one item of a [large list](super::large_list), as kubectl prints it.
//!
//! The dump of a large cluster has tens of millions of lines, nearly all of them a plain
//! `key: value`, and the complete parser ([`Loader`]) takes about ten times as long for them. This
//! module therefore follows the nesting and reads the simple values itself. It passes any other
//! value, such as a string with escapes or a block scalar, to the complete parser.
//!
//! Each function returns either the tree that the complete parser would build, or `None`. It
//! returns `None` for a syntax error, an anchor, an alias, a merge key, a duplicate key, a comment
//! between entries, or very deep nesting. The caller then leaves that item and all later ones to
//! the complete parser. The tests compare both parsers.

#[cfg(test)]
mod tests;

use super::tree::{Entry, Value, YamlNode};
use super::yaml::{self, Loader, MAX_YAML_KEY_LENGTH, is_null, is_omission};
use std::collections::HashSet;

/// The nesting depth at which the fast path gives up. It is lower than the limit of the complete
/// parser, because that parser also counts the levels of the list that contains the item.
const MAX_DEPTH: usize = yaml::MAX_DEPTH - 4;

/// Parses a JSON value and the comma after it. `text` starts on line `line` of the input.
pub(super) fn parse_json(text: &str, line: u32) -> Option<YamlNode<'_>> {
    let mut parser = JsonParser {
        text,
        offset: 0,
        line,
        entries: Vec::new(),
    };
    let node = parser.node(0)?;
    (parser.consume(b',') && parser.peek().is_none()).then_some(node)
}

/// Parses an unindented `- item`. `text` starts on line `line` of the input.
pub(super) fn parse_yaml(text: &str, line: u32) -> Option<YamlNode<'_>> {
    let mut parser = YamlParser {
        text,
        row: Row::at(text, 0, line),
        entries: Vec::new(),
    };
    let node = parser.item(0)?;
    parser.row.is_end().then_some(node)
}

/// Parses a value at nesting level `depth` with the complete parser. Returns `None` if the value
/// is malformed or nested too deeply, if a user replaced part of it with a marker such as `...`, or
/// if it defines an anchor, to which another item could refer.
fn parse_fully(text: &str, line: u32, depth: usize) -> Option<Value<'_>> {
    let mut loader = Loader::default();
    let parsed = loader.parse(text, line);
    let is_omission_marker = |(number, text): (u32, &str)| {
        is_omission(text.trim().trim_end_matches(',')) && !parsed.is_in_scalar(number)
    };
    let is_intact = parsed.error_line.is_none()
        && parsed.skipped_lines.is_empty()
        && !loader.has_anchors()
        && depth + parsed.root.depth() < MAX_DEPTH
        // The complete parser counts a carriage return as a line break.
        && !text.contains('\r')
        && !(line..).zip(text.lines()).any(is_omission_marker);
    is_intact.then_some(parsed.root.value)
}

/// Moves the entries from `start` on into a mapping. Returns `None` if a key is repeated.
fn take_mapping<'t>(entries: &mut Vec<Entry<'t>>, start: usize) -> Option<Value<'t>> {
    let entries: Vec<_> = entries.drain(start..).collect();
    let is_unique = entries.is_sorted_by(|(left, _), (right, _)| left < right) || {
        let mut keys = HashSet::new();
        entries.iter().all(|(key, _)| keys.insert(key))
    };
    is_unique.then_some(Value::Map(entries))
}

/// The number of spaces at the start of `bytes`. Most of a dump is indentation, so this compares
/// four bytes at a time.
fn count_spaces(bytes: &[u8]) -> usize {
    let words = bytes.as_chunks::<4>().0.iter();
    let whole = 4 * words.take_while(|word| *word == b"    ").count();
    whole
        + bytes[whole..]
            .iter()
            .take_while(|byte| **byte == b' ')
            .count()
}

/// A recursive descent parser for JSON.
struct JsonParser<'t> {
    text: &'t str,
    offset: usize,
    line: u32,
    /// The entries of the open mappings. A shared stack avoids growing a separate vector for each.
    entries: Vec<Entry<'t>>,
}

impl<'t> JsonParser<'t> {
    /// Skips whitespace and returns the next byte.
    fn peek(&mut self) -> Option<u8> {
        let bytes = self.text.as_bytes();
        loop {
            match *bytes.get(self.offset)? {
                b' ' => self.offset += 1,
                b'\n' => {
                    self.line = self.line.checked_add(1)?;
                    self.offset += 1 + count_spaces(&bytes[self.offset + 1..]);
                }
                byte => return Some(byte),
            }
        }
    }

    fn consume(&mut self, byte: u8) -> bool {
        let is_next = self.peek() == Some(byte);
        self.offset += usize::from(is_next);
        is_next
    }

    fn node(&mut self, depth: usize) -> Option<YamlNode<'t>> {
        let first = self.peek().filter(|_| depth < MAX_DEPTH)?;
        let line = self.line;
        let value = match first {
            b'"' => self.string()?,
            b'[' => {
                let mut items = Vec::new();
                self.members(b']', |parser| {
                    items.push(parser.node(depth + 1)?);
                    Some(())
                })?;
                Value::List(items)
            }
            b'{' => {
                let start = self.entries.len();
                self.members(b'}', |parser| parser.entry(depth + 1))?;
                take_mapping(&mut self.entries, start)?
            }
            _ => self.literal()?,
        };
        Some(YamlNode::new(line, value))
    }

    /// Reads a collection from its opening bracket up to and including `closer`.
    fn members(
        &mut self,
        closer: u8,
        mut member: impl FnMut(&mut Self) -> Option<()>,
    ) -> Option<()> {
        self.offset += 1;
        if self.consume(closer) {
            return Some(());
        }
        loop {
            member(self)?;
            if !self.consume(b',') {
                return self.consume(closer).then_some(());
            }
        }
    }

    fn entry(&mut self, depth: usize) -> Option<()> {
        if self.peek() != Some(b'"') {
            return None;
        }
        let line = self.line;
        let Value::Text(key) = self.string()? else {
            return None;
        };
        if !self.consume(b':') {
            return None;
        }
        let value = self.node(depth)?.value;
        self.entries.push((key, YamlNode::new(line, value)));
        Some(())
    }

    /// Reads a string, starting at its opening quotation mark.
    fn string(&mut self) -> Option<Value<'t>> {
        let rest = &self.text[self.offset..];
        let mut end = 1;
        let mut has_escapes = false;
        loop {
            let mut bytes = rest.as_bytes().get(end..)?.iter();
            end += bytes.position(|byte| matches!(byte, b'"' | b'\\' | ..b' '))?;
            match rest.as_bytes()[end..] {
                [b'"', ..] => break,
                [b'\\', b' '..=u8::MAX, ..] => end += 2,
                _ => return None,
            }
            has_escapes = true;
        }
        self.offset += end + 1;
        if has_escapes {
            parse_fully(&rest[..=end], self.line, 0)
        } else {
            Some(Value::Text(rest[1..end].into()))
        }
    }

    /// Reads a number, a boolean or `null`.
    fn literal(&mut self) -> Option<Value<'t>> {
        let rest = &self.text[self.offset..];
        let text = &rest[..rest.find([',', ']', '}', '\n'])?];
        self.offset += text.len();
        match text {
            "null" => Some(Value::Null),
            "true" | "false" => Some(Value::Text(text.into())),
            _ => text
                .parse::<f64>()
                .is_ok()
                .then(|| Value::Text(text.into())),
        }
    }
}

/// A line of YAML.
#[derive(Clone, Copy)]
struct Row<'t> {
    number: u32,
    /// The byte offset of this line.
    start: usize,
    /// The byte offset of the next line.
    end: usize,
    /// The indentation. It is `usize::MAX` for a blank line, so that the line continues any scalar.
    indent: usize,
    /// The text after the indentation.
    text: &'t str,
}

impl<'t> Row<'t> {
    fn at(document: &'t str, start: usize, number: u32) -> Row<'t> {
        let indent = count_spaces(&document.as_bytes()[start..]);
        let rest = &document[start + indent..];
        let length = rest.bytes().position(|byte| byte == b'\n');
        Row {
            number,
            start,
            end: length.map_or(document.len(), |length| start + indent + length + 1),
            indent: if length == Some(0) {
                usize::MAX
            } else {
                indent
            },
            text: &rest[..length.unwrap_or(rest.len())],
        }
    }

    fn is_end(&self) -> bool {
        self.start == self.end
    }

    fn is_item_at(&self, column: usize) -> bool {
        self.indent == column && self.text.starts_with("- ")
    }
}

/// A recursive descent parser for block-style YAML, which reads one line at a time.
struct YamlParser<'t> {
    text: &'t str,
    /// The next line to read.
    row: Row<'t>,
    /// The entries of the open mappings.
    entries: Vec<Entry<'t>>,
}

impl<'t> YamlParser<'t> {
    /// Returns the current line and moves to the next.
    fn advance(&mut self) -> Row<'t> {
        let next = Row::at(self.text, self.row.end, self.row.number.saturating_add(1));
        std::mem::replace(&mut self.row, next)
    }

    /// Reads the `- item` that starts on the current line.
    fn item(&mut self, depth: usize) -> Option<YamlNode<'t>> {
        let row = self.row;
        let text = row.text.strip_prefix("- ")?;
        if simple_entry(text).is_some() {
            // The mapping starts on this line, so the dash counts as its indentation.
            self.row.indent += "- ".len();
            self.row.text = text;
            return Some(YamlNode::new(row.number, self.mapping(depth + 1)?));
        }
        self.advance();
        if let Some(value) = simple_value(text).filter(|_| self.row.indent <= row.indent) {
            return Some(YamlNode::new(row.number, value));
        }
        while self.row.indent > row.indent {
            self.advance();
        }
        let text = &self.text[row.start..self.row.start];
        only_item(parse_fully(text, row.number, depth)?)
    }

    fn mapping(&mut self, depth: usize) -> Option<Value<'t>> {
        let (column, start) = (self.row.indent, self.entries.len());
        while self.row.indent == column {
            self.entry(depth)?;
        }
        take_mapping(&mut self.entries, start)
    }

    /// Reads the entry that starts on the current line, and pushes it onto `entries`.
    fn entry(&mut self, depth: usize) -> Option<()> {
        if depth >= MAX_DEPTH {
            return None;
        }
        let row = self.advance();
        let (column, next) = (row.indent, self.row);
        let Some((key, text)) = simple_entry(row.text) else {
            return self.complex_entry(row, depth);
        };
        let value = if text.is_empty() && next.is_item_at(column) {
            let mut items = Vec::new();
            while self.row.is_item_at(column) {
                items.push(self.item(depth + 1)?);
            }
            Value::List(items)
        } else if text.is_empty() && next.indent > column && simple_entry(next.text).is_some() {
            self.mapping(depth + 1)?
        } else if let Some(value) = simple_value(text).filter(|_| next.indent <= column) {
            value
        } else {
            return self.complex_entry(row, depth);
        };
        self.entries
            .push((key.into(), YamlNode::new(row.number, value)));
        Some(())
    }

    /// Reads the entry that starts at `row`, the previous line, with the complete parser.
    fn complex_entry(&mut self, row: Row<'t>, depth: usize) -> Option<()> {
        if !starts_independent_entry(row.text) {
            return None;
        }
        // A long key is written as `? key`, and its value as `: value` on the next line.
        while self.row.indent > row.indent
            || (self.row.indent == row.indent && self.row.text.starts_with(['-', ':']))
        {
            self.advance();
        }
        let text = &self.text[row.start..self.row.start];
        let mut value = parse_fully(text, row.number, depth)?;
        // The first entry of an item shares its line with the dash.
        if count_spaces(text.as_bytes()) < row.indent {
            value = only_item(value)?.value;
        }
        let Value::Map(entries) = value else {
            return None;
        };
        self.entries.extend(entries);
        Some(())
    }
}

fn only_item(list: Value<'_>) -> Option<YamlNode<'_>> {
    match list {
        Value::List(mut items) if items.len() == 1 => items.pop(),
        _ => None,
    }
}

/// Whether a line starts with an ordinary key, so that its entry can be parsed on its own. This
/// excludes merge keys, comments and tags, whose meaning depends on the surrounding lines.
fn starts_independent_entry(text: &str) -> bool {
    text.strip_prefix("? ")
        .unwrap_or(text)
        .starts_with(|first: char| first.is_alphanumeric() || "\"'._/$-".contains(first))
}

/// Splits `key: value` or `key:`, if the key is an ordinary field or label name.
fn simple_entry(text: &str) -> Option<(&str, &str)> {
    let is_in_key = |byte: u8| byte.is_ascii_alphanumeric() || b"-./_".contains(&byte);
    let (key, rest) = text.split_at(text.bytes().position(|byte| !is_in_key(byte))?);
    let value = if rest == ":" {
        ""
    } else {
        rest.strip_prefix(": ")?
    };
    let is_ordinary = key.starts_with(|first: char| first.is_ascii_alphanumeric())
        && key.len() < MAX_YAML_KEY_LENGTH
        && !is_null(key);
    is_ordinary.then_some((key, value))
}

/// Reads a value that has no escapes, comments or other syntax.
fn simple_value(text: &str) -> Option<Value<'_>> {
    match text.as_bytes() {
        b"{}" => Some(Value::Map(Vec::new())),
        b"[]" => Some(Value::List(Vec::new())),
        [b'"', inner @ .., b'"'] => {
            let is_simple = !inner
                .iter()
                .any(|byte| matches!(byte, b'"' | b'\\' | ..b' '));
            is_simple.then(|| Value::Text(text[1..text.len() - 1].into()))
        }
        [] | [.., b':'] => None,
        _ if is_null(text) => Some(Value::Null),
        bytes @ [first, ..] if first.is_ascii_alphanumeric() || *first == b'/' => {
            let is_syntax = |pair: &[u8]| matches!(pair, b": " | b" #" | [_, ..b' ']);
            (!bytes.windows(2).any(is_syntax)).then(|| Value::Text(text.into()))
        }
        _ => None,
    }
}
