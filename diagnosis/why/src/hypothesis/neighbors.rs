//! Adds the context of a blocked object: the other pods of its workloads, and additional nodes. In
//! a large cluster, only a sample of them is added.

use super::manifests::MAX_PODS;
use super::objects::assumed;
use super::{HypothesisBuilder, MAX_NEIGHBORS};
use crate::evidence::{NodeHealth, PodLifecycle};
use std::collections::{BTreeMap, HashMap, HashSet};
use std::hash::Hash;
use tsunagu_convert::{
    AffinityScope, Index, affinity, is_accessible, is_same_topology, ordinal, workload_key,
};
use tsunagu_model::cluster::{HOSTNAME, Operator, PodId, Requirement, VolumeId, WorkloadKind};
use tsunagu_parser::observed::{
    Kind, Node, Observation, Owner, Pod, Volume, Workload, is_multi_node, text,
};
use tsunagu_parser::unnamed::{Unnamed, is_unnamed};

/// The size of the sample of nodes that the pod fits on, and of the sample of unschedulable nodes.
const MAX_NODES: usize = 3;

impl HypothesisBuilder<'_> {
    /// Completes the hypothesis with the workloads, attachments and nodes around its pods.
    pub(super) fn add_related_objects(&mut self) {
        for pod in self.pod_ids() {
            self.add_workload(pod);
        }
        for pod in self.pod_ids() {
            let volumes = self.add_volumes_of(pod);
            self.attach_used_volumes(pod, volumes);
        }
        if let Some(first) = self.pod_ids().next() {
            // The nodes for an unscheduled pod were already added from the scheduler's message.
            if self.pod(first).node_name().is_some() {
                self.add_nodes_for(first);
                self.reduce_attach_limits();
            }
            self.label_nodes(first);
        }
        self.hypothesis.cluster.drivers = self.observed.drivers.clone();
        for &(pod, claim) in &self.alias_users {
            self.hypothesis.cluster.pods.insert(pod.clone());
            self.hypothesis.cluster.claims.insert(claim.clone());
        }
        self.add_templates_and_policies();
        self.add_background_pods();
    }

    /// Adds the controllers whose templates define replacement pods, and the ResourceQuotas and
    /// LimitRanges that decide whether those pods are admitted.
    fn add_templates_and_policies(&mut self) {
        let cluster = &mut self.hypothesis.cluster;
        let observed = self.observed;
        let owners = cluster
            .pods
            .iter()
            .filter_map(|pod| Some((pod.controller()?.0, observed.controller_of(pod)?)));
        // StatefulSets are left to `add_stateful_set`, which adjusts them.
        for (kind, owner) in Vec::from_iter(owners.filter(|(kind, _)| *kind != Kind::StatefulSet)) {
            cluster.workloads_mut(kind).insert(owner.clone());
        }
        for quota in observed.quotas.in_namespace(self.namespace) {
            cluster.quotas.insert(quota.clone());
        }
        for range in observed.limit_ranges.in_namespace(self.namespace) {
            cluster.limit_ranges.insert(range.clone());
        }
    }

    /// Adds the pods outside the hypothesis as background load. They are not simulated, but they
    /// use resources and affect pod affinity and topology spread constraints.
    fn add_background_pods(&mut self) {
        let cluster = &mut self.hypothesis.cluster;
        let index = &self.evidence.index;
        let templates = cluster
            .pods
            .iter()
            .filter_map(|pod| Some(&self.observed.controller_of(pod)?.template));
        let constraints = cluster
            .pods
            .iter()
            .chain(templates)
            .map(|pod| {
                (
                    pod.meta.namespace_or_default(),
                    &*pod.constraints.scheduling,
                )
            })
            .collect();
        let scope = AffinityScope::new(constraints);
        let is_simulated = |pod: &Pod| cluster.pods.get(&pod.meta.namespace, pod.name()).is_some();
        for node in cluster.nodes.iter_mut() {
            node.background = index.background(node, is_simulated, &scope);
        }
    }

    fn pod_ids(&self) -> impl Iterator<Item = PodId> + use<> {
        (0..self.hypothesis.cluster.pods.iter().len() as u32).map(PodId::from_index)
    }

    /// Adds a pod as it was observed. Its node is healthy unless the input shows otherwise.
    pub(super) fn add_neighbor(&mut self, pod: &Pod) -> PodId {
        let node = pod.node_name().unwrap_or(Unnamed::OtherNode.name());
        match self.evidence.lifecycle(pod) {
            PodLifecycle::Unscheduled => self.add_pod(pod, PodLifecycle::Unscheduled, ""),
            PodLifecycle::Unknown => self.add_pod(pod, PodLifecycle::Running, node),
            state => self.add_pod(pod, state, node),
        }
    }

    /// Gives the pod a generic controller that recreates it independently of other pods.
    pub(super) fn assume_controller(&mut self, id: PodId) {
        self.pod(id).owner = assumed(Some(Owner::new(Kind::Other, "?")));
    }

    /// Returns whether the input shows that the node of a pod is down or deleted.
    fn is_node_down(&self, pod: &Pod) -> bool {
        !matches!(
            self.evidence.node_of(pod).1,
            NodeHealth::Ready | NodeHealth::Unknown
        )
    }

    /// Adds the workload of a pod and a sample of its replicas. Removes the pod's owner instead if
    /// no replacement is expected.
    fn add_workload(&mut self, id: PodId) {
        let pod = self.pod(id).clone();
        let key = workload_key(&pod);
        let manifest =
            key.and_then(|(kind, _, name)| self.observed.workloads(kind).get(self.namespace, name));

        // A pod that is being deleted may not be replaced, for example after a scale-down. Expect a
        // replacement for the first pod (the one being diagnosed) only if its node is down, and for
        // another pod only if the input has its workload's manifest or a replica that is not being
        // deleted.
        let is_first = id.index() == 0;
        let is_replaceable = if pod.meta.deletion_requested_at.is_none() {
            true
        } else if is_first {
            self.is_node_down(&pod)
        } else {
            let is_replacement = |other: &Pod| {
                other.meta.deletion_requested_at.is_none() && workload_key(other) == key
            };
            manifest.is_some()
                || (key.is_some() && self.hypothesis.cluster.pods.iter().any(is_replacement))
        };
        let is_tied_to_node = matches!(pod.controller(), Some((Kind::DaemonSet | Kind::Node, _)));
        if !is_replaceable || (is_first && is_tied_to_node) {
            self.pod(id).owner = None;
            return;
        }

        match key {
            Some((Kind::StatefulSet, _, name)) => {
                let ordered =
                    is_first && manifest.is_none_or(|workload| !workload.stateful.parallel);
                self.add_stateful_set(&pod, name, ordered);
            }
            // Add other replicas only if the pod being diagnosed is scheduled. If it is not, the
            // nodes in the hypothesis were chosen to match its FailedScheduling message, and adding
            // the replicas' nodes would break that match.
            Some((kind, _, name)) if self.hypothesis.cluster.pods[0].node_name().is_some() => {
                let replicas = [self.namespace, ""]
                    .map(|namespace| self.evidence.index.replicas((kind, namespace, name)))
                    .concat();
                let scheduled = replicas
                    .iter()
                    .filter(|other| other.node_name().is_some() && other.status.is_some());
                for other in scheduled.take(MAX_NEIGHBORS) {
                    self.add_neighbor(other);
                }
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

    /// Adds the StatefulSet of a pod. With ordered pod management, a pod on a failed node is
    /// recreated only when the pods with lower ordinals are running. That order is simulated if all
    /// of those pods are in the input and the pod's PVCs are named after it. Otherwise each pod of
    /// the StatefulSet is treated independently.
    fn add_stateful_set(&mut self, pod: &Pod, name: &str, ordered: bool) {
        let node_down = self.is_node_down(pod);
        let manifest = self
            .observed
            .manifest(Kind::StatefulSet, self.namespace, name)
            .cloned();
        let start = manifest
            .as_ref()
            .map_or(0, |set| set.stateful.start_ordinal);
        let position = ordinal(pod).and_then(|ordinal| ordinal.checked_sub(start));
        let predecessor_count = position.filter(|&count| {
            ordered
                && node_down
                && count as usize <= MAX_NEIGHBORS
                && pod.claim_names().all(|claim| claim.ends_with(pod.name()))
        });
        let predecessors = predecessor_count.and_then(|count| {
            (start..start + count)
                .map(|index| {
                    self.observed
                        .pods
                        .get(self.namespace, &format!("{name}-{index}"))
                })
                .collect::<Option<Vec<_>>>()
        });

        let sets = &mut self.hypothesis.cluster.stateful_sets;
        let Some(predecessors) = predecessors else {
            if let Some(set) = manifest {
                sets.insert(set);
            }
            let set = sets.entry(self.namespace, name, 0);
            set.strategy = Some(WorkloadKind::StatefulSet);
            set.partial = true;
            return;
        };
        if let Some(set) = manifest {
            sets.insert(Workload {
                replicas: set.replicas.min(predecessors.len() as u32 + 1),
                ..set
            });
        }
        for other in predecessors {
            self.add_neighbor(&Pod {
                owner: pod.owner.clone(),
                ..other.clone()
            });
        }
    }

    /// Adds a VolumeAttachment for each attachable single-node volume of a running pod that has
    /// none. Does nothing if the input lists all VolumeAttachments, because the volume is then
    /// known not to be attached.
    fn attach_used_volumes(&mut self, id: PodId, volumes: Vec<VolumeId>) {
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
                && self.evidence.is_attachable(volume)
                && !is_multi_node(&volume.modes)
                && !self.observed.lists(Kind::VolumeAttachment)
            {
                self.attach(volume_id, &node);
            }
        }
    }

    /// Adds a sample of nodes: some that the pod fits on, some that are not schedulable, one that
    /// can attach the pod's volumes, one that can access them and one that cannot.
    pub(super) fn add_nodes_for(&mut self, id: PodId) {
        let volumes: Vec<Volume> = self
            .add_volumes_of(id)
            .into_iter()
            .map(|volume_id| self.volume(volume_id).clone())
            .collect();
        let pod = self.pod(id).clone();
        let observed = self.observed;
        let index = &self.evidence.index;
        let accessible = |node: &&Node| {
            node.labels.is_empty() || volumes.iter().all(|volume| is_accessible(volume, node))
        };
        let replicas = workload_key(&pod).map_or(0, |key| index.replicas(key).len());
        let next_pod = if pod.node_name().is_some() {
            index.replacement(&pod)
        } else {
            pod
        };
        let fits = |node: &&Node| next_pod.allows(node) && index.has_room(node, &next_pod);
        let drivers = || volumes.iter().filter_map(|volume| text(&volume.driver));
        let can_attach = |node: &&Node| {
            drivers().all(|driver| {
                let needed = drivers().filter(|other| *other == driver).count();
                !node.lacks_driver(driver) && free_slots(index, node, driver) >= needed
            })
        };

        self.add_topology_nodes(&next_pod, replicas, accessible);

        let schedulable = || observed.nodes.iter().filter(|node| node.is_schedulable());
        let unschedulable = observed
            .nodes
            .iter()
            .filter(|node| node.status.is_some() && !node.is_schedulable());
        let inaccessible = schedulable()
            .filter(|node| !accessible(node))
            .find(fits)
            .or_else(|| schedulable().find(|node| !accessible(node)));
        let feasible = || schedulable().filter(accessible).filter(fits);

        let mut sample: Vec<&Node> = feasible().take(MAX_NODES).collect();
        sample.extend(feasible().find(can_attach));
        sample.extend(schedulable().find(accessible));
        sample.extend(inaccessible);
        sample.extend(unschedulable.filter(accessible).take(MAX_NODES));
        for node in sample {
            self.add_node(&node.meta.name);
        }

        // Assume that there is another healthy node if the input has no complete node list. Do the
        // same if the list has just one node and it is down, because such a list is more likely an
        // excerpt than the whole cluster.
        if !observed.lists(Kind::Node)
            || (observed.nodes.iter().len() <= 1 && !observed.nodes.iter().any(Node::is_ready))
        {
            self.add_node(Unnamed::SpareNode.name());
        }
    }

    /// Adds the nodes that matter to the pod affinity and topology spread of `pod`, whose workload
    /// has `replicas` pods. A small sample could give the wrong result, so this adds every node
    /// that has a relevant pod. Other nodes are skipped once there are enough equivalent ones.
    fn add_topology_nodes(
        &mut self,
        pod: &Pod,
        replicas: usize,
        accessible: impl Fn(&&Node) -> bool,
    ) {
        let observed = self.observed;
        let index = &self.evidence.index;
        let affecting = self.evidence.topology.pods_affecting(pod);
        let depends_on_topology = pod.constraints.scheduling.depends_on_other_pods()
            || (pod.constraints.from_manifest && !affecting.is_empty());
        if !depends_on_topology {
            return;
        }

        let occupied: HashSet<_> = affecting
            .iter()
            .filter_map(|other| other.node_name())
            .collect();
        // Keep enough equivalent nodes for each simulated pod to run on its own node, with some to
        // spare. An empty node makes the global minimum of a topology spread constraint 0, so the
        // omitted nodes do not change the result, even if `minDomains` is set.
        let limit = MAX_PODS.min(replicas + MAX_NEIGHBORS);
        let pods = self.hypothesis.cluster.pods.iter().chain([pod]);
        let max_claims = pods
            .map(|other| other.claim_names().count())
            .max()
            .unwrap_or(0);
        let mut counts: HashMap<_, usize> = HashMap::new();
        for node in observed.nodes.iter().filter(|node| node.status.is_some()) {
            if !occupied.contains(node.meta.name.as_str()) {
                // Cap the free attachment slots at the most that one pod needs, so that nodes with
                // more than that count as equivalent.
                let slots = node.drivers.value().map(|drivers| {
                    let usable = |driver| (driver, free_slots(index, node, driver).min(max_claims));
                    BTreeMap::from_iter(drivers.iter().map(|(name, _)| usable(name.as_str())))
                });
                let has_room = index.has_room(node, pod);
                let suitability = (accessible(&node), pod.allows(node), has_room, slots);
                let count = counts
                    .entry((suitability, equivalence_key(node)))
                    .or_default();
                *count += 1;
                if *count > limit {
                    continue;
                }
            }
            self.add_node(&node.meta.name);
        }
    }

    /// Reduces the attach limit of each node by the number of volumes that are attached to it but
    /// are not simulated.
    fn reduce_attach_limits(&mut self) {
        let cluster = &mut self.hypothesis.cluster;
        let index = &self.evidence.index;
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
                let outside = index
                    .attachment_count(&node.meta.name, driver)
                    .saturating_sub(simulated);
                *limit = limit.map(|limit| limit.saturating_sub(outside));
            }
        }
    }

    /// Returns a topology label, such as the zone, on which two of the PVs disagree, once with a
    /// value that each of them allows. No node can access both PVs.
    pub(super) fn conflicting_topologies(
        &self,
        volumes: &[VolumeId],
    ) -> Option<[(String, String); 2]> {
        // Several terms are alternatives, so a requirement is mandatory only if there is one term.
        let required: Vec<Requirement> = volumes
            .iter()
            .filter_map(|id| affinity(&self.hypothesis.cluster.volumes[id.index()]))
            .filter(|terms| terms.len() == 1)
            .flatten()
            .flat_map(|term| term.expressions)
            .filter(|required| required.operator == Operator::In && *required.key != *HOSTNAME)
            .collect();
        let label = |required: &Requirement| {
            let value = required.values.first()?;
            Some((required.key.to_string(), value.to_string()))
        };
        required.iter().find_map(|first| {
            let second = required.iter().find(|other| {
                let mut values = other.values.iter();
                is_same_topology(&other.key, &first.key)
                    && !values.any(|value| first.values.contains(value))
            })?;
            Some([label(first)?, label(second)?])
        })
    }

    /// Labels each node whose labels are unknown so that it satisfies the pod's node selector and
    /// the node affinity of its PVs. If there is such a node, also drops the affinity and topology
    /// spread constraints of all pods, because they cannot be evaluated without the real labels.
    fn label_nodes(&mut self, id: PodId) {
        let mut wanted: Vec<(String, String)> = self
            .pod(id)
            .selector
            .iter()
            .map(|label| label.value.clone())
            .collect();
        let volumes = self.add_volumes_of(id);
        let is_unscheduled = self.pod(id).node_name().is_none();
        // If no node can access all of the PVs, alternate between their topologies.
        let mut alternating = self
            .conflicting_topologies(&volumes)
            .filter(|_| is_unscheduled)
            .into_iter()
            .flatten()
            .cycle();
        let terms = volumes
            .into_iter()
            .filter_map(|volume_id| affinity(self.volume(volume_id))?.into_iter().next());
        let required = terms
            .flat_map(|term| term.expressions)
            .filter(|requirement| requirement.operator == Operator::In);
        for requirement in required {
            if let Some(value) = requirement.values.first() {
                wanted.push((requirement.key.to_string(), value.to_string()));
            }
        }
        wanted.retain(|(_, value)| !is_unnamed(value));

        let cluster = &mut self.hypothesis.cluster;
        if cluster.nodes.iter().any(|node| node.labels.is_empty()) {
            for pod in cluster.pods.iter_mut() {
                pod.constraints.clear_label_constraints();
            }
        }
        for node in cluster
            .nodes
            .iter_mut()
            .filter(|node| node.labels.is_empty())
        {
            let hosts_pod = cluster.pods[id.index()].node_name() == Some(&node.meta.name);
            node.labels = wanted
                .iter()
                .filter(|(key, _)| hosts_pod || key != HOSTNAME)
                .cloned()
                .collect();
            if let Some((topology, domain)) = alternating.next() {
                for (key, value) in &mut node.labels {
                    if is_same_topology(key, &topology) {
                        value.clone_from(&domain);
                    }
                }
            }
            if !hosts_pod {
                continue;
            }
            // The pod is on this node, so its PVs should be accessible from it. Drop a node
            // affinity that the assumed labels do not satisfy: it was truncated in the input, or is
            // too complex to derive labels from.
            for volume in cluster.volumes.iter_mut() {
                let original = self.observed.volumes.get("", &volume.meta.name);
                if !is_accessible(volume, node)
                    && original.is_some_and(|original| original.affinity == volume.affinity)
                {
                    volume.affinity = None;
                    volume.topology = None;
                }
            }
        }
    }
}

/// Returns how many more volumes of a driver can be attached to a node.
fn free_slots(index: &Index<'_>, node: &Node, driver: &str) -> usize {
    let attached = index.attachment_count(&node.meta.name, driver);
    node.attach_limit(driver)
        .map_or(usize::MAX, |limit| limit.saturating_sub(attached) as usize)
}

/// Returns a key that is equal for nodes with the same labels, taints and health. Label values that
/// only repeat the node's name are ignored.
fn equivalence_key(node: &Node) -> impl Hash + Eq {
    let labels = node.labels.iter().map(|(key, value)| {
        let is_name = key == HOSTNAME || *value == node.meta.name;
        (key, (!is_name).then_some(value))
    });
    let health = (
        node.is_ready(),
        node.is_not_ready(),
        node.is_cordoned(),
        node.out_of_service_taint().is_some(),
    );
    (
        Vec::from_iter(labels),
        Vec::from_iter(node.custom_taints()),
        health,
    )
}
