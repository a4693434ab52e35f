//! The Deployment and StatefulSet controllers, which maintain the desired number of pods at the
//! current revision.
//!
//! Source: Kubernetes v1.36 `pkg/controller/deployment`, `pkg/controller/replicaset` and
//! `pkg/controller/statefulset`.
//!
//! Not modeled: progress deadlines, which only set a condition; proportional scaling of a
//! Deployment during a rollout.

pub(crate) mod pvc_retention;

use super::work_queue::Plans;
use crate::cluster::api::command::{Actor, Move};
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{PodId, WorkloadId};
use crate::cluster::api::object::{Owner, Pod, PodPhase, ReplicaSet, Workload};
use crate::cluster::api::rule::Rule;
use crate::cluster::api::scheduling::{POD_INDEX_LABEL, POD_NAME_LABEL};
use crate::cluster::api::spec::{ClaimSpec, Label, PodSpec, WorkloadKind};
use crate::cluster::state::world::{Log, World};
use crate::place::Name;
use crate::time::Millis;
use alloc::string::String;
use alloc::string::ToString;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::cmp::Reverse;

/// The next step of a workload's controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    /// Creates a pod with this ordinal and revision.
    Make(u32, u32),
    /// Changes the desired count of a ReplicaSet.
    Size(ReplicaSet),
    /// Adopts the orphaned pod with this ordinal.
    Adopt(PodId, u32),
    /// Creates the missing PVCs of a pod.
    Claims(PodId),
    /// Deletes a pod gracefully.
    End(PodId),
}

impl World {
    pub(crate) fn plan_workloads(&self, plans: &mut Plans) {
        for (id, _) in self.workloads() {
            plans.add(self.when_sync(id), Move::Sync(id));
        }
    }

    pub(crate) fn when_sync(&self, id: WorkloadId) -> Option<Millis> {
        if self.workloads[id.index()].missed_deletion.is_some() {
            return self.is_woken(id).then_some(self.now);
        }
        self.next_step(&self.workloads[id.index()]).map(|_| self.now)
    }

    pub(crate) fn sync(&mut self, id: WorkloadId, log: &mut Log) {
        self.workloads[id.index()].missed_deletion = None;
        while let Some(step) = self.next_step(&self.workloads[id.index()]) {
            match step {
                Step::Make(ordinal, revision) => self.make_pod(id, ordinal, revision, log),
                Step::Size(set) => self.size(id, set),
                Step::Adopt(pod, ordinal) => self.adopt(id, pod, ordinal, log),
                Step::Claims(pod) => self.make_claims(id, pod, log),
                Step::End(pod) => {
                    if self.surplus(pod) {
                        self.condemn(id, pod);
                    }
                    self.terminate(pod, Actor::Workloads, log);
                }
            }
        }
    }

    fn next_step(&self, workload: &Workload) -> Option<Step> {
        if workload.gone {
            return None;
        }
        match workload.spec.kind {
            WorkloadKind::RollingUpdate { surge, unavailable } => {
                let size = self.roll(workload, surge, unavailable).map(Step::Size);
                size.or_else(|| self.keep(workload))
            }
            WorkloadKind::Recreate => self.recreate(workload).map(Step::Size).or_else(|| self.keep(workload)),
            WorkloadKind::StatefulSet => self.stateful(workload),
        }
    }

