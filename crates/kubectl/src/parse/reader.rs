//! The top-level parser. It detects the format of each part of the input and dispatches to the
//! parser for that format.

use super::command::KubectlArgs;
use super::describe::{self, Entry};
use super::event::{self, implied_kind};
use super::manifest;
use super::table::{self, Header, Row};
use crate::etcdctl::output::starts_output;
use crate::message::{Fault, Message, MessageKind};
use crate::observed::{Event, Fact, Kind, ObservedState, TIMESTAMP_UNCERTAINTY_SECS};
use crate::phrases::Phrases;
use crate::syntax::document::{self, Document, starts_document};
use crate::syntax::lines::{Line, clean, ranges};
use crate::syntax::prompt::{PROMPTS, command};
use crate::syntax::yaml::Loader;
use std::collections::{BTreeMap, HashSet};
use std::sync::LazyLock;

/// The `strerror` text of the errors with which a mounted volume fails: EROFS, ENOSPC, EDQUOT, EIO,
/// ESTALE, ENOTCONN.
const IO_ERRORS: [&str; 6] = [
    "read-only file system",
    "no space left on device",
    "disk quota exceeded",
    "input/output error",
    "stale file handle",
    "transport endpoint is not connected",
];
static IO_ERROR_PHRASES: LazyLock<Phrases> = LazyLock::new(|| Phrases::new(IO_ERRORS.into_iter()));

/// Parses any input. This cannot fail: lines that are not recognized are recorded in
/// [`ObservedState::unparsed_lines`].
#[must_use]
pub fn read(text: &str) -> ObservedState {
    let lines = clean(text);
    let unterminated = !text.ends_with(['\n', '\r']);
    let mut reader = Reader {
        lines: &lines,
        unterminated,
        position: 0,
        namespace: String::new(),
        requested_kinds: Vec::new(),
        filtered: false,
        tables: BTreeMap::new(),
        observed: ObservedState::default(),
        unparsed: Vec::new(),
        loader: Loader::default(),
    };
    reader.read_all();
    let Reader {
        mut observed,
        unparsed,
        ..
    } = reader;
    let last = lines.last().map_or(0, |line| line.number);
    let partial_event = observed
        .events
        .last()
        .is_some_and(|event| event.lines.1 == last && event.message.kind == MessageKind::Other);
    observed.truncated = unterminated && (partial_event || unparsed.last() == Some(&last));
    observed.has_incomplete_document |= unparsed
        .iter()
        .filter_map(|&number| lines.get((number as usize).checked_sub(1)?))
        .any(document::is_remnant);
    observed.unparsed_lines = ranges(unparsed);
    observed.finalize(TIMESTAMP_UNCERTAINTY_SECS);
    observed
}

struct Reader<'t> {
    lines: &'t [Line<'t>],
    /// Whether the last line has no newline, in which case its last word may be truncated.
    unterminated: bool,
    position: usize,
    /// The namespace of the last command.
    namespace: String,
    /// The kinds that the last command listed in full.
    requested_kinds: Vec<Kind>,
    /// Whether the last command selected only some objects.
    filtered: bool,
    /// The names in the last complete table of each kind and namespace.
    tables: BTreeMap<(Kind, String), HashSet<String>>,
    observed: ObservedState,
    unparsed: Vec<u32>,
    loader: Loader,
}

impl<'t> Reader<'t> {
    fn read_all(&mut self) {
        while let Some(line) = self.lines.get(self.position) {
            let before = self.position;
            let text: &'t str = &line.text;
            if text.is_empty() {
                self.position += 1;
            } else if let Some(command) = command(text) {
                self.command(command);
                self.position += 1;
            } else if PROMPTS.contains(&text.trim()) {
                self.position += 1;
            } else if let count @ 1.. = self.observed.etcd.read_output(&self.lines[self.position..])
            {
                self.position += count;
            } else if self.at_document() {
                self.read_documents();
            } else if text.starts_with("No resources found") {
                self.observed.listed.append(&mut self.requested_kinds);
                self.position += 1;
            } else if let Some(header) = Header::parse(text) {
                self.position += 1;
                let from = self.observed.events.len();
                self.table(&header);
                infer_namespace(&mut self.observed.events[from..]);
            } else if describe::is_start(text, line.number) {
                self.description();
            } else {
                self.read_unstructured();
            }
            self.position = self.position.max(before + 1);
        }
    }

    /// Whether a YAML or JSON document starts at the current line.
    fn at_document(&self) -> bool {
        starts_document(&self.lines[self.position..])
    }

