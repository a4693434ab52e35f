//! Validates commands and derives their events. Checks run in the order of
//! [`Rule::ALL`](super::Rule::ALL).
//!
//! A pod is *unconfirmed* if its volume was force-detached before the pod was confirmed to have
//! stopped. Such a pod may still be writing to the volume.

use super::command::Command;
use super::event::Event;
use super::invariants::check_invariants;
use super::persistent::{Attachment, PodRef, Volume, VolumeId, VolumePhase};
use super::rule::Rejection;
use super::spec::{
    AccessMode, ClaimId, ClaimPhase, ClaimSpec, ClassId, ReclaimPolicy, VolumeBindingMode,
};
use super::world::World;
use crate::Model;
use crate::names::{Name, NodeId, Zone};
use alloc::vec::Vec;

type CheckResult = Result<(), Rejection>;

/// The events emitted so far.
struct Events(Vec<Event>);

impl Events {
    /// Appends an event. Not inlined, to keep the WebAssembly binary small.
    #[inline(never)]
    fn emit(&mut self, event: Event) {
        self.0.push(event);
    }
}

impl Model for World {
    type Command = Command;
    type Event = Event;
    type Rejection = Rejection;

    fn decide(&self, command: &Command) -> Result<Vec<Event>, Rejection> {
        decide(self, command)
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Rejection> {
        let events = decide(self, command)?;
        for event in &events {
            self.evolve(event);
        }
        Ok(events)
    }

    fn violated_invariant(&self) -> Option<&'static str> {
        check_invariants(self)
    }

    fn slug(rejection: &Rejection) -> &'static str {
        rejection.rule().as_str()
    }
}

fn decide(world: &World, command: &Command) -> Result<Vec<Event>, Rejection> {
    let mut events = Events(Vec::new());
    world.dispatch(command, &mut events)?;
    Ok(events.0)
}

impl World {
    fn dispatch(&self, command: &Command, events: &mut Events) -> CheckResult {
        match command {
            Command::CreateClaim(spec) => self.create_claim(spec, events),
            Command::Attach { claim, node } => self.attach(*claim, *node, events),
            Command::Mount { claim, node, pod } => self.mount(*claim, *node, pod, events),
            Command::Unmount { claim, node, pod } => self.unmount(*claim, *node, pod, events),
            Command::UnmountAll { claim } => self.unmount_all(*claim, events),
            Command::Detach { claim, node } => self.detach(*claim, *node, events),
            Command::ForceDetach { claim, node } => self.force_detach(*claim, *node, events),
            Command::DeleteClaim { claim } => self.delete_claim(*claim, events),
        }
    }

    fn create_claim(&self, spec: &ClaimSpec, events: &mut Events) -> CheckResult {
        let Some(index) = self
            .classes
            .iter()
            .position(|class| class.name == spec.class)
        else {
            return Err(Rejection::UnknownStorageClass {
                class: spec.class.clone(),
            });
        };
        if spec.size_gib == 0 {
            return Err(Rejection::InvalidSize {
                claim: spec.name.clone(),
            });
        }
        if let Some(claim) = self.find_claim(&spec.name) {
            return Err(Rejection::ClaimExists { claim });
        }

        let class = ClassId(index as u32);
        let claim = ClaimId(self.claims.len() as u32);
        events.emit(Event::ClaimCreated {
            claim,
            spec: spec.clone(),
            class,
        });
        match self.classes[index].binding_mode {
            VolumeBindingMode::WaitForFirstConsumer => {
                events.emit(Event::WaitForFirstConsumer { claim })
            }
            VolumeBindingMode::Immediate => {
                self.provision(claim, spec.zone.as_ref(), events);
            }
        }
        Ok(())
    }

    fn attach(&self, id: ClaimId, node: NodeId, events: &mut Events) -> CheckResult {
        let claim = self.require_claim(id)?;
        let node_zone = self.require_node_zone(node)?;
        let Some(volume) = claim.phase.volume() else {
            // The PVC was waiting for its first consumer, whose node decides the zone.
            let volume = self.provision(id, node_zone, events);
            events.emit(Event::Attached { volume, node });
            return Ok(());
        };
        let pv = self.volume_at(volume);
        if pv.attachment_on(node).is_some() {
            events.emit(Event::AlreadyAttached { volume, node });
            return Ok(());
        }
        if matches!(claim.phase, ClaimPhase::Terminating { .. }) {
            return Err(Rejection::ClaimTerminating { claim: id });
        }
        if let (Some(zone), Some(node_zone)) = (&pv.zone, node_zone)
            && zone != node_zone
        {
            return Err(Rejection::ZoneMismatch {
                volume,
                zone: zone.clone(),
                node,
                node_zone: node_zone.clone(),
            });
        }
        if let Some(attachment) = pv.attachments.first()
            && !pv.mode.is_multi_attach_allowed()
        {
            return Err(Rejection::AttachedElsewhere {
                volume,
                attached_node: attachment.node,
                node,
            });
        }
        events.emit(Event::Attached { volume, node });
        Ok(())
    }

