//! Sessions with known answers, from outside the project. `docs/test-data.md` has their origin.

use fancy_regex::Regex;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fs;

use tsunagu_playground::Status;

#[derive(Deserialize)]
struct Case {
    scenario: Option<String>,
    files: BTreeMap<String, String>,
    steps: Vec<Step>,
}

#[derive(Deserialize)]
struct Step {
    run: String,
    ok: bool,
    /// A regular expression for a part of the output.
    #[serde(default, rename = "match")]
    pattern: String,
}

fn first_difference(case: &Case) -> Option<String> {
    let mut terminal = super::start_with(&format!(
        "scenario: {}",
        case.scenario.as_deref().unwrap_or("null")
    ))
    .expect("it exists");
    for (name, text) in &case.files {
        terminal.write_file(name, text);
    }
    case.steps.iter().find_map(|Step { run, ok, pattern }| {
        let output = terminal.run(run);
        let is_watch = run.split(' ').any(|it| it == "-w" || it == "--watch");
        let succeeded =
            output.status == Status::Success || (output.status == Status::Interrupted && is_watch);
        // As in Python, for which they were written, `$` also matches before the last newline.
        let texts = [&output.text, output.text.trim_end_matches('\n')];
        let regex = Regex::new(pattern).expect(pattern);
        let is_match = texts.iter().any(|it| regex.is_match(*it).expect(pattern));
        (output.status == Status::NotSimulated || succeeded != *ok || !is_match).then(|| {
            format!(
                "{run} [{}] should match {pattern}\n{}",
                output.status, output.text
            )
        })
    })
}

fn check(folder: &str) {
    let entries = fs::read_dir(format!(
        "{}/tests/cases/{folder}",
        env!("CARGO_MANIFEST_DIR")
    ));
    let differences = String::from_iter(entries.expect(folder).filter_map(|entry| {
        let path = entry.expect(folder).path();
        let case = serde_json::from_slice(&fs::read(&path).expect(folder)).expect(folder);
        Some(format!(
            "{}: {}\n",
            path.display(),
            first_difference(&case)?
        ))
    }));
    assert!(differences.is_empty(), "{differences}");
}

#[test]
fn conformance() {
    check("conformance");
}

#[test]
fn fidelity() {
    check("fidelity");
}

#[test]
fn walkthroughs() {
    check("walkthroughs");
}

#[test]
fn fidelity_2() {
    check("fidelity-2");
}

#[test]
fn fidelity_3() {
    check("fidelity-3");
}

#[test]
fn fidelity_4() {
    check("fidelity-4");
}
