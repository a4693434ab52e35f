//! Checks that every event, rejection, rule, state and label renders in both languages, with the
//! names that it refers to.
//!
//! "The page" is the `volumes` figure, whose buttons can trigger only some of the model's events
//! and rejections. The others are reached directly or through a story (a scenario file).

use std::collections::{BTreeMap, BTreeSet};
use strum::EnumCount;
use tsunagu_i18n::{Lang, Tone};
use tsunagu_lessons::permalink::LinkError;
use tsunagu_lessons::permalink::text::{invalid_link, unknown_lesson};
use tsunagu_lessons::volumes::text::{self as volume, Question};
use tsunagu_lessons::volumes::{
    NODE_A, NODE_B, Scene, Session, Settings, UserAction, latest_claim,
};
use tsunagu_model::names::Name;
use tsunagu_model::volume::{
    AccessMode, Event, InitialState, ReclaimPolicy, Rejection, Rule, VolumeBindingMode, World,
};
use tsunagu_model::{Model, Step, Timeline};
use tsunagu_tests::text::assert_well_formed;
use tsunagu_tests::variant_name;
use tsunagu_tests::volume_fixture::{Fixture, Topology};

/// The actions that are one command each.
const ACTIONS: [UserAction; 10] = [
    UserAction::Attach(NODE_A),
    UserAction::Attach(NODE_B),
    UserAction::Mount(NODE_A),
    UserAction::Mount(NODE_B),
    UserAction::UnmountAll,
    UserAction::Detach,
    UserAction::ForceDetach,
    UserAction::DeleteClaim,
    UserAction::CreateClaim,
    UserAction::ClearClaimRef,
];

/// Click sequences that reach interesting states. Each is extended with every pair of clicks.
const PREFIXES: [&[UserAction]; 8] = [
    &[],
    &[UserAction::Attach(NODE_A)],
    &[UserAction::Attach(NODE_A), UserAction::Mount(NODE_A)],
    &[
        UserAction::Attach(NODE_A),
        UserAction::Mount(NODE_A),
        UserAction::Mount(NODE_A),
        UserAction::DeleteClaim,
    ],
    &[
        UserAction::Attach(NODE_A),
        UserAction::Mount(NODE_A),
        UserAction::ForceDetach,
    ],
    &[
        UserAction::Attach(NODE_A),
        UserAction::Mount(NODE_A),
        UserAction::ForceDetach,
        UserAction::Attach(NODE_B),
    ],
    &[
        UserAction::Attach(NODE_A),
        UserAction::Attach(NODE_B),
        UserAction::Mount(NODE_A),
        UserAction::Mount(NODE_B),
    ],
    &[UserAction::Attach(NODE_A), UserAction::DeleteClaim],
];

fn every_setting() -> impl Iterator<Item = Settings> {
    AccessMode::ALL.into_iter().flat_map(|mode| {
        VolumeBindingMode::ALL.into_iter().flat_map(move |binding| {
            ReclaimPolicy::ALL.into_iter().flat_map(move |reclaim| {
                [false, true].map(move |zones| Settings {
                    mode,
                    binding,
                    zones,
                    reclaim,
                })
            })
        })
    })
}

/// Visits every state that is two clicks beyond a prefix.
fn for_each_state(mut observe: impl FnMut(&Timeline<World, InitialState>)) {
    for settings in every_setting() {
        for prefix in PREFIXES {
            for first in ACTIONS {
                for second in ACTIONS {
                    let clicks = prefix.iter().copied().chain([first, second]);
                    observe(&UserAction::replay(settings, clicks));
                }
            }
        }
    }
}

#[test]
fn page_events_render_in_both_languages() {
    let mut covered = BTreeSet::new();
    let mut check = |world: &World, events: &[Event]| {
        for event in events {
            covered.insert(variant_name(event));
            for lang in Lang::ALL {
                assert_well_formed(&volume::event(world, event, lang), lang);
                assert_well_formed(&volume::events(world, events, lang), lang);
            }
        }
    };
    for settings in every_setting() {
        check(
            &settings.world().0,
            &settings.initial_state().initial_events(),
        );
    }
    for_each_state(|timeline| {
        for step in timeline.past() {
            if let Ok(events) = &step.outcome {
                check(timeline.now(), events);
            }
        }
    });
    // The page mounts the volume into a new pod each time, and unmounts it only from all pods at
    // once, so it never emits these two events. `model_only_events_render` tests them.
    let model_only = ["AlreadyMounted", "PodConfirmed"];
    assert_eq!(
        covered.len(),
        Event::COUNT - model_only.len(),
        "covered: {covered:?}"
    );
    assert!(model_only.iter().all(|name| !covered.contains(*name)));
}

