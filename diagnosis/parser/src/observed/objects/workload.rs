//! Pods and their controllers.

use super::constraints::Constraints;
use super::meta::{Meta, Object, objects};
use super::mount::Mount;
use super::node::Node;
use super::policy::JobPolicy;
use super::storage::Claim;
use crate::observed::values::{
    Fact, Kind, Observation, ObservedTime, Owner, Parsed, PodStatus, TextFact, lines, non_empty,
    text,
};
use crate::syntax::lines::Lines;
use crate::unnamed::Unnamed;
use tsunagu_model::cluster::{Label, StatefulSetPolicy, WorkloadKind};
use tsunagu_model::volume::ReclaimPolicy;

/// The label that holds the revision of a StatefulSet's pod.
pub(crate) const REVISION_LABEL: &str = "controller-revision-hash";

/// The kind, namespace and name of a workload.
pub type WorkloadKey<'s> = (Kind, &'s str, &'s str);

objects! {
    /// A pod.
    Pod: Pod {
        /// The STATUS column of `kubectl get pods`.
        status: Option<Fact<PodStatus>>,
        /// Whether its phase is Succeeded or Failed, which the STATUS column does not always show.
        terminal: Option<bool>,
        /// Whether `status.phase` is Running, as it is even while a container is in
        /// CrashLoopBackOff.
        phase_running: bool,
        /// Whether its containers are running and ready, and no readiness gate is known to be
        /// unmet.
        ready: Option<Fact<bool>>,
        /// Whether only a readiness gate keeps it from being Ready.
        awaits_readiness_gate: bool,
        /// The name of its node, or an empty string if it is not scheduled.
        node: TextFact,
        /// The settings that tell the causes of an error apart, such as `image: nginx` or
        /// `hostPath: /srv`. They are not read from the manifest of a pod that is Ready.
        settings: Vec<Fact<String>>,
        /// The names of the PVCs that it mounts.
        claims: Option<Vec<Fact<String>>>,
        /// What its containers mount. Of `describe` output, only the `hostPath` volumes are read.
        mounts: Vec<Mount>,
        /// The names of the PVCs of its generic ephemeral volumes.
        ephemeral: Vec<String>,
        /// The names of the PVCs that all of its volumes refer to with `readOnly`.
        read_only_claims: Vec<String>,
        /// The `volumeClaimTemplate` of each generic ephemeral volume.
        ephemeral_templates: Vec<Claim>,
        /// Its controller. The inner `None` means that the pod is known to have none.
        owner: Option<Fact<Option<Owner>>>,
        /// Whether any of its containers is running.
        running: Option<bool>,
        /// The node on which lower-priority pods are being preempted for it (`nominatedNodeName`).
        nominated: TextFact,
        /// When its last container terminated.
        finished_at: Option<ObservedTime>,
        /// Whether its containers are ready but the pod is not, and no readiness gate explains it.
        /// That is how a pod on an unreachable node looks.
        node_unreachable: Option<Fact<bool>>,
        /// Its `nodeSelector`.
        selector: Vec<Fact<(String, String)>>,
        /// Its `schedulerName`.
        scheduler: TextFact,
        /// Its scheduling gates.
        gates: Option<Fact<Vec<String>>>,
        /// The reason why it is not scheduled, or why a container is waiting.
        message: TextFact,
        /// Whether a scheduler has ever processed it.
        seen_by_scheduler: Option<bool>,
        /// Whether `kubectl describe node` lists it among the non-terminated pods.
        listed_by_node: bool,
        /// Its other scheduling, admission and eviction constraints.
        constraints: Constraints,
    }
    /// A Deployment, StatefulSet, ReplicaSet, DaemonSet or Job.
    Workload: Other {
        /// The desired number of pods.
        replicas: u32,
        /// `status.readyReplicas`, if the input has its status.
        ready_replicas: Option<Fact<u32>>,
        /// Whether its status shows that fewer pods exist than desired, regardless of readiness.
        lacks_pods: bool,
        /// A Deployment's update strategy, or `WorkloadKind::StatefulSet` for a StatefulSet.
        strategy: Option<WorkloadKind>,
        /// How a StatefulSet orders and updates its pods.
        stateful: StatefulSetPolicy,
        /// A StatefulSet's `status.currentRevision`.
        current_revision: Option<String>,
        /// A StatefulSet's `status.updateRevision`: the hash of its current template.
        update_revision: Option<String>,
        /// A Deployment's `spec.paused`.
        paused: bool,
        /// `spec.minReadySeconds`
        min_ready_seconds: u32,
        /// How a Job replaces its pods.
        job: Option<JobPolicy>,
        /// Whether only some of its pods are simulated, as individual pods. Never set by the
        /// parser, only by a diagnostic hypothesis.
        partial: bool,
        /// Its pod template.
        template: Pod,
        /// `volumeClaimTemplates`
        claim_templates: Vec<Claim>,
        /// `persistentVolumeClaimRetentionPolicy.whenScaled`: Retain or Delete.
        when_scaled: Option<Fact<Parsed<ReclaimPolicy>>>,
        /// `persistentVolumeClaimRetentionPolicy.whenDeleted`: Retain or Delete.
        when_deleted: Option<Fact<Parsed<ReclaimPolicy>>>,
        /// Its owner, such as `deployment/web`.
        owner: Option<Fact<Owner>>,
        /// The annotation `deployment.kubernetes.io/revision`.
        revision: Option<u32>,
    }
}

