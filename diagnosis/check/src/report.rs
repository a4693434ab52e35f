//! The result of a check, in the format of `tsunagu check --json`.

use serde::{Deserialize, Serialize};
use std::collections::HashSet;
use std::fmt;
use strum::{EnumMessage, EnumString, IntoStaticStr, VariantArray};
use tsunagu_convert::manifests::gap::Gap;
use tsunagu_i18n::{Lang, localized};
use tsunagu_parser::unapplied::{FieldPath, Manifest};

/// The annotation that lists the rules to suppress for an object, separated by commas.
pub const IGNORE_ANNOTATION: &str = "tsunagu/ignore";

/// The result of [`check`](crate::check), in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CheckReport {
    /// The failures, in the order of their locations.
    pub findings: Vec<Finding>,
    /// The failures that [`IGNORE_ANNOTATION`] suppresses.
    pub suppressed: Vec<Suppressed>,
    /// The objects and fields that could not be checked.
    pub not_checked: Vec<NotChecked>,
    /// The number of workloads and PVCs that were simulated.
    pub checked: usize,
    /// The number of workloads that use a PVC.
    pub workloads_with_pvcs: usize,
    /// How many of those were checked.
    pub checked_workloads_with_pvcs: usize,
    /// The number of workloads without a PVC.
    pub other_workloads: usize,

    /// Whether no real cluster was given.
    pub assumes_cluster: bool,
    /// What was assumed about the cluster, as sentences.
    pub assumptions: Vec<String>,
}

impl CheckReport {
    /// Returns the number of findings that are more than a note.
    #[must_use]
    pub fn failure_count(&self) -> usize {
        let is_failure = |finding: &&Finding| finding.severity != Severity::Note;
        self.findings.iter().filter(is_failure).count()
    }

    /// Returns whether there may be workloads with PVCs, and none of them was checked.
    #[must_use]
    pub fn is_inconclusive(&self) -> bool {
        // Workloads without PVCs say nothing about a chart or release that was not rendered.
        let may_have_pvcs = |entry: &NotChecked| match entry.scope {
            Scope::Application => true,
            Scope::File | Scope::Object => {
                self.workloads_with_pvcs > 0 || self.other_workloads == 0
            }
            Scope::Field => false,
        };
        self.checked_workloads_with_pvcs == 0 && self.not_checked.iter().any(may_have_pvcs)
    }

    /// Returns whether a file could not be parsed, or an application was not rendered.
    #[must_use]
    pub fn is_incomplete(&self) -> bool {
        let is_unloaded =
            |entry: &NotChecked| matches!(entry.scope, Scope::File | Scope::Application);
        self.not_checked.iter().any(is_unloaded)
    }

    /// Appends the report of another application. The result is unsorted.
    #[must_use]
    pub fn merge(mut self, other: CheckReport) -> CheckReport {
        self.findings.extend(other.findings);
        self.suppressed.extend(other.suppressed);
        self.not_checked.extend(other.not_checked);
        self.checked += other.checked;
        self.workloads_with_pvcs += other.workloads_with_pvcs;
        self.checked_workloads_with_pvcs += other.checked_workloads_with_pvcs;
        self.other_workloads += other.other_workloads;

        self.assumes_cluster |= other.assumes_cluster;
        self.assumptions.extend(other.assumptions);
        self
    }

    pub(crate) fn add_gaps<'m>(
        &mut self,
        gaps: impl IntoIterator<Item = Gap<'m>>,
        scope: Scope,
        lang: Lang,
    ) {
        self.not_checked
            .extend(gaps.into_iter().map(|gap| NotChecked {
                object: gap.manifest.object(),
                reason: gap.reason.get(lang).into(),
                location: Location::new(gap.manifest, &gap.field, ""),
                column: None,
                scope,
                command: None,
            }));
    }

    /// Returns the locations of the findings and of what was not checked.
    pub fn locations_mut(&mut self) -> impl Iterator<Item = &mut Location> {
        let findings = (self.findings.iter_mut())
            .flat_map(|finding| std::iter::once(&mut finding.location).chain(&mut finding.related));
        findings.chain(self.not_checked.iter_mut().map(|entry| &mut entry.location))
    }

    /// Sorts the entries, and removes those that were reported more than once for a shared object,
    /// such as a PV that several applications use.
    pub fn sort_and_deduplicate(&mut self) {
        let position = |location: &Location| (location.file.clone(), location.line);
        self.findings
            .sort_by_cached_key(|finding| position(&finding.location));
        for finding in std::mem::take(&mut self.findings) {
            let here = position(&finding.location);
            let mut earlier = self
                .findings
                .iter_mut()
                .rev()
                .take_while(|other| position(&other.location) == here);
            match earlier.find(|other| other.has_same_cause(&finding)) {
                Some(other) if other.application == finding.application => {}
                Some(other) => other.also_in.push(finding.application),
                None => self.findings.push(finding),
            }
        }
        let mut seen = HashSet::new();
        self.assumptions.retain(|text| seen.insert(text.clone()));
        self.not_checked.sort_by_cached_key(|entry| {
            (
                position(&entry.location),
                entry.object.clone(),
                entry.reason.clone(),
            )
        });
        self.not_checked.dedup();
        let mut seen = HashSet::new();
        self.suppressed.retain(|entry| seen.insert(entry.clone()));
    }
}

