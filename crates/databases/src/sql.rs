//! The subset of SQL that PostgreSQL and MySQL share here.
//!
//! A request is a [`Transaction`]. It lets [`syntax`] read the statements, and [`execute`] run them
//! on copies of the [`catalog`] and of the tables, and then writes the copies to the [`directory`].
//!
//! [`syntax`] accepts only what [`execute`] implements, and [`value`] only what it can compute
//! exactly. Everything else is [`Error::Unsupported`], so that no answer is silently wrong.
//!
//! Not modeled: transactions that span requests, joins, grouping, indexes, foreign keys, changes to
//! a table's columns, and the creation of users.

pub(crate) mod catalog;
mod condition;
mod constraint;
mod convert;
pub(crate) mod directory;
mod error;
mod execute;
mod expression;
mod fault;
mod function;
mod insert;
mod lookup;
mod name;
mod outcome;
mod schema;
pub(crate) mod script;
mod select;
mod show;
mod statement;
mod syntax;
mod system_view;
mod transaction;
pub(crate) mod types;
mod value;
mod write;

pub(crate) use error::{Error, Rejection, Result};
pub(crate) use name::is_simple_name;
pub(crate) use outcome::{Field, Outcome, ResultSet, count_rows};
pub(crate) use transaction::{Login, Transaction};
