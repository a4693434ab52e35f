//! The diagnostics that are reported to the user.

pub(crate) mod action;
mod builder;
mod fix;
pub(crate) mod known_error;
pub(crate) mod plan;

pub use action::ManualStep;
pub use fix::{LocalizedFix, Risk, RiskKind, Step};
pub(crate) use plan::Plan;

use crate::evidence::KnownError;
use crate::simulation::Resolution;
use crate::text::localized;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use tsunagu_catalog::{Rule, catalog};
use tsunagu_check::Finding;
use tsunagu_convert::ObjectRef;
use tsunagu_convert::shell::is_safe;
use tsunagu_convert::text::format_time_range;
use tsunagu_i18n::{Lang, Text};
use tsunagu_parser::Lines;
use tsunagu_parser::observed::Kind;
use tsunagu_parser::unnamed::is_unnamed;

/// The `object` of a diagnostic about unapplied manifests as a whole.
pub(crate) const MANIFESTS: &str = "manifests";

/// The root cause of a problem. The serialized names are a stable interface, and the IDs of the
/// causes' pages in the error reference.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Cause {
    /// Another pod uses a volume that can be attached to only one node.
    HeldByRunningPod,
    /// The node of the pod or of its volume is NotReady or deleted.
    #[serde(rename = "node-dead")]
    #[strum(serialize = "node-dead")]
    NodeUnreachable,
    /// The volume is still attached to the node on which its pod previously ran.
    ForceDetachWait,
    /// A `WaitForFirstConsumer` PVC has no scheduled pod.
    WaitsForFirstConsumer,
    /// The pod cannot run in the topology of its volume.
    ZoneConflict,
    /// The PVC has no StorageClass, and no PV matches it.
    #[serde(rename = "no-class")]
    #[strum(serialize = "no-class")]
    NoStorageClass,
    /// The StorageClass of the PVC does not exist.
    #[serde(rename = "class-unknown")]
    #[strum(serialize = "class-unknown")]
    StorageClassNotFound,
    /// The external provisioner has not responded to the PVC.
    #[serde(rename = "provisioner-silent")]
    #[strum(serialize = "provisioner-silent")]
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
    #[strum(serialize = "rwop")]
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
    /// The PV of a bound PVC no longer exists, or does not refer back to it.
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
    /// An upgrade, or the deletion of its namespace, deletes a PVC.
    ClaimDeleted,
    /// No problem was found.
    Healthy,
    /// The input does not show a cause.
    #[default]
    Unknown,
}

/// One step in the causal chain of a diagnostic.
#[derive(Clone, Debug)]
pub(crate) struct Reason {
    /// The explanation of this step.
    pub(crate) message: Text,
    /// See [`LocalizedReason::brief`].
    pub(crate) brief: Option<Text>,
    /// The objects involved, as `kind/name`.
    pub(crate) objects: Vec<String>,
    /// The input lines that support it.
    pub(crate) lines: Vec<Lines>,
}

impl Reason {
    pub(crate) fn new(message: Text) -> Reason {
        Reason {
            message,
            brief: None,
            objects: Vec::new(),
            lines: Vec::new(),
        }
    }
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
            .filter(|word| !is_unnamed(word))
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
    /// The warning about data that will be lost even if no action is taken.
    pub(crate) alert: Text,
    /// What is blocked, if `finding` does not say so. Unlike the finding, it is always certain.
    pub(crate) symptom: Text,
    /// The sentence that states the cause.
    pub(crate) finding: Text,
    /// Whether the cause is only the most likely of several.
    pub(crate) is_likely: bool,
    /// A shorter form of `finding`, such as "node-a is NotReady."
    pub(crate) root_cause: Option<Text>,
    /// Whether and when the problem resolves. `None` if that follows from `resolution` and
    /// `recovery_secs`.
    pub(crate) outlook: Option<Text>,
    /// The causal chain, from the object to the root cause.
    pub(crate) reasons: Vec<Reason>,
    /// See [`LocalizedDiagnostic::deletes`].
    pub(crate) deletes: Vec<String>,
    /// The proposed fixes, least harmful first.
    pub(crate) fixes: Vec<Plan>,
    /// The commands that would answer the open questions.
    pub(crate) next_steps: Vec<NextStep>,
    /// The error from the catalog that is the root cause, if any.
    pub(crate) known_error: Option<KnownError>,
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
    #[serde(rename = "diagnoses")]
    pub items: Vec<LocalizedDiagnostic>,
    /// The commands that would supply the missing information.
    pub next_steps: Vec<LocalizedNextStep>,
    /// The input lines that could not be parsed.
    pub unparsed_lines: Vec<Lines>,
}

/// A diagnostic in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedDiagnostic {
    /// The object as `kind/name`, or `pod/?` if the input does not name it. It is `all` if several
    /// objects were checked and none has a problem.
    pub object: String,
    /// The namespace of the object. Empty if it is cluster-scoped or the namespace is unknown.
    pub namespace: String,
    /// Whether the problem resolves if no action is taken.
    pub resolution: Resolution,
    /// The earliest and latest time at which it resolves on its own, in seconds.
    #[serde(rename = "recovery_seconds")]
    pub recovery_secs: Option<[u64; 2]>,
    /// The root cause.
    pub cause: Cause,
    /// The ID of the catalog rule that identifies the root cause, if any.
    #[serde(default)]
    pub rule: Option<String>,
    /// The ID of the page of the error reference that describes the cause, if there is one.
    #[serde(default)]
    pub reference: Option<String>,
    /// What is blocked, and by what.
    #[serde(rename = "summary")]
    pub headline: String,
    /// Whether and when the problem resolves.
    pub outlook: String,
    /// The causal chain, from the object to the root cause.
    #[serde(rename = "evidence")]
    pub reasons: Vec<LocalizedReason>,
    /// The PVs that will be deleted even if no action is taken, as `pv/NAME`.
    pub deletes: Vec<String>,
    /// The suggested fixes, least harmful first.
    pub fixes: Vec<LocalizedFix>,
    /// How to confirm the root cause before applying a fix. Present if `rule` is.
    #[serde(default)]
    pub confirm: Option<LocalizedConfirmation>,
    /// Whether `confirm` is part of the short answer, because the fix depends on what it shows.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub confirm_first: bool,
    /// The name of the lesson that explains the cause, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lesson: Option<String>,
    /// The other objects that have the same problem, as `kind/name`, or as `namespace/kind/name` if
    /// they are in another namespace.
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
    #[serde(rename = "summary")]
    pub instruction: String,
}

