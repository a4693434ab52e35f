//! Properties of every diagnostic, whatever its cause.

use crate::support::{Verdict, all_cases, cases};
use tsunagu_diagnose::{Answers, Ends, answer};
use tsunagu_kubectl::read;
use tsunagu_words::Lang;

/// Returns the name, text and diagnostics of every Kubernetes case in every format.
fn all(lang: Lang) -> Vec<(String, String, Answers)> {
    let cases = all_cases().into_iter().filter(|case| case.want["object"] != "etcd");
    let forms = cases.flat_map(|case| {
        case.forms().into_iter().map(move |(form, text, _)| (format!("{}/{form}", case.name), text))
    });
    forms
        .map(|(name, text)| {
            let answers = answer(&read(&text), lang);
            (name, text, answers)
        })
        .collect()
}

#[test]
fn no_name_that_was_made_up_for_the_model_gets_out() {
    for (name, text, answers) in Lang::ALL.into_iter().flat_map(all) {
        assert!(!serde_json::to_string(&answers).expect("JSON").contains("\\u000"), "{name}: {answers:?}");
        // A name may be wrapped across lines.
        let text = text.replace([' ', '\n', '│'], "");
        let objects =
            answers.answers.iter().flat_map(|answer| &answer.because).flat_map(|link| &link.objects);
        for object in objects.filter_map(|object| object.rsplit('/').next()) {
            assert!(text.contains(object), "{name}: {object}");
        }
    }
}

#[test]
fn a_wait_without_end_rests_on_lines_and_has_a_complete_or_manual_fix() {
    let mut lacking = Vec::new();
    for (name, _, answers) in all(Lang::En) {
        // An object that the API server rejected does not exist, so it cannot be simulated.
        for answer in answers
            .answers
            .iter()
            .filter(|one| one.ends == Ends::Never && !one.sentence.contains("API server"))
        {
            let complete = answer.ways.iter().any(|way| !way.manual || !way.manual_steps.is_empty());
            let rests = answer
                .because
                .iter()
                .all(|link| !link.lines.is_empty() || link.sentence.starts_with("Before applying a fix"));
            if !complete || !rests {
                lacking.push(format!("{name}, complete {complete}, lines {rests}: {}", answer.sentence));
            }
        }
    }
    assert!(lacking.is_empty(), "{lacking:#?}");
}

/// The recorded `get` output has all kinds, so it stands in for any table. The YAML stands in for
/// anything else that was not recorded.
#[test]
fn doing_what_an_open_answer_asks_settles_it() {
    let (mut rounds, mut unsettled) = ([0; 3], Vec::new());
    for case in cases().iter().filter(|case| {
        case.section("yaml").is_some() && case.judge(&case.forms()[0].1, false) == Verdict::Right
    }) {
        for (form, mut text, _) in case.forms() {
            let round = (0..rounds.len()).find(|_| {
                let right = case.judge(&text, false) == Verdict::Right;
                for ask in answer(&read(&text), Lang::En).ask {
                    let words: Vec<&str> = ask.command.split(' ').collect();
                    let section = if words.contains(&"yaml") {
                        "yaml".into()
                    } else if words[1] == "get" {
                        "get".into()
                    } else {
                        format!("describe-{}", words[2])
                    };
                    text = format!(
                        "{text}\n$\n{}\n$\n",
                        case.section(&section).or(case.section("yaml")).unwrap_or_default()
                    );
                }
                right
            });
            match round {
                Some(round) => rounds[round] += 1,
                None => unsettled.push(format!("{}/{form}", case.name)),
            }
        }
    }
    println!("correct after 0, 1 and 2 next steps: {rounds:?}; unresolved: {unsettled:?}");
    assert!(unsettled.is_empty());
    assert!(rounds[1] > 10 * rounds[2]);
}
