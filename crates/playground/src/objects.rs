//! Named accessors for the manifests of API objects, which stay JSON.
//!
//! Each module stands for one kind. Its extension trait reads the fields, as `ResourceExt` does in
//! kube-rs, and its constants are the JSON pointers with which they are written or passed around:
//!
//! ```text
//! let node = pod.node_name();
//! store.set(&pod.key, [(pod::NODE_NAME, name.into())]);
//! ```
//!
//! A field that several modules use is spelled only here. One that a single module acts on, such as
//! the schedule of a CronJob, is spelled in that module.
//!
//! A missing field, or one of another type, reads as empty. The compiler cannot tell a pod from a
//! PVC, so `store/validate/tests.rs` looks up every pointer in the schema of its kind.

pub(crate) mod claim;
pub(crate) mod class;
pub(crate) mod container;
pub(crate) mod meta;
pub(crate) mod node;
pub(crate) mod pod;
pub(crate) mod selector;
pub(crate) mod service;
pub(crate) mod snapshot;
pub(crate) mod values;
pub(crate) mod volume;
pub(crate) mod workload;

pub(crate) use claim::{ClaimExt, StorageExt};
pub(crate) use class::ClassExt;
pub(crate) use container::ContainerExt;
pub(crate) use meta::ResourceExt;
pub(crate) use node::NodeExt;
pub(crate) use pod::{PodExt, PodSpecExt};
pub(crate) use service::ServiceExt;
pub(crate) use snapshot::SnapshotExt;
pub(crate) use volume::VolumeExt;
pub(crate) use workload::WorkloadExt;
