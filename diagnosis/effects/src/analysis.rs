//! Applies the changes to the objects that they involve, and decides which pods stop.

use crate::storage::ClaimState;
use crate::{Change, Effects, LossCause, Placement, Stop};
use std::collections::{BTreeMap, BTreeSet};
use tsunagu_convert::{Index, ObjectRef, name_ordinal, replica_claims, workload_key};
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_parser::observed::{Kind, Observation, ObservedState, Pod, PodStatus, Workload, text};

/// The maximum number of replicas of one StatefulSet whose PVCs are examined.
const MAX_REPLICAS: u32 = 5000;

/// How far the changes affect a pod.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fate {
    /// It is unblocked, or another replica of its StatefulSet is affected.
    Related,
    MayStop,
    Stops,
}

pub(crate) struct PodState<'s> {
    pub(crate) observed: Option<&'s Pod>,
    pub(crate) fate: Fate,
    pub(crate) workload: Option<ObjectRef>,
    /// The PVCs that it is known to use.
    pub(crate) claims: Vec<ObjectRef>,
    is_running: bool,
    /// Whether it has counted towards an outage.
    was_down: bool,
    is_recreated: bool,
}

#[derive(Default)]
pub(crate) struct WorkloadState {
    /// The number of replicas that a change has set.
    replicas: Option<u32>,
    retains_claims: bool,
    pub(crate) is_deleted: bool,
    /// Whether it creates pods that replace none.
    pub(crate) adds_pods: bool,
    /// Whether its `volumeClaimTemplates` fit the reserved PVs.
    pub(crate) fits_templates: bool,
}

/// The objects that the changes so far involve. All others stay as the input shows them.
pub(crate) struct Analysis<'a, 's> {
    pub(crate) index: &'a Index<'s>,
    pub(crate) input: &'s ObservedState,
    pub(crate) pods: BTreeMap<ObjectRef, PodState<'s>>,
    pub(crate) claims: BTreeMap<ObjectRef, ClaimState<'s>>,
    pub(crate) workloads: BTreeMap<ObjectRef, WorkloadState>,
    pub(crate) deleted_namespaces: BTreeSet<String>,
    /// The pods that can start because a change unblocks them or their PVC.
    pub(crate) unblocked: Vec<&'s Pod>,
    /// The pods that count as starting even if they run.
    pub(crate) starting: Vec<&'s Pod>,
    /// The pods that go down with their node, and that a controller replaces in the meantime.
    pub(crate) interrupted: Vec<&'s Pod>,
    /// The pods and workloads whose scheduling constraints change.
    pub(crate) placements: BTreeMap<ObjectRef, Placement>,
    /// The nodes that accept pods again.
    pub(crate) reopened: BTreeSet<String>,
    pub(crate) adds_node: bool,
    /// The StorageClasses of [`Change::Provision`].
    pub(crate) classes: Vec<String>,
    /// The objects of [`Change::AssumePending`].
    pub(crate) pending: BTreeSet<ObjectRef>,
    /// The keys of the PVs that a change has set to Retain.
    pub(crate) retained: BTreeSet<String>,
    /// The PV that a change has reserved for each PVC.
    pub(crate) reserved: BTreeMap<ObjectRef, String>,
    /// The key of the PV of each loss so far, and whether that is a deletion.
    pub(crate) recorded: BTreeSet<(String, bool)>,
    /// The autoscalers that no longer change the number of replicas.
    pub(crate) pinned: Vec<ObjectRef>,
    /// The running pods that have stopped and are not Ready again, and whether each was evicted.
    pub(crate) down: Vec<(&'s Pod, bool)>,
    /// The namespaces in which pods may stop whose PVCs the input does not show.
    pub(crate) unobserved_namespaces: BTreeSet<String>,
    /// Whether the pods of a node stop, which can be in any namespace.
    pub(crate) is_node_wide: bool,
    pub(crate) effects: Effects<'s>,
}

impl<'a, 's> Analysis<'a, 's> {
    pub(crate) fn new(index: &'a Index<'s>) -> Analysis<'a, 's> {
        Analysis {
            index,
            input: index.observed,
            pods: BTreeMap::new(),
            claims: BTreeMap::new(),
            workloads: BTreeMap::new(),
            deleted_namespaces: BTreeSet::new(),
            unblocked: Vec::new(),
            starting: Vec::new(),
            interrupted: Vec::new(),
            placements: BTreeMap::new(),
            reopened: BTreeSet::new(),
            adds_node: false,
            classes: Vec::new(),
            pending: BTreeSet::new(),
            retained: BTreeSet::new(),
            reserved: BTreeMap::new(),
            recorded: BTreeSet::new(),
            pinned: Vec::new(),
            down: Vec::new(),
            unobserved_namespaces: BTreeSet::new(),
            is_node_wide: false,
            effects: Effects::default(),
        }
    }

