//! The entry points that diagnose the observed state and return the diagnostics in one language.

use super::namespace::disambiguate;
use super::next_step::next_steps;
use super::unapplied;
use crate::diagnostic::{Diagnostic, Diagnostics, LocalizedDiagnostic, LocalizedNextStep};
use crate::selection::{ResourceType, Selection, Target};
use crate::triage;
use tsunagu_convert::Index;
use tsunagu_convert::shell::with_cluster_options;
use tsunagu_i18n::Lang;
use tsunagu_parser::observed::ObservedState;

/// Diagnoses every blocked object, in one language. For manifests that have not been applied,
/// reports the findings of [`check`](tsunagu_check::check).
#[must_use]
pub fn diagnose_all(observed: &ObservedState, lang: Lang) -> Diagnostics {
    let mut diagnostics = Diagnostics::new(&triage::diagnostics(observed), observed, lang);
    unapplied::add_findings(&mut diagnostics, observed, lang);
    diagnostics
}

/// Diagnoses the selected objects, whether or not they are blocked.
///
/// For a workload, a node, a resource type or a label selector, this reports the problems of the
/// matching pods. If they have none, it returns a single diagnostic that says so.
///
/// # Errors
/// Returns the first target that matches nothing in the input.
pub fn diagnose_selection<'t>(
    observed: &ObservedState,
    selection: &'t Selection,
    lang: Lang,
) -> Result<Diagnostics, &'t Target> {
    let diagnostics = triage::selected::diagnostics(observed, selection)?;
    Ok(Diagnostics::new(&diagnostics, observed, lang))
}

/// Like [`diagnose_selection`], but takes object names and searches all namespaces.
///
/// Names have the same form as in diagnostics: `pod/web-0`, `deployment/web`, or `pod/?` for a pod
/// that the input does not name.
///
/// # Errors
/// Returns the first object that is not in the input.
pub fn diagnose_objects(
    observed: &ObservedState,
    objects: &[&str],
    lang: Lang,
) -> Result<Diagnostics, Target> {
    let parse = |object: &str| {
        let (resource, name) = object.trim_end_matches('?').split_once('/')?;
        Some(Target::Object(
            ResourceType::from_name(resource)?,
            name.into(),
        ))
    };
    let targets = objects
        .iter()
        .map(|&object| parse(object).unwrap_or_else(|| Target::Name(object.into())));
    let selection = Selection {
        namespace: None,
        targets: targets.collect(),
    };
    diagnose_selection(observed, &selection, lang).map_err(Target::clone)
}

impl Diagnostics {
    fn new(items: &[Diagnostic], observed: &ObservedState, lang: Lang) -> Diagnostics {
        let mut steps: Vec<LocalizedNextStep> = Vec::new();
        for step in items
            .iter()
            .flat_map(|diagnostic| next_steps(diagnostic, observed))
        {
            if steps.iter().all(|known| known.command != step.command) {
                steps.push(LocalizedNextStep {
                    topic: step.topic.get(lang).into(),
                    command: step.command,
                    reads_logs: step.reads_logs,
                });
            }
        }
        if items
            .iter()
            .any(|item| item.object == triage::last_resort::API_SERVER)
        {
            steps.retain(|step| !step.command.starts_with("kubectl "));
        }
        for step in &mut steps {
            step.command = with_cluster_options(&step.command, observed);
        }

        let index = Index::new(observed);
        let mut items: Vec<LocalizedDiagnostic> = items
            .iter()
            .map(|diagnostic| diagnostic.localized(&index, lang))
            .collect();
        disambiguate(&mut items, observed, lang);
        Diagnostics {
            items,
            next_steps: steps,
            unparsed_lines: observed.unparsed_lines.clone(),
        }
    }
}
