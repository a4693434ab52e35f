//! Volume expansion. When a PVC requests more storage, the external-resizer expands the backing
//! volume and the kubelet expands its filesystem.
//!
//! Source: Kubernetes v1.36 `pkg/apis/core/validation`,
//! `plugin/pkg/admission/storage/persistentvolume/resize`, `pkg/controller/volume/expand` and
//! `pkg/volume/util/operationexecutor`; external-resizer `pkg/controller`.
//!
//! Not modeled: manually editing a PV's capacity, which makes the resizer treat it as expanded;
//! resource quotas; `allocatedResourceStatuses`, as opposed to the conditions. Failed calls are
//! retried with the same backoff as provisioning.

use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, ClassId, PodId, VolumeId};
use crate::cluster::api::object::{Claim, DriverCall, Volume};
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::rule::{Rejection, Rule};
use crate::cluster::api::spec::{CsiDriver, ExpansionSupport};
use crate::cluster::controllers::work_queue::WorkQueue;
use crate::cluster::state::world::{EventLog, World, reject};
use crate::time::Millis;

impl World {
    /// Sets `allowVolumeExpansion`. It takes effect immediately for all volumes of the
    /// StorageClass.
    pub(crate) fn set_allow_volume_expansion(
        &mut self,
        id: ClassId,
        allow: bool,
        log: &mut EventLog,
    ) -> Result<(), Rejection> {
        let Some(class) = self.classes.get_mut(id.index()) else {
            return reject(Rule::StorageClassNotFound, ObjectRefs::default());
        };
        let kind = if class.allow_volume_expansion == allow {
            EventKind::NothingToDo
        } else if allow {
            EventKind::ExpansionAllowed
        } else {
            EventKind::ExpansionForbidden
        };
        class.allow_volume_expansion = allow;
        let refs = ObjectRefs::default().with_name(&class.name);
        self.record_event(log, Actor::User, kind, refs);
        Ok(())
    }

    /// Changes the requested size of a PVC.
    pub(crate) fn resize_claim(
        &mut self,
        id: ClaimId,
        size: &Quantity,
        log: &mut EventLog,
    ) -> Result<(), Rejection> {
        let refs = ObjectRefs::claim(id);
        let Some(claim) = self.claim(id).filter(|claim| !claim.removed) else {
            return reject(Rule::ClaimNotFound, refs);
        };
        let old_size = &claim.spec.size;
        if size == old_size {
            self.record_event(log, Actor::User, EventKind::NothingToDo, refs);
            return Ok(());
        }
        if !claim.bound {
            return reject(Rule::UnboundClaimImmutable, refs);
        }

        // A request may be lowered to recover from a failed expansion, but it must stay above
        // `status.capacity`.
        let capacity = claim.capacity.as_ref();
        if size < old_size && capacity.is_none_or(|capacity| size <= capacity) {
            return reject(Rule::ShrinkForbidden, refs);
        }
        let class = self.class_of(claim);
        if size > old_size && !class.is_some_and(|class| class.allow_volume_expansion) {
            return reject(Rule::ExpansionNotAllowed, refs);
        }

        let claim = &mut self.claims[id.index()];
        claim.spec.size = size.clone();
        claim.driver_call = None;
        claim.last_error = None;
        self.record_event(log, Actor::User, EventKind::ResizeRequested, refs);
        Ok(())
    }

    pub(crate) fn enqueue_expansion(&self, id: ClaimId, claim: &Claim, queue: &mut WorkQueue) {
        if claim.needs_expansion() {
            let action = ControllerAction::ControllerExpand(id);
            queue.add(self.controller_expand_at(id), action);
        }
        if claim.fs_resize_pending_since.is_some() {
            queue.add(self.node_expand_at(id), ControllerAction::NodeExpand(id));
        }
    }

