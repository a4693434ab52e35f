//! `UPDATE` and `DELETE`, and the steps that they share with [`INSERT`](super::insert).
//!
//! Not modeled: the space that old versions of rows take until PostgreSQL vacuums them.

use super::catalog::Column;
use super::constraint::UniqueIndex;
use super::expression::Scope;
use super::statement::{Delete, Update};
use super::transaction::OpenTable;
use super::value::Value;
use super::{Error, Outcome, Result, Transaction};
use crate::rows::Row;
use sqlparser::ast::{Expr, Ident};
use tsunagu_shell::limits;

/// The index of a column, and the expression that an `UPDATE` assigns to it.
type Change<'s> = (usize, &'s Expr);

impl Transaction<'_, '_> {
    /// Changes the rows that match. Rejects a value that does not fit its column or a constraint.
    pub(super) fn update(&mut self, update: &Update) -> Result<Outcome> {
        let mut open = self.open(&update.table)?;
        let matches = self.matches(update.filter.as_deref(), &open.table.columns, &open.rows)?;
        let changes = self.check_assignments(update, &open)?;
        let mut unique = UniqueIndex::new(&open, self.release)?;

        let (mut matched, mut changed) = (0, 0);
        let mut moved = Vec::new();
        for (old, is_match) in std::mem::take(&mut open.rows).into_iter().zip(matches) {
            if !is_match {
                open.rows.push(old);
                continue;
            }
            matched += 1;
            let new = self.assign(&changes, &open.table.columns, &old, matched)?;
            unique.remove(&open, &old)?;
            unique.admit(&open, &new)?;
            if !self.release.is_mysql_before((8, 0)) {
                self.advance_auto_increment(&mut open, &new);
            }
            changed += usize::from(new != old);

            // PostgreSQL writes the new version of a row after the others.
            if self.release.is_postgres() {
                moved.push(new);
            } else {
                open.rows.push(new);
            }
        }
        open.rows.extend(moved);
        self.store(open);

        Ok(Outcome::Done {
            tag: format!("UPDATE {matched}"),
            count: changed,
            info: Some(format!(
                "Rows matched: {matched}  Changed: {changed}  Warnings: 0"
            )),
        })
    }

    pub(super) fn delete(&mut self, delete: &Delete) -> Result<Outcome> {
        let mut open = self.open(&delete.table)?;
        let matches = self.matches(delete.filter.as_deref(), &open.table.columns, &open.rows)?;

        let count = matches.iter().filter(|&&is_match| is_match).count();
        let mut matches = matches.into_iter();
        open.rows.retain(|_| matches.next() == Some(false));
        self.store(open);
        Ok(Outcome::done(format!("DELETE {count}"), count))
    }

    /// Returns the indexes of the columns that a statement writes. Rejects an unknown one. One that
    /// is named twice is unsupported.
    pub(super) fn targets<'n>(
        &self,
        open: &OpenTable,
        names: impl IntoIterator<Item = &'n Ident>,
    ) -> Result<Vec<usize>> {
        let mut targets = Vec::new();
        for name in names {
            let index = match self.column_index(&open.table.columns, name, "field list") {
                Ok(index) => index,
                Err(_) if self.release.is_postgres() => {
                    let (column, table) = (&name.value, &open.name);
                    let message =
                        format!("column \"{column}\" of relation \"{table}\" does not exist");
                    return Err(Error::postgres(message).at(name.span));
                }
                Err(error) => return Err(error),
            };
            if targets.contains(&index) {
                return Err(Error::unsupported(&name.value));
            }
            targets.push(index);
        }
        Ok(targets)
    }

    /// Converts a value for a column. MySQL's errors name the `row_number`, which counts from 1.
    pub(super) fn cell(
        &self,
        column: &Column,
        value: &Value,
        row_number: usize,
    ) -> Result<Option<String>> {
        let place = format!("column '{}' at row {row_number}", column.name);
        let cell = column.ty.convert(value, &place, self.release)?;
        let bytes = cell.as_ref().map_or(0, String::len);
        self.spend(1 + bytes as u64 / limits::BYTES_PER_STEP)?;
        Ok(cell)
    }

    /// In MySQL, raises the table's `AUTO_INCREMENT` counter to the ID in `row`. Does nothing in
    /// PostgreSQL, whose sequences ignore explicit IDs.
    pub(super) fn advance_auto_increment(&mut self, open: &mut OpenTable, row: &Row) {
        if !self.release.is_postgres()
            && let Some(index) = open.table.sequence_column()
            && let Some(cell) = &row[index]
            && let Ok(id) = cell.parse()
        {
            self.advance_sequence(open, id);
        }
    }

    /// Returns the assignments of an `UPDATE`, and finds the errors that need no matching row.
    fn check_assignments<'s>(
        &mut self,
        update: &'s Update,
        open: &OpenTable,
    ) -> Result<Vec<Change<'s>>> {
        let columns = &open.table.columns;
        let names = update
            .assignments
            .iter()
            .map(|assignment| &assignment.column);
        let targets = self.targets(open, names)?;

        let mut changes = Vec::new();
        for (index, assignment) in targets.into_iter().zip(&update.assignments) {
            let value = self.evaluate(&assignment.expression, Scope::of_nulls(columns))?;
            // PostgreSQL converts a constant even if no row matches.
            if self.release.is_postgres() {
                self.cell(&columns[index], &value, 1)?;
            }
            changes.push((index, &assignment.expression));
        }
        Ok(changes)
    }

    /// Returns the new version of a row.
    fn assign(
        &mut self,
        changes: &[Change<'_>],
        columns: &[Column],
        old: &Row,
        row_number: usize,
    ) -> Result<Row> {
        let mut new = old.clone();
        for &(index, expression) in changes {
            // In MySQL, an assignment sees those before it.
            let seen = if self.release.is_postgres() {
                old
            } else {
                &new
            };
            let value = self.evaluate(expression, Scope::new(columns, seen))?;
            new[index] = self.cell(&columns[index], &value, row_number)?;
        }
        Ok(new)
    }
}
