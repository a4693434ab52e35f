//! The Japanese and English message tables for [`tsunagu_model::sandbox`].

use crate::texts::texts;

texts! {
    /// The message for each event.
    pub(crate) enum EventText {
        GuardDisabled: "以降、ガード {guard} を無効にする", "guard {guard} was disabled";
        GuardEnabled: "ガード {guard} を有効に戻した", "guard {guard} was enabled again";
        GuardBypassed: "ガード {guard} を無視した", "guard {guard} was bypassed";
        NothingToDo: "変更はない", "there was nothing to do";
        TemplateSpecEdited:
            "テンプレートを変更した。プール内のサンドボックスは旧バージョンになった",
            "the template changed, so the pool's members are now outdated";
        TemplateAnnotationEdited:
            "テンプレートのアノテーションを変更した。プール内のサンドボックスはそのまま",
            "a template annotation changed, which does not affect the pool's members";
        PoolEdited: "プールのサイズを {count} にした", "the pool was scaled to {count}";
        PoolDeleted: "プール {pool} を削除した", "pool {pool} was deleted";
        PoolMemberCreated: "プールが {sandbox} を作成した", "the pool created {sandbox}";
        DiskProvisioned:
            "{sandbox} 専用のディスク {volume} を作成した",
            "{sandbox} got its own disk, {volume}";
        PoolMemberDeleted: "プールが {sandbox} を削除した", "the pool removed {sandbox}";
        ClaimCreated: "SandboxClaim {claim} を作成した", "SandboxClaim {claim} was created";
        WaitingForPoolMember:
            "{claim} は起動中のサンドボックスを最大 2 秒待つ",
            "{claim} waits up to two seconds for a sandbox that is starting";
        SandboxPicked: "{claim} 用に {sandbox} を選択した", "{sandbox} was selected for {claim}";
        SandboxAdopted: "{sandbox} が {claim} に割り当てられた", "{claim} adopted {sandbox}";
        AdoptionConflict:
            "{sandbox} は割り当て済みだったため、{claim} は選び直す",
            "{sandbox} was already taken, so {claim} retries";
        ColdStarted:
            "空きがないため、{claim} 用に {sandbox} をコールドスタートする",
            "no sandbox is free, so {sandbox} is cold-started for {claim}";
        ClaimTerminating: "SandboxClaim {claim} は削除中", "SandboxClaim {claim} is being deleted";
        ClaimTerminatingForeground:
            "SandboxClaim {claim} は、サンドボックスと Pod の後に削除される",
            "SandboxClaim {claim} will be deleted after its sandbox and pod";
        ClaimFinalizerRemoved:
            "{claim} の finalizer を外した",
            "the finalizer of {claim} was removed";
        ClaimDeleted: "SandboxClaim {claim} が削除された", "SandboxClaim {claim} was deleted";
        ClaimExpired: "SandboxClaim {claim} が期限切れになった", "SandboxClaim {claim} expired";
        VolumeRequested: "ボリューム {volume} を要求した", "volume {volume} was requested";
        WaitForFirstConsumer:
            "{volume} は最初の利用者を待つが、参照する Pod は現れない",
            "{volume} waits for a pod to reference it, which will never happen";
        VolumeBound: "{volume} がバインドされた", "{volume} is bound";
        VolumeSelected: "{claim} には {volume} を使う", "{volume} was selected for {claim}";
        VolumeReleased: "{volume} はデータごと保持された", "{volume} and its data were retained";
        VolumeDeleted: "{volume} をデータごと削除した", "{volume} and its data were deleted";
        VolumeDeletedWhileMounted:
            "{volume} をマウント中のままデータごと削除した",
            "{volume} and its data were deleted while still mounted";
        PodCreated: "{sandbox} の Pod が作成された", "a pod was created for {sandbox}";
        PodScheduled: "{pod} が {node} にスケジュールされた", "{pod} was scheduled on {node}";
        PodRunning: "{pod} が起動した", "{pod} is running";
        PodFinalizerAdded: "{pod} に finalizer を付けた", "the finalizer was added to {pod}";
        PodFinalizerRemoved:
            "{pod} の finalizer を外した",
            "the finalizer of {pod} was removed";
        PodTerminating: "Pod {pod} は削除中", "pod {pod} is being deleted";
        PodFailed:
            "{pod} のコンテナが終了した。Pod は Failed のまま残る",
            "the containers of {pod} were terminated, and the pod remains as Failed";
        Restarted: "{pod} のコンテナが再起動した", "the container of {pod} restarted";
        RestartedWithCopy:
            "{pod} のコンテナが再起動し、現在のマウントのコピーを保持した",
            "the container of {pod} restarted with its own copy of the mount";
        Stopped: "{pod} のコンテナが停止した", "the containers of {pod} stopped";
        PodDeleted: "Pod {pod} が削除された", "pod {pod} was deleted";
        Mounted:
            "{volume} を {pod} の user_data にマウントした",
            "{volume} was mounted at user_data in {pod}";
        MountedOnRoot:
            "{volume} を {pod} の emptyDir に重ねてマウントした",
            "{volume} was mounted over the emptyDir of {pod}";
        MountedOnHost:
            "{volume} を、{pod} の emptyDir の外にマウントした",
            "{volume} was mounted outside the emptyDir of {pod}";
        AlreadyMounted: "{volume} はマウント済み", "{volume} is already mounted";
        Chowned: "{volume} の所有者をエージェントに変更した", "the agent now owns {volume}";
        ChownedFiles:
            "{volume} の所有者をエージェントに変更した（ファイル {count} 個）",
            "the agent now owns {volume} (files: {count})";
        ChownDenied:
            "{volume} の所有者を変更できなかった。マウントは残る",
            "chown failed on {volume}, which stays mounted";
        ReadySignaled: "{pod} に .ready を書き込んだ", ".ready was written for {pod}";
        ReadyWithoutVolume:
            ".ready を {pod} の user_data に書き込んだが、ボリュームは未マウント",
            ".ready was written to user_data in {pod}, where no volume is mounted";
        ReadyOnVolume:
            ".ready が {volume} の中に書き込まれた",
            ".ready was written into {volume}";
        AgentStarted:
            "{pod} のエージェントが {volume} で処理を開始した",
            "the agent in {pod} started working on {volume}";
        AgentStartedLate:
            "{pod} のエージェントが、30 秒近く遅れて {volume} で処理を開始した",
            "the agent in {pod} started working on {volume}, nearly 30 seconds late";
        AgentStartedWithoutVolume:
            "{pod} のエージェントが、ボリュームなしで処理を開始した",
            "the agent in {pod} started working without a volume";
        MountVerified: "{pod} の中から {volume} が見える", "{volume} is visible inside {pod}";
        AgentExited: "{pod} のエージェントが終了した", "the agent in {pod} exited";
        Unmounted: "{volume} を {pod} からアンマウントした", "{volume} was unmounted from {pod}";
        UnmountedOneOfMany:
            "{volume} のマウントを 1 つ解除した。{pod} にはあと {count} 個残っている",
            "one mount of {volume} was removed; {pod} has {count} more";
        UnmountedWhileInUse:
            "{volume} をアンマウントしたが、{pod} のエージェントは使い続けている",
            "{volume} was unmounted, but the agent in {pod} is still using it";
        NothingMounted: "{pod} には何もマウントされていない", "nothing is mounted in {pod}";
        Wrote: "{pod} が {volume} に書き込んだ", "{pod} wrote to {volume}";
        WroteLocally:
            "{pod} が emptyDir に書き込んだ。ボリュームには残らない",
            "{pod} wrote to its emptyDir instead of the volume";
        WriteBlocked: "{pod} の書き込みがハングしている", "a write by {pod} hangs";
        WriteFailed:
            "ハングしていた {pod} の {volume} への書き込みが失敗した",
            "the blocked write by {pod} to {volume} failed";
        FilesRemoved:
            "{pod} が {volume} のファイルを削除した",
            "{pod} deleted the files on {volume}";
        ReplacedWithSymlink:
            "{pod} のエージェントが user_data をシンボリックリンクに置き換えた",
            "the agent in {pod} replaced user_data with a symlink";
        ReplacedWithDirectory:
            "{pod} のエージェントが user_data を自分のディレクトリに置き換えた",
            "the agent in {pod} replaced user_data with its own directory";
        RemovedMountPoint:
            "{pod} のエージェントが user_data を削除した",
            "the agent in {pod} deleted user_data";
        MountLost:
            "{pod} の {volume} のマウントが、エラーなしに解除された",
            "the mount of {volume} in {pod} was removed without an error";
        UnmountedInside:
            "{pod} の中からは、もうボリュームが見えない",
            "the volume is no longer visible inside {pod}";
        Suspended: "{sandbox} をサスペンドした", "{sandbox} was suspended";
        Resumed: "{sandbox} を再開した", "{sandbox} was resumed";
        SandboxExpired: "{sandbox} が期限切れになった", "{sandbox} expired";
        SandboxDeleted: "サンドボックス {sandbox} が削除された", "sandbox {sandbox} was deleted";
        RemovalStarted:
            "kubelet が {pod} の emptyDir の削除を始めた",
            "the kubelet started deleting the emptyDir of {pod}";
        RemovalEnteredVolume:
            "kubelet が {pod} の emptyDir の削除を始め、{volume} の中まで進んだ",
            "the kubelet started deleting the emptyDir of {pod} and descended into {volume}";
        Wiped:
            "kubelet が {volume} のファイルをすべて削除した",
            "the kubelet deleted all files on {volume}";
        PartlyWiped:
            "kubelet が {volume} のファイルの一部を削除した",
            "the kubelet deleted some of the files on {volume}";
        NotWiped:
            "kubelet は {volume} のファイルを削除できなかった",
            "the kubelet could not delete the files on {volume}";
        RemovalStuck:
            "{pod} の emptyDir は、マウントが残っていて削除できない",
            "the emptyDir of {pod} cannot be deleted while it contains a mount";
        EmptyDirRemoved: "{pod} の emptyDir が削除された", "the emptyDir of {pod} was deleted";
        EmptyDirRemovedWithData:
            "{pod} の emptyDir が作業データごと削除された",
            "the emptyDir of {pod} was deleted with the agent's data";
        NodePoweredOff: "{node} の電源が落ちた", "{node} lost power";
        NodeDisconnected: "{node} に到達できなくなった", "{node} is unreachable";
        NodeRestored: "{node} が復帰した", "{node} is back";
        Fenced: "{node} をフェンシングした", "{node} was fenced";
        Cordoned: "{node} を cordon した", "{node} was cordoned";
        DaemonStopped: "{node} のデーモンが停止した", "the daemon on {node} stopped";
        DaemonStarted: "{node} のデーモンが復帰した", "the daemon on {node} is back";
        StorageFailed: "ファイルサーバーが応答しなくなった", "the file server stopped responding";
        StorageRecovered: "ファイルサーバーが復旧した", "the file server recovered";
        More: "ほかに {count} 件", "and {count} more";
    }
}

