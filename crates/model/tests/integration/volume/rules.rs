//! Checks the precedence of an unknown node. The other pairs of rules are in
//! `tests/stories/volume/rule-precedence.yaml`.

use tsunagu_model::Model;
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{Command, Rejection, Rule};
use tsunagu_tests::volume_fixture::{Fixture, Topology, name};

/// Returns a node ID that does not exist in a two-node cluster.
fn unknown_node() -> NodeId {
    NodeId::from_index(2)
}

/// Asserts that `rule` rejects the command, that `decide` and `apply` agree, and that the state is
/// unchanged.
#[track_caller]
fn assert_rejected(fixture: &mut Fixture, command: &Command, rule: Rule) {
    let before = fixture.world.clone();
    let decided: Result<_, Rejection> = fixture.world.decide(command);
    assert_eq!(
        decided.as_ref().map_err(Rejection::rule),
        Err(rule),
        "{command:?}"
    );
    assert_eq!(
        fixture.world, before,
        "decide changed the state: {command:?}"
    );
    assert_eq!(
        fixture.world.apply(command),
        decided,
        "apply agrees with decide"
    );
    assert_eq!(
        fixture.world, before,
        "a rejected command changed the state: {command:?}"
    );
    assert_eq!(fixture.world.violated_invariant(), None);
}

const MOUNTED: &[&str] = &[
    "create-claim data immediate",
    "attach data node-a",
    "mount data node-a web-1",
];
const TERMINATING: &[&str] = &[
    "create-claim data immediate",
    "attach data node-a",
    "mount data node-a web-1",
    "delete-claim data",
];
const PENDING: &[&str] = &["create-claim data wffc"];

/// Returns the commands that take both a PVC and a node.
fn commands_on_node(fixture: &Fixture, node: NodeId) -> [Command; 5] {
    let claim = fixture.claim("data");
    [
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
    ]
}

#[test]
fn unknown_claim_precedes_unknown_node() {
    let mut fixture = Fixture::with_commands(Topology::Flat, PENDING);
    let commands = commands_on_node(&fixture, unknown_node());
    for command in &commands {
        assert_rejected(&mut fixture, command, Rule::UnknownNode);
    }
    fixture.apply_ok("delete-claim data");
    for command in &commands {
        assert_rejected(&mut fixture, command, Rule::UnknownClaim);
    }
}

#[test]
fn unknown_node_precedes_all_later_rules() {
    use Rule::{AttachedElsewhere, ClaimTerminating, NotAttachedToNode, NotProvisioned};
    // The rules that reject attach, mount and detach if the node exists.
    let later = [
        (PENDING, [None, Some(NotProvisioned), Some(NotProvisioned)]),
        (
            MOUNTED,
            [Some(AttachedElsewhere), Some(NotAttachedToNode), None],
        ),
        (
            TERMINATING,
            [Some(ClaimTerminating), Some(ClaimTerminating), None],
        ),
    ];
    for (setup, rules) in later {
        let mut fixture = Fixture::with_commands(Topology::Flat, setup);
        for command in &commands_on_node(&fixture, unknown_node()) {
            assert_rejected(&mut fixture, command, Rule::UnknownNode);
        }
        let [attach, mount, _, detach, _] = commands_on_node(&fixture, fixture.node("node-b"));
        for (command, rule) in [attach, mount, detach].iter().zip(rules) {
            let actual = fixture
                .world
                .decide(command)
                .err()
                .map(|rejection| rejection.rule());
            assert_eq!(actual, rule, "{command:?}");
        }
    }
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
