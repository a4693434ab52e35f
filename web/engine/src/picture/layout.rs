//! Decides which objects the picture shows, and in which columns.
//!
//! The picture has two rows. The upper row has the disks, and the lower row has the nodes with
//! their pods.

use super::scheduling::unschedulable_pod;
use super::{application_pods, blockers, has_ended};
use std::collections::BTreeSet;
use tsunagu_model::cluster::{Blocker, Claim, ClaimId, Node, Pod, PodId, Volume, VolumeId, World};
use tsunagu_model::names::NodeId;
use tsunagu_playground::{Cluster, Inode, PodFile, Session, Snapshot};

/// How many disks are drawn. Those of stuck pods come first.
const MAX_DISKS: usize = 9;
/// How many pods and nodes are drawn together, stuck pods first. `picture.css` has a rule for each
/// width of a zone up to this.
const MAX_COLUMNS: usize = 12;

/// The objects of one picture, from left to right.
pub(super) struct Layout<'a> {
    /// Whether to hide the actual state of the machines, and show only what the API server knows.
    pub(super) hides_machines: bool,
    /// The files that pods had outside PVs, and have just lost.
    pub(super) lost_files: Vec<PodFile<'a>>,
    /// The first pod that fits on no node.
    pub(super) unschedulable_pod: Option<(PodId, &'a Pod)>,
    pub(super) storage: Vec<Storage<'a>>,
    /// The machines of the lower row, sorted by zone.
    pub(super) machines: Vec<Machine<'a>>,
    /// Whether the nodes that are drawn are in several zones.
    pub(super) shows_zones: bool,
    /// The number of pods and disks for which there is no room.
    pub(super) omitted: usize,
}

