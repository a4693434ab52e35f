//! Parses the input into facts, detecting line by line which tool printed what.

use super::command::Get;
use super::describe::{self, Entry};
use super::event::{self, subject};
use super::manifest;
use super::table::{self, Header, Row};
use crate::etcdctl::output::starts_output;
use crate::message::{Fault, Message, What};
use crate::observed::{BLUR, Event, Fact, Kind, Situation};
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
/// [`Situation::unread`](Situation).
#[must_use]
pub fn read(text: &str) -> Situation {
    let lines = clean(text);
    let open = !text.ends_with('\n');
    let mut reader = Reader {
        lines: &lines,
        open,
        at: 0,
        namespace: String::new(),
        asked: Vec::new(),
        filtered: false,
        tables: BTreeMap::new(),
        seen: Situation::default(),
        unread: Vec::new(),
        loader: Loader::default(),
    };
    reader.all();
    let Reader { mut seen, unread, .. } = reader;
    let last = lines.last().map_or(0, |line| line.number);
    let half =
        seen.events.last().is_some_and(|event| event.lines.1 == last && event.message.what == What::Other);
    seen.cut = open && (half || unread.last() == Some(&last));
    seen.unread = ranges(unread);
    seen.settle(BLUR);
    seen
}

struct Reader<'t> {
    lines: &'t [Line<'t>],
    /// Whether the last line has no newline, in which case its last word may be truncated.
    open: bool,
    at: usize,
    /// The namespace of the last command.
    namespace: String,
    /// The kinds that the last command listed in full.
    asked: Vec<Kind>,
    /// Whether the last command selected only some objects.
    filtered: bool,
    /// The names in the last complete table of each kind and namespace.
    tables: BTreeMap<(Kind, String), HashSet<String>>,
    seen: Situation,
    unread: Vec<u32>,
    loader: Loader,
}

impl<'t> Reader<'t> {
    fn all(&mut self) {
        while let Some(line) = self.lines.get(self.at) {
            let before = self.at;
            let text: &'t str = &line.text;
            if text.is_empty() {
                self.at += 1;
            } else if let Some(command) = command(text) {
                self.command(command);
                self.at += 1;
            } else if PROMPTS.contains(&text.trim()) {
                self.at += 1;
            } else if let count @ 1.. = self.seen.etcd.read_output(&self.lines[self.at..]) {
                self.at += count;
            } else if self.at_document() {
                self.read_documents();
            } else if text.starts_with("No resources found") {
                self.seen.listed.append(&mut self.asked);
                self.at += 1;
            } else if let Some(header) = Header::read(text) {
                self.at += 1;
                let from = self.seen.events.len();
                self.table(&header);
                infer_namespace(&mut self.seen.events[from..]);
            } else if describe::begins(text, line.number) {
                self.description();
            } else {
                self.loose();
            }
            self.at = self.at.max(before + 1);
        }
    }

    /// Whether a YAML or JSON document starts at the current line.
    fn at_document(&self) -> bool {
        starts_document(&self.lines[self.at..])
    }

    fn read_documents(&mut self) {
        let lines = &self.lines[self.at..];
        let mut loader = std::mem::take(&mut self.loader);
        self.at +=
            document::read_stream(lines, self.open, &mut loader, |document| self.add_document(document));
        self.loader = loader;
    }

    fn add_document(&mut self, document: &Document<'_>) {
        let mut kinds = Vec::new();
        for object in document.objects() {
            let kind = Kind::named(manifest::take(object, &mut self.seen));
            if !kinds.contains(&kind) {
                kinds.push(kind);
            }
        }
        self.unread.extend(&document.skipped_lines);
        if !document.is_complete() {
            self.seen.has_incomplete_document = true;
        } else if document.is_list() && !self.filtered {
            // Only a complete, unfiltered List proves that no other objects of its kinds exist.
            kinds.extend(&self.asked);
            self.seen.request_known |= !self.asked.is_empty();
            self.seen.all_followed |= kinds.contains(&Kind::Event);
            self.seen.listed.retain(|kind| !kinds.contains(kind));
            self.seen.listed.extend(kinds);
        }
    }

    /// Records a command line, which determines how its output is interpreted.
    fn command(&mut self, command: &str) {
        let get = Get::read(command);
        self.seen.etcd.read_command(command);
        self.namespace = get.namespace.into();
        if !get.context.is_empty() {
            self.seen.context = Some(get.context.trim_matches(['"', '\'']).into());
        }
        self.filtered = get.filtered;
        self.seen.commands.push(command.into());
        self.asked = if get.filtered || get.verb != "get" { Vec::new() } else { get.kinds };
    }

