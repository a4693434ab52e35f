//! The schema of the rule and driver files.

use crate::action::Action;
use crate::pattern::Pattern;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use strum::{IntoStaticStr, VariantArray};
use tsunagu_i18n::Text;

/// A known error: the file `rules/DRIVER/ID.yaml`, or one of the `causes` in such a file.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rule {
    /// The stable ID, which is the name of the file.
    #[serde(default)]
    pub id: String,
    /// The [`Driver::id`], which is the name of the folder.
    #[serde(default)]
    pub driver: String,
    /// The ID of the rule that lists this one among its `causes`.
    #[serde(default)]
    pub parent: Option<String>,
    /// The text of the error as people search for it, with `…` for the parts that vary.
    pub title: String,
    /// Whether only the simulation diagnoses this error. The rule is then its page in the
    /// reference, and never matches a message.
    #[serde(default)]
    pub simulated: bool,
    /// The operation that fails.
    pub operation: Operation,
    /// Whether a retry can succeed.
    pub persistence: Persistence,
    /// How strongly the message implies the cause.
    pub confidence: Confidence,
    /// The kind of failure, if it is one that the diagnosis has dedicated logic for.
    pub fault: Option<Fault>,
    /// The rule matches a message that contains any of these.
    pub patterns: Vec<Pattern>,
    /// If not empty, this rule takes the place of its parent when one of these is in the input.
    #[serde(default)]
    pub clues: Vec<Pattern>,
    /// If not empty, one of these must also appear in the message or in the rest of the input.
    #[serde(default)]
    pub context: Vec<Pattern>,
    /// The rule does not match a message that contains any of these.
    #[serde(default)]
    pub unless: Vec<Pattern>,
    /// An error in a log is considered resolved if one of these appears after it.
    #[serde(default)]
    pub cleared_by: Vec<Pattern>,
    /// The IDs of the rules that this one takes precedence over if both match.
    #[serde(default)]
    pub overrides: Vec<String>,
    /// One sentence that describes what failed, and why.
    pub summary: Text,
    /// How the error arises, and what else can cause the same message.
    pub explanation: Text,
    /// How to confirm the cause.
    pub confirm: Confirm,
    /// What to change.
    pub fix: Step,
    /// The steps that follow `fix`.
    #[serde(default)]
    pub then: Vec<Step>,
    /// For a placeholder of the fix, a pattern whose only wildcard matches its value in the message.
    #[serde(default)]
    pub values: BTreeMap<String, Pattern>,
    /// The side effects of the fix.
    pub risk: Option<Text>,
    /// The name of the lesson that explains the background.
    pub lesson: Option<String>,
    /// The URLs of the upstream sources.
    pub sources: Vec<String>,
    /// Messages for which this rule is the best match.
    pub examples: Vec<String>,
    /// Messages that this rule does not match. The build checks them and does not embed them.
    pub near_misses: Vec<String>,
    /// The other causes of the error, most common first. The build turns them into rules.
    #[serde(default)]
    pub(crate) causes: Vec<Cause>,
}

impl Rule {
    /// Returns the ID of the page that describes this rule.
    #[must_use]
    pub fn page(&self) -> &str {
        self.parent.as_ref().unwrap_or(&self.id)
    }

    /// Returns the steps of the fix and of its alternatives, in order.
    pub fn steps(&self) -> impl Iterator<Item = &Step> {
        [&self.fix].into_iter().chain(&self.then)
    }

    /// Returns the steps of the fix, and then those of each alternative.
    #[must_use]
    pub fn fixes(&self) -> Vec<Vec<&Step>> {
        let steps = Vec::from_iter(self.steps());
        let fixes = steps.chunk_by(|_, next| !next.alternative);
        fixes.map(<[_]>::to_vec).collect()
    }

    /// Returns the [`Rule::risk`], if it is about this one of the rule's steps.
    #[must_use]
    pub fn risk_of(&self, step: &Step) -> Option<&Text> {
        let is_default = std::ptr::eq(step, &self.fix) && !self.steps().any(|it| it.risky);
        self.risk.as_ref().filter(|_| step.risky || is_default)
    }

    /// Returns whether `other` loses to this rule if both match.
    #[must_use]
    pub fn takes_precedence_over(&self, other: &Rule) -> bool {
        // A cause that is selected by clues is the same error as its parent.
        let is_other = |id: &String| *id == other.id || (id == other.page() && other.has_clues());
        self.overrides.iter().any(is_other)
    }

    pub(crate) fn has_clues(&self) -> bool {
        !self.clues.is_empty()
    }

