//! Decides which PVCs go away, and what happens to their PVs.
//!
//! Source: Kubernetes v1.36, `pkg/controller/volume/pvcprotection`, `persistentvolume` and
//! `pkg/controller/statefulset/stateful_pod_control.go`.

use crate::analysis::{Analysis, Fate};
use crate::{Destination, Loss, LossCause, LossKind};
use tsunagu_convert::{ObjectRef, VolumeRef, name_ordinal};
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Kind, Observation, Pod, PodStatus, Volume, text,
};
use tsunagu_parser::unnamed::{Unnamed, is_unnamed};

#[derive(Clone)]
pub(crate) struct ClaimState<'s> {
    pub(crate) observed: Option<&'s Claim>,
    /// The PV that it is bound to. Its name is [`Unnamed`] if the input does not show it.
    pub(crate) volume: Option<VolumeRef>,
    /// Whether it is known not to exist.
    pub(crate) is_absent: bool,
    /// Why it is deleted, or may be.
    deletion: Option<LossCause>,
    is_ephemeral: bool,
    /// Whether it goes away even if no pod is known to hold it.
    is_unprotected: bool,
    pub(crate) creation: Option<Creation>,
}

/// How a change creates a PVC.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Creation {
    WithOwnSpec,
    MatchingVolume,
}

impl ClaimState<'_> {
    pub(crate) fn recreate(&mut self, matches_volume: bool) {
        self.creation = Some(match matches_volume {
            true => Creation::MatchingVolume,
            false => Creation::WithOwnSpec,
        });
    }

    pub(crate) fn finish_deletion(&mut self) {
        self.deletion.get_or_insert(LossCause::Terminating);
        self.is_unprotected = true;
    }
}

/// Identifies a PV, also if only its PVC has a name.
fn key(volume: &VolumeRef) -> String {
    match is_unnamed(&volume.name) {
        true => format!("/{}", volume.claim.name),
        false => volume.name.clone(),
    }
}

