//! Short labels for the `volumes` lesson: buttons, headings and hints.
//!
//! The Japanese labels deliberately use everyday words for the Kubernetes terms: 要求 (PVC),
//! 実体 (PV), 区画 (zone), 繋ぐ (attach) and 見せる (mount).

use tsunagu_i18n::texts;

texts! {
    /// A label that does not refer to any simulated object.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "一つのボリューム、二つのノード", "One volume, two nodes";
        ProvisionStage: "① 作る provision", "1. Provision";
        ProvisionDetail: "要求ごと。担当は\nCSI プロビジョナー", "per PVC, by the\nCSI provisioner";
        AttachStage: "② 繋ぐ attach", "2. Attach";
        AttachDetail:
            "ノードごと。担当は\nattach/detach\nコントローラー",
            "per node, by the\nattach/detach\ncontroller";
        MountStage: "③ 見せる mount", "3. Mount";
        MountDetail: "Pod ごと。担当は\nkubelet", "per pod, by\nthe kubelet";
        Mode: "アクセスモード", "Access mode";
        Binding: "実体を作る時期", "Volume binding";
        Zones: "区画", "Zones";
        ZonesOff: "区画なし", "One zone";
        ZonesOn: "区画あり", "Two zones";
        Attach: "繋ぐ", "Attach";
        Mount: "Pod に見せる", "Mount";
        UnmountAll: "すべて見えなくする", "Unmount all";
        Detach: "ノードから外す", "Detach";
        ForceDetach: "応答を待たずに外す", "Force detach";
        Claim: "要求（PVC）", "PVC";
        NoVolume: "実体なし", "no PV";
    }
}

texts! {
    /// The hint for each step of the guided tour, and its takeaway.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Hint {
        Attach: "まず、実体をノードに繋ごう。", "First, attach the volume to a node.";
        Mount: "次に、そのノードの Pod に見せよう。", "Next, mount it in a pod on that node.";
        SecondNode:
            "もう一方のノードにも、同時に繋げるだろうか。",
            "Can it also be attached to the other node?";
        SecondPod:
            "では、同じノードの 2 つ目の Pod には見せられる？",
            "Can a second pod on the same node mount it?";
        ReadWriteOncePod:
            "Pod を 1 つだけに限るには？",
            "Which mode allows only one pod?";
        ReadWriteMany:
            "ReadWriteMany なら、両方のノードに繋がる？",
            "Would ReadWriteMany allow both nodes?";
        ReadWriteOnce:
            "ReadWriteOnce に戻して、続きを試そう。",
            "Go back to ReadWriteOnce for the next experiment.";
        Detach:
            "別のノードへ移したい。使用中のまま外せる？",
            "To move the volume, detach it. Does that work while it is in use?";
        ForceDetach:
            "ノードが応答せず、見えなくすることもできないときは？",
            "What if the node stops responding and cannot unmount?";
        TakeOver: "もう一方のノードで引き継ごう。", "Now the other node can take over.";
        SecondWriter:
            "元の Pod が動いたまま、新しい Pod に見せると？",
            "What if a new pod mounts it while the old one still runs?";
        OneZone: "区画なしに戻して、続きを試そう。", "Go back to one zone for the next experiment.";
        TwoZones:
            "ノードの区画（ゾーン）が違うと、実体はどこにできる？",
            "If the nodes are in different zones, where does the volume go?";
        Immediate:
            "Immediate は、Pod より先に実体を作る。どの区画に？",
            "Immediate provisions before there is a pod. In which zone?";
        AttachInZone:
            "Pod を node-b に置きたい。繋がるだろうか。",
            "Suppose that a pod must run on node-b. Can it use the volume?";
        WaitForFirstConsumer:
            "Pod の置き場所が決まるまで、作るのを待てば？",
            "What if provisioning waited until the pod has a node?";
        Reset:
            "区画は最初に繋いだノードで決まる。リセットして node-b から試そう。",
            "The first node determined the zone. Reset, and start with node-b.";
        Takeaway:
            "実体は区画に作り、ノードに繋ぎ、Pod に見せる。「Once」はノード 1 台のこと。",
            "Provision in a zone, attach per node, mount per pod. “Once” means one node.";
    }
}
