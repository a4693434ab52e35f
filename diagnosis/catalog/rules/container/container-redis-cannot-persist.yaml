title: MISCONF Redis is configured to save RDB snapshots
operation: use-volume
persistence: unknown
confidence: generic
patterns:
  - 'MISCONF Redis is configured to save RDB snapshots'
  - 'MISCONF Errors writing to the AOF file'
summary:
  en: >-
    Redis rejects writes because it cannot save its data, likely because its volume is full or not
    writable.
  ja: データを保存できないため、Redis が書き込みを拒否しています。ボリュームが満杯か、書き込めない可能性があります。
explanation:
  en: >-
    Clients see this error after a background save fails. The save can also fail for lack of inodes
    or memory. Only the Redis server's log has the reason.
  ja: バックグラウンド保存が失敗すると、クライアントにこのエラーが返ります。inode やメモリの不足でも保存は失敗します。理由は Redis サーバーのログにだけ記録されます。
confirm:
  command: kubectl logs REDIS_POD -n REDIS_NAMESPACE --tail=100
  en: >-
    Check the Redis server's log for the error from the last save. Replace REDIS_POD and
    REDIS_NAMESPACE with the name and namespace of the server's pod.
  ja: Redis サーバーの Pod 名と名前空間を指定し、直近の保存のエラーを探します。
fix:
  en: >-
    Expand a full PVC, make the data directory writable by the Redis user (for example, with
    fsGroup), or provide more memory, as the log indicates. Writes resume after a successful save.
  ja: ログに応じて、満杯の PVC を拡張するか、fsGroup などで Redis のユーザーがデータディレクトリに書き込めるようにするか、メモリを増やします。保存に成功すると、書き込みが再開します。
risk:
  en: >-
    Changing fsGroup or memory limits in the pod template restarts Redis, which loses everything
    written since the last successful save. Copy the data out first, for example with redis-cli
    --rdb.
  ja: Pod テンプレートの fsGroup やメモリ制限を変更すると Redis が再起動し、最後に成功した保存以降の書き込みがすべて失われます。先に redis-cli --rdb などでデータを退避してください。
sources:
  - https://github.com/dokku/dokku-redis/issues/77
  - https://github.com/redis/redis/blob/4f8cdc2a1ea53e42955af758aabffee67cb455dd/src/server.c
examples:
  - >-
    MISCONF Redis is configured to save RDB snapshots, but is currently not able to persist on disk.
    Commands that may modify the data set are disabled.
near_misses:
  - >-
    WARNING overcommit_memory is set to 0! Background save may fail under low memory condition.
