//! Simulates the volume lifecycle with controllers, time and node failures.
//!
//! In the `volume` model, the user performs every step. Here the user creates PVCs, pods and
//! workloads, machines lose power, and the controllers do the rest. Each controller has its own
//! module.
//!
//! Time is part of the state: [`Command::Advance`] moves the clock by jumping from one scheduled
//! step to the next. Some timings vary in real clusters, such as the age of the last lease when
//! power is lost. A simulated cluster runs with their earliest, typical or latest values, as its
//! [`TimingCase`](crate::time::TimingCase) selects, and a [`Forecast`] runs all three cases.
//!
//! ```
//! use tsunagu_model::Model;
//! use tsunagu_model::cluster::{Command, Rule, examples};
//! use tsunagu_model::time::Millis;
//!
//! // The node of a single-replica Deployment with a ReadWriteOnce volume loses power.
//! let mut world = examples::world(examples::Workload::Deployment, Default::default());
//! let node = world.pods().find_map(|(_, pod)| pod.node_id()).expect("the pod is scheduled");
//! world.apply(&Command::PowerOff(node)).expect("the node exists");
//! world.apply(&Command::Advance(Millis::hours(24))).expect("time can always advance");
//!
//! // A day later the replacement is still waiting. The old pod's termination is unconfirmed, so
//! // the attach/detach controller keeps the volume attached to the old node, and has not started
//! // the six-minute timer for a force detach.
//! let (replacement, _) = world.pods().last().expect("there are two pods");
//! let blockers = world.pod_blockers(replacement);
//! let root_cause = blockers.last().expect("the pod is blocked");
//! assert_eq!(root_cause.rule, Rule::TerminationUnconfirmed);
//! assert!(root_cause.resolution.is_never());
//! ```
//!
//! The model follows Kubernetes v1.36. Each controller's module documentation lists what it does
//! not model. VolumeSnapshots are not modeled.
//!
//! # Layers
//!
//! The code has five layers, and each imports only from those listed before it. All layers except
//! `api` define methods on [`World`].
//!
//! 1. `api`: specs, objects, commands, events and rules.
//! 2. `state`: [`World`], and the state that controllers keep in memory.
//! 3. `controllers`: the scheduler, the kubelet, the other controllers and the CSI sidecars.
//! 4. `simulation`: command handling, the clock, and conversion from and to snapshots.
//! 5. `analysis`: what blocks an object, when it will recover, and what an action would disrupt.

mod analysis;
mod api;
mod controllers;
pub mod examples;
mod simulation;
mod sorted_set;
mod state;

pub use analysis::chain::{Blocker, Resolution};
pub use analysis::forecast::{Eta, Forecast, HORIZON};
pub use analysis::goal::Goal;
pub use analysis::impact::{Disruption, Impact, PodImpact};
pub use api::access_modes::AccessModes;
pub use api::command::{Actor, Command, ControllerAction};
pub use api::event::{Event, EventKind, ObjectRefs};
pub use api::id::{ClaimId, ClassId, PodId, VolumeId, WorkloadId};
pub use api::object::{
    Claim, DriverCall, Node, Owner, Pod, PodPhase, ReplicaSet, ResizeCondition, TaintEffect,
    Volume, VolumeAttachment, VolumePhase, Workload, WriteSession,
};
pub use api::observed;
pub use api::operation::Operation;
pub use api::placement::Placement;
pub use api::quantity::{Format, ParseQuantityError, Quantity};
pub use api::quota::{QuotaUsage, ResourceQuota};
pub use api::resources::ResourceList;
pub use api::rule::{Rejection, Rule};
pub use api::scheduling::{
    Background, BackgroundPod, HostPort, NAMESPACE_NAME_LABEL, NODE_NAME_FIELD, POD_INDEX_LABEL,
    POD_NAME_LABEL, PodAffinityTerm, PodSelector, Scheduling, SelectorKey, SpreadConstraint, Taint,
    Toleration,
};
pub use api::selector::{NodeSelectorTerm, Operator, Requirement, terms_for_any_label};
pub use api::spec::{
    ClaimRef, ClaimSpec, CsiDriver, ExpansionSupport, HOSTNAME, Label, MultiNodeSupport,
    NoExecuteToleration, NodeSpec, PodSpec, StatefulSetPolicy, StorageClass, VolumeLimit,
    VolumeSpec, WorkloadKind, WorkloadSpec, ZONE,
};
pub use api::timings::{EVENT_TTL, Timings};
pub use controllers::csi;
pub use controllers::kubelet::writers::Damage;
pub use controllers::scheduler::volume_restrictions::VolumeRestrictions;
pub use controllers::scheduler::volume_zone::VolumeZones;
pub use controllers::volume::matching::ClaimMatcher;
pub use simulation::drain::{DisruptionBudget, DrainBlocker};
pub use simulation::initial_state::{InitialState, InvalidInitialState};
pub use state::attach;
pub use state::world::{CallFault, InFlightCall, World};
pub use state::zones::{
    DisruptionChange, EvictionInterval, NodeCounts, ZoneState, ZoneStatus, Zones,
};
