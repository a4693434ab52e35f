//! Edge cases of the volume model that the workspace-wide suites do not cover individually.
//!
//! A pod is *unconfirmed* if its volume was force-detached before its node confirmed that the pod
//! had stopped, so it may still be writing.

use tsunagu_model::Model;
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::volume::{
    AccessMode, ClaimId, ClaimPhase, ClaimSpec, Command, Event, Node, ReclaimPolicy, Rejection,
    Rule, StorageClass, VolumeBindingMode, VolumeId, VolumePhase, World,
};

fn name(text: &str) -> Name {
    Name::new(text).unwrap()
}

fn zone(text: &str) -> Option<Zone> {
    Some(Zone::new(text).unwrap())
}

/// Returns a cluster with the StorageClasses `retain` (Immediate, Retain), `wffc-retain`
/// (WaitForFirstConsumer, Retain) and `delete` (Immediate, Delete). It has one node in each of two
/// zones, and `node-no-zone` without a zone.
fn world() -> World {
    let class = |text, binding_mode, reclaim_policy| StorageClass {
        name: name(text),
        binding_mode,
        reclaim_policy,
    };
    let node = |text, zone| Node {
        name: name(text),
        zone,
    };
    World::new(
        [
            class(
                "retain",
                VolumeBindingMode::Immediate,
                ReclaimPolicy::Retain,
            ),
            class(
                "wffc-retain",
                VolumeBindingMode::WaitForFirstConsumer,
                ReclaimPolicy::Retain,
            ),
            class(
                "delete",
                VolumeBindingMode::Immediate,
                ReclaimPolicy::Delete,
            ),
        ],
        [
            node("node-a", zone("zone-a")),
            node("node-b", zone("zone-b")),
            node("node-no-zone", None),
        ],
    )
    .unwrap()
}

fn spec(claim: &str, class: &str, size_gib: u32, zone: Option<Zone>) -> ClaimSpec {
    ClaimSpec {
        zone,
        ..ClaimSpec::new(
            name(claim),
            name(class),
            size_gib,
            AccessMode::ReadWriteOnce,
        )
    }
}

fn create_claim(world: &mut World, spec: ClaimSpec) -> (ClaimId, Vec<Event>) {
    let events = world.apply(&Command::CreateClaim(spec)).unwrap();
    (world.claim_ids().last().unwrap(), events)
}

fn nodes(world: &World) -> [NodeId; 3] {
    let nodes: Vec<NodeId> = world.node_ids().collect();
    nodes.try_into().unwrap()
}

/// Returns a cluster with an Available PV of each size and zone, created in this order.
fn with_available_volumes(class: &str, specs: &[(u32, Option<Zone>)]) -> (World, Vec<VolumeId>) {
    let mut world = world();
    let mut claims = Vec::new();
    for (index, (size, zone)) in specs.iter().enumerate() {
        let spec = spec(&format!("old-{index}"), class, *size, zone.clone());
        let (claim, _) = create_claim(&mut world, spec);
        claims.push(claim);
    }
    let volumes = world.volume_ids().collect::<Vec<_>>();
    for (claim, volume) in claims.into_iter().zip(&volumes) {
        world.apply(&Command::DeleteClaim { claim }).unwrap();
        let events = world
            .apply(&Command::ClearClaimRef { volume: *volume })
            .unwrap();
        assert_eq!(events, [Event::MadeAvailable { volume: *volume }]);
    }
    (world, volumes)
}

/// Creates a PVC and returns the existing PV that it binds to, or `None` if one is provisioned.
fn bind_new_claim(world: &mut World, spec: ClaimSpec) -> Option<VolumeId> {
    match create_claim(world, spec).1[..] {
        [Event::ClaimCreated { .. }, Event::Bound { volume, .. }] => Some(volume),
        [Event::ClaimCreated { .. }, Event::Provisioned { .. }] => None,
        ref other => panic!("{other:?}"),
    }
}

