//! The diagnostics that are reported to the user.

pub(crate) mod action;
mod builder;
pub(crate) mod known_error;

use crate::evidence::KnownError;
use crate::simulation::Resolution;
use crate::text::Label;
use action::Action;
use serde::{Deserialize, Serialize};
use tsunagu_check::Finding;
use tsunagu_convert::shell::{cluster_warning, is_safe};
use tsunagu_convert::text::{Text, join_lines, localized};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::{Lines, ObservedState, placeholder};

/// The `object` of a diagnostic about unapplied manifests as a whole.
pub(crate) const MANIFESTS: &str = "manifests";

/// The root cause of a problem. The serialized names are a stable interface.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    /// Another pod uses a volume that can be attached to only one node.
    HeldByRunningPod,
    /// The node of the pod or of its volume is NotReady or deleted.
    #[serde(rename = "node-dead")]
    NodeUnreachable,
    /// The volume is still attached to the node on which its pod previously ran.
    ForceDetachWait,
    /// A `WaitForFirstConsumer` PVC has no scheduled pod.
    WaitsForFirstConsumer,
    /// The pod cannot run in the topology of its volume.
    ZoneConflict,
    /// The PVC has no StorageClass, and no PV matches it.
    #[serde(rename = "no-class")]
    NoStorageClass,
    /// The StorageClass of the PVC does not exist.
    #[serde(rename = "class-unknown")]
    StorageClassNotFound,
    /// The external provisioner has not responded to the PVC.
    #[serde(rename = "provisioner-silent")]
    ProvisionerUnresponsive,
    /// The provisioner cannot create the volume.
    ProvisioningFailed,
    /// No statically provisioned PV matches the PVC.
    NoMatchingVolume,
    /// The matching PV is Released.
    ReleasedPv,
    /// A PVC or PV is being deleted but is still in use.
    InUseProtection,
    /// Another pod uses a ReadWriteOncePod PVC.
    #[serde(rename = "rwop")]
    ReadWriteOncePodInUse,
    /// The volume cannot be attached.
    AttachFailed,
    /// The volume cannot be unmounted or detached.
    DetachFailed,
    /// The volume cannot be mounted.
    MountFailed,
    /// The CSI driver is not running or not registered on the node.
    DriverMissing,
    /// A node has reached its volume attachment limit.
    TooManyVolumes,
    /// The PVC of the pod does not exist.
    ClaimMissing,
    /// The PV of a bound PVC no longer exists.
    ClaimLost,
    /// An expansion is in progress, has failed or was rejected.
    Resize,
    /// A finalizer blocks a deletion.
    Finalizer,
    /// The pod sets `nodeName`, so its `WaitForFirstConsumer` PVC never binds.
    NodeNameSet,
    /// An operation is still in progress and shows no error.
    SlowButNormal,
    /// The object is blocked by something other than storage.
    NotStorage,
    /// etcd has no quorum.
    QuorumLost,
    /// etcd may not tolerate another failure.
    QuorumAtRisk,
    /// An etcd member disagrees with the cluster about its identity or its data.
    MemberMismatch,
    /// etcd has run out of space.
    EtcdNoSpace,
    /// The data of an etcd member is corrupt.
    EtcdDataDamaged,
    /// etcd reports any other error.
    EtcdUnhealthy,
    /// No node has the storage that a pod needs.
    Unschedulable,
    /// A volume is mounted, but the application cannot use it.
    FailsInContainer,
    /// A volume snapshot cannot be created or deleted.
    SnapshotFailed,
    /// A call to a storage driver failed, and no more specific cause applies.
    DriverError,
    /// The API server rejected a request.
    ChangeRefused,
    /// A PodDisruptionBudget would block a drain.
    DrainBlocked,
    /// An upgrade would delete a PVC.
    ClaimDeleted,
    /// No problem was found.
    Healthy,
    /// The input does not show a cause.
    Unknown,
}

