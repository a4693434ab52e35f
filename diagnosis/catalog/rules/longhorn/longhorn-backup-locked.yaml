title: failed to acquire lock backupstore/volumes/…lck
operation: snapshot
persistence: transient
confidence: likely
patterns:
  - 'failed lock backupstore/'
  - 'failed to acquire lock backupstore/'
summary:
  en: >-
    A Longhorn backup operation could not get the volume's lock, likely because a backup and a
    deletion overlapped.
  ja: Longhorn のバックアップ処理がボリュームのロックを取得できませんでした。バックアップと削除が重なった可能性があります。
explanation:
  en: >-
    Longhorn cannot create or restore a backup at the same time as it deletes another backup of the
    same volume. Recurring jobs delete old backups, which can be slow on a large volume.
  ja: 同じボリュームのバックアップの作成や復元と、バックアップの削除は同時に実行できません。定期ジョブは古いバックアップを削除しますが、大きなボリュームでは時間がかかることがあります。
confirm:
  command: kubectl get backups.longhorn.io -n longhorn-system
  en: Look for another backup of the volume that is in progress or being deleted.
  ja: 同じボリュームに、実行中か削除中の別のバックアップがないか確認します。
fix:
  en: >-
    Wait for the other operation to finish, then retry. If it recurs, lengthen the interval between
    the volume's recurring backup jobs.
  ja: もう一方の処理の完了を待ってから再試行します。繰り返す場合は、そのボリュームの定期バックアップジョブの間隔を広げます。
risk:
  en: >-
    Do not remove the lock files. They prevent a deletion from removing blocks that a running backup
    needs. Backing up less often leaves more recent writes unprotected.
  ja: ロックファイルには手を加えないでください。実行中のバックアップに必要なブロックが削除されるのを防いでいます。バックアップの間隔を広げると、保護されない書き込みが増えます。
sources:
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/backup-store-lock-conflict-error-message.md
  - https://github.com/longhorn/longhorn/issues/8713
  - https://github.com/longhorn/longhorn/issues/11293
examples:
  - >-
    rpc error: code = Unknown desc = failed lock
    backupstore/volumes/97/d4/pvc-3f3b/locks/lock-dae2f8ef7539448d.lck type 1 acquisition
  - >-
    failed to acquire lock backupstore/volumes/97/d4/pvc-3f3b/locks/lock-dae2f8ef7539448d.lck
near_misses:
  - >-
    Stored lock backupstore/volumes/97/d4/pvc-3f3b/locks/lock-dae2f8ef7539448d.lck type 1
