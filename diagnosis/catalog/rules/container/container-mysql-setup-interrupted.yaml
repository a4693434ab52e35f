title: Cannot create redo log files
operation: use-volume
persistence: permanent
confidence: likely
patterns:
  - 'Cannot create redo log files'
  - 'Server upgrade of version*is still pending'
  - 'File ./ib_logfile0 was not found'
  - 'Failed to find valid data directory'
  - 'No data dictionary version number found'
  - 'Can''t open and lock privilege tables: Table ''mysql.*doesn''t exist'
summary:
  en: >-
    MySQL or MariaDB cannot start, likely because an interrupted initialization or upgrade left
    incomplete files on the volume.
  ja: MySQL または MariaDB が起動できません。初期化かアップグレードが中断され、不完全なファイルがボリュームに残った可能性があります。
explanation:
  en: >-
    On slow storage, setup can take minutes, and a liveness or startup probe kills the container
    partway through. Later starts find the leftover files and fail. Manually removed redo logs, a
    power loss or a datadir that points to the wrong directory can have a similar effect.
  ja: 遅いストレージではセットアップに数分かかることがあり、Liveness Probe や Startup Probe が途中でコンテナを止めます。以後の起動は、残ったファイルのために失敗します。REDO ログを手動で削除した場合も同様です。電源断や、datadir が誤ったディレクトリを指している場合も同様です。
confirm:
  command: kubectl describe pod POD_NAME -n NAMESPACE
  en: Look for failed probes and Killing events around the first restart.
  ja: 最初の再起動の前後に、Probe の失敗と Killing イベントがないかを確認します。
fix:
  en: >-
    Raise the startup probe's failureThreshold or the liveness probe's initialDelaySeconds, or use
    faster storage. If the database never held data, initialize it on a new PVC. Otherwise, snapshot
    the volume and restore a backup to a new one.
  ja: Startup Probe の failureThreshold か Liveness Probe の initialDelaySeconds を増やすか、より速いストレージを使います。データを入れたことがなければ、新しい PVC で初期化します。データがある場合は、ボリュームのスナップショットを取り、新しいボリュームにバックアップを復元します。
  by_hand: [create-volume]
risk:
  en: Restoring a backup loses later writes. Keep the original volume.
  ja: バックアップから復元するとそれ以降の書き込みは失われます。元のボリュームは残してください。
sources:
  - https://github.com/bitnami/charts/issues/12471
  - https://github.com/bitnami/charts/issues/33026
  - https://github.com/bitnami/bitnami-docker-mysql/issues/94
  - https://github.com/SlinkyProject/slurm-operator/issues/69
  - https://github.com/bitnami/charts/issues/13761
  - https://github.com/docker-library/mysql/issues/671
  - https://yxzhi.cn/post/286629.html
examples:
  - >-
    [ERROR] [InnoDB] Cannot create redo log files
  - >-
    Server upgrade of version 80037 is still pending
  - >-
    [ERROR] [MY-011011] [Server] Failed to find valid data directory.
  - >-
    [ERROR] [MY-011096] [Server] No data dictionary version number found.
  - >-
    Can't open and lock privilege tables: Table 'mysql.user' doesn't exist
near_misses:
  - >-
    [System] [MY-013576] [InnoDB] InnoDB initialization has started.
