//! Handles the commands of users and the environment. Each command is validated, in the order of
//! [`Rule::ALL`](crate::cluster::Rule::ALL), before it changes anything.

use crate::cluster::api::call::AttachOperation;
use crate::cluster::api::command::{Actor, Command};
use crate::cluster::api::event::{EventKind, ObjectRefs};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId, WorkloadId};
use crate::cluster::api::object::{Node, TaintEffect, Workload};
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::rule::{Rejection, Rule};
use crate::cluster::api::spec::{ClaimSpec, NodeSpec, PodSpec, WorkloadKind, WorkloadSpec};
use crate::cluster::state::world::{CallFault, EventLog, World, reject};
use crate::place::NodeId;
use alloc::sync::Arc;
use alloc::vec::Vec;

type ApiResult = Result<(), Rejection>;

impl World {
    pub(crate) fn handle_command(&mut self, command: &Command, log: &mut EventLog) -> ApiResult {
        if self.api_outage_since.is_some() && command.actor() == Actor::User {
            return reject(Rule::ApiNotWritable, ObjectRefs::default());
        }
        match command {
            Command::CreateClaim(spec) => self.create_claim(spec, log),
            Command::DeleteClaim(id) => self.delete_claim(*id, log),
            Command::ResizeClaim(id, size) => self.resize_claim(*id, size, log),
            Command::ResizeClaimTemplate(id, size) => self.resize_claim_template(*id, size, log),
            Command::SetAllowVolumeExpansion(id, allow) => {
                self.set_allow_volume_expansion(*id, *allow, log)
            }
            Command::CreateSnapshot(spec) => self.create_snapshot(spec, log),
            Command::DeleteSnapshot(id) => self.delete_snapshot(*id, log),
            Command::CreateStorageClass(class) => self.create_storage_class(class, log),
            Command::CreateVolume(spec) => self.create_volume(spec, log),
            Command::DeleteVolume(id) => self.delete_volume(*id, log),
            Command::ClearClaimRef(id, uid_only) => self.clear_claim_ref(*id, *uid_only, log),
            Command::SetReclaimPolicy(id, reclaim) => self.set_reclaim_policy(*id, *reclaim, log),
            Command::FinishPod(id, succeeded) => {
                self.require_pod(*id)?;
                self.finish_pod(*id, *succeeded, log);
                Ok(())
            }
            Command::CreatePod(spec) => self.create_pod(spec, log),
            Command::Write {
                pod,
                claim,
                record,
                sync,
            } => self.write((*pod, claim, record), *sync, log),
            Command::DeletePod(id) => self.delete_pod(*id, log),
            Command::ForceDeletePod(id) => self.force_delete_pod(*id, log),
            Command::CreateWorkload(spec) => self.create_workload(spec, log),
            Command::Rollout(id) => self.rollout(*id, log),
            Command::RolloutUndo(id) => self.rollout_undo(*id, log),
            Command::ReplaceWorkload(id, spec, revision) => {
                self.replace_workload(*id, spec, *revision, log)
            }
            Command::SetStrategy(id, kind) => self.set_strategy(*id, *kind, log),
            Command::DeleteWorkload(id, orphan) => self.delete_workload(*id, *orphan, log),
            Command::Scale(id, replicas) => self.scale(*id, *replicas, log),
            Command::PowerOff(id) => self.power_off(*id, log),
            Command::PowerOn(id) => self.power_on(*id, log),
            Command::Disconnect(id) => self.disconnect(*id, log),
            Command::Connect(id) => self.connect(*id, log),
            Command::TaintOutOfService(id, effect) => {
                self.set_out_of_service_taint(*id, Some(*effect), log)
            }
            Command::RemoveOutOfServiceTaint(id) => self.set_out_of_service_taint(*id, None, log),
            Command::RemoveTaint(id, key) => self.remove_taint(*id, key, log),
            Command::DeleteQuota(namespace, name) => {
                self.quotas
                    .retain(|quota| quota.namespace != *namespace || quota.name != *name);
                let refs = ObjectRefs {
                    name: Some(name.clone()),
                    ..ObjectRefs::default()
                };
                self.record_event(log, Actor::User, EventKind::QuotaDeleted, refs);
                Ok(())
            }
            Command::Cordon(id) => self.cordon(*id, true, log),
            Command::Uncordon(id) => self.cordon(*id, false, log),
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
            Command::DropSchedulerEvent(id) => self.drop_scheduler_event(*id, log),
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
            // Time and controller steps are handled elsewhere.
            Command::Advance(_)
            | Command::Settle(_)
            | Command::Tick
            | Command::RunController(_) => Ok(()),
        }
    }

