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
    /// The labels of the article's table of failures and their recovery steps.
    #[allow(missing_docs, reason = "the texts document the variants")]
    pub enum Label {
        Failure: "障害箇所", "Failure";
        Impact: "影響", "Impact";
        Steps: "対処", "What to do";
    }
}

texts! {
    /// The one-sentence outcome of an outage.
    pub(super) enum Summary {
        Unnoticed: "ユーザーへの影響はない。", "Users are not affected.";
        Available: "アプリも API も使える。", "The apps and the API work.";
        PodsMissing:
            "どのアプリも使えるが、{apps} は Pod が足りない。",
            "All apps are up, with pods missing from {apps}.";
        SomeRequestsFail:
            "API は使えるが、{apps} へのリクエストは一部が失敗する。",
            "The API works, but some requests to {apps} fail.";
        SomeAppsDown:
            "API は使えるが、{apps} は使えない。",
            "The API works, but users cannot use {apps}.";
        AllAppsDown:
            "etcd にクォーラムはあるが、どのアプリも使えない。",
            "etcd has quorum, but no app is usable.";
        NoWrites: "アプリは使えるが、API は使えない。", "The apps work, but the API is down.";
        NoWritesSomeRequestsFail:
            "API は使えず、リクエストも一部が失敗する。",
            "The API is down, and some requests fail.";
        NoWritesSomeAppsDown:
            "API も {apps} も使えない。",
            "The API is down, and users cannot use {apps}.";
        NoWritesAllAppsDown:
            "API もアプリも、すべて使えない。",
            "The API is down, and no app is usable.";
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
