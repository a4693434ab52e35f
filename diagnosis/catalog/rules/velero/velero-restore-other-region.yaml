title: 'InvalidZone.NotFound: The zone ''…'' does not exist'
operation: restore
persistence: permanent
confidence: likely
patterns:
  - 'InvalidZone.NotFound'
context:
  - 'PVAction'
  - 'velero'
unless:
  - 'failed to provision volume'
  - 'Could not create volume'
summary:
  en: >-
    Velero cannot restore the EBS snapshot, likely because the backup comes from another region,
    whose zones do not exist here.
  ja: Velero が EBS スナップショットを復元できません。バックアップが別のリージョンのもので、そのゾーンが復元先に存在しない可能性があります。
explanation:
  en: >-
    Velero creates each volume in the zone recorded in the backup. EBS snapshots belong to one
    region, and Velero neither copies them nor maps zones. A wrong region in the
    VolumeSnapshotLocation has the same effect.
  ja: Velero は、バックアップに記録されたゾーンにボリュームを作成します。EBS スナップショットは 1 つのリージョンに属し、Velero はそのコピーもゾーンの読み替えも行いません。VolumeSnapshotLocation のリージョンが誤っている場合も同じ結果になります。
confirm:
  command: kubectl describe volumesnapshotlocations.velero.io -n velero
  en: >-
    Check the configured region. If the zone in the message is outside it, that confirms the cause.
  ja: メッセージのゾーンが、設定されたリージョンの外にあることを確認します。
fix:
  en: >-
    Restore in the original region, with that region in the VolumeSnapshotLocation. To change
    regions, take a new backup with File System Backup (--default-volumes-to-fs-backup), or copy the
    snapshots to the new region and create volumes and PVs from the copies.
  ja: VolumeSnapshotLocation に元のリージョンを指定し、そのリージョンで復元します。リージョンを移すには、File System Backup(--default-volumes-to-fs-backup)でバックアップを取り直すか、スナップショットを新しいリージョンにコピーして、そこからボリュームと PV を作成します。
risk:
  en: >-
    Keep the original volumes and backup until you have verified the restored data. File System
    Backup reads live files, so pause database writes while it runs. Copying snapshots across
    regions incurs charges.
  ja: 復元したデータを検証するまで、元のボリュームとバックアップを残してください。File System Backup は使用中のファイルを読むため、データベースの書き込みを止めてください。リージョン間のコピーには料金がかかります。
sources:
  - https://github.com/velero-io/velero/issues/4799
  - https://github.com/velero-io/velero/issues/2107
  - https://github.com/velero-io/velero/issues/194
  - https://github.com/velero-io/velero/issues/1755
examples:
  - >-
    error executing PVAction for persistentvolumes/pvc-1f0c: rpc error: code = Unknown desc =
    InvalidZone.NotFound: The zone 'us-west-2b' does not exist.
near_misses:
  - >-
    failed to provision volume with StorageClass "gp3": InvalidZone.NotFound: The zone 'us-west-2b'
    does not exist.
