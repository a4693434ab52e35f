//! Types the same commands into the playground and into real kubectl, and compares the exit codes
//! and the output of `kubectl get` after each.

use super::Finding;
use super::cluster::{Cluster, QUIET_COMMAND, QUIET_EXTENDED};
use super::generate::Node;
use super::trial::Outcome;
use crate::api::{JsonExt, Kind};
use crate::{Lab, Power};
use anyhow::{Error, Result};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use tsunagu_i18n::Lang;
use tsunagu_playground::{Challenge, Placement, STORAGE_CLASSES, ScriptStep, Status, Terminal};

/// The challenges that do not depend on files or containers, which the lab does not have.
const COMPARED: [&str; 10] = [
    "pending-pvc",
    "stuck-rollout",
    "wrong-zone",
    "blocked-drain",
    "dead-node",
    "partitioned-node",
    "released-pv",
    "terminating-pvc",
    "move-namespace",
    "expand-statefulset",
];
/// The number of random commands in a session.
const COMMANDS: usize = 10;
const GET: &str = "get po,pvc,pv,deploy,sts,jobs,pdb,sc,no,volumeattachments -A -o wide";

/// One session on both sides.
struct Comparison<'a, 'l> {
    lab: &'a Lab,
    cluster: &'a mut Cluster<'l>,
    directory: &'a Path,
    terminal: Terminal,
    /// The real name of each node and provisioned PV, by its name in the playground.
    names: BTreeMap<String, String>,
    /// Whether pods may be on other nodes, because the scheduler has a choice.
    ignores_nodes: bool,
}

/// Runs a session up to its first difference. The first seeds are the solution and the
/// mistake of each challenge, and the others are random.
pub(super) fn run(
    lab: &Lab,
    cluster: &mut Cluster<'_>,
    seed: u32,
    directory: &Path,
) -> Result<Outcome> {
    cluster.namespace = "default".into();
    let name = COMPARED.get(seed as usize / 2);
    let source = name.and_then(|it| Challenge::built_in(it));
    let challenge = Challenge::parse(source.unwrap_or(include_str!("playground/random.yaml")))
        .map_err(Error::msg)?;
    let commands = match (source, seed % 2) {
        (Some(_), 0) => lines(&challenge.solution),
        (Some(_), _) => lines(&challenge.mistake),
        (None, _) => random_commands(&lines(&challenge.solution), seed),
    };
    // Controllers remember the nodes of earlier seeds.
    let real_name = |name| format!("{name}{seed}");
    let nodes = Placement::DEFAULT_NODES;
    cluster.add_nodes(&nodes.map(|(name, zone)| Node {
        name: real_name(name),
        zone,
        size: 16,
        ..Node::default()
    }))?;
    lab.apply(STORAGE_CLASSES)?;
    let mut comparison = Comparison {
        lab,
        cluster,
        directory,
        terminal: Terminal::new(Lang::En),
        names: nodes.map(|(name, _)| (name.into(), real_name(name))).into(),
        ignores_nodes: source.is_some(),
    };
    for (name, text) in &challenge.files {
        comparison.terminal.write_file(name, text);
        fs::write(directory.join(name), comparison.with_real_names(text))?;
    }
    for line in lines(&challenge.setup).iter().chain(&commands) {
        if let Some(difference) = comparison.step(line)? {
            let state = comparison.cluster.state();
            let mut errors = state
                .all(Kind::Attachment)
                .map(|it| it.status["attachError"]["message"].text());
            let is_race = errors.any(|it| it.contains("marked for deletion"));
            return Ok(Outcome::new(
                if is_race {
                    Finding::Race
                } else {
                    Finding::DifferentOutput
                },
                format!("{line}\n{difference}"),
            ));
        }
    }
    Ok(Outcome::new(Finding::SameOutput, String::new()))
}

fn random_commands(patterns: &[String], seed: u32) -> Vec<String> {
    let mut rng = fastrand::Rng::with_seed(seed.into());
    let command = |_| {
        let parts = patterns[rng.usize(..patterns.len())].split(['<', '>']);
        parts
            .filter_map(|part| rng.choice(Vec::from_iter(part.split('|'))))
            .collect::<String>()
            .replace('¦', "|")
    };
    (0..COMMANDS).map(command).collect()
}

impl Comparison<'_, '_> {
    fn with_real_names(&self, text: &str) -> String {
        self.names
            .iter()
            .fold(text.into(), |text, (name, real)| text.replace(name, real))
    }

