//! Indexes the references between observed objects, and finds the part of the cluster that some
//! pods depend on.

use super::controllers::StoppedController;
use super::failures::DriverFailure;
use super::{name_ordinal, workload_key};
use crate::ObjectRef;
use crate::manifests::drivers::DriverFamily;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::ptr;
use std::sync::{Mutex, OnceLock};
use tsunagu_model::cluster::ResourceList;
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{
    Attachment, Claim, Kind, Node, Observation, ObservedState, ObservedTime, Pod, Volume,
    VolumeStatus, Workload, WorkloadKey, non_empty, text,
};

/// The observed state, with reverse lookups for its references.
pub struct Index<'s> {
    /// The indexed state.
    pub observed: &'s ObservedState,
    /// The pods that mount each PVC, by PVC name.
    consumers: HashMap<&'s str, Vec<&'s Pod>>,
    /// The pods that have not terminated, by workload.
    replicas: HashMap<WorkloadKey<'s>, Vec<&'s Pod>>,
    /// The PVCs that can be garbage-collected as a result of deleting a pod, each paired with the
    /// pods whose deletion can cause that.
    pub owned_claims: Vec<(&'s Claim, Vec<&'s Pod>)>,
    /// The position of each PVC in `owned_claims`, by its namespace and name.
    owned_claim_positions: HashMap<(&'s str, &'s str), usize>,
    /// The PVCs of `owned_claims`, by the namespace and name of each of their pods.
    claims_by_owner: HashMap<(&'s str, &'s str), Vec<&'s Claim>>,
    /// The PVCs that are being deleted.
    pub terminating_claims: Vec<&'s Claim>,
    /// The pods whose owner the input does not show.
    ownerless: Vec<&'s Pod>,
    /// The PVCs and their positions in the input, by namespace and by name up to the last `-`.
    claims_by_prefix: ClaimsByPrefix<'s>,
    /// The positions of the PVCs, by the name of each pod that they list as a user or may be named
    /// after. References in a `OnceLock` would make `Index` invariant in `'s`.
    claims_by_user: OnceLock<HashMap<String, Vec<usize>>>,
    /// The first pod that uses each `priorityClassName`.
    pub(super) priority_classes: HashMap<Option<&'s str>, &'s Pod>,
    /// The pods that have anti-affinity terms and set a field that is not simulated.
    pub(crate) unmodeled_anti_affinity: Vec<&'s Pod>,
    /// The nodes that a scheduler filter unrelated to storage is assumed to reject.
    pub(super) filtered_out_nodes: Vec<&'s Node>,
    /// The results of [`Index::is_rolling_out`] so far, by namespace and name.
    pub(super) rolling_out: Mutex<HashMap<(String, String), bool>>,
    /// The result of [`Index::driver_failures`].
    pub(super) driver_failures: OnceLock<Vec<DriverFailure>>,
    /// The Released and reserved PVs, by the namespace in their `claimRef`.
    pub(super) unbound: BTreeMap<&'s str, Vec<&'s Volume>>,
    /// The result of [`Index::stopped_controllers`].
    pub(super) stopped_controllers: OnceLock<Vec<StoppedController>>,
    /// The CSI PVs, by driver and `volumeHandle`.
    disks: HashMap<(&'s str, &'s str), Vec<&'s Volume>>,
    /// The Available PVs without a `claimRef` that may hold data: those that no provisioner
    /// created, and those that one created for an earlier PVC, which are named `pvc-UID`.
    pub(super) static_volumes: Vec<&'s Volume>,
    /// The VolumeAttachments, by PV name.
    attachments: HashMap<&'s str, Vec<&'s Attachment>>,
    /// The pods that have not terminated, by node.
    pods_on: HashMap<&'s str, Vec<&'s Pod>>,
    /// The total resource requests of the pods in `pods_on`, by node.
    requested: HashMap<&'s str, ResourceList>,
    /// The ReplicaSet with the highest revision, by the namespace and name of its Deployment.
    newest_replica_sets: HashMap<(&'s str, &'s str), &'s Workload>,
    /// How many volumes are attached, by node and driver.
    attachment_counts: HashMap<(&'s str, &'s str), u32>,
    /// When an event last reported each node as NotReady.
    pub(super) not_ready_since: HashMap<&'s str, ObservedTime>,
}