    fn mount(&self, id: ClaimId, node: NodeId, pod: &Name, events: &mut Events) -> CheckResult {
        let claim = self.require_claim(id)?;
        self.require_node_zone(node)?;
        let volume = self.bound_volume(id)?;
        let pv = self.volume_at(volume);
        let attachment = pv.attachment_on(node);
        if attachment.is_some_and(|attachment| attachment.pods.contains(pod)) {
            events.emit(Event::AlreadyMounted {
                volume,
                node,
                pod: pod.clone(),
            });
            return Ok(());
        }
        if matches!(claim.phase, ClaimPhase::Terminating { .. }) {
            return Err(Rejection::ClaimTerminating { claim: id });
        }
        let Some(attachment) = attachment else {
            let attached_node = pv.attachments.first().map(|attachment| attachment.node);
            return Err(Rejection::NotAttachedToNode {
                volume,
                node,
                attached_node,
            });
        };
        if pv.mode == AccessMode::ReadWriteOncePod
            && let Some(existing_pod) = attachment.pods.first()
        {
            return Err(Rejection::ReadWriteOncePodConflict {
                volume,
                existing_pod: existing_pod.clone(),
                pod: pod.clone(),
            });
        }

        // A mount shows that the node is responding, so this pod is no longer unconfirmed.
        confirm_pod(pv, volume, node, pod, events);
        let other_pods = attachment.pods.len() as u32;
        events.emit(Event::Mounted {
            volume,
            node,
            pod: pod.clone(),
            other_pods,
        });
        let is_same_pod = |other: &&PodRef| other.node == node && other.pod == *pod;
        let conflicts = pv
            .conflicting_pods(node)
            .filter(|other| !is_same_pod(other))
            .count() as u32;
        if conflicts > 0 {
            events.emit(Event::ConcurrentWritersPossible {
                volume,
                pod: pod.clone(),
                conflicts,
            });
        }
        Ok(())
    }

    fn unmount(&self, id: ClaimId, node: NodeId, pod: &Name, events: &mut Events) -> CheckResult {
        // Accept a deleted PVC, because an unconfirmed pod can outlive its PVC, and unmounting is
        // what confirms that the pod has stopped.
        let leftover = self.leftover_volume(id);
        if leftover.is_none() {
            self.require_claim(id)?;
        }
        self.require_node_zone(node)?;
        let Some(volume) = leftover.or_else(|| self.bound_volume(id).ok()) else {
            events.emit(Event::NothingMounted { claim: id });
            return Ok(());
        };
        let pv = self.volume_at(volume);
        let was_unconfirmed = confirm_pod(pv, volume, node, pod, events);
        let mounted = pv
            .attachment_on(node)
            .is_some_and(|attachment| attachment.pods.contains(pod));
        if !mounted && !was_unconfirmed {
            events.emit(Event::NothingMounted { claim: id });
            return Ok(());
        }
        events.emit(Event::Unmounted {
            volume,
            node,
            pod: pod.clone(),
        });
        if mounted && pv.mount_count() == 1 {
            self.finish_claim_deletion(id, pv.attachments.len(), events);
        }
        Ok(())
    }

    fn unmount_all(&self, id: ClaimId, events: &mut Events) -> CheckResult {
        self.require_claim(id)?;
        if let Ok(volume) = self.bound_volume(id) {
            let pv = self.volume_at(volume);
            for Attachment { node, pods } in &pv.attachments {
                for pod in pods {
                    events.emit(Event::Unmounted {
                        volume,
                        node: *node,
                        pod: pod.clone(),
                    });
                }
            }
            if pv.mount_count() > 0 {
                self.finish_claim_deletion(id, pv.attachments.len(), events);
                return Ok(());
            }
        }
        events.emit(Event::NothingMounted { claim: id });
        Ok(())
    }

    fn detach(&self, id: ClaimId, node: Option<NodeId>, events: &mut Events) -> CheckResult {
        let (volume, detaching) = self.attachments_to_detach(id, node)?;
        let pods: usize = detaching
            .iter()
            .map(|attachment| attachment.pods.len())
            .sum();
        if pods > 0 {
            return Err(Rejection::StillMounted {
                volume,
                pods: pods as u32,
            });
        }
        for attachment in detaching {
            events.emit(Event::Detached {
                volume,
                node: attachment.node,
            });
        }
        self.reclaim_after_detach(volume, detaching.len(), events);
        Ok(())
    }

    fn force_detach(&self, id: ClaimId, node: Option<NodeId>, events: &mut Events) -> CheckResult {
        let (volume, detaching) = self.attachments_to_detach(id, node)?;
        let pv = self.volume_at(volume);
        let mut remaining = pv.mount_count();
        for Attachment { node, pods } in detaching {
            for pod in pods {
                events.emit(Event::PodUnconfirmed {
                    volume,
                    node: *node,
                    pod: pod.clone(),
                });
                remaining -= 1;
            }
        }
        for attachment in detaching {
            events.emit(Event::ForceDetached {
                volume,
                node: attachment.node,
            });
        }
        if remaining == 0 && !detaching.is_empty() {
            self.finish_claim_deletion(id, pv.attachments.len() - detaching.len(), events);
        }
        self.reclaim_after_detach(volume, detaching.len(), events);
        Ok(())
    }

