//! The tables of `kubectl get` and `kubectl events`. The columns of a kind are in `kinds.yaml`.
//!
//! Source: Kubernetes v1.34 `cli-runtime/pkg/printers/tableprinter.go`, and kubectl
//! `pkg/cmd/get/customcolumn.go`.

use super::args::Get;
use super::functions::NONE;
use super::{Formatter, Kubectl};
use crate::error::{Error, Result};
use crate::objects::{ClassExt, ResourceExt};
use crate::store::{Kind, Object};
use crate::template::{go, jsonpath};
use std::collections::BTreeMap;
use tsunagu_model::time::Millis;
use tsunagu_printer::table;

/// What separates two columns.
pub(super) const GAP: &str = "   ";
const AGE: &str = "AGE=age .metadata.creationTimestamp";

/// A version of an object, and the time at which it was seen. Ages are counted up to that time.
pub(super) struct Sighting {
    pub(super) at: Millis,
    pub(super) object: Object,
}

struct TableColumn<'a> {
    header: String,
    source: CellSource<'a>,
}

impl<'a> TableColumn<'a> {
    fn new(header: impl Into<String>, source: CellSource<'a>) -> TableColumn<'a> {
        TableColumn {
            header: header.into(),
            source,
        }
    }
}

/// What the cells of a column show.
enum CellSource<'a> {
    Name,
    /// The name after its type, as in `pod/web`.
    QualifiedName,
    /// A template as in `kinds.yaml`.
    Template(&'a str),
    Label(&'a str),
    /// The values at a JSONPath.
    Path(&'a str),
}

impl Kubectl<'_, '_> {
    pub(super) fn seen_now(&self, objects: Vec<Object>) -> Vec<Sighting> {
        let at = self.cluster.now();
        objects
            .into_iter()
            .map(|object| Sighting { at, object })
            .collect()
    }

    /// Formats one table for each group of consecutive objects of the same kind, with blank lines
    /// between the tables. `kinds` are all the kinds that the command asks for.
    pub(super) fn format_tables(
        &self,
        sightings: &[Sighting],
        args: &Get,
        kinds: &[Kind],
    ) -> Result<String> {
        let mut tables = Vec::new();
        for run in sightings.chunk_by(|one, next| one.object.key.kind == next.object.key.kind) {
            let columns = match args.output.strip_prefix("custom-columns=") {
                Some(spec) => custom_columns(spec)?,
                None => standard_columns(run[0].object.key.kind, args, kinds),
            };
            tables.push(self.format_table(run, &columns, args)?);
        }
        Ok(tables.join("\n"))
    }

    fn format_table(
        &self,
        sightings: &[Sighting],
        columns: &[TableColumn],
        args: &Get,
    ) -> Result<String> {
        let mut rows = Vec::new();
        let mut last_shown = BTreeMap::new();
        for sighting in sightings {
            let row = columns
                .iter()
                .map(|column| self.cell(sighting, &column.source))
                .collect::<Result<Vec<_>>>()?;

            // A watch skips a change that the table does not show.
            if args.watch {
                let uid = sighting.object.uid();
                let shown = without_age(&row, columns);
                if last_shown.get(uid) == Some(&shown) {
                    continue;
                }
                last_shown.insert(uid, shown);
            }
            rows.push(row);
        }

        let headers: Vec<&str> = columns.iter().map(|column| &*column.header).collect();
        let text = table(&headers, rows, GAP);
        let lines = text.split_inclusive('\n');
        Ok(lines.skip(usize::from(args.no_headers)).collect())
    }

    fn cell(&self, sighting: &Sighting, source: &CellSource) -> Result<String> {
        let object = &sighting.object;
        Ok(match source {
            CellSource::Name => format!("{}{}", object.key.name, default_mark(object)),
            CellSource::QualifiedName => format!("{}{}", object.key, default_mark(object)),
            CellSource::Template(template) => {
                let formatter = Formatter {
                    now: sighting.at,
                    ..self.formatter()
                };
                formatter.cell(template, object)?
            }
            CellSource::Label(key) => object.label(key).unwrap_or_default().into(),
            CellSource::Path(path) => {
                let found = jsonpath::select(object, path)?;
                let words: Vec<_> = found.into_iter().map(go::format).collect();
                if words.is_empty() {
                    NONE.into()
                } else {
                    words.join(",")
                }
            }
        })
    }
}

/// Parses `HEADER:PATH,…`.
fn custom_columns(spec: &str) -> Result<Vec<TableColumn<'_>>> {
    let mut columns = Vec::new();
    for column in spec.split(',') {
        let Some((header, path)) = column.split_once(':') else {
            return Err(Error::client(format!(
                "unexpected custom-columns spec: {column}, expected <header>:<json-path-expr>"
            )));
        };
        columns.push(TableColumn::new(header, CellSource::Path(path)));
    }
    Ok(columns)
}

/// Returns the columns of a kind, between those that the flags add.
fn standard_columns<'a>(kind: Kind, args: &'a Get, kinds: &[Kind]) -> Vec<TableColumn<'a>> {
    let mut columns = Vec::new();
    if args.targets.all_namespaces && kinds.iter().any(|kind| kind.is_namespaced()) {
        let namespace = CellSource::Template(".metadata.namespace");
        columns.push(TableColumn::new("NAMESPACE", namespace));
    }
    if kind != Kind::EVENT {
        let name = if kinds.len() > 1 {
            CellSource::QualifiedName
        } else {
            CellSource::Name
        };
        columns.push(TableColumn::new("NAME", name));
    }

    for definition in column_definitions(kind, args) {
        if let Some((header, template)) = definition.split_once('=') {
            columns.push(TableColumn::new(header, CellSource::Template(template)));
        }
    }

    for key in &args.label_columns {
        let header = key.rsplit('/').next().unwrap_or(key).to_uppercase();
        columns.push(TableColumn::new(header, CellSource::Label(key)));
    }
    if args.show_labels {
        let labels = CellSource::Template("list .metadata.labels");
        columns.push(TableColumn::new("LABELS", labels));
    }
    columns
}

/// Returns the columns that the API server would send, each as `HEADER=template`.
fn column_definitions(kind: Kind, args: &Get) -> Vec<&'static str> {
    if args.subresource.as_deref() == Some("scale") {
        return vec!["DESIRED=.spec.replicas", "AVAILABLE=.status.replicas", AGE];
    }
    let info = kind.info();
    if info.columns.is_empty() {
        return vec![AGE];
    }
    let wide: &[String] = if args.output == "wide" {
        &info.wide
    } else {
        &[]
    };
    info.columns
        .iter()
        .chain(wide)
        .map(String::as_str)
        .collect()
}

/// Returns the cells of a row that do not change with time alone.
fn without_age(row: &[String], columns: &[TableColumn]) -> Vec<String> {
    row.iter()
        .zip(columns)
        .filter(|(_, column)| column.header != "AGE")
        .map(|(cell, _)| cell.clone())
        .collect()
}

/// Returns what follows the name of the default StorageClass, or `""` for any other object.
fn default_mark(object: &Object) -> &'static str {
    if object.key.kind == Kind::CLASS && object.is_default_class() {
        " (default)"
    } else {
        ""
    }
}
