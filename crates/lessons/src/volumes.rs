//! The `volumes` lesson: provision, attach and mount a volume by hand.
//!
//! "The chapter's demo" is [`Scene::Full`], which reproduces the demo in the book chapter "CSI and
//! volumes" (see the README). The other scenes are small figures that lead up to it.

mod calls;
mod cluster;
mod demo;
mod scene;
mod session;
pub mod text;
pub mod to_cluster;

pub use calls::{Call, Service};
pub use cluster::{Cluster, Contact};
pub use demo::{Class, History, NODE_A, NODE_B, Setting, Settings, UserAction, latest_claim};
pub use scene::Scene;
pub use session::Session;
