//! The result of running a story.

use crate::expect::Check;

/// The result of running a story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The file name that was passed to [`Story::read`](crate::Story::read).
    pub file: String,
    /// The number of commands that created the objects in `given`, such as PVCs and pods.
    pub setup_len: usize,
    /// The results of all expectations, in the order in which they were checked.
    pub checks: Vec<Check>,
}

impl Report {
    /// Returns one line for each failed expectation, starting with `file:line:column`.
    pub fn failures(&self) -> impl Iterator<Item = String> {
        let failed = self.checks.iter().filter(|check| !check.passed);
        failed.map(|check| {
            let when = match check.step {
                Some(number) => format!("step {number}"),
                None => "at the end".to_owned(),
            };
            format!(
                "{}:{}: {when}: {}: expected {}, got {}",
                self.file, check.location, check.path, check.expected, check.actual
            )
        })
    }
}

/// Formats a count with its noun: `1 story`, `2 stories`.
#[must_use]
pub fn pluralize(count: usize, singular: &str, plural: &str) -> String {
    format!("{count} {}", if count == 1 { singular } else { plural })
}
