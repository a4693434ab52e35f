//! `story run --on-cluster`: compares a real control plane with the model.

use crate::input::{self, InputError};
use crate::output::{GREEN, Output, RED, pluralize};
use serde_json::json;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::PathBuf;
use std::sync::mpsc;
use std::time::Duration;
use tsunagu_i18n::Lang;
use tsunagu_lab::Binaries;
use tsunagu_lab::stories::{self, Comparison, Script};

type ByFile<T> = BTreeMap<String, T>;

/// Runs the stories in `paths` that take at most `max_minutes`, and reports the discrepancies.
pub(crate) fn run(
    paths: &[PathBuf],
    max_minutes: u32,
    as_json: bool,
) -> Result<Output, InputError> {
    let mut scripts = Vec::new();
    let mut skipped = ByFile::new();
    // Validate every file before starting a run that can take half an hour.
    for path in paths {
        for file in input::expand(path)? {
            let story = input::read_story(&file)?;
            story.run(Lang::En)?;
            match Script::from_story(&story, Duration::from_secs(60) * max_minutes) {
                Ok(script) => scripts.push(script),
                Err(reason) => {
                    skipped.insert(story.file, reason.to_string());
                }
            }
        }
    }
    let Some(duration) = scripts.iter().map(Script::duration).max() else {
        let errors = skipped
            .iter()
            .map(|(file, reason)| InputError::new(file, format!("skipped: {reason}")));
        return Ok(Output::from_errors(&errors.collect::<Vec<_>>()));
    };
    let binaries = Binaries::find().map_err(|missing| InputError::new("--on-cluster", missing))?;
    let version = binaries.version();
    anstream::eprintln!(
        "Running {} on Kubernetes {version}; this takes about {} min",
        pluralize(scripts.len(), "story", "stories"),
        duration.as_secs() / 60 + 1,
    );

    let (sender, results) = mpsc::channel();
    stories::run(&binaries, &scripts, |script, recording| {
        anstream::eprintln!("  finished: {}", script.file);
        let result = recording.and_then(|recording| script.compare(&recording));
        let _ = sender.send((&script.file, result));
    });
    let mut comparisons = ByFile::new();
    let mut errors = Vec::new();
    for (file, result) in results.try_iter() {
        match result {
            Ok(comparison) => {
                comparisons.insert(file.clone(), comparison);
            }
            Err(error) => errors.push(InputError::new(file, format!("{error:#}"))),
        }
    }

    let passed = comparisons
        .values()
        .all(|comparison| comparison.all_discrepancies().next().is_none());
    let stdout = if as_json {
        let summary =
            json!({"kubernetes": version, "comparisons": comparisons, "skipped": skipped});
        format!("{summary:#}\n")
    } else {
        render(version, &comparisons, &skipped)
    };
    Ok(Output::from_run(stdout, passed, &errors))
}

fn render(version: &str, comparisons: &ByFile<Comparison>, skipped: &ByFile<String>) -> String {
    let mut text: String = skipped
        .iter()
        .map(|(file, reason)| format!("{file}: skipped: {reason}\n"))
        .collect();
    let mut discrepancies = 0;
    for (file, comparison) in comparisons {
        let count = comparison.all_discrepancies().count();
        if count > 0 {
            let _ = write!(text, "{file}\n{}", render_table(comparison));
        }
        discrepancies += count;
    }

    let facts = comparisons
        .values()
        .map(|comparison| comparison.facts)
        .sum();
    let timings = comparisons
        .values()
        .map(|comparison| comparison.times.len())
        .sum();
    let style = if discrepancies == 0 { GREEN } else { RED };
    let _ = writeln!(
        text,
        "{style}{} on Kubernetes {version}: {} and {} compared, {}{style:#}",
        pluralize(comparisons.len(), "story", "stories"),
        pluralize(facts, "fact", "facts"),
        pluralize(timings, "timing", "timings"),
        pluralize(discrepancies, "discrepancy", "discrepancies"),
    );
    text
}

/// Renders the discrepancies of one story as a table with aligned columns.
fn render_table(comparison: &Comparison) -> String {
    let mut rows = vec![["STEP", "FACT", "MODEL", "CLUSTER"].map(String::from)];
    for discrepancy in comparison.all_discrepancies() {
        rows.push([
            discrepancy.step.to_string(),
            discrepancy.path,
            discrepancy.model,
            discrepancy.cluster,
        ]);
    }
    let [step_width, fact_width, model_width] = [0, 1, 2].map(|column| {
        let widths = rows.iter().map(|row| row[column].chars().count());
        widths.max().unwrap_or(0)
    });

    let mut text = String::new();
    for [step, fact, model, cluster] in rows {
        let _ = writeln!(
            text,
            "  {step:step_width$}  {fact:fact_width$}  {model:model_width$}  {cluster}"
        );
    }
    text
}
