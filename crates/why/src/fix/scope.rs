//! Decides which PVCs a fix may affect.
//!
//! The simulation includes the PVCs that would be deleted if the pods on a NotReady node were
//! removed, in case a fix acts on that node. Other fixes should neither change nor mention them.

use super::Context;
use super::simulation::{are_related, losses_between, mounts};
use crate::diagnostic::action::Action;
use std::collections::BTreeSet;
use tsunagu_model::cluster::{ClaimId, Command, DataLoss, Goal, LossKind, Pod, PodId, World};
use tsunagu_parser::observed::Meta;
use tsunagu_parser::unnamed::{Unnamed, observed_name};

impl Context<'_> {
    /// Returns the data losses in `after` that are relevant to a fix with these actions.
    pub(super) fn losses(&self, actions: &[Action], after: &World) -> BTreeSet<DataLoss> {
        let mut losses = losses_between(self.outcome.forecast.world(), after);
        losses.retain(|loss| self.concerns_loss(actions, *loss));
        losses
    }

    /// Returns whether a data loss is relevant to a fix with these actions. A loss that happens in
    /// the simulation always is. A deletion that is still pending afterwards is ignored if its PVC
    /// is unrelated to the fix.
    pub(super) fn concerns_loss(&self, actions: &[Action], loss: DataLoss) -> bool {
        let volume = self.outcome.forecast.world().volume(loss.volume);
        loss.kind != LossKind::PendingDeletion
            || volume
                .and_then(|volume| volume.claim)
                .is_none_or(|claim| self.concerns_claim(actions, claim))
    }

    /// Returns whether a PVC is relevant to a fix with these actions.
    ///
    /// A PVC that pods use is relevant only if an action waits for its deletion, or if a pod in
    /// its namespace is involved in the diagnosis or the fix. For a Terminating PVC, that pod must
    /// also be related to one of its users. A PVC that no pod uses is always relevant.
    pub(super) fn concerns_claim(&self, actions: &[Action], id: ClaimId) -> bool {
        let before = self.outcome.forecast.world();
        let Some(claim) = before.claim(id) else {
            return true;
        };
        let consumers: Vec<&Pod> = before
            .pods()
            .map(|(_, pod)| pod)
            .filter(|pod| mounts(pod, claim))
            .collect();
        let mut awaited = actions.iter().filter_map(Action::awaited_claim);
        if consumers.is_empty() || awaited.any(|other| other.find_claim(before) == Some(id)) {
            return true;
        }

        let goal_claim = self.goal_claim().and_then(|goal| before.claim(goal));
        let is_involved = |(pod_id, pod): &(PodId, &Pod)| {
            self.outcome.goal == Goal::Pod(*pod_id)
                || goal_claim.is_some_and(|goal| mounts(pod, goal))
                || actions
                    .iter()
                    .any(|action| self.may_affect(action, *pod_id))
        };
        let pods_in_namespace = before
            .pods()
            .filter(|(_, pod)| pod.spec.namespace == claim.spec.namespace);
        pods_in_namespace.filter(is_involved).any(|(_, pod)| {
            // Any pod in the namespace may own a PVC that is not Terminating yet. Removing that pod
            // would then delete the PVC.
            claim.deletion_requested_at.is_none()
                || consumers.iter().any(|consumer| {
                    let mut claims = consumer.spec.claims.iter();
                    let shares_a_claim = claims.any(|name| pod.spec.claims.contains(name));
                    shares_a_claim || are_related(pod, consumer)
                })
        })
    }

    /// Returns `name`, prefixed with `namespace/` if the object is in a different namespace from
    /// the diagnosed object.
    pub(super) fn qualified_name(&self, meta: &Meta, name: &str) -> String {
        match self.foreign_namespace(meta) {
            Some(namespace) => format!("{namespace}/{name}"),
            None => mentioned(name).into(),
        }
    }

    /// Returns the namespace of an object, if it differs from that of the diagnosed object. Returns
    /// `None` for an object whose name is not in the input.
    pub(super) fn foreign_namespace<'m>(&self, meta: &'m Meta) -> Option<&'m str> {
        let is_named = !observed_name(&meta.name).is_empty();
        (is_named && !meta.may_be_in(self.namespace()?)).then_some(meta.namespace.as_str())
    }

    /// Returns the namespace of the diagnosed pod or PVC, or of the PVC of the diagnosed PV.
    pub(super) fn namespace(&self) -> Option<&str> {
        Some(match self.outcome.goal {
            Goal::Pod(id) => &self.pod(id)?.meta.namespace,
            _ => &self.claim(self.goal_claim()?)?.meta.namespace,
        })
    }

    /// Returns the diagnosed PVC, or the PVC of the diagnosed PV.
    fn goal_claim(&self) -> Option<ClaimId> {
        match self.outcome.goal {
            Goal::Pod(_) => None,
            Goal::Claim(id) => Some(id),
            Goal::Volume(id) => self.outcome.forecast.world().volume(id)?.claim,
        }
    }

    /// Returns whether an action may stop a pod, or let it finish terminating.
    fn may_affect(&self, action: &Action, id: PodId) -> bool {
        let before = self.outcome.forecast.world();
        let Some((pod, observed)) = before.pod(id).zip(self.pod(id)) else {
            return true;
        };
        match action.inner() {
            // The user powers off the node first. A cloud controller may then delete the node, and
            // all of its pods with it.
            Action::ForceDeletePod { pod: target, .. } => target
                .find_pod(before)
                .and_then(|id| before.pod(id))
                .is_none_or(|target| target.node_id() == pod.node_id()),
            Action::RemoveTaint { node, .. } => observed.node_name() == Some(node),
            Action::Manual(effect) => match **effect {
                Command::PowerOff(node) | Command::PowerOn(node) => pod.node_id() == Some(node),
                Command::Scale(id, _) => pod.owner.is_some_and(|owner| owner.workload == id),
                Command::DeleteClaim(id) => before.claim(id).is_none_or(|claim| mounts(pod, claim)),
                Command::CreateClaim(_)
                | Command::CreatePod(_)
                | Command::CreateStorageClass(_)
                | Command::CreateVolume(_)
                | Command::DeleteQuota(..)
                | Command::RegisterNode(_)
                | Command::Repair(_) => false,
                _ => true,
            },
            action => action.may_stop(self.input, observed),
        }
    }
}

/// Returns the name by which a fix refers to an object that the diagnosis has introduced.
pub(super) fn mentioned(name: &str) -> &str {
    match Unnamed::of(name) {
        Some(Unnamed::OtherPod) => Unnamed::MentionedPod.name(),
        _ => name,
    }
}
