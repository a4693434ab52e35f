//! Reports a storage error that neither the parser nor the catalog recognizes, so that an input
//! with such an error is not reported as healthy.

use crate::diagnostic::known_error::failure_sentence;
use crate::diagnostic::{Cause, Diagnostic, Reason};
use crate::evidence::{
    Evidence, MODIFY_FAILED, PodLifecycle, failing_stage, mentions_storage, stage_of_reason, words,
};
use crate::quote::{quote, separate_hints};
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_catalog::Operation;
use tsunagu_i18n::Text;
use tsunagu_parser::Lines;
use tsunagu_parser::message::{Message, MessageKind};
use tsunagu_parser::observed::{Event, FormatObject, FreeText, Kind};
use tsunagu_parser::parse::klog_severity;

/// How many of the last log entries are searched.
const MAX_ENTRIES: usize = 1000;
/// How logs report an error, in lowercase. A bare `failed` or `error` also occurs in counters.
const ERROR_PHRASES: &[&str] = &[
    "error:",
    "error while ",
    "error when ",
    "panic:",
    "failed to ",
    "failed:",
    "failed for ",
    "fatal",
    "cannot ",
    "could not ",
    "unable to ",
];
/// How logs mark an entry as routine, in lowercase.
const ROUTINE_LEVELS: [&str; 6] = [
    "info ",
    "debug ",
    "=info",
    "=debug",
    "\"info\"",
    "\"debug\"",
];
/// Kubernetes terms and protocols that suggest storage in a log. They are not part of
/// [`mentions_storage`], because any error of the container runtime can quote a pod name such as
/// `csi-node-x7k2p`.
const STORAGE_TERMS: &[&str] = &[
    "pvc",
    "pv",
    "storageclass",
    "csi",
    "nfs",
    "cifs",
    "iscsi",
    "rbd",
    "cephfs",
    "lustre",
];

/// Diagnoses the last error that mentions storage and that no `existing` diagnostic cites.
///
/// Events are searched first, but only those without an object name and those that may be blocking
/// a pod (see [`may_block_pod`]). Logs are searched next, along with any status messages without an
/// object name.
pub(super) fn diagnose(evidence: &Evidence<'_>, existing: &[Diagnostic]) -> Option<Diagnostic> {
    let observed = evidence.observed;
    let is_cited = |lines| existing.iter().any(|diagnostic| diagnostic.cites(lines));
    let events = observed.events.iter().rev();
    let mut events = events.filter(|event| {
        (event.is_unrecognized_failure() || event.message.kind == MessageKind::DeleteFailed)
            && (event.name.is_empty() || may_block_pod(evidence, event))
            && !is_cited(event.lines)
    });
    let in_event = events.find_map(|event| {
        let text = format!("{} {}", event.reason, event.message.text);
        is_storage_error(&text).then(|| {
            let error = quote_error(&event.message);
            let mut diagnostic = report(evidence, &event.message, &error, &text, event.lines);
            if !event.name.is_empty() {
                diagnostic.object = event.kind.format_object(&event.name);
                diagnostic.namespace.clone_from(&event.namespace);
            }
            diagnostic
        })
    });
    in_event.or_else(|| {
        let entries = observed
            .free_text
            .iter()
            .enumerate()
            .rev()
            .take(MAX_ENTRIES);
        entries
            .filter(|(_, entry)| !entry.is_status || entry.name.is_empty())
            .filter(|(_, entry)| !is_cited(entry.lines))
            .find_map(|(position, entry)| {
                let text = &entry.unredacted;
                let line = text.lines().find(|line| is_storage_error(line))?;
                let message = Message::parse(text);
                let error = separate_hints(quote_error(&message), text);
                let mut diagnostic = report(evidence, &message, &error, line, entry.lines);
                let first = start_of_output(&observed.free_text[..=position]);
                diagnostic.reasons.splice(..0, first.map(quote_entry));
                Some(diagnostic)
            })
    })
}

/// If the last of `entries` only gives the exit status of a command, returns the entry with the
/// first line that the command printed. A driver may log each line as an entry, all at once.
fn start_of_output(entries: &[FreeText]) -> Option<&FreeText> {
    let (last, earlier) = entries.split_last()?;
    let (_, status) = last.unredacted.trim_end().rsplit_once("exit status ")?;
    status.parse::<u8>().ok()?;
    // The timestamp ends with the seconds.
    let stamp = &last.unredacted[..last.unredacted.match_indices(':').nth(1)?.0];
    let stamp = last.unredacted.get(..stamp.len() + 3)?;
    let is_simultaneous = |entry: &&FreeText| entry.unredacted.starts_with(stamp);
    earlier.iter().rev().take_while(is_simultaneous).last()
}

