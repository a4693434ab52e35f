//! `tsunagu run`: which expectations do not hold.

use crate::files::{self, Unread};
use crate::output::{FAILED, Output};
use crate::style::{BAD, GOOD};
use serde_json::{Value, json};
use std::fmt::Write;
use std::path::PathBuf;
use tsunagu_story::Report;
use tsunagu_words::Lang;

pub(crate) fn run(paths: &[PathBuf], as_json: bool) -> Output {
    let (mut reports, mut unread) = (Vec::new(), Vec::new());
    for path in paths {
        let files = files::meant(path).unwrap_or_else(|bad| {
            unread.push(bad);
            Vec::new()
        });
        for file in files {
            // Sentences are not printed here, so the language does not matter.
            match files::story(&file).and_then(|story| Ok(story.run(Lang::En)?)) {
                Ok(report) => reports.push(report),
                Err(bad) => unread.push(bad),
            }
        }
    }
    let mut said = Output::unread(&unread);
    if said.code == 0 && !reports.iter().all(Report::holds) {
        said.code = FAILED;
    }
    said.out = if as_json { json(&reports, &unread) } else { text(&reports, &unread) };
    said
}

/// How many expectations hold, and how many do not.
fn count(reports: &[Report]) -> (usize, usize) {
    let counts = reports.iter().map(Report::count);
    counts.fold((0, 0), |(held, failed), (good, bad)| (held + good, failed + bad))
}

fn text(reports: &[Report], unread: &[Unread]) -> String {
    let mut text: String = reports.iter().flat_map(Report::failures).map(|line| line + "\n").collect();
    let (held, failed) = count(reports);
    let style = if failed + unread.len() == 0 { GOOD } else { BAD };
    let stories = some(reports.len(), "story", "stories");
    let _ =
        write!(text, "{style}{stories}, {} held, {failed} failed", some(held, "expectation", "expectations"));
    if !unread.is_empty() {
        let _ = write!(text, ", {} not read", some(unread.len(), "file", "files"));
    }
    let _ = writeln!(text, "{style:#}");
    text
}

pub(crate) fn some(count: usize, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

fn json(reports: &[Report], unread: &[Unread]) -> String {
    let (held, failed) = count(reports);
    let unread = unread.iter().map(|bad| {
        let (line, column) = (bad.at.map(|at| at.line), bad.at.map(|at| at.column));
        json!({ "file": bad.file, "line": line, "column": column, "reason": bad.why })
    });
    let whole = json!({
        "held": held,
        "failed": failed,
        "stories": reports.iter().map(story).collect::<Vec<Value>>(),
        "unread": unread.collect::<Vec<Value>>(),
    });
    format!("{whole:#}\n")
}

fn story(report: &Report) -> Value {
    let (held, failed) = report.count();
    let failures = report.checks().filter(|check| !check.holds).map(|check| {
        json!({
            "step": check.step,
            "line": check.at.line,
            "column": check.at.column,
            "path": check.path,
            "expected": check.expected,
            "seen": check.seen,
        })
    });
    json!({
        "file": report.file,
        "title": { "ja": report.title.ja, "en": report.title.en },
        "model": report.model,
        "steps": report.steps.len(),
        "held": held,
        "failed": failed,
        "failures": failures.collect::<Vec<Value>>(),
    })
}
