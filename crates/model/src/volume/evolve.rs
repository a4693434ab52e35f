//! Applies events to the state. Nothing here can fail, because `decide` has accepted the command.
//!
//! A pod is *unconfirmed* if its volume was force-detached before its node confirmed that the pod
//! had stopped, so it may still be writing.

use super::event::Event;
use super::persistent::{Attachment, PodRef, Volume, VolumeId, VolumePhase};
use super::spec::{Claim, ClaimId, ClaimPhase};
use super::world::World;
use crate::names::Name;
use alloc::vec::Vec;

impl World {
    pub(super) fn evolve(&mut self, event: &Event) {
        match event {
            Event::ClaimCreated { spec, class, .. } => {
                self.claims.push(Claim {
                    spec: spec.clone(),
                    class: *class,
                    phase: ClaimPhase::Pending,
                });
            }
            Event::Provisioned {
                volume,
                claim,
                zone,
            } => {
                let Claim { spec, class, phase } = &mut self.claims[claim.index()];
                *phase = ClaimPhase::Bound { volume: *volume };
                self.volumes.push(Volume {
                    name: Name::numbered("pv-", volume.index() + 1),
                    class: *class,
                    size_gib: spec.size_gib,
                    mode: spec.mode,
                    zone: zone.clone(),
                    reclaim: self.classes[class.index()].reclaim_policy,
                    phase: VolumePhase::Bound { claim: *claim },
                    attachments: Vec::new(),
                    unconfirmed: Vec::new(),
                });
            }
            Event::Attached { volume, node } => {
                let attachments = &mut self.volume_mut(*volume).attachments;
                let index = attachments.partition_point(|other| other.node < *node);
                let attachment = Attachment {
                    node: *node,
                    pods: Vec::new(),
                };
                attachments.insert(index, attachment);
            }
            Event::Mounted {
                volume, node, pod, ..
            } => {
                for attachment in &mut self.volume_mut(*volume).attachments {
                    if attachment.node == *node {
                        let index = attachment.pods.partition_point(|other| other < pod);
                        attachment.pods.insert(index, pod.clone());
                    }
                }
            }
            Event::Unmounted { volume, node, pod } => {
                for attachment in &mut self.volume_mut(*volume).attachments {
                    if attachment.node == *node {
                        remove_first(&mut attachment.pods, |other| other == pod);
                    }
                }
            }
            Event::PodConfirmed { volume, node, pod } => {
                let unconfirmed = &mut self.volume_mut(*volume).unconfirmed;
                remove_first(unconfirmed, |other| {
                    other.node == *node && other.pod == *pod
                });
            }
            Event::PodUnconfirmed { volume, node, pod } => {
                let pod = PodRef {
                    node: *node,
                    pod: pod.clone(),
                };
                let unconfirmed = &mut self.volume_mut(*volume).unconfirmed;
                let index = unconfirmed.partition_point(|other| *other < pod);
                unconfirmed.insert(index, pod);
            }
            Event::Detached { volume, node } | Event::ForceDetached { volume, node } => {
                let attachments = &mut self.volume_mut(*volume).attachments;
                remove_first(attachments, |other| other.node == *node);
            }
            Event::ClaimTerminating { claim, .. } => {
                let phase = &mut self.claim_mut(*claim).phase;
                if let ClaimPhase::Bound { volume } = *phase {
                    *phase = ClaimPhase::Terminating { volume };
                }
            }
            Event::ClaimDeleted { claim } => {
                let deleted = self.claim_mut(*claim);
                let leftover_volume = deleted.phase.volume();
                deleted.phase = ClaimPhase::Deleted { leftover_volume };
            }
            Event::Released { volume } => {
                let phase = &mut self.volume_mut(*volume).phase;
                if let VolumePhase::Bound { claim } = *phase {
                    *phase = VolumePhase::Released { from: claim };
                }
            }
            Event::VolumeDeleted { volume } => {
                let volume = self.volume_mut(*volume);
                volume.phase = VolumePhase::Deleted;
                volume.unconfirmed.clear();
            }
            Event::WaitForFirstConsumer { .. }
            | Event::AlreadyAttached { .. }
            | Event::AlreadyMounted { .. }
            | Event::NothingMounted { .. }
            | Event::NothingAttached { .. }
            | Event::ConcurrentWritersPossible { .. } => {}
        }
    }

    // The two accessors are not inlined, to keep their bounds checks from being duplicated in the
    // WebAssembly binary.
    #[inline(never)]
    fn claim_mut(&mut self, id: ClaimId) -> &mut Claim {
        &mut self.claims[id.index()]
    }

    #[inline(never)]
    fn volume_mut(&mut self, id: VolumeId) -> &mut Volume {
        &mut self.volumes[id.index()]
    }
}

/// Removes the first matching item. This compiles to less code than `Vec::retain`.
fn remove_first<T>(list: &mut Vec<T>, predicate: impl Fn(&T) -> bool) {
    if let Some(index) = list.iter().position(predicate) {
        list.remove(index);
    }
}
