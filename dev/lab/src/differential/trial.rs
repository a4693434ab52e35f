//! Runs one trial of the differential test: generates a cluster from a random seed, injects faults,
//! compares the prediction of `tsunagu` with the real outcome, and saves the artifacts.

use super::cluster::{Cluster, QUIET_EXTENDED};
use super::complication::Complication;
use super::faults::Fault;
use super::generate::{self, Random};
use super::state::State;
use super::{Finding, dump, what_if, why};
use crate::Lab;
use crate::api::Kind;
use anyhow::{Result, bail};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::path::Path;
use std::process::Command;
use std::{fmt, fs};

/// The file name of the cluster dump that `tsunagu` reads, in the seed's directory.
pub(super) const DUMP: &str = "dump.json";
/// The maximum number of attempts at a query, which is repeated if the cluster changes while it
/// runs.
const MAX_ATTEMPTS: usize = 4;

/// The findings of one seed, with a description for the log.
pub(super) struct Outcome {
    pub(super) findings: Vec<Finding>,
    pub(super) detail: String,
}

impl Outcome {
    pub(super) fn new(finding: Finding, detail: String) -> Outcome {
        Outcome {
            findings: vec![finding],
            detail,
        }
    }

    /// Adds a data loss finding if any data was `lost`. The finding is `AnnouncedLoss` only if
    /// `tsunagu` has announced all of it.
    pub(super) fn with_losses(
        mut self,
        lost: &[String],
        is_announced: impl Fn(&str) -> bool,
    ) -> Outcome {
        if let Some(volume) = lost.iter().find(|volume| !is_announced(volume)) {
            self.findings.push(Finding::UnannouncedLoss);
            self.detail += &format!("; lost {volume}");
        } else if !lost.is_empty() && !self.findings.contains(&Finding::AnnouncedLoss) {
            self.findings.push(Finding::AnnouncedLoss);
        }
        self
    }

    /// Whether any finding is something other than a confirmed prediction.
    pub(super) fn needs_review(&self) -> bool {
        !self
            .findings
            .iter()
            .all(|finding| finding.is_confirmation())
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} {}", self.findings, self.detail)
    }
}

/// One run of a seed: its cluster, its random choices and its artifact directory.
pub(super) struct Trial<'a> {
    pub(super) cluster: Cluster<'a>,
    pub(super) random: Random,
    pub(super) directory: &'a Path,
    seed: u32,
    binary: &'a Path,
}

