title: can not find snapshot for snapshotID
operation: restore
persistence: unknown
confidence: likely
patterns:
  - 'InvalidSnapshot.NotFound'
  - 'can not find snapshot for snapshotID'
context:
  - 'velero'
  - 'PVAction'
  - 'failed to provision volume'
  - 'Could not create volume'
  - 'snapshot content'
  - 'snapcontent-'
unless:
  - 'DeleteSnapshot'
  - 'deleting snapshot'
summary:
  en: >-
    The snapshot cannot be restored, likely because it was deleted or is in a region, account or
    backend that this cluster cannot see.
  ja: スナップショットを復元できません。削除されたか、このクラスターから見えないリージョン、アカウント、バックエンドにある可能性があります。
explanation:
  en: >-
    A VolumeSnapshotContent or a Velero snapshot backup holds only the snapshot's ID. A driver that
    keeps its own records in the cluster also loses track of snapshots when the cluster is rebuilt.
  ja: VolumeSnapshotContent や Velero のスナップショットによるバックアップが保持するのは、スナップショットの ID だけです。独自の記録をクラスター内に持つドライバーは、クラスターを再構築するとスナップショットを見失います。
confirm:
  command: kubectl describe volumesnapshotcontents
  en: Look up the snapshot handle, or the ID in the message, in the storage system.
  ja: スナップショットのハンドルかメッセージの ID を、ストレージシステムで検索します。
fix:
  en: >-
    Restore in the original region and account, or copy or share the snapshot and create a volume
    from it. If the snapshot was deleted, use another backup. To move between clusters, use Velero's
    File System Backup or snapshot data movement.
  ja: 元のリージョンとアカウントで復元するか、スナップショットをコピーまたは共有してボリュームを作成します。削除されていれば別のバックアップを使います。クラスター間の移行には、ファイルシステムバックアップかスナップショットのデータ移動を使います。
risk:
  en: >-
    Restoring an older backup loses the writes made after it. Sharing a snapshot exposes its data to
    the other account, and copying a snapshot incurs charges.
  ja: 古いバックアップには、その後の書き込みが含まれません。スナップショットを共有すると相手のアカウントからデータが見え、コピーには料金がかかります。
sources:
  - https://github.com/velero-io/velero/issues/6535
  - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/429e202e589798e55c0f8ddcc81b2850b7f000d0/pkg/cloud/cloud.go
examples:
  - >-
    Failed to check and update snapshot content: failed to list snapshot for content
    velero-data-4wrn8: "can not find snapshot for snapshotID pvc-1f0c/snapshot-7981"
near_misses:
  - >-
    DeleteSnapshot: InvalidSnapshot.NotFound
