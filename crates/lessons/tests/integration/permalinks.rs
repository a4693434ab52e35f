//! Tests that permalinks round-trip, and that no input makes a decoder panic.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::string::string_regex;
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::cold_start::Race;
use tsunagu_lessons::late_binding::steps::{Deviation, GuideRun, GuideStep};
use tsunagu_lessons::late_binding::warm_pool::WarmPool;
use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_lessons::rule_book::static_provisioning::Request;
use tsunagu_lessons::volumes::script::{Expectation, Script, Title};
use tsunagu_lessons::volumes::{NODE_A, NODE_B, SLUG, Settings, UserAction};
use tsunagu_lessons::{blackout, node_death, quorum, reclaim, rollout, rule_book};
use tsunagu_model::names::{Name, NodeId, Zone};
use tsunagu_model::quorum::{DomainId, Domains, Numbered};
use tsunagu_model::volume::{
    AccessMode, ClaimId, ClaimSpec, Command, InitialState, Node, ReclaimPolicy, StorageClass,
    VolumeBindingMode, World,
};
use tsunagu_model::{Model, Timeline};

fn settings() -> impl Strategy<Value = Settings> {
    let choices = (
        select(&AccessMode::ALL[..]),
        select(&VolumeBindingMode::ALL[..]),
        any::<bool>(),
        select(&ReclaimPolicy::ALL[..]),
    );
    choices.prop_map(|(mode, binding, zones, reclaim)| Settings {
        mode,
        binding,
        zones,
        reclaim,
    })
}

fn actions() -> impl Strategy<Value = Vec<UserAction>> {
    vec(select(&UserAction::ALL[..]), 0..60)
}

/// Replaces `count` bytes of a link's payload at `index` and returns the new body. This simulates
/// a hand-crafted link, which has a valid checksum.
fn tamper(link: &str, index: Index, count: usize, replacement: Vec<u8>) -> String {
    let body = link.split('.').nth(2).expect("a body");
    let mut bytes = URL_SAFE_NO_PAD.decode(body).expect("base64");
    let start = index.index(bytes.len());
    let end = (start + count).min(bytes.len());
    bytes.splice(start..end, replacement);
    URL_SAFE_NO_PAD.encode(bytes)
}

/// A few bytes, mostly small enough to be valid enum tags and IDs.
fn bytes() -> impl Strategy<Value = Vec<u8>> {
    vec(prop_oneof![3 => 0_u8..10, 1 => any::<u8>()], 0..4)
}

fn is_url_safe(link: &str) -> bool {
    link.chars()
        .all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
}

/// Decodes a link to the `volumes` demo.
fn parse_demo(link: &str) -> Result<(Settings, Vec<UserAction>), LinkError> {
    let (lesson, body) = permalink::decode(link)?;
    assert_eq!(lesson, SLUG);
    Settings::parse_permalink(body)
}