type ClaimsByPrefix<'s> = HashMap<(&'s str, &'s str), Vec<(usize, &'s Claim)>>;

/// The part of a cluster that is simulated.
#[derive(Default)]
pub struct Slice<'s> {
    /// The pods whose controllers and volumes are simulated.
    pub pods: Vec<&'s Pod>,
    /// The PVCs.
    pub claims: Vec<&'s Claim>,
    /// The PVs.
    pub volumes: Vec<&'s Volume>,
    /// The nodes. Any other node that a pod or VolumeAttachment names counts as deleted.
    pub nodes: Vec<&'s Node>,
    /// The workload that is being scaled or deleted, which may have no pods yet.
    pub scaled: Option<&'s Workload>,
}

impl Slice<'_> {
    /// Returns a predicate that tests whether a pod is in the slice. Pods are compared by address.
    pub fn membership(&self) -> impl Fn(&Pod) -> bool + use<> {
        let pods: HashSet<*const Pod> = self.pods.iter().map(|pod| ptr::from_ref(*pod)).collect();
        move |pod| pods.contains(&ptr::from_ref(pod))
    }
}

impl<'s> Index<'s> {
    /// Indexes an observed state.
    pub fn new(observed: &'s ObservedState) -> Index<'s> {
        let owned_claims = owned_claims(observed);
        let owned_names = owned_claims
            .iter()
            .map(|&(claim, _)| (claim.meta.namespace.as_str(), claim.name()));
        let mut claims_by_owner: HashMap<_, Vec<_>> = HashMap::new();
        for (claim, pods) in &owned_claims {
            for &pod in pods {
                let key = (&*pod.meta.namespace, &*pod.meta.name);
                claims_by_owner.entry(key).or_default().push(*claim);
            }
        }
        let mut index = Index {
            observed,
            consumers: HashMap::new(),
            replicas: HashMap::new(),
            owned_claim_positions: owned_names.zip(0..).collect(),
            claims_by_owner,
            terminating_claims: (observed.claims.iter())
                .filter(|claim| claim.is_terminating())
                .collect(),
            ownerless: (observed.pods.iter())
                .filter(|pod| pod.owner.is_none())
                .collect(),
            owned_claims,
            claims_by_prefix: claims_by_prefix(observed),
            claims_by_user: OnceLock::new(),
            priority_classes: HashMap::new(),
            unmodeled_anti_affinity: Vec::new(),
            filtered_out_nodes: observed
                .nodes
                .iter()
                .filter(|node| node.filtered_out)
                .collect(),
            rolling_out: Mutex::default(),
            driver_failures: OnceLock::new(),
            unbound: BTreeMap::new(),
            stopped_controllers: OnceLock::new(),
            disks: HashMap::new(),
            static_volumes: (observed.volumes.iter())
                .filter(|it| {
                    it.status.is(VolumeStatus::Available) && non_empty(&it.claim).is_none()
                })
                .filter(|it| it.provisioned != Some(true) || it.meta.name.starts_with("pvc-"))
                .collect(),
            attachments: HashMap::new(),
            newest_replica_sets: HashMap::new(),
            attachment_counts: HashMap::new(),
            pods_on: HashMap::new(),
            requested: HashMap::new(),
            not_ready_since: HashMap::new(),
        };
        index.add_pods();
        index.add_replica_sets();
        index.add_attachments();
        index.add_node_events();
        for volume in observed.volumes.iter() {
            if let Some(disk) = volume.disk() {
                index.disks.entry(disk).or_default().push(volume);
            }
        }
        let is_unbound = |pv: &&Volume| pv.is_released() || pv.status.is(VolumeStatus::Available);
        for volume in observed.volumes.iter().filter(is_unbound) {
            // The next pod is not meant to get the data of an ephemeral volume.
            let is_ephemeral = |(namespace, claim): &(&str, &str)| {
                let mut users = index.consumers(namespace, claim);
                users.any(|pod| pod.ephemeral.iter().any(|name| name == claim))
            };
            if let Some((namespace, _)) = volume.claim_ref().filter(|it| !is_ephemeral(it)) {
                index.unbound.entry(namespace).or_default().push(volume);
            }
        }
        index
    }

    /// Returns whether the volumes of a CSI driver have to be attached. Without its CSIDriver in
    /// the input, that is assumed unless the driver is known to serve file shares.
    pub fn requires_attach(&self, driver: &str) -> bool {
        let observed = self.observed.drivers.get("", driver);
        (observed.and_then(|it| it.attach_required))
            .unwrap_or_else(|| DriverFamily::of(driver) != Some(DriverFamily::FileShare))
    }

    /// Like [`Index::volumes_sharing_disk`], but empty if the driver attaches nothing, as for a file
    /// share.
    pub fn aliases<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'s Volume> + use<'a, 's> {
        let mut volumes = self.volumes_sharing_disk(name).peekable();
        let driver = volumes.peek().and_then(|it| text(&it.driver));
        let is_attached = driver.is_some_and(|it| self.requires_attach(it));
        volumes.take_while(move |_| is_attached)
    }

