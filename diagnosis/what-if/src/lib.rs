//! Predicts the storage and scheduling problems that an action causes, before it is run.
//!
//! "No problem found" means that every simulation run succeeds, and that the input has nothing that
//! the simulator does not model. It says nothing about what the input cannot show.

mod admission;
mod assumptions;
mod changes;
mod deletion;
mod gaps;
mod report;
mod simulation;
mod target;
pub mod text;

use crate::text::Label;
use admission::Admission;
use report::Report;
use serde::Serialize;
use simulation::{Failure, Simulation};
use std::collections::BTreeSet;
use target::Target;
use tsunagu_convert::Index;
use tsunagu_convert::coverage::Gap;
use tsunagu_convert::request::{self, TaintChange};
use tsunagu_effects::Effects;
use tsunagu_i18n::{Lang, Text, localized};
use tsunagu_model::cluster::{Taint, TaintEffect};
use tsunagu_parser::observed::{FormatObject, Kind, ObservedState};

/// An operation on a cluster, or a failure in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// `kubectl drain NODE --ignore-daemonsets`
    Drain(String, DrainOptions),
    /// `kubectl cordon NODE`
    Cordon(String),
    /// `kubectl taint nodes`
    Taint {
        /// The node's name.
        node: String,
        /// The taint to add or remove.
        change: TaintChange,
        /// `--overwrite`
        overwrite: bool,
    },
    /// `kubectl delete`
    Delete {
        /// The object's namespace, or empty to search all namespaces.
        namespace: String,
        /// Pod, PVC, PV, Deployment, StatefulSet or Namespace.
        kind: Kind,
        /// The object's name.
        name: String,
        /// `--cascade=orphan`
        orphan: bool,
    },
    /// `kubectl scale`
    Scale {
        /// The workload's namespace, or empty to search all namespaces.
        namespace: String,
        /// Deployment or StatefulSet.
        kind: Kind,
        /// The workload's name.
        name: String,
        /// The new replica count.
        replicas: u32,
    },
    /// A node loses power permanently, and no administrator intervenes.
    LoseNode(String),
    /// Every node of a zone loses power.
    LoseZone(String),
}

/// The flags of `kubectl drain` that change its result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DrainOptions {
    /// `--force`: also delete pods that have no controller.
    pub force: bool,
    /// `--delete-emptydir-data`: also delete pods that have `emptyDir` volumes.
    pub delete_emptydir_data: bool,
    /// `--disable-eviction`: bypass PodDisruptionBudgets.
    pub disable_eviction: bool,
}

/// Whether an action causes a problem.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// In the simulation, the action completes, every pod that it stops is replaced by a running
    /// one, every pod that it adds runs, and no persistent data is lost. The pods of a deleted
    /// workload need no replacement.
    NoProblemFound,
    /// It fails, loses data, or can leave a pod stuck.
    ProblemFound,
    /// The input is incomplete, or uses something that is not simulated.
    #[default]
    Unknown,
}

/// The prediction for an [`Action`], as printed by `tsunagu what-if --json`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct WhatIf {
    /// The overall result.
    pub verdict: Verdict,
    /// The verdict and its main reason, in one sentence.
    #[serde(rename = "sentence")]
    pub headline: String,
    /// If no problem was found, what could still cause one and is never examined.
    pub not_checked: Option<String>,
    /// The PVs that would be deleted, as `pv/NAME`. Those of ephemeral volumes are included, but do
    /// not count as a problem.
    pub deletes: Vec<String>,
    /// The PVs whose data their pods would no longer get, in the same form.
    pub strands: Vec<String>,
    /// One sentence for each loss of persistent data.
    pub data_loss: Vec<String>,
    /// The effects that do not change the verdict: scratch data that is discarded, replicas that
    /// are down at the same time, and what could undo the action.
    pub cautions: Vec<String>,
    /// One sentence for each PVC that would get another PV than it has now, or its first.
    pub bindings: Vec<String>,
    /// Commands to run before the action to prevent the PVs in `deletes` from being deleted.
    #[serde(rename = "protect")]
    pub retain_commands: Vec<String>,
    /// How to use a retained PV again, if one would lose its PVC.
    #[serde(rename = "rebind")]
    pub rebind_hint: Option<String>,
    /// The reasons why the action would be rejected or would not complete.
    pub blockers: Vec<String>,
    /// The pods that would stop or be added, worst first.
    pub pods: Vec<PodOutcome>,
    /// For a cordon or a NoSchedule taint: the pods that keep running but might not be rescheduled
    /// if they stopped.
    pub stranded: Vec<PodOutcome>,
    /// What is missing from the input or not simulated. Empty if no problem was found.
    pub unknown: Vec<String>,
    /// Whether some of that would be known from a complete input.
    #[serde(skip)]
    pub is_input_incomplete: bool,
    /// The assumptions about this input that could change the verdict.
    #[serde(rename = "assumes")]
    pub assumptions: Vec<String>,
    /// The namespaces that have pods in the input, sorted.
    pub namespaces: Vec<String>,
}

