title: missing region in aws configuration
operation: snapshot
persistence: permanent
confidence: likely
patterns:
  - 'missing region in aws configuration'
context:
  - 'velero'
  - 'volume snapshotter'
  - 'VolumeSnapshotter plugin'
summary:
  en: >-
    Velero cannot take volume snapshots, likely because its AWS VolumeSnapshotLocation has no
    region.
  ja: Velero がボリュームのスナップショットを取れません。AWS の VolumeSnapshotLocation にリージョンがない可能性があります。
explanation:
  en: >-
    The VolumeSnapshotLocation does not inherit the region of the BackupStorageLocation.
    Installations that use the AWS plugin only for S3-compatible storage, such as MinIO, often have
    an empty VolumeSnapshotLocation that they do not need.
  ja: VolumeSnapshotLocation は BackupStorageLocation のリージョンを引き継ぎません。MinIO などの S3 互換ストレージのためだけに AWS プラグインを使う環境では、不要な空の VolumeSnapshotLocation が残っていることがよくあります。
confirm:
  command: kubectl describe volumesnapshotlocations.velero.io -n velero
  en: Find the location whose Provider is aws, and check whether its Config has a region.
  ja: Provider が aws のロケーションを探し、Config に region があるかを確認します。
fix:
  en: >-
    If you use EBS volumes, set spec.config.region in the VolumeSnapshotLocation to their region. If
    no plugin can snapshot your volumes, turn off snapshots (--snapshot-volumes=false) and use File
    System Backup (--default-volumes-to-fs-backup), which needs the node-agent.
  ja: EBS ボリュームを使っている場合は、VolumeSnapshotLocation の spec.config.region にそのリージョンを設定します。どのプラグインでもスナップショットを取れない場合は、スナップショットを無効にし(--snapshot-volumes=false)、ファイルシステムバックアップ(--default-volumes-to-fs-backup)を使います。これには node-agent が必要です。
risk:
  en: >-
    Affected backups may contain no volume data, so take a new backup and test a restore. If you
    replace snapshots with File System Backup, the change applies to the whole backup, and hostPath
    volumes and PVCs that no pod mounts are skipped.
  ja: 該当するバックアップにはボリュームのデータが含まれていないおそれがあるため、バックアップを取り直し、復元を試してください。スナップショットをファイルシステムバックアップに置き換えると、その変更はバックアップ全体に適用され、hostPath ボリュームと、どの Pod もマウントしていない PVC はスキップされます。
sources:
  - https://github.com/velero-io/velero/issues/4933
examples:
  - >-
    level=error msg="Error getting volume snapshotter for volume snapshot location"
    backup=velero/daily error="rpc error: code = Unknown desc = missing region in aws configuration"
near_misses:
  - >-
    unable to locate VolumeSnapshotter plugin named velero.io/aws
