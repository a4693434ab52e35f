//! The `volumes` lesson: provision, attach and mount a volume by hand.

mod demo;
mod scene;
pub mod text;
pub mod to_cluster;

pub use demo::{History, NODE_A, NODE_B, Settings, UserAction, latest_claim, rejected_pod};
pub use scene::{Cluster, Scene, Session};
