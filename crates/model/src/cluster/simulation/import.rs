//! Restores a simulated cluster from a snapshot of an observed one.
//!
//! The controllers are assumed to have already synced every object and reported its events, so a
//! stable cluster stays stable after it is restored.

use crate::cluster::api::call::OperationKind;
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::object;
use crate::cluster::api::object::{Owner, PodPhase, ReplicaSet, VolumePhase, WriteSession};
use crate::cluster::api::observed::{
    Attachment, Claim, ClaimOwner, ClaimPhase, ClusterSnapshot, InvalidSnapshot, Node, Pod,
    SnapshotProblem, Volume, Workload,
};
use crate::cluster::api::spec::{ClaimRef, WorkloadKind};
use crate::cluster::controllers::scheduler::cache::SchedulerCache;
use crate::cluster::sorted_set::insert_sorted;
use crate::cluster::state::quota::TrackedQuota;
use crate::cluster::state::world::{EventLog, InFlightCall, World};
use crate::names::{Name, NodeId};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;

type RestoreResult<T = ()> = Result<T, InvalidSnapshot>;

/// The kind and name of an object, as they appear in errors.
type KindAndName<'n> = (&'static str, &'n Name);

/// Returns an error that reports a problem with an object.
fn invalid<T>((kind, name): KindAndName, problem: SnapshotProblem) -> RestoreResult<T> {
    Err(InvalidSnapshot {
        kind,
        name: name.clone(),
        problem,
    })
}

/// Returns the referenced object, or an error that identifies both it and the referrer.
fn require_reference<T>(
    found: Option<T>,
    referrer: KindAndName,
    kind: &'static str,
    name: &Name,
) -> RestoreResult<T> {
    match found {
        Some(object) => Ok(object),
        None => invalid(
            referrer,
            SnapshotProblem::MissingReference(kind, name.clone()),
        ),
    }
}

