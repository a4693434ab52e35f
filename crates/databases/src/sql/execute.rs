//! Runs statements on a data directory. A server caches nothing, so its files are all its state.

use super::catalog::{Account, Catalog, Column, Table};
use super::directory::{DataDirectory, load};
use super::statement::{IfRedundant, Statement, TableName};
use super::syntax::parse;
use super::{Error, Outcome, Result, ResultSet, show};
use crate::gap::Gap;
use crate::rows::Row;
use crate::{Release, rows};
use std::collections::BTreeMap;
use tsunagu_shell::{Errno, Files, md5};

/// What a server knows of a connection.
#[derive(Clone)]
pub(crate) struct Login {
    pub(crate) account: Account,
    pub(crate) database: Option<String>,
    pub(crate) generator: fastrand::Rng,
}

/// Statements whose changes are written together, or not at all.
pub(crate) struct Transaction<'a, 'f> {
    pub(crate) files: &'a mut Files<'f>,
    pub(crate) directory: &'a DataDirectory,
    pub(crate) release: &'a Release,
    pub(crate) login: &'a mut Login,
    pub(crate) catalog: Catalog,
    /// The catalog if it fails. Only its sequences advance.
    after_rollback: Catalog,
    /// The new rows of each file, or `None` if the file or directory is to be removed.
    changes: BTreeMap<String, Option<Vec<Row>>>,
}

/// A copy of a table, whose rows [`Transaction::store`] puts back.
pub(super) struct OpenTable {
    pub(super) database: String,
    pub(super) name: String,
    pub(super) table: Table,
    pub(super) rows: Vec<Row>,
}

impl<'a, 'f> Transaction<'a, 'f> {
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

    /// Runs and commits the statements of one request. `outcomes` gets those that have succeeded,
    /// even if a later one takes them back.
    pub(crate) fn run(mut self, text: &str, outcomes: &mut Vec<Outcome>) -> Result {
        self.spend(text.len() as u64)?;
        let statements = parse(text, self.release)?;
        let is_in_block = statements.len() > 1;
        let result = statements
            .into_iter()
            .try_for_each(|it| self.execute(it, is_in_block).map(|it| outcomes.push(it)))
            .and_then(|()| self.commit().inspect_err(|_| outcomes.clear()));
        if let Err(Error::Rejected(_)) = result {
            self.changes.clear();
            self.catalog = std::mem::take(&mut self.after_rollback);
            // A full disk must not hide the first error.
            let _ = self.commit();
        }
        result
    }

    fn commit(&mut self) -> Result {
        let catalog = (self.directory.catalog_file(), Some(self.catalog.encode()));
        let tables = self.changes.iter().rev();
        let tables = tables.map(|(path, rows)| (path.clone(), rows.as_deref().map(rows::encode)));
        let mut writes = Vec::from_iter(tables.chain([catalog]));
        // The space of a dropped table is free only afterwards.
        writes.sort_by_key(|it| it.1.is_none());
        rows::replace(self.files, &writes)
            .map_err(|error| self.write_error(error.path, error.errno))
    }

    fn write_error(&self, path: &str, errno: Errno) -> Error {
        let file = path.strip_prefix(&self.directory.file("")).unwrap_or(path);
        let table = file
            .rsplit('/')
            .next()
            .unwrap_or(file)
            .trim_end_matches(".ibd");
        match errno {
            Errno::NoSpace => Error::new(
                format!("could not extend file \"{file}\": {errno}\nHINT:  Check free disk space."),
                "1114 (HY000)",
                format!("The table '{table}' is full"),
            ),
            Errno::FileTooLarge | Errno::Interrupted => Error::TooLarge,
            _ => Error::unsupported(format!("{path}: {errno}")),
        }
    }

    pub(super) fn spend(&self, steps: u64) -> Result {
        self.files.spend(steps).map_err(|_| Error::TooLarge)
    }

