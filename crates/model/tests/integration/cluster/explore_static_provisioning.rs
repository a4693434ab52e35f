//! Explores statically provisioned PVs and their PVCs in every order of creation, deletion, release
//! and use, with user actions at every point. See `explorer.rs` for the bounds of the search.

use super::explorer::{Counts, Search, explore};
use tsunagu_model::cluster::{
    Claim, ClaimSpec, Command, CsiDriver, EventKind, InitialState, NodeSpec, PodSpec, Quantity,
    VolumePhase, VolumeSpec, World,
};
use tsunagu_model::names::Name;
use tsunagu_model::volume::{AccessMode, ReclaimPolicy};

fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}

fn volume(volume_name: &str, size_gib: u32, reclaim_policy: ReclaimPolicy) -> VolumeSpec {
    VolumeSpec {
        access_modes: AccessMode::ReadWriteMany.into(),
        reclaim_policy,
        ..VolumeSpec::new(
            name(volume_name),
            name("share"),
            Quantity::from_gib(size_gib),
        )
    }
}

fn claim(claim_name: &str, size_gib: u32, volume_name: Option<&str>) -> ClaimSpec {
    ClaimSpec {
        explicitly_no_class: true,
        access_modes: AccessMode::ReadWriteMany.into(),
        volume_name: volume_name.map(name),
        ..ClaimSpec::new(name(claim_name), Quantity::from_gib(size_gib))
    }
}

/// Creates a node and two PVs, one with the Retain and one with the Delete reclaim policy.
fn initial_world() -> World {
    let node = NodeSpec {
        capacity: 10,
        ..NodeSpec::new(name("node-a"))
    };
    let initial = InitialState {
        drivers: vec![CsiDriver {
            topology_key: None,
            ..CsiDriver::disk(name("share"))
        }],
        nodes: vec![node],
        volumes: vec![
            volume("pv-retain", 10, ReclaimPolicy::Retain),
            volume("pv-delete", 5, ReclaimPolicy::Delete),
        ],
        ..InitialState::default()
    };
    World::new(initial).unwrap()
}

/// Returns the user actions on two PVCs (one of which names a PV), a pod and the PVs.
fn actions(world: &World) -> Vec<Command> {
    let mut actions = Vec::new();
    for spec in [
        claim("pvc-any", 1, None),
        claim("pvc-prebound", 6, Some("pv-retain")),
    ] {
        actions.push(match world.claim_named(&spec.namespace, &spec.name) {
            Some(id) => Command::DeleteClaim(id),
            None => Command::CreateClaim(spec),
        });
    }

    let pod = PodSpec::new(name("web"), vec![name("pvc-any")]);
    actions.push(match world.pod_named(&pod.namespace, &pod.name) {
        Some(id) => Command::DeletePod(id),
        None => Command::CreatePod(pod),
    });

    let running = world
        .pods()
        .filter(|(_, pod)| pod.process_running && !pod.removed);
    actions.extend(running.map(|(id, _)| Command::FinishPod {
        pod: id,
        succeeded: true,
    }));
    for (id, _) in world.volumes().filter(|(_, volume)| volume.exists()) {
        actions.extend([
            Command::ClearClaimRef {
                volume: id,
                uid_only: false,
            },
            Command::ClearClaimRef {
                volume: id,
                uid_only: true,
            },
            Command::DeleteVolume(id),
        ]);
    }
    actions
}

fn is_in_use(world: &World, claim: &Claim) -> bool {
    let spec = &claim.spec;
    world.pods().any(|(_, pod)| {
        let uses_claim =
            pod.spec.namespace == spec.namespace && pod.spec.claims.contains(&spec.name);
        !pod.removed && pod.node.is_some() && uses_claim
    })
}

fn check_invariants(before: &World, after: &World) {
    for (id, volume) in after.volumes() {
        if volume.phase == VolumePhase::Bound {
            let claim = volume.claim.and_then(|claim| after.claim(claim)).unwrap();
            assert!(
                claim.bound && !claim.removed && claim.volume == Some(id),
                "a PV is bound to a PVC that is not bound to it"
            );
        }
        let old = before.volume(id).unwrap();
        match (old.phase, volume.phase) {
            (VolumePhase::Bound, VolumePhase::Deleted) => panic!("a bound PV was deleted"),
            (VolumePhase::Released, VolumePhase::Bound) => panic!("a Released PV was bound"),
            (from, VolumePhase::Deleted) if from != VolumePhase::Deleted => {
                let reclaimed = old.phase == VolumePhase::Released
                    && old.spec.reclaim_policy == ReclaimPolicy::Delete;
                assert!(
                    old.deletion_requested_at.is_some() || reclaimed,
                    "a PV was deleted without a request or a Delete reclaim policy"
                );
            }
            _ => {}
        }
    }

    for (id, claim) in before.claims() {
        let new = after.claim(id).unwrap();
        assert!(
            !new.removed || claim.removed || !is_in_use(before, claim),
            "a PVC was deleted while a pod uses it"
        );
        if new.bound && !claim.bound {
            let spec = &new.spec;
            let old = before.volume(new.volume.unwrap()).unwrap();
            let reserved_for_claim = old
                .spec
                .claim_ref
                .as_ref()
                .is_some_and(|claim_ref| claim_ref.name == spec.name);
            assert!(
                old.spec.size >= spec.size,
                "the PV is smaller than requested"
            );
            assert!(
                old.claim.is_none() && (old.spec.claim_ref.is_none() || reserved_for_claim),
                "the PV belongs to another PVC"
            );
        }
    }
}

#[test]
fn bindings_stay_consistent_in_every_interleaving() {
    let search = Search {
        actions,
        max_actions: 4,
        check: check_invariants,
    };
    let result = explore(initial_world(), &search);
    result.assert_occurred(&[
        EventKind::Bound,
        EventKind::ClaimPending,
        EventKind::ClaimLost,
        EventKind::ClaimDeleted,
        EventKind::Released,
        EventKind::ClaimRefCleared,
        EventKind::VolumeNotDeleted,
        EventKind::VolumeDeleted,
        EventKind::VolumeObjectDeleted,
        EventKind::Mounted,
        EventKind::Finished,
    ]);
    let expected = Counts {
        states: 18_880,
        transitions: 31_392,
        truncated: 152,
    };
    assert_eq!(result.counts, expected);
}
