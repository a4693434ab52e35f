//! Reads the YAML and JSON documents in an input that may also contain prompts, tables and prose.
//!
//! [`boundary`] finds the lines of each document, [`crate::syntax::yaml`] parses them, and
//! [`recovery`] salvages what it can if they are not well-formed.

mod boundary;
mod recovery;
#[cfg(test)]
mod tests;

pub(crate) use boundary::{
    is_document_fragment, may_continue_mapping, split_concatenated, starts_document,
};

use crate::syntax::lines::Line;
use crate::syntax::tree::{Value, YamlNode};
use crate::syntax::yaml::{Loader, replace_unsupported};
use boundary::{Extent, Style};

/// The longest `kind` or `apiVersion` that is copied to the items of a list, in bytes.
const MAX_TYPE_LENGTH: usize = 320;

/// One parsed document.
pub(crate) struct Document<'t> {
    root: YamlNode<'t>,
    /// Whether the text ends before the document does.
    truncated: bool,
    /// Whether `items` is the last field of a YAML document, so that truncation between two items
    /// cannot be detected.
    has_open_items: bool,
    /// The lines that were skipped because they are malformed or exceed a limit.
    pub(crate) skipped_lines: Vec<u32>,
}

impl<'t> Document<'t> {
    pub(crate) fn new(mut root: YamlNode<'t>, truncated: bool, skipped_lines: Vec<u32>) -> Self {
        set_item_types(&mut root);
        Document {
            root,
            truncated,
            has_open_items: false,
            skipped_lines,
        }
    }

    /// The items of a List or of a bare sequence, or else the document itself.
    pub(crate) fn objects(&self) -> &[YamlNode<'t>] {
        let list = self.root.at(&["items"]).unwrap_or(&self.root);
        match &list.value {
            Value::List(items) => items,
            _ => std::slice::from_ref(&self.root),
        }
    }

    /// Whether this is a `List`, or a typed list such as `PodList`.
    fn is_list(&self) -> bool {
        self.root
            .text_at(&["kind"])
            .is_some_and(|kind| kind.ends_with("List"))
    }

    /// Whether this is a list that demonstrably has all of its items.
    ///
    /// A YAML list that ends with its items is still well-formed if it is cut between two of them.
    /// kubectl never prints such a list, because it sorts the keys.
    pub(crate) fn is_exhaustive_list(&self) -> bool {
        self.is_list() && self.is_complete() && !self.has_open_items
    }

    /// The kind of the items of a typed list: `Pod` for a `PodList`.
    pub(crate) fn item_kind(&self) -> Option<&str> {
        let kind = self.root.text_at(&["kind"])?.strip_suffix("List")?;
        (!kind.is_empty()).then_some(kind)
    }

    /// Whether the document is cut off, or had to be salvaged after a syntax error.
    pub(crate) fn is_truncated(&self) -> bool {
        self.truncated
    }

    /// Whether there is no sign that any part of the document is missing.
    pub(crate) fn is_complete(&self) -> bool {
        // The API server sets `continue` on every page of a list except the last.
        let has_more_pages = self.root.text_at(&["metadata", "continue"]).is_some();
        !self.truncated
            && self.skipped_lines.is_empty()
            && !has_more_pages
            && self.has_only_whole_objects()
    }

    /// Whether every Kubernetes object in the document is intact. This is also true of text that
    /// merely parses as a flat mapping and contains no object.
    fn has_only_whole_objects(&self) -> bool {
        let has = |key| self.root.at(&[key]).is_some();
        if let Some(items) = self.root.at(&["items"]) {
            // kubectl prints `kind` after `items`, so a List without it is truncated.
            let has_kind = has("kind");
            let is_sequence = matches!(items.value, Value::List(_));
            // A List has no `spec` or `status`. Such a field belongs to an object that follows it.
            let has_stray_field = has("spec") || has("status");
            let has_stray_object = self.root.at(&["metadata"]).is_some_and(has_absorbed_output);
            return has_kind
                && is_sequence
                && !has_stray_field
                && !has_stray_object
                && items.list().iter().all(is_object);
        }
        match &self.root.value {
            Value::List(items) => items.iter().all(is_object),
            Value::Text(_) => false,
            _ if self.is_list() => false,
            _ if has("apiVersion") => is_object(&self.root),
            _ if has("kind") => !has_absorbed_fields(&self.root),
            // Without `kind` and `apiVersion`, accept only prose such as `note: see below`. Nested
            // data may be a fragment of an object, which would not be read.
            _ => self.root.pairs().iter().all(|(key, node)| {
                !matches!(&**key, "metadata" | "spec")
                    && matches!(node.value, Value::Null | Value::Text(_))
            }),
        }
    }
}