    /// Runs a statement. `is_in_block` if the transaction has others.
    fn execute(&mut self, statement: Statement, is_in_block: bool) -> Result<Outcome> {
        let outside_block = |tag| {
            Err(Error::postgres(format!(
                "{tag} cannot run inside a transaction block"
            )))
        };
        // Before 5.7, MySQL stores what it can of a value that does not fit.
        let release = self.release;
        let strictly = |outcome: Result<Outcome>| match release.is_mysql_before((5, 7)) {
            true => outcome.map_err(|it| it.into_unsupported(release)),
            false => outcome,
        };
        match statement {
            Statement::CreateDatabase(..) if is_in_block => outside_block("CREATE DATABASE"),
            Statement::DropDatabase(..) if is_in_block => outside_block("DROP DATABASE"),
            Statement::CreateDatabase(name, if_redundant) => {
                self.create_database(name, if_redundant)
            }
            Statement::DropDatabase(name, if_redundant) => self.drop_database(&name, if_redundant),
            Statement::CreateTable {
                table: name,
                columns,
                if_redundant,
            } => self.create_table(&name, columns, if_redundant),
            Statement::DropTable(name, if_redundant) => self.drop_table(&name, if_redundant),
            Statement::Insert(insert) => {
                strictly(self.insert(&insert.table, &insert.columns, &insert.source))
            }
            Statement::Update(update) => {
                strictly(self.update(&update.table, &update.assignments, update.filter.as_deref()))
            }
            Statement::Delete(delete) => self.delete(&delete.table, delete.filter.as_deref()),
            Statement::Select(select) => Ok(Outcome::Rows(self.select(&select)?.into())),
            Statement::SetPassword { .. } | Statement::FlushPrivileges
                if self.login.account.grant.is_some() =>
            {
                Err(Error::unsupported("GRANT"))
            }
            Statement::SetPassword {
                user,
                host,
                password,
            } => self.set_password(&user, &host, &password),
            Statement::FlushPrivileges => Ok(Outcome::done("", 0)),
            Statement::ShowDatabases => Ok(Outcome::Rows(show::databases(
                self.directory,
                self.files,
                &self.catalog,
                &self.login.account,
            ))),
            Statement::ShowTables(database) => {
                let database = self.database(database.as_ref())?;
                let names = self.tables(&database)?.keys().map(|it| [it]);
                Ok(Outcome::Rows(ResultSet::of(
                    [&format!("Tables_in_{database}")],
                    names,
                )))
            }
            Statement::ShowDataDirectory => Ok(Outcome::Rows(match self.release.is_postgres() {
                true => ResultSet::of(["data_directory"], [[&self.directory.path]]),
                false => ResultSet::of(
                    ["Variable_name", "Value"],
                    [["datadir", &self.directory.file("")]],
                ),
            })),
            Statement::Describe(name) => Ok(Outcome::Rows(show::describe(
                &self.open(&name)?.table,
                self.release,
            ))),
        }
    }

    /// Makes a database the current one.
    pub(crate) fn enter(&mut self, name: &str) -> Result {
        if self.release.is_postgres() || !self.release.system_databases().contains(&name) {
            self.tables(name)?;
        }
        self.authorize(name)?;
        self.login.database = Some(name.into());
        Ok(())
    }

    fn authorize(&self, database: &str) -> Result {
        let account @ Account { user, host, .. } = &self.login.account;
        let message =
            || format!("Access denied for user '{user}'@'{host}' to database '{database}'");
        account
            .may_use(database)
            .then_some(())
            .ok_or_else(|| Error::mysql("1044 (42000)", message()))
    }

    /// Returns the database that is named, or else the current one.
    fn database(&self, name: Option<&String>) -> Result<String> {
        let name = name.or(self.login.database.as_ref()).cloned();
        name.ok_or_else(|| Error::mysql("1046 (3D000)", "No database selected"))
    }

