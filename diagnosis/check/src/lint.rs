//! Finds the mistakes that the simulation cannot show, because the model has no containers and no
//! schema. Most of them leave every pod running, and lose data silently.

mod abandoned;
mod database;
mod schema;
mod version_labels;
mod volumes;

use crate::Checker;
use crate::fix::Candidate;
use crate::report::{Certainty, CheckRule, Finding, Location, Severity, Step};
use std::collections::HashSet;
use tsunagu_convert::manifests::group::{self, Group, object_key};
use tsunagu_i18n::{Lang, Text};
use tsunagu_parser::unapplied::{FieldPath, Manifest};

/// A mistake in one field.
pub(crate) struct Mistake<'m> {
    pub(crate) rule: CheckRule,
    pub(crate) object: &'m Manifest,
    field: FieldPath,
    message: Text,
    /// What is wrong with the field.
    label: Text,
    step: Step,
    certainty: Certainty,
    claim: Option<String>,
    /// The installed object that holds the data, for a mistake in an upgrade.
    installed: Option<&'m Manifest>,
    note: Option<Text>,
    assumption: Option<Text>,
    fix: Option<Candidate<'m>>,
}

impl<'m> Mistake<'m> {
    /// Creates a mistake that can cause a failure at install.
    fn new(
        rule: CheckRule,
        object: &'m Manifest,
        field: FieldPath,
        message: Text,
        label: Text,
    ) -> Mistake<'m> {
        Mistake {
            rule,
            object,
            field,
            message,
            label,
            step: Step::Install,
            certainty: Certainty::CanFail,
            claim: None,
            installed: None,
            note: None,
            assumption: None,
            fix: None,
        }
    }

    /// Returns whether the mistake describes what an upgrade does to an installed object.
    pub(crate) fn is_about(&self, installed: &Manifest) -> bool {
        self.installed
            .is_some_and(|own| std::ptr::eq(own, installed))
    }

    pub(crate) fn into_finding(self, lang: Lang) -> Finding {
        let localize = |text: Text| text.get(lang).to_owned();
        Finding {
            object: self.object.object(),
            namespace: self.object.namespace().into(),
            application: String::new(),
            also_in: Vec::new(),
            when: self.step,
            rule: self.rule,
            certainty: self.certainty,
            severity: Severity::of(self.certainty, self.assumption.is_some()),
            assumption: self.assumption.map(localize),
            message: localize(self.message),
            location: Location::new(self.object, &self.field, self.label.get(lang)),
            related: Vec::new(),
            claim: self.claim,
            access_modes: Vec::new(),
            steps: Vec::new(),
            fixes: Vec::from_iter(self.fix.and_then(|fix| fix.to_report(Vec::new(), lang))),
            note: self.note.map(localize),
            assumes_cluster: false,
        }
    }
}

/// Returns the mistakes in an application. `all` has the simulated objects of `installed` and
/// `manifests`, and `bindings` has each workload that uses a PV of the input, with that PV.
pub(crate) fn mistakes<'m>(
    [installed, manifests]: [&'m [Manifest]; 2],
    all: &Group<'m>,
    bindings: &[(&'m Manifest, &'m Manifest)],
    Checker {
        environment,
        shared,
        ..
    }: &Checker<'_>,
) -> Vec<Mistake<'m>> {
    let mut mistakes: Vec<_> = manifests.iter().flat_map(schema::invalid_fields).collect();
    let cluster = environment.index.observed;
    // A field that is in the wrong place is missing from the right one, which is no second mistake.
    let invalid: HashSet<_> = mistakes
        .iter()
        .map(|mistake| object_key(mistake.object))
        .collect();
    for (workload, ..) in group::workloads(&all.current) {
        if !invalid.contains(&object_key(workload)) {
            mistakes.extend(volumes::mounts_without_volume(workload));
            mistakes.extend(volumes::invalid_entries(workload));
            let is_new_disk = |claim: &str| {
                !bindings
                    .iter()
                    .any(|(user, _)| std::ptr::eq(*user, workload))
                    && cluster.claims.get(workload.namespace(), claim).is_none()
                    && database::definition(workload, claim, &all.current)
                        .is_some_and(|claim| environment.provisions_disk(claim, &all.current))
            };
            mistakes.extend(database::mistakes(workload, manifests, is_new_disk));
        }
        mistakes.extend(volumes::duplicate_claim(workload));
        mistakes.extend(version_labels::in_templates(workload));
    }
    mistakes.extend(volumes::misspelled_claims(
        manifests,
        &shared.imported_claims,
        cluster,
    ));
    if environment.is_assumed || cluster.nodes.iter().count() > 1 {
        mistakes.extend(volumes::unpinned_host_paths(bindings));
    }
    mistakes.extend(abandoned::mistakes([installed, manifests], all, bindings));
    // Each of these mistakes leaves a PVC unused, and explains why.
    let explains_it = |mistake: &Mistake<'_>| {
        use CheckRule::*;
        matches!(
            mistake.rule,
            InvalidField | MissingPvc | DataNotOnVolume | PvcAbandoned
        )
    };
    if !mistakes.iter().any(explains_it) {
        mistakes.extend(volumes::unused_claims(manifests, &shared.imported_claims));
    }
    mistakes
}

/// Where a mistake and a finding of the simulation have the same cause, keeps the one that explains
/// it better.
pub(crate) fn remove_duplicates(mistakes: &mut Vec<Mistake<'_>>, findings: &mut Vec<Finding>) {
    use CheckRule::*;
    let has_same_object = |mistake: &Mistake<'_>, finding: &Finding| {
        finding.namespace == mistake.object.namespace() && finding.object == mistake.object.object()
    };
    findings.retain(|finding| {
        !mistakes
            .iter()
            .any(|mistake| match (mistake.rule, finding.rule) {
                (InvalidField, InvalidPvc) => has_same_object(mistake, finding),
                (MissingPvc, MissingPvc) => has_same_object(mistake, finding),
                _ => false,
            })
    });
    mistakes.retain(|mistake| {
        !findings
            .iter()
            .any(|finding| match (mistake.rule, finding.rule) {
                (
                    ConcurrentWriters,
                    RollingUpdateDeadlock | MultiAttach | ReadWriteOncePodConflict,
                )
                | (VersionLabelInTemplate, ImmutableField) => has_same_object(mistake, finding),

                _ => false,
            })
    });
}

/// Splits settings into their names and values, which may be paths.
fn setting_words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|c: char| !c.is_alphanumeric() && !"/._-".contains(c));
    words.filter(|word| !word.is_empty())
}

/// Returns the candidate that is most similar to `name`, if it could be a misspelling of it.
fn misspelling_of<'c>(name: &str, candidates: impl Iterator<Item = &'c str>) -> Option<&'c str> {
    let name = name.to_ascii_lowercase();
    let distances = candidates.map(|other| {
        (
            strsim::osa_distance(&name, &other.to_ascii_lowercase()),
            other,
        )
    });
    let (distance, closest) = distances.min()?;
    (distance <= (name.len() / 4).min(2)).then_some(closest)
}
