//! Checks `NOT NULL`, `PRIMARY KEY` and `UNIQUE`, one row at a time as the servers do.
//!
//! Not modeled: `CHECK`, foreign keys, and deferred constraints.

use super::catalog::Table;
use super::transaction::OpenTable;
use super::value::SortKey;
use super::{Result, fault};
use crate::Release;
use crate::rows::Row;
use std::collections::BTreeSet;

/// The values in the key columns of a table. A statement builds it anew, since no index is stored.
pub(super) struct UniqueIndex<'a> {
    release: &'a Release,
    /// Each value with the index of its column.
    taken: BTreeSet<(usize, SortKey)>,
}

impl<'a> UniqueIndex<'a> {
    /// Indexes the rows of a table. It is unsupported if the equality of a key depends on the
    /// collation.
    pub(super) fn new(open: &OpenTable, release: &'a Release) -> Result<UniqueIndex<'a>> {
        let mut taken = BTreeSet::new();
        for row in &open.rows {
            taken.extend(keys(&open.table, row, release)?);
        }
        Ok(UniqueIndex { release, taken })
    }

    /// Adds the keys of a new or changed row to the index. Rejects a row that violates any
    /// constraint.
    pub(super) fn admit(&mut self, open: &OpenTable, row: &Row) -> Result {
        check_required(open, row, None)?;
        for (index, key) in keys(&open.table, row, self.release)? {
            if !self.taken.insert((index, key)) {
                let column = &open.table.columns[index];
                let cell = row[index].as_deref().unwrap_or_default();
                return Err(fault::duplicate_key(&open.name, column, cell, self.release));
            }
        }
        Ok(())
    }

    /// Frees the keys of a row that is about to change.
    pub(super) fn remove(&mut self, open: &OpenTable, row: &Row) -> Result {
        for key in keys(&open.table, row, self.release)? {
            self.taken.remove(&key);
        }
        Ok(())
    }
}

/// Rejects a row with `NULL` in a required column, other than the one at the index `except`.
pub(super) fn check_required(open: &OpenTable, row: &Row, except: Option<usize>) -> Result {
    for (index, column) in open.table.columns.iter().enumerate() {
        if column.is_required && row[index].is_none() && except != Some(index) {
            return Err(fault::null_value(&open.name, column, row));
        }
    }
    Ok(())
}

/// Returns the keys of a row with the indexes of their columns. `NULL` is no key, since it is equal
/// to nothing.
fn keys(table: &Table, row: &Row, release: &Release) -> Result<Vec<(usize, SortKey)>> {
    let mut keys = Vec::new();
    for index in table.key_columns(release) {
        if let Some(key) = table.columns[index].value(&row[index]).sort_key(release)? {
            keys.push((index, key));
        }
    }
    Ok(keys)
}
