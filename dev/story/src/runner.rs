//! Validating and running stories, independently of the model.

mod adapter;
mod report;
mod run;
mod scenario;

pub(crate) use adapter::{AliasedAction, Aliases, Context, ModelAdapter};
pub use report::{Report, pluralize};
pub(crate) use run::Runnable;
pub(crate) use scenario::Scenario;
