//! Diagnoses objects that are not known to be blocked, but are not known to be healthy either.

use super::{MAX_DIAGNOSTICS, with_namespace};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::known_error::uncertain_outlook;
use crate::evidence::{Evidence, PodLifecycle, Subject, is_driver_name, workload_of};
use crate::hypothesis::SLOW_CALL_SECS;
use crate::text::localized;
use std::collections::HashSet;
use tsunagu_convert::shell::namespace_option;
use tsunagu_convert::text::{format_kind, format_object, status_sentence};
use tsunagu_i18n::Text;
use tsunagu_parser::Lines;
use tsunagu_parser::message::MessageKind;
use tsunagu_parser::observed::{
    Attachment, Claim, ClaimStatus, Event, FormatObject, Kind, Meta, Object, Observation, Owner,
    Pod, PodStatus, Volume, VolumeStatus, Workload, lines, non_empty, text,
};

/// Diagnoses the objects that are not blocked but show signs of a problem, except those that
/// `diagnostics` already mention.
pub(super) fn diagnose_unexplained(
    evidence: &Evidence<'_>,
    diagnostics: &[Diagnostic],
) -> Vec<Diagnostic> {
    let observed = evidence.observed;
    let mut mentioned: HashSet<(&str, &str)> = HashSet::new();
    for diagnostic in diagnostics {
        let objects = diagnostic.reasons.iter().flat_map(|reason| &reason.objects);
        for object in objects.chain([&diagnostic.object]) {
            mentioned.insert((diagnostic.namespace.as_str(), object.as_str()));
            // Also match an object whose namespace is not in the input.
            mentioned.insert(("", object.as_str()));
        }
    }

    let pods = observed
        .pods
        .iter()
        .filter(|pod| !is_ignorable(evidence, pod) && !evidence.is_blocked(Subject::Pod(pod)))
        .filter_map(|pod| diagnose_pod(evidence, pod));
    let claims = observed
        .claims
        .iter()
        .filter_map(|claim| diagnose_volume_warning(evidence, claim));
    let volumes = observed
        .volumes
        .iter()
        .filter(|volume| volume.status.is(VolumeStatus::Failed))
        .filter_map(|volume| diagnose_volume(evidence, volume));
    let mut unexplained: Vec<Diagnostic> = pods
        .chain(claims)
        .chain(volumes)
        .filter(|diagnostic| !mentioned.contains(&(&diagnostic.namespace, &diagnostic.object)))
        .take(MAX_DIAGNOSTICS)
        .collect();

    if diagnostics.is_empty() {
        let attachments = observed
            .attachments
            .iter()
            .filter_map(|attachment| diagnose_attachment(evidence, attachment));
        unexplained.extend(attachments.take(MAX_DIAGNOSTICS));
    }
    let workloads = evidence
        .workloads
        .iter()
        .map(|((kind, ..), workload)| (*kind, *workload));
    let incomplete =
        diagnose_workloads(evidence, workloads, diagnostics.iter().chain(&unexplained));
    unexplained.extend(incomplete);
    unexplained
}

/// Returns whether a pod has terminated and can be ignored. A terminated StatefulSet pod is never
/// ignored, because its replacement cannot be created until it is deleted.
pub(super) fn is_ignorable(evidence: &Evidence<'_>, pod: &Pod) -> bool {
    // `kubectl get pods` also shows Completed or Error for a pod whose container is about to
    // restart, so those statuses alone do not prove that the pod has terminated.
    let ambiguous = pod.terminal.is_none()
        && matches!(
            pod.status.value(),
            Some(PodStatus::Completed | PodStatus::Error)
        );
    if !pod.is_finished() || ambiguous {
        return false;
    }
    let object = Kind::Pod.format_object(pod.name());
    let workload = workload_of(evidence.observed, &pod.meta.namespace, &object);
    !matches!(workload, Some((Kind::StatefulSet, _)))
}