    fn read_documents(&mut self) {
        let lines = &self.lines[self.position..];
        let mut loader = std::mem::take(&mut self.loader);
        self.position += document::read_stream(lines, self.unterminated, &mut loader, |document| {
            self.add_document(document)
        });
        self.loader = loader;
    }

    fn add_document(&mut self, document: &Document<'_>) {
        let mut kinds = Vec::new();
        for object in document.objects() {
            let kind = Kind::from_name(manifest::parse(object, &mut self.observed));
            if !kinds.contains(&kind) {
                kinds.push(kind);
            }
        }
        self.unparsed.extend(&document.skipped_lines);
        if !document.is_complete() {
            self.observed.has_incomplete_document = true;
        } else if document.is_list() && !self.filtered {
            // Only a complete, unfiltered List proves that no other objects of its kinds exist.
            kinds.extend(&self.requested_kinds);
            self.observed.request_known |= !self.requested_kinds.is_empty();
            self.observed.all_events_complete |= kinds.contains(&Kind::Event);
            self.observed.listed.retain(|kind| !kinds.contains(kind));
            self.observed.listed.extend(kinds);
        }
    }

    /// Records a command line, which determines how its output is interpreted.
    fn command(&mut self, command: &str) {
        let args = KubectlArgs::parse(command);
        self.observed.etcd.read_command(command);
        self.namespace = args.namespace.into();
        if !args.context.is_empty() {
            self.observed.context = Some(args.context.trim_matches(['"', '\'']).into());
        }
        self.filtered = args.filtered;
        self.observed.commands.push(command.into());
        self.requested_kinds = if args.filtered || args.verb != "get" {
            Vec::new()
        } else {
            args.kinds
        };
    }

    fn table(&mut self, header: &Header) {
        // For each kind, the number of rows and whether their names have a `kind/` prefix.
        let mut kinds: BTreeMap<Kind, (usize, bool)> = BTreeMap::new();
        let (mut last, mut names) = (None, HashSet::new());
        while let Some(line) = self
            .lines
            .get(self.position)
            .filter(|line| !line.text.is_empty() && command(&line.text).is_none())
        {
            // The last cell of an unterminated line may be truncated.
            let unterminated =
                self.unterminated && self.position + 1 == self.lines.len() && !header.is_events();
            let text = if unterminated {
                line.text
                    .trim_end()
                    .rsplit_once("  ")
                    .map_or("", |(text, _)| text)
            } else {
                &line.text
            };
            match table::parse_row(
                header,
                text,
                line.number,
                &self.namespace,
                &mut self.observed,
            ) {
                Row::Object(kind, name) => {
                    let (count, has_kind_prefix) = kinds.entry(kind).or_default();
                    *count += 1;
                    *has_kind_prefix = line.text.contains(&format!("/{name} "));
                    names.insert(name.clone());
                    last = Some((kind, name));
                }
                Row::Event(event) => {
                    self.position += 1;
                    self.push_continued(*event);
                    self.observed.all_events_complete |= self.has_more_output();
                    continue;
                }
                Row::Unrecognized => break,
            }
            self.position += 1;
        }
        if self.position + 1 >= self.lines.len() {
            self.observed.last_row = last;
        }
        let elided = self
            .lines
            .get(self.position)
            .is_some_and(|line| line.text.contains("...") || line.text.contains('…'));
        for (kind, (count, has_kind_prefix)) in kinds {
            // A single row may be the result of a request by name.
            let complete = count > 1 || has_kind_prefix || self.requested_kinds.contains(&kind);
            if !complete || elided || self.filtered {
                continue;
            }
            if !self.observed.lists(kind) {
                self.observed.listed.push(kind);
            }
            // This is a later copy of the same list, so forget the objects that are gone.
            if let Some(before) = self
                .tables
                .insert((kind, self.namespace.clone()), names.clone())
                && (self.requested_kinds.contains(&kind) || !before.is_disjoint(&names))
            {
                self.observed.forget(kind, |meta| {
                    before.contains(&meta.name)
                        && !names.contains(&meta.name)
                        && (self.namespace.is_empty() || meta.namespace == self.namespace)
                });
            }
        }
    }

