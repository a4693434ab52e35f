//! Explores statically provisioned PVs and their PVCs in every order of creation, deletion, release
//! and use, with user actions at every point. See `explore/cluster.rs` for the bounds of the
//! search.

use super::explorer::{Search, counts, explore};
use tsunagu_model::cluster::{
    Claim, ClaimSpec, Command, Driver, Given, NodeSpec, PodSpec, Quantity, VolumePhase, VolumeSpec, What,
    World,
};
use tsunagu_model::place::Name;
use tsunagu_model::volume::{AccessMode, Reclaim};

fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}

fn volume(text: &str, gibibytes: u32, reclaim: Reclaim) -> VolumeSpec {
    VolumeSpec {
        name: name(text),
        driver: name("share"),
        handle: text.into(),
        class: None,
        size: Quantity::gi(gibibytes),
        modes: AccessMode::ReadWriteMany.into(),
        block: false,
        attributes: None,
        claim_ref: None,
        affinity: None,
        labels: Vec::new(),
        read_only: false,
        reclaim,
    }
}

fn claim(text: &str, gibibytes: u32, wants: Option<&str>) -> ClaimSpec {
    ClaimSpec {
        namespace: name("default"),
        name: name(text),
        class: None,
        classless: true,
        size: Quantity::gi(gibibytes),
        modes: AccessMode::ReadWriteMany.into(),
        block: false,
        attributes: None,
        selector: Vec::new(),
        source: None,
        volume: wants.map(name),
    }
}

/// Creates a node and two PVs, one with the Retain and one with the Delete reclaim policy.
fn start() -> World {
    let node = NodeSpec { room: 10, ..NodeSpec::new(name("node-a")) };
    let given = Given {
        drivers: vec![Driver { topology: None, ..Driver::disk(name("share")) }],
        nodes: vec![node],
        volumes: vec![volume("kept", 10, Reclaim::Retain), volume("spent", 5, Reclaim::Delete)],
        ..Given::default()
    };
    World::new(given).unwrap()
}

/// Returns the user actions on two PVCs (one of which names a PV), a pod and the PVs.
fn moves(world: &World) -> Vec<Command> {
    let mut moves = Vec::new();
    for spec in [claim("free", 1, None), claim("named", 6, Some("kept"))] {
        moves.push(match world.claim_named(&spec.namespace, &spec.name) {
            Some(id) => Command::DeleteClaim(id),
            None => Command::CreateClaim(spec),
        });
    }
    let pod = PodSpec::new(name("web"), vec![name("free")]);
    moves.push(match world.pod_named(&pod.namespace, &pod.name) {
        Some(id) => Command::DeletePod(id),
        None => Command::CreatePod(pod),
    });
    let alive = world.pods().filter(|(_, pod)| pod.alive && !pod.gone);
    moves.extend(alive.map(|(id, _)| Command::FinishPod(id, true)));
    for (id, _) in world.volumes().filter(|(_, volume)| volume.exists()) {
        moves.extend([
            Command::ClearClaimRef(id, false),
            Command::ClearClaimRef(id, true),
            Command::DeleteVolume(id),
        ]);
    }
    moves
}

fn mounted_by(world: &World, claim: &Claim) -> bool {
    let spec = &claim.spec;
    world.pods().any(|(_, pod)| {
        let uses = pod.spec.namespace == spec.namespace && pod.spec.claims.contains(&spec.name);
        !pod.gone && pod.node.is_some() && uses
    })
}

fn holds(before: &World, after: &World) {
    for (id, volume) in after.volumes() {
        if volume.phase == VolumePhase::Bound {
            let claim = volume.claim.and_then(|claim| after.claim(claim)).unwrap();
            assert!(claim.bound && !claim.gone && claim.volume == Some(id), "a PV is bound to a PVC that is not bound to it");
        }
        let was = before.volume(id).unwrap();
        match (was.phase, volume.phase) {
            (VolumePhase::Bound, VolumePhase::Deleted) => panic!("a bound PV was deleted"),
            (VolumePhase::Released, VolumePhase::Bound) => panic!("a Released PV was bound"),
            (from, VolumePhase::Deleted) if from != VolumePhase::Deleted => {
                let spent = was.phase == VolumePhase::Released && was.spec.reclaim == Reclaim::Delete;
                assert!(was.deleted.is_some() || spent, "a PV was deleted without a request or a Delete reclaim policy");
            }
            _ => {}
        }
    }
    for (id, claim) in before.claims() {
        let now = after.claim(id).unwrap();
        assert!(!now.gone || claim.gone || !mounted_by(before, claim), "a PVC was deleted while a pod uses it");
        if now.bound && !claim.bound {
            let (spec, was) = (&now.spec, before.volume(now.volume.unwrap()).unwrap());
            let mine = was.spec.claim_ref.as_ref().is_some_and(|claim_ref| claim_ref.name == spec.name);
            assert!(was.spec.size >= spec.size, "the PV is smaller than requested");
            assert!(was.claim.is_none() && (was.spec.claim_ref.is_none() || mine), "the PV belongs to another PVC");
        }
    }
}

#[test]
fn static_volumes_and_their_claims() {
    let found = explore(start(), &Search { moves, strokes: 4, holds });
    for what in [
        What::Bound,
        What::ClaimWaits,
        What::ClaimLost,
        What::ClaimGone,
        What::Released,
        What::ClaimRefCleared,
        What::VolumeStays,
        What::VolumeDeleted,
        What::VolumeForgotten,
        What::Mounted,
        What::Finished,
    ] {
        assert!(found.seen.contains(&what), "{what:?} never occurred");
    }
    counts("static volumes, 4 actions", &found, 18_880, 31_367, 152);
}