/// What would happen to one pod.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PodOutcome {
    /// Its namespace.
    pub namespace: String,
    /// Its name. A pod that a Deployment would add is called `DEPLOYMENT-…`.
    pub pod: String,
    /// The Deployment that would add the pod, if the pod does not exist yet.
    #[serde(skip)]
    pub added_by: Option<String>,
    /// Whether Pod Security or a Terminating namespace keeps the new pod from being created.
    #[serde(skip)]
    pub is_rejected: bool,
    /// The PVCs that it mounts.
    pub claims: Vec<String>,
    /// Whether it, or its replacement, runs afterwards.
    #[serde(rename = "runs")]
    pub run_outcome: RunOutcome,
    /// The earliest and latest time at which it or its replacement runs, in seconds after the
    /// action, if that is known.
    pub within: Option<[u64; 2]>,
    /// Why it would not, or might not, run.
    #[serde(rename = "because")]
    pub reasons: Vec<String>,
}

/// Whether a pod runs without manual action, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum RunOutcome {
    /// The pod does not run in any simulation run.
    Never,
    /// Whether the pod runs depends on the scheduler's choices, and at least one likely choice
    /// leaves it stuck.
    #[serde(rename = "perhaps")]
    Maybe,
    /// Whether the pod runs depends on something that is not simulated.
    Unknown,
    /// The pod runs in every simulation run.
    Yes,
}

impl Action {
    /// Returns the object that the action applies to, as `kind/name`.
    fn object(&self) -> String {
        match self {
            Action::Drain(name, _)
            | Action::Cordon(name)
            | Action::LoseNode(name)
            | Action::Taint { node: name, .. } => Kind::Node.format_object(name),
            Action::LoseZone(name) => format!("zone/{name}"),
            Action::Delete { kind, name, .. } | Action::Scale { kind, name, .. } => {
                kind.format_object(name)
            }
        }
    }

    /// Returns the requested replica count, if the action scales a workload.
    fn replicas(&self) -> Option<u32> {
        match self {
            Action::Scale { replicas, .. } => Some(*replicas),
            _ => None,
        }
    }

    /// Returns the kind of the deleted object, unless it is a pod, which is expected to come back.
    fn removed_kind(&self) -> Option<Kind> {
        match self {
            Action::Delete { kind, .. } if *kind != Kind::Pod => Some(*kind),
            _ => None,
        }
    }

    /// Returns the added taint, if it evicts pods or detaches volumes.
    fn disruptive_taint(&self) -> Option<&Taint> {
        let Action::Taint {
            change: TaintChange::Add(taint),
            ..
        } = self
        else {
            return None;
        };
        (taint.effect == TaintEffect::NoExecute || *taint.key == *Taint::OUT_OF_SERVICE)
            .then_some(taint)
    }

    fn only_affects_scheduling(&self) -> bool {
        matches!(self, Action::Cordon(_) | Action::Taint { .. })
            && self.disruptive_taint().is_none()
    }

    fn is_outage(&self) -> bool {
        matches!(self, Action::LoseNode(_) | Action::LoseZone(_))
    }

    fn uses_eviction(&self) -> bool {
        matches!(self, Action::Drain(_, options) if !options.disable_eviction)
    }
}

impl PodOutcome {
    /// Returns `namespace/name`, or `namespace/deployment (new pod)` for a pod that a Deployment
    /// would add.
    #[must_use]
    pub fn display_name(&self, lang: Lang) -> String {
        let namespace = &self.namespace;
        let Some(deployment) = &self.added_by else {
            return format!("{namespace}/{}", self.pod);
        };
        let name = localized!(
            "{namespace}/{deployment} (新しい Pod)",
            "{namespace}/{deployment} (new pod)"
        );
        name.get(lang).into()
    }