proptest! {
    // Do not write regression files: turn the printed minimal case into a test instead.
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn settings_and_actions_round_trip(settings in settings(), actions in actions()) {
        let link = settings.permalink(actions.iter().copied());
        prop_assert_eq!(parse_demo(&link), Ok((settings, actions)));
        prop_assert!(is_url_safe(&link), "{link}");
    }

    #[test]
    fn a_timeline_round_trips(settings in settings(), actions in actions()) {
        let timeline = UserAction::replay(settings, actions.iter().copied());
        let steps = timeline.past().iter();
        let recorded = steps.filter_map(|step| UserAction::from_command(&step.command));
        let link = settings.permalink(recorded);
        let (decoded, decoded_actions) = parse_demo(&link).expect("a valid link");
        prop_assert_eq!(&decoded_actions, &actions, "each step maps back to its action");
        prop_assert_eq!(UserAction::replay(decoded, decoded_actions), timeline);
    }

    #[test]
    fn a_truncated_link_is_rejected(
        settings in settings(),
        actions in actions(),
        cut in any::<Index>(),
    ) {
        let link = settings.permalink(actions);
        prop_assert!(parse_demo(&link[..cut.index(link.len())]).is_err());
    }

    #[test]
    fn a_changed_character_is_detected(
        settings in settings(),
        actions in actions(),
        index in any::<Index>(),
        character in "[0-9A-Za-z.]",
    ) {
        let link = settings.permalink(actions);
        let index = index.index(link.len());
        prop_assume!(!link[index..=index].eq_ignore_ascii_case(&character));
        let other = format!("{}{character}{}", &link[..index], &link[index + 1..]);
        prop_assert!(permalink::decode(&other).is_err(), "{other} was accepted instead of {link}");
    }

    #[test]
    fn arbitrary_input_does_not_panic(text in any::<String>(), payload in vec(0_u8..12, 0..24)) {
        let _ = permalink::decode(&text);
        for body in [&text, &URL_SAFE_NO_PAD.encode(payload)] {
            let _ = Settings::parse_permalink(body);
            let _ = Script::parse_permalink(body);
            let _ = blackout::state::LessonState::parse_permalink(body);
            let _ = Race::parse_permalink(body);
            let _ = WarmPool::parse_permalink(body);
            let _ = GuideRun::parse_permalink(body);
            let _ = node_death::LessonState::parse_permalink(body);
            let _ = quorum::Plan::parse_permalink(body);
            let _ = reclaim::parse_permalink(body);
            let _ = rollout::LessonState::parse_permalink(body);
            if let Ok(actions) = rule_book::parse_permalink(body) {
                let _ = Request::from_actions(&actions).evaluate();
            }
        }
    }

    #[test]
    fn a_tampered_demo_is_rejected_or_replays(
        settings in settings(),
        actions in actions(),
        index in any::<Index>(),
        count in 0_usize..4,
        replacement in bytes(),
    ) {
        let body = tamper(&settings.permalink(actions), index, count, replacement);
        let link = permalink::encode(SLUG, &body);
        match parse_demo(&link) {
            Ok((settings, actions)) => {
                let encoded = settings.permalink(actions.iter().copied());
                prop_assert_eq!(encoded, link, "each state has one link");
                let timeline = UserAction::replay(settings, actions);
                prop_assert_eq!(timeline.now().violated_invariant(), None);
            }
            Err(error) => prop_assert_eq!(error, LinkError::InvalidState, "{}", link),
        }
    }
}

#[test]
fn an_action_on_an_unknown_node_is_rejected() {
    let link = Settings::default().permalink([UserAction::Attach(NodeId::from_index(2))]);
    assert_eq!(parse_demo(&link), Err(LinkError::InvalidState));
}

#[test]
fn an_overlong_link_is_rejected_before_decoding() {
    let actions = vec![UserAction::Attach(NODE_A); permalink::MAX_LEN];
    assert_eq!(
        parse_demo(&Settings::default().permalink(actions)),
        Err(LinkError::TooLong)
    );
}

/// Generates strings that match `regex`. A plain `&str` strategy would compile it for every value.
fn matching(regex: &str) -> impl Strategy<Value = String> + use<> {
    string_regex(regex).expect("a valid regular expression")
}

/// Generates arbitrary text without control characters.
fn text() -> impl Strategy<Value = String> {
    matching(r"\PC*")
}

fn name() -> impl Strategy<Value = Name> {
    matching(r"[a-z0-9]((\.|-{0,2})[a-z0-9]){0,5}")
        .prop_map(|text| Name::new(&text).expect("a valid name"))
}

fn zone() -> impl Strategy<Value = Option<Zone>> {
    let zone = matching("[A-Za-z0-9]([A-Za-z0-9_.-]{0,9}[A-Za-z0-9])?");
    proptest::option::of(zone.prop_map(|text| Zone::new(&text).expect("a valid zone")))
}

prop_compose! {
    fn claim_spec()(
        name in name(),
        class in name(),
        size_gib in any::<u32>(),
        mode in select(&AccessMode::ALL[..]),
        zone in zone(),
    ) -> ClaimSpec {
        ClaimSpec { name, class, size_gib, mode, zone }
    }
}

prop_compose! {
    fn storage_class()(
        name in name(),
        binding_mode in select(&VolumeBindingMode::ALL[..]),
        reclaim_policy in select(&ReclaimPolicy::ALL[..]),
    ) -> StorageClass {
        StorageClass { name, binding_mode, reclaim_policy }
    }
}

