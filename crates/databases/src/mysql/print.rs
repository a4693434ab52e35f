//! Prints results as `mysql` does.
//!
//! Source: MySQL 8.4 `client/mysql.cc`.
//!
//! Not modeled: HTML and XML, the pager, and the time that a statement takes.

use crate::rows::cells;
use crate::sql::{Outcome, ResultSet, count_rows};
use crate::text::{align_left, align_right, width};
use tsunagu_shell::{Call, Result};

const NULL: &str = "NULL";

/// How the rows of a result are arranged.
#[derive(Clone, Copy)]
pub(super) enum Layout {
    /// In a frame of `+`, `-` and `|`.
    Table,
    /// With a line for each row, and tabs between its values.
    Tabs,
    /// With a line for each value, as `\G` asks for.
    Vertical,
}

/// A layout, and whether it includes the names of the columns.
#[derive(Clone, Copy)]
pub(super) struct Style {
    pub(super) layout: Layout,
    pub(super) has_names: bool,
}

/// Prints a result, or nothing if it is empty. Aborts if a table would be too large.
pub(super) fn rows(call: &mut Call<'_>, result: &ResultSet, style: Style) -> Result {
    if result.rows.is_empty() {
        return Ok(());
    }
    let names = style.has_names.then(|| result.names());
    match style.layout {
        Layout::Table => table(call, result, names.as_deref())?,
        Layout::Tabs => tabs(call, result, names.as_deref()),
        Layout::Vertical => vertical(call, result, names.as_deref()),
    }
    Ok(())
}

/// Returns what follows a result at the prompt, such as `1 row in set (0.00 sec)`.
pub(super) fn summary(outcome: &Outcome) -> String {
    let affected = |count| format!("Query OK, {} affected", count_rows(count));
    let text = match outcome {
        Outcome::Rows(result) if result.rows.is_empty() => "Empty set".into(),
        Outcome::Rows(result) => format!("{} in set", count_rows(result.rows.len())),
        Outcome::Done { count, .. } => affected(*count),
        // MySQL counts a database as created even if it was there.
        Outcome::Skipped {
            tag: "CREATE DATABASE",
            ..
        } => affected(1) + ", 1 warning",
        Outcome::Skipped { .. } => affected(0) + ", 1 warning",
    };
    match outcome {
        Outcome::Done {
            info: Some(info), ..
        } => format!("{text} (0.00 sec)\n{info}\n"),
        _ => format!("{text} (0.00 sec)\n"),
    }
}

fn table(call: &mut Call<'_>, result: &ResultSet, names: Option<&[&str]>) -> Result {
    let mut widths = result.widths()?;
    for (column_width, field) in widths.iter_mut().zip(&result.fields) {
        if field.is_nullable {
            *column_width = NULL.len().max(*column_width);
        }
    }
    let dashes: Vec<String> = widths.iter().map(|cells| "-".repeat(cells + 2)).collect();
    let rule = format!("+{}+", dashes.join("+"));

    if let Some(names) = names {
        let padded = names
            .iter()
            .zip(&widths)
            .map(|(name, &cells)| align_left(name, cells));
        call.print(format!("{rule}\n{}", framed(padded)));
    }
    call.print(&rule);
    for row in &result.rows {
        let padded = cells(row, NULL)
            .into_iter()
            .enumerate()
            .map(|(index, cell)| {
                if result.fields[index].is_numeric {
                    align_right(cell, widths[index])
                } else {
                    align_left(cell, widths[index])
                }
            });
        call.print(framed(padded));
    }
    call.print(rule);
    Ok(())
}

/// Returns a line of a table, such as `| 1 | plum |`.
fn framed(padded_cells: impl Iterator<Item = String>) -> String {
    padded_cells
        .map(|cell| format!("| {cell} "))
        .collect::<String>()
        + "|"
}

fn tabs(call: &mut Call<'_>, result: &ResultSet, names: Option<&[&str]>) {
    if let Some(names) = names {
        call.print(names.join("\t"));
    }
    for row in &result.rows {
        let line = cells(row, NULL).join("\t");
        call.print(line.replace('\\', "\\\\").replace('\n', "\\n"));
    }
}

fn vertical(call: &mut Call<'_>, result: &ResultSet, names: Option<&[&str]>) {
    let stars = "*".repeat(27);
    let name_widths = result.fields.iter().map(|field| width(&field.name));
    let label_width = name_widths.max().unwrap_or(0);

    for (number, row) in (1..).zip(&result.rows) {
        call.print(format!("{stars} {number}. row {stars}"));
        for (index, cell) in cells(row, NULL).into_iter().enumerate() {
            match names {
                Some(names) => call.print(format!(
                    "{}: {cell}",
                    align_right(names[index], label_width)
                )),
                None => call.print(cell),
            }
        }
    }
}
