//! What people, machines and chance do. Checks stand before changes, in the order of
//! [`Rule::ALL`](crate::cluster::Rule::ALL).

use crate::cluster::api::call::Call;
use crate::cluster::api::command::{Actor, Command};
use crate::cluster::api::event::{About, What};
use crate::cluster::api::id::{ClaimId, PodId, VolumeId, WorkloadId};
use crate::cluster::api::object::{Effect, Node, Workload};
use crate::cluster::api::quantity::Quantity;
use crate::cluster::api::rule::{Refusal, Rule};
use crate::cluster::api::spec::{ClaimSpec, NodeSpec, PodSpec, WorkloadKind, WorkloadSpec};
use crate::cluster::state::world::{Fault, Log, World, refuse};
use crate::place::NodeId;
use alloc::sync::Arc;
use alloc::vec::Vec;

type Answer = Result<(), Refusal>;

impl World {
    pub(crate) fn ask_api(&mut self, command: &Command, log: &mut Log) -> Answer {
        if self.unwritable.is_some() && command.actor() == Actor::Person {
            return refuse(Rule::NoWrites, About::default());
        }
        match command {
            Command::CreateClaim(spec) => self.create_claim(spec, log),
            Command::DeleteClaim(id) => self.delete_claim(*id, log),
            Command::ResizeClaim(id, size) => self.resize_claim(*id, size, log),
            Command::ResizeTemplate(id, size) => self.resize_template(*id, size, log),
            Command::AllowExpansion(id, allow) => self.allow_expansion(*id, *allow, log),
            Command::CreateSnapshot(spec) => self.create_snapshot(spec, log),
            Command::DeleteSnapshot(id) => self.delete_snapshot(*id, log),
            Command::CreateClass(class) => self.create_class(class, log),
            Command::CreateVolume(spec) => self.create_volume(spec, log),
            Command::DeleteVolume(id) => self.delete_volume(*id, log),
            Command::ClearClaimRef(id, uid_only) => self.clear_claim_ref(*id, *uid_only, log),
            Command::SetReclaim(id, reclaim) => self.set_reclaim(*id, *reclaim, log),
            Command::FinishPod(id, well) => {
                self.living_pod(*id)?;
                self.finish_pod(*id, *well, log);
                Ok(())
            }
            Command::CreatePod(spec) => self.create_pod(spec, log),
            Command::Write { pod, claim, word, sync } => self.write((*pod, claim, word), *sync, log),
            Command::DeletePod(id) => self.delete_pod(*id, log),
            Command::ForceDeletePod(id) => self.force_delete_pod(*id, log),
            Command::CreateWorkload(spec) => self.create_workload(spec, log),
            Command::Rollout(id) => self.rollout(*id, log),
            Command::Undo(id) => self.undo(*id, log),
            Command::ReplaceWorkload(id, spec, revision) => self.replace_workload(*id, spec, *revision, log),
            Command::SetStrategy(id, kind) => self.set_strategy(*id, *kind, log),
            Command::DeleteWorkload(id, orphan) => self.delete_workload(*id, *orphan, log),
            Command::Scale(id, replicas) => self.scale(*id, *replicas, log),
            Command::PowerOff(id) => self.power_off(*id, log),
            Command::PowerOn(id) => self.power_on(*id, log),
            Command::Disconnect(id) => self.disconnect(*id, log),
            Command::Connect(id) => self.connect(*id, log),
            Command::TaintOutOfService(id, effect) => self.out_of_service(*id, Some(*effect), log),
            Command::Untaint(id) => self.out_of_service(*id, None, log),
            Command::RemoveTaint(id, key) => self.remove_taint(*id, key, log),
            Command::DeleteQuota(namespace, name) => {
                self.quotas.retain(|quota| quota.namespace != *namespace || quota.name != *name);
                Ok(())
            }
            Command::Cordon(id) => self.cordon(*id, true, log),
            Command::Uncordon(id) => self.cordon(*id, false, log),
            Command::DeleteNode(id) => self.delete_node(*id, log),
            Command::Join(spec) => self.join(spec, log),
            Command::RestartControllers => {
                self.begin_anew(log);
                Ok(())
            }
            Command::LoseWrites => {
                self.stop_writing(log);
                Ok(())
            }
            Command::RegainWrites => {
                self.resume_writing(log);
                Ok(())
            }
            Command::RemoveAttachment(volume, node) => self.remove_attachment(*volume, *node, log),
            Command::MissEvent(id) => self.miss_event(*id, log),
            Command::LoseAnswer(volume, node) => self.fault_call(*volume, *node, Fault::Lost, log),
            Command::FailCall(volume, node) => self.fault_call(*volume, *node, Fault::Failed, log),
            Command::Stall(operation) => self.stall(*operation, log),
            Command::Repair(operation) => {
                self.repair(*operation, log);
                Ok(())
            }
            // Time and controller steps are handled elsewhere.
            Command::Advance(_) | Command::Settle(_) | Command::Tick | Command::Move(_) => Ok(()),
        }
    }

