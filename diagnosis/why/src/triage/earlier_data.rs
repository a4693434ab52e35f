//! Reports data that exists, but that its pod does not get.

use super::data::is_about_to_be_deleted;
use crate::diagnostic::action::Advice;
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{Cause, Diagnostic, ManualStep, Plan};
use crate::evidence::Evidence;
use crate::fix;
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_convert::text::list_names;
use tsunagu_convert::{Index, ObjectRef, VolumeRef, name_ordinal};
use tsunagu_effects::{Change, Effects, MissingData, missing_at_start};
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{Claim, FormatObject, Kind, Pod, Volume, lines};

fn needs_attention(diagnostic: &Diagnostic) -> bool {
    !matches!(
        diagnostic.resolution,
        Resolution::Healthy | Resolution::SelfResolving
    )
}

/// Adds the earlier data of a PVC to its diagnostic, or reports it if the PVC has no other problem.
pub(super) fn check_claim(
    evidence: &Evidence<'_>,
    claim: &Claim,
    diagnostic: Option<Diagnostic>,
) -> Option<Diagnostic> {
    let (index, object) = (&evidence.index, ObjectRef::from_object(claim));
    let earlier = index.earlier_data(&object);
    let Some(volume) = earlier.volumes.first().filter(|_| claim.status.is_some()) else {
        return diagnostic;
    };
    let is_missed = || {
        let effects = Effects::of(index, &[Change::Unblock(object.clone())]);
        effects
            .strands()
            .contains(&Kind::Pv.format_object(&volume.meta.name))
    };
    if claim.is_pending() && !is_missed() {
        return diagnostic;
    }

    let objects = [
        Kind::Pvc.format_object(claim.name()),
        Kind::Pv.format_object(&volume.meta.name),
    ];
    let finding = match &earlier.volumes[..] {
        [_] => describe_volume(claim, volume, earlier.is_own),
        volumes => {
            let name = claim.name();
            let Text { ja, en } = list_names(volumes.iter().map(|it| &*it.meta.name));
            localized!(
                "PVC {name} の以前のデータは、PV {ja} のいずれかにあるかもしれません。",
                "The earlier data of PVC {name} may be on one of the PVs {en}."
            )
        }
    };
    let source_lines = [lines(&volume.status)];
    Some(match diagnostic.filter(needs_attention) {
        Some(blocked) if blocked.mentions(&objects[1]) => blocked,
        Some(blocked) => blocked
            .with_reason(finding)
            .about(&objects)
            .citing(&source_lines),
        None => {
            let [object, about] = objects;
            let unused = Diagnostic::new(object, Resolution::Unknown, Cause::ReleasedPv, finding);
            let unused = unused.with_reason(describe_phase(volume)).about(&[about]);
            let mut unused = with_fate(index, volume, unused.citing(&source_lines));
            let plan = evidence.returns.plan(index, claim);
            let mut plan = plan.unwrap_or_else(|| copy_by_hand(volume));
            plan.notes.push(localized!(
                "そのデータが不要であれば、対処は不要です。PV を削除すると、この報告はなくなります。",
                "If that data is not needed, nothing has to be done. This report ends when its PV is deleted."
            ));
            unused.fixes = vec![plan];
            unused
        }
    })
}

fn describe_volume(claim: &Claim, volume: &Volume, is_own: bool) -> Text {
    let (claim_name, name) = (claim.name(), &volume.meta.name);
    let phase = volume.unbound_phase();
    let former = VolumeRef::from_volume(volume)
        .claim
        .name_from(&claim.meta.namespace);
    match (is_own, volume.claim_ref()) {
        (true, _) if volume.is_released() => localized!(
            "以前の PVC {claim_name} のデータは {phase} の PV {name} にあり、現在の PVC はそれを使いません。",
            "The data of an earlier PVC {claim_name} is on the {phase} PV {name}, which the current PVC does not use."
        ),
        (true, _) => localized!(
            "PV {name} は PVC {claim_name} のために予約されていますが、その PVC には使われていません。",
            "PV {name} is reserved for PVC {claim_name}, which does not use it."
        ),
        (false, Some(_)) => localized!(
            "PVC {claim_name} の以前のデータは、PVC {former} が使っていた PV {name} にあるかもしれません。",
            "The earlier data of PVC {claim_name} may be on PV {name}, which PVC {former} used."
        ),
        (false, None) => localized!(
            "Available の PV {name} に、PVC {claim_name} のデータがあるかもしれません。",
            "The data for PVC {claim_name} may be on the Available PV {name}."
        ),
    }
}

/// Says why no pod uses a PV.
fn describe_phase(volume: &Volume) -> Text {
    match volume.claim_ref() {
        _ if volume.is_released() => localized!(
            "PVC は削除されましたが、PV の claimRef はその UID を保持しています。",
            "Its PVC was deleted, but the PV's claimRef still holds the UID of that PVC."
        ),
        Some((namespace, former)) if volume.is_bound() => localized!(
            "PVC {namespace}/{former} は残っていますが、それを使う Pod もワークロードもありません。",
            "PVC {namespace}/{former} still exists, but no pod or workload uses it."
        ),
        _ => localized!(
            "PVC がバインドされるのは、PVC がまだバインドされておらず、PV が要求を満たす場合だけです。",
            "A PVC binds to a PV only if it has none yet, and the PV meets its requests."
        ),
    }
}

