//! `INSERT`, and the IDs of `SERIAL` and `AUTO_INCREMENT` columns.
//!
//! Not modeled:
//! - `ON CONFLICT`, `RETURNING`, and `DEFAULT` as a value.
//! - The IDs that InnoDB reserves, and then skips, for the rows of a query.
//! - The IDs that a server skips after a crash, and those that MySQL 5 reuses after a restart.

use super::catalog::{Column, ColumnDefault, Table};
use super::constraint::{UniqueIndex, check_required};
use super::expression::Scope;
use super::statement::{Insert, InsertSource, Select};
use super::transaction::OpenTable;
use super::types::Class;
use super::value::Value;
use super::{Error, Outcome, Result, Transaction, fault};
use crate::gap::Gap;
use crate::rows::Row;
use sqlparser::ast::Expr;

/// The rows that a statement gives, before they are converted.
struct GivenRows {
    /// The number of values in a row, which is known even if a query returns none.
    width: usize,
    rows: Vec<Vec<Value>>,
    is_from_query: bool,
}

impl Transaction<'_, '_> {
    /// Adds rows to a table. Rejects a value that does not fit its column or a constraint.
    pub(super) fn insert(&mut self, insert: &Insert) -> Result<Outcome> {
        let mut open = self.open(&insert.table)?;
        let mut targets = self.targets(&open, &insert.columns)?;
        let given = match &insert.source {
            InsertSource::Values(rows) => self.evaluate_values(rows)?,
            InsertSource::Query(select) => self.evaluate_query(select)?,
        };

        if targets.is_empty() {
            targets = self.implicit_targets(&open.table, given.width);
        }
        if given.width != targets.len() {
            return Err(fault::wrong_value_count(given.width, targets.len()));
        }

        let rows = self.convert_rows(&open.table, &targets, &given)?;
        let generated = self.generated_column(&open.table, &targets, &rows)?;
        if generated.is_some() && given.is_from_query && !self.release.is_postgres() {
            return Err(Gap::ReservedIds.into());
        }
        self.append_rows(&mut open, rows, generated)?;
        self.store(open);

        let count = given.rows.len();
        let is_bulk = count > 1 || given.is_from_query;
        Ok(Outcome::Done {
            tag: format!("INSERT 0 {count}"),
            count,
            info: is_bulk.then(|| format!("Records: {count}  Duplicates: 0  Warnings: 0")),
        })
    }

    /// Evaluates the rows after `VALUES`. Rows of different lengths are unsupported.
    fn evaluate_values(&mut self, list: &[Vec<Expr>]) -> Result<GivenRows> {
        let width = list[0].len();
        if list.iter().any(|expressions| expressions.len() != width) {
            return Err(Error::unsupported("VALUES"));
        }

        let mut rows = Vec::new();
        for expressions in list {
            let values = expressions
                .iter()
                .map(|expression| self.evaluate(expression, Scope::new(&[], &[])));
            rows.push(values.collect::<Result<_>>()?);
        }
        Ok(GivenRows {
            width,
            rows,
            is_from_query: false,
        })
    }

    fn evaluate_query(&mut self, select: &Select) -> Result<GivenRows> {
        let result = self.select(select)?;
        let values = |row: &Row| {
            let cells = result.columns.iter().zip(row);
            cells.map(|(column, cell)| column.value(cell)).collect()
        };
        Ok(GivenRows {
            width: result.columns.len(),
            rows: result.rows.iter().map(values).collect(),
            is_from_query: true,
        })
    }

    /// Returns the indexes of the columns that a statement writes if it names none. MySQL needs a
    /// value for each, while PostgreSQL fills as many as there are values.
    fn implicit_targets(&self, table: &Table, width: usize) -> Vec<usize> {
        let count = if self.release.is_postgres() {
            width.min(table.columns.len())
        } else {
            table.columns.len()
        };
        (0..count).collect()
    }

