//! Finds the storage failures in manifests before they are applied.
//!
//! The manifests are installed in a simulated cluster and then updated, scaled, drained and
//! upgraded. This is repeated for many placements of the pods on the nodes. An operation that gets
//! stuck, a rejected change or a loss of data is reported as a finding.
//!
//! 1. [`tsunagu_convert::manifests`] splits the manifests into groups that cannot affect each other,
//!    builds a cluster for each group and converts its manifests.
//! 2. `scenario` searches for failures. It acts on the cluster with `run` and `drain`, and
//!    `symptoms` reads the failures from the model. `immutable` and `mounts` inspect the manifests
//!    directly for failures that the model cannot represent.
//! 3. `explain` describes each failure. `fix` proposes edits, and verifies each by repeating the
//!    search on the edited manifests.
//! 4. `coverage` lists what was not checked.

mod coverage;
mod drain;
mod explain;
mod fix;
mod helm;
mod immutable;
mod outcome;
mod problem;
mod report;
mod run;
mod scenario;
mod symptoms;
pub mod text;

pub use report::{
    Certainty, CheckReport, CheckRule, Edit, Finding, IGNORE_ANNOTATION, Location, NotChecked,
    Step, Suggestion, Suppressed,
};

use problem::Failure;
use std::collections::{BTreeSet, HashSet};
use tsunagu_convert::Index;
use tsunagu_convert::manifests::environment::{Environment, UnknownStorage};
use tsunagu_convert::manifests::group::{self, Group};
use tsunagu_convert::manifests::release::Release;
use tsunagu_convert::text::localized;
use tsunagu_i18n::Lang;
use tsunagu_kubectl::ObservedState;
use tsunagu_kubectl::unapplied::{Manifest, Spec};

/// The input of [`check`].
#[derive(Clone, Copy, Debug, Default)]
pub struct CheckInput<'a> {
    /// The manifests that are about to be applied.
    pub manifests: &'a [Manifest],
    /// The installed version of the manifests, from which the upgrade is simulated.
    pub previous: Option<&'a [Manifest]>,
    /// The cluster whose nodes, StorageClasses, PVs and PVCs to use, instead of the assumed one.
    pub cluster: Option<&'a ObservedState>,
    /// The namespace for manifests that do not set one. Defaults to the namespace that the other
    /// manifests share, or to `default`.
    pub namespace: Option<&'a str>,
}

/// Simulates the life cycle of the manifests, and reports its failures in `lang`.
#[must_use]
pub fn check(input: &CheckInput<'_>, lang: Lang) -> CheckReport {
    let namespace = input.namespace.unwrap_or_else(|| common_namespace(input));
    let current = with_namespace(input.manifests, namespace);
    let previous = input
        .previous
        .map(|manifests| with_namespace(manifests, namespace));
    let all = Group::new(&current, previous.as_deref());

    let no_cluster = ObservedState::default();
    let environment = Environment {
        index: Index::new(input.cluster.unwrap_or(&no_cluster)),
        is_assumed: input.cluster.is_none(),
    };
    let gaps = coverage::static_gaps(&current, &all, environment.is_assumed);
    let mut report = CheckReport {
        assumptions: environment.assumptions(lang),
        not_checked: gaps.iter().map(|gap| NotChecked::new(gap, lang)).collect(),
        ..CheckReport::default()
    };
    let lacks_namespace = |manifest: &Manifest| {
        group::is_simulated(manifest) && manifest.is_namespaced() && manifest.namespace().is_empty()
    };
    if input.namespace.is_none()
        && namespace != "default"
        && input.manifests.iter().any(lacks_namespace)
    {
        let assumption = localized!(
            "Namespace のないオブジェクトは、ほかと同じ {namespace} にあると想定しました。",
            "Objects without a namespace are assumed to be in {namespace}, like the others."
        );
        report.assumptions.push(assumption.get(lang).into());
    }
    let default_class = environment.default_class(&all.both_versions());
    let available_volumes: Vec<_> = environment.available_volumes().collect();
    for group in all.partition(default_class, &available_volumes) {
        check_group(&environment, &group, lang, &mut report);
    }
    report.finish();
    report
}

/// Simulates one group, and adds its results to `report`.
fn check_group(
    environment: &Environment<'_>,
    group: &Group<'_>,
    lang: Lang,
    report: &mut CheckReport,
) {
    let release = Release::new(&group.current, environment);
    let outcome = scenario::search(environment, group, &release, UnknownStorage::Shared);
    report.checked += outcome.simulated;

    for failure in &outcome.failures {
        let mut finding = explain::finding(failure, &release, environment, lang);
        finding.fixes = fix::suggest(environment, group, &release, &outcome, failure, lang);
        report.findings.push(finding);
    }
    report
        .suppressed
        .extend(outcome.suppressed.iter().map(Suppressed::from));
    report
        .not_checked
        .extend(outcome.gaps.iter().map(|gap| NotChecked::new(gap, lang)));

    // The search above assumes that storage of an unknown kind can be shared between nodes. Repeat
    // it with single-node disks, which are the most common kind, and list the additional failures
    // as not checked.
    if outcome.has_unknown_storage {
        let is_new = |failure: &&Failure<'_>| !outcome.contains(failure);
        let with_disks = scenario::search(environment, group, &release, UnknownStorage::Disk);
        for failure in with_disks.failures.iter().filter(is_new) {
            let gap = coverage::conditional_failure(failure);
            report.not_checked.push(NotChecked::new(&gap, lang));
        }
    }
}

/// Returns the namespace for the manifests that have none: the one that the other manifests share,
/// or else `default`. Many Helm charts set the release's namespace on only some of their objects.
fn common_namespace<'a>(input: &CheckInput<'a>) -> &'a str {
    let simulated = |manifests: &'a [Manifest]| {
        manifests
            .iter()
            .filter(|manifest| group::is_simulated(manifest))
    };
    let both_versions =
        simulated(input.manifests).chain(simulated(input.previous.unwrap_or_default()));
    let mut namespaces: BTreeSet<&str> = both_versions.map(Manifest::namespace).collect();
    namespaces.remove("");
    // If two objects have the same kind and name, they must be intended for different namespaces,
    // so the manifests do not share one.
    let mut objects = HashSet::new();
    let has_unique_names = simulated(input.manifests)
        .all(|manifest| objects.insert((manifest.kind(), manifest.name())));
    match namespaces.first() {
        Some(namespace) if namespaces.len() == 1 && has_unique_names => namespace,
        _ => "default",
    }
}

/// Sets the namespace of the manifests that have none.
fn with_namespace(manifests: &[Manifest], namespace: &str) -> Vec<Manifest> {
    let value = tsunagu_kubectl::unapplied::string_literal(namespace);
    let set = |manifest: &Manifest| {
        let is_missing = manifest.is_namespaced()
            && manifest.namespace().is_empty()
            && !matches!(manifest.spec, Spec::NotAnObject);
        let updated =
            is_missing.then(|| manifest.with_field(&"metadata.namespace".into(), Some(&value)));
        updated.flatten().unwrap_or_else(|| manifest.clone())
    };
    manifests.iter().map(set).collect()
}
