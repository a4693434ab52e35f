//! Builds a [`YamlNode`] tree from one YAML document, using `granit-parser`. JSON is parsed as
//! YAML, of which it is a subset, apart from long keys and some unprintable characters.
//!
//! Aliases and merge keys are resolved, and tags are ignored.
//!
//! [`Loader::parse_stream`] fails at the first error, as kubectl does. [`Loader::parse`] builds the
//! same tree, but keeps what it can of damaged input. Only the diagnosis needs that.

mod stray;

pub use stray::mention_special_space;

use crate::tree::{Entry, Value, YamlNode};
use granit_parser::{Event, Marker, Parser, ScalarStyle, StrInput};
use std::borrow::Cow;
use std::collections::{HashMap, HashSet};
use std::ops::Range;

/// The maximum nesting of collections. Kubernetes objects have about 15 levels.
pub const MAX_DEPTH: usize = 64;

/// The memory that anchors and aliases may copy, which stops a "billion laughs" attack.
const MAX_ALIAS_BYTES: usize = 4 << 20;

/// The longest key that YAML allows without a `?` indicator, in characters.
pub const MAX_YAML_KEY_LENGTH: usize = 1024;

/// The longest key that is accepted in JSON. The parser buffers this much text.
const MAX_JSON_KEY_LENGTH: usize = 256 << 10;

/// A place at which a document is not valid.
#[derive(Clone, Debug)]
pub struct SyntaxError {
    /// The 1-based input line.
    pub line: u32,
    /// The 1-based column in characters, if it is known.
    pub column: Option<u32>,
    /// What is wrong there.
    pub message: String,
}

/// The result of parsing a document.
pub struct Parsed<'t> {
    /// The root node. After a syntax error, the part that was parsed before it.
    pub root: YamlNode<'t>,
    /// The line at which parsing stopped, because of a syntax error or [`MAX_DEPTH`].
    pub error_line: Option<u32>,
    /// The lines of values that are missing from `root`: unknown or oversized aliases, duplicate
    /// keys, keys that are not strings, and values that were replaced with an ellipsis.
    pub skipped_lines: Vec<u32>,
    /// The block scalars, and the quoted scalars of several lines, in order.
    scalars: Vec<Range<Position>>,
}

impl Parsed<'_> {
    /// Whether a line ends inside a quoted or block scalar, which may contain any text.
    pub fn is_in_scalar(&self, line: u32) -> bool {
        contains(&self.scalars, (line, u32::MAX))
    }
}

/// A 1-based line and column.
type Position = (u32, u32);

/// Whether a position is in one of some sorted ranges.
fn contains(ranges: &[Range<Position>], position: Position) -> bool {
    let index = ranges.partition_point(|range| range.end <= position);
    ranges
        .get(index)
        .is_some_and(|range| range.contains(&position))
}

/// The values that were discarded because their key occurs again later in the same mapping. They
/// are indexed by the line and the name of the key's last occurrence, whose value is kept.
pub type Duplicates = HashMap<(u32, String), Vec<YamlNode<'static>>>;

/// Parses the documents of one input, which share a budget for alias expansion.
#[derive(Default)]
pub struct Loader {
    /// Whether scalars keep their control characters and their style.
    is_verbatim: bool,
    alias_bytes: usize,
    /// The duplicate keys in the streams that were parsed successfully.
    pub duplicates: Duplicates,
}

impl Loader {
    /// Creates a loader that keeps the control characters and the style of scalars, for text that
    /// is stored rather than printed.
    pub(crate) fn verbatim() -> Loader {
        Loader {
            is_verbatim: true,
            ..Loader::default()
        }
    }

