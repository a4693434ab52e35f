//! Selects the objects to diagnose and orders the diagnostics.

mod etcd;
mod healthy;
mod inconclusive;
mod rejected;

use crate::answer::{Answer, Cause};
use crate::evidence::{Evidence, Life, Subject};
use crate::explain;
use crate::simulation::Ends;
use crate::text::say;
use std::collections::HashMap;
use tsunagu_kubectl::observed::{Claim, ClaimStatus, Kind, Meta, Observation, Pod, Situation, text};

/// The maximum number of diagnostics per kind: pods, PVCs and PVs.
const MOST: usize = 200;

/// Diagnoses every blocked object. If there is none, reports what is healthy.
pub(crate) fn answers(seen: &Situation) -> Vec<Answer> {
    let evidence = Evidence::new(seen);
    let mut answers = etcd::answers(&evidence);
    let (diskless, others): (Vec<_>, Vec<_>) =
        seen.pods.iter().partition(|pod| pod.claims.as_ref().is_some_and(Vec::is_empty));
    answers.extend(waiting(&evidence, others.into_iter().chain(diskless), MOST));
    let count = seen.pods.iter().filter(|pod| evidence.waits(Subject::Pod(pod))).count();
    if count > MOST {
        let sentence = say!(
            "ブロックされている Pod が {count} 個あります。最初の {MOST} 個だけを診断しました。",
            "{count} pods are blocked. Only the first {MOST} were diagnosed."
        );
        answers.push(
            Answer::new("pods".into(), Ends::Unknown, Cause::Unknown, sentence)
                .outlook(say!("ほかの Pod を診断するには、名前を指定してください。", "To diagnose another pod, specify its name.")),
        );
    }
    answers.extend(rejected::creations(&evidence).take(MOST));
    answers.extend(inconclusive::unexplained(&evidence, &answers));
    ranked(if answers.is_empty() { healthy::healthy(&evidence) } else { answers })
}

/// Diagnoses every object that is blocked on storage, with no limit on the count.
pub(crate) fn storage_waits(seen: &Situation) -> Vec<Answer> {
    let evidence = Evidence::new(seen);
    let pods = seen
        .pods
        .iter()
        .filter(|pod| pod.claim_names().next().is_some() && evidence.life(pod) != Life::Failing);
    let mut answers = waiting(&evidence, pods, usize::MAX);
    answers.retain(|answer| answer.ends != Ends::Healthy && answer.cause != Cause::WaitsForFirstConsumer);
    ranked(answers)
}

/// Diagnoses one object, such as `pod/web-0`. Returns `None` if it is not in the input.
pub(crate) fn about(seen: &Situation, object: &str) -> Option<Answer> {
    let (evidence, subject) = (Evidence::new(seen), Subject::named(seen, "", object)?);
    let answer = wait(&evidence, subject).unwrap_or_else(|| match subject {
        Subject::Pod(pod) => {
            // The pod runs only until its next restart.
            let at_risk = |claim: &Claim| {
                let answer = wait(&evidence, Subject::Claim(claim))?;
                (is_terminating_or_lost(claim) || !answer.deletes.is_empty()).then_some(answer)
            };
            evidence
                .claims_of(pod)
                .into_iter()
                .find_map(at_risk)
                .or_else(|| inconclusive::pod(&evidence, pod))
                .unwrap_or_else(|| healthy::running(&evidence, pod))
        }
        Subject::Claim(claim) => {
            let volume =
                evidence.index.volume_of(claim).and_then(|volume| wait(&evidence, Subject::Volume(volume)));
            volume
                .or_else(|| inconclusive::claim(&evidence, claim))
                .unwrap_or_else(|| healthy::has_volume(claim))
        }
        Subject::Volume(volume) => inconclusive::volume(volume)
            .unwrap_or_else(|| healthy::at_rest(Kind::Pv, &volume.meta.name, volume.status.display())),
    });
    Some(of(subject.meta(), answer))
}