#[test]
fn claim_binds_the_smallest_matching_volume() {
    let specs = [(50, None), (30, None), (10, None), (30, None)];
    let (mut world, volumes) = with_available_volumes("retain", &specs);
    assert_eq!(
        bind_new_claim(&mut world, spec("a", "retain", 20, None)),
        Some(volumes[1]),
        "the older of the two 30 GiB volumes"
    );
    assert_eq!(
        bind_new_claim(&mut world, spec("b", "retain", 20, None)),
        Some(volumes[3]),
        "the other 30 GiB volume"
    );
    assert_eq!(
        bind_new_claim(&mut world, spec("c", "retain", 20, None)),
        Some(volumes[0]),
        "the 50 GiB volume"
    );
    assert_eq!(
        bind_new_claim(&mut world, spec("d", "retain", 20, None)),
        None,
        "10 GiB is too small"
    );
    assert_eq!(
        bind_new_claim(&mut world, spec("e", "retain", 10, None)),
        Some(volumes[2]),
        "a volume may fit exactly"
    );
    assert_eq!(world.violated_invariant(), None);
}

/// The PV controller binds an Immediate PVC before a node is known, so it ignores the zones of
/// available PVs.
#[test]
fn immediate_claim_binds_the_smallest_volume_in_any_zone() {
    let specs = [(40, zone("zone-a")), (20, zone("zone-b")), (35, None)];
    let (world, volumes) = with_available_volumes("retain", &specs);
    let bound_volume =
        |size, zone| bind_new_claim(&mut world.clone(), spec("new", "retain", size, zone));
    assert_eq!(bound_volume(10, None), Some(volumes[1]));
    assert_eq!(
        bound_volume(10, zone("zone-a")),
        Some(volumes[1]),
        "the PVC's zone applies only to provisioning"
    );
    assert_eq!(bound_volume(21, zone("zone-b")), Some(volumes[2]));
    assert_eq!(bound_volume(36, zone("zone-c")), Some(volumes[0]));
    assert_eq!(bound_volume(41, None), None);
}

#[test]
fn delayed_claim_binds_the_smallest_volume_accessible_from_its_node() {
    let mut world = world();
    let [a, b, zoneless] = nodes(&world);
    let mut release_volume = |size, node| {
        let (claim, _) = create_claim(&mut world, spec("old", "wffc-retain", size, None));
        for command in [
            Command::Attach { claim, node },
            Command::Detach { claim, node: None },
            Command::DeleteClaim { claim },
        ] {
            world.apply(&command).unwrap();
        }
        world.volume_ids().last().unwrap()
    };
    let volumes = [
        release_volume(40, a),
        release_volume(20, b),
        release_volume(30, a),
        release_volume(35, zoneless),
    ];
    for volume in volumes {
        world.apply(&Command::ClearClaimRef { volume }).unwrap();
    }

    let bound_volume = |size, node| {
        let mut world = world.clone();
        let (claim, _) = create_claim(&mut world, spec("new", "wffc-retain", size, None));
        match world.apply(&Command::Attach { claim, node }).unwrap()[..] {
            [Event::Bound { volume, .. }, Event::Attached { .. }] => Some(volume),
            [Event::Provisioned { .. }, Event::Attached { .. }] => None,
            ref other => panic!("{other:?}"),
        }
    };
    assert_eq!(
        bound_volume(10, a),
        Some(volumes[2]),
        "zone-b is not accessible"
    );
    assert_eq!(bound_volume(10, b), Some(volumes[1]));
    assert_eq!(
        bound_volume(32, a),
        Some(volumes[3]),
        "a volume without a zone is accessible from every node"
    );
    assert_eq!(bound_volume(36, b), None);
    assert_eq!(
        bound_volume(10, zoneless),
        Some(volumes[1]),
        "a node without a zone can access every volume"
    );
    assert_eq!(bound_volume(36, zoneless), Some(volumes[0]));
    assert_eq!(bound_volume(41, a), None);
}