/// Checks that no two objects of a kind have the same namespace and name, as returned by `key`.
fn require_unique<'a, T: 'a>(
    kind: &'static str,
    objects: impl IntoIterator<Item = &'a T>,
    key: impl Fn(&'a T) -> (Option<&'a Name>, &'a Name),
) -> RestoreResult {
    let mut keys = Vec::new();
    for (namespace, name) in objects.into_iter().map(key) {
        if !insert_sorted(&mut keys, (namespace, name)) {
            return invalid((kind, name), SnapshotProblem::Duplicate);
        }
    }
    Ok(())
}

impl World {
    /// Creates a cluster from a snapshot, ready for its controllers to continue.
    ///
    /// # Errors
    /// Fails if an object is duplicated, refers to a missing object, or is in an impossible state.
    pub fn from_snapshot(observed: ClusterSnapshot) -> Result<World, InvalidSnapshot> {
        observed.validate_unique_names()?;
        let mut world = World {
            now: observed.now,
            drivers: observed.drivers,
            classes: observed.classes,
            quotas: observed.quotas.into_iter().map(TrackedQuota::new).collect(),
            leader_since: observed.leader_since,
            next_leader_at: (observed.leader_since > observed.now).then_some(observed.leader_since),
            api_outage_since: observed.api_outage_since,
            ..World::empty(
                observed.timing_case,
                observed.timings,
                observed.disable_force_detach,
            )
        };

        for class in &world.classes {
            let driver = world.driver_named(&class.driver);
            let referrer = ("storageclass", &class.name);
            require_reference(driver, referrer, "csidriver", &class.driver)?;
        }
        for node in &observed.nodes {
            world.restore_node(node);
        }

        // PVs and PVCs refer to each other, so the PVs are bound only after the PVCs exist.
        for volume in &observed.volumes {
            let driver = world.driver_named(&volume.spec.driver);
            let referrer = ("pv", &volume.spec.name);
            require_reference(driver, referrer, "csidriver", &volume.spec.driver)?;
            world.push_volume(object::Volume::new(volume.spec.clone()));
        }

        for claim in &observed.claims {
            world.restore_claim(claim)?;
        }
        for (index, volume) in observed.volumes.iter().enumerate() {
            world.restore_volume_binding(index, volume)?;
        }

        // A pod's disk may be attached in the name of another PV, so the attachments come first.
        for attachment in &observed.attachments {
            world.restore_attachment(attachment)?;
        }
        for workload in &observed.workloads {
            world.restore_workload(workload);
        }
        for pod in &observed.pods {
            world.restore_pod(pod)?;
        }
        world.restore_claim_owners(&observed.claims);
        world.restore_replica_sets(&observed.workloads);

        for (index, node) in observed.nodes.iter().enumerate() {
            world.restore_volume_usage(NodeId(index as u32), node);
        }
        world.restore_write_sessions();
        world.restore_controller_state();
        Ok(world)
    }

    fn restore_node(&mut self, observed: &Node) {
        let id = NodeId(self.nodes.len() as u32);
        let exists = observed.removed_at.is_none();
        // If the power state is unknown, assume that the machine's processes are still running.
        let powered = observed.powered.unwrap_or(true);
        let not_ready_since = (exists && !observed.ready).then_some(observed.last_transition_time);

        // While the API is not writable, no node's heartbeat is recorded, whether or not it can
        // reach the API server.
        let partitioned = observed.unreachable_since.is_some_and(|since| {
            self.api_outage_since
                .is_none_or(|outage_start| since < outage_start)
        });
        // Missing heartbeats imply a network failure only if the machine has power and is not
        // already recovering.
        let disconnected = partitioned && powered && observed.heartbeat_resumes_at.is_none();
        let node = object::Node {
            removed_at: observed.removed_at,
            powered,
            connected: !disconnected,
            api_writable: self.api_outage_since.is_none(),
            unreachable_since: observed.unreachable_since,
            heartbeat_resumes_at: observed.heartbeat_resumes_at,
            connected_since: if observed.ready {
                observed.last_transition_time
            } else {
                Millis::ZERO
            },
            not_ready_since,
            taint_queued_at: not_ready_since.filter(|_| observed.no_execute_since.is_none()),
            no_execute_since: observed.no_execute_since.filter(|_| exists),
            cordoned: observed.cordoned,
            out_of_service: observed.out_of_service.filter(|_| exists),
            ..object::Node::new(observed.spec.clone())
        };
        self.put_node(id, node);
        if exists {
            self.attach_detach.set_node_ready(id, observed.ready);
            self.attach_detach
                .set_node_out_of_service(id, observed.out_of_service.is_some());
        } else {
            self.attach_detach.delete_node(id);
        }
    }

    fn restore_claim(&mut self, observed: &Claim) -> RestoreResult {
        let spec = &observed.spec;
        let referrer = ("pvc", &observed.spec.name);
        let volume = spec
            .volume_name
            .as_ref()
            .and_then(|name| self.volume_named(name));
        let (volume, bound) = match (observed.phase, &spec.volume_name) {
            (ClaimPhase::Pending, _) => (None, false),
            (_, None) => return invalid(referrer, SnapshotProblem::MissingBinding),
            (ClaimPhase::Bound, Some(name)) => {
                (Some(require_reference(volume, referrer, "pv", name)?), true)
            }
            (ClaimPhase::Lost, Some(name)) => {
                let volume = volume.unwrap_or_else(|| self.add_deleted_volume(name));
                (Some(volume), true)
            }
        };

        let selected_node = observed
            .selected_node
            .as_ref()
            .and_then(|name| self.node_named(name));
        let capacity = bound.then(|| observed.capacity.as_ref().unwrap_or(&spec.size).clone());
        let claim = object::Claim {
            volume,
            bound,
            // `restore_volume_binding` clears this if the PV refers back to the PVC.
            claim_ref_mismatch: bound,
            capacity,
            selected_node,
            fs_resize_pending_since: observed.fs_resize_pending_since,
            driver_call: observed.driver_call,
            last_error: observed.last_error,
            deletion_requested_at: observed.deletion_requested_at,
            ..self.new_claim(spec.clone())
        };
        self.push_claim(claim);
        Ok(())
    }

    fn restore_claim_owners(&mut self, claims: &[Claim]) {
        for (index, Claim { spec, owner, .. }) in claims.iter().enumerate() {
            match owner {
                Some(ClaimOwner::Pod(name)) => {
                    self.claims[index].owning_pod = self.pod_named(&spec.namespace, name)
                }
                Some(ClaimOwner::Workload(name)) => {
                    self.claims[index].owning_workload = self.workload_named(&spec.namespace, name);
                }
                None => {}
            }
        }
    }

    /// Adds a placeholder for a deleted PV that is still referenced.
    fn add_deleted_volume(&mut self, name: &Name) -> VolumeId {
        let id = VolumeId(self.volumes.len() as u32);
        // Only the PV's name is known, so use it as a placeholder for the driver and `claimRef`.
        let unknown = || name.clone();
        let spec = Volume::bound(name.clone(), unknown(), unknown(), unknown()).spec;
        self.push_volume(object::Volume {
            phase: VolumePhase::Deleted,
            ..object::Volume::new(spec)
        });
        id
    }

    /// Adds a placeholder for a deleted PVC that a PV still refers to.
    fn add_deleted_claim(&mut self, claim_ref: &ClaimRef) -> ClaimId {
        let id = ClaimId(self.claims.len() as u32);
        let spec = Claim::pending(claim_ref.namespace.clone(), claim_ref.name.clone()).spec;
        let claim = object::Claim {
            removed: true,
            ..self.new_claim(spec)
        };
        self.push_claim(claim);
        id
    }

    fn restore_volume_binding(&mut self, index: usize, observed: &Volume) -> RestoreResult {
        let referrer = ("pv", &observed.spec.name);
        let claim = match (observed.phase, &observed.spec.claim_ref) {
            (VolumePhase::Available, _) => None,
            (_, None) => return invalid(referrer, SnapshotProblem::MissingBinding),
            (VolumePhase::Bound, Some(claim_ref)) => {
                let found = self.claim_named(&claim_ref.namespace, &claim_ref.name);
                Some(require_reference(found, referrer, "pvc", &claim_ref.name)?)
            }
            (_, Some(claim_ref)) => Some(self.add_deleted_claim(claim_ref)),
        };
        let volume = &mut self.volumes[index];
        volume.phase = observed.phase;
        volume.deletion_requested_at = observed.deletion_requested_at;
        volume.claim = claim;
        if let Some(claim) = claim {
            // The model uses `spec.claim_ref` only to reserve an unbound PV for a PVC by name. The
            // PVC that a PV is or was bound to is stored in `volume.claim` instead.
            volume.spec.claim_ref = None;
            let claim = &mut self.claims[claim.index()];
            if claim.volume == Some(VolumeId(index as u32)) {
                claim.claim_ref_mismatch = false;
            }
        }
        Ok(())
    }

    fn restore_workload(&mut self, observed: &Workload) {
        let oldest = observed
            .old_templates
            .first()
            .map(|(revision, _)| *revision);
        self.push_workload(object::Workload {
            current_revision: observed
                .current_revision
                .or(oldest)
                .unwrap_or(observed.revision),
            missed_deletion: None,
            spec: observed.spec.clone(),
            template: Arc::new(observed.spec.template.clone()),
            revision: observed.revision,
            replica_sets: observed.replica_sets.clone().unwrap_or_default(),
            old_templates: observed.old_templates.clone(),
            pods_created: observed.pods_created,
            pods: Vec::new(),
            removed: false,
        });
    }

    fn restore_pod(&mut self, observed: &Pod) -> RestoreResult {
        let spec = &observed.spec;
        let referrer = ("pod", &observed.spec.name);
        let id = PodId(self.pods.len() as u32);
        let node = match &observed.node {
            Some((name, since)) => Some((
                require_reference(self.node_named(name), referrer, "node", name)?,
                *since,
            )),
            None if observed.phase != PodPhase::Pending => {
                return invalid(referrer, SnapshotProblem::MissingBinding);
            }
            None => None,
        };
        let owner = match &observed.owner {
            Some(owner) => {
                let found = self.workload_named(&spec.namespace, &owner.workload);
                let workload = require_reference(found, referrer, "workload", &owner.workload)?;
                Some(Owner {
                    workload,
                    revision: owner.revision,
                    ordinal: owner.ordinal,
                })
            }
            None => None,
        };

        let powered = node.is_some_and(|(node, _)| self.nodes[node.index()].powered);
        let process_running = powered
            && observed
                .process_running
                .unwrap_or(observed.phase == PodPhase::Running);
        let running_since = observed
            .started_at
            .or(node.map(|(_, since)| since))
            .filter(|_| process_running);
        let stopped_at = observed
            .deletion_requested_at
            .filter(|_| observed.phase == PodPhase::Stopped && powered);
        self.push_pod(object::Pod {
            spec: Arc::new(spec.clone()),
            name: spec.name.clone(),
            owner,
            orphaned_by: observed.orphaned_by.clone(),
            node,
            selected_node: None,
            phase: observed.phase,
            ready: observed.ready,
            containers_ready: true,
            unwritten_volumes: Vec::new(),
            deletion_requested_at: observed.deletion_requested_at,
            removed: observed.removed,
            volumes: None,
            in_desired_state: false,
            process_running,
            mounted_at: observed
                .mounted_at
                .filter(|_| powered)
                .or(running_since)
                .or(stopped_at),
            running_since,
            unschedulable: Vec::new(),
            multi_attach_events: observed.multi_attach_events,
            last_multi_attach_at: observed.last_multi_attach_at,
            last_attempt_generation: 0,
        });
        if let Some(owner) = owner.filter(|_| !observed.removed) {
            self.add_to_workload(owner.workload, id, owner.ordinal);
        }
        if let Some((node, _)) = node {
            self.nodes[node.index()].pods.push(id);
            self.resolve_pod_volumes(id);
        }
        Ok(())
    }

    fn restore_attachment(&mut self, observed: &Attachment) -> RestoreResult {
        let referrer = ("volumeattachment", &observed.volume);
        let volume = require_reference(
            self.volume_named(&observed.volume),
            referrer,
            "pv",
            &observed.volume,
        )?;
        let node = require_reference(
            self.node_named(&observed.node),
            referrer,
            "node",
            &observed.node,
        )?;
        let Err(index) = self.attachment_index(volume, node) else {
            return invalid(referrer, SnapshotProblem::Duplicate);
        };

        let multi_attach_allowed = self.access_modes_of(volume).is_multi_attach_allowed();
        let attached_in_backend = observed.attached_in_backend.unwrap_or(observed.attached);
        if attached_in_backend
            && !multi_attach_allowed
            && let Some(other) = self
                .attachments_of(volume)
                .find(|other| other.attached_in_backend)
        {
            let other = self.nodes[other.node.index()].spec.name.clone();
            return invalid(referrer, SnapshotProblem::MultiAttached(other));
        }

        if observed.on_old_machine {
            // Another machine has since registered under this node name. Restored attachments have
            // generation 0, so a different generation on the node marks them as stale.
            self.nodes[node.index()].machine_generation = 1;
        }
        self.attachments.insert(
            index,
            object::VolumeAttachment {
                volume,
                node,
                machine_generation: 0,
                attached: observed.attached,
                deleting: observed.deleting,
                attached_in_backend,
                last_error: observed.error.map(|error| error.rule),
            },
        );
        self.restore_attachment_operation(observed, volume, node);
        Ok(())
    }

    /// Restores the attach/detach controller's state for an attachment, and its pending CSI call.
    fn restore_attachment_operation(
        &mut self,
        observed: &Attachment,
        volume: VolumeId,
        node: NodeId,
    ) {
        let multi_attach_allowed = self.access_modes_of(volume).is_multi_attach_allowed();
        // If the volume is already attached, a pending or failed call can only be a detach.
        let kind = if observed.attached || observed.deleting {
            OperationKind::Detach
        } else {
            OperationKind::Attach
        };
        // The controller adds an attachment to its actual state only once a call has returned.
        let is_first_attach = kind == OperationKind::Attach && observed.error.is_none();
        if !is_first_attach {
            let confirmed = observed.attached && observed.error.is_none();
            self.attach_detach.restore_attachment(
                volume,
                node,
                multi_attach_allowed,
                confirmed,
                observed.deleting,
            );
            self.attach_detach
                .set_detach_requested_at(volume, node, observed.detach_requested_at);
        }

        let last_failure = observed.error.map(|error| (error.at, error.count.max(1)));
        if observed.call_started_at.is_some() || last_failure.is_some() {
            let call = self.attach_detach.restore_operation(
                volume,
                node,
                multi_attach_allowed,
                kind,
                observed.call_started_at.is_some(),
                last_failure,
            );
            if let Some(started_at) = observed.call_started_at {
                let duration = self.duration_of(|timings| kind.duration(timings));
                self.in_flight_calls.push(InFlightCall {
                    call,
                    started_at,
                    ends_at: started_at + duration,
                    fault: None,
                });
            }
        }
    }

    /// Restores a node's `volumesInUse` and `volumesAttached`.
    fn restore_volume_usage(&mut self, id: NodeId, observed: &Node) {
        let index = id.index();
        let mut in_use = Vec::new();
        if let Some(names) = &observed.volumes_in_use {
            // A node may still list a deleted volume.
            for volume in names.iter().filter_map(|name| self.volume_named(name)) {
                insert_sorted(&mut in_use, volume);
            }
        } else {
            // `volumesInUse` was not observed, so infer it from the node's pods. An unreachable
            // node cannot report an unmount, so its attached volumes also count as in use.
            in_use = self.volumes_in_use(id);
            if observed.unreachable_since.is_some() {
                for attachment in self.attachments.iter().filter(|other| other.node == id) {
                    insert_sorted(&mut in_use, attachment.volume);
                }
            }
        }

        self.attach_detach.set_volumes_in_use(id, &in_use);
        let attached = self.attach_detach.volumes_attached(id).to_vec();
        let node_object = &mut self.nodes[index];
        node_object.volumes_in_use = in_use;
        node_object.volumes_attached = attached;
        self.mark_node_status_dirty(id);

        // If the kubelet has not yet reported a volume in `volumesInUse`, that update has been
        // pending since the first pod with such a volume was scheduled.
        let node_object = &self.nodes[index];
        let has_unreported_volume = |pod: &&object::Pod| {
            let mut volumes = pod.volumes.iter().flatten();
            volumes.any(|volume| {
                !(node_object.volumes_in_use).contains(&self.attached_as(*volume, id))
                    && self.is_attachable(*volume)
            })
        };
        let pods = node_object
            .pods
            .iter()
            .map(|id| &self.pods[id.index()])
            .filter(has_unreported_volume);
        let since = pods
            .filter_map(|pod| pod.node)
            .map(|(_, since)| since)
            .min();
        if node_object.status_dirty_since.is_some() && since.is_some() {
            self.nodes[index].status_dirty_since = since;
        }
    }

    /// Records each running pod as a current writer of the volumes that it can write to.
    fn restore_write_sessions(&mut self) {
        for id in self.live_pods.clone() {
            let pod = &self.pods[id.index()];
            if !pod.process_running {
                continue;
            }
            let (Some(node), Some(start)) = (pod.node_id(), pod.running_since) else {
                continue;
            };
            for volume in pod.volumes.clone().unwrap_or_default() {
                if self.can_write(id, volume) {
                    let session = WriteSession {
                        start,
                        interrupted: !self.is_disk_reachable(volume, node),
                        ..self.new_write_session(id, node, volume)
                    };
                    self.update_writes(volume, |writes| writes.push(session));
                }
            }
        }
    }

    /// Infers ReplicaSets that were not observed, with their current pod count as the desired
    /// count.
    fn restore_replica_sets(&mut self, observed: &[Workload]) {
        for (index, observed) in observed.iter().enumerate() {
            if observed.replica_sets.is_some() || observed.spec.kind == WorkloadKind::StatefulSet {
                continue;
            }
            let workload = &self.workloads[index];
            let active = workload
                .pods
                .iter()
                .map(|id| &self.pods[id.index()])
                .filter(|pod| pod.is_active());
            let revisions: Vec<u32> = active.filter_map(|pod| Some(pod.owner?.revision)).collect();
            let mut sets: Vec<ReplicaSet> = Vec::new();
            for &revision in &revisions {
                let replicas = revisions.iter().filter(|&&other| other == revision).count() as u32;
                insert_sorted(&mut sets, ReplicaSet { revision, replicas });
            }
            self.workloads[index].replica_sets = sets;
        }
    }

    /// Restores the in-memory state of the controllers, and the errors that they have reported.
    fn restore_controller_state(&mut self) {
        self.update_zone_states(&mut EventLog::new());
        for node in &self.nodes {
            if let Some(tainted_at) = node.no_execute_since
                && let Some(zone) = self.zones.get_mut(&node.spec.zone)
            {
                let next = tainted_at + zone.eviction_interval.unwrap_or_default();
                zone.next_taint_at = zone.next_taint_at.max(next);
            }
        }

        for index in 0..self.claims.len() {
            let id = ClaimId(index as u32);
            let claim = &self.claims[index];
            if !claim.removed && (!claim.bound || self.is_claim_lost(id)) {
                self.claims[index].last_error = claim.last_error.or(self.claim_pending_reason(id));
            }
        }

        for index in 0..self.volumes.len() {
            let volume = &self.volumes[index];
            if volume.exists()
                && (volume.deletion_requested_at.is_some() || volume.should_delete_backing_volume())
            {
                let blocker = self.volume_delete_blocker(VolumeId(index as u32));
                // No object records when the failures began, so assume time zero.
                self.volumes[index].delete_failing_since = (blocker.is_some()
                    && volume.should_delete_backing_volume())
                .then_some(Millis::ZERO);
                self.volumes[index].delete_blocker = blocker;
            }
        }

        let mut cache = SchedulerCache::default();
        for id in self.live_pods.clone() {
            self.restore_pod_progress(id, &mut cache);
        }
        self.request_reconcile();
    }

    /// For a scheduled pod, restores whether a Multi-Attach error was already reported. For an
    /// unscheduled pod, restores the node selected for it or the reasons why it is unschedulable.
    fn restore_pod_progress(&mut self, id: PodId, cache: &mut SchedulerCache) {
        let pod = &self.pods[id.index()];
        if let Some(node) = pod.node_id() {
            if pod.multi_attach_events > 0 {
                for &volume in pod.volumes.iter().flatten() {
                    self.attach_detach.mark_multi_attach_reported(volume, node);
                }
            }
            return;
        }

        let selected = self
            .claims_of(pod)
            .flatten()
            .map(|claim| &self.claims[claim.index()])
            .filter(|claim| !claim.bound)
            .find_map(|claim| claim.selected_node);
        let is_deleted = |node: &NodeId| self.nodes[node.index()].removed_at.is_some();
        match self.find_node(id, cache) {
            // The scheduler is waiting for the pod's volumes to be provisioned on that node.
            Ok(node) if selected == Some(node) => self.restore_selected_node(id, node, cache),
            // The node that was selected for provisioning has been deleted since.
            Err(_) if let Some(node) = selected.filter(is_deleted) => {
                self.restore_selected_node(id, node, cache);
            }
            Err(reasons) => self.pods[id.index()].unschedulable = reasons,
            Ok(_) => {}
        }
    }

    fn restore_selected_node(&mut self, id: PodId, node: NodeId, cache: &mut SchedulerCache) {
        self.pods[id.index()].selected_node = Some(node);
        self.nodes[node.index()].pods.push(id);
        // The pod now counts against the node, so the cached node summaries are out of date.
        *cache = SchedulerCache::default();
    }
}

impl ClusterSnapshot {
    fn validate_unique_names(&self) -> RestoreResult {
        require_unique("csidriver", &self.drivers, |driver| (None, &driver.name))?;
        require_unique("storageclass", &self.classes, |class| (None, &class.name))?;
        require_unique("node", &self.nodes, |node| (None, &node.spec.name))?;
        require_unique("pv", &self.volumes, |volume| (None, &volume.spec.name))?;

        require_unique("pvc", &self.claims, |claim| {
            (Some(&claim.spec.namespace), &claim.spec.name)
        })?;
        require_unique("workload", &self.workloads, |workload| {
            let template = &workload.spec.template;
            (Some(&template.namespace), &template.name)
        })?;

        let pods = self.pods.iter().filter(|pod| !pod.removed);
        require_unique("pod", pods, |pod| {
            (Some(&pod.spec.namespace), &pod.spec.name)
        })
    }
}
