//! Converts the controllers of the pods in a [`Slice`], the simulated part of a cluster, to
//! workloads of the model. A controller whose manifest is not in the input is inferred from its
//! pods.

use super::objects::{self, name};
use super::{Index, Slice};
use crate::ObjectRef;
use std::cmp::Reverse;
use std::collections::HashMap;
use tsunagu_model::cluster::observed::{Claim, Owner, Workload};
use tsunagu_model::cluster::{ClaimSpec, PodSpec, WorkloadKind, WorkloadSpec};
use tsunagu_model::names::Name;
use tsunagu_parser::observed::{self, Kind, Observation, Pod, WorkloadKey};

/// The maximum replica count of a workload that can be simulated.
const MAX_REPLICAS: u32 = 5000;

/// Whether a revision is the latest one of its workload.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RevisionAge {
    Latest,
    Older,
}

/// Returns the Deployment or StatefulSet that a pod belongs to.
pub fn workload_key(pod: &Pod) -> Option<WorkloadKey<'_>> {
    match pod.controller()? {
        // A ReplicaSet is named after its Deployment, plus a hash.
        (Kind::ReplicaSet, set) => Some((
            Kind::Deployment,
            &pod.meta.namespace,
            set.rsplit_once('-')?.0,
        )),
        (Kind::StatefulSet, name) => Some((Kind::StatefulSet, &pod.meta.namespace, name)),
        _ => None,
    }
}

/// Returns the PVCs that a workload needs for this number of replicas.
pub fn replica_claims(workload: &observed::Workload, replicas: u32) -> Vec<ObjectRef> {
    let (meta, template) = (&workload.meta, &workload.template);
    let is_needed = |name: &&str| replicas > 0 && !template.ephemeral.iter().any(|it| it == name);
    let shared = template.claim_names().filter(is_needed);
    let ordinals = workload.stateful.start_ordinal..=i32::MAX as u32;
    let own = ordinals.take(replicas as usize).flat_map(|ordinal| {
        let templates = workload.claim_templates.iter();
        templates.map(move |it| format!("{}-{}-{ordinal}", it.meta.name, meta.name))
    });
    let names = shared.map(String::from).chain(own);
    Vec::from_iter(names.map(|name| ObjectRef::new(Kind::Pvc, &meta.namespace, &name)))
}

