//! Voters, failure domains, links and leaders: how many chances three machines are.
//!
//! A vote is a member's; whether two votes are two chances is decided by what both need. A
//! [`Placement`] says what each voter and each way between two needs to live; the answers are
//! computed from it: who can lead, what is served where, which losses are fatal.
//!
//! ```
//! use tsunagu_model::Model;
//! use tsunagu_model::quorum::{Command, Domain, DomainId, Domains, Kind, Member, Needs, Numbered};
//! use tsunagu_model::quorum::{Placement, Settings, World};
//!
//! // Two voters in site A and one in site B.
//! let sites = ["site-a", "site-b"].map(|name| Domain { name: name.into(), kind: Kind::Site });
//! let [a, b] = [0, 1].map(DomainId::numbered);
//! let voters = [("m1", a), ("m2", a), ("m3", b)].map(|(name, site)| Member::voter(name, Needs::all([site])));
//! let placement = Placement::new(sites.into(), voters.into(), Vec::new()).expect("a valid placement");
//!
//! // Site A is a single point of failure.
//! assert_eq!(placement.minimal_cuts(Domains::EMPTY, 1), [Domains::one(a)]);
//!
//! // The cluster keeps its leader when site B fails.
//! let mut world = World::new(placement, Settings::default(), None).expect("no leader is requested");
//! world.apply(&Command::Fail(Domains::one(b))).expect("the site exists");
//! assert!(world.leader().is_some());
//! ```
//!
//! Left out: ways that carry one direction only; a client's way to a member;
//! disks that lie or are slow; authentication; downgrades; learners' lag (one that is reached has
//! the log). Member changes are asked of the leader and counted at once. Of several members that
//! can be elected the first is, since whose timeout ends first is chance: `MoveLeader` shows another.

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
pub use command::{Actor, Command};
pub use election::{InvalidTimers, LatencyMargin, Timers, WritePause};
pub use event::Event;
pub use placement::{
    Dependencies, Domain, DomainId, DomainKind, Domains, InvalidPlacement, Link, LinkEnds, Member,
    MemberId, Members, Placement, ProcessState, Role,
};
pub use reach::{Reachability, VoteCount};
pub use rule::{Rejection, Rule};
pub use service::{ApiServerStatus, CACHED_READS, ClusterFunction, EndpointStatus};
pub use set::{BitSet, Numbered};
pub use tally::{
    VoteResult, blocking_failures, fault_tolerance, joint_vote_result, quorum, vote_result,
};
pub use world::{ApiServer, Settings, World};
