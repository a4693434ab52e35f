//! What the lesson `reclaim` says.

use crate::texts::texts;
pub use crate::volume::Verdict;
use crate::{Lang, Tone};
use tsunagu_lessons::reclaim::{Data, claim_now, pod_now};
use tsunagu_model::cluster::World;

texts! {
    /// A text that names nothing.
    #[allow(missing_docs, reason = "the two languages are the documentation")]
    pub enum Label {
        Title: "要求を消すと、データも消える?", "Delete the claim: is the data gone?";
        Claim: "要求", "claim";
        Volumes: "実体", "Volumes";
        Delete: "消す", "Delete";
        Create: "作り直す", "Create again";
        ClearClaimRef: "claimRef を消す", "Clear claimRef";
        Empty: "空", "empty";
        Lost: "消えた", "gone";
        NoDisk: "ディスクなし", "no disk";
        Policy: "要求が消えたあと、実体は", "When the claim is gone";
    }
}

texts! {
    /// Where the data are.
    enum Sentence {
        Used: "web のデータは pv-1 にある。", "web has its data on pv-1.";
        Unused: "Pod が消えても、データは pv-1 にある。", "The pod is gone, and the data is still on pv-1.";
        Terminating: "要求はまだ消えない。web が使っている。", "The claim does not go yet: web uses it.";
        Deleted: "データは消えた。要求と一緒に、ディスクごと。", "The data is gone: the disk went with its claim.";
        Anew: "要求は戻ったが、ディスクは空。", "The claim is back, and its disk is empty.";
        Released: "データは残った。でも pv-1 はもう誰のものでもない。", "The data is still there, on a volume that is nobody's.";
        Available: "pv-1 は、データごと空いた。", "pv-1 is free again, data and all.";
        Back: "データが戻った。", "The data is back.";
    }
}

texts! {
    /// Why, or what to ask next.
    enum Reason {
        Used: "kubectl delete pvc data を打つと、どうなるだろう。", "What would kubectl delete pvc data do now?";
        Unused: "実体は Pod のものではなく、要求のもの。", "A volume belongs to its claim and not to a pod.";
        Terminating: "Terminating のまま、Pod がいなくなるのを待つ。", "It is Terminating until the pod is gone.";
        Deleted: "reclaimPolicy を書かない class は、Delete になる。", "Delete is what a class does that writes no reclaimPolicy.";
        Lost: "消えたデータは、同じ名前でも戻らない。", "What is deleted does not come back under its old name.";
        Released: "同じ名前で要求を作り直せば、戻るだろうか。", "Would a new claim of the same name get it back?";
        Anew:
            "pv-1 は前の要求のまま。名前が同じでも、uid が違えば別の要求。",
            "pv-1 is still kept for the old claim: one of the same name has another uid.";
        Available: "次に合う要求が、誰のものでも、これをもらう。", "The next claim that fits gets it, whoever writes it.";
        Beside: "data にはもう別の実体がある。作り直せば pv-1 をもらえる。", "data has another volume by now. Created again, it gets pv-1.";
        Back: "claimRef のない実体は、先に合う要求を書いた人のもの。", "Without a claimRef it goes to whoever's claim fits first.";
    }
}

/// How things stand.
#[must_use]
pub fn verdict(world: &World, lang: Lang) -> Verdict {
    let again = world.claims().count() > 1;
    let (tone, told, reason) = match (Data::of(world), claim_now(world).is_some()) {
        (Data::Claimed, _) if again => (Tone::Works, Sentence::Back, Reason::Back),
        (Data::Claimed, _) if pod_now(world).is_none() => (Tone::Works, Sentence::Unused, Reason::Unused),
        (Data::Claimed, _) => (Tone::Works, Sentence::Used, Reason::Used),
        (Data::Terminating, _) => (Tone::Plain, Sentence::Terminating, Reason::Terminating),
        (Data::Deleted, false) => (Tone::Danger, Sentence::Deleted, Reason::Deleted),
        (Data::Deleted, true) => (Tone::Danger, Sentence::Anew, Reason::Lost),
        (Data::Released, false) => (Tone::Plain, Sentence::Released, Reason::Released),
        (Data::Released, true) => (Tone::Danger, Sentence::Anew, Reason::Anew),
        (Data::Available, false) => (Tone::Plain, Sentence::Available, Reason::Available),
        (Data::Available, true) => (Tone::Plain, Sentence::Available, Reason::Beside),
    };
    Verdict { tone, sentence: told.text(lang).to_owned(), reason: reason.text(lang).to_owned() }
}