    /// Returns this rule, followed by a rule for each of its causes.
    #[allow(dead_code, reason = "only the build script and the tests call it")]
    pub(crate) fn expand(mut self) -> Result<Vec<Rule>, String> {
        let causes = std::mem::take(&mut self.causes).into_iter();
        let causes = causes.map(|cause| cause.inherit(&self));
        [Ok(self.clone())].into_iter().chain(causes).collect()
    }
}

/// An entry of `causes`: the fields of a [`Rule`] that differ from those of its parent.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Cause {
    id: String,
    driver: Option<String>,
    title: Option<String>,
    operation: Option<Operation>,
    persistence: Option<Persistence>,
    confidence: Option<Confidence>,
    fault: Option<Fault>,
    #[serde(default)]
    clues: Vec<Pattern>,
    patterns: Option<Vec<Pattern>>,
    #[serde(default)]
    context: Vec<Pattern>,
    #[serde(default)]
    unless: Vec<Pattern>,
    #[serde(default)]
    cleared_by: Vec<Pattern>,
    #[serde(default)]
    overrides: Vec<String>,
    summary: Option<Text>,
    confirm: Option<Confirm>,
    fix: Option<Step>,
    #[serde(default)]
    then: Vec<Step>,
    #[serde(default)]
    values: BTreeMap<String, Pattern>,
    risk: Option<Text>,
    #[serde(default)]
    sources: Vec<String>,
    examples: Vec<String>,
    #[serde(default)]
    near_misses: Vec<String>,
}

impl Cause {
    fn inherit(self, parent: &Rule) -> Result<Rule, String> {
        let conditions = [&self.context, &self.unless, &self.cleared_by];
        let has_conditions =
            !self.overrides.is_empty() || conditions.iter().any(|list| !list.is_empty());
        let extends_fix = !self.then.is_empty() || self.risk.is_some();
        if (has_conditions && self.patterns.is_none()) || (extends_fix && self.fix.is_none()) {
            return Err(format!(
                "cause {} has a field that needs its own `patterns` or `fix`",
                self.id
            ));
        }
        let mut rule = parent.clone();
        rule.values.extend(self.values);
        if let Some(patterns) = self.patterns {
            rule.patterns = patterns;
            rule.context = self.context;
            rule.unless = self.unless;
            rule.cleared_by = self.cleared_by;
            rule.overrides = self.overrides;
        }
        if let Some(fix) = self.fix {
            (rule.fix, rule.then, rule.risk) = (fix, self.then, self.risk);
        }
        if !self.sources.is_empty() {
            rule.sources = self.sources;
        }
        Ok(Rule {
            id: self.id,
            parent: Some(rule.id),
            simulated: false,
            driver: self.driver.unwrap_or(rule.driver),
            title: self.title.unwrap_or(rule.title),
            operation: self.operation.unwrap_or(rule.operation),
            persistence: self.persistence.unwrap_or(rule.persistence),
            confidence: self.confidence.unwrap_or(rule.confidence),
            fault: self.fault.or(rule.fault),
            clues: self.clues,
            summary: self.summary.unwrap_or(rule.summary),
            confirm: self.confirm.unwrap_or(rule.confirm),
            examples: self.examples,
            near_misses: self.near_misses,
            ..rule
        })
    }
}

/// One step of a fix. Uppercase words such as `PVC_NAME` in its command and YAML are placeholders.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// The English instruction.
    pub en: String,
    /// The Japanese instruction.
    pub ja: String,
    /// Whether this step starts another fix, which takes the place of all earlier steps.
    #[serde(default)]
    pub alternative: bool,
    /// Whether [`Rule::risk`] is about this step. If no step is marked, it is about the first.
    #[serde(default)]
    pub risky: bool,
    /// One command for a POSIX shell, which stops no pod and changes no PVC or PV.
    pub(crate) command: Option<String>,
    /// The action whose command this step has instead.
    pub action: Option<Action>,
    /// The actions that the instruction asks for, or may, without a command.
    #[serde(default)]
    pub by_hand: Vec<Action>,
    /// A manifest, or a fragment whose first line is a comment that says where it belongs.
    pub yaml: Option<String>,
}

impl Step {
    /// Returns the command of the step or of its action.
    #[must_use]
    pub fn command(&self) -> Option<&str> {
        self.command
            .as_deref()
            .or(self.action.and_then(Action::command))
    }

    /// Returns the actions of the step, with or without a command.
    pub fn actions(&self) -> impl Iterator<Item = Action> {
        self.action.iter().chain(&self.by_hand).copied()
    }
}