/// One step in the causal chain of a diagnostic.
#[derive(Clone, Debug)]
pub(crate) struct Reason {
    /// The explanation of this step.
    pub(crate) message: Text,
    /// The objects involved, as `kind/name`.
    pub(crate) objects: Vec<String>,
    /// The input lines that support it.
    pub(crate) lines: Vec<Lines>,
}

/// A suggested fix.
#[derive(Clone, Debug, Default)]
pub(crate) struct Fix {
    /// The description of the fix.
    pub(crate) description: Text,
    /// The commands to run. Empty if the fix cannot be expressed as commands.
    pub(crate) commands: Vec<String>,
    /// The earliest and latest time until recovery, in seconds.
    pub(crate) recovery_secs: Option<[u64; 2]>,
    /// See [`LocalizedFix::risk`].
    pub(crate) risk: Option<Text>,
    /// See [`LocalizedFix::notes`].
    pub(crate) notes: Vec<Text>,
    /// See [`LocalizedFix::deletes`].
    pub(crate) deletes: Vec<String>,
    /// Whether the fix loses data, or stops a running pod without recovering the workload.
    pub(crate) harmful: bool,
    /// See [`LocalizedFix::manual`].
    pub(crate) manual: bool,
    /// See [`LocalizedFix::manual_steps`].
    pub(crate) manual_steps: Vec<ManualStep>,
    /// See [`LocalizedFix::affects_whole_node`].
    pub(crate) affects_whole_node: bool,
    /// The steps from which the commands and the simulation are derived.
    pub(crate) actions: Vec<Action>,
}

/// A command whose output answers a question that the input leaves open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NextStep {
    /// The command to run.
    pub(crate) command: String,
    /// What the command checks, as a phrase that completes "To check …".
    pub(crate) topic: Text,
    /// See [`LocalizedNextStep::reads_logs`].
    pub(crate) reads_logs: bool,
}

impl NextStep {
    /// Returns `None` if the command is not safe to run.
    pub(crate) fn new(command: &str, topic: Text) -> Option<NextStep> {
        // Drop placeholder names. Without a name, kubectl lists all objects.
        let command = command
            .split(' ')
            .filter(|word| !placeholder::is_placeholder(word))
            .collect::<Vec<_>>()
            .join(" ");
        is_safe(&command).then_some(NextStep {
            command,
            topic,
            reads_logs: false,
        })
    }
}

/// The diagnostic for one object, in both languages.
#[derive(Clone, Debug)]
pub(crate) struct Diagnostic {
    /// The object as `kind/name`, or `pod/?` if the input does not name it.
    pub(crate) object: String,
    /// The namespace of the object. Empty if it is cluster-scoped or the namespace is unknown.
    pub(crate) namespace: String,
    /// Whether the problem resolves if no action is taken.
    pub(crate) resolution: Resolution,
    /// The earliest and latest time at which it resolves on its own, in seconds after the input was
    /// captured.
    pub(crate) recovery_secs: Option<[u64; 2]>,
    /// The root cause.
    pub(crate) cause: Cause,
    /// The headline, which says what is blocked and by what.
    pub(crate) headline: Text,
    /// The part of the headline that describes the cause, such as "node-a is NotReady.", without
    /// the part that describes the symptom. `None` if it was not recorded separately.
    pub(crate) root_cause: Option<Text>,
    /// A sentence that says whether and when the problem resolves.
    pub(crate) outlook: Text,
    /// The causal chain, from the object to the root cause.
    pub(crate) reasons: Vec<Reason>,
    /// See [`LocalizedDiagnostic::deletes`].
    pub(crate) deletes: Vec<String>,
    /// The suggested fixes, least harmful first.
    pub(crate) fixes: Vec<Fix>,
    /// The commands that would answer the open questions.
    pub(crate) next_steps: Vec<NextStep>,
    /// The error from the catalog that is the root cause, if any.
    pub(crate) known_error: Option<KnownError>,
    /// A warning that applies to every fix, including those that are added later.
    pub(crate) caution: Option<Text>,
    /// A command for finding the driver's logs. Set only if the driver's error is not in the
    /// catalog.
    pub(crate) log_step: Option<NextStep>,
    /// See [`LocalizedDiagnostic::also_affected`].
    pub(crate) also_affected: Vec<String>,
}

