//! Reports objects that the input shows to be healthy. There is nothing for the model to simulate.

use super::{MOST, of};
use crate::answer::{Answer, Ask, Cause};
use crate::evidence::{Evidence, Life};
use crate::shell::in_namespace;
use crate::simulation::Ends;
use crate::text::{Text, say};
use tsunagu_kubectl::message::What;
use tsunagu_kubectl::observed::{Claim, ClaimStatus, Kind, Observation, Pod, VolumeStatus, lines};

/// How long after a volume moves its old node is still worth checking, in seconds.
const MAKING_SURE: u64 = 120;

/// Reports what is working when nothing is blocked. The state of a PVC that is only mentioned is
/// unknown.
pub(super) fn healthy(evidence: &Evidence<'_>) -> Vec<Answer> {
    let mut answers = Vec::new();
    // A PV stays Bound while its PVC is being deleted.
    let inferred = |claim: &Claim| {
        evidence.index.volume_of(claim).is_some_and(|volume| {
            claim.meta.line > 0
                && claim.capacity.is_none()
                && volume.status.is(VolumeStatus::Bound)
                && claim.status.is(ClaimStatus::Bound)
                && lines(&volume.status) == lines(&claim.status)
        })
    };
    // One pod represents all, unless another is uncertain because its volume has just moved.
    let pods = evidence.seen.pods.iter().filter(|pod| evidence.life(pod) == Life::Running);
    answers.extend(
        pods.map(|pod| of(&pod.meta, running(evidence, pod)))
            .min_by_key(|answer| answer.cause != Cause::SlowButNormal),
    );
    if let Some(bound) =
        evidence.seen.claims.iter().find(|claim| claim.status.is(ClaimStatus::Bound) && !inferred(claim))
        && answers.is_empty()
    {
        answers.push(of(&bound.meta, has_volume(bound)));
    }
    let unread = |pod: &&Pod| pod.status.is_some() && evidence.life(pod) == Life::Unknown;
    answers.extend(
        evidence.seen.pods.iter().filter(unread).take(MOST).map(|pod| of(&pod.meta, running(evidence, pod))),
    );
    let mentioned = evidence.seen.pods.iter().flat_map(|pod| {
        pod.claims.iter().flatten().map(move |claim| (&pod.meta.namespace, &claim.value, claim.line))
    });
    let only_events =
        evidence.seen.claims.iter().map(|claim| (&claim.meta.namespace, &claim.meta.name, claim.meta.line));
    let mut unseen: Vec<&str> = Vec::new();
    for (namespace, name, line) in mentioned.chain(only_events).take(MOST) {
        let status = evidence
            .seen
            .claims
            .get(namespace, name)
            .filter(|claim| !inferred(claim))
            .and_then(|claim| claim.status.as_ref());
        if status.is_some() || name.is_empty() || unseen.contains(&name.as_str()) {
            continue;
        }
        unseen.push(name);
        let space = in_namespace(namespace);
        let sentence = say!(
            "PVC {name} の現在のステータスは入力に含まれていません。",
            "The current status of PVC {name} is not in the input."
        );
        answers.push(
            Answer {
                namespace: namespace.clone(),
                ..Answer::new(Kind::Pvc.object(name), Ends::Unknown, Cause::Unknown, sentence)
            }
            .outlook(Text::default())
            .because(say!("入力には名前しかありません。", "Only its name appears."), &[], &[(line, line)])
            .ask(
                format!("kubectl get pvc {name}{space}"),
                say!("PVC {name} のステータス", "the status of PVC {name}"),
            ),
        );
    }
    // A pod stays Running and a PVC stays Bound for a while after their node fails or their PV is
    // deleted.
    let seen = evidence.seen;
    let whole =
        [Kind::Pod, Kind::Node, Kind::Pv, Kind::VolumeAttachment].into_iter().all(|kind| seen.lists(kind))
            && seen
                .claims
                .iter()
                .all(|claim| evidence.index.volume_of(claim).is_some_and(|volume| volume.modes.is_some()))
            && !seen.cut
            && seen.last_row.is_none();
    if let [only @ Answer { ends: Ends::Healthy, .. }] = &mut answers[..]
        && !whole
    {
        only.ask.extend(Ask::new(
            "kubectl get node,pv,volumeattachment",
            say!("ノードと PV にも問題がないか", "whether the nodes and PVs are healthy too"),
        ));
    }
    answers
}

