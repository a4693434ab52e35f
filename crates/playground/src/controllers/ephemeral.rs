//! The controller that creates the PVCs of generic ephemeral volumes. The garbage collector deletes
//! them with their pod.
//!
//! Source: Kubernetes v1.34 `pkg/controller/volume/ephemeral`.

use super::api::Api;
use crate::json::JsonExt;
use crate::store::{Key, Kind, Object, Store};
use serde_json::Value;

pub(super) fn sync(api: &mut Api<'_>, pod: &Object) {
    for (volume, key) in ephemeral_claims(pod) {
        if api.get(&key).is_some() {
            continue;
        }
        let template = volume.at("/ephemeral/volumeClaimTemplate").clone();
        if let Err(rejection) = api.create_dependent(pod, Kind::CLAIM, &key.name, template) {
            let error = format!("create PVC {}: {rejection}", key.name);
            warn(api, pod, volume, &error);
        }
    }

    if let Some((volume, error)) = foreign_claims(api, pod).into_iter().next() {
        warn(api, pod, volume, &error);
    }
}

/// Returns each ephemeral volume of a pod whose PVC exists but is not owned by the pod, with the
/// error message that says so.
pub(crate) fn foreign_claims<'p>(store: &Store, pod: &'p Object) -> Vec<(&'p Value, String)> {
    let is_foreign = |key: &Key| store.get(key).is_some_and(|claim| !claim.is_owned_by(pod));
    let error = |key: Key| {
        let namespace = &key.namespace;
        format!(
            "PVC {namespace}/{} was not created for pod {namespace}/{} (pod is not owner)",
            key.name, pod.key.name
        )
    };
    ephemeral_claims(pod)
        .filter(|(_, key)| is_foreign(key))
        .map(|(volume, key)| (volume, error(key)))
        .collect()
}

/// Returns each ephemeral volume of a pod, with the key of its PVC.
fn ephemeral_claims(pod: &Object) -> impl Iterator<Item = (&Value, Key)> {
    pod.claims()
        .filter(|(volume, _)| volume["ephemeral"].is_object())
}

fn warn(api: &mut Api<'_>, pod: &Object, volume: &Value, error: &str) {
    let message = format!("ephemeral volume {}: {error}", volume.text("/name"));
    api.warn(&pod.key, "FailedBinding", message);
}
