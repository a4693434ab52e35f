//! `SELECT`.

use super::catalog::Column;
use super::execute::Transaction;
use super::expression::{Scope, call_of};
use super::statement::{FromItem, MAX_COLUMNS, OrderBy, Select, SelectItem, TableName};
use super::types::{Class, Type};
use super::value::Value;
use super::{Error, Result};
use crate::rows::Row;
use sqlparser::ast::{Expr, FunctionArgExpr, Ident};

/// The columns of a table or a query, and its rows.
type Rows = (Vec<Column>, Vec<Row>);

impl Transaction<'_, '_> {
    pub(super) fn select(&mut self, select: &Select) -> Result<Rows> {
        let source = match &select.from {
            None => (Vec::new(), vec![Vec::new()]),
            Some(FromItem::Series {
                numbers: range,
                column: name,
            }) => {
                let rows = range
                    .clone()
                    .map(|it| self.spend(1).map(|()| vec![Some(it.to_string())]));
                (
                    vec![Column::new(name, Type::of(Class::Integer))],
                    rows.collect::<Result<_>>()?,
                )
            }
            // It has only some of the real columns.
            Some(FromItem::Table(name)) if let Some(view) = self.system_view(name) => {
                return match self.query(select, view) {
                    Ok(rows)
                        if !select
                            .items
                            .iter()
                            .any(|item| matches!(item, SelectItem::Wildcard)) =>
                    {
                        Ok(rows)
                    }
                    _ => Err(Error::Unsupported(None)),
                };
            }
            Some(FromItem::Table(name)) => self.open(name).map(|it| (it.table.columns, it.rows))?,
        };
        self.query(select, source)
    }

    fn system_view(&self, TableName { qualifier, name }: &TableName) -> Option<Rows> {
        if !self.release.is_postgres()
            || qualifier
                .as_ref()
                .is_some_and(|it| it.value != "pg_catalog")
        {
            return None;
        }
        let (names, rows): (&[&str], Vec<Vec<&str>>) = match &*name.value {
            "pg_database" => (
                &["datname"],
                self.catalog
                    .databases
                    .keys()
                    .map(|it| vec![&**it])
                    .collect(),
            ),
            "pg_tables" => {
                let own = self
                    .catalog
                    .databases
                    .get(self.login.database.as_ref()?)?
                    .keys();
                let system = include_str!("../postgres/system-tables.txt").split_whitespace();
                let schema = |it: &str| {
                    if it.starts_with("pg_") {
                        "pg_catalog"
                    } else {
                        "information_schema"
                    }
                };
                let rows = own
                    .map(|it| vec!["public", it])
                    .chain(system.map(|it| vec![schema(it), it]));
                (&["schemaname", "tablename"], rows.collect())
            }
            _ => return None,
        };
        let columns = names
            .iter()
            .map(|it| Column::new(it, Type::of(Class::Text)));
        let rows = rows
            .iter()
            .map(|row| row.iter().map(|it| Some((*it).into())).collect());
        Some((columns.collect(), rows.collect()))
    }