    /// Parses `text`, which starts on line `first_line` of the input.
    pub fn parse<'t>(&mut self, text: &'t str, first_line: u32) -> Parsed<'t> {
        let parsed = self.parse_with_key_limit(text, first_line, MAX_YAML_KEY_LENGTH);
        // JSON allows longer keys than YAML. The higher limit is only a fallback: it makes the
        // parser read further ahead, and a syntax error discards all text that was read ahead.
        let may_have_long_key = |line: &str| line.len() > MAX_YAML_KEY_LENGTH && line.contains('"');
        if parsed.error_line.is_some() && text.lines().any(may_have_long_key) {
            let retried = self.parse_with_key_limit(text, first_line, MAX_JSON_KEY_LENGTH);
            if retried.error_line.is_none() {
                return retried;
            }
        }
        parsed
    }

    /// Whether any of the parsed text has defined an anchor. Storing an anchored value counts
    /// against the alias budget, even if no alias refers to it.
    pub fn has_anchors(&self) -> bool {
        self.alias_bytes > 0
    }

    fn parse_with_key_limit<'t>(
        &mut self,
        text: &'t str,
        first_line: u32,
        max_key_length: usize,
    ) -> Parsed<'t> {
        let mut builder = self.builder(text, first_line, max_key_length);
        let root = builder
            .next_event()
            .and_then(|(event, line)| builder.build_node(event, line, 0));
        let second_root = builder.next_event().map(|(_, line)| line);
        Parsed {
            root: root.unwrap_or_default(),
            error_line: builder.error.map(|error| error.line).or(second_root),
            skipped_lines: builder.skipped_lines,
            scalars: builder.scalars,
        }
    }

    /// Parses all documents of a stream, without recovering from errors.
    ///
    /// # Errors
    /// Returns the first syntax error, key that is not a string, or alias that cannot be expanded.
    /// If a special space or a line of a shell is the cause, the error names that instead.
    pub fn parse_stream<'t>(
        &mut self,
        text: &'t str,
        first_line: u32,
    ) -> Result<Vec<YamlNode<'t>>, SyntaxError> {
        let mut builder = self.builder(text, first_line, MAX_YAML_KEY_LENGTH);
        let mut documents = Vec::new();
        while let Some((event, line)) = builder.next_event() {
            documents.extend(builder.build_node(event, line, 0));
        }
        let error_line = builder.error.as_ref().map(|error| error.line);
        let stray = (first_line..=error_line.unwrap_or(u32::MAX))
            .zip(text.lines())
            .filter_map(|(number, line)| stray::find(line, number, error_line))
            .find(|error| !contains(&builder.scalars, (error.line, error.column.unwrap_or(1))));
        if let Some(error) = stray.or(builder.unrepresentable).or(builder.error) {
            return Err(error);
        }
        let duplicates = builder.duplicates;
        self.duplicates.extend(duplicates);
        Ok(documents)
    }

    fn builder<'t>(
        &mut self,
        text: &'t str,
        first_line: u32,
        max_key_length: usize,
    ) -> TreeBuilder<'_, 't> {
        let options = granit_parser::options! {
            simple_key_max_lookahead: max_key_length,
            emit_comments: false,
            emit_unresolved_aliases: true,
            flow_nesting_limit: MAX_DEPTH,
            block_nesting_limit: MAX_DEPTH,
        };
        TreeBuilder {
            parser: Parser::new_from_str_with_options(text, options),
            first_line,
            is_verbatim: self.is_verbatim,
            anchors: HashMap::new(),
            alias_bytes: &mut self.alias_bytes,
            error: None,
            unrepresentable: None,
            duplicates: Duplicates::new(),
            skipped_lines: Vec::new(),
            scalars: Vec::new(),
        }
    }
}

/// Whether text is a placeholder for omitted content, such as `...`, `[…]` or `<snip>`. kubectl
/// quotes an ellipsis that is a real value.
pub fn is_omission(text: &str) -> bool {
    let inner = text.trim_matches(['[', ']', '(', ')', '<', '>', ' ']);
    let is_bracketed = text.starts_with(['[', '(', '<']);
    let is_note = || {
        ["snip", "snipped", "omitted", "truncated"]
            .iter()
            .any(|word| inner.eq_ignore_ascii_case(word))
    };
    matches!(inner, "..." | "…") || (is_bracketed && is_note())
}

