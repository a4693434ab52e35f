//! Converts a state of a `volumes` figure into a state of the `cluster` simulator, in which
//! controllers perform the figure's manual steps.
//!
//! The cluster has the same PVC, PV, attachments and pods, including the waiting pods. It omits the
//! pods that may still be running after a force detach, because Kubernetes no longer knows about
//! them.

use super::{Class, Cluster, NODE_A, Scene, latest_claim};
use alloc::vec::Vec;
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimRef, ClaimSpec, Command, CsiDriver, Event, HOSTNAME, InitialState, Label,
    MultiNodeSupport, NodeSpec, PodId, PodSpec, Quantity, StorageClass, VolumeId, VolumeSpec,
    World, ZONE, terms_for_any_label,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{self, PodRef, Volume};

/// Long enough for the cluster to become stable.
const SETTLE_TIME: Millis = Millis::minutes(5);
/// Long enough for the scheduler and the attach/detach controller to emit their first events, but
/// too short for an attach or a detach to complete.
const FIRST_EVENTS_TIME: Millis = Millis(200);
/// Long enough for a node that is cut off to become NotReady, but too short for an eviction.
const NOT_READY_TIME: Millis = Millis::minutes(1);

/// Converts the figure's current state. Returns the cluster and all events that occurred in it.
#[must_use]
pub fn convert(figure: &Cluster) -> (World, Vec<Event>) {
    let current = figure.history.now();
    let mut builder = ClusterBuilder {
        figure,
        world: empty_cluster(figure),
        events: Vec::new(),
    };
    let claim = current.claim(latest_claim(current));
    if let Some(claim) = claim.filter(|claim| claim.phase.exists()) {
        builder.add_claim(&claim.spec, figure.volume());
    }
    if let Some(volume) = figure.volume() {
        if figure.is_cut_off() && !figure.is_attached_to(NODE_A) {
            builder.cut_off();
        }
        builder.add_attachments(volume);
        if figure.is_mounted_out_of_reach() {
            builder.cut_off();
        }
    }
    for PodRef { node, pod } in figure.waiting.iter().chain(&implied_pod(figure)) {
        builder.add_pod(*node, pod.clone());
        // Stop the clock between the attach and the mount.
        if figure
            .volume()
            .is_some_and(|it| it.attachment_on(*node).is_some_and(|it| it.pods.is_empty()))
        {
            builder.advance_until(|world| {
                let mut entries = world.attach_detach().entries(VolumeId::from_index(0));
                entries.any(|entry| entry.confirmed)
            });
        }
    }
    builder.apply(&Command::Advance(FIRST_EVENTS_TIME));
    (builder.world, builder.events)
}

/// Returns a pod for the attach or mount that was just rejected, if the figure draws none that
/// waits for it. Kubernetes attaches and mounts a volume only for a pod.
#[must_use]
pub fn implied_pod(figure: &Cluster) -> Option<PodRef> {
    figure.rejection()?;
    let (volume::Command::Attach { node, .. } | volume::Command::Mount { node, .. }) =
        figure.history.last()?.command
    else {
        return None;
    };
    let pod = Name::new_unchecked("example");
    (figure.waiting.iter().all(|it| it.node != node)).then_some(PodRef { node, pod })
}

fn driver_name(figure: &Cluster) -> Name {
    Name::new_unchecked(Class::Usual.name(figure.settings.mode))
}

fn empty_cluster(figure: &Cluster) -> World {
    let initial_state = figure.history.start();
    let has_zones = figure.settings.zones;
    let driver = CsiDriver {
        topology_key: has_zones.then(|| ZONE.into()),
        // The figure has chosen a driver that supports the access mode.
        multi_node: MultiNodeSupport::Always,
        attach_required: figure.settings.mode != volume::AccessMode::ReadWriteMany,
        ..CsiDriver::disk(driver_name(figure))
    };
    let class = Name::new_unchecked(figure.class().name(figure.settings.mode));
    let class = StorageClass {
        binding_mode: figure.settings.binding,
        reclaim_policy: figure.settings.reclaim,
        ..StorageClass::new(class, driver.name.clone())
    };
    let node = |node: &volume::Node| NodeSpec {
        zone: node.zone.clone(),
        ..NodeSpec::new(node.name.clone())
    };
    let mut initial_state = InitialState {
        classes: [class].into(),
        nodes: initial_state.nodes().iter().map(node).collect(),
        drivers: [driver].into(),
        ..InitialState::default()
    };
    if figure.scene == Scene::Zones {
        initial_state.nodes[NODE_A.index()].capacity = 0;
    }
    World::new(initial_state).expect("the figure's names are unique")
}

