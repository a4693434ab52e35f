//! Searches for many literal phrases at once. A log can have 100,000 lines, most of which match
//! nothing.

use aho_corasick::AhoCorasick;

/// A case-insensitive set of phrases.
pub(crate) struct Phrases(Option<AhoCorasick>);

impl Phrases {
    pub(crate) fn new<'p>(phrases: impl Iterator<Item = &'p str>) -> Phrases {
        // Building fails only if the automaton is too large, in which case nothing matches.
        let automaton = AhoCorasick::builder()
            .ascii_case_insensitive(true)
            .build(phrases);
        Phrases(automaton.ok())
    }

    /// Returns the indices of the phrases that occur in `text`, in ascending order.
    pub(crate) fn matches(&self, text: &str) -> Vec<usize> {
        let Some(automaton) = &self.0 else {
            return Vec::new();
        };
        let mut indices: Vec<usize> = automaton
            .find_overlapping_iter(text)
            .map(|found| found.pattern().as_usize())
            .collect();
        indices.sort_unstable();
        indices.dedup();
        indices
    }
}
