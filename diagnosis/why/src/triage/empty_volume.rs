//! Says that a new volume for an unbound or missing PVC will be empty, and that a `hostPath` PV
//! does not follow its pod to another node.
//!
//! Whatever unblocks a workload can get such a PVC provisioned. The caution therefore depends on
//! neither the cause nor the fix, and not on whether a PV with earlier data is found.

use crate::diagnostic::Diagnostic;
use crate::evidence::Evidence;
use crate::simulation::Resolution;
use crate::text::localized;
use std::collections::BTreeSet;
use tsunagu_convert::ObjectRef;
use tsunagu_convert::text::{describe_unnamed, list_names};
use tsunagu_effects::{Binding, Change, Effects, describe_empty_volumes};
use tsunagu_i18n::Text;
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::Kind;

/// Sets [`Diagnostic::empty_volume`]. An answer without a fix does not repeat an earlier caution.
pub(super) fn announce(evidence: &Evidence<'_>, diagnostics: &mut [Diagnostic]) {
    let mut announced = BTreeSet::new();
    for diagnostic in diagnostics {
        // A healthy pod has its volumes, whatever the other replicas lack.
        if diagnostic.resolution == Resolution::Healthy && diagnostic.subject().kind == Kind::Pod {
            continue;
        }
        let mut changes =
            Vec::from_iter(diagnostic.subjects().flat_map(|it| unblock(evidence, it)));
        // Every PVC has to count as Pending before a workload that uses it is unblocked.
        changes.sort_by_key(|change| !matches!(change, Change::AssumePending(_)));
        let effects = Effects::of(&evidence.index, &changes);
        let mut bindings = Vec::from_iter(effects.bindings.iter());
        bindings.retain(|it| it.before.is_none() && it.is_empty && !is_ephemeral(evidence, it));
        bindings.retain(|it| announced.insert(it.claim.clone()) || !diagnostic.fixes.is_empty());
        let caution = describe_empty_volumes(
            &bindings,
            &diagnostic.namespace,
            Some(&diagnostic.subject()),
        );
        diagnostic.empty_claims = bindings.iter().map(|it| it.claim.clone()).collect();
        let cautions = [caution, describe_host_paths(evidence, diagnostic)]
            .into_iter()
            .flatten();
        diagnostic.empty_volume = cautions
            .reduce(|all, next| all.and(&next))
            .map(describe_unnamed);
    }
}

/// Says that the files of the `hostPath` PVs of an answer stay on their node. Without node affinity,
/// nothing keeps the pod there, and it finds another directory on any other node.
fn describe_host_paths(evidence: &Evidence<'_>, diagnostic: &Diagnostic) -> Option<Text> {
    let Evidence {
        index, observed, ..
    } = evidence;
    let has_one_node = observed.lists(Kind::Node) && observed.nodes.iter().count() == 1;
    if has_one_node || diagnostic.resolution == Resolution::Healthy {
        return None;
    }

    let mut names = BTreeSet::new();
    for claim in diagnostic
        .subjects()
        .flat_map(|subject| claims_of(evidence, &subject))
    {
        let bound = claim
            .find(&observed.claims)
            .and_then(|claim| index.volume_of(claim));
        // A fix may give an unbound PVC its earlier PV back.
        let earlier = index.unbound_volumes(&claim.namespace, &claim.name);
        let volumes = bound.into_iter().chain(earlier);
        let unpinned = volumes.filter(|volume| volume.is_host_path() && volume.affinity.is_none());
        names.extend(unpinned.map(|volume| volume.meta.name.as_str()));
    }
    if names.is_empty() {
        return None;
    }
    let Text { ja, en } = list_names(names);
    Some(localized!(
        "hostPath の PV ({ja}) のファイルは元のノードに残るため、別のノードの Pod からは見えません。",
        "The files of a hostPath PV ({en}) stay on their node, so a pod on another node starts without them."
    ))
}

/// Returns the changes that let an object and its PVCs go on.
fn unblock(evidence: &Evidence<'_>, subject: ObjectRef) -> Vec<Change> {
    let mut changes = retry_creation(evidence, &subject);
    for claim in claims_of(evidence, &subject) {
        let observed = claim.find(&evidence.observed.claims);
        if observed.is_some_and(|it| evidence.is_pending(it)) {
            changes.push(Change::AssumePending(claim.clone()));
        }
        changes.push(Change::Unblock(claim));
    }
    changes.push(Change::Unblock(subject));
    changes
}

/// Returns the changes that let a StatefulSet go on that has failed to create this pod or PVC.
fn retry_creation(evidence: &Evidence<'_>, subject: &ObjectRef) -> Vec<Change> {
    let observed = evidence.observed;
    let key = match subject.kind {
        Kind::Pod if subject.find(&observed.pods).is_none() => "pod",
        Kind::Pvc if subject.find(&observed.claims).is_none() => "claim",
        _ => return Vec::new(),
    };
    let failures = observed.events.iter().filter(|event| {
        event.message.kind == MessageKind::CreateFailed
            && event.namespace == subject.namespace
            && event.message.get(key) == Some(&subject.name)
    });
    let mut changes = Vec::new();
    for event in failures {
        let object = |kind, name| ObjectRef::new(kind, &event.namespace, name);
        if let Some(claim) = event.message.get("claim").map(|it| object(Kind::Pvc, it)) {
            changes.extend([Change::AssumePending(claim.clone()), Change::Unblock(claim)]);
        }
        changes.push(Change::Unblock(object(event.kind, &event.name)));
    }
    changes
}

/// Returns the PVCs that a pod or a pod template mounts, or the object itself if it is a PVC.
fn claims_of(evidence: &Evidence<'_>, subject: &ObjectRef) -> Vec<ObjectRef> {
    let (observed, namespace) = (evidence.observed, &subject.namespace);
    match subject.kind {
        Kind::Pvc => vec![subject.clone()],
        Kind::Pod if let Some(pod) = subject.find(&observed.pods) => Vec::from_iter(
            evidence
                .claims_of(pod)
                .into_iter()
                .map(ObjectRef::from_object),
        ),
        kind if let Some(workload) = observed.manifest(kind, namespace, &subject.name) => {
            let template = &workload.template;
            let names = template.claim_names();
            let names = names.filter(|name| !template.ephemeral.iter().any(|it| it == name));
            Vec::from_iter(names.map(|name| ObjectRef::new(Kind::Pvc, namespace, name)))
        }
        _ => Vec::new(),
    }
}

/// Returns whether a PVC is that of a generic ephemeral volume, which is meant to be empty.
fn is_ephemeral(evidence: &Evidence<'_>, binding: &Binding<'_>) -> bool {
    let users = evidence.index.users_of(&binding.claim);
    users
        .iter()
        .any(|pod| pod.ephemeral.contains(&binding.claim.name))
}