/// The PVC is gone, the PV was retained, and the node later confirms that the pod stopped.
#[test]
fn unconfirmed_pod_can_be_confirmed_after_its_claim_is_deleted() {
    let mut world = world();
    let [a, ..] = nodes(&world);
    let (claim, _) = create_claim(&mut world, spec("data", "retain", 20, None));
    let pod = name("web-1");
    for command in [
        Command::Attach { claim, node: a },
        Command::Mount {
            claim,
            node: a,
            pod: pod.clone(),
        },
        Command::ForceDetach { claim, node: None },
        Command::DeleteClaim { claim },
    ] {
        world.apply(&command).unwrap();
    }

    let volume = world.volume_ids().last().unwrap();
    let events = world
        .apply(&Command::Unmount {
            claim,
            node: a,
            pod: pod.clone(),
        })
        .unwrap();
    assert_eq!(
        events,
        [
            Event::PodConfirmed {
                volume,
                node: a,
                pod: pod.clone()
            },
            Event::Unmounted {
                volume,
                node: a,
                pod: pod.clone()
            }
        ]
    );
    assert!(world.volume(volume).unwrap().unconfirmed.is_empty());
    assert_eq!(world.violated_invariant(), None);
}

#[test]
fn volume_with_another_class_or_mode_does_not_bind() {
    let (world, _) = with_available_volumes("retain", &[(20, None)]);
    assert_eq!(
        bind_new_claim(&mut world.clone(), spec("new", "delete", 10, None)),
        None
    );
    let rwx = ClaimSpec {
        mode: AccessMode::ReadWriteMany,
        ..spec("new", "retain", 10, None)
    };
    assert_eq!(bind_new_claim(&mut world.clone(), rwx), None);
    assert!(bind_new_claim(&mut world.clone(), spec("new", "retain", 10, None)).is_some());
}

/// A PV that was made available while still attached binds to the next PVC, which is then
/// constrained by that attachment.
#[test]
fn available_volume_that_is_still_attached_cannot_attach_elsewhere() {
    let mut world = world();
    let [a, _, zoneless] = nodes(&world);
    let attach = |claim, node| Command::Attach { claim, node };
    let (old, _) = create_claim(&mut world, spec("old", "wffc-retain", 20, None));
    world.apply(&attach(old, zoneless)).unwrap();
    let volume = world.volume_ids().next().unwrap();
    world.apply(&Command::DeleteClaim { claim: old }).unwrap();
    world.apply(&Command::ClearClaimRef { volume }).unwrap();

    let (new, _) = create_claim(&mut world, spec("new", "wffc-retain", 20, None));
    let rejection = Rejection::AttachedElsewhere {
        volume,
        attached_node: zoneless,
        node: a,
    };
    assert_eq!(world.apply(&attach(new, a)), Err(rejection));
    assert_eq!(
        world.claim(new).unwrap().phase,
        ClaimPhase::Pending,
        "a rejected command binds nothing"
    );

    let events = world.apply(&attach(new, zoneless)).unwrap();
    assert_eq!(
        events,
        [
            Event::Bound { volume, claim: new },
            Event::AlreadyAttached {
                volume,
                node: zoneless
            }
        ]
    );
    assert_eq!(world.violated_invariant(), None);
}

#[test]
fn next_pod_name_is_unused_on_every_node() {
    let mut world = world();
    let [a, b, _] = nodes(&world);
    let (claim, _) = create_claim(&mut world, spec("data", "retain", 20, None));
    let pod = |world: &World, node| match world.next_mount(claim, node) {
        Command::Mount { pod, .. } => pod.to_string(),
        other => panic!("{other:?}"),
    };
    assert_eq!(pod(&world, a), "web-1", "before it is attached");
    world.apply(&Command::Attach { claim, node: a }).unwrap();
    world.apply(&world.next_mount(claim, a)).unwrap();
    world.apply(&world.next_mount(claim, a)).unwrap();
    assert_eq!(
        (pod(&world, a), pod(&world, b)),
        ("web-3".into(), "web-3".into())
    );
    world
        .apply(&Command::ForceDetach { claim, node: None })
        .unwrap();
    assert_eq!(
        (pod(&world, a), pod(&world, b)),
        ("web-3".into(), "web-3".into()),
        "unconfirmed pods may still be running"
    );
    world.apply(&Command::Attach { claim, node: a }).unwrap();
    world.apply(&world.next_mount(claim, a)).unwrap();
    assert_eq!(pod(&world, a), "web-4");
    world
        .apply(&Command::Unmount {
            claim,
            node: a,
            pod: name("web-1"),
        })
        .unwrap();
    assert_eq!(pod(&world, a), "web-1");
}

