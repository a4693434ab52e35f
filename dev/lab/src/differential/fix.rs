//! Reads a fix of `tsunagu why`, and follows it as a user would who knows where the data is.

use super::cluster::QUIET_EXTENDED;
use super::data::Data;
use super::trial::Trial;
use crate::Power;
use anyhow::Result;
use serde::Deserialize;
use serde_json::Value;

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Fix {
    pub(super) summary: String,
    steps: Vec<Step>,
    pub(super) deletes: Vec<String>,
    strands: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Step {
    summary: Option<String>,
    risks: Vec<Value>,
    command: Option<String>,
    manual: Option<ManualStep>,
}

#[derive(Clone, Copy, Deserialize, PartialEq)]
#[serde(rename_all = "kebab-case")]
enum ManualStep {
    Review,
    LookUp,
    TryRestart,
    PowerOff,
    StartNode,
    RepairDriver,
    AddNode,
    RaiseQuota,
    CreateClaim,
    DiagnoseAgain,
    ScaleBack,
    CleanUp,
    #[serde(other)]
    Other,
}

impl Fix {
    fn has(&self, manual: ManualStep) -> bool {
        self.steps.iter().any(|step| step.manual == Some(manual))
    }

    /// Whether the fix says that it may not be enough.
    pub(super) fn is_incomplete(&self) -> bool {
        self.has(ManualStep::DiagnoseAgain)
    }

    /// Whether the lab can perform every step.
    pub(super) fn is_executable(&self) -> bool {
        !self.has(ManualStep::Other)
    }

    pub(super) fn has_caution(&self) -> bool {
        self.steps.iter().any(|step| !step.risks.is_empty())
    }

    /// Returns the steps at which the user decides whether to go on.
    fn questions(&self) -> impl Iterator<Item = &str> {
        let steps = self.steps.iter().filter(|it| it.command.is_none());
        let steps = steps.filter(|it| it.manual == Some(ManualStep::Review));
        steps.map(|it| it.summary.as_deref().unwrap_or(&self.summary))
    }

    /// Whether the data is where the fix asks the user to confirm that it is.
    pub(super) fn applies(&self, data: &Data) -> bool {
        (self.questions()).all(|it| !it.contains("only if that is on") || data.is_named_in(it))
    }

    /// Whether the fix says that a pod goes on without this PV or `hostPath`. With `must_ask`, a
    /// caution is not enough.
    pub(super) fn announces(&self, data: &str, must_ask: bool) -> bool {
        let is_asked = || {
            self.questions()
                .any(|it| it.contains(data.trim_start_matches("pv/")))
        };
        let mut risks = self.steps.iter().flat_map(|it| &it.risks);
        match data.starts_with("pv/") {
            true => {
                let mut listed = self.deletes.iter().chain(&self.strands);
                listed.any(|it| it == data) && (!must_ask || is_asked())
            }
            false => is_asked() || (!must_ask && risks.any(|it| it.to_string().contains(data))),
        }
    }
}

/// Performs the steps of a fix in order, and returns whether all succeeded. If the fix offers to
/// restart a node instead of fencing it, either is chosen at random.
pub(super) fn apply(trial: &mut Trial<'_>, fix: &Fix, app: &str) -> Result<bool> {
    let mut steps = fix.steps.iter();
    while let Some(step) = steps.next() {
        let instruction = step.summary.as_ref().unwrap_or(&fix.summary);
        let mut command = step.command.clone();
        match step.manual {
            Some(ManualStep::TryRestart) if trial.random.percent(50) => {
                start_nodes(trial, instruction)?;
                steps.nth(1);
            }
            Some(ManualStep::StartNode) => start_nodes(trial, instruction)?,
            Some(ManualStep::RaiseQuota) => trial.cluster.delete_quotas()?,
            Some(ManualStep::RepairDriver | ManualStep::Other) => {
                trial.cluster.clear_driver_errors()?;
                command = command.filter(|command| changes_cluster(command));
            }
            Some(ManualStep::CreateClaim) => trial.cluster.recreate_claims()?,
            Some(ManualStep::AddNode) => trial.cluster.add_spare_nodes(app)?,
            Some(ManualStep::LookUp) => {
                let next = steps.next().and_then(|step| step.command.as_ref());
                let data = trial.cluster.data();
                command = command.zip(next).map(|(look_up, next)| {
                    if let Some(path) = look_up.strip_prefix("ls -la ") {
                        return next.replace("NODE_NAME", data.node_with(path).unwrap_or_default());
                    }
                    let value = format!("\"$({look_up})\"");
                    next.replace("REVISION", &value).replace("PV_NAME", &value)
                });
            }
            // A dry run is expected to report that the original still exists.
            Some(ManualStep::Review) => {
                let filter = " 2>&1 | grep -E 'AlreadyExists|exceeded quota|dry run'";
                command = command.map(|review| match review.contains("--dry-run=server") {
                    true => review + filter,
                    false => review,
                });
            }
            // The workload would take the volume back from the pod that was stuck.
            Some(ManualStep::ScaleBack) => command = None,
            _ => {}
        }
        if let Some(command) = command
            && !trial
                .cluster
                .run_shell(&command, trial.directory, QUIET_EXTENDED)?
        {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Whether a command of the catalog changes the cluster, and has no placeholder left. The others
/// need logs, a node or a vendor's tools, which the lab does not have.
fn changes_cluster(command: &str) -> bool {
    let verbs = [
        "delete", "patch", "scale", "rollout", "drain", "taint", "cordon", "uncordon",
    ];
    let is_placeholder = |word: &str| {
        word.len() > 3 && !word.contains(|c: char| !c.is_ascii_uppercase() && c != '_')
    };
    verbs
        .iter()
        .any(|verb| command.starts_with(&format!("kubectl {verb} ")))
        && !command.split([' ', '/', '=']).any(is_placeholder)
}

/// Powers on the stopped nodes that an instruction names.
fn start_nodes(trial: &mut Trial<'_>, instruction: &str) -> Result<()> {
    for node in trial.cluster.stopped_nodes.clone() {
        if instruction.contains(&node) {
            trial.cluster.set_power(&node, Power::On)?;
        }
    }
    Ok(())
}
