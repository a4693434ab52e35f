//! The subset of SQL that PostgreSQL and MySQL share here.
//!
//! [`syntax`] accepts only what [`execute`] implements, and [`value`] only what it can compute
//! exactly. Everything else is [`Error::Unsupported`], so that no answer is silently wrong.
//!
//! Not modeled: transactions that span requests, joins, grouping, indexes, foreign keys, changes to
//! a table's columns, and the creation of users.

pub(crate) mod catalog;
mod condition;
mod convert;
pub(crate) mod directory;
mod error;
pub(crate) mod execute;
mod expression;
mod fault;
mod function;
mod name;
mod outcome;
pub(crate) mod script;
mod select;
mod show;
mod statement;
mod syntax;
mod system_view;
pub(crate) mod types;
mod value;
mod write;

pub(crate) use error::{Error, Rejection, Result};
pub(crate) use name::is_simple_name;
pub(crate) use outcome::{Field, Outcome, ResultSet, count_rows};
