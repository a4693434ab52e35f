//! Selects the objects to diagnose and orders the diagnostics.

mod etcd;
mod healthy;
mod inconclusive;
mod rejected;

use crate::diagnostic::{Cause, Diagnostic};
use crate::evidence::{Evidence, PodLifecycle, Subject};
use crate::explain;
use crate::simulation::Resolution;
use crate::text::localized;
use std::collections::HashMap;
use tsunagu_kubectl::observed::{
    Claim, ClaimStatus, Kind, Meta, Observation, ObservedState, Pod, text,
};

/// The maximum number of diagnostics per kind: pods, PVCs and PVs.
const MAX_DIAGNOSTICS: usize = 200;

/// Diagnoses every blocked object. If there is none, reports what is healthy.
pub(crate) fn diagnostics(observed: &ObservedState) -> Vec<Diagnostic> {
    let evidence = Evidence::new(observed);
    let mut diagnostics = etcd::diagnostics(&evidence);
    let (without_claims, others): (Vec<_>, Vec<_>) = observed
        .pods
        .iter()
        .partition(|pod| pod.claims.as_ref().is_some_and(Vec::is_empty));
    diagnostics.extend(blocked(
        &evidence,
        others.into_iter().chain(without_claims),
        MAX_DIAGNOSTICS,
    ));
    let count = observed
        .pods
        .iter()
        .filter(|pod| evidence.is_blocked(Subject::Pod(pod)))
        .count();
    if count > MAX_DIAGNOSTICS {
        let sentence = localized!(
            "ブロックされている Pod が {count} 個あります。最初の {MAX_DIAGNOSTICS} 個だけを診断しました。",
            "{count} pods are blocked. Only the first {MAX_DIAGNOSTICS} were diagnosed."
        );
        diagnostics.push(
            Diagnostic::new("pods".into(), Resolution::Unknown, Cause::Unknown, sentence).outlook(
                localized!(
                    "ほかの Pod を診断するには、名前を指定してください。",
                    "To diagnose another pod, specify its name."
                ),
            ),
        );
    }
    diagnostics.extend(rejected::failed_creations(&evidence).take(MAX_DIAGNOSTICS));
    diagnostics.extend(inconclusive::unexplained(&evidence, &diagnostics));
    ranked(if diagnostics.is_empty() {
        healthy::healthy(&evidence)
    } else {
        diagnostics
    })
}

/// Diagnoses every object that is blocked on storage, with no limit on the count.
pub(crate) fn storage_diagnostics(observed: &ObservedState) -> Vec<Diagnostic> {
    let evidence = Evidence::new(observed);
    let pods = observed.pods.iter().filter(|pod| {
        pod.claim_names().next().is_some() && evidence.lifecycle(pod) != PodLifecycle::Failing
    });
    let mut diagnostics = blocked(&evidence, pods, usize::MAX);
    diagnostics.retain(|diagnostic| {
        diagnostic.resolution != Resolution::Healthy
            && diagnostic.cause != Cause::WaitsForFirstConsumer
    });
    ranked(diagnostics)
}

/// Diagnoses one object, such as `pod/web-0`. Returns `None` if it is not in the input.
pub(crate) fn diagnose_object(observed: &ObservedState, object: &str) -> Option<Diagnostic> {
    let (evidence, subject) = (
        Evidence::new(observed),
        Subject::find(observed, "", object)?,
    );
    let diagnostic = diagnose(&evidence, subject).unwrap_or_else(|| match subject {
        Subject::Pod(pod) => {
            // The pod runs only until its next restart.
            let at_risk = |claim: &Claim| {
                let diagnostic = diagnose(&evidence, Subject::Claim(claim))?;
                (is_terminating_or_lost(claim) || !diagnostic.deletes.is_empty())
                    .then_some(diagnostic)
            };
            evidence
                .claims_of(pod)
                .into_iter()
                .find_map(at_risk)
                .or_else(|| inconclusive::pod(&evidence, pod))
                .unwrap_or_else(|| healthy::running(&evidence, pod))
        }
        Subject::Claim(claim) => {
            let volume = evidence
                .index
                .volume_of(claim)
                .and_then(|volume| diagnose(&evidence, Subject::Volume(volume)));
            volume
                .or_else(|| inconclusive::claim(&evidence, claim))
                .unwrap_or_else(|| healthy::bound_claim(claim))
        }
        Subject::Volume(volume) => inconclusive::volume(volume).unwrap_or_else(|| {
            healthy::not_blocked(Kind::Pv, &volume.meta.name, volume.status.display())
        }),
    });
    Some(with_namespace(subject.meta(), diagnostic))
}

