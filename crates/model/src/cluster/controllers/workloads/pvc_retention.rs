//! Applies a StatefulSet's `persistentVolumeClaimRetentionPolicy` on scale-down and deletion, and
//! cascades the deletion of a workload to its pods.
//!
//! Source: Kubernetes v1.36 `pkg/controller/statefulset/stateful_set_utils.go` and
//! `stateful_pod_control.go` (`PodClaimIsStale`). Garbage collection through `ownerReferences`
//! happens immediately here.
//!
//! Not modeled: changing the policy; foreground deletion; adoption of a Deployment's orphaned pods
//! by a ReplicaSet.

use super::own_claim;
use crate::cluster::api::command::Actor;
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{ClaimId, PodId, WorkloadId};
use crate::cluster::api::object::{MissedDeletion, Owner, Watched, Workload};
use crate::cluster::api::spec::WorkloadKind;
use crate::cluster::state::world::{Log, World};
use crate::place::Name;
use crate::volume::Reclaim;
use alloc::string::String;
use alloc::vec::Vec;

impl World {
    /// Returns the PVCs created from the workload's templates for the pod with this name.
    fn claims_from<'w>(
        &'w self,
        workload: &'w Workload,
        pod: &'w Name,
    ) -> impl Iterator<Item = ClaimId> + 'w {
        let namespace = &workload.spec.template.namespace;
        let templates = workload.spec.claims.iter();
        templates.filter_map(|template| self.claim_named(namespace, &own_claim(template, pod)))
    }

    /// Makes a scaled-down pod the owner of its PVCs if `whenScaled` is Delete.
    pub(crate) fn condemn(&mut self, id: WorkloadId, pod: PodId) {
        let workload = &self.workloads[id.index()];
        if workload.spec.when_scaled == Reclaim::Delete {
            let claims: Vec<ClaimId> = self.claims_from(workload, &self.pods[pod.index()].name).collect();
            claims.into_iter().for_each(|claim| self.claims[claim.index()].goes_with = Some(pod));
        }
    }

    /// Returns a stale PVC that must be removed before the pod with this name is recreated.
    pub(crate) fn stale_claim(&self, workload: &Workload, pod: &Name) -> Option<ClaimId> {
        let stale =
            self.claims_from(workload, pod).find(|claim| self.claims[claim.index()].goes_with.is_some());
        stale.or(workload.missed_deletion.as_ref().map(|missed| missed.claim))
    }

    /// Records that a StatefulSet misses the deletion of a PVC that outlived its pod.
    pub(crate) fn miss_deletion(&mut self, id: ClaimId) {
        let claim = &self.claims[id.index()];
        let outlived = claim.goes_with.filter(|_| claim.deleted.is_some_and(|at| at < self.now));
        let Some(owner) = outlived.and_then(|pod| self.pods[pod.index()].owner) else { return };
        let workload = &self.workloads[owner.workload.index()];
        if owner.ordinal < workload.spec.replicas {
            let missed = MissedDeletion { claim: id, watched: self.watched(workload) };
            self.workloads[owner.workload.index()].missed_deletion = Some(missed);
        }
    }

    /// Returns `true` if anything has triggered a sync since the StatefulSet missed a deletion.
    pub(crate) fn is_woken(&self, id: WorkloadId) -> bool {
        let workload = &self.workloads[id.index()];
        workload.missed_deletion.as_ref().is_some_and(|missed| missed.watched != self.watched(workload))
    }

    fn watched(&self, workload: &Workload) -> Watched {
        let status = |&id: &PodId| (id, self.pods[id.index()].ready, self.pods[id.index()].active());
        Watched {
            controller_start: self.counted,
            revision: workload.revision,
            pods: workload.pods.iter().map(status).collect(),
        }
    }

    /// Deletes the PVCs that are owned by a removed pod.
    pub(crate) fn end_claims_of(&mut self, pod: PodId, log: &mut Log) {
        for at in 0..self.claims.len() {
            if self.claims[at].goes_with == Some(pod) && !self.claims[at].gone {
                self.end_owned(ClaimId(at as u32), log);
            }
        }
    }

    /// Terminates the pods of a deleted workload. If `whenDeleted` is Delete, also deletes all PVCs
    /// from its templates, including those of pods that no longer exist. With `orphan`, deletes
    /// neither.
    pub(crate) fn end_workload(&mut self, id: WorkloadId, orphan: bool, log: &mut Log) {
        let workload = &mut self.workloads[id.index()];
        workload.gone = true;
        let pods = core::mem::take(&mut workload.pods);
        if orphan {
            let stateful = workload.spec.kind == WorkloadKind::StatefulSet;
            let name = Some(workload.name().clone()).filter(|_| stateful);
            for pod in pods {
                let pod = &mut self.pods[pod.index()];
                (pod.owner, pod.left_by) = (None, name.clone());
            }
            return;
        }
        for pod in pods {
            if self.pods[pod.index()].active() {
                self.terminate(pod, Actor::Workloads, log);
            }
        }
        for at in 0..self.claims.len() {
            if self.claims[at].owning_workload == Some(id) {
                self.end_owned(ClaimId(at as u32), log);
            }
        }
        let workload = &self.workloads[id.index()];
        if workload.spec.when_deleted == Reclaim::Delete {
            let own = |claim: ClaimId| {
                let spec = &self.claims[claim.index()].spec;
                let stem = |template: &Name| {
                    let rest = spec.name.as_str().strip_prefix(template.as_str())?.strip_prefix('-')?;
                    let number = rest.strip_prefix(workload.name().as_str())?.strip_prefix('-')?;
                    number.parse::<u32>().ok()
                };
                let from = workload.spec.claims.iter().any(|template| stem(&template.name).is_some());
                from && spec.namespace == workload.spec.template.namespace
            };
            let claims = self.claims().filter(|(id, claim)| !claim.gone && own(*id));
            let claims: Vec<ClaimId> = claims.map(|(id, _)| id).collect();
            claims.into_iter().for_each(|claim| self.end_owned(claim, log));
        }
    }

    /// Returns the pod with this ordinal that an earlier StatefulSet with the same name orphaned.
    pub(crate) fn orphan(&self, workload: &Workload, ordinal: u32) -> Option<PodId> {
        let name = Name::numbered(&(String::from(workload.name().as_str()) + "-"), ordinal as usize);
        let pod = self.pod_named(&workload.spec.template.namespace, &name)?;
        let found = &self.pods[pod.index()];
        let left = found.left_by.as_ref() == Some(workload.name());
        (left && found.active() && found.owner.is_none()).then_some(pod)
    }

    /// Adopts an orphaned pod unchanged. It counts as up to date, because the revision covers only
    /// the pod template and not the PVC templates.
    pub(crate) fn adopt(&mut self, id: WorkloadId, pod: PodId, ordinal: u32, log: &mut Log) {
        let revision = self.workloads[id.index()].revision;
        let found = &mut self.pods[pod.index()];
        found.owner = Some(Owner { workload: id, revision, ordinal });
        found.left_by = None;
        self.count_in(id, pod, ordinal);
        self.tell(log, Actor::Workloads, What::Adopted, About { workload: Some(id), ..About::pod(pod) });
    }

    fn end_owned(&mut self, id: ClaimId, log: &mut Log) {
        let now = self.now;
        let claim = &mut self.claims[id.index()];
        if claim.deleted.is_none() {
            claim.deleted = Some(now);
            let spec = &self.claims[id.index()].spec;
            let used = self.holders_of(&spec.namespace, &spec.name).count();
            self.tell(log, Actor::Workloads, What::ClaimTerminating, About::claim(id).many(used));
            self.changed();
        }
    }
}
