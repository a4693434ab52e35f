//! Reports objects that the input shows to be healthy. There is nothing for the model to simulate.

use super::{MAX_DIAGNOSTICS, with_namespace};
use crate::diagnostic::{Cause, Diagnostic, NextStep};
use crate::evidence::{Evidence, PodLifecycle};
use crate::shell::in_namespace;
use crate::simulation::Resolution;
use crate::text::{Text, localized};
use tsunagu_kubectl::message::MessageKind;
use tsunagu_kubectl::observed::{Claim, ClaimStatus, Kind, Observation, Pod, VolumeStatus, lines};

/// How long after a volume moves its old node is still worth checking, in seconds.
const RECENT_MOVE_SECS: u64 = 120;

/// Reports healthy objects when nothing is blocked. A PVC whose status is not in the input is
/// reported as unknown.
pub(super) fn healthy(evidence: &Evidence<'_>) -> Vec<Diagnostic> {
    let mut diagnostics = Vec::new();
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
    // Report one running pod only, preferring one whose volume has just moved between nodes.
    let pods = evidence
        .observed
        .pods
        .iter()
        .filter(|pod| evidence.lifecycle(pod) == PodLifecycle::Running);
    diagnostics.extend(
        pods.map(|pod| with_namespace(&pod.meta, running(evidence, pod)))
            .min_by_key(|diagnostic| diagnostic.cause != Cause::SlowButNormal),
    );
    if let Some(bound) = evidence
        .observed
        .claims
        .iter()
        .find(|claim| claim.status.is(ClaimStatus::Bound) && !inferred(claim))
        && diagnostics.is_empty()
    {
        diagnostics.push(with_namespace(&bound.meta, bound_claim(bound)));
    }
    let unrecognized =
        |pod: &&Pod| pod.status.is_some() && evidence.lifecycle(pod) == PodLifecycle::Unknown;
    diagnostics.extend(
        evidence
            .observed
            .pods
            .iter()
            .filter(unrecognized)
            .take(MAX_DIAGNOSTICS)
            .map(|pod| with_namespace(&pod.meta, running(evidence, pod))),
    );
    let mentioned = evidence.observed.pods.iter().flat_map(|pod| {
        pod.claims
            .iter()
            .flatten()
            .map(move |claim| (&pod.meta.namespace, &claim.value, claim.line))
    });
    let only_events = evidence
        .observed
        .claims
        .iter()
        .map(|claim| (&claim.meta.namespace, &claim.meta.name, claim.meta.line));
    let mut unobserved: Vec<&str> = Vec::new();
    for (namespace, name, line) in mentioned.chain(only_events).take(MAX_DIAGNOSTICS) {
        let status = evidence
            .observed
            .claims
            .get(namespace, name)
            .filter(|claim| !inferred(claim))
            .and_then(|claim| claim.status.as_ref());
        if status.is_some() || name.is_empty() || unobserved.contains(&name.as_str()) {
            continue;
        }
        unobserved.push(name);
        let namespace_flag = in_namespace(namespace);
        let sentence = localized!(
            "PVC {name} の現在のステータスは入力に含まれていません。",
            "The current status of PVC {name} is not in the input."
        );
        diagnostics.push(
            Diagnostic {
                namespace: namespace.clone(),
                ..Diagnostic::new(
                    Kind::Pvc.object(name),
                    Resolution::Unknown,
                    Cause::Unknown,
                    sentence,
                )
            }
            .outlook(Text::default())
            .because(
                localized!(
                    "入力には名前しかありません。",
                    "Only its name appears in the input."
                ),
                &[],
                &[(line, line)],
            )
            .next_steps(
                format!("kubectl get pvc {name}{namespace_flag}"),
                localized!("PVC {name} のステータス", "the status of PVC {name}"),
            ),
        );
    }
    // A pod stays Running and a PVC stays Bound for a while after their node fails or their PV is
    // deleted.
    let observed = evidence.observed;
    let complete = [Kind::Pod, Kind::Node, Kind::Pv, Kind::VolumeAttachment]
        .into_iter()
        .all(|kind| observed.lists(kind))
        && observed.claims.iter().all(|claim| {
            evidence
                .index
                .volume_of(claim)
                .is_some_and(|volume| volume.modes.is_some())
        })
        && !observed.truncated
        && observed.last_row.is_none();
    if let [
        only @ Diagnostic {
            resolution: Resolution::Healthy,
            ..
        },
    ] = &mut diagnostics[..]
        && !complete
    {
        only.next_steps.extend(NextStep::new(
            "kubectl get node,pv,volumeattachment",
            localized!(
                "ノードと PV にも問題がないか",
                "whether the nodes and PVs are also healthy"
            ),
        ));
    }
    if observed.has_incomplete_document {
        let healthy = diagnostics
            .iter_mut()
            .filter(|diagnostic| diagnostic.resolution == Resolution::Healthy);
        for diagnostic in healthy {
            diagnostic.resolution = Resolution::Unknown;
            diagnostic.cause = Cause::Unknown;
            diagnostic.outlook = localized!(
                "ただし、入力の YAML または JSON が途中で切れているか壊れているため、問題を見落としている可能性があります。",
                "However, YAML or JSON in the input is truncated or malformed, so a problem may have been missed."
            );
        }
    }
    diagnostics
}

