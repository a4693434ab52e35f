//! Lists the usual causes of a symptom when the input lacks the objects that are needed to
//! determine the actual cause.

use super::has_provisioning_failed;
use crate::diagnostic::{Cause, Diagnostic};
use crate::evidence::{Evidence, Subject};
use crate::hypothesis::Question;
use crate::simulation::{Outcome, Resolution};
use crate::text::localized;
use tsunagu_i18n::Text;
use tsunagu_model::cluster::Rule;
use tsunagu_parser::message::{MessageKind, reasons};
use tsunagu_parser::observed::{
    Claim, ClaimStatus, Event, Kind, Meta, Observation, ObservedState, VolumeStatus, non_empty,
    text,
};
use tsunagu_parser::unnamed::{is_unnamed, observed_name};

/// Returns a note on the usual causes of a diagnostic, or `None` if it needs none.
pub(super) fn usual_causes(
    evidence: &Evidence<'_>,
    subject: Subject<'_>,
    most_likely: &Outcome,
    diagnostic: &Diagnostic,
) -> Option<Text> {
    let observed = evidence.observed;
    let latest_event = |kind| match subject {
        Subject::Pod(pod) => evidence.latest_event(pod, &[kind]),
        Subject::Claim(claim) => evidence.latest_event(claim, &[kind]),
        Subject::Volume(_) => None,
    };
    let has_event = |kind| latest_event(kind).is_some();
    let is_uncertain = diagnostic.resolution == Resolution::Unknown;
    let is_waiting_for_detach = matches!(subject, Subject::Pod(pod) if evidence
        .latest_event(pod, &[MessageKind::AttachedElsewhere, MessageKind::Attached])
        .is_some_and(|event| event.message.kind == MessageKind::AttachedElsewhere));
    let awaits_ephemeral_claim =
        matches!(subject, Subject::Pod(pod) if evidence.awaits_ephemeral_claim(pod));
    let mut claims = most_likely.hypothesis.cluster.claims.iter();
    let pending_claim = claims.find(|claim| claim.status.is(ClaimStatus::Pending));
    let mut assumptions = most_likely.hypothesis.assumptions.iter();
    let assumes_accessible_node = assumptions
        .any(|assumption| matches!(assumption, (Question::VolumeAccessibleFrom(_), true)));
    let root = most_likely.root_blocker();
    let is_explained = |root| {
        most_likely.resource_shortage(root).is_some() || most_likely.is_kept_off_by_taints(root)
    };

    Some(match diagnostic.cause {
        _ if diagnostic.known_error.is_some() => return None,
        Cause::Unknown if is_uncertain && has_event(MessageKind::BindingFailed) => localized!(
            "スケジューラーはノードを選びましたが、ボリュームがプロビジョニングされませんでした。主な原因は、StorageClass の CSI ドライバーがインストールされていないか、権限やクォータの不足などで失敗していることです。理由は PVC のイベントにあります。",
            "The scheduler selected a node, but no volume was provisioned. Usually the CSI driver of the StorageClass is not installed, or is failing, for example because of missing permissions or quota. See the PVC's events."
        ),
        Cause::Unknown if is_uncertain && awaits_ephemeral_claim => localized!(
            "PVC が作成されない場合、主な原因は、ResourceQuota やアドミッション Webhook による拒否です。理由は Pod の FailedBinding イベントにあります。",
            "If the PVC is not created, the usual cause is that a ResourceQuota or an admission webhook rejects it. See the pod's FailedBinding event."
        ),
        Cause::Unknown if is_uncertain && let Some(claim) = pending_claim => {
            let has_error = matches!(subject, Subject::Claim(claim) if has_provisioning_failed(evidence, claim));
            let name = observed_name(claim.name());
            let observed_claim = observed.claims.get(&subject.meta().namespace, name);
            match unbindable_volume(observed, claim, subject.meta()) {
                Some(note) => note,
                // The PVC's event already states the actual cause.
                None if has_error => return None,
                None => {
                    let causes = pending_claim_causes(evidence, observed_claim);
                    if may_await_first_consumer(evidence, subject) {
                        let Text { ja, en } = causes.uncapitalized();
                        localized!(
                            "StorageClass が WaitForFirstConsumer の場合、Pod が PVC を使うまで Pending のままなのは正常です。それ以外の場合、{ja}",
                            "If the StorageClass uses WaitForFirstConsumer, Pending is normal until a pod uses the PVC. Otherwise, {en}"
                        )
                    } else {
                        causes
                    }
                }
            }
        }
        // For a pod that lists a PVC twice, see kubernetes/kubernetes#99453.
        Cause::Unknown if has_event(MessageKind::MountTimeout) => localized!(
            "このタイムアウトは症状にすぎません。主な原因は、ボリュームが別のノードにアタッチされたままである、アタッチやマウントが失敗している(ほかのイベントと kubelet のログを確認)、fsGroup により大量のファイルの所有者を変更している、Pod が同じ PVC を 2 つのボリュームとして指定している、のいずれかです。",
            "This timeout is only a symptom. The usual causes are a volume that is still attached to another node, a failing attach or mount (see the other events and the kubelet log), an fsGroup ownership change on many files, or a pod that lists the same PVC twice."
        ),
        Cause::DetachFailed if !diagnostic.fixes.is_empty() => return None,
        _ if is_uncertain && is_waiting_for_detach => localized!(
            "アタッチされたままの場合は、以前のノードが停止しているか、デタッチが失敗して古い VolumeAttachment が残っていることがほとんどです。",
            "If the volume stays attached, the usual cause is that its previous node is down, or that a failed detach has left a stale VolumeAttachment."
        ),
        _ if is_uncertain && has_event(MessageKind::ResizeOnNode) => localized!(
            "ボリュームは拡張済みですが、ファイルシステムはまだです。数分たっても変わらない場合は、PVC を使う Pod を起動または再起動します。",
            "The volume has been expanded, but its filesystem has not. If that does not change within a few minutes, start or restart a pod that uses the PVC."
        ),
        Cause::InUseProtection if is_uncertain && subject.kind() == Kind::Pvc => localized!(
            "pvc-protection ファイナライザーは、PVC を使う Pod がなくなるまで削除を保留します。ファイナライザーは削除しないでください。",
            "The pvc-protection finalizer delays the deletion until no pod uses the PVC. Do not remove the finalizer."
        ),
        Cause::WaitsForFirstConsumer
            if observed.pods.is_empty() && has_event(MessageKind::WaitForPodScheduled) =>
        {
            localized!(
                "Pod が Pending のままの場合は、その FailedScheduling イベントを確認してください。",
                "If the pod stays Pending, see its FailedScheduling event."
            )
        }
        Cause::WaitsForFirstConsumer
            if observed.pods.is_empty() && diagnostic.resolution != Resolution::Healthy =>
        {
            localized!(
                "この PVC を使う Pod がすでにある場合は、その Pod をスケジュールできないか(FailedScheduling イベントを確認)、nodeName でスケジューラーを迂回しています。",
                "If a pod already uses this PVC, either it cannot be scheduled (see its FailedScheduling event), or it bypasses the scheduler with nodeName."
            )
        }
        Cause::StorageClassNotFound if !observed.lists(Kind::Pv) && observed.volumes.is_empty() => {
            localized!(
                "storageClassName が同じで、要求されたサイズとアクセスモードを満たす静的な PV があれば、PVC はその PV にバインドできます。",
                "The PVC can still bind to a statically provisioned PV that has the same storageClassName and satisfies the requested size and access modes."
            )
        }
        Cause::ZoneConflict
            if let Some(event) = latest_event(MessageKind::Unschedulable)
                && !has_event(MessageKind::ScaleUp)
                && !assumes_accessible_node
                && !root.is_some_and(is_explained)
                && pending_claim.is_none()
                && observed.volumes.is_empty() =>
        {
            match subject {
                Subject::Pod(pod)
                    if pod.claim_names().count() != 1
                        && evidence.immediate_binding_evidence(pod).is_some() =>
                {
                    localized!(
                        "Pod のボリュームが別々のゾーンにある場合、ノードを追加しても解決せず、PVC の再作成が必要です。",
                        "If the pod has volumes in different zones, no new node helps, and its PVCs must be recreated."
                    )
                }
                _ => zone_conflict_causes(&event.message.text),
            }
        }
        _ => return None,
    })
}

