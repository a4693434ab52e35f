//! Runs a request on a data directory. A server caches nothing, so its files are all its state.
//!
//! A request reads the catalog and the tables that it needs, changes its copies, and writes them
//! back if all of its statements succeed. Whatever happens to the disk therefore shows at once.
//!
//! Not modeled: concurrent transactions, locks, and recovery from a write-ahead log.

use super::catalog::{Account, Catalog, Table};
use super::directory::{DataDirectory, load};
use super::statement::{Statement, TableName};
use super::syntax::parse;
use super::{Error, Outcome, Result, fault};
use crate::Release;
use crate::rows::{self, Row};
use std::collections::BTreeMap;
use tsunagu_shell::{Errno, Files};

/// What a server knows of a connection.
#[derive(Clone)]
pub(crate) struct Login {
    pub(crate) account: Account,
    /// The current database. Only a connection to MySQL can be without one.
    pub(crate) database: Option<String>,
    /// The source of `random()` and `rand()`.
    pub(crate) generator: fastrand::Rng,
}

/// Statements whose changes are written together, or not at all.
pub(crate) struct Transaction<'a, 'f> {
    pub(super) files: &'a mut Files<'f>,
    pub(super) directory: &'a DataDirectory,
    pub(super) release: &'a Release,
    pub(crate) login: &'a mut Login,
    /// The catalog with the changes so far.
    pub(crate) catalog: Catalog,
    /// The catalog if it fails. Only its sequences advance.
    after_rollback: Catalog,
    /// The new rows of each file, or `None` if the file or directory is to be removed.
    pub(super) changes: BTreeMap<String, Option<Vec<Row>>>,
}

/// A copy of a table, whose rows [`Transaction::store`] puts back.
pub(super) struct OpenTable {
    pub(super) database: String,
    pub(super) name: String,
    pub(super) table: Table,
    pub(super) rows: Vec<Row>,
}

impl<'a, 'f> Transaction<'a, 'f> {
    /// Reads the catalog, and fails if that is damaged.
    pub(crate) fn begin(
        directory: &'a DataDirectory,
        login: &'a mut Login,
        files: &'a mut Files<'f>,
    ) -> Result<Self> {
        let catalog = directory.catalog(files)?;
        Ok(Transaction {
            after_rollback: catalog.clone(),
            catalog,
            files,
            directory,
            release: &directory.release,
            login,
            changes: BTreeMap::new(),
        })
    }

    /// Runs and commits the statements of one request. `outcomes` gets the outcome of each
    /// statement that succeeds, even if a later error rolls it back. It stays empty if the commit
    /// fails.
    pub(crate) fn run(mut self, text: &str, outcomes: &mut Vec<Outcome>) -> Result {
        self.spend(text.len() as u64)?;
        let statements = parse(text, self.release)?;

        let result = self
            .execute_all(statements, outcomes)
            .and_then(|()| self.commit().inspect_err(|_| outcomes.clear()));
        if let Err(Error::Rejected(_)) = result {
            self.roll_back();
        }
        result
    }

    /// Counts work against the limit of the simulation, and fails beyond it.
    pub(super) fn spend(&self, steps: u64) -> Result {
        self.files.spend(steps).map_err(|_| Error::TooLarge)
    }

    /// Reads a table with the changes so far. Rejects an unknown one.
    pub(super) fn open(&mut self, reference: &TableName) -> Result<OpenTable> {
        let (database, name) = self.locate(reference)?;
        let Some(table) = self.tables(&database)?.get(&name).cloned() else {
            return Err(fault::unknown_table(&database, reference));
        };

        let path = self.directory.table_file(&database, &name);
        let rows = match self.changes.get(&path) {
            Some(Some(rows)) => rows.clone(),
            _ => load(self.files, &path, |text| decode_table(text, &table))?,
        };
        self.spend(rows.len() as u64)?;
        Ok(OpenTable {
            database,
            name,
            table,
            rows,
        })
    }

    /// Keeps the rows of a table for the commit, in the order in which the server would have them.
    pub(super) fn store(&mut self, mut open: OpenTable) {
        if let Some(index) = open.table.clustered_column(self.release) {
            let column = &open.table.columns[index];
            open.rows
                .sort_by_cached_key(|row| column.value(&row[index]).sort_key(self.release).ok());
        }
        let path = self.directory.table_file(&open.database, &open.name);
        self.changes.insert(path, Some(open.rows));
    }

    /// Raises the sequence of a table to at least `id`. A rollback does not undo this.
    pub(super) fn advance_sequence(&mut self, open: &mut OpenTable, id: i64) {
        open.table.sequence = open.table.sequence.max(id);
        let copy_to = |catalog: &mut Catalog| {
            if let Some(tables) = catalog.databases.get_mut(&open.database)
                && let Some(table) = tables.get_mut(&open.name)
            {
                table.sequence = open.table.sequence;
            }
        };

        copy_to(&mut self.catalog);
        // After a rollback, the name of a new table may belong to one that was dropped.
        if !open.table.is_new {
            copy_to(&mut self.after_rollback);
        }
    }

    /// Returns the error for a path that cannot be written. Only a full disk gives the error of a
    /// real server. Any other `errno` stops the simulation.
    pub(super) fn write_error(&self, path: &str, errno: Errno) -> Error {
        match errno {
            Errno::NoSpace => {
                fault::disk_full(path.strip_prefix(&self.directory.file("")).unwrap_or(path))
            }
            Errno::FileTooLarge | Errno::Interrupted => Error::TooLarge,
            _ => Error::unsupported(format!("{path}: {errno}")),
        }
    }

    /// Runs statements up to the first that fails.
    fn execute_all(&mut self, statements: Vec<Statement>, outcomes: &mut Vec<Outcome>) -> Result {
        let has_several = statements.len() > 1;
        for statement in statements {
            if has_several {
                check_allowed_in_block(&statement)?;
            }
            outcomes.push(self.execute(statement)?);
        }
        Ok(())
    }

    /// Writes the changed tables and the catalog, completely or not at all.
    fn commit(&mut self) -> Result {
        let mut writes = Vec::new();
        // In reverse order, the tables of a dropped database come before its directory.
        for (path, rows) in self.changes.iter().rev() {
            writes.push((path.clone(), rows.as_deref().map(rows::encode)));
        }
        writes.push((self.directory.catalog_file(), Some(self.catalog.encode())));
        // The space of a dropped table is free only afterward, so removals come last.
        writes.sort_by_key(|(_, text)| text.is_none());

        rows::replace(self.files, &writes)
            .map_err(|error| self.write_error(error.path, error.errno))
    }

    /// Discards the changes, and writes only the sequences that have advanced.
    fn roll_back(mut self) {
        self.changes.clear();
        self.catalog = std::mem::take(&mut self.after_rollback);
        // A full disk must not hide the first error.
        let _ = self.commit();
    }
}

/// Rejects a statement that PostgreSQL runs only as a request of its own.
fn check_allowed_in_block(statement: &Statement) -> Result {
    let tag = match statement {
        Statement::CreateDatabase(..) => "CREATE DATABASE",
        Statement::DropDatabase(..) => "DROP DATABASE",
        _ => return Ok(()),
    };
    Err(Error::postgres(format!(
        "{tag} cannot run inside a transaction block"
    )))
}

/// Returns the rows in the text of a table's file, or `None` if they do not fit its columns.
fn decode_table(text: &str, table: &Table) -> Option<Vec<Row>> {
    let rows = rows::decode(text)?;
    let fits = rows.iter().all(|row| row.len() == table.columns.len());
    fits.then_some(rows)
}
