//! Converts a state of the `volumes` lesson into a full cluster, in which controllers perform the
//! lesson's manual steps.
//!
//! The cluster has the same PVCs, PVs and pods. If the last step was a rejected attach or mount, it
//! also has the pod that the step was meant for.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use tsunagu_model::cluster::{
    ClaimId, ClaimRef, ClaimSpec, Command, CsiDriver, Event, HOSTNAME, InitialState, Label,
    MultiNodeSupport, NodeSpec, PodId, PodSpec, Quantity, StorageClass, VolumeSpec, World, ZONE,
    terms_for_any_label,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{self, ClaimPhase, VolumePhase};
use tsunagu_model::{Model, Timeline};

/// Long enough for the cluster to become stable.
const SETTLE_TIME: Millis = Millis::minutes(5);
/// Long enough for the scheduler and the attach/detach controller to emit their first events, but
/// too short for an attach to complete.
const FIRST_EVENTS_TIME: Millis = Millis::secs(1);

/// Converts the lesson's current state. Returns the cluster and all events that occurred in it.
#[must_use]
pub fn convert(lesson: &Timeline<volume::World, volume::InitialState>) -> (World, Vec<Event>) {
    let current = lesson.now();
    let mut builder = ClusterBuilder {
        world: empty_cluster(lesson.start()),
        events: Vec::new(),
    };

    let claims = || {
        current
            .claim_ids()
            .filter_map(|id| Some((id, current.claim(id)?)))
    };
    for (id, claim) in claims() {
        builder.add_claim(current, id, claim);
    }
    for ((node, pod), claim_names) in claims_by_pod(current) {
        builder.add_pod(current, node, pod, claim_names);
    }
    builder.apply(&Command::Settle(SETTLE_TIME));

    // Delete the Terminating PVCs only now that their pods exist. Without a pod, they would be
    // removed at once.
    let namespace = Name::new_unchecked("default");
    let terminating: Vec<ClaimId> = claims()
        .filter(|(_, claim)| matches!(claim.phase, ClaimPhase::Terminating { .. }))
        .filter_map(|(_, claim)| builder.world.claim_named(&namespace, &claim.spec.name))
        .collect();
    for claim in terminating {
        builder.apply(&Command::DeleteClaim(claim));
    }

    if let Some(step) = lesson.last()
        && step.rejection().is_some()
    {
        builder.add_rejected_pod(current, &step.command);
    }
    builder.apply(&Command::Advance(FIRST_EVENTS_TIME));
    (builder.world, builder.events)
}

