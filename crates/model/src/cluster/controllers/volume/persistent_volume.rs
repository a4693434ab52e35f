//! The PV controller, which binds PVCs to PVs, and the external-provisioner, which creates PVs.
//!
//! Source: Kubernetes v1.36 `pkg/controller/volume/persistentvolume`; external-provisioner
//! `pkg/controller`.
//!
//! In a real cluster, a `CreateVolume` call can still complete after its PVC has bound to another
//! PV. The model drops such a call.

use super::matching::ClaimMatcher;
use crate::cluster::api::command::{Actor, ControllerAction};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::object::{Claim, DriverCall, Volume, VolumePhase};
use crate::cluster::api::placement::Placement;
use crate::cluster::api::rule::Rule;
use crate::cluster::api::selector::{matches_any_term, terms_for_any_label};
use crate::cluster::api::spec::{Label, StorageClass, VolumeSpec};
use crate::cluster::controllers::csi::Code;
use crate::cluster::controllers::scheduler::volume_zone::VolumeLookup;
use crate::cluster::controllers::work_queue::WorkQueue;
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::world::{EventLog, World};
use crate::hash::{fnv_1, fnv_1a};
use crate::names::{Name, NodeId};
use crate::time::Millis;
use alloc::vec::Vec;

/// The errors that the external-provisioner reports without calling the driver.
const PROVISIONER_ERRORS: [Rule; 8] = [
    Rule::SelectorUnsupported,
    Rule::SourceUnsupported,
    Rule::SourceMissing,
    Rule::SourceNotReady,
    Rule::SourceDriverMismatch,
    Rule::SourceTooLarge,
    Rule::SourceVolumeModeMismatch,
    Rule::TopologyNotAllowed,
];

impl World {
    pub(crate) fn enqueue_volumes(&self, queue: &mut WorkQueue) {
        for &id in &queue.work_set.claims {
            let claim = &self.claims[id.index()];
            if claim.needs_sync() {
                queue.add(self.claim_sync_at(id), ControllerAction::SyncClaim(id));
                queue.add(self.provision_at(id), ControllerAction::Provision(id));
            }
            self.enqueue_expansion(id, claim, queue);
        }
        for (id, volume) in self.volumes() {
            if volume.phase == VolumePhase::Released || volume.deletion_requested_at.is_some() {
                queue.add(self.reclaim_at(id), ControllerAction::Reclaim(id));
            }
        }
    }

    /// Returns when a PVC is next synced. Returns `None` if a sync would change nothing.
    ///
    /// A Terminating PVC needs a sync once no pod or clone uses it, or if its PV has lost its
    /// `claimRef` and can be bound again. An unbound PVC needs one if a PV matches, if it can be
    /// assigned the default StorageClass, or if the reason why it is Pending has not been reported
    /// yet. A bound PVC needs one only if its PV no longer refers back to it.
    pub(crate) fn claim_sync_at(&self, id: ClaimId) -> Option<Millis> {
        let claim = &self.claims[id.index()];
        let is_unreported = || claim.last_error != self.claim_pending_reason(id);
        let due = if claim.deletion_requested_at.is_some() {
            self.is_unused(id) || self.volume_to_rebind(id).is_some()
        } else if claim.bound {
            claim.claim_ref_mismatch && (self.volume_to_rebind(id).is_some() || is_unreported())
        } else {
            let needs_default_class = || {
                claim.spec.volume_name.is_none() && self.default_class_for(&claim.spec).is_some()
            };
            self.find_matching_volume(id).is_some() || needs_default_class() || is_unreported()
        };
        (due && !claim.removed).then_some(claim.next_sync_at.unwrap_or(self.now))
    }

    /// Returns `true` if no pod and no clone keeps a PVC from being removed.
    fn is_unused(&self, id: ClaimId) -> bool {
        let spec = &self.claims[id.index()].spec;
        let mut pods = self.pods_protecting_claim(&spec.namespace, &spec.name);
        pods.next().is_none() && !self.is_data_source(id)
    }

