//! `SELECT`, from at most one table. Without `ORDER BY`, rows come in the order of its file.
//!
//! Not modeled: aggregates other than a single `count`, and ordering by an expression or by several
//! columns.

use super::catalog::Column;
use super::expression::Scope;
use super::function::FunctionCall;
use super::name::{fold, name_quote};
use super::statement::{FromItem, MAX_COLUMNS, OrderBy, Output, Select, SelectItem};
use super::types::{Class, Type};
use super::value::SortKey;
use super::{Error, Field, Result, ResultSet, Transaction};
use crate::rows::Row;
use sqlparser::ast::{Expr, FunctionArgExpr, Ident};
use std::cmp::Ordering;
use std::ops::RangeInclusive;

/// The columns and the rows that a query reads or returns.
pub(super) struct Relation {
    pub(super) columns: Vec<Column>,
    pub(super) rows: Vec<Row>,
}

impl From<Relation> for ResultSet {
    fn from(Relation { columns, rows }: Relation) -> ResultSet {
        let fields = columns.into_iter().map(|column| Field {
            name: column.name,
            is_numeric: column.ty.class.is_numeric(),
            is_nullable: !column.is_required,
        });
        ResultSet {
            fields: fields.collect(),
            rows,
        }
    }
}

impl Transaction<'_, '_> {
    /// Returns the result of a query. Rejects one with an unknown table or column.
    pub(super) fn select(&mut self, select: &Select) -> Result<Relation> {
        let source = match &select.from {
            // The expressions are evaluated once, as on a row without columns.
            None => Relation {
                columns: Vec::new(),
                rows: vec![Row::new()],
            },
            Some(FromItem::Series { numbers, column }) => self.series(numbers.clone(), column)?,
            Some(FromItem::Table(name)) if let Some(view) = self.system_view(name) => {
                return self.query_system_view(select, view);
            }
            Some(FromItem::Table(name)) => {
                let open = self.open(name)?;
                Relation {
                    columns: open.table.columns,
                    rows: open.rows,
                }
            }
        };
        self.query(select, source)
    }

    fn series(&self, numbers: RangeInclusive<u64>, column: &str) -> Result<Relation> {
        let mut rows = Vec::new();
        for number in numbers {
            self.spend(1)?;
            rows.push(vec![Some(number.to_string())]);
        }
        Ok(Relation {
            columns: vec![Column::new(column, Type::of(Class::Integer))],
            rows,
        })
    }

    /// A view has only some of its real columns, so `*` and any error are unsupported.
    fn query_system_view(&mut self, select: &Select, view: Relation) -> Result<Relation> {
        let has_wildcard = select
            .items
            .iter()
            .any(|item| matches!(item, SelectItem::Wildcard));
        match self.query(select, view) {
            Ok(result) if !has_wildcard => Ok(result),
            _ => Err(Error::Unsupported(None)),
        }
    }

    /// Applies the clauses other than `FROM` to the rows that it names.
    fn query(&mut self, select: &Select, mut source: Relation) -> Result<Relation> {
        let outputs = self.outputs(&select.items, &source.columns)?;
        let limit = match select.limit {
            Some(limit) => usize::try_from(limit).unwrap_or(usize::MAX),
            None => usize::MAX,
        };

        let matches = self.matches(select.filter.as_deref(), &source.columns, &source.rows)?;
        let mut matches = matches.into_iter();
        source.rows.retain(|_| matches.next() == Some(true));

        if let ([output], None) = (&outputs[..], &select.order)
            && let Some(call) = FunctionCall::of(&output.expression, self.release)
            && let ("count", [argument]) = (call.name.as_str(), &call.arguments[..])
        {
            let mut result = self.count(argument, &output.name, &source)?;
            result.rows.truncate(limit);
            return Ok(result);
        }

        let columns = outputs
            .iter()
            .map(|output| self.result_column(output, &source.columns))
            .collect::<Result<_>>()?;
        if let Some(order) = &select.order {
            self.sort(&mut source, order, &outputs)?;
        }
        let rows = source.rows.iter().take(limit);
        let rows = rows
            .map(|row| self.result_row(&outputs, Scope::new(&source.columns, row)))
            .collect::<Result<_>>()?;
        Ok(Relation { columns, rows })
    }

