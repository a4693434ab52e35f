//! Finds what the effects depend on and the input does not show.
//!
//! Stopping a pod deletes its PVC, and usually the data too, if the PVC is Terminating and no other
//! pod uses it. That can be ruled out only for PVCs and PVs that are in the input.

use crate::analysis::{Analysis, Fate, PodState};
use tsunagu_convert::{ObjectRef, VolumeRef};
use tsunagu_parser::observed::{ClaimStatus, Kind, Observation, Pod};

/// What has to be looked up before the changes are known to be safe.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unobserved {
    /// Whether any namespace has a Terminating PVC or PV.
    pub all_namespaces: bool,
    /// Whether this namespace has one. The name is empty if the input does not show it.
    pub namespace: Option<String>,
    /// Whether this namespace is itself being deleted.
    pub namespace_status: Option<String>,
    /// Whether a Released PV has the data of a PVC that gets an empty volume.
    pub released: bool,
}

impl Analysis<'_, '_> {
    pub(crate) fn record_unobserved(&mut self) {
        let input = self.input;
        let lists_storage = input.lists(Kind::Pvc) && input.lists(Kind::Pv);
        // Nothing shows whether a pasted list was filtered by name, by label or with `grep`.
        let has_everything =
            input.is_from_api && input.scope.is_none() && input.lists(Kind::Pod) && lists_storage;
        let stopped = || {
            let pods = self.pods.iter().filter(|(_, pod)| pod.fate == Fate::Stops);
            pods.filter(|(pod, _)| !self.is_unscheduled(pod))
        };
        let blind = self
            .unobserved_namespaces
            .first()
            .filter(|_| !lists_storage);
        let has_unobserved = |(_, pod): &(&ObjectRef, &PodState<'_>)| {
            pod.claims.iter().any(|claim| self.may_be_deleted(claim))
        };
        let namespace = (stopped().find(has_unobserved)).map(|(pod, _)| &pod.namespace);
        let mut pods = stopped().filter_map(|(_, pod)| pod.observed);
        let holding_up = pods.find(|pod| self.may_hold_up_namespace(pod));

        let namespace = namespace.or(blind).cloned();
        let namespace_status = holding_up.map(|pod| pod.meta.namespace.clone());
        // A dump with StorageClasses has the cluster's PVs too, unless its command says otherwise.
        let has_volumes =
            input.lists(Kind::Pv) || (input.lists(Kind::StorageClass) && !input.request_known);
        let released = !has_volumes && self.effects.starts_empty();
        let unobserved = &mut self.effects.unobserved;
        unobserved.released = released;
        unobserved.all_namespaces = self.is_node_wide && !has_everything;
        if !unobserved.all_namespaces {
            (unobserved.namespace, unobserved.namespace_status) = (namespace, namespace_status);
        }
    }

    /// Returns whether a PVC loses its last pod, and the input does not show enough to tell whether
    /// its data goes too.
    fn may_be_deleted(&self, object: &ObjectRef) -> bool {
        let state = self.claims.get(object);
        let Some(volume) = state.and_then(|state| state.volume.as_ref()) else {
            return false;
        };
        // A PVC that is Bound but has no capacity is known only from its PV, which does not show
        // whether the PVC is Terminating.
        let is_claim_known = object.find(&self.input.claims).is_some_and(|claim| {
            claim.capacity.is_some()
                || (claim.status.value()).is_some_and(|status| *status != ClaimStatus::Bound)
        });
        let observed = self.input.volumes.get("", &volume.name);
        let is_volume_known =
            observed.is_some_and(|volume| volume.status.is_some()) || self.input.lists(Kind::Pv);
        let stays_in_use = |pod: &&Pod| pod.is_ready() && !self.stops(pod);
        let is_known = is_claim_known && is_volume_known;
        !is_known && !self.holders(object).iter().any(stays_in_use)
    }

    /// Returns whether a pod may be all that keeps a deleted namespace from deleting its PVs. The
    /// namespace controller deletes every pod first, and the PVCs only when the pods are gone.
    fn may_hold_up_namespace(&self, pod: &Pod) -> bool {
        let (input, namespace) = (self.input, &pod.meta.namespace);
        let is_deleted = |pod: &Pod| pod.meta.deletion_requested_at.is_some();
        let node = pod.node_name().and_then(|name| input.nodes.get("", name));
        let is_at_risk = |claim| {
            let volume = self.index.volume_of(claim);
            volume.is_some_and(|it| !self.is_retained(&VolumeRef::from_volume(it)))
        };
        !namespace.is_empty()
            && input.namespaces.get("", namespace).is_none()
            && is_deleted(pod)
            // The failure of its node explains why the pod was deleted.
            && !node.is_some_and(|node| node.is_not_ready())
            && input.pods.in_namespace(namespace).all(is_deleted)
            && input.claims.in_namespace(namespace).any(is_at_risk)
    }
}