texts! {
    /// The message for each rejection.
    pub(crate) enum RejectionText {
        ClaimDeleted: "SandboxClaim {claim} はもう存在しない。", "SandboxClaim {claim} no longer exists.";
        ClaimNotFound: "その SandboxClaim は存在しない。", "The SandboxClaim does not exist.";
        SandboxDeleted:
            "サンドボックス {sandbox} はもう存在しない。",
            "Sandbox {sandbox} no longer exists.";
        SandboxNotFound: "そのサンドボックスは存在しない。", "The sandbox does not exist.";
        PodDeleted: "{pod} はもう存在しない。", "Pod {pod} no longer exists.";
        PodNotFound: "その Pod は存在しない。", "The pod does not exist.";
        VolumeDeleted: "{volume} はもう存在しない。", "{volume} no longer exists.";
        VolumeNotFound: "そのボリュームは存在しない。", "The volume does not exist.";
        NodeNotFound: "そのノードは存在しない。", "The node does not exist.";
        ClaimExists: "SandboxClaim {claim} はすでに存在する。", "SandboxClaim {claim} already exists.";
        VolumeExists: "{volume} はすでに存在する。", "{volume} already exists.";
        BidirectionalUnsupported:
            "gVisor のサンドボックスで Bidirectional は使えない。",
            "gVisor sandboxes do not support Bidirectional mounts.";
        PoolNotFound:
            "{claim} が指定したプール {pool} が存在しない。",
            "Pool {pool}, specified by {claim}, does not exist.";
        NotDue: "現時点では実行する必要がない。", "There is nothing to reconcile yet.";
        PoolNotProgressing:
            "{sandbox} はスケジュールできるノードを待っている。再作成しても変わらない。",
            "{sandbox} is unschedulable, and a replacement would be too.";
        PodTerminating:
            "{pod} は削除中のため、finalizer を追加できない。",
            "{pod} is being deleted, so no finalizer can be added.";
        PvcNotBound:
            "{volume} は未バインドで、マウント元のアドレスが分からない。",
            "{volume} is not bound yet, so its server address is unknown.";
        NodeUnreachable: "{node} が応答しない。", "{node} is unreachable.";
        NodeStillReachable: "{node} は応答している。", "{node} is reachable.";
        NoDaemonOnNode: "{node} でデーモンが動いていない。", "No daemon is running on {node}.";
        NotScheduled: "{pod} はまだスケジュールされていない。", "{pod} is not scheduled yet.";
        StorageUnreachable:
            "ファイルサーバーが応答しないため、{volume} を操作できない。",
            "The file server for {volume} is not responding.";
        AgentNotRunning:
            "{pod} のエージェントは処理中でない。",
            "The agent in {pod} is not active.";
        StaleHandle:
            "{volume} はサーバーから削除され、{pod} のファイルハンドルは無効になった。",
            "{volume} was deleted on the server, so {pod} has a stale file handle.";
        ReadOnly: "{volume} は読み取り専用でマウントされている。", "{volume} is mounted read-only.";
        PermissionDenied:
            "{pod} のエージェントには、そのディレクトリを変更する権限がない。",
            "The agent in {pod} has no permission to change that directory.";
        VolumeOwnedByRoot:
            "{volume} の所有者は root で、{pod} のエージェントは書き込めない。",
            "{volume} is owned by root, so the agent in {pod} cannot write to it.";
        Busy:
            "{volume} は使用中のため、アンマウントできない。",
            "{volume} cannot be unmounted: it is busy.";
        VolumeNotVisible: "{pod} の中から {volume} は見えない。", "{volume} is not visible inside {pod}.";
        NoVolumeVisible:
            "{pod} の中からボリュームは見えない。",
            "No volume is visible inside {pod}.";
        CreateWithoutFinalizer:
            "{name} に finalizer が指定されていない。",
            "{name} does not specify the finalizer.";
        MountWithoutFinalizer:
            "{claim} に finalizer がないため、{volume} をマウントできない。",
            "{claim} has no finalizer, so {volume} cannot be mounted.";
        MountBeforeOwnership:
            "{pod} は、{volume} を使う SandboxClaim に属していない。",
            "{pod} does not belong to a SandboxClaim that uses {volume}.";
        PodUnprotected:
            "{pod} に finalizer がないか、すでに削除中。",
            "{pod} has no finalizer, or is being deleted.";
        MountOnRoot:
            "{volume} を {pod} の emptyDir 自体に重ねてマウントしようとしている。",
            "{volume} would be mounted over the emptyDir of {pod} itself.";
        MountPointOutside:
            "{pod} のマウントポイントは、デーモンが作成したディレクトリではない。",
            "The mount point in {pod} was not created by the daemon.";
        IncompatibleTemplate:
            "{pod} のテンプレートでは、後からのマウントが伝播しないか、エージェントが解除できてしまう。",
            "The template of {pod} prevents mount propagation, or lets the agent unmount.";
        AlreadyMounted:
            "{pod} には、すでにボリュームをマウントしたことがある。",
            "A volume has already been mounted in {pod}.";
        VolumeHasLiveWriter:
            "{volume} は {other} にもマウントされている。",
            "{volume} is also mounted in {other}.";
        SignalBeforeMount:
            "{pod} にはまだ使えるボリュームがない。",
            "{pod} has no usable volume yet.";
        ReadyOnVolume:
            "{pod} の .ready を、ボリュームの中に書き込もうとしている。",
            ".ready for {pod} would be written into the volume.";
        StopWritersFirst:
            "{pod} のエージェントがまだ終了していない。",
            "The agent in {pod} has not exited.";
        FinalizerBeforeUnmount:
            "{pod} にはまだ {volume} がマウントされている。",
            "{volume} is still mounted in {pod}.";
        UnmountFirst:
            "{pod} にはまだボリュームがマウントされている。",
            "A volume is still mounted in {pod}.";
        NodeNotFenced:
            "{node} が応答しないため、{pod} の停止を確認できない。",
            "{node} is unreachable, so termination of {pod} is unconfirmed.";
        VolumeInUse:
            "{volume} は {other} にマウントされている。",
            "{volume} is mounted in {other}.";
    }
}

