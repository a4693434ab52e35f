//! The Japanese text of the chapter's demo ([`Scene::Full`]), which uses the book chapter's
//! everyday words instead of the standard Kubernetes terms.

use super::messages::Message;
use crate::volumes::Scene;
use tsunagu_i18n::Lang;

/// Returns the template of a message in a scene. The chapter's demo in Japanese uses the chapter's
/// words. All other scenes, and English, use the standard terms.
pub(super) fn wording(message: Message, scene: Scene, lang: Lang) -> &'static str {
    japanese(message)
        .filter(|_| (scene, lang) == (Scene::Full, Lang::Ja))
        .unwrap_or(message.text(lang))
}

/// Returns the chapter's Japanese wording of a message, or `None` if all scenes use the same text.
const fn japanese(message: Message) -> Option<&'static str> {
    Some(match message {
        Message::ButtonAttach => "繋ぐ",
        Message::ButtonMount => "Pod に見せる",
        Message::ButtonDetach => "ノードから外す",
        Message::ButtonForceDetach => "応答を待たずに外す",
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
        Message::Used => "{pod_nodes} の {pods} から、{volume} が見えている。",
        Message::StillAttached => "Pod から見えなくしたが、{volume} は {nodes} に繋がったままだ。",
        Message::DetachIsSeparate => "見えなくするのと、ノードから外すのは、別々の段だ。",
        Message::StillMounted => "まだ {pods} から見えているので、外せない。",
        Message::UnmountComesFirst => "先に、すべての Pod から見えなくする必要がある。",
        Message::Detached => "{volume} をノードから外した。",
        Message::FreeToMove => "これで、どのノードにも繋ぎ直せる。",
        Message::Unconfirmed => {
            "実体は外れたが、{old_nodes} の {old_pods} はまだ使っているかもしれない。"
        }
        Message::ForceDoesNotWait => "応答を待たずに外すと、Pod が止まったかを確かめられない。",
        Message::Claim => "要求 (PVC)",
        Message::NoVolume => "実体なし",
        Message::MarkNotAttached => "繋がっていない",
        Message::MarkStillMounted => "まだ見えている",
        _ => return None,
    })
}
