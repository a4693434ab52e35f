//! Reports data that the input shows to be at risk, whether or not anything is blocked.

use super::earlier_data;
use crate::diagnostic::{Cause, Diagnostic};
use crate::evidence::{Evidence, Subject};
use crate::fix;
use crate::simulation::Resolution;
use crate::text::localized;
use tsunagu_convert::text::list_names;
use tsunagu_convert::{Index, ObjectRef};
use tsunagu_effects::{Change, Effects};
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{Claim, FormatObject, Kind, Volume, lines, non_empty};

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
        diagnostic = earlier_data::check_claim(evidence, claim, diagnostic);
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
    if let Subject::Pod(pod) = subject {
        diagnostic = diagnostic.map(|it| earlier_data::check_mounts(evidence, pod, it));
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

/// Returns whether the data on a PV without a PVC is deleted even if nobody acts.
pub(super) fn is_about_to_be_deleted(index: &Index<'_>, volume: &Volume) -> bool {
    let effects = Effects::of(index, &[Change::Unblock(ObjectRef::from_object(volume))]);
    (effects.deletes()).contains(&Kind::Pv.format_object(&volume.meta.name))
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