    fn description(&mut self) {
        let mut entries: Vec<Entry<'t>> = Vec::new();
        let mut events = Vec::new();
        while let Some(line) = self.lines.get(self.position) {
            let text: &'t str = &line.text;
            let starts_new = !entries.is_empty()
                && text.starts_with("Name:")
                && self
                    .lines
                    .get(self.position + 1)
                    .is_some_and(|next| is_description_header(&next.text));
            // A message that was pasted separately, below the `describe` output.
            let standalone_message = !entries.is_empty()
                && (!text.starts_with(' ') || self.lines[self.position - 1].text.is_empty())
                && !describe::is_start(text, line.number)
                && event::parse_row(text, line.number).is_none()
                && !text.contains(" True ")
                && Message::parse(text).kind != MessageKind::Other;
            if starts_new
                || standalone_message
                || Header::parse(text).is_some()
                || (!text.starts_with(' ') && self.at_document())
                || command(text).is_some()
                || PROMPTS.contains(&text.trim())
            {
                break;
            }
            self.position += 1;
            if let Some((mut event, message)) = event::parse_row(text, line.number) {
                let (message, last) = self.read_continuation(message);
                event.message = Message::from_event(&event.reason, &message);
                event.lines.1 = last.max(line.number);
                events.push(event);
            } else if let Some(entry) = describe::entry(text, line.number) {
                if !self.unterminated || self.position < self.lines.len() {
                    entries.push(entry);
                }
            } else if !text.is_empty() {
                let trimmed = text.trim_start();
                entries.push(Entry {
                    line: line.number,
                    indent: text.len() - trimmed.len(),
                    key: "",
                    value: trimmed,
                });
            }
        }
        // If the start of the output is missing, an event may still name the object.
        let context = named_object(&events, MessageKind::Scheduled, "pod")
            .or_else(|| named_object(&events, MessageKind::Provisioning, "claim"));
        let object = describe::parse(
            &entries,
            &self.namespace,
            context.as_ref(),
            &mut self.observed,
        );
        if object.is_none() && events.is_empty() {
            self.unparsed.extend(entries.iter().map(|entry| entry.line));
        }
        if let Some((kind, _, name)) = &object
            && self.has_more_output()
        {
            self.observed.complete_events.insert((*kind, name.clone()));
        }
        for mut event in events {
            if let Some((kind, namespace, name)) = &object {
                (event.kind, event.namespace, event.name) =
                    (*kind, namespace.clone(), name.clone());
                event.described = true;
            }
            self.push(event);
        }
    }

    /// Returns whether other output follows.
    fn has_more_output(&self) -> bool {
        let next = self.lines[self.position..]
            .iter()
            .find(|line| !line.text.is_empty());
        next.is_some_and(|line| event::parse_row(&line.text, line.number).is_none())
    }

    /// Returns the text of an event joined with its continuation lines, and the number of the last
    /// such line.
    fn read_continuation(&mut self, begin: &str) -> (String, u32) {
        let mut text = begin.to_owned();
        let mut last = 0;
        while let Some(line) = self.lines.get(self.position) {
            let stop = line.text.is_empty()
                || event::parse_row(&line.text, line.number).is_some()
                || Header::parse(&line.text).is_some()
                || describe::is_start(&line.text, line.number)
                || self.at_document()
                || command(&line.text).is_some()
                || table::infer_header(&line.text).is_some()
                || text.len() > 4000;
            if stop {
                break;
            }
            text.push(' ');
            text += line.trimmed();
            last = line.number;
            self.position += 1;
        }
        (text, last)
    }

    fn push_continued(&mut self, mut event: Event) {
        let before = self.position;
        let (continuation, last) = self.read_continuation("");
        if self.position > before {
            event.message = Message::from_event(
                &event.reason,
                &format!("{}{continuation}", event.message.text),
            );
            event.lines.1 = last;
        }
        self.push(event);
    }

    fn push(&mut self, mut event: Event) {
        if event.kind == Kind::Other && event.name.is_empty() {
            event.kind = implied_kind(&event.message);
        }
        self.observed.events.push(event);
    }

    /// Parses unstructured lines up to the next blank line: events without a header, logs and
    /// messages.
    fn read_unstructured(&mut self) {
        let from = self.observed.events.len();
        while let Some(line) = self
            .lines
            .get(self.position)
            .filter(|line| !line.text.is_empty())
        {
            let text: &'t str = &line.text;
            if self.position > 0
                && (starts_output(text)
                    || self.at_document()
                    || Header::parse(text).is_some()
                    || describe::is_start(text, line.number)
                    || command(text).is_some())
            {
                break;
            }
            self.position += 1;
            if let Some((mut event, message)) = event::parse_row(text, line.number) {
                let (message, last) = self.read_continuation(message);
                event.message = Message::from_event(&event.reason, &message);
                event.lines.1 = last.max(line.number);
                self.push(event);
            } else if let Some(event) = event::parse_log_line(text, line.number) {
                self.push(event);
            } else if let Some(header) = table::infer_header(text) {
                table::parse_row(
                    &header,
                    text,
                    line.number,
                    &self.namespace,
                    &mut self.observed,
                );
            } else if self.observed.etcd.read_line(text, line.number) {
            } else {
                self.message(text, line.number);
            }
        }
        self.assign_group_object(from);
    }

