//! The accounts, databases and tables of a SQL server, which real ones keep in system tables.
//!
//! The catalog is stored as JSON, so the names of its fields and variants show in a file.
//!
//! Not modeled: privileges other than one database for an account, and keys of several columns.

use super::types::{Class, Type};
use super::value::Value;
use crate::Release;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use tsunagu_shell::md5;

/// Everything that a server stores, apart from rows.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Catalog {
    /// The [release series](Release::series), such as `16`, of the server that created the catalog.
    pub(crate) series: String,
    /// The first is the superuser.
    pub(crate) accounts: Vec<Account>,
    /// The tables of each database, by name.
    pub(crate) databases: BTreeMap<String, BTreeMap<String, Table>>,
}

impl Catalog {
    /// Returns the text of its file. The text is padded, so that a change of a few digits still
    /// fits on a full disk.
    pub(crate) fn encode(&self) -> String {
        const PAGE_BYTES: usize = 512;
        let text = serde_json::to_string(self).unwrap_or_default();
        let padding = PAGE_BYTES - 1 - text.len() % PAGE_BYTES;
        format!("{text}{:padding$}\n", "")
    }

    pub(super) fn decode(text: &str) -> Option<Catalog> {
        serde_json::from_str(text).ok()
    }
}

/// A role of PostgreSQL, or an account of MySQL.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Account {
    pub(crate) user: String,
    /// In MySQL, `localhost` or `%`. In PostgreSQL, it is empty.
    pub(crate) host: String,
    /// The MD5 of its password.
    pub(crate) password: String,
    /// The only database that it may use, unless it is a superuser.
    pub(crate) grant: Option<String>,
}

impl Account {
    pub(crate) fn superuser(user: &str, host: &str, password: &str) -> Account {
        Account {
            user: user.into(),
            host: host.into(),
            password: md5(password),
            grant: None,
        }
    }

    pub(crate) fn may_use(&self, database: &str) -> bool {
        self.grant
            .as_ref()
            .is_none_or(|granted| granted == database)
    }
}

/// The definition of a table.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Table {
    pub(crate) columns: Vec<Column>,
    /// The last value of its `SERIAL` or `AUTO_INCREMENT` column.
    pub(crate) sequence: i64,
    /// Whether the current transaction has created it.
    #[serde(skip)]
    pub(super) is_new: bool,
}

impl Table {
    /// Returns the indexes of the columns with a key, in the order in which a server checks the
    /// keys: the primary key first, and in MySQL then the keys that cannot be `NULL`.
    pub(super) fn key_columns(&self, release: &Release) -> Vec<usize> {
        let mut indexes: Vec<usize> = (0..self.columns.len())
            .filter(|&index| self.columns[index].key.is_some())
            .collect();
        indexes.sort_by_key(|&index| {
            let column = &self.columns[index];
            (column.key, !release.is_postgres() && !column.is_required)
        });
        indexes
    }

    /// Returns the column by which InnoDB orders the rows: the first key that cannot be `NULL`.
    pub(super) fn clustered_column(&self, release: &Release) -> Option<usize> {
        if release.is_postgres() {
            return None;
        }
        let first = *self.key_columns(release).first()?;
        self.columns[first].is_required.then_some(first)
    }

    /// Returns the index of its `SERIAL` or `AUTO_INCREMENT` column. It has at most one.
    pub(super) fn sequence_column(&self) -> Option<usize> {
        self.columns.iter().position(Column::has_sequence)
    }
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Column {
    pub(crate) name: String,
    pub(crate) ty: Type,
    /// Whether it is `NOT NULL`.
    pub(crate) is_required: bool,
    pub(crate) key: Option<Key>,
    pub(crate) default: Option<ColumnDefault>,
}

impl Column {
    /// Creates a column without constraints and without a default.
    pub(super) fn new(name: &str, ty: Type) -> Column {
        Column {
            name: name.into(),
            ty,
            is_required: false,
            key: None,
            default: None,
        }
    }

    pub(crate) fn has_sequence(&self) -> bool {
        matches!(self.default, Some(ColumnDefault::Sequence))
    }

    /// Converts a cell of this column, as a [`Row`](crate::rows::Row) stores it, to a value of the
    /// column's type.
    pub(super) fn value(&self, cell: &Option<String>) -> Value {
        Value {
            class: self.ty.class,
            text: cell.clone(),
        }
    }

    /// Returns the name that PostgreSQL gives the constraint of its key.
    pub(crate) fn constraint(&self, table: &str) -> String {
        match self.key {
            Some(Key::Primary) => format!("{table}_pkey"),
            _ => format!("{table}_{}_key", self.name),
        }
    }

    pub(super) fn is_timestamp(&self) -> bool {
        matches!(self.ty.class, Class::Timestamp | Class::TimestampTz)
    }
}

/// A constraint that forbids equal values in a column. A primary key sorts first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Key {
    Primary,
    Unique,
}

/// What a column gets if an `INSERT` leaves it out.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) enum ColumnDefault {
    /// This text, which has been converted to the column's type.
    Constant(String),
    /// The current time. The text is the function as PostgreSQL shows it: `now()` or
    /// `CURRENT_TIMESTAMP`.
    Now(String),
    /// The next ID, for `SERIAL` and `AUTO_INCREMENT`.
    Sequence,
}
