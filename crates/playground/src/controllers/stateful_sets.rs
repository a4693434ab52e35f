//! The StatefulSet controller, which keeps one pod for each ordinal. [`claims`] gives each its
//! PVCs, and [`revisions`] keeps the pod templates.
//!
//! Source: Kubernetes v1.34 `pkg/controller/statefulset`.
//!
//! Not modeled: `maxUnavailable`, and creating parallel pods in growing batches.

mod claims;
mod revisions;

pub(crate) use revisions::update_revision;

use super::api::{Api, Rejection};
use super::ownership::adopt_and_release_if;
use crate::json::{JsonExt, non_zero};
use crate::objects::{PodExt, ResourceExt, WorkloadExt, pod, workload};
use crate::store::{Key, Kind, Object};
use revisions::is_at;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::ops::Range;

const POD_NAME: &str = "/metadata/labels/statefulset.kubernetes.io~1pod-name";
const POD_INDEX: &str = "/metadata/labels/apps.kubernetes.io~1pod-index";

/// One sync of a StatefulSet.
struct StatefulSetSync<'a, 'b> {
    api: &'a mut Api<'b>,
    set: &'a Object,
    /// Its pods by ordinal, as they were found or created.
    pods: BTreeMap<u64, Object>,
    /// The ordinals that it should have.
    ordinals: Range<u64>,
    /// The ControllerRevision from before the rollout.
    current: Object,
    /// The ControllerRevision of the pod template.
    update: Object,
    /// Whether a replica has to wait for the one before it.
    is_ordered: bool,
}

/// Why a replica was not created or updated. It is displayed as the end of the event about that.
enum ReplicaError {
    ClaimTerminating(Key),
    ClaimRejected(Key, Rejection),
    PodRejected(Rejection),
}

impl Display for ReplicaError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ReplicaError::ClaimTerminating(key) => write!(f, "pvc {} is being deleted", key.name),
            ReplicaError::ClaimRejected(key, rejection) => {
                write!(f, "failed to create PVC {}: {rejection}", key.name)
            }
            ReplicaError::PodRejected(rejection) => rejection.fmt(f),
        }
    }
}

pub(super) fn sync(api: &mut Api<'_>, set: &Object) {
    let Some(mut sync) = StatefulSetSync::start(api, set) else {
        return;
    };
    if sync.scale_up() && sync.scale_down() && sync.is_rolling() {
        sync.replace_outdated();
    }

    let pods = sync.api.dependents(Kind::POD, set);
    if sync.is_rolled_out(&pods) {
        sync.current = sync.update.clone();
    }
    sync.write_status(&pods);
    revisions::trim(sync.api, set, [&sync.current, &sync.update], &pods);
}

/// Returns the manifest of a replica, without its owner.
pub(crate) fn replica(set: &Object, revision: &Object, ordinal: u64) -> Value {
    let name = pod_name(set, ordinal);
    let service = set.text("/spec/serviceName");
    let mut pod = revision.at(revisions::TEMPLATE).clone();
    pod.set(workload::REVISION_HASH, &*revision.key.name);
    pod.set(POD_NAME, &*name);
    pod.set(POD_INDEX, ordinal.to_string());
    pod.set(pod::HOSTNAME, name);
    pod.set(pod::SUBDOMAIN, (!service.is_empty()).then_some(service));

    claims::with_volumes(pod, set, ordinal)
}

fn pod_name(set: &Object, ordinal: u64) -> String {
    format!("{}-{ordinal}", set.key.name)
}

/// Returns `None` for a pod that is not named like a replica of this StatefulSet.
fn ordinal_of(set: &Object, pod: &Object) -> Option<u64> {
    let (prefix, ordinal) = pod.key.name.rsplit_once('-')?;
    if *prefix != *set.key.name {
        return None;
    }
    ordinal.parse().ok()
}

impl<'a, 'b> StatefulSetSync<'a, 'b> {
    /// Claims the revisions and the pods of a StatefulSet. Returns `None` if it has no
    /// [revision to update to](update_revision).
    fn start(api: &'a mut Api<'b>, set: &'a Object) -> Option<Self> {
        let update = update_revision(api, set)?;
        let is_replica = |pod: &Object| ordinal_of(set, pod).is_some();
        let pods = adopt_and_release_if(api, set, Kind::POD, is_replica)
            .into_iter()
            .filter_map(|pod| Some((ordinal_of(set, &pod)?, pod)))
            .collect();
        let current = revisions::current(api, set).unwrap_or(&update).clone();
        let first = set.count("/spec/ordinals/start");
        Some(StatefulSetSync {
            api,
            set,
            pods,
            ordinals: first..first + set.replicas(),
            current,
            update,
            is_ordered: set.text("/spec/podManagementPolicy") != "Parallel",
        })
    }

    /// Creates the missing replicas, lowest first. Returns `false` if it has to wait for one, or
    /// has failed to update one.
    fn scale_up(&mut self) -> bool {
        let mut has_failed = false;
        for ordinal in self.ordinals.clone() {
            match self.pods.get(&ordinal).cloned() {
                None => self.create_replica(ordinal),
                Some(pod) if pod.is_finished() => self.delete_replica(&pod),
                Some(pod) if pod.phase() == "Pending" => {
                    // It may be waiting for a PVC that was deleted. The next sync tries again.
                    let _ = self.create_claims(ordinal);
                }
                Some(_) => {}
            }
            self.restore_identity(ordinal);
            self.apply_retention_policy(ordinal);
            if self.is_ordered && !self.is_available(ordinal) {
                return false;
            }
            has_failed |= !self.update_storage(ordinal);
            if self.is_ordered && has_failed {
                return false;
            }
        }
        !has_failed
    }

