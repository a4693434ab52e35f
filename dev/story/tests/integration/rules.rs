//! Checks that stories trigger every rule of `volume`, `quorum` and `sandbox`, and that a rejected
//! command changes nothing. `tests/workspace/cluster_rules.rs` triggers the rules of `cluster`.

use crate::support::workspace_path;
use std::collections::BTreeSet;
use std::fmt::Debug;
use tsunagu_i18n::Lang;
use tsunagu_lessons::late_binding::text::sandbox as messages;
use tsunagu_model::{Model, Source, cluster, quorum, sandbox, volume};
use tsunagu_story::Story;
use tsunagu_tests::text::assert_statement;

/// Returns the rejected steps of a story or a directory of stories, each with its state. Asserts
/// that `decide` and `apply` agree, and that a rejected command changes nothing.
fn rejections<W: Model + 'static>(path: &str) -> Vec<(W, W::Command, W::Rejection)> {
    let mut rejections = Vec::new();
    for file in tsunagu_story::files(&workspace_path("tests/stories").join(path)).unwrap() {
        let story = Story::open(&file).unwrap();
        let timeline = story.timeline::<W>().unwrap().unwrap();
        let mut world = timeline.start().clone();
        for step in timeline.past() {
            let before = world.clone();
            assert_eq!(world.decide(&step.command), step.outcome, "{file:?}");
            match world.apply(&step.command) {
                Ok(events) => assert!(!events.is_empty(), "{file:?}: {step:?}"),
                Err(rejection) => {
                    assert_eq!(world, before, "{file:?}: {step:?} changed the state");
                    rejections.push((before, step.command.clone(), rejection));
                }
            }
        }
    }
    rejections
}

#[test]
fn every_volume_rule_is_triggered_in_order_of_precedence() {
    let rejected = rejections::<volume::World>("volume/every-rule.yaml");
    let rules = rejected.iter().map(|(.., rejection)| rejection.rule());
    assert_eq!(Vec::from_iter(rules), volume::Rule::ALL);
}

#[test]
fn every_quorum_rule_is_triggered_in_order_of_precedence() {
    let rejected = rejections::<quorum::World>("quorum/every-rule.yaml");
    let rules = rejected.iter().map(|(.., rejection)| rejection.rule());
    assert_eq!(Vec::from_iter(rules), quorum::Rule::ALL);
}

#[test]
fn rejected_commands_change_nothing() {
    assert!(!rejections::<volume::World>("volume").is_empty());
    assert!(!rejections::<quorum::World>("quorum").is_empty());
}

#[test]
fn every_sandbox_rule_is_triggered_and_renders_in_both_languages() {
    let mut rules = BTreeSet::new();
    for (world, _, rejection) in rejections::<sandbox::World>("sandbox") {
        rules.insert(rejection.rule);
        for lang in Lang::ALL {
            assert_statement(&messages::rejection(&world, &rejection, lang), lang);
        }
    }
    assert_eq!(Vec::from_iter(rules), sandbox::Rule::ALL);
}

#[test]
fn every_guard_can_be_bypassed() {
    let mut guards = BTreeSet::new();
    for (mut world, command, rejection) in rejections::<sandbox::World>("sandbox/rules") {
        let guard = rejection.rule;
        if guard.is_guard() {
            let bypass = sandbox::Command::BypassGuard {
                guard,
                bypass: true,
            };
            world.apply(&bypass).unwrap();
            let events = world.apply(&command).unwrap();
            assert_eq!(events[0], sandbox::Event::GuardBypassed { guard });
            guards.insert(guard);
        }
    }
    assert_eq!(Vec::from_iter(guards), sandbox::Rule::GUARDS);
}

#[test]
fn every_rule_has_a_unique_slug_and_a_source() {
    fn check<R: Copy + Debug + Ord>(rules: &[R], describe: fn(R) -> (&'static str, Source)) {
        assert!(rules.is_sorted(), "rules are ordered by precedence");
        let mut slugs = BTreeSet::new();
        for &rule in rules {
            let (slug, Source { document, location }) = describe(rule);
            let is_slug_char = |byte: u8| byte.is_ascii_lowercase() || byte == b'-';
            assert!(slug.bytes().all(is_slug_char), "{rule:?}");
            assert!(slugs.insert(slug), "{slug} is used twice");
            assert!(!document.is_empty() && !location.is_empty(), "{rule:?}");
        }
    }
    check(cluster::Rule::ALL, |rule| (rule.as_str(), rule.source()));
    check(quorum::Rule::ALL, |rule| (rule.as_str(), rule.source()));
    check(sandbox::Rule::ALL, |rule| (rule.as_str(), rule.source()));
    check(volume::Rule::ALL, |rule| (rule.as_str(), rule.source()));
}

#[test]
fn sandbox_slugs_match_the_names_of_their_rules() {
    for rule in sandbox::Rule::ALL {
        let name = heck::AsUpperCamelCase(rule.as_str());
        assert_eq!(name.to_string(), format!("{rule:?}"));
    }
}
