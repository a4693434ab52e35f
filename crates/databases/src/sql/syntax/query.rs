//! Reads a `SELECT`, and names its columns as each server does.

use super::reader::Reader;
use crate::sql::name::fold;
use crate::sql::statement::{FromItem, MAX_COLUMNS, OrderBy, Output, Select, SelectItem};
use crate::sql::{Error, Result};
use sqlparser::ast::{Expr, Ident};
use sqlparser::tokenizer::Span;

impl Reader<'_> {
    /// Reads what follows `SELECT`.
    pub(super) fn select(&mut self) -> Result<Select> {
        let mut items = vec![self.select_item()?];
        while self.accept(",") {
            if items.len() == MAX_COLUMNS {
                return Err(Error::TooLarge);
            }
            items.push(self.select_item()?);
        }

        Ok(Select {
            items,
            from: self.clause("FROM", Self::table_or_series)?,
            filter: self.filter()?,
            order: self.clause("ORDER BY", Self::order_by)?,
            limit: self.clause("LIMIT", Self::integer)?,
        })
    }

    fn select_item(&mut self) -> Result<SelectItem> {
        if self.accept("*") {
            return Ok(SelectItem::Wildcard);
        }
        let start = self.parser.peek_token_ref().span.start;
        let expression = self.expression()?;
        let end = self.parser.peek_token_ref().span.start;

        let name = match self.clause("AS", Self::name)? {
            Some(alias) => alias,
            None if self.release.is_postgres() => self
                .postgres_name(&expression)?
                .unwrap_or("?column?".into()),
            None => self.mysql_name(&expression, Span { start, end }),
        };
        Ok(SelectItem::Output(Box::new(Output { expression, name })))
    }

    /// Returns the name that PostgreSQL derives from a column, a function or a cast.
    fn postgres_name(&self, expression: &Expr) -> Result<Option<String>> {
        Ok(match expression {
            Expr::Identifier(ident) => Some(fold(ident, self.release)?),
            Expr::Function(function) => Some(function.name.to_string().to_lowercase()),
            Expr::Nested(inner) => self.postgres_name(inner)?,
            // A cast to any other type is not simulated.
            Expr::Cast { expr, .. } => self.postgres_name(expr)?.or(Some("text".into())),
            _ => None,
        })
    }

    /// Returns the expression as it is written in `span`, or a name or a string without its quotes.
    fn mysql_name(&self, expression: &Expr, span: Span) -> String {
        match expression {
            Expr::Identifier(ident) => ident.value.clone(),
            Expr::Value(literal) if let Some(text) = literal.value.clone().into_string() => text,
            _ => {
                let written = &self.text[self.offset(span.start)..self.offset(span.end)];
                written.trim_end().into()
            }
        }
    }

    fn table_or_series(&mut self) -> Result<FromItem> {
        const SERIES: &str = "generate_series";
        if !self.accept_in_postgres(SERIES) {
            return self.table_name().map(FromItem::Table);
        }
        let [first, last] = self.tuple(Self::integer)?[..] else {
            return Err(Error::unsupported(SERIES));
        };

        // Without `AS`, a reserved word such as `WHERE` starts the next clause.
        let has_alias = self.accept("AS")
            || self
                .peek_word()
                .is_some_and(|word| fold(&Ident::new(word), self.release).is_ok());
        let column = if has_alias {
            self.name()?
        } else {
            SERIES.into()
        };
        Ok(FromItem::Series {
            numbers: first..=last,
            column,
        })
    }

    fn order_by(&mut self) -> Result<OrderBy> {
        Ok(OrderBy {
            column: self.ident()?,
            is_descending: !self.accept("ASC") && self.accept("DESC"),
        })
    }
}
