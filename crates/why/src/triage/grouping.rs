//! Merges the diagnostics of objects that are blocked by the same cause.

use super::has_no_cause;
use crate::diagnostic::{Cause, Diagnostic, Reason};
use crate::evidence::{Evidence, Subject};
use crate::simulation::Resolution;
use std::collections::HashMap;
use tsunagu_catalog::Operation;
use tsunagu_convert::text::{
    MAX_LISTED_NAMES, format_english_list, format_list, format_pods, localized,
};
use tsunagu_kubectl::observed::{ClaimStatus, Observation, non_empty};

/// The maximum number of input messages that a merged diagnostic cites.
const MAX_CITED_MESSAGES: usize = 5;

/// Merges diagnostics that have the same root cause. The first one is kept, and names the objects
/// of the others. `diagnostics` must be sorted by severity.
pub(super) fn group_by_root_cause(
    evidence: &Evidence<'_>,
    diagnostics: Vec<Diagnostic>,
) -> Vec<Diagnostic> {
    let mut groups: Vec<Diagnostic> = Vec::new();
    let mut positions: HashMap<Vec<String>, usize> = HashMap::new();
    let default_namespace = only_namespace(&diagnostics).unwrap_or_default();
    for diagnostic in diagnostics {
        let keys = group_keys(&diagnostic, &default_namespace);
        let position = keys
            .iter()
            .find_map(|key| positions.get(key).copied())
            .or_else(|| find_unresponsive_provisioner(evidence, &diagnostic, &groups));
        if let Some(position) = position {
            add_member(&mut groups[position], diagnostic);
        } else {
            positions.extend(keys.into_iter().map(|key| (key, groups.len())));
            groups.push(diagnostic);
        }
    }
    groups.iter_mut().for_each(name_members);
    groups
}

/// Names the other objects of a group in [`Diagnostic::outlook`]. Any that do not fit there are
/// added to [`Diagnostic::reasons`], so that every blocked object appears in the output.
fn name_members(group: &mut Diagnostic) {
    let objects: Vec<&str> = group.also_affected.iter().map(String::as_str).collect();
    if objects.is_empty() {
        return;
    }
    let ja = format_list(&objects);
    let names = |prefix: &str| -> Option<Vec<&str>> {
        objects
            .iter()
            .map(|&object| object.strip_prefix(prefix))
            .collect()
    };
    let en = if let Some(pods) = names("pod/") {
        format_pods(&pods)
    } else if let Some(claims) = names("pvc/") {
        let kind = if claims.len() == 1 { "PVC" } else { "PVCs" };
        format!("{kind} {}", format_english_list(&claims))
    } else {
        format_english_list(&objects)
    };
    let others = if group.resolution == Resolution::Automatic || has_no_cause(group) {
        localized!("{ja} も同じ状態です。", "The same applies to {en}.")
    } else {
        localized!(
            "{ja} でも同じ問題が起きています。",
            "The same problem affects {en}."
        )
    };
    group.outlook = group.outlook.clone().and(&others);

    if objects.len() > MAX_LISTED_NAMES {
        let rest = objects[MAX_LISTED_NAMES..].join(", ");
        group.reasons.push(Reason {
            message: localized!(
                "ほかに影響を受けているオブジェクト: {rest}",
                "Also affected: {rest}"
            ),
            objects: Vec::new(),
            lines: Vec::new(),
        });
    }
}

