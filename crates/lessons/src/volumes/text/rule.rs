//! The rationale for each rule of the simulator, for the site's list of rules.

use tsunagu_i18n::{Lang, texts};
use tsunagu_model::volume::Rule;

texts! {
    /// The rationale for each rule.
    enum Reason {
        UnknownStorageClass:
            "PV の作り方を決める StorageClass が必要。実際のクラスターは PVC を受け付け、Pending のままにする。",
            "The StorageClass defines how PVs are provisioned, so it must exist. A real cluster accepts the PVC and leaves it Pending.";
        InvalidSize: "PVC は 0 GiB より大きい容量を要求する必要がある。", "A PVC must request more than 0 GiB.";
        ClaimExists:
            "同じ名前の PVC は 1 つだけ。もう一度作成しても PV は増えない。",
            "PVC names are unique: creating one twice does not add a second PV.";
        UnknownClaim:
            "削除した PVC は戻らない。同じ名前で作成しても、別の PVC になる。",
            "A deleted PVC cannot be restored. Reusing its name creates a different PVC.";
        UnknownNode:
            "対象のノードが存在する必要がある。",
            "The target node must exist.";
        ClaimTerminating:
            "削除中の PVC を、新しい Pod は使えない。使っている Pod はそのまま動く。",
            "New pods cannot use a PVC that is being deleted. Existing pods keep running.";
        NotProvisioned:
            "ボリュームは、作る、ノードに繋ぐ、Pod に見せる、の順に進む。",
            "A volume is provisioned, then attached, then mounted.";
        ZoneMismatch:
            "PV はゾーンから動かせないので、スケジューラーが Pod を拒否する（FailedScheduling）。",
            "A volume cannot leave its zone, so the scheduler rejects the pod (FailedScheduling).";
        AttachedElsewhere:
            "2 台のノードが書くとデータが壊れる。破損を防ぐための拒否が Multi-Attach error だ。",
            "Two nodes writing would corrupt the data. The Multi-Attach error is the refusal that prevents it.";
        NotAttachedToNode:
            "kubelet がマウントできるのは、自分のノードにアタッチされたボリュームだけ。",
            "The kubelet mounts only volumes attached to its node.";
        ReadWriteOncePodConflict:
            "Pod を 1 つに限る唯一のモード。2 つ目はスケジューラーが拒否する（FailedScheduling）。",
            "Only this mode counts pods. The scheduler rejects a second one (FailedScheduling).";
        StillMounted:
            "デタッチの前に、すべての Pod からアンマウントする必要がある。",
            "A volume must be unmounted from all pods before it is detached.";
    }
}

/// Returns the rationale for a rule.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    let reason = match rule {
        Rule::UnknownStorageClass => Reason::UnknownStorageClass,
        Rule::InvalidSize => Reason::InvalidSize,
        Rule::ClaimExists => Reason::ClaimExists,
        Rule::UnknownClaim => Reason::UnknownClaim,
        Rule::UnknownNode => Reason::UnknownNode,
        Rule::ClaimTerminating => Reason::ClaimTerminating,
        Rule::NotProvisioned => Reason::NotProvisioned,
        Rule::ZoneMismatch => Reason::ZoneMismatch,
        Rule::AttachedElsewhere => Reason::AttachedElsewhere,
        Rule::NotAttachedToNode => Reason::NotAttachedToNode,
        Rule::ReadWriteOncePodConflict => Reason::ReadWriteOncePodConflict,
        Rule::StillMounted => Reason::StillMounted,
    };
    reason.text(lang)
}
