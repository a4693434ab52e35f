//! Implements `cargo xtask cluster`. It is a separate binary so that xtask does not have to compile
//! a Kubernetes client.

use anyhow::{Context, Result, bail, ensure};
use clap::Parser;
use std::sync::atomic::{AtomicBool, Ordering};
use std::{env, fs, path::Path, thread, time::Duration};
use tsunagu_lab::stories::{self, LONGEST, Recording, Script};
use tsunagu_lab::{Lab, Programs, VERSIONS, differential};
use tsunagu_story::Story;

const STORIES: &str = "tests/stories";

const TRY: &str = "\nkubectl get nodes,storageclasses\nkubectl annotate --overwrite node node-a lab/power=off\nkubectl annotate namespace default lab/fail-attach='Unavailable: the array is restarting'\n\nSee docs/lab.md for all fault injection annotations. Press Ctrl-C to stop the cluster and remove its files.";

fn main() -> Result<()> {
    let words: Vec<String> = env::args().skip(1).collect();
    match words.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        [] => serve(),
        ["record"] => record(&[STORIES]),
        ["record", ref files @ ..] => record(files),
        ["diff", ..] => diff(&differential::Options::parse_from(&words)),
        // For `cargo xtask test`: prints the reason to skip, if there is one.
        ["missing"] => {
            Programs::find().err().inspect(|missing| println!("{missing}"));
            Ok(())
        }
        _ => bail!("`cluster {}` is not a command; see `cargo xtask help`", words.join(" ")),
    }
}

fn diff(options: &differential::Options) -> Result<()> {
    let report = differential::run(&Programs::find()?, options)?;
    println!("\n{report}");
    if !report.passes() {
        eprintln!("A threshold was missed; see {}", options.artifacts.display());
        std::process::exit(1);
    }
    Ok(())
}

fn serve() -> Result<()> {
    let programs = Programs::find()?;
    eprintln!("Starting Kubernetes {}", programs.version());
    let lab = Lab::start(&programs)?;
    eprintln!("The cluster is running. In another terminal, run:\n");
    println!("export KUBECONFIG='{}'", lab.kubeconfig().display());
    lab.kubectl_path().parent().inspect(|folder| println!("export PATH=\"$PATH:{}\"", folder.display()));
    eprintln!("{TRY}");
    loop {
        lab.check()?;
        thread::sleep(Duration::from_secs(1));
    }
}

/// Runs stories on all Kubernetes versions in parallel and saves the recordings for
/// `tests/recorded.rs`.
fn record(paths: &[&str]) -> Result<()> {
    let mut scripts = Vec::new();
    for path in paths.iter().map(Path::new) {
        for file in if path.is_dir() { tsunagu_story::files(path)? } else { vec![path.to_owned()] } {
            let name = file.display().to_string();
            ensure!(name.starts_with(STORIES), "{name} is not under {STORIES}");
            let story = Story::read(&name, &fs::read(&file).context(name.clone())?)?;
            // A story that is named explicitly runs however long it takes.
            match Script::of(&story, if path.is_dir() { LONGEST } else { Duration::MAX }) {
                Ok(script) => scripts.push(script),
                Err(reason) => ensure!(path.is_dir(), "{name}: {reason}"),
            }
        }
    }
    let minutes = scripts.iter().map(Script::length).max().unwrap_or_default().as_secs() / 60 + 1;
    eprintln!(
        "Running {} stories on Kubernetes {}; the longest takes {minutes} min",
        scripts.len(),
        VERSIONS.join(" and ")
    );
    let versions = VERSIONS.into_iter().map(Programs::of).collect::<Result<Vec<_>, _>>()?;
    let broken = AtomicBool::new(false);
    let play = |programs: &Programs| {
        stories::play(programs, &scripts, |script, recording| {
            let kept = recording.and_then(|recording| keep(programs.version(), script, &recording));
            broken.fetch_or(kept.is_err(), Ordering::Relaxed);
            let told = kept.map_or_else(|error| format!("{error:#}"), |count| format!("discrepancies: {count}"));
            eprintln!("{} {}: {told}", programs.version(), script.file);
        });
    };
    thread::scope(|scope| versions.iter().for_each(|programs| drop(scope.spawn(|| play(programs)))));
    ensure!(!broken.into_inner(), "some stories did not run to completion");
    Ok(())
}

/// Saves a recording in the file for its Kubernetes version, which has one line per story. Returns
/// the number of discrepancies.
fn keep(version: &str, script: &Script, recording: &Recording) -> Result<usize> {
    let path = format!("tests/vectors/kubernetes-{version}.jsonl");
    let file = fs::File::options().create(true).append(true).open(&path).context(path.clone())?;
    file.lock()?;
    let (old, new) = (fs::read_to_string(&path)?, serde_json::to_string(&(&script.file, recording))?);
    let start = format!("[{:?},", script.file);
    let mut lines: Vec<&str> = old.lines().filter(|line| !line.starts_with(&start)).chain([&*new]).collect();
    lines.sort_unstable();
    fs::write(&path, lines.join("\n") + "\n")?;
    Ok(script.compare(recording)?.all_departures().count())
}
