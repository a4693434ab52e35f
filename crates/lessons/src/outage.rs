//! The `outage` lesson: when a failure domain goes down, does the API still accept writes, which
//! pods recover, and which requests are served?
//!
//! A [`Layout`] is a small cluster that spans a few sites, and an [`Outage`] defines what fails and
//! for how long. The [`OutageReport`] combines two models on one timeline:
//!
//! - [`quorum`](tsunagu_model::quorum) for etcd leadership and reachability,
//! - [`cluster`](tsunagu_model::cluster) for controllers, kubelets and pods.
//!
//! The figures are [`inquiry`] and [`request_path`]. Both show the smaller cluster of the [`shop`].
//!
//! This module adds only the rules that connect them: which requests each load balancer can serve,
//! and what depends on a failed storage backend.
//!
//! ```
//! use tsunagu_lessons::outage::{Command, Example, Outage, Recovery};
//! use tsunagu_model::Model;
//! use tsunagu_model::quorum::Domains;
//!
//! // Two of the three etcd members run on one hypervisor, which fails permanently.
//! let mut world = Example::TwoSites.world();
//! let hypervisor = world.domain_named("hv-a").expect("the domain exists");
//! let outage = Outage { failed: Domains::singleton(hypervisor), duration: None };
//! world.apply(&Command::SimulateOutage(outage)).expect("the outage is valid");
//!
//! // The API never accepts writes again, but all pods keep running.
//! let report = world.report().expect("an outage was simulated");
//! assert_eq!(report.write_recovery, Recovery::Never);
//! assert!(report.workloads.iter().all(|w| w.all_pods_recovery == Recovery::Unaffected));
//! ```
//!
//! # Simplifications
//!
//! - There are no readiness probes, so a hung pod remains an endpoint.
//! - CSI calls for a disk succeed while the storage backend is down, although the pod cannot use the
//!   volume. Only a pod with a file share fails to start. The backend loses no data.
//! - Load is not modeled, so the remaining nodes always have enough capacity.
//! - Storage backends and load balancers never fail partially, and health checks react instantly.
//! - Users reach any load balancer that is up. No user is inside a partitioned site.
//! - Clock skew, certificates and DNS are not modeled.
//! - Every machine takes as long to boot as a node, and etcd uses its default timers.
//! - Controllers run whenever the API is writable. Their leader failover (17 s) is ignored.

mod advice;
mod example;
pub mod inquiry;
mod layout;
mod report;
pub mod request_path;
mod rule;
mod service;
pub mod shop;
mod simulation;
pub mod text;
mod world;

pub use advice::{RunbookStep, runbook_steps};
pub use example::Example;
pub use layout::{AppSpec, Layout, Machine, MachineRole, VolumeKind};
pub use report::{LoadBalancerReport, OutageReport, Recovery, VolumeReport, WorkloadReport};
pub use rule::{Rejection, Rule};
pub use service::{Availability, Outcome};
pub use simulation::{Checkpoint, ModelEvent, Outage, TimedEvent};
pub use world::{Command, World};
