//! Determines what went wrong in a simulation by examining why its stuck pods are blocked.
//!
//! Each result is either a [`Problem`] in a manifest or a [`Gap`], which marks a part of the input
//! that the simulation could not check.

use crate::explain::source_of;
use crate::problem::{
    Contention, Difference, Mismatch, PodRef, Problem, Pvc, Symptom, format_modes,
    format_volume_mode,
};
use crate::run::Run;
use tsunagu_convert::manifests::gap::Gap;
use tsunagu_convert::manifests::release::{ClaimSource, Release};
use tsunagu_convert::manifests::{group, mounts};
use tsunagu_convert::text::describe_blocker;
use tsunagu_i18n::localized;
use tsunagu_model::cluster::{
    Blocker, Claim, ClaimId, ClaimSpec, Pod, PodId, Quantity, Rule, Volume, WorkloadKind,
};
use tsunagu_model::names::Name;
use tsunagu_model::volume::AccessMode;
use tsunagu_parser::unapplied::{Manifest, string_literal};

impl<'m> Run<'m> {
    pub(crate) fn pod_ref(&self, id: PodId) -> Option<PodRef<'m>> {
        let pod = self.world.pod(id)?;
        let node = pod.node_id().and_then(|node| self.world.node(node));
        Some(PodRef {
            name: pod.name.clone(),
            node: node.map(|node| node.spec.name.clone()),
            owner: self.owner(id)?,
        })
    }

    /// Returns the pods that should be Ready but are not, apart from those of failed workloads.
    pub(crate) fn stuck_pods(&self) -> impl Iterator<Item = (PodId, &Pod)> {
        self.world
            .pods()
            .filter(|(id, pod)| pod.is_active() && !pod.ready && !self.has_failed_owner(*id))
    }

    /// Returns the existing PVCs of a pod.
    pub(crate) fn claims_of<'r>(
        &'r self,
        pod: &'r Pod,
    ) -> impl Iterator<Item = (ClaimId, &'r Claim)> {
        pod.spec.claims.iter().filter_map(|name| {
            let id = self.world.claim_named(&pod.spec.namespace, name)?;
            Some((id, self.world.claim(id)?))
        })
    }

    /// Returns the rejected changes or, if there are none, why each stuck pod is stuck.
    pub(crate) fn symptoms(&self, release: &Release<'m>) -> Vec<Symptom<'m>> {
        if self.rejections.is_empty() {
            return self
                .stuck_pods()
                .filter_map(|(id, pod)| self.symptom(id, pod, release))
                .collect();
        }
        let rejections = self.rejections.iter().cloned();
        rejections
            .map(|(manifest, problem)| Symptom::Problem(manifest, problem))
            .collect()
    }

    fn symptom(&self, id: PodId, pod: &Pod, release: &Release<'m>) -> Option<Symptom<'m>> {
        let (owner, blockers) = (self.owner(id)?, self.world.pod_blockers(id));
        let Some(problem) = self.classify(id, pod, &blockers) else {
            return Some(Symptom::Gap(self.non_storage_gap(owner, &blockers)));
        };
        Some(match problem {
            Problem::InUse(Contention { waiter, claim, .. })
                if waiter.node.is_some() && mounts::is_unused(owner, claim.spec.name.as_str()) =>
            {
                Symptom::Gap(unused_claim_gap(owner, claim.spec.name.as_str()))
            }
            Problem::VolumeTaken { ref claim, .. } => {
                let source = source_of(release, claim);
                Symptom::Problem(source.map_or(owner, |source| source.manifest), problem)
            }
            Problem::Unbound {
                ref claim, reason, ..
            } => {
                match source_of(release, claim) {
                    // Report an unbound PVC on the manifest that defines it.
                    Some(source) => match data_source_gap(&source, reason) {
                        Some(gap) => Symptom::Gap(gap),
                        None => Symptom::Problem(source.manifest, problem),
                    },
                    None => Symptom::Problem(owner, problem),
                }
            }
            _ => Symptom::Problem(owner, problem),
        })
    }

    /// Returns the storage problem in a pod's chain of blockers, if there is one.
    fn classify(&self, id: PodId, pod: &Pod, blockers: &[Blocker]) -> Option<Problem<'m>> {
        let find = |rules: &[Rule]| {
            blockers
                .iter()
                .find(|blocker| rules.contains(&blocker.rule))
        };
        let claims = || self.claims_of(pod);
        if find(&[Rule::ClaimMissing]).is_some() {
            let is_missing =
                |name: &&Name| self.world.claim_named(&pod.spec.namespace, name).is_none();
            return Some(Problem::MissingClaim {
                pod: self.pod_ref(id)?,
                claim: pod.spec.claims.iter().find(is_missing)?.clone(),
            });
        }
        // Another pod still needs the volume, so it is not detached or unmounted.
        if let Some(holder) = find(&[Rule::StillDesired]) {
            let is_contended = |claim: &Claim| match holder.refs.volume {
                Some(volume) => claim.volume == Some(volume),
                None => claim
                    .spec
                    .access_modes
                    .contains(AccessMode::ReadWriteOncePod),
            };
            let (_, claim) = claims().find(|(_, claim)| is_contended(claim))?;
            return self.contention(id, holder.refs.pod?, claim);
        }
        if let Some(blocker) = find(&[Rule::ReadWriteOncePodInUse]) {
            let (_, claim) = claims().find(|(_, claim)| claim.volume == blocker.refs.volume)?;
            return self.contention(id, blocker.refs.other_pod?, claim);
        }
        // The last blocker is the root cause.
        if let Some(blocker) = blockers.last()
            && let Some(claim) = blocker.refs.claim
        {
            return self.unbound(claim, blocker);
        }
        if let Some(blocker) = find(&[Rule::AccessModesConflict]) {
            let (claim, _) = claims().find(|(_, claim)| claim.volume == blocker.refs.volume)?;
            return self.unbound(claim, blocker);
        }
        if let Some(blocker) = find(&[Rule::NoVolumeToBind]) {
            let (claim, _) = claims().find(|(_, claim)| !claim.bound)?;
            return self.unbound(claim, blocker);
        }

        let topology_rules = [
            Rule::VolumeNodeAffinityConflict,
            Rule::VolumeZoneConflict,
            Rule::MountNodeAffinityMismatch,
        ];
        if find(&topology_rules).is_some() {
            return self.inaccessible(id, pod, blockers);
        }
        None
    }

    /// Returns the problem of a pod whose volumes are not accessible from any eligible node. If the
    /// pod that it replaces is what rules out the other nodes, this is a rolling update deadlock.
    fn inaccessible(&self, id: PodId, pod: &Pod, blockers: &[Blocker]) -> Option<Problem<'m>> {
        let avoids_other_pod = blockers
            .iter()
            .any(|blocker| matches!(blocker.rule, Rule::PodAntiAffinity | Rule::HostPortConflict));
        let old_pod = self
            .world
            .pods()
            .find(|(_, other)| other.ready && is_older_revision(other, pod));
        let restricted = || {
            self.claims_of(pod)
                .filter(|(_, claim)| !Pvc::new(&self.world, claim).topology.is_empty())
        };
        match (old_pod, restricted().next()) {
            (Some((old, _)), Some((_, claim)))
                if avoids_other_pod && self.uses_rolling_update(pod) =>
            {
                self.contention(id, old, claim)
            }
            _ if avoids_other_pod && !self.fits_without_volumes(pod) => None,
            _ => Some(Problem::Inaccessible {
                pod: self.pod_ref(id)?,
                claims: restricted()
                    .map(|(_, claim)| Pvc::new(&self.world, claim))
                    .collect(),
            }),
        }
    }

    /// Returns whether a pod belongs to a Deployment with the RollingUpdate strategy.
    fn uses_rolling_update(&self, pod: &Pod) -> bool {
        let workload = pod
            .owner
            .and_then(|owner| self.world.workload(owner.workload));
        workload.is_some_and(|workload| {
            matches!(workload.spec.kind, WorkloadKind::RollingUpdate { .. })
        })
    }

    fn contention(&self, waiter: PodId, holder: PodId, claim: &Claim) -> Option<Problem<'m>> {
        let (new, old) = (self.world.pod(waiter)?, self.world.pod(holder)?);
        Some(Problem::InUse(Contention {
            waiter: self.pod_ref(waiter)?,
            holder: self.pod_ref(holder)?,
            claim: Pvc::new(&self.world, claim),
            is_rolling_update: is_older_revision(old, new) && self.uses_rolling_update(new),
        }))
    }

    /// Describes a PVC that stays Pending, with the PV that comes closest to matching it.
    fn unbound(&self, id: ClaimId, blocker: &Blocker) -> Option<Problem<'m>> {
        let claim = self.world.claim(id)?;
        if let Some(volume) = &claim.spec.volume_name
            && let Some(other) = self
                .claim_bound_to(volume)
                .filter(|other| other.volume_name.is_none())
        {
            return Some(Problem::VolumeTaken {
                claim: Pvc::new(&self.world, claim),
                volume: volume.clone(),
                other: format!("{}/{}", other.namespace, other.name),
            });
        }
        let is_candidate = |volume: &&Volume| match &claim.spec.volume_name {
            Some(name) => volume.spec.name == *name,
            // A PV without a class may be meant for a PVC that got the default one.
            None => {
                volume.claim.is_none()
                    && (volume.spec.class == claim.spec.class || volume.spec.class.is_none())
            }
        };
        let candidates = self
            .world
            .volumes()
            .map(|(_, volume)| volume)
            .filter(is_candidate);
        let closest = candidates
            .map(|volume| mismatch(&claim.spec, volume))
            .min_by_key(|mismatch| mismatch.differences.len());
        Some(Problem::Unbound {
            claim: Pvc::new(&self.world, claim),
            reason: blocker.rule,
            cause: describe_blocker(&self.world, blocker),
            closest: closest.filter(|mismatch| !mismatch.differences.is_empty()),
        })
    }

    fn claim_bound_to(&self, volume: &Name) -> Option<&ClaimSpec> {
        let id = self.world.volume_named(volume)?;
        let (_, claim) = self
            .world
            .claims()
            .find(|(_, claim)| claim.volume == Some(id))?;
        Some(&claim.spec)
    }

    /// Describes a pod that is stuck for a reason other than storage.
    fn non_storage_gap(&self, owner: &'m Manifest, blockers: &[Blocker]) -> Gap<'m> {
        let reason = localized!(
            "ストレージ以外の理由で起動しない Pod があるため、その先は確認していません。",
            "A pod does not start for a reason other than storage, so the simulation stops there."
        );
        let reason = blockers.iter().fold(reason, |text, blocker| {
            text.and(&describe_blocker(&self.world, blocker))
        });
        Gap::new(owner, "spec".into(), reason)
    }
}