/// Returns what to do about an inconclusive diagnostic for which no fix could be simulated, or only
/// one that is too risky for a guess.
pub(super) fn advice(most_likely: &Outcome, diagnostic: &Diagnostic) -> Option<Text> {
    let awaits_node = most_likely
        .hypothesis
        .assumptions
        .iter()
        .any(|(question, _)| {
            matches!(
                question,
                Question::NodeJoins | Question::NominatedNodeFits(_)
            )
        });
    match diagnostic.cause {
        Cause::HeldByRunningPod => shared_replica_set(most_likely).map(|owner| {
            localized!(
                "どちらの Pod も ReplicaSet {owner} のものです。レプリカが複数ある場合は、ReadWriteMany のストレージか StatefulSet を使うか、1 つに減らします。それ以外の場合は、古い Pod のノードを確認します。",
                "Both pods belong to ReplicaSet {owner}. If it has several replicas, use ReadWriteMany storage or a StatefulSet, or run only one. Otherwise, check the old pod's node."
            )
        }),
        Cause::ZoneConflict if awaits_node => Some(localized!(
            "Pending のままの場合は、オートスケーラーが PV のゾーンにノードを追加できるようにします。",
            "If the pod stays Pending, make sure that the autoscaler can add a node in the PV's zone."
        )),
        _ => None,
    }
}

