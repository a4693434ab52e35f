title: 'Error while dialing dial tcp 127.0.0.1:2379: connect: connection refused'
operation: etcd
persistence: unknown
confidence: generic
patterns:
  - 'addrConn.createTransport failed to connect to*:2379: connect: connection refused'
  - 'error creating storage factory: context deadline exceeded'
  - 'Unable to create storage backend*deadline exceeded'
  - 'Failed to test data store connection: context deadline exceeded'
  - 'Failed to bring up Etcd Plane'
overrides:
  - etcd-stale-member
summary:
  en: The control plane cannot connect to etcd, likely because etcd is not running or has no quorum.
  ja: コントロールプレーンが etcd に接続できません。etcd が動作していないか、クォーラムがない可能性があります。
explanation:
  en: >-
    This is normal for a short time at startup. If the error persists, etcd's own log shows the
    cause, such as damaged data, a full disk, a changed IP address or stopped peers. If etcd is
    healthy, the client's endpoint or certificates are wrong, or port 2379 is blocked.
  ja: 起動直後の短い間は正常です。続く場合は、データの破損、ディスクの容量不足、IP アドレスの変更、ピアの停止などの原因が etcd 自身のログに出ています。etcd が正常であれば、クライアントのエンドポイントや証明書の誤り、ポート 2379 の遮断が原因です。
confirm:
  command: tail -n 50 ETCD_LOG_FILE
  en: >-
    Read etcd's log on the node. With kubeadm or RKE2, replace ETCD_LOG_FILE with the log file under
    /var/log/pods/kube-system_etcd-*. With k3s, read its journal instead. With RKE, run docker logs
    etcd.
  ja: ノードで実行します。kubeadm と RKE2 のログは /var/log/pods/kube-system_etcd-* にあります。k3s はジャーナル、RKE は docker logs etcd で確認します。
fix:
  en: >-
    Fix the error in etcd's log, start a majority of the members, and open ports 2379 and 2380
    between them. If etcd is healthy, correct the API server's --etcd-servers and etcd certificates.
  ja: etcd のログにあるエラーを解消し、過半数のメンバーを起動して、メンバー間でポート 2379 と 2380 を開きます。etcd が正常であれば、API サーバーの --etcd-servers と etcd 用の証明書を修正します。
risk:
  en: >-
    Do not empty etcd's data directory or reset the node. The directory may hold the only copy of
    the cluster's state.
  ja: etcd のデータディレクトリを空にしたり、ノードをリセットしたりしないでください。クラスターの状態の唯一のコピーかもしれません。
sources:
  - https://github.com/kubernetes/kubernetes/issues/89368
  - https://github.com/k3s-io/k3s/issues/8672
  - https://github.com/kubernetes/kubernetes/issues/71287
  - https://github.com/rancher/rke2/issues/7615
  - https://github.com/rancher-archives/rke/issues/1300
examples:
  - >-
    grpc: addrConn.createTransport failed to connect to {https://127.0.0.1:2379 0 <nil>}. Err
    :connection error: desc = "transport: Error while dialing dial tcp 127.0.0.1:2379: connect:
    connection refused". Reconnecting...
  - >-
    Error creating leases: error creating storage factory: context deadline exceeded
  - >-
    Unable to create storage backend: config context deadline exceeded
  - >-
    level=info msg="Failed to test data store connection: context deadline exceeded"
  - >-
    [etcd] Failed to bring up Etcd Plane: [etcd] Etcd Cluster is not healthy
near_misses:
  - >-
    dial tcp 10.0.0.7:5432: connect: connection refused
