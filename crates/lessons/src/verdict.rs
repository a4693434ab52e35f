//! The status message that each figure shows below its diagram.

use alloc::string::String;
use tsunagu_i18n::Tone;

/// A one-sentence summary of the current state, with its reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The emphasis with which the verdict is displayed.
    pub tone: Tone,
    /// The summary.
    pub summary: String,
    /// The reason, or an empty string if the summary needs none.
    pub reason: String,
}

impl Verdict {
    /// Returns a verdict with a summary and no reason.
    #[must_use]
    pub fn new(tone: Tone, summary: impl Into<String>) -> Verdict {
        Verdict {
            tone,
            summary: summary.into(),
            reason: String::new(),
        }
    }
}
