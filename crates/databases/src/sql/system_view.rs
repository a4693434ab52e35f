//! PostgreSQL's `pg_database` and `pg_tables`, with which scripts list databases and tables.
//!
//! Source: the list of system tables was queried from PostgreSQL 16.
//!
//! Not modeled: their columns other than names, and the rest of `pg_catalog`.

use super::Transaction;
use super::catalog::Column;
use super::select::Relation;
use super::statement::TableName;
use super::types::{Class, Type};
use crate::rows::Row;

const SYSTEM_TABLES: &str = include_str!("../postgres/system-tables.txt");

impl Transaction<'_, '_> {
    /// Returns the contents of `pg_database` or `pg_tables`, or `None` for any other name.
    pub(super) fn system_view(&self, table: &TableName) -> Option<Relation> {
        let schema = table.qualifier.as_ref();
        if !self.release.is_postgres() || schema.is_some_and(|schema| schema.value != "pg_catalog")
        {
            return None;
        }
        match table.name.value.as_str() {
            "pg_database" => Some(self.pg_database()),
            "pg_tables" => self.pg_tables(),
            _ => None,
        }
    }

    fn pg_database(&self) -> Relation {
        let names = self.catalog.databases.keys();
        Relation {
            columns: vec![text_column("datname")],
            rows: names.map(|name| vec![Some(name.clone())]).collect(),
        }
    }

    /// Returns `None` if the current database no longer exists.
    fn pg_tables(&self) -> Option<Relation> {
        let row = |schema: &str, table: &str| vec![Some(schema.into()), Some(table.into())];
        let own_tables = self.catalog.databases.get(self.login.database.as_ref()?)?;
        let mut rows: Vec<Row> = own_tables
            .keys()
            .map(|table| row("public", table))
            .collect();

        for table in SYSTEM_TABLES.split_whitespace() {
            let schema = if table.starts_with("pg_") {
                "pg_catalog"
            } else {
                "information_schema"
            };
            rows.push(row(schema, table));
        }
        Some(Relation {
            columns: vec![text_column("schemaname"), text_column("tablename")],
            rows,
        })
    }
}

fn text_column(name: &str) -> Column {
    Column::new(name, Type::of(Class::Text))
}
