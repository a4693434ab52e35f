//! Converts a state of the `volumes` lesson into a full cluster, in which controllers perform the
//! lesson's manual steps.
//!
//! The cluster has the same PVCs, PVs and pods. If the last step was rejected, it also has that
//! step's pod.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use tsunagu_model::cluster::{
    ClaimId, ClaimName, ClaimSpec, Class, Command, Driver, Event, Given, HOSTNAME, Label, ManyNodes,
    NodeSpec, PodId, PodSpec, Quantity, VolumeSpec, World, ZONE, one_of,
};
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{self, ClaimPhase, VolumePhase};
use tsunagu_model::{Model, Timeline};

/// Long enough for the cluster to become stable.
const SOON: Millis = Millis::minutes(5);
/// Long enough for the scheduler and the attach/detach controller to report what they wait for, but
/// too short for an attach to complete.
const AT_ONCE: Millis = Millis::secs(1);

/// Returns the cluster and all events that occurred in it.
#[must_use]
pub fn cluster(lesson: &Timeline<volume::World, volume::Given>) -> (World, Vec<Event>) {
    let (start, now) = (lesson.start(), lesson.now());
    let mut played = Played { world: empty(start), events: Vec::new() };
    for id in now.claim_ids() {
        if let Some(claim) = now.claim(id) {
            played.claim(now, id, claim);
        }
    }
    let mut pods: BTreeMap<(NodeId, &Name), Vec<Name>> = BTreeMap::new();
    for volume in now.volumes() {
        let VolumePhase::Bound { claim } = volume.phase else { continue };
        let Some(claim) = now.claim(claim) else { continue };
        for attachment in &volume.attachments {
            for pod in &attachment.pods {
                pods.entry((attachment.node, pod)).or_default().push(claim.spec.name.clone());
            }
        }
    }
    for ((node, pod), claims) in pods {
        played.pod(now, node, pod, claims);
    }
    played.then(&Command::Settle(SOON));
    let terminating: Vec<ClaimId> = now
        .claim_ids()
        .filter_map(|id| now.claim(id).filter(|claim| matches!(claim.phase, ClaimPhase::Terminating { .. })))
        .filter_map(|claim| played.world.claim_named(&Name::made("default"), &claim.spec.name))
        .collect();
    for claim in terminating {
        played.then(&Command::DeleteClaim(claim));
    }
    let refused = lesson.last().filter(|step| step.refusal().is_some());
    let mount = match refused.map(|step| &step.command) {
        Some(volume::Command::Attach { claim, node }) => Some(now.next_mount(*claim, *node)),
        Some(mount @ volume::Command::Mount { .. }) => Some(mount.clone()),
        _ => None,
    };
    if let Some(volume::Command::Mount { claim, node, pod }) = mount
        && let Some(found) = now.claim(claim)
    {
        let claims = || [found.spec.name.clone()].into();
        // A node with an attached but unused volume must have had a pod until just now.
        let held = now.volume_of(claim).ok().and_then(|volume| volume.attachments.first());
        let left = held.filter(|held| held.pods.is_empty() && held.node != node);
        if let Some(held) = left
            && let Some(last) = played.pod(now, held.node, &pod, claims())
        {
            played.then(&Command::Settle(SOON));
            played.then(&Command::DeletePod(last));
        }
        played.pod(now, node, &pod, claims());
    }
    played.then(&Command::Advance(AT_ONCE));
    (played.world, played.events)
}

fn empty(given: &volume::Given) -> World {
    let zones = given.nodes().iter().any(|node| node.zone.is_some());
    let driver = Driver {
        topology: zones.then(|| ZONE.into()),
        many_nodes: ManyNodes::Always,
        ..Driver::disk(Name::made("disk"))
    };
    let class = |class: &volume::Class| Class {
        name: class.name.clone(),
        driver: driver.name.clone(),
        binding: class.binding,
        reclaim: class.reclaim,
        expand: false,
        default: false,
        allowed: Vec::new(),
    };
    let node = |node: &volume::Node| NodeSpec {
        zone: node.zone.clone(),
        room: 1000,
        ..NodeSpec::new(node.name.clone())
    };
    let given = Given {
        classes: given.classes().iter().map(class).collect(),
        nodes: given.nodes().iter().map(node).collect(),
        drivers: [driver].into(),
        ..Given::default()
    };
    // The lesson has already checked for duplicate names.
    World::new(given).unwrap_or_else(|_| unreachable!())
}

