title: 'unable to create lock in backend: repository is already locked'
operation: snapshot
persistence: unknown
confidence: likely
patterns:
  - 'repository is already locked'
context:
  - 'velero'
  - 'pod volume backup failed'
summary:
  en: >-
    Velero cannot use its restic repository, likely because maintenance is running or a killed
    process left a stale lock.
  ja: Velero が restic リポジトリを使えません。メンテナンスの実行中か、強制終了されたプロセスのロックが残っている可能性があります。
explanation:
  en: >-
    Pruning and deleting backups lock the repository exclusively. Pruning runs in the Velero pod,
    and leaves its lock behind if the pod runs out of memory. Velero clears stale locks after about
    30 minutes. Velero 1.17 stopped making restic backups, and 1.19 cannot restore them, so move to
    Kopia.
  ja: prune とバックアップの削除は、リポジトリを排他的にロックします。prune は Velero の Pod で実行され、メモリ不足で終了するとロックが残ります。古いロックは、約 30 分後に Velero が解除します。Velero 1.17 以降は restic でバックアップできず、1.19 以降は復元もできないため、Kopia に移行してください。
confirm:
  command: kubectl logs -n velero deployment/velero | grep -iE 'maintenance|prune|killed'
  en: >-
    Check Velero's log for maintenance at the time of the backup, or for a prune process that was
    killed.
  ja: バックアップと同じ時刻のメンテナンスや、強制終了された prune を探します。
fix:
  en: >-
    Wait for maintenance to finish or the lock to expire, then retry. If pruning was killed, raise
    the Velero Deployment's memory limit.
  ja: メンテナンスの終了かロックの失効を待ってから再実行します。prune が強制終了されていた場合は、Velero の Deployment のメモリの limit を引き上げます。
risk:
  en: >-
    Do not remove the repository's lock manually while it is in use, because that can damage the
    repository. Changing Velero's memory limit restarts Velero and causes running backups to fail.
  ja: リポジトリが壊れることがあるため、使用中のロックを手動で取り除かないでください。メモリの limit を変更すると Velero が再起動し、実行中のバックアップは失敗します。
sources:
  - https://github.com/velero-io/velero/issues/5182
  - https://github.com/velero-io/velero/issues/6052
  - https://github.com/velero-io/velero/issues/6360
  - https://github.com/velero-io/velero/issues/1511
  - https://github.com/velero-io/velero/pull/5171
  - https://github.com/vmware-tanzu/velero/blob/d30d389b56068eebd675d9953492183cb7b58a78/site/content/docs/main/file-system-backup.md
examples:
  - >-
    pod volume backup failed: running Restic backup, stderr=unable to create lock in backend:
    repository is already locked exclusively by PID 894 on velero-7f654b9cf9-tt8kw by nonroot (UID
    65532, GID 65532)
near_misses:
  - >-
    unable to create lock in backend: repository is already locked exclusively by PID 48 on laptop
