//! What the exploration of a figure has found.

use crate::figure::testing::verdict_text;
use crate::figure::{Demo, State};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use tsunagu_i18n::Lang;
use tsunagu_lessons::truth::Check;

/// The sentences that a figure has shown, and its faults.
#[derive(Default)]
pub(crate) struct Report {
    /// The number of situations that the search has visited, and of sentences that it has seen.
    coverage: (usize, usize),
    sentences: BTreeSet<String>,
    /// Each false sentence and each broken requirement, with the first state that has it.
    faults: BTreeMap<String, String>,
}

impl Report {
    pub(super) fn record<S: State>(&mut self, check: Check, demo: &Demo<S>) {
        self.require(check.is_true, &check.sentence, demo);
        self.sentences.insert(check.sentence);
    }

    pub(super) fn require<S: State>(&mut self, holds: bool, requirement: &str, demo: &Demo<S>) {
        if !holds {
            (self.faults.entry(requirement.to_owned())).or_insert_with(|| describe(demo));
        }
    }

    /// Records the coverage, before the walks add what depends on their seed.
    pub(super) fn finish_search(&mut self, situations: usize) {
        self.coverage = (situations, self.sentences.len());
    }

    pub(super) fn is_clean(&self) -> bool {
        self.faults.is_empty()
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (situations, sentences) = self.coverage;
        write!(f, "{situations} situations, {sentences} sentences")?;
        for (fault, state) in &self.faults {
            write!(f, "\n  FALSE: {fault}")?;
            state
                .lines()
                .try_for_each(|line| write!(f, "\n    {line}"))?;
        }
        Ok(())
    }
}

/// Returns the link to a state, and what the reader sees below the picture.
fn describe<S: State>(demo: &Demo<S>) -> String {
    let verdicts = verdict_text(&demo.view(None).verdicts);
    let hint = demo
        .hint(Lang::En)
        .map(|hint| hint.text)
        .unwrap_or_default();
    format!("{}\n{verdicts}{hint}", demo.link_to_moment())
}