struct Played {
    world: World,
    events: Vec<Event>,
}

impl Played {
    fn then(&mut self, command: &Command) {
        // A rejected command changes nothing.
        self.events.extend(self.world.apply(command).unwrap_or_default());
    }

    /// Creates a PVC and its PV. If the lesson has deleted the PVC and retained the PV, deletes the
    /// PVC again.
    fn claim(&mut self, now: &volume::World, id: volume::ClaimId, claim: &volume::Claim) {
        let of = |volume: &&volume::Volume| match volume.phase {
            VolumePhase::Bound { claim } => claim == id,
            VolumePhase::Released { from } | VolumePhase::Available { from } => from == id,
            VolumePhase::Deleted => false,
        };
        let found = now.volumes().find(of);
        if !claim.phase.lives() && found.is_none() {
            return;
        }
        let spec = &claim.spec;
        let (namespace, size) = (Name::made("default"), Quantity::gi(spec.size_gib));
        if let Some(volume) = found {
            let zone = volume.zone.iter().map(|zone| Label::new(ZONE, zone.as_str())).collect();
            self.then(&Command::CreateVolume(VolumeSpec {
                name: volume.name.clone(),
                driver: Name::made("disk"),
                handle: volume.name.as_str().into(),
                class: Some(spec.class.clone()),
                size: size.clone(),
                modes: volume.mode.into(),
                block: false,
                attributes: None,
                claim_ref: Some(ClaimName { namespace: namespace.clone(), name: spec.name.clone() }),
                affinity: one_of(zone),
                labels: Vec::new(),
                reclaim: volume.reclaim,
                read_only: false,
            }));
        }
        self.then(&Command::CreateClaim(ClaimSpec {
            namespace: namespace.clone(),
            name: spec.name.clone(),
            class: Some(spec.class.clone()),
            size,
            modes: spec.mode.into(),
            block: false,
            source: None,
            classless: false,
            attributes: None,
            selector: Vec::new(),
            volume: found.map(|volume| volume.name.clone()),
        }));
        self.then(&Command::Settle(SOON));
        if let Some(id) = self.world.claim_named(&namespace, &spec.name).filter(|_| !claim.phase.lives()) {
            self.then(&Command::DeleteClaim(id));
            self.then(&Command::Settle(SOON));
            let free = found.filter(|volume| matches!(volume.phase, VolumePhase::Available { .. }));
            let here = |name: &Name| self.world.volumes().find(|(_, one)| one.spec.name == *name);
            if let Some((id, _)) = free.and_then(|volume| here(&volume.name)) {
                self.then(&Command::ClearClaimRef(id, false));
            }
        }
    }

    /// Creates a pod that is pinned to one node. It is renamed if necessary, because pod names are
    /// unique in a cluster.
    fn pod(&mut self, now: &volume::World, node: NodeId, pod: &Name, claims: Vec<Name>) -> Option<PodId> {
        let taken = |name: &Name| self.world.pods().any(|(_, pod)| pod.name == *name);
        let kind = pod.as_str().trim_end_matches(|letter: char| letter.is_ascii_digit());
        let name = if taken(pod) { Name::free(kind, 1, taken) } else { pod.clone() };
        let node = now.node(node).map_or("", |node| node.name.as_str());
        let selector = [Label::new(HOSTNAME, node)].into();
        self.then(&Command::CreatePod(PodSpec { selector, ..PodSpec::new(name, claims) }));
        self.world.pods().last().map(|(id, _)| id)
    }
}