texts! {
    /// The rationale for each rule.
    pub(crate) enum Reason {
        UnknownClaim:
            "削除した SandboxClaim は戻らない。同じ名前で作成しても別の SandboxClaim になる。",
            "A deleted SandboxClaim cannot be restored. Reusing its name creates a different SandboxClaim.";
        UnknownSandbox: "対象のサンドボックスが存在する必要がある。", "The sandbox must exist.";
        UnknownPod:
            "Pod は UID で識別される。同じ名前で再作成した Pod は別の Pod。",
            "A pod is identified by its UID. A pod recreated with the same name is a different pod.";
        UnknownVolume: "対象のボリュームが存在する必要がある。", "The volume must exist.";
        UnknownNode: "対象のノードが存在する必要がある。", "The node must exist.";
        ClaimExists: "SandboxClaim の名前は一意。", "SandboxClaim names are unique.";
        VolumeExists: "ボリュームの名前は一意。", "Volume names are unique.";
        BidirectionalUnsupported:
            "サンドボックス内のマウントは外に伝播しない。そのためデーモンはノード側で動く。",
            "Mounts do not propagate out of a gVisor sandbox, which is why the daemon runs on the node.";
        PoolNotFound:
            "SandboxClaim はプールを名前で指定し、存在しなければ作成されるまで待つ。",
            "A SandboxClaim waits until the pool that it references exists.";
        NotDue:
            "コントローラーは観測した状態に応じて動く。差分がなければ何もしない。",
            "A controller acts on observed state, and here there is nothing to reconcile.";
        PoolNotProgressing:
            "スケジュールできない Pod を再作成しても同じ結果になるため、プールは待つ。",
            "A replacement for an unschedulable pod would also be unschedulable, so the pool waits.";
        PodTerminating:
            "削除が始まったオブジェクトには、finalizer を追加できない。",
            "Finalizers cannot be added to an object that is being deleted.";
        PvcNotBound:
            "WaitForFirstConsumer は、PVC を参照する Pod がスケジュールされるまでプロビジョニングしない。遅延バインディングにはその Pod がないため、Immediate にする。",
            "WaitForFirstConsumer provisions nothing until a pod that references the PVC is scheduled. Late binding has no such pod, so the StorageClass must use Immediate.";
        NodeUnreachable:
            "マウントもアンマウントも、そのノード上で実行する。",
            "Mounting and unmounting happen on the node itself.";
        NodeStillReachable:
            "フェンシングするのは応答しないノードだけ。応答するノードには停止を指示できる。",
            "Only an unreachable node is fenced. On a reachable node, pods can be stopped normally.";
        NoDaemonOnNode:
            "デーモンはノードごとに必要。停止中は復帰を待ち、finalizer を強制的に外してはいけない。",
            "Every node needs its daemon. While it is down, wait, and never remove the finalizers by force.";
        StorageUnreachable:
            "NFS のハードマウントは、サーバーが応答するまで待ち続ける。",
            "A hard NFS mount blocks until the server responds.";
        AgentNotRunning:
            "エージェントは .ready を検知すると処理を始め、コンテナとともに終了する。",
            "The agent starts working when it detects .ready, and exits with its container.";
        StaleHandle:
            "サーバーで削除されたファイルには、開いていたハンドルでもアクセスできない。",
            "Files deleted on the server are inaccessible, even through open handles.";
        ReadOnly:
            "読み取り専用マウントは、kubelet による削除も防ぐ。",
            "A read-only mount also prevents the kubelet from deleting files.";
        PermissionDenied:
            "エージェントは uid 1000 で動く。root が作成した場所には、chown されるまで書き込めない。",
            "The agent runs as uid 1000. It cannot write to anything root created until ownership is changed.";
        Busy:
            "使用中のマウントは解除できない。コンテナ内の作業ディレクトリも、ノードからは使用中と見なされる。",
            "A busy mount cannot be unmounted. A working directory inside the container also keeps it busy on the node.";
        NotVisible:
            ".ready が見えても、ボリュームが見えるとは限らない。中身で確認する。",
            ".ready can be visible when the volume is not, so check for the volume's contents.";
        ClaimFinalizer:
            "SandboxClaim が残っている限り、サンドボックスも Pod も GC されない。finalizer がないと、削除と同時にクリーンアップが始まり、kubelet がファイルを削除する。",
            "While the SandboxClaim exists, its sandbox and pod are not garbage collected. Without the finalizer, deletion starts the cleanup, and the kubelet deletes the files.";
        MountBeforeOwnership:
            "所有者が決まる前にマウントすると、別のテナントのサンドボックスにファイルが見えてしまう。",
            "Mounting before the sandbox has an owner exposes one tenant's files to another.";
        PodUnprotected:
            "削除中の Pod の emptyDir にマウントすると、kubelet のクリーンアップに巻き込まれる。finalizer が守るのはオブジェクトだけで、ファイルではない。",
            "A volume mounted inside the emptyDir of a terminating pod is wiped by the kubelet's cleanup. The finalizer keeps the object so that the mount can be found; it does not protect the files.";
        MountOnRoot:
            "gVisor は起動時のディレクトリを保持し続けるため、上に重ねたマウントは見えない。.ready もボリューム側に書き込まれる。",
            "gVisor keeps the directory that it opened at startup, so a mount on top is invisible, and .ready ends up in the volume.";
        MountPointOutside:
            "エージェントは user_data をシンボリックリンクに置き換えられる。root がそれをたどると、ノード上の任意の場所にマウントされる。",
            "An agent can replace user_data with a symlink. A root process would follow it and mount anywhere on the node.";
        IncompatibleTemplate:
            "後からのマウントが伝播するには、HostToContainer、force-shared、ノード側の共有マウントがすべて必要。特権を持つエージェントはそれを解除できる。",
            "A later mount propagates only with HostToContainer, force-shared and a shared mount on the node. A privileged agent can undo it.";
        AlreadyMounted:
            "バインドマウントは重なり、1 回の umount では 1 つしか解除されない。前回の .ready も残っているため、エージェントが早く動き出す。",
            "Bind mounts stack, and each umount removes only one. The earlier .ready also remains, and starts the agent too soon.";
        VolumeHasLiveWriter:
            "この構成では、Kubernetes は 2 つの Pod による同じボリュームへの書き込みを防がない。オーケストレーターが防ぐ必要がある。",
            "Kubernetes does not stop two pods from writing to one volume here, so the orchestrator must.";
        SignalBeforeMount:
            "マウント前に動き出したエージェントは、ボリュームの下に隠れるディレクトリに書き込む。",
            "An agent that starts before the mount writes to a directory that the volume then hides.";
        ReadyOnVolume:
            "ボリューム内の .ready は次のセッションにも残る。別のクライアントから書き込むと、30 秒近く見えない。",
            "Inside the volume, .ready persists into the next session. If another client writes it, it stays invisible for about 30 seconds.";
        StopWritersFirst:
            "umount -l を使った場合や、コンテナがマウントのコピーを持つ場合、書き込みは止まらない。アンマウント済みに見えたまま、2 つの Pod が書き込む。",
            "A process keeps writing after umount -l, or through a container's own copy of the mount. The volume looks unmounted while two pods write to it.";
        FinalizerBeforeUnmount:
            "アンマウント前に finalizer を外すと、Pod がクリーンアップされ、kubelet がマウントの中身まで削除する。",
            "If the finalizer is removed before the unmount, the pod is cleaned up, and the kubelet deletes the contents of the mount.";
        UnmountFirst:
            "Pod が終了すると、kubelet は emptyDir をマウントの中身ごと削除する。Pod の finalizer では防げない。",
            "When a pod terminates, the kubelet deletes its emptyDir recursively, including mounts. The pod finalizer does not prevent this.";
        NodeNotFenced:
            "到達できないだけのノードでは、エージェントもマウントも残っている。復帰すると kubelet がクリーンアップする。",
            "On a node that is merely unreachable, the agent and the mount are still active. The kubelet cleans up when the node returns.";
        VolumeInUse:
            "Kubernetes が保護するのは、Pod が参照しているボリュームだけ。ここではどの Pod も参照しない。",
            "Kubernetes protects only volumes that a pod references. Here no pod does.";
    }
}