/// The other rejections need input that only a story can provide, not the controls on the page.
#[test]
fn page_rejections_render_in_both_languages() {
    let mut covered = BTreeMap::new();
    for_each_state(|timeline| {
        for rejection in timeline.past().iter().filter_map(|step| step.rejection()) {
            for lang in Lang::ALL {
                assert_well_formed(&volume::rejection(timeline.now(), rejection, lang), lang);
            }
            assert_ne!(*rejection, Rejection::UnknownClaim { claim: None });
            *covered.entry(World::slug(rejection)).or_insert(0) += 1;
        }
    });
    let covered: Vec<&str> = covered.into_keys().collect();
    assert_eq!(
        covered,
        [
            "attached-elsewhere",
            "claim-exists",
            "claim-terminating",
            "not-attached-here",
            "not-provisioned",
            "not-released",
            "single-pod-only",
            "still-mounted",
            "unknown-claim",
            "unknown-volume",
            "zone-mismatch",
        ]
    );
}

#[test]
fn model_only_events_render() {
    let mut fixture = Fixture::with_commands(
        Topology::Flat,
        &[
            "create-claim data immediate ReadWriteOnce",
            "attach data node-a",
        ],
    );
    fixture.apply_ok("mount data node-a web-1");
    let repeated = fixture.apply_ok("mount data node-a web-1");
    fixture.apply_ok("force-detach data");
    let confirmed = fixture.apply_ok("unmount data node-a web-1");
    let names: Vec<_> = repeated
        .iter()
        .chain(&confirmed)
        .map(variant_name)
        .collect();
    assert_eq!(names, ["AlreadyMounted", "PodConfirmed", "Unmounted"]);
    for event in repeated.iter().chain(&confirmed) {
        for lang in Lang::ALL {
            let message = volume::event(&fixture.world, event, lang);
            assert_well_formed(&message, lang);
            assert!(message.contains("web-1"), "{message}");
        }
    }
}

#[test]
fn repeated_mount_is_logged_as_no_change() {
    let mount = "mount data node-a web-1";
    let mut fixture = Fixture::with_commands(
        Topology::Flat,
        &["create-claim data immediate", "attach data node-a", mount],
    );
    let step = Step {
        command: fixture.command(mount).unwrap(),
        outcome: fixture.apply(mount),
    };
    let line = volume::log_line(&fixture.world, &step, Lang::En);
    assert!(line.ends_with("no change"), "{line}");
}

#[test]
fn story_only_rejections_include_the_requested_name() {
    let fixture = Fixture::new(Topology::Flat);
    let requested = || Name::new("something").unwrap();
    let with_name = [
        Rejection::UnknownStorageClass { class: requested() },
        Rejection::InvalidSize { claim: requested() },
        Rejection::UnknownNode {
            node: Some(requested()),
        },
        Rejection::UnknownClaim {
            claim: Some(requested()),
        },
        Rejection::UnknownVolume {
            volume: Some(requested()),
        },
    ];
    let without_name = [
        Rejection::UnknownNode { node: None },
        Rejection::UnknownClaim { claim: None },
        Rejection::UnknownVolume { volume: None },
    ];
    for lang in Lang::ALL {
        let render = |rejection: &Rejection| {
            let message = volume::rejection(&fixture.world, rejection, lang);
            assert_well_formed(&message, lang);
            message
        };
        for message in with_name.iter().map(render) {
            assert!(message.contains("something"), "{message}");
        }
        for message in without_name.iter().map(render) {
            assert!(!message.contains("something"), "{message}");
        }
    }
}

#[test]
fn link_errors_render_with_their_numbers() {
    let errors = [
        (LinkError::NotALink, None),
        (LinkError::UnsupportedVersion { version: 7 }, Some("7")),
        (LinkError::TooLong, Some("8192")),
        (LinkError::ChecksumMismatch, None),
        (LinkError::InvalidState, None),
    ];
    let mut rendered = BTreeSet::new();
    for (error, number) in errors {
        for lang in Lang::ALL {
            let message = invalid_link(&error, lang);
            assert_well_formed(&message, lang);
            assert!(
                number.is_none_or(|number| message.contains(number)),
                "{message}"
            );
            rendered.insert(message);
        }
    }
    assert_eq!(rendered.len(), 10, "5 errors in 2 languages are distinct");
    for lang in Lang::ALL {
        assert_well_formed(&unknown_lesson("nowhere", lang), lang);
        assert!(unknown_lesson("nowhere", lang).contains("nowhere"));
    }
}

