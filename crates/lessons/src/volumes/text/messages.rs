//! The Japanese and English message tables for [`tsunagu_model::volume`].

use tsunagu_i18n::texts;

texts! {
    /// The message for each event.
    pub(crate) enum EventText {
        ClaimCreated:
            "PVC {claim} が {count} GiB、{mode} を要求した",
            "PVC {claim} requested {count} GiB, {mode}";
        WaitForFirstConsumer: "PVC {claim} は最初の Pod を待つ", "PVC {claim} waits for its first pod";
        ProvisionedInZone: "{volume} を {zone} に作った", "{volume} was provisioned in {zone}";
        Provisioned: "{volume} を作った", "{volume} was provisioned";
        Bound:
            "既存の {volume} を {claim} にバインドした。中身は前のまま",
            "{volume} was bound to {claim} with its existing data";
        Attached: "{volume} を {node} にアタッチした", "{volume} was attached to {node}";
        AlreadyAttached:
            "{volume} はすでに {node} にアタッチされている",
            "{volume} is already attached to {node}";
        Mounted: "{volume} を {pod} にマウントした", "{volume} was mounted in {pod}";
        MountedShared:
            "{volume} を {pod} にもマウントした。{node} の Pod {count} 個で共有している",
            "{volume} was also mounted in {pod}: {count} pods on {node} share it";
        AlreadyMounted:
            "{volume} は {pod} にマウント済み",
            "{pod} already mounts {volume}";
        OneOtherWriter:
            "{volume} に書くのは {pod} だけとは限らない。止まったと確かめていない Pod が {count} 個ある",
            "{pod} may not be the only writer to {volume}: one pod may still be running";
        ManyOtherWriters:
            "{volume} に書くのは {pod} だけとは限らない。止まったと確かめていない Pod が {count} 個ある",
            "{pod} may not be the only writer to {volume}: {count} pods may still be running";
        PodConfirmed: "{node} が {pod} の状態を報告した", "{node} reported the status of {pod}";
        Unmounted:
            "{volume} を {pod} からアンマウントした",
            "{volume} was unmounted from {pod}";
        NothingMounted: "マウントしている Pod はない", "no pod has it mounted";
        Detached:
            "{volume} を {node} からデタッチした",
            "{volume} was detached from {node}";
        ForceDetached:
            "{volume} を {node} から強制デタッチした",
            "{volume} was force detached from {node}";
        PodUnconfirmed:
            "{node} の {pod} が止まったかは、確かめていない",
            "{pod} on {node} may still be running";
        NothingAttached:
            "{volume} はどのノードにもアタッチされていない",
            "{volume} is not attached";
        TerminatingOnePod:
            "PVC {claim} は削除中。{count} 個の Pod が使っているあいだは残る",
            "PVC {claim} stays Terminating while one pod uses it";
        TerminatingManyPods:
            "PVC {claim} は削除中。{count} 個の Pod が使っているあいだは残る",
            "PVC {claim} stays Terminating while {count} pods use it";
        ClaimDeleted: "PVC {claim} が消えた", "PVC {claim} was deleted";
        Released: "{volume} は Released になった", "{volume} is now Released";
        VolumeDeleted:
            "{volume} を中身ごと消した",
            "{volume} and its data were deleted";
        MadeAvailable:
            "{volume} は Available になった。中身は残っている",
            "{volume} is Available for the next PVC, with its data";
        More: "ほかに {count} 件", "and {count} more";
    }
}

