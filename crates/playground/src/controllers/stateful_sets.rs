//! The StatefulSet controller.
//!
//! Source: Kubernetes v1.34 `pkg/controller/statefulset`.

use super::api::Api;
use crate::json::{JsonExt, non_empty, non_zero};
use crate::objects::{PodExt, PodSpecExt, ResourceExt, WorkloadExt, meta, pod, workload};
use crate::store::{Key, Kind, Object};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;

const POD_NAME: &str = "/metadata/labels/statefulset.kubernetes.io~1pod-name";

/// One look at a StatefulSet.
struct Sync<'a, 'b> {
    api: &'a mut Api<'b>,
    set: &'a Object,
    /// Its pods, by ordinal.
    pods: BTreeMap<u64, Object>,
    /// The ordinals that it should have.
    ordinals: Range<u64>,
    /// The ControllerRevisions from before the rollout, and of the pod template.
    current: Object,
    update: Object,
    is_ordered: bool,
}

pub(super) fn sync(api: &mut Api<'_>, set: &Object) {
    let Some(update) = update_revision(api, set) else {
        return;
    };
    let current = set.key.sibling(
        Kind::CONTROLLER_REVISION,
        set.text("/status/currentRevision"),
    );
    let pods = api.adopt_and_release(set, Kind::POD, |it| ordinal(set, it).is_some());
    let start = set.count("/spec/ordinals/start");
    let mut sync = Sync {
        set,
        pods: pods
            .into_iter()
            .filter_map(|it| Some((ordinal(set, &it)?, it)))
            .collect(),
        ordinals: start..start + set.replicas(),
        current: api.get(&current).unwrap_or(&update).clone(),
        update,
        is_ordered: set.text("/spec/podManagementPolicy") != "Parallel",
        api,
    };
    if sync.scale_up() && sync.scale_down() && sync.is_rolling() {
        sync.replace_outdated();
    }
    sync.report();
}

fn ordinal(set: &Object, pod: &Object) -> Option<u64> {
    let (name, ordinal) = pod.key.name.rsplit_once('-')?;
    ordinal.parse().ok().filter(|_| *name == *set.key.name)
}

/// Returns the ControllerRevision of the pod template, which it creates or renumbers as the latest.
pub(crate) fn update_revision(api: &mut Api<'_>, set: &Object) -> Option<Object> {
    let (history, template) = (
        api.adopt_and_release(set, Kind::CONTROLLER_REVISION, |_| true),
        set.template(),
    );
    let latest = history.iter().map(|old| old.revision()).max().unwrap_or(0);
    match history
        .iter()
        .find(|it| it.at("/data/spec/template") == template)
    {
        Some(revision) if revision.revision() == latest => Some(revision.clone()),
        Some(revision) => Some(api.patch(revision, &json!({"revision": latest + 1}))),
        None => {
            let name = format!("{}-{}", set.key.name, api.template_hash(set));
            let key = set.key.sibling(Kind::CONTROLLER_REVISION, &name);
            let fields = [
                ("/data/spec/template", template.clone()),
                (meta::LABELS, template.at(meta::LABELS).clone()),
                ("/revision", (latest + 1).into()),
                (
                    workload::CHANGE_CAUSE,
                    set.at(workload::CHANGE_CAUSE).clone(),
                ),
                (meta::OWNER_REFERENCES, set.as_owner()),
            ];
            api.publish(&key, fields);
            api.get(&key).cloned()
        }
    }
}

/// Returns the key and the template of each PVC of a replica.
fn claims(set: &Object, ordinal: u64) -> impl Iterator<Item = (Key, &Value)> {
    set.claim_templates().iter().map(move |template| {
        let name = format!("{}-{}-{ordinal}", template.name(), set.key.name);
        (set.key.sibling(Kind::CLAIM, &name), template)
    })
}

