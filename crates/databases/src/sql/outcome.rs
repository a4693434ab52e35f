//! What a server answers to a statement that succeeds, before a client formats it.

use crate::rows::Row;
use crate::text::width;
use std::fmt::Display;
use tsunagu_shell::{Abort, Result, limits};

/// The result of a statement.
pub(crate) enum Outcome {
    /// It is a query or a listing.
    Rows(ResultSet),
    /// It has made its change.
    Done {
        /// PostgreSQL's command tag, such as `INSERT 0 2`.
        tag: String,
        /// The rows that MySQL counts as affected.
        count: usize,
        /// The line that MySQL adds, such as `Rows matched: 1  Changed: 1  Warnings: 0`.
        info: Option<String>,
    },
    /// `IF EXISTS` or `IF NOT EXISTS` has turned an error into a notice.
    Skipped {
        /// PostgreSQL's command tag, such as `DROP TABLE`.
        tag: &'static str,
        /// PostgreSQL's message for the error.
        notice: String,
    },
}

impl Outcome {
    /// Creates an [`Outcome::Done`] to which MySQL adds no line.
    pub(super) fn done(tag: impl Display, count: usize) -> Outcome {
        Outcome::Done {
            tag: tag.to_string(),
            count,
            info: None,
        }
    }

    pub(crate) fn has_dropped_database(&self) -> bool {
        matches!(self, Outcome::Done { tag, .. } if tag == "DROP DATABASE")
    }
}

/// The rows of a query, each with one cell for each field.
pub(crate) struct ResultSet {
    pub(crate) fields: Vec<Field>,
    pub(crate) rows: Vec<Row>,
}

/// A column of a [`ResultSet`].
pub(crate) struct Field {
    pub(crate) name: String,
    /// Whether the clients align its values to the right.
    pub(crate) is_numeric: bool,
    /// Whether `mysql` makes it wide enough for `NULL`.
    pub(crate) is_nullable: bool,
}

impl ResultSet {
    /// Creates a result set whose values are all text, and never `NULL`.
    pub(crate) fn of<const N: usize>(
        names: [&str; N],
        rows: impl IntoIterator<Item = [impl Display; N]>,
    ) -> ResultSet {
        let field = |name: &str| Field {
            name: name.into(),
            is_numeric: false,
            is_nullable: false,
        };
        let rows = rows
            .into_iter()
            .map(|row| row.map(|cell| Some(cell.to_string())).into());
        ResultSet {
            fields: names.map(field).into(),
            rows: rows.collect(),
        }
    }

    /// Returns the name of each field.
    pub(crate) fn names(&self) -> Vec<&str> {
        self.fields
            .iter()
            .map(|field| field.name.as_str())
            .collect()
    }

    /// Returns the width that each column needs for its name and its values, in terminal cells.
    ///
    /// # Errors
    /// Aborts if the padding would make the table too large.
    pub(crate) fn widths(&self) -> Result<Vec<usize>> {
        let widths: Vec<usize> = (0..self.fields.len())
            .map(|index| self.column_width(index))
            .collect();

        let texts = self.rows.iter().flatten().flatten();
        let line_breaks = texts.flat_map(|text| text.matches('\n')).count();
        let line_width: usize = widths.iter().sum();
        let size = line_width.saturating_mul(self.rows.len() + line_breaks);
        if size as u64 > limits::TEXT_BYTES {
            return Err(Abort::TooLarge.into());
        }
        Ok(widths)
    }

    fn column_width(&self, index: usize) -> usize {
        let cells = self.rows.iter().flat_map(|row| &row[index]);
        let texts = cells.chain([&self.fields[index].name]);
        let lines = texts.flat_map(|text| text.split('\n'));
        lines.map(width).max().unwrap_or(0)
    }
}

/// Returns `1 row` or `2 rows`.
pub(crate) fn count_rows(count: usize) -> String {
    let plural = if count == 1 { "" } else { "s" };
    format!("{count} row{plural}")
}
