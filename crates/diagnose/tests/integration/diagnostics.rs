//! Properties of every diagnostic, whatever its cause.

use crate::support::{Grade, Input, all_cases, cases};
use tsunagu_diagnose::{Diagnostics, Resolution, diagnose_all};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::read;

/// Returns the name, text and diagnostics of every Kubernetes case in every format.
fn diagnose_cases(lang: Lang) -> Vec<(String, String, Diagnostics)> {
    let cases = all_cases()
        .into_iter()
        .filter(|case| case.expected["object"] != "etcd");
    let inputs = cases.flat_map(|case| {
        case.inputs()
            .into_iter()
            .map(move |input| (format!("{}/{}", case.name, input.format), input.text))
    });
    inputs
        .map(|(name, text)| {
            let diagnostics = diagnose_all(&read(&text), lang);
            (name, text, diagnostics)
        })
        .collect()
}

#[test]
fn placeholder_names_never_appear_in_output() {
    for (name, text, diagnostics) in Lang::ALL.into_iter().flat_map(diagnose_cases) {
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
            .flat_map(|diagnostic| &diagnostic.reasons)
            .flat_map(|reason| &reason.objects);
        for object in objects.filter_map(|object| object.rsplit('/').next()) {
            assert!(text.contains(object), "{name}: {object}");
        }
    }
}

#[test]
fn stuck_object_cites_lines_and_has_a_complete_or_manual_fix() {
    let mut violations = Vec::new();
    for (name, _, diagnostics) in diagnose_cases(Lang::En) {
        // An object that the API server rejected does not exist, so it cannot be simulated.
        let stuck = diagnostics.items.iter().filter(|candidate| {
            candidate.resolution == Resolution::Never && !candidate.headline.contains("API server")
        });
        for diagnostic in stuck {
            let complete = diagnostic
                .fixes
                .iter()
                .any(|fix| !fix.manual || !fix.manual_steps.is_empty());
            let cites_lines = diagnostic.reasons.iter().all(|reason| {
                !reason.lines.is_empty() || reason.message.ends_with("before you apply a fix.")
            });
            if !complete || !cites_lines {
                violations.push(format!(
                    "{name}, complete {complete}, lines {cites_lines}: {}",
                    diagnostic.headline
                ));
            }
        }
    }
    assert!(violations.is_empty(), "{violations:#?}");
}

/// The recorded `get` output has all kinds, so it stands in for any table. The YAML stands in for
/// anything else that was not recorded.
#[test]
fn following_the_next_steps_makes_a_diagnostic_conclusive() {
    let mut rounds = [0; 3];
    let mut unresolved = Vec::new();
    let mut cases = cases();
    cases.retain(|case| {
        case.section("yaml").is_some() && case.grade(&case.text(), false) == Grade::Correct
    });
    for case in cases {
        for Input {
            format, mut text, ..
        } in case.inputs()
        {
            let round = (0..rounds.len()).find(|_| {
                let correct = case.grade(&text, false) == Grade::Correct;
                for step in diagnose_all(&read(&text), Lang::En).next_steps {
                    let words: Vec<&str> = step.command.split(' ').collect();
                    let section = if words.contains(&"yaml") {
                        "yaml".into()
                    } else if words[1] == "get" {
                        "get".into()
                    } else {
                        format!("describe-{}", words[2])
                    };
                    let output = case
                        .section(&section)
                        .or(case.section("yaml"))
                        .unwrap_or_default();
                    text = format!("{text}\n$\n{output}\n$\n");
                }
                correct
            });
            match round {
                Some(round) => rounds[round] += 1,
                None => unresolved.push(format!("{}/{format}", case.name)),
            }
        }
    }
    println!("correct after 0, 1 and 2 next steps: {rounds:?}; unresolved: {unresolved:?}");
    assert!(unresolved.is_empty());
    assert!(rounds[1] > 10 * rounds[2]);
}