/// Sets the outlook to what becomes of the data on a PV that no pod uses.
fn with_fate(index: &Index<'_>, volume: &Volume, mut diagnostic: Diagnostic) -> Diagnostic {
    if volume.reclaim.is_some() && is_about_to_be_deleted(index, volume) {
        diagnostic
            .deletes
            .push(Kind::Pv.format_object(&volume.meta.name));
        return diagnostic.with_outlook(localized!(
            "回収ポリシーが Delete のため、データは削除されようとしています。",
            "Its reclaim policy is Delete, so the data is about to be deleted."
        ));
    }
    diagnostic.with_outlook(localized!(
        "そのデータがまだ必要かどうかは、入力からは分かりません。",
        "The input does not show whether that data is still needed."
    ))
}

/// Reports a Released PV, whose data no pod can use.
pub(super) fn report_released(index: &Index<'_>, volume: &Volume) -> Diagnostic {
    let VolumeRef { name, claim } = VolumeRef::from_volume(volume);
    let object = Kind::Pv.format_object(&name);
    let phase = volume.unbound_phase();
    let finding = localized!(
        "PV {name} は {phase} のため、そのデータはどの Pod からも使えません。",
        "PV {name} is {phase}, so no pod can use its data."
    );
    let diagnostic = Diagnostic::new(
        object.clone(),
        Resolution::Unknown,
        Cause::ReleasedPv,
        finding,
    )
    .with_reason(describe_phase(volume))
    .about(std::slice::from_ref(&object))
    .citing(&[lines(&volume.status)]);
    let diagnostic = with_fate(index, volume, diagnostic);

    let successor = claim
        .find(&index.observed.claims)
        .and_then(|it| index.volume_of(it));
    if let Some(successor) = successor.filter(|it| it.is_bound())
        && diagnostic.deletes.is_empty()
        && index.earlier_data(&claim).volumes.is_empty()
    {
        let (claim, successor) = (&claim.name, &successor.meta.name);
        let finding = localized!(
            "PVC {claim} が以前の PV {successor} に戻ったため、PV {name} は {phase} のまま残っています。",
            "PV {name} is {phase}, because PVC {claim} has gone back to its earlier PV {successor}."
        );
        return Diagnostic::healthy(object, finding).with_outlook(localized!(
            "その間に書き込まれたデータは、この PV に残っています。",
            "It keeps whatever was written in between."
        ));
    }
    let reserve = fix::reserve_for_replica(index, &claim);
    Diagnostic {
        fixes: vec![reserve.unwrap_or_else(|| copy_by_hand(volume))],
        ..diagnostic
    }
}

fn copy_by_hand(volume: &Volume) -> Plan {
    let copy = localized!(
        "コピー先のワークロードを停止してから、データをコピーし、再び起動します。",
        "Stop the workload, copy the data, and start it again."
    );
    let (_, claim) = volume.claim_ref().unwrap_or_default();
    let stop = Change::Scale(ObjectRef::new(Kind::Other, "", ""), 0);
    let stop = Advice {
        // Only a StatefulSet can lose its PVCs that way.
        possible_changes: Vec::from_iter(name_ordinal(claim).map(|_| stop)),
        ..Advice::new(ManualStep::Other)
    };
    let mount = match volume.is_bound() {
        true => localized!(
            "データが必要であれば、PVC {claim} を一時的な Pod にマウントします。",
            "If you need the data, mount PVC {claim} in a temporary pod."
        ),
        false => localized!(
            "データが必要であれば、spec.volumeName にこの PV を指定した新しい PVC を作成し、PV の spec.claimRef をその Namespace と名前だけに書き換えます。",
            "If you need the data, create a new PVC that names the PV in spec.volumeName, and set the PV's spec.claimRef to just its namespace and name."
        ),
    };
    let mount = PlannedStep::main(mount, Advice::new(ManualStep::Other));
    Plan::from_steps([mount, PlannedStep::main(copy, stop)])
}

/// Adds to the diagnostic of a pod the data that it lacks, or may lack, because of its node or its
/// spec. That replaces a diagnostic which says that all is or will be well.
pub(super) fn check_mounts(
    evidence: &Evidence<'_>,
    pod: &Pod,
    diagnostic: Diagnostic,
) -> Diagnostic {
    let missing = missing_at_start(&evidence.index, pod);
    let describe = |it: &MissingData| it.description(&pod.meta.namespace);
    let Some((first, others)) = missing.split_first() else {
        return diagnostic;
    };
    let (diagnostic, reasons) = match needs_attention(&diagnostic) {
        true => (diagnostic, &missing[..]),
        false => {
            let unknown = Diagnostic::unknown(diagnostic.object, describe(first));
            let plan = Plan::manual(ManualStep::Other, fix::question(first, &pod.meta.namespace));
            let unknown = Diagnostic {
                fixes: vec![plan],
                ..unknown.with_outlook(Text::default())
            };
            (
                unknown
                    .with_reason(diagnostic.finding)
                    .citing(&[pod.lines()]),
                others,
            )
        }
    };
    (reasons.iter()).fold(diagnostic, |all, it| all.with_reason(describe(it)))
}
