title: 'etcdserver: no leader'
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
    Start the stopped members with their existing data, and open port 2380 between them. If that is
    possible, you are done.
  ja: 停止しているメンバーを既存のデータのまま起動し、メンバー間のポート 2380 を開放します。これができれば完了です。
then:
  - en: >-
      Only if a majority is lost for good, stop etcd and the API server everywhere, and back up
      every data directory.
    ja: 過半数が完全に失われた場合に限り、すべてのノードで etcd と API サーバーを停止し、各データディレクトリをバックアップします。
  - en: >-
      Restore the newest member's member/snap/db file as a one-member cluster, using etcdutl
      snapshot restore with --skip-hash-check, --bump-revision and --mark-compacted. Then join the
      others again, one at a time, with empty data directories.
    ja: --skip-hash-check、--bump-revision、--mark-compacted を付けた etcdutl snapshot restore で、最も新しいメンバーの member/snap/db ファイルを 1 メンバーのクラスターとして復元します。その後、ほかのノードを空のデータディレクトリで 1 台ずつ参加させ直します。
    risky: true
risk:
  en: Restoring can lose the latest writes. Keep the lost members powered off.
  ja: 復元すると直近の書き込みが失われることがあります。失われたメンバーの電源は切ったままにしてください。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/recovery.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/server.go
  - https://github.com/etcd-io/raft/blob/cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2/raft.go
  - https://github.com/bitnami/containers/issues/23531
  - https://github.com/k3s-io/k3s/issues/3174
examples:
  - >-
    rpc error: code = Unavailable desc = etcdserver: no leader
  - >-
    {"level":"warn","msg":"failed to publish local member to cluster through
    raft","publish-timeout":"7s","error":"etcdserver: request timed out"}
near_misses:
  - >-
    raft: 8e9e05c52164694d is starting a new election at term 1
causes:
  - id: k3s-etcd-no-leader
    clues:
      - 'k3s['
      - '+k3s'
      - '/k3s'
      - 'k3s server'
      - 'k3s.service'
      - 'msg="*k3s'
      - 'rke2'
    fix:
      en: >-
        Start the stopped servers, and open port 2380 between them. If that is possible, you are
        done.
      ja: 停止しているサーバーを起動し、サーバー間のポート 2380 を開放します。これができれば完了です。
    then:
      - en: >-
          Only if a majority is lost for good, stop every server, and back up its server directory
          under /var/lib/rancher.
        ja: 過半数が完全に失われた場合に限り、すべてのサーバーを停止し、/var/lib/rancher の下の server ディレクトリをバックアップします。
      - en: >-
          Run one server once with --cluster-reset, and start it. On the others, move server/db
          aside and start them.
        ja: 1 台のサーバーを --cluster-reset 付きで 1 回実行してから起動します。ほかのサーバーでは server/db を退避してから起動します。
        risky: true
    risk:
      en: Resetting while other servers run splits the cluster, and can lose the latest writes.
      ja: ほかのサーバーの動作中にリセットすると、クラスターが分裂し、直近の書き込みが失われることがあります。
    examples:
      - >-
        k3s[812]: rpc error: code = Unavailable desc = etcdserver: no leader
