//! Reads an event or a message together with the lines on which it continues.

use super::Reader;
use crate::message::{Message, MessageKind};
use crate::observed::{Event, Kind};
use crate::parse::event::{self, implied_kind};
use crate::parse::table::{self, Header};
use crate::parse::{describe, free_text, reflow};
use crate::syntax::lines::{Line, from_line};
use crate::syntax::prompt::is_shell_command;

/// The length in bytes beyond which no more lines are appended to a message.
const MAX_MESSAGE_LENGTH: usize = 4000;

impl Reader<'_> {
    /// Returns whether the next non-blank line exists and is not an event. A large list after the
    /// last line also counts as other output.
    pub(super) fn is_followed_by_other_output(&self) -> bool {
        let next = self.lines[self.position..]
            .iter()
            .find(|line| !line.text.is_empty());
        next.map_or(self.list_follows, |line| {
            event::parse_row(&line.text, line.number).is_none()
        })
    }

    /// Whether `line`, the current line, cannot be the rest of an event.
    pub(super) fn starts_other_output(&self, line: &Line<'_>) -> bool {
        line.text.is_empty()
            || is_delimiter_row(&line.text)
            || event::parse_row(&line.text, line.number).is_some()
            || Header::parse(&line.text).is_some()
            || describe::is_start(&line.text, line.number)
            || self.is_at_document()
            || is_shell_command(&line.text)
            || table::infer_header(&line.text).is_some()
    }

    /// Returns the text of an event joined with its continuation lines, and the number of the last
    /// such line, if any.
    pub(super) fn read_continuation(&mut self, start: &str) -> (String, Option<u32>) {
        let mut text = start.to_owned();
        let mut last_line = None;
        // A klog header starts the next record of a log. In an event, it can be part of the output
        // of a command that the message quotes.
        let is_log = free_text::klog_severity(start).is_some();
        while let Some(line) = self.lines.get(self.position) {
            let ends_message = self.starts_other_output(line)
                || (is_log && free_text::klog_severity(&line.text).is_some())
                || text.len() > MAX_MESSAGE_LENGTH
                || starts_next_message(&text, &line.text);
            if ends_message {
                break;
            }
            if !reflow::is_inside_word(&text, line.trimmed()).unwrap_or(false) {
                text.push(' ');
            }
            text += line.trimmed();
            last_line = Some(line.number);
            self.position += 1;
        }
        (text, last_line)
    }

    /// Reads the event that starts at the current line, if any, with its continuation lines.
    pub(super) fn read_event(&mut self) -> Option<Event> {
        let line = self.lines.get(self.position)?;
        let mut row = line.text.clone();
        loop {
            let (mut event, message) = event::parse_row(&row, line.number)?;
            self.position += 1;
            if let Some(next) = self.lines.get(self.position)
                && event::lacks_message(&row, message)
                && !self.starts_other_output(next)
            {
                row.to_mut().extend(["  ", next.trimmed()]);
                continue;
            }
            let (message, _) = self.read_continuation(message);
            event.message = Message::from_event(&event.reason, &message);
            event.lines.1 = self.last_read_line();
            return Some(event);
        }
    }

    /// Returns the number of the last input line that has been read and is not blank.
    fn last_read_line(&self) -> u32 {
        let next = self
            .lines
            .get(self.position)
            .map_or(u32::MAX, |line| line.number);
        let read = &self.input[..self.input.len() - from_line(self.input, next).len()];
        let last = read.iter().rfind(|line| !line.text.is_empty());
        last.map_or(0, |line| line.number)
    }

    pub(super) fn add_event(&mut self, mut event: Event) {
        self.observed.has_unreadable_warning |= event::is_cut_off(&event);
        if event.kind == Kind::Other && event.name.is_empty() {
            event.kind = implied_kind(&event.message);
        }
        // The rest of the `describe` output may have been left out, or removed by `grep`.
        if let Some((kind, name)) = &self.described
            && event.name.is_empty()
            && !event.reason.is_empty()
            && [*kind, Kind::Other].contains(&event.kind)
        {
            event.kind = *kind;
            event.namespace.clone_from(&self.namespace);
            event.name.clone_from(name);
        }
        self.observed.events.push(event);
    }
}

/// Returns whether a line is the delimiter row of a Markdown table, such as `-- | --`.
fn is_delimiter_row(line: &str) -> bool {
    line.bytes().all(|byte| b"-|: ".contains(&byte)) && line.contains('|') && line.contains('-')
}

/// Returns whether `line` is a message of its own rather than the rest of `current`. One error can
/// wrap another, so it is not enough that both are recognized.
fn starts_next_message(current: &str, line: &str) -> bool {
    use MessageKind::{AttachFailed, MountFailed, MountTimeout, ProvisioningFailed, Unschedulable};
    if current.ends_with(':') || !Message::is_known(line) {
        return false;
    }
    let (current, next) = (Message::parse(current), Message::parse(line));
    // An error from before a pod has a node cannot wrap one from the node.
    let is_early = matches!(current.kind, ProvisioningFailed | Unschedulable);
    let is_from_node =
        matches!(next.kind, AttachFailed | MountFailed) || next.kind.is_multi_attach();
    current.kind.is_progress()
        || next.kind.is_progress()
        || (next.kind == MountTimeout && (is_early || current.kind.is_multi_attach()))
        || (next.get("volume").is_some()
            && (current.get("volume").is_some() || (is_early && is_from_node)))
}

/// Finds an event of `message_kind` that has no involved object, and returns the namespace and name
/// in the `key` placeholder of its message.
pub(super) fn object_in_message(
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