    /// Returns the other PVs that have the driver and `volumeHandle` of the PV with this name.
    pub fn volumes_sharing_disk<'a>(
        &'a self,
        name: &'a str,
    ) -> impl Iterator<Item = &'s Volume> + use<'a, 's> {
        let disk = self.observed.volumes.get("", name).and_then(Volume::disk);
        let volumes = disk.and_then(|disk| self.disks.get(&disk));
        (volumes.into_iter().flatten().copied()).filter(move |it| it.meta.name != name)
    }

    /// Returns all Released PVs that have a `claimRef`, by namespace.
    pub fn released(&self) -> impl Iterator<Item = &'s Volume> {
        let volumes = self.unbound.values().flatten();
        volumes.copied().filter(|volume| volume.is_released())
    }

    /// Returns the Released PVs whose PVC was in a namespace.
    pub fn released_in(&self, namespace: &str) -> impl Iterator<Item = &'s Volume> + Clone {
        let volumes = self.unbound.get(namespace).into_iter().flatten();
        volumes.copied().filter(|volume| volume.is_released())
    }

    /// Returns the PVs that name this PVC in their `claimRef` but are not bound: the Released ones,
    /// and those that are reserved for it.
    pub fn unbound_volumes(
        &self,
        namespace: &str,
        claim: &str,
    ) -> impl Iterator<Item = &'s Volume> {
        let volumes = self.unbound.get(namespace).into_iter().flatten().copied();
        volumes.filter(move |volume| volume.claim_ref().is_some_and(|(_, name)| name == claim))
    }

    /// Returns the Released PVs that belonged to an earlier PVC with this name.
    pub fn released_volumes(
        &self,
        namespace: &str,
        claim: &str,
    ) -> impl Iterator<Item = &'s Volume> {
        self.unbound_volumes(namespace, claim)
            .filter(|volume| volume.is_released())
    }

    /// Returns whether a Released PV has the data of a PVC other than `claim` that is still in
    /// demand: one that exists again, or that a StatefulSet is going to create. After a reinstall
    /// under another name, the data of a replica belongs to its [successor](Self::predecessors).
    pub fn has_other_owner(&self, volume: &Volume, claim: &Claim) -> bool {
        let Some((namespace, name)) = volume.claim_ref().filter(|_| volume.is_released()) else {
            return false;
        };
        let is_other_replica = [name, claim.name()]
            .map(name_ordinal)
            .iter()
            .all(Option::is_some)
            && !is_same_replica(name, claim.name())
            && text(&claim.volume) != Some(&volume.meta.name);
        !volume.refers_to(claim) && (is_other_replica || self.is_in_demand(namespace, name))
    }

    /// Returns whether a PVC exists, or a StatefulSet is going to create it.
    fn is_in_demand(&self, namespace: &str, name: &str) -> bool {
        let claim = self.observed.claims.get(namespace, name);
        let mut sets = self.observed.stateful_sets.in_namespace(namespace);
        claim.is_some_and(|it| it.status.is_some()) || sets.any(|set| set.creates_claim(name))
    }

    /// Returns the Released PVs that may have the data of a replica's PVC from before a reinstall
    /// either in another namespace or under another name. Most charts call their template `data`,
    /// so a PV that differs in both belongs to another application.
    pub fn predecessors(&self, claim: &ObjectRef) -> impl Iterator<Item = &'s Volume> {
        self.released().filter(move |volume| {
            volume.claim_ref().is_some_and(|(namespace, name)| {
                let shares_namespace = ["", namespace].contains(&claim.namespace.as_str());
                is_same_replica(name, &claim.name)
                    && (name == claim.name) != shares_namespace
                    && !self.is_in_demand(namespace, name)
            })
        })
    }

    /// Indexes the pods by PVC, PriorityClass, workload and node.
    fn add_pods(&mut self) {
        let observed = self.observed;
        for pod in observed.pods.iter() {
            for claim in pod.claim_names() {
                self.consumers.entry(claim).or_default().push(pod);
            }
            let constraints = &pod.constraints;
            let class = constraints.priority_class.as_deref();
            self.priority_classes.entry(class).or_insert(pod);
            if !constraints.unmodeled.is_empty()
                && !constraints.scheduling.pod_anti_affinity.is_empty()
            {
                self.unmodeled_anti_affinity.push(pod);
            }
            if pod.is_finished() {
                continue;
            }
            if let Some(key) = workload_key(pod) {
                self.replicas.entry(key).or_default().push(pod);
            }
            if let Some(node) = pod.node_name() {
                self.pods_on.entry(node).or_default().push(pod);
                let requested = self.requested.entry(node).or_default();
                requested.add(&pod.constraints.scheduling.requests);
            }
        }

        // `kubectl describe pvc` lists consumers whose own volumes may be missing from the input.
        for claim in observed.claims.iter() {
            let names = claim.used_by.iter().flat_map(|consumers| &consumers.value);
            let consumers = names.filter_map(|name| observed.pods.get(&claim.meta.namespace, name));
            for pod in consumers.filter(|pod| !pod.mounts(&claim.meta.name)) {
                self.consumers
                    .entry(&claim.meta.name)
                    .or_default()
                    .push(pod);
            }
        }
    }

    /// Finds the newest ReplicaSet of each Deployment.
    fn add_replica_sets(&mut self) {
        let observed = self.observed;
        for set in observed.replica_sets.iter() {
            if set.revision.is_some()
                && let Some(deployment) = set.deployment()
            {
                let newest = self
                    .newest_replica_sets
                    .entry((&set.meta.namespace, deployment))
                    .or_insert(set);
                *newest = std::cmp::max_by_key(*newest, set, |set| set.revision);
            }
        }
    }

    /// Indexes the VolumeAttachments by PV, and counts them by node and driver.
    fn add_attachments(&mut self) {
        let observed = self.observed;
        for attachment in observed.attachments.iter() {
            if let Some(volume) = text(&attachment.volume) {
                self.attachments.entry(volume).or_default().push(attachment);
            }
            if let Some(key) = text(&attachment.node).zip(text(&attachment.driver)) {
                *self.attachment_counts.entry(key).or_default() += 1;
            }
        }
    }

    /// Finds the latest NodeNotReady event of each node, which is recorded on its pods.
    fn add_node_events(&mut self) {
        let observed = self.observed;
        for event in &observed.events {
            if event.message.kind == MessageKind::NodeNotReady
                && let Some(pod) = observed.pods.get(&event.namespace, &event.name)
                && let Some(node) = pod.node_name()
            {
                let last = self.not_ready_since.entry(node).or_insert(event.last_seen);
                *last = std::cmp::min_by_key(*last, event.last_seen, |when| when.min_age_secs);
            }
        }
    }

    /// Returns the pods that mount a PVC. An unknown namespace matches any namespace.
    pub fn consumers<'a>(
        &'a self,
        namespace: &'a str,
        claim: &str,
    ) -> impl Iterator<Item = &'s Pod> + use<'a, 's> {
        let pods = self.consumers.get(claim).into_iter().flatten().copied();
        pods.filter(move |pod| {
            namespace.is_empty() || pod.meta.namespace.is_empty() || pod.meta.namespace == namespace
        })
    }

    /// Returns the pods on a node that have not terminated.
    pub fn pods_on(&self, node: &str) -> &[&'s Pod] {
        self.pods_on.get(node).map_or(&[], Vec::as_slice)
    }

    /// Returns whether a node has enough unreserved resources for a pod's requests. Returns `true`
    /// if the node's allocatable resources are unknown.
    pub fn has_room(&self, node: &Node, pod: &Pod) -> bool {
        let Some(mut free) = node.allocatable.clone() else {
            return true;
        };
        if let Some(requested) = self.requested.get(node.meta.name.as_str()) {
            free.subtract(requested);
        }
        pod.constraints
            .scheduling
            .requests
            .iter()
            .all(|(name, amount)| amount <= free.amount(name))
    }

    /// Returns the ReplicaSet of a Deployment's latest revision, or `None` for other kinds.
    pub fn newest_replica_set(
        &self,
        (kind, namespace, name): WorkloadKey<'_>,
    ) -> Option<&'s Workload> {
        self.newest_replica_sets
            .get(&(namespace, name))
            .copied()
            .filter(|_| kind == Kind::Deployment)
    }

    /// Returns the PVCs that a new pod of a workload could mount, by namespace and name. This
    /// includes the PVCs that earlier pods of a StatefulSet left behind.
    fn claims_for(&self, workload: &'s Workload) -> Vec<(&'s str, &'s str)> {
        let namespace = workload.meta.namespace.as_str();
        let mut names: Vec<&str> = workload.template.claim_names().collect();
        let mut existing = BTreeMap::new();
        for template in &workload.claim_templates {
            let prefix = format!("{}-{}", template.meta.name, workload.meta.name);
            let claims = self.claims_by_prefix.get(&(namespace, prefix.as_str()));
            for (position, claim) in claims.into_iter().flatten() {
                existing.insert(*position, claim.name());
            }
        }
        names.extend(
            existing
                .into_values()
                .filter(|name| workload.creates_claim(name)),
        );
        names.into_iter().map(|name| (namespace, name)).collect()
    }

    /// Returns how many volumes of a driver are attached to a node.
    pub fn attachment_count(&self, node: &str, driver: &str) -> u32 {
        self.attachment_counts
            .get(&(node, driver))
            .copied()
            .unwrap_or(0)
    }

    /// Returns the pods of a workload that have not terminated.
    pub fn replicas(&self, key: WorkloadKey<'s>) -> &[&'s Pod] {
        self.replicas.get(&key).map_or(&[], Vec::as_slice)
    }

    /// Returns the VolumeAttachments of the PV with this name.
    pub fn attachments(&self, volume: &str) -> &[&'s Attachment] {
        self.attachments.get(volume).map_or(&[], Vec::as_slice)
    }

    /// Returns the VolumeAttachments of a PV's disk, whichever of its PVs they name.
    pub fn disk_attachments<'a>(
        &'a self,
        volume: &'a str,
    ) -> impl Iterator<Item = &'s Attachment> + use<'a, 's> {
        let aliases = self.aliases(volume).map(|alias| alias.meta.name.as_str());
        let names = [volume].into_iter().chain(aliases);
        names.flat_map(|name| self.attachments(name)).copied()
    }

    /// Returns the PV that a PVC names, if the input shows that it exists and is not Terminating.
    pub fn lasting_volume_of(&self, claim: &Claim) -> Option<&'s Volume> {
        (self.volume_of(claim)).filter(|it| it.status.is_some() && !it.is_terminating())
    }

    /// Returns the PV that a PVC names, if it is in the input.
    pub fn volume_of(&self, claim: &Claim) -> Option<&'s Volume> {
        self.observed.volumes.get("", text(&claim.volume)?)
    }

    /// Returns the pods whose deletion can cause a PVC to be garbage-collected.
    pub fn owning_pods(&self, claim: &Claim) -> &[&'s Pod] {
        self.owned_claim_positions
            .get(&(claim.meta.namespace.as_str(), claim.name()))
            .map(|&position| &self.owned_claims[position])
            .filter(|(owned, _)| ptr::eq(*owned, claim))
            .map_or(&[], |(_, pods)| pods)
    }

    /// Returns the PVCs that can be garbage-collected as a result of deleting a pod.
    pub fn claims_deleted_with(&self, pod: &'s Pod) -> &[&'s Claim] {
        let key = (&*pod.meta.namespace, &*pod.meta.name);
        self.claims_by_owner.get(&key).map_or(&[], Vec::as_slice)
    }

    /// Returns the pods of a Deployment or StatefulSet that have not terminated. If the input does
    /// not show the owner of a pod, its name decides.
    pub fn pods_of(&self, workload: &ObjectRef) -> Vec<&'s Pod> {
        let is_named_after = |pod: &&&Pod| {
            let suffix = pod.meta.name.strip_prefix(&format!("{}-", workload.name));
            let has_form = |suffix: &str| match workload.kind {
                Kind::StatefulSet => suffix.parse::<u32>().is_ok(),
                _ => suffix.matches('-').count() == 1,
            };
            pod.meta.may_be_in(&workload.namespace) && suffix.is_some_and(has_form)
        };
        let replicas: &HashMap<WorkloadKey<'_>, _> = &self.replicas;
        let known = replicas.get(&workload.key()).into_iter().flatten();
        let inferred = self.ownerless.iter().filter(is_named_after);
        known.chain(inferred).copied().collect()
    }

    /// Returns the PVCs of a pod. If the input does not show its volumes, these are the PVCs that
    /// list the pod as a user or are named after it.
    pub fn claims_of(&self, object: &ObjectRef) -> Vec<ObjectRef> {
        let pod = object.find(&self.observed.pods);
        if let Some(pod) = pod.filter(|pod| pod.claims.is_some()) {
            let claim = |name| ObjectRef::new(Kind::Pvc, &pod.meta.namespace, name);
            return pod.claim_names().map(claim).collect();
        }
        let by_user = (self.claims_by_user).get_or_init(|| claims_by_user(self.observed));
        let positions = by_user.get(object.name.as_str()).into_iter().flatten();
        positions
            .map(|&position| &self.observed.claims[position])
            .filter(|claim| claim.meta.may_be_in(&object.namespace))
            .map(ObjectRef::from_object)
            .collect()
    }

    /// Returns the pods for which [`Index::claims_of`] includes a PVC.
    pub fn users_of(&self, claim: &ObjectRef) -> Vec<&'s Pod> {
        let mut users = Vec::from_iter(self.consumers(&claim.namespace, &claim.name));
        let pods = name_suffixes(&claim.name)
            .filter_map(|name| self.observed.pods.get(&claim.namespace, name));
        users.extend(pods.filter(|pod| pod.claims.is_none()));
        users
    }

    /// Returns the slice with these pods and PVCs, every pod that transitively shares a disk or a
    /// workload with them, their storage, and all nodes.
    pub fn slice(
        &self,
        mut pod_queue: Vec<&'s Pod>,
        claims: &[&'s Claim],
        scaled: Option<&'s Workload>,
    ) -> Slice<'s> {
        let mut slice = Slice {
            nodes: self.observed.nodes.iter().collect(),
            scaled,
            ..Slice::default()
        };
        let mut claim_queue: Vec<(&str, &str)> = Vec::new();
        for claim in claims {
            claim_queue.push((&claim.meta.namespace, claim.name()));
            pod_queue.extend(self.consumers(&claim.meta.namespace, claim.name()));
        }
        if let Some(workload) = scaled {
            pod_queue.extend(self.replicas(workload.key()));
            claim_queue.extend(self.claims_for(workload));
        }

        let mut aliases = Vec::new();
        let mut seen_pods = HashSet::new();
        let mut seen_claims = HashSet::new();
        let mut seen_disks = HashSet::new();
        let mut seen_workloads = HashSet::new();
        while !pod_queue.is_empty() || !claim_queue.is_empty() {
            for pod in std::mem::take(&mut pod_queue) {
                if !seen_pods.insert(ptr::from_ref(pod)) {
                    continue;
                }
                slice.pods.push(pod);
                let namespace = pod.meta.namespace.as_str();
                claim_queue.extend(pod.claim_names().map(|name| (namespace, name)));
                let controller = self.observed.controller_of(pod);
                if let Some(key) = workload_key(pod)
                    && seen_workloads.insert(key)
                {
                    pod_queue.extend(self.replicas(key));
                    for workload in self.newest_replica_set(key).into_iter().chain(controller) {
                        claim_queue.extend(self.claims_for(workload));
                    }
                } else if let Some(controller) = controller {
                    claim_queue.extend(
                        controller
                            .template
                            .claim_names()
                            .map(|name| (namespace, name)),
                    );
                }
            }
            for (namespace, name) in std::mem::take(&mut claim_queue) {
                if let Some(claim) = self.observed.claims.get(namespace, name)
                    && seen_claims.insert(ptr::from_ref(claim))
                {
                    slice.claims.push(claim);
                    // Hundreds of PVs may share a disk, so it is expanded only for the first.
                    if let Some(volume) = self.volume_of(claim)
                        && seen_disks.insert(volume.disk())
                    {
                        for alias in self.aliases(&volume.meta.name) {
                            aliases.push(alias);
                            claim_queue.extend(alias.claim_ref().filter(|_| alias.is_bound()));
                        }
                    }
                    // A terminated pod still blocks the deletion of a PVC.
                    let consumers = self.consumers(&claim.meta.namespace, &claim.meta.name);
                    pod_queue.extend(consumers.filter(|pod| {
                        !pod.is_finished() || claim.meta.deletion_requested_at.is_some()
                    }));
                }
            }
        }

        // A PVC is garbage-collected with the pod that owns it, even if that pod does not mount it.
        for &(claim, ref owners) in &self.owned_claims {
            if owners
                .iter()
                .any(|pod| seen_pods.contains(&ptr::from_ref(*pod)))
                && seen_claims.insert(ptr::from_ref(claim))
            {
                slice.claims.push(claim);
            }
        }

        let bound = slice
            .claims
            .iter()
            .filter_map(|claim| self.volume_of(claim));
        slice.volumes.extend(bound);
        // A new or unbound PVC may bind to any available PV.
        if scaled.is_some() || slice.volumes.len() < slice.claims.len() {
            let volumes = self.observed.volumes.iter();
            slice
                .volumes
                .extend(volumes.filter(|volume| volume.status.is(VolumeStatus::Available)));
        }
        slice.volumes.extend(aliases);
        let mut seen_volumes = HashSet::new();
        slice
            .volumes
            .retain(|volume| seen_volumes.insert(&volume.meta.name));
        slice
    }
}

