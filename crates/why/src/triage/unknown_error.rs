//! Reports a storage error that neither the parser nor the catalog recognizes, so that an input
//! with such an error is not reported as healthy.

use crate::diagnostic::{Cause, Diagnostic};
use crate::evidence::{Evidence, PodLifecycle, mentions_storage};
use crate::quote::{quote, separate_hints};
use crate::simulation::Resolution;
use tsunagu_catalog::Operation;
use tsunagu_convert::text::{Text, localized};
use tsunagu_kubectl::Lines;
use tsunagu_kubectl::message::{Message, MessageKind};
use tsunagu_kubectl::observed::{Event, Kind};
use tsunagu_kubectl::parse::klog_severity;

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
/// The reason of the event that reports a failure to apply a VolumeAttributesClass, in lowercase.
/// There is no [`Operation`] for this call alone.
const MODIFY_FAILED: &str = "volumemodifyfailed";
/// The reasons of the events that report a failed volume operation, in lowercase.
const FAILURE_REASONS: [(&str, Operation); 8] = [
    ("provisioningfailed", Operation::Provision),
    ("failedattachvolume", Operation::Attach),
    ("failedmount", Operation::Mount),
    ("failedmapvolume", Operation::Mount),
    ("volumeresizefailed", Operation::Expand),
    ("filesystemresizefailed", Operation::Expand),
    (MODIFY_FAILED, Operation::AnyDriverCall),
    ("volumefaileddelete", Operation::Delete),
];
/// The CSI calls and phrases that identify an operation. They match only whole words, and the first
/// match wins.
const OPERATION_PHRASES: [(Operation, &[&str]); 8] = [
    (
        Operation::Snapshot,
        &[
            "createsnapshot",
            "create volume snapshot",
            "creating volume snapshot",
        ],
    ),
    (
        Operation::Expand,
        &[
            "controllerexpandvolume",
            "nodeexpandvolume",
            "expand volume",
            "resize volume",
        ],
    ),
    (
        Operation::Provision,
        &[
            "createvolume",
            "provision volume",
            "provision for claim",
            "create volume",
            "creating volume",
        ],
    ),
    (
        Operation::Delete,
        &[
            "deletevolume",
            "delete volume",
            "deleting volume",
            "volume deletion",
        ],
    ),
    (
        Operation::Detach,
        &[
            "controllerunpublishvolume",
            "failed to detach",
            "detach volume",
            "detaching volume",
        ],
    ),
    (
        Operation::Attach,
        &[
            "controllerpublishvolume",
            "failed to attach",
            "attach volume",
            "attaching volume",
        ],
    ),
    (
        Operation::Unmount,
        &[
            "nodeunstagevolume",
            "nodeunpublishvolume",
            "unmount",
            "unmounting",
            "umount",
        ],
    ),
    (
        Operation::Mount,
        &[
            "nodestagevolume",
            "nodepublishvolume",
            "mount failed",
            "to mount",
            "not mount",
            "mounting",
        ],
    ),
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
        let entries = observed.free_text.iter().rev().take(MAX_ENTRIES);
        entries
            .filter(|entry| !entry.is_status || entry.name.is_empty())
            .filter(|entry| !is_cited(entry.lines))
            .find_map(|entry| {
                let text = &entry.unredacted;
                let line = text.lines().find(|line| is_storage_error(line))?;
                let message = Message::parse(text);
                let error = separate_hints(quote_error(&message), text);
                Some(report(evidence, &message, &error, line, entry.lines))
            })
    })
}

/// Returns whether an event is recent and is about a pod whose lifecycle state is unknown.
fn may_block_pod(evidence: &Evidence<'_>, event: &Event) -> bool {
    let pod = evidence.observed.pods.get(&event.namespace, &event.name);
    event.kind == Kind::Pod
        && !event.is_outdated()
        && pod.is_some_and(|pod| evidence.lifecycle(pod) == PodLifecycle::Unknown)
}

