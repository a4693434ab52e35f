//! Text that is neither an object nor an event, but may report an error.

use crate::observed::values::Kind;
use crate::syntax::lines::Lines;
use std::sync::Arc;

/// A log entry, the error of a command, or a message in the status of an object.
#[derive(Clone, Debug, Default)]
pub struct FreeText {
    /// The text, with its line breaks. Credentials are still in it, so pass it through
    /// [`redact`](crate::redact) before showing any part of it.
    pub unredacted: String,
    /// The input lines that it came from.
    pub lines: Lines,
    /// Whether it is from the status of the object, rather than from its logs.
    pub is_status: bool,
    /// The kind of the object that it belongs to.
    pub kind: Kind,
    /// The namespace of that object, or empty if it is unknown.
    pub namespace: String,
    /// The name of that object, or empty if it is unknown.
    pub name: String,
    /// The container log that the text is from, if it was fetched from a live cluster to diagnose
    /// this object.
    pub log_source: Option<Arc<LogSource>>,
}

/// A container log that was read from a cluster.
#[derive(Debug)]
pub struct LogSource {
    /// The pod that wrote it, as `namespace/name`.
    pub pod: String,
    /// The name of the CSI driver or provisioner that the pod runs, if it is one.
    pub provisioner: Option<String>,
    /// The container's name and image and the relevant lines, which show what software is failing.
    pub context: String,
}
