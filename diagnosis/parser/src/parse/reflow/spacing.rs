//! Removes the blank lines that a mail program or a chat has put below each line.

use super::{MIN_WIDTH, has_usual_width, starts_description, width};
use crate::parse::table::{Header, is_rest_of_header};
use crate::syntax::lines::Line;

/// Leaves out the blank lines inside double-spaced output. Returns `None` if there are none.
pub(super) fn remove<'t>(lines: &[Line<'t>]) -> Option<Vec<Line<'t>>> {
    let has_columns = |line: &Line<'_>| line.text.contains("  ") || starts_description(line);
    let mut spacers = Vec::new();
    // In each run, no two lines of text touch.
    let runs = lines.chunk_by(|a, b| a.text.is_empty() || b.text.is_empty());
    for run in runs.filter(|run| run.len() > 2) {
        let texts = Vec::from_iter(run.iter().filter(|line| !line.text.is_empty()));
        let gap = |[above, below]: &[&Line<'_>; 2]| above.number + 1..below.number;
        // kubectl prints no blank line below a header, nor below most fields.
        let spaced = texts.array_windows().filter(|[above, below]| {
            let is_start = starts_description(above) || Header::parse(&above.text).is_some();
            is_start
                && (has_columns(below) || is_rest_of_header(&below.text))
                && !below.text.starts_with("Name:")
        });
        let Some(spacing) = spaced.map(|pair| gap(pair).len()).min() else {
            continue;
        };
        // The sentences before and after the output stay apart from it.
        let mut output = texts
            .iter()
            .filter(|line| has_columns(line))
            .map(|line| line.number);
        let inside = output.next().unwrap_or(0)..output.next_back().unwrap_or(0);
        for pair @ [above, below] in texts.array_windows() {
            let is_wrapped = has_usual_width(above)
                || width(above) >= MIN_WIDTH && !below.text.starts_with(char::is_uppercase);
            let is_output =
                inside.contains(&above.number) || above.number >= inside.end && is_wrapped;
            if is_output && gap(pair).len() == spacing {
                spacers.extend(gap(pair));
            }
        }
    }
    let is_kept = |line: &&Line<'_>| spacers.binary_search(&line.number).is_err();
    (!spacers.is_empty()).then(|| lines.iter().filter(is_kept).cloned().collect())
}
