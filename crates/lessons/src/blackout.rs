//! One blackout, three answers: what disappears tonight, and who can still write, which pods come
//! back, whose files are safe.
//!
//! A [`Layout`] is one small cluster over a few sites. A [`Question`] says what is lost and for how
//! long; the [`Answer`] is what the three models say to it, joined by time: [`quorum`](tsunagu_model::quorum)
//! who leads and reaches whom, [`cluster`](tsunagu_model::cluster) what controllers, kubelets and pods do,
//! [`sandbox`](tsunagu_model::sandbox) what becomes of sessions. No rule of theirs stands here; those that
//! do join the answers: who is served at which balancer, and what a store that is lost takes along.
//!
//! ```
//! use tsunagu_model::Model;
//! use tsunagu_lessons::blackout::{Back, Command, Question, Example};
//!
//! // Two of three voters on one hypervisor, which is lost for good.
//! let mut world = Example::TwoSites.world();
//! let lost = world.layout().domain_named("hv-a").expect("of the example");
//! let question = Question { lost: [lost].into_iter().collect(), lasts: None };
//! world.apply(&Command::Lose(question)).expect("it can be lost");
//!
//! // Nothing can be written, ever; and every pod runs on and is served as before.
//! let answer = world.answer().expect("it was asked");
//! assert_eq!(answer.writes, Back::Never);
//! assert!(answer.apps.iter().all(|app| app.full == Back::Kept));
//! ```
//!
//! Left out: readiness probes, so a pod that hangs stays in the list; calls to a driver whose store is lost, which
//! succeed here, while the pod still has no disk; loads, and so what fits on the nodes that are left; a store or a balancer that fails
//! in part; clocks, certificates and names; users who are in a site that is cut off; the health
//! checks of balancers, which follow at once. Users find any balancer that lives, and a lost store
//! loses nothing: what was in it is there when it returns. A machine that was off needs as long to
//! start as a node does; etcd's own timers are its defaults. The controllers
//! lead where they can write: that a lost one led, and another takes over 17 s later, is not told.

mod advice;
mod example;
mod layout;
mod nesting;
mod report;
mod rule;
mod service;
mod sessions;
mod simulation;
pub mod state;
mod world;

pub use advice::RunbookStep;
pub use example::Example;
pub use layout::{AppSpec, InvalidLayout, Layout, Machine, MachineRole};
pub use report::{
    AtCheckpoints, Checkpoint, LoadBalancerReport, ModelEvent, OutageReport, Recovery, Risk,
    SessionReport, TimedEvent, VolumeReport, WorkloadReport,
};
pub use rule::{Rejection, Rule};
pub use service::{Availability, Outcome};
pub use sessions::SessionStatus;
pub use world::{Command, Outage, World};