fn column(marker: &Marker) -> u32 {
    u32::try_from(marker.col() + 1).unwrap_or(u32::MAX)
}

struct TreeBuilder<'l, 't> {
    parser: Parser<'t, StrInput<'t>>,
    first_line: u32,
    is_verbatim: bool,
    anchors: HashMap<usize, (YamlNode<'t>, Size)>,
    alias_bytes: &'l mut usize,
    error: Option<SyntaxError>,
    /// The first alias that cannot be expanded, or key that is a mapping or sequence.
    unrepresentable: Option<SyntaxError>,
    duplicates: Duplicates,
    skipped_lines: Vec<u32>,
    scalars: Vec<Range<Position>>,
}

impl<'t> TreeBuilder<'_, 't> {
    /// The next event that starts or ends a node, and its line. `None` at the end of the text or
    /// after an error.
    fn next_event(&mut self) -> Option<(Event<'t>, u32)> {
        loop {
            match self.parser.next()? {
                Ok((event, span))
                    if event.is_node()
                        || matches!(
                            event,
                            Event::SequenceEnd { .. } | Event::MappingEnd { .. }
                        ) =>
                {
                    let (start, end) = (self.input_line(&span.start), self.input_line(&span.end));
                    match event.scalar() {
                        Some((text, style)) if style.is_plain() && is_omission(text) => {
                            self.skipped_lines.push(start)
                        }
                        Some((_, style))
                            if matches!(
                                style,
                                ScalarStyle::Literal { .. } | ScalarStyle::Folded { .. }
                            ) || !style.is_plain() && start < end =>
                        {
                            self.scalars
                                .push((start, column(&span.start))..(end, column(&span.end)))
                        }
                        _ => {}
                    }
                    return Some((event, start));
                }
                Ok(_) => {}
                Err(error) => {
                    self.error = Some(SyntaxError {
                        line: self.input_line(error.marker()),
                        column: Some(column(error.marker())),
                        message: error.info().to_string(),
                    });
                    return None;
                }
            }
        }
    }

    /// Records a value that is left out of the tree.
    fn skip(&mut self, line: u32, reason: &str) {
        self.skipped_lines.push(line);
        // A syntax error leaves the last key without a value, which is not the mistake.
        if self.error.is_some() {
            return;
        }
        self.unrepresentable.get_or_insert_with(|| SyntaxError {
            line,
            column: None,
            message: reason.into(),
        });
    }

    fn input_line(&self, marker: &Marker) -> u32 {
        let offset = u32::try_from(marker.line().saturating_sub(1)).unwrap_or(u32::MAX);
        self.first_line.saturating_add(offset)
    }

    /// Builds the node that starts with `event`. Returns `None` for an alias that cannot be
    /// expanded.
    fn build_node(&mut self, event: Event<'t>, line: u32, depth: usize) -> Option<YamlNode<'t>> {
        let anchor = event.anchor_id();
        let mut is_string = false;
        let value = match event {
            Event::Scalar {
                value: text,
                style,
                tag,
                ..
            } => {
                let is_untyped = style.is_plain() && tag.is_none();
                let is_typed =
                    tag.is_some_and(|it| ["bool", "float", "int"].contains(&it.suffix()));
                is_string = self.is_verbatim && !is_untyped && !is_typed;
                match text {
                    text if is_untyped && is_null(&text) => Value::Null,
                    text if self.is_verbatim => Value::Text(text),
                    text => Value::Text(on_one_line(text)),
                }
            }
            Event::SequenceStart { .. } => self.build_sequence(depth + 1),
            Event::MappingStart { .. } => self.build_mapping(depth + 1),
            _ => {
                let Some(node) = event.alias_id().and_then(|id| self.expand(id, depth)) else {
                    self.skip(line, "the alias is undefined, or expands to too much data");
                    return None;
                };
                is_string = node.is_string;
                node.value
            }
        };
        let node = YamlNode {
            line,
            is_string,
            value,
        };
        if let Some(id) = anchor {
            let size = Size::of(&node);
            if self.reserve(size) {
                self.anchors.insert(id, (node.clone(), size));
            }
        }
        Some(node)
    }

    fn build_sequence(&mut self, depth: usize) -> Value<'t> {
        let mut items = Vec::new();
        while let Some((event, line)) = self.next_event()
            && !matches!(event, Event::SequenceEnd { .. })
        {
            items.extend(self.build_node(event, line, depth));
        }
        Value::List(items)
    }