    fn owned<'w>(&'w self, workload: &'w Workload) -> impl Iterator<Item = (PodId, &'w Pod)> + 'w {
        workload.pods.iter().map(|&id| (id, &self.pods[id.index()]))
    }

    /// Returns `true` if the pod has its workload's current revision.
    fn current(workload: &Workload, pod: &Pod) -> bool {
        pod.owner.is_some_and(|owner| owner.revision == workload.revision)
    }

    /// Returns the active pods of a revision.
    fn of_set<'w>(
        &'w self,
        workload: &'w Workload,
        revision: u32,
    ) -> impl Iterator<Item = (PodId, &'w Pod)> + 'w {
        let is = move |pod: &Pod| pod.owner.is_some_and(|owner| owner.revision == revision);
        self.owned(workload).filter(move |(_, pod)| pod.active() && is(pod))
    }

    /// Returns the next pod that a ReplicaSet creates or deletes to reach its desired count. The
    /// least useful pods are deleted first.
    fn keep(&self, workload: &Workload) -> Option<Step> {
        workload.sets.iter().find_map(|set| {
            let count = self.of_set(workload, set.revision).count() as u32;
            if count < set.replicas {
                let admitted = self.rejecting_quota(workload.template_of(set.revision), &[]).is_none();
                return admitted.then_some(Step::Make(workload.made, set.revision));
            }
            let use_of = |pod: &Pod| (pod.node.is_some(), pod.phase, pod.ready);
            let pods = self.of_set(workload, set.revision).filter(|_| count > set.replicas);
            let least = pods.min_by_key(|(id, pod)| (use_of(pod), Reverse(*id)));
            least.map(|(id, _)| Step::End(id))
        })
    }

    /// Returns the next step of a rolling update. The new ReplicaSet scales up first. The old ones
    /// then scale down, starting with their unavailable pods.
    fn roll(&self, workload: &Workload, surge: u32, unavailable: u32) -> Option<ReplicaSet> {
        let (replicas, revision) = (workload.spec.replicas, workload.revision);
        let available = |set: &ReplicaSet| {
            self.of_set(workload, set.revision).filter(|(_, pod)| pod.ready).count() as u32
        };
        let all: u32 = workload.sets.iter().map(|set| set.replicas).sum();
        let new = workload.sets.iter().find(|set| set.revision == revision);
        let new = *new.unwrap_or(&ReplicaSet { revision, replicas: 0 });
        if new.replicas > replicas {
            return Some(ReplicaSet { replicas, ..new });
        }
        if new.replicas < replicas && all < replicas + surge {
            let more = (replicas + surge - all).min(replicas - new.replicas);
            return Some(ReplicaSet { replicas: new.replicas + more, ..new });
        }
        let least = replicas.saturating_sub(unavailable);
        let waiting = new.replicas.saturating_sub(available(&new));
        let old = || workload.sets.iter().filter(|set| set.revision != revision && set.replicas > 0);
        let fewer = |set: &ReplicaSet, by: u32| ReplicaSet { replicas: set.replicas - by, ..*set };
        let may = all.saturating_sub(least).saturating_sub(waiting);
        old().next().filter(|_| may > 0)?;
        let useless = old().map(|set| (set, (set.replicas.saturating_sub(available(set))).min(may)));
        if let Some((set, by)) = useless.into_iter().find(|(_, by)| *by > 0) {
            return Some(fewer(set, by));
        }
        let ready: u32 = workload.sets.iter().map(available).sum();
        let set = old().next().filter(|_| ready > least)?;
        Some(fewer(set, set.replicas.min(ready - least)))
    }

    /// Returns the next step of the Recreate strategy. The new ReplicaSet scales up only after all
    /// old pods are gone, including Terminating ones.
    fn recreate(&self, workload: &Workload) -> Option<ReplicaSet> {
        let (replicas, revision) = (workload.spec.replicas, workload.revision);
        let old = |set: &&ReplicaSet| set.revision != revision && set.replicas > 0;
        if let Some(set) = workload.sets.iter().find(old) {
            return Some(ReplicaSet { replicas: 0, ..*set });
        }
        let left = self.owned(workload).any(|(_, pod)| !World::current(workload, pod));
        let new = workload.sets.iter().find(|set| set.revision == revision);
        let differs = new.map_or(0, |set| set.replicas) != replicas;
        (differs && !left).then_some(ReplicaSet { revision, replicas })
    }

    fn size(&mut self, id: WorkloadId, set: ReplicaSet) {
        let sets = &mut self.workloads[id.index()].sets;
        match sets.binary_search_by_key(&set.revision, |set| set.revision) {
            Ok(at) => sets[at] = set,
            Err(at) => sets.insert(at, set),
        }
    }

    /// Returns the revisions for which the workload has pods or a ReplicaSet.
    pub(crate) fn revisions<'w>(&'w self, workload: &'w Workload) -> impl Iterator<Item = u32> + 'w {
        let pods = self.owned(workload).filter_map(|(_, pod)| Some(pod.owner?.revision));
        workload.sets.iter().map(|set| set.revision).chain(pods)
    }

    /// Returns the highest revision that the workload still has any record of.
    pub(crate) fn newest(&self, id: WorkloadId) -> u32 {
        let workload = &self.workloads[id.index()];
        self.revisions(workload).max().unwrap_or_default().max(workload.revision)
    }

    /// Returns the quota that keeps a ReplicaSet of this workload below its replica count.
    pub(crate) fn replica_set_quota(&self, workload: &Workload) -> Option<&Name> {
        let short = |set: &&ReplicaSet| (self.of_set(workload, set.revision).count() as u32) < set.replicas;
        let mut templates = workload.sets.iter().filter(short).map(|set| workload.template_of(set.revision));
        templates.find_map(|template| Some(&self.rejecting_quota(template, &[])?.name))
    }

    /// Returns the StatefulSet pod with this ordinal.
    pub(crate) fn replica(&self, workload: &Workload, ordinal: u32) -> Option<(PodId, &Pod)> {
        let ordinal_of = |id: &PodId| self.pods[id.index()].owner.map(|owner| owner.ordinal);
        let id = workload.pods[workload.pods.binary_search_by_key(&Some(ordinal), ordinal_of).ok()?];
        Some((id, &self.pods[id.index()]))
    }

    /// Creates missing pods, then removes surplus ones, then updates outdated ones. With `OrderedReady`,
    /// each step waits until all lower ordinals are Ready. A Terminating pod holds its name until it is gone.
    fn stateful(&self, workload: &Workload) -> Option<Step> {
        let (policy, replicas) = (workload.spec.stateful, workload.spec.replicas);
        let healthy = |pod: &Pod| pod.ready && pod.active();
        for ordinal in 0..replicas {
            let step = match self.replica(workload, ordinal) {
                Some((_, pod)) if healthy(pod) => continue,
                Some((id, pod)) => (pod.node.is_none() && self.lacks_claim(pod)).then_some(Step::Claims(id)),
                None => self.orphan(workload, ordinal).map(|pod| Step::Adopt(pod, ordinal)).or_else(|| {
                    let create = Step::Make(ordinal, workload.revision_for(ordinal));
                    self.kept_back(workload, ordinal).is_none().then_some(create)
                }),
            };
            if step.is_some() || !policy.parallel {
                return step;
            }
        }
        let surplus =
            self.owned(workload).filter(|(id, pod)| self.surplus(*id) && (pod.active() || !policy.parallel));
        if let Some((id, pod)) = surplus.last() {
            // An unready pod is removed only if it is the first unhealthy one (`processCondemned`).
            let first_unhealthy = self.owned(workload).find(|(_, pod)| !healthy(pod)).map(|(id, _)| id);
            let in_order = policy.parallel || pod.ready || first_unhealthy == Some(id);
            return (pod.active() && in_order).then_some(Step::End(id));
        }
        for ordinal in (policy.partition..replicas).rev().filter(|_| !policy.on_delete) {
            let (id, pod) = self.replica(workload, ordinal)?;
            if pod.active() && !World::current(workload, pod) {
                return Some(Step::End(id));
            }
            if !healthy(pod) {
                break;
            }
        }
        None
    }

    /// Returns `true` if the pod's ordinal is beyond its StatefulSet's replica count.
    fn surplus(&self, pod: PodId) -> bool {
        let owner = self.pods[pod.index()].owner;
        owner.is_some_and(|owner| {
            let spec = &self.workloads[owner.workload.index()].spec;
            spec.kind == WorkloadKind::StatefulSet && owner.ordinal >= spec.replicas
        })
    }

    /// Returns what keeps a StatefulSet from creating a pod: an old pod or PVC with the same name,
    /// or a quota.
    pub(crate) fn kept_back(&self, workload: &Workload, ordinal: u32) -> Option<(Rule, About)> {
        let name = Name::numbered(&(String::from(workload.name().as_str()) + "-"), ordinal as usize);
        let about = About::default();
        if let Some(pod) = self.pod_named(&workload.spec.template.namespace, &name) {
            return Some((Rule::OldPodRemains, about.held(None, Some(pod))));
        }
        if let Some(claim) = self.stale_claim(workload, &name) {
            return Some((Rule::OldClaimRemains, About { claim: Some(claim), ..about }));
        }
        let template = workload.template_of(workload.revision_for(ordinal));
        let quota = self.rejecting_quota(template, &self.missing_claims(workload, &name))?;
        Some((Rule::QuotaExceeded, About { name: Some(quota.name.clone()), ..about }))
    }

    fn make_pod(&mut self, id: WorkloadId, ordinal: u32, revision: u32, log: &mut Log) {
        let workload = &mut self.workloads[id.index()];
        workload.made += 1;
        let stateful = workload.spec.kind == WorkloadKind::StatefulSet;
        let made = workload.made as usize;
        let stem = String::from(workload.name().as_str()) + "-";
        let workload = &self.workloads[id.index()];
        let name = if stateful {
            Name::numbered(&stem, ordinal as usize)
        } else {
            let namespace = &workload.spec.template.namespace;
            Name::free(&stem, made, |name| self.pod_named(namespace, name).is_some())
        };
        let owner = Owner { workload: id, revision, ordinal };
        let mut spec = workload.template_of(revision).clone();
        let templates = &workload.spec.claims;
        if !templates.is_empty() {
            let own = templates.iter().map(|template| own_claim(template, &name));
            let own: Vec<Name> = own.collect();
            Arc::make_mut(&mut spec).claims.extend(own);
        }
        // Lessons and stories have no labels, and keep sharing the template.
        if stateful && !spec.scheduling.labels.is_empty() {
            let labels = &mut Arc::make_mut(&mut Arc::make_mut(&mut spec).scheduling).labels;
            labels.retain(|label| ![POD_NAME_LABEL, POD_INDEX_LABEL].contains(&&*label.key));
            labels.extend([
                Label::new(POD_NAME_LABEL, name.as_str()),
                Label::new(POD_INDEX_LABEL, &ordinal.to_string()),
            ]);
        }
        let pod = self.add_pod(name, spec, Some(owner), Actor::Workloads, log);
        self.count_in(id, pod, ordinal);
        self.make_claims(id, pod, log);
    }

    /// Adds a pod to its workload's list, which is sorted by ordinal.
    pub(crate) fn count_in(&mut self, id: WorkloadId, pod: PodId, ordinal: u32) {
        let before = |other: &PodId| {
            let owner = self.pods[other.index()].owner;
            owner.is_some_and(|owner| owner.ordinal <= ordinal)
        };
        let at = self.workloads[id.index()].pods.partition_point(before);
        self.workloads[id.index()].pods.insert(at, pod);
    }

    fn lacks_claim(&self, pod: &Pod) -> bool {
        pod.owner.is_some_and(|owner| {
            !self.missing_claims(&self.workloads[owner.workload.index()], &pod.name).is_empty()
        })
    }

    /// Returns the PVCs from the `volumeClaimTemplates` that do not exist yet for the pod with this
    /// name.
    fn missing_claims(&self, workload: &Workload, pod: &Name) -> Vec<ClaimSpec> {
        let namespace = &workload.spec.template.namespace;
        let claims = workload.spec.claims.iter().map(|template| ClaimSpec {
            name: own_claim(template, pod),
            namespace: namespace.clone(),
            ..template.clone()
        });
        claims.filter(|claim| self.claim_named(namespace, &claim.name).is_none()).collect()
    }

    fn make_claims(&mut self, id: WorkloadId, pod: PodId, log: &mut Log) {
        for claim in self.missing_claims(&self.workloads[id.index()], &self.pods[pod.index()].name) {
            self.add_claim(claim, Actor::Workloads, log);
        }
    }

    pub(crate) fn add_pod(
        &mut self,
        name: Name,
        spec: Arc<PodSpec>,
        owner: Option<Owner>,
        actor: Actor,
        log: &mut Log,
    ) -> PodId {
        let id = PodId(self.pods.len() as u32);
        let chosen = spec.node_name.as_ref().and_then(|name| self.node_named(name));
        self.pods.push(Pod {
            spec,
            name,
            owner,
            left_by: None,
            node: None,
            chosen: None,
            phase: PodPhase::Pending,
            ready: false,
            deleted: None,
            gone: false,
            volumes: None,
            wished: false,
            alive: false,
            mounted: None,
            running_since: None,
            unschedulable: Vec::new(),
            multi_attach: 0,
            multi_attach_at: None,
            missed: None,
            tried: 0,
        });
        self.live.push(id);
        let workload = owner.map(|owner| owner.workload);
        self.tell(log, actor, What::PodCreated, About { workload, ..About::pod(id) });
        if let Some(node) = chosen {
            self.assign(id, node, log);
        }
        id
    }

    /// Marks a pod for deletion. An unscheduled pod is removed immediately.
    pub(crate) fn terminate(&mut self, id: PodId, actor: Actor, log: &mut Log) {
        let now = self.now;
        let pod = &mut self.pods[id.index()];
        pod.deleted.get_or_insert(now);
        pod.ready = false;
        let node = pod.on();
        self.tell(log, actor, What::PodTerminating, About::pod(id).on(node));
        if node.is_none() {
            self.remove_pod(id, actor, log);
            return;
        }
        self.wish(id);
        self.changed();
    }

    /// Removes a Pod object. Its process may keep running.
    pub(crate) fn remove_pod(&mut self, id: PodId, actor: Actor, log: &mut Log) {
        let pod = &mut self.pods[id.index()];
        let node = pod.on().or(pod.chosen.take());
        if !pod.gone {
            (pod.gone, pod.ready) = (true, false);
            let (owner, alive) = (pod.owner, pod.alive);
            self.tell(log, actor, What::PodGone, About::pod(id).on(node));
            if alive {
                self.tell(log, actor, What::ProcessLeft, About::pod(id).on(node));
            }
            if let Some(owner) = owner {
                self.workloads[owner.workload.index()].pods.retain(|&pod| pod != id);
            }
            self.wish(id);
            self.end_claims_of(id, log);
        }
        let pod = &self.pods[id.index()];
        if !pod.alive && pod.mounted.is_none() {
            self.live.retain(|&pod| pod != id);
            if let Some(node) = node {
                self.nodes[node.index()].pods.retain(|&pod| pod != id);
            }
        }
        node.into_iter().for_each(|node| self.touch(node));
        self.changed();
    }
}

/// Returns the name of a pod's PVC from a template, such as `data-web-0`.
pub(crate) fn own_claim(template: &ClaimSpec, pod: &Name) -> Name {
    Name::made(&(String::from(template.name.as_str()) + "-" + pod.as_str()))
}
