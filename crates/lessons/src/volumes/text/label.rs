//! Short labels for the `volumes` lesson: buttons and headings.

use super::chapter::wording;
use crate::volumes::{Cluster, Scene, Setting, UserAction};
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

        // On the controls.
        Attach: "アタッチ", "Attach";
        AttachHere: "ここへアタッチ", "Attach here";
        Mount: "マウント", "Mount";
        UnmountAll: "すべて見えなくする", "Unmount all";
        StopAndUnmount: "止めてアンマウント", "Stop and unmount";
        Detach: "デタッチ", "Detach";
        ForceDetach: "強制デタッチ", "Force detach";
        CreateClaim: "PVC を作成", "Create the PVC";
        DeleteClaim: "PVC を削除", "Delete the PVC";
        StartPod: "Pod を起動", "Start a pod";
        StopPods: "すべて停止", "Stop all";
        CutOff: "通信を遮断", "Cut off";
        Class: "StorageClass", "StorageClass";

        // In the picture.
        Claim: "PVC data", "PVC data";
        NoClaim: "PVC なし", "no PVC";
        NoVolume: "PV なし", "no PV";
        Full: "満杯", "full";
        NoResponse: "応答なし", "unreachable";
        Central: "中央（全体で 1 つ）", "One per cluster";
        Storage: "ストレージ", "Storage";
        Provisioner: "プロビジョナー", "provisioner";
        AttachDetachController: "attach/detach コントローラー", "attach/detach controller";
        Kubelet: "kubelet", "kubelet";
        ControllerService: "CSI Controller サービス", "CSI Controller service";
        NodeService: "CSI Node サービス", "CSI Node service";
        NoCall: "呼び出さない", "no call";

        // What has happened in a cluster of `zones`, in order.
        Provisioned: "ディスクを作る", "disk created";
        Unschedulable: "Pod を置けない", "pod unschedulable";
        NodeChosen: "ノードを選ぶ", "node chosen";
        WaitsForDisk: "ディスクの作成を待つ", "waits for its disk";
        Started: "起動", "starts";
    }
}

/// Returns a label in the words that a cluster's figure uses.
#[must_use]
pub fn label(label: Label, cluster: &Cluster, lang: Lang) -> &'static str {
    wording(label, cluster, lang)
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

/// Returns the label of an action's control.
#[must_use]
pub fn button(cluster: &Cluster, action: UserAction, lang: Lang) -> &'static str {
    let label = match action {
        UserAction::UseClass(class) => return class.name(cluster.settings.mode),
        // The node is only the target of this step, so the button is drawn on the line to it.
        UserAction::Attach(_) if cluster.scene.has_services() => Label::AttachHere,
        UserAction::Attach(_) => Label::Attach,
        UserAction::Mount(_) => Label::Mount,
        // The chapter's demo has no button that starts a pod, so this label does not mention
        // stopping pods.
        UserAction::UnmountAll if cluster.scene == Scene::Full => Label::UnmountAll,
        UserAction::UnmountAll => Label::StopAndUnmount,
        UserAction::Detach => Label::Detach,
        UserAction::ForceDetach => Label::ForceDetach,
        UserAction::CreateClaim => Label::CreateClaim,
        UserAction::DeleteClaim => Label::DeleteClaim,
        UserAction::StartPod(_) => Label::StartPod,
        UserAction::StopPods(_) => Label::StopPods,
        UserAction::ToggleCutOff => Label::CutOff,
    };
    wording(label, cluster, lang)
}

texts! {
    /// The title of each [`Scene`]. Its words are in both vocabularies.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Title {
        Provision: "ディスクを要求する", "Asking for a disk";
        AttachMount: "誰がディスクを web-1 に届ける？", "Who gets the disk to web-1?";
        Sharing: "2 つ目の Pod からも使える？", "Can a second pod use it?";
        Moving: "node-b へ移す", "Moving to node-b";
        Zones: "ディスクが先か、Pod が先か", "Disk first, or pod first?";
        Full: "CSI とボリューム", "CSI and volumes";
    }
}

texts! {
    /// The sentence that sums up each [`Scene`].
    pub(super) enum Takeaway {
        Provision:
            "PVC は要求で、PV はそれに応えて StorageClass のとおりに作られたディスクだ。",
            "A PVC is a request. A PV is the disk for it, of the kind that the StorageClass says.";
        AttachMount:
            "アタッチは全ノードを見渡せる中央が行い、マウントは各ノードが行う。",
            "Attaching needs a view of all nodes. Only the node itself can mount.";
        Sharing:
            "「Once」が数えるのはノードで、Pod ではない。",
            "“Once” means one node, not one pod.";
        Moving:
            "アンマウントの確認を待つのは、二重書き込みを防ぐためだ。",
            "Waiting for the unmount is what prevents two writers.";
        Zones:
            "WaitForFirstConsumer なら PV は Pod のゾーンに作られるが、最初の Pod は待たされる。",
            "WaitForFirstConsumer gets the zone right, but the first pod waits.";
        Full:
            "作る、ノードに繋ぐ、Pod に見せる。「Once」は、繋ぐ段の制限だ。",
            "Attach per node, mount per pod: “once” means one node.";
    }
}

/// Returns the sentence that sums up a cluster's figure.
#[must_use]
pub fn takeaway(cluster: &Cluster, lang: Lang) -> &'static str {
    let takeaway = match cluster.scene {
        Scene::Provision => Takeaway::Provision,
        Scene::AttachMount => Takeaway::AttachMount,
        Scene::Sharing => Takeaway::Sharing,
        Scene::Moving => Takeaway::Moving,
        Scene::Zones => Takeaway::Zones,
        Scene::Full => Takeaway::Full,
    };
    wording(takeaway, cluster, lang)
}
