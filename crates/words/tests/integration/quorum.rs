//! Checks that every event, rejection, rule and state of `quorum` renders in both languages, with
//! the names that it refers to.

use std::collections::BTreeSet;
use tsunagu_lessons::quorum::Text;
use tsunagu_model::Model;
use tsunagu_model::quorum::{
    Actor, Command, Domains, Event, Kind, Members, Needs, Pause, Refusal, Rule, Work, World,
};
use tsunagu_tests::placements::{domain, member};
use tsunagu_words::quorum::{self as words, Departure};
use tsunagu_words::{Lang, Tone};

fn says_something(text: &str, lang: Lang) {
    let japanese = |c: char| matches!(c, '\u{3040}'..='\u{30ff}' | '\u{4e00}'..='\u{9fff}');
    assert!(!text.trim().is_empty(), "empty sentence in {}", lang.tag());
    assert!(!text.contains('?') || text.ends_with('?'), "a name is missing: {text}");
    assert!(!text.contains(['{', '}']), "unfilled placeholder: {text}");
    assert!(!text.contains("  ") && text.trim() == text, "stray space: {text:?}");
    match lang {
        Lang::Ja => assert!(text.chars().any(japanese), "no Japanese: {text}"),
        Lang::En => assert!(!text.chars().any(japanese), "not English: {text}"),
    }
}

/// Returns every kind of event, with members and domains from the article's placement.
fn events() -> Vec<Event> {
    let (one, all) = (member(1), Members::first(3));
    let added = |learner| Event::Added {
        member: one,
        name: "m1".into(),
        needs: Needs::default(),
        learner,
        links: Vec::new(),
    };
    let elected = |pause| Event::Elected { leader: one, pause };
    vec![
        Event::Failed(domain(0)),
        Event::AlreadyFailed(domain(0)),
        Event::Repaired(domain(0)),
        Event::NotFailed(domain(0)),
        Event::Down(one),
        Event::Up(one),
        Event::DiskLost(one),
        Event::LeaderDied(one),
        Event::LeaderCutOff(one),
        Event::Appended { holders: all },
        elected(Pause::Free),
        elected(Pause::LeaseBlocked),
        elected(Pause::Returned),
        elected(Pause::Disturbed),
        elected(Pause::Kept),
        Event::NoQuorum { up: 1, quorum: 2 },
        Event::LogsBlock { possible: all },
        Event::Disturbed { by: one },
        Event::CaughtUp { member: one, dropped: 0 },
        Event::CaughtUp { member: one, dropped: 2 },
        Event::Committed { holders: all },
        Event::HandedOut { holders: Members::one(one) },
        added(false),
        added(true),
        Event::Started(one),
        Event::AlreadyStarted(one),
        Event::Promoted(one),
        Event::Removed(one),
        Event::Moved(one),
        Event::AlreadyLeads(one),
        Event::SnapshotTaken { member: one, writes: 3 },
        Event::Forced { survivor: one, lost: 2 },
        Event::Restored { onto: all, lost: 2 },
        Event::TwoHistories { leaders: all },
    ]
}

fn refusals() -> Vec<Refusal> {
    let one = member(1);
    vec![
        Refusal::UnknownDomain { name: Some("hall-9".into()) },
        Refusal::UnknownDomain { name: None },
        Refusal::UnknownMember { name: Some("m9".into()) },
        Refusal::UnknownMember { name: None },
        Refusal::MemberExists { member: one },
        Refusal::TooManyMembers,
        Refusal::MemberDown { member: one },
        Refusal::LearnerOnlyReads { member: one },
        Refusal::NoLeader { up: 1, voters: 3 },
        Refusal::LeaderNotReached { member: one, leader: member(3) },
        Refusal::NotALearner { member: one },
        Refusal::NotAVoter { member: one },
        Refusal::TooManyLearners { learner: one },
        Refusal::LearnerNotReady { member: one },
        Refusal::NotEnoughStarted { started: 1, quorum: 2 },
        Refusal::UnhealthyCluster { silent: Members::first(2) },
        Refusal::NoSnapshot,
    ]
}

#[test]
fn every_event_and_refusal_is_a_sentence_of_its_own_that_names_what_it_is_about() {
    let world = Text::TwoSites.world();
    for lang in Lang::ALL {
        let mut sentences = BTreeSet::new();
        for event in events() {
            let sentence = words::event(&world, &event, lang);
            says_something(&sentence, lang);
            let about = ["m1", "site-a", "過半数", "quorum"];
            assert!(about.iter().any(|name| sentence.contains(name)), "{event:?}: {sentence}");
            println!("{sentence}");
            sentences.insert(sentence);
        }
        // `Free` and `Disturbed` have the same text with different times; `Kept` and `Returned` are
        // identical.
        assert_eq!(sentences.len(), events().len() - 1, "messages are distinct");
        for refusal in refusals() {
            let sentence = words::refusal(&world, &refusal, lang);
            says_something(&sentence, lang);
            println!("{sentence}");
            assert!(sentences.insert(sentence), "{refusal:?} duplicates another message");
        }
    }
    let rules: BTreeSet<Rule> = refusals().iter().map(Refusal::rule).collect();
    assert_eq!(rules.len(), Rule::ALL.len(), "a rule is missing from the list of rejections");
}

