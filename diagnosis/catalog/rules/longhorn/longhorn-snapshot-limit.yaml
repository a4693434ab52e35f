title: snapshot count usage … is equal or larger than snapshotMaxCount
operation: snapshot
persistence: unknown
confidence: certain
patterns:
  - 'is equal or larger than snapshotMaxCount'
  - 'live chain is too long'
  - 'Snapshots count is *over the warning threshold'
  - 'Error in request: Too many snapshots created'
summary:
  en: The Longhorn volume has too many snapshots.
  ja: Longhorn のボリュームのスナップショットが多すぎます。
explanation:
  en: >-
    When a volume reaches snapshotMaxCount (250 at most), new snapshots, backups and replica
    rebuilds fail. The count includes hidden system snapshots, which repeated rebuilds leave behind.
    A bug fixed in 1.8.1 lets a volume exceed the limit and then fail to attach. Exceeding only the
    warning threshold blocks nothing.
  ja: snapshotMaxCount(最大 250)に達すると、新しいスナップショット、バックアップ、レプリカの再構築が失敗します。再構築の繰り返しで残る、非表示のシステムスナップショットも数に含まれます。1.8.1 で修正されたバグにより、上限を超えてアタッチできなくなることもあります。警告のしきい値を超えただけなら、処理は妨げられません。
confirm:
  command: kubectl get snapshots.longhorn.io -n longhorn-system
  en: Count the volume's snapshots.
  ja: そのボリュームのスナップショットを数えます。
fix:
  en: >-
    If the volume's snapshotMaxCount is below 250, raise it. If the message says "live chain is too
    long", upgrade to Longhorn 1.8.1 or later.
  ja: ボリュームの snapshotMaxCount が 250 未満なら引き上げます。メッセージが「live chain is too long」の場合は、Longhorn 1.8.1 以降にアップグレードします。
  command: kubectl patch volumes.longhorn.io PV_NAME -n longhorn-system --type=merge -p '{"spec":{"snapshotMaxCount":250}}'
then:
  - en: >-
      Back up the snapshots that you need, then delete old ones in the Longhorn UI. Add a
      snapshot-cleanup job for system snapshots.
    ja: 必要なスナップショットをバックアップしてから、古いものを Longhorn UI で削除します。システムスナップショット用に snapshot-cleanup ジョブを追加します。
    risky: true
risk:
  en: You cannot revert to a deleted snapshot. Deleting one temporarily needs extra disk space.
  ja: 削除したスナップショットには戻せません。削除には一時的に追加のディスク容量が必要です。
sources:
  - https://github.com/longhorn/longhorn/issues/12934
  - https://github.com/longhorn/longhorn/issues/10308
  - https://github.com/longhorn/longhorn/issues/2988
  - https://github.com/longhorn/longhorn/issues/253
  - https://github.com/longhorn/website/blob/0f622500d3b8233f6f160932851f7189e3f8ba0e/content/kb/manual-recovery-of-nodes-with-insufficient-space.md
examples:
  - >-
    failed to create snapshot 123: rpc error: code = Unknown desc = snapshot count usage 10 is equal
    or larger than snapshotMaxCount 10
  - >-
    TooManySnapshots: Snapshots count is 249 over the warning threshold 100
  - >-
    failed to open replica 10.42.201.90:10020 from remote: rpc error: code = Unknown desc = live
    chain is too long: 251
near_misses:
  - >-
    type: TooManySnapshots status: "False"