/// A column of the upper row.
pub(super) enum Storage<'a> {
    Volume {
        id: VolumeId,
        volume: &'a Volume,
        /// The PVC that is bound to it.
        claim: Option<(ClaimId, &'a Claim)>,
        /// The node whose directory this is, if several nodes can use the PV as a host path.
        node: Option<NodeId>,
    },
    /// A PVC without a PV.
    Claim(ClaimId, &'a Claim),
    Snapshot(Snapshot<'a>),
}

/// A node, or the area for the pods that have no node.
pub(super) struct Machine<'a> {
    pub(super) node: Option<(NodeId, &'a Node)>,
    pub(super) zone: Option<&'a str>,
    pub(super) slots: Vec<Slot<'a>>,
}

/// A column of the lower row.
pub(super) enum Slot<'a> {
    Pod {
        id: PodId,
        pod: &'a Pod,
        /// What it is waiting for.
        blockers: Vec<Blocker>,
    },
    /// The volumes that are attached to the node, although none of its pods uses them.
    Attachments(Vec<VolumeId>),
}

impl<'a> Layout<'a> {
    /// Lays out `cluster`, which is the session's current state or an intermediate state of its
    /// last change. `lost_files` are the files that have been lost in the current state.
    pub(super) fn new(
        session: &'a Session,
        cluster: &'a Cluster,
        lost_files: &[PodFile<'a>],
    ) -> Layout<'a> {
        let hides_machines = session.challenge().hide_machines && !reveals_machines(session);
        let mut layout = Layout {
            hides_machines,
            lost_files: Vec::new(),
            unschedulable_pod: unschedulable_pod(cluster),
            storage: Vec::new(),
            machines: Vec::new(),
            shows_zones: false,
            omitted: 0,
        };
        if !hides_machines {
            layout.lost_files = already_gone(lost_files, cluster);
        }

        let world = cluster.world();
        let all_pods = layout.visible_pods(cluster);
        let pods = layout.choose_pods(world, &all_pods);
        layout.choose_storage(cluster, &pods);
        layout.place_nodes(session, world, &pods, &all_pods);
        layout.place_unscheduled(world, &pods);
        layout
    }

    /// Returns the pods that are drawn.
    pub(super) fn pods(&self) -> impl Iterator<Item = PodId> {
        let slots = self.machines.iter().flat_map(|machine| &machine.slots);
        slots.filter_map(|slot| match slot {
            Slot::Pod { id, .. } => Some(*id),
            Slot::Attachments(_) => None,
        })
    }

    /// Returns the pods that would be drawn if there were room. A deleted one stays for as long as
    /// it runs, or has lost files to show.
    fn visible_pods(&self, cluster: &'a Cluster) -> Vec<(PodId, &'a Pod)> {
        let is_visible = |(id, pod): &(PodId, &Pod)| {
            cluster.is_in_api(*id)
                || (pod.process_running && !self.hides_machines)
                || self.lost_files.iter().any(|file| file.pod == *id)
        };
        let pods = cluster.world().pods();
        // A node shows its static pods as its role.
        pods.filter(|(id, _)| !cluster.is_static(*id))
            .filter(is_visible)
            .collect()
    }

    /// Returns the pods for which there is room, oldest first.
    fn choose_pods(
        &mut self,
        world: &World,
        all_pods: &[(PodId, &'a Pod)],
    ) -> Vec<(PodId, &'a Pod)> {
        let is_healthy = |pod: &Pod| pod.ready && pod.deletion_requested_at.is_none();
        let mut pods = all_pods.to_vec();
        pods.sort_by_key(|(_, pod)| is_healthy(pod));
        pods.truncate(MAX_COLUMNS.saturating_sub(world.nodes().count()));
        pods.sort_by_key(|(id, _)| *id);
        self.omitted += all_pods.len() - pods.len();
        pods
    }

    fn choose_storage(&mut self, cluster: &'a Cluster, pods: &[(PodId, &Pod)]) {
        self.storage = all_storage(cluster);
        if self.storage.len() > MAX_DISKS {
            let is_unused = |disk: &Storage<'_>| !pods.iter().any(|(_, pod)| disk.is_used_by(pod));
            self.omitted += self.storage.len() - MAX_DISKS;
            self.storage.sort_by_cached_key(is_unused);
            self.storage.truncate(MAX_DISKS);
        }
    }

    /// Adds the nodes that have something to show, with the chosen `pods`. An attachment is unused
    /// only if none of `all_pods` uses it.
    fn place_nodes(
        &mut self,
        session: &Session,
        world: &'a World,
        pods: &[(PodId, &'a Pod)],
        all_pods: &[(PodId, &Pod)],
    ) {
        // An empty cluster has nothing to show but its idle nodes.
        let is_empty = pods.is_empty() && self.storage.is_empty();
        // Every node is drawn if a pod is unschedulable before or after the change.
        let ends = [
            session.before_change().cluster(),
            session.terminal().cluster(),
        ];
        let has_unschedulable_pod = ends.into_iter().any(|end| unschedulable_pod(end).is_some());
        for (id, node) in world.nodes() {
            let mut slots = pod_slots(world, pods, Some(id));
            slots.extend(unused_attachments(world, id, &self.storage, all_pods));
            if is_empty || has_unschedulable_pod || !slots.is_empty() || !is_idle(session, id) {
                self.machines.push(Machine {
                    node: Some((id, node)),
                    zone: Some(node.spec.zone.as_ref().map_or("", |zone| zone.as_str())),
                    slots,
                });
            }
        }

        self.machines.sort_by_key(|machine| machine.zone);
        let mut neighbors = self.machines.windows(2);
        self.shows_zones = neighbors.any(|pair| pair[0].zone != pair[1].zone);
    }

    /// Adds a last column for the pods without a node, if there are any.
    fn place_unscheduled(&mut self, world: &World, pods: &[(PodId, &'a Pod)]) {
        let slots = pod_slots(world, pods, None);
        if !slots.is_empty() {
            self.machines.push(Machine {
                node: None,
                zone: None,
                slots,
            });
        }
    }
}

impl Storage<'_> {
    /// Returns the root directory of this PV in `cluster`, which may be an earlier state.
    pub(super) fn contents<'c>(&self, cluster: &'c Cluster) -> Option<&'c Inode> {
        cluster.contents_on(self.volume_id()?, self.node())
    }

    /// Returns the node whose directory this disk shows, if the PV is a host path that is a
    /// separate directory on each node.
    pub(super) fn node(&self) -> Option<NodeId> {
        match *self {
            Storage::Volume { node, .. } => node,
            Storage::Claim(..) | Storage::Snapshot(_) => None,
        }
    }

    pub(super) fn volume_id(&self) -> Option<VolumeId> {
        match *self {
            Storage::Volume { id, .. } => Some(id),
            Storage::Claim(..) | Storage::Snapshot(_) => None,
        }
    }

    pub(super) fn claim_id(&self) -> Option<ClaimId> {
        self.claim().map(|(id, _)| id)
    }

    /// Returns whether `pod` has not ended, and either has this PV or names this PVC. A pod does
    /// not use the host path directory of another node.
    pub(super) fn is_used_by(&self, pod: &Pod) -> bool {
        let mut volumes = pod.volumes.iter().flatten();
        let has_volume = volumes.any(|id| Some(*id) == self.volume_id());
        let names_claim = self.claim().is_some_and(|(_, Claim { spec, .. })| {
            spec.namespace == pod.spec.namespace && pod.spec.claims.contains(&spec.name)
        });
        let is_on_other_node =
            matches!((self.node(), pod.node_id()), (Some(own), Some(other)) if own != other);
        !has_ended(pod) && (has_volume || names_claim) && !is_on_other_node
    }

    fn claim(&self) -> Option<(ClaimId, &Claim)> {
        match *self {
            Storage::Volume { claim, .. } => claim,
            Storage::Claim(id, claim) => Some((id, claim)),
            Storage::Snapshot(_) => None,
        }
    }
}

/// Returns whether a disk is really attached, whatever its VolumeAttachment says.
pub(super) fn is_attached(world: &World, volume: VolumeId, node: NodeId) -> bool {
    world
        .attachments_of(volume)
        .any(|attachment| attachment.attached_in_backend && attachment.node == node)
}

/// Returns whether a challenge that hides the state of its machines shows it now: when the challenge
/// is over, and when the reader has caused an outage that the API server's record would deny.
fn reveals_machines(session: &Session) -> bool {
    let (origin, cluster) = (session.origin().cluster(), session.terminal().cluster());
    let has_stopped_unnoticed = application_pods(cluster).any(|(id, pod)| {
        let at_start = origin.world().pod(id);
        pod.ready && !pod.process_running && at_start.is_none_or(|pod| pod.process_running)
    });
    session.progress().is_over() || !cluster.domains().has_quorum() || has_stopped_unnoticed
}

/// Returns a slot for each of the pods that are on a node, or on none.
fn pod_slots<'a>(world: &World, pods: &[(PodId, &'a Pod)], node: Option<NodeId>) -> Vec<Slot<'a>> {
    pods.iter()
        .filter(|(_, pod)| pod.node_id() == node)
        .map(|&(id, pod)| Slot::Pod {
            id,
            pod,
            blockers: blockers(world, id, pod),
        })
        .collect()
}

