//! A shell with `kubectl`, on a simulated cluster whose volumes hold files.
//!
//! A [`Terminal`] takes what the reader types. A [`Challenge`] sets one up and checks its goal, a
//! [`Session`] adds the history that undo and links replay, and a [`Workspace`] the drafts.
//! `ARCHITECTURE.md` has the layers.
//!
//! ```
//! use tsunagu_i18n::Lang;
//! use tsunagu_playground::Terminal;
//!
//! let mut terminal = Terminal::new(Lang::En);
//! terminal.run("kubectl run web --image nginx");
//! terminal.run("kubectl exec web -- sh -c 'echo hi > /usr/share/nginx/html/index.html'");
//! assert_eq!(terminal.run("kubectl exec web -- curl localhost").text, "hi\n");
//! ```

mod challenge;
mod cluster;
mod controllers;
mod error;
mod json;
mod kubectl;
pub mod limits;
mod notes;
mod objects;
pub mod packing;
mod placement;
mod runtime;
mod scenario;
mod schedule;
mod seeds;
mod session;
mod store;
mod template;
mod terminal;
mod timer;
mod typos;
mod why;
mod workspace;
mod yaml;

pub use challenge::data::main_file;
pub use challenge::{
    CHALLENGES, Challenge, Check, ControlKey, Debrief, FREE_PLAY, Prose, ScriptStep, TEMPLATE, Trap,
};
pub use cluster::{Cluster, PodDetails, PodFile, STORAGE_CLASSES, SandboxOwner, Snapshot};
pub use placement::{Machine, Placement};
pub use runtime::{FailureDomains, Supply};
pub use scenario::Scenario;
pub use session::{Entry, Session};
pub use store::schema;
pub use terminal::{Output, Terminal, status};
pub use tsunagu_databases::{has_rows, last_rows};
pub use tsunagu_protocol::{Block, Difficulty, Input, Progress, Status, Step};
pub use tsunagu_shell::{Data, Inode};
pub use why::Question;
pub use workspace::{Link, Workspace};