    fn delete_claim(&self, id: ClaimId, events: &mut Events) -> CheckResult {
        let claim = self.require_claim(id)?;
        let Some(volume) = claim.phase.volume() else {
            events.emit(Event::ClaimDeleted { claim: id });
            return Ok(());
        };
        let pv = self.volume_at(volume);
        let pods = pv.mount_count() as u32;
        if pods == 0 {
            self.emit_claim_deletion(id, volume, pv.attachments.len(), events);
        } else {
            events.emit(Event::ClaimTerminating { claim: id, pods });
        }
        Ok(())
    }

    /// Provisions a new volume for the PVC. Without a zone, every node can access it.
    fn provision(&self, claim: ClaimId, zone: Option<&Zone>, events: &mut Events) -> VolumeId {
        let volume = VolumeId(self.volumes.len() as u32);
        events.emit(Event::Provisioned {
            volume,
            claim,
            zone: zone.cloned(),
        });
        volume
    }

    /// Returns the PVC's volume and the attachments that a detach from `node` affects. A deleted
    /// PVC still refers to its volume while the volume is attached.
    fn attachments_to_detach(
        &self,
        id: ClaimId,
        node: Option<NodeId>,
    ) -> Result<(VolumeId, &[Attachment]), Rejection> {
        let leftover = self.attached_leftover_volume(id);
        if leftover.is_none() {
            self.require_claim(id)?;
        }
        if let Some(node) = node {
            self.require_node_zone(node)?;
        }
        let volume = match leftover {
            Some(volume) => volume,
            None => self.bound_volume(id)?,
        };
        let pv = self.volume_at(volume);
        let attachments = match node {
            Some(node) => pv
                .attachment_on(node)
                .map_or(&[][..], core::slice::from_ref),
            None => &pv.attachments[..],
        };
        Ok((volume, attachments))
    }

    /// Returns the volume that a deleted PVC left attached to a node.
    pub(super) fn attached_leftover_volume(&self, id: ClaimId) -> Option<VolumeId> {
        self.leftover_volume(id)
            .filter(|&volume| !self.volume_at(volume).attachments.is_empty())
    }

    /// Returns the volume that a deleted PVC left behind, unless the volume has been deleted too.
    fn leftover_volume(&self, id: ClaimId) -> Option<VolumeId> {
        let ClaimPhase::Deleted { leftover_volume } = self.claim(id)?.phase else {
            return None;
        };
        leftover_volume.filter(|&volume| self.volume_at(volume).exists())
    }

    /// Returns the zone of a node, or a rejection if the node does not exist.
    fn require_node_zone(&self, node: NodeId) -> Result<Option<&Zone>, Rejection> {
        self.node(node)
            .map(|node| node.zone.as_ref())
            .ok_or(Rejection::UnknownNode { node: None })
    }

    /// Removes a Terminating PVC after its last pod is gone (`kubernetes.io/pvc-protection`).
    fn finish_claim_deletion(
        &self,
        id: ClaimId,
        remaining_attachments: usize,
        events: &mut Events,
    ) {
        if let Some(ClaimPhase::Terminating { volume }) = self.claim(id).map(|claim| claim.phase) {
            self.emit_claim_deletion(id, volume, remaining_attachments, events);
        }
    }

    /// Removes a PVC and releases its PV.
    fn emit_claim_deletion(
        &self,
        claim: ClaimId,
        volume: VolumeId,
        remaining_attachments: usize,
        events: &mut Events,
    ) {
        events.emit(Event::ClaimDeleted { claim });
        events.emit(Event::Released { volume });
        if remaining_attachments == 0 && self.volume_at(volume).reclaim == ReclaimPolicy::Delete {
            events.emit(Event::VolumeDeleted { volume });
        }
    }

    /// Deletes a Released volume after its last detach, as the provisioner does. Emits
    /// `NothingAttached` if there was nothing to detach.
    fn reclaim_after_detach(&self, id: VolumeId, detached_count: usize, events: &mut Events) {
        let volume = self.volume_at(id);
        if detached_count == 0 {
            events.emit(Event::NothingAttached { volume: id });
        }
        let released = matches!(volume.phase, VolumePhase::Released { .. });
        let is_last_detach = detached_count > 0 && detached_count == volume.attachments.len();
        if released && is_last_detach && volume.reclaim == ReclaimPolicy::Delete {
            events.emit(Event::VolumeDeleted { volume: id });
        }
    }
}

/// Emits `PodConfirmed` if the pod is unconfirmed, and returns whether it was.
fn confirm_pod(
    pv: &Volume,
    volume: VolumeId,
    node: NodeId,
    pod: &Name,
    events: &mut Events,
) -> bool {
    let was_unconfirmed = pv
        .unconfirmed
        .iter()
        .any(|other| other.node == node && other.pod == *pod);
    if was_unconfirmed {
        events.emit(Event::PodConfirmed {
            volume,
            node,
            pod: pod.clone(),
        });
    }
    was_unconfirmed
}
