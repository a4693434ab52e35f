//! Decides which objects the picture shows, and in which columns.

use std::collections::BTreeSet;
use tsunagu_i18n::Lang;
use tsunagu_model::cluster::{Blocker, Claim, ClaimId, Node, Pod, PodId, Volume, VolumeId, World};
use tsunagu_model::names::NodeId;
use tsunagu_playground::{Cluster, PodFile, Session, Snapshot};

/// How many disks are drawn. Those of stuck pods come first.
const MAX_DISKS: usize = 9;
/// How many pods and nodes are drawn together, stuck pods first. `picture.css` has a rule for each
/// width of a zone up to this.
const MAX_COLUMNS: usize = 12;

pub(super) struct Layout<'a> {
    /// Whether to show only what the API server knows.
    pub(super) hides_machines: bool,
    /// The files that pods had outside PVs, and have just lost.
    pub(super) lost_files: Vec<PodFile<'a>>,
    pub(super) storage: Vec<Storage<'a>>,
    /// Sorted by zone.
    pub(super) machines: Vec<Machine<'a>>,
    /// Whether the nodes that are drawn are in several zones.
    pub(super) shows_zones: bool,
    /// The number of pods and disks for which there is no room.
    pub(super) omitted: usize,
}

/// A column of the upper row.
pub(super) enum Storage<'a> {
    Volume(VolumeId, &'a Volume, Option<(ClaimId, &'a Claim)>),
    /// A PVC without a PV.
    Claim(ClaimId, &'a Claim),
    Snapshot(Snapshot<'a>),
}

/// A node, or the place of the pods that have none.
pub(super) struct Machine<'a> {
    pub(super) node: Option<(NodeId, &'a Node)>,
    pub(super) zone: Option<&'a str>,
    pub(super) slots: Vec<Slot<'a>>,
}

/// A column of the lower row.
pub(super) enum Slot<'a> {
    /// A pod, and what it is waiting for.
    Pod(PodId, &'a Pod, Vec<Blocker>),
    /// The volumes that are attached to the node, although none of its pods uses them.
    Attachments(Vec<VolumeId>),
}

impl Storage<'_> {
    pub(super) fn ids(&self) -> (Option<VolumeId>, Option<ClaimId>) {
        match *self {
            Storage::Volume(id, _, claim) => (Some(id), claim.map(|it| it.0)),
            Storage::Claim(id, _) => (None, Some(id)),
            Storage::Snapshot(_) => (None, None),
        }
    }

    pub(super) fn is_used_by(&self, pod: &Pod) -> bool {
        let (volume, claim) = match *self {
            Storage::Volume(id, _, claim) => (Some(id), claim.map(|(_, claim)| claim)),
            Storage::Claim(_, claim) => (None, Some(claim)),
            Storage::Snapshot(_) => return false,
        };
        let has_volume = pod.volumes.iter().flatten().any(|id| Some(*id) == volume);
        let names_claim = claim.is_some_and(|Claim { spec, .. }| {
            spec.namespace == pod.spec.namespace && pod.spec.claims.contains(&spec.name)
        });
        !has_ended(pod) && (has_volume || names_claim)
    }
}

/// Returns whether a pod has neither an object in the model nor a process.
fn has_ended(pod: &Pod) -> bool {
    pod.removed && !pod.process_running
}

pub(super) fn is_attached(world: &World, volume: VolumeId, node: NodeId) -> bool {
    world
        .attachments_of(volume)
        .any(|it| it.attached_in_backend && it.node == node)
}

/// Returns what a pod is waiting for.
pub(crate) fn blockers(world: &World, id: PodId, pod: &Pod) -> Vec<Blocker> {
    match world.api_outage_since() {
        // To the model, every node is unreachable during an outage, but a running pod waits for nothing.
        Some(_) if pod.process_running => Vec::new(),
        _ if has_ended(pod) => Vec::new(),
        _ => world.pod_blockers(id),
    }
}

/// Says what a pod is waiting for, if anything, and why. The rest of the chain is left to `kubectl why`.
pub(super) fn reason(world: &World, id: PodId, pod: &Pod, lang: Lang) -> Option<String> {
    let blockers = Some(blockers(world, id, pod)).filter(|it| !it.is_empty())?;
    let sentences = blockers
        .iter()
        .take(2)
        .map(|it| tsunagu_cluster_text::blocker(world, it, lang));
    let (name, text) = (pod.name.as_str(), Vec::from_iter(sentences).join(" "));
    Some(if text.contains(name) {
        text
    } else {
        format!("{name}: {text}")
    })
}