/// Generates commands that refer to three PVCs and `nodes` nodes.
fn commands(nodes: usize) -> impl Strategy<Value = Vec<Command>> {
    let nodes: Vec<Node> = (0..nodes)
        .map(|index| node(&format!("n{index}"), None))
        .collect();
    let mut world = World::new([class("disk")], nodes).expect("unique names");
    for index in 0..3 {
        let name = Name::new(&format!("data-{index}")).expect("a valid name");
        let spec = ClaimSpec::new(name, class("disk").name, 1, AccessMode::ReadWriteOnce);
        world
            .apply(&Command::CreateClaim(spec))
            .expect("the PVC is created");
    }
    let claim = select(world.claim_ids().collect::<Vec<_>>());
    let volume = select(world.volume_ids().collect::<Vec<_>>());
    let node = select(world.node_ids().collect::<Vec<_>>());
    let optional_node = proptest::option::of(node.clone());
    let command = prop_oneof![
        claim_spec().prop_map(Command::CreateClaim),
        (claim.clone(), node.clone()).prop_map(|(claim, node)| Command::Attach { claim, node }),
        (claim.clone(), node.clone(), name()).prop_map(|(claim, node, pod)| Command::Mount {
            claim,
            node,
            pod
        }),
        (claim.clone(), node, name()).prop_map(|(claim, node, pod)| Command::Unmount {
            claim,
            node,
            pod
        }),
        claim
            .clone()
            .prop_map(|claim| Command::UnmountAll { claim }),
        (claim.clone(), optional_node.clone())
            .prop_map(|(claim, node)| Command::Detach { claim, node }),
        (claim.clone(), optional_node)
            .prop_map(|(claim, node)| Command::ForceDetach { claim, node }),
        claim.prop_map(|claim| Command::DeleteClaim { claim }),
        volume.prop_map(|volume| Command::ClearClaimRef { volume }),
    ];
    vec(command, 0..20)
}

fn class(name: &str) -> StorageClass {
    let name = Name::new(name).expect("a valid name");
    StorageClass {
        name,
        binding_mode: VolumeBindingMode::Immediate,
        reclaim_policy: ReclaimPolicy::Delete,
    }
}

fn node(name: &str, zone: Option<Zone>) -> Node {
    Node {
        name: Name::new(name).expect("a valid name"),
        zone,
    }
}

/// Keeps the first item for each key.
fn unique<T, K: PartialEq>(all: Vec<T>, key: impl Fn(&T) -> K) -> Vec<T> {
    let mut unique: Vec<T> = Vec::new();
    for item in all {
        if unique.iter().all(|other| key(other) != key(&item)) {
            unique.push(item);
        }
    }
    unique
}

prop_compose! {
    fn script()(
        ja in text(),
        en in proptest::option::of(text()),
        classes in vec(storage_class(), 0..4),
        nodes in vec((name(), zone()), 0..=Script::MAX_OBJECTS),
        initial in commands(3),
        steps in commands(5),
        expectations in vec((0_usize..30, text()), 0..5),
    ) -> Script {
        let classes = unique(classes, |class| class.name.clone());
        let nodes = nodes.into_iter().map(|(name, zone)| Node { name, zone });
        let nodes = unique(nodes.collect(), |node| node.name.clone());
        let expectations = expectations.into_iter().map(|(step, text)| Expectation { step, text });
        let en = en.unwrap_or_else(|| ja.clone());
        Script {
            title: Title { ja, en },
            initial_state: InitialState::new(classes, nodes, initial).expect("unique names"),
            steps,
            expectations: expectations.collect(),
        }
    }
}