fn claims_by_prefix(observed: &ObservedState) -> ClaimsByPrefix<'_> {
    let mut claims = ClaimsByPrefix::new();
    for (position, claim) in observed.claims.iter().enumerate() {
        if let Some((prefix, _)) = claim.name().rsplit_once('-') {
            let key = (claim.meta.namespace.as_str(), prefix);
            claims.entry(key).or_default().push((position, claim));
        }
    }
    claims
}

fn claims_by_user(observed: &ObservedState) -> HashMap<String, Vec<usize>> {
    let mut claims: HashMap<_, Vec<_>> = HashMap::new();
    for (position, claim) in observed.claims.iter().enumerate() {
        let listed = claim.used_by.iter().flat_map(|users| &users.value);
        let users = name_suffixes(claim.name()).chain(listed.map(String::as_str));
        for user in BTreeSet::from_iter(users) {
            claims.entry(user.to_owned()).or_default().push(position);
        }
    }
    claims
}

/// Returns the pod names that a PVC may be named after: `db-0` and `0` for `data-db-0`.
fn name_suffixes(claim: &str) -> impl Iterator<Item = &str> {
    let suffixes = claim.match_indices('-').map(|(dash, _)| &claim[dash + 1..]);
    suffixes.filter(|suffix| !suffix.is_empty())
}

