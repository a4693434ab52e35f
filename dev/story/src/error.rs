//! Errors with source locations and "did you mean" suggestions.

use std::fmt;
use std::path::Path;

/// A position in a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Location {
    /// The line number, starting at 1.
    pub line: usize,
    /// The column in characters, starting at 1.
    pub column: usize,
}

impl Location {
    pub(crate) const START: Location = Location { line: 1, column: 1 };

    /// Creates an error at this location.
    pub(crate) fn error(self, message: impl Into<String>) -> SourceError {
        SourceError {
            location: self,
            message: message.into(),
        }
    }
}

impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.line, self.column)
    }
}

/// An error in a story file. Displayed as `file:line:column: message`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    /// The file name that was passed to [`Story::read`](crate::Story::read).
    pub file: String,
    /// The position of the error, or `None` if the file could not be read.
    pub location: Option<Location>,
    /// A one-line description, without control characters.
    pub message: String,
}

impl Error {
    pub(crate) fn for_path(path: &Path, message: impl fmt::Display) -> Error {
        Error {
            file: path.display().to_string(),
            location: None,
            message: message.to_string(),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.location {
            Some(location) => write!(f, "{}:{location}: {}", self.file, self.message),
            None => write!(f, "{}: {}", self.file, self.message),
        }
    }
}

impl std::error::Error for Error {}

/// An [`Error`] without the file name.
#[derive(Debug)]
pub(crate) struct SourceError {
    pub(crate) location: Location,
    pub(crate) message: String,
}

pub(crate) type Result<T, E = SourceError> = std::result::Result<T, E>;

impl SourceError {
    pub(crate) fn in_file(self, file: &str) -> Error {
        // Messages quote the input, which could contain terminal escape sequences.
        let mut message = String::new();
        for character in self.message.chars() {
            if character.is_control() {
                message.extend(character.escape_default());
            } else {
                message.push(character);
            }
        }
        Error {
            file: file.to_owned(),
            location: Some(self.location),
            message,
        }
    }
}

/// Puts input text in backticks. Text that is long or has several lines is shortened and ends with
/// an ellipsis.
pub(crate) fn quote(text: &str) -> String {
    const MAX_QUOTED_CHARS: usize = 40;

    let first_line = text.lines().next().unwrap_or_default();
    let start: String = first_line.chars().take(MAX_QUOTED_CHARS).collect();
    let ellipsis = if start.len() < text.len() { "…" } else { "" };
    format!("`{start}{ellipsis}`")
}

/// Formats the message for an unknown word: ``unknown KIND `word`; did you mean `other`?``
pub(crate) fn unknown<'a>(
    kind: &str,
    word: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> String {
    format!(
        "unknown {kind} {}{}",
        quote(word),
        suggestion(word, candidates)
    )
}

/// Returns a message suffix that names the most similar candidate, or lists the candidates if none
/// is similar and there are only a few.
fn suggestion<'a>(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> String {
    const MAX_LISTED: usize = 16;
    /// Computing the edit distance takes quadratic time.
    const MAX_COMPARED_BYTES: usize = 64;

    let candidates: Vec<&str> = candidates.into_iter().collect();
    let word = word.to_ascii_lowercase();
    let closest = candidates
        .iter()
        .filter(|candidate| candidate.len().max(word.len()) <= MAX_COMPARED_BYTES)
        .map(|candidate| {
            let distance = strsim::osa_distance(&word, &candidate.to_ascii_lowercase());
            (distance, candidate)
        })
        .min();
    // As in rustc, a similar name differs in at most a third of its characters.
    if let Some((distance, candidate)) = closest
        && distance <= (candidate.len() / 3).max(1)
    {
        return format!("; did you mean `{candidate}`?");
    }
    match candidates[..] {
        [only] => format!("; expected `{only}`"),
        [_, ..] if candidates.len() <= MAX_LISTED => {
            format!("; expected one of `{}`", candidates.join("`, `"))
        }
        _ => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::suggestion;

    #[test]
    fn typo_suggests_the_closest_candidate() {
        for typo in ["atach", "attachh", "attahc", "attech", "ATTACH"] {
            assert_eq!(
                suggestion(typo, ["attach", "detach"]),
                "; did you mean `attach`?",
                "{typo}"
            );
        }
    }

    #[test]
    fn unrelated_word_lists_the_candidates() {
        assert_eq!(suggestion("fly", ["attach"]), "; expected `attach`");
        assert_eq!(
            suggestion("fly", ["attach", "mount"]),
            "; expected one of `attach`, `mount`"
        );
        assert_eq!(suggestion("fly", []), "");
        assert_eq!(
            suggestion(&"x".repeat(9999), ["attach"]),
            "; expected `attach`"
        );
    }
}
