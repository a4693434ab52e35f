//! Kubernetes events.

use crate::message::{Message, MessageKind};
use crate::observed::values::{Kind, ObservedTime};
use crate::syntax::lines::Lines;

/// The longest expected interval between two events for an ongoing error, in seconds: five minutes
/// of backoff, five minutes of event throttling, and a five-minute margin.
pub const REPEAT_INTERVAL_SECS: u64 = 900;

/// An event, or a standalone message.
#[derive(Clone, Debug, Default)]
pub struct Event {
    /// The kind of the involved object.
    pub kind: Kind,
    /// The namespace of the involved object, or empty if it is unknown.
    pub namespace: String,
    /// The name of the involved object, or empty if it is unknown.
    pub name: String,
    /// The UID of the involved object, or empty if it is unknown.
    pub uid: String,
    /// The event's reason, such as `FailedMount`.
    pub reason: String,
    /// The parsed message.
    pub message: Message,
    /// When it was last seen.
    pub last_seen: ObservedTime,
    /// When it was first seen.
    pub first_seen: ObservedTime,
    /// How many times it occurred. `None` if the output has no count, as in `kubectl get events`.
    /// In that case, the first occurrence may be older than `first_seen`.
    pub count: Option<u32>,
    /// Whether it is from the `kubectl describe` output of its object.
    pub described: bool,
    /// The input lines that it came from.
    pub lines: Lines,
}

impl Event {
    /// Returns whether it is too old to be about an ongoing error.
    pub fn is_outdated(&self) -> bool {
        self.last_seen.min_age_secs > Some(REPEAT_INTERVAL_SECS)
    }

    /// Returns whether it reports a failure with an unrecognized message.
    pub fn is_unrecognized_failure(&self) -> bool {
        self.message.kind == MessageKind::Other && self.reason.contains("Failed")
    }

    /// Returns whether it is known to have last occurred before `other`.
    pub fn is_older_than(&self, other: &Event) -> bool {
        self.last_seen
            .min_age_secs
            .zip(other.last_seen.min_age_secs)
            .is_some_and(|(ours, theirs)| ours > theirs)
    }
}