texts! {
    /// The message for each rejection.
    pub(crate) enum RejectionText {
        UnknownStorageClass:
            "StorageClass {other} は存在しない。",
            "StorageClass {other} does not exist.";
        InvalidSize:
            "{other} が 0 GiB を要求している。",
            "PVC {other} requests 0 GiB.";
        ClaimExists: "PVC {claim} はすでにある。", "PVC {claim} already exists.";
        ClaimDeleted:
            "PVC {other} はもうない。",
            "PVC {other} no longer exists.";
        ClaimNotFound: "PVC がない。", "The PVC does not exist.";
        UnknownNodeName: "ノード {other} はない。", "Node {other} does not exist.";
        UnknownNodeId: "そのようなノードはない。", "The node does not exist.";
        VolumeDeleted: "{other} はもうない。", "{other} no longer exists.";
        VolumeNotFound: "Available にできる PV がない。", "There is no PV to make Available.";
        ClaimTerminating:
            "PVC {claim} は削除中なので、新しくは使えない。",
            "PVC {claim} is being deleted, so new pods cannot use it.";
        NotProvisioned:
            "PVC {claim} の PV はまだない。アタッチ先のノードが決まってから作る。",
            "PVC {claim} has no PV yet: attaching selects a node, and the PV is provisioned there.";
        ZoneMismatch:
            "{node} では使えない。{volume} は {zone} にあり、{node} は {other} にある。",
            "No pod on {node} can use {volume}: {volume} is in {zone}, and {node} is in {other}.";
        AttachedElsewhere:
            "{node} にはアタッチできない。{volume} は {holder} にあり、{mode} はノード 1 台まで。",
            "{node} cannot attach {volume}: {holder} has it, and {mode} allows only one node.";
        UsedByOnlyPod:
            "{node} では使えない。{volume} は {other} が使っていて、ReadWriteOncePod は Pod 1 個まで。",
            "No pod on {node} can use {volume}: {other} uses it, and ReadWriteOncePod allows one pod.";
        AttachedToOtherNode:
            "{node} ではマウントできない。{volume} のアタッチ先は {holder} だけ。",
            "No pod on {node} can mount {volume}: it is attached only to {holder}.";
        NotAttached:
            "{node} ではマウントできない。{volume} がアタッチされていない。",
            "No pod on {node} can mount {volume}: it is not attached.";
        ReadWriteOncePodConflict:
            "{pod} にはマウントできない。{other} が使用中で、ReadWriteOncePod は Pod 1 個まで。",
            "{pod} cannot mount {volume}: {other} uses it, and ReadWriteOncePod allows one pod.";
        MountedByOne:
            "{volume} はデタッチできない。{count} 個の Pod が使用中。",
            "{volume} cannot be detached: one pod still uses it.";
        MountedByMany:
            "{volume} はデタッチできない。{count} 個の Pod が使用中。",
            "{volume} cannot be detached: {count} pods still use it.";
        NotReleased:
            "{volume} は Released ではないので、Available にできない。",
            "{volume} cannot be made Available: it is not Released.";
    }
}

texts! {
    /// The rationale for each rule.
    pub(crate) enum Reason {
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
        UnknownVolume:
            "PV が存在する必要がある。",
            "The PV must exist.";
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
            "2 台のノードが書くとデータが壊れる。これが Multi-Attach error。",
            "Two nodes writing would corrupt the data. This is the Multi-Attach error.";
        NotAttachedToNode:
            "kubelet がマウントできるのは、自分のノードにアタッチされたボリュームだけ。",
            "The kubelet mounts only volumes attached to its node.";
        ReadWriteOncePodConflict:
            "Pod を 1 つに限る唯一のモード。2 つ目はスケジューラーが拒否する（FailedScheduling）。",
            "Only this mode counts pods. The scheduler rejects a second one (FailedScheduling).";
        StillMounted:
            "デタッチの前に、すべての Pod からアンマウントする必要がある。",
            "A volume must be unmounted from all pods before it is detached.";
        NotReleased:
            "PV はバインドされた PVC のもの。PVC が消えても残るのは Retain の PV だけで、手動で回収する。",
            "A bound PV belongs to its PVC. With the Retain policy, the PV outlives the PVC and must be reclaimed manually.";
    }
}