texts! {
    /// The message for each violated safety invariant.
    pub(crate) enum ViolationText {
        FilesWiped:
            "{volume} のファイルは kubelet に削除された。アンマウントしても戻らない。",
            "The kubelet deleted the files on {volume}. Unmounting does not bring them back.";
        DeletedWhileMounted:
            "{volume} は使用中に削除された。",
            "{volume} was deleted while it was in use.";
        ConcurrentWriters:
            "2 つの Pod が、排他制御なしに {volume} に書き込める。",
            "Two pods can write to {volume} without coordination.";
        StaleReady:
            "{volume} に .ready が残っており、次のセッションのエージェントが早く動き出す。",
            ".ready remains in {volume} and will start the next session's agent too soon.";
        ForeignVolume:
            "{pod} から、別テナントのボリュームが見える。",
            "{pod} can access another tenant's volume.";
        StackedMounts: "{pod} のマウントが二重になっている。", "{pod} has two stacked mounts.";
        MountOutsidePod:
            "{pod} 用のマウントが、ノード上の別のパスを覆っている。",
            "The mount for {pod} covers a different path on the node.";
        WorkingOutsideVolume:
            "{pod} のエージェントは、気づかずにボリュームの外で処理している。",
            "The agent in {pod} is working outside its volume, with no error.";
        ReadyNotVisible:
            "{pod} のエージェントには .ready が見えず、待ち続ける。",
            "The agent in {pod} cannot see .ready and waits forever.";
        WorkLost:
            "{pod} のデータは emptyDir とともに失われた。",
            "The data in {pod} was lost with its emptyDir.";
        EmptyDirStuck:
            "{pod} のクリーンアップは、マウントがある限り完了しない。",
            "Cleanup of {pod} cannot finish while the mount exists.";
    }
}

