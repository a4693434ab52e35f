//! Messages for the `reclaim` lesson.

use crate::texts::texts;
pub use crate::volume::Verdict;
use crate::{Lang, Tone};
use tsunagu_lessons::reclaim::{DataLocation, current_claim, current_pod};
use tsunagu_model::cluster::World;

texts! {
    /// A label without placeholders.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "PVC を消すと、データも消える？", "Delete the PVC: is the data gone?";
        Claim: "PVC", "PVC";
        Volumes: "PV", "PVs";
        Delete: "削除", "Delete";
        Create: "再作成", "Recreate";
        ClearClaimRef: "claimRef を削除", "Clear claimRef";
        Empty: "空", "empty";
        Gone: "消失", "gone";
        NoDisk: "ディスクなし", "no disk";
        Policy: "PVC 削除後の PV", "Reclaim policy";
    }
}

texts! {
    /// Messages that say where the data is.
    enum Summary {
        Used: "web のデータは pv-1 にある。", "web keeps its data on pv-1.";
        Unused:
            "Pod を削除しても、データは pv-1 にある。",
            "The pod is gone, and the data is still on pv-1.";
        Terminating:
            "PVC はまだ削除されない。web が使用中。",
            "The PVC is not deleted yet: web uses it.";
        Deleted:
            "データは消えた。ディスクごと削除された。",
            "The data is gone: the disk was deleted too.";
        Recreated: "PVC は戻ったが、ディスクは空。", "The PVC is back, but its disk is empty.";
        Released:
            "データは残った。ただし pv-1 は Released のまま。",
            "The data is still there, on a Released PV.";
        Available: "pv-1 はデータを残して Available。", "pv-1 is Available with its data.";
        Recovered: "データが戻った。", "The data is back.";
    }
}

texts! {
    /// The reason for each state, or the next question to try.
    enum Reason {
        Used:
            "kubectl delete pvc data を実行すると、どうなる？",
            "What would kubectl delete pvc data do now?";
        Unused:
            "PV は Pod ではなく PVC にバインドされる。",
            "A PV is bound to a PVC, not to a pod.";
        Terminating:
            "Pod がなくなるまで Terminating のまま。",
            "It stays Terminating until the pod is gone.";
        Deleted: "StorageClass のデフォルトは Delete。", "StorageClasses default to Delete.";
        Lost:
            "同名で再作成しても、データは戻らない。",
            "Reusing the name does not restore deleted data.";
        Released:
            "同じ名前で PVC を再作成すれば戻る？",
            "Would a new PVC with the same name get it back?";
        Recreated:
            "pv-1 は古い PVC を参照したまま。同名でも uid が違えば別の PVC。",
            "pv-1 still refers to the old PVC. The new one has a different uid.";
        Available:
            "条件が合えば、どの PVC にもバインドされる。",
            "The next matching PVC binds to it, whoever owns it.";
        BoundElsewhere:
            "data は別の PV にバインド済み。再作成すれば pv-1 になる。",
            "data is bound to another PV. Recreate it to get pv-1.";
        Recovered:
            "claimRef のない PV は、最初に合う PVC のものになる。",
            "Without a claimRef, a PV binds to the first matching PVC.";
    }
}

/// Returns the verdict on the current state.
#[must_use]
pub fn verdict(world: &World, lang: Lang) -> Verdict {
    let recreated = world.claims().count() > 1;
    let (tone, summary, reason) = match (
        DataLocation::from_world(world),
        current_claim(world).is_some(),
    ) {
        (DataLocation::Claimed, _) if recreated => {
            (Tone::Success, Summary::Recovered, Reason::Recovered)
        }
        (DataLocation::Claimed, _) if current_pod(world).is_none() => {
            (Tone::Success, Summary::Unused, Reason::Unused)
        }
        (DataLocation::Claimed, _) => (Tone::Success, Summary::Used, Reason::Used),
        (DataLocation::Terminating, _) => (Tone::Plain, Summary::Terminating, Reason::Terminating),
        (DataLocation::Deleted, false) => (Tone::Danger, Summary::Deleted, Reason::Deleted),
        (DataLocation::Deleted, true) => (Tone::Danger, Summary::Recreated, Reason::Lost),
        (DataLocation::Released, false) => (Tone::Plain, Summary::Released, Reason::Released),
        (DataLocation::Released, true) => (Tone::Danger, Summary::Recreated, Reason::Recreated),
        (DataLocation::Available, false) => (Tone::Plain, Summary::Available, Reason::Available),
        (DataLocation::Available, true) => {
            (Tone::Plain, Summary::Available, Reason::BoundElsewhere)
        }
    };
    Verdict {
        tone,
        summary: summary.text(lang).to_owned(),
        reason: reason.text(lang).to_owned(),
    }
}