    /// Checks that the Node object exists.
    fn require_node(&self, id: NodeId) -> Result<(), Rejection> {
        match self.node(id) {
            Some(node) if node.removed_at.is_none() => Ok(()),
            _ => reject(Rule::NodeNotFound, ObjectRefs::node(id)),
        }
    }

    /// Checks that the machine is known, even if its Node object has been deleted.
    fn require_machine(&self, id: NodeId) -> Result<(), Rejection> {
        self.node(id).map_or_else(
            || reject(Rule::NodeNotFound, ObjectRefs::node(id)),
            |_| Ok(()),
        )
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
        let refs = || ObjectRefs {
            name: Some(spec.name.clone()),
            ..ObjectRefs::default()
        };
        spec.validate().or_else(|rule| reject(rule, refs()))
    }

    fn create_claim(&mut self, spec: &ClaimSpec, log: &mut EventLog) -> ApiResult {
        if let Some(claim) = self.claim_named(&spec.namespace, &spec.name) {
            return reject(
                Rule::AlreadyExists,
                ObjectRefs {
                    name: Some(spec.name.clone()),
                    ..ObjectRefs::claim(claim)
                },
            );
        }
        World::validate_claim(spec)?;
        self.add_claim(spec.clone(), Actor::User, log);
        Ok(())
    }

    fn delete_claim(&mut self, id: ClaimId, log: &mut EventLog) -> ApiResult {
        let Some(claim) = self.claim(id).filter(|claim| !claim.removed) else {
            return reject(Rule::ClaimNotFound, ObjectRefs::claim(id));
        };
        let user_count = self
            .pods_protecting_claim(&claim.spec.namespace, &claim.spec.name)
            .count();
        let now = self.now;
        self.claims[id.index()]
            .deletion_timestamp
            .get_or_insert(now);
        self.record_event(
            log,
            Actor::User,
            EventKind::ClaimTerminating,
            ObjectRefs::claim(id).with_count(user_count),
        );
        self.bump_generation();
        Ok(())
    }

    fn create_pod(&mut self, spec: &PodSpec, log: &mut EventLog) -> ApiResult {
        let node = spec.node_name.as_ref();
        if let Some(name) = node.filter(|name| self.node_named(name).is_none()) {
            return reject(
                Rule::NodeNotFound,
                ObjectRefs {
                    name: Some(name.clone()),
                    ..ObjectRefs::default()
                },
            );
        }
        if let Some(pod) = self.pod_named(&spec.namespace, &spec.name) {
            return reject(
                Rule::AlreadyExists,
                ObjectRefs {
                    name: Some(spec.name.clone()),
                    ..ObjectRefs::pod(pod)
                },
            );
        }
        self.add_pod(
            spec.name.clone(),
            Arc::new(spec.clone()),
            None,
            Actor::User,
            log,
        );
        Ok(())
    }

    fn delete_pod(&mut self, id: PodId, log: &mut EventLog) -> ApiResult {
        self.require_pod(id)?;
        if self.pods[id.index()].deletion_timestamp.is_some() {
            return self.record_no_op(log, ObjectRefs::pod(id));
        }
        self.terminate_pod(id, Actor::User, log);
        Ok(())
    }

    fn force_delete_pod(&mut self, id: PodId, log: &mut EventLog) -> ApiResult {
        self.require_pod(id)?;
        let now = self.now;
        self.pods[id.index()].deletion_timestamp.get_or_insert(now);
        self.remove_pod(id, Actor::User, log);
        Ok(())
    }

