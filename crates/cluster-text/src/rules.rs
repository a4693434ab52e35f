//! Messages for rejected and blocked operations, and the rationale for each rule.

use tsunagu_i18n::texts;

texts! {
    /// The message for each rule, with placeholders for object names, in the order of
    /// [`Rule`](tsunagu_model::cluster::Rule).
    pub(super) enum BlockerText {
        ApiNotWritable:
            "API サーバーが書き込みを受け付けない。",
            "The API server is not accepting writes.";
        NodeNotFound: "そのノードは存在しない。", "The node does not exist.";
        PodNotFound: "その Pod は存在しない。", "The pod does not exist.";
        ClaimNotFound: "その PVC は存在しない。", "The PVC does not exist.";
        VolumeNotFound: "その PV は存在しない。", "The PV does not exist.";
        DriverNotFound: "ドライバー {name} は存在しない。", "Driver {name} does not exist.";
        WorkloadNotFound:
            "その Deployment または StatefulSet は存在しない。",
            "The workload does not exist.";
        AttachmentNotFound:
            "{node} の {volume} には、VolumeAttachment も実行中の呼び出しもない。",
            "There is no attachment or pending call for {volume} on {node}.";
        AlreadyExists:
            "{name} という名前はすでに使われている。",
            "The name {name} is already in use.";
        InvalidAccessModes:
            "{name} のアクセスモードが空か、併用できない組み合わせになっている。",
            "The access modes of {name} are missing or cannot be combined.";
        InvalidSize: "{name} のサイズが 0 以下になっている。", "The size of {name} is zero or negative.";
        UnboundClaimImmutable:
            "PVC {claim} はまだバインドされていない。",
            "PVC {claim} is not bound.";
        ShrinkForbidden:
            "PVC {claim} の要求サイズは、現在の容量以下には減らせない。",
            "The requested size of {claim} must be greater than its current capacity.";
        ExpansionNotAllowed:
            "PVC {claim} の StorageClass は拡張を許可していない。",
            "The StorageClass of {claim} does not allow expansion.";
        ClaimTemplateImmutable:
            "{workload} の volumeClaimTemplates は変更できない。",
            "The volumeClaimTemplates of {workload} are immutable.";
        PodNotRunning: "{pod} のプロセスは動いていない。", "The process of {pod} is not running.";
        ReadOnlyMount:
            "{pod} は {volume} を読み取り専用でマウントしている。",
            "{pod} mounts {volume} read-only.";
        DiskDetached:
            "{volume} はもう {node} にアタッチされていない。",
            "{volume} is no longer attached to {node}.";
        ClaimMissing: "{pod} の PVC が存在しない。", "{pod} uses a PVC that does not exist.";
        ClaimTerminating: "{pod} の PVC は削除中。", "{pod} uses a PVC that is being deleted.";
        UnboundImmediateClaim:
            "{pod} の PVC がまだバインドされていない。",
            "{pod} uses a PVC that is not bound yet.";
        VolumeLost:
            "PVC のバインド先の PV が存在しない。",
            "The PVC is bound to a PV that does not exist.";
        NodeUnavailable:
            "cordon 中、NotReady、または許容されないテイントがあるノード: {count} 台。",
            "Nodes that are cordoned, tainted or not Ready: {count}.";
        NodeAffinityMismatch:
            "nodeSelector またはノードアフィニティに一致しないノード: {count} 台。",
            "Nodes that do not match the nodeSelector or node affinity: {count}.";
        PodAntiAffinity:
            "Pod アンチアフィニティに違反するノード: {count} 台。",
            "Nodes ruled out by pod anti-affinity: {count}.";
        PodAffinity:
            "Pod アフィニティを満たさないノード: {count} 台。",
            "Nodes that do not satisfy the pod affinity: {count}.";
        TopologySpread:
            "トポロジー分散制約に違反するノード: {count} 台。",
            "Nodes ruled out by topology spread constraints: {count}.";
        HostPortConflict:
            "hostPort が使用中のノード: {count} 台。",
            "Nodes where the hostPort is in use: {count}.";
        InsufficientResources:
            "リソースが不足しているノード: {count} 台。",
            "Nodes with insufficient resources: {count}.";
        ReadWriteOncePodConflict:
            "{pod} の PVC は ReadWriteOncePod で、ほかの Pod が使用中。",
            "{pod} needs a ReadWriteOncePod PVC that another pod is using.";
        MaxVolumeCount:
            "ボリューム数が上限に達したノード: {count} 台。",
            "Nodes at their volume limit: {count}.";
        VolumeNodeAffinityConflict:
            "{pod} の PV にアクセスできないノード: {count} 台。",
            "Nodes that cannot access the PV of {pod}: {count}.";
        NoVolumeToBind:
            "{pod} が使える PV がなく、プロビジョニングもできないノード: {count} 台。",
            "Nodes where no PV can be bound or provisioned for {pod}: {count}.";
        VolumeZoneConflict:
            "PV のゾーン外のノード: {count} 台。",
            "Nodes outside the PV's zone: {count}.";
        VolumesPending:
            "PV がまだプロビジョニングされていない。",
            "The volumes are not provisioned yet.";
        StorageClassNotFound:
            "その StorageClass は存在しない。",
            "The StorageClass does not exist.";
        NoStorageClass:
            "PVC {claim} に合う空きの PV がなく、StorageClass の指定もない。",
            "No available PV matches {claim}, and it has no StorageClass.";
        NoProvisioner:
            "PVC {claim} の StorageClass にはプロビジョナーがない。",
            "The StorageClass of {claim} has no provisioner.";
        // The parentheses quote the PV controller's message, so that users can search for it.
        VolumeAlreadyBound:
            "PVC {claim} が指定した PV は、別の PVC のもの（already bound to a different claim）。",
            "The PV specified by {claim} belongs to another PVC (already bound to a different claim).";
        VolumeDeleting:
            "PVC {claim} が指定した PV は削除中。",
            "The PV specified by {claim} is being deleted.";
        VolumeTooSmall:
            "PVC {claim} が指定した PV は小さすぎる（requested PV is too small）。",
            "The PV specified by {claim} is too small (requested PV is too small).";
        StorageClassMismatch:
            "PVC {claim} が指定した PV は、StorageClass が違う（storageClassName does not match）。",
            "The PV specified by {claim} has a different StorageClass (storageClassName does not match).";
        AttributesMismatch:
            "PVC {claim} が指定した PV は、volumeAttributesClassName が違う。",
            "The PV specified by {claim} has a different volumeAttributesClassName.";
        VolumeModeMismatch:
            "PVC {claim} が指定した PV は、volumeMode が違う（incompatible volumeMode）。",
            "The PV specified by {claim} has a different volumeMode (incompatible volumeMode).";
        AccessModesMismatch:
            "PVC {claim} が指定した PV には、必要なアクセスモードがない（incompatible accessMode）。",
            "The PV specified by {claim} lacks a requested access mode (incompatible accessMode).";
        LabelsMismatch:
            "{volume} のラベルが PVC {claim} の selector に一致しない。",
            "The labels of {volume} do not match the selector of {claim}.";
        SelectorUnsupported:
            "PVC {claim} には selector があり、プロビジョニングできない。",
            "{claim} has a selector, so it cannot be dynamically provisioned.";
        WaitForFirstConsumer:
            "PVC {claim} は、スケジューラーがノードを選ぶのを待っている。",
            "PVC {claim} is waiting for the scheduler to select a node.";
        SourceUnsupported:
            "ドライバーはこのデータソースに対応していない。",
            "The driver does not support this kind of data source.";
        SourceMissing:
            "データソースがこの名前空間に存在しない。",
            "The data source does not exist in this namespace.";
        SourceNotReady:
            "データソースが準備中か、削除中。",
            "The data source is not ready yet, or is being deleted.";
        SourceDriverMismatch:
            "データソースは別のドライバーに属している。",
            "The data source belongs to a different driver.";
        SourceTooLarge:
            "PVC {claim} の要求サイズがデータソースより小さい。",
            "{claim} requests less than the size of its data source.";
        SourceVolumeModeMismatch:
            "PVC {claim} の volumeMode がデータソースと違う。",
            "The volumeMode of {claim} differs from that of its data source.";
        SourceTopologyMismatch:
            "ドライバーが拒否した。PVC {claim} はデータソースと別のゾーンには作成できない。",
            "The driver cannot provision {claim} outside the zone of its data source.";
        MultiNodeUnsupported:
            "PVC {claim} は複数ノードからのアクセスを要求しているが、ドライバーが対応していない。",
            "PVC {claim} requests multi-node access, which the driver does not support.";
        ReadOnlyWithoutSource:
            "PVC {claim} は空の読み取り専用ボリュームを要求しているが、ドライバーが対応していない。",
            "PVC {claim} requests an empty read-only volume, which the driver does not support.";
        SizeOutOfRange:
            "PVC {claim} のサイズはドライバーの対応範囲外。",
            "PVC {claim} requests a size that the driver does not support.";
        TopologyNotAllowed:
            "PVC {claim} の StorageClass が許可するトポロジーを、ドライバーが認識しない。",
            "The StorageClass of {claim} allows no topology known to the driver.";
        NoResizer:
            "{volume} は外部コントローラーによる拡張を待っているが、このドライバーにはそのコントローラーがない。",
            "{volume} is waiting for an external controller to expand it, but its driver has none.";
        Resizing: "{volume} を拡張中。", "{volume} is being expanded.";
        OfflineExpansionOnly:
            "ドライバーが使用中の {volume} の拡張を拒否した。",
            "The driver cannot expand {volume} while it is in use.";
        FileSystemResizePending:
            "{volume} のディスクは拡張済み。ファイルシステムはマウント時に拡張される。",
            "{volume} was expanded; its filesystem is resized when it is mounted.";
        AttachedElsewhere:
            "{volume} は {holder} にアタッチされている。同時に 1 台のノードにしかアタッチできない。",
            "{volume} is attached to {holder} and allows only one node at a time.";
        PublishedToAnotherNode:
            "{volume} は {holder} にアタッチ済みのため、ドライバーが拒否した。",
            "The driver rejects the call: {volume} is attached to {holder}.";
        AttachLimitReached:
            "{node} はボリューム数の上限に達している。",
            "{node} is at its volume limit.";
        AccessModesConflict:
            "{volume} の ReadOnlyMany と ReadWriteOnce は、CSI では併用できない。",
            "{volume} combines ReadOnlyMany and ReadWriteOnce, which CSI does not support.";
        AttachmentDeleting:
            "{volume} と {node} の古い VolumeAttachment がまだ削除中。",
            "The old VolumeAttachment for {volume} on {node} is still being deleted.";
        VolumeMarkedForDeletion:
            "{volume} は削除中のため、新たにアタッチできない。",
            "{volume} is being deleted and can no longer be attached.";
        NodeDeleted: "Node {node} はもう存在しない。", "Node {node} no longer exists.";
        CallFailed: "ドライバーへの呼び出しが失敗した。", "A call to the driver failed.";
        BackOff: "再試行までバックオフ中。", "Backing off before the next retry.";
        OperationPending:
            "{node} の {volume} に対する呼び出しが実行中。",
            "A call for {volume} on {node} is in progress.";
        StillInUse:
            "{volume} は {node} で使用中と報告されたままだ。",
            "{volume} is still reported as in use on {node}.";
        InstanceNotFound:
            "{volume} のデタッチ元のマシンを、ドライバーが見つけられない。",
            "The driver cannot find the machine to detach {volume} from.";
        StillDesired:
            "{node} の {pod} には、まだボリュームが必要だと見なされている。",
            "{pod} on {node} is still considered to need the volume.";
        NotReportedInUse:
            "{node} は {volume} をまだ使用中と報告していない。",
            "{node} has not yet reported {volume} as in use.";
        NotAttached:
            "{volume} は {node} にアタッチされていない。",
            "{volume} is not attached to {node}.";
        AttachedToOldInstance:
            "{volume} は、同じ {node} という名前だった以前のマシンにアタッチされている。",
            "{volume} is attached to a previous machine that was also named {node}.";
        MountNodeAffinityMismatch:
            "{node} からは {volume} にアクセスできない。",
            "{volume} is not accessible from {node}.";
        ReadWriteOncePodInUse:
            "{volume} は ReadWriteOncePod で、{node} のほかの Pod が使用中。",
            "{volume} is ReadWriteOncePod, and another pod on {node} is using it.";
        SecondTargetPath:
            "ドライバーは、{node} の 2 つ目の Pod が {volume} をマウントするのを許可しない。",
            "The driver does not allow a second pod on {node} to mount {volume}.";
        ClaimUnbound:
            "{pod} の PVC がバインドされていない。",
            "{pod} uses a PVC that is not bound.";
        NodeUnreachable: "{node} が応答しない。", "{node} is unreachable.";
        ContainerCreating: "{pod} は起動中。", "{pod} is starting.";
        StillAttached:
            "{volume} の VolumeAttachment が残っている。",
            "{volume} still has a VolumeAttachment.";
        ClaimIsSource:
            "PVC {claim} はクローンのソースとして使用中。",
            "PVC {claim} is being cloned.";
        NodeMissing:
            "{volume} をクリーンアップできるノードがもう存在しない。",
            "The only node that could clean up {volume} no longer exists.";
        VolumeBound: "{volume} は PVC にバインドされている。", "{volume} is bound to a PVC.";
        NoDeleter:
            "{volume} のディスクを削除できるプラグインがない。",
            "No plugin can delete the backing volume of {volume}.";
        ClaimInUse: "PVC {claim} は {pod} が使用中。", "PVC {claim} is in use by {pod}.";
        TerminationUnconfirmed:
            "{pod} は Terminating だが、{node} の kubelet が停止を確認していない。",
            "{pod} is Terminating, and the kubelet on {node} has not confirmed that it stopped.";
        OldPodRemains:
            "同名の {other} が残っているため、{workload} は代わりの Pod を作成しない。",
            "{workload} cannot create a replacement while {other} still exists.";
        OldClaimRemains:
            "古い PVC {claim} が削除されるまで、{workload} は Pod を作成しない。",
            "{workload} cannot create the pod while the old PVC {claim} still exists.";
        QuotaExceeded:
            "ResourceQuota {name} が新しい Pod を拒否する（上限の超過、または必須の requests や limits の未指定）。",
            "ResourceQuota {name} rejects the new pod: it exceeds the quota, or omits a required request or limit.";
        ClaimDeletionMissed:
            "PVC {claim} は削除済みだが、{workload} かその Pod が変更されるまで次の Pod は作成されない。",
            "PVC {claim} was deleted, but no pod is created until {workload} or one of its pods changes.";
        RolloutWaiting:
            "{workload} は新しい Pod が Ready になるまで {other} を残す。",
            "{workload} keeps {other} until the new pod is Ready.";
        TaintTolerated:
            "{pod} は {node} のテイントをまだ許容している。",
            "{pod} still tolerates the taint on {node}.";
        NodeMonitorGracePeriod:
            "{node} はまだ猶予期間内。",
            "{node} is still within its grace period.";
        EvictionStopped:
            "応答しないノードが多すぎるため、退避が停止している。",
            "Too many nodes are unreachable, so evictions have stopped.";
        Stalled: "必要な操作が失敗し続けている。", "A required operation keeps failing.";
    }
}

