//! A claim that none of the volumes made by hand will have.

use super::claim::{SILENT, larger};
use super::{Judge, claim_name, lines, object};
use crate::answer::{Answer, Cause, Ends, say};
use crate::message::What;
use crate::situation::{Claim, Kind, Volume, text};

impl<'s> Judge<'s> {
    /// The claim names the volume that it wants.
    pub(super) fn named_volume(&self, claim: &'s Claim) -> Option<Answer> {
        let name = claim_name(claim);
        let taken = self.newest_of(claim, |event| event.message.what == What::VolumeTaken);
        let unfit = self.newest_of(claim, |event| event.message.what == What::VolumeUnfit);
        let wanted = text(&claim.volume).filter(|volume| !volume.is_empty());
        let wanted = wanted.or_else(|| taken.or(unfit).and_then(|event| event.message.get("volume")))?;
        let of = object(Kind::Pvc, &claim.meta.name);
        let volume = self.seen.volumes.get("", wanted);
        if let Some(event) = unfit.filter(|_| taken.is_none()) {
            let reason = event.message.error();
            let (ja, en) = match reason.trim_end_matches('.') {
                "requested PV is too small" => ("小さすぎます", "is too small"),
                "storageClassName does not match" => ("クラスが違います", "has another class"),
                "incompatible volumeMode" => ("volumeMode が違います", "has another volumeMode"),
                "incompatible accessMode" => ("アクセスモードが足りません", "lacks an access mode"),
                other => (other, other),
            };
            let sentence = say!(
                "PVC {name} が求めるボリューム {wanted} は、{ja}。",
                "The volume {wanted}, which the claim {name} names, {en}."
            );
            let answer = Answer::new(of, Ends::Never, Cause::NoMatchingVolume, sentence).because(
                say!("{wanted} は {name} に合いません。", "{wanted} does not fit {name}."),
                &[object(Kind::Pv, wanted)],
                &[event.lines],
            );
            return Some(answer.way(
                say!("PVC を {wanted} に合わせて作り直す。", "Make the claim anew so that it fits {wanted}."),
                &[],
                Some([1, 30]),
                None,
            ));
        }
        let status = volume.and_then(|volume| text(&volume.status));
        let owner = volume.and_then(|volume| text(&volume.claim)).filter(|owner| !owner.is_empty());
        let short = owner.and_then(|owner| owner.rsplit('/').next());
        let other = short.is_some_and(|short| short != claim.meta.name);
        if status == Some("Bound") && other {
            let owner = owner.unwrap_or_default();
            let sentence = say!(
                "PVC {name} が求めるボリューム {wanted} は、{owner} のものです。",
                "The volume {wanted}, which the claim {name} names, belongs to {owner}."
            );
            return Some(
                Answer::new(of, Ends::Never, Cause::NoMatchingVolume, sentence)
                    .because(
                        say!("{wanted} は {owner} に Bound です。", "{wanted} is Bound to {owner}."),
                        &[object(Kind::Pv, wanted), object(Kind::Pvc, owner)],
                        &[volume.map_or((0, 0), |volume| lines(&volume.claim))],
                    )
                    .way(
                        say!(
                            "別のボリュームを求める PVC を作り直す。",
                            "Make the claim anew with another volume."
                        ),
                        &[],
                        Some([1, 30]),
                        None,
                    ),
            );
        }
        if taken.is_none() && status != Some("Released") {
            return None;
        }
        let at = taken.map_or((0, 0), |event| event.lines);
        let sentence = match short {
            Some(owner) if other => say!(
                "PVC {name} が求めるボリューム {wanted} は、もうない PVC {owner} のものとして残っています。",
                "The volume {wanted}, which the claim {name} names, is still kept for the claim {owner}, which is gone."
            ),
            _ => say!(
                "PVC {name} が求めるボリューム {wanted} は、削除された前の PVC のものとして残っています。",
                "The volume {wanted}, which the claim {name} names, is still kept for a claim that was deleted."
            ),
        };
        let answer = Answer::new(of, Ends::Never, Cause::ReleasedPv, sentence).because(
            say!("{wanted} は {name} のものになりません。", "{wanted} is not given to {name}."),
            &[object(Kind::Pv, wanted)],
            &[at],
        );
        let answer = match volume {
            Some(volume) => answer.because(
                say!(
                    "{wanted} は Released です。同じ名前で作り直した PVC も、別のものと見なされます。",
                    "{wanted} is Released. Even a new claim with the old name counts as another one."
                ),
                &[],
                &[lines(&volume.status)],
            ),
            None => answer.ask(
                format!("kubectl get pv {wanted}"),
                say!(
                    "{wanted} が Released か、今も使われているか",
                    "whether {wanted} is Released or still used"
                ),
            ),
        };
        Some(answer.way(
            say!("{wanted} から前の持ち主の印(claimRef)を消す。データはそのままです。", "Remove the mark of the old owner (claimRef) from {wanted}. The data stays."),
            &[format!("kubectl patch pv {wanted} --type=json -p '[{{\"op\":\"remove\",\"path\":\"/spec/claimRef\"}}]'")],
            Some([1, 20]),
            Some(say!("{wanted} が本当に誰にも使われていないときだけ。", "Only if nobody uses {wanted} any more.")),
        ))
    }

