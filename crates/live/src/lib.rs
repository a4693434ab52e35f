//! A running cluster, through the user's kubeconfig. Nothing is ever written.
//!
//! A [`Cluster`] is read once into a [`Recording`], or followed: then a [`Session`] adds each change
//! to the recording and keeps a [`Snapshot`] of the present up to date. Any moment of a recording is
//! a situation that `tsunagu_diagnose` answers, just as it does a paste.

mod cluster;
mod object;
mod recording;
mod session;
mod transitions;

pub use cluster::Cluster;
pub use recording::{Recording, Source};
pub use session::{Connection, Session, Snapshot, Status};
pub use transitions::{Transition, TransitionKind};

/// Milliseconds since the Unix epoch, according to the cluster's clock.
pub type Time = i64;
