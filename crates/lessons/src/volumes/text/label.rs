//! Short labels for the `volumes` lesson: buttons, headings and hints.

use crate::volumes::{Scene, Setting, UserAction};
use tsunagu_i18n::{Lang, texts};

texts! {
    /// A label without placeholders.
    ///
    /// The stages and the settings appear only in the chapter's demo, and keep its Japanese words.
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
        Claim: "要求 (PVC)", "PVC data";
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

texts! {
    /// The label of a button, in standard terms.
    enum ButtonText {
        Attach: "アタッチ", "Attach";
        Mount: "マウント", "Mount";
        UnmountAll: "止めてアンマウント", "Stop and unmount";
        Detach: "デタッチ", "Detach";
        ForceDetach: "強制デタッチ", "Force detach";
        CreateClaim: "PVC を作成", "Create the PVC";
        DeleteClaim: "PVC を削除", "Delete the PVC";
        StartPod: "Pod を起動", "Start a pod";
        StopPods: "Pod を停止", "Stop all";
    }
}

texts! {
    /// The label of a button in the chapter's demo, which uses everyday Japanese words.
    enum ChapterText {
        Attach: "繋ぐ", "Attach";
        Mount: "Pod に見せる", "Mount";
        UnmountAll: "すべて見えなくする", "Unmount all";
        Detach: "ノードから外す", "Detach";
        ForceDetach: "応答を待たずに外す", "Force detach";
    }
}

/// Returns the label of an action's button in a scene.
#[must_use]
pub fn button(scene: Scene, action: UserAction, lang: Lang) -> &'static str {
    match (scene, action) {
        (Scene::Full, UserAction::Attach(_)) => ChapterText::Attach.text(lang),
        (Scene::Full, UserAction::Mount(_)) => ChapterText::Mount.text(lang),
        (Scene::Full, UserAction::UnmountAll) => ChapterText::UnmountAll.text(lang),
        (Scene::Full, UserAction::Detach) => ChapterText::Detach.text(lang),
        (Scene::Full, UserAction::ForceDetach) => ChapterText::ForceDetach.text(lang),
        (_, UserAction::Attach(_)) => ButtonText::Attach.text(lang),
        (_, UserAction::Mount(_)) => ButtonText::Mount.text(lang),
        (_, UserAction::UnmountAll) => ButtonText::UnmountAll.text(lang),
        (_, UserAction::Detach) => ButtonText::Detach.text(lang),
        (_, UserAction::ForceDetach) => ButtonText::ForceDetach.text(lang),
        (_, UserAction::CreateClaim) => ButtonText::CreateClaim.text(lang),
        (_, UserAction::DeleteClaim) => ButtonText::DeleteClaim.text(lang),
        (_, UserAction::StartPod(_)) => ButtonText::StartPod.text(lang),
        (_, UserAction::StopPods(_)) => ButtonText::StopPods.text(lang),
    }
}

texts! {
    /// The title of each [`Scene`].
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Title {
        Provision: "ディスクを要求する", "Asking for a disk";
        AttachMount: "web-1 を起動するには？", "What does web-1 need to start?";
        Sharing: "2 つ目の Pod は使える？", "Can a second pod use it?";
        Moving: "node-b へ移す", "Moving to node-b";
        Zones: "PV はどのゾーンに作られる？", "Which zone gets the volume?";
        Full: "CSI とボリューム", "CSI and volumes";
    }
}

texts! {
    /// The sentence that sums up each [`Scene`].
    enum Takeaway {
        Provision: "PVC は要求で、PV はそれに応えて作られたディスク。", "A PVC is a request. A PV is the disk that fulfills it.";
        AttachMount: "アタッチはノードに、マウントは Pod に。", "A volume is attached to a node, and then mounted in a pod.";
        Sharing: "「Once」はノード 1 台のこと。Pod の数ではない。", "“Once” means one node, not one pod.";
        Moving:
            "アンマウントを待つのは、二重書き込みを防ぐため。",
            "Waiting for the unmount is what prevents two writers.";
        Zones:
            "WaitForFirstConsumer は、Pod のいるゾーンに PV を作る。",
            "WaitForFirstConsumer creates the volume in the pod's zone.";
        Full:
            "実体を作り、ノードに繋ぎ、Pod に見せる。「Once」はノード 1 台のこと。",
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

texts! {
    /// Something to discover, as the question that it answers. Those of the chapter's demo use its
    /// Japanese words.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Question {
        Provisioned: "20 GiB を要求すると、何ができる？", "What appears when you request 20 GiB?";
        Deleted: "PVC がなくなると、PV はどうなる？", "What happens to the volume without its PVC?";
        Attached: "Pod で使うには、まず何が要る？", "What comes first, before a pod can use pv-1?";
        Mounted: "Pod から使えるようにするには？", "How does it get from the node to a pod?";
        SecondPod: "同じノードなら、2 つの Pod で使える？", "Can two pods on the same node use it?";
        SecondNode: "2 台のノードで、同時に使える？", "Can two nodes use it at the same time?";
        Moved: "データを壊さずに node-b へ移すには？", "How does the file get to node-b intact?";
        StillMounted: "Pod に見せたまま、外せる？", "Can you detach it while a pod uses it?";
        Forced: "ノードが応答しなくなったら？", "What if its node stops responding?";
        TwoWriters: "強制的に外して、別のノードが書くと？", "After a force detach, what if the other node writes?";
        FullZone: "zone-a に空きがない。Pod は起動できる？", "zone-a is full. Can a pod still start?";
        WrongZone: "別の区画のノードにも繋げる？", "Can a node in another zone use it?";
        RightZone: "置き場所が決まってから作ると？", "What if provisioning waits for the pod?";
    }
}