impl<'s> Index<'s> {
    /// Returns a workload if the input shows its update strategy.
    fn workload(&self, (kind, namespace, name): WorkloadKey<'_>) -> Option<&'s observed::Workload> {
        self.observed
            .workloads(kind)
            .get(namespace, name)
            .filter(|workload| workload.strategy.is_some())
    }

    /// Returns whether a Deployment has pods of a revision other than its latest.
    pub fn is_rolling_out(&self, key: WorkloadKey<'s>) -> bool {
        let (kind, namespace, name) = key;
        kind == Kind::Deployment
            && *self
                .rolling_out
                .lock()
                .unwrap_or_else(std::sync::PoisonError::into_inner)
                .entry((namespace.into(), name.into()))
                .or_insert_with(|| self.revisions(key).len() > 1)
    }

    /// Returns whether a pod is simulated on its own, as a workload with one replica.
    ///
    /// This applies if its controller replaces each pod independently: a Job, a DaemonSet, an
    /// operator, or a ReplicaSet that is standalone or part of a paused rollout. It also applies if
    /// the simulation includes only some of the pods of its workload.
    fn is_independent(&self, pod: &'s Pod) -> bool {
        let Some(key) = workload_key(pod) else {
            return pod.controller().is_some();
        };
        let is_standalone =
            |set: &observed::Workload| key.0 == Kind::Deployment && set.deployment().is_none();
        self.observed.controller_of(pod).is_some_and(is_standalone)
            || self.workload(key).is_some_and(|workload| {
                workload.partial || (workload.paused && self.is_rolling_out(key))
            })
    }

    /// Builds the single-replica workload that replaces an independent pod.
    fn independent_workload(&self, pod: &Pod) -> Option<Workload> {
        let waits_for_termination = match pod.controller()?.0 {
            Kind::ReplicaSet => false,
            _ => self
                .observed
                .controller_of(pod)
                .and_then(|owner| owner.job)
                .is_none_or(|job| job.waits_for_termination),
        };
        // In the model, a StatefulSet replaces a pod only once it is gone, whereas a Deployment
        // replaces it immediately.
        let kind = if waits_for_termination {
            WorkloadKind::StatefulSet
        } else {
            WorkloadKind::RollingUpdate {
                max_surge: 1,
                max_unavailable: 0,
            }
        };
        let drivers: Vec<&str> = self.drivers_of(pod).collect();
        let template = self.template_spec(&self.replacement(pod), &drivers)?;
        Some(new_workload(kind, 1, template, Vec::new()))
    }

    /// Returns an identifier for the revision of a pod's template: its revision hash if it belongs
    /// to a StatefulSet whose `updateRevision` is known, or else the name of its controller, such
    /// as a ReplicaSet.
    fn revision(&self, pod: &'s Pod) -> &'s str {
        let latest = self
            .observed
            .controller_of(pod)
            .and_then(|owner| owner.update_revision.as_deref());
        match latest {
            Some(latest) => pod.revision_hash().unwrap_or(latest),
            None => pod.controller().map_or("", |(_, name)| name),
        }
    }

    /// Returns the revisions of a workload that have pods, and its latest revision, oldest first.
    /// Without manifests, the latest is assumed to be the most recently created revision that has a
    /// pod that is not being deleted.
    pub fn revisions(&self, key: WorkloadKey<'s>) -> Vec<&'s str> {
        let pods = self.replicas(key);
        let manifest = self.workload(key);
        let latest = self
            .newest_replica_set(key)
            .map(|set| set.meta.name.as_str())
            .or_else(|| manifest?.update_revision.as_deref());
        let current = manifest.and_then(|workload| workload.current_revision.as_deref());
        let mut revisions: Vec<&str> = pods
            .iter()
            .map(|pod| self.revision(pod))
            .chain(latest)
            .collect();
        revisions.sort_unstable();
        revisions.dedup();
        revisions.sort_by_cached_key(|&revision| {
            let pods = || pods.iter().filter(|pod| self.revision(pod) == revision);
            let has_active_pod = pods().any(|pod| pod.meta.deletion_requested_at.is_none());
            let age = pods()
                .map(|pod| pod.meta.creation_timestamp.min_age_secs)
                .max();
            let is_latest = Some(revision) == latest;
            let is_current = Some(revision) == current;
            // `false` sorts first, so the latest revision comes last and the current one first.
            (is_latest, !is_current, has_active_pod, Reverse(age))
        });
        revisions
    }

    /// Builds a new pod of a workload's latest revision.
    pub fn latest_pod(&self, key: WorkloadKey<'s>) -> Option<Pod> {
        let latest = self.revisions(key).last().copied().unwrap_or_default();
        self.pod_of_revision(key, latest, RevisionAge::Latest)
    }

    /// Builds a new pod of a revision from its template, or else by copying an existing pod.
    fn pod_of_revision(
        &self,
        key: WorkloadKey<'s>,
        revision: &str,
        age: RevisionAge,
    ) -> Option<Pod> {
        let (kind, namespace, name) = key;
        let existing = self
            .replicas(key)
            .iter()
            .copied()
            .find(|pod| self.revision(pod) == revision);
        let manifest = self
            .observed
            .manifest(kind, namespace, name)
            .filter(|_| age == RevisionAge::Latest);
        let owner = match kind {
            Kind::StatefulSet => manifest,
            _ => self
                .observed
                .manifest(Kind::ReplicaSet, namespace, revision)
                .or(manifest.filter(|_| existing.is_none())),
        };
        if let Some(owner) = owner {
            return Some(self.new_pod(owner, existing.or(self.replicas(key).first().copied())));
        }

        let mut copy = self.copy_of(existing?);
        copy.node = manifest.and_then(|workload| workload.template.node.clone());
        let claims = copy.claims.get_or_insert_default();
        if kind == Kind::StatefulSet {
            // Remove the PVCs from `volumeClaimTemplates`, because they belong to the copied pod
            // only.
            let suffix = format!("-{}", copy.meta.name);
            claims.retain(|claim| !claim.value.ends_with(&suffix));
        }
        Some(copy)
    }

    /// Returns the `volumeClaimTemplates`. Without a manifest, they are inferred from PVCs named
    /// after a pod.
    fn claim_templates(&self, key: WorkloadKey<'s>) -> Vec<ClaimSpec> {
        let (kind, namespace, workload_name) = key;
        if let Some(manifest) = self.observed.manifest(kind, namespace, workload_name) {
            return manifest
                .claim_templates
                .iter()
                .filter_map(|template| Some(objects::claim(template, None)?.spec))
                .collect();
        }
        let (Kind::StatefulSet, Some(&pod)) = (kind, self.replicas(key).first()) else {
            return Vec::new();
        };
        let suffix = format!("-{}", pod.meta.name);
        let infer = |claim: &str| {
            let template_name = name(claim.strip_suffix(&suffix)?)?;
            Some(Claim::pending(objects::namespace(pod)?, template_name).spec)
        };
        pod.claim_names().filter_map(infer).collect()
    }

    /// Returns the strategy and replica count. Without a manifest, they are inferred from the pods.
    fn strategy(&self, key: WorkloadKey<'s>, revisions: &[&str]) -> Option<(WorkloadKind, u32)> {
        if let Some(manifest) = self.workload(key) {
            return Some((manifest.strategy?, manifest.replicas));
        }
        let pods = self.replicas(key);
        if key.0 == Kind::StatefulSet {
            let last_ordinal = pods.iter().filter_map(|pod| ordinal(pod)).max();
            return Some((WorkloadKind::StatefulSet, last_ordinal.unwrap_or(0) + 1));
        }
        let count = |revision: &&str| {
            pods.iter()
                .filter(|pod| {
                    self.revision(pod) == *revision && pod.meta.deletion_requested_at.is_none()
                })
                .count()
        };
        let replicas = revisions.iter().map(count).max().unwrap_or(1).max(1) as u32;
        // `maxSurge` and `maxUnavailable` both default to 25%.
        let kind = WorkloadKind::RollingUpdate {
            max_surge: replicas.div_ceil(4),
            max_unavailable: replicas / 4,
        };
        Some((kind, replicas))
    }

    /// Converts a Deployment or StatefulSet, and names it `model_name` in the model.
    fn convert_workload(
        &self,
        key: WorkloadKey<'s>,
        revisions: &[&str],
        model_name: &Name,
    ) -> Option<Workload> {
        let drivers: Vec<&str> = match self.replicas(key).first() {
            Some(pod) => self.drivers_of(pod).collect(),
            None => Vec::new(),
        };
        let template = |revision: &str, age| {
            Some(PodSpec {
                name: model_name.clone(),
                ..self.template_spec(&self.pod_of_revision(key, revision, age)?, &drivers)?
            })
        };

        let (latest, older) = revisions.split_last().unwrap_or((&"", &[]));
        let (kind, replicas) = self
            .strategy(key, revisions)
            .filter(|(_, replicas)| *replicas <= MAX_REPLICAS)?;
        let mut workload = new_workload(
            kind,
            replicas,
            template(latest, RevisionAge::Latest)?,
            self.claim_templates(key),
        );
        workload.revision = older.len() as u32;
        for (number, revision) in (0..).zip(older) {
            workload
                .old_templates
                .push((number, template(revision, RevisionAge::Older)?.into()));
        }

        let manifest = self.workload(key);
        workload.spec.stateful_set_policy = manifest
            .map(|manifest| manifest.stateful)
            .unwrap_or_default();
        workload.spec.when_scaled =
            objects::policy(manifest.and_then(|manifest| manifest.when_scaled.value()));
        workload.spec.when_deleted =
            objects::policy(manifest.and_then(|manifest| manifest.when_deleted.value()));
        Some(workload)
    }
}

/// Appends the workloads of a slice to `workloads`, starting with the one that is being scaled, if
/// any. Returns the owner of each pod in the slice, or `None` if a Deployment or StatefulSet cannot
/// be converted.
pub(super) fn add_workloads<'s>(
    index: &Index<'s>,
    slice: &Slice<'s>,
    workloads: &mut Vec<Workload>,
) -> Option<Vec<Option<Owner>>> {
    let mut added = HashMap::new();
    let scaled = slice.scaled.map(observed::Workload::key);
    let managed = slice
        .pods
        .iter()
        .filter(|&&pod| !index.is_independent(pod) && !pod.is_finished());
    for key in scaled
        .into_iter()
        .chain(managed.filter_map(|pod| workload_key(pod)))
    {
        if added.contains_key(&key) {
            continue;
        }
        // In the model a Deployment and a StatefulSet cannot share a name.
        let (kind, namespace, workload_name) = key;
        let stateful_set = (Kind::StatefulSet, namespace, workload_name);
        let name_taken = kind == Kind::Deployment
            && (index.workload(stateful_set).is_some() || !index.replicas(stateful_set).is_empty());
        let model_name = if name_taken {
            name(&format!("{workload_name}.deployment"))?
        } else {
            name(workload_name)?
        };
        let revisions = index.revisions(key);
        workloads.push(index.convert_workload(key, &revisions, &model_name)?);
        added.insert(key, (model_name, revisions));
    }

    let owner = |&pod: &&'s Pod| {
        if pod.is_finished() || index.observed.job_without_retries(pod).is_some() {
            return None;
        }
        if index.is_independent(pod) {
            let workload = workloads.push_mut(index.independent_workload(pod)?);
            return Some(Owner {
                workload: workload.spec.template.name.clone(),
                revision: 0,
                ordinal: 0,
            });
        }
        let key = workload_key(pod)?;
        let (workload, revisions) = added.get(&key)?;
        let revision = revisions
            .iter()
            .position(|revision| *revision == index.revision(pod))? as u32;
        let ordinal = ordinal(pod)
            .filter(|_| key.0 == Kind::StatefulSet)
            .unwrap_or(0);
        Some(Owner {
            workload: workload.clone(),
            revision,
            ordinal,
        })
    };
    Some(slice.pods.iter().map(owner).collect())
}

fn new_workload(
    kind: WorkloadKind,
    replicas: u32,
    template: PodSpec,
    claim_templates: Vec<ClaimSpec>,
) -> Workload {
    let spec = WorkloadSpec {
        claim_templates,
        ..WorkloadSpec::new(kind, replicas, template)
    };
    Workload {
        spec,
        revision: 0,
        current_revision: None,
        replica_sets: None,
        old_templates: Vec::new(),
        pods_created: 0,
    }
}

/// Returns the ordinal at the end of a pod's name.
pub fn ordinal(pod: &Pod) -> Option<u32> {
    name_ordinal(&pod.meta.name)
}

/// Returns the ordinal in a name such as `web-0` or `data-web-0`. As in Kubernetes, it must fit in
/// an `i32`.
pub fn name_ordinal(name: &str) -> Option<u32> {
    let suffix = name.rsplit('-').next()?;
    u32::try_from(suffix.parse::<i32>().ok()?).ok()
}