    /// Checks that the Node object exists.
    fn there(&self, id: NodeId) -> Result<(), Refusal> {
        match self.node(id) {
            Some(node) if node.gone.is_none() => Ok(()),
            _ => refuse(Rule::UnknownNode, About::node(id)),
        }
    }

    /// Checks that the machine is known, even if its Node object has been deleted.
    fn machine(&self, id: NodeId) -> Result<(), Refusal> {
        self.node(id).map_or_else(|| refuse(Rule::UnknownNode, About::node(id)), |_| Ok(()))
    }

    pub(crate) fn living_pod(&self, id: PodId) -> Answer {
        match self.pod(id) {
            Some(pod) if !pod.gone => Ok(()),
            _ => refuse(Rule::UnknownPod, About::pod(id)),
        }
    }

    fn known_workload(&self, id: WorkloadId) -> Answer {
        match self.workload(id) {
            Some(workload) if !workload.gone => Ok(()),
            _ => refuse(Rule::UnknownWorkload, About::workload(id)),
        }
    }

    fn nothing(&self, log: &mut Log, about: About) -> Answer {
        self.tell(log, Actor::Person, What::NothingToDo, about);
        Ok(())
    }

    fn check_claim(spec: &ClaimSpec) -> Answer {
        let about = || About { name: Some(spec.name.clone()), ..About::default() };
        spec.valid().or_else(|rule| refuse(rule, about()))
    }

    fn create_claim(&mut self, spec: &ClaimSpec, log: &mut Log) -> Answer {
        if let Some(claim) = self.claim_named(&spec.namespace, &spec.name) {
            return refuse(Rule::NameTaken, About { name: Some(spec.name.clone()), ..About::claim(claim) });
        }
        World::check_claim(spec)?;
        self.add_claim(spec.clone(), Actor::Person, log);
        Ok(())
    }

    fn delete_claim(&mut self, id: ClaimId, log: &mut Log) -> Answer {
        let Some(claim) = self.claim(id).filter(|claim| !claim.gone) else {
            return refuse(Rule::UnknownClaim, About::claim(id));
        };
        let used = self.holders_of(&claim.spec.namespace, &claim.spec.name).count();
        let now = self.now;
        self.claims[id.index()].deleted.get_or_insert(now);
        self.tell(log, Actor::Person, What::ClaimTerminating, About::claim(id).many(used));
        self.changed();
        Ok(())
    }

    fn create_pod(&mut self, spec: &PodSpec, log: &mut Log) -> Answer {
        let node = spec.node_name.as_ref();
        if let Some(name) = node.filter(|name| self.node_named(name).is_none()) {
            return refuse(Rule::UnknownNode, About { name: Some(name.clone()), ..About::default() });
        }
        if let Some(pod) = self.pod_named(&spec.namespace, &spec.name) {
            return refuse(Rule::NameTaken, About { name: Some(spec.name.clone()), ..About::pod(pod) });
        }
        self.add_pod(spec.name.clone(), Arc::new(spec.clone()), None, Actor::Person, log);
        Ok(())
    }