/// All diagnostics in one language, in the format of `tsunagu why --json`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnostics {
    /// The diagnostics of the blocked objects, most severe first. If nothing is blocked, they
    /// report what is healthy.
    #[serde(rename = "answers")]
    pub items: Vec<LocalizedDiagnostic>,
    /// The commands that would supply the missing information.
    #[serde(rename = "ask")]
    pub next_steps: Vec<LocalizedNextStep>,
    /// The input lines that could not be parsed.
    #[serde(rename = "unread")]
    pub unparsed_lines: Vec<Lines>,
}

/// A diagnostic in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedDiagnostic {
    /// The object as `kind/name`, or `pod/?` if the input does not name it. It is `all` if several
    /// objects were checked and none has a problem.
    pub object: String,
    /// The namespace of the object. Empty if it is cluster-scoped or the namespace is unknown.
    pub namespace: String,
    /// Whether the problem resolves if no action is taken.
    #[serde(rename = "ends")]
    pub resolution: Resolution,
    /// The earliest and latest time at which it resolves on its own, in seconds.
    #[serde(rename = "within")]
    pub recovery_secs: Option<[u64; 2]>,
    /// The root cause.
    pub cause: Cause,
    /// The ID of the catalog rule that identifies the root cause, if any.
    #[serde(default)]
    pub rule: Option<String>,
    /// What is blocked, and by what.
    #[serde(rename = "sentence")]
    pub headline: String,
    /// A sentence that says whether and when the problem resolves.
    pub outlook: String,
    /// The causal chain, from the object to the root cause.
    #[serde(rename = "because")]
    pub reasons: Vec<LocalizedReason>,
    /// The PVs that will be deleted even if no action is taken, as `pv/NAME`.
    pub deletes: Vec<String>,
    /// The suggested fixes, least harmful first.
    #[serde(rename = "ways")]
    pub fixes: Vec<LocalizedFix>,
    /// How to confirm the root cause before applying a fix. Present if `rule` is.
    #[serde(default)]
    pub confirm: Option<LocalizedConfirmation>,
    /// The other objects in the namespace that have the same root cause, as `kind/name`.
    #[serde(default, rename = "objects")]
    pub also_affected: Vec<String>,
    /// The finding that this diagnostic reports, if it is about manifests that have not been
    /// applied.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub finding: Option<Finding>,
}

impl LocalizedDiagnostic {
    /// Returns the reasons that are drawn from the input, in order.
    pub fn evidence(&self) -> impl Iterator<Item = &LocalizedReason> {
        self.reasons.iter().filter(|reason| !reason.background)
    }

    /// Returns the catalog's general explanation of the error, if the error is a known one.
    #[must_use]
    pub fn background(&self) -> Option<&str> {
        let reason = self.reasons.iter().find(|reason| reason.background)?;
        Some(&reason.message)
    }

    /// Returns the heading for the fixes. They are optional if they only shorten a wait that is
    /// normal or that ends on its own.
    #[must_use]
    pub fn fixes_label(&self) -> Label {
        let is_optional = match self.resolution {
            Resolution::Automatic => self.deletes.is_empty(),
            Resolution::Healthy => self.cause == Cause::WaitsForFirstConsumer,
            Resolution::Never | Resolution::Unknown => false,
        };
        match (is_optional, self.fixes.len()) {
            (true, 1) => Label::OptionalAction,
            (true, _) => Label::OptionalActions,
            (false, 1) => Label::Fix,
            (false, _) => Label::Fixes,
        }
    }

    /// Returns whether the object works but needs attention, and so is marked as a warning.
    #[must_use]
    pub fn is_degraded(&self) -> bool {
        self.resolution == Resolution::Healthy && self.cause == Cause::QuorumAtRisk
    }

    /// Returns whether this is the result of checking manifests that have not been applied: a
    /// finding, or the statement that there is none.
    #[must_use]
    pub fn is_about_manifests(&self) -> bool {
        self.finding.is_some() || self.object == MANIFESTS
    }
}

