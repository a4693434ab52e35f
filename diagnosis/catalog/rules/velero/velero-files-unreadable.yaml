title: 'Failed to run kopia backup: Error when processing …: no such file or directory'
operation: snapshot
persistence: unknown
confidence: likely
patterns:
  - 'Error when processing *: no such file or directory'
  - 'Error when processing *: stale NFS file handle'
  - 'Error when processing *: permission denied'
  - 'unknown or unsupported entry type'
context:
  - 'kopia'
  - 'pod volume backup failed'
  - 'velero'
  - 'data path backup failed'
summary:
  en: >-
    Velero could not read some files in the volume, likely because they changed during the backup or
    the node-agent lacks read permission.
  ja: Velero がボリューム内の一部のファイルを読み取れませんでした。バックアップ中に変更されたか、node-agent に読み取り権限がない可能性があります。
explanation:
  en: >-
    File System Backup reads the live volume, so files that the application removes cause errors.
    Locked files and NFS root squashing cause permission errors. Old Velero versions also fail on
    sockets and other special files.
  ja: ファイルシステムバックアップは使用中のボリュームを読むため、アプリケーションがファイルを削除するとエラーになります。ロックされたファイルや NFS の root squash は権限エラーの原因になります。古いバージョンは、ソケットなどの特殊ファイルでも失敗します。
confirm:
  command: kubectl describe podvolumebackups.velero.io -n velero
  en: >-
    Check which files could not be read. The failed PodVolumeBackup's message or the node-agent log
    names them.
  ja: 失敗した項目のメッセージか node-agent のログで、該当ファイルを確認します。
fix:
  en: >-
    Pause the application with a backup hook, or back up from a CSI snapshot. Give the node-agent
    read access, or exclude scratch volumes with backup.velero.io/backup-volumes-excludes. For
    special files, upgrade Velero.
  ja: バックアップフックでアプリケーションを一時停止するか、CSI スナップショットからバックアップします。node-agent に読み取り権限を与えるか、作業用ボリュームを backup.velero.io/backup-volumes-excludes で除外します。特殊ファイルが原因なら Velero をアップグレードします。
risk:
  en: >-
    Backups with this error lack some or all of the volume's data, so keep older backups until a new
    one completes. Excluding a volume leaves it out of File System Backup. If a backup hook pauses
    the application, add a post hook to resume it.
  ja: 該当するバックアップでは、このボリュームのデータが欠けています。新しいバックアップが完了するまで、古いものを残してください。除外したボリュームはファイルシステムバックアップの対象外になります。アプリケーションを一時停止するフックには、再開する post フックが必要です。
sources:
  - https://github.com/velero-io/velero/issues/6297
  - https://github.com/velero-io/velero/issues/8154
  - https://github.com/velero-io/velero/issues/5684
examples:
  - >-
    pod volume backup failed: data path backup failed: Failed to run kopia backup: Error when
    processing index/r_1: no such file or directory
near_misses:
  - >-
    Error when processing config.xml: permission denied
