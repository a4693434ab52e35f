//! Independent checks of the invariants of every state and every transition.

use super::state_space::existing;
use std::collections::BTreeSet;
use tsunagu_model::Model;
use tsunagu_model::place::NodeId;
use tsunagu_model::testing::Explorable;
use tsunagu_model::volume::{
    AccessMode, ClaimId, ClaimPhase, Command, Event, ReclaimPolicy, Rejection, Rule, VolumeId,
    VolumePhase, World,
};

pub(crate) fn check_state(
    world: &World,
    commands: &[Command],
    covered: &mut BTreeSet<&'static str>,
) {
    let candidates = world.candidate_commands();
    for (index, candidate) in candidates.iter().enumerate() {
        assert!(
            !candidates[..index].contains(candidate),
            "duplicate candidate {candidate:?}"
        );
        // A candidate mount uses the next pod name on its node, while this search has its own pod
        // names.
        let mount = matches!(candidate, Command::Mount { .. });
        let known = |rejection: Rejection| {
            !matches!(rejection.rule(), Rule::UnknownClaim | Rule::UnknownNode)
        };
        assert!(
            world.decide(candidate).err().is_none_or(known),
            "candidate {candidate:?} refers to an unknown object"
        );
        assert!(
            mount || commands.contains(candidate),
            "candidate {candidate:?} was not explored"
        );
    }
    for (_, volume) in existing(world) {
        let nodes = volume.attachments.len();
        let single = !volume.mode.is_multi_attach_allowed();
        assert!(
            nodes <= 1 || !single,
            "attached to more than one node: {volume:?}"
        );
        for attachment in &volume.attachments {
            let node = world.node(attachment.node).unwrap();
            assert!(
                volume.zone.is_none() || volume.zone == node.zone,
                "attached outside its zone: {volume:?}"
            );
            let pods = attachment.pods.len();
            assert!(
                pods <= 1 || volume.mode != AccessMode::ReadWriteOncePod,
                "mounted by more than one pod: {volume:?}"
            );
            cover(covered, pods > 1, "two pods share a volume on one node");
        }
        cover(covered, nodes > 1, "a volume is attached to two nodes");
        let released = matches!(volume.phase, VolumePhase::Released { .. });
        cover(
            covered,
            released && nodes > 0,
            "a Released volume is still attached",
        );
        let free = matches!(volume.phase, VolumePhase::Available { .. });
        cover(
            covered,
            free && nodes > 0,
            "an Available volume is still attached",
        );
        cover(
            covered,
            !volume.unconfirmed.is_empty(),
            "a pod's termination is unconfirmed",
        );
        cover(
            covered,
            volume.may_have_concurrent_writers(),
            "two pods may be writing",
        );
    }
}

