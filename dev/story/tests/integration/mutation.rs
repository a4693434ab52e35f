//! Mutation tests: changing any expected value in a story must make exactly that check fail, and
//! misspelling any key must not go unnoticed.

use crate::support::{run, stories};
use serde_saphyr::granit_parser::{Event, Parser};
use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use tsunagu_story::{Location, Report, Story};
use tsunagu_tests::stride;

const MUTANT: &str = "mutant.yaml";

/// Whitespace-separated YAML values to substitute for an expected value. The first one that differs
/// from the original and is valid in its place is used.
const REPLACEMENTS: &[&str] = &[
    // Generic values, and those of the `volume` model.
    "[somebody] absent {} ok still-mounted true false somewhere 1 1s never",
    // The `quorum` model.
    "member-down no-leader m1 kept",
    // The `cluster` model.
    "container-creating [container-creating]",
    "NOT_FOUND NODE_READY SINGLE_NODE_WRITER Resizing",
    // The `sandbox` model.
    "busy [empty-dir-stuck] Expired cold Suspended",
    "starting exited present Released all root",
    // The `outage` model.
    "none taint [taint] no-failed-domains",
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
        for (index, check) in report.checks.iter().enumerate().step_by(check_stride) {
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
            if mutant.checks[index].passed || !reported {
                problems.push(format!("{name} still passes after mutation"));
            }
            let others_fail = mutant
                .checks
                .iter()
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

/// A key of a mapping in a story.
struct Key {
    /// The keys that lead to this one, and the key itself.
    path: Vec<String>,
    line: usize,
    /// The byte offset just after the key.
    end: usize,
}

/// Returns the keys of all mappings in a YAML document.
fn keys(text: &str) -> Vec<Key> {
    let mut keys = Vec::new();
    let mut path: Vec<String> = Vec::new();
    // For each open collection, whether it is a mapping whose next node is a key. `None` is a list.
    let mut open: Vec<Option<bool>> = Vec::new();
    for (event, span) in Parser::new_from_str(text).map(Result::unwrap) {
        match event {
            Event::Scalar { value: key, .. } if open.last() == Some(&Some(true)) => {
                path.push(key.into_owned());
                keys.push(Key {
                    path: path.clone(),
                    line: span.start.line(),
                    end: span.end.byte_offset().unwrap(),
                });
                *open.last_mut().unwrap() = Some(false);
                continue;
            }
            Event::MappingStart { .. } => {
                open.push(Some(true));
                continue;
            }
            Event::SequenceStart { .. } => {
                open.push(None);
                continue;
            }
            Event::MappingEnd { .. } | Event::SequenceEnd { .. } => drop(open.pop()),
            Event::Scalar { .. } | Event::Alias { .. } => {}
            _ => continue,
        }
        // A value has ended.
        if let Some(Some(expects_key)) = open.last_mut() {
            *expects_key = true;
            path.pop();
        }
    }
    keys
}

/// Misspells each key of every story, once for each model and path.
#[test]
fn every_misspelled_key_is_rejected() {
    let mut seen = BTreeSet::new();
    let mut problems = Vec::new();
    for file in stories() {
        let text = fs::read_to_string(&file).unwrap();
        let model = Story::open(&file).unwrap().model;
        for Key { path, line, end } in keys(&text) {
            if !seen.insert((model, path.clone())) {
                continue;
            }
            // No field, action or object has an uppercase last letter.
            let mutant = [&text[..end], "X", &text[end..]].concat();
            let misspelled = format!("`{}X`", path.last().unwrap());
            match Story::read(MUTANT, mutant.as_bytes()) {
                Err(error)
                    if error.to_string().starts_with(&format!("{MUTANT}:{line}:"))
                        && error.message.contains(&misspelled) => {}
                other => problems.push(format!(
                    "{}:{line}: {misspelled}: {other:?}",
                    file.display()
                )),
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert!(
        seen.len() > 1000,
        "only {} keys were misspelled",
        seen.len()
    );
}