#[test]
fn every_state_has_a_verdict_and_a_badge() {
    let mut tones = BTreeSet::new();
    for_each_state(|timeline| {
        let world = timeline.now();
        for claim in world.claim_ids() {
            for lang in Lang::ALL {
                let verdict = volume::verdict(world, claim, lang);
                assert_well_formed(&verdict.summary, lang);
                let after_step = volume::step_verdict(world, claim, timeline.last(), lang);
                assert_well_formed(&after_step.summary, lang);
                tones.insert(verdict.tone as u8);
                assert_well_formed(&volume::badge(world, claim, lang), lang);
            }
        }
    });
    assert_eq!(
        tones,
        BTreeSet::from([Tone::Plain as u8, Tone::Success as u8, Tone::Danger as u8])
    );
}

#[test]
fn two_writers_always_have_the_danger_tone() {
    for_each_state(|timeline| {
        let world = timeline.now();
        for claim in world.claim_ids() {
            if world
                .volume_of(claim)
                .is_ok_and(|volume| volume.may_have_concurrent_writers())
            {
                assert_eq!(volume::verdict(world, claim, Lang::En).tone, Tone::Danger);
            }
        }
    });
}

#[test]
fn a_read_only_volume_is_never_described_as_written_to() {
    let settings = Settings {
        mode: AccessMode::ReadOnlyMany,
        ..Settings::default()
    };
    let timeline = UserAction::replay(
        settings,
        [
            UserAction::Attach(NODE_A),
            UserAction::Mount(NODE_A),
            UserAction::ForceDetach,
        ],
    );
    assert_eq!(
        volume::verdict(timeline.now(), settings.world().1, Lang::En).summary,
        "web-1 on node-a may still be reading pv-1."
    );
}

#[test]
fn fixed_texts_are_in_the_right_language() {
    for lang in Lang::ALL {
        for &rule in Rule::ALL {
            assert_well_formed(volume::rule(rule, lang), lang);
        }
        for question in Question::ALL {
            assert_well_formed(question.text(lang), lang);
        }
    }
}

#[test]
fn the_chapters_demo_speaks_in_the_words_on_its_buttons() {
    let mut texts = BTreeSet::new();
    let controls = Scene::Full.controls();
    let prefixes = PREFIXES
        .into_iter()
        .filter(|it| it.iter().all(|it| controls.contains(it)));
    for (prefix, settings) in
        prefixes.flat_map(|prefix| every_setting().map(move |it| (prefix, it)))
    {
        for (&first, &second) in controls
            .iter()
            .flat_map(|a| controls.iter().map(move |b| (a, b)))
        {
            let session =
                Session::replay(Scene::Full, settings, [prefix, &[first, second]].concat());
            let cluster = session.cluster();
            let verdict = volume::cluster_verdict(cluster, Some(second), Lang::Ja);
            let (world, step) = (
                cluster.history.now(),
                cluster.history.last().expect("a click"),
            );
            let refusal = step
                .rejection()
                .and_then(|it| volume::refusal(world, it, Lang::Ja));
            let others = [
                volume::log_line(world, step, Lang::Ja),
                volume::badge(world, latest_claim(world), Lang::Ja),
                volume::replay_verdict(cluster, cluster, "", Lang::Ja).full_text(Lang::Ja),
                refusal.map(|it| it.text).unwrap_or_default(),
            ];
            texts.extend(others.map(|text| volume::in_words_of(Scene::Full, text, Lang::Ja)));
            texts.extend([verdict.summary, verdict.reason]);
        }
    }
    let slugs = Rule::ALL.iter().map(|rule| rule.as_str());
    let foreign = Vec::from_iter(slugs.chain(["アタッチ", "デタッチ", "マウント", "ゾーン"]));
    texts.retain(|text| foreign.iter().any(|word| text.contains(word)));
    assert_eq!(texts, BTreeSet::new());
}

#[test]
fn language_is_selected_by_tag() {
    let tags = [
        ("ja", Lang::Ja),
        ("en", Lang::En),
        ("en-GB", Lang::En),
        ("EN", Lang::En),
        ("enm", Lang::Ja),
        ("fr", Lang::Ja),
        ("", Lang::Ja),
    ];
    for (tag, lang) in tags {
        assert_eq!(Lang::from_tag(tag), lang, "{tag:?}");
    }
}
