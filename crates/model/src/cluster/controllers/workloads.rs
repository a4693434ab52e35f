//! The Deployment and StatefulSet controllers, which maintain the desired number of pods at the
//! current revision.
//!
//! Source: Kubernetes v1.36 `pkg/controller/deployment`, `pkg/controller/replicaset` and
//! `pkg/controller/statefulset`.
//!
//! Not modeled: progress deadlines, which only set a condition; proportional scaling of a
//! Deployment during a rollout.

pub(crate) mod pvc_retention;

use super::work_queue::WorkQueue;
use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{PodId, WorkloadId};
use crate::cluster::api::object::{Owner, Pod, PodPhase, ReplicaSet, Workload};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::scheduling::{POD_INDEX_LABEL, POD_NAME_LABEL};
use crate::cluster::api::spec::{ClaimSpec, Label, PodSpec, WorkloadKind};
use crate::cluster::state::world::{EventLog, World};
use crate::names::Name;
use crate::time::Millis;
use alloc::string::ToString;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::cmp::Reverse;
use pvc_retention::template_claim_name;

/// The next step of a workload's controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SyncStep {
    /// Creates a pod with this ordinal and revision. The pods of a Deployment have no ordinal in
    /// Kubernetes. Here they are numbered in order of creation, which keeps the pod list sorted.
    CreatePod { ordinal: u32, revision: u32 },
    /// Changes the desired count of a ReplicaSet.
    ScaleReplicaSet(ReplicaSet),
    /// Adopts the orphaned pod with this ordinal.
    Adopt(PodId, u32),
    /// Creates the missing PVCs of a pod.
    CreateClaims(PodId),
    /// Deletes a pod gracefully.
    DeletePod(PodId),
    /// Makes the revision of the pod template a StatefulSet's current revision.
    CompleteUpdate,
}

impl World {
    pub(crate) fn enqueue_workloads(&self, queue: &mut WorkQueue) {
        for &id in &queue.work_set.workloads {
            let action = ControllerAction::SyncWorkload(id);
            queue.add(self.workload_sync_at(id), action);
        }
    }

    /// Returns when the workload's controller next syncs it, or `None` if no sync is due.
    ///
    /// A StatefulSet that missed the deletion of a PVC that it was waiting for is not synced until
    /// another change triggers a sync.
    pub(crate) fn workload_sync_at(&self, id: WorkloadId) -> Option<Millis> {
        if self.workloads[id.index()].missed_deletion.is_some() {
            return self.has_resynced(id).then_some(self.now);
        }
        self.next_step(&self.workloads[id.index()])
            .map(|_| self.now)
    }

    /// Runs the workload's controller until it has nothing left to do.
    pub(crate) fn sync_workload(&mut self, id: WorkloadId, log: &mut EventLog) {
        self.workloads[id.index()].missed_deletion = None;
        while let Some(step) = self.next_step(&self.workloads[id.index()]) {
            match step {
                SyncStep::CreatePod { ordinal, revision } => {
                    self.create_workload_pod(id, ordinal, revision, log)
                }
                SyncStep::ScaleReplicaSet(set) => self.scale_replica_set(id, set),
                SyncStep::Adopt(pod, ordinal) => {
                    // The pod counts as up to date, because the revision covers only the pod
                    // template and not the PVC templates.
                    let revision = self.workloads[id.index()].revision;
                    self.adopt_pod(
                        pod,
                        Owner {
                            workload: id,
                            revision,
                            ordinal,
                        },
                        log,
                    );
                }
                SyncStep::CompleteUpdate => {
                    let workload = &mut self.workloads[id.index()];
                    workload.current_revision = workload.revision;
                }
                SyncStep::CreateClaims(pod) => self.create_missing_claims(id, pod, log),
                SyncStep::DeletePod(pod) => {
                    if self.is_condemned(pod) {
                        self.condemn_claims(id, pod);
                    }
                    self.terminate_pod(pod, Actor::WorkloadController, log);
                }
            }
        }
    }

