//! Handles the commands of users and the environment. Each command is validated, in the order of
//! [`Rule::ALL`](crate::cluster::Rule::ALL), before it changes anything.

use crate::cluster::api::call::AttachOperation;
use crate::cluster::api::command::{Actor, Command};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId, WorkloadId};
use crate::cluster::api::object::{Node, TaintEffect, Workload};
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::rule::{Rejection, Rule};
use crate::cluster::api::scheduling::Taint;
use crate::cluster::api::spec::{
    ClaimSpec, Label, NodeSpec, PodSpec, WorkloadKind, WorkloadSpec, ZONE,
};
use crate::cluster::state::world::{CallFault, EventLog, World, reject};
use crate::names::{Name, NodeId, Zone};
use alloc::sync::Arc;
use alloc::vec::Vec;

type ApiResult = Result<(), Rejection>;

impl World {
    /// Validates and applies a command that neither advances time nor runs a controller.
    pub(crate) fn handle_command(&mut self, command: &Command, log: &mut EventLog) -> ApiResult {
        if self.api_outage_since.is_some() && command.actor() == Actor::User {
            return reject(Rule::ApiNotWritable, ObjectRefs::default());
        }
        match command {
            Command::CreateClaim(spec) => self.create_claim(spec, log),
            Command::DeleteClaim(id) => self.delete_claim(*id, log),
            Command::ForceDeleteClaim(id) => {
                self.delete_claim(*id, log)?;
                self.remove_claim(*id, log);
                Ok(())
            }
            Command::CompleteClaim(id, spec) => self.complete_claim(*id, spec, log),
            Command::ResizeClaim(id, size) => self.resize_claim(*id, size, log),
            Command::ResizeClaimTemplate(id, size) => self.resize_claim_template(*id, size, log),
            Command::SetAllowVolumeExpansion(id, allow) => {
                self.set_allow_volume_expansion(*id, *allow, log)
            }
            Command::UpdateStorageClass(id, class) => self.update_class(*id, class, log),
            Command::CreateStorageClass(class) => self.create_storage_class(class, log),
            Command::DeleteStorageClass(id) => self.delete_storage_class(*id, log),
            Command::CreateVolume(spec) => self.create_volume(spec, log),
            Command::CreateReleasedVolume(spec) => self.create_released_volume(spec, log),
            Command::UpdateVolume(id, spec) => self.update_volume(*id, spec, log),
            Command::ForceDeleteVolume(id) => self.force_delete_volume(*id, log),
            Command::DeleteVolume(id) => self.delete_volume(*id, log),
            Command::ClearClaimRef { volume, uid_only } => {
                self.clear_claim_ref(*volume, *uid_only, log)
            }
            Command::SetClaimRef(id, claim) => self.set_claim_ref(*id, Some(claim.clone()), log),
            Command::SetReclaimPolicy(id, policy) => self.set_reclaim_policy(*id, *policy, log),
            Command::FinishPod { pod, succeeded } => {
                self.require_pod(*pod)?;
                self.finish_pod(*pod, *succeeded, log);
                Ok(())
            }
            Command::SetContainersReady(pod, are_ready) => {
                self.require_pod(*pod)?;
                self.set_containers_ready(*pod, *are_ready, log);
                Ok(())
            }
            Command::SetUnwrittenVolumes(pod, volumes) => {
                self.require_pod(*pod)?;
                self.set_unwritten_volumes(*pod, volumes, log);
                self.record_update(log, ObjectRefs::pod(*pod))
            }
            Command::SetPodLabels(id, labels) => self.set_pod_labels(*id, labels, log),
            Command::CreatePod(spec) => self.create_pod(spec, log),
            Command::Write {
                pod,
                claim,
                record,
                sync,
            } => self.write(*pod, claim, record, *sync, log),
            Command::DeletePod(id) => self.delete_pod(*id, log),
            Command::ForceDeletePod(id) => self.force_delete_pod(*id, log),
            Command::CreateWorkload(spec) => self.create_workload(spec, log),
            Command::Rollout(id) => self.rollout(*id, log),
            Command::RolloutUndo(id) => self.rollout_undo(*id, log),
            Command::ReplaceWorkload {
                workload,
                spec,
                revision,
            } => self.replace_workload(*workload, spec, *revision, log),
            Command::SetStrategy(id, kind) => self.set_strategy(*id, *kind, log),
            Command::DeleteWorkload { workload, orphan } => {
                self.delete_workload(*workload, *orphan, log)
            }
            Command::Scale(id, replicas) => self.scale(*id, *replicas, log),
            Command::SetNodeLabels(id, labels) => self.set_node_labels(*id, labels, log),
            Command::PowerOff(id) => self.power_off(*id, log),
            Command::PowerOn(id) => self.power_on(*id, log),
            Command::Disconnect(id) => self.disconnect(*id, log),
            Command::Connect(id) => self.connect(*id, log),
            Command::TaintOutOfService(id, effect) => {
                self.set_out_of_service_taint(*id, Some(*effect), log)
            }
            Command::RemoveOutOfServiceTaint(id) => self.set_out_of_service_taint(*id, None, log),
            Command::AddTaint(id, taint) => self.add_taint(*id, taint, log),
            Command::RemoveTaint(id, key) => self.remove_taint(*id, key, log),
            Command::DeleteQuota(namespace, name) => {
                self.delete_quota(namespace, name, log);
                Ok(())
            }
            Command::Cordon(id) => self.set_cordoned(*id, true, log),
            Command::Uncordon(id) => self.set_cordoned(*id, false, log),
            Command::DeleteNode(id) => self.delete_node(*id, log),
            Command::RegisterNode(spec) => self.register_node(spec, log),
            Command::RestartControllers => {
                self.restart_controllers(log);
                Ok(())
            }
            Command::StartApiOutage => {
                self.start_api_outage(log);
                Ok(())
            }
            Command::EndApiOutage => {
                self.end_api_outage(log);
                Ok(())
            }
            Command::RemoveAttachment(volume, node) => self.remove_attachment(*volume, *node, log),
            Command::DropCallResponse(volume, node) => {
                self.inject_call_fault(*volume, *node, CallFault::ResponseLost, log)
            }
            Command::FailCall(volume, node) => {
                self.inject_call_fault(*volume, *node, CallFault::Failed, log)
            }
            Command::Stall(operation) => self.stall(*operation, log),
            Command::Repair(operation) => {
                self.repair(*operation, log);
                Ok(())
            }
            // `World::execute` handles these.
            Command::Advance(_)
            | Command::Settle(_)
            | Command::Tick
            | Command::RunController(_) => Ok(()),
        }
    }

