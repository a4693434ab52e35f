//! Stories: simulator scenarios written in YAML or JSON.
//!
//! A story has an initial state, a list of steps, and expectations about the results.
//!
//! ```
//! use tsunagu_i18n::Lang;
//! use tsunagu_story::Story;
//!
//! let text = "
//! title: A ReadWriteOnce volume cannot be attached to a second node
//! model: volume
//! given:
//!   classes: [{name: disk}]
//!   nodes: [{name: node-a}, {name: node-b}]
//!   claims: [{name: data, storageClassName: disk, storage: 20Gi, accessModes: [ReadWriteOnce]}]
//! steps:
//!   - attach: {claim: data, node: node-a}
//!   - attach: {claim: data, node: node-b}
//!     expect: {outcome: attached-elsewhere}
//! expect:
//!   volumes: {pv-1: {attached: [node-a]}}
//! ";
//! let report = Story::read("story.yaml", text.as_bytes())?.run(Lang::En)?;
//! assert!(report.passed());
//! assert_eq!(report.checks().count(), 2);
//!
//! // Errors have a location and, where possible, a suggestion.
//! let typo = text.replace("[node-a]", "[node-d]");
//! let error = Story::read("typo.yaml", typo.as_bytes()).unwrap_err();
//! assert_eq!(error.to_string(), "typo.yaml:13:31: unknown node `node-d`; did you mean `node-a`?");
//! # Ok::<(), tsunagu_story::Error>(())
//! ```
//!
//! `docs/story-format.md` describes the file format.
//!
//! # Layout
//!
//! Each module depends only on those listed before it.
//!
//! - `yaml` parses a file and deserializes it with source locations.
//! - `format` has the serde types that all models share.
//! - `expect` compares expectations with the observed state.
//! - `runner` validates and runs a story through the `ModelAdapter` trait.
//! - `models` implements that trait for each simulator. `models::volume` is the simplest example.

pub mod cluster;
mod error;
mod expect;
mod files;
mod format;
pub mod limits;
mod models;
mod runner;
mod story;
mod unit;
mod yaml;

pub use error::{Error, Location};
pub use expect::Check;
pub use files::files;
pub use format::{Rationale, Title};
pub use models::{MODELS, ModelInfo, schema};
pub use runner::{Line, LineKind, Rejection, Report, RuleInfo, StepReport};
pub use story::Story;
