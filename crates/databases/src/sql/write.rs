//! `INSERT`, `UPDATE` and `DELETE`.

use super::catalog::{Column, ColumnDefault, Key, Table};
use super::expression::Scope;
use super::select::Relation;
use super::statement::{Assignment, InsertSource, TableName};
use super::transaction::{OpenTable, Transaction};
use super::types::Class;
use super::value::{SortKey, Value};
use super::{Error, Outcome, Result};
use crate::gap::Gap;
use crate::rows::Row;
use sqlparser::ast::{Expr, Ident};
use std::collections::BTreeSet;

/// The values that are taken, each with the index of its column.
type Keys = BTreeSet<(usize, SortKey)>;

impl Transaction<'_, '_> {
    pub(super) fn insert(
        &mut self,
        name: &TableName,
        names: &[Ident],
        source: &InsertSource,
    ) -> Result<Outcome> {
        let mut open = self.open(name)?;
        let columns = open.table.columns.clone();
        let mut targets = self.targets(&open, names)?;
        let (width, given) = self.source(source)?;
        if names.is_empty() {
            let count = if self.release.is_postgres() {
                width.min(columns.len())
            } else {
                columns.len()
            };
            targets.extend(0..count);
        }
        if width != targets.len() {
            let postgres = match width > targets.len() {
                true => "INSERT has more expressions than target columns",
                false => "INSERT has more target columns than expressions",
            };
            return Err(Error::new(
                postgres,
                "1136 (21S01)",
                "Column count doesn't match value count at row 1",
            ));
        }
        let mut rows = Vec::new();
        for (number, values) in (1..).zip(&given) {
            let cells = columns.iter().enumerate().map(|(index, column)| {
                let value = targets
                    .iter()
                    .position(|it| *it == index)
                    .map(|it| values[it].clone());
                self.convert(
                    column,
                    &value.map_or_else(|| self.default(column), Ok)?,
                    number,
                )
            });
            rows.push(cells.collect::<Result<Row>>());
        }
        let is_query = matches!(source, InsertSource::Query(_));
        // Only MySQL converts a list one row at a time. How a query fails depends on its plan.
        if (is_query || self.release.is_postgres())
            && let Some(Err(error)) = rows.extract_if(.., |it| it.is_err()).next()
        {
            return Err(if is_query {
                error.into_unsupported(self.release)
            } else {
                error
            });
        }
        let generated = self.generated_column(&columns, &targets, &rows)?;
        let (mut keys, start) = (self.all_keys(&open)?, open.table.sequence);
        for (number, row) in (1_u32..).zip(rows) {
            let mut row = row?;
            if !self.release.is_postgres() {
                check_required(&open, &row, generated)?;
            }
            if let Some(index) = generated {
                // InnoDB reserves a value for each row of a list, and 1, 2, 4, … for a query.
                let reserved = match (self.release.is_postgres(), is_query) {
                    (true, _) => number.into(),
                    (false, false) => given.len() as i64,
                    (false, true) => (2 << number.ilog2()) - 1,
                };
                let id = start
                    .checked_add(number.into())
                    .map(|it| Value::new(Class::Integer, it));
                let id = id.and_then(|it| self.convert(&columns[index], &it, 1).ok());
                row[index] = id.ok_or_else(|| Error::unsupported("MAXVALUE"))?;
                self.advance_sequence(&mut open, start.saturating_add(reserved));
            }
            self.admit(&open, &row, &mut keys)?;
            self.count_on_from(&mut open, &row);
            open.rows.push(row);
        }
        self.store(open);
        let count = given.len();
        let is_bulk = count > 1 || is_query;
        let info = is_bulk.then(|| format!("Records: {count}  Duplicates: 0  Warnings: 0"));
        Ok(Outcome::Done {
            tag: format!("INSERT 0 {count}"),
            count,
            info,
        })
    }

    /// Returns the column with a sequence, if that has to supply the values of some new rows.
    fn generated_column(
        &self,
        columns: &[Column],
        targets: &[usize],
        rows: &[Result<Row>],
    ) -> Result<Option<usize>> {
        let sequence = columns.iter().position(Column::has_sequence);
        let Some(index) = sequence.filter(|it| targets.contains(it)) else {
            return Ok(sequence);
        };
        // In MySQL, `NULL` and 0 ask for one too.
        let asks = |row: &&Row| {
            !self.release.is_postgres() && matches!(row[index].as_deref(), None | Some("0"))
        };
        let (asking, others): (Vec<_>, Vec<_>) = rows.iter().flatten().partition(asks);
        match (asking.is_empty(), others.is_empty()) {
            (true, _) => Ok(None),
            (_, true) => Ok(sequence),
            _ => Err(Gap::MixedIds.into()),
        }
    }