/// A failure, or a mistake that leads to one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The object that fails, such as `deployment/web`.
    pub object: String,
    /// Its namespace. Empty if it is cluster-scoped.
    pub namespace: String,
    /// The name of its [`Application`](crate::Application).
    pub application: String,
    /// The other applications in which the same source line has this effect.
    pub also_in: Vec<String>,
    /// The first step at which it fails.
    pub when: Step,
    /// The kind of failure.
    pub rule: CheckRule,
    /// Whether the failure depends on where pods and volumes are placed.
    pub certainty: Certainty,
    /// How the finding is reported.
    pub severity: Severity,
    /// What it assumes about things outside the input, and how to override that.
    pub assumption: Option<String>,
    /// What fails, in one line.
    pub message: String,
    /// The offending field.
    pub location: Location,
    /// Other fields that contribute to the failure.
    pub related: Vec<Location>,
    /// The name of the PVC that is involved, if any.
    pub claim: Option<String>,
    /// The access modes of that PVC, such as `ReadWriteOnce`.
    pub access_modes: Vec<String>,
    /// The events that lead to the failure in one simulation.
    pub steps: Vec<String>,
    /// The changes that fix the failure, best first.
    pub fixes: Vec<Suggestion>,
    /// Background, or an alternative that cannot be expressed as an edit and is not simulated.
    pub note: Option<String>,
    /// Whether the finding depends on the nodes or storage of the assumed cluster.
    pub assumes_cluster: bool,
}

impl Finding {
    /// Returns whether another finding at the same position needs no entry of its own.
    fn has_same_cause(&self, other: &Finding) -> bool {
        let is_same_object = (&self.object, &self.namespace) == (&other.object, &other.namespace);
        (is_same_object || self.application != other.application)
            && (self.rule, self.severity, &self.location.field)
                == (other.rule, other.severity, &other.location.field)
    }
}

/// A field in the input.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Location {
    /// The name of the file.
    pub file: String,
    /// The 1-based line of the field or, if the field is not set, of its closest ancestor. It is 0 if
    /// only the file is known.
    pub line: u32,
    /// The path of the field, such as `spec.strategy`.
    pub field: String,
    /// Why the field matters. May be empty.
    pub label: String,
    /// The chart template that Helm's `# Source:` comment names. It is not verified, and
    /// [`line`](Self::line) does not refer to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub template: Option<String>,
}

impl Location {
    pub(crate) fn new(manifest: &Manifest, field: &FieldPath, label: &str) -> Location {
        Location {
            file: manifest.file.to_string(),
            line: manifest.line_of(field),
            field: field.to_string(),
            label: label.into(),
            template: None,
        }
    }
}

/// Formats the position as `FILE:LINE`, or as `FILE` if the line is unknown.
impl fmt::Display for Location {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => f.write_str(&self.file),
            line => write!(f, "{}:{line}", self.file),
        }
    }
}

/// A change to the manifests that fixes a finding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Suggestion {
    /// What the change does, in one line.
    pub description: String,
    /// The drawback of the change. Must be shown with the edits.
    pub cost: String,
    /// The fields to change.
    pub edits: Vec<Edit>,
    /// The rules that are reported only once the change is made.
    pub reveals: Vec<CheckRule>,
}

