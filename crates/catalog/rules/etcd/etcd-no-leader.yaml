operation: etcd
persistence: unknown
confidence: likely
fault: quorum-lost
patterns:
  - 'etcdserver: no leader'
  - 'RAFT NO LEADER'
  - 'stepped down to follower since quorum is not active'
  - 'failed to publish local member to cluster through raft'
  - 'publish error: etcdserver: request timed out'
  - 'Cluster not healthy, not adding self to cluster'
summary:
  en: >-
    An etcd member has no leader, likely because a majority of the members is down or unreachable
    (lost quorum).
  ja: etcd メンバーにリーダーがいません。過半数のメンバーが停止しているか到達できず、クォーラムを失った可能性があります。
explanation:
  en: >-
    etcd needs a majority, such as two of three or both of two members, to elect a leader and commit
    writes. A few seconds without a leader are normal during an election or startup. If the error
    persists, members are down, port 2380 is blocked, or this member is cut off from a healthy
    majority.
  ja: etcd がリーダーを選出して書き込みを確定するには、過半数(3 台なら 2 台、2 台なら両方)が必要です。選出中や起動中に数秒リーダーがいないのは正常です。続く場合は、メンバーが停止しているか、ポート 2380 が遮断されているか、このメンバーだけが正常な過半数から孤立しています。
confirm:
  command: etcdctl endpoint status -w table
  en: >-
    Check for a leader by running the command on every member with etcd's client certificates.
    Quorum is lost if no member shows true under IS LEADER.
  ja: etcd のクライアント証明書を指定して全メンバーで実行します。IS LEADER が true のメンバーがなければ、クォーラムを失っています。
fix:
  en: >-
    Start the stopped members with their existing data, and restore connectivity on port 2380. The
    cluster then recovers automatically. Only if a majority is permanently lost, stop all members
    and API servers, and run etcdutl snapshot restore with --bump-revision and --mark-compacted on
    every member, using the same snapshot. On k3s and RKE2, instead start one server with
    --cluster-reset and rejoin the others.
  ja: 停止したメンバーを既存のデータのまま起動し、ポート 2380 の通信を復旧する。これでクラスターは自動的に回復します。過半数が完全に失われた場合に限り、全メンバーと API サーバーを停止し、全メンバーで同じスナップショットを使って、--bump-revision と --mark-compacted を付けた etcdutl snapshot restore を実行します。k3s と RKE2 では、代わりに 1 台のサーバーを --cluster-reset 付きで起動し、ほかのサーバーを参加させ直します。
risk:
  en: >-
    Back up every data directory first. If you restore a snapshot, you lose the changes made after
    it was taken. If you reset etcd on a k3s or RKE2 server, stop the other servers first to avoid a
    split brain.
  ja: 先にすべてのデータディレクトリをバックアップしてください。スナップショットを復元すると、それ以降の変更は失われます。k3s や RKE2 のサーバーで etcd をリセットする場合は、スプリットブレインを避けるため、先にほかのサーバーを停止してください。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/recovery.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/server.go
  - https://github.com/etcd-io/raft/blob/cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2/raft.go
  - https://github.com/bitnami/containers/issues/23531
examples:
  - >-
    rpc error: code = Unavailable desc = etcdserver: no leader
  - >-
    {"level":"warn","msg":"failed to publish local member to cluster through
    raft","publish-timeout":"7s","error":"etcdserver: request timed out"}
near_misses:
  - >-
    raft: 8e9e05c52164694d is starting a new election at term 1
