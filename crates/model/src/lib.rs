//! The `no_std` core of Tsunagu: deterministic simulators of Kubernetes storage.
//!
//! This is the story of the book chapter "CSI and volumes", told with the [`volume`] model:
//!
//! ```
//! use tsunagu_model::Model;
//! use tsunagu_model::names::{Name, NodeId};
//! use tsunagu_model::volume::{
//!     AccessMode, ClaimSpec, Command, Node, ReclaimPolicy, Rejection, StorageClass,
//!     VolumeBindingMode, World,
//! };
//!
//! fn main() -> Result<(), Box<dyn std::error::Error>> {
//!     // A cluster has one StorageClass and two nodes.
//!     let (disk, data) = (Name::new("disk")?, Name::new("data")?);
//!     let class = StorageClass {
//!         name: disk.clone(),
//!         binding_mode: VolumeBindingMode::Immediate,
//!         reclaim_policy: ReclaimPolicy::Delete,
//!     };
//!     let names = [Name::new("node-a")?, Name::new("node-b")?];
//!     let mut world = World::new([class], names.map(|name| Node { name, zone: None }))?;
//!     let [node_a, node_b] = [0, 1].map(NodeId::from_index);
//!
//!     // A PVC asks for 20 GiB, and gets a volume.
//!     let spec = ClaimSpec::new(data.clone(), disk, 20, AccessMode::ReadWriteOnce);
//!     world.apply(&Command::CreateClaim(spec))?;
//!     let claim = world.claim_named(&data)?;
//!
//!     // ReadWriteOnce means one node, not one pod: two pods on node-a share the volume.
//!     world.apply(&Command::Attach { claim, node: node_a })?;
//!     world.apply(&Command::Mount { claim, node: node_a, pod: Name::new("web-1")? })?;
//!     world.apply(&Command::Mount { claim, node: node_a, pod: Name::new("web-2")? })?;
//!     assert_eq!(world.volume_of(claim)?.mount_count(), 2);
//!
//!     // node-b is refused. This is Kubernetes' Multi-Attach error.
//!     let attach_to_b = Command::Attach { claim, node: node_b };
//!     let rejection = world.apply(&attach_to_b).unwrap_err();
//!     assert_eq!(rejection.to_string(), "attached-elsewhere");
//!
//!     // The volume can move only after it has been unmounted and detached, in that order.
//!     let detach = Command::Detach { claim, node: Some(node_a) };
//!     assert!(matches!(world.apply(&detach), Err(Rejection::StillMounted { pods: 2, .. })));
//!     world.apply(&Command::UnmountAll { claim })?;
//!     world.apply(&detach)?;
//!     world.apply(&attach_to_b)?;
//!     Ok(())
//! }
//! ```
//!
//! Each simulator is a [`Model`]: a state, and commands that yield events or a rejection.
//!
//! - [`volume`]: the volume lifecycle (provision, attach, mount), driven one step at a time.
//! - [`cluster`]: the same lifecycle with controllers, time and node failures.
//! - [`quorum`]: etcd members, failure domains, network links and leader election.
//! - [`sandbox`]: late binding, which mounts a volume into a sandbox that is already running.
//! - [`names`]: names, zones and node IDs, shared by all models.
//! - [`time`]: simulated time, and ranges of durations.
//! - [`timeline`]: a model with the history of its commands.
//!
//! This crate has no real clock, randomness, user-facing messages or I/O. It is always
//! `#![no_std]`, which keeps it from using the operating system by accident.
#![no_std]

extern crate alloc;

pub mod cluster;
mod hash;
mod id;
mod model;
pub mod names;
pub mod quorum;
mod rule;
pub mod sandbox;
mod source;
#[cfg(feature = "testing")]
pub mod testing;
pub mod time;
pub mod timeline;
mod variants;
pub mod volume;

pub use model::Model;
pub use source::Source;
pub use timeline::{Start, Step, Timeline};
pub use variants::variants;
