//! Decides which PVCs go away, what happens to their PVs, and which PV each gets afterwards.
//!
//! Source: Kubernetes v1.36, `pkg/controller/volume/pvcprotection`, `persistentvolume` and
//! `pkg/controller/statefulset/stateful_pod_control.go`.

use crate::analysis::{Analysis, Fate};
use crate::{Binding, Destination, Loss, LossCause, LossKind};
use tsunagu_convert::{ObjectRef, VolumeRef, affinity, mismatches, name_ordinal};
use tsunagu_model::cluster::Rule;
use tsunagu_model::volume::ReclaimPolicy;
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Kind, Observation, Pod, PodStatus, Volume, Workload, non_empty, text,
};
use tsunagu_parser::unnamed::{Unnamed, is_unnamed};

#[derive(Clone)]
pub(crate) struct ClaimState<'s> {
    observed: Option<&'s Claim>,
    /// The PV that it is bound to. Its name is [`Unnamed`] if the input does not show it.
    pub(crate) volume: Option<VolumeRef>,
    /// Whether it is known not to exist.
    is_absent: bool,
    /// Why it is deleted, or may be.
    deletion: Option<LossCause>,
    is_ephemeral: bool,
    /// Whether it goes away even if no pod is known to hold it.
    is_unprotected: bool,
    creation: Option<Creation>,
}

