//! Validating and running stories, independently of the model.

mod adapter;
mod explain;
mod report;
mod run;
mod scenario;
mod schema;

pub(crate) use adapter::{AliasedAction, Aliases, Context, Formatters, ModelAdapter, SetupAction};
pub use explain::{Line, LineKind};
pub use report::{Rejection, Report, RuleInfo, StepReport};
pub(crate) use run::Runnable;
pub(crate) use scenario::Scenario;
pub(crate) use schema::model_schema;
