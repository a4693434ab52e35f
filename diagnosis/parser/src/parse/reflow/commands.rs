//! Joins a broken `get` or `describe` command, whose options say what the output below is about.

use super::{MIN_WIDTH, USUAL_WIDTHS, blocks, width};
use crate::observed::Kind;
use crate::parse::command::KubectlArgs;
use crate::parse::table::{Header, is_elision, is_rest_of_header};
use crate::syntax::lines::Line;
use crate::syntax::prompt::command;

/// Returns the lines with the broken commands joined, or `None` if there are none.
pub(super) fn join<'t>(lines: &[Line<'t>]) -> Option<Vec<Line<'t>>> {
    let windows = lines.array_windows().enumerate();
    let broken = Vec::from_iter(windows.filter(|(index, window)| {
        may_be_broken(window) && is_terminal_width(width(&window[0]), &lines[index + 2..])
    }));
    let mut joined = Vec::new();
    let mut copied = 0;
    for (index, [start, rest, _]) in &broken {
        joined.extend_from_slice(&lines[copied..*index]);
        let space = if is_between_words(&start.text, &rest.text) {
            " "
        } else {
            ""
        };
        let text = [&start.text, space, &rest.text].concat().into();
        joined.push(Line { text, ..*start });
        copied = index + 2;
    }
    (!broken.is_empty()).then(|| [&joined, &lines[copied..]].concat())
}

/// Returns whether the line between a command and its output could be more of its arguments.
fn may_be_broken([start, rest, output]: &[Line<'_>; 3]) -> bool {
    let is_query = |command| matches!(&*KubectlArgs::parse(command).verb, "get" | "describe");
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || " -./=,|".contains(c);
    (output.text.starts_with("Name:") || Header::parse(&output.text).is_some())
        && rest.text.starts_with(|c: char| !c.is_uppercase())
        && rest.text.chars().all(is_allowed)
        && !is_elision(&rest.text)
        && command(&rest.text).is_none()
        && width(start) >= MIN_WIDTH
        && !start.text.ends_with('\\')
        && command(&start.text).is_some_and(is_query)
}

/// Returns whether a terminal ends at `end`, or after a space there: the `output` is no wider, and
/// is broken there too unless the width is a usual one. Otherwise the line is a remark.
fn is_terminal_width(end: usize, output: &[Line<'_>]) -> bool {
    let block = blocks(output).next().unwrap_or_default();
    let is_broken = |[above, below]: &[Line<'_>; 2]| {
        is_rest_of_header(&below.text)
            || block[0].text.starts_with("Name:")
                && width(above) >= end
                && below.text.starts_with(char::is_lowercase)
    };
    let is_usual = USUAL_WIDTHS
        .iter()
        .any(|usual| (end..=end + 1).contains(usual));
    block.iter().all(|line| width(line) <= end + 1)
        && (is_usual || block.array_windows().any(is_broken))
}

fn is_between_words(start: &str, rest: &str) -> bool {
    let last = start.rsplit(' ').next().unwrap_or_default();
    let next = rest.split(' ').next().unwrap_or_default();
    let is_short_option =
        |word: &str| matches!(word.as_bytes(), [b'-', letter] if letter.is_ascii_alphabetic());
    let is_kind = |word: &str| Kind::from_name(word) != Kind::Other;
    let is_complete = is_short_option(last)
        || matches!(last, "get" | "describe" | "--namespace")
        || is_kind(last) && !is_kind(&[last, next].concat());
    is_complete || is_short_option(next) || next.starts_with("--")
}
