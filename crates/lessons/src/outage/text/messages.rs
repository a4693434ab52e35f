//! The message tables for the outage lesson.

use tsunagu_i18n::texts;

texts! {
    /// The rationale for each rule, in the order of [`Rule`](crate::outage::Rule).
    pub(super) enum Reason {
        UnknownDomain:
            "停止させる対象は、このクラスターに存在する必要がある。",
            "The failure domain must belong to this cluster.";
        NoFailedDomains:
            "障害の対象を 1 つ以上選ぶ必要がある。",
            "An outage needs at least one failure domain.";
        LoadBalancerDown:
            "ユーザーも kubelet もロードバランサーのアドレスに接続する。これが停止すると、バックエンドが正常でも到達できない。",
            "Users and kubelets connect through the load balancer. If it is down, no request gets through, even with healthy backends.";
        NoWorkingEndpoints:
            "エンドポイントの Pod が 1 つも応答しない。",
            "None of the endpoints responds.";
        NoRoute:
            "Pod は動いているが、ネットワーク経路が切れている。",
            "The pods are running but unreachable.";
        StaleEndpoints:
            "エンドポイントの更新には API への書き込みが必要。それまでは停止した Pod も残る。",
            "Updating endpoints requires an API write. Until then, failed pods stay in the list.";
        StorageDown:
            "ストレージが停止すると、使用中のプロセスは I/O 待ちでハングする。Pod は Running のまま。",
            "When the storage backend is down, processes that use it block on I/O. The pod stays Running.";
    }
}

texts! {
    /// The labels of the `outage` figure and of its runbook table.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Title: "どこでも止めてみる", "Take down anything";
        SharedTitle: "一緒に止まるのはどれ？", "What fails together?";
        ThirdSiteTitle: "3 拠点なら助かる？", "Does a third site help?";
        Takeaway:
            "クォーラムとサービスは別々に止まり、別々に戻る。",
            "Quorum and service fail separately, and recover separately.";
        SharedTakeaway:
            "1 つの故障は、その枠の中をすべて止める。",
            "One fault stops everything inside its box.";
        ThirdSiteTakeaway:
            "3 拠点ならクォーラムは残るが、ボリュームは複製されない。",
            "A third site keeps the quorum, but it does not copy your volumes.";
        Examples: "クラスター", "Cluster";
        TwoSites: "2 拠点", "2 sites";
        ThreeSites: "3 拠点", "3 sites";
        Duration: "停止時間", "Down for";
        OneMinute: "1 分", "1 min";
        FifteenMinutes: "15 分", "15 min";
        Permanent: "無期限", "forever";
        Diagram: "障害ドメイン", "Failure domains";
        Down: "停止中", "down";
        Site: "拠点", "site";
        Rack: "ラック", "rack";
        Power: "電源系統", "feed";
        Hypervisor: "仮想化ホスト", "hypervisor";
        LoadBalancer: "ロードバランサー", "load balancer";
        Storage: "ストレージ", "storage";
        Member: "etcd", "etcd";
        NoQuorum: "書込不可", "no quorum";
        Writable: "書き込める", "accepts writes";
        NotWritable: "書き込めない", "no writes";
        QuorumLost: "過半数がない", "quorum lost";
        RunningPod: "実行中", "running";
        StoppedPod: "停止", "stopped";
        NewPod: "再作成あり", "replacement";
        Name: "対象", "Name";
        Running: "稼働", "Running";
        Status: "状態", "Status";
        Disruption: "影響時間の予測", "Predicted impact";
        Failure: "障害箇所", "Failure";
        Impact: "影響", "Impact";
        Steps: "対処", "What to do";
        NoSteps:
            "止まった箇所を復旧する。Kubernetes 側の操作は不要。",
            "Restore the failed part. No Kubernetes action is needed.";
    }
}

