title: 'Failed to start server: start node: raft_start(): io: load closed segment'
operation: etcd
persistence: permanent
confidence: likely
patterns:
  - 'raft_start(): io:'
context:
  - 'dqlite'
  - 'microk8s'
  - 'Failed to start server: start node'
unless:
  - 'No space left on device'
  - 'Permission denied'
  - 'Address already in use'
summary:
  en: >-
    MicroK8s cannot start its dqlite datastore, likely because an unclean shutdown damaged a segment
    or snapshot file.
  ja: MicroK8s のデータストア dqlite を起動できません。異常終了でセグメントやスナップショットのファイルが破損した可能性があります。
explanation:
  en: >-
    dqlite stores the cluster's state in place of etcd and stops if it cannot load its Raft log. The
    node's API server is unavailable until dqlite starts.
  ja: dqlite は etcd の代わりにクラスターの状態を保存しており、Raft ログを読み込めないと停止します。起動するまで、そのノードの API サーバーは使えません。
confirm:
  command: journalctl -u snap.microk8s.daemon-k8s-dqlite -n 50
  en: Check the dqlite log on each node to see which nodes fail and which file the error names.
  ja: 各ノードで実行し、どのノードが失敗しているか、どのファイルが示されているかを確認します。
fix:
  en: Run microk8s stop on the node, and back up the datastore.
  ja: ノードで microk8s stop を実行し、データストアをバックアップします。
  command: tar --backup=numbered -cf dqlite-backup.tar /var/snap/microk8s/current/var/kubernetes/backend
then:
  - en: >-
      If the other nodes have quorum, rejoin this one as a new node. Otherwise, stop every node and
      follow the MicroK8s guide "Recover from lost quorum", or restore a backup. On a single node,
      the last resort is to move the damaged file aside.
    ja: ほかのノードにクォーラムがあれば、このノードを新しいノードとして参加させ直します。なければ、すべてのノードを停止して MicroK8s のガイド「Recover from lost quorum」に従うか、バックアップを復元します。単一ノードでの最後の手段は、破損したファイルの退避です。
risk:
  en: >-
    Restoring or moving datastore files can lose recent changes. Copy the node's hostpath volumes
    before you reset it.
  ja: データストアのファイルを復元または退避すると、最近の変更が失われることがあります。ノードをリセットする前に hostpath ボリュームをコピーしてください。
sources:
  - https://microk8s.io/docs/restore-quorum
  - https://github.com/canonical/microk8s/issues/2997
  - https://github.com/canonical/microk8s/issues/3485
  - https://github.com/canonical/microk8s/issues/1578
examples:
  - >-
    microk8s.daemon-k8s-dqlite[50658]: level=fatal msg="Failed to start server: start node:
    raft_start(): io: load closed segment 0000000010466626-0000000010467281: entries count
    7237124267461211499 in preamble is too high"
near_misses:
  - >-
    microk8s.daemon-k8s-dqlite[971627]: level=debug msg="EXEC (try: 499)"
