//! Lists the usual causes of a symptom when the input lacks the objects that are needed to
//! determine the actual cause.

use crate::diagnostic::{Cause, Diagnostic};
use crate::evidence::{Evidence, Subject};
use crate::hypothesis::Question;
use crate::simulation::{Outcome, Resolution};
use crate::text::{Text, localized};
use tsunagu_kubectl::message::MessageKind;
use tsunagu_kubectl::observed::{
    Claim, ClaimStatus, Kind, Observation, ObservedState, VolumeStatus, non_empty, text,
};

/// Returns a note on the usual causes of a diagnostic, or `None` if it needs none.
pub(super) fn usual_causes(
    evidence: &Evidence<'_>,
    subject: Subject<'_>,
    most_likely: &Outcome,
    diagnostic: &Diagnostic,
) -> Option<Text> {
    let observed = evidence.observed;
    let has_event = |kind| match subject {
        Subject::Pod(pod) => evidence.latest_event(pod, &[kind]).is_some(),
        Subject::Claim(claim) => evidence.latest_event(claim, &[kind]).is_some(),
        Subject::Volume(_) => false,
    };
    let is_uncertain = diagnostic.resolution == Resolution::Unknown;
    let is_waiting_for_detach = matches!(subject, Subject::Pod(pod) if evidence
        .latest_event(pod, &[MessageKind::AttachedElsewhere, MessageKind::Attached])
        .is_some_and(|event| event.message.kind == MessageKind::AttachedElsewhere));
    let mut claims = most_likely.hypothesis.cluster.claims.iter();
    let pending_claim = claims.find(|claim| claim.status.is(ClaimStatus::Pending));
    let mut assumptions = most_likely.hypothesis.assumptions.iter();
    let assumes_accessible_node = assumptions
        .any(|assumption| matches!(assumption, (Question::VolumeAccessibleFrom(_), true)));

    Some(match diagnostic.cause {
        _ if diagnostic.known_error.is_some() => return None,
        Cause::Unknown if is_uncertain && has_event(MessageKind::BindingFailed) => localized!(
            "スケジューラーはノードを選びましたが、ボリュームがプロビジョニングされませんでした。主な原因は、StorageClass の CSI ドライバーがインストールされていないか、権限やクォータの不足などで失敗していることです。理由は PVC のイベントにあります。",
            "The scheduler selected a node, but no volume was provisioned. Usually the CSI driver of the StorageClass is not installed, or is failing, for example because of missing permissions or quota. See the PVC's events."
        ),
        Cause::Unknown if is_uncertain && let Some(claim) = pending_claim => {
            pending_claim_causes(observed, claim)
        }
        // For a pod that lists a PVC twice, see kubernetes/kubernetes#99453.
        Cause::Unknown if has_event(MessageKind::MountTimeout) => localized!(
            "このタイムアウトは症状にすぎません。主な原因は、ボリュームが別のノードにアタッチされたままである、アタッチやマウントが失敗している(ほかのイベントと kubelet のログを確認)、fsGroup により大量のファイルの所有者を変更している、Pod が同じ PVC を 2 つのボリュームとして指定している、のいずれかです。",
            "This timeout is only a symptom. The usual causes are a volume that is still attached to another node, a failing attach or mount (see the other events and the kubelet log), an fsGroup ownership change on many files, or a pod that lists the same PVC twice."
        ),
        _ if is_uncertain && is_waiting_for_detach => localized!(
            "6 分経っても解消しない場合は、以前のノードが停止しているか、デタッチが失敗して古い VolumeAttachment が残っていることがほとんどです。",
            "If it is still stuck after 6 minutes, the usual cause is that the volume's previous node is down, or that a failed detach has left a stale VolumeAttachment."
        ),
        _ if is_uncertain && has_event(MessageKind::ResizeOnNode) => localized!(
            "ボリュームは拡張済みですが、ファイルシステムはまだです。数分たっても変わらない場合は、PVC を使う Pod を起動または再起動します。",
            "The volume has been expanded, but its filesystem has not. If that does not change within a few minutes, start or restart a pod that uses the PVC."
        ),
        Cause::InUseProtection if is_uncertain && subject.kind() == Kind::Pvc => localized!(
            "pvc-protection ファイナライザーは、PVC を使う Pod がなくなるまで削除を保留します。削除を完了させるには、ファイナライザーではなく、それらの Pod を取り除きます。",
            "The pvc-protection finalizer delays the deletion until no pod uses the PVC. To let it finish, delete those pods instead of removing the finalizer."
        ),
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
                "静的な PV にバインドするつもりの PVC であれば、StorageClass は存在しなくても構いませんが、クラス名、サイズ、アクセスモードが一致する Available の PV が必要です。",
                "If the PVC is meant for a static PV, the StorageClass does not have to exist, but an Available PV has to match the PVC's class name, size and access modes."
            )
        }
        Cause::ZoneConflict
            if has_event(MessageKind::Unschedulable)
                && !assumes_accessible_node
                && pending_claim.is_none()
                && observed.volumes.is_empty() =>
        {
            localized!(
                "ボリュームのゾーンにノードがないか、そこのノードがスケジューラーの挙げたほかの理由で除外されています。後者であれば、CPU やメモリを空けるだけで解消することがあります。local PV では、nodeAffinity のホスト名が誤っているか、削除されたノードのものである場合もあります。",
                "Either the volume's zone has no nodes, or they are ruled out for another reason in the scheduler's message, in which case freeing CPU or memory there may be enough. For a local PV, the hostname in its nodeAffinity may also be wrong or belong to a deleted node."
            )
        }
        _ => return None,
    })
}

/// Returns the usual causes of a Pending PVC. If a PV seems to be meant for the PVC, explains why
/// that PV cannot bind instead.
fn pending_claim_causes(observed: &ObservedState, claim: &Claim) -> Text {
    let class = text(&claim.class);
    for volume in observed.volumes.iter() {
        let name = &volume.meta.name;
        let is_reserved = volume
            .claim_ref()
            .is_some_and(|(_, name)| name == claim.name());
        if is_reserved && volume.status.is(VolumeStatus::Released) {
            return localized!(
                "PV {name} は Released で、claimRef が以前の同名の PVC を指したままです。claimRef の uid を削除するまで、この PV にはバインドされません。",
                "PV {name} is Released, and its claimRef still points to an earlier PVC of this name. It cannot bind until the uid is removed from claimRef."
            );
        }
        if volume.status.is(VolumeStatus::Available)
            && non_empty(&volume.claim).is_none()
            && let Some((wanted, actual)) = class.zip(text(&volume.class))
            && wanted != actual
        {
            return localized!(
                "PV {name} を使うつもりであれば、storageClassName が一致していません。PV は「{actual}」、PVC は「{wanted}」です。",
                "If the PVC is meant for PV {name}, storageClassName must match, but is \"{actual}\" on the PV and \"{wanted}\" on the PVC."
            );
        }
    }
    localized!(
        "PVC が Pending のままになる主な原因は、デフォルトの StorageClass がない、指定された StorageClass が存在しない、そのプロビジョナーがインストールされていないか失敗している、一致する PV がない、のいずれかです。",
        "A PVC usually stays Pending because there is no default StorageClass, the StorageClass that it names does not exist, its provisioner is not installed or is failing, or no static PV matches it."
    )
}