    fn query(&mut self, select: &Select, (columns, rows): Rows) -> Result<Rows> {
        let quote = if self.release.is_postgres() { '"' } else { '`' };
        let mut items = Vec::new();
        for item in &select.items {
            match item {
                SelectItem::Output(output) => {
                    items.push((output.expression.clone(), output.name.clone()))
                }
                SelectItem::Wildcard if columns.is_empty() || items.len() > MAX_COLUMNS => {
                    return Err(Error::unsupported("*"));
                }
                SelectItem::Wildcard => items.extend(columns.iter().map(|it| {
                    (
                        Expr::Identifier(Ident::with_quote(quote, &it.name)),
                        it.name.clone(),
                    )
                })),
            }
        }
        let matches = self.matches(select.filter.as_deref(), &columns, &rows)?;
        let mut rows = Vec::from_iter(
            rows.into_iter()
                .zip(matches)
                .filter_map(|it| it.1.then_some(it.0)),
        );
        let limit = select
            .limit
            .and_then(|it| it.try_into().ok())
            .unwrap_or(usize::MAX);

        if let ([(expression, name)], None) = (&items[..], &select.order)
            && let Some((function, arguments)) = call_of(expression, self.release)
            && let ("count", [argument]) = (&*function, &arguments[..])
        {
            let count = Some(self.count(argument, &columns, &rows)?.to_string());
            let column = Column {
                is_required: true,
                ..Column::new(name, Type::of(Class::Integer))
            };
            return Ok((vec![column], vec![vec![count]; limit.min(1)]));
        }

        let mut fields = Vec::new();
        for (expression, name) in &items {
            let value = self.evaluate(expression, Scope::new(&columns, &[]))?;
            let is_shown = |column: &&Column| match expression {
                Expr::Identifier(it) => self.is_same_name(&column.name, &it.value),
                _ => false,
            };
            let is_required =
                value.text.is_some() || columns.iter().filter(is_shown).any(|it| it.is_required);
            fields.push(Column {
                is_required,
                ..Column::new(name, Type::of(value.class))
            });
        }
        if let Some(OrderBy {
            column: name,
            is_descending,
        }) = &select.order
        {
            // The name of a result comes before that of a column.
            let key = match items
                .iter()
                .find(|it| self.is_same_name(&it.1, &name.value))
            {
                Some((Expr::Identifier(it), _)) => {
                    &Ident::new(super::name::fold(it, self.release)?)
                }
                Some(_) => return Err(Error::unsupported("ORDER BY")),
                None => name,
            };
            let index = self.position(&columns, key, "order clause")?;
            rows = self.sort(
                rows,
                |row| columns[index].value(&row[index]),
                *is_descending,
            )?;
        }
        let rows = rows.iter().take(limit).map(|row| {
            items
                .iter()
                .map(|it| Ok(self.evaluate(&it.0, Scope::new(&columns, row))?.text))
                .collect()
        });
        Ok((fields, rows.collect::<Result<_>>()?))
    }

    /// Returns for each row whether it satisfies the `WHERE` clause.
    pub(super) fn matches(
        &mut self,
        filter: Option<&Expr>,
        columns: &[Column],
        rows: &[Row],
    ) -> Result<Vec<bool>> {
        self.satisfies(filter, Scope::new(columns, &[]))?;
        rows.iter()
            .map(|row| self.satisfies(filter, Scope::new(columns, row)))
            .collect()
    }

    fn count(
        &mut self,
        argument: &FunctionArgExpr,
        columns: &[Column],
        rows: &[Row],
    ) -> Result<usize> {
        let filter = match argument {
            FunctionArgExpr::Wildcard => None,
            FunctionArgExpr::Expr(it) => Some(Expr::IsNotNull(it.clone().into())),
            _ => return Err(Error::unsupported("count")),
        };
        Ok(self
            .matches(filter.as_ref(), columns, rows)?
            .into_iter()
            .filter(|it| *it)
            .count())
    }

    fn sort(
        &self,
        rows: Vec<Row>,
        key: impl Fn(&Row) -> Value,
        is_descending: bool,
    ) -> Result<Vec<Row>> {
        let keyed = rows
            .into_iter()
            .map(|row| Ok((key(&row).sort_key(self.release)?, row)));
        let mut keyed = keyed.collect::<Result<Vec<_>>>()?;
        keyed.sort_by(|(left, _), (right, _)| {
            // `NULL` is the largest value in PostgreSQL, and the smallest in MySQL.
            let [left, right] =
                [left, right].map(|it| (it.is_none() && self.release.is_postgres(), it));
            if is_descending {
                right.cmp(&left)
            } else {
                left.cmp(&right)
            }
        });
        for pair in keyed.windows(2) {
            if let [(Some(left), _), (Some(right), _)] = pair {
                left.check_order(right)?;
            }
        }
        Ok(keyed.into_iter().map(|it| it.1).collect())
    }
}
