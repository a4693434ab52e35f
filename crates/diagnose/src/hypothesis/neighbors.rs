//! Adds the context of a blocked object: the other pods of its workloads, and additional nodes. In
//! a large cluster, a few of each represent the rest.

use super::objects::assumed;
use super::{HypothesisBuilder, MAX_NEIGHBORS};
use crate::convert::{AffinityScope, affinity, is_accessible, ordinal, workload_key};
use crate::evidence::{NodeHealth, PodLifecycle};
use tsunagu_kubectl::observed::{Kind, Node, Owner, Pod, Volume, Workload, is_multi_node, text};
use tsunagu_kubectl::placeholder;
use tsunagu_model::cluster::{HOSTNAME, Operator, PodId, WorkloadKind};

/// The maximum number of nodes to sample per category.
const MAX_NODES: usize = 3;

impl HypothesisBuilder<'_> {
    pub(super) fn add_surroundings(&mut self) {
        for pod in self.pod_ids() {
            self.add_workload(pod);
        }
        for pod in self.pod_ids() {
            self.attach_used_volumes(pod);
        }
        if let Some(first) = self.pod_ids().next() {
            // The nodes for an unscheduled pod were already added from the scheduler's message.
            if self.pod(first).node_name().is_some() {
                self.add_nodes_for(first);
                self.reserve_attachments();
            }
            self.label_nodes(first);
        }
        self.hypothesis.cluster.drivers = self.observed.drivers.clone();
        self.add_templates_and_policies();
        self.add_background_pods();
    }

    /// Adds what determines a replacement pod and whether it is admitted.
    fn add_templates_and_policies(&mut self) {
        let (cluster, observed) = (&mut self.hypothesis.cluster, self.observed);
        let owners = cluster
            .pods
            .iter()
            .filter_map(|pod| Some((pod.controller()?.0, observed.controller_of(pod)?)));
        for (kind, owner) in Vec::from_iter(owners.filter(|(kind, _)| *kind != Kind::StatefulSet)) {
            cluster.workloads_mut(kind).insert(owner.clone());
        }
        observed
            .quotas
            .in_namespace(self.namespace)
            .for_each(|quota| _ = cluster.quotas.insert(quota.clone()));
        observed
            .limit_ranges
            .in_namespace(self.namespace)
            .for_each(|range| _ = cluster.limit_ranges.insert(range.clone()));
    }

    /// Adds the pods outside the hypothesis as background load. They still use resources and count
    /// for affinity and topology spread.
    fn add_background_pods(&mut self) {
        let (cluster, index) = (&mut self.hypothesis.cluster, &self.evidence.index);
        let templates = cluster
            .pods
            .iter()
            .filter_map(|pod| Some(&self.observed.controller_of(pod)?.template));
        let pods = cluster.pods.iter().chain(templates);
        let neighborhood = AffinityScope::new(
            pods.map(|pod| {
                (
                    pod.meta.namespace_or_default(),
                    &*pod.constraints.scheduling,
                )
            })
            .collect(),
        );
        let simulated = |pod: &Pod| cluster.pods.get(&pod.meta.namespace, pod.name()).is_some();
        for node in cluster.nodes.iter_mut() {
            node.background = index.background(node, simulated, &neighborhood);
        }
    }

    fn pod_ids(&self) -> impl Iterator<Item = PodId> + use<> {
        (0..self.hypothesis.cluster.pods.iter().len() as u32).map(PodId::from_index)
    }

    /// Adds a pod as it was observed. Its node is healthy unless the input shows otherwise.
    pub(super) fn add_neighbor(&mut self, pod: &Pod) -> PodId {
        match self.evidence.lifecycle(pod) {
            PodLifecycle::Unscheduled => self.add_pod(pod, PodLifecycle::Unscheduled, ""),
            PodLifecycle::Unknown => self.add_pod(
                pod,
                PodLifecycle::Running,
                pod.node_name().unwrap_or(placeholder::OTHER_NODE),
            ),
            state => self.add_pod(
                pod,
                state,
                pod.node_name().unwrap_or(placeholder::OTHER_NODE),
            ),
        }
    }

    /// Gives the pod a generic controller that recreates it independently of other pods.
    pub(super) fn assume_controller(&mut self, id: PodId) {
        self.pod(id).owner = assumed(Some(Owner::new(Kind::Other, "?")));
    }

    fn add_workload(&mut self, id: PodId) {
        let pod = self.pod(id).clone();
        let key = workload_key(&pod);
        let manifest =
            key.and_then(|(kind, _, name)| self.observed.workloads(kind).get(self.namespace, name));
        // Whether a deleted pod will be replaced is unknown, unless a replacement already exists.
        let mut pods = self.hypothesis.cluster.pods.iter();
        let wanted = pod.meta.deleted.is_none()
            || id.index() == 0
                && !matches!(
                    self.evidence.node_of(&pod).1,
                    NodeHealth::Ready | NodeHealth::Unknown
                )
            || id.index() > 0 && manifest.is_some()
            || id.index() > 0
                && key.is_some()
                && pods.any(|other| other.meta.deleted.is_none() && workload_key(other) == key);
        let first = id.index() == 0;
        if !wanted || first && matches!(pod.controller(), Some((Kind::DaemonSet | Kind::Node, _))) {
            self.pod(id).owner = None;
            return;
        }
        match key {
            Some((Kind::StatefulSet, _, name)) => self.add_stateful_set(
                &pod,
                name,
                first && manifest.is_none_or(|workload| !workload.stateful.parallel),
            ),
            // The nodes for an unscheduled pod must match the scheduler's message, so other
            // replicas must not add any.
            Some((kind, _, name)) if self.hypothesis.cluster.pods[0].node_name().is_some() => {
                let replicas = [self.namespace, ""]
                    .map(|namespace| self.evidence.index.replicas((kind, namespace, name)))
                    .concat();
                let scheduled = replicas
                    .iter()
                    .filter(|other| other.node_name().is_some() && other.status.is_some());
                scheduled
                    .take(MAX_NEIGHBORS)
                    .for_each(|other| _ = self.add_neighbor(other));
                if let Some(manifest) = manifest {
                    let simulated = self
                        .hypothesis
                        .cluster
                        .pods
                        .iter()
                        .filter(|other| workload_key(other) == key)
                        .count();
                    self.hypothesis.cluster.deployments.insert(Workload {
                        replicas: manifest.replicas.min(simulated as u32),
                        ..manifest.clone()
                    });
                }
            }
            _ => {}
        }
    }

    /// Adds the StatefulSet of a pod. A pod on a failed node is recreated only when all lower
    /// ordinals are running. This is simulated if they are all in the input, each with its own
    /// PVCs. Otherwise each pod of the StatefulSet is treated independently.
    fn add_stateful_set(&mut self, pod: &Pod, name: &str, ordered: bool) {
        let node_down = !matches!(
            self.evidence.node_of(pod).1,
            NodeHealth::Ready | NodeHealth::Unknown
        );
        let last = ordinal(pod).filter(|last| {
            ordered
                && node_down
                && *last as usize <= MAX_NEIGHBORS
                && pod.claim_names().all(|claim| claim.ends_with(pod.name()))
        });
        let before = last.and_then(|last| {
            (0..last)
                .map(|index| {
                    self.observed
                        .pods
                        .get(self.namespace, &format!("{name}-{index}"))
                })
                .collect::<Option<Vec<_>>>()
        });
        let manifest = self
            .observed
            .manifest(Kind::StatefulSet, self.namespace, name)
            .cloned();
        let sets = &mut self.hypothesis.cluster.stateful_sets;
        let Some(before) = before else {
            manifest.into_iter().for_each(|set| _ = sets.insert(set));
            let set = sets.entry(self.namespace, name, 0);
            (set.strategy, set.partial) = (Some(WorkloadKind::StatefulSet), true);
            return;
        };
        if let Some(set) = manifest {
            sets.insert(Workload {
                replicas: set.replicas.min(before.len() as u32 + 1),
                ..set
            });
        }
        for other in before {
            self.add_neighbor(&Pod {
                owner: pod.owner.clone(),
                ..other.clone()
            });
        }
    }

    /// Attaches the volumes of a running pod, unless a list shows that they need no
    /// VolumeAttachment.
    fn attach_used_volumes(&mut self, id: PodId) {
        let volumes = self.volumes_of(id);
        let pod = self.pod(id);
        let Some(node) = pod
            .node_name()
            .filter(|_| pod.running == Some(true))
            .map(String::from)
        else {
            return;
        };
        for volume_id in volumes {
            let volume = &self.hypothesis.cluster.volumes[volume_id.index()];
            let mut attachments = self.hypothesis.cluster.attachments.iter();
            let attached =
                attachments.any(|attachment| text(&attachment.volume) == Some(&volume.meta.name));
            if !attached
                && self.evidence.attachable(volume)
                && !is_multi_node(&volume.modes)
                && !self.observed.lists(Kind::VolumeAttachment)
            {
                self.attach(volume_id, &node);
            }
        }
    }

    /// Adds a sample of nodes: some that fit the pod, some that would if they were schedulable, and
    /// one each that can and cannot access its volumes.
    pub(super) fn add_nodes_for(&mut self, id: PodId) {
        let volumes: Vec<Volume> = self
            .volumes_of(id)
            .into_iter()
            .map(|volume_id| self.volume(volume_id).clone())
            .collect();
        let (pod, observed, index) = (self.pod(id).clone(), self.observed, &self.evidence.index);
        let accessible = |node: &&Node| {
            node.labels.is_empty() || volumes.iter().all(|volume| is_accessible(volume, node))
        };
        let next = if pod.node_name().is_some() {
            index.replacement(&pod)
        } else {
            pod
        };
        let fits = |node: &&Node| next.allows(node) && index.has_room(node, &next);
        // Topology domains cannot be sampled: any node may change the result.
        let neighborhood = AffinityScope::new(vec![(
            next.meta.namespace_or_default(),
            &next.constraints.scheduling,
        )]);
        if next.constraints.scheduling.depends_on_other_pods()
            || next.constraints.from_manifest
                && observed
                    .pods
                    .iter()
                    .any(|other| neighborhood.includes(other))
        {
            observed
                .nodes
                .iter()
                .filter(|node| node.status.is_some())
                .for_each(|node| _ = self.add_node(&node.meta.name));
        }
        let schedulable = || observed.nodes.iter().filter(|node| node.is_schedulable());
        let unavailable = observed
            .nodes
            .iter()
            .filter(|node| node.status.is_some() && !node.is_schedulable());
        let nodes = schedulable()
            .filter(accessible)
            .filter(fits)
            .take(MAX_NODES)
            .chain(schedulable().find(accessible))
            .chain(
                schedulable()
                    .filter(|node| !accessible(node))
                    .min_by_key(|node| !fits(node)),
            );
        for node in nodes.chain(unavailable.filter(accessible).take(MAX_NODES)) {
            self.add_node(&node.meta.name);
        }
        // A list with a single node that is down is more likely part of a cluster than all of it.
        if !observed.lists(Kind::Node)
            || observed.nodes.iter().len() <= 1 && !observed.nodes.iter().any(Node::ready)
        {
            self.add_node(placeholder::SPARE_NODE);
        }
    }

    /// Reduces the attach limit of each node by its volumes outside the hypothesis.
    fn reserve_attachments(&mut self) {
        let (cluster, index) = (&mut self.hypothesis.cluster, &self.evidence.index);
        for node in cluster.nodes.iter_mut() {
            let node_name = Some(node.meta.name.as_str());
            for (driver, limit) in node
                .drivers
                .iter_mut()
                .flat_map(|drivers| &mut drivers.value)
            {
                let simulated = cluster
                    .attachments
                    .iter()
                    .filter(|attachment| {
                        text(&attachment.node) == node_name
                            && text(&attachment.driver) == Some(driver)
                    })
                    .count() as u32;
                let rest = index
                    .attached(&node.meta.name, driver)
                    .saturating_sub(simulated);
                *limit = limit.map(|limit| limit.saturating_sub(rest));
            }
        }
    }

    /// Gives each node with unknown labels those that the pod and its PVs require.
    fn label_nodes(&mut self, id: PodId) {
        let mut wanted: Vec<(String, String)> = self
            .pod(id)
            .selector
            .iter()
            .map(|item| item.value.clone())
            .collect();
        let terms = self
            .volumes_of(id)
            .into_iter()
            .filter_map(|volume_id| affinity(self.volume(volume_id))?.into_iter().next());
        let required = terms
            .flat_map(|term| term.expressions)
            .filter(|item| item.operator == Operator::In);
        wanted.extend(
            required
                .filter_map(|item| Some((item.key.to_string(), item.values.first()?.to_string()))),
        );
        wanted.retain(|(_, value)| !placeholder::is_placeholder(value));
        let cluster = &mut self.hypothesis.cluster;
        for node in cluster
            .nodes
            .iter_mut()
            .filter(|node| node.labels.is_empty())
        {
            let own = cluster.pods[id.index()].node_name() == Some(&node.meta.name);
            node.labels = wanted
                .iter()
                .filter(|(key, _)| own || key != HOSTNAME)
                .cloned()
                .collect();
            cluster
                .pods
                .iter_mut()
                .for_each(|pod| pod.constraints.clear_label_constraints());
            // If these labels do not satisfy the affinity, it was truncated or is more complex than
            // they can express.
            for volume in cluster
                .volumes
                .iter_mut()
                .filter(|volume| own && !is_accessible(volume, node))
            {
                if self
                    .observed
                    .volumes
                    .get("", &volume.meta.name)
                    .is_some_and(|original| original.affinity == volume.affinity)
                {
                    (volume.affinity, volume.topology) = (None, None);
                }
            }
        }
    }
}
