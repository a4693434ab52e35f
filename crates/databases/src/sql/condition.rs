//! Evaluates conditions, in SQL's three-valued logic. A truth value of `None` is `NULL`.
//!
//! Not modeled: `BETWEEN`, `ILIKE`, regular expressions, and escapes in the pattern of `LIKE`.

use super::catalog::Column;
use super::expression::Scope;
use super::value::{Comparison, Value};
use super::{Error, Result, Transaction};
use crate::gap::Gap;
use crate::rows::Row;
use sqlparser::ast::{BinaryOperator, Expr, InTarget, UnaryOperator};
use std::cmp::Ordering;
use std::ops::Not;
use tsunagu_shell::glob_matcher;

impl Transaction<'_, '_> {
    /// Returns for each row whether it satisfies the `WHERE` clause. Without one, all do.
    pub(super) fn matches(
        &mut self,
        filter: Option<&Expr>,
        columns: &[Column],
        rows: &[Row],
    ) -> Result<Vec<bool>> {
        let Some(filter) = filter else {
            return Ok(vec![true; rows.len()]);
        };
        let mut satisfies = |scope: Scope<'_>| {
            Ok(self.truth(filter, scope.in_clause("where clause"))? == Some(true))
        };

        // A faulty condition is an error even if there are no rows.
        satisfies(Scope::of_nulls(columns))?;
        rows.iter()
            .map(|row| satisfies(Scope::new(columns, row)))
            .collect()
    }

    /// Returns the value of a condition, or `None` if the expression is of another kind.
    pub(super) fn condition(
        &mut self,
        expression: &Expr,
        scope: Scope<'_>,
    ) -> Result<Option<Value>> {
        let truth = match expression {
            Expr::IsNull(operand) => Some(self.operand(operand, scope)?.text.is_none()),
            Expr::IsNotNull(operand) => Some(self.operand(operand, scope)?.text.is_some()),
            Expr::UnaryOp {
                op: UnaryOperator::Not,
                expr,
            } => self.truth(expr, scope)?.map(bool::not),
            Expr::BinaryOp { left, op, right } if let Some((comparison, test)) = comparison(op) => {
                let (left, right) = (self.operand(left, scope)?, self.operand(right, scope)?);
                left.compare(&right, comparison, self.release)?.map(test)
            }
            Expr::BinaryOp { left, op, right } if let Some(combine) = connective(op) => {
                combine(&[self.truth(left, scope)?, self.truth(right, scope)?])
            }
            Expr::In {
                expr,
                target: InTarget::List(list),
                negated,
                global: false,
            } => self
                .is_in(expr, list, scope)?
                .map(|is_in| is_in != *negated),
            Expr::Like {
                negated,
                any: false,
                expr,
                pattern,
                escape_char: None,
            } => {
                let (value, pattern) = (self.operand(expr, scope)?, self.operand(pattern, scope)?);
                self.is_like(value, pattern)?
                    .map(|is_like| is_like != *negated)
            }
            _ => return Ok(None),
        };
        Ok(Some(Value::boolean(truth, self.release)))
    }

    /// Evaluates an expression that has to be a Boolean, or in MySQL an integer.
    fn truth(&mut self, expression: &Expr, scope: Scope<'_>) -> Result<Option<bool>> {
        let value = self.evaluate(expression, scope)?;
        let falsehood = Value::boolean(Some(false), self.release);
        if value.class != falsehood.class {
            return Err(Gap::MixedTypes.into());
        }
        Ok(value.text.is_some().then(|| value.text != falsehood.text))
    }

    fn is_in(&mut self, operand: &Expr, list: &[Expr], scope: Scope<'_>) -> Result<Option<bool>> {
        let value = self.operand(operand, scope)?;
        let mut equalities = Vec::new();
        for element in list {
            let element = self.evaluate(element, scope)?;
            let ordering = value.compare(&element, Comparison::Equality, self.release)?;
            equalities.push(ordering.map(Ordering::is_eq));
        }
        Ok(any(&equalities))
    }

    /// Matches the pattern as a glob, so it must not have characters that are special in one.
    fn is_like(&self, value: Value, pattern: Value) -> Result<Option<bool>> {
        const STEPS: u64 = 20;
        let unsupported = || Error::unsupported("LIKE");
        if !value.class.is_text()
            || !pattern.class.is_text()
            || pattern.unpadded().contains(['*', '?', '[', '\\'])
        {
            return Err(unsupported());
        }
        let (Some(mut text), Some(mut pattern)) = (value.text, pattern.text) else {
            return Ok(None);
        };

        // MySQL ignores case. What it ignores beyond ASCII depends on the collation.
        if !self.release.is_postgres() {
            if !text.is_ascii() || !pattern.is_ascii() {
                return Err(unsupported());
            }
            text.make_ascii_lowercase();
            pattern.make_ascii_lowercase();
        }

        self.spend(STEPS)?;
        let glob = pattern.replace('%', "*").replace('_', "?");
        let matches = glob_matcher(&glob).map_err(|_| unsupported())?;
        Ok(Some(matches(&text)))
    }
}

/// Returns whether the order of two operands satisfies an operator.
type OrderTest = fn(Ordering) -> bool;
/// Combines truths into one.
type Connective = fn(&[Option<bool>]) -> Option<bool>;

/// Returns what an operator that compares needs to know, and its test.
fn comparison(operator: &BinaryOperator) -> Option<(Comparison, OrderTest)> {
    match operator {
        BinaryOperator::Eq => Some((Comparison::Equality, Ordering::is_eq)),
        BinaryOperator::NotEq => Some((Comparison::Equality, Ordering::is_ne)),
        BinaryOperator::Lt => Some((Comparison::Order, Ordering::is_lt)),
        BinaryOperator::LtEq => Some((Comparison::Order, Ordering::is_le)),
        BinaryOperator::Gt => Some((Comparison::Order, Ordering::is_gt)),
        BinaryOperator::GtEq => Some((Comparison::Order, Ordering::is_ge)),
        _ => None,
    }
}

fn connective(operator: &BinaryOperator) -> Option<Connective> {
    match operator {
        BinaryOperator::And => Some(all),
        BinaryOperator::Or => Some(any),
        _ => None,
    }
}

/// `AND`, which is false if any truth is, even beside a `NULL`.
fn all(truths: &[Option<bool>]) -> Option<bool> {
    if truths.contains(&Some(false)) {
        return Some(false);
    }
    (!truths.contains(&None)).then_some(true)
}

/// `OR`, which is true if any truth is, even beside a `NULL`.
fn any(truths: &[Option<bool>]) -> Option<bool> {
    if truths.contains(&Some(true)) {
        return Some(true);
    }
    (!truths.contains(&None)).then_some(false)
}
