//! Reads only what the diagnosis of one pod depends on.
//!
//! Objects are read in up to three steps: those that the pod refers to, then the related pods and
//! volumes, and finally everything. A step is skipped if the diagnosis is already conclusive. A
//! kind counts as listed only if all of its objects were read. Otherwise, the diagnosis treats an
//! object that was not read as unknown instead of missing.

use crate::cluster::{Cluster, Reading, Source, by_name, escape_field_value};
use crate::object::{Key, Object};
use anyhow::Result;
use futures::future::try_join_all;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::LabelSelector;
use kube::api::ListParams;
use kube::core::Selector;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::convert::identity;
use tsunagu_convert::{Likeness, likeness};
use tsunagu_i18n::Lang;
use tsunagu_parser::ObservedState;
use tsunagu_parser::observed::{
    ApiKind, Claim, ClaimStatus, FormatObject, Kind, MountSource, Node, Observation, Pod, Volume,
    is_multi_node, non_empty, text,
};
use tsunagu_why::{Cause, Diagnostics, Resolution, diagnose_objects};

/// The maximum number of queries for one kind. Beyond that, listing it once is cheaper.
const MAX_QUERIES_PER_KIND: usize = 16;

/// Which objects of a kind to request.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Query {
    All,
    Name(String),
    Labels(String),
    /// The events of an object.
    InvolvedObject(Kind, String),
    /// The events with this reason.
    Reason(&'static str),
}

impl Query {
    fn params(&self) -> ListParams {
        let all = ListParams::default();
        match self {
            Query::All => all,
            // This is as cheap for the API server as a `get`, and needs only the `list` permission.
            Query::Name(name) => by_name(name),
            Query::Labels(selector) => all.labels(selector),
            Query::InvolvedObject(kind, name) => {
                let kind = kind.api().map_or("", |kind| kind.name);
                all.fields(&format!(
                    "involvedObject.kind={kind},involvedObject.name={}",
                    escape_field_value(name)
                ))
            }
            Query::Reason(reason) => all.fields(&format!("reason={reason}")),
        }
    }
}

/// A set of queries, by the kind that they request.
#[derive(Default)]
struct Queries(BTreeMap<Kind, BTreeSet<Query>>);

impl Queries {
    fn add(&mut self, kind: Kind, query: Query) {
        self.0.entry(kind).or_default().insert(query);
    }

    fn contains(&self, kind: Kind, query: &Query) -> bool {
        self.0.get(&kind).is_some_and(|set| set.contains(query))
    }

    /// Adds a query for all objects of each kind.
    fn list(&mut self, kinds: impl IntoIterator<Item = Kind>) {
        for kind in kinds {
            self.add(kind, Query::All);
        }
    }

    /// Adds a query for one object by name.
    fn get(&mut self, kind: Kind, name: &str) {
        self.add(kind, Query::Name(name.into()));
    }

    fn get_with_events(&mut self, kind: Kind, name: &str) {
        self.get(kind, name);
        self.add(Kind::Event, Query::InvolvedObject(kind, name.into()));
    }

    /// Adds a pod and its owners.
    fn add_pod(&mut self, state: &ObservedState, pod: &Pod) {
        self.get_with_events(Kind::Pod, &pod.meta.name);
        if let Some((kind, name)) = pod.controller()
            && Kind::WORKLOADS.contains(&kind)
        {
            self.get(kind, name);
        }
        if let Some(name) = state.controller_of(pod).and_then(|set| set.deployment()) {
            self.get(Kind::Deployment, name);
        }
    }

    /// Adds a PVC and its PV.
    fn add_claim(&mut self, state: &ObservedState, namespace: &str, name: &str) {
        self.get_with_events(Kind::Pvc, name);
        let claim = state.claims.get(namespace, name);
        match claim.and_then(|claim| non_empty(&claim.volume)) {
            // The events of a PV are in `default`, and only the pod's namespace is read.
            Some(volume) if namespace == "default" => self.get_with_events(Kind::Pv, volume),
            Some(volume) => self.get(Kind::Pv, volume),
            None => {}
        }
    }
}

