//! `cargo xtask story run --on-cluster`: compares a real control plane with the model.

use anyhow::{Context, Result, ensure};
use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::PathBuf;
use std::sync::mpsc;
use std::time::Duration;
use tsunagu_lab::Binaries;
use tsunagu_lab::stories::{self, Comparison, Script};
use tsunagu_story::{Story, pluralize};

/// Runs the stories in `paths` that take at most `max_minutes`, prints the discrepancies, and
/// returns whether there were none.
pub(crate) fn run(paths: &[PathBuf], max_minutes: u32) -> Result<bool> {
    let mut scripts = Vec::new();
    // Validate every file before starting a run that can take half an hour.
    for path in paths {
        for file in tsunagu_story::files(path)? {
            let story = Story::open(&file)?;
            story.run()?;
            match Script::from_story(&story, Duration::from_secs(60) * max_minutes) {
                Ok(script) => scripts.push(script),
                Err(reason) => eprintln!("{}: skipped: {reason}", story.file),
            }
        }
    }
    let duration = scripts.iter().map(Script::duration).max();
    let duration = duration.context("every story was skipped")?;
    let binaries = Binaries::find()?;
    let version = binaries.version();
    eprintln!(
        "Running {} on Kubernetes {version}; this takes about {} min",
        pluralize(scripts.len(), "story", "stories"),
        duration.as_secs() / 60 + 1,
    );

    let (sender, results) = mpsc::channel();
    stories::run(&binaries, &scripts, |script, recording| {
        match recording.and_then(|recording| script.compare(&recording)) {
            Ok(comparison) => {
                eprintln!("  finished: {}", script.file);
                let _ = sender.send((script.file.as_str(), comparison));
            }
            Err(error) => eprintln!("error: {}: {error:#}", script.file),
        }
    });
    let comparisons: Vec<_> = results.try_iter().collect();
    let is_complete = comparisons.len() == scripts.len();
    let comparisons = BTreeMap::from_iter(comparisons);
    print!("{}", render(version, &comparisons));
    ensure!(is_complete, "some stories did not run to completion");
    Ok(comparisons
        .values()
        .all(|comparison| comparison.all_discrepancies().next().is_none()))
}

fn render(version: &str, comparisons: &BTreeMap<&str, Comparison>) -> String {
    let mut text = String::new();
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
    let _ = writeln!(
        text,
        "{} on Kubernetes {version}: {} and {} compared, {}",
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