#[test]
fn detach_from_one_node_ignores_other_nodes() {
    let mut world = world();
    let [a, b, _] = nodes(&world);
    let rwx = ClaimSpec {
        mode: AccessMode::ReadWriteMany,
        ..spec("data", "retain", 20, None)
    };
    let (claim, _) = create_claim(&mut world, rwx);
    let volume = world.volume_ids().next().unwrap();
    for node in [b, a] {
        world.apply(&Command::Attach { claim, node }).unwrap();
    }
    for pod in ["web-1", "web-2"] {
        world
            .apply(&Command::Mount {
                claim,
                node: b,
                pod: name(pod),
            })
            .unwrap();
    }

    let detach = |node| Command::Detach { claim, node };
    let attached: Vec<NodeId> = world
        .volume(volume)
        .unwrap()
        .attachments
        .iter()
        .map(|attachment| attachment.node)
        .collect();
    assert_eq!(attached, [a, b], "attachments are sorted by node");
    assert_eq!(
        world.decide(&detach(None)),
        Err(Rejection::StillMounted { volume, pods: 2 })
    );
    assert_eq!(
        world.decide(&detach(Some(b))),
        Err(Rejection::StillMounted { volume, pods: 2 })
    );
    assert_eq!(
        world.apply(&detach(Some(a))),
        Ok(vec![Event::Detached { volume, node: a }])
    );
    assert_eq!(
        world.apply(&detach(Some(a))),
        Ok(vec![Event::NothingAttached { volume }])
    );
    assert_eq!(world.volume(volume).unwrap().mount_count(), 2);
}

#[test]
fn claim_stays_terminating_until_all_nodes_are_force_detached() {
    let mut world = world();
    let [a, b, _] = nodes(&world);
    let rwx = ClaimSpec {
        mode: AccessMode::ReadWriteMany,
        ..spec("data", "delete", 20, None)
    };
    let (claim, _) = create_claim(&mut world, rwx);
    let volume = world.volume_ids().next().unwrap();
    for node in [a, b] {
        world.apply(&Command::Attach { claim, node }).unwrap();
        world
            .apply(&Command::Mount {
                claim,
                node,
                pod: name("web-1"),
            })
            .unwrap();
    }

    world.apply(&Command::DeleteClaim { claim }).unwrap();
    let force_detach = |node| Command::ForceDetach {
        claim,
        node: Some(node),
    };
    world.apply(&force_detach(a)).unwrap();
    assert_eq!(
        world.claim(claim).unwrap().phase,
        ClaimPhase::Terminating { volume }
    );

    let unconfirmed = Event::PodUnconfirmed {
        volume,
        node: b,
        pod: name("web-1"),
    };
    let expected = [
        unconfirmed,
        Event::ForceDetached { volume, node: b },
        Event::ClaimDeleted { claim },
        Event::Released { volume },
        Event::VolumeDeleted { volume },
    ];
    assert_eq!(
        world.apply(&force_detach(b)),
        Ok(expected.to_vec()),
        "no pod is known to use the volume"
    );
    assert_eq!(
        world.claim(claim).unwrap().phase,
        ClaimPhase::Deleted {
            leftover_volume: Some(volume)
        }
    );
    assert_eq!(
        world.volume(volume).unwrap().unconfirmed,
        [],
        "a deleted volume has no writers"
    );
    assert_eq!(world.violated_invariant(), None);
}

