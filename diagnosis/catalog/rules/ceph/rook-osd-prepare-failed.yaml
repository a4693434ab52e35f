title: 'failed to configure devices: failed to initialize osd'
operation: start-driver
persistence: unknown
confidence: generic
patterns:
  - 'failed to configure devices: failed to'
  - 'GPT headers found, they must be removed'
  - 'Was unable to complete a new OSD'
summary:
  en: >-
    Rook could not create an OSD, likely because the disk holds old partitions or Ceph data, or the
    node lacks lvm2.
  ja: Rook が OSD を作成できませんでした。ディスクに古いパーティションや Ceph のデータが残っているか、ノードに lvm2 がない可能性があります。
explanation:
  en: >-
    The operator reports only that ceph-volume failed. The reason is near the end of the prepare
    pod's log. Encryption, a metadata device and several OSDs per device all need lvm2 on the host.
  ja: オペレーターは ceph-volume の失敗を伝えているだけです。理由は prepare Pod のログの末尾付近にあります。暗号化、メタデータデバイス、1 デバイスに複数の OSD を使う構成では、ホストに lvm2 が必要です。
confirm:
  command: kubectl logs -n rook-ceph -l app=rook-ceph-osd-prepare -c provision --tail=60
  en: Check the prepare pod's log for the device and the ceph-volume error.
  ja: デバイスと ceph-volume のエラーを確認します。
fix:
  en: Install lvm2 on the node if it is missing.
  ja: ノードに lvm2 がなければインストールします。
then:
  - en: >-
      If the disk has leftover data, use an empty one. Or identify it by serial number, check that
      no OSD uses it, back it up, and follow "Zapping Devices" in Rook's cleanup guide for that disk
      only.
    ja: ディスクに古いデータがある場合は、空のディスクを使います。再利用する場合は、シリアル番号でディスクを特定し、どの OSD も使っていないことを確認してバックアップしてから、そのディスクだけに Rook のクリーンアップガイドの「Zapping Devices」を実施します。
    risky: true
  - en: Restart the operator.
    ja: Operator を再起動します。
    command: kubectl rollout restart deployment/rook-ceph-operator -n rook-ceph
risk:
  en: >-
    Zapping erases the disk. Skip the guide's dmsetup and /dev/ceph-* commands and its other
    sections, which affect every OSD.
  ja: この手順はディスクを消去します。ガイドの dmsetup と /dev/ceph-* のコマンド、およびほかの節は、すべての OSD に影響するため実行しないでください。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Getting-Started/Prerequisites/prerequisites.md
  - https://github.com/rook/rook/issues/4911
  - https://github.com/rook/rook/issues/9646
  - https://github.com/rook/rook/issues/3116
  - https://github.com/rook/rook/issues/14754
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Storage-Configuration/ceph-teardown.md
examples:
  - >-
    2022-01-25 18:38:32.269193 E | op-osd: failed to provision OSD(s) on node n1. &{OSDs:[]
    Status:failed PvcBackedOSD:false Message:failed to configure devices: failed to initialize osd:
    failed to run ceph-volume raw command. Running command: /usr/bin/ceph-authtool --gen-print-key
  - >-
    ceph-volume lvm batch: error: GPT headers found, they must be removed on: /dev/sdb
  - >-
    --> Was unable to complete a new OSD, will rollback changes
near_misses:
  - >-
    cephosd: configuring osd devices: {"Entries":{}}