/// Returns the gap for a pod that waits for a PVC that none of its containers mounts. The simulated
/// pod is stuck, but a real kubelet ignores unused volumes and would start it.
fn unused_claim_gap<'m>(workload: &'m Manifest, claim: &str) -> Gap<'m> {
    let reason = localized!(
        "どのコンテナも PVC {claim} をマウントしないため、Pod はアタッチを待たずに起動します。その先は確認していません。",
        "No container mounts PVC {claim}, so the pod starts without waiting for it to be attached. The simulation stops there."
    );
    let field = group::claim_name_field(workload, claim).unwrap_or_default();
    Gap::new(workload, field, reason)
}

/// Returns a gap if the model rejects a ReadOnlyMany PVC only because it ignores the data source.
fn data_source_gap<'m>(source: &ClaimSource<'m>, reason: Rule) -> Option<Gap<'m>> {
    if reason != Rule::ReadOnlyWithoutSource {
        return None;
    }
    let fields = ["dataSource", "dataSourceRef"].map(|key| source.spec.join(key));
    let field = fields
        .into_iter()
        .find(|field| source.manifest.has(field))?;
    let reason = localized!(
        "ReadOnlyMany のコピーを作成できるかどうかは、ドライバーによって異なります。",
        "Whether a ReadOnlyMany copy can be provisioned depends on the driver."
    );
    Some(Gap::new(source.manifest, field, reason))
}