    /// Returns whether a database exists. It fails for one that is not the user's to change.
    fn exists(&self, database: &str) -> Result<bool> {
        if self
            .release
            .system_databases()
            .contains(&&*database.to_lowercase())
        {
            return Err(Error::unsupported(database));
        }
        self.authorize(database)?;
        Ok(self.catalog.databases.contains_key(database))
    }

    pub(crate) fn tables(&mut self, database: &str) -> Result<&mut BTreeMap<String, Table>> {
        let path = self.directory.database(database);
        if self.exists(database)? && !self.files.is_directory(&path) {
            return Err(Gap::DamagedFile(&path).into());
        }
        self.catalog.databases.get_mut(database).ok_or_else(|| {
            Error::new(
                format!("database \"{database}\" does not exist"),
                "1049 (42000)",
                format!("Unknown database '{database}'"),
            )
        })
    }

    /// Returns the database of a table, and its name.
    fn locate(&self, TableName { qualifier, name }: &TableName) -> Result<(String, String)> {
        let (mut qualifier, name) = (qualifier.as_ref().map(|it| &it.value), name.value.clone());
        if self.release.is_postgres() {
            // Sequences and the system's tables are relations too.
            let is_special = name.starts_with("pg_") || name.ends_with("_seq");
            if qualifier.take().is_some_and(|it| it != "public") || is_special {
                return Err(Error::unsupported(name));
            }
        }
        Ok((self.database(qualifier)?, name))
    }

    pub(super) fn open(&mut self, reference: &TableName) -> Result<OpenTable> {
        let (database, name) = self.locate(reference)?;
        let Some(table) = self.tables(&database)?.get(&name).cloned() else {
            let schema = if reference.qualifier.is_some() {
                "public."
            } else {
                ""
            };
            let error = Error::new(
                format!("relation \"{schema}{name}\" does not exist"),
                "1146 (42S02)",
                format!("Table '{database}.{name}' doesn't exist"),
            );
            return Err(error.at(reference.qualifier.as_ref().unwrap_or(&reference.name).span));
        };
        let path = self.directory.table_file(&database, &name);
        let fit = |rows: &Vec<Row>| rows.iter().all(|it| it.len() == table.columns.len());
        let rows = match self.changes.get(&path) {
            Some(Some(rows)) => rows.clone(),
            _ => load(self.files, &path, |it| rows::decode(it).filter(fit))?,
        };
        self.spend(rows.len() as u64)?;
        Ok(OpenTable {
            database,
            name,
            table,
            rows,
        })
    }

    /// Raises the sequence of a table to at least `value`. No rollback takes that back.
    pub(super) fn advance_sequence(&mut self, open: &mut OpenTable, value: i64) {
        open.table.sequence = open.table.sequence.max(value);
        let after_rollback = (!open.table.is_new).then_some(&mut self.after_rollback);
        for catalog in after_rollback.into_iter().chain([&mut self.catalog]) {
            let tables = catalog.databases.get_mut(&open.database);
            if let Some(table) = tables.and_then(|it| it.get_mut(&open.name)) {
                table.sequence = open.table.sequence;
            }
        }
    }

    pub(super) fn store(
        &mut self,
        OpenTable {
            database,
            name,
            table,
            mut rows,
        }: OpenTable,
    ) {
        if let Some(index) = table.clustered_column(self.release) {
            rows.sort_by_cached_key(|row| {
                table.columns[index]
                    .value(&row[index])
                    .sort_key(self.release)
                    .ok()
            });
        }
        self.changes
            .insert(self.directory.table_file(&database, &name), Some(rows));
    }