/// A read-only command that confirms a root cause, in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedConfirmation {
    /// The command. An uppercase word such as `PVC_NAME` stands for a value that the input lacks.
    pub command: String,
    /// Where to run the command, and what to look for.
    #[serde(rename = "sentence")]
    pub instruction: String,
}

/// One step of the causal chain, in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedReason {
    /// The explanation of this step.
    #[serde(rename = "sentence")]
    pub message: String,
    /// The objects involved, as `kind/name`.
    pub objects: Vec<String>,
    /// The input lines that support it.
    pub lines: Vec<Lines>,
    /// Whether this is the catalog's general explanation of the error, as opposed to a statement
    /// about the input. Only the last reason can be one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub background: bool,
}

/// A fix in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedFix {
    /// What to do.
    #[serde(rename = "sentence")]
    pub description: String,
    /// Commands for `sh -c`, in order. Steps that depend on each other are lines of one entry,
    /// joined with `&&`.
    pub commands: Vec<String>,
    /// The fields to change in the manifests, as commented YAML fragments.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub yaml: Option<String>,
    /// Earliest and latest recovery, in seconds. `None` if it depends on manual steps or cannot be
    /// predicted.
    #[serde(rename = "after")]
    pub recovery_secs: Option<[u64; 2]>,
    /// The warnings about data loss, preconditions and side effects, one per line. They must be
    /// shown above the commands, and also above the description if
    /// [`LocalizedFix::leads_with_risk`] returns `true`.
    pub risk: Option<String>,
    /// Remarks that can be read after the commands, such as the cleanup that the fix requires.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
    /// The PVs that are deleted if the fix is applied, as `pv/NAME` (`pv/?` if the input does not
    /// name one).
    pub deletes: Vec<String>,
    /// Whether recovery needs manual steps in addition to the commands.
    pub manual: bool,
    /// The manual steps, in the order in which to perform them, if that is known.
    pub manual_steps: Vec<ManualStep>,
    /// Whether the fix can stop the pods of every namespace on a node. The risk of data loss is
    /// assessed only for the pods in the input, so such a fix is unsafe to suggest if the input is
    /// limited to some namespaces. This is not serialized.
    #[serde(skip)]
    pub affects_whole_node: bool,
}

impl LocalizedFix {
    /// Returns the warnings in [`LocalizedFix::risk`], most serious first.
    #[must_use]
    pub fn warnings(&self) -> Vec<&str> {
        self.risk.iter().flat_map(|risk| risk.lines()).collect()
    }

    /// Returns whether the risk must be shown before the description. This applies to a manual fix,
    /// such as one from the catalog, because its description is an instruction that the user might
    /// follow without reading further. For other fixes, the description is only a title for the
    /// commands or YAML.
    pub fn leads_with_risk(&self) -> bool {
        self.manual && self.yaml.is_none()
    }
}

/// A step of a fix that the user has to perform manually.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ManualStep {
    /// Restart a node or its kubelet.
    StartNode,
    /// Remove the cause of a failing volume operation.
    RepairDriver,
    /// Add a node on which the pod can run.
    AddNode,
    /// Raise a ResourceQuota.
    RaiseQuota,
    /// Create a missing PVC.
    CreateClaim,
    /// Anything else, such as editing a manifest.
    Other,
}

impl ManualStep {
    /// Returns whether the step only repairs a failed component and involves no other changes.
    pub(crate) fn is_repair(self) -> bool {
        matches!(self, ManualStep::StartNode | ManualStep::RepairDriver)
    }
}

/// A next step and its command, in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedNextStep {
    /// The command to run.
    pub command: String,
    /// What the command checks, as a phrase such as "whether node-a is currently Ready".
    #[serde(rename = "settles")]
    pub topic: String,
    /// Whether the command prints the logs of a container instead of API objects. This is not
    /// serialized.
    #[serde(skip)]
    pub reads_logs: bool,
}

