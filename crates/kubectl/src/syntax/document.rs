//! Reads the YAML and JSON documents in an input that may also contain prompts, tables and prose.
//!
//! [`boundary`] finds the lines of each document, [`crate::syntax::yaml`] parses them, and
//! [`recovery`] salvages what it can if they are not well-formed.

mod boundary;
mod recovery;
#[cfg(test)]
mod tests;

pub(crate) use boundary::starts_document;

use crate::syntax::lines::Line;
use crate::syntax::tree::{Node, Value};
use crate::syntax::yaml::Loader;
use boundary::{Extent, Style};

/// One parsed document.
pub(crate) struct Document<'t> {
    root: Node<'t>,
    /// Whether the text ends before the document does.
    truncated: bool,
    /// The lines that were skipped because they are malformed or exceed a limit.
    pub(crate) skipped_lines: Vec<u32>,
}

impl<'t> Document<'t> {
    /// The items of a List or of a bare sequence, or else the document itself.
    pub(crate) fn objects(&self) -> &[Node<'t>] {
        let list = self.root.at(&["items"]).unwrap_or(&self.root);
        match &list.value {
            Value::List(items) => items,
            _ => std::slice::from_ref(&self.root),
        }
    }

    /// Whether this is a `List`, or a typed list such as `PodList`.
    pub(crate) fn is_list(&self) -> bool {
        self.root
            .text_at(&["kind"])
            .is_some_and(|kind| kind.ends_with("List"))
    }

    /// Whether the document has `items`, which a List has even if its `kind` was cut off.
    pub(crate) fn has_items(&self) -> bool {
        self.root.at(&["items"]).is_some()
    }

    /// Whether there is no sign that any part of the document is missing.
    pub(crate) fn is_complete(&self) -> bool {
        let has = |key| self.root.at(&[key]).is_some();
        // kubectl prints the kind of a List after its items, so losing either end separates the
        // two.
        let is_fragment = if has("kind") {
            self.is_list() && !has("items")
        } else {
            ["items", "metadata", "spec"].into_iter().any(has)
        };
        let is_object = |item: &Node<'_>| {
            let has_text = |path: &[&str]| item.text_at(path).is_some();
            let has_elided_spec = has_text(&["spec"]);
            has_text(&["kind"]) && has_text(&["metadata", "name"]) && !has_elided_spec
        };
        let has_unusable_item = match self.root.at(&["items"]).map(|items| &items.value) {
            Some(Value::List(items)) => !items.iter().all(is_object),
            None if has("apiVersion") => !is_object(&self.root),
            _ => self.objects().iter().any(|object| object.text().is_some()),
        };
        // The API server sets `continue` on every page of a list except the last.
        let has_more_pages = self
            .root
            .text_at(&["metadata", "continue"])
            .is_some_and(|token| !token.is_empty());
        !self.truncated
            && self.skipped_lines.is_empty()
            && !is_fragment
            && !has_unusable_item
            && !has_more_pages
    }
}

/// Passes consecutive documents to `visit`, starting where [`starts_document`] is true. Returns the
/// number of lines that they span.
///
/// `unterminated` means that the last line of the input has no line break, so its last word may be
/// cut off.
pub(crate) fn read_stream(
    lines: &[Line<'_>],
    unterminated: bool,
    loader: &mut Loader,
    mut visit: impl FnMut(&Document<'_>),
) -> usize {
    let mut position = 0;
    let mut previous = None;
    while let Some(mut extent) = Extent::find(&lines[position..], previous) {
        let rest = &lines[position..];
        let may_be_truncated = unterminated
            && extent.style == Style::Block
            && extent.end == rest.len()
            && rest
                .last()
                .is_some_and(|line| !boundary::has_complete_value(&line.text));
        extent.end -= usize::from(may_be_truncated);
        read_document(rest, &extent, may_be_truncated, loader, &mut visit);
        position += extent.end;
        if may_be_truncated {
            return position;
        }
        previous = Some(extent.style);
    }
    position + boundary::count_separators(&lines[position..])
}

fn read_document(
    lines: &[Line<'_>],
    extent: &Extent,
    truncated: bool,
    loader: &mut Loader,
    visit: &mut impl FnMut(&Document<'_>),
) {
    let body = &lines[extent.body..extent.end];
    let lines = &lines[extent.start..extent.end];
    let first_line = lines.first().map_or(0, |line| line.number);
    let (text, edited_lines) = recovery::undo_edits(lines, extent.style);
    let mut try_parse = |text: &str, truncated: bool| {
        let mut parsed = loader.parse(text, first_line);
        if parsed.error_line.is_none() {
            parsed.skipped_lines.extend(&edited_lines);
            visit(&Document {
                root: parsed.root,
                truncated,
                skipped_lines: parsed.skipped_lines,
            });
        }
        parsed.error_line.is_none()
    };

    if try_parse(&text, truncated) {
        return;
    }
    // Cleaning replaces typographic quotes, which breaks a string that really contains them.
    if edited_lines.is_empty() && lines.iter().any(|line| line.raw != line.text) {
        let raw: String = lines.iter().flat_map(|line| [line.raw, "\n"]).collect();
        if try_parse(&raw, truncated) {
            return;
        }
    }
    if extent.style == Style::Flow
        && let Some(closed) = recovery::close_brackets(&text)
        && try_parse(&closed, true)
    {
        return;
    }
    let (text, _) = recovery::undo_edits(body, extent.style);
    let (root, mut skipped_lines) =
        recovery::salvage(&text, body.first().map_or(0, |line| line.number), loader);
    skipped_lines.extend(edited_lines);
    visit(&Document {
        root,
        truncated: true,
        skipped_lines,
    });
}
