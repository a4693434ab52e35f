//! The top-level parser. It detects the format of each part of the input and dispatches to the
//! parser for that format.

mod descriptions;
mod events;
mod tables;
#[cfg(test)]
mod tests;
mod unstructured;

use super::cluster::ClusterTracker;
use super::command::KubectlArgs;
use super::table::Header;
use super::{describe, event, free_text, manifest, pod_logs, reflow, unapplied};
use crate::message::{Message, MessageKind};
use crate::observed::{FreeText, Kind, ObservedState, TIMESTAMP_UNCERTAINTY_SECS};
use crate::syntax::document::{self, Document, starts_document};
use crate::syntax::large_list;
use crate::syntax::lines::{Line, clean, from_line, normalize_lines, ranges};
use crate::syntax::prompt::{PROMPTS, command, is_shell_command};
use crate::syntax::tree::YamlNode;
use crate::syntax::yaml::Loader;
use std::collections::{BTreeMap, HashSet};
use std::io::{self, BufRead};

/// The maximum size of [`ObservedState::unredacted_input`] in bytes. This is also the batch size
/// for streaming a large list.
const MAX_KEPT_INPUT: usize = 1 << 20;

/// Parses any input. This cannot fail: lines that are not recognized are recorded in
/// [`ObservedState::unparsed_lines`].
#[must_use]
pub fn read(text: &str) -> ObservedState {
    // Reading from memory does not fail.
    read_from(text.as_bytes()).unwrap_or_default()
}

/// Like [`read`], for input that may be too large to hold in memory.
///
/// The items of a large List are parsed as they arrive, if it is laid out as `kubectl get -o json`
/// or `-o yaml` prints it. Any other text is kept until the next such List or the end.
///
/// # Errors
/// If reading `input` fails, it is not UTF-8, or it has more lines than a `u32` can count.
pub fn read_from(mut input: impl BufRead) -> io::Result<ObservedState> {
    read_in_batches(&mut input, MAX_KEPT_INPUT)
}

/// Like [`read_from`], but streams every list whose items exceed `batch_bytes`.
fn read_in_batches(input: &mut dyn BufRead, batch_bytes: usize) -> io::Result<ObservedState> {
    let mut reader = Reader::default();
    let rest = large_list::read(input, batch_bytes, &mut reader)?;
    let text = rest.text;
    // `rest` is the text after the last streamed list, or the whole input if there was none.
    let was_streamed = rest.first_line > 1;
    let lines = if was_streamed {
        normalize_lines(&text, rest.first_line)
    } else {
        if text.len() <= MAX_KEPT_INPUT {
            reader.observed.unredacted_input = text.clone();
        }
        clean(&text)
    };
    let unterminated = !text.ends_with(['\n', '\r']);
    reader.unterminated = unterminated;
    let Reader {
        mut observed,
        unparsed,
        cluster,
        ..
    } = reader.read_lines(&lines);
    cluster.finish(&mut observed);

    let last_line = lines.last().map_or(0, |line| line.number);
    let ends_in_partial_event = observed.events.last().is_some_and(|event| {
        event.lines.1 == last_line && event.message.kind == MessageKind::Other
    });
    observed.truncated =
        unterminated && (ends_in_partial_event || unparsed.last() == Some(&last_line));
    observed.unparsed_lines = ranges(unparsed);
    observed.finalize(TIMESTAMP_UNCERTAINTY_SECS);
    Ok(observed)
}

/// Reads the lines of one part of the input. A large list splits the input into several parts.
#[derive(Default)]
struct Reader<'t> {
    /// The lines as kubectl printed them. Their numbers have gaps where [`reflow`] has been at work.
    lines: &'t [Line<'t>],
    /// Every line of the input. YAML has rules of its own for blank and folded lines.
    input: &'t [Line<'t>],
    /// Whether the last line has no newline, in which case its last word may be truncated.
    unterminated: bool,
    /// Whether the input continues with a large list after `lines`.
    list_follows: bool,
    /// The kinds of the objects that have been read from the current document.
    document_kinds: Vec<Kind>,
    /// The index of the next line to read.
    position: usize,
    /// The namespace of the last command.
    namespace: String,
    /// The kinds that the last command listed in full.
    requested_kinds: Vec<Kind>,
    /// Whether the last command selected only some objects.
    filtered: bool,
    /// The template for new log entries. It has no text, and names the pod or workload whose logs
    /// the last command printed, if any.
    log_source: FreeText,
    /// The object that the last command described, if it names exactly one.
    described: Option<(Kind, String)>,
    /// The names in the last complete table of each kind and namespace.
    tables: BTreeMap<(Kind, String), HashSet<String>>,
    cluster: ClusterTracker,
    observed: ObservedState,
    /// The numbers of the lines that were not recognized.
    unparsed: Vec<u32>,
    /// The numbers of the lines in `lines` that a table rejected, but that resemble its rows.
    rejected_rows: Vec<u32>,
    loader: Loader,
}