#[test]
fn retained_volume_keeps_unconfirmed_pods_after_force_detach() {
    let mut world = world();
    let [a, _, _] = nodes(&world);
    let (claim, _) = create_claim(&mut world, spec("data", "retain", 20, None));
    let volume = world.volume_ids().next().unwrap();
    world.apply(&Command::Attach { claim, node: a }).unwrap();
    world
        .apply(&Command::Mount {
            claim,
            node: a,
            pod: name("web-1"),
        })
        .unwrap();
    world.apply(&Command::DeleteClaim { claim }).unwrap();
    world
        .apply(&Command::ForceDetach { claim, node: None })
        .unwrap();

    let pv = world.volume(volume).unwrap();
    assert_eq!(pv.phase, VolumePhase::Released { from: claim });
    assert_eq!(pv.unconfirmed.len(), 1);
    assert_eq!(
        world
            .decide(&Command::UnmountAll { claim })
            .unwrap_err()
            .rule(),
        Rule::UnknownClaim
    );
}

#[test]
fn unmount_confirms_an_unconfirmed_pod() {
    let mut world = world();
    let [a, b, _] = nodes(&world);
    let (claim, _) = create_claim(&mut world, spec("data", "retain", 20, None));
    let volume = world.volume_ids().next().unwrap();
    let pod = name("web-1");
    world.apply(&Command::Attach { claim, node: a }).unwrap();
    world
        .apply(&Command::Mount {
            claim,
            node: a,
            pod: pod.clone(),
        })
        .unwrap();
    world
        .apply(&Command::ForceDetach { claim, node: None })
        .unwrap();

    let unmount = |node| Command::Unmount {
        claim,
        node,
        pod: pod.clone(),
    };
    assert_eq!(
        world.apply(&unmount(b)),
        Ok(vec![Event::NothingMounted { claim }]),
        "the pod is on another node"
    );
    assert_eq!(
        world.apply(&Command::UnmountAll { claim }),
        Ok(vec![Event::NothingMounted { claim }])
    );
    assert_eq!(
        world.volume(volume).unwrap().unconfirmed.len(),
        1,
        "UnmountAll does not reach an unreachable node"
    );

    let expected = [
        Event::PodConfirmed {
            volume,
            node: a,
            pod: pod.clone(),
        },
        Event::Unmounted {
            volume,
            node: a,
            pod: pod.clone(),
        },
    ];
    assert_eq!(world.apply(&unmount(a)), Ok(expected.to_vec()));
    assert_eq!(world.volume(volume).unwrap().unconfirmed, []);
    assert_eq!(
        world.apply(&unmount(a)),
        Ok(vec![Event::NothingMounted { claim }])
    );
}

#[test]
fn remounted_unconfirmed_pod_does_not_conflict_with_itself() {
    let mut world = world();
    let [a, _, _] = nodes(&world);
    let rwop = ClaimSpec {
        mode: AccessMode::ReadWriteOncePod,
        ..spec("data", "retain", 20, None)
    };
    let (claim, _) = create_claim(&mut world, rwop);
    let volume = world.volume_ids().next().unwrap();
    let mount = |pod| Command::Mount {
        claim,
        node: a,
        pod: name(pod),
    };
    let attach = Command::Attach { claim, node: a };
    world.apply(&attach).unwrap();
    world.apply(&mount("web-1")).unwrap();
    world
        .apply(&Command::ForceDetach { claim, node: None })
        .unwrap();
    world.apply(&attach).unwrap();

    let mut other = world.clone();
    let conflict = Event::ConcurrentWritersPossible {
        volume,
        pod: name("web-2"),
        conflicts: 1,
    };
    assert!(
        other.apply(&mount("web-2")).unwrap().contains(&conflict),
        "under ReadWriteOncePod, pods on the same node conflict"
    );

    let events = world.apply(&mount("web-1")).unwrap();
    assert_eq!(
        events[0],
        Event::PodConfirmed {
            volume,
            node: a,
            pod: name("web-1")
        }
    );
    assert!(
        !events
            .iter()
            .any(|event| matches!(event, Event::ConcurrentWritersPossible { .. })),
        "{events:?}"
    );
    assert!(!world.volume(volume).unwrap().may_have_concurrent_writers());
}