impl<'s> Analysis<'_, 's> {
    pub(crate) fn involve_claim(&mut self, claim: &ObjectRef) -> &mut ClaimState<'s> {
        let observed = claim.find(&self.input.claims);
        let claim = observed.map_or_else(|| claim.clone(), ObjectRef::from_object);
        if !self.claims.contains_key(&claim) {
            let state = self.initial_state(&claim, observed);
            self.claims.insert(claim.clone(), state);
            if let Some((set, _)) = self.template_of(&claim) {
                self.involve_workload(&set);
            }
        }
        self.claims.get_mut(&claim).expect("the PVC was just added")
    }

    fn initial_state(&self, claim: &ObjectRef, observed: Option<&'s Claim>) -> ClaimState<'s> {
        let status = observed.and_then(|claim| claim.status.value());
        let mut earlier = self.index.volumes_naming(claim);
        let is_absent = status.is_none()
            && !self.pending.contains(claim)
            && (earlier.next().is_some() || self.input.lacks_claim(&claim.namespace, &claim.name));
        let name = observed.and_then(|claim| text(&claim.volume));
        let is_unbound = is_absent
            || name == Some("")
            || (status.is_none() && self.pending.contains(claim))
            || matches!(status, Some(ClaimStatus::Pending | ClaimStatus::Lost));
        let volume = VolumeRef {
            name: name.unwrap_or(Unnamed::Volume.name()).into(),
            claim: claim.clone(),
        };
        ClaimState {
            observed,
            volume: (!is_unbound).then_some(volume),
            is_absent,
            deletion: match observed {
                Some(claim) if claim.is_terminating() => Some(LossCause::Terminating),
                Some(claim) if self.has_deleted_owner(claim) => Some(LossCause::Owner),
                _ => None,
            },
            is_ephemeral: false,
            is_unprotected: false,
            creation: None,
        }
    }

    /// Returns whether a Terminating pod owns a PVC that is not one of its ephemeral volumes, as
    /// after a scale-down. The pod may have terminated, so that it is no longer a replica.
    fn has_deleted_owner(&self, claim: &Claim) -> bool {
        let owner = claim.owner.value().filter(|owner| owner.kind == Kind::Pod);
        let pod = owner.and_then(|it| self.input.pods.get(&claim.meta.namespace, &it.name));
        pod.is_some_and(|pod| {
            pod.meta.deletion_requested_at.is_some() && !pod.ephemeral.contains(&claim.meta.name)
        })
    }

    /// Returns the StatefulSet that creates a PVC, and the template that it uses.
    pub(crate) fn template_of(&self, claim: &ObjectRef) -> Option<(ObjectRef, &'s Claim)> {
        let (prefix, _) = claim.name.rsplit_once('-')?;
        name_ordinal(&claim.name)?;
        prefix.match_indices('-').find_map(|(end, _)| {
            let set = ObjectRef::new(Kind::StatefulSet, &claim.namespace, &prefix[end + 1..]);
            let mut templates = self.manifest(&set)?.claim_templates.iter();
            Some((set, templates.find(|it| it.meta.name == prefix[..end])?))
        })
    }

    pub(crate) fn involve_volume(&mut self, name: &str) {
        let Some(volume) = self.input.volumes.get("", name) else {
            return;
        };
        match VolumeRef::from_volume(volume) {
            reference
                if volume.is_released() || (volume.is_terminating() && !volume.is_bound()) =>
            {
                self.record_deletion(&reference, LossKind::Deleted, LossCause::Released);
            }
            reference if volume.claim_ref().is_some() => drop(self.involve_claim(&reference.claim)),
            _ => {}
        }
    }

    pub(crate) fn delete_claim(&mut self, claim: &ObjectRef, cause: LossCause) {
        let state = self.involve_claim(claim);
        state.deletion = Some(cause);
        state.is_unprotected |= cause != LossCause::Job;
    }

    /// Deletes the PVCs that the garbage collector removes with a pod. Only its manifest shows the
    /// owner of a PVC, so any other PVC of a bare pod or a Job's pod may be one of them.
    pub(crate) fn delete_owned_claims(&mut self, pod: &ObjectRef, fate: Fate) {
        let Some(pod) = pod.find(&self.input.pods) else {
            return;
        };
        let owned = self.index.claims_deleted_with(pod).iter();
        let owned = owned.filter(|it| !it.is_owned_by_job()).map(|it| it.name());
        let owned = Vec::from_iter(owned);
        let may_own = pod.owner.value().is_some() && {
            pod.controller().is_none_or(|(kind, _)| kind == Kind::Job)
        };
        for name in pod.claim_names().chain(owned.iter().copied()) {
            let state = self.involve_claim(&ObjectRef::new(Kind::Pvc, &pod.meta.namespace, name));
            let has_manifest = state.observed.is_some_and(|it| it.meta.has_manifest);
            let is_listed = pod.ephemeral.iter().any(|own| own == name);
            if owned.contains(&name) || (is_listed && !has_manifest) {
                state.is_ephemeral |= is_listed;
                state.is_unprotected |= fate == Fate::Stops;
                if !is_listed || fate > Fate::Related {
                    state.deletion = Some(LossCause::Owner);
                }
            } else if may_own && !has_manifest && fate == Fate::Stops && pod.node_name().is_some() {
                state.deletion.get_or_insert(LossCause::PossibleOwner);
            }
        }
    }

    /// Deletes the PVCs of the replicas that a StatefulSet no longer has.
    pub(crate) fn delete_surplus_claims(&mut self, set: &ObjectRef, cause: LossCause) {
        let claims = self.claims.keys().filter(|it| self.is_of_replica(set, it));
        let claims = claims.filter(|claim| self.is_surplus(set, &claim.name));
        for claim in Vec::from_iter(claims.cloned()) {
            let state = self.involve_claim(&claim);
            state.deletion.get_or_insert(cause);
            state.is_unprotected = true;
        }
    }

    /// Lets the Terminating PVCs of the replicas go that a StatefulSet no longer has, if the input
    /// does not show their pods.
    pub(crate) fn release_surplus_claims(&mut self, set: &ObjectRef) {
        for claim in &self.index.terminating_claims {
            let claim = ObjectRef::from_object(*claim);
            if self.is_of_replica(set, &claim) && self.is_surplus(set, &claim.name) {
                self.involve_claim(&claim).is_unprotected = true;
            }
        }
    }

    /// Returns whether a PVC belongs to a replica of a StatefulSet. Without the manifest of that,
    /// its name decides.
    pub(crate) fn is_of_replica(&self, set: &ObjectRef, claim: &ObjectRef) -> bool {
        if let Some((owner, _)) = self.template_of(claim) {
            return owner == *set;
        }
        let prefix = claim.name.rsplit_once('-').map_or("", |(prefix, _)| prefix);
        set.kind == Kind::StatefulSet
            && self.manifest(set).is_none()
            && (claim.namespace.is_empty()
                || set.namespace.is_empty()
                || claim.namespace == set.namespace)
            && prefix.ends_with(&format!("-{}", set.name))
    }

    /// A bound PV stays until its PVC is gone, so only the deletion of another one loses data.
    pub(crate) fn delete_volume(&mut self, name: &str) {
        let volume = self.input.volumes.get("", name);
        if let Some(volume) = volume.filter(|volume| !volume.is_bound()) {
            let volume = VolumeRef::from_volume(volume);
            self.record_deletion(&volume, LossKind::Deleted, LossCause::Change);
        }
    }

    pub(crate) fn recreate_volume(&mut self, volume: &VolumeRef) {
        self.record_deletion(volume, LossKind::Deleted, LossCause::Change);
    }

    /// Has no effect once the PVC is gone, as the PV may be deleted at once.
    pub(crate) fn retain(&mut self, volume: &VolumeRef) {
        let state = self.claims.get(&volume.claim);
        let is_bound =
            |state: &&ClaimState<'_>| state.volume.as_ref().map(key) == Some(key(volume));
        if !(state.filter(is_bound)).is_some_and(|state| self.is_removed(&volume.claim, state)) {
            self.retained.insert(key(volume));
        }
    }

    pub(crate) fn reserve(&mut self, volume: &VolumeRef) {
        (self.reserved).insert(volume.claim.clone(), volume.name.clone());
    }

    /// Involves the Terminating PVCs whose last user may be among the pods that stop.
    pub(crate) fn involve_possibly_held_claims(&mut self) {
        for claim in &self.index.terminating_claims {
            let object = ObjectRef::from_object(*claim);
            let holders = self.holders(&object);
            let is_listed = || {
                let mut pods = self.input.pods.in_namespace(&claim.meta.namespace);
                self.input.lists(Kind::Pod) && pods.any(|pod| pod.claims.is_some())
            };
            let may_be_held = if holders.is_empty() {
                let mut blind = self.unobserved_namespaces.iter();
                blind.any(|it| claim.meta.may_be_in(it)) || (self.is_node_wide && !is_listed())
            } else {
                self.is_node_wide && holders.iter().any(|pod| pod.node.is_none())
            };
            if may_be_held {
                self.involve_claim(&object);
            }
        }
    }

    /// Returns the pods that keep a PVC from being removed: those that are scheduled, even if they
    /// have terminated.
    pub(crate) fn holders(&self, claim: &ObjectRef) -> Vec<&'s Pod> {
        let is_scheduled = |pod: &&Pod| match text(&pod.node) {
            Some(node) => !node.is_empty(),
            None => !pod.status.is(PodStatus::Pending),
        };
        let users = self.index.users_of(claim).into_iter();
        users.filter(is_scheduled).collect()
    }

    pub(crate) fn stops(&self, pod: &Pod) -> bool {
        let state = self.pods.get(&ObjectRef::from_object(pod));
        state.is_some_and(|state| state.fate == Fate::Stops)
    }

    fn is_removed(&self, claim: &ObjectRef, state: &ClaimState<'_>) -> bool {
        let is_deleted = (state.deletion)
            .is_some_and(|cause| !matches!(cause, LossCause::Job | LossCause::PossibleOwner));
        is_deleted && {
            let holders = self.holders(claim);
            (state.is_unprotected || !holders.is_empty())
                && holders.iter().all(|pod| self.stops(pod))
        }
    }

    pub(crate) fn is_retained(&self, volume: &VolumeRef) -> bool {
        let observed = self.input.volumes.get("", &volume.name);
        self.retained.contains(&key(volume))
            || observed.is_some_and(|it| it.reclaim.is(ReclaimPolicy::Retain))
    }

    fn record_deletion(&mut self, volume: &VolumeRef, kind: LossKind, cause: LossCause) {
        if !self.is_retained(volume) {
            self.record(volume, kind, cause);
        }
    }

    fn record(&mut self, volume: &VolumeRef, kind: LossKind, cause: LossCause) {
        let observed = self.input.volumes.get("", &volume.name);
        let claim = self.claims.get(&volume.claim);
        if self.recorded.insert((key(volume), kind.is_deletion())) {
            self.effects.losses.push(Loss {
                kind,
                cause,
                volume: volume.clone(),
                is_ephemeral: claim.is_some_and(|claim| claim.is_ephemeral),
                has_other_volume: false,
                same_disk_as: None,
                is_policy_assumed: observed.is_none_or(|volume| volume.reclaim.is_none()),
            });
        }
    }

    /// Records what happens to each involved PVC and its PVs.
    pub(crate) fn record_storage(&mut self) {
        let mut awaits_ephemeral = false;
        for (claim, state) in self.claims.clone() {
            let is_removed = self.is_removed(&claim, &state);
            let is_free = is_removed || state.volume.is_none();
            let mut users = self.index.consumers(&claim.namespace, &claim.name);
            let is_persistent =
                !state.is_ephemeral && !users.any(|pod| pod.ephemeral.contains(&claim.name));
            awaits_ephemeral |= !is_persistent && state.volume.is_none();
            let binding = (is_free && is_persistent)
                .then(|| self.binding(&claim, &state, is_removed))
                .flatten();
            let after = binding.as_ref().map(|binding| &binding.after);
            if let Some(volume) = &state.volume {
                self.record_own_volume(volume, &state, is_removed, after);
                if !is_removed {
                    self.record_shared_disk(volume, self.index.aliases(&volume.name));
                }
            }
            if let Some(Destination::Volume(name)) = after {
                let volume = VolumeRef::new(name, &claim.namespace, &claim.name);
                self.record_shared_disk(&volume, self.index.volumes_sharing_disk(name));
            }
            // The PV of a Lost PVC is about to be released if it is still Bound to its name.
            if let Some(lost) = state.observed.filter(|it| it.status.is(ClaimStatus::Lost))
                && let Some(volume) = self.index.lasting_volume_of(lost)
                && volume.is_bound()
                && volume.refers_to(lost)
            {
                let volume = VolumeRef::from_volume(volume);
                self.record_deletion(&volume, LossKind::Deleted, LossCause::Released);
            }
            for volume in self
                .index
                .volumes_naming(&claim)
                .filter(|it| it.is_released())
            {
                let volume = VolumeRef::from_volume(volume);
                self.record_deletion(&volume, LossKind::Deleted, LossCause::Released);
            }
            if is_persistent && (binding.is_some() || !is_free) {
                self.compare_volume(&claim, state.volume.as_ref(), binding.as_ref());
            }
            self.effects.bindings.extend(binding);
        }
        self.record_losses_of_shared_disks();
        // The new volume is then an ephemeral one, which is meant to be empty.
        self.effects.creates_volume &= !awaits_ephemeral;
    }

    /// Extends each deletion to the PVs of the same disk that are not deleted themselves.
    fn record_losses_of_shared_disks(&mut self) {
        let deletions = self
            .effects
            .losses
            .iter()
            .filter(|it| it.kind.is_deletion());
        for loss in Vec::from_iter(deletions.cloned()) {
            for other in self.index.volumes_sharing_disk(&loss.volume.name) {
                let volume = VolumeRef::from_volume(other);
                self.effects.released.retain(|it| it.name != volume.name);
                if self.recorded.insert((key(&volume), true)) {
                    self.effects.losses.push(Loss {
                        volume,
                        same_disk_as: Some(loss.volume.name.clone()),
                        ..loss.clone()
                    });
                }
            }
        }
    }

    /// Records the first Bound PV among `others`, which have the disk of `volume`.
    fn record_shared_disk(
        &mut self,
        volume: &VolumeRef,
        mut others: impl Iterator<Item = &'s Volume>,
    ) {
        let pairs = &mut self.effects.shared_disks;
        let is_new = pairs.iter().all(|(_, alias)| alias.name != volume.name);
        let alias = others.find(|alias| alias.is_bound());
        let alias = alias.filter(|_| is_new).map(VolumeRef::from_volume);
        pairs.extend(alias.map(|alias| (volume.clone(), alias)));
    }

    fn record_own_volume(
        &mut self,
        volume: &VolumeRef,
        state: &ClaimState<'s>,
        is_removed: bool,
        after: Option<&Destination>,
    ) {
        let is_kept = self.reserved.get(&volume.claim) == Some(&volume.name);
        let observed = self.input.volumes.get("", &volume.name);
        let terminating = observed.filter(|volume| volume.is_terminating());
        match state.deletion {
            // The PV object goes with its PVC, even if the storage is retained.
            Some(cause) if is_removed && terminating.is_some() => {
                self.record_deletion(volume, LossKind::Deleted, cause);
                self.record(volume, LossKind::Stranded, LossCause::TerminatingVolume);
            }
            Some(cause) if is_removed => {
                self.record_deletion(volume, LossKind::Deleted, cause);
                let is_replaced = match after {
                    Some(Destination::Volume(name)) => *name != volume.name,
                    Some(Destination::Empty | Destination::Existing) => true,
                    _ => state.is_ephemeral && self.is_retained(volume),
                };
                if is_replaced {
                    self.record(volume, LossKind::Stranded, cause);
                    if let Some(loss) = self
                        .effects
                        .losses
                        .iter_mut()
                        .rfind(|it| it.volume == *volume)
                    {
                        loss.has_other_volume = after.is_some_and(|it| *it != Destination::Empty);
                    }
                }
                if self.is_retained(volume) && !is_kept && !state.is_ephemeral {
                    self.effects.released.push(volume.clone());
                }
            }
            Some(cause) => {
                self.record_deletion(volume, LossKind::PendingDeletion, cause);
                if cause == LossCause::Terminating && !state.is_ephemeral {
                    self.effects.terminating.push(volume.claim.clone());
                }
            }
            None => {}
        }
        if let Some(observed) = terminating {
            self.record_deletion(
                volume,
                LossKind::PendingDeletion,
                LossCause::TerminatingVolume,
            );
            let holders = self.holders(&volume.claim);
            if !is_removed && holders.iter().any(|pod| pod.is_ready() && self.stops(pod)) {
                self.effects.detached.push(observed);
            }
        }
    }
}
