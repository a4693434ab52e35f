//! The controllers that give every namespace its default ServiceAccount and the cluster's
//! certificate.

use super::api::Api;
use crate::store::{Kind, Object};

pub(super) fn sync(api: &mut Api<'_>, namespace: &Object) {
    let name = &namespace.key.name;
    api.publish(&Kind::SERVICE_ACCOUNT.key(name, "default"), []);
    api.publish(
        &Kind::CONFIG_MAP.key(name, "kube-root-ca.crt"),
        [("/data/ca.crt", "".into())],
    );
}
