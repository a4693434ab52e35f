//! Reads a `kubectl get` table, and decides whether it lists all objects of its kind.

use super::Reader;
use crate::message::MessageKind;
use crate::observed::{Event, Kind};
use crate::parse::table::{self, Header, Row, is_elision, is_rest_of_header};
use crate::parse::{event, reflow};
use crate::syntax::lines::Line;
use crate::syntax::prompt::is_shell_command;
use std::collections::{BTreeMap, HashSet};

/// The rows of one kind in a table.
#[derive(Default)]
struct RowSummary {
    count: usize,
    /// Whether their names have a `kind/` prefix.
    has_kind_prefix: bool,
}

impl Reader<'_> {
    /// Reads the rows below the header of a table of events.
    pub(super) fn read_event_table(&mut self) {
        let first_event = self.observed.events.len();
        while let Some(line) = self.lines.get(self.position)
            && !is_shell_command(&line.text)
            && let Some(mut event) = self.read_event()
        {
            if event.namespace.is_empty() {
                event.namespace.clone_from(&self.namespace);
            }
            self.add_event(event);
            // If other output follows the table, its last events were not cut off.
            self.observed.all_events_complete |= self.is_followed_by_other_output();
        }
        infer_namespace(&mut self.observed.events[first_event..]);
    }

    /// Reads the rows below the header of a table of objects.
    pub(super) fn read_table(&mut self, header: &Header) {
        let mut kinds: BTreeMap<Kind, RowSummary> = BTreeMap::new();
        let mut names = HashSet::new();
        let mut last_row = None;
        let mut is_wrapped = false;
        let rejected_count = self.rejected_rows.len();
        while let Some(line) = self.lines.get(self.position)
            && !line.text.is_empty()
            && !is_shell_command(&line.text)
        {
            // The last cell of an unterminated line may be truncated.
            let unterminated = self.unterminated && self.position + 1 == self.lines.len();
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
                    let rows = kinds.entry(kind).or_default();
                    rows.count += 1;
                    rows.has_kind_prefix = line.text.contains(&format!("/{name} "));
                    names.insert(name.clone());
                    last_row = Some((kind, name));
                }
                Row::Damaged => {
                    self.rejected_rows.push(line.number);
                    self.unparsed.push(line.number);
                }
                // Another parser may yet recognize the line.
                Row::Unrecognized => {
                    if header.resembles_row(text) && event::parse_row(text, line.number).is_none() {
                        self.rejected_rows.push(line.number);
                    }
                    is_wrapped = is_rest_of_header(text) && kinds.is_empty()
                        || self.is_rest_of_row(header, line);
                    break;
                }
            }
            self.position += 1;
        }
        if self.position + 1 >= self.lines.len() && !self.list_follows {
            self.observed.last_row = last_row;
        }

        let is_elided = self
            .lines
            .get(self.position)
            .is_some_and(|line| is_elision(&line.text));
        self.observed.has_unreadable_row |= is_wrapped;
        let lacks_rows = is_elided || is_wrapped || self.rejected_rows.len() > rejected_count;
        for (kind, rows) in kinds {
            // A single row may be the result of a request by name.
            let is_list =
                rows.count > 1 || rows.has_kind_prefix || self.requested_kinds.contains(&kind);
            if is_list && !lacks_rows && !self.filtered {
                self.record_complete_table(kind, &names);
            }
        }
    }

    /// Whether `line`, the current line, is the end of a wrapped row, because the table goes on.
    fn is_rest_of_row(&self, header: &Header, line: &Line<'_>) -> bool {
        let [above, _, row, rest @ ..] = &self.lines[self.position - 1..] else {
            return false;
        };
        // One stray line between two rows, such as `^C`, is no sign of wrapping.
        let is_repeated = rest.first().is_some_and(|next| {
            !next.text.is_empty()
                && !header.resembles_row(&next.text)
                && !is_shell_command(&next.text)
        });
        header.resembles_row(&row.text)
            && (is_repeated || reflow::has_usual_width(above))
            && !is_elision(&line.text)
            && !self.starts_other_output(line)
    }

    /// Records that a table lists all objects of a kind. If the same table appeared earlier in the
    /// input, the objects that it no longer lists are removed.
    fn record_complete_table(&mut self, kind: Kind, names: &HashSet<String>) {
        if !self.observed.lists(kind) {
            self.observed.listed.push(kind);
        }
        let key = (kind, self.namespace.clone());
        let Some(earlier) = self.tables.insert(key, names.clone()) else {
            return;
        };
        if self.requested_kinds.contains(&kind) || !earlier.is_disjoint(names) {
            self.observed.remove_objects(kind, |meta| {
                earlier.contains(&meta.name)
                    && !names.contains(&meta.name)
                    && (self.namespace.is_empty() || meta.namespace == self.namespace)
            });
        }
    }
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
    let Some(namespace) = namespaces.next().map(String::from) else {
        return;
    };
    if namespaces.any(|other| other != namespace) {
        return;
    }
    for event in events {
        if event.namespace.is_empty() && !matches!(event.kind, Kind::Pv | Kind::Node) {
            event.namespace.clone_from(&namespace);
        }
    }
}