    pub(crate) fn apply(&mut self, change: &Change) {
        self.effects.creates_volume |=
            matches!(change, Change::Provision(_) | Change::CreateVolume);
        match change {
            Change::AssumePending(object) => drop(self.pending.insert(object.clone())),
            Change::Unblock(object) => self.unblock(object),
            Change::Place(object, placement) => self.place(object, placement),
            Change::AddNode => self.adds_node = true,
            Change::Stop(object) | Change::Evict(object) => {
                for pod in self.select(object) {
                    self.take_down(&pod, matches!(change, Change::Evict(_)));
                }
                self.affect(object, Fate::Stops);
            }
            Change::Interrupt(pod) => {
                self.take_down(pod, false);
                self.affect(pod, Fate::MayStop);
                let pod = pod.find(&self.input.pods);
                let is_replaced =
                    |it: &&Pod| matches!(it.controller(), Some((Kind::ReplicaSet | Kind::Job, _)));
                self.interrupted.extend(pod.filter(is_replaced));
            }
            Change::Restart(object) => self.affect(object, Fate::Stops),
            Change::MayStop(object) => self.affect(object, Fate::MayStop),
            Change::FinishDeletion(object) => self.finish_deletion(object),
            Change::AwaitReady => self.record_outages(),
            Change::CreatePod(pod) => self.involve_pod(pod, Fate::Related).is_recreated = true,
            Change::Scale(workload, replicas) => {
                self.check_budgets(workload, *replicas);
                self.scale(workload, *replicas);
                self.check_operator(workload);
                if let Some(enforced) = self.check_autoscalers(workload, *replicas) {
                    self.scale(workload, enforced);
                }
            }
            Change::ScaleBack(workload) => self.involve_workload(workload).replicas = None,
            Change::PinAutoscaler(autoscaler) => self.pinned.push(autoscaler.clone()),
            Change::RetainClaims(set) => self.involve_workload(set).retains_claims = true,
            Change::Delete(object) => match object.kind {
                Kind::Pvc => self.delete_claim(object, LossCause::Change),
                Kind::Pv => self.delete_volume(&object.name),
                Kind::Namespace => self.delete_namespace(&object.name),
                _ => self.delete_workload(object),
            },
            Change::CreateClaim {
                claim,
                matches_volume,
            } => self.involve_claim(claim).recreate(*matches_volume),
            Change::Provision(class) => self.classes.push(class.clone()),
            Change::CreateVolume => {}
            Change::RecreateVolume(volume) => self.recreate_volume(volume),
            Change::Retain(volume) => self.retain(volume),
            Change::Reserve(volume) => self.reserve(volume),
            Change::FitTemplates(set) => {
                self.involve_workload(set).fits_templates = true;
                self.check_operator(set);
            }
        }
    }

    pub(crate) fn finish(mut self) -> Effects<'s> {
        self.record_outages();
        self.involve_possibly_held_claims();
        let failed_jobs = self.fail_jobs();
        let stopped = self.pods.iter().filter(|(_, it)| it.fate == Fate::Stops);
        let stops = stopped.map(|(pod, state)| self.describe_stop(pod, state, &failed_jobs));
        self.effects.stops = stops.collect();
        self.record_failing_calls();
        self.record_storage();
        self.compare_directories();
        self.record_unobserved();
        self.effects
    }

    fn affect(&mut self, object: &ObjectRef, fate: Fate) {
        for pod in self.select(object) {
            self.involve_pod(&pod, fate);
        }
        if fate == Fate::Stops || object.kind != Kind::Node {
            self.note_unlisted_pods(object);
        }
        self.check_operator(object);
    }

    /// A pod that is tied to one node stays so if it loses other constraints.
    fn place(&mut self, object: &ObjectRef, placement: &Placement) {
        let is_tied = matches!(
            self.placements.get(object),
            Some(Placement::Host(_) | Placement::WithFiles)
        );
        if !is_tied || *placement != Placement::Anywhere {
            self.placements.insert(object.clone(), placement.clone());
        }
    }

