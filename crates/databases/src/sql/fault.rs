//! The errors with which the real servers reject a statement, with the message of each server.
//!
//! Source: the messages of PostgreSQL 16 and MySQL 8.4. MariaDB gets MySQL's messages.

use super::Error;
use super::catalog::{Column, Key};
use super::statement::TableName;
use crate::Release;
use crate::rows::{Row, cells};
use tsunagu_shell::Errno;

// The `place` of a value is as MySQL names it, such as `column 'id' at row 1`.

pub(super) fn invalid_integer(text: &str, type_name: &str, place: &str) -> Error {
    let mysql = format!("Incorrect integer value: '{text}' for {place}");
    Error::postgres(format!(
        "invalid input syntax for type {type_name}: \"{text}\""
    ))
    .or_mysql("1366 (HY000)", mysql)
}

pub(super) fn out_of_range(type_name: &str, place: &str) -> Error {
    Error::postgres(format!("{type_name} out of range"))
        .or_mysql("1264 (22003)", format!("Out of range value for {place}"))
}

pub(super) fn too_long(type_name: &str, place: &str) -> Error {
    Error::postgres(format!("value too long for type {type_name}"))
        .or_mysql("1406 (22001)", format!("Data too long for {place}"))
}

/// The error for a column that does not exist. `clause` is the part of the statement as MySQL names
/// it, such as `where clause`.
pub(super) fn unknown_column(name: &str, clause: &str) -> Error {
    Error::postgres(format!("column \"{name}\" does not exist")).or_mysql(
        "1054 (42S22)",
        format!("Unknown column '{name}' in '{clause}'"),
    )
}

pub(super) fn unknown_database(name: &str) -> Error {
    Error::postgres(format!("database \"{name}\" does not exist"))
        .or_mysql("1049 (42000)", format!("Unknown database '{name}'"))
}

pub(super) fn database_exists(name: &str) -> Error {
    let mysql = format!("Can't create database '{name}'; database exists");
    Error::postgres(format!("database \"{name}\" already exists")).or_mysql("1007 (HY000)", mysql)
}

pub(super) fn no_database_to_drop(name: &str) -> Error {
    let mysql = format!("Can't drop database '{name}'; database doesn't exist");
    unknown_database(name).or_mysql("1008 (HY000)", mysql)
}

pub(super) fn unknown_table(database: &str, table: &TableName) -> Error {
    let name = &table.name.value;
    let (schema, start) = match &table.qualifier {
        Some(qualifier) => ("public.", qualifier.span),
        None => ("", table.name.span),
    };
    Error::postgres(format!("relation \"{schema}{name}\" does not exist"))
        .or_mysql(
            "1146 (42S02)",
            format!("Table '{database}.{name}' doesn't exist"),
        )
        .at(start)
}

pub(super) fn table_exists(name: &str) -> Error {
    Error::postgres(format!("relation \"{name}\" already exists"))
        .or_mysql("1050 (42S01)", format!("Table '{name}' already exists"))
}

pub(super) fn no_table_to_drop(database: &str, name: &str) -> Error {
    Error::postgres(format!("table \"{name}\" does not exist"))
        .or_mysql("1051 (42S02)", format!("Unknown table '{database}.{name}'"))
}

pub(super) fn unknown_account(user: &str, host: &str) -> Error {
    let mysql = format!("Operation ALTER USER failed for '{user}'@'{host}'");
    Error::postgres(format!("role \"{user}\" does not exist")).or_mysql("1396 (HY000)", mysql)
}

/// The error for a write to `file` on a full disk. `file` is relative to the data directory.
pub(super) fn disk_full(file: &str) -> Error {
    let errno = Errno::NoSpace;
    let file_name = file.rsplit('/').next().unwrap_or(file);
    let table = file_name.trim_end_matches(".ibd");
    let postgres =
        format!("could not extend file \"{file}\": {errno}\nHINT:  Check free disk space.");
    Error::postgres(postgres).or_mysql("1114 (HY000)", format!("The table '{table}' is full"))
}

/// The error for an `INSERT` whose number of `values` in a row differs from its number of
/// `columns`.
pub(super) fn wrong_value_count(values: usize, columns: usize) -> Error {
    let postgres = if values > columns {
        "INSERT has more expressions than target columns"
    } else {
        "INSERT has more target columns than expressions"
    };
    Error::postgres(postgres).or_mysql(
        "1136 (21S01)",
        "Column count doesn't match value count at row 1",
    )
}

pub(super) fn null_value(table: &str, column: &Column, row: &Row) -> Error {
    let name = &column.name;
    let postgres = format!(
        "null value in column \"{name}\" of relation \"{table}\" violates not-null \
         constraint\nDETAIL:  Failing row contains ({}).",
        cells(row, "null").join(", ")
    );
    Error::postgres(postgres).or_mysql("1048 (23000)", format!("Column '{name}' cannot be null"))
}

pub(super) fn duplicate_key(table: &str, column: &Column, cell: &str, release: &Release) -> Error {
    let postgres = format!(
        "duplicate key value violates unique constraint \"{}\"\n\
         DETAIL:  Key ({})=({cell}) already exists.",
        column.constraint(table),
        column.name
    );
    let key = match column.key {
        Some(Key::Primary) => "PRIMARY",
        _ => &column.name,
    };
    let mysql = if release.is_like_mysql_5() {
        format!("Duplicate entry '{cell}' for key '{key}'")
    } else {
        format!("Duplicate entry '{cell}' for key '{table}.{key}'")
    };
    Error::postgres(postgres).or_mysql("1062 (23000)", mysql)
}
