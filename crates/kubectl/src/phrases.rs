//! Searches for many literal phrases at once. A log can have 100,000 lines, most of which match
//! nothing.

use aho_corasick::AhoCorasick;

/// A case-insensitive set of phrases.
pub(crate) struct Phrases(Option<AhoCorasick>);

impl Phrases {
    pub(crate) fn new<'p>(phrases: impl Iterator<Item = &'p str>) -> Phrases {
        // Building fails only if the automaton is too large, in which case nothing matches.
        Phrases(
            AhoCorasick::builder()
                .ascii_case_insensitive(true)
                .build(phrases)
                .ok(),
        )
    }

    /// Returns the indices of the phrases that occur in `text`, in ascending order.
    pub(crate) fn matches(&self, text: &str) -> Vec<usize> {
        let found = self
            .0
            .iter()
            .flat_map(|automaton| automaton.find_overlapping_iter(text));
        let mut indices: Vec<usize> = found.map(|hit| hit.pattern().as_usize()).collect();
        indices.sort_unstable();
        indices.dedup();
        indices
    }
}
