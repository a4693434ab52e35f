title: member … has already been bootstrapped
operation: etcd
persistence: permanent
confidence: likely
fault: etcd-data-damaged
patterns:
  - 'member*has already been bootstrapped'
  - 'tocommit(*is out of range [lastIndex'
  - 'state.commit*is out of range'
unless:
  - 'cockroach'
  - 'dgraph'
  - 'swarmkit'
  - 'dockerd'
summary:
  en: >-
    An etcd member cannot rejoin, likely because its data directory was lost or rolled back while it
    is still registered in the cluster.
  ja: etcd メンバーが再参加できません。クラスターに登録されたまま、データディレクトリが失われたか巻き戻された可能性があります。
explanation:
  en: >-
    The cluster remembers each member and how much of the log it has stored. A member that returns
    with an empty or older data directory cannot reuse its identity. Typical causes are a replaced
    PVC, an emptyDir, a rebuilt node and a VM snapshot.
  ja: クラスターは、各メンバーと、そのメンバーがログをどこまで保存したかを記録しています。空の、または古いデータディレクトリで戻ったメンバーは、同じ ID を使えません。PVC の置き換え、emptyDir の使用、ノードの再構築、VM スナップショットへの巻き戻しが主な原因です。
confirm:
  command: etcdctl member list -w table
  en: >-
    Check whether the failing member is still listed. Run the command against a healthy member with
    etcd's client certificates.
  ja: etcd のクライアント証明書を指定し、正常なメンバーに対して実行します。失敗しているメンバーが一覧に残っています。
fix:
  en: >-
    If the wrong volume or --data-dir is in use, correct that instead. Otherwise, save a snapshot
    from a healthy majority.
  ja: ボリュームや --data-dir が誤っている場合は、それを修正します。それ以外の場合は、過半数が正常な状態でスナップショットを保存します。
  command: date +backup-%s.db | xargs etcdctl snapshot save
then:
  - en: Stop the failing member, and move its data aside.
    ja: 問題のメンバーを停止し、データを退避します。
    command: mv -T DATA_DIRECTORY/member member.bak
  - en: Remove it from the cluster. etcdctl member list shows its ID.
    ja: そのメンバーをクラスターから外します。ID は etcdctl member list で確認します。
    command: etcdctl member remove MEMBER_ID
  - en: Add it again, and start it with the settings that this prints.
    ja: メンバーを追加し直し、表示された設定で起動します。
    command: etcdctl member add NAME --peer-urls=PEER_URL
risk:
  en: >-
    Replace one member at a time, or the cluster can lose quorum. A one-member cluster stops writes
    until the added member starts.
  ja: クォーラムを失わないよう、メンバーは 1 台ずつ置き換えてください。1 メンバーのクラスターは、追加したメンバーが起動するまで書き込みを停止します。
lesson: quorum
sources:
  - https://github.com/etcd-io/etcd/issues/13509
  - https://github.com/etcd-io/etcd/issues/5664
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/server/etcdserver/bootstrap.go
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/runtime-configuration.md
  - https://github.com/etcd-io/website/blob/824597935df6e95992ef61c07e3222f4f796ca6c/content/en/docs/v3.6/op-guide/data_corruption.md
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/client/v3/snapshot/v3_snapshot.go
examples:
  - >-
    {"level":"fatal","msg":"discovery failed","error":"member 8e9e05c52164694d has already been
    bootstrapped"}
  - >-
    panic: tocommit(458) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or
    lost?
near_misses:
  - >-
    the server is already initialized as member before, starting as etcd member
  - >-
    dockerd[911]: panic: tocommit(45) is out of range [lastIndex(3)]
