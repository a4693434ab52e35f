//! Evaluates expressions.
//!
//! Every operand is evaluated, so a run on a row of `NULL`s finds the type of an expression, and
//! what is wrong with it, even if its table is empty.

use super::catalog::Column;
use super::execute::Transaction;
use super::name::{fold, is_reserved};
use super::types::Class;
use super::value::{Comparison, Value, format_time};
use super::{Error, Result};
use crate::Release;
use crate::gap::Gap;
use sqlparser::ast::{
    self, BinaryOperator, CastKind, DataType, Expr, FunctionArg, FunctionArgExpr,
    FunctionArguments, Ident, UnaryOperator,
};
use std::cmp::Ordering;
use tsunagu_shell::{glob_matcher, limits, md5};

/// How many operators can be applied to each other's results.
const MAX_DEPTH: usize = 40;

/// What the names in an expression refer to.
#[derive(Clone, Copy)]
pub(super) struct Scope<'a> {
    columns: &'a [Column],
    /// Missing values are `NULL`.
    row: &'a [Option<String>],
    /// The part of the statement, as MySQL's errors name it.
    clause: &'a str,
    depth: usize,
}

impl<'a> Scope<'a> {
    pub(super) fn new(columns: &'a [Column], row: &'a [Option<String>]) -> Scope<'a> {
        Scope {
            columns,
            row,
            clause: "field list",
            depth: 0,
        }
    }

    fn deeper(self) -> Result<Scope<'a>> {
        let depth = self.depth + 1;
        (depth <= MAX_DEPTH)
            .then_some(Scope { depth, ..self })
            .ok_or(Error::TooLarge)
    }
}

/// Combines conditions in three-valued logic. `decisive` is `true` for OR, and `false` for AND.
fn combine(conditions: &[Option<bool>], decisive: bool) -> Option<bool> {
    match conditions.contains(&Some(decisive)) {
        true => Some(decisive),
        false => (!conditions.contains(&None)).then_some(!decisive),
    }
}

/// Returns the test of an operator that compares.
fn comparison(operator: &BinaryOperator) -> Option<fn(Ordering) -> bool> {
    Some(match operator {
        BinaryOperator::Eq => Ordering::is_eq,
        BinaryOperator::NotEq => Ordering::is_ne,
        BinaryOperator::Lt => Ordering::is_lt,
        BinaryOperator::LtEq => Ordering::is_le,
        BinaryOperator::Gt => Ordering::is_gt,
        BinaryOperator::GtEq => Ordering::is_ge,
        _ => return None,
    })
}

/// Returns the name and the arguments of a plain call of a function.
pub(super) fn call_of<'e>(
    expression: &'e Expr,
    release: &Release,
) -> Option<(String, Vec<&'e FunctionArgExpr>)> {
    let Expr::Function(ast::Function {
        name,
        args,
        within_group,
        uses_odbc_syntax: false,
        parameters: FunctionArguments::None,
        filter: None,
        null_treatment: None,
        over: None,
    }) = expression
    else {
        return None;
    };
    let name = name.to_string().to_lowercase();
    let arguments = match args {
        FunctionArguments::None => &[][..],
        // PostgreSQL's keywords, such as `current_date`, take no parentheses.
        _ if release.is_postgres() && is_reserved(&name, release) => return None,
        FunctionArguments::List(it)
            if it.duplicate_treatment.is_none() && it.clauses.is_empty() =>
        {
            &it.args
        }
        _ => return None,
    };
    let arguments = arguments.iter().map(|it| match it {
        FunctionArg::Unnamed(it) => Some(it),
        _ => None,
    });
    within_group
        .is_empty()
        .then_some((name, arguments.collect::<Option<_>>()?))
}

impl Transaction<'_, '_> {
    /// Returns the index of a column, whose name has been folded.
    pub(super) fn position(
        &self,
        columns: &[Column],
        ident: &Ident,
        clause: &str,
    ) -> Result<usize> {
        let name = &ident.value;
        let index = columns
            .iter()
            .position(|it| self.is_same_name(&it.name, name));
        index.ok_or_else(|| match &**name {
            "ctid" | "oid" | "xmin" | "xmax" => Error::unsupported(name),
            _ => {
                let mysql = format!("Unknown column '{name}' in '{clause}'");
                Error::new(
                    format!("column \"{name}\" does not exist"),
                    "1054 (42S22)",
                    mysql,
                )
                .at(ident.span)
            }
        })
    }

    pub(super) fn is_same_name(&self, column: &str, name: &str) -> bool {
        column == name || (!self.release.is_postgres() && column.eq_ignore_ascii_case(name))
    }