/// Diagnoses the `workloads` that lack pods or ready replicas. Skips a workload if one of its pods
/// is blocked or already has a diagnostic.
pub(super) fn diagnose_workloads<'a>(
    evidence: &Evidence<'a>,
    workloads: impl Iterator<Item = (Kind, &'a Workload)>,
    diagnostics: impl IntoIterator<Item = &'a Diagnostic>,
) -> Vec<Diagnostic> {
    let observed = evidence.observed;
    let blocked_pods = observed
        .pods
        .iter()
        .filter(|pod| evidence.is_blocked(Subject::Pod(pod)))
        .map(|pod| (&pod.meta.namespace, Kind::Pod.format_object(&pod.meta.name)));
    let diagnosed = diagnostics
        .into_iter()
        .map(|diagnostic| (&diagnostic.namespace, diagnostic.object.clone()));
    let mut explained = HashSet::new();
    for (namespace, object) in blocked_pods.chain(diagnosed) {
        if let Some((kind, name)) = workload_of(observed, namespace, &object) {
            explained.insert((kind, namespace.clone(), name.clone()));
            explained.insert((kind, String::new(), name));
        }
        // A diagnostic may also be about a controller itself, or about a pod of another kind of
        // controller.
        let pod = object
            .strip_prefix("pod/")
            .and_then(|name| observed.pods.get(namespace, name));
        let owner = match pod {
            Some(pod) => pod.owner.value().cloned().flatten(),
            None => Owner::parse(&object),
        };
        explained.extend(owner.map(|owner| (owner.kind, namespace.clone(), owner.name)));
    }

    workloads
        .filter(|(kind, Workload { meta, .. })| {
            !explained.contains(&(*kind, meta.namespace.clone(), meta.name.clone()))
        })
        .filter_map(|(kind, workload)| diagnose_workload(kind, workload))
        .take(MAX_DIAGNOSTICS)
        .collect()
}

/// Diagnoses an attach that has failed or is overdue, although no blocked pod is in the input.
pub(super) fn diagnose_attachment(
    evidence: &Evidence<'_>,
    attachment: &Attachment,
) -> Option<Diagnostic> {
    let volume = text(&attachment.volume)?;
    let node = text(&attachment.node)?;
    let in_scope =
        evidence.observed.scope.is_none() || evidence.observed.volumes.get("", volume).is_some();
    let stuck = attachment.attach_error.is_some()
        || attachment.meta.creation_timestamp.min_age_secs > Some(SLOW_CALL_SECS);
    let attached = attachment.attached.as_ref()?.value;
    if attached || !in_scope || !stuck {
        return None;
    }
    Some(inconclusive(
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
    ))
}

/// Diagnoses a running or terminated pod that may be unhealthy. Returns `None` if there is no sign
/// of a problem.
pub(super) fn diagnose_pod(evidence: &Evidence<'_>, pod: &Pod) -> Option<Diagnostic> {
    let name = pod.name();
    let status = pod.status.display().unwrap_or_default();
    let succeeded = matches!(
        pod.status.value(),
        Some(PodStatus::Completed | PodStatus::Succeeded)
    );
    let diagnostic = |summary, reason, source_lines| {
        Some(inconclusive(
            Kind::Pod,
            &pod.meta,
            summary,
            reason,
            source_lines,
        ))
    };
    match evidence.lifecycle(pod) {
        PodLifecycle::Finished if !succeeded => diagnostic(
            localized!("{name} は異常終了しました。", "Pod {name} has failed."),
            status_sentence(Kind::Pod, name, &status),
            pod.lines(),
        ),
        PodLifecycle::Finished if pod.terminal.is_none() => {
            let (kind, owner) = workload_of(
                evidence.observed,
                &pod.meta.namespace,
                &Kind::Pod.format_object(name),
            )?;
            let owner = format_object(kind, &owner);
            let mut completed = diagnostic(
                localized!(
                    "{name} は Completed と表示されています。削除を要求済みの場合は、その処理が止まっている可能性があります。",
                    "Pod {name} is shown as Completed. If it was deleted, its removal may be blocked."
                ),
                localized!(
                    "{owner} の Pod が終了するのは、通常は削除または退避されたときだけです。ファイナライザーやアンマウントの失敗があると、そのまま残ります。",
                    "A pod that is managed by {owner} usually completes only when it is deleted or evicted. A finalizer or a failed unmount can then block its removal."
                ),
                pod.lines(),
            )?;
            completed.next_steps.clear();
            Some(completed.with_next_step(
                format!(
                    "kubectl get pod {name}{} -o yaml",
                    namespace_option(&pod.meta.namespace)
                ),
                localized!(
                    "deletionTimestamp と finalizers",
                    "the pod's deletionTimestamp and finalizers"
                ),
            ))
        }
        PodLifecycle::Running if let Some(io_error) = evidence.io_error(pod) => {
            let error = io_error.value;
            diagnostic(
                localized!(
                    "{name} は実行中ですが、ボリュームに障害がある可能性があります。",
                    "Pod {name} is running, but a volume may be failing."
                ),
                localized!(
                    "ログに I/O エラーがあります: {error}",
                    "The logs show an I/O error: {error}"
                ),
                (io_error.line, io_error.line),
            )
        }
        PodLifecycle::Running | PodLifecycle::Stopped
            if let Some(warning) = diagnose_volume_warning(evidence, pod) =>
        {
            Some(warning)
        }
        PodLifecycle::Running if pod.ready.value() == Some(&false) => diagnostic(
            localized!(
                "{name} は実行中ですが、Ready ではありません。",
                "Pod {name} is running but not Ready."
            ),
            if pod.awaits_readiness_gate {
                localized!(
                    "コンテナは Ready ですが、満たされていない readiness gate があります。",
                    "Its containers are ready, but a readiness gate is not met."
                )
            } else {
                localized!(
                    "Ready でないコンテナがあります。",
                    "At least one container is not ready."
                )
            },
            lines(&pod.ready),
        ),
        _ => None,
    }
}

