//! Runs `kubectl` commands on a simulated cluster.
//!
//! A [`Shell`] interprets one command line at a time. A [`Challenge`] sets one up and checks its
//! goal, and a [`Session`] adds the history that undo and links replay.
//!
//! ```
//! use tsunagu_i18n::Lang;
//! use tsunagu_playground::Shell;
//!
//! let mut shell = Shell::new(Lang::En);
//! shell.run("sim power-off node-a");
//! shell.run("sleep 1m");
//! assert!(shell.run("kubectl get node node-a").text.contains("NotReady"));
//! ```

mod args;
mod challenge;
mod cluster;
mod error;
mod json;
mod kind;
mod kubectl;
pub mod limits;
mod session;
mod shell;
mod template;

pub use challenge::{CHALLENGES, Challenge, Goal, Progress};
pub use cluster::{Cluster, STORAGE_CLASSES};
pub use session::{Entry, Input, Session};
pub use shell::{Output, Question, Shell, Status};
