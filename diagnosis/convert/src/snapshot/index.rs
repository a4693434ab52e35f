//! Indexes the references between observed objects.

mod slice;

pub use slice::Slice;

use super::controllers::StoppedController;
use super::earlier_data::UnusedVolumes;
use super::failures::DriverFailure;
use super::workload_key;
use crate::ObjectRef;
use crate::manifests::drivers::DriverFamily;
use std::collections::{BTreeSet, HashMap};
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
    /// The pods that mount each PVC, by PVC name and sorted by namespace.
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
    pub(super) unused: UnusedVolumes<'s>,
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
    /// The ReplicaSets that have a revision, by the namespace and name of their Deployment.
    revisions: HashMap<(&'s str, &'s str), Vec<&'s Workload>>,
    /// The pods that are on no node and have not terminated.
    pub unscheduled: Vec<&'s Pod>,
    /// How many volumes are attached, by node and driver.
    attachment_counts: HashMap<(&'s str, &'s str), u32>,
    /// When an event last reported each node as NotReady.
    pub(super) not_ready_since: HashMap<&'s str, ObservedTime>,
}

type ClaimsByPrefix<'s> = HashMap<(&'s str, &'s str), Vec<(usize, &'s Claim)>>;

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
            unused: UnusedVolumes::default(),
            stopped_controllers: OnceLock::new(),
            disks: HashMap::new(),
            static_volumes: (observed.volumes.iter())
                .filter(|it| {
                    it.status.is(VolumeStatus::Available) && non_empty(&it.claim).is_none()
                })
                .filter(|it| it.provisioned != Some(true) || it.meta.name.starts_with("pvc-"))
                .collect(),
            attachments: HashMap::new(),
            revisions: HashMap::new(),
            unscheduled: Vec::new(),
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
        index.unused = UnusedVolumes::new(&index);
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
            } else if text(&pod.node) == Some("") {
                self.unscheduled.push(pod);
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
        for pods in self.consumers.values_mut() {
            pods.sort_by_key(|pod| &pod.meta.namespace);
        }
    }

    /// Indexes the ReplicaSets by Deployment.
    fn add_replica_sets(&mut self) {
        let observed = self.observed;
        for set in observed.replica_sets.iter() {
            if set.revision.is_some()
                && let Some(deployment) = set.deployment()
            {
                let key = (&*set.meta.namespace, deployment);
                self.revisions.entry(key).or_default().push(set);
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
        // Thousands of namespaces can have a PVC of the same name.
        let pods = self.consumers.get(claim).map_or(&[][..], Vec::as_slice);
        let within = |namespace: &str| {
            let rest = &pods[pods.partition_point(|pod| *pod.meta.namespace < *namespace)..];
            &rest[..rest.partition_point(|pod| pod.meta.namespace == namespace)]
        };
        let lists = match namespace {
            "" => [pods, &[]],
            _ => [within(namespace), within("")],
        };
        lists.into_iter().flatten().copied()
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
        let revisions: &HashMap<(&str, &str), _> = &self.revisions;
        let sets = revisions.get(&(namespace, name))?.iter().copied();
        (sets.max_by_key(|set| set.revision)).filter(|_| kind == Kind::Deployment)
    }

    /// Returns the ReplicaSet of the revision before that of `set`.
    pub(super) fn previous_replica_set(&self, set: &'s Workload) -> Option<&'s Workload> {
        let sets = self
            .revisions
            .get(&(&*set.meta.namespace, set.deployment()?))?;
        let earlier = sets.iter().copied().filter(|it| it.revision < set.revision);
        earlier.max_by_key(|it| it.revision)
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