impl Suggestion {
    /// Returns the cost, followed by the problems that the change reveals.
    #[must_use]
    pub fn caveats(&self, lang: Lang) -> String {
        if self.reveals.is_empty() {
            return self.cost.clone();
        }
        let rules = Vec::from_iter(self.reveals.iter().map(|rule| rule.as_str())).join(", ");
        let reveals = localized!(
            "変更後は {rules} が検出されるため、もう一度チェックしてください。",
            " The check then reports {rules}, so run it again after the change."
        );
        self.cost.clone() + reveals.get(lang)
    }

    /// Returns the edits as YAML fragments, each under a comment that says where it goes. Objects
    /// with the same edit share a fragment.
    #[must_use]
    pub fn yaml(&self, lang: Lang) -> String {
        let mut lines = Vec::new();
        let mut last_place = String::new();
        for (index, edit @ Edit { parent, key, .. }) in self.edits.iter().enumerate() {
            if self.edits[..index]
                .iter()
                .any(|other| other.has_same_text(edit))
            {
                continue;
            }
            let same = self.edits.iter().filter(|other| other.has_same_text(edit));
            let parts = same
                .map(|other| other.object.as_str())
                .chain([parent.as_str()]);
            let place = Vec::from_iter(parts.filter(|part| !part.is_empty())).join(", ");
            if place != last_place {
                lines.push(format!("# {place}"));
                last_place = place;
            }
            lines.push(match &edit.value {
                None => localized!("# {key} を削除", "# remove {key}")
                    .get(lang)
                    .into(),
                Some(value) if edit.is_block() => {
                    format!("{key}:\n  {}", value.replace('\n', "\n  "))
                }
                Some(value) => format!("{key}: {value}"),
            });
        }
        lines.join("\n")
    }
}

/// Sets or removes one key of one object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edit {
    /// The object, such as `deployment/web`.
    pub object: String,
    /// The name of the file that defines it.
    pub file: String,
    /// The 1-based line of the key or, if it is not set, of its closest ancestor.
    pub line: u32,
    /// The path of the mapping that contains the key. Empty at the top level.
    pub parent: String,
    /// The key.
    pub key: String,
    /// The YAML that replaces the key's whole value, or `None` to remove the key.
    pub value: Option<String>,
}

impl Edit {
    /// Returns whether both edits make the same change, possibly to different objects.
    fn has_same_text(&self, other: &Edit) -> bool {
        (&self.parent, &self.key, &self.value) == (&other.parent, &other.key, &other.value)
    }

    /// Returns whether the value is a mapping, which starts on its own line.
    fn is_block(&self) -> bool {
        self.value
            .as_ref()
            .is_some_and(|value| value.contains(':') && !value.starts_with(['"', '[']))
    }
}

/// A failure that is not reported because of [`IGNORE_ANNOTATION`].
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Suppressed {
    /// The object that fails, such as `deployment/web`.
    pub object: String,
    /// Its namespace. Empty if it is cluster-scoped.
    pub namespace: String,
    /// The kind of failure.
    pub rule: CheckRule,
}

impl Suppressed {
    pub(crate) fn new(manifest: &Manifest, rule: CheckRule) -> Suppressed {
        Suppressed {
            object: manifest.object(),
            namespace: manifest.namespace().into(),
            rule,
        }
    }
}

/// Something that was not checked, and so is neither a finding nor a pass.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct NotChecked {
    /// The object, such as `postgresql/db`. Empty for a file or directory.
    pub object: String,
    /// What was not checked, and why.
    pub reason: String,
    /// The field in question.
    pub location: Location,
    /// The 1-based column of a syntax error, in characters.
    pub column: Option<u32>,
    /// How much was not checked.
    pub scope: Scope,
    /// The command to run so that it can be checked, if there is one.
    pub command: Option<String>,
}

/// The extent of a [`NotChecked`] entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Scope {
    /// A file, or an object in it, cannot be parsed.
    File,
    /// A chart, kustomization or GitOps release is not rendered.
    Application,
    /// An object, or a step of its life cycle, is not simulated.
    Object,
    /// One field is ignored.
    Field,
}

impl NotChecked {
    /// Formats the file, line and column, as far as they are known.
    #[must_use]
    pub fn position(&self) -> String {
        match self.column.filter(|_| self.location.line > 0) {
            Some(column) => format!("{}:{column}", self.location),
            None => self.location.to_string(),
        }
    }
}

/// How a finding is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// The failure is certain.
    Error,
    /// The failure depends on placement, timing or an assumption.
    Warning,
    /// The consequence of a choice that is probably deliberate. It does not fail the check.
    Note,
}

