//! The commands of psql that list and describe objects.
//!
//! Source: PostgreSQL 16 `src/bin/psql/describe.c`, whose formats every version gets here.
//!
//! Not modeled: patterns, the `+` variants, and owners. The one role owns everything.

use super::print::Listing;
use crate::gap::Gap;
use crate::release::TEMPLATES;
use crate::sql::catalog::{Catalog, Column, ColumnDefault, Key, Table};
use crate::sql::types::Class;
use crate::sql::{Error, Result, ResultSet, Transaction};
use std::collections::BTreeMap;

type Tables = BTreeMap<String, Table>;

/// The name of a relation, and its type as `\d` shows it.
type RelationEntry = (String, &'static str);

/// Runs a backslash command such as `\dt`, given as `words` without the backslash. Returns `None`
/// if there are no relations to list.
pub(super) fn describe(
    mut transaction: Transaction<'_, '_>,
    words: &[&str],
) -> Result<Option<Listing>> {
    let owner = transaction.login.account.user.clone();
    let database = transaction.login.database.clone().unwrap_or_default();
    Ok(match *words {
        ["l" | "list"] => Some(list_databases(&transaction.catalog, &owner)),
        ["du"] => Some(list_roles(&owner)),
        ["dt"] => {
            let tables = transaction.tables(&database)?;
            list_relations(table_entries(tables), &owner)
        }
        ["d"] => {
            let tables = transaction.tables(&database)?;
            list_relations(
                table_entries(tables).chain(sequence_entries(tables)),
                &owner,
            )
        }
        ["d", name] => Some(describe_relation(transaction.tables(&database)?, name)?),
        _ => return Err(Gap::MetaCommand.into()),
    })
}

fn list_databases(catalog: &Catalog, owner: &str) -> Listing {
    const LOCALE: &str = "en_US.utf8";
    const HEADER: [&str; 9] = [
        "Name",
        "Owner",
        "Encoding",
        "Locale Provider",
        "Collate",
        "Ctype",
        "ICU Locale",
        "ICU Rules",
        "Access privileges",
    ];
    let template_privileges = format!("=c/{owner}\n{owner}=CTc/{owner}");
    let rows = catalog.databases.keys().map(|name| {
        let privileges = if TEMPLATES.contains(&name.as_str()) {
            &template_privileges
        } else {
            ""
        };
        [
            name, owner, "UTF8", "libc", LOCALE, LOCALE, "", "", privileges,
        ]
    });
    Listing::new(Some("List of databases"), ResultSet::of(HEADER, rows))
}

fn list_roles(superuser: &str) -> Listing {
    let attributes = "Superuser, Create role, Create DB, Replication, Bypass RLS";
    Listing {
        title: Some("List of roles".into()),
        result: ResultSet::of(["Role name", "Attributes"], [[superuser, attributes]]),
        footer: Vec::new(),
    }
}

/// Lists relations by name, or returns `None` if there are none.
fn list_relations(entries: impl Iterator<Item = RelationEntry>, owner: &str) -> Option<Listing> {
    let mut entries: Vec<_> = entries.collect();
    if entries.is_empty() {
        return None;
    }
    entries.sort();

    let rows = entries
        .iter()
        .map(|(name, kind)| ["public", name, kind, owner]);
    let result = ResultSet::of(["Schema", "Name", "Type", "Owner"], rows);
    Some(Listing::new(Some("List of relations"), result))
}

fn table_entries(tables: &Tables) -> impl Iterator<Item = RelationEntry> {
    tables.keys().map(|name| (name.clone(), "table"))
}

fn sequence_entries(tables: &Tables) -> impl Iterator<Item = RelationEntry> {
    tables.iter().filter_map(|(name, table)| {
        let serial = table.columns.iter().find(|column| column.has_sequence())?;
        Some((sequence_name(name, serial), "sequence"))
    })
}

/// `\d NAME`. Rejects an unknown name only if it can be nothing but a table.
fn describe_relation(tables: &Tables, name: &str) -> Result<Listing> {
    let name = name.trim_start_matches("public.").to_lowercase();
    match tables.get(&name) {
        Some(table) => Ok(describe_table(&name, table)),
        None if name.chars().all(char::is_alphanumeric) => Err(Error::postgres(format!(
            "Did not find any relation named \"{name}\"."
        ))),
        // It could be a pattern, an index, a sequence or a table of the system.
        None => Err(Error::Unsupported(None)),
    }
}

fn describe_table(name: &str, table: &Table) -> Listing {
    let rows = table.columns.iter().map(|column| {
        let nullable = if column.is_required { "not null" } else { "" };
        let default = default_expression(name, column);
        [&column.name, &column.ty.name, "", nullable, &default].map(String::from)
    });
    Listing {
        title: Some(format!("Table \"public.{name}\"")),
        result: ResultSet::of(["Column", "Type", "Collation", "Nullable", "Default"], rows),
        footer: index_lines(name, table),
    }
}

/// Returns the lines about a table's indexes: the primary key, and then the others by name.
fn index_lines(name: &str, table: &Table) -> Vec<String> {
    let mut indexed: Vec<&Column> = table
        .columns
        .iter()
        .filter(|column| column.key.is_some())
        .collect();
    if indexed.is_empty() {
        return Vec::new();
    }
    indexed.sort_by_key(|column| (column.key, column.constraint(name)));

    let mut lines = vec!["Indexes:".into()];
    for column in indexed {
        let kind = match column.key {
            Some(Key::Primary) => "PRIMARY KEY",
            _ => "UNIQUE CONSTRAINT",
        };
        let constraint = column.constraint(name);
        lines.push(format!(
            "    \"{constraint}\" {kind}, btree ({})",
            column.name
        ));
    }
    lines
}

/// Returns the default of a column as PostgreSQL prints it, or an empty text if it has none.
fn default_expression(table: &str, column: &Column) -> String {
    match &column.default {
        None => String::new(),
        Some(ColumnDefault::Sequence) => {
            format!("nextval('{}'::regclass)", sequence_name(table, column))
        }
        Some(ColumnDefault::Now(function)) => function.clone(),
        Some(ColumnDefault::Constant(text)) => match column.ty.class {
            Class::Boolean => (text == "t").to_string(),
            class if class.is_numeric() => text.clone(),
            _ => {
                let base_type = column.ty.name.split('(').next().unwrap_or_default();
                format!("'{}'::{base_type}", text.replace('\'', "''"))
            }
        },
    }
}

fn sequence_name(table: &str, column: &Column) -> String {
    format!("{table}_{}_seq", column.name)
}
