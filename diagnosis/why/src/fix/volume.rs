//! Plans for PVs that are not bound, or that are about to disappear.

use crate::diagnostic::action::{Action, Advice, Manifest};
use crate::diagnostic::plan::PlannedStep;
use crate::diagnostic::{ManualStep, Plan, RiskKind};
use crate::text::localized;
use tsunagu_convert::shell::{cluster_options, is_plain, safe_name};
use tsunagu_convert::{Index, ObjectRef, VolumeRef, mismatches};
use tsunagu_i18n::Text;
use tsunagu_parser::observed::{Claim, Observation, ObservedState, Volume, non_empty, text};
use tsunagu_parser::unnamed::Unnamed;

/// Returns the Released PVs that a PVC could take as well as `closest`: those with its earlier data,
/// or else those that fit it. If there are none, or `closest` is not Released, returns that one.
pub(crate) fn equal_candidates<'a>(
    index: &Index<'a>,
    claim: &Claim,
    closest: &'a Volume,
) -> Vec<&'a Volume> {
    let claim = index.observed.claims.counterpart(claim).unwrap_or(claim);
    let mut volumes = index.earlier_data(&ObjectRef::from_object(claim)).volumes;
    if volumes.is_empty() {
        volumes.extend(index.released().filter(|volume| {
            mismatches(claim, volume).is_empty() && !index.has_other_owner(volume, claim)
        }));
    }
    volumes.retain(|it| it.is_released() && text(&it.class) == text(&closest.class));
    volumes.sort_by_key(|volume| &volume.meta.name);
    match volumes.is_empty() || !closest.is_released() || non_empty(&claim.volume).is_some() {
        true => vec![closest],
        false => volumes,
    }
}

/// Returns the plan that reserves a PV for a PVC, or the one of several that the user chooses.
pub(super) fn assign_volume(claim: &ObjectRef, volumes: &[&Volume]) -> Plan {
    let claim_name = &claim.name;
    let description = if let [volume] = volumes {
        let name = &volume.meta.name;
        localized!(
            "PV {name} を、そのデータごと PVC {claim_name} に割り当てます。",
            "Assign PV {name}, with its data, to PVC {claim_name}."
        )
    } else {
        // The PVs may differ in nothing but their age.
        let mut volumes = volumes.to_vec();
        volumes.sort_by_key(|it| it.meta.creation_timestamp.timestamp);
        let is_dated = volumes
            .iter()
            .all(|it| it.meta.creation_timestamp.timestamp.is_some());
        let [ja, en] = if is_dated {
            ["(古い順) ", ". From oldest to newest"]
        } else {
            ["", ""]
        };
        let names = Vec::from_iter(volumes.iter().map(|it| match non_empty(&it.claim) {
            Some(former) => format!("{} ({})", it.meta.name, former.trim_start_matches('/')),
            None => it.meta.name.clone(),
        }));
        let names = names.join(", ");
        localized!(
            "PV {names} {ja}のうち、PVC {claim_name} に必要なデータがあるものを選び、PV_NAME に指定して割り当てます。",
            "Decide which PV has the data that PVC {claim_name} needs, and assign it as PV_NAME{en}: {names}."
        )
    };
    let choices = volumes
        .iter()
        .map(|it| VolumeRef::new(&it.meta.name, &claim.namespace, claim_name));
    let mut plan = Plan::new(description, [Action::AssignVolume(choices.collect())]);
    plan.warn_about(RiskKind::DataLoss, [overwrite_warning(volumes)]);
    plan
}

/// Returns the warning that a pod gets access to the data on one of these PVs.
pub(super) fn overwrite_warning(volumes: &[&Volume]) -> Text {
    let Text { ja, en } = match volumes {
        [volume] if volume.is_released() || non_empty(&volume.claim).is_some() => {
            let former = non_empty(&volume.claim).unwrap_or(Unnamed::OtherClaim.name());
            let former = former.trim_start_matches('/');
            localized!("PVC {former} ", "of PVC {former}")
        }
        _ => localized!("その PV ", "on that PV"),
    };
    localized!(
        "Pod は、{ja}のデータを読み書きできるようになります。それが正しいデータか確認してください。",
        "The pod can then read and overwrite the data {en}. Make sure that it is the right data."
    )
}

/// Returns the plan for PVs that are about to disappear: keep their volumes, and create them again.
pub(crate) fn recreate_volumes(input: &ObservedState, volumes: &[&Volume]) -> Plan {
    let options = cluster_options(input);
    // The PV may be gone right after the patch, so it is saved first.
    let retain = |volume: &&Volume| {
        let save = Action::Save(Manifest::Volume(ObjectRef::from_object(*volume)));
        [save, Action::RetainVolume(VolumeRef::from_volume(volume))].map(PlannedStep::from)
    };
    let release = |volume: &&Volume| {
        let (name, finalizers) = (&volume.meta.name, volume.meta.foreign_finalizers()?);
        let instruction = localized!(
            "PV {name} がなくならない場合は、ファイナライザー {finalizers} のコントローラーを起動または修復します。コントローラーがもう存在しない場合に限り、ファイナライザーを削除します。",
            "If PV {name} stays, start or fix the controller of its finalizer {finalizers}. Only if that controller is gone for good, remove the finalizer."
        );
        let all = volume.meta.finalizers.value()?;
        let command = safe_name(name).filter(|_| all.iter().all(|it| is_plain(it)));
        let command = command.map(|name| {
            let path = r#""path":"/metadata/finalizers""#;
            let patch =
                format!(r#"[{{"op":"test",{path},"value":{all:?}}},{{"op":"remove",{path}}}]"#);
            format!("kubectl patch pv {name} --type=json -p '{patch}'{options}")
        });
        let advice = Advice {
            command,
            ..Advice::new(ManualStep::Other)
        };
        Some(PlannedStep::supporting(instruction, advice))
    };
    let recreate = localized!(
        "PV がなくなったら、同じ名前と volumeHandle で再作成します。保存したマニフェストを使います。",
        "Once a PV is gone, recreate it with the same name and volumeHandle: use the saved manifest."
    );
    let recreate = PlannedStep::main(recreate, Advice::new(ManualStep::Other));
    let steps = volumes.iter().flat_map(retain);
    Plan::from_steps((steps.chain(volumes.iter().filter_map(release))).chain([recreate]))
}