texts! {
    /// The status messages of a session.
    pub(crate) enum StatusText {
        NoClaim: "SandboxClaim はない。", "There is no SandboxClaim.";
        Claiming: "{claim} はサンドボックスを待っている。", "{claim} is waiting for a sandbox.";
        Starting: "{claim} の {pod} はまだ起動していない。", "Pod {pod} for {claim} is not running yet.";
        Stopped: "{claim} の {pod} は停止した。", "Pod {pod} for {claim} has stopped.";
        Pending:
            "{claim} に {pod} が割り当てられた。{volume} は未バインド。",
            "{claim} has {pod}; {volume} is not bound yet.";
        Assigned:
            "{claim} に {pod} が割り当てられた。ボリュームは未マウント。",
            "{claim} has {pod}, but no volume yet.";
        Protected:
            "{pod} に finalizer が付いた。次はマウント。",
            "{pod} has the finalizer; mounting is next.";
        Mounted:
            "{volume} は {pod} にマウントされた。エージェントには未通知。",
            "{volume} is mounted in {pod}; the agent has not been signaled.";
        Signaled:
            "{pod} に .ready を書き込んだ。エージェントがまもなく動き出す。",
            ".ready was written for {pod}; the agent is about to start.";
        Working: "{pod} が {volume} で処理中。", "{pod} is working on {volume}.";
        WriteBlocked:
            "{pod} は {volume} への書き込みでハングしている。",
            "{pod} is blocked writing to {volume}.";
        TerminatingMounted:
            "{claim} は削除中。{volume} はまだ {pod} にマウントされている。",
            "{claim} is being deleted; {volume} is still mounted in {pod}.";
        TerminatingUnmounted:
            "{claim} は削除中。ボリュームはアンマウント済み。",
            "{claim} is being deleted; nothing is mounted.";
        Expired:
            "{claim} は期限切れで、サンドボックスを失った。",
            "{claim} has expired and lost its sandbox.";
        Ended: "{claim} は終了した。", "{claim} has ended.";
        EndedVolumeKept:
            "{claim} は終了し、{volume} はファイルごと残った。次の SandboxClaim が別の Pod で再開できる。",
            "{claim} has ended, and {volume} keeps its files. The next SandboxClaim can resume with it in another pod.";
    }
}

