//! MySQL's `SHOW DATABASES` and `DESCRIBE`.

use super::ResultSet;
use super::catalog::{Account, Catalog, ColumnDefault, Table};
use super::directory::{DataDirectory, LOST_AND_FOUND};
use crate::Release;
use crate::release::{INFORMATION_SCHEMA, PERFORMANCE_SCHEMA};
use std::collections::BTreeSet;
use tsunagu_shell::Files;

pub(super) fn databases(
    directory: &DataDirectory,
    files: &Files<'_>,
    catalog: &Catalog,
    account: &Account,
) -> ResultSet {
    let release = &directory.release;
    let mut names = BTreeSet::from_iter(catalog.databases.keys().map(String::as_str));
    names.extend(release.system_databases());
    let lists_lost_and_found =
        files.is_directory(&directory.file(LOST_AND_FOUND)) && !directory.ignores(LOST_AND_FOUND);
    names.extend(lists_lost_and_found.then_some("#mysql50#lost+found"));
    let is_public = |name| {
        name == INFORMATION_SCHEMA || (name == PERFORMANCE_SCHEMA && !release.is_like_mysql_5())
    };
    let mut names = Vec::from_iter(
        names
            .into_iter()
            .filter(|it| is_public(*it) || account.may_use(it)),
    );
    names.sort_by_key(|it| *it != INFORMATION_SCHEMA && release.is_mysql_before((8, 0)));
    ResultSet::of(["Database"], names.iter().map(|it| [it]))
}

pub(super) fn describe(table: &Table, release: &Release) -> ResultSet {
    let primary = table.clustered_column(release);
    let rows = table.columns.iter().enumerate().map(|(index, column)| {
        let key = match column.key {
            None => "",
            Some(_) if primary == Some(index) => "PRI",
            Some(_) => "UNI",
        };
        let (default, extra) = match &column.default {
            None => ("NULL", ""),
            Some(ColumnDefault::Sequence) => ("NULL", "auto_increment"),
            Some(ColumnDefault::Constant(text)) => (&**text, ""),
            Some(ColumnDefault::Now(_)) if release.is_mariadb() => ("current_timestamp()", ""),
            Some(ColumnDefault::Now(_)) if release.is_like_mysql_5() => ("CURRENT_TIMESTAMP", ""),
            Some(ColumnDefault::Now(_)) => ("CURRENT_TIMESTAMP", "DEFAULT_GENERATED"),
        };
        [
            &*column.name,
            &column.ty.name,
            if column.is_required { "NO" } else { "YES" },
            key,
            default,
            extra,
        ]
    });
    ResultSet::of(["Field", "Type", "Null", "Key", "Default", "Extra"], rows)
}
