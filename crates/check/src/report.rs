//! The result of a check, in the format of `tsunagu check --json`.

use serde::{Deserialize, Serialize};
use std::collections::HashSet;
use strum::{EnumMessage, EnumString, IntoStaticStr, VariantArray};
use tsunagu_convert::manifests::gap::Gap;
use tsunagu_convert::text::{Text, localized};
use tsunagu_i18n::Lang;
use tsunagu_kubectl::unapplied::{FieldPath, Manifest, Spec};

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
    /// What was assumed about the cluster, as sentences.
    pub assumptions: Vec<String>,
}

impl CheckReport {
    /// Sorts the entries, and removes those that several groups reported for a shared object.
    pub(crate) fn finish(&mut self) {
        let position = |location: &Location| (location.file.clone(), location.line);
        self.findings
            .sort_by_cached_key(|finding| position(&finding.location));
        let mut seen = HashSet::new();
        self.findings.retain(|finding| {
            seen.insert((
                finding.namespace.clone(),
                finding.object.clone(),
                finding.rule,
            ))
        });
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

/// A failure that the simulation found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The object that fails, such as `deployment/web`.
    pub object: String,
    /// Its namespace. Empty if it is cluster-scoped.
    pub namespace: String,
    /// The first step at which it fails.
    pub when: Step,
    /// The kind of failure.
    pub rule: CheckRule,
    /// Whether the failure depends on where pods and volumes are placed.
    pub certainty: Certainty,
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
    /// The changes that fix the failure, smallest first. Each has been simulated.
    pub fixes: Vec<Suggestion>,
    /// Background, or an alternative that cannot be expressed as an edit and is not simulated.
    pub note: Option<String>,
    /// Whether the finding depends on the nodes or storage of the assumed cluster.
    pub assumes_cluster: bool,
}

/// A field in the input.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Location {
    /// The name of the file.
    pub file: String,
    /// The 1-based line of the field or, if the field is not set, of its closest ancestor.
    pub line: u32,
    /// The path of the field, such as `spec.strategy`.
    pub field: String,
    /// Why the field matters. May be empty.
    pub label: String,
}

impl Location {
    pub(crate) fn new(manifest: &Manifest, field: &FieldPath, label: &str) -> Location {
        Location {
            file: manifest.file.to_string(),
            line: manifest.line_of(field),
            field: field.to_string(),
            label: label.into(),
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
        let describe =
            |rule: &CheckRule| format!("{} ({})", rule.symptom().get(lang), rule.as_str());
        let symptoms: Vec<String> = self.reveals.iter().map(describe).collect();
        let symptoms = symptoms.join(localized!("、", "; ").get(lang));
        let problems = match self.reveals.len() {
            1 => "another problem",
            _ => "other problems",
        };
        let reveals = localized!(
            "変更後にもう一度チェックしてください。次の問題が検出されます: {symptoms}。",
            " This change exposes {problems}: {symptoms}. Check the manifests again after you make it."
        );
        self.cost.clone() + reveals.get(lang)
    }

    /// Returns the edits as YAML fragments, each under a comment that says where it goes.
    #[must_use]
    pub fn yaml(&self, lang: Lang) -> String {
        let fragment = |edit: &Edit| {
            let Edit {
                object,
                parent,
                key,
                ..
            } = edit;
            let place = if parent.is_empty() {
                object.clone()
            } else {
                format!("{object}, {parent}")
            };
            match &edit.value {
                None => localized!("# {place}: {key} を削除", "# {place}: remove {key}")
                    .get(lang)
                    .to_owned(),
                Some(value) if edit.is_block() => {
                    format!("# {place}\n{key}:\n  {}", value.replace('\n', "\n  "))
                }
                Some(value) => format!("# {place}\n{key}: {value}"),
            }
        };
        Vec::from_iter(self.edits.iter().map(fragment)).join("\n\n")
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

/// Something that was not checked, and so is neither a finding nor a pass.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct NotChecked {
    /// The object, such as `postgresql/db`. Empty for a document that is not an object.
    pub object: String,
    /// What was not checked, and why.
    pub reason: String,
    /// The field in question.
    pub location: Location,
}

impl NotChecked {
    pub(crate) fn new(gap: &Gap<'_>, lang: Lang) -> NotChecked {
        NotChecked {
            object: match gap.manifest.spec {
                Spec::NotAnObject => String::new(),
                _ => gap.manifest.object(),
            },
            reason: gap.reason.get(lang).into(),
            location: Location::new(gap.manifest, &gap.field, ""),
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
    /// A pod needs a PVC that does not exist yet.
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

    /// Describes the failure as a clause, such as "a rolling update can get stuck".
    fn symptom(self) -> Text {
        match self {
            CheckRule::RollingUpdateDeadlock => localized!(
                "ローリングアップデートが止まることがある",
                "a rolling update can get stuck"
            ),
            CheckRule::MultiAttach => localized!(
                "別々のノードの Pod がボリュームを共有できない",
                "pods on different nodes cannot share the volume"
            ),
            CheckRule::ReadWriteOncePodConflict => localized!(
                "複数の Pod が ReadWriteOncePod の PVC を必要とする",
                "several pods need a ReadWriteOncePod PVC"
            ),
            CheckRule::InvalidPvc => localized!(
                "API サーバーが PVC を拒否する",
                "the API server rejects a PVC"
            ),
            CheckRule::MissingPvc => localized!(
                "Pod が存在しない PVC を待つ",
                "a pod waits for a PVC that does not exist"
            ),
            CheckRule::UnboundPvc => localized!(
                "PVC が Pending のままになることがある",
                "a PVC can stay Pending"
            ),
            CheckRule::UnsupportedAccessMode => localized!(
                "アクセスモードがサポートされていない可能性がある",
                "an access mode might not be supported"
            ),
            CheckRule::VolumeModeMismatch => localized!(
                "コンテナでの PVC の使い方が volumeMode と一致しない",
                "a container's use of a PVC does not match its volumeMode"
            ),
            CheckRule::VolumeNodeAffinityConflict => localized!(
                "Pod のすべてのボリュームにアクセスできるノードがない",
                "no eligible node can access all of a pod's volumes"
            ),
            CheckRule::VolumeBlocksRescheduling => localized!(
                "退避された Pod を再スケジュールできないことがある",
                "an evicted pod might not be rescheduled"
            ),
            CheckRule::BudgetBlocksDrain => localized!(
                "PodDisruptionBudget がドレインをブロックする",
                "a PodDisruptionBudget blocks a node drain"
            ),
            CheckRule::ImmutableField => localized!(
                "アップグレードで変更できないフィールドが変更される",
                "the upgrade changes an immutable field"
            ),
            CheckRule::ResizeRejected => localized!(
                "PVC のサイズ変更が拒否される",
                "the resize of a PVC is rejected"
            ),
            CheckRule::PvcDeleted => localized!(
                "アップグレードで PVC が削除される",
                "the upgrade deletes a PVC"
            ),
        }
    }

    /// Returns the rule's ID, such as `multi-attach`.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}
