//! What is deleted together with an object, and what the simulation cannot tell about that.

use crate::simulation::Simulation;
use crate::target::{Target, find, find_workload};
use std::collections::HashSet;
use std::ptr;
use tsunagu_convert::Index;
use tsunagu_convert::coverage::Gap;
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{
    Claim, FormatObject, Kind, Meta, Observation, ObservedState, Owner, Volume, VolumeStatus, text,
};

/// The prefixes of the finalizers that the storage controllers remove once a volume is unused.
const STORAGE_FINALIZERS: [&str; 5] = [
    "kubernetes.io/pvc-protection",
    "kubernetes.io/pv-protection",
    "kubernetes.io/pv-controller",
    "external-attacher/",
    "external-provisioner.volume.kubernetes.io/",
];

/// The kind, namespace and name of an object.
type Key<'s> = (Kind, &'s str, &'s str);

fn key(kind: Kind, meta: &Meta) -> Key<'_> {
    (kind, &meta.namespace, &meta.name)
}

impl<'s> Target<'s> {
    /// Adds a deleted object, and the pods and PVCs that are deleted with it.
    pub(crate) fn add_deleted(
        &mut self,
        index: &Index<'s>,
        kind: Kind,
        namespace: &str,
        name: &str,
        orphan: bool,
    ) -> Result<(), Text> {
        let observed = index.observed;
        let meta = match kind {
            Kind::Pod => {
                &self
                    .pods
                    .push_mut(find(observed.pods.iter(), kind, namespace, name)?)
                    .meta
            }
            Kind::Pvc => {
                &self
                    .claims
                    .push_mut(find(observed.claims.iter(), kind, namespace, name)?)
                    .meta
            }
            Kind::Pv => {
                &self
                    .volume
                    .insert(find(observed.volumes.iter(), kind, "", name)?)
                    .meta
            }
            Kind::Namespace => {
                if observed.objects().all(|(_, meta)| meta.namespace != name) {
                    find(observed.namespaces.iter(), kind, "", name)?;
                }
                self.pods.extend(observed.pods.in_namespace(name));
                self.claims.extend(observed.claims.in_namespace(name));
                return Ok(());
            }
            _ => {
                &self
                    .deleted_workload
                    .insert(find_workload(observed, kind, namespace, name)?)
                    .meta
            }
        };
        if orphan {
            return Ok(());
        }
        for (
            dependent,
            Meta {
                namespace, name, ..
            },
        ) in dependents(observed, kind, meta)
        {
            match (kind, dependent) {
                // The model deletes these by itself, and `unsimulated_dependents` finds the rest.
                (Kind::Pod, Kind::Pvc) | (Kind::Deployment, Kind::ReplicaSet) => {}
                (_, Kind::Pod) => self.pods.extend(observed.pods.get(namespace, name)),
                (_, Kind::Pvc) => self.claims.extend(observed.claims.get(namespace, name)),
                _ => self.other_dependents.push((dependent, name)),
            }
        }
        Ok(())
    }
}

/// Returns what an object owns, directly or not. One deleted owner is enough, because the input may
/// not show whether the others still exist.
fn dependents<'s>(
    observed: &'s ObservedState,
    kind: Kind,
    root: &'s Meta,
) -> Vec<(Kind, &'s Meta)> {
    let mut others = Vec::from_iter(
        observed
            .objects()
            .filter(|(_, it)| !ptr::eq(*it, root) && it.may_be_in(&root.namespace)),
    );
    let (mut found, mut next) = (vec![(kind, root)], 0);
    while let Some(&(kind, deleted)) = found.get(next) {
        let owner = Owner::new(kind, &deleted.name);
        found.extend(others.extract_if(.., |(_, it)| {
            it.may_be_in(&deleted.namespace) && it.owners.contains(&owner)
        }));
        next += 1;
    }
    found.split_off(1)
}