impl Cluster {
    /// Reads what the diagnosis of a pod depends on; `docs/cluster-access.md` lists the requests.
    /// The state is suitable for diagnosing that pod only, and has no pods if it does not exist.
    ///
    /// # Errors
    /// As for [`Cluster::read`].
    pub async fn read_pod(&self, namespace: &str, name: &str) -> Result<Reading> {
        let mut reader = Reader {
            cluster: self,
            namespace,
            name,
            source: self.source_for(Some(namespace)),
            objects: BTreeMap::new(),
            done: Queries::default(),
        };
        let mut pod = Queries::default();
        pod.get(Kind::Pod, name);
        reader.fetch(pod).await?;

        let mut state = reader.fetch_all(Reader::referenced_objects).await?;
        if reader.depends_on_neighbors(&state) {
            state = reader.fetch_all(Reader::neighbors).await?;
            if reader
                .diagnose(&state)
                .as_ref()
                .is_some_and(needs_more_objects)
            {
                state = reader.fetch_all(Reader::all_objects).await?;
            }
        }
        // Report the kinds in the same order as a full read.
        let position = |plural: &String| ApiKind::parsed().position(|kind| kind.plural() == plural);
        reader.source.forbidden.sort_by_key(position);
        Ok(Reading {
            state,
            source: reader.source,
        })
    }
}

/// The objects that have been read for one pod so far.
struct Reader<'a> {
    cluster: &'a Cluster,
    namespace: &'a str,
    /// The name of the pod.
    name: &'a str,
    source: Source,
    objects: BTreeMap<Key, Object>,
    /// The queries that have succeeded.
    done: Queries,
}