    fn step(&mut self, line: &str) -> Result<Option<String>> {
        let (output, real) = (self.terminal.run(line), self.with_real_names(line));
        self.cluster
            .log(format!("playground: {line}\n{}", output.text));
        match Vec::from_iter(real.split(' '))[..] {
            _ if output.status == Status::NotSimulated => return Ok(None),
            ["kubectl", "exec", ..] | ["sleep", _] => return Ok(None),
            ["sim", "power-off" | "break", node] => self.cluster.set_power(node, Power::Off)?,
            ["sim", "disconnect", node] => self.cluster.set_power(node, Power::Disconnected)?,
            _ => {
                let succeeded = self
                    .cluster
                    .run_shell(&real, self.directory, QUIET_COMMAND)?;
                if succeeded != (output.status == Status::Success) {
                    return Ok(Some(format!(
                        "only the playground reports {}",
                        output.status
                    )));
                }
            }
        }
        self.terminal.run("sleep 20m");
        self.cluster.settle()?;
        if self.difference()?.is_none() {
            return Ok(None);
        }
        self.cluster.wait(QUIET_EXTENDED, |_| false)?;
        self.difference()
    }

    fn difference(&mut self) -> Result<Option<String>> {
        self.pair_new_volumes();
        // The attach/detach controller can recreate an attachment to a node of an earlier seed.
        let is_own = |line: &&str| {
            !line.contains("/csi-") || self.names.values().any(|it| line.contains(it))
        };
        let real = self.lab.kubectl(GET)?;
        let real = Vec::from_iter(real.lines().filter(is_own)).join("\n");
        let simulated = self.terminal.run(&format!("kubectl {GET}")).text;
        let [real, simulated] = [real, simulated].map(|text| self.rows(&text));
        let only = |side: &str, rows: &[String], other: &[String]| -> String {
            let rows = rows.iter().filter(|row| !other.contains(row));
            rows.map(|row| format!("  {side} {row}\n")).collect()
        };
        Ok((real != simulated).then(|| {
            only("lab:       ", &real, &simulated) + &only("playground:", &simulated, &real)
        }))
    }

    /// Pairs the PVs that both sides have just provisioned for the same PVC.
    fn pair_new_volumes(&mut self) {
        let state = self.cluster.state();
        for volume in self.terminal.cluster().world().to_snapshot().volumes {
            let claim = volume.spec.claim_ref.as_ref().map(|it| it.name.as_str());
            let real = state.all(Kind::Volume).find(|real| {
                Some(real.spec["claimRef"]["name"].text()) == claim
                    && self.names.values().all(|name| name != real.name())
            });
            if let Some(real) = real {
                self.names
                    .entry(volume.spec.name.to_string())
                    .or_insert(real.name().into());
            }
        }
    }

    /// Returns the sorted headers and rows of tables, without times, versions and generated names.
    fn rows(&self, tables: &str) -> Vec<String> {
        let mut rows = Vec::new();
        for table in tables.split("\n\n") {
            let Some((header, _)) = table.trim_end().split_once('\n') else {
                continue;
            };
            let is_start = |&at: &usize| {
                at == 0 || (header[..at].ends_with("  ") && !header[at..].starts_with(' '))
            };
            let cell = |line: &str, at: usize| {
                line.get(at..)
                    .and_then(|it| it.split("  ").next())
                    .unwrap_or_default()
                    .to_owned()
            };
            let masked = |line, at| match (cell(header, at).as_str(), cell(line, at)) {
                ("AGE" | "DURATION" | "INTERNAL-IP" | "IP" | "RESTARTS" | "VERSION", _) => {
                    String::new()
                }
                ("SELECTOR", _) if header.contains("COMPLETIONS") => String::new(),
                ("NODE", _) if self.ignores_nodes => String::new(),
                (_, name)
                    if name.starts_with("pod/web-")
                        || name.starts_with("pod/report-")
                        || name.contains("/csi-") =>
                {
                    name.split('-').take(1).collect()
                }
                (_, text) => self
                    .names
                    .iter()
                    .fold(text, |text, (name, real)| text.replace(real, name)),
            };
            for line in table.lines() {
                let cells = (0..header.len())
                    .filter(is_start)
                    .map(|at| masked(line, at));
                rows.push(Vec::from_iter(cells).join(" "));
            }
        }
        rows.sort();
        rows
    }
}

/// The built-in challenges have no steps but commands.
fn lines(steps: &[ScriptStep]) -> Vec<String> {
    steps.iter().map(|it| it.input().line().into()).collect()
}
