//! What stands around a wait: the other pods of its workloads, some more nodes. Of a large cluster a few
//! of each stand for all.

use super::{Draft, MOST_NEIGHBOURS};
use crate::evidence::{Life, NodeLife};
use crate::situation::{Kind, Node, Pod, Volume, Workload, fact, many_nodes, text};
use crate::unnamed;
use crate::world::{affinity, labels, ordinal, reaches, workload_key};
use tsunagu_model::cluster::{HOSTNAME, Operator, PodId, WorkloadKind};

/// How many nodes of each sort.
const MOST_NODES: usize = 3;

impl Draft<'_> {
    pub(super) fn surroundings(&mut self) {
        for pod in self.pod_ids() {
            self.add_workload(pod);
        }
        for pod in self.pod_ids() {
            self.attach_what_is_used(pod);
        }
        if let Some(first) = self.pod_ids().next() {
            // Those for a pod without a node are there, as its scheduler described them.
            if self.pod(first).on().is_some() {
                self.add_nodes_for(first);
                self.leave_room_for_the_rest();
            }
            self.label_nodes(first);
        }
        self.so_far.cluster.drivers = self.seen.drivers.clone();
    }

    fn pod_ids(&self) -> impl Iterator<Item = PodId> + use<> {
        (0..self.so_far.cluster.pods.iter().len() as u32).map(PodId::nth)
    }

    /// A pod as it was seen, on a node that is well unless it was seen not to be.
    pub(super) fn add_neighbour(&mut self, pod: &Pod) -> PodId {
        match self.evidence.life(pod) {
            Life::Unplaced => self.add_pod(pod, Life::Unplaced, ""),
            Life::Unknown => self.add_pod(pod, Life::Running, pod.on().unwrap_or(unnamed::OTHER_NODE)),
            life => self.add_pod(pod, life, pod.on().unwrap_or(unnamed::OTHER_NODE)),
        }
    }

    /// Somebody makes this pod again, without a look at any other.
    pub(super) fn some_controller(&mut self, id: PodId) {
        self.pod(id).owner = fact(Kind::Other.object(""), 0);
    }

    fn add_workload(&mut self, id: PodId) {
        let pod = self.pod(id).clone();
        let key = workload_key(&pod);
        let manifest = key.and_then(|(kind, _, name)| self.seen.workloads(kind).get(self.namespace, name));
        // Of a pod that somebody deleted nobody knows whether another is wanted, unless one is there.
        let mut pods = self.so_far.cluster.pods.iter();
        let wanted = pod.meta.deleted.is_none()
            || id.index() == 0 && !matches!(self.evidence.home(&pod).1, NodeLife::Ready | NodeLife::Unknown)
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
            Some((Kind::StatefulSet, _, name)) => {
                self.add_stateful_set(&pod, name, first && manifest.is_none_or(|one| !one.parallel))
            }
            // The nodes for a pod that has none are as the scheduler described them: no neighbour may bring another.
            Some((kind, _, name)) if self.so_far.cluster.pods[0].on().is_some() => {
                let replicas = [self.namespace, ""]
                    .map(|namespace| self.evidence.index.replicas((kind, namespace, name)))
                    .concat();
                let placed = replicas.iter().filter(|other| other.on().is_some() && other.status.is_some());
                placed.take(MOST_NEIGHBOURS).for_each(|other| _ = self.add_neighbour(other));
                if let Some(manifest) = manifest {
                    let played =
                        self.so_far.cluster.pods.iter().filter(|other| workload_key(other) == key).count();
                    self.so_far.cluster.deployments.insert(Workload {
                        replicas: manifest.replicas.min(played as u32),
                        ..manifest.clone()
                    });
                }
            }
            _ => {}
        }
    }

    /// A pod on a dead node is made again only when those before it run. That is played where they were all
    /// seen, each with claims of its own; else each pod of the set stands for itself.
    fn add_stateful_set(&mut self, pod: &Pod, name: &str, ordered: bool) {
        let dead = !matches!(self.evidence.home(pod).1, NodeLife::Ready | NodeLife::Unknown);
        let last = ordinal(pod).filter(|last| {
            ordered
                && dead
                && *last as usize <= MOST_NEIGHBOURS
                && pod.claim_names().all(|claim| claim.ends_with(pod.name()))
        });
        let before = last.and_then(|last| {
            (0..last)
                .map(|at| self.seen.pods.get(self.namespace, &format!("{name}-{at}")))
                .collect::<Option<Vec<_>>>()
        });
        match before {
            Some(before) => before
                .into_iter()
                .for_each(|other| _ = self.add_neighbour(&Pod { owner: pod.owner.clone(), ..other.clone() })),
            None => {
                let set = self.so_far.cluster.stateful_sets.entry(self.namespace, name, 0);
                (set.strategy, set.parallel) = (Some(WorkloadKind::StatefulSet), true);
            }
        }
    }

    /// A pod that runs has its volumes, unless a list shows that they need no attachment.
    fn attach_what_is_used(&mut self, id: PodId) {
        let volumes = self.volumes_of(id);
        let pod = self.pod(id);
        let Some(node) = pod.on().filter(|_| pod.runs == Some(true)).map(String::from) else { return };
        for at in volumes {
            let volume = &self.so_far.cluster.volumes[at.index()];
            let mut attachments = self.so_far.cluster.attachments.iter();
            let attached = attachments.any(|one| text(&one.volume) == Some(&volume.meta.name));
            if !attached
                && self.evidence.attachable(volume)
                && !many_nodes(&volume.modes)
                && !self.seen.lists(Kind::VolumeAttachment)
            {
                self.attach(at, &node);
            }
        }
    }

    /// Some nodes that could take a pod, some that would if they were open, and one each that does and does not reach its volumes.
    pub(super) fn add_nodes_for(&mut self, id: PodId) {
        let volumes: Vec<Volume> =
            self.volumes_of(id).into_iter().map(|at| self.volume(at).clone()).collect();
        let (pod, seen, index) = (self.pod(id).clone(), self.seen, &self.evidence.index);
        let near =
            |node: &&Node| node.labels.is_empty() || volumes.iter().all(|volume| reaches(volume, node));
        let takes = |node: &&Node| {
            index.free(node).is_none_or(|free| (0..2).all(|at| pod.constraints.requests[at] <= free[at]))
                && (node.labels.is_empty()
                    || pod.selector.iter().all(|wanted| node.labels.contains(&wanted.value)))
                && pod.constraints.allow(node, &labels(node))
        };
        let open = || seen.nodes.iter().filter(|node| node.open());
        let closed = seen.nodes.iter().filter(|node| node.status.is_some() && !node.open());
        let nodes = open()
            .filter(near)
            .filter(takes)
            .take(MOST_NODES)
            .chain(open().find(near))
            .chain(open().filter(|node| !near(node)).min_by_key(|node| !takes(node)));
        for node in nodes.chain(closed.filter(near).take(MOST_NODES)) {
            self.add_node(&node.meta.name);
        }
        // A list of one node, which is dead, is rather a part of a cluster than all of it.
        if !seen.lists(Kind::Node) || seen.nodes.iter().len() <= 1 && !seen.nodes.iter().any(Node::ready) {
            self.add_node(unnamed::SPARE_NODE);
        }
    }

    /// Pods and disks that are not played still take their share of a node.
    fn leave_room_for_the_rest(&mut self) {
        let (cluster, index) = (&mut self.so_far.cluster, &self.evidence.index);
        for node in cluster.nodes.iter_mut() {
            let here = Some(node.meta.name.as_str());
            let played = || cluster.pods.iter().filter(|pod| pod.on() == here && !pod.finished());
            node.allocatable = index.free(node).map(|free| {
                [0, 1].map(|at| free[at] + played().map(|pod| pod.constraints.requests[at]).sum::<u64>())
            });
            for (driver, limit) in node.drivers.iter_mut().flat_map(|drivers| &mut drivers.value) {
                let played = cluster
                    .attachments
                    .iter()
                    .filter(|one| text(&one.node) == here && text(&one.driver) == Some(driver))
                    .count() as u32;
                let rest = index.attached(&node.meta.name, driver).saturating_sub(played);
                *limit = limit.map(|limit| limit.saturating_sub(rest));
            }
        }
    }

    /// A node whose labels were not seen has those that the pod and its volumes ask for.
    fn label_nodes(&mut self, id: PodId) {
        let mut wanted: Vec<(String, String)> =
            self.pod(id).selector.iter().map(|one| one.value.clone()).collect();
        let terms =
            self.volumes_of(id).into_iter().filter_map(|at| affinity(self.volume(at))?.into_iter().next());
        let required = terms.flat_map(|term| term.expressions).filter(|one| one.operator == Operator::In);
        wanted
            .extend(required.filter_map(|one| Some((one.key.to_string(), one.values.first()?.to_string()))));
        wanted.retain(|(_, value)| !unnamed::is(value));
        let cluster = &mut self.so_far.cluster;
        for node in cluster.nodes.iter_mut().filter(|node| node.labels.is_empty()) {
            let own = cluster.pods[id.index()].on() == Some(&node.meta.name);
            node.labels = wanted.iter().filter(|(key, _)| own || key != HOSTNAME).cloned().collect();
            cluster.pods.iter_mut().for_each(|pod| pod.constraints.node_affinity = None);
            // What these labels do not meet was cut off, or is more than they can say.
            for volume in cluster.volumes.iter_mut().filter(|volume| own && !reaches(volume, node)) {
                if self
                    .seen
                    .volumes
                    .get("", &volume.meta.name)
                    .is_some_and(|seen| seen.affinity == volume.affinity)
                {
                    (volume.affinity, volume.places) = (None, None);
                }
            }
        }
    }
}