/// Returns the manifest of a replica, without its owner.
pub(crate) fn replica(set: &Object, revision: &Object, ordinal: u64) -> Value {
    let name = format!("{}-{ordinal}", set.key.name);
    let mut pod = revision.at("/data/spec/template").clone();
    pod.set(workload::REVISION_HASH, &*revision.key.name);
    pod.set(POD_NAME, &*name);
    pod.set(
        "/metadata/labels/apps.kubernetes.io~1pod-index",
        ordinal.to_string(),
    );
    pod.set(pod::HOSTNAME, name);
    pod.set(
        pod::SUBDOMAIN,
        Some(set.text("/spec/serviceName")).filter(|it| !it.is_empty()),
    );
    let mut volumes = Vec::from_iter(claims(set, ordinal).map(|(key, template)| {
        json!({"name": template.at(meta::NAME), "persistentVolumeClaim": {"claimName": &*key.name}})
    }));
    for volume in pod.spec().volumes() {
        if volumes.iter().all(|it| it["name"] != volume["name"]) {
            volumes.push(volume.clone());
        }
    }
    pod.set(pod::VOLUMES, non_empty(volumes));
    pod
}

fn is_at(pod: &Object, revision: &Object) -> bool {
    *pod.text(workload::REVISION_HASH) == *revision.key.name
}

impl Sync<'_, '_> {
    fn is_rolling(&self) -> bool {
        self.set.update_strategy() == "RollingUpdate"
    }

    fn is_available(&mut self, ordinal: u64) -> bool {
        self.pods
            .get(&ordinal)
            .is_some_and(|it| self.api.is_available(it, self.set))
    }

    /// Creates the missing replicas. Returns `false` if it has to wait for one.
    fn scale_up(&mut self) -> bool {
        self.ordinals.clone().all(|ordinal| {
            match self.pods.get(&ordinal).cloned() {
                None => self.create_replica(ordinal),
                Some(pod) if pod.is_finished() => self.delete_replica(&pod),
                Some(pod) if pod.phase() == "Pending" => drop(self.create_claims(ordinal)),
                Some(_) => {}
            }
            self.restore_identity(ordinal);
            self.apply_retention_policy(ordinal);
            !self.is_ordered || self.is_available(ordinal)
        })
    }

    /// Deletes the surplus replicas, highest first. Returns `false` if it has to wait for one.
    fn scale_down(&mut self) -> bool {
        let mut condemned = self.pods.clone();
        condemned.retain(|it, _| !self.ordinals.contains(it));
        for ordinal in condemned.keys() {
            self.apply_retention_policy(*ordinal);
        }
        let first_unavailable = condemned.keys().find(|it| !self.is_available(**it));
        condemned.iter().rev().all(|(ordinal, pod)| {
            if !self.is_ordered || self.is_available(*ordinal) || first_unavailable == Some(ordinal)
            {
                self.delete_replica(pod);
            }
            !self.is_ordered
        })
    }

    /// Deletes the highest outdated replica, if all those above it are available.
    fn replace_outdated(&mut self) {
        let partition = self
            .set
            .count("/spec/updateStrategy/rollingUpdate/partition");
        for ordinal in (self.ordinals.start + partition..self.ordinals.end).rev() {
            match self.pods.get(&ordinal).cloned() {
                Some(pod) if !is_at(&pod, &self.update) => return self.delete_replica(&pod),
                _ if !self.is_available(ordinal) => return,
                _ => {}
            }
        }
    }

    fn create_replica(&mut self, ordinal: u64) {
        let set = self.set;
        let name = format!("{}-{ordinal}", set.key.name);
        let action = format!("create Pod {name} in StatefulSet {}", set.key.name);
        let kept = match set.rolling_update() {
            Value::Null if self.is_rolling() => set.count("/status/currentReplicas"),
            limits => limits.count("/partition"),
        };
        let revision = if ordinal < self.ordinals.start + kept {
            &self.current
        } else {
            &self.update
        };
        let pod = replica(set, revision, ordinal);
        let claims = self.create_claims(ordinal);
        match claims.and_then(|()| self.api.create_dependent(set, Kind::POD, &name, pod)) {
            Ok(pod) => {
                self.pods.insert(ordinal, pod);
                self.api
                    .record(&set.key, "SuccessfulCreate", format!("{action} successful"));
            }
            Err(reason) => self.api.warn(
                &set.key,
                "FailedCreate",
                format!("{action} failed error: {reason}"),
            ),
        }
    }