/// Returns the words of a line, in lowercase.
fn words(line: &str) -> Vec<String> {
    line.split(|c: char| !c.is_ascii_alphabetic())
        .filter(|word| !word.is_empty())
        .map(str::to_ascii_lowercase)
        .collect()
}

/// Returns the operation that has failed according to an event reason among `words`.
fn operation_of_reason(words: &[String]) -> Option<Operation> {
    let mut reasons = FAILURE_REASONS.into_iter();
    let (_, operation) = reasons.find(|(reason, _)| words.iter().any(|word| word == reason))?;
    Some(operation)
}

/// Returns the failed operation, based on an event reason, CSI call or phrase in `line`.
fn operation(line: &str) -> Option<Operation> {
    let words = words(line);
    operation_of_reason(&words).or_else(|| {
        let text = format!(" {} ", words.join(" "));
        let is_named = |phrase: &&str| text.contains(&format!(" {phrase} "));
        let mut rows = OPERATION_PHRASES.into_iter();
        let (operation, _) = rows.find(|(_, phrases)| phrases.iter().any(is_named))?;
        Some(operation)
    })
}

/// Returns whether a line of a log or an event reports an error and mentions storage.
fn is_storage_error(line: &str) -> bool {
    let lowercase = line.to_ascii_lowercase();
    // Drivers also log failure events and failed gRPC calls at the info level, so these count as
    // errors regardless of the log level.
    if lowercase.contains("failed") && operation_of_reason(&words(line)).is_some() {
        return true;
    }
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
    let is_term = |word: &String| STORAGE_TERMS.contains(&word.as_str());
    is_error && !is_routine && (mentions_storage(line) || words(line).iter().any(is_term))
}

/// Returns the kind of object that the error in `line` blocks, and a headline.
fn describe(line: &str) -> (Kind, Text) {
    use Operation::*;
    match operation(line) {
        _ if words(line).iter().any(|word| word == MODIFY_FAILED) => (
            Kind::Pvc,
            localized!(
                "ボリュームの属性の変更に失敗しました。",
                "Modification of a volume's attributes failed."
            ),
        ),
        Some(Provision) => (
            Kind::Pvc,
            localized!(
                "ボリュームのプロビジョニングに失敗しました。",
                "Provisioning of a volume failed."
            ),
        ),
        Some(Attach) => (
            Kind::Pod,
            localized!(
                "ボリュームのアタッチに失敗しました。",
                "A volume failed to attach."
            ),
        ),
        Some(Mount) => (
            Kind::Pod,
            localized!(
                "ボリュームのマウントに失敗しました。",
                "A volume failed to mount."
            ),
        ),
        Some(Unmount) => (
            Kind::Pod,
            localized!(
                "ボリュームのアンマウントに失敗しました。",
                "A volume failed to unmount."
            ),
        ),
        Some(Detach) => (
            Kind::Pv,
            localized!(
                "ボリュームのデタッチに失敗しました。",
                "A volume failed to detach."
            ),
        ),
        Some(Expand) => (
            Kind::Pvc,
            localized!(
                "ボリュームの拡張に失敗しました。",
                "Expansion of a volume failed."
            ),
        ),
        Some(Delete) => (
            Kind::Pv,
            localized!(
                "ボリュームの削除に失敗しました。",
                "Deletion of a volume failed."
            ),
        ),
        Some(Snapshot) => (
            Kind::Other,
            localized!(
                "スナップショットの作成に失敗しました。",
                "Creation of a snapshot failed."
            ),
        ),
        _ => (
            Kind::Other,
            localized!(
                "ストレージに関係する可能性のあるエラーが入力に含まれています。",
                "The input contains an error that may involve storage."
            ),
        ),
    }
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
    let operation = operation(line);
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
            .with_reason(reason, &[], &[lines])
            .with_next_step(command.into(), topic);
    diagnostic.add_unknown_error(
        operation,
        message.grpc_code(),
        evidence.driver(message, None),
    );
    diagnostic
}
