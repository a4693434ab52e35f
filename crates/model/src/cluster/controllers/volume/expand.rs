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
        let kind = match (allow, class.allow_volume_expansion == allow) {
            (_, true) => EventKind::NothingToDo,
            (true, _) => EventKind::ExpansionAllowed,
            (false, _) => EventKind::ExpansionForbidden,
        };
        class.allow_volume_expansion = allow;
        let refs = ObjectRefs {
            name: Some(class.name.clone()),
            ..ObjectRefs::default()
        };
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
        let Some(claim) = self.claim(id).filter(|claim| !claim.removed) else {
            return reject(Rule::ClaimNotFound, ObjectRefs::claim(id));
        };
        let old = &claim.spec.size;
        if size == old {
            self.record_event(
                log,
                Actor::User,
                EventKind::NothingToDo,
                ObjectRefs::claim(id),
            );
            return Ok(());
        }
        if !claim.bound {
            return reject(Rule::ClaimNotBound, ObjectRefs::claim(id));
        }
        if size < old
            && claim
                .capacity
                .as_ref()
                .is_none_or(|capacity| size <= capacity)
        {
            return reject(Rule::ShrinkForbidden, ObjectRefs::claim(id));
        }
        if size > old
            && !self
                .class_of(claim)
                .is_some_and(|class| class.allow_volume_expansion)
        {
            return reject(Rule::ExpansionNotAllowed, ObjectRefs::claim(id));
        }
        let claim = &mut self.claims[id.index()];
        claim.spec.size = size.clone();
        (claim.driver_call, claim.last_error) = (None, None);
        self.record_event(
            log,
            Actor::User,
            EventKind::ResizeRequested,
            ObjectRefs::claim(id),
        );
        Ok(())
    }

    pub(crate) fn enqueue_expansion(&self, id: ClaimId, claim: &Claim, queue: &mut WorkQueue) {
        if claim.needs_expansion() {
            queue.add(
                self.controller_expand_at(id),
                ControllerAction::ControllerExpand(id),
            );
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

    /// Returns when the external-resizer next acts. It has work while the PV is smaller than
    /// requested.
    pub(crate) fn controller_expand_at(&self, id: ClaimId) -> Option<Millis> {
        let claim = &self.claims[id.index()];
        let (_, volume, driver) = self.expansion_target(claim)?;
        let due = driver.expansion != ExpansionSupport::Never && volume.spec.size < claim.spec.size;
        match claim.driver_call.filter(|_| due) {
            None => due.then_some(self.now),
            Some(DriverCall::InFlight(time)) => Some(time),
            // An offline-only expansion is not retried while a pod uses the volume.
            Some(DriverCall::Backoff(time, _)) => (claim.last_error
                != Some(Rule::OfflineExpansionOnly)
                || !self.is_claim_in_use(&claim.spec.namespace, &claim.spec.name))
            .then_some(time),
        }
    }

    pub(crate) fn controller_expand(&mut self, id: ClaimId, log: &mut EventLog) {
        let claim = &self.claims[id.index()];
        let (size, call) = (claim.spec.size.clone(), claim.driver_call);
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
            let failures = if let Some(DriverCall::Backoff(_, failures)) = call {
                failures
            } else {
                0
            };
            let retry = self.schedule_retry(failures);
            let claim = &mut self.claims[id.index()];
            (claim.driver_call, claim.last_error) = (Some(retry), Some(rule));
            self.record_event(
                log,
                Actor::Resizer,
                EventKind::VolumeResizeFailed,
                refs.with_rule(rule),
            );
            return;
        }
        let end = self.now + self.duration_of(|timings| timings.controller_expand);
        self.claims[id.index()].driver_call = Some(DriverCall::InFlight(end));
        self.record_event(log, Actor::Resizer, EventKind::Resizing, refs);
    }

    fn expansion_error(&self, volume: VolumeId, size: &Quantity) -> Option<Rule> {
        let driver = self.driver_of(volume)?;
        if driver
            .max_size
            .as_ref()
            .is_some_and(|max_size| max_size < size)
        {
            return Some(Rule::SizeOutOfRange);
        }
        (driver.expansion == ExpansionSupport::Offline && self.is_attached_or_mounted(volume))
            .then_some(Rule::OfflineExpansionOnly)
    }

    /// Returns `true` if the volume is attached to any node or mounted by any pod.
    fn is_attached_or_mounted(&self, volume: VolumeId) -> bool {
        let is_mounted_on = |(node, _)| self.is_published(volume, node, None);
        self.attachments_of(volume)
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
        (claim.driver_call, claim.last_error) = (None, None);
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
        self.record_event(
            log,
            Actor::Resizer,
            kind,
            ObjectRefs::claim(id).with_volume(Some(volume_id)),
        );
    }

    /// Returns the pods through which a kubelet could expand the filesystem online, each with the
    /// time from which it could.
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

    /// Returns when the filesystem of a mounted volume is expanded online. Otherwise it is expanded
    /// at the next mount.
    pub(crate) fn node_expand_at(&self, id: ClaimId) -> Option<Millis> {
        let claim = &self.claims[id.index()];
        let (pending, volume) = (claim.fs_resize_pending_since?, claim.volume?);
        let online = self
            .driver_of(volume)
            .is_some_and(|driver| driver.expansion == ExpansionSupport::Online);
        let since = self
            .expandable_mounts(claim)
            .map(|(_, since)| since.max(pending))
            .min();
        since
            .filter(|_| online)
            .map(|since| since + self.duration_of(|timings| timings.node_expand))
    }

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
        self.record_event(
            log,
            Actor::Kubelet,
            EventKind::FileSystemResized,
            ObjectRefs::claim(id)
                .with_volume(Some(volume))
                .with_node(node),
        );
    }

    /// Completes pending filesystem expansions while a pod's volumes are being mounted.
    pub(crate) fn expand_at_mount(&mut self, pod: PodId, log: &mut EventLog) {
        for volume_id in self.pods[pod.index()].volumes.clone().unwrap_or_default() {
            let claim = self.volumes[volume_id.index()].claim;
            let pending = |id: &ClaimId| self.claims[id.index()].fs_resize_pending_since.is_some();
            if let Some(id) = claim
                .filter(pending)
                .filter(|_| !self.is_read_only(pod, volume_id))
            {
                self.finish_node_expand(id, Some(pod), log);
            }
        }
    }
}
