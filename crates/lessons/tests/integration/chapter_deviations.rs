//! Tests the intentional differences between the `volumes` lesson and the chapter "CSI and volumes"
//! (see the README). They are listed in `docs/deviations.md`.

use tsunagu_lessons::volumes::{NODE_A, NODE_B, Settings};
use tsunagu_model::Model;
use tsunagu_model::volume::{AccessMode, ClaimPhase, Command, Event, VolumePhase};
use tsunagu_tests::volume_fixture::{Fixture, Topology, name};

#[test]
fn read_write_many_attaches_to_several_nodes() {
    let mut fixture = Fixture::with_commands(
        Topology::Flat,
        &[
            "create-claim data immediate ReadWriteMany",
            "attach data node-a",
        ],
    );
    fixture.apply_ok("mount data node-a web-1");
    fixture.apply_ok("attach data node-b");
    assert_eq!(
        fixture.nodes_of("data"),
        ["node-a", "node-b"],
        "the second attach keeps the first"
    );
    assert_eq!(fixture.pods_on("data", "node-a"), ["web-1"]);
    assert!(
        fixture.pods_on("data", "node-b").is_empty(),
        "a pod stays on its own node"
    );
    fixture.apply_ok("mount data node-b web-1");
    fixture.apply_ok("unmount data node-a web-1");
    assert_eq!(
        fixture.pods_on("data", "node-b"),
        ["web-1"],
        "each node has its own pods"
    );
    fixture.apply_ok("detach data node-a");
    assert_eq!(fixture.nodes_of("data"), ["node-b"]);
}

#[test]
fn read_only_many_is_supported() {
    let mut fixture = Fixture::with_commands(
        Topology::Flat,
        &[
            "create-claim data immediate ReadOnlyMany",
            "attach data node-a",
        ],
    );
    fixture.apply_ok("attach data node-b");
    fixture.apply_ok("mount data node-a web-1");
    fixture.apply_ok("mount data node-b web-1");
    assert_eq!(fixture.nodes_of("data"), ["node-a", "node-b"]);
}

#[test]
fn read_write_once_pod_is_supported() {
    let mut fixture = Fixture::with_commands(
        Topology::Flat,
        &[
            "create-claim data immediate ReadWriteOncePod",
            "attach data node-a",
        ],
    );
    fixture.apply_ok("mount data node-a web-1");
    assert_eq!(
        fixture.rejected_by("mount data node-a web-2"),
        "single-pod-only"
    );
    assert_eq!(
        fixture.rejected_by("attach data node-b"),
        "attached-elsewhere"
    );
    fixture.apply_ok("unmount data node-a web-1");
    fixture.apply_ok("mount data node-a web-2");
    assert_eq!(fixture.pods_on("data", "node-a"), ["web-2"]);
}

#[test]
fn page_offers_all_four_access_modes() {
    assert_eq!(
        AccessMode::ALL.map(AccessMode::as_str),
        [
            "ReadWriteOnce",
            "ReadOnlyMany",
            "ReadWriteMany",
            "ReadWriteOncePod"
        ]
    );
    for mode in AccessMode::ALL {
        let settings = Settings {
            mode,
            ..Settings::default()
        };
        let (mut world, claim) = settings.world();
        let attach = |node| Command::Attach { claim, node };
        assert!(world.apply(&attach(NODE_A)).is_ok());
        assert_eq!(
            world.decide(&attach(NODE_B)).is_ok(),
            mode.is_multi_attach_allowed(),
            "{}",
            mode.as_str()
        );
    }
}

#[test]
fn unknown_claim_is_reported_as_the_cause() {
    let commands = [
        "attach",
        "mount",
        "unmount",
        "unmount-all",
        "detach",
        "force-detach",
        "delete-claim",
    ];
    let mut fixture = Fixture::new(Topology::Flat);
    for command in commands {
        assert_eq!(
            fixture.rejected_by(&format!("{command} data node-a web-1")),
            "unknown-claim",
            "{command}"
        );
    }
    // Once a Pending PVC exists, the missing volume is reported instead.
    fixture.apply_ok("create-claim data wffc");
    assert_eq!(
        fixture.rejected_by("mount data node-a web-1"),
        "not-provisioned"
    );
    assert_eq!(fixture.rejected_by("detach data"), "not-provisioned");
}

#[test]
fn duplicate_claim_is_rejected() {
    let mut fixture = Fixture::with_commands(Topology::Flat, &["create-claim data immediate"]);
    assert_eq!(
        fixture.rejected_by("create-claim data immediate"),
        "claim-exists"
    );
    assert_eq!(fixture.volumes(), ["pv-1"]);
    fixture.apply_ok("delete-claim data");
    fixture.apply_ok("create-claim data immediate");
    assert_eq!(
        fixture.volumes(),
        ["pv-2"],
        "the name can be reused once the PVC is deleted"
    );
}