    /// Returns the PV and driver of a PVC that needs expansion.
    pub(crate) fn expansion_target(
        &self,
        claim: &Claim,
    ) -> Option<(VolumeId, &Volume, &CsiDriver)> {
        let id = claim.volume.filter(|_| claim.needs_expansion())?;
        Some((id, self.volume(id)?, self.driver_of(id)?))
    }

    /// Returns when the external-resizer next acts on a PVC. Returns `None` if the PV is already
    /// large enough, the driver does not support expansion, or an offline expansion is blocked.
    pub(crate) fn controller_expand_at(&self, id: ClaimId) -> Option<Millis> {
        let claim = &self.claims[id.index()];
        let (_, volume, driver) = self.expansion_target(claim)?;
        if driver.expansion == ExpansionSupport::Never || volume.spec.size >= claim.spec.size {
            return None;
        }
        match claim.driver_call {
            None => Some(self.now),
            Some(DriverCall::InFlight(time)) => Some(time),
            Some(DriverCall::Backoff(time, _)) => {
                // An offline-only expansion is not retried while a pod uses the volume.
                let blocked = claim.last_error == Some(Rule::OfflineExpansionOnly)
                    && self.is_claim_in_use(&claim.spec.namespace, &claim.spec.name);
                (!blocked).then_some(time)
            }
        }
    }

    /// Calls `ControllerExpandVolume`, or handles its response. If the driver expands volumes only
    /// on the node, skips the call and updates the PV's capacity immediately.
    pub(crate) fn controller_expand(&mut self, id: ClaimId, log: &mut EventLog) {
        let claim = &self.claims[id.index()];
        let size = claim.spec.size.clone();
        let call = claim.driver_call;
        let Some((volume_id, _, driver)) = self.expansion_target(claim) else {
            return;
        };

        let on_node_only = !driver.controller_expand;
        let refs = ObjectRefs::claim(id).with_volume(Some(volume_id));
        if on_node_only || matches!(call, Some(DriverCall::InFlight(_))) {
            self.finish_controller_expand(id, volume_id, size, log);
            return;
        }

        if let Some(rule) = self.expansion_error(volume_id, &size) {
            let failures = match call {
                Some(DriverCall::Backoff(_, failures)) => failures,
                _ => 0,
            };
            let retry = self.backoff_after(failures);
            let claim = &mut self.claims[id.index()];
            claim.driver_call = Some(retry);
            claim.last_error = Some(rule);
            let refs = refs.with_rule(rule);
            self.record_event(log, Actor::Resizer, EventKind::VolumeResizeFailed, refs);
            return;
        }
        let end = self.now + self.duration_of(|timings| timings.controller_expand);
        self.claims[id.index()].driver_call = Some(DriverCall::InFlight(end));
        self.record_event(log, Actor::Resizer, EventKind::Resizing, refs);
    }

    /// Returns why the driver rejects expanding the volume to this size, or `None` on success.
    fn expansion_error(&self, volume: VolumeId, size: &Quantity) -> Option<Rule> {
        let driver = self.driver_of(volume)?;
        if let Some(max_size) = &driver.max_size
            && max_size < size
        {
            return Some(Rule::SizeOutOfRange);
        }
        (driver.expansion == ExpansionSupport::Offline && self.is_attached_or_mounted(volume))
            .then_some(Rule::OfflineExpansionOnly)
    }

    /// Returns `true` if the volume is attached to any node or mounted by any pod.
    fn is_attached_or_mounted(&self, volume: VolumeId) -> bool {
        let is_mounted_on = |(node, _)| self.is_published(volume, node, None);
        self.disk_attachments(volume)
            .any(|attachment| attachment.attached_in_backend)
            || self.nodes().any(is_mounted_on)
    }

