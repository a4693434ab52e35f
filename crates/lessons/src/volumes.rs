//! The `volumes` lesson: provision, attach and mount a volume by hand.

mod cluster;
mod demo;
mod scene;
mod session;
pub mod text;
pub mod to_cluster;

pub use cluster::Cluster;
pub use demo::{History, NODE_A, NODE_B, Setting, Settings, UserAction, latest_claim};
pub use scene::Scene;
pub use session::Session;
