//! Finds the storage failures in manifests before they are applied.
//!
//! The manifests are installed in a simulated cluster and then updated, scaled, drained and
//! upgraded. This is repeated for many placements of the pods on the nodes. An operation that gets
//! stuck, a rejected change or a loss of data is reported as a finding.
//!
//! 1. `shared` adds to each application the storage that it uses from the others.
//!    [`tsunagu_convert::manifests`] splits its manifests into groups that cannot affect each other,
//!    builds a cluster for each group and converts its manifests.
//! 2. `scenario` searches for failures. It acts on the cluster with `run` and `drain`, and
//!    `symptoms` reads the failures from the model. `immutable` and `mounts` inspect the manifests
//!    directly for failures that the model cannot represent.
//! 3. `explain` describes each failure. `fix` proposes edits, and verifies each by repeating the
//!    search on the edited manifests.
//! 4. `lint` finds the mistakes that leave no pod stuck, such as data that is not on its volume.
//! 5. `coverage` lists what was not checked.

mod coverage;
mod drain;
mod explain;
mod fix;
mod helm;
mod immutable;
mod lint;
mod outcome;
mod problem;
mod report;
mod run;
mod scenario;
mod shared;
mod symptoms;
pub mod text;

pub use coverage::is_deployer;
pub use report::{
    Certainty, CheckReport, CheckRule, Edit, Finding, IGNORE_ANNOTATION, Location, NotChecked,
    Scope, Severity, Step, Suggestion, Suppressed,
};

use shared::SharedStorage;
use std::collections::{BTreeSet, HashSet};
use std::sync::LazyLock;
use tsunagu_convert::Index;
use tsunagu_convert::manifests::environment::Environment;

use tsunagu_convert::manifests::group::{self, Group};
use tsunagu_convert::manifests::release::Release;
use tsunagu_i18n::{Lang, localized};
use tsunagu_parser::ObservedState;
use tsunagu_parser::unapplied::{Manifest, Spec};

/// Manifests that are applied together, such as a folder or the output of `helm template`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Application<'a> {
    /// Its directory, separated by `/`. If several applications define storage
    /// that another one uses, the one with an empty name is chosen, or else the closest.
    pub name: &'a str,
    /// The manifests that are about to be applied.
    pub manifests: &'a [Manifest],
    /// The installed version of the manifests, from which the upgrade is simulated.
    pub previous: Option<&'a [Manifest]>,
    /// The namespace for manifests that do not set one. Defaults to the namespace that the other
    /// manifests share, or to `default`.
    pub namespace: Option<&'a str>,
}

/// Checks a single application. See [`Checker::new`] for the arguments.
#[must_use]
pub fn check(
    application: &Application<'_>,
    cluster: Option<&ObservedState>,
    lang: Lang,
) -> CheckReport {
    Checker::new(&[], cluster, lang).check(application)
}

/// Checks applications that share a cluster.
pub struct Checker<'a> {
    environment: Environment<'a>,
    shared: SharedStorage<'a>,
    lang: Lang,
}

