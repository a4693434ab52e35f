//! The commands of psql that list and describe objects, in the formats of version 16.

use super::print::Listing;
use crate::release::TEMPLATES;
use crate::sql::catalog::{Column, ColumnDefault, Key, Table};
use crate::sql::types::Class;
use crate::sql::{Error, Result, ResultSet, Transaction};

/// Runs a command such as `dt`. Returns `None` if there are no relations to list.
pub(super) fn describe(
    mut transaction: Transaction<'_, '_>,
    words: &[&str],
) -> Result<Option<Listing>> {
    let owner = &transaction.login.account.user.clone();
    let database = transaction.login.database.clone().unwrap_or_default();
    Ok(match *words {
        ["l" | "list"] => Some(databases(transaction.catalog.databases.keys(), owner)),
        ["du"] => {
            let row = [
                owner,
                "Superuser, Create role, Create DB, Replication, Bypass RLS",
            ];
            let result = ResultSet::of(["Role name", "Attributes"], [row]);
            Some(Listing {
                footer: Vec::new(),
                ..Listing::new(Some("List of roles"), result)
            })
        }
        [command @ ("d" | "dt")] => {
            let mut relations = Vec::new();
            for (name, table) in transaction.tables(&database)? {
                relations.push((name.clone(), "table"));
                let serials = table
                    .columns
                    .iter()
                    .filter(|it| it.has_sequence() && command == "d");
                relations.extend(serials.map(|it| (sequence(name, it), "sequence")));
            }
            relations.sort();
            let rows = relations
                .iter()
                .map(|(name, kind)| ["public", name, kind, owner]);
            let result = ResultSet::of(["Schema", "Name", "Type", "Owner"], rows);
            (!relations.is_empty()).then(|| Listing::new(Some("List of relations"), result))
        }
        ["d", name] => {
            let name = name.trim_start_matches("public.").to_lowercase();
            // It could also be a pattern, an index, a sequence or a table of the system.
            let is_plain = name.chars().all(char::is_alphanumeric);
            match transaction.tables(&database)?.get(&name) {
                Some(found) => Some(table(&name, found)),
                None if is_plain => {
                    return Err(Error::postgres(format!(
                        "Did not find any relation named \"{name}\"."
                    )));
                }
                None => return Err(Error::Unsupported(None)),
            }
        }
        _ => return Err(crate::gap::Gap::MetaCommand.into()),
    })
}

fn databases<'a>(names: impl Iterator<Item = &'a String>, owner: &str) -> Listing {
    const LOCALE: &str = "en_US.utf8";
    let privileges = format!("=c/{owner}\n{owner}=CTc/{owner}");
    let rows = names.map(|name| {
        let privileges = if TEMPLATES.contains(&&**name) {
            &privileges
        } else {
            ""
        };
        [
            name, owner, "UTF8", "libc", LOCALE, LOCALE, "", "", privileges,
        ]
    });
    let names = [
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
    Listing::new(Some("List of databases"), ResultSet::of(names, rows))
}

fn sequence(table: &str, column: &Column) -> String {
    format!("{table}_{}_seq", column.name)
}

fn table(name: &str, table: &Table) -> Listing {
    let rows = table.columns.iter().map(|it| {
        let nullable = if it.is_required { "not null" } else { "" };
        [&it.name, &it.ty.name, "", nullable, &default(name, it)].map(String::from)
    });
    let mut keys = Vec::from_iter(
        table
            .columns
            .iter()
            .filter_map(|it| Some((it.key?, it.constraint(name), &it.name))),
    );
    keys.sort();
    let indexes = keys.iter().map(|(key, constraint, column)| {
        let kind = if *key == Key::Primary {
            "PRIMARY KEY"
        } else {
            "UNIQUE CONSTRAINT"
        };
        format!("    \"{constraint}\" {kind}, btree ({column})")
    });
    Listing {
        title: Some(format!("Table \"public.{name}\"")),
        result: ResultSet::of(["Column", "Type", "Collation", "Nullable", "Default"], rows),
        footer: keys
            .first()
            .map(|_| "Indexes:".into())
            .into_iter()
            .chain(indexes)
            .collect(),
    }
}

fn default(table: &str, column: &Column) -> String {
    match &column.default {
        None => String::new(),
        Some(ColumnDefault::Sequence) => {
            format!("nextval('{}'::regclass)", sequence(table, column))
        }
        Some(ColumnDefault::Now(function)) => function.clone(),
        Some(ColumnDefault::Constant(text)) => match column.ty.class {
            Class::Boolean => (text == "t").to_string(),
            class if class.is_numeric() => text.clone(),
            _ => format!(
                "'{}'::{}",
                text.replace('\'', "''"),
                column.ty.name.split('(').next().unwrap_or_default()
            ),
        },
    }
}
