title: no free volumes left
operation: use-volume
persistence: unknown
confidence: likely
patterns:
  - 'no free volumes left'
  - 'failed to find writable volumes for collection'
  - 'No more writable volumes'
  - 'No writable volumes in volume layout'
cleared_by:
  - 'Volume * becomes writable'
summary:
  en: >-
    SeaweedFS cannot store data, likely because its volume servers have no free volume slots or
    cannot satisfy the replication setting.
  ja: SeaweedFS がデータを保存できません。ボリュームサーバーに空きスロットがないか、レプリケーションの設定を満たせない可能性があります。
explanation:
  en: >-
    Each PVC or bucket is a collection with several volumes of its own, each reserving up to 30 GB
    by default. Slots can therefore run out while the disks are nearly empty. Applications can
    create files, but writes fail with I/O errors.
  ja: PVC やバケットはそれぞれ専用のボリュームを複数持つコレクションで、各ボリュームはデフォルトで最大 30 GB を見込みます。そのため、ディスクがほぼ空でもスロットが尽きることがあります。アプリケーションはファイルを作成できますが、書き込みは I/O エラーになります。
confirm:
  command: kubectl logs -n DRIVER_NAMESPACE MASTER_POD --tail=100
  en: >-
    Check the master's log for failures to create volumes. In weed shell, volume.list shows free:0
    if no slots remain. Replace MASTER_POD and DRIVER_NAMESPACE with the SeaweedFS master pod and
    its namespace.
  ja: SeaweedFS のマスターの Pod を指定し、ボリュームの作成の失敗を探します。スロットがなければ、weed shell の volume.list に free:0 と表示されます。
fix:
  en: >-
    If the disks have room, raise the volume servers' -max. Otherwise, add disks. Provide as many
    servers, racks and data centers as the replication code requires. For many small collections,
    lower the master's -volumeSizeLimitMB and set -max to 0 (automatic).
  ja: ディスクに空きがあればボリュームサーバーの -max を増やし、なければディスクを追加します。レプリケーションの指定に必要な数のサーバー、ラック、データセンターを用意します。小さなコレクションが多い場合は、マスターの -volumeSizeLimitMB を下げ、-max を 0(自動)にします。
risk:
  en: >-
    Restarting the SeaweedFS servers to change their flags interrupts I/O. Allowing too many volumes
    per server (-max) lets the disks fill up. If you lower the volume size limit
    (-volumeSizeLimitMB), volumes above the new limit stop accepting writes.
  ja: サーバーの再起動は I/O を中断します。-max を大きくすると、ディスクが満杯になることがあります。サイズの上限を下げると、それを超えるボリュームには書き込めなくなります。
sources:
  - https://github.com/seaweedfs/seaweedfs-csi-driver/issues/88
  - https://github.com/seaweedfs/seaweedfs/issues/2801
  - https://github.com/seaweedfs/seaweedfs/issues/181
  - https://github.com/seaweedfs/seaweedfs/issues/6716
  - https://github.com/seaweedfs/seaweedfs/issues/5947
  - https://github.com/seaweedfs/seaweedfs/issues/2431
examples:
  - >-
    failing to assign a file id: rpc error: code = Unknown desc = no free volumes left for
    {"collection":"pvc-cb7e"}
  - >-
    failed to find writable volumes for collection:test replication:001 ttl: error: No writable
    volumes
near_misses:
  - >-
    volume_layout.go:396 Volume 567 becomes writable
