operation: snapshot
persistence: unknown
confidence: certain
patterns:
  - 'SnapshotCreationPerVolumeRateExceeded'
  - 'maximum per volume CreateSnapshot request rate'
  - 'failed to create snapshot: this operation is rate-limited'
summary:
  en: >-
    The cloud provider refused the snapshot because the same volume was snapshotted too recently.
  ja: 同じボリュームのスナップショットを取った直後のため、クラウドプロバイダーがスナップショットを拒否しました。
explanation:
  en: >-
    EBS and DigitalOcean limit the snapshot rate of each volume. Overlapping schedules, or rapid
    retries after another error, exceed it. The CSI snapshotter retries, but Velero's native
    snapshots fail.
  ja: EBS と DigitalOcean は、ボリュームごとにスナップショットの頻度を制限します。スケジュールの重複や、別のエラーの後の短い間隔での再試行で、この制限を超えます。CSI の snapshotter は再試行しますが、Velero のネイティブスナップショットは失敗します。
confirm:
  command: kubectl get volumesnapshots -A
  en: >-
    Look for snapshots of one PVC taken close together. Check backup schedules too.
  ja: 同じ PVC のスナップショットが短い間隔で取られていないか調べます。バックアップのスケジュールも確認します。
fix:
  en: >-
    Wait and try again, and stagger schedules that cover the same volume. If the error persists, fix
    the first error in the csi-snapshotter log, such as a fast snapshot restore failure.
  ja: 時間をおいて再実行し、同じボリュームを対象とするスケジュールの時刻をずらす。続く場合は、高速スナップショット復元の失敗など、csi-snapshotter のログにある最初のエラーを解消します。
risk:
  en: >-
    A backup whose snapshot failed has no data for this volume. Keep older backups until a new one
    completes.
  ja: スナップショットに失敗したバックアップには、このボリュームのデータがありません。新しいバックアップが完了するまで、古いものを残してください。
sources:
  - https://github.com/velero-io/velero/issues/5776
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1608
  - https://github.com/digitalocean/velero-plugin/issues/6
examples:
  - >-
    error taking snapshot of volume: rpc error: code = Unknown desc =
    SnapshotCreationPerVolumeRateExceeded: The maximum per volume CreateSnapshot request rate has
    been exceeded.
near_misses:
  - >-
    RequestLimitExceeded: Request limit exceeded.
