//! Messages for cluster events.

use crate::texts::texts;

texts! {
    /// One message per event kind, in the order of
    /// [`EventKind`](tsunagu_model::cluster::EventKind).
    pub(super) enum EventText {
        TimePassed: "時間が経過した。", "Time passed.";
        NothingToDo: "変更はなかった。", "There was nothing to do.";
        ClaimCreated: "PVC {claim} が作成された。", "PVC {claim} was created.";
        DefaultClassAssigned:
            "PVC {claim} にデフォルトの StorageClass {name} が設定された。",
            "PVC {claim} was assigned the default StorageClass {name}.";
        StorageClassCreated:
            "StorageClass {name} が作成された。",
            "StorageClass {name} was created.";
        VolumeCreated: "PV {volume} が作成された。", "PV {volume} was created.";
        PodCreated: "{pod} が作成された。", "{pod} was created.";
        WorkloadCreated: "{workload} が作成された。", "{workload} was created.";
        TemplateChanged:
            "{workload} のテンプレートが変更された。",
            "The template of {workload} changed.";
        TemplateRestored:
            "{workload} が前のテンプレートにロールバックされた。",
            "{workload} was rolled back to its previous template.";
        StrategyChanged:
            "{workload} の更新戦略が変更された。",
            "The update strategy of {workload} changed.";
        Scaled: "{workload} のレプリカ数が {count} になった。", "{workload} was scaled to {count}.";
        WorkloadDeleted: "{workload} が削除された。", "{workload} was deleted.";
        WaitForFirstConsumer:
            "PVC {claim} は、使用する Pod のノードが決まるのを待つ。",
            "PVC {claim} is waiting for its first consumer to be scheduled.";
        ClaimPending: "PVC {claim} は Pending のまま。", "PVC {claim} stays Pending.";
        Provisioning:
            "PVC {claim} のプロビジョニングをドライバーに要求した。",
            "The driver was asked to provision a volume for {claim}.";
        Provisioned:
            "PVC {claim} 用に {volume} がプロビジョニングされた。",
            "{volume} was provisioned for {claim}.";
        ProvisioningFailed:
            "PVC {claim} のプロビジョニングに失敗した。",
            "The driver failed to provision a volume for {claim}.";
        SelectedNodeCleared:
            "{node} の選択が取り消された。",
            "{node} is no longer the selected node.";
        Bound: "PVC {claim} が {volume} にバインドされた。", "{claim} is bound to {volume}.";
        ExpansionAllowed:
            "StorageClass {name} で拡張が許可された。",
            "StorageClass {name} now allows expansion.";
        ExpansionForbidden:
            "StorageClass {name} で拡張が禁止された。",
            "StorageClass {name} no longer allows expansion.";
        ResizeRequested:
            "PVC {claim} の要求サイズが変更された。",
            "The requested size of PVC {claim} changed.";
        Resizing:
            "{volume} の拡張をドライバーに要求した。",
            "The driver was asked to expand {volume}.";
        VolumeResized:
            "{volume} のディスクが拡張された。",
            "The backing volume of {volume} was expanded.";
        ControllerResizeSkipped:
            "{volume} の容量が更新された。残りの処理はノードが行う。",
            "The capacity of {volume} was updated. The node completes the expansion.";
        VolumeResizeFailed: "{volume} の拡張に失敗した。", "Expansion of {volume} failed.";
        FileSystemResized:
            "{volume} のファイルシステムが拡張され、PVC {claim} の容量が増えた。",
            "The filesystem on {volume} was expanded, increasing the capacity of {claim}.";
        SnapshotCreated:
            "スナップショット {snapshot} が作成された。",
            "Snapshot {snapshot} was created.";
        SnapshotPending:
            "スナップショット {snapshot} はまだ取得できない。",
            "Snapshot {snapshot} cannot be taken yet.";
        CreatingSnapshot:
            "スナップショット {snapshot} の取得をドライバーに要求した。",
            "The driver was asked to take snapshot {snapshot}.";
        SnapshotTaken:
            "{volume} のスナップショット {snapshot} を取得した。以降の書き込みは含まれない。",
            "Snapshot {snapshot} of {volume} was taken; later writes are not included.";
        SnapshotReady:
            "スナップショット {snapshot} が使用可能になった。",
            "Snapshot {snapshot} is ready to use.";
        SnapshotTerminating:
            "スナップショット {snapshot} は削除中。",
            "Snapshot {snapshot} is Terminating.";
        SnapshotContentDeleted:
            "スナップショット {snapshot} がデータごと削除された。",
            "Snapshot {snapshot} and its data were deleted.";
        SnapshotContentRetained:
            "スナップショット {snapshot} は削除されたが、ストレージ側のデータは残る。",
            "Snapshot {snapshot} was deleted; the driver retains its data.";
        SnapshotDeleted:
            "未取得のスナップショット {snapshot} が削除された。",
            "Snapshot {snapshot} was deleted before it was taken.";
        Unschedulable:
            "{pod} をスケジュールできるノードがない。",
            "{pod} cannot be scheduled on any node.";
        NodeSelected:
            "{pod} のノードに {node} が選ばれた。先に PV を {count} 個プロビジョニングする。",
            "{node} was selected for {pod}. Volumes to provision first: {count}.";
        SchedulerEventDropped:
            "{pod} がスケジュール可能になったイベントを、スケジューラーが取りこぼした。",
            "The scheduler missed the event that made {pod} schedulable.";
        Scheduled: "{pod} が {node} にスケジュールされた。", "{pod} was scheduled on {node}.";
        Preempted:
            "{pod} は優先度の高い {other} にプリエンプトされた。",
            "{pod} was preempted by {other}, which has a higher priority.";
        Attaching:
            "{volume} を {node} にアタッチし始めた。",
            "{volume} is being attached to {node}.";
        Attached: "{volume} が {node} にアタッチされた。", "{volume} is attached to {node}.";
        AttachFailed:
            "{volume} を {node} にアタッチできなかった。",
            "{volume} could not be attached to {node}.";
        Detaching:
            "{volume} を {node} からデタッチし始めた。",
            "{volume} is being detached from {node}.";
        ForceDetaching:
            "{node} の確認なしに、{volume} の強制デタッチを始めた。",
            "{volume} is being force detached without confirmation from {node}.";
        Detached: "{volume} が {node} からデタッチされた。", "{volume} is detached from {node}.";
        DetachFailed:
            "{volume} を {node} からデタッチできなかった。",
            "{volume} could not be detached from {node}.";
        MultiAttachByNode:
            "Multi-Attach: {pod} が待つ {volume} は、まだ {holder} にアタッチされている。",
            "Multi-Attach: {pod} needs {volume}, which is still attached to {holder}.";
        MultiAttachByPod:
            "Multi-Attach: {pod} が待つ {volume} は、{holder} の {other} が使用中。",
            "Multi-Attach: {pod} needs {volume}, which is used by {other} on {holder}.";
        ReportedInUse:
            "{node} が {count} 個のボリュームを使用中と報告した。",
            "Volumes that {node} reported as in use: {count}.";
        Staged: "{volume} が {node} でステージングされた。", "{volume} is staged on {node}.";
        Mounted:
            "{pod} のボリュームが {node} でマウントされた。",
            "The volumes of {pod} are mounted on {node}.";
        Running: "{pod} が {node} で起動した。", "{pod} is running on {node}.";
        WriteCached:
            "{pod} が {name} と書き込んだ。まだ {node} のページキャッシュにしかない。",
            "{pod} wrote {name}, which is only in the page cache of {node} so far.";
        WriteSynced:
            "{pod} が {name} と書き込み、{volume} に永続化された。",
            "{pod} wrote {name}, and it was persisted to {volume}.";
        WritesFlushed:
            "{node} のキャッシュにあった書き込み {count} 件が、{volume} にフラッシュされた。",
            "Cached writes flushed from {node} to {volume}: {count}.";
        WritesLost:
            "{node} のキャッシュにしかなかった {volume} への書き込み {count} 件が失われた。",
            "Unflushed writes to {volume} lost on {node}: {count}.";
        Stopped: "{pod} が {node} で停止した。", "{pod} stopped on {node}.";
        Finished: "{pod} が {node} で終了した。", "{pod} exited on {node}.";
        Unmounted:
            "{pod} のボリュームが {node} でアンマウントされた。",
            "The volumes of {pod} are unmounted on {node}.";
        Unstaged:
            "{volume} のステージングが {node} で解除された。",
            "{volume} is unstaged on {node}.";
        ConcurrentWriters:
            "{node} の {pod} と {holder} の {other} が、{volume} に同時に書き込んでいる。",
            "{pod} on {node} and {other} on {holder} are both writing to {volume}.";
        DetachedWhileWriting:
            "{pod} の書き込み中に、{volume} が {node} からデタッチされた。",
            "{volume} was detached from {node} while {pod} was writing to it.";
        Adopted:
            "所有者のいない {pod} を {workload} が引き継いだ。",
            "{workload} adopted the orphaned pod {pod}.";
        PodTerminating: "{pod} が Terminating になった。", "{pod} is Terminating.";
        PodDeleted: "{pod} が API から削除された。", "{pod} was removed from the API.";
        ProcessOrphaned:
            "ただし {pod} のプロセスは {node} で動き続けている。",
            "However, the process of {pod} is still running on {node}.";
        ClaimTerminating:
            "PVC {claim} は削除中。使用中の Pod は {count} 個。",
            "PVC {claim} is Terminating. Pods using it: {count}.";
        ClaimDeleted: "PVC {claim} が削除された。", "PVC {claim} was deleted.";
        Released: "{volume} が Released になった。", "{volume} is Released.";
        ClaimLost: "PVC {claim} は PV を失った。", "PVC {claim} lost its PV.";
        ClaimRefCleared:
            "{volume} の claimRef が削除された。",
            "The claimRef of {volume} was cleared.";
        VolumeReserved:
            "{volume} の claimRef は uid なしで PVC を指定している。その名前の次の PVC 用に予約されている。",
            "The claimRef of {volume} now has a name but no uid, reserving it for the next PVC with that name.";
        ReclaimPolicyChanged:
            "{volume} の reclaimPolicy が変更された。",
            "The reclaim policy of {volume} changed.";
        VolumeTerminating: "{volume} は削除中。", "{volume} is marked for deletion.";
        VolumeObjectDeleted:
            "PV {volume} は削除された。ディスクは残っている。",
            "PV {volume} was deleted, but its backing volume still exists.";
        VolumeNotDeleted: "{volume} はまだ削除できない。", "{volume} cannot be deleted yet.";
        VolumeDeleted: "{volume} がデータごと削除された。", "{volume} and its data were deleted.";
        PoweredOff: "{node} の電源が切れた。", "{node} lost power.";
        PoweredOn: "{node} の電源が入った。", "{node} was powered on.";
        Disconnected:
            "{node} と API サーバーの接続が切れた。",
            "{node} lost its connection to the API server.";
        Connected: "{node} が API サーバーに再接続した。", "{node} reconnected to the API server.";
        NodeReady: "{node} は Ready。", "{node} is Ready.";
        NodeUnreachable:
            "{node} の Ready は Unknown になった。",
            "The Ready condition of {node} is now Unknown.";
        NodeTainted:
            "{node} に unreachable:NoExecute が付いた。",
            "{node} is tainted unreachable:NoExecute.";
        NodeUntainted:
            "{node} の unreachable:NoExecute が外れた。",
            "{node} is no longer tainted unreachable:NoExecute.";
        EvictionStopped:
            "全ゾーンのノードが応答しないため、Pod の退避を停止した。",
            "All zones are unreachable, so evictions have stopped.";
        OutOfServiceTaintAdded:
            "{node} に out-of-service が付いた。",
            "{node} is tainted out-of-service.";
        OutOfServiceTaintRemoved:
            "{node} の out-of-service が外れた。",
            "{node} is no longer tainted out-of-service.";
        TaintRemoved: "{node} のテイントが削除された。", "A taint was removed from {node}.";
        QuotaDeleted: "ResourceQuota {name} が削除された。", "ResourceQuota {name} was deleted.";
        Cordoned: "{node} がスケジュール不可になった（cordon）。", "{node} was cordoned.";
        Uncordoned: "{node} がスケジュール可能に戻った（uncordon）。", "{node} was uncordoned.";
        NodeDeleted: "Node {node} が API から削除された。", "Node {node} was deleted.";
        NodeRegistered: "{node} がクラスターに参加した。", "{node} joined the cluster.";
        ControllersRestarted:
            "コントローラーが再起動し、タイマーがリセットされた。",
            "The controllers restarted, which reset their timers.";
        ApiOutageStarted:
            "API サーバーに書き込めなくなった。実行中の Pod は動き続ける。",
            "The API server no longer accepts writes. Existing pods keep running.";
        ApiOutageEnded:
            "API サーバーに再び書き込めるようになった。",
            "The API server accepts writes again.";
        AttachmentRemoved:
            "{volume} と {node} の VolumeAttachment が手動で削除された。",
            "The VolumeAttachment for {volume} on {node} was removed manually.";
        CallFaultInjected:
            "{node} の {volume} に対するドライバー呼び出しで障害が起きる。",
            "A fault was injected into the driver call for {volume} on {node}.";
        Stalled: "以降、ある操作が失敗し続ける。", "An operation will keep failing from now on.";
        Repaired: "失敗の原因が解消された。", "The cause of the failure was fixed.";
    }
}
