//! The Japanese text in the book chapter's everyday words, such as 繋ぐ and 区画, instead of the
//! standard Kubernetes terms.

use super::label::{Label, Takeaway};
use super::messages::Message;
use crate::volumes::Cluster;
use tsunagu_i18n::{Lang, TextKey};

/// A text that the chapter may say in other words.
pub(super) trait InChapter: TextKey {
    /// Returns the chapter's Japanese wording, or `None` if the text has no standard term.
    fn in_chapter(self) -> Option<&'static str>;
}

/// Returns a text in the words that a cluster's figure uses. English has only the standard terms.
pub(super) fn wording(key: impl InChapter, cluster: &Cluster, lang: Lang) -> &'static str {
    key.in_chapter()
        .filter(|_| cluster.has_chapter_words && lang == Lang::Ja)
        .unwrap_or(key.text(lang))
}

impl InChapter for Label {
    fn in_chapter(self) -> Option<&'static str> {
        Some(match self {
            Label::Attach => "繋ぐ",
            Label::AttachHere => "ここへ繋ぐ",
            Label::Mount => "Pod に見せる",
            Label::StopAndUnmount => "止めて見えなくする",
            Label::Detach => "ノードから外す",
            Label::ForceDetach => "応答を待たずに外す",
            Label::CreateClaim => "要求を出す",
            Label::DeleteClaim => "要求を消す",
            Label::Claim => "要求 (PVC)",
            Label::NoClaim => "要求なし",
            Label::NoVolume => "実体なし",
            Label::Class => "Class",
            Label::Provisioner => "要求を見張る担当",
            Label::AttachDetachController => "中央のコントローラ",
            Label::ControllerService => "CSI の Controller 側",
            Label::NodeService => "CSI の Node 側",
            Label::Provisioned => "実体を作る",
            Label::WaitsForDisk => "実体ができるのを待つ",
            _ => return None,
        })
    }
}

impl InChapter for Takeaway {
    fn in_chapter(self) -> Option<&'static str> {
        Some(match self {
            Takeaway::Provision => "使う側は要求だけを書き、どんな実体を作るかは Class が決める。",
            Takeaway::AttachMount => {
                "繋ぐのは全ノードを見渡せる中央の仕事で、見せるのは各ノードの仕事だ。"
            }
            Takeaway::Moving => {
                "止まったと確かめられるまで外さないのは、二重書き込みを防ぐためだ。"
            }
            Takeaway::Zones => {
                "WaitForFirstConsumer なら実体は Pod の区画に作られるが、最初の Pod は待たされる。"
            }
            Takeaway::Sharing | Takeaway::Full => return None,
        })
    }
}

impl InChapter for Message {
    fn in_chapter(self) -> Option<&'static str> {
        Some(match self {
            Message::NoClaim => "要求はまだない。",
            Message::DiskNeedsClaim => "要求が来るまで、実体は作られない。",
            Message::Provisioned => "要求に応えて、{kind} の実体 {volume} が作られた。",
            Message::ControllerCreatedIt => {
                "Controller 側がストレージに作成を指示しただけで、ノードは関わっていない。"
            }
            Message::ClassDecides => "大きさは要求が決め、実体の種類は Class が決める。",
            Message::ClassChosen => "次の要求は、Class「{class}」を使う。",
            Message::ClassIsForNewDisks => "Class が効くのは、実体を新しく作るときだけだ。",
            Message::ClaimExists => "この要求は、すでに出してある。",
            Message::NamesAreUnique => "同じ名前の要求は 1 つだけなので、実体も増えない。",
            Message::Deleted => "要求を消すと、実体も中身ごと消えた。",
            Message::DeletedByDefault => "既定の設定（Delete）では、実体は要求と一緒に消える。",
            Message::NothingToDelete => "消す要求がない。",
            Message::ControllerAttached => "Controller 側が、{volume} を {nodes} に繋いだ。",
            Message::ControllerSeesAll => {
                "繋げるのは 1 台だけなので、全ノードを見渡す中央のコントローラが断った。"
            }
            Message::NodeMounted => "{pod_nodes} の Node 側が、{volume} を {pods} に見せた。",
            Message::MountIsLocal => "見せるのはそのノードの OS の操作なので、外からは行えない。",
            Message::Moved => "{volume} を {nodes} に繋ぎ直しても、ファイルは無事だ。",
            Message::Unanswered => {
                "node-a から応答がなく、Pod から見えなくなったかを確かめられない。"
            }
            Message::DetachWaits => "Pod が止まったと確かめられないので、外せずに待つことになる。",
            Message::ConfirmsUnmount => {
                "node-a は古い Pod を止め、もう見えていないと報告してきた。"
            }
            Message::WaitsForDetach => "{waiting} は、実体がノードから外れるのを待っている。",
            Message::StartedByItself => "実体が空いたので、待っていた Pod が自動で起動した。",
            Message::ZoneHasNoClaim => "{binding}：要求はまだない。",
            Message::ZonePodNeedsClaim => "{binding}：要求がないので、{waiting} は配置されない。",
            Message::ZoneHasClaim => "{binding}：この要求は、すでに出してある。",
            Message::ZoneIsOpen => "WaitForFirstConsumer：Pod を待つので、区画はまだ決まらない。",
            Message::Unattached => "実体はあるが、どのノードにも繋がっていない。",
            Message::MountNeedsAttach => "ノードに繋ぐのが先で、Pod に見せるのはその後だ。",
            Message::Attached => "{volume} は {nodes} に繋がっている。",
            Message::NotMountedYet => "繋いだだけでは、Pod から見えない。",
            Message::AttachedElsewhere => {
                "{nodes} に接続中なので、{node} には繋げない（Multi-Attach error）。"
            }
            Message::OneNodeOnly => {
                "二重書き込みによる破損を防ぐため、{mode} で繋げるのは 1 台だけだ。"
            }
            Message::NotAttachedHere => "{node} に繋がっていないので、Pod に見せられない。",
            Message::MountsWhereAttached => "見せられるのは、繋いだ先の {nodes} の Pod だけだ。",
            Message::Used => "{pod_nodes} の {pods} から、{volume} が見えている。",
            Message::StillAttached => {
                "Pod から見えなくしたが、{volume} は {nodes} に繋がったままだ。"
            }
            Message::DetachIsSeparate => "見えなくするのと、ノードから外すのは、別々の段だ。",
            Message::StillMounted => "まだ {pods} から見えているので、外せない。",
            Message::UnmountComesFirst => "先に、すべての Pod から見えなくする必要がある。",
            Message::Detached => "{volume} をノードから外した。",
            Message::FreeToMove => "これで、どのノードにも繋ぎ直せる。",
            Message::Unconfirmed => {
                "実体は外れたが、{old_nodes} の {old_pods} はまだ使っているかもしれない。"
            }
            Message::ForceDoesNotWait => "応答を待たずに外すと、Pod が止まったかを確かめられない。",
            Message::PartlyUnmounted => {
                "{nodes} では見えなくしたが、{old_pods} からはまだ見えているかもしれない。"
            }
            Message::MarkHeld => "{nodes} に接続中",
            Message::MarkNotAttached => "繋がっていない",
            Message::MarkStillMounted => "まだ見えている",
            _ => return None,
        })
    }
}
