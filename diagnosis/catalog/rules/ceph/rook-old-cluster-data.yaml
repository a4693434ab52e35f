title: skipping osd.… belonging to a different ceph cluster
operation: start-driver
persistence: unknown
confidence: likely
patterns:
  - 'The keyring does not match the existing keyring in'
  - 'mon.*handle_auth_bad_method hmm, they didn''t like'
  - 'osd.*belonging to a different ceph cluster'
  - 'skipping osd*running on a different ceph cluster'
  - 'is part of a different ceph cluster'
  - 'ObjectStore::mkfs failed with error (17) File exists'
unless:
  - 'wiping'
  - 'cleaning encrypted disk'
overrides:
  - ceph-no-osds
  - ceph-monitors-unreachable
summary:
  en: >-
    Rook cannot start a monitor or OSD, likely because the node still has data from an earlier Ceph
    cluster.
  ja: Rook がモニターか OSD を起動できません。以前の Ceph クラスターのデータがノードに残っている可能性があります。
explanation:
  en: >-
    Uninstalling Rook leaves the monitor data in dataDirHostPath (/var/lib/rook) and the OSD data on
    the disks. A new cluster has a different ID and keys, so old monitors fail to authenticate and
    old disks are skipped. Rook also skips the disks of another running cluster, and this cluster's
    own disks if its Secrets were lost.
  ja: Rook をアンインストールしても、dataDirHostPath (/var/lib/rook) のモニターのデータとディスク上の OSD のデータは残ります。新しいクラスターは ID とキーが異なるため、古いモニターは認証に失敗し、古いディスクはスキップされます。稼働中の別のクラスターのディスクや、Rook が Secret を失った場合の自身のディスクもスキップされます。
confirm:
  command: ls -l /var/lib/rook
  en: >-
    On the node, look for directories older than the CephCluster. To check the disks, run lsblk -f
    and look for ceph_bluestore or Ceph LVM volumes.
  ja: ノードで実行し、CephCluster より古いディレクトリを探します。ディスクについては、lsblk -f に ceph_bluestore か Ceph の LVM ボリュームが表示されます。
fix:
  en: >-
    If these nodes ever held volumes that you need, change nothing on them and follow Rook's
    disaster recovery guide.
  ja: これらのノードに必要なボリュームがあった場合は、何も変更せず、Rook の障害復旧ガイドに従います。
then:
  - en: >-
      Only for a new, empty cluster: copy dataDirHostPath from each node, and take an image of any
      disk that you are unsure about.
    ja: 新しい空のクラスターの場合に限り、各ノードの dataDirHostPath をコピーし、中身が不明なディスクのイメージを取得します。
  - en: >-
      Following Rook's cleanup guide, delete the new CephCluster and wait until it is gone. Then
      empty dataDirHostPath on every node, zap the old OSD disks, and create the cluster again.
    ja: Rook のクリーンアップガイドに従い、新しい CephCluster を削除して、消えるまで待ちます。その後、全ノードの dataDirHostPath を空にし、古い OSD のディスクを消去して、クラスターを作り直します。
    risky: true
risk:
  en: >-
    Cleaning up destroys the volumes on those disks, including those of another Ceph cluster on the
    same nodes.
  ja: クリーンアップすると、同じノード上の別の Ceph クラスターのものも含め、ディスク上のボリュームが失われます。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-common-issues.md
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/daemon/ceph/osd/volume.go
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/daemon/ceph/osd/encryption.go
  - https://github.com/rook/rook/issues/8268
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Storage-Configuration/ceph-teardown.md
examples:
  - >-
    mon.b@0(probing) e0 handle_auth_bad_method hmm, they didn't like 2 result (13) Permission denied
  - >-
    cephosd: skipping osd.0: "1b2c" belonging to a different ceph cluster "9f8e"
near_misses:
  - >-
    completed wiping OSD 0 device "/dev/sdb" belonging to a different ceph cluster
