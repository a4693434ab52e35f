//! Reads the items of a large `List` one at a time, so that its text is never in memory as a whole.
//!
//! Items are taken only from the front of a list, and only while they are intact. The rest is a
//! shorter list with the same line numbers, which [`document`](super::document) reads like any
//! other. That is also where damage is detected and reported.

use super::document::{ItemType, is_object};
use super::lines::{is_clean, normalize_lines};
use super::prompt::command;
use super::tree::YamlNode;
use super::{list_item, yaml};
use std::borrow::Cow;
use std::io::{self, BufRead};

/// How many lines of a JSON list may precede `"items": [`.
const MAX_HEADER_LINES: usize = 16;

/// Receives the parts of the input in order.
pub(crate) trait Visitor {
    /// Visits the text before a large list, which starts on line `first_line`.
    fn visit_text(&mut self, text: &str, first_line: u32);

    /// Visits an item of the list with which the next text starts.
    fn visit_item(&mut self, item: &YamlNode<'_>);
}

/// The text that has been read but not visited.
pub(crate) struct Rest {
    bytes: Vec<u8>,
    /// The number of the first line. It is above 1 if, and only if, something was visited.
    pub(crate) first_line: u32,
}

impl Rest {
    /// Returns the text. Invalid UTF-8 is replaced.
    pub(crate) fn text(&self) -> Cow<'_, str> {
        decode(&self.bytes)
    }
}

/// The start of a line.
#[derive(Clone, Copy)]
struct Position {
    /// The offset in [`Rest::bytes`].
    offset: usize,
    line: u32,
}

/// A list whose end has not been reached.
struct OpenList {
    is_json: bool,
    /// The indentation of the items.
    indent: usize,
    /// The starts of the items that have not been visited.
    items: Vec<Position>,
}

/// Reads all of `input`. Whenever a list has more than `batch_bytes` of items, they are visited,
/// except for the last one. Returns the text after the last visited item.
pub(crate) fn read(
    input: &mut dyn BufRead,
    batch_bytes: usize,
    visitor: &mut dyn Visitor,
) -> io::Result<Rest> {
    let mut rest = Rest {
        bytes: Vec::new(),
        first_line: 1,
    };
    let mut open: Option<OpenList> = None;
    for line in 1..u32::MAX {
        let offset = rest.bytes.len();
        if input.read_until(b'\n', &mut rest.bytes)? == 0 {
            return Ok(rest);
        }
        let text = &rest.bytes[offset..];
        let Some(list) = &mut open else {
            open = OpenList::start(text);
            continue;
        };
        let is_open = list.add_line(text, Position { offset, line })
            && (!list.exceeds(batch_bytes) || list.visit_items(&mut rest, visitor).is_some());
        if !is_open {
            open = None;
        }
    }
    Err(io::Error::other("too many lines"))
}

impl OpenList {
    /// Returns a list if its items may start after this line.
    fn start(line: &[u8]) -> Option<OpenList> {
        let is_json = line.trim_ascii() == br#""items": ["#;
        (is_json || line.trim_ascii_end() == b"items:").then_some(OpenList {
            is_json,
            indent: 0,
            items: Vec::new(),
        })
    }

    /// Records where an item starts. Returns `false` if the line is not part of one.
    fn add_line(&mut self, line: &[u8], position: Position) -> bool {
        let is_first = self.items.is_empty();
        if !is_first && line.first() == Some(&b' ') && line.get(self.indent) == Some(&b' ') {
            return true;
        }
        let text = line.trim_ascii();
        let indent = line.len() - line.trim_ascii_start().len();
        if is_first && self.is_json {
            self.indent = indent.max(1);
        }
        let (starts_item, ends_item) = if self.is_json {
            (text == b"{", text == b"},")
        } else {
            (text.starts_with(b"- "), text.is_empty())
        };
        if starts_item && indent == self.indent {
            self.items.push(position);
            return true;
        }
        ends_item && !is_first
    }

    /// Whether the items before the last have more than `bytes`.
    fn exceeds(&self, bytes: usize) -> bool {
        matches!(self.items[..], [first, .., last] if last.offset - first.offset > bytes)
    }