impl Reader<'_> {
    /// Runs the queries that `dependencies` returns for the current state, and repeats until there
    /// are no new ones.
    async fn fetch_all(
        &mut self,
        dependencies: fn(&Self, &ObservedState, &Pod) -> Queries,
    ) -> Result<ObservedState> {
        loop {
            let state = self.state();
            let Some(pod) = state.pods.get(self.namespace, self.name) else {
                return Ok(state);
            };
            let had_new_queries = self.fetch(dependencies(self, &state, pod)).await?;
            if !had_new_queries {
                return Ok(state);
            }
        }
    }

    /// Runs the queries that are new. Returns whether there were any.
    async fn fetch(&mut self, mut queries: Queries) -> Result<bool> {
        let mut requests = Vec::new();
        for kind in self.source.allowed_kinds() {
            let mut wanted = queries.0.remove(&kind.kind).unwrap_or_default();
            if wanted.contains(&Query::All) || wanted.len() > MAX_QUERIES_PER_KIND {
                wanted = [Query::All].into();
            }
            let is_done = |query: &Query| self.done.contains(kind.kind, query);
            wanted.retain(|query| !is_done(&Query::All) && !is_done(query));
            requests.extend(wanted.into_iter().map(|query| (kind, query)));
        }
        let lists = try_join_all(requests.iter().map(|(kind, query)| {
            let namespace = Some(self.namespace);
            self.cluster
                .list_if_allowed(kind, namespace, query.params(), identity)
        }))
        .await?;

        let has_requests = !requests.is_empty();
        for ((kind, query), list) in requests.into_iter().zip(lists) {
            let Some(list) = list else {
                if !self
                    .source
                    .forbidden
                    .iter()
                    .any(|name| name == kind.plural())
                {
                    self.source.forbidden.push(kind.plural().into());
                }
                continue;
            };
            let kind = kind.kind;
            if query == Query::All {
                self.objects.retain(|key, _| key.kind != kind);
            }
            self.objects
                .extend(list.into_iter().map(|object| (object.key.clone(), object)));
            self.done.add(kind, query);
        }
        Ok(has_requests)
    }

    fn state(&self) -> ObservedState {
        let kinds = ApiKind::parsed().map(|api| api.kind);
        let listed: Vec<Kind> = kinds
            .filter(|kind| self.done.contains(*kind, &Query::All))
            .collect();
        let resources = self.objects.values().map(|object| &object.resource);
        let now = self.cluster.now();
        let mut state = self.source.observe(resources, &listed, now);
        for query in self.done.0.get(&Kind::Event).into_iter().flatten() {
            if let Query::InvolvedObject(kind, name) = query {
                state.complete_events.insert((*kind, name.clone()));
            }
        }
        state
    }

    fn diagnose(&self, state: &ObservedState) -> Option<Diagnostics> {
        diagnose_objects(state, &[&Kind::Pod.format_object(self.name)], Lang::En).ok()
    }

    /// The first step: the objects that the pod refers to.
    fn referenced_objects(&self, state: &ObservedState, pod: &Pod) -> Queries {
        let mut queries = Queries::default();
        queries.add_pod(state, pod);
        // This requests only the pod's own Namespace.
        queries.list([Kind::Namespace]);
        if let Some(node) = pod.node_name() {
            queries.get(Kind::Node, node);
            queries.get(Kind::CsiNode, node);
        }
        for name in pod.claim_names() {
            queries.add_claim(state, self.namespace, name);
            let claim = state.claims.get(self.namespace, name);
            if let Some(class) = claim.and_then(|claim| non_empty(&claim.class)) {
                queries.get(Kind::StorageClass, class);
            }
            let volume = claim.and_then(|claim| bound_volume(state, claim));
            if let Some(driver) = volume.and_then(|volume| non_empty(&volume.driver)) {
                queries.get(Kind::CsiDriver, driver);
            }
            // VolumeAttachments cannot be selected by PV or node.
            if volume.is_some() && !pod.phase_running {
                queries.list([Kind::VolumeAttachment]);
            }
            // Nor can the Released PV of an earlier PVC of this name.
            queries.list([Kind::Pv]);
        }
        queries
    }

    /// Returns whether the diagnosis may depend on other pods. It is independent of them only if
    /// the pod is on a Ready node, is not Terminating and does not compete for its PVCs, and
    /// neither the cause nor the fixes found so far involve other pods.
    fn depends_on_neighbors(&self, state: &ObservedState) -> bool {
        let Some(pod) = state.pods.get(self.namespace, self.name) else {
            return false;
        };
        let node = pod.node_name().and_then(|name| state.nodes.get("", name));
        let is_independent = node.is_some_and(Node::is_ready)
            && pod.meta.deletion_requested_at.is_none()
            && pod
                .claim_names()
                .all(|name| is_uncontended(state, pod, name))
            && !may_have_left_data(state, pod)
            && self.diagnose(state).as_ref().is_some_and(is_self_contained);
        !is_independent
    }

    /// The second step: the objects that may be using the pod's volumes, and those that a fix may
    /// affect or depend on.
    fn neighbors(&self, state: &ObservedState, pod: &Pod) -> Queries {
        use Kind::*;
        let mut queries = Queries::default();
        // No selector matches the pods that use a PVC, or the PVCs that are Terminating, so both
        // kinds are listed. So are the nodes, because a replacement pod can be scheduled to any of
        // them.
        queries.list([Pod, Pvc, Node, CsiNode, VolumeAttachment]);
        // A fix can also start a neighbor, whose earlier data may be on any PV.
        queries.list([Pv]);
        queries.list([StorageClass, CsiDriver, ResourceQuota, LimitRange]);
        queries.list([DisruptionBudget, Autoscaler, CronJob]);
        // These events show when a node failed, and whether a driver is failing.
        for reason in ["NodeNotReady", "FailedMount", "ProvisioningFailed"] {
            queries.add(Event, Query::Reason(reason));
        }
        // A workload may need a Terminating PVC again although it has no pod now. The same
        // goes for a PVC that seems to be left behind.
        if state.claims.iter().any(|claim| claim.is_terminating()) || may_have_left_data(state, pod)
        {
            queries.list(Kind::WORKLOADS);
        }

        let (pods, claims) = related(state, pod);
        for pod in pods {
            queries.add_pod(state, pod);
        }
        for deployment in state.deployments.iter() {
            let selector = self.selector(&deployment.meta.name);
            queries.add(ReplicaSet, selector.map_or(Query::All, Query::Labels));
        }
        for name in claims {
            queries.add_claim(state, self.namespace, name);
        }
        // The diagnosis treats an object as missing only if its whole kind was listed, so list the
        // kinds for which a request by name found nothing.
        let named_kinds = Kind::WORKLOADS.into_iter();
        queries.list(named_kinds.filter(|kind| self.has_missing(*kind)));
        queries
    }

    /// The last step: all objects, as in a full read.
    fn all_objects(&self, _: &ObservedState, _: &Pod) -> Queries {
        let mut queries = Queries::default();
        queries.list(ApiKind::parsed().map(|api| api.kind));
        queries
    }

    /// Returns whether an object of this kind was requested by name and not found.
    fn has_missing(&self, kind: Kind) -> bool {
        let mut queries = self.done.0.get(&kind).into_iter().flatten();
        let is_read = |name: &String| {
            self.objects
                .keys()
                .any(|key| key.kind == kind && key.name == *name)
        };
        queries.any(|query| matches!(query, Query::Name(name) if !is_read(name)))
    }

    /// Returns the label selector of a Deployment.
    fn selector(&self, name: &str) -> Option<String> {
        let key = Key {
            kind: Kind::Deployment,
            namespace: self.namespace.into(),
            name: name.into(),
        };
        let object: serde_json::Value = serde_json::from_str(&self.objects.get(&key)?.json).ok()?;
        let selector = LabelSelector::deserialize(&object["spec"]["selector"]).ok()?;
        Some(Selector::try_from(selector).ok()?.to_string())
    }
}

