//! Reports data that the input shows to be stranded or about to be deleted, whether or not anything
//! is blocked.

use crate::diagnostic::action::{Action, Advice};
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{Cause, Diagnostic, ManualStep, Plan};
use crate::evidence::{Evidence, Subject};
use crate::fix;
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_convert::text::list_names;
use tsunagu_convert::{Index, ObjectRef};
use tsunagu_effects::{Change, Effects};
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{
    Claim, ClaimStatus, FormatObject, Kind, Observation, Volume, lines, non_empty,
};

/// Adds the threats to the data of an object to its diagnostic. `diagnostic` is `None` if the
/// object is not blocked, and stays so unless it is a PVC whose data is threatened.
pub(super) fn check(
    evidence: &Evidence<'_>,
    subject: Subject<'_>,
    mut diagnostic: Option<Diagnostic>,
) -> Option<Diagnostic> {
    let claims = match subject {
        Subject::Pod(pod) if diagnostic.is_some() => evidence.claims_of(pod),
        Subject::Pod(_) => return None,
        Subject::Claim(claim) => vec![claim],
        Subject::Volume(volume) => {
            let claim = volume.claim_ref();
            let claim =
                claim.and_then(|(namespace, name)| evidence.observed.claims.get(namespace, name));
            let claim = claim.filter(|claim| non_empty(&claim.volume) == Some(&volume.meta.name));
            return deleted_volumes(evidence, subject, claim.as_slice()).or(diagnostic);
        }
    };
    diagnostic = deleted_volumes(evidence, subject, &claims).or(diagnostic);
    for claim in claims {
        diagnostic = with_stranded_volume(evidence, claim, diagnostic);
        if diagnostic
            .as_ref()
            .is_none_or(|it| it.resolution == Resolution::Healthy)
        {
            diagnostic = unused_reservation(evidence, claim).or(diagnostic);
        }
        let volume = evidence.index.volume_of(claim);
        if let Some((diagnostic, volume)) = diagnostic.as_mut().zip(volume)
            && volume.is_terminating()
        {
            let name = &volume.meta.name;
            let is_explained = !diagnostic.deletes.is_empty()
                || matches!(diagnostic.cause, Cause::ReleasedPv | Cause::InUseProtection);
            if !is_explained {
                diagnostic.alert = std::mem::take(&mut diagnostic.alert).and(&localized!(
                    "PV {name} は削除中です。デタッチされると、再びアタッチできません。",
                    "PV {name} is being deleted, and cannot be attached again once it is detached."
                ));
            }
        }
    }
    with_terminating_namespace(evidence, subject, diagnostic)
}

/// Diagnoses an object whose PVCs ask for PVs that were released and then deleted, so that only a
/// finalizer of their driver still keeps them.
fn deleted_volumes(
    evidence: &Evidence<'_>,
    subject: Subject<'_>,
    claims: &[&Claim],
) -> Option<Diagnostic> {
    let object = subject.kind().format_object(&subject.meta().name);
    let mut diagnostic = Diagnostic::new(
        object,
        Resolution::NeedsAction,
        Cause::ReleasedPv,
        Text::default(),
    );
    let mut volumes = Vec::new();
    for claim in claims {
        let Some(volume) = evidence.index.volume_of(claim).filter(|pv| !pv.is_bound()) else {
            continue;
        };
        let Some(deleted) = &volume.meta.deletion_requested_at else {
            continue;
        };
        let (name, claim_name) = (volume.meta.name.as_str(), claim.name());
        volumes.push(volume);
        diagnostic.finding = diagnostic.finding.and(&localized!(
            "PVC {claim_name} の PV {name} は削除中のため、使用できません。",
            "PVC {claim_name} cannot use PV {name}, which is being deleted."
        ));
        let objects = [
            Kind::Pvc.format_object(claim_name),
            Kind::Pv.format_object(name),
        ];
        let reason = localized!(
            "PV {name} はすでに解放されており、ファイナライザーが取り除かれるとすぐになくなります。",
            "PV {name} has been released, and disappears as soon as its last finalizer is removed."
        );
        diagnostic = diagnostic
            .with_reason(reason)
            .about(&objects)
            .citing(&[(deleted.line, deleted.line)]);
        if is_about_to_be_deleted(&evidence.index, volume) {
            diagnostic.deletes.push(Kind::Pv.format_object(name));
            diagnostic.alert = localized!(
                "データが失われます: ドライバーがボリュームを削除しようとしています。",
                "Data will be lost: the driver is trying to delete the volume."
            );
        }
    }
    (!volumes.is_empty()).then(|| Diagnostic {
        fixes: vec![fix::recreate_volumes(evidence.observed, &volumes)],
        ..diagnostic
    })
}

