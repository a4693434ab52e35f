//! The controllers that need only the API server. Each reads and writes objects through [`Api`],
//! and knows nothing of the model. The workload controllers share `history` and `ownership`.
//!
//! The model has workload controllers of its own, which need no JSON. The lessons and the diagnosis
//! use those, and the playground uses the ones here. `tests/playground/controllers.rs` runs both
//! sets on the same workloads.
//!
//! Source: Kubernetes v1.34 `cmd/kube-controller-manager`.
//!
//! Not modeled: the delays of informers and work queues. A controller sees every write at once, and
//! retries a rejected write in the next round. [`work_set`] lets it skip the objects that need no
//! work.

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
mod work_set;

pub(crate) use api::Api;
pub(crate) use cron_jobs::job_of;
pub(crate) use endpoints::API_ADDRESS;
pub(crate) use ephemeral::foreign_claims;
pub(crate) use memory::Memory;

use crate::runtime::FailureDomains;
use crate::store::Kind;

/// Runs each controller once. The controllers have settled when such a round changes nothing.
pub(crate) fn run(api: &mut Api<'_>, domains: &FailureDomains) {
    api.sync_changed(Kind::NAMESPACE, namespaces::sync);
    static_pods::sync(api, domains);

    api.sync_changed(Kind::DAEMON_SET, daemon_sets::sync);
    // A Deployment relies on the status of its ReplicaSets.
    api.sync_changed(Kind::REPLICA_SET, replica_sets::sync);
    api.sync_changed(Kind::DEPLOYMENT, deployments::sync);
    api.sync_changed(Kind::STATEFUL_SET, stateful_sets::sync);
    api.sync_changed(Kind::CRON_JOB, cron_jobs::sync);
    api.sync_changed(Kind::JOB, jobs::sync);
    jobs::release_abandoned_pods(api);

    api.sync_changed(Kind::SANDBOX_CLAIM, sandboxes::claims::sync);
    api.sync_changed(Kind::WARM_POOL, sandboxes::pools::sync);
    api.sync_changed(Kind::SANDBOX, sandboxes::sync);

    // These follow from the pods, so they come after all that create or delete pods.
    api.sync_changed(Kind::POD, ephemeral::sync);
    // The rest depend on pods that they do not own.
    api.sync_all(Kind::BUDGET, disruption::sync);
    endpoints::sync(api, domains);
    api.sync_all(Kind::QUOTA, quotas::sync);
}
