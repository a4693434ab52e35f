//! Explores expansion, snapshots, clones, static binding and disk contents in every order, with a
//! statically provisioned PV, a PVC that binds to it, a pod that writes, and user actions on them.

use super::explorer::{Moves, Search, counts, explore};
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimId, ClaimSpec, Class, Command, Driver, Given, Modes, NodeSpec, PodId, PodSpec, Quantity,
    SnapshotClass, SnapshotId, SnapshotSpec, Source, VolumePhase, VolumeSpec, What, World,
};
use tsunagu_model::place::{Name, NodeId};
use tsunagu_model::time::Millis;
use tsunagu_model::volume::{AccessMode, Binding, Reclaim};

const NODE_A: NodeId = NodeId::nth(0);
const DATA: ClaimId = ClaimId::nth(0);
const SNAP: SnapshotId = SnapshotId::nth(0);
const WEB: PodId = PodId::nth(0);

fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}

fn claim(called: &str, source: Option<Source>) -> ClaimSpec {
    ClaimSpec {
        namespace: name("default"),
        name: name(called),
        class: Some(name("disk")),
        size: Quantity::gi(2),
        modes: Modes::from(AccessMode::ReadWriteOnce),
        block: false,
        source,
        classless: false,
        attributes: None,
        selector: Vec::new(),
        volume: None,
    }
}

/// Creates one node, an expandable StorageClass, a matching 2Gi PV, and a PVC and a pod that use
/// it, then lets the cluster settle.
fn start() -> World {
    let class = Class {
        name: name("disk"),
        driver: name("disk"),
        binding: Binding::Immediate,
        reclaim: Reclaim::Delete,
        expand: true,
        default: false,
        allowed: Vec::new(),
    };
    let node = NodeSpec { room: 10, ..NodeSpec::new(name("node-a")) };
    let volume = VolumeSpec {
        name: name("given"),
        driver: name("disk"),
        handle: "given".into(),
        class: Some(name("disk")),
        size: Quantity::gi(2),
        modes: Modes::from(AccessMode::ReadWriteOnce),
        block: false,
        attributes: None,
        claim_ref: None,
        affinity: None,
        labels: Vec::new(),
        reclaim: Reclaim::Delete,
        read_only: false,
    };
    let kept =
        SnapshotClass { name: name("kept"), driver: name("disk"), deletion: Reclaim::Delete, default: true };
    let mut world = World::new(Given {
        drivers: vec![Driver::disk(name("disk"))],
        classes: vec![class],
        nodes: vec![node],
        volumes: vec![volume],
        snapshot_classes: vec![kept],
        ..Given::default()
    })
    .unwrap();
    world.apply(&Command::CreateClaim(claim("data", None))).unwrap();
    world.apply(&Command::CreatePod(PodSpec::new(name("web"), vec![name("data")]))).unwrap();
    world.apply(&Command::Settle(Millis::minutes(5))).unwrap();
    assert!(world.claim(DATA).unwrap().bound && world.pod(WEB).unwrap().ready);
    world
}

/// Returns the actions that expand, write, snapshot, clone and delete.
fn storage(world: &World) -> Vec<Command> {
    let spec = |called: &str| world.claim_named(&name("default"), &name(called));
    let write = |word, sync| Command::Write { pod: WEB, claim: name("data"), word: name(word), sync };
    let mut moves = vec![
        Command::ResizeClaim(DATA, Quantity::gi(3)),
        Command::DeleteClaim(DATA),
        Command::DeletePod(WEB),
        Command::DeleteSnapshot(SNAP),
        write("slow", false),
        write("sure", true),
    ];
    if world.snapshots().next().is_none() {
        moves.push(Command::CreateSnapshot(SnapshotSpec {
            namespace: name("default"),
            name: name("snap"),
            claim: name("data"),
            class: None,
        }));
    }
    if spec("restored").is_none() {
        moves.push(Command::CreateClaim(claim("restored", Some(Source::Snapshot(name("snap"))))));
    }
    if spec("cloned").is_none() {
        moves.push(Command::CreateClaim(claim("cloned", Some(Source::Claim(name("data"))))));
    }
    moves.extend(spec("restored").map(Command::DeleteClaim));
    let node = world.node(NODE_A).unwrap();
    moves.push(if node.powered { Command::PowerOff(NODE_A) } else { Command::PowerOn(NODE_A) });
    moves
}

/// Checks the invariants of stored data.
fn holds(before: &World, after: &World) {
    for (id, volume) in before.volumes() {
        let now = after.volume(id).unwrap();
        assert!(now.spec.size >= volume.spec.size, "a volume shrank");
        if now.phase != VolumePhase::Deleted {
            assert!(after.contents(id).starts_with(before.contents(id)), "disk contents were lost");
        }
    }
    for (id, claim) in after.claims().filter(|(_, claim)| claim.bound && !claim.gone) {
        let volume = after.volume(claim.volume.unwrap()).unwrap();
        let capacity = claim.capacity.as_ref().unwrap();
        assert!(*capacity <= volume.spec.size, "a file system is larger than its disk");
        match before.claim(id).filter(|claim| claim.bound) {
            Some(old) => assert!(old.capacity.as_ref() <= Some(capacity), "the capacity of a PVC decreased"),
            None => bound(before, claim),
        }
    }
    for (id, snapshot) in before.snapshots() {
        let now = after.snapshot(id).unwrap();
        let under_way = snapshot.work.is_some() && !snapshot.ready;
        let source = |world: &World| world.claim_named(&snapshot.spec.namespace, &snapshot.spec.claim);
        assert!(!under_way || source(after) == source(before), "a PVC was deleted while a snapshot of it was in progress");
        assert!(snapshot.taken.is_none() || snapshot.taken == now.taken, "a snapshot changed");
        if now.gone && !snapshot.gone {
            assert!(snapshot.deleted.is_some() && now.erased == snapshot.taken.is_some());
            let from = Some(Source::Snapshot(snapshot.spec.name.clone()));
            let waits = |claim: &tsunagu_model::cluster::Claim| claim.spec.source == from && !claim.bound;
            assert!(!after.claims().any(|(_, claim)| !claim.gone && waits(claim)), "a snapshot was deleted while a PVC was restoring from it");
        }
    }
}

/// Checks that a newly bound PVC has at least the requested size and the size of its source.
fn bound(before: &World, claim: &tsunagu_model::cluster::Claim) {
    assert!(claim.capacity.as_ref() >= Some(&claim.spec.size), "a PVC got less than it requested");
    if let Some(Source::Snapshot(source)) = &claim.spec.source {
        let snapshot = before.snapshot_named(&claim.spec.namespace, source).unwrap();
        let taken = before.snapshot(snapshot).unwrap().taken.as_ref().unwrap();
        assert!(claim.capacity.as_ref() >= Some(&taken.size), "a restored PVC is smaller than its source");
    }
}

fn search(moves: Moves, strokes: u32) -> Search {
    Search { moves, strokes, holds }
}

#[test]
fn what_is_stored_is_kept_in_every_order() {
    let found = explore(start(), &search(storage, 3));
    counts("storage, 3 actions", &found, 90_948, 111_559, 2654);
    for what in [
        What::FileSystemGrown,
        What::SnapshotReady,
        What::SnapshotErased,
        What::SnapshotGone,
        What::Provisioned,
        What::VolumeDeleted,
        What::WrittenOut,
        What::WritesLost,
    ] {
        assert!(found.seen.contains(&what), "{what:?} never occurred");
    }
    assert_eq!((found.damage, found.outside), (Vec::new(), 0));
}
