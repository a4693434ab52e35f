//! What a paste says about the cluster: objects with what was seen of them, and events.
//!
//! What was not seen is `None`. That is never the same as healthy.

mod constraints;
mod event;
mod fact;
mod kind;
mod meta;
mod node;
mod policy;
mod reconcile;
mod resources;
mod state;
mod storage;
mod table;
mod workload;

pub(crate) use constraints::effect;
pub use constraints::{Constraints, NOT_READY, OUT_OF_SERVICE, PER_POD_LABELS, UNREACHABLE};
pub use event::{Event, REPEAT_INTERVAL};
pub(crate) use fact::BLUR;
pub use fact::{Fact, Places, TextFact, When, fact, filled, lines, many_nodes, text};
pub use kind::Kind;
pub use meta::{Meta, Object};
pub use node::Node;
pub use policy::{DisruptionBudget, JobPolicy, LimitRange, LimitRangeItem, ResourceQuota};
pub(crate) use resources::ContainerType;
pub use resources::{Container, PodResources, Requirements};
pub use state::Situation;
pub use storage::{Attachment, Claim, Class, Driver, NO_PROVISIONER, Volume};
pub use table::Table;
pub(crate) use workload::REVISION_LABEL;
pub use workload::{Pod, Workload, WorkloadKey};
