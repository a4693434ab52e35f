title: member has been permanently removed from the cluster
operation: etcd
persistence: permanent
confidence: certain
patterns:
  - 'member has been permanently removed from the cluster'
  - 'data-dir used by this member must be removed'
summary:
  en: >-
    An etcd member stopped because it was removed from the cluster and its data directory still has
    the old member ID.
  ja: etcd メンバーがクラスターから削除され、データディレクトリに古いメンバー ID が残っているため、停止しました。
explanation:
  en: >-
    A removed member ID can never rejoin. Removal happens through etcdctl member remove, kubeadm
    reset, deleting a k3s or RKE2 server's Node object, or a Helm chart's preStop hook. If the
    removal was intended, this message is expected.
  ja: 削除されたメンバー ID は二度と参加できません。削除は、etcdctl member remove、kubeadm reset、k3s や RKE2 のサーバーの Node オブジェクトの削除、Helm チャートの preStop フックで行われます。意図した削除であれば、このメッセージは正常です。
confirm:
  command: etcdctl member list -w table
  en: >-
    Check that the removed member's ID is no longer listed. Run the command against a healthy member
    with etcd's client certificates.
  ja: etcd のクライアント証明書を指定し、正常なメンバーに対して実行します。削除されたメンバーの ID は一覧にありません。
fix:
  en: Check that a majority is healthy, and save a snapshot from a healthy member.
  ja: 過半数が正常であることを確認し、正常なメンバーからスナップショットを保存します。
  command: date +backup-%s.db | xargs etcdctl snapshot save
then:
  - en: Stop the failing member, and move its data aside.
    ja: 問題のメンバーを停止し、データを退避します。
    command: mv -T DATA_DIRECTORY/member member.bak
  - en: >-
      Add it again, and start it with the settings that this prints. With kubeadm, k3s or RKE2, join
      the node again instead.
    ja: メンバーを追加し直し、表示された設定で起動します。kubeadm、k3s、RKE2 では、代わりにノードを参加させ直します。
    command: etcdctl member add NAME --peer-urls=PEER_URL
risk:
  en: >-
    If the other members are unhealthy, the old data may be the only copy. A one-member cluster
    stops writes until the added member starts.
  ja: ほかのメンバーが正常でない場合、古いデータが唯一のコピーであることがあります。1 メンバーのクラスターは、追加したメンバーが起動するまで書き込みを停止します。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/server.go
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/runtime-configuration.md
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/data_corruption.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/client/v3/snapshot/v3_snapshot.go
examples:
  - >-
    {"level":"warn","msg":"server error","error":"the member has been permanently removed from the
    cluster"}
near_misses:
  - >-
    removed member 8ff5541e7188af2f from cluster f11ac404be59e37a