texts! {
    /// Something to discover, as the question that it answers.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Question {
        OnlyQuorum: "仮想化ホスト hv-a が落ちると、何が止まる？", "What stops with the hypervisor hv-a?";
        Everything: "1 つの故障で、etcd もアプリも全部止まる？", "Can one fault stop etcd and every app?";
        ThreeSites: "3 拠点なら、site-a を失ってもアプリは助かる？", "With three sites, do the apps survive losing site-a?";
        Node: "ノード 1 台の障害でも、アプリは止まる？", "Can losing just one node stop an app?";
        NoService: "クォーラムを保ったまま、全アプリが止まる？", "Can every app be down while etcd has quorum?";
        Recovery:
            "ノードが止まったあと、自力で戻れないアプリは？",
            "After a node fails, which app stays down?";
    }
}

texts! {
    /// Short status labels for a workload.
    pub(super) enum Status {
        Available: "使える", "works";
        PodsMissing: "使える（{missing} 個不足）", "works, {missing} missing";
        Degraded: "一部が失敗", "some requests fail";
        Down: "使えない", "down";
    }
}

texts! {
    /// Short labels for the reason that requests fail.
    pub(super) enum ShortCause {
        LoadBalancerDown: "LB が停止", "no load balancer";
        NoRoute: "Pod に届かない", "no route to pods";
        NoWorkingEndpoints: "動く Pod がない", "no running pod";
        StaleEndpoints: "応答しない宛先", "stale endpoints";
        StorageDown: "ストレージ待ち", "hung on storage";
    }
}

texts! {
    /// Short labels for the length of a disruption.
    pub(super) enum RecoveryText {
        Unaffected: "なし", "none";
        Within: "最長 {time}", "up to {time}";
        Lasted: "{time}", "{time}";
        Uncertain: "最短 {time}", "{time} or more";
        Never: "対処するまで", "until you act";
        Seconds: "{from} 秒", "{from} s";
        SecondsRange: "{from}〜{to} 秒", "{from}–{to} s";
        Minutes: "{from} 分", "{from} min";
        MinutesRange: "{from}〜{to} 分", "{from}–{to} min";
    }
}

texts! {
    /// The one-sentence outcome of an outage.
    pub(super) enum Summary {
        Healthy: "現在はすべて正常。", "Everything is up.";
        Unnoticed: "ユーザーへの影響はない。", "Users are not affected.";
        Rerouted:
            "障害が検知され、{apps} へのリクエストは応答する Pod だけに届く。",
            "The failure is noticed, so requests to {apps} now avoid unreachable pods.";
        Replaced:
            "{apps} の代わりの Pod が、ほかのノードで起動する。",
            "A replacement pod for {apps} starts on another node.";
        Available:
            "サービスも変更操作も、すべて使える。",
            "Apps are usable, and changes still work.";
        PodsMissing:
            "どれも使えるが、{apps} は Pod が足りない。",
            "All apps are up, with pods missing from {apps}.";
        SomeRequestsFail:
            "変更はできるが、{apps} へのリクエストは一部失敗。",
            "Changes still work, but some requests to {apps} fail.";
        SomeAppsDown:
            "変更はできるが、{apps} は使えない。",
            "Changes still work, but users cannot use {apps}.";
        AllAppsDown:
            "etcd にクォーラムはあるが、アプリは全滅。",
            "etcd has quorum, but no app is usable.";
        NoWrites:
            "アプリは使えるが、何も変更できない。",
            "Apps are usable, but changes are blocked.";
        NoWritesSomeRequestsFail:
            "何も変更できず、リクエストも一部失敗する。",
            "Changes are blocked, and some requests fail.";
        NoWritesSomeAppsDown:
            "何も変更できず、{apps} も使えない。",
            "Changes are blocked, and users cannot use {apps}.";
        NoWritesAllAppsDown:
            "何も変更できず、アプリもすべて使えない。",
            "Changes are blocked, and no app is usable.";
    }
}

