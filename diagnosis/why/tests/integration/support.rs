//! Loads the fixtures and grades diagnostics against them. A fixture has terminal output, recorded
//! on a real control plane or adapted from a public report, and the expected diagnosis.
//! `tests/fixtures/README.md` describes the file format.

use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use tsunagu_i18n::Lang;
use tsunagu_parser::read;
use tsunagu_why::{Diagnostics, LocalizedDiagnostic, LocalizedFix, diagnose_all, diagnose_objects};

const FIXTURES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures");

/// A fixture: named sections of terminal output, and the expected diagnosis.
pub(crate) struct Case {
    pub(crate) name: String,
    pub(crate) expected: Value,
    sections: Vec<(String, String)>,
}

/// A case in one of the formats in which a user may have it.
pub(crate) struct Input {
    /// The name of the format, such as `describe` or `yaml`.
    pub(crate) format: &'static str,
    pub(crate) text: String,
    pub(crate) completeness: Completeness,
}

/// Whether an input has everything that is needed for a conclusive diagnosis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Completeness {
    Complete,
    Partial,
}

/// How well a diagnostic matches the expectation of its case.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Grade {
    Correct,
    /// It is inconclusive, but suggests a command that would decide it.
    Unknown,
    /// It is inconclusive and suggests no command, or its resolution is correct but its cause,
    /// object names or recovery time are not.
    Vague,
    /// It is conclusive, but its resolution is not the expected one.
    Wrong,
}

/// Returns whether `TSUNAGU_FULL=1` is set, which runs the slow tests on all of their inputs.
pub(crate) fn is_full_run() -> bool {
    std::env::var_os("TSUNAGU_FULL").is_some_and(|value| value == "1")
}

/// Returns every input in a full run, and otherwise every fifth. A recorded case usually has three
/// or four formats, so a step of five does not always pick the same format.
pub(crate) fn sample<T>(inputs: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    let step = if is_full_run() { 1 } else { 5 };
    inputs.into_iter().step_by(step)
}

/// Returns the files of a folder below `tests/fixtures`, sorted by name.
pub(crate) fn fixture_files(folder: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(Path::new(FIXTURES).join(folder)).unwrap();
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    files.retain(|file| !file.file_name().unwrap().to_string_lossy().starts_with('.'));
    files.sort();
    files
}

/// Returns the contents of `tests/fixtures/dumps/{name}.yaml`.
pub(crate) fn recorded_dump(name: &str) -> String {
    fs::read_to_string(format!("{FIXTURES}/dumps/{name}.yaml")).unwrap()
}

/// Returns the cases that come from real clusters: recordings and public reports.
pub(crate) fn cases() -> Vec<Case> {
    ["recorded", "reported"]
        .into_iter()
        .flat_map(cases_in)
        .collect()
}

/// Returns the cases that have a full expected diagnosis. Those in `field` do not.
pub(crate) fn all_cases() -> Vec<Case> {
    ["recorded", "reported", "synthetic", "regressions"]
        .into_iter()
        .flat_map(cases_in)
        .collect()
}

/// Returns the cases of one folder below `tests/fixtures`.
pub(crate) fn cases_in(folder: &str) -> Vec<Case> {
    fixture_files(folder)
        .iter()
        .map(|file| Case::load(file))
        .collect()
}

/// Loads one case, such as `recorded/rolling-update`.
pub(crate) fn case(name: &str) -> Case {
    Case::load(Path::new(&format!("{FIXTURES}/{name}.txt")))
}

/// Diagnoses an input, in English.
pub(crate) fn report(input: &str) -> Diagnostics {
    diagnose_all(&read(input), Lang::En)
}

/// Returns the first diagnostic of an input.
pub(crate) fn diagnose(input: &str) -> LocalizedDiagnostic {
    report(input).items.remove(0)
}

/// Returns the only diagnostic of an input.
#[track_caller]
pub(crate) fn diagnose_one(input: &str) -> LocalizedDiagnostic {
    let mut diagnostics = report(input).items;
    assert_eq!(diagnostics.len(), 1, "{input}\n{diagnostics:#?}");
    diagnostics.remove(0)
}

/// Diagnoses one object, such as `pod/db-0`.
pub(crate) fn diagnose_object(input: &str, object: &str) -> LocalizedDiagnostic {
    let mut diagnostics = diagnose_objects(&read(input), &[object], Lang::En).unwrap();
    diagnostics.items.remove(0)
}

/// Diagnoses the fixture with the given name, in English.
pub(crate) fn diagnose_case(name: &str) -> Diagnostics {
    report(&case(name).text())
}

/// Returns the first diagnostic of [`diagnose_case`].
pub(crate) fn first_diagnostic(name: &str) -> LocalizedDiagnostic {
    diagnose_case(name).items.remove(0)
}

/// Returns the instructions of all steps of a fix.
pub(crate) fn instructions(fix: &LocalizedFix) -> String {
    Vec::from_iter(fix.steps.iter().map(|step| fix.instruction(step))).join(" ")
}

/// Returns the warnings of all steps of a fix.
pub(crate) fn warnings(fix: &LocalizedFix) -> Vec<&str> {
    fix.risks().map(|risk| risk.message.as_str()).collect()
}

#[track_caller]
pub(crate) fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "no {part:?} in {text:?}");
}

#[track_caller]
pub(crate) fn assert_starts_with(text: &str, start: &str) {
    assert!(text.starts_with(start), "no leading {start:?} in {text:?}");
}

