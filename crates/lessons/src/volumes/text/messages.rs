//! The Japanese and English message tables for [`tsunagu_model::volume`].
//!
//! The Japanese texts keep the terms of the book chapter that the `volumes` lesson is based on
//! (要求, 実体, 区画, 繋ぐ, 見せる).

use tsunagu_i18n::texts;

texts! {
    /// The message for each event.
    pub(crate) enum EventText {
        ClaimCreated:
            "要求 {claim} が {count} GiB、{mode} を求めた",
            "PVC {claim} requested {count} GiB, {mode}";
        WaitForFirstConsumer: "要求 {claim} は最初の Pod を待つ", "PVC {claim} waits for its first pod";
        ProvisionedInZone: "{volume} を {zone} に作った", "{volume} was provisioned in {zone}";
        Provisioned: "{volume} を作った", "{volume} was provisioned";
        Bound:
            "空いていた {volume} を {claim} に渡した。中身は前のまま",
            "{volume} was bound to {claim} with its existing data";
        Attached: "{volume} を {node} に繋いだ", "{volume} was attached to {node}";
        AlreadyAttached:
            "{volume} はもう {node} に繋がっている",
            "{volume} is already attached to {node}";
        Mounted: "{volume} を {pod} に見せた", "{volume} was mounted in {pod}";
        MountedShared:
            "{volume} を {pod} にも見せた。{node} の Pod {count} 個で共有している",
            "{volume} was also mounted in {pod}: {count} pods on {node} share it";
        AlreadyMounted:
            "{volume} はもう {pod} から見えている",
            "{pod} already mounts {volume}";
        OneOtherWriter:
            "{volume} に書くのは {pod} だけとは限らない。止まったと確かめていない Pod が {count} 個ある",
            "{pod} may not be the only writer to {volume}: one pod may still be running";
        ManyOtherWriters:
            "{volume} に書くのは {pod} だけとは限らない。止まったと確かめていない Pod が {count} 個ある",
            "{pod} may not be the only writer to {volume}: {count} pods may still be running";
        PodConfirmed: "{node} が {pod} の状態を報告した", "{node} reported the status of {pod}";
        Unmounted:
            "{volume} を {pod} から見えなくした",
            "{volume} was unmounted from {pod}";
        NothingMounted: "見えている Pod はない", "no pod has it mounted";
        Detached:
            "{volume} を {node} から外した",
            "{volume} was detached from {node}";
        ForceDetached:
            "{volume} を、{node} の応答を待たずに外した",
            "{volume} was force detached from {node}";
        PodUnconfirmed:
            "{node} の {pod} が止まったかは、確かめていない",
            "{pod} on {node} may still be running";
        NothingAttached:
            "{volume} はどのノードにも繋がっていない",
            "{volume} is not attached";
        TerminatingOnePod:
            "要求 {claim} は削除中。{count} 個の Pod が使っているあいだは残る",
            "PVC {claim} stays Terminating while one pod uses it";
        TerminatingManyPods:
            "要求 {claim} は削除中。{count} 個の Pod が使っているあいだは残る",
            "PVC {claim} stays Terminating while {count} pods use it";
        ClaimDeleted: "要求 {claim} が消えた", "PVC {claim} was deleted";
        Released: "{volume} は Released になった", "{volume} is now Released";
        VolumeDeleted:
            "{volume} を中身ごと消した",
            "{volume} and its data were deleted";
        MadeAvailable:
            "{volume} を次の要求のために空けた。中身は残っている",
            "{volume} is Available for the next PVC, with its data";
        More: "ほかに {count} 件", "and {count} more";
    }
}

texts! {
    /// The message for each rejection.
    pub(crate) enum RejectionText {
        UnknownStorageClass:
            "class {other} は存在しない。",
            "StorageClass {other} does not exist.";
        InvalidSize:
            "{other} が 0 GiB を要求している。",
            "PVC {other} requests 0 GiB.";
        ClaimExists: "要求 {claim} はすでにある。", "PVC {claim} already exists.";
        ClaimDeleted:
            "要求 {other} はもうない。",
            "PVC {other} no longer exists.";
        ClaimNotFound: "そのような要求はない。", "The PVC does not exist.";
        UnknownNodeName: "ノード {other} はない。", "Node {other} does not exist.";
        UnknownNodeId: "そのようなノードはない。", "The node does not exist.";
        VolumeDeleted: "{other} はもうない。", "{other} no longer exists.";
        VolumeNotFound: "空けられる実体はない。", "There is no PV to make Available.";
        ClaimTerminating:
            "要求 {claim} は削除中なので、新しくは使えない。",
            "PVC {claim} is being deleted, so new pods cannot use it.";
        NotProvisioned:
            "要求 {claim} の実体はまだない。「繋ぐ」でノードが決まり、そこで作る。",
            "PVC {claim} has no PV yet: attaching selects a node, and the PV is provisioned there.";
        ZoneMismatch:
            "{node} には繋がらない。{volume} は {zone} にあり、{node} は {other} にある。",
            "{volume} cannot be attached to {node}: {volume} is in {zone}, and {node} is in {other}.";
        AttachedElsewhere:
            "{node} には繋がらない。{volume} は {holder} に繋がっていて、{mode} はノード 1 台まで。",
            "{volume} cannot be attached to {node}: it is attached to {holder}, and {mode} allows only one node.";
        AttachedToOtherNode:
            "{node} の Pod には見せられない。{volume} が繋がっているのは {holder}。",
            "No pod on {node} can mount {volume}: it is attached to {holder}.";
        NotAttached:
            "{node} の Pod には見せられない。{volume} はどのノードにも繋がっていない。",
            "No pod on {node} can mount {volume}: it is not attached yet.";
        ReadWriteOncePodConflict:
            "{pod} には見せられない。{volume} は {other} が使っていて、ReadWriteOncePod は Pod 1 個まで。",
            "{pod} cannot mount {volume}: {other} uses it, and ReadWriteOncePod allows one pod.";
        MountedByOne:
            "{volume} は外せない。まだ {count} 個の Pod から見えている。",
            "{volume} cannot be detached: one pod still uses it.";
        MountedByMany:
            "{volume} は外せない。まだ {count} 個の Pod から見えている。",
            "{volume} cannot be detached: {count} pods still use it.";
        NotReleased:
            "{volume} は空けられない。空けられるのは、要求が消えて残った実体だけ。",
            "{volume} cannot be made Available: it is not Released.";
    }
}

