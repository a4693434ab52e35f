//! The Kubernetes objects that are read, with only the fields that a diagnosis uses.

mod constraints;
mod event;
mod free_text;
mod meta;
mod mount;
mod namespace;
mod node;
mod policy;
mod storage;
mod table;
mod workload;

pub use constraints::{Constraints, NOT_READY, OUT_OF_SERVICE, SecurityViolation, UNREACHABLE};
pub use event::{Event, REPEAT_INTERVAL_SECS};
pub use free_text::{FreeText, LogSource};
pub use meta::{Meta, Object};
pub use mount::{Mount, MountSource};
pub use namespace::Namespace;
pub use node::Node;
pub use policy::{
    Autoscaler, DisruptionBudget, JobPolicy, LimitRange, LimitRangeItem, ResourceQuota,
};
pub use storage::{Attachment, Claim, Driver, Snapshot, StorageClass, Volume, is_multi_node};
pub use table::Table;
pub use tsunagu_manifests::drivers::NO_PROVISIONER;
pub use tsunagu_manifests::pod::{Container, PER_POD_LABELS, PodResources, Requirements};
pub(crate) use workload::REVISION_LABEL;
pub use workload::{Pod, Workload, WorkloadKey};