impl Pod {
    /// Returns the name for use in messages, or a placeholder if it is unknown.
    pub fn name(&self) -> &str {
        Unnamed::Pod.unless_named(&self.meta.name)
    }

    /// Returns the line of its status, or else the line on which it first appears.
    pub fn lines(&self) -> Lines {
        if self.status.is_some() {
            lines(&self.status)
        } else {
            (self.meta.line, self.meta.line)
        }
    }

    /// Returns its scheduler, unless that is the default one.
    pub fn custom_scheduler(&self) -> Option<&str> {
        text(&self.scheduler).filter(|name| *name != "default-scheduler")
    }

    /// Returns the name of its node, if it is known to be scheduled.
    pub fn node_name(&self) -> Option<&str> {
        non_empty(&self.node)
    }

    /// Returns the names of the PVCs that it is known to mount.
    pub fn claim_names(&self) -> impl Iterator<Item = &str> {
        self.claims
            .iter()
            .flatten()
            .map(|claim| claim.value.as_str())
    }

    /// Whether the pod is known to mount the PVC with this name.
    pub fn mounts(&self, claim: &str) -> bool {
        self.claim_names().any(|name| name == claim)
    }

    /// Returns whether its containers have terminated and will not be restarted.
    pub fn is_finished(&self) -> bool {
        self.terminal
            .unwrap_or(self.status.value().is_some_and(PodStatus::is_terminal))
    }

    /// Returns whether its containers have started, so that they may have written to its volumes.
    pub fn has_started(&self) -> bool {
        let has_run = |it: &PodStatus| *it == PodStatus::Running || it.has_crashed();
        self.phase_running
            || self.running == Some(true)
            || self.finished_at.is_some()
            || self.ready.value() == Some(&true)
            || self.status.value().is_some_and(has_run)
    }

    /// Whether it was observed to be Ready and is not Terminating.
    pub fn is_ready(&self) -> bool {
        self.ready.as_ref().is_some_and(|ready| ready.value)
            && self.node_unreachable.is_none()
            && self.meta.deletion_requested_at.is_none()
    }

    /// Returns the kind and name of its controller.
    pub fn controller(&self) -> Option<(Kind, &str)> {
        self.owner
            .value()?
            .as_ref()
            .map(|owner| (owner.kind, owner.name.as_str()))
    }

