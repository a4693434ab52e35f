//! Parses the output of `kubectl` and `etcdctl`, and manifests.
//!
//! [`read`] accepts any mix of tables, `describe` output, YAML, JSON and logs, even if truncated.
//! It returns an [`ObservedState`], in which every value keeps the input line that it came from.
//!
//! ```
//! let table = "\
//! NAME    READY   STATUS    RESTARTS   AGE
//! web-0   0/1     Pending   0          5m
//! ";
//! let observed = tsunagu_parser::read(table);
//! assert!(observed.pods.get("", "web-0").is_some());
//! ```

pub mod etcdctl;
pub mod message;
pub mod observed;
pub mod parse;
mod phrases;
mod redact;
mod syntax;
pub mod unapplied;
pub mod unnamed;

pub use observed::ObservedState;
pub use parse::{Resource, read, read_from};
pub use redact::{redact, redact_unnamed};
pub use syntax::lines::Lines;
pub use syntax::time::parse_age;
pub use tsunagu_manifests::selector;