/// Reports a Released PV that has the data of an earlier PVC with the name of `claim`.
fn with_stranded_volume(
    evidence: &Evidence<'_>,
    claim: &Claim,
    diagnostic: Option<Diagnostic>,
) -> Option<Diagnostic> {
    let (namespace, claim_name) = (&claim.meta.namespace, claim.name());
    let volumes = Vec::from_iter(evidence.index.released_volumes(namespace, claim_name));
    let Some(volume) = volumes.first().filter(|_| claim.status.is_some()) else {
        return diagnostic;
    };
    let name = &volume.meta.name;
    let objects = [
        Kind::Pvc.format_object(claim_name),
        Kind::Pv.format_object(name),
    ];
    let is_pending = claim.status.is(ClaimStatus::Pending);
    let phase = volume.unbound_phase();
    let finding = localized!(
        "以前の PVC {claim_name} のデータは {phase} の PV {name} にあり、現在の PVC はそれを使いません。",
        "The data of an earlier PVC {claim_name} is on the {phase} PV {name}, which the current PVC does not use."
    );
    let needs_attention = |diagnostic: &Diagnostic| {
        !matches!(
            diagnostic.resolution,
            Resolution::Healthy | Resolution::SelfResolving
        )
    };
    let mut diagnostic = match diagnostic.filter(needs_attention) {
        Some(blocked) if blocked.mentions(&objects[1]) => blocked,
        Some(blocked) => blocked
            .with_reason(finding)
            .about(&objects)
            .citing(&[lines(&volume.status)]),
        None => {
            let stranded = report_released(&evidence.index, volume);
            let reclaim = fix::reclaim(&evidence.index, namespace, claim_name);
            let fixes = match fix::return_to_released(&evidence.index, claim) {
                Some(plan) => vec![plan],
                None if reclaim.is_some() => vec![Plan::from_actions(reclaim)],
                None if is_pending => Vec::new(),
                None => stranded.fixes.clone(),
            };
            Diagnostic {
                object: objects[0].clone(),
                finding,
                fixes,
                ..stranded
            }
        }
    };
    if is_pending && volumes.len() > 1 && non_empty(&claim.volume).is_none() {
        let plan = fix::assign_volume(claim, &volumes);
        let assigns = |action: &Action| matches!(action, Action::AssignVolume(_));
        diagnostic.fixes.retain(|fix| !fix.iter().any(assigns));
        diagnostic.fixes.insert(0, plan);
    }
    Some(diagnostic)
}

/// Reports a PV that is reserved for a PVC that has been bound to another one.
fn unused_reservation(evidence: &Evidence<'_>, claim: &Claim) -> Option<Diagnostic> {
    let (claim_name, bound) = (claim.name(), non_empty(&claim.volume)?);
    let mut volumes = evidence
        .index
        .unbound_volumes(&claim.meta.namespace, claim_name);
    let volume = volumes.find(|it| !it.is_released() && it.meta.name != bound)?;
    let name = &volume.meta.name;
    let finding = localized!(
        "PV {name} は PVC {claim_name} のために予約されていますが、その PVC は別の PV を使っています。",
        "PV {name} is reserved for PVC {claim_name}, which uses another PV."
    );
    let reason = localized!(
        "PVC が予約済みの PV にバインドされるのは、その PV が要求されたサイズとモードを満たす場合だけです。",
        "A PVC binds to a reserved PV only if that has the requested size and modes."
    );
    let released = report_released(&evidence.index, volume);
    let object = Kind::Pvc.format_object(claim_name);
    let diagnostic = Diagnostic::new(object, Resolution::Unknown, Cause::ReleasedPv, finding)
        .with_reason(reason)
        .about(&[Kind::Pv.format_object(name)])
        .citing(&[lines(&volume.status)]);
    Some(Diagnostic {
        outlook: released.outlook,
        fixes: released.fixes,
        ..diagnostic
    })
}

/// Returns whether the data on a PV without a PVC is deleted even if nobody acts.
fn is_about_to_be_deleted(index: &Index<'_>, volume: &Volume) -> bool {
    let effects = Effects::of(index, &[Change::Unblock(ObjectRef::from_object(volume))]);
    (effects.deletes()).contains(&Kind::Pv.format_object(&volume.meta.name))
}