    /// Checks that the Node object exists.
    fn require_node(&self, id: NodeId) -> ApiResult {
        match self.node(id) {
            Some(node) if node.removed_at.is_none() => Ok(()),
            _ => reject(Rule::NodeNotFound, ObjectRefs::node(id)),
        }
    }

    /// Checks that the machine is known, even if its Node object has been deleted.
    fn require_machine(&self, id: NodeId) -> ApiResult {
        match self.node(id) {
            Some(_) => Ok(()),
            None => reject(Rule::NodeNotFound, ObjectRefs::node(id)),
        }
    }

    pub(crate) fn require_pod(&self, id: PodId) -> ApiResult {
        match self.pod(id) {
            Some(pod) if !pod.removed => Ok(()),
            _ => reject(Rule::PodNotFound, ObjectRefs::pod(id)),
        }
    }

    fn require_workload(&self, id: WorkloadId) -> ApiResult {
        match self.workload(id) {
            Some(workload) if !workload.removed => Ok(()),
            _ => reject(Rule::WorkloadNotFound, ObjectRefs::workload(id)),
        }
    }

    fn record_no_op(&self, log: &mut EventLog, refs: ObjectRefs) -> ApiResult {
        self.record_event(log, Actor::User, EventKind::NothingToDo, refs);
        Ok(())
    }

    fn validate_claim(spec: &ClaimSpec) -> ApiResult {
        spec.validate()
            .or_else(|rule| reject(rule, ObjectRefs::default().with_name(&spec.name)))
    }

    fn create_claim(&mut self, spec: &ClaimSpec, log: &mut EventLog) -> ApiResult {
        if let Some(claim) = self.claim_named(&spec.namespace, &spec.name) {
            let refs = ObjectRefs::claim(claim).with_name(&spec.name);
            return reject(Rule::AlreadyExists, refs);
        }
        World::validate_claim(spec)?;
        self.add_claim(spec.clone(), Actor::User, log);
        Ok(())
    }

