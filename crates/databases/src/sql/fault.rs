//! The errors with which the real servers reject a statement, in the words of each.
//!
//! Source: the messages of PostgreSQL 16 and MySQL 8.4. MariaDB gets the words of MySQL.

use super::Error;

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

/// `clause` is the part of the statement as MySQL names it, such as `where clause`.
pub(super) fn unknown_column(name: &str, clause: &str) -> Error {
    Error::postgres(format!("column \"{name}\" does not exist")).or_mysql(
        "1054 (42S22)",
        format!("Unknown column '{name}' in '{clause}'"),
    )
}