    pub(crate) fn unblock(&mut self, object: &ObjectRef) {
        match object.kind {
            Kind::Node => self.reopen_node(&object.name),
            Kind::StorageClass => self.unblock_class(&object.name),
            Kind::Namespace => self.unblock_namespace(&object.name),
            Kind::Pod => {
                let pod = self.involve_pod(object, Fate::Related).observed;
                self.unblocked.extend(pod);
            }
            Kind::Pvc => {
                self.involve_claim(object);
                self.unblocked.extend(self.index.users_of(object));
            }
            Kind::Pv => self.involve_volume(&object.name),
            Kind::Deployment | Kind::StatefulSet | Kind::ReplicaSet | Kind::Job => {
                let lacking = self.manifest(object).filter(|it| it.lacks_pods);
                self.involve_workload(object).adds_pods |= lacking.is_some();
                for name in lacking.into_iter().flat_map(|it| it.template.claim_names()) {
                    self.involve_claim(&ObjectRef::new(Kind::Pvc, &object.namespace, name));
                }
                if matches!(object.kind, Kind::Deployment | Kind::StatefulSet) {
                    self.check_operator(object);
                }
            }
            _ => {}
        }
        let namespace = self.input.namespaces.get("", &object.namespace);
        if !object.namespace.is_empty() && namespace.is_some_and(|it| it.is_terminating()) {
            for claim in self.input.claims.in_namespace(&object.namespace) {
                self.delete_claim(&ObjectRef::from_object(claim), LossCause::Namespace);
            }
            self.deleted_namespaces.insert(object.namespace.clone());
        }
    }

    /// Returns the pods of a pod, a workload or a node.
    fn select(&mut self, object: &ObjectRef) -> Vec<ObjectRef> {
        let pods: Vec<&Pod> = match object.kind {
            Kind::Pod => return vec![object.clone()],
            // A pod that has terminated matters only while it keeps a PVC from being deleted.
            Kind::Node => (self.index.terminating_claims.iter())
                .flat_map(|claim| self.index.consumers(&claim.meta.namespace, claim.name()))
                .filter(|pod| pod.is_finished() && pod.node_name() == Some(&object.name))
                .chain(self.index.pods_on(&object.name).iter().copied())
                .collect(),
            _ => {
                self.involve_workload(object);
                self.index.pods_of(object)
            }
        };
        let pods = Vec::from_iter(pods.into_iter().map(ObjectRef::from_object));
        if object.kind != Kind::Node {
            for pod in &pods {
                self.involve_pod(pod, Fate::Related).workload = Some(object.clone());
            }
        }
        pods
    }

    /// Records that a workload or a node may have pods that are not in the input.
    fn note_unlisted_pods(&mut self, object: &ObjectRef) {
        match object.kind {
            Kind::Pod => {}
            Kind::Node => self.is_node_wide = true,
            kind if kind == Kind::Other || !self.input.lists(Kind::Pod) => {
                self.unobserved_namespaces.insert(object.namespace.clone());
            }
            _ => {}
        }
    }