    fn delete_claim(&mut self, id: ClaimId, log: &mut EventLog) -> ApiResult {
        let Some(claim) = self.claim(id).filter(|claim| !claim.removed) else {
            return reject(Rule::ClaimNotFound, ObjectRefs::claim(id));
        };
        let pod_count = self
            .pods_protecting_claim(&claim.spec.namespace, &claim.spec.name)
            .count();
        let now = self.now;
        self.claims[id.index()]
            .deletion_requested_at
            .get_or_insert(now);
        let refs = ObjectRefs::claim(id).with_count(pod_count);
        self.record_event(log, Actor::User, EventKind::ClaimTerminating, refs);
        self.bump_generation();
        Ok(())
    }

    fn complete_claim(&mut self, id: ClaimId, spec: &ClaimSpec, log: &mut EventLog) -> ApiResult {
        let Some(claim) = self.claim(id).filter(|claim| !claim.removed) else {
            return reject(Rule::ClaimNotFound, ObjectRefs::claim(id));
        };
        let mut new = claim.spec.clone();
        new.volume_name = new.volume_name.or_else(|| spec.volume_name.clone());
        if new.class.is_none() && !new.explicitly_no_class {
            (new.class, new.explicitly_no_class) = (spec.class.clone(), spec.explicitly_no_class);
        }
        if claim.bound || new == claim.spec {
            return self.record_no_op(log, ObjectRefs::claim(id));
        }
        let class = self.class_named(new.class.as_ref());
        let claim = &mut self.claims[id.index()];
        (claim.spec, claim.class, claim.last_error) = (new, class, None);
        self.record_update(log, ObjectRefs::claim(id))
    }

    /// Records a change that may make a pending pod schedulable.
    pub(crate) fn record_update(&mut self, log: &mut EventLog, refs: ObjectRefs) -> ApiResult {
        self.record_event(log, Actor::User, EventKind::Updated, refs);
        self.bump_generation();
        Ok(())
    }

    fn set_pod_labels(&mut self, id: PodId, labels: &[Label], log: &mut EventLog) -> ApiResult {
        self.require_pod(id)?;
        let spec = Arc::make_mut(&mut self.pods[id.index()].spec);
        Arc::make_mut(&mut spec.scheduling).labels = labels.into();
        self.index_pod_labels(id);
        self.record_update(log, ObjectRefs::pod(id))
    }

    fn set_node_labels(&mut self, id: NodeId, labels: &[Label], log: &mut EventLog) -> ApiResult {
        self.require_node(id)?;
        let node = &mut self.nodes[id.index()];
        node.spec.zone = Label::find(labels, ZONE).map(Zone::new_unchecked);
        (node.spec.labels, node.labels) = (labels.into(), labels.into());
        self.update_zone_states(log);
        self.record_update(log, ObjectRefs::node(id))
    }

    fn create_pod(&mut self, spec: &PodSpec, log: &mut EventLog) -> ApiResult {
        // A real API server accepts any `nodeName`. The model refers to nodes by ID, so it cannot
        // represent a pod that is bound to a node that has never existed.
        if let Some(name) = &spec.node_name
            && self.node_named(name).is_none()
        {
            return reject(Rule::NodeNotFound, ObjectRefs::default().with_name(name));
        }
        if let Some(pod) = self.pod_named(&spec.namespace, &spec.name) {
            let refs = ObjectRefs::pod(pod).with_name(&spec.name);
            return reject(Rule::AlreadyExists, refs);
        }
        let spec = Arc::new(spec.clone());
        self.add_pod(spec.name.clone(), spec, None, Actor::User, log);
        Ok(())
    }

    fn delete_pod(&mut self, id: PodId, log: &mut EventLog) -> ApiResult {
        self.require_pod(id)?;
        if self.pods[id.index()].deletion_requested_at.is_some() {
            return self.record_no_op(log, ObjectRefs::pod(id));
        }
        self.terminate_pod(id, Actor::User, log);
        Ok(())
    }

    fn force_delete_pod(&mut self, id: PodId, log: &mut EventLog) -> ApiResult {
        self.require_pod(id)?;
        let now = self.now;
        self.pods[id.index()]
            .deletion_requested_at
            .get_or_insert(now);
        self.remove_pod(id, Actor::User, log);
        Ok(())
    }

