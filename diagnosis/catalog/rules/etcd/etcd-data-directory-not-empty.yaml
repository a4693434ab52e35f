title: '[ERROR DirAvailable--var-lib-etcd]: /var/lib/etcd is not empty'
operation: etcd
persistence: permanent
confidence: certain
patterns:
  - '[ERROR DirAvailable--*etcd*is not empty'
  - 'data-dir*not empty or could not be read'
summary:
  en: kubeadm or a snapshot restore stopped because the etcd data directory is not empty.
  ja: etcd のデータディレクトリが空でないため、kubeadm またはスナップショットの復元が停止しました。
explanation:
  en: >-
    Both kubeadm and a snapshot restore refuse to overwrite existing files. The directory holds the
    data of an earlier or running cluster, or only lost+found if it is the root of a dedicated disk.
  ja: どちらも既存のファイルを上書きしません。ディレクトリには、以前の、または稼働中のクラスターのデータがあります。専用ディスクのルートであれば、lost+found だけのこともあります。
confirm:
  command: ls -la /var/lib/etcd
  en: >-
    On the node, check what the directory contains. A subdirectory named member holds etcd data. Use
    the path from the error if it differs.
  ja: ノードで実行します。エラーのパスが異なる場合は読み替えます。member サブディレクトリがあれば、それは etcd のデータです。
fix:
  en: >-
    When you restore a snapshot, use a new --data-dir. For kubeadm, if the directory contains only
    lost+found, set etcd.local.dataDir to a subdirectory. If the data is from an abandoned cluster,
    stop etcd and move the directory aside.
  ja: スナップショットは新しい --data-dir に復元します。kubeadm で lost+found しかない場合は、etcd.local.dataDir にサブディレクトリを指定します。使わなくなったクラスターのデータなら、etcd を停止してディレクトリを別の場所に移します。
risk:
  en: >-
    The data directory may hold the only copy of a cluster's state, so back it up first. Do not run
    kubeadm reset without that backup, because it erases the directory.
  ja: データディレクトリがクラスターの状態の唯一のコピーかもしれないため、先にバックアップしてください。kubeadm reset はこのディレクトリを消去するため、バックアップなしで実行しないでください。
lesson: quorum
sources:
  - https://github.com/kubernetes/kubeadm/issues/2127
  - https://github.com/kubernetes/kubeadm/issues/1642
  - https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/etcdutl/snapshot/v3_snapshot.go
examples:
  - >-
    [ERROR DirAvailable--var-lib-etcd]: /var/lib/etcd is not empty
  - >-
    Error: data-dir "/var/lib/etcd" not empty or could not be read
near_misses:
  - >-
    [ERROR DirAvailable--etc-kubernetes-manifests]: /etc/kubernetes/manifests is not empty
