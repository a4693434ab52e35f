//! Simulates an etcd cluster: voting members, failure domains, network links and leader election.
//!
//! Members fail independently only if they share no dependencies. A [`Placement`] lists the failure
//! domains that each member and each link between members depends on. From it, the model computes
//! which members can become leader, which requests each endpoint serves, and which failures lose
//! quorum.
//!
//! ```
//! use tsunagu_model::Model;
//! use tsunagu_model::quorum::{
//!     Command, Dependencies, Domain, DomainId, DomainKind, Domains, Member, Numbered, Placement,
//!     Settings, World,
//! };
//!
//! // Two voting members in site A, and one in site B.
//! let site = |name: &str| Domain { name: name.into(), kind: DomainKind::Site };
//! let sites = vec![site("site-a"), site("site-b")];
//! let [a, b] = [0, 1].map(DomainId::numbered);
//! let voters = [("m1", a), ("m2", a), ("m3", b)]
//!     .map(|(name, domain)| Member::voter(name, Dependencies::all([domain])));
//! let placement = Placement::new(sites, voters.into(), Vec::new()).expect("the input is valid");
//!
//! // Site A is a single point of failure: it is the only domain whose failure alone loses quorum.
//! let (already_failed, max_size) = (Domains::EMPTY, 1);
//! assert_eq!(placement.minimal_cuts(already_failed, max_size), [Domains::singleton(a)]);
//!
//! // The cluster keeps its leader when site B fails.
//! let mut world = World::new(placement, Settings::default(), None).expect("any member may lead");
//! world.apply(&Command::Fail(Domains::singleton(b))).expect("the site exists");
//! assert!(world.leader().is_some());
//! ```
//!
//! Not modeled: one-way link failures; the network between a client and a member; disks that are
//! slow or do not honor `fsync`; authentication; downgrades; learner lag (a reachable learner is
//! always up to date); membership changes; disaster recovery; external etcd.
//!
//! If several members are electable, the first one wins. In etcd this depends on randomized
//! timeouts, so use [`Command::MoveLeader`] to explore the other outcomes.

mod advice;
#[cfg(feature = "testing")]
mod candidates;
mod command;
mod cuts;
mod decide;
mod election;
mod event;
mod evolve;
mod placement;
mod reach;
mod rule;
mod service;
mod set;
mod settle;
mod tally;
mod world;

pub use advice::PlacementChange;
pub use command::Command;
pub use election::{InvalidTimers, LinkMargin, Timers, WritePause};
pub use event::Event;
pub use placement::{
    Dependencies, Domain, DomainId, DomainKind, Domains, InvalidPlacement, Link, LinkEnds, Member,
    MemberId, Members, Placement, ProcessState, Role,
};
pub use reach::{Reachability, VoteCount};
pub use rule::{Rejection, Rule};
pub use service::{ApiServerStatus, CACHED_READS, ClusterFunction, EndpointStatus};
pub use set::{BitSet, Numbered};
pub use tally::{fault_tolerance, quorum};
pub use world::{Settings, World};
