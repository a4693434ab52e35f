//! Finds the end of an object's `kubectl describe` output, and separates its fields from its events.

use super::Reader;
use super::events::object_in_message;
use crate::message::{Message, MessageKind};
use crate::observed::FreeText;
use crate::parse::describe::{self, Entry};
use crate::parse::table::{Header, is_valid_name};
use crate::parse::{event, free_text};
use crate::syntax::lines::Line;
use crate::syntax::prompt::{PROMPTS, is_shell_command};

/// The length from which a name below an empty field is its value, which did not fit after the key.
const MIN_WRAPPED_VALUE_LEN: usize = 20;

impl<'t> Reader<'t> {
    /// Whether `line`, the current line, ends the `kubectl describe` output of an object.
    fn ends_description(&self, line: &Line<'_>, has_entries: bool) -> bool {
        let text: &str = &line.text;
        let next = self.lines.get(self.position + 1);
        let starts_next_object = has_entries
            && text.starts_with("Name:")
            && next.is_some_and(|next| is_description_header(&next.text));
        // A row of the Conditions table can contain a known message too.
        let is_condition_row = text.contains(" True ");
        // A message from another source may follow the `describe` output.
        let is_standalone_message = has_entries
            && (!text.starts_with(' ') || self.lines[self.position - 1].text.is_empty())
            && !describe::is_start(text, line.number)
            && event::parse_row(text, line.number).is_none()
            && !is_condition_row
            && Message::parse(text).kind != MessageKind::Other;
        starts_next_object
            || is_standalone_message
            || Header::parse(text).is_some()
            || (!text.starts_with(' ') && self.is_at_document())
            || is_shell_command(text)
            || PROMPTS.contains(&text.trim())
    }

    /// Reads the `kubectl describe` output of one object.
    pub(super) fn read_description(&mut self) {
        let mut entries: Vec<Entry<'t>> = Vec::new();
        let (mut events, mut is_in_events) = (Vec::new(), false);
        while let Some(line) = self.lines.get(self.position)
            && !self.ends_description(line, !entries.is_empty())
        {
            let text: &'t str = &line.text;
            is_in_events |= text.starts_with("Events:");
            if let Some(event) = self.read_event() {
                events.push(event);
                continue;
            }
            self.position += 1;
            if let Some(entry) = describe::parse_entry(text, line.number) {
                // The value on an unterminated last line may be truncated.
                if !self.unterminated || self.position < self.lines.len() {
                    entries.push(entry);
                }
            } else if let Some(entry) = entries.last_mut()
                && entry.value.is_empty()
                && text.len() >= MIN_WRAPPED_VALUE_LEN
                && is_valid_name(text)
                && !text.contains(':')
            {
                entry.value = text;
            } else if !text.is_empty() {
                self.observed.has_unreadable_warning |= is_in_events
                    && event::resembles_warning(text)
                    || events
                        .last()
                        .is_some_and(|event| event::may_be_rest_of(event, text));
                entries.push(Entry {
                    line: line.number,
                    indent: line.indent(),
                    key: "",
                    value: line.trimmed(),
                });
            }
        }

        // If the start of the output is missing, an event may still name the object.
        let named_in_events = object_in_message(&events, MessageKind::Scheduled, "pod")
            .or_else(|| object_in_message(&events, MessageKind::Provisioning, "claim"));
        let object = describe::parse(
            &entries,
            &self.namespace,
            named_in_events.as_ref(),
            &mut self.observed,
        );
        let mut status = FreeText {
            is_status: true,
            ..FreeText::default()
        };
        if let Some(object) = &object {
            status.kind = object.kind;
            status.namespace.clone_from(&object.namespace);
            status.name.clone_from(&object.name);
        }
        free_text::add_description(&mut self.observed.free_text, &entries, self.lines, &status);
        if object.is_none() && events.is_empty() {
            self.unparsed.extend(entries.iter().map(|entry| entry.line));
        }
        // `Events` is the last section, so it was not cut off if other output follows.
        if let Some(object) = &object
            && self.is_followed_by_other_output()
        {
            self.observed
                .complete_events
                .insert((object.kind, object.name.clone()));
        }
        for mut event in events {
            if let Some(object) = &object {
                event.kind = object.kind;
                event.namespace.clone_from(&object.namespace);
                event.name.clone_from(&object.name);
                event.described = true;
            }
            self.add_event(event);
        }
    }
}

/// Returns whether a line can be the second line of `describe` output. This distinguishes the
/// `Name:` of a new object from a nested `Name:` field.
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