/// Returns whether `pod` can use a PVC regardless of other pods: the PVC is Bound and not owned by
/// a Job or another pod, and its PV is neither Terminating nor exclusively attached to another
/// node.
fn is_uncontended(state: &ObservedState, pod: &Pod, claim_name: &str) -> bool {
    let Some(claim) = state.claims.get(&pod.meta.namespace, claim_name) else {
        return false;
    };
    let Some(volume) = bound_volume(state, claim) else {
        return false;
    };
    let owner = claim.owner.value();
    let has_other_owner = claim.is_owned_by_job()
        || owner.is_some_and(|owner| owner.kind == Kind::Pod && owner.name != pod.meta.name);
    let is_same_disk = |name| {
        let other = state.volumes.get("", name).and_then(Volume::disk);
        name == volume.meta.name || (other.is_some() && other == volume.disk())
    };
    let is_attached_elsewhere = state.attachments.iter().any(|attachment| {
        text(&attachment.volume).is_some_and(is_same_disk)
            && text(&attachment.node) != pod.node_name()
    });
    claim.status.is(ClaimStatus::Bound)
        && !has_other_owner
        && volume.meta.deletion_requested_at.is_none()
        && (is_multi_node(&volume.modes) || !is_attached_elsewhere)
}

/// Returns whether other nodes, or the PVCs of other workloads, may have the data of a pod.
fn may_have_left_data(state: &ObservedState, pod: &Pod) -> bool {
    let mut mounts = pod.mounts.iter().filter(|it| it.is_writable);
    let is_candidate = |volume: &Volume| {
        let (namespace, name) = volume.claim_ref().unwrap_or_default();
        let is_similar = || {
            pod.claim_names()
                .any(|own| likeness(name, own) == Likeness::Strong)
        };
        namespace == pod.meta.namespace
            && match pod.mounts(name) {
                true => volume.host_path.is_some() && volume.affinity.is_none(),
                false => volume.is_released() || is_similar(),
            }
    };
    mounts.any(|it| matches!(it.source, MountSource::HostPath(_)))
        || state.volumes.iter().any(is_candidate)
}