    fn involve_pod(&mut self, pod: &ObjectRef, fate: Fate) -> &mut PodState<'s> {
        let observed = pod.find(&self.input.pods);
        let pod = observed.map_or_else(|| pod.clone(), ObjectRef::from_object);
        if !self.pods.contains_key(&pod) {
            let claims = self.index.claims_of(&pod);
            let workload = observed.and_then(workload_key);
            let workload = workload.map(|(kind, space, name)| ObjectRef::new(kind, space, name));
            let state = PodState {
                observed,
                fate,
                workload: workload.clone(),
                claims: claims.clone(),
                is_running: !self.is_unscheduled(&pod)
                    && observed.is_none_or(|pod| self.is_running(pod)),
                was_down: false,
                is_recreated: false,
            };
            self.pods.insert(pod.clone(), state);
            for claim in &claims {
                self.involve_claim(claim);
            }
            if let Some(workload) = workload {
                self.involve_workload(&workload);
            }
        }
        let is_deleted = observed.is_some_and(|pod| pod.meta.deletion_requested_at.is_some());
        if fate >= Fate::MayStop || is_deleted {
            self.delete_owned_claims(&pod, fate);
        }
        if fate >= Fate::MayStop
            && !self.is_unscheduled(&pod)
            && observed.is_none_or(|pod| pod.claims.is_none())
        {
            self.unobserved_namespaces.insert(pod.namespace.clone());
        }
        let state = self.pods.get_mut(&pod).expect("the pod was just added");
        state.fate = state.fate.max(fate);
        state
    }

    /// Returns whether a pod is known to be on no node, so that it holds no PVC.
    pub(crate) fn is_unscheduled(&self, pod: &ObjectRef) -> bool {
        match pod.find(&self.input.pods).and_then(|pod| text(&pod.node)) {
            Some(node) => node.is_empty(),
            None => self.pending.contains(pod),
        }
    }

    /// Returns whether a pod is serving, or may be.
    fn is_running(&self, pod: &Pod) -> bool {
        let node = pod.node_name().and_then(|it| self.input.nodes.get("", it));
        let is_unknown = pod.ready.is_none() && pod.status.value().is_none();
        (pod.is_ready() || is_unknown) && !node.is_some_and(|node| node.is_not_ready())
    }

    fn take_down(&mut self, pod: &ObjectRef, is_evicted: bool) {
        let state = self.involve_pod(pod, Fate::Related);
        let is_up = state.is_running && !std::mem::replace(&mut state.was_down, true);
        let running = state.observed.filter(|_| is_up);
        self.down.extend(running.map(|pod| (pod, is_evicted)));
    }

    fn finish_deletion(&mut self, object: &ObjectRef) {
        if object.kind == Kind::Pvc {
            return self.involve_claim(object).finish_deletion();
        }
        for pod in self.select(object) {
            let observed = pod.find(&self.input.pods);
            let is_deleted = observed.is_some_and(|it| it.meta.deletion_requested_at.is_some());
            if is_deleted || object.kind == Kind::Pod {
                self.involve_pod(&pod, Fate::Stops).is_running = false;
            } else {
                self.involve_pod(&pod, Fate::MayStop);
            }
        }
        self.note_unlisted_pods(object);
    }

    /// Involves a workload. A StatefulSet can then go on to create any of its replicas.
    pub(crate) fn involve_workload(&mut self, workload: &ObjectRef) -> &mut WorkloadState {
        if !self.workloads.contains_key(workload) {
            (self.workloads).insert(workload.clone(), WorkloadState::default());
            if workload.kind == Kind::StatefulSet {
                self.select(workload);
                self.involve_replica_claims(workload);
            }
        }
        (self.workloads.get_mut(workload)).expect("the workload was just added")
    }

    fn involve_replica_claims(&mut self, workload: &ObjectRef) {
        for claim in self.replica_claims(workload) {
            self.involve_claim(&claim);
        }
    }

    /// Returns the PVCs that the replicas of a workload need.
    pub(crate) fn replica_claims(&self, workload: &ObjectRef) -> Vec<ObjectRef> {
        let replicas = self.replicas(workload).unwrap_or(0).min(MAX_REPLICAS);
        (self.manifest(workload)).map_or(Vec::new(), |it| replica_claims(it, replicas))
    }

    pub(crate) fn manifest(&self, workload: &ObjectRef) -> Option<&'s Workload> {
        (self.input).manifest(workload.kind, &workload.namespace, &workload.name)
    }

    /// Returns the number of replicas that a workload has now, if that is known.
    pub(crate) fn replicas(&self, workload: &ObjectRef) -> Option<u32> {
        match self.workloads.get(workload) {
            Some(state) if state.is_deleted => Some(0),
            state => (state.and_then(|it| it.replicas))
                .or_else(|| Some(self.manifest(workload)?.replicas)),
        }
    }

    /// Returns whether a workload has no place for its pod, or a replica's PVC, with this name.
    pub(crate) fn is_surplus(&self, workload: &ObjectRef, name: &str) -> bool {
        let start = (self.manifest(workload)).map_or(0, |set| set.stateful.start_ordinal);
        let position = name_ordinal(name).filter(|_| workload.kind == Kind::StatefulSet);
        let position = position.map_or(0, |ordinal| ordinal.wrapping_sub(start));
        (self.replicas(workload)).is_some_and(|replicas| position >= replicas)
    }

    fn scale(&mut self, workload: &ObjectRef, replicas: u32) {
        let pods = self.select(workload);
        let is_scaled_down = self.replicas(workload).is_none_or(|old| replicas < old);
        let is_scaled_up = self
            .manifest(workload)
            .is_some_and(|it| replicas > it.replicas);
        let state = self.involve_workload(workload);
        state.replicas = Some(replicas);
        state.adds_pods = is_scaled_up;
        let is_retained = state.retains_claims;
        self.involve_replica_claims(workload);
        if !is_scaled_down {
            return;
        }
        self.note_unlisted_pods(workload);
        self.release_surplus_claims(workload);
        for pod in pods {
            if self.is_surplus(workload, &pod.name) {
                self.involve_pod(&pod, Fate::Stops);
            } else if workload.kind == Kind::Deployment {
                self.involve_pod(&pod, Fate::MayStop);
            }
        }
        let set = (self.input.stateful_sets).get(&workload.namespace, &workload.name);
        let policy = set.map(|set| &set.when_scaled);
        let is_retained = is_retained || policy.is_some_and(|it| it.is(ReclaimPolicy::Retain));
        if workload.kind != Kind::Deployment && !is_retained {
            self.effects.unretained_sets.push(workload.clone());
            let is_assumed = policy.is_none_or(Option::is_none);
            self.delete_surplus_claims(workload, LossCause::ScaleDown { is_assumed });
        }
    }

    fn delete_workload(&mut self, workload: &ObjectRef) {
        self.check_budgets(workload, 0);
        self.involve_workload(workload).is_deleted = true;
        self.affect(workload, Fate::Stops);
        let set = self.manifest(workload);
        // Unless it is set, `whenDeleted` is Retain, and a manifest shows whether it is.
        if set.is_some_and(|set| set.when_deleted.is(ReclaimPolicy::Delete)) {
            self.delete_surplus_claims(workload, LossCause::Change);
        }
    }

    fn delete_namespace(&mut self, namespace: &str) {
        for pod in self.input.pods.in_namespace(namespace) {
            self.involve_pod(&ObjectRef::from_object(pod), Fate::Stops);
        }
        for claim in self.input.claims.in_namespace(namespace) {
            self.delete_claim(&ObjectRef::from_object(claim), LossCause::Change);
        }
        self.deleted_namespaces.insert(namespace.into());
    }

    /// Returns the Jobs that lose more pods than they have retries left. The PVCs that such a Job
    /// owns go with it, if it is cleaned up.
    fn fail_jobs(&mut self) -> BTreeSet<ObjectRef> {
        let mut failures: BTreeMap<ObjectRef, u32> = BTreeMap::new();
        let mut failed = BTreeSet::new();
        let stopped = self.pods.values().filter(|pod| pod.fate == Fate::Stops);
        let stopped = Vec::from_iter(stopped.filter_map(|pod| pod.observed));
        for pod in stopped.into_iter().filter(|pod| !pod.is_finished()) {
            let job = self.input.controller_of(pod);
            let Some((job, policy)) = job.and_then(|job| Some((job, job.job?))) else {
                continue;
            };
            let job = ObjectRef::new(Kind::Job, &job.meta.namespace, &job.meta.name);
            let count = failures.entry(job.clone()).or_default();
            *count += 1;
            if *count > policy.retries_left && failed.insert(job) {
                let owned = self.index.claims_deleted_with(pod).iter();
                for claim in owned.filter(|claim| claim.is_owned_by_job()) {
                    self.delete_claim(&ObjectRef::from_object(*claim), LossCause::Job);
                }
            }
        }
        failed
    }

    fn describe_stop(
        &self,
        pod: &ObjectRef,
        state: &PodState<'s>,
        failed_jobs: &BTreeSet<ObjectRef>,
    ) -> Stop<'s> {
        let observed = state.observed;
        let controller = observed.and_then(Pod::controller);
        let fails_job = controller.is_some_and(|(kind, name)| {
            failed_jobs.contains(&ObjectRef::new(kind, &pod.namespace, name))
        });
        let is_replaced = match (&state.workload, controller) {
            _ if self.deleted_namespaces.contains(&pod.namespace) => Some(false),
            _ if state.is_recreated => Some(true),
            (Some(workload), _) => Some(!self.is_surplus(workload, &pod.name)),
            (None, Some((Kind::Job, _))) => {
                Some(!fails_job && !observed.is_some_and(Pod::is_finished))
            }
            (None, Some(_)) => Some(true),
            (None, None) => observed.and_then(|pod| pod.owner.value()).map(|_| false),
        };
        let has_started = |pod: &Pod| {
            text(&pod.node) != Some("")
                && !pod.is_finished()
                && pod.meta.deletion_requested_at.is_none()
                && !pod.status.value().is_some_and(PodStatus::is_starting)
        };
        Stop {
            pod: pod.clone(),
            observed,
            workload: state.workload.clone(),
            is_running: state.is_running,
            is_replaced,
            fails_job,
            discards_empty_dir: observed
                .is_some_and(|pod| pod.constraints.has_empty_dir && has_started(pod)),
        }
    }
}