fn quote_entry(entry: &FreeText) -> Reason {
    let error = quote(&entry.unredacted);
    Reason {
        lines: vec![entry.lines],
        ..Reason::new(localized!("メッセージ: {error}", "Message: {error}"))
    }
}

/// Returns whether an event is recent and is about a pod whose lifecycle state is unknown.
fn may_block_pod(evidence: &Evidence<'_>, event: &Event) -> bool {
    let pod = evidence.observed.pods.get(&event.namespace, &event.name);
    event.kind == Kind::Pod
        && !event.is_outdated()
        && pod.is_some_and(|pod| evidence.lifecycle(pod) == PodLifecycle::Unknown)
}

/// Returns whether a line of a log or an event reports an error and mentions storage.
fn is_storage_error(line: &str) -> bool {
    let lowercase = line.to_ascii_lowercase();
    // Drivers also log failure events and failed gRPC calls at the info level, so these count as
    // errors regardless of the log level.
    if lowercase.contains("failed") && stage_of_reason(&words(line)).is_some() {
        return true;
    }
    let is_term = |word: &String| STORAGE_TERMS.contains(&word.as_str());
    reports_error(line) && (mentions_storage(line) || words(line).iter().any(is_term))
}

/// Returns whether a line of a log reports an error.
pub(super) fn reports_error(line: &str) -> bool {
    let lowercase = line.to_ascii_lowercase();
    let severity = klog_severity(line);
    let reports_failure = lowercase.contains("rpc error: code") || line.contains("type: 'Warning'");
    let is_routine = (severity == Some('I')
        || ROUTINE_LEVELS.iter().any(|level| lowercase.contains(level)))
        && !reports_failure;
    let is_error = line.contains("ERROR")
        || matches!(severity, Some('E' | 'F'))
        || ERROR_PHRASES.iter().any(|phrase| lowercase.contains(phrase))
        // As in "error creating volume".
        || lowercase.split("error ").skip(1).any(|rest| {
            rest.split(' ').next().is_some_and(|word| word.ends_with("ing"))
        });
    is_error && !is_routine
}

/// Returns the kind of object that the error in `line` blocks, and a headline.
fn describe(line: &str) -> (Kind, Text) {
    use Operation::*;
    let stage = failing_stage(line).filter(|stage| stage.is_driver_call());
    let kind = match stage {
        Some(Provision | Expand) => Kind::Pvc,
        Some(Attach | Mount | Unmount) => Kind::Pod,
        Some(Detach | Delete) => Kind::Pv,
        _ if words(line).iter().any(|word| word == MODIFY_FAILED) => {
            let headline = localized!(
                "ボリュームの属性の変更に失敗しました。",
                "Modification of a volume's attributes failed."
            );
            return (Kind::Pvc, headline);
        }
        _ => Kind::Other,
    };
    let headline = stage.map_or_else(
        || {
            localized!(
                "ストレージに関係する可能性のあるエラーが入力に含まれています。",
                "The input contains an error that may involve storage."
            )
        },
        |stage| failure_sentence(stage, None),
    );
    (kind, headline)
}

/// Quotes the error in a message.
fn quote_error(message: &Message) -> String {
    // An unrecognized message may be a whole log entry, which `Message::error` would cut apart.
    match message.kind {
        MessageKind::Other => quote(&message.text),
        _ => quote(message.error()),
    }
}

/// Builds the diagnostic for an unknown error whose object is not known. `error` is the quote of
/// the message, and `line` is the text that identifies the failed operation.
fn report(
    evidence: &Evidence<'_>,
    message: &Message,
    error: &str,
    line: &str,
    lines: Lines,
) -> Diagnostic {
    let operation = failing_stage(line);
    let (kind, headline) = describe(line);
    let cause = operation.map_or(Cause::Unknown, |operation| {
        Cause::of_failure(operation, None)
    });
    let reason = localized!("メッセージ: {error}", "Message: {error}");
    let (command, topic) = match operation {
        Some(Operation::Snapshot) => (
            "kubectl get volumesnapshot,volumesnapshotcontent -A",
            localized!(
                "スナップショットのステータス",
                "the status of the snapshots"
            ),
        ),
        _ => (
            "kubectl get pod,pvc,event",
            localized!(
                "どの Pod と PVC が影響を受けているか",
                "which pods and PVCs are affected"
            ),
        ),
    };
    let mut diagnostic =
        Diagnostic::new(kind.format_object(""), Resolution::Unknown, cause, headline)
            .with_reason(reason)
            .citing(&[lines])
            .with_next_step(command.into(), topic);
    diagnostic.add_unknown_error(
        operation,
        message.grpc_code(),
        evidence.driver(message, None),
    );
    diagnostic
}
