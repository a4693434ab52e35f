//! Tests that permalinks round-trip, and that no input makes a decoder panic.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use tsunagu_lessons::late_binding::Scenario;
use tsunagu_lessons::late_binding::cold_start::Comparison;
use tsunagu_lessons::late_binding::host_mount::HostMount;
use tsunagu_lessons::late_binding::steps::GuideRun;
use tsunagu_lessons::permalink::{self, LinkError};
use tsunagu_lessons::volumes::{NODE_A, Scene, Session, Settings, UserAction};
use tsunagu_lessons::{node_failure, outage, pv_binding, quorum, reclaim, rollout};
use tsunagu_model::Model;
use tsunagu_model::names::NodeId;
use tsunagu_model::volume::{AccessMode, VolumeBindingMode};

fn settings() -> impl Strategy<Value = Settings> {
    let choices = (
        select(&AccessMode::ALL[..]),
        select(&VolumeBindingMode::ALL[..]),
        any::<bool>(),
    );
    choices.prop_map(|(mode, binding, zones)| Settings {
        mode,
        binding,
        zones,
        ..Settings::default()
    })
}

fn actions() -> impl Strategy<Value = Vec<UserAction>> {
    vec(select(Scene::Full.controls()), 0..60)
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

const SLUG: &str = Scene::Full.slug();

fn demo(settings: Settings, actions: impl IntoIterator<Item = UserAction>) -> Session {
    Session::replay(Scene::Full, settings, actions)
}

/// Decodes a link to the `volumes` demo.
fn parse_demo(link: &str) -> Result<Session, LinkError> {
    let link = permalink::decode(link)?;
    assert_eq!(link.figure, SLUG);
    Session::parse_permalink(Scene::Full, &link.body)
}

proptest! {
    // Do not write regression files: turn the printed minimal case into a test instead.
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_session_round_trips(settings in settings(), actions in actions()) {
        let session = demo(settings, actions);
        let link = session.permalink();
        prop_assert_eq!(parse_demo(&link), Ok(session));
        prop_assert!(is_url_safe(&link), "{link}");
    }

    #[test]
    fn a_truncated_link_is_rejected(
        settings in settings(),
        actions in actions(),
        cut in any::<Index>(),
    ) {
        let link = demo(settings, actions).permalink();
        prop_assert!(parse_demo(&link[..cut.index(link.len())]).is_err());
    }

    #[test]
    fn a_changed_character_is_detected(
        settings in settings(),
        actions in actions(),
        index in any::<Index>(),
        character in "[0-9A-Za-z.]",
    ) {
        let link = demo(settings, actions).permalink();
        let index = index.index(link.len());
        prop_assume!(!link[index..=index].eq_ignore_ascii_case(&character));
        let other = format!("{}{character}{}", &link[..index], &link[index + 1..]);
        prop_assert!(permalink::decode(&other).is_err(), "{other} was accepted instead of {link}");
    }

    #[test]
    fn arbitrary_input_does_not_panic(text in any::<String>(), payload in vec(0_u8..12, 0..24)) {
        let _ = permalink::decode(&text);
        for body in [&text, &URL_SAFE_NO_PAD.encode(payload)] {
            for scene in Scene::ALL {
                let _ = Session::parse_permalink(scene, body);
            }
            let _ = outage::inquiry::Inquiry::parse_permalink(body);
            let _ = Comparison::parse_permalink(body);
            let _ = outage::request_path::Run::parse_permalink(body);
            let _ = HostMount::parse_permalink(body).map(|it| HostMount::replay(&it));
            let _ = GuideRun::parse_permalink(body);
            let _ = node_failure::Scene::ALL.map(|scene| scene.parse_permalink(body));
            let _ = node_failure::unreachable::parse_permalink(body);
            let _ = quorum::slow_vpn::SlowVpn::parse_permalink(body).map(|link| link.margin());
            let _ = quorum::majority::SingleFailure::parse_permalink(body).map(|it| it.world());
            let _ = quorum::FigureState::parse_permalink(body)
                .map(|it| it.previous.map(quorum::PreviousPlacement::world));
            let _ = reclaim::parse_permalink(body);
            let _ = rollout::FigureState::parse_permalink(body);
            for scene in pv_binding::Scene::ALL {
                let _ = scene.parse_permalink(body).map(|it| scene.request(&it).evaluate());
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
        let body = tamper(&demo(settings, actions).permalink(), index, count, replacement);
        let link = permalink::encode(SLUG, &body);
        match parse_demo(&link) {
            Ok(session) => {
                prop_assert_eq!(session.permalink(), link, "each state has one link");
                prop_assert_eq!(session.cluster().history.now().violated_invariant(), None);
            }
            Err(error) => prop_assert_eq!(error, LinkError::InvalidState, "{}", link),
        }
    }
}

#[test]
fn an_action_on_an_unknown_node_is_rejected() {
    let link = demo(
        Settings::default(),
        [UserAction::Attach(NodeId::from_index(2))],
    )
    .permalink();
    assert_eq!(parse_demo(&link), Err(LinkError::InvalidState));
}

#[test]
fn a_small_figure_rejects_the_controls_and_settings_that_it_lacks() {
    let zonal = Settings {
        zones: true,
        ..Settings::default()
    };
    for session in [
        demo(Settings::default(), [UserAction::Detach]),
        demo(zonal, []),
    ] {
        let link = session.permalink();
        let link = permalink::decode(&link).expect("a valid link");
        assert_eq!(
            Session::parse_permalink(Scene::Sharing, &link.body),
            Err(LinkError::InvalidState)
        );
    }
}

#[test]
fn an_overlong_link_is_rejected_before_decoding() {
    let actions = vec![UserAction::Attach(NODE_A); permalink::MAX_LEN];
    assert_eq!(
        parse_demo(&demo(Settings::default(), actions).permalink()),
        Err(LinkError::TooLong)
    );
}