texts! {
    /// The rationale for each rule.
    pub(crate) enum Reason {
        UnknownStorageClass:
            "作り方を決める class（StorageClass）が必要。実際のクラスターは要求を受け付け、Pending のままにする。",
            "The StorageClass defines how PVs are provisioned, so it must exist. A real cluster accepts the PVC and leaves it Pending.";
        InvalidSize: "要求の大きさは 0 より大きい。", "A PVC must request more than 0 GiB.";
        ClaimExists:
            "同じ名前の要求は一つ。もう一度求めても実体は増えない。",
            "PVC names are unique: creating one twice does not add a second PV.";
        UnknownClaim:
            "消えた要求は戻らない。同じ名前でも、次は別の要求。",
            "A deleted PVC cannot be restored. Reusing its name creates a different PVC.";
        UnknownNode:
            "繋ぐ先のノードが存在する必要がある。",
            "The target node must exist.";
        UnknownVolume:
            "存在しない実体は扱えない。",
            "The PV must exist.";
        ClaimTerminating:
            "削除中の要求を、新しい Pod は使えない。使っている Pod はそのまま動く。",
            "New pods cannot use a PVC that is being deleted. Existing pods keep running.";
        NotProvisioned:
            "作る（プロビジョニング）、繋ぐ（アタッチ）、見せる（マウント）の順。",
            "A volume is provisioned, then attached, then mounted.";
        ZoneMismatch:
            "実体は作った区画（ゾーン）から動かせない。",
            "A volume stays in the zone where it was provisioned.";
        AttachedElsewhere:
            "二つのノードが書くと中身が壊れる。これが Multi-Attach error。",
            "Two nodes writing would corrupt the data. This is the Multi-Attach error.";
        NotAttachedToNode:
            "見せるのはノードの kubelet。ノードにないものは見せられない。",
            "The kubelet mounts only volumes attached to its node.";
        ReadWriteOncePodConflict:
            "Pod 数の制限は ReadWriteOncePod だけ。ほかのモードはノード単位。",
            "Only ReadWriteOncePod restricts a volume to a single pod.";
        StillMounted:
            "使用中の実体は外さない。見えなくする（アンマウント）のが先。",
            "A volume must be unmounted from all pods before it is detached.";
        NotReleased:
            "実体は結びついた要求のもの。要求が消えても残るのは Retain の実体だけで、手動で空ける。",
            "A bound PV belongs to its PVC. With the Retain policy, the PV outlives the PVC and must be reclaimed manually.";
    }
}