impl large_list::Visitor for Reader<'_> {
    fn visit_text(&mut self, text: &str, first_line: u32) {
        self.list_follows = true;
        *self = std::mem::take(self).read_lines(&normalize_lines(text, first_line));
    }

    fn visit_item(&mut self, item: &YamlNode<'_>) {
        self.add_object(item);
        self.cluster.record_output(item.line);
    }
}

impl<'t> Reader<'t> {
    /// Reads the next part of the input, and returns a reader for the part after it.
    fn read_lines(self, input: &[Line<'_>]) -> Reader<'static> {
        let lines = &reflow::restore(input);
        Reader {
            lines,
            input,
            ..self
        }
        .read_part()
    }

    fn read_part(mut self) -> Reader<'static> {
        let (lines, first_unparsed) = (self.input, self.unparsed.len());
        self.read_all();
        for line in lines {
            self.cluster.check_line(line.number, &line.text);
        }
        let unparsed = self.unparsed[first_unparsed..].iter();
        for line in unparsed.filter_map(|number| from_line(lines, *number).first()) {
            self.observed.has_incomplete_document |= document::is_document_fragment(line);
            self.observed.has_unreadable_warning |= event::resembles_warning(&line.text);
        }
        self.observed.has_unreadable_row |= self.unparsed[first_unparsed..]
            .iter()
            .any(|number| self.rejected_rows.binary_search(number).is_ok());
        Reader {
            namespace: self.namespace,
            requested_kinds: self.requested_kinds,
            filtered: self.filtered,
            log_source: self.log_source,
            described: self.described,
            tables: self.tables,
            cluster: self.cluster,
            observed: self.observed,
            unparsed: self.unparsed,
            loader: self.loader,
            ..Reader::default()
        }
    }

    fn read_all(&mut self) {
        while let Some(line) = self.lines.get(self.position) {
            let before = self.position;
            let text: &'t str = &line.text;
            if text.is_empty() {
                self.position += 1;
            } else if let Some(pod) = pod_logs::parse_start(text) {
                self.cluster.record_output(line.number);
                self.read_pod_logs(pod);
            } else if let Some(command) = command(text) {
                self.read_command(text, command);
                self.position += 1;
            } else if PROMPTS.contains(&text.trim()) || is_shell_command(text) {
                self.cluster.read_other_command(text);
                self.log_source = FreeText::default();
                self.described = None;
                self.position += 1;
            } else {
                self.read_command_output(line);
            }
            // Always advance, even if no parser consumed the line.
            self.position = self.position.max(before + 1);
        }
    }

    /// Detects the format of the output that starts at `line`, the current line, and reads it.
    fn read_command_output(&mut self, line: &Line<'_>) {
        let start = self.position;
        let text: &str = &line.text;
        let etcd_line_count = self.observed.etcd.read_output(&self.lines[start..]);
        if etcd_line_count > 0 {
            self.position += etcd_line_count;
            self.add_free_text(start);
        } else if self.is_at_document() {
            self.read_documents();
        } else if text.starts_with("No resources found") {
            self.observed.listed.append(&mut self.requested_kinds);
            self.position += 1;
        } else if let Some(header) = Header::parse(text) {
            self.position += 1;
            if header.is_events() {
                self.read_event_table();
            } else {
                self.read_table(&header);
            }
        } else if starts_description(line) {
            self.read_description();
        } else {
            let event_count = self.observed.events.len();
            self.read_unstructured();
            let is_rejection = text.contains(" is invalid") || text.contains(" is forbidden");
            // Other text, such as a usage error from kubectl, says nothing about the cluster.
            if self.observed.events.len() == event_count
                && self.log_source.name.is_empty()
                && !is_rejection
            {
                return;
            }
        }
        self.cluster.record_output(line.number);
    }

    /// Whether a YAML or JSON document starts at the current line.
    fn is_at_document(&self) -> bool {
        starts_document(&self.lines[self.position..])
    }

    fn read_documents(&mut self) {
        let first = self.lines[self.position].number;
        let lines = from_line(self.input, first);
        let mut loader = std::mem::take(&mut self.loader);
        let count = document::read_stream(lines, self.unterminated, &mut loader, |document| {
            self.add_document(document)
        });
        self.loader = loader;
        self.position = self.lines.len() - from_line(self.lines, first + count as u32).len();
    }

    /// Adds an object of the current document.
    fn add_object(&mut self, object: &YamlNode<'_>) {
        let kind = Kind::from_name(manifest::parse(object, &mut self.observed));
        free_text::add_manifest(&mut self.observed.free_text, object);
        if !self.document_kinds.contains(&kind) {
            self.document_kinds.push(kind);
        }
    }

    fn add_document(&mut self, document: &Document<'_>) {
        for object in document.objects() {
            self.add_object(object);
        }
        let mut kinds = std::mem::take(&mut self.document_kinds);
        if !document.is_truncated() {
            for result in document.objects().iter().filter_map(unapplied::from_object) {
                match result {
                    Ok(manifest) => self.observed.unapplied.push(manifest),
                    Err(error) => self.observed.unapplied_errors.push(error),
                }
            }
        }
        self.unparsed.extend(&document.skipped_lines);
        self.observed.has_incomplete_document |= !document.is_complete();
        if document.is_exhaustive_list() && !self.filtered {
            // Only a complete, unfiltered List proves that no other objects of its kinds exist.
            kinds.extend(&self.requested_kinds);
            // A typed list such as `PodList` identifies the requested kind even if it is empty.
            let item_kind = document.item_kind().map(Kind::from_name);
            kinds.extend(item_kind.filter(|kind| !kinds.contains(kind)));
            self.observed.request_known |= !self.requested_kinds.is_empty() || item_kind.is_some();
            self.observed.all_events_complete |= kinds.contains(&Kind::Event);
            self.observed.listed.retain(|kind| !kinds.contains(kind));
            self.observed.listed.extend(kinds);
        }
    }

    /// Reads the logs of one container in `kubectl cluster-info dump` output. Every line is
    /// recorded as free text, even if it looks like a table or a manifest.
    fn read_pod_logs(&mut self, (namespace, name): (&str, &str)) {
        let source = FreeText {
            kind: Kind::Pod,
            namespace: namespace.into(),
            name: name.into(),
            ..FreeText::default()
        };
        self.position += 1;
        while let Some(line) = self.lines.get(self.position)
            && pod_logs::parse_start(&line.text).is_none()
        {
            self.position += 1;
            if !line.text.is_empty() && !line.text.starts_with(pod_logs::END) {
                free_text::add_line(&mut self.observed.free_text, line, &source);
            }
            // If the log does not end with a newline, the end marker is on its last line.
            if line.text.contains(pod_logs::END) {
                break;
            }
        }
    }

    /// Records the `command` on a line, which determines how its output is interpreted.
    fn read_command(&mut self, line: &str, command: &str) {
        let args = KubectlArgs::parse(command);
        self.observed.etcd.read_command(command);
        if command.starts_with("etcdctl ") {
            self.cluster.read_other_command(line);
        } else {
            self.cluster.read_kubectl(line, &args);
        }
        self.namespace.clone_from(&args.namespace);
        self.filtered = args.filtered;
        self.described = match args.kinds[..] {
            [kind] if args.verb == "describe" && args.name_count == 1 => {
                Some((kind, args.name.clone()))
            }
            _ => None,
        };
        self.log_source = FreeText::default();
        if args.verb == "logs" {
            let (kind, name) = args.name.split_once('/').unwrap_or(("pod", &args.name));
            self.log_source.namespace.clone_from(&args.namespace);
            if !name.is_empty() {
                self.log_source.kind = Kind::from_name(kind);
                self.log_source.name = name.into();
            }
        }
        self.observed.commands.push(command.into());
        self.requested_kinds = if args.filtered || args.verb != "get" {
            Vec::new()
        } else {
            args.kinds
        };
    }
}

/// Returns whether `kubectl describe` output starts at a line. Other tools put the same labels,
/// such as `Message:` and `Unschedulable:`, in front of an event.
fn starts_description(line: &Line<'_>) -> bool {
    describe::is_start(&line.text, line.number)
        && Message::parse(&line.text).kind == MessageKind::Other
}
