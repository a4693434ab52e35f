//! Maps the simulator's objects back to those of the input.

use super::trial::is_running;
use crate::diagnostic::Plan;
use crate::diagnostic::action::{Action, WorkloadRef};
use crate::hypothesis::Symptom;
use crate::simulation::Outcome;
use tsunagu_convert::{Index, ObjectRef, workload_key};
use tsunagu_effects::Change;
use tsunagu_model::cluster::{self, ClaimId, Command, Goal, Operation, PodId, World};
use tsunagu_parser::message::Fault;
use tsunagu_parser::observed::{
    Claim, Kind, Observation, ObservedState, Owner, Pod, non_empty, text,
};

/// The input, and the simulated outcome that is to be fixed.
#[derive(Clone, Copy)]
pub(super) struct Context<'a> {
    pub(super) input: &'a ObservedState,
    pub(super) index: &'a Index<'a>,
    pub(super) outcome: &'a Outcome,
}

impl<'a> Context<'a> {
    pub(super) fn new(index: &'a Index<'a>, outcome: &'a Outcome) -> Context<'a> {
        Context {
            input: index.observed,
            index,
            outcome,
        }
    }

    /// Returns the objects from which the simulation started, in the order of their simulator IDs.
    /// Unlike `input`, they include facts that were only assumed.
    pub(super) fn cluster(&self) -> &'a ObservedState {
        &self.outcome.hypothesis.cluster
    }

