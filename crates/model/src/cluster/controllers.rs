//! The Kubernetes components that act on the cluster state, named as upstream names them.
//!
//! For each of its actions, a controller has a `*_at` method that returns when the action is due,
//! and a method that performs it. Its `enqueue_*` method adds the actions to the work queue.

pub(crate) mod attach_detach;
pub mod csi;
pub(crate) mod kubelet;
pub(crate) mod leader_election;
pub(crate) mod node_lifecycle;
pub(crate) mod pod_gc;
pub(crate) mod resource_quota;
pub(crate) mod scheduler;
pub(crate) mod sidecar_backoff;
pub(crate) mod taint_eviction;
pub(crate) mod volume;
pub(crate) mod work_queue;
pub(crate) mod work_set;
pub(crate) mod workloads;
