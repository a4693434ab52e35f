//! Decides which PV a PVC gets that is unbound or created again, and which pod needs it.
//!
//! Source: Kubernetes v1.36, `pkg/controller/volume/persistentvolume`.

use crate::analysis::Analysis;
use crate::storage::{ClaimState, Creation};
use crate::{Binding, Destination};
use tsunagu_convert::{ObjectRef, affinity, reserved_mismatches};
use tsunagu_parser::observed::{Claim, Kind, Pod, Workload, non_empty};

impl<'s> Analysis<'_, 's> {
    /// Returns what becomes of a PVC that is gone or unbound, or `None` if nothing needs it.
    pub(crate) fn binding(
        &self,
        claim: &ObjectRef,
        state: &ClaimState<'s>,
        is_removed: bool,
    ) -> Option<Binding> {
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
        let is_fitted = (template.as_ref()).is_some_and(|(set, _)| {
            is_from_template && self.workloads.get(set).is_some_and(|it| it.fits_templates)
        });
        let spec = (template.map(|(_, template)| template))
            .filter(|_| is_from_template)
            .or(state.observed);
        let mut earlier = self.index.volumes_naming(claim);
        let reserved = (self.reserved.get(claim))
            .or_else(|| Some(&earlier.find(|it| !it.is_released())?.meta.name));
        let can_bind = |name: &&String| {
            self.input.volumes.get("", name).is_none_or(|volume| {
                let fits = is_fitted
                    || state.creation == Some(Creation::MatchingVolume)
                    || spec.is_none_or(|it| reserved_mismatches(it, volume).is_empty());
                fits && !volume.is_terminating()
            })
        };
        let requested =
            (state.observed.and_then(|claim| non_empty(&claim.volume))).filter(|_| exists);
        let has_source = state.creation == Some(Creation::MatchingVolume)
            || spec.is_some_and(|it| it.has_data_source);
        let takes_static_volume =
            || state.volume.is_none() && spec.is_some_and(|it| self.takes_static_volume(it));
        let awaits_new_volume =
            exists && state.observed.is_some_and(|it| self.awaits_new_volume(it));
        let after = match requested.or(reserved.filter(can_bind).map(String::as_str)) {
            _ if !exists && !is_created => Destination::Missing,
            Some(name) if !awaits_new_volume => Destination::Volume(name.into()),
            _ if has_source || takes_static_volume() => Destination::Existing,
            _ => Destination::Empty,
        };
        Some(Binding {
            claim: claim.clone(),
            user,
            before: state.volume.clone(),
            after,
            is_template_assumed,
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
        claim.is_pending()
            && self.index.volume_of(claim).is_none()
            && non_empty(&claim.volume).is_some_and(is_missing)
    }

    /// Returns a pod that is going to use a bound PVC, or the workload that creates that pod.
    pub(crate) fn next_user(&self, claim: &ObjectRef) -> Option<ObjectRef> {
        let started = self.workloads.iter().filter(|(_, state)| state.adds_pods);
        let mounts = |it: &&ObjectRef| {
            it.namespace == claim.namespace
                && self
                    .manifest(it)
                    .is_some_and(|it| it.template.mounts(&claim.name))
        };
        let set = self.template_of(claim).map(|(set, _)| set);
        (self.remaining_user(claim))
            .or(set.filter(|set| !self.is_surplus(set, &claim.name)))
            .or_else(|| started.map(|(it, _)| it).find(mounts).cloned())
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
}