    pub(super) fn update(
        &mut self,
        name: &TableName,
        assignments: &[Assignment],
        filter: Option<&Expr>,
    ) -> Result<Outcome> {
        let mut open = self.open(name)?;
        let columns = open.table.columns.clone();
        let matches = self.matches(filter, &columns, &open.rows)?;
        let targets = self.targets(&open, assignments.iter().map(|it| &it.column))?;
        for (&index, Assignment { expression, .. }) in targets.iter().zip(assignments) {
            let value = self.evaluate(expression, Scope::new(&columns, &[]))?;
            // PostgreSQL converts a constant even if no row matches.
            if self.release.is_postgres() {
                self.convert(&columns[index], &value, 1)?;
            }
        }
        let mut keys = self.all_keys(&open)?;
        let (mut moved, mut matched, mut count) = (Vec::new(), 0, 0);
        for (old, is_match) in std::mem::take(&mut open.rows).into_iter().zip(matches) {
            let mut row = old.clone();
            if is_match {
                matched += 1;
                for (&index, Assignment { expression, .. }) in targets.iter().zip(assignments) {
                    // In MySQL, an assignment sees those before it.
                    let seen = if self.release.is_postgres() {
                        &old
                    } else {
                        &row
                    };
                    let value = self.evaluate(expression, Scope::new(&columns, seen))?;
                    row[index] = self.convert(&columns[index], &value, matched)?;
                }
                for key in self.keys(&open.table, &old)? {
                    keys.remove(&key);
                }
                self.admit(&open, &row, &mut keys)?;
                if !self.release.is_mysql_before((8, 0)) {
                    self.count_on_from(&mut open, &row);
                }
                count += usize::from(row != old);
            }
            // PostgreSQL writes the new version of a row after the others.
            if is_match && self.release.is_postgres() {
                moved.push(row)
            } else {
                open.rows.push(row)
            }
        }
        open.rows.extend(moved);
        self.store(open);
        let info = Some(format!(
            "Rows matched: {matched}  Changed: {count}  Warnings: 0"
        ));
        Ok(Outcome::Done {
            tag: format!("UPDATE {matched}"),
            count,
            info,
        })
    }

    pub(super) fn delete(&mut self, name: &TableName, filter: Option<&Expr>) -> Result<Outcome> {
        let mut open = self.open(name)?;
        let mut matches = self
            .matches(filter, &open.table.columns, &open.rows)?
            .into_iter();
        let count = open
            .rows
            .extract_if(.., |_| matches.next() == Some(true))
            .count();
        self.store(open);
        Ok(Outcome::done(format!("DELETE {count}"), count))
    }