impl LocalizedNextStep {
    /// Returns the sentence that introduces the command. `lang` must be the language of the step.
    #[must_use]
    pub fn instruction(&self, lang: Lang) -> String {
        let topic = &self.topic;
        match lang {
            Lang::Ja => format!("{topic}を確認するには、次を実行します:"),
            Lang::En => format!("To check {topic}, run:"),
        }
    }
}

impl Diagnostic {
    /// Returns the diagnostic in one language.
    pub(crate) fn localized(&self, observed: &ObservedState, lang: Lang) -> LocalizedDiagnostic {
        let reasons = self.reasons.iter().map(|reason| LocalizedReason {
            message: reason.message.get(lang).into(),
            objects: reason.objects.clone(),
            lines: reason
                .lines
                .iter()
                .copied()
                // Line numbers start at 1. A value that has no input line has 0.
                .filter(|(first, _)| *first > 0)
                .collect(),
            background: false,
        });
        let background = self.rule().map(|rule| LocalizedReason {
            message: rule.explanation.get(lang).into(),
            objects: Vec::new(),
            lines: Vec::new(),
            background: true,
        });
        let fixes = self.fixes.iter().map(|fix| LocalizedFix {
            description: fix.description.get(lang).into(),
            commands: fix.commands.clone(),
            yaml: None,
            recovery_secs: fix.recovery_secs,
            deletes: fix.deletes.clone(),
            manual: fix.manual,
            manual_steps: fix.manual_steps.clone(),
            affects_whole_node: fix.affects_whole_node,
            risk: join_lines(
                cluster_warning(observed)
                    .into_iter()
                    .chain(fix.risk.clone()),
            )
            .map(|risk| risk.get(lang).into()),
            notes: fix.notes.iter().map(|note| note.get(lang).into()).collect(),
        });
        LocalizedDiagnostic {
            object: self.object.clone(),
            namespace: self.namespace.clone(),
            resolution: self.resolution,
            recovery_secs: self.recovery_secs,
            cause: self.cause,
            headline: self.headline.get(lang).into(),
            outlook: self.outlook.get(lang).into(),
            reasons: reasons.chain(background).collect(),
            deletes: self.deletes.clone(),
            fixes: fixes.collect(),
            rule: self.rule().map(|rule| rule.id.clone()),
            confirm: self
                .rule()
                .map(|rule| known_error::confirmation(rule, self, observed, lang)),
            also_affected: self.also_affected.clone(),
            finding: None,
        }
    }

    /// Creates a diagnostic with the default outlook and no reasons or fixes.
    pub(crate) fn new(
        object: String,
        resolution: Resolution,
        cause: Cause,
        headline: Text,
    ) -> Diagnostic {
        let outlook = Diagnostic::default_outlook(resolution);
        Diagnostic {
            object,
            namespace: String::new(),
            resolution,
            recovery_secs: None,
            cause,
            headline,
            root_cause: None,
            outlook,
            reasons: Vec::new(),
            deletes: Vec::new(),
            fixes: Vec::new(),
            next_steps: Vec::new(),
            known_error: None,
            caution: None,
            log_step: None,
            also_affected: Vec::new(),
        }
    }

    /// Returns whether one of the reasons cites any of these input lines.
    pub(crate) fn cites(&self, (first, last): Lines) -> bool {
        let mut cited = self.reasons.iter().flat_map(|reason| &reason.lines);
        cited.any(|&(start, end)| start > 0 && start <= last && first <= end)
    }

    /// Returns the outlook to use when nothing more specific is known.
    pub(crate) fn default_outlook(resolution: Resolution) -> Text {
        match resolution {
            Resolution::Never => localized!(
                "対処しない限り復旧しません。",
                "This will not recover without action."
            ),
            Resolution::Automatic => localized!(
                "待てば自動的に解消します。",
                "This will resolve on its own."
            ),
            Resolution::Healthy => Text::default(),
            Resolution::Unknown => {
                localized!(
                    "自動的に解消するかどうかは、この入力からは判断できません。",
                    "The input does not show whether this will resolve on its own."
                )
            }
        }
    }
}
