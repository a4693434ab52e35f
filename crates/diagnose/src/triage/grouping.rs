//! Merges the diagnostics of objects that are blocked by the same cause.

use crate::diagnostic::{Cause, Diagnostic};
use crate::simulation::Resolution;
use crate::text::{format_english_list, format_list, format_pods, localized};
use std::collections::HashMap;
use tsunagu_catalog::Operation;

/// The maximum number of input messages that a merged diagnostic cites.
const MAX_CITED_MESSAGES: usize = 5;

/// Merges diagnostics that have the same root cause. The first one is kept, and the objects of the
/// others are added to its `also_affected`.
pub(super) fn group_by_root_cause(diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
    let mut groups: Vec<Diagnostic> = Vec::new();
    let mut positions: HashMap<Vec<String>, usize> = HashMap::new();
    let default_namespace = only_namespace(&diagnostics).unwrap_or_default();
    for diagnostic in diagnostics {
        let Some(key) = group_key(&diagnostic, &default_namespace) else {
            groups.push(diagnostic);
            continue;
        };
        if let Some(&position) = positions.get(&key) {
            add_member(&mut groups[position], diagnostic);
        } else {
            positions.insert(key, groups.len());
            groups.push(diagnostic);
        }
    }
    for group in &mut groups {
        let objects: Vec<&str> = group.also_affected.iter().map(String::as_str).collect();
        if !objects.is_empty() {
            let ja = format_list(&objects);
            let pods: Option<Vec<&str>> = objects
                .iter()
                .map(|object| object.strip_prefix("pod/"))
                .collect();
            let en = pods.map_or_else(|| format_english_list(&objects), |pods| format_pods(&pods));
            let others = if group.resolution == Resolution::Automatic {
                localized!("{ja} も同じ状態です。", "The same applies to {en}.")
            } else {
                localized!(
                    "{ja} でも同じ問題が起きています。",
                    "The same problem affects {en}."
                )
            };
            group.outlook = group.outlook.clone().and(&others);
        }
    }
    groups
}

/// Returns the namespace of the diagnostics, if those that have one all have the same.
fn only_namespace(diagnostics: &[Diagnostic]) -> Option<String> {
    let mut namespaces = diagnostics
        .iter()
        .map(|diagnostic| &diagnostic.namespace)
        .filter(|namespace| !namespace.is_empty());
    let first = namespaces.next()?;
    namespaces
        .all(|other| other == first)
        .then(|| first.clone())
}

/// Returns a key that is equal for diagnostics that can be merged, because they have the same
/// cause, outcome and fixes. Returns `None` for a diagnostic that is never merged, such as one for
/// a healthy object or one that warns of the deletion of a PV. `default_namespace` stands in for a
/// namespace that the input does not show.
fn group_key(diagnostic: &Diagnostic, default_namespace: &str) -> Option<Vec<String>> {
    let Diagnostic {
        resolution,
        cause,
        namespace,
        ..
    } = diagnostic;
    if *resolution == Resolution::Healthy || !diagnostic.deletes.is_empty() {
        return None;
    }
    let (_, name) = diagnostic.object.split_once('/')?;
    let namespace = if namespace.is_empty() {
        default_namespace
    } else {
        namespace
    };
    let mut key = vec![format!("{resolution:?}"), namespace.into()];
    for fix in &diagnostic.fixes {
        key.extend(fix.commands.iter().cloned());
        key.extend(fix.risk.iter().map(|risk| risk.en.clone()));
        key.extend(fix.notes.iter().map(|note| note.en.clone()));
    }

    match (diagnostic.rule(), &diagnostic.root_cause) {
        (Some(rule), _) => {
            key.push(rule.id.clone());
            // An error such as a full volume is specific to one application, so merge only pods
            // whose names differ in just the last segment.
            if rule.operation == Operation::UseVolume {
                key.push(
                    name.rsplit_once('-')
                        .map_or(name, |(owner, _)| owner)
                        .into(),
                );
            }
        }
        (None, Some(root_cause))
            if *resolution == Resolution::Never && *cause != Cause::Unknown =>
        {
            key.push(root_cause.en.clone());
        }
        // Without a certain cause, merge only diagnostics that read the same apart from the name of
        // their object, such as those of the pods on a node that may be down.
        (None, _) => {
            let reasons = diagnostic.reasons.iter().map(|reason| &reason.message);
            let texts = [&diagnostic.headline].into_iter().chain(reasons);
            key.extend(texts.map(|text| text.en.replace(name, "")));
            key.push(diagnostic.outlook.en.clone());
            key.extend(
                diagnostic
                    .next_steps
                    .iter()
                    .map(|step| step.command.clone()),
            );
        }
    }
    Some(key)
}

/// Lists the object of `member` in the diagnostic of its group.
fn add_member(group: &mut Diagnostic, member: Diagnostic) {
    // Also cite the member's error message, because its details may differ.
    if let Some((first, other)) = group.known_error.as_ref().zip(member.known_error)
        && let Some(quote) = group
            .reasons
            .iter_mut()
            .rfind(|reason| reason.lines.contains(&first.lines))
        && quote.lines.len() < MAX_CITED_MESSAGES
        && !quote.lines.contains(&other.lines)
    {
        quote.lines.push(other.lines);
    }
    // Do not list an object whose name is not in the input, which is written as `kind/?`.
    if !member.object.ends_with('?') {
        group.also_affected.push(member.object);
    }
}