    /// Creates the PVCs that a replica lacks, or returns why it cannot have them.
    fn create_claims(&mut self, ordinal: u64) -> Result<(), String> {
        let set = self.set;
        for (key, template) in claims(set, ordinal) {
            let (name, owner) = (&key.name, &set.key.name);
            match self.api.get(&key) {
                Some(claim) if claim.is_terminating() => {
                    return Err(format!("pvc {name} is being deleted"));
                }
                Some(_) => continue,
                None => {}
            }
            let mut claim = template.clone();
            for (label, value) in set.fields("/spec/selector/matchLabels") {
                claim["metadata"]["labels"][label] = value.clone();
            }
            if let Err(error) = self.api.create(&set.key, &key, claim) {
                let message = format!(
                    "create Claim {name} for Pod {owner}-{ordinal} in StatefulSet {owner} failed \
                     error: {error}"
                );
                self.api.warn(&set.key, "FailedCreate", message);
                return Err(format!("failed to create PVC {name}: {error}"));
            }
            let message =
                format!("create Claim {name} Pod {owner}-{ordinal} in StatefulSet {owner} success");
            self.api.record(&set.key, "SuccessfulCreate", message);
        }
        Ok(())
    }

    fn delete_replica(&mut self, pod: &Object) {
        if !pod.is_terminating() {
            let set = &self.set.key;
            self.api.delete(&pod.key);
            let message = format!(
                "delete Pod {} in StatefulSet {} successful",
                pod.key.name, set.name
            );
            self.api.record(set, "SuccessfulDelete", message);
        }
    }

    fn restore_identity(&mut self, ordinal: u64) {
        if let Some(pod) = self
            .pods
            .get(&ordinal)
            .filter(|it| *it.text(POD_NAME) != *it.key.name)
        {
            self.api.set(&pod.key, POD_NAME, &*pod.key.name);
        }
    }

    /// Makes the PVCs of an existing replica dependents of the object with which they are to be
    /// deleted, unless something else controls them.
    fn apply_retention_policy(&mut self, ordinal: u64) {
        let (set, Some(pod)) = (self.set, self.pods.get(&ordinal)) else {
            return;
        };
        let policy = set.at("/spec/persistentVolumeClaimRetentionPolicy");
        let owner = if policy["whenScaled"] == "Delete" && !self.ordinals.contains(&ordinal) {
            Some(pod)
        } else {
            (policy["whenDeleted"] == "Delete").then_some(set)
        };
        for (key, _) in claims(set, ordinal) {
            let Some(claim) = self.api.get(&key).cloned() else {
                continue;
            };
            let is_own = |it: &Value| it["uid"] == set.uid() || it["uid"] == pod.uid();
            let owner = owner.filter(|_| claim.controller().is_none_or(is_own));
            self.api.replace_owners(&claim, is_own, owner);
        }
    }

    /// Writes the status, and trims the history.
    fn report(&mut self) {
        let (set, pods) = (self.set, self.api.dependents(Kind::POD, self.set));
        let count = |revision: &Object| {
            pods.iter()
                .filter(|it| !it.is_terminating() && is_at(it, revision))
                .count()
        };
        let ready = pods.iter().filter(|it| it.is("Ready")).count();
        let wanted = set.replicas() as usize;
        if self.is_rolling() && [count(&self.update), ready, pods.len()] == [wanted; 3] {
            self.current = self.update.clone();
        }
        let status = json!({
            "availableReplicas": pods.iter().filter(|it| self.api.is_available(it, set)).count(),
            "currentReplicas": non_zero(count(&self.current)),
            "currentRevision": &*self.current.key.name,
            "observedGeneration": set.at(meta::GENERATION),
            "readyReplicas": non_zero(ready),
            "replicas": pods.len(),
            "updateRevision": &*self.update.key.name,
            "updatedReplicas": non_zero(count(&self.update)),
        });
        self.api.set_status(&set.key, status);
        let mut unused = self.api.dependents(Kind::CONTROLLER_REVISION, set);
        unused.retain(|it| {
            it.key != self.current.key
                && it.key != self.update.key
                && !pods.iter().any(|pod| is_at(pod, it))
        });
        self.api.trim_history(set, unused);
    }
}
