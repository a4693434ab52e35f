//! Prints results and errors as psql does. Source: PostgreSQL 16 `fe_utils/print.c` and libpq.

use crate::sql::{Rejection, ResultSet, count_rows};
use crate::text::{align_left, align_right, width};
use tsunagu_shell::Result;

/// A result with what surrounds it.
pub(super) struct Listing {
    pub(super) title: Option<String>,
    pub(super) result: ResultSet,
    pub(super) footer: Vec<String>,
}

impl Listing {
    /// Creates one that ends with its number of rows.
    pub(super) fn new(title: Option<&str>, result: ResultSet) -> Listing {
        Listing {
            title: title.map(Into::into),
            footer: vec![format!("({})", count_rows(result.rows.len()))],
            result,
        }
    }

    /// The options are those of `-A` and `-t`.
    pub(super) fn lines(self, is_unaligned: bool, has_only_tuples: bool) -> Result<Vec<String>> {
        let Listing {
            title,
            result,
            footer,
        } = self;
        let names = result.fields.iter().map(|it| &*it.name);
        let rows = result.rows.iter().map(|row| crate::rows::cells(row, ""));
        let (mut header, mut body) = (Vec::new(), Vec::new());
        if is_unaligned {
            header.extend(title.into_iter().chain([Vec::from_iter(names).join("|")]));
            body.extend(rows.map(|it| it.join("|")));
        } else {
            let widths = result.widths()?;
            let indent =
                |text: &str, cells: usize| " ".repeat(cells.saturating_sub(width(text)) / 2) + text;
            let rule = Vec::from_iter(widths.iter().map(|it| "-".repeat(it + 2))).join("+");
            let names = names
                .zip(&widths)
                .map(|(name, cells)| align_left(&indent(name, cells + 2), cells + 2));
            header.extend(title.map(|it| indent(&it, rule.len())));
            header.extend([Vec::from_iter(names).join("|"), rule]);
            body.extend(rows.flat_map(|it| aligned(&result, &widths, &it)));
        }
        let mut lines = if has_only_tuples {
            body
        } else {
            [header, body, footer].concat()
        };
        lines.extend((!is_unaligned).then(String::new));
        Ok(lines)
    }
}

/// Returns the lines of a row. A `+` marks a value that goes on in the next line.
fn aligned(result: &ResultSet, widths: &[usize], row: &[&str]) -> Vec<String> {
    let cells = Vec::from_iter(row.iter().map(|it| Vec::from_iter(it.split('\n'))));
    let line = |number: usize| {
        let parts = cells.iter().enumerate().map(|(index, lines)| {
            let (text, is_numeric) = (lines.get(number).copied(), result.fields[index].is_numeric);
            let align = if is_numeric { align_right } else { align_left };
            let padded = align(text.unwrap_or_default(), widths[index]);
            match text {
                _ if number + 1 < lines.len() => format!(" {padded}+"),
                _ if index + 1 < cells.len() => format!(" {padded} "),
                Some(_) if is_numeric => format!(" {padded}"),
                _ => format!(" {}", text.unwrap_or_default()),
            }
        });
        Vec::from_iter(parts).join("|")
    };
    (0..cells.iter().map(Vec::len).max().unwrap_or(0))
        .map(line)
        .collect()
}

/// Returns an error, with the part of the statement to which it points.
pub(super) fn error(rejection: &Rejection, statement: &str) -> String {
    /// The characters that are shown of a line, and of those, the least after the place.
    const SHOWN: usize = 60;
    const AFTER: usize = 10;
    let message = format!("ERROR:  {}", rejection.postgres);
    let pointer = rejection.location.and_then(|place| {
        let line = Vec::from_iter(
            statement
                .lines()
                .nth((place.line as usize).checked_sub(1)?)?
                .chars(),
        );
        let column = (place.column as usize).checked_sub(1)?;
        let end = line.len().min(SHOWN.max(column + AFTER));
        let start = end.saturating_sub(SHOWN);
        let dots = |is_cut| if is_cut { "..." } else { "" };
        let before = format!(
            "LINE {}: {}{}",
            place.line,
            dots(start > 0),
            String::from_iter(line.get(start..column)?)
        );
        let after = String::from_iter(&line[column..end]) + dots(end < line.len());
        Some(format!(
            "\n{before}{after}\n{}^",
            " ".repeat(width(&before))
        ))
    });
    message + &pointer.unwrap_or_default()
}