    fn create_database(&mut self, name: String, if_redundant: IfRedundant) -> Result<Outcome> {
        const TAG: &str = "CREATE DATABASE";
        if self.exists(&name)? {
            let mysql = format!("Can't create database '{name}'; database exists");
            return skip(
                TAG,
                if_redundant,
                Error::new(
                    format!("database \"{name}\" already exists"),
                    "1007 (HY000)",
                    mysql,
                ),
            );
        }
        let path = self.directory.database(&name);
        self.files
            .create_directories(&path)
            .map_err(|it| self.write_error(&path, it))?;
        self.catalog.databases.insert(name, BTreeMap::new());
        Ok(Outcome::done(TAG, 1))
    }

    fn drop_database(&mut self, name: &str, if_redundant: IfRedundant) -> Result<Outcome> {
        const TAG: &str = "DROP DATABASE";
        if !self.exists(name)? {
            let mysql = format!("Can't drop database '{name}'; database doesn't exist");
            return skip(
                TAG,
                if_redundant,
                Error::new(
                    format!("database \"{name}\" does not exist"),
                    "1008 (HY000)",
                    mysql,
                ),
            );
        }
        if self.release.is_postgres() && self.login.database.as_deref() == Some(name) {
            return Err(Error::postgres("cannot drop the currently open database"));
        }
        self.login.database.take_if(|it| it == name);
        let tables = self.catalog.databases.remove(name).unwrap_or_default();
        let paths = tables.keys().map(|it| self.directory.table_file(name, it));
        self.changes.extend(
            paths
                .chain([self.directory.database(name)])
                .map(|it| (it, None)),
        );
        Ok(Outcome::done(TAG, tables.len()))
    }

    fn create_table(
        &mut self,
        name: &TableName,
        columns: Vec<Column>,
        if_redundant: IfRedundant,
    ) -> Result<Outcome> {
        const TAG: &str = "CREATE TABLE";
        let (database, name) = self.locate(name)?;
        if self.tables(&database)?.contains_key(&name) {
            let mysql = format!("Table '{name}' already exists");
            return skip(
                TAG,
                if_redundant,
                Error::new(
                    format!("relation \"{name}\" already exists"),
                    "1050 (42S01)",
                    mysql,
                ),
            );
        }
        self.changes.insert(
            self.directory.table_file(&database, &name),
            Some(Vec::new()),
        );
        self.tables(&database)?.insert(
            name,
            Table {
                columns,
                sequence: 0,
                is_new: true,
            },
        );
        Ok(Outcome::done(TAG, 0))
    }

    fn drop_table(&mut self, name: &TableName, if_redundant: IfRedundant) -> Result<Outcome> {
        const TAG: &str = "DROP TABLE";
        let (database, name) = self.locate(name)?;
        if !self.exists(&database)? || self.tables(&database)?.remove(&name).is_none() {
            let mysql = format!("Unknown table '{database}.{name}'");
            return skip(
                TAG,
                if_redundant,
                Error::new(
                    format!("table \"{name}\" does not exist"),
                    "1051 (42S02)",
                    mysql,
                ),
            );
        }
        self.changes
            .insert(self.directory.table_file(&database, &name), None);
        Ok(Outcome::done(TAG, 0))
    }

    fn set_password(&mut self, user: &str, host: &str, password: &str) -> Result<Outcome> {
        let mut accounts = self.catalog.accounts.iter_mut();
        let account = accounts
            .find(|it| it.user == user && it.host == host)
            .ok_or_else(|| {
                let mysql = format!("Operation ALTER USER failed for '{user}'@'{host}'");
                Error::new(
                    format!("role \"{user}\" does not exist"),
                    "1396 (HY000)",
                    mysql,
                )
            })?;
        account.password = md5(password);
        Ok(Outcome::done("ALTER ROLE", 0))
    }
}

/// Fails, unless the statement has `IF EXISTS` or `IF NOT EXISTS`.
fn skip(tag: &'static str, if_redundant: IfRedundant, error: Error) -> Result<Outcome> {
    match error {
        Error::Rejected(it) if if_redundant == IfRedundant::Skip => Ok(Outcome::Skipped {
            tag,
            notice: it.postgres,
        }),
        error => Err(error),
    }
}