    fn table(&mut self, header: &Header) {
        // For each kind, the number of rows and whether their names have a `kind/` prefix.
        let mut kinds: BTreeMap<Kind, (usize, bool)> = BTreeMap::new();
        let (mut last, mut names) = (None, HashSet::new());
        while let Some(line) =
            self.lines.get(self.at).filter(|line| !line.text.is_empty() && command(&line.text).is_none())
        {
            // The last cell of an unterminated line may be truncated.
            let open = self.open && self.at + 1 == self.lines.len() && !header.events();
            let text = if open {
                line.text.trim_end().rsplit_once("  ").map_or("", |(text, _)| text)
            } else {
                &line.text
            };
            match table::take(header, text, line.number, &self.namespace, &mut self.seen) {
                Row::Object(kind, name) => {
                    let (count, mixed) = kinds.entry(kind).or_default();
                    *count += 1;
                    *mixed = line.text.contains(&format!("/{name} "));
                    names.insert(name.clone());
                    last = Some((kind, name));
                }
                Row::Event(event) => {
                    self.at += 1;
                    self.push_continued(*event);
                    self.seen.all_followed |= self.more();
                    continue;
                }
                Row::Nothing => break,
            }
            self.at += 1;
        }
        if self.at + 1 >= self.lines.len() {
            self.seen.last_row = last;
        }
        let elided =
            self.lines.get(self.at).is_some_and(|line| line.text.contains("...") || line.text.contains('…'));
        for (kind, (count, mixed)) in kinds {
            // A single row may be the result of a request by name.
            let whole = count > 1 || mixed || self.asked.contains(&kind);
            if !whole || elided || self.filtered {
                continue;
            }
            if !self.seen.lists(kind) {
                self.seen.listed.push(kind);
            }
            // This is a later copy of the same list, so forget the objects that are gone.
            if let Some(before) = self.tables.insert((kind, self.namespace.clone()), names.clone())
                && (self.asked.contains(&kind) || !before.is_disjoint(&names))
            {
                self.seen.forget(kind, |meta| {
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
        while let Some(line) = self.lines.get(self.at) {
            let text: &'t str = &line.text;
            let new = !entries.is_empty()
                && text.starts_with("Name:")
                && self.lines.get(self.at + 1).is_some_and(|next| heads(&next.text));
            // A message that was pasted separately, below the `describe` output.
            let apart = !entries.is_empty()
                && (!text.starts_with(' ') || self.lines[self.at - 1].text.is_empty())
                && !describe::begins(text, line.number)
                && event::row(text, line.number).is_none()
                && !text.contains(" True ")
                && Message::read(text).what != What::Other;
            if new
                || apart
                || Header::read(text).is_some()
                || (!text.starts_with(' ') && self.at_document())
                || command(text).is_some()
                || PROMPTS.contains(&text.trim())
            {
                break;
            }
            self.at += 1;
            if let Some((mut event, message)) = event::row(text, line.number) {
                let (message, last) = self.continued(message);
                event.message = Message::of_event(&event.reason, &message);
                event.lines.1 = last.max(line.number);
                events.push(event);
            } else if let Some(entry) = describe::entry(text, line.number) {
                if !self.open || self.at < self.lines.len() {
                    entries.push(entry);
                }
            } else if !text.is_empty() {
                let bare = text.trim_start();
                entries.push(Entry {
                    line: line.number,
                    indent: text.len() - bare.len(),
                    key: "",
                    value: bare,
                });
            }
        }
        // If the start of the output is missing, an event may still name the object.
        let within =
            named(&events, What::Scheduled, "pod").or_else(|| named(&events, What::Provisioning, "claim"));
        let about = describe::take(&entries, &self.namespace, within.as_ref(), &mut self.seen);
        if about.is_none() && events.is_empty() {
            self.unread.extend(entries.iter().map(|entry| entry.line));
        }
        if let Some((kind, _, name)) = &about
            && self.more()
        {
            self.seen.followed.insert((*kind, name.clone()));
        }
        for mut event in events {
            if let Some((kind, namespace, name)) = &about {
                (event.kind, event.namespace, event.name) = (*kind, namespace.clone(), name.clone());
                event.described = true;
            }
            self.push(event);
        }
    }

    /// Returns whether other output follows.
    fn more(&self) -> bool {
        let next = self.lines[self.at..].iter().find(|line| !line.text.is_empty());
        next.is_some_and(|line| event::row(&line.text, line.number).is_none())
    }

    /// Returns the text of an event joined with its continuation lines, and the number of the last
    /// such line.
    fn continued(&mut self, begin: &str) -> (String, u32) {
        let mut text = begin.to_owned();
        let mut last = 0;
        while let Some(line) = self.lines.get(self.at) {
            let stop = line.text.is_empty()
                || event::row(&line.text, line.number).is_some()
                || Header::read(&line.text).is_some()
                || describe::begins(&line.text, line.number)
                || self.at_document()
                || command(&line.text).is_some()
                || table::headless(&line.text).is_some()
                || text.len() > 4000;
            if stop {
                break;
            }
            text.push(' ');
            text += line.bare();
            last = line.number;
            self.at += 1;
        }
        (text, last)
    }

    fn push_continued(&mut self, mut event: Event) {
        let before = self.at;
        let (more, last) = self.continued("");
        if self.at > before {
            event.message = Message::of_event(&event.reason, &format!("{}{more}", event.message.text));
            event.lines.1 = last;
        }
        self.push(event);
    }

    fn push(&mut self, mut event: Event) {
        if event.kind == Kind::Other && event.name.is_empty() {
            event.kind = subject(&event.message);
        }
        self.seen.events.push(event);
    }

    /// Parses unstructured lines up to the next blank line: events without a header, logs and
    /// messages.
    fn loose(&mut self) {
        let from = self.seen.events.len();
        while let Some(line) = self.lines.get(self.at).filter(|line| !line.text.is_empty()) {
            let text: &'t str = &line.text;
            if self.at > 0
                && (starts_output(text)
                    || self.at_document()
                    || Header::read(text).is_some()
                    || describe::begins(text, line.number)
                    || command(text).is_some())
            {
                break;
            }
            self.at += 1;
            if let Some((mut event, message)) = event::row(text, line.number) {
                let (message, last) = self.continued(message);
                event.message = Message::of_event(&event.reason, &message);
                event.lines.1 = last.max(line.number);
                self.push(event);
            } else if let Some(event) = event::logged(text, line.number) {
                self.push(event);
            } else if let Some(header) = table::headless(text) {
                table::take(&header, text, line.number, &self.namespace, &mut self.seen);
            } else if self.seen.etcd.read_line(text, line.number) {
            } else {
                self.message(text, line.number);
            }
        }
        self.name_group(from);
    }

    /// Parses a standalone message.
    fn message(&mut self, text: &str, number: u32) {
        let message = Message::read(text);
        if message.what == What::Other
            && let Some(&at) = IO_ERROR_PHRASES.of(text).first()
        {
            let logs =
                self.seen.commands.last().map(|command| Get::read(command)).filter(|get| get.verb == "logs");
            let pod = logs.map_or("", |get| get.name);
            self.seen.io_errors.entry(pod.into()).or_insert(Fact { value: IO_ERRORS[at], line: number });
        }
        let alone = message.what == What::Other && message.fault == Fault::Other;
        if alone {
            self.unread.push(number);
            return;
        }
        let (whole, last) = self.continued(text);
        let message = if last > 0 { Message::read(&whole) } else { message };
        match message.what {
            What::Other => self.unread.push(number),
            What::Forbidden => self.seen.forbidden.push(Kind::named(message.get("kind").unwrap_or_default())),
            What::NotFound | What::ForceDeleted => {
                let kind = Kind::named(message.get("kind").unwrap_or("pod"));
                let name = message.get("name").unwrap_or_default();
                self.seen.forget(kind, |meta| {
                    meta.name == name
                        && (meta.namespace.is_empty()
                            || meta.namespace == self.namespace
                            || message.what == What::ForceDeleted)
                });
                self.seen.missing.push((kind, name.into()));
            }
            What::ResizeRefused => {
                let mut event = event::about(
                    Kind::Pvc,
                    &self.namespace,
                    message.get("claim").unwrap_or_default(),
                    (number, number),
                );
                event.message = message;
                self.push(event);
            }
            _ => self.push(Event { message, lines: (number, last.max(number)), ..Event::default() }),
        }
    }

    /// Names the object of adjacent unnamed events. They are about the same object, and one of
    /// their messages may name it.
    fn name_group(&mut self, from: usize) {
        let group = &mut self.seen.events[from..];
        for (kind, what, key) in
            [(Kind::Pod, What::Scheduled, "pod"), (Kind::Pvc, What::Provisioning, "claim")]
        {
            let Some((namespace, name)) = named(group, what, key) else { continue };
            for event in group.iter_mut().filter(|event| event.name.is_empty() && event.kind == kind) {
                (event.namespace, event.name) = (namespace.clone(), name.clone());
            }
        }
    }
}

/// Returns the namespace and name of the object of unnamed events, from an event whose message
/// contains them.
fn named(events: &[Event], what: What, key: &str) -> Option<(String, String)> {
    let event = events.iter().find(|event| event.name.is_empty() && event.message.what == what)?;
    let (namespace, name) = event.message.get(key)?.split_once('/')?;
    Some((namespace.into(), name.into()))
}

/// Infers the namespace of an event table without a NAMESPACE column from the messages that name
/// it.
fn infer_namespace(events: &mut [Event]) {
    let objects = events.iter().filter_map(|event| match event.message.what {
        What::Scheduled => event.message.get("pod"),
        What::Provisioning => event.message.get("claim"),
        _ => None,
    });
    let mut named = objects.filter_map(|object| Some(object.split_once('/')?.0));
    let Some(namespace) = named.next().filter(|first| named.all(|other| other == *first)).map(String::from)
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
fn heads(line: &str) -> bool {
    ["Namespace:", "Labels:", "Roles:", "IsDefaultClass:", "Priority:"]
        .iter()
        .any(|key| line.starts_with(key))
}
