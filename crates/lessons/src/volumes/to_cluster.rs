//! Converts a state of the `volumes` lesson into a full cluster, in which controllers perform the
//! lesson's manual steps.
//!
//! The cluster has the same PVC, PV, attachments and pods. If the last step was a rejected attach
//! or mount, it also has the pod that the step was meant for. It has no unconfirmed pods: those are
//! the ones that Kubernetes no longer knows about.

use super::{History, latest_claim, rejected_pod};
use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimRef, ClaimSpec, Command, CsiDriver, Event, HOSTNAME, InitialState, Label,
    MultiNodeSupport, NodeSpec, PodId, PodSpec, Quantity, StorageClass, VolumeSpec, World, ZONE,
    terms_for_any_label,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{self, Volume};

/// Long enough for the cluster to become stable.
const SETTLE_TIME: Millis = Millis::minutes(5);
/// Long enough for the scheduler and the attach/detach controller to emit their first events, but
/// too short for an attach or a detach to complete.
const FIRST_EVENTS_TIME: Millis = Millis(200);

/// Converts the lesson's current state. Returns the cluster and all events that occurred in it.
#[must_use]
pub fn convert(lesson: &History) -> (World, Vec<Event>) {
    let current = lesson.now();
    let world = empty_cluster(lesson.start());
    let id = latest_claim(current);
    let Some(claim) = current.claim(id).filter(|claim| claim.phase.exists()) else {
        return (world, Vec::new());
    };
    let mut builder = ClusterBuilder {
        lesson: current,
        claim: &claim.spec,
        world,
        events: Vec::new(),
    };
    let volume = current.volume_of(id).ok();
    builder.add_claim(volume);
    if let Some(volume) = volume {
        builder.add_attachments(volume);
    }
    if let Some((node, pod)) = rejected_pod(lesson) {
        builder.add_pod(node, pod);
    }
    builder.apply(&Command::Advance(FIRST_EVENTS_TIME));
    (builder.world, builder.events)
}

fn empty_cluster(initial_state: &volume::InitialState) -> World {
    let has_zones = initial_state.nodes().iter().any(|node| node.zone.is_some());
    let driver = CsiDriver {
        topology_key: has_zones.then(|| ZONE.into()),
        // The lesson allows any access mode, including ReadWriteMany.
        multi_node: MultiNodeSupport::Always,
        ..CsiDriver::disk(Name::new_unchecked("disk"))
    };
    let class = |class: &volume::StorageClass| StorageClass {
        binding_mode: class.binding_mode,
        reclaim_policy: class.reclaim_policy,
        ..StorageClass::new(class.name.clone(), driver.name.clone())
    };
    let node = |node: &volume::Node| NodeSpec {
        zone: node.zone.clone(),
        ..NodeSpec::new(node.name.clone())
    };
    let initial_state = InitialState {
        classes: initial_state.classes().iter().map(class).collect(),
        nodes: initial_state.nodes().iter().map(node).collect(),
        drivers: [driver].into(),
        ..InitialState::default()
    };
    World::new(initial_state).expect("the lesson's names are unique")
}

struct ClusterBuilder<'a> {
    lesson: &'a volume::World,
    claim: &'a volume::ClaimSpec,
    world: World,
    events: Vec<Event>,
}

impl ClusterBuilder<'_> {
    fn apply(&mut self, command: &Command) {
        // A rejected command changes nothing.
        let events = self.world.apply(command).unwrap_or_default();
        self.events.extend(events);
    }

    /// Creates the PVC, and its PV if it has one.
    fn add_claim(&mut self, volume: Option<&Volume>) {
        let spec = self.claim;
        let namespace = Name::new_unchecked("default");
        let size = Quantity::from_gib(spec.size_gib);
        if let Some(volume) = volume {
            let zones = volume.zone.iter();
            let zone_labels = zones.map(|zone| Label::new(ZONE, zone.as_str()));
            self.apply(&Command::CreateVolume(VolumeSpec {
                class: Some(spec.class.clone()),
                access_modes: volume.mode.into(),
                claim_ref: Some(ClaimRef {
                    namespace: namespace.clone(),
                    name: spec.name.clone(),
                }),
                node_affinity: terms_for_any_label(zone_labels.collect()),
                reclaim_policy: volume.reclaim,
                ..VolumeSpec::new(
                    volume.name.clone(),
                    Name::new_unchecked("disk"),
                    size.clone(),
                )
            }));
        }
        self.apply(&Command::CreateClaim(ClaimSpec {
            namespace,
            class: Some(spec.class.clone()),
            access_modes: spec.mode.into(),
            volume_name: volume.map(|volume| volume.name.clone()),
            ..ClaimSpec::new(spec.name.clone(), size)
        }));
        self.apply(&Command::Settle(SETTLE_TIME));
    }

    /// Starts the volume's pods. A cluster attaches a volume only for a pod, so on a node without
    /// one, this runs a temporary pod and stops the clock between its removal and the detach.
    fn add_attachments(&mut self, volume: &Volume) {
        let mut temporary = Vec::new();
        for attachment in &volume.attachments {
            for pod in &attachment.pods {
                self.add_pod(attachment.node, pod.clone());
            }
            if attachment.pods.is_empty() {
                let name = Name::numbered("old-", attachment.node.index() + 1);
                temporary.extend(self.add_pod(attachment.node, name));
            }
        }
        self.apply(&Command::Settle(SETTLE_TIME));
        for &pod in &temporary {
            self.apply(&Command::DeletePod(pod));
        }
        let exists = |world: &World, id| world.pod(id).is_some_and(|pod| !pod.removed);
        let deadline = self.world.now() + SETTLE_TIME;
        while self.world.now() < deadline && temporary.iter().any(|&id| exists(&self.world, id)) {
            self.apply(&Command::Advance(FIRST_EVENTS_TIME));
        }
    }

    /// Creates a pod that uses the PVC, and is pinned to one node.
    fn add_pod(&mut self, node: NodeId, name: Name) -> Option<PodId> {
        let node = self.lesson.node(node)?.name.as_str();
        self.apply(&Command::CreatePod(PodSpec {
            node_selector: [Label::new(HOSTNAME, node)].into(),
            ..PodSpec::new(name, [self.claim.name.clone()].into())
        }));
        self.world.pods().last().map(|(id, _)| id)
    }
}