impl Severity {
    pub(crate) fn of(certainty: Certainty, has_assumption: bool) -> Severity {
        if certainty == Certainty::WillFail && !has_assumption {
            Severity::Error
        } else {
            Severity::Warning
        }
    }
}

/// A step in the life cycle of the manifests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Step {
    /// The objects are created, and each Job and CronJob runs once.
    Install,
    /// The pod template of one workload changes.
    Rollout,
    /// A HorizontalPodAutoscaler scales its workload up.
    Scale,
    /// A node is drained.
    Drain,
    /// Helm upgrades the previous manifests to the current ones.
    Upgrade,
}

/// Whether a failure depends on where pods and volumes are placed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Certainty {
    /// It happens with every placement that was tried.
    WillFail,
    /// It happens with some placements.
    CanFail,
}

/// The kinds of findings. Their kebab-case names are a stable interface.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    EnumMessage,
    EnumString,
    IntoStaticStr,
    VariantArray,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum CheckRule {
    /// A rolling update waits for a new pod, which waits for the old pod's volume.
    RollingUpdateDeadlock,
    /// Pods on different nodes need a volume that attaches to only one.
    MultiAttach,
    /// Several pods need a ReadWriteOncePod PVC.
    ReadWriteOncePodConflict,
    /// The API server rejects a PVC.
    InvalidPvc,
    /// A pod needs a PVC that does not exist yet, or whose name is misspelled.
    MissingPvc,
    /// No PV matches a PVC, and none is provisioned.
    UnboundPvc,
    /// The provisioner does not support the access mode of a PVC.
    UnsupportedAccessMode,
    /// The way a container uses a PVC does not match its `volumeMode`.
    VolumeModeMismatch,
    /// None of the nodes on which a pod is allowed to run can access all of its volumes.
    VolumeNodeAffinityConflict,
    /// An evicted pod cannot be rescheduled, because no other eligible node can access its volume.
    VolumeBlocksRescheduling,
    /// A PodDisruptionBudget blocks a node drain.
    BudgetBlocksDrain,
    /// An upgrade changes an immutable field.
    ImmutableField,
    /// An upgrade resizes a PVC that cannot be resized.
    ResizeRejected,
    /// An upgrade deletes a PVC.
    PvcDeleted,
    /// The API server rejects or ignores a storage field.
    InvalidField,
    /// A pod lists one PVC as several volumes.
    DuplicatePvc,
    /// The data directory of a database is not on its PVC.
    DataNotOnVolume,
    /// Two database pods can run on the same files.
    ConcurrentWriters,
    /// A hostPath PV has no node affinity, so it is a different directory on each node.
    UnpinnedHostPath,
    /// A volume claim template, which is immutable, has a label that changes with each version.
    VersionLabelInTemplate,
    /// An upgrade leaves data behind, by replacing a PVC or by changing a path.
    PvcAbandoned,
    /// No container mounts a PVC.
    UnusedPvc,
    /// The data directory of PostgreSQL is the root of a disk, which is not empty.
    PostgresOnVolumeRoot,
}

impl Step {
    /// Returns the words that introduce a failure at this step, such as `on rollout`.
    #[must_use]
    pub fn phrase(self, lang: Lang) -> String {
        let text = match self {
            Step::Install => localized!("インストール時", "on install"),
            Step::Rollout => localized!("ロールアウト時", "on rollout"),
            Step::Scale => localized!("スケールアウト時", "on scale-up"),
            Step::Drain => localized!("ドレイン時", "on drain"),
            Step::Upgrade => localized!("アップグレード時", "on upgrade"),
        };
        text.get(lang).into()
    }
}

impl CheckRule {
    /// All rules.
    pub const ALL: &[CheckRule] = CheckRule::VARIANTS;

    /// Describes the rule in one English sentence.
    #[must_use]
    pub fn description(self) -> &'static str {
        self.get_documentation().unwrap_or_default()
    }

    /// Returns whether an object's [`IGNORE_ANNOTATION`] lists the rule.
    pub(crate) fn is_ignored_by(self, manifest: &Manifest) -> bool {
        let mut rules = manifest.annotation_values(IGNORE_ANNOTATION);
        rules.any(|rule| rule == self.as_str())
    }

    /// Returns the rule's ID, such as `multi-attach`.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}
