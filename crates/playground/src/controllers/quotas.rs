//! The ResourceQuota controller.

use super::api::Api;
use crate::objects::PodExt;
use crate::store::validate::quota_status;
use crate::store::{Kind, Object};

pub(super) fn sync(api: &mut Api<'_>, quota: &Object) {
    let pods = api.list_in(Kind::POD, &quota.key.namespace);
    let deadlines = pods
        .filter(|it| it.is_terminating())
        .map(|pod| pod.quota_deadline());
    if let Some(next) = deadlines.filter(|it| *it > api.now).min() {
        api.has_passed(next, 0);
    }
    api.set_status(&quota.key, quota_status(api, quota));
}
