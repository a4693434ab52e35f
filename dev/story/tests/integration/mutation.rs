//! Mutation tests: changing any expected value in a story must make exactly that check fail.

use crate::support::{run, stories, stride};
use std::fs;
use std::ops::Range;
use tsunagu_story::{Location, Report};

const MUTANT: &str = "mutant.yaml";

/// Whitespace-separated YAML values to substitute for an expected value. The first one that differs
/// from the original and is valid in its place is used.
const REPLACEMENTS: &[&str] = &[
    // Generic values, and those of the `volume` model.
    "[somebody] absent {} ok still-mounted user kubelet true false somewhere 1 1s never",
    // The `quorum` model.
    "member-down no-leader environment client m1 kept",
    // The `cluster` model.
    "container-creating [container-creating] environment",
    "NOT_FOUND NODE_READY SINGLE_NODE_WRITER Resizing",
    // The `sandbox` model.
    "busy orchestrator fault [empty-dir-stuck] Expired cold Suspended",
    "starting exited present Released all root",
    // The `blackout` model.
    "none working taint [taint] on-unreachable-node no-failed-domains",
];

/// Returns the byte range of the scalar or flow collection that starts at `location`.
fn value_range(text: &str, location: Location) -> Range<usize> {
    let line_start: usize = text
        .split_inclusive('\n')
        .take(location.line - 1)
        .map(str::len)
        .sum();
    let mut characters = text[line_start..].char_indices();
    let (column_offset, _) = characters.nth(location.column - 1).unwrap();
    let start = line_start + column_offset;

    let mut depth = 0;
    for (offset, character) in text[start..].char_indices() {
        match character {
            '[' | '{' => depth += 1,
            ']' | '}' if depth == 1 => return start..start + offset + 1,
            ']' | '}' if depth > 1 => depth -= 1,
            ',' | '}' | ']' | '\n' | ' ' if depth == 0 => return start..start + offset,
            _ => {}
        }
    }
    start..text.len()
}

/// Runs the story with a different valid value at `location`.
fn run_mutant(text: &str, location: Location) -> Option<Report> {
    let range = value_range(text, location);
    REPLACEMENTS
        .iter()
        .flat_map(|values| values.split_whitespace())
        .filter(|value| **value != text[range.clone()])
        .find_map(|value| {
            let mutant = [&text[..range.start], value, &text[range.end..]].concat();
            run(MUTANT, mutant.as_bytes()).ok()
        })
}

#[test]
fn every_expectation_fails_when_mutated() {
    let story_stride = stride(10);
    let check_stride = stride(7);
    let mut mutated = 0;
    let mut problems = Vec::new();
    for path in stories().iter().step_by(story_stride) {
        let text = fs::read_to_string(path).unwrap();
        let report = run(&path.display().to_string(), text.as_bytes()).unwrap();
        for (index, check) in report.checks().enumerate().step_by(check_stride) {
            mutated += 1;
            let name = format!("{}:{}: {}", path.display(), check.location, check.path);
            let Some(mutant) = run_mutant(&text, check.location) else {
                // A step that refers to a nonexistent object is valid only if it expects an
                // `unknown-*` outcome, so that outcome cannot be replaced.
                if !(check.path == "outcome" && check.expected.starts_with("unknown-")) {
                    problems.push(format!("{name} has no valid replacement"));
                }
                continue;
            };
            let prefix = format!("{MUTANT}:{}: ", check.location);
            let reported = mutant
                .failures()
                .any(|failure| failure.starts_with(&prefix));
            if mutant.checks().nth(index).unwrap().passed || !reported {
                problems.push(format!("{name} still passes after mutation"));
            }
            let others_fail = mutant
                .checks()
                .any(|other| !other.passed && other.location != check.location);
            if others_fail {
                problems.push(format!("{name} makes other checks fail"));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert!(
        mutated * story_stride * check_stride >= 400,
        "only {mutated} expectations were mutated"
    );
}