impl Case {
    /// Reads a fixture file.
    pub(crate) fn load(file: &Path) -> Case {
        let text = fs::read_to_string(file).unwrap();
        let (head, rest) = text.split_once('\n').unwrap();
        let sections = rest.split("%% ").skip(1).map(|section| {
            let (name, text) = section.split_once('\n').unwrap();
            (name.to_owned(), text.to_owned())
        });
        Case {
            name: file.file_stem().unwrap().to_string_lossy().into(),
            expected: serde_json::from_str(head).unwrap(),
            sections: sections.collect(),
        }
    }

    pub(crate) fn section(&self, name: &str) -> Option<&str> {
        Some(&self.sections.iter().find(|(known, _)| known == name)?.1)
    }

    /// Returns the case in each format that its sections allow.
    pub(crate) fn inputs(&self) -> Vec<Input> {
        let all = ["get", "describe-pod", "describe-pvc", "events"];
        let formats: [(&str, &[&str], Completeness); 5] = [
            ("all", &all, Completeness::Complete),
            ("describe", &["describe-pod"], Completeness::Partial),
            ("events", &["events"], Completeness::Partial),
            ("yaml", &["yaml"], Completeness::Complete),
            ("paste", &["paste"], Completeness::Complete),
        ];
        let join = |names: &[&str]| {
            let parts = names.iter().filter_map(|name| self.section(name));
            parts.collect::<Vec<_>>().join("\n")
        };
        formats
            .into_iter()
            .map(|(format, sections, completeness)| Input {
                format,
                text: join(sections),
                completeness,
            })
            .filter(|input| !input.text.is_empty())
            .collect()
    }

    /// Returns the text of the case in its first format.
    pub(crate) fn text(&self) -> String {
        self.inputs().remove(0).text
    }

    pub(crate) fn grade(&self, text: &str, completeness: Completeness) -> Grade {
        grade(&self.expected, &report(text), completeness)
    }

    /// Returns the diagnostic for the blocked object of the case. If several objects are healthy,
    /// they share one diagnostic whose object is `all`.
    pub(crate) fn subject_diagnostic<'a>(
        &self,
        diagnostics: &'a Diagnostics,
    ) -> Option<&'a LocalizedDiagnostic> {
        let name = object_name(self.expected["object"].as_str().unwrap());
        diagnostics.items.iter().find(|diagnostic| {
            let mut cited = diagnostic.reasons.iter().flat_map(|reason| &reason.objects);
            object_name(&diagnostic.object) == name
                || (diagnostic.object == "all" && cited.any(|object| object_name(object) == name))
        })
    }
}

/// Returns the name in `kind/name`.
fn object_name(object: &str) -> &str {
    object.rsplit('/').next().unwrap()
}

/// Compares diagnostics with the expectation of a case. A complete input is also checked for the
/// expected names and recovery time.
pub(crate) fn grade(
    expected: &Value,
    diagnostics: &Diagnostics,
    completeness: Completeness,
) -> Grade {
    let output = serde_json::to_value(diagnostics).unwrap();
    let object = expected["object"].as_str().unwrap();
    let resolution = &expected["resolution"];
    let cause = &expected["cause"];
    let items = output["diagnoses"].as_array().unwrap();
    let has_next_steps = !output["next_steps"].as_array().unwrap().is_empty();
    let inconclusive = if has_next_steps {
        Grade::Unknown
    } else {
        Grade::Vague
    };

    // An expected object such as `pod/?` has no name in the input, so any diagnostic matches.
    let is_subject = |diagnostic: &&Value| {
        object.ends_with('?')
            || object_name(object) == object_name(diagnostic["object"].as_str().unwrap())
    };
    let healthy = resolution == "healthy";
    // If no diagnostic is about the expected object, grade the first one instead. A healthy object
    // needs no diagnostic.
    let found = items
        .iter()
        .find(is_subject)
        .or_else(|| items.first().filter(|_| !healthy));
    let Some(actual) = found else {
        return if healthy || (resolution == "unknown" && has_next_steps) {
            Grade::Correct
        } else {
            inconclusive
        };
    };
    // A PVC that no pod uses never binds but is also healthy, so accept either resolution.
    if cause == "waits-for-first-consumer"
        && cause == &actual["cause"]
        && (actual["resolution"] == "healthy" || actual["resolution"] == "needs-action")
    {
        return Grade::Correct;
    }

    match actual["resolution"].as_str().unwrap() {
        "unknown" if resolution == "unknown" && has_next_steps => Grade::Correct,
        "unknown" => inconclusive,
        actual_resolution if resolution != actual_resolution => Grade::Wrong,
        "healthy" => Grade::Correct,
        _ if cause != &actual["cause"] => Grade::Vague,
        _ => {
            let text = actual.to_string();
            let mut names = expected["names"].as_array().into_iter().flatten();
            let has_names = names.all(|name| text.contains(object_name(name.as_str().unwrap())));
            let range = |value: &Value| Some(value[0].as_u64()?..=value[1].as_u64()?);
            let is_time_wrong = range(&expected["recovery_seconds"])
                .zip(range(&actual["recovery_seconds"]))
                .is_some_and(|(a, b)| b.end() < a.start() || a.end() < b.start());
            if completeness == Completeness::Complete && (!has_names || is_time_wrong) {
                Grade::Vague
            } else {
                Grade::Correct
            }
        }
    }
}

/// Asserts that the fix has exactly one command for each of these fragments, in order.
#[track_caller]
pub(crate) fn assert_commands(fix: &LocalizedFix, fragments: &[&str]) {
    let lines = &fix.commands;
    let matches = lines
        .iter()
        .zip(fragments)
        .all(|(line, fragment)| line.contains(fragment));
    assert!(matches && lines.len() == fragments.len(), "{lines:#?}");
}