/// Reports a running pod. Right after its volume has moved, the detach from the old node may still
/// be failing.
pub(super) fn running(evidence: &Evidence<'_>, pod: &Pod) -> Diagnostic {
    let name = pod.name();
    if pod.finished() {
        return not_blocked(Kind::Pod, name, pod.status.display());
    }
    let (line, _) = pod.lines();
    let object = Kind::Pod.object(&pod.meta.name);
    if evidence.lifecycle(pod) != PodLifecycle::Running {
        let sentence = localized!(
            "{name} の状態は、入力からは判断できません。",
            "The state of Pod {name} cannot be determined from the input."
        );
        let command = format!(
            "kubectl describe pod {name}{}",
            in_namespace(&pod.meta.namespace)
        );
        return Diagnostic::new(object, Resolution::Unknown, Cause::Unknown, sentence)
            .outlook(Text::default())
            .next_steps(
                command,
                localized!("最新のイベント", "the pod's latest events"),
            );
    }
    let warning = evidence.newest(pod, |event| {
        use MessageKind::{AttachFailed, AttachedElsewhere, MountFailed, MountTimeout, UsedByPods};
        matches!(
            event.message.kind,
            UsedByPods | AttachedElsewhere | AttachFailed | MountFailed | MountTimeout
        )
    });
    let moved = warning.filter(|event| {
        event.message.kind == MessageKind::AttachedElsewhere
            && event
                .last_seen
                .min_age_secs
                .is_some_and(|ago| ago < RECENT_MOVE_SECS)
    });
    let has_attachments = |volume: &str| !evidence.index.attachments(volume).is_empty();
    if let Some(event) =
        moved.filter(|event| !event.message.get("volume").is_some_and(has_attachments))
    {
        let sentence = localized!("{name} は実行中です。", "Pod {name} is running.");
        return Diagnostic::new(object, Resolution::Unknown, Cause::SlowButNormal, sentence)
            .outlook(localized!(
                "ボリュームが以前のノードからデタッチされたかどうかは、まだ分かりません。",
                "The input does not show whether the volume has been detached from the old node."
            ))
            .because(
                localized!(
                    "ボリュームは少し前まで、別のノードにアタッチされていました。",
                    "The volume was recently reported as attached to another node."
                ),
                &[],
                &[event.lines],
            )
            .next_steps(
                "kubectl get volumeattachments".into(),
                localized!(
                    "ボリュームが以前のノードにもアタッチされたままか",
                    "whether the volume is also still attached to the old node"
                ),
            );
    }
    if pod.node_name().is_none()
        && let Some(node) = evidence
            .observed
            .nodes
            .iter()
            .find(|node| node.is_not_ready())
    {
        let (source_lines, node) = (lines(&node.status), &node.meta.name);
        let sentence = localized!(
            "{name} は Running と表示されていますが、{node} は NotReady です。",
            "Pod {name} is shown as Running, but {node} is NotReady."
        );
        return Diagnostic::new(object, Resolution::Unknown, Cause::Unknown, sentence)
            .outlook(Text::default())
            .because(
                localized!(
                    "到達できないノードの Pod は、Running のまま表示されます。",
                    "Pods on an unreachable node continue to show their last reported status."
                ),
                &[],
                &[source_lines],
            )
            .next_steps(
                format!(
                    "kubectl get pod{} -o wide",
                    in_namespace(&pod.meta.namespace)
                ),
                localized!("{node} にある Pod", "which pods are on {node}"),
            );
    }
    let started = pod.status.is_some()
        && evidence
            .latest_event(pod, &[MessageKind::Started])
            .is_some();
    let confirmed = pod.ready.is_some()
        || started
        || evidence.observed.has_all_events(Kind::Pod, &pod.meta.name);
    if !confirmed {
        let sentence = localized!(
            "{name} は実行中のようです。",
            "Pod {name} appears to be running."
        );
        return Diagnostic::new(object, Resolution::Unknown, Cause::Unknown, sentence)
            .outlook(localized!(
                "入力には一部の情報しかありません。",
                "The input is incomplete."
            ))
            .because(
                localized!("{name} は起動済みです。", "Pod {name} has started."),
                &[],
                &[(line, line)],
            )
            .next_steps(
                format!(
                    "kubectl get pod {name}{} -o wide",
                    in_namespace(&pod.meta.namespace)
                ),
                localized!(
                    "{name} が現在も実行中か",
                    "whether Pod {name} is still running"
                ),
            );
    }
    let sentence = localized!(
        "{name} は実行中で、ボリュームを待っていません。",
        "Pod {name} is running and is not waiting for a volume."
    );
    let diagnostic = Diagnostic::new(object, Resolution::Healthy, Cause::Healthy, sentence)
        .because(
            localized!("{name} は Running です。", "Pod {name} is Running."),
            &[],
            &[(line, line)],
        );
    match warning {
        Some(event) => diagnostic.because(
            localized!(
                "イベントに残っているボリュームの警告は、もう解消しています。",
                "Its events still include a volume warning, which has been resolved."
            ),
            &[],
            &[event.lines],
        ),
        None => diagnostic,
    }
}

/// Reports a terminated pod or a healthy PV.
pub(super) fn not_blocked(kind: Kind, name: &str, status: Option<String>) -> Diagnostic {
    let status = status.unwrap_or_default();
    let sentence = localized!(
        "{name} は {status} で、ブロックされていません。",
        "{name} is {status} and is not blocked."
    );
    Diagnostic::new(
        kind.object(name),
        Resolution::Healthy,
        Cause::Healthy,
        sentence,
    )
}

/// Reports a healthy, bound PVC.
pub(super) fn bound_claim(claim: &Claim) -> Diagnostic {
    let name = claim.name();
    let sentence = localized!(
        "PVC {name} は PV にバインドされています。",
        "PVC {name} is bound to a PV."
    );
    Diagnostic::new(
        Kind::Pvc.object(&claim.meta.name),
        Resolution::Healthy,
        Cause::Healthy,
        sentence,
    )
    .because(
        localized!("PVC {name} は Bound です。", "PVC {name} is Bound."),
        &[],
        &[lines(&claim.status)],
    )
}