    /// Deletes the surplus replicas, highest first. Returns `false` if it has to wait for one.
    fn scale_down(&mut self) -> bool {
        let mut condemned = self.pods.clone();
        condemned.retain(|ordinal, _| !self.ordinals.contains(ordinal));
        for &ordinal in condemned.keys() {
            self.apply_retention_policy(ordinal);
        }

        let lowest_unavailable = condemned
            .keys()
            .find(|&&ordinal| !self.is_available(ordinal));
        for (ordinal, pod) in condemned.iter().rev() {
            // In order, a replica that is unavailable goes only if none below it is.
            if !self.is_ordered
                || self.is_available(*ordinal)
                || lowest_unavailable == Some(ordinal)
            {
                self.delete_replica(pod);
            }
            if self.is_ordered {
                return false;
            }
        }
        true
    }

    /// Deletes the highest outdated replica, if all those above it are available.
    fn replace_outdated(&mut self) {
        let lowest = self.ordinals.start + self.partition();
        for ordinal in (lowest..self.ordinals.end).rev() {
            if let Some(pod) = self.pods.get(&ordinal).cloned()
                && !is_at(&pod, &self.update)
            {
                self.delete_replica(&pod);
                return;
            }
            if !self.is_available(ordinal) {
                return;
            }
        }
    }

    /// Returns whether a rolling update has left only the wanted pods, all updated and ready.
    fn is_rolled_out(&self, pods: &[Object]) -> bool {
        let is_done =
            |pod: &Object| !pod.is_terminating() && is_at(pod, &self.update) && pod.is("Ready");
        self.is_rolling() && pods.len() == self.set.replicas() as usize && pods.iter().all(is_done)
    }

    fn write_status(&mut self, pods: &[Object]) {
        let set = self.set;
        let count_at = |revision: &Object| {
            pods.iter()
                .filter(|pod| !pod.is_terminating() && is_at(pod, revision))
                .count()
        };
        let available = pods.iter().filter(|pod| self.api.is_available(pod, set));
        let ready = pods.iter().filter(|pod| pod.is("Ready"));
        let status = json!({
            "availableReplicas": available.count(),
            "currentReplicas": non_zero(count_at(&self.current)),
            "currentRevision": &*self.current.key.name,
            "observedGeneration": set.generation(),
            "readyReplicas": non_zero(ready.count()),
            "replicas": pods.len(),
            "updateRevision": &*self.update.key.name,
            "updatedReplicas": non_zero(count_at(&self.update)),
        });
        self.api.set_status(&set.key, status);
    }

    fn is_rolling(&self) -> bool {
        self.set.update_strategy() == "RollingUpdate"
    }

    /// Returns how many of the lowest replicas a rolling update leaves alone.
    fn partition(&self) -> u64 {
        self.set.rolling_update().count("/partition")
    }

    /// Returns whether a replica exists and is [available](Api::is_available).
    fn is_available(&mut self, ordinal: u64) -> bool {
        let pod = self.pods.get(&ordinal);
        pod.is_some_and(|pod| self.api.is_available(pod, self.set))
    }

    /// Returns the revision from which a missing replica is created (`newVersionedStatefulSetPod`).
    fn revision_for(&self, ordinal: u64) -> &Object {
        let kept = if self.is_rolling() && self.set.rolling_update().is_null() {
            self.set.count("/status/currentReplicas")
        } else {
            self.partition()
        };
        if ordinal < self.ordinals.start + kept {
            &self.current
        } else {
            &self.update
        }
    }

    /// Creates the PVCs and the pod of a replica, and reports either outcome.
    fn create_replica(&mut self, ordinal: u64) {
        let set = self.set;
        let name = pod_name(set, ordinal);
        let manifest = replica(set, self.revision_for(ordinal), ordinal);
        let created = self.create_claims(ordinal).and_then(|()| {
            self.api
                .create_dependent(set, Kind::POD, &name, manifest)
                .map_err(ReplicaError::PodRejected)
        });

        let action = format!("create Pod {name} in StatefulSet {}", set.key.name);
        match created {
            Ok(pod) => {
                self.pods.insert(ordinal, pod);
                let message = format!("{action} successful");
                self.api.record(&set.key, "SuccessfulCreate", message);
            }
            Err(error) => {
                let message = format!("{action} failed error: {error}");
                self.api.warn(&set.key, "FailedCreate", message);
            }
        }
    }

    fn delete_replica(&mut self, pod: &Object) {
        let (name, owner) = (&pod.key.name, &self.set.key.name);
        self.api.delete_dependent(
            self.set,
            pod,
            format_args!("delete Pod {name} in StatefulSet {owner} successful"),
        );
    }

    /// Puts back the label with the name of a replica, if somebody has changed it.
    fn restore_identity(&mut self, ordinal: u64) {
        if let Some(pod) = self.pods.get(&ordinal)
            && *pod.text(POD_NAME) != *pod.key.name
        {
            self.api.set(&pod.key, POD_NAME, &*pod.key.name);
        }
    }
}