/// Returns the PVCs that can be garbage-collected when a pod is deleted. A PVC that a pod owns is
/// paired with that pod. A PVC owned by a Job that is deleted once it finishes is paired with the
/// Job's unfinished pods.
fn owned_claims(observed: &ObservedState) -> Vec<(&Claim, Vec<&Pod>)> {
    let mut by_job: HashMap<(&str, &str), Vec<&Pod>> = HashMap::new();
    let mut by_ephemeral_claim = HashMap::new();
    for pod in observed.pods.iter() {
        let namespace = pod.meta.namespace.as_str();
        for claim in &pod.ephemeral {
            by_ephemeral_claim.insert((namespace, claim.as_str()), pod);
        }
        let job = observed
            .controller_of(pod)
            .filter(|owner| owner.job.is_some_and(|job| job.deleted_when_finished));
        if let Some(job) = job.filter(|_| !pod.is_finished()) {
            by_job
                .entry((namespace, &job.meta.name))
                .or_default()
                .push(pod);
        }
    }

    let owners = |claim: &Claim| {
        let namespace = claim.meta.namespace.as_str();
        let Some(owner) = claim.owner.value() else {
            let pod = by_ephemeral_claim.get(&(namespace, claim.meta.name.as_str()))?;
            return (!claim.meta.has_manifest).then(|| vec![*pod]);
        };
        match owner.kind {
            Kind::Pod => Some(vec![observed.pods.get(namespace, &owner.name)?]),
            Kind::Job => by_job.get(&(namespace, owner.name.as_str())).cloned(),
            _ => None,
        }
    };
    observed
        .claims
        .iter()
        .filter_map(|claim| Some((claim, owners(claim)?)))
        .collect()
}

