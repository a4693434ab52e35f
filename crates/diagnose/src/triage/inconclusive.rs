//! Objects that are not visibly waiting, but that the evidence does not show to be healthy either.

use super::{MAX_DIAGNOSTICS, with_namespace};
use crate::diagnostic::{Cause, Diagnostic};
use crate::evidence::{Evidence, PodLifecycle, Subject, workload_of};
use crate::hypothesis::SLOW_CALL_SECS;
use crate::shell::in_namespace;
use crate::simulation::Resolution;
use crate::text::{Text, localized};
use std::collections::HashSet;
use tsunagu_kubectl::Lines;
use tsunagu_kubectl::message::MessageKind;
use tsunagu_kubectl::observed::{
    Attachment, Claim, Event, Kind, Meta, Object, Observation, Pod, PodStatus, Volume,
    VolumeStatus, Workload, lines, text,
};
use tsunagu_model::volume::ReclaimPolicy;

/// Diagnoses the suspect objects that `diagnostics` do not mention yet.
pub(super) fn unexplained(evidence: &Evidence<'_>, diagnostics: &[Diagnostic]) -> Vec<Diagnostic> {
    let observed = evidence.observed;
    let mentioned: HashSet<(&str, &str)> = diagnostics
        .iter()
        .flat_map(|diagnostic| {
            let objects = diagnostic
                .because
                .iter()
                .flat_map(|reason| &reason.objects)
                .chain([&diagnostic.object]);
            objects.flat_map(|object| {
                [
                    (diagnostic.namespace.as_str(), object.as_str()),
                    ("", object.as_str()),
                ]
            })
        })
        .collect();

    let pods = observed
        .pods
        .iter()
        .filter(|item| !is_leftover(evidence, item) && !evidence.is_blocked(Subject::Pod(item)))
        .filter_map(|item| pod(evidence, item));
    let claims = observed
        .claims
        .iter()
        .filter_map(|item| abnormal(evidence, item));
    let volumes = observed
        .volumes
        .iter()
        .filter(|item| item.status.is(VolumeStatus::Failed))
        .filter_map(volume);
    let mut found: Vec<Diagnostic> = pods
        .chain(claims)
        .chain(volumes)
        .filter(|item| !mentioned.contains(&(&item.namespace, &item.object)))
        .take(MAX_DIAGNOSTICS)
        .collect();

    if diagnostics.is_empty() {
        found.extend(
            observed
                .attachments
                .iter()
                .filter_map(|item| attachment(evidence, item))
                .take(MAX_DIAGNOSTICS),
        );
    }
    found.extend(workloads(evidence, diagnostics.iter().chain(&found)));
    found
}

/// Whether a terminated pod is only a record. A StatefulSet cannot replace a pod while it exists.
fn is_leftover(evidence: &Evidence<'_>, pod: &Pod) -> bool {
    let owner = || {
        workload_of(
            evidence.observed,
            &pod.meta.namespace,
            &Kind::Pod.object(pod.name()),
        )
    };
    // In a table, these two are also shown for a container that is about to restart.
    let ambiguous = pod.terminal.is_none()
        && matches!(
            pod.status.value(),
            Some(PodStatus::Completed | PodStatus::Error)
        );
    pod.finished() && !ambiguous && !matches!(owner(), Some((Kind::StatefulSet, _)))
}

/// Diagnoses the workloads that lack ready replicas, unless one of their pods explains that.
fn workloads<'a>(
    evidence: &Evidence<'a>,
    diagnostics: impl Iterator<Item = &'a Diagnostic>,
) -> Vec<Diagnostic> {
    let observed = evidence.observed;
    let waiting = observed
        .pods
        .iter()
        .filter(|item| evidence.is_blocked(Subject::Pod(item)))
        .map(|item| (&item.meta.namespace, Kind::Pod.object(&item.meta.name)));
    let diagnosed = waiting.chain(diagnostics.map(|item| (&item.namespace, item.object.clone())));
    let explained: HashSet<_> = diagnosed
        .filter_map(|(namespace, object)| {
            let (kind, name) = workload_of(observed, namespace, &object)?;
            Some([
                (kind, namespace.clone(), name.clone()),
                (kind, String::new(), name),
            ])
        })
        .flatten()
        .collect();
    let workloads = evidence
        .workloads
        .iter()
        .filter(|((kind, namespace, name), _)| {
            !explained.contains(&(*kind, (*namespace).into(), (*name).into()))
        });
    workloads
        .filter_map(|((kind, ..), item)| workload(*kind, item))
        .take(MAX_DIAGNOSTICS)
        .collect()
}

