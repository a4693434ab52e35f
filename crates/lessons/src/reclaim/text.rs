//! Messages for the `reclaim` lesson.

pub mod truth;

use crate::Verdict;
use crate::reclaim::{DataLocation, UserAction, current_claim, current_pod, is_retained};
use alloc::borrow::ToOwned;
use tsunagu_i18n::{Lang, Tone, texts};
use tsunagu_model::cluster::World;

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "PVC を消すと、注文も消える？", "Delete the PVC: are the orders gone?";
        Volumes: "PV", "PVs";
        Delete: "削除", "Delete";
        Recreate: "再作成", "Recreate";
        SetRetain: "Retain にする", "Set Retain";
        SetDelete: "Delete にする", "Set Delete";
        Reserve: "UID を消す", "Remove the UID";
        NoUid: "名前だけ", "name only";
        Deleted: "削除済み", "deleted";
        Takeaway:
            "Delete は PVC と一緒にデータを消す。残したければ、先に Retain にしておく。",
            "Delete removes the data with the PVC. To keep the data, set Retain first.";
        RebindTitle: "残した PV を取り戻す", "Getting the PV back";
        RebindTakeaway:
            "Retain が守るのはデータまでで、バインドし直すのは手作業になる。",
            "Retain keeps the data, but binding it again is up to you.";
    }
}

texts! {
    /// The hint for each click on the way to a discovery.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum HintText {
        DeleteClaim:
            "消す相手を間違えたつもりで、PVC の「削除」を押してみよう。",
            "Make the mistake: click “Delete” on the PVC.";
        DeletePod:
            "注文はまだ読める。Pod も「削除」したら、どうなるだろう。",
            "The orders are still there. What if you “Delete” the pod too?";
        ResetToRescue:
            "「リセット」して、今度は注文を救ってみよう。",
            "“Reset”, and save the orders this time.";
        RepeatMistake:
            "PVC を「削除」するところから始めよう。",
            "Start with the mistake: “Delete” the PVC.";
        Retain:
            "PVC が残っている今なら、「Retain にする」が間に合う。",
            "While the PVC exists, it is not too late to “Set Retain”.";
        DeletePodSafely:
            "これで、Pod を「削除」しても大丈夫なはずだ。",
            "Now it should be safe to “Delete” the pod.";
        Recreate:
            "同じ名前で PVC を「再作成」すれば、注文は戻るだろうか。",
            "Will the orders come back if you “Recreate” the PVC?";
        DeleteEmptyClaim:
            "バインドは後から変えられないので、この PVC は「削除」する。",
            "A binding cannot change, so “Delete” this PVC again.";
        ReleaseEmptyClaim:
            "Pod を「削除」するまで、この PVC は消えない。",
            "This PVC stays until you “Delete” its pod.";
        Reserve:
            "「UID を消す」と、pv-1 は PVC を名前だけで照合するようになる。",
            "“Remove the UID”, so that pv-1 matches a PVC by name alone.";
        RecreateAgain: "あらためて、PVC を「再作成」してみよう。", "Now “Recreate” the PVC.";
    }
}

texts! {
    /// Messages that describe where the data is.
    enum Summary {
        Used: "web は、受けた注文を pv-1 に保存している。", "web keeps its orders on pv-1.";
        Retained:
            "Retain なら、PVC を削除しても pv-1 は残る。",
            "With Retain, pv-1 stays even if the PVC is deleted.";
        Unused:
            "Pod を削除しても、データは pv-1 にある。",
            "The pod is gone, and the data is still on pv-1.";
        Terminating:
            "web が使用中なので、PVC はまだ削除されない。",
            "The PVC is not deleted yet: web uses it.";
        Deleted: "注文は、pv-1 ごと消えてしまった。", "The orders are gone: pv-1 was deleted too.";
        Recreated:
            "PVC は戻ったが、割り当てられたのは空のボリュームだ。",
            "The PVC is back with a new PV, so its volume is empty.";
        Released:
            "注文は、Released になった pv-1 に残っている。",
            "pv-1 is Released and keeps the orders.";
        Available:
            "pv-1 は、データを残したまま Available になった。",
            "pv-1 is Available and keeps the data.";
        Rescued:
            "間に合った。これで、PVC が消えても pv-1 は残る。",
            "Just in time: pv-1 will outlive the PVC.";
        TooLate: "pv-1 はもうなく、データは戻らない。", "pv-1 is gone, and its data cannot come back.";
        PodPending:
            "PVC がないので、web は Pending のまま待つ。",
            "web stays Pending, because its PVC does not exist.";
        Recovered:
            "新しい PVC から、元の注文を読めるようになった。",
            "The new PVC has the original orders.";
    }
}