impl<'a> Checker<'a> {
    /// Creates a checker that reports in `lang`, and knows the storage that `applications` define.
    ///
    /// `cluster` provides the nodes, StorageClasses, PVs and PVCs. Without it, a small one is assumed.
    #[must_use]
    pub fn new(
        applications: &[Application<'a>],
        cluster: Option<&'a ObservedState>,
        lang: Lang,
    ) -> Self {
        static NO_CLUSTER: LazyLock<ObservedState> = LazyLock::new(ObservedState::default);
        Checker {
            environment: Environment {
                index: Index::new(cluster.unwrap_or(&NO_CLUSTER)),
                is_assumed: cluster.is_none(),
            },
            shared: SharedStorage::new(applications, cluster),
            lang,
        }
    }

    /// Simulates the life cycle of an application, and reports its failures and mistakes.
    #[must_use]
    pub fn check(&self, application: &Application<'_>) -> CheckReport {
        let mut report = CheckReport {
            assumes_cluster: self.environment.is_assumed,
            assumptions: self.environment.assumptions(self.lang),
            ..CheckReport::default()
        };
        let namespace = self.namespace_of(application, &mut report);
        let mut current = with_namespace(application.manifests, namespace);
        let mut previous = application
            .previous
            .map(|old| with_namespace(old, namespace));
        let own_count = current.len();
        let installed = previous.as_deref().unwrap_or_default();
        let borrowed = self.shared.used_by(application.name, &current, installed);
        // The API server leaves the installed version of an invalid object alone.
        let is_invalid = |kind: &str, name: &str| {
            application.manifests.iter().any(|new| {
                matches!(new.spec, Spec::Invalid(..)) && (new.kind(), new.name()) == (kind, name)
            })
        };
        if let Some(previous) = &mut previous {
            previous.retain(|old| !is_invalid(old.kind(), old.name()));
            let existed = |object: &&Manifest| {
                !object.is_namespaced() || self.shared.installed_claims.contains(object.name())
            };
            previous.extend(borrowed.iter().filter(existed).cloned());
        }
        current.extend(borrowed);
        let (own, borrowed) = current.split_at(own_count);
        let all = Group::new(&current, previous.as_deref());

        report.add_gaps(coverage::detail_gaps(own, &all), Scope::Field, self.lang);
        report.add_gaps(
            own.iter()
                .filter_map(|manifest| coverage::object_gap(manifest, &all)),
            Scope::Object,
            self.lang,
        );
        report.add_gaps(
            own.iter().filter_map(coverage::release_gap),
            Scope::Application,
            self.lang,
        );
        let default_class = self.environment.default_class(&all.both_versions());
        let available_volumes: Vec<_> = self.environment.available_volumes().collect();
        let mut bindings = Vec::new();
        for group in all.partition(default_class, &available_volumes) {
            bindings.extend(self.check_group(&group, borrowed, &mut report));
        }

        report.findings.retain(|finding| {
            !finding
                .claim
                .as_ref()
                .is_some_and(|name| is_invalid("PersistentVolumeClaim", name))
        });
        let installed = previous.as_deref().unwrap_or_default();
        let mut mistakes = lint::mistakes([installed, &current], &all, &bindings, self);
        lint::remove_duplicates(&mut mistakes, &mut report.findings);
        let mut upgrade_gaps = coverage::upgrade_gaps(&all, self.environment.is_assumed);
        upgrade_gaps.retain(|gap| {
            mistakes
                .iter()
                .all(|mistake| !mistake.is_about(gap.manifest))
        });
        report.add_gaps(upgrade_gaps, Scope::Object, self.lang);
        for mistake in mistakes {
            if mistake.rule.is_ignored_by(mistake.object) {
                report
                    .suppressed
                    .push(Suppressed::new(mistake.object, mistake.rule));
            } else {
                report.findings.push(mistake.into_finding(self.lang));
            }
        }
        for finding in &mut report.findings {
            finding.application = application.name.into();
        }
        report.sort_and_deduplicate();
        report
    }

    /// Simulates one group, and adds the result to `report`. Returns each workload that uses a PV of
    /// the input, with that PV.
    fn check_group<'m>(
        &self,
        group: &Group<'m>,
        borrowed: &[Manifest],
        report: &mut CheckReport,
    ) -> Vec<(&'m Manifest, &'m Manifest)> {
        let (environment, lang) = (&self.environment, self.lang);
        let release = Release::new(&group.current, environment);
        let mut outcome = scenario::search(environment, group, &release);
        outcome
            .assumptions
            .extend(shared::default_class_assumption(borrowed, &group.current));
        for failure in &outcome.failures {
            let mut finding =
                explain::finding(failure, &release, environment, &outcome.assumptions, lang);
            finding.fixes = fix::suggest(environment, group, &release, &outcome, failure, lang);
            report.findings.push(finding);
        }
        for failure in &outcome.suppressed {
            report
                .suppressed
                .push(Suppressed::new(failure.object, failure.rule()));
        }
        for assumption in &outcome.assumptions {
            report.assumptions.push(assumption.text.get(lang).into());
        }
        report.checked += outcome.simulated;
        for (manifest, _, workload) in group::workloads(&group.current) {
            if group::has_storage(workload) {
                let has_gap = outcome
                    .gaps
                    .iter()
                    .any(|gap| std::ptr::eq(gap.manifest, manifest))
                    || coverage::object_gap(manifest, group).is_some();
                report.workloads_with_pvcs += 1;
                report.checked_workloads_with_pvcs += usize::from(!has_gap);
            } else {
                report.other_workloads += 1;
            }
        }
        report.add_gaps(outcome.gaps, Scope::Object, lang);
        outcome.bindings
    }

    /// Returns the namespace for the manifests that have none, and records it if it is a guess.
    fn namespace_of<'m>(&self, application: &Application<'m>, report: &mut CheckReport) -> &'m str {
        if let Some(namespace) = application.namespace {
            return namespace;
        }
        let namespace = common_namespace(application);
        let lacks_namespace = |manifest: &Manifest| {
            group::is_simulated(manifest)
                && manifest.is_namespaced()
                && manifest.namespace().is_empty()
        };
        if namespace != "default" && application.manifests.iter().any(lacks_namespace) {
            let assumption = localized!(
                "Namespace のないオブジェクトは、ほかと同じ {namespace} にあると想定しました。",
                "Objects without a namespace are assumed to be in {namespace}, like the others."
            );
            report.assumptions.push(assumption.get(self.lang).into());
        }
        namespace
    }
}

/// Returns the namespace for the manifests that have none: the one that the other manifests share,
/// or else `default`. Many Helm charts set the release's namespace on only some of their objects.
fn common_namespace<'a>(input: &Application<'a>) -> &'a str {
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
    manifests
        .iter()
        .map(|manifest| manifest.with_default_namespace(namespace))
        .collect()
}
