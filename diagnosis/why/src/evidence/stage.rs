//! Recognizes which volume operation an error reports as failed, whatever its wording.

use tsunagu_catalog::Operation;

/// The reason of the event that reports a failure to apply a VolumeAttributesClass, in lowercase.
/// There is no [`Operation`] for this call alone.
pub(crate) const MODIFY_FAILED: &str = "volumemodifyfailed";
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

/// Returns the words of a line, in lowercase.
pub(crate) fn words(line: &str) -> Vec<String> {
    line.split(|c: char| !c.is_ascii_alphabetic())
        .filter(|word| !word.is_empty())
        .map(str::to_ascii_lowercase)
        .collect()
}

/// Returns the operation that has failed according to an event reason among `words`.
pub(crate) fn stage_of_reason(words: &[String]) -> Option<Operation> {
    let mut reasons = FAILURE_REASONS.into_iter();
    let (_, operation) = reasons.find(|(reason, _)| words.iter().any(|word| word == reason))?;
    Some(operation)
}

/// Returns the failed operation, based on an event reason, CSI call or phrase in `line`.
pub(crate) fn failing_stage(line: &str) -> Option<Operation> {
    let words = words(line);
    stage_of_reason(&words).or_else(|| {
        let text = format!(" {} ", words.join(" "));
        let is_named = |phrase: &&str| text.contains(&format!(" {phrase} "));
        let mut rows = OPERATION_PHRASES.into_iter();
        let (operation, _) = rows.find(|(_, phrases)| phrases.iter().any(is_named))?;
        Some(operation)
    })
}