/// Returns those of the lost files that a state on the way to the current one no longer has.
fn already_gone<'a>(lost_files: &[PodFile<'a>], cluster: &Cluster) -> Vec<PodFile<'a>> {
    let pods: BTreeSet<_> = lost_files.iter().map(|file| file.pod).collect();
    let mut gone = lost_files.to_vec();
    for file in pods.into_iter().flat_map(|pod| cluster.pod_files(pod)) {
        gone.retain(|lost| (lost.pod, &lost.path) != (file.pod, &file.path));
    }
    gone
}

/// Returns the slot for the volumes that are attached to a node, although none of its pods uses
/// them.
fn unused_attachments<'a>(
    world: &World,
    node: NodeId,
    storage: &[Storage<'_>],
    pods: &[(PodId, &Pod)],
) -> Option<Slot<'a>> {
    let is_used = |disk: &Storage<'_>| {
        pods.iter()
            .any(|(_, pod)| pod.node_id() == Some(node) && disk.is_used_by(pod))
    };
    let unused = storage.iter().filter(|disk| !is_used(disk));
    let volumes = unused.filter_map(Storage::volume_id);
    let attached: Vec<_> = volumes.filter(|id| is_attached(world, *id, node)).collect();
    (!attached.is_empty()).then_some(Slot::Attachments(attached))
}