/// Returns the ReplicaSet of the blocked pod, if another of its pods holds the volume.
fn shared_replica_set(outcome: &Outcome) -> Option<String> {
    let holder = (outcome.chain.iter()).find(|blocker| blocker.rule == Rule::StillDesired)?;
    let [pod, holder] =
        [&outcome.chain[0], holder].map(|blocker| outcome.objects(&blocker.refs).pod);
    let (kind, name) = pod.controller()?;
    (kind == Kind::ReplicaSet && holder.controller() == pod.controller()).then(|| name.into())
}

/// Returns the usual causes of a volume node affinity conflict in a scheduler message.
fn zone_conflict_causes(message: &str) -> Text {
    let mut others = reasons(message);
    others.retain(|reason| reason.may_exclude_accessible_nodes());
    let zonal = if others.is_empty() {
        localized!(
            "主な原因は、ボリュームのゾーンにノードがないことです。",
            "The usual cause is that the volume's zone has no nodes."
        )
    } else {
        localized!(
            "ボリュームのゾーンにあるノードは、メッセージのほかの理由で除外された可能性が高いです。",
            "The nodes in the volume's zone were likely rejected for the other reasons in the message."
        )
    };
    zonal.and(&localized!(
        "local PV では、nodeAffinity のホスト名が誤っているか、削除されたノードのものである場合もあります。",
        "A local PV's nodeAffinity may name a wrong or deleted node."
    ))
}

/// If a PV seems to be meant for a Pending PVC, explains why it cannot bind. `subject` is the
/// diagnosed object, which is in the same namespace as the PVC.
fn unbindable_volume(observed: &ObservedState, claim: &Claim, subject: &Meta) -> Option<Text> {
    let class = text(&claim.class).filter(|class| !is_unnamed(class));
    for volume in observed.volumes.iter() {
        let name = &volume.meta.name;
        let is_reserved = volume
            .claim_ref()
            .is_some_and(|(namespace, name)| name == claim.name() && subject.may_be_in(namespace));
        if is_reserved && volume.is_released() {
            let phase = volume.unbound_phase();
            return Some(localized!(
                "PV {name} は {phase} で、claimRef が以前の同名の PVC を指したままです。claimRef の uid を削除するまで、この PV にはバインドされません。",
                "PV {name} is {phase}, and its claimRef still points to an earlier PVC of this name. It cannot bind until the uid is removed from claimRef."
            ));
        }
        if volume.status.is(VolumeStatus::Available)
            && non_empty(&volume.claim).is_none()
            && let Some((wanted, actual)) = class.zip(text(&volume.class))
            && wanted != actual
        {
            return Some(localized!(
                "PV {name} を使うつもりであれば、storageClassName が一致していません。PV は「{actual}」、PVC は「{wanted}」です。",
                "If the PVC is meant for PV {name}, storageClassName must match, but is \"{actual}\" on the PV and \"{wanted}\" on the PVC."
            ));
        }
    }
    None
}

