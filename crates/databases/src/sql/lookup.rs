//! Finds the database that a statement refers to, and checks that the account may use it.
//!
//! Not modeled: the contents of the system's databases, and schemas other than `public`.

use super::catalog::Table;
use super::statement::TableName;
use super::{Error, Result, Transaction, fault};
use crate::gap::Gap;
use std::collections::BTreeMap;

impl Transaction<'_, '_> {
    /// Makes a database the current one. Rejects one that is unknown, or that the account may not
    /// use.
    pub(crate) fn enter(&mut self, database: &str) -> Result {
        // A client may enter a system database of MySQL, though it can read nothing there.
        let is_mysql_system =
            !self.release.is_postgres() && self.release.system_databases().contains(&database);
        if !is_mysql_system {
            self.tables(database)?;
        }
        self.authorize(database)?;
        self.login.database = Some(database.into());
        Ok(())
    }

    /// Returns the tables of a database by name. Rejects a database that is unknown, or that the
    /// account may not use.
    pub(crate) fn tables(&mut self, database: &str) -> Result<&mut BTreeMap<String, Table>> {
        let path = self.directory.database(database);
        if self.database_exists(database)? && !self.files.is_directory(&path) {
            return Err(Gap::DamagedFile(&path).into());
        }
        let tables = self.catalog.databases.get_mut(database);
        tables.ok_or_else(|| fault::unknown_database(database))
    }

    /// Returns whether a database exists. Fails for a system database, and for one that the account
    /// may not use.
    pub(super) fn database_exists(&self, database: &str) -> Result<bool> {
        let lower = database.to_lowercase();
        if self.release.system_databases().contains(&lower.as_str()) {
            return Err(Error::unsupported(database));
        }
        self.authorize(database)?;
        Ok(self.catalog.databases.contains_key(database))
    }

    /// Returns the name of a table's database, and the name of the table. Neither has to exist.
    pub(super) fn locate(&self, table: &TableName) -> Result<(String, String)> {
        let qualifier = table.qualifier.as_ref().map(|ident| ident.value.as_str());
        let name = table.name.value.clone();
        if !self.release.is_postgres() {
            return Ok((self.database_or_current(qualifier)?, name));
        }

        // Sequences and the system's tables are relations too.
        let may_be_other_relation = name.starts_with("pg_") || name.ends_with("_seq");
        if may_be_other_relation || qualifier.is_some_and(|schema| schema != "public") {
            return Err(Error::unsupported(name));
        }
        Ok((self.database_or_current(None)?, name))
    }

    /// Returns the database `named`, or else the current one. Rejects the statement if there is
    /// neither.
    pub(super) fn database_or_current(&self, named: Option<&str>) -> Result<String> {
        match named.or(self.login.database.as_deref()) {
            Some(database) => Ok(database.into()),
            None => Err(Error::mysql("1046 (3D000)", "No database selected")),
        }
    }

    /// Rejects a database that the account may not use. PostgreSQL has only a superuser here.
    fn authorize(&self, database: &str) -> Result {
        let account = &self.login.account;
        if account.may_use(database) {
            return Ok(());
        }
        let (user, host) = (&account.user, &account.host);
        let message = format!("Access denied for user '{user}'@'{host}' to database '{database}'");
        Err(Error::mysql("1044 (42000)", message))
    }
}
