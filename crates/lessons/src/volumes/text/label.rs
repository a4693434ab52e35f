//! Short labels for the `volumes` lesson: buttons and headings.

use super::chapter::wording;
use super::messages::Message;
use crate::volumes::{Scene, Setting, UserAction};
use tsunagu_i18n::{Lang, texts};

texts! {
    /// A label without placeholders.
    ///
    /// The labels of the stages (provision, attach and mount) and of the settings appear only in
    /// [`Scene::Full`], and keep the Japanese words of the book chapter that it reproduces.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        ProvisionStage: "① 作る", "1. Provision";
        ProvisionUnit: "要求単位", "per PVC";
        AttachStage: "② 繋ぐ", "2. Attach";
        AttachUnit: "ノード単位", "per node";
        MountStage: "③ 見せる", "3. Mount";
        MountUnit: "Pod 単位", "per pod";
        Mode: "アクセスモード", "Access mode";
        Binding: "実体を作る時機", "Volume binding";
        Zones: "区画", "Zones";
        ZonesOff: "区画なし", "One zone";
        ZonesOn: "区画あり", "Two zones";
        BothClusters: "両方のクラスターで", "In both clusters";
        NoClaim: "PVC なし", "no PVC";
        Full: "空きなし", "full";
    }
}

/// Returns the label of an option of a setting.
#[must_use]
pub fn option(setting: Setting, lang: Lang) -> &'static str {
    match setting {
        Setting::Zones(false) => Label::ZonesOff.text(lang),
        Setting::Zones(true) => Label::ZonesOn.text(lang),
        Setting::Mode(_) | Setting::Binding(_) => setting.as_str(),
    }
}

/// Returns the label of an action's button in a scene.
#[must_use]
pub fn button(scene: Scene, action: UserAction, lang: Lang) -> &'static str {
    let message = match action {
        UserAction::Attach(_) => Message::ButtonAttach,
        UserAction::Mount(_) => Message::ButtonMount,
        // The chapter's demo has no button that starts a pod, so this label does not mention
        // stopping pods.
        UserAction::UnmountAll if scene == Scene::Full => Message::ButtonUnmountAll,
        UserAction::UnmountAll => Message::ButtonStopAndUnmount,
        UserAction::Detach => Message::ButtonDetach,
        UserAction::ForceDetach => Message::ButtonForceDetach,
        UserAction::CreateClaim => Message::ButtonCreateClaim,
        UserAction::DeleteClaim => Message::ButtonDeleteClaim,
        UserAction::StartPod(_) => Message::ButtonStartPod,
        UserAction::StopPods(_) => Message::ButtonStopPods,
    };
    wording(message, scene, lang)
}

texts! {
    /// The title of each [`Scene`].
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Title {
        Provision: "ディスクを要求する", "Asking for a disk";
        AttachMount: "web-1 を起動するには？", "What does web-1 need to start?";
        Sharing: "2 つ目の Pod からも使える？", "Can a second pod use it?";
        Moving: "node-b へ移す", "Moving to node-b";
        Zones: "PV はどのゾーンに作られる？", "Which zone gets the volume?";
        Full: "CSI とボリューム", "CSI and volumes";
    }
}

texts! {
    /// The sentence that sums up each [`Scene`].
    enum Takeaway {
        Provision:
            "PVC は要求で、PV はそれに応えて作られたディスクだ。",
            "A PVC is a request. A PV is the disk that fulfills it.";
        AttachMount:
            "アタッチはノードに対して、マウントは Pod に対して行う。",
            "A volume is attached to a node, and then mounted in a pod.";
        Sharing:
            "「Once」が数えるのはノードで、Pod ではない。",
            "“Once” means one node, not one pod.";
        Moving:
            "アンマウントを待つのは、二重書き込みを防ぐためだ。",
            "Waiting for the unmount is what prevents two writers.";
        Zones:
            "WaitForFirstConsumer は、Pod のいるゾーンに PV を作る。",
            "WaitForFirstConsumer creates the volume in the pod's zone.";
        Full:
            "作る、ノードに繋ぐ、Pod に見せる。「Once」は、繋ぐ段の制限だ。",
            "Attach per node, mount per pod: “once” means one node.";
    }
}

/// Returns the sentence that sums up a scene.
#[must_use]
pub fn takeaway(scene: Scene, lang: Lang) -> &'static str {
    let takeaway = match scene {
        Scene::Provision => Takeaway::Provision,
        Scene::AttachMount => Takeaway::AttachMount,
        Scene::Sharing => Takeaway::Sharing,
        Scene::Moving => Takeaway::Moving,
        Scene::Zones => Takeaway::Zones,
        Scene::Full => Takeaway::Full,
    };
    takeaway.text(lang)
}
