title: Error getting volume snapshotter for volume snapshot location
operation: snapshot
persistence: permanent
confidence: likely
patterns:
  - 'Error getting volume snapshotter for volume snapshot location*config has invalid keys'
  - 'unable to locate VolumeSnapshotter plugin named'
context:
  - 'velero'
  - 'volume snapshotter'
  - 'VolumeSnapshotter plugin'
summary:
  en: >-
    Velero cannot take volume snapshots, likely because its VolumeSnapshotLocation names a missing
    plugin or has an unsupported key.
  ja: Velero がボリュームのスナップショットを取れません。VolumeSnapshotLocation に対応するプラグインがないか、未対応のキーがある可能性があります。
explanation:
  en: >-
    The VolumeSnapshotLocation is configured separately from the BackupStorageLocation.
    Installations that use the AWS plugin only for S3-compatible storage, such as MinIO, often have
    an empty one that they do not need.
  ja: VolumeSnapshotLocation は BackupStorageLocation とは別に設定します。MinIO などの S3 互換ストレージのためだけに AWS プラグインを使う環境では、不要な空の設定が残っていることがよくあります。
confirm:
  command: kubectl describe volumesnapshotlocations.velero.io -n velero
  en: >-
    Check whether Provider names a plugin that is not installed, or Config contains a key that the
    message rejects.
  ja: Provider のプラグインがインストールされているか、メッセージで拒否されたキーが Config にないかを確認します。
fix:
  en: >-
    Remove any rejected key from spec.config. Install a missing plugin with velero plugin add, or
    correct spec.provider. If the provider cannot snapshot your volumes, turn off snapshots
    (--snapshot-volumes=false) and use File System Backup (--default-volumes-to-fs-backup), which
    needs the node-agent.
  ja: 拒否されたキーを spec.config から取り除きます。プラグインがなければ velero plugin add で追加するか、spec.provider を修正します。プロバイダーがスナップショットを取れないボリュームは、--snapshot-volumes=false と --default-volumes-to-fs-backup でバックアップします。これには node-agent が必要です。
risk:
  en: >-
    Affected backups may contain no volume data, so take a new backup and test a restore. Turning
    off snapshots for a backup affects all of its volumes, and Velero's alternative, File System
    Backup, skips hostPath volumes and PVCs that no pod mounts.
  ja: 該当するバックアップにはボリュームのデータが含まれていないおそれがあるため、バックアップを取り直し、復元を試してください。スナップショットの無効化はバックアップ内のすべてのボリュームに適用され、代わりに使うファイルシステムバックアップは、hostPath ボリュームと、どの Pod もマウントしていない PVC をスキップします。
sources:
  - https://github.com/velero-io/velero/issues/5795
  - https://github.com/velero-io/velero/issues/3215
  - https://github.com/velero-io/velero/issues/3509
  - https://github.com/velero-io/velero/issues/3896
  - https://github.com/velero-io/velero/issues/1279
  - https://github.com/vmware-tanzu/velero/blob/d30d389b/pkg/plugin/clientmgmt/process/registry.go
examples:
  - >-
    level=error msg="Error getting volume snapshotter for volume snapshot location"
    backup=velero/daily error="rpc error: code = Unknown desc = config has invalid keys
    [apiTimeout]; valid keys are [snapshotLocation project]"
  - >-
    unable to locate VolumeSnapshotter plugin named velero.io/aws
near_misses:
  - >-
    level=info msg="Executing takePVSnapshot" backup=velero/daily
