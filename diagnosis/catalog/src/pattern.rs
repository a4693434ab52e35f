//! Literal text with `*` wildcards.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::Range;

/// The maximum number of bytes that a `*` matches.
const MAX_GAP: usize = 400;
/// How many occurrences of a pattern's first literal are tried. This bounds the time spent on
/// repetitive input.
const MAX_ATTEMPTS: usize = 64;
/// How many bytes of a pattern's last word must remain in a message that is cut off within it.
const MIN_CUT_WORD: usize = 5;

/// Collapses whitespace. Also removes the escaping that logs add to quotation marks and line
/// breaks, and Markdown bold markers (`**`).
#[must_use]
pub fn normalize(text: &str) -> String {
    let mut normalized = String::with_capacity(text.len());
    let mut parts = text.split('\\');
    normalized += parts.next().unwrap_or_default();
    // Each remaining part follows a backslash. A part is empty if text was escaped more than once,
    // as in `\\\"`.
    for part in parts {
        let part = match part.as_bytes().first() {
            None | Some(b'"') => part,
            Some(b'n' | b't') => {
                normalized.push(' ');
                &part[1..]
            }
            // Any other `\r` may be part of a Windows path.
            Some(b'r') if part.len() == 1 || part[1..].starts_with(char::is_whitespace) => {
                &part[1..]
            }
            _ => {
                normalized.push('\\');
                part
            }
        };
        normalized += part;
    }
    // A longer run of asterisks masks a value, and is not Markdown.
    if normalized.contains("**") && !normalized.contains("****") {
        normalized = normalized.replace("**", "");
    }
    let words: Vec<&str> = normalized.split_ascii_whitespace().collect();
    words.join(" ")
}

/// Literal text in which `*` matches up to 400 bytes of any text. It is stored
/// [normalized](normalize) and in lowercase.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "String", into = "String")]
pub struct Pattern(String);

impl From<String> for Pattern {
    fn from(text: String) -> Pattern {
        Pattern(normalize(&text).to_ascii_lowercase())
    }
}

impl From<Pattern> for String {
    fn from(pattern: Pattern) -> String {
        pattern.0
    }
}

impl fmt::Display for Pattern {
    /// Shows each wildcard as an ellipsis.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0.replace('*', "…"))
    }
}

impl Pattern {
    /// Returns the pieces of text between the wildcards.
    pub(crate) fn literals(&self) -> impl Iterator<Item = &str> {
        self.0.split('*')
    }

    /// Returns the number of bytes that are matched literally.
    pub(crate) fn literal_len(&self) -> usize {
        self.literals().map(str::len).sum()
    }

    /// Returns the longest text that every match contains.
    pub(crate) fn required_literal(&self) -> &str {
        let literals = self.0[..self.min_len()].split('*');
        let longest = literals.max_by_key(|literal| literal.len());
        longest.unwrap_or_default()
    }

    /// Returns the length of the shortest start of the pattern that matches at the end of a text.
    /// People often miss the last characters when they copy a message, so up to half of the last
    /// word may be missing. A missing word could change the meaning.
    fn min_len(&self) -> usize {
        let start = self.0.trim_end_matches(|c: char| c.is_ascii_alphabetic());
        let word = self.0.len() - start.len();
        start.len() + word.div_ceil(2).max(MIN_CUT_WORD).min(word)
    }

    /// Returns the byte range of the first match in a [normalized](normalize) text.
    #[must_use]
    pub fn locate(&self, text: &str) -> Option<Range<usize>> {
        self.find_cut_off(&text.to_ascii_lowercase())
    }

    /// Returns the byte ranges of the literal text in the match that [`Self::locate`] finds. None of
    /// them is empty.
    #[must_use]
    pub fn locate_literals(&self, text: &str) -> Vec<Range<usize>> {
        let text = text.to_ascii_lowercase();
        let Range { mut start, end } = self.find_cut_off(&text).unwrap_or_default();
        let ranges = self.literals().map(|literal| {
            // Only the last literal can be cut off.
            let offset = text[start..end].find(literal);
            let range = offset.map_or(start..end, |it| start + it..start + it + literal.len());
            start = range.end;
            range
        });
        ranges.filter(|range| !range.is_empty()).collect()
    }

    /// Returns what the only wildcard of the pattern matches in a [normalized](normalize) text.
    #[must_use]
    pub fn capture<'t>(&self, text: &'t str) -> Option<&'t str> {
        let (before, after) = self.0.split_once('*')?;
        let Range { start, end } = self.find(&text.to_ascii_lowercase())?;
        text.get(start + before.len()..end - after.len())
    }

    /// Returns the byte range of the first match in `text`, which must be normalized and in
    /// lowercase.
    pub(crate) fn find(&self, text: &str) -> Option<Range<usize>> {
        find(&self.0, text)
    }

    /// Like [`Self::find`], but the text may be cut off within the last word of the pattern.
    pub(crate) fn find_cut_off(&self, text: &str) -> Option<Range<usize>> {
        self.find(text).or_else(|| {
            let text = text.trim_end_matches(['.', '…']);
            let cut = (self.min_len()..self.0.len()).find_map(|len| {
                let start = &self.0[..len];
                text.ends_with(start.rsplit('*').next()?).then_some(start)
            })?;
            find(cut, text).filter(|range| range.end == text.len())
        })
    }
}

fn find(pattern: &str, text: &str) -> Option<Range<usize>> {
    let first = pattern.split('*').next()?;
    // `contains` is several times faster than `match_indices`, and most patterns do not match.
    if !text.contains(first) {
        return None;
    }
    let mut starts = text.match_indices(first).take(MAX_ATTEMPTS);
    starts.find_map(|(start, _)| {
        // Track every occurrence of a literal, because the next literal may be within reach of
        // only a later one.
        let mut ends = vec![start + first.len()];
        for literal in pattern.split('*').skip(1) {
            ends = ends_after_gap(text, &ends, literal)?;
        }
        Some(start..*ends.first()?)
    })
}

/// Returns the end of each occurrence of `literal` that starts at most [`MAX_GAP`] bytes after one
/// of `positions`, which must be in ascending order. Returns `None` if `positions` is empty.
fn ends_after_gap(text: &str, positions: &[usize], literal: &str) -> Option<Vec<usize>> {
    let from = *positions.first()?;
    let limit = text.floor_char_boundary(positions.last()? + MAX_GAP + literal.len());
    let is_within_reach = |start: &usize| {
        let nearest = positions.partition_point(|position| position <= start) - 1;
        start - positions[nearest] <= MAX_GAP
    };
    let ends = text[from..limit]
        .match_indices(literal)
        .map(|(offset, _)| from + offset)
        .filter(is_within_reach)
        .map(|start| start + literal.len());
    Some(ends.collect())
}
