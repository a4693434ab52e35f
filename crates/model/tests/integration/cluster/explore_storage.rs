//! Checks that data that has reached the disk is kept for as long as its volume exists. The search
//! covers every ordering of writes, expansion, clones, deletions and power failures, up
//! to a bounded number of actions.
//!
//! The search starts with a statically provisioned PV, a PVC bound to it, and a pod that uses it.

use super::explorer::{Counts, Search, explore};
use tsunagu_model::Model;
use tsunagu_model::cluster::{
    ClaimId, ClaimSpec, Command, CsiDriver, EventKind, InitialState, NodeSpec, PodId, PodSpec,
    Quantity, StorageClass, VolumePhase, VolumeSpec, World,
};
use tsunagu_model::names::{Name, NodeId};
use tsunagu_model::time::Millis;

const NODE_A: NodeId = NodeId::from_index(0);
const DATA: ClaimId = ClaimId::from_index(0);
const WEB: PodId = PodId::from_index(0);

fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}

fn claim(claim_name: &str, data_source: Option<Name>) -> ClaimSpec {
    ClaimSpec {
        class: Some(name("disk")),
        data_source,
        ..ClaimSpec::new(name(claim_name), Quantity::from_gib(2))
    }
}

/// Creates one node, an expandable StorageClass, a matching 2Gi PV, and a PVC and a pod that use
/// it, then lets the cluster settle.
fn initial_world() -> World {
    let class = StorageClass {
        allow_volume_expansion: true,
        ..StorageClass::new(name("disk"), name("disk"))
    };
    let node = NodeSpec {
        capacity: 10,
        ..NodeSpec::new(name("node-a"))
    };
    let volume = VolumeSpec {
        class: Some(name("disk")),
        ..VolumeSpec::new(name("existing-pv"), name("disk"), Quantity::from_gib(2))
    };

    let mut world = World::new(InitialState {
        drivers: vec![CsiDriver::disk(name("disk"))],
        classes: vec![class],
        nodes: vec![node],
        volumes: vec![volume],
        ..InitialState::default()
    })
    .unwrap();
    world
        .apply(&Command::CreateClaim(claim("data", None)))
        .unwrap();

    let pod = PodSpec::new(name("web"), vec![name("data")]);
    world.apply(&Command::CreatePod(pod)).unwrap();
    world.apply(&Command::Settle(Millis::minutes(5))).unwrap();
    assert!(world.claim(DATA).unwrap().bound && world.pod(WEB).unwrap().ready);
    world
}

/// Returns the actions that expand, write, clone and delete.
fn storage_actions(world: &World) -> Vec<Command> {
    let find_claim = |claim_name: &str| world.claim_named(&name("default"), &name(claim_name));
    let write = |sync| Command::Write {
        pod: WEB,
        claim: name("data"),
        record: name(if sync { "synced" } else { "buffered" }),
        sync,
    };
    let mut actions = vec![
        Command::ResizeClaim(DATA, Quantity::from_gib(3)),
        Command::DeleteClaim(DATA),
        Command::DeletePod(WEB),
    ];
    for sync in [false, true] {
        actions.push(write(sync));
    }

    if find_claim("cloned").is_none() {
        let source = name("data");
        actions.push(Command::CreateClaim(claim("cloned", Some(source))));
    }
    actions.extend(find_claim("cloned").map(Command::DeleteClaim));

    let node = world.node(NODE_A).unwrap();
    actions.push(if node.powered {
        Command::PowerOff(NODE_A)
    } else {
        Command::PowerOn(NODE_A)
    });
    actions
}

/// Checks the invariants of stored data.
fn check_invariants(before: &World, after: &World) {
    for (id, volume) in before.volumes() {
        let new = after.volume(id).unwrap();
        assert!(new.spec.size >= volume.spec.size, "a volume shrank");
        if new.phase != VolumePhase::Deleted {
            assert!(
                after.contents(id).starts_with(before.contents(id)),
                "disk contents were lost"
            );
        }
    }

    for (id, claim) in after
        .claims()
        .filter(|(_, claim)| claim.bound && !claim.removed)
    {
        let volume = after.volume(claim.volume.unwrap()).unwrap();
        let capacity = claim.capacity.as_ref().unwrap();
        assert!(
            *capacity <= volume.spec.size,
            "a filesystem is larger than its disk"
        );
        match before.claim(id).filter(|claim| claim.bound) {
            Some(old) => assert!(
                old.capacity.as_ref() <= Some(capacity),
                "the capacity of a PVC decreased"
            ),
            None => assert!(
                *capacity >= claim.spec.size,
                "a PVC got less than it requested"
            ),
        }
    }
}

#[test]
fn stored_data_survives_every_interleaving() {
    let (max_actions, expected) = if tsunagu_tests::is_full_run() {
        (
            3,
            Counts {
                states: 12_438,
                transitions: 16_040,
                truncated: 227,
            },
        )
    } else {
        (
            2,
            Counts {
                states: 670,
                transitions: 823,
                truncated: 4,
            },
        )
    };
    let search = Search {
        actions: storage_actions,
        max_actions,
        check: check_invariants,
    };
    let result = explore(initial_world(), &search);
    assert_eq!(result.counts, expected);
    result.assert_occurred(&[
        EventKind::FileSystemResized,
        EventKind::Provisioned,
        EventKind::VolumeDeleted,
        EventKind::WritesFlushed,
        EventKind::WritesLost,
    ]);
    assert_eq!(result.damage, []);
    assert_eq!(
        result.detached_while_mounted, 0,
        "a volume was detached from a node that still mounts it"
    );
}
