//! Names the revisions of a workload, and deletes the old ones.
//!
//! Source: Kubernetes v1.34 `pkg/controller/history`, and `ComputeHash` in `pkg/controller`.
//!
//! Not modeled: the real hash, and `status.collisionCount`.

use super::api::Api;
use crate::json::JsonExt;
use crate::objects::WorkloadExt;
use crate::seeds::{hash, seed, suffix};
use crate::store::{Kind, Object};

/// Returns the hash that names the pod template of a workload. If a ReplicaSet that no longer
/// matches its Deployment already has the resulting name, a new hash is chosen, as after a real
/// hash collision.
///
/// The hash is derived from how many other templates the workload had before this one, and not from
/// the contents, so that a new default in the simulator does not rename the pods in saved work.
pub(super) fn template_hash(api: &mut Api<'_>, workload: &Object) -> String {
    let key = &workload.key;
    let hash_at = |index: usize| suffix(seed(&key.path(), index as u64), 10);
    let is_free = |index: usize| {
        let name = format!("{}-{}", key.name, hash_at(index));
        api.get(&key.sibling(Kind::REPLICA_SET, &name)).is_none()
    };

    let digest = hash(&workload.template().to_string());
    let known = api.memory.templates(key);
    let reusable = (0..known.len()).find(|&index| known[index] == digest && is_free(index));
    hash_at(reusable.unwrap_or_else(|| api.memory.add_template(key, digest)))
}

/// Deletes the oldest of a workload's unused revisions, down to its `revisionHistoryLimit`.
pub(super) fn trim(api: &mut Api<'_>, workload: &Object, mut unused: Vec<Object>) {
    let limit = workload.count("/spec/revisionHistoryLimit") as usize;
    unused.sort_by_key(|old| old.revision());
    for old in unused.iter().rev().skip(limit) {
        api.delete(&old.key);
    }
}