/// Returns whether neither the causes nor the fixes of the diagnoses involve other pods.
fn is_self_contained(diagnoses: &Diagnostics) -> bool {
    use Cause::*;
    !needs_more_objects(diagnoses)
        && diagnoses.items.iter().all(|item| {
            matches!(
                item.cause,
                Healthy | Unknown | NotStorage | AttachFailed | MountFailed | FailsInContainer
            ) && item.fixes.iter().all(|fix| fix.commands.is_empty())
        })
}

/// Returns whether a diagnosis is inconclusive, and more objects might change that. They cannot
/// help if every suggested next step is to read container logs.
fn needs_more_objects(diagnoses: &Diagnostics) -> bool {
    let mut items = diagnoses.items.iter();
    let mut steps = diagnoses.next_steps.iter();
    items.any(|item| item.resolution == Resolution::Unknown) && steps.any(|step| !step.reads_logs)
}

/// Returns the PV of a PVC, if it has one and it was read.
pub(crate) fn bound_volume<'s>(state: &'s ObservedState, claim: &Claim) -> Option<&'s Volume> {
    state.volumes.get("", non_empty(&claim.volume)?)
}

/// Returns the pods and the names of the PVCs that a fix for `pod` can affect.
///
/// The search starts from `pod` and from these PVCs:
/// - PVCs that may be deleted when a pod stops, because they are Terminating or owned by a pod or
///   a Job. Their owners are included too.
/// - PVCs that a workload in `state` creates, or refers to in its pod template.
///
/// It then repeatedly adds the pods that use one of the PVCs or share a workload with one of the
/// pods, together with their PVCs.
fn related<'s>(state: &'s ObservedState, pod: &'s Pod) -> (Vec<&'s Pod>, HashSet<&'s str>) {
    // The ReplicaSets of a Deployment differ only in the hash at the end of their names.
    let workload = |pod: &'s Pod| match pod.controller()? {
        (Kind::ReplicaSet, set) => Some((Kind::ReplicaSet, set.rsplit_once('-')?.0)),
        controller @ (Kind::StatefulSet | Kind::Job, _) => Some(controller),
        _ => None,
    };
    let mut claims = HashSet::new();
    // The related pods, and the workloads whose pods are all related.
    let mut owners = HashSet::from([(Kind::Pod, pod.name())]);
    for claim in state.claims.iter() {
        let owner = claim.owner.value();
        let owner = owner.filter(|owner| matches!(owner.kind, Kind::Pod | Kind::Job));
        let mut sets = state.stateful_sets.iter();
        if owner.is_some()
            || claim.meta.deletion_requested_at.is_some()
            || sets.any(|set| set.creates_claim(claim.name()))
        {
            claims.insert(claim.name());
            owners.extend(owner.map(|owner| (owner.kind, owner.name.as_str())));
        }
    }
    for kind in [Kind::Deployment, Kind::StatefulSet, Kind::Job] {
        let workloads = state.workloads(kind).iter();
        claims.extend(workloads.flat_map(|workload| workload.template.claim_names()));
    }

    let mut pods = Vec::new();
    let mut others: Vec<&Pod> = state.pods.iter().collect();
    loop {
        let is_related = |pod: &mut &'s Pod| {
            owners.contains(&(Kind::Pod, pod.name()))
                || workload(pod).is_some_and(|key| owners.contains(&key))
                || pod.claim_names().any(|name| claims.contains(name))
        };
        let found: Vec<&Pod> = others.extract_if(.., is_related).collect();
        if found.is_empty() {
            return (pods, claims);
        }
        for pod in found {
            owners.extend(workload(pod));
            claims.extend(pod.claim_names());
            pods.push(pod);
        }
    }
}
