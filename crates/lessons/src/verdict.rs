//! The status message that each figure shows below its diagram.

use alloc::string::String;
use tsunagu_i18n::template::Punctuation;
use tsunagu_i18n::{Lang, Tone};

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
    /// Returns a verdict whose sentence needs no reason.
    #[must_use]
    pub fn new(tone: Tone, summary: impl Into<String>) -> Verdict {
        Verdict {
            tone,
            summary: summary.into(),
            reason: String::new(),
        }
    }

    /// Returns the summary followed by its reason.
    #[must_use]
    pub fn full_text(&self, lang: Lang) -> String {
        let space = if self.reason.is_empty() {
            ""
        } else {
            Punctuation::Space.text(lang)
        };
        [&self.summary, space, &self.reason].concat()
    }
}