    /// Returns whether a row satisfies the `WHERE` clause.
    pub(super) fn satisfies(&mut self, filter: Option<&Expr>, scope: Scope<'_>) -> Result<bool> {
        let scope = Scope {
            clause: "where clause",
            ..scope
        };
        filter.map_or(Ok(true), |it| Ok(self.truth(it, scope)? == Some(true)))
    }

    fn truth(&mut self, expression: &Expr, scope: Scope<'_>) -> Result<Option<bool>> {
        let (value, no) = (
            self.evaluate(expression, scope)?,
            Value::boolean(Some(false), self.release),
        );
        if value.class != no.class {
            return Err(Gap::MixedTypes.into());
        }
        Ok(value.text.is_some().then(|| value.text != no.text))
    }

    pub(super) fn now(&self, class: Class) -> Value {
        let now = self.files.now();
        let (class, now) = match class {
            Class::TimestampTz if !self.release.is_postgres() => {
                (Class::Timestamp, now - now % 1000)
            }
            _ => (class, now),
        };
        Value::new(class, format_time(crate::utc(now), class))
    }

    pub(super) fn evaluate(&mut self, expression: &Expr, scope: Scope<'_>) -> Result<Value> {
        let scope = scope.deeper()?;
        match self.condition(expression, scope)? {
            Some(value) => Ok(value),
            None => self.operand(expression, scope),
        }
    }

    /// Evaluates an expression that is no condition, unless that is in parentheses. The servers and
    /// `sqlparser` each group `a < b = c` differently.
    fn operand(&mut self, expression: &Expr, scope: Scope<'_>) -> Result<Value> {
        let scope = scope.deeper()?;
        let value = match expression {
            Expr::Value(it) => Value::literal(&it.value, self.release)?,
            Expr::Nested(inner) => self.evaluate(inner, scope)?,
            Expr::Identifier(ident) if ident.value.starts_with("@@") => {
                self.function(&ident.value.to_lowercase(), &[])?
            }
            Expr::Identifier(ident) => {
                let ident = Ident {
                    value: fold(ident, self.release)?,
                    ..ident.clone()
                };
                let index = self.position(scope.columns, &ident, scope.clause)?;
                scope.columns[index].value(scope.row.get(index).unwrap_or(&None))
            }
            Expr::UnaryOp {
                op: UnaryOperator::Minus,
                expr,
            } if let Expr::Value(it) = &**expr
                && let ast::Value::Number(digits, is_long) = &it.value =>
            {
                Value::literal(
                    &ast::Value::Number(format!("-{digits}"), *is_long),
                    self.release,
                )?
            }
            Expr::Cast {
                kind: CastKind::Cast | CastKind::DoubleColon,
                expr,
                data_type: DataType::Text,
                format: None,
            } if self.release.is_postgres() => concatenate(&[self.operand(expr, scope)?])?,
            _ if self.condition(expression, scope)?.is_some() => return Err(Gap::Grouping.into()),
            Expr::BinaryOp { left, op, right } => {
                let operands = [self.operand(left, scope)?, self.operand(right, scope)?];
                self.operate(op, &operands)?
            }
            _ if let Some((name, arguments)) = call_of(expression, self.release) => {
                let values = arguments.iter().map(|it| match it {
                    FunctionArgExpr::Expr(it) => self.evaluate(it, scope),
                    _ => Err(Error::unsupported(&name)),
                });
                let values = values.collect::<Result<Vec<_>>>()?;
                self.function(&name, &values)?
            }
            _ => return Err(Error::Unsupported(None)),
        };
        self.spend(1 + value.unpadded().len() as u64 / limits::BYTES_PER_STEP)?;
        Ok(value)
    }

    /// Returns `None` if the expression is of another kind.
    fn condition(&mut self, expression: &Expr, scope: Scope<'_>) -> Result<Option<Value>> {
        let truth = match expression {
            Expr::IsNull(it) => Some(self.operand(it, scope)?.text.is_none()),
            Expr::IsNotNull(it) => Some(self.operand(it, scope)?.text.is_some()),
            Expr::UnaryOp {
                op: UnaryOperator::Not,
                expr,
            } => self.truth(expr, scope)?.map(|it| !it),
            Expr::BinaryOp { left, op, right } if let Some(test) = comparison(op) => {
                let comparison = match op {
                    BinaryOperator::Eq | BinaryOperator::NotEq => Comparison::Equality,
                    _ => Comparison::Order,
                };
                let (left, right) = (self.operand(left, scope)?, self.operand(right, scope)?);
                left.compare(&right, comparison, self.release)?.map(test)
            }
            Expr::BinaryOp {
                left,
                op: op @ (BinaryOperator::And | BinaryOperator::Or),
                right,
            } => combine(
                &[self.truth(left, scope)?, self.truth(right, scope)?],
                *op == BinaryOperator::Or,
            ),
            Expr::In {
                expr,
                target: ast::InTarget::List(list),
                negated,
                global: false,
            } => {
                let (value, release) = (self.operand(expr, scope)?, self.release);
                let equalities = list.iter().map(|it| {
                    Ok(value
                        .compare(&self.evaluate(it, scope)?, Comparison::Equality, release)?
                        .map(Ordering::is_eq))
                });
                combine(&equalities.collect::<Result<Vec<_>>>()?, true).map(|it| it != *negated)
            }
            Expr::Like {
                negated,
                any: false,
                expr,
                pattern,
                escape_char: None,
            } => {
                let (value, pattern) = (self.operand(expr, scope)?, self.operand(pattern, scope)?);
                self.like(value, pattern)?.map(|it| it != *negated)
            }
            _ => return Ok(None),
        };
        Ok(Some(Value::boolean(truth, self.release)))
    }