/// Reports a running pod. Right after its volume has moved, the detach from the old node may still
/// be failing.
pub(super) fn running(evidence: &Evidence<'_>, pod: &Pod) -> Answer {
    let name = pod.name();
    if pod.finished() {
        return at_rest(Kind::Pod, name, pod.status.display());
    }
    let (line, _) = pod.lines();
    let of = Kind::Pod.object(&pod.meta.name);
    if evidence.life(pod) != Life::Running {
        let sentence = say!(
            "{name} の状態は、入力からは判断できません。",
            "The state of {name} cannot be determined from the input."
        );
        let command = format!("kubectl describe pod {name}{}", in_namespace(&pod.meta.namespace));
        return Answer::new(of, Ends::Unknown, Cause::Unknown, sentence)
            .outlook(Text::default())
            .ask(command, say!("最新のイベント", "its latest events"));
    }
    let old = evidence.newest(pod, |event| {
        use What::{AttachFailed, AttachedElsewhere, MountFailed, MountTimeout, UsedByPods};
        matches!(
            event.message.what,
            UsedByPods | AttachedElsewhere | AttachFailed | MountFailed | MountTimeout
        )
    });
    let moved = old.filter(|event| {
        event.message.what == What::AttachedElsewhere && event.last.ago.is_some_and(|ago| ago < MAKING_SURE)
    });
    let shown = |volume: &str| !evidence.index.attachments(volume).is_empty();
    if let Some(event) = moved.filter(|event| !event.message.get("volume").is_some_and(shown)) {
        let sentence = say!("{name} は実行中です。", "{name} is running.");
        return Answer::new(of, Ends::Unknown, Cause::SlowButNormal, sentence)
            .outlook(say!(
                "ボリュームが以前のノードからデタッチされたかどうかは、まだ分かりません。",
                "The input does not show whether the volume has been detached from the old node."
            ))
            .because(
                say!(
                    "ボリュームは少し前まで、別のノードにアタッチされていました。",
                    "The volume was recently still attached to another node."
                ),
                &[],
                &[event.lines],
            )
            .ask(
                "kubectl get volumeattachments".into(),
                say!(
                    "ボリュームが以前のノードにもアタッチされたままか",
                    "whether the volume is also still attached to the old node"
                ),
            );
    }
    if pod.on().is_none()
        && let Some(node) = evidence.seen.nodes.iter().find(|node| node.silent())
    {
        let (at, node) = (lines(&node.status), &node.meta.name);
        let sentence = say!(
            "{name} は Running と表示されていますが、{node} は NotReady です。",
            "{name} is shown as Running, but {node} is NotReady."
        );
        return Answer::new(of, Ends::Unknown, Cause::Unknown, sentence)
            .outlook(Text::default())
            .because(
                say!(
                    "到達できないノードの Pod は、Running のまま表示されます。",
                    "Pods on an unreachable node keep their last status."
                ),
                &[],
                &[at],
            )
            .ask(
                format!("kubectl get pod{} -o wide", in_namespace(&pod.meta.namespace)),
                say!("{node} にある Pod", "which pods are on {node}"),
            );
    }
    let started = pod.status.is_some() && evidence.last(pod, &[What::Started]).is_some();
    let sure = pod.ready.is_some() || started || evidence.seen.all_events_of(Kind::Pod, &pod.meta.name);
    if !sure {
        let sentence = say!("{name} は実行中のようです。", "{name} appears to be running.");
        return Answer::new(of, Ends::Unknown, Cause::Unknown, sentence)
            .outlook(say!("入力には一部の情報しかありません。", "The input is incomplete."))
            .because(say!("{name} は起動済みです。", "{name} has started."), &[], &[(line, line)])
            .ask(
                format!("kubectl get pod {name}{} -o wide", in_namespace(&pod.meta.namespace)),
                say!("{name} が現在も実行中か", "whether {name} is still running"),
            );
    }
    let sentence = say!(
        "{name} は実行中で、ボリュームを待っていません。",
        "{name} is running and is not waiting for a volume."
    );
    let answer = Answer::new(of, Ends::Healthy, Cause::Healthy, sentence).because(
        say!("{name} は Running です。", "{name} is Running."),
        &[],
        &[(line, line)],
    );
    match old {
        Some(event) => answer.because(
            say!(
                "イベントに残っているボリュームの警告は、もう解消しています。",
                "Its events still include a volume warning, which has been resolved."
            ),
            &[],
            &[event.lines],
        ),
        None => answer,
    }
}

/// Reports a terminated pod or a healthy PV.
pub(super) fn at_rest(kind: Kind, name: &str, status: Option<String>) -> Answer {
    let status = status.unwrap_or_default();
    let sentence =
        say!("{name} は {status} で、ブロックされていません。", "{name} is {status} and is not blocked.");
    Answer::new(kind.object(name), Ends::Healthy, Cause::Healthy, sentence)
}

/// Reports a healthy, bound PVC.
pub(super) fn has_volume(claim: &Claim) -> Answer {
    let name = claim.name();
    let sentence = say!("PVC {name} は PV にバインドされています。", "PVC {name} is bound to a PV.");
    Answer::new(Kind::Pvc.object(&claim.meta.name), Ends::Healthy, Cause::Healthy, sentence).because(
        say!("{name} は Bound です。", "{name} is Bound."),
        &[],
        &[lines(&claim.status)],
    )
}