/// Returns whether `subject` is a PVC that may be Pending only because no pod uses it: the input
/// shows neither the binding mode of its StorageClass, nor any events or consumers.
fn may_await_first_consumer(evidence: &Evidence<'_>, subject: Subject<'_>) -> bool {
    let Subject::Claim(claim) = subject else {
        return false;
    };
    let is_mode_unknown = non_empty(&claim.class).is_some_and(|name| {
        let class = evidence.observed.classes.get("", name);
        class.is_none_or(|class| class.binding.is_none())
    });
    let mut consumers = evidence
        .index
        .consumers(&claim.meta.namespace, claim.name());
    is_mode_unknown
        && consumers.next().is_none()
        && claim
            .used_by
            .as_ref()
            .is_none_or(|pods| pods.value.is_empty())
        && non_empty(&claim.selected_node).is_none()
        && non_empty(&claim.volume).is_none()
        && evidence.events_of(claim).next().is_none()
}

/// Returns the usual causes of a Pending PVC, leaving out those that the input rules out. `claim`
/// is `None` if the input does not show the PVC.
fn pending_claim_causes(evidence: &Evidence<'_>, claim: Option<&Claim>) -> Text {
    let observed = evidence.observed;
    let Some(name) = claim.and_then(|claim| non_empty(&claim.class)) else {
        return localized!(
            "PVC が Pending のままの場合、主な原因は、デフォルトの StorageClass がない、指定された StorageClass が存在しない、そのプロビジョナーがインストールされていないか失敗している、一致する PV がない、のいずれかです。",
            "If the PVC stays Pending, the usual causes are a missing StorageClass (or no default StorageClass), a provisioner that is not installed or is failing, or the lack of a matching static PV."
        );
    };
    let is_provisioned =
        |other: &Claim| text(&other.volume).is_some_and(|pv| pv.starts_with("pvc-"));
    let provisioned = observed.claims.iter().filter(|other| is_provisioned(other));
    let working_class = provisioned
        .filter_map(|other| non_empty(&other.class))
        .next();
    // A provisioned PV or a provisioning event on any PVC of the StorageClass shows that it exists.
    let is_being_provisioned = |other: &Claim| {
        let kinds = [
            MessageKind::ExternalProvisioning,
            MessageKind::Provisioning,
            MessageKind::ProvisioningFailed,
        ];
        text(&other.class) == Some(name)
            && (is_provisioned(other) || evidence.latest_event(other, &kinds).is_some())
    };
    // So does a provisioning error that names the class, even if it does not name a PVC.
    let class_exists = observed.claims.iter().any(is_being_provisioned)
        || observed.events.iter().any(|Event { message, .. }| {
            message.kind == MessageKind::ProvisioningFailed && message.get("class") == Some(name)
        });
    match observed.classes.get("", name) {
        Some(class) if class.is_static() => localized!(
            "主な原因は、PVC に一致する Available の PV がないことです。",
            "The usual cause is that no Available PV matches the PVC."
        ),
        None if !class_exists && let Some(other) = working_class => localized!(
            "バインド済みの PVC は StorageClass {other} を使っており、{name} からプロビジョニングされたものはありません。{name} が存在しないか、動作するプロビジョナーがない可能性があります。",
            "StorageClass {other} has provisioned other PVCs, but {name} has not. Most likely {name} does not exist, or has no working provisioner."
        ),
        None if !class_exists => localized!(
            "主な原因は、StorageClass {name} が存在しない、そのプロビジョナーがインストールされていないか失敗している、一致する PV がない、のいずれかです。",
            "The usual causes are that StorageClass {name} does not exist, that its provisioner is not installed or is failing, or that no static PV matches the PVC."
        ),
        _ => localized!(
            "主な原因は、StorageClass {name} のプロビジョナーが動作していないか、失敗していることです。",
            "The usual cause is that the provisioner of StorageClass {name} is not running or is failing."
        ),
    }
}
