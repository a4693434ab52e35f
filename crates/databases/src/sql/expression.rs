//! Evaluates expressions. Those that are true or false are in [`condition`](super::condition).
//!
//! Every operand is evaluated, so a run on a row of `NULL`s finds the type of an expression, and
//! what is wrong with it, even if its table is empty.
//!
//! Not modeled: subqueries, qualified column names, casts other than to `text`, division, and
//! arithmetic on anything but integers of 32 bits.

use super::catalog::Column;
use super::function::{FunctionCall, concatenate};
use super::name::fold;
use super::types::Class;
use super::value::Value;
use super::{Error, Result, Transaction, fault};
use crate::gap::Gap;
use sqlparser::ast::{self, BinaryOperator, CastKind, DataType, Expr, Ident, UnaryOperator};
use tsunagu_shell::limits;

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

    /// Creates a scope in which every column is `NULL`, for checking an expression before any row
    /// is read.
    pub(super) fn of_nulls(columns: &'a [Column]) -> Scope<'a> {
        Scope::new(columns, &[])
    }

    pub(super) fn in_clause(self, clause: &'a str) -> Scope<'a> {
        Scope { clause, ..self }
    }

    /// Returns the scope of an operand. Fails before the recursion could exhaust the stack.
    fn deeper(self) -> Result<Scope<'a>> {
        let depth = self.depth + 1;
        if depth > MAX_DEPTH {
            return Err(Error::TooLarge);
        }
        Ok(Scope { depth, ..self })
    }
}

impl Transaction<'_, '_> {
    /// Returns the value of an expression. Rejects one with an unknown column.
    pub(super) fn evaluate(&mut self, expression: &Expr, scope: Scope<'_>) -> Result<Value> {
        let scope = scope.deeper()?;
        match self.condition(expression, scope)? {
            Some(value) => Ok(value),
            None => self.operand(expression, scope),
        }
    }

    /// Evaluates an operand. A condition is supported as an operand only in parentheses, because
    /// the servers and `sqlparser` each group `a < b = c` differently.
    pub(super) fn operand(&mut self, expression: &Expr, scope: Scope<'_>) -> Result<Value> {
        let scope = scope.deeper()?;
        let value = match expression {
            Expr::Value(literal) => Value::literal(&literal.value, self.release)?,
            Expr::Nested(inner) => self.evaluate(inner, scope)?,
            Expr::Identifier(ident) if ident.value.starts_with("@@") => {
                self.function(&ident.value.to_lowercase(), &[])?
            }
            Expr::Identifier(ident) => self.column_value(ident, scope)?,
            _ if let Some(number) = negative_number(expression) => {
                Value::literal(&number, self.release)?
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
            _ if let Some(call) = FunctionCall::of(expression, self.release) => {
                self.call(&call, scope)?
            }
            _ => return Err(Error::Unsupported(None)),
        };
        self.spend(1 + value.unpadded().len() as u64 / limits::BYTES_PER_STEP)?;
        Ok(value)
    }

    /// Returns the index in `columns` of the column that `ident` names. `ident` must already be
    /// [folded](fold). Rejects an unknown column, with a message in which MySQL quotes `clause`,
    /// such as `where clause`.
    pub(super) fn column_index(
        &self,
        columns: &[Column],
        ident: &Ident,
        clause: &str,
    ) -> Result<usize> {
        let name = ident.value.as_str();
        match columns
            .iter()
            .position(|column| self.is_same_name(&column.name, name))
        {
            Some(index) => Ok(index),
            // PostgreSQL has such columns without their being declared.
            None if matches!(name, "ctid" | "oid" | "xmin" | "xmax") => {
                Err(Error::unsupported(name))
            }
            None => Err(fault::unknown_column(name, clause).at(ident.span)),
        }
    }

    /// Compares the names of columns, in which MySQL ignores case.
    pub(super) fn is_same_name(&self, column: &str, name: &str) -> bool {
        column == name || (!self.release.is_postgres() && column.eq_ignore_ascii_case(name))
    }

    fn column_value(&self, ident: &Ident, scope: Scope<'_>) -> Result<Value> {
        let folded = Ident {
            value: fold(ident, self.release)?,
            ..*ident
        };
        let index = self.column_index(scope.columns, &folded, scope.clause)?;
        let cell = scope.row.get(index).unwrap_or(&None);
        Ok(scope.columns[index].value(cell))
    }

    /// Applies `+`, `-`, `*` or PostgreSQL's `||`.
    fn operate(&self, operator: &BinaryOperator, operands: &[Value; 2]) -> Result<Value> {
        let has_text = operands.iter().any(|operand| operand.class.is_text());
        let result = match operator {
            BinaryOperator::Plus => calculate(operands, i32::checked_add),
            BinaryOperator::Minus => calculate(operands, i32::checked_sub),
            BinaryOperator::Multiply => calculate(operands, i32::checked_mul),
            BinaryOperator::StringConcat if self.release.is_postgres() && has_text => {
                Some(concatenate(operands)?)
            }
            _ => None,
        };
        result.ok_or_else(|| Error::unsupported(operator))
    }
}

/// Returns a minus sign before a number as one literal.
fn negative_number(expression: &Expr) -> Option<ast::Value> {
    if let Expr::UnaryOp {
        op: UnaryOperator::Minus,
        expr,
    } = expression
        && let Expr::Value(literal) = &**expr
        && let ast::Value::Number(digits, is_long) = &literal.value
    {
        Some(ast::Value::Number(format!("-{digits}"), *is_long))
    } else {
        None
    }
}

/// Returns `None` unless the operands and the result are integers of 32 bits. Beyond that, the
/// result depends on the exact types.
fn calculate([left, right]: &[Value; 2], apply: fn(i32, i32) -> Option<i32>) -> Option<Value> {
    let class = Class::Integer;
    if left.class != class || right.class != class {
        return None;
    }
    let (Some(left), Some(right)) = (&left.text, &right.text) else {
        return Some(Value { class, text: None });
    };
    let result = apply(left.parse().ok()?, right.parse().ok()?)?;
    Some(Value::new(class, result))
}
