//! Who makes pods again: as Deployments and StatefulSets say it, or else as their pods show it.

use super::objects::{self, name};
use super::placement::Placement;
use super::{Index, Slice};
use crate::situation::{self, Kind, Situation};
use std::cmp::Reverse;
use std::collections::HashMap;
use tsunagu_model::cluster::seen::{Claim, Owner, Workload};
use tsunagu_model::cluster::{ClaimSpec, PodSpec, WorkloadKind, WorkloadSpec};
use tsunagu_model::volume::Reclaim;

/// More replicas than this are a slip of the pen, which the model would play to the last pod.
const MOST: u32 = 5000;

/// Kind, namespace and name.
pub(crate) type WorkloadKey<'s> = (Kind, &'s str, &'s str);

pub(crate) fn key(pod: &situation::Pod) -> Option<WorkloadKey<'_>> {
    match pod.controller()? {
        // A Deployment's ReplicaSet has its name and a hash.
        (Kind::ReplicaSet, set) => Some((Kind::Deployment, &pod.meta.namespace, set.rsplit_once('-')?.0)),
        (Kind::StatefulSet, name) => Some((Kind::StatefulSet, &pod.meta.namespace, name)),
        _ => None,
    }
}

impl situation::Workload {
    pub(super) fn key(&self) -> WorkloadKey<'_> {
        let stateful = self.strategy == Some(WorkloadKind::StatefulSet);
        (if stateful { Kind::StatefulSet } else { Kind::Deployment }, &self.meta.namespace, &self.meta.name)
    }
}

fn manifest<'s>(
    seen: &'s Situation,
    (kind, namespace, name): WorkloadKey<'_>,
) -> Option<&'s situation::Workload> {
    seen.workloads(kind).get(namespace, name).filter(|one| one.strategy.is_some())
}

/// Whether a pod's controller is none of the model's: a Job, an operator, a StatefulSet whose pods do
/// not wait for each other. A StatefulSet of this one pod can stand in for it.
pub(crate) fn stand_in(seen: &Situation, pod: &situation::Pod) -> bool {
    match key(pod) {
        Some(key) => manifest(seen, key).is_some_and(|one| one.parallel),
        None => pod.controller().is_some(),
    }
}

/// Adds the workloads of a slice, and says the owner of each of its pods.
pub(super) fn add<'s>(
    index: &Index<'s>,
    slice: &Slice<'s>,
    placement: &mut Placement<'s>,
    workloads: &mut Vec<Workload>,
) -> Option<Vec<Option<Owner>>> {
    let alone = |pod| slice.stand_ins && stand_in(index.seen, pod);
    let mut added = HashMap::new();
    let keys = slice.pods.iter().filter(|pod| !alone(pod) && !pod.finished()).filter_map(|pod| key(pod));
    for key in slice.scaled.map(situation::Workload::key).into_iter().chain(keys) {
        if added.contains_key(&key) {
            continue;
        }
        let revisions = revisions(index.replicas(key));
        let mut found = workload(index, key, &revisions, placement)?;
        // In the model a Deployment and a StatefulSet cannot have one name.
        if [Kind::Deployment, Kind::StatefulSet].iter().any(|kind| added.contains_key(&(*kind, key.1, key.2)))
        {
            found.spec.template.name = name(&format!("{}.{}", key.2, key.0.short()))?;
        }
        added.insert(key, (found.spec.template.name.clone(), revisions));
        workloads.push(found);
    }
    let owner = |pod: &&'s situation::Pod| {
        if pod.finished() {
            return None;
        }
        if alone(pod) {
            let mut template = placement.template(index, pod, &[pod])?;
            if let Some((Kind::DaemonSet | Kind::Node, _)) = pod.controller() {
                template.node_name = pod.on().and_then(name);
            }
            let workload = template.name.clone();
            workloads.push(new(WorkloadKind::StatefulSet, 1, template, Vec::new()));
            return Some(Owner { workload, revision: 0, ordinal: 0 });
        }
        let key = key(pod)?;
        let (workload, revisions) = added.get(&key)?;
        let revision = revisions.iter().position(|one| *one == revision(pod))? as u32;
        let ordinal = ordinal(pod).filter(|_| key.0 == Kind::StatefulSet).unwrap_or(0);
        Some(Owner { workload: workload.clone(), revision, ordinal })
    };
    Some(slice.pods.iter().map(owner).collect())
}

