//! The log of a container, which is rotated by size.

use crate::limits::LOG_BYTES;
use tsunagu_shell::Data;

/// The most recent output of a container. Older output is dropped by rotation.
#[derive(Clone, Default)]
pub(crate) struct Log {
    data: Data,
    /// The number of bytes that were rotated away.
    dropped: u64,
}

impl Log {
    /// Appends text. When the log exceeds twice [`LOG_BYTES`], it is cut to its last [`LOG_BYTES`].
    pub(in crate::runtime) fn push(&mut self, text: &str) {
        self.data.push(text.as_bytes());
        if self.data.len() > 2 * LOG_BYTES {
            let excess = self.data.len() - LOG_BYTES;
            self.data = self.data.slice(excess, u64::MAX);
            self.dropped += excess;
        }
    }

    /// Returns the text from a byte offset on, and the offset of its end. Offsets also count what
    /// has been rotated away, so that `kubectl logs -f` can go on where it was.
    pub(crate) fn since(&self, offset: u64) -> (String, u64) {
        let start = offset.saturating_sub(self.dropped);
        let text = self.data.slice(start, u64::MAX).text();
        (text.unwrap_or_default(), self.dropped + self.data.len())
    }
}
