//! Deterministic simulators of Kubernetes storage, etcd quorum and agent sandboxes.
//!
//! ```
//! use tsunagu_model::Timeline;
//! use tsunagu_model::names::{Name, NodeId};
//! use tsunagu_model::volume::{
//!     AccessMode, ClaimId, ClaimSpec, Command, Node, ReclaimPolicy, Rule, StorageClass,
//!     VolumeBindingMode, World,
//! };
//!
//! let name = |text| Name::new(text).expect("the name is valid");
//! let class = StorageClass {
//!     name: name("disk"),
//!     binding_mode: VolumeBindingMode::Immediate,
//!     reclaim_policy: ReclaimPolicy::Delete,
//! };
//! let nodes = ["node-a", "node-b"].map(|text| Node { name: name(text), zone: None });
//! let mut timeline = Timeline::new(World::new([class], nodes).expect("the names are unique"));
//!
//! let spec = ClaimSpec::new(name("data"), name("disk"), 20, AccessMode::ReadWriteOnce);
//! timeline.apply(Command::CreateClaim(spec));
//! let claim = ClaimId::from_index(0);
//! let [node_a, node_b] = [0, 1].map(NodeId::from_index);
//!
//! // ReadWriteOnce allows multiple pods on the same node to use the volume.
//! timeline.apply(Command::Attach { claim, node: node_a });
//! timeline.apply(timeline.now().next_mount(claim, node_a));
//! timeline.apply(timeline.now().next_mount(claim, node_a));
//! assert!(timeline.last().is_some_and(|step| step.outcome.is_ok()));
//!
//! // Attaching it to a second node is rejected.
//! let step = timeline.apply(Command::Attach { claim, node: node_b });
//! assert_eq!(step.rejection().map(|rejection| rejection.rule()), Some(Rule::AttachedElsewhere));
//! ```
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