texts! {
    /// The reason for each state.
    enum Reason {
        Used:
            "PVC「uploads」が、pv-1 にバインドされている。",
            "PVC “uploads” is bound to pv-1.";
        Unused:
            "PV のバインド先は、Pod ではなく PVC だからだ。",
            "A PV is bound to a PVC, not to a pod.";
        Terminating:
            "削除は取り消せず、Pod がなくなるのを待っているだけだ。",
            "The deletion cannot be canceled. It only waits for the pod.";
        Deleted:
            "ポリシーが Delete の PV は、PVC がなくなると中身ごと削除される。",
            "With Delete, a PV and its storage are removed once its PVC is gone.";
        Lost:
            "同名で再作成しても、データは戻らない。",
            "Reusing the name does not restore deleted data.";
        PodPending:
            "Pod を作っても、その PVC は作られない。",
            "Creating a pod does not create its PVC.";
        Released:
            "Retain では、PVC がなくなっても PV は削除されない。",
            "With Retain, a PV outlives its PVC.";
        Recreated:
            "pv-1 は古い PVC の UID を覚えていて、同名の新しい PVC を別物と見なす。",
            "pv-1 still refers to the old PVC. The new one has a different UID.";
        Available:
            "claimRef に名前だけが残り、次の PVC「uploads」を待っている。",
            "Its claimRef still reserves it for the next PVC named “uploads”.";
        BoundElsewhere:
            "今の PVC は別の PV にバインド済みで、後から変更できない。",
            "The current PVC is bound to another PV, and a binding cannot change.";
        Recovered:
            "pv-1 は、この名前の PVC のために予約されていた。",
            "pv-1 was reserved for a PVC with this name.";
        Rescued:
            "PVC の削除は取り消せないが、PV のポリシーは PVC が消えるまで変更できる。",
            "The PVC's deletion cannot be canceled, but the PV's policy can change until the PVC is gone.";
        TooLate:
            "Delete では、PVC を失った PV はすぐ削除される。その後では手遅れだ。",
            "With Delete, a PV without a PVC is deleted at once. After that, it is too late.";
    }
}

/// Returns the verdict on the state after the reader's `last` action.
#[must_use]
pub fn verdict(world: &World, last: Option<UserAction>, lang: Lang) -> Verdict {
    let VerdictTexts {
        tone,
        summary,
        reason,
    } = verdict_texts(world, last);
    Verdict {
        tone,
        summary: summary.text(lang).to_owned(),
        reason: reason.text(lang).to_owned(),
    }
}

/// A verdict before it is localized.
#[derive(Clone, Copy)]
struct VerdictTexts {
    tone: Tone,
    summary: Summary,
    reason: Reason,
}

impl VerdictTexts {
    const fn success(summary: Summary, reason: Reason) -> VerdictTexts {
        VerdictTexts {
            tone: Tone::Success,
            summary,
            reason,
        }
    }

    const fn plain(summary: Summary, reason: Reason) -> VerdictTexts {
        VerdictTexts {
            tone: Tone::Plain,
            summary,
            reason,
        }
    }

    const fn danger(summary: Summary, reason: Reason) -> VerdictTexts {
        VerdictTexts {
            tone: Tone::Danger,
            summary,
            reason,
        }
    }
}

fn verdict_texts(world: &World, last: Option<UserAction>) -> VerdictTexts {
    let claim = current_claim(world).and_then(|id| world.claim(id));
    let has_claim = claim.is_some();
    let has_pod = current_pod(world).is_some();
    let terminating = VerdictTexts::plain(Summary::Terminating, Reason::Terminating);
    let location = DataLocation::from_world(world);
    match (location, is_retained(world), last) {
        (DataLocation::Terminating, true, Some(UserAction::TogglePolicy)) => {
            return VerdictTexts::success(Summary::Rescued, Reason::Rescued);
        }
        (DataLocation::Terminating, true, _) => {
            return VerdictTexts::success(Summary::Retained, Reason::Terminating);
        }
        (DataLocation::Claimed, true, Some(UserAction::TogglePolicy)) => {
            return VerdictTexts::success(Summary::Retained, Reason::Used);
        }
        (DataLocation::Deleted, _, Some(UserAction::TogglePolicy)) => {
            return VerdictTexts::danger(Summary::TooLate, Reason::TooLate);
        }
        _ => {}
    }
    // `DataLocation` tracks only the original data, so it does not cover a Terminating PVC that was
    // recreated and is bound to another PV.
    if claim.is_some_and(|claim| claim.deletion_requested_at.is_some()) {
        return terminating;
    }

    let removed_pending_pod = last == Some(UserAction::TogglePod)
        && (world.pods().last()).is_some_and(|(_, pod)| pod.node.is_none());
    match location {
        _ if has_pod && !has_claim && last == Some(UserAction::TogglePod) => {
            VerdictTexts::plain(Summary::PodPending, Reason::PodPending)
        }
        // Deleted PVCs stay in the world, so a second one means that the PVC was recreated.
        DataLocation::Claimed if world.claims().count() > 1 => {
            VerdictTexts::success(Summary::Recovered, Reason::Recovered)
        }
        DataLocation::Claimed if has_pod => VerdictTexts::success(Summary::Used, Reason::Used),
        DataLocation::Claimed => VerdictTexts::success(Summary::Unused, Reason::Unused),
        DataLocation::Terminating => terminating,
        DataLocation::Deleted if has_claim => {
            VerdictTexts::danger(Summary::Recreated, Reason::Lost)
        }
        // What has just gone may be a PVC that had another PV, or a pod that never had a PVC.
        DataLocation::Deleted if world.volumes().count() > 1 || removed_pending_pod => {
            VerdictTexts::danger(Summary::TooLate, Reason::Deleted)
        }
        DataLocation::Deleted => VerdictTexts::danger(Summary::Deleted, Reason::Deleted),
        DataLocation::Released if has_claim => {
            VerdictTexts::danger(Summary::Recreated, Reason::Recreated)
        }
        DataLocation::Released => VerdictTexts::plain(Summary::Released, Reason::Released),
        DataLocation::Available if has_claim => {
            VerdictTexts::plain(Summary::Available, Reason::BoundElsewhere)
        }
        DataLocation::Available => VerdictTexts::plain(Summary::Available, Reason::Available),
    }
}
