//! Adds objects from the input to a hypothesis, which is one complete cluster state that is
//! consistent with the input. Missing fields get typical values.

use super::question::Question;
use super::{FIRST_ATTEMPT_SECS, HypothesisBuilder, MAX_NEIGHBORS, Symptom};
use crate::evidence::{NodeHealth, PodLifecycle, infer_owner};
use tsunagu_convert::affinity;
use tsunagu_model::cluster::{
    ClaimId, HOSTNAME, Label, NodeSelectorTerm, Operation, PodId, Requirement, VolumeId,
};
use tsunagu_model::names::NodeId;
use tsunagu_parser::message::Message;
use tsunagu_parser::observed::{
    Attachment, Claim, ClaimStatus, Fact, Kind, Meta, Node, NodeStatus, Object, Observation,
    ObservedTime, Owner, Pod, Table, Volume, VolumeStatus, fact, non_empty, text,
};
use tsunagu_parser::unnamed::Unnamed;

/// Wraps an assumed value as a fact. Its line number is 0, because it is not from the input.
pub(super) fn assumed<T>(value: T) -> Option<Fact<T>> {
    Some(Fact { value, line: 0 })
}

/// Sets a fact to `value`, overriding the input. If the fact already has that value, it keeps its
/// line number.
pub(super) fn assume<T: PartialEq>(field: &mut Option<Fact<T>>, value: impl Into<T>) {
    let value = value.into();
    if field.value() != Some(&value) {
        *field = assumed(value);
    }
}

/// Marks an object as being deleted, unless it already is. Returns when that was requested.
fn assume_deleted(meta: &mut Meta) -> &mut Fact<ObservedTime> {
    let unknown = Fact::new(ObservedTime::default(), 0);
    meta.deletion_requested_at.get_or_insert(unknown)
}

/// Returns an object from the input, or else a default object with only its name set.
pub(super) fn observed_or_default<T: Object>(table: &Table<T>, namespace: &str, name: &str) -> T {
    let observed_name = if [Unnamed::Pod.name(), Unnamed::Claim.name()].contains(&name) {
        ""
    } else {
        name
    };
    let mut object = table
        .get(namespace, observed_name)
        .cloned()
        .unwrap_or_default();
    let meta = object.meta_mut();
    meta.namespace = namespace.into();
    meta.name = name.into();
    object
}

/// Converts an error in the status of an object into a symptom.
pub(super) fn symptom_from_status(error: &Fact<String>) -> Symptom {
    Symptom::Message(Message::parse(&error.value), (error.line, error.line))
}