    fn delete_pod(&mut self, id: PodId, log: &mut Log) -> Answer {
        self.living_pod(id)?;
        if self.pods[id.index()].deleted.is_some() {
            return self.nothing(log, About::pod(id));
        }
        self.terminate(id, Actor::Person, log);
        Ok(())
    }

    fn force_delete_pod(&mut self, id: PodId, log: &mut Log) -> Answer {
        self.living_pod(id)?;
        let now = self.now;
        self.pods[id.index()].deleted.get_or_insert(now);
        self.remove_pod(id, Actor::Person, log);
        Ok(())
    }

    fn create_workload(&mut self, spec: &WorkloadSpec, log: &mut Log) -> Answer {
        let template = &spec.template;
        if let Some(old) = self.workload_named(&template.namespace, &template.name) {
            let name = Some(template.name.clone());
            return refuse(Rule::NameTaken, About { name, ..About::workload(old) });
        }
        spec.claims.iter().try_for_each(World::check_claim)?;
        let id = WorkloadId(self.workloads.len() as u32);
        let template = Arc::new(template.clone());
        let fresh = Workload {
            spec: spec.clone(),
            template,
            revision: 0,
            sets: Vec::new(),
            old_templates: Vec::new(),
            made: 0,
            missed_deletion: None,
            pods: Default::default(),
            gone: false,
        };
        self.workloads.push(fresh);
        self.tell(log, Actor::Person, What::WorkloadCreated, About::workload(id));
        Ok(())
    }

    fn rollout(&mut self, id: WorkloadId, log: &mut Log) -> Answer {
        self.known_workload(id)?;
        self.workloads[id.index()].revision = self.newest(id) + 1;
        self.tell(log, Actor::Person, What::TemplateChanged, About::workload(id));
        Ok(())
    }

    fn replace_workload(
        &mut self,
        id: WorkloadId,
        spec: &WorkloadSpec,
        revision: u32,
        log: &mut Log,
    ) -> Answer {
        self.known_workload(id)?;
        spec.claims.iter().try_for_each(World::check_claim)?;
        let workload = &mut self.workloads[id.index()];
        let template = Arc::new(spec.template.clone());
        if revision == workload.revision {
            workload.template = template;
        } else {
            workload.switch_to(revision, template);
        }
        workload.spec = spec.clone();
        self.tell(log, Actor::Person, What::TemplateChanged, About::workload(id));
        Ok(())
    }

    fn undo(&mut self, id: WorkloadId, log: &mut Log) -> Answer {
        self.known_workload(id)?;
        let workload = &self.workloads[id.index()];
        let others = self.revisions(workload).filter(|&other| other != workload.revision);
        let Some(other) = others.max() else { return self.nothing(log, About::workload(id)) };
        let template = workload.template_of(other).clone();
        self.workloads[id.index()].switch_to(other, template);
        self.tell(log, Actor::Person, What::TemplateRestored, About::workload(id));
        Ok(())
    }

    /// Changes the update strategy of a Deployment. A StatefulSet has only one strategy in this
    /// model.
    fn set_strategy(&mut self, id: WorkloadId, kind: WorkloadKind, log: &mut Log) -> Answer {
        self.known_workload(id)?;
        let spec = &mut self.workloads[id.index()].spec;
        if spec.kind == kind || [spec.kind, kind].contains(&WorkloadKind::StatefulSet) {
            return self.nothing(log, About::workload(id));
        }
        spec.kind = kind;
        self.tell(log, Actor::Person, What::StrategyChanged, About::workload(id));
        Ok(())
    }

    fn delete_workload(&mut self, id: WorkloadId, orphan: bool, log: &mut Log) -> Answer {
        self.known_workload(id)?;
        self.tell(log, Actor::Person, What::WorkloadDeleted, About::workload(id));
        self.end_workload(id, orphan, log);
        Ok(())
    }

