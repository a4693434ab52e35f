//! Implements `cargo xtask cluster` and `cargo xtask story run --on-cluster`. It is a separate
//! binary so that xtask does not have to compile a Kubernetes client.

mod on_cluster;

use anyhow::{Context, Result, ensure};
use clap::{Parser, Subcommand};
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::{fs, thread, time::Duration};
use tsunagu_lab::stories::{self, DEFAULT_MAX_DURATION, Recording, Script};
use tsunagu_lab::{Binaries, Lab, VERSIONS, differential};
use tsunagu_story::Story;

const STORIES: &str = "tests/stories";

const USAGE_HINTS: &str = "
kubectl get nodes,storageclasses
kubectl annotate --overwrite node node-a lab/power=off
kubectl annotate namespace default lab/fail-attach='Unavailable: the array is restarting'

See docs/lab.md for all fault injection annotations. \
Press Ctrl-C to stop the cluster and remove its files.";

/// Start a real Kubernetes control plane with fake nodes and CSI drivers (see docs/lab.md)
#[derive(Parser)]
#[command(bin_name = "cargo xtask cluster")]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Subcommand)]
enum Command {
    /// Run stories in real time and report where the control plane differs from the model
    ///
    /// Exit codes: 0 without discrepancies, 1 with any, 2 if the stories could not be run.
    Run {
        /// Story files or directories
        #[arg(required = true)]
        paths: Vec<PathBuf>,
        /// Skip stories that would take longer than this
        #[arg(long, value_name = "MINUTES", default_value_t = 30)]
        max_minutes: u32,
    },
    /// Run stories on every supported Kubernetes version and save the recordings
    Record {
        /// Story files or directories
        #[arg(default_value = STORIES)]
        paths: Vec<PathBuf>,
    },
    Diff(differential::Options),
    /// Print why the Kubernetes binaries are unavailable, if they are
    Missing,
}

fn main() -> ExitCode {
    let passed = match Cli::parse().command {
        None => serve().map(|()| true),
        Some(Command::Run { paths, max_minutes }) => on_cluster::run(&paths, max_minutes),
        Some(Command::Record { paths }) => record(&paths).map(|()| true),
        Some(Command::Diff(options)) => diff(&options),
        Some(Command::Missing) => {
            if let Err(missing) = Binaries::find() {
                println!("{missing}");
            }
            Ok(true)
        }
    };
    match passed {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(2)
        }
    }
}

/// Runs the differential test, and returns whether it passed.
fn diff(options: &differential::Options) -> Result<bool> {
    let report = differential::run(&Binaries::find()?, options)?;
    println!("\n{report}");
    if !report.passes() {
        eprintln!(
            "A threshold was not met; see {}",
            options.artifacts.display()
        );
    }
    Ok(report.passes())
}

fn serve() -> Result<()> {
    let binaries = Binaries::find()?;
    eprintln!("Starting Kubernetes {}", binaries.version());
    let lab = Lab::start(&binaries)?;
    eprintln!("The cluster is running. In another terminal, run:\n");
    println!("export KUBECONFIG='{}'", lab.kubeconfig().display());
    if let Some(dir) = lab.kubectl_path().parent() {
        println!("export PATH=\"$PATH:{}\"", dir.display());
    }
    eprintln!("{USAGE_HINTS}");
    loop {
        lab.check()?;
        thread::sleep(Duration::from_secs(1));
    }
}

/// Reads the stories in `paths`. In a directory, stories that are unsupported or too long are
/// skipped. A file that is named explicitly has no time limit, and is an error if unsupported.
fn load_scripts(paths: &[PathBuf]) -> Result<Vec<Script>> {
    let mut scripts = Vec::new();
    for path in paths {
        let max_duration = if path.is_dir() {
            DEFAULT_MAX_DURATION
        } else {
            Duration::MAX
        };
        for file in tsunagu_story::files(path)? {
            let name = file.display().to_string();
            ensure!(name.starts_with(STORIES), "{name} is not under {STORIES}");
            let story = Story::open(&file)?;
            match Script::from_story(&story, max_duration) {
                Ok(script) => scripts.push(script),
                Err(reason) => ensure!(path.is_dir(), "{name}: {reason}"),
            }
        }
    }
    Ok(scripts)
}

/// Runs stories on all Kubernetes versions in parallel and saves the recordings for
/// `tests/recorded.rs`.
fn record(paths: &[PathBuf]) -> Result<()> {
    let scripts = load_scripts(paths)?;
    let longest = scripts.iter().map(Script::duration).max();
    let minutes = longest.unwrap_or_default().as_secs() / 60 + 1;
    eprintln!(
        "Running {} stories on Kubernetes {}; the longest takes {minutes} min",
        scripts.len(),
        VERSIONS.join(" and ")
    );

    let versions = VERSIONS
        .into_iter()
        .map(Binaries::for_version)
        .collect::<Result<Vec<_>, _>>()?;
    let failed = AtomicBool::new(false);
    let run_version = |binaries: &Binaries| {
        stories::run(binaries, &scripts, |script, recording| {
            let saved = recording
                .and_then(|recording| save_recording(binaries.version(), script, &recording));
            failed.fetch_or(saved.is_err(), Ordering::Relaxed);
            let summary = saved.map_or_else(
                |error| format!("{error:#}"),
                |count| format!("discrepancies: {count}"),
            );
            eprintln!("{} {}: {summary}", binaries.version(), script.file);
        });
    };
    thread::scope(|scope| {
        for binaries in &versions {
            scope.spawn(|| run_version(binaries));
        }
    });
    ensure!(
        !failed.into_inner(),
        "some stories did not run to completion"
    );
    Ok(())
}

/// Saves a recording in the file for its Kubernetes version, which has one line per story. Returns
/// the number of discrepancies.
fn save_recording(version: &str, script: &Script, recording: &Recording) -> Result<usize> {
    let path = format!("tests/vectors/kubernetes-{version}.jsonl");
    let file = fs::File::options()
        .create(true)
        .append(true)
        .open(&path)
        .context(path.clone())?;
    file.lock()?;

    let old = fs::read_to_string(&path)?;
    let new = serde_json::to_string(&(&script.file, recording))?;
    let prefix = format!("[{:?},", script.file);
    let mut lines: Vec<&str> = old
        .lines()
        .filter(|line| !line.starts_with(&prefix))
        .chain([&*new])
        .collect();
    lines.sort_unstable();
    fs::write(&path, lines.join("\n") + "\n")?;
    Ok(script.compare(recording)?.all_discrepancies().count())
}