/// Diagnoses an attach that has failed or is overdue, although no blocked pod is in the input.
fn attachment(evidence: &Evidence<'_>, attachment: &Attachment) -> Option<Diagnostic> {
    let (volume, node) = (text(&attachment.volume)?, text(&attachment.node)?);
    let in_scope =
        evidence.observed.scope.is_none() || evidence.observed.volumes.get("", volume).is_some();
    let stuck = attachment.attach_error.is_some()
        || attachment.meta.creation_timestamp.min_age_secs > Some(SLOW_CALL_SECS);
    (in_scope && stuck && !attachment.attached.as_ref()?.value).then(|| {
        inconclusive(
            Kind::VolumeAttachment,
            &attachment.meta,
            localized!(
                "PV {volume} が {node} にアタッチされていません。",
                "PV {volume} is not attached to {node}."
            ),
            localized!(
                "VolumeAttachment は attached: false のままです。",
                "Its VolumeAttachment still has attached: false."
            ),
            lines(&attachment.attached),
        )
    })
}

/// Diagnoses a running or terminated pod that cannot be called healthy. Returns `None` if there is
/// no reason for doubt.
pub(super) fn pod(evidence: &Evidence<'_>, pod: &Pod) -> Option<Diagnostic> {
    let (name, status) = (pod.name(), pod.status.display().unwrap_or_default());
    let diagnostic = |sentence, reason, source_lines| {
        Some(inconclusive(
            Kind::Pod,
            &pod.meta,
            sentence,
            reason,
            source_lines,
        ))
    };
    let has_status = || localized!("ステータスは {status} です。", "Its status is {status}.");
    match evidence.lifecycle(pod) {
        PodLifecycle::Finished
            if !matches!(
                pod.status.value(),
                Some(PodStatus::Completed | PodStatus::Succeeded)
            ) =>
        {
            diagnostic(
                localized!("{name} は異常終了しました。", "Pod {name} has failed."),
                has_status(),
                pod.lines(),
            )
        }
        PodLifecycle::Finished if pod.terminal.is_none() => {
            let (kind, owner) = workload_of(
                evidence.observed,
                &pod.meta.namespace,
                &Kind::Pod.object(name),
            )?;
            let owner = kind.object(&owner);
            let mut found = diagnostic(
                localized!(
                    "{name} は Completed ですが、削除が止まっている可能性があります。",
                    "Pod {name} is Completed, but may be stuck Terminating."
                ),
                localized!(
                    "{owner} の Pod が終了するのは、削除または退避されたときだけです。ファイナライザーやアンマウントの失敗があると、そのまま残ります。",
                    "A pod that is managed by {owner} completes only when it is deleted or evicted. A finalizer or a failed unmount can then block its removal."
                ),
                pod.lines(),
            )?;
            found.next_steps.clear();
            Some(found.next_steps(
                format!(
                    "kubectl get pod {name}{} -o yaml",
                    in_namespace(&pod.meta.namespace)
                ),
                localized!(
                    "deletionTimestamp と finalizers",
                    "the pod's deletionTimestamp and finalizers"
                ),
            ))
        }
        PodLifecycle::Running if let Some(found) = evidence.io_error(pod) => {
            let error = found.value;
            diagnostic(
                localized!(
                    "{name} は実行中ですが、ボリュームに障害がある可能性があります。",
                    "Pod {name} is running, but a volume may be failing."
                ),
                localized!(
                    "ログに I/O エラーがあります: {error}",
                    "The logs show an I/O error: {error}"
                ),
                (found.line, found.line),
            )
        }
        PodLifecycle::Running => abnormal(evidence, pod).or_else(|| {
            pod.ready.as_ref().filter(|ready| !ready.value)?;
            diagnostic(
                localized!(
                    "{name} は実行中ですが、Ready ではありません。",
                    "Pod {name} is running but not Ready."
                ),
                localized!(
                    "Ready でないコンテナがあります。",
                    "At least one container is not ready."
                ),
                lines(&pod.ready),
            )
        }),
        _ => None,
    }
}