    /// Syncs a PVC. An unused Terminating PVC is removed. Any other PVC is bound, assigned the
    /// default StorageClass, or reported as still Pending.
    pub(crate) fn sync_claim(&mut self, id: ClaimId, log: &mut EventLog) {
        let claim = &self.claims[id.index()];
        if claim.deletion_requested_at.is_some() && self.is_unused(id) {
            self.remove_claim(id, log);
            return;
        }

        // The controller syncs a PVC immediately if the PVC is new, or if the scheduler has just
        // selected a node for it. A PVC that is Pending for another reason depends on a change to
        // some other object, which the controller notices only at its periodic resync.
        let notified = claim
            .last_error
            .is_none_or(|rule| rule == Rule::WaitForFirstConsumer);
        let mut sync_at = self.now;
        if !notified {
            sync_at += self.duration_of(|timings| timings.pv_controller_sync);
        }
        // Binding a PVC with a `volumeName` can lose a write conflict on the PV, and then has to
        // wait for the next resync.
        if claim.spec.volume_name.is_some()
            && !claim.bound
            && self.find_matching_volume(id).is_some()
        {
            sync_at += self.duration_of(|timings| timings.bind_conflict);
        }

        // Postpone the sync once. If `next_sync_at` is set, this call is the postponed sync.
        if claim.next_sync_at.is_none() && sync_at > self.now {
            self.claims[id.index()].next_sync_at = Some(sync_at);
            return;
        }
        self.claims[id.index()].next_sync_at = None;

        let claim = &self.claims[id.index()];
        let volume = if claim.bound {
            self.volume_to_rebind(id)
        } else {
            self.find_matching_volume(id)
        };
        if let Some(volume) = volume {
            self.bind_claim(id, volume, Actor::PvController, log);
            return;
        }
        if claim.spec.volume_name.is_none()
            && let Some(class) = self.default_class_for(&claim.spec)
        {
            self.assign_default_class(id, class, Actor::PvController, log);
            return;
        }

        let blocker = self.claim_pending_reason(id);
        self.claims[id.index()].last_error = blocker;
        let kind = match blocker {
            Some(Rule::WaitForFirstConsumer) => EventKind::WaitForFirstConsumer,
            Some(Rule::VolumeLost) if self.is_claim_lost(id) => EventKind::ClaimLost,
            _ => EventKind::ClaimPending,
        };
        if let Some(rule) = blocker {
            let is_misbound = |volume: &VolumeId| {
                kind == EventKind::ClaimLost && self.volumes[volume.index()].exists()
            };
            let volume = self.claims[id.index()].volume.filter(is_misbound);
            let refs = ObjectRefs::claim(id).with_volume(volume).with_rule(rule);
            self.record_event(log, Actor::PvController, kind, refs);
        }
    }

    /// Returns the PV that a PVC would bind to now.
    fn find_matching_volume(&self, id: ClaimId) -> Option<VolumeId> {
        let claim = &self.claims[id.index()];
        match self.resolve_volume_name(claim) {
            VolumeLookup::Found(volume) => self
                .prebound_mismatch(id, volume)
                .is_none()
                .then_some(volume),
            VolumeLookup::NotFound => None,
            VolumeLookup::Unset => self
                .claim_matcher(id)
                .find_best_match(self.volumes(), self.waits_for_consumer(claim)),
        }
    }

    /// Returns why each existing PV does not match a Pending PVC without a `volumeName`. This
    /// applies the checks of the PV controller, which ignores nodes.
    pub fn mismatched_volumes(&self, id: ClaimId) -> impl Iterator<Item = (&Volume, Rule)> {
        let needs_match =
            |claim: &&Claim| !claim.bound && !claim.removed && claim.spec.volume_name.is_none();
        let matcher = self
            .claim(id)
            .filter(needs_match)
            .map(|claim| ClaimMatcher {
                id,
                spec: &claim.spec,
            });
        let volumes = self.volumes.iter().filter(|volume| volume.exists());
        volumes.filter_map(move |volume| Some((volume, matcher?.check_match(volume, None).err()?)))
    }