    /// Returns the indexes of the columns that a statement writes.
    fn targets<'n>(
        &self,
        open: &OpenTable,
        names: impl IntoIterator<Item = &'n Ident>,
    ) -> Result<Vec<usize>> {
        let mut targets = Vec::new();
        for name in names {
            match self.column_index(&open.table.columns, name, "field list") {
                Ok(index) if targets.contains(&index) => {
                    return Err(Error::unsupported(&name.value));
                }
                Err(_) if self.release.is_postgres() => {
                    let message = format!(
                        "column \"{}\" of relation \"{}\" does not exist",
                        name.value, open.name
                    );
                    return Err(Error::postgres(message).at(name.span));
                }
                index => targets.push(index?),
            }
        }
        Ok(targets)
    }

    /// Returns the number of columns, and the rows.
    fn source(&mut self, source: &InsertSource) -> Result<(usize, Vec<Vec<Value>>)> {
        match source {
            InsertSource::Query(select) => {
                let Relation { columns, rows } = self.select(select)?;
                let typed = |row: &Row| {
                    columns
                        .iter()
                        .zip(row)
                        .map(|(column, it)| column.value(it))
                        .collect()
                };
                Ok((columns.len(), rows.iter().map(typed).collect()))
            }
            InsertSource::Values(rows) if rows.iter().any(|it| it.len() != rows[0].len()) => {
                Err(Error::unsupported("VALUES"))
            }
            InsertSource::Values(rows) => {
                let values = rows.iter().map(|row| {
                    row.iter()
                        .map(|it| self.evaluate(it, Scope::new(&[], &[])))
                        .collect()
                });
                Ok((rows[0].len(), values.collect::<Result<_>>()?))
            }
        }
    }

    fn default(&self, column: &Column) -> Result<Value> {
        Ok(match &column.default {
            Some(ColumnDefault::Constant(text)) => Value::new(Class::Unknown, text),
            Some(ColumnDefault::Now(_)) => self.current_timestamp(),
            None if column.is_required && !self.release.is_postgres() => {
                return Err(Error::mysql(
                    "1364 (HY000)",
                    format!("Field '{}' doesn't have a default value", column.name),
                ));
            }
            _ => column.value(&None),
        })
    }

    fn convert(&self, column: &Column, value: &Value, row: usize) -> Result<Option<String>> {
        let place = format!("column '{}' at row {row}", column.name);
        let cell = column.ty.convert(value, &place, self.release)?;
        self.spend(
            1 + cell.as_ref().map_or(0, String::len) as u64 / tsunagu_shell::limits::BYTES_PER_STEP,
        )?;
        Ok(cell)
    }

    fn keys(&self, table: &Table, row: &Row) -> Result<Vec<(usize, SortKey)>> {
        let mut keys = Vec::new();
        let columns = &table.columns;
        for index in table.key_columns(self.release) {
            keys.extend(
                columns[index]
                    .value(&row[index])
                    .sort_key(self.release)?
                    .map(|it| (index, it)),
            );
        }
        Ok(keys)
    }

    fn all_keys(&self, open: &OpenTable) -> Result<Keys> {
        let mut keys = Keys::new();
        for row in &open.rows {
            keys.extend(self.keys(&open.table, row)?);
        }
        Ok(keys)
    }

    /// Checks the constraints of a new or changed row, and takes its keys.
    fn admit(&self, open: &OpenTable, row: &Row, keys: &mut Keys) -> Result {
        check_required(open, row, None)?;
        let (columns, table) = (&open.table.columns, &open.name);
        for (index, key) in self.keys(&open.table, row)? {
            if !keys.insert((index, key)) {
                return Err(self.duplicate(
                    table,
                    &columns[index],
                    row[index].as_deref().unwrap_or_default(),
                ));
            }
        }
        Ok(())
    }

    /// Lets MySQL go on counting after the ID in a row.
    fn count_on_from(&mut self, open: &mut OpenTable, row: &Row) {
        let index = open.table.sequence_column();
        if let Some(id) = index.and_then(|it| row[it].as_ref()?.parse().ok())
            && !self.release.is_postgres()
        {
            self.advance_sequence(open, id);
        }
    }

    fn duplicate(&self, table: &str, column: &Column, value: &str) -> Error {
        let postgres = format!(
            "duplicate key value violates unique constraint \"{}\"\n\
             DETAIL:  Key ({})=({value}) already exists.",
            column.constraint(table),
            column.name
        );
        let key = if column.key == Some(Key::Primary) {
            "PRIMARY"
        } else {
            &column.name
        };
        let key = if self.release.is_like_mysql_5() {
            key
        } else {
            &format!("{table}.{key}")
        };
        Error::new(
            postgres,
            "1062 (23000)",
            format!("Duplicate entry '{value}' for key '{key}'"),
        )
    }
}

/// Fails if a row has `NULL` in a required column, other than one whose value is yet to be generated.
fn check_required(open: &OpenTable, row: &Row, generated: Option<usize>) -> Result {
    let mut columns = open.table.columns.iter().enumerate();
    let Some((_, Column { name, .. })) = columns
        .find(|&(index, it)| it.is_required && row[index].is_none() && generated != Some(index))
    else {
        return Ok(());
    };
    let (table, row) = (&open.name, crate::rows::cells(row, "null").join(", "));
    let postgres = format!(
        "null value in column \"{name}\" of relation \"{table}\" violates not-null \
         constraint\nDETAIL:  Failing row contains ({row})."
    );
    Err(Error::new(
        postgres,
        "1048 (23000)",
        format!("Column '{name}' cannot be null"),
    ))
}
