//! Kubernetes events.

use crate::message::{Message, What};
use crate::observed::values::{Kind, When};
use crate::syntax::lines::Lines;

/// An ongoing error is reported again within this many seconds: backoff and event throttling take up to
/// five minutes each.
pub const REPEAT_INTERVAL: u64 = 900;

/// An event, or a message that stands alone.
#[derive(Clone, Debug, Default)]
pub struct Event {
    /// The kind of the object that it is about.
    pub kind: Kind,
    /// Its namespace, if it was said.
    pub namespace: String,
    /// Its name; empty if it was not said.
    pub name: String,
    /// The event's reason, such as `FailedMount`.
    pub reason: String,
    /// What it says.
    pub message: Message,
    /// When it was last seen.
    pub last: When,
    /// When it was first seen.
    pub first: When,
    /// How often it occurred. `None` if the output omits repeats, as `kubectl get events` does; then
    /// `first` is only a lower bound.
    pub count: Option<u32>,
    /// Whether it is from the `kubectl describe` output of its object.
    pub described: bool,
    /// Where it stands.
    pub lines: Lines,
}

impl Event {
    /// Whether it is too old to be about an ongoing error.
    pub fn outdated(&self) -> bool {
        self.last.ago > Some(REPEAT_INTERVAL)
    }

    /// Whether it reports a failure in words that are not recognized.
    pub fn unrecognized_failure(&self) -> bool {
        self.message.what == What::Other && self.reason.contains("Failed")
    }

    /// Whether it was surely seen before another.
    pub fn older_than(&self, other: &Event) -> bool {
        self.last.ago.zip(other.last.ago).is_some_and(|(ours, theirs)| ours > theirs)
    }
}