/// Whether a node is a single intact object: it has a kind and a name, its `spec` was not replaced
/// with text such as `<omitted>`, and no other output was parsed as part of it.
pub(super) fn is_object(node: &YamlNode<'_>) -> bool {
    let has_text = |path: &[&str]| node.text_at(path).is_some();
    has_text(&["kind"])
        && has_text(&["metadata", "name"])
        && !has_text(&["spec"])
        && !has_absorbed_fields(node)
}

/// Whether unrelated, indented output was mistakenly parsed as part of the `metadata`, `spec` or
/// `status` of an object.
fn has_absorbed_fields(object: &YamlNode<'_>) -> bool {
    ["metadata", "spec", "status"]
        .into_iter()
        .filter_map(|key| object.at(&[key]))
        .any(has_absorbed_output)
}

/// Whether a node contains a table row as a key, or an object that was merged into another mapping.
fn has_absorbed_output(node: &YamlNode<'_>) -> bool {
    let pairs = node.pairs();
    // An object that is embedded on purpose, such as a PVC template, starts with its own fields.
    let starts_as_object = pairs
        .first()
        .is_some_and(|(key, _)| matches!(&**key, "apiVersion" | "kind" | "metadata" | "spec"));
    let has_object = || {
        node.at(&["kind"]).is_some()
            && node
                .at(&["metadata"])
                .is_some_and(|metadata| !metadata.pairs().is_empty())
    };
    // For short keys, this is several times faster than `str::contains`.
    let has_columns = |key: &str| key.as_bytes().windows(2).any(|pair| pair == b"  ");
    (!starts_as_object && has_object())
        || pairs
            .iter()
            .any(|(key, value)| has_columns(key) || has_absorbed_output(value))
        || node.list().iter().any(has_absorbed_output)
}

/// The type of the items of a list such as `PodList`, which the API server omits from them.
pub(super) struct ItemType {
    kind: String,
    api_version: String,
}

impl ItemType {
    pub(super) fn of(list: &YamlNode<'_>) -> Option<ItemType> {
        let type_field = |key| {
            list.text_at(&[key])
                .filter(|text| text.len() <= MAX_TYPE_LENGTH)
        };
        let kind = type_field("kind")?.strip_suffix("List")?;
        (!kind.is_empty()).then(|| ItemType {
            kind: kind.into(),
            api_version: type_field("apiVersion").unwrap_or_default().into(),
        })
    }

    pub(super) fn add_to(&self, item: &mut YamlNode<'_>) {
        item.insert_if_missing("kind", &self.kind);
        item.insert_if_missing("apiVersion", &self.api_version);
    }
}

fn set_item_types(list: &mut YamlNode<'_>) {
    let Some(item_type) = ItemType::of(list) else {
        return;
    };
    let is_from_server = list.at(&["metadata", "resourceVersion"]).is_some();
    match list.get_mut("items").map(|items| &mut items.value) {
        Some(Value::List(items)) => items.iter_mut().for_each(|item| item_type.add_to(item)),
        // `kubectl cluster-info dump` prints an empty list as null.
        Some(items @ Value::Null) if is_from_server => *items = Value::List(Vec::new()),
        _ => {}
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
    let has_start_marker = boundary::has_start_marker(lines);
    while let Some(mut extent) = Extent::find(&lines[position..], previous) {
        let rest = &lines[position..];
        let may_be_truncated = unterminated
            && extent.style == Style::Block
            && extent.end == rest.len()
            && rest
                .last()
                .is_some_and(|line| !boundary::has_complete_value(&line.text));
        if may_be_truncated {
            // Leave out the last line.
            extent.end -= 1;
        }
        let truncated = may_be_truncated || extent.is_followed_by_ellipsis(rest, has_start_marker);
        read_document(rest, &extent, truncated, loader, &mut visit);
        position += extent.end;
        if may_be_truncated {
            return position;
        }
        previous = Some(extent.style);
    }
    position + boundary::count_separators(&lines[position..])
}

/// Parses the lines of `extent`, and falls back to [`recovery`] if they are malformed.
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
    let mut reader = DocumentReader {
        loader,
        visit,
        style: extent.style,
        edited_lines,
    };

    if reader.try_parse_unedited(lines, truncated)
        || reader.try_parse(&replace_unsupported(&text), first_line, truncated)
    {
        return;
    }
    // `Line::text` has typographic quotes replaced with ASCII ones, which breaks a string that
    // really contains them, so also try the raw lines.
    if reader.edited_lines.is_empty() && lines.iter().any(|line| line.raw != line.text) {
        let raw: String = lines.iter().flat_map(|line| [line.raw, "\n"]).collect();
        if reader.try_parse(&replace_unsupported(&raw), first_line, truncated) {
            return;
        }
    }

    let (text, _) = recovery::undo_edits(body, extent.style);
    let text = replace_unsupported(&text);
    let first_line = body.first().map_or(0, |line| line.number);
    match extent.style {
        Style::Block => reader.salvage(&text, first_line),
        Style::Flow => reader.read_json_stream(&text, first_line, truncated),
    }
}