/// Decodes a link to a story.
fn parse_script(link: &str) -> Result<Script, LinkError> {
    let (lesson, body) = permalink::decode(link)?;
    assert_eq!(lesson, SLUG);
    Script::parse_permalink(body)
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_story_round_trips(script in script()) {
        let link = script.permalink();
        prop_assert!(is_url_safe(&link), "{link}");
        if link.len() <= permalink::MAX_LEN {
            prop_assert_eq!(parse_script(&link), Ok(script));
        } else {
            prop_assert_eq!(parse_script(&link), Err(LinkError::TooLong));
        }
    }

    #[test]
    fn a_tampered_story_is_rejected_or_replays(
        script in script(),
        index in any::<Index>(),
        count in 0_usize..4,
        replacement in bytes(),
    ) {
        let body = tamper(&script.permalink(), index, count, replacement);
        match Script::parse_permalink(&body) {
            Ok(script) => {
                let mut timeline = Timeline::from_start(script.initial_state.clone());
                for command in &script.steps {
                    timeline.apply(command.clone());
                }
                prop_assert_eq!(timeline.now().violated_invariant(), None);
                let link = script.permalink();
                if link.len() <= permalink::MAX_LEN {
                    prop_assert_eq!(parse_script(&link), Ok(script), "{}", link);
                }
            }
            Err(error) => prop_assert_eq!(error, LinkError::InvalidState, "{}", body),
        }
    }

    #[test]
    fn demo_and_story_links_are_distinct(
        settings in settings(),
        actions in actions(),
        script in script(),
    ) {
        let demo = settings.permalink(actions);
        let story = script.permalink();
        prop_assert_eq!(parse_script(&demo), Err(LinkError::InvalidState));
        prop_assume!(story.len() <= permalink::MAX_LEN);
        prop_assert_eq!(parse_demo(&story), Err(LinkError::InvalidState));
    }
}

/// A story with two nodes.
fn example_story() -> Script {
    let name = |text: &str| Name::new(text).expect("a valid name");
    let spec = ClaimSpec::new(name("data"), name("disk"), 20, AccessMode::ReadWriteOnce);
    let nodes = vec![
        node("node-a", Zone::new("zone-a").ok()),
        node("node-b", None),
    ];
    let initial = InitialState::new(vec![class("disk")], nodes, vec![Command::CreateClaim(spec)])
        .expect("unique names");
    let claim = Timeline::from_start(initial.clone())
        .now()
        .claim_named(&name("data"))
        .expect("the PVC exists");
    let steps = vec![
        Command::Attach {
            claim,
            node: NODE_A,
        },
        Command::Mount {
            claim,
            node: NODE_A,
            pod: name("web-1"),
        },
        Command::Attach {
            claim,
            node: NODE_B,
        },
        Command::Detach { claim, node: None },
    ];
    let expected = |step, text: &str| Expectation {
        step,
        text: text.into(),
    };
    Script {
        title: Title {
            ja: "2 台目へのアタッチは拒否される".into(),
            en: "Attaching to a second node is rejected".into(),
        },
        initial_state: initial,
        steps,
        expectations: vec![
            expected(3, "outcome: attached-elsewhere"),
            expected(4, "pv-1.attached: [node-a]"),
        ],
    }
}

#[test]
fn a_truncated_story_body_is_rejected() {
    let (_, body) = permalink::decode(STORY).expect("a valid link");
    for length in 0..body.len() {
        assert_eq!(
            Script::parse_permalink(&body[..length]),
            Err(LinkError::InvalidState),
            "{length}"
        );
    }
}

#[test]
fn a_story_with_too_many_nodes_is_rejected() {
    let with_nodes = |count: usize| {
        let nodes = (0..count)
            .map(|index| node(&format!("n{index}"), None))
            .collect();
        let initial_state = InitialState::new(vec![], nodes, vec![]).expect("unique names");
        let script = Script {
            initial_state,
            ..Script::default()
        };
        parse_script(&script.permalink())
    };
    assert!(with_nodes(Script::MAX_OBJECTS).is_ok());
    assert_eq!(
        with_nodes(Script::MAX_OBJECTS + 1),
        Err(LinkError::InvalidState)
    );
}

#[test]
fn a_story_with_invalid_or_duplicate_names_is_rejected() {
    let (_, body) = permalink::decode(STORY).expect("a valid link");
    let replace = |old: &str, new: &str| {
        let mut bytes = URL_SAFE_NO_PAD.decode(body).expect("base64");
        let start = bytes
            .windows(old.len())
            .position(|window| window == old.as_bytes())
            .expect(old);
        bytes.splice(start..start + old.len(), new.bytes());
        Script::parse_permalink(&URL_SAFE_NO_PAD.encode(bytes))
    };
    assert!(replace("node-b", "node-c").is_ok());
    for (old, new) in [
        ("node-b", "node-a"),
        ("node-b", "Node_b"),
        ("zone-a", "zone a"),
        ("web-1", "web--"),
    ] {
        assert_eq!(replace(old, new), Err(LinkError::InvalidState), "{new}");
    }
}

