//! The ResourceQuota controller, which shows in the status of a quota how much of it is used.
//! Admission does not read that status, but computes the usage itself.
//!
//! Source: Kubernetes v1.34 `pkg/controller/resourcequota`.

use super::api::Api;
use crate::objects::PodExt;
use crate::store::validate::quota_status;
use crate::store::{Kind, Object};

pub(super) fn sync(api: &mut Api<'_>, quota: &Object) {
    // A pod that is stuck Terminating stops counting without any write.
    let next_deadline = api
        .list_in(Kind::POD, &quota.key.namespace)
        .filter(|pod| pod.is_terminating())
        .map(|pod| pod.quota_deadline())
        .filter(|deadline| *deadline > api.now)
        .min();
    if let Some(deadline) = next_deadline {
        api.memory.wake_at(deadline);
    }

    api.set_status(&quota.key, quota_status(api, quota));
}
