//! Sends mutated manifests to the playground and to a real API server, and compares whether they
//! accept them and what they store.
//!
//! No controller runs in the lab, and the playground's nodes are cordoned, so nothing has to
//! settle.

mod generate;

use super::{Finding, Options, Report};
use crate::control_plane::Flags;
use crate::{Binaries, Lab};
use anyhow::{Error, Result, ensure};
use fastrand::Rng;
use generate::Mutation;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;
use tsunagu_i18n::Lang;
use tsunagu_playground::{STORAGE_CLASSES, Status, Terminal};

/// The number of mutations in a seed.
const MUTATIONS: usize = 10;
const FILE: &str = "request.json";

/// The result of one request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Verdict {
    Accepted,
    Rejected,
    NotSimulated,
    Different,
}

/// One seed on both sides.
struct Comparison<'a> {
    lab: &'a Lab,
    directory: PathBuf,
    terminal: Terminal,
    transcript: String,
    verdicts: Vec<Verdict>,
}

/// Runs the seeds, and prints their results and the numbers of requests to stderr.
pub(super) fn run(binaries: &Binaries, options: &Options, seeds: &BTreeSet<u32>) -> Result<Report> {
    let lab = Lab::without_controllers(binaries, Flags::default())?;
    lab.apply(STORAGE_CLASSES)?;
    let mut terminal = Terminal::new(Lang::En);
    terminal.run("kubectl cordon node-a node-b node-c");
    let manifests = tsunagu_manifests::json::parse(include_str!("mutation/manifests.yaml"))
        .map_err(Error::msg)?;
    let (mut report, mut totals) = (Report::default(), BTreeMap::new());
    for &seed in seeds {
        let mut comparison = Comparison {
            lab: &lab,
            directory: options.artifacts.join(format!("mutations-{seed}")),
            terminal: terminal.clone(),
            transcript: String::new(),
            verdicts: Vec::new(),
        };
        fs::create_dir_all(&comparison.directory)?;
        let finding = comparison.run(
            seed,
            manifests[seed as usize % manifests.len()].value.clone(),
        )?;
        eprintln!("mutations {seed}: {finding:?}");
        report.add(seed, &[finding]);
        for verdict in comparison.verdicts {
            *totals.entry(verdict).or_insert(0) += 1;
        }
        if options.keep || !finding.is_confirmation() {
            fs::write(
                comparison.directory.join("transcript.txt"),
                comparison.transcript,
            )?;
        } else {
            fs::remove_dir_all(comparison.directory)?;
        }
    }
    eprintln!("requests: {totals:?}");
    Ok(report)
}

impl Comparison<'_> {
    /// Creates an object, and sends mutations up to the first difference. Those accepted add up.
    fn run(&mut self, seed: u32, mut manifest: Value) -> Result<Finding> {
        let (mut rng, name) = (Rng::with_seed(seed.into()).fork(), format!("seed-{seed}"));
        let object = format!("{}/{name}", manifest["kind"].as_str().unwrap_or_default());
        manifest["metadata"]["name"] = name.into();
        let mut verdict =
            self.send(if rng.bool() { "create -f" } else { "apply -f" }, &manifest)?;
        ensure!(verdict != Verdict::Rejected, "{}", self.transcript);
        if verdict == Verdict::NotSimulated {
            return Ok(Finding::SetupError);
        }
        for number in 0..MUTATIONS {
            if verdict == Verdict::Different {
                break;
            }
            let (mut base, choice) = (manifest.clone(), rng.u8(..9));
            let is_new = choice < 3;
            if is_new {
                base["metadata"]["name"] = format!("seed-{seed}-{number}").into();
            }
            let mutation = Mutation::draw(&mut rng, &base, is_new);
            let patch = |format| format!("patch {object} --type {format} --patch-file");
            self.transcript += &format!("# {}\n", mutation.json_patch);
            verdict = match choice {
                // Another seed may draw the same name.
                _ if mutation.json_patch[0]["path"] == "/metadata/name" => {
                    self.send("create --dry-run=server -f", &mutation.manifest)
                }
                _ if is_new => self.send("create -f", &mutation.manifest),
                3 | 4 => self.send("apply -f", &mutation.manifest),
                5 => self.send("replace -f", &mutation.manifest),
                6 => self.send(&patch("json"), &mutation.json_patch),
                7 => self.send(&patch("merge"), &mutation.merge_patch(false)),
                _ => self.send(&patch("strategic"), &mutation.merge_patch(true)),
            }?;
            if verdict == Verdict::Accepted && !is_new {
                manifest = mutation.manifest;
            }
        }
        Ok(if verdict == Verdict::Different {
            Finding::DifferentObjects
        } else {
            Finding::SameObjects
        })
    }

    /// Runs a command of kubectl whose last argument is a file with `body`.
    fn send(&mut self, command: &str, body: &Value) -> Result<Verdict> {
        let command = format!("{command} {FILE} -o json");
        self.terminal.write_file(FILE, &body.to_string());
        let output = self.terminal.run(&format!("kubectl {command}"));
        let simulated = (output.status == Status::Success).then(|| stored(&output.text));
        let shown = simulated
            .as_ref()
            .map_or(output.text, |it| format!("{it}\n"));
        self.transcript += &format!("$ kubectl {command}\n{body}\nplayground: {shown}");
        let mut verdict = Verdict::NotSimulated;
        if output.status != Status::NotSimulated {
            fs::write(self.directory.join(FILE), body.to_string())?;
            let output = self
                .lab
                .command(&command)
                .current_dir(&self.directory)
                .output()?;
            let [text, errors] =
                [&output.stdout, &output.stderr].map(|it| String::from_utf8_lossy(it));
            let real = output.status.success().then(|| stored(&text));
            let shown = real.as_ref().map_or(errors.into(), |it| format!("{it}\n"));
            self.transcript += &format!("lab:        {shown}");
            verdict = match real {
                _ if real != simulated => Verdict::Different,
                Some(_) => Verdict::Accepted,
                None => Verdict::Rejected,
            };
        }
        self.verdicts.push(verdict);
        Ok(verdict)
    }
}

/// Returns the object in the output of kubectl, without its status and with only its labels as
/// metadata. Warnings and notes are skipped.
fn stored(output: &str) -> Value {
    let json = String::from_iter(output.lines().filter(|it| it.starts_with(['{', ' ', '}'])));
    let Ok(mut object) = json.parse::<Value>() else {
        return output.into();
    };
    object["status"].take();
    object["metadata"] = json!({"labels": object["metadata"]["labels"]});
    mask(&mut object);
    object
}

/// Hides the values that the server chooses, and removes nulls.
fn mask(value: &mut Value) {
    value.as_array_mut().into_iter().flatten().for_each(mask);
    let Value::Object(fields) = value else { return };
    fields.retain(|name, value| {
        match name.trim_start_matches("batch.kubernetes.io/") {
            "clusterIP" | "clusterIPs" if value == "None" || value[0] == "None" => {}
            "clusterIP" | "clusterIPs" | "controller-uid" | "healthCheckNodePort" | "nodePort" => {
                *value = "generated".into()
            }
            // The lab does not run the admission plugin that sets these.
            "serviceAccount" | "serviceAccountName" => return value != "default",
            _ => mask(value),
        }
        !value.is_null()
    });
}
