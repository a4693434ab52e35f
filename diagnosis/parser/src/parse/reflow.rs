//! Restores the lines that kubectl printed, after a mail program or a chat has put blank lines
//! below each, or a terminal has broken them at its width.

mod commands;
mod descriptions;
mod spacing;
mod tables;

use super::describe;
use super::table::Header;
use crate::message::vocabulary::count_phrases;
use crate::syntax::lines::Line;
use crate::syntax::prompt::is_shell_command;
use crate::syntax::wrap::splits_word;
use std::borrow::Cow;

/// The widths at which a single broken line is enough to show that a terminal broke it.
const USUAL_WIDTHS: [usize; 4] = [80, 100, 120, 132];
/// No terminal that people read kubectl's output in is narrower.
const MIN_WIDTH: usize = 40;
/// How much text before a line break is searched for the start of a known phrase.
const MAX_PHRASE_BYTES: usize = 200;

/// Returns the restored lines. Each keeps the number of the line on which it starts.
pub(super) fn restore<'l, 't>(lines: &'l [Line<'t>]) -> Cow<'l, [Line<'t>]> {
    let mut lines = Cow::Borrowed(lines);
    for step in [
        restore_brackets,
        spacing::remove,
        commands::join,
        tables::join,
        descriptions::join,
    ] {
        if let Some(restored) = step(&lines) {
            lines = restored.into();
        }
    }
    lines
}

/// Puts back the `>` of a broken `<none>`, which cleaning has taken for a quotation.
fn restore_brackets<'t>(lines: &[Line<'t>]) -> Option<Vec<Line<'t>>> {
    let mut restored = None;
    for (index, [above, line]) in (1..).zip(lines.array_windows()) {
        let is_open = || {
            above
                .text
                .trim_end_matches(char::is_alphabetic)
                .ends_with('<')
        };
        if line.raw.starts_with('>') && !above.raw.starts_with('>') && is_open() {
            restored.get_or_insert_with(|| lines.to_vec())[index].text = line.raw.into();
        }
    }
    restored
}

/// Splits the lines before each blank line, command, table and described object.
fn blocks<'l, 't>(lines: &'l [Line<'t>]) -> impl Iterator<Item = &'l [Line<'t>]> {
    lines.chunk_by(|_, line| {
        let text: &str = &line.text;
        !(text.is_empty()
            || text.starts_with("Name:")
            || Header::parse(text).is_some()
            || is_command(text))
    })
}

/// Returns whether a line is a command. A leading `k` may also be the end of a word, such as `disk`.
fn is_command(text: &str) -> bool {
    const VERBS: &str = "get describe logs events delete apply create edit patch scale rollout exec top config drain";
    let is_verb = |word| VERBS.split(' ').any(|verb| verb == word);
    is_shell_command(text) && (!text.starts_with("k ") || text.split(' ').any(is_verb))
}

/// Returns whether the line break between two texts is inside a word, if their words show that.
pub(super) fn is_inside_word(before: &str, after: &str) -> Option<bool> {
    if splits_word(before, after) {
        return Some(true);
    }
    let before =
        &before[before.floor_char_boundary(before.len().saturating_sub(MAX_PHRASE_BYTES))..];
    let [joined, spaced] = ["", " "].map(|gap| count_phrases(&[before, gap, after].concat()));
    (joined != spaced).then_some(joined > spaced)
}

fn starts_description(line: &Line<'_>) -> bool {
    describe::is_start(&line.text, line.number) || line.text == "Events:"
}

/// Returns whether a line ends in the last column of a common terminal.
pub(super) fn has_usual_width(line: &Line<'_>) -> bool {
    USUAL_WIDTHS.contains(&width(line))
}

fn width(line: &Line<'_>) -> usize {
    line.text.chars().count()
}
