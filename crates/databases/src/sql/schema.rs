//! `CREATE` and `DROP` of databases and tables. A database is a directory, and a table is a file.
//!
//! Not modeled: PostgreSQL's refusal to drop a database that another connection uses. A server
//! does not know its connections, so the client gives a note instead.

use super::catalog::{Column, Table};
use super::statement::{IfRedundant, TableName};
use super::{Error, Outcome, Result, Transaction, fault};
use std::collections::BTreeMap;

impl Transaction<'_, '_> {
    pub(super) fn create_database(
        &mut self,
        name: String,
        if_redundant: IfRedundant,
    ) -> Result<Outcome> {
        const TAG: &str = "CREATE DATABASE";
        if self.database_exists(&name)? {
            return skip_or_fail(TAG, if_redundant, fault::database_exists(&name));
        }

        let path = self.directory.database(&name);
        self.files
            .create_directories(&path)
            .map_err(|errno| self.write_error(&path, errno))?;
        self.catalog.databases.insert(name, BTreeMap::new());
        Ok(Outcome::done(TAG, 1))
    }

    pub(super) fn drop_database(
        &mut self,
        name: &str,
        if_redundant: IfRedundant,
    ) -> Result<Outcome> {
        const TAG: &str = "DROP DATABASE";
        if !self.database_exists(name)? {
            return skip_or_fail(TAG, if_redundant, fault::no_database_to_drop(name));
        }
        if self.login.database.as_deref() == Some(name) {
            if self.release.is_postgres() {
                return Err(Error::postgres("cannot drop the currently open database"));
            }
            self.login.database = None;
        }

        let tables = self.catalog.databases.remove(name).unwrap_or_default();
        for table in tables.keys() {
            self.changes
                .insert(self.directory.table_file(name, table), None);
        }
        self.changes.insert(self.directory.database(name), None);
        Ok(Outcome::done(TAG, tables.len()))
    }

    pub(super) fn create_table(
        &mut self,
        reference: &TableName,
        columns: Vec<Column>,
        if_redundant: IfRedundant,
    ) -> Result<Outcome> {
        const TAG: &str = "CREATE TABLE";
        let (database, name) = self.locate(reference)?;
        if self.tables(&database)?.contains_key(&name) {
            return skip_or_fail(TAG, if_redundant, fault::table_exists(&name));
        }

        let path = self.directory.table_file(&database, &name);
        self.changes.insert(path, Some(Vec::new()));
        let table = Table {
            columns,
            sequence: 0,
            is_new: true,
        };
        self.tables(&database)?.insert(name, table);
        Ok(Outcome::done(TAG, 0))
    }

    pub(super) fn drop_table(
        &mut self,
        reference: &TableName,
        if_redundant: IfRedundant,
    ) -> Result<Outcome> {
        const TAG: &str = "DROP TABLE";
        let (database, name) = self.locate(reference)?;
        // If the database is missing, MySQL still reports only the table as unknown.
        if !self.database_exists(&database)? || self.tables(&database)?.remove(&name).is_none() {
            return skip_or_fail(TAG, if_redundant, fault::no_table_to_drop(&database, &name));
        }

        self.changes
            .insert(self.directory.table_file(&database, &name), None);
        Ok(Outcome::done(TAG, 0))
    }
}

/// Fails with the error, unless the statement has `IF EXISTS` or `IF NOT EXISTS`.
fn skip_or_fail(tag: &'static str, if_redundant: IfRedundant, error: Error) -> Result<Outcome> {
    match error {
        Error::Rejected(rejection) if if_redundant == IfRedundant::Skip => Ok(Outcome::Skipped {
            tag,
            notice: rejection.postgres,
        }),
        error => Err(error),
    }
}