/// Diagnoses an object. Returns `None` if it has no problem.
fn wait(evidence: &Evidence<'_>, subject: Subject<'_>) -> Option<Answer> {
    let answer = match subject {
        _ if evidence.waits(subject) => explain::answer(evidence, subject),
        Subject::Claim(claim) => rejected::resize(evidence, claim)?,
        _ => return None,
    };
    Some(of(subject.meta(), answer))
}

fn is_terminating_or_lost(claim: &Claim) -> bool {
    matches!(claim.status.value(), Some(ClaimStatus::Lost | ClaimStatus::Terminating))
}

/// Sets the namespace of a diagnostic to that of its object.
fn of(object: &Meta, answer: Answer) -> Answer {
    Answer { namespace: object.namespace.clone(), ..answer }
}

/// Diagnoses the blocked pods among `pods`, then the PVCs and PVs that their diagnostics do not
/// mention.
fn waiting<'s>(evidence: &Evidence<'s>, pods: impl Iterator<Item = &'s Pod>, most: usize) -> Vec<Answer> {
    let (waiting, mut answers): (Vec<&Pod>, Vec<Answer>) =
        pods.filter_map(|pod| Some((pod, wait(evidence, Subject::Pod(pod))?))).take(most).unzip();
    // Maps each object that a diagnostic mentions to the namespaces in which it is mentioned.
    let mut told: HashMap<String, Vec<&str>> = HashMap::new();
    for (pod, answer) in waiting.iter().zip(&answers) {
        let linked =
            answer.because.iter().flat_map(|link| &link.objects).filter(|one| **one != answer.object);
        // A Lost or Terminating PVC is a problem of its own.
        let troubled = |name: &&str| {
            evidence.seen.claims.get(&pod.meta.namespace, name).is_some_and(is_terminating_or_lost)
        };
        let claims = pod.claim_names().filter(|name| !troubled(name)).map(|claim| Kind::Pvc.object(claim));
        let volumes = evidence
            .claims_of(pod)
            .into_iter()
            .filter_map(|claim| Some(Kind::Pv.object(text(&claim.volume)?)));
        linked
            .cloned()
            .chain(claims)
            .chain(volumes)
            .for_each(|one| told.entry(one).or_default().push(&pod.meta.namespace));
    }
    let explained = |object: &str, namespace: &str| {
        let same = |other: &&str| other.is_empty() || namespace.is_empty() || *other == namespace;
        told.get(object).is_some_and(|namespaces| namespaces.iter().any(same))
    };
    let waits_with_pod = |answer: &Answer| {
        let named = |pod: &&Pod| {
            answer.because.iter().any(|link| link.objects.contains(&Kind::Pod.object(&pod.meta.name)))
        };
        matches!(answer.cause, Cause::WaitsForFirstConsumer | Cause::Unknown)
            && waiting.iter().any(|pod| pod.meta.name.is_empty() || named(pod))
    };
    answers.retain(|answer| {
        !matches!(answer.cause, Cause::NodeDead | Cause::ForceDetachWait)
            || !explained(&answer.object, &answer.namespace)
    });

    let untold = |subject: &Subject<'_>| {
        let Meta { name, namespace, .. } = subject.meta();
        !explained(&subject.kind().object(name), namespace)
    };
    let claims = evidence.seen.claims.iter().map(Subject::Claim).filter(untold);
    let claims = claims.filter_map(|claim| wait(evidence, claim));
    answers.extend(claims.filter(|answer| !waits_with_pod(answer)).take(most));
    // A Terminating PV is a problem of its own, whatever its pod is waiting for.
    let volumes = evidence.seen.volumes.iter().map(Subject::Volume);
    let volumes = volumes.filter(|volume| untold(volume) || volume.meta().deleted.is_some());
    answers.extend(volumes.filter_map(|volume| wait(evidence, volume)).take(most));
    answers
}

/// Sorts diagnostics: data loss first, then certain diagnoses, uncertain ones, and healthy objects.
fn ranked(mut answers: Vec<Answer>) -> Vec<Answer> {
    let order = [Ends::Never, Ends::Itself, Ends::Unknown, Ends::Healthy];
    answers.sort_by_key(|answer| {
        (answer.deletes.is_empty(), order.iter().position(|ends| *ends == answer.ends))
    });
    answers
}