    fn next_step(&self, workload: &Workload) -> Option<SyncStep> {
        if workload.removed {
            return None;
        }
        match workload.spec.kind {
            WorkloadKind::RollingUpdate {
                max_surge,
                max_unavailable,
            } => self
                .rolling_update_step(workload, max_surge, max_unavailable)
                .map(SyncStep::ScaleReplicaSet)
                .or_else(|| self.replica_set_step(workload)),
            WorkloadKind::Recreate => self
                .recreate_step(workload)
                .map(SyncStep::ScaleReplicaSet)
                .or_else(|| self.replica_set_step(workload)),
            WorkloadKind::StatefulSet => self.stateful_set_step(workload),
        }
    }

    fn owned_pods<'w>(
        &'w self,
        workload: &'w Workload,
    ) -> impl Iterator<Item = (PodId, &'w Pod)> + 'w {
        workload.pods.iter().map(|&id| (id, &self.pods[id.index()]))
    }

    /// Returns `true` if the pod has its workload's current revision.
    fn is_current_revision(workload: &Workload, pod: &Pod) -> bool {
        pod.owner
            .is_some_and(|owner| owner.revision == workload.revision)
    }

    /// Returns the active pods of a revision.
    fn replica_set_pods<'w>(
        &'w self,
        workload: &'w Workload,
        revision: u32,
    ) -> impl Iterator<Item = (PodId, &'w Pod)> + 'w {
        let is_match = move |pod: &Pod| pod.owner.is_some_and(|owner| owner.revision == revision);
        self.owned_pods(workload)
            .filter(move |(_, pod)| pod.is_active() && is_match(pod))
    }

    /// Returns the next pod that a ReplicaSet creates or deletes to reach its desired count. As in
    /// Kubernetes, unscheduled, Pending, unready and newer pods are deleted first, in that order.
    fn replica_set_step(&self, workload: &Workload) -> Option<SyncStep> {
        workload.replica_sets.iter().find_map(|set| {
            let count = self.replica_set_pods(workload, set.revision).count() as u32;
            if count < set.replicas {
                let admitted = self
                    .rejecting_quota(workload.template_of(set.revision), &[])
                    .is_none();
                return admitted.then_some(SyncStep::CreatePod {
                    ordinal: workload.pods_created,
                    revision: set.revision,
                });
            }
            if count == set.replicas {
                return None;
            }
            let deletion_rank = |pod: &Pod| (pod.node.is_some(), pod.phase, pod.ready);
            let pods = self.replica_set_pods(workload, set.revision);
            let victim = pods.min_by_key(|(id, pod)| (deletion_rank(pod), Reverse(*id)));
            victim.map(|(id, _)| SyncStep::DeletePod(id))
        })
    }

    /// Returns the next step of a rolling update. The new ReplicaSet scales up first. The old ones
    /// then scale down, starting with their unavailable pods.
    fn rolling_update_step(
        &self,
        workload: &Workload,
        max_surge: u32,
        max_unavailable: u32,
    ) -> Option<ReplicaSet> {
        let replicas = workload.spec.replicas;
        let revision = workload.revision;
        let available = |set: &ReplicaSet| {
            self.replica_set_pods(workload, set.revision)
                .filter(|(_, pod)| pod.ready)
                .count() as u32
        };
        let total: u32 = workload.replica_sets.iter().map(|set| set.replicas).sum();
        let new = workload
            .replica_sets
            .iter()
            .find(|set| set.revision == revision);
        let new = *new.unwrap_or(&ReplicaSet {
            revision,
            replicas: 0,
        });
        if new.replicas > replicas {
            return Some(ReplicaSet { replicas, ..new });
        }

        if new.replicas < replicas && total < replicas + max_surge {
            let increase = (replicas + max_surge - total).min(replicas - new.replicas);
            return Some(ReplicaSet {
                replicas: new.replicas + increase,
                ..new
            });
        }

        let min_available = replicas.saturating_sub(max_unavailable);
        let new_unavailable = new.replicas.saturating_sub(available(&new));
        let old_sets = || {
            workload
                .replica_sets
                .iter()
                .filter(|set| set.revision != revision && set.replicas > 0)
        };
        let scaled_down = |set: &ReplicaSet, amount: u32| ReplicaSet {
            replicas: set.replicas - amount,
            ..*set
        };
        let max_scale_down = total
            .saturating_sub(min_available)
            .saturating_sub(new_unavailable);
        if max_scale_down == 0 {
            return None;
        }

        for set in old_sets() {
            let unavailable = set.replicas.saturating_sub(available(set));
            if unavailable > 0 {
                return Some(scaled_down(set, unavailable.min(max_scale_down)));
            }
        }

        let set = old_sets().next()?;
        let ready: u32 = workload.replica_sets.iter().map(available).sum();
        if ready <= min_available {
            return None;
        }
        Some(scaled_down(set, set.replicas.min(ready - min_available)))
    }

    /// Returns the next step of the Recreate strategy. The new ReplicaSet scales up only after all
    /// old pods are gone, including Terminating ones.
    fn recreate_step(&self, workload: &Workload) -> Option<ReplicaSet> {
        let replicas = workload.spec.replicas;
        let revision = workload.revision;
        let is_old = |set: &&ReplicaSet| set.revision != revision && set.replicas > 0;
        if let Some(set) = workload.replica_sets.iter().find(is_old) {
            return Some(ReplicaSet {
                replicas: 0,
                ..*set
            });
        }

        let has_old_pods = self
            .owned_pods(workload)
            .any(|(_, pod)| !World::is_current_revision(workload, pod));
        let new = workload
            .replica_sets
            .iter()
            .find(|set| set.revision == revision);
        let differs = new.map_or(0, |set| set.replicas) != replicas;
        (differs && !has_old_pods).then_some(ReplicaSet { revision, replicas })
    }

    fn scale_replica_set(&mut self, id: WorkloadId, set: ReplicaSet) {
        let sets = &mut self.workloads[id.index()].replica_sets;
        match sets.binary_search_by_key(&set.revision, |set| set.revision) {
            Ok(index) => sets[index] = set,
            Err(index) => sets.insert(index, set),
        }
    }

    /// Returns the revisions for which the workload has pods or a ReplicaSet.
    pub(crate) fn revisions<'w>(
        &'w self,
        workload: &'w Workload,
    ) -> impl Iterator<Item = u32> + 'w {
        let pods = self
            .owned_pods(workload)
            .filter_map(|(_, pod)| Some(pod.owner?.revision));
        workload
            .replica_sets
            .iter()
            .map(|set| set.revision)
            .chain(pods)
    }

    /// Returns the highest revision that the workload still has any record of.
    pub(crate) fn latest_revision(&self, id: WorkloadId) -> u32 {
        let workload = &self.workloads[id.index()];
        self.revisions(workload)
            .max()
            .unwrap_or_default()
            .max(workload.revision)
    }

    /// Returns the quota that keeps a ReplicaSet of this workload below its replica count.
    pub(crate) fn replica_set_quota(&self, workload: &Workload) -> Option<&Name> {
        let is_missing_pods = |set: &&ReplicaSet| {
            (self.replica_set_pods(workload, set.revision).count() as u32) < set.replicas
        };
        let mut templates = workload
            .replica_sets
            .iter()
            .filter(is_missing_pods)
            .map(|set| workload.template_of(set.revision));
        templates.find_map(|template| Some(&self.rejecting_quota(template, &[])?.name))
    }

    /// Returns the StatefulSet pod with this ordinal.
    pub(crate) fn replica(&self, workload: &Workload, ordinal: u32) -> Option<(PodId, &Pod)> {
        let ordinal_of = |id: &PodId| self.pods[id.index()].owner.map(|owner| owner.ordinal);
        let index = workload
            .pods
            .binary_search_by_key(&Some(ordinal), ordinal_of)
            .ok()?;
        let id = workload.pods[index];
        Some((id, &self.pods[id.index()]))
    }

    /// Returns the next step of a StatefulSet, which creates missing pods, then removes surplus
    /// ones, then updates outdated ones. With `OrderedReady`, each step waits until all lower
    /// ordinals are Ready. A Terminating pod is not replaced until it is gone.
    fn stateful_set_step(&self, workload: &Workload) -> Option<SyncStep> {
        let policy = workload.spec.stateful_set_policy;
        let is_healthy = |pod: &Pod| pod.ready && pod.is_active();
        for ordinal in workload.spec.ordinals() {
            let step = match self.replica(workload, ordinal) {
                Some((_, pod)) if is_healthy(pod) => continue,
                Some((id, pod)) => (pod.node.is_none() && self.has_missing_claims(pod))
                    .then_some(SyncStep::CreateClaims(id)),
                None => self.missing_replica_step(workload, ordinal),
            };
            if step.is_some() || !policy.parallel {
                return step;
            }
        }

        // With `OrderedReady`, a surplus pod that is already Terminating blocks the deletion of the
        // next one. With `Parallel`, it is skipped.
        let condemned = self
            .owned_pods(workload)
            .filter(|(id, pod)| self.is_condemned(*id) && (pod.is_active() || !policy.parallel));
        if let Some((id, pod)) = condemned.last() {
            // An unready pod is removed only if it is the first unhealthy one (`processCondemned`).
            let first_unhealthy = self
                .owned_pods(workload)
                .find(|(_, pod)| !is_healthy(pod))
                .map(|(id, _)| id);
            let in_order = policy.parallel || pod.ready || first_unhealthy == Some(id);
            return (pod.is_active() && in_order).then_some(SyncStep::DeletePod(id));
        }
        if policy.on_delete {
            return None;
        }

        for ordinal in (policy.first_updated_ordinal()..workload.spec.ordinals().end).rev() {
            let (id, pod) = self.replica(workload, ordinal)?;
            if pod.is_active() && !World::is_current_revision(workload, pod) {
                return Some(SyncStep::DeletePod(id));
            }
            if !is_healthy(pod) {
                break;
            }
        }
        let is_updated = |(_, pod)| is_healthy(pod) && World::is_current_revision(workload, pod);
        let is_complete = workload.current_revision != workload.revision
            && workload.pods.len() == workload.spec.replicas as usize
            && self.owned_pods(workload).all(is_updated);
        is_complete.then_some(SyncStep::CompleteUpdate)
    }

    /// Returns the step that adopts or creates a StatefulSet's pod, unless something blocks it.
    fn missing_replica_step(&self, workload: &Workload, ordinal: u32) -> Option<SyncStep> {
        if let Some(orphan) = self.find_orphan(workload, ordinal) {
            return Some(SyncStep::Adopt(orphan, ordinal));
        }
        if self.replica_creation_blocker(workload, ordinal).is_some() {
            return None;
        }
        let revision = workload.revision_for(ordinal);
        Some(SyncStep::CreatePod { ordinal, revision })
    }

    /// Returns `true` if the pod's ordinal is outside its StatefulSet's range.
    fn is_condemned(&self, pod: PodId) -> bool {
        let owner = self.pods[pod.index()].owner;
        owner.is_some_and(|owner| {
            let spec = &self.workloads[owner.workload.index()].spec;
            spec.kind == WorkloadKind::StatefulSet && !spec.ordinals().contains(&owner.ordinal)
        })
    }

    /// Returns what keeps a StatefulSet from creating a pod: an old pod or PVC with the same name,
    /// or a quota.
    pub(crate) fn replica_creation_blocker(
        &self,
        workload: &Workload,
        ordinal: u32,
    ) -> Option<(Rule, ObjectRefs)> {
        let name = workload.replica_name(ordinal);
        let refs = ObjectRefs::default();
        if let Some(pod) = self.pod_named(&workload.spec.template.namespace, &name) {
            return Some((Rule::OldPodRemains, refs.with_other_pod(Some(pod))));
        }
        if let Some(claim) = self.stale_claim(workload, &name) {
            return Some((
                Rule::OldClaimRemains,
                ObjectRefs {
                    claim: Some(claim),
                    ..refs
                },
            ));
        }
        let template = workload.template_of(workload.revision_for(ordinal));
        let quota = self.rejecting_quota(template, &self.missing_claims(workload, &name))?;
        Some((Rule::QuotaExceeded, refs.with_name(&quota.name)))
    }

    fn create_workload_pod(
        &mut self,
        id: WorkloadId,
        ordinal: u32,
        revision: u32,
        log: &mut EventLog,
    ) {
        let workload = &mut self.workloads[id.index()];
        workload.pods_created += 1;
        let is_stateful_set = workload.spec.kind == WorkloadKind::StatefulSet;

        let workload = &self.workloads[id.index()];
        let name = if is_stateful_set {
            workload.replica_name(ordinal)
        } else {
            let namespace = &workload.spec.template.namespace;
            let is_taken = |name: &Name| self.pod_named(namespace, name).is_some();
            let number = workload.pods_created as usize;
            Name::first_unused(&workload.pod_name_prefix(), number, is_taken)
        };
        let owner = Owner {
            workload: id,
            revision,
            ordinal,
        };
        let mut spec = workload.template_of(revision).clone();
        let templates = &workload.spec.claim_templates;
        if !templates.is_empty() {
            let claim_names = templates
                .iter()
                .map(|template| template_claim_name(template, &name));
            Arc::make_mut(&mut spec).claims.extend(claim_names);
        }

        // Add the StatefulSet labels only if the template has labels. Pods of an unlabeled template
        // stay unlabeled, which avoids cloning their scheduling constraints.
        if is_stateful_set && !spec.scheduling.labels.is_empty() {
            let labels = &mut Arc::make_mut(&mut Arc::make_mut(&mut spec).scheduling).labels;
            labels.retain(|label| ![POD_NAME_LABEL, POD_INDEX_LABEL].contains(&&*label.key));
            labels.extend([
                Label::new(POD_NAME_LABEL, name.as_str()),
                Label::new(POD_INDEX_LABEL, &ordinal.to_string()),
            ]);
        }
        let pod = self.add_pod(name, spec, Some(owner), Actor::WorkloadController, log);
        self.add_to_workload(id, pod, ordinal);
        self.create_missing_claims(id, pod, log);
    }

    /// Adds a pod to its workload's list, which is sorted by ordinal.
    pub(crate) fn add_to_workload(&mut self, id: WorkloadId, pod: PodId, ordinal: u32) {
        let is_before = |other: &PodId| {
            let owner = self.pods[other.index()].owner;
            owner.is_some_and(|owner| owner.ordinal <= ordinal)
        };
        let index = self.workloads[id.index()].pods.partition_point(is_before);
        self.workloads[id.index()].pods.insert(index, pod);
    }

    fn has_missing_claims(&self, pod: &Pod) -> bool {
        let Some(owner) = pod.owner else { return false };
        let workload = &self.workloads[owner.workload.index()];
        !self.missing_claims(workload, &pod.name).is_empty()
    }

    /// Returns the PVCs from the `volumeClaimTemplates` that do not exist yet for the pod with this
    /// name.
    fn missing_claims(&self, workload: &Workload, pod: &Name) -> Vec<ClaimSpec> {
        let namespace = &workload.spec.template.namespace;
        let claims = workload
            .spec
            .claim_templates
            .iter()
            .map(|template| ClaimSpec {
                name: template_claim_name(template, pod),
                namespace: namespace.clone(),
                ..template.clone()
            });
        claims
            .filter(|claim| self.claim_named(namespace, &claim.name).is_none())
            .collect()
    }

    fn create_missing_claims(&mut self, id: WorkloadId, pod: PodId, log: &mut EventLog) {
        for claim in self.missing_claims(&self.workloads[id.index()], &self.pods[pod.index()].name)
        {
            self.add_claim(claim, Actor::WorkloadController, log);
        }
    }

    /// Creates a Pod object. A pod with a `nodeName` is bound to that node immediately.
    pub(crate) fn add_pod(
        &mut self,
        name: Name,
        spec: Arc<PodSpec>,
        owner: Option<Owner>,
        actor: Actor,
        log: &mut EventLog,
    ) -> PodId {
        let id = PodId(self.pods.len() as u32);
        let assigned_node = spec
            .node_name
            .as_ref()
            .and_then(|name| self.node_named(name));
        self.push_pod(Pod {
            spec,
            name,
            owner,
            orphaned_by: None,
            node: None,
            selected_node: None,
            phase: PodPhase::Pending,
            ready: false,
            containers_ready: true,
            unwritten_volumes: Vec::new(),
            deletion_requested_at: None,
            removed: false,
            volumes: None,
            in_desired_state: false,
            process_running: false,
            mounted_at: None,
            running_since: None,
            unschedulable: Vec::new(),
            multi_attach_events: 0,
            last_multi_attach_at: None,
            last_attempt_generation: 0,
        });

        let workload = owner.map(|owner| owner.workload);
        let refs = ObjectRefs {
            workload,
            ..ObjectRefs::pod(id)
        };
        self.record_event(log, actor, EventKind::PodCreated, refs);
        if let Some(node) = assigned_node {
            self.bind_pod(id, node, log);
        }
        id
    }

    /// Marks a pod for deletion. An unscheduled pod is removed immediately.
    pub(crate) fn terminate_pod(&mut self, id: PodId, actor: Actor, log: &mut EventLog) {
        let now = self.now;
        let pod = &mut self.pods[id.index()];
        pod.deletion_requested_at.get_or_insert(now);
        pod.ready = false;
        let node = pod.node_id();
        let refs = ObjectRefs::pod(id).with_node(node);
        self.record_event(log, actor, EventKind::PodTerminating, refs);
        if node.is_none() {
            self.remove_pod(id, actor, log);
            return;
        }
        self.sync_desired_state(id);
        self.bump_generation();
    }

    /// Removes a Pod object. Its process may keep running, so the pod stays in the simulation's
    /// lists of live pods until the process has stopped and its volumes are unmounted. Calling this
    /// for a pod that is already removed completes that cleanup.
    pub(crate) fn remove_pod(&mut self, id: PodId, actor: Actor, log: &mut EventLog) {
        self.release_quota(id);
        let pod = &mut self.pods[id.index()];
        let selected_node = pod.selected_node.take();
        let node = pod.node_id().or(selected_node);
        if !pod.removed {
            pod.removed = true;
            pod.ready = false;
            let owner = pod.owner;
            let process_running = pod.process_running;
            let refs = ObjectRefs::pod(id).with_node(node);
            self.record_event(log, actor, EventKind::PodDeleted, refs);
            if process_running {
                let refs = ObjectRefs::pod(id).with_node(node);
                self.record_event(log, actor, EventKind::ProcessOrphaned, refs);
            }
            if let Some(owner) = owner {
                self.workloads[owner.workload.index()]
                    .pods
                    .retain(|&pod| pod != id);
            }
            self.sync_desired_state(id);
            self.delete_claims_owned_by(id, log);
        }

        let pod = &self.pods[id.index()];
        if !pod.process_running && pod.mounted_at.is_none() {
            self.live_pods.retain(|&pod| pod != id);
            if let Some(node) = node {
                self.nodes[node.index()].pods.retain(|&pod| pod != id);
            }
        }

        if let Some(node) = node {
            self.mark_node_status_dirty(node);
        }
        self.bump_generation();
    }
}
