//! Who uses what in a situation, and the part of it that some pods depend on.

use super::workloads::{WorkloadKey, key};
use crate::constraints::Resources;
use crate::message::What;
use crate::situation::{Attachment, Claim, Node, Pod, Situation, Volume, When, Workload, text};
use std::collections::{HashMap, HashSet};
use std::ptr;

/// A situation, with its references turned round.
pub(crate) struct Index<'s> {
    pub(crate) seen: &'s Situation,
    /// By the name of a claim.
    users: HashMap<&'s str, Vec<&'s Pod>>,
    replicas: HashMap<WorkloadKey<'s>, Vec<&'s Pod>>,
    /// By the name of a volume.
    attachments: HashMap<&'s str, Vec<&'s Attachment>>,
    /// What the pods of each node ask for together.
    pub(super) requested: HashMap<&'s str, Resources>,
    /// How many they are.
    pub(super) pods_on: HashMap<&'s str, usize>,
    /// How many volumes are attached, by node and driver.
    attached: HashMap<(&'s str, &'s str), u32>,
    /// When an event last said that a node does not answer.
    pub(super) lost: HashMap<&'s str, When>,
}

/// The part of a cluster that is played.
#[derive(Default)]
pub(crate) struct Slice<'s> {
    pub(crate) pods: Vec<&'s Pod>,
    pub(crate) claims: Vec<&'s Claim>,
    pub(crate) volumes: Vec<&'s Volume>,
    pub(crate) nodes: Vec<&'s Node>,
    /// One that is to make more pods than it has, which may be none.
    pub(crate) scaled: Option<&'s Workload>,
    /// Whether a pod is made again whose controller the model does not have.
    pub(crate) stand_ins: bool,
    /// Whether its pods compete for memory, and not for CPU.
    pub(crate) by_memory: bool,
}

