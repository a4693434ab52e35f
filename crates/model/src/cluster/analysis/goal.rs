//! The goals that a user waits for, whether they are reached, and what blocks them.

use super::chain::{Blocker, BlockerChain, Resolution};
use crate::cluster::api::event::ObjectRefs;
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::object::{Pod, VolumeAttachment, Workload};
use crate::cluster::api::operation::Operation;
use crate::cluster::api::rule::Rule;
use crate::cluster::state::world::World;
use alloc::vec::Vec;

/// Something that a user waits for. An object recreated with the same name counts as the same
/// object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// The pod is Ready or has finished. A Terminating pod must be gone instead, and its workload,
    /// if it has one, must have all of its replicas Ready and up to date.
    Pod(PodId),
    /// The PVC is Bound and has its requested size. A Terminating PVC must be gone instead.
    Claim(ClaimId),
    /// The PV is detached from all nodes where no pod needs it. A PV that is being deleted must be
    /// gone instead.
    Volume(VolumeId),
}

impl From<PodId> for Goal {
    fn from(pod: PodId) -> Goal {
        Goal::Pod(pod)
    }
}

impl World {
    /// Returns `true` if the goal is reached. `before` is the state in which the goal was set. It
    /// determines whether the pod or PVC was already Terminating at that time.
    #[must_use]
    pub fn is_goal_reached(&self, goal: Goal, before: &World) -> bool {
        match goal {
            Goal::Pod(id) => self.is_pod_goal_reached(id, before),
            Goal::Claim(id) => self.is_claim_goal_reached(id, before),
            Goal::Volume(id) => self.volume(id).is_some_and(|volume| {
                let is_kept = volume.deletion_requested_at.is_none()
                    && !volume.should_delete_backing_volume();
                !volume.exists() || (is_kept && self.stale_attachment(id).is_none())
            }),
        }
    }

    fn is_claim_goal_reached(&self, id: ClaimId, before: &World) -> bool {
        let Some(old) = before.claim(id) else {
            return false;
        };
        if old.deletion_requested_at.is_some() {
            return self.claims[id.index()].removed;
        }

        let Some(id) = self.claim_named(&old.spec.namespace, &old.spec.name) else {
            return false;
        };
        let claim = &self.claims[id.index()];
        claim.bound
            && !claim.claim_ref_mismatch
            && claim.deletion_requested_at.is_none()
            && !claim.needs_expansion()
    }

    fn is_pod_goal_reached(&self, id: PodId, before: &World) -> bool {
        let Some(pod) = self.pod(id) else {
            return false;
        };
        if pod.is_active() {
            return pod.ready || pod.is_finished();
        }

        let was_terminating = before
            .pod(id)
            .is_some_and(|pod| pod.deletion_requested_at.is_some());
        let is_recreated = || {
            self.pod_named(&pod.spec.namespace, &pod.name)
                .is_some_and(|id| self.pods[id.index()].ready)
        };
        let workload = pod.owner.and_then(|owner| self.workload(owner.workload));
        match workload.filter(|workload| !workload.removed) {
            Some(workload) => pod.removed && self.is_rolled_out(workload),
            // If a bare pod was deleted after the goal was set, the user is still waiting for a
            // Ready pod with that name.
            None => pod.removed && (was_terminating || is_recreated()),
        }
    }

    /// Returns `true` if the workload has its desired number of Ready, up-to-date pods. Pods that
    /// `OnDelete` or `partition` exempts from a rollout count as up to date.
    fn is_rolled_out(&self, workload: &Workload) -> bool {
        let policy = workload.spec.stateful_set_policy;
        let is_current = |pod: &&Pod| {
            pod.owner.is_some_and(|owner| {
                owner.revision == workload.revision
                    || policy.on_delete
                    || owner.ordinal < policy.first_updated_ordinal()
            })
        };
        let pods = workload
            .pods
            .iter()
            .map(|id| &self.pods[id.index()])
            .filter(|pod| pod.is_active());
        pods.filter(|pod| pod.ready).filter(is_current).count() as u32 >= workload.spec.replicas
    }

    /// Returns an attachment of the volume to a node where no pod needs it.
    fn stale_attachment(&self, id: VolumeId) -> Option<&VolumeAttachment> {
        self.attachments_of(id).find(|attachment| {
            self.attach_detach
                .scheduled_pods(attachment.node, id)
                .is_empty()
        })
    }

    /// Returns the chain of blockers for a goal. For a removed pod, these are the blockers of its
    /// workload. For a PVC that waits for its first consumer, they include those of that pod.
    #[must_use]
    pub fn goal_blockers(&self, goal: Goal) -> Vec<Blocker> {
        match goal {
            Goal::Pod(id) => self.pod_goal_blockers(id),
            Goal::Claim(id) => self.claim_goal_blockers(id),
            Goal::Volume(id) => self.volume_blockers(id),
        }
    }

    fn pod_goal_blockers(&self, id: PodId) -> Vec<Blocker> {
        if let Some(pod) = self.pod(id)
            && pod.removed
            && let Some(owner) = pod.owner
        {
            return self.workload_blockers(owner.workload);
        }
        self.pod_blockers(id)
    }

    fn claim_goal_blockers(&self, id: ClaimId) -> Vec<Blocker> {
        let is_consumer = |pod: &Pod| {
            pod.is_active()
                && !pod.is_finished()
                && self.claims_of(pod).any(|claim| claim == Some(id))
        };

        let mut blockers = self.claim_blockers(id);
        if let [blocker] = &mut blockers[..]
            && blocker.rule == Rule::WaitForFirstConsumer
            && let Some((consumer, _)) = self.pods().find(|(_, pod)| is_consumer(pod))
        {
            blocker.refs.pod = Some(consumer);
            blocker.resolution = Resolution::WithNext;
            blockers.extend(self.pod_blockers(consumer));
        }
        blockers
    }

    fn volume_blockers(&self, id: VolumeId) -> Vec<Blocker> {
        let mut chain = BlockerChain::default();
        let Some(volume) = self.volume(id).filter(|volume| volume.exists()) else {
            return Vec::new();
        };
        let node = self.stale_attachment(id).map(|attachment| attachment.node);
        if volume.deletion_requested_at.is_some() || volume.should_delete_backing_volume() {
            if let Some(rule) = self.volume_delete_blocker(id) {
                let refs = ObjectRefs {
                    claim: volume.claim,
                    ..ObjectRefs::volume(id).with_node(node)
                };
                chain.push(rule, refs);
            } else {
                self.explain_stall(Operation::FinalizeVolume(id), None, &mut chain);
            }
        }

        if let Some(entry) = node.and_then(|node| self.attach_detach.entry(id, node)) {
            self.explain_detach(entry, &mut chain);
        }
        chain.finish()
    }
}
