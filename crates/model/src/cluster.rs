//! Volumes in motion: controllers, time, and a node that dies.
//!
//! The model `volume` is moved by hand. Here a person writes claims, pods and workloads, machines
//! lose power, and the controllers of a cluster do the rest, each in a file of its own. Time is
//! data: [`Command::Advance`] moves it on, and it jumps from one moment at which something is due
//! to the next. What real clusters leave open (how old the last lease was when the power went) a
//! world takes early, usually or late, by its [`Pace`](crate::time::Pace).
//!
//! ```
//! use tsunagu_model::Model;
//! use tsunagu_model::cluster::{Command, PodSpec, Rule, small};
//! use tsunagu_model::time::Millis;
//!
//! // A Deployment of one pod whose volume is for one node; its node loses power.
//! let mut world = small::world(small::Workload::Deployment, Default::default());
//! let node = world.pods().next().and_then(|(_, pod)| pod.on()).expect("it runs");
//! world.apply(&Command::PowerOff(node)).expect("there is a machine");
//! world.apply(&Command::Advance(Millis::hours(24))).expect("time passes");
//!
//! // A replacement exists, and a day later it still waits: the pod that nobody saw end wants
//! // the volume on the dead node, so the six minutes have not even begun.
//! let (waiting, _) = world.pods().last().expect("two pods");
//! let why = world.why(waiting);
//! assert_eq!(why.last().map(|link| link.rule), Some(Rule::UnconfirmedEnd));
//! assert!(why.last().is_some_and(|link| link.ends.never()));
//! ```
//!
//! Kubernetes v1.36. What each controller leaves out stands at the head of its file.

mod analysis;
mod api;
mod controllers;
mod simulation;
pub mod small;
mod sorted_set;
mod state;

pub use analysis::chain::{Ends, Link};
pub use analysis::data_loss::{DataLoss, LossKind};
pub use analysis::forecast::{Forecast, HORIZON, When};
pub use analysis::goal::Goal;
pub use analysis::impact::{Disruption, Impact, PodImpact};
pub use api::access_modes::Modes;
pub use api::command::{Actor, Command, Move};
pub use api::event::{About, Event, What};
pub use api::id::{ClaimId, ClassId, PodId, SnapshotId, VolumeId, WorkloadId};
pub use api::object::{
    Attachment, Claim, Condition, Effect, Node, Owner, Pod, PodPhase, ReplicaSet, Session, Volume,
    VolumePhase, Work, Workload,
};
pub use api::operation::Operation;
pub use api::quantity::{BadQuantity, Format, Quantity};
pub use api::quota::{QuotaUsage, ResourceQuota};
pub use api::resources::ResourceList;
pub use api::rule::{Refusal, Rule};
pub use api::scheduling::{
    Background, BackgroundPod, HostPort, NAMESPACE_NAME_LABEL, NODE_NAME_FIELD, POD_INDEX_LABEL,
    POD_NAME_LABEL, PodAffinityTerm, PodSelector, Scheduling, SpreadConstraint, Taint, Toleration,
};
pub use api::seen;
pub use api::selector::{Operator, Requirement, Term, one_of};
pub use api::snapshot::{Snapshot, SnapshotClass, SnapshotSpec, Taken};
pub use api::spec::{
    ClaimName, ClaimSpec, Class, Driver, Expand, HOSTNAME, Label, Limit, ManyNodes, NodeSpec, PodSpec,
    Source, StatefulSetPolicy, Tolerates, VolumeSpec, WorkloadKind, WorkloadSpec, ZONE,
};
pub use api::timings::{EVENT_TTL, Timings};
pub use controllers::csi;
pub use controllers::kubelet::writers::Damage;
pub use controllers::scheduler::volume_restrictions::SinglePods;
pub use controllers::scheduler::volume_zone::VolumeZones;
pub use controllers::volume::matching::Seeker;
pub use simulation::drain::{DisruptionBudget, DrainBlocker};
pub use simulation::initial_state::{BadGiven, Given};
pub use state::attach;
pub use state::world::{Fault, Flight, World};
pub use state::zones::{Rate, Shift, ZoneOutlook, ZoneState, Zones};
