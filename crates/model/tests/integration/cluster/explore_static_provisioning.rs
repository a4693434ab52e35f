//! Volumes of an administrator and the claims that want them, in every order: written, deleted,
//! given free, used, with people's moves at every point. What the search is bounded by stands in
//! `explore/cluster.rs`.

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

/// A node, and two volumes: one that is kept and one that is not.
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

/// Two claims, one of which names a volume; a pod; and what is done to volumes.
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
            assert!(claim.bound && !claim.gone && claim.volume == Some(id), "bound to one that is not");
        }
        let was = before.volume(id).unwrap();
        match (was.phase, volume.phase) {
            (VolumePhase::Bound, VolumePhase::Deleted) => panic!("a volume goes from under its claim"),
            (VolumePhase::Released, VolumePhase::Bound) => panic!("a Released volume is given away"),
            (from, VolumePhase::Deleted) if from != VolumePhase::Deleted => {
                let spent = was.phase == VolumePhase::Released && was.spec.reclaim == Reclaim::Delete;
                assert!(was.deleted.is_some() || spent, "a volume goes that nobody deletes");
            }
            _ => {}
        }
    }
    for (id, claim) in before.claims() {
        let now = after.claim(id).unwrap();
        assert!(!now.gone || claim.gone || !mounted_by(before, claim), "a claim goes from under a pod");
        if now.bound && !claim.bound {
            let (spec, was) = (&now.spec, before.volume(now.volume.unwrap()).unwrap());
            let mine = was.spec.claim_ref.as_ref().is_some_and(|claim_ref| claim_ref.name == spec.name);
            assert!(was.spec.size >= spec.size, "less than was asked");
            assert!(was.claim.is_none() && (was.spec.claim_ref.is_none() || mine), "another claim's volume");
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
        assert!(found.seen.contains(&what), "{what:?} was never seen");
    }
    counts("static volumes, 4 strokes", &found, 18_880, 31_367, 152);
}
