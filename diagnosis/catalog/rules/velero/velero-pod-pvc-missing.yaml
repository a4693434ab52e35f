title: 'error getting persistent volume claim for volume: persistentvolumeclaims "…" not found'
operation: restore
persistence: permanent
confidence: likely
patterns:
  - 'error getting persistent volume claim for volume*not found'
summary:
  en: >-
    Velero cannot find a pod's PVC, likely because a resource filter left it out of the backup or
    restore.
  ja: Velero が Pod の PVC を見つけられません。リソースのフィルターによって、バックアップや復元の対象から外れた可能性があります。
explanation:
  en: >-
    A filesystem restore writes into the restored pod's PVC. --include-resources,
    --exclude-resources or a label selector can select the pod without its PVC, or the PVC's own
    restore may have failed. During a backup, this error means that the PVC was deleted or never
    created.
  ja: ファイルシステムの復元は、復元された Pod の PVC に書き込みます。--include-resources、--exclude-resources、ラベルセレクターによって Pod だけが選ばれたか、PVC 自体の復元に失敗したことが考えられます。バックアップ中の場合は、PVC が削除されたか、作成されていません。
confirm:
  command: velero restore describe RESTORE_NAME --details
  en: >-
    Check the restore's Resources and Label selector, and look for an error about the PVC. Replace
    RESTORE_NAME with the restore's name, which velero restore get lists.
  ja: velero restore get で確認できる復元の名前を指定します。Resources と Label selector を確認し、PVC に関するエラーを探します。
fix:
  en: >-
    Restore again with pods, persistentvolumeclaims and persistentvolumes included. Velero skips
    pods that already exist, so use a new namespace with --namespace-mappings. If the backup lacks
    the PVC, use another backup.
  ja: pods、persistentvolumeclaims、persistentvolumes を含めて復元し直します。Velero は既存の Pod をスキップするため、--namespace-mappings で新しい Namespace に復元します。バックアップに PVC がなければ、別のバックアップを使います。
risk:
  en: >-
    Restoring pods starts them, and they can connect to the same external services as the originals.
  ja: 復元された Pod は動作を始め、元の Pod と同じ外部サービスに接続することがあります。
sources:
  - https://github.com/velero-io/velero/issues/4754
  - https://github.com/vmware-tanzu/velero/blob/d30d389b/pkg/podvolume/restorer.go
  - https://github.com/vmware-tanzu/velero/blob/d30d389b/pkg/podvolume/backupper.go
examples:
  - >-
    error getting persistent volume claim for volume: persistentvolumeclaims "data" not found
near_misses:
  - >-
    persistentvolumeclaims "data" not found
