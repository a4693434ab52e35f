//! The functions, and MySQL's system variables, that identify the server or generate data.
//!
//! Not modeled: all others. `count` is a part of [`select`](super::select).

use super::expression::Scope;
use super::name::is_reserved;
use super::types::Class;
use super::value::{Value, format_time};
use super::{Error, Result, Transaction};
use crate::gap::Gap;
use crate::{Release, read_text, utc};
use sqlparser::ast::{self, Expr, FunctionArg, FunctionArgExpr, FunctionArguments};

/// A call without modifiers such as `DISTINCT` or `OVER`, and without named arguments.
pub(super) struct FunctionCall<'e> {
    /// In lower case.
    pub(super) name: String,
    pub(super) arguments: Vec<&'e FunctionArgExpr>,
}

impl<'e> FunctionCall<'e> {
    /// Returns the function call that an expression consists of. Returns `None` for any other
    /// expression, and for a call with modifiers or named arguments.
    pub(super) fn of(expression: &'e Expr, release: &Release) -> Option<FunctionCall<'e>> {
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
        if !within_group.is_empty() {
            return None;
        }

        let name = name.to_string().to_lowercase();
        let given = match args {
            FunctionArguments::None => &[][..],
            // PostgreSQL's keywords, such as `current_date`, take no parentheses.
            _ if release.is_postgres() && is_reserved(&name, release) => return None,
            FunctionArguments::List(list)
                if list.duplicate_treatment.is_none() && list.clauses.is_empty() =>
            {
                &list.args
            }
            _ => return None,
        };
        let arguments = given.iter().map(|argument| match argument {
            FunctionArg::Unnamed(argument) => Some(argument),
            _ => None,
        });
        Some(FunctionCall {
            name,
            arguments: arguments.collect::<Option<_>>()?,
        })
    }
}

impl Transaction<'_, '_> {
    /// Evaluates the arguments of a call, and then its function.
    pub(super) fn call(&mut self, call: &FunctionCall<'_>, scope: Scope<'_>) -> Result<Value> {
        let mut arguments = Vec::new();
        for argument in &call.arguments {
            let FunctionArgExpr::Expr(expression) = argument else {
                return Err(Error::unsupported(&call.name));
            };
            arguments.push(self.evaluate(expression, scope)?);
        }
        self.function(&call.name, &arguments)
    }

    /// Returns the value of a function, or of a variable such as `@@version`. The name is in lower
    /// case.
    pub(super) fn function(&mut self, name: &str, arguments: &[Value]) -> Result<Value> {
        match (name, arguments) {
            ("now" | "current_timestamp", []) => Ok(self.current_timestamp()),
            ("current_date", []) => Ok(self.current_date()),
            ("version", []) => Ok(Value::new(Class::Text, self.release)),
            ("md5", [argument]) if argument.class.is_text() => Ok(md5(argument)),
            _ if self.release.is_postgres() => self.postgres_function(name, arguments),
            _ => self.mysql_function(name, arguments),
        }
    }

    /// Returns the current time, with its time zone in PostgreSQL, and in whole seconds in MySQL.
    pub(super) fn current_timestamp(&self) -> Value {
        let now = self.files.now();
        if self.release.is_postgres() {
            time_value(now, Class::TimestampTz)
        } else {
            time_value(now - now % 1000, Class::Timestamp)
        }
    }

    fn current_date(&self) -> Value {
        time_value(self.files.now(), Class::Date)
    }

    fn postgres_function(&mut self, name: &str, arguments: &[Value]) -> Result<Value> {
        Ok(match (name, arguments) {
            ("current_database", []) => Value::nullable_text(self.login.database.clone()),
            ("current_user", []) => Value::new(Class::Text, &self.login.account.user),
            ("random", []) => Value::new(Class::Float, self.login.generator.f64()),
            _ => return Err(Error::unsupported(name)),
        })
    }

    fn mysql_function(&mut self, name: &str, arguments: &[Value]) -> Result<Value> {
        Ok(match (name, arguments) {
            ("concat", [_, ..]) => concatenate(arguments)?,
            ("curdate", []) => self.current_date(),
            ("database", []) => Value::nullable_text(self.login.database.clone()),
            ("rand", []) => Value::new(Class::Float, self.login.generator.f64()),
            ("@@datadir", []) => Value::new(Class::Text, self.directory.file("")),
            ("@@hostname", []) => {
                let line = read_text(self.files, "/etc/hostname").ok();
                Value::nullable_text(line.map(|line| line.trim().into()))
            }
            ("@@version", []) => Value::new(Class::Text, self.release),
            _ => return Err(Error::unsupported(name)),
        })
    }
}

/// Joins the texts of values, or returns `NULL` if any value is `NULL`. A Boolean is unsupported,
/// because it would become `true` and not `t`.
pub(super) fn concatenate(values: &[Value]) -> Result<Value> {
    if values.iter().any(|value| value.class == Class::Boolean) {
        return Err(Gap::MixedTypes.into());
    }
    let texts = values
        .iter()
        .map(|value| value.text.is_some().then(|| value.unpadded()));
    Ok(Value::nullable_text(texts.collect()))
}

fn md5(value: &Value) -> Value {
    let digest = value
        .text
        .is_some()
        .then(|| tsunagu_shell::md5(value.unpadded()));
    Value::nullable_text(digest)
}

fn time_value(unix_millis: u64, class: Class) -> Value {
    Value::new(class, format_time(utc(unix_millis), class))
}