    /// Returns the observed pod for a simulated one. If the pod was created during the simulation,
    /// returns the earlier pod of the same name.
    pub(super) fn pod(&self, id: PodId) -> Option<&'a Pod> {
        let pods = &self.cluster().pods;
        let pod = self.outcome.world.pod(id)?;
        pods.at(id.index())
            .or_else(|| pods.get(pod.spec.namespace.as_str(), pod.name.as_str()))
    }

    /// Returns the observed PVC for a simulated one. If the PVC was created during the simulation,
    /// returns the earlier PVC of the same name.
    pub(super) fn claim(&self, id: ClaimId) -> Option<&'a Claim> {
        let claims = &self.cluster().claims;
        let spec = &self.outcome.world.claim(id)?.spec;
        claims
            .at(id.index())
            .or_else(|| claims.get(spec.namespace.as_str(), spec.name.as_str()))
    }

    /// Returns each pod at the start of the simulation, with its entry in [`Self::cluster`].
    pub(super) fn initial_pods(
        &self,
    ) -> impl Iterator<Item = ((PodId, &'a cluster::Pod), &'a Pod)> + use<'a> {
        let before = self.outcome.forecast.world();
        before.pods().zip(self.cluster().pods.iter())
    }

    /// Returns the simulated workload that owns a pod.
    pub(super) fn workload_id(&self, id: PodId) -> Option<cluster::WorkloadId> {
        Some(self.outcome.world.pod(id)?.owner?.workload)
    }

    /// Returns the pods that belonged to a simulated pod's workload when the simulation started.
    pub(super) fn replicas(&self, id: PodId) -> impl Iterator<Item = (PodId, &'a Pod)> + use<'a> {
        let workload = self.workload_id(id);
        let pods = self.initial_pods();
        pods.filter(move |((_, pod), _)| {
            pod.owner
                .is_some_and(|owner| Some(owner.workload) == workload)
        })
        .map(|((id, _), pod)| (id, pod))
    }

    /// Returns the pods in [`Self::cluster`] that mount `claim`.
    pub(super) fn consumers(&self, claim: &'a Claim) -> impl Iterator<Item = &'a Pod> + use<'a> {
        self.cluster()
            .pods
            .iter()
            .filter(|pod| pod.meta.namespace == claim.meta.namespace && pod.mounts(claim.name()))
    }

    /// Returns the StatefulSet pod for which a PVC was created from `volumeClaimTemplates`. Unless
    /// the input has the StatefulSet, this is inferred from the names.
    pub(super) fn template_consumer(&self, claim: &'a Claim) -> Option<&'a Pod> {
        self.consumers(claim).find(|pod| {
            let known_owner = self
                .input_owner(pod)
                .or(pod.owner.value().map(Option::as_ref));
            let may_be_stateful = match known_owner {
                Some(owner) => owner.is_some_and(|owner| owner.kind == Kind::StatefulSet),
                None => true,
            };
            claim.name().ends_with(&format!("-{}", pod.name()))
                && may_be_stateful
                && self
                    .input
                    .controller_of(pod)
                    .is_none_or(|set| set.creates_claim(claim.name()))
        })
    }

    /// Returns a pod's owner according to the input: `None` if the owner is unknown, and
    /// `Some(None)` if the pod is known to have no owner.
    pub(super) fn input_owner(&self, pod: &Pod) -> Option<Option<&'a Owner>> {
        self.input
            .pods
            .counterpart(pod)?
            .owner
            .value()
            .map(Option::as_ref)
    }

    /// Returns whether the input shows that a PVC has no volume.
    pub(super) fn is_unbound(&self, claim: &Claim) -> bool {
        self.input
            .claims
            .counterpart(claim)
            .is_some_and(|claim| text(&claim.volume) == Some(""))
    }

    /// Returns the diagnosed object.
    pub(super) fn subject(&self) -> ObjectRef {
        let found = match self.outcome.goal {
            Goal::Pod(id) => self.pod(id).map(ObjectRef::from_object),
            Goal::Claim(id) => self.claim(id).map(ObjectRef::from_object),
            Goal::Volume(id) => self
                .cluster()
                .volumes
                .at(id.index())
                .map(ObjectRef::from_object),
        };
        found.unwrap_or_else(|| ObjectRef::new(Kind::Other, "", ""))
    }

    /// Returns the changes that only the simulation knows of: what the manual steps among `actions`
    /// stand for, which objects are Pending, and the pods and Terminating PVCs that are gone in
    /// `after`.
    pub(super) fn simulated_changes(&self, actions: &[Action], after: &World) -> Vec<Change> {
        let manual = actions.iter().filter_map(|it| it.inner().manual_effect());
        let mut changes = Vec::from_iter(manual.filter_map(|command| {
            Some(match command {
                Command::PowerOff(node) => {
                    let name = self.outcome.node(*node).meta.name;
                    Change::Restart(ObjectRef::new(Kind::Node, "", &name))
                }
                Command::DeleteClaim(id) => {
                    Change::Delete(ObjectRef::from_object(self.claim(*id)?))
                }
                Command::CreateClaim(spec) => Change::CreateClaim {
                    claim: ObjectRef::new(Kind::Pvc, &self.subject().namespace, spec.name.as_str()),
                    matches_volume: true,
                },
                Command::CreateVolume(spec) if self.is_new_volume(spec) => Change::CreateVolume,
                Command::Repair(operation) if self.lacks_claim(*operation) => Change::CreateVolume,
                Command::CreateStorageClass(class) => Change::Provision(class.name.to_string()),
                _ => return None,
            })
        }));
        let manual = actions.iter().filter_map(|it| it.inner().manual_effect());
        changes.extend(manual.filter_map(|command| self.wider_change(command)));
        for ((id, old), pod) in self.initial_pods() {
            if old.node_id().is_none() {
                changes.push(Change::AssumePending(ObjectRef::from_object(pod)));
            } else if after.pod(id).is_some_and(|pod| pod.removed) {
                changes.push(match is_running(old) {
                    true => Change::Restart(ObjectRef::from_object(pod)),
                    false => Change::FinishDeletion(ObjectRef::from_object(pod)),
                });
            }
        }
        let before = self.outcome.forecast.world();
        for ((id, old), claim) in before.claims().zip(self.cluster().claims.iter()) {
            let volume = old.volume.and_then(|id| before.volume(id));
            if !old.bound || volume.is_none_or(|it| it.phase == cluster::VolumePhase::Deleted) {
                changes.push(Change::AssumePending(ObjectRef::from_object(claim)));
            }
            if old.deletion_requested_at.is_some() && after.claim(id).is_some_and(|it| it.removed) {
                changes.push(Change::FinishDeletion(ObjectRef::from_object(claim)));
            }
        }
        changes
    }

    /// Returns what a manual step does to the workloads that are not simulated.
    fn wider_change(&self, command: &Command) -> Option<Change> {
        let unblock = |kind, name: &str| Change::Unblock(ObjectRef::new(kind, "", name));
        Some(match command {
            Command::RegisterNode(_) => Change::AddNode,
            Command::DeleteQuota(namespace, _) => unblock(Kind::Namespace, namespace.as_str()),
            Command::CreateStorageClass(class) => unblock(Kind::StorageClass, class.name.as_str()),
            Command::Repair(Operation::Provision(id)) => {
                unblock(Kind::StorageClass, non_empty(&self.claim(*id)?.class)?)
            }
            _ => return None,
        })
    }

    /// Returns a manual step that raises the ResourceQuotas of the affected namespace.
    pub(super) fn raise_quotas(&self) -> Option<Plan> {
        super::rehearsal::raise_quotas(self.input, &self.subject().namespace)
    }

    /// Returns whether an operation fails because a PVC does not exist, so that its repair creates one.
    fn lacks_claim(&self, operation: Operation) -> bool {
        let symptom = self
            .outcome
            .hypothesis
            .failure(operation)
            .map(|it| &it.symptom);
        matches!(symptom, Some(Symptom::Message(it, _)) if it.fault == Fault::ClaimMissing)
    }

    /// Returns whether a PV is created for new storage, as opposed to the one of a Lost PVC.
    fn is_new_volume(&self, spec: &cluster::VolumeSpec) -> bool {
        let world = &self.outcome.world;
        let mut lost = world.claims().filter(|(id, _)| world.is_claim_lost(*id));
        lost.all(|(_, claim)| claim.spec.volume_name.as_ref() != Some(&spec.name))
    }

    /// Returns the Deployment or StatefulSet of a pod.
    pub(super) fn workload(&self, pod: &Pod) -> Option<WorkloadRef> {
        let (kind, namespace, name) = workload_key(pod)?;
        // The Deployment was inferred from the ReplicaSet's name. That is wrong if the input shows
        // that the ReplicaSet has no owner, or belongs to another controller.
        let set = self
            .input
            .replica_sets
            .get(namespace, pod.controller()?.1)
            .filter(|_| kind == Kind::Deployment);
        if set.is_some_and(|set| set.deployment() != Some(name)) {
            return None;
        }
        Some(WorkloadRef {
            object: ObjectRef::new(kind, namespace, name),
            pod: ObjectRef::from_object(pod),
        })
    }
}