/// A CSI driver or another component that reports errors: the file `rules/DRIVER/driver.yaml`.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Driver {
    /// The name of the folder.
    #[serde(default)]
    pub id: String,
    /// The product name, such as `Amazon EBS`.
    pub name: String,
    /// The Japanese name, if `name` is a description rather than the name of a product.
    pub name_ja: Option<String>,
    /// The names of its CSI drivers and provisioners, such as `ebs.csi.aws.com`.
    #[serde(default)]
    pub provisioners: Vec<String>,
    /// The command that prints the logs of the controller plugin.
    pub controller_logs: Option<String>,
    /// The command that prints the logs of the node plugin.
    pub node_logs: Option<String>,
}

impl Driver {
    /// Returns whether `text` contains one of [`Self::provisioners`]. An installation may add a
    /// prefix, as in `rook-ceph.rbd.csi.ceph.com`.
    pub(crate) fn is_named_in(&self, text: &str) -> bool {
        self.provisioners.iter().any(|name| text.contains(name))
    }
}

/// A read-only command, and what to look for in its output.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Confirm {
    /// The command. Uppercase words such as `PVC_NAME` are placeholders.
    pub command: String,
    /// The English instruction.
    pub en: String,
    /// The Japanese instruction.
    pub ja: String,
}

/// The operation that fails.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Operation {
    /// Creating a volume for a PVC.
    Provision,
    /// Binding a PVC to a PV.
    Bind,
    /// Choosing a node for a pod.
    Schedule,
    /// Attaching a volume to a node.
    Attach,
    /// Staging or mounting a volume on a node.
    Mount,
    /// Creating a container with its mounts.
    StartContainer,
    /// An application's I/O on a mounted volume.
    UseVolume,
    /// Expanding or modifying a volume.
    Expand,
    /// Unmounting a volume.
    Unmount,
    /// Detaching a volume from a node.
    Detach,
    /// Deleting a volume.
    Delete,
    /// Taking a snapshot or a backup.
    Snapshot,
    /// Restoring a snapshot or a backup, or cloning a volume.
    Restore,
    /// A request to the API server.
    Apply,
    /// Starting a component of the storage driver.
    StartDriver,
    /// Running an etcd member.
    Etcd,
    /// Any call to a storage driver. The rule describes a class of errors, such as a DNS failure.
    AnyDriverCall,
}

impl Operation {
    /// Returns whether a storage driver carries out the operation.
    #[must_use]
    pub fn is_driver_call(self) -> bool {
        use Operation::*;
        matches!(
            self,
            Provision | Attach | Mount | Expand | Unmount | Detach | Delete | Snapshot | Restore
        )
    }

    /// Returns whether an error of this operation can be the reason why `reported` fails.
    #[must_use]
    pub fn can_block(self, reported: Operation) -> bool {
        use Operation::*;
        self == reported
            || (self == AnyDriverCall && reported.is_driver_call())
            || matches!(
                (self, reported),
                (Restore | Bind, Provision)
                    | (Provision | Bind, Schedule)
                    | (Expand | StartContainer | Attach, Mount)
                    | (Mount | UseVolume, StartContainer)
                    | (StartContainer, UseVolume)
                    | (Detach, Attach | Delete)
                    | (Unmount, Detach)
                    | (StartDriver, Provision | Attach | Mount | Expand)
            )
    }
}

/// Whether a retry can succeed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Persistence {
    /// No retry can succeed until someone acts.
    Permanent,
    /// A retry normally succeeds within minutes.
    Transient,
    /// A retry normally succeeds, but only after a wait that can last hours.
    Delayed,
    /// The message does not indicate whether a retry can succeed.
    Unknown,
}

/// How strongly a message implies its cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Confidence {
    /// The message states the cause.
    Certain,
    /// The cause is inferred from a distinctive message.
    Likely,
    /// The message is a symptom with several causes.
    Generic,
}

/// A kind of failure that the diagnosis has dedicated logic for. For example, `VolumeLimit` is
/// reported as too many volumes on the node rather than as a generic attach failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    /// The node cannot attach any more volumes.
    VolumeLimit,
    /// The storage backend has the volume attached to another machine.
    InUseElsewhere,
    /// An earlier operation on the same volume is still in progress.
    Busy,
    /// The volume cannot be created or used in the required zone.
    WrongTopology,
    /// The driver is not installed or not running.
    DriverMissing,
    /// etcd has reached its storage quota or filled its disk.
    EtcdNoSpace,
    /// The data of an etcd member is damaged.
    EtcdDataDamaged,
    /// etcd has no quorum.
    QuorumLost,
}
