//! Joins the rows of a `kubectl get` table that was broken at some width.

use super::{MIN_WIDTH, blocks, has_usual_width, width};
use crate::parse::table::{Header, infer_header, is_elision, is_rest_of_header};
use crate::syntax::lines::Line;

/// The spaces that kubectl prints after the widest cell of a column.
const GUTTER: usize = 3;
/// These bound the padding that joining adds to a row.
const MAX_WIDTH: usize = 400;
const MAX_HEADER_LINES: usize = 8;

/// Returns the lines with each table's rows joined, or `None` if no table is broken.
pub(super) fn join<'t>(lines: &[Line<'t>]) -> Option<Vec<Line<'t>>> {
    let attempts = Vec::from_iter(blocks(lines).map(|block| (block, join_table(block))));
    // Editing shifts cells too, but wrapping at spaces loses the empty ones for good.
    let is_from_terminal = attempts
        .iter()
        .flat_map(|(_, it)| it)
        .any(|it| it.has_cut_word);
    let blocks = Vec::from_iter(attempts.into_iter().map(|(block, attempt)| {
        let sound = attempt.filter(|it| it.misaligned_rows == 0 || is_from_terminal);
        let joined = sound.map(|it| it.lines).or_else(|| join_node_names(block));
        (block, joined)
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
    let limits = match header.len() {
        _ if !(MIN_WIDTH..=MAX_WIDTH).contains(&widest) => return None,
        1 if !start.is_events() && has_cut_last_cells(&block[0], rows, widest) => widest..=widest,
        // The spaces at the end of a line are lost, so the break may have been in a gutter.
        2..=MAX_HEADER_LINES => widest..=widest + GUTTER,
        _ => return None,
    };
    let attempts = limits.filter_map(|limit| Attempt::new(header, rows, limit));
    attempts.min_by_key(|it| (it.unknown_columns, it.misaligned_rows))
}

/// Returns whether rows are broken at `limit`, although their header is not. One stray word is no
/// sign of that.
fn has_cut_last_cells(header: &Line<'_>, rows: &[Line<'_>], limit: usize) -> bool {
    let mut cuts = rows
        .array_windows()
        .filter(|[above, below]| width(above) == limit && is_rest_of_name(&below.text));
    cuts.next().is_some_and(|[above, _]| {
        has_usual_width(above) && limit > width(header) || cuts.next().is_some()
    })
}

/// A table that has been joined at some width.
struct Attempt<'t> {
    lines: Vec<Line<'t>>,
    /// Whether the name of a column is broken, which only a terminal does.
    has_cut_word: bool,
    unknown_columns: usize,
    misaligned_rows: usize,
}

impl<'t> Attempt<'t> {
    fn new(header_lines: &[Line<'t>], mut rows: &[Line<'t>], limit: usize) -> Option<Self> {
        let mut lines = vec![concatenate(header_lines, limit)];
        let header = Header::parse(&lines[0].text).filter(|header| !header.collapsed)?;
        let columns = header.offsets();
        let min_pieces = columns.last()? / limit + 1;
        let unknown_columns = header.unknown_columns();
        let spaced = Header::parse(&concatenate(header_lines, limit + 1).text)?;
        let has_cut_word = spaced.unknown_columns() > unknown_columns;
        let starts_row = |line: &Line<'_>| {
            let is_aligned = matches!(columns[..], [first, second, third, ..]
                if line.indent() == first && cell_offsets(line).take(2).eq([second, third]));
            is_aligned || infer_header(&line.text).is_some() || is_elision(&line.text)
        };
        let is_piece = |(count, [above, line]): &(usize, &[Line<'_>; 2])| {
            let continues_cell = width(above) + 1 >= limit
                && !line.text.contains("   ")
                && (header.is_events() || width(line) < limit);
            (*count < min_pieces || continues_cell) && !starts_row(line)
        };
        // The words of a message tell more about its breaks than the columns do.
        if header.is_events() && !has_cut_word {
            lines.extend_from_slice(std::mem::take(&mut rows));
        }
        let mut misaligned_rows = 0;
        while !rows.is_empty() {
            let count = 1 + (1..).zip(rows.array_windows()).take_while(is_piece).count();
            let row = concatenate(rows.split_off(..count)?, limit);
            misaligned_rows += usize::from(is_misaligned(&row, &columns));
            lines.push(row);
        }
        Some(Attempt {
            has_cut_word,
            unknown_columns,
            misaligned_rows: misaligned_rows + usize::from(is_misaligned(&lines[0], &columns)),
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

/// Returns whether a row ends before the last column, or has a cell that starts at no column or
/// reaches into a gutter.
fn is_misaligned(row: &Line<'_>, columns: &[usize]) -> bool {
    let mut cells = cell_offsets(row).take_while(|offset| Some(offset) <= columns.last());
    let gutter = |column: &usize| row.text.get(column.checked_sub(GUTTER)?..*column);
    let mut gutters = columns.iter().filter_map(gutter);
    row.text.contains("  ")
        && (Some(&row.text.len()) <= columns.last()
            || cells.any(|offset| !columns.contains(&offset))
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