    fn create_workload(&mut self, spec: &WorkloadSpec, log: &mut EventLog) -> ApiResult {
        let template = &spec.template;
        if let Some(old) = self.workload_named(&template.namespace, &template.name) {
            let refs = ObjectRefs::workload(old).with_name(&template.name);
            return reject(Rule::AlreadyExists, refs);
        }

        for claim in &spec.claim_templates {
            World::validate_claim(claim)?;
        }
        let id = WorkloadId(self.workloads.len() as u32);
        self.push_workload(Workload {
            spec: spec.clone(),
            template: Arc::new(template.clone()),
            revision: 0,
            current_revision: 0,
            replica_sets: Vec::new(),
            old_templates: Vec::new(),
            pods_created: 0,
            missed_deletion: None,
            pods: Vec::new(),
            removed: false,
        });
        let refs = ObjectRefs::workload(id);
        self.record_event(log, Actor::User, EventKind::WorkloadCreated, refs);
        Ok(())
    }

    fn rollout(&mut self, id: WorkloadId, log: &mut EventLog) -> ApiResult {
        self.require_workload(id)?;
        let revision = self.latest_revision(id) + 1;
        let workload = &mut self.workloads[id.index()];
        let template = workload.template.clone();
        workload.switch_to(revision, template);
        let refs = ObjectRefs::workload(id);
        self.record_event(log, Actor::User, EventKind::TemplateChanged, refs);
        Ok(())
    }

    fn replace_workload(
        &mut self,
        id: WorkloadId,
        spec: &WorkloadSpec,
        revision: u32,
        log: &mut EventLog,
    ) -> ApiResult {
        self.require_workload(id)?;
        for claim in &spec.claim_templates {
            World::validate_claim(claim)?;
        }
        let workload = &mut self.workloads[id.index()];
        let template = Arc::new(spec.template.clone());
        if revision == workload.revision {
            workload.template = template;
        } else {
            workload.switch_to(revision, template);
        }
        workload.spec = spec.clone();
        self.index_workload(id);
        let refs = ObjectRefs::workload(id);
        self.record_event(log, Actor::User, EventKind::TemplateChanged, refs);
        Ok(())
    }

    fn rollout_undo(&mut self, id: WorkloadId, log: &mut EventLog) -> ApiResult {
        self.require_workload(id)?;
        let workload = &self.workloads[id.index()];
        let others = self
            .revisions(workload)
            .filter(|&revision| revision != workload.revision);
        let Some(revision) = others.max() else {
            return self.record_no_op(log, ObjectRefs::workload(id));
        };
        let template = workload.template_of(revision).clone();
        self.workloads[id.index()].switch_to(revision, template);
        self.index_workload(id);
        let refs = ObjectRefs::workload(id);
        self.record_event(log, Actor::User, EventKind::TemplateRestored, refs);
        Ok(())
    }

    /// Changes the update strategy of a Deployment. This is a no-op for a StatefulSet.
    fn set_strategy(
        &mut self,
        id: WorkloadId,
        kind: WorkloadKind,
        log: &mut EventLog,
    ) -> ApiResult {
        self.require_workload(id)?;
        let spec = &mut self.workloads[id.index()].spec;
        if spec.kind == kind || [spec.kind, kind].contains(&WorkloadKind::StatefulSet) {
            return self.record_no_op(log, ObjectRefs::workload(id));
        }
        spec.kind = kind;
        let refs = ObjectRefs::workload(id);
        self.record_event(log, Actor::User, EventKind::StrategyChanged, refs);
        Ok(())
    }

    fn delete_workload(&mut self, id: WorkloadId, orphan: bool, log: &mut EventLog) -> ApiResult {
        self.require_workload(id)?;
        let refs = ObjectRefs::workload(id);
        self.record_event(log, Actor::User, EventKind::WorkloadDeleted, refs);
        self.cascade_workload_deletion(id, orphan, log);
        Ok(())
    }

    /// Rejects any change to a StatefulSet's `volumeClaimTemplates`. Only the PVCs themselves can
    /// be expanded.
    fn resize_claim_template(
        &self,
        id: WorkloadId,
        size: &Quantity,
        log: &mut EventLog,
    ) -> ApiResult {
        self.require_workload(id)?;
        let templates = &self.workloads[id.index()].spec.claim_templates;
        if templates.iter().any(|template| template.size != *size) {
            return reject(Rule::ClaimTemplateImmutable, ObjectRefs::workload(id));
        }
        self.record_no_op(log, ObjectRefs::workload(id))
    }

