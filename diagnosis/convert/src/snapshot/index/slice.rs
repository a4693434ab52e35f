//! Finds the part of the cluster that some pods depend on.

use super::Index;
use crate::snapshot::workload_key;
use std::collections::{BTreeMap, HashSet};
use std::ptr;
use tsunagu_parser::observed::{Claim, Node, Observation, Pod, Volume, VolumeStatus, Workload};

/// The part of a cluster that is simulated.
#[derive(Default)]
pub struct Slice<'s> {
    /// The pods whose controllers and volumes are simulated.
    pub pods: Vec<&'s Pod>,
    /// The PVCs.
    pub claims: Vec<&'s Claim>,
    /// The PVs.
    pub volumes: Vec<&'s Volume>,
    /// The nodes. Any other node that a pod or VolumeAttachment names counts as deleted.
    pub nodes: Vec<&'s Node>,
    /// The workload that is being scaled or deleted, which may have no pods yet.
    pub scaled: Option<&'s Workload>,
}

impl Slice<'_> {
    /// Returns a predicate that tests whether a pod is in the slice. Pods are compared by address.
    pub fn membership(&self) -> impl Fn(&Pod) -> bool + use<> {
        let pods: HashSet<*const Pod> = self.pods.iter().map(|pod| ptr::from_ref(*pod)).collect();
        move |pod| pods.contains(&ptr::from_ref(pod))
    }
}

impl<'s> Index<'s> {
    /// Returns the PVCs that a new pod of a workload could mount, by namespace and name. This
    /// includes the PVCs that earlier pods of a StatefulSet left behind.
    fn claims_for(&self, workload: &'s Workload) -> Vec<(&'s str, &'s str)> {
        let namespace = workload.meta.namespace.as_str();
        let mut names: Vec<&str> = workload.template.claim_names().collect();
        let mut existing = BTreeMap::new();
        for template in &workload.claim_templates {
            let prefix = format!("{}-{}", template.meta.name, workload.meta.name);
            let claims = self.claims_by_prefix.get(&(namespace, prefix.as_str()));
            for (position, claim) in claims.into_iter().flatten() {
                existing.insert(*position, claim.name());
            }
        }
        names.extend(
            existing
                .into_values()
                .filter(|name| workload.creates_claim(name)),
        );
        names.into_iter().map(|name| (namespace, name)).collect()
    }

    /// Returns the slice with these pods and PVCs, every pod that transitively shares a disk or a
    /// workload with them, their storage, and all nodes.
    pub fn slice(
        &self,
        mut pod_queue: Vec<&'s Pod>,
        claims: &[&'s Claim],
        scaled: Option<&'s Workload>,
    ) -> Slice<'s> {
        let mut slice = Slice {
            nodes: self.observed.nodes.iter().collect(),
            scaled,
            ..Slice::default()
        };
        let mut claim_queue: Vec<(&str, &str)> = Vec::new();
        for claim in claims {
            claim_queue.push((&claim.meta.namespace, claim.name()));
            pod_queue.extend(self.consumers(&claim.meta.namespace, claim.name()));
        }
        if let Some(workload) = scaled {
            pod_queue.extend(self.replicas(workload.key()));
            claim_queue.extend(self.claims_for(workload));
        }

        let mut aliases = Vec::new();
        let mut seen_pods = HashSet::new();
        let mut seen_claims = HashSet::new();
        let mut seen_disks = HashSet::new();
        let mut seen_workloads = HashSet::new();
        while !pod_queue.is_empty() || !claim_queue.is_empty() {
            for pod in std::mem::take(&mut pod_queue) {
                if !seen_pods.insert(ptr::from_ref(pod)) {
                    continue;
                }
                slice.pods.push(pod);
                let namespace = pod.meta.namespace.as_str();
                claim_queue.extend(pod.claim_names().map(|name| (namespace, name)));
                let controller = self.observed.controller_of(pod);
                if let Some(key) = workload_key(pod)
                    && seen_workloads.insert(key)
                {
                    pod_queue.extend(self.replicas(key));
                    for workload in self.newest_replica_set(key).into_iter().chain(controller) {
                        claim_queue.extend(self.claims_for(workload));
                    }
                } else if let Some(controller) = controller {
                    claim_queue.extend(
                        controller
                            .template
                            .claim_names()
                            .map(|name| (namespace, name)),
                    );
                }
            }
            for (namespace, name) in std::mem::take(&mut claim_queue) {
                if let Some(claim) = self.observed.claims.get(namespace, name)
                    && seen_claims.insert(ptr::from_ref(claim))
                {
                    slice.claims.push(claim);
                    // Hundreds of PVs may share a disk, so it is expanded only for the first.
                    if let Some(volume) = self.volume_of(claim)
                        && seen_disks.insert(volume.disk())
                    {
                        for alias in self.aliases(&volume.meta.name) {
                            aliases.push(alias);
                            claim_queue.extend(alias.claim_ref().filter(|_| alias.is_bound()));
                        }
                    }
                    // A terminated pod still blocks the deletion of a PVC.
                    let consumers = self.consumers(&claim.meta.namespace, &claim.meta.name);
                    pod_queue.extend(consumers.filter(|pod| {
                        !pod.is_finished() || claim.meta.deletion_requested_at.is_some()
                    }));
                }
            }
        }

        // A PVC is garbage-collected with the pod that owns it, even if that pod does not mount it.
        for &(claim, ref owners) in &self.owned_claims {
            if owners
                .iter()
                .any(|pod| seen_pods.contains(&ptr::from_ref(*pod)))
                && seen_claims.insert(ptr::from_ref(claim))
            {
                slice.claims.push(claim);
            }
        }

        let bound = slice
            .claims
            .iter()
            .filter_map(|claim| self.volume_of(claim));
        slice.volumes.extend(bound);
        // A new or unbound PVC may bind to any available PV.
        if scaled.is_some() || slice.volumes.len() < slice.claims.len() {
            let volumes = self.observed.volumes.iter();
            slice
                .volumes
                .extend(volumes.filter(|volume| volume.status.is(VolumeStatus::Available)));
        }
        slice.volumes.extend(aliases);
        let mut seen_volumes = HashSet::new();
        slice
            .volumes
            .retain(|volume| seen_volumes.insert(&volume.meta.name));
        slice
    }
}