texts! {
    /// Status messages for a PVC: full sentences, badges, and pod lists or counts.
    pub(crate) enum StatusText {
        NoClaim: "要求がない。", "There is no PVC.";
        Waiting:
            "要求 {claim} は、使う Pod を待っている。",
            "PVC {claim} is waiting for its first pod.";
        Terminating:
            "要求 {claim} は削除中。",
            "PVC {claim} is being deleted.";
        ConcurrentWriters:
            "{volume} に二重に書き込んでいるかもしれない。",
            "{volume} may have two writers.";
        Unconfirmed:
            "{unreachable} の {unconfirmed}は、まだ {volume} に書いているかもしれない。",
            "{unconfirmed} on {unreachable} may still be writing to {volume}.";
        UnconfirmedReaders:
            "{unreachable} の {unconfirmed}は、まだ {volume} を読んでいるかもしれない。",
            "{unconfirmed} on {unreachable} may still be reading {volume}.";
        Zoned:
            "{volume} は {zone} にある。",
            "{volume} is in {zone}.";
        Unattached:
            "{volume} は、どのノードにも繋がっていない。",
            "{volume} is not attached.";
        Attached:
            "{volume} は {nodes} に繋がっている。",
            "{volume} is attached to {nodes}.";
        AttachedInZone:
            "{volume} は {zone} に作られ、{nodes} に繋がっている。",
            "{volume} was provisioned in {zone} and is attached to {nodes}.";
        Used:
            "{nodes} の {pods}が {volume} を使っている。",
            "{pods} on {nodes} uses {volume}.";
        Shared:
            "{nodes} の {count} 個の Pod が {volume} を共有している。",
            "{count} pods on {nodes} share {volume}.";
        UsedMultiNode:
            "{volume} は {nodes} に繋がり、{pods}から見えている。",
            "{volume} is attached to {nodes} and used by {pods}.";
        SharedMultiNode:
            "{nodes_with_pods} の {count} 個の Pod が {volume} を共有している。",
            "{count} pods on {nodes_with_pods} share {volume}.";
        Deleted:
            "要求 {claim} は消え、{volume} も中身ごと消えた。",
            "PVC {claim} was deleted, along with {volume} and its data.";
        DeletedUnprovisioned:
            "要求 {claim} は消えた。実体は作られていなかった。",
            "PVC {claim} was deleted. No PV was provisioned.";
        Retained:
            "要求 {claim} は消えたが、{volume} は中身ごと残っている。Retain だから。",
            "PVC {claim} was deleted, but the Retain policy keeps {volume} and its data.";
        Available:
            "要求 {claim} は消え、{volume} は次の要求を待っている。中身は残っている。",
            "PVC {claim} was deleted, and {volume} is Available for the next PVC, with its data.";
        RetainedAttached:
            "要求 {claim} は消えた。{volume} は {nodes} に繋がったまま残る。",
            "PVC {claim} was deleted. {volume} stays attached to {nodes}.";
        DeletedAfterDetach:
            "要求 {claim} は消えた。{volume} は {nodes} が手放すまで消えない。",
            "PVC {claim} was deleted. {volume} stays until it is detached from {nodes}.";

        NoVolume: "実体なし", "no PV";
        NoVolumeYet: "実体なし ・ 待機中", "no PV · waiting";
        VolumeDeleted: "{volume} ・ 消えた", "{volume} · deleted";
        VolumeDetached:
            "{volume} ・ 未接続",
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
        Waiting:
            "ノードが決まってから、そこで実体を作る。",
            "The PV will be provisioned where that pod is scheduled.";
        Terminating:
            "{pods}が使っているあいだ、pvc-protection が削除を止める。",
            "The pvc-protection finalizer blocks deletion while the PVC is used by {pods}.";
        ConcurrentWriters:
            "{unreachable} の {unconfirmed}の停止を確認できていない。",
            "{unconfirmed} on {unreachable} may still be running.";
        Unconfirmed:
            "応答を待たずに外したので、止まったかどうか分からない。",
            "After a force detach, pod termination is unconfirmed.";
        Zoned:
            "どのノードにも繋がっていない。ほかの区画へは移せない。",
            "It is not attached, and it cannot leave its zone.";
        Unattached:
            "Pod から見えるのは、繋いだノードの上だけ。",
            "Pods can mount it only where it is attached.";
        Attached:
            "まだ、どの Pod からも見えていない。",
            "No pod mounts it yet.";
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
    /// Messages that report whether the result differs after the reader changes a setting and the
    /// previous commands are replayed.
    pub(crate) enum ComparisonText {
        Restarted:
            "「{setting}」で、要求を出すところからやり直した。",
            "Restarted from PVC creation with {setting}.";
        Allowed:
            "「{setting}」で操作をやり直すと、{command}が通る。",
            "Replayed with {setting}: the {command} succeeds.";
        Rejected:
            "「{setting}」で操作をやり直すと、{command}は拒否される。",
            "Replayed with {setting}: the {command} is rejected.";
        Same:
            "「{setting}」で操作をやり直しても、結果は同じ。",
            "Replayed with {setting}: same result.";
        SameZone:
            "「{setting}」でやり直しても同じ。最初に繋ぐ先が node-b なら変わる。",
            "Replayed with {setting}: same result, unless you start with node-b.";
    }
}

texts! {
    /// The name of each command, as a noun phrase.
    pub(crate) enum CommandText {
        Attach: "{node} に繋ぐ操作", "attach to {node}";
        Mount: "{node} の Pod に見せる操作", "mount on {node}";
        Unmount: "見えなくする操作", "unmount";
        Detach: "外す操作", "detach";
        ForceDetach: "応答を待たずに外す操作", "force detach";
        CreateClaim: "要求の作成", "PVC creation";
        DeleteClaim: "要求の削除", "PVC deletion";
        ClearClaimRef: "実体を空ける操作", "claimRef removal";
    }
}

texts! {
    /// Messages for a step that changed nothing.
    pub(crate) enum StepText {
        NothingToDo: "すでにその状態なので、何も変わらない。", "Nothing to do.";
        Unchanged: "{command}：変化なし", "{command}: no change";
        Rejected: "{command}：拒否（{rule}）", "{command}: rejected ({rule})";
    }
}
