//! The messages about a cluster. The `names` module lists their placeholders.

use tsunagu_i18n::texts;

texts! {
    /// One sentence, or a few words in the picture.
    ///
    /// The Japanese text uses the standard Kubernetes terms, except in a message that only
    /// [the chapter's demo](crate::volumes::Scene::Full) shows.
    pub(super) enum Message {
        // The PVC.
        NoClaim: "PVC はまだない。", "There is no PVC yet.";
        DiskNeedsClaim: "PVC で要求されるまで、ディスクは作られない。", "No disk is created until a PVC requests one.";
        Provisioned:
            "PVC「data」のために、{kind} の PV「{volume}」が作られた。",
            "The {kind} {volume} was provisioned for the PVC “data”.";
        ControllerCreatedIt:
            "Controller サービスがストレージに作成を指示しただけで、ノードは関わっていない。",
            "The Controller service had the storage create it, and no node took part.";
        OtherKind:
            "同じ 20 GiB の要求から、{kind} の {volume} ができた。",
            "The same request for 20 GiB got an {kind}, {volume}.";
        ClassDecides:
            "容量は PVC が決め、ディスクの種類は StorageClass が決める。",
            "The PVC decides the size, and the StorageClass the kind of disk.";
        ClassChosen:
            "次の PVC は、StorageClass「{class}」を使う。",
            "The next PVC will name the StorageClass “{class}”.";
        KeepsKind: "作成済みの {volume} は、{kind} のままだ。", "{volume} already exists, and stays an {kind}.";
        ClassIsForNewDisks:
            "StorageClass が効くのは、ディスクを新しく作るときだけだ。",
            "A StorageClass applies only when a disk is created.";
        ClaimExists: "PVC「data」はすでにある。", "The PVC “data” already exists.";
        NamesAreUnique:
            "同じ名前の PVC は 1 つだけなので、PV も増えない。",
            "Two PVCs cannot share a name, so nothing new is created.";
        Deleted:
            "PVC「data」は消え、その PV も中身ごと消えた。",
            "The PVC “data” was deleted, and its volume with it.";
        DeletedByDefault: "デフォルトでは、PV は PVC と一緒に削除される。", "By default, a PV is deleted with its PVC.";
        NothingToDelete: "削除する PVC がない。", "There is no PVC to delete.";

        // A new setting, and what each option means.
        NewClaim:
            "設定を変えたので、新しい要求で始め直した。",
            "A new setting starts afresh, so this is a new PVC.";
        MeansOneNode:
            "ReadWriteOnce は、1 台のノードから読み書きできる。",
            "ReadWriteOnce lets one node read and write.";
        MeansReadOnly:
            "ReadOnlyMany は何台からでも読むための指定で、書き込みを禁じるものではない。",
            "ReadOnlyMany is meant for reading on many nodes, but does not itself prevent writes.";
        MeansFileShare:
            "ReadWriteMany は何台からでも書けるが、NFS などのファイルストレージが要る。",
            "ReadWriteMany lets many nodes write, but needs file storage such as NFS.";
        MeansOnePod:
            "ReadWriteOncePod は、使える Pod を 1 つに限る。",
            "ReadWriteOncePod allows one pod in the whole cluster.";
        MeansOneZone:
            "区画がなければ、実体はどのノードにも繋げる。",
            "In one zone, the volume can be attached to either node.";
        MeansImmediate:
            "Immediate は、要求が来た時点で実体を作る。",
            "Immediate provisions the volume as soon as the PVC exists.";
        MeansImmediateInZones:
            "Immediate は先に実体を作るので、区画は {zone} に固定された。",
            "Immediate provisions first, which has fixed the volume in {zone}.";
        MeansWaiting:
            "WaitForFirstConsumer は、Pod の置き場所が決まるまで実体を作らない。",
            "WaitForFirstConsumer provisions nothing until a pod has a node.";
        MeansWaitingInZones:
            "WaitForFirstConsumer は、Pod の置き場所を待って、その区画に実体を作る。",
            "WaitForFirstConsumer waits for a pod, and provisions in its zone.";

        // Provisioning and zones.
        NotProvisioned: "実体はまだない。", "There is no volume yet.";
        AttachProvisions:
            "待つ設定なので、ノードに繋ぐときに、その場所に合わせて作られる。",
            "It is provisioned for the first node that you attach it to.";
        Zoned: "実体は {zone} にあり、どのノードにも繋がっていない。", "{volume} is in {zone}, and is not attached.";
        ProvisionedOnAttach: "実体を作り、そのまま {nodes} に繋いだ。", "{volume} was provisioned and attached to {nodes}.";
        AttachEndsWait:
            "このデモでは、「繋ぐ」を押すと Pod の置き場所が決まるからだ。",
            "In this demo, an attach stands for a pod getting its node.";
        ProvisionedInZone: "実体を {zone} に作り、そのまま {nodes} に繋いだ。", "{volume} was provisioned in {zone} and attached to {nodes}.";
        FollowsPod:
            "WaitForFirstConsumer は、Pod の置き場所に合わせて実体を作る。",
            "WaitForFirstConsumer lets the volume's zone follow the pod.";
        WrongZone:
            "実体は {zone} にあるので、別の区画の {node} からは使えない。",
            "{node} cannot use {volume}, which is in {zone}.";
        ImmediateFixedZone:
            "Immediate では Pod の置き場所より先に区画が決まり、もう動かせない。",
            "Immediate fixed the volume's zone before any pod had a node.";
        ImmediateWasLucky:
            "Immediate が先に決めた区画に、たまたまこのノードがあった。",
            "This node happens to be in the zone that Immediate fixed.";
        FirstPodFixedZone:
            "最初の Pod に合わせて作った実体も、その区画からは動かせない。",
            "The first pod has fixed the volume's zone for good.";
        ShareSpansZones:
            "このデモでは区画に固定されるが、実際の NFS はふつう区画をまたげる。",
            "This demo ties it to a zone, but real NFS usually spans zones.";

        // Attaching.
        Unattached: "{volume} は、どのノードにもアタッチされていない。", "{volume} is not attached.";
        MountNeedsAttach:
            "ノードへのアタッチが先で、Pod へのマウントはその後だ。",
            "The attach comes first, and the mount after it.";
        Attached: "{volume} は {nodes} にアタッチされている。", "{volume} is attached to {nodes}.";
        NotMountedYet: "アタッチしただけでは、Pod から見えない。", "No pod sees it until it is mounted.";
        ShareSkipsAttach: "実際の NFS は、ふつうこの繋ぐ段を省く。", "Real NFS usually skips this step.";
        AttachedElsewhere:
            "{nodes} にアタッチ済みなので、{node} にはアタッチできない（Multi-Attach error）。",
            "{node} cannot attach {volume} while {nodes} has it (Multi-Attach error).";
        OneNodeOnly:
            "2 台が書くとデータが壊れかねないので、{mode} でアタッチできるノードは 1 台だ。",
            "{mode} allows only one node, since two could corrupt the data.";
        ControllerAttached:
            "Controller サービスが、{volume} を {nodes} にアタッチした。",
            "The Controller service attached {volume} to {nodes}.";
        AttachIsCentral:
            "ストレージに指示するだけなので、ノードの外から行える。",
            "It only instructs the storage, so it need not run on that node.";
        ControllerSeesAll:
            "アタッチできるノードは 1 台なので、全ノードを見渡す中央のコントローラーが断った。",
            "Only one node may have it, so the controller that sees all nodes refused.";

        // Mounting.
        NodeMounted:
            "{pod_nodes} の Node サービスが、{volume} を {pods} にマウントした。",
            "The Node service on {pod_nodes} mounted {volume} in {pods}.";
        MountIsLocal:
            "マウントはそのノードの OS の操作なので、外からは行えない。",
            "A mount happens in the node's own operating system, so it cannot be done from outside.";
        NotAttachedHere:
            "{node} にアタッチされていないので、マウントできない。",
            "No pod on {node} can mount {volume}: it is not attached there.";
        MountsWhereAttached:
            "マウントできるのは、アタッチ先の {nodes} の Pod だけだ。",
            "It is attached to {nodes}, so only pods there can mount it.";
        Used: "{pod_nodes} の {pods} が、{volume} を使っている。", "{pods} on {pod_nodes} uses {volume}.";
        HasWritten: "Pod がファイルに 1 行書き込んだ。", "The pod has written an order to the file.";
        Shared:
            "{pods} が、{pod_nodes} で {volume} を共有している。",
            "{pods} on {pod_nodes} share {volume}.";
        SharedDespiteOnce:
            "ReadWriteOnce のまま、{pods} で共有できた。",
            "{pods} on {pod_nodes} share {volume}, although it is ReadWriteOnce.";
        OnceCountsNodes: "「Once」は、Pod ではなくノードを数えるからだ。", "“Once” counts nodes, not pods.";
        UsedByOnlyPod: "{pods} から見えている間は、ほかの Pod は使えない。", "No other pod can use {volume} while {pods} does.";

        // Unmounting and detaching.
        StillAttached:
            "アンマウントしたが、{volume} は {nodes} にアタッチされたままだ。",
            "{volume} was unmounted, but is still attached to {nodes}.";
        DetachIsSeparate: "アンマウントとデタッチは、別々の操作だ。", "Detaching is a step of its own.";
        Detached: "{volume} をノードからデタッチした。", "{volume} was detached.";
        FreeToMove: "これで、どのノードにもアタッチし直せる。", "Either node can attach it now.";
        StaysInZone: "外しても、実体は {zone} から動かない。", "It stays in {zone} all the same.";
        StillMounted:
            "まだ {pods} がマウントしているので、デタッチできない。",
            "{volume} cannot be detached: it is still mounted in {pods}.";
        UnmountComesFirst: "先に、すべての Pod からアンマウントする必要がある。", "Every pod must unmount it first.";
        Moved:
            "{volume} を {nodes} に付け替えても、ファイルは無事だ。",
            "{volume} has moved to {nodes}, and its file is intact.";
        OldPodHadStopped: "古い Pod が止まってから、新しい Pod が書いたからだ。", "The old pod had stopped before a new one wrote to the file.";

        // A node that does not respond.
        CutOff: "node-a が、Kubernetes に応答しなくなった。", "node-a has stopped responding to Kubernetes.";
        StillWriting:
            "ディスクには届くので {pods} は書き続けているが、Kubernetes にはそれが分からない。",
            "{pods} still reaches the disk and keeps writing, but Kubernetes cannot tell.";
        NothingToConfirm:
            "node-a の Pod は停止を確認済みなので、待つ必要はない。",
            "The pod on node-a is known to have stopped, so there is nothing to wait for.";
        Unanswered:
            "node-a から応答がなく、アンマウントを確認できない。",
            "node-a does not respond, so the unmount cannot be confirmed.";
        DetachWaits:
            "アンマウントを確認できないので、デタッチは待たされる。",
            "The detach waits, because no unmount has been confirmed.";
        WaitingProtects:
            "{pods} が書いている間に別のノードへ渡すと、ファイルが壊れるからだ。",
            "Handing the disk to another node while {pods} writes would corrupt the file.";
        Reconnected: "node-a が、また応答するようになった。", "node-a responds again.";
        ConfirmsUnmount:
            "node-a は古い Pod を止め、アンマウントしたと報告してきた。",
            "It has stopped the old pod, and confirmed the unmount.";

        // After a force detach.
        Unconfirmed:
            "デタッチ済みだが、{old_nodes} の {old_pods} はまだ {volume} を使っているかもしれない。",
            "{volume} is detached, but {old_pods} on {old_nodes} may still be using it.";
        ForceDoesNotWait:
            "強制デタッチは、Pod が止まったことを確かめない。",
            "A force detach does not wait for the pods to stop.";
        OldPodsMayWrite:
            "{old_nodes} の {old_pods} も、まだ書いているかもしれない。",
            "{old_pods} on {old_nodes} may still be writing to it.";
        PartlyUnmounted:
            "{nodes} ではアンマウントしたが、{old_pods} はマウントしたままかもしれない。",
            "{volume} was unmounted on {nodes}, but {old_pods} may still have it mounted.";
        TwoWriters: "2 台のノードが {volume} に書いているかもしれない。", "Two nodes may be writing to {volume}.";
        CorruptedAsDrawn:
            "{old_nodes} の Pod が止まっていなければ、図のようにファイルが壊れる。",
            "If {old_nodes} did not stop writing, the file is corrupted, as drawn.";
        BothWrote:
            "2 台のノードが、互いを知らずに {volume} に書いた。",
            "Two nodes have written to {volume} without knowing of each other.";
        NeverStopped:
            "{old_pods} は止まっていなかったので、ファイルが壊れた。",
            "{old_pods} had never stopped, so the file is corrupted.";
        StaysCorrupted: "壊れたファイルは、元に戻らない。", "The file stays corrupted.";

        // A pod that waits.
        WaitsForDetach:
            "{waiting} は、ボリュームがデタッチされるのを待っている。",
            "{waiting} waits until the volume is detached.";
        StoppedWhileWaiting:
            "{volume} を待っていた Pod を止めた。",
            "Every pod that waited for {volume} was stopped.";
        StartedByItself:
            "ボリュームが空いたので、待っていた Pod が自動で起動した。",
            "Waiting pods start by themselves as soon as the volume is free.";

        // The two clusters of `zones`, which have one sentence each.
        ZoneHasNoClaim: "{binding}：PVC はまだない。", "{binding}: There is no PVC yet.";
        ZonePodNeedsClaim:
            "{binding}：PVC がないので、{waiting} は配置されない。",
            "{binding}: {waiting} is not scheduled, since its PVC does not exist.";
        ZoneHasClaim:
            "{binding}：PVC「data」はすでにある。",
            "{binding}: The PVC already exists.";
        ZoneIsFixed:
            "Immediate：Pod より先に作ったので、{volume} はたまたま {zone} にできた。",
            "Immediate: {volume} is fixed in {zone}, before any pod has a node.";
        ZoneIsOpen:
            "WaitForFirstConsumer：Pod を待つので、ゾーンはまだ決まらない。",
            "WaitForFirstConsumer: The PVC is waiting for its first pod.";
        ZoneIsFull:
            "Immediate：{volume} は空きのない {zone} に固定されていて、{waiting} を配置できない。",
            "Immediate: {waiting} is not scheduled, since {volume} is fixed in {zone}, which is full.";
        ZoneFollowedPod:
            "WaitForFirstConsumer：Pod は、{volume} が {zone} にできるのを待ってから起動した。",
            "WaitForFirstConsumer: The pod waited while {volume} was provisioned for it in {zone}.";
        ZoneHasDisk:
            "WaitForFirstConsumer：{volume} はもうあるので、次の Pod は作成を待たない。",
            "WaitForFirstConsumer: {volume} exists now, so later pods do not wait for it.";

        NothingChanges: "何も変わらない。", "Nothing changes.";
        Rejected: "この操作は拒否された。", "The step was rejected.";

        // In the picture.
        BadgeWaiting: "実体 (PV) はまだない", "no PV · waiting";
        BadgeUnattached: "実体 (PV) {volume} ・ 未接続", "{volume} · not attached";
        BadgeOneNode: "実体 (PV) {volume} ・ {nodes}", "{volume} · {nodes}";
        BadgeBothNodes: "実体 (PV) {volume} ・ 両ノード", "{volume} · both nodes";
        MarkHeld: "{nodes} にアタッチ中", "held by {nodes}";
        MarkWrongZone: "区画が違う", "wrong zone";
        MarkNotAttached: "未アタッチ", "not attached";
        MarkOnePod: "Pod は 1 つまで", "one pod only";
        MarkStillMounted: "まだマウント中", "still mounted";
        MarkUnconfirmed: "停止は未確認", "unconfirmed";

        /// Stands for the names of several pods.
        PodCount: "{count} 個の Pod", "{count} pods";
    }
}
