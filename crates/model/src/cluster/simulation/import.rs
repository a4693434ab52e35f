//! Restores a simulated cluster from a snapshot of an observed one.
//!
//! Controllers are assumed to have already reported and concluded whatever they would immediately,
//! so a stable cluster stays stable after it is restored.

use crate::cluster::api::call::Kind;
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::object;
use crate::cluster::api::object::{Owner, PodPhase, ReplicaSet, Session, VolumePhase};
use crate::cluster::api::seen::{
    Attachment, BadSeen, Claim, ClaimOwner, ClaimPhase, Node, Pod, Seen, Volume, Workload, Wrong,
};
use crate::cluster::api::spec::{ClaimName, VolumeSpec, WorkloadKind};
use crate::cluster::sorted_set::add;
use crate::cluster::state::world::{Flight, Log, World};
use crate::place::{Name, NodeId};
use crate::time::Millis;
use alloc::sync::Arc;
use alloc::vec::Vec;

type Answer<T = ()> = Result<T, BadSeen>;

fn bad<T>(kind: &'static str, name: &Name, wrong: Wrong) -> Answer<T> {
    Err(BadSeen { kind, name: name.clone(), wrong })
}

/// Returns the referenced object, or an error that names both it and the referrer.
fn known<T>(found: Option<T>, by: (&'static str, &Name), kind: &'static str, name: &Name) -> Answer<T> {
    found.map_or_else(|| bad(by.0, by.1, Wrong::Unknown(kind, name.clone())), Ok)
}

/// Checks that no two objects of a kind have the same name.
fn once<'n, K: Ord>(kind: &'static str, names: impl Iterator<Item = (K, &'n Name)>) -> Answer {
    let mut seen = Vec::new();
    for (space, name) in names {
        if !add(&mut seen, (space, name)) {
            return bad(kind, name, Wrong::Twice);
        }
    }
    Ok(())
}

impl World {
    /// Creates a cluster from a snapshot, ready for its controllers to continue.
    ///
    /// # Errors
    /// Fails if an object is duplicated, refers to a missing object, or is in an impossible state.
    pub fn resume(seen: Seen) -> Result<World, BadSeen> {
        seen.names()?;
        let mut world = World {
            now: seen.now,
            drivers: seen.drivers,
            classes: seen.classes,
            snapshot_classes: seen.snapshot_classes,
            snapshots: seen.snapshots,
            quotas: seen.quotas,
            counted: seen.leads_since,
            lead: Some(seen.leads_since).filter(|&since| since > seen.now),
            unwritable: seen.unwritable,
            ..World::empty(seen.pace, seen.timings, seen.never_force)
        };
        for class in &world.classes {
            let driver = world.driver_named(&class.driver);
            known(driver, ("storageclass", &class.name), "csidriver", &class.driver)?;
        }
        seen.nodes.iter().for_each(|node| world.resume_node(node));
        for volume in &seen.volumes {
            let driver = world.driver_named(&volume.spec.driver);
            known(driver, ("pv", &volume.spec.name), "csidriver", &volume.spec.driver)?;
            world.volumes.push(object::Volume::new(volume.spec.clone()));
        }
        seen.claims.iter().try_for_each(|claim| world.resume_claim(claim))?;
        seen.volumes.iter().enumerate().try_for_each(|(at, volume)| world.resume_volume(at, volume))?;
        seen.workloads.iter().for_each(|workload| world.resume_workload(workload));
        seen.pods.iter().try_for_each(|pod| world.resume_pod(pod))?;
        world.resume_claim_owners(&seen.claims);
        world.resume_sets(&seen.workloads);
        seen.attachments.iter().try_for_each(|one| world.resume_attachment(one))?;
        world.resume_use(&seen.nodes);
        world.resume_rest();
        Ok(world)
    }

    fn resume_node(&mut self, seen: &Node) {
        let id = NodeId(self.nodes.len() as u32);
        let there = seen.gone.is_none();
        // If the power state is unknown, assume that the machine's processes are still running.
        let powered = seen.powered.unwrap_or(true);
        let not_ready = Some(seen.since).filter(|_| there && !seen.ready);
        // While the API is not writable, no node's heartbeat is recorded, whether or not it can
        // reach the API server.
        let alone = seen.silent.is_some_and(|since| self.unwritable.is_none_or(|all| since < all));
        self.nodes.push(object::Node {
            gone: seen.gone,
            powered,
            connected: !(alone && powered && seen.answers.is_none()),
            served: self.unwritable.is_none(),
            silent: seen.silent,
            answers: seen.answers,
            heard: if seen.ready { seen.since } else { Millis::ZERO },
            not_ready,
            queued: not_ready.filter(|_| seen.no_execute.is_none()),
            no_execute: seen.no_execute.filter(|_| there),
            cordoned: seen.cordoned,
            out_of_service: seen.out_of_service.filter(|_| there),
            ..object::Node::new(seen.spec.clone())
        });
        if there {
            self.controller.saw_ready(id, seen.ready);
            self.controller.saw_taint(id, seen.out_of_service.is_some());
        } else {
            self.controller.saw_gone(id);
        }
    }

    fn resume_claim(&mut self, seen: &Claim) -> Answer {
        let (spec, me) = (&seen.spec, ("pvc", &seen.spec.name));
        let volume = spec.volume.as_ref().and_then(|name| self.volume_named(name));
        let (volume, bound) = match (seen.phase, &spec.volume) {
            (ClaimPhase::Pending, _) => (None, false),
            (_, None) => return bad(me.0, me.1, Wrong::Nowhere),
            (ClaimPhase::Bound, Some(name)) => (Some(known(volume, me, "pv", name)?), true),
            (ClaimPhase::Lost, Some(name)) => (Some(volume.unwrap_or_else(|| self.gone_volume(name))), true),
        };
        let selected = seen.selected.as_ref();
        let selected = selected.and_then(|name| self.node_named(name));
        let capacity = seen.capacity.clone().or_else(|| Some(spec.size.clone())).filter(|_| bound);
        let claim = object::Claim {
            volume,
            bound,
            astray: bound,
            capacity,
            selected,
            node_resize: seen.node_resize,
            work: seen.work,
            refused: seen.refused,
            deleted: seen.deleted,
            ..self.new_claim(spec.clone())
        };
        self.claims.push(claim);
        Ok(())
    }

    fn resume_claim_owners(&mut self, claims: &[Claim]) {
        for (at, Claim { spec, owner, .. }) in claims.iter().enumerate() {
            match owner {
                Some(ClaimOwner::Pod(name)) => {
                    self.claims[at].goes_with = self.pod_named(&spec.namespace, name)
                }
                Some(ClaimOwner::Workload(name)) => {
                    self.claims[at].owning_workload = self.workload_named(&spec.namespace, name);
                }
                None => {}
            }
        }
    }

    /// Adds a placeholder for a deleted PV that is still referenced.
    fn gone_volume(&mut self, name: &Name) -> VolumeId {
        let id = VolumeId(self.volumes.len() as u32);
        let spec = VolumeSpec {
            name: name.clone(),
            ..Volume::bound(name.clone(), name.clone(), name.clone(), name.clone()).spec
        };
        self.volumes.push(object::Volume { phase: VolumePhase::Deleted, ..object::Volume::new(spec) });
        id
    }

    /// Adds a placeholder for a deleted PVC that a PV still refers to.
    fn gone_claim(&mut self, name: &ClaimName) -> ClaimId {
        let id = ClaimId(self.claims.len() as u32);
        let spec = Claim::pending(name.namespace.clone(), name.name.clone()).spec;
        let claim = object::Claim { gone: true, ..self.new_claim(spec) };
        self.claims.push(claim);
        id
    }

    fn resume_volume(&mut self, at: usize, seen: &Volume) -> Answer {
        let me = ("pv", &seen.spec.name);
        let claim = match (seen.phase, &seen.spec.claim_ref) {
            (VolumePhase::Available, _) => None,
            (_, None) => return bad(me.0, me.1, Wrong::Nowhere),
            (VolumePhase::Bound, Some(name)) => {
                Some(known(self.claim_named(&name.namespace, &name.name), me, "pvc", &name.name)?)
            }
            (_, Some(name)) => Some(self.gone_claim(name)),
        };
        let volume = &mut self.volumes[at];
        (volume.phase, volume.deleted, volume.claim) = (seen.phase, seen.deleted, claim);
        if let Some(claim) = claim {
            volume.spec.claim_ref = None;
            let claim = &mut self.claims[claim.index()];
            claim.astray &= claim.volume != Some(VolumeId(at as u32));
        }
        Ok(())
    }

    fn resume_workload(&mut self, seen: &Workload) {
        self.workloads.push(object::Workload {
            missed_deletion: None,
            spec: seen.spec.clone(),
            template: Arc::new(seen.spec.template.clone()),
            revision: seen.revision,
            sets: seen.sets.clone().unwrap_or_default(),
            old_templates: seen.old_templates.clone(),
            made: seen.made,
            pods: Vec::new(),
            gone: false,
        });
    }

    fn resume_pod(&mut self, seen: &Pod) -> Answer {
        let (spec, me) = (&seen.spec, ("pod", &seen.spec.name));
        let id = PodId(self.pods.len() as u32);
        let node = match &seen.node {
            Some((name, since)) => Some((known(self.node_named(name), me, "node", name)?, *since)),
            None if seen.phase != PodPhase::Pending => return bad(me.0, me.1, Wrong::Nowhere),
            None => None,
        };
        let owner = match &seen.owner {
            Some(owner) => {
                let found = self.workload_named(&spec.namespace, &owner.workload);
                let workload = known(found, me, "workload", &owner.workload)?;
                Some(Owner { workload, revision: owner.revision, ordinal: owner.ordinal })
            }
            None => None,
        };
        let powered = node.is_some_and(|(node, _)| self.nodes[node.index()].powered);
        let alive = powered && seen.alive.unwrap_or(seen.phase == PodPhase::Running);
        let since = seen.started.or(node.map(|(_, since)| since)).filter(|_| alive);
        let ending = seen.deleted.filter(|_| seen.phase == PodPhase::Stopped && powered);
        self.pods.push(object::Pod {
            spec: Arc::new(spec.clone()),
            name: spec.name.clone(),
            owner,
            left_by: seen.left_by.clone(),
            node,
            chosen: None,
            phase: seen.phase,
            ready: seen.ready,
            deleted: seen.deleted,
            gone: seen.gone,
            volumes: None,
            wished: false,
            alive,
            mounted: seen.mounted.filter(|_| powered).or(since).or(ending),
            running_since: since,
            unschedulable: Vec::new(),
            multi_attach: seen.multi_attach,
            multi_attach_at: seen.multi_attach_at,
            missed: seen.missed,
            tried: 0,
        });
        self.live.push(id);
        if let Some(owner) = owner.filter(|_| !seen.gone) {
            self.count_in(owner.workload, id, owner.ordinal);
        }
        if let Some((node, _)) = node {
            self.nodes[node.index()].pods.push(id);
            self.find_volumes_of(id);
        }
        Ok(())
    }

    fn resume_attachment(&mut self, seen: &Attachment) -> Answer {
        let me = ("volumeattachment", &seen.volume);
        let volume = known(self.volume_named(&seen.volume), me, "pv", &seen.volume)?;
        let node = known(self.node_named(&seen.node), me, "node", &seen.node)?;
        let Err(at) = self.attachment(volume, node) else { return bad(me.0, me.1, Wrong::Twice) };
        let many = self.modes_of(volume).many_nodes();
        let landed = seen.landed.unwrap_or(seen.attached);
        if let Some(other) = self.attachments_of(volume).find(|one| one.landed && landed && !many) {
            let other = self.nodes[other.node.index()].spec.name.clone();
            return bad(me.0, me.1, Wrong::TwoNodes(other));
        }
        let found = &mut self.nodes[node.index()];
        found.machine = found.machine.max(u32::from(seen.other_machine));
        self.attachments.insert(
            at,
            object::Attachment {
                volume,
                node,
                machine: 0,
                attached: seen.attached,
                deleting: seen.deleting,
                landed,
                refused: seen.error.map(|error| error.rule),
            },
        );
        let entry = (volume, node, many);
        let kind = if seen.attached || seen.deleting { Kind::Detach } else { Kind::Attach };
        let first = kind == Kind::Attach && seen.error.is_none();
        if !first {
            self.controller.knows(entry, seen.attached && seen.error.is_none(), seen.deleting);
            self.controller.waits_since(volume, node, seen.unwanted);
        }
        let failed = seen.error.map(|error| (error.at, error.times.max(1)));
        if seen.asked.is_some() || failed.is_some() {
            let call = self.controller.began(entry, kind, seen.asked.is_some(), failed);
            if let Some(began) = seen.asked {
                let length = self.takes(|timings| kind.takes(timings));
                self.flights.push(Flight { call, began, ends: began + length, fault: None });
            }
        }
        Ok(())
    }

    /// Restores each node's volumes in use and attached, and the open write sessions.
    fn resume_use(&mut self, seen: &[Node]) {
        for (at, node) in seen.iter().enumerate() {
            let id = NodeId(at as u32);
            let mut in_use = Vec::new();
            match &node.in_use {
                // A node may still list a deleted volume.
                Some(names) => {
                    let there = names.iter().filter_map(|name| self.volume_named(name));
                    there.for_each(|volume| _ = add(&mut in_use, volume));
                }
                None => {
                    in_use = self.volumes_in_use(id);
                    let here = self.attachments.iter().filter(|one| one.node == id && node.silent.is_some());
                    here.for_each(|one| _ = add(&mut in_use, one.volume));
                }
            }
            self.controller.saw_in_use(id, &in_use);
            let attached = self.controller.reported(id).to_vec();
            let found = &mut self.nodes[at];
            (found.in_use, found.attached) = (in_use, attached);
            self.touch(id);
            // The kubelet has known about a volume since the pod that needs it was scheduled.
            let found = &self.nodes[at];
            let fresh = |pod: &&object::Pod| {
                let mut volumes = pod.volumes.iter().flatten();
                volumes.any(|volume| !found.in_use.contains(volume) && self.attachable(*volume))
            };
            let pods = found.pods.iter().map(|id| &self.pods[id.index()]).filter(fresh);
            let since = pods.filter_map(|pod| pod.node).map(|(_, since)| since).min();
            if let (Some(_), Some(since)) = (found.unreported, since) {
                self.nodes[at].unreported = Some(since);
            }
        }
        for id in self.live.clone() {
            let pod = &self.pods[id.index()];
            let Some((node, from)) = pod.on().zip(pod.running_since).filter(|_| pod.alive) else { continue };
            for volume in pod.volumes.clone().unwrap_or_default() {
                if !self.reads_only(id, volume) {
                    let cut = !self.disk_here(volume, node);
                    let session = Session { pod: id, node, from, to: None, cut };
                    self.volumes[volume.index()].writes.push(session);
                }
            }
        }
    }

    /// Infers ReplicaSets that were not observed, with their current pod count as the desired
    /// count.
    fn resume_sets(&mut self, seen: &[Workload]) {
        let unseen = |seen: &Workload| seen.sets.is_none() && seen.spec.kind != WorkloadKind::StatefulSet;
        for (at, _) in seen.iter().enumerate().filter(|(_, seen)| unseen(seen)) {
            let workload = &self.workloads[at];
            let active = workload.pods.iter().map(|id| &self.pods[id.index()]).filter(|pod| pod.active());
            let revisions: Vec<u32> = active.filter_map(|pod| Some(pod.owner?.revision)).collect();
            let mut sets: Vec<ReplicaSet> = Vec::new();
            for &revision in &revisions {
                let replicas = revisions.iter().filter(|&&other| other == revision).count() as u32;
                add(&mut sets, ReplicaSet { revision, replicas });
            }
            self.workloads[at].sets = sets;
        }
    }

    /// Restores what the controllers have already concluded and reported.
    fn resume_rest(&mut self) {
        self.look_at_zones(&mut Log::new());
        for at in 0..self.nodes.len() {
            let (zone, tainted) = (self.nodes[at].spec.zone.clone(), self.nodes[at].no_execute);
            if let (Some(outlook), Some(tainted)) = (self.zones.of(&zone), tainted) {
                outlook.next = outlook.next.max(tainted + outlook.rate.unwrap_or_default());
            }
        }
        for at in 0..self.claims.len() {
            let id = ClaimId(at as u32);
            if !self.claims[at].gone && (!self.claims[at].bound || self.lost(id)) {
                self.claims[at].refused = self.claims[at].refused.or(self.claim_waits(id));
            }
        }
        for at in 0..self.volumes.len() {
            let volume = &self.volumes[at];
            if volume.exists() && (volume.deleted.is_some() || volume.disk_goes()) {
                let stays = self.volume_stays(VolumeId(at as u32));
                // No object records when the failures began, so assume the earliest.
                self.volumes[at].delete_failing_since =
                    (stays.is_some() && volume.disk_goes()).then_some(Millis::ZERO);
                self.volumes[at].refused = stays;
            }
        }
        for id in self.live.clone() {
            self.resume_wait(id);
        }
        self.poke();
    }

    /// Restores what has already been reported about a waiting pod.
    fn resume_wait(&mut self, id: PodId) {
        let pod = &self.pods[id.index()];
        if let Some(node) = pod.on() {
            if pod.multi_attach > 0 {
                let volumes = pod.volumes.clone().unwrap_or_default();
                volumes.into_iter().for_each(|volume| self.controller.has_told(volume, node));
            }
            return;
        }
        let mut unbound = self.claims_of(pod).flatten().map(|claim| &self.claims[claim.index()]);
        let selected = unbound.find_map(|claim| claim.selected.filter(|_| !claim.bound));
        drop(unbound);
        let there = |node: NodeId| self.nodes[node.index()].gone.is_none();
        match self.find_node(id) {
            // As far as the scheduler knows, the pod's volumes are being provisioned on that node.
            Ok((node, _)) if selected == Some(node) => self.choose(id, node),
            Err(_) if selected.is_some_and(|node| !there(node)) => {
                selected.into_iter().for_each(|node| self.choose(id, node));
            }
            Err(reasons) => self.pods[id.index()].unschedulable = reasons,
            Ok(_) => {}
        }
    }

    fn choose(&mut self, id: PodId, node: NodeId) {
        self.pods[id.index()].chosen = Some(node);
        self.nodes[node.index()].pods.push(id);
    }
}

impl Seen {
    fn names(&self) -> Answer {
        let alone = |name| ((), name);
        once("csidriver", self.drivers.iter().map(|one| alone(&one.name)))?;
        once("storageclass", self.classes.iter().map(|one| alone(&one.name)))?;
        once("volumesnapshotclass", self.snapshot_classes.iter().map(|one| alone(&one.name)))?;
        once("node", self.nodes.iter().map(|one| alone(&one.spec.name)))?;
        once("pv", self.volumes.iter().map(|one| alone(&one.spec.name)))?;
        once("pvc", self.claims.iter().map(|one| (&one.spec.namespace, &one.spec.name)))?;
        let template = |one: &'_ Workload| one.spec.template.namespace.clone();
        once("workload", self.workloads.iter().map(|one| (template(one), &one.spec.template.name)))?;
        let pods = self.pods.iter().filter(|pod| !pod.gone);
        once("pod", pods.map(|one| (&one.spec.namespace, &one.spec.name)))
    }
}
