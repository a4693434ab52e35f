//! Evaluates `$((…))`, in wrapping 64-bit integers.

use crate::environment::Environment;
use crate::error::{Abort, Result, Stop};
use crate::heredoc::SHIFT;
use crate::limits;
use brush_parser::ast::{
    ArithmeticExpr as Expr, ArithmeticTarget, BinaryOperator as Binary,
    UnaryAssignmentOperator as Step, UnaryOperator as Unary,
};

/// The length of an expression, which bounds the parser's recursion.
const MAX_BYTES: usize = 200;

pub(crate) fn evaluate(text: &str, environment: &mut Environment) -> Result<i64> {
    if text.contains('[') {
        return Err(Stop::unsupported(format!("$(({text}))")));
    }
    if text.len() > MAX_BYTES || text.matches(['(', '?', '!', '~']).count() > limits::NESTING {
        return Err(Abort::TooLarge.into());
    }
    value(
        &brush_parser::arithmetic::parse(&text.replace(SHIFT, "<<")).map_err(|_| syntax_error())?,
        environment,
    )
}

fn syntax_error() -> Stop {
    Stop::failed("arithmetic syntax error")
}

fn value(expression: &Expr, environment: &mut Environment) -> Result<i64> {
    Ok(match expression {
        Expr::Literal(number) => *number,
        Expr::Reference(target) => load(target, environment)?,
        Expr::UnaryOp(operator, operand) => match (operator, value(operand, environment)?) {
            (Unary::UnaryPlus, number) => number,
            (Unary::UnaryMinus, number) => number.wrapping_neg(),
            (Unary::BitwiseNot, number) => !number,
            (Unary::LogicalNot, number) => (number == 0).into(),
        },
        Expr::BinaryOp(operator, left, right) => match (operator, value(left, environment)?) {
            (Binary::LogicalAnd, 0) => 0,
            (Binary::LogicalOr, left) if left != 0 => 1,
            (_, left) => combine(*operator, left, value(right, environment)?)?,
        },
        Expr::Conditional(condition, yes, no) => value(
            if value(condition, environment)? == 0 {
                no
            } else {
                yes
            },
            environment,
        )?,
        Expr::Assignment(target, operand) => {
            store(target, value(operand, environment)?, environment)?
        }
        Expr::BinaryAssignment(operator, target, operand) => {
            let result = combine(
                *operator,
                load(target, environment)?,
                value(operand, environment)?,
            )?;
            store(target, result, environment)?
        }
        Expr::UnaryAssignment(step, target) => {
            let old = load(target, environment)?;
            let is_increment = matches!(step, Step::PrefixIncrement | Step::PostfixIncrement);
            let new = store(
                target,
                old.wrapping_add(if is_increment { 1 } else { -1 }),
                environment,
            )?;
            if matches!(step, Step::PrefixIncrement | Step::PrefixDecrement) {
                new
            } else {
                old
            }
        }
    })
}

fn combine(operator: Binary, left: i64, right: i64) -> Result<i64> {
    Ok(match operator {
        Binary::Divide | Binary::Modulo if right == 0 => {
            return Err(Stop::failed("divide by zero"));
        }
        Binary::Power => left.wrapping_pow(
            right
                .try_into()
                .map_err(|_| Stop::failed("exponent less than 0"))?,
        ),
        Binary::Multiply => left.wrapping_mul(right),
        Binary::Divide => left.wrapping_div(right),
        Binary::Modulo => left.wrapping_rem(right),
        Binary::Comma => right,
        Binary::Add => left.wrapping_add(right),
        Binary::Subtract => left.wrapping_sub(right),
        Binary::ShiftLeft => left.wrapping_shl(right as u32),
        Binary::ShiftRight => left.wrapping_shr(right as u32),
        Binary::LessThan => (left < right).into(),
        Binary::LessThanOrEqualTo => (left <= right).into(),
        Binary::GreaterThan => (left > right).into(),
        Binary::GreaterThanOrEqualTo => (left >= right).into(),
        Binary::Equals => (left == right).into(),
        Binary::NotEquals => (left != right).into(),
        Binary::BitwiseAnd => left & right,
        Binary::BitwiseXor => left ^ right,
        Binary::BitwiseOr => left | right,
        Binary::LogicalAnd | Binary::LogicalOr => (right != 0).into(),
    })
}

fn name(target: &ArithmeticTarget) -> Result<&str> {
    match target {
        ArithmeticTarget::Variable(name) => Ok(name),
        ArithmeticTarget::ArrayElement(name, _) => Err(Stop::unsupported(format!("{name}[…]"))),
    }
}

fn load(target: &ArithmeticTarget, environment: &mut Environment) -> Result<i64> {
    match name(target)? {
        "RANDOM" => Ok(environment.random().into()),
        name => match environment.get(name).unwrap_or_default().trim() {
            "" => Ok(0),
            text => text
                .parse()
                .map_err(|_| Stop::unsupported(format!("$(({name})) with {name}={text}"))),
        },
    }
}

fn store(target: &ArithmeticTarget, number: i64, environment: &mut Environment) -> Result<i64> {
    environment.set(name(target)?, &number.to_string());
    Ok(number)
}
