//! The PVCs of a StatefulSet: one for each replica and claim template.
//!
//! Source: Kubernetes v1.34 `stateful_pod_control.go` and `stateful_set_utils.go` in
//! `pkg/controller/statefulset`.
//!
//! Not modeled: waiting for the garbage collector to delete a PVC that an earlier pod owned.

use super::{ReplicaError, StatefulSetSync, pod_name};
use crate::controllers::ownership::replace_owners;
use crate::json::{JsonExt, non_empty};
use crate::objects::{PodSpecExt, ResourceExt, WorkloadExt, meta, pod};
use crate::store::{Key, Kind, Object};
use serde_json::{Value, json};

/// Gives the pod of a replica the volumes for its PVCs. Each replaces any volume with its name.
pub(super) fn with_volumes(mut pod: Value, set: &Object, ordinal: u64) -> Value {
    let mut volumes = volumes(set, ordinal);
    for volume in pod.spec().volumes() {
        if volumes.iter().all(|other| other["name"] != volume["name"]) {
            volumes.push(volume.clone());
        }
    }
    pod.set(pod::VOLUMES, non_empty(volumes));
    pod
}

/// Returns whether the pod of a replica has the volume for each of its PVCs (`storageMatches`).
fn has_volumes(pod: &Object, set: &Object, ordinal: u64) -> bool {
    volumes(set, ordinal).iter().all(|wanted| {
        let mut own = pod.spec().volumes().iter();
        own.any(|own| {
            own["name"] == wanted["name"] && pod::claim_name(own) == pod::claim_name(wanted)
        })
    })
}

/// Returns the volumes with which the pod of a replica uses its PVCs.
fn volumes(set: &Object, ordinal: u64) -> Vec<Value> {
    let to_volume = |(key, template): (Key, &Value)| {
        let source = json!({"claimName": &*key.name});
        json!({"name": template.at(meta::NAME), "persistentVolumeClaim": source})
    };
    claims_of(set, ordinal).map(to_volume).collect()
}

impl StatefulSetSync<'_, '_> {
    /// Creates the PVCs that a replica lacks. It stops at one that is rejected or being deleted.
    pub(super) fn create_claims(&mut self, ordinal: u64) -> Result<(), ReplicaError> {
        for (key, template) in claims_of(self.set, ordinal) {
            match self.api.get(&key) {
                None => self.create_claim(key, template, ordinal)?,
                Some(claim) if claim.is_terminating() => {
                    return Err(ReplicaError::ClaimTerminating(key));
                }
                Some(_) => {}
            }
        }
        Ok(())
    }

    /// Tries to give an adopted pod the PVCs that it lacks, and returns `false` if it lacks any.
    /// The API server never lets the volumes of a pod change, so such a pod stays until a user
    /// deletes it.
    pub(super) fn update_storage(&mut self, ordinal: u64) -> bool {
        let set = self.set;
        // This sync may have adopted the pod, and an update needs its latest version.
        let found = self.pods.get(&ordinal);
        let pod = found.and_then(|pod| self.api.get(&pod.key)).cloned();
        let Some(pod) = pod.filter(|pod| !has_volumes(pod, set, ordinal)) else {
            return true;
        };

        let error = match self.create_claims(ordinal) {
            Err(error) => error,
            Ok(()) => {
                let manifest = with_volumes(Value::clone(&pod), set, ordinal);
                let Some(rejection) = self.api.update_rejection(&pod.key, manifest) else {
                    return true;
                };
                ReplicaError::PodRejected(rejection)
            }
        };
        let (name, owner) = (&pod.key.name, &set.key.name);
        let message = format!("update Pod {name} in StatefulSet {owner} failed error: {error}");
        self.api.warn(&set.key, "FailedUpdate", message);
        false
    }

    /// Applies `persistentVolumeClaimRetentionPolicy` to the PVCs of an existing replica: makes
    /// them dependents of the pod or the StatefulSet with which they are to be deleted, unless
    /// something else controls them.
    pub(super) fn apply_retention_policy(&mut self, ordinal: u64) {
        let set = self.set;
        let Some(pod) = self.pods.get(&ordinal) else {
            return;
        };
        let policy = set.at("/spec/persistentVolumeClaimRetentionPolicy");
        let owner = if policy["whenScaled"] == "Delete" && !self.ordinals.contains(&ordinal) {
            Some(pod)
        } else if policy["whenDeleted"] == "Delete" {
            Some(set)
        } else {
            None
        };

        let is_own =
            |reference: &Value| reference["uid"] == set.uid() || reference["uid"] == pod.uid();
        for (key, _) in claims_of(set, ordinal) {
            let Some(claim) = self.api.get(&key).cloned() else {
                continue;
            };
            let may_control = claim.controller().is_none_or(is_own);
            replace_owners(self.api, &claim, is_own, owner.filter(|_| may_control));
        }
    }

    /// Creates one PVC with the labels that the StatefulSet selects, and reports either outcome.
    fn create_claim(
        &mut self,
        key: Key,
        template: &Value,
        ordinal: u64,
    ) -> Result<(), ReplicaError> {
        let set = self.set;
        let mut claim = template.clone();
        for (label, value) in set.selector().fields("/matchLabels") {
            claim["metadata"]["labels"][label] = value.clone();
        }

        let name = &key.name;
        let pod = format!(
            "Pod {} in StatefulSet {}",
            pod_name(set, ordinal),
            set.key.name
        );
        match self.api.create(&set.key, &key, claim) {
            Ok(_) => {
                let message = format!("create Claim {name} {pod} success");
                self.api.record(&set.key, "SuccessfulCreate", message);
                Ok(())
            }
            Err(rejection) => {
                let message = format!("create Claim {name} for {pod} failed error: {rejection}");
                self.api.warn(&set.key, "FailedCreate", message);
                Err(ReplicaError::ClaimRejected(key, rejection))
            }
        }
    }
}

/// Returns the key and the template of each PVC of a replica, such as `data-db-0`.
fn claims_of(set: &Object, ordinal: u64) -> impl Iterator<Item = (Key, &Value)> {
    set.claim_templates().iter().map(move |template| {
        let name = format!("{}-{}-{ordinal}", template.name(), set.key.name);
        (set.key.sibling(Kind::CLAIM, &name), template)
    })
}