/// How a change creates a PVC.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Creation {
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
        let mut earlier = self.index.unbound_volumes(&claim.namespace, &claim.name);
        let is_absent = status.is_none()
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
    fn template_of(&self, claim: &ObjectRef) -> Option<(ObjectRef, &'s Claim)> {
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
    fn is_of_replica(&self, set: &ObjectRef, claim: &ObjectRef) -> bool {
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
        let previous = (self.reserved).insert(volume.claim.clone(), volume.name.clone());
        self.candidates.extend(previous);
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
                has_other_volume: cause == LossCause::Unmounted
                    || claim.is_some_and(|it| it.creation == Some(Creation::MatchingVolume))
                    || (self.reserved.get(&volume.claim)).is_some_and(|it| *it != volume.name),
                same_disk_as: None,
                is_policy_assumed: observed.is_none_or(|volume| volume.reclaim.is_none()),
            });
        }
    }

    /// Records what happens to each involved PVC and its PVs.
    pub(crate) fn record_storage(&mut self) {
        for (claim, state) in self.claims.clone() {
            let is_removed = self.is_removed(&claim, &state);
            let is_free = is_removed || state.volume.is_none();
            let binding = (is_free && !state.is_ephemeral)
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
            let earlier = Vec::from_iter(self.index.unbound_volumes(&claim.namespace, &claim.name));
            let gets_other =
                state.volume.is_none() && after.is_some_and(|it| *it != Destination::Missing);
            for volume in earlier {
                let reference = VolumeRef::from_volume(volume);
                if volume.is_released() {
                    self.record_deletion(&reference, LossKind::Deleted, LossCause::Released);
                }
                let is_chosen = after == Some(&Destination::Volume(reference.name.clone()));
                let is_candidate =
                    self.candidates.contains(&reference.name) && after != Some(&Destination::Empty);
                if gets_other && !is_chosen && !is_candidate {
                    self.record(&reference, LossKind::Stranded, LossCause::Released);
                }
            }
            self.effects.bindings.extend(binding);
        }
        self.record_unmounted_volumes();
        self.record_losses_of_shared_disks();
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
                    Some(Destination::Empty) => true,
                    _ => state.is_ephemeral && self.is_retained(volume),
                };
                if is_replaced {
                    self.record(volume, LossKind::Stranded, cause);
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

    /// Returns what becomes of a PVC that is gone or unbound, or `None` if nothing needs it.
    fn binding(
        &self,
        claim: &ObjectRef,
        state: &ClaimState<'s>,
        is_removed: bool,
    ) -> Option<Binding<'s>> {
        if self.deleted_namespaces.contains(&claim.namespace) {
            return None;
        }
        let template = self.template_of(claim);
        let template = template.filter(|(set, _)| !self.is_surplus(set, &claim.name));
        let replica = template.as_ref().map(|(_, template)| {
            let name = &claim.name[template.meta.name.len() + 1..];
            ObjectRef::new(Kind::Pod, &claim.namespace, name)
        });
        let exists = !is_removed && !state.is_absent;
        let mut sets = self.workloads.keys();
        let unseen_set =
            sets.find(|it| self.is_of_replica(it, claim) && !self.is_surplus(it, &claim.name));
        let user = (replica.or_else(|| self.remaining_user(claim)))
            .or_else(|| unseen_set.cloned())
            .or_else(|| self.template_user(claim).filter(|_| !exists))
            .or_else(|| (exists || state.creation.is_some()).then(|| claim.clone()))?;
        let is_template_assumed = !exists
            && state.creation.is_none()
            && template.is_none()
            && (unseen_set.is_some() || self.may_have_template(claim, &user));
        let is_created = state.creation.is_some() || template.is_some() || is_template_assumed;

        let is_from_template = (!exists || state.observed.is_none()) && state.creation.is_none();
        let spec = (template.map(|(_, template)| template))
            .filter(|_| is_from_template)
            .or(state.observed);
        let mut earlier = self.index.unbound_volumes(&claim.namespace, &claim.name);
        let reserved = (self.reserved.get(claim))
            .or_else(|| Some(&earlier.find(|it| !it.is_released())?.meta.name));
        let can_bind = |name: &&String| {
            self.input.volumes.get("", name).is_none_or(|volume| {
                let fits = state.creation == Some(Creation::MatchingVolume)
                    || spec.is_none_or(|it| fits_reserved(it, volume));
                fits && !volume.is_terminating()
            })
        };
        let requested =
            (state.observed.and_then(|claim| non_empty(&claim.volume))).filter(|_| exists);
        let after = match requested.or(reserved.filter(can_bind).map(String::as_str)) {
            _ if !exists && !is_created => Destination::Missing,
            _ if exists && state.observed.is_some_and(|it| self.awaits_new_volume(it)) => {
                Destination::Empty
            }
            Some(name) => Destination::Volume(name.into()),
            None => Destination::Empty,
        };
        let has_source = state.creation == Some(Creation::MatchingVolume)
            || spec.is_some_and(|it| it.has_data_source);
        let is_unbound = state.volume.is_none();
        let gets_existing = matches!(after, Destination::Volume(_))
            || (is_unbound && spec.is_some_and(|it| self.takes_static_volume(it)));
        let is_empty = !gets_existing && !has_source;
        let is_provisioned = is_empty && is_unbound && after == Destination::Empty;
        let unmatched =
            (state.observed).filter(|it| is_provisioned && self.index.volume_of(it).is_none());
        let mut predecessors = Vec::new();
        if is_provisioned {
            predecessors.extend(self.index.unbound_volumes(&claim.namespace, &claim.name));
            predecessors.extend(self.index.predecessors(claim));
        }
        Some(Binding {
            claim: claim.clone(),
            unused_volumes: unmatched.map_or(Vec::new(), |it| self.index.closest_matches(it)),
            user,
            before: state.volume.clone(),
            after,
            is_template_assumed,
            is_empty,
            predecessors,
        })
    }

    /// Returns whether an unbound PVC binds to a PV that matches it. Left to itself it does, unless
    /// it names another PV or has already been passed to a provisioner. A provisioner also steps in
    /// if other PVCs take the matching PVs, or if the pod cannot run where those are.
    fn takes_static_volume(&self, claim: &Claim) -> bool {
        let matches = self.index.exact_matches(claim);
        let is_certain = || {
            let unbound = self.claims.values().filter(|it| it.volume.is_none());
            let unrestricted = matches.iter().filter(|it| affinity(it).is_none());
            !self.index.may_provision(claim) || unrestricted.count() >= unbound.count()
        };
        // Without the request, the input does not show the spec that the PVs have to match.
        claim.request.is_some()
            && !self.effects.creates_volume
            && non_empty(&claim.volume).is_none()
            && claim.provisioner.is_none()
            && !matches.is_empty()
            && is_certain()
    }

    /// Returns whether a Pending PVC names a PV that does not exist, so that it can bind only to a
    /// new one.
    fn awaits_new_volume(&self, claim: &Claim) -> bool {
        let is_missing = |name| self.input.would_list(Kind::Pv, name);
        claim.status.is(ClaimStatus::Pending)
            && self.index.volume_of(claim).is_none()
            && non_empty(&claim.volume).is_some_and(is_missing)
    }

    /// Returns a pod that uses a PVC and stays, or is replaced.
    fn remaining_user(&self, claim: &ObjectRef) -> Option<ObjectRef> {
        let users = self.index.users_of(claim).into_iter();
        let mut users = users.map(|pod| (ObjectRef::from_object(pod), pod));
        let remains = |(object, pod): &(ObjectRef, &Pod)| {
            let stops = &self.effects.stops;
            let stop = stops
                .binary_search_by(|it| it.pod.cmp(object))
                .ok()
                .map(|it| &stops[it]);
            (stop.and_then(|stop| stop.is_replaced)).unwrap_or(!pod.is_finished())
        };
        users.find(remains).map(|(object, _)| object)
    }

    /// Returns a workload whose pod template mounts a PVC, whether or not it has a pod now.
    fn template_user(&self, claim: &ObjectRef) -> Option<ObjectRef> {
        let cron_jobs = self.input.cron_jobs.iter().map(|it| (Kind::CronJob, it));
        // The template of an owned ReplicaSet or Job is that of its owner, or an outdated one. A
        // Job that has pods has run, or is represented by them.
        let is_current = |kind, workload: &Workload| match kind {
            Kind::ReplicaSet => workload.owner.is_none(),
            Kind::Job => {
                let owner = Some((kind, workload.meta.name.as_str()));
                let users = self.index.users_of(claim);
                workload.owner.is_none() && users.iter().all(|pod| pod.controller() != owner)
            }
            _ => true,
        };
        (self.input.all_workloads().chain(cron_jobs))
            .filter(|(_, it)| it.meta.may_be_in(&claim.namespace))
            .filter(|(kind, it)| it.template.mounts(&claim.name) && is_current(*kind, it))
            .map(|(kind, it)| ObjectRef::new(kind, &it.meta.namespace, &it.meta.name))
            .find(|it| !self.workloads.get(it).is_some_and(|state| state.is_deleted))
    }

    /// Returns whether a PVC is named after a pod that may belong to a StatefulSet whose manifest
    /// is not in the input.
    fn may_have_template(&self, claim: &ObjectRef, user: &ObjectRef) -> bool {
        let pod = user.find(&self.input.pods);
        let may_be_stateful = |pod: &Pod| match pod.controller() {
            Some((kind, _)) => kind == Kind::StatefulSet && self.input.controller_of(pod).is_none(),
            None => pod.owner.is_none(),
        };
        claim.name.ends_with(&format!("-{}", user.name)) && pod.is_some_and(may_be_stateful)
    }

    /// Records the PVs that a replaced pod mounts, but its current template no longer does.
    fn record_unmounted_volumes(&mut self) {
        let replaced = (self.effects.stops.iter()).filter(|stop| stop.is_replaced == Some(true));
        let mut unmounted = Vec::new();
        for old in replaced.filter_map(|stop| stop.observed) {
            if (self.input.controller_of(old)).is_some_and(|owner| !owner.is_source_of(old)) {
                let new = self.index.replacement(old);
                let names = old.claim_names().filter(|name| !new.mounts(name));
                let claims = names.map(|name| ObjectRef::new(Kind::Pvc, &old.meta.namespace, name));
                let states = claims.filter_map(|claim| self.claims.get(&claim));
                let persistent = states.filter(|state| !state.is_ephemeral);
                unmounted.extend(persistent.filter_map(|state| state.volume.clone()));
            }
        }
        for volume in unmounted {
            self.record(&volume, LossKind::Stranded, LossCause::Unmounted);
        }
    }
}

/// Returns whether a PVC binds to a PV that is reserved for it, as far as the input shows. The
/// StorageClass and the selector are not compared in that case (`FindMatchingVolume`).
fn fits_reserved(claim: &Claim, volume: &Volume) -> bool {
    let is_skipped =
        |rule: &Rule| matches!(rule, Rule::StorageClassMismatch | Rule::LabelsMismatch);
    mismatches(claim, volume).iter().all(is_skipped)
}
