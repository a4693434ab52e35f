//! Triggers every rule in order of precedence, and checks the precedence of an unknown node. The
//! other pairs of rules are in `tests/stories/volume/rule-precedence.yaml`.

use tsunagu_model::Model;
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{Command, Rejection, Rule};
use tsunagu_tests::volume_fixture::{Fixture, Topology, name};

/// Returns a cluster and a command that `rule` rejects in it. There is no wildcard arm, so adding a
/// rule without a scenario is a compile error.
fn scenario(rule: Rule) -> (Fixture, Command) {
    let prepare = |setup: &[&str], line: &str| {
        let fixture = Fixture::with_commands(Topology::Zonal, setup);
        let command = fixture.command(line).unwrap();
        (fixture, command)
    };
    match rule {
        Rule::UnknownStorageClass => prepare(&[], "create-claim data gold"),
        Rule::InvalidSize => prepare(&[], "create-claim data immediate ReadWriteOnce 0"),
        Rule::ClaimExists => prepare(PENDING, "create-claim data immediate"),
        Rule::UnknownClaim => {
            let (mut fixture, command) = prepare(PENDING, "attach data node-a");
            fixture.apply_ok("delete-claim data");
            (fixture, command)
        }
        Rule::UnknownNode => {
            let fixture = Fixture::with_commands(Topology::Zonal, PENDING);
            let command = Command::Attach {
                claim: fixture.claim("data"),
                node: unknown_node(),
            };
            (fixture, command)
        }
        Rule::UnknownVolume => prepare(
            &["create-claim data immediate", "delete-claim data"],
            "clear-claim-ref pv-1",
        ),
        Rule::ClaimTerminating => prepare(TERMINATING_WFFC, "mount data node-a web-2"),
        Rule::NotProvisioned => prepare(PENDING, "mount data node-a web-1"),
        Rule::ZoneMismatch => prepare(
            &["create-claim data immediate ReadWriteOnce 20 zone-a"],
            "attach data node-b",
        ),
        Rule::AttachedElsewhere => prepare(
            &["create-claim data immediate", "attach data node-a"],
            "attach data node-b",
        ),
        Rule::NotAttachedToNode => prepare(MOUNTED_WFFC, "mount data node-b web-1"),
        Rule::ReadWriteOncePodConflict => prepare(
            &[
                "create-claim data wffc ReadWriteOncePod",
                "attach data node-a",
                "mount data node-a web-1",
            ],
            "mount data node-a web-2",
        ),
        Rule::StillMounted => prepare(MOUNTED_WFFC, "detach data"),
        Rule::NotReleased => prepare(MOUNTED_WFFC, "clear-claim-ref pv-1"),
    }
}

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

#[test]
fn every_rule_is_triggered_in_order_of_precedence() {
    let precedence = [
        Rule::UnknownStorageClass,
        Rule::InvalidSize,
        Rule::ClaimExists,
        Rule::UnknownClaim,
        Rule::UnknownNode,
        Rule::UnknownVolume,
        Rule::ClaimTerminating,
        Rule::NotProvisioned,
        Rule::ZoneMismatch,
        Rule::AttachedElsewhere,
        Rule::NotAttachedToNode,
        Rule::ReadWriteOncePodConflict,
        Rule::StillMounted,
        Rule::NotReleased,
    ];
    for rule in precedence {
        let (mut fixture, command) = scenario(rule);
        assert_rejected(&mut fixture, &command, rule);
    }
    assert_eq!(
        precedence,
        Rule::ALL,
        "Rule::ALL lists every rule in order of precedence"
    );
    assert!(Rule::ALL.is_sorted(), "rules are ordered by precedence");
}

#[test]
fn every_rule_has_a_unique_slug_and_a_source() {
    let mut slugs: Vec<&str> = Rule::ALL.iter().map(|rule| rule.as_str()).collect();
    slugs.sort_unstable();
    slugs.dedup();
    assert_eq!(slugs.len(), Rule::ALL.len());
    for rule in Rule::ALL {
        let is_slug_char = |byte: u8| byte.is_ascii_lowercase() || byte == b'-';
        assert!(rule.as_str().bytes().all(is_slug_char), "{rule:?}");
        let source = rule.source();
        assert!(
            !source.document.is_empty() && !source.location.is_empty(),
            "{rule:?}"
        );
    }
}

const MOUNTED: &[&str] = &[
    "create-claim data immediate",
    "attach data node-a",
    "mount data node-a web-1",
];
const MOUNTED_WFFC: &[&str] = &[
    "create-claim data wffc",
    "attach data node-a",
    "mount data node-a web-1",
];
const TERMINATING: &[&str] = &[
    "create-claim data immediate",
    "attach data node-a",
    "mount data node-a web-1",
    "delete-claim data",
];
const TERMINATING_WFFC: &[&str] = &[
    "create-claim data wffc",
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