impl<'a> Layout<'a> {
    /// `cluster` is that of the session, or a state on the way there.
    pub(super) fn new(
        session: &'a Session,
        cluster: &'a Cluster,
        lost_files: &[PodFile<'a>],
    ) -> Layout<'a> {
        let world = cluster.world();
        let hides_machines = session.challenge().hide_machines && !session.progress().is_over();
        let lost_files = match hides_machines {
            true => Vec::new(),
            false => already_gone(lost_files, cluster),
        };

        // A node shows its static pods as its role.
        let is_shown = |(id, pod): &(PodId, &Pod)| {
            !cluster.is_static(*id)
                && (cluster.is_in_api(*id)
                    || pod.process_running && !hides_machines
                    || lost_files.iter().any(|it| it.pod == *id))
        };
        let all_pods = Vec::from_iter(world.pods().filter(is_shown));
        let mut pods = all_pods.clone();
        pods.sort_by_key(|(_, pod)| pod.ready && pod.deletion_requested_at.is_none());
        pods.truncate(MAX_COLUMNS.saturating_sub(world.nodes().count()));
        pods.sort_by_key(|(id, _)| *id);

        let mut storage = all_storage(cluster);
        let omitted = all_pods.len() - pods.len() + storage.len().saturating_sub(MAX_DISKS);
        if storage.len() > MAX_DISKS {
            storage.sort_by_cached_key(|it| !pods.iter().any(|(_, pod)| it.is_used_by(pod)));
            storage.truncate(MAX_DISKS);
        }

        let slots = |node: Option<NodeId>| -> Vec<_> {
            let own = pods.iter().filter(|(_, pod)| pod.node_id() == node);
            let own = own.map(|&(id, pod)| Slot::Pod(id, pod, blockers(world, id, pod)));
            let unused = node.and_then(|node| unused_attachments(world, node, &storage, &all_pods));
            own.chain(unused).collect()
        };
        let mut machines = Vec::from_iter(world.nodes().map(|(id, node)| Machine {
            node: Some((id, node)),
            zone: Some(node.spec.zone.as_ref().map_or("", |it| it.as_str())),
            slots: slots(Some(id)),
        }));
        // An empty cluster has nothing else to show.
        if !pods.is_empty() || !storage.is_empty() {
            machines.retain(|machine| !is_idle(session, machine));
        }
        machines.sort_by_key(|it| it.zone);
        let shows_zones = machines
            .iter()
            .any(|machine| machine.zone != machines[0].zone);
        let unscheduled = Machine {
            node: None,
            zone: None,
            slots: slots(None),
        };
        machines.extend(Some(unscheduled).filter(|it| !it.slots.is_empty()));
        Layout {
            hides_machines,
            lost_files,
            storage,
            machines,
            shows_zones,
            omitted,
        }
    }

    pub(super) fn pods(&self) -> impl Iterator<Item = PodId> {
        let slots = self.machines.iter().flat_map(|machine| &machine.slots);
        slots.filter_map(|slot| match slot {
            Slot::Pod(id, ..) => Some(*id),
            Slot::Attachments(_) => None,
        })
    }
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

/// Returns the slot for the volumes that are attached to a node, although none of its pods uses them.
fn unused_attachments<'a>(
    world: &World,
    node: NodeId,
    storage: &[Storage<'_>],
    pods: &[(PodId, &Pod)],
) -> Option<Slot<'a>> {
    let is_used = |disk: &Storage<'_>| {
        (pods.iter()).any(|(_, pod)| pod.node_id() == Some(node) && disk.is_used_by(pod))
    };
    let unused = storage.iter().filter(|disk| !is_used(disk));
    let volumes = unused.filter_map(|disk| disk.ids().0);
    let attached: Vec<_> = volumes.filter(|id| is_attached(world, *id, node)).collect();
    (!attached.is_empty()).then_some(Slot::Attachments(attached))
}

/// Returns whether a node has nothing to show. One that takes part in the reader's last change is
/// drawn from its start to its end, so that the picture stays in place while that is played.
fn is_idle(session: &Session, machine: &Machine<'_>) -> bool {
    let (Some((id, _)), []) = (machine.node, &machine.slots[..]) else {
        return false;
    };
    let states = [session.before_change(), session.terminal()].map(|state| state.cluster());
    let spec = &states[0].domains().placement().nodes[id.index()];
    let is_unremarkable = |cluster: &Cluster| {
        let (world, mut pods) = (cluster.world(), cluster.world().pods());
        let is_normal = world.node(id).is_some_and(|node| {
            node.is_up()
                && node.is_ready()
                && !node.cordoned
                && node.out_of_service.is_none()
                && node.spec.taints.len() == spec.roles().count()
        });
        is_normal && !pods.any(|(_, pod)| !pod.removed && pod.node_id() == Some(id))
    };
    // Its failure is what the reader is to try.
    let is_subject = spec.control_plane
        || !spec.domains.is_empty()
        || session.challenge().switches.contains(&spec.name);
    !is_subject && states.into_iter().all(is_unremarkable)
}

/// Returns the PVs, the deleted ones that had files, the PVCs without a PV, and the snapshots.
fn all_storage(cluster: &Cluster) -> Vec<Storage<'_>> {
    let world = cluster.world();
    let had_files = |id| {
        cluster
            .contents(id)
            .is_some_and(|it| !it.files().is_empty())
    };
    let volumes = world
        .volumes()
        .filter(|(id, it)| it.exists() || had_files(*id));
    let mut storage = Vec::from_iter(volumes.map(|(id, volume)| {
        let claim = volume.claim.and_then(|id| Some((id, world.claim(id)?)));
        Storage::Volume(
            id,
            volume,
            claim.filter(|(_, it)| !it.removed && it.volume == Some(id)),
        )
    }));
    for (id, claim) in world.claims().filter(|(_, it)| !it.removed) {
        if storage.iter().all(|it| it.ids().1 != Some(id)) {
            storage.push(Storage::Claim(id, claim));
        }
    }
    storage.extend(cluster.snapshots().map(Storage::Snapshot));
    storage
}