texts! {
    /// The actor names.
    pub(crate) enum ActorName {
        Any: "該当するコンポーネント", "whichever component is next";
        User: "ユーザー", "the user";
        Orchestrator: "オーケストレーター", "the orchestrator";
        Agent: "サンドボックス内のエージェント", "the agent in the sandbox";
        Environment: "障害", "a fault";
        Provisioner: "プロビジョナー", "the provisioner";
        ClaimController: "SandboxClaim コントローラー", "the SandboxClaim controller";
        PoolController: "プールコントローラー", "the pool controller";
        SandboxController: "サンドボックスコントローラー", "the sandbox controller";
        Scheduler: "スケジューラー", "the scheduler";
        Kubelet: "kubelet", "the kubelet";
        GarbageCollector: "ガベージコレクター", "the garbage collector";
    }
}

texts! {
    /// The ways in which a pod can terminate.
    pub(crate) enum TerminationPathName {
        DeleteClaim:
            "SandboxClaim の削除（デフォルトの background）",
            "the SandboxClaim is deleted (background)";
        ExpireDelete: "SandboxClaim の期限切れ（Delete）", "the SandboxClaim expires (Delete)";
        DeleteForeground: "SandboxClaim の削除（foreground）", "the SandboxClaim is deleted (foreground)";
        ExpireForeground:
            "SandboxClaim の期限切れ（DeleteForeground）",
            "the SandboxClaim expires (DeleteForeground)";
        ExpireRetain: "SandboxClaim の期限切れ（Retain）", "the SandboxClaim expires (Retain)";
        ExpireSandbox: "サンドボックスの期限切れ", "the sandbox expires";
        Suspend: "サンドボックスのサスペンド", "the sandbox is suspended";
        DeleteSandbox: "サンドボックスの削除", "the sandbox is deleted";
        DeletePod: "Pod の削除", "the pod is deleted";
        Drain: "ノードの drain", "the node is drained";
        Evict:
            "ノードの圧迫による退避、再起動なしの終了",
            "node-pressure eviction, or exit without restart";
        NodeFailure: "ノード障害とフェンシング", "the node fails and is fenced";
        Restart: "コンテナのクラッシュと再起動", "the container crashes and restarts";
    }
}

texts! {
    /// The effect of a finalizer on a termination path.
    pub(crate) enum FinalizerEffectText {
        KeepsRunning: "有効。Pod は動き続ける", "keeps the pod running";
        KeepsObject: "オブジェクトが残るだけ", "keeps only the object";
        NoEffect: "効果なし", "no effect";
        NotNeeded: "不要", "not needed";
    }
}

texts! {
    /// The phases between creating a claim and using its volume.
    pub(crate) enum PhaseName {
        Schedule: "スケジューリング", "scheduling";
        Provision: "プロビジョニング", "provisioning the PV";
        Pull: "イメージの取得", "pulling the image";
        Start: "Pod の起動", "starting the pod";
        Adopt: "プールの Pod の割り当て", "adopting a warm pod";
        AddFinalizer: "finalizer の追加", "adding the finalizer";
        CallDaemon: "デーモンの呼び出し", "calling the daemon";
        Mount: "マウント", "mounting";
        Chown: "ファイルの所有者の変更", "changing file ownership";
        Poll: ".ready の検知", "detecting .ready";
    }
}

texts! {
    /// The source of a latency value.
    pub(crate) enum BasisText {
        Published: "公表値", "published";
        Estimate: "推定", "estimate";
    }
}