/// Diagnoses a PVC that is not Pending but may be unhealthy.
pub(super) fn diagnose_claim(evidence: &Evidence<'_>, claim: &Claim) -> Option<Diagnostic> {
    let warning = diagnose_volume_warning(evidence, claim);
    if warning.is_none() && claim.status.is_none() {
        return Some(report_missing_status(Kind::Pvc, &claim.meta));
    }
    warning
}

/// Diagnoses a PV that is not Terminating but may be unhealthy.
pub(super) fn diagnose_volume(evidence: &Evidence<'_>, volume: &Volume) -> Option<Diagnostic> {
    let name = &volume.meta.name;
    match volume.status.value() {
        Some(VolumeStatus::Bound | VolumeStatus::Available) => None,
        Some(VolumeStatus::Released | VolumeStatus::Failed) => {
            let mut claims = evidence.observed.claims.iter();
            let lost = claims.find(|claim| {
                claim.status.is(ClaimStatus::Lost)
                    && non_empty(&claim.volume) == Some(&volume.meta.name)
            });
            Some(match lost {
                Some(claim) => crate::explain::diagnostic(evidence, Subject::Claim(claim)),
                None => super::earlier_data::report_released(&evidence.index, volume),
            })
        }
        Some(status) => Some(inconclusive(
            Kind::Pv,
            &volume.meta,
            localized!(
                "PV {name} は使用できない状態です。",
                "PV {name} is neither Bound nor Available."
            ),
            status_sentence(Kind::Pv, name, status),
            lines(&volume.status),
        )),
        None => Some(report_missing_status(Kind::Pv, &volume.meta)),
    }
}

/// Diagnoses a workload that has fewer ready replicas than desired.
fn diagnose_workload(kind: Kind, workload: &Workload) -> Option<Diagnostic> {
    let object = format_object(kind, &workload.meta.name);
    if let Some(deleted) = &workload.meta.deletion_requested_at {
        let summary = localized!("{object} は削除中です。", "{object} is being deleted.");
        let reason = localized!(
            "--cascade=orphan で削除した場合を除き、それが所有する Pod と PVC も削除されます。",
            "The pods and PVCs that it owns are deleted too, unless they are being orphaned."
        );
        let lines = (deleted.line, deleted.line);
        return Some(inconclusive(kind, &workload.meta, summary, reason, lines));
    }
    // DaemonSets and Jobs have no replica count.
    if matches!(kind, Kind::DaemonSet | Kind::Job) {
        return workload.lacks_pods.then(|| {
            inconclusive(
                kind,
                &workload.meta,
                localized!(
                    "{object} の Pod が足りません。",
                    "{object} has fewer pods than desired."
                ),
                localized!(
                    "まだ作成されていない Pod があります。",
                    "Its status shows that some pods have not been created."
                ),
                (workload.meta.line, workload.meta.line),
            )
        });
    }
    let desired = workload.replicas;
    let ready = workload.ready_replicas.as_ref()?.value;
    let outlook = if ready == 0 && is_driver_name(&workload.meta.name) {
        localized!(
            "ストレージドライバーの一部のようです。Ready になるまで、そのドライバーのボリューム操作は完了しない可能性があります。",
            "It appears to be part of a storage driver, so that driver's volume operations may not complete until it is ready."
        )
    } else {
        Text::default()
    };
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
        .with_outlook(outlook)
    })
}

