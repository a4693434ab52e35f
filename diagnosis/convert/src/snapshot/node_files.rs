//! Finds the node on which a pod has written to a `hostPath`.

use super::earlier_data::is_recent;
use super::{Index, is_accessible, workload_key};
use tsunagu_model::cluster::HOSTNAME;
use tsunagu_parser::observed::{Kind, Meta, Node, Pod};

/// The number of seconds within which a controller creates its first pod.
const FIRST_POD_SECS: i64 = 2;

/// The prefix of the taints that reserve a node for the control plane.
const ROLE_TAINT: &str = "node-role.kubernetes.io/";

impl<'s> Index<'s> {
    /// Returns the node on which the predecessor of a pod ran, if the input shows that. `pod` may
    /// be a pod template.
    pub fn earlier_node(&self, pod: &'s Pod) -> Option<&'s str> {
        let previous = self.predecessor(pod);
        let node = previous.and_then(|it| it.node_name().or_else(|| self.only_node(it)));
        node.or_else(|| self.only_node(pod))
    }

    /// Returns the pod of a Deployment that `pod` replaces. If that is gone, but `pod` is the first
    /// of its revision, returns the template of the revision before.
    pub fn predecessor(&self, pod: &'s Pod) -> Option<&'s Pod> {
        let key = workload_key(pod).filter(|(kind, ..)| *kind == Kind::Deployment)?;
        let is_leaving = |other: &&Pod| {
            let is_deleted = other.meta.deletion_requested_at.is_some();
            let is_older = (pod.meta.creation_timestamp).is_after(other.meta.creation_timestamp);
            is_older
                && other.has_started()
                && (is_deleted || other.controller() != pod.controller())
        };
        let sibling = self.replicas(key).iter().copied().find(is_leaving);
        sibling.or_else(|| {
            let set = self.observed.controller_of(pod)?;
            let previous = self.previous_replica_set(set)?;
            is_first_of(pod, &set.meta).then_some(&previous.template)
        })
    }

    /// Returns the templates that the recent rollouts of a pod's Deployment have replaced, newest
    /// first. A rollback ends the list, as it settles which template is right.
    pub fn replaced_templates(&self, pod: &'s Pod) -> impl Iterator<Item = &'s Pod> {
        let sets = std::iter::successors(self.observed.controller_of(pod), |set| {
            let created = set.meta.creation_timestamp;
            let previous = self
                .previous_replica_set(set)
                .filter(|_| is_recent(created));
            previous.filter(|it| !it.meta.creation_timestamp.is_after(created))
        });
        sets.skip(1).map(|set| &set.template)
    }

    /// Returns whether no pod of the same workload can have run before `pod`.
    pub fn is_first_pod(&self, pod: &Pod) -> bool {
        let observed = self.observed;
        let Some(owner) = observed.controller_of(pod) else {
            return pod.owner.as_ref().is_some_and(|it| it.value.is_none());
        };
        // An earlier Job of a CronJob, or an earlier revision of a Deployment, had pods too.
        is_first_of(pod, &owner.meta)
            && (owner.owner.is_none() || owner.revision.is_some_and(|it| it == 1))
    }

    /// Returns the one node to which the spec of a pod and its PVs tie it.
    pub fn only_node(&self, pod: &'s Pod) -> Option<&'s str> {
        let is_template = pod.status.is_none() && pod.constraints.from_manifest;
        let mut labels = pod.selector.iter().map(|it| &it.value);
        let host = labels.find_map(|(key, value)| (key == HOSTNAME).then_some(value.as_str()));
        let mut nodes = self.nodes_for(pod).filter(|node| pod.selects(node));
        let only = nodes.next().filter(|_| self.observed.lists(Kind::Node));
        let only = only.filter(|_| nodes.next().is_none());
        (pod.node_name().filter(|_| is_template))
            .or(only.map(|node| node.meta.name.as_str()))
            .or(host)
    }

    /// Returns the nodes that can access the PVs of a pod, other than those of the control plane,
    /// whatever their state and the pod's own constraints.
    pub fn nodes_for(&self, pod: &'s Pod) -> impl Iterator<Item = &'s Node> {
        let claims = pod.claim_names();
        let claims = claims.filter_map(|it| self.observed.claims.get(&pod.meta.namespace, it));
        let volumes = Vec::from_iter(claims.filter_map(|claim| self.volume_of(claim)));
        self.observed.nodes.iter().filter(move |node| {
            let mut roles = (node.custom_taints()).filter(|it| it.key.starts_with(ROLE_TAINT));
            roles.all(|taint| pod.constraints.scheduling.tolerates(&taint))
                && volumes.iter().all(|volume| is_accessible(volume, node))
        })
    }
}

fn is_first_of(pod: &Pod, owner: &Meta) -> bool {
    let delay = (pod.meta.creation_timestamp).seconds_after(owner.creation_timestamp);
    delay.is_some_and(|seconds| seconds <= FIRST_POD_SECS)
}
