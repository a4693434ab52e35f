//! Joins the rows of a `kubectl get` table that was broken at some width.

use super::{MIN_WIDTH, blocks, has_usual_width, width};
use crate::parse::table::{Header, infer_header, is_elision, is_rest_of_header};
use crate::syntax::lines::Line;

/// The spaces that kubectl prints after the widest cell of a column.
const GUTTER: usize = 3;

/// Returns the lines with each table's rows joined, or `None` if no table is broken.
pub(super) fn join<'t>(lines: &[Line<'t>]) -> Option<Vec<Line<'t>>> {
    let attempts = Vec::from_iter(blocks(lines).map(|block| (block, join_table(block))));
    // Editing shifts cells too, but wrapping at spaces loses the empty ones for good.
    let is_from_terminal = attempts
        .iter()
        .flat_map(|(_, it)| it)
        .any(|it| it.shows_terminal);
    let blocks = Vec::from_iter(attempts.into_iter().map(|(block, attempt)| {
        let sound = attempt.filter(|it| it.misaligned_rows == 0 || is_from_terminal);
        (
            block,
            sound.map(|it| it.lines).or_else(|| join_node_names(block)),
        )
    }));
    let is_broken = blocks.iter().any(|(_, joined)| joined.is_some());
    is_broken.then(|| {
        let blocks = blocks.into_iter();
        Vec::from_iter(blocks.flat_map(|(block, joined)| joined.unwrap_or_else(|| block.to_vec())))
    })
}

/// Returns the likeliest way to join a table, or `None` if the block is no broken table.
fn join_table<'t>(block: &[Line<'t>]) -> Option<Attempt<'t>> {
    let start = Header::parse(&block[0].text)?;
    // A sentence below the table may be wider than the terminal.
    let last_row = block.iter().rposition(|line| line.text.contains("  "))?;
    let widest = block[..=last_row].iter().map(width).max()?;
    let rests = block[1..]
        .iter()
        .take_while(|line| is_rest_of_header(&line.text));
    let (header, rows) = block.split_at(1 + rests.count());
    let table = Table {
        header,
        rows,
        first_offsets: start.offsets(),
    };
    let overhangs = widest > width(&block[0]) && !start.is_events();
    let limits = match header {
        _ if widest < MIN_WIDTH => return None,
        // The spaces at the end of a line are lost, so the break may have been in a gutter.
        [_, _, ..] => widest..=widest + GUTTER,
        _ if overhangs && table.has_cut_last_cell(widest) => widest..=widest,
        _ => return None,
    };
    let attempts = limits.filter_map(|limit| table.join(limit));
    attempts.min_by_key(|it| (it.unknown_columns, it.misaligned_rows))
}

/// The lines of a table that may be broken.
struct Table<'l, 't> {
    header: &'l [Line<'t>],
    rows: &'l [Line<'t>],
    /// Where the columns before the first break start.
    first_offsets: Vec<usize>,
}

/// A table that has been joined at some width.
struct Attempt<'t> {
    /// Whether a line starts with padding or a column's name is cut, which wrapping at spaces avoids.
    shows_terminal: bool,
    lines: Vec<Line<'t>>,
    unknown_columns: usize,
    misaligned_rows: usize,
}