/// One step of the causal chain, in one language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedReason {
    /// The explanation of this step.
    #[serde(rename = "summary")]
    pub message: String,
    /// `message` with less of its quote, if it quotes a known error. The words that identify the
    /// error are kept. This is not serialized.
    #[serde(skip)]
    pub brief: Option<String>,
    /// The objects involved, as `kind/name`.
    pub objects: Vec<String>,
    /// The input lines that support it.
    pub lines: Vec<Lines>,
    /// Whether this is the catalog's general explanation of the error, as opposed to a statement
    /// about the input. Only the last reason can be one.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub background: bool,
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
    /// Creates a diagnostic with the default outlook and no reasons or fixes.
    pub(crate) fn new(
        object: String,
        resolution: Resolution,
        cause: Cause,
        finding: Text,
    ) -> Diagnostic {
        Diagnostic {
            object,
            namespace: String::new(),
            resolution,
            recovery_secs: None,
            cause,
            alert: Text::default(),
            symptom: Text::default(),
            finding,
            is_likely: false,
            root_cause: None,
            outlook: None,
            reasons: Vec::new(),
            deletes: Vec::new(),
            fixes: Vec::new(),
            next_steps: Vec::new(),
            known_error: None,
            log_step: None,
            also_affected: Vec::new(),
        }
    }

    /// Creates a diagnostic for an object that has no problem.
    pub(crate) fn healthy(object: String, finding: Text) -> Diagnostic {
        Diagnostic::new(object, Resolution::Healthy, Cause::Healthy, finding)
    }

    /// Creates a diagnostic for which the input shows neither a cause nor a resolution.
    pub(crate) fn unknown(object: String, finding: Text) -> Diagnostic {
        Diagnostic::new(object, Resolution::Unknown, Cause::Unknown, finding)
    }

    /// Returns the diagnosed object. Its kind is [`Kind::Other`] if there is none.
    pub(crate) fn subject(&self) -> ObjectRef {
        self.resolve(&self.object)
    }

    /// Returns the diagnosed object, followed by those that have the same problem.
    pub(crate) fn subjects(&self) -> impl Iterator<Item = ObjectRef> {
        let objects = [&self.object].into_iter().chain(&self.also_affected);
        objects.map(|object| self.resolve(object))
    }

    /// Parses `kind/name` or `namespace/kind/name`.
    fn resolve(&self, object: &str) -> ObjectRef {
        let (prefix, name) = object.rsplit_once('/').unwrap_or_default();
        let (namespace, kind) = prefix.split_once('/').unwrap_or((&self.namespace, prefix));
        ObjectRef::new(Kind::from_name(kind), namespace, name.trim_end_matches('?'))
    }

    /// Returns whether one of the reasons involves an object, given as `kind/name`.
    pub(crate) fn mentions(&self, object: &str) -> bool {
        let mut objects = self.reasons.iter().flat_map(|reason| &reason.objects);
        objects.any(|other| other == object)
    }

    /// Returns whether one of the reasons cites any of these input lines.
    pub(crate) fn cites(&self, (first, last): Lines) -> bool {
        let mut cited = self.reasons.iter().flat_map(|reason| &reason.lines);
        cited.any(|&(start, end)| start > 0 && start <= last && first <= end)
    }

    /// Returns the entry of the catalog that describes the cause.
    pub(crate) fn reference(&self) -> Option<&'static Rule> {
        self.rule().or_else(|| catalog().rule(self.cause.into()))
    }

    /// Returns what is at risk, what is blocked, and why.
    pub(crate) fn headline(&self) -> Text {
        let Text { ja, en } = &self.finding;
        let finding = if self.is_likely {
            localized!("最も可能性が高い原因: {ja}", "Most likely cause: {en}")
        } else {
            self.finding.clone()
        };
        self.alert.clone().and(&self.symptom).and(&finding)
    }

    /// Returns the sentence that says whether and when the problem resolves.
    pub(crate) fn outlook(&self) -> Text {
        if let Some(outlook) = &self.outlook {
            return outlook.clone();
        }
        if let Some([earliest, latest]) = self.recovery_secs {
            let [ja, en] =
                [Lang::Ja, Lang::En].map(|lang| format_time_range(earliest, latest, lang));
            // Unlike a controller's timer, an operation that is in progress can still fail.
            return if matches!(self.cause, Cause::SlowButNormal | Cause::Resize) {
                localized!(
                    "通常は{ja}自動的に解消します。",
                    "This usually resolves on its own {en}."
                )
            } else {
                localized!(
                    "待てば{ja}自動的に解消します。",
                    "This will resolve on its own {en}."
                )
            };
        }
        match self.resolution {
            Resolution::NeedsAction => localized!(
                "対処しない限り復旧しません。",
                "This will not recover without action."
            ),
            Resolution::SelfResolving => localized!(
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
