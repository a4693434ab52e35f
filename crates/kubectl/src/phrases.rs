//! Searches for many literal phrases at once. A log can have 100,000 lines, most of which match
//! nothing.

use aho_corasick::AhoCorasick;

/// A case-insensitive set of phrases.
pub(crate) struct Phrases(Option<AhoCorasick>);

impl Phrases {
    pub(crate) fn new<'p>(phrases: impl Iterator<Item = &'p str>) -> Phrases {
        // Building fails only if the automaton is too large, in which case nothing matches.
        Phrases(AhoCorasick::builder().ascii_case_insensitive(true).build(phrases).ok())
    }

    /// Returns the indices of the phrases that occur in `text`, in ascending order.
    pub(crate) fn of(&self, text: &str) -> Vec<usize> {
        let found = self.0.iter().flat_map(|all| all.find_overlapping_iter(text));
        let mut places: Vec<usize> = found.map(|one| one.pattern().as_usize()).collect();
        places.sort_unstable();
        places.dedup();
        places
    }
}
