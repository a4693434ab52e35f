//! What is refused or waits, and why that is so.

use crate::texts::texts;

texts! {
    /// What is so, with names, in the order of [`Rule`](tsunagu_model::cluster::Rule).
    pub(super) enum Stands {
        NoWrites: "API サーバーは何も書き込めない。", "The API server takes no writes.";
        UnknownNode: "そのノードはない。", "There is no such node.";
        UnknownPod: "その Pod はない。", "There is no such pod.";
        UnknownClaim: "その要求はない。", "There is no such claim.";
        UnknownVolume: "その実体はない。", "There is no such volume.";
        UnknownDriver: "{name} というドライバーはない。", "There is no driver {name}.";
        UnknownWorkload: "その Deployment や StatefulSet はない。", "There is no such workload.";
        UnknownSnapshot: "そのスナップショットはない。", "There is no such snapshot.";
        UnknownAttachment:
            "{volume} と {node} については、外すものも待っている呼び出しもない。",
            "There is no attachment and no call under way of {volume} and {node}.";
        NameTaken: "{name} という名前は使われている。", "The name {name} is taken.";
        InvalidModes:
            "{name} のアクセスモードは組み合わせられない。",
            "The access modes of {name} cannot stand together.";
        InvalidSize: "{name} の大きさが 0 以下。", "{name} asks for nothing, or less.";
        ClaimNotBound: "要求 {claim} はまだ結びついていない。", "The claim {claim} is not bound.";
        Shrinks: "要求 {claim} は、いまある容量より小さくならない。", "{claim} cannot ask for less than it has.";
        NoExpansion: "要求 {claim} の class は、大きくすることを許していない。", "The class of {claim} lets nothing grow.";
        TemplateFrozen: "{workload} の volumeClaimTemplates は書き換えられない。", "The volumeClaimTemplates of {workload} do not change.";
        NotRunning: "{pod} のプロセスは動いていない。", "The process of {pod} does not run.";
        ReadOnlyHere: "{pod} は {volume} を読むだけ。", "{pod} can only read {volume}.";
        DiskTaken: "{volume} のディスクは、もう {node} にない。", "The disk of {volume} is no longer at {node}.";
        ClaimMissing: "{pod} の要求がない。", "A claim of {pod} does not exist.";
        ClaimTerminating: "{pod} の要求は消される途中。", "A claim of {pod} is being deleted.";
        UnboundImmediate: "{pod} の要求が、まだ結びついていない。", "A claim of {pod} is not bound yet.";
        VolumeLost: "要求の実体がない。", "The claim's volume does not exist.";
        NodeUnavailable:
            "cordon 中、NotReady、または許容されないテイントがあるノード: {count} 台。",
            "Nodes that are cordoned, tainted or not Ready: {count}.";
        SelectorMismatch:
            "nodeSelector またはノードアフィニティに一致しないノード: {count} 台。",
            "Nodes that do not match the nodeSelector or node affinity: {count}.";
        PodsApart:
            "Pod アンチアフィニティに違反するノード: {count} 台。",
            "Nodes ruled out by pod anti-affinity: {count}.";
        PodAffinity:
            "Pod アフィニティを満たさないノード: {count} 台。",
            "Nodes that do not satisfy the pod affinity: {count}.";
        TopologySpread:
            "トポロジー分散制約に違反するノード: {count} 台。",
            "Nodes ruled out by topology spread constraints: {count}.";
        HostPortConflict: "hostPort が使用中のノード: {count} 台。", "Nodes where the hostPort is in use: {count}.";
        NoRoom: "リソースが不足しているノード: {count} 台。", "Nodes with insufficient resources: {count}.";
        SinglePodOnly:
            "{pod} の要求は ReadWriteOncePod で、ほかの Pod が使っている。",
            "A claim of {pod} is ReadWriteOncePod, and another pod has it.";
        TooManyVolumes:
            "{count} 台のノードには、これ以上ディスクを繋げない。",
            "Nodes that take no more disks: {count}.";
        VolumeAffinity:
            "{count} 台のノードからは、{pod} の実体に届かない。",
            "Nodes that cannot reach the volume of {pod}: {count}.";
        NoVolumeToBind:
            "{count} 台のノードには、{pod} が使える実体がなく、作れもしない。",
            "Nodes where {pod} has no volume and none can be made: {count}.";
        VolumeZone: "{count} 台のノードは、実体の区画にない。", "Nodes outside the zone of the volume: {count}.";
        EventMissed:
            "{pod} はもう置けるが、スケジューラーが知らせを取りこぼした。",
            "{pod} could be placed by now, but the scheduler missed the event.";
        VolumesPending: "実体がまだできていない。", "The volumes are not made yet.";
        UnknownClass: "その class はない。", "There is no such class.";
        NoClass:
            "要求 {claim} に合う空きの実体がなく、class もない。",
            "No free volume fits {claim}, and it has no class.";
        NoProvisioner:
            "要求 {claim} の class には、実体を作る者がいない。",
            "Nobody makes volumes of the class of {claim}.";
        // In brackets: what kubectl shows, which is what people look for.
        VolumeTaken:
            "要求 {claim} が名指した実体は、ほかの要求のもの（already bound to a different claim）。",
            "The volume that {claim} names is another claim's (already bound to a different claim).";
        VolumeDeleting: "要求 {claim} が名指した実体は、消される途中。", "The volume that {claim} names is being deleted.";
        VolumeTooSmall:
            "要求 {claim} が名指した実体は小さすぎる（requested PV is too small）。",
            "The volume that {claim} names is too small (requested PV is too small).";
        ClassMismatch:
            "要求 {claim} が名指した実体は、class が違う（storageClassName does not match）。",
            "The volume that {claim} names is of another class (storageClassName does not match).";
        AttributesMismatch:
            "要求 {claim} が名指した実体は、volumeAttributesClassName が違う。",
            "The volume that {claim} names has another volumeAttributesClassName.";
        VolumeModeMismatch:
            "要求 {claim} が名指した実体は、volumeMode が違う（incompatible volumeMode）。",
            "The volume that {claim} names has another volumeMode (incompatible volumeMode).";
        AccessModesMismatch:
            "要求 {claim} が名指した実体には、求めるアクセスモードがそろっていない（incompatible accessMode）。",
            "The volume that {claim} names lacks an access mode that it asks for (incompatible accessMode).";
        LabelsMismatch: "{volume} には、要求 {claim} の selector が求めるラベルがない。", "{volume} has not the labels that {claim} selects.";
        SelectorUnsupported:
            "要求 {claim} に selector があるので、ドライバーは作れない。",
            "{claim} has a selector, so no driver makes a volume for it.";
        WaitsForFirstConsumer:
            "要求 {claim} は、スケジューラーがノードを選ぶのを待っている。",
            "The claim {claim} waits until the scheduler chooses a node.";
        SourceUnsupported:
            "元になるものから実体を作ることを、このドライバーはしない。",
            "The driver makes no volumes from such a source.";
        SourceMissing: "元になるものが、この名前空間にない。", "The source does not exist in this namespace.";
        SourceNotReady: "元になるものが、まだ使えないか、消される途中。", "The source is not ready yet, or is being deleted.";
        OtherDriver: "元になるものは、別のドライバーの実体。", "The source is a volume of another driver.";
        SourceLarger: "要求 {claim} には、元になるものが入らない。", "{claim} asks for less than its source holds.";
        SourceMode: "要求 {claim} の volumeMode が、元になるものと違う。", "The volumeMode of {claim} is not that of its source.";
        SourceElsewhere:
            "要求 {claim} の実体は、元になるものと違う区画には作れないと、ドライバーが断った。",
            "The driver refuses: {claim} cannot be made in another zone than its source.";
        NoSnapshotClass:
            "スナップショット {snapshot} の VolumeSnapshotClass が決まらない。",
            "There is no VolumeSnapshotClass for {snapshot}, or more than one default.";
        SnapshotUnsupported:
            "スナップショット {snapshot} を取ることを、このドライバーはしない。",
            "The driver takes no snapshots, and so not {snapshot}.";
        SnapshotUnderWay: "スナップショット {snapshot} は取っている途中。", "The snapshot {snapshot} is being taken.";
        ManyNodesUnsupported:
            "要求 {claim} は何台ものノードで使うものを求めるが、ドライバーはそれを作れない。",
            "{claim} asks for a volume of many nodes, which the driver does not make.";
        EmptyReadOnly:
            "要求 {claim} は読むだけの空のディスクを求めるが、ドライバーは作らない。",
            "{claim} asks for an empty disk to read from, which the driver does not make.";
        SizeOutOfRange:
            "要求 {claim} の大きさを、ドライバーは作れない。",
            "{claim} asks for a size that the driver does not make.";
        TopologyNotAllowed:
            "要求 {claim} の class が許す場所を、ドライバーは知らない。",
            "The class of {claim} allows no place that the driver knows.";
        NoResizer:
            "{volume} を大きくするコントローラーを待っているが、そのドライバーにはない。",
            "{volume} waits for an external controller to make it larger, and its driver has none.";
        Growing: "{volume} のディスクを大きくしているところ。", "The disk of {volume} is being made larger.";
        OfflineOnly:
            "{volume} は使われているあいだ大きくできないと、ドライバーが断った。",
            "The driver refuses to make {volume} larger while it is in use.";
        NodeResizePending:
            "{volume} のディスクは大きいが、ファイルシステムはノードで見せるときに大きくなる。",
            "The disk of {volume} has grown; its file system grows where it is mounted.";
        AttachedElsewhere:
            "{volume} は {holder} に繋がっていて、同時に繋げるノードは 1 台。",
            "{volume} is attached to {holder}, and one node may have it.";
        HeldElsewhere:
            "{volume} のディスクは {holder} にあると、ドライバーが断った。",
            "The driver refuses: the disk of {volume} is at {holder}.";
        LimitReached: "{node} にこれ以上ディスクは入らない。", "{node} takes no more disks.";
        ModesConflict:
            "{volume} の ReadOnlyMany と ReadWriteOnce は、CSI では両立しない。",
            "ReadOnlyMany and ReadWriteOnce of {volume} do not go together in CSI.";
        AttachmentDeleting:
            "{volume} と {node} の古い VolumeAttachment が、まだ消えていない。",
            "The old VolumeAttachment of {volume} and {node} is still being deleted.";
        VolumeMarked: "{volume} は消される途中なので、新しくは繋がない。", "{volume} is being deleted and attached nowhere more.";
        NodeGone: "{node} という Node はもうない。", "The Node {node} is gone.";
        CallFailed: "ドライバーへの呼び出しが失敗した。", "A call to the driver failed.";
        BackOff: "次に試すまで間を置いている。", "The next try is a while off.";
        CallUnderWay:
            "{volume} と {node} についての呼び出しが終わるのを待っている。",
            "A call about {volume} and {node} is under way.";
        StillInUse: "{node} は {volume} をまだ使っていることになっている。", "{node} still uses {volume}, as far as it is known.";
        MachineGone:
            "{volume} を外す相手の機械がないと、ドライバーが断った。",
            "The driver finds no machine from which to detach {volume}.";
        StillWanted: "{node} の {pod} がまだ求めていることになっている。", "{pod} on {node} still counts as wanting it.";
        NotReportedInUse:
            "{node} は {volume} を使うと、まだ報告していない。",
            "{node} has not reported yet that it will use {volume}.";
        NotAttached: "{volume} が {node} に繋がっていない。", "{volume} is not attached to {node}.";
        OtherMachine:
            "{volume} は {node} という名前の前の機械に繋がっている。",
            "{volume} is attached to an older machine by the name of {node}.";
        AffinityHere: "{node} からは {volume} に届かない。", "{volume} cannot be reached from {node}.";
        SinglePodHere:
            "{volume} は ReadWriteOncePod で、{node} のほかの Pod が使っている。",
            "{volume} is ReadWriteOncePod, and another pod of {node} has it.";
        SecondTarget:
            "{volume} を {node} の二つ目の Pod に見せることを、ドライバーが断った。",
            "The driver refuses to show {volume} to a second pod of {node}.";
        ClaimUnbound: "{pod} の要求が結びついていない。", "A claim of {pod} is not bound.";
        NodeSilent: "{node} が答えない。", "{node} does not answer.";
        Starting: "{pod} は起動の途中。", "{pod} is starting.";
        StillAttached: "{volume} の VolumeAttachment が残っている。", "{volume} still has a VolumeAttachment.";
        HasSnapshots:
            "{volume} のスナップショットがあるので消せないと、ドライバーが断った。",
            "The driver refuses to delete {volume} while there are snapshots of it.";
        SnapshotInUse:
            "スナップショット {snapshot} から要求 {claim} を作る途中。",
            "{claim} is still to be made from the snapshot {snapshot}.";
        ClaimIsSource: "要求 {claim} は写している途中。", "The claim {claim} is being copied.";
        NodeMissing:
            "{volume} を片づけられるノードがもうない。",
            "The only node that could clean {volume} up is gone.";
        VolumeBound: "{volume} は要求のもの。", "A claim has {volume}.";
        NoDeleter: "{volume} のディスクを消せる者がいない。", "Nobody can delete the disk of {volume}.";
        ClaimInUse: "要求 {claim} は {pod} が使っている。", "The claim {claim} is used by {pod}.";
        UnconfirmedEnd:
            "{pod} は Terminating だが、{node} の kubelet が停止を確認していない。",
            "{pod} is Terminating, and the kubelet on {node} has not confirmed that it stopped.";
        OldPodRemains:
            "同じ名前の {other} が残っているので、{workload} は次を作らない。",
            "{workload} makes no pod while {other} is still there under its name.";
        OldClaimRemains:
            "前の要求 {claim} が消えるまで、{workload} は次を作らない。",
            "{workload} makes no pod while its old claim {claim} is still there.";
        QuotaExceeded:
            "ResourceQuota {name} が新しい Pod を拒否する（上限の超過、または必須の requests や limits の未指定）。",
            "ResourceQuota {name} rejects the new pod: it exceeds the quota, or omits a required request or limit.";
        ClaimDeletionMissed:
            "PVC {claim} は削除済みだが、{workload} かその Pod が変更されるまで次の Pod は作成されない。",
            "PVC {claim} is gone, but {workload} creates no pod until it or one of its pods changes.";
        RolloutWaits:
            "{workload} は新しい Pod が Ready になるまで {other} を残す。",
            "{workload} keeps {other} until the new pod is Ready.";
        Tolerated: "{pod} は {node} の taint をまだ許している。", "{pod} still tolerates the taint of {node}.";
        GracePeriod: "{node} の応答は、まだ遅れているだけ。", "{node} is only late so far.";
        EvictionStopped:
            "黙っているノードが多すぎて、追い出しが止まっている。",
            "Too many nodes are silent, so nobody is evicted.";
        Stalled: "必要な操作が失敗し続けている。", "An operation that it needs fails again and again.";
    }
}