/// Passes the documents of one [`Extent`] to a visitor.
struct DocumentReader<'a, V> {
    loader: &'a mut Loader,
    visit: &'a mut V,
    style: Style,
    /// The lines that [`recovery::undo_edits`] changed, until they are reported.
    edited_lines: Vec<u32>,
}

impl<V: FnMut(&Document<'_>)> DocumentReader<'_, V> {
    /// Visits the document and returns `true` if it is well-formed.
    fn try_parse(&mut self, text: &str, first_line: u32, truncated: bool) -> bool {
        let parsed = self.loader.parse(text, first_line);
        if parsed.error_line.is_some() {
            return false;
        }
        self.emit(Document::new(parsed.root, truncated, parsed.skipped_lines));
        true
    }

    /// Handles lines that [`recovery::undo_edits`] mistook for manual edits, such as `...` in an
    /// embedded script. If the original text is well-formed and all such lines are inside scalars,
    /// visits the document and returns `true`. Returns `false` if there are no such lines.
    fn try_parse_unedited(&mut self, lines: &[Line<'_>], truncated: bool) -> bool {
        if self.edited_lines.is_empty() {
            return false;
        }
        let Some(first) = lines.first() else {
            return false;
        };
        let cleaned: String = lines.iter().flat_map(|line| [&*line.text, "\n"]).collect();
        let raw: String = lines.iter().flat_map(|line| [line.raw, "\n"]).collect();
        for text in [&cleaned]
            .into_iter()
            .chain((raw != cleaned).then_some(&raw))
        {
            let text = replace_unsupported(text);
            let parsed = self.loader.parse(&text, first.number);
            // An unindented line is not scalar content, but the continuation of a hard-wrapped
            // line.
            let is_content = |&number: &u32| {
                let line = lines.get((number - first.number) as usize);
                parsed.is_in_scalar(number) && line.is_some_and(|line| line.indent() > 0)
            };
            if parsed.error_line.is_none() && self.edited_lines.iter().all(is_content) {
                self.edited_lines.clear();
                self.emit(Document::new(parsed.root, truncated, parsed.skipped_lines));
                return true;
            }
        }
        false
    }

    /// Reads JSON values that are not separated by line breaks, such as `{…}{…}`. The last one may
    /// be cut off.
    fn read_json_stream(&mut self, text: &str, first_line: u32, truncated: bool) {
        // The edited lines are reported with the first document, but may belong to any document, so
        // all are marked as truncated.
        let truncated = truncated || !self.edited_lines.is_empty();
        let values = split_concatenated(text);
        let mut line = first_line;
        for value in &values {
            // If there is only one value, the caller has already failed to parse it.
            let is_parsed = (values.len() > 1 && self.try_parse(value, line, truncated))
                || recovery::close_brackets(value)
                    .is_some_and(|closed| self.try_parse(&closed, line, true));
            if !is_parsed {
                self.salvage(value, line);
            }
            line += value.matches('\n').count() as u32;
        }
    }

    fn salvage(&mut self, text: &str, first_line: u32) {
        let (root, skipped_lines) = recovery::salvage(text, first_line, self.loader);
        self.emit(Document::new(root, true, skipped_lines));
    }

    fn emit(&mut self, mut document: Document<'_>) {
        let last_field = document.root.pairs().last();
        document.has_open_items = self.style == Style::Block
            && last_field.is_some_and(|(key, items)| key == "items" && !items.list().is_empty());
        document.skipped_lines.append(&mut self.edited_lines);
        (self.visit)(&document);
    }
}