#[test]
fn pvc_protection_keeps_a_claim_in_use_terminating() {
    let mut fixture = Fixture::with_commands(
        Topology::Flat,
        &["create-claim data immediate", "attach data node-a"],
    );
    fixture.apply_ok("mount data node-a web-1");
    fixture.apply_ok("mount data node-a web-2");
    let claim = fixture.claim("data");
    assert_eq!(
        fixture.apply_ok("delete-claim data"),
        [Event::ClaimTerminating { claim, pods: 2 }]
    );
    assert_eq!(
        fixture.pods_on("data", "node-a"),
        ["web-1", "web-2"],
        "existing pods keep their mounts"
    );
    assert_eq!(
        fixture.rejected_by("mount data node-a web-3"),
        "claim-terminating",
        "new pods cannot mount it"
    );
    fixture.apply_ok("unmount data node-a web-1");
    assert!(matches!(
        fixture.world.claim(claim).unwrap().phase,
        ClaimPhase::Terminating { .. }
    ));
    let events = fixture.apply_ok("unmount data node-a web-2");
    assert!(
        events.contains(&Event::ClaimDeleted { claim }),
        "the PVC is deleted after the last unmount: {events:?}"
    );
    assert_eq!(fixture.rejected_by("attach data node-a"), "unknown-claim");
}

#[test]
fn released_volume_is_deleted_after_its_last_detach() {
    let mut fixture = Fixture::with_commands(
        Topology::Flat,
        &[
            "create-claim data immediate ReadWriteMany",
            "attach data node-a",
        ],
    );
    fixture.apply_ok("attach data node-b");
    let volume = fixture.world.volume_ids().next().unwrap();
    let claim = fixture.claim("data");
    let a = fixture.node("node-a");
    let b = fixture.node("node-b");
    fixture.apply_ok("delete-claim data");
    let phase = |fixture: &Fixture| fixture.world.volume(volume).unwrap().phase;
    assert_eq!(phase(&fixture), VolumePhase::Released { from: claim });
    let mut detach = |node| {
        let command = Command::Detach {
            claim,
            node: Some(node),
        };
        fixture.world.apply(&command).unwrap()
    };
    assert_eq!(
        detach(a),
        [Event::Detached { volume, node: a }],
        "still attached to node-b"
    );
    assert_eq!(
        detach(b),
        [
            Event::Detached { volume, node: b },
            Event::VolumeDeleted { volume }
        ]
    );
    assert_eq!(phase(&fixture), VolumePhase::Deleted);
    assert!(fixture.volumes().is_empty());
}

#[test]
fn force_detach_leaves_unconfirmed_writers() {
    let mut fixture = Fixture::with_commands(
        Topology::Flat,
        &["create-claim data immediate", "attach data node-a"],
    );
    fixture.apply_ok("mount data node-a web-1");
    fixture.apply_ok("force-detach data");
    let volume = fixture.volume_of("data");
    assert_eq!(volume.attachments.len(), 0);
    let unconfirmed = volume
        .unconfirmed
        .iter()
        .map(|writer| (writer.node, writer.pod.as_str()));
    assert_eq!(
        unconfirmed.collect::<Vec<_>>(),
        [(fixture.node("node-a"), "web-1")]
    );
    assert!(
        !fixture.volume_of("data").may_have_concurrent_writers(),
        "a single writer is safe"
    );

    fixture.apply_ok("attach data node-b");
    let events = fixture.apply_ok("mount data node-b web-1");
    let volume = fixture.world.volume_ids().next().unwrap();
    let expected = Event::ConcurrentWritersPossible {
        volume,
        pod: name("web-1"),
        conflicts: 1,
    };
    assert!(events.contains(&expected), "{events:?}");
    assert!(fixture.volume_of("data").may_have_concurrent_writers());

    fixture.apply_ok("unmount data node-a web-1");
    assert!(
        !fixture.volume_of("data").may_have_concurrent_writers(),
        "the node confirmed that the pod stopped"
    );
}

#[test]
fn volumes_sort_in_natural_order() {
    let mut fixture = Fixture::new(Topology::Flat);
    for number in 1..=11 {
        fixture.apply_ok(&format!("create-claim data-{number} immediate"));
    }
    let expected: Vec<String> = (1..=11).map(|number| format!("pv-{number}")).collect();
    assert_eq!(fixture.volumes(), expected);
    assert!(
        name("pv-2") < name("pv-10"),
        "names also compare in natural order"
    );
}

#[test]
fn repeated_commands_are_idempotent_and_emit_an_event() {
    let mut fixture = Fixture::with_commands(
        Topology::Flat,
        &["create-claim data immediate", "attach data node-a"],
    );
    fixture.apply_ok("mount data node-a web-1");
    let volume = fixture.world.volume_ids().next().unwrap();
    let claim = fixture.claim("data");
    let node = fixture.node("node-a");
    let pod = name("web-1");
    let before = fixture.world.clone();
    assert_eq!(
        fixture.apply_ok("attach data node-a"),
        [Event::AlreadyAttached { volume, node }]
    );
    assert_eq!(
        fixture.apply_ok("mount data node-a web-1"),
        [Event::AlreadyMounted { volume, node, pod }]
    );
    assert_eq!(
        fixture.apply_ok("unmount data node-b web-1"),
        [Event::NothingMounted { claim }]
    );
    assert_eq!(
        fixture.apply_ok("detach data node-b"),
        [Event::NothingAttached { volume }]
    );
    assert_eq!(
        fixture.apply_ok("force-detach data node-b"),
        [Event::NothingAttached { volume }]
    );
    assert_eq!(fixture.world, before);
    fixture.apply_ok("unmount-all data");
    assert_eq!(
        fixture.apply_ok("unmount-all data"),
        [Event::NothingMounted { claim }]
    );
    fixture.apply_ok("detach data");
    assert_eq!(
        fixture.apply_ok("detach data"),
        [Event::NothingAttached { volume }]
    );
}