texts! {
    /// The rationale for each rule, in the order of [`Rule`](tsunagu_model::cluster::Rule).
    pub(crate) enum Reason {
        ApiNotWritable:
            "クラスターへの書き込みはすべて etcd に保存される。クォーラムを失った etcd は書き込めないため、テイントも退避もデタッチも行われない。",
            "Every cluster write goes to etcd. Without quorum, etcd accepts none, so nothing is tainted, evicted or detached.";
        NodeNotFound: "対象のノードが存在する必要がある。", "The node must exist.";
        PodNotFound: "対象の Pod が存在する必要がある。", "The pod must exist.";
        ClaimNotFound: "対象の PVC が存在する必要がある。", "The PVC must exist.";
        VolumeNotFound: "対象の PV が存在する必要がある。", "The PV must exist.";
        DriverNotFound:
            "シミュレートできるのは既知のドライバーだけだ。実際のクラスターはオブジェクトを受け付けるが、何も起きない。",
            "The simulator supports only known drivers. A real cluster accepts the object, and nothing happens.";
        WorkloadNotFound: "対象のワークロードが存在する必要がある。", "The workload must exist.";
        AttachmentNotFound:
            "対象の VolumeAttachment または呼び出しが存在する必要がある。",
            "The VolumeAttachment or call must exist.";
        AlreadyExists:
            "同じ名前空間では、同じ種類のオブジェクトに同じ名前は付けられない。",
            "Names are unique per kind within a namespace.";
        InvalidAccessModes:
            "PV と PVC には、アクセスモードが 1 つ以上必要だ。ReadWriteOncePod はほかのモードと併用できない。",
            "A PV or PVC needs at least one access mode, and ReadWriteOncePod cannot be combined with others.";
        InvalidSize:
            "PVC の要求サイズは 0 より大きくする。",
            "A PVC must request more than 0 bytes.";
        UnboundClaimImmutable:
            "バインド前の PVC の spec は変更できない。",
            "The spec of a PVC cannot change before it is bound.";
        ShrinkForbidden:
            "ボリュームは縮小できない。失敗した拡張を取り消すときも、現在の容量より大きい値を指定する。",
            "Volumes cannot shrink. Even after a failed expansion, the request must exceed the current capacity.";
        ExpansionNotAllowed:
            "拡張の可否は StorageClass の allowVolumeExpansion で決まる。作成時ではなく現在の値が使われる。",
            "The current allowVolumeExpansion of the StorageClass applies, not its value at provisioning time.";
        ClaimTemplateImmutable:
            "PVC は 1 つずつ拡張する。テンプレートを変えるには、Pod を残して StatefulSet を削除し、再作成する。",
            "Expand each PVC individually. To change the template, delete the StatefulSet, orphaning its pods, and recreate it.";
        PodNotRunning: "書き込めるのは実行中のプロセスだけ。", "Only a running process can write.";
        ReadOnlyMount:
            "書き込みを禁止するのは readOnly で、アクセスモードではない。",
            "Writes are prevented by readOnly, not by access modes.";
        DiskDetached:
            "デタッチされたディスクでは fsync が失敗する。fsync しない書き込みは、失われても成功したように見える。",
            "On a detached disk, fsync fails. Without fsync, lost writes appear to succeed.";
        ClaimMissing:
            "PVC が存在しない Pod はスケジュールされない。",
            "A pod cannot be scheduled if its PVC does not exist.";
        ClaimTerminating:
            "削除中の PVC を、新しい Pod は使えない。",
            "New pods cannot use a PVC that is being deleted.";
        UnboundImmediateClaim:
            "Immediate の PVC は、Pod のスケジュール前にバインドされている必要がある。",
            "With Immediate binding, a PVC must be bound before its pod is scheduled.";
        VolumeLost:
            "PV を失った PVC では、Pod は起動できない。",
            "A pod cannot run with a PVC that has lost its PV.";
        NodeUnavailable:
            "テイントを許容しない Pod は、そのノードにスケジュールされない。",
            "A pod is not scheduled on a node with a taint that it does not tolerate.";
        NodeAffinityMismatch:
            "ノードは、nodeSelector と必須のノードアフィニティの両方を満たす必要がある。",
            "A node must match both the pod's nodeSelector and its required node affinity.";
        PodAntiAffinity:
            "podAntiAffinity は、対象の Pod を別々のトポロジードメインに配置する。",
            "Required pod anti-affinity keeps matching pods in different topology domains.";
        PodAffinity:
            "podAffinity は、対象の Pod と同じトポロジードメインを要求する。",
            "Required pod affinity needs a matching pod in the same topology domain.";
        TopologySpread:
            "ドメイン間の Pod 数の差は、maxSkew までしか許されない。デフォルトでは cordon 中や NotReady のノードも数える。",
            "Pod counts may differ between domains by at most maxSkew. By default, cordoned and NotReady nodes count too.";
        HostPortConflict:
            "同じ hostPort を使える Pod は、ノードごとに 1 つ。",
            "Only one pod per node can use a hostPort.";
        InsufficientResources:
            "Pod は、要求したリソースに空きがあるノードにだけスケジュールされる。",
            "A node must have enough free resources for the pod's requests.";
        ReadWriteOncePodConflict:
            "ReadWriteOncePod の PVC を使える Pod は、クラスター全体で 1 つだけだ。Terminating の Pod も数える。",
            "ReadWriteOncePod allows one pod in the whole cluster, and Terminating pods count.";
        MaxVolumeCount:
            "ノードごとのボリューム数の上限はドライバーが報告する。この上限を検査するのは、スケジューラーだけだ。",
            "The driver reports each node's volume limit, and only the scheduler enforces it.";
        VolumeNodeAffinityConflict:
            "ボリュームは作成された場所から移動できない。Pod をそこに配置するしかない。",
            "A volume stays where it was provisioned, so the pod must run there.";
        NoVolumeToBind:
            "そのノードで使える PV が存在するか、動的にプロビジョニングできる必要がある。",
            "A node needs access to an available PV, or to one that can be dynamically provisioned.";
        VolumeZoneConflict:
            "ゾーンのラベルがある PV は、同じゾーンのノードでしか使えない。",
            "A PV with a zone label can be used only in that zone.";
        VolumesPending:
            "Pod のノードが確定するのは、プロビジョニングの完了後。",
            "A pod is bound to its node only after its volumes are provisioned.";
        StorageClassNotFound:
            "プロビジョニングには StorageClass が必要だ。StorageClass を作成すれば再開する。",
            "Provisioning needs the StorageClass, and resumes once it is created.";
        NoStorageClass:
            "StorageClass のない PVC には、空きの PV が必要だ。バインドは 15 秒ごとに再試行される。",
            "A PVC without a StorageClass needs an available PV, and is retried every 15 s.";
        NoProvisioner:
            "プロビジョナーのない StorageClass は、管理者が作成した PV だけを使う。",
            "A StorageClass without a provisioner uses only statically provisioned PVs.";
        VolumeAlreadyBound:
            "claimRef は uid で照合される。同名で再作成しても、別の PVC として扱われる。",
            "claimRef matches by uid, so a PVC recreated with the same name is a different PVC.";
        VolumeDeleting:
            "削除中の PV にはバインドできない。",
            "A PV that is being deleted cannot be bound.";
        VolumeTooSmall:
            "PV の容量は要求サイズ以上が必要。10G は 10Gi より小さい。",
            "A PV must be at least as large as the request; 10G is less than 10Gi.";
        StorageClassMismatch:
            "PV を名前で指定しても、StorageClass は一致する必要がある。StorageClass を省略した PVC には、デフォルトが設定される。",
            "The StorageClass must match even if the PVC specifies a PV. A PVC that omits it gets the default.";
        AttributesMismatch:
            "PV を名前で指定しても、volumeAttributesClassName は一致する必要がある。",
            "volumeAttributesClassName must match even if the PVC specifies a PV.";
        VolumeModeMismatch:
            "ファイルシステムと raw ブロックデバイスに互換性はない。",
            "A filesystem and a raw block device are not interchangeable.";
        AccessModesMismatch:
            "PV には、PVC のアクセスモードがすべて必要。",
            "A PV must have every access mode that the PVC requests.";
        LabelsMismatch:
            "PV には、selector のラベルがすべて必要。",
            "A PV must have every label in the selector.";
        SelectorUnsupported:
            "selector は既存の PV を選ぶためのもの。",
            "A selector only chooses among existing PVs.";
        WaitForFirstConsumer:
            "WaitForFirstConsumer では、スケジューラーだけがノードを選ぶ。nodeName を指定した Pod は、スケジューラーを経由しない。",
            "With WaitForFirstConsumer, only the scheduler selects the node, and nodeName bypasses it.";
        SourceUnsupported:
            "クローンができるかは、ドライバーの機能による。",
            "Cloning PVCs is an optional driver capability.";
        SourceMissing:
            "データソースは PVC と同じ名前空間から検索される。",
            "The data source is looked up in the PVC's namespace.";
        SourceNotReady:
            "データソースにできるのは、バインド済みの PVC だけだ。バインドされるまで、プロビジョニングは再試行される。",
            "The source must be a bound PVC. Provisioning is retried until it is.";
        SourceDriverMismatch:
            "データソースを読めるのは、それを作成したドライバーだけだ。StorageClass は違ってもよい。",
            "Only the driver that created the source can read it. The StorageClass may differ.";
        SourceTooLarge:
            "要求サイズは、クローン元の PVC の要求サイズ以上にする必要がある。",
            "The request must be at least the request of the PVC being cloned.";
        SourceVolumeModeMismatch:
            "コピーしても、ファイルシステムと raw ブロックは相互に変換されない。",
            "Copying does not convert between a filesystem and a block device.";
        SourceTopologyMismatch:
            "コピーを作成できる場所はデータソースで決まる。スケジューラーはそれを考慮せずにノードを選ぶ。",
            "The data source determines where a copy can be provisioned, but the scheduler ignores it.";
        MultiNodeUnsupported:
            "この StorageClass が作るのはブロックディスクで、ReadWriteMany にはできない。",
            "The StorageClass provisions block devices, which cannot be ReadWriteMany.";
        ReadOnlyWithoutSource:
            "読み取り専用のボリュームは、スナップショットやほかの PVC から作成しないと意味がない。",
            "A read-only volume is useful only if it is created from a snapshot or another PVC.";
        SizeOutOfRange:
            "ドライバーにはサイズの制限がある。要求サイズを小さくすれば、処理が再開する。",
            "Drivers have size limits. Reducing the request lets the operation continue.";
        TopologyNotAllowed:
            "allowedTopologies のキーは、ドライバーがノードに登録するキーと一致する必要がある。",
            "The key in allowedTopologies must be the one that the driver registers.";
        NoResizer:
            "StorageClass が許可していても、拡張にはドライバーの external-resizer が必要。",
            "Even if the StorageClass allows expansion, it requires the driver's external-resizer.";
        Resizing:
            "先にディスク、次にファイルシステムが拡張される。",
            "The disk is expanded first, then the filesystem.";
        OfflineExpansionOnly:
            "アタッチ中は拡張できないドライバーがある。Pod を停止すれば、拡張が再開する。",
            "Some drivers expand only detached volumes. Expansion continues once the pods have stopped.";
        FileSystemResizePending:
            "ファイルシステムは、読み書き可能な状態でマウントしているノードの kubelet が拡張する。",
            "The filesystem is expanded by the kubelet that mounts it read-write.";
        AttachedElsewhere:
            "ボリュームが 1 台のノードにアタッチされている間、ほかのノードの Pod は待たされる。Multi-Attach イベントは一度だけ記録され、1 時間で消える。",
            "While a volume is attached to one node, pods on other nodes wait. The Multi-Attach event is recorded once and expires after an hour.";
        PublishedToAnotherNode:
            "アタッチの状態が不確かなとき、呼び出しを拒否するのはドライバーの役目だ。",
            "When the attachment state is uncertain, it is up to the driver to reject the call.";
        AttachLimitReached:
            "実際の上限が報告された値より小さいと、アタッチの段階で失敗する。",
            "If a machine's real limit is lower than reported, the failure appears only on attach.";
        AccessModesConflict:
            "この組み合わせだけは CSI のアクセスモードに変換できない。",
            "This combination maps to no CSI access mode.";
        AttachmentDeleting:
            "VolumeAttachment はボリュームとノード名の組ごとに 1 つしかない。古いものが削除されるまで、次は作成されない。",
            "There is one VolumeAttachment per volume and node name, so the old one must be deleted first.";
        VolumeMarkedForDeletion:
            "削除中の PV は、マウント済みの Pod では使えるが、別のノードにはアタッチされない。",
            "A PV that is being deleted stays mounted in existing pods, but is not attached to another node.";
        NodeDeleted:
            "Node がなければ、ドライバーはアタッチ先を特定できない。",
            "Without the Node object, the driver cannot identify where to attach.";
        CallFailed:
            "呼び出しが失敗すると、実際の状態は不明になる。",
            "After a failed call, the actual state is unknown.";
        BackOff:
            "再試行の間隔は、上限に達するまで失敗のたびに倍になる。",
            "The retry delay doubles with every failure, up to a limit.";
        OperationPending:
            "1 つのボリュームへの呼び出しは、同時に 1 つしか実行されない。",
            "Only one call per volume runs at a time.";
        StillInUse:
            "使用中のボリュームはデタッチされない。ただし、ノードが Ready でなく 6 分が経過した場合と、ノードに out-of-service テイントが付いた場合は除く。",
            "A volume in use is not detached, unless its node is not Ready and six minutes have passed, or the node is tainted out-of-service.";
        InstanceNotFound:
            "存在しないマシンからのデタッチは成功するはずだが、エラーを返すドライバーもある。",
            "Detaching from a deleted machine should succeed, but some drivers return an error.";
        StillDesired:
            "Pod が API に残っていて、最後の報告でも実行中なら、ボリュームはまだ必要と見なされる。そのため、6 分のタイマーは始まらない。",
            "A pod that exists in the API and was last reported as running still needs its volume, so the six-minute timer does not start.";
        NotReportedInUse:
            "kubelet は、ボリュームを使用中と報告してからアタッチを確認する。",
            "The kubelet reports a volume as in use before it checks that the volume is attached.";
        NotAttached:
            "アタッチされていないボリュームはマウントできない。",
            "A volume must be attached before it can be mounted.";
        AttachedToOldInstance:
            "ノード名が同じでも、ディスクは以前のマシンにアタッチされたまま。",
            "The node name is the same, but the disk is attached to the previous machine.";
        MountNodeAffinityMismatch:
            "スケジューラーを経由しなくても、kubelet がノードアフィニティを検査する。",
            "The kubelet checks node affinity too, even if the scheduler is bypassed.";
        ReadWriteOncePodInUse:
            "同じノード内では、kubelet が Pod を 1 つに制限する。",
            "Within a node, the kubelet enforces the single-pod limit.";
        SecondTargetPath:
            "CSI の SINGLE_NODE_WRITER は厳密には Pod 1 個、Kubernetes の ReadWriteOnce はノード 1 台を意味する。多くのドライバーは Pod 1 個の制限を適用しない。",
            "Strictly, SINGLE_NODE_WRITER means one pod, while ReadWriteOnce means one node. Most drivers do not enforce the one-pod limit.";
        ClaimUnbound:
            "バインドされていない PVC には、マウントする PV がない。",
            "An unbound PVC has no volume to mount.";
        NodeUnreachable:
            "ノード上の処理を実行できるのは、そのノードの kubelet だけ。",
            "Only a node's own kubelet can perform operations on that node.";
        ContainerCreating:
            "ボリュームをマウントしてから、コンテナを起動する。",
            "Volumes are mounted first, then containers start.";
        StillAttached:
            "アタッチ中のボリュームは削除されない。",
            "An attached volume is not deleted.";
        ClaimIsSource:
            "クローン元の PVC は、クローンが完了するまで削除されない。完了後は、元の PVC を削除してもコピーは残る。",
            "A PVC is not deleted while it is being cloned. Afterwards, the copy outlives it.";
        NodeMissing:
            "ローカルボリュームは、そのノードでしかクリーンアップできない。",
            "A local volume can be cleaned up only on its own node.";
        VolumeBound:
            "PVC にバインドされている間は、pv-protection が PV の削除を防ぐ。",
            "The pv-protection finalizer blocks deletion while the PV is bound to a PVC.";
        NoDeleter:
            "Delete を指定していても、削除できるプラグインがなければ PV は Failed のまま残る。",
            "Even with the Delete policy, a PV that no plugin can delete remains as Failed.";
        ClaimInUse:
            "スケジュール済みの Pod が PVC を使っている間は、pvc-protection が削除を防ぐ。Pod が Completed でも同じだ。",
            "The pvc-protection finalizer blocks deletion while a scheduled pod, even a Completed one, uses the PVC.";
        TerminationUnconfirmed:
            "Terminating の Pod の削除を完了するには、kubelet の確認、強制削除、Node の削除、out-of-service テイントのいずれかが必要。",
            "A Terminating pod is removed only by its kubelet, force deletion, deletion of the Node, or the out-of-service taint.";
        OldPodRemains:
            "StatefulSet の Pod は一意の識別子を持つ。同名の Pod は同時に 2 つ作成されない。",
            "StatefulSet pods have a unique identity: two pods with the same name never coexist.";
        OldClaimRemains:
            "whenScaled が Delete なら、PVC は Pod の後に削除される。スケールアップはその完了を待ち、空のボリュームで始まる。",
            "With whenScaled: Delete, the PVC is deleted after its pod. Scaling up waits for that and starts with an empty volume.";
        QuotaExceeded:
            "ResourceQuota は作成時にだけ検査される。そのため、今動いている Pod でも、作り直すと拒否されることがある。",
            "Quotas are checked only on creation, so the replacement of a running pod can be rejected.";
        ClaimDeletionMissed:
            "StatefulSet コントローラーは PVC を監視しないため、PVC が削除されても同期しない。",
            "The StatefulSet controller does not watch PVCs, so deleting one does not trigger a sync.";
        RolloutWaiting:
            "RollingUpdate は新しい Pod を待ってから古い Pod を削除する。新旧の Pod が 1 つのボリュームを取り合うとデッドロックになる。古い Pod を削除しても、旧リビジョンがボリュームを再取得することがある。",
            "A RollingUpdate waits for the new pod before deleting the old one, so they deadlock over a single volume. If the old pod is deleted, the old revision may take the volume again.";
        TaintTolerated:
            "デフォルトでは、Pod は到達不能なノードを 300 秒間許容する。",
            "By default, a pod tolerates an unreachable node for 300 s.";
        NodeMonitorGracePeriod:
            "ハートビートが 40〜60 秒途絶えると、ノードは到達不能と見なされる。",
            "A node is marked unreachable after 40 to 60 s without a heartbeat.";
        EvictionStopped:
            "全ノードが応答しないなら、コントロールプレーン側のネットワーク障害かもしれない。",
            "If every node is unreachable, the fault may be in the control plane's own network.";
        Stalled:
            "失敗した操作は、原因が解消されるまでバックオフしながら再試行される。",
            "A failed operation is retried with increasing backoff until its cause is fixed.";
    }
}
