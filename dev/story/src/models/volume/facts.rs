//! The properties of the `volume` model that a story can check in `expect` (its *facts*).

use super::input::VolumeName;
use crate::expect::{ClaimName, ClassName, Fact, List, Literal, Map, NodeName, Number, facts};
use crate::format::{Gibibytes, Keyword, Name, Set, Zone};
use crate::models::event_kind;
use crate::runner::Aliases;
use crate::unit::Unit;
use serde::Deserialize;
use std::collections::BTreeMap;
use tsunagu_model::names::{self, NodeId};
use tsunagu_model::volume::{
    AccessMode, ClaimId, ClaimPhase, Event, PodRef, ReclaimPolicy, Volume, VolumePhase, World,
};

facts! {
    pub(crate) struct Facts {
        /// PVCs by name or alias.
        claims: Map<ClaimName, ClaimFacts>,
        /// PVs, named `pv-1`, `pv-2` and so on in the order of provisioning.
        volumes: Map<Literal<VolumeName>, VolumeFacts>,
        /// The events of the latest step, as formatted by [`describe_event`].
        events: List<Literal<String>>,
    }

    struct ClaimFacts {
        phase: Literal<PvcPhase>,
        /// The PV that the PVC is bound to.
        volume: Literal<VolumeName>,
    }

    struct VolumeFacts {
        phase: Literal<PvPhase>,
        /// The PVC in `claimRef`. For a Released PV, this is the deleted PVC.
        claim: ClaimName,
        storage_class_name: ClassName,
        /// The capacity.
        storage: Number<Gibibytes>,
        access_modes: List<Literal<Keyword<AccessMode>>>,
        reclaim_policy: Literal<Keyword<ReclaimPolicy>>,
        /// The zone in which the volume was provisioned.
        zone: Literal<Zone>,
        /// The nodes that the volume is attached to.
        attached: Set<NodeName>,
        /// The pods that have the volume mounted, by node.
        pods: Map<NodeName, Set<Name>>,
        /// The pods that may still be running after a force detach, by node.
        unconfirmed: Map<NodeName, Set<Name>>,
        /// Whether two pods may be writing although the access mode forbids it.
        concurrent_writers: bool,
    }
}

#[derive(Deserialize)]
enum PvcPhase {
    Pending,
    Bound,
    Terminating,
}

#[derive(Deserialize)]
enum PvPhase {
    Bound,
    Released,
}

pub(super) fn observe(world: &World, aliases: &Aliases<ClaimId>) -> Fact {
    let by_name = world
        .claim_ids()
        .filter_map(|id| Some((world.claim(id)?.spec.name.as_str(), id)));
    let by_alias = aliases.iter().map(|(alias, id)| (alias.as_str(), *id));
    let claims = by_name
        .chain(by_alias)
        .map(|(name, id)| (name, observe_claim(world, id)));
    let volumes = world
        .volumes()
        .map(|volume| (volume.name.as_str(), observe_volume(world, volume)));
    Fact::record([
        ("claims", Fact::by_name(claims)),
        ("volumes", Fact::record(volumes)),
    ])
}

fn observe_claim(world: &World, id: ClaimId) -> Fact {
    let phase = match world.claim(id).map(|claim| claim.phase) {
        None | Some(ClaimPhase::Deleted { .. }) => return Fact::Absent,
        Some(ClaimPhase::Pending) => "Pending",
        Some(ClaimPhase::Bound { .. }) => "Bound",
        Some(ClaimPhase::Terminating { .. }) => "Terminating",
    };
    let volume = world.volume_of(id).ok();
    Fact::record([
        ("phase", Fact::text(phase)),
        ("volume", Fact::optional(volume.map(|volume| &volume.name))),
    ])
}

fn observe_volume(world: &World, volume: &Volume) -> Fact {
    let (phase, claim_ref) = match volume.phase {
        VolumePhase::Bound { claim } => ("Bound", world.claim(claim)),
        VolumePhase::Released { from } => ("Released", world.claim(from)),
        VolumePhase::Deleted => return Fact::Absent,
    };
    let node_name = |id: NodeId| world.node(id).map_or("", |node| node.name.as_str());
    let attached = volume
        .attachments
        .iter()
        .map(|attachment| node_name(attachment.node));
    let pods = volume
        .attachments
        .iter()
        .map(|attachment| (node_name(attachment.node), Fact::texts(&attachment.pods)));
    let mut unconfirmed: BTreeMap<NodeId, Vec<&names::Name>> = BTreeMap::new();
    for PodRef { node, pod } in &volume.unconfirmed {
        unconfirmed.entry(*node).or_default().push(pod);
    }
    let unconfirmed = unconfirmed
        .into_iter()
        .map(|(node, pods)| (node_name(node), Fact::texts(pods)));
    let claim_name = claim_ref.map(|claim| &claim.spec.name);
    let size = Fact::Number(Unit::Gibibytes, u64::from(volume.size_gib));
    let class_name = world.class(volume.class).map(|class| &class.name);
    let concurrent_writers = volume.may_have_concurrent_writers();

    Fact::record([
        ("phase", Fact::text(phase)),
        ("claim", Fact::optional(claim_name)),
        ("attached", Fact::texts(attached)),
        ("pods", Fact::record(pods)),
        ("unconfirmed", Fact::record(unconfirmed)),
        ("zone", Fact::optional(volume.zone.as_ref())),
        ("storage", size),
        ("accessModes", Fact::texts([volume.mode.as_str()])),
        ("reclaimPolicy", Fact::text(volume.reclaim.as_str())),
        ("storageClassName", Fact::optional(class_name)),
        ("concurrentWriters", Fact::Bool(concurrent_writers)),
    ])
}

/// Formats an event as its kind and the objects involved, such as `detached pv-1 node-a`.
pub(super) fn describe_event(world: &World, event: &Event) -> String {
    let pvc = |&id| world.claim(id).map_or("", |claim| claim.spec.name.as_str());
    let pv = |&id| world.volume(id).map_or("", |volume| volume.name.as_str());
    let host = |&id| world.node(id).map_or("", |node| node.name.as_str());
    let subject = match event {
        Event::ClaimCreated { claim, .. }
        | Event::WaitForFirstConsumer { claim }
        | Event::NothingMounted { claim }
        | Event::ClaimDeleted { claim } => pvc(claim).to_owned(),
        Event::ClaimTerminating { claim, pods } => format!("{} pods={pods}", pvc(claim)),
        Event::Provisioned { volume, claim, .. } => {
            format!("{} {}", pv(volume), pvc(claim))
        }
        Event::Attached { volume, node }
        | Event::AlreadyAttached { volume, node }
        | Event::Detached { volume, node }
        | Event::ForceDetached { volume, node } => format!("{} {}", pv(volume), host(node)),
        Event::Mounted {
            volume, node, pod, ..
        }
        | Event::AlreadyMounted { volume, node, pod }
        | Event::PodConfirmed { volume, node, pod }
        | Event::PodUnconfirmed { volume, node, pod }
        | Event::Unmounted { volume, node, pod } => format!("{} {} {pod}", pv(volume), host(node)),
        Event::ConcurrentWritersPossible {
            volume,
            pod,
            conflicts,
        } => format!("{} {pod} conflicts={conflicts}", pv(volume)),
        Event::NothingAttached { volume }
        | Event::Released { volume }
        | Event::VolumeDeleted { volume } => pv(volume).to_owned(),
    };
    format!("{} {subject}", event_kind(event))
}