    /// Returns a short label for when the pod runs, such as `within 2 minutes`.
    #[must_use]
    pub fn timing_label(&self, lang: Lang) -> String {
        let label = match (self.run_outcome, self.within) {
            (RunOutcome::Yes, Some([_, latest])) => {
                return tsunagu_convert::text::within(latest, lang);
            }
            (RunOutcome::Yes, None) => Label::RunsEventually,
            (RunOutcome::Unknown, _) => Label::OutcomeUnknown,
            (RunOutcome::Maybe, _) => Label::RunsMaybe,
            (RunOutcome::Never, _) => Label::RunsNever,
        };
        label.text(lang).into()
    }
}

/// Simulates an action. Incomplete input results in [`Verdict::Unknown`].
///
/// # Errors
/// Returns a message in `lang` if the input has no Kubernetes objects, the action's target is
/// missing or ambiguous, or the request is invalid.
pub fn what_if(observed: &ObservedState, action: &Action, lang: Lang) -> Result<WhatIf, String> {
    if observed.is_empty() && observed.listed.is_empty() {
        let error = localized!(
            "入力に Pod もノードもありません。",
            "the input contains no pods or nodes"
        );
        return Err(error.get(lang).into());
    }
    let prediction = predict(observed, action, lang).map_err(|error| error.get(lang).to_owned())?;
    let is_clear = prediction.verdict == Verdict::NoProblemFound;
    Ok(WhatIf {
        not_checked: is_clear.then(|| Label::NeverChecked.text(lang).into()),
        namespaces: namespaces(observed).into_iter().map(Into::into).collect(),
        ..prediction
    })
}

fn predict(observed: &ObservedState, action: &Action, lang: Lang) -> Result<WhatIf, Text> {
    let missing = gaps::input_gaps(observed, action);
    if !missing.is_empty() {
        return Ok(incomplete_prediction(&missing, lang));
    }
    let index = Index::new(observed);
    let target = Target::resolve(&index, action)?;
    let simulation = match Simulation::run(&index, action, &target) {
        Ok(simulation) => simulation,
        Err(Failure::Gaps(gaps)) => return Ok(incomplete_prediction(&gaps, lang)),
        Err(Failure::Request(request::Error::NotSimulated(path))) => {
            let object = action.object();
            return Ok(incomplete_prediction(&[Gap::Field { object, path }], lang));
        }
        Err(Failure::Request(request::Error::Rejected(message))) => {
            return Err(localized!(
                "kubectl は失敗します: {message}",
                "kubectl would fail with: {message}"
            ));
        }
    };
    let report = Report {
        index: &index,
        action,
        target: &target,
        simulation: &simulation,
        effects: Effects::of(&index, &changes::changes(action, &target, &simulation)),
        admission: Admission::new(&index),
        lang,
    };
    Ok(report.build())
}

/// Returns an inconclusive prediction that lists `gaps`, for an input that cannot be simulated.
fn incomplete_prediction(gaps: &[Gap], lang: Lang) -> WhatIf {
    let gaps: BTreeSet<&Gap> = gaps.iter().collect();
    WhatIf {
        headline: inconclusive_headline(gaps.iter().copied()).get(lang).into(),
        is_input_incomplete: gaps.iter().any(|gap| gap.is_omission()),
        unknown: gaps
            .iter()
            .map(|gap| gap.description().get(lang).into())
            .collect(),
        ..WhatIf::default()
    }
}

fn inconclusive_headline<'g>(mut gaps: impl Iterator<Item = &'g Gap> + Clone) -> Text {
    if (gaps.clone()).any(|gap| matches!(gap, Gap::ControllerStopped { .. })) {
        return localized!(
            "判定不能: 必要な CSI コントローラーが動作していません。",
            "Inconclusive: a CSI controller that this needs is not running."
        );
    }
    if (gaps.clone()).any(|gap| matches!(gap, Gap::MissingData(_))) {
        return localized!(
            "判定不能: Pod がデータなしで起動する可能性があります。",
            "Inconclusive: a pod may start without its data."
        );
    }
    if gaps.all(Gap::is_omission) {
        return localized!(
            "判定不能: 入力が不完全です。",
            "Inconclusive: the input is incomplete."
        );
    }
    localized!(
        "判定不能: シミュレートできない要因があります。",
        "Inconclusive: the result depends on something that is not simulated."
    )
}

/// Returns the namespaces that have pods in the input, sorted.
fn namespaces(observed: &ObservedState) -> Vec<&str> {
    let namespaces: BTreeSet<&str> = observed
        .pods
        .iter()
        .map(|pod| pod.meta.namespace_or_default())
        .collect();
    namespaces.into_iter().collect()
}
