//! The controllers that give every namespace its default ServiceAccount and the cluster's
//! certificate. The one that empties a deleted namespace is in `store/garbage.rs`.
//!
//! Source: Kubernetes v1.34 `pkg/controller/serviceaccount` and
//! `pkg/controller/certificates/rootcacertpublisher`.
//!
//! Not modeled: the certificate itself, which is empty.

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