    fn build_mapping(&mut self, depth: usize) -> Value<'t> {
        let mut entries = Vec::new();
        let mut merged = Vec::new();
        while let Some((event, line)) = self.next_event()
            && !matches!(event, Event::MappingEnd { .. })
        {
            let is_merge_key = matches!(event.scalar(), Some(("<<", style)) if style.is_plain());
            let key = self.build_node(event, line, depth);
            // The value gets the line number of its key, so that diagnostics cite that line.
            let value = self
                .next_event()
                .and_then(|(event, _)| self.build_node(event, line, depth));
            match (key.map(|key| key.value), value) {
                (_, Some(value)) if is_merge_key => self.merge(value, &mut merged),
                (Some(Value::Text(key)), Some(value)) => entries.push((key, value)),
                (Some(Value::Map(_) | Value::List(_)), _) => {
                    self.skip(line, "a key must be a string")
                }
                _ if self.is_verbatim => self.skip(line, "a key must be a string"),
                _ => self.skipped_lines.push(line),
            }
        }
        // Keys in strictly ascending order have no duplicates. kubectl sorts keys, so the slower
        // search for duplicates is rarely needed.
        if !entries.is_sorted_by(|(left, _), (right, _)| left < right) {
            self.remove_duplicates(&mut entries);
        }
        if !merged.is_empty() {
            let mut keys: HashSet<_> = entries.iter().map(|(key, _)| key.clone()).collect();
            entries.extend(
                merged
                    .into_iter()
                    .filter(|(key, _)| keys.insert(key.clone())),
            );
        }
        Value::Map(entries)
    }

    /// Keeps the last value of each key, as kubectl does.
    fn remove_duplicates(&mut self, entries: &mut Vec<Entry<'t>>) {
        let last: HashMap<_, _> = (entries.iter().enumerate())
            .map(|(index, (key, value))| (key.clone(), (index, value.line)))
            .collect();
        let mut indices = 0..;
        entries.retain(|(key, value)| {
            let (index, line) = last[key];
            let is_last = Some(index) == indices.next();
            if !is_last {
                self.skipped_lines.push(value.line);
                let replaced = self.duplicates.entry((line, key.to_string()));
                replaced.or_default().push(value.to_static());
            }
            is_last
        });
    }

    /// Collects the entries under a merge key (<https://yaml.org/type/merge.html>), in order of
    /// precedence.
    fn merge(&mut self, source: YamlNode<'t>, merged: &mut Vec<Entry<'t>>) {
        match source.value {
            Value::Map(entries) => merged.extend(entries),
            Value::List(sources) => {
                for source in sources {
                    self.merge(source, merged);
                }
            }
            Value::Null | Value::Text(_) => self.skipped_lines.push(source.line),
        }
    }

    /// Copies an anchored value, unless that would exceed a limit.
    fn expand(&mut self, id: usize, depth: usize) -> Option<YamlNode<'t>> {
        let size = self.anchors.get(&id)?.1;
        let allowed = depth + size.depth <= MAX_DEPTH && self.reserve(size);
        allowed.then(|| self.anchors[&id].0.clone())
    }

    /// Counts a copy against [`MAX_ALIAS_BYTES`]. Returns `false` if it does not fit.
    fn reserve(&mut self, size: Size) -> bool {
        let fits = size.bytes <= MAX_ALIAS_BYTES - *self.alias_bytes;
        if fits {
            *self.alias_bytes += size.bytes;
        }
        fits
    }
}