/// Returns the names of the PVCs that each pod mounts, keyed by the pod's node and name.
fn claims_by_pod(current: &volume::World) -> BTreeMap<(NodeId, &Name), Vec<Name>> {
    let mut pods: BTreeMap<(NodeId, &Name), Vec<Name>> = BTreeMap::new();
    for volume in current.volumes() {
        let VolumePhase::Bound { claim } = volume.phase else {
            continue;
        };
        let Some(claim) = current.claim(claim) else {
            continue;
        };
        for attachment in &volume.attachments {
            for pod in &attachment.pods {
                pods.entry((attachment.node, pod))
                    .or_default()
                    .push(claim.spec.name.clone());
            }
        }
    }
    pods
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
        name: class.name.clone(),
        driver: driver.name.clone(),
        binding_mode: class.binding_mode,
        reclaim_policy: class.reclaim_policy,
        allow_volume_expansion: false,
        is_default: false,
        allowed_topologies: Vec::new(),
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

struct ClusterBuilder {
    world: World,
    events: Vec<Event>,
}

impl ClusterBuilder {
    fn apply(&mut self, command: &Command) {
        // A rejected command changes nothing.
        let events = self.world.apply(command).unwrap_or_default();
        self.events.extend(events);
    }

    /// Creates a PVC and its PV. If only the PV still exists in the lesson, the PVC is then deleted
    /// to release the PV.
    fn add_claim(&mut self, current: &volume::World, id: volume::ClaimId, claim: &volume::Claim) {
        let belongs_to_claim = |volume: &&volume::Volume| match volume.phase {
            VolumePhase::Bound { claim } => claim == id,
            VolumePhase::Released { from } | VolumePhase::Available { from } => from == id,
            VolumePhase::Deleted => false,
        };
        let lesson_volume = current.volumes().find(belongs_to_claim);
        if !claim.phase.exists() && lesson_volume.is_none() {
            return;
        }
        let spec = &claim.spec;
        let namespace = Name::new_unchecked("default");
        let size = Quantity::from_gib(spec.size_gib);
        if let Some(volume) = lesson_volume {
            let zone_labels = volume
                .zone
                .iter()
                .map(|zone| Label::new(ZONE, zone.as_str()))
                .collect();
            self.apply(&Command::CreateVolume(VolumeSpec {
                name: volume.name.clone(),
                driver: Name::new_unchecked("disk"),
                handle: volume.name.as_str().into(),
                class: Some(spec.class.clone()),
                size: size.clone(),
                access_modes: volume.mode.into(),
                block: false,
                attributes_class: None,
                claim_ref: Some(ClaimRef {
                    namespace: namespace.clone(),
                    name: spec.name.clone(),
                }),
                node_affinity: terms_for_any_label(zone_labels),
                labels: Vec::new(),
                reclaim_policy: volume.reclaim,
                read_only: false,
            }));
        }
        self.apply(&Command::CreateClaim(ClaimSpec {
            namespace: namespace.clone(),
            name: spec.name.clone(),
            class: Some(spec.class.clone()),
            size,
            access_modes: spec.mode.into(),
            block: false,
            data_source: None,
            explicitly_no_class: false,
            attributes_class: None,
            selector: Vec::new(),
            volume_name: lesson_volume.map(|volume| volume.name.clone()),
        }));
        self.apply(&Command::Settle(SETTLE_TIME));

        if !claim.phase.exists()
            && let Some(id) = self.world.claim_named(&namespace, &spec.name)
        {
            self.apply(&Command::DeleteClaim(id));
            self.apply(&Command::Settle(SETTLE_TIME));
            if let Some(volume) = lesson_volume
                && matches!(volume.phase, VolumePhase::Available { .. })
            {
                self.clear_claim_ref(&volume.name);
            }
        }
    }

    fn clear_claim_ref(&mut self, name: &Name) {
        let volume = self.world.volumes().find(|(_, pv)| pv.spec.name == *name);
        if let Some((id, _)) = volume {
            self.apply(&Command::ClearClaimRef {
                volume: id,
                uid_only: false,
            });
        }
    }

    /// Creates the pod that a rejected attach or mount was meant for.
    fn add_rejected_pod(&mut self, current: &volume::World, rejected: &volume::Command) {
        let mount = match rejected {
            volume::Command::Attach { claim, node } => current.next_mount(*claim, *node),
            other => other.clone(),
        };
        let volume::Command::Mount { claim, node, pod } = mount else {
            return;
        };
        let Some(lesson_claim) = current.claim(claim) else {
            return;
        };
        let claims = || [lesson_claim.spec.name.clone()].into();

        // A cluster attaches a volume only for a pod. To reproduce an attached but unused volume,
        // create a pod on that node and delete it.
        if let Ok(volume) = current.volume_of(claim)
            && let Some(attachment) = volume.attachments.first()
            && attachment.pods.is_empty()
            && attachment.node != node
            && let Some(old_pod) = self.add_pod(current, attachment.node, &pod, claims())
        {
            self.apply(&Command::Settle(SETTLE_TIME));
            self.apply(&Command::DeletePod(old_pod));
        }
        self.add_pod(current, node, &pod, claims());
    }

    /// Creates a pod that is pinned to one node. It is renamed if necessary, because pod names are
    /// unique in a cluster.
    fn add_pod(
        &mut self,
        current: &volume::World,
        node: NodeId,
        pod: &Name,
        claims: Vec<Name>,
    ) -> Option<PodId> {
        let is_taken = |name: &Name| self.world.pods().any(|(_, pod)| pod.name == *name);
        let prefix = pod.as_str().trim_end_matches(|c: char| c.is_ascii_digit());
        let name = if is_taken(pod) {
            Name::first_unused(prefix, 1, is_taken)
        } else {
            pod.clone()
        };
        let node = current.node(node).map_or("", |node| node.name.as_str());
        self.apply(&Command::CreatePod(PodSpec {
            node_selector: [Label::new(HOSTNAME, node)].into(),
            ..PodSpec::new(name, claims)
        }));
        self.world.pods().last().map(|(id, _)| id)
    }
}
