//! The rationale for each rule of the simulator, for the site's list of rules.

use tsunagu_i18n::Lang;
use tsunagu_model::volume::Rule;

/// Returns the rationale for a rule.
#[must_use]
pub fn rule(rule: Rule, lang: Lang) -> &'static str {
    let (japanese, english) = match rule {
        Rule::UnknownStorageClass => (
            "PV の作り方を決める StorageClass が必要。実際のクラスターは PVC を受け付け、Pending のままにする。",
            "The StorageClass defines how PVs are provisioned, so it must exist. A real cluster accepts the PVC and leaves it Pending.",
        ),
        Rule::InvalidSize => (
            "PVC は 0 GiB より大きい容量を要求する必要がある。",
            "A PVC must request more than 0 GiB.",
        ),
        Rule::ClaimExists => (
            "同じ名前の PVC は 1 つだけ。もう一度作成しても PV は増えない。",
            "PVC names are unique: creating one twice does not add a second PV.",
        ),
        Rule::UnknownClaim => (
            "削除した PVC は戻らない。同じ名前で作成しても、別の PVC になる。",
            "A deleted PVC cannot be restored. Reusing its name creates a different PVC.",
        ),
        Rule::UnknownNode => (
            "対象のノードが存在する必要がある。",
            "The target node must exist.",
        ),
        Rule::ClaimTerminating => (
            "削除中の PVC を、新しい Pod は使えない。使っている Pod はそのまま動く。",
            "New pods cannot use a PVC that is being deleted. Existing pods keep running.",
        ),
        Rule::NotProvisioned => (
            "ボリュームは、作る、ノードに繋ぐ、Pod に見せる、の順に進む。",
            "A volume is provisioned, then attached, then mounted.",
        ),
        Rule::ZoneMismatch => (
            "PV はゾーンから動かせないので、スケジューラーが Pod を拒否する（FailedScheduling）。",
            "A volume cannot leave its zone, so the scheduler rejects the pod (FailedScheduling).",
        ),
        Rule::AttachedElsewhere => (
            "2 台のノードが書くとデータが壊れる。破損を防ぐための拒否が Multi-Attach error だ。",
            "Two nodes writing would corrupt the data. The Multi-Attach error is the refusal that prevents it.",
        ),
        Rule::NotAttachedToNode => (
            "kubelet がマウントできるのは、自分のノードにアタッチされたボリュームだけ。",
            "The kubelet mounts only volumes attached to its node.",
        ),
        Rule::ReadWriteOncePodConflict => (
            "Pod を 1 つに限る唯一のモード。2 つ目はスケジューラーが拒否する（FailedScheduling）。",
            "Only this mode counts pods. The scheduler rejects a second one (FailedScheduling).",
        ),
        Rule::StillMounted => (
            "デタッチの前に、すべての Pod からアンマウントする必要がある。",
            "A volume must be unmounted from all pods before it is detached.",
        ),
    };
    match lang {
        Lang::Ja => japanese,
        Lang::En => english,
    }
}