impl<'t> Table<'_, 't> {
    /// Returns whether a line has a cell in each of the first `count` columns.
    fn fills_columns(&self, line: &Line<'_>, count: usize) -> bool {
        let Some([first, others @ ..]) = self.first_offsets.get(..count) else {
            return false;
        };
        line.indent() == *first
            && cell_offsets(line)
                .take(others.len())
                .eq(others.iter().copied())
    }

    /// Returns whether a row is broken at `limit`, although the header is not. One word below the
    /// table is no sign of that.
    fn has_cut_last_cell(&self, limit: usize) -> bool {
        self.rows
            .array_windows()
            .enumerate()
            .any(|(index, [above, below])| {
                let next = self.rows.get(index + 2);
                width(above) == limit
                    && is_rest_of_name(&below.text)
                    && (has_usual_width(above)
                        || next.is_some_and(|row| self.fills_columns(row, 2)))
            })
    }

    fn join(&self, limit: usize) -> Option<Attempt<'t>> {
        let mut lines = vec![concatenate(self.header, limit)];
        let header = Header::parse(&lines[0].text).filter(|header| !header.collapsed)?;
        let offsets = header.offsets();
        let min_pieces = offsets.last()? / limit + 1;
        let mut pieces = self.header.iter().chain(self.rows);
        let shows_terminal = pieces.any(|line| line.indent() > self.header[0].indent())
            || self
                .header
                .array_windows()
                .any(|[line, _]| width(line) == limit);
        // The words of a message tell more about its breaks than the columns do.
        let leaves_rows = header.is_events() && !shows_terminal;
        let is_piece = |(count, [above, line]): &(usize, &[Line<'_>; 2])| {
            let continues_cell = width(above) + 1 >= limit
                && !line.text.contains("   ")
                && (header.is_events() || width(line) < limit);
            (*count < min_pieces || continues_cell)
                && !leaves_rows
                && !self.fills_columns(line, 3)
                && !is_elision(&line.text)
        };
        let mut rest = self.rows;
        while !rest.is_empty() {
            let count = 1 + (1..).zip(rest.array_windows()).take_while(is_piece).count();
            lines.push(concatenate(rest.split_off(..count)?, limit));
        }
        Some(Attempt {
            shows_terminal,
            unknown_columns: header.unknown_columns(),
            misaligned_rows: lines
                .iter()
                .filter(|row| is_misaligned(row, &offsets))
                .count(),
            lines,
        })
    }
}

/// Returns where the cells after the first one start.
fn cell_offsets(line: &Line<'_>) -> impl Iterator<Item = usize> {
    let windows = line
        .text
        .as_bytes()
        .array_windows()
        .enumerate()
        .skip(line.indent());
    windows.filter_map(|(index, bytes)| match bytes {
        [b' ', b' ', start] if *start != b' ' => Some(index + 2),
        _ => None,
    })
}

/// Returns whether a cell of a row starts outside the columns, or reaches into a gutter.
fn is_misaligned(row: &Line<'_>, columns: &[usize]) -> bool {
    let mut cells = cell_offsets(row).take_while(|offset| Some(offset) <= columns.last());
    let gutter = |column: &usize| row.text.get(column.checked_sub(GUTTER)?..*column);
    let mut gutters = columns.iter().filter_map(gutter);
    row.text.contains("  ")
        && (cells.any(|offset| !columns.contains(&offset))
            || gutters.any(|it| !it.trim().is_empty()))
}

/// Joins the rows of `kubectl get pods -o wide` that are broken inside the name of the node. This
/// needs no header, which `grep` may have removed.
fn join_node_names<'t>(block: &[Line<'t>]) -> Option<Vec<Line<'t>>> {
    let is_rest = |above: &Line<'_>, below: &Line<'_>| {
        let ends_node = below.text.split_once("  ").is_some_and(|(name, cells)| {
            is_rest_of_name(name) && cells.trim_start().starts_with("<none>  ")
        });
        ends_node && infer_header(&above.text).is_some()
    };
    let is_broken = block
        .array_windows()
        .any(|[above, below]| is_rest(above, below));
    is_broken.then(|| {
        block
            .chunk_by(is_rest)
            .map(|pieces| concatenate(pieces, 0))
            .collect()
    })
}

fn is_rest_of_name(text: &str) -> bool {
    let is_allowed = |byte: u8| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.');
    !text.is_empty() && text.bytes().all(is_allowed) && !is_elision(text)
}

/// Joins the pieces of a line, with the spaces that filled each to the `limit`.
fn concatenate<'t>(pieces: &[Line<'t>], limit: usize) -> Line<'t> {
    let mut line = pieces[0].clone();
    for [above, piece] in pieces.array_windows() {
        let padding = " ".repeat(limit.saturating_sub(width(above)));
        line.text.to_mut().extend([&padding, &*piece.text]);
    }
    line
}
