//! The goals that a user waits for, whether they are reached, and what blocks them.

use super::chain::{Chain, Ends, Link, closed};
use crate::cluster::api::event::About;
use crate::cluster::api::id::{ClaimId, PodId, VolumeId};
use crate::cluster::api::object::{Attachment, Pod, Workload};
use crate::cluster::api::operation::Operation;
use crate::cluster::api::rule::Rule;
use crate::cluster::state::world::World;
use alloc::vec::Vec;

/// Something that a user waits for. An object recreated with the same name counts as the same
/// object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// The pod is Ready. For a Terminating pod: it is gone and its replacement is Ready.
    Pod(PodId),
    /// The PVC is Bound and has its requested size. For a Terminating PVC: it is gone.
    Claim(ClaimId),
    /// The PV is detached from all nodes where no pod needs it. For a PV that is being deleted: it
    /// is gone.
    Volume(VolumeId),
}

impl From<PodId> for Goal {
    fn from(pod: PodId) -> Goal {
        Goal::Pod(pod)
    }
}

impl World {
    /// Returns `true` if the goal is reached. `before` is the earlier state to which the goal
    /// refers.
    #[must_use]
    pub fn reached(&self, goal: Goal, before: &World) -> bool {
        match goal {
            Goal::Pod(id) => self.served(id, before),
            Goal::Claim(id) => before.claim(id).is_some_and(|claim| match claim.deleted {
                Some(_) => self.claims[id.index()].gone,
                None => self.claim_named(&claim.spec.namespace, &claim.spec.name).is_some_and(|id| {
                    let claim = &self.claims[id.index()];
                    claim.bound && !claim.astray && claim.deleted.is_none() && !claim.wants_more()
                }),
            }),
            Goal::Volume(id) => self.volume(id).is_some_and(|volume| {
                let stays = volume.deleted.is_none() && !volume.disk_goes();
                !volume.exists() || stays && self.left_behind(id).is_none()
            }),
        }
    }

    fn served(&self, id: PodId, before: &World) -> bool {
        let Some(pod) = self.pod(id) else { return false };
        if pod.active() {
            return pod.ready || pod.finished();
        }
        let asked_to_end = before.pod(id).is_some_and(|pod| pod.deleted.is_some());
        let anew =
            || self.pod_named(&pod.spec.namespace, &pod.name).is_some_and(|id| self.pods[id.index()].ready);
        let workload = pod.owner.and_then(|owner| self.workload(owner.workload));
        match workload.filter(|workload| !workload.gone) {
            Some(workload) => pod.gone && self.complete(workload),
            None => pod.gone && (asked_to_end || anew()),
        }
    }

    /// Returns `true` if all pods of the workload are Ready and as up to date as its strategy makes
    /// them.
    fn complete(&self, workload: &Workload) -> bool {
        let policy = workload.spec.stateful;
        let current = |pod: &&Pod| {
            pod.owner.is_some_and(|owner| {
                owner.revision == workload.revision || policy.on_delete || owner.ordinal < policy.partition
            })
        };
        let pods = workload.pods.iter().map(|id| &self.pods[id.index()]).filter(|pod| pod.active());
        pods.filter(|pod| pod.ready).filter(current).count() as u32 >= workload.spec.replicas
    }

    fn left_behind(&self, id: VolumeId) -> Option<&Attachment> {
        self.attachments_of(id).find(|one| self.controller.wishes(one.node, id).is_empty())
    }

    /// Returns the chain of blockers for a goal. It continues from a deleted pod to its workload,
    /// and from a PVC to the consumer that it waits for.
    #[must_use]
    pub fn why_not(&self, goal: Goal) -> Vec<Link> {
        match goal {
            Goal::Pod(id) => match self.pod(id).filter(|pod| pod.gone).and_then(|pod| pod.owner) {
                Some(owner) => self.why_workload(owner.workload),
                None => self.why(id),
            },
            Goal::Claim(id) => {
                let mut links = self.why_claim(id);
                let mut pods = self.pods().filter(|(_, pod)| pod.active() && !pod.finished());
                if let [link @ Link { rule: Rule::WaitsForFirstConsumer, .. }] = &mut links[..]
                    && let Some((user, _)) =
                        pods.find(|(_, pod)| self.claims_of(pod).any(|one| one == Some(id)))
                {
                    (link.about.pod, link.ends) = (Some(user), Ends::WithNext);
                    links.extend(self.why(user));
                }
                links
            }
            Goal::Volume(id) => self.why_volume(id),
        }
    }

    fn why_volume(&self, id: VolumeId) -> Vec<Link> {
        let mut chain = Chain::default();
        let Some(volume) = self.volume(id).filter(|volume| volume.exists()) else { return Vec::new() };
        let node = self.left_behind(id).map(|one| one.node);
        if volume.deleted.is_some() || volume.disk_goes() {
            match self.volume_stays(id) {
                Some(rule) => chain.link(rule, About { claim: volume.claim, ..About::volume(id).on(node) }),
                None => _ = self.why_stalled(Operation::FinalizeVolume(id), None, &mut chain),
            }
        }
        if let Some(entry) = node.and_then(|node| self.controller.entry(id, node)) {
            self.why_not_detached(entry, &mut chain);
        }
        closed(chain)
    }
}
