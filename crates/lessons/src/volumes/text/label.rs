//! Short labels for the `volumes` lesson: buttons, headings and hints.

use crate::volumes::{Scene, UserAction};
use tsunagu_i18n::{Lang, texts};

texts! {
    /// A label that does not refer to any simulated object.
    ///
    /// The stages and the settings appear only in the chapter's demo, and keep its Japanese words.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        ProvisionStage: "① 作る", "1. Provision";
        ProvisionDetail: "プロビジョニング。\nPVC ごとに\nCSI ドライバーが行う", "per PVC, by the\nCSI provisioner";
        AttachStage: "② 繋ぐ", "2. Attach";
        AttachDetail:
            "アタッチ。\nノードごとに\nコントローラーが行う",
            "per node, by the\nattach/detach\ncontroller";
        MountStage: "③ 見せる", "3. Mount";
        MountDetail: "マウント。\nPod ごとに\nkubelet が行う", "per pod, by\nthe kubelet";
        Mode: "アクセスモード", "Access mode";
        Binding: "PV を作る時期", "Volume binding";
        Zones: "区画（ゾーン）", "Zones";
        ZonesOff: "区画なし", "One zone";
        ZonesOn: "区画あり", "Two zones";
        NoClaim: "PVC なし", "no PVC";
        NoVolume: "PV なし", "no PV";
        TwoWriters: "二重書き込み", "two writers";
    }
}

texts! {
    /// The label of a button, in standard terms.
    enum ButtonText {
        Attach: "アタッチ", "Attach";
        Mount: "マウント", "Mount";
        UnmountAll: "アンマウント", "Unmount";
        Detach: "デタッチ", "Detach";
        ForceDetach: "強制デタッチ", "Force detach";
        CreateClaim: "PVC を作成", "Create the PVC";
        DeleteClaim: "PVC を削除", "Delete the PVC";
        ClearClaimRef: "claimRef を削除", "Clear claimRef";
        StartPod: "Pod を起動", "Start a pod";
        StartPodOnB: "node-b で Pod を起動", "Start a pod on node-b";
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
        (Scene::Zones, UserAction::StartPod(_)) => ButtonText::StartPodOnB.text(lang),
        (_, UserAction::Attach(_)) => ButtonText::Attach.text(lang),
        (_, UserAction::Mount(_)) => ButtonText::Mount.text(lang),
        (_, UserAction::UnmountAll) => ButtonText::UnmountAll.text(lang),
        (_, UserAction::Detach) => ButtonText::Detach.text(lang),
        (_, UserAction::ForceDetach) => ButtonText::ForceDetach.text(lang),
        (_, UserAction::CreateClaim) => ButtonText::CreateClaim.text(lang),
        (_, UserAction::DeleteClaim) => ButtonText::DeleteClaim.text(lang),
        (_, UserAction::ClearClaimRef) => ButtonText::ClearClaimRef.text(lang),
        (_, UserAction::StartPod(_)) => ButtonText::StartPod.text(lang),
    }
}

texts! {
    /// The title of each [`Scene`].
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Title {
        Provision: "PVC にボリュームができる", "A PVC gets a volume";
        AttachMount: "アタッチしてからマウント", "Attach, then mount";
        Sharing: "2 つ目の Pod は使える？", "Can a second pod use it?";
        Moving: "node-b へ移す", "Moving to node-b";
        Zones: "どのゾーンにできる？", "Which zone gets the volume?";
        Full: "一つのボリューム、二つのノード", "One volume, two nodes";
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
            "WaitForFirstConsumer provisions the volume where the pod is.";
        Full:
            "PV はゾーンに作り、ノードに繋ぎ、Pod に見せる。「Once」はノード 1 台のこと。",
            "Provision in a zone, attach per node, mount per pod. “Once” means one node.";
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
    /// The hint for each step of the guided tours.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Hint {
        CreateClaim: "20 GiB を要求すると、何ができる？", "What appears when you request 20 GiB?";
        CreateZonalClaim:
            "Pod はまだない。PVC を作ると、PV はどこにできる？",
            "There is no pod yet. Where does a new PVC get its volume?";
        DeleteClaim: "PVC がなくなると、PV はどうなる？", "What happens to the volume without its PVC?";
        MountFirst: "PV はもうある。すぐにマウントできる？", "The volume exists. Can a pod mount it right away?";
        Attach: "まず、PV をノードにアタッチしよう。", "First, attach the volume to a node.";
        Mount: "次に、そのノードの Pod にマウントしよう。", "Next, mount it in a pod on that node.";
        SecondNode: "もう一方のノードでも、同時に使える？", "Can the other node use it at the same time?";
        SecondPod: "同じノードの 2 つ目の Pod でも使える？", "Can a second pod on the same node mount it?";
        ReadWriteOncePod: "Pod を 1 つだけに限るには？", "Which mode allows only one pod?";
        ReadWriteMany: "ReadWriteMany なら、両方のノードで使える？", "Would ReadWriteMany allow both nodes?";
        ReadWriteOnce:
            "ReadWriteOnce に戻して、続きを試そう。",
            "Go back to ReadWriteOnce for the next experiment.";
        DetachInUse:
            "別のノードへ移したい。使用中のままデタッチできる？",
            "To move the volume, detach it. Does that work while it is in use?";
        Unmount: "先に Pod を止めて、アンマウントしよう。", "Stop the pod first, which unmounts the volume.";
        Detach: "使う Pod がなくなった。今度はデタッチできる？", "No pod uses it now. Does the detach work?";
        ForceDetach:
            "ノードが応答せず、アンマウントできないときは？",
            "What if the node stops responding and cannot unmount?";
        TakeOver: "もう一方のノードで引き継ごう。", "Now the other node can take over.";
        SecondWriter:
            "元の Pod が動いたまま、新しい Pod がマウントすると？",
            "What if a new pod mounts it while the old one still runs?";
        OneZone: "区画なしに戻して、続きを試そう。", "Go back to one zone for the next experiment.";
        TwoZones:
            "ノードの区画（ゾーン）が違うと、PV はどこにできる？",
            "If the nodes are in different zones, where does the volume go?";
        Immediate:
            "Immediate は、Pod より先に PV を作る。どのゾーンに？",
            "Immediate provisions before there is a pod. In which zone?";
        AttachInZone:
            "Pod を置けるのが node-b だけなら、PV は使える？",
            "Suppose that a pod must run on node-b. Can it use the volume?";
        WaitForFirstConsumer:
            "Pod の置き場所が決まるまで、作るのを待てば？",
            "What if provisioning waited until the pod has a node?";
        Reset: "リセットして、次の実験をしよう。", "Reset the figure for the next experiment.";
    }
}