/// Diagnoses an object. Returns `None` if it has no problem.
fn diagnose(evidence: &Evidence<'_>, subject: Subject<'_>) -> Option<Diagnostic> {
    let diagnostic = match subject {
        _ if evidence.is_blocked(subject) => explain::diagnostic(evidence, subject),
        Subject::Claim(claim) => rejected::resize(evidence, claim)?,
        _ => return None,
    };
    Some(with_namespace(subject.meta(), diagnostic))
}

fn is_terminating_or_lost(claim: &Claim) -> bool {
    matches!(
        claim.status.value(),
        Some(ClaimStatus::Lost | ClaimStatus::Terminating)
    )
}

/// Sets the namespace of a diagnostic to that of its object.
fn with_namespace(object: &Meta, diagnostic: Diagnostic) -> Diagnostic {
    Diagnostic {
        namespace: object.namespace.clone(),
        ..diagnostic
    }
}

/// Diagnoses the blocked pods among `pods`, then the PVCs and PVs that their diagnostics do not
/// mention.
fn blocked<'s>(
    evidence: &Evidence<'s>,
    pods: impl Iterator<Item = &'s Pod>,
    limit: usize,
) -> Vec<Diagnostic> {
    let (blocked, mut diagnostics): (Vec<&Pod>, Vec<Diagnostic>) = pods
        .filter_map(|pod| Some((pod, diagnose(evidence, Subject::Pod(pod))?)))
        .take(limit)
        .unzip();
    // Maps each object that a diagnostic mentions to the namespaces in which it is mentioned.
    let mut mentioned: HashMap<String, Vec<&str>> = HashMap::new();
    for (pod, diagnostic) in blocked.iter().zip(&diagnostics) {
        let linked = diagnostic
            .because
            .iter()
            .flat_map(|reason| &reason.objects)
            .filter(|object| **object != diagnostic.object);
        // A Lost or Terminating PVC is a problem of its own.
        let has_own_problem = |name: &&str| {
            evidence
                .observed
                .claims
                .get(&pod.meta.namespace, name)
                .is_some_and(is_terminating_or_lost)
        };
        let claims = pod
            .claim_names()
            .filter(|name| !has_own_problem(name))
            .map(|claim| Kind::Pvc.object(claim));
        let volumes = evidence
            .claims_of(pod)
            .into_iter()
            .filter_map(|claim| Some(Kind::Pv.object(text(&claim.volume)?)));
        linked
            .cloned()
            .chain(claims)
            .chain(volumes)
            .for_each(|object| {
                mentioned
                    .entry(object)
                    .or_default()
                    .push(&pod.meta.namespace)
            });
    }
    let explained = |object: &str, namespace: &str| {
        let same = |other: &&str| other.is_empty() || namespace.is_empty() || *other == namespace;
        mentioned
            .get(object)
            .is_some_and(|namespaces| namespaces.iter().any(same))
    };
    let covered_by_pod = |diagnostic: &Diagnostic| {
        let named = |pod: &&Pod| {
            diagnostic
                .because
                .iter()
                .any(|reason| reason.objects.contains(&Kind::Pod.object(&pod.meta.name)))
        };
        matches!(
            diagnostic.cause,
            Cause::WaitsForFirstConsumer | Cause::Unknown
        ) && blocked
            .iter()
            .any(|pod| pod.meta.name.is_empty() || named(pod))
    };
    diagnostics.retain(|diagnostic| {
        !matches!(
            diagnostic.cause,
            Cause::NodeUnreachable | Cause::ForceDetachWait
        ) || !explained(&diagnostic.object, &diagnostic.namespace)
    });

    let unmentioned = |subject: &Subject<'_>| {
        let Meta {
            name, namespace, ..
        } = subject.meta();
        !explained(&subject.kind().object(name), namespace)
    };
    let claims = evidence
        .observed
        .claims
        .iter()
        .map(Subject::Claim)
        .filter(unmentioned);
    let claims = claims.filter_map(|claim| diagnose(evidence, claim));
    diagnostics.extend(
        claims
            .filter(|diagnostic| !covered_by_pod(diagnostic))
            .take(limit),
    );
    // A Terminating PV is a problem of its own, whatever its pod is waiting for.
    let volumes = evidence.observed.volumes.iter().map(Subject::Volume);
    let volumes = volumes.filter(|volume| unmentioned(volume) || volume.meta().deleted.is_some());
    diagnostics.extend(
        volumes
            .filter_map(|volume| diagnose(evidence, volume))
            .take(limit),
    );
    diagnostics
}

/// Sorts diagnostics: data loss first, then certain diagnoses, uncertain ones, and healthy objects.
fn ranked(mut diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
    let order = [
        Resolution::Never,
        Resolution::Automatic,
        Resolution::Unknown,
        Resolution::Healthy,
    ];
    diagnostics.sort_by_key(|diagnostic| {
        (
            diagnostic.deletes.is_empty(),
            order
                .iter()
                .position(|resolution| *resolution == diagnostic.resolution),
        )
    });
    diagnostics
}