impl HypothesisBuilder<'_> {
    pub(super) fn pod(&mut self, id: PodId) -> &mut Pod {
        &mut self.hypothesis.cluster.pods[id.index()]
    }

    pub(super) fn claim(&mut self, id: ClaimId) -> &mut Claim {
        &mut self.hypothesis.cluster.claims[id.index()]
    }

    pub(super) fn volume(&mut self, id: VolumeId) -> &mut Volume {
        &mut self.hypothesis.cluster.volumes[id.index()]
    }

    pub(super) fn node(&mut self, id: NodeId) -> &mut Node {
        &mut self.hypothesis.cluster.nodes[id.index()]
    }

    /// Returns a pod from the input, or else one with only its name set.
    pub(super) fn pod_named(&self, name: &str) -> Pod {
        observed_or_default(&self.observed.pods, self.namespace, name)
    }

    /// Adds a pod. `node` is empty if it is not scheduled.
    pub(super) fn add_pod(&mut self, observed: &Pod, state: PodLifecycle, node: &str) -> PodId {
        if let Some(index) = self.hypothesis.cluster.pods.position(observed.name()) {
            return PodId::from_index(index);
        }
        let mut pod = observed.clone();
        pod.meta.namespace = self.namespace.into();
        pod.meta.name = observed.name().into();
        pod.meta.line = observed.lines().0;

        // A pod name that ends in a number is weak evidence of a StatefulSet, and a wrong guess
        // could produce a fix that scales a StatefulSet that does not exist. For every pod except
        // the first one added, also require a PVC that is named after the pod.
        let cluster = &self.hypothesis.cluster;
        let is_plausible = |owner: &Owner| {
            owner.kind != Kind::StatefulSet
                || cluster.pods.is_empty()
                || cluster
                    .claims
                    .iter()
                    .any(|claim| claim.name().ends_with(observed.name()))
        };
        if pod.owner.is_none()
            && let Some(owner) = infer_owner(observed.name()).filter(is_plausible)
        {
            pod.owner = assumed(Some(owner));
        }

        // The revisions of a workload are ordered by the age of their pods. The first pod added is
        // the blocked one, and its revision must count as the newest, even if a pod of an old
        // revision was created after it. Pods with another owner therefore get the maximum age, and
        // the age of all other pods is capped below that.
        let first = cluster.pods.iter().next();
        let same_revision = first.is_none_or(|first| first.owner.value() == pod.owner.value());
        let age = &mut pod.meta.creation_timestamp.min_age_secs;
        *age = Some(if same_revision {
            age.unwrap_or(0).min(u32::MAX.into())
        } else {
            u64::MAX
        });

        pod.claims.get_or_insert_with(|| {
            self.evidence
                .claims_of(observed)
                .iter()
                .filter_map(|claim| fact(claim.name(), 0))
                .collect()
        });
        assume(&mut pod.node, node);
        match state {
            PodLifecycle::Running => {
                pod.running = Some(true);
                pod.ready = assumed(true);
            }
            PodLifecycle::Terminating => {
                pod.running.get_or_insert(true);
                pod.terminal = None;
                let deleted = assume_deleted(&mut pod.meta);
                deleted.value.min_age_secs.get_or_insert(0);
            }
            PodLifecycle::Finished | PodLifecycle::Stopped => pod.terminal = Some(true),
            _ => {
                pod.running = Some(false);
                pod.ready = None;
            }
        }

        self.add_node(node);
        PodId::from_index(self.hypothesis.cluster.pods.insert(pod))
    }

    /// Adds a PVC to the volumes of a pod, unless it is already there.
    pub(super) fn mount(&mut self, pod: PodId, claim: &str) {
        let pod = self.pod(pod);
        if !pod.mounts(claim) {
            pod.claims.get_or_insert_default().extend(fact(claim, 0));
        }
    }

    pub(super) fn mounted_claims(&mut self, pod: PodId) -> Vec<String> {
        self.pod(pod).claim_names().map(Into::into).collect()
    }

    /// Adds a node. Returns `None` if `name` is empty or the node has been deleted.
    pub(super) fn add_node(&mut self, name: &str) -> Option<NodeId> {
        if name.is_empty() || self.evidence.node_health(name) == NodeHealth::Deleted {
            return None;
        }
        let nodes = &mut self.hypothesis.cluster.nodes;
        let index = nodes.position(name).unwrap_or_else(|| {
            let mut node = observed_or_default(&self.observed.nodes, "", name);
            node.status = node.status.or(assumed(NodeStatus::READY));
            nodes.insert(node)
        });
        Some(NodeId::from_index(index))
    }

    pub(super) fn add_claim(&mut self, name: &str, status: ClaimStatus) -> ClaimId {
        let mut claim = observed_or_default(&self.observed.claims, self.namespace, name);
        claim.meta.line = claim
            .status
            .as_ref()
            .map_or(claim.meta.line, |status| status.line);
        if claim.status.is(ClaimStatus::Terminating) {
            assume_deleted(&mut claim.meta);
        }
        assume(&mut claim.status, status);
        ClaimId::from_index(self.hypothesis.cluster.claims.insert(claim))
    }

    /// Adds a bound PVC and its PV. The PV is named `volume` unless the input shows another name.
    pub(super) fn add_bound_claim(
        &mut self,
        name: &str,
        volume: Option<&str>,
    ) -> (ClaimId, VolumeId) {
        let existing = self
            .hypothesis
            .cluster
            .claims
            .position(name)
            .map(ClaimId::from_index);
        let id = existing.unwrap_or_else(|| self.add_claim(name, ClaimStatus::Bound));
        let placeholder = Unnamed::Volume.numbered(id.index());
        let claim = self.claim(id);
        let volume = non_empty(&claim.volume)
            .or(volume)
            .map_or(placeholder, Into::into);
        assume(&mut claim.volume, &volume);
        let modes = claim.modes.clone();
        let claim_ref = format!("{}/{name}", self.namespace);

        let volume_id = self.add_volume(&volume);
        let volume = self.volume(volume_id);
        assume(&mut volume.status, VolumeStatus::Bound);
        assume(&mut volume.claim, &claim_ref);
        volume.modes = volume.modes.take().or(modes);
        (id, volume_id)
    }

    /// Adds a PV and its VolumeAttachments from the input.
    pub(super) fn add_volume(&mut self, name: &str) -> VolumeId {
        if let Some(index) = self.hypothesis.cluster.volumes.position(name) {
            return VolumeId::from_index(index);
        }
        let mut volume = observed_or_default(&self.observed.volumes, "", name);
        if volume.status.is(VolumeStatus::Terminating) {
            assume_deleted(&mut volume.meta);
        }
        // Assume that the claimRef is to this namespace, unless both namespaces are known and
        // differ.
        if let Some(claim_ref) = volume
            .claim
            .as_mut()
            .filter(|claim_ref| !claim_ref.value.is_empty())
        {
            let (namespace, claim) = claim_ref
                .value
                .split_once('/')
                .unwrap_or(("", &claim_ref.value));
            if namespace.is_empty() || self.namespace.is_empty() {
                claim_ref.value = format!("{}/{claim}", self.namespace);
            }
        }
        let id = VolumeId::from_index(self.hypothesis.cluster.volumes.insert(volume));

        let attachments = self.evidence.index.attachments(name);
        for attachment in attachments.iter().take(MAX_NEIGHBORS) {
            let Some(node) = non_empty(&attachment.node) else {
                continue;
            };
            *self.attach(id, node) = (*attachment).clone();
            if let Some(error) = &attachment.detach_error {
                let age = attachment.meta.max_deletion_age_secs();
                let persistent = age.is_none_or(|age| age > FIRST_ATTEMPT_SECS)
                    || self.assume_likely(Question::DetachFails);
                self.add_failure(
                    Operation::Detach(id),
                    symptom_from_status(error),
                    persistent,
                );
            }
        }
        id
    }

    /// Returns the VolumeAttachment of a PV to a node. If there is none, adds one that is attached.
    pub(super) fn attach(&mut self, volume: VolumeId, node: &str) -> &mut Attachment {
        self.add_node(node);
        let volume = self.volume(volume).meta.name.clone();
        // The name only has to be unique for each pair of PV and node.
        let attachment =
            self.hypothesis
                .cluster
                .attachments
                .entry("", &format!("{volume} {node}"), 0);
        assume(&mut attachment.volume, &volume);
        assume(&mut attachment.node, node);
        attachment.attached = attachment.attached.take().or(assumed(true));
        attachment
    }

    /// Adds and returns the PVs of a pod. Its PVCs are assumed to be bound, unless they were
    /// already added with another status.
    pub(super) fn add_volumes_of(&mut self, pod: PodId) -> Vec<VolumeId> {
        let mut names = self.mounted_claims(pod);
        names.retain(|name| {
            let existing = self.hypothesis.cluster.claims.get("", name);
            self.missing_claim.as_ref() != Some(name)
                && existing.is_none_or(|claim| claim.status.is(ClaimStatus::Bound))
        });
        names
            .iter()
            .map(|name| self.add_bound_claim(name, None).1)
            .collect()
    }

    /// Adds the PV that a message about a pod refers to, and its PVC, unless they already exist.
    /// Returns the name of the PVC and the ID of the PV.
    pub(super) fn add_referenced_volume(
        &mut self,
        pod: PodId,
        volume: Option<&str>,
    ) -> (String, VolumeId) {
        let names = self.mounted_claims(pod);
        let volume_name = |name: &str| {
            let simulated = self.hypothesis.cluster.claims.get("", name);
            let claim = simulated.or(self.observed.claims.get(self.namespace, name))?;
            non_empty(&claim.volume)
        };
        let placeholder = Unnamed::Claim.numbered(self.hypothesis.cluster.claims.iter().len());
        let by_volume = || {
            self.observed
                .claims
                .iter()
                .find(|claim| volume.is_some() && text(&claim.volume) == volume)
        };
        let mounted = || names.iter().map(String::as_str);
        // Prefer a PVC of the pod that is bound to the PV, then any PVC that is bound to it, and
        // then a PVC of the pod whose PV is unknown.
        let claim = mounted()
            .find(|name| volume.is_none() || volume_name(name) == volume)
            .or_else(|| by_volume().map(Claim::name))
            .or_else(|| mounted().find(|name| volume_name(name).is_none()))
            .unwrap_or(&placeholder);
        self.mount(pod, claim);
        (claim.into(), self.add_bound_claim(claim, volume).1)
    }

    /// Makes the PV accessible only from this node.
    pub(super) fn pin_to_node(&mut self, volume: VolumeId, node: &str) {
        let hostname = self
            .observed
            .nodes
            .get("", node)
            .and_then(|node| node.labels.iter().find(|(key, _)| key == HOSTNAME))
            .map_or(node, |(_, hostname)| hostname.as_str());
        let volume = self.volume(volume);
        let existing = affinity(volume)
            .into_iter()
            .flatten()
            .take(1)
            .flat_map(|term| term.expressions);
        let expressions = existing
            .filter(|requirement| *requirement.key != *HOSTNAME)
            .chain([Requirement::from_label(Label::new(HOSTNAME, hostname))]);
        volume.affinity = Some(vec![NodeSelectorTerm {
            expressions: expressions.collect(),
            has_match_fields: false,
        }]);
    }
}
