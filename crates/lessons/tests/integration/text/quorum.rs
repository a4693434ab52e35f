//! Checks that every rejection, rule and state of `quorum` renders in both languages, with
//! the names that it refers to.

use std::collections::BTreeSet;
use tsunagu_i18n::{Lang, Tone};
use tsunagu_lessons::quorum::Preset;
use tsunagu_lessons::quorum::text as messages;
use tsunagu_model::Model;
use tsunagu_model::quorum::{Command, Domains, Rejection, Rule, World};
use tsunagu_tests::placements::member;
use tsunagu_tests::text::assert_well_formed;

fn rejections() -> Vec<Rejection> {
    let m1 = member(1);
    vec![
        Rejection::UnknownDomain {
            name: Some("hall-9".into()),
        },
        Rejection::UnknownDomain { name: None },
        Rejection::UnknownMember {
            name: Some("m9".into()),
        },
        Rejection::UnknownMember { name: None },
        Rejection::MemberDown { member: m1 },
        Rejection::LearnerOnlyReads { member: m1 },
        Rejection::NoLeader { up: 1, voters: 3 },
        Rejection::LeaderUnreachable {
            member: m1,
            leader: member(3),
        },
        Rejection::NotAVoter { member: m1 },
    ]
}

#[test]
fn rejections_have_distinct_messages() {
    let world = Preset::TwoSites.world();
    for lang in Lang::ALL {
        let mut rendered = BTreeSet::new();
        for rejection in rejections() {
            let message = messages::rejection(&world, &rejection, lang);
            assert_well_formed(&message, lang);
            assert!(
                rendered.insert(message),
                "{rejection:?} duplicates another message"
            );
        }
    }
    let rules: BTreeSet<Rule> = rejections().iter().map(Rejection::rule).collect();
    assert_eq!(
        rules.len(),
        Rule::ALL.len(),
        "a rule is missing from the list of rejections"
    );
}

#[test]
fn fixed_texts_are_in_the_right_language() {
    for lang in Lang::ALL {
        for &rule in Rule::ALL {
            assert_well_formed(messages::rule(rule, lang), lang);
        }
        for preset in Preset::ALL {
            assert_well_formed(messages::placement_name(preset, lang), lang);
        }
    }
}

/// Every state after one or two failures has a verdict, and a lost quorum is shown as a danger.
#[test]
fn every_state_has_a_verdict() {
    let mut verdicts = BTreeSet::new();
    for preset in Preset::ALL {
        let start = preset.world();
        let domains: Vec<_> = start.placement().domain_ids().iter().collect();
        for &first in &domains {
            for &second in &domains {
                let mut world: World = start.clone();
                world
                    .apply(&Command::Fail(Domains::singleton(first).with(second)))
                    .unwrap();
                for lang in Lang::ALL {
                    let verdict = messages::verdict(&world, lang);
                    assert_well_formed(&verdict.summary, lang);
                    assert_well_formed(&verdict.reason, lang);
                    assert_eq!(
                        verdict.tone == Tone::Danger,
                        world.leader().is_none(),
                        "{verdict:?}"
                    );
                    verdicts.insert([verdict.summary, verdict.reason]);
                }
            }
        }
    }
    assert!(verdicts.len() >= 20, "{verdicts:#?}");
}

#[test]
fn two_site_verdicts_render_as_expected() {
    let mut world = Preset::TwoSites.world();
    let verdict_text = |world: &World, lang| {
        let verdict = messages::verdict(world, lang);
        [verdict.summary, verdict.reason]
    };
    assert_eq!(
        verdict_text(&world, Lang::Ja),
        [
            "3 台とも動いていて、書き込める。",
            "過半数があればよいので、どの 1 台が止まっても困らない。"
        ]
    );
    let vpn = Domains::singleton(world.domain_named("vpn").unwrap());
    world.apply(&Command::Fail(vpn)).unwrap();
    assert_eq!(
        verdict_text(&world, Lang::Ja),
        [
            "書き込めるのは m1 と m2 だけだ。",
            "m3 では、通常の読み取りも失敗する。"
        ]
    );
    assert_eq!(
        verdict_text(&world, Lang::En),
        [
            "Only m1 and m2 can write.",
            "Ordinary reads fail on m3 too."
        ]
    );
}

/// Checks `messages::answers`, which explains the effect of power, site and link
/// failures, for every built-in placement and every leader.
#[test]
fn every_placement_has_a_failure_analysis() {
    for preset in Preset::ALL {
        for leader in 1..=3 {
            let mut world = preset.world();
            world.apply(&Command::MoveLeader(member(leader))).unwrap();
            for lang in Lang::ALL {
                let answers = messages::answers(&world, lang);
                assert!(answers.iter().all(|lines| !lines.is_empty()));
                for line in answers.iter().flatten() {
                    assert_well_formed(line, lang);
                }
            }
        }
    }
}

#[test]
fn two_site_analysis_describes_site_and_link_failures() {
    let mut world = Preset::TwoSites.world();
    let [_, sites, links, remaining] = messages::answers(&world, Lang::En);
    assert_eq!(
        sites[0],
        "Sites that can be lost without losing quorum: site-b."
    );
    assert_eq!(sites[1], "Sites whose loss stops all writes: site-a.");
    assert_eq!(links, ["If vpn goes down, m1 remains the leader."]);
    assert!(
        remaining[0]
            .starts_with("Without site-a, all writes stop, and m3 can serve only serializable"),
        "{remaining:?}"
    );
    assert_eq!(remaining[1], "Without site-b, writes go through m1 and m2.");
    world.apply(&Command::MoveLeader(member(3))).unwrap();
    let [_, _, links, _] = messages::answers(&world, Lang::En);
    let expected = "If vpn goes down, the leader, m3, steps down in 0.9 to 2 s, and writes pause for 0.8 to 4 s.";
    assert_eq!(links, [expected]);
}