    fn like(&self, value: Value, pattern: Value) -> Result<Option<bool>> {
        const STEPS: u64 = 20;
        let unsupported = || Error::unsupported("LIKE");
        if !value.class.is_text()
            || !pattern.class.is_text()
            || pattern.unpadded().contains(['*', '?', '[', '\\'])
        {
            return Err(unsupported());
        }
        let Some((mut text, mut pattern)) = value.text.zip(pattern.text) else {
            return Ok(None);
        };
        if !self.release.is_postgres() {
            if !text.is_ascii() || !pattern.is_ascii() {
                return Err(unsupported());
            }
            (text, pattern) = (text.to_lowercase(), pattern.to_lowercase());
        }
        self.spend(STEPS)?;
        let matches = glob_matcher(&pattern.replace('%', "*").replace('_', "?"))
            .map_err(|_| unsupported())?;
        Ok(Some(matches(&text)))
    }

    fn operate(&self, operator: &BinaryOperator, operands: &[Value; 2]) -> Result<Value> {
        let [left, right] = operands;
        // Beyond 32 bits, the result depends on the exact types.
        let arithmetic = |apply: fn(i32, i32) -> Option<i32>| {
            let result = left
                .text
                .as_ref()
                .zip(right.text.as_ref())
                .map(|(left, right)| apply(left.parse().ok()?, right.parse().ok()?));
            if operands.iter().any(|it| it.class != Class::Integer) || result == Some(None) {
                return Err(Error::unsupported(operator));
            }
            Ok(Value {
                class: Class::Integer,
                text: result.flatten().map(|it| it.to_string()),
            })
        };
        match operator {
            BinaryOperator::Plus => arithmetic(i32::checked_add),
            BinaryOperator::Minus => arithmetic(i32::checked_sub),
            BinaryOperator::Multiply => arithmetic(i32::checked_mul),
            BinaryOperator::StringConcat
                if self.release.is_postgres() && operands.iter().any(|it| it.class.is_text()) =>
            {
                concatenate(operands)
            }
            _ => Err(Error::unsupported(operator)),
        }
    }

    fn function(&mut self, name: &str, arguments: &[Value]) -> Result<Value> {
        const POSTGRES: bool = true;
        const MYSQL: bool = false;
        let text = Value::nullable_text;
        Ok(match (name, arguments, self.release.is_postgres()) {
            ("now" | "current_timestamp", [], _) => self.now(Class::TimestampTz),
            ("current_date", [], _) | ("curdate", [], MYSQL) => self.now(Class::Date),
            ("current_database", [], POSTGRES) | ("database", [], MYSQL) => {
                text(self.login.database.clone())
            }
            ("current_user", [], POSTGRES) => Value::new(Class::Text, &self.login.account.user),
            ("version", [], _) | ("@@version", [], MYSQL) => Value::new(Class::Text, self.release),
            ("random", [], POSTGRES) | ("rand", [], MYSQL) => {
                Value::new(Class::Float, self.login.generator.f64())
            }
            ("md5", [it], _) if it.class.is_text() => {
                text(it.text.as_ref().map(|_| md5(it.unpadded())))
            }
            ("concat", [_, ..], MYSQL) => concatenate(arguments)?,
            ("@@datadir", [], MYSQL) => Value::new(Class::Text, self.directory.file("")),
            ("@@hostname", [], MYSQL) => text(
                crate::read_text(self.files, "/etc/hostname")
                    .ok()
                    .map(|it| it.trim().into()),
            ),
            _ => return Err(Error::unsupported(name)),
        })
    }
}

fn concatenate(values: &[Value]) -> Result<Value> {
    if values.iter().any(|it| it.class == Class::Boolean) {
        return Err(Gap::MixedTypes.into());
    }
    let texts = values
        .iter()
        .map(|it| it.text.as_ref().map(|_| it.unpadded()));
    Ok(Value {
        class: Class::Text,
        text: texts.collect(),
    })
}