pub(crate) fn check_transition(
    before: &World,
    command: &Command,
    events: &[Event],
    after: &World,
    covered: &mut BTreeSet<&'static str>,
) {
    assert!(
        !events.is_empty(),
        "{command:?} was accepted without an event"
    );
    // Check this even if the state's key is already known: deleted objects can be invalid too.
    assert_eq!(
        after.violated_invariant(),
        None,
        "{command:?} led to {after:?}"
    );
    for event in events {
        let (claim, volume, node) = ids(event);
        assert!(
            claim.is_none_or(|id| after.claim(id).is_some()),
            "{event:?}"
        );
        assert!(
            volume.is_none_or(|id| after.volume(id).is_some()),
            "{event:?}"
        );
        assert!(node.is_none_or(|id| after.node(id).is_some()), "{event:?}");
    }
    for id in before.volume_ids() {
        let (old, new) = (before.volume(id).unwrap(), after.volume(id).unwrap());
        assert_eq!(
            old.zone, new.zone,
            "{command:?} changed the zone of a volume"
        );
        let lost = new.phase == VolumePhase::Deleted && new.reclaim == ReclaimPolicy::Retain;
        assert!(!lost, "{command:?} deleted a Retain volume");
    }
    let is_noop = |event: &Event| {
        matches!(
            event,
            Event::AlreadyAttached { .. }
                | Event::AlreadyMounted { .. }
                | Event::NothingAttached { .. }
                | Event::NothingMounted { .. }
        )
    };
    if events.iter().all(is_noop) {
        cover(covered, true, "a command is a no-op");
        assert_eq!(
            before, after,
            "{command:?} was a no-op but changed the state"
        );
    }
    if let Command::Mount { claim, node, .. } = command {
        let attached = |world: &World| {
            world
                .volume_of(*claim)
                .is_ok_and(|volume| volume.attachment_on(*node).is_some())
        };
        assert!(
            attached(before) && attached(after),
            "{command:?} succeeded although the volume is not attached"
        );
        let reported = events
            .iter()
            .any(|event| matches!(event, Event::ConcurrentWritersPossible { .. }));
        let repeated = events.iter().any(is_noop);
        let actual = after
            .volume_of(*claim)
            .is_ok_and(|volume| volume.conflicting_pods(*node).next().is_some());
        assert!(
            reported == actual || repeated,
            "{command:?}: two writers reported: {reported}, actual: {actual}"
        );
    }
    let any = |wanted: fn(&Event) -> bool| events.iter().any(wanted);
    let claim_deleted = any(|event| matches!(event, Event::ClaimDeleted { .. }));
    let by_pod = any(|event| matches!(event, Event::Unmounted { .. }));
    let by_force = any(|event| matches!(event, Event::ForceDetached { .. }));
    let by_node = any(|event| matches!(event, Event::Detached { .. }));
    let volume_gone = any(|event| matches!(event, Event::VolumeDeleted { .. }));
    cover(
        covered,
        claim_deleted && by_pod,
        "a PVC is deleted after its last unmount",
    );
    cover(
        covered,
        claim_deleted && by_force,
        "a PVC is deleted after a force detach",
    );
    cover(
        covered,
        volume_gone && by_node,
        "a volume is deleted after its last detach",
    );
    cover(
        covered,
        any(|event| matches!(event, Event::Bound { .. })),
        "a retained volume is bound again",
    );
    cover(
        covered,
        any(|event| matches!(event, Event::PodConfirmed { .. })),
        "a node confirms termination late",
    );
    if let Command::CreateClaim(spec) = command {
        let name_reused = existing(after).any(|(_, volume)| match volume.phase {
            VolumePhase::Released { from } => after.claim(from).unwrap().spec.name == spec.name,
            _ => false,
        });
        cover(
            covered,
            name_reused,
            "a PVC reuses the name of a Released volume's PVC",
        );
    }
    for id in after.claim_ids() {
        if let (Some(old), Some(new)) = (before.claim(id), after.claim(id)) {
            let gone = |phase| matches!(phase, ClaimPhase::Deleted { .. });
            assert!(
                !gone(old.phase) || gone(new.phase),
                "{command:?} restored a deleted PVC"
            );
        }
    }
}

fn cover(covered: &mut BTreeSet<&'static str>, occurred: bool, label: &'static str) {
    if occurred {
        covered.insert(label);
    }
}

/// Returns the IDs that an event refers to. There is no wildcard arm, so every new event must be
/// listed.
fn ids(event: &Event) -> (Option<ClaimId>, Option<VolumeId>, Option<NodeId>) {
    match *event {
        Event::ClaimCreated { claim, .. }
        | Event::WaitForFirstConsumer { claim }
        | Event::NothingMounted { claim }
        | Event::ClaimTerminating { claim, .. }
        | Event::ClaimDeleted { claim } => (Some(claim), None, None),
        Event::Provisioned { volume, claim, .. } | Event::Bound { volume, claim } => {
            (Some(claim), Some(volume), None)
        }
        Event::Attached { volume, node }
        | Event::AlreadyAttached { volume, node }
        | Event::Mounted { volume, node, .. }
        | Event::AlreadyMounted { volume, node, .. }
        | Event::PodConfirmed { volume, node, .. }
        | Event::Unmounted { volume, node, .. }
        | Event::Detached { volume, node }
        | Event::ForceDetached { volume, node }
        | Event::PodUnconfirmed { volume, node, .. } => (None, Some(volume), Some(node)),
        Event::ConcurrentWritersPossible { volume, .. }
        | Event::NothingAttached { volume }
        | Event::Released { volume }
        | Event::VolumeDeleted { volume }
        | Event::MadeAvailable { volume } => (None, Some(volume), None),
    }
}