    /// Returns the columns of the result, with each `*` replaced by those of the source.
    fn outputs(&self, items: &[SelectItem], columns: &[Column]) -> Result<Vec<Output>> {
        let quote = name_quote(self.release);
        let mut outputs = Vec::new();
        for item in items {
            match item {
                SelectItem::Output(output) => outputs.push(Output::clone(output)),
                SelectItem::Wildcard if columns.is_empty() || outputs.len() > MAX_COLUMNS => {
                    return Err(Error::unsupported("*"));
                }
                SelectItem::Wildcard => outputs.extend(columns.iter().map(|column| Output {
                    expression: Expr::Identifier(Ident::with_quote(quote, &column.name)),
                    name: column.name.clone(),
                })),
            }
        }
        Ok(outputs)
    }

    /// Returns the one row of `count(*)`, or of a `count` that skips where its argument is `NULL`.
    fn count(
        &mut self,
        argument: &FunctionArgExpr,
        name: &str,
        source: &Relation,
    ) -> Result<Relation> {
        let filter = match argument {
            FunctionArgExpr::Wildcard => None,
            FunctionArgExpr::Expr(counted) => Some(Expr::IsNotNull(Box::new(counted.clone()))),
            _ => return Err(Error::unsupported("count")),
        };
        let matches = self.matches(filter.as_ref(), &source.columns, &source.rows)?;
        let count = matches.into_iter().filter(|&is_match| is_match).count();

        let column = Column {
            is_required: true,
            ..Column::new(name, Type::of(Class::Integer))
        };
        Ok(Relation {
            columns: vec![column],
            rows: vec![vec![Some(count.to_string())]],
        })
    }

    /// Finds the type of an output, and whether it can be `NULL`.
    fn result_column(&mut self, output: &Output, columns: &[Column]) -> Result<Column> {
        let value = self.evaluate(&output.expression, Scope::of_nulls(columns))?;
        let shows_required_column = match &output.expression {
            Expr::Identifier(ident) => columns
                .iter()
                .any(|column| column.is_required && self.is_same_name(&column.name, &ident.value)),
            _ => false,
        };
        Ok(Column {
            is_required: value.text.is_some() || shows_required_column,
            ..Column::new(&output.name, Type::of(value.class))
        })
    }

    fn result_row(&mut self, outputs: &[Output], scope: Scope<'_>) -> Result<Row> {
        outputs
            .iter()
            .map(|output| Ok(self.evaluate(&output.expression, scope)?.text))
            .collect()
    }

    /// Sorts the rows. It is unsupported if their order depends on the collation.
    fn sort(&self, source: &mut Relation, order: &OrderBy, outputs: &[Output]) -> Result {
        let index = self.sort_column(&order.column, outputs, &source.columns)?;
        let mut keyed_rows = Vec::new();
        for row in source.rows.drain(..) {
            let key = source.columns[index]
                .value(&row[index])
                .sort_key(self.release)?;
            keyed_rows.push((key, row));
        }

        keyed_rows.sort_by(|(left, _), (right, _)| {
            let ascending = self.compare_keys(left, right);
            if order.is_descending {
                ascending.reverse()
            } else {
                ascending
            }
        });
        for neighbors in keyed_rows.windows(2) {
            if let [(Some(left), _), (Some(right), _)] = neighbors {
                left.check_order(right)?;
            }
        }

        source
            .rows
            .extend(keyed_rows.into_iter().map(|(_, row)| row));
        Ok(())
    }

    /// Returns the index of the source's column that `ORDER BY` names. The name of an output comes
    /// before that of a column.
    fn sort_column(&self, name: &Ident, outputs: &[Output], columns: &[Column]) -> Result<usize> {
        let output = outputs
            .iter()
            .find(|output| self.is_same_name(&output.name, &name.value));
        let name = match output.map(|output| &output.expression) {
            Some(Expr::Identifier(shown)) => &Ident::new(fold(shown, self.release)?),
            Some(_) => return Err(Error::unsupported("ORDER BY")),
            None => name,
        };
        self.column_index(columns, name, "order clause")
    }

    /// `NULL` is the largest value in PostgreSQL, and the smallest in MySQL.
    fn compare_keys(&self, left: &Option<SortKey>, right: &Option<SortKey>) -> Ordering {
        match (left, right) {
            (None, Some(_)) if self.release.is_postgres() => Ordering::Greater,
            (Some(_), None) if self.release.is_postgres() => Ordering::Less,
            _ => left.cmp(right),
        }
    }
}