    pub(crate) fn claim_matcher(&self, id: ClaimId) -> ClaimMatcher<'_> {
        ClaimMatcher {
            id,
            spec: &self.claims[id.index()].spec,
        }
    }

    /// Returns why a PVC cannot bind to the PV in its `volumeName`. A PV that is reserved for the
    /// PVC is not checked.
    fn prebound_mismatch(&self, id: ClaimId, volume: VolumeId) -> Option<Rule> {
        let volume = &self.volumes[volume.index()];
        if volume.is_unclaimed() {
            return self.claim_matcher(id).check_prebound(volume).err();
        }
        (!volume.is_reserved_for(self.claim_matcher(id))).then_some(Rule::VolumeAlreadyBound)
    }

    /// Returns why a PVC is Pending or Lost. Returns `None` if it is Bound, can bind to the PV in
    /// its `volumeName`, or is being provisioned.
    pub(crate) fn claim_pending_reason(&self, id: ClaimId) -> Option<Rule> {
        let claim = &self.claims[id.index()];
        if claim.bound {
            return self.is_claim_lost(id).then_some(Rule::VolumeLost);
        }
        match (self.resolve_volume_name(claim), self.class_of(claim)) {
            (VolumeLookup::Found(volume), _) => self.prebound_mismatch(id, volume),
            (VolumeLookup::NotFound, _) => Some(Rule::VolumeLost),
            (VolumeLookup::Unset, None) if claim.spec.class.is_some() => {
                Some(Rule::StorageClassNotFound)
            }
            (VolumeLookup::Unset, None) => Some(Rule::NoStorageClass),
            (VolumeLookup::Unset, Some(class))
                if !self.can_provision(class) && !self.waits_for_consumer(claim) =>
            {
                Some(Rule::NoProvisioner)
            }
            (VolumeLookup::Unset, Some(_)) => {
                // Keep the last error if it came from the external-provisioner, or from the driver,
                // whose errors have a gRPC status code.
                let error = claim
                    .last_error
                    .filter(|rule| PROVISIONER_ERRORS.contains(rule) || rule.code().is_some());
                let waits_for_consumer =
                    self.waits_for_consumer(claim) && claim.selected_node.is_none();
                error.or(waits_for_consumer.then_some(Rule::WaitForFirstConsumer))
            }
        }
    }

    /// Returns when the external-provisioner next acts on a PVC.
    pub(crate) fn provision_at(&self, id: ClaimId) -> Option<Millis> {
        let claim = &self.claims[id.index()];
        let needs_provisioning = !claim.bound
            && !claim.removed
            && claim.deletion_requested_at.is_none()
            && matches!(self.resolve_volume_name(claim), VolumeLookup::Unset)
            && self
                .class_of(claim)
                .is_some_and(|class| self.can_provision(class))
            && (claim.selected_node.is_some() || !self.waits_for_consumer(claim));
        if !needs_provisioning {
            return None;
        }

        match claim.driver_call {
            // Wait until the PV controller has requested provisioning.
            None => (claim.next_sync_at.is_none() && self.find_matching_volume(id).is_none())
                .then_some(self.now),
            Some(DriverCall::Backoff(..))
                if self.is_provisioning_error_resolved(claim)
                    || self.is_selection_abandoned(id) =>
            {
                Some(self.now)
            }
            Some(DriverCall::InFlight(time) | DriverCall::Backoff(time, _)) => Some(time),
        }
    }

    /// Advances provisioning by one step: starts or retries `CreateVolume`, or handles its
    /// response. If the selected node has been deleted, clears the selection instead.
    pub(crate) fn provision(&mut self, id: ClaimId, log: &mut EventLog) {
        let is_deleted = |selected: NodeId| self.nodes[selected.index()].removed_at.is_some();
        let claim = &self.claims[id.index()];
        if claim.selected_node.is_some_and(is_deleted) {
            let claim = &mut self.claims[id.index()];
            let node = claim.selected_node.take();
            claim.driver_call = None;
            claim.last_error = None;
            let refs = ObjectRefs::claim(id).with_node(node);
            self.record_event(
                log,
                Actor::Provisioner,
                EventKind::SelectedNodeCleared,
                refs,
            );
            self.bump_generation();
            return;
        }

        let failures = match claim.driver_call {
            Some(DriverCall::InFlight(_)) => {
                self.complete_provisioning(id, log);
                return;
            }
            Some(DriverCall::Backoff(_, failures))
                if self.is_provisioning_error_resolved(claim) =>
            {
                self.schedule_provisioning_retry(id, failures);
                return;
            }
            Some(DriverCall::Backoff(_, failures)) => failures,
            None => 0,
        };
        match self.provisioning_error(claim) {
            Some(rule) => {
                let retry = self.backoff_after(failures);
                let claim = &mut self.claims[id.index()];
                claim.driver_call = Some(retry);
                claim.last_error = Some(rule);
                let refs = ObjectRefs::claim(id).with_rule(rule);
                self.record_event(log, Actor::Provisioner, EventKind::ProvisioningFailed, refs);
                self.reschedule_if_exhausted(id, rule, log);
            }
            None => {
                let end = self.now + self.duration_of(|timings| timings.provision);
                self.claims[id.index()].driver_call = Some(DriverCall::InFlight(end));
                let refs = ObjectRefs::claim(id);
                self.record_event(log, Actor::Provisioner, EventKind::Provisioning, refs);
            }
        }
    }

    /// If there is no capacity for the volume, lets the scheduler select another node.
    ///
    /// Source: external-provisioner `pkg/controller/controller.go`, `checkError`.
    fn reschedule_if_exhausted(&mut self, id: ClaimId, rule: Rule, log: &mut EventLog) {
        if rule.code() != Some(Code::ResourceExhausted) {
            return;
        }
        if let Some(node) = self.claims[id.index()].selected_node.take() {
            let refs = ObjectRefs::claim(id).with_node(Some(node));
            self.record_event(
                log,
                Actor::Provisioner,
                EventKind::SelectedNodeCleared,
                refs,
            );
            self.bump_generation();
        }
    }

    /// Returns `true` if the reason for the last provisioning failure no longer applies.
    fn is_provisioning_error_resolved(&self, claim: &Claim) -> bool {
        claim.last_error.is_some() && self.provisioning_error(claim).is_none()
    }

    /// Returns `true` if the PVC was rescheduled (see [`is_rescheduled`]), but no pod that uses it
    /// has a selected node any longer.
    fn is_selection_abandoned(&self, id: ClaimId) -> bool {
        let mut waiting = self
            .live_pods
            .iter()
            .map(|pod| &self.pods[pod.index()])
            .filter(|pod| pod.selected_node.is_some());
        is_rescheduled(&self.claims[id.index()])
            && !waiting.any(|pod| self.claims_of(pod).any(|claim| claim == Some(id)))
    }

    /// Schedules the next retry, after the cause of the last provisioning failure has been removed.
    fn schedule_provisioning_retry(&mut self, id: ClaimId, failures: u32) {
        let claim = &self.claims[id.index()];
        let time = if is_rescheduled(claim) {
            self.now
        } else {
            self.next_retry(self.retry_interval(failures))
        };
        let claim = &mut self.claims[id.index()];
        claim.driver_call = Some(DriverCall::Backoff(time, failures));
        claim.last_error = None;
    }

    /// Returns `true` if the StorageClass has a provisioner.
    pub(crate) fn can_provision(&self, class: &StorageClass) -> bool {
        self.driver_named(&class.driver)
            .is_some_and(|driver| driver.has_provisioner)
    }

    /// Returns why a volume cannot be provisioned for the PVC now.
    fn provisioning_error(&self, claim: &Claim) -> Option<Rule> {
        if !claim.spec.selector.is_empty() {
            return Some(Rule::SelectorUnsupported);
        }
        let class = self.class_of(claim)?;
        let driver = self.driver_named(&class.driver)?;
        if let Some(rule) = self.data_source_error(claim, driver) {
            return Some(rule);
        }
        if let Some(rule) = driver.provisioning_error(&claim.spec) {
            return Some(rule);
        }
        // The allowed topologies do not apply if the driver has no topology key.
        let has_topology = driver.topology_key.is_none()
            || class.allowed_topologies.is_empty()
            || self.choose_topology(claim).is_some();
        (!has_topology).then_some(Rule::TopologyNotAllowed)
    }

    /// Chooses the topology of a new volume: that of the selected node, or else one picked by
    /// hashing the PVC's name. Pods are not considered.
    pub(crate) fn choose_topology(&self, claim: &Claim) -> Option<Label> {
        let class = self.class_of(claim)?;
        let key = self.driver_named(&class.driver)?.topology_key.clone()?;
        let is_allowed = |value: &&str| {
            let is_match = |label: &Label| label.key == key && *label.value == **value;
            class.allowed_topologies.is_empty() || class.allowed_topologies.iter().any(is_match)
        };
        let mut values: Vec<&str> = Vec::new();
        for (id, node) in self.nodes() {
            let eligible = claim
                .selected_node
                .map_or(node.removed_at.is_none(), |selected| selected == id);
            if eligible && let Some(value) = Label::find(&node.labels, &key).filter(is_allowed) {
                insert_sorted(&mut values, value);
            }
        }

        // If the driver is free to choose, it prefers the topology of the data source.
        if claim.selected_node.is_none()
            && let Ok(Some(source)) = self.resolve_data_source(claim)
            && source.topology.is_some()
        {
            for value in &values {
                let label = Label::new(&key, value);
                if matches_any_term(source.topology, core::slice::from_ref(&label)) {
                    return Some(label);
                }
            }
        }

        let (stem, ordinal) = zone_spread_key(&claim.spec.name);
        let hash = match self.placement {
            Placement::Scored => fnv_1(stem.as_bytes()),
            // In a real cluster, the zone for a name depends on how many zones there are, so any
            // zone is possible. The high bits of FNV are mixed better than the low ones.
            Placement::Arbitrary(seed) => {
                fnv_1a(&[&seed.to_le_bytes(), stem.as_bytes()].concat()) >> 16
            }
            Placement::Packed(node) => {
                let preferred = self
                    .node(node)
                    .and_then(|node| Label::find(&node.labels, &key));
                let position = values.iter().position(|value| Some(*value) == preferred);
                position.unwrap_or_default() as u32
            }
        };
        let index = hash.wrapping_add(ordinal) as usize % values.len().max(1);
        values.get(index).map(|value| Label::new(&key, value))
    }

    /// Creates the PV for a provisioned volume, and binds the PVC to it.
    fn complete_provisioning(&mut self, id: ClaimId, log: &mut EventLog) {
        let claim = &self.claims[id.index()];
        let Some(class) = self.class_of(claim) else {
            return;
        };
        let name = Name::first_unused("pv-", self.volumes.len() + 1, |name| {
            self.volume_named(name).is_some()
        });
        let topologies = match self.driver_named(&class.driver) {
            Some(driver) if driver.spans_allowed_topologies => class.allowed_topologies.clone(),
            _ => self.choose_topology(claim).into_iter().collect(),
        };
        let spec = VolumeSpec {
            class: Some(class.name.clone()),
            access_modes: claim.spec.access_modes,
            block: claim.spec.block,
            attributes_class: claim.spec.attributes_class.clone(),
            node_affinity: terms_for_any_label(topologies),
            reclaim_policy: class.reclaim_policy,
            // Mount options do not apply to a raw block device.
            read_only: class.read_only && !claim.spec.block,
            ..VolumeSpec::new(name, class.driver.clone(), claim.spec.size.clone())
        };

        let volume = VolumeId(self.volumes.len() as u32);
        self.push_volume(Volume::new(spec));
        self.copy_data_source(id, volume);
        let refs = ObjectRefs::claim(id).with_volume(Some(volume));
        self.record_event(log, Actor::Provisioner, EventKind::Provisioned, refs);
        self.bind_claim(id, volume, Actor::PvController, log);
    }

    pub(crate) fn bind_claim(
        &mut self,
        id: ClaimId,
        volume: VolumeId,
        actor: Actor,
        log: &mut EventLog,
    ) {
        let claim = &mut self.claims[id.index()];
        claim.volume = Some(volume);
        claim.bound = true;
        claim.claim_ref_mismatch = false;
        claim.driver_call = None;
        claim.last_error = None;

        let pv = &mut self.volumes[volume.index()];
        claim.capacity.get_or_insert_with(|| pv.spec.size.clone());
        pv.claim = Some(id);
        pv.phase = VolumePhase::Bound;
        pv.delete_blocker = None;

        let refs = ObjectRefs::claim(id).with_volume(Some(volume));
        self.record_event(log, actor, EventKind::Bound, refs);
        // Update the pods that were bound to a node before their PVC was bound.
        for pod in self.live_pods.clone() {
            if self.pods[pod.index()].node.is_some() && self.pods[pod.index()].volumes.is_none() {
                self.resolve_pod_volumes(pod);
            }
        }
        self.bump_generation();
    }

    /// Records the PVs of a scheduled pod once all its PVCs are bound.
    pub(crate) fn resolve_pod_volumes(&mut self, id: PodId) {
        let pod = &self.pods[id.index()];
        let mut volumes: Vec<VolumeId> = Vec::new();
        for claim in self.claims_of(pod) {
            let claim = claim
                .map(|id| &self.claims[id.index()])
                .filter(|claim| claim.bound);
            let Some(volume) = claim.and_then(|claim| claim.volume) else {
                return;
            };
            if !volumes.contains(&volume) {
                volumes.push(volume);
            }
        }

        self.pods[id.index()].volumes = Some(volumes);
        self.sync_desired_state(id);
        if let Some(node) = self.pods[id.index()].node_id() {
            self.mark_node_status_dirty(node);
        }
    }
}

/// Returns `true` if the provisioner cleared a PVC's selected node for lack of capacity, and the
/// scheduler has selected a node again.
///
/// Upstream, this resets the backoff (`errStopProvision` in sig-storage-lib-external-provisioner).
/// The model keeps the backoff only if the retry would fail again.
fn is_rescheduled(claim: &Claim) -> bool {
    claim.selected_node.is_some()
        && claim.last_error.and_then(Rule::code) == Some(Code::ResourceExhausted)
}

/// Returns the part of a PVC's name that is hashed to pick a zone, and the StatefulSet ordinal that
/// is added to the hash. The PVCs of one replica share a zone, and replicas are spread across
/// zones.
///
/// Source: external-provisioner `pkg/controller/topology.go`.
fn zone_spread_key(name: &Name) -> (&str, u32) {
    let text = name.as_str();
    let (mut stem, mut ordinal) = (text, 0);
    if let Some((before, last)) = text.rsplit_once('-')
        && let Ok(number) = last.parse::<u32>()
    {
        ordinal = number;
        stem = before.rsplit_once('-').map_or(before, |(_, set)| set);
    }
    (stem, ordinal)
}