/// If `diagnostic` is about a Pending PVC that has no events, returns the index of the group that
/// reports a known error for the unresponsive provisioner of its StorageClass.
fn find_unresponsive_provisioner(
    evidence: &Evidence<'_>,
    diagnostic: &Diagnostic,
    groups: &[Diagnostic],
) -> Option<usize> {
    let claim_of = |diagnostic: &Diagnostic| match Subject::find(
        evidence.observed,
        &diagnostic.namespace,
        &diagnostic.object,
    )? {
        Subject::Claim(claim) => Some(claim),
        _ => None,
    };
    let claim = claim_of(diagnostic)?;
    let class = non_empty(&claim.class)?;
    let is_unexplained = has_no_cause(diagnostic)
        && claim.status.is(ClaimStatus::Pending)
        && evidence.events_of(claim).next().is_none();
    if !is_unexplained {
        return None;
    }
    groups.iter().position(|group| {
        group.cause == Cause::ProvisionerUnresponsive
            && group.known_error.is_some()
            && group.namespace == diagnostic.namespace
            && claim_of(group).is_some_and(|other| non_empty(&other.class) == Some(class))
    })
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

/// Returns the keys of a diagnostic. Diagnostics that share a key can be merged, because they have
/// the same cause, outcome and fixes.
///
/// A diagnostic that is never merged, such as one for a healthy object or one that warns of the
/// deletion of a PV, has no keys. `default_namespace` stands in for a namespace that the input does
/// not show.
fn group_keys(diagnostic: &Diagnostic, default_namespace: &str) -> Vec<Vec<String>> {
    let Diagnostic {
        resolution,
        cause,
        namespace,
        ..
    } = diagnostic;
    let Some((_, name)) = diagnostic.object.split_once('/') else {
        return Vec::new();
    };
    if *resolution == Resolution::Healthy || !diagnostic.deletes.is_empty() {
        return Vec::new();
    }
    let namespace = if namespace.is_empty() {
        default_namespace
    } else {
        namespace
    };
    let mut common = vec![format!("{resolution:?}"), namespace.into()];
    for fix in &diagnostic.fixes {
        common.extend(fix.commands.iter().cloned());
        common.extend(fix.risk.iter().map(|risk| risk.en.clone()));
        common.extend(fix.notes.iter().map(|note| note.en.clone()));
    }
    let key = |parts: &[String]| [&common, parts].concat();

    match (diagnostic.rule(), &diagnostic.root_cause) {
        // An error such as a full volume is specific to one application, so merge only pods whose
        // names differ in just the last segment.
        (Some(rule), _) if rule.operation == Operation::UseVolume => {
            let owner = name.rsplit_once('-').map_or(name, |(owner, _)| owner);
            vec![key(&[rule.id.clone(), owner.into()])]
        }
        (Some(rule), _) => vec![key(std::slice::from_ref(&rule.id))],
        (None, Some(root_cause))
            if *resolution == Resolution::Never && *cause != Cause::Unknown =>
        {
            vec![
                key(std::slice::from_ref(&root_cause.en)),
                key(&text_without_name(diagnostic, name)),
            ]
        }
        (None, _) => vec![key(&text_without_name(diagnostic, name))],
    }
}

/// Returns the sentences and next steps of a diagnostic without the `name` of its object. The result
/// is equal for diagnostics that otherwise read the same, such as those of a workload's replicas.
fn text_without_name(diagnostic: &Diagnostic, name: &str) -> Vec<String> {
    let reasons = diagnostic.reasons.iter().map(|reason| &reason.message);
    let fixes = diagnostic.fixes.iter().map(|fix| &fix.description);
    let sentences = [&diagnostic.headline, &diagnostic.outlook]
        .into_iter()
        .chain(reasons)
        .chain(fixes);
    let commands = diagnostic.next_steps.iter().map(|step| &step.command);
    // Remove only whole words. PVC `data-db-0` is a different object from Pod `db-0`, and merging
    // must not hide it.
    let remove_name = |text: &String| {
        text.split([' ', '/'])
            .filter(|word| word.trim_end_matches(['.', ',']) != name)
            .collect::<Vec<_>>()
            .join(" ")
    };
    // An object of another kind can have the same name, as PVC `redis` and Pod `redis` do. Add it
    // back, because its name is removed from the sentences too. `?` is an unknown name.
    let namesakes = diagnostic
        .reasons
        .iter()
        .flat_map(|reason| &reason.objects)
        .filter(|object| **object != diagnostic.object)
        .filter(|object| {
            object
                .split_once('/')
                .is_some_and(|(_, other)| other == name && name != "?")
        });
    sentences
        .map(|text| &text.en)
        .chain(commands)
        .map(remove_name)
        .chain(namesakes.cloned())
        .collect()
}

/// Lists the object of `member` in the diagnostic of its group.
fn add_member(group: &mut Diagnostic, member: Diagnostic) {
    // Also cite the member's error message, if it is the one that the group quotes.
    if let Some((first, other)) = group.known_error.as_ref().zip(member.known_error)
        && first.quote.eq_ignore_ascii_case(&other.quote)
        && first.volume == other.volume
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
