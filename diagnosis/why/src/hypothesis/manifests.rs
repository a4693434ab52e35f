//! Rebuilds a hypothesis from the manifests in the input, so that fixes can be simulated on it.
//!
//! A hypothesis is a cluster state that is consistent with the input. It normally has just enough
//! objects to explain one problem. A fix can also affect other replicas, their volumes and other
//! pods on the same node, so the rebuilt hypothesis includes those too.

use super::pod::unmounting_since;
use super::{Failure, Hypothesis, MAX_NEIGHBORS, SLOW_CALL_SECS, Symptom};
use std::collections::{BTreeSet, HashSet};
use tsunagu_convert::{Index, ObjectRef, Slice, replica_claims};
use tsunagu_model::cluster::observed::ClusterSnapshot;
use tsunagu_model::cluster::{Operation, PodId};
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Kind, Object, Observation, ObservedState, Pod, PodStatus, Table,
    VolumeStatus, non_empty, text,
};
use tsunagu_parser::unnamed::is_unnamed;

/// The maximum number of pods in a rebuilt hypothesis. With more, it would be too slow to simulate
/// every fix for every pod.
pub(super) const MAX_PODS: usize = 64;
/// The maximum number of nodes for which the whole cluster is simulated. In a larger cluster, only
/// the nodes of the hypothesis and those with a simulated pod or volume are kept.
const MAX_NODES: usize = 24;

impl Hypothesis {
    /// Returns a copy of this hypothesis in which the objects are replaced by their originals from
    /// the input, and the objects that depend on them are added.
    ///
    /// Pods, PVCs and PVs keep their IDs. Returns `None` unless the input has their manifests.
    pub(crate) fn with_manifests(
        &self,
        index: &Index<'_>,
    ) -> Option<(Hypothesis, ClusterSnapshot)> {
        let slice = self
            .slice(index)
            .filter(|slice| has_manifests(index, slice))?;
        let stateful_sets: Vec<_> = slice
            .pods
            .iter()
            .filter_map(|pod| {
                index
                    .observed
                    .stateful_sets
                    .get(&pod.meta.namespace, pod.controller()?.1)
            })
            .collect();
        let cluster = ObservedState {
            pods: to_table(&slice.pods),
            claims: to_table(&slice.claims),
            volumes: to_table(&slice.volumes),
            nodes: to_table(&slice.nodes),
            classes: index.observed.classes.clone(),
            stateful_sets: to_table(&stateful_sets),
            attachments: self.cluster.attachments.clone(),
            ..ObservedState::default()
        };
        let observed_failures = self
            .failures
            .iter()
            .filter(|failure| !matches!(failure.symptom, Symptom::Unobserved))
            .cloned();
        let hypothesis = Hypothesis {
            cluster,
            failures: observed_failures
                .chain(self.failures_from_pod_status(&slice))
                .collect(),
            timings: self.timings.clone(),
            head_start_secs: self.head_start_secs,
            ..Hypothesis::default()
        };
        Some((hypothesis, index.snapshot(&slice)?))
    }

    /// Returns the failures that are evident from the status of the pods in `slice` and that this
    /// hypothesis does not have yet.
    fn failures_from_pod_status(&self, slice: &Slice<'_>) -> Vec<Failure> {
        // Find the pods whose containers keep failing. Without a recorded failure, the simulator
        // would start them successfully.
        let crashing = (0..).zip(&slice.pods).filter(|(_, pod)| {
            pod.status
                .value()
                .is_some_and(PodStatus::is_error_or_backoff)
                && !pod.is_finished()
        });

        // Find the pods whose unmount is long overdue. Without a recorded failure, the simulator
        // would let them finish terminating.
        let limit = (self.timings.unmount.latest + self.timings.node_status_update.latest)
            .as_secs_ceil()
            + SLOW_CALL_SECS;
        let unmounting = (0..).zip(&slice.pods).filter(|(_, pod)| {
            unmounting_since(pod).is_some_and(|since| since.min_age_secs > Some(limit))
                && slice
                    .nodes
                    .iter()
                    .any(|node| !node.is_not_ready() && pod.node_name() == Some(&node.meta.name))
        });

        let starts = crashing.map(|(position, _)| Operation::Start(PodId::from_index(position)));
        let unmounts = unmounting
            .map(|(position, _)| PodId::from_index(position))
            .filter(|id| self.failure(Operation::FinalizePod(*id)).is_none())
            .map(Operation::Unmount);
        starts
            .chain(unmounts)
            .filter(|operation| self.failure(*operation).is_none())
            .map(|operation| Failure {
                known_error: None,
                driver: None,
                operation,
                symptom: Symptom::State,
                persistent: true,
            })
            .collect()
    }