impl<'s> Index<'s> {
    pub(crate) fn new(seen: &'s Situation) -> Index<'s> {
        let mut index = Index {
            seen,
            users: HashMap::new(),
            replicas: HashMap::new(),
            attachments: HashMap::new(),
            requested: HashMap::new(),
            attached: HashMap::new(),
            pods_on: HashMap::new(),
            lost: HashMap::new(),
        };
        for pod in seen.pods.iter() {
            pod.claim_names().for_each(|claim| index.users.entry(claim).or_default().push(pod));
            if let Some(key) = key(pod).filter(|_| !pod.finished()) {
                index.replicas.entry(key).or_default().push(pod);
            }
            if let Some(node) = pod.on().filter(|_| !pod.finished()) {
                *index.pods_on.entry(node).or_default() += 1;
                let sum = index.requested.entry(node).or_default();
                *sum = [0, 1].map(|which| sum[which] + pod.constraints.requests[which]);
            }
        }
        for claim in seen.claims.iter() {
            let names = claim.used_by.iter().flat_map(|users| &users.value);
            let users = names.filter_map(|name| seen.pods.get(&claim.meta.namespace, name));
            for pod in users.filter(|pod| !pod.mounts(&claim.meta.name)) {
                index.users.entry(&claim.meta.name).or_default().push(pod);
            }
        }
        for one in seen.attachments.iter() {
            if let Some(volume) = text(&one.volume) {
                index.attachments.entry(volume).or_default().push(one);
            }
            if let Some(key) = text(&one.node).zip(text(&one.driver)) {
                *index.attached.entry(key).or_default() += 1;
            }
        }
        for event in seen.events.iter().filter(|event| event.message.what == What::NodeNotReady) {
            if let Some(node) = seen.pods.get(&event.namespace, &event.name).and_then(Pod::on) {
                let last = index.lost.entry(node).or_insert(event.last);
                *last = std::cmp::min_by_key(*last, event.last, |when| when.ago);
            }
        }
        index
    }

    /// The pods that mount a claim. A namespace that was not seen fits every other.
    pub(crate) fn users<'a>(
        &'a self,
        namespace: &'a str,
        claim: &str,
    ) -> impl Iterator<Item = &'s Pod> + use<'a, 's> {
        let all = self.users.get(claim).into_iter().flatten().copied();
        all.filter(move |pod| {
            namespace.is_empty() || pod.meta.namespace.is_empty() || pod.meta.namespace == namespace
        })
    }

    /// What its pods leave of a node.
    pub(crate) fn free(&self, node: &Node) -> Option<Resources> {
        let requested = self.requested.get(node.meta.name.as_str()).copied().unwrap_or_default();
        node.allocatable.map(|all| [0, 1].map(|at| all[at].saturating_sub(requested[at])))
    }

    /// How many volumes of a driver a node has.
    pub(crate) fn attached(&self, node: &str, driver: &str) -> u32 {
        self.attached.get(&(node, driver)).copied().unwrap_or(0)
    }

    pub(crate) fn replicas(&self, key: WorkloadKey<'s>) -> &[&'s Pod] {
        self.replicas.get(&key).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn attachments(&self, volume: &str) -> &[&'s Attachment] {
        self.attachments.get(volume).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn volume_of(&self, claim: &Claim) -> Option<&'s Volume> {
        self.seen.volumes.get("", text(&claim.volume)?)
    }

    /// When the last pod that used an attachment was seen to go.
    pub(crate) fn released(&self, one: &Attachment) -> Option<When> {
        self.seen.released.get(&(text(&one.volume)?.into(), text(&one.node)?.into())).copied()
    }

    /// These pods, all that share a claim or a workload with one of them, and so on; their storage;
    /// every node.
    pub(crate) fn slice(&self, mut wanted: Vec<&'s Pod>, scaled: Option<&'s Workload>) -> Slice<'s> {
        let mut slice = Slice { nodes: self.seen.nodes.iter().collect(), scaled, ..Slice::default() };
        let mut names: Vec<(&str, &str)> = Vec::new();
        if let Some(workload) = scaled {
            let namespace = workload.meta.namespace.as_str();
            wanted.extend(self.replicas(workload.key()));
            names.extend(workload.template.claim_names().map(|name| (namespace, name)));
            // Claims outlive the pods that a StatefulSet once had.
            for template in &workload.claim_templates {
                let stem = format!("{}-{}-", template.meta.name, workload.meta.name);
                let all = self.seen.claims.iter().map(|claim| claim.meta.name.as_str());
                names.extend(all.filter(|name| name.starts_with(&stem)).map(|name| (namespace, name)));
            }
        }
        let (mut pods, mut claims, mut workloads) = (HashSet::new(), HashSet::new(), HashSet::new());
        while !wanted.is_empty() || !names.is_empty() {
            for pod in std::mem::take(&mut wanted).into_iter().filter(|pod| pods.insert(ptr::from_ref(*pod)))
            {
                slice.pods.push(pod);
                names.extend(pod.claim_names().map(|name| (pod.meta.namespace.as_str(), name)));
                if let Some(key) = key(pod).filter(|key| workloads.insert(*key)) {
                    wanted.extend(self.replicas(key));
                }
            }
            let found = names.drain(..).filter_map(|(namespace, name)| self.seen.claims.get(namespace, name));
            for claim in found.filter(|claim| claims.insert(ptr::from_ref(*claim))) {
                slice.claims.push(claim);
                wanted.extend(
                    self.users(&claim.meta.namespace, &claim.meta.name).filter(|pod| !pod.finished()),
                );
            }
        }
        slice.volumes.extend(slice.claims.iter().filter_map(|claim| self.volume_of(claim)));
        if scaled.is_some() || slice.volumes.len() < slice.claims.len() {
            slice
                .volumes
                .extend(self.seen.volumes.iter().filter(|one| text(&one.status) == Some("Available")));
        }
        let mut volumes = HashSet::new();
        slice.volumes.retain(|volume| volumes.insert(&volume.meta.name));
        slice
    }
}
