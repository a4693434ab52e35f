//! Read-only access to a live cluster through the user's kubeconfig.
//!
//! [`Cluster::read`] returns the current state, which can be passed to `tsunagu_why` just like
//! parsed kubectl output. [`Cluster::read_pod`] reads only what one pod depends on,
//! [`Cluster::widen`] reads all namespaces if a diagnosis depends on objects in other namespaces,
//! and [`Cluster::read_logs`] adds the logs that may contain a root cause.
//!
//! [`Cluster::record`] starts a [`Recording`]. A [`Session`] can then watch the cluster, append
//! each change to the recording and keep a [`Snapshot`] up to date.

mod cluster;
mod dependencies;
mod logs;
mod object;
mod recording;
mod scope;
mod session;
pub mod text;
mod transitions;
mod watch;

pub use cluster::{Cluster, Reading};
pub use logs::LogReport;
pub use recording::{Recording, Source};
pub use scope::{WideningReason, is_cluster_scoped};
pub use session::{Connection, Session, Snapshot, Status};
pub use transitions::{Transition, TransitionKind};

/// Milliseconds since the Unix epoch, according to the cluster's clock.
pub type Time = i64;
