//! Reads the samples of what users have stored. `tests/stored/README.md` describes the file.

use serde_json::Value;

/// The path of the samples in the repository.
pub const PATH: &str = "tests/stored/samples.jsonl";
/// The text of that file.
pub const TEXT: &str = include_str!("../stored/samples.jsonl");
const KINDS: [&str; 5] = [
    "figure link",
    "playground link",
    "localStorage",
    "export",
    "challenge file",
];

/// Something that a user has stored, and the state that it must open to.
pub struct Sample {
    /// The number of its line.
    pub line: usize,
    /// The link, the file, or the contents of `localStorage`.
    pub stored: Value,
    /// The state, from its last correction if it has one.
    pub opens: Value,
}

/// Returns the samples of a kind.
///
/// # Panics
/// If a line is malformed.
#[must_use]
pub fn samples(kind: &str) -> Vec<Sample> {
    let lines: Vec<Value> = TEXT.lines().map(|line| line.parse().expect(line)).collect();
    for (line, value) in (1..).zip(&lines) {
        let corrected = value["corrects"].as_u64().filter(|&it| it < line);
        assert!(
            KINDS.iter().any(|kind| value["kind"] == *kind)
                || corrected.is_some() && value["why"].is_string(),
            "line {line} needs a known kind, or an earlier line that it corrects and why"
        );
    }
    let sample = |(line, value): (usize, &Value)| {
        let correction = lines.iter().rfind(|other| other["corrects"] == line);
        Sample {
            line,
            stored: value["stored"].clone(),
            opens: correction.unwrap_or(value)["opens"].clone(),
        }
    };
    let lines = (1..).zip(&lines).filter(|(_, value)| value["kind"] == kind);
    lines.map(sample).collect()
}

/// Asserts that each sample of a kind opens to its state. `open` returns the state that a sample
/// has now, if that is not the expected one.
///
/// # Panics
/// With a line for each sample that opens to another state.
#[track_caller]
pub fn assert_all_open(kind: &str, open: impl Fn(&Sample) -> Option<Value>) {
    let samples = samples(kind);
    let failure = |sample: &Sample| Some(format!("line {} opens {}", sample.line, open(sample)?));
    let failures: Vec<_> = samples.iter().filter_map(failure).collect();
    assert!(
        !samples.is_empty() && failures.is_empty(),
        "{PATH}:\n{}",
        failures.join("\n")
    );
}

/// Returns the names of an enum's variants, as serde knows them.
#[must_use]
pub fn variants<T: serde::de::DeserializeOwned>() -> Vec<String> {
    // Serde's error for an unknown variant lists all of them, each between backticks.
    let error = serde_json::from_str::<T>(r#""?""#)
        .err()
        .unwrap()
        .to_string();
    let names: Vec<_> = error
        .split('`')
        .skip(3)
        .step_by(2)
        .map(Into::into)
        .collect();
    assert!(!names.is_empty(), "{error}");
    names
}
