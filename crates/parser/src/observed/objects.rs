//! The Kubernetes objects that are read, with only the fields that a diagnosis uses.

mod constraints;
mod event;
mod free_text;
mod meta;
mod namespace;
mod node;
mod policy;
mod resources;
mod storage;
mod table;
mod workload;

pub use constraints::{
    Constraints, NOT_READY, OUT_OF_SERVICE, PER_POD_LABELS, SecurityViolation, UNREACHABLE,
};
pub use event::{Event, REPEAT_INTERVAL_SECS};
pub use free_text::{FreeText, LogSource};
pub use meta::{Meta, Object};
pub use namespace::Namespace;
pub use node::Node;
pub use policy::{
    Autoscaler, DisruptionBudget, JobPolicy, LimitRange, LimitRangeItem, ResourceQuota,
};
pub(crate) use resources::ContainerType;
pub use resources::{Container, PodResources, Requirements};
pub use storage::{
    Attachment, Claim, Driver, NO_PROVISIONER, Snapshot, StorageClass, Volume, is_multi_node,
};
pub use table::Table;
pub(crate) use workload::REVISION_LABEL;
pub use workload::{Pod, Workload, WorkloadKey};