    fn create_workload(&mut self, spec: &WorkloadSpec, log: &mut EventLog) -> ApiResult {
        let template = &spec.template;
        if let Some(old) = self.workload_named(&template.namespace, &template.name) {
            let name = Some(template.name.clone());
            return reject(
                Rule::AlreadyExists,
                ObjectRefs {
                    name,
                    ..ObjectRefs::workload(old)
                },
            );
        }
        spec.claim_templates
            .iter()
            .try_for_each(World::validate_claim)?;
        let id = WorkloadId(self.workloads.len() as u32);
        let template = Arc::new(template.clone());
        let created = Workload {
            spec: spec.clone(),
            template,
            revision: 0,
            replica_sets: Vec::new(),
            old_templates: Vec::new(),
            pods_created: 0,
            missed_deletion: None,
            pods: Default::default(),
            removed: false,
        };
        self.workloads.push(created);
        self.record_event(
            log,
            Actor::User,
            EventKind::WorkloadCreated,
            ObjectRefs::workload(id),
        );
        Ok(())
    }

    fn rollout(&mut self, id: WorkloadId, log: &mut EventLog) -> ApiResult {
        self.require_workload(id)?;
        self.workloads[id.index()].revision = self.latest_revision(id) + 1;
        self.record_event(
            log,
            Actor::User,
            EventKind::TemplateChanged,
            ObjectRefs::workload(id),
        );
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
        spec.claim_templates
            .iter()
            .try_for_each(World::validate_claim)?;
        let workload = &mut self.workloads[id.index()];
        let template = Arc::new(spec.template.clone());
        if revision == workload.revision {
            workload.template = template;
        } else {
            workload.switch_to(revision, template);
        }
        workload.spec = spec.clone();
        self.record_event(
            log,
            Actor::User,
            EventKind::TemplateChanged,
            ObjectRefs::workload(id),
        );
        Ok(())
    }

    fn rollout_undo(&mut self, id: WorkloadId, log: &mut EventLog) -> ApiResult {
        self.require_workload(id)?;
        let workload = &self.workloads[id.index()];
        let others = self
            .revisions(workload)
            .filter(|&other| other != workload.revision);
        let Some(other) = others.max() else {
            return self.record_no_op(log, ObjectRefs::workload(id));
        };
        let template = workload.template_of(other).clone();
        self.workloads[id.index()].switch_to(other, template);
        self.record_event(
            log,
            Actor::User,
            EventKind::TemplateRestored,
            ObjectRefs::workload(id),
        );
        Ok(())
    }

