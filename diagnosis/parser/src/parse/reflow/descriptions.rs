//! Joins the fields and events that a terminal has broken at its width, even inside words. The
//! reader itself joins an event that is wrapped at spaces, or between its columns.

use super::{
    MIN_WIDTH, USUAL_WIDTHS, blocks, is_command, is_inside_word, starts_description, width,
};
use crate::message::vocabulary::is_known_word;
use crate::observed::Kind;
use crate::parse::{describe, event};
use crate::syntax::lines::Line;
use crate::syntax::wrap::{fragments, is_word_separator};
use std::cell::LazyCell;
use std::collections::{HashMap, HashSet};

/// Some lines of `describe` output or of events.
struct Block<'l, 't> {
    lines: &'l [Line<'t>],
    /// The width of the longest line, without the sentences around the output. It is 0 if the lines
    /// are other text.
    widest: usize,
}

impl<'l, 't> Block<'l, 't> {
    fn new(lines: &'l [Line<'t>]) -> Self {
        let is_start = |line: &Line<'_>| starts_description(line) || is_event(line);
        let start = lines.iter().position(is_start).unwrap_or(lines.len());
        let output = &lines[start..];
        let is_printed = |line: &Line<'_>| line.indent() > 1 || is_start(line);
        let end = output
            .iter()
            .rposition(is_printed)
            .map_or(0, |last| last + 1);
        let goes_on = |[_, below]: &&[Line<'_>; 2]| !below.text.starts_with(char::is_uppercase);
        let message = output[end..]
            .array_windows()
            .filter(goes_on)
            .map(|[line, _]| line);
        let widest = output[..end]
            .iter()
            .chain(message)
            .map(width)
            .max()
            .unwrap_or(0);
        Block { lines, widest }
    }
}

fn is_event(line: &Line<'_>) -> bool {
    event::parse_row(&line.text, line.number).is_some()
}

/// Returns whether a line can only be the rest of the one above it.
fn is_continuation(line: &Line<'_>) -> bool {
    let text: &str = &line.text;
    let is_field = || {
        describe::parse_entry(text, line.number).is_some_and(|entry| {
            let is_aligned = entry.value.is_empty() || text.contains(":  ");
            entry.key.starts_with(char::is_uppercase) && is_aligned
        })
    };
    line.indent() <= 1 && !is_field() && !starts_description(line) && !is_event(line)
}

/// Returns the widths at which a terminal has broken lines, the likeliest first. Lines that go on
/// have exactly that width, whereas most of those that were wrapped at spaces are shorter.
fn terminal_widths(blocks: &[Block<'_, '_>]) -> Vec<usize> {
    let words: LazyCell<HashSet<&str>, _> = LazyCell::new(|| {
        let lines = blocks.iter().flat_map(|block| block.lines);
        lines
            .flat_map(|line| line.text.split(is_word_separator))
            .collect()
    });
    let mut scores: HashMap<usize, i32> = HashMap::new();
    for block in blocks.iter().filter(|block| block.widest >= MIN_WIDTH) {
        // A repeated event would break at the same place in any case.
        let mut seen = HashSet::new();
        for [above, below] in block.lines.array_windows() {
            if width(above) < MIN_WIDTH || !is_continuation(below) || !seen.insert(&below.text) {
                continue;
            }
            // A capital starts another line of the message, and the columns of an event are padded.
            let is_between_words =
                !below.text.starts_with(char::is_uppercase) && !ends_between_columns(above);
            let next_word = below.text.split(' ').next().unwrap_or_default();
            *scores.entry(block.widest).or_default() += match block.widest.checked_sub(width(above))
            {
                Some(0) => score_break(&above.text, &below.text, |word| words.contains(word)),
                // The next word did not fit.
                Some(room @ 2..) if room <= next_word.len() && is_between_words => -2,
                // The last column had a space, or the message has several lines.
                Some(_) => 0,
                None => -2,
            };
        }
    }
    scores.retain(|width, score| *score >= if USUAL_WIDTHS.contains(width) { 1 } else { 2 });
    let mut widths = Vec::from_iter(scores.keys().copied());
    widths.sort_by_key(|width| (-scores[width], *width));
    widths
}

