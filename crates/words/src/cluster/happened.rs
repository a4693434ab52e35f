//! What happened.

use crate::texts::texts;

texts! {
    /// In the order of [`What`](tsunagu_model::cluster::What).
    pub(super) enum Happened {
        TimePassed: "時間が過ぎた。", "Time passed.";
        NothingToDo: "することはなかった。", "Nothing was to do.";
        ClaimCreated: "要求 {claim} が作られた。", "The claim {claim} was created.";
        DefaultClass:
            "要求 {claim} に、既定の class {name} が書き込まれた。",
            "{claim} was given the default class {name}.";
        ClassCreated: "class {name} が作られた。", "The class {name} was created.";
        VolumeCreated: "実体 {volume} が作られた。", "The volume {volume} was created.";
        PodCreated: "{pod} が作られた。", "{pod} was created.";
        WorkloadCreated: "{workload} が作られた。", "{workload} was created.";
        TemplateChanged: "{workload} のひな形が変わった。", "The template of {workload} changed.";
        TemplateRestored: "{workload} のひな形が前のものに戻った。", "{workload} is back at the template that it had before.";
        StrategyChanged: "{workload} の Pod の入れ替え方が変わった。", "{workload} renews its pods in another way.";
        Scaled: "{workload} の Pod は {count} 個になる。", "Pods that {workload} is to have: {count}.";
        WorkloadDeleted: "{workload} が消された。", "{workload} was deleted.";
        WaitsForFirstConsumer:
            "要求 {claim} は、使う Pod のノードが決まるのを待つ。",
            "The claim {claim} waits until a pod that uses it has a node.";
        ClaimWaits: "要求 {claim} は Pending のまま。", "The claim {claim} stays Pending.";
        Provisioning: "要求 {claim} のために、ドライバーに実体を頼んだ。", "The driver is asked for a volume for {claim}.";
        Provisioned: "要求 {claim} のために {volume} ができた。", "{volume} was made for {claim}.";
        ProvisioningFailed:
            "要求 {claim} の実体を、ドライバーは作らなかった。",
            "The driver did not make a volume for {claim}.";
        NodeUnchosen: "選ばれていた {node} は取り消された。", "The choice of {node} was taken back.";
        Bound: "要求 {claim} と {volume} が結びついた。", "{claim} is bound to {volume}.";
        ExpansionAllowed: "class {name} の実体は大きくできるようになった。", "Volumes of the class {name} may grow.";
        ExpansionForbidden: "class {name} の実体は大きくできなくなった。", "Volumes of the class {name} may no longer grow.";
        MoreAsked: "要求 {claim} の大きさが書き換えられた。", "The claim {claim} asks for another size.";
        Growing: "{volume} のディスクを大きくするよう、ドライバーに頼んだ。", "The driver is asked to make the disk of {volume} larger.";
        Grown: "{volume} のディスクが大きくなった。", "The disk of {volume} is larger.";
        GrownOnPaper:
            "{volume} の大きさが書き換えられた。残りはノードの仕事。",
            "The new size of {volume} is written down; the rest is up to its node.";
        GrowthFailed: "{volume} のディスクは大きくならなかった。", "The disk of {volume} was not made larger.";
        FileSystemGrown:
            "{volume} のファイルシステムが大きくなり、要求 {claim} の容量が増えた。",
            "The file system on {volume} has grown, and so has the capacity of {claim}.";
        SnapshotCreated: "スナップショット {snapshot} が作られた。", "The snapshot {snapshot} was created.";
        SnapshotWaits: "スナップショット {snapshot} はまだ取れない。", "The snapshot {snapshot} is not taken.";
        Snapping: "スナップショット {snapshot} を、ドライバーに頼んだ。", "The driver is asked for the snapshot {snapshot}.";
        SnapshotTaken:
            "{volume} のスナップショット {snapshot} が取れた。これから書くものは入らない。",
            "{snapshot} is taken of {volume}; what is written from now on is not in it.";
        SnapshotReady: "スナップショット {snapshot} から実体を作れるようになった。", "{snapshot} is ready to make volumes from.";
        SnapshotTerminating: "スナップショット {snapshot} は消される途中。", "The snapshot {snapshot} is Terminating.";
        SnapshotErased: "スナップショット {snapshot} が中身ごと消えた。", "The snapshot {snapshot} is gone, with its contents.";
        SnapshotKept:
            "スナップショット {snapshot} は消えたが、ドライバーの側の中身は残る。",
            "The snapshot {snapshot} is gone; the driver keeps its contents.";
        SnapshotGone: "取れていなかったスナップショット {snapshot} が消えた。", "The snapshot {snapshot}, which was never taken, is gone.";
        Unschedulable: "{pod} を置けるノードがない。", "No node can take {pod}.";
        NodeChosen:
            "{pod} には {node} が選ばれた。先に実体を {count} 個作る。",
            "{node} was chosen for {pod}. Volumes to be made first: {count}.";
        EventMissed:
            "{pod} を置けるようになった知らせを、スケジューラーが取りこぼした。",
            "The scheduler missed the event after which {pod} could be placed.";
        Scheduled: "{pod} は {node} に置かれた。", "{pod} was assigned to {node}.";
        Preempted:
            "{pod} は優先度の高い {other} に場所を譲る。",
            "{pod} has to make room for {other}, whose priority is higher.";
        Attaching: "{volume} を {node} に繋ぎ始めた。", "{volume} is being attached to {node}.";
        Attached: "{volume} が {node} に繋がった。", "{volume} is attached to {node}.";
        AttachFailed: "{volume} を {node} に繋げなかった。", "{volume} could not be attached to {node}.";
        Detaching: "{volume} を {node} から外し始めた。", "{volume} is being detached from {node}.";
        ForceDetaching:
            "{node} の確認なしに、{volume} を外し始めた。",
            "{volume} is being taken from {node}, which did not say that it let go.";
        Detached: "{volume} が {node} から外れた。", "{volume} is detached from {node}.";
        DetachFailed: "{volume} を {node} から外せなかった。", "{volume} could not be detached from {node}.";
        MultiAttachNode:
            "Multi-Attach: {pod} が待つ {volume} は、まだ {holder} に繋がっている。",
            "Multi-Attach: {volume}, for which {pod} waits, is still attached to {holder}.";
        MultiAttachPod:
            "Multi-Attach: {pod} が待つ {volume} は、{holder} の {other} が使っている。",
            "Multi-Attach: {volume}, for which {pod} waits, is used by {other} on {holder}.";
        ReportedInUse:
            "{node} は、使っている実体が {count} 個だと報告した。",
            "{node} reported its volumes in use: {count}.";
        Staged: "{volume} が {node} で使えるように整えられた。", "{volume} is prepared on {node}.";
        Mounted: "{pod} の実体が {node} で見えるようになった。", "The volumes of {pod} are mounted on {node}.";
        Running: "{pod} が {node} で動き出した。", "{pod} runs on {node}.";
        Written: "{pod} が {name} と書いた。まだ {node} のメモリーの中。", "{pod} wrote {name}, which is in the memory of {node} so far.";
        WrittenThrough: "{pod} が {name} と書き、{volume} のディスクに届いた。", "{pod} wrote {name}, and the disk of {volume} has it.";
        WrittenOut:
            "{node} のメモリーにあった {count} 語が、{volume} のディスクに届いた。",
            "Words that {node} had in memory and the disk of {volume} now has: {count}.";
        WritesLost:
            "{node} のメモリーにしかなかった {volume} への {count} 語が失われた。",
            "Words for {volume} that only {node} had in memory and that are lost: {count}.";
        Stopped: "{pod} は {node} で止まった。", "{pod} stopped on {node}.";
        Finished: "{pod} は {node} でひとりでに終わった。", "{pod} ended by itself on {node}.";
        Unmounted: "{pod} の実体が {node} で見えなくなった。", "The volumes of {pod} are unmounted on {node}.";
        Unstaged: "{volume} が {node} で片づけられた。", "{volume} is put away on {node}.";
        TwoWriters:
            "{volume} に、{node} の {pod} と {holder} の {other} が同時に書いている。",
            "Two write to {volume} at once: {pod} on {node} and {other} on {holder}.";
        CutWhileWriting:
            "{pod} が書いている最中に、{volume} が {node} から取り上げられた。",
            "{volume} was taken from {node} while {pod} was writing to it.";
        Adopted: "残されていた {pod} を {workload} が引き取った。", "{workload} takes {pod}, which had been left.";
        PodTerminating: "{pod} は消される途中。", "{pod} is Terminating.";
        PodGone: "{pod} が API から消えた。", "{pod} is gone from the API.";
        ProcessLeft:
            "だが {pod} のプロセスは {node} で動き続けている。",
            "But the process of {pod} goes on running on {node}.";
        ClaimTerminating:
            "要求 {claim} は消される途中。使っている Pod は {count} 個。",
            "The claim {claim} is Terminating. Pods that use it: {count}.";
        ClaimGone: "要求 {claim} が消えた。", "The claim {claim} is gone.";
        Released: "{volume} の要求が消えた。", "{volume} is Released.";
        ClaimLost: "要求 {claim} は実体を失った。", "{claim} has lost its volume.";
        ClaimRefCleared: "{volume} の claimRef が消された。", "The claimRef of {volume} was cleared.";
        ClaimUidCleared:
            "{volume} の claimRef から uid が消された。同じ名前の次の要求のために取ってある。",
            "The uid in the claimRef of {volume} was cleared: it is reserved for the next claim of that name.";
        ReclaimChanged: "{volume} の reclaimPolicy が変わった。", "The reclaim policy of {volume} changed.";
        VolumeTerminating: "{volume} は消される途中。", "{volume} is to be deleted.";
        VolumeForgotten:
            "{volume} という PersistentVolume は消えた。ディスクは残っている。",
            "The PersistentVolume {volume} is gone, and its disk is still there.";
        VolumeStays: "{volume} はまだ消せない。", "{volume} cannot be deleted yet.";
        VolumeDeleted: "{volume} が中身ごと消えた。", "{volume} is gone, with its contents.";
        PoweredOff: "{node} の電源が切れた。", "{node} lost power.";
        PoweredOn: "{node} の電源が入った。", "{node} has power again.";
        Disconnected: "{node} が API サーバーから切れた。", "{node} lost the API server.";
        Connected: "{node} が API サーバーと繋がった。", "{node} reaches the API server again.";
        NodeReady: "{node} は Ready。", "{node} is Ready.";
        NodeLost: "{node} の Ready は Unknown になった。", "{node} is no longer Ready: its condition is Unknown.";
        NodeTainted: "{node} に unreachable:NoExecute が付いた。", "{node} is tainted unreachable:NoExecute.";
        NodeUntainted: "{node} の unreachable:NoExecute が外れた。", "{node} is no longer tainted unreachable:NoExecute.";
        EvictionStopped:
            "すべての zone のノードが黙ったので、Pod の追い出しをやめた。",
            "Every zone is silent: nobody is evicted any more.";
        OutOfService: "{node} に out-of-service が付いた。", "{node} is tainted out-of-service.";
        InService: "{node} の out-of-service が外れた。", "{node} is no longer tainted out-of-service.";
        Cordoned: "{node} には、もう Pod が置かれない。", "No more pods are placed on {node}.";
        Uncordoned: "{node} に、また Pod が置かれる。", "Pods are placed on {node} again.";
        NodeDeleted: "Node {node} が API から消えた。", "The Node {node} is gone.";
        NodeJoined: "{node} が加わった。", "{node} joined.";
        Restarted: "コントローラーが起動し直した。数えていた時間は忘れられた。", "The controllers restarted; the times that they counted are forgotten.";
        Unwritable: "API サーバーは何も書き込めなくなった。動いているものは動き続ける。", "The API server takes no writes any more. What runs runs on.";
        Writable: "API サーバーにまた書き込める。", "The API server takes writes again.";
        AttachmentRemoved:
            "{volume} と {node} の VolumeAttachment が手で消された。",
            "The VolumeAttachment of {volume} and {node} was removed by hand.";
        CallFaulted:
            "{volume} と {node} についての呼び出しは、うまくいかない。",
            "The call about {volume} and {node} goes wrong.";
        Stalled: "ある操作が、これから失敗し続ける。", "An operation fails from now on.";
        Repaired: "失敗の原因が直った。", "What made it fail is repaired.";
    }
}