fn workload<'s>(
    index: &Index<'s>,
    key: WorkloadKey<'s>,
    revisions: &[&str],
    placement: &mut Placement<'s>,
) -> Option<Workload> {
    let (pods, manifest) = (index.replicas(key), manifest(index.seen, key));
    let stateful = key.0 == Kind::StatefulSet;
    // A pod has what admission added to the template: priority, tolerations, sidecars.
    let newest = pods.iter().copied().find(|pod| Some(&revision(pod)) == revisions.last());
    let like = newest.or(manifest.map(|one| &one.template))?;
    let mut template = PodSpec { name: name(key.2)?, ..placement.template(index, like, pods)? };
    template.node_name = manifest.and_then(|one| name(one.template.on()?));
    let declared = manifest.iter().flat_map(|one| &one.claim_templates);
    let mut claims: Vec<ClaimSpec> =
        declared.filter_map(|one| Some(objects::claim(one, None)?.spec)).collect();
    if stateful && newest.is_some() {
        // Claims that end in the pod's name are its own, each from a template.
        let end = format!("-{}", like.meta.name);
        let own = |claim: &str| claim.strip_suffix(&end).and_then(name);
        template.claims.retain(|claim| own(claim.as_str()).is_none());
        if claims.is_empty() {
            let names = like.claim_names().filter_map(own);
            claims.extend(names.map(|name| Claim::pending(template.namespace.clone(), name).spec));
        }
    }
    let (kind, replicas) = match manifest {
        Some(one) => (one.strategy?, one.replicas),
        None if stateful => {
            (WorkloadKind::StatefulSet, pods.iter().filter_map(|pod| ordinal(pod)).max().unwrap_or(0) + 1)
        }
        None => {
            let count = |of: &&str| {
                pods.iter().filter(|pod| revision(pod) == *of && pod.meta.deleted.is_none()).count()
            };
            let replicas = revisions.iter().map(count).max().unwrap_or(1).max(1) as u32;
            (WorkloadKind::RollingUpdate { surge: replicas.div_ceil(4), unavailable: replicas / 4 }, replicas)
        }
    };
    let revision = revisions.len().saturating_sub(1) as u32;
    let mut found = Workload { revision, ..new(kind, replicas, template, claims) };
    found.spec.when_scaled = objects::policy(manifest.and_then(|one| situation::text(&one.when_scaled)));
    found.spec.when_deleted = objects::policy(manifest.and_then(|one| situation::text(&one.when_deleted)));
    (replicas <= MOST).then_some(found)
}

fn new(kind: WorkloadKind, replicas: u32, template: PodSpec, claims: Vec<ClaimSpec>) -> Workload {
    let spec = WorkloadSpec {
        kind,
        replicas,
        template,
        claims,
        when_scaled: Reclaim::Retain,
        when_deleted: Reclaim::Retain,
    };
    Workload { spec, revision: 0, sets: None, made: 0 }
}

/// What tells the templates of a Deployment apart: the ReplicaSet.
fn revision(pod: &situation::Pod) -> &str {
    pod.controller().map_or("", |(_, name)| name)
}

/// The present one last: it is the youngest of those that keep a pod.
fn revisions<'s>(pods: &[&'s situation::Pod]) -> Vec<&'s str> {
    let mut all: Vec<&str> = pods.iter().map(|pod| revision(pod)).collect();
    all.sort_unstable();
    all.dedup();
    all.sort_by_cached_key(|of| {
        let pods = || pods.iter().filter(|pod| revision(pod) == *of);
        (pods().any(|pod| pod.meta.deleted.is_none()), Reverse(pods().map(|pod| pod.meta.made.ago).max()))
    });
    all
}

/// The number at the end of a pod's name.
pub(crate) fn ordinal(pod: &situation::Pod) -> Option<u32> {
    pod.meta.name.rsplit('-').next()?.parse::<u16>().ok().map(u32::from)
}
