title: request cluster ID mismatch
operation: etcd
persistence: permanent
confidence: likely
patterns:
  - 'cluster ID mismatch'
context:
  - 'etcd'
  - 'rafthttp'
  - 'remote-peer'
  - 'local-member'
  - 'request sent was ignored'
  - 'request cluster ID mismatch'
overrides:
  - etcd-peer-unreachable
  - etcd-no-leader
summary:
  en: >-
    etcd members ignore each other, likely because one of them was bootstrapped as a separate
    cluster.
  ja: etcd メンバーが互いを無視しています。いずれかが別のクラスターとして初期化された可能性があります。
explanation:
  en: >-
    The cluster ID is stored in the data directory at the first start. A member gets a different ID
    if it starts empty with --initial-cluster-state=new, or is restored or reset without the other
    members. A member of an old cluster that still contacts reused addresses causes the same
    message.
  ja: クラスター ID は、初回の起動時にデータディレクトリに保存されます。空の状態から --initial-cluster-state=new で起動した場合や、単独で復元やリセットをした場合は、別の ID になります。古いクラスターのメンバーが、再利用されたアドレスに接続し続けている場合も同じメッセージが出ます。
confirm:
  command: etcdctl endpoint status -w json
  en: Run this on each member with etcd's client certificates, and compare cluster_id and revision.
  ja: etcd のクライアント証明書を指定して各メンバーで実行し、cluster_id と revision を比べます。
fix:
  en: >-
    Determine which of the two clusters holds the data to keep. Stop each member of the other
    cluster, and move its data directory aside. To join such a member to the cluster that you keep,
    remove any old entry for it with etcdctl member remove, run etcdctl member add, and start it
    with --initial-cluster-state=existing and all members in --initial-cluster.
  ja: 2 つのクラスターのうち、残すべきデータを持つ方を見極めます。もう一方のクラスターの各メンバーを停止し、データディレクトリを別の場所に移します。そのメンバーを残す側のクラスターに参加させる場合は、古い登録があれば etcdctl member remove で削除し、etcdctl member add を実行して --initial-cluster に全メンバーを指定し、--initial-cluster-state=existing で起動します。
risk:
  en: >-
    The members have formed two separate clusters, and the fix below discards the data of one, so
    back up both first. If you add a voting member to a one-member cluster, writes stop until the
    new member starts.
  ja: メンバーは 2 つの別々のクラスターに分かれており、以下の対処では一方のデータを破棄します。先に両方をバックアップしてください。単一メンバーのクラスターに投票メンバーを追加すると、それが起動するまで書き込みが止まります。
lesson: quorum
sources:
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/faq.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/api/rafthttp/http.go
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/recovery.md
examples:
  - >-
    rafthttp: request cluster ID mismatch (got 6c1f4a want 9d2b7e)
near_misses:
  - >-
    kafka: cluster ID mismatch in meta.properties