#[test]
fn expectations_for_edited_steps_are_dropped() {
    let story = example_story();
    let mut edited = story.clone();
    edited.steps[3] = Command::Attach {
        claim: ClaimId::from_index(0),
        node: NODE_B,
    };
    let link = edited.without_expectations_after(3).permalink();
    let decoded = parse_script(&link).expect("a valid link");
    assert_eq!(
        (decoded.steps.len(), &decoded.steps[..3]),
        (4, &story.steps[..3])
    );
    assert_eq!(
        decoded.expectations,
        story.expectations[..1],
        "step 4 was replaced"
    );
    assert_eq!(
        story.expectations[0].matches_outcome("attached-elsewhere"),
        Some(true)
    );
    assert_eq!(story.expectations[0].matches_outcome("ok"), Some(false));
    assert_eq!(story.expectations[1].matches_outcome("ok"), None);
}

/// Fails if a change to a serialized type would break existing links.
#[test]
fn the_story_encoding_is_stable() {
    assert_eq!(example_story().permalink(), STORY);
    assert_eq!(parse_script(STORY), Ok(example_story()));
}

const STORY: &str = "\
    v1.volumes.ASwyIOWPsOebruOBuOOBruOCouOCv-ODg-ODgeOBr-aLkuWQpuOBleOCjOOCiwEmQXR0YWNoaW5nIHR\
    vIGEgc2Vjb25kIG5vZGUgaXMgcmVqZWN0ZWQBBGRpc2sAAAIGbm9kZS1hAQZ6b25lLWEGbm9kZS1iAAEABGRhdGEEZ\
    GlzaxQAAAQBAAACAAAFd2ViLTEBAAEFAAACAxtvdXRjb21lOiBhdHRhY2hlZC1lbHNld2hlcmUEF3B2LTEuYXR0YWN\
    oZWQ6IFtub2RlLWFd.c2a61c";

/// Fails if a change to a serialized type would break existing links.
/// `web/embed/src/tests/model.rs` also checks the first link in a browser.
#[test]
fn lesson_encodings_are_stable() {
    let vpn = Domains::singleton(DomainId::numbered(2));
    let outage = vec![blackout::state::UserAction::ToggleFailure("hv-a")];
    let links = [
        Settings::default().permalink([UserAction::Attach(NODE_A), UserAction::Mount(NODE_A)]),
        node_death::LessonState::default().permalink(),
        rule_book::permalink(&[
            rule_book::UserAction::SetSize("20G".into()),
            rule_book::UserAction::SetAccessMode(2),
        ]),
        reclaim::permalink(
            ReclaimPolicy::Retain,
            &[
                reclaim::UserAction::ToggleClaim,
                reclaim::UserAction::TogglePod,
            ],
        ),
        GuideRun::permalink(&[Deviation::Skip(GuideStep::Unmount)]),
        quorum::Plan::from_preset(quorum::Preset::TwoSites)
            .permalink(&[tsunagu_model::quorum::Command::Fail(vpn)]),
        blackout::state::LessonState {
            example: blackout::Example::ThreeSites,
            actions: outage,
        }
        .permalink(1),
        rollout::LessonState {
            scenario: rollout::Scenario::new(rollout::Setup::NoSurge, rollout::Target::OtherNode),
            frame: 3,
        }
        .permalink(),
    ];
    let expected = [
        "v1.volumes.AAAAAAACAAABAA.280c0b",
        "v1.node-death.AQAAAMDPJAA.10fe52",
        "v1.rule-book.AgEDMjBHAgI.3745b3",
        "v1.reclaim.AQIAAQ.6495ee",
        "v1.late-binding.AQAF.b6a2ee",
        "v1.quorum.AAABAGToBwABAAQ.b922eb",
        "v1.blackout.AQEBBGh2LWE.c37e38",
        "v1.rollout.AgEBAw.259158",
    ];
    assert_eq!(links, expected);
}