/// Diagnoses a recent volume warning that no later event resolves.
fn diagnose_volume_warning<T: Object>(evidence: &Evidence<'_>, object: &T) -> Option<Diagnostic> {
    let started = evidence.latest_event(object, &[MessageKind::Started]);
    let remount_failed = |event: &Event| {
        (event.message.kind == MessageKind::MountFailed || event.reason == "FailedMount")
            && started.is_some_and(|started| started.is_older_than(event))
    };
    // Without timestamps, a Started or Killing event may be older than the error.
    let is_undated = |event: &Event| event.last_seen.min_age_secs.is_none();
    let is_order_unknown = evidence
        .latest_event(object, &[MessageKind::Started, MessageKind::Killing])
        .is_some_and(is_undated);
    let may_still_fail = |event: &Event| {
        let kind = event.message.kind;
        let is_volume_error = kind.is_multi_attach()
            || matches!(kind, MessageKind::AttachFailed | MessageKind::MountFailed);
        is_order_unknown && is_undated(event) && is_volume_error
    };
    let event = evidence.latest_event_matching(object, |event| {
        event.reason.starts_with("VolumeCondition")
            || remount_failed(event)
            || may_still_fail(event)
    })?;
    if event.reason == "VolumeConditionNormal" || event.is_outdated() {
        return None;
    }
    let name = T::KIND.format_object(&object.meta().name);
    let message = &event.message.text;
    let mut diagnostic = inconclusive(
        T::KIND,
        object.meta(),
        localized!(
            "{name} に、ボリュームに関する最近の警告があります。",
            "{name} has a recent warning about a volume."
        ),
        localized!("イベント: {message}", "Event: {message}"),
        event.lines,
    );
    if let Some(error) = evidence.match_event(event) {
        diagnostic.outlook = uncertain_outlook(error.rule());
        diagnostic.replace_with_known_error(error, Vec::new());
    }
    if let Some(started) = started.filter(|_| may_still_fail(event)) {
        let reason = localized!(
            "Pod のコンテナは起動もしているため、このエラーはすでに解消している可能性があります。",
            "A container in the pod has also started, so this error may already be resolved."
        );
        diagnostic = diagnostic.with_reason(reason).citing(&[started.lines]);
    }
    Some(diagnostic)
}

/// Reports an object whose name appears in the input, but whose status does not.
pub(super) fn report_missing_status(kind: Kind, meta: &Meta) -> Diagnostic {
    let object = format_object(kind, &meta.name);
    inconclusive(
        kind,
        meta,
        localized!(
            "{object} が正常かどうかは、入力からは分かりません。",
            "The input does not show whether {object} is healthy."
        ),
        localized!(
            "入力には名前がありますが、ステータスは含まれていません。",
            "It is mentioned, but its status is not included."
        ),
        (meta.line, meta.line),
    )
}

/// Creates a diagnostic with an unknown resolution, whose next step is `kubectl describe`.
pub(super) fn inconclusive(
    kind: Kind,
    meta: &Meta,
    summary: Text,
    reason: Text,
    source_lines: Lines,
) -> Diagnostic {
    let command = format!(
        "kubectl describe {} {}{}",
        kind.short_name(),
        meta.name,
        namespace_option(&meta.namespace)
    );
    let object = kind.format_object(&meta.name);
    let diagnostic = Diagnostic::unknown(object, summary);
    let kind = format_kind(kind);
    with_namespace(meta, diagnostic)
        .with_outlook(Text::default())
        .with_reason(reason)
        .citing(&[source_lines])
        .with_next_step(
            command,
            localized!(
                "{kind} の現在の状態とイベント",
                "the current status and events of the {kind}"
            ),
        )
}