    /// Selects the objects of the input that correspond to this hypothesis or depend on it.
    fn slice<'s>(&self, index: &Index<'s>) -> Option<Slice<'s>> {
        let input = index.observed;
        let cluster = &self.cluster;
        let pods = originals(cluster.pods.iter(), &input.pods)?;
        let claims = originals(cluster.claims.iter(), &input.claims)?;
        let volumes = originals(cluster.volumes.iter(), &input.volumes)?;
        let real_nodes = cluster
            .nodes
            .iter()
            .filter(|node| !is_unnamed(&node.meta.name));
        let nodes = originals(real_nodes, &input.nodes)?;
        // A DaemonSet pod or a static pod is not expected to recover on another node.
        if let Some((Kind::DaemonSet | Kind::Node, _)) =
            pods.first().and_then(|pod| pod.controller())
        {
            return None;
        }

        let consumers = |claim: &'s Claim| index.consumers(&claim.meta.namespace, &claim.meta.name);
        // A fix that fences or restarts a NotReady node also stops unrelated pods on it. Include
        // those that use a Terminating PVC or one that is garbage-collected with a pod, because
        // stopping them can cause that PVC to be deleted.
        let unreachable = |pod: &&Pod| {
            nodes
                .iter()
                .any(|node| node.is_not_ready() && pod.node_name() == Some(&node.meta.name))
        };
        let terminating = input
            .claims
            .iter()
            .filter(|claim| claim.meta.deletion_requested_at.is_some());
        let owned = index.owned_claims.iter().map(|(claim, _)| *claim);
        let at_risk = terminating
            .chain(owned)
            .flat_map(consumers)
            .filter(unreachable);
        let wanted = pods
            .iter()
            .copied()
            .chain(claims.iter().copied().flat_map(consumers))
            .chain(at_risk);
        let mut slice = index.slice(wanted.collect(), &[], None);
        if slice.pods.len() > MAX_PODS {
            return None;
        }

        // A fix may assign any Released PV of the same class.
        let pending = slice
            .claims
            .iter()
            .filter(|claim| claim.status.is(ClaimStatus::Pending));
        let classes: HashSet<&str> = pending
            .filter_map(|claim| non_empty(&claim.class))
            .collect();
        let assignable = index
            .released()
            .filter(|volume| text(&volume.class).is_some_and(|class| classes.contains(class)));
        put_first(assignable.take(MAX_NEIGHBORS).collect(), &mut slice.volumes);

        // IDs are positions in these lists. The objects of the hypothesis are moved to the front,
        // so that they keep their IDs.
        put_first(pods, &mut slice.pods);
        // Drop the PVCs without a status. They may be known only from events and no longer exist.
        slice.claims.retain(|claim| claim.status.is_some());
        put_first(claims, &mut slice.claims);
        // Keep an Available PV only if it is reserved, or if a simulated PVC matches it by name or
        // StorageClass. The others may be intended for another application.
        slice.volumes.retain(|volume| {
            !volume.status.is(VolumeStatus::Available)
                || non_empty(&volume.claim).is_some()
                || slice.claims.iter().any(|claim| {
                    text(&claim.volume) == Some(&volume.meta.name)
                        || text(&claim.class) == text(&volume.class)
                })
        });
        // The replicas that a StatefulSet has yet to create may have earlier data too.
        let sets = slice.pods.iter().filter_map(|pod| input.controller_of(pod));
        let sets: HashSet<_> = sets.map(|it| (&it.meta.namespace, &it.meta.name)).collect();
        let sets = sets
            .iter()
            .filter_map(|(space, name)| input.stateful_sets.get(space, name));
        let replicas = sets.flat_map(|set| replica_claims(set, set.replicas.min(MAX_PODS as u32)));
        let mounted = slice.pods.iter().map(|pod| ObjectRef::from_object(*pod));
        let claims = (mounted.flat_map(|pod| index.claims_of(&pod)))
            .chain(slice.claims.iter().map(|it| ObjectRef::from_object(*it)));
        for claim in BTreeSet::from_iter(claims.chain(replicas)) {
            put_first(index.earlier_data(&claim).volumes, &mut slice.volumes);
        }
        put_first(volumes, &mut slice.volumes);

        if slice.nodes.len() > MAX_NODES {
            let attachments = slice
                .volumes
                .iter()
                .flat_map(|volume| index.attachments(&volume.meta.name));
            let attached = attachments.filter_map(|attachment| text(&attachment.node));
            let used: Vec<&str> = slice
                .pods
                .iter()
                .filter_map(|pod| pod.node_name())
                .chain(attached)
                .collect();
            slice
                .nodes
                .retain(|node| used.contains(&node.meta.name.as_str()));
        }
        put_first(nodes, &mut slice.nodes);
        Some(slice)
    }
}

/// Returns whether the input has the full manifest of every object in `slice`.
fn has_manifests(index: &Index<'_>, slice: &Slice<'_>) -> bool {
    // Fields such as `provisioned`, `terminal` and `request` do not appear in `kubectl get` tables,
    // so their presence indicates that the manifest is available.
    let claim_is_complete = |claim: &&Claim| match index.volume_of(claim) {
        Some(volume) => volume.provisioned.is_some(),
        None if non_empty(&claim.volume).is_some() => !claim.status.is(ClaimStatus::Bound),
        None => !index.observed.classes.is_empty(),
    };
    !slice.nodes.is_empty()
        && slice
            .nodes
            .iter()
            .all(|node| node.status.is_some() && !node.labels.is_empty())
        && slice
            .pods
            .iter()
            .all(|pod| pod.terminal.is_some() && pod.claims.is_some())
        && slice
            .claims
            .iter()
            .all(|claim| claim.request.is_some() && claim_is_complete(claim))
}

/// Looks up each of `copies` in the input. Returns `None` if any is missing.
fn originals<'a, 's, T: Object + 'a>(
    copies: impl Iterator<Item = &'a T>,
    input: &'s Table<T>,
) -> Option<Vec<&'s T>> {
    copies.map(|copy| input.counterpart(copy)).collect()
}

/// Moves or inserts the objects in `first` at the front of `all`.
fn put_first<'s, T>(first: Vec<&'s T>, all: &mut Vec<&'s T>) {
    all.retain(|item| !first.iter().any(|other| std::ptr::eq(*item, *other)));
    all.splice(..0, first);
}

fn to_table<T: Object>(objects: &[&T]) -> Table<T> {
    let mut table = Table::default();
    for &object in objects {
        table.insert(object.clone());
    }
    table
}
