//! Edge cases of the volume model that a story cannot observe. The others are in
//! `tests/stories/volume`.
//!
//! A pod is *unconfirmed* if its volume was force-detached before its node confirmed that the pod
//! had stopped, so it may still be writing.

use tsunagu_model::Model;
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{ClaimPhase, Command, Event, Rejection, Rule, VolumeId, World};
use tsunagu_tests::volume_fixture::{Fixture, Topology, name};

#[test]
fn next_pod_name_is_unused_on_every_node() {
    let mut fixture = Fixture::new(Topology::Flat);
    for (line, expected) in [
        ("create-claim data immediate", "web-1"),
        ("attach data node-a", "web-1"),
        ("mount data node-a web-1", "web-2"),
        ("mount data node-a web-2", "web-3"),
        // Unconfirmed pods may still be running.
        ("force-detach data", "web-3"),
        ("attach data node-a", "web-3"),
        ("mount data node-a web-3", "web-4"),
        ("unmount data node-a web-1", "web-1"),
    ] {
        fixture.apply_ok(line);
        let claim = fixture.claim("data");
        for node in fixture.world.node_ids() {
            let pod = name(expected);
            let mount = Command::Mount { claim, node, pod };
            assert_eq!(fixture.world.next_mount(claim, node), mount, "{line}");
        }
    }
}

#[test]
fn detach_from_one_node_ignores_other_nodes() {
    let mut fixture = Fixture::new(Topology::Flat);
    fixture.apply_ok("create-claim data immediate ReadWriteMany");
    fixture.apply_ok("attach data node-b");
    fixture.apply_ok("attach data node-a");
    fixture.apply_ok("mount data node-b web-1");
    fixture.apply_ok("mount data node-b web-2");
    assert_eq!(
        fixture.nodes_of("data"),
        ["node-a", "node-b"],
        "attachments are sorted by node"
    );

    let volume = VolumeId::from_index(0);
    let node = fixture.node("node-a");
    let still_mounted = Err(Rejection::StillMounted { volume, pods: 2 });
    assert_eq!(fixture.apply("detach data"), still_mounted);
    assert_eq!(fixture.apply("detach data node-b"), still_mounted);
    assert_eq!(
        fixture.apply_ok("detach data node-a"),
        [Event::Detached { volume, node }]
    );
    assert_eq!(
        fixture.apply_ok("detach data node-a"),
        [Event::NothingAttached { volume }]
    );
    assert_eq!(fixture.volume_of("data").mount_count(), 2);
}

#[test]
fn deleted_volume_has_no_writers_and_is_remembered_by_its_claim() {
    let mut fixture = Fixture::new(Topology::Flat);
    fixture.apply_ok("create-claim data immediate");
    let claim = fixture.claim("data");
    fixture.apply_ok("attach data node-a");
    fixture.apply_ok("mount data node-a web-1");
    fixture.apply_ok("delete-claim data");
    fixture.apply_ok("force-detach data node-a");

    let volume = VolumeId::from_index(0);
    let deleted = ClaimPhase::Deleted {
        leftover_volume: Some(volume),
    };
    assert_eq!(fixture.world.claim(claim).unwrap().phase, deleted);
    assert_eq!(fixture.world.volume(volume).unwrap().unconfirmed, []);
}

#[test]
fn unknown_claim_precedes_unknown_node() {
    let mut fixture = Fixture::with_commands(Topology::Flat, &["create-claim data wffc"]);
    let claim = fixture.claim("data");
    // This node does not exist in a two-node cluster.
    let node = NodeId::from_index(2);
    let commands = [
        Command::Attach { claim, node },
        Command::Mount {
            claim,
            node,
            pod: name("web-2"),
        },
        Command::Unmount {
            claim,
            node,
            pod: name("web-2"),
        },
        Command::Detach {
            claim,
            node: Some(node),
        },
        Command::ForceDetach {
            claim,
            node: Some(node),
        },
    ];
    let assert_rejected = |world: &World, rule| {
        for command in &commands {
            let mut after = world.clone();
            let rejection = after.apply(command).unwrap_err();
            assert_eq!((rejection.rule(), &after), (rule, world), "{command:?}");
            assert_eq!(world.decide(command), Err(rejection));
        }
    };
    assert_rejected(&fixture.world, Rule::UnknownNode);
    fixture.apply_ok("delete-claim data");
    assert_rejected(&fixture.world, Rule::UnknownClaim);
}

#[test]
fn unknown_name_is_included_in_the_rejection() {
    let fixture = Fixture::new(Topology::Flat);
    let claim = name("data");
    assert_eq!(
        fixture.world.claim_named(&claim),
        Err(Rejection::UnknownClaim { claim: Some(claim) })
    );
    let node = name("node-z");
    assert_eq!(
        fixture.world.node_named(&node),
        Err(Rejection::UnknownNode { node: Some(node) })
    );
}
