//! Loads the fixtures and grades diagnostics against them. A fixture has terminal output, recorded
//! on a real control plane or adapted from a public report, and the expected diagnosis.
//! `tests/fixtures/README.md` describes the file format.

use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use tsunagu_diagnose::{Diagnostics, LocalizedDiagnostic, diagnose_all};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::read;

const FIXTURES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures");

pub(crate) struct Case {
    pub(crate) name: String,
    pub(crate) expected: Value,
    sections: Vec<(String, String)>,
}

/// The grade of a diagnostic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Verdict {
    Correct,
    /// It is inconclusive, but suggests a command that would decide it.
    Unknown,
    /// It is inconclusive and suggests no command, or only its resolution is correct.
    Vague,
    /// It states something false.
    Wrong,
}

/// Whether `TSUNAGU_FULL=1` asks for the exhaustive form of the slow tests.
pub(crate) fn is_full_run() -> bool {
    std::env::var_os("TSUNAGU_FULL").is_some_and(|value| value == "1")
}

/// The files of a folder below `tests/fixtures`, sorted by name.
pub(crate) fn fixture_files(folder: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(Path::new(FIXTURES).join(folder)).unwrap();
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    files.retain(|file| !file.file_name().unwrap().to_string_lossy().starts_with('.'));
    files.sort();
    files
}

/// The contents of `tests/fixtures/dumps/{name}.yaml`.
pub(crate) fn recorded_dump(name: &str) -> String {
    fs::read_to_string(format!("{FIXTURES}/dumps/{name}.yaml")).unwrap()
}

/// The cases that come from real clusters: recordings and public reports.
pub(crate) fn cases() -> Vec<Case> {
    ["recorded", "reported"]
        .into_iter()
        .flat_map(cases_in)
        .collect()
}

/// The cases of every folder.
pub(crate) fn all_cases() -> Vec<Case> {
    ["recorded", "reported", "synthetic", "regressions"]
        .into_iter()
        .flat_map(cases_in)
        .collect()
}

/// The cases of one folder below `tests/fixtures`.
pub(crate) fn cases_in(folder: &str) -> Vec<Case> {
    fixture_files(folder)
        .iter()
        .map(|file| Case::load(file))
        .collect()
}

/// One case, such as `recorded/rolling-update`.
pub(crate) fn case(name: &str) -> Case {
    Case::load(Path::new(&format!("{FIXTURES}/{name}.txt")))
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

    /// Returns each format in which a user may have the case: its name, its text, and whether it
    /// has everything that is needed.
    pub(crate) fn forms(&self) -> Vec<(&'static str, String, bool)> {
        let all = ["get", "describe-pod", "describe-pvc", "events"];
        let forms: [(&str, &[&str], bool); 5] = [
            ("all", &all, true),
            ("describe", &["describe-pod"], false),
            ("events", &["events"], false),
            ("yaml", &["yaml"], true),
            ("paste", &["paste"], true),
        ];
        let join = |names: &[&str]| {
            let parts = names.iter().filter_map(|name| self.section(name));
            parts.collect::<Vec<_>>().join("\n")
        };
        forms
            .iter()
            .map(|(form, names, complete)| (*form, join(names), *complete))
            .filter(|(_, text, _)| !text.is_empty())
            .collect()
    }

    pub(crate) fn grade(&self, text: &str, complete: bool) -> Verdict {
        grade(
            &self.expected,
            &diagnose_all(&read(text), Lang::En),
            complete,
        )
    }

    /// Returns the diagnostic for the blocked object of the case.
    pub(crate) fn subject_diagnostic<'a>(
        &self,
        diagnostics: &'a Diagnostics,
    ) -> Option<&'a LocalizedDiagnostic> {
        diagnostics.items.iter().find(|diagnostic| {
            last(&diagnostic.object) == last(self.expected["object"].as_str().unwrap())
        })
    }
}

fn last(object: &str) -> &str {
    object.rsplit('/').next().unwrap()
}

pub(crate) fn grade(expected: &Value, got: &Diagnostics, complete: bool) -> Verdict {
    let got = serde_json::to_value(got).unwrap();
    let (object, resolution, cause) = (
        expected["object"].as_str().unwrap(),
        &expected["ends"],
        &expected["cause"],
    );
    let all = got["answers"].as_array().unwrap();
    let has_next_steps = !got["ask"].as_array().unwrap().is_empty();
    let inconclusive = if has_next_steps {
        Verdict::Unknown
    } else {
        Verdict::Vague
    };
    let same = |diagnostic: &&Value| {
        object.ends_with('?') || last(object) == last(diagnostic["object"].as_str().unwrap())
    };
    let healthy = resolution == "healthy";
    let found = all
        .iter()
        .find(same)
        .or_else(|| all.first().filter(|_| !healthy));
    let Some(actual) = found else {
        return if healthy || (resolution == "unknown" && has_next_steps) {
            Verdict::Correct
        } else {
            inconclusive
        };
    };
    if cause == "waits-for-first-consumer"
        && cause == &actual["cause"]
        && (actual["ends"] == "healthy" || actual["ends"] == "never")
    {
        return Verdict::Correct;
    }
    match actual["ends"].as_str().unwrap() {
        "unknown" if resolution == "unknown" && has_next_steps => Verdict::Correct,
        "unknown" => inconclusive,
        actual_resolution if resolution != actual_resolution => Verdict::Wrong,
        "healthy" => Verdict::Correct,
        _ if cause != &actual["cause"] => Verdict::Vague,
        _ => {
            let text = actual.to_string();
            let named = expected["names"]
                .as_array()
                .into_iter()
                .flatten()
                .all(|name| text.contains(last(name.as_str().unwrap())));
            let span = |value: &Value| Some((value[0].as_u64()?, value[1].as_u64()?));
            let disjoint = matches!((span(&expected["within"]), span(&actual["within"])), (Some(a), Some(b)) if b.1 < a.0 || a.1 < b.0);
            if complete && (!named || disjoint) {
                Verdict::Vague
            } else {
                Verdict::Correct
            }
        }
    }
}