    /// Converts all rows, before any is stored.
    ///
    /// An error is unsupported where a real server may have stored rows by then, or have failed on
    /// them: in a query, and after the first row of a list in MySQL.
    fn convert_rows(
        &self,
        table: &Table,
        targets: &[usize],
        given: &GivenRows,
    ) -> Result<Vec<Row>> {
        let mut rows = Vec::new();
        for (row_number, values) in (1..).zip(&given.rows) {
            match self.convert_row(table, targets, values, row_number) {
                Ok(row) => rows.push(row),
                Err(error)
                    if given.is_from_query || (row_number > 1 && !self.release.is_postgres()) =>
                {
                    return Err(error.into_unsupported(self.release));
                }
                Err(error) => return Err(error),
            }
        }
        Ok(rows)
    }

    /// Returns a whole row, with `values` in the columns at `targets`, and defaults in the others.
    fn convert_row(
        &self,
        table: &Table,
        targets: &[usize],
        values: &[Value],
        row_number: usize,
    ) -> Result<Row> {
        let mut row = Row::new();
        for (index, column) in table.columns.iter().enumerate() {
            let value = match targets.iter().position(|&target| target == index) {
                Some(position) => &values[position],
                None => &self.default_value(column)?,
            };
            row.push(self.cell(column, value, row_number)?);
        }
        Ok(row)
    }

    /// Returns the value of a column that is left out. An ID is `NULL` until it is generated.
    fn default_value(&self, column: &Column) -> Result<Value> {
        match &column.default {
            Some(ColumnDefault::Constant(text)) => Ok(Value::new(Class::Unknown, text)),
            Some(ColumnDefault::Now(_)) => Ok(self.current_timestamp()),
            None if column.is_required && !self.release.is_postgres() => {
                let message = format!("Field '{}' doesn't have a default value", column.name);
                Err(Error::mysql("1364 (HY000)", message))
            }
            Some(ColumnDefault::Sequence) | None => Ok(column.value(&None)),
        }
    }

    /// Returns the index of the column with a sequence, if that has to supply the IDs of the new
    /// rows. It is unsupported if only some of them need one.
    fn generated_column(
        &self,
        table: &Table,
        targets: &[usize],
        rows: &[Row],
    ) -> Result<Option<usize>> {
        let Some(index) = table.sequence_column() else {
            return Ok(None);
        };
        if !targets.contains(&index) {
            return Ok(Some(index));
        }
        if self.release.is_postgres() {
            return Ok(None);
        }

        // In MySQL, `NULL` and 0 ask for an ID too.
        let asks_for_id = |row: &Row| matches!(row[index].as_deref(), None | Some("0"));
        if !rows.iter().any(asks_for_id) {
            Ok(None)
        } else if rows.iter().all(asks_for_id) {
            Ok(Some(index))
        } else {
            Err(Gap::MixedIds.into())
        }
    }

    /// Gives each row its ID in the `generated` column, checks it, and adds it to the table. The
    /// IDs stay used if a row is rejected.
    fn append_rows(
        &mut self,
        open: &mut OpenTable,
        rows: Vec<Row>,
        generated: Option<usize>,
    ) -> Result {
        let mut unique = UniqueIndex::new(open, self.release)?;
        let (last_id, row_count) = (open.table.sequence, rows.len() as i64);
        for (row_number, mut row) in (1..).zip(rows) {
            // MySQL rejects a `NULL` before it uses up an ID, and PostgreSQL afterward.
            if !self.release.is_postgres() {
                check_required(open, &row, generated)?;
            }

            if let Some(index) = generated {
                row[index] = self.id_cell(&open.table.columns[index], last_id, row_number)?;
                // InnoDB reserves the IDs of all rows at once.
                let reserved = if self.release.is_postgres() {
                    row_number
                } else {
                    row_count
                };
                self.advance_sequence(open, last_id.saturating_add(reserved));
            }

            unique.admit(open, &row)?;
            self.advance_auto_increment(open, &row);
            open.rows.push(row);
        }
        Ok(())
    }

    /// Returns the ID `offset` after `last_id`. One beyond the column's type is unsupported.
    fn id_cell(&self, column: &Column, last_id: i64, offset: i64) -> Result<Option<String>> {
        let exhausted = || Error::unsupported("MAXVALUE");
        let id = last_id.checked_add(offset).ok_or_else(exhausted)?;
        self.cell(column, &Value::new(Class::Integer, id), 1)
            .map_err(|_| exhausted())
    }
}