    /// Changes the update strategy of a Deployment. A StatefulSet has only one strategy in this
    /// model.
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
        self.record_event(
            log,
            Actor::User,
            EventKind::StrategyChanged,
            ObjectRefs::workload(id),
        );
        Ok(())
    }

    fn delete_workload(&mut self, id: WorkloadId, orphan: bool, log: &mut EventLog) -> ApiResult {
        self.require_workload(id)?;
        self.record_event(
            log,
            Actor::User,
            EventKind::WorkloadDeleted,
            ObjectRefs::workload(id),
        );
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
        if self.workloads[id.index()]
            .spec
            .claim_templates
            .iter()
            .any(|template| template.size != *size)
        {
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
        self.workloads[id.index()].missed_deletion = None;
        self.record_event(
            log,
            Actor::User,
            EventKind::Scaled,
            ObjectRefs::workload(id).with_count(replicas as usize),
        );
        Ok(())
    }

    fn power_off(&mut self, id: NodeId, log: &mut EventLog) -> ApiResult {
        self.require_machine(id)?;
        if !self.nodes[id.index()].powered {
            return self.record_no_op(log, ObjectRefs::node(id));
        }
        self.record_event(
            log,
            Actor::Environment,
            EventKind::PoweredOff,
            ObjectRefs::node(id),
        );
        self.discard_page_cache(id, log);
        self.stop_processes(id);
        Ok(())
    }

    /// Stops all processes on a machine without notifying the control plane.
    fn stop_processes(&mut self, id: NodeId) {
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        (node.powered, node.heartbeat_resumes_at) = (false, None);
        node.unreachable_since.get_or_insert(now);
        for pod in node.pods.clone() {
            self.end_writing(pod);
            let pod = &mut self.pods[pod.index()];
            (pod.process_running, pod.mounted_at, pod.running_since) = (false, None, None);
        }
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
        (node.powered, node.heartbeat_resumes_at) = (true, Some(boot_finished_at));
        self.record_event(
            log,
            Actor::Environment,
            EventKind::PoweredOn,
            ObjectRefs::node(id),
        );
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
        self.record_event(
            log,
            Actor::Environment,
            EventKind::Disconnected,
            ObjectRefs::node(id),
        );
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
        self.record_event(
            log,
            Actor::Environment,
            EventKind::Connected,
            ObjectRefs::node(id),
        );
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
        if node.out_of_service.map(|taint| taint.0) == effect {
            return self.record_no_op(log, ObjectRefs::node(id));
        }
        node.out_of_service = effect.map(|effect| (effect, now));
        self.controller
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

    fn remove_taint(&mut self, id: NodeId, key: &str, log: &mut EventLog) -> ApiResult {
        self.require_node(id)?;
        self.nodes[id.index()]
            .spec
            .taints
            .retain(|taint| *taint.key != *key);
        self.record_event(
            log,
            Actor::User,
            EventKind::TaintRemoved,
            ObjectRefs::node(id),
        );
        self.bump_generation();
        Ok(())
    }

    fn cordon(&mut self, id: NodeId, cordoned: bool, log: &mut EventLog) -> ApiResult {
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
        (
            node.not_ready_since,
            node.taint_queued_at,
            node.no_execute_since,
        ) = (None, None, None);
        (
            node.out_of_service,
            node.status_dirty_since,
            node.in_use_mismatch_since,
        ) = (None, None, None);
        node.volumes_attached.clear();
        for pod in node.pods.clone() {
            self.pods[pod.index()].ready = false;
        }
        self.controller.delete_node(id);
        self.record_event(
            log,
            Actor::User,
            EventKind::NodeDeleted,
            ObjectRefs::node(id),
        );
        self.update_zone_states(log);
        self.request_reconcile();
        self.bump_generation();
        Ok(())
    }

    /// Registers a node. Pods that are still bound to its name start on the new machine.
    fn register_node(&mut self, spec: &NodeSpec, log: &mut EventLog) -> ApiResult {
        let old = self.node_named(&spec.name);
        let id = old.unwrap_or(NodeId(self.nodes.len() as u32));
        match old {
            Some(_) if self.nodes[id.index()].removed_at.is_none() => {
                return reject(
                    Rule::AlreadyExists,
                    ObjectRefs {
                        name: Some(spec.name.clone()),
                        ..ObjectRefs::node(id)
                    },
                );
            }
            Some(_) => {
                self.discard_page_cache(id, log);
                self.stop_processes(id);
                let old = &self.nodes[id.index()];
                let (machine_generation, pods) = (old.machine_generation + 1, old.pods.clone());
                let created = Node {
                    machine_generation,
                    pods,
                    connected_since: self.now,
                    ..Node::new(spec.clone())
                };
                self.nodes[id.index()] = created;
                self.resync_pod_statuses(id);
            }
            None => self.nodes.push(Node {
                connected_since: self.now,
                ..Node::new(spec.clone())
            }),
        }
        self.controller.add_node(id);
        self.record_event(
            log,
            Actor::User,
            EventKind::NodeRegistered,
            ObjectRefs::node(id),
        );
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
        self.controller.mark_volume_detached(volume, node);
        self.record_event(log, Actor::User, EventKind::AttachmentRemoved, refs);
        self.request_reconcile();
        self.bump_generation();
        Ok(())
    }

    fn drop_scheduler_event(&mut self, id: PodId, log: &mut EventLog) -> ApiResult {
        self.require_pod(id)?;
        let now = self.now;
        let pod = &mut self.pods[id.index()];
        if pod.unschedulable.is_empty() || pod.missed_event_at.is_some() {
            return self.record_no_op(log, ObjectRefs::pod(id));
        }
        pod.missed_event_at = Some(now);
        self.record_event(
            log,
            Actor::Environment,
            EventKind::SchedulerEventDropped,
            ObjectRefs::pod(id),
        );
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
        let Some(in_flight) = self
            .in_flight_calls
            .iter_mut()
            .find(|in_flight| is_target(&in_flight.call))
        else {
            return reject(Rule::AttachmentNotFound, refs);
        };
        in_flight.fault = Some(fault);
        self.record_event(log, Actor::Environment, EventKind::CallFaultInjected, refs);
        Ok(())
    }
}
