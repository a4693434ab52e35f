//! Properties of every diagnostic, whatever its cause.

use crate::support::{Verdict, all_cases, cases};
use tsunagu_diagnose::{Diagnostics, Resolution, diagnose_all};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::read;

/// Returns the name, text and diagnostics of every Kubernetes case in every format.
fn all(lang: Lang) -> Vec<(String, String, Diagnostics)> {
    let cases = all_cases()
        .into_iter()
        .filter(|case| case.expected["object"] != "etcd");
    let forms = cases.flat_map(|case| {
        case.forms()
            .into_iter()
            .map(move |(form, text, _)| (format!("{}/{form}", case.name), text))
    });
    forms
        .map(|(name, text)| {
            let diagnostics = diagnose_all(&read(&text), lang);
            (name, text, diagnostics)
        })
        .collect()
}

#[test]
fn placeholder_names_never_appear_in_output() {
    for (name, text, diagnostics) in Lang::ALL.into_iter().flat_map(all) {
        assert!(
            !serde_json::to_string(&diagnostics)
                .expect("JSON")
                .contains("\\u000"),
            "{name}: {diagnostics:?}"
        );
        // A name may be wrapped across lines.
        let text = text.replace([' ', '\n', '│'], "");
        let objects = diagnostics
            .items
            .iter()
            .flat_map(|diagnostic| &diagnostic.because)
            .flat_map(|reason| &reason.objects);
        for object in objects.filter_map(|object| object.rsplit('/').next()) {
            assert!(text.contains(object), "{name}: {object}");
        }
    }
}

#[test]
fn stuck_object_cites_lines_and_has_a_complete_or_manual_fix() {
    let mut lacking = Vec::new();
    for (name, _, diagnostics) in all(Lang::En) {
        // An object that the API server rejected does not exist, so it cannot be simulated.
        for diagnostic in diagnostics.items.iter().filter(|candidate| {
            candidate.resolution == Resolution::Never && !candidate.sentence.contains("API server")
        }) {
            let complete = diagnostic
                .fixes
                .iter()
                .any(|fix| !fix.manual || !fix.manual_steps.is_empty());
            let cites_lines = diagnostic.because.iter().all(|reason| {
                !reason.lines.is_empty() || reason.sentence.ends_with("before you apply a fix.")
            });
            if !complete || !cites_lines {
                lacking.push(format!(
                    "{name}, complete {complete}, lines {cites_lines}: {}",
                    diagnostic.sentence
                ));
            }
        }
    }
    assert!(lacking.is_empty(), "{lacking:#?}");
}

/// The recorded `get` output has all kinds, so it stands in for any table. The YAML stands in for
/// anything else that was not recorded.
#[test]
fn following_the_next_steps_makes_a_diagnostic_conclusive() {
    let (mut rounds, mut unresolved) = ([0; 3], Vec::new());
    for case in cases().iter().filter(|case| {
        case.section("yaml").is_some() && case.grade(&case.forms()[0].1, false) == Verdict::Correct
    }) {
        for (form, mut text, _) in case.forms() {
            let round = (0..rounds.len()).find(|_| {
                let correct = case.grade(&text, false) == Verdict::Correct;
                for step in diagnose_all(&read(&text), Lang::En).next_steps {
                    let words: Vec<&str> = step.command.split(' ').collect();
                    let section = if words.contains(&"yaml") {
                        "yaml".into()
                    } else if words[1] == "get" {
                        "get".into()
                    } else {
                        format!("describe-{}", words[2])
                    };
                    text = format!(
                        "{text}\n$\n{}\n$\n",
                        case.section(&section)
                            .or(case.section("yaml"))
                            .unwrap_or_default()
                    );
                }
                correct
            });
            match round {
                Some(round) => rounds[round] += 1,
                None => unresolved.push(format!("{}/{form}", case.name)),
            }
        }
    }
    println!("correct after 0, 1 and 2 next steps: {rounds:?}; unresolved: {unresolved:?}");
    assert!(unresolved.is_empty());
    assert!(rounds[1] > 10 * rounds[2]);
}
