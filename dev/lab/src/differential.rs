//! A seeded differential test of a `tsunagu` binary against a real control plane (`docs/lab.md`).
//!
//! Each seed generates a cluster, injects faults, runs `why` or `what-if` on a dump, applies the
//! fix or the action with kubectl, and compares the result with the prediction. The simulator is
//! not used to determine the actual result.

mod cluster;
mod complication;
mod data;
mod dump;
mod faults;
mod fix;
mod generate;
mod mutation;
mod playground;
mod reinstall;
mod report;
mod state;
mod trial;
mod what_if;
mod why;

pub use report::{Finding, Report};

use crate::fake::lock;
use crate::{Binaries, Lab};
use anyhow::{Context, Result, ensure};
use std::collections::BTreeSet;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Mutex;
use std::time::Instant;
use std::{env, fs, thread};
use trial::{Outcome, Trial};

/// Test `tsunagu why` and `tsunagu what-if` against a real control plane
#[derive(Clone, Debug, clap::Args)]
pub struct Options {
    /// Seeds to run: numbers, or half-open ranges such as 0..200
    #[arg(default_value = "0..200", value_parser = parse_seeds)]
    pub seeds: Vec<Range<u32>>,
    /// The binary to test; defaults to the `tsunagu` next to this executable
    #[arg(long)]
    pub binary: Option<PathBuf>,
    /// The number of control planes to run in parallel; each needs about 600 MB
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u8).range(1..))]
    pub jobs: u8,
    /// The directory for the artifacts of mismatches, with one subdirectory per seed
    #[arg(long, default_value = "target/differential")]
    pub artifacts: PathBuf,
    /// Keep the artifacts of every seed, not only of mismatches
    #[arg(long)]
    pub keep: bool,
    /// Compare the playground with kubectl instead. Seeds 0..20 are its challenges
    #[arg(long)]
    pub playground: bool,
    /// Run only the mutated manifests of --playground, which need one API server and no waiting
    #[arg(long)]
    pub mutations: bool,
}

fn parse_seeds(text: &str) -> Result<Range<u32>> {
    let range = match text.split_once("..") {
        Some((start, end)) => start.parse()?..end.parse()?,
        None => text.parse()?..text.parse::<u32>()?.saturating_add(1),
    };
    ensure!(!range.is_empty(), "the range is empty");
    Ok(range)
}

/// Runs the seeds, and prints one line for each to stderr.
///
/// # Errors
/// If the binary does not exist. An error within a seed is counted as [`Finding::SetupError`].
pub fn run(binaries: &Binaries, options: &Options) -> Result<Report> {
    let seeds: BTreeSet<u32> = options.seeds.iter().cloned().flatten().collect();
    let report = match (options.mutations, options.playground) {
        (true, _) => return mutation::run(binaries, options, &seeds),
        (_, true) => mutation::run(binaries, options, &seeds)?,
        _ => Report::default(),
    };
    let binary = options
        .binary
        .clone()
        .unwrap_or(env::current_exe()?.with_file_name("tsunagu"));
    let binary = fs::canonicalize(&binary).with_context(|| binary.display().to_string())?;
    let seeds = Mutex::new(seeds);
    let report = Mutex::new(report);

    let next_seed = || lock(&seeds).pop_first();
    let work = || {
        let mut worker = Worker {
            binaries,
            options,
            binary: binary.clone(),
            lab: None,
        };
        while let Some(seed) = next_seed() {
            let start = Instant::now();
            let outcome = worker.run(seed);
            eprintln!("seed {seed} ({} s): {outcome}", start.elapsed().as_secs());
            lock(&report).add(seed, &outcome.findings);
        }
    };
    thread::scope(|scope| {
        for _ in 0..options.jobs {
            scope.spawn(work);
        }
    });
    Ok(report.into_inner()?)
}

/// Runs one seed at a time on its own control plane: nodes, StorageClasses and the scheduler's
/// messages are cluster-wide, so seeds that shared a control plane would affect each other.
struct Worker<'a> {
    binaries: &'a Binaries,
    options: &'a Options,
    binary: PathBuf,
    lab: Option<Lab>,
}

impl Worker<'_> {
    /// Retries a setup error once, on a new control plane. A mismatch is never retried.
    fn run(&mut self, seed: u32) -> Outcome {
        self.attempt(seed)
            .inspect_err(|error| eprintln!("seed {seed}: retrying: {error:#}"))
            .or_else(|_| self.attempt(seed))
            .unwrap_or_else(|error| Outcome::new(Finding::SetupError, format!("{error:#}")))
    }

    /// Runs a seed, and keeps the control plane for the next one if it could be reset.
    fn attempt(&mut self, seed: u32) -> Result<Outcome> {
        let lab = match self.lab.take() {
            Some(lab) => lab,
            None => cluster::start(self.binaries)?,
        };
        let directory = self.options.artifacts.join(format!("seed-{seed}"));
        let mut trial = Trial::new(&lab, seed, &self.binary, &directory)?;
        let outcome = if self.options.playground {
            playground::run(&lab, &mut trial.cluster, seed, &directory)
        } else {
            trial.run()
        };
        if self.options.keep || outcome.as_ref().map_or(true, Outcome::needs_review) {
            trial.save(&outcome)?;
        } else {
            fs::remove_dir_all(&directory)?;
        }
        let outcome = outcome?;
        let reset = trial.cluster.reset();
        if reset.is_ok() {
            self.lab = Some(lab);
        }
        Ok(outcome)
    }
}