impl<'a> Trial<'a> {
    pub(super) fn new(
        lab: &'a Lab,
        seed: u32,
        binary: &'a Path,
        directory: &'a Path,
    ) -> Result<Trial<'a>> {
        if directory.exists() {
            fs::remove_dir_all(directory)?;
        }
        fs::create_dir_all(directory)?;
        let random = Random(fastrand::Rng::with_seed(seed.into()).fork());
        Ok(Trial {
            cluster: Cluster::new(lab, format!("seed-{seed}")),
            random,
            directory,
            seed,
            binary,
        })
    }

    /// Builds the cluster, injects the faults and checks one command: `why` if disruptive faults
    /// have left the cluster unhealthy, and `what-if` otherwise.
    pub(super) fn run(&mut self) -> Result<Outcome> {
        let disruptive = self.random.percent(60);
        let complication = Complication::of(self.seed);
        self.populate(complication)?;
        if let Some(complication) = complication {
            complication.begin(&mut self.cluster, &mut self.random)?;
        }
        self.inject_faults(disruptive)?;
        if let Some(complication) = complication {
            complication.finish(&mut self.cluster, &mut self.random)?;
        }
        for _ in 0..MAX_ATTEMPTS {
            self.cluster.clear_hidden_driver_errors()?;
            let before = self.cluster.state();
            self.cluster.log(format!("before:{}", before.summary()));
            let outcome = if disruptive && !before.is_healthy() {
                why::check(self, &before)?
            } else {
                what_if::check(self, &before)?
            };
            if let Some(outcome) = outcome {
                return Ok(outcome);
            }
            self.cluster.settle()?;
        }
        bail!("the cluster keeps changing")
    }

    fn populate(&mut self, complication: Option<Complication>) -> Result<()> {
        let Trial {
            cluster, random, ..
        } = self;
        cluster.create((Kind::Namespace, cluster.namespace.clone(), json!({})))?;
        for class in generate::storage_classes() {
            cluster.create(class)?;
        }
        cluster.add_nodes(&generate::nodes(random, self.seed))?;
        for mut manifest in generate::workloads(random) {
            if let Some(complication) = complication {
                complication.adapt(&mut manifest);
            }
            cluster.create(manifest)?;
        }
        cluster.settle()?;
        Ok(())
    }

    /// Injects one or two faults. If `disruptive` is set and the cluster is still healthy after the
    /// first fault, a second one is always injected.
    fn inject_faults(&mut self, disruptive: bool) -> Result<()> {
        let two_faults = self.random.percent(35);
        let takes_effect_now = disruptive && (!two_faults || self.random.percent(30));
        let fault = self.choose_fault(disruptive, takes_effect_now);
        fault.inject(&mut self.cluster, &mut self.random, takes_effect_now)?;
        let is_healthy = self.cluster.settle()?.is_healthy();

        if two_faults || (disruptive && is_healthy) {
            // In a disruptive trial, the last fault always takes effect immediately.
            let takes_effect_now = disruptive;
            let fault = self.choose_fault(disruptive, takes_effect_now);
            fault.inject(&mut self.cluster, &mut self.random, takes_effect_now)?;
            self.cluster.settle()?;
        }
        Ok(())
    }

    /// Picks a random fault. Unless `takes_effect_now` is set, the fault is meant to leave the
    /// running pods unaffected for now.
    fn choose_fault(&mut self, disruptive: bool, takes_effect_now: bool) -> Fault {
        let delete_claim = disruptive && self.random.percent(40);
        if takes_effect_now {
            Fault::disruptive(&mut self.random)
        } else if delete_claim {
            // With a Terminating PVC, any fix that stops the pod puts its data at risk.
            Fault::DeleteClaim
        } else {
            Fault::latent(&mut self.random)
        }
    }

    /// Runs the binary on a dump, which is saved as `file`. Returns its exit code and JSON, or `None`
    /// if it printed no valid JSON.
    pub(super) fn query<T: DeserializeOwned>(
        &mut self,
        arguments: &str,
        file: &str,
        items: &[Value],
    ) -> Result<Option<(i32, T)>> {
        fs::write(self.directory.join(file), dump::to_input(items))?;
        self.cluster.log(format!("$ tsunagu {arguments} {file}"));
        let output = Command::new(self.binary)
            .args(arguments.split_whitespace())
            .args([file, "--json", "--lang", "en"])
            .current_dir(self.directory)
            .output()?;
        let stderr = String::from_utf8_lossy(&output.stderr);
        self.cluster.log(format!("{stderr}({})", output.status));
        if file == DUMP {
            fs::write(self.directory.join("prediction.json"), &output.stdout)?;
        }
        let json = serde_json::from_slice(&output.stdout).ok();
        Ok(output.status.code().zip(json))
    }

    /// Waits for the cluster to settle, then calls `compare` to check its state against the
    /// prediction. A mismatch is reported only if it outlasts the controllers' retry backoff.
    ///
    /// Unannounced data loss is reported even if the cluster does not settle. Returning the error
    /// instead would rerun the seed and discard that finding.
    pub(super) fn evaluate(&self, compare: impl Fn(&State) -> Outcome) -> Result<Outcome> {
        self.evaluate_settled(&compare).or_else(|error| {
            let outcome = compare(&self.cluster.state());
            if outcome.findings.contains(&Finding::UnannouncedLoss) {
                Ok(outcome)
            } else {
                Err(error)
            }
        })
    }

    fn evaluate_settled(&self, compare: impl Fn(&State) -> Outcome) -> Result<Outcome> {
        let agrees = |state: &State| {
            !compare(state)
                .findings
                .iter()
                .any(|finding| finding.is_mismatch())
        };
        let mut state = self.cluster.settle()?;
        if !agrees(&state) {
            self.cluster.wait(QUIET_EXTENDED, agrees)?;
            state = self.cluster.settle()?;
        }
        Ok(compare(&state))
    }

    /// Writes the transcript, the manifests and the final state to the seed's directory.
    pub(super) fn save(&mut self, outcome: &Result<Outcome>) -> Result<()> {
        let Trial {
            cluster, directory, ..
        } = self;
        cluster.log(format!("after:{}", cluster.state().summary()));
        match outcome {
            Ok(outcome) => cluster.log(outcome),
            Err(error) => cluster.log(format!("{error:#}")),
        }

        fs::write(directory.join("transcript.txt"), &cluster.transcript)?;
        let manifests = dump::to_json(&cluster.manifests);
        fs::write(directory.join("manifest.json"), manifests)?;
        if outcome.is_ok() {
            let items = dump::read(cluster)?;
            fs::write(directory.join("final.json"), dump::to_json(&items))?;
        }
        Ok(())
    }
}