    /// Rejects any change to a StatefulSet's `volumeClaimTemplates`. Only the PVCs themselves can
    /// be expanded.
    fn resize_template(&self, id: WorkloadId, size: &Quantity, log: &mut Log) -> Answer {
        self.known_workload(id)?;
        if self.workloads[id.index()].spec.claims.iter().any(|template| template.size != *size) {
            return refuse(Rule::TemplateFrozen, About::workload(id));
        }
        self.nothing(log, About::workload(id))
    }

    fn scale(&mut self, id: WorkloadId, replicas: u32, log: &mut Log) -> Answer {
        self.known_workload(id)?;
        let spec = &mut self.workloads[id.index()].spec;
        if spec.replicas == replicas {
            return self.nothing(log, About::workload(id));
        }
        spec.replicas = replicas;
        self.workloads[id.index()].missed_deletion = None;
        self.tell(log, Actor::Person, What::Scaled, About::workload(id).many(replicas as usize));
        Ok(())
    }

    fn power_off(&mut self, id: NodeId, log: &mut Log) -> Answer {
        self.machine(id)?;
        if !self.nodes[id.index()].powered {
            return self.nothing(log, About::node(id));
        }
        self.tell(log, Actor::Nature, What::PoweredOff, About::node(id));
        self.lose_memory(id, log);
        self.die(id);
        Ok(())
    }

    /// Stops all processes on a machine without notifying the control plane.
    fn die(&mut self, id: NodeId) {
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        (node.powered, node.answers) = (false, None);
        node.silent.get_or_insert(now);
        for pod in node.pods.clone() {
            self.end_writing(pod);
            let pod = &mut self.pods[pod.index()];
            (pod.alive, pod.mounted, pod.running_since) = (false, None, None);
        }
        let pods = &self.pods;
        self.nodes[id.index()].pods.retain(|pod| !pods[pod.index()].gone);
        self.live.retain(|pod| !pods[pod.index()].gone || pods[pod.index()].alive);
    }

    fn power_on(&mut self, id: NodeId, log: &mut Log) -> Answer {
        self.machine(id)?;
        if self.nodes[id.index()].powered {
            return self.nothing(log, About::node(id));
        }
        let answers = self.now + self.takes(|timings| timings.boot);
        let node = &mut self.nodes[id.index()];
        (node.powered, node.answers) = (true, Some(answers));
        self.tell(log, Actor::Nature, What::PoweredOn, About::node(id));
        Ok(())
    }

    fn disconnect(&mut self, id: NodeId, log: &mut Log) -> Answer {
        self.machine(id)?;
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        if !node.connected {
            return self.nothing(log, About::node(id));
        }
        node.connected = false;
        node.silent.get_or_insert(now);
        self.tell(log, Actor::Nature, What::Disconnected, About::node(id));
        Ok(())
    }

    fn connect(&mut self, id: NodeId, log: &mut Log) -> Answer {
        self.machine(id)?;
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        if node.connected {
            return self.nothing(log, About::node(id));
        }
        node.connected = true;
        if node.powered && node.answers.is_none() {
            node.answers = Some(now);
        }
        self.tell(log, Actor::Nature, What::Connected, About::node(id));
        Ok(())
    }

    fn out_of_service(&mut self, id: NodeId, effect: Option<Effect>, log: &mut Log) -> Answer {
        self.there(id)?;
        let now = self.now;
        let node = &mut self.nodes[id.index()];
        if node.out_of_service.map(|taint| taint.0) == effect {
            return self.nothing(log, About::node(id));
        }
        node.out_of_service = effect.map(|effect| (effect, now));
        self.controller.saw_taint(id, effect.is_some());
        let what = if effect.is_some() { What::OutOfService } else { What::InService };
        self.tell(log, Actor::Person, what, About::node(id));
        self.poke();
        self.changed();
        Ok(())
    }

    fn remove_taint(&mut self, id: NodeId, key: &str, log: &mut Log) -> Answer {
        self.there(id)?;
        self.nodes[id.index()].spec.taints.retain(|taint| *taint.key != *key);
        self.tell(log, Actor::Person, What::InService, About::node(id));
        self.changed();
        Ok(())
    }