    fn scale(&mut self, id: WorkloadId, replicas: u32, log: &mut EventLog) -> ApiResult {
        self.require_workload(id)?;
        let spec = &mut self.workloads[id.index()].spec;
        if spec.replicas == replicas {
            return self.record_no_op(log, ObjectRefs::workload(id));
        }
        spec.replicas = replicas;
        // The change triggers a sync, in which the controller notices any PVC that was deleted.
        self.workloads[id.index()].missed_deletion = None;
        let refs = ObjectRefs::workload(id).with_count(replicas as usize);
        self.record_event(log, Actor::User, EventKind::Scaled, refs);
        Ok(())
    }

    fn power_off(&mut self, id: NodeId, log: &mut EventLog) -> ApiResult {
        self.require_machine(id)?;
        if !self.nodes[id.index()].powered {
            return self.record_no_op(log, ObjectRefs::node(id));
        }
        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::Environment, EventKind::PoweredOff, refs);
        self.discard_page_cache(id, log);
        self.halt_machine(id);
        Ok(())
    }

    /// Powers off a machine and stops all its processes, without notifying the control plane.
    fn halt_machine(&mut self, id: NodeId) {
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        node.powered = false;
        node.heartbeat_resumes_at = None;
        node.unreachable_since.get_or_insert(now);
        for pod in node.pods.clone() {
            self.end_writing(pod);
            let pod = &mut self.pods[pod.index()];
            pod.process_running = false;
            pod.mounted_at = None;
            pod.running_since = None;
        }

        // Stop tracking the pods that were deleted from the API but were still running here.
        let pods = &self.pods;
        self.nodes[id.index()]
            .pods
            .retain(|pod| !pods[pod.index()].removed);
        self.live_pods
            .retain(|pod| !pods[pod.index()].removed || pods[pod.index()].process_running);
    }

    fn power_on(&mut self, id: NodeId, log: &mut EventLog) -> ApiResult {
        self.require_machine(id)?;
        if self.nodes[id.index()].powered {
            return self.record_no_op(log, ObjectRefs::node(id));
        }
        let boot_finished_at = self.now + self.duration_of(|timings| timings.boot);
        let node = &mut self.nodes[id.index()];
        node.powered = true;
        node.heartbeat_resumes_at = Some(boot_finished_at);
        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::Environment, EventKind::PoweredOn, refs);
        Ok(())
    }

    fn disconnect(&mut self, id: NodeId, log: &mut EventLog) -> ApiResult {
        self.require_machine(id)?;
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        if !node.connected {
            return self.record_no_op(log, ObjectRefs::node(id));
        }
        node.connected = false;
        node.unreachable_since.get_or_insert(now);
        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::Environment, EventKind::Disconnected, refs);
        Ok(())
    }

    fn connect(&mut self, id: NodeId, log: &mut EventLog) -> ApiResult {
        self.require_machine(id)?;
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        if node.connected {
            return self.record_no_op(log, ObjectRefs::node(id));
        }
        node.connected = true;
        if node.powered && node.heartbeat_resumes_at.is_none() {
            node.heartbeat_resumes_at = Some(now);
        }
        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::Environment, EventKind::Connected, refs);
        Ok(())
    }

    fn set_out_of_service_taint(
        &mut self,
        id: NodeId,
        effect: Option<TaintEffect>,
        log: &mut EventLog,
    ) -> ApiResult {
        self.require_node(id)?;
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        if node.out_of_service.map(|(effect, _)| effect) == effect {
            return self.record_no_op(log, ObjectRefs::node(id));
        }

        node.out_of_service = effect.map(|effect| (effect, now));
        self.attach_detach
            .set_node_out_of_service(id, effect.is_some());
        let kind = if effect.is_some() {
            EventKind::OutOfServiceTaintAdded
        } else {
            EventKind::OutOfServiceTaintRemoved
        };
        self.record_event(log, Actor::User, kind, ObjectRefs::node(id));
        self.request_reconcile();
        self.bump_generation();
        Ok(())
    }

    fn add_taint(&mut self, id: NodeId, taint: &Taint, log: &mut EventLog) -> ApiResult {
        self.require_node(id)?;
        self.nodes[id.index()].spec.taints.push(taint.clone());
        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::User, EventKind::TaintAdded, refs);
        self.bump_generation();
        Ok(())
    }

    fn remove_taint(&mut self, id: NodeId, key: &str, log: &mut EventLog) -> ApiResult {
        self.require_node(id)?;
        self.nodes[id.index()]
            .spec
            .taints
            .retain(|taint| *taint.key != *key);
        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::User, EventKind::TaintRemoved, refs);
        self.bump_generation();
        Ok(())
    }

    fn delete_quota(&mut self, namespace: &Name, name: &Name, log: &mut EventLog) {
        self.quotas
            .retain(|quota| quota.spec.namespace != *namespace || quota.spec.name != *name);
        let refs = ObjectRefs::default().with_name(name);
        self.record_event(log, Actor::User, EventKind::QuotaDeleted, refs);
    }

    fn set_cordoned(&mut self, id: NodeId, cordoned: bool, log: &mut EventLog) -> ApiResult {
        self.require_node(id)?;
        let node = &mut self.nodes[id.index()];
        if node.cordoned == cordoned {
            return self.record_no_op(log, ObjectRefs::node(id));
        }
        node.cordoned = cordoned;
        let kind = if cordoned {
            EventKind::Cordoned
        } else {
            EventKind::Uncordoned
        };
        self.record_event(log, Actor::User, kind, ObjectRefs::node(id));
        self.bump_generation();
        Ok(())
    }

    fn delete_node(&mut self, id: NodeId, log: &mut EventLog) -> ApiResult {
        self.require_node(id)?;
        let node = &mut self.nodes[id.index()];
        node.removed_at = Some(self.now);
        node.not_ready_since = None;
        node.taint_queued_at = None;
        node.no_execute_since = None;
        node.out_of_service = None;
        node.status_dirty_since = None;
        node.in_use_mismatch_since = None;
        node.volumes_attached.clear();
        for pod in node.pods.clone() {
            self.pods[pod.index()].ready = false;
        }
        self.attach_detach.delete_node(id);

        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::User, EventKind::NodeDeleted, refs);
        self.update_zone_states(log);
        self.request_reconcile();
        self.bump_generation();
        Ok(())
    }

    /// Registers a node. Pods that are still bound to its name start on the new machine.
    fn register_node(&mut self, spec: &NodeSpec, log: &mut EventLog) -> ApiResult {
        let new_node = Node {
            connected_since: self.now,
            ..Node::new(spec.clone())
        };
        let id = match self.node_named(&spec.name) {
            Some(id) if self.nodes[id.index()].removed_at.is_none() => {
                let refs = ObjectRefs::node(id).with_name(&spec.name);
                return reject(Rule::AlreadyExists, refs);
            }
            Some(id) => {
                self.discard_page_cache(id, log);
                self.halt_machine(id);
                let old = &self.nodes[id.index()];
                let replacement = Node {
                    machine_generation: old.machine_generation + 1,
                    pods: old.pods.clone(),
                    ..new_node
                };
                self.put_node(id, replacement);
                self.resync_pod_statuses(id);
                id
            }
            None => {
                let id = NodeId(self.nodes.len() as u32);
                self.put_node(id, new_node);
                id
            }
        };

        self.attach_detach.add_node(id);
        let refs = ObjectRefs::node(id);
        self.record_event(log, Actor::User, EventKind::NodeRegistered, refs);
        self.update_zone_states(log);
        self.mark_node_status_dirty(id);
        self.request_reconcile();
        self.bump_generation();
        Ok(())
    }

    fn remove_attachment(
        &mut self,
        volume: VolumeId,
        node: NodeId,
        log: &mut EventLog,
    ) -> ApiResult {
        let refs = ObjectRefs::volume(volume).with_node(Some(node));
        let Ok(index) = self.attachment_index(volume, node) else {
            return reject(Rule::AttachmentNotFound, refs);
        };
        self.attachments.remove(index);
        self.interrupt_writers(volume, node, log);
        // Any operation that the controller has in flight for the attachment becomes a no-op.
        self.attach_detach.mark_volume_detached(volume, node);
        self.record_event(log, Actor::User, EventKind::AttachmentRemoved, refs);
        self.request_reconcile();
        self.bump_generation();
        Ok(())
    }

    fn inject_call_fault(
        &mut self,
        volume: VolumeId,
        node: NodeId,
        fault: CallFault,
        log: &mut EventLog,
    ) -> ApiResult {
        let refs = ObjectRefs::volume(volume).with_node(Some(node));
        let is_target = |call: &AttachOperation| call.volume == volume && call.node == node;
        let mut calls = self.in_flight_calls.iter_mut();
        let Some(in_flight) = calls.find(|in_flight| is_target(&in_flight.call)) else {
            return reject(Rule::AttachmentNotFound, refs);
        };
        in_flight.fault = Some(fault);
        self.record_event(log, Actor::Environment, EventKind::CallFaultInjected, refs);
        Ok(())
    }
}
