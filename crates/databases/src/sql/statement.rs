//! The statements that are simulated, as [`syntax`](super::syntax) reads them.
//!
//! Names have been [folded](super::name::fold), except within an expression. An [`Ident`] is a name
//! that keeps its place in the text, to which an error can point.

use super::catalog::Column;
use sqlparser::ast::{Expr, Ident};
use std::ops::RangeInclusive;

/// The most columns that a table or a query can have here.
pub(super) const MAX_COLUMNS: usize = 100;

pub(super) enum Statement {
    CreateDatabase(String, IfRedundant),
    DropDatabase(String, IfRedundant),
    CreateTable {
        table: TableName,
        columns: Vec<Column>,
        if_redundant: IfRedundant,
    },
    DropTable(TableName, IfRedundant),
    Insert(Insert),
    Update(Update),
    Delete(Delete),
    Select(Select),
    /// `ALTER USER`, with nothing but a new password.
    SetPassword {
        user: String,
        /// The host of a MySQL account, as in `'user'@'host'`. It is empty in PostgreSQL.
        host: String,
        password: String,
    },
    FlushPrivileges,
    ShowDatabases,
    /// `SHOW TABLES`, with the database after `FROM`.
    ShowTables(Option<String>),
    /// `SHOW data_directory`, or `SHOW VARIABLES LIKE 'datadir'`.
    ShowDataDirectory,
    Describe(TableName),
}

/// What `CREATE` does if its object exists, and `DROP` if it does not.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum IfRedundant {
    Fail,
    /// The statement has `IF NOT EXISTS` or `IF EXISTS`.
    Skip,
}

pub(super) struct TableName {
    /// The schema in PostgreSQL, and the database in MySQL.
    pub(super) qualifier: Option<Ident>,
    pub(super) name: Ident,
}

pub(super) struct Insert {
    pub(super) table: TableName,
    /// It is empty if the statement names no columns.
    pub(super) columns: Vec<Ident>,
    pub(super) source: InsertSource,
}

pub(super) enum InsertSource {
    /// The rows after `VALUES`, of which there is at least one.
    Values(Vec<Vec<Expr>>),
    Query(Box<Select>),
}

pub(super) struct Update {
    pub(super) table: TableName,
    pub(super) assignments: Vec<Assignment>,
    /// The condition after `WHERE`.
    pub(super) filter: Option<Box<Expr>>,
}

/// One `column = expression` after `SET`.
pub(super) struct Assignment {
    pub(super) column: Ident,
    pub(super) expression: Expr,
}

pub(super) struct Delete {
    pub(super) table: TableName,
    /// The condition after `WHERE`.
    pub(super) filter: Option<Box<Expr>>,
}

pub(super) struct Select {
    pub(super) items: Vec<SelectItem>,
    pub(super) from: Option<FromItem>,
    /// The condition after `WHERE`.
    pub(super) filter: Option<Box<Expr>>,
    pub(super) order: Option<OrderBy>,
    pub(super) limit: Option<u64>,
}

pub(super) enum SelectItem {
    /// `*`.
    Wildcard,
    Output(Box<Output>),
}

/// A column of the result of a query.
#[derive(Clone)]
pub(super) struct Output {
    pub(super) expression: Expr,
    /// Its alias, or else the name that the server derives from the expression.
    pub(super) name: String,
}

pub(super) enum FromItem {
    Table(TableName),
    /// PostgreSQL's `generate_series`.
    Series {
        numbers: RangeInclusive<u64>,
        column: String,
    },
}

pub(super) struct OrderBy {
    pub(super) column: Ident,
    pub(super) is_descending: bool,
}