/// Diagnoses a PVC that is not Pending but cannot be called healthy.
pub(super) fn claim(evidence: &Evidence<'_>, claim: &Claim) -> Option<Diagnostic> {
    abnormal(evidence, claim).or_else(|| {
        claim
            .status
            .is_none()
            .then(|| no_status(Kind::Pvc, &claim.meta))
    })
}

/// Diagnoses a PV that is not Terminating but cannot be called healthy.
pub(super) fn volume(volume: &Volume) -> Option<Diagnostic> {
    let name = &volume.meta.name;
    match volume.status.value() {
        Some(VolumeStatus::Bound | VolumeStatus::Available) => None,
        Some(VolumeStatus::Released) if volume.reclaim.is(ReclaimPolicy::Retain) => None,
        Some(status) => Some(inconclusive(
            Kind::Pv,
            &volume.meta,
            localized!(
                "PV {name} は使用できない状態です。",
                "PV {name} is neither Bound nor Available."
            ),
            localized!("ステータスは {status} です。", "Its status is {status}."),
            lines(&volume.status),
        )),
        None => Some(no_status(Kind::Pv, &volume.meta)),
    }
}

fn workload(kind: Kind, workload: &Workload) -> Option<Diagnostic> {
    let (object, desired) = (kind.object(&workload.meta.name), workload.replicas);
    let ready = workload.ready_replicas.as_ref()?.value;
    (ready < desired).then(|| {
        inconclusive(
            kind,
            &workload.meta,
            localized!(
                "{object} の Ready なレプリカが足りません。",
                "{object} has fewer ready replicas than desired."
            ),
            localized!(
                "{desired} 個のうち {ready} 個が Ready です。",
                "{ready} of {desired} replicas are ready."
            ),
            lines(&workload.ready_replicas),
        )
    })
}

/// Diagnoses a recent volume warning that no later event resolves.
fn abnormal<T: Object>(evidence: &Evidence<'_>, object: &T) -> Option<Diagnostic> {
    let started = evidence.latest_event(object, &[MessageKind::Started]);
    let remount_failed = |event: &Event| {
        (event.message.kind == MessageKind::MountFailed || event.reason == "FailedMount")
            && started.is_some_and(|started| started.is_older_than(event))
    };
    let event = evidence.newest(object, |event| {
        event.reason.starts_with("VolumeCondition") || remount_failed(event)
    })?;
    let (name, message) = (T::KIND.object(&object.meta().name), &event.message.text);
    (event.reason != "VolumeConditionNormal" && !event.is_outdated()).then(|| {
        inconclusive(
            T::KIND,
            object.meta(),
            localized!(
                "{name} に、ボリュームに関する最近の警告があります。",
                "{name} has a recent warning about a volume."
            ),
            localized!("イベント: {message}", "Event: {message}"),
            event.lines,
        )
    })
}

fn no_status(kind: Kind, meta: &Meta) -> Diagnostic {
    let object = kind.object(&meta.name);
    inconclusive(
        kind,
        meta,
        localized!(
            "{object} のステータスは入力に含まれていません。",
            "The input does not show the status of {object}."
        ),
        localized!(
            "入力には名前しかありません。",
            "Only its name appears in the input."
        ),
        (meta.line, meta.line),
    )
}

fn inconclusive(
    kind: Kind,
    meta: &Meta,
    sentence: Text,
    reason: Text,
    source_lines: Lines,
) -> Diagnostic {
    let command = format!(
        "kubectl describe {} {}{}",
        kind.short_name(),
        meta.name,
        in_namespace(&meta.namespace)
    );
    with_namespace(
        meta,
        Diagnostic::new(
            kind.object(&meta.name),
            Resolution::Unknown,
            Cause::Unknown,
            sentence,
        ),
    )
    .outlook(Text::default())
    .because(reason, &[], &[source_lines])
    .next_steps(
        command,
        localized!(
            "現在の状態とイベント",
            "the object's current status and events"
        ),
    )
}
