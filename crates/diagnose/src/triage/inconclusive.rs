//! Objects that are not visibly waiting, but that the evidence does not show to be healthy either.

use super::{MOST, of};
use crate::answer::{Answer, Cause};
use crate::evidence::{Evidence, Life, Subject, workload_of};
use crate::hypothesis::SLOW_CALL;
use crate::shell::in_namespace;
use crate::simulation::Ends;
use crate::text::{Text, say};
use std::collections::HashSet;
use tsunagu_kubectl::Lines;
use tsunagu_kubectl::message::What;
use tsunagu_kubectl::observed::{
    Attachment, Claim, Event, Kind, Meta, Object, Observation, Pod, PodStatus, Volume, VolumeStatus,
    Workload, lines, text,
};
use tsunagu_model::volume::Reclaim;

/// Diagnoses the suspect objects that `diagnostics` do not mention yet.
pub(super) fn unexplained(evidence: &Evidence<'_>, answers: &[Answer]) -> Vec<Answer> {
    let seen = evidence.seen;
    let mentioned: HashSet<(&str, &str)> = answers
        .iter()
        .flat_map(|answer| {
            let objects = answer.because.iter().flat_map(|link| &link.objects).chain([&answer.object]);
            objects.flat_map(|object| [(answer.namespace.as_str(), object.as_str()), ("", object.as_str())])
        })
        .collect();

    let pods = seen
        .pods
        .iter()
        .filter(|one| !is_leftover(evidence, one) && !evidence.waits(Subject::Pod(one)))
        .filter_map(|one| pod(evidence, one));
    let claims = seen.claims.iter().filter_map(|one| abnormal(evidence, one));
    let volumes = seen.volumes.iter().filter(|one| one.status.is(VolumeStatus::Failed)).filter_map(volume);
    let mut found: Vec<Answer> = pods
        .chain(claims)
        .chain(volumes)
        .filter(|one| !mentioned.contains(&(&one.namespace, &one.object)))
        .take(MOST)
        .collect();

    if answers.is_empty() {
        found.extend(seen.attachments.iter().filter_map(|one| attachment(evidence, one)).take(MOST));
    }
    found.extend(workloads(evidence, answers.iter().chain(&found)));
    found
}

/// Whether a terminated pod is only a record. A StatefulSet cannot replace a pod while it exists.
fn is_leftover(evidence: &Evidence<'_>, pod: &Pod) -> bool {
    let owner = || workload_of(evidence.seen, &pod.meta.namespace, &Kind::Pod.object(pod.name()));
    // In a table, these two are also shown for a container that is about to restart.
    let ambiguous =
        pod.terminal.is_none() && matches!(pod.status.value(), Some(PodStatus::Completed | PodStatus::Error));
    pod.finished() && !ambiguous && !matches!(owner(), Some((Kind::StatefulSet, _)))
}

/// Diagnoses the workloads that lack ready replicas, unless one of their pods explains that.
fn workloads<'a>(evidence: &Evidence<'a>, answers: impl Iterator<Item = &'a Answer>) -> Vec<Answer> {
    let seen = evidence.seen;
    let waiting = seen
        .pods
        .iter()
        .filter(|one| evidence.waits(Subject::Pod(one)))
        .map(|one| (&one.meta.namespace, Kind::Pod.object(&one.meta.name)));
    let diagnosed = waiting.chain(answers.map(|one| (&one.namespace, one.object.clone())));
    let explained: HashSet<_> = diagnosed
        .filter_map(|(namespace, object)| {
            let (kind, name) = workload_of(seen, namespace, &object)?;
            Some([(kind, namespace.clone(), name.clone()), (kind, String::new(), name)])
        })
        .flatten()
        .collect();
    let workloads = evidence.workloads.iter().filter(|((kind, namespace, name), _)| {
        !explained.contains(&(*kind, (*namespace).into(), (*name).into()))
    });
    workloads.filter_map(|((kind, ..), one)| workload(*kind, one)).take(MOST).collect()
}

/// Diagnoses an attach that has failed or is overdue, although no blocked pod is in the input.
fn attachment(evidence: &Evidence<'_>, attachment: &Attachment) -> Option<Answer> {
    let (volume, node) = (text(&attachment.volume)?, text(&attachment.node)?);
    let in_scope = evidence.seen.scope.is_none() || evidence.seen.volumes.get("", volume).is_some();
    let stuck = attachment.attach_error.is_some() || attachment.meta.made.ago > Some(SLOW_CALL);
    (in_scope && stuck && !attachment.attached.as_ref()?.value).then(|| {
        undecided(
            Kind::VolumeAttachment,
            &attachment.meta,
            say!(
                "PV {volume} が {node} にアタッチされていません。",
                "PV {volume} is not attached to {node}."
            ),
            say!(
                "VolumeAttachment は attached: false のままです。",
                "Its VolumeAttachment still has attached: false."
            ),
            lines(&attachment.attached),
        )
    })
}

