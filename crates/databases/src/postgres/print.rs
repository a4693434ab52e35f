//! Prints results and errors as psql does.
//!
//! Source: PostgreSQL 16 `src/fe_utils/print.c`, and `src/interfaces/libpq/fe-protocol3.c`.
//!
//! Not modeled: the expanded, wrapped and CSV formats, other separators, and the pager.

use crate::rows::{Row, cells};
use crate::sql::{Rejection, ResultSet, count_rows};
use crate::text::{align_left, align_right, width};
use sqlparser::tokenizer::Location;
use tsunagu_shell::Result;

/// The options of psql that shape a listing.
#[derive(Clone, Copy)]
pub(super) struct Format {
    /// `-A`, which separates the values only by `|`.
    pub(super) is_unaligned: bool,
    /// `-t`, which leaves out the header and the footer.
    pub(super) has_only_tuples: bool,
}

/// A query result with its title and footer.
pub(super) struct Listing {
    pub(super) title: Option<String>,
    pub(super) result: ResultSet,
    /// The lines after the rows.
    pub(super) footer: Vec<String>,
}

impl Listing {
    /// Creates a listing whose footer is the number of rows.
    pub(super) fn new(title: Option<&str>, result: ResultSet) -> Listing {
        Listing {
            title: title.map(Into::into),
            footer: vec![format!("({})", count_rows(result.rows.len()))],
            result,
        }
    }

    /// Returns the lines that psql prints. Aborts if alignment would make them too large.
    pub(super) fn lines(self, format: Format) -> Result<Vec<String>> {
        let rows = self.result.rows.iter();
        let (header, body): (_, Vec<String>) = if format.is_unaligned {
            let body = rows.map(|row| cells(row, "").join("|"));
            (self.unaligned_header(), body.collect())
        } else {
            let widths = self.result.widths()?;
            let body = rows.flat_map(|row| self.aligned_row(row, &widths));
            (self.aligned_header(&widths), body.collect())
        };

        let mut lines = if format.has_only_tuples {
            body
        } else {
            [header, body, self.footer].concat()
        };
        if !format.is_unaligned {
            lines.push(String::new());
        }
        Ok(lines)
    }

    fn unaligned_header(&self) -> Vec<String> {
        let names = self.result.names().join("|");
        self.title.iter().cloned().chain([names]).collect()
    }

    /// Returns the title, the names of the columns, and the rule below them.
    fn aligned_header(&self, widths: &[usize]) -> Vec<String> {
        let (mut names, mut dashes) = (Vec::new(), Vec::new());
        for (field, column_width) in self.result.fields.iter().zip(widths) {
            // A column has a space on each side.
            let cells = column_width + 2;
            names.push(align_left(&center(&field.name, cells), cells));
            dashes.push("-".repeat(cells));
        }
        let rule = dashes.join("+");

        let title = self.title.as_ref().map(|title| center(title, rule.len()));
        title.into_iter().chain([names.join("|"), rule]).collect()
    }

    /// Returns the lines of a row, of which there are several if a value has line breaks.
    fn aligned_row(&self, row: &Row, widths: &[usize]) -> Vec<String> {
        let cell_lines: Vec<Vec<&str>> = cells(row, "")
            .into_iter()
            .map(|cell| cell.split('\n').collect())
            .collect();
        let height = cell_lines.iter().map(Vec::len).max().unwrap_or(0);
        (0..height)
            .map(|line_index| self.aligned_line(&cell_lines, line_index, widths))
            .collect()
    }

    /// Returns one line of a row. A `+` marks a value that goes on in the next line.
    fn aligned_line(
        &self,
        cell_lines: &[Vec<&str>],
        line_index: usize,
        widths: &[usize],
    ) -> String {
        let mut parts = Vec::new();
        for (column, lines) in cell_lines.iter().enumerate() {
            let text = lines.get(line_index).copied().unwrap_or_default();
            let is_right = self.result.fields[column].is_numeric && line_index < lines.len();
            let align = if is_right { align_right } else { align_left };
            let padded = align(text, widths[column]);

            // No spaces follow the last value of a line.
            parts.push(if line_index + 1 < lines.len() {
                format!(" {padded}+")
            } else if column + 1 < cell_lines.len() {
                format!(" {padded} ")
            } else if is_right {
                format!(" {padded}")
            } else {
                format!(" {text}")
            });
        }
        parts.join("|")
    }
}

/// Returns an error, with the part of the statement to which it points.
pub(super) fn error(rejection: &Rejection, statement: &str) -> String {
    let message = &rejection.postgres;
    match rejection
        .location
        .and_then(|location| point_at(location, statement))
    {
        Some(pointer) => format!("ERROR:  {message}\n{pointer}"),
        None => format!("ERROR:  {message}"),
    }
}

/// Returns `LINE 1: …`, and a line with a `^` below the location. Returns `None` if the location is
/// not in the statement.
fn point_at(location: Location, statement: &str) -> Option<String> {
    /// The most characters that are shown of a line.
    const SHOWN: usize = 60;
    /// How many of them, at least, are from the location onward.
    const AFTER: usize = 10;
    let line_index = (location.line as usize).checked_sub(1)?;
    let column = (location.column as usize).checked_sub(1)?;
    let line: Vec<char> = statement.lines().nth(line_index)?.chars().collect();

    let end = line.len().min(SHOWN.max(column + AFTER));
    let start = end.saturating_sub(SHOWN);
    let before: String = line.get(start..column)?.iter().collect();
    let after: String = line[column..end].iter().collect();

    let dots = |is_cut| if is_cut { "..." } else { "" };
    let lead = format!("LINE {}: {}{before}", location.line, dots(start > 0));
    let indent = " ".repeat(width(&lead));
    Some(format!(
        "{lead}{after}{}\n{indent}^",
        dots(end < line.len())
    ))
}

/// Indents a text to the middle of a number of cells.
fn center(text: &str, cells: usize) -> String {
    " ".repeat(cells.saturating_sub(width(text)) / 2) + text
}