texts! {
    /// Status messages for a PVC: full sentences, badges, and pod lists or counts.
    pub(crate) enum StatusText {
        NoClaim: "PVC はまだない。", "There is no PVC yet.";
        Waiting:
            "PVC {claim} は、使う Pod を待っている。",
            "PVC {claim} is waiting for its first pod.";
        Terminating:
            "PVC {claim} は削除中。",
            "PVC {claim} is being deleted.";
        ConcurrentWriters:
            "2 台のノードが {volume} に書いているかもしれない。",
            "Two nodes may be writing to {volume}.";
        Unconfirmed:
            "{unreachable} の {unconfirmed}は、まだ {volume} に書いているかもしれない。",
            "{unconfirmed} on {unreachable} may still be writing to {volume}.";
        UnconfirmedReaders:
            "{unreachable} の {unconfirmed}は、まだ {volume} を読んでいるかもしれない。",
            "{unconfirmed} on {unreachable} may still be reading {volume}.";
        Provisioned: "PVC {claim} 用に {volume} が作られた。", "{volume} was provisioned for PVC {claim}.";
        Zoned:
            "{volume} は {zone} にある。",
            "{volume} is in {zone}.";
        Unattached:
            "{volume} は、どのノードにもアタッチされていない。",
            "{volume} is not attached.";
        Attached:
            "{volume} は {nodes} にアタッチされている。",
            "{volume} is attached to {nodes}.";
        StillAttached:
            "使う Pod はなくなったが、{volume} は {nodes} にアタッチされたままだ。",
            "No pod uses {volume} now, but it is still attached to {nodes}.";
        AttachedUnconfirmed:
            "{volume} は {nodes} にアタッチされたが、古い Pod もまだ書いているかもしれない。",
            "{volume} is attached to {nodes}, but an old pod may still be writing.";
        AttachedInZone:
            "{volume} は {zone} に作られ、{nodes} にアタッチされている。",
            "{volume} was provisioned in {zone} and is attached to {nodes}.";
        Used:
            "{nodes} の {pods}が {volume} を使っている。",
            "{pods} on {nodes} uses {volume}.";
        Shared:
            "{nodes} の {count} 個の Pod が {volume} を共有している。",
            "{count} pods on {nodes} share {volume}.";
        UsedMultiNode:
            "{volume} は {nodes} にアタッチされ、{pods}が使っている。",
            "{volume} is attached to {nodes} and used by {pods}.";
        SharedMultiNode:
            "{nodes} の {count} 個の Pod が {volume} を共有している。",
            "{count} pods on {nodes} share {volume}.";
        Deleted:
            "PVC {claim} は消え、{volume} も中身ごと消えた。",
            "PVC {claim} was deleted, along with {volume} and its data.";
        DeletedUnprovisioned:
            "PVC {claim} は消えた。PV は作られていなかった。",
            "PVC {claim} was deleted. No PV was provisioned.";
        Retained:
            "PVC {claim} は消えたが、{volume} は中身ごと残っている。Retain だから。",
            "PVC {claim} was deleted, but the Retain policy keeps {volume} and its data.";
        Available:
            "PVC {claim} は消え、{volume} は次の PVC を待っている。中身は残っている。",
            "PVC {claim} was deleted, and {volume} is Available for the next PVC, with its data.";
        RetainedAttached:
            "PVC {claim} は消えた。{volume} は {nodes} にアタッチされたまま残る。",
            "PVC {claim} was deleted. {volume} stays attached to {nodes}.";
        DeletedAfterDetach:
            "PVC {claim} は消えた。{volume} は {nodes} からデタッチされるまで消えない。",
            "PVC {claim} was deleted. {volume} stays until it is detached from {nodes}.";

        NoVolume: "PV なし", "no PV";
        NoVolumeYet: "PV なし ・ 待機中", "no PV · waiting";
        VolumeDeleted: "{volume} ・ 消えた", "{volume} · deleted";
        VolumeDetached:
            "{volume} ・ 未アタッチ",
            "{volume} · not attached";
        VolumeOnNodes:
            "{volume} ・ {nodes}",
            "{volume} · {nodes}";

        // These fill the `{pods}` and `{unconfirmed}` placeholders above. The trailing space
        // separates the Latin text from the Japanese particle that follows it.
        FewPods: "{pods} ", "{pods}";
        OnePod: "{count} 個の Pod ", "{count} pod";
        ManyPods: "{count} 個の Pod ", "{count} pods";
    }
}