    /// Visits the text before the list and all items but the last, and removes them from `rest`.
    /// Returns `None` if it stopped at something irregular.
    fn visit_items(&mut self, rest: &mut Rest, visitor: &mut dyn Visitor) -> Option<()> {
        let first = *self.items.first()?;
        let head = decode(&rest.bytes[..first.offset]);
        let (before, header) = head.split_at(find_header(&head, self.is_json)?);
        // The length of the header is used as an offset, so it must not have been repaired.
        rest.bytes[..first.offset]
            .ends_with(header.as_bytes())
            .then_some(())?;
        let item_type = if self.is_json {
            let list = format!("{}]}},", header.replace(['\u{feff}', '\r'], ""));
            ItemType::of(&list_item::parse_json(&list, 1)?)
        } else {
            None
        };

        let mut before = Some(before).filter(|before| !before.is_empty());
        let mut visit = |mut item: YamlNode<'_>| {
            if let Some(item_type) = &item_type {
                item_type.add_to(&mut item);
            }
            is_stored_object(&item).then_some(())?;
            if let Some(text) = before.take() {
                visitor.visit_text(text, rest.first_line);
            }
            visitor.visit_item(&item);
            Some(())
        };
        let mut count = 0;
        while let [start, end, ..] = self.items[count..]
            && let text = decode(&rest.bytes[start.offset..end.offset])
            && self.parse_item(&text, start.line, &mut visit).is_some()
        {
            count += 1;
        }
        if count == 0 {
            return None;
        }

        // The header moves down to the first remaining item.
        let (next, header_length) = (self.items[count], header.len());
        rest.first_line = next.line - header.lines().count() as u32;
        rest.bytes.drain(first.offset..next.offset);
        rest.bytes.drain(..first.offset - header_length);
        let is_regular = count + 1 == self.items.len();
        self.items = vec![Position {
            offset: header_length,
            ..next
        }];
        is_regular.then_some(())
    }

    /// Parses an item, cleaned like any other text, and passes it to `visit`.
    fn parse_item(
        &self,
        text: &str,
        line: u32,
        visit: impl FnOnce(YamlNode<'_>) -> Option<()>,
    ) -> Option<()> {
        let parse = if self.is_json {
            list_item::parse_json
        } else {
            list_item::parse_yaml
        };
        if is_clean(text) {
            return visit(parse(text, line)?);
        }
        let lines = normalize_lines(text.trim_end_matches('\n'), line);
        let cleaned: String = lines.iter().flat_map(|line| [&*line.text, "\n"]).collect();
        if let Some(item) = parse(&yaml::replace_unsupported(&cleaned), line) {
            return visit(item);
        }
        // Cleaning replaces typographic quotes, which breaks a string that really contains them.
        let raw: String = lines.iter().flat_map(|line| [line.raw, "\n"]).collect();
        visit(parse(&yaml::replace_unsupported(&raw), line)?)
    }
}

/// Returns the offset of the list whose items follow `text`, if it clearly starts a new document.
fn find_header(text: &str, is_json: bool) -> Option<usize> {
    let mut offset = text.len();
    let mut lines = text.split_inclusive('\n').rev().map(|line| {
        offset -= line.len();
        (offset, line.trim_start_matches('\u{feff}').trim_end())
    });
    let (start, _) = if is_json {
        lines
            .by_ref()
            .take(MAX_HEADER_LINES)
            .find(|(_, line)| *line == "{")?
    } else {
        lines.nth(1).filter(|(_, line)| *line == "apiVersion: v1")?
    };
    match lines.next() {
        None | Some((_, "" | "}")) => Some(start),
        Some((marker, "---")) if !is_json => {
            let follows_comment = lines
                .next()
                .is_some_and(|(_, line)| line.starts_with(['#', '%']));
            (!follows_comment).then_some(marker)
        }
        Some((_, line)) => {
            let ends_output =
                line.starts_with("  resourceVersion:") || line.starts_with("==== END logs ");
            (ends_output || command(line).is_some()).then_some(start)
        }
    }
}

/// Whether an item is a whole object from an API server. Anything else is interpreted together with
/// the rest of its document.
fn is_stored_object(item: &YamlNode<'_>) -> bool {
    let has_metadata = |key| item.text_at(&["metadata", key]).is_some();
    (has_metadata("uid") || has_metadata("creationTimestamp"))
        && item.at(&["apiVersion"]).is_some()
        && is_object(item)
}

/// Like [`String::from_utf8_lossy`], which is much slower on valid text.
fn decode(bytes: &[u8]) -> Cow<'_, str> {
    str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::Borrowed)
}