/// Returns whether two PVC names, such as `data-old-0` and `data-new-0`, start with the same claim
/// template and end with the same ordinal.
pub fn is_same_replica(a: &str, b: &str) -> bool {
    let key = |name| Some((str::split_once(name, '-')?.0, name_ordinal(name)?));
    key(a).is_some() && key(a) == key(b)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pod_without_a_spec_has_the_claims_that_list_it_or_are_named_after_it() {
        let describe = |(namespace, name, user)| {
            format!(
                "Name: {name}\nNamespace: {namespace}\nStorageClass: disk\nStatus: Bound\n\
                 Volume: pv-{namespace}-{name}\nUsed By: {user}\n\n\n"
            )
        };
        let claims = [
            ("shop", "shared", "db-0"),
            ("shop", "data-db-0", "db-0"),
            ("shop", "cache-db-0", "<none>"),
            ("shop", "data-mydb-0", "mydb-0"),
            ("blog", "data-db-0", "db-0"),
        ];
        let observed = tsunagu_parser::read(&claims.map(describe).concat());
        assert_eq!(
            Index::new(&observed).claims_of(&ObjectRef::new(Kind::Pod, "shop", "db-0")),
            ["shared", "data-db-0", "cache-db-0"].map(|it| ObjectRef::new(Kind::Pvc, "shop", it))
        );
    }
}