/// Returns whether a node without slots has nothing else to show. One that takes part in the
/// reader's last change is drawn from its start to its end, so that the picture stays in place
/// while that is played.
fn is_idle(session: &Session, id: NodeId) -> bool {
    let before = session.before_change().cluster();
    let after = session.terminal().cluster();
    let machine = &before.domains().placement().nodes[id.index()];
    // Its failure is what the reader is to try.
    let is_subject = machine.control_plane
        || !machine.domains.is_empty()
        || session.challenge().switches.contains(&machine.name);
    !is_subject && is_normal_and_empty(before, id) && is_normal_and_empty(after, id)
}

fn is_normal_and_empty(cluster: &Cluster, id: NodeId) -> bool {
    let machine = &cluster.domains().placement().nodes[id.index()];
    let is_normal = cluster.world().node(id).is_some_and(|node| {
        node.is_up()
            && node.is_ready()
            && !node.cordoned
            && node.out_of_service.is_none()
            && node.spec.taints.len() == machine.roles().count()
    });
    let mut pods = cluster.world().pods();
    is_normal && !pods.any(|(_, pod)| !pod.removed && pod.node_id() == Some(id))
}

/// Returns the PVs, the deleted ones that had files, the PVCs without a PV, and the snapshots.
fn all_storage(cluster: &Cluster) -> Vec<Storage<'_>> {
    let world = cluster.world();
    let had_files = |id| {
        cluster
            .contents(id)
            .is_some_and(|root| !root.files().is_empty())
    };
    let mut storage = Vec::new();
    for (id, volume) in world.volumes() {
        if volume.exists() || had_files(id) {
            let claim = bound_claim(world, id, volume);
            let nodes = drawn_nodes(cluster, id).into_iter();
            storage.extend(nodes.map(|node| Storage::Volume {
                id,
                volume,
                claim,
                node,
            }));
        }
    }
    for (id, claim) in world.claims() {
        if !claim.removed && storage.iter().all(|disk| disk.claim_id() != Some(id)) {
            storage.push(Storage::Claim(id, claim));
        }
    }
    storage.extend(cluster.snapshots().map(Storage::Snapshot));
    storage
}

/// Returns the node of each disk that is drawn for a PV. A host path that several nodes can use is a
/// separate directory on each, and gets a disk for each node that has the directory or a pod with
/// the PV. Any other PV is one disk without a node.
fn drawn_nodes(cluster: &Cluster, id: VolumeId) -> Vec<Option<NodeId>> {
    let has_user = |node: NodeId| {
        cluster.world().pods().any(|(_, pod)| {
            let mut volumes = pod.volumes.iter().flatten();
            !has_ended(pod) && pod.node_id() == Some(node) && volumes.any(|other| *other == id)
        })
    };
    let host_nodes = cluster.host_nodes(id);
    let nodes: Vec<_> = host_nodes
        .iter()
        .filter(|node| cluster.contents_on(id, Some(**node)).is_some() || has_user(**node))
        .map(|node| Some(*node))
        .collect();
    if host_nodes.len() < 2 || nodes.is_empty() {
        return vec![None];
    }
    nodes
}

/// Returns the PVC that a PV refers to, if it still exists and refers back.
fn bound_claim<'a>(
    world: &'a World,
    id: VolumeId,
    volume: &Volume,
) -> Option<(ClaimId, &'a Claim)> {
    let claim_id = volume.claim?;
    let claim = world.claim(claim_id)?;
    (!claim.removed && claim.volume == Some(id)).then_some((claim_id, claim))
}