    /// Volumes made by hand, none of which fits.
    pub(super) fn made_by_hand(&self, claim: &'s Claim) -> Option<Answer> {
        let name = claim_name(claim);
        let open = |volume: &&Volume| {
            matches!(text(&volume.status), Some("Available" | "Released"))
                && volume.provisioned != Some(true)
                && !volume.meta.name.starts_with("pvc-")
        };
        let mut unfit = Vec::new();
        for volume in self.seen.volumes.iter().filter(open) {
            let mut faults = misfits(claim, volume);
            if faults.is_empty() {
                // It should have been taken within seconds.
                // Unless it waits for a pod, as is usual for local disks.
                let late = self.waits_for_pod(claim).is_some();
                if late || claim.selector != Some(true) && claim.meta.made.ago.is_none_or(|ago| ago < SILENT)
                {
                    return None;
                }
                faults.push(hidden(claim)?);
            }
            unfit.push((faults.len(), volume, faults));
        }
        let (_, volume, faults) = unfit.into_iter().min_by_key(|(count, ..)| *count)?;
        let other = &volume.meta.name;
        let (ja, en): (Vec<String>, Vec<String>) = faults.into_iter().unzip();
        let (ja, en) = (ja.join("、"), en.join(" and "));
        let sentence = say!(
            "PVC {name} に合うボリュームがありません。いちばん近い {other} は{ja}。",
            "No volume fits the claim {name}. The nearest, {other}, {en}."
        );
        let released = text(&volume.status) == Some("Released");
        let cause = if released { Cause::ReleasedPv } else { Cause::NoMatchingVolume };
        let answer = Answer::new(object(Kind::Pvc, &claim.meta.name), Ends::Never, cause, sentence)
            .because(say!("{name} は Pending です。", "{name} is Pending."), &[], &[lines(&claim.status)])
            .because(
                say!("{other} は{ja}。", "{other} {en}."),
                &[object(Kind::Pv, other)],
                &[lines(&volume.status)],
            );
        Some(answer.way(
            say!(
                "{name} に合うボリュームを作るか、{other} に合う PVC を作り直す。",
                "Make a volume that fits {name}, or make the claim anew so that it fits {other}."
            ),
            &[],
            Some([1, 30]),
            None,
        ))
    }
}

/// What kubectl's tables do not show of a claim without a volume.
fn hidden(claim: &Claim) -> Option<(String, String)> {
    let modes = text(&claim.modes).is_some_and(|modes| !modes.is_empty());
    if claim.selector == Some(true) {
        return Some((
            "ラベルが PVC の selector に合いません".into(),
            "lacks the labels that the claim selects".into(),
        ));
    }
    (claim.request.is_none() || !modes)
        .then(|| ("大きさかアクセスモードが足りません".into(), "is too small or lacks an access mode".into()))
}

/// Why a volume does not fit a claim, in both languages, each to stand behind the volume's name.
fn misfits(claim: &Claim, volume: &Volume) -> Vec<(String, String)> {
    let mut faults = Vec::new();
    let mut fault = |ja: String, en: String| faults.push((ja, en));
    let mine = |owner: &str| owner.rsplit('/').next() == Some(&claim.meta.name);
    if let Some(owner) = text(&volume.claim).filter(|owner| !owner.is_empty()) {
        if text(&volume.status) == Some("Released") {
            fault(
                format!("削除された PVC {owner} のものとして残っています"),
                format!("is still kept for {owner}, which was deleted"),
            );
        } else if !mine(owner) {
            fault(
                format!(" PVC {owner} のために取ってあります"),
                format!("is reserved for the claim {owner}"),
            );
        }
    }
    if let (Some(wants), Some(has)) = (text(&claim.class), text(&volume.class))
        && wants != has
    {
        let named = |class: &str| if class.is_empty() { "-".to_owned() } else { class.to_owned() };
        let (wants, has) = (named(wants), named(has));
        fault(
            format!("クラスが {has} で、PVC は {wants} を求めています"),
            format!("has the class {has}, while the claim wants {wants}"),
        );
    }
    if let (Some(wants), Some(has)) = (text(&claim.request), text(&volume.capacity))
        && larger(wants, has)
    {
        fault(
            format!("{has} しかなく、PVC は {wants} を求めています"),
            format!("has {has} only, while the claim wants {wants}"),
        );
    }
    if let (Some(wants), Some(has)) =
        (text(&claim.modes).filter(|modes| !modes.is_empty()), text(&volume.modes))
        && !wants.split(',').all(|mode| has.split(',').any(|other| other == mode))
    {
        fault(
            format!("{has} で、PVC は {wants} を求めています"),
            format!("offers {has}, while the claim wants {wants}"),
        );
    }
    if let (Some(wants), Some(has)) = (text(&claim.volume_mode), text(&volume.volume_mode))
        && wants != has
    {
        fault(
            format!("volumeMode が {has} で、PVC は {wants} を求めています"),
            format!("has the volumeMode {has}, while the claim wants {wants}"),
        );
    }
    faults
}