    /// Whether the pod's nodeSelector, node affinity and tolerations allow a node. If the node's
    /// labels are unknown, the nodeSelector is assumed to match.
    pub fn allows(&self, node: &Node) -> bool {
        let mut taints = node.custom_taints();
        self.selects(node) && taints.all(|taint| self.constraints.scheduling.tolerates(&taint))
    }

    /// Like [`Pod::allows`], but ignores taints.
    pub fn selects(&self, node: &Node) -> bool {
        let scheduling = &self.constraints.scheduling;
        let has_label = |label: &Fact<_>| node.labels.contains(&label.value);
        let matches_selector = node.labels.is_empty() || self.selector.iter().all(has_label);
        matches_selector
            && (scheduling.node_affinity.is_none()
                || scheduling.matches_node(&node.meta.name, &node.model_labels()))
    }

    /// The `controller-revision-hash` label of a StatefulSet pod.
    pub fn revision_hash(&self) -> Option<&str> {
        Label::find(&self.constraints.scheduling.labels, REVISION_LABEL)
    }
}

impl Workload {
    /// Returns the name of the object that owns a Deployment or StatefulSet. It is usually an
    /// operator's custom resource.
    pub fn operator(&self) -> Option<&str> {
        Some(&self.owner.value()?.name)
    }

    /// Whether `claim` has the form `<template>-<StatefulSet>-<ordinal>` for one of the
    /// `volumeClaimTemplates`.
    pub fn creates_claim(&self, claim: &str) -> bool {
        self.claim_templates.iter().any(|template| {
            let prefix = [&template.meta.name, "-", &self.meta.name, "-"];
            let ordinal = prefix.into_iter().try_fold(claim, str::strip_prefix);
            ordinal.is_some_and(|ordinal| ordinal.parse::<u32>().is_ok())
        })
    }

    /// Returns whether one of this StatefulSet's desired replicas uses the PVC with this name.
    pub fn needs_claim(&self, claim: &str) -> bool {
        let ordinal = claim
            .rsplit('-')
            .next()
            .and_then(|last| last.parse::<u32>().ok());
        let position = ordinal.and_then(|ordinal| ordinal.checked_sub(self.stateful.start_ordinal));
        self.creates_claim(claim) && position.is_some_and(|position| position < self.replicas)
    }

    /// Returns the name of the Deployment that owns this ReplicaSet.
    pub fn deployment(&self) -> Option<&str> {
        self.owner
            .value()
            .filter(|owner| owner.kind == Kind::Deployment)
            .map(|owner| owner.name.as_str())
    }

    /// Returns the key that identifies this Deployment or StatefulSet.
    pub fn key(&self) -> WorkloadKey<'_> {
        let kind = match self.strategy {
            Some(WorkloadKind::StatefulSet) => Kind::StatefulSet,
            _ => Kind::Deployment,
        };
        (kind, &self.meta.namespace, &self.meta.name)
    }

    /// Returns whether the replacement of one of its pods gets the current template. A StatefulSet
    /// recreates the pods below its partition from their own revision.
    pub fn updates(&self, pod: &Pod) -> bool {
        let ordinal = pod
            .meta
            .name
            .rsplit('-')
            .next()
            .and_then(|it| it.parse().ok());
        self.strategy != Some(WorkloadKind::StatefulSet)
            || ordinal.is_none_or(|it: u32| it >= self.stateful.first_updated_ordinal())
    }

    /// Whether `pod`, which must belong to this workload, is known to have been created from the
    /// current pod template.
    pub fn is_source_of(&self, pod: &Pod) -> bool {
        match pod.controller() {
            Some((Kind::StatefulSet, _)) => {
                self.update_revision.is_some()
                    && self.update_revision.as_deref() == pod.revision_hash()
            }
            // A Deployment never changes the template of its ReplicaSets, but the template of a
            // standalone ReplicaSet may have been edited since the pod was created.
            Some((Kind::ReplicaSet, name)) => name == self.meta.name && self.owner.is_some(),
            Some((Kind::Job, _)) => true,
            _ => false,
        }
    }
}
