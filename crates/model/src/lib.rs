//! How storage reaches a program in a cluster: the rules, and nothing else.
//!
//! ```
//! use tsunagu_model::Timeline;
//! use tsunagu_model::place::{Name, NodeId};
//! use tsunagu_model::volume::{AccessMode, Binding, ClaimId, ClaimSpec, Class, Command, Node, Reclaim, Rule, World};
//!
//! let name = |text| Name::new(text).expect("a valid name");
//! let class = Class { name: name("disk"), binding: Binding::Immediate, reclaim: Reclaim::Delete };
//! let nodes = ["node-a", "node-b"].map(|text| Node { name: name(text), zone: None });
//! let mut timeline = Timeline::new(World::new([class], nodes).expect("unique names"));
//!
//! let spec = ClaimSpec::new(name("data"), name("disk"), 20, AccessMode::ReadWriteOnce);
//! timeline.apply(Command::Request(spec));
//! let claim = ClaimId::nth(0);
//! let [node_a, node_b] = [0, 1].map(NodeId::nth);
//!
//! // ReadWriteOnce counts nodes: two pods of one node may share ...
//! timeline.apply(Command::Attach { claim, node: node_a });
//! timeline.apply(timeline.now().next_mount(claim, node_a));
//! timeline.apply(timeline.now().next_mount(claim, node_a));
//! assert!(timeline.last().is_some_and(|step| step.outcome.is_ok()));
//!
//! // ... and a second node may not.
//! let step = timeline.apply(Command::Attach { claim, node: node_b });
//! assert_eq!(step.refusal().map(|refusal| refusal.rule()), Some(Rule::AttachedElsewhere));
//! ```
//!
//! - [`place`]: names, zones and nodes, the vocabulary that the models share.
//! - [`quorum`]: voters, failure domains, links and leaders.
//! - [`volume`]: claim, provision, attach, mount, by hand.
//! - [`cluster`]: the same in motion: controllers, time, and nodes that die.
//! - [`sandbox`]: late binding: warm sandboxes, and a volume that arrives after the start.
//! - [`time`]: moments, and the ranges that real systems keep to.
//! - [`timeline`]: steps, undo, seek, replay: one mechanism for page, stories and permalinks.
//!
//! There is no clock, no chance, no sentence and no I/O here. `#![no_std]` holds without
//! exception, so that a use of the operating system has to be asked for in writing.
#![no_std]

extern crate alloc;

pub mod cluster;
mod hash;
mod id;
mod model;
pub mod place;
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