texts! {
    /// Why a rule is there, in the order of [`Rule`](tsunagu_model::cluster::Rule).
    pub(crate) enum Reason {
        NoWrites:
            "クラスターに書くことは etcd に書くこと。過半数のない etcd は何も受け付けないので、taint も追い出しも取り外しも起きない。",
            "To write to the cluster is to write to etcd. Without a quorum etcd takes nothing: no taint, no eviction, no detach.";
        UnknownNode: "操作する相手のノードが存在しなければならない。", "What is asked for must exist.";
        UnknownPod: "操作する相手の Pod が存在しなければならない。", "What is asked for must exist.";
        UnknownClaim: "操作する相手の要求が存在しなければならない。", "What is asked for must exist.";
        UnknownVolume: "操作する相手の実体が存在しなければならない。", "What is asked for must exist.";
        UnknownDriver:
            "このモデルは、ドライバーに何ができるかを知らなければならない。本物のクラスタは受け取り、何も起きない。",
            "The model has to know what a driver can do; a real cluster takes it, and nothing comes of it.";
        UnknownWorkload: "操作する相手が存在しなければならない。", "What is asked for must exist.";
        UnknownSnapshot: "操作する相手のスナップショットが存在しなければならない。", "What is asked for must exist.";
        UnknownAttachment: "VolumeAttachment も呼び出しも、ないものは消せない。", "What is asked for must exist.";
        NameTaken: "一つの名前空間に、同じ種類で同じ名前のものは一つ。", "One namespace, one kind, one name: one object.";
        InvalidModes:
            "ReadWriteOncePod は単独でだけ使える。モードは一つ以上。",
            "ReadWriteOncePod stands alone, and a claim has at least one mode.";
        InvalidSize: "要求の大きさは 0 より大きい。", "A claim asks for more than 0 bytes.";
        ClaimNotBound: "結びつく前の要求の中身は変えられない。", "What a claim says does not change before it is bound.";
        Shrinks:
            "実体は小さくできない。失敗した拡大をあきらめるときも、いまある容量よりは大きく求める。",
            "Volumes do not shrink; giving up a growth that failed still asks for more than there is.";
        NoExpansion:
            "許すかどうかは class の allowVolumeExpansion。作られたときでなく、いまの値を見る。",
            "The class decides by allowVolumeExpansion, as it says now and not as it said when the volume was made.";
        TemplateFrozen:
            "要求は一つずつ大きくする。ひな形を変えるには、Pod を残して StatefulSet を消し、作り直す。",
            "Grow the claims one by one; for another template the StatefulSet is deleted, its pods left, and made anew.";
        NotRunning: "書くのは、動いているプロセス。", "Only a process that runs writes.";
        ReadOnlyHere: "書けないのは readOnly のとき。アクセスモードは書くことを禁じない。", "It is readOnly that forbids to write; an access mode does not.";
        DiskTaken:
            "取り上げられたディスクに fsync は失敗する。しない書き込みは、届かないまま成功したように見える。",
            "On a disk that was taken fsync fails; whoever does not ask never learns that nothing arrived.";
        ClaimMissing: "要求がない Pod は置かれない。", "A pod whose claim does not exist is placed nowhere.";
        ClaimTerminating: "消される途中の要求を、新しい Pod は使えない。", "No new pod may use a claim that is being deleted.";
        UnboundImmediate:
            "Immediate の要求は、Pod を置く前に結びついていなければならない。",
            "A claim of an Immediate class has to be bound before its pod is placed.";
        VolumeLost: "実体を失った要求では、Pod は動けない。", "A pod cannot run on a claim that lost its volume.";
        NodeUnavailable: "taint を許さない Pod は、そのノードに置かれない。", "A pod is not placed on a node whose taint it does not tolerate.";
        SelectorMismatch: "nodeSelector のラベルは全部そろっていなければならない。", "A node must have every label of the nodeSelector.";
        PodsApart: "podAntiAffinity は、同じ仲間を一台に集めない。", "Anti-affinity keeps pods of one kind on different nodes.";
        PodAffinity:
            "podAffinity は、対象の Pod と同じトポロジードメインを要求する。",
            "Required pod affinity needs a matching pod in the same topology domain.";
        TopologySpread:
            "ドメイン間の Pod 数の差は maxSkew まで。デフォルトでは cordon 中や NotReady のノードも数える。",
            "Pod counts may differ between domains by at most maxSkew. By default, cordoned and NotReady nodes count too.";
        HostPortConflict: "同じ hostPort を使える Pod は、ノードごとに 1 つ。", "Only one pod per node can use a hostPort.";
        NoRoom: "要求された資源が空いているノードにだけ置かれる。", "A node must have what the pod requests.";
        SinglePodOnly:
            "ReadWriteOncePod はクラスタ全体で Pod 1 個。消される途中の Pod も数える。",
            "ReadWriteOncePod is one pod in the whole cluster, one that is Terminating included.";
        TooManyVolumes:
            "ノードごとのディスクの数は、ドライバーが告げた数まで。数えるのはスケジューラーだけ。",
            "The driver says how many disks a node takes, and only the scheduler counts.";
        VolumeAffinity:
            "実体は作られた場所から動かない。Pod がそこへ行くしかない。",
            "A volume does not leave the place where it was made; the pod has to go there.";
        NoVolumeToBind:
            "結びつけられる実体があるか、その場所に作れるノードにだけ置かれる。",
            "A node must have a free volume within reach, or one must be makeable there.";
        VolumeZone: "区画のラベルがある実体は、同じ区画のノードでだけ使える。", "A volume with a zone label is used in that zone only.";
        EventMissed:
            "置けなかった Pod は知らせを待つ。取りこぼしても、5 分から 5 分半でもう一度試される。",
            "A pod that was not placed waits for an event; if that is missed, it is tried again after 5 to 5½ minutes.";
        VolumesPending: "Pod を置くのは、実体ができてから。", "A pod is assigned when its volumes are made.";
        UnknownClass: "ない class では誰も作れない。class が書かれれば進む。", "Without its class nobody makes a volume; once the class is there it goes on.";
        NoClass: "class のない要求には、空きの実体が要る。探し直すのは 15 秒ごと。", "A claim without a class needs a free volume, and is looked at again every 15 s.";
        NoProvisioner:
            "no-provisioner の class では、管理者が置いた実体だけを使う。",
            "With no-provisioner there are only the volumes that an administrator made.";
        VolumeTaken:
            "claimRef の uid が決める。同じ名前で作り直した要求は、別の要求。",
            "The uid in claimRef decides: a claim made again under its name is another.";
        VolumeDeleting: "消される実体には、もう結びつけない。", "What is being deleted is bound to nothing more.";
        VolumeTooSmall:
            "実体は要求より大きくてもよいが、小さくてはならない。10G は 10Gi より小さい。",
            "A volume may be larger than was asked and never smaller; 10G is less than 10Gi.";
        ClassMismatch:
            "名指しても class は同じでなければならない。class を書かない要求には、既定の class が書き込まれる。",
            "Naming a volume does not do away with the class, and a claim that writes none is given the default.";
        AttributesMismatch:
            "名指しても volumeAttributesClassName は同じでなければならない。",
            "Naming a volume does not do away with its attributes class.";
        VolumeModeMismatch:
            "ファイルシステムと生のブロックデバイスは、取り替えがきかない。",
            "A file system and a raw block device do not stand in for each other.";
        AccessModesMismatch:
            "実体には、要求のアクセスモードが全部なければならない。",
            "A volume must have every access mode of its claim.";
        LabelsMismatch:
            "selector のラベルは全部そろっていなければならない。",
            "A volume must have every label that the selector asks for.";
        SelectorUnsupported:
            "selector は、すでにある実体を選ぶためのもの。",
            "A selector chooses among the volumes that there are.";
        WaitsForFirstConsumer:
            "WaitForFirstConsumer では、ノードを書き込むのはスケジューラーだけ。nodeName はそれを飛ばす。",
            "With WaitForFirstConsumer only the scheduler writes the node, and nodeName bypasses it.";
        SourceUnsupported:
            "スナップショットやクローンから作れるかは、ドライバーの能力による。",
            "Whether volumes are made from snapshots or claims is a capability of the driver.";
        SourceMissing: "元になるものは、要求と同じ名前空間で探される。", "A source is looked for in the claim's own namespace.";
        SourceNotReady:
            "結びついた要求か、readyToUse のスナップショットからだけ作れる。なるまで試し続ける。",
            "Only a bound claim or a snapshot that is readyToUse can be copied; until then it is tried again.";
        OtherDriver: "中身を読めるのは、それを作ったドライバーだけ。class は違ってもよい。", "Only the driver that made it can read it; the class may be another.";
        SourceLarger:
            "スナップショットなら restoreSize、クローンなら元の要求の大きさより小さくできない。",
            "Not less than restoreSize of a snapshot, or than the request of the claim that is cloned.";
        SourceMode: "ファイルシステムと生のブロックは、写しても互いに変わらない。", "A copy of a file system is one, and a copy of a block device is one.";
        SourceElsewhere:
            "写しを作れる場所は元で決まる。スケジューラーはそれを知らずにノードを選ぶ。",
            "Where a copy can be made is decided by its source, of which the scheduler knows nothing.";
        NoSnapshotClass:
            "名指した class があるか、そのドライバーの既定の class がただ一つあること。",
            "The class that it names, or the one default of the driver.";
        SnapshotUnsupported: "スナップショットは、どのドライバーにもあるわけではない。", "Not every driver takes snapshots.";
        SnapshotUnderWay: "取れた時点で中身は決まるが、使えるのは写し終わってから。", "Its contents are settled when it is taken; it can be used when they are copied.";
        ManyNodesUnsupported:
            "ディスクのファイルシステムは、何台ものノードから書くようにはできていない。",
            "A file system on a disk is not made for writers on many nodes.";
        EmptyReadOnly:
            "読むだけのディスクに意味があるのは、スナップショットやほかの要求から作るとき。",
            "A disk for readers only makes sense when it is made from a snapshot or another claim.";
        SizeOutOfRange:
            "大きさには限りがある。小さい要求に書き直せば、そこから進む。",
            "Drivers have limits; a smaller request goes on from there.";
        TopologyNotAllowed:
            "allowedTopologies のキーは、ドライバーがノードに付けるキーでなければならない。",
            "The key in allowedTopologies has to be the one that the driver registers.";
        NoResizer:
            "class が許しても、大きくするのはドライバーの external-resizer。",
            "Whatever the class allows, it is the driver's external-resizer that does it.";
        Growing: "ディスクが先、ファイルシステムがあと。", "The disk comes first, the file system then.";
        OfflineOnly:
            "ノードに繋がったままでは大きくできないドライバーがある。Pod を止めれば進む。",
            "Some drivers let grow only what is at no node; it goes on when the pods are gone.";
        NodeResizePending:
            "ファイルシステムは、書ける Pod に見せているノードの kubelet が大きくする。",
            "The kubelet that mounts it for a pod that may write makes the file system larger.";
        AttachedElsewhere:
            "繋がっていると確かめられているあいだは、次のノードに繋がない。Multi-Attach のイベントは一度だけ書かれ、1 時間で消える。",
            "While a volume is known to be at one node, the next one waits. The Multi-Attach event is written once, and is gone after an hour.";
        HeldElsewhere: "不確かな接続では、断るのはドライバーの役目。", "Where an attachment is uncertain, it is the driver that refuses.";
        LimitReached:
            "告げた数より実際に入る数が少ないと、繋ぐ段になって失敗する。",
            "When a machine takes fewer disks than was told, it shows only when attaching.";
        ModesConflict: "CSI への翻訳では、この組だけが決まらない。", "This pair has no translation to CSI.";
        AttachmentDeleting:
            "VolumeAttachment は実体とノード名の組に一つ。前のものが消えてから次ができる。",
            "One VolumeAttachment for a volume and a node's name: the old one goes first.";
        VolumeMarked: "消される実体は、見えている Pod には見え続け、次のノードには繋がらない。", "A volume that is being deleted stays with the pods that see it and goes to no other node.";
        NodeGone: "Node がなければ、ドライバーは繋ぐ相手を知らない。", "Without its Node the driver does not know where to attach.";
        CallFailed: "失敗した呼び出しのあとは、実際にどうなったか分からない。", "After a failed call nobody knows what it did.";
        BackOff: "失敗するたびに、次までの間は倍になる。", "The delay doubles with every failure.";
        CallUnderWay: "一つの実体について、呼び出しは同時に一つ。", "One call about a volume at a time.";
        StillInUse:
            "使われているうちは外さない。待つのをやめるのは、Ready でないノードに 6 分待ったあとか、out-of-service の印が付いたとき。",
            "A volume in use is not detached, unless its node is not Ready and six minutes are over, or it is out of service.";
        MachineGone:
            "ないものから外すのは成功のはずだが、そう答えないドライバーもある。",
            "Detaching from what is gone should succeed, but not every driver says so.";
        StillWanted:
            "Pod が API にあり、コンテナが動いていると最後に報告されていれば、求めていると数える。6 分も数え始めない。",
            "A pod that is in the API and was last reported as running counts, and the six minutes do not begin.";
        NotReportedInUse:
            "kubelet は、使うと報告してからでないと繋がったかを見ない。",
            "A kubelet reports that it will use a volume before it looks whether it is attached.";
        NotAttached: "繋がっていないものは見せられない。", "What is not attached cannot be mounted.";
        OtherMachine: "名前は同じでも、ディスクは前の機械にある。", "The name is the same, but the disk is at the machine that was.";
        AffinityHere: "スケジューラーを飛ばしても、kubelet がもう一度確かめる。", "Whoever bypasses the scheduler still meets the kubelet's own check.";
        SinglePodHere: "同じノードの中では、kubelet が Pod を数える。", "Within one node it is the kubelet that counts pods.";
        SecondTarget:
            "CSI の SINGLE_NODE_WRITER は、文字通りには Pod 1 個。Kubernetes の ReadWriteOnce はノード 1 台で、食い違いを許すのはドライバー。",
            "To the letter SINGLE_NODE_WRITER is one pod, while ReadWriteOnce is one node; most drivers look away.";
        ClaimUnbound: "結びついていない要求には、見せる実体がない。", "A claim that is not bound has no volume to mount.";
        NodeSilent: "そのノードのことは、その kubelet にしかできない。", "What a node has to do only its kubelet can.";
        Starting: "実体を見せてから、コンテナを起こす。", "Volumes are mounted first, then containers start.";
        StillAttached: "繋がっている実体は消さない。", "A volume that is attached is not deleted.";
        HasSnapshots: "スナップショットが元のディスクに頼るドライバーがある。", "With some drivers a snapshot lives on the disk of which it was taken.";
        SnapshotInUse: "作っている途中の元は消えない。", "What is being copied does not go.";
        ClaimIsSource: "作っている途中の元は消えない。終われば、元が消えても写しは残る。", "What is being copied does not go; once it is, the copy stays without it.";
        NodeMissing: "ノードの中のディスクは、そのノードでしか片づけられない。", "A disk inside a node is cleaned up there or nowhere.";
        VolumeBound: "要求と結びついているあいだ、pv-protection が実体を残す。", "While a claim has it, pv-protection keeps the volume.";
        NoDeleter:
            "Delete と書いてあっても、消す者のいない実体は Failed になって残る。",
            "Delete or not: where nobody deletes disks, the volume is Failed and stays.";
        ClaimInUse:
            "置かれた Pod があるあいだ、終わった Pod でも、pvc-protection が要求を残す。",
            "While a pod with a node is there, be it finished, pvc-protection keeps the claim.";
        UnconfirmedEnd:
            "消された Pod が終わったと言えるのは、その kubelet、強制削除、Node の削除、out-of-service だけ。",
            "Only its kubelet, a forced deletion, the end of the Node or the out-of-service taint ends such a pod.";
        OldPodRemains:
            "StatefulSet では名前が身元。同じ名前の Pod は二つ作らない。",
            "In a StatefulSet a name is an identity: there are never two pods of it.";
        OldClaimRemains:
            "whenScaled が Delete なら、要求は Pod のあとに消える。増やすときは、それを待って空の実体から始める。",
            "With whenScaled: Delete a claim goes after its pod; scaling up waits for that and begins with an empty volume.";
        QuotaExceeded:
            "ResourceQuota は作成時にだけ検査される。実行中の Pod でも、再作成は拒否されることがある。",
            "Quotas are checked only on creation, so the replacement of a running pod can be rejected.";
        ClaimDeletionMissed:
            "StatefulSet コントローラーは PVC を監視しないため、PVC が削除されても同期しない。",
            "The StatefulSet controller does not watch PVCs, so deleting one does not trigger a sync.";
        RolloutWaits:
            "RollingUpdate は新しい Pod を待ってから古い Pod を消す。一つの実体を取り合うと、どちらも進まない。古い Pod を消しても、古い版が実体を取り返すことがある。",
            "A RollingUpdate waits for the new pod before it ends the old one; over one volume neither gets on. If the old pod is deleted, its version may take the volume back.";
        Tolerated: "何も書かない Pod は 300 秒許す。", "A pod that says nothing tolerates it for 300 s.";
        GracePeriod: "40 秒から 60 秒の沈黙で、ノードは失われたことになる。", "After 40 to 60 s of silence a node counts as lost.";
        EvictionStopped:
            "全部が黙ったなら、故障しているのはこちらのネットワークかもしれない。",
            "When everything is silent, it may be the network here that is broken.";
        Stalled:
            "失敗した操作は、原因が直るまで、間隔を延ばしながら繰り返される。",
            "What fails is tried again, after ever longer delays, until its cause is repaired.";
    }
}