/// Diagnoses a running or terminated pod that cannot be called healthy. Returns `None` if there is
/// no reason for doubt.
pub(super) fn pod(evidence: &Evidence<'_>, pod: &Pod) -> Option<Answer> {
    let (name, status) = (pod.name(), pod.status.display().unwrap_or_default());
    let answer = |sentence, because, at| Some(undecided(Kind::Pod, &pod.meta, sentence, because, at));
    let has_status = || say!("ステータスは {status} です。", "Its status is {status}.");
    match evidence.life(pod) {
        Life::Over if !matches!(pod.status.value(), Some(PodStatus::Completed | PodStatus::Succeeded)) => {
            answer(say!("{name} は異常終了しました。", "{name} has failed."), has_status(), pod.lines())
        }
        Life::Over if pod.terminal.is_none() => {
            let (kind, owner) = workload_of(evidence.seen, &pod.meta.namespace, &Kind::Pod.object(name))?;
            let owner = kind.object(&owner);
            let mut found = answer(
                say!(
                    "{name} は Completed ですが、削除が止まっている可能性があります。",
                    "{name} is Completed, but may be stuck Terminating."
                ),
                say!(
                    "{owner} の Pod が終了するのは、削除または退避されたときだけです。ファイナライザーやアンマウントの失敗があると、そのまま残ります。",
                    "A pod of {owner} completes only when it is deleted or evicted. A finalizer or a failed unmount can then keep it."
                ),
                pod.lines(),
            )?;
            found.ask.clear();
            Some(found.ask(
                format!("kubectl get pod {name}{} -o yaml", in_namespace(&pod.meta.namespace)),
                say!("deletionTimestamp と finalizers", "its deletionTimestamp and finalizers"),
            ))
        }
        Life::Running if let Some(found) = evidence.io_error(pod) => {
            let error = found.value;
            answer(
                say!(
                    "{name} は実行中ですが、ボリュームに障害がある可能性があります。",
                    "{name} is running, but a volume may be failing."
                ),
                say!("ログに I/O エラーがあります: {error}", "The logs show an I/O error: {error}"),
                (found.line, found.line),
            )
        }
        Life::Running => abnormal(evidence, pod).or_else(|| {
            pod.ready.as_ref().filter(|ready| !ready.value)?;
            answer(
                say!("{name} は実行中ですが、Ready ではありません。", "{name} is running but not Ready."),
                say!("Ready でないコンテナがあります。", "At least one container is not ready."),
                lines(&pod.ready),
            )
        }),
        _ => None,
    }
}

/// Diagnoses a PVC that is not Pending but cannot be called healthy.
pub(super) fn claim(evidence: &Evidence<'_>, claim: &Claim) -> Option<Answer> {
    abnormal(evidence, claim).or_else(|| claim.status.is_none().then(|| no_status(Kind::Pvc, &claim.meta)))
}

/// Diagnoses a PV that is not Terminating but cannot be called healthy.
pub(super) fn volume(volume: &Volume) -> Option<Answer> {
    let name = &volume.meta.name;
    match volume.status.value() {
        Some(VolumeStatus::Bound | VolumeStatus::Available) => None,
        Some(VolumeStatus::Released) if volume.reclaim.is(Reclaim::Retain) => None,
        Some(status) => Some(undecided(
            Kind::Pv,
            &volume.meta,
            say!("PV {name} は使用できない状態です。", "PV {name} is neither Bound nor Available."),
            say!("ステータスは {status} です。", "Its status is {status}."),
            lines(&volume.status),
        )),
        None => Some(no_status(Kind::Pv, &volume.meta)),
    }
}

fn workload(kind: Kind, workload: &Workload) -> Option<Answer> {
    let (object, desired) = (kind.object(&workload.meta.name), workload.replicas);
    let ready = workload.ready_replicas.as_ref()?.value;
    (ready < desired).then(|| {
        undecided(
            kind,
            &workload.meta,
            say!(
                "{object} の Ready なレプリカが足りません。",
                "{object} has fewer ready replicas than desired."
            ),
            say!("{desired} 個のうち {ready} 個が Ready です。", "Ready replicas: {ready} of {desired}."),
            lines(&workload.ready_replicas),
        )
    })
}

/// Diagnoses a recent volume warning that no later event resolves.
fn abnormal<T: Object>(evidence: &Evidence<'_>, object: &T) -> Option<Answer> {
    let started = evidence.last(object, &[What::Started]);
    let remount_failed = |event: &Event| {
        (event.message.what == What::MountFailed || event.reason == "FailedMount")
            && started.is_some_and(|started| started.older_than(event))
    };
    let event = evidence
        .newest(object, |event| event.reason.starts_with("VolumeCondition") || remount_failed(event))?;
    let (name, message) = (T::KIND.object(&object.meta().name), &event.message.text);
    (event.reason != "VolumeConditionNormal" && !event.outdated()).then(|| {
        undecided(
            T::KIND,
            object.meta(),
            say!(
                "{name} に、ボリュームに関する最近の警告があります。",
                "{name} has a recent warning about a volume."
            ),
            say!("イベント: {message}", "Event: {message}"),
            event.lines,
        )
    })
}

fn no_status(kind: Kind, meta: &Meta) -> Answer {
    let object = kind.object(&meta.name);
    undecided(
        kind,
        meta,
        say!("{object} のステータスは入力に含まれていません。", "The input does not show the status of {object}."),
        say!("入力には名前しかありません。", "Only its name appears."),
        (meta.line, meta.line),
    )
}

fn undecided(kind: Kind, meta: &Meta, sentence: Text, because: Text, at: Lines) -> Answer {
    let command = format!("kubectl describe {} {}{}", kind.short(), meta.name, in_namespace(&meta.namespace));
    of(meta, Answer::new(kind.object(&meta.name), Ends::Unknown, Cause::Unknown, sentence))
        .outlook(Text::default())
        .because(because, &[], &[at])
        .ask(command, say!("現在の状態とイベント", "its current status and events"))
}
