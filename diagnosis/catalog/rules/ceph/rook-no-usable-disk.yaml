title: skipping OSD configuration as no devices matched the storage settings
operation: start-driver
persistence: unknown
confidence: generic
patterns:
  - 'skipping OSD configuration as no devices matched the storage settings'
  - 'no valid nodes available to run osds on nodes'
  - 'cephosd: skipping device "/mnt/*because it contains a filesystem'
summary:
  en: >-
    Rook created no new OSD on the node, likely because no empty raw disk matches the storage
    settings.
  ja: Rook はノードに新しい OSD を作成しませんでした。storage 設定に一致する空の raw ディスクがない可能性があります。
explanation:
  en: >-
    Rook skips disks that have a filesystem, are mounted, are under 5 GB or hold an earlier OSD.
    Loop devices need allowLoopDevices. Tainted nodes and unmatched node names are skipped too. This
    is normal on nodes that need no new OSD, but without enough OSDs, PVCs stay Pending.
  ja: Rook は、ファイルシステムがある、マウントされている、5 GB 未満である、以前の OSD が残っているといったディスクをスキップします。ループデバイスには allowLoopDevices が必要です。taint のあるノードや名前が一致しないノードもスキップされます。新しい OSD が不要なノードでは正常ですが、OSD が足りないと PVC は Pending のままです。
confirm:
  command: kubectl logs -n rook-ceph -l app=rook-ceph-osd-prepare -c provision --tail=200
  en: >-
    Check the OSD prepare logs for lines with "skipping", which explain why each device was not
    used.
  ja: >-
    "skipping" を含む行に、デバイスごとの理由が表示されます。
fix:
  en: >-
    Attach an empty, unformatted disk, check the node and device names in spec.storage of the
    CephCluster, and restart the operator.
  ja: 未フォーマットの空のディスクを接続し、CephCluster の spec.storage のノード名とデバイス名を確認してから、Operator を再起動します。
  command: kubectl rollout restart deployment/rook-ceph-operator -n rook-ceph
risk:
  en: Rook takes over every empty device that matches spec.storage.
  ja: Rook は spec.storage に一致する空のデバイスをすべて使用します。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Troubleshooting/ceph-common-issues.md
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/daemon/ceph/osd/daemon.go
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/osd/create.go
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/deploy/charts/rook-ceph/values.yaml
  - https://github.com/rook/rook/issues/10377
examples:
  - >-
    W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node
    "worker-1"
near_misses:
  - >-
    I | cephosd: skipping device "sda1" because it contains a filesystem "ext4"