    fn cordon(&mut self, id: NodeId, cordoned: bool, log: &mut Log) -> Answer {
        self.there(id)?;
        let node = &mut self.nodes[id.index()];
        if node.cordoned == cordoned {
            return self.nothing(log, About::node(id));
        }
        node.cordoned = cordoned;
        let what = if cordoned { What::Cordoned } else { What::Uncordoned };
        self.tell(log, Actor::Person, what, About::node(id));
        self.changed();
        Ok(())
    }

    fn delete_node(&mut self, id: NodeId, log: &mut Log) -> Answer {
        self.there(id)?;
        let node = &mut self.nodes[id.index()];
        node.gone = Some(self.now);
        (node.not_ready, node.queued, node.no_execute) = (None, None, None);
        (node.out_of_service, node.unreported, node.doubted) = (None, None, None);
        node.attached.clear();
        for pod in node.pods.clone() {
            self.pods[pod.index()].ready = false;
        }
        self.controller.saw_gone(id);
        self.tell(log, Actor::Person, What::NodeDeleted, About::node(id));
        self.look_at_zones(log);
        self.poke();
        self.changed();
        Ok(())
    }

    /// Registers a node. Pods that are still bound to its name start on the new machine.
    fn join(&mut self, spec: &NodeSpec, log: &mut Log) -> Answer {
        let old = self.node_named(&spec.name);
        let id = old.unwrap_or(NodeId(self.nodes.len() as u32));
        match old {
            Some(_) if self.nodes[id.index()].gone.is_none() => {
                return refuse(Rule::NameTaken, About { name: Some(spec.name.clone()), ..About::node(id) });
            }
            Some(_) => {
                self.lose_memory(id, log);
                self.die(id);
                let old = &self.nodes[id.index()];
                let (machine, pods) = (old.machine + 1, old.pods.clone());
                let fresh = Node { machine, pods, heard: self.now, ..Node::new(spec.clone()) };
                self.nodes[id.index()] = fresh;
                self.reread(id);
            }
            None => self.nodes.push(Node { heard: self.now, ..Node::new(spec.clone()) }),
        }
        self.controller.saw_new(id);
        self.tell(log, Actor::Person, What::NodeJoined, About::node(id));
        self.look_at_zones(log);
        self.touch(id);
        self.poke();
        self.changed();
        Ok(())
    }

    fn remove_attachment(&mut self, volume: VolumeId, node: NodeId, log: &mut Log) -> Answer {
        let about = About::volume(volume).on(Some(node));
        let Ok(at) = self.attachment(volume, node) else { return refuse(Rule::UnknownAttachment, about) };
        self.attachments.remove(at);
        self.cut(volume, node, log);
        // Any operation that the controller has in flight for the attachment becomes a no-op.
        self.controller.lost_sight(volume, node);
        self.tell(log, Actor::Person, What::AttachmentRemoved, about);
        self.poke();
        self.changed();
        Ok(())
    }

    fn miss_event(&mut self, id: PodId, log: &mut Log) -> Answer {
        self.living_pod(id)?;
        let now = self.now;
        let pod = &mut self.pods[id.index()];
        if pod.unschedulable.is_empty() || pod.missed.is_some() {
            return self.nothing(log, About::pod(id));
        }
        pod.missed = Some(now);
        self.tell(log, Actor::Nature, What::EventMissed, About::pod(id));
        Ok(())
    }

    fn fault_call(&mut self, volume: VolumeId, node: NodeId, fault: Fault, log: &mut Log) -> Answer {
        let about = About::volume(volume).on(Some(node));
        let is = |call: &Call| call.volume == volume && call.node == node;
        let Some(flight) = self.flights.iter_mut().find(|flight| is(&flight.call)) else {
            return refuse(Rule::UnknownAttachment, about);
        };
        flight.fault = Some(fault);
        self.tell(log, Actor::Nature, What::CallFaulted, about);
        Ok(())
    }
}