/// Returns whether `old` is from an earlier revision of the workload of `new`.
fn is_older_revision(old: &Pod, new: &Pod) -> bool {
    old.owner
        .zip(new.owner)
        .is_some_and(|(old, new)| old.workload == new.workload && old.revision < new.revision)
}

/// Lists the fields in which a PV does not satisfy a PVC.
fn mismatch(claim: &ClaimSpec, volume: &Volume) -> Mismatch {
    let volume = &volume.spec;
    let class = |class: &Option<Name>| string_literal(class.as_ref().map_or("", Name::as_str));
    let mut differences = Vec::new();
    let mut add = |claim_field, volume_field, [requested, offered]: [String; 2]| {
        differences.push(Difference {
            claim_field,
            volume_field,
            requested,
            offered,
        });
    };
    if volume.size < claim.size {
        add(
            "resources.requests.storage",
            "capacity.storage",
            [&claim.size, &volume.size].map(Quantity::to_string),
        );
    }
    if volume.class != claim.class {
        add(
            "storageClassName",
            "storageClassName",
            [&claim.class, &volume.class].map(class),
        );
    }
    if volume.block != claim.block {
        add(
            "volumeMode",
            "volumeMode",
            [claim.block, volume.block].map(format_volume_mode),
        );
    }
    if !volume.access_modes.satisfies(claim.access_modes) {
        add(
            "accessModes",
            "accessModes",
            [claim.access_modes, volume.access_modes].map(format_modes),
        );
    }
    Mismatch {
        volume: volume.name.clone(),
        differences,
    }
}
