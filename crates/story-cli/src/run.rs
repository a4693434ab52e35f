//! `story run`: runs stories on the model and reports failed expectations.

use crate::input::{self, InputError};
use crate::output::{GREEN, Output, RED, pluralize};
use serde_json::{Value, json};
use std::fmt::Write;
use std::path::PathBuf;
use tsunagu_i18n::Lang;
use tsunagu_story::Report;

pub(crate) fn run(paths: &[PathBuf], as_json: bool) -> Output {
    let mut reports = Vec::new();
    let mut errors = Vec::new();
    for path in paths {
        let files = match input::expand(path) {
            Ok(files) => files,
            Err(error) => {
                errors.push(error);
                continue;
            }
        };
        for file in files {
            // No localized text is printed, so the language does not matter.
            match input::read_story(&file).and_then(|story| Ok(story.run(Lang::En)?)) {
                Ok(report) => reports.push(report),
                Err(error) => errors.push(error),
            }
        }
    }
    let stdout = if as_json {
        render_json(&reports, &errors)
    } else {
        render_text(&reports, &errors)
    };
    Output::from_run(stdout, reports.iter().all(Report::passed), &errors)
}

/// Returns the total numbers of passed and failed expectations.
fn totals(reports: &[Report]) -> (usize, usize) {
    let counts = reports.iter().map(Report::count);
    counts.fold((0, 0), |(total_passed, total_failed), (passed, failed)| {
        (total_passed + passed, total_failed + failed)
    })
}

fn render_text(reports: &[Report], errors: &[InputError]) -> String {
    let mut text: String = reports
        .iter()
        .flat_map(Report::failures)
        .map(|line| line + "\n")
        .collect();
    let (passed, failed) = totals(reports);
    let style = if failed == 0 && errors.is_empty() {
        GREEN
    } else {
        RED
    };
    let stories = pluralize(reports.len(), "story", "stories");
    let passed = pluralize(passed, "expectation", "expectations");
    let _ = write!(text, "{style}{stories}, {passed} passed, {failed} failed");
    if !errors.is_empty() {
        let invalid = pluralize(errors.len(), "invalid file", "invalid files");
        let _ = write!(text, ", {invalid}");
    }
    let _ = writeln!(text, "{style:#}");
    text
}

fn render_json(reports: &[Report], errors: &[InputError]) -> String {
    let (passed, failed) = totals(reports);
    let errors = errors.iter().map(|error| {
        json!({
            "file": error.file,
            "line": error.location.map(|location| location.line),
            "column": error.location.map(|location| location.column),
            "message": error.message,
        })
    });
    let summary = json!({
        "passed": passed,
        "failed": failed,
        "stories": reports.iter().map(report_json).collect::<Vec<Value>>(),
        "errors": errors.collect::<Vec<Value>>(),
    });
    format!("{summary:#}\n")
}

fn report_json(report: &Report) -> Value {
    let (passed, failed) = report.count();
    let failures = report.checks().filter(|check| !check.passed).map(|check| {
        json!({
            "step": check.step,
            "line": check.location.line,
            "column": check.location.column,
            "path": check.path,
            "expected": check.expected,
            "actual": check.actual,
        })
    });
    json!({
        "file": report.file,
        "title": { "ja": report.title.ja, "en": report.title.en },
        "model": report.model,
        "steps": report.steps.len(),
        "passed": passed,
        "failed": failed,
        "failures": failures.collect::<Vec<Value>>(),
    })
}
