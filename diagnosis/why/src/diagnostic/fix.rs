//! A fix: numbered steps, each with its risks and at most one command.

use super::action::{Action, ManualStep};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use tsunagu_convert::shell::safe_name;
use tsunagu_effects::Change;

/// A fix in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedFix {
    /// The instruction of the main step.
    #[serde(rename = "summary")]
    pub description: String,
    /// What to do, in order. A step may be started only if the one before it has succeeded. The
    /// instruction of the main step is `None`; [`LocalizedFix::instruction`] fills it in.
    pub steps: Vec<Step<Option<String>, String>>,
    /// The commands of the steps. They are not a script, because other steps may come between them.
    pub commands: Vec<String>,
    /// Earliest and latest recovery after the last step, in seconds. `None` if it depends on a
    /// repair or cannot be predicted.
    #[serde(rename = "recovery_seconds")]
    pub recovery_secs: Option<[u64; 2]>,
    /// Remarks that are not needed to carry out the steps.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
    /// The PVs that are deleted if the fix is applied, as `pv/NAME` (`pv/?` if the input does not
    /// name one).
    pub deletes: Vec<String>,
    /// The PVs whose data their pods no longer get if the fix is applied, in the same form.
    pub strands: Vec<String>,
    /// Whether it is for a case in which the first fix does not apply, and which only the reader can
    /// recognize. It is then part of the short answer.
    #[serde(
        rename = "conditional",
        default,
        skip_serializing_if = "std::ops::Not::not"
    )]
    pub is_conditional: bool,
    #[serde(skip)]
    pub(crate) actions: Vec<Action>,
    #[serde(skip)]
    pub(crate) is_simulated: bool,
}

/// One step of a fix. `I` is the type of its instruction, and `T` that of its other texts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step<I, T = I> {
    /// What to do.
    #[serde(rename = "summary")]
    pub instruction: I,
    /// Whether the step addresses a cause, as opposed to preparing or protecting something.
    #[serde(skip)]
    pub(crate) is_main: bool,
    /// Whether the step only checks or protects something.
    #[serde(skip)]
    pub(crate) is_precaution: bool,
    /// The warnings to read before the step is carried out, most serious first.
    pub risks: Vec<Risk<T>>,
    /// One command for a POSIX shell, which may redirect its output to a file.
    pub command: Option<String>,
    /// A manifest to apply, or the fields to change as commented YAML fragments.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub yaml: Option<String>,
    /// What the user has to do or judge. `None` if it is enough that the command succeeds.
    pub manual: Option<ManualStep>,
}

/// A warning about a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Risk<T = String> {
    /// What is at risk.
    pub kind: RiskKind,
    /// The warning.
    #[serde(rename = "summary")]
    pub message: T,
}

/// What a step puts at risk, from the most to the least serious.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RiskKind {
    /// The step may be applied to the wrong cluster or namespace, or for the wrong cause.
    WrongTarget,
    /// A volume is deleted, or a pod starts without its own data.
    DataLoss,
    /// Two pods may write to the same files.
    Corruption,
    /// Running pods are stopped or restarted.
    Downtime,
    /// Any other precondition or side effect, including the `risk` of a catalog rule.
    SideEffect,
}

impl RiskKind {
    /// Creates a risk of this kind.
    pub(crate) fn risk<T>(self, message: T) -> Risk<T> {
        Risk {
            kind: self,
            message,
        }
    }
}

impl<I, T> Step<I, T> {
    /// Returns the manual work that the step needs. Checks and powering off a node do not count.
    pub(crate) fn work(&self) -> Option<ManualStep> {
        self.manual.filter(|manual| manual.is_work())
    }
}

impl LocalizedFix {
    /// Returns the instruction of one of the fix's steps.
    #[must_use]
    pub fn instruction<'a>(&'a self, step: &'a Step<Option<String>, String>) -> &'a str {
        step.instruction.as_ref().unwrap_or(&self.description)
    }

    /// Formats the instruction and the cautions of a step, in the order in which they are shown.
    /// Cautions precede what the reader would act on, which is the instruction only if there is no
    /// command or YAML.
    pub fn paragraphs<T>(
        &self,
        step: &Step<Option<String>, String>,
        instruction: impl FnOnce(&str) -> T,
        caution: impl Fn(&str) -> T,
    ) -> Vec<T> {
        let mut paragraphs = Vec::from_iter(step.risks.iter().map(|risk| caution(&risk.message)));
        let has_code = step.command.is_some() || step.yaml.is_some();
        let position = if has_code { 0 } else { paragraphs.len() };
        paragraphs.insert(position, instruction(self.instruction(step)));
        paragraphs
    }

    /// Returns the risks of all steps, in order.
    pub fn risks(&self) -> impl Iterator<Item = &Risk> {
        self.steps.iter().flat_map(|step| &step.risks)
    }

    /// Returns the manual work that the fix needs, in order. Checks and powering off a node do not
    /// count.
    #[must_use]
    pub fn manual_work(&self) -> Vec<ManualStep> {
        self.steps.iter().filter_map(Step::work).collect()
    }

    /// Returns the nodes that a [`ManualStep::PowerOff`] refers to. Always empty for a deserialized
    /// fix.
    #[must_use]
    pub fn fenced_nodes(&self) -> BTreeSet<&str> {
        self.actions
            .iter()
            .filter_map(|it| it.inner().fenced_node())
            .collect()
    }

    /// Returns the nodes that a [`ManualStep::StartNode`] or a [`ManualStep::TryRestart`] refers to.
    /// Always empty for a deserialized fix.
    #[must_use]
    pub fn restarted_nodes(&self) -> BTreeSet<&str> {
        let nodes = self.actions.iter().filter_map(|it| match it.inner() {
            Action::RestartNode(node) | Action::TryRestart(node) => Some(&**node),
            _ => None,
        });
        nodes.collect()
    }

    /// Returns the node that a [`ManualStep::CheckDrain`] refers to, if the input names it. Always
    /// `None` for a deserialized fix.
    #[must_use]
    pub fn drained_node(&self) -> Option<&str> {
        if self
            .steps
            .iter()
            .all(|it| it.manual != Some(ManualStep::CheckDrain))
        {
            return None;
        }
        let advice = self.actions.iter().filter_map(Action::advice);
        advice
            .flat_map(|it| &it.possible_changes)
            .find_map(|it| match it {
                Change::Evict(node) => safe_name(&node.name),
                _ => None,
            })
    }

    /// Returns whether the fix can stop the pods of every namespace on a node. The risk of data
    /// loss is assessed only for the pods in the input, so such a fix is unsafe to suggest if the
    /// input is limited to some namespaces. Always `false` for a deserialized fix.
    #[must_use]
    pub fn affects_whole_node(&self) -> bool {
        self.actions.iter().any(Action::affects_whole_node)
    }
}