/// Rates a break below the longest line. It is 2 if only a terminal would break there, and 0 if it
/// seems to be between two words or two lines of a message. `occurs` says whether the input has a
/// word.
fn score_break(above: &str, below: &str, occurs: impl Fn(&str) -> bool) -> i32 {
    let (start, end) = fragments(above, below);
    let word = [start, end].concat();
    let ends_word = start.len() > 2 && is_known_word(start)
        || start.parse::<u8>().is_ok() && end.starts_with(char::is_alphabetic);
    let starts_word = end.len() > 1 && is_known_word(end);
    let is_letter = |word: &str| matches!(word.as_bytes(), [b'b'..=b'h' | b'j'..=b'z']);
    let leaves_letter = is_letter(start) || is_letter(end) && !below[1..].starts_with('.');
    // As in `pap` and `er-5d7c9f8b66-b2lzq`. After a whole name, another one is a remark.
    let ends_generated_name = end == below
        && end.contains('-')
        && end.contains(char::is_numeric)
        && start.chars().all(char::is_alphabetic);
    match is_inside_word(above, below) {
        Some(true) => 2,
        _ if is_at_punctuation(above, below) || is_in_object_cell(above, below) => 2,
        Some(false) => 0,
        None if start.is_empty() || end.is_empty() => 1,
        // `node affinity` is two words, although there is a `nodeAffinity`.
        None if ends_word && starts_word && !end.starts_with(char::is_uppercase) => 0,
        None if is_known_word(&word) || occurs(&word) => 2,
        None if ends_word || starts_word => 0,
        None if leaves_letter || ends_generated_name => 2,
        // Two unknown words may as well be the end of the output and a remark below it.
        None => 1,
    }
}

/// Returns whether the punctuation at a break can neither end nor start a line of text.
fn is_at_punctuation(above: &str, below: &str) -> bool {
    let last = above.rsplit(' ').next().unwrap_or_default();
    let next = below.split(' ').next().unwrap_or_default();
    let is_name = |text: &str| text.starts_with(char::is_alphanumeric) && !text.ends_with(':');
    last.rfind('"') == Some(0)
        || last.len() > 1 && last.ends_with(['-', '/']) && is_name(next)
        || next.strip_prefix(['-', '.']).is_some_and(is_name)
        || below.starts_with([' ', ':', ',', ')'])
}

/// Returns whether a break is inside a cell such as `pod/web-0`, with another cell after it.
fn is_in_object_cell(above: &str, below: &str) -> bool {
    let (Some((_, start)), Some((end, _))) = (above.rsplit_once("  "), below.split_once("  "))
    else {
        return false;
    };
    let cell = [start, end].concat();
    let kind = cell.split_once('/').map(|(kind, _)| Kind::from_name(kind));
    !cell.contains(' ') && kind.is_some_and(|kind| kind != Kind::Other)
}

fn ends_between_columns(line: &Line<'_>) -> bool {
    event::parse_row(&line.text, line.number)
        .is_some_and(|(_, rest)| event::lacks_message(&line.text, rest))
}

/// Returns the lines with the broken ones joined, or `None` if there are none.
pub(super) fn join<'t>(lines: &[Line<'t>]) -> Option<Vec<Line<'t>>> {
    let blocks = Vec::from_iter(blocks(lines).map(Block::new));
    let widths = terminal_widths(&blocks);
    if widths.is_empty() {
        return None;
    }
    let mut joined: Vec<Line<'t>> = Vec::new();
    for block in blocks {
        let limit = widths
            .iter()
            .find(|limit| (1..=**limit).contains(&block.widest));
        joined.extend(block.lines.first().cloned());
        for [above, line] in block.lines.array_windows() {
            let gap = limit.and_then(|limit| limit.checked_sub(width(above)));
            match (gap, joined.last_mut()) {
                (Some(gap @ 0..=1), Some(last))
                    if is_continuation(line) && !is_command(&above.text) =>
                {
                    let has_space =
                        gap == 1 || is_inside_word(&above.text, &line.text) == Some(false);
                    let space = if has_space { " " } else { "" };
                    last.text.to_mut().extend([space, &*line.text]);
                }
                _ => joined.push(line.clone()),
            }
        }
    }
    Some(joined)
}
