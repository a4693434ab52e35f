//! Applies a StatefulSet's `persistentVolumeClaimRetentionPolicy` on scale-down and deletion, and
//! cascades the deletion of a workload to its pods.
//!
//! Source: Kubernetes v1.36 `pkg/controller/statefulset/stateful_set_utils.go` and
//! `stateful_pod_control.go` (`PodClaimIsStale`). Garbage collection through `ownerReferences`
//! happens immediately here.
//!
//! Not modeled: changing the policy; foreground deletion; adoption of a Deployment's orphaned pods
//! by a ReplicaSet.

use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, PodId, WorkloadId};
use crate::cluster::api::object::{MissedDeletion, Owner, ReplicaStatus, SyncTriggers, Workload};
use crate::cluster::api::spec::{ClaimSpec, WorkloadKind};
use crate::cluster::state::world::{EventLog, World};
use crate::names::Name;
use crate::volume::ReclaimPolicy;
use alloc::vec::Vec;

impl World {
    /// Returns the PVCs created from the workload's templates for the pod with this name.
    fn template_claims<'w>(
        &'w self,
        workload: &'w Workload,
        pod: &'w Name,
    ) -> impl Iterator<Item = ClaimId> + 'w {
        let namespace = &workload.spec.template.namespace;
        let templates = workload.spec.claim_templates.iter();
        templates
            .filter_map(|template| self.claim_named(namespace, &template_claim_name(template, pod)))
    }

    /// Makes a scaled-down pod the owner of its PVCs if `whenScaled` is Delete, so that they are
    /// garbage-collected with it. The upstream controller calls such a pod "condemned".
    pub(crate) fn condemn_claims(&mut self, id: WorkloadId, pod: PodId) {
        let workload = &self.workloads[id.index()];
        if workload.spec.when_scaled == ReclaimPolicy::Delete {
            let claims: Vec<ClaimId> = self
                .template_claims(workload, &self.pods[pod.index()].name)
                .collect();
            for claim in claims {
                self.claims[claim.index()].owning_pod = Some(pod);
            }
        }
    }

    /// Returns the PVC that keeps the StatefulSet from recreating the pod with this name, because
    /// it is still owned by the previous pod and is about to be garbage-collected. A PVC that is
    /// already gone also counts until the controller notices its removal (see [`MissedDeletion`]).
    pub(crate) fn stale_claim(&self, workload: &Workload, pod: &Name) -> Option<ClaimId> {
        let stale = self
            .template_claims(workload, pod)
            .find(|claim| self.claims[claim.index()].owning_pod.is_some());
        stale.or(workload.missed_deletion.as_ref().map(|missed| missed.claim))
    }

    /// Records a [`MissedDeletion`] if the PVC was removed later than the pod that owned it, and
    /// the StatefulSet is waiting to recreate that pod.
    pub(crate) fn record_missed_deletion(&mut self, id: ClaimId) {
        let claim = &self.claims[id.index()];
        let outlived_pod = claim
            .deletion_requested_at
            .is_some_and(|time| time < self.now);
        if !outlived_pod {
            return;
        }
        let Some(owner) = claim
            .owning_pod
            .and_then(|pod| self.pods[pod.index()].owner)
        else {
            return;
        };

        let workload = &self.workloads[owner.workload.index()];
        if workload.spec.ordinals().contains(&owner.ordinal) {
            let missed = MissedDeletion {
                claim: id,
                sync_triggers: self.sync_triggers(workload),
            };
            self.workloads[owner.workload.index()].missed_deletion = Some(missed);
        }
    }

    /// Returns `true` if anything has triggered a sync since the StatefulSet missed a deletion.
    pub(crate) fn has_resynced(&self, id: WorkloadId) -> bool {
        let workload = &self.workloads[id.index()];
        workload
            .missed_deletion
            .as_ref()
            .is_some_and(|missed| missed.sync_triggers != self.sync_triggers(workload))
    }

    fn sync_triggers(&self, workload: &Workload) -> SyncTriggers {
        let status = |&id: &PodId| ReplicaStatus {
            pod: id,
            ready: self.pods[id.index()].ready,
            active: self.pods[id.index()].is_active(),
        };
        SyncTriggers {
            controller_start: self.leader_since,
            revision: workload.revision,
            pods: workload.pods.iter().map(status).collect(),
        }
    }

    /// Deletes the PVCs that are owned by a removed pod.
    pub(crate) fn delete_claims_owned_by(&mut self, pod: PodId, log: &mut EventLog) {
        for index in 0..self.claims.len() {
            if self.claims[index].owning_pod == Some(pod) && !self.claims[index].removed {
                self.delete_owned_claim(ClaimId(index as u32), log);
            }
        }
    }

    /// Terminates the pods of a deleted workload and deletes the PVCs that it owns. If
    /// `whenDeleted` is Delete, also deletes all PVCs from its templates, including those of pods
    /// that no longer exist. With `orphan` (`--cascade=orphan`), all pods and PVCs are kept.
    pub(crate) fn cascade_workload_deletion(
        &mut self,
        id: WorkloadId,
        orphan: bool,
        log: &mut EventLog,
    ) {
        let workload = &mut self.workloads[id.index()];
        workload.removed = true;
        let pods = core::mem::take(&mut workload.pods);
        if orphan {
            let is_stateful_set = workload.spec.kind == WorkloadKind::StatefulSet;
            let name = is_stateful_set.then(|| workload.name().clone());
            for pod in pods {
                let pod = &mut self.pods[pod.index()];
                pod.owner = None;
                pod.orphaned_by = name.clone();
            }
            return;
        }

        for pod in pods {
            if self.pods[pod.index()].is_active() {
                self.terminate_pod(pod, Actor::WorkloadController, log);
            }
        }
        for index in 0..self.claims.len() {
            if self.claims[index].owning_workload == Some(id) {
                self.delete_owned_claim(ClaimId(index as u32), log);
            }
        }

        let workload = &self.workloads[id.index()];
        if workload.spec.when_deleted == ReclaimPolicy::Delete {
            let claims: Vec<ClaimId> = self
                .claims()
                .filter(|(_, claim)| !claim.removed && is_from_template(workload, &claim.spec))
                .map(|(id, _)| id)
                .collect();
            for claim in claims {
                self.delete_owned_claim(claim, log);
            }
        }
    }

    /// Returns the pod with this ordinal that an earlier StatefulSet with the same name orphaned.
    pub(crate) fn find_orphan(&self, workload: &Workload, ordinal: u32) -> Option<PodId> {
        let name = workload.replica_name(ordinal);
        let pod = self.pod_named(&workload.spec.template.namespace, &name)?;
        let pod_object = &self.pods[pod.index()];
        let orphaned_by_workload = pod_object.orphaned_by.as_ref() == Some(workload.name());
        (orphaned_by_workload && pod_object.is_active() && pod_object.owner.is_none())
            .then_some(pod)
    }

    /// Adopts a pod unchanged.
    pub(crate) fn adopt_pod(&mut self, pod: PodId, owner: Owner, log: &mut EventLog) {
        let pod_object = &mut self.pods[pod.index()];
        pod_object.owner = Some(owner);
        pod_object.orphaned_by = None;
        self.add_to_workload(owner.workload, pod, owner.ordinal);
        let refs = ObjectRefs {
            workload: Some(owner.workload),
            ..ObjectRefs::pod(pod)
        };
        self.record_event(log, Actor::WorkloadController, EventKind::Adopted, refs);
    }

    fn delete_owned_claim(&mut self, id: ClaimId, log: &mut EventLog) {
        let now = self.now;
        let claim = &mut self.claims[id.index()];
        if claim.deletion_requested_at.is_none() {
            claim.deletion_requested_at = Some(now);
            let spec = &self.claims[id.index()].spec;
            let user_count = self
                .pods_protecting_claim(&spec.namespace, &spec.name)
                .count();
            let refs = ObjectRefs::claim(id).with_count(user_count);
            self.record_event(
                log,
                Actor::WorkloadController,
                EventKind::ClaimTerminating,
                refs,
            );
            self.bump_generation();
        }
    }
}

/// Returns `true` if a PVC is named after one of the workload's templates and any ordinal.
fn is_from_template(workload: &Workload, claim: &ClaimSpec) -> bool {
    let pod_prefix = workload.pod_name_prefix();
    let ordinal = |template: &ClaimSpec| {
        let rest = claim.name.as_str().strip_prefix(template.name.as_str())?;
        let pod_name = rest.strip_prefix('-')?;
        pod_name
            .strip_prefix(pod_prefix.as_str())?
            .parse::<u32>()
            .ok()
    };
    let mut templates = workload.spec.claim_templates.iter();
    claim.namespace == workload.spec.template.namespace
        && templates.any(|template| ordinal(template).is_some())
}

/// Returns the name of a pod's PVC from a template, such as `data-web-0`.
pub(crate) fn template_claim_name(template: &ClaimSpec, pod: &Name) -> Name {
    Name::new_unchecked(&[template.name.as_str(), "-", pod.as_str()].concat())
}
