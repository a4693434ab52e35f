//! The Kubernetes components that act on the cluster state, named as upstream names them.
//!
//! For each of its steps, a controller has a `when_*` method that returns when the step is due and a
//! method that performs it. Its `plan_*` method adds the steps to the work queue.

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
pub(crate) mod workloads;
