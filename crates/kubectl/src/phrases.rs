//! Many fixed phrases looked for at once: a log has a hundred thousand lines, and most say nothing.

use aho_corasick::AhoCorasick;

/// Phrases, without regard to case.
pub(crate) struct Phrases(Option<AhoCorasick>);

impl Phrases {
    pub(crate) fn new<'p>(phrases: impl Iterator<Item = &'p str>) -> Phrases {
        // It fails only for more phrases than memory has room for; then nothing is known.
        Phrases(AhoCorasick::builder().ascii_case_insensitive(true).build(phrases).ok())
    }

    /// The places in the list of those that a text has, in their order.
    pub(crate) fn of(&self, text: &str) -> Vec<usize> {
        let found = self.0.iter().flat_map(|all| all.find_overlapping_iter(text));
        let mut places: Vec<usize> = found.map(|one| one.pattern().as_usize()).collect();
        places.sort_unstable();
        places.dedup();
        places
    }
}
