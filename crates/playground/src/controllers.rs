//! The controllers that need only the API server. Each reads and writes objects through [`Api`],
//! and knows nothing of the model. `history` and `ownership` are what the workloads share.
//!
//! Source: Kubernetes v1.34 `cmd/kube-controller-manager`.
//!
//! Not modeled: informers and work queues. A controller sees every write at once, and tries a
//! rejected one again in the next round.
//!
//! The `Watches:` line of a controller lists all that it reads, itself or through a helper:
//! - *Event* and *Namespace* are there for a warning. It is recorded again once its Event has
//!   expired, unless its namespace is being deleted. A line with *admission* leaves Namespace out.
//! - *Admission* is what [`Api::create`] reads: Namespace, LimitRange, ResourceQuota and the kind
//!   of the new object. For a PVC it also reads StorageClass, for a custom resource its definition,
//!   and for a pod or a pod template RuntimeClass and the nodes of the model. A terminating pod
//!   leaves its quota as time passes.
//! - *ReplicaSet* is there for any workload with revisions, whose hashes avoid the names of those.
//! - *Time* means that it sets a timer in [`Memory`], which it has to set again in every round.

mod api;
mod cron_jobs;
mod daemon_sets;
pub(crate) mod deployments;
mod disruption;
mod endpoints;
mod ephemeral;
mod history;
mod jobs;
mod memory;
mod namespaces;
mod ownership;
mod quotas;
mod replica_sets;
mod sandboxes;
pub(crate) mod stateful_sets;
mod static_pods;

pub(crate) use api::Api;
pub(crate) use cron_jobs::job_of;
pub(crate) use endpoints::API_ADDRESS;
pub(crate) use ephemeral::foreign_claim;
pub(crate) use memory::Memory;

use crate::runtime::FailureDomains;
use crate::store::Kind;

/// Runs each controller once. They have settled when that changes nothing.
pub(crate) fn run(api: &mut Api<'_>, domains: &FailureDomains) {
    api.for_each(Kind::NAMESPACE, namespaces::sync);
    static_pods::sync(api, domains);

    api.for_each(Kind::DAEMON_SET, daemon_sets::sync);
    // A Deployment relies on the status of its ReplicaSets.
    api.for_each(Kind::REPLICA_SET, replica_sets::sync);
    api.for_each(Kind::DEPLOYMENT, deployments::sync);
    api.for_each(Kind::STATEFUL_SET, stateful_sets::sync);
    api.for_each(Kind::CRON_JOB, cron_jobs::sync);
    api.for_each(Kind::JOB, jobs::sync);
    jobs::release_abandoned_pods(api);

    api.for_each(Kind::SANDBOX_CLAIM, sandboxes::claims::sync);
    api.for_each(Kind::WARM_POOL, sandboxes::pools::sync);
    api.for_each(Kind::SANDBOX, sandboxes::sync);

    // These follow from the pods, so they come after all that create or delete pods.
    api.for_each(Kind::POD, ephemeral::sync);
    api.for_each(Kind::BUDGET, disruption::sync);
    endpoints::sync(api, domains);
    api.for_each(Kind::QUOTA, quotas::sync);
}
