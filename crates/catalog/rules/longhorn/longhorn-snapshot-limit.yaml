operation: snapshot
persistence: unknown
confidence: certain
patterns:
  - 'is equal or larger than snapshotMaxCount'
  - 'live chain is too long'
  - 'Snapshots count is *over the warning threshold'
  - 'Error in request: Too many snapshots created'
summary:
  en: >-
    The Longhorn volume has too many snapshots.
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
  en: >-
    Count the volume's snapshots.
  ja: そのボリュームのスナップショットを数えます。
fix:
  en: >-
    Raise snapshotMaxCount if it is below 250, and add a snapshot-cleanup job for system snapshots.
    Then delete snapshots that you no longer need, and lower the retain count of recurring snapshot
    jobs. If the message says "live chain is too long", upgrade Longhorn.
  ja: snapshotMaxCount が 250 未満なら増やし、システムスナップショット用に snapshot-cleanup ジョブを追加する。次に、不要なスナップショットを削除し、定期スナップショットジョブの retain を減らします。live chain is too long の場合は Longhorn をアップグレードします。
risk:
  en: >-
    You cannot revert to a deleted snapshot. Deleting a snapshot temporarily needs extra disk space,
    because Longhorn merges its data with the next snapshot.
  ja: 削除したスナップショットには戻せません。スナップショットを削除すると Longhorn がそのデータを次のスナップショットと統合するため、一時的に追加のディスク容量が必要です。
sources:
  - https://github.com/longhorn/longhorn/issues/12934
  - https://github.com/longhorn/longhorn/issues/10308
  - https://github.com/longhorn/longhorn/issues/2988
  - https://github.com/longhorn/longhorn/issues/253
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
