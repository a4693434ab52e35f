title: error getting volumesnapshot … not found
operation: snapshot
persistence: unknown
confidence: likely
patterns:
  - 'error getting volumesnapshot */velero-*not found'
  - 'failed to get volumesnapshot */velero-*not found'
unless:
  - 'DataSource'
summary:
  en: >-
    Velero cannot find the VolumeSnapshot that it created, likely because something deleted it, such
    as a GitOps prune.
  ja: Velero が、作成した VolumeSnapshot を見つけられません。GitOps の prune などで削除された可能性があります。
explanation:
  en: >-
    Velero creates the VolumeSnapshot in the PVC's namespace and waits for it. Argo CD or a cleanup
    job can delete it while Velero waits. During a restore, a resource filter may have left out
    volumesnapshots and volumesnapshotcontents.
  ja: Velero は PVC の Namespace に VolumeSnapshot を作成し、完了を待ちます。その間に Argo CD やクリーンアップのジョブが削除することがあります。復元中の場合は、リソースのフィルターで volumesnapshots と volumesnapshotcontents が対象から外れたことが考えられます。
confirm:
  command: kubectl get volumesnapshot -A --watch
  en: >-
    During a new backup, check whether a snapshot whose name starts with velero- disappears before
    the backup ends. The API audit log shows who deleted it.
  ja: 新しいバックアップの実行中に実行します。バックアップが終わる前に velero- のスナップショットが消えます。削除した主体は API の監査ログで分かります。
fix:
  en: >-
    Exclude VolumeSnapshots from pruning (in Argo CD, use resource.exclusions), and back up again.
    If nothing else deletes them, upgrade Velero. For a restore, include both volumesnapshots and
    volumesnapshotcontents.
  ja: VolumeSnapshot を prune の対象から外し (Argo CD では resource.exclusions)、バックアップを取り直します。他に削除しているものがなければ、Velero をアップグレードします。復元では、両方のスナップショットのリソースを含めます。
risk:
  en: >-
    The affected backup may lack this volume's data. Keep older backups until you have tested a
    restore.
  ja: 該当するバックアップには、このボリュームのデータがないおそれがあります。復元を試すまで、古いバックアップを残してください。
sources:
  - https://github.com/velero-io/velero/issues/8914
  - https://github.com/vmware-tanzu/velero/blob/d30d389b/pkg/backup/actions/csi/volumesnapshot_action.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b/pkg/util/csi/volume_snapshot.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b/pkg/backup/backup.go
examples:
  - >-
    error getting volumesnapshot app/velero-data-7gx9s: volumesnapshots.snapshot.storage.k8s.io
    "velero-data-7gx9s" not found
near_misses:
  - >-
    volumesnapshots.snapshot.storage.k8s.io "daily" not found