/// Returns the gaps that concern the objects that an action deletes.
pub(crate) fn gaps(
    index: &Index<'_>,
    target: &Target<'_>,
    simulation: &Simulation<'_>,
) -> Vec<Gap> {
    let mut gaps = Vec::new();
    let workload = target.deleted_workload.map(|it| (it.key().0, &it.meta));
    let claims = target.claims.iter().map(|it| (Kind::Pvc, &it.meta));
    let volume = target.volume.map(|it| (Kind::Pv, &it.meta));
    for (kind, meta) in claims.chain(workload).chain(volume) {
        let mut finalizers = meta.finalizers.iter().flat_map(|it| &it.value);
        if finalizers.any(|it| !STORAGE_FINALIZERS.iter().any(|known| it.starts_with(known))) {
            gaps.push(Gap::field(kind, &meta.name, "metadata.finalizers"));
        }
    }
    for (kind, name) in &target.other_dependents {
        gaps.push(Gap::field(*kind, name, "metadata.ownerReferences"));
    }

    // An owner that is not read, such as a ConfigMap, may itself belong to the workload.
    if let Some((_, workload)) = workload {
        for Claim { meta, .. } in index.observed.claims.in_namespace(&workload.namespace) {
            if meta.owners.iter().any(|it| it.kind == Kind::Other) {
                gaps.push(Gap::field(
                    Kind::Pvc,
                    &meta.name,
                    "metadata.ownerReferences",
                ));
            }
        }
    }

    let deleted = simulated_deletions(simulation);
    gaps.extend(unsimulated_dependents(index.observed, &deleted));
    let loses_claim = |volume: &&Volume| {
        (volume.status.is(VolumeStatus::Bound) || volume.is_terminating())
            && volume
                .claim_ref()
                .is_some_and(|(namespace, name)| deleted.contains(&(Kind::Pvc, namespace, name)))
    };
    for volume in index
        .observed
        .volumes
        .iter()
        .filter(loses_claim)
        .chain(target.volume)
    {
        if is_in_transition(index, volume) {
            gaps.push(Gap::Inconsistent(Kind::Pv.format_object(&volume.meta.name)));
        }
    }
    gaps
}

/// Returns the pods and PVCs that are deleted in any simulation run, whatever the action.
fn simulated_deletions<'s>(simulation: &Simulation<'s>) -> HashSet<Key<'s>> {
    let mut deleted = HashSet::new();
    for impact in [&simulation.likely, &simulation.arbitrary] {
        let pods = impact
            .removed_pods
            .iter()
            .filter_map(|id| simulation.pod(*id));
        deleted.extend(pods.map(|it| key(Kind::Pod, &it.meta)));
        let claims = impact.deleted_claims.iter();
        let claims = claims.filter_map(|id| simulation.slice.claims.get(id.index()));
        deleted.extend(claims.map(|it| key(Kind::Pvc, &it.meta)));
    }
    deleted
}

/// Returns a gap for each object that loses an owner and outlives it in the simulation, unless the
/// input shows that it has another one.
fn unsimulated_dependents(observed: &ObservedState, deleted: &HashSet<Key<'_>>) -> Vec<Gap> {
    let remaining = || {
        observed
            .objects()
            .filter(|&(kind, it)| !deleted.contains(&key(kind, it)))
    };
    let survivors: HashSet<Key<'_>> = remaining().map(|(kind, it)| key(kind, it)).collect();
    let has_owner_in = |meta: &Meta, objects: &HashSet<Key<'_>>| {
        meta.owners
            .iter()
            .any(|it| objects.contains(&(it.kind, &meta.namespace, &it.name)))
    };
    remaining()
        .filter(|(_, it)| has_owner_in(it, deleted) && !has_owner_in(it, &survivors))
        // The garbage collector removes references to owners that are gone, so an unread one
        // exists.
        .filter(|(_, it)| it.owners.iter().all(|owner| owner.kind != Kind::Other))
        .map(|(kind, it)| Gap::field(kind, &it.name, "metadata.ownerReferences"))
        .collect()
}

/// Returns whether a PV is being deleted, detached or bound, or is awaited by a PVC.
fn is_in_transition(index: &Index<'_>, volume: &Volume) -> bool {
    let (name, claims) = (volume.meta.name.as_str(), &index.observed.claims);
    let names_it = |claim: &Claim| text(&claim.volume) == Some(name);
    let claim = volume
        .claim_ref()
        .and_then(|(namespace, name)| claims.get(namespace, name));
    if volume.status.is(VolumeStatus::Bound) {
        return !claim.is_some_and(names_it);
    }
    volume.is_terminating()
        || claim.is_some()
        || claims.iter().any(names_it)
        || !index.attachments(name).is_empty()
}