/// Reports a Released PV, whose data no pod can use.
pub(super) fn report_released(index: &Index<'_>, volume: &Volume) -> Diagnostic {
    let name = &volume.meta.name;
    let object = Kind::Pv.format_object(name);
    let phase = volume.unbound_phase();
    let finding = localized!(
        "PV {name} は {phase} のため、そのデータはどの Pod からも使えません。",
        "PV {name} is {phase}, so no pod can use its data."
    );
    let reason = localized!(
        "PVC は削除されましたが、PV の claimRef はその UID を保持しています。",
        "Its PVC was deleted, but the PV's claimRef still holds the UID of that PVC."
    );
    let outlook = localized!(
        "そのデータがまだ必要かどうかは、入力からは分かりません。",
        "The input does not show whether that data is still needed."
    );
    let objects = std::slice::from_ref(&object);
    let mut diagnostic = Diagnostic::new(
        object.clone(),
        Resolution::Unknown,
        Cause::ReleasedPv,
        finding,
    )
    .with_outlook(outlook)
    .with_reason(reason)
    .about(objects)
    .citing(&[lines(&volume.status)]);
    let steps = [
        localized!(
            "データが必要であれば、spec.volumeName にこの PV を指定した新しい PVC を作成します。",
            "If you need the data, create a new PVC that names the PV in spec.volumeName."
        ),
        localized!(
            "PV の spec.claimRef をその PVC の Namespace と名前だけに書き換えます。コピー先のワークロードを停止してから、データをコピーし、再び起動します。",
            "Set the PV's spec.claimRef to just the namespace and name of that PVC. Stop the workload, copy the data, and start it again."
        ),
    ];
    let [create, copy] = steps;
    let stop = Advice {
        possible_changes: vec![Change::Scale(ObjectRef::new(Kind::Other, "", ""), 0)],
        ..Advice::new(ManualStep::Other)
    };
    let create = PlannedStep::main(create, Advice::new(ManualStep::Other));
    diagnostic.fixes = vec![Plan::from_steps([create, PlannedStep::main(copy, stop)])];
    if volume.reclaim.is_some() && is_about_to_be_deleted(index, volume) {
        diagnostic.deletes.push(object);
        diagnostic.outlook = Some(localized!(
            "回収ポリシーが Delete のため、データは削除されようとしています。",
            "Its reclaim policy is Delete, so the data is about to be deleted."
        ));
    }
    diagnostic
}

/// Reports the PVs that are deleted together with the object's namespace.
fn with_terminating_namespace(
    evidence: &Evidence<'_>,
    subject: Subject<'_>,
    diagnostic: Option<Diagnostic>,
) -> Option<Diagnostic> {
    let observed = evidence.observed;
    let name = &subject.meta().namespace;
    let namespace = observed.namespaces.get("", name);
    let Some(namespace) = namespace.filter(|found| !name.is_empty() && found.is_terminating())
    else {
        return diagnostic;
    };
    let own = ObjectRef::new(subject.kind(), name, &subject.meta().name);
    let effects = Effects::of(&evidence.index, &[Change::Unblock(own)]);
    let losses = Vec::from_iter(
        effects
            .persistent_losses()
            .filter(|it| it.kind.is_deletion()),
    );
    let object = subject.kind().format_object(&subject.meta().name);
    if losses.is_empty() {
        let finding = localized!(
            "Namespace {name} は、その Pod と PVC とともに削除中です。",
            "Namespace {name} is being deleted, along with its pods and PVCs."
        );
        let reason = localized!(
            "入力にある PVC の PV は保持されます。そのほかの PV は確認していません。",
            "The PVs of the PVCs in the input are retained. No other PVs were checked."
        );
        let deleted = Diagnostic::new(object, Resolution::Unknown, Cause::ClaimDeleted, finding)
            .with_outlook(Text::default())
            .with_reason(reason)
            .citing(&[lines(&namespace.terminating)]);
        return diagnostic.or(Some(deleted));
    }
    let volumes = || losses.iter().map(|loss| &loss.volume);
    let claims = Vec::from_iter(volumes().map(|volume| &*volume.claim.name));
    let Text { ja, en } = list_names(claims.iter().copied());
    let reason = localized!(
        "Namespace を削除すると、その PVC ({ja}) と、Retain でない PV も削除されます。",
        "Deleting the namespace deletes its PVCs ({en}), and their PVs unless they are set to Retain."
    );
    let diagnostic = diagnostic.unwrap_or_else(|| {
        Diagnostic::new(
            object,
            Resolution::NeedsAction,
            Cause::ClaimDeleted,
            Text::default(),
        )
        .with_outlook(Text::default())
    });
    let objects = Vec::from_iter(claims.iter().map(|claim| Kind::Pvc.format_object(claim)));
    Some(Diagnostic {
        alert: localized!(
            "データが失われます: Namespace {name} は削除中です。",
            "Data will be lost: namespace {name} is being deleted."
        ),
        deletes: volumes()
            .map(|pv| Kind::Pv.format_object(&pv.name))
            .collect(),
        ..diagnostic
            .with_reason(reason)
            .about(&objects)
            .citing(&[lines(&namespace.terminating)])
    })
}
