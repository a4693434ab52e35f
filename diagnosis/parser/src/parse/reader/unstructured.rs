//! Reads text that is no table, description or document: events without a header, logs and messages.

use super::events::object_in_message;
use super::{Reader, starts_description};
use crate::etcdctl::output::starts_output;
use crate::message::{Fault, Message, MessageKind};
use crate::observed::{Event, Fact, Kind};
use crate::parse::table::{self, Header};
use crate::parse::{event, free_text, pod_logs};
use crate::phrases::Phrases;
use crate::syntax::prompt::is_shell_command;
use std::sync::LazyLock;

/// The `strerror` text of the errors with which a mounted volume fails: EROFS, ENOSPC, EDQUOT, EIO,
/// ESTALE, ENOTCONN, EUCLEAN.
const IO_ERRORS: [&str; 7] = [
    "read-only file system",
    "no space left on device",
    "disk quota exceeded",
    "input/output error",
    "stale file handle",
    "transport endpoint is not connected",
    "structure needs cleaning",
];
static IO_ERROR_PHRASES: LazyLock<Phrases> = LazyLock::new(|| Phrases::new(IO_ERRORS.into_iter()));

impl<'t> Reader<'t> {
    /// Parses unstructured lines up to the next blank line.
    pub(super) fn read_unstructured(&mut self) {
        let first_event = self.observed.events.len();
        let first_position = self.position;
        while let Some(line) = self.lines.get(self.position)
            && !line.text.is_empty()
        {
            let text: &'t str = &line.text;
            // The first line is known not to start other output, even if it looks like it.
            if self.position > first_position
                && (starts_output(text)
                    || self.is_at_document()
                    || Header::parse(text).is_some()
                    || starts_description(line)
                    || pod_logs::parse_start(text).is_some()
                    || is_shell_command(text))
            {
                break;
            }
            if let Some(event) = self.read_event() {
                self.add_event(event);
                continue;
            }
            self.position += 1;
            if let Some(event) = event::parse_log_line(text, line.number) {
                self.add_event(event);
            } else if let Some(header) = table::infer_header(text) {
                table::parse_row(
                    &header,
                    text,
                    line.number,
                    &self.namespace,
                    &mut self.observed,
                );
            } else {
                let start = self.position - 1;
                // Known Kubernetes messages take precedence, because etcd's error phrases also
                // occur in volume errors and inside names (`raft` in `minecraft`).
                let message = Message::parse(text);
                if message.kind == MessageKind::Other {
                    let is_etcd_line = self.observed.etcd.read_line(text, line.number);
                    if is_etcd_line {
                        self.add_free_text(start);
                        continue;
                    }
                }
                match self.read_message(text, message, line.number) {
                    Some(event) => self.add_event(event),
                    None => self.add_free_text(start),
                }
            }
        }
        self.infer_involved_object(first_event);
    }

    /// Records the lines from index `start` up to the current one as free text.
    pub(super) fn add_free_text(&mut self, start: usize) {
        // `etcdctl alarm disarm` prints the alarms that it has cleared, which are no longer errors.
        if self
            .observed
            .commands
            .last()
            .is_some_and(|command| command.contains("alarm disarm"))
        {
            return;
        }
        for line in &self.lines[start..self.position] {
            free_text::add_line(&mut self.observed.free_text, line, &self.log_source);
        }
    }

    /// Reads a standalone message whose first line is `text`. `message` is the result of parsing
    /// that line, and `number` is its line number.
    ///
    /// Returns the message as an event, or `None` if it is not recognized or only reports that an
    /// object is missing or that access is forbidden.
    fn read_message(&mut self, text: &str, message: Message, number: u32) -> Option<Event> {
        if message.kind == MessageKind::Other
            && let Some(&index) = IO_ERROR_PHRASES.matches(text).first()
        {
            self.observed
                .io_errors
                .entry(self.log_source.name.clone())
                .or_insert(Fact::new(IO_ERRORS[index], number));
        }
        if message.kind == MessageKind::Other && message.fault == Fault::Other {
            self.unparsed.push(number);
            return None;
        }
        // Do not append lines to a progress message, because that would hide an error on the next
        // line.
        let (full_text, last_line) = if message.kind.is_progress() {
            (text.into(), None)
        } else {
            self.read_continuation(text)
        };
        let message = if last_line.is_some() {
            Message::parse(&full_text)
        } else {
            message
        };
        match message.kind {
            MessageKind::Other => {
                self.unparsed.push(number);
                None
            }
            MessageKind::Forbidden => {
                let kind = Kind::from_name(message.get("kind").unwrap_or_default());
                self.observed.forbidden.push(kind);
                None
            }
            MessageKind::NotFound | MessageKind::ForceDeleted => {
                let kind = Kind::from_name(message.get("kind").unwrap_or("pod"));
                let name = message.get("name").unwrap_or_default();
                self.observed.remove_objects(kind, |meta| {
                    meta.name == name
                        && (meta.namespace.is_empty()
                            || meta.namespace == self.namespace
                            || message.kind == MessageKind::ForceDeleted)
                });
                self.observed.missing.push((kind, name.into()));
                None
            }
            MessageKind::ResizeRejected => {
                let mut event = event::new_event(
                    Kind::Pvc,
                    &self.namespace,
                    message.get("claim").unwrap_or_default(),
                    (number, number),
                );
                event.message = message;
                Some(event)
            }
            _ => Some(Event {
                message,
                lines: (number, last_line.unwrap_or(number)),
                ..Event::default()
            }),
        }
    }

    /// Fills in the involved object of adjacent events that lack one. They are about the same
    /// object, and one of their messages may name it.
    fn infer_involved_object(&mut self, first_event: usize) {
        let group = &mut self.observed.events[first_event..];
        name_repeated_errors(group);
        for (kind, message_kind, key) in [
            (Kind::Pod, MessageKind::Scheduled, "pod"),
            (Kind::Pvc, MessageKind::Provisioning, "claim"),
        ] {
            let Some((namespace, name)) = object_in_message(group, message_kind, key) else {
                continue;
            };
            for event in group
                .iter_mut()
                .filter(|event| event.name.is_empty() && event.kind == kind)
            {
                event.namespace.clone_from(&namespace);
                event.name.clone_from(&name);
            }
        }
    }
}

/// Gives an error without an object name the name from an adjacent event with the same error. A
/// controller logs both the error and the event that it records for it, in either order.
fn name_repeated_errors(events: &mut [Event]) {
    for index in 1..events.len() {
        for (from, to) in [(index - 1, index), (index, index - 1)] {
            if events[to].name.is_empty()
                && !events[from].name.is_empty()
                && events[to].kind == events[from].kind
                && events[to].message.has_same_error(&events[from].message)
            {
                events[to].namespace = events[from].namespace.clone();
                events[to].name = events[from].name.clone();
            }
        }
    }
}