texts! {
    /// The reason that follows a [`StatusText`] sentence.
    pub(crate) enum StatusReason {
        NoClaim: "PVC で要求されるまで、ディスクは作られない。", "No disk is created until a PVC requests one.";
        Provisioned:
            "CSI ドライバーがディスクを作り、Kubernetes がそれを PVC にバインドした。",
            "The CSI driver created the disk, and Kubernetes bound it to the PVC.";
        Waiting:
            "このデモでは、アタッチ先がその Pod のノードになり、そこに PV ができる。",
            "In this demo, an attach picks that pod's node, and the PV is provisioned there.";
        Terminating:
            "{pods}が使っているあいだ、pvc-protection が削除を止める。",
            "The pvc-protection finalizer blocks deletion while the PVC is used by {pods}.";
        ConcurrentWriters:
            "{unreachable} の {unconfirmed}が動いていれば、図のようにファイルが壊れる。",
            "If {unconfirmed} on {unreachable} did not stop, the file is corrupted, as drawn.";
        MayBeRunning:
            "{unreachable} の {unconfirmed}の停止を確認できていない。",
            "{unconfirmed} on {unreachable} may still be running.";
        Deleted:
            "デフォルトでは、PV は PVC と一緒に削除される。",
            "By default, a PV is deleted with its PVC.";
        Unconfirmed:
            "強制デタッチしたので、止まったかどうか分からない。",
            "A force detach does not wait for the node to confirm that its pods have stopped.";
        Zoned:
            "どのノードにもアタッチされていない。ほかのゾーンへは移せない。",
            "It is not attached, and it cannot leave its zone.";
        Unattached:
            "Pod にマウントできるのは、アタッチしたノードの上だけ。",
            "Pods can mount it only where it is attached.";
        Attached:
            "マウントしている Pod はまだない。",
            "No pod mounts it.";
        OneNode: "{mode} はノード 1 台まで。", "{mode} allows one node.";
        OnePod:
            "{mode} はクラスター全体で Pod 1 個まで。",
            "{mode} allows one pod in the whole cluster.";
        ManyPodsOnOneNode:
            "{mode} は同じノードなら複数の Pod で使える。",
            "{mode} allows multiple pods on the same node.";
        ManyNodes: "{mode} は何台のノードでもよい。", "{mode} allows any number of nodes.";
    }
}

texts! {
    /// The name of each command, as a noun phrase.
    pub(crate) enum CommandText {
        Attach: "{node} へのアタッチ", "attach to {node}";
        Mount: "{node} でのマウント", "mount on {node}";
        Unmount: "アンマウント", "unmount";
        Detach: "デタッチ", "detach";
        ForceDetach: "強制デタッチ", "force detach";
        CreateClaim: "PVC の作成", "PVC creation";
        DeleteClaim: "PVC の削除", "PVC deletion";
        ClearClaimRef: "claimRef の削除", "claimRef removal";
    }
}

texts! {
    /// Messages for a step that changed nothing.
    pub(crate) enum StepText {
        NothingToDo: "何も変わらない。", "Nothing changes.";
        Unchanged: "{command}：変化なし", "{command}: no change";
        Rejected: "{command}：拒否", "{command}: rejected";
    }
}

texts! {
    /// The reason for a rejection in a few words, for the place in the diagram where it happened.
    pub(crate) enum RefusalText {
        AttachedElsewhere: "{holder} が占有中", "held by {holder}";
        ZoneMismatch: "ゾーンが違う", "wrong zone";
        NotAttached: "未アタッチ", "not attached";
        OnePod: "Pod は 1 つまで", "one pod only";
        StillMounted: "まだマウント中", "still mounted";
    }
}
