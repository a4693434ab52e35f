//! Checks the invariants of every explored state and transition, independently of the model's own
//! checks.

use super::state_space::existing_volumes;
use std::collections::BTreeSet;
use tsunagu_model::Model;
use tsunagu_model::testing::Explorable;
use tsunagu_model::volume::{
    AccessMode, ClaimPhase, Command, Event, ReclaimPolicy, Rejection, Rule, VolumePhase, World,
};

/// Checks a state and its candidate commands, and records the conditions that it covers.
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
        let is_about_known_object = |rejection: Rejection| {
            !matches!(rejection.rule(), Rule::UnknownClaim | Rule::UnknownNode)
        };
        assert!(
            world
                .decide(candidate)
                .err()
                .is_none_or(is_about_known_object),
            "candidate {candidate:?} refers to an unknown object"
        );
        // Mounts are exempt, because the model and this search choose different pod names for them.
        let is_mount = matches!(candidate, Command::Mount { .. });
        assert!(
            is_mount || commands.contains(candidate),
            "candidate {candidate:?} was not explored"
        );
    }

    for (_, volume) in existing_volumes(world) {
        let nodes = volume.attachments.len();
        let single_node = !volume.mode.is_multi_attach_allowed();
        assert!(
            nodes <= 1 || !single_node,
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

/// Checks an accepted command, and records the conditions that it covers.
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
    // Check this on every transition, not once per state. The search treats states that differ only
    // in deleted objects as equal, but those objects can be invalid too.
    assert_eq!(
        after.violated_invariant(),
        None,
        "{command:?} led to {after:?}"
    );
    for event in events {
        assert!(has_known_ids(event, after), "{event:?}");
    }

    for id in before.volume_ids() {
        let old = before.volume(id).unwrap();
        let new = after.volume(id).unwrap();
        assert_eq!(
            old.zone, new.zone,
            "{command:?} changed the zone of a volume"
        );
        let retained_but_deleted =
            new.phase == VolumePhase::Deleted && new.reclaim == ReclaimPolicy::Retain;
        assert!(!retained_but_deleted, "{command:?} deleted a Retain volume");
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
        covered.insert("a command is a no-op");
        assert_eq!(
            before, after,
            "{command:?} was a no-op but changed the state"
        );
    }

    if let Command::Mount { claim, node, .. } = command {
        let is_attached = |world: &World| {
            world
                .volume_of(*claim)
                .is_ok_and(|volume| volume.attachment_on(*node).is_some())
        };
        assert!(
            is_attached(before) && is_attached(after),
            "{command:?} succeeded although the volume is not attached"
        );
        let reported = events
            .iter()
            .any(|event| matches!(event, Event::ConcurrentWritersPossible { .. }));
        let was_already_mounted = events.iter().any(is_noop);
        let actual = after
            .volume_of(*claim)
            .is_ok_and(|volume| volume.conflicting_pods(*node).next().is_some());
        assert!(
            reported == actual || was_already_mounted,
            "{command:?}: two writers reported: {reported}, actual: {actual}"
        );
    }

    for id in after.claim_ids() {
        if let (Some(old), Some(new)) = (before.claim(id), after.claim(id)) {
            let is_deleted = |phase| matches!(phase, ClaimPhase::Deleted { .. });
            assert!(
                !is_deleted(old.phase) || is_deleted(new.phase),
                "{command:?} restored a deleted PVC"
            );
        }
    }
    record_transition_coverage(command, events, after, covered);
}

fn record_transition_coverage(
    command: &Command,
    events: &[Event],
    after: &World,
    covered: &mut BTreeSet<&'static str>,
) {
    let any = |predicate: fn(&Event) -> bool| events.iter().any(predicate);
    let claim_deleted = any(|event| matches!(event, Event::ClaimDeleted { .. }));
    let unmounted = any(|event| matches!(event, Event::Unmounted { .. }));
    let force_detached = any(|event| matches!(event, Event::ForceDetached { .. }));
    let detached = any(|event| matches!(event, Event::Detached { .. }));
    let volume_deleted = any(|event| matches!(event, Event::VolumeDeleted { .. }));
    cover(
        covered,
        claim_deleted && unmounted,
        "a PVC is deleted after its last unmount",
    );
    cover(
        covered,
        claim_deleted && force_detached,
        "a PVC is deleted after a force detach",
    );
    cover(
        covered,
        volume_deleted && detached,
        "a volume is deleted after its last detach",
    );
    cover(
        covered,
        any(|event| matches!(event, Event::PodConfirmed { .. })),
        "a node confirms termination late",
    );
    if let Command::CreateClaim(spec) = command {
        let name_reused = existing_volumes(after).any(|(_, volume)| match volume.phase {
            VolumePhase::Released { from } => after.claim(from).unwrap().spec.name == spec.name,
            _ => false,
        });
        cover(
            covered,
            name_reused,
            "a PVC reuses the name of a Released volume's PVC",
        );
    }
}

/// Records `label` as covered if its condition occurred.
fn cover(covered: &mut BTreeSet<&'static str>, occurred: bool, label: &'static str) {
    if occurred {
        covered.insert(label);
    }
}

/// Returns `true` if all IDs in an event are known. There is no wildcard arm, so every new event
/// must be listed.
fn has_known_ids(event: &Event, world: &World) -> bool {
    let has_claim = |id| world.claim(id).is_some();
    let has_volume = |id| world.volume(id).is_some();
    let has_node = |id| world.node(id).is_some();
    match *event {
        Event::ClaimCreated { claim, .. }
        | Event::WaitForFirstConsumer { claim }
        | Event::NothingMounted { claim }
        | Event::ClaimTerminating { claim, .. }
        | Event::ClaimDeleted { claim } => has_claim(claim),
        Event::Provisioned { volume, claim, .. } => has_claim(claim) && has_volume(volume),
        Event::Attached { volume, node }
        | Event::AlreadyAttached { volume, node }
        | Event::Mounted { volume, node, .. }
        | Event::AlreadyMounted { volume, node, .. }
        | Event::PodConfirmed { volume, node, .. }
        | Event::Unmounted { volume, node, .. }
        | Event::Detached { volume, node }
        | Event::ForceDetached { volume, node }
        | Event::PodUnconfirmed { volume, node, .. } => has_volume(volume) && has_node(node),
        Event::ConcurrentWritersPossible { volume, .. }
        | Event::NothingAttached { volume }
        | Event::Released { volume }
        | Event::VolumeDeleted { volume } => has_volume(volume),
    }
}