    /// Parses a standalone message.
    fn message(&mut self, text: &str, number: u32) {
        let message = Message::parse(text);
        if message.kind == MessageKind::Other
            && let Some(&index) = IO_ERROR_PHRASES.matches(text).first()
        {
            let logs = self
                .observed
                .commands
                .last()
                .map(|command| KubectlArgs::parse(command))
                .filter(|args| args.verb == "logs");
            let pod = logs.map_or("", |args| args.name);
            self.observed.io_errors.entry(pod.into()).or_insert(Fact {
                value: IO_ERRORS[index],
                line: number,
            });
        }
        let unrecognized = message.kind == MessageKind::Other && message.fault == Fault::Other;
        if unrecognized {
            self.unparsed.push(number);
            return;
        }
        let (full_text, last) = self.read_continuation(text);
        let message = if last > 0 {
            Message::parse(&full_text)
        } else {
            message
        };
        match message.kind {
            MessageKind::Other => self.unparsed.push(number),
            MessageKind::Forbidden => self
                .observed
                .forbidden
                .push(Kind::from_name(message.get("kind").unwrap_or_default())),
            MessageKind::NotFound | MessageKind::ForceDeleted => {
                let kind = Kind::from_name(message.get("kind").unwrap_or("pod"));
                let name = message.get("name").unwrap_or_default();
                self.observed.forget(kind, |meta| {
                    meta.name == name
                        && (meta.namespace.is_empty()
                            || meta.namespace == self.namespace
                            || message.kind == MessageKind::ForceDeleted)
                });
                self.observed.missing.push((kind, name.into()));
            }
            MessageKind::ResizeRejected => {
                let mut event = event::new_event(
                    Kind::Pvc,
                    &self.namespace,
                    message.get("claim").unwrap_or_default(),
                    (number, number),
                );
                event.message = message;
                self.push(event);
            }
            _ => self.push(Event {
                message,
                lines: (number, last.max(number)),
                ..Event::default()
            }),
        }
    }

    /// Fills in the involved object of adjacent events that lack one. They are about the same
    /// object, and one of their messages may name it.
    fn assign_group_object(&mut self, from: usize) {
        let group = &mut self.observed.events[from..];
        for (kind, message_kind, key) in [
            (Kind::Pod, MessageKind::Scheduled, "pod"),
            (Kind::Pvc, MessageKind::Provisioning, "claim"),
        ] {
            let Some((namespace, name)) = named_object(group, message_kind, key) else {
                continue;
            };
            for event in group
                .iter_mut()
                .filter(|event| event.name.is_empty() && event.kind == kind)
            {
                (event.namespace, event.name) = (namespace.clone(), name.clone());
            }
        }
    }
}

/// Returns the namespace and name of the object of unnamed events, from an event whose message
/// contains them.
fn named_object(
    events: &[Event],
    message_kind: MessageKind,
    key: &str,
) -> Option<(String, String)> {
    let event = events
        .iter()
        .find(|event| event.name.is_empty() && event.message.kind == message_kind)?;
    let (namespace, name) = event.message.get(key)?.split_once('/')?;
    Some((namespace.into(), name.into()))
}

/// Infers the namespace of an event table without a NAMESPACE column from the messages that name
/// it.
fn infer_namespace(events: &mut [Event]) {
    let objects = events.iter().filter_map(|event| match event.message.kind {
        MessageKind::Scheduled => event.message.get("pod"),
        MessageKind::Provisioning => event.message.get("claim"),
        _ => None,
    });
    let mut namespaces = objects.filter_map(|object| Some(object.split_once('/')?.0));
    let Some(namespace) = namespaces
        .next()
        .filter(|first| namespaces.all(|other| other == *first))
        .map(String::from)
    else {
        return;
    };
    for event in events
        .iter_mut()
        .filter(|event| event.namespace.is_empty() && !matches!(event.kind, Kind::Pv | Kind::Node))
    {
        event.namespace.clone_from(&namespace);
    }
}

/// Returns whether a line can be the second line of `describe` output. A nested `Name:` is followed
/// by other keys.
fn is_description_header(line: &str) -> bool {
    [
        "Namespace:",
        "Labels:",
        "Roles:",
        "IsDefaultClass:",
        "Priority:",
    ]
    .iter()
    .any(|key| line.starts_with(key))
}
