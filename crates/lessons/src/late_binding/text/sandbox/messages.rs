//! The Japanese and English message tables for [`tsunagu_model::sandbox`].

use tsunagu_i18n::texts;

texts! {
    /// The message for each reason that the `sandbox` simulator can reject a command.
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
        NotDue: "現時点では実行する必要がない。", "There is nothing to reconcile yet.";
        PodTerminating:
            "{pod} は削除中のため、ファイナライザーを追加できない。",
            "{pod} is being deleted, so no finalizer can be added.";
        PvcNotBound:
            "{volume} は未バインドで、マウント元のアドレスが分からない。",
            "{volume} is not bound yet, so its server address is unknown.";
        NodeUnreachable: "{node} が応答しない。", "{node} is unreachable.";
        NodeStillReachable: "{node} は応答している。", "{node} is reachable.";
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
        NotVisible:
            "{pod} の中からボリュームは見えない。",
            "No volume is visible inside {pod}.";
        CreateWithoutFinalizer:
            "{name} にファイナライザーが指定されていない。",
            "{name} does not specify the finalizer.";
        MountWithoutFinalizer:
            "{claim} にファイナライザーがないため、{volume} をマウントできない。",
            "{claim} has no finalizer, so {volume} cannot be mounted.";
        MountBeforeOwnership:
            "{pod} は、{volume} を使う SandboxClaim に属していない。",
            "{pod} does not belong to a SandboxClaim that uses {volume}.";
        PodUnprotected:
            "{pod} はファイナライザーがないか、すでに削除中だ。",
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
    /// The rationale for each rule of the `sandbox` simulator.
    pub(crate) enum Reason {
        UnknownClaim:
            "削除した SandboxClaim は戻らない。同じ名前で作成しても別の SandboxClaim になる。",
            "A deleted SandboxClaim cannot be restored. Reusing its name creates a different SandboxClaim.";
        UnknownSandbox: "対象のサンドボックスが存在する必要がある。", "The sandbox must exist.";
        UnknownPod:
            "Pod は UID で識別される。同じ名前で再作成しても別の Pod になる。",
            "A pod is identified by its UID. A pod recreated with the same name is a different pod.";
        UnknownVolume: "対象のボリュームが存在する必要がある。", "The volume must exist.";
        UnknownNode: "対象のノードが存在する必要がある。", "The node must exist.";
        ClaimExists: "SandboxClaim の名前は一意。", "SandboxClaim names are unique.";
        VolumeExists: "ボリュームの名前は一意。", "Volume names are unique.";
        NotDue:
            "コントローラーは観測した状態に応じて動く。差分がなければ何もしない。",
            "A controller acts on observed state, and here there is nothing to reconcile.";
        PodTerminating:
            "削除が始まったオブジェクトには、ファイナライザーを追加できない。",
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
        PodNotScheduled:
            "マウントするのは Pod のノードのデーモンなので、スケジュールされるまで待つ。",
            "The daemon on the pod's node does the mounting, so wait until the pod is scheduled.";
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
            ".ready が見えても、ボリュームが見えるとは限らない。中身の有無を確かめる。",
            ".ready can be visible when the volume is not, so check for the volume's contents.";
        ClaimFinalizer:
            "SandboxClaim が残っている限り、サンドボックスも Pod も GC されない。ファイナライザーがないと、削除と同時にクリーンアップが始まり、kubelet がファイルを削除する。",
            "While the SandboxClaim exists, its sandbox and pod are not garbage collected. Without the finalizer, deletion starts the cleanup, and the kubelet deletes the files.";
        MountBeforeOwnership:
            "所有者が決まる前にマウントすると、別のテナントのサンドボックスにファイルが見えてしまう。",
            "Mounting before the sandbox has an owner exposes one tenant's files to another.";
        PodUnprotected:
            "削除中の Pod の emptyDir にマウントすると、kubelet のクリーンアップに巻き込まれる。ファイナライザーが守るのはオブジェクトだけで、ファイルではない。",
            "A volume mounted inside the emptyDir of a terminating pod is wiped by the kubelet's cleanup. The finalizer keeps the object so that the mount can be found; it does not protect the files.";
        MountOnRoot:
            "gVisor は起動時のディレクトリを保持し続けるため、上に重ねたマウントは見えない。.ready もボリューム側に書き込まれる。",
            "gVisor keeps the directory that it opened at startup, so a mount on top is invisible, and .ready ends up in the volume.";
        MountPointOutside:
            "エージェントは user_data をシンボリックリンクに置き換えられる。root がそれをたどると、ノード上の任意の場所にマウントされる。",
            "An agent can replace user_data with a symlink. A root process would follow it and mount anywhere on the node.";
        IncompatibleTemplate:
            "後からのマウントが伝播するには、HostToContainer、force-shared、ノード側の共有マウントがすべて要る。特権エージェントはマウントを解除できる。",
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
            "アンマウント前にファイナライザーを外すと、Pod がクリーンアップされ、kubelet がマウントの中身まで削除する。",
            "If the finalizer is removed before the unmount, the pod is cleaned up, and the kubelet deletes the contents of the mount.";
        UnmountFirst:
            "Pod が終了すると、kubelet は emptyDir をマウントの中身ごと削除する。Pod のファイナライザーでは防げない。",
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
    /// What a finalizer achieves when a pod is terminated, such as "keeps the pod running".
    pub(crate) enum FinalizerEffectText {
        KeepsRunning: "有効。Pod は動き続ける", "keeps the pod running";
        KeepsObject: "オブジェクトが残るだけ", "keeps only the object";
        NoEffect: "効果なし", "no effect";
        NotNeeded: "不要", "not needed";
    }
}

texts! {
    /// The names of the phases between creating a SandboxClaim and using the user's volume.
    pub(crate) enum PhaseName {
        Schedule: "スケジューリング", "scheduling";
        Provision: "プロビジョニング", "provisioning the PV";
        Pull: "イメージの取得", "pulling the image";
        Start: "Pod の起動", "starting the pod";
        Adopt: "プールの Pod の割り当て", "adopting a warm pod";
        AddFinalizer: "ファイナライザーの追加", "adding the finalizer";
        CallDaemon: "マウントの依頼", "asking for the mount";
        Mount: "マウント", "mounting";
        Chown: "ファイルの所有者の変更", "changing file ownership";
        Poll: "完了の検知", "noticing the mount";
    }
}

texts! {
    /// The labels that mark a latency as a published value or an estimate.
    pub(crate) enum BasisText {
        Published: "公表値", "published";
        Estimate: "推定", "estimate";
    }
}
