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
  en: >-
    Check the prepare pod's log for the device and the ceph-volume error.
  ja: デバイスと ceph-volume のエラーを確認します。
fix:
  en: >-
    Install lvm2 if it is missing. If the disk has leftover data, give Rook an empty disk. If you
    are sure that the data is not needed, you can instead clean that one disk by following only the
    "Zapping Devices" section of Rook's cleanup guide. Then restart the operator to retry.
  ja: lvm2 がなければインストールする。ディスクに以前の内容が残っている場合は、空のディスクを Rook に渡します。内容が不要だと確認できれば、Rook のクリーンアップガイドの「Zapping Devices」の節だけに従ってそのディスクだけを消去することもできます。その後、オペレーターを再起動して再試行します。
risk:
  en: >-
    Cleaning a disk destroys its data. Device names can change at boot, so check the disk's serial
    number and that no existing OSD uses it. In Rook's cleanup guide, the steps other than "Zapping
    Devices" destroy the whole cluster.
  ja: ディスクを消去するとデータは失われます。デバイス名は起動時に変わることがあるため、シリアル番号と、既存の OSD が使っていないことを確認してください。Rook のクリーンアップガイドの「Zapping Devices」以外の手順は、クラスター全体を破棄します。
sources:
  - https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Getting-Started/Prerequisites/prerequisites.md
  - https://github.com/rook/rook/issues/4911
  - https://github.com/rook/rook/issues/9646
  - https://github.com/rook/rook/issues/3116
  - https://github.com/rook/rook/issues/14754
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