texts! {
    /// The one-sentence cause of the outcome.
    pub(super) enum Cause {
        QuorumLost:
            "etcd は {voters} 台中 {up} 台では書き込めないが、実行中の Pod は動き続ける。",
            "With {up} of {voters} etcd members up, writes fail, but existing pods keep running.";
        NoReplacement:
            "etcd は {voters} 台中 {up} 台では書き込めず、代わりの Pod も作れない。",
            "With {up} of {voters} etcd members up, writes fail, so pods are not replaced.";
        QuorumAndLoadBalancerLost:
            "etcd の過半数も、唯一のロードバランサーも {names} にあった。",
            "{names} had the etcd majority and the only load balancer.";
        QuorumKept:
            "etcd は {voters} 台中 {up} 台が残り、過半数がある。",
            "With {up} of {voters} members up, etcd still has quorum.";
        NoLoadBalancer:
            "ロードバランサー {names} が停止し、動いている Pod にもリクエストが届かない。",
            "No load balancer is left ({names}), so not even the running pods get requests.";
        NoRoute:
            "Pod のプロセスは動いているが、ロードバランサーから届かない。",
            "The pods' processes still run, but the load balancer cannot reach them.";
        OnlyCopyOfData:
            "データは {names} にしかない。etcd はボリュームを複製しない。",
            "The data is only on {names}: etcd does not replicate volumes.";
        VolumeNodeAffinity:
            "ボリュームは {names} でしか使えず、そこにほかのノードがない。",
            "Its volume is usable only in {names}, which has no other node.";
        ShutdownUnconfirmed:
            "{names} の停止が確認されていないため、ボリュームをデタッチできない。",
            "Shutdown of {names} is unconfirmed, so the volume stays attached.";
        TaintTolerated:
            "ノードの復帰に備え、Kubernetes は Pod の退避をしばらく待つ。",
            "Kubernetes waits a while before evicting the pods.";
        StaleEndpoints:
            "到達できない Pod が宛先に残っている。",
            "Some requests are still routed to unreachable pods.";
        PodsReplaced:
            "失われた Pod は、ほかのノードで再作成される。",
            "Lost pods are recreated on other nodes.";
        Redundant: "{names} だけに依存するものはない。", "Nothing depends on {names} alone.";
    }
}

texts! {
    /// Fragments for composing messages.
    pub(super) enum Fragment {
        NoNode: "なし", "no node";
    }
}

texts! {
    /// The runbook steps.
    pub(super) enum Runbook {
        WaitForQuorum:
            "待つ。停止したメンバーはデータを保持したまま復帰する。`--force-new-cluster` もスナップショットからの復元も行わない（復帰時にスプリットブレインになる）。",
            "Wait. The failed members will rejoin with their data. Do not use `--force-new-cluster` or restore a snapshot: that causes a split brain when they rejoin.";
        BypassLoadBalancers:
            "ロードバランサーがすべて停止している。DNS か仮想 IP を切り替え、ユーザーの通信は残ったノードへ、API のアドレスは残ったコントロールプレーンノードへ向ける。",
            "All load balancers are down. Change the DNS records or virtual IPs to send users to a surviving node, and API clients to a surviving control plane node.";
        Taint:
            "{node} の電源が切れていることを確認し（BMC、クラウドのコンソール、目視）、`kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute` を実行する。これで {names} が復旧できる。ノードが復帰したら `kubectl taint nodes {node} node.kubernetes.io/out-of-service-` で外す。",
            "Confirm that {node} is powered off (BMC, cloud console or in person), then run `kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`. This unblocks {names}. Once the node is back, run `kubectl taint nodes {node} node.kubernetes.io/out-of-service-`.";
        DoNotTaint:
            "{nodes} にはテイントも Pod の強制削除も使わない。API サーバーに届かないだけで、Pod は動いており、書き込み中の可能性がある。",
            "Do not taint {nodes} or force delete pods there. Only the connection to the API server is lost: the pods are still running and may be writing.";
        RepairStorage:
            "{store} を復旧する。ボリュームはそこにしかないので、Pod を移しても解決しない。",
            "Bring {store} back. Its volumes exist nowhere else, so moving the pods does not help.";
    }
}
