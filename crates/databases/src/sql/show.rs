//! `SHOW` and MySQL's `DESCRIBE`.
//!
//! Not modeled: variables other than the data directory, and the directories apart from
//! `lost+found` that MySQL 5 and MariaDB take for databases.

use super::catalog::ColumnDefault;
use super::directory::LOST_AND_FOUND;
use super::statement::TableName;
use super::{Result, ResultSet, Transaction};
use crate::Release;
use crate::release::{INFORMATION_SCHEMA, PERFORMANCE_SCHEMA};
use std::collections::BTreeSet;

impl Transaction<'_, '_> {
    /// Lists the databases of MySQL that the account can see.
    pub(super) fn show_databases(&self) -> ResultSet {
        let (directory, release) = (self.directory, self.release);
        let mut all: BTreeSet<&str> = self.catalog.databases.keys().map(String::as_str).collect();
        all.extend(release.system_databases());
        if self.files.is_directory(&directory.file(LOST_AND_FOUND))
            && !directory.ignores(LOST_AND_FOUND)
        {
            all.insert("#mysql50#lost+found");
        }

        let is_visible = |name: &&str| {
            *name == INFORMATION_SCHEMA
                || (*name == PERFORMANCE_SCHEMA && !release.is_like_mysql_5())
                || self.login.account.may_use(name)
        };
        let mut names: Vec<&str> = all.into_iter().filter(is_visible).collect();
        // MySQL 5 lists this one first.
        if release.is_mysql_before((8, 0)) {
            names.sort_by_key(|name| *name != INFORMATION_SCHEMA);
        }
        ResultSet::of(["Database"], names.iter().map(|name| [name]))
    }

    /// Lists the tables of a database of MySQL, by default of the current one.
    pub(super) fn show_tables(&mut self, database: Option<&str>) -> Result<ResultSet> {
        let database = self.database_or_current(database)?;
        let rows = self.tables(&database)?.keys().map(|name| [name]);
        Ok(ResultSet::of([&format!("Tables_in_{database}")], rows))
    }

    pub(super) fn show_data_directory(&self) -> ResultSet {
        if self.release.is_postgres() {
            ResultSet::of(["data_directory"], [[&self.directory.path]])
        } else {
            let row = ["datadir", &self.directory.file("")];
            ResultSet::of(["Variable_name", "Value"], [row])
        }
    }

    /// Lists the columns of a table of MySQL.
    pub(super) fn describe(&mut self, name: &TableName) -> Result<ResultSet> {
        let table = self.open(name)?.table;
        // Without a primary key, MySQL shows the key that takes its place as one.
        let primary = table.clustered_column(self.release);

        let rows = table.columns.iter().enumerate().map(|(index, column)| {
            let nullable = if column.is_required { "NO" } else { "YES" };
            let key = match column.key {
                None => "",
                Some(_) if primary == Some(index) => "PRI",
                Some(_) => "UNI",
            };
            let (default, extra) = default_and_extra(column.default.as_ref(), self.release);
            [
                &*column.name,
                &column.ty.name,
                nullable,
                key,
                default,
                extra,
            ]
        });
        let names = ["Field", "Type", "Null", "Key", "Default", "Extra"];
        Ok(ResultSet::of(names, rows))
    }
}

/// Returns the last two cells of a row of `DESCRIBE`.
fn default_and_extra<'a>(
    default: Option<&'a ColumnDefault>,
    release: &Release,
) -> (&'a str, &'static str) {
    match default {
        None => ("NULL", ""),
        Some(ColumnDefault::Sequence) => ("NULL", "auto_increment"),
        Some(ColumnDefault::Constant(text)) => (text, ""),
        Some(ColumnDefault::Now(_)) if release.is_mariadb() => ("current_timestamp()", ""),
        Some(ColumnDefault::Now(_)) if release.is_like_mysql_5() => ("CURRENT_TIMESTAMP", ""),
        Some(ColumnDefault::Now(_)) => ("CURRENT_TIMESTAMP", "DEFAULT_GENERATED"),
    }
}
