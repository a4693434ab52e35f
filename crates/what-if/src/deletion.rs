//! The deletion of a PVC, PV, workload or namespace: what goes with it, and what cannot be seen.

use crate::target::{Target, find, find_workload};
use tsunagu_convert::coverage::Gap;
use tsunagu_convert::text::Text;
use tsunagu_convert::{Index, workload_key};
use tsunagu_kubectl::observed::{Claim, Kind, Observation, Pod, VolumeStatus, Workload, text};
use tsunagu_model::volume::ReclaimPolicy;

/// The prefixes of the finalizers that the storage controllers remove once a volume is unused.
const STORAGE_FINALIZERS: [&str; 5] = [
    "kubernetes.io/pvc-protection",
    "kubernetes.io/pv-protection",
    "kubernetes.io/pv-controller",
    "external-attacher/",
    "external-provisioner.volume.kubernetes.io/",
];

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
        match kind {
            Kind::Pod => self
                .pods
                .push(find(observed.pods.iter(), kind, namespace, name)?),
            Kind::Pvc => self
                .claims
                .push(find(observed.claims.iter(), kind, namespace, name)?),
            Kind::Pv => self.volume = Some(find(observed.volumes.iter(), kind, "", name)?),
            Kind::Namespace => {
                if observed.objects().all(|(_, meta)| meta.namespace != name) {
                    find(observed.namespaces.iter(), kind, "", name)?;
                }
                self.pods.extend(observed.pods.in_namespace(name));
                self.claims.extend(observed.claims.in_namespace(name));
            }
            _ => {
                let workload = find_workload(observed, kind, namespace, name)?;
                self.deleted_workload = Some(workload);
                if !orphan {
                    self.add_dependents(index, workload);
                }
            }
        }
        Ok(())
    }

    fn add_dependents(&mut self, index: &Index<'s>, workload: &'s Workload) {
        let (observed, (kind, namespace, name)) = (index.observed, workload.key());
        let is_deleted = |owner: (Kind, &str)| match owner {
            (Kind::ReplicaSet, set) if kind == Kind::Deployment => {
                observed
                    .replica_sets
                    .get(namespace, set)
                    .and_then(Workload::deployment)
                    == Some(name)
            }
            _ => owner == (kind, name),
        };
        let owns_pod = |pod: &&Pod| match observed.controller_of(pod) {
            Some(_) => pod.controller().is_some_and(is_deleted),
            None => workload_key(pod) == Some(workload.key()),
        };
        let owns_claim = |claim: &&Claim| {
            claim
                .owner
                .value()
                .is_some_and(|it| is_deleted((it.kind, &it.name)))
        };
        self.pods
            .extend(observed.pods.in_namespace(namespace).filter(owns_pod));
        self.claims
            .extend(observed.claims.in_namespace(namespace).filter(owns_claim));
    }
}

/// Returns the gaps that concern the deleted workload, PVCs and PV.
pub(crate) fn gaps(index: &Index<'_>, target: &Target<'_>) -> Vec<Gap> {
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
    if let Some(workload) = target.deleted_workload
        && let Some(owner) = workload.operator()
    {
        gaps.push(Gap::Operator {
            object: workload.key().0.format_object(&workload.meta.name),
            owner: owner.into(),
        });
    }
    // A pod without a node does not protect its PVC, and then waits for one that is gone.
    for claim in &target.claims {
        let waiting = index
            .consumers(&claim.meta.namespace, claim.name())
            .filter(|pod| pod.node_name().is_none() && !target.stops(pod));
        gaps.extend(waiting.map(|pod| Gap::Unhealthy(Kind::Pod.format_object(pod.name()))));
    }
    // An unbound PV may still be attached, awaited by a PVC, or about to be reclaimed.
    if let Some(volume) = target
        .volume
        .filter(|it| !it.status.is(VolumeStatus::Bound))
    {
        let name = volume.meta.name.as_str();
        let mut claims = index.observed.claims.iter();
        if !index.attachments(name).is_empty()
            || claims.any(|claim| {
                text(&claim.volume) == Some(name)
                    || volume.claim_ref() == Some((&claim.meta.namespace, claim.name()))
            })
            || !(volume.reclaim.is(ReclaimPolicy::Retain)
                || volume.status.is(VolumeStatus::Available))
        {
            gaps.push(Gap::Inconsistent(Kind::Pv.format_object(name)));
        }
    }
    gaps
}