/// Replaces line breaks and other control characters with spaces, because values are printed on one
/// line of a terminal.
fn on_one_line(text: Cow<'_, str>) -> Cow<'_, str> {
    if !text.contains(char::is_control) {
        return text;
    }
    let parts = text.split(char::is_control).map(str::trim);
    Vec::from_iter(parts.filter(|part| !part.is_empty()))
        .join(" ")
        .into()
}

/// Whether a plain scalar stands for null.
pub fn is_null(text: &str) -> bool {
    matches!(text, "" | "~" | "null" | "Null" | "NULL")
}

/// The cost of copying a node.
#[derive(Clone, Copy)]
struct Size {
    bytes: usize,
    depth: usize,
}

impl Size {
    fn of(node: &YamlNode<'_>) -> Size {
        Size {
            bytes: memory_use(node),
            depth: node.depth(),
        }
    }
}

/// The approximate memory that a node and its descendants take up, in bytes.
fn memory_use(node: &YamlNode<'_>) -> usize {
    let own = size_of::<Entry<'_>>() + node.text().map_or(0, str::len);
    let items = node.list().iter().map(memory_use);
    let entries = node.pairs().iter();
    let entries = entries.map(|(key, value)| key.len() + memory_use(value));
    own + items.chain(entries).sum::<usize>()
}

#[cfg(test)]
mod tests {
    use super::Loader;

    #[test]
    fn explicit_keys_and_earlier_merges_take_precedence() {
        let text = "a: &a {x: 1, y: 1}\nb: &b {y: 2, z: 2}\nc:\n  x: 3\n  <<: [*a, *b]\n";
        let root = Loader::default().parse(text, 1).root;
        assert_eq!(
            ["x", "y", "z"].map(|key| root.parsed_at(&["c", key])),
            [Some(3), Some(1), Some(2)]
        );
        assert_eq!(root.at(&["c", "z"]).expect("the key").line, 2);
    }

    #[test]
    fn duplicate_keys_and_unknown_or_recursive_aliases_are_reported() {
        let mut parsed = Loader::default().parse("a: 1\na: 2\nb: *missing\nc: &c [*c]\n", 1);
        parsed.skipped_lines.sort_unstable();
        parsed.skipped_lines.dedup();
        assert_eq!(parsed.root.parsed_at(&["a"]), Some(2));
        assert_eq!(parsed.skipped_lines, [1, 3, 4]);
    }

    #[test]
    fn alias_expansion_is_limited_in_size_and_depth() {
        for (copies, levels) in [(9, 30), (1, 5000)] {
            let level =
                |n: usize| format!("a{n}: &a{n} [{}]\n", format!("*a{},", n - 1).repeat(copies));
            let text = format!(
                "a0: &a0 lol\n{}name: kept\n",
                String::from_iter((1..levels).map(level))
            );
            let parsed = Loader::default().parse(&text, 1);
            assert!(!parsed.skipped_lines.is_empty());
            assert_eq!(parsed.root.text_at(&["name"]), Some("kept"));
        }
    }

    #[test]
    fn booleans_have_the_spellings_of_yaml_1_1() {
        let root = Loader::default().parse("[true, Yes, OFF, maybe]", 1).root;
        let values = Vec::from_iter(root.list().iter().map(|item| item.bool()));
        assert_eq!(values, [Some(true), Some(true), Some(false), None]);
    }

    #[test]
    fn nesting_is_limited() {
        for opener in ["[", "{\"a\":", "- "] {
            assert!(
                Loader::default()
                    .parse(&opener.repeat(100_000), 1)
                    .error_line
                    .is_some(),
                "{opener}"
            );
        }
    }
}