struct ClusterBuilder<'a> {
    figure: &'a Cluster,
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
    fn add_claim(&mut self, spec: &volume::ClaimSpec, volume: Option<&Volume>) {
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
                ..VolumeSpec::new(volume.name.clone(), driver_name(self.figure), size.clone())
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

    /// Starts the volume's pods. A cluster attaches a volume only for a pod. To reproduce an
    /// attachment without pods, this runs a temporary pod on the node, and stops the clock between
    /// the pod's removal and the detach. A node with a waiting pod needs no temporary pod.
    fn add_attachments(&mut self, volume: &Volume) {
        let mut temporary = Vec::new();
        for attachment in &volume.attachments {
            for pod in &attachment.pods {
                self.add_pod(attachment.node, pod.clone());
            }
            let is_awaited = self
                .figure
                .waiting
                .iter()
                .any(|it| it.node == attachment.node);
            if !attachment.pods.is_empty() || is_awaited {
                continue;
            }
            let name = Name::numbered("old-", attachment.node.index() + 1);
            if attachment.node == NODE_A && self.figure.is_cut_off() {
                return self.cut_off_with_idle_attachment(name);
            }
            temporary.extend(self.add_pod(attachment.node, name));
        }
        self.apply(&Command::Settle(SETTLE_TIME));
        for &pod in &temporary {
            self.apply(&Command::DeletePod(pod));
        }
        let exists = |world: &World, id| world.pod(id).is_some_and(|pod| !pod.removed);
        self.advance_until(|world| !temporary.iter().any(|&id| exists(world, id)));
    }

    /// Cuts node-a off, and deletes its pods if the reader has tried to stop them.
    fn cut_off(&mut self) {
        self.apply(&Command::Disconnect(NODE_A));
        self.apply(&Command::Advance(NOT_READY_TIME));
        if self.figure.awaits_unmount() {
            for pod in Vec::from_iter(self.world.pods().map(|(id, _)| id)) {
                self.apply(&Command::DeletePod(pod));
            }
        }
    }

    /// Cuts node-a off while it has the only attachment, which it does not use. A temporary pod
    /// keeps that until the node is NotReady. The kubelet never sees the pod, so no unmount is
    /// awaited and the detach begins at once.
    fn cut_off_with_idle_attachment(&mut self, temporary: Name) {
        self.apply(&Command::Disconnect(NODE_A));
        if let Some(pod) = self.add_pod(NODE_A, temporary) {
            self.apply(&Command::Advance(NOT_READY_TIME));
            self.apply(&Command::ForceDeletePod(pod));
        }
    }

    fn advance_until(&mut self, is_done: impl Fn(&World) -> bool) {
        let deadline = self.world.now() + SETTLE_TIME;
        while self.world.now() < deadline && !is_done(&self.world) {
            self.apply(&Command::Advance(FIRST_EVENTS_TIME));
        }
    }

    /// Creates a pod that uses the PVC. A node selector pins it to its node, except in
    /// [`Scene::Zones`], where no other node has room.
    fn add_pod(&mut self, node: NodeId, name: Name) -> Option<PodId> {
        let node = self.figure.history.now().node(node)?.name.as_str();
        let pin = (self.figure.scene != Scene::Zones).then(|| Label::new(HOSTNAME, node));
        self.apply(&Command::CreatePod(PodSpec {
            node_selector: pin.into_iter().collect(),
            ..PodSpec::new(name, [Name::new_unchecked("data")].into())
        }));
        self.world.pods().last().map(|(id, _)| id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::volumes::UserAction::{StartPod, ToggleCutOff, UnmountAll};
    use crate::volumes::{NODE_B, Session, Settings};
    use tsunagu_model::cluster::PodPhase;

    #[test]
    fn the_detach_from_a_cut_off_node_waits_only_if_the_unmount_is_unconfirmed() {
        let runs_on_node_b = |[first, second]: [_; 2]| {
            let actions = [first, second, StartPod(NODE_B)];
            let session = Session::replay(Scene::Moving, Settings::default(), actions);
            let (mut world, _) = convert(session.cluster());
            assert!(world.apply(&Command::Advance(Millis::minutes(1))).is_ok());
            let newest = world.pods().last();
            newest.is_some_and(|(_, pod)| pod.phase == PodPhase::Running)
        };
        assert!(runs_on_node_b([UnmountAll, ToggleCutOff]));
        assert!(!runs_on_node_b([ToggleCutOff, UnmountAll]));
    }
}