    /// Records that the backing volume has the requested size. Its filesystem may not have it yet.
    fn finish_controller_expand(
        &mut self,
        id: ClaimId,
        volume_id: VolumeId,
        size: Quantity,
        log: &mut EventLog,
    ) {
        let driver = self.driver_of(volume_id);
        let needs_node_expand = driver.is_some_and(|driver| driver.node_expand);
        let driver_called = driver.is_some_and(|driver| driver.controller_expand);
        self.volumes[volume_id.index()].spec.size = size.clone();
        let claim = &mut self.claims[id.index()];
        claim.driver_call = None;
        claim.last_error = None;
        if needs_node_expand {
            claim.fs_resize_pending_since.get_or_insert(self.now);
        } else {
            claim.capacity = Some(size);
        }

        let kind = if driver_called {
            EventKind::VolumeResized
        } else {
            EventKind::ControllerResizeSkipped
        };
        let refs = ObjectRefs::claim(id).with_volume(Some(volume_id));
        self.record_event(log, Actor::Resizer, kind, refs);
    }

    /// Returns the pods that have the volume mounted read-write on a reachable node, where the
    /// kubelet can expand the filesystem online. Each comes with the time when that became
    /// possible.
    pub(crate) fn expandable_mounts<'w>(
        &'w self,
        claim: &'w Claim,
    ) -> impl Iterator<Item = (PodId, Millis)> + 'w {
        let users = self.pods_using_claim(&claim.spec.namespace, &claim.spec.name);
        users.filter_map(move |id| {
            let pod = &self.pods[id.index()];
            let node = self
                .nodes
                .get(pod.node_id()?.index())
                .filter(|node| node.is_reachable())?;
            let writable = claim
                .volume
                .is_some_and(|volume| !self.is_read_only(id, volume));
            pod.mounted_at
                .filter(|_| writable)
                .map(|since| (id, since.max(node.connected_since)))
        })
    }

    /// Returns when the kubelet completes a pending filesystem expansion online. Returns `None` if
    /// none is pending, or if it has to wait for the next mount (see [`Self::expand_at_mount`]).
    pub(crate) fn node_expand_at(&self, id: ClaimId) -> Option<Millis> {
        let claim = &self.claims[id.index()];
        let pending_since = claim.fs_resize_pending_since?;
        let volume = claim.volume?;
        if self.driver_of(volume)?.expansion != ExpansionSupport::Online {
            return None;
        }
        let mounts = self.expandable_mounts(claim);
        let mounted_at = mounts.map(|(_, since)| since).min()?;
        Some(mounted_at.max(pending_since) + self.duration_of(|timings| timings.node_expand))
    }

    /// Expands the filesystem online, on the node of the first pod that has it mounted read-write.
    pub(crate) fn node_expand(&mut self, id: ClaimId, log: &mut EventLog) {
        let user = self
            .expandable_mounts(&self.claims[id.index()])
            .next()
            .map(|(pod, _)| pod);
        self.finish_node_expand(id, user, log);
    }

    /// Records that `NodeExpandVolume` succeeded.
    fn finish_node_expand(&mut self, id: ClaimId, pod: Option<PodId>, log: &mut EventLog) {
        let claim = &mut self.claims[id.index()];
        claim.fs_resize_pending_since = None;
        let Some(volume) = claim.volume else { return };
        claim.capacity = Some(self.volumes[volume.index()].spec.size.clone());
        let node = pod.and_then(|pod| self.pods[pod.index()].node_id());
        let refs = ObjectRefs::claim(id)
            .with_volume(Some(volume))
            .with_node(node);
        self.record_event(log, Actor::Kubelet, EventKind::FileSystemResized, refs);
    }

    /// Completes pending filesystem expansions while a pod's volumes are being mounted.
    pub(crate) fn expand_at_mount(&mut self, pod: PodId, log: &mut EventLog) {
        for volume_id in self.pods[pod.index()].volumes.clone().unwrap_or_default() {
            if let Some(id) = self.volumes[volume_id.index()].claim
                && self.claims[id.index()].fs_resize_pending_since.is_some()
                && !self.is_read_only(pod, volume_id)
            {
                self.finish_node_expand(id, Some(pod), log);
            }
        }
    }
}
