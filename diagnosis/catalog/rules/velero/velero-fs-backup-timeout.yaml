title: timed out waiting for all PodVolumeBackups to complete
operation: snapshot
persistence: unknown
confidence: generic
patterns:
  - 'timed out waiting for all PodVolumeBackups to complete'
summary:
  en: >-
    Velero timed out backing up a pod's volumes, likely because copying the files was too slow or
    never started.
  ja: Velero による Pod のボリュームのバックアップがタイムアウトしました。ファイルのコピーが遅すぎたか、始まらなかった可能性があります。
explanation:
  en: >-
    File System Backup creates a PodVolumeBackup for each volume, which the node-agent on the pod's
    node processes. Velero stops waiting for them after the time set by --fs-backup-timeout, which
    is 4 hours by default.
  ja: ファイルシステムバックアップはボリュームごとに PodVolumeBackup を作成し、Pod のノードの node-agent がそれを処理します。Velero は --fs-backup-timeout の時間(デフォルトでは 4 時間)が過ぎると待機を打ち切ります。
confirm:
  command: kubectl describe podvolumebackups.velero.io -n velero
  en: >-
    Find the PodVolumeBackups whose Phase is not Completed. Progress shows whether any data was
    copied, and Node shows where the copy runs.
  ja: Phase が Completed でない PodVolumeBackup を探します。Progress でデータがコピーされたかを、Node でコピーを実行するノードを確認できます。
fix:
  en: >-
    If data was being copied, raise --fs-backup-timeout on the Velero server. If the copy never
    started, check the node-agent pod on that node and any Pending pods in the velero namespace, and
    fix the errors that they report. Then run the backup again. Before Velero 1.10, the flag is
    --restic-timeout and the pod is named restic.
  ja: データのコピーが進んでいた場合は、Velero サーバーの --fs-backup-timeout を延ばします。コピーが始まらなかった場合は、そのノードの node-agent の Pod と、velero Namespace の Pending の Pod を確認し、報告されているエラーを解消します。その後、バックアップを再実行します。Velero 1.10 より前では、フラグは --restic-timeout、Pod の名前は restic です。
risk:
  en: >-
    The affected backup is incomplete, so keep older backups. Changing Velero's timeout restarts its
    server, which interrupts running backups and restores.
  ja: 該当するバックアップは不完全なため、古いバックアップを残してください。Velero のタイムアウトを変更するとサーバーが再起動し、実行中のバックアップと復元が中断されます。
sources:
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/pkg/podvolume/backupper.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/file-system-backup.md
  - https://github.com/velero-io/velero/issues/6419
examples:
  - >-
    level=error msg="Error backing up item" error="timed out waiting for all PodVolumeBackups to
    complete"
near_misses:
  - >-
    timed out waiting for all PodVolumeRestores to complete