#[test]
fn every_fixed_text_speaks_its_language() {
    for lang in Lang::ALL {
        for &rule in Rule::ALL {
            says_something(words::rule(rule, lang), lang);
        }
        for kind in Kind::ALL {
            says_something(words::kind(kind, lang), lang);
        }
        for work in Work::ALL {
            says_something(words::work(work, lang), lang);
        }
        for text in Text::ALL {
            says_something(words::picture(text, lang), lang);
        }
        for actor in [Actor::Fate, Actor::Client, Actor::Operator] {
            says_something(words::actor(actor, lang), lang);
        }
        for correction in Departure::ALL {
            says_something(correction.text(lang), lang);
        }
    }
}

/// Every state after one or two failures has a verdict, and a lost quorum is shown as a danger.
#[test]
fn every_state_has_a_verdict() {
    let mut seen = BTreeSet::new();
    for text in Text::ALL {
        let start = text.world();
        let domains: Vec<_> = start.placement().domain_ids().iter().collect();
        for &one in &domains {
            for &other in &domains {
                let mut world: World = start.clone();
                world.apply(&Command::Fail(Domains::one(one).with(other))).unwrap();
                for lang in Lang::ALL {
                    let verdict = words::verdict(&world, lang);
                    says_something(&verdict.sentence, lang);
                    says_something(&verdict.reason, lang);
                    assert_eq!(verdict.tone == Tone::Danger, world.leader().is_none(), "{verdict:?}");
                    if let Some(points) = words::single_points(&world, lang) {
                        says_something(&points, lang);
                        assert!(world.leader().is_some());
                    }
                    seen.insert(verdict.whole(lang));
                }
            }
        }
        for kind in Kind::ALL {
            let change = start.placement().change_for(kind);
            for lang in Lang::ALL {
                says_something(&words::change(&start, kind, change, lang), lang);
            }
        }
    }
    assert!(seen.len() >= 20, "{seen:#?}");
}

#[test]
fn the_article_s_rows_read_well() {
    let mut world = Text::TwoSites.world();
    let said = |world: &World, lang| words::verdict(world, lang).whole(lang);
    assert_eq!(said(&world, Lang::Ja), "etcd は、3 票のうち 2 票がそろえば書ける。あと 1 票なら失える。");
    assert_eq!(words::single_points(&world, Lang::Ja).unwrap(), "単一障害点：site-a、switch-a と ups-a。");
    let vpn = Domains::one(world.domain_named("vpn").unwrap());
    world.apply(&Command::Fail(vpn)).unwrap();
    assert_eq!(
        said(&world, Lang::Ja),
        "書けるのは m1 と m2 だけ。m3 から読めるのは、古いかもしれない値だけ。"
    );
    assert_eq!(
        said(&world, Lang::En),
        "Only m1 and m2 can write. m3 can still answer reads, but maybe with old data."
    );
    let site = world.placement().change_for(Kind::Site);
    assert_eq!(
        words::change(&world, Kind::Site, site, Lang::En),
        "So that any one site may be lost: Move 1 of the voters to another site. A new site is needed: 1."
    );
}

/// Checks the four questions and the runbook for every built-in placement and every leader.
#[test]
fn every_placement_gets_its_answers_and_its_runbook() {
    for text in Text::ALL {
        for leader in 1..=3 {
            let mut world = text.world();
            world.apply(&Command::MoveLeader(member(leader))).unwrap();
            for lang in Lang::ALL {
                let answers = words::answers(&world, lang);
                assert!(answers.iter().all(|lines| !lines.is_empty()));
                answers.iter().flatten().for_each(|line| says_something(line, lang));
                let runbook = words::runbook(&world, lang);
                runbook.lines().for_each(|line| says_something(line, lang));
                assert!(runbook.lines().count() >= 8, "{runbook}");
            }
        }
    }
}

#[test]
fn the_article_s_placement_is_answered() {
    let mut world = Text::TwoSites.world();
    let [_, sites, lines, left] = words::answers(&world, Lang::En);
    assert_eq!(sites[0], "Sites that may be lost while a quorum is left: site-b.");
    assert_eq!(sites[1], "Sites that take all writes with them: site-a.");
    assert_eq!(lines, ["When vpn is cut the leader m1 stays."]);
    assert!(left[0].starts_with("Without site-a nobody can write. m3 can only return"), "{left:?}");
    assert_eq!(left[1], "Without site-b writes go through m1 and m2.");
    assert!(words::runbook(&world, Lang::En).contains("m3, may lack committed writes"));
    world.apply(&Command::MoveLeader(member(3))).unwrap();
    let [_, _, lines, _] = words::answers(&world, Lang::En);
    let cut =
        "When vpn is cut the leader m3 steps down within 0.9 to 2 s, and nobody can write for 0.8 to 4 s.";
    assert_eq!(lines, [cut]);
    assert!(words::runbook(&world, Lang::En).contains("m3, has every committed write"));
    println!("{}", words::runbook(&world, Lang::Ja));
}
